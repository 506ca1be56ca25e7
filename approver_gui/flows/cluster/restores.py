# SPDX-License-Identifier: Apache-2.0
"""A cluster's restores from AWS backups, according to the journal.

A restored cluster has a new ID and only new HSMs. Either of these alone has an ordinary cause.
If the ID was confirmed before the HSMs, only the user can tell a restore from these causes.
This computer does not know how old the backup is.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from itertools import zip_longest

from approver_gui.flows.cluster.history import cluster_history
from approver_gui.journal import Entry, Journal, JournalEvent


@dataclass(frozen=True, slots=True)
class Restore:
    """The entry that accepted the restored HSMs. Earlier changes may have been undone."""

    position: int
    at: datetime
    missing_users: frozenset[str]  # the remembered users that these HSMs lacked
    is_marked: bool  # False if version 0.9.0 confirmed the ID or the HSMs


def find_restores(journal: Journal, cluster_id: str) -> tuple[Restore, ...]:
    """Return the cluster's restores, oldest first."""
    return _restores_and_replacement(journal, cluster_id)[0]


def latest_restore(journal: Journal, cluster_id: str) -> Restore | None:
    return next(reversed(find_restores(journal, cluster_id)), None)


def has_only_new_hsms(journal: Journal, cluster_id: str) -> bool:
    """Return whether all HSMs were replaced at once, and no new ID has explained that yet."""
    return _restores_and_replacement(journal, cluster_id)[1] is not None


def linked_ids(journal: Journal, cluster_id: str) -> set[str]:
    """Return the cluster's ID, and any that this computer made up before it knew one."""
    local_ids = {entry.text("local_id") for entry in _changes(journal, cluster_id)}
    return {cluster_id} | (local_ids - {""})


def linked_history(journal: Journal, cluster_id: str, *events: str) -> list[Entry]:
    """Return the history of all linked IDs, oldest first. A restore may undo any of it."""
    entries = {
        entry.position: entry
        for linked_id in linked_ids(journal, cluster_id)
        for entry in cluster_history(journal, linked_id, *events)
    }
    return [entries[position] for position in sorted(entries)]


def _restores_and_replacement(
    journal: Journal, cluster_id: str
) -> tuple[tuple[Restore, ...], Entry | None]:
    """Return the restores, and any later entry that replaced all HSMs."""
    restores = []
    replacement = None
    for entry in reversed([*_changes(journal, cluster_id)]):
        if entry.event == JournalEvent.HSMS_CHANGED:
            old = set(entry.texts("old"))
            if old and entry.texts("new") and old.isdisjoint(entry.texts("new")):
                replacement = entry
        elif replacement and entry.facts.get("restored", True):
            missing = frozenset(replacement.texts("missing_users"))
            is_marked = "restored" in entry.facts and "missing_users" in replacement.facts
            restores.append(Restore(replacement.position, replacement.at, missing, is_marked))
            replacement = None
    return tuple(restores), replacement


def _changes(journal: Journal, cluster_id: str) -> Iterator[Entry]:
    """Yield the changes of the cluster's ID and HSMs, newest first."""
    events = (
        JournalEvent.CLUSTER_ID_CHANGED,
        JournalEvent.HSMS_CHANGED,
        JournalEvent.RESTORE_CONFIRMED,
    )
    entries = journal.find(*events) if cluster_id else ()
    for entry, following in reversed([*zip_longest(entries, entries[1:])]):
        if entry.text("cluster") != cluster_id:
            continue
        yield entry
        if entry.event == JournalEvent.CLUSTER_ID_CHANGED:
            cluster_id = entry.text("old")
            # Version 0.9.0 recorded the HSMs just after the new ID, but under the former one.
            is_next = following and following.position == entry.position + 1
            if is_next and following.text("cluster") == cluster_id:
                yield following
