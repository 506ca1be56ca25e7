# SPDX-License-Identifier: Apache-2.0
"""The receipt of an operation: its sheet, the approvals and the cluster's answer in one file.

It is checked with the approvers' public keys alone, and proves something only by its
signatures: whose keys count, and how many are needed, comes from whoever checks it. The
approver's process imports this module, so it must not import ``hsm`` or ``flows.ceremony``.
"""

import base64
import hashlib
import json
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime
from pathlib import Path
from typing import Annotated, NoReturn, assert_never, cast

from approver_gui.errors import KeyStoreError, TokenFileError
from approver_gui.flows.files import read_file, read_in_pieces
from approver_gui.incoming import records
from approver_gui.incoming.json_text import strict_json
from approver_gui.incoming.records import (
    HEX,
    Form,
    Most,
    Named,
    Omitted,
    RecordError,
    Text,
    exactly,
)
from approver_gui.incoming.text import ParseError, base64_bytes
from approver_gui.keys.algorithms import Hash, Mechanism
from approver_gui.keys.operation_approvals import votes
from approver_gui.keys.pem import public_der
from approver_gui.keys.roster import Roster
from approver_gui.keys.signatures import digester, sent_digest, verifies
from approver_gui.signing.checks import Finding, Verdict, note, service_of, worst_verdict
from approver_gui.signing.token_file import ServiceToken
from approver_gui.text import Sentence, say
from approver_gui.tokens import codec, operation_file
from approver_gui.tokens.approval_count import ApprovalCount, count
from approver_gui.tokens.sheet import SignedOperationRequest

FORMAT = "approver-gui/receipt/1"
MAX_FILE_BYTES = 4 * 1024 * 1024
MAX_TEXT_CHARACTERS = 16 * 1024
MAX_REJECTIONS = 256


def _token_in(untrusted: object) -> ServiceToken:
    token = codec.parse(base64_bytes(exactly(str, untrusted)))
    if not isinstance(token, ServiceToken):
        raise RecordError(say("its token is none that approvals are given for"))
    return token


_SHEET = Form(
    lambda untrusted: operation_file.parse_operation(json.dumps(untrusted).encode("ascii")),
    lambda sheet: json.loads(operation_file.dump(sheet)),
)
_TOKEN = Form(_token_in, lambda token: base64.b64encode(codec.dump(token)).decode("ascii"))
_RESULT = Form(lambda untrusted: exactly(str, untrusted)[:MAX_TEXT_CHARACTERS])
_PEM = Form(lambda untrusted: exactly(str, untrusted).encode("ascii"), bytes.decode)
_FILES = Annotated[tuple[bytes, ...], Most(MAX_REJECTIONS)]
_REJECTIONS = Form(  # Omitted needs a hashable value, so this form uses tuples for JSON lists
    lambda untrusted: () if untrusted == () else records.read(cast("type", _FILES), untrusted),
    lambda files: tuple(map(records.plain, files)),
)


@dataclass(frozen=True, slots=True)
class ReceiptFile:
    """What a receipt holds; ``signature``, ``public_pem`` and ``digest`` may be empty."""

    sheet: Annotated[SignedOperationRequest, _SHEET]  # the operation, with the approvals of it
    token: Annotated[ServiceToken, _TOKEN]  # with the approvals of it
    done_at: datetime  # when the cluster's answer came
    result: Annotated[str, _RESULT]  # what was done, with the cluster's answer, in English
    signature: bytes = field(default=b"", repr=False)
    public_pem: Annotated[bytes, Named("public_key"), _PEM] = field(default=b"", repr=False)
    digest: Annotated[bytes, HEX] = b""  # of the payload, by the signature's hash function
    # The next two are written only if they are set, so that older versions read other receipts.
    rejections: Annotated[tuple[bytes, ...], _REJECTIONS, Omitted(())] = ()
    override_reason: Annotated[str, Text(MAX_TEXT_CHARACTERS), Omitted("")] = ""  # not signed


def dump(receipt: ReceiptFile) -> bytes:
    return records.dump(receipt, format=FORMAT)


def parse(untrusted: bytes) -> ReceiptFile:
    """Return what a file holds; no signature is verified. Raises TokenFileError."""
    if len(untrusted) > MAX_FILE_BYTES:
        _refuse(say("the file is larger than 4 MiB"))
    try:
        value = strict_json(untrusted, may_be_mail=False)
    except ParseError as error:
        _refuse(error.what, error)
    if not isinstance(value, dict) or value.pop("format", None) != FORMAT:
        _refuse(say("this program knows the format {format} only").put(format=FORMAT))
    try:
        return records.read(ReceiptFile, value)
    except TokenFileError as error:
        _refuse(error.detail, error)
    except RecordError as error:
        _refuse(error.what, error)
    except ValueError as error:
        _refuse(say("a value in it is not written as it must be"), error)


