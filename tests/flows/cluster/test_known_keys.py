# SPDX-License-Identifier: Apache-2.0
"""Tests for the record of a cluster's keys: its updates, its file and its rebuilding."""

import json
from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.filesystem import locked
from approver_gui.flows.cluster.cluster_state import ClusterState
from approver_gui.flows.cluster.known_keys import (
    KeyListing,
    KeyRecord,
    KnownKeys,
    KnownKeysStore,
)
from approver_gui.journal import Journal, JournalEvent, Task, TaskOutcome, task_event
from tests.builders import NOW
from tests.flows.ceremony.cluster_states import a_user
from tests.flows.cluster_harness import a_key
from tests.keys.stand_ins import Clock

EARLIER = NOW - timedelta(days=9)


def record(number=1, owners="ann", shared="bob cy", at=EARLIER, **changed) -> KeyRecord:
    users = frozenset(owners.split()), frozenset(shared.split())
    return replace(KeyRecord(f"0x{number}", f"key{number}", *users, 2, 3, at), **changed)


def listed(number=1, **changed):
    fields = {"owners": ("ann",), "shared_with": ("bob", "cy"), "manage_quorum": 3}
    fields |= {"reference": f"0x000{number}", "label": f"key{number}"}
    return a_key(**{**fields, **changed})


def state(users="ann bob cy", **fields) -> ClusterState:
    return ClusterState(
        NOW, users=(a_user("al", "admin"), *map(a_user, users.split())), **fields
    )


def listings(*names, at=EARLIER):
    return tuple(KeyListing(name, at) for name in names)


def test_record_has_a_name_and_users_and_unknown_attributes_by_default():
    key = record()
    assert (key.name, record(label="").name) == ("key1", "0x1")
    assert key.users == {"ann", "bob", "cy"}
    assert (key.can_sign, key.is_modifiable, key.is_consistent) == (None, None, True)


@pytest.mark.parametrize(
    ("days", "cluster_state", "expected"),
    [
        ({}, state(), None),
        ({}, state("ann"), None),
        ({"ann": 1}, None, 1),
        ({"bob": 1, "cy": 1}, None, None),
        ({"bob": 2}, state(), None),
        ({"bob": 2, "cy": 3}, state("Ann BOB cy"), 2),
        ({"ann": 1, "bob": 3, "cy": 2}, state(), 2),
        ({"ann": 4, "bob": 3, "cy": 2}, state(), 4),
        (
            {"bob": 2},
            ClusterState(NOW, users=(a_user("bob"), a_user("x", "inconsistent"))),
            None,
        ),
    ],
)
def test_keys_are_covered_by_own_listing_or_all_the_others(days, cluster_state, expected):
    known = KnownKeys((), tuple(KeyListing(n, NOW + timedelta(d)) for n, d in days.items()))
    assert known.covered_at("ANN", cluster_state) == (expected and NOW + timedelta(expected))
    assert known.covers("ANN", cluster_state) is (expected is not None)


def test_only_private_keys_with_a_valid_reference_are_recorded():
    switches = (("sign", "true"), ("modifiable", "false"))
    keys = (
        listed(2, key_class="public-key"),
        listed(3, reference="unknown"),
        listed(1, owners=(" Ann",), shared_with=("BOB", "cy "), attributes=switches),
    )
    assert KnownKeys((record(4),), listings("bob")).with_keys(keys, NOW) == KnownKeys(
        (record(4), record(at=NOW, can_sign=True, is_modifiable=False)), listings("bob")
    )


@pytest.mark.parametrize(
    "field", ["key-owners", "shared-users", "manage-key-quorum-value", "use-key-quorum-value"]
)
def test_inconsistent_listing_does_not_replace_the_earlier_record(field):
    keys = [listed(shared_with=(), inconsistent_fields=(field,))]
    assert KnownKeys((record(),)).with_keys(keys, NOW).keys == (record(is_consistent=False),)
    (first,) = KnownKeys().with_keys(keys, NOW).keys
    assert first == record(shared="", at=NOW, is_consistent=False)


def test_consistent_listing_replaces_the_earlier_record():
    keys = [listed(shared_with=(), inconsistent_fields=("label",))]
    known = KnownKeys((record(is_consistent=False),))
    assert known.with_keys(keys, NOW).keys == (record(shared="", at=NOW),)


