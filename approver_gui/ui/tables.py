# SPDX-License-Identifier: Apache-2.0
"""Tables: rows behind a model, columns as functions of a row, filter, order and export."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Generic, TypeVar

from PySide6.QtCore import (
    QAbstractTableModel,
    QItemSelectionModel,
    QLocale,
    QModelIndex,
    QObject,
    QPersistentModelIndex,
    QPoint,
    QRect,
    QSize,
    Qt,
    Signal,
    SignalInstance,
)
from PySide6.QtGui import (
    QAction,
    QColor,
    QFont,
    QFontMetrics,
    QIcon,
    QKeySequence,
    QResizeEvent,
)
from PySide6.QtWidgets import (
    QAbstractItemView,
    QHeaderView,
    QMenu,
    QPlainTextEdit,
    QSizePolicy,
    QSplitter,
    QTableView,
    QWidget,
)

from approver_gui.flows.files import guarded, spreadsheet, write_file
from approver_gui.signing.checks import Finding, Verdict
from approver_gui.text import safe_text
from approver_gui.tokens.findings import sort_by_severity
from approver_gui.ui.dialogs import ask_new_file
from approver_gui.ui.fields import AT_A_GLANCE, FilterField
from approver_gui.ui.layouts import hbox
from approver_gui.ui.page_stack import scaled
from approver_gui.ui.panels import MessageBar
from approver_gui.ui.theme import (
    MARK_PX,
    colour_of,
    drawn,
    fixed_font,
    mark,
    mark_colour,
    tr,
    translate,
)
from approver_gui.ui.widgets import (
    LEFT,
    MAX_LABEL_CHARACTERS,
    Label,
    button,
    button_words,
    copy_text,
    plain_tip,
    set_property,
    text_view,
)
from approver_gui.ui.worker import Worker

R = TypeVar("R")
Index = QModelIndex | QPersistentModelIndex
_NOWHERE = QModelIndex()
MAX_ROWS_MEASURED = 100
"""How many rows are looked at to find a column's width."""
LONGEST_MEASURED = 5
"""How many of the longest texts are measured: the one with most letters need not be widest."""
APART, ICON_PX = 24, 20
"""Pixels between the texts of two columns, and for a mark before one."""
NARROWEST = 56
"""Pixels that a column keeps where a table has little room, for usual letters."""


@dataclass(frozen=True, slots=True)
class Column(Generic[R]):
    """One column: its heading, what a row shows in it, and how."""

    title: str
    text: Callable[[R], str]  # made safe here
    colour: Callable[[R], str] | None = None
    icon: Callable[[R], QIcon] | None = None
    font: QFont | None = None


def verdict_column(
    title: str, text: Callable[[R], str], verdict: Callable[[R], Verdict | None]
) -> Column[R]:
    """Return a column in the colour, and with the mark, of each row's verdict."""
    return Column(
        title, text, lambda row: mark_colour(verdict(row)), lambda row: mark(verdict(row))
    )


