# SPDX-License-Identifier: Apache-2.0
"""The rejected operation that a page leads with, and how it is withdrawn or corrected."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from hashlib import sha256

from approver_gui.flows.approving.draft_titles import title_in_name
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.model import Ceremony, LoggedIn, TokenUnusable
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.page.request_groups import request_title
from approver_gui.flows.ceremony.page.sent_files import SentFiles
from approver_gui.flows.ceremony.page.state import CeremonyPageState, template_of
from approver_gui.flows.ceremony.page.status import NextAction, PageFacts, PageStatus
from approver_gui.flows.ceremony.reviews.requests import ReviewRequests
from approver_gui.flows.ceremony.reviews.store import StoredRequest
from approver_gui.text import Sentence, say
from approver_gui.tokens.rejection import RejectionFile

_COMES_FIRST = (NextAction.SEND, NextAction.SAVE_RESULT, NextAction.SAVE_RECEIPT)


@dataclass(frozen=True, slots=True)
class RejectedOperation:
    """An unexecuted operation with verified rejections. In a batch, it is one file."""

    operation_id: str
    title: Sentence
    rejections: tuple[RejectionFile, ...]
    source: Ceremony | StoredRequest  # its latest token, or its request while that is shown
    is_open: bool  # whether it has a live token or an open request to withdraw
    is_correctable: bool  # whether it signs a file that the user can choose again
    batch_names: frozenset[str] = frozenset()  # of the files that were sent together

    @property
    def reason(self) -> str:
        source = self.source
        return (source.sheet.sheet if isinstance(source, Ceremony) else source.sheet).reason

    @property
    def is_renewed(self) -> bool:
        """Whether it has a token, and only its request or an earlier token was rejected."""
        if not isinstance(self.source, Ceremony):
            return False
        digest = sha256(self.source.token.approval_data).digest()
        return all(file.rejection.token != digest for file in self.rejections)

    def template(self, reviews: ReviewRequests, session: LoggedIn) -> SignPayload:
        """Return the signing operation, for its key and options. This reads a stored file."""
        if isinstance(self.source, Ceremony):
            operation = self.source.operation
        else:
            operation = reviews.operation(self.source, session)
        if not isinstance(operation, SignPayload):
            raise TypeError("only a file can be corrected")
        return operation


def rejected_operations(
    state: CeremonyPageState, facts: PageFacts, sent: SentFiles
) -> list[RejectedOperation]:
    """Return the selection's rejected operations, beginning with those that are open."""
    if not isinstance(facts.session, LoggedIn):
        return []
    if facts.requests:
        rejected = [_of_request(it, facts) for it in facts.requests.requests if it.rejections]
    else:
        tokens = (_of_token(it, facts) for it in _unused_tokens(state, sent))
        rejected = sorted((it for it in tokens if it.rejections), key=lambda it: not it.is_open)
    names = _batch_names(state, facts) if rejected else frozenset()
    return [replace(it, batch_names=names) for it in rejected]


def _batch_names(state: CeremonyPageState, facts: PageFacts) -> frozenset[str]:
    """Return the names of the files that were sent together with the selection."""
    batch = state.batch or state.batch_of(state.chosen)
    names = {item.operation.payload.name for item in batch.items} if batch else set()
    group = facts.requests or facts.open_requests
    payloads = (stored.sheet.payload for stored in group.requests) if group else ()
    return frozenset({*names, *(payload.name for payload in payloads if payload)})


def _of_request(stored: StoredRequest, facts: PageFacts) -> RejectedOperation:
    payload = stored.sheet.payload
    is_file = payload is not None and title_in_name(payload.name) is None
    return RejectedOperation(
        stored.operation_id,
        request_title(stored),
        stored.rejections,
        stored,
        is_open=True,
        is_correctable=is_file and facts.now < stored.sheet.valid_until,  # Its file is deleted.
    )


