# SPDX-License-Identifier: Apache-2.0
"""Which of this computer's keys a backup folder can restore.

A key's backup does not reveal its recovery code or passphrase. The folder therefore decides
which files exist, and the journal only describes the files that are found there.
"""

import os
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from pathlib import Path, PureWindowsPath

from approver_gui.errors import FileAccessError, JournalError, KeyStoreError
from approver_gui.flows.approving.own_keys.custody import (
    APPROVAL_KEYS,
    INTERRUPTED_CHANGE,
    RecordedBackup,
    recorded_backups,
)
from approver_gui.flows.approving.own_keys.key_management import KeyBackupFile, KeyManager
from approver_gui.flows.backup.creating import is_backup_folder_available
from approver_gui.flows.backup.status import BackupConfig
from approver_gui.flows.backup.with_keys import BackupFolder, find_backups
from approver_gui.flows.folder_timeout import in_folder
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.records_cipher import code_id
from approver_gui.keys.store import KeyStore, Protection, no_keyring
from approver_gui.settings import AppFolders
from approver_gui.text import Sentence, say

_OWN_CODE = say(
    "The backup of key {key} has its own recovery code. You need two codes until you back up"
    " the key together with the records."
)
_PASSPHRASE = say("{folder} has key {key} only with an earlier passphrase.")
_CODE = say("In {folder}, key {key} still needs its earlier code.")
_OTHER_CODE = say("In {folder}, key {key} needs another recovery code than this backup.")
_UNKNOWN = say(
    "The file of key {key} in {folder} is not a recorded backup. It may be damaged, or need"
    " another recovery code or passphrase."
)
_MISSING = say("{folder} has no readable backup of key {key}.")
_WAS_MISSING = say("Key {key} was not in the backup folder when the records were last saved.")
_ELSEWHERE = say("Its current backup was saved elsewhere.")
_BEST_FIRST = (None, _OWN_CODE, INTERRUPTED_CHANGE, _UNKNOWN, _PASSPHRASE, _CODE, _OTHER_CODE)


@dataclass(frozen=True, slots=True)
class KeyGap:
    """Why a folder, the records' code and the current passphrase may not restore a key."""

    sentences: tuple[Sentence, ...]
    needs_backup: bool = True  # False if the key only has its own recovery code
    is_elsewhere: bool = False  # whether a current backup was saved outside the folder
    is_lost: bool = False  # whether a backup that was saved in it is damaged or gone


