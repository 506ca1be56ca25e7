# SPDX-License-Identifier: Apache-2.0
"""The user who last logged in to a cluster as its coordinator."""

from itertools import zip_longest

from approver_gui.flows.cluster_identity import CLUSTER, KnownCluster
from approver_gui.hsm.answers import UserRef
from approver_gui.journal import Act, Journal


def last_login(journal: Journal, cluster: KnownCluster | None) -> UserRef | None:
    """Return the user of the last successful login to a coordinator's session.

    People also log in briefly during a set-up or to register a key. Those logins do not count.
    Returns None if there was no other login. Raises JournalError.
    """
    cluster_ids = cluster.idents if cluster else {""}
    entries = [
        entry
        for entry in journal.find(Act.SESSION_OPENED, Act.LOGGED_IN, Act.LOGGED_OUT)
        if entry.text(CLUSTER) in cluster_ids
    ]
    last, is_awaited = None, False  # A session has one login, because logging out ends it.
    for entry, following in zip_longest(entries, entries[1:]):
        if entry.act == Act.SESSION_OPENED:
            is_awaited = True
        elif entry.act == Act.LOGGED_IN and is_awaited:
            # Only the logout that ends a brief login names its user.
            is_brief = (
                following and following.act == Act.LOGGED_OUT and following.text("username")
            )
            if not is_brief:
                last, is_awaited = UserRef(entry.text("username"), entry.text("role")), False
    return last
