# SPDX-License-Identifier: Apache-2.0
"""Dialogs that show a payload's raw content, its changes and the words of its checksum."""

from PySide6.QtWidgets import QWidget

from approver_gui.flows.approving.history_types import Comparison
from approver_gui.payloads.display import raw_extent
from approver_gui.payloads.preview import PayloadPreview
from approver_gui.ui.controls.dialogs import PlainDialog
from approver_gui.ui.controls.layouts import hbox, vbox
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import CheckBox, DigestLabel, Label, button
from approver_gui.ui.payload.paged_text import PagedText
from approver_gui.ui.payload.sections import DifferencesView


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


class DifferencesDialog(PlainDialog):
    """A dialog with the differences from the last payload, for content that is not shown."""

    def __init__(self, compared: Comparison, parent: QWidget | None) -> None:
        super().__init__(tr("Changes since the last payload"), parent, 720, 360)
        differences = DifferencesView()
        footer = hbox(None, button(tr("Close"), self.accept))
        vbox(self, differences, footer, margin=16, grows=0)
        differences.show_comparison(compared)


class CompareDigestDialog(PlainDialog):
    """A dialog that shows a checksum as words, for comparing it aloud."""

    def __init__(self, sha256: bytes, parent: QWidget | None) -> None:
        super().__init__(tr("The checksum as words"), parent, 640, 280)
        advice = tr("Compare these words with the file's author, in person or by phone.")
        digest = DigestLabel(groups_per_line=8, words=len(sha256), focus=True)
        digest.show_digest(sha256)
        footer = hbox(None, button(tr("Close"), self.accept))
        vbox(self, Label(advice, wrap=True), digest, None, footer, margin=16)
