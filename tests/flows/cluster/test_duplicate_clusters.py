# SPDX-License-Identifier: Apache-2.0
"""Tests that each cluster has one record and that duplicates are merged."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from approver_gui.flows.cluster.cluster_connection import Embedded
from approver_gui.flows.cluster.cluster_identity import (
    ClusterIdentity,
    ClusterPurpose,
    Colour,
    KnownCluster,
    SeenKey,
)
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.journal import JournalEvent, examine
from approver_gui.keys.team.roster import Roster, RosterUser, dump
from approver_gui.settings import AppFolders
from tests.hsm.embedded.owned import fast_certificates
from tests.keys.stand_ins import a_key, another_key

NOW = datetime(2026, 3, 1, 14, tzinfo=UTC)
MINUTE = timedelta(minutes=1)
CLUSTER_ID = "cluster-embedded-abcdefgh"
IDENTITY = ClusterIdentity(CLUSTER_ID, frozenset({"EMBEDDED-ABCDEFGH-0001"}))
KEY, OTHER_KEY = a_key().public, another_key().public
SEEN_KEY = SeenKey("0x1", "a" * 64, NOW)


@pytest.fixture
def recognition(tmp_path) -> ClusterRecognition:
    return ClusterRecognition(AppFolders.under(tmp_path / "home"), lambda: NOW)


def create_cluster(path: Path, letters: str = "abcdefgh", at: datetime = NOW) -> Embedded:
    path.parent.mkdir(exist_ok=True)
    Cluster.create(path, clock=lambda: at, foundry=fast_certificates, letters=letters)
    return Embedded(path)


def store_duplicates(
    recognition: ClusterRecognition, connection: Embedded
) -> tuple[KnownCluster, KnownCluster]:
    """Store two records for one cluster, and return them.

    Earlier versions created such duplicates if the user chose Connect and then Set up. Only the
    second record has the cluster's identity.
    """
    anonymous, _ = recognition.known_clusters.meet(connection, ClusterIdentity(), NOW)
    recognition.journal.record(
        JournalEvent.CLUSTER_MET, cluster=anonymous.id, name=anonymous.name
    )
    recognition.known_clusters.part(connection)
    identified, _ = recognition.known_clusters.meet(connection, IDENTITY, NOW + 5 * MINUTE)
    return anonymous, identified


def store_roster(path: Path, *users: RosterUser) -> bytes:
    path.parent.mkdir(exist_ok=True)
    path.write_bytes(data := dump(Roster(users)))
    return data


@pytest.mark.parametrize("identity", [IDENTITY, ClusterIdentity(CLUSTER_ID)])
@pytest.mark.parametrize("order", [1, -1])
def test_cluster_has_one_record_whether_it_is_first_seen_with_or_without_identity(
    recognition, tmp_path, identity, order
):
    for reported in (ClusterIdentity(), identity)[::order]:
        recognition.known_clusters.meet(Embedded(tmp_path / "a.cluster"), reported, NOW)
    (cluster,) = recognition.known_clusters.all()
    assert (cluster.name, cluster.cluster_id, cluster.hsms) == ("a", CLUSTER_ID, identity.hsms)


@pytest.mark.parametrize("first", [ClusterIdentity(), ClusterIdentity("cluster-embedded-old")])
def test_cluster_gets_a_new_record_if_its_file_is_recreated_after_use(
    recognition, tmp_path, first
):
    connection = Embedded(tmp_path / "a.cluster")
    old, _ = recognition.known_clusters.meet(connection, first, NOW)
    recognition.known_clusters.remember_key(old.id, SEEN_KEY)
    assert recognition.known_clusters.meet(connection, IDENTITY, NOW)[1]


def test_duplicates_are_merged_without_loss(recognition, tmp_path):
    connection = create_cluster(tmp_path / "a.cluster")
    anonymous, identified = store_duplicates(recognition, connection)
    recognition.known_clusters.name(anonymous.id, "Training", Colour.TEAL, ClusterPurpose.TEST)
    recognition.known_clusters.remember_key(anonymous.id, SEEN_KEY)
    recognition.known_clusters.remember_key(identified.id, replace(SEEN_KEY, reference="0x2"))
    old_roster = store_roster(
        recognition.roster_of(anonymous),
        RosterUser("user1", "crypto-user", "Ada", OTHER_KEY),
        RosterUser("user2", "crypto-user", key=OTHER_KEY),
        RosterUser("user3", "crypto-user", "Cy"),
    )
    store_roster(
        recognition.roster_of(identified),
        RosterUser("user1", "crypto-user", key=KEY),
        RosterUser("user2", "crypto-user", "Bo"),
    )

    cluster = recognition.approach(connection)

    assert recognition.known_clusters.all() == (cluster,)
    assert (cluster.name, cluster.colour, cluster.purpose) == ("Training", "teal", "test")
    assert cluster.journal_ids == {anonymous.id, identified.id}
    assert {key.reference for key in cluster.keys} == {"0x1", "0x2"}
    users = [(user.person, user.key) for user in recognition.roster_file.load().members]
    assert users == [("Ada", KEY), ("Bo", OTHER_KEY), ("Cy", None)]
    (backup,) = recognition.roster_file.path.parent.glob("*.merged-*")
    assert backup.read_bytes() == old_roster
    journal = examine(recognition.journal.path)
    assert journal.holds
    assert recognition.approach(connection) == cluster
    assert examine(recognition.journal.path).entries == journal.entries


def test_merging_duplicate_clusters_keeps_the_roster_if_only_the_identified_one_has_it(
    recognition, tmp_path
):
    _, identified = store_duplicates(recognition, create_cluster(tmp_path / "a.cluster"))
    roster = store_roster(recognition.roster_of(identified), RosterUser("user1", key=KEY))
    assert recognition.select().name == "a"
    assert recognition.roster_file.path.read_bytes() == roster


@pytest.mark.parametrize("reason", ["re-created file", "two matches", "damaged roster"])
def test_records_are_unchanged_if_they_cannot_be_merged_safely(recognition, tmp_path, reason):
    created_at = NOW + MINUTE if reason == "re-created file" else NOW
    connection = create_cluster(tmp_path / "a.cluster", at=created_at)
    anonymous, identified = store_duplicates(recognition, connection)
    if reason == "two matches":
        other = create_cluster(tmp_path / "other" / "a.cluster", "zzzzzzzz")
        recognition.known_clusters.meet(
            other, ClusterIdentity("cluster-embedded-zzzzzzzz"), NOW
        )
    if reason == "damaged roster":
        store_roster(recognition.roster_of(anonymous))
        recognition.roster_of(anonymous).write_bytes(b"noise")
    before = recognition.known_clusters.all()
    assert recognition.approach(connection) == identified
    assert recognition.known_clusters.all() == before
