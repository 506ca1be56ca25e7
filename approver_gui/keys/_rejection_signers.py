# SPDX-License-Identifier: Apache-2.0
"""Identify the signer of a rejection by key, whatever user name was typed into it."""

from collections.abc import Iterable
from dataclasses import replace

from approver_gui.keys.roster import RosterUser
from approver_gui.text import Sentence, say
from approver_gui.tokens.operation_file import read_envelope
from approver_gui.tokens.rejection import SIGNER_HINT, RejectionFile, dump, parse_rejection


def attributed(file: RejectionFile, users: Iterable[RosterUser]) -> RejectionFile | None:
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


def unverified_words(file: RejectionFile, cause: Sentence) -> Sentence:
    message = say(
        "A rejection in the name of {name} cannot be verified. {cause} Its reason: {reason}"
    )
    facts = as_typed(file).rejection
    return message.put(name=facts.username, cause=cause, reason=facts.reason)
