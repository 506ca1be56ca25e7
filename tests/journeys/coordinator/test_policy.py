# SPDX-License-Identifier: Apache-2.0
"""Tests that the coordinator cannot change the approval policy without approvals."""

from pathlib import Path
from types import SimpleNamespace

import pytest
from PySide6.QtWidgets import QLineEdit

from approver_gui.flows.ceremony.model import LoggedIn
from approver_gui.hsm.requests import GenerateToken, Sign
from approver_gui.journal import JournalEvent
from approver_gui.keys.team.roster import Roster, parse
from approver_gui.keys.team.signers import signature_of
from approver_gui.text import first_words
from approver_gui.tokens.codec import comparison_digest
from approver_gui.tokens.policy import dump as dump_change
from approver_gui.tokens.policy import parse as parse_change
from approver_gui.tokens.voters import Policy
from approver_gui.ui.coordinator.controller import TEAM
from approver_gui.ui.coordinator.people.people_dialogs import (
    PolicyApprovalsDialog,
    PolicyDialog,
)
from tests.flows.ceremony.replies import token_rejection
from tests.flows.cluster_harness import a_roster
from tests.hsm.approvers import key_of
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.findings import visible_text
from tests.ui.late_results import close_early


class PolicyStage(CoordinatorStage):
    """A coordinator's window on the Team tab, with cluster recognition enabled."""

    def __init__(self, qtbot, folder: Path) -> None:
        super().__init__(qtbot, folder, with_roster=False, knows_clusters=True)

    @property
    def page(self):
        return self.controller.team

    @property
    def roster_file(self) -> Path:
        return self.context.roster_file.path

    @property
    def stored_roster(self) -> Roster:
        return parse(self.roster_file.read_bytes())

    def trust(self, roster: Roster) -> None:
        """Save a roster's keys for the connected cluster."""

        def step(flow):
            roster_file = self.context.roster_file
            roster_file.load()
            roster_file.save(roster, [member.user_id for member in roster.members])
            return flow.reload_roster()

        self.context.do(step)
        self.settle()
        self.page.read()
        self.settle()

    def require_sheets(self) -> None:
        """Save a first policy that requires sheets.

        No approvals are needed because there is no earlier policy.
        """
        self.page.policy_panel.change.click()
        asked = self.dialog(PolicyDialog)
        assert asked.primary.text() == "Save policy"
        asked.sheet.setChecked(True)
        asked.primary.click()
        self.settle()

    def request_relaxation(self, name: str = "loosen.json") -> Path:
        """Write a policy change that stops requiring sheets, and return its path."""
        self.page.policy_panel.change.click()
        asked = self.dialog(PolicyDialog)
        assert "A change needs 2 approvals" in visible_text(asked)
        asked.sheet.setChecked(False)
        asked.reason.setText("openssl")
        self.choose(self.drive / name)
        asked.primary.click()
        self.settle()
        return self.drive / name

    def add(self, *paths: Path) -> PolicyApprovalsDialog:
        self.choose(*paths)
        self.page.policy_panel.add.click()
        self.settle()
        return self.dialog(PolicyApprovalsDialog)


@pytest.fixture
def policy_ui(qtbot, tmp_path):
    stage = PolicyStage(qtbot, tmp_path)
    stage.open_window().log_in()
    stage.select_page(TEAM)
    stage.trust(a_roster())
    yield stage
    stage.close()


@pytest.fixture
def signed_by(open_approver, policy_ui):
    """Return a function that approves a policy change in each named user's window."""

    def sign(path: Path, *names: str) -> list[Path]:
        signed_files = []
        for name in names:
            approver_ui = open_approver(name)
            approver_ui.window.open_files([path])
            approver_ui.settle()
            approver_ui.signs_as = name
            signed_files.append(approver_ui.approve("asked by voice").path)
        return signed_files

    return sign


@pytest.mark.long
def test_first_policy_is_saved_as_policy_number_1_without_approvals(policy_ui):
    policy_ui.require_sheets()
    assert policy_ui.stored_roster.policy == Policy(requires_sheet=True)
    assert policy_ui.stored_roster.policy_number == 1
    assert "Policy number 1. Any change needs 2 approvals." in visible_text(
        policy_ui.page.policy_panel
    )
    assert {"rules_seen", "rules_changed"} <= {
        entry.event for entry in policy_ui.context.journal.find()
    }


