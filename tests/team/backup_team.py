# SPDX-License-Identifier: Apache-2.0
"""Teams that back up their computers and replace them: the further actions and invariants.

A verdict also depends on the time and on the drives, which change after a backup. A plain copy
of the home is therefore taken with each backup. At a restore, that copy and the new computer
are asked the same questions, and must give the same answers. The exceptions are:

- An approver has no stored payloads, so a token without its payload is warned about (S13).
- A coordinator lists no requests, so it reads their unread rejections only before it signs.
- A token that was waiting has an unknown outcome, because the lost computer may have used it.
- An executor answers nobody until ``init`` has locked the users again.
"""

import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from enum import Enum
from itertools import count
from pathlib import Path

from tests.team.computers.approver import ShownReview
from tests.team.computers.backups import (
    BackupFile,
    Verdicts,
    back_up_key,
    back_up_records,
    restore_key,
    restore_records,
)
from tests.team.executor_ledger import HOST
from tests.team.executor_team import ExecutorTeam
from tests.team.ledger import SubjectKind
from tests.team.places import FileKind, files_in, read_facts
from tests.team.team import Invariant, Team

_REFUSED = 3
_PAYLOAD_CHECKS = {"S3", "S9", "S13"}

_WAITING = "token issued, not executed yet"


class BackupInvariant(Enum):
    RESTORE_SUCCEEDS = "A backup can be restored on a new computer"
    VERDICT_REMAINS = "A restored computer gives the verdicts of the time of its backup"
    PAYLOAD_IS_MISSED = "A restored approver is warned about a payload that was only stored"
    REQUESTS_ARE_CLOSED = "A restored coordinator has no open request"
    USERS_ARE_LOCKED = "A restored executor serves only after it has locked every user again"
    DECISIONS_ARE_KEPT = "A restore over later decisions is refused, and changes nothing"


@dataclass(frozen=True)
class Backup:
    records: BackupFile
    copy: Path  # of the whole home
    decisions: frozenset[object]  # those that the ledger is sure of
    rewind: Callable[[], None]  # makes the ledger forget what the computer learned later


def _without_nonce(data: bytes) -> bytes | FileKind:
    """Return a file's content, or only its kind if a newly issued token makes it random."""
    facts = read_facts(data)
    return facts.kind if facts and facts.kind in (FileKind.TOKEN, FileKind.SHEET) else data


def _contents(folder: Path) -> dict[Path, bytes | None]:
    return {it: it.read_bytes() if it.is_file() else None for it in folder.rglob("*")}


def _replace_folder(folder: Path, copy: Path) -> None:
    shutil.rmtree(folder)
    copy.rename(folder)


