# SPDX-License-Identifier: Apache-2.0
"""A sample archive, with its own checksum and another file's."""

import hashlib

ARCHIVE_NAME = "app-1.0.zip"
ARCHIVE = b"PK\3\4" + bytes(range(256))
ARCHIVE_DIGEST = hashlib.sha256(ARCHIVE).digest()
RIGHT_CHECKSUM = ARCHIVE_DIGEST.hex()
WRONG_CHECKSUM = hashlib.sha256(b"other").hexdigest()
