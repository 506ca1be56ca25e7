# SPDX-License-Identifier: Apache-2.0
"""Tests that the roster file is saved safely and that key changes are explicit."""

import json
import stat
from dataclasses import replace

import pytest

from approver_gui.errors import FileAccessError, JournalError, RefusedError
from approver_gui.journal import examine
from approver_gui.keys.team.roster import (
    MAX_FILE_BYTES,
    ChangeKind,
    Roster,
    RosterError,
    RosterUser,
)
from approver_gui.tokens.voters import Policy
from tests.flows.people.harness import CoordinatorEnv
from tests.keys.stand_ins import a_key, another_key

USER1 = "crypto-user/user1"
USER2 = "crypto-user/user2"
OLD, NEW = a_key().public, another_key().public
ROSTER = Roster(
    (RosterUser("user1", "crypto-user", "Person 1", OLD), RosterUser("user2", "crypto-user")),
    policy=Policy(2),
)


@pytest.fixture
def coordinator(tmp_path):
    return CoordinatorEnv(tmp_path)


def entries(coordinator, event: str):
    return [entry.facts for entry in coordinator.journal.find(event)]


def test_saved_roster_is_loaded_again_and_journalled(coordinator):
    assert coordinator.roster_store.load() == Roster()
    assert not coordinator.path.parent.exists()
    coordinator.keep(ROSTER)
    assert coordinator.another_roster_file().load() == ROSTER
    assert stat.S_IMODE(coordinator.path.stat().st_mode) == 0o600
    names = {path.name for path in coordinator.path.parent.iterdir()}
    assert names == {"roster.json", "roster.json.lock", "rosters"}
    (changed,) = entries(coordinator, "roster_changed")
    assert entries(coordinator, "roster_change_decided") == [changed]
    assert changed["named"] == (USER1,)
    assert f"key added {USER1}" in changed["changes"]
    assert (changed["users"], changed["old_sha256"]) == (2, "")
    digest = OLD.fingerprint().hex()
    expected = {"user": USER1, "old_fingerprint": "", "new_fingerprint": digest}
    assert entries(coordinator, "key_changed") == [expected]
    before = examine(coordinator.journal.path).last_seal
    coordinator.roster_store.save(ROSTER)  # saving the same roster records nothing
    assert examine(coordinator.journal.path).last_seal == before


def test_changed_key_must_be_confirmed_and_both_fingerprints_are_journalled(coordinator):
    coordinator.keep(ROSTER)
    changed = coordinator.roster_store.load().with_key(USER1, NEW)
    with pytest.raises(RefusedError, match="A new key has not been confirmed"):
        coordinator.roster_store.save(changed)
    assert coordinator.another_roster_file().load() == ROSTER
    coordinator.roster_store.save(changed, (USER1,))
    assert coordinator.another_roster_file().load() == changed
    assert entries(coordinator, "key_changed")[-1] == {
        "user": USER1,
        "old_fingerprint": OLD.fingerprint().hex(),
        "new_fingerprint": NEW.fingerprint().hex(),
    }


def test_proof_of_key_possession_and_user_removal_are_saved_and_journalled(coordinator):
    coordinator.keep(ROSTER)
    coordinator.roster_store.save(
        coordinator.roster_store.load().proved([USER1], coordinator.clock())
    )
    assert coordinator.another_roster_file().load().members[0].proven_at == coordinator.clock()
    assert entries(coordinator, "roster_changed")[-1]["proved"] == (USER1,)
    coordinator.roster_store.save(
        Roster((RosterUser("user2", "crypto-user"),), policy=Policy(2))
    )
    assert entries(coordinator, "key_changed")[-1]["new_fingerprint"] == ""
    assert f"user removed {USER1}" in entries(coordinator, "roster_changed")[-1]["changes"]


def test_save_is_refused_if_file_was_changed_or_removed_externally(coordinator):
    coordinator.keep(ROSTER)
    other = coordinator.another_roster_file()
    other.save(replace(other.load(), policy=Policy(3)))
    with pytest.raises(RefusedError, match="changed in the meantime"):
        coordinator.roster_store.save(replace(ROSTER, policy=Policy(4)))
    assert coordinator.roster_store.load().policy == Policy(3)
    coordinator.roster_store.save(replace(coordinator.roster_store.load(), policy=Policy(4)))
    assert coordinator.another_roster_file().load().policy == Policy(4)
    with pytest.raises(
        RefusedError, match="changed in the meantime"
    ):  # it never loaded the file
        coordinator.another_roster_file().save(Roster())
    coordinator.path.unlink()
    with pytest.raises(RefusedError, match="changed in the meantime"):
        coordinator.roster_store.save(replace(ROSTER, policy=Policy(4)))
    assert not coordinator.path.exists()


