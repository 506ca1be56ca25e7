# SPDX-License-Identifier: Apache-2.0
"""Tests for creating backups, for automatic backups and for the reminder."""

from datetime import timedelta

import pytest

from approver_gui.errors import FileAccessError, RefusedError
from approver_gui.flows.backup.archive import open_backup
from approver_gui.flows.backup.creating import (
    create_backup,
    is_on_home_drive,
)
from approver_gui.flows.backup.schedule import BackupSchedule
from approver_gui.flows.backup.status import backup_status
from approver_gui.journal import JournalEvent
from tests.flows.backup.homes import CODE, OTHER_CODE, drop_newer_settings, next_auto_backup


def test_new_code_is_not_saved_if_it_cannot_be_shown(old):
    def fail(_backup):
        raise KeyboardInterrupt

    first = old.back_up()
    with pytest.raises(KeyboardInterrupt):
        old.back_up(OTHER_CODE, show=fail)
    assert list(old.drive.iterdir()) == [first.file]
    assert open_backup(old.back_up(None).file, CODE)


def test_backup_needs_a_code_and_an_automatic_one_also_a_folder(old):
    with pytest.raises(RefusedError):
        old.back_up(None)
    old.back_up()
    with pytest.raises(RefusedError):
        next_auto_backup(old)


def test_folder_inside_the_home_is_refused(old):
    with pytest.raises(RefusedError):
        create_backup(old.places, old.journal, old.now, old.drive / "../old/data", CODE)


def test_removed_drive_is_reported_and_the_decision_stays_unsaved(old):
    old.back_up(remember=True).file.unlink()
    old.drive.rmdir()
    with pytest.raises(FileAccessError):
        next_auto_backup(old)
    assert backup_status(old.places).first_unsaved


def test_decision_during_a_backup_is_not_blocked_and_stays_unsaved(old):
    def decide(_backup):
        with old.journal.deciding():
            decisions.append(old.decide())

    decisions = []
    old.back_up(show=decide)
    assert [backup_status(old.places).first_unsaved] == decisions


def test_reminder_is_due_seven_days_after_the_first_unsaved_decision(old):
    old.back_up(remember=True)
    old.journal.record(JournalEvent.TOKEN_OPENED)
    status = backup_status(old.places)
    assert (status.has_code, status.folder, status.last_unsaved) == (True, old.drive, None)
    first = old.decide()
    old.now += timedelta(days=6)
    last = old.decide()
    old.journal.record(JournalEvent.TOKEN_OPENED)

    status = backup_status(old.places)

    assert (status.first_unsaved, status.last_unsaved) == (first, last)
    assert [status.is_overdue(first.at + timedelta(days)) for days in (6.9, 7)] == [False, True]


def test_decision_in_a_new_journal_is_unsaved(old):
    old.back_up()
    old.journal.set_aside()
    assert old.decide() == backup_status(old.places).first_unsaved


def test_archived_decision_is_unsaved_until_the_next_backup(old):
    old.decide()
    old.back_up()
    first = old.decide()
    old.journal.set_aside()
    assert backup_status(old.places).last_unsaved == first
    last = old.decide()
    old.journal.set_aside()
    status = backup_status(old.places)
    assert (status.first_unsaved, status.last_unsaved) == (first, last)
    old.back_up()
    assert backup_status(old.places).first_unsaved is None


@pytest.mark.parametrize("content", ["{", "[]", '{"key": "00"}', '{"length": "x"}'])
def test_damaged_configuration_needs_a_new_code(old, content):
    old.back_up()
    old.places.backup_config_file.write_text(content)
    assert not backup_status(old.places).has_code


def test_rotation_keeps_manual_backups_and_those_of_others(old, new):
    other_code = old.back_up(OTHER_CODE).file
    new.restore(manual := old.back_up(remember=True).file)
    new.decide()
    diverged = new.back_up(None).file
    (renamed := old.drive / "before the audit.backup").write_bytes(diverged.read_bytes())

    files = [next_auto_backup(old) for _ in range(12)]

    others = {other_code, manual, diverged, renamed}
    assert set(old.drive.iterdir()) == {*others, files[0], *files[-10:]}


