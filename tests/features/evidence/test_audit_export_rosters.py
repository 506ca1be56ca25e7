# SPDX-License-Identifier: Apache-2.0
"""Tests for finding the roster of an execution, from journal entries and stored files."""

from dataclasses import replace
from functools import cache
from hashlib import sha256

import pytest

from approver_gui.flows.ceremony.past_rosters import PastRoster, RosterHistory, journal_files
from approver_gui.flows.cluster.cluster_connection import Embedded
from approver_gui.flows.cluster.cluster_identity import ClusterIdentity, KnownClusters
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.team.roster import dump
from approver_gui.settings import AppFolders
from tests.builders import NOW
from tests.flows.receipts import receipt_builders
from tests.flows.receipts.receipt_builders import receipt_roster
from tests.keys.stand_ins import Clock

a_receipt = cache(receipt_builders.a_receipt)
LOOSE, FITTING, STRICT, STRICTER = 1, 2, 3, 4  # the quorum; a receipt has two approvals


@cache
def data(needed):
    return dump(receipt_roster(needed=needed))


def digest(needed):
    return sha256(data(needed)).hexdigest()


class Home:
    """A coordinator's folders, in which each roster is identified by its quorum."""

    def __init__(self, folder):
        self.places = AppFolders.under(folder)
        self.record = Journal(self.places.journal_file, Clock()).record
        self.earlier = self.places.rosters_folder / "earlier"
        self.earlier.mkdir(parents=True, exist_ok=True)

    def store(self, current, *earlier):
        self.places.roster_file.write_bytes(data(current))
        for needed in earlier:
            (self.earlier / f"{digest(needed)}.json").write_bytes(data(needed))

    def change(self, old, new, event=JournalEvent.ROSTER_CHANGED, **facts):
        self.record(event, old_sha256=digest(old), sha256=digest(new), **facts)

    def execute(self, ceremony_id="c1", **facts):
        self.record(JournalEvent.EXECUTION_BEGUN, ceremony=ceremony_id, **facts)

    def find(self, ceremony_id="c1", receipt=None):
        return RosterHistory(self.places).of_ceremony(ceremony_id, receipt)

    def past(self, needed, **fields):
        roster = receipt_roster(needed=needed)
        return PastRoster(self.places.roster_file, roster, data(needed), **fields)


@pytest.fixture
def home(tmp_path):
    return Home(tmp_path)


def test_archived_journals_are_listed_oldest_first_and_before_the_current_one(tmp_path):
    names = ("j.set-aside-1.jsonl", "j.set-aside-1-2.jsonl", "j.set-aside-2.jsonl", "j.jsonl")
    assert journal_files(tmp_path / "j.jsonl") == []
    for name in (*names, "j.set-aside-1.txt", "other.set-aside-1.jsonl"):
        (tmp_path / name).touch()
    assert journal_files(tmp_path / "j.jsonl") == [tmp_path / name for name in names]


def test_execution_has_its_recorded_roster_or_else_the_one_of_that_time(home):
    home.store(STRICT, LOOSE, FITTING, STRICTER)
    home.execute("before")
    home.change(LOOSE, FITTING)
    home.execute("between")
    home.execute("given", roster_sha256=digest(STRICTER))
    home.change(FITTING, STRICT, JournalEvent.ROSTER_IMPORTED)
    home.execute("after")
    expected = {"before": LOOSE, "between": FITTING, "given": STRICTER, "after": STRICT}
    assert {name: home.find(name) for name in expected} == {
        name: home.past(needed) for name, needed in expected.items()
    }
    home.record(JournalEvent.TOKEN_ISSUED, ceremony="never begun")
    assert home.find("never begun") is None
    assert home.find("before").file == home.earlier / f"{digest(LOOSE)}.json"
    assert home.find("after").file == home.places.roster_file


def test_roster_that_never_changed_is_the_current_one(home):
    home.store(STRICT)
    home.execute()
    assert home.find() == home.find(receipt=a_receipt()) == home.past(STRICT)


