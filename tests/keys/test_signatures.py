# SPDX-License-Identifier: Apache-2.0
"""Tests that Approver GUI and openssl both verify the cluster's signatures."""

import base64
import hashlib
from functools import cache

import pytest
from cryptography.hazmat.primitives.asymmetric.padding import MGF1, PSS, PKCS1v15
from cryptography.hazmat.primitives.asymmetric.utils import Prehashed
from cryptography.hazmat.primitives.hashes import SHA1, SHA256, SHA384, SHA512
from cryptography.hazmat.primitives.serialization import load_der_private_key
from hypothesis import example, given, settings
from hypothesis import strategies as st

from approver_gui.errors import KeyStoreError
from approver_gui.keys.signatures import diagnose, digest_info, forms, verifies
from approver_gui.keys.simulated_keys import ClusterKeys
from approver_gui.text import to_pgp_words
from approver_gui.tokens.voters import MistakeKind
from tests.keys.stand_ins import DIGEST, FAST_ARGON2, a_key, another_key, openssl

DATA = b"release 1.4.2\n"
HASHES = ("sha256", "sha384", "sha512")
SAFE = ClusterKeys(FAST_ARGON2)
MASTER = SAFE.new_master()
MECHANISMS = ("rsa-pkcs", "rsa-pkcs-pss", "ecdsa")
PLAIN = {"is_digest": False, "salt_bytes": None}


@pytest.fixture(scope="module")
def pairs():
    """Return the public PEM and the encrypted private key for each mechanism."""
    rsa, curve = SAFE.make_rsa(2048, MASTER), SAFE.make_ec("secp521r1", MASTER)
    generated = {"rsa-pkcs": rsa, "rsa-pkcs-pss": rsa, "ecdsa": curve}
    return {name: (SAFE.public_pem(spki), sealed) for name, (spki, sealed) in generated.items()}


def signed(pairs, mechanism, *about, **how):
    return SAFE.sign(pairs[mechanism][1], MASTER, mechanism, *about, **{**PLAIN, **how})


def holds(*about, **how):
    return verifies(*about, **{**PLAIN, **how})


@pytest.mark.parametrize("hash_function", HASHES)
@pytest.mark.parametrize("mechanism", MECHANISMS)
def test_signature_verifies_for_data_and_digest_and_fails_if_altered(
    pairs, mechanism, hash_function
):
    about = (pairs[mechanism][0], mechanism, hash_function)
    signature = signed(pairs, mechanism, hash_function, DATA)
    assert holds(*about, DATA, signature)
    assert not holds(*about, DATA + b"x", signature)
    for other in (signature[:-1] + bytes([signature[-1] ^ 1]), b"", signature + b"\0"):
        assert not holds(*about, DATA, other)
    digest = hashlib.new(hash_function, DATA).digest()
    sent = digest_info(hash_function, digest) if mechanism == "rsa-pkcs" else digest
    signature = signed(pairs, mechanism, hash_function, sent, is_digest=True)
    assert holds(*about, DATA, signature)
    assert holds(*about, sent, signature, is_digest=True)


def test_pss_signature_verifies_only_with_matching_salt_length(pairs):
    about = (pairs["rsa-pkcs-pss"][0], "rsa-pkcs-pss", "sha256", DATA)
    for size in (0, 20):
        signature = signed(pairs, *about[1:], salt_bytes=size)
        assert holds(*about, signature, salt_bytes=size)
        assert not holds(*about, signature)


def test_invalid_or_mismatched_public_key_is_rejected(pairs):
    edwards = openssl("pkey", "-pubout", data=openssl("genpkey", "-algorithm", "ed25519"))
    for pem, mechanism, message in (
        (pairs["rsa-pkcs"][0], "ecdsa", "Incompatible public key"),
        (pairs["ecdsa"][0], "rsa-pkcs", "Incompatible public key"),
        (edwards, "ecdsa", "Incompatible public key"),
        (b"", "ecdsa", "."),
        (b"no pem", "ecdsa", "."),
        (b"-----BEGIN PUBLIC KEY-----\nAAAA\n", "ecdsa", "."),
    ):
        with pytest.raises(KeyStoreError, match=message):
            holds(pem, mechanism, "sha256", DATA, b"x")


@pytest.mark.parametrize("mechanism", MECHANISMS)
def test_openssl_verifies_der_signature(pairs, mechanism, tmp_path):
    (tmp_path / "key.pem").write_bytes(pairs[mechanism][0])
    signature = signed(pairs, mechanism, "sha256", DATA)
    (tmp_path / "signature").write_bytes(forms(signature, mechanism).der)
    options = ["-sigopt", "rsa_padding_mode:pss"] * (mechanism == "rsa-pkcs-pss")
    files = ("-verify", str(tmp_path / "key.pem"), "-signature", str(tmp_path / "signature"))
    assert b"OK" in openssl("dgst", "-sha256", *files, *options, data=DATA)


def test_raw_der_and_base64_forms_encode_same_signature():
    raw = bytes(range(1, 65))
    ecdsa, rsa = forms(raw, "ecdsa"), forms(raw, "rsa-pkcs")
    assert ecdsa.raw == rsa.raw == rsa.der == raw
    assert base64.b64decode(ecdsa.base64) == raw
    assert ecdsa.der.startswith(b"\x30")
    for odd in (b"", b"abc"):
        with pytest.raises(ValueError, match="same length"):
            forms(odd, "ecdsa")


