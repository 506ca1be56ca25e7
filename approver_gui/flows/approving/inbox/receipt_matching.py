# SPDX-License-Identifier: Apache-2.0
"""Match a receipt to the approver's journal.

An approver has no roster, so only the journal and the approver's own keys are trusted. However
a receipt arrives, :func:`match_receipt` checks it and :func:`record_match` records the result.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from hashlib import sha256
from pathlib import Path

from approver_gui.errors import FileAccessError, JournalError, TokenFileError
from approver_gui.flows.approving.files.stored_payloads import ReviewedPayloads
from approver_gui.flows.approving.profiles.earlier_payloads import EarlierPayloads
from approver_gui.flows.approving.record import OperationRecords, records_of
from approver_gui.flows.exchange.operation_names import labelled_id
from approver_gui.flows.receipts.receipt import (
    SeenPayload,
    check_execution,
    claims_of,
    read_signed_file,
)
from approver_gui.flows.receipts.receipt_file import MAX_FILE_BYTES, ReceiptFile, parse
from approver_gui.flows.user_files import portable_file_name, read_file
from approver_gui.journal import Entry, Fact, Journal, JournalEvent
from approver_gui.keys.store import KeyInfo
from approver_gui.signing.checks import Finding, Verdict, doubt, good, stop, worst_verdict
from approver_gui.text import Sentence, say, utc
from approver_gui.tokens.content import content_digest, content_facts, rejection_scope
from approver_gui.tokens.findings import LabelledValue
from approver_gui.tokens.operation_file import encoding
from approver_gui.tokens.request_file import LONGEST_REVIEW
from approver_gui.tokens.statements import as_title, headline

NOT_VERIFIED = say(
    "The other approvers' signatures and the quorum are not verified here. To verify them"
    " with a roster, use the Evidence tab of the coordinator's window or the command receipt"
    " verify."
)
SIGNATURE_LIMIT = say(
    "The HSM's signature does not show which token was used. It is evidence only if the key"
    " fingerprint on the sheet really belongs to the HSM key."
)


_TWICE = say("This operation may have been signed twice")
_REJECTED = say("This receipt is for an operation that you rejected")
_LATER_ATTEMPT = "later attempt"  # the subject of one of the two warnings J5


@dataclass(frozen=True, slots=True)
class ReceiptMatch:
    """The result of comparing a receipt with the journal."""

    path: Path
    receipt: ReceiptFile
    findings: tuple[Finding, ...]
    approval: Entry | None  # the journal's entry for this token and this sheet
    recorded_at: datetime | None = None  # when this result was recorded
    journal_error: JournalError | None = None  # why the receipt could not be recorded
    sha256: str = ""  # of the file, in hex

    @property
    def verdict(self) -> Verdict:
        return worst_verdict(self.findings)

    @property
    def is_match(self) -> bool:
        """Whether the receipt matches an approval, even one that was regretted later."""
        return all(it.verdict is Verdict.GOOD or it.check_id == "J5" for it in self.findings)

    @property
    def is_despite_rejection(self) -> bool:
        return any(it.check_id == "J5" and it.subject != _LATER_ATTEMPT for it in self.findings)

    @property
    def is_despite_later_attempt(self) -> bool:
        return any(finding.subject == _LATER_ATTEMPT for finding in self.findings)

    @property
    def is_signed(self) -> bool:
        """Whether the operation is one that produces an HSM signature."""
        return self.receipt.sheet.sheet.payload is not None

    @property
    def headline(self) -> Sentence:
        if self.verdict is Verdict.STOP:
            return say("This receipt does not match what you approved")
        if self.is_despite_later_attempt or self.is_despite_rejection:
            return _TWICE if self.is_despite_later_attempt else _REJECTED
        if not self.is_match:
            return say("This receipt does not prove how your approval was used")
        if (sheet := self.receipt.sheet.sheet).parts > 1:
            message = say(
                "The approved key signed what you approved (signature {part} of {parts})"
            )
            return message.format(part=sheet.part, parts=sheet.parts)
        if self.is_signed:
            return say("The approved key signed what you approved")
        return say("The receipt matches your approval, but cannot prove the result")

    @property
    def limits(self) -> tuple[Sentence, ...]:
        return (NOT_VERIFIED, SIGNATURE_LIMIT) if self.is_signed else (NOT_VERIFIED,)

    @property
    def claims(self) -> tuple[LabelledValue, ...]:
        claims = claims_of(self.receipt)
        if count := len(self.receipt.rejections):
            return (*claims, LabelledValue(say("rejections"), (str(count),)))
        return claims

    @property
    def status(self) -> Sentence:
        """A message that states whether the receipt is recorded in the journal."""
        if self.verdict is Verdict.STOP:
            return say(
                "The receipt was not recorded as a match. Keep this file, and inform the"
                " other approvers and the person responsible for the key."
            )
        if self.recorded_at is None:
            return say("Not yet recorded in the journal.")
        if not self.is_match:
            return say(
                "Noted in the journal at {time}, so that you are warned if this operation is"
                " requested again. It does not count as a matching receipt."
            ).format(time=self.recorded_at)
        return say("Recorded in the journal at {time}.").format(time=self.recorded_at)


def match_receipt(
    path: Path,
    journal: Journal | None,
    keys: Sequence[KeyInfo],
    payload: Path | None = None,
    *,
    received: Path | None = None,
) -> ReceiptMatch:
    """Read a receipt and compare it with the journal. Nothing is written.

    Args:
        path: The receipt file.
        journal: The approver's journal.
        keys: The approver's own keys.
        payload: The signed file, which some mechanisms need for verification. By default, it
            is looked for next to the receipt and among the stored payloads.
        received: The folder of scanned files, which may also have the payload.

    Raises:
        FileAccessError: A file cannot be read.
        JournalError: The journal cannot be read.
        TokenFileError: The file is not a receipt, or ``payload`` is not the one on its sheet.
    """
    untrusted = read_file(path, MAX_FILE_BYTES)
    receipt = parse(untrusted)
    file_digest = sha256(untrusted).hexdigest()
    seen = read_signed_file(payload, receipt) if payload else None
    expected = receipt.sheet.sheet.payload
    if payload and seen and (expected is None or seen.sha256 != expected.sha256):
        # Choosing the wrong file is not evidence against the receipt.
        raise TokenFileError(
            say("This is not the approved file"),
            say("The sheet in the receipt does not describe the file {file}.").format(
                file=payload.name
            ),
            say("Choose the file that you approved."),
        )
    digest = receipt.token.digest.hex()
    sheet_digest = sha256(receipt.sheet.body).hexdigest()
    records = records_of(journal) if journal else OperationRecords()
    approvals = records.about_token(digest, JournalEvent.TOKEN_SIGNED)
    same_sheet = [entry for entry in approvals if entry.facts.get("sheet") == sheet_digest]
    approval = same_sheet[-1] if same_sheet else None
    findings = [_token_finding(receipt, approvals)]
    if approvals:
        findings.append(_sheet_finding(approval, approvals))
    if approval:
        findings.append(_own_signature_finding(receipt, same_sheet, keys))
    is_verified = bool(journal and approval and _has_verified_digest(journal, approval))
    results = check_execution(receipt, seen, is_digest_verified=is_verified)
    is_unproven = any((it.check_id, it.verdict) == ("Q4", Verdict.DOUBT) for it in results)
    if is_unproven and not seen:
        if seen := _find_payload(path, receipt, journal, received):
            results = check_execution(receipt, seen, is_digest_verified=is_verified)
        elif earlier := _verified_earlier(digest, file_digest, records):
            results = tuple(earlier if it.check_id == "Q4" else it for it in results)
    # Without a matching approval, "the approved file" in a passed check would be misleading.
    findings += (it for it in results if approval or it.verdict is Verdict.STOP)
    if approval:
        findings += _reuse_findings(receipt, records)
    recorded = records.about_token(
        digest, JournalEvent.RECEIPT_MATCHED, JournalEvent.RECEIPT_NOTED
    )
    findings += _later_attempt_findings(receipt, records, recorded)
    findings += _rejection_findings(receipt, records, recorded)
    match = ReceiptMatch(path, receipt, tuple(findings), approval, sha256=file_digest)
    if match.verdict is Verdict.STOP:  # Each different file is a new stop.
        stops = records.about_token(digest, JournalEvent.RECEIPT_MISMATCHED)
        recorded = [entry for entry in stops if entry.text("sha256") == file_digest]
    elif match.is_match:
        recorded = [entry for entry in recorded if entry.event == JournalEvent.RECEIPT_MATCHED]
    return replace(match, recorded_at=recorded[0].at if recorded else None)


def record_match(
    match: ReceiptMatch, journal: Journal, received: Path | None = None
) -> ReceiptMatch:
    """Record a receipt's result in the journal, unless it is already recorded.

    A receipt with a warning, such as one for a token that only others approved, is noted so
    that a second request for its operation is questioned. Only after a match are the
    stored copies of the payload deleted, including those in ``received``.

    If the journal cannot be written, the error is returned in the result's ``journal_error``.
    """
    if match.recorded_at:
        return match
    event = JournalEvent.RECEIPT_MATCHED if match.is_match else JournalEvent.RECEIPT_NOTED
    if match.verdict is Verdict.STOP:
        event = JournalEvent.RECEIPT_MISMATCHED
    try:
        entry = journal.record(event, **_receipt_facts(match, records_of(journal)))
    except JournalError as error:
        return replace(match, journal_error=error)
    if match.verdict is not Verdict.STOP:
        with suppress(OSError):  # Every comparison reports a history that cannot be written.
            EarlierPayloads.beside(journal.path).confirm(entry.text("content"))
    if match.is_match:
        ReviewedPayloads.beside(journal.path, received).sweep(journal, entry.at)
    return replace(match, recorded_at=entry.at)


def _receipt_facts(match: ReceiptMatch, records: OperationRecords) -> dict[str, Fact]:
    sheet = match.receipt.sheet.sheet
    digest = match.receipt.token.digest.hex()
    facts: dict[str, Fact] = {
        "file": str(match.path),
        "sha256": match.sha256,
        "digests": (digest,),
        "issued_at": utc(sheet.made_at),
        "operation": str(headline(sheet)),
        **content_facts(sheet),
    }
    optional = {
        "operation_id": labelled_id(match.path),
        "payload_name": sheet.payload.name if sheet.payload else "",
        "hsm_key": sheet.key.reference if sheet.key else "",
    }
    facts |= {name: fact for name, fact in optional.items() if fact}
    if sheet.is_transaction:
        facts["signing_digests"] = (sheet.argument("digest"),)
    if match.is_match and match.approval:
        names = ("operation", "work", "sheet", "key_fingerprint")
        facts |= {name: fact for name, fact in match.approval.facts.items() if name in names}
        facts["result_proven"] = match.is_signed
        if match.is_signed:
            facts["result_id"] = _signature_id(match.receipt)
    # A receipt that is first noted and then matched raises the warning only once.
    is_first = not records.about_token(digest, JournalEvent.RECEIPT_NOTED)
    if match.is_despite_rejection and is_first:
        facts["despite_rejection"] = True
    if match.is_despite_later_attempt and is_first:
        facts["despite_later_attempt"] = True
    return facts


def _find_payload(
    path: Path, receipt: ReceiptFile, journal: Journal | None, received: Path | None
) -> SeenPayload | None:
    """Read the approved file from the stored payloads or from the receipt's folder."""
    if (expected := receipt.sheet.sheet.payload) is None:
        return None
    store = ReviewedPayloads.beside(journal.path, received) if journal else None
    copies = store.copies_of(expected.sha256.hex()) if store else ()
    for candidate in (*copies, path.with_name(portable_file_name(expected.name))):
        with suppress(FileAccessError):
            if (seen := read_signed_file(candidate, receipt)).sha256 == expected.sha256:
                return seen
    return None


