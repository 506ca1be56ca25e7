# SPDX-License-Identifier: Apache-2.0
"""Tests for the coordinator's window.

They cover status pills, menus, notices, navigation and closing.
"""

import pytest
from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QAction
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QMessageBox

from approver_gui.features.ui.coordinator_features import CoordinatorFeatures
from approver_gui.flows.ceremony.model import SignedOut
from approver_gui.flows.cluster.cluster_connection import Local
from approver_gui.hsm.requests import DeleteTokens, ListUsers
from approver_gui.text import say
from approver_gui.ui.coordinator.ceremony.late_banner import LateRejectionBanner
from approver_gui.ui.coordinator.ceremony.texts import time_of_day
from approver_gui.ui.coordinator.cluster.cluster_details import DeleteTokensDialog
from approver_gui.ui.coordinator.context import POLL_MS
from approver_gui.ui.coordinator.controller import (
    CEREMONY,
    EVIDENCE,
    TEAM,
    CoordinatorController,
)
from approver_gui.ui.coordinator.window import CoordinatorWindow, EndSessionDialog
from approver_gui.ui.help.window import AboutDialog, HelpWindow
from approver_gui.ui.shell.settings_dialog import SettingsDialog
from tests.ui.base_driver import actions_of
from tests.ui.coordinator.stage import CoordinatorStage, ShownWindows
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long


def menu_action(stage: CoordinatorStage, label: str) -> QAction:
    actions = actions_of(stage.window)
    return next(action for action in actions if action.text().replace("&", "") == label)


def lose(stage: CoordinatorStage) -> None:
    """Simulate the loss of the session during a request to the cluster."""
    stage.lose_at(ListUsers)
    stage.controller.team.ask_again()
    stage.settle()


def test_only_main_window_is_ever_shown_as_top_level(coordinator_ui):
    app, shown = coordinator_ui.application(), ShownWindows()
    app.installEventFilter(shown)
    try:
        coordinator_ui.open_window()
        for page in range(coordinator_ui.window.tabs.count()):
            coordinator_ui.select_page(page)
        coordinator_ui.log_in()
        for page in range(coordinator_ui.window.tabs.count()):
            coordinator_ui.select_page(page)
        coordinator_ui.preload()
        coordinator_ui.request()
    finally:
        app.removeEventFilter(shown)
    assert shown.seen == [coordinator_ui.window]


def test_preloading_keeps_the_notice_of_an_unfinished_change_until_people_are_shown(opened):
    controller = opened.controller
    controller.features.unfinished.show_or_hide("Unfinished change")
    opened.preload()
    assert controller.features.unfinished.isVisible()
    opened.select_page(TEAM)
    assert not controller.features.unfinished.isVisible()


def test_preloading_starts_the_watch_for_late_rejections(opened):
    opened.preload()
    (banner,) = opened.window.findChildren(LateRejectionBanner)
    assert POLL_MS in [it.interval() for it in banner.findChildren(QTimer) if it.isActive()]


def test_tab_reaches_a_form_that_was_added_later_before_the_reason(opened):
    page = opened.controller.operation
    chain = [page.kind]
    while chain[-1] is not page.panel.reason:
        chain.append(chain[-1].nextInFocusChain())
    assert page.share.key in chain


def test_evidence_page_stays_hidden_until_its_tab_is_selected(opened):
    opened.window.hide()
    evidence = opened.controller.features.evidence
    opened.window.show()
    assert not evidence.isVisible()
    opened.select_page(EVIDENCE)
    assert evidence.isVisible()
    for count, label in ((2, "Evidence (2 unresolved)"), (0, "Evidence")):
        evidence.questions_found.emit(count)
        assert opened.window.tabs.tabText(EVIDENCE) == label
    opened.controller.team.status_changed.emit("Written to /media/\u202e<b>x</b>")
    assert opened.window.statusBar().currentMessage() == "Written to /media/\\u{202e}<b>x</b>"


