# SPDX-License-Identifier: Apache-2.0
"""The coordinator's remembered drive or folder, and the other places where replies can be."""

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import NamedTuple

from PySide6.QtCore import QObject, Signal

from approver_gui.errors import JournalError
from approver_gui.flows.ceremony.execution.final_check import new_rejections
from approver_gui.flows.ceremony.model import CoordinatorState, LoggedIn
from approver_gui.flows.ceremony.operation_folders import (
    FoundFolders,
    WrittenFiles,
    find_folders,
)
from approver_gui.flows.ceremony.page.importing import ScannedDrop
from approver_gui.flows.ceremony.page.unread_replies import (
    PendingOperations,
    UnreadEntries,
    UnreadReplies,
)
from approver_gui.flows.ceremony.rejections.store import RejectionStore
from approver_gui.flows.exchange.operation_names import drive_folder
from approver_gui.flows.exchange.places import is_available
from approver_gui.flows.exchange.unread import content_id
from approver_gui.flows.exchange.watched_folder import Files, FolderContent, FolderScan
from approver_gui.flows.folder_timeout import watching
from approver_gui.flows.gate.collector import Baselines, ReplyCollector
from approver_gui.flows.user_files import drive_name
from approver_gui.keys.team.roster import Roster
from approver_gui.tokens.documents import may_be_rejection
from approver_gui.ui.controls.worker import Worker
from approver_gui.ui.coordinator.context import POLL_MS, CoordinatorContext, FolderWatch

_COLLECTING_MS = 1000  # A reply needs two scans, and should appear within two seconds.
_MAX_OWN = 1000


class _DriveScan(NamedTuple):
    media: tuple[Path, ...]
    names: dict[Path, str]
    found: FoundFolders
    scans: list[FolderScan]  # the chosen folder's first; empty if no replies are expected
    unread: UnreadEntries
    rejections: Files  # the new ones
    baselines: Mapping[str, Baselines]


