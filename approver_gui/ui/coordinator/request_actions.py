# SPDX-License-Identifier: Apache-2.0
"""The connected cluster's open requests, and the actions available on a request's screen.

Requests are read from their store in the background, and read again after every change. The
requests of a batch are listed and handled together.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QWidget

from approver_gui.codes.parcel import SignedAnswer
from approver_gui.errors import ApproverError, FileAccessError
from approver_gui.flows.ceremony.ceremony import Ceremony, CoordinateState, LoggedIn
from approver_gui.flows.ceremony.coordinator import CoordinateFlow
from approver_gui.flows.ceremony.request_replies import (
    ReplyState,
    ReviewerStatus,
    ReviewStatus,
    review_status,
)
from approver_gui.flows.ceremony.request_store import StoredRequest
from approver_gui.flows.ceremony.returned_files import AddedReply
from approver_gui.flows.ceremony.review_requests import (
    needs_password,
    reply_files,
    unsigned_file,
)
from approver_gui.flows.draft_titles import title_in_name
from approver_gui.signing.checks import Verdict
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, local_time, say
from approver_gui.tokens.statements import headline
from approver_gui.ui.controls.dialogs import ask_to_discard
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.coordinator.adding_files import (
    CeremonyEvent,
    File,
    NewEvents,
)
from approver_gui.ui.coordinator.ceremony_list import RequestRow
from approver_gui.ui.coordinator.ceremony_parts import ApproverLine
from approver_gui.ui.coordinator.context import CoordinatorContext, FolderWatch
from approver_gui.ui.coordinator.request_view import (
    RequestCodeDialog,
    RequestScene,
    RequestTokenDialog,
)

_NAME = Sentence("{name}")


@dataclass(frozen=True, slots=True)
class RequestGroup:
    """A single request or the requests of a batch, with the replies to each."""

    requests: tuple[StoredRequest, ...]
    statuses: tuple[ReviewStatus, ...]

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
            return say("Batch of {count} files").put(count=len(self.requests))
        return _name(self.requests[0])

    def has(self, ceremony: Ceremony) -> bool:
        """Return whether a ceremony's token was issued for one of these requests."""
        review = ceremony.review
        return any(review and s.request.body == review.request.body for s in self.requests)

    def row(self, now: datetime) -> RequestRow:
        return replace(self._row(now), operation_id=self.operation_id)

    def _row(self, now: datetime) -> RequestRow:
        if any(stored.rejections for stored in self.requests):
            return RequestRow(self.id, self.title, say("rejected in review"), Verdict.STOP)
        if now >= self.until:
            return RequestRow(self.id, self.title, say("review period ended"), Verdict.DOUBT)
        status = say("in review, {ready} of {needed} ready")
        return RequestRow(
            self.id, self.title, status.put(ready=self.ready, needed=self.needed), None
        )


def _name(stored: StoredRequest) -> Sentence:
    payload = stored.sheet.payload
    if payload is None:
        return headline(stored.sheet, None)
    return title_in_name(payload.name) or _NAME.put(name=payload.name)


