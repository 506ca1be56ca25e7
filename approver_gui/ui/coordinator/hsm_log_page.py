# SPDX-License-Identifier: Apache-2.0
"""The page that shows the HSMs' logs beside the journal.

Of a million rows only those in sight are ever made.
"""

import threading
from collections.abc import Callable, Sequence
from contextlib import suppress
from datetime import timedelta
from functools import lru_cache, partial
from pathlib import Path

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtWidgets import QHeaderView, QPushButton, QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.cluster_connection import Connection, Embedded
from approver_gui.flows.evidence.hsm_log import (
    KIND_WORDS,
    WHAT_A_LOG_PROVES,
    IsCancelled,
    LogBesideJournal,
    ProgressCallback,
    ReadingProgress,
    Timeline,
    TimelineRow,
    compare_embedded_log,
    compare_log_files,
)
from approver_gui.flows.evidence.hsm_log_matching import MatchKind
from approver_gui.flows.setup import by_hand
from approver_gui.flows.setup.by_hand import Instruction
from approver_gui.flows.setup.target import parse
from approver_gui.signing.checks import Verdict
from approver_gui.text import local_time, say
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.coordinator.setup.fields import CommandLines
from approver_gui.ui.dialogs import ask_files, ask_folder
from approver_gui.ui.fields import FilterField
from approver_gui.ui.journal_words import act_words, entry_words, fact_words
from approver_gui.ui.layouts import FlowLayout, hbox, vbox, widget_of
from approver_gui.ui.panels import MessageBar, MessagePanel, Panel
from approver_gui.ui.tables import Column, DetailedTable, Table, TableModel, verdict_column
from approver_gui.ui.theme import mark, tr, translate
from approver_gui.ui.widgets import (
    ElidedLabel,
    Label,
    button,
    progress_bar,
    set_accessible,
    set_property,
)
from approver_gui.ui.worker import Timer, Worker

# --- The table ---

VERDICTS = {
    MatchKind.MATCHED: Verdict.GOOD,
    MatchKind.ONLY_HERE: Verdict.STOP,
    MatchKind.ONLY_THERE: Verdict.DOUBT,
}
LOG_OF = 3
"""Which column tells whose log it is."""
_WIDTHS = (28, 24, 30, 18, 30)
"""Of the columns, in digits; the last one has what is left."""
_USER, _TARGET = "user name", "target user name"
_SHORT = {
    MatchKind.NOT_LOGGED: say("need not be logged"),
    MatchKind.NOT_COVERED: say("not covered"),
}


class TimelineRows(TableModel[int]):
    """Numbers of rows, each told by the time line when it comes in sight."""

    def __init__(self, parent: QObject | None = None) -> None:
        self.row: Callable[[int], TimelineRow] = _no_row
        super().__init__(
            (
                verdict_column(
                    tr("where it stands"),
                    lambda number: _stands(self.row(number)),
                    lambda number: VERDICTS.get(self.row(number).kind),
                ),
                Column(tr("when"), lambda number: _when(self.row(number))),
                Column(tr("in the HSM's log"), lambda number: _event(self.row(number))),
                Column(tr("log of"), lambda number: self.row(number).stream),
                Column(tr("in the journal"), lambda number: _entry(self.row(number))),
            ),
            parent,
        )

    def show_rows(self, timeline: Timeline | None, numbers: Sequence[int]) -> None:
        self.row = lru_cache(1)(timeline.row) if timeline else _no_row  # each column asks
        self.set_rows(numbers)


def _no_row(_number: int) -> TimelineRow:
    raise AssertionError("there are no rows without a time line")


def timeline_table(rows: TimelineRows) -> Table[int]:
    """Return a table whose columns are not measured: a million rows cost what ten do."""
    table = Table(rows, tr("The HSM's log beside the journal"), one_line=True)
    digit = table.fontMetrics().horizontalAdvance("0")
    table.need([digits * digit for digits in _WIDTHS])
    table.verticalHeader().setSectionResizeMode(QHeaderView.ResizeMode.Fixed)
    return table


def kind_words(kind: MatchKind) -> str:
    return translate(_SHORT.get(kind) or KIND_WORDS[kind])


def _stands(row: TimelineRow) -> str:
    words = kind_words(row.kind)
    return tr("{kind}, or another").format(kind=words) if row.is_ambiguous else words


