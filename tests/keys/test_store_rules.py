# SPDX-License-Identifier: Apache-2.0
"""Tests for the key store's exact errors, key purposes, smart cards and temporary files."""

import copy
import errno
import json
import os
from dataclasses import replace
from types import SimpleNamespace

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import serialization

from approver_gui.errors import KeyStoreError, WrongPassphraseError
from approver_gui.keys.cards.smart_cards import SmartCardKey
from approver_gui.keys.sealed import AUTHORITY, parse_code
from approver_gui.keys.signatures import digest_info
from approver_gui.keys.store import (
    KeyFolder,
    KeyInfo,
    KeyringUnusedError,
    KeyStore,
    Protection,
    UnlockedKey,
    no_keyring,
    no_keyring_portable,
)
from approver_gui.signing import key_file
from approver_gui.signing.key_file import UnlockFactors
from approver_gui.text import say
from tests.builders import NOW
from tests.flows.harness import pem_of
from tests.keys.stand_ins import (
    DIGEST,
    FAST_ARGON2,
    OTHER_PASSPHRASE,
    PASSPHRASE,
    MemoryKeyring,
    a_key,
    another_key,
    raise_no_keyring,
    secret,
)

KEYRING, PASSPHRASE_ONLY = Protection.KEYRING, Protection.PASSPHRASE_ONLY
OTHER, CODE = secret(OTHER_PASSPHRASE), secret("BTSPR-X53JE-C1Q3B-XZ3M1-NH54J-GNQYN")
KEY_ID, KEYRING_SECRET = "0a" * 16, bytes(range(32))
TAKEN = (
    "The name is already in use",
    "A key named 'ann' already exists and will not be overwritten.",
    "Choose another name.",
)
OR_PASSPHRASE_ONLY = (
    "Start or unlock the desktop keyring and try again, or explicitly choose the protection"
    " 'passphrase only'."
)


def assert_error(expected, action, *arguments, kind=KeyStoreError):
    """Assert an error's class, title, detail and hint, in this system's wording."""
    with pytest.raises(KeyStoreError) as caught:
        action(*arguments)
    error = caught.value
    texts = [str(part) for part in (error.title, error.detail, error.hint)]
    assert (type(error), texts) == (kind, [str(say(text)) for text in expected])


def a_file(name="ann", guard=UnlockFactors.PASSPHRASE_ONLY, factor=b"", key=None):
    header = key_file.KeyFileHeader(name, NOW, a_key().public, guard, KEY_ID)
    return key_file.encrypt_key(key or a_key(), header, secret(), factor, FAST_ARGON2)


def info_of(protection, *purpose, name="ann"):
    public = a_key().public
    return KeyInfo(name, public.fingerprint(), public, NOW, protection, *purpose)


@pytest.fixture
def folder(tmp_path):
    return KeyFolder(tmp_path)


@pytest.fixture
def keyring():
    return MemoryKeyring()


@pytest.fixture
def store(tmp_path, keyring, clock):
    return KeyStore(tmp_path, lambda: keyring, clock, FAST_ARGON2)


@pytest.fixture
def with_keyring(folder, keyring):
    """Store the key ``ann``, which needs a keyring secret."""
    keyring.put(KEY_ID, KEYRING_SECRET)
    folder.add(a_file(guard=UnlockFactors.KEYRING, factor=KEYRING_SECRET))


# --- The folder ---


def test_missing_renamed_and_duplicate_keys_are_named_in_the_error(folder, tmp_path):
    folder.add(a_file())
    assert_error(TAKEN, folder.add, a_file())
    (tmp_path / "ann.key.json").rename(tmp_path / "bob.key.json")
    missing = (
        "Key not found",
        f"There is no key named 'ann' in {tmp_path}.",
        "Choose one of the listed keys, generate a new one, or restore a backup.",
    )
    assert_error(missing, folder.read, "ann")
    renamed = (
        "Cannot use the key file",
        "Problem with the file of key 'bob': The file was renamed; it contains the key 'ann'."
        f" Rename it to {folder.lock_path.with_name('ann.key.json')}, unless that file exists.",
        "If you cannot correct the file, restore the key from its backup under another name.",
    )
    assert_error(renamed, folder.read, "bob")


