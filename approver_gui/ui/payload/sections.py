# SPDX-License-Identifier: Apache-2.0
"""Widgets for a payload's sections and its differences from the last approved payload.

A preview omits nothing, so it can be very large. Tables therefore format only their visible
cells. The selected row is shown in full below its table.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import zip_longest

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QSizePolicy, QWidget

from approver_gui.flows.approving.history_types import Comparison
from approver_gui.payloads.display import (
    TAB_WIDTH,
    escape_lines,
    grouped_account,
    unescaped_text,
)
from approver_gui.payloads.history.comparing import lists_no_content
from approver_gui.payloads.preview import (
    NOT_SHOWN,
    Field,
    PayloadPreview,
    PreviewSection,
    Value,
)
from approver_gui.text import local_time
from approver_gui.ui.controls.layouts import (
    FlowLayout,
    clear,
    grid,
    reading_order,
    set_tab_order,
    vbox,
    widget_of,
)
from approver_gui.ui.controls.page_stack import ScrollArea, scaled
from approver_gui.ui.controls.tables import Column, Table
from approver_gui.ui.controls.theme import tr, translate, window_text
from approver_gui.ui.controls.widgets import MAX_LABEL_CHARACTERS, Label, button, set_accessible
from approver_gui.ui.controls.worker import Timer
from approver_gui.ui.payload.paged_text import PagedText

VISIBLE_ROWS = 10
"""The height of a table or text, in rows. The rest scrolls."""
MAX_CELL_CHARACTERS, MAX_COLUMNS = 160, 16
"""The limits for a table's cell length and number of columns.

Longer values end in an ellipsis, and further columns are listed with the other fields.
"""
SECTIONS_PER_CLICK = 12
"""The number of preview sections added per click.

A file such as a certificate bundle can have thousands of sections.
"""
_SMALL_BYTES, _SMALL_SECTIONS, _SECTION_INTERVAL_MS = 16 * 1024, 6, 20
"""The size limits for building a preview at once, and the interval otherwise.

