# SPDX-License-Identifier: Apache-2.0
"""Boxes in several lines, lists of a few and of thousands, and files that are dropped."""

from pathlib import Path

import pytest
from PySide6.QtCore import QMimeData, QPoint, QPointF, Qt, QUrl
from PySide6.QtGui import QDragEnterEvent, QDragLeaveEvent, QDropEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel, QWidget

from approver_gui.ui.fields import (
    AT_A_GLANCE,
    CheckBox,
    CheckList,
    ComboBox,
    SearchableComboBox,
)
from approver_gui.ui.layouts import vbox
from approver_gui.ui.panels import DropArea

# --- a check box whose words take as many lines as they need ---

WORDS = "Keep the key unlocked until nobody has touched this machine for two minutes"


def test_without_room_a_box_has_more_lines_and_loses_no_word(show):
    box = show(CheckBox(WORDS))
    whole, narrow = box.sizeHint(), box.minimumSizeHint().width()
    assert box.heightForWidth(whole.width()) == whole.height()
    assert narrow < whole.width()
    assert box.heightForWidth(narrow) > 2 * whole.height()
    assert " ".join(box._lines(narrow).split("\n")) == box.text() == WORDS
    box.resize(narrow, box.heightForWidth(narrow))
    image = box.grab().toImage()
    last = range(image.height() - 14, image.height())
    inks = {image.pixelColor(x, y).name() for x in range(30, image.width()) for y in last}
    assert len(inks) > 1  # the last line is drawn
    for below in (5, box.height() - 5):  # a click on any line changes it
        before = box.isChecked()
        QTest.mouseClick(box, Qt.MouseButton.LeftButton, pos=QPoint(box.width() // 2, below))
        assert box.isChecked() != before


# --- choosing one thing, or several ---

FEW = [(at, f"key {at}") for at in range(3)]
MANY = [(at, f"key {at:04}") for at in range(3000)]


@pytest.fixture
def choice(show) -> SearchableComboBox:
    made = SearchableComboBox()
    made.setAccessibleName("Key")
    return show(made)


def typed(choice: SearchableComboBox, text: str) -> None:
    choice.lineEdit().selectAll()
    QTest.keyClicks(choice.lineEdit(), text)


def test_a_few_are_chosen_from_the_list_alone(choice):
    assert choice.thing() is None
    assert choice.lacks("there is none") == "there is none"
    choice.offer(FEW)
    assert not choice.isEditable()
    choice.setCurrentIndex(2)
    choice.offer([*FEW, (3, "key 3")])
    assert (choice.thing(), choice.lacks("there is none")) == (2, "")


def test_typing_finds_a_name_among_thousands_and_takes_the_only_one(choice):
    choice.offer(MANY)
    typed(choice, "Y 23")
    shown = choice.completer().completionModel()
    names = [shown.index(at, 0).data() for at in range(shown.rowCount())]
    assert names == [f"key {at}" for at in range(2300, 2400)]
    for text, now, after in (("KEY 0017", 17, 17), ("2999", None, 2999), ("299", None, None)):
        typed(choice, text)
        assert choice.thing() == now
        assert ("choose from the list" in choice.lacks("there is none")) == (now is None)
        QTest.keyClick(choice.lineEdit(), Qt.Key.Key_Return)
        assert choice.thing() == after


def test_the_same_thing_stays_chosen_when_the_list_grows_and_shrinks(choice):
    choice.offer(FEW)
    choice.choose(1)
    choice.offer(MANY)
    assert (choice.lineEdit().accessibleName(), choice.thing()) == ("Key", 1)
    choice.choose("something else")
    choice.offer(FEW)
    assert (choice.isEditable(), choice.thing()) == (False, 1)


def test_ticked_names_stay_ticked_and_in_sight(show, qtbot):
    ticks = CheckList("Shared with")
    show(ticks)
    assert not ticks.filter.isVisible()  # nor where there is nobody to tick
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


def test_a_list_has_one_label_for_a_screen_reader(show):
    for has_caption in (False, True):
        page, box = QWidget(), ComboBox("Medium")
        if has_caption:
            QLabel("Medium", page).setBuddy(box)
        vbox(page, box)
        show(page).hide()
        page.show()
        (label,) = page.findChildren(QLabel)
        assert (label.text(), label.buddy()) == ("Medium", box)
        assert label.isVisible() == has_caption


# --- dropped files are copies, whatever the file manager proposes ---

COPY, MOVE = Qt.DropAction.CopyAction, Qt.DropAction.MoveAction
WITH = (Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier)


def test_files_are_dropped_as_copies_and_nothing_else_is_taken(show, qtbot):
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
