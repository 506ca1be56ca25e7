# SPDX-License-Identifier: Apache-2.0
"""Tests for the tabs, the status line, footers and the text size."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QWidget

from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.page_stack import follow_focus
from approver_gui.ui.controls.panels import EdgeFrame, MessageBar
from approver_gui.ui.controls.tables import Column, Table
from approver_gui.ui.controls.theme import set_text_size
from approver_gui.ui.controls.widgets import button
from approver_gui.ui.shell.window import BaseWindow, Page, Tabs
from tests.ui.base_driver import press_tab


def test_tabs_emit_a_page_request_on_user_input_but_not_when_switched_by_code(show):
    tabs, asked = Tabs("Pages", ("One", "Two", "Three")), list[int]()
    tabs.asked.connect(asked.append)
    show(tabs).resize(tabs.sizeHint())
    tabs.select(1)
    assert (tabs.currentIndex(), asked) == (1, [])
    QTest.keyClick(tabs, Qt.Key.Key_Right)
    assert asked == [2]
    press_tab(tabs, 0)
    press_tab(tabs, 0)
    assert asked == [2, 0, 0]


def _top(widget: QWidget) -> int:
    for _ in range(4):  # each level of nested layouts needs a turn of the event loop
        QApplication.processEvents()
    return widget.mapTo(widget.window(), QPoint()).y()


def test_footer_stays_in_place_when_messages_appear_and_the_page_scrolls(show):
    window, page = BaseWindow("Title", ("One",), ("&File",)), Page()
    message, footer = MessageBar(), EdgeFrame("footer")
    table, last = Table([Column("Number", str)], "Numbers"), button("Last")
    table.show_rows(range(500))
    approve = button("Approve")
    vbox(footer, approve)
    vbox(page, message, table, last, footer, grows=1)
    window.show_page(0, page)
    show(window).resize(1024, 600)
    place = _top(approve)
    assert table.height() > window.height() / 2
    window.statusBar().showMessage("Saved " * 100)
    assert (_top(approve), window.width()) == (place, 1024)
    message.show_done("Saved", "A long explanation.\n" * 60)
    assert _top(approve) == place
    assert _top(last) > window.height()
    window.activateWindow()
    _top(last)
    last.setFocus()
    follow_focus()
    assert _top(last) + last.height() <= _top(footer)
    assert _top(approve) == place
    message.hide()
    assert _top(approve) == place


@pytest.mark.long
def test_text_size_shortcuts_apply_immediately_and_are_saved(approver, qapp):
    window, control = approver.window, Qt.KeyboardModifier.ControlModifier
    normal = window.tabs.font().pointSizeF()
    try:
        for key in (Qt.Key.Key_Plus,) * 7 + (Qt.Key.Key_Minus,) * 2:
            QTest.keyClick(window, key, control)
        approver.settle()
        assert window.tabs.font().pointSizeF() == 1.5 * normal
        assert approver.saved_settings().text_size == 150
        QTest.keyClick(window, Qt.Key.Key_0, control)
        assert window.tabs.font().pointSizeF() == normal
    finally:
        set_text_size(qapp, 100)


def test_status_line_omits_a_message_only_while_the_page_shows_it(approver):
    controller, status = approver.controller, approver.window.statusBar()
    controller.say("An earlier message")
    controller.say("No open operations")
    assert status.currentMessage() == ""
    controller.select_page(1)
    controller.say("No open operations")
    assert status.currentMessage() == "No open operations"
