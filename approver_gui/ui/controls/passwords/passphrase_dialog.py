# SPDX-License-Identifier: Apache-2.0
"""The dialog that changes the passphrase of an approval key or a CA."""

from collections.abc import Callable
from functools import partial

from PySide6.QtWidgets import QWidget

from approver_gui.flows.approving.own_keys.custody import KeyCustody
from approver_gui.text import Sentence
from approver_gui.ui.controls.dialogs import SecretField, TaskDialog
from approver_gui.ui.controls.passwords.password_fields import NewPassphraseField
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.worker import Worker


class PassphraseDialog(TaskDialog):
    """The dialog that changes a key's passphrase. ``changed`` receives any warning."""

    enter_submits = True
    is_complete = TaskDialog.is_filled_in

    def __init__(
        self,
        worker: Worker,
        custody: KeyCustody,
        name: str,
        changed: Callable[[Sentence | None], None],
        parent: QWidget | None,
    ) -> None:
        question = tr("Change the passphrase of key {key}").format(key=name)
        super().__init__(question, tr("Change passphrase"), parent)
        self._worker = worker
        self._change = partial(custody.change_passphrase, name)
        self._changed = changed
        self.old = self.field(tr("Current passphrase"), SecretField())
        self.passphrase = NewPassphraseField(self.refresh)
        self.captioned(tr("New passphrase"), self.passphrase, self.passphrase.first)
        self.note(tr("Existing backups still use the old passphrase."))
        self.unsaved_fields = (self.passphrase.first,)

    def missing_input(self) -> str:
        return self.passphrase.missing_input()

    def submit(self) -> None:
        secrets = self.old.secret(), self.passphrase.secret()
        self._worker.run(partial(self._change, *secrets), self._on_changed, self.fail, secrets)

    def _on_changed(self, remark: Sentence | None) -> None:
        self.succeed()
        self._changed(remark)
