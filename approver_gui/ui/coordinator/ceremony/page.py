# SPDX-License-Identifier: Apache-2.0
"""The Ceremony page: a side list, and the view for the stage of the selected operation.

The page creates the views and connects their buttons to the objects that run each stage. These
objects share one ``CeremonyModel``. Every step runs in the background and produces either a
new state or an error, which is shown above the previous state.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from functools import cached_property, partial
from pathlib import Path

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QAction, QKeySequence, QResizeEvent, QShortcut
from PySide6.QtWidgets import QPushButton, QWidget

from approver_gui.flows.ceremony.batch import Batch, Execution
from approver_gui.flows.ceremony.model import Ceremony, CoordinatorState, Executed, LoggedIn
from approver_gui.flows.ceremony.page.headlines import headline
from approver_gui.flows.ceremony.page.importing import File
from approver_gui.flows.ceremony.page.state import CeremonyPageState, RequestRow
from approver_gui.flows.ceremony.page.status import PageStatus
from approver_gui.flows.ceremony.rejections.late_rejections import (
    LateRejection,
    late_status,
    late_verdict,
)
from approver_gui.flows.user_files import media
from approver_gui.signing.checks import Verdict
from approver_gui.text import say
from approver_gui.ui.controls.dialogs import ask_folder
from approver_gui.ui.controls.fields import SideList
from approver_gui.ui.controls.layouts import TurningSplitter, vbox, widget_of
from approver_gui.ui.controls.page_stack import PageStack, scaled
from approver_gui.ui.controls.panels import EdgeFrame, MessageBar
from approver_gui.ui.controls.screen_reader import announce
from approver_gui.ui.controls.theme import mark, tr, translate, window_text
from approver_gui.ui.controls.widgets import Label, plain_tip
from approver_gui.ui.controls.worker import Timer
from approver_gui.ui.coordinator.ceremony.late_banner import LateRejectionBanner
from approver_gui.ui.coordinator.ceremony.live_view import BatchView, CeremonyView
from approver_gui.ui.coordinator.ceremony.model import CeremonyModel
from approver_gui.ui.coordinator.ceremony.outcome_view import EndedView, OutcomeView
from approver_gui.ui.coordinator.ceremony.request_view import RequestView
from approver_gui.ui.coordinator.ceremony.stages.collecting import CollectingStage, ReplyIntake
from approver_gui.ui.coordinator.ceremony.stages.correcting import CorrectionStage
from approver_gui.ui.coordinator.ceremony.stages.drive_watch import DriveWatch
from approver_gui.ui.coordinator.ceremony.stages.executing import ExecutionStage
from approver_gui.ui.coordinator.ceremony.stages.file_watch import ChosenFileWatch
from approver_gui.ui.coordinator.ceremony.stages.hand_over import HandOver
from approver_gui.ui.coordinator.ceremony.stages.reviewing import OpenRequests, ReviewStage
from approver_gui.ui.coordinator.ceremony.stages.saving import OutcomeStage, ResultSaver
from approver_gui.ui.coordinator.ceremony.texts import row_of
from approver_gui.ui.coordinator.ceremony.transaction_view import (
    TransactionOutcomeView,
    TransactionView,
)
from approver_gui.ui.coordinator.ceremony.widgets import (
    MAX_PROBLEMS,
    LiveView,
    ScrolledView,
    WatchedFolderState,
)
from approver_gui.ui.coordinator.ceremony.withdrawal_banner import WithdrawalBanner
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.shell.window import FileDropPage

TICK_MS = 1000
REDRAW_MS = 250
WIDTHS, HEIGHTS, BOTH_PX = (244, 556), (120, 400), 660
"""The sizes of the side list and the ceremony view, in pixels.

