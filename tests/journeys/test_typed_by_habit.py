# SPDX-License-Identifier: Apache-2.0
"""A passphrase typed into the wrong field is never stored."""

import pytest

from approver_gui.flows.approving.own_keys.key_management import GivenKey, KeyBackupFile
from approver_gui.ui.approver.review.dialogs import RejectDialog
from tests.builders import a_login_token
from tests.flows.harness import pem_of
from tests.keys.stand_ins import another_key, secret
from tests.ui.mistyping import HABIT, holding, type_everywhere
from tests.ui.stage import Stage, key_dialogs


@pytest.fixture
def approver_ui(stage: Stage) -> Stage:
    """Open an approver's window after changing user1's passphrase.

    The new passphrase would also be accepted in a name field.
    """
    stage.store.change_passphrase("user1", secret(), secret(HABIT))
    stage.open_window()
    stage.open(a_login_token())
    return stage


@pytest.mark.long
@pytest.mark.parametrize("is_unlocked", [False, True], ids=["locked", "unlocked"])
def test_approve_and_reject_dialogs_never_store_mistyped_passphrase(
    approver_ui: Stage, is_unlocked
):
    if is_unlocked:
        approver_ui.context.approving.unlock("user1", secret(HABIT))
        approver_ui.context.refresh_lock()
    review = approver_ui.page.review

    def rejecting() -> RejectDialog:
        review.reject.click()
        return approver_ui.dialog(RejectDialog)

    def ask_with_every_field():
        dialog = approver_ui.ask_to_approve()
        dialog.location.set_open(True)
        return dialog

    assert sorted(type_everywhere(approver_ui, ask_with_every_field)) == [
        "HSM user name",
        "Reason for approving",
        "Save the signed file as",
    ]
    assert type_everywhere(approver_ui, rejecting) == ["Reason for rejecting"]
    approver_ui.signs_as = HABIT
    asked = approver_ui.ask_to_approve()
    asked.reason.setText("I am logging in myself")
    asked.passphrase.setText(HABIT)
    asked.primary.click()
    approver_ui.settle()
    asked.close()

    assert approver_ui.event_names() == ["token_opened"]
    assert holding(approver_ui.folder) == []


@pytest.mark.long
def test_key_dialogs_never_store_mistyped_passphrase(approver_ui: Stage):
    drive, key_info = approver_ui.drive, approver_ui.store.key_info("user1")
    (drive / "old.pem").write_bytes(pem_of(another_key()))
    (drive / "backup.json").write_bytes(approver_ui.store.backup("user1", secret(HABIT)).data)
    key = GivenKey(drive / "old.pem", is_encrypted=False)
    backup = KeyBackupFile(
        drive / "backup.json", "user1", key_info.fingerprint, key_info.made_at
    )
    makers = key_dialogs(approver_ui, key, backup, drive / f"{HABIT}.json")
    typed_into = {}
    for name, make in makers.items():

        def opened(make=make):
            dialog = make(approver_ui.window)
            dialog.open()
            approver_ui.settle()
            return dialog

        typed_into[name] = type_everywhere(approver_ui, opened)
    asked = makers["backup"](approver_ui.window)
    asked.open()
    asked.passphrase.setText(HABIT)
    asked.primary.click()
    approver_ui.settle()
    asked.close()

    assert typed_into == {
        "new": ["Key name"],
        "import": ["Key name"],
        "restore": ["Recovery code", "Key name"],
        "passphrase": [],
        "test": [],
        "backup": [],
        "delete": ["Type the key's name"],
    }
    assert holding(approver_ui.folder) == []
    assert [stored.name for stored in approver_ui.store.key_infos()] == ["user1"]
