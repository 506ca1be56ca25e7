# SPDX-License-Identifier: Apache-2.0
"""Tests for wrapping layouts and for reading the contents of a layout."""

import gc

import pytest
import shiboken6
from PySide6.QtWidgets import QFormLayout, QLineEdit, QSpacerItem, QWidget, QWidgetItem

from approver_gui.ui.controls.layouts import (
    FlowLayout,
    form_label,
    hbox,
    reading_order,
    vbox,
    widget_of,
)


def test_flow_layout_wraps_items_and_can_right_align_last_one(show):
    for width, apart, places in (
        (320, 0, [(0, 10), (110, 0), (220, 0)]),  # shorter items are centred vertically
        (319, 0, [(0, 10), (110, 0), (0, 40)]),
        (100, 0, [(0, 0), (0, 20), (0, 60)]),
        (600, 1, [(0, 10), (110, 0), (500, 0)]),
        (250, 1, [(0, 10), (110, 0), (150, 40)]),
    ):
        holder, boxes = QWidget(), [QWidget() for _ in range(3)]
        for widget, height in zip(boxes, (10, 30, 30), strict=True):
            widget.setFixedSize(100, height)
        row = FlowLayout(*boxes, apart=apart, spacing=10)
        holder.setLayout(row)
        holder.resize(width, row.heightForWidth(width))
        show(holder)
        assert [widget.pos().toTuple() for widget in boxes] == places


def test_flow_layout_reports_size_hints(qapp):
    holder, low, high = QWidget(), QWidget(), QWidget()
    low.setFixedSize(50, 10)
    high.setFixedSize(50, 30)
    row = FlowLayout(low, high)
    holder.setLayout(row)
    assert (row.sizeHint().toTuple(), row.minimumSize().toTuple()) == ((108, 30), (50, 30))
    assert row.heightForWidth(1000) == 30
    assert row.itemAt(2) is row.takeAt(2) is None
    assert row.takeAt(1)
    assert row.takeAt(0)
    assert (row.count(), row.heightForWidth(1000)) == (0, 0)


@pytest.fixture
def new_wrappers(small_heap, qtbot):
    """Provide a function that returns the layout item wrappers created during the test."""

    def wrappers():
        return {id(it): it for it in gc.get_objects() if type(it) in (QWidgetItem, QSpacerItem)}

    before = wrappers()
    return lambda: wrappers().keys() - before.keys()


@pytest.mark.parametrize(
    "remove",
    [
        pytest.param(lambda field, other: other.addWidget(field), id="moved"),
        pytest.param(lambda field, _other: field.setParent(None), id="detached"),
        pytest.param(lambda field, _other: shiboken6.delete(field), id="deleted"),
    ],
)
def test_reading_order_leaves_no_wrapper_for_an_item_that_qt_deletes(new_wrappers, remove):
    holder, other = QWidget(), QWidget()
    first, second, third = (QLineEdit() for _ in range(3))
    layout = vbox(holder, first, hbox(second, None), widget_of(hbox(third)))
    assert list(reading_order(layout)) == [first, second, third]

    remove(second, vbox(other))

    assert not new_wrappers()
    assert list(reading_order(layout)) == [first, third]


def test_reading_order_keeps_the_widgets_of_a_layout_without_a_parent(qtbot):
    layout = vbox(
        None, QLineEdit("one"), hbox(QLineEdit("two")), FlowLayout(QLineEdit("three"))
    )
    for _ in range(2):
        assert [field.text() for field in reading_order(layout)] == ["one", "two", "three"]
    holder = widget_of(layout)
    assert len(holder.findChildren(QLineEdit)) == 3


def test_reading_order_keeps_a_spacer_that_was_created_in_python(qtbot):
    holder = QWidget()
    layout = vbox(holder)
    spacer = QSpacerItem(10, 20)
    layout.addItem(spacer)

    assert not list(reading_order(layout))
    assert not shiboken6.ownedByPython(spacer)


def test_form_label_leaves_no_wrapper(new_wrappers):
    holder = QWidget()
    form = QFormLayout(holder)
    form.addRow("Name", QLineEdit())
    form.addRow(QLineEdit())

    assert form_label(form, 0).text() == "Name"
    assert form_label(form, 1) is None
    assert not new_wrappers()
