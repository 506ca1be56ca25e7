# SPDX-License-Identifier: Apache-2.0
"""The objections that follow from the files of other coordinators."""

from collections.abc import Callable, Iterator, Sequence
from datetime import datetime
from functools import lru_cache

from approver_gui.flows.approving.history_types import CORRECTION_PERIOD
from approver_gui.flows.ceremony.colleagues.receipts import ColleagueReceipts, FoundReceipt
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.flows.cluster.newer_policy import newer_policies
from approver_gui.flows.exchange.nearby_files import SHEET_ENDING
from approver_gui.flows.exchange.rejection_reader import ListedFile
from approver_gui.flows.gate.objections import Objection
from approver_gui.flows.receipts.receipt_file import MAX_FILE_BYTES
from approver_gui.flows.user_files import read_file
from approver_gui.keys.team.roster import Roster
from approver_gui.signing.messages import ApproverError
from approver_gui.tokens.operation_file import parse_operation
from approver_gui.tokens.sheet import OperationRequest


class Colleagues:
    """The files of other coordinators, as last listed.

    Without a ``recognition``, no key is known and no receipt is stored. Use an instance from
    one thread. Its methods raise FileAccessError and JournalError.
    """

    def __init__(
        self, recognition: ClusterRecognition | None, clock: Callable[[], datetime]
    ) -> None:
        self._recognition = recognition
        self._clock = clock
        self._receipts = recognition and ColleagueReceipts(recognition.places, clock)
        self._files: Sequence[ListedFile] = ()
        self._basis: object = None  # what the receipts were last checked with
        self.unverified: Sequence[FoundReceipt] = ()  # of the last 30 days

    def take(self, files: Sequence[ListedFile], roster: Roster) -> None:
        """Note a new listing, and store its receipts."""
        self._files = files
        cluster = self._recognition and self._recognition.known_cluster
        basis = files, roster, cluster
        if self._receipts and cluster and basis != self._basis:
            found = self._receipts.store(files, {cluster.id: roster})
            self.unverified = [it for it in found if self._is_recent(it.sheet)]
            self._basis = basis

    def newer_policies(self, roster: Roster) -> Iterator[Objection]:
        return newer_policies(self._files, roster)

    def open_sheets(self, fingerprint: bytes) -> list[OperationRequest]:
        """Return the recent sheets of other computers for a key that have no stored receipt.

        A withdrawal notice does not end one, because it is not signed.
        """
        since = (self._clock() - CORRECTION_PERIOD).timestamp()
        files = (
            file
            for file in self._files
            if file.path.name.lower().endswith(SHEET_ENDING) and file.changed_at >= since
        )
        sheets = *filter(None, map(_read_sheet, files)), *(it.sheet for it in self.unverified)
        return [
            sheet
            for sheet in sheets
            if sheet.key and sheet.key.fingerprint == fingerprint and self._is_recent(sheet)
            if self._receipts and not self._receipts.is_known(sheet)
        ]

    def _is_recent(self, sheet: OperationRequest) -> bool:
        return self._clock() - sheet.made_at <= CORRECTION_PERIOD


@lru_cache(maxsize=4096)
def _read_sheet(file: ListedFile) -> OperationRequest | None:
    try:
        return parse_operation(read_file(file.path, MAX_FILE_BYTES)).sheet
    except ApproverError:
        return None
