# SPDX-License-Identifier: Apache-2.0
"""The fields that include one of the approver's keys in a backup or a restore."""

from approver_gui.ui.controls.dialogs import SecretField, TaskDialog
from approver_gui.ui.controls.theme import tr


class KeyFields:
    """A key's check box, and its passphrase field, which is shown while the box is checked."""

    def __init__(self, dialog: TaskDialog, name: str, *, is_checked: bool) -> None:
        self.name = name
        self._form = dialog.form
        self.box = dialog.check_box(tr("Include key {key}").format(key=name), on=is_checked)
        caption = tr("Passphrase for key {key}").format(key=name)
        self.passphrase = dialog.field(caption, SecretField())
        dialog.passphrase_field = None  # Another key or the recovery code may be at fault.
        dialog.form.setRowVisible(self.passphrase, is_checked)
        self.box.toggled.connect(lambda on: dialog.form.setRowVisible(self.passphrase, on))
        self.box.toggled.connect(lambda _on: dialog.refresh())
        self.was_clicked = False
        self.box.clicked.connect(self._on_click)

    def _on_click(self) -> None:
        self.was_clicked = True

    @property
    def is_checked(self) -> bool:
        return self.box.isChecked()

    def remove(self) -> None:
        self._form.removeRow(self.passphrase)
        self._form.removeRow(self.box)
