# SPDX-License-Identifier: Apache-2.0
"""Tests for reading drafts and for checks K1 to K3."""

import hashlib
from datetime import UTC, datetime, timedelta

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, padding

from approver_gui.pki.drafts import DraftKind, check_draft, read_draft, spki_of
from tests.hsm.embedded.owned import a_key

START = datetime(2026, 1, 1, tzinfo=UTC)
KEY, STRANGER = (ec.derive_private_key(number, ec.SECP256R1()) for number in (7, 8))
FINGERPRINT = hashlib.sha256(spki_of(KEY.public_key())).digest()
ECDSA, SHA256 = ("ecdsa", "sha256"), hashes.SHA256()
CA = x509.BasicConstraints(ca=True, path_length=None)


def name(common: str) -> x509.Name:
    return x509.Name.from_rfc4514_string(f"CN={common}")


def builder(*extensions, subject="Root", key=KEY):
    result = x509.CertificateBuilder(
        name("Root"), name(subject), key.public_key(), 1, START, START + timedelta(days=365)
    )
    for extension in extensions:
        result = result.add_extension(extension, critical=False)
    return result


def certificate(*extensions, **options) -> bytes:
    return builder(*extensions, **options).sign(KEY, SHA256).tbs_certificate_bytes


def csr(key=KEY) -> bytes:
    signed = x509.CertificateSigningRequestBuilder(name("Sub")).sign(key, SHA256)
    return signed.tbs_certrequest_bytes


def crl(number, serials, issuer="Root", reason=x509.ReasonFlags.key_compromise) -> bytes:
    code = x509.CRLReason(reason)
    extensions = [x509.Extension(code.oid, False, code)]
    entries = [x509.RevokedCertificateBuilder(n, START, extensions).build() for n in serials]
    result = x509.CertificateRevocationListBuilder(
        name(issuer), START, START + timedelta(days=30), [], entries
    )
    if number is not None:
        result = result.add_extension(x509.CRLNumber(number), critical=False)
    return result.sign(KEY, SHA256).tbs_certlist_bytes


def issued_by(key):
    return x509.AuthorityKeyIdentifier.from_issuer_public_key(key.public_key())


def verdicts(data, algorithm=ECDSA, fingerprint=FINGERPRINT) -> str:
    findings = check_draft(read_draft(data), algorithm, fingerprint)
    return ", ".join(f"{finding.check_id} {finding.mark}" for finding in findings)


def test_each_kind_of_draft_is_recognised():
    assert [read_draft(data).kind for data in (certificate(CA), csr(), crl(1, [5]))] == [
        *DraftKind
    ]


def test_truncated_or_extended_data_is_not_a_draft():
    data = certificate(CA)
    assert not any(read_draft(data[:length]) for length in range(len(data)))
    assert read_draft(data + b"\0") is None


@pytest.mark.parametrize("data", [certificate(CA, issued_by(KEY)), csr(), crl(1, [5])], ids=len)
def test_changing_any_byte_never_raises(data):
    for at in range(len(data)):
        for bit in (1, 0x20, 0x80):
            if draft := read_draft(data[:at] + bytes([data[at] ^ bit]) + data[at + 1 :]):
                list(check_draft(draft, ECDSA, FINGERPRINT))


CASES = {
    "own root": (certificate(CA, issued_by(KEY)), "K1 good, K2 good, K3 good"),
    "stranger's root": (certificate(CA, key=STRANGER), "K1 good, K2 stop"),
    "in upper case": (certificate(CA, subject="ROOT", key=STRANGER), "K1 good, K2 stop"),
    "another issuer": (certificate(CA, issued_by(STRANGER)), "K1 good, K2 good, K3 stop"),
    "intermediate": (certificate(CA, subject="Sub", key=STRANGER), "K1 good"),
    "own CSR": (csr(), "K2 good"),
    "stranger's CSR": (csr(STRANGER), "K2 stop"),
    "CRL": (crl(1, []), "K1 good"),
}


@pytest.mark.parametrize(("data", "expected"), CASES.values(), ids=CASES)
def test_draft_is_checked_against_the_signing_key(data, expected):
    assert verdicts(data) == expected


def test_root_certificate_draft_causes_a_stop_if_the_sheet_has_no_key_fingerprint():
    assert verdicts(certificate(CA), fingerprint=None) == "K1 good, K2 stop"


def test_draft_causes_a_stop_unless_it_is_signed_with_the_algorithm_it_specifies():
    leaf, pss = builder(subject="Leaf"), padding.PSS(padding.MGF1(SHA256), 32)
    edwards = ed25519.Ed25519PrivateKey.from_private_bytes(bytes(32))
    signed = {
        ECDSA: leaf.sign(KEY, SHA256),
        ("ecdsa", "sha384"): leaf.sign(KEY, hashes.SHA384()),
        ("rsa-pkcs", "sha256"): leaf.sign(a_key("owner"), SHA256),
        ("rsa-pkcs-pss", "sha256"): leaf.sign(a_key("owner"), SHA256, rsa_padding=pss),
        ("ed25519", "sha512"): leaf.sign(edwards, None),
    }
    for named, artefact in signed.items():
        for used in signed:
            expected = "K1 good" if used == named else "K1 stop"
            assert verdicts(artefact.tbs_certificate_bytes, used) == expected
