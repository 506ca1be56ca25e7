# SPDX-License-Identifier: Apache-2.0
"""Tests for backing up and restoring keys and records with one recovery code."""

import os
from datetime import timedelta

import pytest

from approver_gui.errors import FileAccessError, RefusedError, WrongPassphraseError
from approver_gui.flows.approving.own_keys.custody import APPROVAL_KEYS, recorded_backups
from approver_gui.flows.approving.own_keys.key_management import KeyManager
from approver_gui.flows.backup.archive import open_backup
from approver_gui.flows.backup.creating import back_up_automatically
from approver_gui.flows.backup.key_coverage import KeyCoverage
from approver_gui.flows.backup.with_keys import (
    KeyToRestore,
    back_up_with_keys,
    keys_to_offer,
    missing_keys,
    preselected_keys,
    restore_with_keys,
)
from approver_gui.journal import JournalEvent, Task, TaskOutcome, task_event
from approver_gui.keys.store import KeyStore, Protection, no_keyring
from tests.flows.backup.homes import CODE, OTHER_CODE, RecordsHome, error_of, files_in
from tests.keys.stand_ins import FAST_ARGON2, OTHER_PASSPHRASE, PASSPHRASE, secret

pytestmark = pytest.mark.long

PASSPHRASES = {"ann": PASSPHRASE, "bob": OTHER_PASSPHRASE}


def last_backups(journal):
    """Return the journal's last backup of each key, whichever keys the home has."""
    recorded = recorded_backups(journal, APPROVAL_KEYS)
    return {name: backups[-1].summary() for name, backups in recorded.items() if backups}


def store_of(home: RecordsHome) -> KeyStore:
    return KeyStore(home.places.keys_folder, no_keyring, lambda: home.now, FAST_ARGON2)


@pytest.fixture
def keyed(old) -> RecordsHome:
    for name, passphrase in PASSPHRASES.items():
        store_of(old).create(name, secret(passphrase), Protection.PASSPHRASE_ONLY)
    return old


def back_up(home, code=CODE, *, is_new_code=True, typed=PASSPHRASES, **more):
    return back_up_with_keys(
        *(home.places, home.journal, home.now, home.drive),
        store=store_of(home),
        passphrases={name: secret(text) for name, text in typed.items()},
        code=code,
        is_new_code=is_new_code,
        **more,
    )


def restore(home, code=CODE, typed=PASSPHRASES, protection=Protection.PASSPHRASE_ONLY):
    keys = [
        KeyToRestore(store_of(home), backups, secret(typed[backups[0].name]), protection)
        for backups in missing_keys(home.drive, store_of(home))
    ]
    return restore_with_keys(home.places, lambda: home.now, home.drive, code, keys)


@pytest.mark.parametrize("is_creation_recorded", [True, False])
def test_restored_backup_does_not_count_for_another_key_with_its_name(
    old, new, is_creation_recorded
):
    creator = KeyManager(store_of(old), old.journal) if is_creation_recorded else store_of(old)
    creator.create("ann", secret(PASSPHRASE), Protection.PASSPHRASE_ONLY)
    backup = back_up(old, typed={"ann": PASSPHRASE})
    new.now += timedelta(days=-1 if is_creation_recorded else 1)
    store_of(new).create("ann", secret(PASSPHRASE), Protection.PASSPHRASE_ONLY)
    new.restore(backup.records.file)
    assert KeyManager(store_of(old), old.journal).keys_without_backup() == ()
    assert KeyManager(store_of(new), new.journal).keys_without_backup() == ("ann",)
    assert keys_to_offer(store_of(new), new.journal) == {"ann": True}


def test_records_are_restored_before_the_keys_with_one_code(keyed, new):
    backup = back_up(keyed)
    assert {*keyed.drive.iterdir()} == {backup.records.file, *backup.key_files.values()}
    assert last_backups(keyed.journal).keys() == {"ann", "bob"}
    assert CODE.reveal()[:5] not in b"".join(files_in(keyed.folder.parent).values())

    restore(new)
    events = [
        it.event
        for it in new.journal.find(JournalEvent.RECORDS_RESTORED, JournalEvent.KEY_RESTORED)
    ]
    assert events == [
        JournalEvent.RECORDS_RESTORED,
        JournalEvent.KEY_RESTORED,
        JournalEvent.KEY_RESTORED,
    ]
    assert store_of(new).key_infos() == store_of(keyed).key_infos()
    assert missing_keys(new.drive, store_of(new)) == []


