# SPDX-License-Identifier: Apache-2.0
"""Tests for finding the user who last logged in to a cluster."""

from approver_gui.flows.ceremony.page.last_login import last_login
from approver_gui.flows.cluster.cluster_identity import ClusterPurpose, Colour, KnownCluster
from approver_gui.hsm.answers import UserRef
from approver_gui.journal import Journal, JournalEvent
from tests.builders import NOW


def test_last_login_ignores_other_clusters_and_brief_logins(tmp_path):
    journal = Journal(tmp_path / "journal.jsonl", lambda: NOW)

    def register_key(cluster, username):
        journal.record(
            JournalEvent.LOGGED_IN, cluster=cluster, username=username, role="crypto-user"
        )
        journal.record(JournalEvent.LOGGED_OUT, cluster=cluster, username=username)

    def last(cluster):
        known = KnownCluster(cluster, cluster, Colour.RED, ClusterPurpose.TEST, NOW)
        return last_login(journal, known)

    for cluster, username in (("one", "ann"), ("two", "sam")):
        journal.record(JournalEvent.SESSION_OPENED, cluster=cluster)
        register_key(cluster, "bob")
        assert last(cluster) is None
        journal.record(
            JournalEvent.LOGGED_IN, cluster=cluster, username=username, role="crypto-user"
        )
        register_key(cluster, "eve")
        journal.record(JournalEvent.LOGGED_OUT, cluster=cluster)
    assert (last("one"), last("two")) == (
        UserRef("ann", "crypto-user"),
        UserRef("sam", "crypto-user"),
    )


def test_last_login_is_the_first_of_the_latest_session_that_has_one(tmp_path):
    journal = Journal(tmp_path / "journal.jsonl", lambda: NOW)
    assert last_login(journal, None) is None
    for usernames in (["ann"], ["sam", *["eve"] * 400], []):  # longer than one block
        journal.record(JournalEvent.SESSION_OPENED)
        for username in usernames:
            journal.record(JournalEvent.LOGGED_IN, username=username, role="crypto-user")
    journal.record(JournalEvent.LOGGED_IN, cluster="other", username="bob", role="crypto-user")

    assert last_login(journal, None) == UserRef("sam", "crypto-user")
    assert [*journal.find_latest_first(JournalEvent.LOGGED_IN)] == [
        *journal.find(JournalEvent.LOGGED_IN)
    ][::-1]


def test_admin_is_never_offered(tmp_path):
    journal = Journal(tmp_path / "journal.jsonl", lambda: NOW)

    def log_in(username, role):
        journal.record(JournalEvent.SESSION_OPENED)
        journal.record(JournalEvent.LOGGED_IN, username=username, role=role)
        return last_login(journal, None)

    assert log_in("admin", "admin") is None
    assert (
        log_in("ann", "crypto-user")
        == log_in("admin", "admin")
        == UserRef("ann", "crypto-user")
    )
