# SPDX-License-Identifier: Apache-2.0
"""The widgets that the screens of a ceremony, a batch and a request have in common."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import IntEnum
from functools import partial
from pathlib import Path

from PySide6.QtCore import QRectF, Qt, QTimer, Signal
from PySide6.QtGui import QColor, QPainter, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QLayout, QSizePolicy, QWidget

from approver_gui.codes.pictures import is_installed
from approver_gui.flows.approving.overview import overview
from approver_gui.flows.approving.sheet import AttachedSheet
from approver_gui.flows.ceremony._late_rejections import (
    LateRejection,
    late_status,
    late_verdict,
)
from approver_gui.flows.ceremony._missing_sheets import excused_words
from approver_gui.flows.ceremony.batch import Execution
from approver_gui.flows.ceremony.ceremony import Ceremony, Deadline
from approver_gui.flows.ceremony.drive_copies import HandOverState
from approver_gui.flows.ceremony.event_log import CeremonyEventLog
from approver_gui.flows.ceremony.execution_steps import is_vetoed
from approver_gui.flows.ceremony.objections import (
    override_words,
    rejected_by,
    rejection_words,
    token_only_words,
)
from approver_gui.flows.exchange.watched_folder import FolderContent, FolderState
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, safe_text, say
from approver_gui.ui.controls.blocks import (
    GAP,
    SIDE_SHARE,
    SIDE_WIDTH,
    ComparisonPhrase,
    Disclosure,
    Rule,
    StatusLine,
    Surface,
    TimeLeft,
    icon_button,
)
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.layouts import FlowLayout, clear, direction, hbox, vbox, widget_of
from approver_gui.ui.controls.page_stack import ScrollArea, scaled
from approver_gui.ui.controls.panels import DropArea, EdgeFrame, MessagePanel
from approver_gui.ui.controls.theme import colours, tr, translate
from approver_gui.ui.controls.widgets import (
    ElidedLabel,
    Heading,
    Icon,
    Label,
    button,
    button_words,
    progress_bar,
    set_property,
)
from approver_gui.ui.coordinator.ceremony.adding_files import EventTable, ImportProgress
from approver_gui.ui.coordinator.ceremony.ceremony_words import (
    expiry_message,
    facts,
    headline,
    veto_words,
)

# --- Drop area for signed files ---

WATCH_PX = 220


@dataclass(frozen=True, slots=True)
class WatchedFolderState:
    """The folder watched for signed files, if any, and the connected drives."""

    watch: FolderContent | None = None
    media: tuple[Path, ...] = ()


class DropBox(DropArea):
    """The drop area for replies, with controls for the other ways to add them."""

    folder_chosen = Signal(object)  # the folder to watch, or None to stop watching
    folder_asked = Signal()  # the user wants to choose a folder in a dialog

    def __init__(self) -> None:
        text = tr("Drop or paste replies here")
        super().__init__(text)
        self._choices: tuple[Path | None, ...] = ()
        self.note = Label(role="small", wrap=True)
        self.add = button(tr("Add files..."))
        self.read_code = icon_button("qr", tr("Scan QR code..."))
        self.watch = ComboBox(tr("Folder to watch for signed files"))
        self.watch.setMaximumWidth(scaled(WATCH_PX))
        self.watch.activated.connect(self._on_chosen)
        caption = Label(tr("Watch"))
        caption.setBuddy(self.watch)
        watched = widget_of(hbox(caption, self.watch, spacing=12))
        words = hbox(Label(text, role="small"), self.note, spacing=4, grows=1)
        controls = FlowLayout(watched, self.add, self.read_code, apart=2, spacing=8)
        self._bar = progress_bar(tr("Adding files"))
        self._bar.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self._count = Label(role="muted")
        self.cancel = button(tr("Stop adding"))
        adding = hbox(self._bar, self._count, self.cancel, spacing=12, grows=0)
        vbox(self, words, controls, adding, margin=(12, 8, 12, 8), spacing=4)
        self.show_adding(None)
        self.show_watched(WatchedFolderState())

    def show_watched(self, watched: WatchedFolderState) -> None:
        self.note.show_text(_note(watched.watch))
        folder = watched.watch.folder if watched.watch else None
        known = tuple(dict.fromkeys((*watched.media, *((folder,) if folder else ()))))
        choices = (None, *known)
        if choices != self._choices:
            self._choices = choices
            self.watch.clear()
            self.watch.addItem(tr("No folder"))
            for at, path in enumerate(known, 1):
                self.watch.addItem(button_words(path.name or str(path)).replace("&&", "&"))
                tip = Qt.ItemDataRole.ToolTipRole
                self.watch.setItemData(at, safe_text(str(path)), tip)
            self.watch.addItem(tr("Choose a folder..."))
        self.watch.setCurrentIndex(choices.index(folder))

    def show_adding(self, progress: ImportProgress | None) -> None:
        for widget in (self._bar, self._count, self.cancel):
            widget.setVisible(progress is not None)
        if progress:
            done, most = progress.done, progress.all
            self._bar.setRange(0, most)
            self._bar.setValue(done)
            self._count.show_text(tr("{done} of {all} files added").format(done=done, all=most))

    def _on_chosen(self, at: int) -> None:
        if at < len(self._choices):
            self.folder_chosen.emit(self._choices[at])
        else:
            self.folder_asked.emit()


def _note(watch: FolderContent | None) -> str:
    if watch is None:
        return tr("or watch a USB drive or folder for them")
    message = watch.words()
    if watch.state is FolderState.WATCHED:
        message = say("or save them to {folder}, which is being watched").put(folder=watch.name)
    return translate(message)


# --- Title and steps ---

MARGIN = 24
_WIDEST, _TALL, _LOW = 1200, 800, 580
"""A screen's maximum content width, and the heights at which its layout changes."""


