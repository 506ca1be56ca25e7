# SPDX-License-Identifier: Apache-2.0
"""Each role backs up its records in the window and moves to a new computer."""

from contextlib import closing
from pathlib import Path

import pytest

from approver_gui.flows.approving.flow import TokenOpened
from approver_gui.signing.checks import Verdict
from approver_gui.system import IS_WINDOWS
from tests.flows.approving.operation import lay
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.backup.steps import back_up, greet, restore, user_of, with_backups, write_down
from tests.ui.stage import Stage

if not IS_WINDOWS:
    from tests.ui.coordinator.ceremony.test_objections import REASON, rejected
    from tests.ui.coordinator.shown_pages import CoordinatorEnv
    from tests.ui.coordinator.stage import CoordinatorStage


def open_token(stage: Stage, folder: Path) -> dict[str, Verdict]:
    """Open a fresh copy of the same token, with no reply next to it."""
    folder.mkdir(parents=True)
    stage.take(lay(folder))
    assert isinstance(stage.page.state, TokenOpened)
    return {finding.check_id: finding.verdict for finding in stage.page.state.findings}


def restarted(old: Stage, folder: Path) -> Stage:
    folder.mkdir()
    new = Stage(old.bot, folder, home=old.places)
    new.box = old.box
    greet(old.window, with_backups(new).window)
    return new


@pytest.mark.long
@pytest.mark.parametrize("is_key_first", [False, True])
def test_approver_s_rejection_survives_the_move(qtbot, stage, bare_elsewhere, is_key_first):
    user, key = user_of(with_backups(stage)), stage.stick / "user1.key-backup.json"
    stage.turn_to(1)
    user.click_and_choose(r"Back up\.\.\.", key)
    user.type("Passphrase", PASSPHRASE, enter=True)
    key_code = write_down(user)
    user.click("I have written it down")
    user.click("Back up records")
    assert "not the code of a key backup" in user.text
    code = back_up(user, stage.stick / "records")
    before = open_token(stage, stage.folder / "first/request")
    stage.reject()
    after = open_token(stage, stage.folder / "second/request")
    assert after["T15"] != before.get("T15")
    stage.clock.move(seconds=1)
    stage.window.close()
    records = max((stage.stick / "records").iterdir())

    def restore_key() -> None:
        user.type("Passphrase when", PASSPHRASE)
        user.type("Recovery code", key_code)
        user.click("Restore key")
        user.read("Key user1 restored from backup")

    user = user_of(with_backups(bare_elsewhere))
    user.click_and_choose(r"Restore\.\.\.", key if is_key_first else records)
    if is_key_first:
        restore_key()
        user.read("does not have your earlier rejections")
        user.click_and_choose("Restore records", records)
    restore(user, key_code)
    user.read("belongs to another backup")
    restore(user, code)
    with closing(restarted(bare_elsewhere, stage.folder / "restarted")) as new:
        user = user_of(new)
        user.read("The backup was made on 2026-03-14")
        assert "are missing" in user.text
        assert "Stop using the old computer" in user.text
        if is_key_first:
            user.click("Done")
        else:
            user.click_and_choose("Restore my key", key)
            restore_key()
            assert "does not have your" not in user.text
        assert open_token(new, stage.folder / "third/request")["T15"] == after["T15"]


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
        pages.add(rejected(first.token))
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
        assert pages.page.view.headline.text() == f"Rejected by user1: {REASON}"
