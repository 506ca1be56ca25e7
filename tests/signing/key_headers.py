# SPDX-License-Identifier: Apache-2.0
"""A sample header of a key file, and the keyring's secret for it."""

from datetime import UTC, datetime

from approver_gui.signing.key_file import KeyFileHeader, UnlockFactors
from tests.keys.stand_ins import a_key

FACTOR = bytes(range(32))
KEY_ID = "0123456789abcdef" * 2
KEY_FILE_HEADER = KeyFileHeader(
    "user1",
    datetime(2026, 3, 14, 12, 0, tzinfo=UTC),
    a_key().public,
    UnlockFactors.KEYRING,
    KEY_ID,
)
