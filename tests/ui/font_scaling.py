# SPDX-License-Identifier: Apache-2.0
"""Scale the application font as desktop settings do."""

from collections.abc import Iterator
from contextlib import contextmanager

from PySide6.QtGui import QFont
from PySide6.QtWidgets import QApplication

from approver_gui.ui.controls.theme import set_appearance

POINTS = 10.5
"""The default desktop font size."""


@contextmanager
def scaled_font(app: QApplication, scale: float) -> Iterator[None]:
    """Temporarily scale the default desktop font size by a factor."""
    before = app.font()
    font = QFont(before)
    font.setPointSizeF(POINTS * scale)
    _apply_font(app, font)
    try:
        yield
    finally:
        _apply_font(app, before)


def _apply_font(app: QApplication, font: QFont) -> None:
    app.setFont(font)
    app.setProperty("approver_scheme", "")  # forces the style sheet to be regenerated
    set_appearance(app, "light")
