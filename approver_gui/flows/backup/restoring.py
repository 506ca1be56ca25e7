# SPDX-License-Identifier: Apache-2.0
"""Replacing this computer's records with those in a backup.

Everything that needs space is first written to a temporary folder on the target's file system.
Then ``state/restoring`` is created, and the files are renamed: the copies of the replaced files
first, and the journal last. While that marker exists, nothing else starts and the journal
accepts no entry, so repeating the restore completes it.
"""

import json
import os
import re
import shutil
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from pathlib import Path

from approver_gui import filesystem
from approver_gui.errors import ApproverError, FileAccessError, RefusedError, file_advice
from approver_gui.flows.backup.archive import (
    BROKEN_JOURNAL,
    CHUNK_BYTES,
    OpenedBackup,
    RecordsBackup,
)
from approver_gui.flows.backup.contents import JOURNAL, local_files, local_name, path_of
from approver_gui.flows.backup.creating import SEAL, last_seal_in
from approver_gui.flows.backup.status import BackupConfig, decisions_in
from approver_gui.flows.user_files import changing, numbered, read_in_pieces, writing
from approver_gui.hashing import Hasher
from approver_gui.home_lock import only_user_of_home
from approver_gui.journal import (
    MAX_LINE_BYTES,
    Fact,
    Journal,
    JournalEvent,
    Task,
    TaskOutcome,
    task_event,
)
from approver_gui.journal.entry import entry_of
from approver_gui.journal.verifier import blocks_of, reading
from approver_gui.journal.writer import unfinished_restore
from approver_gui.keys.records_cipher import code_id
from approver_gui.keys.team import roster
from approver_gui.settings import AppFolders
from approver_gui.signing.files import replace_file
from approver_gui.system import IS_WINDOWS
from approver_gui.text import Sentence, say, utc
from approver_gui.tokens.request_file import LONGEST_REVIEW

_STAGE = f"{filesystem.TEMPORARY_PREFIX}restore{filesystem.TEMPORARY_SUFFIX}"
_CONFIG = "config/backup.json"
_CLUSTERS = "data/clusters.json"
_EMBEDDED = re.compile(rb'"embedded:(?:[^"\\]|\\.)*/setups/([\w./ -]+)"')
_MARKER = re.compile(r"(before-restore-[0-9TZ-]{16,24})(?: (.+))?")
_JOURNALS = re.compile(r"state/journal(\.set-aside-[^/]*)?\.jsonl")
_ROSTER = re.compile(r"data/(rosters/[^/.]+|executor/roster)\.json")
_STAYS = re.compile(
    r"state/before-restore-|data/(signatures/|rosters/earlier/|executor/.*\.receipt\.json)"
)
"""Evidence that decides nothing, and therefore stays even if the backup lacks it."""


@dataclass(frozen=True, slots=True)
class RestoredRecords:
    """The result of a restore."""

    backup: RecordsBackup
    aside_folder: Path | None  # the folder with the replaced files, if there were any
    policies: tuple[tuple[str, int], ...]  # each roster's cluster and policy number
    notes: tuple[Sentence, ...]  # what the user must know or do now


class NewerRecordsError(RefusedError):
    """The backup lacks decisions, which the user may choose to set aside."""