class BackupTeam(Team):
    def __init__(self, folder: Path, *, rejection_blocks: bool, shares_mount: bool) -> None:
        super().__init__(folder, rejection_blocks=rejection_blocks, shares_mount=shares_mount)
        self.computers = {**self.coordinators, **self.approvers}
        self.backups: dict[str, Backup] = {}  # the latest of each computer
        self._key_backups: dict[str, BackupFile] = {}
        self._with_former_hsms: set[str] = set()  # whose backups know none of today's HSMs
        self._folder, self._numbers = folder, count(1)

    def _new_folder(self, kind: str) -> Path:
        (folder := self._folder / f"{kind}-{next(self._numbers)}").mkdir()
        return folder

    def _role(self, name: str) -> str:
        return "approver" if name in self.approvers else "coordinator"

    def _switch_off(self, name: str) -> None:
        self.restart(name)
        self.computers[name].shut_down()

    def _decisions(self, name: str) -> frozenset[object]:
        return self.ledger.decisions_of(name)

    def _remember(self, name: str) -> Callable[[], None]:
        return self.ledger.remember(name)

    def _confirm_new_hsms(self, name: str) -> None:
        if name in self._with_former_hsms:
            run = self.coordinators[name].run_public_key("--new-hsms")
            self.require(run.code == 0, Invariant.CLUSTER_OUTLIVES_HSMS, run.output)

    # --- Actions ---

    def replace_hsms(self, *, are_all: bool) -> None:
        super().replace_hsms(are_all=are_all)
        if are_all:
            self._with_former_hsms.update(self.coordinators)

    def back_up(self, name: str) -> None:
        """Back up a computer's records while its window and commands are running."""
        self._begin(f"{name} is backed up")
        computer, folder = self.computers[name], self._new_folder("backup")
        if computer.key and name not in self._key_backups:
            self._key_backups[name] = back_up_key(computer.home, *computer.key, folder / "key")
        earlier = self.backups.get(name)
        records = back_up_records(computer.home, folder, earlier and earlier.records)
        copy = shutil.copytree(computer.home.folder, folder / "copy")
        self.backups[name] = Backup(records, copy, self._decisions(name), self._remember(name))
        self._with_former_hsms.discard(name)

    def restore_over(self, name: str) -> None:
        """Try to restore a backup on its own computer, if that has made decisions since."""
        backup, home = self.backups[name], self.computers[name].home
        if self._decisions(name) <= backup.decisions:
            return
        self._begin(f"{name} tries to restore the backup over later decisions")
        before, ended = _contents(home.folder), restore_records(home, backup.records)
        changed = {path for path, _data in before.items() ^ _contents(home.folder).items()}
        self.require(
            ended.code == _REFUSED and not changed,
            BackupInvariant.DECISIONS_ARE_KEPT,
            f"exit code {ended.code}, changed {changed}: {ended.err}",
        )
        self.counts[f"refused over {self._role(name)}"] += 1

    def replace_computer(self, name: str, *, is_key_first: bool = False) -> None:
        """Destroy a computer, and restore its latest backup in another folder."""
        backup, computer = self.backups[name], self.computers[name]
        self._switch_off(name)
        age = "current" if self._decisions(name) <= backup.decisions else "older"
        self._begin(f"{name} gets a new computer with the {age} backup, {is_key_first=}")
        backup.rewind()
        self._end_requests(name)
        expected = self._verdicts_at_backup(name)
        shutil.rmtree(computer.home.folder)
        computer.move_to(self._home(self._new_folder("computer") / name))
        if computer.key and is_key_first:
            restore_key(computer.home, computer.key[0], self._key_backups[name])
        ended = restore_records(computer.home, backup.records)
        self.require(ended.code == 0, BackupInvariant.RESTORE_SUCCEEDS, ended.err)
        if computer.key and not is_key_first:
            restore_key(computer.home, computer.key[0], self._key_backups[name])
        self._confirm_new_hsms(name)
        self._check_restored(name, expected)
        self.counts[f"restored {age} {self._role(name)}"] += 1

    def _end_requests(self, name: str) -> None:
        self._watched.pop(name, None)
        for job in self.ledger.jobs:
            job.is_lost |= job.coordinator == name and job.has_request
        self._awaiting_receipt = [
            it for it in self._awaiting_receipt if not it.job.is_forgotten
        ]

    # --- Verdicts ---

    def _verdicts_at_backup(self, name: str) -> Verdicts:
        home = self.computers[name].home.folder
        shutil.rmtree(home)
        shutil.copytree(self.backups[name].copy, home)
        for drive in self.drives:
            self.connect(drive, name)
        self._confirm_new_hsms(name)
        return self._verdicts(name)

    @contextmanager
    def _undone(self, name: str) -> Iterator[dict]:
        """Undo a block's changes to a home and the places. Yields the files that it adds."""
        folders = [self.computers[name].home.folder, *(it.path for it in self.ledger.places)]
        stored, added = self._new_folder("undo"), {}
        copies = [shutil.copytree(it, stored / str(at)) for at, it in enumerate(folders)]
        self.ledger.read_places()
        yield added
        self.computers[name].shut_down()
        for place in self.ledger.places:
            added.update(set(files_in(place)) - self.ledger.contents.items())
        for folder, copy in zip(folders, copies, strict=True):
            _replace_folder(folder, copy)

    def _verdicts(self, name: str) -> Verdicts:
        ledger, computer = self.ledger, self.computers[name]
        with self._undone(name) as added:
            if name in self.approvers:
                files = (at for it in ledger.handouts for at in ledger.locations_of(it))
                verdicts = computer.verdicts({str(at): at.path for at in files})
            else:
                unread = [
                    reply
                    for reply in ledger.replies
                    if reply.handout.job.has_request and reply.handout.job.coordinator == name
                    if name not in reply.reached and ledger.copies_of(reply)
                ]
                subjects = {r.handout.job.subject: None for r in ledger.replies if r.rejection}
                verdicts = computer.verdicts(
                    [it for it in subjects if it.kind is not SubjectKind.SET_UP],
                    [r.rejection for r in ledger.replies if r.rejection and r not in unread],
                )
        saved = {at: _without_nonce(data) for at, data in added.items()}
        return {**verdicts, "the files that it saves": saved}

    def _check_restored(self, name: str, expected: Verdicts) -> None:
        actual = self._verdicts(name)
        if name in self.coordinators:
            self.counts["lost requests"] += len(expected.pop("open requests"))
            listed = actual.pop("open requests")
            self.require(not listed, BackupInvariant.REQUESTS_ARE_CLOSED, listed)
            for label in [it for it in expected if _WAITING in str(expected[it])]:
                del expected[label]
                is_unknown = "token issued, outcome unknown" in str(actual.pop(label))
                self.require(is_unknown, BackupInvariant.VERDICT_REMAINS, label)
        for label in self._without_payload() if name in self.approvers else ():
            if (before := expected.pop(label)) != (after := actual.pop(label)):
                self._check_missed_payload(label, before, after)
        self._compare(expected, actual)

    def _without_payload(self) -> Iterator[str]:
        for handout in self.ledger.handouts:
            for at in self.ledger.locations_of(handout):
                if not any(at.folder.path.glob(f"*{handout.payload}")):
                    yield str(at)

    def _check_missed_payload(
        self, label: str, before: ShownReview, after: ShownReview
    ) -> None:
        """Check that S13 takes the place of the payload's checks, and of no other check."""
        changed = {check for check, *_ in {*before.findings} ^ {*after.findings}}
        self.require(
            ("S13", "doubt") in (finding[:2] for finding in after.findings)
            and not after.is_confirmation
            and changed <= _PAYLOAD_CHECKS,
            BackupInvariant.PAYLOAD_IS_MISSED,
            f"{label} differs in {changed}, and was\n{before}\nand is now\n{after}",
        )

    def _compare(self, expected: Verdicts, actual: Verdicts) -> None:
        for question in {**expected, **actual}:
            before, after = expected.get(question), actual.get(question)
            self.require(
                before == after,
                BackupInvariant.VERDICT_REMAINS,
                f"{question} was\n{before}\nand is now\n{after}",
            )


