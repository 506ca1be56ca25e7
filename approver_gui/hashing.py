# SPDX-License-Identifier: Apache-2.0
"""Hash large files quickly.

The Debian package and the Windows installer have no OpenSSL for ``hashlib``, which is then five
to seven times slower than ``cryptography``. Small values can still use ``hashlib``.
"""

import hashlib
import os


class Hasher:
    """An incremental SHA-2 hash, with the names and methods of ``hashlib``."""

    def __init__(self, name: str = "sha256") -> None:
        from cryptography.hazmat.primitives import hashes  # A bare token does not need it.

        algorithms = (hashes.SHA256(), hashes.SHA384(), hashes.SHA512())
        self._hash = hashes.Hash({it.name: it for it in algorithms}[name])

    def update(self, data: bytes, /) -> None:
        self._hash.update(data)

    def digest(self) -> bytes:
        return self._hash.copy().finalize()

    def hexdigest(self) -> str:
        return self.digest().hex()


def has_sha256() -> bool:
    """Return whether OpenSSL's configuration lets both libraries compute SHA-256."""
    try:
        hashlib.sha256()
    except ValueError:
        return False
    if "OPENSSL_CONF" in os.environ:  # cryptography's own OpenSSL reads no other file.
        from cryptography.exceptions import InternalError

        try:
            Hasher()
        except InternalError:
            return False
    return True
