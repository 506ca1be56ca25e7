# SPDX-License-Identifier: Apache-2.0
"""Find clipped text, misplaced controls and stretched buttons in a window."""

from collections.abc import Iterator

from PySide6.QtCore import QPoint, QRect, Qt
from PySide6.QtGui import QFontMetrics
from PySide6.QtWidgets import (
    QAbstractButton,
    QAbstractItemView,
    QAbstractScrollArea,
    QAbstractSpinBox,
    QApplication,
    QComboBox,
    QDialog,
    QHeaderView,
    QLabel,
    QLineEdit,
    QMenuBar,
    QPushButton,
    QScrollArea,
    QStyle,
    QStyleOptionComboBox,
    QStyleOptionFrame,
    QTabBar,
    QWidget,
)

from approver_gui.ui.controls.blocks import ComparisonPhrase
from approver_gui.ui.controls.page_stack import enclosing_scroll_area, scaled
from approver_gui.ui.controls.qr_codes import CodeView
from approver_gui.ui.controls.tables import Table
from approver_gui.ui.controls.widgets import ElidedLabel, StatusButton
from approver_gui.ui.payload.content_table import ContentTable

PASSES = 10
CONTROLS = (
    QAbstractButton,
    QAbstractScrollArea,
    QAbstractSpinBox,
    QComboBox,
    QLabel,
    QLineEdit,
    QMenuBar,
    QTabBar,
    CodeView,
)
LONGEST_WHOLE, FEWEST_ELIDED = 24, 18
"""The length of a combo box item that must fit, and the least width for a longer one."""
MOST_SPARE_PX = 120
"""The width that a button may have in addition to twice its natural width."""


def layout_problems(name: str, window: QWidget) -> list[str]:
    """Return a description of each problem that remains once the layout has settled."""
    for _pass in range(PASSES):
        QApplication.processEvents()  # wrapped text gets its height in a later pass
        if not (problems := [f"{name}: {problem}" for problem in _problems(window)]):
            break
    return problems


def main_buttons(window: QWidget) -> list[str]:
    """Return the labels of the visible main buttons. A disabled one is grey, so is left out."""
    return [
        button.text()
        for button in window.findChildren(QPushButton)
        if button.property("role") == "primary" and button.window() is window
        if button.isVisible() and button.isEnabled()
    ]


def _problems(window: QWidget) -> Iterator[str]:
    for widget in window.findChildren(QWidget):
        if isinstance(widget, CONTROLS) and widget.isVisible() and widget.window() is window:
            checks = (_clipped, _scrolls_sideways, _misplaced, _stretched)
            for problem in (problem for check in checks for problem in check(widget)):
                text = widget.text() if hasattr(widget, "text") else widget.accessibleName()
                yield f"{type(widget).__name__} {text[:60]!r} {problem}"


def _clipped(widget: QWidget) -> Iterator[str]:
    match widget:
        case QComboBox():
            yield from _clipped_items(widget)
        case QLineEdit() if widget.isReadOnly() or not widget.text():
            text = widget.text() or widget.placeholderText()
            yield from _wider([text], widget.fontMetrics(), _line_text_width(widget))
        case QTabBar():
            for at in filter(widget.isTabVisible, range(widget.count())):
                place = widget.tabRect(at)
                is_narrow = place.width() < widget.tabSizeHint(at).width()
                if is_narrow or place.right() > widget.width():
                    yield f"clips {widget.tabText(at)!r}"
        case QMenuBar() if widget.width() < widget.sizeHint().width():
            yield "hides menus"
        case QHeaderView():
            for at in range(widget.count()):
                title = widget.model().headerData(at, widget.orientation())
                if title and not widget.isSectionHidden(at):
                    yield from _wider([title], widget.fontMetrics(), widget.sectionSize(at))
        case ContentTable():
            yield from _clipped_cells(widget)
        case QLabel() | QAbstractButton() if _is_too_small(widget):
            yield f"is clipped at {widget.size().toTuple()}"


def _scrolls_sideways(widget: QWidget) -> Iterator[str]:
    if isinstance(widget, Table) and _has_wide_headings(widget):
        return
    if isinstance(widget, QAbstractScrollArea) and widget.horizontalScrollBar().isVisible():
        yield f"scrolls sideways by {widget.horizontalScrollBar().maximum()}"


