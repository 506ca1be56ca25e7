# SPDX-License-Identifier: Apache-2.0
"""Bare signatures and JSON entries in a ceremony.

Such a file does not name its token, so the ceremony is found from the data that a roster key
signed. The signature is then counted by the same rules as one in a token file.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from approver_gui.flows.ceremony.ceremony import Ceremony
from approver_gui.keys._loose_files import (
    approval_of,
    name_in,
    read_signatures,
    signed_with,
    signer_of,
)
from approver_gui.keys.roster import Roster
from approver_gui.signing.token_file import ServiceToken
from approver_gui.tokens.approval_count import HandedIn
from approver_gui.tokens.voters import MistakeKind

File = tuple[str, bytes]  # name and untrusted content
MAX_UNMATCHED = 500
_OTHER_DATA = (
    MistakeKind.OTHER_DIGEST,
    MistakeKind.OTHER_CONTENT,
    MistakeKind.OTHER_HASH,
    MistakeKind.OTHER_KEY,
)
"""The mistakes that do not show that the signer meant this token."""


def ceremony_signed(data: bytes, live: Sequence[Ceremony], roster: Roster) -> Ceremony | None:
    """Return the ceremony whose token a roster key signed, even if wrongly, or else None."""
    for loose in read_signatures(data) if live else ():
        first, signature = live[0].token, loose.signature
        if (signer := signer_of(signature, first, roster)) is None:
            continue
        mistake = roster.diagnose(signer, first.digest, signature)
        digest = mistake.signed_digest if mistake else first.digest
        for ceremony in sorted(live, key=lambda it: it.token.digest != digest):
            mistake = roster.diagnose(signer, ceremony.token.digest, signature)
            if mistake is None or mistake.kind not in _OTHER_DATA:
                return ceremony
    return None


def has_known_key(data: bytes, token: ServiceToken, roster: Roster) -> bool:
    return any(signer_of(loose.signature, token, roster) for loose in read_signatures(data))


def names_user(file: File, roster: Roster) -> bool:
    """Return whether a JSON entry, or a bare signature's file name, names a roster user."""
    names = {(it.username or name_in(file[0])).lower() for it in read_signatures(file[1])}
    return any(member.username in names for member in roster.members)


def split_loose(
    files: Iterable[File], token: ServiceToken, roster: Roster
) -> tuple[list[File], list[HandedIn]]:
    """Return the other files, and each file of loose signatures as a signed token."""
    others, signed = list[File](), list[HandedIn]()
    for name, data in files:
        found = (approval_of(it, token, roster, name_in(name)) for it in read_signatures(data))
        if approvals := [approval for approval in found if approval]:
            signed.append((name, signed_with(token, approvals)))
        else:
            others.append((name, data))
    return others, signed


class UnmatchedSignatures:
    """The latest files whose key was not in the roster. They count once it has been added."""

    def __init__(self) -> None:
        self._files: list[File] = []

    def keep(self, file: File) -> None:
        if file not in self._files:
            self._files = [*self._files, file][-MAX_UNMATCHED:]

    def take(self, live: Sequence[Ceremony], roster: Roster) -> dict[str, list[File]]:
        """Remove the files that now belong to a ceremony, and return them by its ID."""
        matched: dict[str, list[File]] = {}
        for file in tuple(self._files):
            if ceremony := ceremony_signed(file[1], live, roster):
                matched.setdefault(ceremony.id, []).append(file)
                self._files.remove(file)
        return matched


def without_guesses(ceremony: Ceremony, files: Iterable[File]) -> Ceremony:
    """Remove these files from a ceremony, in which only their names identified the signers."""
    guessed = {(name, *(it.signature for it in read_signatures(data))) for name, data in files}
    if not guessed:
        return ceremony
    kept = (
        (name, content)
        for name, content in ceremony.files
        if (name, *(it.signature for it in getattr(content, "approvals", ()))) not in guessed
    )
    return replace(ceremony, files=tuple(kept))
