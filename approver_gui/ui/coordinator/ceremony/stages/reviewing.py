# SPDX-License-Identifier: Apache-2.0
"""The review stage: the cluster's open requests, and the actions on a request's screen.

Requests are read from their store in the background, and read again after every change. The
requests of a batch are listed and handled together.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from PySide6.QtCore import Signal

from approver_gui.errors import ApproverError, FileAccessError
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.model import Ceremony, CoordinatorState, LoggedIn
from approver_gui.flows.ceremony.page.event_log import NewEvents, reply_events
from approver_gui.flows.ceremony.page.headlines import veto_message
from approver_gui.flows.ceremony.page.request_groups import (
    RequestGroup,
    read_group,
    request_title,
)
from approver_gui.flows.ceremony.reply_delivery import AddedReply
from approver_gui.flows.ceremony.reviews.replies import ReplyState, ReviewStatus
from approver_gui.flows.ceremony.reviews.requests import needs_password
from approver_gui.flows.ceremony.reviews.store import StoredRequest
from approver_gui.flows.ceremony.withdrawal_notices import record_code_shown
from approver_gui.flows.exchange.hand_over import FileWords, hand_over
from approver_gui.flows.gate.objections import UNANSWERED, Clearance
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, say
from approver_gui.ui.controls.dialogs import ask_to_discard
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.worker import ignore
from approver_gui.ui.coordinator.ceremony.answer_dialog import ask_about_repeats
from approver_gui.ui.coordinator.ceremony.dialogs import SendCodeDialog
from approver_gui.ui.coordinator.ceremony.model import CeremonyModel, PagePart
from approver_gui.ui.coordinator.ceremony.request_view import (
    RequestTokenDialog,
    RequestView,
    RequestViewState,
)
from approver_gui.ui.coordinator.ceremony.widgets import CeremonyViewState


class OpenRequests(PagePart):
    """The cluster's open requests, with the times at which replies were added."""

    def __init__(self, model: CeremonyModel) -> None:
        super().__init__(model)
        self.reviews = model.context.reviews
        self.groups: dict[str, RequestGroup] = {}
        self.received: dict[tuple[str, str], datetime] = {}  # by request ID and user name
        self._session: object = None
        self._damaged: set[str] = set()

    def follow(self, state: CoordinatorState) -> None:
        """Reload the requests if the user, the roster or a relevant ceremony changed.

        While a batch is requested or signed, this waits for its end.
        """
        if self._state.stepping and isinstance(state, LoggedIn):
            return
        session = None
        if isinstance(state, LoggedIn):
            stages = [
                (c.id, c.stage.name, c.verified_rejections)
                for c in state.ceremonies
                if c.review or c.verified_rejections or (self.groups and not c.is_live)
            ]
            session = state.user, state.known_cluster, state.roster, stages
        if session != self._session:
            self._session = session
            self.reload()

    def reload(self, done: Callable[[], object] | None = None) -> None:
        state = self._context.state
        journal = self._context.journal
        if not isinstance(state, LoggedIn):
            self.groups = {}
            self.refresh()
            return

        def read() -> tuple[list[RequestGroup], tuple[FileAccessError, ...]]:
            listing = self.reviews.open_requests(state.known_cluster)
            groups = [read_group(self.reviews, b, state, journal) for b in listing.batches]
            return groups, listing.damaged

        def take(result: tuple[list[RequestGroup], tuple[FileAccessError, ...]]) -> None:
            groups, damaged = result
            if not isinstance(self._context.state, LoggedIn):
                return
            self.groups = {group.id: group for group in groups}
            self.refresh()
            for error in damaged:
                if str(error.detail) not in self._damaged:
                    self._damaged.add(str(error.detail))
                    self._model.noticed.emit(error)
            if done:
                done()

        self._context.worker.run(read, take, self._model.noticed.emit)

    def refresh(self) -> None:
        """Update the page's state, with a row for each request that has no live ceremony."""
        live = [ceremony for ceremony in self._context.state.ceremonies if ceremony.is_live]
        groups = (g for g in self.groups.values() if not any(map(g.has, live)))
        rows = tuple(group.row(self._context.clock()) for group in groups)
        self._model.refresh(replace(self._state, requests=rows))

    @property
    def selected(self) -> RequestGroup | None:
        return self.groups.get(self._state.chosen)

    def of_ended_tokens(self) -> RequestGroup | None:
        """Return the open requests of the selected tokens, unless they have a live token."""
        state = self._state
        if state.chosen in state.stepping:
            return None
        tokens = [item for item in state.shown if isinstance(item, Ceremony)]
        groups = (group for group in self.groups.values() if any(map(group.has, tokens)))
        return next((group for group in groups if not any(map(group.has, state.live))), None)

    def group_of(self, request_id: str) -> str:
        """Return the ID under which a request is listed, or ""."""
        groups = self.groups.values()
        return next(
            (g.id for g in groups if request_id in {g.id, *(s.id for s in g.requests)}), ""
        )

    def find(self, ceremony: Ceremony) -> tuple[StoredRequest, ReviewStatus] | None:
        body = ceremony.review.request.body if ceremony.review else None
        pairs = (
            p for g in self.groups.values() for p in zip(g.requests, g.statuses, strict=True)
        )
        return next((pair for pair in pairs if pair[0].request.body == body), None)

    def is_open(self, ceremony: Ceremony) -> bool:
        return self.find(ceremony) is not None

    def is_selection_open(self) -> bool:
        """Return whether the selected token, or any file of a batch, has an open request."""
        state = self._state
        if state.batch is None:
            return state.ceremony is not None and self.is_open(state.ceremony)
        bodies = {item.review.request.body for item in state.batch.items if item.review}
        requests = (stored for group in self.groups.values() for stored in group.requests)
        return any(stored.request.body in bodies for stored in requests)

    def reviewed(self, ceremony: Ceremony) -> Mapping[str, datetime | None] | None:
        """Map each approver who accepted a ceremony's request to the time of the reply.

        This is the time at which the reply was added, or None if that is unknown. Returns None
        instead of a mapping if the token was requested without a review.
        """
        if (pair := self.find(ceremony)) is None:
            return None if ceremony.review is None else {}
        stored, status = pair
        return {n.lower(): self.received.get((stored.id, n.lower())) for n in status.accepted}

    def take(self, replies: Sequence[AddedReply]) -> None:
        """Log replies with their request, or with its live ceremony if any, and reload."""
        now = self._context.clock()
        for reply in replies:
            for row in reply.changed:
                if row.state is ReplyState.ACCEPTED:
                    self.received[reply.request.id, row.voter.name] = now
            events = NewEvents(now, tuple(reply_events(reply, now)))
            group_id = reply.request.batch or reply.request.id
            group = self.groups.get(group_id)
            live = (c.id for c in self._state.live if group and group.has(c))
            self._model.add_events(next(live, group_id), events)
            if events.entries:
                self._model.status_changed.emit(translate(events.entries[-1].message))
        self.reload()