def test_digest_info_matches_openssl_encoding(tmp_path):
    config, output = tmp_path / "info.cnf", tmp_path / "made"
    for name in HASHES:
        digest = hashlib.new(name, DATA).digest()
        config.write_text(
            "asn1=SEQUENCE:info\n[info]\na=SEQUENCE:algorithm\n"
            f"d=FORMAT:HEX,OCTETSTRING:{digest.hex()}\n"
            f"[algorithm]\no=OID:{name}\nn=NULL\n"
        )
        openssl("asn1parse", "-genconf", str(config), "-noout", "-out", str(output))
        assert digest_info(name, digest) == output.read_bytes()
    with pytest.raises(ValueError, match="digest length does not match"):
        digest_info("sha256", bytes(31))


INFO = bytes.fromhex("3031300d060960864801650304020105000420")


@cache
def library_key():
    return load_der_private_key(a_key().der(), None)


def signed_block(content, padding=None):
    """Apply the raw RSA private operation to content with PKCS#1 v1.5 padding."""
    numbers = library_key().private_numbers()
    stuffing = b"\xff" * (253 - len(content)) if padding is None else padding
    block = int.from_bytes(b"\0\1" + stuffing + b"\0" + content, "big")
    return pow(block, numbers.d, numbers.public_numbers.n).to_bytes(256, "big")


def kind_of(signature):
    return diagnose(a_key().public, DIGEST, signature).kind


def test_diagnose_returns_none_for_correct_signature():
    assert diagnose(a_key().public, DIGEST, a_key().sign(DIGEST)) is None
    assert signed_block(INFO + DIGEST) == a_key().sign(DIGEST)  # checks the helper itself


TWICE = hashlib.sha256(DIGEST).digest()
CREATED = {
    MistakeKind.PSS: [
        library_key().sign(DIGEST, PSS(MGF1(SHA256()), salt), hashed)
        for salt in (0, 32, PSS.MAX_LENGTH)
        for hashed in (SHA256(), Prehashed(SHA256()))
    ],
    MistakeKind.HASHED_TWICE: [a_key().sign(TWICE), signed_block(TWICE)],
    MistakeKind.NO_DIGEST_INFO: [signed_block(DIGEST)],
    MistakeKind.REVERSED: [a_key().sign(DIGEST)[::-1]],
    MistakeKind.OTHER_CONTENT: list(
        map(signed_block, (b"", b"hello", INFO, INFO + DIGEST + b"!", bytes(245)))
    ),
    MistakeKind.OTHER_KEY: [
        another_key().sign(DIGEST),
        signed_block(DIGEST, padding=b"\xff" * 7),
        signed_block(DIGEST, padding=b"\xff" * 100 + b"\xfe" * 121),
        *(b"\xff" * 256, bytes(256), b"", a_key().sign(DIGEST)[1:]),
    ],
}


@pytest.mark.parametrize("kind", CREATED)
def test_diagnose_identifies_each_signing_mistake(kind):
    assert [kind_of(signature) for signature in CREATED[kind]] == [kind] * len(CREATED[kind])


@pytest.mark.parametrize("end", ["", "\n", "\r\n"])
@pytest.mark.parametrize(
    ("text", "kind"),
    [
        (DIGEST.hex(), MistakeKind.HEX_TEXT),
        (DIGEST.hex().upper(), MistakeKind.HEX_TEXT),
        (base64.b64encode(DIGEST).decode(), MistakeKind.BASE64_TEXT),
    ],
)
def test_diagnose_detects_digest_signed_as_hex_or_base64_text(text, kind, end):
    content = (text + end).encode()
    assert kind_of(a_key().sign(hashlib.sha256(content).digest())) is kind
    assert kind_of(signed_block(content)) is kind


def test_diagnose_names_wrong_hash_function_or_wrong_digest():
    for hash_function, name in (
        (SHA1(), "SHA-1"),
        (SHA384(), "SHA-384"),
        (SHA512(), "SHA-512"),
    ):
        signature = library_key().sign(DIGEST, PKCS1v15(), hash_function)
        mistake = diagnose(a_key().public, DIGEST, signature)
        assert (mistake.kind, name in str(mistake.message)) == (MistakeKind.OTHER_HASH, True)
    other = hashlib.sha256(b"another token").digest()
    mistake = diagnose(a_key().public, DIGEST, a_key().sign(other))
    assert (mistake.kind, mistake.signed_digest) == (MistakeKind.OTHER_DIGEST, other)
    assert " ".join(to_pgp_words(other)[:8]) in str(mistake.message)


@given(st.binary(max_size=300))
@example(b"\0" * 255 + b"\1")
@settings(max_examples=10)
def test_diagnose_reports_a_mistake_if_the_signature_is_arbitrary_bytes(signature):
    assert diagnose(a_key().public, DIGEST, signature) is not None
    with pytest.raises(ValueError, match="32 bytes"):
        diagnose(a_key().public, b"short", signature)
