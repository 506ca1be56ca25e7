# SPDX-License-Identifier: Apache-2.0
"""Tests for encrypting the embedded cluster's keys.

``test_signatures`` covers signing.
"""

import pytest
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from approver_gui.hsm.types import Curve, Mechanism
from approver_gui.keys.signature_algorithms import DIGEST_INFO
from approver_gui.keys.simulated_keys import MAX_OPEN_KEYS, REHEARSAL_COST, ClusterKeys
from approver_gui.signing.key_file import Secret
from tests.keys.stand_ins import DIGEST, FAST_ARGON2, a_key, another_key

SAFE = ClusterKeys(FAST_ARGON2)
MASTER = SAFE.new_master()
PASSWORD = Secret("lamp orbit cactus")
DATA = b"release 1.4.2\n"
_RSA_SPKI, RSA_SEALED = SAFE.make_rsa(2048, MASTER)
PLAIN = {"is_digest": False, "salt_bytes": None}


def sign(mechanism, payload=DATA, *, sealed=RSA_SEALED, master=MASTER, **how):
    return SAFE.sign(sealed, master, mechanism, "sha256", payload, **{**PLAIN, **how})


def flipped(data: bytes, at: int, bit: int = 1) -> bytes:
    return data[:at] + bytes([data[at] ^ bit]) + data[at + 1 :]


def test_master_key_decrypts_only_with_right_password_and_intact_data():
    assert SAFE.new_master() != SAFE.new_master()
    seal = SAFE.seal_master(MASTER, PASSWORD)
    assert REHEARSAL_COST.is_bearable()
    assert ClusterKeys(REHEARSAL_COST).open_master(seal, PASSWORD) == MASTER
    assert not any(hidden.reveal() in seal for hidden in (MASTER, PASSWORD))
    assert SAFE.seal_master(MASTER, PASSWORD) != seal
    for wrong in ("", "lamp orbit cactuS", "lamp orbit cactus\0"):
        assert SAFE.open_master(seal, Secret(wrong)) is None
    changed = [flipped(seal, at, 0x80) for at in (0, 3, 4, 8, 12, 16, 32, 44, len(seal) - 1)]
    cut = [seal[:size] for size in (0, 43, 44, 59, len(seal) - 1)]
    assert {SAFE.open_master(damaged, PASSWORD) for damaged in changed + cut} == {None}


@pytest.mark.parametrize(
    ("mechanism", "payload", "how"),
    [
        ("rsa-pkcs", DIGEST, {"is_digest": True}),  # without a DigestInfo
        ("rsa-pkcs", DIGEST_INFO["sha256"] + DIGEST[:-1], {"is_digest": True}),
        ("rsa-pkcs", DIGEST_INFO["sha384"] + bytes(48), {"is_digest": True}),
        ("rsa-pkcs-pss", DIGEST + b"!", {"is_digest": True}),
        ("rsa-pkcs-pss", DATA, {"salt_bytes": 223}),  # the maximum is 222
        ("rsa-pkcs-pss", DATA, {"salt_bytes": -1}),
        ("ecdsa", DATA, {}),
    ],
)
def test_sign_rejects_payload_or_salt_that_mechanism_does_not_allow(mechanism, payload, how):
    with pytest.raises(ValueError, match=r"."):
        sign(mechanism, payload, **how)


@pytest.mark.parametrize(("curve", "size"), [("P256", 32), ("P384", 48), ("P521", 66)])
def test_ecdsa_signature_is_fixed_length_r_and_s(curve, size):
    spki, sealed = SAFE.make_ec(Curve[curve], MASTER)
    signature = sign("ecdsa", sealed=sealed)
    assert len(signature) == 2 * size
    tried = (signature, signature + b"\0", bytes(2 * size))
    results = [
        SAFE.verify(spki, "ecdsa", "sha256", DATA, candidate, **PLAIN) for candidate in tried
    ]
    assert results == [True, False, False]
    with pytest.raises(ValueError, match="does not support rsa-pkcs"):
        sign("rsa-pkcs", sealed=sealed)


def test_private_key_decrypts_only_if_intact_and_with_its_master_key():
    assert sign("rsa-pkcs")  # puts the key in the cache
    wrong = [{"sealed": flipped(RSA_SEALED, at)} for at in (0, 12, len(RSA_SEALED) - 1)]
    for how in (*wrong, {"master": SAFE.new_master()}):
        with pytest.raises(ValueError, match="cannot decrypt"):
            sign("rsa-pkcs", **how)


def test_cache_of_decrypted_keys_is_bounded():
    safe = ClusterKeys(FAST_ARGON2)
    pairs = [safe.make_ec(Curve.P256, MASTER)[1] for _ in range(MAX_OPEN_KEYS + 3)]
    for sealed in (*pairs, *reversed(pairs)):
        safe.sign(sealed, MASTER, Mechanism.ECDSA, "sha256", DATA, **PLAIN)
    assert len(safe._open) == MAX_OPEN_KEYS


def test_unsupported_key_type_raises_type_error():
    x25519 = bytes.fromhex("302a300506032b656e032100") + bytes(32)
    with pytest.raises(TypeError):
        SAFE.public_pem(x25519)
    der = bytes.fromhex("302e020100300506032b656e04220420") + bytes(32)
    cipher = AESGCM(MASTER.reveal())
    sealed = bytes(12) + cipher.encrypt(bytes(12), der, b"approver-gui/cluster-key/1")
    with pytest.raises(TypeError):
        sign("ecdsa", sealed=sealed)


def test_approval_verifies_only_with_matching_key_and_digest():
    pem, signature = a_key().public.pem(), a_key().sign(DIGEST)
    assert SAFE.verify_approval(pem, DIGEST, signature)
    for other in (
        (another_key().public.pem(), DIGEST, signature),
        (pem, DIGEST[:-1], signature),
        (pem, DIGEST, b""),
        (b"no key", DIGEST, signature),
    ):
        assert not SAFE.verify_approval(*other)
    assert SAFE.is_approver_key(pem)
    assert not SAFE.is_approver_key(SAFE.public_pem(SAFE.make_rsa(3072, MASTER)[0]))
    assert not SAFE.is_approver_key(b"")
