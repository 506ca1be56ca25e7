# SPDX-License-Identifier: Apache-2.0
"""Backing up and restoring keys and records together, with one recovery code.

Each key and the records are separate files, which can also be restored one at a time. This
computer stores only a key derived from the code, which cannot open or create a key's backup.
"""

from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any

from approver_gui.errors import (
    ApproverError,
    FileAccessError,
    JournalError,
    WrongPassphraseError,
)
from approver_gui.flows import user_files
from approver_gui.flows.approving.own_keys.custody import (
    backup_digest,
    journalled_task,
    proposed_name,
)
from approver_gui.flows.approving.own_keys.key_management import (
    MAX_KEY_FILE_BYTES,
    KeyBackupFile,
    KeyManager,
    key_backups_among,
)
from approver_gui.flows.backup.archive import (
    OpenedBackup,
    RecordsBackup,
    header_of,
    is_records_backup,
    open_backup,
)
from approver_gui.flows.backup.creating import create_backup, require_backup_folder
from approver_gui.flows.backup.restoring import RestoredRecords, journal_seals, restore_backup
from approver_gui.flows.backup.status import BackupConfig
from approver_gui.journal import Journal, JournalCheck, JournalEvent, Task
from approver_gui.keys import records_cipher, sealed
from approver_gui.keys.store import KeyStore, Protection
from approver_gui.settings import AppFolders
from approver_gui.signing.messages import Secret
from approver_gui.signing.rsa_key import APPROVER, KeyPurpose, PublicKey
from approver_gui.text import Sentence, say

_ONE_BACKUP_SECONDS = 60  # the most that the key files of one backup differ in age
_SEAL_DIGITS = 16


class KeyPassphraseError(WrongPassphraseError):
    """The passphrase of one key is wrong, as opposed to the recovery code."""

    def __init__(self, key: str, title: Sentence, detail: Sentence, hint: Sentence) -> None:
        super().__init__(title, detail, hint)
        self.key = key


# --- Backing up ---


@dataclass(frozen=True, slots=True)
class CompleteBackup:
    """The files that one backup has written."""

    records: RecordsBackup
    key_files: Mapping[str, Path] = field(default_factory=dict)  # by the key's name


def keys_to_offer(store: KeyStore, journal: Journal, wanted: str = "") -> dict[str, bool]:
    """Map each key that can be backed up to whether the next backup should include it.

    That is the ``wanted`` key or, without one, each key that has no up-to-date backup.
    """
    backups = KeyManager(store, journal).known_backups()  # A broken journal is backed up too.
    done = {name for name, last in backups.items() if last.opens_as_now}
    names = (key.name for key in store.key_infos() if key.protection is not Protection.CARD)
    return {name: name == wanted if wanted else name not in done for name in names}


def require_current_code(places: AppFolders, code: Secret) -> None:
    """Raise WrongPassphraseError unless a code is the one that this computer's backups use."""
    if records_cipher.key_of(code).hex() != BackupConfig.load(places).key:
        raise WrongPassphraseError(
            say("This is not the current recovery code"),
            say("The backups of this computer's records use another code."),
            say("Enter that code, or back up with a new recovery code."),
        )


def back_up_with_keys(
    places: AppFolders,
    journal: Journal,
    now: datetime,
    folder: Path,
    *,
    store: KeyStore,
    passphrases: Mapping[str, Secret],
    code: Secret,
    is_new_code: bool,
    is_first: bool = False,
    remember: bool = False,
    show: Callable[[CompleteBackup], None] = lambda _backup: None,
    access: Callable[[Path, Callable[[], Any]], Any] = lambda _folder, job: job(),
) -> CompleteBackup:
    """Write the records, and each key named in ``passphrases``, to a folder.

    An error before ``show`` has returned leaves no file, and does not replace the saved code.
    A broken journal does not prevent the backup, but may be unable to record it. ``access``
    runs each job that uses the folder, so that a window can limit its time.
    """
    access(folder, partial(require_backup_folder, places, folder))
    if not is_new_code:
        require_current_code(places, code)
    key_files: dict[str, Path] = {}
    digests: dict[str, str] = {}
    made_at = f"{now.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}"
    journalled = []
    with ExitStack() as tasks, ExitStack() as undo:
        for name, passphrase in passphrases.items():
            try:
                task = journalled_task(journal, Task.BACKUP, key=name, made_at=made_at)
                tasks.enter_context(task)
                journalled.append(name)
            except JournalError:
                if JournalCheck(journal.path).first_break() is None:
                    raise
            content = _encrypted(store, name, passphrase, code)
            digests[name] = backup_digest(content)
            key_files[name] = access(folder, partial(_write_key, folder, name, content))
            undo.callback(access, folder, partial(_remove, key_files[name]))

        def show_all(records: RecordsBackup) -> None:
            if not is_new_code:  # Another process may have changed it before the lock was held.
                require_current_code(places, code)
            show(CompleteBackup(records, key_files))
            undo.pop_all()

        new_code = code if is_new_code else None
        write = partial(
            create_backup, places, journal, now, folder, new_code, is_first=is_first
        )
        records = access(folder, partial(write, remember=remember, show=show_all))
    for name in journalled:
        journal.record(
            JournalEvent.KEY_BACKED_UP,
            key=name,
            file=str(key_files[name]),
            sha256=digests[name],
        )
    return CompleteBackup(records, key_files)


