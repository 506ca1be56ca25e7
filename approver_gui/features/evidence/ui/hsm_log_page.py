# SPDX-License-Identifier: Apache-2.0
"""The page that compares the HSMs' audit logs with the journal.

Only the visible rows are built, because a log can have a million of them.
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
from approver_gui.features.evidence.hsm_log import (
    KIND_LABELS,
    WHAT_A_LOG_PROVES,
    IsCancelled,
    LogComparison,
    ProgressCallback,
    ReadingProgress,
    Timeline,
    TimelineRow,
    compare_embedded_log,
    compare_log_files,
)
from approver_gui.features.evidence.hsm_log_matching import MatchKind
from approver_gui.flows.cluster.aws_cli import AwsLocation, Instruction, fetch_logs
from approver_gui.flows.cluster.cluster_connection import Connection, Embedded
from approver_gui.flows.cluster.setup_target import parse
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, local_time, say, short_time
from approver_gui.ui.controls.blocks import Disclosure
from approver_gui.ui.controls.dialogs import ask_files, ask_folder
from approver_gui.ui.controls.fields import FilterField
from approver_gui.ui.controls.layouts import FlowLayout, hbox, vbox, widget_of
from approver_gui.ui.controls.panels import MessageBar, MessagePanel, Panel
from approver_gui.ui.controls.tables import (
    Column,
    DetailedTable,
    Table,
    TableModel,
    verdict_column,
)
from approver_gui.ui.controls.theme import mark, tr, translate
from approver_gui.ui.controls.widgets import (
    ElidedLabel,
    Label,
    button,
    progress_bar,
    set_accessible,
    set_property,
)
from approver_gui.ui.controls.worker import Timer, Worker
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.coordinator.fields import CommandLines
from approver_gui.ui.journal.texts import entry_text, event_text, facts_text

# --- Table ---

VERDICTS = {
    MatchKind.MATCHED: Verdict.GOOD,
    MatchKind.ONLY_HERE: Verdict.STOP,
    MatchKind.ONLY_THERE: Verdict.DOUBT,
}
LOG_OF = 3
"""The index of the column that shows the log stream."""
_WIDTHS = (28, 24, 30, 18, 30)
"""The column widths in characters. The last column takes the remaining space."""
_SHORT = {
    MatchKind.NOT_LOGGED: say("logging not expected"),
    MatchKind.NOT_COVERED: say("outside log period"),
}


class TimelineRows(TableModel[int]):
    """A table model for the timeline that stores only row numbers.

    The content of a row is looked up when the row is displayed.
    """

    def __init__(self, parent: QObject | None = None) -> None:
        self.row: Callable[[int], TimelineRow] = _no_row
        super().__init__(
            (
                verdict_column(
                    tr("Found in"),
                    lambda number: _match_text(self.row(number)),
                    lambda number: VERDICTS.get(self.row(number).kind),
                ),
                Column(tr("Time"), lambda number: _when(self.row(number))),
                Column(tr("Audit log event"), lambda number: _event(self.row(number))),
                Column(tr("Log stream"), lambda number: self.row(number).stream),
                Column(tr("Journal entry"), lambda number: _entry(self.row(number))),
            ),
            parent,
        )

    def show_rows(self, timeline: Timeline | None, numbers: Sequence[int]) -> None:
        # every column requests the same row
        self.row = lru_cache(1)(timeline.row) if timeline else _no_row
        self.set_rows(numbers)


def _no_row(_number: int) -> TimelineRow:
    raise AssertionError("rows cannot exist without a timeline")


def timeline_table(rows: TimelineRows) -> Table[int]:
    """Return the timeline table.

    Its column widths are not measured from the contents, so a million rows cost no more than
    ten.
    """
    table = Table(rows, tr("Audit log compared with the journal"), one_line=True)
    digit = table.fontMetrics().horizontalAdvance("0")
    table.need([digits * digit for digits in _WIDTHS])
    table.verticalHeader().setSectionResizeMode(QHeaderView.ResizeMode.Fixed)
    return table


def kind_label(kind: MatchKind) -> str:
    return translate(_SHORT.get(kind) or KIND_LABELS[kind])


def _match_text(row: TimelineRow) -> str:
    text = kind_label(row.kind)
    return tr("{kind} (ambiguous)").format(kind=text) if row.is_ambiguous else text


def details(row: TimelineRow) -> str:
    """Return all details of a row as multi-line text. The log text is untrusted."""
    lines = []
    if row.hsm_at and row.at:
        apart = f"{abs(row.hsm_at - row.at) / timedelta(seconds=1):.1f}"
        hsm_time = local_time(row.hsm_at)
        here = local_time(row.at)
        template = tr("HSM time {there}, journal time {here} ({ahead} s apart)")
        lines.append(template.format(there=hsm_time, here=here, ahead=apart))
    if row.raw:
        title = tr("Audit log ({stream}):").format(stream=row.stream or tr("no name"))
        lines += [title, _indented(row.raw)]
    if row.entry:
        title = tr("Journal entry {number}:").format(number=row.entry.number)
        lines += [title, _indented(entry_text(row.entry))]
    return "\n".join(lines)


def _indented(text: str) -> str:
    return "  " + text.replace("\n", "\n  ")


def _when(row: TimelineRow) -> str:
    return short_time(row.at) if row.at else tr("no time")


def _event(row: TimelineRow) -> str:
    if not row.raw:
        return ""
    by = tr("by {user}").format(user=row.by) if row.by else ""
    return " ".join(filter(None, (row.opcode or tr("unknown"), row.username, by)))


def _entry(row: TimelineRow) -> str:
    """Describe a journal entry without its ceremony's ID, which the details show."""
    if row.entry is None:
        return ""
    parts = event_text(row.entry.event), facts_text({**row.entry.facts, "ceremony": ""})
    return ": ".join(filter(None, parts))


