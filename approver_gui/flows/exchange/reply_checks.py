# SPDX-License-Identifier: Apache-2.0
"""Sort the files that approvers return, and verify the sheets and rejections among them.

The approver's window combines signatures too, so this module imports nothing that reaches a
cluster.
"""

import hashlib
import re
from collections.abc import Iterable, Iterator, Sequence
from collections.abc import Set as AbstractSet
from dataclasses import replace
from functools import lru_cache

from approver_gui.errors import TokenFileError
from approver_gui.flows.exchange.parsed_files import (
    LooseSignatures,
    MisplacedKey,
    ParsedFile,
    Unreadable,
)
from approver_gui.keys.team.loose_signatures import hex_signature, read_signatures, wrong_size
from approver_gui.keys.team.roster import RosterUser
from approver_gui.keys.team.signers import (
    attributed_to_signer,
    unverified_cause,
    unverified_message,
    votes,
)
from approver_gui.parsing.file_types import contains_private_key, identify_file, is_certificate
from approver_gui.parsing.mail import is_mail
from approver_gui.parsing.text import plain_bytes
from approver_gui.signing.checks import Verdict
from approver_gui.signing.token_file import SIGNATURE_BYTES, ServiceToken
from approver_gui.text import Sentence, say
from approver_gui.tokens.approval_count import (
    CERTIFICATE_ADVICE,
    DAMAGED_SIGNATURE,
    PRIVATE_KEY_ADVICE,
    FileFinding,
    SheetCount,
    SubmittedFile,
)
from approver_gui.tokens.codec import Token, parse
from approver_gui.tokens.documents import envelope_kind
from approver_gui.tokens.rejection import RejectionFile
from approver_gui.tokens.request_file import ReviewRequest
from approver_gui.tokens.sheet import OperationRequest, SheetFile

HandedInSheet = tuple[str, SheetFile]
HandedInRejection = tuple[str, RejectionFile]
_MAX_SIGNATURE_TEXT = 2048
_SIGNATURE_TEXT = re.compile(rb"(?![0-9A-Fa-f]{64})[A-Za-z0-9+/]{64}")  # not a hex digest
_SHORT_ENTRY = re.compile(rb'"signature"\s*:\s*"[A-Za-z0-9+/]{340}"')  # 255 bytes
_HEX_ENTRY = re.compile(rb'"signature"\s*:\s*"[0-9A-Fa-f]{512}"')
_LARGER_RSA_BYTES = (384, 512)
_SEND_UNCHANGED = say("Ask for the signature exactly as OpenSSL wrote it.")
_IN_HEX = DAMAGED_SIGNATURE.format(
    why=say("It is in hex."), fix=say("Ask for the signature in binary or base64.")
)


class DamagedSheetError(TokenFileError):
    """A file is a sheet, judging by its name or content, but cannot be parsed."""


def sort_returned(
    files: Iterable[ParsedFile],
) -> tuple[list[SubmittedFile], list[HandedInSheet], list[HandedInRejection]]:
    """Sort submitted files into tokens, sheets and rejections.

    A damaged file is listed with the tokens, paired with its parsing error.
    """
    tokens: list[SubmittedFile] = []
    sheets: list[HandedInSheet] = []
    rejections: list[HandedInRejection] = []
    for file in files:
        match content := file.content:
            case RejectionFile():
                rejections.append((file.name, content))
            case SheetFile():
                sheets.append((file.name, content))
            case LooseSignatures() | MisplacedKey() | Unreadable():
                tokens.append((file.name, _as_token(file)))
            case _:
                tokens.append((file.name, content))
    return tokens, sheets, rejections


def _as_token(file: ParsedFile) -> Token | TokenFileError:
    """Ask the token's parser about a file of no usable kind, and explain its refusal."""
    try:
        return parse(file.data)
    except TokenFileError as error:
        return _explained(file.name, file.data, error)


def _explained(name: str, untrusted: bytes, error: TokenFileError) -> TokenFileError:
    if contains_private_key(untrusted):
        return TokenFileError(error.title, PRIVATE_KEY_ADVICE, error.hint)
    if envelope_kind(untrusted) or ".sheet." in name.lower():
        return DamagedSheetError(error.title, error.detail, error.hint)
    if damage := signature_damage(untrusted) or _entry_damage(untrusted):
        return TokenFileError(error.title, damage, error.hint)
    if is_certificate(untrusted):  # Last, because certutil gives any file that label.
        return TokenFileError(error.title, CERTIFICATE_ADVICE, error.hint)
    return error


