# SPDX-License-Identifier: Apache-2.0
"""Tests for the confirmation screen, and for accepting and rejecting requests."""

from dataclasses import replace

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel

from approver_gui.errors import WrongPassphraseError
from approver_gui.flows.approving.states import TokenSigned
from approver_gui.settings import Settings
from approver_gui.signing.checks import doubt
from approver_gui.text import say, to_pgp_words
from approver_gui.ui.approver.review.confirmation import ConfirmationView
from approver_gui.ui.approver.review.dialogs import (
    ApproveDialog,
    OwnKeys,
    RejectDialog,
    TickedWarnings,
)
from tests.flows.approving.reviews import (
    VALID_PAYMENTS,
    accept_request,
    open_token,
    send_request,
)
from tests.flows.harness import USER1, ApproverHarness
from tests.keys.stand_ins import PASSPHRASE, secret
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long


@pytest.fixture
def harness(tmp_path) -> ApproverHarness:
    return ApproverHarness(tmp_path)


def keys_of(harness, unlocked=""):
    return OwnKeys(harness.store.key_infos(), Settings(), unlocked)


@pytest.fixture
def confirm(show, harness):
    """Return a function that shows tokens. Approvals are collected in ``view.asked``."""

    def showing(token, unlocked=""):
        view = show(ConfirmationView())
        view.resize(1024, 550)
        view.asked = []
        view.approve_asked.connect(lambda *asked: view.asked.append(asked))
        view.show_token(token, keys_of(harness, unlocked), harness.clock())
        view.start_reading()
        QApplication.processEvents()
        return view

    return showing


def sign(harness, asked):
    item, passphrase = asked
    results = harness.flow.approve_all([item], passphrase, keep_unlocked=False)
    return [type(result) for result in results]


def type_and_enter(view, text=PASSPHRASE):
    QTest.keyClicks(view.focusWidget(), text)
    QTest.keyClick(view.focusWidget(), Qt.Key.Key_Return)


# --- Confirming ---


def test_confirmation_summarises_the_earlier_review_and_needs_only_the_passphrase(
    harness, confirm
):
    accept_request(harness, note="Checked with accounting")
    opened = open_token(harness, reason="Another reason")
    view = confirm(opened)
    for text in (
        "Identical to the operation that you reviewed at 2026-",
        "Checked with accounting",
        "the reason is now Another reason",
        "0x220d",
        "does not check what the token is used for",
        to_pgp_words(opened.comparison_digest)[7],
        "Each token has new words",
        "10:00",
    ):
        assert text in visible_text(view)
    type_and_enter(view, "")
    assert view.asked == []
    type_and_enter(view)
    type_and_enter(view, "")  # a second Enter does not sign twice
    (asked,) = view.asked
    assert asked[0].decision == USER1
    assert sign(harness, asked) == [TokenSigned]


def test_enter_does_not_approve_if_the_key_is_unlocked(harness, confirm):
    accept_request(harness)
    view = confirm(open_token(harness), unlocked="user1")
    assert not view.passphrase.isVisible()
    type_and_enter(view)
    assert view.asked == []
    view.approve.click()
    assert view.asked[0][1] is None


def test_wrong_passphrase_is_cleared_and_the_buttons_do_not_move(harness, confirm):
    accept_request(harness)
    view = confirm(open_token(harness))
    place = view.approve.mapTo(view, QPoint())
    type_and_enter(view, "wrong")
    view.fail(
        WrongPassphraseError(say("Wrong passphrase"), say("Locked. " * 30), say("Retry."))
    )
    QApplication.processEvents()
    assert "Wrong passphrase" in visible_text(view)
    assert (view.focusWidget(), view.passphrase.text()) == (view.passphrase, "")
    assert view.approve.mapTo(view, QPoint()) == place
    QTest.keyClicks(view.passphrase, "r")
    assert "Wrong passphrase" not in visible_text(view)


def test_approving_a_request_again_requires_ticking_a_check_box_for_each_new_token(
    harness, confirm
):
    accept_request(harness)
    harness.flow.approve(open_token(harness), USER1, secret(), keep_unlocked=False)
    view = confirm(open_token(harness))
    assert "You already approved this request at" in visible_text(view.banner)
    type_and_enter(view)
    assert (view.asked, view.focusWidget()) == ([], view.repeat)
    view.repeat.click()
    view.show_token(open_token(harness), keys_of(harness), harness.clock())
    assert (view.repeat.isChecked(), view.passphrase.text()) == (False, "")
    view.repeat.click()
    view.passphrase.setText(PASSPHRASE)
    view.approve.click()
    assert sign(harness, view.asked[0]) == [TokenSigned]


def test_retry_states_its_warning_once(harness, confirm):
    accept_request(harness)
    harness.flow.approve(open_token(harness), USER1, secret(), keep_unlocked=False)
    view = confirm(open_token(harness))
    text = " ".join(label.text() for label in view.findChildren(QLabel) if label.isVisible())
    assert text.count("already approved") == text.count("could have") == 1


def test_unreviewed_token_cannot_be_confirmed(harness, confirm):
    with pytest.raises(ValueError, match="full review"):
        confirm(open_token(harness))


# --- Accepting and rejecting requests ---


def accept_dialog(show, harness, opened, **options):
    dialog = ApproveDialog(
        opened=opened,
        keys=keys_of(harness),
        propose=lambda name: harness.flow.propose_path(opened, name),
        approve=lambda dialog, request: dialog.taken.append(request),
        parent=None,
        **options,
    )
    dialog.taken = []
    return show(dialog)


def test_ticking_flagged_rows_replaces_typing_a_reason_unless_a_new_warning_appears(
    show, harness
):
    on_row, later = doubt("S10", say("New payee.")), doubt("T13", say("Signed before."))
    opened = replace(harness.flow.open(send_request(harness)), findings=(on_row,))
    dialog = accept_dialog(show, harness, opened, ticked=TickedWarnings((on_row,), "Row 3"))
    dialog.username.setText("user1")
    dialog.passphrase.setText(PASSPHRASE)
    assert dialog.primary.text() == "Accept with warning"
    assert (dialog.reason.isVisible(), dialog.path.isVisible()) == (False, False)
    dialog.primary.click()
    assert dialog.taken[0].decision.acknowledgement == "Row 3"
    dialog.finish_step()
    dialog.judge(replace(opened, findings=(on_row, later)))
    assert (dialog.reason.isVisible(), dialog.primary.isEnabled()) == (True, False)


def test_reject_dialog_opens_no_extra_window_if_the_approver_is_the_requester(show, harness):
    opened = harness.flow.open(send_request(harness, VALID_PAYMENTS))
    before = set(QApplication.topLevelWidgets())
    dialog = show(RejectDialog(opened, lambda _d, _reason: None, None, keys=keys_of(harness)))
    dialog.signer.username.setText(opened.token.sheet.requester)
    assert "You requested this operation yourself" in dialog.signer.question.text()
    shown = {widget for widget in QApplication.topLevelWidgets() if widget.isVisible()}
    assert shown - before == {dialog}
    assert dialog.passphrase.isVisible()