def _encrypted(store: KeyStore, name: str, passphrase: Secret, code: Secret) -> bytes:
    try:
        return store.backup(name, passphrase, code).data
    except WrongPassphraseError as error:
        raise KeyPassphraseError(name, error.title, error.detail, error.hint) from error


def _write_key(folder: Path, name: str, content: bytes) -> Path:
    path = user_files.free_name(folder.absolute(), name, ".key-backup.json")
    user_files.write_private_file(path, content)
    return path


def _remove(path: Path) -> None:
    with suppress(FileAccessError), user_files.writing(path):
        path.unlink()


# --- Restoring ---


@dataclass(frozen=True, slots=True)
class BackupFolder:
    """The backups in a folder, newest first. Their metadata is not verified."""

    records: tuple[Path, ...]
    keys: tuple[KeyBackupFile, ...]


def find_backups(folder: Path, purpose: KeyPurpose = APPROVER) -> BackupFolder:
    """List the backups of records and of one kind of key. Raises FileAccessError."""
    try:
        paths = sorted(folder.iterdir(), reverse=True)
    except OSError as error:
        raise user_files.unreadable(folder, error) from error
    records = (path for path in paths if path.suffix == ".backup" and is_records_backup(path))
    return BackupFolder(tuple(records), key_backups_among(paths, purpose))


def no_backup_error(folder: Path) -> FileAccessError:
    return FileAccessError(
        say("No backup in this folder"),
        say("{folder} has no backup of records.").format(folder=str(folder)),
        say("Choose the folder that has files named like records-TIME-SEAL.backup."),
    )


def missing_keys(place: Path, store: KeyStore) -> list[tuple[KeyBackupFile, ...]]:
    """Return the backups, in a folder or next to a file, of each key that is not here.

    A key whose secret is missing from the keyring counts as not here.
    """
    backups: dict[bytes, list[KeyBackupFile]] = {}
    for backup in _key_backups(place):
        backups.setdefault(backup.fingerprint, []).append(backup)
    for key in store.key_infos():
        if key.fingerprint in backups and store.is_secret_available(key.name):
            del backups[key.fingerprint]
    return [*map(tuple, backups.values())]


def preselected_keys(place: Path, chosen: Path | None) -> set[bytes]:
    """Return the fingerprint of the chosen key file, or else those of the newest backup."""
    backups = _key_backups(place)
    times = {}
    if wanted := {backup.fingerprint for backup in backups if backup.path == chosen}:
        return wanted
    for backup in reversed(backups):
        with suppress(OSError):
            times[backup.fingerprint] = backup.path.stat().st_mtime
    return {key for key, at in times.items() if max(times.values()) - at <= _ONE_BACKUP_SECONDS}


def _key_backups(place: Path) -> tuple[KeyBackupFile, ...]:
    with suppress(FileAccessError):  # The restore reports an unreadable folder.
        return find_backups(place if place.is_dir() else place.parent).keys
    return ()


@dataclass(frozen=True, slots=True)
class KeyToRestore:
    """A key's backups, of which the first that opens is restored."""

    store: KeyStore
    backups: Sequence[KeyBackupFile]
    passphrase: Secret
    protection: Protection


