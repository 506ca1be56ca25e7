# SPDX-License-Identifier: Apache-2.0
"""How much room there is: windows within their screen, and what scrolls without room."""

from PySide6.QtCore import QCoreApplication, QEvent, QObject, QPoint, QSize, Qt, QTimer
from PySide6.QtGui import QFontInfo
from PySide6.QtWidgets import (
    QApplication,
    QFrame,
    QLayout,
    QScrollArea,
    QStackedWidget,
    QWidget,
)

USUAL_LETTERS = 14
"""Pixels of the letters that sizes in pixels are made for: 10.5 points, as desktops have it."""
TITLE_BAR = 40
"""Pixels that the system draws its title in."""
LEAST_HEIGHT = 80
"""Pixels of what is scrolled that are always in sight."""
AROUND = 24
"""Pixels around what has the focus that come into sight with it."""


def letter_scale() -> float:
    """Return how much larger the letters are than usual ones; at least 1."""
    return max(1.0, QFontInfo(QApplication.font()).pixelSize() / USUAL_LETTERS)


def scaled(pixels: int) -> int:
    return round(pixels * letter_scale())


def opening_size(window: QWidget, width: int, height: int) -> QSize:
    """Return how large a window opens: larger for larger letters, never beyond its screen."""
    return QSize(scaled(width), scaled(height)).boundedTo(room_for(window))


def room_for(window: QWidget) -> QSize:
    """Return how large a window can be at most; a dialog at least as large as its window."""
    screen = window.screen().availableSize()
    if parent := window.parentWidget():
        screen = screen.expandedTo(parent.window().size())
    return screen - QSize(0, TITLE_BAR)


class ScrollArea(QScrollArea):
    """Scrolls one widget; asks for little height itself, and takes what there is."""

    def __init__(self, content: QWidget | QLayout) -> None:
        super().__init__(widgetResizable=True)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setWidget(content if isinstance(content, QWidget) else QWidget())
        if isinstance(content, QLayout) and (inside := self.widget()):
            inside.setLayout(content)

    def sizeHint(self) -> QSize:
        return QSize(super().sizeHint().width(), scaled(LEAST_HEIGHT))

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Fit the content's height to new words that wrap, which Qt forgets."""
        if event.type() == QEvent.Type.LayoutRequest and watched is self.widget():
            QCoreApplication.postEvent(self, QEvent(QEvent.Type.LayoutRequest))
        return super().eventFilter(watched, event)


class PageStack(QStackedWidget):
    """Pages of which one is shown; it needs the room of that one, not of the largest."""

    def __init__(self, *pages: QWidget) -> None:
        super().__init__()
        self.currentChanged.connect(lambda _at: self.updateGeometry())
        for page in pages:
            self.addWidget(page)

    def minimumSizeHint(self) -> QSize:
        page = self.currentWidget()
        return page.minimumSizeHint().expandedTo(page.minimumSize()) if page else QSize()

    def heightForWidth(self, width: int) -> int:
        """Return the least height of the page that is shown: lists in it can be lower."""
        page = self.currentWidget()
        inside = page.layout() if page else None
        return inside.totalMinimumHeightForWidth(width) if inside else 0


def follow_focus() -> None:
    """Bring what has the focus now into sight, as soon as it has come to rest."""
    # Under a pressed mouse it would slip away before the button is released.
    if not QApplication.mouseButtons():
        QTimer.singleShot(0, _show_focus)


def _show_focus() -> None:
    widget = QApplication.focusWidget()
    around = widget.parentWidget() if widget else None
    while widget and around:
        if isinstance(around, QScrollArea) and (content := around.widget()):
            _show(around, content, widget)
        around = None if around.isWindow() else around.parentWidget()


def _show(area: QScrollArea, content: QWidget, widget: QWidget) -> None:
    top = widget.mapTo(content, QPoint(0, 0)).y()
    room = area.verticalScrollBar().pageStep()
    if widget.height() + 2 * AROUND > room:
        # Its beginning is read first; Qt would show its middle.
        area.verticalScrollBar().setValue(top - AROUND // 2)
    else:
        area.ensureWidgetVisible(widget, AROUND, AROUND)