def test_name_that_is_taken_during_the_write_is_named_in_the_error(folder, monkeypatch):
    def taken(*_arguments, **_options):
        raise FileExistsError(errno.EEXIST, "File exists")

    monkeypatch.setattr("os.link", taken)
    assert_error(TAKEN, folder.add, a_file())


def test_folder_error_has_the_path_and_the_reason(folder, tmp_path):
    (path := tmp_path / "ann.key.json").mkdir()
    expected = (
        "Cannot use the key folder",
        f"{path}: {os.strerror(errno.EISDIR)}.",
        "Choose another name, or move the file, link or folder that is in the way.",
    )
    assert_error(expected, folder.read, "ann")


def test_key_file_that_changed_since_it_was_read_is_not_replaced(folder):
    folder.add(current := a_file())
    expected = (
        "The key file has changed",
        "Another window changed the key 'ann', so it was not overwritten.",
        "Review the keys again before you continue.",
    )
    assert_error(expected, folder.replace, a_file(), a_file())
    assert folder.read("ann") == current


def test_entries_are_sorted_by_key_name_not_by_file_name(folder, tmp_path):
    for name in ("b", "a-1", "a"):
        (tmp_path / f"{name}.key.json").touch()
    names = [entry.file_name for entry in folder.entries()]
    assert names == ["a.key.json", "a-1.key.json", "b.key.json"]


@pytest.mark.parametrize("is_deleted", [False, True])
def test_change_removes_only_temporary_files_that_may_be_keys(folder, tmp_path, is_deleted):
    folder.add(file := a_file())
    start = key_file.dump(file)[:60]
    contents = {"key": start, "unreadable": bytes(70_000), "counter": b'{"failures": 1}'}
    for name, data in contents.items():
        (tmp_path / f".approver-gui-{name}.part").write_bytes(data)
    (tmp_path / ".approver-gui-folder.part").mkdir()
    (tmp_path / "copy.part").write_bytes(start)
    if is_deleted:
        folder.remove("ann")
    else:
        folder.replace(file, a_file())
    left = {path.stem for path in tmp_path.glob("*.part")}
    assert left == {".approver-gui-counter", ".approver-gui-folder", "copy"}


def test_folder_may_hold_a_header_if_its_file_matches_or_is_unreadable(folder, tmp_path):
    header = a_file().header
    assert (folder.has("ann"), folder.may_hold(header)) == (False, False)
    folder.add(a_file())
    assert (folder.has("ann"), folder.may_hold(header)) == (True, True)
    assert folder.may_hold(replace(header, key_id="0b" * 16)) is False
    (tmp_path / "ann.key.json").write_bytes(b"damaged")
    assert folder.may_hold(header) is True


# --- Unlocked keys ---


def test_locked_key_signs_nothing_and_no_key_can_be_copied():
    with UnlockedKey(info_of(KEYRING), a_key()) as key:
        assert key.public.verify_sheet(b"sheet", key.sign_sheet(b"sheet"))
        with pytest.raises(TypeError, match=r"^an unlocked key cannot be copied or pickled$"):
            copy.copy(key)
    assert repr(key) == "UnlockedKey(ann, closed)"
    expected = (
        "The key is locked",
        "The key 'ann' has been locked again. Nothing was signed.",
        "Type its passphrase again.",
    )
    assert_error(expected, key.sign_sheet, b"sheet")


