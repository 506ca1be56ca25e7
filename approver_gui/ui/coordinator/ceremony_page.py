# SPDX-License-Identifier: Apache-2.0
"""The Ceremony page: a side list, and the selected ceremony with its actions.

Every step runs in the background and produces either a new state or an error, which is shown
above the previous state. The files of a batch are requested and executed one at a time.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property, partial
from itertools import count
from pathlib import Path

from PySide6.QtCore import QMimeData, Qt, Signal
from PySide6.QtGui import QGuiApplication, QKeySequence, QShortcut
from PySide6.QtWidgets import QPushButton, QWidget

from approver_gui.codes.pictures import require_reader
from approver_gui.errors import ApproverError, RefusedError
from approver_gui.flows.approving.sheet import AttachedSheet
from approver_gui.flows.ceremony.batch import Batch, BatchStatus, overview
from approver_gui.flows.ceremony.ceremony import (
    Ceremony,
    CoordinateState,
    LoggedIn,
    ReadyToExecute,
)
from approver_gui.flows.ceremony.checks import key_caution
from approver_gui.flows.ceremony.coordinator import CoordinateFlow
from approver_gui.flows.ceremony.objections import Acknowledgement
from approver_gui.flows.ceremony.operations import Operation, SignPayload
from approver_gui.flows.ceremony.request_store import StoredRequest
from approver_gui.flows.ceremony.returned_files import FinalReader
from approver_gui.flows.ceremony.review_requests import ceremony_preview
from approver_gui.flows.ceremony.sheets import answer_files, answered
from approver_gui.flows.cluster_state import Drill
from approver_gui.flows.code_exchange import CodeContent, is_image_file
from approver_gui.flows.files import media
from approver_gui.signing.checks import Verdict
from approver_gui.system import IS_LINUX
from approver_gui.text import Sentence, say
from approver_gui.ui.controls.codes import ReadCodeDialog, not_expected
from approver_gui.ui.controls.dialogs import ask_files, ask_folder
from approver_gui.ui.controls.layouts import TurningSplitter, vbox, widget_of
from approver_gui.ui.controls.page_stack import PageStack
from approver_gui.ui.controls.panels import MessageBar
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.worker import Timer
from approver_gui.ui.coordinator.adding_files import (
    File,
    FileImporter,
    ImportProgress,
    NewEvents,
    add_late_rejections,
    error_event,
)
from approver_gui.ui.coordinator.batch_steps import BatchRunner
from approver_gui.ui.coordinator.ceremony_dialogs import (
    ConfirmExecutionDialog,
    ContentDialog,
    ReadAloudDialog,
    SaveBatchDialog,
    ShowCodeDialog,
    ask_to_cancel,
    ask_to_remove,
)
from approver_gui.ui.coordinator.ceremony_list import CeremonyList, CeremonyPageState
from approver_gui.ui.coordinator.ceremony_outcome import OutcomeView, may_repeat
from approver_gui.ui.coordinator.ceremony_parts import (
    CeremonyViewState,
    LiveView,
    ScrolledView,
    WatchedFolderState,
)
from approver_gui.ui.coordinator.ceremony_saving import ResultSaver
from approver_gui.ui.coordinator.ceremony_view import BatchView, CeremonyView
from approver_gui.ui.coordinator.ceremony_words import deciding_part, headline
from approver_gui.ui.coordinator.context import CoordinatorContext, alert_user
from approver_gui.ui.coordinator.drive_watch import DriveWatch
from approver_gui.ui.coordinator.hand_over import HandOver
from approver_gui.ui.coordinator.request_actions import OpenRequests, RequestGroup
from approver_gui.ui.coordinator.request_view import RequestView
from approver_gui.ui.coordinator.transaction_view import (
    TransactionOutcomeView,
    TransactionView,
)
from approver_gui.ui.shell.window import FileDropPage

TICK_MS, REDRAW_MS, KEPT_CONTENTS = 1000, 250, 8
MAX_IMAGES = 64
"""The number of dropped files that are checked for being an image of a QR code."""
WIDTHS, HEIGHTS, BOTH_PX = (244, 556), (120, 400), 660
"""The sizes of the side list and the ceremony view, in pixels.

