# SPDX-License-Identifier: Apache-2.0
"""Simulated hardware certificates for an embedded cluster, structured like real ones.

The manufacturer root is X.509 v1, as in 2015, and the cloud root is a v3 CA. Both certify the
same hardware key and subject. The hardware key signs the HSM certificate, and the HSM key signs
the CSR. Every subject states that it is for a rehearsal, and all private keys are discarded
afterwards.

Source: AWS CloudHSM User Guide, "Verify the identity and authenticity of your cluster's HSM";
AWS CloudHSM API Reference, InitializeCluster; published bundles of the hsm1 family; RFC 5280,
section 4.1, for version 1.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.padding import PKCS1v15
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey, generate_private_key
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding

from approver_gui.keys.certifying import key_usage
from approver_gui.keys.x509_files import X509Certificate
from approver_gui.parsing.der import BIT_STRING, SEQUENCE, element, elements
from approver_gui.signing.rsa_key import EXPONENT, KEY_BITS

REHEARSAL = "a rehearsal, not an HSM"
_PLACE = ("O=Embedded cluster", "L=A file", "ST=Nowhere", "C=XX")
_DAY = timedelta(days=1)
_VERSION = 0xA0
_SERIAL_OF_HARDWARE = 1
_EXTENSIONS = 0xA3

type NewKey = Callable[[], RSAPrivateKey]


@dataclass(frozen=True, slots=True)
class HsmCertificates:
    """The manufacturer, AWS and HSM certificates of a cluster, and its CSR."""

    manufacturer_root: bytes  # self-signed, PEM
    aws_root: bytes  # self-signed, PEM
    manufacturer_hardware: bytes  # PEM; this and ``aws_hardware`` share a key and subject
    aws_hardware: bytes
    hsm: bytes  # signed by the hardware key, PEM
    csr: bytes  # signed by the HSM's own key, PEM


def new_key() -> RSAPrivateKey:
    """Generate a 2048-bit RSA key, which takes about 0.1 seconds."""
    return generate_private_key(EXPONENT, KEY_BITS)


def make(
    serial: str, now: datetime, key: NewKey = new_key, *, has_intermediate: bool = False
) -> HsmCertificates:
    """Create the certificates of a cluster. The serial number has at most 30 characters.

    With ``has_intermediate``, an intermediate CA issues the cloud's hardware certificate, and
    ``aws_hardware`` contains both certificates.
    """
    manufacturer = key()
    cloud = key()
    hardware = key()
    partition = key()
    manufacturer_name = _name("Rehearsal manufacturer root of an embedded cluster")
    cloud_name = _name("Rehearsal cloud root of an embedded cluster")
    hardware_name = _name(f"HSM:{serial}, for a rehearsal", "+")
    hsm_name = _name(f"HSM:{serial}:PARTN:1, for a rehearsal", "+")

    def about(
        subject: x509.Name, issuer: x509.Name, of: RSAPrivateKey, years: int, serial: int = 0
    ) -> _Builder:
        number = serial or x509.random_serial_number()
        builder = _Builder(issuer, subject, of.public_key(), number)
        return builder.not_valid_before(now - _DAY).not_valid_after(now + years * 365 * _DAY)

    hash_ = SHA256()
    root_1 = about(manufacturer_name, manufacturer_name, manufacturer, 20)
    root_2 = about(cloud_name, cloud_name, cloud, 20)
    hardware_1 = about(hardware_name, manufacturer_name, hardware, 15, _SERIAL_OF_HARDWARE)
    issuer = cloud
    issuer_name = cloud_name
    intermediate_pem = b""
    if has_intermediate:
        issuer = key()
        issuer_name = _name("Rehearsal intermediate CA of an embedded cluster")
        intermediate = about(issuer_name, cloud_name, issuer, 18)
        intermediate = _with_extensions(
            intermediate, is_authority=True, key=issuer, issuer=cloud
        )
        intermediate_pem = intermediate.sign(cloud, hash_).public_bytes(Encoding.PEM)
    hardware_2 = about(hardware_name, issuer_name, hardware, 15)
    hsm = about(hsm_name, hardware_name, partition, 10, _SERIAL_OF_HARDWARE)
    request = x509.CertificateSigningRequestBuilder(hsm_name).sign(partition, hash_)
    root_2 = _with_extensions(root_2, is_authority=True, key=cloud, issuer=cloud)
    hardware_2 = _with_extensions(hardware_2, is_authority=False, key=hardware, issuer=issuer)
    return HsmCertificates(
        manufacturer_root=_version_1(root_1.sign(manufacturer, hash_), manufacturer),
        aws_root=root_2.sign(cloud, hash_).public_bytes(Encoding.PEM),
        manufacturer_hardware=_version_1(hardware_1.sign(manufacturer, hash_), manufacturer),
        aws_hardware=hardware_2.sign(issuer, hash_).public_bytes(Encoding.PEM)
        + intermediate_pem,
        hsm=hsm.sign(hardware, hash_).public_bytes(Encoding.PEM),
        csr=request.public_bytes(Encoding.PEM),
    )


_Builder = x509.CertificateBuilder


def _with_extensions(
    builder: _Builder, *, is_authority: bool, key: RSAPrivateKey, issuer: RSAPrivateKey
) -> _Builder:
    """Add the extensions that AWS uses in its certificates to a builder."""
    uses = ("key_cert_sign", "crl_sign") if is_authority else ("key_encipherment",)
    usage = key_usage("digital_signature", *uses)
    own = x509.SubjectKeyIdentifier.from_public_key(key.public_key())
    above = x509.AuthorityKeyIdentifier.from_issuer_public_key(issuer.public_key())
    constraints = x509.BasicConstraints(ca=is_authority, path_length=None)
    builder = builder.add_extension(constraints, critical=is_authority)
    builder = builder.add_extension(usage, critical=True).add_extension(own, critical=False)
    return builder if is_authority else builder.add_extension(above, critical=False)


def _name(common_name: str, separator: str = ",") -> x509.Name:
    """Return a subject with the given Common Name.

    With "+" as the separator, the other attributes form one multi-valued RDN, as in real
    hardware certificates.
    """
    parts = (f"CN={common_name}", f"OU={REHEARSAL}", *_PLACE)
    first, *others = (re.sub(r'([,+"\\<>;])', r"\\\1", part) for part in parts)
    return x509.Name.from_rfc4514_string(f"{first},{separator.join(others)}")


# --- X.509 v1 certificates, which ``cryptography`` cannot build ---


def _version_1(certificate: x509.Certificate, issuer: RSAPrivateKey) -> bytes:
    """Convert a certificate to X.509 v1, sign it again and return it as PEM.

    The version field and the extensions are removed.
    """
    _tag, content = next(elements(certificate.tbs_certificate_bytes))
    parts = [part for part in elements(content) if part[0] not in (_VERSION, _EXTENSIONS)]
    plain = [element(*part) for part in parts]
    body = element(SEQUENCE, b"".join(plain))
    bits = element(BIT_STRING, b"\0" + issuer.sign(body, PKCS1v15(), SHA256()))
    der = element(SEQUENCE, body + plain[1] + bits)  # plain[1] is the signature algorithm
    return X509Certificate(der).pem
