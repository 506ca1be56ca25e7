# SPDX-License-Identifier: Apache-2.0
"""Certificates, requests and lists of revoked ones, and the parts of them that keys sign.

Nothing is judged here: a certificate that is drawn may be forged, expired or of somebody else.

What a key signs of them (RFC 5280, RFC 2986) has no signature yet. It is read as the whole that
would come of it, with one that says nothing in its place.

What a list of revoked certificates does not cover stays trusted, so its extensions decide as
much as its lines: one can be for some certificates alone, or tell only what changed since
another list (RFC 5280, 5.2).
"""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from typing import TypeVar

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric import ec, rsa

from approver_gui.incoming import pem
from approver_gui.incoming.file_types import SEQUENCE, whole_elements
from approver_gui.incoming.text import ParseError, decode_text
from approver_gui.payloads.picture import (
    ComparableFacts,
    Item,
    PayloadPreview,
    PreviewSection,
    Value,
    compared,
    cut,
    filled,
    listed,
)
from approver_gui.payloads.signed_data import sequence
from approver_gui.text import Sentence, grouped_hex, say

# --- what certificates and requests say, field by field -----------------------------------

Known = x509.Certificate | x509.CertificateSigningRequest
KnownOrList = Known | x509.CertificateRevocationList
E = TypeVar("E", bound=x509.ExtensionType)


def common_name(name: x509.Name) -> str:
    """Return what a person calls it: the common name, or all of it where there is none."""
    common = name.get_attributes_for_oid(x509.NameOID.COMMON_NAME)
    return ", ".join(str(one.value) for one in common) or name.rfc4514_string()


def _extension(extensions: x509.Extensions, kind: type[E]) -> E | None:
    return next((one.value for one in extensions if isinstance(one.value, kind)), None)


def names_of(found: Known) -> str:
    """Return the names that it is for beside its subject; empty where it has none."""
    return _general(_extension(found.extensions, x509.SubjectAlternativeName))


def _general(names: Iterable[x509.GeneralName] | None) -> str:
    values = [name.value for name in names or ()]
    return ", ".join(
        one.rfc4514_string() if isinstance(one, x509.Name) else str(one) for one in values
    )


def is_ca(found: Known) -> bool:
    """Tell whether its holder may issue certificates."""
    constraints = _extension(found.extensions, x509.BasicConstraints)
    return constraints is not None and constraints.ca


def facts_of(found: Known) -> Iterator[tuple[str, str]]:
    """Yield what tells one certificate from the last one with the same use."""
    yield "subject", cut(found.subject.rfc4514_string())
    if isinstance(found, x509.Certificate):
        yield "issuer", cut(found.issuer.rfc4514_string())
        life = found.not_valid_after_utc - found.not_valid_before_utc
        yield "days", str(round(life.total_seconds() / 86400))
    yield "key", f"{_key_kind(found)} {_key_digest(found).hex()[:16]}"
    for one in found.extensions:
        if isinstance(one.value, x509.SubjectKeyIdentifier):
            continue  # it says what the key says
        words: Value = _of_extension(one.value)
        if isinstance(one.value, x509.BasicConstraints):
            levels = "" if one.value.path_length is None else one.value.path_length
            words = f"CA {levels}" if one.value.ca else "-"
        name = _title(one.value)
        yield _COMPARED.get(name, f"extension:{name}"), cut(str(words)).strip()


def fields_of(found: Known) -> Iterator[tuple[Value, Value]]:
    yield say("Subject"), cut(found.subject.rfc4514_string())
    if isinstance(found, x509.Certificate):
        yield say("Issuer"), cut(found.issuer.rfc4514_string())
        since, until = found.not_valid_before_utc, found.not_valid_after_utc
        yield say("In force from"), say("{time}").put(time=since)
        words = say("{time}, after {count} days")
        yield say("In force until"), words.put(time=until, count=(until - since).days)
        yield say("Serial number"), f"{found.serial_number:x}"
    yield say("Public key"), _key_kind(found)
    digest = _key_digest(found)
    yield say("Its key identifier"), grouped_hex(digest, len(digest))


