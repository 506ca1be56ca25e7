# SPDX-License-Identifier: Apache-2.0
"""The custody of approval keys and CA keys: their names, backups, passphrases and deletion."""

import hashlib
import re
from collections.abc import Callable, Collection, Mapping
from contextlib import AbstractContextManager, nullcontext, suppress
from dataclasses import dataclass
from datetime import datetime
from itertools import chain
from pathlib import Path

from approver_gui.errors import JournalError, KeyStoreError, RefusedError
from approver_gui.flows import user_files
from approver_gui.journal import (
    Entry,
    Fact,
    Journal,
    JournalEvent,
    Task,
    TaskEvent,
    TaskOutcome,
    log_task,
    task_event,
)
from approver_gui.keys.cards.inserted import Card
from approver_gui.keys.cards.smart_cards import SUFFIX
from approver_gui.keys.passphrase import FILE_NAME, KEY_NAME, refuse_secret_in
from approver_gui.keys.sealed import MAX_NAME_CHARACTERS, check_name
from approver_gui.keys.store import (
    KEY_SUFFIX,
    KeyInfo,
    KeyList,
    KeyStore,
    Protection,
    name_taken_error,
)
from approver_gui.signing.messages import Secret
from approver_gui.system import IS_WINDOWS
from approver_gui.text import Sentence, say


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class CustodyTerms:
    """The journal's names and the messages that differ between approval keys and CA keys."""

    noun: str  # for the command line
    name_fact: str
    fingerprint_fact: str  # of the public key
    backup: Task
    deletion: Task
    backed_up: JournalEvent
    restored: JournalEvent
    deleted: JournalEvent
    added: tuple[JournalEvent, ...]  # after these, earlier backups belong to another key
    of_records: tuple[JournalEvent, ...]  # empty unless backups can share the records' code
    no_backup: Sentence
    not_deleted: tuple[Sentence, Sentence]  # a title and a hint


APPROVAL_KEYS = CustodyTerms(
    noun="key",
    name_fact="key",
    fingerprint_fact="fingerprint",
    backup=Task.BACKUP,
    deletion=Task.KEY_DELETION,
    backed_up=JournalEvent.KEY_BACKED_UP,
    restored=JournalEvent.KEY_RESTORED,
    deleted=JournalEvent.KEY_DELETED,
    added=(JournalEvent.KEY_CREATED, JournalEvent.KEY_IMPORTED),
    of_records=(JournalEvent.RECORDS_BACKED_UP, JournalEvent.RECORDS_RESTORED),
    no_backup=say(
        "This computer has no record of a backup of {key}. If too few other approvers"
        " remain, an HSM key or the policy is locked permanently. Back up the key, or"
        " register another one first."
    ),
    not_deleted=(
        say("The key was not deleted"),
        say("Type the exact name to delete the key permanently."),
    ),
)

# --- The backups that the journal records ---

_OPEN_CHANGES: dict[str, int] = {
    task_event(Task.PASSPHRASE_CHANGE, TaskOutcome.BEGUN): 1,
    task_event(Task.PASSPHRASE_CHANGE, TaskOutcome.FAILED): -1,
}


def backup_digest(content: bytes) -> str:
    """Identify a key's backup file in the journal, whatever its name and line endings."""
    return hashlib.sha256(content.replace(b"\r\n", b"\n").rstrip() + b"\n").hexdigest()


@dataclass(frozen=True, slots=True)
class LastBackup:
    """The most recent backup of a key, which is the one to restore if the key is lost."""

    at: datetime  # when the backup was created or restored, in UTC
    was_used: bool = False  # whether the key was restored from this backup
    opens_as_now: bool = True  # whether it has the current passphrase and recovery code
    has_earlier_code: bool = False
    is_uncertain: bool = False  # whether only an interrupted passphrase change outdates it

    @property
    def message(self) -> Sentence:
        """A description of the backup, for display."""
        what = (
            say("Restored from its backup {when}") if self.was_used else say("Backed up {when}")
        )
        message = what.format(when=self.at)
        if self.opens_as_now:
            return message
        if self.has_earlier_code:
            return say("{backup}, with an earlier recovery code").format(backup=message)
        if self.is_uncertain:
            return say("{backup}, before an interrupted change of passphrase").format(
                backup=message
            )
        return say("{backup}, with an earlier passphrase").format(backup=message)


