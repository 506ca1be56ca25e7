# SPDX-License-Identifier: Apache-2.0
"""The widgets that the screens of a ceremony, a batch and a request have in common."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import IntEnum
from functools import partial
from pathlib import Path

from PySide6.QtCore import QRectF, Qt, QTimer, Signal
from PySide6.QtGui import QAction, QColor, QPainter, QPaintEvent, QResizeEvent, QShowEvent
from PySide6.QtWidgets import QLayout, QPushButton, QSizePolicy, QWidget

from approver_gui.flows.approving.files.related_files import AttachedSheet
from approver_gui.flows.approving.overview import overview
from approver_gui.flows.ceremony.batch import Execution
from approver_gui.flows.ceremony.model import CoordinatorState, Deadline
from approver_gui.flows.ceremony.page.drive_copies import HandOverState
from approver_gui.flows.ceremony.page.event_log import CeremonyEventLog
from approver_gui.flows.ceremony.page.status import (
    NextAction,
    OpenProblem,
    PageStatus,
    PersonStatus,
)
from approver_gui.flows.ceremony.rejections.late_rejections import (
    LateRejection,
    late_status,
    late_verdict,
)
from approver_gui.flows.exchange.watched_folder import FolderContent, FolderState
from approver_gui.payloads.display import CONTENT_NOT_SHOWN
from approver_gui.signing.checks import Finding, Verdict
from approver_gui.system import supports_qr_codes
from approver_gui.text import Sentence
from approver_gui.ui.controls.batch_words import BatchPhrase
from approver_gui.ui.controls.blocks import (
    GAP,
    Disclosure,
    MoreMenu,
    Rule,
    StatusLine,
    Surface,
    TimeLeft,
    action_button,
)
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.layouts import (
    FlowLayout,
    clear,
    direction,
    hbox,
    reading_order,
    set_tab_order,
    vbox,
    widget_of,
)
from approver_gui.ui.controls.page_stack import ScrollArea, scaled
from approver_gui.ui.controls.panels import DropArea, EdgeFrame, MessagePanel
from approver_gui.ui.controls.tables import FindingsTable
from approver_gui.ui.controls.theme import colours, tr, translate, window_text
from approver_gui.ui.controls.widgets import (
    CheckLinks,
    ElidedLabel,
    Heading,
    Icon,
    Label,
    button,
    progress_bar,
    safe_button_text,
    set_property,
)
from approver_gui.ui.coordinator.ceremony.adding_files import EventTable, ImportProgress
from approver_gui.ui.coordinator.ceremony.texts import (
    expiry_message,
    facts,
    with_key_label,
)

# --- Drop area for signed files ---

WATCH_PX = 220


@dataclass(frozen=True, slots=True)
class WatchedFolderState:
    """The folder watched for signed files, if any, and the connected drives."""

    watch: FolderContent | None = None
    media: tuple[Path, ...] = ()


class DropBox(DropArea):
    """The drop area for replies, with the choice of a folder to watch for them.

    If it ``is_destination``, the token is saved to that folder too, so there is always one.
    """

    folder_chosen = Signal(object)  # the folder to watch, or None to stop watching
    folder_asked = Signal()  # the user wants to choose a folder in a dialog

    def __init__(self, *, is_destination: bool = False) -> None:
        text = tr("Drop replies here") if is_destination else tr("Drop or paste replies here")
        super().__init__(text)
        self._no_folder = () if is_destination else (None,)
        self._choices: tuple[Path | None, ...] = ()
        self.note = Label(role="small", wrap=True)
        name = tr("Token destination") if is_destination else ""
        self.watch = ComboBox(name or tr("Folder to watch for signed files"))
        self.watch.setMaximumWidth(scaled(WATCH_PX))
        self.watch.activated.connect(self._on_chosen)
        caption = Label(name or tr("Watch"), role="small")
        caption.setBuddy(self.watch)
        watched = widget_of(hbox(caption, self.watch, spacing=12))
        hint = FlowLayout(Label(text, role="small"), watched, apart=1)
        self._bar = progress_bar(tr("Adding files"))
        self._bar.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self._count = Label(role="muted")
        self.cancel = button(tr("Stop adding"))
        adding = hbox(self._bar, self._count, self.cancel, spacing=12, grows=0)
        vbox(self, hint, self.note, adding, margin=(12, 8, 12, 8), spacing=4)
        self.show_adding(None)
        self.show_watched(WatchedFolderState())

    def show_watched(self, watched: WatchedFolderState) -> None:
        self.note.show_or_hide(_note(watched.watch))
        folder = watched.watch.folder if watched.watch else None
        known = tuple(dict.fromkeys((*watched.media, *((folder,) if folder else ()))))
        choices = (*self._no_folder, *known)
        if choices != self._choices:
            self._choices = choices
            self.watch.clear()
            if self._no_folder:
                self.watch.addItem(tr("No folder"))
            for at, path in enumerate(known, len(self._no_folder)):
                self.watch.addItem(safe_button_text(path.name or str(path)).replace("&&", "&"))
                tip = Qt.ItemDataRole.ToolTipRole
                self.watch.setItemData(at, window_text(str(path)), tip)
            self.watch.addItem(tr("Choose a folder..."))
        if choices:
            self.watch.setCurrentIndex(choices.index(folder))

    def show_adding(self, progress: ImportProgress | None) -> None:
        for widget in (self._bar, self._count, self.cancel):
            widget.setVisible(progress is not None)
        if progress:
            done = progress.done
            most = progress.all
            self._bar.setRange(0, most)
            self._bar.setValue(done)
            self._count.show_text(tr("{done} of {all} files added").format(done=done, all=most))

    def _on_chosen(self, at: int) -> None:
        if at < len(self._choices):
            self.folder_chosen.emit(self._choices[at])
        else:
            self.folder_asked.emit()


def _note(watch: FolderContent | None) -> str:
    if watch is None or watch.state is FolderState.WATCHED:
        return ""
    return translate(watch.message())


# --- Title and steps ---

MARGIN = 24
_WIDEST = 1200  # the maximum width of a footer's content
_COLUMN = 820  # the maximum width of a ceremony's content
_NARROW = 660  # below this content width, parts are stacked
_LOW = 580  # below this height, the gaps are smaller


def side_margin(width: int) -> int:
    """Return the margin that centres a screen's content in a window of this width."""
    return max(MARGIN, (width - scaled(_WIDEST)) // 2)


def in_line(facts: Iterable[Sentence]) -> str:
    return " \u00b7 ".join(map(translate, facts))


def summary_of(attached: AttachedSheet) -> str:
    """Return an operation's main facts and its key on one line."""
    summary = overview(attached)
    key = attached.file.sheet.key
    parts = [translate(summary.headline), translate(summary.detail)]
    if attached.preview and summary.headline == CONTENT_NOT_SHOWN:  # a binary file
        del parts[0]
    if key:
        parts.append(key.label or key.reference)
    return " \u00b7 ".join(filter(None, parts))


class CeremonyStep(IntEnum):
    """A step of a ceremony, in order."""

    PREPARE, REVIEW, COLLECT, SIGN, RECEIPT = range(5)


class StepBar(QWidget):
    """A row of steps. If space is short, only the current step is named."""

    def __init__(self, count: int) -> None:
        super().__init__()
        self._icons = [Icon("waiting", size=18) for _ in range(count)]
        self.labels = [Label() for _ in range(count)]
        self._current = 0
        line = hbox()
        for at in range(count):
            if at:
                line.addWidget(Rule(), 1)
            line.addWidget(self._icons[at])
            line.addWidget(self.labels[at])
        self.setLayout(line)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)

    def show_steps(self, names: Sequence[str], marks: Sequence[str], current: int) -> None:
        """Show each step's name and icon. The icon ``next`` marks a skipped step."""
        self._current = current
        for at, (name, mark) in enumerate(zip(names, marks, strict=True)):
            self._icons[at].draw(mark, (lambda: colours().muted) if mark == "next" else None)
            set_property(self.labels[at], "role", "strong" if at == current else "muted")
            self.labels[at].show_text(name)
        text = tr("Step {number} of {count}: {name}")
        self.setAccessibleName(
            text.format(number=current + 1, count=len(names), name=names[current])
        )
        self._fit()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit()

    def _fit(self) -> None:
        needed = sum(label.sizeHint().width() + scaled(52) for label in self.labels)
        for at, label in enumerate(self.labels):
            label.setVisible(at == self._current or needed <= self.width())


