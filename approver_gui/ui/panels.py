# SPDX-License-Identifier: Apache-2.0
"""Framed surfaces: messages, how an act ended, and where files are dropped."""

import traceback
from collections.abc import Callable, Sequence
from pathlib import Path

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QDragEnterEvent, QDragLeaveEvent, QDropEvent
from PySide6.QtWidgets import QFrame, QMessageBox, QPlainTextEdit, QPushButton, QWidget

from approver_gui.errors import exception_chain
from approver_gui.signing.messages import ApproverError, safe_text
from approver_gui.text import MAX_SHOWN_CHARACTERS, verbatim_values
from approver_gui.ui.layouts import clear, hbox, marked, vbox
from approver_gui.ui.theme import tr, translate
from approver_gui.ui.widgets import Icon, Label, button, copy_text, set_accessible, set_property


class Panel(QFrame):
    """A framed surface that the Tab key reaches, so that a screen reader reads it."""

    def __init__(self, kind: str, name: str = "") -> None:
        super().__init__()
        self.setAccessibleName(name)
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.set_kind(kind)

    def set_kind(self, kind: str) -> None:
        set_property(self, "panel", kind)


class EdgeFrame(QFrame):
    """A surface at an edge of a page: ``header``, ``footer`` or ``side`` of the style sheet."""

    def __init__(self, edge: str) -> None:
        super().__init__()
        self.setObjectName(edge)


def empty_panel(title: str, words: str) -> Panel:
    panel = Panel("read")
    heading, text = Label(title, role="question"), Label(words, role="muted", wrap=True)
    vbox(panel, heading, text, margin=24)
    set_accessible(panel, title, words)
    return panel


_SURFACES = {"next": "read", "key": "read"}


class MessagePanel(Panel):
    """Mark, caption and words, with buttons behind them; gone where there are no words."""

    def __init__(
        self, mark: str, caption: str = "", words: str = "", acts: Sequence[QPushButton] = ()
    ) -> None:
        super().__init__(_SURFACES.get(mark, mark))
        self._caption = Label(caption, role="strong", wrap=True)
        if not caption:
            self._caption.hide()  # shown before it has a parent, it would be a window
        self.words = Label(wrap=True)
        self._mark = Icon(mark)
        inside = vbox(None, self._caption, self.words, spacing=4)
        line = hbox(self._mark, inside, *acts, spacing=12, margin=(12, 10, 12, 10), grows=1)
        if not acts:  # beside a button the words stand in the middle, and the mark with them
            line.setAlignment(self._mark, Qt.AlignmentFlag.AlignTop)
        self.setLayout(line)
        self._write(words)
        if not words:
            self.hide()

    def tell(self, words: str, mark: str = "", caption: str | None = None) -> None:
        if mark:
            self.set_kind(_SURFACES.get(mark, mark))
            self._mark.draw(mark)
        if caption is not None:
            self._caption.tell(caption)
        self._write(words)
        self.setVisible(bool(words))

    def _write(self, words: str) -> None:
        self.words.show_text(words)
        name = self._caption.text() or words
        set_accessible(self, name, words if name != words else "")


# --- how an act ended: an error in three sentences, a bug with text to copy ---


