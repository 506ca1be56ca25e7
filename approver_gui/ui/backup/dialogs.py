# SPDX-License-Identifier: Apache-2.0
"""The dialogs that back up and restore the records, together with an approver's keys."""

import os
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from pathlib import Path

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.errors import ApproverError, FileAccessError, WrongPassphraseError
from approver_gui.flows.approving.own_keys.key_management import KeyBackupFile
from approver_gui.flows.backup.archive import BROKEN_JOURNAL
from approver_gui.flows.backup.creating import (
    create_backup,
    is_backup_folder_available,
    is_on_home_drive,
    write_with_timeout,
)
from approver_gui.flows.backup.key_coverage import KeyCoverage, KeyGap
from approver_gui.flows.backup.restoring import NewerRecordsError, RestoredRecords
from approver_gui.flows.backup.status import BackupStatus
from approver_gui.flows.backup.with_keys import (
    CompleteBackup,
    KeyPassphraseError,
    KeyToRestore,
    back_up_with_keys,
    missing_keys,
    preselected_keys,
    restore_with_keys,
)
from approver_gui.flows.folder_timeout import in_folder, require_response
from approver_gui.flows.user_files import is_live
from approver_gui.journal import Journal
from approver_gui.keys.sealed import new_recovery_code
from approver_gui.keys.store import KeyStore
from approver_gui.settings import AppFolders
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, local_time
from approver_gui.ui.controls.dialogs import (
    SecretField,
    TaskDialog,
    ask_file,
    ask_folder,
    if_open,
)
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.layouts import hbox, marked, vbox
from approver_gui.ui.controls.notices import NetworkNote, NetworkStatus
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.passwords.keyring_status import KeyringStatus
from approver_gui.ui.controls.passwords.password_fields import ProtectionField
from approver_gui.ui.controls.passwords.recovery_code import RecoveryCodeField, add_code_field
from approver_gui.ui.controls.theme import apply_style_sheet, tr, translate
from approver_gui.ui.controls.widgets import Icon, Label, button
from approver_gui.ui.controls.worker import Timer, Worker, ignore
from approver_gui.ui.shell.context import WindowContext

_POLL_MS = 1000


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


def _ask_again(error: ApproverError, keys: Sequence[KeyFields], code: QLineEdit) -> None:
    """Focus the field whose secret was wrong."""
    if isinstance(error, KeyPassphraseError):
        next(key for key in keys if key.name == error.key).passphrase.ask_again(error)
    elif isinstance(error, WrongPassphraseError):
        code.setFocus()


@dataclass(frozen=True, slots=True)
class _FolderState:
    folder: Path | None = None
    is_on_home_drive: bool = False
    is_other_drive: bool = False  # at the path for automatic backups
    gaps: Mapping[str, KeyGap] | None = None  # None if the folder was not read
    error: Sentence | None = None


def _inspect_folder(
    places: AppFolders, coverage: KeyCoverage, folder: Path, remembered: Path | None
) -> _FolderState:
    try:
        require_response(folder)
        state = _FolderState(
            folder, in_folder(folder, lambda: is_on_home_drive(places, folder))
        )
        if not in_folder(folder, partial(os.path.isdir, folder)):
            return state
        is_own = folder != remembered or in_folder(
            folder, lambda: is_backup_folder_available(places)
        )
        return replace(state, is_other_drive=not is_own, gaps=coverage.gaps(folder))
    except FileAccessError as error:
        return _FolderState(folder, error=error.detail)


