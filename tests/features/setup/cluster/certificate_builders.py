# SPDX-License-Identifier: Apache-2.0
"""Builds realistic certificates in which a test can break exactly one thing.

They are assembled from DER elements, which allows version 1 certificates, multi-valued RDNs and
weak algorithms that libraries refuse to produce.
"""

import base64
import shutil
import subprocess
import textwrap
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from functools import cache
from pathlib import Path
from typing import Any

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, padding, rsa
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from approver_gui.cluster.port import CertificateRole, RootOwner
from approver_gui.features.setup.cluster.certificates import (
    FILE_NAMES,
    ROOT_FILE_NAMES,
    ClusterCertificates,
    TrustedRoots,
    fingerprint,
)
from approver_gui.parsing.der import element as encode

NOW, DAY = datetime(2026, 6, 1, 12, tzinfo=UTC), timedelta(days=1)
BEGINS, ENDS = datetime(2024, 1, 1, tzinfo=UTC), datetime(2036, 1, 1, tzinfo=UTC)
_OIDS = {"CN": "550403", "C": "550406", "L": "550407", "ST": "550408", "O": "55040a"}
_OIDS["OU"] = "55040b"
CURVES: dict[object, ec.EllipticCurve] = {
    "P-256": ec.SECP256R1(),
    "P-384": ec.SECP384R1(),
    "P-521": ec.SECP521R1(),
    "K-256": ec.SECP256K1(),
}


@cache
def key(name: str, kind: int | str = 2048) -> Any:
    """Return the cached key with this name. ``kind`` is an RSA size or a curve."""
    assert name
    if curve := CURVES.get(kind):
        return ec.generate_private_key(curve)
    return rsa.generate_private_key(65537, int(kind))


# --- DER elements ---


def element(tag: int, *parts: bytes) -> bytes:
    return encode(tag, b"".join(parts))


def oid(digits: str) -> bytes:
    return element(0x06, bytes.fromhex(digits))


