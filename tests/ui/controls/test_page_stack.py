# SPDX-License-Identifier: Apache-2.0
"""Tests that windows fit on the screen and that content scrolls if it is too big."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QPushButton, QWidget

from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.page_stack import (
    TITLE_BAR,
    PageStack,
    ScrollArea,
    follow_focus,
    opening_size,
    scaled,
)
from approver_gui.ui.controls.widgets import Label
from tests.ui.font_scaling import scaled_font


def test_opening_size_scales_with_font_and_is_limited_to_screen(qapp):
    window = QWidget()
    screen = window.screen().availableSize()
    with scaled_font(qapp, 1):
        assert opening_size(window, 400, 300).toTuple() == (400, 300)
    with scaled_font(qapp, 1.5):
        assert opening_size(window, 400, 300).toTuple() == (600, 450)
        largest = opening_size(window, 4000, 3000)
    assert largest.toTuple() == (screen.width(), screen.height() - TITLE_BAR)
    with scaled_font(qapp, 0.5):
        assert scaled(16) == 16


def test_page_stack_uses_size_of_current_page(qapp):
    pages, small, large = PageStack(), QWidget(), QWidget()
    vbox(small, Label("few words", wrap=True))
    vbox(large, Label("many words " * 90, wrap=True))
    large.setMinimumWidth(700)
    for page in (small, large):
        pages.addWidget(page)
    assert pages.minimumSizeHint().width() < 200
    assert pages.heightForWidth(200) == small.heightForWidth(200)
    pages.setCurrentWidget(large)
    assert pages.minimumSizeHint().width() == 700
    assert pages.heightForWidth(700) > 4 * small.heightForWidth(700)


@pytest.fixture
def area(show, qtbot) -> ScrollArea:
    """Provide a 200 x 100 pixel scroll area with more buttons than fit."""
    content = QWidget()
    vbox(content, *(QPushButton(str(number)) for number in range(20)))
    area = ScrollArea(content)
    area.resize(200, 100)
    show(area).activateWindow()
    qtbot.waitUntil(area.isActiveWindow)
    return area


def test_updated_wrapping_label_is_not_clipped(area, qtbot):
    label = Label("short", wrap=True)
    area.widget().layout().addWidget(label)
    qtbot.waitUntil(lambda: label.height() > 0)
    label.show_text("many words " * 40)
    qtbot.waitUntil(lambda: label.height() >= label.heightForWidth(label.width()))


def test_focused_widget_is_scrolled_into_view(area, qtbot):
    last = area.findChildren(QPushButton)[-1]
    last.setFocus()
    follow_focus()
    qtbot.waitUntil(lambda: last.visibleRegion().boundingRect() == last.rect())
    tall = Label("\n".join("line" for _ in range(40)), focus=True)
    area.widget().layout().addWidget(tall)
    qtbot.waitUntil(lambda: tall.isVisible() and tall.height() > area.height())
    tall.setFocus()
    follow_focus()
    qtbot.waitUntil(lambda: 0 <= tall.mapTo(area, QPoint(0, 0)).y() < area.height() // 2)


def test_area_does_not_scroll_while_mouse_is_pressed(area):
    area.verticalScrollBar().setValue(area.verticalScrollBar().maximum() // 2)
    before = area.verticalScrollBar().value()
    seen = {
        button: button.visibleRegion().boundingRect()
        for button in area.findChildren(QPushButton)
    }
    cut, part = next((b, r) for b, r in seen.items() if 0 < r.height() < b.height())
    QApplication.instance().focusChanged.connect(_follow)
    try:
        QTest.mousePress(cut, Qt.MouseButton.LeftButton, pos=part.center())
        QApplication.processEvents()
        assert area.verticalScrollBar().value() == before
        QTest.mouseRelease(cut, Qt.MouseButton.LeftButton, pos=part.center())
    finally:
        QApplication.instance().focusChanged.disconnect(_follow)


def _follow(_before, _now) -> None:
    follow_focus()
