# SPDX-License-Identifier: Apache-2.0
"""The copies of payloads on an approver's computer. No copy outlives its operation.

``reviewed/`` has the payload of each accepted request, so that it need not be sent again and
its checks can run again when the token arrives. ``received/`` has a folder for each QR code
scan, and next to it a list of the scan's payloads with their operations and expiry. Older
versions wrote no such list, so their scans are only reported, never deleted.
"""

__lazy_modules__ = [
    "approver_gui.flows.approving.files.folder_search",
    "approver_gui.payloads.preview",
    "approver_gui.tokens.documents",
]

import hashlib
import os
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

from approver_gui.errors import JournalError
from approver_gui.filesystem import make_private_folder, read_limited, write_atomically
from approver_gui.flows.approving.files.folder_search import is_exchange_file
from approver_gui.flows.approving.files.related_files import (
    AttachedSheet,
    RelatedFiles,
    preview_for,
)
from approver_gui.flows.approving.record import (
    LONGEST_WAIT,
    OperationRecords,
    awaits_receipt,
    records_of,
)
from approver_gui.flows.user_files import writing
from approver_gui.journal import Journal
from approver_gui.parsing import records
from approver_gui.payloads.preview import MAX_DRAWN_BYTES
from approver_gui.signing.token_file import MAX_FILE_BYTES
from approver_gui.text import Sentence, say
from approver_gui.tokens.content import content_digest
from approver_gui.tokens.documents import read_document, statement_of
from approver_gui.tokens.request_file import LONGEST_REVIEW
from approver_gui.tokens.sheet import OperationRequest, PayloadFacts

SCAN_FORMAT = "approver-gui/scan/1"
_SCAN_ENDING = ".payloads.json"
_SHORTEST_KEEPING = timedelta(hours=1)  # the sender's clock may differ from this computer's


@dataclass(frozen=True, slots=True)
class _ScannedPayload:
    name: str
    sha256: str
    contents: tuple[str, ...]  # of the operations in the same scan that have this payload
    until: datetime


@dataclass(frozen=True, slots=True)
class _Scan:
    scanned_at: float  # Unix time; a stored datetime would lose the fraction of a second
    payloads: tuple[_ScannedPayload, ...]


def record_scan(place: Path, files: Mapping[str, bytes], at: datetime) -> None:
    """List a scan's payloads next to its folder, so that they are deleted in due course.

    Call this before writing the files. Raises OSError.
    """
    sheets = [*filter(None, map(_operation_in, files.values()))]
    earlier = _read_scan(place)  # two scans in the same second share a folder
    payloads = list(earlier.payloads if earlier else ())
    for name, data in files.items():
        digest = hashlib.sha256(data).digest()
        owners = [it for it in sheets if it.payload and it.payload.sha256 == digest]
        if owners or not is_exchange_file(name, data):
            until = max((it.valid_until for it in owners), default=at + LONGEST_REVIEW)
            until = min(max(until, at + _SHORTEST_KEEPING), at + LONGEST_REVIEW)
            contents = tuple(dict.fromkeys(map(content_digest, owners)))
            payloads.append(_ScannedPayload(name, digest.hex(), contents, until))
    _write_scan(place, _Scan(at.timestamp(), tuple(payloads)))


def unrecorded_files(received: Path) -> tuple[Path, ...]:
    """Return the scanned files that are never deleted automatically."""
    places = (received / name for name in sorted(_names(received)))
    unrecorded = (place for place in places if place.is_dir() and not _read_scan(place))
    return tuple(place / name for place in unrecorded for name in sorted(_names(place)))


def delete_scanned(paths: Iterable[Path]) -> None:
    """Delete scanned files, and their folders once they are empty. Raises FileAccessError."""
    for path in paths:
        with writing(path):
            path.unlink(missing_ok=True)
        with suppress(OSError):
            path.parent.rmdir()


def _operation_in(untrusted: bytes) -> OperationRequest | None:
    file = statement_of(read_document(untrusted))
    return file.sheet if file else None


def _read_scan(place: Path) -> _Scan | None:
    with suppress(OSError, ValueError):
        data = read_limited(place.with_name(place.name + _SCAN_ENDING), MAX_FILE_BYTES)
        return records.load(_Scan, data, format=SCAN_FORMAT)
    return None


def _write_scan(place: Path, scan: _Scan) -> None:
    data = records.dump(scan, format=SCAN_FORMAT)
    write_atomically(place.with_name(place.name + _SCAN_ENDING), data, replace=True)


def _names(folder: Path) -> list[str]:
    with suppress(OSError):
        return os.listdir(folder)  # noqa: PTH208 - creating thousands of paths is slow
    return []


