# SPDX-License-Identifier: Apache-2.0
"""The screens of a live ceremony and of a batch."""

from collections.abc import Sequence
from datetime import datetime

from PySide6.QtCore import QModelIndex, Qt, Signal
from PySide6.QtGui import QAction, QResizeEvent
from PySide6.QtWidgets import QPushButton, QWidget

from approver_gui.flows.ceremony.batch import BatchFileStatus, BatchStatus
from approver_gui.flows.ceremony.model import Ceremony, CoordinatorState, ReadyToExecute
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.page.execution_steps import is_vetoed, signable
from approver_gui.flows.ceremony.page.status import NextAction
from approver_gui.flows.ceremony.rejections.late_rejections import (
    LateRejection,
    late_status,
    late_verdict,
)
from approver_gui.flows.ceremony.rejections.objections import rejected_by
from approver_gui.flows.ceremony.sheets import token_words
from approver_gui.flows.gate.objections import rejection_message
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, nested_sentences, say
from approver_gui.tokens.codec import comparison_digest, token_start
from approver_gui.ui.controls.blocks import ComparisonPhrase, MoreMenu, action_button
from approver_gui.ui.controls.layouts import FlowLayout
from approver_gui.ui.controls.page_stack import scaled
from approver_gui.ui.controls.tables import Column, Table
from approver_gui.ui.controls.theme import mark, mark_colour, tr, translate, window_text
from approver_gui.ui.controls.widgets import (
    Label,
    button,
    plain_tip,
    safe_button_text,
    set_accessible,
)
from approver_gui.ui.coordinator.ceremony.texts import (
    approval_summary,
    facts,
    missing,
    signing_details,
    with_key_label,
)
from approver_gui.ui.coordinator.ceremony.verification_row import VerificationRow
from approver_gui.ui.coordinator.ceremony.widgets import (
    CeremonyStep,
    CeremonyViewState,
    DropBox,
    Footer,
    LiveView,
    in_line,
)

# --- Live ceremony ---

LEAST_PX, AROUND_PX = 160, 32
"""The execute button's minimum width and the padding of its label, in pixels."""


def fitted_label(text: str, push_button: QPushButton, room: int) -> str:
    """Return a button label that fits ``room`` pixels, elided in the middle if needed."""
    metrics = push_button.fontMetrics()
    inside = room - scaled(AROUND_PX)
    shown = metrics.elidedText(text, Qt.TextElideMode.ElideMiddle, inside)
    return shown.replace("&", "&&")


class CeremonyButtons(Footer):
    """The footer of a live ceremony, whose execute button names the operation."""

    def __init__(self, clock: QWidget, more: MoreMenu) -> None:
        super().__init__()
        self.missing = Label(role="muted")
        self.main_button = button("")
        self.main_button.setMinimumWidth(scaled(LEAST_PX))
        self._text = ""
        parts = (clock, self.missing, more, self.main_button)
        self.lines.addLayout(FlowLayout(*parts, apart=3, spacing=12))

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit_label()

    def _fit_label(self) -> None:
        width = self.width() - 2 * self.lines.contentsMargins().left()
        self.main_button.setText(fitted_label(self._text, self.main_button, width))

    def show_ceremony(
        self, ceremony: Ceremony, session: CoordinatorState | None, *, is_acting: bool
    ) -> None:
        is_ready = isinstance(ceremony.stage, ReadyToExecute) and not is_vetoed(ceremony)
        label = translate(
            with_key_label(ceremony.operation.button(), ceremony.operation, session)
        )
        self._text = window_text(label)
        if isinstance(ceremony.operation, SignPayload):  # the screen's title names the file
            key = ceremony.operation.key
            self._text = window_text(tr("Sign with {key}").format(key=key.label or key.short))
        self._fit_label()
        self.main_button.setToolTip(plain_tip(window_text(label)))
        self.main_button.setEnabled(is_ready and not is_acting)
        note = tr("Waiting for a response...") if is_acting else translate(missing(ceremony))
        self.missing.show_or_hide(note if is_acting else "")
        set_accessible(self.main_button, label, note)
        self.waiting.setVisible(is_acting)


def _show_comparison(phrase: ComparisonPhrase, ceremony: Ceremony) -> None:
    """Show the words. The token's start is offered only if a bare token's approval counts."""
    allows_bare = not ceremony.tally.policy.requires_sheet
    phrase.show_digest(
        comparison_digest(ceremony.token, ceremony.sheet),
        token_start=token_start(ceremony.token) if allows_bare else "",
        follows_request=ceremony.review is not None,
    )


