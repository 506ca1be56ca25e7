# SPDX-License-Identifier: Apache-2.0
"""The value by which the journal distinguishes one recovery code from another."""

import hashlib

from approver_gui.keys.records_cipher import signature_of


def code_id(key: bytes) -> str:
    """Identify the code of a records key. It reveals no more than a backup's plain header."""
    return hashlib.sha256(signature_of(key)).hexdigest()
