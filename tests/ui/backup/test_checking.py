# SPDX-License-Identifier: Apache-2.0
"""Tests for *Test backup...* in both windows."""

from pathlib import Path

import pytest
from PySide6.QtWidgets import QAbstractButton, QLineEdit

from approver_gui.flows.backup.checking import list_contents
from approver_gui.journal import JournalEvent
from approver_gui.keys.sealed import new_recovery_code
from approver_gui.keys.store import Protection
from tests.journeys.released_homes import extract_folder
from tests.keys.stand_ins import OTHER_PASSPHRASE, PASSPHRASE, secret
from tests.ui.backup.steps import back_up, user_of, with_backups

ARCHIVE = Path(__file__).parents[2] / "data/released-backup-0.12.0.tar.xz"
RELEASED_PASSPHRASE = "five unrelated words in a row"
RECORDS_CODE = "H5ZBM-QW1TX-8CZV8-6Q4YQ-3J0WA-RTRXC"
CA_CODE = "DKADN-38HC4-8PBEC-W74QM-RK26T-CYJRM"
PASSED, FAILED = "The backup passed the test", "The backup failed the test"


@pytest.fixture
def released(tmp_path):
    """Provide a folder with the records, key ann and CA ours, as version 0.12.0 wrote it."""
    return extract_folder("drive", tmp_path / "released", ARCHIVE)


@pytest.fixture
def coordinator(qtbot, tmp_path):
    from tests.ui.coordinator.stage import CoordinatorStage

    stage = CoordinatorStage(qtbot, tmp_path)
    stage.context.has_backups = True
    yield user_of(stage.open_window())
    stage.close()


@pytest.fixture
def backed_up(stage):
    """Back up a key and two decisions, and provide the user, the code and the folder."""
    user, folder = user_of(with_backups(stage)), stage.drive / "backups"
    for _ in range(2):
        stage.book.record(JournalEvent.TOKEN_REJECTED)
    user.choose_from_menu("Back up")
    return user, back_up(user, folder), folder


def heading(user) -> str:
    return user.text.splitlines()[0]


def damage(path: Path) -> None:
    """Change one character near the end, which leaves a key's file well formed."""
    content = bytearray(path.read_bytes())
    content[-40] = ord("B" if content[-40] == ord("A") else "A")
    path.write_bytes(content)


def run_test(user, code, passphrase=PASSPHRASE) -> None:
    user.type("Recovery code$", code)
    if user.controls(QLineEdit, "Passphrase for key"):
        user.type("Passphrase for key", passphrase)
    user.click("Test backup")


@pytest.mark.long
@pytest.mark.linux_only("coordinator")
def test_released_backup_passes_in_the_coordinators_window(coordinator, released):
    before = {path: path.read_bytes() for path in released.iterdir()}
    coordinator.choose_from_menu("Test backup")
    coordinator.click_and_choose("Choose folder", released)
    coordinator.type("Passphrase for CA ours", RELEASED_PASSPHRASE)
    coordinator.type("Recovery code for CA ours", CA_CODE)
    run_test(coordinator, RECORDS_CODE.lower(), RELEASED_PASSPHRASE)
    assert heading(coordinator) == PASSED
    for line in ("The records of 2027-01-08", "Key ann opens from", "CA ours opens from"):
        assert line in coordinator.text
    coordinator.click("Done")
    assert {path: path.read_bytes() for path in released.iterdir()} == before


@pytest.mark.long
@pytest.mark.linux_only("coordinator")
@pytest.mark.parametrize(
    ("name", "spoil", "problem"),
    [
        ("ours.ca-backup.json", damage, "CA ours does not open"),
        ("ours.ca-backup.json.crt", Path.unlink, "also needs its certificate"),
        ("ours.ca-backup.json.crt", lambda path: path.write_text("-"), "needs its certificate"),
    ],
)
def test_damaged_ca_backup_fails(coordinator, released, name, spoil, problem):
    spoil(released / name)
    coordinator.choose_from_menu("Test backup")
    coordinator.click_and_choose("Choose file", released / "ours.ca-backup.json")
    coordinator.type("Passphrase for CA ours", RELEASED_PASSPHRASE)
    coordinator.type("Recovery code for CA ours", CA_CODE, enter=True)
    assert (heading(coordinator), problem in coordinator.text) == (FAILED, True)


