# SPDX-License-Identifier: Apache-2.0
"""Assign the files that approvers return to requests, ceremonies and operations.

1. A file is assigned by its content, regardless of its name or where it was added.

2. Every verified rejection is recorded first, even if its token has expired or its request is
   closed.

3. A reply that cannot be read is named. Other files in a folder, such as approvals of earlier
   tokens and the settings of other programs, are only listed as unrelated.

4. A bare signature or a JSON entry belongs to the token that a roster key signed. If its key is
   unknown, it is kept in case the key is added. In a folder, an unusable one is reported only
   if it is evidently meant as an approval.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import NamedTuple

from approver_gui.errors import TokenFileError
from approver_gui.flows.ceremony._loose_signatures import (
    ceremonies_signed,
    covers_token_file,
    has_known_key,
    is_meant_as_approval,
    names_user,
)
from approver_gui.flows.ceremony.ceremony import Ceremony
from approver_gui.flows.ceremony.coordinator import CoordinateFlow
from approver_gui.flows.ceremony.final_check import is_named_like_rejection
from approver_gui.flows.ceremony.rejection_store import RejectionOutcome, RejectionStore
from approver_gui.flows.ceremony.request_replies import (
    ReviewerStatus,
    parse_reply,
    replied_digest,
    review_status,
)
from approver_gui.flows.ceremony.request_store import StoredRequest
from approver_gui.flows.ceremony.review_requests import AddedReplies, NamedFile, ReviewRequests
from approver_gui.flows.exchange._returned import signature_damage
from approver_gui.keys._loose_files import read_signatures
from approver_gui.keys._rejection_signers import attributed, unverified_cause, unverified_words
from approver_gui.keys.roster import Roster
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say
from approver_gui.tokens.approval_count import ApprovalCount
from approver_gui.tokens.codec import parse, service_digest
from approver_gui.tokens.file_matching import is_token_like, token_of
from approver_gui.tokens.operation_file import dump, is_sheet, parse_operation
from approver_gui.tokens.policy import is_policy
from approver_gui.tokens.rejection import RejectionFile, is_rejection, parse_rejection
from approver_gui.tokens.request_file import REQUEST_ENDING, ReviewRequest, is_request

_REPLY_ENDINGS = (REQUEST_ENDING, ".rejected.json")


class ReturnedFile(NamedTuple):
    """A file with untrusted content, and how it was received."""

    name: str
    data: bytes
    # ID of the ceremony, batch or request that it was added to. A ceremony reports the files
    # that belong nowhere else.
    target: str = ""
    is_found: bool = True  # found in a folder rather than selected by the user


class CountedFiles(NamedTuple):
    """The files that were added to one ceremony, and its approvals before and after."""

    names: tuple[str, ...]
    before: ApprovalCount
    after: ApprovalCount


class AddedReply(NamedTuple):
    """A reply to an open request, and the approvers whose status it changed."""

    file: ReturnedFile
    request: StoredRequest
    changed: tuple[ReviewerStatus, ...]
    warning: Sentence | None


class FileNotice(NamedTuple):
    """A message about a file that was not added to a ceremony or an open request."""

    file: ReturnedFile
    verdict: Verdict
    words: Sentence


@dataclass(frozen=True, slots=True)
class Delivery:
    """The result of adding returned files."""

    counted: dict[str, CountedFiles] = field(default_factory=dict)  # by ceremony ID
    replies: list[AddedReply] = field(default_factory=list)
    notices: list[FileNotice] = field(default_factory=list)
    unrelated: list[ReturnedFile] = field(default_factory=list)


def add_returned(
    flow: CoordinateFlow, files: Iterable[ReturnedFile], reviews: ReviewRequests | None = None
) -> Delivery:
    """Add each file to the request, ceremony or operation that it belongs to.

    Without ``reviews``, a reply is added only if its request has an active ceremony.
    """
    flow.tick()
    router = _FileRouter(flow, reviews)
    for file in files:
        router.route(file)
    # A returned drive still has the unsigned files. They are reported if there is no reply.
    for ceremony_id, added in {**router.unsigned, **router.signed}.items():
        flow.tick()
        before = flow.require_login().ceremony(ceremony_id)
        if before.is_live or not all(file.is_found for file in added):
            after = flow.add(ceremony_id, (file[:2] for file in added)).ceremony(ceremony_id)
            names = tuple(file.name for file in added)
            router.delivery.counted[ceremony_id] = CountedFiles(
                names, before.tally, after.tally
            )
    flow.refresh_rejections()
    return router.delivery


class _FileRouter:
    """Stores replies and rejections at once, and groups the other files by ceremony ID."""

    def __init__(self, flow: CoordinateFlow, reviews: ReviewRequests | None) -> None:
        self._rejections, self._reviews = flow.rejections, reviews
        self._state, self._signatures = flow.require_login(), flow.recent_signatures
        self._live = self._state.live()
        self._ceremonies = {ceremony.id: ceremony for ceremony in self._state.ceremonies}
        self._reviewed = {c.review.request.digest: c for c in self._live if c.review}
        self.delivery = Delivery()
        self.signed: dict[str, list[ReturnedFile]] = defaultdict(list)
        self.unsigned: dict[str, list[ReturnedFile]] = defaultdict(list)

    @cached_property
    def _requests(self) -> dict[bytes, StoredRequest]:
        listed = self._reviews.open_requests(self._state.face).requests if self._reviews else ()
        return {stored.request.digest: stored for stored in listed}

    def route(self, file: ReturnedFile) -> None:
        delivery, roster = self.delivery, self._state.roster
        reply, target = parse_reply(file.data), self._ceremonies.get(file.target)
        if read_signatures(file.data) and not is_named_like_rejection(file.name):
            self._route_signature(file, target)
            return
        if self._takes_damaged_signature(file):
            return
        if reply and self._reviews and (stored := self._requests.get(replied_digest(reply))):
            delivery.replies.append(_add_reply(self._reviews, stored, file, roster))
            return
        outcome = RejectionOutcome.UNRELATED
        if isinstance(reply, RejectionFile):
            outcome = self._rejections.add_returned(reply, roster)
        ceremony = self._reviewed.get(replied_digest(reply)) if reply else None
        ceremony = ceremony or _ceremony_of(file, self._live, target)
        if reply is None and is_named_like_rejection(file.name):
            delivery.notices.append(FileNotice(file, Verdict.DOUBT, DAMAGED_REPLY))
        elif (
            target is None and (ceremony or not file.is_found) and (why := _parse_problem(file))
        ):
            # The files of a batch have no single ceremony that could report a damaged one.
            delivery.notices.append(FileNotice(file, Verdict.DOUBT, why))
        elif ceremony:
            is_own = file.is_found and _is_handed_out(ceremony, file.data)
            (self.unsigned if is_own else self.signed)[ceremony.id].append(file)
        elif isinstance(reply, RejectionFile) and outcome is not RejectionOutcome.UNRELATED:
            if outcome is not RejectionOutcome.KNOWN or not file.is_found:
                delivery.notices.append(_rejection_notice(file, reply, outcome, roster))
        elif target and not file.is_found:
            self.signed[target.id].append(file)
        elif is_damaged_reply(file.name, file.data):
            delivery.notices.append(FileNotice(file, Verdict.DOUBT, DAMAGED_REPLY))
        elif not (file.is_found and isinstance(reply, ReviewRequest)):
            delivery.unrelated.append(file)

    def _route_signature(self, file: ReturnedFile, target: Ceremony | None) -> None:
        roster, live = self._state.roster, self._live
        if ceremonies := ceremonies_signed(file.data, live, roster):
            if covers_token_file(file.data, ceremonies[0], roster):
                self.delivery.notices.append(FileNotice(file, Verdict.DOUBT, _WHOLE_FILE))
                return
            self._signatures.keep(file[:2])
            for ceremony in ceremonies:
                self.signed[ceremony.id].append(file)
            return
        is_known = bool(live) and has_known_key(file.data, live[0].token, roster)
        is_named = names_user(file[:2], roster)
        if not is_known:
            self._signatures.keep(file[:2])
        if target and not file.is_found and (is_known or is_named):
            self.signed[target.id].append(file)  # The count explains the problem.
        elif live and not is_known and (is_named or self._is_meant(file)):
            self.delivery.notices.append(FileNotice(file, Verdict.DOUBT, KEY_NOT_IN_ROSTER))
        elif is_known or not file.is_found or is_token_like(file.name, file.data):
            # Any other file may be a signature that the cluster made, or random data.
            self.delivery.unrelated.append(file)

    def _takes_damaged_signature(self, file: ReturnedFile) -> bool:
        """Report or ignore a file that resembles a signature. Returns False for other files."""
        damage = signature_damage(file.data)
        if not damage or file.name.lower().endswith((*_REPLY_ENDINGS, ".sheet.json")):
            return False
        if not self._is_meant(file):
            return not is_token_like(file.name, file.data)
        self.delivery.notices.append(FileNotice(file, Verdict.DOUBT, damage))
        return True

    def _is_meant(self, file: ReturnedFile) -> bool:
        return not file.is_found or (
            bool(self._live) and is_meant_as_approval(file[:2], self._live, self._state.roster)
        )


def _add_reply(
    reviews: ReviewRequests, stored: StoredRequest, file: ReturnedFile, roster: Roster
) -> AddedReply:
    before = review_status(reviews.store.find(stored.request), roster).reviewers
    added = reviews.add_replies([stored], [file[:2]], roster)
    after = review_status(added.requests[0], roster).reviewers
    known = {(row.voter.name, row.state) for row in before}
    changed = tuple(row for row in after if (row.voter.name, row.state) not in known)
    return AddedReply(file, stored, changed, added.warning)


def _ceremony_of(
    file: ReturnedFile, live: Sequence[Ceremony], target: Ceremony | None
) -> Ceremony | None:
    """Return the active ceremony whose token a file refers to, or None if there is none."""
    if target and not file.is_found and not is_sheet(file.data):
        digest = service_digest(file.data) if len(live) > 1 else None
        return next((ceremony for ceremony in live if ceremony.token.digest == digest), None)
    ordered = sorted(live, key=lambda ceremony: ceremony is not target)
    token = token_of([ceremony.token for ceremony in ordered], file.name, file.data)
    return next((ceremony for ceremony in ordered if ceremony.token is token), None)


def _is_handed_out(ceremony: Ceremony, data: bytes) -> bool:
    """Return whether a file is the ceremony's own unsigned token or sheet."""
    sheet = ceremony.sheet and dump(replace(ceremony.sheet, signatures=()))
    return data in (ceremony.original, sheet)


