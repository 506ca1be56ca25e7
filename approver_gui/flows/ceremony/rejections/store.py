# SPDX-License-Identifier: Apache-2.0
"""Signed rejections and the files that they refer to, stored next to the journal.

A rejection names only the digest of a request or token, and it can arrive after that token
has expired. Every request, token and sheet is therefore stored when it is created. Payloads
are not stored here.

The journal decides which rejections apply (see ``record``). These files are the evidence for
receipts.
"""

import hashlib
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from enum import Enum, auto

from approver_gui.errors import FileAccessError, TokenFileError
from approver_gui.filesystem import make_private_folder, write_atomically
from approver_gui.flows.ceremony.record import (
    CoordinatorIndex,
    CoordinatorRecord,
    RecordedRejection,
    index_of,
)
from approver_gui.flows.ceremony.rejections.unverified import (
    discard_unverified,
    keep_unverified,
    unverified_id,
)
from approver_gui.flows.receipts.receipt_file import RejectedFile
from approver_gui.flows.user_files import read_file, writing
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.team.roster import Roster
from approver_gui.keys.team.signers import attributed_to_signer
from approver_gui.signing.token_file import MAX_FILE_BYTES, ServiceToken
from approver_gui.tokens import codec, operation_file, rejection, request_file
from approver_gui.tokens.content import RejectionScope, rejection_scope
from approver_gui.tokens.rejection import RejectionFile
from approver_gui.tokens.request_file import ReviewRequest
from approver_gui.tokens.sheet import OperationRequest, SheetSignature

FOLDER = "operations"
_NO_SIGNATURE = SheetSignature("", bytes(256))


class RejectionOutcome(Enum):
    """The result of adding a returned rejection."""

    ADDED = auto()
    KNOWN = auto()
    UNVERIFIED = auto()  # no key in the roster verifies it; it is stored and checked again
    UNRELATED = auto()  # not for a request or token from this computer


@dataclass(frozen=True, slots=True)
class RebuiltRejection(RejectionFile):
    """A rejection whose file is missing or damaged. Its signature does not verify."""

    id: str = ""


def rejection_id(file: RejectionFile) -> str:
    """Return the SHA-256 of a rejection's signed bytes, which is the same for every copy.

    If another user signed it than the one named in it, the hash includes that user's name.
    """
    if isinstance(file, RebuiltRejection):
        return file.id
    return hashlib.sha256(file.encoding + file.attributed_to.encode()).hexdigest()


