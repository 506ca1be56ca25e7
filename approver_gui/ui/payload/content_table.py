# SPDX-License-Identifier: Apache-2.0
"""The table that shows a payload's main list, such as its payments.

A correction's changed rows are listed first, then flagged ones. Each flagged payee has
one check box, which accepts the warnings of all their rows.

Only visible cells are formatted, so the table stays fast with 100,000 rows.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from functools import partial
from itertools import islice, product

from PySide6.QtCore import QAbstractTableModel, QEvent, QModelIndex, QPoint, Qt, Signal
from PySide6.QtGui import (
    QColor,
    QFont,
    QFontMetrics,
    QKeyEvent,
    QMouseEvent,
    QResizeEvent,
    QShowEvent,
)
from PySide6.QtWidgets import QAbstractItemView, QHeaderView, QMenu, QTableView

from approver_gui.payloads.history.payment_history import LastAmount, LastAmounts
from approver_gui.payloads.main_list import (
    MainList,
    RowMarks,
    describe_change,
    largest_changes_first,
    tick_groups,
    urgency_ranks,
)
from approver_gui.payloads.payment_rows import SAME_PAYMENT, RowChange, RowState
from approver_gui.payloads.payments import amounts
from approver_gui.payloads.preview import Payment, RowMark, Value
from approver_gui.text import say
from approver_gui.ui.controls.page_stack import font_scale, scaled
from approver_gui.ui.controls.tables import Index, share_width
from approver_gui.ui.controls.theme import colours, drawn, tr, translate, window_text
from approver_gui.ui.controls.widgets import plain_tip
from approver_gui.ui.payload.sections import MAX_COLUMNS, cell_text, shortened

_ROOT = QModelIndex()
_Role = Qt.ItemDataRole
_Align = Qt.AlignmentFlag
_PADDING = 22
_ICON_WIDTH = 26
_TICK_WIDTH = 34
_ROW_PADDING = 14
_ROWS_MEASURED = 40
_FIELDS_IN_CELL = 12
_LEAST_NAME, _LEAST_OPTIONAL, _LEAST_FINDINGS = 110, 130, 170
"""The minimum widths of the payee, an optional column and the findings, at the default size."""
_MUTED_KINDS = ("last", "date", "status", "optional")
_GROUP = re.compile(r"[^,]{1,4},?|,")
"""The pieces into which a word is broken if it is longer than a line."""
type _SortKey = tuple[int, Decimal, str]


@dataclass(frozen=True, slots=True)
class RowFlags:
    """The findings and previous amounts for the payments in a list, by payment number."""

    warnings: RowMarks = field(default_factory=dict)
    notes: RowMarks = field(default_factory=dict)
    needs_tick: frozenset[int] = frozenset()
    last_amounts: LastAmounts | None = None  # None if there is no history
    stops: RowMarks = field(default_factory=dict)
    # the differences from the file that this one corrects, in order; None if it corrects none
    changes: Mapping[int, RowChange] | None = None
    has_same: bool = (
        False  # whether the other payments are known to be the same as in that file
    )
    is_trusted: bool = False  # whether the approver has agreed to that file, and still does


@dataclass(frozen=True, slots=True)
class _ListColumn:
    """A column's heading, and the functions that format and sort a row's cell."""

    title: str
    text: Callable[[int], str]  # untrusted
    # "tick", "name", "account", "amount", "last", "date", "status", "optional" or "text"
    kind: str = "text"
    number: Callable[[int], Decimal | None] | None = None

    @property
    def alignment(self) -> Qt.AlignmentFlag:
        is_amount = self.kind in ("amount", "last")
        return _Align.AlignVCenter | (_Align.AlignRight if is_amount else _Align.AlignLeft)


def _joined(fields: Iterable[tuple[Value, Value]]) -> str:
    first = islice(fields, _FIELDS_IN_CELL)
    return "; ".join(f"{cell_text(name)}: {shortened(cell_text(text))}" for name, text in first)


def _wrapped(text: str, metrics: QFontMetrics, width: int) -> Iterator[str]:
    """Wrap text to a width in pixels and yield the lines. Only white space is changed."""
    line = ""
    for word in text.split():
        is_long = metrics.horizontalAdvance(word) > width
        for piece in _GROUP.findall(word) if is_long else (word,):
            if line and metrics.horizontalAdvance(line + piece) > width:
                yield line.rstrip()
                line = ""
            line += piece
        line += " "
    yield line.rstrip()


class ContentModel(QAbstractTableModel):
    """The filtered and sorted rows of a main list.

    ``rows`` maps each visible position to an index in the list.
    """

    ticks_changed = Signal()

    def __init__(self, entries: MainList, flags: RowFlags) -> None:
        super().__init__()
        self.entries = entries
        self.row_flags = flags
        self.ticked: set[int] = set()  # payment numbers
        to_accept = {number: flags.warnings.get(number, []) for number in flags.needs_tick}
        groups = tick_groups(entries.payments, to_accept) if to_accept else []
        self.groups = {group[0].number: group for group in groups}
        """The payments that each check box accepts, by the number of its own payment."""
        self._leaders = {it.number: group[0].number for group in groups for it in group}
        marked = {*flags.warnings, *flags.stops}
        self.flagged = {
            row
            for row, payment in enumerate(entries.payments if marked else ())
            if payment.number in marked
        }
        ranks = urgency_ranks(flags.warnings)
        self.urgent = {
            row: ranks[n] for row in self.flagged if (n := self.number(row)) in ranks
        }
        if entries.is_transaction:
            self.columns = self._transaction_columns()
        else:
            self.columns = self._payment_columns() if entries.payments else self._file_columns()
        self.text_widths: dict[int, int] = {}  # of a transaction's visible columns, which wrap
        self.is_stacked = False  # whether accounts and last amounts are on a second line
        self.findings_place: tuple[str, int] | None = None
        """The kind of the column in which findings wrap, and their width. None if they fit."""
        self._font = QFont()
        self._name_scale = 1.0
        self._search_texts: list[str] = []
        self._query = ""
        self._only_flagged = False
        self.has_file_order = not flags.last_amounts  # while no column is sorted
        self._sorted = self._unsorted_rows()
        self.rows = self._visible_rows()

    # --- Columns ---

    def _payment_columns(self) -> list[_ListColumn]:
        entries = self.entries
        flags = self.row_flags
        payments = self.entries.payments
        title = tr("Amount")
        if entries.currency:
            title = tr("Amount ({currency})").format(currency=shortened(entries.currency))

        def before(row: int) -> Decimal | None:
            return last.before if (last := self._usual(row)) else None

        def difference(row: int) -> Decimal | None:
            return last.now - last.before if (last := self._usual(row)) else None

        def last_time(row: int) -> str:
            return cell_text(entries.amount(row, before(row))) if self._last(row) else "\u2013"

        is_debit = all(payment.is_debit for payment in payments if payment.number > 0)
        columns = [_ListColumn("", lambda _row: "", "tick")] if flags.needs_tick else []
        columns += (
            _ListColumn(
                tr("Debtor") if is_debit else tr("Payee"),
                lambda row: cell_text(entries.payee(row)),
                "name",
            ),
            _ListColumn(tr("Account"), entries.account, "account"),
            _ListColumn(
                title,
                lambda row: cell_text(entries.amount(row, payments[row].amount)),
                "amount",
                lambda row: payments[row].amount,
            ),
        )
        if flags.last_amounts is not None:
            columns.append(_ListColumn(tr("Usual"), last_time, "last", before))
            if any(last.paid_on for last in flags.last_amounts.values()):
                columns.append(_ListColumn(tr("Last date"), self._last_paid, "date"))
            columns.append(_ListColumn(tr("Change"), self._status, "status", difference))
        elif flags.changes is not None:
            columns.append(_ListColumn(tr("Change"), self._status, "status"))
        elif flags.warnings or flags.notes:
            columns.append(_ListColumn(tr("Finding"), self._status, "status"))
        if any(payment.reference for payment in payments):
            columns.append(
                _ListColumn(tr("Reference"), lambda row: payments[row].reference, "optional")
            )
        further = _ListColumn(
            tr("Other fields"), lambda row: _joined(entries.further_fields(row)), "optional"
        )
        return [*columns, further]

    def _transaction_columns(self) -> list[_ListColumn]:
        entries = self.entries
        flags = self.row_flags
        columns = [_ListColumn("", lambda _row: "", "tick")] if flags.needs_tick else []
        columns += (
            _ListColumn(tr("Address"), entries.account, "account"),
            _ListColumn(
                tr("Amount"),
                lambda row: cell_text(entries.cells(row)[1]),
                "amount",
                lambda row: entries.payments[row].amount,
            ),
        )
        if self.flagged or flags.notes:
            columns.append(_ListColumn(tr("Finding"), self._status, "status"))
        return columns

    def _file_columns(self) -> list[_ListColumn]:
        entries = self.entries
        (section,) = self.entries.sections

        def text(column: int, row: int) -> str:
            cells = entries.cells(row)
            return cell_text(cells[column]) if column < len(cells) else ""

        def number(column: int, row: int) -> Decimal | None:
            written = amounts.parse(text(column, row))
            if written is None:
                return None
            return written.with_comma if written.with_point is None else written.with_point

        columns = [
            _ListColumn(
                cell_text(heading),
                partial(text, at),
                "account" if at < section.whole_columns else "text",
                partial(number, at),
            )
            for at, heading in enumerate(section.columns[:MAX_COLUMNS])
        ]
        count = len(columns)
        if section.other_fields or len(section.columns) > count:
            columns.append(
                _ListColumn(
                    tr("Other fields"), lambda row: _joined(entries.fields(row)[count:])
                )
            )
        return columns

    def number(self, row: int) -> int:
        """Return the number of a row's payment, or 0 if the row is not a payment."""
        return self.entries.payments[row].number if self.entries.payments else 0

    def marks(self, row: int) -> list[RowMark]:
        """Return a row's stops, the warnings that it or its check box covers, and its notes."""
        number = self.number(row)
        flags = self.row_flags
        covered = [payment.number for payment in self.groups.get(number, ())] or [number]
        warnings = {id(it.message): it for n in covered for it in flags.warnings.get(n, ())}
        kinds = flags.stops.get(number, ()), warnings.values(), flags.notes.get(number, ())
        return [
            mark for marks in kinds for mark in sorted(marks, key=lambda it: not it.is_urgent)
        ]

    def _group(self, row: int) -> Sequence[Payment]:
        return self.groups.get(self._leaders.get(self.number(row), 0), ())

    def _total(self, row: int) -> str:
        """Describe the total of a flagged payee, or return "" if they have one payment."""
        last = self._last(row)
        group = self._group(row)
        if last and row in self.flagged and last.payments > 1:
            count = last.payments
            total = last.now
        elif len(group) > 1 and len({payment.currency for payment in group}) == 1:
            paid = [it.amount for it in group if it.amount and it.amount > 0]
            count = len(paid)
            total = amounts.total(paid)
        else:
            return ""
        text = tr("{amount} in {payments} payments")
        amount = cell_text(self.entries.amount(row, total))
        return text.format(amount=amount, payments=count) if count > 1 else ""

    def _last(self, row: int) -> LastAmount | None:
        return (self.row_flags.last_amounts or {}).get(self.number(row))

    def _usual(self, row: int) -> LastAmount | None:
        """Return a row's totals, with the usual total in place of the last one."""
        last = self._last(row)
        return last._replace(before=last.usual) if last and last.usual is not None else last

    def _last_paid(self, row: int) -> str:
        """Return the last date, except next to "Same payment": that reads as a duplicate."""
        last = self._last(row)
        is_same = self.row_flags.has_same and not self._change(row)
        return last.paid_on.isoformat() if last and last.paid_on and not is_same else ""

    def earlier_fields(self, row: int) -> list[tuple[Value, Value]]:
        """Return the headings and values for the earlier payments to a row's payee."""
        last = self._last(row)
        usual = self._usual(row)
        if last is None or usual is None:
            return []
        fields: list[tuple[Value, Value]] = [
            (tr("Usual amount"), self.entries.amount(row, usual.before)),
            (tr("Last amount"), self.entries.amount(row, last.before)),
        ]
        return (
            [*fields, (tr("Last date"), last.paid_on.isoformat())] if last.paid_on else fields
        )

    def _change(self, row: int) -> RowChange | None:
        return (self.row_flags.changes or {}).get(self.number(row))

    def _is_settled(self, row: int) -> bool:
        """Return whether the approver has already agreed to a payment, in an earlier file."""
        flags = self.row_flags
        is_same = flags.has_same and flags.is_trusted and not self._change(row)
        return is_same and row not in self.flagged

    def _status(self, row: int) -> str:
        labels = dict.fromkeys(mark.label for mark in self.marks(row))
        total = self._total(row) if labels else ""
        if change := self._change(row):
            if change.state is RowState.ACCOUNT:  # Its own label says more.
                labels.pop(say("Account changed"), None)
            labels[change.label] = None
        elif self.row_flags.has_same:
            labels[SAME_PAYMENT] = None
        if labels:
            text = ", ".join(map(translate, labels))
            return f"{text} ({total})" if total else text
        has_history = self.row_flags.last_amounts is not None
        return translate(describe_change(self._usual(row))) if has_history else ""

    # --- Filtering and sorting ---

    def set_filter(self, query: str, *, only_flagged: bool) -> None:
        if (wanted := (_searchable(query), only_flagged)) != (self._query, self._only_flagged):
            self._query, self._only_flagged = wanted
            self._update_rows()

    def sort(self, column: int, order: Qt.SortOrder = Qt.SortOrder.AscendingOrder) -> None:
        """Sort by a column, or restore the default order if it is -1.

        Changed and flagged rows always stay first, starting with those that have a check box.
        """
        self._sorted = self._unsorted_rows() if column < 0 else range(len(self.entries))
        if column >= 0:
            is_reversed = order is Qt.SortOrder.DescendingOrder
            key = partial(self._sort_key, self.columns[column])
            self._sorted = sorted(self._sorted, key=key, reverse=is_reversed)
        self._update_rows()

    def _unsorted_rows(self) -> Sequence[int]:
        rows = self._rows_in_default_order()
        if changes := self.row_flags.changes:
            ranks = {number: rank for rank, number in enumerate(changes)}
            return sorted(rows, key=lambda row: ranks.get(self.number(row), len(ranks)))
        return rows

    def _rows_in_default_order(self) -> Sequence[int]:
        if self.has_file_order or not self.entries.payments:
            return range(len(self.entries))
        return largest_changes_first(self.entries.payments, self.row_flags.last_amounts or {})

    def _sort_key(self, column: _ListColumn, row: int) -> _SortKey:
        if column.kind == "tick":
            return self.number(row) in self.ticked, Decimal(), ""
        number = column.number(row) if column.number else None
        return (
            (1, Decimal(), column.text(row).casefold()) if number is None else (0, number, "")
        )

    def _update_rows(self) -> None:
        self.beginResetModel()
        self.rows = self._visible_rows()
        self.endResetModel()

    def _visible_rows(self) -> Sequence[int]:
        rows = self._sorted
        flagged = self.flagged
        if self._query:
            self.index_rows(len(self.entries))
            rows = [row for row in rows if self._query in self._search_texts[row]]
        changes = self.row_flags.changes
        if not (flagged or changes):
            return rows
        first = [row for row in rows if row in flagged]
        first.sort(key=lambda row: (row not in self.urgent, self.urgent.get(row, 0)))
        first.sort(key=lambda row: self._leaders.get(n := self.number(row), n) != n)
        if not self._only_flagged:
            first += (row for row in rows if row not in flagged)
        if changes:
            first.sort(key=lambda row: self.number(row) not in changes)
        if stops := self.row_flags.stops:
            first.sort(key=lambda row: self.number(row) not in stops)
        return first

    def index_rows(self, count: int) -> bool:
        """Prepare more rows for searching, and return whether all rows are prepared."""
        entries = self.entries
        start = len(self._search_texts)
        for row in range(start, min(start + count, len(entries))):
            texts = [cell_text(value) for _heading, value in entries.fields(row)]
            if entries.payments:
                texts.append(f"{entries.payments[row].amount or ''}")
                texts += (translate(mark.label) for mark in self.marks(row))
            self._search_texts.append(_searchable("\0".join(texts)))
        return len(self._search_texts) == len(entries)

    # --- Ticks ---

    def toggle(self, position: int) -> bool:
        """Tick or untick a visible row. Returns False if the row needs no tick."""
        number = self.number(self.rows[position])
        if number not in self.groups:
            return False
        self.ticked ^= {payment.number for payment in self.groups[number]}
        self.dataChanged.emit(self.index(position, 0), self.index(position, 0))
        self.ticks_changed.emit()
        return True

    # --- Qt's interface ---

    def set_font(self, font: QFont, name_scale: float = 1.0) -> None:
        """Set the font. Its size in the name column is multiplied by ``name_scale``."""
        self._font = QFont(font)
        self._name_scale = name_scale

    def font_of(self, row: int, column: _ListColumn) -> QFont:
        font = QFont(self._font)
        if column.kind == "name" and self._name_scale < 1:
            font.setPointSizeF(font.pointSizeF() * self._name_scale)
        if column.kind in ("account", "amount", "last"):
            font.setFeature(QFont.Tag("tnum"), 1)
        is_marked = row in self.flagged or self._change(row)
        if is_marked and column.kind in ("name", "amount", "status"):
            font.setWeight(QFont.Weight.DemiBold)
        if row in self.urgent and column.kind == "account":
            font.setWeight(QFont.Weight.DemiBold)
        return font

    def shown(self, position: int, column: int) -> str:
        text = self.columns[column].text(self.rows[position])
        return window_text(text if self.entries.is_transaction else shortened(text))

    def lines(self, position: int, column: int) -> list[str]:
        """Return the lines of text to draw in a cell.

        In a narrow table with two lines per row, the second line can show the next column's
        value.
        """
        if column in self.text_widths:
            return self._wrapped_lines(position, column)
        lines = [self.shown(position, column)]
        row = self.rows[position]
        kind = self.columns[column].kind if self.is_stacked else ""
        if kind == "name":
            lines.append(self.shown(position, column + 1))
        elif kind == "amount" and self._last(row):
            last = self.shown(position, column + 1)
            if last != lines[0]:
                lines.append(tr("usually {amount}").format(amount=last))
        elif kind == "status":
            lines = self.findings(row)
        if self.findings_place and self.findings_place[0] == kind:
            metrics = QFontMetrics(self.font_of(row, self.columns[column]))
            width = self.findings_place[1]
            wrapped = [
                line for text in self.findings(row) for line in _wrapped(text, metrics, width)
            ]
            return wrapped if kind == "status" else [*lines, *filter(None, wrapped)]
        return lines

    def findings(self, row: int) -> list[str]:
        """Return a row's findings or change, and its last payment date if it has one."""
        texts = [window_text(self._status(row))]
        if day := self._last_paid(row):
            texts.append(tr("last on {day}").format(day=day))
        return texts

    def _wrapped_lines(self, position: int, column: int) -> list[str]:
        """Return the wrapped lines of a cell in a transaction's table.

        If there is no space for an amount column, the amount is shown below the address.
        """
        shown = self.columns[column]
        texts = [self.shown(position, column)]
        if shown.kind == "account" and column + 1 not in self.text_widths:
            texts.append(self.shown(position, column + 1))
        metrics = QFontMetrics(self.font_of(self.rows[position], shown))
        width = self.text_widths[column]
        return [line for text in texts for line in _wrapped(text, metrics, width)]

    def rowCount(self, parent: Index = _ROOT) -> int:
        return 0 if parent.isValid() else len(self.rows)

    def columnCount(self, parent: Index = _ROOT) -> int:
        return 0 if parent.isValid() else len(self.columns)

    def data(self, index: Index, role: int = _Role.DisplayRole) -> object:
        if not index.isValid():
            return None
        row, column = self.rows[index.row()], self.columns[index.column()]
        match role:
            case _Role.DisplayRole:
                return "\n".join(self.lines(index.row(), index.column()))
            case _Role.ToolTipRole | _Role.AccessibleDescriptionRole:
                text = " ".join(translate(mark.message) for mark in self.marks(row)[:3])
                if row in self.urgent:
                    text = tr("Urgent: {warning}").format(warning=text)
                is_tip = role == _Role.ToolTipRole
                if is_tip and (column.kind not in ("status", "tick") or not text):
                    text = self.shown(index.row(), index.column())
                return plain_tip(text) if is_tip else text
            case _Role.TextAlignmentRole | _Role.FontRole:
                return self.font_of(row, column) if role == _Role.FontRole else column.alignment
            case _Role.CheckStateRole | _Role.AccessibleTextRole if column.kind == "tick":
                return self._tick(self.number(row), role)
            case _:
                return self._decoration(row, column.kind, role)

    def _tick(self, number: int, role: int) -> object:
        """Return the state or accessible name of a payment's check box, if it has one."""
        if number not in self.groups:
            return None
        if role == _Role.AccessibleTextRole:
            return tr("Accept payment {number}").format(number=number)
        return Qt.CheckState.Checked if number in self.ticked else Qt.CheckState.Unchecked

    def _decoration(self, row: int, kind: str, role: int) -> object:  # noqa: PLR0911
        """Return a cell's colour or icon."""
        is_flagged = row in self.flagged
        is_status = kind == "status"
        is_stopped = self.number(row) in self.row_flags.stops
        match role:
            case _Role.BackgroundRole if is_stopped:
                return QColor(colours().stop_back)
            case _Role.ForegroundRole if is_stopped and is_status:
                return QColor(colours().stop)
            case _Role.DecorationRole if is_stopped and is_status:
                return drawn("stop", colours().stop)
            case _Role.BackgroundRole if is_flagged:
                return QColor(colours().doubt_back)
            case _Role.ForegroundRole if is_status and not is_flagged and self._change(row):
                return None
            case _Role.ForegroundRole if kind in _MUTED_KINDS or self._is_settled(row):
                return QColor(colours().doubt if is_flagged and is_status else colours().muted)
            case _Role.DecorationRole if is_status and is_flagged:
                return drawn("urgent" if row in self.urgent else "doubt", colours().doubt)
            case _Role.DecorationRole if is_status and self.number(row) in self.row_flags.notes:
                return drawn("note", colours().muted)
            case _:
                return None

    def headerData(
        self, section: int, orientation: Qt.Orientation, role: int = _Role.DisplayRole
    ) -> object:
        if orientation is Qt.Orientation.Horizontal and role == _Role.DisplayRole:
            return window_text(shortened(self.columns[section].title))
        if orientation is Qt.Orientation.Horizontal and role == _Role.TextAlignmentRole:
            return self.columns[section].alignment
        return None


