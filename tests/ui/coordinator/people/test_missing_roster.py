# SPDX-License-Identifier: Apache-2.0
"""Tests for the question at the first login, and the dialog for all public keys."""

from functools import partial

import pytest

from approver_gui.flows.ceremony.model import SignedOut
from approver_gui.flows.people.roster import RosterChanges
from approver_gui.journal import JournalEvent
from approver_gui.keys.team.roster import dump
from approver_gui.tokens.voters import Policy
from approver_gui.ui.coordinator.controller import TEAM
from approver_gui.ui.coordinator.people.keys_dialog import PublicKeysDialog
from approver_gui.ui.coordinator.people.missing_roster import NoRosterDialog
from approver_gui.ui.coordinator.people.people_dialogs import ReviewDialog
from tests.flows.cluster_harness import a_roster
from tests.flows.harness import pem_of
from tests.hsm.approvers import key_of, public_pem
from tests.journeys.window_user import Effort, WindowUser
from tests.ui.base_driver import drop_on
from tests.ui.coordinator.people.first_login import login_asks_for_roster
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long


USERS = ("admin", "officer1", "officer2", "user1", "user2", "user3")


@pytest.fixture
def stage(qtbot, tmp_path):
    stage = CoordinatorStage(qtbot, tmp_path, with_roster=False, knows_clusters=True)
    yield stage
    stage.close()


def choose_first_use(stage):
    assert login_asks_for_roster(stage)
    stage.press(stage.dialog(NoRosterDialog).first_use)
    stage.settle()
    return stage.dialog(PublicKeysDialog)


def add(stage, dialog, *files):
    dialog.take_files(files)
    stage.settle()


def confirm(stage, dialog):
    dialog.compared.click()
    stage.press(dialog.primary)


def keys_of(stage):
    return {user.username: user.key for user in stage.context.roster_file.load().members}


@pytest.mark.parametrize("names", [USERS[4:], USERS])
def test_first_login_takes_six_clicks_for_any_number_of_keys(stage, names):
    files = [stage.write_file(public_pem(name), f"{name}.pub") for name in names]
    assert login_asks_for_roster(stage)
    user = WindowUser(stage, effort := Effort(), by_keyboard=False)
    user.click("First use")
    user.click_and_choose("Add files", *files)
    assert not user.front.primary.isEnabled()
    user.click("I compared these fingerprints")
    user.click(f"Add {len(names)} keys")
    assert len(effort.clicks) + 1 <= 6  # A file choice counts as two clicks.
    assert user.front is stage.window
    assert keys_of(stage) == {name: key_of(name).public for name in names}
    assert not login_asks_for_roster(stage)


def test_question_stays_until_keys_have_been_added(stage):
    stage.press(choose_first_use(stage).cancel)
    stage.press(stage.dialog(NoRosterDialog).cancel)
    assert isinstance(stage.context.state, SignedOut)
    assert login_asks_for_roster(stage)


def test_first_use_that_an_earlier_version_recorded_still_counts(stage):
    assert login_asks_for_roster(stage)
    cluster = stage.context.state.known_cluster
    facts = {"cluster": cluster.cluster_id or cluster.id, "used_before": False}
    stage.journal.record(JournalEvent.FIRST_LOGIN_ANSWERED, **facts)
    assert not login_asks_for_roster(stage)


def test_question_is_skipped_if_the_journal_records_a_roster_that_is_now_lost(stage):
    dialog = choose_first_use(stage)
    add(stage, dialog, ("user2.pub", public_pem("user2")))
    confirm(stage, dialog)
    stage.context.roster_file.path.unlink()
    assert login_asks_for_roster(stage)
    assert not stage.dialog(NoRosterDialog).first_use.isVisible()


def test_roster_of_another_cluster_does_not_skip_the_question(stage):
    stage.journal.record(JournalEvent.KEY_CHANGED, cluster="another", user="crypto-user/user2")
    assert login_asks_for_roster(stage)
    assert stage.dialog(NoRosterDialog).first_use.isVisible()


