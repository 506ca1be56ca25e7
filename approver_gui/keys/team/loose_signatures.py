# SPDX-License-Identifier: Apache-2.0
"""Read signatures that are not inside a token file, and find their signers.

AWS's procedure produces a binary signature, the same in base64, and a JSON entry for the token
file's ``signatures`` list. Source: AWS CloudHSM User Guide, "User management with quorum
authentication enabled for AWS CloudHSM using CloudHSM CLI".
"""

import re
from collections.abc import Container, Iterable
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import PurePath
from string import hexdigits, whitespace
from typing import TYPE_CHECKING

from approver_gui.filesystem import DESCRIPTOR_FOLDERS
from approver_gui.parsing.file_types import identify_file
from approver_gui.parsing.json_text import strict_json
from approver_gui.parsing.text import (
    base64_bytes,
    copied_base64,
    decode_text,
    encoding_of,
    plain_bytes,
    without_prompt,
)
from approver_gui.signing.checks import is_hsm_name, service_of
from approver_gui.signing.token_file import (
    DIGEST_BYTES,
    MAX_TEXT_CHARACTERS,
    SIGNATURE_BYTES,
    Approval,
    ServiceToken,
)
from approver_gui.tokens.codec import is_placeholder
from approver_gui.tokens.voters import Approver, MistakeKind, role_for

if TYPE_CHECKING:
    from approver_gui.keys.team.roster import Roster

MAX_BYTES = 64 * 1024
_USUAL_WORDS = (
    "pub|public|pubkey|publickey|private|key|pem|id|rsa|sig|signed|signature|token|entry|sha256"
    "|bin|dat|b64|base64|txt|json|eml|copy|kopie"
)
_ADDITIONS = re.compile(rf"(?:(?:^|[ _-]+)(?:{_USUAL_WORDS})| ?\(\d+\))+$")
_GIVEN_NAMES = ("bin", "dat")  # usual words that also end names, as in li_bin
_SIGNER = re.compile(r"\.(\w+)\.sig(?:ned)?(?:-\d+)?(?:\.|$)")  # as in request.ann.sig.b64
_COMMA_AT_END = re.compile(r",(?=\s*(?:[]}]|\Z))")
# certutil -encode, which Windows offers instead of base64, labels any data as a certificate.
_ARMOUR = re.compile(r"-----(?:BEGIN|END) [A-Z ]+-----")
_CONTROL = re.compile(r"[\x01-\x08\x0e-\x1f]")
_MIN_CONTROLS = 5  # 256 random bytes contain about 16 different control characters
_WITHOUT_ROLE = '{"username":null,"signature":null}'
_MAX_HEX_BYTES = 8192
_MAX_TEXT_AROUND_HEX = 300  # a label, or a shell's command and prompts
# An offset, 16 bytes and their characters, as xxd, hexdump, od and Format-Hex print them.
_DUMP_LINE = re.compile(r"^[0-9a-f]{3,15}0:?[ \t]((?: {0,3}[0-9a-f]{2}){16})(?:  .*)?$", re.M)
_DUMP_EXTRAS = re.compile(r"^(?:0{3,}[14]00|.* 00 01 02 03 04 05 06 07 .*)$", re.M)
_HEX_WORDS = re.compile(r"(?<![\w./])(?:(?:[0-9a-f]{2})+(?![\w@])[\s:,-]*)+")
_CHECKSUM_DIGITS = (32, 40, 56, 64, 96, 128)  # MD5, SHA-1 and SHA-2


@dataclass(frozen=True, slots=True)
class LooseSignature:
    """A signature without its token. Only a JSON entry has a user name and a role."""

    signature: bytes
    username: str | None = None
    role: str | None = None


def name_in(file: str, known: Container[str] = ()) -> str:
    """Return the user name in a file name such as ``ann.pub``, or "" if it is unclear.

    A ``known`` name, in lower case, is preferred to a guess.
    """
    names = possible_names(file)
    if listed := [name for name in names if name in known]:
        return listed[0]
    shortest = _ADDITIONS.sub("", _name_part(file))
    guesses = (*(f"{shortest}_{word}" for word in _GIVEN_NAMES), shortest)
    return next((name for name in guesses if name in names), "")


def possible_names(file: str) -> list[str]:
    """Return the user names that a file name may mean, longest first.

    For ``ann_public_key.pem``, these are ``ann_public_key``, ``ann_public`` and ``ann``.
    """
    part = _name_part(file)
    ends = (end for end in range(len(part), 0, -1) if _ADDITIONS.fullmatch(part, end))
    return [*filter(is_hsm_name, (part, *(part[:end] for end in ends)))]


def _name_part(file: str) -> str:
    """Return the part of a file name, between dots, that names a user, or "" if unclear."""
    if str(PurePath(file).parent) in DESCRIPTOR_FOLDERS:
        return ""
    file_name = PurePath(file).name.lower()
    parts = file_name.split(".")
    named = [part for part in parts if _ADDITIONS.sub("", part)] or parts[:1]
    if len(named) > 1:
        named = [part for part in _SIGNER.findall(file_name) if part in named]
    return named[0] if len(named) == 1 else ""


def read_signatures(untrusted: bytes) -> tuple[LooseSignature, ...]:
    """Parse a binary or base64 signature, or JSON entries.

    Returns an empty tuple for any other content.
    """
    if len(untrusted) > MAX_BYTES:
        return ()
    if len(untrusted) == SIGNATURE_BYTES and not _is_text(untrusted):
        return (LooseSignature(untrusted),)
    with suppress(ValueError):
        return _entries(untrusted)
    with suppress(ValueError):
        signature = copied_base64(_ARMOUR.sub("", decode_text(untrusted)))
        return (LooseSignature(signature),) if len(signature) == SIGNATURE_BYTES else ()
    return ()


