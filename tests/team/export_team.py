# SPDX-License-Identifier: Apache-2.0
"""A team whose coordinator exports consecutive periods: the further actions and invariants.

Each period is exported twice: soon after its end, and in an audit of all periods, by whichever
computer the coordinator has at that time. Both series must account for every signature.
"""

import shutil
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from enum import Enum
from itertools import count
from pathlib import Path

from tests.team.computers.backups import BackupFile, back_up_records, restore_records
from tests.team.export_ledger import Export, Signature, Span, days, midnight
from tests.team.ledger import Job
from tests.team.places import token_digest
from tests.team.team import Team

NORTH = "north"
_REFUSED = 3
_DAY = timedelta(days=1)


class ExportInvariant(Enum):
    LISTED_ONCE = "A signature is in only one of the exports of consecutive periods"
    NEVER_DENIED = "Nothing that was signed is called not executed"
    GAP_IS_STATED = "The export of a signature's time lists it, or states a gap at that time"
    KNOWN_IS_PROVEN = "A signature that the computer has recorded is exported with its receipt"
    UNKNOWN_IS_REPORTED = "Verification names each row whose outcome is unknown"
    DONE_WAS_SIGNED = "A signature that an export lists as done was made"
    HONEST_VERIFIES = "An export verifies unless a damaged journal has part of its records"
    NO_FALSE_GAP = "An export states a gap only if records of that time may be missing"
    RESTORE_KEEPS_SIGNATURES = "A restore over a signature that its backup lacks is refused"
    RESTORE_SUCCEEDS = "A backup can be restored if there are no newer records"


@dataclass(frozen=True)
class Backup:
    file: BackupFile
    created_at: Span
    recorded: frozenset[Signature]


