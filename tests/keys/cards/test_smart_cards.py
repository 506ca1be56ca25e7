# SPDX-License-Identifier: Apache-2.0
"""Tests for signing with smart cards and recovering from PKCS#11 module failures."""

import json
import shutil
import subprocess
from contextlib import closing
from dataclasses import replace
from functools import partial

import pytest
from pkcs11 import MechanismFlag

from approver_gui.errors import BadSignatureError, KeyStoreError, WrongPassphraseError
from approver_gui.keys.cards.client import SmartCardClient
from approver_gui.keys.cards.inserted import Card, CardKey
from approver_gui.keys.cards.smart_cards import SmartCardKey, SmartCardKeys
from approver_gui.keys.signatures import digest_info
from approver_gui.keys.store import KeyStore, Protection
from approver_gui.signing.key_file import Secret
from tests.flows.harness import pem_of
from tests.keys.conftest import refused
from tests.keys.soft_card import (
    MODULE,
    PIN,
    add_key,
    add_soft_card,
    needs_odd_card,
    needs_soft_card,
    store_cards_in,
    take_into_use,
)
from tests.keys.stand_ins import DIGEST, FAST_ARGON2, Clock, MemoryKeyring, a_key

pytestmark = pytest.mark.long


def a_store(folder, connect=SmartCardClient) -> KeyStore:
    return KeyStore(folder / "keys", MemoryKeyring, Clock(), FAST_ARGON2, connect_card=connect)


def add_card_key(store: KeyStore, card: Card, key: CardKey, name: str = "mine") -> None:
    store.on_cards.add(SmartCardKey.on(card, key, name, Clock()()))


@pytest.fixture
def store(keyed_card, tmp_path) -> KeyStore:
    store = a_store(tmp_path)
    add_card_key(store, keyed_card, *keyed_card.keys)
    return store


@needs_soft_card
def test_smart_card_signature_verifies_and_matches_pkcs11_tool(store, tmp_path):
    key_info = store.key_info("mine")
    assert key_info.protection is Protection.CARD
    assert key_info in store.key_infos()
    with store.unlock("mine", Secret(PIN)) as key:
        signature = key.sign(DIGEST)
    assert key_info.public.verify(DIGEST, signature)
    assert store.find_signer(DIGEST, signature) == key_info
    if shutil.which("pkcs11-tool"):
        (tmp_path / "info").write_bytes(digest_info("sha256", DIGEST))
        line = ["pkcs11-tool", "--module", MODULE, "--login", "--pin", PIN, "--sign"]
        line += ["--mechanism", "RSA-PKCS", "--id", "0a"]
        line += ["--input-file", tmp_path / "info", "--output-file", tmp_path / "sig"]
        subprocess.run(line, check=True, capture_output=True)
        assert (tmp_path / "sig").read_bytes() == signature
    with (tmp_path / "softhsm2.conf").open("a") as conf:
        # the smart card can no longer add padding
        conf.write("slots.mechanisms = CKM_RSA_X_509\n")
    with store.unlock("mine", Secret(PIN)) as key:
        assert key.sign(DIGEST) == signature


@needs_soft_card
def test_wrong_pin_is_rejected_and_no_pin_is_stored(store, tmp_path):
    with pytest.raises(WrongPassphraseError, match="Wrong PIN"):
        store.unlock("mine", Secret("13579246"))
    assert not store.is_passphrase("mine", "13579246")
    files = (path for path in (tmp_path / "keys").rglob("*") if path.is_file())
    stored = b"".join(path.read_bytes() for path in files)
    assert b"13579246" not in stored
    assert PIN.encode() not in stored


@needs_soft_card
def test_card_process_ignores_the_variables_of_python(store, monkeypatch):
    monkeypatch.setenv("PYTHONSAFEPATH", "1")
    monkeypatch.setenv("PYTHONHOME", "/missing")
    with pytest.raises(WrongPassphraseError, match="Wrong PIN"):  # The card has answered.
        store.unlock("mine", Secret("13579246"))


@needs_soft_card
def test_smart_card_key_cannot_be_backed_up_and_deleting_it_leaves_it_on_the_card(store):
    refused(
        "from its smart card",
        lambda: store.backup("mine", Secret(PIN)),
        lambda: store.change_passphrase("mine", Secret(PIN), Secret("another long one")),
    )
    assert "remains on its smart card" in str(store.delete("mine"))
    assert store.key_infos() == ()