A larger preview is built one section at a time to keep the window responsive.
"""
_MAX_NOTE_LABELS = 4
_FIELDS_IN_CELL = 12
_MAX_FIELD_LABELS = 16
_SHORT_TEXT = MAX_LABEL_CHARACTERS
_CAPTION_WIDTH = 130

type Cells = Sequence[Value]


def cell_text(value: Value) -> str:
    """Return a cell's complete text in the user's language. The result is untrusted."""
    return unescaped_text(value, tr, local_time)


def shortened(text: str) -> str:
    return text if len(text) <= MAX_CELL_CHARACTERS else f"{text[:MAX_CELL_CHARACTERS]}\u2026"


def _one_line(value: Value) -> str:
    """Escape line feeds, so that one value cannot look like two fields."""
    return cell_text(value).replace("\n", window_text("\n"))


def fields_text(fields: Iterable[Cells]) -> str:
    """Return one line for each field, with a colon between its heading and its value."""
    return "\n".join(": ".join(map(_one_line, cells)) for cells in fields)


def cells_table(
    title: str,
    headings: Cells,
    lines: Sequence[Cells],
    whole: int = 0,
    other_fields: Sequence[Sequence[Field]] = (),
) -> Table[int]:
    """Build a table whose rows are indexes into ``lines``.

    Args:
        title: The accessible name.
        headings: The column headings, or none for labelled values.
        lines: The cells of each row.
        whole: The number of leading columns that shrink only after the others have.
        other_fields: Each row's remaining fields, which share a final column.
    """

    def cell(column: int, row: int) -> str:
        return shortened(cell_text(lines[row][column])) if column < len(lines[row]) else ""

    def remaining(row: int) -> str:
        end = MAX_COLUMNS + _FIELDS_IN_CELL
        fields = [*zip(headings[MAX_COLUMNS:end], lines[row][MAX_COLUMNS:end], strict=False)]
        count = max(0, len(lines[row]) - MAX_COLUMNS)
        if other_fields:
            fields += other_fields[row][:_FIELDS_IN_CELL]
            count += len(other_fields[row])
        texts = (
            f"{shortened(cell_text(path))}: {shortened(cell_text(text))}"
            for path, text in fields
        )
        # The count stays visible even if the column is too narrow for the fields.
        return shortened(f"({count}) " * (count > 1) + "; ".join(texts))

    count = len(headings) or len(lines[0])
    titles = [window_text(shortened(cell_text(heading))) for heading in headings[:MAX_COLUMNS]]
    titles = titles or [""] * min(count, MAX_COLUMNS)
    columns = [Column(heading, partial(cell, index)) for index, heading in enumerate(titles)]
    if other_fields or count > MAX_COLUMNS:
        columns.append(Column(tr("Other fields"), remaining))
    table = Table(columns, title, headings=bool(headings), most=VISIBLE_ROWS, one_line=True)
    table.whole = range(whole)
    table.setFrameShape(QFrame.Shape.NoFrame)
    table.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
    table.show_rows(range(len(lines)))
    table.verticalScrollBar().valueChanged.connect(table.widen_for_visible_rows)
    return table


class ExpandingTable(QWidget):
    """A table that shows the selected row's values in full below it."""

    def __init__(
        self,
        title: str,
        headings: Cells,
        lines: Sequence[Cells],
        whole: int = 0,
        other_fields: Sequence[Sequence[Field]] = (),
    ) -> None:
        super().__init__()
        self._headings = headings
        self._lines = lines
        self._other_fields = other_fields
        self.table = cells_table(title, headings, lines, whole, other_fields)
        self.detail: PagedText | None = None
        self._caption = Label(role="small", wrap=True)
        self._layout = vbox(self, self.table, self._caption, spacing=4)
        is_long = len(lines) > VISIBLE_ROWS
        self._caption.show_or_hide(
            tr("{count} rows").format(count=len(lines)) if is_long else ""
        )
        self.table.selectionModel().selectionChanged.connect(lambda *_rows: self._show_row())

    def _show_row(self) -> None:
        selected = self.table.selectionModel().selectedRows()
        if not selected:
            return
        row = selected[0].row()
        cells = self._lines[row]
        pairs: list[Cells] = [cells]
        if self._headings:
            pairs = [*zip_longest(self._headings, cells, fillvalue="")]
        if self._other_fields:
            pairs += self._other_fields[row]
        text = fields_text(pairs)
        if self.detail is None:
            self.detail = PagedText(tr("Selected row"), fixed=False)
            self._layout.addWidget(self.detail)
            set_tab_order([*reading_order(self._layout)])
        self.detail.set_visible_lines(min(len(pairs) + 1 + len(text) // 100, VISIBLE_ROWS))
        self.detail.show_text(text)
        caption = tr("Row {number} of {count}, in full:")
        self._caption.show_or_hide(caption.format(number=row + 1, count=len(self._lines)))


def parts_of(
    picture: PayloadPreview, start: int = 0, end: int | None = None
) -> Iterator[QWidget]:
    """Yield the widgets for the preview's sections from ``start`` to ``end``.

    If ``start`` is 0, the widgets for the preview's notes are yielded first.
    """
    if not start:
        yield from note_widgets(picture)
    for section in picture.parts[start:end]:
        yield from (_whole_section if picture.transaction else _section_widgets)(section)


def note_widgets(preview: PayloadPreview) -> Iterator[QWidget]:
    """Yield one label per preview note, or one paged view if the notes are many or long."""
    # The views have their own place for saying that the content is not shown.
    notes = [*dict.fromkeys(_one_line(note) for note in preview.notes if note != NOT_SHOWN)]
    if len(notes) > _MAX_NOTE_LABELS or any(len(note) > MAX_LABEL_CHARACTERS for note in notes):
        yield _paged(tr("Notes"), "\n".join(notes), fixed=False)
    else:
        yield from (Label(note, role="doubt", wrap=True) for note in notes)


def _section_widgets(section: PreviewSection) -> Iterator[QWidget]:
    title = translate(section.title)
    yield Label(title, role="strong", wrap=True)
    if section.rows:
        yield ExpandingTable(title, (), section.rows)
    if section.lines:
        whole = section.whole_columns
        other_fields = section.other_fields
        yield ExpandingTable(title, section.columns, section.lines, whole, other_fields)
    elif section.columns:
        yield ExpandingTable(title, (), [(heading,) for heading in section.columns])
    if section.text:
        yield _paged(title, section.text)
    if section.left_out:
        message = tr("and {count} more; see the raw content").format(count=section.left_out)
        yield Label(message, role="muted", wrap=True)


def _whole_section(section: PreviewSection) -> Iterator[QWidget]:
    """Yield a transaction's section as wrapped text, so that no address is ever shortened."""
    title = translate(section.title)
    yield Label(title, role="strong", wrap=True)
    others = section.other_fields or [()] * len(section.lines)
    records: list[Sequence[Cells]] = [section.rows] if section.rows else []
    for cells, fields in zip(section.lines, others, strict=True):
        records.append([*zip_longest(section.columns, cells, fillvalue=""), *fields])
    text = "\n\n".join(map(fields_text, records))
    if len(records) == 1 and len(records[0]) <= _MAX_FIELD_LABELS and len(text) <= _SHORT_TEXT:
        yield _field_labels(title, records[0])
    elif text:
        yield _paged(title, text, fixed=False)
    if section.text:
        yield _paged(title, section.text)


def _field_labels(title: str, fields: Sequence[Cells]) -> QWidget:
    rows = grid(12, 4)
    top = Qt.AlignmentFlag.AlignTop
    for row, (heading, value) in enumerate(fields):
        caption = Label(_one_line(heading), role="muted", wrap=True, focus=not row, align=top)
        if not row:  # one Tab stop announces the whole section
            set_accessible(caption, title, escape_lines(fields_text(fields)))
        caption.setFixedWidth(scaled(_CAPTION_WIDTH))
        rows.addWidget(caption, row, 0)
        rows.addWidget(Label(grouped_account(_one_line(value)), wrap=True, align=top), row, 1)
    rows.setContentsMargins(0, 0, 0, 0)
    return widget_of(rows)


def _paged(title: str, text: str, *, fixed: bool = True) -> PagedText:
    view = PagedText(title, fixed=fixed)
    start = text[: 100 * VISIBLE_ROWS].expandtabs(TAB_WIDTH)
    wrapped_lines = sum(1 + len(line) // 60 for line in start.split("\n"))
    view.set_visible_lines(min(wrapped_lines + 1, VISIBLE_ROWS + 2))
    view.show_text(text)
    return view


class SectionsView(QWidget):
    """A preview's sections, one below the other."""

    sections_added = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._preview: PayloadPreview | None = None
        self._shown = self._wanted = 0
        self._builder = Timer(self, _SECTION_INTERVAL_MS, lambda: self._add_sections(1))
        self.more = button("", self._show_more)
        self._content = vbox()
        vbox(self, self._content, FlowLayout(self.more))

    def show_sections(
        self,
        preview: PayloadPreview | None,
        sections: Sequence[PreviewSection],
        *,
        with_notes: bool = True,
    ) -> None:
        """Show some of a preview's sections, or nothing if the preview is None."""
        clear(self._content)
        self.more.hide()
        self._builder.stop()
        self._preview = None
        self._shown = 0
        if preview is None:
            return
        notes = preview.notes if with_notes else ()
        self._preview = replace(preview, parts=tuple(sections), notes=notes)
        self._wanted = min(len(sections), SECTIONS_PER_CLICK)
        if preview.size <= _SMALL_BYTES and len(sections) <= _SMALL_SECTIONS:
            self._add_sections(self._wanted)
        else:
            self._builder.start()

    @property
    def is_building(self) -> bool:
        """Whether sections are still being added."""
        return self._builder.isActive()

    def _show_more(self) -> None:
        count = len(self._preview.parts) if self._preview else 0
        self._wanted = min(count, self._shown + SECTIONS_PER_CLICK)
        self._builder.start()

    def _add_sections(self, count: int) -> None:
        if self._preview is None:
            return
        start, self._shown = self._shown, self._shown + count
        for widget in parts_of(self._preview, start, self._shown):
            self._content.addWidget(widget)
        self._builder.turn(on=self._shown < self._wanted)
        remaining = len(self._preview.parts) - self._wanted
        self.more.setText(tr("Show more sections ({count} left)").format(count=remaining))
        self.more.setVisible(remaining > 0)
        self.sections_added.emit()


class DifferencesView(QWidget):
    """A table of all differences from the last payload."""

    def __init__(self) -> None:
        super().__init__()
        self.setAccessibleName(tr("Changes since the last payload"))
        self._about = Label(role="muted", wrap=True)
        self._content = vbox()
        self.content_layout = vbox(None, self._about, self._content, grows=1)
        area = ScrollArea(self.content_layout)
        area.setObjectName("content")
        vbox(self, area)

    def show_comparison(self, compared: Comparison | None) -> None:
        clear(self._content)
        changes = compared.found if compared else ()
        self._about.show_text(comparison_message(compared) if compared and changes else "")
        if changes:
            lines = [(change.what, change.now, change.before) for change in changes]
            headings = (tr("Difference"), tr("This payload"), tr("Last payload"))
            view = ExpandingTable(headings[0], headings, lines)
            view.table.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Expanding)
            self._content.addWidget(view)


def comparison_message(compared: Comparison) -> str:
    """Return a message that names the earlier payload used for the comparison.

    If there is no such payload, the message says so.
    """
    last = compared.last
    if last is None and compared.has_own_entry:
        return tr(
            "Nothing to compare with. No other operation for this key had a similar payload."
        )
    if last is None:
        return tr(
            "Nothing to compare with. No similar payload has been approved for this key on"
            " this computer."
        )
    message = tr("Compared with {name}, which you approved for this key at {time}.")
    if not compared.found:
        message = tr(
            "This file is identical to {name}, which you approved for this key at {time}."
        )
    elif lists_no_content(compared.found):
        message = tr(
            "This file is not identical to {name}, which you approved for this key at {time},"
            " but no changed field or line can be listed."
        )
    return message.format(name=window_text(last.name), time=local_time(last.at))
