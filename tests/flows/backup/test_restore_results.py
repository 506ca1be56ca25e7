# SPDX-License-Identifier: Apache-2.0
"""Tests for the files, notes and errors that result from restoring hand-made backups."""

import errno
import hashlib
import json
import os
from datetime import UTC, datetime, timedelta, timezone
from pathlib import Path

import pytest

from approver_gui.errors import FileAccessError, JournalError, RefusedError
from approver_gui.flows.backup.archive import CHUNK_BYTES, RecordsBackup
from approver_gui.flows.backup.contents import JOURNAL
from approver_gui.flows.backup.restoring import _count_lost_requests
from approver_gui.flows.backup.status import BackupConfig
from approver_gui.journal import JournalEvent
from approver_gui.keys.records_cipher import code_id, key_of
from approver_gui.keys.team.roster import Roster, dump
from approver_gui.text import utc
from approver_gui.tokens.sheet import SheetCluster
from tests.builders import NOW
from tests.flows.backup.homes import CODE, error_of, files_in, write_independently
from tests.flows.people.rosters import EMPTY_POLICY, with_policy_step

MADE_AT = datetime(2026, 1, 2, 3, 4, 5, tzinfo=UTC)
ASIDE_NAME = "before-restore-20260314T120000Z"
ALWAYS = [
    "Decisions after 2026-01-02T03:04:05Z are missing.",
    "Use these records on only one computer, because two journals cannot be merged.",
]
NO_PASSWORD = (
    "The executor's password is not in a backup. Have the admins reset the passwords of the"
    " locked users, then run executor init."
)


def restore(home, members=(), *, holds=True):
    members = {JOURNAL: b"", **dict(members)}.items()
    return home.restore(write_independently(home.drive / "file", members, holds=holds))


def notes_of(result):
    notes = [str(note) for note in result.notes]
    assert notes[:2] == ALWAYS
    return notes[3:]  # The third is about the recovery code.


def failing(monkeypatch, function, number, part):
    """Make a system call fail for paths that contain ``part``."""
    real = getattr(os, function)

    def call(path, *arguments, **options):
        if part in str(path):
            raise OSError(number, "Failed", "somewhere")
        return real(path, *arguments, **options)

    monkeypatch.setattr(os, function, call)


# --- Files ---


def test_restore_into_an_empty_home_is_recorded_and_covers_the_journal(old, new):
    journal, seal = old.journal.path.read_bytes(), old.journal.find()[-1].seal
    result = restore(new, {JOURNAL: journal, "data/a": b"a"})
    assert result.backup == RecordsBackup(new.drive / "file", MADE_AT, "00" * 32, True, 2)
    assert (result.aside_folder, result.policies, notes_of(result)) == (None, (), [])
    assert set(files_in(new.folder)) == {JOURNAL, "data/a", "config/backup.json"}
    assert not list(new.folder.rglob("*.part"))
    entry = new.journal.find()[-1]
    assert (entry.event, entry.at) == (JournalEvent.RECORDS_RESTORED, NOW)
    assert dict(entry.facts) == {
        "made_at": "2026-01-02T03:04:05Z",
        "fingerprint": code_id(key_of(CODE)),
    }
    assert BackupConfig.load(new.places) == BackupConfig(
        key_of(CODE).hex(), made_at=MADE_AT.isoformat(), length=len(journal) - 1, seal=seal
    )


def test_broken_journal_is_restored_unchanged_and_covers_nothing(new):
    config = BackupConfig("0a" * 32, folder="drive")
    new.write("config/backup.json", content=config.dump().decode())
    assert notes_of(restore(new, {JOURNAL: b"broken"}, holds=False)) == [
        "The journal in this backup is damaged or was changed. It was copied as it is. Keep"
        " your earlier backups."
    ]
    assert new.journal.path.read_bytes() == b"broken"
    assert BackupConfig.load(new.places) == config


