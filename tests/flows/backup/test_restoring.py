# SPDX-License-Identifier: Apache-2.0
"""Tests that a restore replaces the records completely, or changes nothing."""

import hashlib
import shutil
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from approver_gui.errors import FileAccessError, JournalError, RefusedError
from approver_gui.flows.backup.schedule import BackupSchedule
from approver_gui.flows.backup.status import backup_status
from approver_gui.journal import JournalEvent, summarise
from approver_gui.keys.team.roster import dump
from tests.flows.backup.homes import RecordsHome, files_in, records_in
from tests.flows.cluster_harness import a_roster
from tests.kill_points import killed_at_every_step
from tests.systems import has_mode

NEWER = ("state/history/other.jsonl", "data/rosters/other.json")
PRESERVED = ("data/keys/mine.key.json", "data/signatures/0a.json")


def use(home: RecordsHome) -> None:
    """Give a home records of its own, but no decision."""
    home.journal.record(JournalEvent.TOKEN_OPENED)
    home.write("state/history/key.jsonl", *NEWER, *PRESERVED, content="local")


def test_backup_becomes_the_current_journal_and_other_records_are_set_aside(old, new):
    backup = old.back_up()
    use(new)
    before = files_in(new.folder)

    aside_folder = new.restore(backup.file).aside_folder

    assert files_in(aside_folder) == {
        name: data for name, data in before.items() if name not in PRESERVED
    }
    current = {
        name: data for name, data in records_in(new.folder).items() if "before" not in name
    }
    assert current == {**records_in(old.folder), PRESERVED[1]: b"local"}
    assert (new.folder / PRESERVED[0]).exists()
    *entries, restored = new.journal.find()
    assert entries == list(old.journal.find()[:-1])
    replaced = (new.places.state / restored.text("archived")).read_bytes()
    assert restored.text("sha256") == hashlib.sha256(replaced).hexdigest()
    assert (restored.event, summarise(new.journal.path).holds) == (
        JournalEvent.RECORDS_RESTORED,
        True,
    )
    assert all(has_mode(new.folder / name, 0o600) for name in records_in(old.folder))
    assert has_mode(new.places.data / "known-keys", 0o700)
    status = backup_status(new.places)
    assert (status.has_code, status.made_at, status.first_unsaved) == (
        True,
        backup.made_at,
        None,
    )


def test_later_decision_refuses_the_restore_until_state_is_renamed(old):
    file = old.back_up().file
    old.decide()
    before = files_in(old.folder)
    with pytest.raises(RefusedError, match="continue without restoring"):
        old.restore(file)
    assert files_in(old.folder) == before
    old.places.state.rename(old.folder / "renamed")
    old.restore(file)
    assert len(old.journal.find(JournalEvent.TOKEN_REJECTED)) == 1


def test_restores_in_the_same_second_keep_their_replaced_files_apart(old):
    file = old.back_up().file
    assert old.restore(file).aside_folder != old.restore(file).aside_folder


def test_folder_in_the_way_changes_nothing(old, new):
    use(new)
    new.write("data/known-keys/cluster.json/file")
    before = files_in(new.folder)
    with pytest.raises(FileAccessError):
        new.restore(old.back_up().file)
    assert files_in(new.folder) == before


def test_running_program_records_nothing_during_a_restore_and_continues_after_it(old, new):
    file = old.back_up().file
    use(new)
    new.places.restore_marker.write_text("../elsewhere")
    for action in (new.decide, new.back_up, new.journal.set_aside):
        with pytest.raises(JournalError, match="unfinished"):
            action()
    assert new.restore(file).aside_folder.parent == new.places.state
    new.decide()
    assert summarise(new.journal.path).holds
    assert len(new.journal.find(JournalEvent.TOKEN_REJECTED)) == 2


def restoring(folder, _acknowledge):
    RecordsHome(folder / "new").restore(next((folder / "drive").iterdir()))


@pytest.fixture
def in_memory():
    """Yield a folder in which the thousands of syncs take no time."""
    with TemporaryDirectory(dir="/dev/shm") as folder:
        yield Path(folder)


@pytest.mark.long
@pytest.mark.linux_only("the victim is forked")
def test_restore_killed_at_every_step_can_be_repeated_and_loses_nothing(in_memory):
    old, new = RecordsHome(in_memory / "old"), RecordsHome(in_memory / "new")
    old.decide()
    old.write("state/history/key.jsonl", "data/clusters.json")
    file = old.back_up().file
    use(new)
    before, template = files_in(new.folder), new.folder.rename(in_memory / "template")

    def lasting_files():
        return {
            name: data for name, data in files_in(new.folder).items() if ".part" not in name
        }

    def prepare():
        shutil.rmtree(new.folder, ignore_errors=True)
        shutil.copytree(template, new.folder)

    prepare()
    new.restore(file)
    expected, marked = files_in(new.folder), 0
    for run in killed_at_every_step(restoring, in_memory, prepare):
        left = lasting_files()
        is_marked = new.places.restore_marker.exists()
        assert is_marked or left in (before, expected), run.where
        if left != expected:
            new.restore(file)
            assert lasting_files() == expected, run.where
        marked += is_marked
    assert marked > 10


def test_notes_do_not_name_an_executors_cluster_after_its_file(old, new):
    old.write("data/executor/roster.json", content=dump(a_roster()).decode())
    assert "The roster of your cluster" in " ".join(
        map(str, new.restore(old.back_up().file).notes)
    )


@pytest.fixture
def other_drive(tmp_path):
    """Yield a folder on another file system than ``tmp_path``, which may be in memory."""
    is_in_memory = tmp_path.stat().st_dev == Path("/dev/shm").stat().st_dev
    with TemporaryDirectory(dir="/tmp" if is_in_memory else "/dev/shm") as folder:
        yield Path(folder)


@pytest.mark.linux_only("/dev/shm is one of the two drives")
def test_mount_point_without_its_drive_gets_no_automatic_backup(old, other_drive):
    old.drive.rmdir()
    old.drive.symlink_to(other_drive)
    old.back_up(remember=True)
    old.decide()
    schedule = BackupSchedule(old.places, old.journal, lambda: old.now)
    old.drive.unlink()
    old.drive.mkdir()
    assert "is not available" in str(schedule.run(is_closing=True).failure[0])
    old.drive.rmdir()  # It is empty.
    old.drive.symlink_to(other_drive)
    assert not schedule.run(is_closing=True).failure
    assert len([*other_drive.iterdir()]) == 2
