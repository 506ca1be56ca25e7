# SPDX-License-Identifier: Apache-2.0
"""Comparisons of a payload with a key's history, its baseline and the stated reason.

To change a rule, edit ``payment_rules``, ``thresholds``, ``payee_names`` or a ``*_history``
module, then S10 in ``checks.md``. Test it with a trigger and a similar honest case.
"""
