# SPDX-License-Identifier: Apache-2.0
"""Save a withdrawal notice next to each copy of a withdrawn request or a cancelled token.

The journal says what is due, so a drive that returns later gets its notice too, until the
request or token expires. Cancelling a token leaves its request open, so that notice names only
the token.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import ClassVar

from approver_gui.errors import FileAccessError
from approver_gui.flows.ceremony.model import Ceremony, VoidReason
from approver_gui.flows.ceremony.record import CoordinatorIndex, index_of
from approver_gui.flows.ceremony.sheets import place_for
from approver_gui.flows.exchange.listing import list_folder
from approver_gui.flows.exchange.nearby_files import documents, examined
from approver_gui.flows.exchange.operation_names import operation_id
from approver_gui.flows.exchange.places import Destination, ReplyPlaces, reply_places
from approver_gui.flows.exchange.withdrawals import (
    NOTICE_ENDING,
    dump_notice,
    withdrawn_digests,
)
from approver_gui.flows.folder_timeout import SilentFolderError, in_folder
from approver_gui.flows.user_files import write_file
from approver_gui.journal import Entry, Journal, JournalEvent
from approver_gui.text import Sentence, say, utc
from approver_gui.tokens.documents import subject_of
from approver_gui.tokens.request_file import LONGEST_REVIEW


@dataclass(frozen=True, slots=True)
class Withdrawal:
    """A withdrawn request with its tokens, or the tokens that were cancelled together."""

    operation_id: str
    digests: tuple[str, ...]
    token_number: int  # 0 if the request was withdrawn
    unreached: tuple[Destination, ...]  # those that have a copy, and no notice yet
    was_shown_as_code: bool = False


class _WithdrawalLog:
    """The journal's withdrawals, notices and QR codes."""

    EVENTS: ClassVar[Collection[str]] = (
        *(JournalEvent.REVIEW_WITHDRAWN, JournalEvent.TOKEN_VOID),
        *(JournalEvent.WITHDRAWAL_SAVED, JournalEvent.CODE_SHOWN),
        JournalEvent.CEREMONY_PUT_AWAY,
    )

    def __init__(self) -> None:
        self.withdrawn: dict[str, datetime] = {}  # by request or token digest
        self.saved: set[tuple[str, str]] = set()  # digests, each with a destination ID
        self.shown: set[str] = set()  # digests

    def add(self, entry: Entry) -> None:
        digests = entry.texts("digests")
        if entry.event == JournalEvent.REVIEW_WITHDRAWN:
            self.withdrawn[entry.text("review_request")] = entry.at
        elif entry.event == JournalEvent.CODE_SHOWN:
            self.shown.update(digests)
        elif entry.event == JournalEvent.WITHDRAWAL_SAVED:
            self.saved.update((digest, entry.text("destination")) for digest in digests)
        elif entry.event == JournalEvent.CEREMONY_PUT_AWAY:  # It names only a corrected token.
            self.withdrawn |= dict.fromkeys(digests, entry.at)
        elif entry.text("reason") == VoidReason.GIVEN_UP.value:
            self.withdrawn[entry.text("token")] = entry.at


def with_withdrawal(ceremony: Ceremony, journal: Journal) -> Ceremony:
    """Mark a ceremony if a notice names its token. Returns the same object otherwise."""
    withdrawn = journal.summary(_WithdrawalLog).withdrawn
    request = ceremony.review.request.digest.hex() if ceremony.review else None
    is_named = ceremony.token.digest.hex() in withdrawn or request in withdrawn
    if is_named and not ceremony.is_withdrawn:
        return replace(ceremony, is_withdrawn=True)
    return ceremony


def record_code_shown(digests: Iterable[bytes], journal: Journal) -> None:
    """Record that requests or tokens were shown as QR codes, which no notice can follow."""
    shown = tuple(digest.hex() for digest in digests)
    journal.record(JournalEvent.CODE_SHOWN, digests=shown)


def save_notices(journal: Journal, drives: Sequence[Path], now: datetime) -> list[Withdrawal]:
    """Save the missing notices in all connected folders, and return the unexpired withdrawals.

    A folder that cannot be written to stays unreached. Raises JournalError.
    """
    withdrawals = _withdrawals(journal, now)
    if not withdrawals:
        return []
    index = index_of(journal)
    destinations = {it.operation_id: index.destinations(it.operation_id) for it in withdrawals}
    places = reply_places(destinations, (), drives)
    return [_deliver(withdrawal, places, journal) for withdrawal in withdrawals]


def withdrawal_advice(withdrawals: Collection[Withdrawal]) -> Iterator[Sentence]:
    """Yield a message for each kind of copy that no notice has reached."""
    roots = (str(place.root) for it in withdrawals for place in it.unreached)
    if folders := tuple(dict.fromkeys(roots)):
        message = say(
            "The withdrawal notice could not be saved in {folders}. Connect the drive or"
            " folder, or tell the approvers yourself."
        )
        yield message.format(folders=folders)
    if any(withdrawal.was_shown_as_code for withdrawal in withdrawals):
        yield say("Approvers who scanned the QR code get no withdrawal notice. Tell them.")


