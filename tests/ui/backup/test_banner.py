# SPDX-License-Identifier: Apache-2.0
"""Tests for a window's automatic backups, their banner, and the restart after a restore."""

import os
import subprocess
import sys
from contextlib import closing
from pathlib import Path
from threading import Event

import pytest
from PySide6.QtWidgets import QAbstractButton, QFileDialog, QLineEdit, QMessageBox

from approver_gui.errors import WrongPassphraseError
from approver_gui.flows.backup.archive import open_backup
from approver_gui.flows.backup.creating import create_backup
from approver_gui.flows.backup.status import backup_status
from approver_gui.flows.folder_timeout import (
    SilentFolderError,
    in_folder,
    silent_folder_of,
    time_limit,
)
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.cards.smart_cards import SmartCardKey
from approver_gui.keys.sealed import new_recovery_code
from approver_gui.keys.store import Protection
from approver_gui.settings import AppFolders
from approver_gui.signing.messages import Secret
from approver_gui.ui.approver.keys.dialogs import RestoreDialog
from approver_gui.ui.backup.banner import repeat_restore
from approver_gui.ui.backup.dialogs import RecordsBackupDialog, RestoreRecordsDialog
from approver_gui.ui.controls.dialogs import TaskDialog
from tests.flows.backup.homes import NOW
from tests.keys.stand_ins import OTHER_PASSPHRASE, PASSPHRASE, a_key, secret
from tests.ui.backup.steps import back_up, banner_of, restore, user_of, with_backups, write_down
from tests.ui.late_results import close_early
from tests.ui.stage import Stage


class Computer:
    """An approver's window that has made its first backup."""

    def __init__(self, stage: Stage) -> None:
        self.stage, self.user = with_backups(stage), user_of(stage)
        self.folder, self.away = stage.drive / "backups", stage.drive / "away"
        self.decide()
        self.user.choose_from_menu("Back up")
        self.code = back_up(self.user, self.folder)

    def decide(self) -> None:
        """Record a decision as a command does, without the window's knowledge."""
        Journal(self.stage.places.journal_file, self.stage.clock).record(
            JournalEvent.TOKEN_REJECTED
        )

    def wait(self, **step: float) -> None:
        self.stage.clock.move(**step)
        banner_of(self.stage).refresh()
        self.stage.settle()

    @property
    def backups(self) -> list[Path]:
        return sorted(self.folder.glob("*.backup"))


@pytest.fixture
def computer(stage) -> Computer:
    return Computer(stage)


@pytest.mark.long
def test_backup_is_made_a_minute_after_the_last_decision_and_rotated(computer):
    computer.decide()
    computer.wait(seconds=59)
    computer.decide()
    computer.wait(seconds=59)
    assert len(computer.backups) == 1
    computer.wait(seconds=1)
    computer.wait(hours=1)
    first_two = computer.backups
    assert len(first_two) == 2
    for _ in range(13):
        computer.decide()
        computer.wait(minutes=1)
    assert len(computer.backups) == 2 + 11
    assert computer.backups[:2] == first_two
    assert not banner_of(computer.stage).isVisible()


@pytest.mark.long
def test_decision_is_backed_up_after_the_clock_was_set_back(computer):
    computer.decide()
    computer.wait(days=-1)
    assert len(computer.backups) == 2


@pytest.mark.long
@pytest.mark.parametrize("decisions", [0, 1])
def test_closing_backs_up_only_new_decisions(computer, decisions):
    for _ in range(decisions):
        computer.decide()
    computer.stage.window.close()
    assert len(computer.backups) == 1 + decisions


@pytest.mark.long
def test_missing_drive_is_reported_once_and_used_when_it_returns(computer):
    banner = banner_of(computer.stage)
    computer.folder.rename(computer.away)
    computer.wait(minutes=5)
    assert not banner.isVisible()
    computer.decide()
    computer.wait(minutes=1)
    assert "is not available. Connect its drive" in computer.user.text
    computer.user.click("Later")
    computer.decide()
    computer.wait(days=6)
    assert not banner.isVisible()
    computer.wait(days=1)
    assert "Your decisions since 2026-03-14" in computer.user.text
    computer.away.rename(computer.folder)
    computer.wait(seconds=3)
    assert (len(computer.backups), banner.isVisible()) == (2, False)