def details(row: TimelineRow) -> str:
    """Return all that is known of a row, line by line; text of the log is untrusted."""
    lines = []
    if row.hsm_at and row.at:
        apart = f"{abs(row.hsm_at - row.at) / timedelta(seconds=1):.1f}"
        there, here = local_time(row.hsm_at), local_time(row.at)
        words = tr("By the HSM's clock {there}, by the journal's {here} ({ahead} s apart)")
        lines.append(words.format(there=there, here=here, ahead=apart))
    if row.raw:
        title = tr("In the HSM's log ({stream}):").format(stream=row.stream or tr("no name"))
        lines += [title, _indented(row.raw)]
    if row.entry:
        title = tr("In the journal, entry {number}:").format(number=row.entry.number)
        lines += [title, _indented(entry_words(row.entry))]
    return "\n".join(lines)


def _indented(text: str) -> str:
    return "  " + text.replace("\n", "\n  ")


def _when(row: TimelineRow) -> str:
    return local_time(row.at) if row.at else tr("no time")


def _event(row: TimelineRow) -> str:
    if not row.raw:
        return ""
    lines = (line.partition(":") for line in row.raw.split("\n"))
    fields = {name.strip().casefold(): value.strip() for name, _, value in lines}
    user, target = fields.get(_USER, ""), fields.get(_TARGET, "")
    by = tr("by {user}").format(user=user) if user and target else ""
    return " ".join(filter(None, (row.opcode or tr("unknown"), target or user, by)))


def _entry(row: TimelineRow) -> str:
    if row.entry is None:
        return ""
    told = act_words(row.entry.act), fact_words(row.entry.facts)
    return ": ".join(filter(None, told))


# --- What stands around it ---

MAX_NOTES = 5
MAX_FINDINGS = 3
SOME_CLUSTER = "CLUSTER-ID"
"""Stands in the line where nobody knows which cluster is meant."""


def notes(beside: LogBesideJournal | None) -> str:
    """Return what the rows prove and what they do not; the first of it stands always."""
    if beside is None:
        return translate(WHAT_A_LOG_PROVES)
    first, *rest = map(translate, beside.timeline.notes())
    shown = " ".join(rest[:MAX_NOTES])
    if len(rest) > MAX_NOTES:
        shown += tr(" And {count} more remarks.").format(count=len(rest) - MAX_NOTES)
    return f"{first}\n{shown}"


def findings(beside: LogBesideJournal | None) -> str:
    """Return what somebody should look into; empty if nothing is."""
    if beside is None:
        return ""
    lines = []
    if unexplained := beside.timeline.unexplained():
        lines.append(translate(unexplained))
    if not beside.journal.holds and beside.journal.breaks:
        broken = tr("The journal's chain is broken, so its side proves little: {words}")
        lines.append(broken.format(words=translate(beside.journal.breaks[0].words)))
    summary = beside.timeline.summary
    for one in summary.findings[:MAX_FINDINGS]:
        place = tr("{stream}, at {line}: {words}")
        stream = one.stream or tr("log without a name")
        lines.append(place.format(stream=stream, line=one.line, words=translate(one.words)))
    more = len(summary.findings[MAX_FINDINGS:]) + summary.more_findings
    if more:
        lines.append(tr("And {count} more gaps, repeats or restarts.").format(count=more))
    for stream, count in summary.passed_over:
        words = tr("{stream}: {count} entries are not events of an HSM and were passed over.")
        lines.append(words.format(stream=stream or tr("log without a name"), count=count))
    return "\n".join(lines)


def progress(reading: ReadingProgress) -> str:
    if not reading.total:
        return tr("{events} events read").format(events=reading.events)
    percent = 100 * reading.done // reading.total
    return tr("{percent} %, {events} events").format(percent=percent, events=reading.events)


def nothing_open(fetching: CommandLines) -> Panel:
    """Return what stands where no log is open: where a log comes from, and how."""
    panel, title = Panel("read"), tr("No log is open")
    words = tr(
        "The log shows what the HSMs did; the journal shows what this program did. Side by side"
        " they show what only one of them tells of."
    )
    way = tr(
        "A real cluster's logs are in CloudWatch Logs. Fetch them where AWS can be asked, and"
        " open the file here."
    )
    told = (Label(words, wrap=True), Label(way, role="muted", wrap=True))
    vbox(panel, Label(title, role="question"), *told, fetching, margin=24)
    set_accessible(panel, title, f"{words} {way}")
    return panel


