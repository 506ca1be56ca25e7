# SPDX-License-Identifier: Apache-2.0
"""Finding the roster and the quorum that were in effect when this computer executed a ceremony.

An earlier roster is used only for the exact sheet that the journal records. People who have
left could otherwise approve a new sheet for an old token.
"""

from collections import defaultdict
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from functools import cached_property, partial
from hashlib import sha256
from pathlib import Path

from approver_gui.errors import FileAccessError
from approver_gui.flows.ceremony.record import index_of
from approver_gui.flows.cluster.cluster_identity import KnownClusters
from approver_gui.flows.cluster.cluster_selection import CLUSTER
from approver_gui.flows.cluster.roster_file import earlier_rosters_folder
from approver_gui.flows.receipts.receipt import as_executed, check_receipt
from approver_gui.flows.receipts.receipt_file import ReceiptFile
from approver_gui.flows.user_files import path_exists, read_file
from approver_gui.journal import Entry, Journal, JournalEvent, archive_files
from approver_gui.keys.team.roster import MAX_FILE_BYTES, Roster, RosterError, parse
from approver_gui.settings import AppFolders
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say

_CHANGES = (JournalEvent.ROSTER_CHANGED, JournalEvent.ROSTER_IMPORTED)


def journal_files(current: Path) -> list[Path]:
    """Return the archived journals and the current one, oldest first."""
    return [*archive_files(current), *filter(path_exists, [current])]


def evidence_journal(current: Path) -> Journal:
    """Return a journal with all its archives, for reading what was done on this computer."""
    return Journal(current, partial(datetime.now, UTC), all_archives=True)


def recorded_quorum(receipt: ReceiptFile, roster: Roster, journal: Journal) -> int | None:
    """Return the number of approvals that a receipt needs, according to the journal.

    The result is never lower than the roster's number. Returns None unless this computer issued
    the receipt's token with exactly this sheet: a forged sheet could otherwise name the token
    of an operation with a lower quorum. Raises JournalError.
    """
    digest = receipt.sheet.sheet.token.hex()
    sheet = sha256(receipt.sheet.body).hexdigest()
    for token in index_of(journal).record_of(digest).tokens:
        if token.needed and token.issued.text("sheet") == sheet:
            return max(token.needed, roster.policy.needed or 0)
    return None


@dataclass(frozen=True, slots=True)
class PastRoster:
    """The roster of an execution. ``roster`` is None if its file is missing or damaged."""

    current_file: Path  # the same cluster's roster today, which need not exist
    roster: Roster | None = None
    data: bytes = b""
    is_recorded: bool = True  # False if it was chosen only because it verifies the receipt

    @property
    def file(self) -> Path:
        stored_path = earlier_rosters_folder(self.current_file) / f"{self.digest}.json"
        return stored_path if stored_path.exists() else self.current_file

    @property
    def digest(self) -> str:
        return sha256(self.data).hexdigest()

    def message(self) -> Sentence:
        if self.roster is None:
            return say(
                "The roster that was in effect at the execution is no longer stored, so the"
                " current one was used. If the approvers or the policy have changed since, a"
                " genuine receipt can fail."
            )
        if not self.is_recorded:
            return say(
                "The roster that was in effect at the execution was not recorded. The receipt"
                " verifies with another stored roster of its cluster (SHA-256 {digest})."
            ).format(digest=self.digest)
        return say(
            "Checked with the roster that was in effect at the execution (SHA-256 {digest})."
        ).format(digest=self.digest)


class RosterHistory:
    """The rosters of a home's executions, read on first use. Methods raise JournalError."""

    def __init__(self, places: AppFolders) -> None:
        self._places = places
        self._journal = evidence_journal(places.journal_file)
        # ``_executions`` fills these three.
        self._begun: dict[str, Entry] = {}  # by ceremony ID
        self._unrecorded: set[str] = set()  # ceremony IDs
        self._digests: dict[Path, dict[str, None]] = defaultdict(dict)  # oldest first

    def of_receipt(self, receipt: ReceiptFile) -> PastRoster | None:
        """Return a receipt's roster, or None unless its sheet was executed or stored here."""
        sheet = sha256(receipt.sheet.body).hexdigest()
        events = JournalEvent.TOKEN_ISSUED, JournalEvent.RECEIPT_STORED
        for issued in self._journal.find(*events, sheet=sheet):
            return self.of_ceremony(issued.text("ceremony"), receipt)
        return None

    def quorum_of(self, receipt: ReceiptFile, roster: Roster) -> int | None:
        """Return the quorum that this computer recorded for a receipt's token, or None."""
        return recorded_quorum(receipt, roster, self._journal)

    def of_ceremony(
        self, ceremony_id: str, receipt: ReceiptFile | None = None
    ) -> PastRoster | None:
        """Return a ceremony's roster, or None if its execution never started.

        Version 0.3.0 did not record the roster, so ``receipt`` is tried with each stored one.
        """
        if ceremony_id not in self._executions:
            return None
        current, digest = self._executions[ceremony_id]
        begun = self._begun[ceremony_id]
        past = _stored(current, digest, begun)
        if receipt and ceremony_id in self._unrecorded and not _verifies(past, receipt):
            for other in (_stored(current, it, begun) for it in self._digests[current]):
                if _verifies(other, receipt):
                    return replace(other, is_recorded=False)
        return past

    @cached_property
    def _executions(self) -> dict[str, tuple[Path, str | None]]:
        """Each ceremony's roster file, and its SHA-256 then, or None if it never changed."""
        folder = self._places.rosters_folder
        files = {"": self._places.roster_file}
        for cluster in KnownClusters(self._places.clusters_file).all():
            files |= dict.fromkeys(cluster.journal_ids, folder / f"{cluster.id}.json")
        executions: dict[str, tuple[Path, str | None]] = {}
        latest: dict[Path, str] = {}
        first: dict[Path, str] = {}  # the roster before the first recorded change
        events = JournalEvent.EXECUTION_BEGUN, JournalEvent.RECEIPT_STORED, *_CHANGES
        for entry in self._journal.find(*events):
            file = files.get(entry.text(CLUSTER)) or folder / "unknown cluster"
            if entry.event in _CHANGES:
                first.setdefault(file, entry.text("old_sha256"))
                latest[file] = entry.text("sha256")
            else:
                self._begun[entry.text("ceremony")] = entry
                given = entry.text("roster_sha256")
                executions[entry.text("ceremony")] = file, given or latest.get(file)
                if not (given or latest.get(file)):
                    self._unrecorded.add(entry.text("ceremony"))
            digests = map(entry.text, ("old_sha256", "sha256", "roster_sha256"))
            self._digests[file].update(dict.fromkeys(filter(None, digests)))
        return {
            ceremony_id: (file, digest or first.get(file))
            for ceremony_id, (file, digest) in executions.items()
        }


def _stored(current: Path, digest: str | None, begun: Entry) -> PastRoster:
    for path in (earlier_rosters_folder(current) / f"{digest}.json", current):
        with suppress(FileAccessError, RosterError):
            data = read_file(path, MAX_FILE_BYTES)
            is_wanted = digest in (None, sha256(data).hexdigest())
            if is_wanted and isinstance(roster := parse(data), Roster):
                return PastRoster(current, as_executed(roster, [begun]), data)
    return PastRoster(current)


def _verifies(past: PastRoster, receipt: ReceiptFile) -> bool:
    if past.roster is None:
        return False
    checked = check_receipt(receipt, past.roster)
    return checked.is_approved and checked.verdict is not Verdict.STOP