def hex_signature(untrusted: bytes) -> bytes | None:
    """Decode a signature that was saved in hex. Returns None for any other content.

    Lines that are as long as a hash are taken for checksums, even if they add up to 256 bytes.
    """
    if len(untrusted) > _MAX_HEX_BYTES:
        return None
    text = "\n".join(plain_bytes(untrusted).decode("ascii", "replace").lower().splitlines())
    text = _DUMP_LINE.sub(r"\1", _DUMP_EXTRAS.sub("", text)).replace("0x", "")
    run = max(_HEX_WORDS.findall(text), key=len, default="")
    if len(text) - len(run) > _MAX_TEXT_AROUND_HEX or "modulus" in text:
        return None
    words = re.sub("[:,-]", "", run).split()
    signature = bytes.fromhex("".join(words))
    if len(signature) != SIGNATURE_BYTES or len(words[0]) in _CHECKSUM_DIGITS:
        return None
    return signature


def wrong_size(untrusted: bytes) -> int | None:
    """Return the size of short binary or base64 data, such as a truncated signature.

    Returns None for any other content.
    """
    if b"approval_data" in untrusted:  # A token in Windows-1252 looks like binary data.
        return None
    data = b"" if _is_text(untrusted) and not _is_redirected(untrusted) else untrusted
    with suppress(ValueError):
        if not data and (text := decode_text(untrusted)).strip(hexdigits + whitespace):
            data = copied_base64(_ARMOUR.sub("", text))
    if not DIGEST_BYTES <= len(data) <= 4 * SIGNATURE_BYTES:
        return None
    is_other = identify_file(untrusted) or b"-----" in untrusted
    return len(data) if _is_redirected(data) or not is_other else None


def _is_redirected(untrusted: bytes) -> bool:
    """Return whether a file looks like a signature that PowerShell's ``>`` saved as text."""
    try:
        text = untrusted.decode(encoding_of(untrusted))
    except UnicodeDecodeError:
        return False
    return len(untrusted) > SIGNATURE_BYTES and len({*_CONTROL.findall(text)}) >= _MIN_CONTROLS


def _is_text(untrusted: bytes) -> bool:
    try:
        plain_bytes(untrusted).decode()
    except UnicodeDecodeError:
        return False
    return True


def _signature(text: object) -> bytes:
    signature = base64_bytes(text) if isinstance(text, str) else b""
    if len(signature) != SIGNATURE_BYTES:
        raise ValueError("not an RSA-2048 signature")
    return signature


def _entries(untrusted: bytes) -> tuple[LooseSignature, ...]:
    """Parse any part of a ``signatures`` list that was copied from a token file."""
    text = _COMMA_AT_END.sub("", without_prompt(decode_text(untrusted)))
    for data in (untrusted, text.encode(), f"[{text}]".encode(), f"{{{text}}}".encode()):
        with suppress(ValueError):
            value = strict_json(data, {"signature"})
            if isinstance(value, dict) and value.keys() == {"signatures"}:
                value = value["signatures"]
            entries = value if isinstance(value, list) else [value]
            return tuple(_entry(entry) for entry in entries if not is_placeholder(entry))
    raise ValueError("not a JSON entry")


def _entry(fields: object) -> LooseSignature:
    if not isinstance(fields, dict) or "format" in fields:
        raise ValueError("not a JSON entry")
    if "username" not in fields and not fields.keys() <= {"role", "signature"}:
        raise ValueError("not a JSON entry")
    username = fields.get("username")
    role = fields.get("role")
    for text in (username, role):
        if text is not None and not (
            isinstance(text, str) and len(text) <= MAX_TEXT_CHARACTERS
        ):
            raise ValueError("not a name")
    return LooseSignature(_signature(fields.get("signature")), username or None, role)


def signer_of(
    signature: bytes, token: ServiceToken, roster: Roster, likely_name: str = ""
) -> Approver | None:
    """Return the user whose key made a signature, even one over the wrong data.

    If several users have that key, one who can approve the token is preferred, and then
    ``likely_name``. Returns None if no key in the roster made the signature.
    """
    service = service_of(token)
    voters = [voter for voter in roster.voters(service, token.key_reference) if voter.verify]
    signers = [it for it in voters if it.verify and it.verify(token.digest, signature)] or [
        voter
        for voter in voters
        if (mistake := roster.diagnose(voter, token.digest, signature))
        and mistake.kind is not MistakeKind.OTHER_KEY
    ]
    return min(
        signers,
        key=lambda voter: (
            voter.role not in (None, role_for(service)),
            voter.has_key is False,
            voter.name != likely_name.lower(),
        ),
        default=None,
    )


def approval_of(
    loose: LooseSignature, token: ServiceToken, roster: Roster, likely_name: str = ""
) -> Approval | None:
    """Return a signature as an approval of a token. The approval is not yet verified.

    An entry keeps its user name. A bare signature belongs to the key that made it, or else to
    ``likely_name``. Returns None if it has neither.
    """
    role = role_for(service_of(token))
    username = loose.username
    if username is None:
        signer = signer_of(loose.signature, token, roster, likely_name)
        username = signer.username if signer else likely_name
        role = role or (signer.role if signer else None)
    if not username:
        return None
    return plain_approval(username, loose.role or role, loose.signature)


def plain_approval(username: str, role: str | None, signature: bytes) -> Approval:
    """Return an approval with no other fields, and without the field ``role`` if it is None."""
    approval = Approval(username, role, signature)
    return approval if role else replace(approval, frame=_WITHOUT_ROLE)


def signed_with(token: ServiceToken, approvals: Iterable[Approval]) -> ServiceToken:
    """Return the token as if a colleague had returned it with only these approvals."""
    return replace(token, approvals=tuple(approvals))
