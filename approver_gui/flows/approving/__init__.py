# SPDX-License-Identifier: Apache-2.0
"""The approver's workflow: open a token, decide, sign it and save the result.

To add a profile setting, edit ``KeyProfile`` in ``profiles.store`` (as an optional stored
field), ``ProfileChange`` in ``profiles.options``, ``_profile_facts`` in ``profiles.editing``,
and the check that uses it. Then add its label in ``flows/journal_terms.py``, its
option and ``--unset`` choice in ``cli/command_table.py`` and
``cli/approver/profile_command.py``, its field in ``KeyProfileDialog``, and its line in
``commands.md``.

To add an inbox state, edit its journal event in ``record`` (``InboxReminder``), its row in
``inbox.rows``, then ``ui/approver/inbox/rows.py``.

If you change what ``record`` remembers about an operation, update the reference model in
``tests/flows/operation_model.py``, and run ``dev.py fuzz tests/flows/test_operation_rules.py``.
"""