def integer(number: int) -> bytes:
    return element(0x02, number.to_bytes(number.bit_length() // 8 + 1, "big"))


NULL, TRUE = element(0x05), element(0x01, b"\xff")


def named(number: str, *parameters: bytes) -> bytes:
    """Return an AlgorithmIdentifier for an object identifier."""
    return element(0x30, oid(number), *parameters)


def name(*rdns: Mapping[str, str]) -> bytes:
    """Return a distinguished name; each mapping is one RDN."""
    return element(0x30, *(_rdn(rdn) for rdn in rdns))


def _rdn(rdn: Mapping[str, str]) -> bytes:
    pairs = (
        element(0x30, oid(_OIDS[attribute]), element(0x0C, text.encode()))
        for attribute, text in rdn.items()
    )
    return element(0x31, *sorted(pairs))


def spki(holder: Any) -> bytes:
    """Return the SubjectPublicKeyInfo of a private or a public key."""
    public = holder.public_key() if hasattr(holder, "public_key") else holder
    info: bytes = public.public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
    return info


def extension(number: str, value: bytes, *critical: bytes) -> bytes:
    return element(0x30, oid(number), *critical, element(0x04, value))


def is_ca(value: bool, *, path_length: int | None = None) -> bytes:
    """Return a critical Basic Constraints extension."""
    limit = b"" if path_length is None else integer(path_length)
    return extension("551d13", element(0x30, TRUE if value else b"", limit), TRUE)


def key_usage(bits: int) -> bytes:
    """Return a critical one-byte Key Usage extension; 0x04 is keyCertSign."""
    return extension("551d0f", element(0x03, bytes((0, bits))), TRUE)


def key_id(value: bytes) -> bytes:
    return extension("551d0e", element(0x04, value))


def issuer_key_id(value: bytes) -> bytes:
    return extension("551d23", element(0x30, element(0x80, value)))


X400 = extension("551d11", element(0x30, element(0xA3, element(0x30))))
"""A Subject Alternative Name of a type that libraries recognise but cannot parse."""
_COUNTRY = element(0x30, element(0xA4, name({"C": "DE"})))
LIMITED = extension("551d1e", element(0x30, element(0xA0, _COUNTRY)), TRUE)
"""Name Constraints that permit only one country."""


# --- signature algorithms ---

RSA_KEY, EC_KEY = "2a864886f70d010101", "2a8648ce3d0201"
PSS, MASK = "2a864886f70d01010a", "2a864886f70d010108"
DIGESTS: dict[str, tuple[Any, str, str, str]] = {
    "MD5": (hashes.MD5(), "04", "", ""),
    "SHA-1": (hashes.SHA1(), "05", "", "2b0e03021a"),
    "SHA-224": (hashes.SHA224(), "0e", "01", "608648016503040204"),
    "SHA-256": (hashes.SHA256(), "0b", "02", "608648016503040201"),
    "SHA-384": (hashes.SHA384(), "0c", "03", "608648016503040202"),
    "SHA-512": (hashes.SHA512(), "0d", "04", "608648016503040203"),
}
"""For each hash: its object, the RSA and ECDSA OID suffixes, and its own OID."""


def pss(*more: bytes, digest: str = "SHA-256", mask: str = "", salt: int = 32) -> bytes:
    """Return the RSA-PSS AlgorithmIdentifier with its parameters."""
    inside, outside = (
        named(DIGESTS[hash_name][3], NULL) for hash_name in (digest, mask or digest)
    )
    parts = element(0xA0, inside), element(0xA1, named(MASK, outside))
    return named(PSS, element(0x30, *parts, element(0xA2, integer(salt)), *more))


def _signature_scheme(signer: Any, digest: str) -> tuple[bytes, tuple[Any, ...]]:
    """Return the AlgorithmIdentifier and the arguments for the key's ``sign`` method.

    ``digest`` is a name such as ``SHA-256``, or ``PSS SHA-256`` for RSA-PSS.
    """
    plain = digest.removeprefix("PSS ")
    hash_, of_rsa, of_ecdsa, _own = DIGESTS[plain]
    if isinstance(signer, ec.EllipticCurvePrivateKey):
        return named(f"2a8648ce3d0403{of_ecdsa}"), (ec.ECDSA(hash_),)
    if plain == digest:
        return named(f"2a864886f70d0101{of_rsa}", NULL), (padding.PKCS1v15(), hash_)
    size = hash_.digest_size
    return pss(digest=plain, salt=size), (padding.PSS(padding.MGF1(hash_), size), hash_)


def _signed(body: bytes, signer: Any, digest: str, algorithm: bytes) -> bytes:
    signature = signer.sign(body, *_signature_scheme(signer, digest)[1])
    return element(0x30, body, algorithm, element(0x03, b"\0", signature))


# --- certificates and CSRs ---


def certificate(
    *,
    subject: bytes,
    key: Any,
    issuer: bytes,
    signer: Any,
    version: int = 3,
    serial: int = 1,
    begins: datetime = BEGINS,
    ends: datetime = ENDS,
    digest: str = "SHA-256",
    extensions: Sequence[bytes] = (),
    algorithm: bytes = b"",
) -> bytes:
    """Return a DER certificate. ``algorithm`` overrides both signature algorithm fields."""
    version_field = element(0xA0, integer(version - 1)) if version > 1 else b""
    more = element(0xA3, element(0x30, *extensions)) if extensions else b""
    algorithm = algorithm or _signature_scheme(signer, digest)[0]
    body = (
        *(version_field, integer(serial), algorithm, issuer),
        *(element(0x30, _time(begins), _time(ends)), subject, spki(key), more),
    )
    return _signed(element(0x30, *body), signer, digest, algorithm)


def request(
    *,
    subject: bytes,
    key: Any,
    signer: Any = None,
    digest: str = "SHA-256",
    algorithm: bytes = b"",
) -> bytes:
    """Return a DER-encoded CSR."""
    body = element(0x30, integer(0), subject, spki(key), element(0xA0))
    signer = signer or key
    return _signed(body, signer, digest, algorithm or _signature_scheme(signer, digest)[0])


def _time(moment: datetime) -> bytes:
    tag, year = (0x17, "%y") if moment.year < 2050 else (0x18, "%Y")  # RFC 5280 4.1.2.5
    return element(tag, moment.strftime(f"{year}%m%d%H%M%SZ").encode())


def pem(der: bytes, label: str = "CERTIFICATE") -> bytes:
    lines = "\n".join(textwrap.wrap(base64.b64encode(der).decode(), 64))
    return f"-----BEGIN {label}-----\n{lines}\n-----END {label}-----\n".encode()


def csr(**about: Any) -> bytes:
    """Return a PEM-encoded CSR."""
    return pem(request(**about), "CERTIFICATE REQUEST")


def der(text: bytes) -> bytes:
    return base64.b64decode(b"".join(text.splitlines()[1:-1]))


# --- cluster certificates ---


@dataclass(frozen=True)
class Shape:
    """The certificate profile of a hardware family."""

    version: int  # of the manufacturer's certificates
    ca: tuple[bytes, ...]  # extensions of CA certificates
    owner_hardware: tuple[bytes, ...]  # extensions of AWS's hardware certificate
    organisation: str


CA = (is_ca(True), key_usage(0x06))
HSM1 = Shape(1, (), (is_ca(False), key_usage(0xA0)), "Cavium")
HSM2M = Shape(3, CA, CA, "Marvell")
SHAPES = (HSM1, HSM2M)
SERIAL = "5.3G1234-ICM000001"
AWS_NAME = name({"C": "US"}, {"O": "A cloud"}, {"CN": "Root of a cloud"})
MANUFACTURER_NAME = name({"C": "US"}, {"O": "A maker"}, {"CN": "Root of a maker"})


def hsm_name(shape: Shape = HSM2M, serial: str = SERIAL, partition: int | None = None) -> bytes:
    number = "" if partition is None else f":PARTN:{partition}"
    first = {"C": "US", "ST": "CA", "OU": "LS2", "L": "SanJose", "O": shape.organisation}
    return name(first, {"CN": f"HSM:{serial}{number}, for FIPS mode"})


def hsm_certificates(shape: Shape = HSM2M, **changes: dict[str, Any]) -> Any:
    """Return a cluster's certificates, with optional changes to their fields.

    For example, ``hsm={"serial": 7}`` sets the serial number of the HSM certificate. The return
    type is ``Any`` because the fields of ``ClusterCertificates`` are optional, whereas none of
    them is None here.
    """
    hardware = {"subject": hsm_name(shape), "key": key("hardware")}
    own = {"subject": hsm_name(shape, partition=1), "key": key("partition")}
    by_aws = {"issuer": AWS_NAME, "signer": key("aws")}
    by_maker = {"issuer": MANUFACTURER_NAME, "signer": key("maker")}
    by_maker |= {"version": shape.version, "extensions": shape.ca}
    defaults = {
        "hsm": {**own, "issuer": hsm_name(shape), "signer": key("hardware")},
        "aws_hardware": {**hardware, **by_aws, "extensions": shape.owner_hardware},
        "manufacturer_hardware": {**hardware, **by_maker},
        "aws_root": {"subject": AWS_NAME, "key": key("aws"), **by_aws, "extensions": CA},
        "manufacturer_root": {"subject": MANUFACTURER_NAME, "key": key("maker"), **by_maker},
    }
    pems: dict[str, Any] = {
        place: pem(certificate(**{**usual, **changes.get(place, {})}))
        for place, usual in defaults.items()
    }
    return ClusterCertificates(csr(**{**own, **changes.get("csr", {})}), **pems)


def write_certificates(
    folder: Path,
    cluster_certificates: ClusterCertificates,
    cluster_id: str = "cluster-abc",
    rename: Callable[[str], str] = str,
) -> Path:
    """Write certificates to a folder under AWS's file names, optionally renamed."""
    folder.mkdir(exist_ok=True)
    parts = {
        f"{cluster_id}_{FILE_NAMES[part]}": cluster_certificates.part(part)
        for part in CertificateRole
    }
    parts |= {ROOT_FILE_NAMES[root]: cluster_certificates.root(root) for root in RootOwner}
    for name, text in parts.items():
        if text is not None:
            (folder / rename(name)).write_bytes(text)
    return folder


def trust_in(cluster_certificates: ClusterCertificates) -> TrustedRoots:
    """Return a trust configuration in which both roots are confirmed."""
    return TrustedRoots(
        {
            root: fingerprint(pem)
            for root in RootOwner
            if (pem := cluster_certificates.root(root))
        }
    )


@dataclass(frozen=True)
class Disguise:
    """A fake private key whose public key encoding can be chosen freely.

    It reports ``info`` as its public key and signs with the key in ``behind``.
    """

    info: bytes
    behind: Any

    def public_bytes(self, _encoding: object, _kind: object) -> bytes:
        return self.info

    def sign(self, body: bytes, scheme: object, digest: object) -> Any:
        return self.behind.sign(body, scheme, digest)


def rsa_info(modulus: int, exponent: int, parameters: bytes = NULL) -> bytes:
    numbers = element(0x30, integer(modulus), integer(exponent))
    return element(0x30, named(RSA_KEY, parameters), element(0x03, b"\0", numbers))


def rewritten(private: Any, exponent: int = 65537, parameters: bytes = NULL) -> Disguise:
    """Return a key with the same modulus but a different exponent or encoding."""
    numbers = private.public_key().public_numbers()
    return Disguise(rsa_info(numbers.n, exponent, parameters), private)


# --- CA chains above an HSM certificate ---


@dataclass(frozen=True)
class Ca:
    name: str  # also the name of its key
    kind: int | str = 2048  # RSA key size or curve
    digest: str = "SHA-256"
    is_ca: bool | None = True
    path_length: int | None = None
    may_sign: bool | None = True
    begins: datetime = BEGINS
    ends: datetime = ENDS
    # overrides for the issuer's name, signing key and key identifier
    issuer: str = ""
    signer: str = ""
    above_id: bytes = b""

    @property
    def key(self) -> Any:
        return key(self.name, self.kind)

    def but(self, **changes: Any) -> Ca:
        return replace(self, **changes)


def of_length(count: int, **common: Any) -> tuple[Ca, ...]:
    """Return a chain of CAs, from the issuing CA up to the root."""
    names = ["Root", "Policy", "Regional", "Issuing", "Fifth", "Sixth"][:count]
    return tuple(Ca(name, **common) for name in reversed(names))


def certificates(cas: Sequence[Ca]) -> tuple[bytes, ...]:
    """Return PEM certificates, each signed by the next CA. The last is self-signed."""
    return tuple(
        _ca_certificate(ca, cas[min(at + 1, len(cas) - 1)]) for at, ca in enumerate(cas)
    )


def _ca_certificate(ca: Ca, above: Ca) -> bytes:
    extensions = [] if ca.is_ca is None else [is_ca(ca.is_ca, path_length=ca.path_length)]
    if ca.may_sign is not None:
        ids = (
            key_id(_key_identifier(ca.key)),
            issuer_key_id(ca.above_id or _key_identifier(above.key)),
        )
        extensions += [key_usage(0x06 if ca.may_sign else 0x80), *ids]
    encoded = certificate(
        subject=name({"CN": ca.name}),
        key=ca.key,
        issuer=name({"CN": ca.issuer or above.name}),
        signer=key(ca.signer or above.name, above.kind),
        begins=ca.begins,
        ends=ca.ends,
        digest=ca.digest,
        extensions=extensions,
    )
    return pem(encoded)


def _key_identifier(private: Any) -> bytes:
    return x509.SubjectKeyIdentifier.from_public_key(private.public_key()).digest


@cache
def a_request() -> bytes:
    """Return an HSM's CSR."""
    subject = name({"CN": "HSM:1234:PARTN:5, for FIPS mode"})
    return csr(subject=subject, key=key("hsm"))


def signed_by(ca: Ca, *, csr: bytes = b"", now: datetime = NOW) -> bytes:
    """Return the certificate that a CA issues for a CSR, by default ``a_request()``."""
    asked = x509.load_pem_x509_csr(csr or a_request())
    encoded = certificate(
        subject=asked.subject.public_bytes(),
        key=asked.public_key(),
        issuer=name({"CN": ca.name}),
        signer=ca.key,
        begins=now - DAY,
        ends=now + 3652 * DAY,
        digest=ca.digest,
        extensions=[issuer_key_id(_key_identifier(ca.key))],
    )
    return pem(encoded)


def openssl_accepts(
    folder: Path,
    leaf: bytes,
    root: bytes,
    *between: bytes,
    options: str = "-check_ss_sig",
    now: datetime = NOW,
) -> bool:
    """Return whether ``openssl verify`` accepts a certificate with this chain."""
    if shutil.which("openssl") is None:
        pytest.skip("needs openssl")
    for file, text in (("root", root), ("between", b"".join(between)), ("made", leaf)):
        (folder / file).write_bytes(text)
    line = f"openssl verify -no-CApath -no-CAstore {options} -attime {int(now.timestamp())}"
    line += " -CAfile root" + " -untrusted between" * bool(between) + " made"
    ended = subprocess.run(line.split(), cwd=folder, capture_output=True, check=False)
    return ended.returncode == 0