class CeremonyStepBar(StepBar):
    """The steps of a ceremony; hidden unless it has a review."""

    def __init__(self) -> None:
        super().__init__(len(CeremonyStep))
        self.marks: Sequence[str] = ()
        self.needs_receipt = False  # keeps the last step from turning green

    def show_step(
        self, current: CeremonyStep, *, is_reviewed: bool, signs: bool, mark: str = "clock"
    ) -> None:
        """Highlight a step with the icon ``mark``. Earlier steps are complete."""
        self.setVisible(is_reviewed)
        names = (
            tr("Prepare"),
            tr("Review"),
            tr("Collect approvals"),
            tr("Sign") if signs else tr("Execute"),
            tr("Receipt"),
        )
        marks = ["good" if step < current else "waiting" for step in CeremonyStep]
        is_pending = current is CeremonyStep.RECEIPT and self.needs_receipt
        marks[current] = "clock" if is_pending else mark
        self.marks = marks
        self.show_steps(names, marks, current)


class ApprovalSegments(QWidget):
    """A progress bar with one segment for each approval that is needed."""

    def __init__(self) -> None:
        super().__init__()
        self.done = 0
        self.needed = 1
        self.setFixedHeight(scaled(8))

    def show_count(self, done: int, needed: int) -> None:
        self.done, self.needed = done, max(needed, 1)
        self.update()

    def paintEvent(self, _event: QPaintEvent) -> None:
        step = self.width() / self.needed
        height = self.height()
        gap = min(4.0, step / 4)
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(Qt.PenStyle.NoPen)
            for at in range(self.needed):
                painter.setBrush(QColor(colours().good if at < self.done else colours().line))
                segment = QRectF(at * step, 0, step - gap, height)
                painter.drawRoundedRect(segment, height / 2, height / 2)