class ExecutorBackupTeam(BackupTeam, ExecutorTeam):
    def __init__(self, folder: Path, *, rejection_blocks: bool, shares_mount: bool) -> None:
        super().__init__(folder, rejection_blocks=rejection_blocks, shares_mount=shares_mount)
        self.computers[HOST] = self._host
        self._answers: Verdicts = {}  # of the executor, at its latest backup

    def _role(self, name: str) -> str:
        return "executor" if name == HOST else super()._role(name)

    def _switch_off(self, name: str) -> None:
        for other in self.coordinators if name == HOST else [name]:
            super()._switch_off(other)

    def _decisions(self, name: str) -> frozenset[object]:
        return super()._decisions(name) | self.facts.decisions_of(name)

    def _remember(self, name: str) -> Callable[[], None]:
        rewinds = super()._remember(name), self.facts.remember(name)
        return lambda: [rewind() for rewind in rewinds]

    def back_up(self, name: str) -> None:
        if name == HOST:
            self._answers = self._host_answers()
        super().back_up(name)

    def _host_answers(self) -> Verdicts:
        """Ask about every operation so far. The answers depend on no drive, so need no copy."""
        ledger, kinds = self.ledger, (FileKind.REQUEST, FileKind.SHEET)
        sheets = [ledger.contents[at] for at, it in ledger.files.items() if it.kind in kinds]
        return self._host.verdicts(sheets)

    def _verdicts_at_backup(self, name: str) -> Verdicts:
        return self._answers if name == HOST else super()._verdicts_at_backup(name)

    def _check_restored(self, name: str, expected: Verdicts) -> None:
        if name != HOST:
            super()._check_restored(name, expected)
            return
        locked = BackupInvariant.USERS_ARE_LOCKED
        self.require("(E2)" in (refusal := self._host.refusal()), locked, refusal)
        self._host.install_again()
        self.require(not (users := self._host.unlocked_users()), locked, users)
        self._compare(expected, self._host_answers())