def restore_backup(
    places: AppFolders, now: datetime, opened: OpenedBackup, *, set_aside: bool = False
) -> RestoredRecords:
    """Restore the records. A window that uses this home should then be restarted.

    Raises RefusedError if another process uses the home or, without ``set_aside``, if a
    current or archived journal has a decision that is not in the backup.
    """
    journal = Journal(places.journal_file, lambda: now)
    seals = {seal for name in opened.names for seal in journal_seals(opened, name)}
    _newer_decisions(places, opened, seals, set_aside)  # before even a lock file is created
    stages = [folder / _STAGE for folder in (places.config, places.data, places.state)]
    with ExitStack() as locks:
        with writing(places.state):
            locks.enter_context(only_user_of_home(places.state))
        for lock in (
            changing(places.backup_config_file),
            journal.deciding(),
            changing(journal.path),
        ):
            locks.enter_context(lock)
        newer = _newer_decisions(places, opened, seals, set_aside)
        restore = _Restore(places, opened, now, newer)
        try:
            with writing(places.state):
                for stage in stages:
                    shutil.rmtree(stage, ignore_errors=True)
                restore.stage()
                consent = f" {opened.backup.last_seal}" if newer else ""
                marker = (restore.aside_name + consent).encode()
                filesystem.write_atomically(places.restore_marker, marker, replace=True)
            restore.commit()
        except OSError as error:
            why = say("{path}: {reason}. {advice}").format(
                path=str(error.filename), reason=error.strerror, advice=file_advice(error)
            )
            raise unfinished_restore(why) from error
        finally:
            for stage in stages:
                shutil.rmtree(stage, ignore_errors=True)
    aside_folder = places.state / restore.aside_name
    policies = tuple(_policies(opened))
    result = RestoredRecords(
        opened.backup, aside_folder if aside_folder.exists() else None, policies, ()
    )
    notes = list(_notes(result, opened, places, now))
    if newer:
        message = say(
            "The newer records were set aside and no longer apply. Repeat any rejections, and"
            " do not repeat operations that were executed. Decisions set aside: {count}."
        )
        notes.insert(0, message.format(count=len(newer)))
    return replace(result, notes=tuple(notes))


def _count_lost_requests(places: AppFolders, now: datetime) -> int:
    """Count the requests that are open according to the journal, but are not stored."""
    events = (
        JournalEvent.REVIEW_REQUESTED,
        JournalEvent.REVIEW_WITHDRAWN,
        JournalEvent.OPERATION_FIXED,
        JournalEvent.EXECUTION_BEGUN,
    )
    closed = {path.stem for path in places.data.glob("open-requests/*/*.json")}
    executed = set[str]()
    count = 0
    for entry in Journal(places.journal_file, lambda: now).find_latest_first(*events):
        request = entry.text("review_request")
        if entry.at < now - LONGEST_REVIEW:
            break
        if entry.event == JournalEvent.REVIEW_REQUESTED:
            count += request not in closed and entry.text("open_until") > utc(now)
        elif entry.event == JournalEvent.EXECUTION_BEGUN:
            executed.add(entry.text("ceremony"))
        elif entry.event == JournalEvent.REVIEW_WITHDRAWN or any(
            map(entry.seal.startswith, executed)
        ):
            closed.add(request)
    return count


def journal_seals(opened: OpenedBackup, name: str) -> Iterator[bytes]:
    """Yield the seals in a file of the backup, if it is a current or archived journal."""
    for block in _journal_blocks(opened, name):
        yield from SEAL.findall(block)


def count_decisions(opened: OpenedBackup) -> int:
    """Count the decisions in a backup's current and archived journals."""
    blocks = (block for name in opened.names for block in _journal_blocks(opened, name))
    return len({entry.seal for entry in decisions_in(blocks)})


def keys_saved_with(opened: OpenedBackup) -> set[str]:
    """Return the names of the keys that were backed up together with these records."""
    made_at = utc(opened.backup.made_at)
    blocks = (block for name in opened.names for block in _journal_blocks(opened, name))
    lines = (line for it in blocks if made_at.encode() in it for line in it.split(b"\n"))
    entries = filter(None, (entry_of(line) for line in lines if made_at.encode() in line))
    begun = task_event(Task.BACKUP, TaskOutcome.BEGUN)
    return {
        it.text("key") for it in entries if it.event == begun and it.holds({"made_at": made_at})
    }


def _journal_blocks(opened: OpenedBackup, name: str) -> Iterator[bytes]:
    """Yield blocks of whole lines of a file in the backup, if it is a journal."""
    rest = b""
    for chunk in opened.chunks(name) if _JOURNALS.fullmatch(name) else ():
        lines, _, rest = (rest[-MAX_LINE_BYTES:] + chunk).rpartition(b"\n")
        yield lines
    yield rest


