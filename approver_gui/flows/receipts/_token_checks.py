# SPDX-License-Identifier: Apache-2.0
"""The part of check Q2 that needs no roster, and the note for a stop that the roster causes."""

import hashlib
from collections.abc import Iterable, Iterator

from approver_gui.flows.receipts.receipt_file import ReceiptFile
from approver_gui.signing.checks import Finding, Verdict, check, read_records, stop
from approver_gui.text import Sentence, say
from approver_gui.tokens.sheet import PayloadFacts, check_sheet


def other_token(receipt: ReceiptFile) -> Finding | None:
    """Return a stop if the token or its approvals do not belong to the sheet."""
    expected = receipt.sheet.sheet.token
    if hashlib.sha256(receipt.token.approval_data).digest() != expected:
        return stop("Q2", say("The token in the receipt is not the one that the sheet names."))
    if receipt.token.digest != expected:
        return stop("Q2", say("The approvals in the receipt belong to another token."))
    return None


def token_findings(receipt: ReceiptFile) -> Iterator[Finding]:
    """Check the token against its metadata and the sheet, as the approvers did."""
    sheet = receipt.sheet.sheet
    token = receipt.token
    for finding in check_sheet(sheet, token, sheet.made_at, PayloadFacts.NONE):
        if finding.check_id == "S2":
            yield finding
    # An unpublished service code causes a warning before signing, but is normal in a receipt.
    is_published = all(record.service for record in read_records(token.approval_data))
    for finding in check(token, sheet.made_at, lambda _digest, _signature: None):
        if finding.check_id in ("T3", "T4", "T5") and (
            is_published or finding.verdict is Verdict.STOP
        ):
            yield finding


def changed_roster_note(receipt: ReceiptFile, findings: Iterable[Finding]) -> Sentence | None:
    """Return a note if Q2 stops, unless the receipt has a defect that no roster can explain."""
    stops = {it.check_id for it in findings if it.verdict is Verdict.STOP}
    if stops - {"Q1"} != {"Q2"} or other_token(receipt):
        return None
    has_too_few = len(receipt.token.approvals) < receipt.sheet.sheet.needed
    if has_too_few or any(it.verdict is Verdict.STOP for it in token_findings(receipt)):
        return None
    return say(
        "If approvers, keys or the policy have changed since, check the receipt with the roster"
        " of that time and an empty folder as --home. Take that roster from your own records,"
        " never from the receipt's sender. Put --home first: approver-gui --home EMPTY_FOLDER"
        " receipt verify ..."
    )