class RejectionStore:
    """The rejections of a journal's operations. Several processes may share the folder.

    Methods raise JournalError or FileAccessError if a write fails.
    """

    def __init__(self, journal: Journal) -> None:
        self.journal = journal
        self.folder = journal.path.with_name(FOLDER)

    @property
    def index(self) -> CoordinatorIndex:
        """The current records of the journal's operations."""
        return index_of(self.journal)

    def keep(self, file: RejectedFile) -> None:
        """Store a request, or a token and its sheet, in case it is rejected."""
        name = file.digest.hex()
        data = operation_file.in_envelope(file.statement.body, ())
        kind = "request" if isinstance(file.statement, ReviewRequest) else "sheet"
        self.write_file(f"{name}.{kind}.json", data)
        if file.token:
            self.write_file(f"{name}.token.json", codec.dump(file.token))

    def add_returned(
        self, file: RejectionFile, roster: Roster, rejected: RejectedFile | None = None
    ) -> RejectionOutcome:
        """Verify and record the rejection of any request or token from this computer.

        For another computer's request or token, pass that file as ``rejected``.
        """
        digest = file.rejection.token.hex()
        rejected = self.rejected_file(digest) or rejected
        if rejected is None:  # Version 0.2.0 stored only the token's request.
            tokens = self.index.record_of(digest).tokens
            request = next((token.request for token in tokens if token.digest == digest), "")
            rejected = self.rejected_file(request) if request else None
        if rejected is None:
            return RejectionOutcome.UNRELATED
        sheet = rejected.statement.sheet
        verified = attributed_to_signer(file, roster.signers(sheet.service))
        if verified is None:  # An executor or an earlier roster may have verified it.
            known = map(self.file, self.index.record_for(rejection_scope(sheet)).rejections)
            signed = file.encoding, file.signature
            verified = next((it for it in known if (it.encoding, it.signature) == signed), None)
        if verified is None:
            keep_unverified(self, file, rejected)
            return RejectionOutcome.UNVERIFIED
        is_new = self.add(verified, rejected)
        discard_unverified(self, file)
        return RejectionOutcome.ADDED if is_new else RejectionOutcome.KNOWN

    def add(self, file: RejectionFile, rejected: RejectedFile) -> bool:
        """Record a verified rejection, and return whether it is new."""
        scope = rejection_scope(rejected.statement.sheet)
        if self.index.has_rejection(scope, rejection_id(file)):
            self._keep_signed(file)
            return False
        self.record(file, scope, rejected)
        return True

    def record(
        self, file: RejectionFile, scope: RejectionScope, rejected: RejectedFile | None = None
    ) -> None:
        """Record a new rejection in a scope, and store the rejected file if it is known."""
        self._keep_signed(file)
        digest = file.rejection.token
        is_request = False
        if rejected:
            self.keep(rejected)
            is_request = rejected.digest == digest and isinstance(
                rejected.statement, ReviewRequest
            )
        was_unverified = unverified_id(file) in self.index.unverified_rejections
        self.journal.record(
            JournalEvent.REJECTION_ADDED,
            content=scope.content,
            rejection=rejection_id(file),
            username=file.rejection.username,
            reason=file.rejection.reason,
            **{"review_request" if is_request else "token": digest.hex()},
            **({"was_unverified": unverified_id(file)} if was_unverified else {}),
            **scope.facts(),
        )

    def _keep_signed(self, file: RejectionFile) -> None:
        if not isinstance(file, RebuiltRejection):
            self.write_file(f"{rejection_id(file)}.rejected.json", file.data)

    def record_for(self, sheet: OperationRequest) -> CoordinatorRecord:
        """Return an operation's record, with all the rejections in its scope."""
        self.add_missing_scopes()
        return self.index.record_for(rejection_scope(sheet))

    def add_missing_scopes(self) -> None:
        """Record the scopes of earlier versions' rejections, from the stored files."""
        for old in self.index.unscoped_rejections:
            rejected = self.rejected_file(old.rejected)
            if rejected and (facts := rejection_scope(rejected.statement.sheet).facts()):
                self.journal.record(
                    JournalEvent.REJECTION_ADDED, **{**old.added.facts, **facts}
                )

    def add_archived(self, scopes: Sequence[RejectionScope], roster: Roster) -> None:
        """Record the stored rejections in these scopes again, if the journal lacks them."""
        for file in self.archived():
            if rejected := self.rejected_file(file.rejection.token.hex()):
                scope = rejection_scope(rejected.statement.sheet)
                if any(map(scope.overlaps, scopes)):
                    self.add_returned(file, roster)

    def archived(self) -> Iterator[RejectionFile]:
        """Yield the stored rejections that the journal lacks, as after a reset."""
        known = self.index.rejection_ids
        for path in sorted(self.folder.glob("*.rejected.json")):
            if path.name.partition(".")[0] not in known:
                with suppress(FileAccessError, TokenFileError):
                    yield rejection.parse_rejection(self._read(path.name))

    def active_rejections(
        self,
        sheet: OperationRequest,
        ceremony_id: str = "",
        known: Iterable[RejectionFile] = (),
    ) -> tuple[RejectionFile, ...]:
        """Return the rejections that apply to a ceremony or, by default, to the next token.

        Those of the ``known`` rejections that are not in the journal are included. This happens
        if version 0.2.0 received them, or if the journal was reset or damaged.
        """
        record = self.record_for(sheet)
        files = {rejection_id(file): file for file in known}
        active = [self.file(r, files.get(r.id)) for r in record.active_rejections(ceremony_id)]
        recorded = {entry.id for entry in record.rejections}
        unrecorded = (file for name, file in files.items() if name not in recorded)
        return tuple(dict.fromkeys((*active, *unrecorded)))

    def rejected_files(self, rejections: Iterable[RejectionFile]) -> tuple[RejectedFile, ...]:
        """Return the stored requests and tokens that these rejections refer to."""
        digests = dict.fromkeys(file.rejection.token.hex() for file in rejections)
        return tuple(filter(None, map(self.rejected_file, digests)))

    def file(
        self, recorded: RecordedRejection, known: RejectionFile | None = None
    ) -> RejectionFile:
        """Return a rejection's signed file.

        A rejection still applies if its file is missing or damaged. It is then rebuilt from the
        journal without a valid signature, which a receipt's verifier reports.
        """
        with suppress(FileAccessError, TokenFileError):
            file = rejection.parse_rejection(self._read(f"{recorded.id}.rejected.json"))
            if rejection_id(file) == recorded.id:
                return file
        if known:
            return known
        at = recorded.added.at.replace(microsecond=0)
        facts = rejection.Rejection(
            bytes.fromhex(recorded.rejected), recorded.username, recorded.reason, at
        )
        body = rejection.body_of(facts)
        data = rejection.dump(body, _NO_SIGNATURE)
        signed = rejection.signed_bytes(body), _NO_SIGNATURE.signature
        return RebuiltRejection(facts, *signed, data, recorded.id)

    def rejected_file(self, digest: str) -> RejectedFile | None:
        """Return the stored request or token that has a digest, given in hex."""
        file = None
        with suppress(FileAccessError, TokenFileError):
            file = RejectedFile(
                request_file.parse_request(self._read(f"{digest}.request.json"))
            )
        with suppress(FileAccessError, TokenFileError):
            file = RejectedFile(
                operation_file.parse_operation(self._read(f"{digest}.sheet.json"))
            )
            token = codec.parse(self._read(f"{digest}.token.json"))
            file = replace(file, token=token if isinstance(token, ServiceToken) else None)
        return file if file and file.digest.hex() == digest else None

    def _read(self, name: str) -> bytes:
        return read_file(self.folder / name, MAX_FILE_BYTES)

    def write_file(self, name: str, data: bytes) -> None:
        with suppress(FileAccessError):
            if self._read(name) == data:
                return
        with writing(self.folder / name):
            make_private_folder(self.folder)
            write_atomically(self.folder / name, data, replace=True)
