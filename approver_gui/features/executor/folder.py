# SPDX-License-Identifier: Apache-2.0
"""The executor's files, and the error for a failed check."""

import os
import stat
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Annotated

from approver_gui.errors import FileAccessError, JournalError, RefusedError
from approver_gui.filesystem import TEMPORARY_PREFIX, TEMPORARY_SUFFIX, write_atomically
from approver_gui.flows.cluster.cluster_state import ClusterState
from approver_gui.flows.cluster.roster_file import RosterFile
from approver_gui.flows.user_files import changing, read_file, writing
from approver_gui.hsm.types import Service
from approver_gui.journal import Journal
from approver_gui.parsing import records
from approver_gui.parsing.records import Form, Omitted
from approver_gui.settings import AppFolders
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, say

FORMAT = "approver-gui/executor-config/1"
CONFIG = "executor.json"
PASSWORD = "password"  # noqa: S105 - a file name
_MAX_FILE_BYTES = 1024 * 1024
_NOTHING_DONE = say("Nothing was executed.")
_OptionalNames = Annotated[
    frozenset[str],
    Omitted(),
    Form(
        lambda names: records.read(frozenset[str], names or []), lambda it: sorted(it) or None
    ),
]


class ExecutorRefusalError(RefusedError):
    """One of the checks E1 to E6 failed."""

    def __init__(self, check_id: str, why: Sentence, hint: Sentence = _NOTHING_DONE) -> None:
        detail = say("{why} ({check})").format(why=why, check=check_id)
        super().__init__(say("The executor refused the request"), detail, hint)
        self.check_id = check_id
        self.why = why


@dataclass(frozen=True, slots=True)
class ExecutorConfig:
    """The content of ``executor.json``. User names are in lower case."""

    connect: str  # the connection to the cluster, in ``cluster_connection`` format
    username: str  # the owner of the keys
    locked: frozenset[str] = frozenset()  # the users whose passwords have been replaced
    coordinators: _OptionalNames = frozenset()
    # the coordinators who are declared not to be approvers
    non_approvers: _OptionalNames = frozenset()
    # whether each user had a registered key when they were locked
    registered: Annotated[Mapping[str, bool] | None, Omitted()] = None
    # each user's last pinned key, which is remembered if the user leaves the roster
    fingerprints: Annotated[Mapping[str, str] | None, Omitted()] = None
    hsms: Annotated[int | None, Omitted()] = None  # how many HSMs must respond during locking
    # how many responded when users were locked without AWS's number, until that is confirmed
    assumed_hsms: Annotated[int | None, Omitted()] = None


class ExecutorFolder:
    """The folder ``executor``. Methods raise FileAccessError if a file cannot be used."""

    def __init__(self, places: AppFolders, journal: Journal) -> None:
        self.path = places.executor_folder
        self.journal = journal
        self.roster_file = RosterFile(self.path / "roster.json", journal, is_only=True)

    def config(self) -> ExecutorConfig | None:
        """Read the configuration. Returns None if ``executor init`` has not written it."""
        path = self.path / CONFIG
        if not os.path.lexists(path):
            return None
        try:
            return records.load(ExecutorConfig, read_file(path, _MAX_FILE_BYTES), format=FORMAT)
        except ValueError as error:
            raise FileAccessError(
                say("Cannot read the executor's configuration"),
                say("{path} is damaged, or was written by a later version.").format(path=path),
                say("Update Approver GUI, or restore the file from a backup."),
            ) from error

    def save_config(self, config: ExecutorConfig) -> None:
        self.write(CONFIG, records.dump(config, format=FORMAT))

    def require_intact_journal(self) -> None:
        """Raise JournalError, with advice that is also right on a coordinator's computer."""
        try:
            self.journal.require_intact()
        except JournalError as error:
            hint = say(
                "On the executor's host, find the cause, then run executor archive-journal."
            )
            raise JournalError(error.title, error.detail, hint) from error

    def password(self, name: str = PASSWORD) -> Secret:
        """Read the owner's password. Refuses a file that other accounts can access (E2)."""
        path = self.path / name
        password = Secret(read_file(path, _MAX_FILE_BYTES).rstrip(b"\r\n"))
        if stat.S_IMODE(path.stat().st_mode) & ~(stat.S_IRUSR | stat.S_IWUSR):
            raise ExecutorRefusalError(
                "E2",
                say("The executor's password file has a wider mode than 0600."),
                say(
                    "Run chmod 600 on {path}. If another account may have read it, replace the"
                    " password with executor update --lock."
                ).format(path=path),
            )
        return password

    def write(self, name: str, data: bytes) -> None:
        """Create or replace a private file, atomically and durably."""
        with changing(self.roster_file.path), writing(self.path / name):
            write_atomically(self.path / name, data, replace=True)

    def remove_leftovers(self) -> None:
        """Remove the temporary files of killed writers. One may contain a password.

        A live writer holds the lock of the roster or of the journal while it has such a file.
        """
        pattern = f"{TEMPORARY_PREFIX}*{TEMPORARY_SUFFIX}"
        if any(self.path.glob(pattern)):
            with changing(self.roster_file.path):
                for path in self.path.glob(pattern):
                    with writing(path):
                        path.unlink(missing_ok=True)
        for path in self.journal.path.parent.glob(pattern):  # It has other writers too.
            with suppress(FileAccessError), changing(self.journal.path):
                if read_file(path, _MAX_FILE_BYTES).startswith(b'{"act":'):
                    path.unlink()


def require_admin_quorum(state: ClusterState) -> None:
    """Refuse a cluster on which a single admin can reset a locked password (E2)."""
    if (state.quorum_value(Service.USER) or 0) <= 1:
        raise ExecutorRefusalError(
            "E2",
            say("One admin can reset passwords, because the user service has no quorum."),
            say("Set the quorum value of the user service to at least 2."),
        )