def _key_kind(found: Known) -> str:
    match key := found.public_key():
        case rsa.RSAPublicKey():
            return f"RSA {key.key_size}"
        case ec.EllipticCurvePublicKey():
            return f"EC {key.curve.name}"
        case _:
            return type(key).__name__.removesuffix("PublicKey").strip("_")


def _key_digest(found: Known) -> bytes:
    return x509.SubjectKeyIdentifier.from_public_key(found.public_key()).digest


_TITLES: dict[str, Sentence] = {
    "BasicConstraints": say("Kind of holder"),
    "SubjectAlternativeName": say("For the names"),
    "KeyUsage": say("The key may be used for"),
    "ExtendedKeyUsage": say("Purposes"),
    "SubjectKeyIdentifier": say("Identifier of its key"),
    "AuthorityKeyIdentifier": say("Identifier of the issuer's key"),
    "CRLDistributionPoints": say("List of revoked certificates"),
    "AuthorityInformationAccess": say("About the issuer"),
    "CertificatePolicies": say("Policies"),
    "NameConstraints": say("Names that it may certify"),
    "CRLNumber": say("Number of the list"),
    "DeltaCRLIndicator": say("Only changes since the list with the number"),
    "IssuingDistributionPoint": say("Certificates that it is for"),
    "FreshestCRL": say("Where later changes are"),
    "IssuerAlternativeName": say("Other names of the issuer"),
}


_COMPARED = {
    "BasicConstraints": "ca",
    "SubjectAlternativeName": "names",
    "KeyUsage": "usage",
    "ExtendedKeyUsage": "purposes",
}


def _title(value: x509.ExtensionType) -> str:
    if isinstance(value, x509.UnrecognizedExtension):
        return value.oid.dotted_string
    return type(value).__name__


def extensions_of(found: KnownOrList) -> Iterator[tuple[Value, Value]]:
    for one in found.extensions:
        name = _title(one.value)
        title: Value = _TITLES.get(name, name)
        if one.critical:
            title = say("{what} (binding)").put(what=title)
        yield title, _of_extension(one.value)


def _of_extension(value: x509.ExtensionType) -> Value:  # noqa: PLR0911, PLR0912  one a kind
    match value:
        case x509.BasicConstraints():
            if not value.ca:
                return say("no CA")
            length = value.path_length
            words = say("a CA, for {length} levels below")
            return words.put(length=say("any number of") if length is None else length)
        case x509.SubjectAlternativeName() | x509.IssuerAlternativeName():
            return cut(_general(value))
        case x509.KeyUsage():
            return ", ".join(use for use in _USAGES if getattr(value, use.replace(" ", "_")))
        case x509.ExtendedKeyUsage():
            return ", ".join(_purpose(usage) for usage in value)
        case x509.SubjectKeyIdentifier():
            return grouped_hex(value.digest, len(value.digest))
        case x509.AuthorityKeyIdentifier():
            digest = value.key_identifier or b""
            return grouped_hex(digest, len(digest) or 1)
        case x509.CRLNumber() | x509.DeltaCRLIndicator():
            return str(value.crl_number)
        case x509.IssuingDistributionPoint():
            return _covered(value)
        case x509.CRLDistributionPoints() | x509.FreshestCRL():
            return cut(_general(name for point in value for name in point.full_name or ()))
        case x509.AuthorityInformationAccess():
            return cut(_general(one.access_location for one in value))
        case x509.CertificatePolicies():
            return cut(", ".join(one.policy_identifier.dotted_string for one in value))
        case x509.NameConstraints():
            allowed, barred = value.permitted_subtrees, value.excluded_subtrees
            words = say("allowed: {allowed}; barred: {barred}")
            return words.put(
                allowed=cut(_general(allowed)) or "-", barred=cut(_general(barred)) or "-"
            )
        case x509.UnrecognizedExtension():
            return cut(grouped_hex(value.value, len(value.value) or 1))
        case _:
            return cut(str(value))


