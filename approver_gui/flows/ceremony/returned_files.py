# SPDX-License-Identifier: Apache-2.0
"""Assign the files that approvers return to requests, ceremonies and operations.

1. A file is assigned by its content, regardless of its name or where it was added.

2. Every verified rejection is recorded first, even if its token has expired or its request is
   closed.

3. A reply that cannot be read is named. Other files in a folder, such as approvals of earlier
   tokens and the settings of other programs, are only listed as unrelated.

4. Nothing is executed while a watched folder has unread files.
"""

import os
import re
from collections import defaultdict
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import chain, islice
from pathlib import Path
from typing import NamedTuple

from approver_gui.errors import FileAccessError, RefusedError, TokenFileError
from approver_gui.flows.approving.token_queue import with_batch_folders
from approver_gui.flows.ceremony.ceremony import Ceremony
from approver_gui.flows.ceremony.coordinator import CoordinateFlow
from approver_gui.flows.ceremony.rejection_store import RejectionOutcome, RejectionStore
from approver_gui.flows.ceremony.request_replies import (
    ReviewerStatus,
    parse_reply,
    replied_digest,
    review_status,
)
from approver_gui.flows.ceremony.request_store import StoredRequest
from approver_gui.flows.ceremony.review_requests import AddedReplies, NamedFile, ReviewRequests
from approver_gui.flows.exchange.listing import MAX_NAMES
from approver_gui.flows.exchange.watched_folder import FileKinds, FolderContent, scan_folder
from approver_gui.flows.files import read_file
from approver_gui.keys.roster import Roster
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say
from approver_gui.tokens.approval_count import ApprovalCount
from approver_gui.tokens.codec import parse, service_digest
from approver_gui.tokens.file_matching import MAX_NAMED, is_token_like, token_of
from approver_gui.tokens.operation_file import dump, is_sheet, parse_operation
from approver_gui.tokens.policy import is_policy
from approver_gui.tokens.rejection import (
    MAX_FILE_BYTES,
    RejectionFile,
    is_rejection,
    parse_rejection,
)
from approver_gui.tokens.request_file import REQUEST_ENDING, ReviewRequest, is_request

_REPLY_ENDINGS = (REQUEST_ENDING, ".rejected.json")
_REJECTION_NAME = re.compile(r"\.rejected\b.*\.json$", re.IGNORECASE)
_MOST_SUBFOLDERS, _NEWEST_FOLDERS = 200, 10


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
        self._state = flow.require_login()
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
        if reply and self._reviews and (stored := self._requests.get(replied_digest(reply))):
            delivery.replies.append(_add_reply(self._reviews, stored, file, roster))
            return
        outcome = RejectionOutcome.UNRELATED
        if isinstance(reply, RejectionFile):
            outcome = self._rejections.add_returned(reply, roster)
        ceremony = self._reviewed.get(replied_digest(reply)) if reply else None
        ceremony = ceremony or _ceremony_of(file, self._live, target)
        if reply is None and _REJECTION_NAME.search(file.name):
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
                delivery.notices.append(_rejection_notice(file, reply, outcome))
        elif target and not file.is_found:
            self.signed[target.id].append(file)
        elif is_damaged_reply(file.name, file.data):
            delivery.notices.append(FileNotice(file, Verdict.DOUBT, DAMAGED_REPLY))
        elif not (file.is_found and isinstance(reply, ReviewRequest)):
            delivery.unrelated.append(file)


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
    file: ReturnedFile, rejection: RejectionFile, outcome: RejectionOutcome
) -> FileNotice:
    message = say("{name} rejected an earlier token or request: {reason}")
    if outcome is RejectionOutcome.UNVERIFIED:
        message = say(
            "A rejection claims to be from {name}, but was not signed with a key"
            " registered for that user."
        )
    facts = rejection.rejection
    return FileNotice(
        file, Verdict.DOUBT, message.put(name=facts.username, reason=facts.reason)
    )


DAMAGED_REPLY = say("The reply is damaged and was ignored. It may be a rejection.")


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


def record_rejections_in(
    store: RejectionStore, folders: Sequence[Path], roster: Roster
) -> None:
    """Record the rejections in these folders and in the operations' folders inside them.

    Only the newest of those are read completely, because a drive may have thousands.
    """
    record_named_rejections(store, (), with_batch_folders(folders), roster)
    newest = (with_batch_folders((folder,))[: 1 + _NEWEST_FOLDERS] for folder in folders)
    for folder in dict.fromkeys(chain.from_iterable(newest)):
        scan = scan_folder(FolderContent(folder, wanted=FileKinds.REPLIES), read_all=True)
        record_rejections(store, ((path.name, data) for path, data in scan.fresh), roster)


