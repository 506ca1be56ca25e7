# SPDX-License-Identifier: Apache-2.0
"""Tests for approving and rejecting with a key on a smart card that fails."""

import pytest

from approver_gui.flows.approving.states import TokenSaved
from approver_gui.keys.cards.client import SmartCardClient
from approver_gui.keys.cards.smart_cards import SmartCardKeys
from approver_gui.keys.team.roster import RosterUser
from approver_gui.keys.team.signers import votes
from approver_gui.tokens.operation_file import parse_operation
from approver_gui.tokens.rejection import parse_rejection
from approver_gui.ui.approver.review.dialogs import ApproveDialog
from tests.flows.approving.operation import write_token
from tests.keys.soft_card import PIN, OddCard, needs_odd_card, take_into_use
from tests.ui.stage import Stage

pytestmark = [needs_odd_card, pytest.mark.long]


@pytest.fixture
def approver(qtbot, tmp_path, odd_card):
    """Return a window with a sheet loaded and its key on a smart card."""
    stage = Stage(qtbot, tmp_path)
    stage.store.on_cards = SmartCardKeys(stage.places.keys_folder, SmartCardClient)
    take_into_use(stage.store, odd_card.module)
    stage.open_window()
    stage.open_files(write_token(stage.drive))
    stage.signs_as = "user1"
    yield stage
    stage.close()


def ask(approver: Stage) -> ApproveDialog:
    dialog = approver.ask_to_approve()
    dialog.passphrase.setText(PIN)
    dialog.keep.setChecked(True)
    return dialog


def sign_again(approver: Stage, odd_card: OddCard, dialog: ApproveDialog) -> None:
    assert "Smart card not found" in dialog.message_bar.accessibleName()
    assert not dialog.waiting.isVisible()
    assert approver.context.unlocked is None
    assert approver.event_names()[-1] == "approval_decided"
    odd_card.insert()
    dialog.passphrase.setText(PIN)
    approver.click(dialog.primary)
    assert isinstance(approver.page.state, TokenSaved)


def test_smart_card_prompts_for_touch_and_signs_token_and_sheet(approver, odd_card):
    odd_card.wait_for_touch()
    dialog = ask(approver)
    dialog.primary.click()
    approver.bot.waitUntil(lambda: odd_card.times_asked == 1)
    assert dialog.waiting.isVisible()
    assert "Touch it each time it blinks" in dialog.waiting.text()
    odd_card.touch()
    approver.settle()
    me = RosterUser("user1", "crypto-user", key=approver.store.key_info("mine").public)
    sheet = parse_operation(approver.page.state.sheet_path.read_bytes())
    assert [user.username for user in votes(sheet, [me]).approvers] == ["user1"]
    assert odd_card.times_asked == 2  # one PIN signs token and sheet
    assert approver.context.unlocked
    odd_card.pull()
    approver.open(name="next.json")
    dialog = approver.ask_to_approve()
    assert not dialog.passphrase.isEnabled()
    approver.click(dialog.primary)
    sign_again(approver, odd_card, dialog)


def test_signing_can_be_retried_after_smart_card_is_removed(approver, odd_card):
    odd_card.pull()
    dialog = ask(approver)
    approver.click(dialog.primary)
    sign_again(approver, odd_card, dialog)


def test_rejection_waits_until_removed_smart_card_is_reinserted(approver, odd_card):
    odd_card.pull()
    dialog = approver.ask_to_reject()
    dialog.passphrase.setText(PIN)
    dialog.reason.setText("Not agreed")
    approver.click(dialog.primary)
    assert "Smart card not found" in dialog.message_bar.accessibleName()
    assert "token_rejected" not in approver.event_names()
    odd_card.insert()
    dialog.passphrase.setText(PIN)
    approver.click(dialog.primary)
    (path,) = approver.drive.glob("*.rejected.json")
    parsed = parse_rejection(path.read_bytes())
    assert parsed.rejection.reason == "Not agreed"
    assert approver.store.key_info("mine").public.verify_sheet(
        parsed.encoding, parsed.signature
    )
    odd_card.pull()
    approver.open(name="next.json")
    # without the card, the rejection is unsigned but still recorded
    dialog = approver.ask_to_reject()
    dialog.reason.setText("Not agreed")
    approver.click(dialog.no_key.link)
    approver.click(dialog.unsigned)
    assert approver.event_names().count("token_rejected") == 2
