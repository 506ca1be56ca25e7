# SPDX-License-Identifier: Apache-2.0
"""Ceremonies: requesting an operation, collecting approvals and executing it once.

To add an action on a request or ceremony, edit its decision (``page_state``,
``execution_steps``, ``drive_copies``), its stage in ``ui/coordinator/ceremony/``, then its
button in ``ceremony_page.py``.

If you change what ``record`` remembers, update ``tests/flows/operation_model.py``. If you
change the cost of a change of users or keys (``consequences`` and
``flows/cluster/known_keys.py``), update the independent count in
``tests/team/people_ledger.py``. Run ``dev.py fuzz`` after either.
"""