def interrupt(_backup):
    raise KeyboardInterrupt


@pytest.mark.parametrize(
    ("error", "options"),
    [
        (WrongPassphraseError, {"typed": {"ann": PASSPHRASE, "bob": PASSPHRASE}}),
        (WrongPassphraseError, {"is_new_code": False}),
        (KeyboardInterrupt, {"show": interrupt}),
    ],
)
def test_failed_backup_leaves_no_file_and_keeps_the_code(keyed, error, options):
    keyed.back_up().file.unlink()
    with pytest.raises(error):
        back_up(keyed, OTHER_CODE, **options)
    assert not [*keyed.drive.iterdir()]
    assert not last_backups(keyed.journal)
    assert open_backup(keyed.back_up(None).file, CODE)


def test_rotation_keeps_the_key_files(keyed, new):
    backup = back_up(keyed, remember=True)
    for _ in range(13):
        keyed.decide()
        back_up_automatically(keyed.places, keyed.journal, keyed.now)
    assert backup.records.file.exists()
    assert len([*keyed.drive.iterdir()]) == 1 + 11 + 2
    restore(new)
    assert len(store_of(new).key_infos()) == 2


def test_new_code_writes_new_files_and_each_code_restores_its_own(keyed, new):
    first = back_up(keyed)
    keyed.now += timedelta(days=1)
    second = back_up(keyed, OTHER_CODE)
    os.utime(second.key_files["ann"], (0, 0))

    result = restore(new)
    assert result.backup.file == first.records.file
    assert f"{second.records.file} may be newer" in str(result.notes[0])
    third = RecordsHome(new.folder.with_name("third"))
    result = restore(third, OTHER_CODE)
    assert result.backup.file == second.records.file
    assert "may be newer" not in str(result.notes)
    assert (
        store_of(third).key_infos() == store_of(new).key_infos() == store_of(keyed).key_infos()
    )


@pytest.mark.parametrize("content", [b"", bytes(100), b"approver-gui/records/1\n"])
def test_folder_restore_names_a_newer_backup_without_a_header(old, new, content):
    intact = old.back_up()
    old.now += timedelta(days=1)
    damaged = old.back_up(None).file
    damaged.write_bytes(content)
    result = restore(new)
    assert result.backup.file == intact.file
    assert f"{damaged} may be newer, but is damaged" in str(result.notes[0])


def test_folder_restore_names_a_backup_of_a_diverging_journal(old, new, tmp_path):
    second = RecordsHome(tmp_path / "second")
    second.restore(old.back_up().file)
    second.decide()
    diverging = second.back_up(None).file
    old.now += timedelta(days=1)
    old.back_up(None)
    assert f"{diverging} has other records" in str(restore(new).notes[0])


@pytest.mark.parametrize("is_archived", [False, True])
def test_latest_records_are_restored_if_the_clock_was_set_back(old, new, is_archived):
    old.back_up()
    old.back_up(None)
    if is_archived:
        old.journal.set_aside()
    old.decide()
    old.now -= timedelta(days=1)
    latest = old.back_up(None)
    result = restore(new)
    assert result.backup.file == latest.file
    assert "not used" not in str(result.notes[0])


@pytest.mark.parametrize("fault", ["code", "passphrase", "records", "key"])
def test_restore_changes_nothing_unless_all_files_open(keyed, new, fault):
    backup = back_up(keyed)
    if fault == "records":
        backup.records.file.write_bytes(backup.records.file.read_bytes()[:-1])
    if fault == "key":
        backup.key_files["bob"].write_bytes(
            store_of(keyed).backup("bob", secret(OTHER_PASSPHRASE)).data
        )
    typed = PASSPHRASES | ({"bob": PASSPHRASE} if fault == "passphrase" else {})
    with pytest.raises(FileAccessError if fault == "records" else WrongPassphraseError):
        restore(new, OTHER_CODE if fault == "code" else CODE, typed)
    assert not new.folder.exists()


def test_no_key_is_restored_if_the_records_are_refused(keyed, new):
    back_up(keyed)
    new.decide()
    assert "would undo decisions" in error_of(RefusedError, restore, new)
    assert not store_of(new).key_infos()


