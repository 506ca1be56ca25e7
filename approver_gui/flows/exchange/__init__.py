# SPDX-License-Identifier: Apache-2.0
"""The drives and folders through which approvers and coordinators exchange files.

If you change how a request, token, reply or receipt travels, update ``tests/team/``: its calls
in ``computers/``, its facts in ``ledger.py``, an action and its invariant in ``team.py``, and a
rule in ``test_team.py``. Then run ``dev.py fuzz tests/team``.
"""