def _verified_earlier(
    token: str, file_digest: str, records: OperationRecords
) -> Finding | None:
    """Return a passed Q4 if this very file has matched, after which its payload was deleted."""
    for entry in records.about_token(token, JournalEvent.RECEIPT_MATCHED):
        if entry.text("sha256") == file_digest:
            message = say("The signature in this receipt was verified at {time}.")
            return good("Q4", message, time=entry.at)
    return None


def _later_attempt_findings(
    receipt: ReceiptFile, records: OperationRecords, recorded: Sequence[Entry]
) -> Iterator[Finding]:
    """Warn if a correction or a renewed token was approved before the receipt first arrived."""
    sheet = receipt.sheet.sheet
    content = content_digest(sheet)
    digest = receipt.token.digest.hex()
    own = records.about_token(digest, JournalEvent.TOKEN_SIGNED)
    start = own[0].position if own else 0
    issued = own[0].text("issued_at") if own else utc(sheet.made_at)  # Times sort as text.
    part = (sheet.argument("digest"),) if sheet.is_transaction else ()
    renewals = (
        entry
        for entry in records.of(content).approvals
        if {digest, sheet.token.hex()}.isdisjoint(entry.texts("digests"))
        if entry.texts("signing_digests") == part
        if issued <= entry.text("issued_at") <= utc(sheet.made_at + LONGEST_REVIEW)
    )
    later = [
        entry
        for entry in (*records.approved_corrections(content), *renewals)
        if start < entry.position and (not recorded or entry.position < recorded[0].position)
    ]
    if not later:
        yield from _second_receipt_findings(receipt, records, recorded)
        return
    last = max(later, key=lambda entry: entry.position)
    message = say(
        "The receipt says that this token was used, but you approved another one for the same"
        " operation at {when}. Both may have been executed."
    )
    if last.text("content") != content:
        message = say(
            "The receipt says that this file was signed, but you approved its correction {name}"
            " at {when}. Both may have been signed."
        )
    finding = doubt("J5", message, when=last.at, name=last.text("payload_name"))
    yield replace(finding, subject=_LATER_ATTEMPT)


