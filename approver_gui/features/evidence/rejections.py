# SPDX-License-Identifier: Apache-2.0
"""Rejections, and rejected or withdrawn requests, as the history and reports describe them.

Everything here is read from the coordinator's record of an operation.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from math import inf

from approver_gui.flows.ceremony.record import (
    ID_DIGITS,
    CoordinatorRecord,
    RecordedRejection,
    RecordedRequest,
)
from approver_gui.journal import Entry, JournalEvent
from approver_gui.text import Sentence, say, verbatim

# The journal's wording for a folder in which no rejection was seen.
_UNREAD_FOLDER = " not read. It may contain a rejection."  # a silent or crowded one


@dataclass(frozen=True, slots=True)
class PastRejection:
    """A rejection, in relation to one ceremony or request."""

    recorded: RecordedRejection
    file: Sentence  # the request or token that was rejected
    applies: bool  # false if the rejection had ended before the ceremony did

    @property
    def summary(self) -> str:
        """The user and the reason, in the form that journal entries use. Untrusted text."""
        return f"{self.recorded.username}: {self.recorded.reason}"

    @property
    def state(self) -> str:
        """The value for JSON output: ``standing``, ``overridden`` or ``approved``."""
        if self.recorded.overridden:
            return "overridden"
        return "approved" if self.recorded.approved else "standing"

    def message(self) -> Sentence:
        ended = self.recorded.overridden or self.recorded.approved
        ceremony_id = ended.text("ceremony") if ended else ""
        return _STATES[self.state].format(name=self.recorded.username, id=ceremony_id)


_STATES = {
    "standing": say("The rejection still applies to this operation."),
    "overridden": say("The rejection was overridden with a reason in ceremony {id}."),
    "approved": say("{name} later approved the operation in ceremony {id}."),
}


def ceremony_rejections(
    record: CoordinatorRecord, ceremony_id: str
) -> tuple[PastRejection, ...]:
    """Return the rejections of the requests and tokens that existed when a ceremony ended.

    A rejection that was received after the execution is included. A rejection of a later
    attempt to repeat the operation is not.
    """
    token = record.token(ceremony_id) if record.rejections else None
    if token is None:
        return ()
    end = _position(token.ended)
    created = {request.digest: request.created.position for request in record.requests}
    created |= {other.digest: other.issued.position for other in record.tokens}
    return tuple(
        PastRejection(
            rejection,
            _rejected_file(record, rejection),
            applies=_position(rejection.approved) >= end
            and _position(rejection.overridden) > token.issued.position,
        )
        for rejection in record.rejections
        if created.get(rejection.rejected, rejection.added.position) < end
    )


def unverified_at_execution(entries: Iterable[Entry]) -> list[Sentence]:
    """Return a ceremony's warnings about possible rejections, unless it was refused."""
    steps = [
        it
        for it in entries
        if it.event in (JournalEvent.EXECUTION_BEGUN, JournalEvent.EXECUTION_REFUSED)
    ]
    texts = (text for step in steps[-1:] for text in step.texts("findings"))
    return [verbatim(text) for text in texts if not text.endswith(_UNREAD_FOLDER)]


def _position(entry: Entry | None) -> float:
    return entry.position if entry else inf


def _rejected_file(record: CoordinatorRecord, rejection: RecordedRejection) -> Sentence:
    digest = rejection.rejected
    if any(request.digest == digest for request in record.requests):
        return say("request {id}").format(id=digest[:ID_DIGITS])
    for token in record.tokens:
        if token.digest == digest:
            return say("the token of ceremony {id}").format(id=token.ceremony)
    return say("the request or token with the digest {digest}").format(digest=digest)


@dataclass(frozen=True, slots=True)
class PastRequest:
    """A rejected or withdrawn request, with the record of its operation."""

    request: RecordedRequest
    record: CoordinatorRecord

    @property
    def id(self) -> str:
        return self.request.digest[:ID_DIGITS]

    @property
    def operation(self) -> str:
        """The recorded English description of the operation. Untrusted text."""
        return self.request.created.text("words")

    @property
    def rejections(self) -> tuple[PastRejection, ...]:
        """The rejections of this request and of the operation's other requests and tokens."""
        active = self.record.active_rejections()
        return tuple(
            PastRejection(
                rejection, _rejected_file(self.record, rejection), rejection in active
            )
            for rejection in self.record.rejections
        )

    @property
    def decisions(self) -> list[Entry]:
        """The entries that rejected or withdrew the request, oldest first."""
        request = self.request
        entries = [it.added for it in self.record.rejections if it.rejected == request.digest]
        entries += (it for it in request.replies if it.texts("rejections"))
        entries += [request.withdrawn] if request.withdrawn else []
        return sorted(entries, key=lambda entry: entry.position) or [request.created]

    @property
    def decided_at(self) -> datetime:
        """The time that decides its period: that of the first rejection or the withdrawal."""
        return self.decisions[0].at

    @property
    def is_rejected(self) -> bool:
        digests = {rejection.rejected for rejection in self.record.rejections}
        return bool(self.request.rejections) or self.request.digest in digests

    @property
    def state(self) -> str:
        """The value for JSON output."""
        if not self.request.withdrawn:
            return "request rejected"
        return "request rejected and withdrawn" if self.is_rejected else "request withdrawn"

    @property
    def short(self) -> Sentence:
        return _REQUEST_STATES[self.state][0]

    def message(self) -> Sentence:
        """Describe the request's state, and whether its operation was executed afterwards."""
        since = self.request.created.position
        tokens = [token for token in self.record.tokens if token.issued.position > since]
        executed = [token.ceremony for token in tokens if token.is_executed]
        result = say("{state} The journal has no token for this request.")
        if executed:
            result = say("{state} The operation was executed in ceremony {id}.")
            result = result.format(id=executed[0])
        elif tokens:
            result = say("{state} For the result, see the report on ceremony {id}.")
            result = result.format(id=tokens[-1].ceremony)
        return result.format(state=_REQUEST_STATES[self.state][1])


_REQUEST_STATES = {
    "request rejected": (say("rejected"), say("An approver rejected this request.")),
    "request withdrawn": (say("withdrawn"), say("The request was withdrawn.")),
    "request rejected and withdrawn": (
        say("rejected and withdrawn"),
        say("An approver rejected this request, and it was withdrawn."),
    ),
}


def past_requests(records: Iterable[CoordinatorRecord]) -> tuple[PastRequest, ...]:
    """Return the rejected and the withdrawn requests in the records, oldest first."""
    requests = (
        PastRequest(request, record) for record in records for request in record.requests
    )
    listed = (past for past in requests if past.is_rejected or past.request.withdrawn)
    return tuple(sorted(listed, key=lambda past: past.request.created.position))
