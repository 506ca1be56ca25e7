# SPDX-License-Identifier: Apache-2.0
"""Find the root in a CA's folder, and describe CSRs and certificates as plain values."""

import hashlib
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from cryptography.hazmat.primitives.asymmetric.types import PublicKeyTypes
from cryptography.x509.oid import NameOID

from approver_gui.errors import RefusedError
from approver_gui.features.certificates.pki.alternative_names import requested_names
from approver_gui.features.certificates.pki.order_file import is_dns_name
from approver_gui.features.certificates.pki.order_warnings import labelled_names
from approver_gui.features.certificates.pki.orders import PURPOSES, read_holder
from approver_gui.keys.certifying import is_authority
from approver_gui.keys.x509_files import NOT_UNDERSTOOD, Crl, Csr, X509Certificate
from approver_gui.parsing.text import ParseError
from approver_gui.pki.drafts import DraftKind, extension, read_draft, spki_of
from approver_gui.pki.record import about, is_from, signed_files
from approver_gui.text import say

ROOT_FILE = "root.pem"


@dataclass(frozen=True, slots=True)
class RootFile:
    """A self-signed CA certificate and the file that contains it."""

    path: Path
    certificate: X509Certificate = field(repr=False)

    @property
    def pem(self) -> bytes:
        return self.certificate.pem

    @property
    def spki(self) -> bytes:
        return spki_of(self.certificate.public_key())

    def has_signed(self, artefact: bytes) -> bool:
        """Return whether a PEM certificate or CRL was issued and signed by this root."""
        for load in (X509Certificate.in_pem, Crl.in_pem):
            with suppress(ValueError, *NOT_UNDERSTOOD):
                return is_from(load(artefact)[0], self.certificate)
        return False

    def draft_kind(self, untrusted: bytes) -> DraftKind | None:
        """Return a draft's kind, or None unless the draft names this root as its issuer."""
        draft = read_draft(untrusted)
        issuer = getattr(draft.parsed, "issuer", None) if draft else None
        return draft.kind if draft and issuer == self.certificate.subject else None


def certificates_in(folder: Path) -> Iterator[tuple[Path, X509Certificate]]:
    return ((p, c) for p, c in signed_files(folder) if isinstance(c, X509Certificate))


def find_root(folder: Path) -> RootFile | None:
    """Return the root certificate in a folder, or None if there is none.

    If there are several roots, the one in ``root.pem`` is used. Raises RefusedError if the root
    is ambiguous or a file is damaged.
    """
    roots = [
        RootFile(p, c) for p, c in certificates_in(folder) if is_from(c, c) and is_authority(c)
    ]
    roots = [root for root in roots if root.path.name == ROOT_FILE] or roots
    if len({root.certificate for root in roots}) > 1:
        names = tuple(root.path.name for root in roots)
        raise RefusedError(
            say("Cannot identify the CA's root"),
            say("The folder contains several roots: {files}.").format(files=names),
            say("Put this CA's root in a file of its own, named root.pem."),
        )
    # A file with only the root sorts first, since orders name it as the issuer.
    return min(roots, key=lambda root: root.path.stat().st_size, default=None)


def purpose_names(certificate: X509Certificate) -> tuple[str, ...]:
    names = {oid: name for name, oid in PURPOSES.items()}
    usages = extension(certificate, x509.ExtendedKeyUsage) or ()
    return tuple(names.get(oid, oid.dotted_string) for oid in usages)


@dataclass(frozen=True, slots=True)
class CertificateDetails:
    """The fields of an issued certificate that the window shows. The names are untrusted."""

    common_name: str
    names: tuple[str, ...]  # the Subject Alternative Names, each with its type
    purposes: tuple[str, ...]  # the Extended Key Usages, named as in order files
    key: str  # such as "RSA 3072"; empty if the type is not supported
    valid_from: datetime
    der: bytes = field(repr=False)
    pem: bytes = field(repr=False)
    draft_sha256: bytes  # of the part that the CA signed


def details_of(certificate: X509Certificate) -> CertificateDetails:
    key = ""
    with suppress(ValueError, *NOT_UNDERSTOOD):
        key = _key_type(certificate.public_key())
    return CertificateDetails(
        _common_name(certificate.subject),
        tuple(labelled_names(certificate)),
        purpose_names(certificate),
        key,
        certificate.not_valid_before_utc,
        certificate.der,
        certificate.pem,
        hashlib.sha256(certificate.signed_part).digest(),
    )


def _key_type(key: PublicKeyTypes) -> str:
    if isinstance(key, rsa.RSAPublicKey):
        return f"RSA {key.key_size}"
    if isinstance(key, ec.EllipticCurvePublicKey):
        return f"EC {key.curve.name}"
    return type(key).__name__.removesuffix("PublicKey").replace("MLDSA", "ML-DSA-")


def _common_name(subject: x509.Name) -> str:
    names = subject.get_attributes_for_oid(NameOID.COMMON_NAME)
    return str(names[-1].value) if names else ""


@dataclass(frozen=True, slots=True)
class CsrSummary:
    """A CSR whose signature verifies. The names are untrusted."""

    subject: str
    common_name: str
    key: str  # such as "RSA 3072"
    key_sha256: bytes
    pem: bytes = field(repr=False)
    names: tuple[str, ...] = ()  # the requested names that an order can contain, with types

    @property
    def host_name(self) -> str:
        """The common name if it looks like a host name, otherwise an empty string."""
        name = self.common_name
        return name if "." in name and is_dns_name(name.removeprefix("*.")) else ""


def read_csr(path: Path) -> CsrSummary:
    """Read and verify a CSR. Raises RefusedError or FileAccessError."""
    title = say("Cannot use this CSR")
    hint = say("Choose another file, or ask for a new CSR.")
    try:
        csr, key = read_holder(path)
    except ParseError as error:
        raise RefusedError(
            title, about(path.name, error.what), error.next_step(hint)
        ) from error
    if not isinstance(csr, Csr):
        raise RefusedError(title, about(path.name, say("it is a certificate, not a CSR")), hint)
    return CsrSummary(
        csr.subject.rfc4514_string(),
        _common_name(csr.subject),
        _key_type(key),
        hashlib.sha256(spki_of(key)).digest(),
        csr.pem,
        requested_names(csr),
    )