@pytest.mark.long
@pytest.mark.parametrize("was_reported", [False, True])
def test_closing_reports_a_missing_drive_unless_the_banner_did(computer, was_reported):
    computer.folder.rename(computer.away)
    computer.decide()
    computer.wait(minutes=int(was_reported))
    texts = []
    computer.stage.when_modal(QMessageBox, lambda box: texts.append(box.text()))
    computer.stage.window.close()
    assert texts == ["Your latest decisions have no backup"] * (not was_reported)


@pytest.mark.long
@pytest.mark.linux_only("Windows limits the length of paths")
def test_failed_backup_is_repeated_after_ten_minutes(computer):
    blocker = computer.stage.places.data / ("x" * 250)
    for _ in range(4):  # a name that is too long for a backup
        blocker /= "x" * 250
    blocker.parent.mkdir(parents=True)
    blocker.touch()
    computer.decide()
    computer.wait(minutes=1)
    assert "The automatic backup failed. A backup cannot contain" in computer.user.text
    blocker.unlink()
    computer.wait(minutes=9)
    assert len(computer.backups) == 1
    computer.wait(minutes=1)
    assert (len(computer.backups), banner_of(computer.stage).isVisible()) == (2, False)


@pytest.mark.long
def test_other_drive_at_the_same_path_is_used_only_after_it_was_chosen(computer):
    computer.folder.rename(computer.away)
    computer.folder.mkdir()
    computer.decide()
    computer.wait(minutes=1)
    assert "may be another drive" in computer.user.text
    assert not computer.backups
    computer.user.click("Back up records")
    assert "automatic backups go to this drive instead" in computer.user.text
    computer.user.type("Passphrase", PASSPHRASE)
    computer.user.type("Current recovery code", computer.code)
    computer.user.click("Back up now")
    assert (computer.folder / "user1.key-backup.json").exists()
    computer.decide()
    computer.wait(minutes=1)
    assert (len(computer.backups), banner_of(computer.stage).isVisible()) == (2, False)


@pytest.mark.long
def test_other_drive_is_noticed_if_it_is_connected_while_the_dialog_is_open(computer, qtbot):
    computer.folder.rename(computer.away)
    computer.user.choose_from_menu("Back up")
    assert "this drive instead" not in computer.user.text
    computer.folder.mkdir()
    computer.stage.drives.append(computer.folder)
    qtbot.waitUntil(lambda: "this drive instead" in computer.user.text)


@pytest.mark.long
@pytest.mark.linux_only("links need a privilege on Windows")
@pytest.mark.parametrize("was_reported", [False, True])
def test_omitted_link_is_reported_by_the_banner_or_on_closing(computer, was_reported):
    (link := computer.stage.places.state / "linked").symlink_to(computer.folder)
    computer.decide()
    computer.wait(minutes=int(was_reported))
    assert (f"last automatic backup: {link}" in computer.user.text) == was_reported
    texts = []
    computer.stage.when_modal(QMessageBox, lambda box: texts.append(box.text()))
    computer.stage.window.close()
    assert texts == ["The automatic backup is incomplete"] * (not was_reported)


@pytest.mark.long
def test_broken_journal_is_reported_and_copied_only_once(computer):
    computer.decide()
    journal = computer.stage.places.journal_file
    journal.write_bytes(journal.read_bytes().replace(b"T12:00", b"T11:00", 1))
    computer.wait(minutes=1)
    computer.wait(hours=1)
    assert "The journal in this backup is damaged" in computer.user.text
    computer.stage.window.close()
    assert len(computer.backups) == 2


@pytest.mark.long
def test_reminder_appears_after_seven_days_if_backups_were_never_set_up(stage):
    user, banner = user_of(with_backups(stage)), banner_of(stage)
    stage.book.record(JournalEvent.TOKEN_REJECTED)
    for step, is_shown in (({"days": 7, "seconds": -1}, False), ({"seconds": 1}, True)):
        stage.clock.move(**step)
        banner.refresh()
        stage.settle()
        assert banner.isVisible() == is_shown
    user.click("Back up records")
    back_up(user, stage.drive)
    assert not banner.isVisible()