def signature_damage(untrusted: bytes) -> Sentence | None:
    """Return the problem and its fix if a file resembles a signature, or else None."""
    if hex_signature(untrusted):
        return _IN_HEX
    if len(untrusted) > _MAX_SIGNATURE_TEXT or read_signatures(untrusted):
        return None
    if size := wrong_size(untrusted):
        return _size_message(size)
    is_other = identify_file(untrusted) or is_mail(untrusted) or b"-----" in untrusted
    if b"{" in untrusted and (b'"signature"' not in untrusted or b'"signatures"' in untrusted):
        return None
    if is_other or not _SIGNATURE_TEXT.search(untrusted):
        return None
    why = say("It contains an incomplete signature, or other text as well.")
    return _entry_damage(untrusted) or DAMAGED_SIGNATURE.format(why=why, fix=_SEND_UNCHANGED)


def _entry_damage(untrusted: bytes) -> Sentence | None:
    plain = plain_bytes(untrusted)
    if _HEX_ENTRY.search(plain):
        return _IN_HEX
    return _size_message(SIGNATURE_BYTES - 1) if _SHORT_ENTRY.search(plain) else None


def _size_message(size: int) -> Sentence:
    if size in _LARGER_RSA_BYTES:
        fix = say(
            "Ask the signer to use their RSA-2048 approval key and OpenSSL's -out option."
        )
    elif size > SIGNATURE_BYTES:
        fix = say(
            "Ask the signer to sign again with OpenSSL's -out option, because > in PowerShell"
            " changes the bytes."
        )
    elif size >= SIGNATURE_BYTES - 2:
        fix = say(
            "It was cut off, or a script dropped a leading zero byte. Ask the signer to keep"
            " leading zeros, or to sign with OpenSSL's -out option."
        )
    else:
        fix = _SEND_UNCHANGED
    why = say("It contains {size} bytes, but an approver's signature has exactly 256.")
    return DAMAGED_SIGNATURE.format(why=why.format(size=size), fix=fix)


def without_rejections(
    files: Iterable[tuple[str, bytes]],
) -> tuple[list[tuple[str, bytes]], list[HandedInRejection]]:
    """Return the other files, including damaged rejections, and then the parsed rejections."""
    others = []
    rejections = []
    for name, data in files:
        if isinstance(content := ParsedFile(name, data).content, RejectionFile):
            rejections.append((name, content))
        else:
            others.append((name, data))
    return others, rejections


def count_returned(
    token: ServiceToken,
    own: SheetFile | None,
    handed_in: Iterable[HandedInSheet],
    rejections: Iterable[HandedInRejection],
    members: Sequence[RosterUser],
    *,
    requests: Sequence[ReviewRequest] = (),
) -> tuple[SheetFile | None, SheetCount]:
    """Return the sheet with its verified signatures, and a ``SheetCount``.

    The ``SheetCount`` lists who signed the sheet, and contains the findings for the submitted
    sheets and rejections. ``requests`` are used to identify rejections from a review.
    """
    if own:
        own, sheet_count = count_sheets(own, handed_in, members)
    else:  # without a sheet, any submitted one belongs to another token
        unrelated = tuple(other_token(name) for name, _file in handed_in)
        sheet_count = SheetCount(findings=unrelated)
    digest = hashlib.sha256(token.approval_data).digest()
    rejected = rejection_findings(digest, rejections, members, requests, own)
    return own, replace(sheet_count, findings=(*sheet_count.findings, *rejected))


# --- Sheets ---


def count_sheets(
    own: SheetFile,
    handed_in: Iterable[HandedInSheet],
    members: Sequence[RosterUser],
) -> tuple[SheetFile, SheetCount]:
    """Return the sheet with all verified signatures, and the count of its signers."""
    names: set[str] = set()
    misled: set[str] = set()
    findings: list[FileFinding] = []
    whole = replace(own, signatures=())
    trusted = tuple(members)
    judged = [(*_signers(signed, trusted), file, signed) for file, signed in handed_in]
    for signers, untrusted_count, file, signed in sorted(
        judged, key=lambda sheet: len(sheet[0])
    ):
        if signed.body == own.body:
            findings += _own_sheet_findings(
                file, signers, names, has_others=untrusted_count > 0
            )
            names.update(signers)
            whole = whole.signed(*signed.signatures) if signers else whole
        elif signed.sheet.token == own.sheet.token:
            misled.update(signers)
            findings.append(FileFinding("M23", Verdict.STOP, _OTHER_OPERATION, file))
        else:
            findings.append(other_token(file))
    return whole, SheetCount(frozenset(names), frozenset(misled), tuple(findings))


