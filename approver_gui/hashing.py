# SPDX-License-Identifier: Apache-2.0
"""Hash large files quickly.

The Debian package and the Windows installer have no OpenSSL for ``hashlib``, which is then five
to seven times slower than ``cryptography``. Small values can still use ``hashlib``.
"""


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
