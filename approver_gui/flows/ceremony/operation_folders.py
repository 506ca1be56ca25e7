# SPDX-License-Identifier: Apache-2.0
"""The folder of each operation on a drive: writing to it, and finding it again.

A *root* is the drive or folder that the coordinator chose. An operation keeps the folder name
under which it was first copied, on every root. No file is overwritten, an identical file is
reused, and links are not followed.
"""

import errno
import os
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from itertools import islice
from pathlib import Path, PurePosixPath

from approver_gui.errors import TokenFileError
from approver_gui.files import make_folder_like_parent
from approver_gui.flows.ceremony.ceremony import Ceremony
from approver_gui.flows.ceremony.receipts import ENDING, receipt_of
from approver_gui.flows.ceremony.record import index_of
from approver_gui.flows.ceremony.request_store import StoredRequest
from approver_gui.flows.ceremony.review_requests import ReviewRequests, unsigned_file
from approver_gui.flows.ceremony.sheets import (
    HandedOutToken,
    attached_files,
    place_for,
    write_token_files,
)
from approver_gui.flows.ceremony.signatures import SignatureStore
from approver_gui.flows.exchange.listing import MAX_NAMES
from approver_gui.flows.exchange.operation_names import (
    drive_folder,
    folder_id,
    folder_name,
    receipt_name,
    token_name,
)
from approver_gui.flows.files import ROOTS, write_and_record, writing
from approver_gui.flows.receipt_file import dump, parse
from approver_gui.journal import Act, Journal
from approver_gui.signing.checks import service_of
from approver_gui.tokens.sheet import OperationRequest

WrittenFiles = Sequence[tuple[Path, bytes]]


@dataclass(frozen=True, slots=True)
class WaitingReceipt:
    """A receipt that is to be written to its operation's folder."""

    ceremony: str
    operation_id: str
    part: int  # the position in a transaction, or 0 if it is the only token
    data: bytes


# --- Writing ---


def send_requests(
    reviews: ReviewRequests, requests: Sequence[StoredRequest], root: Path, journal: Journal
) -> WrittenFiles:
    """Write a request, or the requests of a batch, and the payloads to one folder."""
    sheet, ids = requests[0].sheet, [stored.operation_id for stored in requests]
    folder = _make_folder(root, ids, sheet.service, _subject(sheet, len(ids)), journal)
    paths = reviews.write(requests, folder, by_id=True)
    return [*zip(paths, map(unsigned_file, requests), strict=True)]


def send_tokens(
    ceremonies: Sequence[Ceremony], root: Path, journal: Journal, *, with_payloads: bool = True
) -> tuple[HandedOutToken, ...]:
    """Write the live tokens of a ceremony, batch or transaction to one folder."""
    folder = _folder_for(ceremonies, root, journal)
    return tuple(
        write_token_files(
            ceremony.original,
            folder,
            journal,
            ceremony.id,
            together=attached_files(
                ceremony, with_payload=with_payloads and _part(ceremony) <= 1
            ),
            proposed=token_name(ceremony.operation_id, ceremony.token_number, _part(ceremony)),
        )
        for ceremony in ceremonies
        if ceremony.is_live
    )


def save_receipts(ceremonies: Sequence[Ceremony], root: Path, journal: Journal) -> WrittenFiles:
    """Write the receipts of a ceremony, batch or transaction to its folder."""
    folder = _folder_for(ceremonies, root, journal)
    receipts = [
        WaitingReceipt(ceremony.id, ceremony.operation_id, _part(ceremony), dump(receipt))
        for ceremony in ceremonies
        if (receipt := receipt_of(ceremony))
    ]
    return write_receipts(receipts, folder, journal)


def write_receipts(
    receipts: Sequence[WaitingReceipt], folder: Path, journal: Journal
) -> WrittenFiles:
    """Write receipts to their operation's folder, which must exist."""
    written = []
    for receipt in receipts:
        data, name = receipt.data, receipt_name(receipt.operation_id, receipt.part)
        path, exists = place_for(folder, name, data, ENDING)
        if not exists:
            write_and_record(path, data, journal, Act.RECEIPT_SAVED, ceremony=receipt.ceremony)
        written.append((path, data))
    return written


