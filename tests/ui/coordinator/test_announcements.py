# SPDX-License-Identifier: Apache-2.0
"""Tests for the announcements during a ceremony."""

import pytest

from tests.flows.ceremony.replies import token_rejection
from tests.ui.coordinator.shown_pages import CoordinatorEnv
from tests.ui.fake_screen_reader import Listener, spoken_name


def test_tab_reaches_each_approvers_status_before_the_footer(coordinator_ui):
    env = CoordinatorEnv(coordinator_ui)
    env.add(("a.json", coordinator_ui.signed_by(env.begin(), "user2")))
    widget = env.page.view.headline
    heard = []
    while widget is not env.page.view.main_button:
        heard.append(spoken_name(widget))
        widget = widget.nextInFocusChain()
    assert any(message.startswith("user2. Approved") for message in heard)


@pytest.mark.long
def test_login_moves_the_focus_to_the_heading_of_the_form(logged_in_ui):
    assert spoken_name(logged_in_ui.window.focusWidget()) == "New operation"


def test_approval_rejection_and_expiry_are_announced_once(coordinator_ui, qtbot, monkeypatch):
    env = CoordinatorEnv(coordinator_ui)
    ceremony = env.begin()
    listener = Listener(qtbot, monkeypatch)
    approval = ("a.json", coordinator_ui.signed_by(ceremony, "user2"))
    env.add(approval)
    assert listener.heard() == [
        "Approval received from user2.",
        "1 more approval needed to sign payment-0042.json",
    ]
    env.add(approval)
    assert listener.heard() == []
    env.add(token_rejection(ceremony.token))
    assert listener.heard() == ["Rejected by user1: Account number is wrong, do not sign"]
    for count in (1, 0):
        coordinator_ui.pass_time(601)
        env.page.tick()
        env.settle()
        heard = listener.heard()
        assert ["expired" in message for message in heard] == [True] * count, heard


@pytest.mark.parametrize("is_visible", [True, False])
def test_rejection_gets_a_message_only_if_its_page_is_hidden(coordinator_ui, is_visible):
    env = CoordinatorEnv(coordinator_ui)
    ceremony = env.begin()
    messages = []
    env.page.status_changed.connect(messages.append)
    env.page.setVisible(is_visible)
    env.add(token_rejection(ceremony.token))
    assert any("Rejected by user1" in message for message in messages) is not is_visible
