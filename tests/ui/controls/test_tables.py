# SPDX-License-Identifier: Apache-2.0
"""Tests for sizing, searching, sorting, copying and exporting tables."""

import csv
from io import StringIO
from pathlib import Path
from threading import current_thread, main_thread

import pytest
from PySide6.QtCore import QModelIndex, QObject, Qt
from PySide6.QtGui import QColor, QIcon, QPixmap
from PySide6.QtTest import QAbstractItemModelTester, QTest
from PySide6.QtWidgets import QAbstractItemView, QApplication, QWidget

from approver_gui.errors import FileAccessError
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.tables import (
    LEAST_ROW,
    ROWS_FITTED,
    Column,
    Table,
    TableFilter,
    TableModel,
    TableToolBar,
    separator,
)
from approver_gui.ui.controls.theme import fixed_font
from approver_gui.ui.controls.worker import Worker
from tests.ui.base_driver import BaseDriver

HERE = Qt.ItemDataRole

# --- Table model ---


@pytest.fixture
def model(qapp) -> TableModel[tuple[str, int]]:
    mark = QPixmap(4, 4)
    size = Column("size", lambda r: str(r[1]), lambda _r: "#123456", lambda _r: QIcon(mark))
    sized = Column(size.title, size.text, size.colour, size.icon, fixed_font())
    return TableModel((Column("name", lambda r: r[0]), sized))


def test_model_renders_escaped_cells_through_column_definitions(model):
    tester = QAbstractItemModelTester(model)
    model.set_rows([("<b>\u202ea\n</b>", 1)])
    model.add_rows([("<b>\u202ea\n</b>", 1), ("b", 2)])
    assert (model.rowCount(), model.columnCount(), tester.model()) == (2, 2, model)
    plain, cell = model.index(0, 0), model.index(1, 1)
    assert model.data(plain) == "<b>\\u{202e}a\\u{a}</b>"
    tip = model.data(plain, HERE.ToolTipRole)
    assert tip == "<qt>&lt;b&gt;\\u{202e}a\\u{a}&lt;/b&gt;</qt>"
    for role in (HERE.ForegroundRole, HERE.DecorationRole, HERE.FontRole, HERE.EditRole):
        assert model.data(plain, role) is None
    assert model.data(cell) == "2"
    assert model.data(cell, HERE.ForegroundRole) == QColor("#123456")
    assert not model.data(cell, HERE.DecorationRole).isNull()
    assert model.data(cell, HERE.FontRole) == fixed_font()
    assert model.data(cell, HERE.TextAlignmentRole) & Qt.AlignmentFlag.AlignLeft
    assert model.data(QModelIndex()) is None
    assert model.rowCount(cell) == model.columnCount(cell) == 0
    across = Qt.Orientation.Horizontal
    assert model.headerData(1, across) == "size"
    assert model.headerData(0, Qt.Orientation.Vertical) is None
    assert model.headerData(0, across, HERE.FontRole) is None


# --- Column and row sizes ---

LONG = "The signature does not count: the registered key does not verify it. Ask again. " * 3


def test_narrow_table_keeps_its_leading_columns_at_full_width(model, show):
    view = show(Table(model, "People", headings=False))
    assert view.accessibleName() == "People"
    assert view.selectionBehavior() is QAbstractItemView.SelectionBehavior.SelectRows
    assert not view.tabKeyNavigation()
    assert view.horizontalHeader().isHidden()
    view.whole = (0,)
    view.resize(400, 200)
    view.need([300, 300])
    assert view.columnWidth(0) == 300
    assert view.columnWidth(1) < 100


def test_wrapping_rows_grow_as_table_narrows(show, qtbot):
    columns = (Column("no.", lambda _row: "1"), Column("words", lambda row: row))
    table = show(Table(columns, "Events", headings=False, fewest=2, wraps=True))
    table.resize(600, 300)
    table.show_rows(["short", LONG])
    qtbot.waitUntil(lambda: table.rowHeight(1) > LEAST_ROW)
    wide = table.rowHeight(1)
    table.resize(300, 300)
    qtbot.waitUntil(lambda: table.rowHeight(1) > wide)
    assert table.rowHeight(0) == LEAST_ROW
    table.show_rows(["one", "two", "three"])
    assert 2 * LEAST_ROW <= table.minimumHeight() < 3 * LEAST_ROW
    table.show_rows([LONG] * 1000)  # only the first rows are measured
    assert table.rowHeight(ROWS_FITTED - 1) > LEAST_ROW == table.rowHeight(ROWS_FITTED)


# --- Filtering and sorting ---

TEXTS = (("key 10", "0x2b"), ("Key 9", "0x100"), ("seal", "0x9"), ("key 09b", "0x0a"))
TIE, LONG_NUMBER = (("a", "1"), ("a", "0")), (("9" * 5000,), ("10",))