class KeyCoverage:
    """This computer's keys, except smart card keys, and their recorded backups."""

    def __init__(self, places: AppFolders, journal: Journal) -> None:
        self._places = places
        self._journal = journal
        self._config = config = BackupConfig.load(places)
        self._code_id = code_id(bytes.fromhex(config.key)) if config.key else ""
        self._store = KeyStore(places.keys_folder, no_keyring, datetime.now)
        self.keys: dict[str, bytes] = {}  # the fingerprints, by name
        self._recorded: dict[str, list[RecordedBackup]] = {}
        with suppress(JournalError, KeyStoreError):  # Neither may prevent a backup of records.
            keys = self._store.key_infos()
            self.keys = {
                it.name: it.fingerprint for it in keys if it.protection is not Protection.CARD
            }
            self._recorded = recorded_backups(journal, APPROVAL_KEYS) if self.keys else {}

    def gaps(self, folder: Path, records_key: bytes = b"") -> dict[str, KeyGap]:
        """Return the keys that a folder lacks, or has only with another code or passphrase.

        ``records_key`` replaces the current code's. Raises FileAccessError if the folder is
        unreadable or does not respond.
        """
        if not self.keys:
            return {}
        content = in_folder(folder, lambda: find_backups(folder))
        gaps = {}
        code = code_id(records_key) if records_key else self._code_id
        for name, fingerprint in self.keys.items():
            problems = [
                self._problem(self._record_of(name, file, content), code)
                for file in content.keys
                if file.fingerprint == fingerprint
            ]
            if problem := min(problems, key=_BEST_FIRST.index, default=_MISSING):
                is_elsewhere = problem is not _OWN_CODE and self._is_elsewhere(name, folder)
                texts = [problem, _ELSEWHERE] if is_elsewhere else [problem]
                if not problems and self._has_own_code(name):
                    texts.append(_OWN_CODE)
                sentences = tuple(text.format(key=name, folder=str(folder)) for text in texts)
                is_lost = self._is_lost(name, folder, content)
                gaps[name] = KeyGap(sentences, problem is not _OWN_CODE, is_elsewhere, is_lost)
        return gaps

    def gaps_of_backup_drive(self) -> dict[str, KeyGap]:
        """Check the folder of the records' backups or, if disconnected, its last state."""
        with suppress(FileAccessError, JournalError):
            if self.keys and self._config.key and (folder := self._connected_folder()):
                return self.gaps(folder)
        gaps = {}
        for name, fingerprint in self.keys.items():
            texts = []
            if fingerprint.hex() in self._config.missing_keys:
                texts.append(_WAS_MISSING)
                if self._is_elsewhere(name, self._last_folder()):
                    texts.append(_ELSEWHERE)
            if self._has_own_code(name):
                texts.append(_OWN_CODE)
            if texts:
                sentences = tuple(it.format(key=name) for it in texts)
                gaps[name] = KeyGap(sentences, _OWN_CODE not in texts, _ELSEWHERE in texts)
        return gaps

    def _connected_folder(self) -> Path | None:
        if self._config.folder:
            folder = Path(self._config.folder)
            is_connected = in_folder(folder, lambda: is_backup_folder_available(self._places))
            return folder if is_connected else None
        for entry in self._journal.find_latest_first(JournalEvent.RECORDS_BACKED_UP):
            file = Path(entry.text("file"))
            return (
                file.parent if in_folder(file.parent, partial(os.path.lexists, file)) else None
            )
        return None

    def _last_folder(self) -> Path | None:
        if self._config.folder:
            return Path(self._config.folder)
        with suppress(JournalError):
            for entry in self._journal.find_latest_first(JournalEvent.RECORDS_BACKED_UP):
                return Path(entry.text("file")).parent
        return None

    def _is_elsewhere(self, name: str, folder: Path | None) -> bool:
        """Return whether the journal has a current backup of a key outside a folder.

        A restore records no folder, so its file counts only if no other is recorded.
        """
        if (
            folder is None
            or name in KeyManager(self._store, self._journal).keys_without_backup()
        ):
            return False
        current = [
            it.entry.text("file")
            for it in self._recorded.get(name, [])
            if self._problem(it, self._code_id) in (None, _OWN_CODE)
        ]
        folders = {os.path.normpath(Path(file).absolute().parent) for file in current if file}
        return bool(current) and folders != {os.path.normpath(folder.absolute())}

    def _is_lost(self, name: str, folder: Path, content: BackupFolder) -> bool:
        """Return whether a folder lacks the last backup of a key that was saved in it.

        A drive's path can change, so the records that were saved with the key identify it.
        """
        records = {path.name for path in content.records}

        def was_here(backup: RecordedBackup) -> bool:
            if backup.code_id:
                return _name(backup.records_file) in records
            return Path(backup.entry.text("file")).parent == folder

        saved = [it for it in self._recorded.get(name, []) if was_here(it)]
        files = (it for it in content.keys if it.fingerprint == self.keys[name])
        return bool(saved) and not any(
            saved[-1].entry.text("sha256") in ("", it.sha256) for it in files
        )

    def _has_own_code(self, name: str) -> bool:
        codes = {it.code_id for it in self._recorded.get(name, [])}
        return "" in codes and self._code_id not in codes

    def _record_of(
        self, name: str, file: KeyBackupFile, content: BackupFolder
    ) -> RecordedBackup | None:
        known = self._recorded.get(name, [])
        if same := [it for it in known if it.entry.text("sha256") == file.sha256]:
            return same[-1]
        restored = [it for it in known if not it.entry.text("file")][-1:]
        restored = [it for it in restored if not it.entry.text("sha256")]
        # Without a digest, the file's name and the records next to it identify a backup.
        known = [it for it in known if not it.entry.text("sha256")]
        named = [it for it in known if _name(it.entry.text("file")) == file.path.name]
        records = {path.name for path in content.records}
        together = [it for it in named if it.code_id and _name(it.records_file) in records]
        return next(iter(together[-1:] or restored or named), None)

    def _problem(self, backup: RecordedBackup | None, code: str) -> Sentence | None:
        if backup is None:
            return _UNKNOWN
        if backup.code_id != code if backup.code_id else backup.has_earlier_code:
            return _CODE if code == self._code_id else _OTHER_CODE
        if backup.has_earlier_passphrase:
            return _PASSPHRASE
        if backup.open_changes > 0:
            return INTERRUPTED_CHANGE
        return None if backup.code_id else _OWN_CODE


def _name(path: str) -> str:
    """Return the file name in a path that was recorded on any operating system."""
    return PureWindowsPath(path).name
