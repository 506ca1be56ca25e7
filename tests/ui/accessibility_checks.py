# SPDX-License-Identifier: Apache-2.0
"""Finds controls that a screen reader cannot name or the Tab key cannot reach."""

from collections.abc import Iterator

from PySide6.QtCore import Qt
from PySide6.QtGui import QAccessible
from PySide6.QtWidgets import (
    QAbstractButton,
    QAbstractItemView,
    QComboBox,
    QFormLayout,
    QHeaderView,
    QLabel,
    QLineEdit,
    QPlainTextEdit,
    QProgressBar,
    QPushButton,
    QSpinBox,
    QTextBrowser,
    QWidget,
)

from approver_gui.ui.controls.layouts import form_label
from approver_gui.ui.controls.panels import Panel

TAB = Qt.FocusPolicy.TabFocus
NEEDS_NAME = (
    QAbstractButton,
    QAbstractItemView,
    QComboBox,
    QLineEdit,
    QPlainTextEdit,
    QProgressBar,
    QSpinBox,
    QTextBrowser,
    Panel,
)
PARTS = (QHeaderView, QLineEdit, QSpinBox)
"""Qt widgets with internal child widgets that cannot be given names."""


def _shown(window: QWidget) -> Iterator[QWidget]:
    for widget in window.findChildren(QWidget):
        is_part = isinstance(widget.parent(), PARTS) or isinstance(widget, QHeaderView)
        is_part = is_part or widget.objectName().startswith("qt_scrollarea")
        if not is_part and widget.isVisible() and widget.window() is window:
            yield widget


def _tab_stops(window: QWidget) -> list[QWidget]:
    """Return the widgets that the Tab key must reach."""
    stops = (w for w in _shown(window) if w.focusPolicy() & TAB and w.isEnabled())
    return [widget for widget in stops if widget.focusProxy() is None]


def _accessible_name(widget: QWidget) -> str:
    interface = QAccessible.queryAccessibleInterface(widget)
    return interface.text(QAccessible.Text.Name) if interface else ""


def screen_reader_faults(window: QWidget) -> Iterator[str]:
    """Yield the problems that a screen reader user would have with a window."""
    if not window.windowTitle():
        yield "a window without a title"
    for widget in _shown(window):
        heard, kind = _accessible_name(widget), f"{type(widget).__name__} {widget.objectName()}"
        if (isinstance(widget, NEEDS_NAME) or widget.focusPolicy() & TAB) and not heard.strip():
            yield f"{kind} has no name"
        if {"\u202e", "\u2066", "\x07"} & set(heard + widget.accessibleDescription()):
            yield f"{kind} tells what moves or hides text"
        if isinstance(widget, QPushButton) and widget.isDefault():
            yield f"{heard} is a default"
        if isinstance(widget, QComboBox):
            others = QAccessible.queryAccessibleInterface(widget).relations()
            labels = [o for o, kind in others if kind is QAccessible.RelationFlag.Label]
            if not any(relation.text(QAccessible.Text.Name) for relation in labels):
                yield f"{heard} has no label"
    for form in window.findChildren(QFormLayout):
        for row in range(form.rowCount()):
            caption = form_label(form, row)
            if not isinstance(caption, QLabel) or not caption.isVisible():
                continue
            if caption.text() and caption.buddy() is None:
                yield f"{caption.text()} leads to no field"


def missed_by_tab(window: QWidget) -> Iterator[str]:
    """Yield the widgets that one full cycle of the Tab key misses."""
    start = window.focusWidget()
    if start is None:
        yield "nothing has the focus"
        return
    visited = [start]
    for _ in range(100):
        window.focusNextChild()
        if window.focusWidget() in (start, None):
            break
        visited.append(window.focusWidget())
    yield from (
        f"{_accessible_name(widget)} is not reached"
        for widget in _tab_stops(window)
        if widget not in visited and not _group_was_visited(widget, visited)
    )


def _group_was_visited(widget: QWidget, visited: list[QWidget]) -> bool:
    """Return whether another button in the widget's group was visited."""
    if isinstance(widget, QAbstractButton) and (group := widget.group()):
        return any(button in visited for button in group.buttons())
    return False