def _unused_tokens(state: CeremonyPageState, sent: SentFiles) -> Iterator[Ceremony]:
    """Yield the latest tokens that are live, or void and not followed by another operation."""
    batch = state.batch
    latest = batch.among(state.all_executions) if batch else dict(enumerate(state.shown))
    for at, token in latest.items():
        if not isinstance(token, Ceremony) or (batch and batch.items[at].is_superseded):
            continue
        is_void = isinstance(token.stage, TokenUnusable)
        if token.is_live or (is_void and not sent.is_replaced(token)):
            yield token


def _of_token(token: Ceremony, facts: PageFacts) -> RejectedOperation:
    requests = facts.open_requests.requests if facts.open_requests else ()
    own = [stored for stored in requests if stored.operation_id == token.operation_id]
    rejections = [
        *token.verified_rejections,
        *(it for stored in own for it in stored.rejections),
    ]
    for note in () if token.is_live else facts.notes:
        if note.verified_rejection and token.operation_id in note.rejected_ids:
            rejections.append(note.verified_rejection)
    return RejectedOperation(
        token.operation_id,
        token.operation.title(),
        tuple(dict.fromkeys(rejections)),
        token,
        is_open=token.is_live or bool(own),
        is_correctable=template_of(token.operation) is not None,
    )


def led_by_rejection(
    status: PageStatus, rejected: list[RejectedOperation], state: CeremonyPageState
) -> PageStatus:
    """Put the rejections in the headline, and suggest to correct or withdraw the first."""
    if not rejected or state.chosen in {state.acting, *state.stepping}:
        return status
    first = rejected[0]
    status = replace(status, can_correct=first.is_correctable, can_withdraw=first.is_open)
    is_collecting = any(isinstance(it, Ceremony) and it.is_live for it in state.shown)
    if status.next_action in _COMES_FIRST or (is_collecting and not first.is_open):
        return status
    if first.is_correctable:
        status = replace(status, next_action=NextAction.CORRECT)
    elif first.is_open:
        status = replace(status, next_action=NextAction.WITHDRAW)
    if state.shown and not is_collecting:  # The headline says how the token ended.
        return status
    if state.has_files:  # A batch's headline already counts its rejected files.
        return replace(status, detail=None, is_rejected=True)
    names = {file.rejection.username.lower() for it in rejected for file in it.rejections}
    headline = say("Rejected by {names}").format(names=", ".join(sorted(names)))
    detail = status.headline
    if status.detail and first.is_renewed:  # The approvers still need the new token.
        detail = status.detail
    return replace(status, headline=headline, detail=detail, is_rejected=True)


def withdraw(
    flow: CoordinatorFlow, reviews: ReviewRequests, operation_id: str, *, is_corrected: bool
) -> None:
    """Cancel an operation's tokens and withdraw its request. Raises if it has been executed.

    A corrected operation also leaves the list, so that it cannot be repeated by mistake.
    """

    def tokens() -> list[Ceremony]:
        ceremonies = flow.session.require_login().ceremonies
        return [it for it in ceremonies if it.operation_id == operation_id]

    while live := [it for it in tokens() if it.is_live]:  # One ends a whole transaction.
        flow.forget(live[0].id)
    reviews.withdraw(reviews.store.of_operation(operation_id))
    if is_corrected and all(isinstance(it.stage, TokenUnusable) for it in tokens()):
        for token in tokens():
            flow.forget(token.id, is_corrected=True)
    flow.refresh_rejections()  # It also marks the tokens that the request's notice names.


def without_corrected(state: CeremonyPageState, operation_id: str) -> CeremonyPageState:
    """Return the state in which no batch requests a corrected operation again."""
    batches = []
    for batch in state.batches:
        members = batch.among(state.all_executions).items()
        places = [
            at
            for at, it in members
            if isinstance(it, Ceremony) and it.operation_id == operation_id
            if it.is_live or isinstance(it.stage, TokenUnusable)
        ]
        items = tuple(
            replace(item, is_superseded=True) if at in places else item
            for at, item in enumerate(batch.items)
        )
        if len(places) < len(items):
            batches.append(replace(batch, items=items))
    return replace(state, batches=tuple(batches))