def test_only_changed_and_obsolete_files_and_the_journal_are_set_aside(new):
    stay = [
        "data/same",
        "data/signatures/a",
        "data/rosters/earlier/a",
        "state/before-restore-1/a",
    ]
    stay += ["data/executor/0a.receipt.json"]
    changed, obsolete = (
        ["data/changed", "data/signatures/changed"],
        ["data/obsolete", "state/b"],
    )
    new.write(*stay, *changed, *obsolete, content="local")
    new.write("data/.approver-gui-restore.part/changed")  # from an interrupted attempt
    new.journal.record(JournalEvent.TOKEN_OPENED)
    journal, backup = new.journal.path.read_bytes(), dict.fromkeys(changed, b"backup")
    new.now = NOW.astimezone(timezone(timedelta(hours=5)))

    result = restore(new, {JOURNAL: journal, "data/same": b"local", **backup})

    aside_folder = new.places.state / ASIDE_NAME
    assert (result.aside_folder, notes_of(result)) == (
        aside_folder,
        [f"The replaced files are in {aside_folder}."],
    )
    assert files_in(aside_folder) == {
        JOURNAL: journal,
        **dict.fromkeys(changed + obsolete, b"local"),
    }
    files = files_in(new.folder)
    assert [files.get(name) for name in stay + changed + obsolete] == (
        [b"local"] * 5 + [b"backup"] * 2 + [None] * 2
    )
    assert dict(new.journal.find()[-1].facts) == {
        "fingerprint": code_id(key_of(CODE)),
        "made_at": "2026-01-02T03:04:05Z",
        "archived": f"{ASIDE_NAME}/state/journal.jsonl",
        "sha256": hashlib.sha256(journal).hexdigest(),
    }


@pytest.mark.linux_only("the time zone is changed")
@pytest.mark.usefixtures("berlin")
def test_replaced_files_get_a_folder_that_neither_home_nor_backup_has(new):
    new.write("data/a", f"state/{ASIDE_NAME}/a")
    assert restore(new, {f"state/{ASIDE_NAME}-2/a": b""}).aside_folder.name == f"{ASIDE_NAME}-3"


def test_interrupted_restore_keeps_its_folder_and_the_first_copies(new):
    aside_name = "before-restore-20250101T000000Z"
    new.write("state/restoring", content=f"{aside_name}\n")
    new.write(f"state/{aside_name}/data/a", f"state/{aside_name}/{JOURNAL}", content="original")
    new.write("data/a", JOURNAL, content="half restored")
    result = restore(new, {"data/a": b"backup"})
    assert files_in(result.aside_folder) == dict.fromkeys(["data/a", JOURNAL], b"original")
    assert (result.aside_folder.name, new.places.restore_marker.exists()) == (aside_name, False)
    assert new.journal.find()[-1].text("sha256") == hashlib.sha256(b"original").hexdigest()


@pytest.mark.linux_only("embedded clusters keep their paths on Windows")
def test_connections_follow_the_embedded_clusters_that_are_in_the_backup(new):
    others = ["embedded:/old/data/setups/2/a.cluster", "embedded:/elsewhere/a.cluster"]
    text = json.dumps(['embedded:/o"ld/data/setups/1/a b.cluster', *others]).encode()
    restore(new, {"data/clusters.json": text, "data/setups/1/a b.cluster": text})
    moved = new.places.data / "setups/1/a b.cluster"
    assert json.loads(new.places.clusters_file.read_bytes()) == [f"embedded:{moved}", *others]
    assert moved.read_bytes() == text


def test_file_of_several_chunks_is_compared_and_joined_completely(new):
    text = "a" * CHUNK_BYTES + "b"
    new.write("data/same", content=text)
    assert (
        restore(new, dict.fromkeys(["data/same", "data/clusters.json"], text)).aside_folder
        is None
    )
    assert new.places.clusters_file.read_text() == text


