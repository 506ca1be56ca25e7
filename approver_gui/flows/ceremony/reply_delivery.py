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

5. A private key is never added or stored. In a folder, it is reported only if it is evidently a
   colleague's.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import NamedTuple

from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.loose_signatures import (
    ceremonies_signed,
    covers_token_file,
    has_known_key,
    is_key_of_colleague,
    is_meant_as_approval,
    names_user,
)
from approver_gui.flows.ceremony.model import Ceremony
from approver_gui.flows.ceremony.rejections.store import RejectionOutcome, RejectionStore
from approver_gui.flows.ceremony.reviews.replies import (
    Reply,
    ReviewerStatus,
    parse_reply,
    replied_digest,
    review_status,
)
from approver_gui.flows.ceremony.reviews.requests import AddedReplies, NamedFile, ReviewRequests
from approver_gui.flows.ceremony.reviews.store import StoredRequest
from approver_gui.flows.exchange.parsed_files import (
    LooseSignatures,
    MisplacedKey,
    ParsedFile,
    Unreadable,
)
from approver_gui.flows.exchange.reply_checks import signature_damage
from approver_gui.journal import JournalEvent
from approver_gui.keys.team.roster import Roster
from approver_gui.keys.team.signers import (
    attributed_to_signer,
    unverified_cause,
    unverified_message,
)
from approver_gui.signing.checks import Verdict
from approver_gui.signing.token_file import ServiceToken
from approver_gui.text import Sentence, joined, say
from approver_gui.tokens.approval_count import PRIVATE_KEY_ADVICE, ApprovalCount
from approver_gui.tokens.documents import EnvelopeKind, envelope_kind, read_document
from approver_gui.tokens.file_matching import is_token_like, matching_token
from approver_gui.tokens.operation_file import dump
from approver_gui.tokens.rejection import RejectionFile, is_named_like_rejection
from approver_gui.tokens.request_file import ReviewRequest

_REPLY_NAME = re.compile(r"\.(request|rejected(-\d+)?)\.json$", re.IGNORECASE)
_REPLY_KINDS = (EnvelopeKind.REQUEST, EnvelopeKind.REJECTION)


@dataclass(frozen=True)
class ReturnedFile(ParsedFile):
    """A file with untrusted content, and how it was received."""

    # ID of the ceremony, batch or request that it was added to. A ceremony reports the files
    # that belong nowhere else.
    target: str = ""
    is_found: bool = True  # found in a folder rather than selected by the user

    @property
    def reply(self) -> Reply | None:
        return self.content if isinstance(self.content, ReviewRequest | RejectionFile) else None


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
    message: Sentence


@dataclass(frozen=True, slots=True)
class Delivery:
    """The result of adding returned files."""

    counted: dict[str, CountedFiles] = field(default_factory=dict)  # by ceremony ID
    replies: list[AddedReply] = field(default_factory=list)
    notices: list[FileNotice] = field(default_factory=list)
    unrelated: list[ReturnedFile] = field(default_factory=list)


def add_returned(
    flow: CoordinatorFlow,
    files: Iterable[ReturnedFile],
    reviews: ReviewRequests | None = None,
    *,
    delivery: Delivery | None = None,
) -> Delivery:
    """Add each file to the request, ceremony or operation that it belongs to.

    Without ``reviews``, a reply is added only if its request has an active ceremony. If
    ``delivery`` is given, the results are added to it, so that an error does not lose them.
    """
    flow.tick()
    router = _FileRouter(flow, reviews, delivery or Delivery())
    for file in files:
        router.route(file)
    for ceremony_id, ceremony_files in router.files_by_ceremony().items():
        counted = _add_to_ceremony(flow, ceremony_id, ceremony_files)
        if counted:
            router.delivery.counted[ceremony_id] = counted
    flow.refresh_rejections()
    return router.delivery