@dataclass(slots=True)
class RecordedBackup:
    """The journal's facts about one backup file of a key."""

    entry: Entry
    code_id: str = ""  # of the records' code; empty if the file has its own
    records_file: str = ""  # the backup of records that was written with it
    has_earlier_code: bool = False
    has_earlier_passphrase: bool = False
    open_changes: int = 0  # later passphrase changes that began and did not fail

    def summary(self) -> LastBackup:
        is_outdated = self.has_earlier_code or self.has_earlier_passphrase
        return LastBackup(
            self.entry.at,
            self.entry.event in (JournalEvent.KEY_RESTORED, JournalEvent.AUTHORITY_RESTORED),
            not is_outdated and self.open_changes <= 0,
            self.has_earlier_code,
            not is_outdated and self.open_changes > 0,
        )


def recorded_backups(journal: Journal, kind: CustodyTerms) -> dict[str, list[RecordedBackup]]:
    """Return each key's backups, oldest first, by the key's name.

    Records that were saved with a key end before that backup's last entry. If they are
    restored, the time in the backup's first entry identifies it.
    """
    backups: dict[str, list[RecordedBackup]] = {}
    begun: dict[str, Entry] = {}  # only backups together with the records
    code_id = records_file = ""
    steps = [task_event(kind.backup, it) for it in (TaskOutcome.BEGUN, TaskOutcome.FAILED)]
    of_keys = (*kind.added, kind.deleted, kind.backed_up, kind.restored, *steps)
    changes = (*_OPEN_CHANGES, JournalEvent.PASSPHRASE_CHANGED)
    for entry in journal.find(*of_keys, *changes, *kind.of_records):
        known = backups.setdefault(name := entry.text(kind.name_fact), [])
        if entry.event in kind.of_records:
            earlier, code_id = code_id, entry.text("fingerprint") or code_id
            records_file = entry.text("file")
            for backup in chain(*backups.values()) if earlier not in ("", code_id) else ():
                backup.has_earlier_code = True
            for key, start in (
                begun.items() if entry.event == JournalEvent.RECORDS_RESTORED else ()
            ):
                if start.text("made_at") == entry.text("made_at"):
                    shared = "" if entry.text("backup_fingerprint") else code_id
                    backups[key].append(RecordedBackup(start, shared))
        elif entry.event == steps[0] and entry.text("made_at"):
            begun[name] = entry
        elif entry.event in steps:
            begun.pop(name, None)
        elif entry.event in (*kind.added, kind.deleted):
            known.clear()
        elif entry.event == kind.backed_up:
            known.append(
                RecordedBackup(entry, code_id if begun.pop(name, None) else "", records_file)
            )
        elif entry.event == kind.restored:
            known.append(_restored(entry, known, code_id))
        else:
            for backup in known:
                backup.open_changes += _OPEN_CHANGES.get(entry.event, 0)
                backup.has_earlier_passphrase |= entry.event == JournalEvent.PASSPHRASE_CHANGED
    return backups


def _restored(entry: Entry, known: list[RecordedBackup], code_id: str) -> RecordedBackup:
    """Describe a restored file, which keeps its code and sets the key's passphrase."""
    if used := entry.text("backup_fingerprint"):  # Versions up to 0.6.0 did not record it.
        return RecordedBackup(entry, code_id if used == code_id else "")
    for backup in reversed(known):
        if backup.entry.text("sha256") in ("", entry.text("sha256")):
            return RecordedBackup(entry, backup.code_id)
    return RecordedBackup(entry, code_id)


INTERRUPTED_CHANGE = say(
    "A change of passphrase was interrupted, so the backup of key {key} may need the earlier"
    " passphrase."
)

# --- Names ---

_NOT_IN_NAMES = re.compile(r"[^A-Za-z0-9._-]+")
_ROOM_FOR_NUMBER = 4


def require_new_name(name: str, inventory: KeyList, *, is_windows: bool = IS_WINDOWS) -> None:
    """Raise KeyStoreError if a name is invalid for a new key or is already in use."""
    require_other_name(name, _names(inventory))
    if is_windows and user_files.names_a_device(name):
        raise KeyStoreError(
            say("Invalid key name"),
            say("Windows reserves the name {name} for a device.").format(name=name),
            say("Choose another name, for example your HSM user name."),
        )


def require_other_name(name: str, names: Collection[str]) -> None:
    """Refuse a name that is invalid or matches one of ``names``, ignoring case."""
    if check_name(name).lower() in {other.lower() for other in names}:
        raise name_taken_error(name)


