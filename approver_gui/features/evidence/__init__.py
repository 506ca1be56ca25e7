# SPDX-License-Identifier: Apache-2.0
"""Evidence of past operations: the journal, HSM audit logs and reports.

To change the auditor's export, edit its cell in ``period``, the files and instructions in
``audit_export``, then ``coordinator-reference.md``.
"""