def _parse_problem(file: ReturnedFile) -> Sentence | None:
    """Return why a token, sheet or rejection cannot be parsed, or None for any other file."""
    data = file.data
    try:
        if is_rejection(data):
            parse_rejection(data)
        elif is_token_like(file.name, data) and not is_request(data):
            parse_operation(data) if is_sheet(data) and not is_policy(data) else parse(data)
    except TokenFileError as error:
        return Sentence("{detail} {hint}").put(detail=error.detail, hint=error.hint)
    return None


def is_damaged_reply(name: str, untrusted: bytes) -> bool:
    """Return whether a file looks like an acceptance or a rejection but cannot be parsed."""
    is_named = name.lower().endswith(_REPLY_ENDINGS)
    is_reply = is_named or is_rejection(untrusted) or is_request(untrusted)
    return is_reply and parse_reply(untrusted) is None


def _rejection_notice(
    file: ReturnedFile, rejection: RejectionFile, outcome: RejectionOutcome, roster: Roster
) -> FileNotice:
    message = say("{name} rejected an earlier token or request: {reason}")
    if outcome is RejectionOutcome.UNVERIFIED:
        words = unverified_words(rejection, unverified_cause(roster.members))
        return FileNotice(file, Verdict.DOUBT, words)
    facts = (attributed(rejection, roster.members) or rejection).rejection
    return FileNotice(
        file, Verdict.DOUBT, message.put(name=facts.username, reason=facts.reason)
    )


