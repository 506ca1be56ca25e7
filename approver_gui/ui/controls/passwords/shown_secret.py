# SPDX-License-Identifier: Apache-2.0
"""The line that shows what has been typed into a secret field."""

from PySide6.QtCore import QRect, QSize, Qt
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QLineEdit, QSizePolicy, QWidget

from approver_gui.ui.controls.theme import fixed_font

_FLAGS = Qt.TextFlag.TextWrapAnywhere.value | Qt.AlignmentFlag.AlignLeft.value
_INDENT = 10  # about that of the field's own text


class ShownSecret(QWidget):
    """Paints a field's text, while the field itself stays in password mode.

    Other programs can read selected text through the X11 selection, and a label's text through
    the accessibility bus. Painted text reaches neither.
    """

    def __init__(self, field: QLineEdit) -> None:
        super().__init__()
        self._field = field
        self.setFont(fixed_font())
        policy = QSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Minimum)
        policy.setHeightForWidth(True)
        self.setSizePolicy(policy)
        field.textChanged.connect(self._on_changed)
        self.hide()

    def _on_changed(self, _text: str) -> None:
        self.updateGeometry()
        self.update()

    def sizeHint(self) -> QSize:
        return QSize(0, self.fontMetrics().height())

    def heightForWidth(self, width: int) -> int:
        room = QRect(0, 0, max(width - _INDENT, 1), 0)
        return self.fontMetrics().boundingRect(room, _FLAGS, self._field.text() or " ").height()

    def paintEvent(self, _event: QPaintEvent) -> None:
        with QPainter(self) as painter:
            painter.drawText(self.rect().adjusted(_INDENT, 0, 0, 0), _FLAGS, self._field.text())
