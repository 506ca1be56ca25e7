# SPDX-License-Identifier: Apache-2.0
"""The gate, which decides whether an operation, a policy change or a merge may go ahead.

``collector`` reads the replies, and ``objections`` decides. A front end only displays the
objections and passes an answer: a reason and, in a command, the ``names`` of the rejections.
The approver's process loads this package, so it imports no coordinator code.

To add an objection, add its ``Kind`` with a row in ``REMEDY`` and ``_WORDING``, create it where
its facts are known (for an execution, in ``final_check.py``), and give it a row
and an honest twin in ``tests/journeys/parity/test_parity.py``. That table checks that every
front end applies the same remedy.
"""