def test_offer_asks_only_for_a_folder_if_there_is_a_code(stage):
    user = user_of(with_backups(stage))
    stage.book.record(JournalEvent.TOKEN_REJECTED)
    create_backup(stage.places, stage.book, stage.clock(), stage.drive, new_recovery_code())
    stage.window.controller.context.backup_offered.emit()
    stage.settle()
    user.read("Choose a folder for automatic backups")


@pytest.mark.long
def test_code_and_folder_can_be_changed(computer):
    user, other = computer.user, computer.stage.drive / "other"
    other.mkdir()
    user.choose_from_menu("Back up")
    assert "same drive as your records" in user.text
    assert "Write it down" not in user.text
    user.click("Use a new recovery code")
    user.click("Include key")
    user.type("Type the code", "WRONG")
    assert not user.controls(QAbstractButton, "Back up now")
    user.click("Show the code again")
    user.click_and_choose("Choose", other)
    code = write_down(user)
    user.click("Back up now")
    computer.decide()
    computer.wait(minutes=1)

    assert (len(computer.backups), len(list(other.iterdir()))) == (1, 2)
    open_backup(max(other.iterdir()), Secret(code))
    with pytest.raises(WrongPassphraseError):
        open_backup(max(other.iterdir()), Secret(computer.code))


@pytest.mark.long
def test_code_is_not_saved_if_the_first_backup_fails(stage):
    user = user_of(with_backups(stage))
    stage.book.record(JournalEvent.TOKEN_REJECTED)
    user.choose_from_menu("Back up")
    code = back_up(user, stage.places.data / "inside")
    assert "one of Approver GUI's own folders" in user.text
    assert not backup_status(stage.places).has_code
    user.click("Show the code again")
    assert back_up(user, stage.drive) == code
    open_backup(next(stage.drive.glob("*.backup")), Secret(code))


@pytest.mark.long
def test_refused_restore_leaves_the_window_open(computer):
    computer.decide()
    computer.stage.choose(computer.folder)
    computer.user.choose_from_menu(r"Restore\.\.\.")
    restore(computer.user, computer.code)
    assert "Restoring would undo decisions" in computer.user.text
    computer.user.click("Cancel")
    assert computer.stage.window.isVisible()


@pytest.mark.long
def test_newer_records_are_set_aside_only_on_request(computer):
    computer.decide()
    computer.stage.choose(computer.folder)
    computer.user.choose_from_menu(r"Restore\.\.\.")
    dialog = computer.user.front
    assert not computer.user.controls(QAbstractButton, "Set aside")
    for _ in range(2):
        restore(computer.user, computer.code)
        assert dialog.restored is None
        dialog.code.clear()
    computer.user.type("Recovery code", computer.code)
    computer.user.click("Set aside and restore")
    assert "Decisions set aside: 1." in str(dialog.restored.notes[0])
    assert (dialog.restored.aside_folder / "state/journal.jsonl").exists()


def test_window_without_backups_offers_none(keyless_stage):
    window = keyless_stage.open_window().window
    assert banner_of(keyless_stage) is None
    assert not user_of(keyless_stage).controls(QAbstractButton, "Restore")
    assert not any("Back up" in action.text() for action in window.menus[0].actions())


def test_german_menu_keeps_unique_mnemonics(german, keyless_stage):
    texts = [action.text() for action in with_backups(keyless_stage).window.menus[0].actions()]
    letters = [text[text.index("&") + 1].lower() for text in texts if text]
    assert len(letters) == len(set(letters)), texts


@pytest.mark.long
def test_unfinished_restore_can_be_repeated_without_a_window(computer, tmp_path):
    places = AppFolders.under(tmp_path / "new")
    places.state.mkdir(parents=True)
    places.restore_marker.touch()

    def repeat(dialog: RestoreRecordsDialog) -> None:
        dialog.file.setText(str(computer.backups[0]))
        dialog.code.setText(computer.code)
        with computer.stage.bot.waitSignal(dialog.accepted):
            dialog.primary.click()

    computer.stage.when_modal(RestoreRecordsDialog, repeat)
    repeat_restore(places, computer.stage.clock)(computer.stage.window)
    assert not places.restore_marker.exists()
    computer.user.read("Your records are restored")


