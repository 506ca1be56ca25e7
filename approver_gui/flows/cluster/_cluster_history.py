# SPDX-License-Identifier: Apache-2.0
"""A cluster's journal entries, including those from before a confirmed change of its ID."""

from approver_gui.journal import Act, Entry, Fact, Journal


def cluster_history(
    journal: Journal, cluster_id: str, /, *acts: str, **facts: Fact
) -> tuple[Entry, ...]:
    """Return a cluster's entries that ``Journal.find`` matches, oldest first.

    A former ID counts only until the change, because the original of a restored cluster may
    still be in use.
    """
    entries = journal.find(*acts, cluster=cluster_id, **facts)
    for change in reversed(journal.find(Act.CLUSTER_ID_CHANGED)):
        if change.text("new") == cluster_id:
            cluster_id = change.text("old")
            earlier = journal.find(*acts, cluster=cluster_id, **facts)
            merged = {it.number: it for it in earlier if it.number < change.number}
            merged |= {it.number: it for it in entries}
            entries = tuple(merged[number] for number in sorted(merged))
    return entries
