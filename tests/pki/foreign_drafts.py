# SPDX-License-Identifier: Apache-2.0
"""Drafts and certificates for any public key, built as another program would build them."""

from datetime import UTC, datetime, timedelta

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import (
    Encoding,
    PublicFormat,
    load_pem_public_key,
)

from approver_gui.keys.pem import public_der
from approver_gui.parsing.der import SEQUENCE, element
from approver_gui.pki.drafts import ALGORITHMS, children

START = datetime(2026, 1, 1, tzinfo=UTC)
END = START + timedelta(days=3650)
STRANGER = Ed25519PrivateKey.from_private_bytes(bytes(range(32)))
ED25519_SHA512 = ("ed25519", "sha512")


def name(common_name: str) -> x509.Name:
    return x509.Name.from_rfc4514_string(f"CN={common_name}")


def _authority(pem: bytes) -> x509.AuthorityKeyIdentifier:
    return x509.AuthorityKeyIdentifier.from_issuer_public_key(load_pem_public_key(pem))


def _certificate(
    pem: bytes, subject: str, issuer: str, signer: bytes, end: datetime = END
) -> x509.Certificate:
    key = load_pem_public_key(pem)
    builder = x509.CertificateBuilder(name(issuer), name(subject), key, 4711, START, end)
    builder = builder.add_extension(x509.BasicConstraints(ca=True, path_length=None), True)
    builder = builder.add_extension(x509.SubjectKeyIdentifier.from_public_key(key), False)
    return builder.add_extension(_authority(signer), False).sign(STRANGER, None)


def certificate_of(pem: bytes, subject: str = "Root", *, end: datetime = END) -> bytes:
    """Return a certificate for a key, issued by another CA."""
    return _certificate(pem, subject, "Parent", pem, end).public_bytes(Encoding.PEM)


def _for_signer(draft: bytes, signer: bytes, hash_name: str) -> bytes:
    """Replace a draft's algorithm with that of the signing key."""
    identifier = children(public_der(signer))[0]
    if identifier not in ALGORITHMS:
        mechanism = "ecdsa" if hasattr(load_pem_public_key(signer), "curve") else "rsa-pkcs"
        identifier = next(der for der, to in ALGORITHMS.items() if to == (mechanism, hash_name))
    fields = children(draft)
    fields[next(at for at, field in enumerate(fields) if field[0] == SEQUENCE)] = identifier
    return element(SEQUENCE, b"".join(fields))


def certificate_draft(
    signer: bytes,
    subject: str = "Root",
    *,
    key: bytes = b"",
    authority: bytes = b"",
    hash_name: str = "sha256",
) -> bytes:
    certificate = _certificate(key or signer, subject, "Root", authority or signer)
    return _for_signer(certificate.tbs_certificate_bytes, signer, hash_name)


def crl_draft(
    signer: bytes, entries: int = 1, hash_name: str = "sha256", number: int = 0
) -> bytes:
    revoked = [x509.RevokedCertificateBuilder(n + 1, START).build() for n in range(entries)]
    builder = x509.CertificateRevocationListBuilder(name("Root"), START, END, [], revoked)
    if number:
        builder = builder.add_extension(x509.CRLNumber(number), False)
    crl = builder.add_extension(_authority(signer), False).sign(STRANGER, None)
    return _for_signer(crl.tbs_certlist_bytes, signer, hash_name)


def csr_draft(key: bytes) -> bytes:
    fields = b"\2\1\0" + name("Root").public_bytes() + public_der(key) + b"\xa0\0"
    return element(SEQUENCE, fields)


def public_pem_of(private) -> bytes:
    return private.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo)


STRANGER_PEM = public_pem_of(STRANGER)
ROOT_DRAFT = certificate_draft(STRANGER_PEM)