def test_key_signs_only_for_its_own_purpose():
    name, public = x509.Name.from_rfc4514_string("CN=Root"), a_key().public
    certificate = x509.CertificateBuilder(
        name, name, serialization.load_der_public_key(public.spki), 7
    )
    certificate = certificate.not_valid_before(NOW).not_valid_after(NOW)
    request = x509.CertificateSigningRequestBuilder(name)
    approver, ca = (UnlockedKey(info_of(KEYRING, *it), a_key()) for it in ((), [AUTHORITY]))
    assert (ca.certify(certificate).serial_number, ca.ask(request).subject) == (7, name)
    purposes = ["an approver's key, which signs tokens", "a CA key for signing certificates"]
    for action, data, (found, wanted) in (
        (approver.certify, certificate, purposes),
        (approver.ask, request, purposes),
        (ca.sign, DIGEST, purposes[::-1]),
        (ca.sign_sheet, b"sheet", purposes[::-1]),
    ):
        expected = (
            "This key has a different purpose",
            f"The key 'ann' is {found}. Expected {wanted}.",
            "Choose another key. Tokens and certificates must be signed with separate keys.",
        )
        assert_error(expected, action, data)


# --- Keyrings ---


class DiscardingKeyring(MemoryKeyring):
    def put(self, account, secret):
        del account, secret


REHEARSAL = (
    "Rehearsals do not use a keyring",
    "Rehearsal keys are encrypted with only their passphrase.",
    "Choose passphrase-only protection.",
)
PORTABLE = (
    "A portable folder has no keyring",
    "Keys in a portable folder can be unlocked on any computer with only their passphrase.",
    "Choose passphrase-only protection and a long passphrase, because anyone who has the folder"
    " can try to guess it.",
)
DISCARDED = (
    "The keyring does not store secrets",
    "A secret that was saved in the keyring could not be read back. Nothing was created.",
    OR_PASSPHRASE_ONLY,
)


@pytest.mark.parametrize(
    ("open_keyring", "may_use", "expected"),
    [
        (no_keyring, False, REHEARSAL),
        (no_keyring_portable, False, PORTABLE),
        (DiscardingKeyring, True, DISCARDED),
        (
            raise_no_keyring,
            True,
            ("No usable keyring", "No keyring is running here.", OR_PASSPHRASE_ONLY),
        ),
    ],
)
def test_no_key_is_created_without_its_keyring(
    tmp_path, clock, open_keyring, may_use, expected
):
    store = KeyStore(tmp_path, open_keyring, clock, FAST_ARGON2)
    kind = KeyStoreError if may_use else KeyringUnusedError
    assert_error(expected, store.create, "ann", secret(), KEYRING, kind=kind)
    assert (store.may_use_keyring, store.key_infos()) == (may_use, ())


@pytest.mark.usefixtures("with_keyring")
def test_missing_keyring_secret_is_reported_with_the_key_and_the_keyring(store, keyring):
    keyring.secrets.clear()
    expected = (
        "The key's secret is missing from the keyring",
        "The file for key 'ann' exists, but a box in memory has no secret for it.",
        "Unlock the keyring that was used to create the key, or restore the key from its"
        " backup.",
    )
    assert_error(expected, store.unlock, "ann", secret())


def test_keyring_is_opened_again_for_its_name(tmp_path, clock):
    keyrings = (SimpleNamespace(name=name) for name in ("first", "second"))
    store = KeyStore(tmp_path, lambda: next(keyrings), clock)
    assert (store.keyring_name(), store.keyring_name()) == ("first", "second")


@pytest.mark.usefixtures("with_keyring")
def test_delete_warns_if_the_keyring_secret_remains(store, keyring):
    keyring.is_broken = True
    warning = str(store.delete("ann"))  # Windows has its own wording.
    assert "secret was not removed" in warning
    assert warning.endswith(". It is.")


def test_failed_write_is_reported_even_if_the_keyring_then_fails_too(tmp_path, folder, clock):
    class FailingKeyring(MemoryKeyring):
        def get(self, account):
            folder.add(a_file())  # as another window would
            self.is_broken = True
            return self.secrets[account]

    store = KeyStore(tmp_path, FailingKeyring, clock, FAST_ARGON2)
    assert_error(TAKEN, store.create, "ann", secret(), KEYRING)


