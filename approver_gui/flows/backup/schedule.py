# SPDX-License-Identifier: Apache-2.0
"""When a window backs up automatically, and when it warns about missing backups."""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import lru_cache, partial
from pathlib import Path

from approver_gui.errors import ApproverError
from approver_gui.flows.backup.status import backup_status
from approver_gui.flows.folder_timeout import SilentFolderError, in_folder
from approver_gui.journal import Journal
from approver_gui.settings import AppFolders
from approver_gui.text import Sentence

_DELAY = timedelta(minutes=1)
_RETRY_DELAY = timedelta(minutes=10)


@dataclass(frozen=True, slots=True)
class BackupOutlook:
    """What a window has to report about its backups."""

    is_automatic: bool
    failure: tuple[Sentence, ...] = ()  # why the due backup was not made
    overdue_since: datetime | None = None
    has_code: bool = False
    not_included: tuple[str, ...] = ()  # of the last backup, if it was automatic


class BackupSchedule:
    """The automatic backups of one window.

    Decisions are read from the journal, so those of commands and earlier runs count too.
    """

    def __init__(
        self, places: AppFolders, journal: Journal, clock: Callable[[], datetime]
    ) -> None:
        self._places = places
        self._journal = journal
        self._clock = clock
        self._attempt: object = None  # the decision and folder of the last attempt
        self._attempted_at: datetime | None = None  # None if repeating it cannot help
        self._failure: tuple[Sentence, ...] = ()
        self._status = lru_cache(maxsize=1)(lambda *_stamps: backup_status(places))

    def run(self, *, is_closing: bool = False) -> BackupOutlook:
        """Make a backup if one is due. A closing window does not wait for the usual delay."""
        stamps = []
        for file in (self._places.journal_file, self._places.backup_config_file):
            with suppress(OSError):
                stat = file.stat()
                stamps.append((stat.st_ino, stat.st_size, stat.st_mtime_ns))
        try:
            status = self._status(is_closing, *stamps)
            decision = status.last_unsaved
            folder = status.folder
            if decision and folder and (is_closing or self._has_passed(_DELAY, decision.at)):
                self._back_up(folder, decision.seal, is_closing=is_closing)
                status = backup_status(self._places)
        except ApproverError as error:
            return BackupOutlook(False, (error.detail, error.hint))
        first = status.first_unsaved
        left_out = status.not_included
        if first is None:
            self._attempt = None
            self._failure = ()
        since = first.at if first and status.is_overdue(self._clock()) else None
        return BackupOutlook(
            folder is not None, self._failure, since, status.has_code, left_out
        )

    def _has_passed(self, delay: timedelta, start: datetime | None) -> bool:
        """Return whether a delay has passed, or the clock was set back."""
        return start is not None and not timedelta(0) <= self._clock() - start < delay

    def _back_up(self, folder: Path, seal: str, *, is_closing: bool) -> None:
        from approver_gui.flows.backup import archive, creating

        try:
            why = in_folder(folder, lambda: creating.why_unavailable(self._places, folder))
        except SilentFolderError as error:
            why = (error.detail, error.hint)
        if why:
            self._attempt = None
            self._failure = why
            return
        delay = timedelta(0) if is_closing else _RETRY_DELAY
        if self._attempt == (seal, folder) and not self._has_passed(delay, self._attempted_at):
            return
        self._attempt, self._attempted_at = (seal, folder), self._clock()
        write = partial(
            creating.back_up_automatically, self._places, self._journal, self._clock()
        )
        try:
            backup = creating.write_with_timeout(folder, write)
        except SilentFolderError as error:
            self._attempt, self._failure = None, (error.detail, error.hint)
        except ApproverError as error:
            self._failure = (error.detail, error.hint)
        else:
            self._attempted_at = None
            self._failure = () if backup.holds else (archive.BROKEN_JOURNAL,)
