# SPDX-License-Identifier: Apache-2.0
"""Tests for the cost meter: HSM-hours, amounts, their basis and reminders."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from decimal import Decimal

import pytest

from approver_gui.cluster.port import ClusterDescription, HsmDescription
from approver_gui.features.setup.cost import (
    Price,
    StartTimeBasis,
    price_of,
    read_meter,
    reminder,
    reminder_message,
)
from approver_gui.journal import Journal, examine
from approver_gui.settings import Settings
from tests.keys.stand_ins import Clock

CLUSTER = "cluster-abc2345defg"
CREATED = datetime(2026, 3, 14, 8, 0, tzinfo=UTC)
PRICE = price_of(Settings())


def described(*hsms, created_at=CREATED, state="ACTIVE"):
    hsm_list = tuple(HsmDescription(hsm_id, state) for hsm_id in hsms)
    return ClusterDescription(CLUSTER, "ACTIVE", created_at=created_at, hsms=hsm_list)


def at(hours=0.0, **other):
    return CREATED + timedelta(hours=hours, **other)


class JournalBuilder:
    def __init__(self, folder):
        self.clock = Clock()
        self.journal = Journal(folder / "journal.jsonl", self.clock)

    def record(self, hours, event, cluster=CLUSTER, **facts):
        self.clock.now = at(hours)
        self.journal.record(event, cluster=cluster, **facts)
        return self

    @property
    def entries(self):
        return examine(self.journal.path).entries


@pytest.fixture
def journal_builder(tmp_path):
    return JournalBuilder(tmp_path)


def test_price_comes_from_settings_and_names_source_and_date():
    assert Price(Decimal("1.5"), "EUR", "2026-11-25") == PRICE
    text = str(PRICE.message())
    for part in ("1.5 EUR", "AWS CloudHSM pricing page", "your region", "2026-11-25"):
        assert part in text
    other = price_of(Settings().with_price("2.0625", "USD", "2027-01-31"))
    assert other == Price(Decimal("2.0625"), "USD", "2027-01-31")


def test_cost_is_zero_without_hsms_and_unknown_without_a_cluster_description():
    meter = read_meter(CLUSTER, described(), (), PRICE, at(100))
    assert (meter.since, meter.running, meter.hsm_hours) == (None, 0, 0)
    assert str(meter.cost) == "0.00"
    assert reminder(meter, 8, None) is None
    assert "incurs no further charges" in str(meter.message())
    unknown = read_meter(CLUSTER, None, (), PRICE, at(3))
    assert str(unknown.message()).startswith(f"The cost of {CLUSTER} is unknown")


@pytest.mark.parametrize(
    ("passed", "hours", "cost"),
    [
        (timedelta(), 0, "0.00"),
        (timedelta(seconds=1), 1, "1.50"),
        (timedelta(hours=1), 1, "1.50"),
        (timedelta(hours=1, microseconds=1), 2, "3.00"),
        (timedelta(days=30), 720, "1080.00"),
        (timedelta(hours=-5), 0, "0.00"),
    ],
)
def test_partial_hour_counts_as_full_hour(passed, hours, cost):
    meter = read_meter(CLUSTER, described("hsm-1"), (), PRICE, CREATED + passed)
    assert (meter.hsm_hours, str(meter.cost)) == (hours, cost)


def test_each_hsm_is_charged_from_its_own_creation(journal_builder):
    journal_builder.record(1, "hsm_created", hsm="hsm-1", zone="a").record(
        3, "hsm_created", hsm="hsm-2"
    )
    meter = read_meter(
        CLUSTER, described("hsm-1", "hsm-2"), journal_builder.entries, PRICE, at(5)
    )
    assert meter.since == at(1)
    assert meter.hsm_hours == 4 + 2
    assert meter.cost == Decimal("9.00")
    assert meter.per_day == Decimal("72.00")
    assert {span.basis for span in meter.spans} == {StartTimeBasis.JOURNAL}
    assert "times in the journal" in str(meter.basis())


def test_deleted_hsm_is_charged_until_its_deletion(journal_builder):
    journal_builder.record(0, "hsm_created", hsm="hsm-1").record(
        2.5, "hsm_deleted", hsm="hsm-1"
    )
    journal_builder.record(4, "hsm_created", hsm="hsm-2")
    meter = read_meter(CLUSTER, described("hsm-2"), journal_builder.entries, PRICE, at(10))
    assert meter.hsm_hours == 3 + 6
    assert meter.since == at(4)
    assert meter.running == 1


def test_hsm_is_charged_while_deletion_is_in_progress(journal_builder):
    journal_builder.record(0, "hsm_created", hsm="hsm-1").record(1, "hsm_deleted", hsm="hsm-1")
    deleting = described("hsm-1", state="DELETE_IN_PROGRESS")
    assert read_meter(CLUSTER, deleting, journal_builder.entries, PRICE, at(2)).hsm_hours == 2
    gone = described("hsm-1", state="DELETED")
    assert read_meter(CLUSTER, gone, journal_builder.entries, PRICE, at(2)).hsm_hours == 1


def test_hsm_missing_from_journal_is_charged_from_cluster_creation(journal_builder):
    journal_builder.record(3, "hsm_created", hsm="hsm-2")
    meter = read_meter(
        CLUSTER, described("hsm-1", "hsm-2"), journal_builder.entries, PRICE, at(4)
    )
    assert meter.hsm_hours == 4 + 1
    first, second = (span.basis for span in meter.spans)
    assert (first, second) == (StartTimeBasis.CLUSTER_CREATION, StartTimeBasis.JOURNAL)
    assert "AWS does not report" in str(meter.basis())


def test_meter_ignores_other_clusters_and_other_events(journal_builder):
    journal_builder.record(0, "hsm_created", cluster="cluster-other", hsm="hsm-9")
    journal_builder.record(0, "hsm_creation_begun", zone="a").record(0, "hsm_created", hsm=True)
    meter = read_meter(CLUSTER, described(), journal_builder.entries, PRICE, at(9))
    assert (meter.spans, meter.is_complete) == ((), True)


def test_meter_falls_back_to_the_journal_if_there_is_no_cluster_description(journal_builder):
    journal_builder.record(0, "hsm_created", hsm="hsm-1").record(0, "hsm_created", hsm="hsm-2")
    journal_builder.record(1, "hsm_deleted", hsm="hsm-2")
    meter = read_meter(CLUSTER, None, journal_builder.entries, PRICE, at(3))
    assert (meter.running, meter.hsm_hours, meter.is_complete) == (1, 4, True)


def test_meter_omits_unknown_periods_and_reports_incomplete_estimate(journal_builder):
    without = read_meter(CLUSTER, described("hsm-1", created_at=None), (), PRICE, at(3))
    assert (without.spans, without.is_complete) == ((), False)
    assert "is unknown, because" in str(without.message())
    journal_builder.record(0, "hsm_created", hsm="hsm-1")
    elsewhere = read_meter(CLUSTER, described(), journal_builder.entries, PRICE, at(3))
    assert (elsewhere.spans, elsewhere.is_complete) == ((), False)
    assert "The estimate is incomplete" in str(elsewhere.basis())


def test_amounts_are_rounded_to_cents():
    dear = Price(Decimal("0.3333"), "USD", "2027-01-31")
    meter = read_meter(CLUSTER, described("hsm-1"), (), dear, at(3))
    assert meter.cost == Decimal("1.00")
    assert str(replace(meter, now=at(150)).cost) == "50.00"
    assert str(replace(meter, now=at(5)).cost) == "1.67"


def test_summary_shows_start_time_hsm_count_and_cost():
    meter = read_meter(CLUSTER, described("hsm-1", "hsm-2"), (), PRICE, at(10))
    text = str(meter.message())
    for part in (CLUSTER, "2026-03-14 08:00 UTC", "2 HSMs", "20 HSM-hours", "30.00 EUR"):
        assert part in text
    assert "Each day costs 72.00 EUR" in text
    assert (
        str(reminder_message(meter)) == f"{text} Delete the cluster if you no longer need it."
    )


@pytest.mark.parametrize(
    ("now", "seen", "next_at", "is_due"),
    [
        (7.9, None, 8, False),
        (8, None, 8, True),
        (30, None, 8, True),
        (15.9, 8.5, 16.5, False),
        (16.5, 8.5, 16.5, True),
        (9, -3, 8, True),  # dismissed before these HSMs were created
    ],
)
def test_reminder_is_due_after_interval_and_repeats(now, seen, next_at, is_due):
    meter = read_meter(CLUSTER, described("hsm-1"), (), PRICE, at(now))
    next_reminder = reminder(meter, 8, None if seen is None else at(seen))
    assert next_reminder is not None
    assert (next_reminder.at, next_reminder.is_due) == (at(next_at), is_due)


def test_cost_is_unknown_while_aws_does_not_list_a_new_hsm(journal_builder):
    entries = journal_builder.record(1, "hsm_created", hsm="hsm-new").entries
    assert not read_meter(CLUSTER, described(), entries, PRICE, at(1, minutes=1)).is_known
    assert read_meter(CLUSTER, described(), entries, PRICE, at(2)).is_known
