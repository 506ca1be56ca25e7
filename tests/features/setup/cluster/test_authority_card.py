# SPDX-License-Identifier: Apache-2.0
"""Tests for an issuing CA whose key is on a smart card."""

import pytest

from approver_gui.errors import KeyStoreError, WrongPassphraseError
from approver_gui.features.setup.cluster.authority import CaStore, Subject
from approver_gui.keys.cards.client import SmartCardClient
from approver_gui.keys.cards.smart_cards import SmartCardKey
from approver_gui.keys.certifying import rejection_reason
from approver_gui.keys.sealed import AUTHORITY
from approver_gui.keys.store import KeyStore, Protection
from approver_gui.signing.key_file import Secret
from tests.features.setup.cluster.authority_harness import AuthorityHarness, a_request
from tests.keys.soft_card import PIN, needs_soft_card
from tests.keys.stand_ins import FAST_ARGON2, Clock, raise_no_keyring, secret

pytestmark = needs_soft_card


@pytest.fixture
def card_key(soft_card) -> SmartCardKey:
    """Generate a key on a smart card."""
    link = SmartCardClient(soft_card)
    (card,) = link.cards()
    link.make(card.serial, "0a", "our CA", Secret(PIN))
    ((key,),) = (card.keys for card in link.cards())
    link.close()
    return SmartCardKey("ours", Clock()(), soft_card, card.serial, "", key.key_id, key.public)


@pytest.fixture
def store(tmp_path) -> KeyStore:
    folder = tmp_path / "authorities"
    return KeyStore(
        folder, raise_no_keyring, Clock(), FAST_ARGON2, AUTHORITY, connect_card=SmartCardClient
    )


@pytest.mark.long
def test_smart_card_ca_creates_its_certificate_and_signs_csr(card_key, store, tmp_path):
    authorities = CaStore(tmp_path / "authorities", store, Clock())
    with pytest.raises(WrongPassphraseError):
        authorities.use_card(card_key, Secret("13579246"), Subject("Our CA"))
    assert authorities.inventory().unfinished == ()

    ca_info = authorities.use_card(card_key, Secret(PIN), Subject("Our CA"))
    assert authorities.ca_infos() == (ca_info,)
    signed = authorities.sign_csr("ours", Secret(PIN), a_request())
    assert rejection_reason(a_request(), signed, ca_info.certificate, Clock()()) is None


@pytest.mark.long
def test_smart_card_ca_can_be_certified_by_parent_ca(card_key, store, tmp_path):
    authorities = CaStore(tmp_path / "authorities", store, Clock())
    root = AuthorityHarness(tmp_path / "offline")
    root.authorities.make("root", secret(), Protection.KEYRING, Subject("Root"), bits=2048)
    with pytest.raises(WrongPassphraseError):
        authorities.use_card_below(card_key, Secret("13579246"), Subject("Our CA"))
    assert authorities.inventory().unfinished == ()

    request = authorities.use_card_below(card_key, Secret(PIN), Subject("Our CA"))
    ca_info = authorities.attach("ours", root.authorities.certify("root", secret(), request))

    signed = authorities.sign_csr("ours", Secret(PIN), a_request())
    assert rejection_reason(a_request(), signed, ca_info.certificate, Clock()()) is None


@pytest.mark.long
def test_approver_key_cannot_be_used_as_ca_key(card_key, store, tmp_path):
    approving = KeyStore(
        tmp_path / "keys", raise_no_keyring, Clock(), FAST_ARGON2, connect_card=SmartCardClient
    )
    approving.on_cards.add(card_key)
    store.on_cards.others = (tmp_path / "keys",)
    with pytest.raises(KeyStoreError, match="already"):
        store.on_cards.add(card_key)