def _read_marker(places: AppFolders) -> tuple[str, str | None]:
    """Return an unfinished restore's folder for replaced files, or "".

    The second value is the backup's last seal if the user chose to set newer records aside.
    """
    with suppress(OSError):
        content = filesystem.read_limited(places.restore_marker, CHUNK_BYTES).strip()
        if match := _MARKER.fullmatch(content.decode(errors="replace")):
            return match[1], match[2]
    return "", None


def _newer_decisions(
    places: AppFolders, opened: OpenedBackup, seals: set[bytes], may_set_aside: bool
) -> list[datetime]:
    """Return the sorted times of the decisions that the backup lacks, or refuse to restore."""
    aside_name, chosen_seal = _read_marker(places)
    times: dict[str, datetime] = {}
    # An interrupted restore may already have moved some journals.
    for folder in (
        places.state,
        *([places.state / aside_name / "state"] if aside_name else []),
    ):
        for path in folder.glob("journal*.jsonl"):
            if _JOURNALS.fullmatch(f"state/{path.name}"):
                with reading(path) as file:
                    entries = decisions_in(blocks_of(file))
                    times |= {it.seal: it.at for it in entries if it.seal.encode() not in seals}
    if times and not (may_set_aside or chosen_seal == opened.backup.last_seal):
        message = say(
            "This computer has decisions that are not in the backup ({count} in all, the first"
            " on {time}). Nothing was changed."
        )
        raise NewerRecordsError(
            say("Restoring would undo decisions"),
            message.format(count=len(times), time=min(times.values())),
            say(
                "Use a backup that has them, or continue without restoring. You can also set"
                " the newer records aside: they are kept in a folder, but no longer apply. Keys"
                " and CAs stay in place."
            ),
        )
    return sorted(times.values())


class _Restore:
    """One attempt to restore a backup. Its methods raise OSError."""

    def __init__(
        self, places: AppFolders, opened: OpenedBackup, now: datetime, newer: list[datetime]
    ) -> None:
        self._places = places
        self._opened = opened
        self._now = now
        self._newer = newer
        self._moves: list[tuple[Path, str]] = []  # each temporary file, and its final name
        self._obsolete: list[Path] = []
        used = {name.split("/")[1] for name in opened.names}
        names = numbered(f"before-restore-{now.astimezone(UTC):%Y%m%dT%H%M%SZ}")
        self.aside_name = next(
            n for n in names if n not in used and not (places.state / n).exists()
        )
        self.aside_name = _read_marker(places)[0] or self.aside_name

    def stage(self) -> None:
        wanted = {local_name(name): name for name in self._opened.names}
        folders = {name[: at.start()] for name in wanted for at in re.finditer("/", name)}
        link: dict[str, Fact] = {}
        for name, entry in local_files(self._places):
            path = Path(entry.path)
            new = wanted.get(local_name(name))
            if not entry.is_file(follow_symlinks=False):
                if new or local_name(name) in folders:
                    raise _in_the_way(path)
            elif new and name != JOURNAL and _digest(path) == _hash(self._chunks(new)):
                del wanted[local_name(name)]
            elif new or not _STAYS.match(name):
                self._obsolete += [] if new else [path]
                copy = f"state/{self.aside_name}/{name}"
                # After an interruption, the copy is the original, and the file may not be.
                if not (original := path_of(copy, self._places)).exists():
                    original = self._add(copy, read_in_pieces(path, CHUNK_BYTES))
                if name == JOURNAL:
                    link = {
                        "archived": f"{self.aside_name}/{name}",
                        "sha256": _digest(original),
                    }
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
        config = BackupConfig.load(self._places)
        config = replace(config, key=config.key or self._opened.key.hex())
        if backup.holds:
            if config.key == self._opened.key.hex():  # Otherwise, a new backup is due.
                with journal.open("rb") as file:
                    config = config.covering(backup.made_at, *last_seal_in(file))
            facts = {"made_at": f"{backup.made_at:%Y-%m-%dT%H:%M:%SZ}", **link}
            facts["fingerprint"] = code_id(bytes.fromhex(config.key))
            if config.key != self._opened.key.hex():  # Its key files keep the backup's code.
                facts["backup_fingerprint"] = code_id(self._opened.key)
            if self._newer:
                facts["set_aside"], facts["folder"] = len(self._newer), self.aside_name
                facts["set_aside_from"] = utc(self._newer[0])
                facts["set_aside_until"] = utc(self._newer[-1])
            Journal(journal, lambda: self._now).record(JournalEvent.RECORDS_RESTORED, **facts)
        self._add(_CONFIG, [config.dump()])

    def _add(self, name: str, chunks: Iterable[bytes]) -> Path:
        if (target := path_of(name, self._places)).is_dir():
            raise _in_the_way(target)
        # The real name is used, so that a file system refuses it now if it ever will.
        path = path_of(name.replace("/", f"/{_STAGE}/", 1), self._places)
        filesystem.make_private_folder(path.parent)
        flags = os.O_WRONLY | os.O_CREAT | os.O_EXCL | filesystem.BINARY
        with os.fdopen(os.open(path, flags, filesystem.PRIVATE), "wb") as file:
            file.writelines(chunks)
        self._moves.append((path, name))
        return path

    def commit(self) -> None:
        copies = f"state/{self.aside_name}/"
        self._rename([move for move in self._moves if move[1].startswith(copies)])
        for path in self._obsolete:
            path.unlink(missing_ok=True)
        for folder in {path.parent for path in self._obsolete}:
            filesystem.sync_folder(folder)
        self._rename([move for move in self._moves if not move[1].startswith(copies)])
        self._places.restore_marker.unlink()
        filesystem.sync_folder(self._places.state)

    def _rename(self, moves: list[tuple[Path, str]]) -> None:
        folders = set()
        for path, name in moves:
            target = path_of(name, self._places)
            filesystem.make_private_folder(target.parent)
            replace_file(path, target)
            folders.add(target.parent)
        for folder in folders:
            filesystem.sync_folder(folder)


