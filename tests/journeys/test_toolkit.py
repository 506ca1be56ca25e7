# SPDX-License-Identifier: Apache-2.0
"""Regression tests for PySide6 behaviour that Approver GUI relies on."""

import sys

import pytest
from PySide6.QtGui import QColor, QPalette
from PySide6.QtWidgets import QTableView

from approver_gui.ui.controls.widgets import set_property

CALLS = 500


@pytest.mark.skipif(sys.version_info >= (3, 12), reason="None is immortal from Python 3.12 on")
def test_void_qt_calls_do_not_decrease_the_reference_count_of_none(qapp):
    # PySide6 6.12.0 lost one reference to None per call, so Python eventually aborted.
    palette = QPalette()
    palette.setColor(QPalette.ColorRole.Text, QColor("red"))
    before = sys.getrefcount(None)

    for _ in range(CALLS):
        palette.setColor(QPalette.ColorRole.Text, QColor("red"))
        qapp.processEvents()

    assert sys.getrefcount(None) > before - CALLS // 2


def test_table_can_be_restyled_although_its_update_is_overloaded(qtbot):
    table = QTableView()
    qtbot.addWidget(table)
    table.ensurePolished()
    set_property(table, "card", True)
    assert table.property("card")