def test_users_that_no_longer_exist_are_forgotten_with_the_keys_that_only_they_owned():
    keys = record(1), record(2, "cy", "ann"), record(3, "cy ann", ""), record(4, "", "cy")
    known = KnownKeys(keys, listings("ann", "cy", "zoe"))
    assert known.with_users(iter(())) == known
    assert known.with_users(state("ann bob cy zoe").users) == known
    assert known.with_users(iter(state("ann Bob").users)) == KnownKeys(
        (record(1, shared="bob"), record(3, "cy ann", ""), record(4, "", "")), listings("ann")
    )


def test_complete_listing_corrects_everything_that_its_user_would_see():
    known = KnownKeys(
        (
            record(1, shared="bob"),  # listed again
            record(2),  # no longer shared with bob
            record(3, "bob", "cy"),  # deleted
            record(4, label="key7"),  # restored under another reference
            record(5, "cy", "", label="key7"),  # another owner's key with the same label
            record(6),  # listed, but the HSMs disagree
        ),
        listings("bob", "ann"),
    )
    keys = listed(1), listed(7), listed(6, inconsistent_fields=("shared-users",))
    assert known.seen(state(keys=keys, keys_listed_by="bob")) == KnownKeys(
        (
            record(1, at=NOW),
            record(2, shared="cy"),
            record(5, "cy", "", label="key7"),
            record(6, is_consistent=False),
            record(7, at=NOW),
        ),
        (*listings("ann"), *listings("bob", at=NOW)),
    )


def test_partial_listing_removes_only_deleted_users():
    assert KnownKeys((record(1),)).seen(state("ann bob", keys=(listed(2),))) == KnownKeys(
        (record(1, shared="bob"), record(2, at=NOW))
    )


@pytest.mark.parametrize(
    ("facts", "changed"),
    [
        ({"operation": "share-key", "username": "Dan"}, {"shared": "bob cy dan"}),
        ({"operation": "unshare-key", "username": "BOB"}, {"shared": "cy"}),
        ({"attribute": "Sign", "value": "TRUE"}, {"can_sign": True}),
        ({"attribute": "sign", "value": "false"}, {"can_sign": False}),
        ({"attribute": "modifiable", "value": "True"}, {"is_modifiable": True}),
        ({"attribute": "modifiable", "value": "false"}, {"is_modifiable": False}),
        ({"attribute": "label", "value": "New"}, {"label": "New"}),
        ({"attribute": "label"}, {"label": ""}),
        ({"attribute": "destroyable", "value": "false"}, {}),
        ({"operation": "delete-user", "role": "admin", "username": "bob"}, {}),
        ({"operation": "create-user", "role": "crypto-user", "username": "bob"}, {}),
    ],
)
def test_operation_changes_only_its_own_key(facts, changed):
    known = KnownKeys((record(1), record(2)), listings("bob"))
    expected = KnownKeys((record(1), record(2, **changed)), listings("bob"))
    assert known.after({"key": "0x2", **facts}) == expected


def test_deleted_crypto_user_is_removed_from_every_key():
    known = KnownKeys(
        (record(1), record(2, shared="bob"), record(3, "bob")), listings("bob", "cy")
    )
    facts = {"operation": "delete-user", "role": "crypto-user", "username": "Bob"}
    keys = record(1, shared="cy"), record(2, shared="")
    assert known.after(facts) == KnownKeys(keys, listings("cy"))


# --- The file ---

GENERATED = task_event(Task.KEY_MAKING, TaskOutcome.DONE)
FACTS = {"owner": "Ann", "share_with": ("bob", "CY"), "use": 2, "manage": 3, "cluster": "ours"}


@pytest.fixture
def journal(tmp_path):
    return Journal(tmp_path / "journal.jsonl", Clock())


@pytest.fixture
def store(tmp_path, journal):
    return KnownKeysStore(tmp_path / "data" / "keys.json", journal, frozenset({"ours", "old"}))


def note(journal, number=1, event=GENERATED, **changed):
    journal.record(
        event, **{**FACTS, "key": f"0x00{number}", "label": f"key{number}", **changed}
    )