@pytest.mark.linux_only("it reads /proc")
def test_copies_are_renamed_before_the_records_and_all_is_synced(new, monkeypatch):
    new.write("data/a/changed", "data/b/obsolete")
    events, real = [], os.replace

    def synced(descriptor):
        path = Path(f"/proc/self/fd/{descriptor}").readlink()
        events.append(f"sync {os.path.relpath(path, new.folder)}")

    def renamed(source, target):
        events.append(f"rename {os.path.relpath(target, new.folder)}")
        real(source, target)

    monkeypatch.setattr(os, "fsync", synced)
    monkeypatch.setattr(os, "replace", renamed)
    restore(new, {"data/a/changed": b"backup"})
    assert [
        event[7:] for event in events if event.startswith("rename") and ".part" not in event
    ] == [
        *(
            "state/restoring",
            f"state/{ASIDE_NAME}/data/b/obsolete",
            f"state/{ASIDE_NAME}/data/a/changed",
        ),
        *("data/a/changed", JOURNAL, "config/backup.json"),
    ]
    marked, placed = map(events.index, ("rename state/restoring", "rename data/a/changed"))
    assert "sync data/.approver-gui-restore.part/a/changed" in events[:marked]
    assert {"sync data/b", f"sync state/{ASIDE_NAME}/data/a"} <= set(events[marked:placed])
    assert ("sync data/a" in events[placed:], events[-1]) == (True, "sync state")


# --- Refusals ---


def test_first_decision_that_the_backup_lacks_is_named_and_no_file_is_created(old, new):
    journal = old.journal.path.read_bytes()
    old.decide()
    old.decide()
    new.write(JOURNAL, content=old.journal.path.read_text())
    assert error_of(RefusedError, restore, new, {JOURNAL: journal}) == (
        "Restoring would undo decisions: This computer has decisions that are not in the"
        " backup (2 in all, the first on 2026-03-14T12:00:00Z). Nothing was changed. Use a"
        " backup that has them, or continue without restoring. You can also set the newer"
        " records aside: they are kept in a folder, but no longer apply. Keys and CAs stay in"
        " place."
    )
    assert {path.name for path in new.folder.rglob("*")} == {"state", "journal.jsonl"}


@pytest.mark.parametrize("end", [b"", b"\n"])
def test_decision_is_found_across_two_chunks_and_without_a_line_end(old, end):
    journal = old.journal.path.read_bytes().rstrip().rjust(CHUNK_BYTES + 20) + end
    restore(old, {JOURNAL: journal}, holds=False)
    assert old.journal.path.read_bytes() == journal


def test_decision_is_found_at_the_start_of_a_long_journal(old):
    journal = old.journal.path.read_bytes().ljust(CHUNK_BYTES + 20)
    restore(old, {JOURNAL: journal}, holds=False)
    assert old.journal.path.read_bytes() == journal


def in_the_way(path):
    return (
        f"Cannot restore the records: The link or folder {path} is in the way. Move it"
        " elsewhere and restore again. Nothing was changed."
    )


def test_folder_in_the_way_is_named(new):
    (path := new.places.data / "a").mkdir(parents=True)
    assert error_of(FileAccessError, restore, new, {"data/a": b""}) == in_the_way(path)


@pytest.mark.linux_only("it creates a link")
@pytest.mark.parametrize("name", ["data/a/link", "data/a/link/b/c"])
def test_link_is_refused_only_if_it_is_in_the_way(new, name):
    new.write("data/a/file")
    (link := new.places.data / "a/link").symlink_to("file")
    assert error_of(FileAccessError, restore, new, {name: b""}) == in_the_way(link)
    restore(new, {"data/a/linked": b""})
    assert link.is_symlink()


@pytest.mark.parametrize(
    ("number", "advice"),
    [
        (errno.ENOSPC, "Free some space on that drive"),
        (errno.EDQUOT, "quota"),
        (errno.EFBIG, "size limit"),
        (errno.EROFS, "write protection"),
    ],
)
def test_write_error_has_its_own_advice_and_changes_nothing(new, monkeypatch, number, advice):
    new.write("data/a")
    before = files_in(new.folder)
    failing(monkeypatch, "open", number, "last")
    message = error_of(FileAccessError, restore, new, {"data/last": b""})
    assert advice in message
    assert files_in(new.folder) == before


