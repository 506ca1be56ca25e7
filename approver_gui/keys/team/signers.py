# SPDX-License-Identifier: Apache-2.0
"""Signing a sheet, and identifying the signers of sheets and rejections by their keys."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Protocol

from approver_gui.keys.team.policy import signing_keys
from approver_gui.keys.team.roster import RosterUser
from approver_gui.signing import rsa_key
from approver_gui.text import Sentence, say
from approver_gui.tokens.operation_file import encoding, read_envelope
from approver_gui.tokens.rejection import SIGNER_HINT, RejectionFile, dump, parse_rejection
from approver_gui.tokens.sheet import SheetFile, SheetSignature

# --- Sheets ---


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


def votes(file: SheetFile, members: Iterable[RosterUser]) -> OperationApprovals:
    """Return the users whose keys signed a sheet. Users without a key are ignored."""
    keys: dict[rsa_key.PublicKey, RosterUser] = {}
    for user in members:
        if user.key is not None:
            keys.setdefault(user.key, user)
    signers = signing_keys(encoding(file.body), file.signatures, keys)
    approvers = tuple(member for key, member in keys.items() if key in signers)
    return OperationApprovals(approvers, signers.count(None))


# --- Rejections ---


def attributed_to_signer(
    file: RejectionFile, users: Iterable[RosterUser]
) -> RejectionFile | None:
    """Return a rejection under the name of the user whose key signed it.

    Returns None if no user's key verifies it.
    """
    signed = file.encoding, file.signature
    names = [user.username for user in users if user.key and user.key.verify_sheet(*signed)]
    if not names:
        return None
    typed = as_typed(file)
    if typed.rejection.username.lower() in map(str.lower, names):
        return typed
    return _with_hint(typed, SIGNER_HINT + names[0])


def as_typed(file: RejectionFile) -> RejectionFile:
    """Return a rejection under the name that was typed into it."""
    return _with_hint(file, "") if file.attributed_to else file


def _with_hint(file: RejectionFile, hint: str) -> RejectionFile:
    envelope = read_envelope(file.data)
    return parse_rejection(dump(envelope.payload, replace(envelope.signatures[0], hint=hint)))


def unverified_cause(users: Iterable[RosterUser]) -> Sentence:
    """Return why a signature that matches none of these users cannot be verified."""
    if any(user.key for user in users):
        return say(
            "Its signature matches no approver's key in the roster, which may be out of date."
        )
    return say("This computer has no roster with the approvers' keys.")


def unverified_message(file: RejectionFile, cause: Sentence) -> Sentence:
    message = say(
        "A rejection in the name of {name} cannot be verified. {cause} Its reason: {reason}"
    )
    facts = as_typed(file).rejection
    return message.format(name=facts.username, cause=cause, reason=facts.reason)
