# SPDX-License-Identifier: Apache-2.0
"""Tests for joining drafts and signatures, with keys in memory."""

import hashlib

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import mldsa
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat, pkcs7

from approver_gui.errors import RefusedError
from approver_gui.pki.finishing import Finisher, chain_pem
from tests.pki.foreign_drafts import STRANGER, certificate_draft, certificate_of, crl_draft


def pem_of(private) -> bytes:
    return private.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo)


PUBLIC = pem_of(STRANGER)
ED25519 = ("ed25519", "sha512")
ROOT = certificate_draft(PUBLIC)


@pytest.fixture
def finisher():
    return Finisher(PUBLIC, ED25519, certificate_of(PUBLIC))


def test_certificate_and_cms_are_not_built_if_the_signature_is_for_other_data(finisher):
    signature = STRANGER.sign(hashlib.sha512(ROOT).digest())
    with pytest.raises(RefusedError):
        finisher.pem("root.der", ROOT, signature)
    with pytest.raises(RefusedError):
        finisher.cms(ROOT, signature)


def test_signed_part_is_read_from_pem_and_der(finisher):
    signature = STRANGER.sign(ROOT)
    pem = finisher.pem("root.der", ROOT, signature)
    der = x509.load_pem_x509_certificate(pem).public_bytes(Encoding.DER)
    for data in (pem, der, b"Subject: Root\r\n" + pem.replace(b"\n", b"\r\n")):
        assert finisher.signed_part(data, signature) == (ROOT, True)
    assert finisher.signed_part(der[:-1] + bytes([der[-1] ^ 1]), signature) == (ROOT, False)
    for data in (b"", b"\x30\0", b"text", pem + pem, der + b"\0", der[:-1], PUBLIC, ROOT):
        with pytest.raises(ValueError):  # noqa: PT011
            finisher.signed_part(data, signature)


def test_cms_contains_each_certificate_once():
    own, parent = certificate_of(PUBLIC), certificate_of(PUBLIC, "Parent")
    cms = Finisher(PUBLIC, ED25519, own + parent + own).cms(b"data", STRANGER.sign(b"data"))
    found = [item.public_bytes(Encoding.PEM) for item in pkcs7.load_der_pkcs7_certificates(cms)]
    assert sorted(found) == sorted([own, parent])


def test_draft_for_another_ml_dsa_parameter_set_is_refused():
    small = pem_of(mldsa.MLDSA44PrivateKey.from_seed_bytes(bytes(32)))
    large = pem_of(mldsa.MLDSA65PrivateKey.from_seed_bytes(bytes(32)))
    finisher = Finisher(large, ("ml-dsa", "shake256"), certificate_of(large))
    with pytest.raises(RefusedError) as refusal:
        finisher.check_pem("crl.der", crl_draft(small))
    assert "parameter set" in str(refusal.value.detail)


def test_chain_pem_omits_a_private_key_in_the_file():
    options = (serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    certificate = certificate_of(PUBLIC)
    assert (
        chain_pem(STRANGER.private_bytes(Encoding.PEM, *options) + certificate) == certificate
    )
    with pytest.raises(RefusedError):
        chain_pem(PUBLIC)
