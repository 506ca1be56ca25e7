# SPDX-License-Identifier: Apache-2.0
"""The objections to executing a ceremony, for the window, the commands and the set-up.

The final check reads every place where a reply can be once more, and records the rejections in
them. ``flows/gate`` decides what each objection requires.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache, partial
from typing import NamedTuple, Protocol

from approver_gui.flows.ceremony.colleagues.listing import Colleagues
from approver_gui.flows.ceremony.model import Ceremony, LoggedIn
from approver_gui.flows.ceremony.rejections.objections import token_only_message
from approver_gui.flows.ceremony.rejections.possible import (
    PossibleRejection,
    PossibleRejections,
    RejectionSubject,
)
from approver_gui.flows.ceremony.rejections.store import (
    RejectionOutcome,
    RejectionStore,
    rejection_id,
)
from approver_gui.flows.ceremony.rejections.unverified import (
    check_again,
    unverified_id,
    unverified_in,
)
from approver_gui.flows.ceremony.session import CeremonySession
from approver_gui.flows.ceremony.signed.signed_files import SignedFiles
from approver_gui.flows.ceremony.transactions import latest_parts, transaction_of
from approver_gui.flows.exchange.operation_names import folder_id
from approver_gui.flows.exchange.places import (
    Destination,
    ReplyPlaces,
)
from approver_gui.flows.exchange.rejection_reader import (
    FolderReading,
)
from approver_gui.flows.exchange.watched_folder import Files
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.flows.gate.names import rejection_name, scope_digest
from approver_gui.flows.gate.objections import Kind, Objection, rejection_message
from approver_gui.flows.user_files import drive_name
from approver_gui.hsm.executor_protocol import NO_OVERRIDE
from approver_gui.keys.team.roster import Roster
from approver_gui.keys.team.signers import as_typed, unverified_cause, unverified_message
from approver_gui.signing.checks import Verdict
from approver_gui.text import say
from approver_gui.tokens.approval_count import ApprovalState
from approver_gui.tokens.content import RejectionScope, rejection_scope
from approver_gui.tokens.file_matching import MAX_NAMED
from approver_gui.tokens.rejection import RejectionFile
from approver_gui.tokens.sheet import OperationRequest

_DONE = RejectionOutcome.ADDED, RejectionOutcome.KNOWN


class _Flow(Protocol):
    @property
    def rejections(self) -> RejectionStore: ...

    @property
    def session(self) -> CeremonySession: ...

    @property
    def signed_files(self) -> SignedFiles: ...

    @property
    def colleagues(self) -> Colleagues: ...

    def refresh_rejections(self) -> LoggedIn: ...


@dataclass(frozen=True, slots=True)
class FinalCheck:
    """The result of the final check for some ceremonies."""

    ceremonies: tuple[Ceremony, ...] = ()  # in their current state, with their rejections
    objections: tuple[Objection, ...] = ()


class RecordedReplies(NamedTuple):
    """What remains open after the rejections in all places have been recorded."""

    objections: tuple[Objection, ...]  # for the files and folders that could not be read
    unverified: tuple[RejectionFile, ...]


def final_check(
    flow: _Flow, ceremonies: Sequence[Ceremony], collector: ReplyCollector
) -> FinalCheck:
    """Read all places again, and return every objection to executing these ceremonies."""
    unread = collector.unread()
    store = flow.rejections
    recorded = record_rejections(
        collector,
        store,
        flow.session.require_login().roster,
        [ceremony.sheet.sheet for ceremony in ceremonies],
        has_executor=any(ceremony.requester.is_executor for ceremony in ceremonies),
    )
    state = flow.refresh_rejections()
    unverified = tuple(  # An executor may have verified some in the meantime.
        file
        for file in recorded.unverified
        if store.add_returned(file, state.roster) is not RejectionOutcome.KNOWN
    )
    current = tuple(
        replace(state.ceremony(it.id), unverified_rejections=unverified) for it in ceremonies
    )
    flow.colleagues.take(collector.shared, state.roster)
    objections = [*unread, *recorded.objections, *flow.colleagues.newer_policies(state.roster)]
    for ceremony in current:
        objections += unverified_objections(unverified, ceremony.sheet.sheet, state.roster)
        # A transaction is signed completely or not at all.
        parts = latest_parts(ceremony.operation, state.ceremonies).values()
        for part in (ceremony, *(it for it in parts if it.is_live)):
            objections += _reply_objections(part)
        objections += _absent_drives(ceremony, store, collector)
        objections += transaction_stops(ceremony.operation, Kind.APPROVED_STOP)
        objections += flow.signed_files.objections(ceremony.operation, ceremony.public_pem)
    return FinalCheck(current, tuple(dict.fromkeys(objections)))


def record_rejections(
    collector: ReplyCollector,
    store: RejectionStore,
    roster: Roster,
    sheets: Sequence[OperationRequest],
    *,
    has_executor: bool = False,
    stems: Collection[str] = (),
) -> RecordedReplies:
    """Record the rejections in all places. This needs no session.

    A rejection of another coordinator's request or token is recorded only if it applies to one
    of ``sheets``. ``stems`` are those of such a request's file names.
    """
    destinations = _destinations(store, sheets)
    places = collector.find_places(destinations)
    subjects = _subjects(collector, store, sheets, places)
    subjects = [replace(it, stems={*it.stems, *stems}) for it in subjects]
    scopes = [subject.scope for subject in subjects]
    reading = collector.read(places, PossibleRejections(store.journal).folders(scopes))
    check_again(store, roster)
    store.add_archived(scopes, roster)
    unverified = [*_record(collector, store, roster, reading, scopes)]
    unverified += unverified_in(store, [*map(rejection_scope, sheets)])
    subjects = [_with_other_folders(collector, subject, reading) for subject in subjects]
    possible = _update_possible(collector, store, subjects, reading, places)
    copies = (
        folder for found in destinations.values() for it in found for folder in it.folders
    )
    others = collector.objections(
        reading, scopes, possible={it.entry.path for it in possible}, copies=copies
    )
    return RecordedReplies(
        (*(it.objection(has_executor=has_executor) for it in possible), *others),
        tuple(dict.fromkeys(map(as_typed, unverified))),
    )


def new_rejections(
    collector: ReplyCollector,
    store: RejectionStore,
    sheets: Collection[OperationRequest],
    places: ReplyPlaces | None = None,
) -> Files:
    """Read the folders of waiting operations, and return the rejections that are new.

    A watcher calls this in each scan, so that no rejection can leave unnoticed with a drive.
    The roots' other subfolders are left to the final check.
    """
    if not sheets:
        return ()
    places = places or collector.find_places(_destinations(store, sheets))
    subjects = _subjects(collector, store, sheets, places)
    more = PossibleRejections(store.journal).folders(it.scope for it in subjects)
    reading = collector.read_quickly(places, more)
    _update_possible(collector, store, subjects, reading, places)
    return collector.new((path.name, read.data) for path, read in reading.rejections.items())


# --- Objections ---


def rejection_objections(
    files: Iterable[RejectionFile], sheet: OperationRequest, *, has_executor: bool = False
) -> Iterator[Objection]:
    kind = Kind.EXECUTOR_REJECTION if has_executor else Kind.REJECTION
    advice = NO_OVERRIDE if has_executor else None
    for file in files:
        name = rejection_name(file.rejection.username, scope_digest(sheet))
        message = rejection_message(file)
        yield Objection(kind, message, id=rejection_id(file), name=name, advice=advice)


def verified_objections(ceremony: Ceremony) -> Iterator[Objection]:
    """Yield an objection for each verified rejection that applies to a ceremony."""
    return rejection_objections(
        ceremony.verified_rejections,
        ceremony.sheet.sheet,
        has_executor=ceremony.requester.is_executor,
    )


def unverified_objections(
    files: Iterable[RejectionFile], sheet: OperationRequest, roster: Roster
) -> Iterator[Objection]:
    for file in files:
        name = rejection_name(file.rejection.username, scope_digest(sheet))
        message = unverified_message(file, unverified_cause(roster.members))
        yield Objection(Kind.UNVERIFIED_REJECTION, message, id=unverified_id(file), name=name)


def transaction_stops(operation: object, kind: Kind) -> Iterator[Objection]:
    transaction = transaction_of(operation)
    findings = transaction.review.findings if transaction else ()
    stops = [finding.words for finding in findings if finding.verdict is Verdict.STOP]
    for stop in stops[:MAX_NAMED]:
        yield Objection(kind, say("The transaction has a stop: {why}").format(why=stop))


def _reply_objections(ceremony: Ceremony) -> Iterator[Objection]:
    yield from verified_objections(ceremony)
    if ceremony.requester.is_executor:  # It ignores an approval that has no sheet.
        return
    message = token_only_message(ceremony.unexcused)
    for name in ceremony.unexcused:
        yield Objection(Kind.MISSING_SHEET, message, id=f"{ceremony.id} {name}")


def _absent_drives(
    ceremony: Ceremony, store: RejectionStore, collector: ReplyCollector
) -> Iterator[Objection]:
    message = say(
        "A drive or folder named {drive} received this operation at {time}, but is not"
        " connected. No reply to this token was read from it, so it may contain a rejection."
    )
    places = collector.places
    for it in places.absent(store.index.open_destinations(ceremony.operation_id)):
        is_silent = it.root in places.silent  # It has its own objection.
        if not (is_silent or _has_reply(ceremony, collector.names.get(it.id, ()))):
            named = message.format(drive=drive_name(it.root), time=it.copied_at)
            yield Objection(Kind.ABSENT_DRIVE, named, id=it.id)  # A batch's files share it.


def _has_reply(ceremony: Ceremony, names: Collection[str]) -> bool:
    """Return whether one of these files is a reply to a token, or everyone has replied."""
    rejected = {file.rejection.username.lower() for file in ceremony.verified_rejections}
    waiting = {
        approver_status.voter.name
        for approver_status in ceremony.approver_statuses
        if approver_status.state is ApprovalState.WAITING
    }
    waiting -= ceremony.barred
    replies = (name for name, file in ceremony.files if getattr(file, "approvals", ()))
    return waiting <= rejected or any(name in names for name in replies)


# --- Recording ---


def _destinations(
    store: RejectionStore, sheets: Iterable[OperationRequest]
) -> dict[str, Sequence[Destination]]:
    """Return the destinations that can have a rejection for these sheets, by operation ID."""
    index = store.index
    ids = {op_id for sheet in sheets for op_id in index.ids_in(rejection_scope(sheet))}
    return {op_id: index.destinations(op_id) for op_id in sorted(ids)}


def _subjects(
    collector: ReplyCollector,
    store: RejectionStore,
    sheets: Iterable[OperationRequest],
    places: ReplyPlaces,
) -> list[RejectionSubject]:
    new = collector.new_ceremonies
    return [RejectionSubject.of(sheet, store.journal, places, new) for sheet in sheets]


def _record(
    collector: ReplyCollector,
    store: RejectionStore,
    roster: Roster,
    reading: FolderReading,
    scopes: Sequence[RejectionScope],
) -> Iterator[RejectionFile]:
    """Record a reading's rejections, and yield those in the scopes that do not verify."""
    statements = cache(partial(collector.statements, scopes=scopes))
    for path, (file, _data) in reading.rejections.items():
        if file in collector.recorded:
            continue
        outcome = store.add_returned(file, roster)
        record = store.index.record_of(file.rejection.token.hex())
        is_relevant = any(
            map(store.index.scope_of(RejectionScope(record.key)).overlaps, scopes)
        )
        if outcome is RejectionOutcome.UNRELATED:
            for rejected in statements(path.parent):
                if rejected.digest == file.rejection.token:
                    outcome = store.add_returned(file, roster, rejected)
                    is_relevant = True
        if outcome in _DONE:
            collector.recorded.add(file)
        elif is_relevant:
            yield file


def _with_other_folders(
    collector: ReplyCollector, subject: RejectionSubject, reading: FolderReading
) -> RejectionSubject:
    """Add the folders that other coordinators created for the same content."""
    folders = {entry.path.parent for entry in reading.unread}.difference(subject.folders)
    others = [
        folder
        for folder in folders
        if folder_id(folder.name) and collector.statements(folder, [subject.scope])
    ]
    return replace(subject, folders=(*subject.folders, *others))


def _update_possible(
    collector: ReplyCollector,
    store: RejectionStore,
    subjects: Iterable[RejectionSubject],
    reading: FolderReading,
    places: ReplyPlaces,
) -> tuple[PossibleRejection, ...]:
    update = partial(
        PossibleRejections(store.journal).update,
        reading=reading,
        places=places,
        claimed={entry.path for entry in reading.unread if collector.is_new_reply(entry)},
        old={entry.path for entry in reading.unread if collector.is_old(entry)},
        scanned=collector.scanned,
    )
    by_scope = {subject.scope: subject for subject in subjects}
    return tuple(dict.fromkeys(it for one in by_scope.values() for it in update(one)))
