# SPDX-License-Identifier: Apache-2.0
"""Certificates, CSRs and CRLs whose every field, stated algorithm and signature can differ."""

import warnings
from dataclasses import dataclass
from functools import cache

from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, ed448, ed25519, mldsa, padding, rsa
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from approver_gui.keys.x509_files import Crl, Csr, X509Certificate
from approver_gui.parsing.der import children
from tests.features.setup.cluster.certificate_builders import NULL, element, integer, oid

KINDS = (X509Certificate, Crl, Csr)
SHA256 = "608648016503040201"
SHA384 = "608648016503040202"
PSS = "2a864886f70d01010a"
_NIST = "6086480165030403"
_TIME = element(0x17, b"400101000000Z")


def sequence(*parts):
    return element(0x30, *parts)


def common_name(text=b"CA", tag=0x0C):
    return sequence(element(0x31, sequence(oid("550403"), element(tag, text))))


def pss(digest=SHA256, mask=SHA256, salt=32, *, trailer=None, null=NULL):
    """Return the algorithm identifier of a PSS signature, or of a key with these limits."""
    function = sequence(oid("2a864886f70d010108"), sequence(oid(mask), null))
    return sequence(
        oid(PSS),
        sequence(
            element(0xA0, sequence(oid(digest), null)),
            element(0xA1, function),
            element(0xA2, integer(salt)),
            b"" if trailer is None else element(0xA3, integer(trailer)),
        ),
    )


@cache
def private_key(key_type, _owner):
    """Return the same key for the same arguments."""
    if key_type == "dsa":
        with warnings.catch_warnings(action="ignore"):  # DSA is deprecated.
            from cryptography.hazmat.primitives.asymmetric import dsa

            return dsa.generate_private_key(1024)
    return {
        "rsa": lambda: rsa.generate_private_key(65537, 2048),
        "ec": lambda: ec.generate_private_key(ec.SECP256R1()),
        "ed25519": ed25519.Ed25519PrivateKey.generate,
        "ed448": ed448.Ed448PrivateKey.generate,
        "ml-dsa-44": mldsa.MLDSA44PrivateKey.generate,
        "ml-dsa-65": mldsa.MLDSA65PrivateKey.generate,
    }[key_type]()


@dataclass(frozen=True)
class Scheme:
    """A way to sign, and the algorithm identifier that truly describes it."""

    key_type: str
    algorithm: bytes
    arguments: tuple = ()

    def sign(self, data):
        return private_key(self.key_type, "CA").sign(data, *self.arguments)

    def spki(self, owner="CA", key_algorithm=None):
        public = private_key(self.key_type, owner).public_key()
        spki = public.public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
        return sequence(key_algorithm, children(spki)[1]) if key_algorithm else spki


def _rsa(number, digest):
    return Scheme("rsa", sequence(oid(number), NULL), (padding.PKCS1v15(), digest))


def _pss(algorithm, digest, mask, salt):
    return Scheme("rsa", algorithm, (padding.PSS(padding.MGF1(mask), salt), digest))


def _ecdsa(number, digest):
    return Scheme("ec", sequence(oid(number)), (ec.ECDSA(digest),))


SCHEMES = {
    "rsa-md5": _rsa("2a864886f70d010104", hashes.MD5()),
    "rsa-sha1": _rsa("2a864886f70d010105", hashes.SHA1()),
    "rsa-sha224": _rsa("2a864886f70d01010e", hashes.SHA224()),
    "rsa-sha256": _rsa("2a864886f70d01010b", hashes.SHA256()),
    "rsa-sha384": _rsa("2a864886f70d01010c", hashes.SHA384()),
    "rsa-sha512": _rsa("2a864886f70d01010d", hashes.SHA512()),
    "rsa-sha3": _rsa(f"{_NIST}0e", hashes.SHA3_256()),
    "pss": _pss(pss(), hashes.SHA256(), hashes.SHA256(), 32),
    "pss-defaults": _pss(sequence(oid(PSS), sequence()), hashes.SHA1(), hashes.SHA1(), 20),
    "pss-hash": _pss(pss(digest=SHA384), hashes.SHA384(), hashes.SHA256(), 32),
    "pss-mask": _pss(pss(mask=SHA384), hashes.SHA256(), hashes.SHA384(), 32),
    "pss-salt": _pss(pss(salt=48), hashes.SHA256(), hashes.SHA256(), 48),
    "ecdsa-sha1": _ecdsa("2a8648ce3d0401", hashes.SHA1()),
    "ecdsa-sha224": _ecdsa("2a8648ce3d040301", hashes.SHA224()),
    "ecdsa-sha256": _ecdsa("2a8648ce3d040302", hashes.SHA256()),
    "ecdsa-sha384": _ecdsa("2a8648ce3d040303", hashes.SHA384()),
    "ecdsa-sha512": _ecdsa("2a8648ce3d040304", hashes.SHA512()),
    "ecdsa-sha3": _ecdsa(f"{_NIST}0a", hashes.SHA3_256()),
    "dsa-sha1": Scheme("dsa", sequence(oid("2a8648ce380403")), (hashes.SHA1(),)),
    "dsa-sha256": Scheme("dsa", sequence(oid(f"{_NIST}02")), (hashes.SHA256(),)),
    "ed25519": Scheme("ed25519", sequence(oid("2b6570"))),
    "ed448": Scheme("ed448", sequence(oid("2b6571"))),
    "ml-dsa-44": Scheme("ml-dsa-44", sequence(oid(f"{_NIST}11"))),
    "ml-dsa-65": Scheme("ml-dsa-65", sequence(oid(f"{_NIST}12"))),
}


def signed_der(kind, scheme=SCHEMES["ecdsa-sha256"], **changes):
    """Return a signed object whose issuer and subject are the same unless they are changed.

    ``algorithm`` is stated in both places, and ``outer`` replaces the unsigned one.
    """
    algorithm = changes.get("algorithm", scheme.algorithm)
    subject = changes.get("subject", common_name())
    issuer = changes.get("issuer", subject)
    spki = changes.get("spki") or scheme.spki()
    extensions = sequence(*changes["extensions"]) if "extensions" in changes else b""
    if kind is Csr:
        request = extensions and sequence(oid("2a864886f70d01090e"), element(0x31, extensions))
        fields = [integer(0), subject, spki, element(0xA0, request)]
    elif kind is Crl:
        fields = [integer(1), algorithm, issuer, _TIME, _TIME]
        fields.append(extensions and element(0xA0, extensions))
    else:
        fields = [element(0xA0, integer(2)), element(0x02, changes.get("serial", b"\7"))]
        fields += [algorithm, issuer, sequence(_TIME, _TIME), subject, spki]
        fields.append(extensions and element(0xA3, extensions))
    body = sequence(*fields)
    signature = element(0x03, b"\0" + scheme.sign(body))
    return sequence(body, changes.get("outer", algorithm), signature)


def signer_of(scheme=SCHEMES["ecdsa-sha256"], **changes):
    """Return the certificate of the key that signs with a scheme."""
    return X509Certificate(signed_der(X509Certificate, scheme, **changes))
