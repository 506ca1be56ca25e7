# SPDX-License-Identifier: Apache-2.0
"""Tests that an operation's single row loses no problem, history or action."""

from dataclasses import replace

import pytest
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication, QMessageBox

from approver_gui.flows.ceremony.operations.admin import CreateUserOperation
from approver_gui.hsm.requests import Sign
from approver_gui.hsm.types import Role
from tests.flows.ceremony.replies import REJECTION_REASON, token_rejection
from tests.flows.cluster_harness import fail_after, password_of, unknown_outcome
from tests.ui.coordinator.ceremony.page_steps import expire_token, page_problems, show_request
from tests.ui.coordinator.ceremony.reply_files import acceptance_file
from tests.ui.coordinator.shown_pages import BatchPageDriver
from tests.ui.coordinator.transaction_window import TransactionWindow
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long


@pytest.fixture
def env(coordinator_ui):
    return BatchPageDriver(coordinator_ui)


def renew(env):
    expire_token(env)
    env.press(env.page.outcome.again)


def request_after_review(env, *operations):
    requests = show_request(env, *operations)
    env.add(*(acceptance_file(it, name) for it in requests for name in ("user2", "user3")))
    env.press(env.page.request_view.main_button)
    return env.page.page_state.live


def test_token_that_is_repeated_with_a_review_is_not_offered_again(env):
    name, data = token_rejection(env.begin().token)
    env.add((name, data[:50]))
    expire_token(env)
    (token,) = request_after_review(env)
    env.approve(token)
    env.press(env.page.view.main_button)
    assert [*env.page.page_state.rows()] == [token.id]
    assert "It may be a rejection" in visible_text(env.page.outcome)


def test_stopped_batch_does_not_offer_files_that_were_signed_since(env):
    def stop(_state):
        env.page.execution.batches.stop()

    env.stage.context.state_changed.connect(stop)
    assert len(env.begin_all()) == 1
    env.stage.context.state_changed.disconnect(stop)
    expire_token(env)
    env.begin_all()
    env.approve(*env.page.page_state.live)
    env.press(env.bar.main_button)
    env.page.show_ceremony(env.page.page_state.batches[0].id)
    assert not env.bar.again.isVisible()
    assert len(env.page.page_state.rows()) == 1


def test_unreadable_file_outlasts_a_new_token_until_it_is_read(env):
    _name, data = token_rejection(env.begin().token)
    env.add(("reply.json", data[:50]))
    (problem,) = page_problems(env)
    renew(env)
    assert page_problems(env) == [problem]
    env.add(("reply.json", data[:50]))
    assert page_problems(env) == [problem]
    env.add(("reply.json", data))
    assert page_problems(env) == []
    assert REJECTION_REASON in visible_text(env.page.view)


@pytest.mark.parametrize(
    ("name", "count"),
    [("design.user2.json", 1), ("pay-user2.user1.signed.json", 1), ("a.user2.signed.json", 0)],
)
def test_approval_ends_only_its_own_senders_unreadable_approval(env, name, count):
    token = env.begin()
    env.add((name, b"{"))
    env.approve(token)
    assert len(page_problems(env)) == count


@pytest.mark.parametrize("name", ["reply.json", "Pasted text"])
def test_truncated_rejection_outlasts_the_execution_of_a_batch(env, name):
    tokens = env.begin_all()
    env.add((name, token_rejection(tokens[1].token)[1][:-40]))
    (problem,) = page_problems(env)
    env.approve(*tokens)
    env.press(env.bar.main_button)
    assert page_problems(env) == [problem]


def test_possible_rejection_is_not_folded_below_other_problems(env):
    name, data = token_rejection(env.begin().token)
    env.add(*((f"{number}.json", b"{") for number in range(4)), (name, data[:50]))
    assert "It may be a rejection" in visible_text(env.page.view)


def test_rejection_after_a_reviewed_token_expired_is_on_its_page(env):
    (token,) = request_after_review(env)
    expire_token(env)
    env.add(token_rejection(token.token))
    assert visible_text(env.page).count(REJECTION_REASON) == 1
    assert env.page.outcome.again.property("role") != "primary"


