# SPDX-License-Identifier: Apache-2.0
"""The card on which an approver compares a payload with its author's checksum."""

from pathlib import Path

from PySide6.QtCore import QMimeData, QSize, Qt, Signal
from PySide6.QtGui import QFocusEvent, QKeyEvent
from PySide6.QtWidgets import QPlainTextEdit, QSizePolicy

from approver_gui.flows.approving.checks.checksums import ChecksumOutcome, ChecksumState
from approver_gui.flows.approving.files.folder_search import HashingProgress
from approver_gui.flows.approving.files.related_files import AttachedSheet
from approver_gui.payloads.display import COVERAGE_LABELS
from approver_gui.payloads.preview import Coverage
from approver_gui.text import say
from approver_gui.ui.controls.blocks import MoreMenu, Rule, StatusLine, Surface
from approver_gui.ui.controls.dialogs import ask_file
from approver_gui.ui.controls.layouts import clear, hbox, vbox, widget_of
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import (
    ElidedLabel,
    Label,
    button,
    is_enter,
    progress_bar,
    set_property,
)
from approver_gui.ui.payload.checksum_view import (
    OUTCOME_MARKS,
    ChecksumSummary,
    is_checksum_the_content,
)
from approver_gui.ui.payload.dialogs import (
    CompareDigestDialog,
    DifferencesDialog,
    RawContentDialog,
)
from approver_gui.ui.payload.sections import note_widgets

_MOST_LINES = 3
_PADDING = 20
_COMPACT_PADDING = 10


class ChecksumField(QPlainTextEdit):
    """A field for a checksum or a list of them.

    Pasted text replaces the content and is submitted at once. Typed text is submitted on Enter
    or when the user leaves the field, so that no half-typed checksum is recorded.
    """

    submitted = Signal(object)  # carries the text
    dropped = Signal(list)  # carries Paths

    def __init__(self) -> None:
        super().__init__(tabChangesFocus=True)
        self.setAccessibleName(tr("The author's checksum"))
        self.setPlaceholderText(tr("Paste the author's checksum"))
        self.setLineWrapMode(QPlainTextEdit.LineWrapMode.NoWrap)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.document().setDocumentMargin(2)
        self.blockCountChanged.connect(self.updateGeometry)

    def sizeHint(self) -> QSize:
        metrics = self.fontMetrics()
        margins = self.contentsMargins()
        frame = margins.top() + margins.bottom() + 2 * round(self.document().documentMargin())
        lines = min(self.blockCount(), _MOST_LINES)
        return QSize(12 * metrics.averageCharWidth(), lines * (metrics.height() + 1) + frame)

    def minimumSizeHint(self) -> QSize:
        return self.sizeHint()

    def insertFromMimeData(self, source: QMimeData) -> None:
        if files := [url.toLocalFile() for url in source.urls() if url.isLocalFile()]:
            self.clear()
            self.dropped.emit([*map(Path, files)])
        else:
            self.setPlainText(source.text().strip())
            self._submit()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if not is_enter(event):
            super().keyPressEvent(event)
        elif not event.isAutoRepeat():
            self._submit()

    def focusOutEvent(self, event: QFocusEvent) -> None:
        super().focusOutEvent(event)
        reasons = Qt.FocusReason
        is_temporary = event.reason() in (
            reasons.ActiveWindowFocusReason,
            reasons.PopupFocusReason,
        )
        if not is_temporary:
            self.submit_typed()

    def submit_typed(self) -> None:
        """Submit text that was typed but not yet compared."""
        is_usable = self.isVisible() and self.isEnabled()  # not while another file opens
        if is_usable and self.document().isModified():
            self._submit()

    def _submit(self) -> None:
        self.document().setModified(False)
        if text := self.toPlainText().strip():
            self.submitted.emit(text)