# --- Notes and findings around the table ---

MAX_NOTES = 5
MAX_FINDINGS = 3
SOME_CLUSTER = "CLUSTER-ID"
"""The placeholder used in the command when the cluster ID is unknown."""


def notes(beside: LogComparison | None) -> str:
    """Return notes on what the comparison does and does not prove.

    The first note is always included.
    """
    if beside is None:
        return translate(WHAT_A_LOG_PROVES)
    secondary = _secondary_notes(beside)
    first, *rest = (translate(it) for it in beside.timeline.notes() if it not in secondary)
    return f"{first}\n{' '.join(rest)}".rstrip()


def _secondary_notes(comparison: LogComparison) -> Sequence[Sentence]:
    timeline = comparison.timeline
    return timeline.notes()[1:] if comparison.is_clean else timeline.clock_notes()


def _technical_details(comparison: LogComparison) -> str:
    secondary = _secondary_notes(comparison)
    shown = " ".join(map(translate, secondary[:MAX_NOTES]))
    if len(secondary) > MAX_NOTES:
        shown += tr(" And {count} more notes.").format(count=len(secondary) - MAX_NOTES)
    return shown


def findings(beside: LogComparison | None) -> str:
    """Return the findings that need investigation, or "" if there are none."""
    if beside is None:
        return ""
    lines = []
    if unexplained := beside.timeline.unexplained():
        lines.append(translate(unexplained))
    if count := beside.timeline.counts.get(MatchKind.ONLY_HERE):
        missing = tr(
            "Actions that are only in the journal: {count}. Check that you opened the logs of"
            " all HSMs."
        )
        lines.append(missing.format(count=count))
    if not beside.journal.holds and beside.journal.breaks:
        broken = tr(
            "The journal's hash chain is broken, so its entries are unreliable: {words}"
        )
        lines.append(broken.format(words=translate(beside.journal.breaks[0].message)))
    summary = beside.timeline.summary
    for finding in summary.findings[:MAX_FINDINGS]:
        place = tr("{stream}, at {line}: {words}")
        stream = finding.stream or tr("unnamed log")
        lines.append(
            place.format(stream=stream, line=finding.line, words=translate(finding.message))
        )
    more = len(summary.findings[MAX_FINDINGS:]) + summary.more_findings
    if more:
        lines.append(tr("And {count} more gaps, repeats or restarts.").format(count=more))
    for stream, count in summary.passed_over:
        template = tr("{stream}: {count} entries were skipped because they are not HSM events.")
        lines.append(template.format(stream=stream or tr("unnamed log"), count=count))
    return "\n".join(lines)


