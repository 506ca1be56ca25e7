# SPDX-License-Identifier: Apache-2.0
"""The user who last logged in to a cluster as its coordinator."""

from collections.abc import Iterator
from heapq import merge

from approver_gui.flows.cluster.cluster_identity import KnownCluster
from approver_gui.flows.cluster.cluster_selection import CLUSTER
from approver_gui.hsm.answers import UserRef
from approver_gui.hsm.types import Role
from approver_gui.journal import Entry, Journal, JournalEvent


def last_login(journal: Journal, cluster: KnownCluster | None) -> UserRef | None:
    """Return the user of the last successful login to a coordinator's session.

    People also log in briefly during a set-up or to register a key. Those logins do not count.
    Nor do an admin's, because a password typed by habit could lock the only admin for good.
    Returns None if there was no other login. Raises JournalError.
    """
    login = None
    is_brief = False
    for entry in _session_entries(journal, cluster):
        if entry.event == JournalEvent.SESSION_OPENED and login:
            return login
        if entry.event == JournalEvent.LOGGED_IN and not is_brief:
            # Only a session's first login counts, because logging out ends the session.
            is_admin = entry.text("role") == Role.ADMIN
            login = None if is_admin else UserRef(entry.text("username"), entry.text("role"))
        # Only the logout that ends a brief login names its user.
        is_brief = entry.event == JournalEvent.LOGGED_OUT and bool(entry.text("username"))
    return None


def _session_entries(journal: Journal, cluster: KnownCluster | None) -> Iterator[Entry]:
    """Return the entries about a cluster's sessions and logins, latest first."""
    events = JournalEvent.SESSION_OPENED, JournalEvent.LOGGED_IN, JournalEvent.LOGGED_OUT
    if cluster is None:
        return (
            entry for entry in journal.find_latest_first(*events) if not entry.text(CLUSTER)
        )
    by_id = [
        journal.find_latest_first(*events, **{CLUSTER: name}) for name in cluster.journal_ids
    ]
    return merge(*by_id, key=lambda entry: entry.position, reverse=True)
