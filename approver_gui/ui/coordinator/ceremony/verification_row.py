# SPDX-License-Identifier: Apache-2.0
"""The row that says how recipients verify the signatures that were saved."""

from PySide6.QtWidgets import QWidget

from approver_gui.flows.ceremony.page.recipient_files import Verification
from approver_gui.text import say
from approver_gui.ui.controls.layouts import hbox, vbox
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import Label, button, copy_text


class VerificationRow(QWidget):
    """The saved command's file and requirements. A single file's command is shown too."""

    def __init__(self) -> None:
        super().__init__()
        self._text = ""
        self._advice = Label(role="small", wrap=True)
        self._command = Label(fixed=True, wrap=True, focus=True)
        self.copy = button(tr("Copy"), lambda: copy_text(self._text, self.copy), role="link")
        lines = vbox(None, self._advice, self._command, spacing=2)
        self.setLayout(hbox(lines, self.copy, grows=0))

    def show_verification(self, saved: Verification | None) -> None:
        self.setVisible(saved is not None)
        if saved is None:
            return
        self._text = saved.command
        advice = [*saved.warnings, *saved.limitations]
        if saved.command:
            message = say(
                "To verify, run the command in {file} next to the signed content. OpenSSL uses"
                " the signature's binary copy."
            )
            advice.append(message.format(file=saved.command_name))
        if saved.copies:
            message = say("Give recipients the signed content, which was saved as {files}.")
            advice.append(message.format(files=saved.copies))
        if saved.lacks_copy:
            message = say(
                "No copy of a file over 16 MiB is kept, so recipients need the version that"
                " was signed."
            )
            advice.append(message)
        self._advice.show_text(" ".join(map(translate, advice)))
        self._command.show_or_hide(saved.command if len(saved.files) == 1 else "")
        self.copy.setVisible(bool(saved.command))
