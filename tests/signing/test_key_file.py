# SPDX-License-Identifier: Apache-2.0
import copy
import json
import pickle
import subprocess
import sys
from dataclasses import replace
from datetime import UTC, datetime

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from approver_gui.signing.key_file import (
    MAX_FILE_BYTES,
    Argon2Parameters,
    EncryptedKey,
    KeyFileHeader,
    Secret,
    UnlockFactors,
    decrypt_key,
    dump,
    encrypt_key,
    parse_key,
)
from approver_gui.signing.messages import KeyStoreError, WrongPassphraseError
from tests.builders import sample
from tests.keys.stand_ins import DIGEST, FAST_ARGON2, PASSPHRASE, a_key, another_key, secret
from tests.signing.key_headers import FACTOR, KEY_FILE_HEADER, KEY_ID


def a_sealed_key(header: KeyFileHeader = KEY_FILE_HEADER) -> EncryptedKey:
    return encrypt_key(a_key(), header, secret(), FACTOR, FAST_ARGON2)


def test_encrypted_key_decrypts_with_passphrase_and_keyring_secret():
    file, other = parse_key(dump(a_sealed_key())), a_sealed_key()
    key = decrypt_key(file, secret(), FACTOR, trusted=True)
    assert file.header == KEY_FILE_HEADER
    assert key.sign(DIGEST) == a_key().sign(DIGEST)
    fresh = ({encrypted.salt, encrypted.nonce, encrypted.sealed} for encrypted in (file, other))
    assert not set.intersection(*fresh)


def test_key_file_is_json_object_without_plaintext_secrets():
    fields = json.loads(dump(a_sealed_key()))
    assert fields["format"] == "approver-gui/key/1"
    assert fields["protection"] == "keyring+passphrase"
    assert fields["kdf"]["memory_kib"] == 8
    assert a_key().der() not in dump(a_sealed_key())
    assert PASSPHRASE.encode() not in dump(a_sealed_key())


def test_decryption_fails_if_passphrase_or_keyring_secret_is_wrong():
    for factor in (b"", FACTOR[:-1], FACTOR + b"\0", bytes(32)):
        with pytest.raises(WrongPassphraseError):
            decrypt_key(a_sealed_key(), secret(), factor, trusted=True)
    with pytest.raises(WrongPassphraseError, match="cases cannot be distinguished") as caught:
        decrypt_key(a_sealed_key(), secret(PASSPHRASE + " "), FACTOR, trusted=True)
    assert PASSPHRASE not in str(caught.value)


@pytest.mark.parametrize(
    ("guard", "message"),
    [
        (UnlockFactors.KEYRING, "the keyring secret is wrong, or the file is damaged"),
        (UnlockFactors.PASSPHRASE_ONLY, "Either the passphrase is wrong or the file is"),
        (UnlockFactors.RECOVERY_CODE, "the recovery code belongs to another backup"),
    ],
)
def test_wrong_passphrase_error_lists_other_possible_causes(guard, message):
    file = a_sealed_key(replace(KEY_FILE_HEADER, guard=guard))
    with pytest.raises(WrongPassphraseError, match=message):
        decrypt_key(file, secret("no"), FACTOR, trusted=True)


def test_decryption_fails_if_header_or_kdf_cost_was_edited():
    headers = (
        {"name": "user2"},
        {"made_at": datetime(2026, 3, 14, 12, 1, tzinfo=UTC)},
        {"public": another_key().public},
        {"guard": UnlockFactors.PASSPHRASE_ONLY},
        {"key_id": "0" * 32},
    )
    changes = [{"header": replace(KEY_FILE_HEADER, **fields)} for fields in headers]
    changes += [
        {"cost": Argon2Parameters(*cost)} for cost in ((16, 1, 1), (8, 2, 1), (16, 1, 2))
    ]
    for change in changes:
        with pytest.raises(WrongPassphraseError):
            decrypt_key(replace(a_sealed_key(), **change), secret(), FACTOR, trusted=True)


