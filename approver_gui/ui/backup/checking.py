# SPDX-License-Identifier: Apache-2.0
"""The dialog that tests a backup of records, approval keys or CAs."""

from collections.abc import Sequence
from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QWidget

from approver_gui.flows.backup.checking import (
    BackedUpKey,
    BackupContents,
    CertificateCheck,
    CheckResult,
    KeySecrets,
    check_backup,
    list_contents,
)
from approver_gui.flows.folder_timeout import in_folder, require_response
from approver_gui.journal import Journal
from approver_gui.settings import AppFolders
from approver_gui.signing.checks import Verdict
from approver_gui.signing.messages import Secret
from approver_gui.ui.backup.dialogs import KeyFields
from approver_gui.ui.controls.dialogs import TaskDialog, ask_file, ask_folder, if_open
from approver_gui.ui.controls.layouts import clear, hbox, marked, vbox, widget_of
from approver_gui.ui.controls.passwords.recovery_code import add_code_field
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import ElidedLabel, Icon, Label, button
from approver_gui.ui.controls.worker import Worker


class _KeySecretFields(KeyFields):
    """The fields of a key, with its recovery code. A CA never shares the records' code."""

    def __init__(self, dialog: TaskDialog, key: BackedUpKey, *, has_records: bool) -> None:
        super().__init__(dialog, key.name, is_checked=True)
        caption = tr("Recovery code for key {key}")
        if key.is_ca:
            caption = tr("Recovery code for CA {key}")
            self.box.setText(tr("Include CA {key}").format(key=key.name))
            dialog.rename(self.passphrase, tr("Passphrase for CA {key}").format(key=key.name))
        may_share = has_records and not key.is_ca
        self.code = add_code_field(dialog, caption.format(key=key.name), optional=may_share)
        if may_share:
            self.code.setPlaceholderText(tr("Only if it has its own"))
        dialog.form.setRowVisible(self.code, True)  # now, so that it counts as missing
        self.box.toggled.connect(lambda on: dialog.form.setRowVisible(self.code, on))
        self.box.toggled.connect(lambda _on: dialog.refresh())

    def secrets(self) -> KeySecrets | None:
        if not self.is_checked:
            return None
        return KeySecrets(self.passphrase.secret(), Secret(self.code.text().strip()))

    def remove(self) -> None:
        self._form.removeRow(self.code)
        super().remove()


class BackupTestDialog(TaskDialog):
    """The dialog that decrypts a backup and lists its contents. It starts with ``place``."""

    enter_submits = True
    has_badge = False

    def __init__(
        self,
        places: AppFolders,
        journal: Journal,
        worker: Worker,
        place: Path | None,
        parent: QWidget,
        *,
        check_certificate: CertificateCheck | None,
    ) -> None:
        super().__init__(tr("Test backup"), tr("Test backup"), parent)
        self._places = places
        self._journal = journal
        self._worker = worker
        self._check_certificate = check_certificate
        self._place: Path | None = None
        self._contents: BackupContents | None = None
        self._keys: list[_KeySecretFields] = []
        self._has_passed = False
        text = tr("Type each recovery code from your written copy. Nothing is changed.")
        self._intro = self.note(text)
        self._results = vbox(spacing=8)
        self.put_above(self._results)
        self._place_label = ElidedLabel(role="muted")
        self._folder = button(tr("Choose folder..."), self._choose_folder)
        file = button(tr("Choose file..."), self._choose_file)
        self._choosers = (self._folder, file)
        choice = vbox(None, hbox(*self._choosers, None), self._place_label, spacing=4)
        self.captioned(tr("Backup"), choice, self._folder)
        self.code = add_code_field(self, tr("Recovery code"))
        self._show_contents(None)
        if place:
            self._inspect(place)

    def _choose_folder(self) -> None:
        if folder := ask_folder(self, tr("Choose the folder with your backup"), self._place):
            self._inspect(folder)

    def _choose_file(self) -> None:
        if file := ask_file(self, tr("Choose a backup")):
            self._inspect(file)

    def _inspect(self, place: Path) -> None:
        self._place = place
        self._place_label.show_text(str(place))
        self.message_bar.show_error(None)
        self._show_contents(None)
        self._set_working(working=True)
        job = partial(in_folder, place, partial(list_contents, place))
        self._worker.run(job, if_open(self, self._show_contents), if_open(self, self.fail))

    def _show_contents(self, contents: BackupContents | None) -> None:
        self._contents = contents
        self._clear_results()
        for fields in self._keys:
            fields.remove()
        has_records = contents is not None and contents.has_records
        keys = contents.keys if contents else ()
        self._keys = [_KeySecretFields(self, key, has_records=has_records) for key in keys]
        self.unsaved_fields = (self.code, *(fields.code for fields in self._keys))
        self.form.setRowVisible(self.code, has_records)
        self.finish_step()
        next(iter(self._empty()), self._folder).setFocus()

    def _set_working(self, *, working: bool) -> None:
        super()._set_working(working=working)
        for control in self._choosers:  # A result must belong to the backup that is shown.
            control.setEnabled(not working)

    def missing_input(self) -> str:
        contents = self._contents
        if contents is None:
            return tr("Choose the folder or the file of a backup.")
        has_key = any(fields.is_checked for fields in self._keys)
        if not (has_key or contents.has_records or contents.damaged):
            return tr("Include at least one key.")
        return ""

    def is_complete(self) -> bool:
        return self._has_passed or self.is_filled_in()

    def submit(self) -> None:
        contents = self._contents
        if self._has_passed or contents is None:
            self.succeed()
            return
        self._clear_results()
        code = Secret(self.code.text())
        key_secrets = [fields.secrets() for fields in self._keys]

        def check() -> list[CheckResult]:
            require_response(contents.place)
            return check_backup(
                contents,
                code,
                key_secrets,
                places=self._places,
                journal=self._journal,
                check_certificate=self._check_certificate,
            )

        secrets = [code]
        for included in filter(None, key_secrets):
            secrets += (included.passphrase, included.code)
        self._worker.run(check, if_open(self, self._show_results), self.fail, secrets)

    def _clear_results(self) -> None:
        clear(self._results)
        self.question.show_text(self.windowTitle())

    def _show_results(self, results: Sequence[CheckResult]) -> None:
        """List the results. After a failure the fields stay, since a secret may be mistyped."""
        labels = []
        for verdict, sentence in sorted(results, key=lambda it: it[0] is not Verdict.STOP):
            labels.append(Label(translate(sentence), wrap=True, focus=True))
            line = widget_of(marked(Icon(verdict.value), vbox(None, labels[-1])))
            self._results.addWidget(line)
            line.show()
        verdicts = {verdict for verdict, _sentence in results}
        self._has_passed = Verdict.STOP not in verdicts
        title = tr("The backup failed the test")
        if self._has_passed:
            title = tr("The backup passed the test")
            if Verdict.DOUBT in verdicts:
                title = tr("The backup passed the test, with warnings")
            self._finish()
        self.question.show_text(title)
        self.finish_step()
        self._fit(is_new=self._has_passed)
        labels[0].setFocus()

    def _finish(self) -> None:
        self.unsaved_fields = ()
        self.change_note(self._intro, "")
        self.code.setText("")
        while self._keys:
            self._keys.pop().remove()
        for row in range(self.form.rowCount()):
            self.form.setRowVisible(row, False)
        self.cancel.hide()
        self.primary.setText(tr("Done"))