class ExportTeam(Team):
    def __init__(self, folder: Path) -> None:
        super().__init__(folder, rejection_blocks=False, shares_mount=False)
        self.computer, self._folder, self._numbers = self.coordinators[NORTH], folder, count(1)
        self.signatures: list[Signature] = []
        self.backups: list[Backup] = []  # since the last start without a backup
        self.exports: list[Export] = []  # of consecutive periods
        self.loses_power = False  # before the journal records the job's last signature
        self._at_power_cut: tuple[Path, set[Signature]] | None = None
        self._recorded: set[Signature] = set()  # by the current computer
        self._first_day = self.clock().date()
        self._journal_start = self._beginning = midnight(self._first_day)
        self._losses = [Span(self._beginning, self.clock())]  # times that a journal may lack
        self._damage: list[Span] = []  # the times of the damaged journals
        self._damaged_attempts: list[object] = []  # those that the last one left unfinished

    def _new_path(self, kind: str) -> Path:
        return self._folder / f"{kind}-{next(self._numbers)}"

    def _on_sign(self, approval: bytes) -> None:
        super()._on_sign(approval)
        token = token_digest(approval)
        signature = Signature(token, self.ledger.handout_of(token).payload, self.clock())
        if self.loses_power:
            copy = shutil.copytree(self.computer.home.folder, self._new_path("disk"))
            self._at_power_cut = copy, {*self._recorded}
        self.signatures.append(signature)
        self._recorded.add(signature)

    # --- Actions ---

    def sign(self, job: Job) -> None:
        if job in self.attempts and self.attempts[job].command is None:
            self.scan(NORTH)
        self.execute(job, overrides=True)
        self._awaiting_receipt.clear()
        self.loses_power = False
        if self._at_power_cut:
            self._switch_off()
            self._begin("the power had failed before the signature was recorded")
            (copy, self._recorded), self._at_power_cut = self._at_power_cut, None
            shutil.rmtree(self.computer.home.folder)
            copy.rename(self.computer.home.folder)
            self.counts["power cuts"] += 1

    def wait_until_evening(self) -> None:
        """Move the clock to five minutes before midnight, which a token outlasts."""
        self._switch_off()
        self.clock.now = midnight(self.clock().date() + _DAY) - timedelta(minutes=5)
        self._begin(f"it is {self.clock():%d %b %X}")

    def pass_midnight(self) -> None:
        self.counts["borders inside an operation"] += bool(self.attempts)
        self.clock.now = midnight(self.clock().date() + _DAY)
        self.story.append(f"it is {self.clock():%d %b %X}")
        if any(it in self.attempts for it in self._damaged_attempts):
            self._damage.append(Span(self.clock(), self.clock() + _DAY - timedelta(seconds=1)))

    def archive_journal(self, damaged_line: int | None = None) -> None:
        """Archive the journal, perhaps after the year in one of its lines has changed."""
        self._begin(f"the journal is archived, {damaged_line=}")
        computer, path = self.computer, self.computer.places.journal_file
        if damaged_line is not None:
            lines = path.read_bytes().splitlines(keepends=True)
            at = damaged_line % len(lines)
            lines[at] = lines[at].replace(b'"at":"2', b'"at":"1')
            path.write_bytes(b"".join(lines))
            # Without its first line, a journal may have begun at any time.
            start = self._journal_start if at else self._beginning
            self._damage.append(Span(start, self.clock()))
            self._damaged_attempts = [*self.attempts]
        computer.archive_journal()
        self._journal_start = self.clock()
        self.counts["archives" + " inside an operation" * bool(self.attempts)] += 1

    def back_up(self) -> None:
        self._begin(f"backup {len(self.backups)} is made")
        (folder := self._new_path("backup")).mkdir()
        earlier = self.backups[-1].file if self.backups else None
        file = back_up_records(self.computer.home, folder, earlier)
        journal = Span(self._journal_start, self.clock())
        self.backups.append(Backup(file, journal, frozenset(self._recorded)))
        self.counts["backups" + " inside an operation" * bool(self.attempts)] += 1

    def restore_here(self, backup: Backup) -> None:
        """Restore on the same computer. If that is refused, set its records aside first."""
        self._switch_off()
        self._begin(f"backup {self.backups.index(backup)} is restored on the same computer")
        ended = restore_records(self.computer.home, backup.file)
        if newer := self._recorded - backup.recorded:
            self.require(
                ended.code == _REFUSED, ExportInvariant.RESTORE_KEEPS_SIGNATURES, newer
            )
        if ended.code == _REFUSED:
            self._begin("that is refused, so the newer records are set aside")
            ended = restore_records(self.computer.home, backup.file, "--set-aside")
        self._note_restore(backup, ended, "on the same computer")

    def replace_computer(self, backup: Backup | None) -> None:
        """Destroy the computer. Without a backup, the new one only receives the roster."""
        self._switch_off()
        self._begin(f"a new computer gets backup {backup and self.backups.index(backup)}")
        shutil.rmtree(self.computer.home.folder)
        self.computer.move_to(self._home(self._new_path("computer") / NORTH))
        if backup:
            ended = restore_records(self.computer.home, backup.file)
            self._note_restore(backup, ended, "on a new computer")
            return
        self.computer.run_public_key()
        roster = self.coordinators["south"].roster_file().path
        self.computer.import_roster(roster, confirms_keys=True)
        self._recorded, self.backups, self._journal_start = set(), [], self.clock()
        self._losses.append(Span(self._beginning, self.clock()))
        self.counts["new computers without a backup"] += 1

    def _note_restore(self, backup: Backup, ended, place: str) -> None:
        self.require(ended.code == 0, ExportInvariant.RESTORE_SUCCEEDS, ended.err)
        self._recorded, self._journal_start = {*backup.recorded}, backup.created_at.start
        self._losses.append(Span(backup.created_at.end, self.clock()))
        self.counts[f"restores {place}"] += 1

    def _switch_off(self) -> None:
        self.restart(NORTH)
        self._watched.clear()
        for job in self.ledger.jobs:
            job.is_lost = True

    # --- Exports ---

    def export_ended_days(self) -> None:
        """Export the days from the end of the last export to yesterday."""
        first = self.exports[-1].period.end.date() + _DAY if self.exports else self._first_day
        if first < self.clock().date():
            self.exports.append(self._export(days(first, self.clock().date() - _DAY)))

    def audit(self) -> None:
        """End the day, export every period again, and look for each signature."""
        self._switch_off()
        self.pass_midnight()
        self.export_ended_days()
        again = [*(self._export(it.period) for it in self.exports[:-1]), self.exports[-1]]
        for signature in self.signatures:
            self._check_signature(signature, self.exports, is_audit=False)
            self._check_signature(signature, again, is_audit=True)

    def _export(self, period: Span) -> Export:
        self._begin(f"{period} is exported")
        out, dates = self._new_path("export"), (period.start.date(), period.end.date())
        exported = self.computer.home.run(
            "report", "--from", dates[0], "--to", dates[1], "--out", out
        )
        assert out.exists(), exported.err
        ended = self._home(self._folder / "auditor").run("report", "--verify", out, "--json")
        export = Export(out, period, ended.code, ended.json)
        self.counts["exports"] += 1
        self._check_export(export)
        return export

    def _check_export(self, export: Export) -> None:
        unknown = [row for row in export.rows if row.is_unknown]
        for row in unknown:
            is_named = any(row.report in it for it in (*export.problems, *export.warnings))
            self.require(is_named, ExportInvariant.UNKNOWN_IS_REPORTED, f"{row} in {export}")
        if any(export.period.overlaps(it) for it in self._damage):
            return
        others = [it for it in export.problems if not any(row.report in it for row in unknown)]
        self.require(
            not others and export.code == (_REFUSED if export.problems else 0),
            ExportInvariant.HONEST_VERIFIES,
            export,
        )
        signed_tokens = {signature.token for signature in self.signatures}
        for row in export.rows:
            if row.is_done and row.token:
                self.require(
                    row.token in signed_tokens, ExportInvariant.DONE_WAS_SIGNED, export
                )
        for gap in export.gaps:
            losses = [it for it in self._losses if it.overlaps(export.period)]
            self.require(
                any(gap.start in it or it.start in gap for it in losses)
                and any(gap.end in it or it.end >= export.period.end for it in losses),
                ExportInvariant.NO_FALSE_GAP,
                f"{gap} is not in {losses}; {export}",
            )

    def _check_signature(
        self, signature: Signature, exports: Sequence[Export], *, is_audit: bool
    ) -> None:
        """Check one series of exports.

        Outside an audit, the period in which an operation began may list it as unknown too.
        """
        rows = [row for export in exports for row in export.rows_of(signature)]
        own = next(export for export in exports if signature.at in export.period)
        done = [row for row in rows if row.is_done]
        context = "\n".join(map(str, (f"{signature} has the rows {rows}", *exports)))
        for row in rows:
            self.require(not row.denies_execution, ExportInvariant.NEVER_DENIED, context)
            self.counts["signatures in an unknown row"] += row.is_unknown
        self.require(len(rows if is_audit else done) <= 1, ExportInvariant.LISTED_ONCE, context)
        is_damaged = any(signature.at in it for it in self._damage)
        if not own.rows_of(signature):
            is_stated = any(signature.at in gap for gap in own.gaps)
            self.require(is_stated, ExportInvariant.GAP_IS_STATED, context)
        if is_audit and signature in self._recorded and not is_damaged:
            is_proven = done and done[0].receipt == signature.token
            self.require(is_proven, ExportInvariant.KNOWN_IS_PROVEN, context)