@pytest.mark.long
@pytest.mark.parametrize("is_damaged", [False, True])
def test_released_backup_in_the_approvers_window(keyless_stage, released, is_damaged):
    if is_damaged:
        damage(*released.glob("*.backup"))
    user = user_of(with_backups(keyless_stage))
    user.choose_from_menu("Test backup")
    user.click_and_choose("Choose file", *released.glob("*.backup"))
    user.click("Include CA ours")
    run_test(user, RECORDS_CODE, RELEASED_PASSPHRASE)
    assert heading(user) == (FAILED if is_damaged else f"{PASSED}, with warnings")
    assert ("damaged or incomplete" in user.text) == is_damaged
    assert "CA ours was not tested" in user.text
    assert "Key ann opens" in user.text


@pytest.mark.long
def test_own_backup_passes_only_with_its_code_and_passphrase(stage, backed_up):
    user, code, _folder = backed_up
    events = stage.event_names()
    user.choose_from_menu("Test backup")
    run_test(user, new_recovery_code().reveal().decode())
    assert "belongs to another backup" in user.text
    run_test(user, code, OTHER_PASSPHRASE)
    assert (heading(user), "Key user1 does not open" in user.text) == (FAILED, True)
    run_test(user, code)
    assert (heading(user), "Decisions in the journal: 2." in user.text) == (PASSED, True)
    assert stage.event_names() == events


@pytest.mark.long
@pytest.mark.parametrize(
    ("spoil", "title", "problem"),
    [
        (damage, FAILED, "Key user1 does not open"),
        (lambda path: path.write_bytes(path.read_bytes()[:200]), FAILED, "is damaged, or"),
        (Path.unlink, f"{PASSED}, with warnings", "no readable backup of key user1"),
    ],
)
def test_damaged_or_missing_key_file_is_reported(backed_up, spoil, title, problem):
    user, code, folder = backed_up
    spoil(folder / "user1.key-backup.json")
    user.choose_from_menu("Test backup")
    run_test(user, code)
    assert (heading(user), problem in user.text) == (title, True)


@pytest.mark.long
@pytest.mark.parametrize("name", ["user1.key-backup.json", "user1.backup", "user1"])
def test_key_with_its_own_code_is_tested_with_the_records(stage, backed_up, name):
    user, code, folder = backed_up
    (folder / "user1.key-backup.json").unlink()
    own_code = stage.context.manager.back_up("user1", secret(), folder / name)
    user.choose_from_menu("Test backup")
    user.type("Recovery code for key", own_code.reveal().decode())
    run_test(user, code)
    assert heading(user) == PASSED


def test_ca_backup_is_found_by_its_content_unless_it_is_hidden(released):
    (released / "ours.ca-backup.json").rename(released / "ours.backup")
    (released / "ann.key-backup.json").rename(released / ".ann.key-backup.json.tmp")
    assert [(key.name, key.is_ca) for key in list_contents(released).keys] == [("ours", True)]


@pytest.mark.long
def test_folder_without_a_backup_cannot_be_tested(stage):
    user = user_of(with_backups(stage))
    user.choose_from_menu("Test backup")
    user.click_and_choose("Choose folder", stage.drive)
    assert "No backup in this folder" in user.text
    assert not user.controls(QAbstractButton, "Test backup")


@pytest.mark.long
def test_backup_of_an_earlier_key_with_the_same_name_gets_a_warning(stage):
    manager = stage.context.manager
    path = stage.drive / "user1.key-backup.json"
    code = manager.back_up("user1", secret(), path).reveal().decode()
    user = user_of(with_backups(stage))

    def test_file():
        user.choose_from_menu("Test backup")
        user.click_and_choose("Choose file", path)
        user.type("Passphrase for key", PASSPHRASE)
        user.type("Recovery code for key", code, enter=True)

    test_file()
    assert heading(user) == PASSED
    user.click("Done")

    manager.delete("user1", "user1")
    manager.create("user1", secret(), Protection.PASSPHRASE_ONLY)
    test_file()
    assert heading(user) == f"{PASSED}, with warnings"
    assert "Key user1 in this backup is not the one on this computer" in user.text
