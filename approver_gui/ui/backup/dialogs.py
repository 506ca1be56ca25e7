# SPDX-License-Identifier: Apache-2.0
"""The dialogs that back up and restore the records."""

from collections.abc import Callable, Sequence
from datetime import datetime
from functools import partial
from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.errors import ApproverError, WrongPassphraseError
from approver_gui.flows.backup.archive import BROKEN_JOURNAL, RecordsBackup, open_backup
from approver_gui.flows.backup.creating import create_backup, is_on_home_drive
from approver_gui.flows.backup.restoring import RestoredRecords, restore_backup
from approver_gui.flows.backup.status import BackupStatus
from approver_gui.flows.files import is_live
from approver_gui.journal import Journal
from approver_gui.keys.sealed import new_recovery_code
from approver_gui.settings import AppFolders
from approver_gui.signing.messages import Secret
from approver_gui.text import local_time
from approver_gui.ui.controls.dialogs import TaskDialog, ask_file, ask_folder
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.layouts import hbox, marked, vbox
from approver_gui.ui.controls.page_stack import scaled
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.recovery_code import CODE_PX, RecoveryCodeField
from approver_gui.ui.controls.theme import apply_style_sheet, tr, translate
from approver_gui.ui.controls.widgets import Icon, Label, button, set_property
from approver_gui.ui.controls.worker import Timer, Worker
from approver_gui.ui.shell.context import WindowContext

_POLL_MS = 1000


class RecordsBackupDialog(TaskDialog):
    """The dialog that makes a backup, and chooses the folder and code for later ones."""

    made = Signal(object)  # RecordsBackup
    enter_acts, has_badge = True, False

    def __init__(
        self,
        context: WindowContext,
        journal: Journal,
        status: BackupStatus,
        drives: Callable[[], Sequence[Path]],
        parent: QWidget,
    ) -> None:
        super().__init__(tr("Back up your records"), tr("Back up now"), parent)
        self._context, self._journal, self._drives = context, journal, drives
        self._chosen, self._is_made = status.folder, False
        text = tr(
            "Your records are everything that this computer remembers, such as rejections and"
            " approvals, but not keys. After this backup, each decision is backed up to the"
            " same folder automatically."
        )
        if status.made_at:
            text += " " + tr("Last backup: {when}").format(when=local_time(status.made_at))
        self._intro = self.note(text)
        self.folder = ComboBox(tr("Backup folder"))
        self.folder.set_width_in_characters(12)
        browse = button(tr("Choose..."), self._browse)
        self.captioned(tr("Backup folder"), hbox(self.folder, browse, grows=0), self.folder)
        browse.setVisible(not is_live())  # The live system's other folders are in memory.
        self._same_drive = MessagePanel("doubt")
        self.form.addRow(self._same_drive)
        self.renew = self.check_box(tr("Use a new recovery code"), on=not status.has_code)
        self.form.setRowVisible(self.renew, status.has_code)
        text = tr(
            "This is the recovery code for your records, not the code of a key backup. Write it"
            " down and store it separately from the backups. It is not shown again."
        )
        if status.has_code:
            text += " " + tr("Earlier backups still need the earlier code.")
        self._recovery = RecoveryCodeField(text)
        self._code = new_recovery_code()
        self._recovery.show_code(self._code)
        self._recovery.changed.connect(self.refresh)
        self.unsaved_fields = (self._recovery.written,)
        self.form.addRow(self._recovery)
        self.form.setRowVisible(self._recovery, self.renew.isChecked())
        self.renew.toggled.connect(lambda on: self.form.setRowVisible(self._recovery, on))
        self.finished.connect(lambda _result: self._code.wipe())
        self.folder.currentTextChanged.connect(lambda _text: self._on_folder())
        self._list_folders()
        self._timer = Timer(self, _POLL_MS, self._list_folders)
        self._timer.start()

    def _list_folders(self) -> None:
        folders = dict.fromkeys(filter(None, (self._chosen, *self._drives())))
        self.folder.offer([(folder, str(folder)) for folder in folders])

    def _browse(self) -> None:
        if folder := ask_folder(self, tr("Backup folder"), self._chosen):
            self._chosen = folder
            self._list_folders()
            self.folder.choose(folder)

    def _on_folder(self) -> None:
        folder = self.folder.thing()
        warning = tr(
            "This folder is on the same drive as your records, so both would be lost together."
            " Choose another drive if you can."
        )
        is_same = isinstance(folder, Path) and is_on_home_drive(self._context.places, folder)
        self._same_drive.tell(warning if is_same else "")
        self.refresh()

    def lacks(self) -> str:
        if not (self.folder.count() or is_live()):
            return tr("Insert a USB drive, or choose a folder.")
        if not self.folder.count():
            return tr("Insert a USB drive. It will appear in the list.")
        return self._recovery.lacks() if self.renew.isChecked() else ""

    def is_complete(self) -> bool:
        return self._is_made or self.is_filled_in()

    def act(self) -> None:
        folder, context = self.folder.thing(), self._context
        if self._is_made or not isinstance(folder, Path):
            self.succeed()
            return
        code = self._code if self.renew.isChecked() else None
        job = partial(create_backup, context.places, self._journal, context.clock(), folder)
        context.worker.run(partial(job, code, remember=True), self._on_made, self.fail)

    def _on_made(self, backup: RecordsBackup) -> None:
        """Close the dialog, unless the backup is incomplete or its journal is broken."""
        self._is_made, self.unsaved_fields = True, ()
        self._timer.stop()
        self.made.emit(backup)
        template = tr("Not included, so back it up separately: {path}")
        notes = [template.format(path=path) for path in backup.not_included]
        notes += [] if backup.holds else [translate(BROKEN_JOURNAL)]
        if not notes:
            self.succeed()
            return
        for row in range(self.form.rowCount()):
            self.form.setRowVisible(row, False)
        self._intro.show_text(tr("Records backed up to {path}").format(path=backup.file))
        self.put_below(MessagePanel("doubt", words="\n".join(notes)))
        self.cancel.hide()
        self.primary.setText(tr("Done"))
        self.go_on()
        self.primary.setFocus()


