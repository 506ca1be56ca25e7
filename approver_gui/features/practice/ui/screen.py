# SPDX-License-Identifier: Apache-2.0
"""Arrange the practice windows so that neither covers the other."""

from collections.abc import Sequence

from PySide6.QtCore import QRect
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QApplication, QWidget

from approver_gui.ui.controls.page_stack import TITLE_BAR, scaled

NARROWEST_WINDOW = 800
"""The width that each window needs to show its words, in pixels at the default font size."""
_FRAME = 4  # the space for each side of a window's frame


def halves(free: QRect, platform: str) -> tuple[QRect, ...]:
    """Return the areas of two windows side by side, or () if they must take turns.

    Wayland does not let a program position its windows.
    """
    width = free.width() // 2
    if width < scaled(NARROWEST_WINDOW) or platform.startswith("wayland"):
        return ()
    return tuple(
        QRect(free.left() + at * width, free.top(), width, free.height()) for at in (0, 1)
    )


class WindowArrangement:
    """Windows that are either side by side or shown one at a time in the same place."""

    def __init__(self, windows: Sequence[QWidget], free: QRect) -> None:
        self._windows = windows
        self._current = windows[-1]
        self.is_switching = False  # a window is being hidden, but not closed
        areas = halves(free, QGuiApplication.platformName()) if windows[1:] else ()
        self.takes_turns = len(windows) > 1 and not areas
        for window, area in zip(windows, areas, strict=False):
            height = min(window.height(), area.height() - TITLE_BAR)
            window.resize(area.width() - 2 * _FRAME, height)
            window.move(area.topLeft())

    def open(self) -> None:
        for window in [self._current] if self.takes_turns else self._windows:
            window.show()

    def bring_to_front(self, window: QWidget) -> None:
        """Show and activate a window, unless the user is working in a dialog."""
        if QApplication.activeModalWidget():
            return
        before, self._current = self._current, window
        if self.takes_turns and before is not window:
            window.setGeometry(before.normalGeometry())
            window.setWindowState(before.windowState())
            window.show()  # first, because hiding the last window would end the program
            self.is_switching = True
            before.hide()
            self.is_switching = False
        window.raise_()
        window.activateWindow()
