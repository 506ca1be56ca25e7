# SPDX-License-Identifier: Apache-2.0
"""Tests for a coordinator whose computer has no roster for a cluster."""

from functools import partial

import pytest
from PySide6.QtCore import Qt

from approver_gui.flows.ceremony.ceremony import SignedOut
from approver_gui.headless import request_command
from approver_gui.headless.execute_command import ExecuteContext
from approver_gui.journal import Act
from approver_gui.keys.roster import dump
from approver_gui.ui.coordinator.people._first_login import FirstLoginDialog
from approver_gui.ui.coordinator.people.no_roster_dialog import NoRosterDialog
from approver_gui.ui.coordinator.people.people_dialogs import ReviewDialog
from tests.flows.cluster_harness import a_roster
from tests.headless.console import run_alone
from tests.ui.coordinator.stage import CoordinatorStage


@pytest.fixture
def stage(qtbot, tmp_path):
    stage = CoordinatorStage(qtbot, tmp_path, with_roster=False, knows_clusters=True)
    yield stage
    stage.close()


def is_asked(stage):
    return bool(stage.dialogs(NoRosterDialog) or stage.dialogs(FirstLoginDialog))


def answer_yes(stage):
    stage.dialog(FirstLoginDialog).yes.click()
    stage.press(stage.dialog(FirstLoginDialog).primary)
    return stage.dialog(NoRosterDialog)


def log_in(stage):
    stage.restart().open_window().log_in()
    return is_asked(stage)


def test_escape_logs_out_and_only_continuing_is_remembered(stage):
    assert log_in(stage)
    stage.bot.keyClick(answer_yes(stage), Qt.Key.Key_Escape)
    stage.settle()
    assert isinstance(stage.context.state, SignedOut)
    stage.journal.record(Act.ROSTER_WAIVED, cluster="another")
    stage.log_in()
    stage.press(answer_yes(stage).primary)
    assert not is_asked(stage)
    assert stage.state.who.username == "user1"
    assert not log_in(stage)


def test_dialog_stays_until_a_roster_is_imported(stage):
    stage.context.has_backups = True
    stage.open_window().log_in()
    dialog = answer_yes(stage)
    assert dialog.restore.isVisible()
    stage.choose(stage.lay(b"{", "damaged.json"))
    stage.press(dialog.load)
    assert dialog.trouble.isVisible()
    for is_confirmed in (False, True):
        assert is_asked(stage)
        stage.choose(stage.lay(dump(a_roster()), "roster.json"))
        stage.press(dialog.load)
        review = stage.dialog(ReviewDialog)
        for key in review.keys.values():
            key.ticked.setChecked(True)
        stage.press(review.primary if is_confirmed else review.cancel)
    assert not is_asked(stage)
    assert not log_in(stage)
    assert "roster_waived" not in stage.acts()


def test_command_warns_unless_a_roster_is_given_or_was_waived(stage):
    def create(*options):
        meeting, cluster = stage.context.meeting, stage.backstage
        meeting.approach(stage.a_connection())
        roster = stage.places.roster_file
        context = ExecuteContext(
            cluster._connect, meeting.journal, stage.clock, roster, meeting=meeting
        )
        ended = run_alone(
            partial(request_command.create, context=context),
            *("request", "create", "--connect", "embedded:x", "--as", "user1", "--json"),
            *("--role", "crypto-user", "--sign", stage.lay(b"x", "a.txt")),
            *("--key", "release-key", "--out", stage.folder / "out", *options),
            typed=lambda _prompt: "word of user1",
        )
        assert ended.code == 0
        return ["no roster" in text for text in (ended.err, *ended.json["warnings"])]

    assert create() == [True, True]
    assert create("--roster", stage.lay(dump(a_roster()), "given.json")) == [False]
    assert log_in(stage)
    stage.press(answer_yes(stage).primary)
    assert create() == [False]