# --- The real launcher ---

_CHILD = """
import sys
from pathlib import Path
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication, QDialog
from approver_gui import dependencies, launcher
from approver_gui.keys.store import Protection
from approver_gui.settings import AppFolders

role, home, backup, code = sys.argv[1:]

class Question(QDialog):
    def reject(self):  # It must be answered.
        pass

def shown(first):
    Question(first).open()

    def look():
        dialog = QApplication.activeModalWidget()
        if type(dialog).__name__ == "RestoreRecordsDialog":
            dialog.code.setText(code)
            dialog.primary.click()
        elif dialog and not isinstance(dialog, Question):
            window = dialog.parent()
            print(dialog.windowTitle(), window is not first, window.isVisible())
            dialog.cancel.click()
            window.close()

    timer = QTimer(QApplication.instance(), interval=20)
    timer.timeout.connect(look)
    timer.start()
    QTimer.singleShot(0, lambda: first.controller.context.restore_asked.emit(Path(backup)))

places, ports = AppFolders.under(Path(home)), dependencies.real_dependencies()
if role == "approver":
    sys.exit(launcher.open_approver((), places, ports, None, shown))
sys.exit(launcher.open_coordinator(None, places, ports, None, shown))
"""
ROLES = ["approver", pytest.param("coordinator", marks=pytest.mark.linux_only("coordinator"))]


def run_python(*arguments: object) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [sys.executable, *map(str, arguments)],
        cwd=Path(__file__).parents[3],
        env={**os.environ, "QT_QPA_PLATFORM": "offscreen"},
        capture_output=True,
        text=True,
        timeout=30,
        check=False,
    )


@pytest.mark.long
@pytest.mark.parametrize("role", ROLES)
def test_application_opens_a_new_window_after_a_restore(keyless_stage, tmp_path, role):
    keyless_stage.book.record(JournalEvent.TOKEN_REJECTED)
    code = new_recovery_code()
    backup = create_backup(
        keyless_stage.places,
        keyless_stage.book,
        keyless_stage.clock(),
        keyless_stage.drive,
        code,
    )
    child = run_python(
        "-c", _CHILD, role, tmp_path / "new", backup.file, code.reveal().decode()
    )
    assert child.stdout == "Your records are restored True True\n", child.stderr
    assert (child.returncode, "Traceback" in child.stderr) == (0, False), child.stderr


@pytest.mark.long
@pytest.mark.parametrize("role", ROLES)
def test_window_refuses_to_start_during_an_unfinished_restore(tmp_path, role):
    places = AppFolders.under(tmp_path)
    places.state.mkdir()
    places.restore_marker.touch()
    options = ["--coordinator"] * (role == "coordinator")
    child = run_python("-m", "approver_gui", "--home", tmp_path, *options)
    assert (child.returncode, "A restore is unfinished" in child.stderr) == (5, True)


# --- Keys ---


@pytest.mark.long
def test_backing_up_a_key_again_asks_for_the_code_and_the_passphrase(computer):
    user, key_file = computer.user, computer.folder / "user1-2.key-backup.json"
    user.choose_from_menu("Back up")
    assert not user.controls(QLineEdit)
    user.click("Include key user1")
    for passphrase, code, wrong in (
        (PASSPHRASE, new_recovery_code().reveal().decode(), "Current recovery code"),
        (OTHER_PASSPHRASE, computer.code, "Passphrase for key user1"),
    ):
        user.type("Passphrase", passphrase)
        user.type("Current recovery code", code)
        user.click("Back up now")
        assert user.front.focusWidget().accessibleName() == wrong
        assert (key_file.exists(), len(computer.backups)) == (False, 1)
    user.type("Passphrase", PASSPHRASE, enter=True)
    code, protection = Secret(computer.code), Protection.KEYRING
    computer.stage.store.restore(key_file.read_bytes(), secret(), code, "copy", protection)


@pytest.mark.long
def test_earlier_passphrase_does_not_hide_that_the_backup_is_missing(computer):
    (computer.folder / "user1.key-backup.json").unlink()
    computer.stage.book.record(JournalEvent.PASSPHRASE_CHANGED, key="user1")
    computer.stage.select_page(1)
    computer.user.read("no readable backup of key user1")


