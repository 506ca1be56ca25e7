# SPDX-License-Identifier: Apache-2.0
"""Tests for creating backups, for automatic backups and for the reminder."""

from datetime import timedelta

import pytest

from approver_gui.errors import FileAccessError, RefusedError
from approver_gui.flows.backup.archive import open_backup
from approver_gui.flows.backup.creating import (
    back_up_automatically,
    create_backup,
    is_on_home_drive,
)
from approver_gui.flows.backup.status import backup_status
from approver_gui.journal import Act
from tests.flows.backup.homes import CODE, OTHER_CODE


def automatic(home):
    home.decide()
    home.now -= timedelta(days=1)  # The order of backups does not depend on the clock.
    return back_up_automatically(home.places, home.journal, home.now).file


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
        automatic(old)


def test_folder_inside_the_home_is_refused(old):
    with pytest.raises(RefusedError):
        create_backup(old.places, old.journal, old.now, old.drive / "../old/data", CODE)


def test_removed_drive_is_reported_and_the_decision_stays_unsaved(old):
    old.back_up(remember=True).file.unlink()
    old.drive.rmdir()
    with pytest.raises(FileAccessError):
        automatic(old)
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
    old.journal.record(Act.TOKEN_OPENED)
    status = backup_status(old.places)
    assert (status.has_code, status.folder, status.last_unsaved) == (True, old.drive, None)
    first = old.decide()
    old.now += timedelta(days=6)
    last = old.decide()
    old.journal.record(Act.TOKEN_OPENED)

    status = backup_status(old.places)

    assert (status.first_unsaved, status.last_unsaved) == (first, last)
    assert [status.is_overdue(first.at + timedelta(days)) for days in (6.9, 7)] == [False, True]


def test_decision_in_a_new_journal_is_unsaved(old):
    old.back_up()
    old.journal.set_aside()
    assert old.decide() == backup_status(old.places).first_unsaved


@pytest.mark.parametrize("content", ["{", "[]", '{"key": "00"}', '{"length": "x"}'])
def test_damaged_configuration_needs_a_new_code(old, content):
    old.back_up()
    old.places.backup_config_file.write_text(content)
    assert not backup_status(old.places).has_code


def test_automatic_backup_keeps_the_newest_three_and_those_of_others(old, new):
    other_code = old.back_up(OTHER_CODE).file
    new.restore(old.back_up(remember=True).file)
    new.decide()
    diverged = new.back_up(None).file
    (renamed := old.drive / "before the audit.backup").write_bytes(diverged.read_bytes())

    files = [automatic(old) for _ in range(5)]

    assert set(old.drive.iterdir()) == {other_code, diverged, renamed, *files[-3:]}


def test_broken_journal_is_copied_but_replaces_no_earlier_backup(old):
    files = [old.back_up(remember=True).file, automatic(old), automatic(old)]
    old.journal.path.write_bytes(old.journal.path.read_bytes().replace(b'"old"', b'"odd"', 1))

    files.append(automatic(old))

    assert set(old.drive.iterdir()) == set(files)
    assert not open_backup(files[-1], CODE).backup.holds
    assert backup_status(old.places).first_unsaved


@pytest.mark.linux_only("/dev is a file system of its own")
def test_folder_is_on_the_home_drive_unless_it_is_on_another(old):
    assert is_on_home_drive(old.places, old.drive / "missing")
    assert not is_on_home_drive(old.places, old.drive / "/dev")