class ChecksumPanel(Surface):
    """A checksum, the ways to compare it and the result. The owner runs the comparison."""

    compare_requested = Signal(object)  # carries a text, or the Path of a list or a copy

    def __init__(self) -> None:
        super().__init__()
        self._attached: AttachedSheet | None = None
        self._state: ChecksumState | None = None
        self._is_in_banner = False
        self.summary = ChecksumSummary()
        self.summary.status.hide()
        self._notes = vbox(spacing=4)
        self._advice = Label(wrap=True)
        self.field = ChecksumField()
        self.field.submitted.connect(self.compare_requested)
        self.field.dropped.connect(self._on_dropped)
        self.field.textChanged.connect(self._on_edited)
        self.own_copy = button(tr("Compare with my copy..."), self._choose_copy)
        self.status = StatusLine(wrap=True)
        self.notice = StatusLine(wrap=True)
        for line in (self.status, self.notice):
            line.message_label.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self._reading = ElidedLabel(role="muted")
        self.progress = progress_bar(tr("Reading your copy"), 100)
        self.cancel = button(tr("Cancel"), role="link")
        reading = vbox(None, self._reading, self.progress, spacing=2)
        self._busy = widget_of(hbox(reading, self.cancel, grows=0))
        self.more = MoreMenu()
        self.choose_list = self.more.add(tr("Choose a checksum list..."), self._choose_list)
        self.words = self.more.add(tr("Show as words"), self._show_words)
        self.raw = self.more.add(tr("Show raw content"), self._show_raw)
        self.changes = self.more.add(tr("Changes since the last payload"), self._show_changes)
        entry = hbox(self.field, self.own_copy, grows=0)
        entry.setAlignment(self.own_copy, Qt.AlignmentFlag.AlignTop)
        results = widget_of(vbox(None, self.status, self.notice, self._busy, spacing=4))
        footer = hbox(results, self.more, grows=0)
        self._rows = vbox(self, self.summary, Rule(), self._notes, self._advice, entry, footer)
        self.show_notice("")

    def show_checksum(
        self, attached: AttachedSheet, state: ChecksumState, *, is_in_banner: bool
    ) -> None:
        """Show a checksum. With ``is_in_banner``, the owner reports the result instead."""
        self._attached = attached
        self._state = state
        self._is_in_banner = is_in_banner
        self.summary.show_state(state)
        self.status.show_status(OUTCOME_MARKS[state.outcome], translate(state.message))
        advice = tr("Compare with a checksum from the file's author, not from the requester.")
        is_content = is_checksum_the_content(attached)
        if is_content:
            advice = f"{translate(COVERAGE_LABELS[Coverage.NONE])} {advice}"
        self._advice.show_text(advice)
        clear(self._notes)
        if is_content and attached.preview:
            for note in note_widgets(attached.preview):
                self._notes.addWidget(note)
        self.raw.setVisible(is_content and attached.preview is not None)
        self.changes.setVisible(
            bool(is_content and attached.compared and attached.compared.found)
        )
        self._render_result()

    def set_compact(self, is_compact: bool) -> None:
        padding = _COMPACT_PADDING if is_compact else _PADDING
        self._rows.setContentsMargins(padding, padding, padding, _COMPACT_PADDING)
        self._rows.setSpacing(padding // 2)
        set_property(self.summary.digest, "fixed", True if is_compact else "big")

    def reset(self) -> None:
        """Remove the input and its message, which belong to another file."""
        self.field.clear()
        self.show_notice("")

    def show_notice(self, text: str, mark: str = "doubt") -> None:
        """Replace the progress with the reason why nothing was compared, or with the result."""
        if self.cancel.hasFocus():
            self.own_copy.setFocus()
        self._busy.hide()
        self.notice.show_status(mark, text)
        self.notice.setVisible(bool(text))
        self._render_result()

    def show_progress(self, update: HashingProgress) -> None:
        message = tr("Reading {file}: {percent} %")
        self._reading.show_text(message.format(file=update.name, percent=update.percent))
        self.progress.setValue(update.percent)
        self.notice.hide()
        self._busy.show()
        self._render_result()

    def _render_result(self) -> None:
        """Hide an earlier result next to new input, unless it is a mismatch."""
        is_mismatch = (
            self._state is not None and self._state.outcome is ChecksumOutcome.MISMATCH
        )
        is_current = self.notice.isHidden() and self._busy.isHidden()
        self.status.setVisible((is_current or is_mismatch) and not self._is_in_banner)
        # The result is left out, or the previous one would be spoken just before a new one.
        self.field.setAccessibleDescription(self.notice.message_label.text())

    def _on_edited(self) -> None:
        if self._busy.isHidden():
            is_empty = self.field.document().isEmpty()
            self.show_notice("" if is_empty else tr("Press Enter to compare."), "note")

    def _on_dropped(self, paths: list[Path]) -> None:
        if len(paths) == 1:
            self.compare_requested.emit(paths[0])
        else:
            message = say("Drop one file at a time. Not compared: {files}")
            self.show_notice(
                translate(message.format(files=tuple(path.name for path in paths)))
            )

    def _choose_copy(self) -> None:
        self._choose_file(tr("Choose your copy of the payload"))

    def _choose_list(self) -> None:
        self._choose_file(tr("Choose the author's checksum list"))

    def _choose_file(self, title: str) -> None:
        if path := ask_file(self, title):
            self.field.clear()
            self.compare_requested.emit(path)

    def _show_words(self) -> None:
        if self._state:
            CompareDigestDialog(self._state.digest, self).open()

    def _show_raw(self) -> None:
        if self._attached and self._attached.preview:
            RawContentDialog(self._attached.preview, self).open()

    def _show_changes(self) -> None:
        if self._attached and self._attached.compared:
            DifferencesDialog(self._attached.compared, self).open()