BOTH_PX is the minimum width at which they fit side by side.
"""


class CeremonyPage(FileDropPage):
    """The page that shows the ceremonies since start-up and runs their steps."""

    operation_asked = Signal()
    login_asked = Signal()
    report_asked = Signal(str)  # ID of the ceremony or direct operation
    put_away = Signal()  # a ceremony was closed, possibly with an unsaved signature
    like_asked = Signal(object)  # sign more files with this SignPayload's settings
    drilled = Signal()  # a drill has ended, and the session may have ended too

    def __init__(
        self, context: CoordinatorContext, list_media: Callable[[], tuple[Path, ...]] = media
    ) -> None:
        super().__init__()
        self._context = context
        self.board = CeremonyPageState().after(context.state, context.clock())
        self._is_ticking = False
        self._saved: set[str] = set()
        self._contents: dict[str, AttachedSheet | None] = {}  # by ID; None while decoding
        self._content: AttachedSheet | None = None  # of the selection
        self._numbers = count(1)
        self._runner = BatchRunner(
            context,
            lambda: self.board,
            self._set_state,
            self._on_batch_ended,
            new_reader=self._new_reader,
        )
        self.trouble, self._above = MessageBar(), QWidget()
        self.deeds, self._empty, self._file_at = CeremonyList(), QWidget(), 0
        self._views = PageStack(self._empty)
        vbox(self._above, self.trouble, margin=(24, 16, 24, 0))
        shown = widget_of(vbox(None, self._above, self._views, spacing=0, grows=1))
        both = TurningSplitter(
            self.deeds, shown, widths=WIDTHS, heights=HEIGHTS, wide=BOTH_PX, moves=False
        )
        vbox(self, both)
        self._saver = ResultSaver(self, context, self._start, self._add_event, self._fail)
        self.adder = FileImporter(context, self)
        self.watch = DriveWatch(context, list_media, self)
        self._clock = Timer(self, TICK_MS, self.tick)
        self._redraw = Timer(self, REDRAW_MS, self._render)
        self.requests = OpenRequests(context, self.watch, self)
        self.hand_over = HandOver(context, self.watch, self.requests, lambda: self.board, self)
        self._connect()
        self._connect_requests()
        self._render()
        self.requests.follow(context.state)

    def _connect(self) -> None:
        self._context.state_changed.connect(self._on_state)
        self.deeds.chosen.connect(self.show_ceremony)
        self.adder.told.connect(self._on_added)
        self.adder.replied.connect(self.requests.take)
        self.adder.progressed.connect(self._on_progress)
        self.adder.failed.connect(self._fail)
        self.watch.fresh.connect(self._on_fresh)
        self.watch.unreadable.connect(self._on_unreadable)
        self.watch.looked.connect(self._render_watched)
        self.hand_over.logged.connect(self._on_copied)
        self.hand_over.said.connect(self.said)
        self.hand_over.failed.connect(self._fail)
        paste = QShortcut(QKeySequence(QKeySequence.StandardKey.Paste), self, self.paste)
        paste.setContext(Qt.ShortcutContext.WindowShortcut)

    def _connect_requests(self) -> None:
        requests = self.requests
        requests.changed.connect(self._on_requests)
        requests.failed.connect(self._fail)
        requests.told.connect(self._on_request_news)
        requests.batch_prepared.connect(self.sign_together)
        requests.scan_asked.connect(self._on_read_code)
        requests.copy_asked.connect(lambda _group: self.hand_over.ask_and_copy())

    # --- The views, which are created when they are first needed ---

    def build_views(self) -> Iterator[QWidget]:
        """Create the views one at a time."""
        yield self.request_view
        yield self.view
        yield self.outcome
        yield self.batch_view
        yield self.transaction_view

    @property
    def _live_views(self) -> tuple[LiveView, ...]:
        return (self.view, self.batch_view, self.request_view, self.transaction_view)

    @cached_property
    def request_view(self) -> RequestView:
        view, requests = RequestView(), self.requests
        view.file_chosen.connect(self._on_file_chosen)
        self._add_live_view(
            view,
            (view.act, lambda: self._with_request(requests.request_token)),
            (
                view.show_code,
                lambda: self._with_request(requests.show_code) if self._has_codes() else None,
            ),
            (view.view_content, self._on_view_content),
        )
        return view

    @cached_property
    def view(self) -> CeremonyView:
        view = CeremonyView()
        self._add_live_view(
            view,
            (view.act, self._on_act),
            (view.show_code, self._on_show_code),
            (view.read_aloud, self._on_read),
            (view.view_content, self._on_view_content),
        )
        return view

    @cached_property
    def outcome(self) -> OutcomeView:
        view = OutcomeView()
        self._add_view(
            view,
            (view.new, self.operation_asked),
            (view.login, self.login_asked),
            (view.again, self._on_again),
            (view.like, self._on_sign_more),
            (view.away, self._on_close),
            (view.save, lambda: self._on_save(None)),
            (view.save_here, lambda: self._on_save(self.hand_over.receipt_folder())),
            (view.receipt, self._on_receipt),
            (view.receipt_code, self._on_receipt_code),
            (view.report, lambda: self.report_asked.emit(self.board.chosen)),
            (view.view_content, self._on_view_content),
        )
        return view

    @cached_property
    def batch_view(self) -> BatchView:
        view = BatchView()
        view.place_asked.connect(self.show_ceremony)
        self._add_live_view(
            view,
            (view.show_code, self._on_show_code),
            (view.bar.away, self._on_close),
            (view.bar.like, self._on_sign_more),
            (view.bar.again, self._on_retry_batch),
            (view.bar.save, self._on_save_batch),
            (view.bar.act, self._on_execute_batch),
            (view.bar.stop, lambda: self._runner.stopped.add(self.board.chosen)),
        )
        return view

    @cached_property
    def transaction_view(self) -> TransactionView:
        view = TransactionView()
        self._add_live_view(
            view,
            (view.act, self._on_execute_batch),
            (view.show_code, self._on_show_code),
            (view.read_aloud, self._on_read),
            (view.view_content, self._on_view_content),
        )
        return view

    @cached_property
    def transaction_outcome(self) -> TransactionOutcomeView:
        view = TransactionOutcomeView()
        self._add_view(
            view,
            (view.new, self.operation_asked),
            (view.login, self.login_asked),
            (view.again, self._on_retry_batch),
            (view.like, self._on_sign_more),
            (view.away, self._on_close),
            (view.save, self._on_save_batch),
            (view.save_here, self._on_save_transaction_here),
            (view.receipt_code, self._on_receipt_code),
            (view.report, self._on_transaction_report),
            (view.view_content, self._on_view_content),
        )
        return view

    def _add_live_view(self, view: LiveView, *actions: tuple[QPushButton, object]) -> None:
        view.box.dropped.connect(self.take_files)
        view.box.folder_chosen.connect(self.watch.choose)
        view.box.folder_asked.connect(self._on_folder)
        self._add_view(
            view,
            *actions,
            (view.new, self.operation_asked),
            (view.hand_out, lambda: self._afresh(self.hand_over.copy)),
            (view.copy_options, self.hand_over.ask_and_copy),
            (view.give_up, self._on_cancel),
            (view.box.add, self._on_add),
            (view.box.read_code, self._on_read_code),
            (view.box.cancel, self.adder.cancel),
        )

    def _add_view(self, view: ScrolledView, *actions: tuple[QPushButton, object]) -> None:
        view.save_receipt.clicked.connect(lambda: self._afresh(self.hand_over.save_receipts))
        for control, handler in actions:
            control.clicked.connect(handler)
        self._views.addWidget(view)

    # --- Requests ---

    def show_request(self, requests: Sequence[StoredRequest]) -> None:
        """Select a request that has just been created, or the requests of a batch."""
        self.requests.reload(partial(self._select_request, requests[0].batch or requests[0].id))

    def _with_request(self, act: Callable[[RequestGroup], None]) -> None:
        if group := self.requests.groups.get(self.board.chosen):
            self._set_state(replace(self.board, trouble=None))
            act(group)

    def _on_requests(self) -> None:
        board = replace(self.board, requests=self.requests.rows(self.board.live))
        self._set_state(board.after(self._context.state, self._context.clock()))

    def _on_request_news(self, group_id: str, news: NewEvents) -> None:
        """Add events about replies to a request's log, or to its live ceremony's log if any."""
        group = self.requests.groups.get(group_id)
        live = [ceremony.id for ceremony in self.board.live if group and group.has(ceremony)]
        self._on_news(live[0] if live else group_id, news)
        if news.happenings:
            self.said.emit(translate(news.happenings[-1].words))

    def _on_file_chosen(self, at: int) -> None:
        self._file_at = at
        self._render()

    def _on_withdrawn(self) -> None:
        self.said.emit(tr("The request was withdrawn."))
        if not self.board.chosen:
            self.operation_asked.emit()

    def _on_added(self, target_id: str, news: NewEvents) -> None:
        """Log the result of an import, which may have recorded an earlier token's rejection."""
        self._on_news(target_id, news)
        if self.requests.groups and any(e.verdict is Verdict.DOUBT for e in news.happenings):
            self.requests.reload()

    # --- State changes ---

    def show_ceremony(self, ident: str) -> None:
        """Show the ceremony, direct operation, batch or request with the given ID."""
        if any(item.id == ident for item in (*self.board.deeds, *self.board.batches)):
            self._set_state(replace(self.board.selecting(ident), trouble=None))
        elif any(row.id == ident for row in self.board.requests):
            self._select_request(ident)
        else:  # a request that has just been created, possibly in a batch
            self.requests.reload(lambda: self._select_request(self.requests.group_of(ident)))

    def _select_request(self, group_id: str) -> None:
        if any(row.id == group_id for row in self.board.requests):
            self._file_at = 0
            self._set_state(replace(self.board, chosen=group_id, trouble=None))

    def _set_state(self, board: CeremonyPageState) -> None:
        before, self.board = self.board, board
        is_running = board.chosen in before.stepping & board.stepping
        if is_running and board.chosen == before.chosen and not board.has_files:
            self._redraw.turn(on=True)  # Redrawing takes longer than one step of a transaction.
        else:
            self._render()

    def _on_state(self, state: CoordinateState) -> None:
        before = self.board
        rows = self.requests.rows([c for c in state.ceremonies if c.is_live])
        self._set_state(replace(before, requests=rows).after(state, self._context.clock()))
        self.requests.follow(state)
        live = {ceremony.id for ceremony in self.board.live}
        for ceremony in before.live:
            if ceremony.id not in live:
                self.hand_over.end(ceremony.id)
        changed = (*self.board.newly_rejected(before), *self.board.grown_ready(before))
        for message in dict.fromkeys(translate(self.board.headline(c)) for c in changed):
            alert_user(self, message)
            self.said.emit(message)

    def _fail(self, error: ApproverError) -> None:
        self._set_state(replace(self.board, acting="", trouble=error))
        self.trouble.setFocus()

    def _add_event(self, execution_id: str, verdict: Verdict, message: Sentence) -> None:
        log = self.board.chronicle(execution_id).tell(self._context.clock(), verdict, message)
        self._set_state(self.board.with_chronicle(execution_id, log))

    def _on_copied(self, target_id: str, message: Sentence) -> None:
        self._add_event(target_id, Verdict.GOOD, message)
        self.said.emit(translate(message))

    def _afresh(self, act: Callable[[], None]) -> None:
        """Clear the previous step's error, then run an action."""
        self._set_state(replace(self.board, trouble=None))
        act()

    def _batch_status(self) -> BatchStatus | None:
        """Return the status of the selected batch.

        Returns None if no batch is selected or a cluster request for it is in progress.
        """
        batch = self.board.batch
        if batch is None or batch.id in self.board.stepping:
            return None
        return overview(batch, self.board.deeds)

    def tick(self) -> None:
        now = self._context.clock()
        ceremony, batch = self.board.ceremony, self.board.batch
        if ceremony and ceremony.is_live:
            self.view.show_time(ceremony, now)
        elif batch:
            view = self.transaction_view if batch.transaction else self.batch_view
            view.show_time(overview(batch, self.board.deeds), now)
        self.deeds.show_deeds(self.board, now)
        is_over = any(now >= ceremony.deadline.at for ceremony in self.board.live)
        if is_over and not self._is_ticking:
            self._is_ticking = True
            self._context.do(lambda flow: flow.tick(), self._ticked, self._ticked)

    def _ticked(self, answer: object) -> None:
        self._is_ticking = False
        if isinstance(answer, ApproverError):
            self._fail(answer)

    # --- Signed files ---

    def take_files(self, files: Sequence[Path | File]) -> None:
        """Add signed files, or the contents of folders, to the selected ceremony or batch."""
        if not files:
            return
        if target_id := self._collecting_id():
            self._set_state(replace(self.board, trouble=None))
            images = [
                file
                for file in files[:MAX_IMAGES]
                if isinstance(file, Path) and is_image_file(file)
            ]
            if others := [file for file in files if file not in images]:
                self.adder.add(target_id, others)
            if images:
                self._scan(images=images)
        elif isinstance(self._context.state, LoggedIn):
            self._context.do(
                partial(add_late_rejections, files=files), self._on_late, self._fail
            )
        else:
            self._on_late(())

    def _on_late(self, messages: Sequence[Sentence]) -> None:
        message = tr("No files were added. Select an operation that is waiting for replies.")
        self.said.emit(translate(messages[-1]) if messages else message)
        if messages:
            self.requests.reload()

    def paste(self) -> None:
        """Import the clipboard's content: files, an image of a QR code or a reply as text."""
        data: QMimeData | None = QGuiApplication.clipboard().mimeData()
        if data is None:
            return
        if paths := [Path(url.toLocalFile()) for url in data.urls() if url.isLocalFile()]:
            self.take_files(paths)
        elif data.hasImage():
            if dialog := self._scan(with_camera=False):
                dialog.paste.click()
        elif text := data.text().strip():
            self.take_files([(tr("Pasted text"), text.encode("utf-8", "replace"))])

    def _collecting_id(self) -> str:
        """Return the ID of the selected ceremony, batch or request if it accepts replies.

        Otherwise returns an empty string.
        """
        live = self.board.live
        if self.board.chosen in self.requests.groups:
            return self.board.chosen
        return (
            self.board.chosen
            if any(execution in live for execution in self.board.shown)
            else ""
        )

    def _waiting(self) -> str:
        """Return the ID of the ceremony or batch that receives watched-folder files.

        This is the selection if it accepts approvals, otherwise the newest live ceremony or its
        batch, otherwise an open request. Returns "" if there is none of these.
        """
        live_id = self._collecting_id() or self.board.newest_live()
        return live_id or next(iter(self.requests.groups), "")

    def _on_fresh(self, files: Sequence[File]) -> None:
        if target_id := self._waiting():
            self.adder.add(target_id, files, are_found=True)

    def _on_unreadable(self, files: Sequence[tuple[str, ApproverError]]) -> None:
        target_id, now = self._waiting(), self._context.clock()
        if target_id:
            events = tuple(error_event(name, error, now) for name, error in files)
            self._on_news(target_id, NewEvents(now, events))

    def _on_news(self, target_id: str, news: NewEvents) -> None:
        self._set_state(self.board.with_news(target_id, news))

    def _on_progress(self, progress: ImportProgress | None) -> None:
        for view in self._live_views:
            view.box.show_adding(progress)

    def _on_add(self) -> None:
        kinds = tr("Token files (*.json *.token);;All files (*)")
        self.take_files(ask_files(self, tr("Add signed files"), self._start(), kinds))

    def _start(self) -> Path | None:
        return self.watch.watch.folder if self.watch.watch else None

    def _on_folder(self) -> None:
        if folder := ask_folder(self, tr("Folder to watch for signed files"), self._start()):
            self.watch.choose(folder)
        self._render_watched()

    # --- Requesting and executing ---

    def _on_act(self) -> None:
        ceremony = self.board.ceremony
        if ceremony is None or self.board.acting:
            return
        self._confirm([ceremony], partial(self._execute, ceremony))

    def _confirm(
        self, ceremonies: Sequence[Ceremony], execute: Callable[[Acknowledgement], None]
    ) -> None:
        """Execute the ceremonies, asking for confirmation first if there are objections.

        The flow refuses to execute if a further objection arrives afterwards.
        """
        ready = [
            ceremony
            for ceremony in ceremonies
            if isinstance(ceremony.stage, ReadyToExecute)
            and not isinstance(ceremony.operation, Drill)
        ]
        if any(ceremony.verified_rejections or ceremony.token_only for ceremony in ready):
            ConfirmExecutionDialog(ready, execute, self).open()
        else:
            execute(Acknowledgement())

    def _new_reader(self) -> FinalReader:
        watch, is_importing = self.watch, self.adder.has_queued
        return FinalReader(watch.watch, is_importing=is_importing, others=watch.others)

    def _execute(self, ceremony: Ceremony, acknowledged: Acknowledgement) -> None:
        ceremony_id, is_drill = ceremony.id, isinstance(ceremony.operation, Drill)
        self._set_state(replace(self.board, acting=ceremony_id, trouble=None))
        reader = self._new_reader()

        def done(_any: object) -> None:
            self._set_state(replace(self.board, acting=""))
            if execution := self.board.find(ceremony_id):
                if is_drill:
                    self.drilled.emit()
                self.said.emit(translate(headline(execution)))
                self.outcome.headline.begin()

        def step(flow: CoordinateFlow) -> object:
            if is_drill:
                return flow.finish_drill(ceremony_id)
            reader.read(flow)
            return flow.execute(ceremony_id, acknowledged=acknowledged)

        self._context.do(step, done, self._fail)

    def _step(self, step: Callable[[CoordinateFlow], object]) -> None:
        self._set_state(replace(self.board, trouble=None))
        self._context.do(step, failed=self._fail)

    def _on_again(self) -> None:
        ceremony = self.board.ceremony
        if ceremony and ceremony.review:
            self.requests.reissue(ceremony)
            return
        if ceremony is None or not may_repeat(ceremony):
            return
        operation, sheet = ceremony.operation, ceremony.sheet
        if isinstance(operation, Drill):
            self._step(lambda flow: flow.start_drill(operation))
        else:
            reason = sheet.sheet.reason if sheet else ""
            self._step(lambda flow: flow.request(operation, reason))

    def sign_together(self, batch: Batch) -> None:
        """Request tokens for a batch's remaining files, and show the batch's status."""
        self._runner.begin(replace(batch, id=f"files {next(self._numbers)}"))

    def _on_retry_batch(self) -> None:
        if status := self._batch_status():
            self._runner.retry(status)

    def _on_execute_batch(self) -> None:
        if status := self._batch_status():
            self._confirm(status.live, partial(self._runner.begin, status.batch, status.ready))

    def _on_batch_ended(self, batch_id: str) -> None:
        view = self._views.currentWidget()
        if batch_id == self.board.chosen and isinstance(view, ScrolledView):
            self.said.emit(view.headline.text())
            view.headline.begin()

    # --- Cancelling and closing ---

    def _on_cancel(self) -> None:
        if group := self.requests.groups.get(self.board.chosen):
            self.requests.withdraw(group, self._on_withdrawn)
            return
        live = [
            item.id for item in self.board.shown if isinstance(item, Ceremony) and item.is_live
        ]
        if self.board.batch and self.board.batch.transaction:
            live = live[:1]  # The flow ends the other tokens too.
        if live and ask_to_cancel(self, is_batch=self.board.has_files):
            self._step(lambda flow: [flow.forget(ceremony_id) for ceremony_id in live])

    def _on_close(self) -> None:
        selected_id, shown = self.board.chosen, self.board.shown
        unsaved = sum(self.is_unsaved(execution.id) for execution in shown)
        if unsaved and not ask_to_remove(self, unsaved, is_batch=self.board.has_files):
            return
        self._set_state(replace(self.board, trouble=None))

        def done(_any: object) -> None:
            left = tuple(batch for batch in self.board.batches if batch.id != selected_id)
            board = replace(self.board, batches=left)
            self._set_state(board.after(self._context.state, self._context.clock()))
            self.put_away.emit()

        ids = [execution.id for execution in shown]
        self._context.do(
            lambda flow: [flow.forget(item_id) for item_id in ids], done, self._fail
        )

    def is_unsaved(self, execution_id: str) -> bool:
        """Return whether a ceremony produced a signature that has not been saved."""
        return self.board.is_unsaved(execution_id, self._saved)

    def unsaved(self) -> int:
        return sum(self.is_unsaved(execution.id) for execution in self.board.deeds)

    def _on_sign_more(self) -> None:
        batch, execution = self.board.batch, self.board.deed
        operation = batch.items[0].wish if batch else execution and execution.operation
        if isinstance(operation, SignPayload):
            self.like_asked.emit(operation)

    # --- Sending to approvers ---

    def _on_show_code(self) -> None:
        status, ceremony = self._batch_status(), self.board.ceremony
        live = [*status.live] if status else [ceremony] if ceremony else []
        if live and self._has_codes():
            self.hand_over.open_dialog(
                ShowCodeDialog(
                    self._context,
                    live,
                    self._on_read_code,
                    self,
                    is_reviewed=all(c.review for c in live),
                )
            )

    def _has_codes(self) -> bool:
        try:
            require_reader()
        except ApproverError as error:
            self._fail(error)
            return False
        return True

    def _on_read_code(self) -> None:
        self._scan()

    def _scan(
        self, images: Sequence[Path] = (), *, with_camera: bool = IS_LINUX
    ) -> ReadCodeDialog | None:
        """Open the dialog that scans a reply. Returns None if QR codes cannot be read."""
        if not self._has_codes():
            return None
        title = tr("Scan the approver's QR code")
        dialog = ReadCodeDialog(
            title, self._take_code, self, with_camera=with_camera, images=images
        )
        dialog.open()
        return dialog

    def _take_code(self, dialog: ReadCodeDialog, content: CodeContent) -> None:
        """Import the contents of a QR code as if they had been dropped on the page."""
        ceremonies = [item for item in self.board.deeds if isinstance(item, Ceremony)]
        target_id, files = self.board.chosen, tuple(content.files.items())
        if content.answer and (replies := self.requests.files_of(content.answer)):
            files = replies
        elif content.answer:
            try:
                parts = [(part, answered(part, ceremonies)) for part in content.answer.parts]
            except RefusedError as error:
                dialog.fail(error)
                return
            target_id = parts[0][1].id
            files = tuple(file for part in parts for file in answer_files(*part))
        elif any(other.original in content.files.values() for other in ceremonies):
            dialog.fail(not_expected())
            return
        dialog.succeed()
        self.adder.add(target_id, files)

    def _on_view_content(self) -> None:
        if self._content:
            ContentDialog(self._content, self).open()

    def _on_read(self) -> None:
        if ceremony := self.board.ceremony:
            ReadAloudDialog(ceremony, self).show()
        elif status := self._batch_status():
            ReadAloudDialog(status.live[0], self, status.live).show()

    # --- Saving ---

    def _on_save(self, folder: Path | None) -> None:
        if execution := self.board.deed:
            form, title = self.outcome.form.form(), self.outcome.save.text().removesuffix("...")
            saved = partial(self.mark_saved, execution.id)
            self._saver.save_result(execution, form, title, saved, folder)

    def _on_receipt(self) -> None:
        if execution := self.board.deed:
            self._saver.save_receipt(execution)

    def mark_saved(self, execution_id: str, path: Path) -> None:
        """Record that an execution's signature or artefact has been saved."""
        self._saved.add(execution_id)
        if batch := self.board.batch_of(execution_id):
            places = batch.among(self.board.deeds).items()
            for at in [at for at, member in places if member.id == execution_id]:
                item = replace(batch.items[at], saved=path, trouble=None)
                self._set_state(self.board.with_batch(batch.put(at, item)))
        message = say("The signature was saved to {path}, read back and compared.")
        if path.suffix in (".pem", ".csr", ".crl"):
            message = say("The result was saved to {path}, read back and compared.")
        self._add_event(execution_id, Verdict.GOOD, message.put(path=str(path)))

    def _on_save_batch(self) -> None:
        status = self._batch_status()
        if status and status.batch.transaction:
            self._saver.save_transaction(status, self._on_saved)
        elif status:
            SaveBatchDialog(self._context, status, self.watch, self._on_saved, self).open()

    def _on_save_transaction_here(self) -> None:
        if status := self._batch_status():
            self._saver.save_transaction(
                status, self._on_saved, self.hand_over.receipt_folder()
            )

    def _on_saved(self, batch: Batch) -> None:
        self._set_state(self.board.with_batch(batch))
        places = overview(batch, self.board.deeds).places
        self._saved.update(entry.deed.id for entry in places if entry.deed and entry.item.saved)

    def _on_receipt_code(self) -> None:
        batch = self.board.batch  # Earlier attempts of a transaction are left out.
        executions = batch.among(self.board.deeds).values() if batch else self.board.shown
        if self._has_codes():
            self._saver.show_receipt_code(executions)

    def _on_transaction_report(self) -> None:
        batch = self.board.batch
        if batch and (part := deciding_part(overview(batch, self.board.deeds))):
            self.report_asked.emit(part.id)

    # --- Rendering ---

    def _render(self) -> None:
        board, now = self.board, self._context.clock()
        self._redraw.turn(on=False)
        self._above.setVisible(board.trouble is not None)
        self.trouble.show_trouble(board.trouble)
        self.deeds.show_deeds(board, now)
        self.hand_over.follow()
        self._clock.turn(on=bool(board.live))
        execution, batch = board.deed, board.batch
        view: QWidget = self._empty
        before = self._views.currentWidget()
        self._content = None
        first = board.shown[0] if batch and batch.transaction and board.shown else execution
        if isinstance(first, Ceremony):
            self._content = self._decoded(first.id, partial(ceremony_preview, first))
        if group := self.requests.groups.get(board.chosen):
            view, at = self.request_view, min(self._file_at, len(group.requests) - 1)
            stored = group.requests[at]
            self._content = self._decoded(
                stored.id, partial(self.requests.reviews.preview, stored)
            )
            state = CeremonyViewState(
                board.chronicle(group.id),
                is_acting=self.requests.acting == group.id,
                is_logged_in=True,
                caution=None,
                content=self._content,
            )
            self._render_hand_over(self.request_view)
            self.request_view.show_request(self.requests.scene(group, at), state, at)
        elif batch:
            status = overview(batch, board.deeds)
            view = batch_view = self._view_of(status)
            self._render_hand_over(batch_view)
            batch_view.show_scene(status, self._view_state(batch.items[0].wish), now)
        elif isinstance(execution, Ceremony) and execution.is_live:
            view = self.view
            self._render_hand_over(self.view)
            self.view.show_scene(execution, self._view_state(execution.operation), now)
        elif execution:
            view, is_logged_in = self.outcome, isinstance(self._context.state, LoggedIn)
            chronicle = board.chronicle(execution.id)
            self._render_hand_over(self.outcome)
            self.outcome.show_outcome(
                execution,
                chronicle,
                is_logged_in=is_logged_in,
                content=self._content,
                is_unsaved=self.is_unsaved(execution.id),
                is_reviewed=bool(board.ceremony and board.ceremony.review),
                is_request_open=bool(board.ceremony and self.requests.is_open(board.ceremony)),
            )
        self._views.setCurrentWidget(view)
        if isinstance(view, ScrolledView) and view is not before and view.title.hasFocus():
            view.title.begin()

    def _view_of(
        self, status: BatchStatus
    ) -> BatchView | TransactionView | TransactionOutcomeView:
        if status.batch.transaction is None:
            return self.batch_view
        return self.transaction_view if status.live else self.transaction_outcome

    def _view_state(self, operation: Operation | Drill) -> CeremonyViewState:
        board, state = self.board, self._context.state
        cluster_state = state.survey if isinstance(state, LoggedIn) else None
        shown = [item for item in board.shown if isinstance(item, Ceremony)]
        return CeremonyViewState(
            chronicle=board.chronicle(board.chosen),
            is_acting=board.chosen in {board.acting, *board.stepping},
            is_logged_in=cluster_state is not None,
            caution=key_caution(operation, cluster_state) if cluster_state else None,
            content=self._content,
            reviewed=self.requests.reviewed(shown[0]) if shown else None,
            is_request_open=bool(shown) and self.requests.is_open(shown[0]),
        )

    def _decoded(
        self, item_id: str, decode: Callable[[], AttachedSheet | None]
    ) -> AttachedSheet | None:
        """Return an operation's content, or None while it is decoded in the background."""

        def decoded(content: AttachedSheet | None) -> None:
            self._contents = dict([*self._contents.items()][-KEPT_CONTENTS:]) | {
                item_id: content
            }
            self._render()

        if item_id not in self._contents:
            self._contents[item_id] = None
            self._context.worker.run(decode, decoded, self._fail)
        return self._contents[item_id]

    def _render_watched(self) -> None:
        watched = WatchedFolderState(self.watch.watch, self.watch.media)
        for view in self._live_views:
            view.box.show_watched(watched)
        if isinstance(shown := self._views.currentWidget(), ScrolledView):
            self._render_hand_over(shown)

    def _render_hand_over(self, view: ScrolledView) -> None:
        view.show_hand_over(self.board.operation_id(self.board.chosen), self.hand_over.state())