class _FileRouter:
    """Stores replies and rejections at once, and groups the other files by ceremony ID."""

    def __init__(
        self, flow: CoordinatorFlow, reviews: ReviewRequests | None, delivery: Delivery
    ) -> None:
        self._journal = flow.session.journal
        self._rejections = flow.rejections
        self._reviews = reviews
        self._state = flow.session.require_login()
        self._recent_signatures = flow.recent_signatures
        self._roster = self._state.roster
        self._live = self._state.live()
        self._ceremonies = {ceremony.id: ceremony for ceremony in self._state.ceremonies}
        self._live_by_request = {
            ceremony.review.request.digest: ceremony
            for ceremony in self._live
            if ceremony.review
        }
        self._signed: dict[str, list[ReturnedFile]] = defaultdict(list)
        self._unsigned: dict[str, list[ReturnedFile]] = defaultdict(list)
        self.delivery = delivery

    def route(self, file: ReturnedFile) -> None:
        """Assign a file to a request or a ceremony, or else report or ignore it."""
        target = self._ceremonies.get(file.target)
        match file.content:
            case LooseSignatures() if not is_named_like_rejection(file.name):
                self._route_signature(file, target)
            case MisplacedKey() if not is_named_like_rejection(file.name):
                self._route_private_key(file)
            case Unreadable() if damage := _signature_problem(file):
                self._route_damaged_signature(file, target, damage)
            case _:
                self._route_document(file, target)

    def files_by_ceremony(self) -> dict[str, list[ReturnedFile]]:
        """Return the files to add to each ceremony, by its ID.

        A returned drive still contains the unsigned files. They are added, and thus reported,
        only if the ceremony received nothing else.
        """
        return self._unsigned | self._signed

    # --- Bare signatures and JSON entries ---

    def _route_signature(self, file: ReturnedFile, target: Ceremony | None) -> None:
        ceremonies = ceremonies_signed(file, self._live, self._roster)
        if not ceremonies:
            self._route_unmatched_signature(file, target)
        elif covers_token_file(file, ceremonies[0], self._roster):
            self._warn(file, _WHOLE_FILE)
        else:
            self._recent_signatures.keep(file)
            for ceremony in ceremonies:
                self._signed[ceremony.id].append(file)

    def _route_unmatched_signature(self, file: ReturnedFile, target: Ceremony | None) -> None:
        """Route a signature that no roster key made for an active token."""
        live = self._live
        is_key_known = bool(live) and has_known_key(file, live[0].token, self._roster)
        is_user_named = names_user(file, self._roster)
        has_known_signer = is_key_known or is_user_named
        may_lack_roster_key = bool(live) and not is_key_known
        if not is_key_known:
            self._recent_signatures.keep(file)
        if target and not file.is_found and has_known_signer:
            self._signed[target.id].append(file)  # The count explains the problem.
        elif may_lack_roster_key and (is_user_named or self._is_meant_as_approval(file)):
            self._warn(file, KEY_NOT_IN_ROSTER)
        elif is_key_known or not file.is_found or is_token_like(file.name, file.data):
            # Any other file may be a signature that the cluster made, or random data.
            self.delivery.unrelated.append(file)

    def _route_damaged_signature(
        self, file: ReturnedFile, target: Ceremony | None, damage: Sentence
    ) -> None:
        """Report a damaged approval. Any other file is ignored, unless it may be a token."""
        if self._is_meant_as_approval(file):
            self._warn(file, damage)
        elif is_token_like(file.name, file.data):
            self._route_document(file, target)

    def _is_meant_as_approval(self, file: ReturnedFile) -> bool:
        if not file.is_found:
            return True
        if not self._live:
            return False
        return is_meant_as_approval(file, self._live, self._roster)

    # --- Private keys ---

    def _route_private_key(self, file: ReturnedFile) -> None:
        if not file.is_found or is_key_of_colleague(
            file, self._live, self._roster, self._own_names
        ):
            self._warn(file, PRIVATE_KEY_ADVICE)
        elif is_token_like(file.name, file.data):
            self.delivery.unrelated.append(file)

    @cached_property
    def _own_names(self) -> set[str]:
        """The logged-in person's users, and those whose keys this computer has stored."""
        members = self._roster.members
        name = self._state.user.username.lower()
        persons = {it.person for it in members if it.username == name and it.person}
        added = self._journal.find(
            JournalEvent.KEY_CREATED, JournalEvent.KEY_IMPORTED, JournalEvent.KEY_RESTORED
        )
        fingerprints = {entry.text("fingerprint") for entry in added}
        return {name} | {
            it.username
            for it in members
            if it.person in persons or (it.key and it.key.fingerprint().hex() in fingerprints)
        }

    # --- Replies, tokens and sheets ---

    def _route_document(self, file: ReturnedFile, target: Ceremony | None) -> None:
        """Route a file that is not a bare signature. A rejection is recorded first."""
        reply = file.reply
        request = self._open_requests.get(replied_digest(reply)) if reply else None
        if request and self._reviews:
            added = _add_reply(self._reviews, request, file, self._roster)
            self.delivery.replies.append(added)
            return
        outcome = RejectionOutcome.UNRELATED
        if isinstance(reply, RejectionFile):
            outcome = self._rejections.add_returned(reply, self._roster)
        ceremony = self._ceremony_of(file, reply, target)
        if problem := _document_problem(file, reply, ceremony, target):
            self._warn(file, problem)
        elif ceremony:
            self._assign(file, ceremony)
        elif isinstance(reply, RejectionFile) and outcome is not RejectionOutcome.UNRELATED:
            self._report_earlier_rejection(file, reply, outcome)
        else:
            self._route_unmatched_document(file, reply, target)

    @cached_property
    def _open_requests(self) -> dict[bytes, StoredRequest]:
        """The cluster's open review requests, by digest."""
        if self._reviews is None:
            return {}
        requests = self._reviews.open_requests(self._state.known_cluster).requests
        return {stored.request.digest: stored for stored in requests}

    def _ceremony_of(
        self, file: ReturnedFile, reply: Reply | None, target: Ceremony | None
    ) -> Ceremony | None:
        """Return the active ceremony whose request or token a file refers to, if any."""
        if reply and (ceremony := self._live_by_request.get(replied_digest(reply))):
            return ceremony
        return _ceremony_by_token(file, self._live, target)

    def _assign(self, file: ReturnedFile, ceremony: Ceremony) -> None:
        if file.is_found and _is_handed_out(ceremony, file.data):
            self._unsigned[ceremony.id].append(file)
        else:
            self._signed[ceremony.id].append(file)

    def _report_earlier_rejection(
        self, file: ReturnedFile, rejection: RejectionFile, outcome: RejectionOutcome
    ) -> None:
        """Report a rejection that has no active ceremony, unless it is merely found again."""
        members = self._roster.members
        if outcome is RejectionOutcome.UNVERIFIED:
            self._warn(file, unverified_message(rejection, unverified_cause(members)))
        elif outcome is not RejectionOutcome.KNOWN or not file.is_found:
            facts = (attributed_to_signer(rejection, members) or rejection).rejection
            message = say("{name} rejected an earlier token or request: {reason}")
            self._warn(file, message.format(name=facts.username, reason=facts.reason))

    def _route_unmatched_document(
        self, file: ReturnedFile, reply: Reply | None, target: Ceremony | None
    ) -> None:
        """Route a file that was not matched to an open request or an active ceremony."""
        is_leftover_request = file.is_found and isinstance(reply, ReviewRequest)
        if target and not file.is_found:
            self._signed[target.id].append(file)  # The count explains any problem.
        elif is_damaged_reply(file.name, file.data):
            self._warn(file, DAMAGED_REPLY)
        elif not is_leftover_request:
            self.delivery.unrelated.append(file)

    def _warn(self, file: ReturnedFile, message: Sentence) -> None:
        self.delivery.notices.append(FileNotice(file, Verdict.DOUBT, message))


