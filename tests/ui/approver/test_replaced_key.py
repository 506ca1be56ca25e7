# SPDX-License-Identifier: Apache-2.0
"""Tests for the note that a newly registered key may have replaced the selected one."""

import pytest

from approver_gui.flows.approving.signer import past_decisions, replaced_key_note
from approver_gui.journal import JournalEvent
from approver_gui.keys.store import Protection
from approver_gui.settings import LastUser
from approver_gui.signing.messages import Secret
from tests.flows.approving.operation import key_token, write_token
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.approver.requests import registration_dialog
from tests.ui.findings import visible_text

NOTE = "a registration of the key user1-new for user1. If it replaced the key user1 on this"


def add_key(approver):
    approver.store.create("user1-new", Secret(PASSPHRASE), Protection.PASSPHRASE_ONLY)
    approver.context.look_for_keys()
    approver.settle()


def open_token(approver, number):
    approver.open_files(
        write_token(approver.drive, key_token(hsms=number), name=f"token-{number}")
    )


@pytest.mark.long
@pytest.mark.parametrize("action", ["ask_to_approve", "ask_to_reject"])
def test_old_key_stays_preselected_with_a_dated_note(approver, action):
    open_token(approver, 1)
    approver.approve("Checked by phone")
    add_key(approver)
    registration = registration_dialog(approver, "user1")
    registration.role.setCurrentText("crypto-user")
    approver.click(registration.primary)
    open_token(approver, 2)
    dialog = getattr(approver, action)()
    assert dialog.signer.key.currentText() == "user1"
    assert f"On {approver.context.clock():%Y-%m-%d}, you signed {NOTE}" in visible_text(dialog)
    dialog.signer.key.setCurrentText("user1-new")
    assert "registration of the key" not in visible_text(dialog)


@pytest.mark.parametrize(
    ("facts", "later", "has_note"),
    [
        ({}, None, True),
        ({"username": "USER1"}, None, True),
        ({"username": "user2"}, None, False),
        ({"role": "admin"}, None, False),
        ({"fingerprint": "a deleted key"}, None, False),
        ({}, {"cluster": "a"}, False),
        ({}, {"cluster": "b"}, True),
        ({}, {"kind": "registration"}, False),
    ],
)
def test_note_needs_a_registration_for_the_user_since_the_key_last_signed_on_the_cluster(
    approver, facts, later, has_note
):
    add_key(approver)
    key_infos = approver.context.inventory.key_infos
    old, new = (
        approver.store.key_info(name).fingerprint.hex() for name in ("user1", "user1-new")
    )
    journal = approver.context.journal

    def sign(**more):
        usual = {"digests": ("00" * 32,), "username": "user1", "role": "crypto-user"}
        journal.record(JournalEvent.TOKEN_SIGNED, **{**usual, **more})

    sign(fingerprint=old, cluster="a")
    sign(**{"fingerprint": new, "kind": "registration", **facts})
    if later:
        sign(fingerprint=old, **later)
    user = LastUser(old, "user1", "crypto-user", "a")
    note = replaced_key_note(user, key_infos, past_decisions(journal, key_infos))
    assert (NOTE in str(note)) == has_note
