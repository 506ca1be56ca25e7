# SPDX-License-Identifier: Apache-2.0
"""Rejections that this computer's roster could not verify.

They are stored, because a newer roster or an executor may verify them after their drive has
been removed. Until then, the final check reports them, or they are shown as late.
"""

import hashlib
from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Protocol

from approver_gui.errors import FileAccessError, TokenFileError
from approver_gui.filesystem import make_private_folder, write_atomically
from approver_gui.flows.ceremony.record import CoordinatorIndex
from approver_gui.flows.receipts.receipt_file import RejectedFile
from approver_gui.flows.user_files import read_file, writing
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.team.roster import Roster
from approver_gui.keys.team.signers import as_typed
from approver_gui.tokens.content import RejectionScope, rejection_scope
from approver_gui.tokens.rejection import MAX_FILE_BYTES, RejectionFile, parse_rejection

UNVERIFIED_ENDING = ".unverified.json"
# Anyone can write such files. Further ones are reported from their folder.
MAX_UNVERIFIED = 200


class _Store(Protocol):
    """The part of ``RejectionStore`` that is used here."""

    folder: Path
    journal: Journal

    @property
    def index(self) -> CoordinatorIndex: ...

    def keep(self, file: RejectedFile) -> None: ...

    def rejected_file(self, digest: str) -> RejectedFile | None: ...

    def add_returned(self, file: RejectionFile, roster: Roster) -> object: ...


def unverified_id(file: RejectionFile) -> str:
    return hashlib.sha256(file.encoding + file.signature).hexdigest()


def unverified_path(store: _Store, file: RejectionFile) -> Path:
    return store.folder / f"{unverified_id(file)}{UNVERIFIED_ENDING}"


def keep_unverified(store: _Store, file: RejectionFile, rejected: RejectedFile) -> None:
    path = unverified_path(store, file)
    if (
        not path.exists()
        and len([*store.folder.glob(f"*{UNVERIFIED_ENDING}")]) < MAX_UNVERIFIED
    ):
        store.keep(rejected)
        with writing(path):
            make_private_folder(store.folder)
            write_atomically(path, as_typed(file).data, replace=True)
    if path.exists() and unverified_id(file) not in store.index.unverified_rejections:
        facts = as_typed(file).rejection
        scope = rejection_scope(rejected.statement.sheet)
        store.journal.record(
            JournalEvent.REJECTION_UNVERIFIED,
            content=scope.content,
            rejection=unverified_id(file),
            username=facts.username,
            reason=facts.reason,
            **{"token" if rejected.token else "review_request": facts.token.hex()},
            **scope.facts(),
        )


def discard_unverified(store: _Store, file: RejectionFile) -> None:
    with suppress(OSError):
        unverified_path(store, file).unlink()


def stored_unverified(store: _Store) -> Iterator[tuple[RejectionFile, RejectedFile]]:
    """Yield each stored rejection with the request or token that it refers to."""
    for path in sorted(store.folder.glob(f"*{UNVERIFIED_ENDING}")):
        with suppress(FileAccessError, TokenFileError):
            file = parse_rejection(read_file(path, MAX_FILE_BYTES))
            if rejected := store.rejected_file(file.rejection.token.hex()):
                yield file, rejected


def check_again(store: _Store, roster: Roster) -> None:
    """Record the stored rejections that a roster verifies."""
    for file, _rejected in stored_unverified(store):
        store.add_returned(file, roster)


def unverified_in(store: _Store, scopes: Sequence[RejectionScope]) -> Iterator[RejectionFile]:
    """Yield the stored rejections in these scopes that no execution has overridden."""
    for file, rejected in stored_unverified(store):
        index, rejection_id = store.index, unverified_id(file)
        own = index.scope_of(rejection_scope(rejected.statement.sheet))
        if related := [scope for scope in map(index.scope_of, scopes) if own.overlaps(scope)]:
            tokens = (it for scope in (own, *related) for it in index.record_for(scope).tokens)
            if not any(it.is_executed and rejection_id in it.overridden for it in tokens):
                yield file
