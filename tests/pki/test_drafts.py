# SPDX-License-Identifier: Apache-2.0
"""Tests for reading drafts and for checks K1 to K3."""

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ed25519, padding

from approver_gui.pki.drafts import DraftKind, check_draft, read_draft
from tests.hsm.embedded.owned import a_key
from tests.pki.draft_builders import (
    CA_CONSTRAINTS,
    ECDSA_SHA256,
    ROOT_FINGERPRINT,
    ROOT_KEY,
    SHA256,
    STRANGER_KEY,
    certificate_builder,
    tbs_certificate,
    tbs_crl,
    tbs_csr,
)


def issued_by(key):
    return x509.AuthorityKeyIdentifier.from_issuer_public_key(key.public_key())


def verdicts(data, algorithm=ECDSA_SHA256, fingerprint=ROOT_FINGERPRINT) -> str:
    findings = check_draft(read_draft(data), algorithm, fingerprint)
    return ", ".join(f"{finding.check_id} {finding.mark}" for finding in findings)


def test_each_kind_of_draft_is_recognised():
    assert [
        read_draft(data).kind
        for data in (tbs_certificate(CA_CONSTRAINTS), tbs_csr(), tbs_crl(1, [5]))
    ] == [*DraftKind]


def test_truncated_or_extended_data_is_not_a_draft():
    data = tbs_certificate(CA_CONSTRAINTS)
    assert not any(read_draft(data[:length]) for length in range(len(data)))
    assert read_draft(data + b"\0") is None


@pytest.mark.parametrize(
    "data",
    [tbs_certificate(CA_CONSTRAINTS, issued_by(ROOT_KEY)), tbs_csr(), tbs_crl(1, [5])],
    ids=len,
)
def test_changing_any_byte_never_raises(data):
    for at in range(len(data)):
        for bit in (1, 0x20, 0x80):
            if draft := read_draft(data[:at] + bytes([data[at] ^ bit]) + data[at + 1 :]):
                list(check_draft(draft, ECDSA_SHA256, ROOT_FINGERPRINT))


CASES = {
    "own root": (
        tbs_certificate(CA_CONSTRAINTS, issued_by(ROOT_KEY)),
        "K1 good, K2 good, K3 good",
    ),
    "stranger's root": (tbs_certificate(CA_CONSTRAINTS, key=STRANGER_KEY), "K1 good, K2 stop"),
    "in upper case": (
        tbs_certificate(CA_CONSTRAINTS, subject="ROOT", key=STRANGER_KEY),
        "K1 good, K2 stop",
    ),
    "another issuer": (
        tbs_certificate(CA_CONSTRAINTS, issued_by(STRANGER_KEY)),
        "K1 good, K2 good, K3 stop",
    ),
    "intermediate": (
        tbs_certificate(CA_CONSTRAINTS, subject="Sub", key=STRANGER_KEY),
        "K1 good",
    ),
    "own CSR": (tbs_csr(), "K2 good"),
    "stranger's CSR": (tbs_csr(STRANGER_KEY), "K2 stop"),
    "CRL": (tbs_crl(1, []), "K1 good"),
}


@pytest.mark.parametrize(("data", "expected"), CASES.values(), ids=CASES)
def test_draft_is_checked_against_the_signing_key(data, expected):
    assert verdicts(data) == expected


def test_root_certificate_draft_causes_a_stop_if_the_sheet_has_no_key_fingerprint():
    assert verdicts(tbs_certificate(CA_CONSTRAINTS), fingerprint=None) == "K1 good, K2 stop"


def test_draft_causes_a_stop_unless_it_is_signed_with_the_algorithm_it_specifies():
    leaf, pss = certificate_builder(subject="Leaf"), padding.PSS(padding.MGF1(SHA256), 32)
    edwards = ed25519.Ed25519PrivateKey.from_private_bytes(bytes(32))
    signed = {
        ECDSA_SHA256: leaf.sign(ROOT_KEY, SHA256),
        ("ecdsa", "sha384"): leaf.sign(ROOT_KEY, hashes.SHA384()),
        ("rsa-pkcs", "sha256"): leaf.sign(a_key("owner"), SHA256),
        ("rsa-pkcs-pss", "sha256"): leaf.sign(a_key("owner"), SHA256, rsa_padding=pss),
        ("ed25519", "sha512"): leaf.sign(edwards, None),
    }
    for named, artefact in signed.items():
        for used in signed:
            expected = "K1 good" if used == named else "K1 stop"
            assert verdicts(artefact.tbs_certificate_bytes, used) == expected
