# SPDX-License-Identifier: Apache-2.0
"""Tests for signing a registration that may be a colleague's."""

from dataclasses import replace

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QKeyEvent

from approver_gui.flows.approving.signer import account_warning
from approver_gui.flows.approving.states import TokenSaved
from approver_gui.keys.store import Protection
from approver_gui.signing.messages import Secret
from tests.builders import a_service_token
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.approver.requests import registration_dialog
from tests.ui.findings import visible_text


def test_role_in_a_keys_name_is_not_taken_for_its_user(approver):
    key_info = replace(approver.store.key_info("user1"), name="ben-admin")
    assert account_warning("admin", key_info, ())
    assert not account_warning("ben", key_info, ())
    assert not account_warning("admin", replace(key_info, name="admin"), ())


@pytest.mark.long
def test_unfamiliar_account_needs_a_tick_and_becomes_the_keys_user(approver):
    approver.open()
    approver.approve()
    dialog = registration_dialog(approver, "ann")
    for typed in ("user1", "ann"):  # the cluster ignores the name that is typed
        dialog.username.setText(typed)
        assert not dialog.primary.isEnabled()
    assert "this registration is for ann" in visible_text(dialog)
    assert "From now on, this key signs as ann." in visible_text(dialog)
    enter = QKeyEvent(
        QKeyEvent.Type.KeyPress, Qt.Key.Key_Return, Qt.KeyboardModifier.NoModifier
    )
    dialog.keyPressEvent(enter)
    assert dialog.focusWidget() is dialog.signer.own_account
    dialog.signer.own_account.click()
    approver.click(dialog.primary)
    assert isinstance(approver.page.state, TokenSaved)
    approver.open(a_service_token(service="key-usage", requester="carol"), "next.json")
    assert approver.ask_to_approve().signer.decision.username == "ann"


@pytest.mark.long
def test_dialog_names_the_cluster_on_which_the_key_keeps_its_user(approver):
    key = approver.store.key_info("user1").fingerprint.hex()
    settings = approver.context.settings.with_user(key, "user1", "crypto-user", "cluster-a")
    approver.context.change_settings(settings)
    assert "signs as ann, except on cluster-a." in visible_text(
        registration_dialog(approver, "ann")
    )


@pytest.mark.long
def test_unused_key_is_preselected_even_if_only_the_journal_knows_the_used_one(approver):
    approver.click(registration_dialog(approver, "user1").primary)
    approver.context.change_settings(replace(approver.context.settings, remembered=()))
    for name in ("spare", "user1-live"):
        approver.store.create(name, Secret(PASSPHRASE), Protection.PASSPHRASE_ONLY)
    approver.context.look_for_keys()
    approver.settle()
    dialog = registration_dialog(approver, "user1")
    assert dialog.signer.key.currentText() == "user1-live"
    assert "used before" not in visible_text(dialog)
    dialog.signer.key.setCurrentText("user1")
    assert "The key user1 has been used before" in visible_text(dialog)


@pytest.mark.long
@pytest.mark.parametrize("user", ["user1", "USER1", "ann"])
def test_own_registration_needs_no_tick(approver, user):
    key = approver.store.key_info("user1").fingerprint.hex()
    approver.context.change_settings(approver.context.settings.with_user(key, "ann", "admin"))
    dialog = registration_dialog(approver, user)
    assert dialog.primary.isEnabled()
    assert not dialog.signer.own_account.isVisible()
    assert ("From now on" in visible_text(dialog)) == (user != "ann")
