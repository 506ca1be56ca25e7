# SPDX-License-Identifier: Apache-2.0
"""Replacing this computer's records with those in a backup.

Everything that needs space is first written to a temporary folder on the target's file system.
Then ``state/restoring`` is created, and the files are renamed: the copies of the replaced files
first, and the journal last. While that marker exists, nothing else starts and the journal
accepts no entry, so repeating the restore completes it.
"""

import errno
import hashlib
import json
import os
import re
import shutil
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from pathlib import Path

from approver_gui import files
from approver_gui.errors import ApproverError, FileAccessError, RefusedError
from approver_gui.flows.backup._code_id import code_id
from approver_gui.flows.backup.archive import (
    BROKEN_JOURNAL,
    CHUNK_BYTES,
    OpenedBackup,
    RecordsBackup,
)
from approver_gui.flows.backup.contents import JOURNAL, local_files, local_name, path_of
from approver_gui.flows.backup.creating import SEAL, last_seal_in
from approver_gui.flows.backup.status import BackupConfig, decisions_in
from approver_gui.flows.files import changing, numbered, read_in_pieces, writing
from approver_gui.journal import MAX_LINE_BYTES, Act, Fact, Journal
from approver_gui.journal.verifier import blocks_of, reading
from approver_gui.journal.writer import unfinished_restore
from approver_gui.keys import roster
from approver_gui.settings import AppFolders
from approver_gui.signing.files import replace_file
from approver_gui.system import IS_WINDOWS
from approver_gui.text import Sentence, say, utc
from approver_gui.tokens.request_file import LONGEST_REVIEW

_STAGE = f"{files.TEMPORARY_PREFIX}restore{files.TEMPORARY_SUFFIX}"
_CONFIG, _CLUSTERS = "config/backup.json", "data/clusters.json"
_EMBEDDED = re.compile(rb'"embedded:(?:[^"\\]|\\.)*/setups/([\w./ -]+)"')
_KEPT_FOLDER = re.compile(rb"before-restore-[0-9TZ-]{16,24}")
_ROSTER = re.compile(r"data/(rosters/[^/.]+|executor/roster)\.json")
_STAYS = re.compile(
    r"state/before-restore-|data/(signatures/|rosters/earlier/|executor/.*\.receipt\.json)"
)
"""Evidence that decides nothing, and therefore stays even if the backup lacks it."""


@dataclass(frozen=True, slots=True)
class RestoredRecords:
    """The result of a restore."""

    backup: RecordsBackup
    kept: Path | None  # the folder with the replaced files, if there were any
    policies: tuple[tuple[str, int], ...]  # each roster's cluster and policy number
    notes: tuple[Sentence, ...]  # what the user must know or do now


def restore_backup(places: AppFolders, now: datetime, opened: OpenedBackup) -> RestoredRecords:
    """Restore the records. A window that uses this home should then be restarted.

    Raises RefusedError if the journal has a decision that is not in the backup.
    """
    journal, seals, rest = Journal(places.journal_file, lambda: now), set(), b""
    for chunk in opened.chunks(JOURNAL):
        lines, _, rest = (rest[-MAX_LINE_BYTES:] + chunk).rpartition(b"\n")
        seals.update(SEAL.findall(lines))
    seals.update(SEAL.findall(rest))
    _require_no_other_decision(journal, seals)  # before even a lock file is created
    stages = [folder / _STAGE for folder in (places.config, places.data, places.state)]
    with changing(places.backup_config_file), journal.deciding(), changing(journal.path):
        _require_no_other_decision(journal, seals)
        restore = _Restore(places, opened, now)
        try:
            with _writing_home(places):
                for stage in stages:
                    shutil.rmtree(stage, ignore_errors=True)
                restore.stage()
                marker = restore.kept.encode()
                files.write_atomically(places.restore_marker, marker, replace=True)
            restore.commit()
        except OSError as error:
            why = say("{path}: {reason}.").put(path=str(error.filename), reason=error.strerror)
            raise unfinished_restore(why) from error
        finally:
            for stage in stages:
                shutil.rmtree(stage, ignore_errors=True)
    kept, policies = places.state / restore.kept, tuple(_policies(opened))
    result = RestoredRecords(opened.backup, kept if kept.exists() else None, policies, ())
    return replace(result, notes=tuple(_notes(result, opened, places, now)))


@contextmanager
def _writing_home(places: AppFolders) -> Iterator[None]:
    """Like ``writing``, but with a hint that fits a folder that the user cannot choose."""
    try:
        with writing(places.state):
            yield
    except FileAccessError as error:
        if getattr(error.__cause__, "errno", 0) not in (
            errno.ENOSPC,
            errno.EDQUOT,
            errno.EFBIG,
        ):
            raise
        hint = say("Free some space on that drive and restore again. Nothing was changed.")
        raise FileAccessError(say("Cannot restore the records"), error.detail, hint) from error