class TableModel(QAbstractTableModel, Generic[R]):
    """Rows of frozen values, shown through columns."""

    def __init__(self, columns: Sequence[Column[R]], parent: QObject | None = None) -> None:
        super().__init__(parent)
        self.columns = tuple(columns)
        self.rows: Sequence[R] = ()
        # A view asks for the same cells again and again while it finds its sizes.
        self._texts: dict[tuple[int, int], str] = {}

    def set_rows(self, rows: Sequence[R]) -> None:
        self.beginResetModel()
        self.rows = rows
        self._texts.clear()
        self.endResetModel()

    def add_rows(self, rows: Sequence[R]) -> None:
        if len(rows) > len(self.rows):
            self.beginInsertRows(_NOWHERE, len(self.rows), len(rows) - 1)
            self.rows = rows
            self.endInsertRows()

    def texts(self, rows: Sequence[R]) -> list[tuple[str, ...]]:
        """Return what the columns show of some rows, untrusted; also in a worker."""
        return [tuple(column.text(row) for column in self.columns) for row in rows]

    def rowCount(self, parent: Index = _NOWHERE) -> int:
        return 0 if parent.isValid() else len(self.rows)

    def columnCount(self, parent: Index = _NOWHERE) -> int:
        return 0 if parent.isValid() else len(self.columns)

    def data(self, index: Index, role: int = Qt.ItemDataRole.DisplayRole) -> object:
        column = self.columns[index.column()]
        match role if index.isValid() else None:
            case Qt.ItemDataRole.DisplayRole | Qt.ItemDataRole.ToolTipRole:
                text = self.shown(index.row(), index.column())
                return text if role == Qt.ItemDataRole.DisplayRole else plain_tip(text)
            case Qt.ItemDataRole.ForegroundRole if column.colour:
                return QColor(column.colour(self.rows[index.row()]))
            case Qt.ItemDataRole.DecorationRole if column.icon:
                return column.icon(self.rows[index.row()])
            case Qt.ItemDataRole.FontRole:
                return column.font
            case Qt.ItemDataRole.TextAlignmentRole:
                return LEFT
            case _:
                return None

    def shown(self, row: int, column: int) -> str:
        place = (row, column)
        if place not in self._texts:
            text = self.columns[column].text(self.rows[row])
            self._texts[place] = safe_text(text, MAX_LABEL_CHARACTERS)
        return self._texts[place]

    def headerData(
        self, section: int, orientation: Qt.Orientation, role: int = Qt.ItemDataRole.DisplayRole
    ) -> object:
        if orientation is Qt.Orientation.Horizontal and role == Qt.ItemDataRole.DisplayRole:
            return self.columns[section].title
        return None


ROWS_FITTED = 24
"""So many rows are as high as their words; a tool tip has what is cut in those below."""
LEAST_ROW, HIGHEST_ROW = 24, 1000
BESIDE, ABOVE_AND_BELOW = 12, 8
"""Pixels around the words of a row."""
FRAME = 4