BOTH_PX is the minimum width at which they fit side by side.
"""
_ALWAYS_LISTED_PX = 1000  # From this width, a second operation does not shift the page.


class CeremonyPage(FileDropPage):
    """The page that shows the ceremonies since start-up and runs their steps."""

    operation_asked = Signal()

    def __init__(
        self,
        context: CoordinatorContext,
        list_media: Callable[[], tuple[Path, ...]] = media,
        *,
        scans_now: bool = True,
    ) -> None:
        super().__init__()
        self._context = context
        self._model = model = CeremonyModel(context, self)
        self.watch = DriveWatch(context, list_media, self)
        self.requests = OpenRequests(model)
        self.hand_over = HandOver(model, self.watch, self.requests)
        self.replies = ReplyIntake(model, self.requests, self.watch)
        self.review = ReviewStage(model, self.requests)
        self.collecting = CollectingStage(model, self.requests, self.hand_over)
        self.execution = ExecutionStage(model, self.replies.new_collector)
        self.files = ChosenFileWatch(model)
        self.ending = OutcomeStage(model, self.requests, self.review, self.files)
        self.correcting = CorrectionStage(
            model, self.collecting, self.review, self.files, self.hand_over
        )
        self.saver = ResultSaver(model, self.watch)
        self.message_bar = MessageBar()
        self._above = QWidget()
        self.late = LateRejectionBanner(context, list_media)
        self.withdrawals = WithdrawalBanner(context, list_media)
        self.ceremony_list = CeremonyList()
        self._empty = QWidget()
        # the status and hand-over state that were last rendered
        self._shown: tuple[PageStatus, object] | None = None
        self._cancelled_until: datetime | None = None  # when the next cancelled token expires
        self._views = PageStack(self._empty)
        vbox(self._above, self.message_bar, margin=(24, 16, 24, 0))
        shown = widget_of(vbox(None, self._above, self._views, spacing=0, grows=1))
        both = TurningSplitter(
            self.ceremony_list, shown, widths=WIDTHS, heights=HEIGHTS, wide=BOTH_PX, moves=False
        )
        vbox(self, self.late, self.withdrawals, both, spacing=0, grows=2)
        self._above.hide()
        self._clock = Timer(self, TICK_MS, self.tick)
        self._redraw = Timer(self, REDRAW_MS, self._render)
        self._connect()
        self._render()
        self.requests.follow(context.state)
        if scans_now:
            self.late.scan()

    def _connect(self) -> None:
        self._context.state_changed.connect(self._on_session)
        self._model.changed.connect(self._on_changed)
        self._model.failed.connect(self.message_bar.setFocus)
        self._model.noticed.connect(self.message_bar.add_error)
        self._model.reported.connect(self.message_bar.add_error)
        self.message_bar.shown_changed.connect(self._above.setVisible)
        self.late.changed.connect(self._render)
        self._model.status_changed.connect(self.status_changed)
        self._model.contents.decoded.connect(self._render)
        self.ceremony_list.chosen.connect(self.show_ceremony)
        self.watch.looked.connect(self._render_watched)
        self.review.batch_prepared.connect(self.execution.batches.add)
        self.review.created.connect(self.hand_over.deliver)
        self.review.scan_asked.connect(self.replies.scan)
        self.review.withdrawn.connect(self.withdrawals.deliver)
        self.review.emptied.connect(self.operation_asked)
        self.collecting.scan_asked.connect(self.replies.scan)
        self.execution.executed.connect(self._on_executed)
        self.execution.batches.ended.connect(self._on_batch_ended)
        self.execution.batches.ended.connect(self.hand_over.deliver)
        paste = QShortcut(
            QKeySequence(QKeySequence.StandardKey.Paste), self, self.replies.paste
        )
        paste.setContext(Qt.ShortcutContext.WindowShortcut)

    @property
    def page_state(self) -> CeremonyPageState:
        return self._model.state

    def show_ceremony(self, ceremony_id: str) -> None:
        """Show the ceremony, direct operation, batch or request with the given ID."""
        if any(
            item.id == ceremony_id
            for item in (*self.page_state.all_executions, *self.page_state.batches)
        ):
            self._model.set(replace(self.page_state.selecting(ceremony_id), error=None))
        else:
            self.review.select(ceremony_id)

    def take_files(self, files: Sequence[Path | File]) -> None:
        self.replies.take_files(files)

    def unsaved(self) -> int:
        """Return the number of results that have not been saved."""
        return sum(
            self.page_state.is_unsaved(execution.id)
            for execution in self.page_state.all_executions
        )

    # --- The views, which are created when they are first needed ---

    def build_views(self) -> Iterator[QWidget]:
        """Create the views one at a time."""
        yield self.request_view
        yield self.view
        yield self.outcome
        yield self.batch_view
        yield self.transaction_view

    @cached_property
    def request_view(self) -> RequestView:
        view = RequestView()
        view.file_chosen.connect(self.review.select_file)
        self._add_view(
            view,
            (view.main_button, self.review.request_selected),
            (view.show_code, self.review.show_code),
            (view.give_up, self.review.withdraw),
        )
        return view

    @cached_property
    def view(self) -> CeremonyView:
        view = CeremonyView()
        self._add_view(
            view,
            (view.main_button, self.execution.execute),
            (view.show_code, self.collecting.show_code),
            (view.read_aloud, self.collecting.read_aloud),
            (view.give_up, self.collecting.cancel),
        )
        return view

    @cached_property
    def outcome(self) -> OutcomeView:
        view = OutcomeView()
        saver = self.saver
        self._add_view(
            view,
            (view.again, self.ending.request_again),
            (view.save, lambda: saver.save_result(view)),
            (view.save_here, lambda: saver.save_result(view, self.hand_over.receipt_folder())),
            (view.receipt, saver.save_receipt),
        )
        return view

    @cached_property
    def batch_view(self) -> BatchView:
        view = BatchView()
        view.place_asked.connect(self.show_ceremony)
        self._add_view(
            view,
            (view.show_code, self.collecting.show_code),
            (view.give_up, self.collecting.cancel),
            (view.bar.main_button, self.execution.execute_batch),
            (view.bar.stop, self.execution.batches.stop),
            (view.bar.again, self.execution.batches.retry),
            (view.bar.save, self.saver.save_batch),
            (view.bar.save_again, self.saver.save_batch),
            (view.bar.away, self.ending.remove),
            (view.bar.like, self.ending.sign_more),
        )
        return view

    @cached_property
    def transaction_view(self) -> TransactionView:
        view = TransactionView()
        self._add_view(
            view,
            (view.main_button, self.execution.execute_batch),
            (view.show_code, self.collecting.show_code),
            (view.read_aloud, self.collecting.read_aloud),
            (view.give_up, self.collecting.cancel),
        )
        return view

    @cached_property
    def transaction_outcome(self) -> TransactionOutcomeView:
        view = TransactionOutcomeView()
        save = self.saver.save_transaction
        self._add_view(
            view,
            (view.again, partial(self.ending.repeat_transaction, self.execution.batches.retry)),
            (view.save, lambda: save(None)),
            (view.save_here, lambda: save(self.hand_over.receipt_folder())),
        )
        return view

    def _add_view(
        self,
        view: LiveView | EndedView,
        *actions: tuple[QPushButton | QAction, object],
    ) -> None:
        """Add a view, and connect its own actions and those that it shares with others."""
        actions += (
            (view.new, self.operation_asked),
            (view.view_content, self._model.contents.open_dialog),
            (view.save_receipt, self.hand_over.save_receipts),
            (view.view_review, self.review.select_reviewed),
            (view.withdraw, self.review.withdraw),
            (view.correct, self.correcting.correct),
            (view.withdraw_rejected, self.correcting.withdraw),
            (view.dismiss, self.hand_over.dismiss),
        )
        if isinstance(view, LiveView):
            view.box.dropped.connect(self.replies.take_files)
            view.box.folder_chosen.connect(self.watch.choose)
            view.box.folder_asked.connect(self._ask_watched_folder)
            self.replies.importer.progressed.connect(view.box.show_adding)
            actions += (
                (view.hand_out, self.hand_over.copy),
                (view.copy_options, self.hand_over.ask_and_copy),
                (view.add_files, self.replies.ask_files),
                (view.read_code, self.replies.scan),
                (view.box.cancel, self.replies.importer.cancel),
            )
        else:
            actions += (
                (view.like, self.ending.sign_more),
                (view.away, self.ending.remove),
                (view.report, self.ending.show_report),
                (view.receipt_code, self.hand_over.show_receipt_code),
            )
        for control, handler in actions:
            signal = control.triggered if isinstance(control, QAction) else control.clicked
            signal.connect(handler)
        self._views.addWidget(view)

    # --- Events ---

    def _on_session(self, state: CoordinatorState) -> None:
        before = self.page_state
        self.requests.refresh()
        self.requests.follow(state)
        self.collecting.report_changes(before)

    def _on_changed(self, before: CeremonyPageState) -> None:
        state = self.page_state
        is_running = state.chosen in before.stepping & state.stepping
        if is_running and state.chosen == before.chosen:
            self._redraw.turn(on=True)  # Redrawing takes longer than one step of a batch.
        else:
            self._render()

    def _on_executed(self, ceremony: Ceremony) -> None:
        self.status_changed.emit(translate(headline(ceremony)))
        self.outcome.headline.begin()

    def _on_batch_ended(self, batch_id: str) -> None:
        self.requests.follow(self._context.state)
        view = self._views.currentWidget()
        if batch_id == self.page_state.chosen and isinstance(view, ScrolledView):
            self.status_changed.emit(view.headline.text())
            view.headline.begin()

    def _ask_watched_folder(self) -> None:
        if folder := ask_folder(
            self, tr("Folder to watch for signed files"), self.watch.folder
        ):
            self.watch.choose(folder)
        self._render_watched()

    def focus_title(self) -> None:
        view = self._views.currentWidget()
        if isinstance(view, ScrolledView):
            view.title.begin()

    def tick(self) -> None:
        now = self._context.clock()
        ceremony = self.page_state.ceremony
        batch = self.page_state.batch
        if ceremony and ceremony.is_live:
            self.view.show_time(ceremony, now)
        elif batch:
            view = self.transaction_view if batch.transaction else self.batch_view
            view.show_time(self.page_state.batch_statuses[batch.id], now)
        self._show_list()
        self.collecting.expire_tokens(now)
        if self._cancelled_until and now >= self._cancelled_until:
            self._render()

    # --- Rendering ---

    def _render(self) -> None:
        state = self.page_state
        now = self._context.clock()
        self._redraw.turn(on=False)
        self.message_bar.show_error(state.error)
        self._show_list()
        self.hand_over.follow()
        self.files.follow()
        session = self._context.state
        cancelled = session.cancelled if isinstance(session, LoggedIn) else ()
        deadlines = (it.deadline.at for it in cancelled if now < it.deadline.at)
        self._cancelled_until = min(deadlines, default=None)
        self._clock.turn(on=bool(state.live or self._cancelled_until))
        execution = state.execution
        batch = state.batch
        view: QWidget = self._empty
        if group := self.requests.selected:
            view = self._with_hand_over(self.request_view)
            self.review.show(self.request_view, group)
        elif batch:
            status = state.batch_statuses[batch.id]
            batch_view: BatchView | TransactionView | TransactionOutcomeView
            if batch.transaction:
                batch_view = self.transaction_view if status.live else self.transaction_outcome
            else:
                batch_view = self.batch_view
            view = self._with_hand_over(batch_view)
            batch_view.show_state(status, self.collecting.view_state(), now)
        elif isinstance(execution, Ceremony) and execution.is_live:
            view = self._with_hand_over(self.view)
            self.view.show_state(execution, self.collecting.view_state(), now)
        elif execution:
            view = self._with_hand_over(self.outcome)
            self.ending.show(self.outcome, execution)
        if isinstance(view, ScrolledView):
            self._show_status(view)
        if isinstance(view, OutcomeView | BatchView):
            view.verification.show_verification(self._model.verifications.get(state.chosen))
        if isinstance(view, EndedView):
            view.show_comparing(is_comparing=self.files.is_comparing)
        self._show_watched(view)
        self._views.setCurrentWidget(view)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._show_list()

    def _show_list(self) -> None:
        has_room = self.width() >= scaled(_ALWAYS_LISTED_PX)
        self.ceremony_list.show_executions(
            self.page_state, self._context.clock(), self.late.rejections, has_room=has_room
        )

    def _show_status(self, view: ScrolledView) -> None:
        page_status = self.collecting.status()
        if view is self._views.currentWidget():  # The next screen restates old problems.
            self._announce_problems(page_status)
        self._shown = (page_status, self.hand_over.state())
        view.show_status(page_status)
        view.withdraw.setVisible(self.requests.of_ended_tokens() is not None)
        view.view_review.setVisible(view.withdraw.isVisible())
        shown = {execution.id for execution in self.page_state.shown}
        late = [it for it in self.late.rejections if it.ceremony in shown]
        view.explain_late([it for it in late if it not in self.late.shown])
        view.show_late(late)

    def _show_watched(self, view: QWidget | None) -> None:
        if isinstance(view, LiveView):
            view.box.show_watched(WatchedFolderState(self.watch.watch, self.watch.media))

    def _announce_problems(self, status: PageStatus) -> None:
        known = (
            {problem.message for problem in self._shown[0].problems} if self._shown else set()
        )
        new = [problem for problem in status.problems if problem.message not in known]
        for problem in new[:MAX_PROBLEMS]:
            announce(self, translate(problem.message))

    def _render_watched(self) -> None:
        self.late.show_silent(self.watch.silent)
        self._show_watched(self._views.currentWidget())
        if self._views.currentWidget() is self._empty or self._redraw.isActive():
            return
        if self._shown != (self.collecting.status(), self.hand_over.state()):
            self._render()

    def _with_hand_over(self, view: ScrolledView) -> ScrolledView:
        """Give a view the session and the place of the selection's files, and return it."""
        view.session = self._context.state
        view.show_hand_over(
            self.page_state.operation_id(self.page_state.chosen), self.hand_over.state()
        )
        return view


