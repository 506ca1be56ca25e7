# SPDX-License-Identifier: Apache-2.0
"""Creating a backup, and deleting the ones that it supersedes."""

import os
import re
import sys
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import ExitStack, suppress
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import BinaryIO

from approver_gui.errors import FileAccessError, RefusedError
from approver_gui.files import open_regular, write_atomically
from approver_gui.flows.backup._code_id import code_id
from approver_gui.flows.backup.archive import (
    CHUNK_BYTES,
    RecordsBackup,
    decrypted,
    header_of,
    packed,
)
from approver_gui.flows.backup.contents import JOURNAL, local_files
from approver_gui.flows.backup.status import BackupConfig
from approver_gui.flows.files import changing, free_name, unreadable, writing
from approver_gui.journal import Act, Journal, JournalCheck, find_noted
from approver_gui.journal.entry import NO_SEAL
from approver_gui.journal.search import blocks_from_the_end
from approver_gui.journal.verifier import reading
from approver_gui.journal.writer import require_finished_restore
from approver_gui.keys import records_cipher
from approver_gui.settings import AppFolders, load
from approver_gui.signing.messages import Secret
from approver_gui.text import say

_KEPT_BACKUPS = 3
_NAME = re.compile(r"records-[0-9]{8}T[0-9]{6}Z-([0-9a-f]{16})\.backup")
SEAL = re.compile(rb'"seal":"([0-9a-f]{64})"}')
_NOT_SET_UP = (
    say("Backups are not set up"),
    say("This computer has no recovery code or folder for its records."),
    say("Back up your records with a new recovery code."),
)


def create_backup(
    places: AppFolders,
    journal: Journal,
    now: datetime,
    folder: Path,
    new_code: Secret | None = None,
    *,
    remember: bool = False,
    show: Callable[[RecordsBackup], None] = lambda _backup: None,
) -> RecordsBackup:
    """Write a backup to a folder, read it back and record it.

    A new code replaces the saved one only after ``show`` has returned. If that raises an error,
    the file is removed. ``remember`` chooses the folder for automatic backups. A broken journal
    is copied too, but the decisions then still count as having no backup.
    """
    require_finished_restore(journal.path)
    require_backup_folder(places, folder)
    if not journal.path.exists():
        raise RefusedError(
            say("There are no records to back up"),
            say("{path} does not exist.").put(path=str(journal.path)),
            say("Check that you use the right account and home folder."),
        )
    with changing(places.backup_config_file):  # excludes other backups, and restores
        require_finished_restore(journal.path)  # It may have been waiting for one.
        config = BackupConfig.load(places)
        key = records_cipher.key_of(new_code) if new_code else bytes.fromhex(config.key)
        if not key:
            raise RefusedError(*_NOT_SET_UP)
        backup, length = _write(places, journal, now, folder.absolute(), key)
        try:
            deque(decrypted(backup.file, key), 0)
            show(backup)
        except BaseException:
            with suppress(OSError):
                backup.file.unlink()
            raise
        config = replace(config, key=key.hex())
        if remember:
            is_other = not is_on_home_drive(places, folder)
            config = replace(config, folder=str(backup.file.parent), is_on_other_drive=is_other)
        if backup.holds:
            config = config.covering(backup.made_at, length, backup.last_seal)
        write_atomically(places.backup_config_file, config.dump(), replace=True)
        if backup.holds:
            facts = {"file": str(backup.file), "last_seal": backup.last_seal}
            journal.record(Act.RECORDS_BACKED_UP, **facts, fingerprint=code_id(key))
    return backup


def back_up_automatically(places: AppFolders, journal: Journal, now: datetime) -> RecordsBackup:
    """Back up to the remembered folder, and keep only the newest three backups there."""
    config = BackupConfig.load(places)
    if not config.folder:
        raise RefusedError(*_NOT_SET_UP)
    backup = create_backup(places, journal, now, Path(config.folder))
    if backup.holds:
        with suppress(OSError, FileAccessError):  # The next backup tries again.
            _prune(backup.file.parent, bytes.fromhex(config.key), journal)
    return backup


