# SPDX-License-Identifier: Apache-2.0
"""Testing a backup: decrypting everything that a restore needs, without writing anything."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from approver_gui.errors import ApproverError, FileAccessError, KeyStoreError
from approver_gui.flows.approving.own_keys.key_management import KeyBackupFile, inspect_backup
from approver_gui.flows.backup import archive, with_keys
from approver_gui.flows.backup.key_coverage import KeyCoverage
from approver_gui.flows.backup.restoring import count_decisions
from approver_gui.journal import Journal
from approver_gui.keys.sealed import AUTHORITY, PURPOSES
from approver_gui.keys.store import KeyStore, no_keyring
from approver_gui.settings import AppFolders
from approver_gui.signing.checks import Verdict
from approver_gui.signing.messages import Secret
from approver_gui.signing.rsa_key import KeyPurpose
from approver_gui.text import Sentence, first_words, say

CertificateCheck = Callable[[Path, bytes], object]
"""A function that raises unless a CA's backup has a certificate for a SubjectPublicKeyInfo."""
type CheckResult = tuple[Verdict, Sentence]


@dataclass(frozen=True, slots=True)
class BackedUpKey:
    """The backup files of one approval key or CA, newest first."""

    purpose: KeyPurpose
    files: tuple[KeyBackupFile, ...]

    @property
    def name(self) -> str:
        return self.files[0].name

    @property
    def is_ca(self) -> bool:
        return self.purpose == AUTHORITY

    @property
    def title(self) -> Sentence:
        return (say("CA {name}") if self.is_ca else say("Key {name}")).format(name=self.name)


@dataclass(frozen=True, slots=True)
class BackupContents:
    """The files of a backup, before any of them is decrypted."""

    place: Path  # the folder or file that the user chose
    has_records: bool
    keys: tuple[BackedUpKey, ...] = ()
    damaged: tuple[Path, ...] = ()


def list_contents(place: Path) -> BackupContents:
    """List the backups in a folder, a backup of records with its folder's keys, or one key.

    Raises FileAccessError if the place is unreadable, or is a folder without a backup.
    """
    if place.is_dir():
        contents = _in_folder(place, place, bool(with_keys.find_backups(place).records))
        if not (contents.has_records or contents.keys or contents.damaged):
            raise with_keys.no_backup_error(place)
        return contents
    archive.header_of(place)  # An unreadable file is not known to be damaged.
    if archive.is_records_backup(place):
        return _in_folder(place, place.parent, has_records=True)
    for purpose in PURPOSES:
        with suppress(FileAccessError, KeyStoreError):
            key = BackedUpKey(purpose, (inspect_backup(place, purpose),))
            return BackupContents(place, has_records=False, keys=(key,))
    return BackupContents(place, has_records=False, damaged=(place,))


def _in_folder(place: Path, folder: Path, has_records: bool) -> BackupContents:
    keys = []
    readable: set[Path] = set()
    for purpose in PURPOSES:
        by_key: dict[bytes, list[KeyBackupFile]] = {}
        for file in with_keys.find_backups(folder, purpose).keys:
            by_key.setdefault(file.fingerprint, []).append(file)
            readable.add(file.path)
        keys += [BackedUpKey(purpose, tuple(files)) for files in by_key.values()]
    named = {*folder.glob("[!.]*.key-backup.json"), *folder.glob("[!.]*.ca-backup.json")}
    if not has_records:  # Otherwise, opening the records reports a damaged newer file.
        named.update(folder.glob("records-*.backup"))
    return BackupContents(place, has_records, tuple(keys), tuple(sorted(named - readable)))


@dataclass(frozen=True, slots=True)
class KeySecrets:
    """The secrets to try on a key's backup."""

    passphrase: Secret
    code: Secret  # empty if it is the records' recovery code


