# SPDX-License-Identifier: Apache-2.0
"""Describes the public key in a certificate or CSR, and checks keys and signature hashes.

Sources: RFC 3279, 4055 and 5480; the minimum sizes are those of NIST SP 800-131A.
"""

import hashlib
import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass

from approver_gui.payloads.certificates.asn1 import DerNode, DerReader, key_of
from approver_gui.payloads.certificates.oids import DOTTED_OIDS
from approver_gui.payloads.preview import CheckOutcome, PayloadCheck, Value
from approver_gui.text import Sentence, say

MIN_RSA_BITS = 2048
MIN_CURVE_BITS = 224
_MIN_EXPONENT = 3
_CURVE = re.compile(r"(?:sec[pt]|brainpoolP)([0-9]{3})[kr][12]")
_FIXED_SIZE = frozenset({"Ed25519", "Ed448", "X25519", "X448", "MLDSA44", "MLDSA65", "MLDSA87"})
_WEAK_HASH = re.compile(r"md[245]|sha1", re.IGNORECASE)
_STRONG_HASH = re.compile(r"sha(?:3-)?(?:224|256|384|512)", re.IGNORECASE)
_PSS_HASH = 0xA0


@dataclass(frozen=True, slots=True)
class CertifiedKey:
    """The public key in a certificate or CSR."""

    kind: str  # such as "RSA 2048". The history stores it.
    identifier: bytes  # RFC 5280, 4.2.1.2, method 1
    is_strong: bool | None  # None if the algorithm or size is unknown
    exponent: int | None = None


def read_key(info: DerNode) -> CertifiedKey:
    """Describe a SubjectPublicKeyInfo."""
    algorithm = next(map(key_of, info.select("")), "")
    parameters = info.select("", "parameters")
    bits = b"".join(node.content[1:] for node in info.select("subjectPublicKey"))
    identifier = hashlib.sha1(bits, usedforsecurity=False).digest()
    with suppress(ValueError, IndexError):
        if algorithm in ("rsaEncryption", "rsassaPss"):
            numbers = DerReader("RSA").parse(bits).children
            modulus, exponent = (int.from_bytes(number.content) for number in numbers)
            size = modulus.bit_length()
            is_strong = size >= MIN_RSA_BITS and exponent >= _MIN_EXPONENT
            return CertifiedKey(f"RSA {size}", identifier, is_strong, exponent)
        if algorithm == "dsa":
            size = int.from_bytes(parameters[0].children[0].content).bit_length()
            return CertifiedKey("DSA", identifier, size >= MIN_RSA_BITS)
        if algorithm == "ecPublicKey":
            curve_size = _curve_bits(parameters[0])
            verdict = curve_size >= MIN_CURVE_BITS if curve_size else None
            return CertifiedKey(f"EC {parameters[0].text}".strip(), identifier, verdict)
    return CertifiedKey(
        algorithm or "-", identifier, True if algorithm in _FIXED_SIZE else None
    )


def _curve_bits(parameters: DerNode) -> int | None:
    """Return the size of a named curve in bits, or None for any other curve.

    No size is given for a curve with explicit parameters, because it can be weak at any size.
    """
    curve = _CURVE.fullmatch(parameters.text) if parameters.text in DOTTED_OIDS else None
    return int(curve[1]) if curve else None


def _hash_of(algorithm: DerNode) -> str:
    """Return a name that identifies the hash of a signature algorithm."""
    name = key_of(algorithm)
    if name != "rsassaPss":
        return name or "-"
    fields = (field for node in algorithm.select("parameters") for field in node.children)
    hashes = (inner for field in fields if field.tag == _PSS_HASH for inner in field.children)
    return f"{name} {next(map(key_of, hashes), 'sha1')}"


def check_strength(
    owner: Value, key: CertifiedKey | None, algorithms: Sequence[DerNode], *, is_root: bool
) -> tuple[PayloadCheck, ...]:
    """Check the key and the signature algorithms of a certificate, CSR or CRL.

    Args:
        owner: The name to use in findings.
        key: The public key; None for a CRL.
        algorithms: The inner and outer signature algorithms, if present.
        is_root: Whether this is a root certificate in a bundle, whose signature is not used.
    """
    findings = [
        *(_key_findings(key) if key else ()),
        *_hash_findings(algorithms, is_root=is_root),
    ]
    checks = (
        PayloadCheck("strength", outcome, message.format(name=owner))
        for outcome, message in findings
    )
    passed = say("No weak key or signature hash is used.")
    return tuple(checks) or (PayloadCheck("strength", CheckOutcome.PASSED, passed),)


def _key_findings(key: CertifiedKey) -> Iterator[tuple[CheckOutcome, Sentence]]:
    if key.exponent is not None and key.exponent < _MIN_EXPONENT:
        message = say("The RSA key of {name} is insecure: its public exponent is {exponent}.")
        yield CheckOutcome.FAILED, message.format(exponent=key.exponent)
    elif key.is_strong is None:
        message = say(
            "The key strength of {name} was not checked: {key} is not a known key type."
        )
        yield CheckOutcome.NOT_CHECKED, message.format(key=key.kind)
    elif not key.is_strong:
        message = say(
            "The key of {name} is weak: {key}. RSA and DSA need at least 2048 bits, and"
            " elliptic curves at least 224."
        )
        yield CheckOutcome.FAILED, message.format(key=key.kind)


def _hash_findings(
    algorithms: Sequence[DerNode], *, is_root: bool
) -> Iterator[tuple[CheckOutcome, Sentence]]:
    for name in dict.fromkeys(map(_hash_of, algorithms)):
        if _WEAK_HASH.search(name) and is_root:
            message = say(
                "The signature hashes of root certificates were not checked: programs do not"
                " rely on those signatures."
            )
            yield CheckOutcome.NOT_CHECKED, message
        elif _WEAK_HASH.search(name):
            message = say("The signature for {name} uses a weak hash: {algorithm}.")
            yield CheckOutcome.FAILED, message.format(algorithm=name)
        elif name not in _FIXED_SIZE and not _STRONG_HASH.search(name):
            message = say(
                "The signature hash for {name} was not checked: {algorithm} is not a known"
                " algorithm."
            )
            yield CheckOutcome.NOT_CHECKED, message.format(algorithm=name)
