# SPDX-License-Identifier: Apache-2.0
"""Tests for finding a plan's signing key in the journal and in the record of known keys."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from approver_gui.features.setup.action_base import checked_key, signing_key
from approver_gui.features.setup.facts import KnownKey
from approver_gui.flows.ceremony.operations.kinds import NewKeyConfig
from approver_gui.flows.cluster.known_keys import KeyListing, KeyRecord, KnownKeys
from approver_gui.journal import Entry, JournalEvent, Task, TaskOutcome, task_event

NOW = datetime(2026, 3, 14, 12, tzinfo=UTC)
EARLIER, LATER = NOW - timedelta(seconds=1), NOW + timedelta(seconds=1)
BEGUN, DONE = (
    task_event(Task.KEY_MAKING, end) for end in (TaskOutcome.BEGUN, TaskOutcome.DONE)
)
NOTED = JournalEvent.CLUSTER_KEY_NOTED
CONFIG = NewKeyConfig("ann", "release")
CHECKED = KnownKey("release", "0x00000000000000a1", "ann", ("Cy", "bob"), 2, 3, NOW)
RECORD = KeyRecord("0xa1", "release", frozenset({"ann"}), frozenset({"bob", "cy"}), 3, 2, NOW)


@pytest.mark.parametrize(
    ("events", "expected"),
    [
        ([], None),
        ([(BEGUN, "release", "")], None),
        ([(DONE, "other", "0x1")], None),
        ([(NOTED, "release", "0x1"), (DONE, "other", "0x2")], ("release", "0x1")),
        ([(DONE, "release", "0x1"), (NOTED, "release", "0x2")], ("release", "0x2")),
        ([(BEGUN, "release", ""), (DONE, "changed", "0x1")], ("changed", "0x1")),
        ([(BEGUN, "release", ""), (NOTED, "other", "0x1")], None),
        ([(BEGUN, "release", ""), (BEGUN, "other", ""), (DONE, "other", "0x1")], None),
        ([(JournalEvent.OPERATION_FIXED, "release", "0x1"), (DONE, "other", "0x1")], None),
        ([(DONE, "release", "0x1"), (NOTED, "renamed", "0x1")], ("renamed", "0x1")),
        (
            [(DONE, "release", "0x1"), (DONE, "release", "0x2"), (NOTED, "renamed", "0x1")],
            ("release", "0x2"),
        ),
    ],
)
def test_checked_key_follows_the_requested_label_and_then_the_reference(events, expected):
    entries = [
        Entry(number, NOW, event, {"label": label, "key": reference}, "", "")
        for number, (event, label, reference) in enumerate(events, 1)
    ]
    key = checked_key(entries, CONFIG)
    assert (key and (key.label, key.reference)) == expected


def test_checked_key_is_the_latest_key_if_none_is_configured():
    entries = [Entry(n, NOW, DONE, {"label": f"k{n}", "key": f"0x{n}"}, "", "") for n in (1, 2)]
    assert checked_key(entries, None) == KnownKey("k2", "0x2", "", at=NOW)


def test_signing_key_is_taken_from_the_record_if_the_setup_never_saw_it():
    others = (
        replace(RECORD, reference="0xb2", owners=frozenset({"bob"})),
        replace(RECORD, reference="0xc3", label="other"),
    )
    known = KnownKeys((*others, RECORD))
    expected = replace(CHECKED, share_with=("bob", "cy"), is_listed=True)
    assert signing_key(None, CONFIG, known) == expected
    assert signing_key(None, None, known) is None
    assert signing_key(None, CONFIG, KnownKeys(others, (KeyListing("ann", NOW),))) is None


def test_signing_key_without_shares_is_also_marked_as_listed():
    known = KnownKeys((replace(RECORD, shared_with=frozenset()),))
    assert signing_key(None, CONFIG, known) == replace(CHECKED, share_with=(), is_listed=True)


@pytest.mark.parametrize("at", [EARLIER, NOW, LATER])
def test_signing_key_takes_label_and_quorum_values_only_from_a_later_listing(at):
    record = replace(RECORD, label="renamed", manage=4, use=5, listed_at=at)
    known = KnownKeys((record, replace(RECORD, reference="0xb2")))
    updated = replace(CHECKED, label="renamed", manage=4, use=5)
    assert signing_key(CHECKED, CONFIG, known) == (updated if at == LATER else CHECKED)


def test_signing_key_reports_the_users_who_gained_or_lost_it():
    record = replace(RECORD, shared_with=frozenset({"dee", "bob"}), listed_at=LATER)
    assert signing_key(CHECKED, None, KnownKeys((record,))) == replace(
        CHECKED,
        share_with=("bob", "dee"),
        at=LATER,
        is_listed=True,
        changed_shares=frozenset({"cy", "dee"}),
    )


def test_signing_key_gets_its_new_reference_after_a_restore_unless_it_is_ambiguous():
    first, second = (replace(RECORD, reference=reference) for reference in ("0xb2", "0xc3"))
    restored = replace(CHECKED, reference="0x00000000000000b2")
    assert signing_key(CHECKED, CONFIG, KnownKeys((first,))) == restored
    assert signing_key(CHECKED, CONFIG, KnownKeys((first, second))) == CHECKED


def test_signing_key_keeps_the_spelling_of_an_unchanged_reference():
    checked = replace(CHECKED, reference="0xa1")
    assert signing_key(checked, CONFIG, KnownKeys((RECORD,))) == checked


@pytest.mark.parametrize(
    ("lister", "at", "expected"),
    [
        ("ann", EARLIER, CHECKED),
        ("ann", NOW, CHECKED),
        ("ann", LATER, None),
        ("bob", LATER, CHECKED),
    ],
)
def test_signing_key_is_deleted_only_if_its_owners_later_listing_lacks_it(lister, at, expected):
    assert signing_key(CHECKED, CONFIG, KnownKeys((), (KeyListing(lister, at),))) == expected
