# SPDX-License-Identifier: Apache-2.0
"""Signing and verification for every mechanism and key type that a cluster supports.

Pre-hashed input is a DER DigestInfo for ``rsa-pkcs``, the 64-byte mu for ``ml-dsa``, and
otherwise the digest. ``ed25519`` always signs the input as raw data. ECDSA signatures are r and
s concatenated, as the cluster returns them.

Sources: RFC 8017, section 9.2 (DigestInfo); FIPS 204 (ML-DSA and mu); RFC 8032 (Ed25519,
Ed25519ph).
"""

import hashlib
from types import ModuleType
from typing import Protocol, assert_never

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, mldsa, padding, rsa
from cryptography.hazmat.primitives.asymmetric.utils import (
    Prehashed,
    decode_dss_signature,
    encode_dss_signature,
)
from cryptography.hazmat.primitives.hashes import SHA256, SHA384, SHA512

from approver_gui.errors import KeyStoreError
from approver_gui.hashing import Hasher
from approver_gui.keys.algorithms import Hash, KeyKind, Mechanism
from approver_gui.system import pip_command
from approver_gui.text import say, verbatim

LatticePrivate = mldsa.MLDSA44PrivateKey | mldsa.MLDSA65PrivateKey | mldsa.MLDSA87PrivateKey
LatticePublic = mldsa.MLDSA44PublicKey | mldsa.MLDSA65PublicKey | mldsa.MLDSA87PublicKey
Private = (
    rsa.RSAPrivateKey | ec.EllipticCurvePrivateKey | ed25519.Ed25519PrivateKey | LatticePrivate
)
Public = rsa.RSAPublicKey | ec.EllipticCurvePublicKey | ed25519.Ed25519PublicKey | LatticePublic

MU_BYTES = 64
type _Hash = SHA256 | SHA384 | SHA512
_HASHES: dict[str, _Hash] = {"sha256": SHA256(), "sha384": SHA384(), "sha512": SHA512()}
DIGEST_INFO = {
    "sha256": bytes.fromhex("3031300d060960864801650304020105000420"),
    "sha384": bytes.fromhex("3041300d060960864801650304020205000430"),
    "sha512": bytes.fromhex("3051300d060960864801650304020305000440"),
}
"""The DigestInfo prefix for each hash function. Its last byte is the digest length."""
_LATTICES: dict[str, type[LatticePrivate]] = {
    KeyKind.ML_DSA_44.attribute_value: mldsa.MLDSA44PrivateKey,
    KeyKind.ML_DSA_65.attribute_value: mldsa.MLDSA65PrivateKey,
    KeyKind.ML_DSA_87.attribute_value: mldsa.MLDSA87PrivateKey,
}


class HashFunction(Protocol):
    """An incremental hash with the same interface as a ``hashlib`` object."""

    def update(self, data: bytes, /) -> None: ...

    def digest(self) -> bytes: ...


def new_lattice(name: str) -> LatticePrivate:
    return _LATTICES[name].generate()


class _Mu:
    """An incremental hash for mu, the value that ML-DSA signs in place of the message."""

    def __init__(self, key: LatticePublic) -> None:
        self._hasher = mldsa.MLDSAMuHasher(key)

    def update(self, data: bytes, /) -> None:
        self._hasher.update(data)

    def digest(self) -> bytes:
        return self._hasher.finalize()


def digester(mechanism: str, hash_function: str, key: Public) -> HashFunction:
    """Return an incremental hash whose digest can later be used to verify a signature."""
    if mechanism != Mechanism.ML_DSA:
        return Hasher(hash_function)
    if not isinstance(key, LatticePublic):
        raise TypeError("ml-dsa requires an ML-DSA key")
    return _Mu(key)


def sign(
    key: Private,
    mechanism: str,
    hash_function: str,
    payload: bytes,
    *,
    is_ready: bool,
    salt_bytes: int | None,
) -> bytes:
    """Sign a payload.

    Raises ValueError if the key, mechanism and payload are incompatible.
    """
    match key:
        case rsa.RSAPrivateKey():
            scheme, content = _scheme(mechanism, hash_function, payload, is_ready=is_ready)
            rsa_padding = _rsa_padding(mechanism, hash_function, salt_bytes)
            return key.sign(content, rsa_padding, scheme)
        case ec.EllipticCurvePrivateKey():
            _require(mechanism, Mechanism.ECDSA)
            scheme, content = _scheme(mechanism, hash_function, payload, is_ready=is_ready)
            halves = decode_dss_signature(key.sign(content, ec.ECDSA(scheme)))
            return b"".join(half.to_bytes(_order_bytes(key.curve), "big") for half in halves)
        case ed25519.Ed25519PrivateKey():
            if mechanism == Mechanism.ED25519PH:
                digest = _sha512(payload, is_ready=is_ready)
                return bytes(_ed25519ph().sign(key.private_bytes_raw(), digest))
            _require(mechanism, Mechanism.ED25519)
            return key.sign(payload)
        case mldsa.MLDSA44PrivateKey() | mldsa.MLDSA65PrivateKey() | mldsa.MLDSA87PrivateKey():
            _require(mechanism, Mechanism.ML_DSA)
            return key.sign_mu(_mu(payload)) if is_ready else key.sign(payload)
        case _:
            assert_never(key)


