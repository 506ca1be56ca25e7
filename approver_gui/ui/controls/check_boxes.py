# SPDX-License-Identifier: Apache-2.0
"""Check boxes and radio buttons with word wrap, which Qt's own lack."""

from typing import TYPE_CHECKING

from PySide6.QtCore import QPoint, QSize, Qt
from PySide6.QtGui import QPaintEvent
from PySide6.QtWidgets import QCheckBox, QRadioButton, QSizePolicy, QStyleOptionButton

NARROWEST = 20
"""The minimum width of a wrapping button's label, in characters."""
if TYPE_CHECKING:
    _Button = QCheckBox
else:
    _Button = object


class _InLines(_Button):
    """A mixin that wraps the label of a check box or radio button."""

    def __init__(self, words: str) -> None:
        super().__init__(words)
        policy = QSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        policy.setHeightForWidth(True)
        self.setSizePolicy(policy)
        self._wrapped_cache: dict[tuple[str, str, int], str] = {}
        self._painted: str | None = None  # the wrapped label, during painting

    def minimumSizeHint(self) -> QSize:
        whole = self.sizeHint()
        metrics = self.fontMetrics()
        least = self._non_text_width() + metrics.horizontalAdvance("x" * NARROWEST)
        return QSize(min(whole.width(), least), whole.height())

    def heightForWidth(self, width: int) -> int:
        more = self._lines(width).count("\n") * self.fontMetrics().lineSpacing()
        return self.sizeHint().height() + more

    def hitButton(self, pos: QPoint) -> bool:
        return self.rect().contains(pos)

    def paintEvent(self, event: QPaintEvent) -> None:
        # Wrap first, because measuring the label also calls ``initStyleOption``.
        self._painted = self._lines(self.width())
        super().paintEvent(event)
        self._painted = None

    def initStyleOption(self, option: QStyleOptionButton) -> None:
        """Use the wrapped label for painting and the unwrapped label for sizing."""
        super().initStyleOption(option)
        if self._painted is not None:
            option.text = self._painted

    def _non_text_width(self) -> int:
        shown = self.fontMetrics().size(Qt.TextFlag.TextShowMnemonic.value, self.text())
        return super().sizeHint().width() - shown.width()

    def _lines(self, width: int) -> str:
        measured = (self.text(), self.font().key(), width)
        # Cache the result, because parent layouts repeatedly query the same few widths.
        if measured not in self._wrapped_cache:
            self._wrapped_cache[measured] = self._broken(width - self._non_text_width())
        return self._wrapped_cache[measured]

    def _broken(self, width: int) -> str:
        metrics = self.fontMetrics()
        lines: list[str] = []
        for word in self.text().split(" "):
            longer = f"{lines[-1]} {word}" if lines else word
            if lines and metrics.horizontalAdvance(longer) <= width:
                lines[-1] = longer
            else:
                lines.append(word)
        return "\n".join(lines)


class CheckBox(_InLines, QCheckBox):
    """A check box whose label wraps."""


class RadioButton(_InLines, QRadioButton):
    """A radio button whose label wraps."""