def test_update_starts_from_the_journal_and_then_from_the_file(store, journal):
    note(journal)
    first = store.update(lambda known: replace(known, listings=listings("bob")))
    assert first == KnownKeys((record(at=NOW),), listings("bob"))
    assert json.loads(store.path.read_bytes())["format"] == "approver-gui/known-keys/1"
    note(journal, 2)
    assert store.load() == first
    second = store.update(lambda known: replace(known, keys=()))
    assert store.load() == second == KnownKeys((), listings("bob"))


def test_large_file_is_read_and_is_not_rewritten_if_nothing_changes(store):
    known = store.update(lambda _known: KnownKeys((record(),)))
    padded = store.path.read_bytes() + b" " * 2**20
    store.path.write_bytes(padded)
    assert store.update(lambda same: same) == known
    assert store.path.stat().st_size == len(padded)


@pytest.mark.parametrize(("old", "new"), [("keys/1", "keys/2"), ('"0x1"', '"1"'), ("{", "")])
def test_damaged_file_is_ignored(store, journal, old, new):
    store.update(lambda _known: KnownKeys((record(),)))
    store.path.write_text(store.path.read_text().replace(old, new))
    note(journal, 2)
    assert store.load() == KnownKeys((record(2, at=NOW),))


def test_unreadable_journal_gives_an_empty_record(store, journal):
    journal.path.mkdir()
    assert store.load() == KnownKeys()


def test_store_without_a_path_remembers_nothing(journal):
    note(journal)
    store = KnownKeysStore(None, journal, frozenset({"ours"}))
    with store.exclusive():
        updated = store.update(lambda known: known.with_keys([listed(2)], NOW))
    assert (updated, store.load()) == (KnownKeys((record(2, at=NOW),)), KnownKeys())


def test_exclusive_holds_its_own_lock_so_that_the_record_can_be_updated(store):
    with store.exclusive():
        with pytest.raises(TimeoutError), locked(store.path.with_name("keys.change.lock"), 0):
            pass
        assert store.update(lambda known: known) == KnownKeys()


def test_record_is_rebuilt_from_the_keys_that_were_set_up_on_this_cluster(store, journal):
    note(journal, 1, label="replaced")
    note(journal, 2, JournalEvent.CLUSTER_KEY_NOTED, owner="ann, Dan", cluster="old")
    note(journal, 3, cluster="another")
    note(journal, 4, owner="")
    note(journal, 5, key="")
    note(journal, 1)
    assert store.load() == KnownKeys((record(2, "ann dan", at=NOW), record(1, at=NOW)))


def test_record_is_rebuilt_from_executed_operations_only(store, tmp_path):
    clock = Clock()
    journal = Journal(tmp_path / "journal.jsonl", clock)

    def request(**facts):
        return journal.record(
            JournalEvent.OPERATION_FIXED, **{"cluster": "ours", **facts}
        ).seal[:12]

    def execute(ceremony, **facts):
        journal.record(JournalEvent.EXECUTION_DONE, cluster="ours", ceremony=ceremony, **facts)

    generation = request(operation="make-key", label="key1", **FACTS)
    clock.move(hours=1)
    execute(generation, key="0x0001")
    sharing = request(operation="share-key", key="0x1", username="dan")
    request(operation="unshare-key", key="0x1", username="bob")
    execute("unknown")
    execute(request(operation="sign", key="0x1", attribute="label", value="payload"))
    execute(sharing, key="0x1")
    assert store.load() == KnownKeys((record(shared="bob cy dan", at=clock()),))


@pytest.mark.parametrize(
    ("event", "facts", "expected"),
    [
        (JournalEvent.SESSION_OPENED, {}, 0),
        (JournalEvent.SESSION_OPENED, {"admin_quorum": 3}, 3),
        (JournalEvent.SESSION_OPENED, {"cluster": "another", "admin_quorum": 5}, 4),
        (JournalEvent.SESSION_CLOSED, {}, 4),
        (JournalEvent.SESSION_CLOSED, {"admin_quorum": 3}, 3),
        (JournalEvent.LOGGED_OUT, {}, 4),
        (JournalEvent.LOGGED_OUT, {"admin_quorum": 5}, 5),
    ],
)
def test_admin_quorum_is_the_last_value_of_the_last_session(
    store, journal, event, facts, expected
):
    journal.record(JournalEvent.SESSION_OPENED, cluster="ours", admin_quorum=4)
    journal.record(event, **{"cluster": "ours", **facts})
    assert store.highest_quorum() == expected
