# SPDX-License-Identifier: Apache-2.0
"""The chosen files that were sent since start-up, and the operations that they replaced.

An operation is *replaced* if it had no review, its token is void and unused, and its path was
later sent with other content. A live token or an open request is never replaced, because two
payment runs can be exported under one name.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from approver_gui.flows.ceremony.batch import Batch, Execution, overview
from approver_gui.flows.ceremony.model import Ceremony, TokenUnusable
from approver_gui.flows.ceremony.operation_folders import FoundFolders
from approver_gui.flows.ceremony.operations.changed_files import (
    Origins,
    ReplacedFileError,
    origins_of,
)
from approver_gui.flows.ceremony.operations.kinds import Operation
from approver_gui.flows.ceremony.page.state import CeremonyPageState
from approver_gui.flows.ceremony.reviews.store import StoredRequest
from approver_gui.flows.ceremony.sheets import remove_token_file
from approver_gui.flows.ceremony.transactions import latest_parts
from approver_gui.flows.ceremony.void_tokens import void_token_files
from approver_gui.flows.exchange.places import is_available
from approver_gui.journal import Journal


@dataclass(frozen=True, slots=True)
class ReplacedOperation:
    """A replaced operation, and the operations that sent its path with other content."""

    ceremony_id: str
    operation_id: str
    name: str  # of the file
    later_ids: frozenset[str]

    def folders_to_clear(self, found: FoundFolders) -> list[Path]:
        """Return its folders on the connected drives that also have a later operation."""
        later = (folder for op_id in self.later_ids for folder in found.present.get(op_id, ()))
        roots = {folder.parent for folder in later}
        return [it for it in found.present.get(self.operation_id, ()) if it.parent in roots]

    def remove_tokens(self, folder: Path, journal: Journal) -> None:
        """Delete its tokens from a folder, and keep the rejections. Raises JournalError."""
        if is_available(folder):
            for path, digest in void_token_files([self.ceremony_id], folder, journal).items():
                remove_token_file(path, digest, journal)


class SentFiles:
    """The origins of the operations since start-up, even if they have left the list."""

    def __init__(self) -> None:
        self._reviewed: dict[bytes, Origins] = {}  # by the request's digest
        self._sent: dict[Path, dict[str, Origins]] = {}  # by path and operation ID
        self._unused: dict[str, tuple[str, Origins]] = {}  # with operation IDs, by ceremony ID

    def add_requests(
        self, requests: Sequence[StoredRequest], operations: Sequence[Operation]
    ) -> None:
        """Note the files of new requests. A transaction's parts share one request."""
        for stored, operation in zip(requests, operations, strict=False):
            origins = origins_of(operation)
            self._reviewed[stored.request.digest] = origins
            self._add(stored.operation_id, origins)

    def follow(self, state: CeremonyPageState) -> CeremonyPageState:
        """Note a state's executions, and return it with its batches' replaced files marked."""
        for execution in state.all_executions:
            origins = origins_of(execution.operation)  # A reviewed payload has none.
            if not isinstance(execution, Ceremony):
                self._add(execution.id, origins)
                continue
            self._add(execution.operation_id, origins)
            if execution.id in state.successors:
                self._unused.pop(execution.id, None)
            elif origins and _is_unused(execution, state.all_executions):
                self._unused[execution.id] = (execution.operation_id, origins)
        batches = (
            batch
            if batch.id in state.stepping
            else self._mark_replaced(batch, state.all_executions)
            for batch in state.batches
        )
        return replace(state, batches=tuple(batches))

    def origins(self, execution: Execution) -> Origins:
        """Return the files that were chosen for an execution or for its request."""
        if isinstance(execution, Ceremony) and execution.review:
            return self._reviewed.get(execution.review.request.digest, ())
        return origins_of(execution.operation)

    def replaced(self) -> list[ReplacedOperation]:
        return [
            ReplacedOperation(ceremony_id, operation_id, origins[0].path.name, later_ids)
            for ceremony_id, (operation_id, origins) in self._unused.items()
            if (later_ids := self._later_ids(origins))
        ]

    def is_replaced(self, execution: Execution) -> bool:
        return execution.id in self._unused and self.is_sent_again(execution)

    def is_sent_again(self, execution: Execution) -> bool:
        """Return whether a later operation has sent an execution's path with other content."""
        return bool(self._later_ids(self.origins(execution)))

    def _add(self, operation_id: str, origins: Origins) -> None:
        if origins:
            sent = self._sent.setdefault(origins[0].path, {})
            sent[operation_id] = max(origins, sent.get(operation_id, origins), key=_number)

    def _later_ids(self, origins: Origins) -> frozenset[str]:
        """Return the operations that sent a path's other content after its last use of this."""
        sent = self._sent.get(origins[0].path, {}) if origins else {}
        later_ids = set()
        for operation_id in sorted(sent, key=lambda key: _number(sent[key]), reverse=True):
            other = sent[operation_id]
            if _number(other) < _number(origins) or _content(other) == _content(origins):
                break
            later_ids.add(operation_id)
        return frozenset(later_ids)

    def _mark_replaced(self, batch: Batch, executions: Sequence[Execution]) -> Batch:
        status = overview(batch, executions)
        if batch.transaction and len(status.undone) < len(batch.items):
            return batch
        for at in status.undone:
            item = batch.items[at]
            if self._later_ids(origins_of(item.operation)):
                batch = batch.put(at, replace(item, is_asked=True, error=ReplacedFileError()))
        return batch


def _number(origins: Origins) -> int:
    return origins[0].number


def _content(origins: Origins) -> list[bytes]:
    return [origin.sha256 for origin in origins]


def _is_unused(ceremony: Ceremony, executions: Iterable[Execution]) -> bool:
    """Return whether a token is void, and so are the other tokens of its transaction."""
    if not isinstance(ceremony.stage, TokenUnusable):
        return False
    parts = latest_parts(ceremony.operation, executions).values()
    return all(isinstance(part.stage, TokenUnusable) for part in parts)