def progress(reading: ReadingProgress) -> str:
    if not reading.total:
        return tr("{events} events read").format(events=reading.events)
    percent = 100 * reading.done // reading.total
    return tr("{percent} %, {events} events").format(percent=percent, events=reading.events)


def nothing_open(fetching: CommandLines) -> Panel:
    """Return the panel that explains how to get a log, shown when none is open."""
    panel = Panel("read")
    title = tr("No log is open")
    intro = tr(
        "The audit log records what the HSMs did, and the journal records what Approver GUI"
        " did. Comparing them reveals events that appear in only one."
    )
    hint = tr(
        "A real cluster's audit logs are in CloudWatch Logs. Download them on a computer with"
        " AWS access, then open the file here."
    )
    labels = (Label(intro, wrap=True), Label(hint, role="muted", wrap=True))
    vbox(panel, Label(title, role="question"), *labels, fetching, margin=24)
    set_accessible(panel, title, f"{intro} {hint}")
    return panel


def how_to_fetch(connection: Connection | None, set_up: str) -> Instruction:
    """Return the command that downloads the connected cluster's audit logs.

    The region and cluster ID come from the most recent set-up if that set-up used the same
    connection, or if no cluster is connected.
    """
    with suppress(ValueError):  # missing, saved by a newer version, or edited by hand
        known = parse(set_up)
        is_meant = connection in (None, known.connection) and not known.is_rehearsal
        if is_meant and known.cluster_id:
            return fetch_logs(AwsLocation(known.region), known.cluster_id)
    cluster = None if isinstance(connection, Embedded | None) else connection.cluster_id
    return fetch_logs(AwsLocation(), cluster or SOME_CLUSTER)


# --- Page ---

SCALE = 1000
POLL_MS = 100
"""The interval between progress updates. Each update briefly delays the reading."""
DETAIL_PX = 110
LEAST_TABLE_PX = 220
type RowFilter = tuple[str, frozenset[MatchKind]]
type CompareLogs = Callable[[ProgressCallback, IsCancelled], LogComparison | None]


def _clean_result() -> str:
    return tr("The audit log and the journal agree for the period that both cover.")