def check_backup(
    contents: BackupContents,
    records_code: Secret,
    key_secrets: Sequence[KeySecrets | None],
    *,
    places: AppFolders,
    journal: Journal,
    check_certificate: CertificateCheck | None,
) -> list[CheckResult]:
    """Decrypt the records and each key, and describe what a restore would find.

    ``key_secrets`` has an item for each of the keys, which is None to leave that key out.
    Raises WrongPassphraseError if a code is mistyped, or the records have another one.
    """
    message = say("{path} is damaged, or is not a backup.")
    results = [(Verdict.STOP, message.format(path=str(path))) for path in contents.damaged]
    opened = None
    if contents.has_records:
        try:
            opened, notes = with_keys.open_records(contents.place, records_code)
        except FileAccessError as error:
            results.append((Verdict.STOP, error.detail))
        else:
            results += _describe_records(opened)
            results += [(Verdict.DOUBT, note) for note in notes]
    for key, secrets in zip(contents.keys, key_secrets, strict=True):
        if secrets is None:
            results.append((Verdict.DOUBT, say("{key} was not tested.").format(key=key.title)))
        else:
            code = secrets.code or records_code
            results.append(_check_key(key, secrets.passphrase, code, check_certificate))
    results += _replaced_keys(contents, places)
    if opened:
        results += _missing_keys(contents, opened, KeyCoverage(places, journal))
    return results


def _describe_records(opened: archive.OpenedBackup) -> Iterator[CheckResult]:
    backup = opened.backup
    message = say(
        "The records of {time} are complete and readable. Decisions in the journal:"
        " {decisions}. Files: {files}."
    )
    counts = {"decisions": count_decisions(opened), "files": backup.files}
    yield Verdict.GOOD, message.format(time=backup.made_at, **counts)
    if not backup.holds:
        yield Verdict.STOP, archive.BROKEN_JOURNAL
    for path in backup.not_included:
        message = say("Not included, so back it up separately: {path}")
        yield Verdict.DOUBT, message.format(path=str(path))


def _check_key(
    key: BackedUpKey,
    passphrase: Secret,
    code: Secret,
    check_certificate: CertificateCheck | None,
) -> CheckResult:
    decrypted = with_keys.decrypt_first(key.files, passphrase, code, key.purpose)
    if decrypted is None:
        message = say(
            "{key} does not open with this passphrase and recovery code. If both are right,"
            " its file is damaged: back it up again."
        )
        return Verdict.STOP, message.format(key=key.title)
    file, public_key = decrypted
    if key.is_ca:
        if check_certificate is None:
            message = say("{key} opens. Only the coordinator's window tests its certificate.")
            return Verdict.DOUBT, message.format(key=key.title)
        try:
            check_certificate(file.path, public_key.spki)
        except ApproverError as error:
            message = say("{key} opens, but a restore also needs its certificate. {why}")
            return Verdict.STOP, message.format(key=key.title, why=error.detail)
    message = say("{key} opens from {file}. Key fingerprint: {words}")
    words = first_words(file.fingerprint)
    return Verdict.GOOD, message.format(key=key.title, file=file.path.name, words=words)


def _replaced_keys(contents: BackupContents, places: AppFolders) -> Iterator[CheckResult]:
    """Yield a warning for each key of this computer if the backup has only its namesake."""
    message = say(
        "{key} in this backup is not the one on this computer. It only has the same name."
    )
    present = {key.files[0].fingerprint for key in contents.keys}
    for key in contents.keys:
        folder = places.authorities_folder if key.is_ca else places.keys_folder
        store = KeyStore(folder, no_keyring, datetime.now, purpose=key.purpose)
        key_infos = store.inventory().key_infos
        if any(it.name == key.name and it.fingerprint not in present for it in key_infos):
            yield Verdict.DOUBT, message.format(key=key.title)


def _missing_keys(
    contents: BackupContents, opened: archive.OpenedBackup, coverage: KeyCoverage
) -> Iterator[CheckResult]:
    """Yield a warning for each of this computer's keys that has no file in the folder."""
    present = {key.files[0].fingerprint for key in contents.keys}
    for name, gap in coverage.gaps(opened.backup.file.parent, opened.key).items():
        if coverage.keys[name] not in present:
            sentence = gap.sentences[0]
            if gap.is_elsewhere:
                sentence = say("{problem} Test its own backup too.").format(problem=sentence)
            yield Verdict.DOUBT, sentence
