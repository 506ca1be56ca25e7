# SPDX-License-Identifier: Apache-2.0
"""Match a receipt to the approver's journal.

An approver has no roster, so only the journal and the approver's own keys are trusted.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from hashlib import sha256
from pathlib import Path

from approver_gui.errors import JournalError, TokenFileError
from approver_gui.flows.approving.earlier_payloads import EarlierPayloads
from approver_gui.flows.approving.record import OperationRecords, records_of
from approver_gui.flows.approving.stored_payloads import ReviewedPayloads
from approver_gui.flows.files import read_file
from approver_gui.flows.receipt import check_execution, claims_of, read_signed_file
from approver_gui.flows.receipt_file import MAX_FILE_BYTES, ReceiptFile, parse
from approver_gui.journal import Act, Entry, Fact, Journal
from approver_gui.keys.store import KeyInfo
from approver_gui.signing.checks import Finding, Verdict, doubt, good, stop, worst_verdict
from approver_gui.text import Sentence, say
from approver_gui.tokens.content import content_facts
from approver_gui.tokens.findings import LabelledValue
from approver_gui.tokens.operation_file import encoding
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


@dataclass(frozen=True, slots=True)
class ReceiptMatch:
    """The result of comparing a receipt with the journal."""

    path: Path
    receipt: ReceiptFile
    findings: tuple[Finding, ...]
    approval: Entry | None  # the journal's entry for this token and this sheet
    recorded_at: datetime | None = None  # when a receipt for this token was recorded
    journal_error: JournalError | None = None  # why the receipt could not be recorded

    @property
    def verdict(self) -> Verdict:
        return worst_verdict(self.findings)

    @property
    def is_match(self) -> bool:
        return self.verdict is Verdict.GOOD

    @property
    def is_signed(self) -> bool:
        """Whether the operation is one that produces an HSM signature."""
        return self.receipt.sheet.sheet.payload is not None

    @property
    def headline(self) -> Sentence:
        if self.verdict is Verdict.STOP:
            return say("This receipt does not match what you approved")
        if not self.is_match:
            return say("This receipt does not prove how your approval was used")
        if (sheet := self.receipt.sheet.sheet).parts > 1:
            message = say(
                "The approved key signed what you approved (signature {part} of {parts})"
            )
            return message.put(part=sheet.part, parts=sheet.parts)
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
            ).put(time=self.recorded_at)
        return say("Recorded in the journal at {time}.").put(time=self.recorded_at)


def match_receipt(
    path: Path, journal: Journal | None, keys: Sequence[KeyInfo], payload: Path | None = None
) -> ReceiptMatch:
    """Read a receipt and compare it with the journal. Nothing is written.

    Args:
        path: The receipt file.
        journal: The approver's journal.
        keys: The approver's own keys.
        payload: The signed file, which some mechanisms need for verification.

    Raises:
        FileAccessError: A file cannot be read.
        JournalError: The journal cannot be read.
        TokenFileError: The file is not a receipt, or ``payload`` is not the one on its sheet.
    """
    receipt = parse(read_file(path, MAX_FILE_BYTES))
    seen = read_signed_file(payload, receipt) if payload else None
    expected = receipt.sheet.sheet.payload
    if payload and seen and (expected is None or seen.sha256 != expected.sha256):
        # Choosing the wrong file is not evidence against the receipt.
        raise TokenFileError(
            say("This is not the approved file"),
            say("The sheet in the receipt does not describe the file {file}.").put(
                file=payload.name
            ),
            say("Choose the file that you approved."),
        )
    digest, sheet_digest = receipt.token.digest.hex(), sha256(receipt.sheet.body).hexdigest()
    records = records_of(journal) if journal else OperationRecords()
    approvals = records.about_token(digest, Act.TOKEN_SIGNED)
    same_sheet = [entry for entry in approvals if entry.facts.get("sheet") == sheet_digest]
    approval = same_sheet[-1] if same_sheet else None
    findings = [_token_finding(receipt, approvals)]
    if approvals:
        findings.append(_sheet_finding(approval, approvals))
    if approval:
        findings.append(_own_signature_finding(receipt, same_sheet, keys))
    is_verified = bool(journal and approval and _has_verified_digest(journal, approval))
    # Without a matching approval, "the approved file" in a passed check would be misleading.
    findings += (
        finding
        for finding in check_execution(receipt, seen, is_digest_verified=is_verified)
        if approval or finding.verdict is Verdict.STOP
    )
    if approval:
        findings += _reuse_findings(receipt, records)
    is_match = worst_verdict(findings) is Verdict.GOOD
    events = (Act.RECEIPT_MATCHED,) if is_match else (Act.RECEIPT_MATCHED, Act.RECEIPT_NOTED)
    recorded_at = next((entry.at for entry in records.about_token(digest, *events)), None)
    return ReceiptMatch(path, receipt, tuple(findings), approval, recorded_at)


def record_match(
    match: ReceiptMatch, journal: Journal, received: Path | None = None
) -> ReceiptMatch:
    """Record a receipt in the journal, unless it is already recorded or has a stop.

    A receipt with a warning, such as one for a token that only others approved, is noted so
    that a second request for its operation is questioned. The stored copies of the payload are
    then deleted, including those in the folder of scans, ``received``.

    If the journal cannot be written, the error is returned in the result's ``journal_error``.
    """
    if match.verdict is Verdict.STOP or match.recorded_at:
        return match
    sheet, event = match.receipt.sheet.sheet, Act.RECEIPT_NOTED
    facts: dict[str, Fact] = {"operation": str(headline(sheet)), **content_facts(sheet)}
    if match.is_match and match.approval:
        names, event = ("operation", "work", "sheet", "key_fingerprint"), Act.RECEIPT_MATCHED
        facts |= {name: fact for name, fact in match.approval.facts.items() if name in names}
        facts["result_proven"] = match.is_signed
        if match.is_signed:
            facts["result_id"] = _signature_id(match.receipt)
    digests = (match.receipt.token.digest.hex(),)
    try:
        entry = journal.record(event, file=str(match.path), digests=digests, **facts)
    except JournalError as error:
        return replace(match, journal_error=error)
    with suppress(OSError):  # Every comparison reports a history that cannot be written.
        EarlierPayloads.beside(journal.path).confirm(entry.text("content"))
    ReviewedPayloads.beside(journal.path, received).sweep(journal, entry.at)
    return replace(match, recorded_at=entry.at)


def _has_verified_digest(journal: Journal, approval: Entry) -> bool:
    """Return whether a transaction's digest was verified (check X1) when it was approved."""
    if not approval.text("transaction_network"):
        return False
    for entry in journal.find(Act.APPROVAL_DECIDED, sheet=approval.text("sheet")):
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
    token, sheet, encoded = receipt.token, receipt.sheet, encoding(receipt.sheet.body)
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
