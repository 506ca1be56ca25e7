# SPDX-License-Identifier: Apache-2.0
"""Ceremonies: requesting an operation, collecting approvals and executing it once.

To add an action on a request or ceremony, edit its decision (``page.state``,
``page.execution_steps``, ``page.drive_copies``), its stage in
``ui/coordinator/ceremony/stages/``, then its button in ``ui/coordinator/ceremony/page.py``.

If you change what ``record`` remembers, update ``tests/flows/operation_model.py``. If you
change the cost of a change of users or keys (``operations.consequences`` and
``flows/cluster/known_keys.py``), update the independent count in
``tests/team/people_ledger.py``. Run ``dev.py fuzz`` after either.
"""
