# SPDX-License-Identifier: Apache-2.0
"""The outcome stage: saving results and receipts, and repeating or removing an operation."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path

from PySide6.QtCore import Signal

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony import receipts
from approver_gui.flows.ceremony.batch import Batch, Execution, overview, save_transaction
from approver_gui.flows.ceremony.model import Ceremony, Executed, LoggedIn
from approver_gui.flows.ceremony.operations.artefacts import duplicate_crls
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.operations.signatures import (
    OutputForm,
    free_path,
    propose_name,
    save,
)
from approver_gui.flows.ceremony.page.execution_steps import may_repeat, request_again
from approver_gui.flows.ceremony.page.headlines import deciding_part
from approver_gui.flows.ceremony.page.recipient_files import (
    Verification,
    recipient_files,
    save_verification,
)
from approver_gui.flows.ceremony.page.state import idle_batch
from approver_gui.flows.ceremony.transactions import finished_transaction
from approver_gui.flows.exchange.places import is_available
from approver_gui.flows.folder_timeout import require_response
from approver_gui.flows.gate.objections import UNANSWERED, Clearance
from approver_gui.flows.user_files import free_name, portable_file_name
from approver_gui.text import Sentence, say
from approver_gui.ui.controls.dialogs import ask_new_file
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.coordinator.ceremony.answer_dialog import ask_about_repeats
from approver_gui.ui.coordinator.ceremony.dialogs import SaveBatchDialog, ask_to_remove
from approver_gui.ui.coordinator.ceremony.model import CeremonyModel, PagePart
from approver_gui.ui.coordinator.ceremony.outcome_view import OutcomeView
from approver_gui.ui.coordinator.ceremony.stages.drive_watch import DriveWatch
from approver_gui.ui.coordinator.ceremony.stages.file_watch import ChosenFileWatch
from approver_gui.ui.coordinator.ceremony.stages.reviewing import OpenRequests, ReviewStage


class OutcomeStage(PagePart):
    """The stage after a ceremony, a batch or a direct operation has ended."""

    removed = Signal()  # an item left the list, possibly with an unsaved signature
    like_asked = Signal(object)  # sign more files with this SignPayload's settings
    report_asked = Signal(str)  # ID of the ceremony or direct operation

    def __init__(
        self,
        model: CeremonyModel,
        requests: OpenRequests,
        review: ReviewStage,
        files: ChosenFileWatch,
    ) -> None:
        super().__init__(model)
        self._requests = requests
        self._review = review
        self._files = files

    def show(self, view: OutcomeView, execution: Execution) -> None:
        state = self._state
        ceremony = self._state.ceremony
        view.show_outcome(
            execution,
            state.event_log(execution.id),
            is_logged_in=isinstance(self._context.state, LoggedIn),
            content=self._model.contents.select_ceremony(),
            is_unsaved=state.is_unsaved(execution.id),
            saved_path=state.saved_paths.get(execution.id),
            is_reviewed=bool(ceremony and ceremony.review),
            is_request_open=bool(ceremony and self._requests.is_open(ceremony)),
            is_replaced=self._context.sent_files.is_replaced(execution),
        )

    def request_again(self) -> None:
        ceremony = self._state.ceremony
        if ceremony and ceremony.review:
            self._review.reissue(ceremony)
        elif ceremony and may_repeat(ceremony):
            reason = ceremony.sheet.sheet.reason
            repeat = partial(self._repeat, ceremony, ceremony.clearance or UNANSWERED)
            self._files.repeat_if_unchanged(ceremony.operation, reason, ceremony.id, repeat)

    def _repeat(self, ceremony: Ceremony, clearance: Clearance) -> None:
        def failed(error: ApproverError) -> None:
            if not ask_about_repeats(error, partial(self._repeat, ceremony), self._page):
                self._model.fail(error)

        if ceremony.id not in self._state.successors:  # A batch may have repeated it meanwhile.
            self._model.clear_error()
            step = partial(request_again, ceremony=ceremony, clearance=clearance)
            self._context.do(step, failed=failed)

    def repeat_transaction(self, retry: Callable[[], None]) -> None:
        """Call ``retry`` for the selected transaction, unless its file has changed."""
        if (status := idle_batch(self._state)) is None:
            return
        batch = status.batch
        first = status.file_statuses[0]

        def repeat() -> None:
            if self._state.chosen == batch.id:
                retry()

        ceremony_id = first.execution.id if first.execution else ""
        self._files.repeat_if_unchanged(first.item.operation, batch.reason, ceremony_id, repeat)

    def sign_more(self) -> None:
        batch = self._state.batch
        execution = self._state.execution
        operation = batch.items[0].operation if batch else execution and execution.operation
        if isinstance(operation, SignPayload):
            self.like_asked.emit(operation)

    def show_report(self) -> None:
        state = self._state
        batch = state.batch
        if (
            execution := deciding_part(state.batch_statuses[batch.id])
            if batch
            else state.execution
        ):
            self.report_asked.emit(execution.id)

    def remove(self) -> None:
        """Remove the selection from the list, after a warning if a result is unsaved."""
        state = self._state
        ids = [execution.id for execution in state.shown]
        unsaved = sum(map(state.is_unsaved, ids))
        if unsaved and not ask_to_remove(self._page, unsaved, is_batch=state.has_files):
            return
        self._model.clear_error()

        def done(_result: object) -> None:
            batches = tuple(batch for batch in self._state.batches if batch.id != state.chosen)
            self._model.refresh(replace(self._state, batches=batches))
            self.removed.emit()

        self._context.do(lambda flow: [*map(flow.forget, ids)], done, self._model.fail)


class ResultSaver(PagePart):
    """Asks for a file name, then writes the selection's result or receipt in the background."""

    def __init__(self, model: CeremonyModel, watch: DriveWatch) -> None:
        super().__init__(model)
        self._watch = watch
        self._error: ApproverError | None = None
        # A large file must not delay the session.
        self._comparer = self._context.separate_worker(self)

    def _fail(self, error: ApproverError) -> None:
        self._error = error
        self._model.fail(error)

    def _report_saved(self, item_id: str, message: Sentence) -> None:
        """Log a success and remove the error of an earlier attempt. Other errors stay."""
        if self._error and self._state.error is self._error:
            self._model.clear_error()
        self._model.log_success(item_id, message)

    def _ask_path(self, title: str, name: str, ending: str | None = None) -> Path | None:
        folder = self._watch.folder
        return ask_new_file(
            self._page, title, str(folder / name) if folder else name, ending=ending
        )

    def save_result(self, view: OutcomeView, folder: Path | None = None) -> None:
        """Save a signature or a finished artefact, with the receipt and what OpenSSL needs.

        If ``folder`` is given, it already has the receipt, and no file name is asked for.
        """
        if (execution := self._state.execution) is None:
            return
        form = view.form.form()
        artefact_title = view.save.text().removesuffix("...")
        forms = execution.stage.receipt.forms if isinstance(execution.stage, Executed) else None
        if forms is None or not isinstance(execution.operation, SignPayload):
            return
        payload_name = execution.operation.payload.name
        name = propose_name(payload_name, form, artefact=forms.artefact)
        title = artefact_title if form.is_finished else tr("Save signature")
        ending = Path(name).suffix if form.is_finished else name[name.rindex(".sig") :]
        target = folder or self._ask_path(title, name, ending)
        if target is None:
            return
        journal = self._context.journal
        signatures = self._context.signature_store

        def step() -> tuple[Path, Path | None]:
            path = target
            require_response(folder or path.parent)
            if folder:
                path = free_path(folder, payload_name, form, artefact=forms.artefact)
            for files in recipient_files([execution]):
                files.named_like(path).require_unused_names(path.parent)
            save(forms, form, path, journal, execution.id)
            if signatures is not None:
                signatures.saved(execution.id)
            return path, None if folder else receipts.save_next_to(execution, path, journal)

        def done(saved: tuple[Path, Path | None]) -> None:
            path, receipt_path = saved
            if receipt_path:
                message = say("The receipt was saved next to the signature: {name}")
                self._report_saved(execution.id, message.format(name=receipt_path.name))
            self.mark_saved(execution.id, path)
            self._save_verification(execution.id, [(execution, path)], path.parent)

        self._context.worker.run(step, done, self._fail)

    def mark_saved(self, execution_id: str, path: Path) -> None:
        """Record that an execution's signature or artefact has been saved."""
        self._model.set(self._state.with_saved_result(execution_id, path))
        message = say("The signature was saved to {path}, read back and compared.")
        if path.suffix in (".pem", ".csr", ".crl"):
            message = say("The result was saved to {path}, read back and compared.")
            self._check_crl_numbers([path])
        self._report_saved(execution_id, message.format(path=str(path)))

    def _check_crl_numbers(self, paths: Sequence[Path | None]) -> None:
        def show(errors: Sequence[ApproverError]) -> None:
            if errors:
                self._model.noticed.emit(errors[0])

        if paths:
            self._context.worker.run(
                partial(duplicate_crls, paths), show, self._model.noticed.emit
            )

    def _save_verification(
        self, item_id: str, results: Sequence[tuple[Execution, Path]], folder: Path
    ) -> None:
        def done(saved: Verification) -> None:
            self._model.verifications[item_id] = saved
            self._model.set(self._state)

        files = [
            file.named_like(path) for it, path in results for file in recipient_files([it])
        ]
        if files:
            origins = {it.id: self._context.sent_files.origins(it) for it, _path in results}
            job = partial(save_verification, files, origins, folder, self._context.journal)
            self._comparer.run(job, done, self._fail)

    def save_batch(self) -> None:
        """Save the unsaved signatures, or a further copy of all of them."""
        if (status := idle_batch(self._state)) is None:
            return
        if not status.unsaved:
            items = tuple(replace(item, saved=None) for item in status.batch.items)
            status = overview(replace(status.batch, items=items), self._state.all_executions)

        def done(batch: Batch, folder: Path) -> None:
            self._on_batch_saved(batch)
            results = [
                (execution, path)
                for at, execution in batch.among(self._state.all_executions).items()
                if (path := batch.items[at].saved) and path.parent == folder
            ]
            self._save_verification(batch.id, results, folder)

        SaveBatchDialog(self._context, status, self._watch, done, self._page).open()

    def _on_batch_saved(self, batch: Batch) -> None:
        self._model.set(self._state.with_saved_batch(batch))
        finished = (item for item in batch.items if item.operation.output is OutputForm.PEM)
        self._check_crl_numbers([item.saved for item in finished])

    def save_transaction(self, chosen: Path | None = None) -> None:
        """Save a signed transaction as one file, and its receipts next to it.

        If the folder ``chosen`` is given, it has the receipts, and no name is asked for.
        """
        if (status := idle_batch(self._state)) is None:
            return
        first = status.batch.items[0]
        context = self._context
        executions = [entry.execution for entry in status.file_statuses if entry.execution]
        items = tuple(replace(item, saved=None) for item in status.batch.items)
        batch = replace(status.batch, items=items)  # a further copy can be saved
        folder = (self._watch.folder or Path.home()) if first.review else first.path.parent

        def propose() -> Path:
            signed = finished_transaction(first.operation, executions)
            stem = Path(portable_file_name(first.operation.payload.name)).stem
            ending = signed.ending if signed else ""
            place = chosen or (folder if is_available(folder) else Path.home())
            require_response(place)
            return free_name(place, stem.removesuffix(".unsigned"), ending)

        def ask(proposed: Path) -> None:
            title = tr("Save the result")
            if path := proposed if chosen else ask_new_file(self._page, title, str(proposed)):
                job = partial(
                    save_transaction,
                    batch,
                    executions,
                    path.parent,
                    name=path.name,
                    with_receipts=not chosen,
                )
                context.worker.run(
                    partial(
                        job, journal=context.journal, signature_store=context.signature_store
                    ),
                    done,
                    self._fail,
                )

        def done(after: Batch) -> None:
            if path := after.items[0].saved:
                self._on_batch_saved(after)
                message = say("The result was saved to {path}, read back and compared.")
                self._report_saved(batch.id, message.format(path=str(path)))
            if error := after.items[0].error:
                self._fail(error)

        context.worker.run(propose, ask, self._fail)

    def save_receipt(self) -> None:
        if (execution := self._state.execution) is None:
            return
        journal = self._context.journal
        if path := self._ask_path(tr("Save receipt"), receipts.propose_name(execution)):
            message = say("The receipt was saved to {path}, read back and compared.")
            self._context.worker.run(
                lambda: receipts.save(execution, path, journal),
                lambda _none: self._report_saved(execution.id, message.format(path=str(path))),
                self._fail,
            )