def _refuse(what: Sentence, cause: Exception | None = None) -> NoReturn:
    raise TokenFileError(
        say("This is not a usable receipt"),
        say("Read as the receipt of an operation: {what}.").put(what=what),
        say("Get the receipt again from where it was saved; this file was not changed."),
    ) from cause


# --- What it proves ---

PIECE_BYTES = 1024 * 1024
_GOOD, _DOUBT, _STOP = Verdict.GOOD, Verdict.DOUBT, Verdict.STOP


@dataclass(frozen=True, slots=True)
class SeenPayload:
    """A file that should be what was signed."""

    size: int
    sha256: bytes
    digest: bytes  # what a signature over it covers; empty where the receipt's key makes none
    # where the signature covers the data themselves
    data: bytes = field(default=b"", repr=False)


_QUESTIONS = {
    "Q1": say("Did enough people approve the whole operation?"),
    "Q2": say("Is this the token that the sheet names, and was it approved?"),
    "Q3": say("Is the file the one that was approved?"),
    "Q4": say("Did the approved key sign the approved file?"),
}


@dataclass(frozen=True, slots=True)
class CheckedReceipt:
    """What was found."""

    sheet_approvers: tuple[str, ...]  # user names; each key counts once
    token_approvers: tuple[str, ...]  # user names
    needed: int
    findings: tuple[Finding, ...]
    is_signed: bool = True

    @property
    def is_approved(self) -> bool:
        return len(self.sheet_approvers) >= self.needed

    @property
    def verdict(self) -> Verdict:
        return worst_verdict(self.findings)

    def words(self) -> Sentence:
        found = self.verdict
        worst = next((one for one in self.findings if one.verdict is found), None)
        match found:
            case Verdict.STOP:
                words = say("Do not rely on this receipt. {why}")
            case Verdict.DOUBT:
                words = say("This receipt does not prove everything. {why}")
            case Verdict.GOOD:
                words = say(
                    "{names} approved it. Nothing was signed that could prove the result."
                )
                if self.is_signed:
                    words = say(
                        "{names} approved it, and the approved key signed the approved file."
                    )
            case _:
                assert_never(found)
        return words.put(why=worst and worst.words, names=", ".join(self.sheet_approvers))

    def question(self, finding: Finding) -> Sentence:
        if finding.check_id == "Q4" and not self.is_signed:
            return say("Is there proof that the cluster did it?")
        return _QUESTIONS[finding.check_id]


def verify(
    file: Path, roster: Roster, *, need: int | None = None, payload: Path | None = None
) -> tuple[ReceiptFile, CheckedReceipt]:
    """Return a receipt and what it proves, read from files alone.

    ``need`` is how many approvals are needed, where the roster does not say it; ``payload`` is
    the file that should have been signed. Raises FileAccessError, TokenFileError.
    """
    receipt = parse(read_file(file, MAX_FILE_BYTES))
    seen = read_signed_file(payload, receipt) if payload else None
    return receipt, check_receipt(receipt, roster, need=need, payload=seen)


def read_signed_file(path: Path, receipt: ReceiptFile) -> SeenPayload:
    """Return what a file is, read in pieces; raises FileAccessError."""
    how, covered = _how(receipt), None
    with suppress(KeyStoreError):  # the signature's finding will tell
        covered = digester(receipt.public_pem, *how) if how else None
    sha256, size, data = hashlib.sha256(), 0, b""
    for piece in read_in_pieces(path, PIECE_BYTES):
        size += len(piece)
        sha256.update(piece)
        if covered:
            covered.update(piece)
        if how and how[0].ready is None and size <= how[0].most_bytes:
            data += piece
    return SeenPayload(size, sha256.digest(), covered.digest() if covered else b"", data)


def check_receipt(
    receipt: ReceiptFile,
    roster: Roster,
    *,
    need: int | None = None,
    payload: SeenPayload | None = None,
) -> CheckedReceipt:
    """Return what an untrusted receipt proves; the arguments are those of :func:`verify`."""
    sheet, token = receipt.sheet.sheet, receipt.token
    service = service_of(token)
    known = roster.needed(need)
    needed = max(known or sheet.needed, 1)
    approvers = votes(receipt.sheet, roster.signers(service)).approvers
    names = tuple(one.username for one in approvers)
    tally = count(
        replace(token, approvals=()),
        [("token", token)],
        roster.voters(service, token.key_reference),
        replace(roster.policy, needed=needed, requires_sheet=False),
        roster.diagnose,
    )
    findings = (
        _sheet(names, needed, is_known=known is not None, roster=roster),
        Finding("Q2", *_token(receipt, tally)),
        *_payload(receipt, payload),
        _signature(receipt, payload),
    )
    token_names = tuple(one.voter.username for one in tally.votes)
    return CheckedReceipt(names, token_names, needed, findings, sheet.payload is not None)


