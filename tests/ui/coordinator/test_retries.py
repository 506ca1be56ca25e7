# SPDX-License-Identifier: Apache-2.0
"""Tests for the coordinator's window after a token or a session has ended."""

from dataclasses import replace

import pytest
from PySide6.QtWidgets import QMessageBox, QPushButton

from approver_gui.flows.ceremony.model import Connected, OutcomeUnknown, SignatureUnverified
from approver_gui.flows.ceremony.page.state import CeremonyPageState, RequestRow
from approver_gui.hsm.requests import ListUsers, Sign
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence
from approver_gui.ui.backup.banner import BackupBanner
from approver_gui.ui.coordinator.ceremony.dialogs import ConfirmExecutionDialog
from approver_gui.ui.coordinator.controller import CEREMONY, EVIDENCE, TEAM
from tests.flows.ceremony.replies import token_rejection
from tests.ui.coordinator.shown_pages import BatchPageDriver, CoordinatorEnv
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long

TEXT = Sentence("text")


def expire(stage):
    stage.pass_time(700)
    stage.do(lambda flow: flow.tick())


def test_superseded_token_is_not_listed_even_after_the_result_is_removed(coordinator_ui):
    env = CoordinatorEnv(coordinator_ui)
    first = env.begin()
    expire(coordinator_ui)
    second = env.ready()
    env.press(env.page.view.main_button)
    env.page.show_ceremony(first.id)
    assert env.page.page_state.chosen == second.id
    assert env.page.ceremony_list.list.count() == 1
    assert not env.page.outcome.again.isVisible()
    env.do(lambda flow: flow.forget(second.id))
    assert env.page.page_state.rows() == {}
    assert env.page.page_state.chosen == ""


def test_rejection_of_a_superseded_token_stays_in_the_row(coordinator_ui):
    env = CoordinatorEnv(coordinator_ui)
    env.add(token_rejection(env.begin().token, "user3"))
    expire(coordinator_ui)
    env.begin()
    assert env.page.ceremony_list.list.count() == 1
    assert "rejected" in env.page.ceremony_list.list.item(0).text()


@pytest.mark.parametrize("stage", [OutcomeUnknown(TEXT, ()), SignatureUnverified(b"", TEXT)])
def test_token_that_may_have_been_used_keeps_its_row(coordinator_ui, stage):
    coordinator_ui.log_in()
    later = coordinator_ui.request()
    earlier = replace(later, id="earlier", stage=stage)
    state = replace(coordinator_ui.state, ceremonies=(earlier, later))
    page_state = CeremonyPageState().after(state, coordinator_ui.clock())
    assert [*page_state.rows()] == [later.id, earlier.id]


@pytest.mark.parametrize("verdict", [None, Verdict.STOP])
def test_expired_token_represents_its_request_unless_that_is_rejected(coordinator_ui, verdict):
    coordinator_ui.log_in()
    token = coordinator_ui.request()
    expire(coordinator_ui)
    request = RequestRow("request", TEXT, TEXT, verdict, token.operation_id)
    page_state = CeremonyPageState(requests=(request,))
    page_state = page_state.after(coordinator_ui.state, coordinator_ui.clock())
    assert (
        [*page_state.rows()]
        == [page_state.selected_row()]
        == [request.id if verdict else token.id]
    )


def test_batch_that_is_started_again_has_one_row(coordinator_ui):
    env = BatchPageDriver(coordinator_ui)
    env.begin_all()
    expire(coordinator_ui)
    env.begin_all()
    assert [*env.page.page_state.rows()] == [env.page.page_state.batches[-1].id]


def test_batch_does_not_retry_a_file_that_was_requested_separately(coordinator_ui):
    env = BatchPageDriver(coordinator_ui)
    tokens = env.begin_all()
    expire(coordinator_ui)
    env.begin(replace(tokens[0].operation))
    env.page.show_ceremony(env.page.page_state.batches[0].id)
    env.press(env.bar.again)
    assert env.statuses[0] == "requested again separately"
    assert len(coordinator_ui.state.live()) == len(tokens)


def test_evidence_keeps_every_token_and_opens_on_the_newest(logged_in_ui):
    first = logged_in_ui.request()
    logged_in_ui.select_page(EVIDENCE)
    logged_in_ui.select_page(CEREMONY)
    expire(logged_in_ui)
    second = logged_in_ui.request()
    logged_in_ui.select_page(EVIDENCE)
    history = logged_in_ui.controller.features.evidence.done
    assert [row.id for row in history.rows.rows] == [second.id, first.id]
    assert history.table.current().id == second.id
    logged_in_ui.select_page(CEREMONY)
    expire(logged_in_ui)
    logged_in_ui.request()
    logged_in_ui.controller.features.show_report(first.id)
    logged_in_ui.settle()
    assert history.table.current().id == first.id


@pytest.mark.parametrize("step", ["refresh", "execute", "other", "without token"])
def test_lost_session_has_one_message_and_one_button_until_the_login(logged_in_ui, step):
    controller = logged_in_ui.controller
    if step != "without token":
        token = logged_in_ui.add_approvals(logged_in_ui.request(), "user2", "user3")
        controller.show_ceremony(token.id)
    logged_in_ui.lose_at(Sign if step == "execute" else ListUsers)
    if step == "refresh":
        controller.team.ask_again()
    elif step == "execute":
        controller.ceremony.view.main_button.click()
    else:
        logged_in_ui.do(lambda flow: flow.session.read_cluster_state())
    logged_in_ui.settle()
    for dialog in logged_in_ui.dialogs(ConfirmExecutionDialog):
        logged_in_ui.press(dialog.primary)
    assert not logged_in_ui.dialogs(QMessageBox)
    for tab in (TEAM, CEREMONY):
        logged_in_ui.select_page(tab)
        assert visible_text(logged_in_ui.window).count("The session has ended") == 1
        buttons = [it for it in logged_in_ui.window.findChildren(QPushButton) if it.isVisible()]
        logins = [it for it in buttons if it.text().startswith(("Log in", "Connect"))]
        assert logins == [controller.lost.again]
    logged_in_ui.harness.faults.clear()
    logged_in_ui.press(controller.lost.again)
    assert isinstance(logged_in_ui.context.state, Connected)
    logged_in_ui.log_in()
    for tab in (TEAM, CEREMONY):
        logged_in_ui.select_page(tab)
        assert "has ended" not in visible_text(logged_in_ui.window)


def test_backup_reminder_waits_until_no_token_is_live(coordinator_ui):
    coordinator_ui.context.has_backups = True
    coordinator_ui.open_window().log_in()
    banner = coordinator_ui.window.findChild(BackupBanner)
    coordinator_ui.context.backup_offered.emit()
    coordinator_ui.bot.waitUntil(banner.isVisible)
    coordinator_ui.request()
    assert not banner.isVisible()
    expire(coordinator_ui)
    assert banner.isVisible()