# --- Approvers ---

MAX_SEATS = 24
_ROW_GAP = 9


@dataclass(frozen=True, slots=True)
class ApproverLine:
    """The text of one approver's row. ``mark`` selects the icon, as in ``StatusLine``."""

    name: str
    mark: str
    status: str
    detail: str
    check_id: str = ""


def approver_lines(people: Iterable[PersonStatus]) -> list[ApproverLine]:
    return [
        ApproverLine(
            translate(person.name),
            person.mark,
            translate(person.status),
            translate(person.detail),
            person.check_id,
        )
        for person in people
    ]


class _Initial(QWidget):
    """The first letter of a name in a circle."""

    def __init__(self) -> None:
        super().__init__()
        self.letter = ""
        self.setFixedSize(scaled(36), scaled(36))

    def paintEvent(self, _event: QPaintEvent) -> None:
        font = self.font()
        font.setBold(True)
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(QColor(colours().signed))
            painter.drawEllipse(self.rect())
            painter.setPen(QColor(colours().accent))
            painter.setFont(font)
            painter.drawText(self.rect(), Qt.AlignmentFlag.AlignCenter, self.letter)


class ApproverCard(QWidget):
    """A row that shows an approver's name, what they have done, and their status."""

    def __init__(self, *, is_first: bool = True) -> None:
        super().__init__()
        self._initial = _Initial()
        self.status = StatusLine()
        self.name = ElidedLabel(role="strong")
        self.name.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.message_label = Label(role="small", wrap=True)
        self._links = CheckLinks(self)
        text = vbox(None, self.name, self.message_label, spacing=0)
        line = hbox(self._initial, text, self._links, self.status, spacing=12, grows=1)
        line.setAlignment(self._links, Qt.AlignmentFlag.AlignVCenter)
        line.setAlignment(self.status, Qt.AlignmentFlag.AlignVCenter)
        vbox(self, *(() if is_first else (Rule(),)), line, spacing=_ROW_GAP)

    def show_line(self, line: ApproverLine) -> None:
        self._initial.letter = next((c.upper() for c in line.name if c.isalnum()), "")
        self._initial.update()
        self.name.show_text(line.name)
        self.message_label.show_or_hide(line.detail)
        is_problem = line.mark in ("stop", "doubt")
        set_property(self.message_label, "role", "" if is_problem else "small")
        self._links.show_checks([line.check_id])
        self.status.show_status(line.mark or "waiting", line.status)
        self.status.setVisible(bool(line.status))
        spoken = ". ".join(filter(None, (line.status, line.detail)))
        self.setAccessibleName(window_text(f"{line.name}: {spoken}" if spoken else line.name))
        self.name.setAccessibleDescription(window_text(spoken))