@pytest.mark.long
def test_key_that_the_folder_lacks_is_named_in_the_dialog_and_on_the_keys_tab(computer):
    (computer.folder / "user1.key-backup.json").unlink()
    computer.user.choose_from_menu("Back up")
    computer.user.click("Include key")
    computer.user.read("no readable backup of key user1")
    computer.user.click("Back up now")
    computer.stage.select_page(1)
    computer.user.read("no readable backup of key user1")
    assert "Backed up" not in computer.user.text
    computer.user.click("Delete")
    computer.user.read(r"no readable backup of key user1\.$")


@pytest.mark.long
def test_coordinators_dialog_names_the_key_that_a_new_code_will_not_restore(computer):
    stage, status = computer.stage, backup_status(computer.stage.places)
    RecordsBackupDialog(stage.context, stage.book, status, tuple, stage.window).open()
    stage.settle()
    assert "key user1" not in computer.user.text
    computer.user.click("Use a new recovery code")
    computer.user.read("will not restore key user1. Afterwards")


@pytest.mark.long
def test_backup_on_closing_is_made_after_a_watcher_gave_up(computer, request):
    request.addfinalizer((responds := Event()).set)
    with pytest.raises(SilentFolderError):
        in_folder(computer.folder, responds.wait, 0.1)
    computer.decide()
    computer.stage.window.close()
    assert len(computer.backups) == 2


@pytest.mark.long
@time_limit(2)
def test_silent_folder_is_named_and_used_when_it_responds(computer, qtbot, request):
    request.addfinalizer((responds := Event()).set)
    with pytest.raises(SilentFolderError):
        in_folder(computer.folder, responds.wait)
    computer.decide()
    computer.wait(minutes=1)
    computer.user.read("backup failed.* is not responding")
    computer.user.click("Back up records")
    computer.user.click("Back up now")
    computer.user.read("A folder is not responding")
    computer.user.click("Cancel")
    responds.set()
    qtbot.waitUntil(lambda: silent_folder_of(computer.folder) is None)
    computer.wait(seconds=3)
    assert len(computer.backups) == 2


@pytest.mark.long
def test_new_code_includes_the_key(computer):
    computer.user.choose_from_menu("Back up")
    computer.user.click("Use a new recovery code")
    assert back_up(computer.user, computer.away) != computer.code
    assert sorted(path.suffix for path in computer.away.iterdir()) == [".backup", ".json"]


def test_folder_without_a_backup_is_reported(keyless_stage):
    user = user_of(with_backups(keyless_stage))
    user.click_and_choose("Restore a backup", keyless_stage.drive)
    user.read("No backup in this folder")


@pytest.mark.long
def test_folder_with_only_a_key_restores_it(stage):
    user = user_of(with_backups(stage))
    stage.write_file(stage.store.backup("user1", secret()).data, "user1.key-backup.json")
    stage.choose(stage.drive)
    user.choose_from_menu(r"Restore\.\.\.")
    user.read("Restore a key from a backup")


@pytest.mark.long
def test_new_code_without_the_key_is_flagged(computer):
    user = computer.user
    computer.stage.select_page(1)
    user.choose_from_menu("Back up")
    user.click("Use a new recovery code")
    assert "will not restore" not in user.text
    user.click("Include key")
    user.read("will not restore key user1")
    assert "also need its passphrase" not in user.text
    back_up(user, computer.folder)
    user.read("key user1 still needs its earlier code")


@pytest.mark.long
def test_backup_of_a_key_keeps_the_folder_for_automatic_backups(computer):
    user = computer.user
    computer.away.mkdir()
    computer.stage.select_page(1)
    user.click(r"Back up\.\.\.")
    user.click_and_choose("Choose", computer.away)
    user.read("Automatic backups still go to")
    user.type("Passphrase", PASSPHRASE)
    user.type("Current recovery code", computer.code)
    user.click("Back up now")
    assert (computer.away / "user1.key-backup.json").exists()
    assert backup_status(computer.stage.places).folder == computer.folder


