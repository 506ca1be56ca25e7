# SPDX-License-Identifier: Apache-2.0
"""Tests for repairing a missing, outdated or forked roster in the window."""

from dataclasses import replace

import pytest
from PySide6.QtWidgets import QCheckBox

from approver_gui.errors import ApproverError
from approver_gui.features.setup.ui.people_changes import PeopleChanges
from approver_gui.features.setup.ui.people_form import PeopleChangeDialog
from approver_gui.flows.cluster.cluster_identity import cluster_of
from approver_gui.journal import JournalEvent
from approver_gui.keys.team.roster import RosterUser, dump, present_terms, terms_of
from approver_gui.signing.messages import say
from approver_gui.tokens.policy import change_of, parse
from approver_gui.tokens.voters import Policy
from approver_gui.ui.controls.dialogs import TaskDialog
from approver_gui.ui.coordinator.people.missing_roster import NoRosterDialog
from approver_gui.ui.coordinator.people.people_dialogs import PolicyDialog
from approver_gui.ui.coordinator.people.roster_repair import RosterRepairDialog
from approver_gui.ui.coordinator.people.team_page import TeamPage
from approver_gui.ui.coordinator.people.warnings_panel import WarningAnswers
from tests.flows.cluster_harness import a_roster
from tests.flows.people.rosters import EMPTY_POLICY, with_policy_step
from tests.hsm.approvers import key_of
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.findings import visible_text
from tests.ui.late_results import close_early

LEAVER = RosterUser("user9", "crypto-user", key=key_of("new").public)


@pytest.fixture
def stage(qtbot, tmp_path):
    stage = CoordinatorStage(qtbot, tmp_path, knows_clusters=True)
    stage.log_in()
    yield stage
    stage.close()


def with_policy(stage, policy, *more):
    roster = replace(a_roster(), members=(*a_roster().members, *more))
    cluster = cluster_of(stage.state.known_cluster)
    return with_policy_step(roster, EMPTY_POLICY, terms_of(policy, roster), cluster=cluster)


def page_with(stage, roster):
    stage.context.roster_file.load()
    stage.context.roster_file.save(roster, [it.user_id for it in roster.members])
    stage.do(lambda flow: flow.reload_roster())
    return stage.show(TeamPage(stage.context))


def saved_change(stage):
    dialog, path = stage.dialog(RosterRepairDialog), stage.folder / "change.json"
    stage.choose(path)
    stage.press(dialog.primary)
    return change_of(parse(path.read_bytes()))


@pytest.mark.long
def test_importing_a_forked_roster_offers_to_join_the_policies(stage):
    page = page_with(stage, with_policy(stage, Policy(needed=3)))
    theirs = with_policy(stage, Policy(needed=2))
    stage.choose(stage.write_file(dump(theirs), "theirs.json"))
    stage.press(page.load)
    assert "LOOSEN" in visible_text(stage.dialog(RosterRepairDialog))
    assert saved_change(stage).after == present_terms(theirs)
    assert stage.context.roster_file.load().policy == Policy(needed=3)


@pytest.mark.long
def test_policy_change_offers_to_omit_a_deleted_user(stage):
    page = page_with(stage, with_policy(stage, Policy(needed=2), LEAVER))
    stage.press(page.policy_panel.change)
    stage.choose(stage.folder / "first.json")
    stage.press(stage.dialog(PolicyDialog).primary)
    assert "names user9" in visible_text(stage.dialog(RosterRepairDialog))
    assert "user9" not in {it.username for it in saved_change(stage).after.people}


def test_change_of_people_must_also_remove_a_deleted_user(stage):
    page = page_with(stage, with_policy(stage, Policy(needed=2), LEAVER))
    PeopleChanges(page)
    stage.press(page.add)
    dialog = stage.dialog(PeopleChangeDialog)
    dialog.name.setText("user5")
    assert "Import a newer roster" in dialog.missing_input()
    dialog.removes_deleted.setChecked(True)
    stage.settle()
    assert [it.username for it in dialog.entered_values()[0].leaving] == ["user9"]
    dialog.reject()


@pytest.mark.long
def test_login_asks_for_a_roster_whose_policy_the_journal_records(stage):
    page_with(stage, with_policy(stage, Policy(needed=2)))
    stage.context.roster_file.path.unlink()
    stage.restart().open_window().log_in()
    assert stage.dialogs(NoRosterDialog)


@pytest.mark.long
def test_key_in_doubt_is_shown_until_it_is_confirmed(stage):
    member = a_roster().members[0]
    key = member.key.fingerprint().hex()
    stage.context.recognition.journal.record(
        JournalEvent.REGISTRATION_DOUBTED, user=member.user_id, fingerprint=key
    )
    page = page_with(stage, a_roster())
    assert f"able to approve as {member.username}" in visible_text(page.warnings)
    stage.press(page.findChild(WarningAnswers).confirm)
    assert not page.warnings.isVisible()


def test_recording_that_a_person_stays_ends_only_their_warning(stage):
    accounts = ("left admin/bob  crypto-user/user2", "left admin/eve  crypto-user/user3")
    stage.context.recognition.journal.record(
        JournalEvent.PEOPLE_CHANGE_STARTED, accounts=accounts
    )
    stage.context.recognition.journal.record(
        JournalEvent.PEOPLE_CHANGE_ENDED, outcome="finished"
    )
    page = page_with(stage, a_roster())
    for name in ("bob", "eve"):
        assert name in visible_text(page.warnings)
        stage.press(page.findChild(WarningAnswers).stays)
        dialog = stage.dialog(TaskDialog)
        assert not dialog.primary.isEnabled()
        dialog.findChildren(QCheckBox)[0].setChecked(True)
        stage.press(dialog.primary)
        assert name not in visible_text(page.warnings)
    assert not page.warnings.isVisible()


def test_repair_dialog_drops_its_preview_if_closed_early(stage):
    page = page_with(stage, with_policy(stage, Policy(needed=2), LEAVER))
    error = ApproverError(say("Title"), say("Detail"), say("Hint"))

    def draft(*_arguments):
        raise error

    dialog = RosterRepairDialog(stage.context, error, draft, page.status_changed.emit, page)
    dialog.open()
    assert close_early(stage, dialog) == []