def test_failed_rename_leaves_a_marker_with_the_folder_of_the_copies(new, monkeypatch):
    failing(monkeypatch, "replace", errno.EIO, "last")
    assert error_of(JournalError, restore, new, {"data/last": b""}) == (
        "A restore is unfinished: somewhere: Failed. Reconnect the drive. If the error recurs,"
        " use another drive. Run approver-gui backup restore again with"
        " the same file. Nothing is lost."
    )
    assert files_in(new.folder) == {"state/restoring": ASIDE_NAME.encode()}


# --- Notes ---


def roster_of(*clusters):
    """Return a roster file with one policy change under each of these cluster names."""
    roster = Roster()
    for name in clusters:
        roster = with_policy_step(
            roster, EMPTY_POLICY, EMPTY_POLICY, cluster=SheetCluster(name, "cluster-a")
        )
    return dump(roster)


def unnumbered(cluster):
    return (
        f"The roster of {cluster} has no numbered approval policy. Confirm with the approvers"
        " that none was adopted since."
    )


def test_notes_have_the_policy_number_of_each_usable_roster(new):
    rosters = {
        "data/rosters/d.json": roster_of().ljust(CHUNK_BYTES + 1),
        "data/rosters/c.json": roster_of("First", "Second", "Payments"),
        "data/rosters/b.json": b'{"ann": "ann.pem"}',
        "data/rosters/a.json": b"damaged",
        "data/rosters/earlier/e.json": roster_of(),
        "data/roster.json": roster_of(),
    }
    result = restore(new, rosters)
    assert result.policies == (("Payments", 3), ("d.json", 0))
    assert notes_of(result) == [
        "The roster of Payments has approval policy number 3. Confirm with the approvers that"
        " this is the latest.",
        unnumbered("d"),
    ]


@pytest.mark.parametrize(
    ("name", "local", "more"),
    [
        ("data/roster.json", [], []),
        ("data/executor/roster.json", [], [NO_PASSWORD]),
        ("data/executor/roster.json", ["data/executor/executor.json"], []),
    ],
)
def test_executor_without_its_password_is_noted(new, name, local, more):
    new.write(*local)
    assert notes_of(restore(new, {name: roster_of()})) == [unnumbered("your cluster"), *more]


def request(home, name, left=timedelta(seconds=1)):
    home.journal.record(
        JournalEvent.REVIEW_REQUESTED, review_request=name, open_until=utc(NOW + left)
    )


def test_notes_count_the_open_requests_that_are_lost(old, new):
    request(old, "a")
    request(old, "b")
    assert notes_of(restore(new, {JOURNAL: old.journal.path.read_bytes()})) == [
        "Open requests are not restored. Number to create and send again: 2."
    ]


@pytest.mark.parametrize(
    ("event", "count"),
    [("stored", 1), ("withdrawn", 1), ("fixed", 2), ("executed", 1), ("other executed", 2)],
)
def test_stored_withdrawn_or_executed_request_is_not_lost(new, event, count):
    request(new, "a")
    request(new, "b")
    request(new, "expired", timedelta())
    if event == "stored":
        new.write("data/open-requests/cluster/a.json")
    elif event == "withdrawn":
        new.journal.record(JournalEvent.REVIEW_WITHDRAWN, review_request="a")
    else:
        seal = new.journal.record(JournalEvent.OPERATION_FIXED, review_request="a").seal
        if event != "fixed":
            ceremony = seal[:16] if event == "executed" else "other"
            new.journal.record(JournalEvent.EXECUTION_BEGUN, ceremony=ceremony)
    assert _count_lost_requests(new.places, NOW) == count


def test_search_for_lost_requests_ends_after_14_days(new):
    for age in (timedelta(), timedelta(days=14, seconds=1), timedelta(days=14)):
        new.now = NOW - age
        request(new, str(age))
    assert _count_lost_requests(new.places, NOW) == 1
