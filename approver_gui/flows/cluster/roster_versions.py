# SPDX-License-Identifier: Apache-2.0
"""The rosters that this computer has used for a cluster, and when each was replaced."""

from collections.abc import Iterator
from contextlib import suppress
from datetime import datetime
from hashlib import sha256
from pathlib import Path
from typing import NamedTuple

from approver_gui.errors import FileAccessError
from approver_gui.flows.cluster.history import cluster_history
from approver_gui.flows.cluster.roster_file import earlier_rosters_folder
from approver_gui.flows.user_files import read_file
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.team.roster import MAX_FILE_BYTES, Roster, RosterError, parse

_CHANGES = JournalEvent.ROSTER_CHANGED, JournalEvent.ROSTER_IMPORTED


class RosterVersion(NamedTuple):
    """A roster. ``replaced_at`` is None while it is in effect."""

    roster: Roster
    replaced_at: datetime | None = None


def roster_versions(
    journal: Journal, cluster_id: str, current: Path
) -> Iterator[RosterVersion]:
    """Yield a cluster's readable rosters, the latest first. Raises JournalError.

    They include those that a command was given with ``--roster``.
    """
    events = *_CHANGES, JournalEvent.EXECUTION_BEGUN, JournalEvent.RULES_SEEN
    entries = cluster_history(journal, cluster_id, *events)
    replaced: dict[str, datetime | None] = {}  # by SHA-256, the latest last
    for entry in entries:
        names = ("old_sha256", "sha256") if entry.event in _CHANGES else ("roster_sha256",)
        for digest in filter(None, map(entry.text, names)):
            if replaced:
                replaced[next(reversed(replaced))] = entry.at
            replaced.pop(digest, None)
            replaced[digest] = None
    policies = [entry for entry in entries if entry.event == JournalEvent.RULES_SEEN]
    earlier = (earlier_rosters_folder(current) / f"{it}.json" for it in reversed(replaced))
    for path in (current, *earlier):
        with suppress(FileAccessError, RosterError):
            data = read_file(path, MAX_FILE_BYTES)
            if isinstance(roster := parse(data), Roster):
                later = (
                    it.at for it in policies if it.amount("rules_number") > roster.policy_number
                )
                ends = replaced.get(sha256(data).hexdigest()), *later
                yield RosterVersion(roster, min(filter(None, ends), default=None))
