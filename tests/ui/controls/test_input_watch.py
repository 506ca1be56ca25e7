# SPDX-License-Identifier: Apache-2.0
"""Tests for repeated clicks and the focus line, with input that passes through the window."""

import gc
from threading import Event

import pytest
import shiboken6
from PySide6.QtCore import QEvent, QPoint, Qt
from PySide6.QtGui import QGuiApplication, QMouseEvent
from PySide6.QtTest import QSignalSpy, QTest
from PySide6.QtWidgets import (
    QCheckBox,
    QListWidget,
    QMenu,
    QMessageBox,
    QPushButton,
    QRadioButton,
    QToolButton,
)

from approver_gui.ui.approver.review.warning_banner import WarningBanner
from approver_gui.ui.controls.blocks import MoreMenu
from approver_gui.ui.controls.dialogs import PlainDialog
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.widgets import Label, button
from approver_gui.ui.controls.worker import Worker, ignore
from approver_gui.ui.help.window import HelpWindow

POINT = QPoint(8, 8)


@pytest.fixture
def window(qtbot):
    dialog = PlainDialog("Test", None, 300, 200)
    dialog.show()
    dialog.activateWindow()
    qtbot.waitUntil(dialog.isActiveWindow)
    yield dialog
    dialog.close()


def place(window, widget):
    widget.setParent(window)
    widget.show()
    return widget


def click(widget, *, after_ms=1000):
    """Click where a widget is. The delay only advances the events' timestamps."""
    window = widget.window()
    point = widget.mapTo(window, POINT)
    arguments = (
        window.windowHandle(),
        Qt.MouseButton.LeftButton,
        Qt.KeyboardModifier.NoModifier,
        point,
    )
    QTest.mousePress(*arguments, after_ms)
    QTest.mouseRelease(*arguments, 1)


@pytest.mark.parametrize("kind", [QPushButton, QToolButton, QCheckBox, QRadioButton])
def test_repeated_clicks_do_not_press_a_button_that_appears(window, kind):
    click(place(window, button("Confirm")))
    other = place(window, kind(text="Approve"))
    clicks = QSignalSpy(other.clicked)
    for _ in range(3):
        click(other, after_ms=100)
    assert clicks.count() == 0
    click(other)
    assert clicks.count() == 1


def test_double_click_does_not_cross_into_or_out_of_a_dialog(window, qtbot):
    behind = place(window, button("Close"))
    clicks = QSignalSpy(behind.clicked)
    click(behind)
    box = QMessageBox(window)
    discard = box.addButton(QMessageBox.StandardButton.Discard)
    box.open()
    qtbot.waitUntil(box.isActiveWindow)
    box.move(box.pos() + behind.mapToGlobal(POINT) - discard.mapToGlobal(POINT))
    click(discard, after_ms=100)
    assert box.isVisible()
    click(discard)
    assert not box.isVisible()
    click(behind, after_ms=100)
    assert clicks.count() == 1


@pytest.mark.parametrize(
    ("text", "role", "count"), [("Next", "", 2), ("Approve", "primary", 1), ("Save...", "", 1)]
)
def test_double_click_repeats_only_an_ordinary_button(window, text, role, count):
    target = place(window, button(text, role=role))
    clicks = QSignalSpy(target.clicked)
    click(target)
    click(target, after_ms=100)
    assert clicks.count() == count


def test_double_click_gives_the_answer_different_payments_once(window):
    banner = WarningBanner()
    target = place(window, banner.different)
    clicks = QSignalSpy(target.clicked)
    click(target)
    click(target, after_ms=100)
    assert clicks.count() == 1


def test_double_click_in_a_menu_does_not_press_the_button_behind_it(window, qapp):
    behind = place(window, button("Approve"))
    clicks = QSignalSpy(behind.clicked)
    menu = QMenu(window)
    chosen = QSignalSpy(menu.addAction("Refresh").triggered)
    QTest.keyClick(window, Qt.Key.Key_F10)
    menu.popup(behind.mapToGlobal(QPoint()))
    qapp.processEvents()
    for x in range(20, 10, -1):  # A menu ignores clicks until the mouse has moved.
        QTest.mouseMove(menu.windowHandle(), QPoint(x, POINT.y()))
    click(menu)
    click(behind, after_ms=100)
    assert (chosen.count(), clicks.count()) == (1, 0)


def test_double_click_reaches_a_list(window):
    rows = place(window, QListWidget())
    rows.addItem("Row")
    clicks = QSignalSpy(rows.doubleClicked)
    click(rows)
    gc.collect()
    click(rows, after_ms=100)
    assert clicks.count() == 1


