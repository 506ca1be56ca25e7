# SPDX-License-Identifier: Apache-2.0
"""Each role backs up its records in the window and moves to a new computer."""

import re
from contextlib import closing
from pathlib import Path

import pytest

from approver_gui.flows.approving.flow import TokenOpened
from approver_gui.signing.checks import Verdict
from approver_gui.system import IS_WINDOWS
from tests.flows.approving.operation import write_token
from tests.keys.stand_ins import OTHER_PASSPHRASE, PASSPHRASE, secret
from tests.ui.backup.steps import back_up, greet, restore, user_of, with_backups
from tests.ui.stage import Stage

pytestmark = pytest.mark.long

if not IS_WINDOWS:
    from tests.flows.ceremony.replies import REJECTION_REASON, token_rejection
    from tests.ui.coordinator.shown_pages import CoordinatorEnv
    from tests.ui.coordinator.stage import CoordinatorStage


def open_token(stage: Stage, folder: Path) -> dict[str, Verdict]:
    """Open a fresh copy of the same token, with no reply next to it."""
    folder.mkdir(parents=True)
    stage.open_files(write_token(folder))
    assert isinstance(stage.page.state, TokenOpened)
    return {finding.check_id: finding.verdict for finding in stage.page.state.findings}


def restarted(old: Stage, folder: Path) -> Stage:
    folder.mkdir()
    new = Stage(old.bot, folder, home=old.places)
    new.keyring = old.keyring
    greet(old.window, with_backups(new).window)
    return new


def rejected_and_closed(stage: Stage) -> Verdict:
    """Reject a token and close the window. Return the verdict that the rejection causes."""
    before = open_token(stage, stage.folder / "first/request")
    stage.reject()
    after = open_token(stage, stage.folder / "second/request")
    assert after["T15"] != before.get("T15")
    stage.clock.move(seconds=1)
    stage.window.close()
    return after["T15"]


@pytest.mark.parametrize("is_key_chosen", [False, True])
def test_approver_moves_key_and_rejection_with_one_code(stage, bare_elsewhere, is_key_chosen):
    user, folder = user_of(with_backups(stage)), stage.drive / "backups"
    stage.select_page(1)
    user.click(r"Back up\.\.\.")
    code = back_up(user, folder)
    user.read("Key user1 backed up")
    user.read("Backed up 2026-03-14")
    verdict = rejected_and_closed(stage)

    user = user_of(with_backups(bare_elsewhere))
    if is_key_chosen:
        user.click("Use a key I already have")
        user.click_and_choose("PEM file or backup", folder / "user1.key-backup.json")
    else:
        user.click_and_choose("Restore a backup", folder)
    user.type("Passphrase for key user1", OTHER_PASSPHRASE)
    restore(user, code)
    user.read("but not key user1")
    assert not bare_elsewhere.places.journal_file.exists()
    user.type("Passphrase for key user1", PASSPHRASE)
    user.click("Restore$")
    with closing(restarted(bare_elsewhere, stage.folder / "restarted")) as new:
        user = user_of(new)
        user.read("Key user1 is restored too")
        user.click("Done")
        assert (
            new.store.key_info("user1").fingerprint == stage.store.key_info("user1").fingerprint
        )
        assert open_token(new, stage.folder / "third/request")["T15"] == verdict
        assert new.context.manager.missing_records() is None


@pytest.mark.parametrize("is_key_first", [False, True])
def test_key_backup_with_its_own_code_is_restored_too(stage, bare_elsewhere, is_key_first):
    user, key = user_of(with_backups(stage)), stage.drive / "user1.key-backup.json"
    key_code = stage.context.manager.back_up("user1", secret(), key).reveal().decode()
    user.choose_from_menu("Back up")
    user.click("Include key")
    code = back_up(user, stage.drive)
    verdict = rejected_and_closed(stage)

    def restore_key() -> None:
        user.type("Passphrase when", PASSPHRASE)
        user.type("Recovery code", key_code)
        user.click("Restore key")
        user.read("Key user1 restored from backup")

    user = user_of(with_backups(bare_elsewhere))
    user.click_and_choose("Restore a backup", stage.drive)
    if is_key_first:
        user.click_and_choose("Restore only a key", key)
        restore_key()
        user.read("does not have your earlier rejections")
        user.click_and_choose("Restore records", stage.drive)
    else:
        user.click("Include key")
    restore(user, key_code)
    user.read("belongs to another backup")
    restore(user, code)
    with closing(restarted(bare_elsewhere, stage.folder / "restarted")) as new:
        user = user_of(new)
        user.read("The backup was made on 2026-03-14")
        assert "are missing" in user.text
        assert "Use these records on only one computer" in user.text
        if is_key_first:
            user.click("Done")
        else:
            user.click_and_choose("Restore my key", key)
            restore_key()
            assert "does not have your" not in user.text
        assert open_token(new, stage.folder / "third/request")["T15"] == verdict


@pytest.fixture
def bare_elsewhere(qtbot, tmp_path):
    (tmp_path / "new").mkdir()
    with closing(Stage(qtbot, tmp_path / "new")) as computer:
        yield computer


@pytest.mark.linux_only("the coordinator requires Linux")
def test_coordinator_s_roster_and_rejection_survive_the_move(qtbot, tmp_path):
    for name in ("old", "new"):
        (tmp_path / name).mkdir()
    with closing(CoordinatorStage(qtbot, tmp_path / "old")) as old:
        old.context.has_backups = True
        pages = CoordinatorEnv(old)
        first = pages.begin()
        pages.add(token_rejection(first.token))
        pages.do(lambda flow: flow.forget(first.id))
        user = user_of(old.open_window())
        user.choose_from_menu("Back up records")
        code = back_up(user, tmp_path / "records")

    with closing(CoordinatorStage(qtbot, tmp_path / "new", with_roster=False)) as new:
        new.context.has_backups = True
        user = user_of(new.open_window())
        user.click_and_choose(r"Restore\.\.\.", max((tmp_path / "records").iterdir()))
        restore(user, code)
        assert not new.window.isVisible()
        greeting = new.window.after_restart
        new.restart().context.has_backups = True
        greeting(new.open_window().window)
        user.read("Confirm with the approvers")
        user.click("Later")
        pages = CoordinatorEnv(new)
        pages.begin()
        assert re.fullmatch(
            f"user1.*: Rejected. {REJECTION_REASON}",
            pages.page.view.approver_statuses.cards[0].accessibleName(),
        )
