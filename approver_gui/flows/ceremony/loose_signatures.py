# SPDX-License-Identifier: Apache-2.0
"""Bare signatures and JSON entries in a ceremony.

Such a file does not name its token, so the ceremony is found from the data that a roster key
signed. The signature is then counted by the same rules as one in a token file.
"""

import re
from base64 import b64encode
from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress
from dataclasses import replace
from hashlib import sha256

from approver_gui.flows.ceremony.model import Ceremony
from approver_gui.flows.exchange.parsed_files import ParsedFile
from approver_gui.keys.team.loose_signatures import (
    LooseSignature,
    approval_of,
    hex_signature,
    name_in,
    signed_with,
    signer_of,
    wrong_size,
)
from approver_gui.keys.team.roster import Roster
from approver_gui.parsing.pem import blocks
from approver_gui.parsing.text import ParseError, decode_text
from approver_gui.signing.token_file import DIGEST_BYTES, SIGNATURE_BYTES, ServiceToken
from approver_gui.tokens.approval_count import SubmittedFile
from approver_gui.tokens.voters import MistakeKind

MAX_REMEMBERED = 500
_MODULUS = slice(33, 33 + SIGNATURE_BYTES)  # in the SubjectPublicKeyInfo of an RSA-2048 key
_KEY_SUFFIXES = (".key", ".pem")
_GENERIC_NAME = re.compile(
    r"(?:(?:approval|token|my)[._ -])?sig(?:ned|nature)?(?:[._ -]\w{1,9}){0,2}", re.IGNORECASE
)
_OTHER_DATA = (
    MistakeKind.OTHER_DIGEST,
    MistakeKind.OTHER_CONTENT,
    MistakeKind.OTHER_HASH,
    MistakeKind.OTHER_KEY,
)
"""The mistakes that do not show that the signer meant this token."""


def ceremonies_signed(
    file: ParsedFile, live: Sequence[Ceremony], roster: Roster
) -> list[Ceremony]:
    """Return the ceremonies whose tokens a roster key signed, even if wrongly."""
    found = (_ceremony_of(loose, live, roster) for loose in file.signatures if live)
    return list({ceremony.id: ceremony for ceremony in found if ceremony}.values())


def _ceremony_of(
    loose: LooseSignature, live: Sequence[Ceremony], roster: Roster
) -> Ceremony | None:
    first = live[0].token
    signature = loose.signature
    if (signer := signer_of(signature, first, roster)) is None:
        return None
    mistake = roster.diagnose(signer, first.digest, signature)
    digest = mistake.signed_digest if mistake else first.digest
    for ceremony in sorted(live, key=lambda it: it.token.digest != digest):
        mistake = roster.diagnose(signer, ceremony.token.digest, signature)
        if mistake is None or mistake.kind not in _OTHER_DATA:
            return ceremony
        if mistake.signed_digest == sha256(ceremony.original).digest():
            return ceremony
    return None


def covers_token_file(file: ParsedFile, ceremony: Ceremony, roster: Roster) -> bool:
    """Return whether the whole file was signed, as with ``openssl dgst -sign``."""
    digest = sha256(ceremony.original).digest()
    keys = [member.key for member in roster.members if member.key]
    signatures = file.signatures
    return len(signatures) == 1 and any(
        key.verify(digest, signatures[0].signature) for key in keys
    )


def has_known_key(file: ParsedFile, token: ServiceToken, roster: Roster) -> bool:
    return any(signer_of(loose.signature, token, roster) for loose in file.signatures)


def _user_in(file_name: str, roster: Roster) -> str:
    return name_in(file_name, {member.username for member in roster.members})


def names_user(file: ParsedFile, roster: Roster) -> bool:
    """Return whether a JSON entry, or a bare signature's file name, names a roster user."""
    names = {(it.username or _user_in(file.name, roster)).lower() for it in file.signatures}
    return any(member.username in names for member in roster.members)