def side_margin(width: int) -> int:
    """Return the margin that centres a screen's content in a window of this width."""
    return max(MARGIN, (width - scaled(_WIDEST)) // 2)


def in_line(facts: Iterable[Sentence]) -> str:
    return " \u00b7 ".join(map(translate, facts))


def summary_of(attached: AttachedSheet) -> str:
    """Return an operation's main facts and its key on one line."""
    summary, key = overview(attached), attached.file.sheet.key
    parts = [translate(summary.headline), translate(summary.detail)]
    if key:
        parts.append(f"{key.label} ({key.reference})" if key.label else key.reference)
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
    """The steps of a ceremony."""

    def __init__(self) -> None:
        super().__init__(len(CeremonyStep))
        self.marks: Sequence[str] = ()
        self.needs_receipt = False  # keeps the last step from turning green

    def show_step(
        self, current: CeremonyStep, *, is_reviewed: bool, signs: bool, mark: str = "clock"
    ) -> None:
        """Highlight a step with the icon ``mark``. Earlier steps are complete or skipped."""
        is_skipped = current > CeremonyStep.REVIEW and not is_reviewed
        names = (
            tr("Prepare"),
            tr("Review (skipped)") if is_skipped else tr("Review"),
            tr("Collect approvals"),
            tr("Sign") if signs else tr("Execute"),
            tr("Receipt"),
        )
        marks = ["good" if step < current else "waiting" for step in CeremonyStep]
        is_pending = current is CeremonyStep.RECEIPT and self.needs_receipt
        marks[current] = "clock" if is_pending else mark
        if is_skipped:
            marks[CeremonyStep.REVIEW] = "next"
        self.marks = marks
        self.show_steps(names, marks, current)


class ApprovalSegments(QWidget):
    """A progress bar with one segment for each approval that is needed."""

    def __init__(self) -> None:
        super().__init__()
        self.done, self.needed = 0, 1
        self.setFixedHeight(scaled(8))

    def show_count(self, done: int, needed: int) -> None:
        self.done, self.needed = done, max(needed, 1)
        self.update()

    def paintEvent(self, _event: QPaintEvent) -> None:
        step, height = self.width() / self.needed, self.height()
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
        self._initial, self.status = _Initial(), StatusLine()
        self.name, self.words = (
            ElidedLabel(role="strong"),
            Label(role="small", wrap=True, focus=True),
        )
        text = vbox(None, self.name, self.words, spacing=0)
        line = hbox(self._initial, text, self.status, spacing=12, grows=1)
        line.setAlignment(self.status, Qt.AlignmentFlag.AlignVCenter)
        vbox(self, *(() if is_first else (Rule(),)), line, spacing=_ROW_GAP)

    def show_line(self, line: ApproverLine) -> None:
        self._initial.letter = next((c.upper() for c in line.name if c.isalnum()), "")
        self._initial.update()
        self.name.show_text(line.name)
        self.words.show_text(line.detail)
        self.status.show_status(line.mark, line.status)
        self.setAccessibleName(safe_text(f"{line.name}: {line.status}. {line.detail}"))
        self.words.setAccessibleName(self.accessibleName())


class ApproverCards(QWidget):
    """A list with one row per approver."""

    def __init__(self, *, has_rules: bool = True) -> None:
        super().__init__()
        self._has_rules = has_rules
        self.cards: list[ApproverCard] = []
        self._rows, self._more = vbox(spacing=_ROW_GAP), Label(role="muted")
        vbox(self, self._rows, self._more)
        self._more.hide()

    def show_lines(self, lines: Sequence[ApproverLine]) -> None:
        shown = lines[:MAX_SEATS]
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
        self._more.tell(tr("and {count} more").format(count=rest) if rest else "")


# --- Problems and objections ---

MAX_PROBLEMS = 3


class ProblemPanels(QWidget):
    """The latest warnings and stops of an event log; hidden if there are none."""

    def __init__(self) -> None:
        super().__init__()
        self._layout = vbox(self)
        self._shown: CeremonyEventLog | None = None
        self.hide()

    def show_event_log(self, event_log: CeremonyEventLog) -> None:
        if event_log is self._shown:
            return
        self._shown = event_log
        bad = (Verdict.DOUBT, Verdict.STOP)
        events = [event for event in event_log.entries if event.verdict in bad]
        clear(self._layout)
        for event in events[: -MAX_PROBLEMS - 1 : -1]:
            kind = "stop" if event.verdict is Verdict.STOP else "doubt"
            panel = MessagePanel(kind, "", translate(event.words))
            self._layout.addWidget(panel.link_checks([event.check_id]))
        if len(events) > MAX_PROBLEMS:
            text = tr("Earlier problems in the activity log: {count}")
            self._layout.addWidget(
                Label(text.format(count=len(events) - MAX_PROBLEMS), role="doubt", wrap=True)
            )
        self.setVisible(bool(events))


class ObjectionPanels(QWidget):
    """Panels that show rejections and token-only approvals; hidden if there are none."""

    def __init__(self) -> None:
        super().__init__()
        self._layout = vbox(self)
        self._shown: list[tuple[str, str, str]] = []
        self.hide()

    def show_ceremonies(
        self, ceremonies: Sequence[Ceremony], *, with_titles: bool = False
    ) -> None:
        panels: list[tuple[str, str, str]] = []
        for ceremony in ceremonies:
            title = translate(ceremony.operation.title()) if with_titles else ""
            sentences = [rejection_words(file) for file in ceremony.verified_rejections]
            if ceremony.override_reason is not None:
                sentences.append(override_words(ceremony.override_reason))
            panels += [("stop", title, translate(message)) for message in sentences]
        if names := sorted({name for ceremony in ceremonies for name in ceremony.unexcused}):
            titles = (translate(c.operation.title()) for c in ceremonies if c.unexcused)
            title = ", ".join(titles) if with_titles else ""
            panels.append(("doubt", title, translate(token_only_words(names))))
        noted = sorted({name for ceremony in ceremonies for name in ceremony.excused})
        note = ("note", "", translate(excused_words(noted)))
        if noted:
            panels.append(note)
        # The outcome of a single ceremony already says how to continue.
        if vetoed := [c for c in ceremonies if is_vetoed(c) and (c.is_live or with_titles)]:
            has_token = all(ceremony.is_live for ceremony in vetoed)
            advice = veto_words(rejected_by(vetoed), has_token=has_token)
            panels.append(("note", "", translate(advice)))
        panels = [*dict.fromkeys(panels)]  # the tokens of a transaction repeat a rejection
        if panels != self._shown:
            self._shown = panels
            clear(self._layout)
            for panel in panels:
                check_id = {"stop": "M28", "doubt": "M24"}.get(panel[0], "")
                check_id = "M24" if panel == note else check_id
                self._layout.addWidget(MessagePanel(*panel).link_checks([check_id]))
        self.setVisible(bool(panels))


# --- Clock and footer ---


class Countdown(QWidget):
    """The time left until a token expires, and the source of its expiry time."""

    def __init__(self) -> None:
        super().__init__()
        self.left, self.until = TimeLeft(is_large=True), Label(role="small", wrap=True)
        self.time_label = self.left.time_label
        vbox(self, self.left, self.until, spacing=0)

    def show_time(self, deadline: Deadline, now: datetime) -> timedelta:
        """Show and return the time left until the deadline."""
        left = max(deadline.at - now, timedelta())
        expiry = translate(expiry_message(deadline))
        self.left.show_left(left)
        name = tr("{left} left, {until}").format(left=self.time_label.text(), until=expiry)
        self.time_label.setAccessibleName(name)
        self.until.show_text(expiry)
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


# --- Screens ---

DRIVE_CHARACTERS = 14
LOG_PX, MAIN_PX = 180, 340
"""The height of the open activity log and the minimum width of the main card, in pixels."""


@dataclass(frozen=True, slots=True)
class CeremonyViewState:
    """The additional state shown with a ceremony, a batch or a request."""

    event_log: CeremonyEventLog
    is_acting: bool  # a cluster request is in progress
    is_logged_in: bool
    caution: Sentence | None  # a warning about the key that the operation uses
    content: AttachedSheet | None = None  # None for a drill, or until the payload is decoded
    # who accepted the request, and when if known; None if there was no review
    reviewed: Mapping[str, datetime | None] | None = None
    is_request_open: bool = False  # whether its request allows another token


class ScrolledView(QWidget):
    """A screen with a title, the steps and scrolling content above a fixed footer."""

    def __init__(self) -> None:
        super().__init__()
        self.title, self.summary = Heading(), Label(role="muted", wrap=True)
        self.view_content, self.steps = button(tr("View content")), CeremonyStepBar()
        self.headline, self.objections = Heading(), ObjectionPanels()
        self.late_panel = MessagePanel("stop")
        self.event_table, self.facts = EventTable(), Label(role="small", wrap=True, focus=True)
        self.event_table.setMinimumHeight(scaled(LOG_PX))
        self.log = Disclosure(tr("Activity log"), self.event_table)
        self.technical = vbox(None, self.facts)
        self.details = Disclosure(tr("Technical details"), self.technical)
        self.operation_id = Label(role="muted", focus=True)
        self.whereabouts, self.save_receipt = StatusLine(wrap=True), button("", role="primary")
        self.dismiss = button("")
        actions = FlowLayout(self.dismiss, self.save_receipt, apart=2)
        self._hand_over = widget_of(hbox(self.whereabouts, actions, spacing=GAP, grows=0))
        self._hand_over.hide()

    def lay_out(self, body: QWidget | QLayout, footer: QWidget) -> None:
        names = vbox(None, self.title, self.summary, spacing=0)
        side = FlowLayout(self.operation_id, self.view_content, apart=2)
        top = hbox(names, side, spacing=GAP, grows=0)
        self._inside = vbox(None, top, self.steps, self._hand_over, body, grows=3)
        self._area = ScrollArea(self._inside)
        vbox(self, self._area, footer, spacing=0, grows=0)
        for disclosure in (self.log, self.details):
            disclosure.toggled.connect(partial(self._reveal, disclosure))

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Centre the content in a wide window, and use smaller gaps in a short one."""
        super().resizeEvent(event)
        side, gap = side_margin(self.width()), 8 if self._is_low else GAP
        top = 3 * GAP if self.height() > scaled(_TALL) else gap
        self._inside.setContentsMargins(side, top, side, gap)
        self._inside.setSpacing(gap)

    @property
    def _is_low(self) -> bool:
        return self.height() < scaled(_LOW)

    def _reveal(self, disclosure: Disclosure, is_open: bool) -> None:
        """Scroll to content that was just opened, once it has been laid out."""
        if is_open:
            QTimer.singleShot(0, self, lambda: self._area.ensureWidgetVisible(disclosure))

    def show_hand_over(self, op_id: str, state: HandOverState) -> None:
        """Show the operation's ID and where its files are. Call it before showing the steps."""
        self.operation_id.tell(tr("ID {id}").format(id=op_id) if op_id else "")
        self.steps.needs_receipt = state.is_due
        mark = "clock" if state.is_due else "good"
        self.whereabouts.show_status(mark, translate(state.message))
        name = button_words(state.destination, DRIVE_CHARACTERS)
        text = tr("Save receipt to {drive}") if name else tr("Save receipt...")
        if state.has_several_receipts:
            text = tr("Save receipts to {drive}") if name else tr("Save receipts...")
        self.save_receipt.setText(text.format(drive=name))
        self.save_receipt.setVisible(state.needs_receipt)
        set_property(self.save_receipt, "role", "primary" if state.is_due else "")
        name = button_words(state.absent, DRIVE_CHARACTERS)
        self.dismiss.setText(tr("Skip {drive}").format(drive=name))
        self.dismiss.setVisible(bool(name))
        self._hand_over.setVisible(state.message is not None)

    def show_title(self, title: str, summary: str, content: AttachedSheet | None) -> None:
        """Show the title and ``summary``, or the payload's main facts if there is a payload."""
        has_payload = content is not None and content.file.sheet.payload is not None
        self.title.show_text(title)
        self.summary.show_text(summary_of(content) if content and has_payload else summary)
        self.view_content.setVisible(has_payload)

    def show_execution(
        self, execution: Execution, content: AttachedSheet | None = None
    ) -> None:
        operation = execution.operation
        what = tr("ID in the journal: {id}")
        self.show_title(translate(operation.title()), translate(operation.sentence()), content)
        self.headline.show_text(translate(headline(execution)))
        self.facts.show_text(f"{what.format(id=execution.id)}\n{in_line(facts(operation))}")
        self.objections.show_ceremonies([execution] if isinstance(execution, Ceremony) else [])

    def show_late(self, late: Sequence[LateRejection]) -> None:
        """Show the rejections that arrived after the execution. Call it last."""
        lines = (f"{translate(it.words())}\n{translate(it.advice())}" for it in late)
        self.late_panel.tell("\n".join(dict.fromkeys(lines)), late_verdict(late).value)
        if late:
            self.headline.show_text(translate(late_status(late)))

    def show_log(self, event_log: CeremonyEventLog) -> None:
        self.event_table.show_event_log(event_log)
        self.log.link.setText(tr("Activity log ({count})").format(count=len(event_log.entries)))


class LiveView(ScrolledView):
    """The base class for the screens that collect replies from approvers.

    It has a main card, and a side card for sending files to the approvers. The cards are
    stacked if the screen is narrow.
    """

    def __init__(self, box: DropBox) -> None:
        super().__init__()
        self.give_up, self.new = (
            button(tr("Cancel operation...")),
            button(tr("New operation...")),
        )
        self.clock, self.caution, self.box = Countdown(), MessagePanel("doubt"), box
        self.problems, self.segments = ProblemPanels(), ApprovalSegments()
        self.period, self.phrase = Label(role="small", wrap=True), ComparisonPhrase()
        code_role, copy_role = ("primary", "") if is_installed() else ("", "primary")
        self.show_code = icon_button("qr", tr("Show QR code..."), role=code_role)
        self.hand_out = icon_button("usb", tr("Copy to USB drive..."), role=copy_role)
        self.copy_options = button("\u2026")
        self.copy_options.setToolTip(tr("Copy to another drive, or with other options"))
        self.copy_options.setAccessibleName(self.copy_options.toolTip())
        self.copy_options.setStyleSheet("min-width: 1em; padding-left: 6px; padding-right: 6px")
        self.side, self._cards = Surface(), QBoxLayout(direction(beside=True))
        caption = Label(tr("Send to approvers"), role="strong")
        self._sending = widget_of(vbox(None, Rule(), caption))
        self._copying = hbox(self.hand_out, self.copy_options, grows=0)
        self._send_layout = vbox(None, self.show_code, self._copying)
        self._send_buttons = widget_of(self._send_layout)
        sending = self._sending, self._send_buttons
        # The comparison words come first, as they do in the approver's window.
        parts = (self.phrase, self.clock, self.period, *sending, None)
        self.side_layout = vbox(self.side, *parts, margin=(12, 12, 12, 6))

    def lay_out_cards(self, top: QWidget | QLayout, rows: QWidget, footer: QWidget) -> None:
        """Lay out the screen, with ``top`` above the progress bar and ``rows`` below it."""
        main = Surface()
        alerts = (self.late_panel, self.objections, self.caution, self.problems)
        parts = (top, self.segments, *alerts, rows, None, self.box)
        self.main_layout = vbox(main, *parts, spacing=10, margin=GAP)
        self._cards.setSpacing(GAP)
        self._cards.setContentsMargins(0, 0, 0, 0)
        self._cards.addWidget(main, 1)
        self._cards.addWidget(self.side)
        cards = widget_of(self._cards)
        cards.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        self._main = main
        self._body = vbox(None, cards, self.log, self.details, None, spacing=0)
        self._body.setStretch(0, 2)
        self.lay_out(self._body, footer)

    def show_hand_over(self, op_id: str, state: HandOverState) -> None:
        super().show_hand_over(op_id, state)
        name = button_words(state.destination, DRIVE_CHARACTERS)
        text = tr("Copy to {drive}") if name else tr("Copy to USB drive...")
        self.hand_out.setText(text.format(drive=name))

    def move_links_to_side(self) -> None:
        """Put the links to the log and the details in the side card, to save height."""
        self.side_layout.addLayout(FlowLayout(self.log.link, self.details.link, spacing=0))
        for disclosure in (self.log, self.details):
            disclosure.content.setContentsMargins(0, 8, 0, 0)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        is_low, padding = self._is_low, 12 if self._is_low else 20
        self.side_layout.setSpacing(5 if is_low else 8)
        self.main_layout.setSpacing(6 if is_low else 12)
        self.main_layout.setContentsMargins(padding, padding, padding, padding)
        # In a tall window, the cards leave some of the height unused.
        self._body.setStretch(self._body.count() - 1, int(self.height() > scaled(_TALL)))
        side = min(scaled(SIDE_WIDTH), round(self.width() * SIDE_SHARE))
        widths = self.show_code.sizeHint().width(), self._copying.sizeHint().width()
        around = 2 * (self.side_layout.contentsMargins().left() + self.side.frameWidth())
        side = max(side, self.side.minimumSizeHint().width(), max(widths) + around)
        main = max(scaled(MAIN_PX), self._main.minimumSizeHint().width())
        is_beside = side + main + GAP + 3 * MARGIN <= self.width()
        self._cards.setDirection(direction(beside=is_beside))
        self.side.setMinimumWidth(side if is_beside else 0)
        self.side.setMaximumWidth(side if is_beside else self.maximumWidth())
        self._sending.setVisible(is_beside and not is_low)
        is_row = not is_beside and sum(widths) + GAP + 3 * MARGIN <= self.width()
        self._send_layout.setDirection(direction(beside=is_row))
        self._place_send_buttons(is_beside=is_beside)

    def _place_send_buttons(self, *, is_beside: bool) -> None:
        """Move the buttons above stacked cards, where they are visible without scrolling."""
        buttons, side = self._send_buttons, self.side_layout
        if is_beside and side.indexOf(buttons) < 0:
            side.insertWidget(side.indexOf(self._sending) + 1, buttons)
        elif not is_beside and self._cards.indexOf(buttons) < 0:
            self._cards.insertWidget(0, buttons)

    def show_around(self, state: CeremonyViewState) -> None:
        """Update the widgets that are shared by all screens for collecting replies."""
        self.caution.tell(translate(state.caution))
        self.show_log(state.event_log)
        self.problems.show_event_log(state.event_log)
        for control in (self.give_up, self.show_code, self.hand_out, self.copy_options):
            control.setEnabled(not state.is_acting)
        kept = tr(
            "If the token expires, the reviews are kept. Approvers only need to confirm again."
        )
        self.period.tell("" if state.reviewed is None else kept)