def test_owner_can_be_corrected_and_a_change_needs_a_new_confirmation(stage):
    dialog, user = choose_first_use(stage), WindowUser(stage, Effort(), by_keyboard=False)
    add(stage, dialog, ("user2.pub", public_pem("user3")), ("public.pem", public_pem("user2")))
    user.click("I compared")
    user.read("Choose the user that public.pem belongs to")
    user.select("Owner of public.pem", "user2")
    user.read("There are two keys for user2")
    user.select("Owner of user2.pub", "user3")
    assert not dialog.primary.isEnabled()
    confirm(stage, dialog)
    assert keys_of(stage) == {name: key_of(name).public for name in ("user2", "user3")}


def test_private_key_is_refused_and_a_shared_key_is_a_stop(stage):
    dialog, user = choose_first_use(stage), WindowUser(stage, Effort(), by_keyboard=False)
    shared = [(f"{name}.pub", public_pem("user2")) for name in ("user2", "user3")]
    add(stage, dialog, ("user1.pem", pem_of(key_of("user1"))), *shared)
    assert "user1.pem" in visible_text(dialog.refused)
    assert "private key" in visible_text(dialog.refused)
    assert "belongs to crypto-user/user3" in visible_text(dialog.refused)
    assert not dialog.primary.isEnabled()
    user.click("Remove user3.pub")
    assert "belongs to" not in user.text
    confirm(stage, dialog)
    assert keys_of(stage) == {"user2": key_of("user2").public}


def test_dropped_key_replaces_another_only_after_the_name_is_typed(logged_in_ui):
    logged_in_ui.do(
        partial(
            RosterChanges(logged_in_ui.roster_store).set_policy, Policy(requires_sheet=True)
        )
    )
    logged_in_ui.select_page(TEAM)
    assert drop_on(
        logged_in_ui.controller.team,
        logged_in_ui.write_file(public_pem("user3"), "user3.pub"),
    )
    logged_in_ui.settle()
    dialog = logged_in_ui.dialog(PublicKeysDialog)
    assert "user3.pub is already in the roster" in visible_text(dialog)
    assert not dialog.primary.isEnabled()
    add(logged_in_ui, dialog, ("user2.pub", public_pem("new")))
    assert dialog.compared.isHidden()
    assert not dialog.primary.isEnabled()
    dialog.replaced[0].typed.setText("user2")
    logged_in_ui.press(dialog.primary)
    assert keys_of(logged_in_ui)["user2"] == key_of("new").public
    assert logged_in_ui.state.roster.policy == Policy(requires_sheet=True)


def test_keys_are_refused_if_the_roster_changed_during_the_review(logged_in_ui):
    logged_in_ui.context.keys_dropped.emit([("user2.pub", public_pem("new"))])
    logged_in_ui.settle()
    dialog = logged_in_ui.dialog(PublicKeysDialog)
    logged_in_ui.roster_store.save(
        logged_in_ui.roster_store.load().with_key("crypto-user/user3", None)
    )
    dialog.replaced[0].typed.setText("user2")
    logged_in_ui.press(dialog.primary)
    assert "changed in the meantime" in visible_text(dialog.message_bar)
    assert keys_of(logged_in_ui)["user2"] == key_of("user2").public


def test_people_tab_reopens_the_key_dialog_and_imports_a_dropped_roster(stage):
    assert login_asks_for_roster(stage)
    stage.press(stage.dialog(NoRosterDialog).primary)
    user = WindowUser(stage, Effort(), by_keyboard=False)
    stage.select_page(TEAM)
    stage.settle()
    user.click("Add public keys")
    assert "-in PRIVATE_KEY " in stage.dialog(PublicKeysDialog).command.text()
    user.click("Later")
    drop_on(stage.controller.team, stage.write_file(dump(a_roster()), "team.json"))
    stage.settle()
    assert isinstance(user.front, ReviewDialog)