DAMAGED_REPLY = say("The reply is damaged and was ignored. It may be a rejection.")
KEY_NOT_IN_ROSTER = say(
    "This signature does not count, because no key in the roster made it. Add the signer's"
    " public key, or ask them to sign again with their registered key."
)
_WHOLE_FILE = say(
    "This signature does not count, because it covers the whole token file. Ask the approver to"
    " sign the digest in that file with openssl pkeyutl, not openssl dgst."
)


# --- Without an active ceremony ---


def add_replies(
    reviews: ReviewRequests,
    requests: Sequence[StoredRequest],
    files: Iterable[NamedFile],
    roster: Roster,
) -> AddedReplies:
    """Store the replies to these requests, and record all other rejections."""
    added = reviews.add_replies(requests, files, roster)
    unverified = record_rejections(reviews.rejections, added.others, roster)
    return replace(added, unverified=(*added.unverified, *unverified))


def record_rejections(
    store: RejectionStore, files: Iterable[NamedFile], roster: Roster
) -> tuple[str, ...]:
    """Record the rejections among untrusted files. Returns the names of the unverified ones."""
    unverified = []
    for name, data in files:
        with suppress(TokenFileError):
            outcome = is_rejection(data) and store.add_returned(parse_rejection(data), roster)
            if outcome is RejectionOutcome.UNVERIFIED:
                unverified.append(name)
    return tuple(unverified)
