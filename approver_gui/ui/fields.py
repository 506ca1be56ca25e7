# SPDX-License-Identifier: Apache-2.0
"""Fields of forms: check boxes, lists to choose from, numbers, files."""

from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QPoint, QSignalBlocker, QSize, Qt, QTimer, Signal
from PySide6.QtGui import QFocusEvent, QPaintEvent, QShowEvent
from PySide6.QtWidgets import (
    QAbstractItemView,
    QCheckBox,
    QComboBox,
    QCompleter,
    QLabel,
    QLineEdit,
    QListWidget,
    QListWidgetItem,
    QRadioButton,
    QSizePolicy,
    QSpinBox,
    QStyleOptionButton,
    QWidget,
)

from approver_gui.text import safe_text
from approver_gui.ui.dialogs import TaskDialog, ask_file
from approver_gui.ui.layouts import hbox, vbox
from approver_gui.ui.theme import tr
from approver_gui.ui.widgets import (
    ElidedLabel,
    Label,
    button,
    plain_tip,
    shortened,
    with_accessible_name,
)

# --- check boxes and radio buttons with words on several lines, which Qt's own cannot ---

NARROWEST = 20
"""Letters."""
if TYPE_CHECKING:
    _Button = QCheckBox
else:
    _Button = object


class _InLines(_Button):
    """What both have in common: their words take as many lines as they need."""

    def __init__(self, words: str) -> None:
        super().__init__(words)
        policy = QSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        policy.setHeightForWidth(True)
        self.setSizePolicy(policy)
        self._in_lines: dict[tuple[str, str, int], str] = {}
        self._is_painting = False

    def minimumSizeHint(self) -> QSize:
        whole, letters = self.sizeHint(), self.fontMetrics()
        least = self._around() + letters.horizontalAdvance("x" * NARROWEST)
        return QSize(min(whole.width(), least), whole.height())

    def heightForWidth(self, width: int) -> int:
        more = self._lines(width).count("\n") * self.fontMetrics().lineSpacing()
        return self.sizeHint().height() + more

    def hitButton(self, pos: QPoint) -> bool:
        return self.rect().contains(pos)

    def paintEvent(self, event: QPaintEvent) -> None:
        self._is_painting = True
        super().paintEvent(event)
        self._is_painting = False

    def initStyleOption(self, option: QStyleOptionButton) -> None:
        """Tell the style what to draw; sizes are asked for with the words in one line."""
        super().initStyleOption(option)
        if self._is_painting:
            option.text = self._lines(self.width())

    def _around(self) -> int:
        shown = self.fontMetrics().size(Qt.TextFlag.TextShowMnemonic.value, self.text())
        return super().sizeHint().width() - shown.width()

    def _lines(self, width: int) -> str:
        measured = (self.text(), self.font().key(), width)
        # The layouts around it ask for the same few widths again and again.
        if measured not in self._in_lines:
            self._in_lines[measured] = self._broken(width - self._around())
        return self._in_lines[measured]

    def _broken(self, room: int) -> str:
        letters = self.fontMetrics()
        lines: list[str] = []
        for word in self.text().split(" "):
            longer = f"{lines[-1]} {word}" if lines else word
            if lines and letters.horizontalAdvance(longer) <= room:
                lines[-1] = longer
            else:
                lines.append(word)
        return "\n".join(lines)


class CheckBox(_InLines, QCheckBox):
    """A choice of yes or no."""


class RadioButton(_InLines, QRadioButton):
    """One of several choices."""


# --- lists to choose one thing from ---

AT_A_GLANCE = 12
"""So many things are found by looking; among more of them, typing finds."""
ROOM = 32
"""Characters that there is always room for."""
LONGEST = 160
"""Characters of a name that are shown where there is room: a key's label, and its number."""