def verifies(
    key: Public,
    mechanism: str,
    hash_function: str,
    payload: bytes,
    signature: bytes,
    *,
    is_ready: bool,
    salt_bytes: int | None,
) -> bool:
    """Return whether a signature verifies. The arguments are as for :func:`sign`."""
    try:
        match key:
            case rsa.RSAPublicKey():
                scheme, content = _scheme(mechanism, hash_function, payload, is_ready=is_ready)
                rsa_padding = _rsa_padding(mechanism, hash_function, salt_bytes)
                key.verify(signature, content, rsa_padding, scheme)
            case ec.EllipticCurvePublicKey():
                _require(mechanism, Mechanism.ECDSA)
                scheme, content = _scheme(mechanism, hash_function, payload, is_ready=is_ready)
                if len(signature) != 2 * _order_bytes(key.curve):
                    return False
                key.verify(ecdsa_der(signature), content, ec.ECDSA(scheme))
            case ed25519.Ed25519PublicKey():
                if mechanism == Mechanism.ED25519PH:
                    digest = _sha512(payload, is_ready=is_ready)
                    return bool(
                        _ed25519ph().verifies(key.public_bytes_raw(), digest, signature)
                    )
                _require(mechanism, Mechanism.ED25519)
                key.verify(signature, payload)
            case mldsa.MLDSA44PublicKey() | mldsa.MLDSA65PublicKey() | mldsa.MLDSA87PublicKey():
                _require(mechanism, Mechanism.ML_DSA)
                if is_ready:
                    key.verify_mu(signature, _mu(payload))
                else:
                    key.verify(signature, payload)
            case _:
                assert_never(key)
    except InvalidSignature:
        return False
    return True


def _ed25519ph() -> ModuleType:
    try:
        from approver_gui.keys import ed25519ph
    except ImportError as error:
        raise KeyStoreError(
            say("Ed25519ph requires an additional package"),
            say("The package {name} is not installed.").format(
                name=error.name or "pycryptodome"
            ),
            say("Install it: {command}").format(command=verbatim(pip_command("pycryptodome"))),
        ) from error
    return ed25519ph


def _require(mechanism: str, wanted: Mechanism) -> None:
    if mechanism != wanted:
        raise ValueError(f"this key does not support {mechanism}")


def _mu(payload: bytes) -> bytes:
    if len(payload) != MU_BYTES:
        raise ValueError("mu must be 64 bytes long")
    return payload


def _sha512(payload: bytes, *, is_ready: bool) -> bytes:
    digest = payload if is_ready else hashlib.sha512(payload).digest()
    if len(digest) != Hash.SHA512.digest_bytes:
        raise ValueError("the digest length does not match the hash function")
    return digest


def _scheme(
    mechanism: str, hash_function: str, payload: bytes, *, is_ready: bool
) -> tuple[_Hash | Prehashed, bytes]:
    algorithm = _HASHES.get(hash_function)
    if algorithm is None:
        raise ValueError("this key does not support the hash function")
    if not is_ready:
        return algorithm, payload
    digest = payload
    if mechanism == Mechanism.RSA_PKCS:
        start = DIGEST_INFO[hash_function]
        if not payload.startswith(start):
            raise ValueError("the DigestInfo does not match the hash function")
        digest = payload.removeprefix(start)
    if len(digest) != algorithm.digest_size:
        raise ValueError("the digest length does not match the hash function")
    return Prehashed(algorithm), digest


def _rsa_padding(
    mechanism: str, hash_function: str, salt_bytes: int | None
) -> padding.PKCS1v15 | padding.PSS:
    if mechanism == Mechanism.RSA_PKCS:
        return padding.PKCS1v15()
    _require(mechanism, Mechanism.RSA_PKCS_PSS)
    algorithm = _HASHES[hash_function]
    salt = algorithm.digest_size if salt_bytes is None else salt_bytes
    return padding.PSS(padding.MGF1(algorithm), salt)


def _order_bytes(curve: ec.EllipticCurve) -> int:
    return (curve.key_size + 7) // 8


def ecdsa_der(signature: bytes) -> bytes:
    """Convert concatenated r and s to a DER Ecdsa-Sig-Value (RFC 3279)."""
    size = len(signature) // 2
    r, s = signature[:size], signature[size:]
    return encode_dss_signature(int.from_bytes(r, "big"), int.from_bytes(s, "big"))