@pytest.mark.parametrize("event", ["roster_change_decided", "roster_changed", "key_changed"])
def test_save_raises_if_journal_cannot_be_written(coordinator, event):
    coordinator.journal.fails_at = (event,)
    with pytest.raises(JournalError):
        coordinator.keep(ROSTER)
    assert coordinator.path.exists() == (event != "roster_change_decided")


@pytest.mark.parametrize(
    ("broken", "message"),
    [
        (b"", "roster"),
        (b"{} {}", "roster"),
        (b'{"format": "other"}', "only a list of keys"),
        (b" " * (MAX_FILE_BYTES + 1), "the limit for this kind of file"),
    ],
    ids=range(4),
)
def test_damaged_roster_is_reported_and_left_unchanged(coordinator, broken, message):
    coordinator.keep(ROSTER)
    coordinator.path.write_bytes(broken)
    with pytest.raises((RosterError, FileAccessError), match=message):
        coordinator.roster_store.load()
    assert coordinator.path.read_bytes() == broken


def test_import_needs_review_and_confirmation_of_each_new_key(coordinator):
    coordinator.keep(ROSTER)
    path = coordinator.write_file(ROSTER.with_key(USER2, NEW, "Person 2"))
    proposed = coordinator.roster_store.review(path)
    assert proposed.to_be_named == {USER2}
    assert coordinator.another_roster_file().load() == ROSTER
    with pytest.raises(RefusedError, match="A new key has not been confirmed"):
        coordinator.roster_store.take(proposed, (USER1,), path)
    other = coordinator.another_roster_file()
    other.save(replace(other.load(), policy=Policy(3)))
    with pytest.raises(RefusedError, match="changed in the meantime"):
        coordinator.roster_store.take(proposed, (USER2,), path)
    proposed = coordinator.roster_store.review(path)
    taken = coordinator.roster_store.take(proposed, (USER2,), path)
    assert coordinator.another_roster_file().load() == taken == proposed.new
    (imported,) = entries(coordinator, "roster_imported")
    assert imported["file"] == str(path)
    assert imported["named"] == (USER2,)


def test_import_ignores_the_times_of_key_possession_proofs_in_the_imported_file(coordinator):
    proved = ROSTER.with_key(USER2, NEW).proved([USER1, USER2], coordinator.clock())
    coordinator.keep(ROSTER.proved([USER1], coordinator.clock()))
    coordinator.clock.move(days=9)
    later = proved.proved([USER1, USER2], coordinator.clock())
    members = coordinator.roster_store.review(coordinator.write_file(later)).new.members
    assert members[0].proven_at == coordinator.roster_store.load().members[0].proven_at
    assert members[1].proven_at is None


def test_plain_key_list_adds_keys_and_removes_no_users(coordinator):
    coordinator.keep(ROSTER)
    (coordinator.folder / "user2.pem").write_bytes(NEW.pem())
    (coordinator.folder / "user9.pem").write_bytes(OLD.pem())
    path = coordinator.write_file(
        json.dumps({"user2": "user2.pem", "User9": "user9.pem"}).encode()
    )
    proposed = coordinator.roster_store.review(path)
    kinds = {(change.kind, change.user_id) for change in proposed.items}
    assert kinds == {
        (ChangeKind.KEY_ADDED, USER2),
        (ChangeKind.USER_ADDED, "/user9"),
        (ChangeKind.KEY_ADDED, "/user9"),
    }
    taken = coordinator.roster_store.take(proposed, (USER2, "/user9"), path)
    assert {member.username: member.key for member in taken.members} == {
        "user1": OLD,
        "user2": NEW,
        "user9": OLD,
    }


@pytest.mark.parametrize(
    ("content", "error"),
    [(b"-----BEGIN PUBLIC KEY-----\n", RosterError), (None, FileAccessError)],
)
def test_key_list_with_invalid_or_missing_key_is_refused(coordinator, content, error):
    if content is not None:
        (coordinator.folder / "user2.pem").write_bytes(content)
    with pytest.raises(error, match=r"user2\.pem"):
        coordinator.roster_store.review(coordinator.write_file(b'{"user2": "user2.pem"}'))


def test_exported_roster_is_identical_and_never_overwrites(coordinator):
    coordinator.keep(ROSTER)
    out = coordinator.folder / "out.json"
    coordinator.roster_store.export(out)
    assert out.read_bytes() == coordinator.path.read_bytes()
    assert coordinator.roster_store.review(out).items == ()
    assert entries(coordinator, "roster_exported")[0]["file"] == str(out)
    with pytest.raises(FileAccessError, match="will not be overwritten"):
        coordinator.roster_store.export(out)