def test_key_that_cannot_be_stored_is_reported_with_the_restored_records(keyed, new):
    back_up(keyed, typed={"ann": PASSPHRASE})
    result = restore(new, protection=Protection.KEYRING)
    assert str(result.notes[0]).startswith("Key ann was not restored.")


def test_other_key_with_the_same_name_is_kept(keyed, new):
    back_up(keyed, typed={"ann": PASSPHRASE})
    store_of(new).create("ann", secret(), Protection.PASSPHRASE_ONLY)
    assert str(restore(new).notes[0]) == "Key ann-2 is restored too."


def test_keys_without_a_current_backup_are_preselected(keyed):
    store = store_of(keyed)
    back_up(keyed, typed={"ann": PASSPHRASE})
    assert keys_to_offer(store, keyed.journal) == {"ann": False, "bob": True}
    assert keys_to_offer(store, keyed.journal, "ann") == {"ann": True, "bob": False}
    KeyManager(store, keyed.journal).change_passphrase(
        "ann", secret(), secret(OTHER_PASSPHRASE)
    )
    assert keys_to_offer(store, keyed.journal) == {"ann": True, "bob": True}


def test_new_code_outdates_the_backups_of_keys_that_are_left_out(keyed, new):
    back_up(keyed)
    records = back_up(keyed, OTHER_CODE, typed={"ann": PASSPHRASE}).records
    restore_with_keys(new.places, lambda: new.now, records.file, OTHER_CODE)
    for journal in (keyed.journal, new.journal):
        assert keys_to_offer(store_of(keyed), journal) == {"ann": False, "bob": True}
        assert "earlier recovery code" in str(last_backups(journal)["bob"].message)
        key_manager = KeyManager(store_of(keyed), journal)
        assert key_manager.deletion_warning("ann") is None
        assert "does not open the backup of bob" in str(key_manager.deletion_warning("bob"))


def test_first_code_does_not_outdate_a_backup_with_its_own_code(keyed):
    KeyManager(store_of(keyed), keyed.journal).back_up("ann", secret(), keyed.drive / "a.json")
    keyed.back_up()
    keyed.back_up(None)
    assert last_backups(keyed.journal)["ann"].opens_as_now


def test_restored_records_have_the_backups_of_their_keys(keyed, new):
    new.restore(back_up(keyed).records.file)
    assert last_backups(new.journal) == last_backups(keyed.journal) != {}


def test_restored_records_do_not_count_an_interrupted_backup(keyed, new):
    with pytest.raises(KeyboardInterrupt):
        back_up(keyed, show=interrupt)
    keyed.now += timedelta(seconds=1)
    new.restore(keyed.back_up().file)
    assert not last_backups(new.journal)


def test_wrong_code_names_the_other_backup_of_the_key(keyed, new):
    first, second = back_up(keyed).key_files, back_up(keyed, OTHER_CODE).key_files
    restore_key = KeyManager(store_of(new), new.journal).restore
    arguments = (first["ann"], secret(), OTHER_CODE, None, Protection.PASSPHRASE_ONLY)
    other = second["ann"].rename(second["ann"].with_name("ann.backup"))
    assert str(other) in error_of(WrongPassphraseError, restore_key, *arguments)
    other.unlink()
    assert "other backup:" not in error_of(WrongPassphraseError, restore_key, *arguments)


def test_chosen_key_or_else_the_newest_backup_is_preselected(keyed):
    key_files = back_up(keyed).key_files
    ann, bob = (key.fingerprint for key in store_of(keyed).key_infos())
    assert preselected_keys(keyed.drive, None) == {ann, bob}
    os.utime(key_files["ann"], (0, 0))
    assert preselected_keys(keyed.drive, None) == {bob}
    assert preselected_keys(keyed.drive, key_files["ann"]) == {ann}


def test_keys_are_backed_up_if_the_last_line_of_the_journal_is_damaged(keyed, new):
    with keyed.places.journal_file.open("ab") as file:
        file.write(b"garbage\n")
    backup = back_up(keyed)
    assert not backup.records.holds
    key_manager, protection = KeyManager(store_of(new), new.journal), Protection.PASSPHRASE_ONLY
    key_info = key_manager.restore(backup.key_files["ann"], secret(), CODE, None, protection)
    assert key_info == store_of(keyed).key_info("ann")


