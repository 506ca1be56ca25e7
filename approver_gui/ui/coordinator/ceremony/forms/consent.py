# SPDX-License-Identifier: Apache-2.0
"""The confirmations for an operation that loses or blocks a key, or that cannot be checked."""

from collections.abc import Sequence

from PySide6.QtCore import QSignalBlocker, Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.flows.ceremony.operations.consequences import Consequence
from approver_gui.flows.gate.objections import Objection, ObjectionError, decide
from approver_gui.text import Sentence
from approver_gui.tokens.sheet import MAX_SHEET_REASON_CHARACTERS
from approver_gui.ui.controls.fields import reason_problem
from approver_gui.ui.controls.layouts import clear, vbox, widget_of
from approver_gui.ui.controls.theme import tr, window_text
from approver_gui.ui.controls.widgets import captioned


class ConsentFields(QWidget):
    """A field for the label of each lost key, and a reason for an unknown cost."""

    changed = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.labels: dict[str, QLineEdit] = {}
        self._lost: frozenset[str] = frozenset()  # the labels whose loss is permanent
        self._asked: object = None
        self._objections: Sequence[Objection] = ()
        self._fields = vbox(spacing=6)
        text = tr("Reason for continuing without this check")
        self.reason = QLineEdit(maxLength=MAX_SHEET_REASON_CHARACTERS)
        self.reason.textChanged.connect(self.changed)
        self._reason_row = widget_of(captioned(text, self.reason))
        vbox(self, self._fields, self._reason_row, spacing=6)

    def ask(
        self,
        operation: Sentence | None,
        losses: Sequence[Consequence],
        objections: Sequence[Objection],
    ) -> None:
        """Show the fields for an operation. Answers never carry over to another one."""
        labels = tuple(loss.name for loss in losses)
        self._lost = frozenset(loss.name for loss in losses if loss.is_permanent)
        asked = (operation, labels, self._lost, tuple(objections))
        if asked == self._asked:
            return
        self._asked = asked
        self._objections = objections
        self.labels = {}
        clear(self._fields)
        for label in dict.fromkeys(labels):
            text = tr("To continue although this blocks key {label}, type its label")
            if label in self._lost:
                text = tr("To abandon key {label} permanently, type its label")
            field = self.labels[label] = QLineEdit()
            field.textChanged.connect(self.changed)
            caption = text.format(label=window_text(label))
            self._fields.addWidget(widget_of(captioned(caption, field)))
        with QSignalBlocker(self.reason):
            self.reason.clear()
        self._reason_row.setVisible(bool(objections))
        self.setVisible(bool(labels or objections))

    def abandoned(self) -> tuple[str, ...]:
        return tuple(label for label, field in self.labels.items() if field.text() == label)

    def missing(self) -> str:
        """Return why the operation cannot start yet, or "" if it can."""
        if labels := [label for label in self.labels if label not in self.abandoned()]:
            text = tr("Key {label} would be blocked. See the summary.")
            if labels[0] in self._lost:
                text = tr("Key {label} would be lost. See the summary.")
            return text.format(label=window_text(labels[0]))
        try:
            decide(self._objections, self.reason.text(), self._objections)
        except ObjectionError:
            missing = tr("Have the keys listed first, or enter a reason in the summary.")
            return reason_problem(self.reason.text()) or missing
        return ""
