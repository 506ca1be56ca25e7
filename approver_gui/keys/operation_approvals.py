# SPDX-License-Identifier: Apache-2.0
"""Sign operation sheets, and count the distinct trusted keys that have signed a sheet."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Protocol

from approver_gui.keys.policy import signing_keys
from approver_gui.keys.roster import RosterUser
from approver_gui.signing import rsa_key
from approver_gui.tokens.operation_file import encoding
from approver_gui.tokens.sheet import SheetSignature, SignedOperationRequest


@dataclass(frozen=True, slots=True)
class OperationApprovals:
    """The approvers of a sheet, and the number of signatures by unknown keys."""

    approvers: tuple[RosterUser, ...]  # if users share a key, only the first is listed
    strangers: int


class SheetSigner(Protocol):
    """An unlocked private key that can sign sheets."""

    @property
    def public(self) -> rsa_key.PublicKey: ...

    def sign_sheet(self, encoding: bytes) -> bytes: ...


class SignedBody(Protocol):
    """A document that is signed in the same way as a sheet."""

    @property
    def body(self) -> bytes: ...


def signature_of(key: SheetSigner, file: SignedBody) -> SheetSignature:
    """Sign a sheet, and verify the signature before returning it."""
    return signature_over(key, encoding(file.body))


def signature_over(key: SheetSigner, encoded: bytes) -> SheetSignature:
    """Sign DSSE-encoded data, and verify the signature before returning it."""
    signature = key.sign_sheet(encoded)
    if not key.public.verify_sheet(encoded, signature):
        raise AssertionError("a signature does not verify with its own key")
    return SheetSignature(key.public.ssh_fingerprint(), signature)


def votes(file: SignedOperationRequest, members: Iterable[RosterUser]) -> OperationApprovals:
    """Return the users whose keys signed a sheet. Users without a key are ignored."""
    keys: dict[rsa_key.PublicKey, RosterUser] = {}
    for user in members:
        if user.key is not None:
            keys.setdefault(user.key, user)
    signers = signing_keys(encoding(file.body), file.signatures, keys)
    approvers = tuple(member for key, member in keys.items() if key in signers)
    return OperationApprovals(approvers, signers.count(None))