class ReviewedPayloads:
    """The stored payloads of accepted requests and, if ``received`` is given, of scans.

    The file of an accepted request is named ``<SHA-256>.<expiry in Unix time>``.
    """

    def __init__(self, folder: Path, received: Path | None = None) -> None:
        self._folder = folder
        self._received = received

    @classmethod
    def beside(cls, journal: Path, received: Path | None = None) -> ReviewedPayloads:
        """Return the store of reviewed payloads that is next to a journal file."""
        return cls(journal.with_name("reviewed"), received)

    def keep(self, attached_sheet: AttachedSheet | None, now: datetime) -> Sentence | None:
        """Store a request's payload. Return a message for the approver if that fails."""
        payload = attached_sheet.file.sheet.payload if attached_sheet else None
        if attached_sheet is None or payload is None or attached_sheet.preview is None:
            return None
        if payload.size > MAX_DRAWN_BYTES:
            return None
        until = min(attached_sheet.file.sheet.valid_until, now + LONGEST_REVIEW)
        path = self._folder / f"{payload.sha256.hex()}.{int(until.timestamp())}"
        try:
            make_private_folder(self._folder)
            write_atomically(path, attached_sheet.preview.raw, replace=True)
        except OSError as error:
            message = say(
                "The request was accepted, but its payload could not be kept in {path}"
                " ({reason}). Keep the file, and put it next to the token when that arrives."
            )
            reason = error.strerror or type(error).__name__
            return message.format(path=str(self._folder), reason=reason)
        return None

    def attach(self, related: RelatedFiles) -> RelatedFiles:
        """Attach a stored copy of the payload, unless the token's folder has the payload.

        The copy takes precedence over a file that only has the payload's name.
        """
        attached = related.attached_sheet
        payload = attached.file.sheet.payload if attached else None
        if attached is None or payload is None or attached.seen is PayloadFacts.SAME:
            return related
        for path in self.copies_of(payload.sha256.hex()):
            with suppress(OSError):
                data = read_limited(path, MAX_DRAWN_BYTES)
                if (len(data), hashlib.sha256(data).digest()) == (payload.size, payload.sha256):
                    completed = replace(
                        attached,
                        seen=PayloadFacts.SAME,
                        payload=path,
                        preview=preview_for(attached.file.sheet, data),
                        is_own_copy=True,
                    )
                    return replace(related, attached_sheet=completed)
        return related

    def sweep(self, journal: Journal, now: datetime) -> None:
        """Delete the copies whose operations have ended, or expired with no receipt due."""
        self.discard(now - LONGEST_WAIT)  # even if the journal cannot be read
        # The folders are listed first, in case another instance is accepting a request.
        names, scans = _names(self._folder), list(self._scans())
        if not names and not scans:
            return
        with suppress(JournalError):  # Opening a file reports it.
            known = records_of(journal)
            for digest in {name.partition(".")[0] for name in names} - {""}:
                if not any(
                    record.needs_payload(now) or awaits_receipt(known, record, now)
                    for record in known.with_payload(digest)
                ):
                    self._delete(name for name in names if name.startswith(digest))
            for place, scan in scans:
                _sweep_scan(place, scan, known, now)

    def discard(self, now: datetime, rejected: bytes = b"") -> None:
        """Delete the payloads of expired requests, and any whose SHA-256 is ``rejected``."""
        for name in _names(self._folder):
            digest, _dot, expiry = name.partition(".")
            if expiry.isdecimal() and (
                now.timestamp() >= int(expiry) or digest == rejected.hex()
            ):
                self._delete((name,))

    def _delete(self, names: Iterable[str]) -> None:
        for name in names:
            with suppress(OSError):
                (self._folder / name).unlink()

    def copies_of(self, digest: str) -> Iterator[Path]:
        yield from (self._folder / it for it in _names(self._folder) if it.startswith(digest))
        for place, scan in self._scans():
            yield from (place / item.name for item in scan.payloads if item.sha256 == digest)

    def _scans(self) -> Iterator[tuple[Path, _Scan]]:
        """Yield the scans that still have payloads."""
        for name in _names(self._received) if self._received else ():
            if self._received and name.endswith(_SCAN_ENDING):
                place = self._received / name.removesuffix(_SCAN_ENDING)
                if (scan := _read_scan(place)) and scan.payloads:
                    yield place, scan


def _sweep_scan(place: Path, scan: _Scan, known: OperationRecords, now: datetime) -> None:
    """Delete a scan's unneeded payloads. Tokens, replies and receipts are kept."""
    scanned_at = datetime.fromtimestamp(scan.scanned_at, UTC)

    def is_over(payload: _ScannedPayload) -> bool:
        owners = [*map(known.of, payload.contents)] or known.with_payload(payload.sha256)
        has_ended = bool(owners) and all(it.has_ended_since(scanned_at) for it in owners)
        is_expired = now >= payload.until
        return has_ended or (
            is_expired and not any(awaits_receipt(known, it, now) for it in owners)
        )

    if over := [payload for payload in scan.payloads if is_over(payload)]:
        with suppress(OSError):  # The next sweep tries again.
            for payload in over:
                (place / Path(payload.name).name).unlink(missing_ok=True)
            rest = tuple(payload for payload in scan.payloads if payload not in over)
            _write_scan(place, replace(scan, payloads=rest))