class DriveWatch(FolderWatch):
    """A watcher for all the places in which a reply to an open operation can be."""

    fresh = Signal(list)  # new, completely written files as (name, content)
    unreadable = Signal(list)  # unreadable files as (name, error), each reported once

    def __init__(
        self,
        context: CoordinatorContext,
        media: Callable[[], tuple[Path, ...]],
        parent: QObject,
    ) -> None:
        # Scans have their own worker, so that they never delay the session.
        super().__init__(Worker(parent), media, parent)
        self._context = context
        self.found = FoundFolders(None, {}, {})
        self.others: tuple[FolderContent, ...] = ()  # the folders other than ``watch``
        self.pending: PendingOperations = {}
        self.unread: UnreadEntries = {}
        self._unread_replies = UnreadReplies()  # only for the worker
        self._collector = ReplyCollector()  # for the scans; each final check has its own
        self.nearby: set[Path] = set()  # the folders from which replies were added by hand
        self._baselines: Mapping[str, Baselines] = {}  # by operation ID
        self._own: WrittenFiles = ()
        self._names: dict[Path, str] = {}
        self._collecting: frozenset[str] = frozenset()
        self._ids: frozenset[str] = frozenset()
        self._is_outdated = False
        self._seen: dict[str, set[str]] = {}  # file names by destination ID
        if remembered := context.settings.hand_over_folder:
            self.watch = FolderContent(Path(remembered))
        self._roster: Roster | None = None
        context.settings_changed.connect(self._follow_settings)
        context.state_changed.connect(self._follow_roster)

    def _follow_roster(self, state: CoordinatorState) -> None:
        """Read the replies again if more of them may count, such as after an import."""
        before = self._roster
        self._roster = state.roster if isinstance(state, LoggedIn) else before
        if (
            before
            and self._roster
            and before is not self._roster
            and _keys(self._roster) - _keys(before)
        ):
            self.watch = self.watch and self._first_snapshot(self.watch.folder)
            self.others = ()
            self.scan_again()

    def _follow_settings(self) -> None:
        """Use the folder that was chosen on another page, such as during the set-up."""
        remembered = self._context.settings.hand_over_folder
        if remembered and Path(remembered) != self.folder:
            self.choose(Path(remembered))

    @property
    def folder(self) -> Path | None:
        """The chosen folder, even if it is not available, or None."""
        return self.watch.folder if self.watch else None

    @property
    def destination(self) -> Path | None:
        """The chosen folder unless it is absent, else the only connected drive, or None."""
        if self.folder and any(map(self.folder.is_relative_to, self.found.places.silent)):
            return self.folder  # A copy waits longer than a scan.
        return self.found.root or (self.media[0] if len(self.media) == 1 else None)

    @property
    def silent(self) -> tuple[Path, ...]:
        """The folders that did not respond in the last scan."""
        return *self.found.places.silent, *(it.folder for it in self.others if it.is_silent)

    def name_of(self, root: Path) -> str:
        """Return the name that the file manager shows for a drive or folder."""
        return self._names.get(root) or root.name or str(root)

    def new_collector(self, ids: Collection[str], *, is_importing: bool) -> ReplyCollector:
        """Create a collector for the final check of these operations, from the scans so far."""
        baselines = (it for op_id, it in self._baselines.items() if op_id in ids)
        collector = ReplyCollector(
            [self.folder] if self.folder else [],
            sorted(self.nearby),
            drives=self._list_media,
            snapshots=filter(None, (self.watch, *self.others)),
            names=self._seen,
            is_importing=is_importing,
            baselines=next(baselines, None),  # A batch's operations begin together.
        )
        collector.scanned |= self._collector.scanned
        return collector

    def follow(self, collecting: Collection[str], finished: Collection[str]) -> None:
        """Set the IDs of the operations that expect replies, and of others to be found."""
        ids = frozenset((*collecting, *finished))
        if (frozenset(collecting), ids) != (self._collecting, self._ids):
            self._collecting = frozenset(collecting)
            self._ids = ids
            if not collecting:
                self.nearby.clear()
            self._timer.setInterval(_COLLECTING_MS if collecting else POLL_MS)
            if ids:
                self.scan_again()

    def choose(self, folder: Path | None) -> None:
        root = drive_folder(folder) if folder else None
        if root != self.folder:
            self.found = replace(self.found, root=None)
            self._is_outdated = self._is_scanning
        super().choose(root)
        settings = self._context.settings.changed(hand_over_folder=str(root or ""))
        self._context.change_settings(settings)

    def _first_snapshot(self, folder: Path) -> FolderContent:
        snapshot = FolderContent(folder)
        for path, data in self._own:
            snapshot = snapshot.with_own(path, data)
        return snapshot

    def leave_out(self, path: Path, data: bytes) -> None:
        """Record a file written by Approver GUI, so that it is not reported as new."""
        self._own = (*self._own, (path, data))[-_MAX_OWN:]
        self.watch = self.watch and self.watch.with_own(path, data)

    def record_drop(self, drop: ScannedDrop, ids: Collection[str] = ()) -> None:
        """Update ``unread`` after files or folders were added to these operations."""
        if drop.read or drop.folders:

            def record() -> None:
                drop.record(self._unread_replies, ids)
                self._collector.add_scanned(drop.read)

            self._worker.run(record, lambda _none: self.scan_again(), self._fail)

    def scan_again(self) -> None:
        """Scan now, or as soon as the current scan has ended."""
        self._is_outdated = self._is_scanning
        self.scan()

    def scan(self) -> None:
        if not self._is_scanning:
            self._is_scanning = True
            watch = self.watch
            arguments = (self.others, self._collecting, self._ids, self.pending)
            take = partial(self._take_scan, watch, self._own)
            # The session's worker writes the files. Queue the result behind it, so that a
            # half-written copy is not mistaken for a missing one.
            with watching():
                self._worker.run(
                    lambda: self._scan(watch, *arguments),
                    lambda result: self._context.worker.run(lambda: result, take, self._fail),
                    self._fail,
                )

    def _scan(
        self,
        watch: FolderContent | None,
        others: Collection[FolderContent],
        collecting: Collection[str],
        ids: Collection[str],
        pending: PendingOperations,
    ) -> _DriveScan:
        media = self._list_media()
        names = {drive: drive_name(drive) for drive in media}
        root = watch.folder if watch else None
        rejections: Files = ()
        try:
            located = find_folders(root, media, ids, self._context.journal)
            store = RejectionStore(self._context.journal)
            rejections = new_rejections(
                self._collector, store, pending.values() if collecting else (), located.places
            )
        except JournalError:  # The next action reports it.
            located = FoundFolders(root if root and is_available(root) else None, {}, {})
        folders = (
            dict.fromkeys(filter(None, (root, *located.places.folders))) if collecting else ()
        )
        scans = self._collector.poll_snapshots(folders, filter(None, (*others, watch)))
        fresh = (data for _name, data in (*rejections, *(f for it in scans for f in it.fresh)))
        self._unread_replies.add_read(map(content_id, filter(may_be_rejection, fresh)))
        unread = self._unread_replies.scan(pending, located.places)
        baselines = self._next_baselines(collecting, located.root)
        return _DriveScan(media, names, located, scans, unread, rejections, baselines)

    def _next_baselines(self, ids: Collection[str], root: Path | None) -> dict[str, Baselines]:
        """List the chosen folder for the operations that have not seen it yet."""
        baselines = {op_id: self._baselines.get(op_id, {}) for op_id in ids}
        if root and any(root not in baseline for baseline in baselines.values()):
            present = self._collector.baseline_of(root)
            return {op_id: {**present, **earlier} for op_id, earlier in baselines.items()}
        return baselines

    def _take_scan(
        self, asked: FolderContent | None, own: WrittenFiles, result: _DriveScan
    ) -> None:
        self._is_scanning, self.media = False, result.media
        self._names |= result.names
        self._baselines = result.baselines
        if result.rejections:  # also if the scan is outdated, as their drive may have left
            self.fresh.emit([*result.rejections])
        if own is not self._own:  # Files were written during the scan.
            self._is_outdated = True
        elif asked is self.watch:  # otherwise another folder was chosen during the scan
            self.found, root = result.found, result.found.root
            if asked and root and root != asked.folder:
                self.choose(root)
                return
            watches = [scan.watch for scan in result.scans]
            if asked and watches:
                self.watch = watches.pop(0)
            self.others = tuple(watches)
            self.unread = result.unread
            self._seen |= self.found.places.file_names(scan.watch for scan in result.scans)
            self._report(result.scans)
        self.looked.emit()
        if self._is_outdated:
            self.scan_again()

    def _report(self, scans: Collection[FolderScan]) -> None:
        if fresh := [(path.name, data) for scan in scans for path, data in scan.fresh]:
            own = {(path.name, data) for path, data in self._own}
            if replies := [file for file in self._collector.new(fresh) if file not in own]:
                self.fresh.emit(replies)
        if errors := [error for scan in scans for error in scan.watch.errors]:
            self.unreadable.emit(errors)


def _keys(roster: Roster) -> set[tuple[str, object]]:
    return {(member.user_id, member.key) for member in roster.members if member.key}