@pytest.mark.parametrize(
    ("texts", "wanted", "found"),
    [
        (TEXTS, TableFilter(""), [0, 1, 2, 3]),
        (TEXTS, TableFilter("KEY"), [0, 1, 3]),
        (TEXTS, TableFilter("9 key"), [1, 3]),
        (TEXTS, TableFilter("key 0x2b"), [0]),
        (TEXTS, TableFilter("y"), [0, 1, 3]),
        (TIE, TableFilter("x"), []),
        (TEXTS, TableFilter(column=0), [1, 3, 0, 2]),
        (TEXTS, TableFilter(column=1), [2, 3, 0, 1]),
        (TEXTS, TableFilter(column=1, falls=True), [1, 0, 3, 2]),
        (TIE, TableFilter(column=0), [0, 1]),
        (LONG_NUMBER, TableFilter(column=0), [1, 0]),
    ],
)
def test_filter_matches_all_words_and_sorts_numbers_by_value(texts, wanted, found):
    assert list(wanted.places(texts)) == found


# --- Table toolbar ---

KEYS = [(f"key {at}", f"0x{at:x}") for at in range(1, 31)]
RISES, FALLS = Qt.SortOrder.AscendingOrder, Qt.SortOrder.DescendingOrder


class Listed(BaseDriver):
    def __init__(self, bot) -> None:
        self.bot, self.context, self.page = bot, QObject(), QWidget()
        columns = (Column("label", lambda row: row[0]), Column("number", lambda row: row[1]))
        self.view = Table(columns, "Keys")
        self.bar = TableToolBar(self.view, "keys")
        vbox(self.page, self.bar, self.view)
        self.bar.show_rows(KEYS)

    def settle(self) -> list[str]:
        (worker,) = self.page.findChildren(Worker)
        self.bot.waitUntil(lambda: not worker.is_busy)
        return [label for label, _number in self.view.rows.rows]

    def find(self, text: str) -> list[str]:
        self.bar.filter.setText(text)
        return self.settle()

    def sort(self, at: int, order: Qt.SortOrder = RISES) -> list[str]:
        self.view.horizontalHeader().setSortIndicator(at, order)
        return self.settle()


@pytest.fixture
def listed(qtbot, show) -> Listed:
    driver = Listed(qtbot)
    show(driver.page)
    return driver


def test_typing_filters_rows_by_words_in_any_column(listed):
    assert listed.find("KEY 0xa") == ["key 10"]
    assert listed.bar.count.text() == "1 of 30"
    assert listed.find("nothing like it") == []
    assert listed.bar.filter.isVisible()
    assert listed.find("  ") == [label for label, _ in KEYS]
    listed.bar.filter.setText("key 2")  # text typed during a search is searched next
    assert listed.find("key 29") == ["key 29"]
    listed.bar.show_rows([("key 290", "0x1"), ("seal 3", "0x2")])
    assert listed.settle() == ["key 290"]
    listed.bar.filter.clear()
    listed.bar.show_rows(KEYS[:3])
    assert not listed.bar.filter.isVisible()
    listed.bar.show_rows([])
    assert not listed.bar.export_button.isEnabled()


def test_rows_can_be_sorted_by_column_heading_or_from_the_menu(listed):
    assert listed.sort(0)[8:11] == ["key 9", "key 10", "key 11"]
    assert listed.sort(1, FALLS)[:2] == ["key 30", "key 29"]
    assert listed.find("9") == ["key 29", "key 25", "key 19", "key 9"]  # 25 is 0x19
    listed.bar.filter.clear()
    assert listed.sort(-1) == [label for label, _ in KEYS]
    (orders,) = [action.menu() for action in listed.bar.menu(-1, -1).actions() if action.menu()]
    next(action for action in orders.actions() if action.text() == "number").trigger()
    assert listed.view.horizontalHeader().sortIndicatorSection() == 1


def test_large_table_is_filtered_in_background_thread(listed):
    listed.bar.show_rows([(f"key {at}", "") for at in range(3000)])
    seen, threads = listed.view.rows.texts, []
    listed.view.rows.texts = lambda rows: threads.append(current_thread()) or seen(rows)
    assert listed.find("key 2999") == ["key 2999"]
    assert threads
    assert main_thread() not in threads


def test_formulas_are_escaped_in_copied_rows_but_not_in_a_single_copied_cell(listed):
    listed.bar.show_rows([("=1+1", "0x1"), ("b", "0x2"), ("c", "0x3")])
    listed.view.selectRow(0)
    QTest.keyClick(listed.view, Qt.Key.Key_Down, Qt.KeyboardModifier.ShiftModifier)
    listed.bar.copy_rows()
    assert QApplication.clipboard().text() == "'=1+1\t0x1\nb\t0x2"
    next(
        action for action in listed.bar.menu(0, 0).actions() if "=1+1" in action.text()
    ).trigger()
    assert QApplication.clipboard().text() == "=1+1"


def test_visible_rows_are_exported_without_overwriting(listed, tmp_path: Path):
    listed.find("29")
    listed.choose()
    listed.bar.export_button.click()  # the file dialog is cancelled
    path = tmp_path / "keys.csv"
    listed.choose(path)
    with listed.bot.waitSignal(listed.bar.status_changed):
        listed.bar.export_button.click()
    text = path.read_bytes().decode("utf-8-sig")
    rows = list(csv.reader(StringIO(text, newline=""), delimiter=separator()))
    assert rows == [["label", "number"], ["key 29", "0x1d"]]
    path.write_text("precious")
    listed.choose(path)
    with listed.bot.waitSignal(listed.bar.failed) as failed:
        listed.bar.export_button.click()
    assert isinstance(failed.args[0], FileAccessError)
    assert path.read_text() == "precious"