@pytest.mark.long
def test_policy_dialog_says_whom_the_minimum_binds(policy_ui):
    policy_ui.page.policy_panel.change.click()
    assert "every key, and to the admins' approvals" in visible_text(
        policy_ui.dialog(PolicyDialog)
    )


@pytest.mark.long
def test_comparison_words_are_shown_until_the_change_is_adopted(policy_ui, signed_by):
    policy_ui.require_sheets()
    panel = policy_ui.page.policy_panel
    assert "Comparison words" not in visible_text(panel)
    path = policy_ui.request_relaxation()
    words = first_words(comparison_digest(parse_change(path.read_bytes())))
    assert f"Comparison words for {path.name}: {words}" in visible_text(panel)

    dialog = policy_ui.add(*signed_by(path, "user2", "user3"))
    assert all(word in visible_text(dialog) for word in words.split())
    dialog.primary.click()
    policy_ui.settle()
    assert "Comparison words" not in visible_text(panel)


@pytest.mark.long
def test_relaxing_policy_needs_both_approvals(policy_ui, signed_by):
    policy_ui.require_sheets()
    first, second = signed_by(policy_ui.request_relaxation(), "user2", "user3")
    assert policy_ui.stored_roster.policy_number == 1
    dialog = policy_ui.add(first)
    assert "1 of 2 approvals counted." in visible_text(dialog)
    assert not dialog.primary.isEnabled()
    policy_ui.choose(second)
    dialog.more.click()
    policy_ui.settle()
    assert "2 of 2 approvals counted." in visible_text(dialog)
    dialog.primary.click()
    policy_ui.settle()
    assert policy_ui.stored_roster.policy == Policy()
    assert policy_ui.stored_roster.policy_number == 2
    assert "No additional policy" in visible_text(policy_ui.page.policy_panel)


@pytest.mark.long
def test_rejection_that_arrives_while_the_dialog_is_open_needs_a_reason(policy_ui):
    policy_ui.require_sheets()
    path = policy_ui.request_relaxation()
    token, signed = parse_change(path.read_bytes()), path.with_name("signed.json")
    signatures = (signature_of(key_of(name), token) for name in ("user2", "user3"))
    signed.write_bytes(dump_change(token.signed(*signatures)))
    dialog = policy_ui.add(signed)
    name, data = token_rejection(SimpleNamespace(approval_data=token.body))
    path.with_name(name).write_bytes(data)
    policy_ui.press(dialog.primary)
    assert "user1 rejected this operation" in visible_text(dialog)
    assert (policy_ui.stored_roster.policy_number, dialog.primary.isEnabled()) == (1, False)
    dialog.findChild(QLineEdit).setText("Agreed by telephone")
    policy_ui.press(dialog.primary)
    (*_earlier, changed) = policy_ui.journal.find(JournalEvent.RULES_CHANGED)
    assert changed.text("override_reason") == "Agreed by telephone"


@pytest.mark.long
def test_rolled_back_policy_is_refused_and_nothing_is_executed(policy_ui):
    old = policy_ui.roster_file.read_bytes()
    policy_ui.require_sheets()
    strict = policy_ui.roster_file.read_bytes()
    policy_ui.roster_file.write_bytes(old)
    policy_ui.page.read()
    policy_ui.settle()
    assert "The roster's approval policy is outdated" in visible_text(
        policy_ui.page.message_bar
    )
    assert "(P7)" in visible_text(policy_ui.page.message_bar)
    failed: list[object] = []
    wanted = policy_ui.a_signing()
    policy_ui.context.do(lambda flow: flow.request(wanted), None, failed.append)
    policy_ui.settle()
    assert "(P7)" in str(failed[0])
    assert policy_ui.harness.asked_for(GenerateToken) == 0
    assert policy_ui.harness.asked_for(Sign) == 0
    policy_ui.roster_file.write_bytes(strict)
    policy_ui.page.read()
    policy_ui.settle()
    assert not policy_ui.page.message_bar.isVisible()
    assert isinstance(policy_ui.context.state, LoggedIn)


@pytest.mark.long
def test_approvals_dialog_drops_added_files_if_closed_early(policy_ui):
    policy_ui.require_sheets()
    path = policy_ui.request_relaxation()
    dialog = policy_ui.add(path)
    policy_ui.choose(path)
    dialog.more.click()
    assert close_early(policy_ui, dialog) == []
