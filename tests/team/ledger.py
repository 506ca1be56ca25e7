# SPDX-License-Identifier: Apache-2.0
"""The team test's oracle: what each person did, and where each file is.

The ledger learns only from the test's own actions and from the files in the drives and the
shared folder. It never reads a journal or anything else in a home folder. Its queries return
what the program *must* do, and leave out every case in which the guides allow a choice.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import Enum

from tests.team.places import (
    FileFacts,
    FileKind,
    Location,
    Place,
    files_in,
    read_facts,
    withdrawn_by,
)

APPROVERS = ("user1", "user2", "user3", "user4")
REQUESTERS = {"north": "user1", "south": "user2"}  # the HSM user of each coordinator
OWNER = "user1"  # of the keys, and the requester of every token from an executor


class SubjectKind(Enum):
    FILE = "file"
    BATCH = "batch"
    TRANSACTION = "transaction"
    SET_UP = "set-up"  # the test signature at the end of ``cluster setup``


@dataclass(frozen=True)
class Subject:
    """The payloads that a coordinator wants signed together.

    A variant is signed with another hash function or, if it is a transaction, was saved again.
    """

    kind: SubjectKind
    payloads: tuple[str, ...]
    is_variant: bool = False

    def __repr__(self) -> str:
        return "+".join(self.payloads) + " (variant)" * self.is_variant


@dataclass(eq=False)
class Job:
    """One attempt by a coordinator to have a subject signed, with any number of tokens."""

    reason: str  # unique, so that it identifies the job's files
    coordinator: str
    subject: Subject
    has_request: bool
    requester: str  # the HSM user that its requests and tokens name
    signed: set[str] = field(default_factory=set)  # the names of the payloads
    is_withdrawn: bool = False
    is_lost: bool = False  # whether a new computer cannot continue it
    is_forgotten: bool = False  # whether that computer's backup lacks some of its events

    def __repr__(self) -> str:
        return self.reason

    @property
    def is_open(self) -> bool:
        return not (self.signed or self.is_withdrawn or self.is_lost)


@dataclass(frozen=True)
class Operation:
    """The values that make two requests or tokens the same operation."""

    payload: str
    requester: str
    is_variant: bool


@dataclass(eq=False)
class Handout:
    """A request, a token, or all tokens of a transaction."""

    job: Job
    payload: str  # also the scope of a rejection, because each payload has its own key
    is_token: bool
    until: datetime
    digests: list[str] = field(default_factory=list)

    def __repr__(self) -> str:
        kind = "token" if self.is_token else "request"
        return f"{kind} {self.digests[0][:8]} for {self.payload} ({self.job})"

    def position(self) -> tuple[object, ...]:
        """Return a sort key that is the same in every run, unlike digests and file names."""
        return self.job.reason, self.payload, self.is_token, self.until

    @property
    def operation(self) -> Operation:
        return Operation(self.payload, self.job.requester, self.job.subject.is_variant)


@dataclass(eq=False)
class Reply:
    """An approver's decision. ``rejection`` is its unique reason, or empty for a consent."""

    approver: str
    handout: Handout
    rejection: str
    folder: Location  # of the request or token that it answers
    is_signed: bool = True
    has_left: bool = False  # whether it was saved or shown as a QR code
    reached: set[str] = field(default_factory=set)  # the coordinators who have received it
    overridden: set[str] = field(default_factory=set)  # the coordinators who overrode it
    is_forgotten: bool = False  # whether the approver has restored an earlier backup
    is_archived: bool = False  # whether the approver has archived the journal since

    def __repr__(self) -> str:
        verb = "rejection" if self.rejection else "consent"
        return f"{self.approver}'s {verb} of {self.handout}"


@dataclass(eq=False)
class SeenReceipt:
    """A receipt that has reached an approver who had decided on its operation."""

    approver: str
    handout: Handout
    digest: str
    is_genuine: bool
    after: Reply | None  # the approver's latest decision when it first arrived
    is_acknowledged: bool = False  # whether the approver has acted on it since


