# SPDX-License-Identifier: Apache-2.0
"""The final check for requests that have no token yet. It needs no session."""

from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

from approver_gui.flows.ceremony.colleagues.listing import Colleagues
from approver_gui.flows.ceremony.execution.final_check import (
    record_rejections,
    rejection_objections,
    unverified_objections,
)
from approver_gui.flows.ceremony.rejections.unverified import unverified_in
from approver_gui.flows.ceremony.reviews.replies import ReviewStatus, review_status
from approver_gui.flows.ceremony.reviews.requests import ReviewRequests, file_name
from approver_gui.flows.ceremony.reviews.store import StoredRequest
from approver_gui.flows.ceremony.signed.signed_files import SignedFiles
from approver_gui.flows.exchange.operation_names import source_stem
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.flows.gate.objections import Clearance, Objection
from approver_gui.flows.receipts.receipt_file import RejectedFile
from approver_gui.keys.team.roster import Roster
from approver_gui.tokens.content import rejection_scope


@dataclass(frozen=True, slots=True)
class Readiness:
    """A request with its rejections, its replies, and the objections to executing it."""

    stored: StoredRequest
    status: ReviewStatus
    objections: tuple[Objection, ...]

    def is_ready(self, answer: Clearance) -> bool:
        return self.status.is_ready and not answer.unanswered(self.objections)


@dataclass(frozen=True, slots=True)
class RequestCheck:
    """The check of the requests in one run of a command."""

    reviews: ReviewRequests
    signed_files: SignedFiles
    colleagues: Colleagues
    collector: ReplyCollector
    roster: Roster
    has_executor: bool = False

    def read(self, stored: StoredRequest, foreign: Path | None = None) -> tuple[Objection, ...]:
        """Record a request's rejections, and return the objections to what is unreadable.

        ``foreign`` is the path of another computer's request, whose name the journal lacks.
        """
        store = self.reviews.rejections
        stems = []
        if foreign:
            store.keep(RejectedFile(stored.request))
            stems = [source_stem(foreign), source_stem(Path(file_name(stored)))]
        recorded = record_rejections(
            self.collector,
            store,
            self.roster,
            [stored.sheet],
            has_executor=self.has_executor,
            stems=stems,
        )
        self.colleagues.take(self.collector.shared, self.roster)
        return recorded.objections

    def judge(self, stored: StoredRequest, unreadable: Iterable[Objection]) -> Readiness:
        """Judge a request by what :meth:`read` has recorded and returned."""
        sheet = stored.sheet
        (stored,) = self.reviews.with_active_rejections([stored], self.roster)
        unverified = unverified_in(self.reviews.rejections, [rejection_scope(sheet)])
        objections = (
            *unreadable,
            *rejection_objections(stored.rejections, sheet, has_executor=self.has_executor),
            *unverified_objections(unverified, sheet, self.roster),
            *self.colleagues.newer_policies(self.roster),
            *self.reviews.payload_objections(self.signed_files, stored),
        )
        return Readiness(stored, review_status(stored, self.roster), objections)