def gaps_of(home, folder=None):
    coverage = KeyCoverage(home.places, home.journal)
    gaps = coverage.gaps(folder) if folder else coverage.gaps_of_backup_drive()
    return {name: " ".join(map(str, gap.sentences)) for name, gap in gaps.items()}


@pytest.mark.parametrize("change", ["code", "passphrase"])
def test_earlier_drive_is_outdated_although_its_files_have_the_same_names(keyed, change):
    back_up(keyed)
    earlier = keyed.drive.rename(keyed.drive.with_name("earlier"))
    keyed.drive.mkdir()
    if change == "passphrase":
        keyed.journal.record(JournalEvent.PASSPHRASE_CHANGED, key="ann")
    back_up(keyed, OTHER_CODE if change == "code" else CODE)
    assert gaps_of(keyed) == {}
    assert f"earlier {change}" in gaps_of(keyed, earlier)["ann"]


def test_renamed_key_file_counts_but_an_altered_one_does_not(keyed):
    ann, bob = back_up(keyed).key_files.values()
    ann.rename(ann.with_name("copy.json"))
    bob.write_bytes(bob.read_bytes().replace(b'"bob"', b'"bod"'))
    assert gaps_of(keyed).keys() == {"bob"}


@pytest.mark.parametrize("remember", [False, True])
def test_unplugged_or_unrelated_drive_is_not_a_gap(keyed, remember):
    back_up(keyed, remember=remember)
    keyed.drive.rename(keyed.drive.with_name("away"))
    assert gaps_of(keyed) == {}
    keyed.drive.mkdir()
    assert gaps_of(keyed) == {}


def test_restored_keys_have_no_gap(keyed, new):
    back_up(keyed)
    restore(new)
    assert gaps_of(new, new.drive) == {}


def test_key_backup_of_an_earlier_version_needs_two_codes(keyed):
    (file := keyed.drive / "a.json").write_bytes(store_of(keyed).backup("ann", secret()).data)
    keyed.journal.record(JournalEvent.KEY_BACKED_UP, key="ann", file=str(file))
    assert gaps_of(keyed) == {}
    keyed.back_up()
    assert "two codes" in gaps_of(keyed)["ann"]
    back_up(keyed)
    assert gaps_of(keyed) == {}


@pytest.mark.parametrize("was_killed", [False, True])
def test_killed_passphrase_change_outdates_the_backup_but_a_refused_one_does_not(
    keyed, was_killed
):
    back_up(keyed)
    if was_killed:
        keyed.journal.record(task_event(Task.PASSPHRASE_CHANGE, TaskOutcome.BEGUN), key="ann")
    key_manager = KeyManager(store_of(keyed), keyed.journal)
    with pytest.raises(WrongPassphraseError):
        key_manager.change_passphrase("ann", secret(OTHER_PASSPHRASE), secret())
    texts = (
        gaps_of(keyed),
        last_backups(keyed.journal)["ann"].message,
        key_manager.deletion_warning("ann"),
    )
    assert {"interrupted" in str(text) for text in texts} == {was_killed}


@pytest.mark.parametrize("name", ["ann", "renamed"])
@pytest.mark.parametrize("is_in_records", [False, True])
def test_two_codes_are_still_needed_after_a_restore(keyed, new, is_in_records, name):
    records = keyed.back_up()
    file = keyed.drive / "ann.json"
    code = KeyManager(store_of(keyed), keyed.journal).back_up("ann", secret(), file)
    if is_in_records:
        records = keyed.back_up()
    new.restore(records.file)
    key_manager = KeyManager(store_of(new), new.journal)
    key_manager.restore(file, secret(), code, name, Protection.PASSPHRASE_ONLY)
    assert "two codes" in gaps_of(new)[name]
    assert "two codes" in gaps_of(new, new.drive)[name]
    back_up(new, typed={name: PASSPHRASE})
    assert gaps_of(new) == {}


def test_two_codes_are_needed_if_the_new_computer_keeps_its_own_code(keyed, new):
    back_up(keyed)
    new.journal.record(JournalEvent.PUBLIC_KEY_EXPORTED, key="other")
    new.back_up(OTHER_CODE).file.unlink()
    restore(new)
    assert "two codes" in gaps_of(new)["ann"]