class Table(QTableView, Generic[R]):
    """Rows in columns that fit into its width: the widest ones end in dots first.

    ``row`` is each one's height in pixels. Where the table ``wraps``, the last column has
    sentences, rows are as high as they need, and the ``fewest`` are always in sight. With
    ``most`` it is as high as its rows, up to so many. With ``one_line`` no cell has two.
    """

    def __init__(
        self,
        rows: Sequence[Column[R]] | TableModel[R],
        name: str,
        *,
        headings: bool = True,
        row: int = 0,
        fewest: int = 0,
        most: int = 0,
        wraps: bool = False,
        one_line: bool = False,
    ) -> None:
        super().__init__(showGrid=False, wordWrap=not one_line, cornerButtonEnabled=False)
        self.rows = rows if isinstance(rows, TableModel) else TableModel(rows, self)
        self._fewest, self._most, self._wraps = fewest, most, wraps
        self._needed: Sequence[int] = ()
        self._heights: Sequence[int] = ()
        self._room = self._count = 0
        self._is_cut = False  # even the narrowest columns have no room, and a bar scrolls them
        self.spare: Sequence[int] = ()  # columns left out without room, the first one first
        self.whole = 0  # so many of the first columns are cut last
        self.setModel(self.rows)
        self.setAccessibleName(name)
        self.setIconSize(QSize(MARK_PX, MARK_PX))
        self.setTabKeyNavigation(False)
        self.setSelectionBehavior(QAbstractItemView.SelectionBehavior.SelectRows)
        self.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.setHorizontalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
        self.setVerticalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
        lines, header = self.verticalHeader(), self.horizontalHeader()
        lines.hide()
        header.setVisible(headings)
        header.setHighlightSections(False)
        header.setDefaultAlignment(Qt.AlignmentFlag.AlignLeft)
        header.setSectionResizeMode(QHeaderView.ResizeMode.ResizeToContents)
        header.setResizeContentsPrecision(MAX_ROWS_MEASURED)
        header.setStretchLastSection(True)
        if wraps:
            # Words go on in the next line: a bar would only come and go while rows are fitted.
            self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
            lines.setMinimumSectionSize(LEAST_ROW)
            header.sectionResized.connect(self._on_resized)
        if row or wraps or most:
            height = LEAST_ROW if wraps else self.fontMetrics().height() + ABOVE_AND_BELOW
            lines.setDefaultSectionSize(row or height)
        if most:
            self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)

    # --- width ---

    @property
    def whole_width(self) -> int:
        return sum(self._needed)

    def show_rows(self, rows: Sequence[R]) -> None:
        self.rows.set_rows(rows)
        self.fit_to(rows)

    def fit_to(self, rows: Sequence[R]) -> None:
        """Give columns and table the size that these rows need, also those not seen now.

        Qt would ask for every role of every cell, which takes long for a table of thousands.
        """
        needed = self._widths_for(rows)
        self._count = len(rows)
        self.need(needed)
        if self._wraps:
            self._fit_rows(self.columnWidth(len(needed) - 1))

    def widen_for_visible_rows(self) -> None:
        """Widen columns for the rows in view; ``fit_to`` measures only the first rows."""
        first = max(self.rowAt(0), 0)
        visible = self._widths_for(self.rows.rows[first : first + self._most + 1])
        needed = [*map(max, self._needed, visible)]
        if needed != self._needed:
            self.need(needed)

    def _widths_for(self, rows: Sequence[R]) -> list[int]:
        header, letters = self.horizontalHeader(), self.fontMetrics()
        texts = self.rows.texts(rows[: ROWS_FITTED if self._wraps else MAX_ROWS_MEASURED])
        needed = []
        for at, column in enumerate(self.rows.columns):
            longest = sorted((cells[at] for cells in texts), key=len)[-LONGEST_MEASURED:]
            measure = QFontMetrics(column.font) if column.font else letters
            shown = (safe_text(text, MAX_LABEL_CHARACTERS) for text in longest)
            width = max((measure.horizontalAdvance(text) for text in shown), default=0)
            width += ICON_PX * (column.icon is not None)
            needed.append(max(width + APART, header.sectionSizeHint(at)))
        return needed

    def need(self, widths: Sequence[int]) -> None:
        self._needed = widths
        self.horizontalHeader().setSectionResizeMode(QHeaderView.ResizeMode.Interactive)
        self.fit()

    def current(self) -> R | None:
        at = self.currentIndex().row()
        return self.rows.rows[at] if at >= 0 else None

    def on_row_changed(self, act: Callable[[], None]) -> None:
        self.selectionModel().currentRowChanged.connect(lambda *_rows: act())

    def choose(self, at: int) -> None:
        """Make a row the current one, and select it alone."""
        flags = QItemSelectionModel.SelectionFlag
        row = self.rows.index(at, 0)
        self.selectionModel().setCurrentIndex(row, flags.ClearAndSelect | flags.Rows)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._room = event.size().width()
        self.fit()

    def fit(self) -> None:
        room, needed = self._room, dict(enumerate(self._needed))
        for at in self.spare if needed else ():
            self.setColumnHidden(at, sum(needed.values()) > room)
            if self.isColumnHidden(at):
                del needed[at]
        seen = [at for at in needed if not self.isColumnHidden(at)]
        first = [needed[at] for at in seen if at < self.whole]
        others = [needed[at] for at in seen if at >= self.whole]
        widths = share_width(first, room - scaled(NARROWEST) * len(others))
        widths += share_width(others, room - sum(widths))
        for at, width in zip(seen, widths, strict=True):
            self.setColumnWidth(at, width)
        self._is_cut = sum(widths) > room > 0
        self.updateGeometry()

    # --- height ---

    def _on_resized(self, at: int, _before: int, now: int) -> None:
        if at == self.rows.columnCount() - 1:  # which itself still tells its width of before
            self._fit_rows(now)

    def _fit_rows(self, width: int) -> None:
        letters, words = self.fontMetrics(), self.rows.columnCount() - 1
        room = QRect(0, 0, width - BESIDE, HIGHEST_ROW)
        heights = []
        for at in range(min(self.rows.rowCount(), max(ROWS_FITTED, self._fewest, self._most))):
            text = self.rows.shown(at, words)
            height = letters.boundingRect(room, Qt.TextFlag.TextWordWrap, text).height()
            heights.append(max(height + ABOVE_AND_BELOW, LEAST_ROW))
            self.setRowHeight(at, heights[-1])
        self._heights = heights
        if self._fewest:
            least = max(sum(heights[: self._fewest]), 2 * LEAST_ROW)
            self.setMinimumHeight(least + FRAME)
        self.updateGeometry()

    def sizeHint(self) -> QSize:
        hint = super().sizeHint()
        if self._most:
            header, count = self.horizontalHeader(), min(self._count, self._most)
            rows = count * self.verticalHeader().defaultSectionSize()
            height = sum(self._heights[:count]) if self._wraps else rows
            height += 0 if header.isHidden() else header.sizeHint().height()
            height += self._is_cut * self.horizontalScrollBar().sizeHint().height()
            hint.setHeight(height + FRAME)
        return hint

    def minimumSizeHint(self) -> QSize:
        hint = super().minimumSizeHint()
        return QSize(hint.width(), self.sizeHint().height()) if self._most else hint