def proposed_name(like: str, inventory: KeyList) -> str:
    """Return a valid, unused key name that resembles the given text."""
    plain = _NOT_IN_NAMES.sub("_", like).strip("._")[: MAX_NAME_CHARACTERS - _ROOM_FOR_NUMBER]
    taken_names = _names(inventory)
    return next(
        name for name in user_files.numbered(plain or "key") if name.lower() not in taken_names
    )


def _names(inventory: KeyList) -> set[str]:
    file_names = (problem.file_name for problem in inventory.unusable_files)
    broken = {name.removesuffix(KEY_SUFFIX).removesuffix(SUFFIX) for name in file_names}
    return {
        name.lower() for name in broken | {key_info.name for key_info in inventory.key_infos}
    }


# --- Actions ---


def journalled_task(
    journal: Journal, task: Task, **facts: Fact
) -> AbstractContextManager[None]:
    """Record a task in the journal before it starts and if it fails.

    Raises the same errors as ``journal.log_task``.
    """
    return log_task(journal.record, task, TaskOutcome.FAILED, **facts)


type ShowCode = Callable[[Secret], None]
"""A callback that shows a backup's recovery code and raises if it cannot."""


class KeyCustody:
    """The actions that approval keys and CA keys share. Use an instance from one thread.

    Some methods return a note for the user about any leftover files or data. If the journal
    cannot be written, each action raises JournalError and changes nothing. Actions also raise
    RefusedError if a name contains the passphrase, KeyStoreError and FileAccessError.
    """

    def __init__(self, kind: CustodyTerms, store: KeyStore, journal: Journal) -> None:
        self.kind = kind
        self._store = store
        self._journal = journal
        self._unconfirmed: dict[Path, str] = {}  # the digests of written backups

    def keyring_name(self) -> str:
        return self._store.keyring_name()

    def inserted_cards(self, module: str = "") -> tuple[Card, ...]:
        """Return the inserted smart cards, using one PKCS #11 module or all installed ones."""
        return self._store.on_cards.scan_module(module)

    def require_new_name(self, name: str) -> None:
        """Refuse an invalid or used name. Call this before asking for a passphrase."""
        require_new_name(name, self._store.inventory())

    def change_passphrase(self, name: str, old: Secret, new: Secret) -> Sentence | None:
        refuse_secret_in(new, (KEY_NAME, name))
        with self._task(Task.PASSPHRASE_CHANGE, name):
            remark = self._store.change_passphrase(name, old, new)
        self._record(JournalEvent.PASSPHRASE_CHANGED, name)
        return remark

    # --- The state of the backups ---

    def last_backups(self) -> Mapping[str, LastBackup]:
        """Return the last backups by name, except those of another key with the same name.

        After a restore, the journal may describe other keys than this computer has.
        """
        kind = self.kind
        recorded = recorded_backups(self._journal, kind)
        backups = {name: known[-1].summary() for name, known in recorded.items() if known}
        added = self._journal.find(*kind.added, kind.deleted, kind.restored)
        fingerprints = {it.text(kind.name_fact): it.text(kind.fingerprint_fact) for it in added}
        for key in self._store.key_infos():
            last = backups.get(key.name)
            known = fingerprints.get(key.name)
            if last and (known != key.fingerprint.hex() if known else last.at < key.made_at):
                del backups[key.name]
        return backups

    def known_backups(self) -> Mapping[str, LastBackup]:
        """Return :meth:`last_backups`, or no backups if the journal cannot be read."""
        with suppress(JournalError):
            return self.last_backups()
        return {}

    def keys_without_backup(self) -> tuple[str, ...]:
        """Return the names of the keys that have no known backup, except smart card keys."""
        backups = self.known_backups()
        keys = (key for key in self._store.key_infos() if key.protection is not Protection.CARD)
        return tuple(key.name for key in keys if key.name not in backups)

    def needs_backup(self, name: str) -> bool:
        """Return whether a key has a file, but no backup with its current secrets."""
        last = self.known_backups().get(name)
        has_file = self._store.key_info(name).protection is not Protection.CARD
        return has_file and not (last and last.opens_as_now)

    def deletion_warning(self, name: str) -> Sentence | None:
        """Return a warning if deleting a key would destroy its only usable copy."""
        if not self.needs_backup(name):
            return None
        last = self.known_backups().get(name)
        if last is None:
            return self.kind.no_backup.format(key=name)
        if last.has_earlier_code:
            return say(
                "The current recovery code does not open the backup of {key}. Back up the key"
                " again, unless you still have the earlier code."
            ).format(key=name)
        if last.is_uncertain:
            return INTERRUPTED_CHANGE.format(key=name)
        return say(
            "The current passphrase does not open the backup of {key}. Back up the key again,"
            " unless you still know the earlier passphrase."
        ).format(key=name)

    def backup_reminder(self, name: str) -> Sentence | None:
        """Return a reminder to check a key's backup before deleting the key.

        Returns None if the key has no backup, or if :meth:`deletion_warning` describes it.
        """
        if (last := self.known_backups().get(name)) and last.opens_as_now:
            return say(
                "This computer knows only that a backup of {key} was once written. Check that"
                " you still have it, its recovery code and its passphrase."
            ).format(key=name)
        return None

    # --- Backing up ---

    def backup_files(self, path: Path) -> tuple[Path, ...]:
        """Return the paths of all files of the backup at ``path``, starting with that one."""
        return (path,)

    def require_backup_possible(self, name: str, path: Path) -> None:
        """Refuse a missing key, a smart card or a used path. No secret is needed for this."""
        self._store.key_info(name)
        self._store.require_key_file(name)
        user_files.require_free(path)

    def back_up(
        self, name: str, passphrase: Secret, path: Path, show_code: ShowCode | None = None
    ) -> Secret:
        """Write a backup of a key and return its recovery code.

        Opening the backup requires both that code and the passphrase. The backup is kept and
        recorded only if ``show_code`` succeeds.
        """
        code = self.begin_backup(name, passphrase, path, show_code)
        self.confirm_backup(name, path)
        return code

    def begin_backup(
        self, name: str, passphrase: Secret, path: Path, show_code: ShowCode | None = None
    ) -> Secret:
        """Write a backup like :meth:`back_up`, but do not record it as complete.

        Call :meth:`confirm_backup` or :meth:`discard_backup` next.
        """
        refuse_secret_in(passphrase, (FILE_NAME, path.name))
        with self._task(self.kind.backup, name):
            self.require_backup_possible(name, path)
            backup = self._store.backup(name, passphrase)
            with self._writing_other_files(name, path):
                user_files.write_private_file(path, backup.data)
            try:
                if show_code:
                    show_code(backup.code)
            except BaseException:
                with suppress(OSError):  # Without its code, the backup can never be opened.
                    self._remove_backup(path)
                raise
        self._unconfirmed[path] = backup_digest(backup.data)
        return backup.code

    def confirm_backup(self, name: str, path: Path) -> None:
        """Record a backup once its recovery code is written down, or else delete it."""
        digest = self._unconfirmed.pop(path, "")
        try:
            self._record(self.kind.backed_up, name, sha256=digest, file=str(path))
        except JournalError:
            with suppress(OSError):
                self._remove_backup(path)
            raise

    def discard_backup(self, name: str, path: Path) -> None:
        """Delete a backup whose recovery code was not written down, as it is unusable."""
        why = str(say("The recovery code was not written down"))
        self._record(task_event(self.kind.backup, TaskOutcome.FAILED), name, why=why)
        with user_files.writing(path):
            self._remove_backup(path)

    def _writing_other_files(self, _name: str, _path: Path, /) -> AbstractContextManager[None]:
        """Return a context that writes the other files of :meth:`backup_files`."""
        return nullcontext()

    def _remove_backup(self, path: Path) -> None:
        for file in self.backup_files(path):
            file.unlink(missing_ok=True)

    # --- Deleting ---

    def delete(self, name: str, typed_name: str) -> Sentence | None:
        """Permanently delete a key if the user has typed its name to confirm."""
        if typed_name != name:
            title, hint = self.kind.not_deleted
            message = say("The name you typed is not {name}.")
            raise RefusedError(title, message.format(name=name), hint)
        key_info = self._store.key_info(name)
        with self._task(self.kind.deletion, name):
            remark = self._delete_files(name)
        self._record_key(self.kind.deleted, key_info)
        return remark

    def _delete_files(self, name: str) -> Sentence | None:
        return self._store.delete(name)

    # --- The journal ---

    def _task(self, task: Task, name: str) -> AbstractContextManager[None]:
        return journalled_task(self._journal, task, **{self.kind.name_fact: name})

    def _record(self, event: JournalEvent | TaskEvent, name: str, **facts: Fact) -> None:
        self._journal.record(event, **{self.kind.name_fact: name}, **facts)

    def _record_key(self, event: JournalEvent, key_info: KeyInfo, **facts: Fact) -> KeyInfo:
        fingerprint = {self.kind.fingerprint_fact: key_info.fingerprint.hex()}
        protection = key_info.protection.value
        self._record(event, key_info.name, **fingerprint, protection=protection, **facts)
        return key_info