def _sheet(names: tuple[str, ...], needed: int, *, is_known: bool, roster: Roster) -> Finding:
    values = {"count": len(names), "needed": needed, "names": ", ".join(names) or say("nobody")}
    if len(names) < needed:
        words = say("{count} of {needed} needed approved the whole operation: {names}.")
        is_required = roster.policy.requires_sheet
        return Finding("Q1", _STOP if is_required else _DOUBT, words.put(**values))
    if not is_known:
        words = say(
            "{count} approved the whole operation: {names}. The sheet itself asks for {needed};"
            " your roster does not say how many are needed."
        )
        return note("Q1", words.put(**values))
    words = say("{count} approved the whole operation, {needed} are needed: {names}.")
    return Finding("Q1", _GOOD, words.put(**values))


def _token(receipt: ReceiptFile, tally: ApprovalCount) -> tuple[Verdict, Sentence]:
    digest = hashlib.sha256(receipt.token.approval_data).digest()
    if digest != receipt.sheet.sheet.token:
        return _STOP, say("The token in it is not the one that the sheet names.")
    verdict = _GOOD if tally.is_complete else _STOP
    words = say("The token is the one that the sheet names, and {count} approvals of it count.")
    if not tally.is_complete:
        words = say("Only {count} approvals of the token count by your roster, not {needed}.")
    return verdict, words.put(count=len(tally.votes), needed=tally.needed)


def _payload(receipt: ReceiptFile, seen: SeenPayload | None) -> Iterator[Finding]:
    wanted = receipt.sheet.sheet.payload
    if wanted is None:
        if seen:
            yield Finding("Q3", _STOP, say("Nothing was signed in this operation."))
        return
    if seen is None:
        words = say("The signed file {name} was not given, so it was not compared.")
        yield note("Q3", words.put(name=wanted.name))
        return
    verdict, words = _GOOD, say("The file is the one that was approved as {name}.")
    if (seen.sha256, seen.size) != (wanted.sha256, wanted.size):
        verdict, words = _STOP, say("The file is not the one that was approved as {name}.")
    yield Finding("Q3", verdict, words.put(name=wanted.name))


def _signature(receipt: ReceiptFile, seen: SeenPayload | None) -> Finding:
    if wanted := receipt.sheet.sheet.payload:
        return Finding("Q4", *_signed(receipt, wanted.sha256, seen))
    words = say(
        "No signature proves what the cluster did. Look for it in the HSM's log: {result}"
    )
    return note("Q4", words.put(result=receipt.result))


def _signed(
    receipt: ReceiptFile, wanted: bytes, seen: SeenPayload | None
) -> tuple[Verdict, Sentence]:
    """Return whether the approved key signed the file with this SHA-256."""
    sheet, is_right = receipt.sheet.sheet, _verifies(receipt, seen)
    if is_right is None:
        return _DOUBT, say(
            "Only the signed file itself shows whether the signature is right: give it."
        )
    if not is_right:
        return _STOP, say("The key in the receipt does not verify the cluster's signature.")
    fingerprint = hashlib.sha256(public_der(receipt.public_pem)).digest()
    if sheet.key is None or sheet.key.fingerprint != fingerprint:
        return _STOP, say(
            "The signature was made by another key than the one that was approved."
        )
    if sheet.argument("sent_as") == "digest":
        is_approved = hashlib.sha256(receipt.digest).digest() == wanted
    elif sheet.argument("hash") == Hash.SHA256:
        is_approved = receipt.digest == wanted
    elif seen and seen.sha256 == wanted:
        is_approved = receipt.digest == seen.digest
    else:
        return _DOUBT, say(
            "The approved key made the signature. Whether of the approved file, only the"
            " file itself can tell: give it, too."
        )
    if not is_approved:
        return _STOP, say("The approved key signed something else than the approved file.")
    return _GOOD, say("The approved key signed the approved file.")


def _how(receipt: ReceiptFile) -> tuple[Mechanism, Hash] | None:
    """Return how the sheet says that the cluster signs; None where no cluster does so."""
    sheet = receipt.sheet.sheet
    try:
        mechanism = Mechanism(sheet.argument("mechanism"))
        hash_function = Hash(sheet.argument("hash"))
    except ValueError:
        return None
    return (mechanism, hash_function) if hash_function in mechanism.hashes else None


def _verifies(receipt: ReceiptFile, seen: SeenPayload | None) -> bool | None:
    """Tell whether the key made the signature; None where that takes the file itself."""
    how, salt = _how(receipt), receipt.sheet.sheet.argument("salt_bytes")
    if how is None or (salt and not (salt.isascii() and salt.isdigit())):
        return False
    mechanism, hash_function = how
    covered = receipt.digest
    if mechanism.ready is None:
        if seen is None:
            return None
        covered = seen.data
    try:
        return verifies(
            receipt.public_pem,
            *how,
            sent_digest(mechanism, hash_function, covered),
            receipt.signature,
            is_digest=True,
            salt_bytes=int(salt[:9]) if salt else None,
        )
    except (KeyStoreError, ValueError):
        return False