def how_to_fetch(connection: Connection | None, set_up: str) -> Instruction:
    """Return the line that fetches the logs of the cluster that is connected.

    The one that was set up last is meant where it is reached in the same way.
    """
    with suppress(ValueError):  # none, of a newer version, or typed into the file
        known = parse(set_up)
        is_meant = connection in (None, known.connection) and not known.is_rehearsal
        if is_meant and known.cluster_id:
            return by_hand.fetch_logs(by_hand.AwsLocation(known.region), known.cluster_id)
    cluster = None if isinstance(connection, Embedded | None) else connection.cluster_id
    return by_hand.fetch_logs(by_hand.AwsLocation(), cluster or SOME_CLUSTER)


# --- The page ---

SCALE = 1000
LOOK_MS = 100
"""How often the window looks how far reading is; each look holds the reading up."""
DETAIL_PX, LEAST_TABLE_PX = 110, 220
RowFilter = tuple[str, frozenset[MatchKind]]
CompareLogs = Callable[[ProgressCallback, IsCancelled], LogBesideJournal | None]


class TimelinePage(QWidget):
    """Opens logs; shows what is in both, only here, only there."""

    said = Signal(str)

    def __init__(self, context: CoordinatorContext) -> None:
        super().__init__()
        self._context = context
        self.worker = Worker(self)
        self.beside: LogBesideJournal | None = None
        self._reading: ReadingProgress | None = None
        self._cancelled = threading.Event()
        self._filtering: RowFilter | None = None
        self.kinds: dict[MatchKind, QPushButton] = {}
        self.open = button(tr("Open log files..."), self.ask_files)
        self.folder = button(tr("Open a folder of logs..."), self.ask_folder)
        self.embedded = button(tr("Open the rehearsal's log"), self.read_embedded)
        words = tr("The HSM's log beside the journal")
        title = ElidedLabel(words, role="headline")
        line = FlowLayout(title, self.embedded, self.folder, self.open, apart=3)
        self.notes = MessagePanel("doubt")
        self.show_unexplained = button(tr("Show these events"), self._show_unexplained)
        self.findings = MessagePanel("doubt", acts=(self.show_unexplained,))
        self.trouble = MessageBar()
        self.bar, self.progress_words = progress_bar(tr("Reading the log")), Label(role="muted")
        self.stop = button(tr("Stop reading"), self.cancel)
        reading = hbox(self.bar, self.progress_words, self.stop, spacing=12, grows=0)
        self._progress, self._filters = widget_of(reading), self._filter_row()
        self.rows = TimelineRows(self)
        self.table = timeline_table(self.rows)
        self.both = DetailedTable(
            self.table,
            tr("All that is known of the chosen row"),
            lambda at: details(self.rows.row(self.rows.rows[at])),
            (DETAIL_PX, LEAST_TABLE_PX),
            is_fixed=True,
        )
        self.fetching = CommandLines(tr("Fetch the logs of the HSMs"))
        self.empty = nothing_open(self.fetching)
        above = (line, self.notes, self.findings, self.trouble, self._progress, self._filters)
        layout = vbox(self, *above, self.both, spacing=12, margin=24, grows=len(above))
        layout.addWidget(self.empty, 1, Qt.AlignmentFlag.AlignTop)
        self._look = Timer(self, LOOK_MS, self._render_progress)
        context.state_changed.connect(self._render_buttons)
        self._render()

    def _filter_row(self) -> QWidget:
        for kind in MatchKind:
            made = button("", self._filter)
            made.setCheckable(True)
            made.setToolTip(translate(KIND_WORDS[kind]))
            self.kinds[kind] = made
        words = tr("Filter: words of an event or entry, a user, a time")
        self.filter = FilterField(words, self._filter)
        self.shown = Label(role="muted")
        line = hbox(self.filter, self.shown, spacing=12, grows=0)
        return widget_of(vbox(None, FlowLayout(*self.kinds.values()), line))

    def ask_files(self) -> None:
        title = tr("Logs of the HSMs: text, or JSON of filter-log-events")
        if chosen := ask_files(self, title):
            self.read_files(chosen)

    def ask_folder(self) -> None:
        """Ask for a folder, such as CloudWatch's export to S3, and read all logs in it."""
        if chosen := ask_folder(self, tr("Folder with the logs of the HSMs")):
            self.read_files([chosen])

    def read_files(self, logs: Sequence[Path]) -> None:
        self._read(partial(compare_log_files, logs, self._context.places.journal_file))

    def read_embedded(self) -> None:
        connection, journal = self._context.connection, self._context.places.journal_file
        if isinstance(connection, Embedded):
            self._read(partial(compare_embedded_log, connection.state_file, journal))

    def cancel(self) -> None:
        self._cancelled.set()

    def _read(self, lay: CompareLogs) -> None:
        if self._reading:
            return
        self._cancelled = cancelled = threading.Event()
        self.trouble.show_trouble(None)
        self.beside, self._reading = None, ReadingProgress()
        self._render()
        self._look.start()
        self.worker.run(partial(lay, self._note, cancelled.is_set), self._take, self._fail)

    def _note(self, reading: ReadingProgress) -> None:
        """Note in the worker how far it is; the window looks at it now and then."""
        self._reading = reading

    def _take(self, beside: LogBesideJournal | None) -> None:
        self._end()
        self.beside = beside
        words = tr("Reading was stopped; nothing is shown")
        if beside:
            words = tr("{count} rows beside the journal").format(count=len(beside.timeline))
        self.said.emit(words)
        self._render()

    def _fail(self, error: ApproverError) -> None:
        self._end()
        self.trouble.show_trouble(error)
        self._render()

    def _end(self) -> None:
        self._look.stop()
        self._reading = None

    def _filter(self) -> None:
        """Filter in the worker; what is typed meanwhile is filtered for afterwards."""
        if self.beside is None or self._filtering:
            return
        beside, wanted = self.beside, self._wanted()
        self._filtering = wanted

        def done(numbers: Sequence[int]) -> None:
            self._filtering = None
            if beside is self.beside and wanted == self._wanted():
                self.trouble.show_trouble(None)
                self._show_rows(beside.timeline, numbers)
            else:
                self._filter()

        def failed(error: ApproverError) -> None:
            self._filtering = None  # what is typed next is filtered for again
            self.trouble.show_trouble(error)

        self.worker.run(lambda: beside.timeline.filter(*wanted), done, failed)

    def _show_unexplained(self) -> None:
        """Show what the journal knows nothing of, and nothing else."""
        for kind, one in self.kinds.items():
            one.setChecked(kind is MatchKind.ONLY_THERE)
        self.filter.clear()
        self._filter()
        self.table.setFocus()

    def _wanted(self) -> RowFilter:
        pressed = (kind for kind, one in self.kinds.items() if one.isChecked())
        return self.filter.text(), frozenset(pressed)

    def _render(self) -> None:
        beside = self.beside
        self._render_buttons()
        self._render_progress()
        self.notes.tell(notes(beside))
        self.findings.tell(findings(beside))
        self.show_unexplained.setVisible(bool(beside and beside.timeline.unexplained()))
        self.both.setVisible(beside is not None)
        self._filters.setVisible(beside is not None)
        self.empty.setVisible(beside is None and self._reading is None)
        self.rows.show_rows(None, ())
        if beside is None:
            return
        for kind, made in self.kinds.items():
            count = beside.timeline.counts.get(kind, 0)
            words = f"{kind_words(kind)}: {count}"
            made.setText(f" {words}")  # Qt leaves too little room between icon and text
            made.setVisible(bool(count) or made.isChecked())
        self._render_marks()
        self.table.setColumnHidden(LOG_OF, len(beside.timeline.offsets) == 1)
        self.table.fit()
        self._filter()

    def changeEvent(self, event: QEvent) -> None:
        super().changeEvent(event)
        if event.type() == QEvent.Type.PaletteChange:
            self._render_marks()

    def _render_marks(self) -> None:
        for kind, made in self.kinds.items():
            made.setIcon(mark(VERDICTS.get(kind)))

    def _render_buttons(self) -> None:
        connection, set_up = self._context.connection, self._context.settings.setup_target
        self.embedded.setVisible(isinstance(connection, Embedded))
        for way in (self.embedded, self.open, self.folder):
            way.setEnabled(self._reading is None)
        set_property(self.open, "role", "" if self.beside else "primary")
        self.fetching.show_instruction(how_to_fetch(connection, set_up))

    def _render_progress(self) -> None:
        reading = self._reading
        self._progress.setVisible(reading is not None)
        if reading:
            self.bar.setRange(0, SCALE if reading.total else 0)
            self.bar.setValue(SCALE * reading.done // (reading.total or 1))
            self.progress_words.show_text(progress(reading))

    def _show_rows(self, timeline: Timeline, numbers: Sequence[int]) -> None:
        self.rows.show_rows(timeline, numbers)
        words = tr("{shown} of {count} rows")
        self.shown.show_text(words.format(shown=len(numbers), count=len(timeline)))
