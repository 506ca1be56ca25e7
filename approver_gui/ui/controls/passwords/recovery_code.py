# SPDX-License-Identifier: Apache-2.0
"""Widgets that show, confirm and ask for the recovery code of a backup."""

import re
from functools import partial
from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.errors import ApproverError, WrongPassphraseError
from approver_gui.flows.approving.own_keys.custody import KeyCustody
from approver_gui.keys.sealed import confirmation_problem, is_code
from approver_gui.signing.messages import Secret
from approver_gui.ui.controls.dialogs import SecretField, TaskDialog
from approver_gui.ui.controls.layouts import hbox, vbox
from approver_gui.ui.controls.page_stack import scaled
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import Label, button, set_property
from approver_gui.ui.controls.worker import Worker

CODE_PX = 324
"""The width at which a whole recovery code is visible, at the default font size."""


def _code_field() -> QLineEdit:
    field = QLineEdit(maxLength=80)
    set_property(field, "fixed", value=True)
    field.setMinimumWidth(scaled(CODE_PX))
    return field


class RecoveryCodeField(QWidget):
    """Shows a recovery code, and asks for all of it to confirm that it is written down.

    The code is hidden while the field has any text, so it is typed from the written copy.
    Showing it again empties the field.
    """

    changed = Signal()

    def __init__(self, message: str = "") -> None:
        super().__init__()
        message = message or tr(
            "The backup has been written. Write down this recovery code now and store it"
            " separately from the backup. The backup cannot be opened without it."
        )
        self._code = Secret("")
        self.code = Label(focus=True)
        set_property(self.code, "fixed", "big")
        self.code.setObjectName("recovery_code")
        self.written = _code_field()
        self.written.setPlaceholderText(tr("The code is hidden while you type"))
        self.written.setObjectName("code_confirmation")
        self.written.textChanged.connect(lambda _text: self._render())
        self.written.textChanged.connect(self.changed)
        self.show_again = button(tr("Show the code again"), self._show_again, role="link")
        caption = Label(tr("Type the code from your written copy"), wrap=True)
        caption.setBuddy(self.written)
        self.written.setAccessibleName(caption.text())
        typed = vbox(None, caption, self.written, hbox(self.show_again, None), spacing=6)
        vbox(self, Label(message, wrap=True), self.code, typed, spacing=16)
        self._render()

    def show_code(self, code: Secret) -> None:
        """Show a recovery code. The caller remains responsible for wiping ``code``."""
        self._code = Secret(code.reveal().decode("ascii"))
        self.written.setText("")
        self._render()

    def clear(self) -> None:
        self._code.wipe()
        self.show_code(Secret(""))

    def has_code(self) -> bool:
        return bool(self._code)

    def is_confirmed(self) -> bool:
        return self.has_code() and bool(self.written.text()) and not self.missing_input()

    def missing_input(self) -> str:
        """Return the validation error, or "" if the typed text is correct or empty."""
        typed = self.written.text()
        return translate(confirmation_problem(typed, self._code)) if typed else ""

    def _show_again(self) -> None:
        self.code.setFocus()
        self.written.setText("")  # Unlike clear(), this cannot be undone.

    def _render(self) -> None:
        is_hidden = bool(self.written.text())
        text = self._code.reveal().decode("ascii")
        if is_hidden:
            text = re.sub(r"\w", "\u2022", text)
        middle = len(text) // 2 + 1
        # two lines fit at any font size
        self.code.show_text(f"{text[:middle]}\n{text[middle:]}".strip())
        self.show_again.setVisible(is_hidden)