class ApproverCards(QWidget):
    """A list with one row per approver."""

    def __init__(self, *, has_rules: bool = True) -> None:
        super().__init__()
        self._has_rules = has_rules
        self.cards: list[ApproverCard] = []
        self._rows = vbox(spacing=_ROW_GAP)
        self._more = Label(role="muted")
        vbox(self, self._rows, self._more)
        self._more.hide()

    def show_lines(self, lines: Sequence[ApproverLine]) -> None:
        shown = [
            line
            for at, line in enumerate(lines)
            if at < MAX_SEATS or line.mark in ("stop", "doubt")
        ]
        while len(self.cards) < len(shown):
            self.cards.append(ApproverCard(is_first=not (self.cards and self._has_rules)))
            self._rows.addWidget(self.cards[-1])
            self.cards[-1].show()
        while len(self.cards) > len(shown):
            gone = self.cards.pop()
            gone.hide()
            gone.deleteLater()
        for row, line in zip(self.cards, shown, strict=True):
            row.show_line(line)
        rest = len(lines) - len(shown)
        self._more.show_or_hide(tr("and {count} more").format(count=rest) if rest else "")


# --- Problems ---

MAX_PROBLEMS = 3
_MAX_POSSIBLE_REJECTIONS = 10
_FOLDED_ROWS = 6  # The table scrolls if it has more.
_REJECTION = "M28"


class ProblemPanels(QWidget):
    """The problems that still hold; hidden if there are none.

    A folder can contain thousands of unusable files, so only a few problems get a panel. The
    others are rows of a folded table.
    """

    def __init__(self) -> None:
        super().__init__()
        self._panels = vbox(None)
        self._table = FindingsTable(most=_FOLDED_ROWS)
        self._folded = Disclosure("", self._table)
        vbox(self, self._panels, self._folded)
        self._shown: Sequence[OpenProblem] = ()
        self.hide()

    def show_problems(self, problems: Sequence[OpenProblem]) -> None:
        """Show the first problems and the rejections, and a link that unfolds the others."""
        if problems == self._shown:
            return
        self._shown = problems
        prominent, others = _split_problems(problems)
        clear(self._panels)
        for problem in prominent:
            self._panels.addWidget(_problem_panel(problem))
        self._table.show_rows([_problem_row(problem) for problem in others])
        self._folded.link.setText(tr("and {count} more").format(count=len(others)))
        self._folded.setVisible(bool(others))
        self.setVisible(bool(problems))


def _split_problems(
    problems: Sequence[OpenProblem],
) -> tuple[list[OpenProblem], list[OpenProblem]]:
    """Return the problems to show as panels, and the rest. No verified rejection is folded."""
    possible_rejections = [at for at, it in enumerate(problems) if it.may_be_rejection]
    places = {*range(MAX_PROBLEMS), *possible_rejections[:_MAX_POSSIBLE_REJECTIONS]}
    prominent = []
    others = []
    for at, problem in enumerate(problems):
        if at in places or problem.check_id == _REJECTION:
            prominent.append(problem)
        else:
            others.append(problem)
    return prominent, others


def _problem_panel(problem: OpenProblem) -> MessagePanel:
    mark = problem.verdict.value if problem.verdict else "note"
    return MessagePanel(mark, "", translate(problem.message)).link_checks([problem.check_id])


def _problem_row(problem: OpenProblem) -> Finding:
    if problem.verdict is None:
        return Finding(problem.check_id, Verdict.GOOD, problem.message, is_note=True)
    return Finding(problem.check_id, problem.verdict, problem.message)


# --- Clock and footer ---


