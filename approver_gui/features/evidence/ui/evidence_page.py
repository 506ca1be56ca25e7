# SPDX-License-Identifier: Apache-2.0
"""The Evidence page: past operations, the journal, the audit log and receipts.

The journal is read when the page is created, so that outcomes left unknown by an earlier run
are reported immediately. It is read again after every operation.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import Signal
from PySide6.QtGui import (
    QShowEvent,
)

from approver_gui.errors import ApproverError
from approver_gui.features.evidence.history import (
    History,
    PastOperation,
    entries_about,
    transaction_ceremonies,
)
from approver_gui.features.evidence.past_reports import report_of
from approver_gui.features.evidence.rehearsals import Rehearsals
from approver_gui.features.evidence.report import Report, ReportContext
from approver_gui.features.evidence.ui.export_dialog import ExportPeriodDialog
from approver_gui.features.evidence.ui.history_view import HistoryView
from approver_gui.features.evidence.ui.hsm_log_page import TimelinePage
from approver_gui.features.evidence.ui.receipt_dialog import (
    OpenedReceipt,
    ReceiptDialog,
    open_receipt,
)
from approver_gui.flows.ceremony.colleagues.places import read_receipts
from approver_gui.flows.ceremony.model import Ceremony, DirectOperation, LoggedIn
from approver_gui.flows.ceremony.past_rosters import RosterHistory, evidence_journal
from approver_gui.flows.cluster.cluster_connection import Connection, Embedded
from approver_gui.flows.cluster.cluster_identity import KnownClusters
from approver_gui.flows.folder_timeout import watching
from approver_gui.flows.receipts.receipt_file import MAX_FILE_BYTES, parse
from approver_gui.flows.user_files import read_file
from approver_gui.journal import LogTail, history_gap
from approver_gui.keys.team.roster import Roster
from approver_gui.ui.controls.blocks import MoreMenu
from approver_gui.ui.controls.dialogs import (
    ask_file,
)
from approver_gui.ui.controls.layouts import FlowLayout, vbox
from approver_gui.ui.controls.page_stack import PageStack
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import button, set_property
from approver_gui.ui.controls.worker import BackgroundSearch, Worker, ignore
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.journal.page import JournalPage
from approver_gui.ui.shell.window import Page, Tabs

if TYPE_CHECKING:
    from approver_gui.text import Sentence


class EvidencePage(Page):
    """The page with the history, the journal and the audit log.

    Nothing on this page changes a past operation.
    """

    questions_found = Signal(int)  # number of ceremonies with an unknown outcome

    def __init__(self, context: CoordinatorContext) -> None:
        super().__init__()
        self._context = context
        self.worker = Worker(self)
        self._history = History()
        path = context.places.journal_file
        self._journal = LogTail(path, self._history.memory.take, self._start_again)
        self._evidence = evidence_journal(path)
        self._rehearsals = Rehearsals(
            self._evidence, KnownClusters(context.places.clusters_file)
        )
        self._gap: Sentence | None = None
        self._omitted: Sequence[Sentence] = ()  # warnings about other computers' receipts
        self._receipt_reader = Worker(self)  # A slow drive must not delay the list.
        self._is_reading = self._is_stale = False
        self._roster = Roster()
        self._connections: dict[str, Connection] = {}
        self._seen: tuple[Ceremony | DirectOperation, ...] = ()
        self.files = MoreMenu()
        self.files.link.setText(tr("Save or print"))
        set_property(self.files.link, "role", "")
        exporter = Worker(self)  # A long export must not delay the reports.
        self.export = self.files.add(
            tr("Export period for an auditor..."),
            lambda: ExportPeriodDialog(
                context, exporter, self, self.done.first_day.day, self.done.last_day.day
            ).open(),
        )
        self.journal = JournalPage(context.journal, path, lists_decisions=False)
        self._export_journal = self.files.add_button(self.journal.export_button)
        self._export_journal.setVisible(False)
        self.done = HistoryView(self.worker, context, self._report, self.files)
        self.log = TimelinePage(context)
        self.done.settled.connect(self.read)
        self.views = PageStack(self.done, self.journal, self.log)
        for page in (self.done, self.journal, self.log):
            page.status_changed.connect(self.status_changed)
        titles = (tr("Operations"), tr("Journal"), tr("Audit log"))
        self.tabs = Tabs(tr("Evidence"), titles)
        self.tabs.asked.connect(self.select_page)
        self.receipt = button(tr("Check a receipt..."), self._on_receipt)
        line = FlowLayout(self.tabs, self.receipt, self.files, apart=2)
        above = vbox(None, line, margin=(16, 8, 24, 0))
        vbox(self, above, self.views, spacing=0, grows=1)
        context.state_changed.connect(self._record_state)
        self._record_state()
        self.read()

    def _on_receipt(self) -> None:
        kinds = tr("Receipts (*.json);;All files (*)")
        if chosen := ask_file(self, tr("Check a receipt"), kinds, beside_last=True):
            self.check_receipt(chosen)

    def check_receipt(self, path: Path) -> None:
        roster_file = self._context.roster_file

        def read() -> tuple[OpenedReceipt, Roster]:
            receipt = parse(read_file(path, MAX_FILE_BYTES))
            past = RosterHistory(self._context.places).of_receipt(receipt)
            roster = (past.roster if past else None) or roster_file.load()
            opened = open_receipt(path, roster, self._context.journal)
            return replace(opened, roster_note=past.message() if past else None), roster

        def show(result: tuple[OpenedReceipt, Roster]) -> None:
            ReceiptDialog(*result, self.worker, self).open()

        self.worker.run(read, show, self.done.message_bar.show_error)

    def select_page(self, page: int) -> None:
        """Show a tab: 0 for the history, 1 for the journal or 2 for the audit log."""
        self.tabs.select(page)
        self.views.setCurrentIndex(page)
        is_journal = page == self.views.indexOf(self.journal)
        self._export_journal.setVisible(is_journal)
        if is_journal:
            self.journal.read()

    def read(self) -> None:
        """Read any new journal entries and update the history."""
        self._is_stale = self._is_reading
        if not self._is_reading:
            self._is_reading = True
            operations: list[PastOperation] = []

            def steps() -> Iterator[object]:
                yield from self._journal.steps()
                now = self._context.clock()
                operations.extend(
                    self._history.past_operations(self._context.state, self._rehearsals, now)
                )

            search = BackgroundSearch(steps(), ignore, lambda: self._take(operations))
            self.worker.search(search, self._fail)

    def _start_again(self) -> None:
        """Prepare to read the archives and the journal from the start. Runs in the worker."""
        self._history.memory.forget()
        self._gap = history_gap(self._evidence.path)

    def show_ceremony(self, ceremony_id: str) -> None:
        self.select_page(0)
        self.done.choose(ceremony_id)
        self.read()

    def showEvent(self, event: QShowEvent) -> None:
        """Read the journal entries that are new, and the receipts of other computers."""
        super().showEvent(event)
        self.read()
        context = self._context
        job = partial(read_receipts, context.places, context.clock, context.drives)
        with watching():
            self._receipt_reader.run(job, self._take_receipts, self._fail)
        if self.views.currentWidget() is self.journal:
            self.journal.read()

    def _take_receipts(self, omitted: Sequence[Sentence]) -> None:
        self._omitted = omitted
        self.read()

    def _take(self, operations: Sequence[PastOperation]) -> None:
        self._is_reading = False
        self.done.show_history(operations)
        self.done.gap.show_or_hide(
            "\n\n".join(map(translate, filter(None, (self._gap, *self._omitted))))
        )
        self.questions_found.emit(len(self.done.questions))
        if self._is_stale:
            self.read()

    def _fail(self, error: ApproverError) -> None:
        self._is_reading = False
        self.done.message_bar.add_error(error, cause="history")

    def _record_state(self) -> None:
        """Record the connection used by each new operation, and the current roster."""
        state = self._context.state
        executions: tuple[Ceremony | DirectOperation, ...] = (*state.ceremonies, *state.runs)
        for execution in executions:
            if self._context.connection:
                self._connections.setdefault(execution.id, self._context.connection)
        if isinstance(state, LoggedIn):
            self._roster = state.roster
        if executions != self._seen:
            self._seen = executions
            self._is_stale = True
            if self.isVisible():
                self.read()

    def _report(self, operation: PastOperation) -> Report:
        """Build an operation's report from its journal entries. Runs in the worker."""
        connection = self._connections.get(operation.id)
        entries = entries_about(self._evidence, operation.id)
        return report_of(
            operation.execution,
            ReportContext(
                cluster=translate(connection.label()) if connection else tr("unknown"),
                is_embedded=isinstance(connection, Embedded) or operation.is_rehearsal,
                roster=self._roster,
                entries=entries,
                last_seal=self._journal.last_seal,
                made_at=self._context.clock(),
                part_ids=transaction_ceremonies(self._evidence, entries),
                record=self._history.memory.records.record_of(operation.id),
                operation_id=operation.operation_id or operation.id,
            ),
        )