def other_token(file: str) -> FileFinding:
    return FileFinding("M22", Verdict.STOP, _OTHER_TOKEN, file)


def _own_sheet_findings(
    file: str, signers: Sequence[str], known: AbstractSet[str], *, has_others: bool
) -> Iterable[FileFinding]:
    for name in signers:
        if name not in known:
            yield FileFinding("M21", Verdict.GOOD, _APPROVED.format(name=name), file, name)
    if signers and known >= set(signers):
        yield FileFinding("M21", Verdict.GOOD, _AGAIN, file)
    if has_others or not signers:
        message = _UNKNOWN_SIGNERS if has_others else _UNSIGNED
        yield FileFinding("M26", Verdict.DOUBT, message, file)


@lru_cache(maxsize=1024)
def _signers(file: SheetFile, members: tuple[RosterUser, ...]) -> tuple[tuple[str, ...], int]:
    """Return the users who signed a sheet, and the number of untrusted signatures.

    The result is cached, because all sheets are recounted whenever a file is submitted.
    """
    result = votes(file, members)
    keys = {approver.key for approver in result.approvers}
    names = (
        member.username for member in members if member.key is not None and member.key in keys
    )
    return tuple(names), result.strangers


_APPROVED = say(
    "{name} approved the whole operation: the signature on the sheet verifies with their key."
)
_AGAIN = say("This sheet's signatures have already been counted. The duplicate is harmless.")
_OTHER_TOKEN = say(
    "This sheet is for a different token or cluster. Do not use it. Ask for the correct one."
)
_OTHER_OPERATION = say(
    "This sheet describes the token differently from the sheet that was sent to approvers. It"
    " was altered, or a second sheet was created. Do not use it, and find out where this"
    " happened."
)
_UNKNOWN_SIGNERS = say(
    "Some signatures on this sheet were not made with a key in the roster. They do not count."
)
_UNSIGNED = say("This sheet is not signed. Ask for the signed copy.")


# --- Rejections ---


def rejection_findings(
    token: bytes,
    handed_in: Iterable[HandedInRejection],
    members: Sequence[RosterUser],
    requests: Sequence[ReviewRequest] = (),
    own: SheetFile | None = None,
) -> Iterator[FileFinding]:
    """Yield a finding for each rejection submitted for a token.

    ``token`` is the SHA-256 of the token's approval data. A rejection of one of the
    ``requests`` applies to the token if its sheet, ``own``, describes the same operation.
    """
    is_same = {
        request.digest: own is not None and not difference(own.sheet, request.sheet)
        for request in requests
    }
    for file, rejection_file in handed_in:
        rejection = rejection_file.rejection
        signer: str | None = None
        if rejection.token != token and not is_same.get(rejection.token):
            message = say("This rejection is for a different token.")
            if rejection.token in is_same:
                message = say(
                    "This rejection refers to a review request that cannot be matched to"
                    " this token's sheet."
                )
        elif verified := attributed_to_signer(rejection_file, members):
            signer = verified.rejection.username.lower()
            message = say("{name} rejected the operation: {reason}")
            if rejection.token != token:
                message = say("{name} rejected the request for this operation: {reason}")
            message = message.format(name=signer, reason=rejection.reason)
        else:
            message = unverified_message(rejection_file, unverified_cause(members))
        yield FileFinding("M28" if signer else "M29", Verdict.DOUBT, message, file, signer)


def difference(sheet: OperationRequest, reviewed: OperationRequest) -> Sentence | None:
    """Return the name of the first field in which a sheet differs from a request, or None."""
    fields = (
        (say("Cluster"), sheet.cluster.ident == reviewed.cluster.ident),
        (say("Key"), sheet.key == reviewed.key),
        (say("Operation"), sheet.operation == reviewed.operation),
        (say("Arguments"), sheet.shared_arguments == reviewed.shared_arguments),
        (say("Requester"), sheet.requester.lower() == reviewed.requester.lower()),
        (say("Payload"), sheet.payload == reviewed.payload),
    )
    return next((name for name, is_same in fields if not is_same), None)