class RecordsBackupDialog(TaskDialog):
    """The dialog that makes a backup, and chooses the folder and code for later ones.

    ``keys`` maps each key in ``store`` that can be included to whether it is preselected.
    With ``keeps_folder``, only a new code moves the automatic backups, to the key it opens.
    Otherwise, the keys that the folder lacks are selected too. ``worker`` reads the drives.
    """

    created = Signal(object)  # CompleteBackup
    enter_submits = True
    has_badge = False

    def __init__(
        self,
        context: WindowContext,
        journal: Journal,
        status: BackupStatus,
        drives: Callable[[], Sequence[Path]],
        parent: QWidget,
        *,
        store: KeyStore | None = None,
        keys: Mapping[str, bool] | None = None,
        keeps_folder: bool = False,
        coverage: KeyCoverage | None = None,
        worker: Worker | None = None,
    ) -> None:
        super().__init__(tr("Back up your records"), tr("Back up now"), parent)
        self._store = store
        self._backup_folder = status.folder if keeps_folder else None
        self._context = context
        self._journal = journal
        self._drives = drives
        self._chosen = status.folder
        self._is_created = False
        self._remembered = status.folder
        self._connected = list[Path]()
        self._coverage = coverage or KeyCoverage(context.places, journal)
        self._worker = worker or context.worker
        self._state = _FolderState()
        self._made_at = status.made_at
        self._intro = Label(wrap=True)
        self.put_above(self._intro)
        self.folder = ComboBox(tr("Backup folder"))
        self.folder.set_width_in_characters(12)
        browse = button(tr("Choose..."), self._browse)
        self.captioned(tr("Backup folder"), hbox(self.folder, browse, grows=0), self.folder)
        browse.setVisible(not is_live())  # The live system's other folders are in memory.
        self._same_drive = MessagePanel("doubt")
        self.form.addRow(self._same_drive)
        self.keys = [
            KeyFields(self, name, is_checked=is_due or not status.has_code)
            for name, is_due in (keys or {}).items()
        ]
        self._left_out = MessagePanel("doubt")
        self.form.addRow(self._left_out)
        self.code = add_code_field(self, tr("Current recovery code"))
        self.renew = self.check_box(tr("Use a new recovery code"), on=not status.has_code)
        self.form.setRowVisible(self.renew, status.has_code)
        self._is_first = not status.has_code
        text = tr(
            "Write down this recovery code and store it separately from the backups. It is"
            " shown only in this dialog."
        )
        if status.has_code:
            text += " " + tr("Earlier backups still need the earlier code.")
        self._recovery = RecoveryCodeField(text)
        self._code = new_recovery_code()
        self._recovery.show_code(self._code)
        self._recovery.changed.connect(self.refresh)
        self.unsaved_fields = (self._recovery.written,)
        self.form.addRow(self._recovery)
        self._render()
        self.renew.toggled.connect(self._on_renew)
        for key in self.keys:
            key.box.toggled.connect(lambda _on: self._render())
        for key in self._included()[:1]:
            key.passphrase.setFocus()
        self.finished.connect(lambda _result: self._code.wipe())
        self.folder.currentTextChanged.connect(lambda _text: self._on_folder())
        self._timer = Timer(self, _POLL_MS, self._poll)
        self._timer.start()
        self._is_watching = True
        self._list_folders([])
        self._worker.run(drives, if_open(self, self._list_folders), ignore)

    def _included(self) -> list[KeyFields]:
        return [key for key in self.keys if key.is_checked]

    def _moves_folder(self) -> bool:
        return (
            self._backup_folder in (None, self.folder.current_value()) or self.renew.isChecked()
        )

    def _on_renew(self, is_new: bool) -> None:
        for key in self.keys if is_new else ():  # so that one code opens everything
            key.box.setChecked(True)
        self._render()

    def _render(self) -> None:
        is_new = self.renew.isChecked()
        has_key = bool(self._included())
        title = tr("Back up your records")
        text = tr(
            "Your records are everything that this computer remembers, such as rejections and"
            " approvals, but not keys. After this backup, each decision is backed up to the"
            " same folder automatically."
        )
        if has_key:
            title = tr("Back up your key and records")
            text = tr(
                "Your key and your records, such as rejections and approvals, are saved in one"
                " folder with one recovery code. After this, the records are backed up there"
                " automatically."
            )
        if not self._moves_folder():
            text = tr("This is an additional backup. Automatic backups still go to {folder}.")
            text = text.format(folder=self._backup_folder)
        if has_key and is_new:
            text += " " + tr("To restore a key, you also need its passphrase.")
        self._left_out.show_or_hide(self._key_warning())
        if self._made_at:
            text += " " + tr("Last backup: {when}").format(when=local_time(self._made_at))
        self.setWindowTitle(title)
        self.setAccessibleDescription(text)
        self.question.show_text(title)
        self._intro.show_text(text)
        self.form.setRowVisible(self._recovery, is_new)
        self.form.setRowVisible(self.code, has_key and not is_new)
        self.refresh()

    def _key_warning(self) -> str:
        """Name the keys that this backup's folder and code will not restore."""
        names = sorted(self._coverage.keys.keys() - {key.name for key in self._included()})
        gaps = self._state.gaps or {}
        texts = [translate(it) for name in names if name in gaps for it in gaps[name].sentences]
        if names and self.renew.isChecked():
            text = tr("The new recovery code will not restore key {keys}.")
            texts = [text.format(keys=", ".join(names))]
        if texts and self._store is None:
            texts.append(tr("Afterwards, back up the key in the approver's window."))
        return " ".join(texts)

    def _poll(self) -> None:
        if self._is_watching and not self._worker.is_busy:
            self._worker.run(self._drives, if_open(self, self._list_folders), ignore)
            self._check_folder()  # The same path may now be another drive.

    def _list_folders(self, drives: Sequence[Path]) -> None:
        if not self._is_watching:
            return
        # A backup on the drive with the keys would be lost with them, so that drive is last.
        self._connected = sorted(drives, key=self._context.places.keys_folder.is_relative_to)
        folders = dict.fromkeys(filter(None, (self._chosen, *self._connected)))
        self.folder.offer([(folder, str(folder)) for folder in folders])

    def _browse(self) -> None:
        # The file dialog reads its first folder in the window's thread.
        start = None if self._state.gaps is None else self._state.folder
        if folder := ask_folder(self, tr("Backup folder"), start):
            self._chosen = folder
            self._list_folders(self._connected)
            self.folder.choose(folder)

    def _on_folder(self) -> None:
        self._state = _FolderState()
        self._same_drive.show_or_hide("")
        self._render()
        self._check_folder()

    def _check_folder(self) -> None:
        if isinstance(folder := self.folder.current_value(), Path):
            inspect = partial(
                _inspect_folder, self._context.places, self._coverage, folder, self._remembered
            )
            self._worker.run(inspect, if_open(self, self._show_folder), ignore)

    def _show_folder(self, state: _FolderState) -> None:
        if (
            not self._is_watching
            or self._working
            or state == self._state
            or state.folder != self.folder.current_value()
        ):
            return
        self._state, gaps = state, state.gaps or {}
        warning = translate(state.error)
        if state.is_on_home_drive:
            warning = tr(
                "This folder is on the same drive as your records, so both would be lost"
                " together. Choose another drive if you can."
            )
        if state.is_other_drive:
            warning += " " + tr(
                "Your earlier backups are not in this folder. If you continue, automatic"
                " backups go to this drive instead."
            )
        self._same_drive.show_or_hide(warning.strip())
        for key in () if self._backup_folder else self.keys:
            if key.name in gaps and gaps[key.name].needs_backup and not key.was_clicked:
                key.box.setChecked(True)
        self._render()

    def missing_input(self) -> str:
        if self.renew.isChecked() and (problem := self._recovery.missing_input()):
            return problem
        if not (self.folder.count() or is_live()):
            return tr("Insert a USB drive, or choose a folder.")
        if not self.folder.count():
            return tr("Insert a USB drive. It will appear in the list.")
        if self._state.folder is None:
            return tr("Checking the folder...")
        return ""

    def is_complete(self) -> bool:
        return self._is_created or self.is_filled_in()

    def submit(self) -> None:
        folder = self.folder.current_value()
        context = self._context
        if self._is_created or not isinstance(folder, Path):
            self.succeed()
            return
        is_new = self.renew.isChecked()
        store = self._store
        typed = Secret(self.code.text())
        passphrases = {key.name: key.passphrase.secret() for key in self._included()}
        target = (context.places, self._journal, context.clock(), folder)
        remember = self._moves_folder()

        def write() -> CompleteBackup:
            if store is None or not passphrases:
                new_code = self._code if is_new else None
                create = partial(
                    create_backup, *target, new_code, is_first=self._is_first, remember=remember
                )
                return CompleteBackup(write_with_timeout(folder, create))
            code = self._code if is_new else typed
            return back_up_with_keys(
                *target,
                store=store,
                passphrases=passphrases,
                code=code,
                is_new_code=is_new,
                is_first=self._is_first,
                remember=remember,
                access=write_with_timeout,
            )

        worker = context.worker if passphrases else self._worker  # One thread uses the keys.
        worker.run(write, self._on_created, self.fail, (typed, *passphrases.values()))

    def fail(self, error: ApproverError) -> None:
        super().fail(error)
        _ask_again(error, self.keys, self.code)
        if self.renew.isChecked():  # The code is saved before the journal records the backup.
            self._left_out.show_or_hide(
                tr("Keep the new recovery code and any earlier one until a backup succeeds.")
            )

    def _on_created(self, complete: CompleteBackup) -> None:
        """Close the dialog, unless the backup is incomplete or its journal is broken."""
        self._is_created, self.unsaved_fields, backup = True, (), complete.records
        self._is_watching = False
        self.created.emit(complete)
        template = tr("Not included, so back it up separately: {path}")
        notes = [template.format(path=path) for path in backup.not_included]
        notes += [] if backup.holds else [translate(BROKEN_JOURNAL)]
        if not notes:
            self.succeed()
            return
        for row in range(self.form.rowCount()):
            self.form.setRowVisible(row, False)
        self._intro.show_text(tr("Records backed up to {path}").format(path=backup.file))
        self.put_below(MessagePanel("doubt", message="\n".join(notes)))
        self.cancel.hide()
        self.primary.setText(tr("Done"))
        self.finish_step()
        self.primary.setFocus()


