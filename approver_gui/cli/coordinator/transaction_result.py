# SPDX-License-Identifier: Apache-2.0
"""The output of ``execute`` and ``request create`` that is specific to a transaction."""

import base64
from dataclasses import dataclass
from pathlib import Path
from typing import cast

from approver_gui.cli.rows import check_fields
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import ApproverError, FileAccessError
from approver_gui.flows.ceremony import batch
from approver_gui.flows.ceremony.model import Ceremony, Executed, TokenUnusable
from approver_gui.flows.ceremony.operations.signatures import SignatureStore
from approver_gui.flows.ceremony.transactions import (
    UnsignedTransaction,
    comparison_digest,
    finished_transaction,
)
from approver_gui.signing.checks import Verdict
from approver_gui.text import first_words, full_text, say, verbatim


@dataclass(frozen=True, slots=True)
class TransactionResult:
    """The result of signing a transaction, with the status of each of its signatures."""

    status: batch.BatchStatus
    token_paths: tuple[Path, ...]
    halt: ApproverError | None  # the error that ended the transaction early

    @property
    def transaction(self) -> UnsignedTransaction:
        return cast("UnsignedTransaction", self.status.batch.transaction)

    @property
    def executions(self) -> tuple[batch.Execution, ...]:
        return tuple(part.execution for part in self.status.file_statuses if part.execution)

    @property
    def ceremonies(self) -> list[Ceremony]:
        return [execution for execution in self.executions if isinstance(execution, Ceremony)]

    @property
    def decisive(self) -> batch.Execution:
        """The first execution that did not succeed, or the first if all of them did."""
        failed = (part for part in self.executions if not isinstance(part.stage, Executed))
        return next(failed, self.executions[0])

    @property
    def has_sent(self) -> bool:
        """Whether the cluster has created, or may have created, at least one signature."""
        return any(
            not isinstance(part.execution.stage, TokenUnusable)
            for part in self.status.file_statuses
            if part.execution and not part.live
        )

    @property
    def saved(self) -> Path | None:
        return self.status.batch.items[0].saved


def show_review(terminal: Terminal, transaction: UnsignedTransaction) -> None:
    """Print a transaction's effect, warnings and stops to the error stream."""
    preview = transaction.review.preview
    terminal.remark(full_text(preview.summary or preview.kind))
    if preview.transaction:
        terminal.remark(full_text(preview.transaction.detail))
    for finding in transaction.review.findings:
        if finding.verdict in (Verdict.DOUBT, Verdict.STOP):
            terminal.remark(f"  {finding.check_id:<4}{finding.word!s:<7}{finding.words}")


def transaction_fields(result: TransactionResult) -> dict[str, object]:
    """Return the ``transaction`` object of the JSON output."""
    transaction = result.transaction
    ceremonies = result.ceremonies
    review = transaction.review
    token_paths = dict(enumerate(map(str, result.token_paths)))
    words = first_words(comparison_digest(ceremonies[0], ceremonies)) if token_paths else None
    return {
        "network": transaction.network,
        "public_key": transaction.public_key.hex(),
        "headline": full_text(review.preview.summary or review.preview.kind),
        "verdict": review.verdict.value,
        "findings": [*map(check_fields, review.findings)],
        "comparison_words": words,
        "signed": result.status.signed,
        "parts": [
            {
                "part": at + 1,
                "digest": review.digests[at].hex(),
                "ceremony": part.execution.id if part.execution else None,
                "stage": part.execution.stage.name if part.execution else None,
                "token": token_paths.get(at),
                "receipt": str(part.item.saved_receipt) if part.item.saved_receipt else None,
            }
            for at, part in enumerate(result.status.file_statuses)
        ],
    }


def not_saved_error(
    result: TransactionResult, error: ApproverError, store: SignatureStore | None
) -> FileAccessError:
    """Return the error for a signed transaction that could not be written.

    If all receipts were stored, the error explains how to rebuild the transaction from them.
    Otherwise it contains the signed transaction itself.
    """
    title = say("The transaction was signed but not saved")
    executions = result.executions
    if store and all(store.receipt(execution.id) for execution in executions):
        receipt = store.receipt_path(executions[0].id)
        message = say("{detail} The receipts with the signatures are stored in {folder}.")
        hint = say(
            "Run approver-gui finish {receipt} with the unsigned transaction as --payload and a"
            " new file as --out."
        )
        return FileAccessError(
            title,
            message.format(detail=error.detail, folder=verbatim(str(receipt.parent))),
            hint.format(receipt=verbatim(str(receipt))),
        )
    signed = finished_transaction(executions[0].operation, executions)
    data = signed.data if signed else b""
    text = data.strip() if data.isascii() else base64.b64encode(data)
    message = say("{detail} The signed transaction: {transaction}")
    return FileAccessError(
        title,
        message.format(detail=error.detail, transaction=verbatim(text.decode("ascii"))),
        say("Copy the transaction now."),
    )