def _count_lost_requests(places: AppFolders, now: datetime) -> int:
    """Count the requests that are open according to the journal, but are not stored."""
    acts = (
        Act.REVIEW_REQUESTED,
        Act.REVIEW_WITHDRAWN,
        Act.OPERATION_FIXED,
        Act.EXECUTION_BEGUN,
    )
    closed = {path.stem for path in places.data.glob("open-requests/*/*.json")}
    executed, count = set[str](), 0
    for entry in Journal(places.journal_file, lambda: now).find_latest_first(*acts):
        request = entry.text("review_request")
        if entry.at < now - LONGEST_REVIEW:
            break
        if entry.act == Act.REVIEW_REQUESTED:
            count += request not in closed and entry.text("open_until") > utc(now)
        elif entry.act == Act.EXECUTION_BEGUN:
            executed.add(entry.text("ceremony"))
        elif entry.act == Act.REVIEW_WITHDRAWN or any(map(entry.seal.startswith, executed)):
            closed.add(request)
    return count


def _require_no_other_decision(journal: Journal, seals: set[bytes]) -> None:
    with reading(journal.path) as file:
        others = (it for it in decisions_in(blocks_of(file)) if it.seal.encode() not in seals)
        entry = next(others, None)
    if entry:
        message = say(
            "This computer has decisions that are not in the backup. The first is journal entry"
            " {number} of {time}. Nothing was changed."
        )
        hint = say(
            "Use a backup that has them, if there is one. Otherwise, either continue without"
            " restoring, or give them up: close Approver GUI, rename the folder {folder},"
            " restore, and repeat any rejections."
        )
        raise RefusedError(
            say("Restoring would undo decisions"),
            message.put(number=entry.number, time=utc(entry.at)),
            hint.put(folder=str(journal.path.parent)),
        )


class _Restore:
    """One attempt to restore a backup. Its methods raise OSError."""

    def __init__(self, places: AppFolders, opened: OpenedBackup, now: datetime) -> None:
        self._places, self._opened, self._now = places, opened, now
        self._moves: list[tuple[Path, str]] = []  # each temporary file, and its final name
        self._obsolete: list[Path] = []
        used = {name.split("/")[1] for name in opened.names}
        names = numbered(f"before-restore-{now.astimezone(UTC):%Y%m%dT%H%M%SZ}")
        self.kept = next(n for n in names if n not in used and not (places.state / n).exists())
        with suppress(OSError):
            earlier = files.read_limited(places.restore_marker, CHUNK_BYTES).strip()
            self.kept = earlier.decode() if _KEPT_FOLDER.fullmatch(earlier) else self.kept

    def stage(self) -> None:
        wanted = {local_name(name): name for name in self._opened.names}
        folders = {name[: at.start()] for name in wanted for at in re.finditer("/", name)}
        link: dict[str, Fact] = {}
        for name, entry in local_files(self._places):
            path, new = Path(entry.path), wanted.get(local_name(name))
            if not entry.is_file(follow_symlinks=False):
                if new or local_name(name) in folders:
                    raise _in_the_way(path)
            elif new and name != JOURNAL and _digest(path) == _hash(self._chunks(new)):
                del wanted[local_name(name)]
            elif new or not _STAYS.match(name):
                self._obsolete += [] if new else [path]
                copy = f"state/{self.kept}/{name}"
                # After an interruption, the copy is the original, and the file may not be.
                if not (original := path_of(copy, self._places)).exists():
                    original = self._add(copy, read_in_pieces(path, CHUNK_BYTES))
                if name == JOURNAL:
                    link = {"archived": f"{self.kept}/{name}", "sha256": _digest(original)}
        for name in sorted({*wanted.values()} - {JOURNAL}):
            self._add(name, self._chunks(name))
        self._record(self._add(JOURNAL, self._opened.chunks(JOURNAL)), link)
        for path, _name in self._moves:  # This is much faster than syncing after each write.
            with path.open("ab") as file:
                os.fsync(file.fileno())

    def _chunks(self, name: str) -> Iterable[bytes]:
        """Return a file's content, with the new paths of the embedded clusters in the home."""

        def moved(connection: re.Match[bytes]) -> bytes:
            file = f"data/setups/{connection[1].decode()}"
            if IS_WINDOWS or file not in self._opened.names:
                return connection[0]
            return json.dumps(f"embedded:{path_of(file, self._places).absolute()}").encode()

        chunks = self._opened.chunks(name)
        return [_EMBEDDED.sub(moved, b"".join(chunks))] if name == _CLUSTERS else chunks

    def _record(self, journal: Path, link: dict[str, Fact]) -> None:
        backup = self._opened.backup
        config = replace(BackupConfig.load(self._places), key=self._opened.key.hex())
        if backup.holds:
            with journal.open("rb") as file:
                config = config.covering(backup.made_at, *last_seal_in(file))
            facts = {"made_at": f"{backup.made_at:%Y-%m-%dT%H:%M:%SZ}", **link}
            facts["fingerprint"] = code_id(self._opened.key)
            Journal(journal, lambda: self._now).record(Act.RECORDS_RESTORED, **facts)
        self._add(_CONFIG, [config.dump()])

    def _add(self, name: str, chunks: Iterable[bytes]) -> Path:
        if (target := path_of(name, self._places)).is_dir():
            raise _in_the_way(target)
        # The real name is used, so that a file system refuses it now if it ever will.
        path = path_of(name.replace("/", f"/{_STAGE}/", 1), self._places)
        files.make_private_folder(path.parent)
        flags = os.O_WRONLY | os.O_CREAT | os.O_EXCL | files.BINARY
        with os.fdopen(os.open(path, flags, files.PRIVATE), "wb") as file:
            file.writelines(chunks)
        self._moves.append((path, name))
        return path

    def commit(self) -> None:
        copies = f"state/{self.kept}/"
        self._rename([move for move in self._moves if move[1].startswith(copies)])
        for path in self._obsolete:
            path.unlink(missing_ok=True)
        for folder in {path.parent for path in self._obsolete}:
            files.sync_folder(folder)
        self._rename([move for move in self._moves if not move[1].startswith(copies)])
        self._places.restore_marker.unlink()
        files.sync_folder(self._places.state)

    def _rename(self, moves: list[tuple[Path, str]]) -> None:
        folders = set()
        for path, name in moves:
            target = path_of(name, self._places)
            files.make_private_folder(target.parent)
            replace_file(path, target)
            folders.add(target.parent)
        for folder in folders:
            files.sync_folder(folder)