class ReviewStage(PagePart):
    """The stage in which approvers review a request, until its token is requested."""

    batch_prepared = Signal(object)  # the Batch whose tokens are to be requested
    created = Signal(str)  # the ID under which a new request is listed
    scan_asked = Signal()
    withdrawn = Signal(list)  # the IDs of the operations
    emptied = Signal()  # the last item in the list was withdrawn

    def __init__(self, model: CeremonyModel, requests: OpenRequests) -> None:
        super().__init__(model)
        self._requests = requests
        self.reviews = requests.reviews
        self._acting = ""  # ID of the group whose token is being requested
        self._file_at = 0

    def select(self, item_id: str) -> None:
        """Select a group by its ID, or by the ID of a request that has just been created."""
        if any(row.id == item_id for row in self._state.requests):
            self._select(item_id)
        else:
            self._requests.reload(lambda: self._select(self._requests.group_of(item_id)))

    def select_created(self, requests: Sequence[StoredRequest]) -> None:
        """Select a request that has just been created, or the requests of a batch."""
        group_id = requests[0].batch or requests[0].id

        def listed() -> None:
            self._select(group_id)
            self.created.emit(group_id)

        self._requests.reload(listed)

    def select_reviewed(self) -> None:
        """Select the open request of the selected tokens, which have ended."""
        if group := self._requests.of_ended_tokens():
            self._select(group.id)

    def _select(self, group_id: str) -> None:
        if any(row.id == group_id for row in self._state.requests):
            self._file_at = 0
            self._model.set(replace(self._state, chosen=group_id, error=None))

    def select_file(self, at: int) -> None:
        self._file_at = at
        self._model.set(self._state)

    def selected_file(self) -> str:
        """Return the operation ID of the selected request's selected file, or ""."""
        group = self._requests.selected
        return group.requests[self._file_at % len(group.requests)].operation_id if group else ""

    def show(self, view: RequestView, group: RequestGroup) -> None:
        at = self._file_at % len(group.requests)
        stored = group.requests[at]
        state = CeremonyViewState(
            self._state.event_log(group.id),
            is_acting=self._acting == group.id,
            is_logged_in=True,
            content=self._model.contents.select(
                stored.id, partial(self.reviews.preview, stored)
            ),
        )
        view.show_request(self.view_state(group, at), state, at)

    def view_state(self, group: RequestGroup, at: int) -> RequestViewState:
        sheet = group.requests[0].sheet
        now = self._context.clock()
        summary = [tr("Requested by {user}").format(user=sheet.requester), sheet.reason]
        if sheet.key:
            summary.insert(0, sheet.key.label or sheet.key.reference)
        unmet = sorted({name for status in group.statuses for name in status.unmet})
        rejections = [*_rejections(group)]
        obstacle = translate(group.obstacle(self._context.state, now))
        if self._context.uses_executor:
            if sheet.payload is None:
                obstacle = tr("The executor only signs.")
            elif rejections:
                files = (file for stored in group.requests for file in stored.rejections)
                names = sorted({file.rejection.username.lower() for file in files})
                rejections.append(veto_message(", ".join(names), has_token=False))
        return RequestViewState(
            id=group.id,
            title=translate(group.title),
            summary=" \u00b7 ".join(filter(None, summary)),
            names=tuple(translate(request_title(stored)) for stored in group.requests),
            digest=group.requests[at].request.digest,
            words=[
                FileWords(translate(request_title(stored)), stored.request.digest)
                for stored in hand_over(group.requests, lambda stored: stored.sheet)
            ],
            rejections=tuple(map(translate, rejections)),
            ready=group.ready,
            needed=group.needed,
            unmet=tr("The policy requires approval from {names}.").format(
                names=", ".join(unmet)
            )
            if unmet
            else "",
            until=group.until,
            is_expired=now >= group.until,
            signs=sheet.payload is not None,
            obstacle=obstacle,
            tokens=sheet.parts if sheet.is_transaction else len(group.requests),
            key=f"{sheet.key.label} ({sheet.key.reference})" if sheet.key else "",
        )

    def show_code(self) -> None:
        if (group := self._requests.selected) is None or not self._model.has_codes():
            return
        self._model.clear_error()
        digests = [stored.request.digest for stored in group.requests]
        record = partial(record_code_shown, digests, self._context.journal)
        self._context.worker.run(record, ignore, self._model.noticed.emit)
        view_state = self.view_state(group, 0)
        dialog = SendCodeDialog(
            view_state.title,
            f"request-{group.id}",
            lambda with_payloads: self.reviews.pack(
                group.requests, with_payloads=with_payloads
            ),
            self._page,
            has_payload=view_state.signs,
        )
        dialog.words.show_files(view_state.words)
        dialog.accepted.connect(self.scan_asked)
        dialog.open()

    # --- Tokens ---

    def request_selected(self) -> None:
        if group := self._requests.selected:
            self._model.clear_error()
            self._request_token(group)

    def _request_token(self, group: RequestGroup) -> None:
        """Request the token for a reviewed request, or the tokens for a batch.

        A dialog opens first if too few approvers have accepted, an approver has rejected the
        request, or the operation needs a new password.
        """
        view_state = self.view_state(group, 0)
        is_secret = needs_password(group.requests[0])
        if view_state.obstacle or self._acting:
            return
        if group.needs_dialog:
            dialog = RequestTokenDialog(view_state, self._page, needs_password=is_secret)
            dialog.open_for(partial(self._issue, group))
        else:
            self._issue(group)

    def reissue(self, ceremony: Ceremony) -> None:
        """Request a new token for the same reviewed request after a ceremony has ended."""
        if (pair := self._requests.find(ceremony)) is None:
            return
        group = RequestGroup((pair[0],), (pair[1],))
        if needs_password(pair[0]):
            self._request_token(group)
        elif not self._acting:
            self._issue(group, clearance=ceremony.clearance or UNANSWERED)

    def _issue(
        self,
        group: RequestGroup,
        password: Secret | None = None,
        *,
        clearance: Clearance = UNANSWERED,
    ) -> None:
        is_batch = len(group.requests) > 1 or group.requests[0].sheet.is_transaction

        def step(flow: CoordinatorFlow) -> object:
            if is_batch:
                return self.reviews.batch(group.requests, flow.session.require_login())
            return self.reviews.issue(flow, group.requests[0], password, clearance=clearance)

        def retry(answer: Clearance) -> None:
            self._issue(group, clearance=answer)

        def ended(result: object) -> None:
            self._acting = ""
            self._requests.refresh()
            if isinstance(result, ApproverError):
                if password:
                    password.wipe()
                if not ask_about_repeats(result, retry, self._page):
                    self._model.fail(result)
            elif is_batch:
                self.batch_prepared.emit(result)

        self._acting = group.id
        self._requests.refresh()
        self._context.do(step, ended, ended)

    def withdraw(self) -> None:
        def failed(error: ApproverError) -> None:
            self.withdrawn.emit(ids)  # The other files of a batch still need their notices.
            self._model.noticed.emit(error)

        group = self._requests.selected or self._requests.of_ended_tokens()
        if group and self.confirm_withdrawal(group.title):
            ids = [stored.operation_id for stored in group.requests]
            self._context.worker.run(
                partial(self.reviews.withdraw, group.requests),
                lambda _none: self.report_withdrawal(ids),
                failed,
            )

    def confirm_withdrawal(self, title: Sentence) -> bool:
        lost = say("{name} will not be executed, and the replies received so far will be lost.")
        message = translate(lost.format(name=title))
        return ask_to_discard(
            self._page, tr("Withdraw this operation?"), message, tr("Withdraw")
        )

    def report_withdrawal(self, operation_ids: list[str]) -> None:
        def done() -> None:
            message = tr("Withdrawn: operation {id}").format(id=", ".join(operation_ids))
            self._model.status_changed.emit(message)
            if not self._state.chosen:
                self.emptied.emit()

        self.withdrawn.emit(operation_ids)
        self._requests.reload(done)


def _rejections(group: RequestGroup) -> Iterator[Sentence]:
    for stored in group.requests:
        for file in stored.rejections:
            message = say("{name} rejected this operation: {reason}")
            if len(group.requests) > 1:
                message = say("{name} rejected {file}: {reason}").format(
                    file=request_title(stored)
                )
            yield message.format(name=file.rejection.username, reason=file.rejection.reason)