def _covered(value: x509.IssuingDistributionPoint) -> Sentence:
    """Return which certificates a list of revoked ones is for."""
    kinds = (
        (value.only_contains_user_certs, say("none of CAs")),
        (value.only_contains_ca_certs, say("those of CAs alone")),
        (value.only_contains_attribute_certs, say("attribute certificates alone")),
        (value.indirect_crl, say("those of other issuers, too")),
    )
    limits = [words for holds, words in kinds if holds]
    if value.only_some_reasons:
        reasons = sorted(one.value for one in value.only_some_reasons)
        limits.append(say("revoked for {reasons} alone").put(reasons=tuple(reasons)))
    if places := tuple(_general([name]) for name in value.full_name or ()):
        limits.append(say("those that name {places}").put(places=places))
    return say("{limits}").put(limits=tuple(limits) or "-")


def _purpose(usage: x509.ObjectIdentifier) -> str:
    name: str = usage._name  # noqa: SLF001  no other way
    return usage.dotted_string if name == "Unknown OID" else name


_USAGES = (
    "digital signature",
    "content commitment",
    "key encipherment",
    "data encipherment",
    "key agreement",
    "key cert sign",
    "crl sign",
)


# --- Lists of revoked certificates ---


def revoked(found: x509.CertificateRevocationList, kind: Sentence) -> PayloadPreview:
    every, issuer = list(found), cut(found.issuer.rfc4514_string())
    due = say("{time}").put(time=found.next_update_utc) if found.next_update_utc else ""
    rows: tuple[tuple[Value, Value], ...] = (
        (say("Issuer"), issuer),
        (say("Made at"), say("{time}").put(time=found.last_update_utc)),
        *filled((say("The next one is due by"), due)),
    )
    lines = [
        (f"{one.serial_number:x}", say("{time}").put(time=one.revocation_date_utc), _why(one))
        for one in every
    ]
    words = say("{count} certificates revoked by {issuer}")
    items = (Item("", number, say("revoked certificate")) for number, _time, _why in lines)
    columns = (say("Serial number"), say("Revoked at"), say("Why"))
    return PayloadPreview(
        kind,
        words.put(count=len(every), issuer=common_name(found.issuer)),
        (*listed(say("Revoked"), columns, lines), *_parts(found, rows)),
        notes=tuple(_limits(found, every)),
        traits=ComparableFacts(
            "crl", (("issuer", issuer), ("lines", str(len(every)))), compared(items)
        ),
    )


def _parts(found: KnownOrList, rows: Iterable[tuple[Value, Value]]) -> Iterator[PreviewSection]:
    yield PreviewSection(say("Fields"), tuple(rows))
    if more := tuple(extensions_of(found)):
        yield PreviewSection(say("Extensions"), more)


def _limits(
    found: x509.CertificateRevocationList, every: Sequence[x509.RevokedCertificate]
) -> Iterator[Sentence]:
    kinds = {type(one.value) for one in found.extensions}
    if x509.DeltaCRLIndicator in kinds:
        yield say("It tells only what changed since another list, which goes on being used.")
    if x509.IssuingDistributionPoint in kinds:
        yield say("It is for some of the issuer's certificates alone: see its extensions.")
    if again := [one for one in every if _why(one) == x509.ReasonFlags.remove_from_crl.value]:
        words = say("Certificates that are trusted again: {numbers}.")
        yield words.put(numbers=tuple(f"{one.serial_number:x}" for one in again[:10]))


def _why(one: x509.RevokedCertificate) -> str:
    reason = _extension(one.extensions, x509.CRLReason)
    return reason.reason.value if reason else "-"


MAX_BYTES = 256 * 1024
_MOST_BLOCKS = 20
_BLOCK = re.compile(r"-----BEGIN ([^\n-]+)-----.*?-----END \1-----", re.DOTALL)
_NO_SIGNATURE = bytes.fromhex("03020000")
"""A bit string of one byte, in the place of the signature that is still to be made."""
_WITH_RSA = bytes.fromhex("300d06092a864886f70d01010b0500")
_CONTEXT = 0xA0
_TROUBLE = (
    ValueError,
    TypeError,
    LookupError,
    OverflowError,
    UnsupportedAlgorithm,
    x509.DuplicateExtension,
    x509.InvalidVersion,
    x509.UnsupportedGeneralNameType,
)
"""What the library raises for bytes that are no certificate, or one that it does not know."""