def share_width(needed: Sequence[int], room: int) -> list[int]:
    """Return widths that fit into the room: the widest give way, down to what all keep."""
    most, left = max(needed, default=0), room
    for at, width in enumerate(sorted(needed)):
        if width * (len(needed) - at) > left:  # this one and all wider ones share the rest
            most = left // (len(needed) - at)
            break
        left -= width
    return [min(one, max(most, scaled(NARROWEST))) for one in needed]


class FindingsTable(Table[Finding]):
    """What checks found, the worst first."""

    def __init__(self, *, fewest: int = 0, most: int = 0) -> None:
        columns: Sequence[Column[Finding]] = (
            Column(
                tr("verdict"),
                lambda one: translate(one.word),
                colour=lambda one: colour_of(one.mark),
                icon=lambda one: drawn(one.mark, colour_of(one.mark)),
            ),
            Column(tr("check"), lambda one: one.check_id, font=fixed_font()),
            Column(tr("what was found"), lambda one: translate(one.words)),
        )
        name = tr("Checks")
        super().__init__(columns, name, headings=False, fewest=fewest, most=most, wraps=True)

    def show_findings(self, findings: Sequence[Finding]) -> None:
        self.show_rows(sort_by_severity(findings))


# --- which rows are seen, and in which order ---

MAX_FILTER_CHARACTERS = 200
_NUMBERS = re.compile(r"(?<=0x)[0-9a-f]{1,99}|[0-9]{1,99}")


@dataclass(frozen=True, slots=True)
class TableFilter:
    """What a person asked for."""

    text: str = ""  # rows have every word of it; capital and small letters are the same
    column: int | None = None  # by which they are sorted; None for the order they came in
    falls: bool = False  # whether the last comes first

    def places(self, texts: Sequence[Sequence[str]]) -> Sequence[int]:
        """Return the places of the rows to be seen, in order; ``texts`` has what each shows."""
        words = self.text[:MAX_FILTER_CHARACTERS].casefold().split()
        found: Sequence[int] = range(len(texts))
        if words:
            whole = ["\n".join(cells).casefold() for cells in texts]
            found = [at for at in found if all(word in whole[at] for word in words)]
        column = self.column
        if column is None:
            return found
        return sorted(found, key=lambda at: _by_number(texts[at][column]), reverse=self.falls)


def _by_number(text: str) -> str:
    """Return what sorts ``key 9`` before ``key 10``.

    It is one text: Python compares those fast, and lets no other thread run meanwhile.
    """
    return _NUMBERS.sub(_long_last, text.casefold())


def _long_last(digits: re.Match[str]) -> str:
    value = digits[0].lstrip("0")
    return f"{len(value):02}{value}"


# --- all that a row says, below its table ---

MAX_DETAIL_CHARACTERS = 4_000


