# SPDX-License-Identifier: Apache-2.0
"""Tests of the signature algorithms against other libraries and test vectors."""

import base64
import hashlib

import pytest
from cryptography.hazmat.primitives.asymmetric import mldsa
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from dilithium_py.ml_dsa import ML_DSA_44, ML_DSA_65, ML_DSA_87

from approver_gui.keys import signature_algorithms
from approver_gui.keys.algorithms import Hash, KeyKind, Mechanism

LATTICES = {
    KeyKind.ML_DSA_44: (ML_DSA_44, 1312, 2420),
    KeyKind.ML_DSA_65: (ML_DSA_65, 1952, 3309),
    KeyKind.ML_DSA_87: (ML_DSA_87, 2592, 4627),
}
PUBLIC = {
    KeyKind.ML_DSA_44: mldsa.MLDSA44PublicKey,
    KeyKind.ML_DSA_65: mldsa.MLDSA65PublicKey,
    KeyKind.ML_DSA_87: mldsa.MLDSA87PublicKey,
}
DATA = b"release 1.4.2\n"
SEED = bytes.fromhex("833fe62409237b9d62ec77587520911e9a759cec1d19755b7da901b96dca3d42")
"""From the test vector in RFC 8032, section 7.3; AWS's guide has the same signature."""
PUBLISHED = (
    "mKcCIvC4Ehqp0w+BPWg/gJ5GK0acf/h2OUmbuU5trkEx+FBCRjwqNVogA9BirfWqoQuMYeY2Biqq0RwqJgg0Bg=="
)


def sign(key, mechanism, payload=DATA, *, is_ready=False):
    how = {"is_ready": is_ready, "salt_bytes": None}
    return signature_algorithms.sign(key, mechanism, mechanism.hashes[0], payload, **how)


def verifies(key, mechanism, signature, payload=DATA, *, is_ready=False):
    how = {"is_ready": is_ready, "salt_bytes": None}
    return signature_algorithms.verifies(
        key, mechanism, mechanism.hashes[0], payload, signature, **how
    )


@pytest.mark.parametrize("kind", LATTICES)
def test_ml_dsa_signature_verifies_with_independent_implementation(kind):
    other, key_bytes, signature_bytes = LATTICES[kind]
    key = signature_algorithms.new_lattice(kind.attribute_value)
    public = key.public_key()
    raw = public.public_bytes_raw()
    assert len(raw) == key_bytes
    digester = signature_algorithms.digester(Mechanism.ML_DSA, Hash.SHAKE256, public)
    for piece in (DATA[:5], DATA[5:]):
        digester.update(piece)
    mu = digester.digest()

    whole = sign(key, Mechanism.ML_DSA)
    hashed = sign(key, Mechanism.ML_DSA, mu, is_ready=True)

    for signature in (whole, hashed):
        assert len(signature) == signature_bytes
        assert other.verify(raw, DATA, signature)
        assert verifies(public, Mechanism.ML_DSA, signature)
        assert verifies(public, Mechanism.ML_DSA, signature, mu, is_ready=True)
        assert not other.verify(raw, DATA + b"!", signature)
        assert not verifies(public, Mechanism.ML_DSA, signature, DATA + b"!")


@pytest.mark.parametrize("kind", LATTICES)
def test_ml_dsa_signature_from_independent_implementation_verifies(kind, dice):
    other, _key_bytes, _signature_bytes = LATTICES[kind]
    raw, secret = other.key_derive(dice.randbytes(32))
    public = PUBLIC[kind].from_public_bytes(raw)
    mu = other.prehash_external_mu(raw, DATA)
    signature = other.sign(secret, DATA)
    assert verifies(public, Mechanism.ML_DSA, signature)
    assert verifies(public, Mechanism.ML_DSA, signature, mu, is_ready=True)
    assert not verifies(public, Mechanism.ML_DSA, signature[:-1])
    with pytest.raises(ValueError, match="64 bytes"):
        verifies(public, Mechanism.ML_DSA, signature, mu[:-1], is_ready=True)


def test_ed25519ph_matches_rfc_8032_vector_for_data_and_digest():
    key = Ed25519PrivateKey.from_private_bytes(SEED)
    published, digest = base64.b64decode(PUBLISHED), hashlib.sha512(b"abc").digest()
    assert sign(key, Mechanism.ED25519PH, b"abc") == published
    assert sign(key, Mechanism.ED25519PH, digest, is_ready=True) == published
    public = key.public_key()
    assert verifies(public, Mechanism.ED25519PH, published, b"abc")
    assert verifies(public, Mechanism.ED25519PH, published, digest, is_ready=True)
    assert not verifies(public, Mechanism.ED25519PH, published, b"abd")
    assert not verifies(public, Mechanism.ED25519PH, published[:-1], b"abc")
    assert not verifies(public, Mechanism.ED25519, published, b"abc")
    with pytest.raises(ValueError, match="digest length does not match"):
        verifies(public, Mechanism.ED25519PH, published, b"abc", is_ready=True)


def test_ed25519_signs_data_without_prehashing():
    key = Ed25519PrivateKey.from_private_bytes(SEED)
    signature = sign(key, Mechanism.ED25519)
    assert signature == key.sign(DATA)
    assert verifies(key.public_key(), Mechanism.ED25519, signature)
    assert not verifies(key.public_key(), Mechanism.ED25519, signature, DATA + b"!")
    assert not verifies(key.public_key(), Mechanism.ED25519PH, signature)


@pytest.mark.parametrize("mechanism", Mechanism)
def test_key_rejects_mechanisms_of_other_key_types(mechanism):
    keys = {
        KeyKind.ML_DSA_44: signature_algorithms.new_lattice("ML-DSA-44"),
        KeyKind.ED25519: Ed25519PrivateKey.from_private_bytes(SEED),
    }
    for kind, key in keys.items():
        if mechanism not in kind.mechanisms:
            with pytest.raises(ValueError, match="does not support"):
                sign(key, mechanism)
            with pytest.raises(ValueError, match="does not support"):
                verifies(key.public_key(), mechanism, b"")
