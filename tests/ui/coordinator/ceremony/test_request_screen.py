# SPDX-License-Identifier: Apache-2.0
"""Tests for the coordinator's screen of a request under review."""

from dataclasses import replace

import pytest
from PySide6.QtWidgets import QMessageBox

from approver_gui.flows.approving.code_exchange import CodeContent
from approver_gui.flows.ceremony.operations.admin import CreateUserOperation
from approver_gui.flows.ceremony.reviews.store import RequestState
from approver_gui.hsm.types import Role
from approver_gui.qr.parcel import SignedAnswer
from approver_gui.signing.messages import Secret
from approver_gui.text import to_pgp_words
from approver_gui.ui.controls.qr_codes import ReadCodeDialog
from approver_gui.ui.coordinator.ceremony.dialogs import SendCodeDialog, ShowCodeDialog
from approver_gui.ui.coordinator.ceremony.request_view import (
    CopyRequestDialog,
    RequestTokenDialog,
)
from tests.flows.cluster_harness import ecdsa
from tests.hsm.approvers import approved_sheet
from tests.ui.coordinator.ceremony.page_steps import show_request
from tests.ui.coordinator.ceremony.reply_files import (
    acceptance_file,
    rejection_file,
    request_signature,
)
from tests.ui.coordinator.shown_pages import CoordinatorEnv
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long


@pytest.fixture
def window(coordinator_ui) -> CoordinatorEnv:
    return CoordinatorEnv(coordinator_ui)


def test_reviews_of_a_request_are_collected_and_kept_after_its_token_expires(window):
    (stored,), stage, page = show_request(window), window.stage, window.page
    view = page.request_view
    assert view.title.text() == "payment-0042.json"
    assert "user1 (you)" in visible_text(view)
    assert view.headline.text() == "Send the operation to the approvers"
    assert view.steps.isVisible()
    assert not view.clock.isVisible()
    assert view.phrase.words == to_pgp_words(stored.request.digest)[:8]
    window.press(view.copy_options)
    dialog = stage.dialog(CopyRequestDialog)
    dialog.add_folder(stage.drive)
    window.press(dialog.primary)
    dialog.cancel.click()
    assert len(list(stage.drive.glob("*/[!.]*"))) == 2
    for name, data in (acceptance_file(stored, "user2"), acceptance_file(stored, "user3")):
        stage.write_file(data, name)
    for _scan in range(3):
        window.scan()
    assert view.headline.text() == "2 of 2 ready"
    assert not view.problems.isVisible()
    window.press(view.main_button)
    assert "Reviewed, not confirmed" in visible_text(page.view.approver_statuses)
    assert page.page_state.requests == ()
    window.press(page.view.show_code)
    code = stage.dialog(ShowCodeDialog)
    assert not code.payload.isChecked()
    assert "This is a single QR code" in visible_text(code)
    code.cancel.click()
    stage.pass_time(660)
    page.tick()
    window.settle()
    assert "The reviews are kept" in visible_text(page.outcome)
    window.press(page.outcome.again)
    ceremony = page.page_state.ceremony
    window.add(("a.json", stage.signed_by(ceremony, "user2", "user3")))
    window.add(("a.sheet.json", approved_sheet(ceremony.sheet, "user2", "user3")))
    window.press(page.view.main_button)
    assert page.outcome.headline.text() == "Signed and verified"
    assert page.requests.groups == {}


def test_request_page_shows_rejections_in_rows_and_unusable_files_in_panels(window):
    (stored,), view = show_request(window), window.page.request_view
    window.add(rejection_file(stored, "user2", signer="stranger"), ("notes.json", b"{"))
    assert "cannot be verified" in visible_text(view.problems)
    assert "notes.json" in visible_text(view.problems)
    assert "Rejected" not in visible_text(view.approver_statuses)
    window.add(rejection_file(stored, "user2", signer="user2"))
    assert view.approver_statuses.cards[0].accessibleName() == "user2: Rejected. Wrong account"
    window.press(view.main_button)
    dialog = window.stage.dialog(RequestTokenDialog)
    assert "Approvers who are ready: 0 of 2" in visible_text(dialog)
    window.press(dialog.primary)
    assert "Wrong account" in visible_text(window.page.view.approver_statuses)