def _has_wide_headings(table: Table) -> bool:
    """Return whether a table's headings are too wide to fit without scrolling."""
    header = table.horizontalHeader()
    return sum(map(header.sectionSizeHint, range(header.count()))) > table.viewport().width()


def _wider(texts: list[str], metrics: QFontMetrics, width: int) -> Iterator[str]:
    for text in texts:
        if (excess := metrics.horizontalAdvance(text) - width) > 0 and text:
            yield f"clips {text!r} by {excess}"


def _clipped_items(combo: QComboBox) -> Iterator[str]:
    """Check a combo box's items. Long ones may be elided unless the box is very narrow."""
    option, metrics = QStyleOptionComboBox(), combo.fontMetrics()
    combo.initStyleOption(option)
    kind, part = QStyle.ComplexControl.CC_ComboBox, QStyle.SubControl.SC_ComboBoxEditField
    width = combo.style().subControlRect(kind, option, part, combo).width()
    texts = [combo.itemText(at) for at in range(combo.count())]
    if width >= metrics.horizontalAdvance("x" * FEWEST_ELIDED):
        texts = [text for text in texts if len(text) <= LONGEST_WHOLE]
    yield from _wider(texts, metrics, width)


def _line_text_width(field: QLineEdit) -> int:
    option = QStyleOptionFrame()
    field.initStyleOption(option)
    part = QStyle.SubElement.SE_LineEditContents
    return field.style().subElementRect(part, option, field).width()


def _clipped_cells(table: ContentTable) -> Iterator[str]:
    """Check the accounts, amounts and findings, which must never be shortened."""
    model = table.rows
    for at, column in enumerate(model.columns):
        if column.kind in ("account", "amount", "status") and not table.isColumnHidden(at):
            for position, row in enumerate(model.rows[:10]):
                metrics = QFontMetrics(model.font_of(row, column))
                lines = model.lines(position, at)
                yield from _wider(lines, metrics, table.columnWidth(at))
                if len(lines) * metrics.height() > table.rowHeight(position):
                    yield f"clips the lines {lines}"


def _is_too_small(widget: QLabel | QAbstractButton) -> bool:
    if isinstance(widget, ElidedLabel):
        return widget.width() < 40  # its tooltip shows the full text
    if isinstance(widget, StatusButton):
        return "\u2026" in widget.text()  # it may use a shorter text, but not an elided one
    if not widget.text():
        return False
    if isinstance(widget, QLabel) and widget.wordWrap():
        inside, flags = widget.contentsRect(), Qt.TextFlag.TextWordWrap
        if widget.fontMetrics().boundingRect(inside, flags, widget.text()).width() > (
            inside.width() + 2
        ):
            return True  # a word is wider than the label
    if widget.hasHeightForWidth():
        return widget.height() < widget.heightForWidth(widget.width())
    needed = widget.sizeHint()
    return widget.width() < needed.width() or widget.height() < needed.height() - 1


def _misplaced(widget: QWidget) -> Iterator[str]:
    """Check that a widget is inside all its ancestors, or can be scrolled into view."""
    if isinstance(widget, CodeView) and isinstance(window := widget.window(), QDialog):
        for part in (widget, *window.findChildren(ComparisonPhrase)[:1]):
            if part.visibleRegion().boundingRect() != part.rect():
                yield f"needs scrolling to show its {type(part).__name__}"
    area, parent = enclosing_scroll_area(widget), widget
    while not parent.isWindow():
        parent = parent.parentWidget()
        place, allowed = QRect(widget.mapTo(parent, QPoint()), widget.size()), parent.rect()
        is_viewport = isinstance(area, QScrollArea) and parent is area.viewport()
        if is_viewport:  # content may scroll vertically, but never horizontally
            allowed.adjust(0, -area.widget().height(), 0, area.widget().height())
        if not allowed.contains(place):
            yield f"at {place.getRect()} is outside its {type(parent).__name__}"
            return
        if is_viewport or isinstance(parent, QAbstractItemView):
            return


def _stretched(widget: QWidget) -> Iterator[str]:
    if isinstance(widget, QPushButton) and widget.text() and widget.property("role") != "link":
        natural = widget.sizeHint()
        is_wide = widget.width() > 2 * natural.width() + scaled(MOST_SPARE_PX)
        if is_wide or widget.height() > 2 * natural.height():
            yield f"is stretched to {widget.size().toTuple()}"