def _second_receipt_findings(
    receipt: ReceiptFile, records: OperationRecords, recorded: Sequence[Entry]
) -> Iterator[Finding]:
    """Warn if another attempt's receipt has arrived since the last decision on this one."""
    sheet = receipt.sheet.sheet
    record = records.of(content_digest(sheet))
    if sheet.is_transaction or not record.decisions:
        return
    corrected = (it for entry in record.decisions for it in entry.texts("corrects"))
    others = [
        entry
        for content in {record.content, record.corrected_by, *corrected} - {""}
        for entry in records.of(content).receipts
        if receipt.token.digest.hex() not in entry.texts("digests")
        if entry.position > record.decisions[-1].position
        if not recorded or entry.position < recorded[0].position
    ]
    if others and not any("despite_later_attempt" in entry.facts for entry in others):
        message = say(
            "At {when}, you recorded a receipt for another attempt at this operation. Both"
            " may have been signed."
        )
        finding = doubt("J5", message, when=max(entry.at for entry in others))
        yield replace(finding, subject=_LATER_ATTEMPT)


def _rejection_findings(
    receipt: ReceiptFile, records: OperationRecords, recorded: Sequence[Entry]
) -> Iterator[Finding]:
    """Warn if the operation stood rejected when its receipt first arrived."""
    scope = rejection_scope(receipt.sheet.sheet)
    events = (
        JournalEvent.TOKEN_REJECTED,
        JournalEvent.REQUEST_ACCEPTED,
        JournalEvent.TOKEN_SIGNED,
    )
    decisions = [
        entry
        for entry in records.in_scope(scope, *events)
        if entry.event == JournalEvent.TOKEN_REJECTED or entry.text("content") == scope.content
    ]
    decisions += records.about_token(receipt.token.digest.hex(), *events)
    earlier = (it for it in decisions if not recorded or it.position < recorded[0].position)
    last = max(earlier, key=lambda entry: entry.position, default=None)
    if last and last.event == JournalEvent.TOKEN_REJECTED:
        message = say(
            "The receipt says that the operation was executed, but you rejected it at {when}:"
            " {reason}"
        )
        yield doubt("J5", message, when=last.at, reason=last.facts.get("reason"))


