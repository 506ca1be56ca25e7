# SPDX-License-Identifier: Apache-2.0
"""Verifying and storing the receipts of signatures that other computers have requested.

A receipt is stored if this journal did not issue its token, this computer has used its HSM key,
and a roster of that key's cluster verifies it. No session is needed.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from functools import cache
from hashlib import sha256
from pathlib import Path
from typing import ClassVar, NamedTuple

from approver_gui.errors import FileAccessError
from approver_gui.flows.ceremony.colleagues.row_facts import row_facts
from approver_gui.flows.ceremony.operations.payload import FileSource, read_source
from approver_gui.flows.ceremony.operations.signatures import SignatureStore
from approver_gui.flows.ceremony.receipts import ENDING
from approver_gui.flows.ceremony.record import ID_DIGITS
from approver_gui.flows.ceremony.signed.signed_files import SignedFiles
from approver_gui.flows.cluster.cluster_identity import KnownClusters
from approver_gui.flows.cluster.roster_file import earlier_rosters_folder, keep_roster_version
from approver_gui.flows.cluster.roster_versions import RosterVersion, roster_versions
from approver_gui.flows.exchange.listing import list_folder
from approver_gui.flows.exchange.operation_names import drive_folder, labelled_id
from approver_gui.flows.exchange.rejection_reader import ListedFile
from approver_gui.flows.folder_timeout import time_limited
from approver_gui.flows.receipts.receipt import (
    SeenPayload,
    check_execution,
    check_receipt,
    read_signed_file,
)
from approver_gui.flows.receipts.receipt_file import MAX_FILE_BYTES, ReceiptFile, parse
from approver_gui.flows.user_files import changing, read_file
from approver_gui.journal import Entry, Fact, Journal
from approver_gui.journal.events import JournalEvent
from approver_gui.keys.team.roster import Roster, dump
from approver_gui.settings import AppFolders
from approver_gui.signing.checks import Verdict
from approver_gui.signing.messages import TokenFileError
from approver_gui.text import Sentence, say, utc
from approver_gui.tokens.file_matching import MAX_NAMED
from approver_gui.tokens.sheet import OperationRequest, token_issued_at

_LEAST_QUORUM = 2

type _Sizes = Callable[[Path], Mapping[int, Sequence[Path]]]


class KnownTokens:
    """A journal summary of the tokens that were issued here, or whose receipt is stored."""

    EVENTS: ClassVar[Collection[str]] = (
        JournalEvent.TOKEN_ASKED,
        JournalEvent.TOKEN_ISSUED,
        JournalEvent.EXECUTION_BEGUN,
        JournalEvent.RECEIPT_SAVED,
        JournalEvent.RECEIPT_STORED,
    )

    def __init__(self) -> None:
        self.tokens: set[str] = set()  # digests
        self.ceremonies: set[str] = set()  # IDs
        self.receipts: set[str] = set()  # the SHA-256 of each file, which saves parsing it

    def add(self, entry: Entry) -> None:
        is_saved = entry.event == JournalEvent.RECEIPT_SAVED
        self.tokens.add(entry.text("token"))
        self.ceremonies.add(entry.text("ceremony"))
        self.receipts.add(entry.text("sha256" if is_saved else "receipt_sha256"))


class FoundReceipt(NamedTuple):
    """The receipt of a signature, before it is verified."""

    path: Path
    receipt: ReceiptFile
    data: bytes

    @property
    def sheet(self) -> OperationRequest:
        return self.receipt.sheet.sheet


class ColleagueReceipts:
    """A reader of receipts, which reads an unchanged file only once.

    Use an instance from one thread. Its methods raise FileAccessError and JournalError.
    """

    def __init__(self, places: AppFolders, clock: Callable[[], datetime]) -> None:
        self._places = places
        self._journal = Journal(places.journal_file, clock, all_archives=True)
        self._signed_files = SignedFiles(self._journal, clock, lambda _message: None)
        self._found: dict[ListedFile, FoundReceipt | None] = {}

    def is_known(self, sheet: OperationRequest) -> bool:
        """Return whether this computer has issued a sheet's token, or has its receipt."""
        return sheet.token.hex() in self._journal.summary(KnownTokens).tokens

    def store(
        self, files: Iterable[ListedFile], in_use: Mapping[str, Roster] | None = None
    ) -> list[FoundReceipt]:
        """Store the new receipts among some files, and return those that cannot be verified.

        ``in_use`` has the roster of a session, by the ID of its cluster.
        """
        in_use = in_use or {}
        self._found = {
            file: self._found[file] if file in self._found else self._read(file)
            for file in files
            if file.path.name.lower().endswith(ENDING)
        }
        new = [it for it in self._found.values() if it and not self.is_known(it.sheet)]
        # Of several copies, the one that is named after its operation has the file beside it.
        new.sort(key=lambda it: (it.sheet.made_at, it.sheet.part, not labelled_id(it.path)))
        clusters = KnownClusters(self._places.clusters_file).all() if new else ()
        owners = {
            bytes.fromhex(key.sha256): (cluster.id, cluster.cluster_id or cluster.id)
            for cluster in sorted(clusters, key=lambda it: it.id in in_use)
            for key in cluster.keys
        }

        @cache
        def versions(name: str, cluster_id: str) -> list[RosterVersion]:
            path = self._places.rosters_folder / f"{name}.json"
            first = [RosterVersion(in_use[name])] if name in in_use else []
            return [*first, *roster_versions(self._journal, cluster_id, path)]

        sizes = cache(_files_by_size)
        tried = []
        for found in new:
            owner = found.sheet.key and owners.get(found.sheet.key.fingerprint or b"")
            if owner and not self.is_known(found.sheet):  # It may have been a copy.
                tried.append(found)
                self._verify(found, owner[1], versions(*owner), sizes)
        return [found for found in tried if not self.is_known(found.sheet)]

    def _read(self, file: ListedFile) -> FoundReceipt | None:
        with suppress(FileAccessError, TokenFileError):  # The sheet beside it still counts.
            data = read_file(file.path, MAX_FILE_BYTES)
            if sha256(data).hexdigest() not in self._journal.summary(KnownTokens).receipts:
                found = FoundReceipt(file.path, parse(data), data)
                return found if found.sheet.payload else None
        return None

    def _verify(
        self,
        found: FoundReceipt,
        cluster_id: str,
        versions: Iterable[RosterVersion],
        sizes: _Sizes,
    ) -> None:
        """Store a receipt if it verifies, with a roster that was in effect if there is one."""
        receipt = found.receipt
        source, seen = _signed_file(found, sizes)
        if not _is_signature_proven(receipt, seen):
            return
        issued_at = max(
            found.sheet.made_at, token_issued_at(receipt.token) or found.sheet.made_at
        )

        def is_replaced(version: RosterVersion) -> bool:
            return version.replaced_at is not None and version.replaced_at <= issued_at

        for version in sorted(versions, key=is_replaced):
            need = max(found.sheet.needed, _LEAST_QUORUM, version.roster.policy.needed or 0)
            checked = check_receipt(receipt, version.roster, need=need, payload=seen)
            if checked.verdict is not Verdict.STOP:
                facts = {
                    "cluster": cluster_id,
                    **row_facts(found.path, receipt, checked, source),
                }
                if version.replaced_at and is_replaced(version):
                    facts["replaced_at"] = utc(version.replaced_at)
                self._keep(found, version.roster, source, facts)
                return

    def _keep(
        self,
        found: FoundReceipt,
        roster: Roster,
        source: FileSource | None,
        facts: Mapping[str, Fact],
    ) -> None:
        """Store a verified receipt. Nothing counts until the journal has its entry."""
        sheet = found.sheet
        ceremony_id = sheet.work[:ID_DIGITS]
        store = SignatureStore(self._places.signatures_folder)
        with changing(store.folder / "colleagues"):  # Other threads read the same folders.
            is_taken = ceremony_id in self._journal.summary(KnownTokens).ceremonies
            if is_taken or self.is_known(sheet):
                return
            store.keep_receipt(ceremony_id, found.data)
            if source and not sheet.is_transaction:
                named = replace(source, name=str(facts["file"]))
                self._signed_files.add(
                    ceremony_id, named, found.receipt.public_pem, sheet.made_at
                )
            folder = earlier_rosters_folder(self._places.roster_file)
            self._journal.record(
                JournalEvent.RECEIPT_STORED,
                ceremony=ceremony_id,
                **facts,
                receipt_sha256=sha256(found.data).hexdigest(),
                roster_sha256=keep_roster_version(folder, dump(roster)),
            )