def _searchable(text: str) -> str:
    """Normalise a text so that a search ignores case and the spaces in an IBAN."""
    return text.casefold().replace(" ", "")


class ContentTable(QTableView):
    """A full-height table. Accounts, amounts and findings are never shortened to fit."""

    def __init__(self, name: str, model: ContentModel) -> None:
        super().__init__(showGrid=False, wordWrap=False, cornerButtonEnabled=False)
        self.setObjectName("content")
        self.rows = model
        model.setParent(self)
        self.setModel(model)
        self.setAccessibleName(name)
        self.setTabKeyNavigation(False)
        self.setSelectionBehavior(QAbstractItemView.SelectionBehavior.SelectRows)
        self.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.setHorizontalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
        if model.entries.is_transaction:  # a wrapped row can be taller than the table
            self.setVerticalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
            self.horizontalHeader().setStretchLastSection(True)
        self.verticalHeader().hide()
        self.verticalHeader().setSectionResizeMode(QHeaderView.ResizeMode.Fixed)
        self.verticalHeader().setDefaultSectionSize(self.fontMetrics().height() + _ROW_PADDING)
        header = self.horizontalHeader()
        header.setHighlightSections(False)
        header.setMinimumSectionSize(_TICK_WIDTH)
        header.setSectionsClickable(True)
        header.setSortIndicatorClearable(True)
        header.setSortIndicator(-1, Qt.SortOrder.AscendingOrder)
        header.sortIndicatorChanged.connect(self._sort)
        self.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
        self.customContextMenuRequested.connect(self._open_menu)
        self._needed = [0] * len(model.columns)
        self._measured: set[int] = set()  # the rows that ``_needed`` covers
        self._measured_font = ""
        self.verticalScrollBar().valueChanged.connect(lambda _value: self._measure())
        self._find_longest()
        model.modelReset.connect(self._find_longest)
        model.modelReset.connect(self._measure)

    def _find_longest(self) -> None:
        """Find a transaction's longest address, so that rows do not grow while scrolling."""
        model = self.rows
        payments = self.rows.entries.payments
        rows = model.rows if model.entries.is_transaction else ()
        lengths = [len(payments[row].payee.account) for row in rows]
        self._longest = (lengths.index(max(lengths)),) if lengths else ()

    def _sort(self, column: int, order: Qt.SortOrder) -> None:
        self.horizontalHeader().setSortIndicatorShown(column >= 0)
        self.rows.sort(column, order)

    def _unsort(self, *, has_file_order: bool) -> None:
        self.rows.has_file_order = has_file_order
        self.horizontalHeader().setSortIndicator(-1, Qt.SortOrder.AscendingOrder)
        self.rows.sort(-1)

    def _open_menu(self, place: QPoint) -> None:
        """Offer sorting in a menu, so that it also works from the keyboard."""
        menu = QMenu(self)
        header = self.horizontalHeader()
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        ascending = Qt.SortOrder.AscendingOrder
        descending = Qt.SortOrder.DescendingOrder
        menu.addAction(tr("Original order"), partial(self._unsort, has_file_order=True))
        if self.rows.row_flags.last_amounts:
            menu.addAction(
                tr("Largest changes first"), partial(self._unsort, has_file_order=False)
            )
        orders = menu.addMenu(tr("Sort by"))
        for at, column in enumerate(self.rows.columns):
            if column.title:
                title = window_text(shortened(column.title)).replace("&", "&&")
                order = descending if column.kind in ("amount", "last") else ascending
                orders.addAction(title, partial(header.setSortIndicator, at, order))
        menu.popup(self.viewport().mapToGlobal(place))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        position = self.currentIndex().row()
        if event.key() != Qt.Key.Key_Space or position < 0:
            super().keyPressEvent(event)
        elif not event.isAutoRepeat():
            self.selectRow(position)
            self.rows.toggle(position)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        index = self.indexAt(event.position().toPoint())
        super().mousePressEvent(event)
        is_tick = index.isValid() and self.rows.columns[index.column()].kind == "tick"
        if is_tick and event.button() is Qt.MouseButton.LeftButton:
            self.rows.toggle(index.row())

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._measure()

    def changeEvent(self, event: QEvent) -> None:
        super().changeEvent(event)
        if event.type() == QEvent.Type.FontChange and self.isVisible():
            self._measure()

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        if self.font().key() != self._measured_font:
            self._measure()

    def _measure(self) -> None:
        """Widen the columns for the rows that are visible now."""
        model = self.rows
        first = max(self.rowAt(0), 0)
        model.set_font(self.font())
        positions = range(first, min(first + _ROWS_MEASURED, len(model.rows)))
        if (font := self.font().key()) != self._measured_font:
            self._measured_font, self._measured = font, set()
            self._needed = [0] * len(model.columns)
        new = [position for position in positions if model.rows[position] not in self._measured]
        self._measured.update(model.rows[position] for position in new)
        for at, column in enumerate(model.columns):
            widths = [self.fontMetrics().horizontalAdvance(shortened(column.title))]
            texts = {(model.shown(position, at), model.rows[position]) for position in new}
            for text, row in sorted(texts, key=lambda item: len(item[0]))[-4:]:
                width = QFontMetrics(model.font_of(row, column)).horizontalAdvance(text)
                widths.append(width + _ICON_WIDTH * (column.kind == "status"))
            is_empty = column.kind == "optional" and not any(text for text, _row in texts)
            needed = 0 if is_empty else max(widths) + _PADDING
            self._needed[at] = max(self._needed[at], needed)
            if column.kind == "tick":
                self._needed[at] = scaled(_TICK_WIDTH)
        if model.entries.is_transaction:
            self._fit_transaction(positions)
        else:
            width = self.viewport().width()
            self._fit()
            self._fit_heights(positions)
            if self.viewport().width() != width:  # the scroll bar appeared or disappeared
                self._fit()
                self._fit_heights(positions)

    def _fit_transaction(self, positions: range) -> None:
        """Set the column widths, and wrap addresses and amounts that do not fit on one line."""
        model = self.rows
        widths = dict(enumerate(self._needed))
        at = {column.kind: index for index, column in enumerate(model.columns)}
        address = at["account"]
        amount = at["amount"]
        status = at.get("status", -1)
        # The scroll bar's width is always reserved, because taller rows could make it appear.
        available = self.contentsRect().width() - self.verticalScrollBar().sizeHint().width()
        if status in widths and sum(widths.values()) > available:  # one word on each line
            bold = self.font()
            bold.setWeight(QFont.Weight.DemiBold)
            metrics = QFontMetrics(bold)
            words = {word for row in positions for word in model.shown(row, status).split()}
            widest = max(map(metrics.horizontalAdvance, words), default=0)
            widths[status] = widest + _ICON_WIDTH + _PADDING
        if sum(widths.values()) - widths[address] * 2 // 5 > available:
            del widths[amount]  # the address would need more than two lines next to it
        widths[address] = max(
            widths[address] + available - sum(widths.values()), scaled(_LEAST_NAME)
        )
        model.text_widths = {
            index: width - _PADDING - _ICON_WIDTH * (index == status)
            for index, width in widths.items()
            if index != at.get("tick")
        }
        for index in range(len(model.columns)):
            self.setColumnHidden(index, index not in widths)
            self.setColumnWidth(index, widths.get(index, 0))
        cells = product((*positions, *self._longest), model.text_widths)
        lines = max((len(model.lines(*cell)) for cell in cells), default=1)
        height = self.fontMetrics().lineSpacing() * lines + _ROW_PADDING
        self.verticalHeader().setDefaultSectionSize(height)
        self.viewport().update()

    def _fit(self) -> None:
        """Set the column widths. Optional columns are shown only if there is space for them."""
        kinds = [column.kind for column in self.rows.columns]
        widths = {at: self._needed[at] for at, kind in enumerate(kinds) if kind != "optional"}
        available = self.viewport().width()
        # The scroll bar is ignored here, because taller rows could make it appear.
        full_width = self.width() - self.verticalScrollBar().sizeHint().width()
        self._stack("name" in kinds and sum(widths.values()) > full_width)
        flexible = [at for at in widths if kinds[at] in ("name", "text")]
        least = scaled(_LEAST_NAME)
        self.rows.findings_place = None
        if self.rows.is_stacked:
            name = kinds.index("name")
            least = widths.pop(name + 1) + _PADDING  # the account is bold in a flagged row
            widths[name] = max(widths[name], least)
            if "last" in kinds:
                last = kinds.index("last")
                prefix = self.fontMetrics().horizontalAdvance(
                    tr("usually {amount}").format(amount=" ")
                )
                widths[last - 1] = max(widths[last - 1], widths.pop(last) + prefix)
            if "date" in kinds:
                status = kinds.index("status")
                prefix = self.fontMetrics().horizontalAdvance(
                    tr("last on {day}").format(day="")
                )
                widths[status] = max(widths[status], widths.pop(status - 1) + prefix)
            # Reduce enlarged text in the name column, so that amounts are not cut off.
            others = sum(widths[at] for at in widths if kinds[at] in ("tick", "amount"))
            scale = (available - others - _PADDING) / (least - _PADDING)
            scale = min(max(scale, 1 / font_scale()), 1.0)
            self.rows.set_font(self.font(), scale)
            least = int((least - _PADDING) * scale) + _PADDING
            if "status" in kinds:
                self._place_findings(widths, kinds.index("status"), full_width - others, least)
        fixed = sum(width for at, width in widths.items() if at not in flexible)
        shares = share_width([widths[at] for at in flexible], available - fixed)
        for at, share in zip(flexible, shares, strict=True):
            widths[at] = max(share, min(widths[at], least))
        spare = available - sum(widths.values())
        for at, kind in enumerate(kinds):
            needed = self._needed[at]
            if kind == "optional" and 0 < min(needed, scaled(_LEAST_OPTIONAL)) <= spare:
                widths[at] = min(needed, spare)
                spare -= widths[at]
        growing = [at for at in widths if kinds[at] != "tick"]
        for at in range(len(kinds)):
            self.setColumnHidden(at, at not in widths)
            if at in widths:
                self.setColumnWidth(
                    at, widths[at] + max(spare, 0) // len(growing) * (at in growing)
                )

    def _place_findings(
        self, widths: dict[int, int], status: int, available: int, least: int
    ) -> None:
        """Wrap findings that do not fit, or move them below the payee if space is very short.

        ``available`` is the width for both columns, and ``least`` is the payee's minimum.
        """
        left = available - 2 * self.frameWidth() - least
        if widths[status] <= left:
            return
        if left >= scaled(_LEAST_FINDINGS):
            widths[status] = left
            self.rows.findings_place = ("status", left - _ICON_WIDTH - _PADDING)
        else:
            del widths[status]
            self.rows.findings_place = ("name", max(left, 0) + least - _PADDING)

    def _fit_heights(self, positions: range) -> None:
        """Make each of the given rows as tall as its wrapped findings."""
        model = self.rows
        usual = self.verticalHeader().defaultSectionSize()
        kind = model.findings_place[0] if model.findings_place else ""
        columns = [at for at, column in enumerate(model.columns) if column.kind == kind]
        if columns:  # a wrapped row can be taller than the table
            self.setVerticalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
        for position in positions:
            lines = max((len(model.lines(position, at)) for at in columns), default=0)
            height = self.fontMetrics().lineSpacing() * lines + _ROW_PADDING
            self.setRowHeight(position, max(height, usual))

    def _stack(self, is_stacked: bool) -> None:
        """Give each payment one line, or two in a narrow table."""
        self.rows.is_stacked = is_stacked
        height = self.fontMetrics().height() * (1 + is_stacked) + _ROW_PADDING
        if height != self.verticalHeader().defaultSectionSize():
            self.verticalHeader().setDefaultSectionSize(height)