def test_reply_in_a_qr_code_is_counted(window):
    (stored,), view = show_request(window), window.page.request_view
    window.press(view.show_code)
    window.press(window.stage.dialog(SendCodeDialog).primary)
    answer = SignedAnswer(
        token=stored.request.digest[:8],
        username="user2",
        role="crypto-user",
        signatures=(request_signature(stored, "user2").signature,),
    )
    window.page.replies.take_code(window.stage.dialog(ReadCodeDialog), CodeContent({}, answer))
    window.settle()
    assert view.headline.text() == "1 of 2 ready"


def test_request_is_listed_after_a_restart_until_it_is_withdrawn(window):
    (stored,) = show_request(window)
    window.add(acceptance_file(stored, "user2"))
    window.do(lambda flow: flow.session.log_out())
    assert window.page.page_state.requests == ()
    restarted = CoordinatorEnv(window.stage)
    restarted.settle()
    assert restarted.page.request_view.headline.text() == "1 of 2 ready"
    window.stage.answer(QMessageBox.StandardButton.Discard)
    restarted.press(restarted.page.request_view.give_up)
    assert restarted.page.page_state.requests == ()


def test_request_that_a_command_has_executed_is_not_reported_as_withdrawn(window):
    (stored,) = show_request(window)
    store = window.stage.context.reviews.store
    store.change(stored, lambda it: replace(it, state=RequestState.EXECUTED, ceremony="ab12"))
    window.stage.answer(QMessageBox.StandardButton.Discard)
    statuses = []
    window.page.status_changed.connect(statuses.append)
    window.page.review.withdraw()  # before the list is read again
    window.settle()
    text = visible_text(window.page)
    assert "ab12 has already sent this operation" in text
    assert not any("Withdrawn" in status for status in statuses)


@pytest.mark.parametrize("logs_out", [True, False])
def test_request_reports_a_token_that_a_restart_voided(window, logs_out):
    (stored,), view = show_request(window), window.page.request_view
    window.add(acceptance_file(stored, "user2"), acceptance_file(stored, "user3"))
    assert not view.problems.isVisible()
    window.press(view.main_button)
    if logs_out:
        window.do(lambda flow: flow.session.log_out())
    restarted = CoordinatorEnv(window.stage.restart())
    restarted.settle()
    view = restarted.page.request_view
    assert view.problems.isVisible()
    assert "belongs to an earlier session" in visible_text(view.problems)
    assert view.main_button.isEnabled()


def test_approver_counts_as_ready_only_after_accepting_every_file_of_a_batch(window):
    signing = window.stage.a_signing()
    first, second = show_request(
        window, *(replace(signing, payload=ecdsa(n.encode(), n)) for n in "ab")
    )
    view = window.page.request_view
    window.add(
        acceptance_file(first, "user2"),
        acceptance_file(second, "user2"),
        acceptance_file(first, "user3"),
    )
    assert view.headline.text() == "1 of 2 ready"
    assert "Reviewed 1 of 2 files" in visible_text(view.approver_statuses)
    window.add(acceptance_file(second, "user3"))
    window.press(view.main_button)
    assert window.page.batch_view.headline.text() == "Send the tokens to the approvers"


def test_new_password_is_asked_for_when_the_token_is_requested(window):
    stage = window.stage
    window.do(lambda flow: flow.session.log_out())
    stage.harness.raise_m()
    stage.log_in("admin")
    show_request(window, CreateUserOperation("erin", Role.CRYPTO_USER, Secret("placeholder")))
    window.press(window.page.request_view.main_button)
    dialog = stage.dialog(RequestTokenDialog)
    assert not dialog.primary.isEnabled()
    assert "can replace the user's approval key" in visible_text(dialog)
    for field in (dialog.password.first, dialog.password.again):
        field.setText("a long new password")
    window.press(dialog.primary)
    assert window.page.page_state.ceremony.operation.username == "erin"
