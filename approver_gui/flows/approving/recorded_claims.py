# SPDX-License-Identifier: Apache-2.0
"""Record the rejections and withdrawals on a drive when they are first seen.

A rejection is the approver's own if its signature verifies with a key on this computer, and
then counts like one that was made here. Any other is unverified, and only adds caution.

The signature covers only the digest of a request or token. The rest of its scope is taken from
the request or sheet with that digest. A false sheet can therefore add a warning, but nothing
that is recognised ever removes one.
"""

__lazy_modules__ = [
    "approver_gui.flows.approving.checks.reviews",
    "approver_gui.flows.approving.files.folder_search",
    "approver_gui.flows.exchange.nearby_files",
]

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import AbstractContextManager, nullcontext
from functools import cache, cached_property, partial
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING, cast

from approver_gui.errors import KeyStoreError
from approver_gui.flows.approving.checks.reviews import rejected_facts, retract, scope_of
from approver_gui.flows.approving.files.folder_search import rejected_operation
from approver_gui.flows.approving.files.related_files import RelatedFiles
from approver_gui.flows.approving.profiles.earlier_payloads import EarlierPayloads
from approver_gui.flows.approving.record import OperationRecords, records_of
from approver_gui.flows.exchange.listing import list_folder
from approver_gui.flows.exchange.nearby_files import documents, examined, related_files
from approver_gui.flows.exchange.operation_names import drive_folder, labelled_id
from approver_gui.flows.folder_timeout import time_limited
from approver_gui.journal import Entry, Fact, Journal, JournalEvent, TaskEvent
from approver_gui.journal.summaries import EntrySummary
from approver_gui.text import utc
from approver_gui.tokens.rejection import MAX_FILE_BYTES, RejectionFile

if TYPE_CHECKING:
    from approver_gui.keys.store import KeyInfo

_MOST_FOLDERS = 200  # searched when a file is opened; the inbox reads the older ones too
type _Found = tuple[Path, RejectionFile]
type _Keys = Callable[[], Sequence["KeyInfo"]]


def rejections_near(related: RelatedFiles) -> Iterator[_Found]:
    """Yield the rejections in an opened file's folder and in the other folders of its drive.

    Unless the file's own folder has a rejection, only files that are named like one are read.
    """
    folder = related.path.absolute().parent
    drive = list_folder(drive_folder(drive_folder(folder)))  # Windows extracts to NAME/NAME.
    others = (path for path, _time in drive.operation_folders()[:_MOST_FOLDERS])
    listings = (drive, *map(list_folder, {folder, *others} - {drive.folder}))
    named = examined(it for at in listings for it in at.files if "reject" in it.name.lower())
    own = related_files(related.path, most_bytes=MAX_FILE_BYTES) if related.rejections else ()
    for path, file in (*documents(own), *documents(named)):
        if isinstance(file, RejectionFile):
            yield path, file


def unrecorded_rejections(
    found: Iterable[_Found], records: OperationRecords, keys: _Keys
) -> list[_Found]:
    """Return the rejections that the records lack, or lack the scope of, oldest first."""
    keys = cache(keys)
    try:
        new = [it for it in found if not _is_recorded(it[1], records, keys, needs_scope=True)]
        if new:
            keys()
    except KeyStoreError, OSError:  # Nothing can be signed then, and V6 still shows them.
        return []
    return sorted(new, key=lambda item: item[1].rejection.at)


def _is_own(file: RejectionFile, keys: _Keys) -> bool:
    return any(key.public.verify_sheet(file.encoding, file.signature) for key in keys())


def _is_recorded(
    file: RejectionFile, records: OperationRecords, keys: _Keys, *, needs_scope: bool
) -> bool:
    claim = file.rejection

    def is_enough(entry: Entry) -> bool:
        return not (needs_scope and "rejected_at" in entry.facts and not entry.text("content"))

    own = records.about_token(claim.token.hex(), JournalEvent.TOKEN_REJECTED)
    if any(entry.at >= claim.at and is_enough(entry) for entry in own):
        return True
    seen = records.claims.rejections.get(claim)
    return seen is not None and is_enough(seen) and not _is_own(file, keys)


def record_withdrawals(digests: Iterable[str], journal: Journal) -> None:
    """Record that notices name these requests or tokens. Raises JournalError."""
    for digest in sorted(set(digests) - records_of(journal).claims.withdrawn):
        _record_claim(journal, JournalEvent.WITHDRAWAL_SEEN, {"digests": (digest,)})


def _record_claim(journal: Journal, event: JournalEvent, facts: dict[str, Fact]) -> None:
    """Record an unverified claim or, if it is over a limit, keep it in memory."""
    claims = records_of(journal).claims
    entry = Entry(0, journal.clock(), event, facts, "", "")
    if claims.has_room_for(entry):
        journal.record(event, **facts)
    else:
        claims.add(entry, is_recorded=False)


def recognise_rejections(
    found: Iterable[_Found], journal: Journal, keys: _Keys, opened: Path | None = None
) -> None:
    """Record the rejections among ``found`` that are new. Raises JournalError.

    The rejected request or sheet is looked for next to the rejection, then next to ``opened``.
    """
    keys = cache(keys)
    for path, file in unrecorded_rejections(found, records_of(journal), keys):
        rejection = file.rejection
        facts: dict[str, Fact] = {"digests": (rejection.token.hex(),)}
        operation = time_limited(
            path.parent, partial(rejected_operation, path, rejection.token)
        )
        if opened and not operation:
            operation = rejected_operation(opened, rejection.token, by_id=False)
        if operation:
            attached, digests = operation
            sheet = attached.file.sheet
            facts = {
                "digests": digests,
                **rejected_facts(attached),
                "requester": sheet.requester,
            }
            facts["payload_name"] = sheet.payload.name if sheet.payload else ""
            if sha256(attached.file.body).digest() == rejection.token:
                facts["review_request"] = digests[0]
        if label := labelled_id(path):
            facts["operation_id"] = label
        with journal.deciding():
            if _is_recorded(file, records_of(journal), keys, needs_scope=bool(operation)):
                continue
            facts |= {"reason": rejection.reason, "rejected_at": utc(rejection.at)}
            if not _is_own(file, keys):
                facts |= scope_of(operation[0]).facts() if operation else {}
                facts |= {"username": rejection.username, "token": rejection.token.hex()}
                _record_claim(journal, JournalEvent.REJECTION_SEEN, facts | {"file": str(path)})
                continue
            entry = journal.record(JournalEvent.REJECTION_RECOGNISED, file=str(path), **facts)
            if (content := entry.text("content")) and not isinstance(journal, ReadOnlyJournal):
                retract(
                    content, journal, EarlierPayloads.beside(journal.path), is_rejected=True
                )


class ReadOnlyJournal(Journal):
    """A view of a journal whose new entries reach only its own records, never the file."""

    @cached_property
    def _records(self) -> OperationRecords:
        return super().summary(OperationRecords)

    def summary[S: EntrySummary](self, kind: type[S], *, all_archives: bool = False) -> S:
        if kind is OperationRecords:
            return cast("S", self._records)
        return super().summary(kind, all_archives=all_archives)

    def deciding(self) -> AbstractContextManager[None]:
        return nullcontext()

    def record(self, event: JournalEvent | TaskEvent, **facts: Fact) -> Entry:
        number = 1 + max((entry.number for entry in self._records.history()[-1:]), default=0)
        self._records.add(entry := Entry(number, self.clock(), event, facts, "", ""))
        return entry
