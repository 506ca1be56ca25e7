# SPDX-License-Identifier: Apache-2.0
"""Create the receipt of an executed ceremony and save it without overwriting another file."""

from dataclasses import replace
from pathlib import Path

from approver_gui.flows.ceremony.ceremony import Ceremony, DirectOperation, Executed
from approver_gui.flows.ceremony.operations import SignPayload
from approver_gui.flows.ceremony.signatures import payload_name
from approver_gui.flows.evidence.receipt import (
    MAX_REJECTIONS,
    MAX_TEXT_CHARACTERS,
    ReceiptFile,
    dump,
)
from approver_gui.flows.files import free_name, write_and_record
from approver_gui.journal import Act, Journal
from approver_gui.tokens.approval_count import merged

ENDING = ".receipt.json"


def receipt_of(deed: Ceremony | DirectOperation) -> ReceiptFile | None:
    """Return the receipt of what was done; None where it has no sheet, or was not done."""
    if not isinstance(deed, Ceremony) or not isinstance(deed.stage, Executed):
        return None
    if deed.sheet is None:
        return None
    came, operation = deed.stage.receipt, deed.operation
    receipt = ReceiptFile(
        sheet=deed.sheet,
        token=merged(deed.tally, at_most_needed=False, is_partial=True),
        done_at=came.at.replace(microsecond=0),
        result=str(came.words)[:MAX_TEXT_CHARACTERS],
        rejections=_rejection_files(deed),
        override_reason=deed.override_reason or "",
    )
    if came.forms is None or not isinstance(operation, SignPayload):
        return receipt
    pem, digest = deed.public_pem or b"", operation.payload.digest
    return replace(receipt, signature=came.forms.raw, public_pem=pem, digest=digest)


def _rejection_files(ceremony: Ceremony) -> tuple[bytes, ...]:
    """Return the signed rejections that fit a receipt, starting with each user's first."""
    files = ceremony.verified_rejections
    firsts = {file.rejection.username.lower(): file for file in reversed(files)}
    ordered = dict.fromkeys((*reversed(firsts.values()), *files))
    return tuple(file.data for file in ordered)[:MAX_REJECTIONS]


def propose_name(deed: Ceremony | DirectOperation) -> str:
    """Return the name of a receipt that lies beside no signature."""
    return f"{deed.operation.kind}-{deed.id}{ENDING}"


def save_beside(deed: Ceremony | DirectOperation, file: Path, journal: Journal) -> Path | None:
    """Write the receipt of what was done beside a file, such as its signature.

    Returns where it is, None where nothing was approved. Raises FileAccessError where it cannot
    be written or no name is free, and JournalError; then the file is there all the same.
    """
    receipt = receipt_of(deed)
    return save_receipt_beside(dump(receipt), file, journal, deed.id) if receipt else None


def save_receipt_beside(receipt: bytes, file: Path, journal: Journal, ident: str) -> Path:
    """Write a receipt beside a file, as :func:`save_beside` does; return where it is."""
    stem = payload_name(file.name) or file.name
    path = free_name(file.parent, stem, ENDING)
    write_and_record(path, receipt, journal, Act.RECEIPT_SAVED, ceremony=ident)
    return path


def save(deed: Ceremony | DirectOperation, path: Path, journal: Journal) -> None:
    """Write the receipt of what was done to a new file; raises as :func:`save_beside`."""
    receipt = receipt_of(deed)
    if receipt is None:
        raise ValueError("only what was approved and executed has a receipt")
    write_and_record(path, dump(receipt), journal, Act.RECEIPT_SAVED, ceremony=deed.id)
