# SPDX-License-Identifier: Apache-2.0
"""The fields of the Plan page: captioned rows, lists of names and paths."""

from collections.abc import Callable, Collection, Sequence
from pathlib import Path

from PySide6.QtCore import QSignalBlocker, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QLineEdit, QPushButton, QSizePolicy, QWidget

from approver_gui.features.setup.planning.choices import Options
from approver_gui.ui.controls.blocks import Disclosure, Surface
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.layouts import FlowLayout, ResponsiveRow, hbox, vbox, widget_of
from approver_gui.ui.controls.page_stack import scaled
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import ElidedLabel, Label, button, with_accessible_name

_SHORT_NAME = 12  # in characters; a longer name is elided if its chip does not fit
_MOST_CHIPS, _FIRST_CHIPS = 20, 8  # the rest of a longer list is shown on request
_NARROWEST_FIELD = 140  # fits a short choice such as "2 (minimum)"


class FieldCell(QWidget):
    """A field below its caption, optionally followed by a button."""

    def __init__(self, caption: str, field: QWidget, *buttons: QPushButton) -> None:
        super().__init__()
        label = Label(caption, role="small", wrap=True)
        label.setBuddy(with_accessible_name(field, caption))
        field.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        field.setMinimumWidth(scaled(_NARROWEST_FIELD))
        vbox(self, None, label, hbox(field, *buttons, grows=0), spacing=2)


def path_cell(
    caption: str, field: QLineEdit, ask: Callable[[QWidget, str], Path | None]
) -> FieldCell:
    """Return a cell for a path that is typed, or chosen in the dialog that ``ask`` opens."""

    def choose() -> None:
        if path := ask(field, caption):
            field.setText(str(path))
            field.editingFinished.emit()

    name = tr("Choose: {what}").format(what=caption)
    return FieldCell(
        caption, field, with_accessible_name(button(tr("Choose..."), choose), name)
    )


def field_row(*cells: QWidget, wide: int | None = None, narrowest: int = 170) -> ResponsiveRow:
    """Return a row of cells in which the cell at index ``wide`` is twice as wide."""
    row = ResponsiveRow(*cells, narrowest=narrowest)
    row.line.setSpacing(12)
    if wide is not None:
        row.line.setStretch(wide, 2)
    return row


def section(title: str, aside: Sequence[QWidget], *rows: QWidget) -> Surface:
    """Return a card with a title, and the widgets ``aside`` at the right of the title."""
    card = Surface()
    heading = FlowLayout(Label(title, role="question"), *aside, apart=len(aside), spacing=6)
    vbox(card, heading, *rows, spacing=10, margin=(20, 14, 20, 10))
    return card


def disclosure_row(summary: Label, first: Disclosure, *others: Disclosure) -> QWidget:
    """Put several disclosures' links and a summary on one line, above their contents."""
    links = (other.link for other in others)
    line = FlowLayout(first.link, summary, *links, apart=len(others), spacing=10)
    row = widget_of(vbox(None, line, *(part.content for part in (first, *others))))
    for part in (first, *others):
        part.setParent(row)  # now empty, but it still connects its link to its content
        part.hide()
    return row


class ChoiceField(ComboBox):
    """A list that can be narrow, and whose value does not change when the page scrolls."""

    def __init__(self) -> None:
        super().__init__()
        self.set_width_in_characters(6)
        self.setInsertPolicy(ComboBox.InsertPolicy.NoInsert)

    def show_choices(self, options: Options, chosen: object) -> None:
        self.offer([(pair, translate(pair[1])) for pair in options.items()])
        self.choose((chosen, options.get(chosen)))

    def suggest(self, names: Sequence[str]) -> None:
        """Replace the list of an editable field without changing its text."""
        text = self.currentText()
        with QSignalBlocker(self.lineEdit() or self):
            self.clear()
            self.addItems(names)
            self.setCurrentIndex(self.findText(text))
            self.setEditText(text)

    def value(self) -> object:
        pair = self.current_value()
        return pair[0] if isinstance(pair, tuple) else None