def test_login_opens_the_operation_page_and_updates_the_status_pills(opened):
    window, controller = opened.window, opened.controller
    assert controller.welcome.isVisible()
    assert not menu_action(opened, "New operation...").isEnabled()
    assert window.cluster.accessibleName() == "no session"
    assert window.who.accessibleName() == "not logged in"
    opened.log_in()
    assert controller.operation.isVisible()
    assert menu_action(opened, "New operation...").isEnabled()
    assert window.cluster.text().strip() == "embedded cluster (for rehearsals, not an HSM)"
    assert window.who.accessibleName() == "user1 \u00b7 crypto-user"


def test_clicking_a_status_pill_opens_the_related_page_or_dialog(opened):
    opened.controller.connecting.connect_to(Local(cluster_id="cluster-abc234"))
    opened.settle()
    assert opened.window.cluster.accessibleName() == "cluster cluster-abc234"
    assert "rehearsal" not in opened.window.cluster.toolTip()
    opened.window.cluster.click()
    assert opened.window.tabs.currentIndex() == TEAM
    opened.window.who.click()
    assert opened.controller.connecting.isVisible()
    opened.log_in()
    opened.window.who.click()
    dialog = opened.dialog(EndSessionDialog)
    assert "There are no valid tokens, so nothing will be lost." in visible_text(dialog)
    opened.press(dialog.primary)
    assert isinstance(opened.context.state, SignedOut)
    assert opened.event_names()[-1] == "logged_out"
    assert not opened.controller.lost.isVisible()  # the user ended the session


def test_page_signals_navigate_to_other_pages(logged_in_ui):
    controller, tabs = logged_in_ui.controller, logged_in_ui.window.tabs
    ceremony = logged_in_ui.request()
    logged_in_ui.select_page(TEAM)
    controller.operation.begun.emit(ceremony.id)
    assert tabs.currentIndex() == CEREMONY
    assert controller.ceremony.isVisible()
    controller.ceremony.operation_asked.emit()
    assert controller.operation.isVisible()
    controller.operation.left.emit()
    assert controller.ceremony.isVisible()
    controller.ceremony.ending.report_asked.emit(ceremony.id)
    logged_in_ui.settle()
    assert tabs.currentIndex() == EVIDENCE
    logged_in_ui.do(lambda flow: flow.session.close())
    controller.new_operation()
    assert controller.connecting.isVisible()


def test_menu_items_open_their_dialogs_and_have_unique_shortcuts(opened):
    menu_action(opened, "Settings...").trigger()
    settings = opened.dialog(SettingsDialog)
    assert not settings.idle.isVisible()  # only this window's settings are shown
    settings.close()
    for label, kind in (
        ("Rehearsal guide", HelpWindow),
        ("Root CA guide", HelpWindow),
        ("Transaction guide", HelpWindow),
        ("Checks explained", HelpWindow),
        ("About", AboutDialog),
    ):
        menu_action(opened, label).trigger()
        opened.dialog(kind).close()
        opened.settle()
    menu_action(opened, "Guide").trigger()
    window = opened.dialog(HelpWindow)
    assert window.section.location.guide == "coordinator"
    window.close()
    opened.activate()
    for page in range(4):
        key = getattr(Qt.Key, f"Key_{page + 1}")
        QTest.keyClick(opened.window, key, Qt.KeyboardModifier.ControlModifier)
        assert opened.window.pages.currentIndex() == opened.window.tabs.currentIndex() == page
    used = [action.shortcut().toString() for action in actions_of(opened.window)]
    used = [key for key in used if key]
    assert len(used) == len(set(used)) >= 9
    menu_action(opened, "Quit").trigger()
    assert not opened.window.isVisible()


@pytest.mark.usefixtures("german")
def test_menu_mnemonics_are_unique_in_german(opened):
    for menu in opened.window.menus:
        letters = [
            text[text.index("&") + 1].lower()
            for text in (action.text() for action in menu.actions())
            if "&" in text
        ]
        assert len(letters) == len(set(letters)), letters


