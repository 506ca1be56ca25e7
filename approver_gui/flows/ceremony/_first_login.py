# SPDX-License-Identifier: Apache-2.0
"""What the journal records about a cluster whose roster is not on this computer.

The cluster cannot show whether a roster ever existed, so the user is asked unless this computer
has evidence of one.
"""

from dataclasses import replace

from approver_gui.flows.ceremony.ceremony import LoggedIn
from approver_gui.flows.cluster.cluster_identity import KnownCluster, cluster_of
from approver_gui.flows.cluster.roster_keeper import PolicyMemory
from approver_gui.journal import Act, Entry, Journal


def _entries(journal: Journal, cluster: KnownCluster, *acts: Act) -> list[Entry]:
    return [entry for entry in journal.find(*acts) if entry.text("cluster") in cluster.idents]


def _had_roster(journal: Journal, cluster: KnownCluster) -> bool:
    acts = (Act.KEY_CHANGED, Act.ROSTER_IMPORTED, Act.RULES_SEEN, Act.REJECTION_ADDED)
    return (
        any(
            entry.act in acts or entry.text("roster_sha256")  # given on the command line
            for entry in _entries(journal, cluster, *acts, Act.EXECUTION_BEGUN)
        )
        or PolicyMemory(journal).last(cluster_of(cluster)) is not None
    )


def is_waived(journal: Journal, cluster: KnownCluster) -> bool:
    """Return whether the user chose to work without an earlier roster.

    The answer "No, this is the first time" does not cover a roster that was lost later.
    """
    entries = _entries(journal, cluster, Act.ROSTER_WAIVED, Act.FIRST_LOGIN_ANSWERED)
    if any(entry.act == Act.ROSTER_WAIVED for entry in entries):
        return True
    is_first_use = any(entry.holds({"used_before": False}) for entry in entries)
    return is_first_use and not _had_roster(journal, cluster)


def may_be_first_use(journal: Journal, state: LoggedIn) -> bool:
    """Return whether the team may be new to Approver GUI. An executor always has a roster."""
    return bool(state.face and not (state.who.is_executor or _had_roster(journal, state.face)))


def record_answer(journal: Journal, state: LoggedIn, *, used_before: bool) -> LoggedIn:
    """Record whether the team has used this cluster before, and return the new state."""
    if state.face:
        cluster_id = state.face.cluster_id or state.face.ident
        journal.record(Act.FIRST_LOGIN_ANSWERED, cluster=cluster_id, used_before=used_before)
    return replace(state, had_no_roster=used_before)
