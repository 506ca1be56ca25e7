# SPDX-License-Identifier: Apache-2.0
"""Builds the bytes to be signed for certificates, CSRs and CRLs under one test root."""

import hashlib
from datetime import UTC, datetime, timedelta

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec

from approver_gui.pki.drafts import spki_of

VALID_FROM = datetime(2026, 1, 1, tzinfo=UTC)
ROOT_KEY, STRANGER_KEY = (ec.derive_private_key(number, ec.SECP256R1()) for number in (7, 8))
ROOT_FINGERPRINT = hashlib.sha256(spki_of(ROOT_KEY.public_key())).digest()
ECDSA_SHA256, SHA256 = ("ecdsa", "sha256"), hashes.SHA256()
CA_CONSTRAINTS = x509.BasicConstraints(ca=True, path_length=None)
LEAF_CONSTRAINTS = x509.BasicConstraints(ca=False, path_length=None)


def x509_name(common: str) -> x509.Name:
    return x509.Name.from_rfc4514_string(f"CN={common}")


def certificate_builder(*extensions, subject="Root", key=ROOT_KEY):
    result = x509.CertificateBuilder(
        x509_name("Root"),
        x509_name(subject),
        key.public_key(),
        1,
        VALID_FROM,
        VALID_FROM + timedelta(days=365),
    )
    for extension in extensions:
        result = result.add_extension(extension, critical=False)
    return result


def tbs_certificate(*extensions, **options) -> bytes:
    return (
        certificate_builder(*extensions, **options).sign(ROOT_KEY, SHA256).tbs_certificate_bytes
    )


def tbs_csr(key=ROOT_KEY) -> bytes:
    signed = x509.CertificateSigningRequestBuilder(x509_name("Sub")).sign(key, SHA256)
    return signed.tbs_certrequest_bytes


def tbs_crl(number, serials, issuer="Root", reason=x509.ReasonFlags.key_compromise) -> bytes:
    code = x509.CRLReason(reason)
    extensions = [x509.Extension(code.oid, False, code)]
    entries = [
        x509.RevokedCertificateBuilder(n, VALID_FROM, extensions).build() for n in serials
    ]
    result = x509.CertificateRevocationListBuilder(
        x509_name(issuer), VALID_FROM, VALID_FROM + timedelta(days=30), [], entries
    )
    if number is not None:
        result = result.add_extension(x509.CRLNumber(number), critical=False)
    return result.sign(ROOT_KEY, SHA256).tbs_certlist_bytes
