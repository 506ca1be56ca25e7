# SPDX-License-Identifier: Apache-2.0
"""Takes an operation's page through its stages, and reads its status."""

from approver_gui.flows.ceremony.page.status import NextAction
from approver_gui.ui.coordinator.ceremony.dialogs import ConfirmExecutionDialog


def show_request(window, *operations):
    """Create and show the request for these operations, by default for signing a file."""
    context, wanted = window.stage.context, operations or (window.stage.a_signing(),)
    errors = []
    window.stage.do(
        lambda flow: context.reviews.create(flow, wanted),
        window.page.review.select_created,
        errors.append,
    )
    assert errors == []
    window.settle()
    return window.page.requests.groups[window.page.page_state.chosen].requests


def open_confirmation(window, button):
    """Click a button, and return the dialog that asks whether to execute."""
    button.click()
    window.settle()
    return window.stage.dialog(ConfirmExecutionDialog)


def current_status(window):
    return window.page.collecting.status()


def page_problems(window):
    return [str(problem.message) for problem in current_status(window).problems]


def expire_token(window):
    window.stage.pass_time(660)
    window.page.tick()
    window.settle()


def renew_token(table):
    expire_token(table)
    assert current_status(table).next_action is NextAction.NEW_TOKEN
    table.press(table.page.outcome.again)
