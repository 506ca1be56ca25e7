# SPDX-License-Identifier: Apache-2.0
"""Tests for signing a registration that may be a colleague's."""

from dataclasses import replace

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QKeyEvent

from approver_gui.flows.approving._own_account import account_warning
from approver_gui.flows.approving.flow import TokenSaved
from tests.builders import a_registration_token
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.findings import told


def dialog_for(approver, user):
    approver.open(a_registration_token(), f"registration-{user}-0123abcd.json")
    assert f"approvals as {user}?" in told(approver.page.review)
    dialog = approver.ask_to_approve()
    dialog.passphrase.setText(PASSPHRASE)
    return dialog


def test_role_in_a_keys_name_is_not_taken_for_its_user(approver):
    key_info = replace(approver.store.card("user1"), name="ben-admin")
    assert account_warning("admin", key_info, ())
    assert not account_warning("ben", key_info, ())
    assert not account_warning("admin", replace(key_info, name="admin"), ())


def test_colleagues_registration_needs_a_tick_and_keeps_the_usual_user(approver):
    approver.open()
    approver.approve()
    before = approver.context.settings.remembered
    dialog = dialog_for(approver, "ann")
    for typed in ("user1", "ann"):  # the cluster ignores the name that is typed
        dialog.username.setText(typed)
        assert not dialog.primary.isEnabled()
    assert "this registration is for ann" in told(dialog)
    assert "still signed as user1" in told(dialog)
    enter = QKeyEvent(
        QKeyEvent.Type.KeyPress, Qt.Key.Key_Return, Qt.KeyboardModifier.NoModifier
    )
    dialog.keyPressEvent(enter)
    assert dialog.focusWidget() is dialog.signer.own_account
    dialog.signer.own_account.click()
    approver.click(dialog.primary)
    assert isinstance(approver.page.state, TokenSaved)
    assert approver.context.settings.remembered == before


@pytest.mark.parametrize("user", ["user1", "USER1", "ann"])
def test_own_registration_needs_no_tick(approver, user):
    key = approver.store.card("user1").fingerprint.hex()
    approver.context.change_settings(approver.context.settings.with_user(key, "ann", "admin"))
    dialog = dialog_for(approver, user)
    assert dialog.primary.isEnabled()
    assert not dialog.signer.own_account.isVisible()
    assert ("From now on" in told(dialog)) == (user != "ann")
