# SPDX-License-Identifier: Apache-2.0
"""Tests for choosing a smart card key and signing token and sheet with one PIN."""

import pytest

from approver_gui.keys.cards.client import SmartCardClient
from approver_gui.keys.store import KeyStore
from approver_gui.keys.team.roster import RosterUser
from approver_gui.keys.team.signers import votes
from approver_gui.signing.key_file import Secret
from approver_gui.text import grouped_hex, to_pgp_words
from approver_gui.tokens.operation_file import parse_operation
from tests.cli.codes import DONE, LOCKED
from tests.keys.soft_card import PIN, add_soft_card, needs_odd_card, take_into_use
from tests.keys.stand_ins import FAST_ARGON2, raise_no_keyring

pytestmark = [needs_odd_card, pytest.mark.long]
WHO = ("--key", "mine", "--as", "user1", "--role", "crypto-user")


@pytest.fixture
def store(console, odd_card) -> KeyStore:
    folder = console.places.keys_folder
    store = KeyStore(
        folder, raise_no_keyring, console.clock, FAST_ARGON2, connect_card=SmartCardClient
    )
    take_into_use(store, odd_card.module)
    return store


def test_one_pin_signs_token_and_sheet(console, store, token_with_sheet, tmp_path):
    ended = console.run(
        "sign", token_with_sheet, *WHO, "--out", tmp_path / "out.json", typed=(PIN,)
    )
    assert ended.code == DONE, ended.err
    assert console.asked == ["Smart card PIN for key mine: "]
    assert "Touch it" in ended.err
    sheet = parse_operation((tmp_path / "out.sheet.json").read_bytes())
    me = RosterUser("user1", "crypto-user", key=store.key_info("mine").public)
    assert votes(sheet, [me]).approvers == (me,)


def test_use_card_selects_key_by_smart_card_label(console, store, odd_card):
    add_soft_card("111111", "other card")
    cards = {card.label: card for card in store.on_cards.scan_module(odd_card.module)}
    store.on_cards.make(cards["other card"], "its key", Secret("111111"))
    odd_card.be_one_with_several_pins()
    cards = {card.label: card for card in store.on_cards.scan_module(odd_card.module)}
    (wanted,) = cards["other card"].keys
    odd_card.slots_of_tried_pins()

    ended = console.run("keys", "use-card", "new", "--module", odd_card.module)
    assert ended.code == LOCKED
    assert "2 smart card keys match the options" in ended.err
    shown = " ".join(ended.out.split())
    for card in cards.values():
        assert f"slot {card.slot}" in shown
        for key in card.keys:
            assert " ".join(grouped_hex(key.public.fingerprint()).split()) in shown
            assert " ".join(to_pgp_words(key.public.fingerprint())) in shown

    line = ("keys", "use-card", "new", "--module", odd_card.module, "--label", "other card")
    assert console.run(*line).code == DONE
    assert store.key_info("new").public == wanted.public
    assert odd_card.slots_of_tried_pins() == []


def test_passwd_and_backup_refuse_smart_card_key_before_prompting(console, store, tmp_path):
    del store
    for line in (("passwd", "mine"), ("backup", "mine", "--out", tmp_path / "backup.json")):
        assert "This key is on a smart card" in console.run("keys", *line).err
        assert console.asked == []


def test_empty_pin_is_not_sent_to_smart_card(
    console, store, odd_card, token_with_sheet, tmp_path
):
    del store
    odd_card.slots_of_tried_pins()
    ended = console.run(
        "sign", token_with_sheet, *WHO, "--out", tmp_path / "out.json", typed=("",)
    )
    assert (ended.code, odd_card.slots_of_tried_pins()) == (LOCKED, [])
    assert "The PIN is empty" in ended.err