@dataclass(frozen=True)
class Reach:
    """A coordinator's front end, with the drive or folder that it was told to watch."""

    coordinator: str
    watched: Place | None


class Ledger:
    def __init__(self, places: Iterable[Place]) -> None:
        self.places = tuple(places)
        self.jobs: list[Job] = []
        self.handouts: list[Handout] = []
        self.replies: list[Reply] = []
        self.files: dict[Location, FileFacts] = {}
        self.unreadable: dict[Location, Reply] = {}  # damaged, or under a temporary name
        self.false_receipts: set[bytes] = set()
        self.receipts: dict[str, bytes] = {}  # the genuine ones, by token digest
        self.seen_receipts: list[SeenReceipt] = []
        self.closed: set[Reply] = set()  # approvals that were closed without a receipt
        self.destinations: dict[Job, set[Location]] = defaultdict(set)  # folders
        self.contents: dict[Location, bytes] = {}
        self._by_digest: dict[str, Handout] = {}
        self._receipts_met: dict[str, set[Handout]] = defaultdict(
            set
        )  # even without a decision

    # --- Files ---

    def read_places(self) -> None:
        """Read every place, and note the new requests, tokens, rejections and receipts."""
        before = self.contents
        self.contents = dict(file for place in self.places for file in files_in(place))
        known, self.files = self.files, {}
        for location, data in self.contents.items():
            is_known = before.get(location) == data
            facts = known.get(location) if is_known else read_facts(data)
            if facts and location not in self.unreadable:
                self.files[location] = facts
        for location, facts in self.files.items():
            if facts.kind in (FileKind.REQUEST, FileKind.SHEET):
                self.destinations[self._add_handout(facts).job].add(location.folder)
            elif facts.kind is FileKind.RECEIPT:
                self.add_receipt(self.contents[location])
        for reply in self.replies:
            reply.has_left = reply.has_left or bool(self.copies_of(reply))

    def _add_handout(self, facts: FileFacts) -> Handout:
        if facts.digest not in self._by_digest:
            # The set-up's sheet has no reason.
            jobs = [job for job in self.jobs if job.subject.kind is SubjectKind.SET_UP]
            job = next((job for job in self.jobs if job.reason == facts.reason), None)
            job = job or jobs[-1]
            payload = job.subject.payloads[0] if job in jobs else facts.payload
            values = job, payload, facts.kind is FileKind.SHEET, facts.until
            same = [
                h for h in self.handouts if (h.job, h.payload, h.is_token, h.until) == values
            ]
            if not same:
                self.handouts.append(Handout(*values))
            handout = self._by_digest[facts.digest] = (same or self.handouts)[-1]
            handout.digests.append(facts.digest)
        return self._by_digest[facts.digest]

    def add_receipt(self, data: bytes) -> None:
        if data not in self.false_receipts:
            self.receipts[read_facts(data).digest] = data

    def handout_of(self, digest: str) -> Handout:
        return self._by_digest[digest]

    def operation_of(self, operation_id: str, name: str) -> Operation | None:
        """Return the operation of a row in the inbox. The files of a batch can share an ID."""
        # The ID is that of the first token, which may have ended before it was copied.
        later = [
            (at.relative.name, self._by_digest[facts.digest])
            for at, facts in self.files.items()
            if facts.digest in self._by_digest
        ]
        for label, handout in (*self._by_digest.items(), *later):
            if operation_id and label.startswith(operation_id):
                # A batch joins the folder of an earlier job that has one of its files.
                is_payload = any(name in job.subject.payloads for job in self.jobs)
                payload = name if is_payload else handout.payload
                return replace(handout.operation, payload=payload)
        return None

    def locations_of(self, handout: Handout) -> list[Location]:
        """Return the file to open in each folder that has a request or token."""
        kind = FileKind.TOKEN if handout.is_token else FileKind.REQUEST
        found = self._find(kind, handout.digests)
        return list({location.folder: location for location in reversed(found)}.values())[::-1]

    def copies_of(self, reply: Reply) -> list[Location]:
        """Return the readable copies of a reply."""
        if reply.rejection:
            found = self._find(FileKind.REJECTION, reply.handout.digests)
            return [at for at in found if self.files[at].reason == reply.rejection]
        kind = FileKind.APPROVAL if reply.handout.is_token else FileKind.ACCEPTANCE
        found = self._find(kind, reply.handout.digests)
        return [at for at in found if f".{reply.approver}." in at.relative.name]

    def files_of(self, reply: Reply) -> dict[Location, bytes]:
        """Return the readable files of a reply, including a signed sheet."""
        sheets = self._find(
            FileKind.SIGNED_SHEET, () if reply.rejection else reply.handout.digests
        )
        own = (at for at in sheets if f".{reply.approver}." in at.relative.name)
        return {at: self.contents[at] for at in (*self.copies_of(reply), *own)}

    def receipts_in(self, folder: Location) -> set[str]:
        """Return the digests of the tokens that have a receipt in a folder."""
        receipts = self._find(FileKind.RECEIPT, self._by_digest)
        return {self.files[at].digest for at in receipts if at.folder == folder}

    def notices(self) -> Iterator[tuple[Location, Handout]]:
        """Yield the folder of each withdrawal notice, with each handout that it names."""
        for at, data in self.contents.items():
            if at.relative.name.endswith(".withdrawn.txt"):
                digests = withdrawn_by(data)
                named = (it for it in self.handouts if digests.issuperset(it.digests))
                yield from ((at.folder, handout) for handout in named)

    def without_notice(self, coordinator: str) -> list[Location]:
        """Return the copies of a coordinator's withdrawn handouts that have no notice."""
        notices = set(self.notices())
        return [
            at
            for handout in self.handouts
            if handout.job.coordinator == coordinator
            if handout.job.is_withdrawn and not handout.job.is_lost
            for at in self.locations_of(handout)
            if (at.folder, handout) not in notices
        ]

    def receipt_folders(self, token: Handout) -> set[Location]:
        """Return the folders of a token's job, except those that another job has finished.

        Without a request, a token continues the unfinished operation of an earlier job.
        """
        own = {location.folder for location in self.locations_of(token)}
        others = (job for job in self.jobs if job.signed and job is not token.job)
        finished = {folder for job in others for folder in self.destinations[job]}
        return self.destinations[token.job] - (finished - own)

    def _find(self, kind: FileKind, digests: Iterable[str]) -> list[Location]:
        return [at for at, it in self.files.items() if it.kind is kind and it.digest in digests]

    def latest(self, job: Job) -> list[Handout]:
        """Return the newest request or token for each of a job's payloads."""
        own = sorted((h for h in self.handouts if h.job is job), key=Handout.position)
        return list({handout.payload: handout for handout in own}.values())

    # --- The coordinators ---

    def _is_within(self, reach: Reach, location: Location, payload: str) -> bool:
        """Return whether a file is in a place that must be read before a payload is signed."""
        place = location.place
        if not place.is_at(reach.coordinator):
            return False
        if place is reach.watched or (place.is_drive and location.folder.is_top_level):
            return True
        return any(
            location.folder in folders
            for job, folders in self.destinations.items()
            if job.coordinator == reach.coordinator and payload in job.subject.payloads
            if not job.is_forgotten
        )

    def _is_revoked(self, rejection: Reply) -> bool:
        later = self.replies[self.replies.index(rejection) :]
        return any(
            not reply.rejection
            and (reply.approver, reply.handout.payload)
            == (rejection.approver, rejection.handout.payload)
            for reply in later
        )

    def rejections_of(self, payload: str) -> list[Reply]:
        return [r for r in self.replies if r.rejection and r.handout.payload == payload]

    def due_findings(self, reach: Reach, payload: str) -> dict[str, Reply]:
        """Return the texts that a front end must show before it signs a payload.

        These are the reasons of standing rejections, and the names of unreadable ones.
        """
        due = {}
        for reply in self.rejections_of(payload):
            if self._is_revoked(reply) or reach.coordinator in reply.overridden:
                continue
            if reach.coordinator in reply.reached or any(
                self._is_within(reach, at, payload) for at in self.copies_of(reply)
            ):
                due[reply.rejection] = reply
                continue
            for at, unreadable in self.unreadable.items():
                if unreadable is reply and self._is_within(reach, at, payload):
                    due[at.relative.name] = reply
        return due

    def is_late(self, reply: Reply) -> bool:
        """Return whether a reply that arrives now is a new rejection of an executed job."""
        job = reply.handout.job
        return (
            bool(reply.rejection)
            and reply.handout.payload in job.signed
            and job.coordinator not in reply.reached
            and not (job.is_forgotten or self._is_revoked(reply))
        )

    def findings_in(self, report: str, payloads: Iterable[str]) -> set[tuple[str, str]]:
        """Return the findings about some payloads that a report contains.

        ``request status`` has one line for each approver, so rejections are compared by their
        approver. An unreadable file is compared by its name. A rejection that was followed by
        an approval is left out, because that may end it for one token only.
        """
        replies = [reply for payload in payloads for reply in self.rejections_of(payload)]
        replies = [reply for reply in replies if not self._is_revoked(reply)]
        names = {at.relative.name: r for at, r in self.unreadable.items() if r in replies}
        return {
            *((r.handout.payload, r.approver) for r in replies if r.rejection in report),
            *((r.handout.payload, name) for name, r in names.items() if name in report),
        }

    def note_report(self, coordinator: str, report: str) -> None:
        """Note that a computer has received each rejection that it has shown."""
        for reply in self.replies:
            if reply.rejection and reply.rejection in report:
                reply.reached.add(coordinator)

    def note_scan(self, job: Job, places: Iterable[Place]) -> None:
        """Note that a front end that waits for a job's replies has read some places."""
        folders = {folder for folder in self.destinations[job] if folder.place in places}
        for reply in self.replies:
            if reply.handout.job is job and any(
                at.folder in folders for at in self.copies_of(reply)
            ):
                reply.reached.add(job.coordinator)

    def silent_drives(self, token: Handout) -> list[Place]:
        """Return the absent drives with a token and no reply, unless everyone has replied."""
        replies = [reply for reply in self.replies if reply.handout.payload == token.payload]
        answered = {reply.folder.place for reply in replies if reply.handout is token}
        if len({reply.approver for reply in replies}) == len(APPROVERS):
            return []
        places = (location.place for location in self.locations_of(token))
        return [p for p in places if not (p.is_at(token.job.coordinator) or p in answered)]

    def note_override(self, coordinator: str, payload: str, report: str) -> None:
        for reply in self.rejections_of(payload):
            if reply.rejection in report:
                reply.overridden.add(coordinator)

    # --- The approvers ---

    def replies_by(self, approver: str, operation: Operation | None = None) -> list[Reply]:
        """Return the replies that an approver's computer knows."""
        return [
            reply
            for reply in self.replies
            if not reply.is_forgotten
            if reply.approver == approver and operation in (None, reply.handout.operation)
        ]

    def note_receipt(self, approver: str, data: bytes) -> None:
        """Note that a receipt has reached an approver's computer."""
        digest, is_genuine = read_facts(data).digest, data not in self.false_receipts
        handout = self.handout_of(digest)
        is_noted = any(
            (seen.approver, seen.digest, seen.is_genuine) == (approver, digest, is_genuine)
            for seen in self.seen_receipts
        )
        is_new = handout not in self._receipts_met[approver]
        self._receipts_met[approver].add(handout)
        if not is_noted and (replies := self.replies_by(approver, handout.operation)):
            after = replies[-1] if is_new else None
            self.seen_receipts.append(SeenReceipt(approver, handout, digest, is_genuine, after))

    def note_inbox_scan(self, approver: str) -> None:
        for at, facts in self.files.items():
            if facts.kind is FileKind.RECEIPT and at.place.is_at(approver):
                self.note_receipt(approver, self.contents[at])

    def receipts_seen(self, approver: str, operation: Operation) -> list[SeenReceipt]:
        return [
            seen
            for seen in self.seen_receipts
            if seen.approver == approver and seen.handout.operation == operation
        ]

    def note_attention(self, approver: str, operation: Operation) -> None:
        """Note that an approver has opened an operation's rows, and closed them if possible."""
        for seen in self.receipts_seen(approver, operation):
            seen.is_acknowledged = True
        self.closed.update(self.replies_by(approver, operation))

    def due_warning(self, approver: str, token: Handout, folder: Location) -> str:
        """Return why an approver must be warned about a token, or "" if there is no reason."""
        for reply in self.rejections_of(token.payload):
            is_on_drive = reply.is_signed and folder in (
                at.folder for at in self.copies_of(reply)
            )
            is_known = reply.approver == approver and (is_on_drive or not reply.is_forgotten)
            if is_known and not self._is_revoked(reply):
                return f"of {reply}"
        for reply in self.replies_by(approver, token.operation):
            if reply.handout.is_token and not reply.rejection:
                return f"of {reply}"
        for seen in self.receipts_seen(approver, token.operation):
            if seen.is_genuine:
                return f"of the receipt for {seen.handout}"
        return ""

    def note_archiving(self, name: str) -> None:
        """Note that a computer has archived its journal. It must forget nothing."""
        for reply in self.replies_by(name):
            reply.is_archived = True

    def needs_review(self, approver: str, token: Handout) -> bool:
        """Return whether an approver has consented to an operation, but only in an archive."""
        consents = [it for it in self.replies_by(approver, token.operation) if not it.rejection]
        return bool(consents) and all(reply.is_archived for reply in consents)

    def colleagues_rejections(self, approver: str, folder: Location, handout: Handout):
        """Return the rejections of a request or token that must be a warning in a folder."""
        replies = [reply for reply in self.replies if reply.handout.payload == handout.payload]
        if any(reply.approver == approver and not reply.rejection for reply in replies):
            return []  # The approver may have acknowledged them.
        return [
            reply
            for reply in replies
            if reply.rejection and reply.handout is handout and reply.approver != approver
            if folder in (at.folder for at in self.copies_of(reply))
            if not self._is_revoked(reply)
        ]

    def due_replies(self, approver: str, now: datetime) -> list[Reply]:
        """Return the valid replies that are still unsaved although their drive is back."""
        latest = {reply.handout.operation: reply for reply in self.replies_by(approver)}
        return [
            reply
            for operation, reply in latest.items()
            if reply.is_signed and not reply.has_left and reply not in self.closed
            if reply.folder.place.is_at(approver) and now < reply.handout.until
            if reply.folder in (at.folder for at in self.locations_of(reply.handout))
            if not self.receipts_seen(approver, operation)
        ]

    def due_stops(self, approver: str) -> list[SeenReceipt]:
        return [
            seen
            for seen in self.seen_receipts
            if seen.approver == approver and not (seen.is_genuine or seen.is_acknowledged)
        ]

    def has_false_receipt(self, operation: Operation) -> bool:
        digests = (read_facts(data).digest for data in self.false_receipts)
        return any(self.handout_of(digest).operation == operation for digest in digests)

    def has_forgotten_approval(self, approver: str, operation: Operation) -> bool:
        """Return whether a receipt can have a signature that the approver's journal lacks."""
        return any(
            reply.is_forgotten and reply.handout.is_token and not reply.rejection
            for reply in self.replies
            if (reply.approver, reply.handout.operation) == (approver, operation)
        )

    def unfinished(self, approver: str, now: datetime) -> Iterator[tuple[Operation, str]]:
        """Yield each operation that must have a row that is not *Done*, and the reason."""
        for reply in self.replies_by(approver):
            handout, operation = reply.handout, reply.handout.operation
            seen = [it for it in self.receipts_seen(approver, operation) if it.is_genuine]
            if reply in self.closed:
                continue
            if handout.is_token and not reply.rejection:
                if not any(it.handout is handout for it in seen):
                    yield operation, f"{reply} has no receipt"
            elif reply is not self.replies_by(approver, operation)[-1]:
                continue
            elif not reply.rejection:
                is_wanted = now < handout.until and not handout.job.is_withdrawn
                if is_wanted and not self._has_met_receipt(approver, operation):
                    yield operation, f"{reply} is waiting for a token"
            elif any(it.handout.job is handout.job and it.after is reply for it in seen):
                yield operation, f"it was executed despite {reply}"
            elif not (reply.has_left or seen) and now < handout.until:
                yield operation, f"{reply} has not left the computer"

    def _has_met_receipt(self, approver: str, operation: Operation) -> bool:
        return any(token.operation == operation for token in self._receipts_met[approver])

    def may_be_done(self, approver: str, operation: Operation, now: datetime) -> bool:
        """Return whether any request or token of an operation has ended for an approver."""
        return (
            self._has_met_receipt(approver, operation)
            or any(
                now >= h.until or h.job.is_withdrawn
                for h in self.handouts
                if h.operation == operation
            )
            or any(
                reply in self.closed
                or (reply.rejection and (reply.has_left or self._is_revoked(reply)))
                for reply in self.replies  # A forgotten rejection is recognised on a drive.
                if (reply.approver, reply.handout.operation) == (approver, operation)
            )
        )

    # --- Backups ---

    def decisions_of(self, name: str) -> frozenset[object]:
        """Return the replies, requests and executions that a computer's journal must have."""
        jobs = [job for job in self.jobs if job.coordinator == name and not job.is_forgotten]
        requests = (it for it in self.handouts if it.job in jobs and not it.is_token)
        executions = ((job, payload) for job in jobs for payload in job.signed)
        return frozenset((*self.replies_by(name), *requests, *executions))

    def remember(self, name: str) -> Callable[[], None]:
        """Return a function that makes a computer forget all that it learns from now on."""
        replies, closed, met = {*self.replies}, {*self.closed}, {*self._receipts_met[name]}
        seen = [replace(it) for it in self.seen_receipts if it.approver == name]
        reached = {reply for reply in replies if name in reply.reached}
        overridden = {reply for reply in replies if name in reply.overridden}
        archived = {reply for reply in replies if reply.is_archived}
        progress = {job: self._progress(job) for job in self.jobs}

        def rewind() -> None:
            for reply in self.replies:
                reply.reached -= {name} if reply not in reached else set()
                reply.overridden -= {name} if reply not in overridden else set()
                reply.is_forgotten |= reply.approver == name and reply not in replies
                reply.is_archived &= reply.approver != name or reply in archived
            self.closed -= {it for it in self.closed - closed if it.approver == name}
            self._receipts_met[name] = {*met}
            others = [it for it in self.seen_receipts if it.approver != name]
            self.seen_receipts = [*others, *map(replace, seen)]
            for job in self.jobs:
                if job.coordinator == name and progress.get(job) != self._progress(job):
                    job.is_lost = job.is_forgotten = True

        return rewind

    def _progress(self, job: Job) -> tuple[int, ...]:
        handouts = sum(handout.job is job for handout in self.handouts)
        return handouts, len(self.destinations[job]), len(job.signed), job.is_withdrawn
