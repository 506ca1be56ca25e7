# SPDX-License-Identifier: Apache-2.0
"""Tests that FlowLayout moves buttons to the next row if they do not fit."""

from PySide6.QtWidgets import QWidget

from approver_gui.ui.controls.layouts import FlowLayout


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