class ComboBox(QComboBox):
    """A list that tells a screen reader its accessible name, where no caption does.

    The same thing stays chosen when other things are offered.

    On Linux Qt tells it what a list shows, but not the list's own name: that must stand in a
    label beside it. Source: Qt's ``QAccessibleComboBox::text``.
    """

    def __init__(self, name: str = "", items: Sequence[str] = ()) -> None:
        super().__init__()
        self.setAccessibleName(name)
        self.addItems(items)
        self._things: tuple[object, ...] = ()
        self._unseen: Label | None = None

    def showEvent(self, event: QShowEvent) -> None:
        """Lay a label that nobody sees beside the list."""
        super().showEvent(event)
        beside = self.parentWidget()
        if beside is None or self._unseen or not self.accessibleName():
            return
        directly = Qt.FindChildOption.FindDirectChildrenOnly
        captions = beside.findChildren(QLabel, options=directly)
        if all(caption.buddy() is not self for caption in captions):
            self._unseen = Label(self.accessibleName())
            self._unseen.hide()
            self._unseen.setParent(beside)
            self._unseen.setBuddy(self)

    def offer(self, things: Sequence[tuple[object, str]]) -> None:
        offered = tuple(thing for thing, _name in things)
        if offered == self._things:
            return
        before = self.thing()
        with QSignalBlocker(self):
            self._things = offered
            self.clear()
            self._let_type(on=len(offered) > AT_A_GLANCE)
            self.addItems([shortened(safe_text(name), LONGEST) for _thing, name in things])
            self.choose(before)
        self.currentTextChanged.emit(self.currentText())

    def offer_names(self, names: Iterable[str]) -> None:
        self.offer([(name, name) for name in names])

    def set_width_in_characters(self, characters: int) -> None:
        """Be wide enough for so many characters, and measure none of the names."""
        self.setSizeAdjustPolicy(self.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        self.setMinimumContentsLength(characters)

    def _let_type(self, *, on: bool) -> None:
        """Prepare for many things, or for few."""

    def thing(self) -> object:
        at = self.currentIndex()
        if self.isEditable() and self.currentText() != self.itemText(at):
            at = self.findText(self.currentText().strip(), Qt.MatchFlag.MatchFixedString)
        return self._things[at] if 0 <= at < len(self._things) else None

    def choose(self, thing: object) -> None:
        if thing in self._things:
            self.setCurrentIndex(self._things.index(thing))


class SearchableComboBox(ComboBox):
    """A list of things of one kind, of which there may be many: typing finds them."""

    def __init__(self) -> None:
        super().__init__()
        self.set_width_in_characters(ROOM)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.setMaxVisibleItems(AT_A_GLANCE)
        self.setInsertPolicy(QComboBox.InsertPolicy.NoInsert)

    def minimumSizeHint(self) -> QSize:
        whole = super().minimumSizeHint()
        return QSize(whole.width() // 2, whole.height())

    def lacks(self, nothing: str) -> str:
        """Return why nothing is chosen; ``nothing`` is said where the list is empty."""
        if self.thing() is not None:
            return ""
        unknown = tr("Nothing in the list has this name: choose from the list.")
        return unknown if self._things else nothing

    def _let_type(self, *, on: bool) -> None:
        if on == self.isEditable():
            return
        self.setEditable(on)
        if on:
            line = _SearchField(placeholderText=tr("Type a part of the name"))
            line.setAccessibleName(self.accessibleName())
            self.setLineEdit(line)
            line.editingFinished.connect(self._take_only_one)
            finder = QCompleter(self.model(), self, maxVisibleItems=AT_A_GLANCE)
            finder.setFilterMode(Qt.MatchFlag.MatchContains)
            finder.setCaseSensitivity(Qt.CaseSensitivity.CaseInsensitive)
            self.setCompleter(finder)

    def _take_only_one(self) -> None:
        typed = self.currentText().strip()
        if typed and self.thing() is None:
            names = [self.itemText(at).casefold() for at in range(self.count())]
            found = [at for at, name in enumerate(names) if typed.casefold() in name]
            if len(found) == 1:
                self.setCurrentIndex(found[0])


class _SearchField(QLineEdit):
    """A line that is typed over: whoever comes to it looks for something else."""

    def focusInEvent(self, event: QFocusEvent) -> None:
        """Select all of it, once the click that came here has put the cursor."""
        super().focusInEvent(event)
        QTimer.singleShot(0, self, self.selectAll)


class FilterField(QLineEdit):
    """A line that says what to look for, heard while it is typed."""

    def __init__(self, words: str, changed: Callable[[], None], name: str = "") -> None:
        super().__init__(placeholderText=words, clearButtonEnabled=True)
        self.setAccessibleName(name or tr("Filter"))
        self.textChanged.connect(lambda _text: changed())


class SideList(QListWidget):
    """A list beside what it leads to; ``chosen`` gets the row that was clicked or entered."""

    def __init__(self, name: str, chosen: Callable[[int], None]) -> None:
        super().__init__()
        self.setAccessibleName(name)
        self.setTextElideMode(Qt.TextElideMode.ElideMiddle)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        for pressed in (self.itemActivated, self.itemClicked):
            pressed.connect(lambda item: chosen(self.row(item)))


# --- several names to tick ---

MOST_ROWS = 6


class CheckList(QWidget):
    """Names to tick; of many, typing shows those with a text, and those that are ticked."""

    changed = Signal()

    def __init__(self, caption: str) -> None:
        super().__init__()
        self._names: tuple[str, ...] = ()
        self.filter = FilterField(tr("Type a part of the name"), self._sift)
        self.filter.hide()
        self.list = with_accessible_name(QListWidget(), caption)
        self.list.setUniformItemSizes(True)
        self.list.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.list.itemChanged.connect(lambda _item: self.changed.emit())
        vbox(self, self.filter, self.list, spacing=4)
        self.setFocusProxy(self.list)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Fixed)

    def offer(self, names: Sequence[str]) -> None:
        if tuple(names) == self._names:
            return
        ticked = set(self.ticked())
        self._names = tuple(names)
        with QSignalBlocker(self.list):
            self.list.clear()
            for name in names:
                item = QListWidgetItem(safe_text(name), self.list)
                item.setToolTip(plain_tip(safe_text(name)))
                item.setCheckState(_state(is_on=name in ticked))
        self.filter.clear()
        self.filter.setVisible(len(names) > AT_A_GLANCE)
        self._fit()

    def showEvent(self, event: QShowEvent) -> None:
        """Fit the height again: only now the rows have the window's style."""
        super().showEvent(event)
        self._fit()

    def ticked(self) -> tuple[str, ...]:
        items = zip(self._names, self._items(), strict=True)
        return tuple(name for name, item in items if _is_on(item))

    def tick(self, name: str, *, on: bool = True) -> None:
        self.list.item(self._names.index(name)).setCheckState(_state(is_on=on))

    def _fit(self) -> None:
        rows = max(1, min(len(self._names), MOST_ROWS))
        row = max(self.list.sizeHintForRow(0), self.list.fontMetrics().height())
        self.list.setFixedHeight(rows * row + 2 * self.list.frameWidth())

    def _items(self) -> Sequence[QListWidgetItem]:
        return [self.list.item(at) for at in range(self.list.count())]

    def _sift(self) -> None:
        wanted = self.filter.text().casefold().strip()
        for item in self._items():
            item.setHidden(wanted not in item.text().casefold() and not _is_on(item))


def _is_on(item: QListWidgetItem) -> bool:
    return item.checkState() is Qt.CheckState.Checked


def _state(*, is_on: bool) -> Qt.CheckState:
    return Qt.CheckState.Checked if is_on else Qt.CheckState.Unchecked


NUMBER_MARGIN = 7


class NumberField(QSpinBox):
    """A field for a whole number, typed or changed by the arrow keys."""

    def __init__(self, lowest: int, highest: int, value: int, suffix: str = "") -> None:
        super().__init__(minimum=lowest, maximum=highest, suffix=suffix)
        self.setValue(value)
        # The style sheet's padding does not reach the number.
        self.lineEdit().setTextMargins(NUMBER_MARGIN, 0, 0, 0)


class FileField(QWidget):
    """A row of a dialog: a button that asks for a file, and the name of what was chosen."""

    def __init__(self, caption: str, dialog: TaskDialog) -> None:
        super().__init__()
        self.caption, self._dialog = caption, dialog
        self.path: Path | None = None
        self.choose = button(tr("Choose..."), self._on_choose)
        self.choose.setAccessibleName(tr("Choose: {what}").format(what=caption))
        self._shown = ElidedLabel(tr("no file yet"), role="muted")
        vbox(self, hbox(self.choose, self._shown, spacing=12, grows=1))
        dialog.captioned(caption, self, self.choose)

    def lacks(self) -> str:
        return "" if self.path else tr("Choose a file: {what}.").format(what=self.caption)

    def take(self, path: Path | None) -> None:
        self.path = path
        self._shown.show_text(path.name if path else tr("no file yet"))
        self.choose.setAccessibleDescription(self._shown.accessibleName())
        self._dialog.refresh()

    def _on_choose(self) -> None:
        if path := ask_file(self, self.caption):
            self.take(path)