def _prune(folder: Path, key: bytes, journal: Journal) -> None:
    """Delete old backups, but never one with another key or from a diverging journal."""
    signature, own = records_cipher.signature_of(key), []
    for path in folder.iterdir():
        if (name := _NAME.fullmatch(path.name)) and header_of(path).startswith(signature):
            entry = find_noted(journal.path, name[1])
            own += [(entry.number, path)] if entry else []  # The clock may have been wrong.
    for _number, path in sorted(own)[:-_KEPT_BACKUPS]:
        path.unlink()


def require_backup_folder(places: AppFolders, folder: Path) -> None:
    """Raise RefusedError if a folder is inside the home, which is lost with the records."""
    real = Path(os.path.realpath(folder))
    own = (places.config, places.data, places.state)
    if any(real.is_relative_to(os.path.realpath(path)) for path in own):
        raise RefusedError(
            say("Cannot save in this folder"),
            say("{folder} is one of Approver GUI's own folders.").put(folder=str(folder)),
            say("Choose a folder on another drive."),
        )


def is_on_home_drive(places: AppFolders, folder: Path) -> bool:
    """Return whether a backup in a folder would be lost together with the records."""
    return bool(_disk(folder)) and _disk(folder) in (_disk(places.data), _disk(places.state))


def is_backup_folder_available(places: AppFolders) -> bool:
    """Return whether the remembered folder exists, and is not just its drive's mount point."""
    config = BackupConfig.load(places)
    if not os.path.isdir(config.folder):  # noqa: PTH112  # Path.is_dir raises for a failing drive
        return False
    return not (config.is_on_other_drive and is_on_home_drive(places, Path(config.folder)))


def _disk(path: Path) -> str:
    """Identify the disk with a path or, except for Linux partitions, its file system."""
    with suppress(OSError):
        whole = path.absolute()
        device = next(it for it in (whole, *whole.parents) if it.exists()).stat().st_dev
        if sys.platform == "linux":
            block = Path(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}").resolve()
            if block.exists():
                return str(block.parent if (block / "partition").exists() else block)
        return str(device)
    return ""


def _write(
    places: AppFolders, journal: Journal, now: datetime, folder: Path, key: bytes
) -> tuple[RecordsBackup, int]:
    """Write the file, and return it with the offset of the end of its last journal entry."""
    skipped = [*map(Path, load(places.settings_file).settings.ca_folders)]
    count = 1

    def files() -> Iterator[tuple[str, Iterator[bytes]]]:
        nonlocal count
        yield JOURNAL, _chunks(source, size)
        try:
            for name, entry in local_files(places):
                if name == JOURNAL:
                    continue
                if not entry.is_file(follow_symlinks=False):
                    skipped.append(Path(entry.path))
                    continue
                with suppress(FileNotFoundError):  # deleted since it was listed
                    descriptor = open_regular(Path(entry.path), os.O_RDONLY)
                    with os.fdopen(descriptor, "rb") as file:
                        yield name, _chunks(file, os.fstat(descriptor).st_size)
                    count += 1
        except OSError as error:
            raise unreadable(Path(error.filename or places.data), error) from error

    with ExitStack() as stack:
        # The journal's end is fixed first, because a roster must not be older than the journal.
        with journal.deciding(), changing(journal.path):
            source = stack.enter_context(reading(journal.path))
            size, (length, seal) = source.seek(0, os.SEEK_END), last_seal_in(source)
        source.seek(0)
        holds = JournalCheck(journal.path).first_break() is None
        made_at = now.astimezone(UTC).replace(microsecond=0)
        path = free_name(folder, f"records-{made_at:%Y%m%dT%H%M%SZ}-{seal[:16]}", ".backup")
        backup = RecordsBackup(path, made_at, seal, holds, 0)
        with writing(path):
            content = records_cipher.encrypt(key, packed(backup, files()))
            write_atomically(path, content, replace=False)
    return replace(backup, files=count, not_included=tuple(skipped)), length


def last_seal_in(journal: BinaryIO) -> tuple[int, str]:
    """Return the offset of the end of a journal's last entry, and that entry's seal."""
    for offset, block in blocks_from_the_end(journal):
        for match in deque(SEAL.finditer(block), 1):
            return offset + match.end(), match[1].decode()
    return 0, NO_SEAL


def _chunks(file: BinaryIO, size: int) -> Iterator[bytes]:
    while chunk := file.read(min(size, CHUNK_BYTES)):
        size -= len(chunk)
        yield chunk