def waiting_receipts(
    store: SignatureStore, journal: Journal
) -> dict[str, list[WaitingReceipt]]:
    """Return the stored receipts that their operation's folder still lacks, by operation ID.

    An incomplete transaction has no receipts. Raises JournalError.
    """
    index = index_of(journal)
    waiting: dict[str, list[WaitingReceipt]] = {}
    for token in index.undelivered:
        if (data := store.receipt(token.ceremony)) is None:
            continue
        with suppress(TokenFileError):  # A damaged receipt is not copied.
            sheet, op_id = parse(data).sheet.sheet, token.operation_id
            executed = sum(
                other.is_executed and other.operation_id == op_id
                for other in index.record_of(token.ceremony).tokens
            )
            if executed >= sheet.parts:
                part = sheet.part if sheet.parts > 1 else 0
                receipt = WaitingReceipt(token.ceremony, op_id, part, data)
                waiting.setdefault(op_id, []).append(receipt)
    return waiting


def _part(ceremony: Ceremony) -> int:
    """Return a token's position in its transaction, or 0 if it is the only token."""
    sheet = ceremony.sheet.sheet if ceremony.sheet else None
    return sheet.part if sheet and sheet.parts > 1 else 0


def _subject(sheet: OperationRequest, count: int) -> str:
    if sheet.payload is None:
        target = sheet.argument("username") or (sheet.key.label if sheet.key else "")
        return f"{sheet.operation}-{target}"
    stem = PurePosixPath(sheet.payload.name).stem
    return f"{count}-files-{stem}" if count > 1 else stem


def _folder_for(ceremonies: Sequence[Ceremony], root: Path, journal: Journal) -> Path:
    first, ids = ceremonies[0], [*dict.fromkeys(c.operation_id for c in ceremonies)]
    subject = _subject(first.sheet.sheet, len(ids)) if first.sheet else "drill"
    return _make_folder(root, ids, service_of(first.token) or "", subject, journal)


def _make_folder(
    root: Path, ids: Sequence[str], service: str, subject: str, journal: Journal
) -> Path:
    earlier = next(filter(None, map(index_of(journal).folder_of, ids)), None)
    name = earlier.name if earlier else folder_name(service, subject, ids[0])
    root = drive_folder(root)
    folder = next(_folders_in(root, {folder_id(name)}), root / name)
    with writing(folder):
        if not is_available(root):
            raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT))
        if folder.is_symlink():
            raise FileExistsError(errno.EEXIST, os.strerror(errno.EEXIST))
        make_folder_like_parent(folder)
    return folder


# --- Finding ---


def is_available(root: Path, mount_roots: Collection[Path] = ROOTS) -> bool:
    """Return whether a folder exists and is not the empty mount point of a removed drive."""
    try:
        with os.scandir(root) as entries:
            is_empty = next(entries, None) is None
    except (OSError, ValueError):
        return False
    return not (is_empty and root.parent in mount_roots and not os.path.ismount(root))


@dataclass(frozen=True, slots=True)
class FoundFolders:
    """The places in which some operations have folders."""

    root: Path | None  # the chosen root or its new path; None if it is not available
    present: Mapping[str, tuple[Path, ...]]  # by operation ID; only IDs that have a folder
    last: Mapping[str, Path]  # the folder that each operation was last copied to


def find_folders(
    root: Path, drives: Sequence[Path], ids: Collection[str], journal: Journal
) -> FoundFolders:
    """Find the folders of operations in a root and on the connected drives.

    A drive may return under another mount point or letter, so every ending of the root's path
    is tried on each drive. Raises JournalError.
    """
    index = index_of(journal)
    last = {op_id: folder for op_id in ids if (folder := index.folder_of(op_id))}
    labels = {op_id: folder_id(last[op_id].name) if op_id in last else op_id for op_id in ids}
    starts = range(len(root.parts), 0, -1)
    moved = (drive.joinpath(*root.parts[start:]) for drive in drives for start in starts)
    roots = dict.fromkeys((root, *(folder.parent for folder in last.values()), *moved))
    folders = [f for place in roots for f in _folders_in(place, {*labels.values()})]
    present = {
        op_id: own
        for op_id, label in labels.items()
        if (own := tuple(f for f in folders if folder_id(f.name) == label))
    }
    on_drives = (f.parent for f in folders if any(map(f.is_relative_to, drives)))
    return FoundFolders(root if is_available(root) else next(on_drives, None), present, last)


def _folders_in(root: Path, ids: Collection[str]) -> Iterator[Path]:
    names = []
    with suppress(OSError, ValueError), os.scandir(root) as entries:
        names = [
            entry.name
            for entry in islice(entries, MAX_NAMES if ids else 0)
            if folder_id(entry.name) in ids and entry.is_dir(follow_symlinks=False)
        ]
    return (root / name for name in sorted(names))