class RecoveryCodeDialog(TaskDialog):
    """A dialog that writes a backup and shows its recovery code.

    To confirm that the recovery code is written down, the user types it. The only other way
    out is to discard the backup, which cannot be opened without the recovery code.
    """

    enter_submits = True

    def __init__(
        self,
        question: str,
        worker: Worker,
        custody: KeyCustody,
        name: str,
        path: Path,
        *,
        parent: QWidget | None,
    ) -> None:
        super().__init__(question, tr("Write backup"), parent)
        self._run = worker.run
        self._custody = custody
        self._name = name
        self._path = path
        text = tr(
            "Saving to {path}. Restoring the backup requires the passphrase and a recovery"
            " code. The recovery code is shown only once, so have pen and paper ready."
        )
        self._intro = self.note(text.format(path=path))
        self.passphrase = self.field(tr("Passphrase"), SecretField())
        self._recovery = RecoveryCodeField()
        self.code, self.written = self._recovery.code, self._recovery.written
        self.form.addRow(self._recovery)
        self.form.setRowVisible(self._recovery, False)
        self._recovery.changed.connect(self.refresh)
        self.setObjectName("backup_dialog")
        self.passphrase.setObjectName("passphrase")

    def is_complete(self) -> bool:
        return (
            self.is_filled_in() if self._recovery.isHidden() else self._recovery.is_confirmed()
        )

    def missing_input(self) -> str:
        return self._recovery.missing_input()

    def submit(self) -> None:
        """Handle the primary button, which is pressed twice.

        The first press writes the backup. The second confirms the recovery code and closes the
        dialog.
        """
        name = self._name
        path = self._path
        if self._recovery.has_code():
            self._run(
                partial(self._custody.confirm_backup, name, path), self.succeed, self._lost
            )
        else:
            secret = self.passphrase.secret()
            begin = partial(self._custody.begin_backup, name, secret, path)
            self._run(begin, self._show, self.fail, (secret,))

    def reject(self) -> None:
        """Keep the dialog open until the recovery code is confirmed.

        The recovery code is never shown again.
        """
        if self._recovery.has_code():
            self.written.setFocus()
        else:
            super().reject()

    def leave(self) -> None:
        """Discard any unconfirmed backup and close the dialog.

        A file that cannot be opened must not be mistaken for a backup.
        """
        if not self._recovery.has_code():
            super().leave()
            return

        def discarded(_result: None) -> None:
            self._recovery.clear()
            self.finish_step()
            self.reject()

        discard = partial(self._custody.discard_backup, self._name, self._path)
        self._set_working(working=True)
        self._run(discard, discarded, self._lost)

    def _lost(self, error: ApproverError) -> None:
        """Show an error after which the backup can no longer be confirmed."""
        self._recovery.clear()  # the next click closes the dialog
        self.fail(error)

    def _show(self, code: Secret) -> None:
        self.passphrase.clear()
        self._recovery.show_code(code)
        code.wipe()
        self.finish_step()
        self._intro.hide()
        self.form.setRowVisible(self.passphrase, False)
        self.form.setRowVisible(self._recovery, True)
        self.code.setFocus()
        self.cancel.setText(tr("Discard backup"))
        self.primary.setText(tr("I have written it down"))
        self.refresh()


def add_code_field(dialog: TaskDialog, caption: str, *, optional: bool = False) -> QLineEdit:
    """Add a field for an existing recovery code to a dialog."""
    return dialog.field(caption, _code_field(), optional=optional)


class BackupSecretFields:
    """The fields for the passphrase and the recovery code that open a backup."""

    def __init__(self, dialog: TaskDialog) -> None:
        self.passphrase = dialog.field(tr("Passphrase when the backup was made"), SecretField())
        # do not clear the passphrase, since the recovery code may be at fault
        dialog.passphrase_field = None
        self.code = add_code_field(dialog, tr("Recovery code"))

    def focus_suspect(self, error: ApproverError) -> None:
        """Focus the field that is probably mistyped if the backup could not be decrypted."""
        if isinstance(error, WrongPassphraseError):
            field = self.passphrase if is_code(Secret(self.code.text())) else self.code
            field.setFocus()
            field.selectAll()