def test_open_request_warns_if_its_file_was_signed_separately(env):
    (expired,) = request_after_review(env)
    expire_token(env)
    token = env.begin()
    env.approve(token)
    env.press(env.page.view.main_button)
    (request_id,) = env.page.requests.groups
    assert [*env.page.page_state.rows()] == [request_id, token.id]
    buttons = {
        expired.id: env.page.outcome.again,
        request_id: env.page.request_view.main_button,
    }
    for item_id, button in buttons.items():
        env.page.show_ceremony(item_id)
        assert (
            visible_text(env.page).count(f"already executed as operation {token.operation_id}")
            == 1
        )
        assert button.property("role") != "primary"


def test_request_does_not_warn_of_an_execution_before_it_was_created(env):
    env.approve(env.begin())
    env.press(env.page.view.main_button)
    request_after_review(env)
    expire_token(env)
    assert page_problems(env) == []


@pytest.mark.parametrize("is_batch", [False, True])
def test_rejection_after_an_unreviewed_token_expired_is_on_its_page(env, is_batch):
    token = env.begin_all()[1] if is_batch else env.begin()
    again = env.bar.again if is_batch else env.page.outcome.again
    expire_token(env)
    file = token_rejection(token.token)
    env.add(file)
    env.add(file)
    assert visible_text(env.page).count(REJECTION_REASON) == 1
    assert again.property("role") != "primary"
    env.press(again)
    assert len(page_problems(env)) == int(is_batch)  # Otherwise the approver's row shows it.


def test_batch_names_an_unknown_outcome(env):
    env.approve(*env.begin_all())
    env.stage.harness.faults[Sign] = fail_after(unknown_outcome())
    env.press(env.bar.main_button)
    env.stage.log_in()
    assert env.view.headline.text().endswith("outcome unknown: 1")
    file = env.page.page_state.batch_statuses[env.page.page_state.chosen].file_statuses[0]
    assert str(file.message).startswith("outcome unknown, may have been signed")


def test_new_token_is_not_suggested_below_a_rejection(env):
    env.add(token_rejection(env.begin().token))
    expire_token(env)
    assert env.page.outcome.again.isVisible()
    assert env.page.outcome.again.property("role") != "primary"


def test_transaction_with_an_unknown_outcome_offers_no_new_tokens(logged_in_ui):
    window = TransactionWindow(logged_in_ui)
    window.begin()
    window.approve("user2", "user3")
    logged_in_ui.harness.faults[Sign] = fail_after(unknown_outcome())
    window.press(window.view.main_button)
    logged_in_ui.log_in()
    assert "Outcome unknown" in visible_text(window.outcome)
    assert not window.outcome.again.isVisible()


def test_activity_log_keeps_the_events_of_earlier_tokens(env):
    env.ready()
    before = env.happened
    renew(env)
    renew(env)
    assert env.happened[-len(before) :] == before
    assert env.happened.count(before[0]) == 1


@pytest.mark.parametrize("count", [1, 2])
def test_request_can_be_withdrawn_after_its_token_expires(env, count):
    def confirm():
        box = QApplication.activeModalWidget()
        assert isinstance(box, QMessageBox)
        text = f"{box.text()} {box.informativeText()}"
        next(it for it in box.buttons() if it.text() == "Withdraw").click()
        assert "will not be executed" in text

    first = env.stage.a_signing()
    second = replace(first, payload=replace(first.payload, name="other.json"))
    request_after_review(env, *(first, second)[:count])
    expire_token(env)
    view = env.page.outcome if count == 1 else env.view
    (action,) = (it for it in view.more.menu.actions() if it.text().startswith("Withdraw"))
    assert action.isVisible()
    again = env.page.outcome.again if count == 1 else env.bar.again
    assert again.isVisible()
    QTimer.singleShot(0, confirm)
    env.press(action)
    assert env.page.requests.groups == {}
    assert not action.isVisible()
    assert not again.isVisible()


def test_result_says_that_a_new_user_has_to_register_a_key(coordinator_ui):
    coordinator_ui.open_window().log_in("admin")
    operation = CreateUserOperation("carol", Role.CRYPTO_USER, password_of("carol"))
    coordinator_ui.do(lambda flow: flow.run(operation))
    coordinator_ui.controller.show_ceremonies()
    assert visible_text(coordinator_ui.window).count("carol still has to register a key") == 1
