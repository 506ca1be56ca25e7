# SPDX-License-Identifier: Apache-2.0
"""Tests for the rehearsal notice in reports that are based only on the journal."""

import pytest

from approver_gui.features.evidence.rehearsals import Rehearsals
from approver_gui.flows.cluster.cluster_connection import Embedded, Local
from approver_gui.flows.cluster.cluster_identity import (
    ClusterIdentity,
    ClusterPurpose,
    Colour,
    KnownClusters,
)
from approver_gui.journal import Journal, JournalEvent
from approver_gui.settings import AppFolders
from tests.builders import NOW
from tests.cli.console import Console

NOTICE = "for rehearsals, not an HSM"
EMBEDDED, REAL = "cluster-embedded-abcdefgh", "cluster-abc234"


class Home:
    """A home folder that was used for a rehearsal before."""

    def __init__(self, folder):
        self.folder, places = folder, AppFolders.under(folder)
        self.clusters = KnownClusters(places.clusters_file)
        self.journal = Journal(places.journal_file, lambda: NOW)
        self.journal.record(JournalEvent.REHEARSAL_WRITTEN, cluster=EMBEDDED, sha256="ab" * 32)

    def has_notice(self, **facts):
        """Record a ceremony, and return whether every form of its report has the notice."""
        fixed = self.journal.record(JournalEvent.OPERATION_FIXED, operation="sign", **facts)
        console, html = Console(self.folder), self.folder / f"{fixed.number}.html"
        assert console.run("report", fixed.seal[:12], "--out", html).code == 0
        (answer,) = {
            NOTICE in html.read_text(),
            NOTICE in console.run("report", fixed.seal[:12]).out,
            console.run("report", fixed.seal[:12], "--json").json["rehearsal"],
        }
        return answer


@pytest.fixture
def home(tmp_path):
    return Home(tmp_path / "home")


def test_only_report_on_embedded_cluster_has_notice(home):
    assert home.has_notice(cluster=EMBEDDED)
    assert not home.has_notice(cluster=REAL, sha256="ab" * 32)
    assert not home.has_notice(sha256="ab" * 32, key="0x220e")  # no cluster was recorded


@pytest.mark.parametrize(
    ("serial", "expected"), [("EMBEDDED-ABCDEFGH-0001", True), ("5.3G1941-ICM000123", False)]
)
def test_cluster_without_id_is_recognised_by_serial_numbers(home, serial, expected):
    home.journal.record(JournalEvent.CLUSTER_MET, cluster="cluster-here-1", hsms=(serial,))
    assert home.has_notice(cluster="cluster-here-1") is expected


def test_anonymous_cluster_is_recognised_by_connection_and_not_by_purpose(home, tmp_path):
    embedded, _ = home.clusters.meet(Embedded(tmp_path / "old"), ClusterIdentity(), NOW)
    real, _ = home.clusters.meet(Local(), ClusterIdentity(), NOW)
    home.clusters.name(embedded.id, "one", Colour.RED, ClusterPurpose.PRODUCTION)
    home.clusters.name(real.id, "two", Colour.GREY, ClusterPurpose.REHEARSAL)
    assert home.has_notice(cluster=embedded.id)
    assert not home.has_notice(cluster=real.id)


class CountingJournal(Journal):
    searches = 0

    def find(self, *events, **facts):
        self.searches += 1
        return super().find(*events, **facts)


def test_operations_without_a_cluster_share_one_search_of_the_journal(tmp_path):
    journal = CountingJournal(tmp_path / "journal.jsonl", lambda: NOW)
    entries = [journal.record(JournalEvent.OPERATION_FIXED, sha256=name) for name in "abc"]
    rehearsals = Rehearsals(journal, None)
    assert not any(rehearsals.includes(entry) for entry in entries)
    assert journal.searches == 1