# --- Creating, importing and restoring ---


def test_passphrase_only_key_has_no_second_factor_and_whole_seconds(store, folder, clock):
    clock.move(microseconds=5)
    with store.create_open("ann", secret(), PASSPHRASE_ONLY) as key:
        assert key.public.verify(DIGEST, key.sign(DIGEST))
    assert key.key_info == store.key_info("ann")
    assert (key.key_info.made_at, folder.read("ann").cost) == (NOW, FAST_ARGON2)
    decrypted = key_file.decrypt_key(folder.read("ann"), secret(), b"", trusted=True)
    assert decrypted.public == key.public


def test_key_size_must_suit_the_purpose(store):
    with pytest.raises(
        ValueError, match=r"^the key size must be one of \(2048,\) .* not 3072$"
    ):
        store.create("ann", secret(), KEYRING, 3072)


def test_ca_store_keeps_its_purpose_in_every_operation(tmp_path, store, keyring, clock):
    ca_store = KeyStore(tmp_path, lambda: keyring, clock, FAST_ARGON2, AUTHORITY)
    key_info = ca_store.create("ann", secret(), KEYRING)
    assert (key_info.public.bits, key_info.purpose) == (3072, AUTHORITY)
    assert (ca_store.key_infos(), store.key_infos()) == ((key_info,), ())
    backup = ca_store.backup("ann", secret())
    assert json.loads(backup.data)["format"] == "approver-gui/authority-key/1"
    with pytest.raises(WrongPassphraseError):
        ca_store.restore(backup.data, OTHER, backup.code, "bob", KEYRING)
    with pytest.raises(KeyStoreError, match="Expected a single RSA key in"):
        ca_store.import_pem("bob", b"noise", None, secret(), KEYRING)


def test_imported_key_is_stored_under_the_new_passphrase(store):
    encryption = serialization.BestAvailableEncryption(b"pem pass")
    pem = a_key()._handle.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, encryption
    )
    key_info = store.import_pem("ann", pem, secret("pem pass"), OTHER, PASSPHRASE_ONLY)
    assert key_info == info_of(PASSPHRASE_ONLY)
    assert store.unlock("ann", OTHER).key_info == key_info


@pytest.mark.parametrize("protection", [KEYRING, PASSPHRASE_ONLY])
def test_weak_passphrase_is_refused_for_an_import(store, protection):
    with pytest.raises(KeyStoreError, match="is weak"):
        store.import_pem("ann", pem_of(a_key()), None, secret("lamp orbit"), protection)


@pytest.mark.usefixtures("with_keyring")
def test_backup_has_its_own_id_and_needs_no_keyring_secret(store):
    backup = store.backup("ann", secret())
    file = key_file.parse_key(backup.data)
    key = key_file.decrypt_key(file, secret(), parse_code(backup.code), trusted=True)
    assert (key.public, file.header.guard) == (a_key().public, UnlockFactors.RECOVERY_CODE)
    assert file.header.key_id != KEY_ID


def test_key_is_validated_when_it_is_restored_but_not_at_each_unlock(store, folder):
    der = a_key().der()
    unsound = SimpleNamespace(der=lambda: der[:-1] + bytes([der[-1] ^ 1]))  # in q^-1 mod p
    backup = a_file("ann", UnlockFactors.RECOVERY_CODE, parse_code(CODE), unsound)
    with pytest.raises(KeyStoreError, match="do not form a valid"):
        store.restore(key_file.dump(backup), secret(), CODE, None, KEYRING)
    folder.add(a_file(key=unsound))
    assert store.unlock("ann", secret()).key_info == info_of(PASSPHRASE_ONLY)


# --- Failed attempts ---


