# SPDX-License-Identifier: Apache-2.0
"""Creation of receipts for executed ceremonies, saved without overwriting files."""

from collections.abc import Collection
from dataclasses import replace
from pathlib import Path

from approver_gui.flows.ceremony.model import Ceremony, DirectOperation, Executed
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.operations.signatures import payload_name
from approver_gui.flows.receipts.receipt_file import (
    MAX_TEXT_CHARACTERS,
    ReceiptFile,
    dump,
    with_rejections,
)
from approver_gui.flows.user_files import name_for, write_and_record, write_or_reuse
from approver_gui.journal import Journal, JournalEvent
from approver_gui.tokens.approval_count import merged

ENDING = ".receipt.json"


def receipt_of(execution: Ceremony | DirectOperation) -> ReceiptFile | None:
    """Return the receipt of an executed ceremony.

    Returns None if the operation has no sheet or was not executed.
    """
    if not isinstance(execution, Ceremony) or not isinstance(execution.stage, Executed):
        return None
    result = execution.stage.receipt
    operation = execution.operation
    receipt = ReceiptFile(
        sheet=execution.sheet,
        token=merged(execution.tally, at_most_needed=False, is_partial=True),
        done_at=result.at.replace(microsecond=0),
        result=str(result.message)[:MAX_TEXT_CHARACTERS],
    )
    if result.forms is not None and isinstance(operation, SignPayload):
        pem = execution.public_pem or b""
        digest = operation.payload.digest
        receipt = replace(receipt, signature=result.forms.raw, public_pem=pem, digest=digest)
    return with_rejections(
        receipt,
        execution.verified_rejections,
        execution.rejected_files,
        execution.override_reason or "",
    )


def propose_name(execution: Ceremony | DirectOperation) -> str:
    """Return the file name for a receipt that does not accompany a signature."""
    return f"{execution.operation.kind}-{execution.id}{ENDING}"


def save_next_to(
    execution: Ceremony | DirectOperation, file: Path, journal: Journal
) -> Path | None:
    """Write an operation's receipt next to a file, such as its signature.

    Returns the receipt's path, or None if the operation had no approvals.

    Raises:
        FileAccessError: If the receipt cannot be written or no name is available.
        JournalError: If the journal cannot be written. The receipt has been saved anyway.
    """
    receipt = receipt_of(execution)
    return save_receipt_next_to(dump(receipt), file, journal, execution.id) if receipt else None


def save_receipt_next_to(
    receipt: bytes, file: Path, journal: Journal, ceremony_id: str
) -> Path:
    """Write receipt data next to a file and return its path, like :func:`save_next_to`."""
    stem = payload_name(file.name) or file.name
    path = name_for(file.parent, stem, ENDING, receipt)
    write_or_reuse(path, receipt, journal, JournalEvent.RECEIPT_SAVED, ceremony=ceremony_id)
    return path


def save(execution: Ceremony | DirectOperation, path: Path, journal: Journal) -> None:
    """Write an operation's receipt to a new file.

    Raises the same errors as :func:`save_next_to`.
    """
    receipt = receipt_of(execution)
    if receipt is None:
        raise ValueError("only an approved and executed operation has a receipt")
    write_and_record(
        path, dump(receipt), journal, JournalEvent.RECEIPT_SAVED, ceremony=execution.id
    )


def named_receipts(
    executions: Collection[Ceremony | DirectOperation],
) -> dict[str, ReceiptFile]:
    """Return the executions' receipts, under file names that sort in the same order."""
    name = "{part:03}-{name}" if len(executions) > 1 else "{name}"
    return {
        name.format(part=part, name=propose_name(execution)): receipt
        for part, execution in enumerate(executions, 1)
        if (receipt := receipt_of(execution))
    }