@needs_odd_card
def test_each_pin_of_multi_pin_card_is_tried_only_in_its_own_slot(odd_card, tmp_path):
    # It appears as two cards with one serial number. A PIN in the wrong slot costs an attempt.
    store, pins = a_store(tmp_path), {"first": "111111", "second": "222222"}
    for label, pin in pins.items():
        add_soft_card(pin, label)
    before = store.on_cards.scan_module(odd_card.module)
    slots = {
        smart_card.slot: smart_card.label for smart_card in before if smart_card.label in pins
    }

    def cards() -> dict[str, Card]:
        present = store.on_cards.scan_module(odd_card.module)
        assert {smart_card.serial for smart_card in present} == {"0000000000000007"}
        return {
            slots[smart_card.slot]: smart_card
            for smart_card in present
            if smart_card.slot in slots
        }

    for with_one_label in (False, True):
        odd_card.be_one_with_several_pins(with_one_label=with_one_label)
        for label, card in cards().items():
            store.on_cards.make(card, "approver key", Secret(pins[label]))
            assert odd_card.slots_of_tried_pins() == [card.slot]
        for label, card in cards().items():
            assert len(card.keys) == 1 + with_one_label
            key, name = card.keys[-1], f"{label}-{with_one_label}"
            add_card_key(store, card, key, name)
            with store.unlock(name, Secret(pins[label])) as opened:
                assert key.public.verify(DIGEST, opened.sign(DIGEST))
            assert odd_card.slots_of_tried_pins() == [card.slot]


@needs_odd_card
def test_pin_is_not_tried_on_a_card_that_has_the_right_serial_number_but_lacks_the_key(
    odd_card, tmp_path
):
    add_soft_card("111111", "other")
    odd_card.be_one_with_several_pins(with_one_label=True)
    store = a_store(tmp_path)
    card = store.on_cards.scan_module(odd_card.module)[0]
    add_card_key(store, card, CardKey("0a", "approver key", a_key().public))
    refused("Smart card not found", lambda: store.unlock("mine", Secret("111111")))
    assert odd_card.slots_of_tried_pins() == []


@needs_soft_card
def test_only_signing_keys_are_listed_and_duplicate_ids_are_distinguished(keyed_card, tmp_path):
    add_key(keyed_card, "for encryption", MechanismFlag.DECRYPT | MechanismFlag.ENCRYPT)
    attests = "Public key for PIV Attestation"
    add_key(keyed_card, attests, MechanismFlag.SIGN | MechanismFlag.VERIFY)
    with closing(SmartCardClient(MODULE)) as link:
        assert [smart_card.keys for smart_card in link.cards()] == [keyed_card.keys]
        link.make(keyed_card.serial, "0a", "its twin", Secret(PIN))
        ((first, second),) = (card.keys for card in link.cards())
        for serial, key_id in (("another serial", "0a"), (keyed_card.serial, "ff")):
            with pytest.raises(KeyStoreError, match="Smart card not found"):
                link.unlock(serial, key_id, Secret(PIN))
    assert first.key_id == second.key_id
    assert first.public != second.public
    store = a_store(tmp_path)
    for name, key in (("one", first), ("other", second)):
        add_card_key(store, keyed_card, key, name)
        with store.unlock(name, Secret(PIN)) as opened:
            assert key.public.verify(DIGEST, opened.sign(DIGEST))


@needs_odd_card
def test_error_suggests_the_vendor_tool_if_the_pin_does_not_allow_key_generation(
    odd_card, tmp_path
):
    odd_card.ask_for_administrator()
    cards = SmartCardKeys(tmp_path, SmartCardClient)
    (card,) = cards.scan_module(odd_card.module)
    for maker, tool, tries in (
        (card.maker, "pkcs15-init", 1),
        ("Yubico (www.yubico.com)", "ykman piv keys generate", 0),
        ("piv_II", "piv-tool", 0),
        ("OpenPGP project", "gpg --edit-card", 0),
    ):
        asked = replace(card, maker=maker)
        error = refused(
            "Cannot generate a key with this PIN",
            lambda asked=asked: cards.make(asked, "x", Secret(PIN)),
        )
        assert tool in str(error.hint)
        assert len(odd_card.slots_of_tried_pins()) == tries  # known vendors cost no attempt


@needs_soft_card
def test_missing_smart_card_is_reported(tmp_path, monkeypatch):
    store_cards_in(tmp_path / "none", monkeypatch)
    cards = SmartCardKeys(tmp_path, SmartCardClient)
    refused("No smart card is inserted", lambda: cards.scan_module(MODULE))


@needs_odd_card
def test_missing_reader_or_smart_card_service_is_reported(odd_card, tmp_path):
    odd_card.unplug_reader()
    cards = SmartCardKeys(tmp_path, partial(SmartCardClient, pcscd=tmp_path / "pcscd"))
    refused("smart card service is not available", lambda: cards.scan_module(odd_card.module))
    (tmp_path / "pcscd").touch()
    refused("No smart card reader", lambda: cards.scan_module(odd_card.module))


class BadSignatureClient:
    def unlock(self, _serial, _key_id, _pin, **_which) -> bool:
        return False

    def sign(self, _info) -> bytes:
        return bytes(256)

    def close(self) -> None:
        self.is_closed = True