def test_wrong_passphrases_are_delayed_from_the_third_one(store, folder, keyring):
    folder.add(a_file())
    keyring.is_broken = True
    wrong = (
        "Wrong passphrase",
        "The key 'ann' could not be unlocked. Either the passphrase is wrong or the file is"
        " damaged. These cases cannot be distinguished.",
    )
    for expected in (
        *[(*wrong, "Type the passphrase again. There is no waiting time yet between attempts.")]
        * 2,
        (*wrong, "Wait 2 seconds, then type the passphrase again."),
        (
            "Too many wrong passphrases",
            "The key 'ann' is still locked. The passphrase was not tried.",
            "Wait another 2 seconds, then try again.",
        ),
    ):
        assert_error(expected, store.unlock, "ann", OTHER, kind=WrongPassphraseError)


@pytest.mark.usefixtures("with_keyring")
def test_delay_that_another_window_starts_meanwhile_applies(store, keyring, tmp_path, clock):
    def open_keyring():
        for _ in range(3):
            with pytest.raises(WrongPassphraseError):
                store.unlock("ann", OTHER)
        return keyring

    with pytest.raises(WrongPassphraseError, match="The key 'ann' is still locked"):
        KeyStore(tmp_path, open_keyring, clock).unlock("ann", secret())


def test_texts_have_their_own_counter_unless_they_are_too_short(store, folder, tmp_path):
    folder.add(a_file())
    for text, counters in (("7 chars", []), ("8 chars.", ["ann.texts.json"])):
        assert store.is_passphrase("ann", text) is False
        assert [path.name for path in tmp_path.glob("ann.*s.json")] == counters


# --- Smart cards ---


class FakeCard:
    """A smart card client that records its calls."""

    def __init__(self):
        self.calls = []

    def unlock(self, serial, key_id, pin, **_key):
        self.calls.append((serial, key_id, pin))

    def sign(self, data):
        assert data == digest_info("sha256", DIGEST)
        return a_key().sign(DIGEST)

    def close(self):
        self.calls.append("closed")


@pytest.fixture
def card_store(tmp_path, clock):
    """Return a store with the smart card key ``ann``, and the smart card."""
    card = FakeCard()
    store = KeyStore(
        tmp_path, no_keyring, clock, FAST_ARGON2, connect_card=lambda _module: card
    )
    store.on_cards.add(SmartCardKey("ann", NOW, "card.so", "S1", "Card", "01", a_key().public))
    return store, card


def test_smart_card_key_is_listed_by_name_and_signs_until_it_is_closed(card_store, folder):
    store, card = card_store
    folder.add(a_file("bob"))
    assert store.key_infos() == (
        info_of(Protection("card")),
        info_of(PASSPHRASE_ONLY, name="bob"),
    )
    with store.unlock("ann", secret("1234")) as key:
        assert (
            store.find_signer(DIGEST, key.sign(DIGEST)) == key.key_info == store.key_info("ann")
        )
    assert card.calls == [("S1", "01", secret("1234")), "closed"]
    assert store.find_signer(DIGEST, another_key().sign(DIGEST)) is None


def test_smart_card_key_has_no_file_to_change_and_stays_on_its_card(card_store, folder):
    store, card = card_store
    expected = (
        "This key is on a smart card",
        "Approver GUI cannot copy the key 'ann' from its smart card, so there is no key file.",
        "If the smart card is lost, create and register a new key.",
    )
    assert_error(expected, store.backup, "ann", secret())
    assert_error(expected, store.change_passphrase, "ann", secret(), OTHER)
    assert_error(TAKEN, store.create, "ann", secret(), PASSPHRASE_ONLY)
    folder.add(a_file())
    assert (store.is_passphrase("ann", PASSPHRASE), card.calls) == (False, [])
    assert str(store.delete("ann")).endswith("remains on its smart card.")
    assert store.key_infos() == (info_of(PASSPHRASE_ONLY),)
