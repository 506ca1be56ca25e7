# SPDX-License-Identifier: Apache-2.0
"""Tests for joining drafts and signatures, with keys in memory."""

import hashlib

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, mldsa
from cryptography.hazmat.primitives.asymmetric.utils import decode_dss_signature
from cryptography.hazmat.primitives.serialization import Encoding, pkcs7

from approver_gui.errors import RefusedError
from approver_gui.keys.signatures import digester
from approver_gui.pki.finishing import Finisher, chain_pem, cms_signature
from tests.coins.wallet import KEY
from tests.pki.foreign_drafts import (
    ED25519_SHA512,
    END,
    ROOT_DRAFT,
    START,
    STRANGER,
    STRANGER_PEM,
    certificate_draft,
    certificate_of,
    crl_draft,
    csr_draft,
    name,
    public_pem_of,
)
from tests.recorded import RecordedResults

HSM_KEY = ec.derive_private_key(41, ec.SECP256R1())
P256 = public_pem_of(HSM_KEY)


@pytest.fixture
def finisher():
    return Finisher(STRANGER_PEM, ED25519_SHA512, certificate_of(STRANGER_PEM))


def test_certificate_and_cms_are_not_built_if_the_signature_is_for_other_data(finisher):
    signature = STRANGER.sign(hashlib.sha512(ROOT_DRAFT).digest())
    with pytest.raises(RefusedError):
        finisher.pem("root.der", ROOT_DRAFT, signature)
    with pytest.raises(RefusedError):
        finisher.cms(ROOT_DRAFT, signature)


def test_signed_part_is_read_from_pem_and_der(finisher):
    signature = STRANGER.sign(ROOT_DRAFT)
    pem = finisher.pem("root.der", ROOT_DRAFT, signature)
    der = x509.load_pem_x509_certificate(pem).public_bytes(Encoding.DER)
    for data in (pem, der, b"Subject: Root\r\n" + pem.replace(b"\n", b"\r\n")):
        assert finisher.signed_part(data, signature) == (ROOT_DRAFT, True)
    assert finisher.signed_part(der[:-1] + bytes([der[-1] ^ 1]), signature) == (
        ROOT_DRAFT,
        False,
    )
    for data in (
        b"",
        b"\x30\0",
        b"text",
        pem + pem,
        der + b"\0",
        der[:-1],
        STRANGER_PEM,
        ROOT_DRAFT,
    ):
        with pytest.raises(ValueError):  # noqa: PT011
            finisher.signed_part(data, signature)


def test_cms_contains_each_certificate_once():
    own, parent = certificate_of(STRANGER_PEM), certificate_of(STRANGER_PEM, "Parent")
    cms = Finisher(STRANGER_PEM, ED25519_SHA512, own + parent + own).cms(
        b"data", STRANGER.sign(b"data")
    )
    found = [item.public_bytes(Encoding.PEM) for item in pkcs7.load_der_pkcs7_certificates(cms)]
    assert sorted(found) == sorted([own, parent])


def test_draft_for_another_ml_dsa_parameter_set_is_refused():
    small = public_pem_of(mldsa.MLDSA44PrivateKey.from_seed_bytes(bytes(32)))
    large = public_pem_of(mldsa.MLDSA65PrivateKey.from_seed_bytes(bytes(32)))
    finisher = Finisher(large, ("ml-dsa", "shake256"), certificate_of(large))
    with pytest.raises(RefusedError) as refusal:
        finisher.check_pem("crl.der", crl_draft(small))
    assert "parameter set" in str(refusal.value.detail)