def unverified_message(receipts: Iterable[FoundReceipt]) -> Sentence | None:
    """Return the warning about receipts that could not be stored, or None if there are none."""
    paths = [*{it.sheet.token: str(it.path) for it in receipts}.values()]
    if not paths:
        return None
    message = say(
        "These receipts name a key of this computer but cannot be verified, so the evidence"
        " omits them: {files}. Ask the other coordinator for the current roster and the signed"
        " files."
    )
    return message.format(files=(*paths[:MAX_NAMED], *["..."] * (len(paths) > MAX_NAMED)))


def _is_signature_proven(receipt: ReceiptFile, seen: SeenPayload | None) -> bool:
    # A transaction's sheet names the digest, so its approvers have linked that to the file.
    findings = check_execution(receipt, seen, is_digest_verified=True)
    return any((it.check_id, it.verdict) == ("Q4", Verdict.GOOD) for it in findings)


def _signed_file(
    found: FoundReceipt, sizes: _Sizes
) -> tuple[FileSource, SeenPayload] | tuple[None, None]:
    """Read a receipt's file, if it is beside it or its operation's folder, under any name."""
    if wanted := found.sheet.payload:
        folders = dict.fromkeys((found.path.parent, drive_folder(found.path.parent)))
        candidates = (path for it in folders for path in sizes(it).get(wanted.size, ()))
        for path in sorted(candidates, key=lambda it: it.name != wanted.name):
            with suppress(FileAccessError, TokenFileError):
                if (source := read_source(path)).sha256 == wanted.sha256:
                    return source, read_signed_file(path, found.receipt)
    return None, None


def _files_by_size(folder: Path) -> dict[int, list[Path]]:
    def read() -> dict[int, list[Path]]:
        sizes = defaultdict(list)
        for entry in list_folder(folder).files:
            with suppress(OSError):  # It was removed after it was listed.
                sizes[entry.stat(follow_symlinks=False).st_size].append(Path(entry))
        return sizes

    return time_limited(folder, read)