@pytest.mark.long
def test_key_whose_keyring_secret_is_lost_is_restored(computer):
    stage, user = computer.stage, computer.user
    stage.keyring.secrets.clear()
    stage.choose(computer.folder)
    user.choose_from_menu(r"Restore\.\.\.")
    assert user.controls(QAbstractButton, "Restore only a key")
    user.type("Passphrase for key user1", PASSPHRASE)
    restore(user, computer.code)
    stage.store.unlock("user1-2", secret()).close()


@pytest.mark.long
def test_only_the_chosen_key_file_is_preselected(computer, tmp_path):
    stage = computer.stage
    stage.install_keys("user2")
    (computer.folder / "user2.json").write_bytes(stage.store.backup("user2", secret()).data)
    (tmp_path / "new").mkdir()
    with closing(Stage(stage.bot, tmp_path / "new")) as new:
        user = user_of(with_backups(new))
        user.click("Use a key I already have")
        user.click_and_choose("PEM file or backup", computer.folder / "user1.key-backup.json")
        user.find(QAbstractButton, "Include key", 1)
        boxes = user.controls(QAbstractButton, "Include key")
        assert {box.text()[-5:]: box.isChecked() for box in boxes} == {
            "user1": True,
            "user2": False,
        }
        user.click("Cancel")


def test_smart_card_key_is_not_offered(stage):
    key = SmartCardKey("card", NOW, "card.so", "S1", "Card", "01", a_key().public)
    stage.store.on_cards.add(key)
    user = user_of(with_backups(stage))
    user.choose_from_menu("Back up")
    boxes = user.controls(QAbstractButton, "Include key")
    assert [box.text() for box in boxes] == ["Include key user1"]


@pytest.mark.long
def test_reminder_is_hidden_only_while_a_review_is_shown(stage):
    banner = banner_of(with_backups(stage))
    stage.book.record(JournalEvent.TOKEN_REJECTED)
    stage.open()
    stage.clock.move(days=7)
    banner.refresh()
    stage.settle()
    assert not banner.isVisible()
    for page, is_shown in ((1, True), (0, False)):
        stage.select_page(page)
        assert banner.isVisible() == is_shown
    stage.page.show_list()
    assert banner.isVisible()


@pytest.mark.parametrize(
    ("stored", "chosen", "restored"),
    [("a", "", "a"), ("ab", "b", "b"), ("ab", "", "")],
    ids=["only key", "one chosen", "cancelled"],
)
def test_folder_without_records_restores_at_most_one_key(stage, stored, chosen, restored):
    backup = stage.store.backup("user1", secret())
    paths = {name: stage.drive / f"{name}.key-backup.json" for name in stored}
    for path in paths.values():
        path.write_bytes(backup.data)
    user = user_of(with_backups(stage))
    stage.choose(*(paths[name] for name in chosen))
    stage.context.restore_asked.emit(stage.drive)
    stage.settle()
    assert len(stage.window.findChildren(RestoreDialog)) == len(restored)
    if restored:
        assert paths[restored].name in user.text


@pytest.mark.long
def test_key_backup_is_restored_as_a_key_even_if_named_like_records(stage):
    path = stage.write_file(stage.store.backup("user1", secret()).data, "user1.backup")
    with_backups(stage).context.restore_asked.emit(path)
    stage.settle()
    assert len(stage.window.findChildren(RestoreDialog)) == 1


@pytest.mark.long
def test_key_backup_chooser_takes_one_file_and_starts_in_the_folder(stage):
    backup = stage.store.backup("user1", secret())
    for name in ("a", "b"):
        stage.write_file(backup.data, f"{name}.key-backup.json")
    choosers = []

    def cancel(dialog):
        choosers.append((dialog.fileMode(), Path(dialog.directory().path())))
        dialog.reject()

    with_backups(stage).when_modal(QFileDialog, cancel)
    stage.context.restore_asked.emit(stage.drive)
    stage.settle()
    assert choosers == [(QFileDialog.FileMode.ExistingFile, stage.drive)]


@pytest.mark.long
def test_no_dialog_opens_if_its_parent_is_closed_early(stage):
    parent = TaskDialog("Question", "Continue", with_backups(stage).window)
    parent.open()
    banner_of(stage).back_up("user1", parent)
    stage.context.restore_asked.emit(stage.write_file(b"", "records.backup"))
    assert close_early(stage, parent) == []
    assert not stage.dialogs(TaskDialog)