class NameChips(QWidget):
    """A list of user names. "Add..." opens a field, in which Enter adds the typed name.

    The field stays open for the next name, until Enter or Escape is pressed in the empty field.
    ``check`` returns the reason why a name cannot be added, or an empty string.
    """

    added = Signal(str)
    removed = Signal(str)

    def __init__(self, add_name: str, check: Callable[[str], str]) -> None:
        super().__init__()
        self._check = check
        self._shown: tuple[tuple[str, bool], ...] = ()
        self._chips: list[QWidget] = []
        self._is_expanded = False
        self.remove_buttons: dict[str, QPushButton] = {}
        self.show_all = button("", self._expand, role="link")
        self.add = with_accessible_name(button(tr("Add..."), self._open, role="link"), add_name)
        self.field = with_accessible_name(QLineEdit(placeholderText=tr("User name")), add_name)
        self.field.setFixedWidth(scaled(130))
        self.field.editingFinished.connect(self.commit)
        self.error = Label(role="wrong", wrap=True)
        self._flow = FlowLayout(self.show_all, self.field, self.add, spacing=6)
        self._column = vbox(self, self._flow, self.error, spacing=4)
        for widget in (self.show_all, self.field, self.error):
            widget.hide()

    def show_names(self, names: Sequence[str], fixed: Collection[str]) -> None:
        """Show the names. Those in ``fixed`` cannot be removed."""
        shown = tuple((name, name in fixed) for name in names)
        if shown != self._shown:
            self._shown = shown
            self._build_chips()

    def _build_chips(self) -> None:
        # Qt would otherwise lay out the whole page again for each chip that it shows.
        self._column.setEnabled(False)
        controls = (self.show_all, self.field, self.add)
        self.remove_buttons = {}
        for chip in self._chips:
            chip.hide()
            chip.deleteLater()
        for widget in (*self._chips, *controls):
            self._flow.removeWidget(widget)
        is_whole = self._is_expanded or len(self._shown) <= _MOST_CHIPS
        shown = self._shown if is_whole else self._shown[:_FIRST_CHIPS]
        self._chips = [self._chip(name, is_fixed=is_fixed) for name, is_fixed in shown]
        for widget in (*self._chips, *controls):
            self._flow.addWidget(widget)
        for chip in self._chips:
            chip.show()
        self.show_all.setText(tr("Show all {count}").format(count=len(self._shown)))
        self.show_all.setVisible(len(shown) < len(self._shown))
        self._column.setEnabled(True)
        self._column.invalidate()

    def _expand(self) -> None:
        self._is_expanded = True
        self._build_chips()

    def _chip(self, name: str, *, is_fixed: bool) -> QWidget:
        label = ElidedLabel(name) if len(name) > _SHORT_NAME else Label(name)
        margin = (10, 5, 10, 5) if is_fixed else (10, 4, 4, 4)
        chip = Surface("chip")
        line = hbox(label, spacing=2, margin=margin)
        chip.setLayout(line)
        if not is_fixed:
            remove = button("\u00d7", lambda: self._remove(name), role="remove")
            remove.setAccessibleName(tr("Remove {user}").format(user=name))
            remove.setToolTip(remove.accessibleName())
            line.addWidget(remove)
            self.remove_buttons[name] = remove
        return chip

    def _remove(self, name: str) -> None:
        self.add.setFocus()
        self.removed.emit(name)

    def _open(self) -> None:
        self.field.show()
        self.field.setFocus()

    def commit(self) -> bool:
        """Add the typed name, if there is one. Returns False if it is invalid."""
        name = self.field.text().strip()
        error = self._check(name) if name else ""
        self.error.show_or_hide(error)
        self.field.setAccessibleDescription(error)
        if not error:
            self.field.clear()
            if name:
                self._is_expanded = True  # the new name is the last one
                self.added.emit(name)
            else:
                if self.field.hasFocus():
                    self.add.setFocus()
                self.field.hide()
        return not error

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Escape and self.field.hasFocus():
            self.field.clear()
            self.commit()
        elif event.key() not in (Qt.Key.Key_Return, Qt.Key.Key_Enter):  # They only add a name.
            super().keyPressEvent(event)
