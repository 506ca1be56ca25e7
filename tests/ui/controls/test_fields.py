# SPDX-License-Identifier: Apache-2.0
"""Tests for word-wrapped check boxes, searchable lists and file drop areas."""

from pathlib import Path

import pytest
from PySide6.QtCore import QMimeData, QPoint, QPointF, Qt, QUrl
from PySide6.QtGui import QDragEnterEvent, QDragLeaveEvent, QDropEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel, QWidget

from approver_gui.ui.controls.fields import AT_A_GLANCE, CheckList, ComboBox, SearchableComboBox
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.panels import DropArea
from approver_gui.ui.controls.widgets import CheckBox

# --- Check box with wrapping text ---

LONG_TEXT = "Keep the key unlocked until nobody has touched this machine for two minutes"


def test_narrow_check_box_wraps_without_losing_words(show):
    check_box = show(CheckBox(LONG_TEXT))
    whole, narrow = check_box.sizeHint(), check_box.minimumSizeHint().width()
    assert check_box.heightForWidth(whole.width()) == whole.height()
    assert narrow < whole.width()
    assert check_box.heightForWidth(narrow) > 2 * whole.height()
    assert " ".join(check_box._lines(narrow).split("\n")) == check_box.text() == LONG_TEXT
    check_box.resize(narrow, check_box.heightForWidth(narrow))
    image = check_box.grab().toImage()
    last = range(image.height() - 14, image.height())
    inks = {image.pixelColor(x, y).name() for x in range(30, image.width()) for y in last}
    assert len(inks) > 1  # the last line is drawn
    for below in (5, check_box.height() - 5):  # a click on any line toggles it
        before = check_box.isChecked()
        QTest.mouseClick(
            check_box, Qt.MouseButton.LeftButton, pos=QPoint(check_box.width() // 2, below)
        )
        assert check_box.isChecked() != before


# --- Choosing one or several items ---

FEW = [(at, f"key {at}") for at in range(3)]
MANY = [(at, f"key {at:04}") for at in range(3000)]


@pytest.fixture
def choice(show) -> SearchableComboBox:
    combo = SearchableComboBox()
    combo.setAccessibleName("Key")
    return show(combo)


def typed(choice: SearchableComboBox, text: str) -> None:
    choice.lineEdit().selectAll()
    QTest.keyClicks(choice.lineEdit(), text)


def test_combo_box_with_few_items_is_not_editable(choice):
    assert choice.current_value() is None
    assert choice.missing_input("there is none") == "there is none"
    choice.offer(FEW)
    assert not choice.isEditable()
    choice.setCurrentIndex(2)
    choice.offer([*FEW, (3, "key 3")])
    assert (choice.current_value(), choice.missing_input("there is none")) == (2, "")


def test_enter_key_selects_a_search_result_if_it_is_the_only_match(choice):
    choice.offer(MANY)
    typed(choice, "Y 23")
    shown = choice.completer().completionModel()
    names = [shown.index(at, 0).data() for at in range(shown.rowCount())]
    assert names == [f"key {at}" for at in range(2300, 2400)]
    for text, now, after in (("KEY 0017", 17, 17), ("2999", None, 2999), ("299", None, None)):
        typed(choice, text)
        assert choice.current_value() == now
        assert ("Choose one from the list" in choice.missing_input("there is none")) == (
            now is None
        )
        QTest.keyClick(choice.lineEdit(), Qt.Key.Key_Return)
        assert choice.current_value() == after


def test_selection_is_kept_when_list_grows_and_shrinks(choice):
    choice.offer(FEW)
    choice.choose(1)
    choice.offer(MANY)
    assert (choice.lineEdit().accessibleName(), choice.current_value()) == ("Key", 1)
    choice.choose("something else")
    choice.offer(FEW)
    assert (choice.isEditable(), choice.current_value()) == (False, 1)


def test_ticked_names_stay_ticked_and_visible_when_filtered(show, qtbot):
    ticks = CheckList("Shared with")
    show(ticks)
    assert not ticks.filter.isVisible()  # also hidden if the list is empty
    ticks.offer(["anna", "bert"])
    assert not ticks.filter.isVisible()
    with qtbot.waitSignal(ticks.changed):
        ticks.tick("bert")
    ticks.offer(["anna", "bert", *(f"user{at:04}" for at in range(AT_A_GLANCE))])
    assert ticks.filter.isVisible()
    ticks.filter.setText("R0003")
    assert [at.text() for at in ticks._items() if not at.isHidden()] == ["bert", "user0003"]
    ticks.tick("user0003")
    ticks.tick("bert", on=False)
    assert ticks.ticked() == ("user0003",)


def test_combo_box_has_one_label_for_screen_readers(show):
    for has_caption in (False, True):
        page, combo = QWidget(), ComboBox("Medium")
        if has_caption:
            QLabel("Medium", page).setBuddy(combo)
        vbox(page, combo)
        show(page).hide()
        page.show()
        (label,) = page.findChildren(QLabel)
        assert (label.text(), label.buddy()) == ("Medium", combo)
        assert label.isVisible() == has_caption


# --- Dropped files are always copied ---

COPY, MOVE = Qt.DropAction.CopyAction, Qt.DropAction.MoveAction
WITH = (Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier)


def test_drop_area_copies_local_files_and_refuses_other_urls(show, qtbot):
    area, data, other = show(DropArea()), QMimeData(), QMimeData()
    data.setUrls([QUrl("file:///media/a.json"), QUrl("http://192.0.2.1/b"), QUrl("file:///c")])
    other.setUrls([QUrl("http://192.0.2.1/b.json")])
    refused = QDragEnterEvent(QPointF(5, 5), MOVE, other, *WITH)
    refused.ignore()
    area.dragEnterEvent(refused)
    assert (refused.isAccepted(), area.property("hot")) == (False, False)
    area.dragEnterEvent(QDragEnterEvent(QPointF(5, 5), MOVE, data, *WITH))
    assert area.property("hot") is True
    area.dragLeaveEvent(QDragLeaveEvent())
    assert area.property("hot") is False
    entering = QDragEnterEvent(QPointF(5, 5), MOVE, data, *WITH)
    dropping = QDropEvent(QPointF(5, 5), MOVE | COPY, data, *WITH)
    area.dragEnterEvent(entering)
    assert entering.isAccepted()
    with qtbot.waitSignal(area.dropped) as dropped:
        area.dropEvent(dropping)
    assert dropped.args == [[Path("/media/a.json"), Path("/c")]]
    assert (dropping.dropAction(), area.property("hot")) == (COPY, False)


def test_check_box_can_be_painted_before_its_new_label_was_measured(show):
    check_box = show(CheckBox("Short"))
    before = check_box.grab().toImage()
    check_box.setText(LONG_TEXT)
    assert check_box.grab().toImage() != before