class TimelinePage(QWidget):
    """A page that opens audit logs and compares them with the journal.

    It shows which events are in both, only in the journal, or only in the audit log.
    """

    status_changed = Signal(str)

    def __init__(self, context: CoordinatorContext) -> None:
        super().__init__()
        self._context = context
        self.worker = Worker(self)
        self.beside: LogComparison | None = None
        self._reading: ReadingProgress | None = None
        self._cancelled = threading.Event()
        self._filtering: RowFilter | None = None
        self.kinds: dict[MatchKind, QPushButton] = {}
        self.open = button(tr("Open log files..."), self.ask_files)
        self.folder = button(tr("Open log folder..."), self.ask_folder)
        self.embedded = button(tr("Open rehearsal log"), self.read_embedded)
        text = tr("Audit log compared with the journal")
        title = ElidedLabel(text, role="headline")
        line = FlowLayout(title, self.embedded, self.folder, self.open, apart=3)
        text = tr("The executor does not provide the audit log. Open the log's files instead.")
        self.executor_note = Label(text, role="muted", wrap=True)
        top = vbox(None, line, self.executor_note, spacing=4)
        self.notes = MessagePanel("note")
        self._secondary = Label(role="muted", wrap=True, focus=True)
        self.details = Disclosure(tr("Technical details"), self._secondary)
        self.show_unexplained = button(tr("Show these events"), self._show_unexplained)
        self.findings = MessagePanel("doubt", buttons=(self.show_unexplained,))
        self.message_bar = MessageBar()
        self.bar = progress_bar(tr("Reading the log"))
        self.progress_label = Label(role="muted")
        self.stop = button(tr("Stop reading"), self.cancel)
        reading = hbox(self.bar, self.progress_label, self.stop, spacing=12, grows=0)
        self._progress, self._filters = widget_of(reading), self._filter_row()
        self.rows = TimelineRows(self)
        self.table = timeline_table(self.rows)
        self.both = DetailedTable(
            self.table,
            tr("Details of the selected row"),
            lambda at: details(self.rows.row(self.rows.rows[at])),
            (DETAIL_PX, LEAST_TABLE_PX),
            is_fixed=True,
        )
        self.fetching = CommandLines(tr("Download the audit logs"))
        self.empty = nothing_open(self.fetching)
        above = (
            top,
            self.notes,
            self.findings,
            self.message_bar,
            self._progress,
            self._filters,
        )
        layout = vbox(self, *above, self.both, spacing=12, margin=24, grows=len(above))
        layout.addWidget(self.details)
        layout.addWidget(self.empty, 1, Qt.AlignmentFlag.AlignTop)
        self._progress_timer = Timer(self, POLL_MS, self._render_progress)
        context.state_changed.connect(self._render_buttons)
        self._render()

    def _filter_row(self) -> QWidget:
        for kind in MatchKind:
            toggle = button("", self._filter)
            toggle.setCheckable(True)
            toggle.setToolTip(translate(KIND_LABELS[kind]))
            self.kinds[kind] = toggle
        placeholder = tr("Filter by text, user or time")
        self.filter = FilterField(placeholder, self._filter)
        self.shown = Label(role="muted")
        line = hbox(self.filter, self.shown, spacing=12, grows=0)
        return widget_of(vbox(None, FlowLayout(*self.kinds.values()), line))

    def ask_files(self) -> None:
        title = tr("Open audit logs (text, or JSON from filter-log-events)")
        if chosen := ask_files(self, title):
            self.read_files(chosen)

    def ask_folder(self) -> None:
        """Ask for a folder, such as CloudWatch's export to S3, and read all logs in it."""
        if chosen := ask_folder(self, tr("Open a folder of audit logs")):
            self.read_files([chosen])

    def read_files(self, logs: Sequence[Path]) -> None:
        self._read(partial(compare_log_files, logs, self._context.places.journal_file))

    def read_embedded(self) -> None:
        connection = self._context.connection
        journal = self._context.places.journal_file
        if isinstance(connection, Embedded):
            self._read(partial(compare_embedded_log, connection.state_file, journal))

    def cancel(self) -> None:
        self._cancelled.set()

    def _read(self, compare: CompareLogs) -> None:
        if self._reading:
            return
        self._cancelled = cancelled = threading.Event()
        self.message_bar.show_error(None)
        self.beside, self._reading = None, ReadingProgress()
        self._render()
        self._progress_timer.start()
        self.worker.run(partial(compare, self._note, cancelled.is_set), self._take, self._fail)

    def _note(self, reading: ReadingProgress) -> None:
        """Store the progress from the worker thread, for the window to poll."""
        self._reading = reading

    def _take(self, comparison: LogComparison | None) -> None:
        self._end()
        self.beside = comparison
        message = tr("Reading was stopped, so no rows are shown")
        if comparison and comparison.is_clean:
            message = _clean_result()
        elif comparison:
            message = tr("{count} rows compared with the journal").format(
                count=len(comparison.timeline)
            )
        self._render()
        self.status_changed.emit(message)

    def _fail(self, error: ApproverError) -> None:
        self._end()
        self.message_bar.show_error(error)
        self._render()

    def _end(self) -> None:
        self._progress_timer.stop()
        self._reading = None

    def _filter(self) -> None:
        """Filter the rows in the worker, and repeat if the filter changes meanwhile."""
        if self.beside is None or self._filtering:
            return
        comparison = self.beside
        wanted = self._wanted()
        self._filtering = wanted

        def done(numbers: Sequence[int]) -> None:
            self._filtering = None
            if comparison is self.beside and wanted == self._wanted():
                self.message_bar.show_error(None)
                self._show_rows(comparison.timeline, numbers)
            else:
                self._filter()

        def failed(error: ApproverError) -> None:
            self._filtering = None  # let the next filter change try again
            self.message_bar.show_error(error)

        self.worker.run(lambda: comparison.timeline.filter(*wanted), done, failed)

    def _show_unexplained(self) -> None:
        """Show only the audit log events that have no journal entry."""
        for kind, toggle in self.kinds.items():
            toggle.setChecked(kind is MatchKind.ONLY_THERE)
        self.filter.clear()
        self._filter()
        self.table.setFocus()

    def _wanted(self) -> RowFilter:
        """Return the filter. Without one, entries that the HSM need not log are hidden."""
        text = self.filter.text()
        kinds = frozenset(kind for kind, toggle in self.kinds.items() if toggle.isChecked())
        if not kinds and not text.strip():
            kinds = frozenset(MatchKind) - {MatchKind.NOT_LOGGED}
        return text, kinds

    def _render(self) -> None:
        comparison = self.beside
        self._render_buttons()
        self._render_progress()
        if comparison and comparison.is_clean:
            self.notes.show_or_hide(notes(comparison), "note", _clean_result())
        else:
            self.notes.show_or_hide(notes(comparison), "doubt" if comparison else "note", "")
        self.details.setVisible(comparison is not None)
        self.findings.show_or_hide(findings(comparison))
        self.show_unexplained.setVisible(bool(comparison and comparison.timeline.unexplained()))
        self.both.setVisible(comparison is not None)
        self._filters.setVisible(comparison is not None)
        self.empty.setVisible(comparison is None and self._reading is None)
        self.rows.show_rows(None, ())
        if comparison is None:
            return
        self._secondary.show_text(_technical_details(comparison))
        for kind, toggle in self.kinds.items():
            count = comparison.timeline.counts.get(kind, 0)
            label = f"{kind_label(kind)}: {count}"
            toggle.setText(f" {label}")  # Qt leaves too little room between icon and text
            toggle.setVisible(bool(count) or toggle.isChecked())
        self._render_marks()
        self.table.setColumnHidden(LOG_OF, len(comparison.timeline.offsets) == 1)
        self.table.fit()
        self._filter()

    def changeEvent(self, event: QEvent) -> None:
        super().changeEvent(event)
        if event.type() == QEvent.Type.PaletteChange:
            self._render_marks()

    def _render_marks(self) -> None:
        for kind, toggle in self.kinds.items():
            toggle.setIcon(mark(VERDICTS.get(kind)))

    def _render_buttons(self) -> None:
        connection = self._context.connection
        set_up = self._context.settings.setup_target
        uses_executor = self._context.uses_executor
        self.executor_note.setVisible(uses_executor)
        self.embedded.setVisible(self._context.is_embedded)
        self.embedded.setEnabled(self._reading is None and not uses_executor)
        for control in (self.open, self.folder):
            control.setEnabled(self._reading is None)
        set_property(self.open, "role", "" if self.beside else "primary")
        self.fetching.show_instruction(how_to_fetch(connection, set_up))

    def _render_progress(self) -> None:
        reading = self._reading
        self._progress.setVisible(reading is not None)
        if reading:
            self.bar.setRange(0, SCALE if reading.total else 0)
            self.bar.setValue(SCALE * reading.done // (reading.total or 1))
            self.progress_label.show_text(progress(reading))

    def _show_rows(self, timeline: Timeline, numbers: Sequence[int]) -> None:
        self.rows.show_rows(timeline, numbers)
        template = tr("{shown} of {count} rows")
        self.shown.show_text(template.format(shown=len(numbers), count=len(timeline)))