def _has_verified_digest(journal: Journal, approval: Entry) -> bool:
    """Return whether a transaction's digest was verified (check X1) when it was approved."""
    if not approval.text("transaction_network"):
        return False
    for entry in journal.find(JournalEvent.APPROVAL_DECIDED, sheet=approval.text("sheet")):
        if {mark for mark in entry.texts("findings") if mark.startswith("X1 ")} == {"X1 good"}:
            return True
    return False


def _token_finding(receipt: ReceiptFile, approvals: Sequence[Entry]) -> Finding:
    token = receipt.token
    if not sha256(token.approval_data).digest() == token.digest == receipt.sheet.sheet.token:
        return stop("J1", say("The token and the sheet in the receipt do not belong together."))
    if not approvals:
        message = say(
            "This journal contains no approval of this token. You did not approve it, or the"
            " approval is in another journal."
        )
        return doubt("J1", message)
    return good("J1", say("You approved this token at {time}."), time=approvals[-1].at)


def _sheet_finding(approval: Entry | None, approvals: Sequence[Entry]) -> Finding:
    if approval:
        return good("J2", say("The sheet is exactly the one that you signed."))
    if with_sheet := [entry for entry in approvals if entry.facts.get("sheet")]:
        message = say(
            "The receipt shows your token with a different sheet, so your approval may have"
            " been used for something else. You approved: {operation}"
        )
        return stop("J2", message, operation=as_title(with_sheet[-1].text("operation")))
    message = say(
        "You approved this token without a sheet, so the journal has no operation to compare."
    )
    return doubt("J2", message)


