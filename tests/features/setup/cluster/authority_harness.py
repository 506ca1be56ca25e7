# SPDX-License-Identifier: Apache-2.0
"""A CA store with fast key derivation, and CSRs for it to sign."""

import tempfile
from functools import cache, partial
from pathlib import Path

from approver_gui.errors import RefusedError
from approver_gui.features.setup.cluster.authority import CaInfo, CaStore, Subject
from approver_gui.keys.sealed import AUTHORITY
from approver_gui.keys.store import KeyStore, Protection
from tests.flows.harness import pem_of
from tests.keys import conftest
from tests.keys.stand_ins import (
    FAST_ARGON2,
    Clock,
    MemoryKeyring,
    a_key,
    another_key,
    openssl,
    secret,
)

refused = partial(conftest.refused, error=RefusedError)
"""Asserts that actions are refused with a given message; returns the last error."""
KEYRING = Protection.KEYRING
PARTITION = "/C=US+ST=CA+OU=LS2+L=SanJose+O=Marvell/CN=HSM:1234:PARTN:5, for FIPS mode"
OURS = Subject("Our authority", organisation="Example", country="DE")


class AuthorityHarness:
    def __init__(self, home: Path) -> None:
        self.folder = home / "authorities"
        self.keyring = MemoryKeyring()
        self.clock = Clock()
        self.store = KeyStore(
            self.folder, lambda: self.keyring, self.clock, FAST_ARGON2, AUTHORITY
        )
        self.authorities = CaStore(self.folder, self.store, self.clock)

    def create_ca(self, name: str = "ours", **options: int) -> CaInfo:
        """Create a CA with a 2,048-bit key."""
        return self.authorities.make(name, secret(), KEYRING, OURS, bits=2048, **options)

    def imported(self, key: bytes | None = None, certificate: bytes | None = None) -> CaInfo:
        """Import the CA that consists of ``a_key`` and ``a_certificate``."""
        return self.authorities.import_pair(
            "theirs",
            pem_of(a_key()) if key is None else key,
            None,
            a_certificate() if certificate is None else certificate,
            passphrase=secret(),
            protection=KEYRING,
        )

    def names(self) -> set[str]:
        """Return the names of the files in the folder, except lock files."""
        return {path.name for path in self.folder.iterdir()} - {".lock", ".turn.lock"}


@cache
def a_request(subject: str = PARTITION, digest: str = "sha256") -> bytes:
    """Return a CSR for ``another_key``, created with openssl as in the AWS guide."""
    return _with_key(another_key(), "req", "-new", "-subj", subject, f"-{digest}")


def an_edited_request() -> bytes:
    """Return a CSR whose subject was modified after signing."""
    der = openssl("req", "-outform", "DER", data=a_request()).replace(b"HSM:1234", b"HSM:4321")
    return openssl("req", "-inform", "DER", data=der)


@cache
def a_certificate(days: int = 3652, subject: str = "/C=DE/CN=Theirs", *extra: str) -> bytes:
    """Return a self-signed certificate for ``a_key``, created as in the AWS guide."""
    arguments = ("req", "-new", "-x509", "-days", str(days), "-subj", subject, *extra)
    return _with_key(a_key(), *arguments)


def _with_key(key, *arguments: str) -> bytes:
    with tempfile.NamedTemporaryFile() as file:
        Path(file.name).write_bytes(pem_of(key))
        return openssl(*arguments, "-key", file.name)


def text_of(pem: bytes) -> str:
    return openssl("x509", "-noout", "-text", "-nameopt", "oneline", data=pem).decode()
