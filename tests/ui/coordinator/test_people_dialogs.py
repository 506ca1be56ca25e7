# SPDX-License-Identifier: Apache-2.0
"""Tests for the People page's dialogs, including registering and replacing a key."""

import pytest

from approver_gui.hsm.requests import RegisterQuorumKey
from approver_gui.ui.coordinator.people_dialogs import (
    PersonDialog,
    RegisterDialog,
    RemoveKeyDialog,
    RemovePersonDialog,
)
from tests.flows.cluster_harness import a_roster
from tests.hsm.approvers import key_of, public_pem, signed
from tests.ui.coordinator.stage import ShownWindows


@pytest.fixture
def stage(known):
    known.open_window().log_in()
    known.turn_to(2)
    return known


def begin(stage, name: str, password: str = "") -> RegisterDialog:
    page = stage.controller.people
    page.register(next(member for member in page.roster.members if member.username == name))
    dialog = stage.dialog(RegisterDialog)
    dialog.password.setText(password or f"word of {name}")
    stage.press(dialog.primary)
    return dialog


def test_new_key_replaces_the_old_key_only_after_the_key_comparison_is_confirmed(stage):
    dialog = begin(stage, "user2")
    token = dialog.token.asked.token_file
    dialog.token.bring([("signed.json", signed(token, "user3"))])
    assert not dialog.primary.isEnabled()
    for owner in ("user3", "user4"):  # each new key must be compared
        files = [("signed.json", signed(token, owner)), ("key.pem", public_pem(owner))]
        dialog.token.bring(files)
        stage.settle()
        assert not dialog.primary.isEnabled()
        assert dialog.keys.isVisible()
        dialog.keys.typed.setText("user2")
        assert dialog.primary.isEnabled()
    stage.press(dialog.primary)

    kept = {member.username: member.key for member in stage.context.keeper.load().members}
    assert kept["user2"] == key_of("user4").public
    shown = {member.username: member.key for member in stage.controller.people.roster.members}
    assert shown["user2"] == kept["user2"]
    assert kept["user3"] == next(m.key for m in a_roster().members if m.username == "user3")
    ceremony = stage.hand_in(stage.request(), "user2")
    assert not ceremony.tally.votes  # signed with the old key


def test_registration_can_be_retried_after_a_wrong_password_and_then_cancelled(stage):
    dialog = begin(stage, "user3", "another word")
    assert dialog.trouble.isVisible()
    assert dialog.password.hasFocus()
    dialog.password.setText("word of user3")
    stage.press(dialog.primary)
    asked = dialog.token.asked
    stage.press(dialog.cancel)
    assert asked.is_over
    assert stage.backstage.asked_for(RegisterQuorumKey) == 0


def test_each_people_dialog_explains_which_input_is_missing(stage):
    page, shown = stage.controller.people, ShownWindows()
    member = next(
        candidate for candidate in page.roster.members if candidate.username == "user2"
    )
    missing = {
        PersonDialog: (page.name_person, "Enter a name that differs from the current one."),
        RemoveKeyDialog: (page.remove_key, "Type the user name: user2"),
        RemovePersonDialog: (page.retire, "Log in as an admin to delete a user."),
        RegisterDialog: (page.register, "Still missing: Password (typed by the user)"),
    }
    stage.application().installEventFilter(shown)
    try:
        for kind, (open_dialog, message) in missing.items():
            open_dialog(member)
            dialog = stage.dialog(kind)
            assert dialog.primary.toolTip() == message
            assert shown.seen == [dialog]
            shown.seen.clear()
            dialog.cancel.click()
            assert not dialog.isVisible()
    finally:
        stage.application().removeEventFilter(shown)