class DetailedTable(QSplitter):
    """A table, and below it what ``words`` says of the chosen row, once one was chosen.

    ``sizes`` are pixels: of the detail, and of both at least.
    """

    def __init__(
        self,
        table: Table[R],
        name: str,
        words: Callable[[int], str],
        sizes: tuple[int, int],
        *,
        is_fixed: bool = False,
    ) -> None:
        super().__init__(Qt.Orientation.Vertical)
        self._table, self._name, self._words = table, name, words
        self._height, self._is_fixed = sizes[0], is_fixed
        self.detail: QPlainTextEdit | None = None
        self.setChildrenCollapsible(False)
        self.addWidget(table)
        self.setMinimumHeight(scaled(sizes[1]))
        # What the row would like to have is no reason to scroll the whole page.
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Ignored)
        table.on_row_changed(self._show)
        table.rows.modelReset.connect(self._hide)

    def _made(self) -> QPlainTextEdit:
        detail = text_view(self._name)
        set_property(detail, "fixed", value=self._is_fixed)
        self.addWidget(detail)
        self.setStretchFactor(0, 1)
        room = self.height()
        height = min(self._height, room // 2)  # in a low window, the row must still be seen
        self.setSizes([room - height, height])
        return detail

    def _show(self) -> None:
        current = self._table.currentIndex()
        words = self._words(current.row()) if current.isValid() else ""
        if not words:
            self._hide()
            return
        lines = (safe_text(line, MAX_DETAIL_CHARACTERS) for line in words.split("\n"))
        self.detail = self.detail or self._made()
        self.detail.setPlainText("\n".join(lines))
        self.detail.show()
        self.refresh()
        self._table.scrollTo(current)  # the detail may have taken its room

    def _hide(self) -> None:
        if self.detail:
            self.detail.clear()
            self.detail.hide()


# --- the line above a table ---

FILTER_PX = 260


class TableToolBar(QWidget, Generic[R]):
    """Finds, sorts, copies and exports the rows of a table, which are put there by it alone.

    ``name`` is that of the proposed file, without its ending.
    """

    arranged = Signal()  # other rows are in the table, or the same ones in another order
    said = Signal(str)
    failed = Signal(object)

    def __init__(self, table: Table[R], name: str) -> None:
        super().__init__()
        self._table, self._model, self._name = table, table.rows, name
        self.rows: Sequence[R] = ()  # also those that are not seen
        self._texts: list[tuple[str, ...]] | None = None
        self._is_arranging = False
        self._worker = Worker(self)
        title = tr("Filter of the list: {name}").format(name=table.accessibleName())
        self.filter = FilterField(tr("Filter"), self._arrange, title)
        self.filter.setMaximumWidth(scaled(FILTER_PX))
        self.count = Label(role="muted")
        self.export_button = button(tr("Save as CSV..."), self.export)
        self.setLayout(hbox(self.filter, self.count, None, self.export_button, grows=0))
        header = table.horizontalHeader()
        header.setSectionsClickable(True)
        header.setSortIndicatorShown(True)
        header.setSortIndicatorClearable(True)
        header.setSortIndicator(-1, Qt.SortOrder.AscendingOrder)
        header.sortIndicatorChanged.connect(lambda _column, _order: self._arrange())
        self._copying = QAction(tr("Copy rows"), table)
        self._copying.setShortcut(QKeySequence(QKeySequence.StandardKey.Copy))
        self._copying.setShortcutContext(Qt.ShortcutContext.WidgetShortcut)
        self._copying.triggered.connect(self.copy_rows)
        table.addAction(self._copying)
        table.setSelectionMode(QAbstractItemView.SelectionMode.ExtendedSelection)
        table.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
        table.customContextMenuRequested.connect(self._open_menu)
        self._render()

    def report_to(self, said: SignalInstance, trouble: MessageBar) -> None:
        self.said.connect(said)
        self.failed.connect(trouble.show_trouble)

    def reselect(self, ident_of: Callable[[R], str], chosen: str) -> str:
        """Choose the row of an id, or the first where it is not seen; return whose it is."""
        idents = [*map(ident_of, self._model.rows)]
        if chosen not in idents:
            chosen = idents[0] if idents else ""
        if idents:
            self._table.choose(idents.index(chosen))
        return chosen

    def show_rows(self, rows: Sequence[R]) -> None:
        """Take other rows; filter and order stay as they are."""
        self.rows, self._texts = rows, None
        self._arrange()

    def _wanted(self) -> TableFilter:
        header, text = self._table.horizontalHeader(), " ".join(self.filter.text().split())
        column = header.sortIndicatorSection()
        if not 0 <= column < self._model.columnCount():
            return TableFilter(text)
        falls = header.sortIndicatorOrder() is Qt.SortOrder.DescendingOrder
        return TableFilter(text, column, falls=falls)

    def _arrange(self) -> None:
        wanted, rows, known = self._wanted(), self.rows, self._texts
        if wanted == TableFilter():
            self._show(rows)
            return
        if self._is_arranging:
            return
        self._is_arranging = True

        def job() -> tuple[list[tuple[str, ...]], Sequence[R]]:
            texts = known or self._model.texts(rows)
            return texts, [rows[at] for at in wanted.places(texts)]

        def done(answer: tuple[list[tuple[str, ...]], Sequence[R]]) -> None:
            self._is_arranging = False
            if rows is self.rows:
                self._texts = answer[0]
            if rows is self.rows and wanted == self._wanted():
                self._show(answer[1])
            else:
                self._arrange()

        self._worker.run(job, done, self.failed.emit)

    def _show(self, rows: Sequence[R]) -> None:
        self._model.set_rows(rows)
        self._render()
        self.arranged.emit()

    def _render(self) -> None:
        shown, count = len(self._model.rows), len(self.rows)
        self.filter.setVisible(count > AT_A_GLANCE or bool(self.filter.text()))
        words = tr("{shown} of {count}").format(shown=shown, count=count)
        self.count.show_text(words if shown < count else str(count))
        self.count.setVisible(count > AT_A_GLANCE)
        self.export_button.setEnabled(bool(shown))

    def copy_rows(self) -> None:
        places = sorted(index.row() for index in self._table.selectionModel().selectedRows())
        rows = self._model.texts([self._model.rows[at] for at in places])
        if rows:
            text = "\n".join("\t".join(map(guarded, cells)) for cells in rows)
            copy_text(text, self._table)

    def export(self) -> None:
        path = ask_new_file(self, tr("Where the list goes"), f"{self._name}.csv")
        if path is None:
            return
        rows, titles = self._model.rows, [column.title for column in self._model.columns]
        written = tr("The list was written to {path}").format(path=path)
        self._worker.run(
            lambda: write_file(path, spreadsheet(titles, self._model.texts(rows), separator())),
            lambda _none: self.said.emit(written),
            self.failed.emit,
        )

    def _open_menu(self, place: QPoint) -> None:
        index = self._table.indexAt(place)
        if not index.isValid():
            index = self._table.currentIndex()
        place = self._table.viewport().mapToGlobal(place)
        self.menu(index.row(), index.column()).popup(place)

    def menu(self, at: int, column: int) -> QMenu:
        """Return what can be done with the list, and with the cell at a row, -1 for none."""
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        if at >= 0:
            (cells,) = self._model.texts([self._model.rows[at]])
            if text := cells[column]:
                words = tr("Copy {text}").format(text=button_words(text))
                menu.addAction(words, lambda: copy_text(text, self._table))
            menu.addAction(self._copying)
        menu.addAction(tr("Select all")).triggered.connect(self._table.selectAll)
        menu.addAction(self.export_button.text()).triggered.connect(self.export)
        # What a click on a heading does is there for the keyboard, too.
        header, rises = self._table.horizontalHeader(), Qt.SortOrder.AscendingOrder
        orders = menu.addMenu(tr("Sort by"))
        titles = [tr("as it came"), *(column.title for column in self._model.columns)]
        for place, title in enumerate(titles, -1):
            orders.addAction(title, partial(header.setSortIndicator, place, rises))
        return menu


def separator() -> str:
    """Return what parts cells in the lists of this machine's spreadsheets."""
    return ";" if QLocale.system().decimalPoint() == "," else ","