def test_private_key_that_does_not_match_public_key_is_rejected():
    file = encrypt_key(another_key(), KEY_FILE_HEADER, secret(), FACTOR, FAST_ARGON2)
    with pytest.raises(KeyStoreError, match="does not match the public key") as caught:
        decrypt_key(file, secret(), FACTOR, trusted=True)
    assert not isinstance(caught.value, WrongPassphraseError)
    assert str(caught.value) == (
        f"The key file is inconsistent: The private key in '{KEY_FILE_HEADER.name}' does not"
        " match the public key in the same file. Do not use this file; restore the key from its"
        " backup."
    )


def test_key_file_with_changed_byte_or_truncation_is_rejected(dice):
    whole = dump(a_sealed_key())
    for at, byte in enumerate(whole):
        changed = whole[:at] + bytes([byte ^ dice.choice((1, 0x20))]) + whole[at + 1 :]
        with pytest.raises(KeyStoreError):
            decrypt_key(parse_key(changed), secret(), FACTOR, trusted=True)
        if at < len(whole) - 1:
            with pytest.raises(KeyStoreError):
                parse_key(whole[:at])


def test_key_file_parses_with_crlf_or_without_final_newline():
    file = a_sealed_key()
    whole = dump(file)
    assert parse_key(whole.replace(b"\n", b"\r\n")) == parse_key(whole[:-1]) == file


@given(
    name=st.from_regex(r"[A-Za-z0-9_-][A-Za-z0-9._-]{0,63}", fullmatch=True),
    made_at=st.datetimes(datetime(1970, 1, 1), datetime(9999, 1, 1)),  # noqa: DTZ001
    guard=st.sampled_from(UnlockFactors),
    passphrase=st.text(st.characters(codec="utf-8"), max_size=40),
    factor=st.binary(max_size=40),
)
def test_key_file_round_trips_for_any_header_and_passphrase(
    name, made_at, guard, passphrase, factor
):
    moment = made_at.replace(microsecond=0, tzinfo=UTC)
    header = KeyFileHeader(name, moment, a_key().public, guard, KEY_ID)
    file = encrypt_key(a_key(), header, secret(passphrase), factor, FAST_ARGON2)
    assert parse_key(dump(file)) == file
    assert decrypt_key(file, secret(passphrase), factor, trusted=True).public == a_key().public


@given(st.binary(max_size=200))
def test_parse_key_raises_only_key_store_error_on_arbitrary_bytes(noise):
    with pytest.raises(KeyStoreError):
        parse_key(noise)


values = st.none() | st.booleans() | st.integers() | st.floats() | st.text(max_size=20)
values |= st.lists(st.integers(), max_size=2)
values |= st.dictionaries(st.text(max_size=5), st.integers(), max_size=2)


@settings(max_examples=20)
@given(st.data())
def test_key_file_cannot_be_decrypted_if_any_field_is_changed(data):
    original = a_sealed_key()
    fields = json.loads(dump(original))
    target = data.draw(st.sampled_from([fields, fields["kdf"]]))
    target[data.draw(st.sampled_from(sorted(target)))] = data.draw(values)
    try:
        file = parse_key(json.dumps(fields, indent=2).encode())
    except KeyStoreError:
        return
    if file == original or file.cost != FAST_ARGON2:  # Another cost could take seconds to fail.
        return
    with pytest.raises(KeyStoreError):
        decrypt_key(file, secret(), FACTOR, trusted=True)


def edited(**changes: object) -> bytes:
    fields = json.loads(dump(a_sealed_key()))
    for name, value in changes.items():
        (fields["kdf"] if name in fields["kdf"] else fields)[name] = value
    return json.dumps(fields, indent=2).encode() + b"\n"