class CeremonyList(EdgeFrame):
    """The list of ceremonies, newest first. ``chosen`` emits the selected ID."""

    chosen = Signal(str)

    def __init__(self) -> None:
        super().__init__("side")
        self._row_ids: tuple[str, ...] = ()
        self.list = SideList(tr("Operations"), lambda at: self.chosen.emit(self._row_ids[at]))
        title = Label(tr("Operations"), role="question")
        vbox(self, title, self.list, margin=(12, 16, 12, 16), grows=1)

    def show_executions(
        self,
        page_state: CeremonyPageState,
        now: datetime,
        late: Sequence[LateRejection],
        *,
        has_room: bool,
    ) -> None:
        """Update the list. Without room, it is hidden if its only row is shown in full."""
        rows = page_state.rows()
        row_ids = tuple(rows)
        chosen = page_state.selected_row()
        self.setVisible(len(rows) > (0 if has_room else 1) or chosen != page_state.chosen)
        if row_ids != self._row_ids:
            self._row_ids = row_ids
            self.list.clear()
            self.list.addItems([""] * len(row_ids))
        for at, row in enumerate(rows.values()):
            if isinstance(row, RequestRow):
                what = row.title
                status = row.status
                verdict = row.verdict
            else:
                what, status, verdict = row_of(row, page_state, now)
                members = (
                    [*row.among(page_state.all_executions).values()]
                    if isinstance(row, Batch)
                    else [row]
                )
                if verdict is Verdict.GOOD and any(map(_was_overridden, members)):
                    status = say("done despite a rejection")
                    verdict = Verdict.DOUBT
                ids = {member.id for member in members}
                if own := [it for it in late if it.ceremony in ids]:
                    status = late_status(own)
                    verdict = late_verdict(own)
            name = translate(what)
            how = translate(status)
            op_id = page_state.operation_id(row.id)
            item = self.list.item(at)
            text = f"{window_text(name)}\n{how}\n{op_id}".rstrip()
            if item.text() != text:
                item.setText(text)
                item.setToolTip(plain_tip(window_text(f"{name}: {how} ({op_id or row.id})")))
                self.list.scheduleDelayedItemsLayout()  # the text may need more lines
            item.setIcon(mark(verdict))
        if chosen in row_ids and self.list.currentRow() != row_ids.index(chosen):
            self.list.setCurrentRow(row_ids.index(chosen))


def _was_overridden(execution: Execution) -> bool:
    if not isinstance(execution, Ceremony):
        return False
    return isinstance(execution.stage, Executed) and bool(execution.verified_rejections)
