# SPDX-License-Identifier: Apache-2.0
"""The execution stage. A batch runs in the background, one file or signature at a time."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from itertools import count

from PySide6.QtCore import Signal

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony.batch import Batch, BatchStep
from approver_gui.flows.ceremony.execution.final_check import FinalCheck
from approver_gui.flows.ceremony.model import Ceremony
from approver_gui.flows.ceremony.page.event_log import CeremonyEventLog
from approver_gui.flows.ceremony.page.execution_steps import (
    BatchRun,
    check_before_executing,
    signable,
)
from approver_gui.flows.ceremony.page.state import idle_batch
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.flows.gate.objections import UNANSWERED, Clearance
from approver_gui.ui.coordinator.ceremony.answer_dialog import RepeatDialog, ask_about_repeats
from approver_gui.ui.coordinator.ceremony.dialogs import ConfirmExecutionDialog
from approver_gui.ui.coordinator.ceremony.model import CeremonyModel, PagePart


class BatchRunner(PagePart):
    """Requests or executes the tokens of a batch."""

    ended = Signal(str)  # ID of the batch

    def __init__(
        self, model: CeremonyModel, new_collector: Callable[[], ReplyCollector]
    ) -> None:
        super().__init__(model)
        self._new_collector = new_collector
        self._numbers = count(1)
        self._stopped: set[str] = set()  # batches that the user has asked to stop

    def add(self, batch: Batch) -> None:
        """Add a batch to the list, and request tokens for its remaining files."""
        self.begin(replace(batch, id=f"files {next(self._numbers)}"), UNANSWERED)

    def retry(self) -> None:
        """Request new tokens for the unsigned files, or for every part of a transaction."""
        if status := idle_batch(self._state):
            if (
                status.batch.transaction
            ):  # The log would describe approvals that no longer count.
                self._model.set(self._state.with_event_log(status.batch.id, CeremonyEventLog()))
            self.begin(status.batch.again(status.undone), UNANSWERED)

    def stop(self) -> None:
        self._stopped.add(self._state.chosen)

    def begin(
        self, batch: Batch, clearance: Clearance, ready: Sequence[int] | None = None
    ) -> None:
        """Execute the items in ``ready``. If ``ready`` is None, request the missing tokens."""
        self._stopped.discard(batch.id)
        state = self._state.with_batch(batch)
        self._model.set(replace(state, stepping=state.stepping | {batch.id}, error=None))
        self._continue(batch.id, BatchRun(self._new_collector(), clearance, ready))

    def _continue(self, batch_id: str, previous: BatchRun) -> None:
        status = self._state.batch_statuses[batch_id]
        run = previous.remaining(status)
        if run is None or batch_id in self._stopped:
            self._end(batch_id, None)
            if run is None and previous.ready is None:
                self._ask_about_repeats(batch_id)
            return

        def done(step: BatchStep) -> None:
            batch = self._state.batch_statuses[batch_id].batch.after(step)
            self._model.set(self._state.with_batch(batch))
            if step.halt:
                self._halt(batch, step.halt)
            else:
                self._continue(batch_id, run.after_step())

        self._context.do(
            partial(run.take_step, batch=status.batch), done, partial(self._end, batch_id)
        )

    def _halt(self, batch: Batch, error: ApproverError) -> None:
        """End a run. If the gate refused a transaction's first token, ask for an answer."""

        def request(clearance: Clearance) -> None:
            self.begin(replace(batch, clearance=clearance), UNANSWERED)

        is_asked = not batch.first and ask_about_repeats(error, request, self._page)
        self._end(batch.id, None if is_asked else error)

    def _ask_about_repeats(self, batch_id: str) -> None:
        """Offer to request the files that were left out because they repeat signed ones."""
        status = self._state.batch_statuses[batch_id]

        def request(clearance: Clearance) -> None:
            batch = self._state.batch_statuses[batch_id].batch.again(status.repeats)
            self.begin(replace(batch, clearance=clearance), UNANSWERED)

        if objections := [it for error in status.repeats.values() for it in error.objections]:
            RepeatDialog(objections, request, self._page, at_once=status.batch.at_once).open()

    def _end(self, batch_id: str, error: ApproverError | None) -> None:
        state = self._state
        shown = self._state.error or error
        self._model.set(replace(state, stepping=state.stepping - {batch_id}, error=shown))
        if error and error is not shown:
            self._model.noticed.emit(error)
        self.ended.emit(batch_id)


class ExecutionStage(PagePart):
    """The stage that executes the selection, after a confirmation if there are objections.

    The flow refuses to execute if there is a further objection after the confirmation.
    """

    executed = Signal(object)  # the Ceremony in its final stage

    def __init__(
        self, model: CeremonyModel, new_collector: Callable[[], ReplyCollector]
    ) -> None:
        super().__init__(model)
        self._new_collector = new_collector
        self.batches = BatchRunner(model, new_collector)

    def execute(self) -> None:
        ceremony = self._state.ceremony
        if ceremony and not self._state.acting:
            self._confirm([ceremony], partial(self._execute, ceremony))

    def execute_batch(self) -> None:
        def begin(batch_id: str, clearance: Clearance) -> None:
            status = self._state.batch_statuses[batch_id]
            self.batches.begin(
                status.batch, clearance, [at for at in signable(status) if at in ready]
            )

        if (status := idle_batch(self._state)) and not self._state.acting:
            ready = status.ready
            self._confirm(status.live, partial(begin, status.batch.id))

    def _confirm(
        self, ceremonies: Sequence[Ceremony], execute: Callable[[Clearance], None]
    ) -> None:
        def checked(check: FinalCheck) -> None:
            self._model.set(replace(self._state, acting=""))
            if check.objections:
                ConfirmExecutionDialog(check, execute, self._page).open()
            else:
                execute(UNANSWERED)

        self._model.set(replace(self._state, acting=self._state.chosen, error=None))
        step = partial(
            check_before_executing, ceremonies=ceremonies, collector=self._new_collector()
        )
        self._context.do(step, checked, self._model.fail)

    def _execute(self, ceremony: Ceremony, clearance: Clearance) -> None:
        self._model.set(replace(self._state, acting=ceremony.id, error=None))
        collector = self._new_collector()

        def done(_result: object) -> None:
            self._model.set(replace(self._state, acting=""))
            if execution := self._state.find(ceremony.id):
                self.executed.emit(execution)

        self._context.do(
            lambda flow: flow.execute(ceremony.id, clearance, collector), done, self._model.fail
        )