@pytest.mark.parametrize("content", [None, b"damaged", b'{"user1": "user1.pem"}'])
def test_other_roster_is_not_used_in_place_of_a_missing_or_damaged_one(home, content):
    home.store(FITTING)
    wanted = sha256(content or b"").hexdigest()
    if content:
        (home.earlier / f"{wanted}.json").write_bytes(content)
    home.execute(roster_sha256=wanted)
    past = home.find(receipt=a_receipt())
    assert past == PastRoster(home.places.roster_file, None, b"", True)
    assert "is no longer stored, so the current one was used" in str(past.message())


def test_each_cluster_has_its_own_roster_under_any_of_its_ids(home, tmp_path):
    clusters, identity = KnownClusters(home.places.clusters_file), ClusterIdentity("cluster-a")
    cluster, _is_new = clusters.meet(Embedded(tmp_path), identity, NOW)
    (file := home.places.rosters_folder / f"{cluster.id}.json").write_bytes(data(STRICT))
    home.store(FITTING, LOOSE)
    home.change(LOOSE, FITTING)
    for name in (cluster.id, "cluster-a", "forgotten"):
        home.execute(name, cluster=name)
    home.execute("before any cluster")
    assert home.find("before any cluster") == home.past(FITTING)
    expected = replace(home.past(STRICT), current_file=file)
    assert home.find(cluster.id) == home.find("cluster-a") == expected
    assert home.find("forgotten") == PastRoster(home.places.rosters_folder / "unknown cluster")


@pytest.mark.parametrize("fact", ["old_sha256", "sha256", "roster_sha256"])
def test_unrecorded_roster_is_the_oldest_stored_one_that_verifies_the_receipt(home, fact):
    home.store(STRICT, LOOSE, FITTING, STRICTER)
    home.execute()
    home.record(JournalEvent.ROSTER_CHANGED, old_sha256="0" * 64, sha256=digest(STRICTER))
    event = (
        JournalEvent.EXECUTION_BEGUN if fact == "roster_sha256" else JournalEvent.ROSTER_CHANGED
    )
    home.record(event, **{fact: digest(FITTING)})
    home.change(LOOSE, STRICT)
    past = home.find(receipt=a_receipt())
    assert past == home.past(FITTING, is_recorded=False)
    assert str(past.message()).endswith(f"roster of its cluster (SHA-256 {digest(FITTING)}).")
    missing = PastRoster(home.places.roster_file)
    assert home.find() == home.find(receipt=replace(a_receipt(), signature=b"0")) == missing


def test_roster_before_the_first_change_counts_as_recorded_if_it_verifies_the_receipt(home):
    home.store(LOOSE, FITTING)
    home.execute()
    home.change(FITTING, LOOSE)
    past = home.find(receipt=a_receipt())
    assert past == home.past(FITTING)
    assert str(past.message()).endswith(f"at the execution (SHA-256 {digest(FITTING)}).")


def test_recorded_roster_is_used_even_if_only_another_one_verifies_the_receipt(home):
    home.store(STRICT, FITTING)
    home.execute("given", roster_sha256=digest(STRICT))
    home.change(FITTING, STRICT)
    home.execute("after")
    for name in ("given", "after"):
        assert home.find(name, a_receipt()) == home.past(STRICT)


def test_receipt_has_a_past_roster_only_if_its_exact_sheet_was_issued(home, tmp_path):
    home.store(STRICT, FITTING)
    sheet = sha256(a_receipt().sheet.body).hexdigest()
    home.record(JournalEvent.FILES_ADDED, ceremony="other", sheet=sheet)
    home.record(JournalEvent.TOKEN_ISSUED, ceremony="c1", sheet=sheet)
    home.execute()
    home.places.journal_file.rename(home.places.state / "journal.set-aside-1.jsonl")
    Home(tmp_path).change(STRICT, FITTING)
    history = RosterHistory(home.places)
    assert history.of_receipt(a_receipt()) == home.past(FITTING, is_recorded=False)
    assert history.of_receipt(a_receipt(b"pay 99")) is None