def _add_to_ceremony(
    flow: CoordinatorFlow, ceremony_id: str, files: Sequence[ReturnedFile]
) -> CountedFiles | None:
    """Add files to a ceremony, and return its approvals before and after.

    Returns None if the ceremony has ended and the user selected none of the files.
    """
    flow.tick()
    before = flow.session.require_login().ceremony(ceremony_id)
    if not before.is_live and all(file.is_found for file in files):
        return None
    state = flow.add_parsed(ceremony_id, files)
    after = state.ceremony(ceremony_id)
    names = tuple(file.name for file in files)
    return CountedFiles(names, before.tally, after.tally)


def _signature_problem(file: ReturnedFile) -> Sentence | None:
    """Return the damage to a file that resembles a signature, or None for any other file."""
    if _REPLY_NAME.search(file.name) or file.name.lower().endswith(".sheet.json"):
        return None
    return signature_damage(file.data)


def _add_reply(
    reviews: ReviewRequests, stored: StoredRequest, file: ReturnedFile, roster: Roster
) -> AddedReply:
    """Store a reply to an open request, and list the approvers whose status it changed."""
    before = review_status(reviews.store.find(stored.request), roster).reviewers
    added = reviews.add_replies([stored], [(file.name, file.data)], roster)
    after = review_status(added.requests[0], roster).reviewers
    known = {(row.voter.name, row.state) for row in before}
    changed = tuple(row for row in after if (row.voter.name, row.state) not in known)
    return AddedReply(file, stored, changed, added.warning)