def test_transcript_can_be_saved_after_disconnecting(opened):
    assert not menu_action(opened, "Save the transcript...").isEnabled()
    opened.connect()
    QTest.keyClick(opened.window, Qt.Key.Key_F5)
    opened.settle()
    assert opened.harness.asked_for(ListUsers) == 2
    menu_action(opened, "Disconnect...").trigger()
    opened.settle()
    assert isinstance(opened.context.state, SignedOut)
    path = opened.drive / "transcript.txt"
    for chosen in ((), (path,)):
        opened.choose(*chosen)
        menu_action(opened, "Save the transcript...").trigger()
        opened.settle()
    assert path.read_text().endswith("\nuser list\n")
    assert str(path) in opened.window.statusBar().currentMessage()


def test_lost_session_notice_is_shown_on_every_page_until_handled(logged_in_ui):
    controller = logged_in_ui.controller
    logged_in_ui.request()
    logged_in_ui.select_page(TEAM)
    lose(logged_in_ui)
    assert controller.lost.isVisible()
    assert "The session has ended" in visible_text(controller.lost)
    assert "Tokens that are no longer valid: 1." in visible_text(controller.lost)
    assert logged_in_ui.window.cluster.accessibleName() == "no session"
    logged_in_ui.select_page(CEREMONY)
    assert controller.ceremony.isVisible()  # the ended ceremony stays visible
    logged_in_ui.harness.faults.clear()
    logged_in_ui.press(controller.lost.again)
    logged_in_ui.log_in()
    assert controller.ceremony.isVisible()
    assert not controller.lost.isVisible()
    lose(logged_in_ui)
    assert "Tokens that are no longer valid" not in visible_text(controller.lost)
    logged_in_ui.lose_at(ListUsers)
    logged_in_ui.press(controller.lost.again)  # The connection fails again.
    assert controller.connecting.message_bar.isVisible()
    assert not controller.lost.isVisible()
    assert controller.connecting.isVisible()
    logged_in_ui.harness.faults.clear()
    logged_in_ui.log_in()
    logged_in_ui.request()
    lose(logged_in_ui)
    assert controller.lost.isVisible()
    # earlier ones are not counted
    assert "Tokens that are no longer valid: 1." in visible_text(controller.lost)