def _digest(path: Path) -> str:
    return _hash(read_in_pieces(path, CHUNK_BYTES))


def _hash(chunks: Iterable[bytes]) -> str:
    digest = Hasher()
    for chunk in chunks:
        digest.update(chunk)
    return digest.hexdigest()


def _in_the_way(path: Path) -> FileAccessError:
    return FileAccessError(
        say("Cannot restore the records"),
        say("The link or folder {path} is in the way.").format(path=str(path)),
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


def backup_notes(opened: OpenedBackup, places: AppFolders) -> Iterator[Sentence]:
    """Yield the notes for a backup that was just restored."""
    for path in opened.backup.not_included:
        message = say("Not included in the backup, so restore it separately: {path}")
        yield message.format(path=str(path))
    if BackupConfig.load(places).key == opened.key.hex():
        yield say(
            "The recovery code that you entered also opens later backups. After a theft, back"
            " up with a new code."
        )
    else:
        yield say(
            "Later backups use this computer's own recovery code, not the one that you entered."
            " Keep both. If you do not have this computer's code, back up with a new one."
        )


def _notes(
    result: RestoredRecords, opened: OpenedBackup, places: AppFolders, now: datetime
) -> Iterator[Sentence]:
    yield say("Decisions after {time} are missing.").format(time=result.backup.made_at)
    yield say("Use these records on only one computer, because two journals cannot be merged.")
    yield from backup_notes(opened, places)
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
        yield message.format(cluster=name, number=number)
    if count := _count_lost_requests(places, now):
        yield say(
            "Open requests are not restored. Number to create and send again: {count}."
        ).format(count=count)
    is_executor = "data/executor/roster.json" in opened.names
    if is_executor and not (places.executor_folder / "executor.json").exists():
        yield say(
            "The executor's password is not in a backup. Have the admins reset the passwords of"
            " the locked users, then run executor init."
        )
    if result.aside_folder:
        yield say("The replaced files are in {folder}.").format(folder=str(result.aside_folder))