def _ceremony_by_token(
    file: ReturnedFile, live: Sequence[Ceremony], target: Ceremony | None
) -> Ceremony | None:
    """Return the active ceremony whose token a file refers to, or None if there is none."""
    if target and not file.is_found and not envelope_kind(file.data):
        content = file.content
        digest = content.digest if isinstance(content, ServiceToken) and len(live) > 1 else None
        return next((ceremony for ceremony in live if ceremony.token.digest == digest), None)
    target_first = sorted(live, key=lambda ceremony: ceremony is not target)
    token = matching_token([ceremony.token for ceremony in target_first], file.name, file.data)
    return next((ceremony for ceremony in target_first if ceremony.token is token), None)


def _document_problem(
    file: ReturnedFile, reply: Reply | None, ceremony: Ceremony | None, target: Ceremony | None
) -> Sentence | None:
    """Return the damage to a file if no ceremony's count would report it, or else None."""
    if reply is None and is_named_like_rejection(file.name):
        return DAMAGED_REPLY
    # The files of a batch have no single ceremony that could report a damaged one.
    if target is None and (ceremony or not file.is_found):
        return _parse_problem(file)
    return None


def _parse_problem(file: ReturnedFile) -> Sentence | None:
    """Return why a token, sheet or rejection cannot be parsed, or None for any other file."""
    if not isinstance(file.content, Unreadable):
        return None
    kind = envelope_kind(file.data)
    is_exchanged = kind is EnvelopeKind.REJECTION or is_token_like(file.name, file.data)
    if is_exchanged and kind is not EnvelopeKind.REQUEST:
        error = file.content.error
        return joined(error.detail, error.hint)
    return None


def _is_handed_out(ceremony: Ceremony, data: bytes) -> bool:
    """Return whether a file is the ceremony's own unsigned token or sheet."""
    if data == ceremony.original:
        return True
    unsigned_sheet = replace(ceremony.sheet, signatures=())
    return data == dump(unsigned_sheet)


def is_damaged_reply(name: str, untrusted: bytes) -> bool:
    """Return whether a file looks like an acceptance or a rejection but cannot be parsed."""
    is_named = _REPLY_NAME.search(name) is not None
    is_reply = is_named or envelope_kind(untrusted) in _REPLY_KINDS
    return is_reply and parse_reply(untrusted) is None


DAMAGED_REPLY = say("The reply is damaged and was ignored. It may be a rejection.")
KEY_NOT_IN_ROSTER = say(
    "This signature does not count, because no key in the roster made it. Ask the signer which"
    " key they used. Add it only after you compare its words with them."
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
        if isinstance(file := read_document(data), RejectionFile):
            outcome = store.add_returned(file, roster)
            if outcome is RejectionOutcome.UNVERIFIED:
                unverified.append(name)
    return tuple(unverified)
