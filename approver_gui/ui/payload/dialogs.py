# SPDX-License-Identifier: Apache-2.0
"""Dialogs that show a payload's raw content and compare its SHA-256."""

import re

from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.payloads.display import raw_extent
from approver_gui.payloads.preview import PayloadPreview
from approver_gui.ui.controls.dialogs import PlainDialog
from approver_gui.ui.controls.fields import CheckBox
from approver_gui.ui.controls.layouts import hbox, vbox
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import DigestLabel, Label, button, with_accessible_name
from approver_gui.ui.payload.paged_text import PagedText

_SHA256 = re.compile(r"(?<![0-9a-f])[0-9a-f]{64}(?![0-9a-f])")
_SEPARATORS = re.compile(r"[\s:-]")


class RawContentDialog(PlainDialog):
    """A dialog that shows a payload uninterpreted, as plain text or hex."""

    def __init__(self, preview: PayloadPreview, parent: QWidget | None) -> None:
        super().__init__(tr("Raw content"), parent, 820, 560)
        self._preview = preview
        self.content = PagedText(self.windowTitle())
        is_whole = len(preview.raw) == preview.size
        role = "muted" if is_whole else "doubt"
        extent = Label(translate(raw_extent(preview)), role=role, wrap=True)
        self.as_hex = CheckBox(tr("Show as hex"))
        self.as_hex.toggled.connect(lambda _on: self._render())
        footer = hbox(self.as_hex, None, button(tr("Close"), self.accept))
        vbox(self, extent, self.content, footer, spacing=12, margin=16, grows=1)
        self.as_hex.setVisible(preview.raw_text is not None)
        self._render()

    def _render(self) -> None:
        text = self._preview.raw_text
        if text is None or self.as_hex.isChecked():
            self.content.show_bytes(self._preview.raw)
        else:
            self.content.show_text(text, line_end="\r\n")


class CompareDigestDialog(PlainDialog):
    """A dialog that compares the payload's SHA-256 with one from another source."""

    def __init__(self, sha256: bytes, parent: QWidget | None) -> None:
        super().__init__(tr("Compare the SHA-256"), parent, 640, 360)
        self._sha256 = sha256
        advice = tr(
            "Get the SHA-256 from the file's author or build system, not from the requester."
            " Paste it below, or compare the words in person or by phone."
        )
        digest = DigestLabel(groups_per_line=8, words=len(sha256), focus=True)
        digest.show_digest(sha256)
        caption = tr("Expected SHA-256")
        self.expected = with_accessible_name(QLineEdit(maxLength=1000), caption)
        self.expected.textChanged.connect(self._compare)
        self.outcome = MessagePanel("note")
        fields = (Label(caption, role="muted"), self.expected, self.outcome)
        footer = hbox(None, button(tr("Close"), self.accept))
        vbox(self, Label(advice, wrap=True), digest, *fields, None, footer, margin=16)
        self.expected.setFocus()

    def _compare(self, typed: str) -> None:
        """Compare the entered text with the payload's SHA-256 and show the result.

        The text may be a line from ``sha256sum`` or a similar tool, or grouped hex digits.
        """
        typed = typed.lower()
        digits = _SHA256.search(typed) or _SHA256.fullmatch(_SEPARATORS.sub("", typed))
        if digits is None:
            self.outcome.tell(tr("Enter all 64 hex digits.") if typed.strip() else "", "note")
        elif digits[0] == self._sha256.hex():
            self.outcome.tell(tr("The SHA-256 matches."), "good")
        else:
            self.outcome.tell(tr("The SHA-256 does not match. Do not approve."), "stop")
        self.expected.setAccessibleDescription(self.outcome.words.text())