class ExecutableView(LiveView):
    """The base class for a screen with one button that executes the whole operation."""

    def __init__(self, *parts: QWidget) -> None:
        super().__init__(DropBox())
        self.bar = CeremonyButtons(self.clock, self.more)
        self.main_button = self.bar.main_button
        self._next_actions[self.main_button] = NextAction.EXECUTE
        self.lay_out(parts, self.bar)


class CeremonyView(ExecutableView):
    """The screen of a live ceremony."""

    def show_state(
        self, ceremony: Ceremony, view_state: CeremonyViewState, now: datetime
    ) -> None:
        is_ready = isinstance(ceremony.stage, ReadyToExecute)
        self.show_execution(ceremony, view_state.content)
        self.steps.show_step(
            CeremonyStep.SIGN if is_ready else CeremonyStep.COLLECT,
            is_reviewed=view_state.reviewed is not None,
            signs=isinstance(ceremony.operation, SignPayload),
        )
        self.headline.setAccessibleDescription(in_line(facts(ceremony.operation)))
        self.segments.show_count(len(ceremony.tally.votes), ceremony.tally.needed)
        _show_comparison(self.phrase, ceremony)
        self.bar.show_ceremony(ceremony, self.session, is_acting=view_state.is_acting)
        self.show_around(view_state, lacks_replies=not is_ready or is_vetoed(ceremony))
        self.show_time(ceremony, now)

    def show_time(self, ceremony: Ceremony, now: datetime) -> None:
        self.clock.show_time(ceremony.deadline, now)


# --- Batches ---

SHORT_NAME = 20
"""The maximum length of a file name on a button that shares a row with others."""


class BatchBar(Footer):
    """The footer of a batch, with actions for all files or for those that are ready."""

    def __init__(self, clock: QWidget, more: MoreMenu, new: QAction) -> None:
        super().__init__()
        self.like = QAction(tr("Sign more files like these..."), self)
        self.away = QAction(tr("Remove from list"), self)
        self.save_again = QAction(tr("Save the signatures again..."), self)
        more.add_group(self.save_again, self.like, self.away)
        self.missing = Label(role="muted")
        self.new_button = action_button(new)
        self.again = button("")
        self.save = button("")
        self.stop = button(tr("Stop batch"))
        self.main_button = button("")
        ending = (self.new_button, self.again, self.save)
        right = (self.missing, more, *ending, self.stop, self.main_button)
        self.lines.addLayout(FlowLayout(clock, *right, apart=len(right), spacing=12))

    def show_overview(self, status: BatchStatus, state: CeremonyViewState) -> None:
        live = len(status.live)
        ready = len(signable(status))
        unsaved = status.unsaved
        is_acting = state.is_acting
        is_idle = state.is_logged_in and not is_acting
        asked = status.batch.next
        self.waiting.setVisible(is_acting)
        self.waiting.setRange(0, 0 if asked is None else len(status.file_statuses))
        self.waiting.setValue(asked or 0)
        self.main_button.setVisible(live > 0)
        self.main_button.setEnabled(ready > 0 and not is_acting)
        label = tr("Sign 1 file now") if ready == 1 else tr("Sign {count} files now")
        self.main_button.setText(
            label.format(count=ready) if ready else tr("Sign the files now")
        )
        self.stop.setVisible(is_acting)
        self.save.setVisible(unsaved > 0 and not is_acting)
        label = tr("Save the signature...")
        if unsaved != 1:
            label = tr("Save {count} signatures...").format(count=unsaved)
        self.save.setText(label)
        is_open = status.batch.items[0].review is None or state.is_request_open
        can_continue = is_open and bool(status.undone) and not status.is_blocked
        self.again.setVisible(is_idle and can_continue)
        self.again.setText(_retry_label(status))
        self.save_again.setVisible(status.signed > 0 and not (unsaved or is_acting))
        self.new_button.setVisible(is_idle and not (live or unsaved))
        self.like.setVisible(is_idle and not live)
        self.away.setVisible(is_idle and not live and not status.batch.at_once)
        note = ""
        if is_acting:
            note = tr("Waiting for a response...")
        elif live > ready:
            note = tr("Files without enough approvals: {count}").format(count=live - ready)
        self.missing.show_or_hide(note if is_acting else "")
        self.main_button.setAccessibleDescription(note)


def _retry_label(status: BatchStatus) -> str:
    names = [status.file_statuses[at].item.path.name for at in status.undone]
    if len(names) == 1:
        return tr("Retry {file}").format(file=safe_button_text(names[0], SHORT_NAME))
    return tr("Continue with {count} other files").format(count=len(names))


BATCH_ROW = 26
_MOST_ROWS = 10  # visible without scrolling the table


