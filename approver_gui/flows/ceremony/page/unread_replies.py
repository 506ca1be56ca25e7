# SPDX-License-Identifier: Apache-2.0
"""Tracking each operation's unread images and subfolders, until they are read or removed."""

import os
from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

from approver_gui.flows.ceremony.model import Ceremony, TokenUnusable
from approver_gui.flows.ceremony.page.request_groups import RequestGroup
from approver_gui.flows.ceremony.page.state import CeremonyPageState
from approver_gui.flows.exchange.operation_names import folder_id
from approver_gui.flows.exchange.places import ReplyPlaces
from approver_gui.flows.exchange.unread import (
    ContentId,
    PossibleReply,
    possible_replies,
    with_digests,
)
from approver_gui.flows.folder_timeout import SilentFolderError, in_folder, watching
from approver_gui.tokens.sheet import OperationRequest

type PendingOperations = Mapping[str, OperationRequest]
"""The sheets of the operations that have not been executed, by operation ID."""
UnreadEntries = Mapping[str, Collection[Path]]
"""The unread images and subfolders, by operation ID."""


def sheets_by_id(ceremonies: Iterable[Ceremony]) -> dict[str, OperationRequest]:
    return {it.operation_id: it.sheet.sheet for it in ceremonies}


def pending_operations(
    state: CeremonyPageState, groups: Iterable[RequestGroup], *, only_shown: bool = False
) -> PendingOperations:
    """Return the operations in ``groups``, and those whose last token is live or unused."""
    unused = {
        it.id
        for it in (state.shown if only_shown else state.all_executions)
        if isinstance(it, Ceremony) and (it.is_live or isinstance(it.stage, TokenUnusable))
    }
    tokens = (it for it in state.all_executions if isinstance(it, Ceremony))
    pending = sheets_by_id(it for it in tokens if state.current_id(it.id) in unused)
    return pending | {it.operation_id: it.sheet for group in groups for it in group.requests}


@dataclass(frozen=True, slots=True)
class _ReplyFolder:
    ids: frozenset[str] = frozenset()
    files: tuple[PossibleReply, ...] = ()
    root: Path | None = None  # its drive or watched folder
    has_reply_codes: bool = False


class UnreadReplies:
    """The possible replies in operations' folders and dropped ones. Use it from one thread.

    ``watched`` is a command's folder. Unless it is an operation's, only an image that is named
    like a rejection and arrives later counts there.
    """

    def __init__(self, watched: Path | None = None) -> None:
        self._watched = watched
        self._folders: dict[Path, _ReplyFolder] = {}
        self._dropped: set[Path] = set()  # not listed yet
        self._known: set[ContentId] = set()
        self._earlier: frozenset[PossibleReply] = frozenset()
        if watched and not folder_id(watched.name):
            self._folders[watched] = _ReplyFolder()
            self._list_again(watched, ReplyPlaces())
            self._earlier = frozenset(self._folders[watched].files)

    def add_read(self, contents: Iterable[ContentId]) -> None:
        self._known.update(contents)

    def add_dropped(self, path: Path, ids: Collection[str], *, has_reply_codes: bool) -> None:
        """Add a folder. With ``has_reply_codes``, all its images count, even on a drive."""
        self._assign(path, ids)
        self._folders[path] = replace(self._folders[path], has_reply_codes=has_reply_codes)
        self._dropped.add(path)

    def scan(self, pending: PendingOperations, places: ReplyPlaces) -> UnreadEntries:
        """Return the unread entries. A silent or removed drive keeps those last seen on it.

        A dropped folder is listed again only while it has an unread entry. Never raises.
        """
        payloads = (sheet.payload for sheet in pending.values() if sheet and sheet.payload)
        self.add_read((payload.size, payload.sha256) for payload in payloads)
        own = self._assign_own(pending, places)
        unread: dict[str, set[Path]] = {}
        for path, folder in self._folders.items():
            ids = pending.keys() & folder.ids
            if ids and (path in own or path in self._dropped or self._unread_in(path)):
                self._list_again(path, places)
                if entries := self._unread_in(path):
                    for op_id in ids:
                        unread.setdefault(op_id, set()).update(entries)
        return unread

    def _assign_own(self, ids: Collection[str], places: ReplyPlaces) -> Collection[Path]:
        own = {self._watched: [*ids]} if self._watched else {}
        for op_id in ids:
            for path in places.own.get(op_id, ()):
                own.setdefault(path, []).append(op_id)
        for path, own_ids in own.items():
            self._assign(path, own_ids)
        return own

    def _assign(self, path: Path, ids: Collection[str]) -> None:
        folder = self._folders.get(path, _ReplyFolder())
        self._folders[path] = replace(folder, ids=folder.ids.union(ids))

    def _unread_in(self, path: Path) -> set[Path]:
        files = (it for it in self._folders[path].files if it not in self._earlier)
        return {file.entry for file in files if not file.is_among(self._known)}

    def _list_again(self, path: Path, places: ReplyPlaces) -> None:
        folder = self._folders[path]
        root = next(filter(path.is_relative_to, places.roots), None)
        job = partial(self._list, path, folder, places, frozenset(self._known))
        with suppress(SilentFolderError), watching():  # Reading its replies reports it.
            files = in_folder(path, job)
            self._folders[path] = replace(folder, files=files, root=root or folder.root)
            self._dropped.discard(path)

    def _list(
        self, path: Path, folder: _ReplyFolder, places: ReplyPlaces, known: Iterable[ContentId]
    ) -> tuple[PossibleReply, ...]:
        if folder.root and folder.root not in places.roots and not os.path.lexists(path):
            # The drive was removed. It may have returned under another mount point.
            return self._not_seen_elsewhere(folder.files, places)
        is_root = path == self._watched or path in places.roots or os.path.ismount(path)
        is_shared = is_root and not folder_id(path.name) and not folder.has_reply_codes
        with_subfolders = not (is_shared and path == self._watched)
        files = possible_replies(
            path, folder.ids, is_shared=is_shared, with_subfolders=with_subfolders
        )
        return with_digests(files, known, folder.files)

    def _not_seen_elsewhere(
        self, files: Iterable[PossibleReply], places: ReplyPlaces
    ) -> tuple[PossibleReply, ...]:
        connected = (it for it in self._folders.copy().values() if it.root in places.roots)
        seen = {(file.path.name, file.size) for folder in connected for file in folder.files}
        return tuple(file for file in files if (file.path.name, file.size) not in seen)