def is_meant_as_approval(file: ParsedFile, live: Sequence[Ceremony], roster: Roster) -> bool:
    """Return whether an unusable signature that was found in a folder deserves a warning.

    The folder may also contain a digest, the payload and signatures that the cluster made.
    """
    name, data = file.name, file.data
    size = wrong_size(data)
    digest = sha256(data).digest()
    if size == DIGEST_BYTES or (
        size and size <= 2 * DIGEST_BYTES and "sig" not in name.lower()
    ):
        return False
    payloads = (it.sheet.sheet.payload for it in live)
    if any(payload and payload.sha256 == digest for payload in payloads):
        return False
    signature = data[:SIGNATURE_BYTES] if size else None
    if decoded := hex_signature(data):
        signature = decoded
        name = name.lower().removesuffix(".hex")
    return (
        _user_in(name, roster) in {member.username for member in roster.members}
        or b'"username"' in data
        or bool(_GENERIC_NAME.fullmatch(name))
        or bool(signature and ceremonies_signed(ParsedFile(name, signature), live, roster))
    )


def is_key_of_colleague(
    file: ParsedFile, live: Sequence[Ceremony], roster: Roster, own_names: Collection[str]
) -> bool:
    """Return whether a private key evidently belongs to another approver.

    An unencrypted key contains its public modulus, and Approver GUI's own key file contains its
    public key. Any other encrypted key has only its file name.
    """
    name, data = file.name, file.data
    voters = {
        approver_status.voter.username
        for ceremony in live
        for approver_status in ceremony.tally.approver_statuses
    }
    colleagues = (voters or {it.username for it in roster.members}).difference(own_names)
    with suppress(ParseError):  # The key is binary.
        data = b"".join(block.der for block in blocks(decode_text(data))) or data
    if len(data) < SIGNATURE_BYTES:  # too short for an RSA-2048 key
        return False
    owners = {
        it.username
        for it in roster.members
        if it.key and (it.key.spki[_MODULUS] in data or b64encode(it.key.spki) in data)
    }
    if owners:
        return owners.isdisjoint(own_names) and not owners.isdisjoint(colleagues)
    is_reply = _GENERIC_NAME.fullmatch(name) and not name.lower().endswith(_KEY_SUFFIXES)
    return _user_in(name, roster) in colleagues or bool(live and is_reply)


def split_loose(
    files: Iterable[ParsedFile], ceremony: Ceremony, live: Sequence[Ceremony], roster: Roster
) -> tuple[list[ParsedFile], list[SubmittedFile]]:
    """Return the other files, and each file of loose signatures as a signed token."""
    others = list[ParsedFile]()
    signed = list[SubmittedFile]()
    token = ceremony.token
    for file in files:
        own = file.signatures
        if len(own) > 1 and len(live) > 1:  # the entries may be for several tokens of a batch
            own = tuple(
                it
                for it in own
                if (_ceremony_of(it, live, roster) or ceremony).id == ceremony.id
            )
        found = (approval_of(it, token, roster, _user_in(file.name, roster)) for it in own)
        if approvals := [approval for approval in found if approval]:
            signed.append((file.name, signed_with(token, approvals)))
        else:
            others.append(file)
    return others, signed


class RecentSignatures:
    """The latest files of loose signatures. Their signers depend on the keys in the roster."""

    def __init__(self) -> None:
        self._files: list[ParsedFile] = []

    def keep(self, file: ParsedFile) -> None:
        if all((it.name, it.data) != (file.name, file.data) for it in self._files):
            self._files = [*self._files, file][-MAX_REMEMBERED:]

    def reassigned(
        self, live: Sequence[Ceremony], old: Roster, roster: Roster
    ) -> dict[str, list[ParsedFile]]:
        """Return the files whose signers are new or differ from ``old``, by ceremony ID."""
        matched: dict[str, list[ParsedFile]] = {}
        for file in self._files:
            for ceremony in ceremonies_signed(file, live, roster):
                _others, signed = split_loose([file], ceremony, live, roster)
                was_known = has_known_key(file, ceremony.token, old)
                if not was_known or ceremony.with_files(signed) is not ceremony:
                    matched.setdefault(ceremony.id, []).append(file)
        return matched


def without_guesses(ceremony: Ceremony, files: Iterable[ParsedFile]) -> Ceremony:
    """Remove these files from a ceremony, because their signers were not known correctly."""
    guessed: dict[str, set[bytes]] = {}
    for file in files:
        guessed.setdefault(file.name, set()).update(it.signature for it in file.signatures)
    if not guessed:
        return ceremony
    remaining = (
        (name, content)
        for name, content in ceremony.files
        if name not in guessed
        or not isinstance(content, ServiceToken)
        or not guessed[name] >= {approval.signature for approval in content.approvals}
    )
    return replace(ceremony, files=tuple(remaining))