def certificate(untrusted: bytes) -> PayloadPreview | None:
    """Return what a file says that holds certificates and nothing else; None for others."""
    if untrusted[0] == SEQUENCE:
        return _of_der(untrusted) if len(untrusted) <= MAX_BYTES else None
    try:
        text = decode_text(untrusted[: MAX_BYTES + 1])
    except ParseError:
        return None
    if len(untrusted) > MAX_BYTES or _BLOCK.sub("", text).strip():
        return None  # other text around it is signed, too, and must be seen
    found = certificates_in(text)
    if len(found) <= 1:
        return found[0] if found else None
    words = say("{count} certificates, the first is {first}")
    return PayloadPreview(
        say("certificates"),
        words.put(count=len(found), first=found[0].summary),
        tuple(part for one in found for part in _named(one)),
        notes=tuple(dict.fromkeys(note for one in found for note in one.notes)),
        traits=replace(found[0].traits, kind="certificates"),
    )


def certificates_in(text: str) -> Sequence[PayloadPreview]:
    """Return what the PEM blocks of a text say; none where one of them is something else."""
    try:
        blocks = pem.blocks(text)
    except ParseError:
        return ()
    found = [_of_der(one.der) for one in blocks[:_MOST_BLOCKS]]
    known = [one for one in found if one is not None]
    return known if len(known) == len(blocks) else ()


def _named(one: PayloadPreview) -> Iterator[PreviewSection]:
    for part in one.parts:
        title = say("{part} of {subject}").put(part=part.title, subject=one.summary)
        yield replace(part, title=title)


def _of_der(data: bytes) -> PayloadPreview | None:
    for read, kind, name in _READERS:
        try:
            return _drawn(read(data), kind, name)
        except _TROUBLE:
            continue
    return None


def _whole(part: bytes, place_of_algorithm: Callable[[int], int]) -> bytes:
    """Return the part that an issuer signs as the whole that would come of it.

    The place of its algorithm among its elements depends on the tag of the first one.
    """
    ((_tag, inside, _all),) = whole_elements(part)
    parts = [whole for _tag, _content, whole in whole_elements(inside)]
    return sequence(part, parts[place_of_algorithm(parts[0][0])], _NO_SIGNATURE)


def _certificate_of(part: bytes) -> x509.Certificate:
    # Version 1 has no version.
    whole = _whole(part, lambda first: 2 if first == _CONTEXT else 1)
    return x509.load_der_x509_certificate(whole)


def _request_of(part: bytes) -> x509.CertificateSigningRequest:
    return x509.load_der_x509_csr(sequence(part, _WITH_RSA, _NO_SIGNATURE))


def _list_of(part: bytes) -> x509.CertificateRevocationList:
    return x509.load_der_x509_crl(_whole(part, lambda first: int(first != SEQUENCE)))


_Reader = Callable[[bytes], KnownOrList]
_READERS: tuple[tuple[_Reader, Sentence, str], ...] = (
    (x509.load_der_x509_csr, say("certificate request"), "csr"),
    (x509.load_der_x509_certificate, say("certificate"), "certificate"),
    (x509.load_der_x509_crl, say("list of revoked certificates"), "crl"),
    (_certificate_of, say("certificate that is to be issued"), "tbs"),
    (_request_of, say("certificate request that is to be signed"), "csr"),
    (_list_of, say("list of revoked certificates"), "crl"),
)


def _drawn(found: KnownOrList, kind: Sentence, name: str) -> PayloadPreview:
    if isinstance(found, x509.CertificateRevocationList):
        return revoked(found, kind)
    names = names_of(found)
    whose = common_name(found.subject) or names.partition(",")[0]
    words = say("a certificate for {subject}")
    notes: tuple[Sentence, ...] = ()
    if isinstance(found, x509.CertificateSigningRequest):
        words = say("request for a certificate for {subject}")
    if is_ca(found):
        words = say("the certificate of a CA, {subject}")
        notes = (say("Whoever holds its key can issue certificates in the issuer's name."),)
    words = words.put(subject=cut(whose) or say("nobody"))
    if names and names != whose:
        words = say("{words} ({names})").put(words=words, names=cut(names))
    return PayloadPreview(
        kind,
        words,
        tuple(_parts(found, fields_of(found))),
        notes=notes,
        traits=ComparableFacts(name, tuple(facts_of(found))),
    )