class Countdown(QWidget):
    """The time left until a token expires. Its owner places ``until``, the exact time."""

    def __init__(self) -> None:
        super().__init__()
        self.left = TimeLeft()
        self.until = Label(role="small", wrap=True)
        self.time_label = self.left.time_label
        self.time_label.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        vbox(self, self.left)

    def show_time(self, deadline: Deadline, now: datetime) -> timedelta:
        """Show and return the time left until the deadline."""
        left = max(deadline.at - now, timedelta())
        expiry = translate(expiry_message(deadline))
        self.left.show_left(left)
        name = tr("{left} left, {until}").format(left=self.time_label.text(), until=expiry)
        self.time_label.setAccessibleName(name)
        self.until.show_text(expiry)
        self.setToolTip(expiry)
        return left


class Footer(EdgeFrame):
    """The fixed button area below a page, with a progress bar for cluster requests."""

    def __init__(self) -> None:
        super().__init__("footer")
        self.waiting = progress_bar(tr("Waiting for the cluster to respond"))
        self.waiting.hide()
        self.lines = vbox(self, self.waiting, margin=(MARGIN, 8, MARGIN, 8))

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        side = side_margin(self.width())
        self.lines.setContentsMargins(side, 8, side, 8)


# --- The card that collects replies ---


class ReplyCard(QWidget):
    """The card that collects replies, on the Requests tab, in a set-up and for people changes.

    The buttons next to the headline send the token, and then add the replies. The owner
    connects the actions, and highlights one of ``next_actions``.
    """

    def __init__(self, box: DropBox) -> None:
        super().__init__()
        self.box = box
        self.headline = Heading()
        set_property(self.headline, "role", "finding")
        self.detail = Label(role="muted", wrap=True, focus=True)
        self.segments = ApprovalSegments()
        self.late_panel = MessagePanel("stop")
        self.problems = ProblemPanels()
        self.approver_statuses = ApproverCards()
        self.hand_out = QAction(tr("Copy to USB drive..."), self)
        self.show_code = QAction(tr("Show QR code..."), self)
        self.add_files = QAction(tr("Add replies..."), self)
        self.read_code = QAction(tr("Scan QR code..."), self)
        self.send_button = action_button(self.hand_out)
        self.add_button = action_button(self.add_files)
        self._sending = [self.send_button]
        self._adding = [self.add_button]
        self.next_actions = {
            self.send_button: NextAction.SEND,
            self.add_button: NextAction.ADD_REPLIES,
        }

    def lay_out(
        self,
        parts: Iterable[QWidget | QLayout],
        *,
        has_codes: bool,
        remedies: Sequence[QPushButton] = (),
    ) -> None:
        """Lay out the card with ``parts`` below the approvers, and ``remedies`` at its top."""
        if has_codes:
            self._sending.insert(0, action_button(self.show_code))
            self._adding.insert(0, action_button(self.read_code))
        title = vbox(None, self.headline, self.detail, spacing=0)
        buttons = FlowLayout(*remedies, *self._sending, *self._adding)
        self.lead = hbox(title, buttons, spacing=12, grows=0)
        notices = (self.late_panel, self.problems)
        self.lines = vbox(
            self, self.lead, self.segments, *notices, self.approver_statuses, *parts, self.box
        )

    def show_status(self, status: PageStatus, *, lacks_replies: bool) -> None:
        self.headline.show_text(translate(status.headline))
        self.detail.show_or_hide(translate(status.detail))
        self.segments.setVisible(status.is_sent and not status.is_rejected)
        set_property(self.headline, "role", "rejection" if status.is_rejected else "finding")
        self.problems.show_problems(status.problems)
        self.approver_statuses.show_lines(approver_lines(status.people))
        self.approver_statuses.setVisible(bool(status.people))
        is_sending = status.next_action is NextAction.SEND or not status.is_sent
        lacks_replies = lacks_replies and not status.is_rejected
        is_adding = status.next_action is NextAction.ADD_REPLIES or lacks_replies
        for control in self._adding:
            control.setVisible(is_adding and not is_sending)
        for control in self._sending:
            control.setVisible(is_sending)