def _own_signature_finding(
    receipt: ReceiptFile, approvals: Sequence[Entry], keys: Sequence[KeyInfo]
) -> Finding:
    fingerprints = {entry.facts.get("fingerprint") for entry in approvals}
    used_keys = [key for key in keys if key.fingerprint.hex() in fingerprints]
    if not used_keys:
        message = say(
            "The key that you approved with is no longer on this computer, so your signatures"
            " cannot be verified."
        )
        return doubt("J3", message)
    token = receipt.token
    sheet = receipt.sheet
    encoded = encoding(receipt.sheet.body)
    for key in used_keys:
        on_token = (key.public.verify(token.digest, item.signature) for item in token.approvals)
        on_sheet = (
            key.public.verify_sheet(encoded, item.signature) for item in sheet.signatures
        )
        if any(on_token) and any(on_sheet):
            message = say("Your key {key} signed both the token and the sheet in the receipt.")
            return good("J3", message, key=key.name)
    message = say(
        "The receipt does not contain your signatures on both the token and the sheet. The"
        " operation may have been executed before your approval arrived."
    )
    return doubt("J3", message)


def _reuse_findings(receipt: ReceiptFile, records: OperationRecords) -> Iterator[Finding]:
    """Report an HSM signature that is already recorded for another token.

    A signature does not name its token. If one payload was approved twice, a single signature
    could otherwise account for both tokens while the second was used for something else.
    """
    if not receipt.signature:
        return
    for entry in records.with_result(_signature_id(receipt)):
        if receipt.token.digest.hex() not in entry.texts("digests"):
            message = say(
                "The same HSM signature is in the receipt for another token, recorded at"
                " {time}. Some mechanisms always produce the same signature for the same"
                " file, but a repeated signature does not prove what the second token was"
                " used for."
            )
            yield doubt("J4", message, time=entry.at)
            return


def _signature_id(receipt: ReceiptFile) -> str:
    """Return an ID for the HSM signature: the SHA-256 of its first half.

    Only the first half is used, without padding, because anyone can alter an ECDSA signature by
    negating ``s`` or by padding ``r`` and ``s``.
    """
    first_half = receipt.signature[: len(receipt.signature) // 2]
    return sha256(first_half.lstrip(b"\0")).hexdigest()
