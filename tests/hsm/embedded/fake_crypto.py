# SPDX-License-Identifier: Apache-2.0
"""Fake cryptography for the rule tests: a key store and signing helpers.

A fake key is its own PEM, and a fake signature is a hash. This is fast and sufficient for
testing the rules.
"""

import hashlib
import itertools
from dataclasses import replace

from approver_gui.hsm.types import Mechanism
from approver_gui.signing.key_file import Secret
from approver_gui.signing.token_file import Approval, with_signatures
from approver_gui.tokens.codec import digests, dump, parse


def fake_key(name: str) -> bytes:
    """Return a user's fake key."""
    return b"pen of " + name.encode()


def fake_signature(pem: bytes, digest: bytes) -> bytes:
    return hashlib.sha256(pem + digest).digest() * 8


def approved(file: bytes, *names: str, role: str | None = None) -> bytes:
    """Return a service token with a fake approval from each of these users."""
    token = parse(file)
    role_frame = '"role":null,' if role else ""
    frame = f'{{"username":null,{role_frame}"signature":null}}'
    pairs = [Approval(n, role, fake_signature(fake_key(n), token.digest), frame) for n in names]
    return dump(replace(token, approvals=(*token.approvals, *pairs)))


def signed(file: bytes, name: str) -> bytes:
    """Return a registration or login token with every entry signed by a fake key."""
    token = parse(file)
    signatures = [fake_signature(fake_key(name), digest) for digest in digests(token)]
    return dump(with_signatures(token, signatures))


class FakeClusterKeys:
    """An insecure, fast replacement for the cluster's cryptography."""

    def __init__(self) -> None:
        self._numbers = itertools.count(1)

    def new_master(self):
        return Secret(b"master %d" % next(self._numbers))

    def seal_master(self, master, password):
        return master.reveal() + b"|" + password.reveal()

    def open_master(self, seal, password):
        master, _, right = seal.partition(b"|")
        return Secret(master) if right == password.reveal() else None

    def make_rsa(self, bits, master):
        return self.make_ec(f"rsa {bits}", master)

    def make_ec(self, kind, master):
        name = f"{kind} {next(self._numbers)}".encode()
        return name, name + b"|" + master.reveal()

    make_ml_dsa = make_ec

    def sign(self, sealed, master, mechanism, hash_function, payload, **_how):
        name, _, own = sealed.partition(b"|")
        assert own == master.reveal()
        return self._signature(name, mechanism, hash_function, payload)

    def verify(self, spki, mechanism, hash_function, payload, signature, **_how):
        return signature == self._signature(spki, mechanism, hash_function, payload)

    def verify_approval(self, public_pem, digest, signature):
        return signature == fake_signature(public_pem, digest)

    def is_approver_key(self, public_pem):
        return public_pem.startswith(b"pen of ")

    def is_same_key(self, public_pem, other_pem):
        return public_pem == other_pem

    def public_pem(self, spki):
        return b"PEM of " + spki

    def _signature(self, name, mechanism, *about):
        if (mechanism is Mechanism.ECDSA) == name.startswith(b"rsa"):
            raise ValueError("they do not fit")
        return hashlib.sha256(name + repr((mechanism, *about)).encode()).digest()