def restore_with_keys(
    places: AppFolders,
    clock: Callable[[], datetime],
    place: Path,
    code: Secret,
    keys: Sequence[KeyToRestore] = (),
    *,
    set_aside: bool = False,
) -> RestoredRecords:
    """Check all files, then restore the records and then the keys.

    ``place`` is a backup of records, or a folder whose latest backup with this code is used.
    An error means that no key was restored. If a key cannot be stored after the records were
    restored, the result has a note instead.
    """
    opened, notes = open_records(place, code)
    checked = [(key, _backup_that_opens(key, code)) for key in keys]
    restored = restore_backup(places, clock(), opened, set_aside=set_aside)
    for key, backup in checked:
        key_manager = KeyManager(key.store, Journal(places.journal_file, clock))
        try:
            name = proposed_name(backup.name, key_manager.inventory())
            key_manager.restore(backup.path, key.passphrase, code, name, key.protection)
            notes.append(say("Key {key} is restored too.").format(key=name))
        except ApproverError as error:
            message = say("Key {key} was not restored. {why} Restore it on the Keys tab.")
            notes.append(message.format(key=backup.name, why=error.detail))
    return replace(restored, notes=(*notes, *restored.notes))


def open_records(place: Path, code: Secret) -> tuple[OpenedBackup, list[Sentence]]:
    """Open a backup of records, or a folder's latest, and return it with any warnings."""
    return _open_latest(place, code) if place.is_dir() else (open_backup(place, code), [])


def _open_latest(folder: Path, code: Secret) -> tuple[OpenedBackup, list[Sentence]]:
    """Open the latest records with this code, and warn of backups that may have more."""
    paths = find_backups(folder).records
    if not paths:
        raise no_backup_error(folder)
    signature = records_cipher.signature_of(records_cipher.key_of(code))
    own = [path for path in paths if header_of(path).startswith(signature)]
    latest = open_backup((own or paths)[0], code)
    seals = _short_seals(latest)
    others = []
    for path in own[1:]:  # The clock may have been wrong, so the journals decide.
        if path.stem.rpartition("-")[2] not in seals:
            with suppress(FileAccessError):
                other = open_backup(path, code)
                others.append(other.backup)
                if latest.backup.last_seal[:_SEAL_DIGITS] in (theirs := _short_seals(other)):
                    latest = other
                    seals = theirs
    message = say("{path} has other records, perhaps of another computer. It was not used.")
    diverging = [it.file for it in others if it.last_seal[:_SEAL_DIGITS] not in seals]
    notes = [message.format(path=str(path)) for path in diverging[:1]]
    if (newest := max([paths[0], *folder.glob("records-*.backup")])) not in own:
        message = say(
            "{path} may be newer, but is damaged or has another recovery code. It was not used."
        )
        notes.append(message.format(path=str(newest)))
    return latest, notes


def _short_seals(opened: OpenedBackup) -> set[str]:
    """Return the seals of a backup's current and archived journals, as in a backup's name."""
    return {
        it[:_SEAL_DIGITS].decode()
        for name in opened.names
        for it in journal_seals(opened, name)
    }


def decrypt_first(
    backups: Sequence[KeyBackupFile], passphrase: Secret, code: Secret, purpose: KeyPurpose
) -> tuple[KeyBackupFile, PublicKey] | None:
    """Return the first of a key's backups that opens, with its public key, or None.

    Raises WrongPassphraseError if the code is mistyped.
    """
    second_factor = sealed.parse_code(code)
    for backup in backups:
        with suppress(WrongPassphraseError):
            file = sealed.read_backup(
                user_files.read_file(backup.path, MAX_KEY_FILE_BYTES), purpose
            )
            key = sealed.decrypt_with_passphrase(file, passphrase, second_factor, trusted=False)
            return backup, key.public
    return None


def _backup_that_opens(key: KeyToRestore, code: Secret) -> KeyBackupFile:
    if decrypted := decrypt_first(key.backups, key.passphrase, code, APPROVER):
        return decrypted[0]
    message = say(
        "The recovery code opens the records, but not key {key} with this passphrase. Nothing"
        " was changed."
    )
    raise KeyPassphraseError(
        key.backups[0].name,
        say("Cannot open the key's backup"),
        message.format(key=key.backups[0].name),
        say(
            "Type the passphrase again. If the key's backup has its own recovery code, clear"
            " its check box and restore it afterwards."
        ),
    )