class YubiKeyClient(BadSignatureClient):
    """A fake client for one YubiKey that is visible through two PKCS#11 modules.

    Each module reports a different label and serial number.
    """

    def __init__(self, module: str) -> None:
        serial, label = {"/opensc.so": ("0a0b", "PIV_II")}.get(module, ("1234567", "YubiKey"))
        key = CardKey("02", "signs", a_key().public)
        self._card = Card(module, serial, label, "", "", (key,))

    def cards(self):
        return (self._card,)


def test_card_visible_through_two_modules_is_listed_once(tmp_path):
    (card,) = SmartCardKeys(tmp_path, YubiKeyClient).scan(["/opensc.so", "/ykcs11.so"])
    assert card.module == "/opensc.so"


STORED = {
    "format": "approver-gui/card/1",
    "name": "mine",
    "made_at": "2026-03-01T00:00:00Z",
    "module": "/x.so",
    "serial": "7",
    "label": "a card",
    "id": "0a",
    "public_key": a_key().public.pem().decode(),
}


def test_stored_card_file_format_stays_readable(tmp_path):
    cards = SmartCardKeys(tmp_path)
    (tmp_path / "mine.card.json").write_text(json.dumps(STORED))
    (card_key,) = cards.all()
    assert (card_key.serial, card_key.label, card_key.slot) == ("7", "a card", None)
    assert card_key.public == a_key().public
    cards.add(replace(card_key, name="again"))
    assert json.loads((tmp_path / "again.card.json").read_bytes()) == {
        **STORED,
        "name": "again",
    }
    cards.add(replace(card_key, name="twin", slot=3))
    assert cards.find("twin") == replace(card_key, name="twin", slot=3)
    for at, name in enumerate((5, None, [], "no name")):  # damaged files do not hide the others
        (tmp_path / f"{at}.card.json").write_text(json.dumps({**STORED, "name": name}))
    assert {key.name for key in cards.all()} == {"mine", "again", "twin"}


def test_invalid_pkcs11_module_is_reported(tmp_path):
    (path := tmp_path / "no module.so").write_bytes(b"nothing")
    refused(r"Cannot load|module failed", lambda: SmartCardClient(str(path)))


FAILING = """
#include <stdlib.h>
#include <unistd.h>
int C_GetFunctionList(void **list) { (void)list; %s; return 5; }
"""


@pytest.mark.skipif(not shutil.which("cc"), reason="needs a C compiler")
@pytest.mark.parametrize("action", ["abort()", "for (;;) pause()", "_exit(0)"])
def test_hanging_or_crashing_module_is_reported(tmp_path, action):
    source, module = tmp_path / "bad.c", tmp_path / "bad.so"
    source.write_text(FAILING % action)
    subprocess.run(["cc", "-shared", "-fPIC", "-o", module, source], check=True)
    error = refused("", lambda: SmartCardClient(str(module), start_s=1.5))
    assert str(module) in str(error.detail)


@needs_odd_card
def test_signing_times_out_with_a_hint_if_the_smart_card_is_not_touched(odd_card, tmp_path):
    store = a_store(tmp_path, partial(SmartCardClient, touch_s=0.3))
    take_into_use(store, odd_card.module)
    odd_card.wait_for_touch()
    key = store.unlock("mine", Secret(PIN))
    error = refused("is not responding", lambda: key.sign(DIGEST))
    assert "touch the smart card when it blinks" in str(error.hint)


def test_smart_card_signature_that_does_not_verify_is_discarded(tmp_path):
    link = BadSignatureClient()
    store = a_store(tmp_path, lambda _module: link)
    add_card_key(store, *(cards := YubiKeyClient("/x.so").cards()), *cards[0].keys)
    key = store.unlock("mine", Secret(PIN))
    with pytest.raises(BadSignatureError, match="does not verify"):
        key.sign(DIGEST)
    assert link.is_closed


@needs_soft_card
def test_wrong_pin_error_includes_the_warning_of_the_smart_card(store):
    with pytest.raises(WrongPassphraseError, match="Only a few PIN attempts remain"):
        store.unlock("mine", Secret("13579246"))


@needs_soft_card
def test_relative_module_path_is_stored_as_absolute(store, tmp_path, monkeypatch):
    shutil.copy(MODULE, tmp_path / "vendor.so")
    monkeypatch.chdir(tmp_path)
    (card,) = store.on_cards.scan_module("./vendor.so")
    assert card.module == str(tmp_path / "vendor.so")


@needs_soft_card
def test_key_with_a_latin_1_label_is_listed_with_the_other_cards(keyed_card, tmp_path):
    add_soft_card(label="badge")
    (pem := tmp_path / "badge.pem").write_bytes(pem_of(a_key()))
    line = ["softhsm2-util", "--import", pem, "--token", "badge", "--id", "02", "--pin", PIN]
    subprocess.run([*line, "--label", b"Schl\xfcssel"], check=True, capture_output=True)

    with closing(SmartCardClient(MODULE)) as client:
        labels = {key.label for card in client.cards() for key in card.keys}

    assert labels == {"Schl\xfcssel", keyed_card.keys[0].label}
