# SPDX-License-Identifier: Apache-2.0
"""Tests for the inbox's reminder that a key has no backup."""

import pytest

from approver_gui.flows.approving.own_keys.key_management import KeyManager
from approver_gui.journal import Journal
from approver_gui.keys.cards.smart_cards import SmartCardKey
from approver_gui.keys.store import Protection
from tests.keys.stand_ins import a_key, secret
from tests.ui.backup.steps import back_up, user_of, with_backups

REMINDER = "No backup yet: anna."


@pytest.fixture
def terminal(keyless_stage):
    """Provide the key manager of a command that has created the key anna."""
    journal = Journal(keyless_stage.places.journal_file, keyless_stage.clock)
    key_manager = KeyManager(keyless_stage.store, journal)
    key_manager.create("anna", secret(), Protection.PASSPHRASE_ONLY)
    return key_manager


@pytest.mark.long
@pytest.mark.usefixtures("terminal")
def test_reminder_leads_to_a_backup_and_then_disappears(keyless_stage):
    user = user_of(with_backups(keyless_stage))
    user.read(REMINDER)
    user.click("Back up now")
    back_up(user, keyless_stage.drive)
    assert "No backup yet" not in user.text


def test_reminder_disappears_after_a_backup_in_the_terminal(keyless_stage, terminal):
    user = user_of(with_backups(keyless_stage))
    user.read(REMINDER)
    terminal.back_up("anna", secret(), keyless_stage.drive / "anna.json")
    user.wait(lambda: "No backup yet" not in user.text, "the inbox without the reminder")


def test_smart_card_key_has_no_reminder(keyless_stage):
    now = keyless_stage.clock()
    key = SmartCardKey("card", now, "card.so", "S1", "Card", "01", a_key().public)
    keyless_stage.store.on_cards.add(key)
    user = user_of(with_backups(keyless_stage))
    user.read("Your keys: card")
    assert "No backup yet" not in user.text
