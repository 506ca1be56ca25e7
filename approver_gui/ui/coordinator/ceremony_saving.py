# SPDX-License-Identifier: Apache-2.0
"""Saving a ceremony's result and its receipt to files that the coordinator chooses."""

from collections.abc import Callable, Collection
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony import receipts
from approver_gui.flows.ceremony.batch import Batch, BatchStatus, save_transaction
from approver_gui.flows.ceremony.ceremony import Ceremony, DirectOperation, Executed
from approver_gui.flows.ceremony.operations import SignPayload
from approver_gui.flows.ceremony.signatures import OutputForm, free_path, propose_name, save
from approver_gui.flows.ceremony.transactions import finished_transaction
from approver_gui.flows.files import free_name, portable_file_name
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say
from approver_gui.ui.controls.dialogs import ask_new_file
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.coordinator.receipt_code_dialog import ReceiptCodeDialog


@dataclass(frozen=True, slots=True)
class ResultSaver:
    """Asks for a file name, then writes the file in the context's worker."""

    parent: QWidget
    context: CoordinatorContext
    start_folder: Callable[[], Path | None]
    add_event: Callable[[str, Verdict, Sentence], None]  # takes the execution's ID first
    fail: Callable[[ApproverError], None]

    def _ask_path(self, title: str, name: str) -> Path | None:
        folder = self.start_folder()
        return ask_new_file(self.parent, title, str(folder / name) if folder else name)

    def save_result(
        self,
        execution: Ceremony | DirectOperation,
        form: OutputForm,
        artefact_title: str,
        saved: Callable[[Path], None],
        folder: Path | None = None,
    ) -> None:
        """Save a signature or a finished artefact, and the receipt next to it.

        If ``folder`` is given, it already has the receipt, and no file name is asked for.
        """
        forms = execution.stage.receipt.forms if isinstance(execution.stage, Executed) else None
        if forms is None or not isinstance(execution.operation, SignPayload):
            return
        payload_name = execution.operation.payload.name
        name = propose_name(payload_name, form, artefact=forms.artefact)
        title = artefact_title if form.is_finished else tr("Save signature")
        target = folder or self._ask_path(title, name)
        if target is None:
            return
        journal, signatures = self.context.journal, self.context.made

        def step() -> tuple[Path, Path | None]:
            path = target
            if folder:
                path = free_path(folder, payload_name, form, artefact=forms.artefact)
            save(forms, form, path, journal, execution.id)
            if signatures is not None:
                signatures.saved(execution.id)
            return path, None if folder else receipts.save_next_to(execution, path, journal)

        def done(paths: tuple[Path, Path | None]) -> None:
            path, receipt_path = paths
            if receipt_path:
                message = say("The receipt was saved next to the signature: {name}")
                self.add_event(execution.id, Verdict.GOOD, message.put(name=receipt_path.name))
            saved(path)

        self.context.worker.run(step, done, self.fail)

    def save_transaction(
        self, status: BatchStatus, saved: Callable[[Batch], None], chosen: Path | None = None
    ) -> None:
        """Save a signed transaction as one file, and its receipts next to it.

        If the folder ``chosen`` is given, it has the receipts, and no name is asked for.
        """
        first, context = status.batch.items[0], self.context
        executions = [entry.deed for entry in status.places if entry.deed]
        items = tuple(replace(item, saved=None) for item in status.batch.items)
        batch = replace(status.batch, items=items)  # a further copy can be saved
        folder = (self.start_folder() or Path.home()) if first.review else first.path.parent

        def propose() -> Path:
            signed = finished_transaction(first.wish, executions)
            stem = Path(portable_file_name(first.wish.payload.name)).stem
            ending = signed.ending if signed else ""
            return free_name(chosen or folder, stem.removesuffix(".unsigned"), ending)

        def ask(proposed: Path) -> None:
            title = tr("Save the result")
            if path := proposed if chosen else ask_new_file(self.parent, title, str(proposed)):
                job = partial(
                    save_transaction,
                    batch,
                    executions,
                    path.parent,
                    name=path.name,
                    with_receipts=not chosen,
                )
                context.worker.run(
                    partial(job, journal=context.journal, made=context.made), done, self.fail
                )

        def done(after: Batch) -> None:
            if path := after.items[0].saved:
                saved(after)
                message = say("The result was saved to {path}, read back and compared.")
                self.add_event(batch.id, Verdict.GOOD, message.put(path=str(path)))
            if error := after.items[0].trouble:
                self.fail(error)

        context.worker.run(propose, ask, self.fail)

    def show_receipt_code(self, executions: Collection[Ceremony | DirectOperation]) -> None:
        """Show a receipt, or those of a transaction, under names that sort in this order."""
        name = "{part:03}-{name}" if len(executions) > 1 else "{name}"
        files = {
            name.format(part=part, name=receipts.propose_name(execution)): receipt
            for part, execution in enumerate(executions, 1)
            if (receipt := receipts.receipt_of(execution))
        }
        if files:
            try:
                ReceiptCodeDialog(files, self.parent).open()
            except ApproverError as error:
                self.fail(error)

    def save_receipt(self, execution: Ceremony | DirectOperation) -> None:
        journal = self.context.journal
        if path := self._ask_path(tr("Save receipt"), receipts.propose_name(execution)):
            message = say("The receipt was saved to {path}, read back and compared.")
            self.context.worker.run(
                lambda: receipts.save(execution, path, journal),
                lambda _none: self.add_event(
                    execution.id, Verdict.GOOD, message.put(path=str(path))
                ),
                self.fail,
            )
