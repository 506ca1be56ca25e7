# SPDX-License-Identifier: Apache-2.0
"""Writes a root CA's folder and a CSR for the screenshots. Their keys are discarded."""

from datetime import datetime, timedelta
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding
from cryptography.x509.oid import ExtendedKeyUsageOID

_ROOT = "Example GmbH Root CA"
_REVOKED = "test.example.com"
_DAYS_LEFT = {
    _ROOT: 7100,
    "Example GmbH Issuing CA": 1640,
    "pay.example.com": 360,
    "shop.example.com": 283,
    "vpn.example.com": 269,
    "mail.example.com": 219,
    _REVOKED: 73,
    "portal.example.com": 19,
}


def write_ca_folder(folder: Path, now: datetime) -> None:
    """Write a root, its certificates, and a CRL that revokes one of them."""
    folder.mkdir()
    root_key = ec.generate_private_key(ec.SECP256R1())
    serials = {}
    for name, days in _DAYS_LEFT.items():
        key = root_key if name == _ROOT else ec.generate_private_key(ec.SECP256R1())
        is_ca = name.endswith(" CA")
        expiry = now + timedelta(days=days, hours=1)
        serials[name] = x509.random_serial_number()
        start = now - timedelta(days=400) if is_ca else expiry - timedelta(days=365)
        builder = x509.CertificateBuilder(
            _subject(_ROOT), _subject(name), key.public_key(), serials[name]
        )
        builder = builder.not_valid_before(start).not_valid_after(expiry)
        builder = builder.add_extension(x509.BasicConstraints(is_ca, None), critical=True)
        if not is_ca:
            names = x509.SubjectAlternativeName([x509.DNSName(name)])
            usage = x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH])
            builder = builder.add_extension(names, critical=False)
            builder = builder.add_extension(usage, critical=False)
        path = folder / ("root.pem" if name == _ROOT else f"{name}.pem")
        path.write_bytes(builder.sign(root_key, SHA256()).public_bytes(Encoding.PEM))
    published = now - timedelta(days=25)
    entry = x509.RevokedCertificateBuilder().serial_number(serials[_REVOKED])
    crl = (
        x509.CertificateRevocationListBuilder(_subject(_ROOT))
        .last_update(published)
        .next_update(published + timedelta(days=180))
        .add_extension(x509.CRLNumber(3), critical=False)
        .add_revoked_certificate(entry.revocation_date(published).build())
    )
    (folder / "crl-3.pem").write_bytes(crl.sign(root_key, SHA256()).public_bytes(Encoding.PEM))


def write_csr(path: Path) -> None:
    """Write a CSR for the host that the file is named after."""
    names = x509.SubjectAlternativeName([x509.DNSName(path.stem)])
    builder = x509.CertificateSigningRequestBuilder(_subject(path.stem))
    key = ec.generate_private_key(ec.SECP256R1())
    csr = builder.add_extension(names, critical=False).sign(key, SHA256())
    path.write_bytes(csr.public_bytes(Encoding.PEM))


def _subject(common_name: str) -> x509.Name:
    return x509.Name.from_rfc4514_string(f"CN={common_name},O=Example GmbH")