class RestoreRecordsDialog(TaskDialog):
    """The dialog that restores the records. Without a file, it repeats an unfinished one."""

    has_badge = False
    is_complete = TaskDialog.is_filled_in

    def __init__(
        self,
        places: AppFolders,
        clock: Callable[[], datetime],
        worker: Worker,
        path: Path | None,
        parent: QWidget | None,
    ) -> None:
        title = tr("Restore your records") if path else tr("A restore is unfinished")
        super().__init__(title, tr("Restore records"), parent)
        if parent is None:
            apply_style_sheet(self)  # before the fields exist, because they cache their size
        self._places, self._clock, self._worker = places, clock, worker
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
        self.note(tr("Enter the recovery code for your records, not the one for a key."))
        self.file = QLineEdit(str(path or ""))
        self.file.setAccessibleName(tr("Backup file"))
        self.file.textChanged.connect(lambda _text: self.refresh())
        browse = button(tr("Choose..."), self._browse)
        self.captioned(tr("Backup file"), hbox(self.file, browse, grows=0), self.file)
        self.code = self.field(tr("Recovery code"), QLineEdit(maxLength=80))
        set_property(self.code, "fixed", value=True)
        self.code.setMinimumWidth(scaled(CODE_PX))
        self.unsaved_fields = (self.code,)
        (self.code if path else browse).setFocus()

    def _browse(self) -> None:
        if path := ask_file(self, tr("Choose a backup")):
            self.file.setText(str(path))
            self.code.setFocus()

    def act(self) -> None:
        path, code = Path(self.file.text()), Secret(self.code.text())
        places, now = self._places, self._clock()
        self._worker.run(
            lambda: restore_backup(places, now, open_backup(path, code)),
            self._on_restored,
            self.fail,
            (code,),
        )

    def _on_restored(self, restored: RestoredRecords) -> None:
        self.restored = restored
        self.succeed()

    def fail(self, error: ApproverError) -> None:
        super().fail(error)
        if isinstance(error, WrongPassphraseError):
            self.code.setFocus()


class RecordsRestoredDialog(TaskDialog):
    """The result of a restore. It is accepted if the user wants to restore a key next."""

    enter_acts, has_badge = True, False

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

    def act(self) -> None:
        self.succeed()
