# SPDX-License-Identifier: Apache-2.0
"""The steps of a batch, which run in the background one file or signature at a time."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony.batch import (
    Batch,
    BatchStatus,
    BatchStep,
    execute_one,
    overview,
    request_next_token,
)
from approver_gui.flows.ceremony.coordinator import CoordinateFlow
from approver_gui.flows.ceremony.objections import Acknowledgement
from approver_gui.flows.ceremony.returned_files import FinalReader
from approver_gui.ui.coordinator.adding_files import CeremonyEventLog
from approver_gui.ui.coordinator.ceremony_list import CeremonyPageState
from approver_gui.ui.coordinator.context import CoordinatorContext


@dataclass(frozen=True, slots=True)
class BatchRunner:
    """Requests or executes the tokens of a batch, and updates the Ceremony page's state."""

    context: CoordinatorContext
    state: Callable[[], CeremonyPageState]
    set_state: Callable[[CeremonyPageState], None]
    ended: Callable[[str], None]  # takes the ID of the batch
    stopped: set[str] = field(default_factory=set)  # batches that the user has asked to stop
    # creates the reader that checks the watched folder before each signature
    new_reader: Callable[[], FinalReader] = field(
        default=lambda: FinalReader(None), kw_only=True
    )

    def status(self, batch_id: str) -> BatchStatus:
        board = self.state()
        return overview(next(b for b in board.batches if b.id == batch_id), board.deeds)

    def retry(self, status: BatchStatus) -> None:
        """Request new tokens for the unsigned files, or for every part of a transaction."""
        if status.batch.transaction:  # The log would describe approvals that no longer count.
            self.set_state(self.state().with_chronicle(status.batch.id, CeremonyEventLog()))
        self.begin(status.batch.again(status.undone))

    def begin(
        self,
        batch: Batch,
        ready: Sequence[int] | None = None,
        acknowledged: Acknowledgement | None = None,
    ) -> None:
        """Execute the items in ``ready``. If ``ready`` is None, request the missing tokens."""
        self.stopped.discard(batch.id)
        board = self.state().with_batch(batch)
        self.set_state(replace(board, stepping=board.stepping | {batch.id}, trouble=None))
        self._take_step(batch.id, ready, acknowledged, self.new_reader())

    def _take_step(
        self,
        batch_id: str,
        ready: Sequence[int] | None,
        acknowledged: Acknowledgement | None,
        reader: FinalReader,
    ) -> None:
        """Run the next step of a batch, and continue until no steps remain.

        A step either signs the first file that is ready or requests the next token.
        """
        status = self.status(batch_id)
        batch = status.batch
        if batch.is_sequential and not ready:
            ready = None  # signing may have freed a slot for the next token
        is_over = not status.can_request if ready is None else not ready
        if is_over or batch_id in self.stopped:
            self._end(batch_id, None)
            return

        def step(flow: CoordinateFlow) -> BatchStep:
            if ready:
                reader.read(flow)
                return execute_one(flow, batch, ready[0], acknowledged=acknowledged)
            return request_next_token(flow, batch)

        def done(taken: BatchStep) -> None:
            self.set_state(self.state().with_batch(self.status(batch_id).batch.after(taken)))
            if taken.halt:
                self._end(batch_id, taken.halt)
            else:
                self._take_step(
                    batch_id, None if ready is None else ready[1:], acknowledged, reader
                )

        self.context.do(step, done, lambda error: self._end(batch_id, error))

    def _end(self, batch_id: str, halt: ApproverError | None) -> None:
        board = self.state()
        self.set_state(replace(board, stepping=board.stepping - {batch_id}, trouble=halt))
        self.ended(batch_id)