class MessageBar(Panel):
    """How an act ended, on the page where it was begun: what went wrong, or what was done."""

    def __init__(self) -> None:
        super().__init__("stop")
        self._mark = Icon("stop", size=20)
        self._labels = (Label(role="question", wrap=True), Label(wrap=True), Label(wrap=True))
        self._offers = hbox()
        self._words = words = vbox(None, *self._labels, spacing=4)
        self.full_text: QPlainTextEdit | None = None
        vbox(self, marked(self._mark, words), self._offers, margin=12)
        self.hide()

    def offer(self, words: str, act: Callable[[], None]) -> None:
        self._offers.addWidget(button(words, act))
        self._offers.addStretch(1)

    def show_trouble(self, error: ApproverError | None, about: str = "") -> None:
        if error is None:
            self.hide()
            return
        title = f"{safe_text(about)}: " * bool(about) + translate(error.title)
        sentences = [translate(error.detail), translate(error.hint)]
        to_copy = "\n".join((*verbatim_values(error.detail), *verbatim_values(error.hint)))
        is_long = len(to_copy) > MAX_SHOWN_CHARACTERS
        if is_long:  # a label would shorten it, or fill the window
            sentences = [sentence.replace(to_copy, "") for sentence in sentences]
        self._draw("stop", title, *sentences)
        if is_long:
            self._show_in_full(to_copy)

    def _show_in_full(self, text: str) -> None:
        """Show text in a scrolling field, with a button that copies it."""
        if self.full_text is None:
            self.full_text = QPlainTextEdit(self, readOnly=True, tabChangesFocus=True)
            self.full_text.setAccessibleName(tr("Text to copy"))
            self.full_text.setProperty("fixed", True)
            self.full_text.setFixedHeight(5 * self.fontMetrics().lineSpacing())
            self._words.addWidget(self.full_text)
        self.full_text.setPlainText(text)
        self.full_text.show()
        copy = button(tr("Copy"), lambda: copy_text(text, copy))
        self._offers.addWidget(copy)
        self._offers.addStretch(1)

    def fail(self, error: ApproverError) -> None:
        """Show what went wrong, and let keyboard and screen reader go on there."""
        self.show_trouble(error)
        self.setFocus()

    def show_done(self, what: str, more: str = "") -> None:
        self._draw("good", what, more, "")

    def _draw(self, kind: str, *sentences: str) -> None:
        clear(self._offers)
        if self.full_text is not None:
            self.full_text.hide()
        self.set_kind(kind)
        self._mark.draw(kind)
        for label, words in zip(self._labels, sentences, strict=True):
            label.tell(words)
        set_accessible(self, sentences[0], " ".join(sentences[1:]).strip())
        self.show()


def show_error(error: ApproverError, parent: QWidget | None) -> QMessageBox:
    words = f"{translate(error.detail)}\n\n{translate(error.hint)}"
    return _open_box(parent, translate(error.title), words)


def show_bug(bug: BaseException, parent: QWidget | None) -> QMessageBox:
    """Open a dialog that says where a bug struck, not its message, which may quote secrets."""
    words = tr(
        "The program has a fault. Files that were already saved are safe. Copy the"
        " text below, send it to the people who maintain the program, then restart"
        " it."
    )
    where = f"{exception_chain(bug)}\n{''.join(traceback.format_tb(bug.__traceback__))}"
    return _open_box(parent, tr("Something unexpected happened"), words, where)


def _open_box(parent: QWidget | None, title: str, words: str, where: str = "") -> QMessageBox:
    close = QMessageBox.StandardButton.Close
    box = QMessageBox(QMessageBox.Icon.Warning, title, title, close, parent)
    box.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
    box.setTextFormat(Qt.TextFormat.PlainText)
    box.setInformativeText(words)
    if where:
        box.setDetailedText(where)
    box.open()
    return box


# --- dropped files, taken as copies: nobody may remove the originals ---


class DropArea(Panel):
    """Where files are dropped."""

    dropped = Signal(list)  # of Path

    def __init__(self, words: str = "") -> None:
        super().__init__("drop", words)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)  # nothing in it is for the keyboard
        self.setAcceptDrops(True)

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        accept_files(event)
        set_property(self, "hot", event.isAccepted())

    def dragLeaveEvent(self, event: QDragLeaveEvent) -> None:
        set_property(self, "hot", value=False)
        super().dragLeaveEvent(event)

    def dropEvent(self, event: QDropEvent) -> None:
        set_property(self, "hot", value=False)
        take_copies(event)
        self.dropped.emit(local_paths(event))


def accept_files(event: QDragEnterEvent) -> None:
    if any(url.isLocalFile() for url in event.mimeData().urls()):
        event.acceptProposedAction()


def take_copies(event: QDropEvent) -> None:
    """Accept a drop as a copy: nobody may take it for a reason to remove the file."""
    event.setDropAction(Qt.DropAction.CopyAction)
    event.accept()


def local_paths(event: QDropEvent) -> list[Path]:
    urls = event.mimeData().urls()
    return [Path(url.toLocalFile()) for url in urls if url.isLocalFile()]