def test_chain_pem_omits_a_private_key_in_the_file():
    options = (serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    certificate = certificate_of(STRANGER_PEM)
    assert (
        chain_pem(STRANGER.private_bytes(Encoding.PEM, *options) + certificate) == certificate
    )
    with pytest.raises(RefusedError):
        chain_pem(STRANGER_PEM)


@pytest.mark.parametrize("hash_name", ["sha256", "sha384", "sha512"])
def test_ecdsa_certificate_and_cms_use_the_hash_of_the_signature(hash_name):
    algorithm = getattr(hashes, hash_name.upper())()
    draft = certificate_draft(P256, hash_name=hash_name)
    der = HSM_KEY.sign(draft, ec.ECDSA(algorithm))
    raw = b"".join(half.to_bytes(32) for half in decode_dss_signature(der))
    finisher = Finisher(P256, ("ecdsa", hash_name), certificate_of(P256))
    certificate = x509.load_pem_x509_certificate(finisher.pem("root.der", draft, raw))
    certificate.verify_directly_issued_by(certificate)
    cms = finisher.cms(hashlib.new(hash_name, draft).digest(), raw)
    assert cms_signature(cms) == der
    number = {"sha256": "01", "sha384": "02", "sha512": "03"}[hash_name]
    assert cms.count(bytes.fromhex(f"06096086480165030402{number}")) == 2
    with pytest.raises(ValueError, match="not SignedData"):
        cms_signature(cms.replace(bytes.fromhex("f70d010702"), bytes.fromhex("f70d010703")))


def test_ml_dsa_cms_names_sha_512_as_its_digest():
    private = mldsa.MLDSA44PrivateKey.from_seed_bytes(bytes(32))
    finisher = Finisher(
        public_pem_of(private), ("ml-dsa", "shake256"), certificate_of(public_pem_of(private))
    )
    covered = digester(public_pem_of(private), "ml-dsa", "shake256")
    covered.update(b"data")
    cms = finisher.cms(covered.digest(), private.sign(b"data"))
    assert cms.count(bytes.fromhex("0609608648016503040203")) == 2


def checked(draft, certificate=b"", public=STRANGER_PEM, algorithm=ED25519_SHA512):
    return lambda: Finisher(public, algorithm, certificate).check_pem("a.der", draft).kind


def crl_for(serial):
    issuer = [x509.DirectoryName(name("Parent"))]
    builder = x509.CertificateRevocationListBuilder(name("Root"), START, END)
    builder = builder.add_extension(x509.AuthorityKeyIdentifier(None, issuer, serial), False)
    return builder.sign(STRANGER, None).tbs_certlist_bytes


OWN = certificate_of(STRANGER_PEM)
OWN_DER = x509.load_pem_x509_certificate(OWN).public_bytes(Encoding.DER)
RESULTS = RecordedResults(
    "finishing",
    {
        "root": checked(ROOT_DRAFT),
        "CSR": checked(csr_draft(STRANGER_PEM)),
        "CRL with a DER certificate": checked(crl_draft(STRANGER_PEM), OWN_DER),
        "CRL without a certificate": checked(crl_draft(STRANGER_PEM)),
        "other issuer": checked(crl_draft(STRANGER_PEM), certificate_of(STRANGER_PEM, "Other")),
        "other key identifier": checked(
            certificate_draft(STRANGER_PEM, "Leaf", key=P256, authority=P256), OWN
        ),
        **{f"issuer serial {n}": checked(crl_for(n), OWN) for n in (4711, 4712)},
        "certificate of another key": checked(ROOT_DRAFT, certificate_of(P256)),
        "unreadable certificate": checked(ROOT_DRAFT, b"x"),
        "not a draft": checked(b"x"),
        "draft for another key": checked(certificate_draft(P256)),
        "unsupported mechanism": checked(ROOT_DRAFT, algorithm=("ed25519ph", "sha512")),
        "mechanism of another key": checked(ROOT_DRAFT, algorithm=("ecdsa", "sha256")),
        "secp256k1": checked(ROOT_DRAFT, public=KEY.pem, algorithm=("ecdsa", "sha256")),
        "CMS without a certificate": lambda: Finisher(STRANGER_PEM, ED25519_SHA512, b"").cms(
            b"", b""
        ),
        "CMS": lambda: Finisher(STRANGER_PEM, ED25519_SHA512, OWN).cms(
            b"data", STRANGER.sign(b"data")
        ),
        "bad CMS signature": lambda: Finisher(STRANGER_PEM, ED25519_SHA512, OWN).cms(
            b"data", bytes(64)
        ),
        "bad signature": lambda: Finisher(STRANGER_PEM, ED25519_SHA512, b"").pem(
            "a", ROOT_DRAFT, bytes(64)
        ),
        "pem of no draft": lambda: Finisher(STRANGER_PEM, ED25519_SHA512, b"").pem(
            "a.der", b"x", b""
        ),
    },
)


@RESULTS.each_case
def test_result_equals_the_recorded_result(case):
    assert RESULTS.actual(case) == RESULTS.expected[case]
