# SPDX-License-Identifier: Apache-2.0
"""The findings that accompany a banner's main finding: rejections, warnings and notes."""

from collections.abc import Iterable, Sequence

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QWidget

from approver_gui.signing.checks import Finding
from approver_gui.text import Sentence
from approver_gui.ui.controls.help_links import check_link
from approver_gui.ui.controls.layouts import clear, hbox, vbox, widget_of
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import translate
from approver_gui.ui.controls.widgets import ElidedLabel, Label

Line = tuple[str, str]
"""A check's ID, which may be empty, and a text."""
_REJECTED_BY_COLLEAGUE = "V6"


def note_lines(notes: Sequence[Finding]) -> list[Line]:
    """Return a line for each note, except those that a ``RejectionPanel`` shows."""
    others = (note for note in notes if note.check_id != _REJECTED_BY_COLLEAGUE)
    return [(note.check_id, translate(note.words)) for note in others]


def finding_text(finding: Finding) -> str:
    """Translate a finding. In P1, the words of each new key start a new line."""
    message = finding.words
    keys = dict(finding.words.values).get("keys")
    if finding.check_id == "P1" and isinstance(keys, tuple):
        message = message.put(keys=tuple(Sentence("\n{key}").put(key=key) for key in keys))
    return translate(message)


class RejectionPanel(MessagePanel):
    """A panel with the rejections by other approvers, hidden if there are none."""

    def __init__(self) -> None:
        super().__init__("doubt")

    def show_findings(self, findings: Iterable[Finding]) -> None:
        rejections = [it for it in findings if it.check_id == _REJECTED_BY_COLLEAGUE]
        self.link_checks(it.check_id for it in rejections[:1])
        self.tell("\n".join(dict.fromkeys(translate(it.words) for it in rejections)))


class FindingLines(QWidget):
    """Findings with links to their checks. Notes are grey."""

    def __init__(self, *, are_notes: bool) -> None:
        super().__init__()
        self._shown: tuple[Sequence[Line], bool] = ((), False)
        self._are_notes, self._rows = are_notes, vbox(self, spacing=2)
        self.hide()

    def show_lines(self, lines: Sequence[Line], *, is_brief: bool = False) -> None:
        """Show the lines. With ``is_brief``, long ones are shortened instead of wrapped."""
        if (lines, is_brief) == self._shown:
            return
        self._shown = lines, is_brief
        clear(self._rows)
        for check_id, text in lines:
            role = "muted" if self._are_notes else ""
            label = (
                ElidedLabel(text, role=role, mode=Qt.TextElideMode.ElideRight)
                if is_brief
                else Label(text, role=role, wrap=True, focus=self._are_notes)
            )
            line = hbox(label, grows=0)
            if check_id:
                line.addWidget(check_link(check_id), 0, Qt.AlignmentFlag.AlignTop)
            self._rows.addWidget(row := widget_of(line))
            row.show()  # now, so that the owner is measured with it
        self.setVisible(bool(lines))