REFUSED = {
    "does not contain the JSON": [b"", b"\xff\xfe", b"[" * 60_000, b"9" * 5000],
    "not a single JSON object": [b"[]"],
    "approver-gui/key/1": [b"{}", edited(format="approver-gui/key/2")],
    "larger than 65536 bytes": [b"[" * 100_000, b" " * (MAX_FILE_BYTES + 1)],
    "'name' is missing or invalid": [edited(name="../../evil"), edited(name=".hidden")],
    "time or protection type": [
        edited(made_at="2026-02-30T00:00:00Z"),
        edited(protection="none"),
    ],
    "'made_at'": [edited(made_at="today")],
    "'key_id'": [edited(key_id="../x")],
    "valid two-prime RSA-2048 key": [edited(public_key="AAAA")],
    "'public_key' is not valid base64": [edited(public_key="!")],
    "'nonce'": [edited(nonce="AAAA")],
    "'salt'": [edited(salt="")],
    "'sealed'": [edited(sealed="")],
    "'kdf'": [edited(kdf=None)],
    "'memory_kib'": [edited(memory_kib="8")],
    "'lanes'": [edited(lanes=True)],
    "outside the allowed range": [
        *(edited(memory_kib=1024 * 1024 + 1), edited(memory_kib=7), edited(iterations=17)),
        *(edited(iterations=0), edited(lanes=9, memory_kib=4096)),
    ],
    "not formatted exactly": [
        *(edited(algorithm="md5"), edited(cipher="none"), edited(note="hello")),
        *(edited().replace(b'"name"', b'"name": "user2",\n  "name"'), edited() + b"\n"),
    ],
}


@pytest.mark.parametrize("message", REFUSED)
def test_invalid_key_file_error_states_the_reason(message):
    for untrusted in REFUSED[message]:
        with pytest.raises(KeyStoreError) as caught:
            parse_key(untrusted)
        assert message in str(caught.value)


_STARVED = """
import resource
from dataclasses import replace
from approver_gui.signing.messages import KeyStoreError
from approver_gui.signing.key_file import Argon2Parameters, decrypt_key
from tests.signing.test_key_file import FACTOR, a_sealed_key, secret

file = replace(a_sealed_key(), cost=Argon2Parameters(1024 * 1024, 1, 1))
resource.setrlimit(resource.RLIMIT_AS, (512 * 2**20, 512 * 2**20))
try:
    decrypt_key(file, secret(), FACTOR, trusted=True)
except KeyStoreError as error:
    print(error)
"""


@pytest.mark.linux_only("needs RLIMIT_AS")
def test_insufficient_memory_for_decryption_is_reported():
    done = subprocess.run(
        [sys.executable, "-c", _STARVED], capture_output=True, text=True, check=False
    )
    assert "Not enough memory" in done.stdout, done.stderr
    assert "needs 1024 MiB" in done.stdout
    assert "Close other programs" in done.stdout


def test_backup_from_released_version_decrypts_and_signs():
    file = parse_key(sample("released-home/user1.backup.json"))
    code = b"RSX703KFN7JCKHEKTC9NG559X"  # Without the five checksum characters.
    key = decrypt_key(file, secret("correct horse battery 9"), code, trusted=False)
    assert file.header.guard is UnlockFactors.RECOVERY_CODE
    assert file.header.public.verify(DIGEST, key.sign(DIGEST))


def test_passphrase_is_normalised_and_validated_before_decryption():
    file = encrypt_key(a_key(), KEY_FILE_HEADER, secret("Sch\u00fcssel"), FACTOR, FAST_ARGON2)
    assert decrypt_key(file, secret("Schu\u0308ssel"), FACTOR, trusted=True)
    for typed in (b"\xff", "x" * 1025):  # Neither can be a passphrase.
        with pytest.raises(WrongPassphraseError, match="No attempt was made"):
            decrypt_key(file, secret(typed), FACTOR, trusted=True)


def test_secret_reveals_its_value_until_wiped():
    assert Secret("sp\u00e4\u00df").reveal() == b"sp\xc3\xa4\xc3\x9f"
    assert Secret(b"\x00\xff").reveal() == b"\x00\xff"
    assert Secret("\ud800").reveal() == b"\xed\xa0\x80"
    assert Secret("same") == Secret(b"same")
    assert Secret("same") not in (Secret("other"), "same")
    gone = Secret("gone")
    gone.wipe()
    assert gone.reveal() == b""
    assert not gone


def test_secret_is_hidden_in_output_and_cannot_be_copied_pickled_or_hashed():
    hidden = Secret("open sesame")
    shown = f"{hidden} {hidden!r} {hidden!s} {hidden:>30} {[hidden]}"
    assert "sesame" not in shown
    assert "hidden" in shown
    for operation in (copy.copy, copy.deepcopy, pickle.dumps):
        with pytest.raises(TypeError, match="cannot be copied"):
            operation(hidden)
    with pytest.raises(TypeError, match="unhashable"):
        hash(hidden)