def record_named_rejections(
    store: RejectionStore, watched: Iterable[Path], others: Iterable[Path], roster: Roster
) -> tuple[Path, ...]:
    """Record the files that are named like a rejection, and return the unreadable ones.

    This finds rejections in places that are not watched: in the direct subfolders of
    ``watched``, and in ``others``, such as the folder of the request or token.
    """
    folders, damaged = dict.fromkeys((*(watched := tuple(watched)), *others)), []
    for folder in watched:
        inner = (folder / name for name in _names_in(folder))
        folders |= dict.fromkeys(islice(filter(os.path.isdir, inner), _MOST_SUBFOLDERS))
    for folder in folders:
        for name in filter(_REJECTION_NAME.search, _names_in(folder)):
            try:
                file = parse_rejection(read_file(folder / name, MAX_FILE_BYTES))
            except (FileAccessError, TokenFileError):
                damaged.append(folder / name)
            else:
                store.add_returned(file, roster)
    return tuple(damaged)


def _names_in(folder: Path) -> list[str]:
    with suppress(OSError):
        return sorted(name for name in os.listdir(folder) if name[0] != ".")[:MAX_NAMES]  # noqa: PTH208
    return []


def damaged_rejection_error(paths: Sequence[Path]) -> RefusedError:
    """Return the error for files that are named like a rejection but cannot be read."""
    return RefusedError(
        say("A rejection cannot be read"),
        say("{files} may be a rejection, but the file is damaged.").put(files=str(paths[0])),
        say("Ask the approver to send it again, and remove the damaged file."),
    )


# --- Reading before signing ---


def unread_error(watch: FolderContent, more: Iterable[str] = ()) -> RefusedError | None:
    """Return an error if a folder still has unread files after a complete scan."""
    names = (*watch.unread, *more)
    if watch.is_crowded:
        message = watch.state.value.put(folder=watch.name, most=MAX_NAMES)
    elif names:
        message = say("These files in {folder} have not been read yet: {files}")
        shown = ", ".join((*names[:MAX_NAMED], *["..."] * (len(names) > MAX_NAMED)))
        message = message.put(folder=watch.name, files=shown)
    else:
        return None
    return _unread_error(message)


def _unread_error(message: Sentence) -> RefusedError:
    return RefusedError(
        say("Some files have not been read"),
        message,
        say("One of them may be a rejection. Nothing is executed until all have been read."),
    )


class FinalReader:
    """Reads a watched folder before each execution, without affecting its watcher.

    ``watch`` is the watcher's latest snapshot, or None if no folder is watched.
    ``is_importing`` is whether other files are still waiting to be added. ``others`` are the
    snapshots of further watched folders, such as an operation's own.
    """

    def __init__(
        self,
        watch: FolderContent | None,
        *,
        is_importing: bool = False,
        others: Iterable[FolderContent] = (),
    ) -> None:
        self._watches = [watch, *others] if watch else []
        self._is_importing, self._has_read = is_importing, False

    def read(self, flow: CoordinateFlow) -> None:
        """Record the folder's rejections. Raises RefusedError if a file is still unread."""
        if self._is_importing:
            raise _unread_error(say("Files are still being added."))
        if not self._watches:
            return
        store, roster = flow.rejections, flow.require_login().roster
        folders = [watch.folder for watch in self._watches]
        if not self._has_read:  # The import of a file may have been cancelled.
            record_rejections_in(store, folders, roster)
        unreadable = record_named_rejections(store, folders, (), roster)
        self._has_read, errors = True, []
        for at, watch in enumerate(self._watches):
            self._watches[at], fresh, _is_there = scan_folder(watch, read_all=True)
            files = [(path.name, data) for path, data in fresh]
            record_rejections(store, files, roster)
            damaged = (name for name, data in files if is_damaged_reply(name, data))
            errors.append(unread_error(self._watches[at], damaged))
        if error := next(filter(None, errors), None):
            raise error
        blocks = roster.policy.rejection_blocks or flow.require_login().who.is_executor
        if unreadable and blocks:
            raise damaged_rejection_error(unreadable)