def _digest(path: Path) -> str:
    return _hash(read_in_pieces(path, CHUNK_BYTES))


def _hash(chunks: Iterable[bytes]) -> str:
    digest = hashlib.sha256()
    for chunk in chunks:
        digest.update(chunk)
    return digest.hexdigest()


def _in_the_way(path: Path) -> FileAccessError:
    return FileAccessError(
        say("Cannot restore the records"),
        say("The link or folder {path} is in the way.").put(path=str(path)),
        say("Move it elsewhere and restore again. Nothing was changed."),
    )


def _policies(opened: OpenedBackup) -> Iterator[tuple[str, int]]:
    names = sorted(filter(_ROSTER.fullmatch, opened.names))
    for name in names or {"data/roster.json"}.intersection(opened.names):  # before any cluster
        with suppress(ApproverError):  # A damaged roster is refused whenever it is used.
            stored = roster.parse(b"".join(opened.chunks(name)))
            if isinstance(stored, roster.Roster):
                cluster = stored.steps[-1].change.cluster.name if stored.steps else ""
                yield cluster or Path(name).name, stored.policy_number


def _notes(
    result: RestoredRecords, opened: OpenedBackup, places: AppFolders, now: datetime
) -> Iterator[Sentence]:
    yield say("Decisions after {time} are missing.").put(time=result.backup.made_at)
    yield say("Stop using the old computer, because two journals cannot be merged.")
    if not result.backup.holds:
        yield BROKEN_JOURNAL
    for cluster, number in result.policies:
        message = say(
            "The roster of {cluster} has approval policy number {number}. Confirm with the"
            " approvers that this is the latest."
        )
        if not number:
            message = say(
                "The roster of {cluster} has no numbered approval policy. Confirm with the"
                " approvers that none was adopted since."
            )
        name = (
            say("your cluster") if cluster == "roster.json" else cluster.removesuffix(".json")
        )
        yield message.put(cluster=name, number=number)
    if count := _count_lost_requests(places, now):
        yield say(
            "Open requests are not restored. Number to create and send again: {count}."
        ).put(count=count)
    is_executor = "data/executor/roster.json" in opened.names
    if is_executor and not (places.executor_folder / "executor.json").exists():
        yield say(
            "The executor's password is not in a backup. Have the admins reset the passwords of"
            " the locked users, then run executor init."
        )
    if result.kept:
        yield say("The replaced files are in {folder}.").put(folder=str(result.kept))
