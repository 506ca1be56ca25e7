# SPDX-License-Identifier: Apache-2.0
"""Public keys on the curve secp256k1, and the conversion of the cluster's signatures.

A public key is passed around as its 33-byte compressed point. Source: SEC 1 and SEC 2.
"""

import re
from contextlib import suppress
from dataclasses import dataclass

from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, utils

from approver_gui.coins.hashes import sha256
from approver_gui.coins.refusals import TransactionError
from approver_gui.errors import RefusedError
from approver_gui.keys.pem import public_der
from approver_gui.signing.checks import stop
from approver_gui.text import say

PRIME = 2**256 - 2**32 - 977
ORDER = 0xFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFEBAAEDCE6AF48A03BBFD25E8CD0364141
_CURVE = ec.SECP256K1()
_PREHASHED = ec.ECDSA(utils.Prehashed(hashes.SHA256()))  # any digest of 32 bytes
_ALGORITHM = bytes.fromhex("301006072a8648ce3d020106052b8104000a")  # RFC 5480


def public_key_of(untrusted_pem: bytes) -> bytes:
    """Return the compressed point of a public key in PEM format.

    Raises KeyStoreError if the file is not a public key, and RefusedError for another curve.
    """
    with suppress(ValueError, UnsupportedAlgorithm):
        key = serialization.load_der_public_key(public_der(untrusted_pem))
        if isinstance(key, ec.EllipticCurvePublicKey) and key.curve.name == _CURVE.name:
            return key.public_bytes(
                serialization.Encoding.X962, serialization.PublicFormat.CompressedPoint
            )
    raise RefusedError(
        say("This is not a secp256k1 key"),
        say("Bitcoin and Ethereum accept only keys on the curve secp256k1."),
        say("Use a key of the type ec-secp256k1."),
    )


def parse_public_key(untrusted: str) -> bytes:
    """Parse a compressed point in lower-case hex. Raises TransactionError."""
    if re.fullmatch("0[23][0-9a-f]{64}", untrusted):
        with suppress(ValueError):
            _load(public_key := bytes.fromhex(untrusted))
            return public_key
    message = say("The public key in the sheet is not a compressed point on secp256k1.")
    raise TransactionError(stop("X1", message))


def coordinates(public_key: bytes) -> bytes:
    """Return a public key's x and y coordinates, concatenated, with 32 bytes each."""
    point = _load(public_key).public_numbers()
    return point.x.to_bytes(32) + point.y.to_bytes(32)


def has_fingerprint(public_key: bytes, fingerprint: bytes | None) -> bool:
    """Return whether ``fingerprint`` is the SHA-256 of the key's SubjectPublicKeyInfo.

    Both the compressed and the uncompressed point format are tried.
    """
    points = (b"\4" + coordinates(public_key), public_key)
    bodies = (_ALGORITHM + bytes([3, len(point) + 1, 0]) + point for point in points)
    return any(sha256(bytes([0x30, len(body)]) + body) == fingerprint for body in bodies)


@dataclass(frozen=True, slots=True)
class LowSignature:
    """A verified ECDSA signature in low-s form, as BIP 146 and EIP-2 require."""

    r: int
    s: int
    recovery_id: int  # 1 if y of the signature's point is odd, otherwise 0

    @property
    def der(self) -> bytes:
        return utils.encode_dss_signature(self.r, self.s)


def normalise(public_key: bytes, digest: bytes, raw: bytes) -> LowSignature:
    """Verify a raw signature (r and s) from the cluster, and convert it to low-s form.

    Raises TransactionError if the signature is not this key's signature of the digest.
    """
    # AWS does not say whether r and s are always padded, so every possible split is tried.
    for size in range(min(32, len(raw)), max(len(raw) - 33, 0), -1):
        r, s = int.from_bytes(raw[:size]), int.from_bytes(raw[size:])
        with suppress(InvalidSignature, ValueError):
            _load(public_key).verify(utils.encode_dss_signature(r, s), digest, _PREHASHED)
            s = min(s, ORDER - s)
            return LowSignature(r, s, _recovery_id(public_key, digest, r, s))
    message = say("A signature does not verify with this key and this transaction.")
    hint = say("Use the transaction file and the receipts of the same ceremony.")
    raise TransactionError(stop("X1", message), hint)


def _recovery_id(public_key: bytes, digest: bytes, r: int, s: int) -> int:
    """Return the parity of the point R = (z/s)G + (r/s)Q, whose x coordinate is r.

    ``cryptography`` multiplies points, but returns only the x coordinate of (r/s)Q. That is
    enough: two points have the x coordinate r, and R is the one for which R - (z/s)G has the
    same x coordinate as (r/s)Q.
    """
    inverse = pow(s, -1, ORDER)
    first = ec.derive_private_key(-int.from_bytes(digest) * inverse % ORDER, _CURVE)
    second = ec.derive_private_key(r * inverse % ORDER, _CURVE)
    expected = int.from_bytes(second.exchange(ec.ECDH(), _load(public_key)))
    addend = first.public_key().public_numbers()
    for parity in (0, 1):
        candidate = _load(bytes([2 + parity]) + r.to_bytes(32)).public_numbers()
        slope = (candidate.y - addend.y) * pow(candidate.x - addend.x, -1, PRIME)
        if (slope**2 - candidate.x - addend.x) % PRIME == expected:
            return parity
    raise ValueError("the signature has no recovery ID")


def _load(public_key: bytes) -> ec.EllipticCurvePublicKey:
    return ec.EllipticCurvePublicKey.from_encoded_point(_CURVE, public_key)
