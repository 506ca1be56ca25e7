# SPDX-License-Identifier: Apache-2.0
"""A cluster's journal entries, including those from before a confirmed change of its ID."""

from collections.abc import Container, Iterator

from approver_gui.journal import (
    Entry,
    Fact,
    Journal,
    JournalEvent,
    Task,
    TaskOutcome,
    task_event,
)

CEREMONY_DIGITS = 12


def cluster_history(
    journal: Journal, cluster_id: str, /, *events: str, **facts: Fact
) -> tuple[Entry, ...]:
    """Return a cluster's entries that ``Journal.find`` matches, oldest first.

    A former ID counts only until the change, because the original of a restored cluster may
    still be in use.
    """
    entries = journal.find(*events, cluster=cluster_id, **facts)
    for change in reversed(journal.find(JournalEvent.CLUSTER_ID_CHANGED)):
        if change.text("new") == cluster_id:
            cluster_id = change.text("old")
            earlier = journal.find(*events, cluster=cluster_id, **facts)
            merged = {it.position: it for it in earlier if it.position < change.position}
            merged |= {it.position: it for it in entries}
            entries = tuple(merged[position] for position in sorted(merged))
    return entries


def find_entries(
    journal: Journal, cluster_id: str, /, *events: str, **facts: Fact
) -> tuple[Entry, ...]:
    """Return a cluster's history, or the entries of all clusters if the ID is empty."""
    if cluster_id:
        return cluster_history(journal, cluster_id, *events, **facts)
    return journal.find(*events, **facts)


def user_changes(
    journal: Journal, cluster_id: str, users: Container[str] | None = None
) -> Iterator[Entry]:
    """Yield the entries with which this computer created or deleted users, in no order."""
    created = find_entries(
        journal, cluster_id, task_event(Task.USER_CREATION, TaskOutcome.DONE)
    )
    yield from (entry for entry in created if users is None or user_in(entry) in users)
    for kind in ("create-user", "delete-user"):
        for entry in find_entries(
            journal, cluster_id, JournalEvent.OPERATION_FIXED, operation=kind
        ):
            if (users is None or user_in(entry) in users) and any(
                outcome.event == JournalEvent.EXECUTION_DONE
                or outcome.holds({"was_done": True})
                for outcome in journal.find(ceremony=entry.seal[:CEREMONY_DIGITS])
            ):
                yield entry


def user_in(entry: Entry) -> str:
    """Return the user whom an entry concerns, as ``role/username``."""
    return entry.text("user") or f"{entry.text('role')}/{entry.text('username').lower()}"