def highlight(actions: Mapping[QPushButton, NextAction], next_action: NextAction) -> None:
    """Make the button for the next step the main button."""
    for control, action in actions.items():
        set_property(control, "role", "primary" if action is next_action else "")


# --- Screens ---

DRIVE_CHARACTERS = 14
LOG_PX = 180  # the height of the open activity log
_PHRASE_PX = 360
_CAPTION_PX = 90


@dataclass(frozen=True, slots=True)
class CeremonyViewState:
    """The additional state shown with a ceremony, a batch or a request."""

    event_log: CeremonyEventLog
    is_acting: bool  # a cluster request is in progress
    is_logged_in: bool
    content: AttachedSheet | None = None  # None until the payload is decoded
    # who accepted the request, and when if known; None if there was no review
    reviewed: Mapping[str, datetime | None] | None = None
    is_request_open: bool = False  # whether its request allows another token


class ResultRow(QWidget):
    """A row that says whether a result or receipt is saved, with the buttons to save it."""

    def __init__(self, caption: str, *buttons: QPushButton) -> None:
        super().__init__()
        self.caption = Label(caption)
        self.caption.setMinimumSize(scaled(_CAPTION_PX), scaled(36))
        self.status = StatusLine(wrap=True)
        self.status.message_label.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.caption.setBuddy(self.status.message_label)
        text_layout = hbox(self.caption, self.status, grows=1)
        controls = FlowLayout(*buttons, apart=len(buttons))
        self.line = hbox(text_layout, controls, spacing=12, grows=0)
        vbox(self, Rule(), self.line, spacing=12)


