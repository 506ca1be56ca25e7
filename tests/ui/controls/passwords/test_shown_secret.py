# SPDX-License-Identifier: Apache-2.0
"""Tests for showing a new passphrase without giving it to other programs."""

import pytest
from PySide6.QtGui import QAccessible
from PySide6.QtWidgets import QApplication, QWidget

from approver_gui.ui.controls.passwords.password_fields import NewPassphraseField
from approver_gui.ui.controls.passwords.shown_secret import ShownSecret

SECRET = "walnut comet saddle ivory plank"


@pytest.fixture
def fields(show):
    fields = show(NewPassphraseField(lambda: None))
    fields.show_text.click()
    return fields


def test_shown_passphrase_is_painted_and_wraps(fields):
    line = fields.findChild(ShownSecret)
    images = []
    for text in (SECRET, SECRET.replace("comet", "camel"), SECRET):
        fields.first.setText(text)
        images.append(line.grab().toImage())
    assert images[0] == images[2] != images[1]
    assert line.heightForWidth(100) > line.heightForWidth(1000)


def test_shown_passphrase_cannot_be_copied_and_is_no_accessible_text(fields):
    QApplication.clipboard().setText("earlier")
    fields.first.setText(SECRET)
    fields.first.selectAll()
    fields.first.copy()
    assert QApplication.clipboard().text() == "earlier"
    for widget in fields.findChildren(QWidget):
        interface = QAccessible.queryAccessibleInterface(widget)
        for kind in (
            QAccessible.Text.Name,
            QAccessible.Text.Description,
            QAccessible.Text.Value,
        ):
            assert "walnut" not in interface.text(kind)
