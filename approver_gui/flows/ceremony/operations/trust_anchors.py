# SPDX-License-Identifier: Apache-2.0
"""Read and check the certificates that a cluster uses as trust anchors for mutual TLS (mTLS).

Source: AWS CloudHSM User Guide, "Register a trust anchor with CloudHSM CLI".
"""

from dataclasses import dataclass, field
from itertools import pairwise
from pathlib import Path

from approver_gui.cluster.reading import clean_chain, read_chain
from approver_gui.cluster.x509 import Certificate, name_text
from approver_gui.errors import CertificateError, RefusedError
from approver_gui.flows.user_files import read_file
from approver_gui.hsm.answers import TrustAnchor
from approver_gui.hsm.types import MAX_FILE_BYTES, MAX_TRUST_ANCHOR_BYTES
from approver_gui.text import Sentence, say

MAX_SUBJECT_CHARACTERS = 200


@dataclass(frozen=True, slots=True)
class AnchorChain:
    """A CA certificate followed by its issuers. Create it with :func:`parse_anchor`."""

    pem: bytes = field(repr=False)

    @property
    def certificates(self) -> tuple[Certificate, ...]:
        return read_chain(self.pem, "PEM")

    @property
    def subject(self) -> str:
        return _subject(self.certificates[0])

    @property
    def sha256(self) -> str:
        return self.certificates[0].fingerprint.hex()


@dataclass(frozen=True, slots=True)
class RegisteredAnchor:
    """A trust anchor on the cluster.

    The subject and SHA-256 are empty if its certificate cannot be parsed.
    """

    number: int
    subject: str
    sha256: str

    @property
    def reference(self) -> str:
        return f"0x{self.number:02x}"


def read_anchor(path: Path) -> AnchorChain:
    """Read a PEM file as :func:`parse_anchor` does. Also raises FileAccessError."""
    return parse_anchor(read_file(path, MAX_FILE_BYTES), path.name)


def parse_anchor(untrusted: bytes, file_name: str) -> AnchorChain:
    """Return the certificates of a PEM file in issuing order, without any other content.

    Raises:
        CertificateError: The file contains no certificate, or contains a private key.
        RefusedError: A cluster would not accept the certificates as a trust anchor.
    """
    chain = AnchorChain(clean_chain(untrusted, file_name))
    if problem := _problem(chain):
        raise RefusedError(
            say("Cannot use this certificate as a trust anchor"),
            problem.format(file=file_name, size=len(chain.pem), limit=MAX_TRUST_ANCHOR_BYTES),
            say("Choose the PEM file of the CA that issues your client certificates."),
        )
    return chain


def _problem(chain: AnchorChain) -> Sentence | None:
    certificates = chain.certificates
    if len(chain.pem) > MAX_TRUST_ANCHOR_BYTES:
        return say("The chain in {file} has {size} bytes. A cluster accepts at most {limit}.")
    # The sheet names the first certificate, so the file must not contain an unrelated CA.
    links = pairwise((*certificates, certificates[-1]))
    if any(certificate.issuer != issuer.subject for certificate, issuer in links):
        return say("{file} must contain one CA certificate and all its issuers up to the root.")
    if certificates[0].is_ca is False:
        return say("According to its Basic Constraints, the certificate in {file} is not a CA.")
    if not certificates[0].key.is_taken:
        return say(
            "The key in {file} is not supported. A trust anchor uses RSA with 2048, 3072 or"
            " 4096 bits, or the curve P-256, P-384 or P-521."
        )
    return None


def describe_anchor(anchor: TrustAnchor) -> RegisteredAnchor:
    number = int(anchor.reference, 16)
    try:
        certificate = read_chain(anchor.certificate.encode(errors="replace"), "PEM")[0]
    except CertificateError:  # an unreadable anchor must still be removable
        return RegisteredAnchor(number, "", "")
    return RegisteredAnchor(number, _subject(certificate), certificate.fingerprint.hex())


def _subject(certificate: Certificate) -> str:
    subject = name_text(certificate.subject)
    if len(subject) <= MAX_SUBJECT_CHARACTERS:
        return subject
    half = MAX_SUBJECT_CHARACTERS // 2
    return f"{subject[:half]}...{subject[-half:]}"