class OpenRequests(QObject):
    """The cluster's open requests, with the actions that the coordinator can take on them."""

    changed = Signal()
    failed = Signal(object)
    told = Signal(str, object)  # ID of a request or batch, and its NewEvents
    batch_prepared = Signal(object)  # the Batch whose tokens are to be requested
    scan_asked = Signal()
    copy_asked = Signal(object)  # the RequestGroup to copy to a drive

    def __init__(self, context: CoordinatorContext, watch: FolderWatch, page: QWidget) -> None:
        super().__init__(page)
        self._context, self._page, self.watch = context, page, watch
        self.reviews = context.reviews
        self.groups: dict[str, RequestGroup] = {}
        self.acting = ""  # ID of the group whose token is being requested
        self._received: dict[tuple[str, str], datetime] = {}  # by request ID and user name
        self._session: object = None
        self._damaged: set[str] = set()

    # --- Listing ---

    def follow(self, state: CoordinateState) -> None:
        """Reload the requests if the user, the roster or a reviewed ceremony changed."""
        session = None
        if isinstance(state, LoggedIn):
            stages = [
                (c.id, c.stage.name, c.verified_rejections)
                for c in state.ceremonies
                if c.review or c.verified_rejections
            ]
            session = state.who, state.face, state.roster, stages
        if session != self._session:
            self._session = session
            self.reload()

    def reload(self, done: Callable[[], object] | None = None) -> None:
        state = self._context.state
        if not isinstance(state, LoggedIn):
            self.groups = {}
            self.changed.emit()
            return

        def read() -> tuple[list[RequestGroup], tuple[FileAccessError, ...]]:
            listing = self.reviews.open_requests(state.face)
            groups = []
            for batch in listing.batches:
                shown = tuple(
                    self.reviews.with_standing_rejections(s, state.roster) for s in batch
                )
                groups.append(
                    RequestGroup(shown, tuple(review_status(s, state.roster) for s in shown))
                )
            return groups, listing.damaged

        def take(result: tuple[list[RequestGroup], tuple[FileAccessError, ...]]) -> None:
            groups, damaged = result
            if not isinstance(self._context.state, LoggedIn):
                return
            self.groups = {group.id: group for group in groups}
            self.changed.emit()
            for error in damaged:
                if str(error.detail) not in self._damaged:
                    self._damaged.add(str(error.detail))
                    self.failed.emit(error)
            if done:
                done()

        self._context.worker.run(read, take, self.failed.emit)

    def rows(self, live: Sequence[Ceremony]) -> tuple[RequestRow, ...]:
        """Return list rows for the requests that are not already listed as live ceremonies."""
        groups = (g for g in self.groups.values() if not any(map(g.has, live)))
        return tuple(group.row(self._context.clock()) for group in groups)

    def group_of(self, request_id: str) -> str:
        """Return the ID under which a request is listed, or ""."""
        groups = self.groups.values()
        return next(
            (g.id for g in groups if request_id in {g.id, *(s.id for s in g.requests)}), ""
        )

    def _find(self, ceremony: Ceremony) -> tuple[StoredRequest, ReviewStatus] | None:
        body = ceremony.review.request.body if ceremony.review else None
        pairs = (
            p for g in self.groups.values() for p in zip(g.requests, g.statuses, strict=True)
        )
        return next((pair for pair in pairs if pair[0].request.body == body), None)

    def is_open(self, ceremony: Ceremony) -> bool:
        return self._find(ceremony) is not None

    def reviewed(self, ceremony: Ceremony) -> Mapping[str, datetime | None] | None:
        """Map each approver who accepted a ceremony's request to the time of the reply.

        This is the time at which the reply was added, or None if that is unknown. Returns None
        instead of a mapping if the token was requested without a review.
        """
        if (found := self._find(ceremony)) is None:
            return None if ceremony.review is None else {}
        stored, status = found
        return {n.lower(): self._received.get((stored.id, n.lower())) for n in status.accepted}

    # --- Display ---

    def scene(self, group: RequestGroup, at: int) -> RequestScene:
        sheet, state = group.requests[0].sheet, self._context.state
        is_expired, obstacle = self._context.clock() >= group.until, ""
        if is_expired:
            obstacle = tr("The review period has ended.")
        elif (
            not isinstance(state, LoggedIn)
            or state.who.username.lower() != sheet.requester.lower()
        ):
            obstacle = tr("Only {user} can request the token.").format(user=sheet.requester)
        summary = [tr("Requested by {user}").format(user=sheet.requester), sheet.reason]
        if sheet.key:
            summary.insert(0, f"{sheet.key.label} ({sheet.key.reference})")
        unmet = sorted({name for status in group.statuses for name in status.unmet})
        return RequestScene(
            id=group.id,
            title=translate(group.title),
            summary=" \u00b7 ".join(filter(None, summary)),
            names=tuple(translate(_name(stored)) for stored in group.requests),
            digest=group.requests[at].request.digest,
            lines=tuple(self._lines(group)),
            rejections=tuple(translate(words) for words in _rejections(group)),
            ready=group.ready,
            needed=group.needed,
            unmet=tr("The policy requires approval from {names}.").format(
                names=", ".join(unmet)
            )
            if unmet
            else "",
            until=group.until,
            is_expired=is_expired,
            signs=sheet.payload is not None,
            obstacle=obstacle,
            tokens=sheet.parts if sheet.is_transaction else len(group.requests),
        )

    def _lines(self, group: RequestGroup) -> Iterator[ApproverLine]:
        replies: dict[str, list[ReviewerStatus]] = {}
        for status in group.statuses:
            for reply in status.reviewers:
                replies.setdefault(reply.voter.name, []).append(reply)
        for name, rows in replies.items():
            received = self._received.get((group.requests[0].id, name))
            yield ApproverLine(
                rows[0].voter.username, *_reply(rows, len(group.requests), received)
            )

    # --- Replies ---

    def take(self, replies: Sequence[AddedReply]) -> None:
        """Log the replies that were added to open requests, and reload the requests."""
        now = self._context.clock()
        for reply in replies:
            for row in reply.changed:
                if row.state is ReplyState.ACCEPTED:
                    self._received[reply.request.id, row.voter.name] = now
            events = NewEvents(now, tuple(_reply_events(reply, now)))
            self.told.emit(reply.request.batch or reply.request.id, events)
        self.reload()

    def files_of(self, answer: SignedAnswer) -> tuple[File, ...]:
        """Convert the content of an approver's QR code to reply files.

        Returns an empty tuple if the QR code is not a reply to an open request.
        """
        return reply_files(answer, (s for g in self.groups.values() for s in g.requests))

    # --- Sending ---

    def copy(self, group: RequestGroup) -> None:
        self.copy_asked.emit(group)

    def show_code(self, group: RequestGroup) -> None:
        dialog = RequestCodeDialog(
            self.scene(group, 0),
            [stored.request.digest for stored in group.requests],
            lambda with_payloads: self.reviews.pack(
                group.requests, with_payloads=with_payloads
            ),
            self._page,
        )
        dialog.accepted.connect(self.scan_asked)
        dialog.open()

    # --- Tokens ---

    def request_token(self, group: RequestGroup) -> None:
        """Request the token for a reviewed request, or the tokens for a batch.

        A dialog opens first if too few approvers have accepted, an approver has rejected the
        request, or the operation needs a new password.
        """
        scene, is_secret = self.scene(group, 0), needs_password(group.requests[0])
        if scene.obstacle or self.acting:
            return
        if is_secret or scene.rejections or not all(s.is_ready for s in group.statuses):
            dialog = RequestTokenDialog(scene, self._page, needs_password=is_secret)
            dialog.open_for(partial(self._issue, group))
        else:
            self._issue(group)

    def reissue(self, ceremony: Ceremony) -> None:
        """Request a new token for the same reviewed request after a ceremony has ended."""
        if (found := self._find(ceremony)) is None:
            return
        group = RequestGroup((found[0],), (found[1],))
        if needs_password(found[0]):
            self.request_token(group)
        elif not self.acting:
            self._issue(group)

    def _issue(self, group: RequestGroup, password: Secret | None = None) -> None:
        is_batch = len(group.requests) > 1 or group.requests[0].sheet.is_transaction

        def step(flow: CoordinateFlow) -> object:
            if is_batch:
                return self.reviews.batch(group.requests, flow.require_login())
            return self.reviews.issue(flow, group.requests[0], password)

        def ended(result: object) -> None:
            self.acting = ""
            self.changed.emit()
            if isinstance(result, ApproverError):
                if password:
                    password.wipe()
                self.failed.emit(result)
            elif is_batch:
                self.batch_prepared.emit(result)

        self.acting = group.id
        self.changed.emit()
        self._context.do(step, ended, ended)

    def withdraw(self, group: RequestGroup, done: Callable[[], None]) -> None:
        lost = tr(
            "No token can be requested for it, and the reviews received so far will be lost."
        )
        if ask_to_discard(self._page, tr("Withdraw this request?"), lost, tr("Withdraw")):
            self._context.worker.run(
                lambda: self.reviews.withdraw(group.requests),
                lambda _none: self.reload(done),
                self.failed.emit,
            )