@pytest.mark.long
def test_burst_of_decisions_keeps_the_last_backup_of_each_earlier_period(old):
    old.back_up(remember=True)
    daily = [next_auto_backup(old, timedelta(days=1)) for _ in range(70)]
    good = next_auto_backup(old, timedelta(minutes=5))
    old.now += timedelta(hours=1)
    burst = [next_auto_backup(old, timedelta(minutes=1)) for _ in range(12)]

    remaining = set(old.drive.iterdir())
    assert {good, daily[0], *daily[-7:], *burst[-3:]} <= remaining
    assert len(remaining) < 29


def test_few_decisions_keep_the_last_good_backup_of_the_same_hour(old):
    old.back_up(remember=True)
    files = [next_auto_backup(old, timedelta(seconds=1)) for _ in range(15)]
    assert [file.exists() for file in files] == [True] + [False] * 4 + [True] * 10


@pytest.mark.parametrize("is_released", [False, True])
def test_automatic_backup_goes_only_to_the_chosen_drive(old, is_released):
    first = old.back_up(remember=True).file
    if is_released:
        drop_newer_settings(old)
    drawer = old.drive.rename(old.drive.with_name("drawer"))
    old.drive.mkdir()
    with pytest.raises(FileAccessError, match="another drive"):
        next_auto_backup(old)
    schedule = BackupSchedule(old.places, old.journal, lambda: old.now)
    assert schedule.run(is_closing=True).failure
    old.drive.rmdir()  # It is still empty.
    drawer.rename(old.drive)
    assert not schedule.run(is_closing=True).failure
    assert all(next_auto_backup(old) and first.exists() for _ in range(6))


def test_manual_backup_does_not_choose_a_drive(old):
    old.back_up(remember=True)
    old.drive.rename(old.drive.with_name("drawer"))
    old.drive.mkdir()
    old.back_up(None)
    with pytest.raises(FileAccessError):
        next_auto_backup(old)


def test_released_settings_recognise_their_drive_after_a_new_code(old, tmp_path):
    old.back_up(remember=True)
    drop_newer_settings(old)
    create_backup(old.places, old.journal, old.now, tmp_path, OTHER_CODE)
    assert open_backup(next_auto_backup(old), OTHER_CODE)


def test_restore_keeps_the_code_that_was_confirmed_on_this_computer(old, new):
    new.journal.record(JournalEvent.TOKEN_OPENED)
    new.back_up(OTHER_CODE, remember=True)
    notes = new.restore(old.back_up().file).notes
    assert "this computer's own recovery code" in " ".join(map(str, notes))
    assert backup_status(new.places).first_unsaved
    assert open_backup(next_auto_backup(new), OTHER_CODE)


@pytest.mark.linux_only("links need a privilege on Windows")
@pytest.mark.parametrize("count", [1, 500])
def test_omitted_links_are_recorded_and_reported_by_the_restore(old, new, count):
    old.back_up(remember=True)
    for number in range(count):
        (old.places.state / f"history/{number}").symlink_to(old.drive)
    expected = str(old.places.state / ("history/0" if count == 1 else "history"))
    notes = new.restore(next_auto_backup(old)).notes
    assert [*old.journal.find(JournalEvent.RECORDS_BACKED_UP)][-1].text(
        "not_included"
    ) == expected
    assert any(str(note).endswith(f"separately: {expected}") for note in notes)


def test_broken_journal_is_copied_but_replaces_no_earlier_backup(old):
    files = [old.back_up(remember=True).file, next_auto_backup(old), next_auto_backup(old)]
    old.journal.path.write_bytes(old.journal.path.read_bytes().replace(b'"old"', b'"odd"', 1))

    files.append(next_auto_backup(old))

    assert set(old.drive.iterdir()) == set(files)
    assert not open_backup(files[-1], CODE).backup.holds
    assert backup_status(old.places).first_unsaved


@pytest.mark.linux_only("/dev is a file system of its own")
def test_folder_is_on_the_home_drive_unless_it_is_on_another(old):
    assert is_on_home_drive(old.places, old.drive / "missing")
    assert not is_on_home_drive(old.places, old.drive / "/dev")


def test_idle_schedule_does_not_read_an_unchanged_journal(old, monkeypatch):
    schedule = BackupSchedule(old.places, old.journal, lambda: old.now)
    outlook = schedule.run()
    with monkeypatch.context() as patch:
        patch.delattr("os.open")
        patch.delattr("io.open")
        assert schedule.run() == outlook