@pytest.mark.parametrize("press", [click, lambda it: QTest.keyClick(it, Qt.Key.Key_Space)])
def test_button_waits_for_the_job_that_prepares_its_dialog(window, qtbot, press):
    worker = Worker(window)
    opened = []
    target = place(window, button("Open...", lambda: worker.run(list, opened.append, ignore)))
    for count in (1, 2):
        gate = Event()
        worker.run(gate.wait, ignore, ignore)
        for _ in range(3):
            press(target)
        gate.set()
        qtbot.waitUntil(lambda: not worker.is_busy)
        assert len(opened) == count


def test_button_does_not_wait_for_the_job_of_a_closed_dialog(window):
    worker = Worker(window)
    gate = Event()
    dialogs = []

    def open_dialog():
        dialogs.append(PlainDialog("Drives", window))
        dialogs[-1].open()
        worker.run(gate.wait, ignore, ignore)

    target = place(window, button("Copy...", open_dialog))
    click(target)
    dialogs[0].close()
    click(target)
    gate.set()
    worker.finish()
    assert len(dialogs) == 2
    dialogs[1].close()


def test_label_shows_its_focus_line_only_after_tab(window):
    first = place(window, button("Dismiss"))
    label = place(window, Label("Saved", focus=True))
    vbox(window, first, label).activate()
    first.setFocus()
    plain = label.grab().toImage()
    QTest.keyClick(first, Qt.Key.Key_Tab)
    assert label.grab().toImage() != plain
    for move_focus in (label.setFocus, first.hide):
        click(first)
        move_focus()
        assert label.hasFocus()
        assert label.grab().toImage() == plain


@pytest.mark.parametrize(("text", "is_same"), [("Reject", False), ("Save...", True)])
def test_second_click_sent_straight_to_a_button_is_ignored(window, qapp, text, is_same):
    left = Qt.MouseButton.LeftButton
    target = place(window, button(text))
    QTest.mouseClick(target if is_same else place(window, button("Confirm")), left)
    clicks = QSignalSpy(target.clicked)
    for kind in (QEvent.Type.MouseButtonDblClick, QEvent.Type.MouseButtonRelease):
        event = QMouseEvent(kind, POINT, POINT, left, left, Qt.KeyboardModifier.NoModifier)
        qapp.sendEvent(target, event)
    assert clicks.count() == 0


def test_menu_item_waits_for_the_job_that_prepares_its_dialog(window, qtbot):
    worker = Worker(window)
    opened = []
    menu = place(window, MoreMenu())
    action = menu.add("Open...", lambda: worker.run(list, opened.append, ignore))
    for count in (1, 2):
        action.trigger()
        action.trigger()
        qtbot.waitUntil(lambda: not worker.is_busy)
        assert len(opened) == count


def test_handler_may_delete_its_button(window):
    target = place(window, button("Remove...", lambda: shiboken6.delete(target)))
    target.click()
    assert not shiboken6.isValid(target)


@pytest.mark.long
def test_help_turns_a_page_for_each_quick_click(show, qapp):
    help_window = show(HelpWindow("T1", "en", None))
    qapp.processEvents()
    for link in (help_window.next, help_window.previous):
        clicks = QSignalSpy(link.clicked)
        for delay_ms in (1000, 100, 100, 100):
            click(link, after_ms=delay_ms)
        assert clicks.count() == 4


@pytest.fixture
def wayland(monkeypatch):
    monkeypatch.setattr(QGuiApplication, "platformName", lambda: "wayland")


@pytest.mark.usefixtures("wayland")
@pytest.mark.parametrize(("offset", "count"), [(60, 1), (0, 0)])
def test_wayland_menu_takes_a_quick_click_if_the_mouse_has_moved(window, qapp, offset, count):
    link = place(window, button("More"))
    menu = QMenu(window)
    chosen = QSignalSpy(menu.addAction("Refresh").triggered)
    link.clicked.connect(lambda: menu.popup(link.mapToGlobal(QPoint(0, offset))))
    click(link)
    qapp.processEvents()
    for x in range(20, 10, -1):
        QTest.mouseMove(menu.windowHandle(), QPoint(x, POINT.y()))
    click(menu, after_ms=100)
    menu.close()
    assert chosen.count() == count


@pytest.mark.usefixtures("wayland")
def test_wayland_dialog_ignores_a_quick_click_at_any_position(window):
    click(place(window, button("Confirm")))
    dialog = PlainDialog("Approve", window, 300, 200)
    approve = place(dialog, button("Approve"))
    approve.move(100, 100)
    clicks = QSignalSpy(approve.clicked)
    dialog.open()
    click(approve, after_ms=100)
    assert clicks.count() == 0
    click(approve)
    assert clicks.count() == 1