def test_unhandled_errors_are_shown_and_window_keeps_running(opened):
    opened.context.worker.run(lambda: 1 // 0, lambda _value: None, lambda _error: None)
    box = opened.dialog(QMessageBox)
    assert "ZeroDivisionError" in box.detailedText()
    box.close()
    opened.clear_crashes()
    opened.journal.fails_at = ("session_asked",)
    opened.context.connection = opened.a_connection()
    opened.context.do(lambda flow: flow.session.open_session())
    box = opened.dialog(QMessageBox)
    assert box.text() == "The journal is full"
    box.close()


def test_unreadable_settings_are_reported_once(coordinator_ui):
    window, error = CoordinatorWindow(), say("It is not a JSON object.")
    CoordinatorController(window, coordinator_ui.context, CoordinatorFeatures(), problem=error)
    box = coordinator_ui.dialog(QMessageBox)
    assert "It is not a JSON object." in box.informativeText()
    box.close()
    window.close()
    window.deleteLater()


def hang(stage: CoordinatorStage) -> None:
    stage.hold(ListUsers)
    stage.controller.team.ask_again()
    assert stage.reached.wait(60)
    stage.bot.waitUntil(lambda: stage.controller.waiting.notice is not None, timeout=10_000)


def test_hanging_request_can_be_aborted_after_confirmation(logged_in_ui):
    logged_in_ui.request()
    hang(logged_in_ui)
    notice = logged_in_ui.controller.waiting.notice
    command, since = logged_in_ui.context.asked
    assert command == "user list"
    assert visible_text(notice).startswith(
        f"Waiting for the cluster since {time_of_day(since)}"
    )
    assert "user list" in visible_text(notice)
    notice.ask.click()
    assert "invalidates its tokens" in visible_text(notice)
    notice.stay.click()
    assert not notice.really.isVisible()
    notice.ask.click()
    logged_in_ui.press(notice.really)
    assert isinstance(logged_in_ui.context.state, SignedOut)
    assert logged_in_ui.controller.lost.isVisible()
    logged_in_ui.bot.waitUntil(lambda: logged_in_ui.controller.waiting.notice is None)


def test_waiting_notice_is_not_shown_if_the_cluster_responds_quickly(logged_in_ui):
    waiting = logged_in_ui.controller.waiting
    logged_in_ui.controller.team.ask_again()
    logged_in_ui.settle()
    logged_in_ui.bot.waitUntil(lambda: not waiting._lingering.isActive())
    assert waiting.notice is None
    assert not waiting._patience.isActive()
    waiting.offer()
    notice = waiting.notice
    waiting._on_waiting(False)
    waiting._on_waiting(True)
    assert waiting.notice is notice  # it stays between two requests
    assert not waiting._lingering.isActive()
    waiting.clear()
    logged_in_ui.window.close()
    assert not logged_in_ui.window.isVisible()
    assert logged_in_ui.sessions[0].is_closed
    assert logged_in_ui.event_names()[-1] == "session_closed"


def test_waiting_notice_works_inside_dialog_and_closes_with_it(opened):
    waiting = opened.controller.waiting
    opened.log_in("admin")
    opened.controller.team.cluster.delete.click()
    dialog = opened.dialog(DeleteTokensDialog)
    waiting.offer()
    with opened.bot.waitSignal(waiting.notice.destroyed):
        dialog.close()
    assert waiting.notice is None
    waiting._on_waiting(True)  # the next request follows immediately
    waiting._on_waiting(False)
    waiting.clear()
    opened.hold(DeleteTokens)
    opened.controller.team.cluster.delete.click()
    dialog = opened.dialog(DeleteTokensDialog)
    dialog.typed.setText("delete")
    dialog.primary.click()
    opened.bot.waitUntil(lambda: waiting.notice is not None, timeout=10_000)
    assert waiting.notice.window() is dialog
    waiting.notice.ask.click()
    opened.press(waiting.notice.really)
    assert dialog.message_bar.isVisible()
    dialog.close()


def test_closing_with_live_token_asks_for_confirmation(logged_in_ui):
    logged_in_ui.request()
    assert not logged_in_ui.window.close()
    dialog = logged_in_ui.dialog(EndSessionDialog)
    assert "Valid tokens that will be lost: 1" in visible_text(dialog)
    dialog.cancel.click()
    assert logged_in_ui.window.isVisible()
    assert logged_in_ui.state.live()
    logged_in_ui.window.close()
    logged_in_ui.dialog(EndSessionDialog).primary.click()
    logged_in_ui.bot.waitUntil(lambda: not logged_in_ui.window.isVisible())
    assert logged_in_ui.event_names()[-2:] == ["session_closed", "token_void"]


def test_closing_during_request_warns_and_does_not_wait(logged_in_ui):
    logged_in_ui.hold(ListUsers)
    logged_in_ui.controller.team.ask_again()
    assert logged_in_ui.reached.wait(60)
    assert not logged_in_ui.window.close()
    dialog = logged_in_ui.dialog(EndSessionDialog)
    assert "The cluster has not responded yet." in visible_text(dialog)
    dialog.primary.click()
    logged_in_ui.bot.waitUntil(lambda: not logged_in_ui.window.isVisible())
    assert logged_in_ui.sessions[0].is_closed
    assert logged_in_ui.event_names()[-1] == "session_lost"


def test_window_closes_immediately_while_connecting(opened):
    opened.hold(ListUsers)
    opened.controller.connecting.connect_to(opened.a_connection())
    assert opened.reached.wait(60)
    opened.window.close()
    assert not opened.window.isVisible()
    assert opened.sessions[0].is_closed
    assert opened.event_names()[-1] == "session_lost"