class ScrolledView(QWidget):
    """A screen with a title and one card in a scrolling column, above a fixed footer.

    Rare actions are in the menu ``more``. Only the button for the next step is highlighted.
    """

    headline: Heading
    problems: ProblemPanels
    late_panel: MessagePanel

    def __init__(self) -> None:
        super().__init__()
        self.title = Heading()
        self.summary = Label(role="muted", wrap=True)
        self.steps = CeremonyStepBar()
        self.more = MoreMenu()
        self.new = QAction(tr("New operation..."), self)
        self.withdraw = QAction(tr("Withdraw operation..."), self)  # once its tokens have ended
        self.withdraw.setVisible(False)
        self.save_receipt = button("")
        self.dismiss = button("")
        self._receipt_row = ResultRow(tr("Receipt"), self.dismiss, self.save_receipt)
        self._receipt_row.hide()
        self.whereabouts = self._receipt_row.status
        names = vbox(None, None, self.title, self.summary, None, spacing=0)
        self._top = hbox(names, spacing=GAP, grows=0)
        self._stackable = [self._top, self._receipt_row.line]
        self.correct = button(tr("Send a corrected file..."))
        self.withdraw_rejected = button(tr("Withdraw..."))
        self._remedies = (self.withdraw_rejected, self.correct)
        self._next_actions = {
            self.save_receipt: NextAction.SAVE_RECEIPT,
            self.correct: NextAction.CORRECT,
            self.withdraw_rejected: NextAction.WITHDRAW,
        }
        self._create_details()

    def _create_details(self) -> None:
        self.event_table = EventTable()
        self.event_table.setMinimumHeight(scaled(LOG_PX))
        self.log = Disclosure(tr("Activity log"), self.event_table)
        self.operation_id = Label(role="small", focus=True)
        self.facts = Label(role="small", wrap=True, focus=True)
        self.session: CoordinatorState | None = None  # confirms the labels of keys
        self.technical = vbox(None, self.operation_id, self.facts)
        self.details = Disclosure(tr("Technical details"), self.technical)
        self.view_content = QAction(tr("View content"), self)
        self.open_log = self._opener(self.log)
        self.open_details = self._opener(self.details)
        self.view_review = QAction(tr("View review"), self)  # after its tokens have ended
        self.view_review.setVisible(False)
        self._viewing = (self.view_review, self.view_content, self.open_log, self.open_details)

    def _opener(self, disclosure: Disclosure) -> QAction:
        """Return the menu action for a section that is on the screen only while it is open."""
        action = QAction(disclosure.link.text(), self)
        action.setCheckable(True)
        action.toggled.connect(disclosure.set_open)
        disclosure.toggled.connect(action.setChecked)
        disclosure.toggled.connect(partial(self._reveal, disclosure))
        disclosure.hide()
        return action

    def _reveal(self, disclosure: Disclosure, is_open: bool) -> None:
        """Show or hide a section, and scroll to it once it has been laid out."""
        disclosure.setVisible(is_open)
        if is_open:
            disclosure.link.setFocus()
            QTimer.singleShot(0, self, lambda: self._area.ensureWidgetVisible(disclosure))

    def lay_out(self, parts: Iterable[QWidget | QLayout], footer: QWidget) -> None:
        """Lay out the screen with ``parts`` in its card."""
        card = Surface()
        self._card = vbox(card, *parts)
        self._inside = vbox(None, self._top, self.steps, card, self.log, self.details, None)
        self._area = ScrollArea(self._inside)
        vbox(self, self._area, footer, spacing=0, grows=0)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Centre the column, stack its parts if it is narrow, and tighten it if it is short."""
        super().resizeEvent(event)
        is_low = self.height() < scaled(_LOW)
        side = max(MARGIN, (self.width() - scaled(_COLUMN)) // 2)
        gap = 8 if is_low else GAP
        padding = gap + 4
        self._inside.setContentsMargins(side, gap if is_low else 2 * gap, side, gap)
        self._inside.setSpacing(gap)
        self._card.setContentsMargins(padding, padding, padding, padding)
        self._card.setSpacing(8 if is_low else 12)
        for line in self._stackable:
            line.setDirection(direction(beside=self._is_wide))
            line.setStretch(0, int(self._is_wide))

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        QTimer.singleShot(0, self, self._hide_inherited_focus)

    def _hide_inherited_focus(self) -> None:
        """Do not underline the title if it has the focus only because the screen changed."""
        if self.title.hasFocus():
            self.title.begin()

    @property
    def _is_wide(self) -> bool:
        return self.width() - 2 * MARGIN >= scaled(_NARROW)

    def show_hand_over(self, op_id: str, state: HandOverState) -> None:
        """Show the operation's ID and where its receipt is. Call it first."""
        self.operation_id.show_or_hide(tr("ID {id}").format(id=op_id) if op_id else "")
        self.steps.needs_receipt = state.is_due
        mark = "clock" if state.is_due else "usb"
        self.whereabouts.show_status(mark, translate(state.message))
        name = safe_button_text(state.destination, DRIVE_CHARACTERS)
        text = tr("Save receipt to {drive}") if name else tr("Save receipt...")
        if state.has_several_receipts:
            text = tr("Save receipts to {drive}") if name else tr("Save receipts...")
        self.save_receipt.setText(text.format(drive=name))
        self.save_receipt.setVisible(state.needs_receipt)
        name = safe_button_text(state.absent, DRIVE_CHARACTERS)
        self.dismiss.setText(tr("Skip {drive}").format(drive=name))
        self.dismiss.setVisible(bool(name))
        self._receipt_row.setVisible(state.needs_receipt or bool(state.receipt_drive))

    def show_title(self, title: str, summary: str, content: AttachedSheet | None) -> None:
        """Show the title and ``summary``, or the payload's main facts if there is a payload."""
        has_payload = content is not None and content.file.sheet.payload is not None
        self.title.show_text(title)
        self.summary.show_text(summary_of(content) if content and has_payload else summary)
        self.title.setAccessibleDescription(
            self.summary.accessibleName() or self.summary.text()
        )
        self.view_content.setVisible(has_payload)

    def show_execution(
        self, execution: Execution, content: AttachedSheet | None = None
    ) -> None:
        operation = execution.operation
        what = tr("ID in the journal: {id}")
        summary = with_key_label(operation.sentence(), operation, self.session)
        self.show_title(translate(operation.title()), translate(summary), content)
        self.facts.show_text(f"{what.format(id=execution.id)}\n{in_line(facts(operation))}")

    def show_status(self, status: PageStatus) -> None:
        """Highlight the next step. A subclass first shows the headline and the problems."""
        self.correct.setVisible(status.can_correct)
        self.withdraw_rejected.setVisible(status.can_withdraw)
        highlight(self._next_actions, status.next_action)
        set_tab_order([*reading_order(self._card)])  # New rows would follow the footer.

    def explain_late(self, late: Sequence[LateRejection]) -> None:
        """Show the reasons for rejections that arrived after the execution."""
        lines = (f"{translate(it.message())}\n{translate(it.advice())}" for it in late)
        self.late_panel.show_or_hide("\n".join(dict.fromkeys(lines)), late_verdict(late).value)

    def show_late(self, late: Sequence[LateRejection]) -> None:
        """Mark the operation as rejected after its execution, if it was. Call it last."""
        if late:
            self.headline.show_text(translate(late_status(late)))
            if late_verdict(late) is Verdict.STOP:
                highlight(self._next_actions, NextAction.NONE)

    def show_log(self, event_log: CeremonyEventLog) -> None:
        self.event_table.show_event_log(event_log)
        title = tr("Activity log ({count})").format(count=len(event_log.entries))
        self.log.link.setText(title)
        self.open_log.setText(title)