class BatchView(LiveView):
    """The view of a batch of files that are signed together."""

    place_asked = Signal(str)  # ID of the ceremony to show for one file

    def __init__(self) -> None:
        super().__init__(DropBox())
        self._late: Sequence[LateRejection] = ()
        columns: Sequence[Column[BatchFileStatus]] = (
            Column(
                tr("File"),
                lambda entry: entry.item.operation.payload.name,
                icon=lambda entry: mark(self._status(entry)[1]),
            ),
            Column(tr("Approvals"), lambda entry: translate(approval_summary(entry))),
            Column(
                tr("Status"),
                lambda entry: translate(self._status(entry)[0]),
                colour=lambda entry: mark_colour(self._status(entry)[1]),
            ),
        )
        self.table = Table(columns, tr("Files signed together"), row=BATCH_ROW)
        self.rows = self.table.rows
        self.table.activated.connect(self._on_activated)
        text = tr("Open a row to see its approvals and why a signed file was not counted.")
        self.bar = BatchBar(self.clock, self.more, self.new)
        self._next_actions |= {
            self.bar.main_button: NextAction.EXECUTE,
            self.bar.again: NextAction.NEW_TOKEN,
            self.bar.save: NextAction.SAVE_RESULT,
            self.bar.new_button: NextAction.NEW_OPERATION,
        }
        self.read_aloud.setVisible(False)
        hint = Label(text, role="small", wrap=True)
        self.verification = VerificationRow()
        self.lay_out((self.table, hint, self.verification), self.bar)

    def _status(self, file: BatchFileStatus) -> tuple[Sentence, Verdict | None]:
        late = [it for it in self._late if file.execution and it.ceremony == file.execution.id]
        if late:
            return late_status(late), late_verdict(late)
        if isinstance(ceremony := file.execution, Ceremony) and any(
            rejection_message(it) in nested_sentences(file.message)
            for it in ceremony.verified_rejections
        ):  # A row would cut off the reason, which the page shows above the table.
            return say("Rejected by {names}").format(
                names=rejected_by([ceremony])
            ), file.verdict
        return file.message, file.verdict

    def show_late(self, late: Sequence[LateRejection]) -> None:
        progress = self.headline.text()
        super().show_late(late)
        if [*late] != [*self._late]:
            self._late = late
            self.table.show_rows(self.rows.rows)  # The table caches its texts.
        if late:
            self.headline.show_text(f"{self.headline.text()}. {progress}")
        if late_verdict(late) is Verdict.STOP and not self.bar.save.isHidden():
            self.bar.missing.show_or_hide(tr("Includes a rejected file"))

    def show_state(
        self, found: BatchStatus, view_state: CeremonyViewState, now: datetime
    ) -> None:
        is_live = bool(found.live)
        first = found.file_statuses[0].item.operation
        count = len(found.file_statuses)
        title = tr("Batch of {count} files").format(count=count)
        self.show_title(title, first.key.label or first.key.short, None)
        self.facts.show_text(in_line(signing_details(first)))
        self.segments.show_count(found.signed + len(found.ready), count)
        step = CeremonyStep.COLLECT
        status = "clock" if is_live or view_state.is_acting else "doubt"
        if found.signed == count:
            step = CeremonyStep.RECEIPT
            status = "good"
        elif is_live and len(found.ready) == len(found.live):
            step = CeremonyStep.SIGN
        self.steps.show_step(
            step, is_reviewed=view_state.reviewed is not None, signs=True, mark=status
        )
        if found.file_statuses != self.rows.rows:
            at = self.table.currentIndex().row()
            seen = self.table.verticalScrollBar().value()
            self.table.show_rows(found.file_statuses)
            self.table.setFixedHeight(scaled((min(count, _MOST_ROWS) + 2) * BATCH_ROW))
            if at >= 0:
                self.table.selectRow(at)
            self.table.verticalScrollBar().setValue(seen)
        self.show_around(view_state, lacks_replies=len(signable(found)) < len(found.live))
        for widget in (self.box, self.clock.until):
            widget.setVisible(is_live)
        for action in (*self._send_actions, self.add_files, self.read_code, self.give_up):
            action.setVisible(is_live)
        # The words are not final until every token of the hand-over has been requested.
        has_words = is_live and not (view_state.is_acting and found.can_request)
        self.phrase.setVisible(has_words)
        if has_words:
            self.phrase.show_files(token_words(found.ceremonies))
        self.bar.show_overview(found, view_state)
        self.show_time(found, now)

    def show_time(self, found: BatchStatus, now: datetime) -> None:
        """Show the time left until the first token expires."""
        self.clock.setVisible(found.deadline is not None)
        if found.deadline:
            self.clock.show_time(found.deadline, now)

    def _on_activated(self, index: QModelIndex) -> None:
        if execution := self.rows.rows[index.row()].execution:
            self.place_asked.emit(execution.id)
