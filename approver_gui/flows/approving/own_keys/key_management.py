# SPDX-License-Identifier: Apache-2.0
"""Management of the user's keys, with a journal entry before and after each action."""

from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass, field
from enum import Enum, auto
from pathlib import Path

from approver_gui.errors import (
    ApproverError,
    FileAccessError,
    JournalError,
    KeyStoreError,
    RefusedError,
    WrongPassphraseError,
)
from approver_gui.flows import user_files
from approver_gui.flows.approving.own_keys.custody import (
    APPROVAL_KEYS,
    KeyCustody,
    backup_digest,
    journalled_task,
)
from approver_gui.flows.approving.record import records_of
from approver_gui.journal import (
    Journal,
    JournalEvent,
    Task,
)
from approver_gui.keys import records_cipher
from approver_gui.keys.cards.inserted import Card
from approver_gui.keys.cards.smart_cards import SmartCardKey
from approver_gui.keys.passphrase import KEY_NAME, refuse_secret_in
from approver_gui.keys.records_cipher import MAGIC
from approver_gui.keys.sealed import parse_code, read_backup
from approver_gui.keys.store import (
    KeyInfo,
    KeyList,
    KeyStore,
    Protection,
)
from approver_gui.parsing.file_types import FileKind, identify_file, is_hidden
from approver_gui.signing.messages import Secret
from approver_gui.signing.rsa_key import APPROVER, KeyPurpose
from approver_gui.text import Sentence, say

# --- Inspection of chosen files before any secret is requested ---

MAX_KEY_FILE_BYTES = 64 * 1024


@dataclass(frozen=True, slots=True)
class GivenKey:
    """A private key file created by another program."""

    path: Path
    is_encrypted: bool  # whether the file has its own passphrase


@dataclass(frozen=True, slots=True)
class KeyBackupFile:
    """A key backup file. Its metadata is unverified until the key is restored."""

    path: Path
    name: str
    fingerprint: bytes
    sha256: str = field(default="", compare=False)  # see backup_digest


def inspect_key(path: Path) -> GivenKey:
    """Inspect a PEM private key file without decrypting it."""
    from approver_gui.keys.pem import private_block

    block = private_block(user_files.read_file(path, MAX_KEY_FILE_BYTES))
    return GivenKey(path, block.is_encrypted)


def original_file_advice(path: Path, *, has_passphrase: bool) -> Sentence:
    """Return what to do with the file that a key is imported from."""
    advice = say(
        "Keep {path} locked away, off this computer. Approver GUI cannot export the key again,"
        " and a backup needs your new passphrase."
    ).format(path=str(path))
    if has_passphrase:
        return advice
    risk = say("The file has no passphrase, so anyone who copies it can sign as you. {advice}")
    return risk.format(advice=advice)


def inspect_backup(path: Path, purpose: KeyPurpose = APPROVER) -> KeyBackupFile:
    """Read the metadata of a key backup without decrypting it."""
    try:
        untrusted = user_files.read_file(path, MAX_KEY_FILE_BYTES)
        header = read_backup(untrusted, purpose).header
    except (FileAccessError, KeyStoreError) as error:
        if path.is_file() and next(user_files.read_in_pieces(path, len(MAGIC)), b"") == MAGIC:
            raise type(error)(
                say("This is not a key backup"),
                say("{path} is a backup of records.").format(path=str(path)),
                say("Restore it with approver-gui backup restore."),
            ) from error
        raise
    fingerprint = header.public.fingerprint()
    return KeyBackupFile(path, header.name, fingerprint, backup_digest(untrusted))


def inspect_key_or_backup(path: Path) -> GivenKey | KeyBackupFile | None:
    """Inspect a PEM private key or a key backup. Returns None for a backup of records."""
    if next(user_files.read_in_pieces(path, len(MAGIC)), b"") == MAGIC:
        return None
    return inspect_backup(path) if is_key_backup(path) else inspect_key(path)


def is_key_backup(path: Path) -> bool:
    """Identify a key backup by its content. Raises FileAccessError."""
    file_type = identify_file(next(user_files.read_in_pieces(path, MAX_KEY_FILE_BYTES), b""))
    return file_type is not None and file_type.kind is FileKind.KEY_BACKUP


def key_backups_among(
    paths: Iterable[Path], purpose: KeyPurpose = APPROVER
) -> tuple[KeyBackupFile, ...]:
    """Return the backups of one kind of key, whatever their names, newest first."""
    dated = []
    for path in paths:
        if is_hidden(path.name) and path.suffix.lower() != ".json":
            continue  # such as the temporary file of an interrupted backup
        with suppress(OSError, FileAccessError, KeyStoreError):
            if (status := path.stat()).st_size <= MAX_KEY_FILE_BYTES:
                dated.append((status.st_mtime, inspect_backup(path, purpose)))
    return tuple(backup for _time, backup in sorted(dated, key=lambda it: -it[0]))


def _other_backup(path: Path) -> Path | None:
    """Return the newest other backup of the same key in a backup's folder, or None."""
    fingerprint = inspect_backup(path).fingerprint
    others = key_backups_among(other for other in path.parent.glob("*") if other != path)
    return next((other.path for other in others if other.fingerprint == fingerprint), None)