class LiveView(ScrolledView):
    """The base class for the screens that collect replies from approvers.

    The button that executes has its own place in the footer, so a reply never moves it under
    the pointer.
    """

    def __init__(self, box: DropBox) -> None:
        super().__init__()
        self.card = card = ReplyCard(box)
        self.box = box
        self.headline, self.detail, self.segments = card.headline, card.detail, card.segments
        self.problems, self.late_panel = card.problems, card.late_panel
        self.approver_statuses = card.approver_statuses
        self.hand_out, self.show_code = card.hand_out, card.show_code
        self.add_files, self.read_code = card.add_files, card.read_code
        self.send_button, self.add_button = card.send_button, card.add_button
        self.phrase = BatchPhrase()
        self._top.addWidget(self.phrase)
        self.clock = Countdown()
        self.period = Label(role="small", wrap=True)
        self.technical.addWidget(self.clock.until)
        self._lacks_replies = True
        self._create_actions()
        self._next_actions |= card.next_actions

    def _create_actions(self) -> None:
        self.copy_options = QAction(tr("Copy with options..."), self)
        self.read_aloud = QAction(tr("Read aloud"), self)
        self.give_up = QAction(tr("Cancel operation..."), self)
        self._send_actions = (self.hand_out, self.copy_options, self.show_code)
        self.more.add_group(*self._send_actions)
        self.more.add_group(self.add_files, self.read_code)
        self.more.add_group(self.read_aloud, *self._viewing)
        self.more.add_group(self.new, self.give_up, self.withdraw)

    def lay_out(self, parts: Iterable[QWidget | QLayout], footer: QWidget) -> None:
        """Lay out the screen with ``parts`` below the approvers."""
        self.card.lay_out(
            (*parts, self.period), has_codes=supports_qr_codes(), remedies=self._remedies
        )
        self._stackable.append(self.card.lead)
        super().lay_out((self.card, self._receipt_row), footer)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.card.lines.setSpacing(self._card.spacing())
        self.phrase.setMinimumWidth(scaled(_PHRASE_PX) if self._is_wide else 0)

    def show_hand_over(self, op_id: str, state: HandOverState) -> None:
        super().show_hand_over(op_id, state)
        name = safe_button_text(state.destination, DRIVE_CHARACTERS)
        text = tr("Copy to {drive}") if name else tr("Copy to USB drive...")
        self.hand_out.setText(text.format(drive=name))

    def show_status(self, status: PageStatus) -> None:
        self.card.show_status(status, lacks_replies=self._lacks_replies)
        super().show_status(status)  # This also puts the new seats in the Tab order.

    def show_around(self, state: CeremonyViewState, *, lacks_replies: bool) -> None:
        """Update the widgets that are shared by all screens for collecting replies."""
        self._lacks_replies = lacks_replies
        self.show_log(state.event_log)
        for action in (self.give_up, self.read_aloud, *self._send_actions):
            action.setEnabled(not state.is_acting)
        note = tr(
            "If the token expires, the reviews are kept. Approvers only need to confirm again."
        )
        self.period.show_or_hide(note if lacks_replies and state.reviewed is not None else "")
