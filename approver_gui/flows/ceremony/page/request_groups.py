# SPDX-License-Identifier: Apache-2.0
"""Open requests as the window lists them: the requests of a batch form one group."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime

from approver_gui.flows.approving.draft_titles import title_in_name
from approver_gui.flows.ceremony.model import Ceremony, CoordinatorState, LoggedIn, VoidReason
from approver_gui.flows.ceremony.page.state import RequestRow
from approver_gui.flows.ceremony.record import RecordedToken, index_of
from approver_gui.flows.ceremony.rejections.late_rejections import executed_separately
from approver_gui.flows.ceremony.reviews.replies import ReviewStatus, review_status
from approver_gui.flows.ceremony.reviews.requests import ReviewRequests, needs_password
from approver_gui.flows.ceremony.reviews.store import StoredRequest
from approver_gui.flows.ceremony.sheets import SheetSigners
from approver_gui.journal import Journal
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say
from approver_gui.tokens.statements import headline

_NAME = Sentence("{name}")


@dataclass(frozen=True, slots=True)
class RequestGroup:
    """A single request or the requests of a batch, with the replies to each."""

    requests: tuple[StoredRequest, ...]
    statuses: tuple[ReviewStatus, ...]
    lost_token_at: datetime | None = None  # issue time of a token from an earlier session
    # one for each other operation that has executed the same content since
    repeat_warnings: tuple[Sentence, ...] = field(default=(), kw_only=True)
    # the approvers who only sign tokens, as with OpenSSL, if their approvals would be enough
    non_reviewers: tuple[str, ...] = field(default=(), kw_only=True)
    corrects: str = ""  # the ID of the operation to whose destinations it is due

    @property
    def id(self) -> str:
        return self.requests[0].batch or self.requests[0].id

    @property
    def operation_id(self) -> str:
        return self.requests[0].operation_id

    @property
    def ready(self) -> int:
        """The number of acceptances of the request that has the fewest."""
        return min(len(status.accepted) for status in self.statuses)

    @property
    def needed(self) -> int:
        return max(status.needed for status in self.statuses)

    @property
    def until(self) -> datetime:
        return self.requests[0].sheet.valid_until

    @property
    def title(self) -> Sentence:
        if len(self.requests) > 1:
            return say("Batch of {count} files").format(count=len(self.requests))
        return request_title(self.requests[0])

    def has(self, ceremony: Ceremony) -> bool:
        """Return whether a ceremony's token was issued for one of these requests."""
        review = ceremony.review
        return any(review and s.request.body == review.request.body for s in self.requests)

    @property
    def is_reviewed(self) -> bool:
        """Whether enough approvers have accepted, apart from those who cannot review."""
        return bool(self.non_reviewers) or all(status.is_ready for status in self.statuses)

    @property
    def needs_dialog(self) -> bool:
        """Whether a password or a decision about a warning must precede the token."""
        return (
            needs_password(self.requests[0])
            or any(stored.rejections for stored in self.requests)
            or not self.is_reviewed
        )

    def obstacle(self, state: CoordinatorState, now: datetime) -> Sentence | None:
        """Return the reason why no token can be requested, or None if there is none."""
        requester = self.requests[0].sheet.requester
        if now >= self.until:
            return say("The review period has ended.")
        if isinstance(state, LoggedIn) and state.user.username.lower() == requester.lower():
            return None
        return say("Only {user} can request the token.").format(user=requester)

    def lost_token_notice(self, now: datetime) -> Sentence | None:
        if self.lost_token_at is None or now >= self.until:
            return None
        return say(
            "The token issued at {time} belongs to an earlier session and can no longer be"
            " used. The reviews are kept. If you request a new token, approvers only need to"
            " confirm again."
        ).format(time=self.lost_token_at)

    def row(self, now: datetime) -> RequestRow:
        return replace(self._row(now), operation_id=self.operation_id)

    def _row(self, now: datetime) -> RequestRow:
        if any(stored.rejections for stored in self.requests):
            return RequestRow(self.id, self.title, say("rejected in review"), Verdict.STOP)
        if self.repeat_warnings:
            status = say("requested again separately")
            return RequestRow(self.id, self.title, status, Verdict.DOUBT)
        if now >= self.until:
            return RequestRow(self.id, self.title, say("review period ended"), Verdict.DOUBT)
        status = say("in review, {ready} of {needed} ready")
        return RequestRow(
            self.id, self.title, status.format(ready=self.ready, needed=self.needed), None
        )


def request_title(stored: StoredRequest) -> Sentence:
    payload = stored.sheet.payload
    if payload is None:
        return headline(stored.sheet, None)
    return title_in_name(payload.name) or _NAME.format(name=payload.name)


def read_group(
    reviews: ReviewRequests,
    requests: Sequence[StoredRequest],
    state: LoggedIn,
    journal: Journal,
) -> RequestGroup:
    shown = reviews.with_active_rejections(requests, state.roster)
    listed = {ceremony.id for ceremony in state.ceremonies}
    times = []
    for digest in (stored.request.digest.hex() for stored in requests):
        tokens = [t for t in index_of(journal).record_of(digest).tokens if t.request == digest]
        if tokens and tokens[-1].ceremony not in listed and _ended_with_session(tokens[-1]):
            times.append(tokens[-1].issued.at)
    statuses = tuple(review_status(stored, state.roster) for stored in shown)
    warnings = _repeat_warnings(requests, journal)
    created = reviews.creation_of(requests[0])
    corrects = "".join(created.texts("corrects")) if created else ""
    lost_at = max(times, default=None)
    is_ready = all(status.is_ready for status in statuses)
    others = () if is_ready else _non_reviewers(shown, state, journal)
    return RequestGroup(
        shown, statuses, lost_at, corrects, repeat_warnings=warnings, non_reviewers=others
    )


def _non_reviewers(
    requests: Sequence[StoredRequest], state: LoggedIn, journal: Journal
) -> tuple[str, ...]:
    """Return the approvers who only sign tokens, if the review waits for nobody else."""
    if state.roster.policy.requires_sheet or state.user.is_executor:
        return ()
    cluster_ids = state.known_cluster.journal_ids if state.known_cluster else ()
    if not (names := journal.summary(SheetSigners).without_sheets(cluster_ids)):
        return ()
    statuses = [review_status(stored, state.roster, names) for stored in requests]
    counted = sorted(names.intersection(statuses[0].accepted))
    return tuple(counted) if all(status.is_ready for status in statuses) else ()


def _repeat_warnings(
    requests: Sequence[StoredRequest], journal: Journal
) -> tuple[Sentence, ...]:
    executed = say(
        "{name}: already executed as operation {id}. Withdraw this one, unless you want to"
        " execute it again."
    )
    unknown = say(
        "{name}: may have been executed as operation {id}. Check its outcome before you request"
        " a token."
    )
    warnings = []
    for stored in requests:
        others = executed_separately(journal, stored.request.digest.hex())
        for operation_id, is_executed in others.items():
            message = executed if is_executed else unknown
            if operation_id != stored.operation_id or not stored.batch:
                warnings.append(message.format(name=request_title(stored), id=operation_id))
    return tuple(warnings)


def _ended_with_session(token: RecordedToken) -> bool:
    """Return whether a token ended with its session. A crash leaves no journal entry."""
    reasons = (VoidReason.LOGGED_OUT.value, VoidReason.SESSION_LOST.value)
    return token.ended is None or token.ended.text("reason") in reasons
