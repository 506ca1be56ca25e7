# SPDX-License-Identifier: Apache-2.0
"""The state of the Ceremony page, and its list of ceremonies and requests."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony.batch import (
    Batch,
    Deed,
    overview,
)
from approver_gui.flows.ceremony.ceremony import (
    Ceremony,
    Collecting,
    CoordinateState,
    Executed,
    ReadyToExecute,
)
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, safe_text
from approver_gui.ui.controls.fields import SideList
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.theme import mark, tr, translate
from approver_gui.ui.controls.widgets import Label, plain_tip
from approver_gui.ui.coordinator.adding_files import (
    CeremonyEventLog,
    NewEvents,
    first_events,
)
from approver_gui.ui.coordinator.ceremony_words import headline, headline_of, row_of


@dataclass(frozen=True, slots=True)
class RequestRow:
    """An open request in the list of ceremonies."""

    id: str
    title: Sentence
    status: Sentence
    verdict: Verdict | None
    operation_id: str = ""


@dataclass(frozen=True, slots=True)
class CeremonyPageState:
    """The immutable state of the Ceremony page.

    An ID field is an empty string if it does not refer to anything.
    """

    deeds: tuple[Deed, ...] = ()  # ceremonies and direct operations, oldest first
    chosen: str = ""  # ID of the selected ceremony, direct operation, batch or request
    chronicles: Mapping[str, CeremonyEventLog] = field(default_factory=dict)  # event logs by ID
    acting: str = ""  # ID of the ceremony whose execution is waiting for the cluster
    trouble: ApproverError | None = None  # from the last step; cleared by the next
    batches: tuple[Batch, ...] = ()
    stepping: frozenset[str] = frozenset()  # batches with a cluster request in progress
    requests: tuple[RequestRow, ...] = ()  # open requests, oldest first

    @property
    def batch(self) -> Batch | None:
        """The selected batch, or None if no batch is selected."""
        return next((batch for batch in self.batches if batch.id == self.chosen), None)

    @property
    def has_files(self) -> bool:
        """Whether the selection is a batch of separate files, and not a transaction."""
        return self.batch is not None and self.batch.transaction is None

    def find(self, ident: str) -> Deed | None:
        return next((execution for execution in self.deeds if execution.id == ident), None)

    @property
    def deed(self) -> Deed | None:
        """The selected ceremony or direct operation.

        It is None if a batch or nothing is selected.
        """
        return self.find(self.chosen)

    @property
    def shown(self) -> tuple[Deed, ...]:
        """The ceremonies and direct operations in the current selection."""
        batch = self.batch
        return tuple(
            execution
            for execution in self.deeds
            if execution.id == self.chosen or (batch and batch.has(execution))
        )

    @property
    def ceremony(self) -> Ceremony | None:
        return self.deed if isinstance(self.deed, Ceremony) else None

    @property
    def live(self) -> tuple[Ceremony, ...]:
        """The ceremonies whose tokens can still be used."""
        return tuple(
            execution
            for execution in self.deeds
            if isinstance(execution, Ceremony) and execution.is_live
        )

    def chronicle(self, execution_id: str) -> CeremonyEventLog:
        return self.chronicles.get(execution_id, CeremonyEventLog())

    def with_chronicle(
        self, execution_id: str, chronicle: CeremonyEventLog
    ) -> "CeremonyPageState":
        return replace(self, chronicles={**self.chronicles, execution_id: chronicle})

    def batch_of(self, execution_id: str) -> Batch | None:
        """Return the batch that contains a ceremony or direct operation, or None."""
        execution = self.find(execution_id)
        return next(
            (batch for batch in self.batches if execution and batch.has(execution)), None
        )

    def selecting(self, ident: str) -> "CeremonyPageState":
        """Return the state with an item selected.

        If the item is part of a transaction, the whole transaction is selected.
        """
        batch = self.batch_of(ident)
        return replace(self, chosen=batch.id if batch and batch.transaction else ident)

    def with_news(self, target_id: str, news: NewEvents) -> "CeremonyPageState":
        """Return the state with events added to a log, and to the log of its batch."""
        board = self.with_chronicle(target_id, self.chronicle(target_id).plus(news))
        if batch := self.batch_of(target_id):
            shared = news.for_transaction() if batch.transaction else news.without_good()
            board = board.with_chronicle(batch.id, board.chronicle(batch.id).plus(shared))
        return board

    def headline(self, ceremony: Ceremony) -> Sentence:
        """Return the headline for a ceremony, or for its batch if it has one."""
        batch = self.batch_of(ceremony.id)
        if batch is None:
            return headline(ceremony)
        return headline_of(overview(batch, self.deeds), is_acting=batch.id in self.stepping)

    def operation_id(self, row_id: str) -> str:
        """Return the ID that people see for a row, or "" if it needs no approvals."""
        if request := next((row for row in self.requests if row.id == row_id), None):
            return request.operation_id
        batch = next((batch for batch in self.batches if batch.id == row_id), None)
        members = batch.among(self.deeds).values() if batch else [self.find(row_id)]
        return next((c.operation_id for c in members if isinstance(c, Ceremony)), "")

    def newest_live(self) -> str:
        """Return the ID of the newest live ceremony or its batch, or "" if there is none."""
        if not (live := self.live):
            return ""
        batch = self.batch_of(live[-1].id)
        return batch.id if batch else live[-1].id

    def is_unsaved(self, execution_id: str, saved: Collection[str]) -> bool:
        """Return whether an execution has a result that has not been saved yet.

        ``saved`` contains the IDs of the saved executions. A transaction has only one result,
        which is attributed to the execution that created its first signature.
        """
        execution, batch = self.find(execution_id), self.batch_of(execution_id)
        if execution is None or not isinstance(execution.stage, Executed):
            return False
        if batch and batch.transaction:
            status = overview(batch, self.deeds)
            return status.unsaved == len(batch.items) and status.places[0].deed is execution
        return execution.stage.receipt.forms is not None and execution_id not in saved

    def with_batch(self, batch: Batch) -> "CeremonyPageState":
        """Return the state with a batch updated, or added and selected if it is new."""
        if all(other.id != batch.id for other in self.batches):
            return replace(self, batches=(*self.batches, batch), chosen=batch.id)
        batches = (batch if other.id == batch.id else other for other in self.batches)
        return replace(self, batches=tuple(batches))

    def after(self, state: CoordinateState, now: datetime) -> "CeremonyPageState":
        """Return a copy of the page state that reflects a new flow state.

        If ceremonies or direct operations were added, the newest one that is not part of a
        batch is selected.
        """
        every: list[Deed] = [*state.ceremonies, *state.runs]
        executions = sorted(every, key=lambda execution: execution.requested_at)
        before = {execution.id: execution for execution in self.deeds}
        chronicles = {
            item.id: self._updated_log(before.get(item.id), item, now) for item in executions
        }
        apart = [
            execution
            for execution in executions
            if not any(batch.has(execution) for batch in self.batches)
        ]
        new = [execution.id for execution in apart if execution.id not in before]
        chosen = new[-1] if new else self.chosen
        others = [*(row.id for row in self.requests), *(batch.id for batch in self.batches)]
        chronicles |= {other: self.chronicle(other) for other in others}
        if chosen not in chronicles:
            chosen = executions[-1].id if executions else others[-1] if others else ""
        return replace(self, deeds=tuple(executions), chronicles=chronicles).selecting(chosen)

    def _updated_log(
        self, before: Deed | None, execution: Deed, now: datetime
    ) -> CeremonyEventLog:
        if before is None:
            return first_events(execution).with_votes(execution, now)
        chronicle = self.chronicle(execution.id)
        if before is execution:
            return chronicle
        if isinstance(before, Ceremony) and isinstance(execution, Ceremony):
            chronicle = chronicle.of_recount(before.tally, execution.tally, now)
        return chronicle.with_votes(execution, now).of_stage(before.stage, execution.stage, now)

    def newly_rejected(self, before: "CeremonyPageState") -> tuple[Ceremony, ...]:
        """Return the live ceremonies with a new verified rejection since ``before``."""
        known = {file for ceremony in before.live for file in ceremony.verified_rejections}
        return tuple(c for c in self.live if not known.issuperset(c.verified_rejections))

    def grown_ready(self, before: "CeremonyPageState") -> tuple[Ceremony, ...]:
        """Return the ceremonies that have become ready to execute since ``before``."""
        waited = {
            ceremony.id for ceremony in before.live if isinstance(ceremony.stage, Collecting)
        }
        ready = (
            ceremony for ceremony in self.live if isinstance(ceremony.stage, ReadyToExecute)
        )
        return tuple(ceremony for ceremony in ready if ceremony.id in waited)


# --- Side list ---


class CeremonyList(QWidget):
    """The list of ceremonies, newest first. ``chosen`` emits the selected ID."""

    chosen = Signal(str)

    def __init__(self) -> None:
        super().__init__()
        self._row_ids: tuple[str, ...] = ()
        self.list = SideList(tr("Operations"), lambda at: self.chosen.emit(self._row_ids[at]))
        title = Label(tr("Operations"), role="question")
        vbox(self, title, self.list, margin=(12, 16, 4, 16), grows=1)

    def show_deeds(self, board: CeremonyPageState, now: datetime) -> None:
        """Update the list, with one row per batch in place of the batch's members.

        The list is hidden if it has only one row, unless that row is a batch.
        """
        rows = _rows(board)
        row_ids = tuple(rows)
        batch = board.batch_of(board.chosen)
        chosen = batch.id if batch else board.chosen
        self.setVisible(len(rows) > 1 or batch is not None)
        if row_ids != self._row_ids:
            self._row_ids = row_ids
            self.list.clear()
            self.list.addItems([""] * len(row_ids))
        for at, row in enumerate(rows.values()):
            if isinstance(row, RequestRow):
                what, status, verdict = row.title, row.status, row.verdict
            else:
                what, status, verdict = row_of(row, board.deeds, now)
            name, how = translate(what), translate(status)
            op_id = board.operation_id(row.id)
            item, text = self.list.item(at), f"{safe_text(name)}\n{how}\n{op_id}".rstrip()
            if item.text() != text:
                item.setText(text)
                item.setToolTip(plain_tip(safe_text(f"{name}: {how} ({op_id or row.id})")))
            item.setIcon(mark(verdict))
        if chosen in row_ids and self.list.currentRow() != row_ids.index(chosen):
            self.list.setCurrentRow(row_ids.index(chosen))


def _rows(board: CeremonyPageState) -> dict[str, Deed | Batch | RequestRow]:
    """Return the rows of the list by ID: open requests, then ceremonies, each newest first.

    A batch takes the position of its first ceremony.
    """
    rows: dict[str, Deed | Batch | RequestRow] = {}
    for execution in board.deeds:
        row = next((batch for batch in board.batches if batch.has(execution)), execution)
        rows.setdefault(row.id, row)
    rows |= {
        batch.id: batch for batch in board.batches
    }  # includes batches with no requests yet
    rows |= {row.id: row for row in board.requests}
    return dict(reversed(rows.items()))