def _withdrawals(journal: Journal, now: datetime) -> list[Withdrawal]:
    log = journal.summary(_WithdrawalLog)
    recent = [
        digest for digest, at in log.withdrawn.copy().items() if now - at < LONGEST_REVIEW
    ]
    withdrawals = []
    covered = set[str]()
    for digest in reversed(recent):  # A request's notice also names its cancelled tokens.
        if digest in covered or not (it := _withdrawal(digest, index_of(journal), log, now)):
            continue
        covered.update(it.digests)
        unreached = (
            destination
            for destination in it.unreached
            if any((named, destination.id) not in log.saved for named in it.digests)
        )
        was_shown = any(named in log.shown for named in it.digests)
        withdrawals.append(replace(it, unreached=tuple(unreached), was_shown_as_code=was_shown))
    return withdrawals


def _withdrawal(
    digest: str, index: CoordinatorIndex, log: _WithdrawalLog, now: datetime
) -> Withdrawal | None:
    """Describe the withdrawal of a request or token. Returns None if that has expired."""
    record = index.record_of(digest)
    for request in record.requests:
        if request.digest == digest and utc(now) < request.created.text("open_until"):
            tokens = (token.digest for token in record.tokens if token.request == digest)
            op_id = operation_id(digest)
            return Withdrawal(op_id, (digest, *tokens), 0, index.destinations(op_id))
    for token in record.tokens:
        if token.digest == digest and utc(now) < token.issued.text("deadline"):
            parts = {
                part.ceremony: part.digest
                for part in record.tokens
                if (part.operation_id, part.number) == (token.operation_id, token.number)
                if part.digest in log.withdrawn
            }
            destinations = index.destinations(token.operation_id)
            copies = tuple(it for it in destinations if not it.tokens.isdisjoint(parts))
            return Withdrawal(token.operation_id, tuple(parts.values()), token.number, copies)
    return None


def _deliver(withdrawal: Withdrawal, places: ReplyPlaces, journal: Journal) -> Withdrawal:
    """Save a notice next to each connected copy, and return what remains to be done."""
    op_id = withdrawal.operation_id
    notice = dump_notice(op_id, withdrawal.digests, withdrawal.token_number)
    reached = set[str]()
    for destination_id, folder in _connected_copies(withdrawal, places, index_of(journal)):
        with suppress(FileAccessError):
            path, exists = place_for(folder, f"{op_id}{NOTICE_ENDING}", notice, NOTICE_ENDING)
            if not exists:
                write_file(path, notice)
            journal.record(
                JournalEvent.WITHDRAWAL_SAVED,
                operation_id=op_id,
                digests=withdrawal.digests,
                file=str(path),
                destination=destination_id,
            )
            reached.add(destination_id)
    unreached = (it for it in withdrawal.unreached if it.id not in reached)
    return replace(withdrawal, unreached=tuple(unreached))


def _connected_copies(
    withdrawal: Withdrawal, places: ReplyPlaces, index: CoordinatorIndex
) -> Iterator[tuple[str, Path]]:
    """Yield the destination ID and the folder of each connected copy that needs a notice."""
    op_id = withdrawal.operation_id
    unreached = {destination.id for destination in withdrawal.unreached}
    for folder in places.own.get(op_id, ()):
        outer = folder if folder in places.ids else folder.parent  # Windows extracts NAME/NAME.
        if places.ids[outer] in unreached:
            yield places.ids[outer], folder
    if all(destination.is_operation_folder for destination in index.destinations(op_id)):
        return
    # A flat folder is recorded by its path, which drives share and change. Its files decide.
    paths = [it.id for it in withdrawal.unreached if not it.is_operation_folder]
    stems = tuple(index.stems_of(op_id))
    for root in sorted(places.roots, key=lambda root: str(root) not in paths):
        is_expected = str(root) in paths
        with suppress(SilentFolderError):
            if in_folder(root, partial(_is_due, root, stems, withdrawal, is_expected)):
                path = str(root) if is_expected or not paths else paths[0]
                paths = [other for other in paths if other != path]
                yield path, root


def _is_due(
    folder: Path, stems: tuple[str, ...], withdrawal: Withdrawal, is_expected: bool
) -> bool:
    """Return whether a flat folder has a withdrawn copy that is not accounted for."""
    listing = list_folder(folder)
    digests = withdrawal.digests
    if not is_expected and withdrawn_digests(listing).issuperset(digests):
        return False
    named = examined(it for it in listing.files if it.name.startswith(stems))
    files = documents(named, len(named))
    return any(subject_of(file).hex() in digests for _path, file in files)