def _reply_events(reply: AddedReply, now: datetime) -> Iterator[CeremonyEvent]:
    file = reply.file
    for row in reply.changed:
        message = say("{file}: {user} {reply}.")
        yield CeremonyEvent(
            now,
            Verdict.GOOD if row.state is ReplyState.ACCEPTED else None,
            message.put(file=file.name, user=row.voter.username, reply=row.state.words()),
        )
    if reply.warning:
        yield CeremonyEvent(now, Verdict.STOP, reply.warning)
    elif not (reply.changed or file.is_found):
        verdict, message = None, say("{file} was already added; nothing changed.")
        if file.data == unsigned_file(reply.request):
            verdict = Verdict.DOUBT
            message = say("{file} is not signed. Ask for the signed copy.")
        yield CeremonyEvent(now, verdict, message.put(file=file.name))


def _rejections(group: RequestGroup) -> Iterator[Sentence]:
    for stored in group.requests:
        for file in stored.rejections:
            message = say("{name} rejected this operation: {reason}")
            if len(group.requests) > 1:
                message = say("{name} rejected {file}: {reason}").put(file=_name(stored))
            yield message.put(name=file.rejection.username, reason=file.rejection.reason)


def _reply(
    rows: Sequence[ReviewerStatus], count: int, received: datetime | None
) -> tuple[str, str, str]:
    """Return the icon name, status and detail for an approver's replies.

    ``count`` is the number of requests that the approver was asked to review.
    """
    for state, mark, status in (
        (ReplyState.REJECTED, "stop", tr("Rejected")),
        (ReplyState.NOT_COUNTED, "doubt", tr("Does not count")),
    ):
        if row := next((row for row in rows if row.state is state), None):
            return mark, status, row.why if isinstance(row.why, str) else translate(row.why)
    accepted = sum(row.state is ReplyState.ACCEPTED for row in rows)
    if accepted == count:
        detail = tr("Reviewed; signature verified")
        if received:
            detail = tr("Review received {time}; signature verified").format(
                time=local_time(received)
            )
        return "good", tr("Ready"), detail
    if accepted:
        detail = tr("Reviewed {done} of {count} files").format(done=accepted, count=count)
        return "clock", tr("Waiting"), detail
    return "waiting", tr("No reply"), tr("Has not reviewed yet")