class KeyManager(KeyCustody):
    """Actions on the user's approval keys. They raise the same errors as ``KeyCustody``."""

    def __init__(self, store: KeyStore, journal: Journal) -> None:
        super().__init__(APPROVAL_KEYS, store, journal)

    def inventory(self) -> KeyList:
        return self._store.inventory()

    def missing_records(self) -> Sentence | None:
        """Return a warning if a key was restored without its owner's records, or None."""
        with suppress(JournalError):  # Every review reports an unreadable journal.
            if records_of(self._journal).missing_before:
                return say(
                    "A key backup contains only the key. This computer does not have your"
                    " earlier rejections, approvals, accepted requests, key profiles, baselines"
                    " or the policy that you last saw, so the checks cannot use them. Restore"
                    " the backup of your records before you decide on anything. After a new"
                    " decision, the restore is refused, because it would undo that decision."
                )
        return None

    def new_key_refusal(self) -> RefusedError | None:
        """Return the error that every action that adds a key raises, or None if it may."""
        return None

    def _require_new_keys_allowed(self) -> None:
        if refusal := self.new_key_refusal():
            raise refusal

    def create(self, name: str, passphrase: Secret, protection: Protection) -> KeyInfo:
        self._require_new_keys_allowed()
        refuse_secret_in(passphrase, (KEY_NAME, name))
        with self._task(Task.KEY_CREATION, name):
            key_info = self._store.create(name, passphrase, protection)
        return self._record_key(JournalEvent.KEY_CREATED, key_info)

    def import_key(
        self,
        name: str,
        path: Path,
        file_passphrase: Secret | None,
        passphrase: Secret,
        protection: Protection,
    ) -> KeyInfo:
        """Import a PEM private key in OpenSSL format. The source file is not changed."""
        self._require_new_keys_allowed()
        for secret in (file_passphrase, passphrase):
            refuse_secret_in(secret, (KEY_NAME, name))
        untrusted = user_files.read_file(path, MAX_KEY_FILE_BYTES)
        with self._task(Task.KEY_IMPORT, name):
            key_info = self._store.import_pem(
                name, untrusted, file_passphrase, passphrase, protection
            )
        return self._record_key(JournalEvent.KEY_IMPORTED, key_info)

    def make_on_card(self, card: Card, label: str, pin: Secret) -> None:
        """Generate an RSA-2048 key on a smart card. The key never leaves the card."""
        self._require_new_keys_allowed()
        with journalled_task(self._journal, Task.KEY_CREATION, key=label, card=card.serial):
            self._store.on_cards.make(card, label, pin)

    def use_card(self, card_key: SmartCardKey) -> KeyInfo:
        """Add a smart card key to the key store under an unused name."""
        self._require_new_keys_allowed()
        self.require_new_name(card_key.name)
        self._store.on_cards.add(card_key)
        try:
            return self._record_key(
                JournalEvent.CARD_TAKEN, self._store.key_info(card_key.name)
            )
        except JournalError:
            self._store.delete(card_key.name)
            raise

    def test_passphrase(self, name: str, passphrase: Secret) -> None:
        """Unlock a key and close it again, without signing. Raises if that fails."""
        try:
            self._store.unlock(name, passphrase).close()
        except ApproverError as error:
            self._journal.record(JournalEvent.UNLOCKING_FAILED, key=name, why=str(error.title))
            raise

    def export_public(self, name: str, path: Path) -> KeyInfo:
        key_info = self._store.key_info(name)
        with self._task(Task.PUBLIC_KEY_EXPORT, name):
            user_files.write_file(path, key_info.public.pem())
        self._journal.record(JournalEvent.PUBLIC_KEY_EXPORTED, key=name, file=str(path))
        return key_info

    def restore(
        self,
        path: Path,
        passphrase: Secret,
        recovery_code: Secret,
        name: str | None,
        protection: Protection,
    ) -> KeyInfo:
        """Restore a key from a backup, under its original name unless another is given."""
        self._require_new_keys_allowed()
        for secret in (passphrase, recovery_code):
            refuse_secret_in(secret, (KEY_NAME, name or ""))
        untrusted = user_files.read_file(path, MAX_KEY_FILE_BYTES)
        with self._task(Task.KEY_RESTORE, name or path.name):
            parse_code(recovery_code)  # A mistyped code keeps its own hint.
            try:
                key_info = self._store.restore(
                    untrusted, passphrase, recovery_code, name, protection
                )
            except WrongPassphraseError as error:
                if not (other := _other_backup(path)):
                    raise
                hint = say(
                    "Type the passphrase again. If you have changed it or the recovery code,"
                    " restore this key's other backup: {path}"
                ).format(path=str(other))
                raise WrongPassphraseError(error.title, error.detail, hint) from error
        code_id = records_cipher.code_id(records_cipher.key_of(recovery_code))
        digest = backup_digest(untrusted)
        return self._record_key(
            JournalEvent.KEY_RESTORED, key_info, sha256=digest, backup_fingerprint=code_id
        )


class FirstStep(Enum):
    """The steps to take after generating a key, in order."""

    BACK_UP = auto()
    HAND_OVER = auto()
    NONE = auto()


@dataclass(frozen=True, slots=True)
class FirstSteps:
    """The progress of the first steps for a new key."""

    is_backed_up: bool = False  # whether the key would survive the loss of this computer
    is_handed_over: bool = False  # whether its public key was exported for the coordinator

    @property
    def next(self) -> FirstStep:
        if not self.is_backed_up:
            return FirstStep.BACK_UP
        return FirstStep.NONE if self.is_handed_over else FirstStep.HAND_OVER