class RestoreRecordsDialog(TaskDialog):
    """The dialog that restores the records from a file or a folder.

    Without a path, it repeats an unfinished restore. With a store, it also offers the keys
    whose backups are in the same folder. ``key_file`` is the one that the user chose.
    """

    only_key_asked = Signal(object)  # carries the folder
    has_badge = False
    is_complete = TaskDialog.is_filled_in

    def __init__(
        self,
        places: AppFolders,
        clock: Callable[[], datetime],
        worker: Worker,
        path: Path | None,
        parent: QWidget | None,
        *,
        store: KeyStore | None = None,
        keyring: KeyringStatus | None = None,
        key_file: Path | None = None,
        network: NetworkStatus | None = None,
    ) -> None:
        title = tr("Restore records") if path else tr("A restore is unfinished")
        super().__init__(title, tr("Restore records"), parent)
        if parent is None:
            apply_style_sheet(self)  # before the fields exist, because they cache their size
        self._places = places
        self._clock = clock
        self._worker = worker
        self.restored: RestoredRecords | None = None
        text = tr(
            "The backup replaces the records on this computer, and the replaced files are kept."
            " Approver GUI then restarts."
        )
        if path is None:
            text = tr(
                "Approver GUI cannot start until the interrupted restore is complete. Restore"
                " the same backup again. Nothing is lost."
            )
            self.cancel.setText(tr("Close"))
        self.note(text)
        self._network_note = NetworkNote(self, network, has_key=False) if network else None
        self.file = QLineEdit(str(path or ""))
        self.file.setAccessibleName(tr("Backup"))
        self.file.textChanged.connect(lambda _text: self.refresh())
        browse = button(tr("Choose..."), self._browse)
        self.captioned(tr("Backup"), hbox(self.file, browse, grows=0), self.file)
        self.code = add_code_field(self, tr("Recovery code"))
        self.unsaved_fields = (self.code,)
        (self.code if path else browse).setFocus()
        self._store = store
        self._title = title
        self._key_file = key_file
        self._keys: list[tuple[KeyFields, Sequence[KeyBackupFile]]] = []
        self.protection: ProtectionField | None = None
        self.only_key = button(tr("Restore only a key..."), self._ask_only_key, role="link")
        self.put_below(hbox(self.only_key, None))
        self.only_key.hide()
        if keyring:
            self.protection = ProtectionField(keyring, self.refresh)
            self.put_below(self.protection)
            self.protection.hide()
            keyring.check()
        self._sets_aside = False
        self.set_aside = button(tr("Set aside and restore"), self._restore_anyway)
        self.show_below(self.set_aside)
        self._below.setAlignment(self.set_aside, Qt.AlignmentFlag.AlignLeft)
        self.set_aside.hide()
        self.file.textChanged.connect(self.set_aside.hide)
        self.file.editingFinished.connect(self._find_keys)
        self._searched: str | None = None
        self._find_keys()

    def _browse(self) -> None:
        if path := ask_file(self, tr("Choose a backup")):
            self.file.setText(str(path))
            self.code.setFocus()
            self._find_keys()

    def _find_keys(self) -> None:
        if self._store and self._searched != self.file.text():
            self._searched = self.file.text()
            place = Path(self._searched)
            store = self._store
            chosen = self._key_file

            def search() -> tuple[Sequence[Sequence[KeyBackupFile]], set[bytes]]:
                wanted = in_folder(place, lambda: preselected_keys(place, chosen))
                return missing_keys(place, store), wanted

            self._worker.run(
                search, if_open(self, lambda result: self._show_keys(*result)), ignore
            )

    def _show_keys(self, found: Sequence[Sequence[KeyBackupFile]], wanted: set[bytes]) -> None:
        if list(found) == [backups for _key, backups in self._keys]:
            return
        for key, _backups in self._keys:
            key.remove()
        self._keys = [
            (KeyFields(self, it[0].name, is_checked=it[0].fingerprint in wanted), it)
            for it in found
        ]
        for key, _backups in self._keys:
            key.box.toggled.connect(lambda _on: self._render())
        self.only_key.setVisible(bool(found))
        self._render()

    def _render(self) -> None:
        has_key = any(key.is_checked for key, _backups in self._keys)
        self.question.show_text(tr("Restore your key and records") if has_key else self._title)
        self.primary.setText(tr("Restore") if has_key else tr("Restore records"))
        if self.protection:
            self.protection.setVisible(has_key)
        if self._network_note:
            self._network_note.set_has_key(has_key)
        self.refresh()

    def _ask_only_key(self) -> None:
        folder = self._keys[0][1][0].path.parent
        self.leave()
        if not self.isVisible():
            self.only_key_asked.emit(folder)

    def missing_input(self) -> str:
        protection = self.protection
        return protection.missing_input() if protection and not protection.isHidden() else ""

    def _restore_anyway(self) -> None:
        self._sets_aside = True
        self.primary.click()
        self._sets_aside = False

    def submit(self) -> None:
        self.set_aside.hide()
        path = Path(self.file.text())
        code = Secret(self.code.text())
        keys = [
            KeyToRestore(
                self._store, backups, key.passphrase.secret(), self.protection.alone.protection
            )
            for key, backups in self._keys
            if key.is_checked and self._store and self.protection
        ]
        set_aside = self._sets_aside

        def restore() -> RestoredRecords:
            require_response(path)
            return restore_with_keys(
                self._places, self._clock, path, code, keys, set_aside=set_aside
            )

        secrets = (code, *(key.passphrase for key in keys))
        self._worker.run(restore, self._on_restored, self.fail, secrets)

    def _on_restored(self, restored: RestoredRecords) -> None:
        self.restored = restored
        self.succeed()

    def fail(self, error: ApproverError) -> None:
        super().fail(error)
        self.set_aside.setVisible(isinstance(error, NewerRecordsError))
        _ask_again(error, [key for key, _backups in self._keys], self.code)


class RecordsRestoredDialog(TaskDialog):
    """The result of a restore. It is accepted if the user wants to restore a key next."""

    enter_submits = True
    has_badge = False

    def __init__(self, restored: RestoredRecords, key_action: str, parent: QWidget) -> None:
        super().__init__(tr("Your records are restored"), key_action or tr("Done"), parent)
        when = local_time(restored.backup.made_at)
        self.note(tr("The backup was made on {when}.").format(when=when))
        for note in restored.notes:
            label = Label(translate(note), wrap=True, focus=True)
            self.put_above(marked(Icon("next"), vbox(None, label)))
        if key_action:
            self.note(tr("Keys are not part of the records. They have their own backups."))
        self.cancel.setText(tr("Later"))
        self.cancel.setVisible(bool(key_action))
        self.primary.setFocus()

    def submit(self) -> None:
        self.succeed()
