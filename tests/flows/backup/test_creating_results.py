# SPDX-License-Identifier: Apache-2.0
"""Tests for a backup's whole result: its settings, journal entry, errors and rotation."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta, timezone
from io import BytesIO

import pytest

from approver_gui.errors import FileAccessError, RefusedError
from approver_gui.flows.backup.creating import (
    create_backup,
    is_backup_folder_available,
    last_seal_in,
    require_backup_folder,
    superseded,
)
from approver_gui.flows.backup.status import BackupConfig, backup_status
from approver_gui.journal import JournalEvent
from approver_gui.keys.records_cipher import code_id, key_of
from approver_gui.settings import load, save
from tests.flows.backup.homes import (
    CODE,
    OTHER_CODE,
    drop_newer_settings,
    next_auto_backup,
    read_independently,
)


def parts_of(kind, action, *arguments, **options):
    with pytest.raises(kind) as caught:
        action(*arguments, **options)
    return [*map(str, (caught.value.title, caught.value.detail, caught.value.hint))]


def configure(home, **changes):
    config = replace(BackupConfig.load(home.places), **changes)
    home.places.backup_config_file.write_bytes(config.dump())


def test_backup_is_named_recorded_and_remembered(old):
    seal, length = old.decide().seal, old.journal.path.stat().st_size - 1
    old.now = datetime(2026, 3, 4, 6, 7, 8, 9, timezone(timedelta(hours=1)))
    backup = old.back_up(remember=True)
    name = f"records-20260304T050708Z-{seal[:16]}.backup"
    assert (backup.file, backup.last_seal) == (old.drive / name, seal)
    assert (backup.holds, backup.not_included) == (True, ())
    assert backup.files == len(read_independently(backup.file).namelist()) - 1
    key = key_of(CODE)
    assert BackupConfig.load(old.places) == BackupConfig(
        key.hex(), str(old.drive), False, "2026-03-04T05:07:08+00:00", length, seal, name
    )
    (entry,) = old.journal.find(JournalEvent.RECORDS_BACKED_UP)
    facts = {"file": str(backup.file), "last_seal": seal, "fingerprint": code_id(key)}
    assert dict(entry.facts) == facts


def test_refusals_state_the_problem_and_the_fix(old, new):
    assert parts_of(RefusedError, new.back_up) == [
        "There are no records to back up",
        f"{new.journal.path} does not exist.",
        "Check that you use the right account and home folder.",
    ]
    assert parts_of(RefusedError, next_auto_backup, old) == [
        "Backups are not set up",
        "This computer has no recovery code or folder for its records.",
        "Back up your records with a new recovery code.",
    ]
    assert parts_of(RefusedError, old.back_up, None) == parts_of(
        RefusedError, next_auto_backup, old
    )
    for folder in (old.places.config, old.places.data, old.places.state / "new"):
        assert parts_of(RefusedError, require_backup_folder, old.places, folder) == [
            "Cannot save in this folder",
            f"{folder} is one of Approver GUI's own folders.",
            "Choose a folder on another drive.",
        ]


def test_copy_on_the_home_drive_leaves_the_automatic_backup_due(old):
    old.back_up(remember=True)
    configure(old, is_on_other_drive=True)
    decision = old.decide()
    old.back_up(None)
    assert backup_status(old.places).last_unsaved == decision
    old.back_up(None, remember=True)
    assert backup_status(old.places).last_unsaved is None


def test_missing_folder_and_another_drive_have_their_own_messages(old):
    assert not is_backup_folder_available(old.places)
    file = old.back_up(remember=True).file
    assert is_backup_folder_available(old.places)
    missing = [
        "Cannot back up the records",
        f"The backup folder {old.drive} is not available.",
        "Connect its drive, and the backup is made automatically.",
    ]
    configure(old, is_on_other_drive=True)  # The folder is now only a mount point.
    assert parts_of(FileAccessError, next_auto_backup, old) == missing
    configure(old, is_on_other_drive=False)
    file.unlink()
    assert not is_backup_folder_available(old.places)
    assert parts_of(FileAccessError, next_auto_backup, old) == [
        "Cannot back up the records",
        f"{old.drive} does not contain your earlier backups, so it may be another drive.",
        "Connect your backup drive, or back up your records to choose this one.",
    ]
    old.drive.rmdir()
    assert parts_of(FileAccessError, next_auto_backup, old) == missing


@pytest.mark.parametrize("code", [None, OTHER_CODE])
def test_backup_is_kept_and_named_if_the_settings_cannot_be_saved(old, code):
    def block(_backup):
        old.places.backup_config_file.unlink()
        old.places.backup_config_file.mkdir()

    first = old.back_up().file
    title, detail, hint = parts_of(FileAccessError, old.back_up, code, show=block)
    assert (title == "Later backups will not use the new recovery code") is bool(code)
    assert ("backup.json" in detail, hint != "None") == (True, True)
    (second,) = {*old.drive.iterdir()} - {first}
    assert detail.startswith(f"{second} was saved")
    assert ("only it opens with the new code" in detail) is bool(code)


def test_first_backup_is_refused_if_another_has_saved_a_code_in_the_meantime(old):
    first, shown = old.back_up().file, []
    refusal = parts_of(RefusedError, old.back_up, OTHER_CODE, is_first=True, show=shown.append)
    assert refusal[0] == "This computer already has a recovery code"
    assert (shown, [*old.drive.iterdir()]) == ([], [first])
    assert BackupConfig.load(old.places).key == key_of(CODE).hex()


def test_error_is_kept_if_the_backup_has_already_disappeared(old):
    def fail(backup):
        backup.file.unlink()
        raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        old.back_up(show=fail)


def test_settings_list_only_the_automatic_backups_that_exist(old):
    old.back_up(remember=True).file.rename(old.drive / "first")
    configure(old, first_backup="first")
    files = [next_auto_backup(old) for _ in range(3)]
    (old.drive / "first").unlink()
    files.pop(0).unlink()
    files.append(next_auto_backup(old))
    assert BackupConfig.load(old.places).automatic_backups == tuple(it.name for it in files)
    files.pop(0).unlink()
    old.back_up(None, remember=True)
    assert BackupConfig.load(old.places).automatic_backups == tuple(it.name for it in files)


def test_rotation_forgets_but_keeps_a_backup_with_another_code_or_journal(old):
    seal = old.decide().seal[:16]
    other_code = old.back_up(OTHER_CODE).file.read_bytes()
    own_code = old.back_up(remember=True).file.read_bytes()
    contents = [(seal, own_code), (seal, other_code), ("0" * 15 + "f", own_code)]
    contents += [(seal, own_code)] * 10
    names = []
    for number, (digits, content) in enumerate(contents):
        names.append(f"records-20200101T0000{number:02}Z-{digits}.backup")
        (old.drive / names[-1]).write_bytes(content)
    configure(old, automatic_backups=tuple(names))
    newest = next_auto_backup(old).name
    assert [name for name in names if not (old.drive / name).exists()] == [names[3]]
    assert BackupConfig.load(old.places).automatic_backups == (names[0], *names[4:], newest)


def test_root_ca_folder_is_left_out_without_news_after_a_manual_backup(old, tmp_path):
    old.back_up(remember=True)
    folders = (str(tmp_path / "ca1"), str(tmp_path / "ca2"))
    settings = replace(load(old.places.settings_file).settings, ca_folders=folders)
    save(old.places.settings_file, settings)
    next_auto_backup(old)
    assert BackupConfig.load(old.places).not_included == folders
    entry = [*old.journal.find(JournalEvent.RECORDS_BACKED_UP)][-1]
    assert entry.text("not_included") == "; ".join(folders)
    for back_up in (lambda: old.back_up(None), lambda: next_auto_backup(old)):
        back_up()
        config = BackupConfig.load(old.places)
        assert (config.not_included, config.reported_ca_folders) == ((), folders)


def test_released_settings_recognise_a_drive_by_its_code_but_not_by_other_files(old, tmp_path):
    file = old.back_up(remember=True).file
    drop_newer_settings(old)
    (old.drive / "a folder.backup").mkdir()
    renamed = file.rename(old.drive / "renamed.backup")
    assert is_backup_folder_available(old.places)
    create_backup(old.places, old.journal, old.now, tmp_path)
    renamed.write_bytes(b"other content")
    assert not is_backup_folder_available(old.places)


def test_last_seal_is_that_of_the_last_complete_entry():
    first, last = (b'{"seal":"%b"}' % (digit * 64) for digit in (b"a", b"b"))
    assert last_seal_in(BytesIO(b"%b\n%b\n{" % (first, last))) == (151, "b" * 64)
    assert last_seal_in(BytesIO(b"{"))[0] == 0


@pytest.mark.parametrize(
    ("step", "remaining"),
    [
        # The first backup begins the day or the month.
        (timedelta(hours=1), [0, *range(22, 30)]),
        (timedelta(days=1), [0, *range(16, 30)]),
        (timedelta(days=31), range(18, 30)),
    ],
)
def test_rotation_keeps_the_ends_of_four_hours_seven_days_and_six_months(step, remaining):
    start = datetime(2026, 1, 1, tzinfo=UTC)
    template = "records-{:%Y%m%dT%H%M%S}Z-{}-{}.backup"
    periods = [
        [template.format(start + n * step + i * step / 31, "a" * 16, i) for i in range(11)]
        for n in range(15)
    ]
    names = ["another name.backup", *(name for period in periods for name in period)]
    ends = [name for period in periods for name in (period[0], period[-1])]
    expected = {names[0], *periods[-1], *(ends[index] for index in remaining)}
    assert [it[0] for it in superseded(names)] == [it for it in names if it not in expected]
