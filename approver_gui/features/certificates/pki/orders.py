# SPDX-License-Identifier: Apache-2.0
"""Prepare drafts from orders: roots, CSRs, issued and cross-certificates, and CRLs.

The builders of ``cryptography`` encode each draft. They are given a placeholder private key,
which contains only the public key of the HSM's key. Every extension comes from the order, and
none from a CSR.

Sources: RFC 5280 (the profile), RFC 3279, 5480, 8410 and 9881 (the uses of each key type).
"""

import re
import warnings
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, cast

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, mldsa, rsa
from cryptography.hazmat.primitives.asymmetric.types import CertificatePublicKeyTypes
from cryptography.x509.oid import AuthorityInformationAccessOID, ExtendedKeyUsageOID, NameOID

from approver_gui.features.certificates.pki.alternative_names import NAME_TYPES
from approver_gui.features.certificates.pki.order_file import (
    OrderError,
    OrderTable,
    check_subject,
    is_dns_name,
    one_of,
    parse_domain,
    parse_host,
    parse_oid,
    read_order,
)
from approver_gui.keys.algorithms import Curve, Mechanism
from approver_gui.keys.certifying import (
    KEY_USES,
    authority_identifier,
    certificate_builder,
    key_identifier,
    key_usage,
)
from approver_gui.keys.x509_files import (
    NOT_UNDERSTOOD,
    CertificateOrCsr,
    Crl,
    Csr,
    X509Certificate,
    X509Object,
)
from approver_gui.parsing.der import INTEGER, SEQUENCE, children, element
from approver_gui.parsing.mail import out_of_mail
from approver_gui.parsing.pem import blocks
from approver_gui.parsing.text import ParseError, base64_bytes, decode_text
from approver_gui.pki.drafts import (
    DraftKind,
    extension,
    read_draft,
    with_signature,
)
from approver_gui.pki.record import (
    about,
    as_chain,
    crl_number,
    is_from,
    lost_entries,
    read_file,
    read_issuer,
    read_objects,
    revocation_reason,
    scan,
    skipped_crl_warnings,
)
from approver_gui.text import grouped, same_name, say

__all__ = [
    "KEYS",
    "PURPOSES",
    "REASONS",
    "prepare",
    "prepare_order",
]

_SUBJECT = ("subject", "subject_order")
_VALIDITY = ("days", "not_before", "not_after")
_CA_PROFILE = ("path_length", "permitted_dns", "policies")
_NAMES = tuple(name_type.order_key for name_type in NAME_TYPES)
_PROFILE = ("ca", *_CA_PROFILE, "key_usage", "purposes", *_NAMES)
_URLS = ("crl_url", "issuer_url", "ocsp_url")
KEYS = {
    "root": ("renews", "public_key", *_SUBJECT, *_VALIDITY, *_CA_PROFILE),
    "request": ("public_key", *_SUBJECT, *_PROFILE),
    "certificate": ("issuer", "for", *_SUBJECT, *_VALIDITY, *_PROFILE, *_URLS),
    "crl": ("issuer", "record", "first", "revoke", *_VALIDITY),
}
"""The keys of each kind of order, in addition to ``kind`` and ``hash``."""
PURPOSES: Mapping[str, x509.ObjectIdentifier] = {
    name.lower(): oid for name, oid in vars(ExtendedKeyUsageOID).items() if name.isupper()
}
REASONS = (
    *("unspecified", "keyCompromise", "cACompromise", "affiliationChanged", "superseded"),
    *("cessationOfOperation", "privilegeWithdrawn", "aACompromise"),
)
"""The reasons for a revocation. It is permanent, so certificateHold is not among them."""
_HOLD_INSTRUCTION = x509.ObjectIdentifier("2.5.29.23")  # RFC 3280 5.3.2
_HASHES = {"sha256": hashes.SHA256(), "sha384": hashes.SHA384(), "sha512": hashes.SHA512()}
_PRIVATE_HALVES: Mapping[type, Any] = {
    rsa.RSAPublicKey: rsa.RSAPrivateKey,
    ec.EllipticCurvePublicKey: ec.EllipticCurvePrivateKey,
    ed25519.Ed25519PublicKey: ed25519.Ed25519PrivateKey,
    mldsa.MLDSA44PublicKey: mldsa.MLDSA44PrivateKey,
    mldsa.MLDSA65PublicKey: mldsa.MLDSA65PrivateKey,
    mldsa.MLDSA87PublicKey: mldsa.MLDSA87PrivateKey,
}
_SIGNING_USES = ("digital_signature", "content_commitment", "key_cert_sign", "crl_sign")
_AGREEMENT_LIMITS = {"encipher_only", "decipher_only"}
_PKI_DATA = bytes.fromhex("06082b06010505070c02")  # the OID id-cct-PKIData
_CMC_HEADER_BYTES = 128
_LEAST_RSA_BITS = 2048
_MOST_PATH_LENGTH = 255

_Key = CertificatePublicKeyTypes
type _Chain = Sequence[X509Certificate]
type _Extensions = Iterable[tuple[x509.ExtensionType, bool]]  # each with whether it is critical


def prepare(order: Path, now: datetime) -> bytes:
    """Return the draft for an order file. See :func:`prepare_order` for the errors."""
    return prepare_order(read_order(order), order.parent, now)


def prepare_order(values: Mapping[str, object], folder: Path, now: datetime) -> bytes:
    """Return the draft for an order whose paths are relative to ``folder``.

    Raises RefusedError if the order or the CA's record cannot be used, and FileAccessError if
    a file cannot be read.
    """
    with warnings.catch_warnings(action="ignore"):  # such as a common name of over 64 bytes
        return _prepare(OrderTable(values, folder), now.astimezone(UTC).replace(microsecond=0))


def _prepare(order: OrderTable, now: datetime) -> bytes:
    kind = order.text("kind", one_of(KEYS))
    order.allow_only(("kind", *KEYS[kind], "hash"))
    if "subject_order" in order and "subject" not in order:
        raise order.error("subject_order", say("this field requires subject"))
    if kind == "root":
        return _root(order, now)
    if kind == "request":
        key = order.file("public_key", _read_key)
        name = order.subject()
        csr = x509.CertificateSigningRequestBuilder(name)
        return _draft(order, csr, _profile(order, name, key, is_ca=order.flag("ca")), key)
    chain = order.file("issuer", read_issuer)
    if (expiry := chain[0].not_valid_after_utc) <= now:
        raise order.error(
            "issuer", say("the certificate expired at {time}").format(time=expiry)
        )
    if chain[0].public_key_algorithm_oid == x509.PublicKeyAlgorithmOID.RSASSA_PSS:
        # RSA drafts use PKCS #1 v1.5, which would not verify with this certificate.
        message = say("the CA's key is restricted to RSA-PSS, which is not supported")
        raise order.error("issuer", message)
    return _crl(order, chain[0], now) if kind == "crl" else _certificate(order, chain, now)


# --- The stand-in key ---


def _draft[
    Builder: (
        x509.CertificateBuilder,
        x509.CertificateSigningRequestBuilder,
        x509.CertificateRevocationListBuilder,
    )
](order: OrderTable, builder: Builder, extensions: _Extensions, signer: _Key) -> bytes:
    """Add the extensions, and return the bytes that the builder asks the key to sign."""
    drafts: list[bytes] = []

    class StandInKey:  # local, because each one is registered as one type of private key
        def public_key(self) -> _Key:
            return signer

        def sign(self, data: bytes, *_parameters: object) -> bytes:
            drafts.append(bytes(data))
            return b"\0"

    signer_key = next(key for key in ("issuer", "renews", "public_key") if key in order)
    half = next((v for kind, v in _PRIVATE_HALVES.items() if isinstance(signer, kind)), None)
    curve = signer.curve.name if isinstance(signer, ec.EllipticCurvePublicKey) else None
    if curve == Curve.K256:
        message = say(
            "secp256k1 keys are for Bitcoin and Ethereum, and most X.509 software rejects them"
        )
        raise order.error(signer_key, message)
    if half is None or (curve and curve not in set(Curve)):
        raise order.error(signer_key, say("a cluster cannot sign with a key of this type"))
    half.register(StandInKey)
    for value, is_critical in extensions:
        builder = builder.add_extension(value, is_critical)
    builder.sign(cast("Any", StandInKey()), _hash(order, signer))
    size = len(drafts[0])
    most = Mechanism.ED25519.most_bytes
    if isinstance(signer, ed25519.Ed25519PublicKey) and size > most:
        message = say("the draft has {size} bytes, but an Ed25519 key signs at most {most}")
        raise order.error(signer_key, message.format(size=grouped(size), most=grouped(most)))
    return drafts[0]


def _hash(order: OrderTable, signer: _Key) -> Any:  # noqa: ANN401  # a private type of the library
    if isinstance(signer, rsa.RSAPublicKey):
        default = "sha256"
    elif isinstance(signer, ec.EllipticCurvePublicKey):
        default = {384: "sha384", 521: "sha512"}.get(signer.key_size, "sha256")
    elif "hash" in order:
        raise order.error(
            "hash", say("Ed25519 and ML-DSA keys do not let you choose a hash function")
        )
    else:
        return None
    return _HASHES[order.text("hash", one_of(_HASHES)) if "hash" in order else default]


# --- Keys and CSRs ---


def _read_key(path: Path) -> _Key:
    objects = read_objects(path)
    keys = [item for item in objects if not isinstance(item, X509Object)]
    if len(keys) != 1:
        advice = None
        if not keys and any(isinstance(item, X509Certificate) for item in objects):
            advice = say(
                "extract the certificate's public key with 'openssl x509 -in FILE -pubkey"
                " -noout -out NEW'"
            )
        raise ParseError(say("the file must contain exactly one public key"), advice)
    return _strong(cast("_Key", keys[0]))


def _strong(key: _Key) -> _Key:
    if isinstance(key, rsa.RSAPublicKey) and key.key_size < _LEAST_RSA_BITS:
        message = say("the RSA key has {bits} bits, but needs at least 2048")
        raise ParseError(message.format(bits=key.key_size))
    return key


def read_holder(path: Path) -> tuple[CertificateOrCsr, _Key]:
    """Return the CSR or certificate that supplies the subject, and its public key."""
    try:
        objects = read_objects(path)
    except ParseError as error:
        if _is_cmc(read_file(path)):
            message = say(
                "this is a CMC request; ask for a PKCS #10 request (RequestType = PKCS10 in"
                " the INF file for certreq)"
            )
            raise ParseError(message) from error
        raise
    csrs = {item for item in objects if isinstance(item, Csr)}
    has_certificate = any(isinstance(item, X509Certificate) for item in objects)
    if len(csrs) + has_certificate != 1:
        raise ParseError(say("the file must contain either one CSR or a certificate"))
    holder: CertificateOrCsr = as_chain(objects)[0] if has_certificate else csrs.pop()
    oid = holder.public_key_algorithm_oid
    key = None
    with suppress(ValueError, *NOT_UNDERSTOOD):
        # The builder would turn a key that is restricted to RSA-PSS into an unrestricted one.
        if oid != x509.PublicKeyAlgorithmOID.RSASSA_PSS:
            key = holder.public_key()
    if key is None and oid == x509.PublicKeyAlgorithmOID.EC_PUBLIC_KEY:
        message = say("the public key is damaged or of an unsupported type")
        raise ParseError(message, say("ask for a CSR on a named curve such as P-256"))
    if not isinstance(key, tuple(_PRIVATE_HALVES)):
        raise ParseError(say("the public key is damaged or of an unsupported type"))
    if isinstance(holder, Csr) and not _is_self_signed(holder):
        raise ParseError(say("the CSR's signature does not verify, or uses SHA-1 or MD5"))
    return holder, _strong(cast("_Key", key))


def _is_cmc(untrusted: bytes) -> bool:
    """Return whether a PEM, DER or base64 file contains a full PKI request (RFC 5272)."""
    parts = [untrusted]
    with suppress(ParseError, ValueError):
        text = decode_text(out_of_mail(untrusted))
        parts = [block.der for block in blocks(text)] or [base64_bytes(text)]
    return any(_PKI_DATA in der[:_CMC_HEADER_BYTES] for der in parts)


def _is_self_signed(csr: Csr) -> bool:
    with suppress(ValueError, *NOT_UNDERSTOOD):
        return not csr.has_weak_hash and csr.is_signed_by(csr)
    return False


# --- Extensions ---


def _profile(order: OrderTable, name: x509.Name, key: _Key, *, is_ca: bool) -> _Extensions:
    for ca_key in ("path_length", "permitted_dns"):
        if ca_key in order and not is_ca:
            raise order.error(ca_key, say("this field requires ca = true"))
    yield x509.BasicConstraints(is_ca, _path_length(order)), True
    yield _key_usage(order, key, is_ca=is_ca), True
    if purposes := order.texts("purposes", _purpose):
        yield x509.ExtendedKeyUsage(purposes), False
    if names := _alternative_names(order, name):
        yield x509.SubjectAlternativeName(names), not name
    if domains := order.texts("permitted_dns", parse_domain):
        yield x509.NameConstraints([x509.DNSName(domain) for domain in domains], None), True
    elif "permitted_dns" in order:  # an empty list would read as "none", but permit all
        raise order.error("permitted_dns", say("it is empty"))
    if policies := order.texts("policies", parse_oid):
        yield x509.CertificatePolicies(x509.PolicyInformation(p, None) for p in policies), False
    if urls := order.urls("crl_url"):  # RFC 5280 4.2.1.13: one point for the same CRL
        point = x509.DistributionPoint(urls, None, None, None)
        yield x509.CRLDistributionPoints([point]), False
    methods = {
        "ocsp_url": AuthorityInformationAccessOID.OCSP,
        "issuer_url": AuthorityInformationAccessOID.CA_ISSUERS,
    }
    if access := [
        x509.AccessDescription(method, url)
        for url_key, method in methods.items()
        for url in order.urls(url_key)
    ]:
        yield x509.AuthorityInformationAccess(access), False


def _path_length(order: OrderTable) -> int | None:
    return order.number("path_length", 0, _MOST_PATH_LENGTH) if "path_length" in order else None


def _purpose(text: str) -> x509.ObjectIdentifier:
    return parse_oid(text) if text[0].isdigit() else PURPOSES[one_of(PURPOSES)(text.lower())]


def _alternative_names(order: OrderTable, name: x509.Name) -> list[x509.GeneralName]:
    """Return the order's names, and the subject's email addresses (RFC 5280 4.1.2.6)."""
    addresses = (str(item.value) for item in name.get_attributes_for_oid(NameOID.EMAIL_ADDRESS))
    ordered = (general_name for _key, general_name in _ordered_names(order))
    mailboxes = (x509.RFC822Name(a) for a in addresses if _is_mailbox(a))
    return list(dict.fromkeys((*ordered, *mailboxes)))


def _ordered_names(order: OrderTable) -> list[tuple[str, x509.GeneralName]]:
    """Return the Subject Alternative Names in an order, each with its key."""
    return [
        (name_type.order_key, name_type.general_name(value))
        for name_type in NAME_TYPES
        for value in order.texts(name_type.order_key, name_type.parse)
    ]


def _is_mailbox(text: str) -> bool:
    with suppress(ValueError):
        return bool(x509.RFC822Name(text))
    return False


def _key_usage(order: OrderTable, key: _Key, *, is_ca: bool) -> x509.KeyUsage:
    if "key_usage" not in order:
        return (
            key_usage("key_cert_sign", "crl_sign") if is_ca else key_usage("digital_signature")
        )
    uses = set(order.texts("key_usage", one_of(KEY_USES)))
    possible = set(_SIGNING_USES)
    if isinstance(key, rsa.RSAPublicKey):
        possible |= {"key_encipherment", "data_encipherment"}
    elif isinstance(key, ec.EllipticCurvePublicKey):
        possible |= {"key_agreement", *_AGREEMENT_LIMITS}
    limits = uses & _AGREEMENT_LIMITS
    if not uses:
        problem = say("it is empty")
    elif unfit := tuple(sorted(uses - possible)):
        problem = say("a key of this type cannot be used for {uses}").format(uses=unfit)
    elif is_ca != ("key_cert_sign" in uses):
        problem = say(
            "this field must contain key_cert_sign if ca = true, and must not contain it"
            " otherwise"
        )
    elif limits and (len(limits) > 1 or "key_agreement" not in uses):
        problem = say(
            "encipher_only and decipher_only require key_agreement and cannot be used together"
        )
    else:
        return key_usage(*uses)
    raise order.error("key_usage", problem)


# --- Roots ---


def _root(order: OrderTable, now: datetime) -> bytes:
    old = None
    if "renews" in order:
        old, key = order.file("renews", read_old_root)
        if "public_key" in order and order.file("public_key", _read_key) != key:
            raise order.error("public_key", say("it differs from the root that is renewed"))
        if "subject" in order and order.subject() != old.subject:
            raise order.error("subject", say("it differs from the root that is renewed"))
        name = old.subject  # The name keeps its string types.
        identifier = key_identifier(old)
    else:
        key = order.file("public_key", _read_key)
        name = order.subject()
        identifier = x509.SubjectKeyIdentifier.from_public_key(key)
    own = x509.AuthorityKeyIdentifier(identifier.digest, None, None)
    root = certificate_builder(name, name, key, order.validity(now), identifier=identifier)
    draft = _draft(order, root, [*_profile(order, name, key, is_ca=True), (own, False)], key)
    return old.with_stored_subject(draft) if old else draft


def read_old_root(path: Path) -> tuple[X509Certificate, _Key]:
    """Return the root certificate that an order renews, and its public key."""
    root = read_issuer(path)[0]
    if not is_from(root, root):
        raise ParseError(say("the certificate is not a self-signed root"))
    return root, read_holder(path)[1]


# --- Issued certificates ---


def _certificate(order: OrderTable, chain: _Chain, now: datetime) -> bytes:
    issuer = chain[0]
    is_ca = order.flag("ca")
    holder, key = order.file("for", read_holder)
    name = _subject(order, holder)
    profile = list(_profile(order, name, key, is_ca=is_ca))
    name_key = "subject" if "subject" in order else "for"
    if not name and (is_ca or not _ordered_names(order)):
        raise order.error(
            "subject", say("this field is required because the CSR's subject is empty")
        )
    validity = order.validity(now)
    if validity[1] > (expiry := min(above.not_valid_after_utc for above in chain)):
        message = say("the certificate would outlive its issuer, which expires at {time}")
        raise order.error(order.end_key, message.format(time=expiry))
    if is_ca:
        _check_path_length(order, chain)
    for above in chain:
        _check_names(order, name, name_key, above)
    # A cross-certificate keeps the key identifier, so that it fits into the existing chains.
    own = key_identifier(holder) if isinstance(holder, X509Certificate) else None
    builder = certificate_builder(name, issuer.subject, key, validity, identifier=own)
    profile.append((authority_identifier(issuer), False))
    draft = _draft(order, builder, profile, issuer.public_key())
    draft = issuer.with_stored_subject(draft)
    if isinstance(holder, X509Certificate):
        draft = holder.with_stored_subject(draft)
    if (parsed := read_draft(draft)) and parsed.is_root:
        message = say(
            "the subject is the same as the issuer's name; choose a different subject"
        )
        raise order.error(name_key, message)
    return draft


def _subject(order: OrderTable, holder: CertificateOrCsr) -> x509.Name:
    if isinstance(holder, X509Certificate):
        if "subject" in order:
            raise order.error(
                "subject", say("the subject cannot be changed in a cross-certificate")
            )
        return holder.subject
    if "subject" in order:
        return order.subject()
    try:
        return check_subject(holder.subject)
    except ParseError as error:
        message = say("{problem}; get a new CSR or specify subject").format(problem=error.what)
        raise order.error("for", message) from error


def _check_path_length(order: OrderTable, chain: _Chain) -> None:
    constraints = (extension(above, x509.BasicConstraints) for above in chain)
    limits = [
        value.path_length - depth
        for depth, value in enumerate(constraints, 1)
        if value is not None and value.path_length is not None
    ]
    if not limits:
        return
    most = min(limits)
    wanted = _path_length(order)
    if most < 0:
        raise order.error("ca", say("the issuer's path length does not allow subordinate CAs"))
    if wanted is None or wanted > most:
        message = say("the issuer's path length requires a value of at most {most}")
        raise order.error("path_length", message.format(most=most))


def _check_names(
    order: OrderTable, name: x509.Name, name_key: str, ca: X509Certificate
) -> None:
    constraints = extension(ca, x509.NameConstraints)
    if constraints is None:
        return
    for key, claimed in _claimed_names(order, name, name_key):
        permitted, excluded = (
            [tree for tree in trees or () if type(tree) is type(claimed)]
            for trees in (constraints.permitted_subtrees, constraints.excluded_subtrees)
        )
        is_permitted = not permitted or any(_is_within(claimed, tree) for tree in permitted)
        # RFC 5280 4.2.1.10: a URI without a host name fails any constraint on URIs.
        if isinstance(claimed, x509.UniformResourceIdentifier) and excluded:
            is_permitted = is_permitted and bool(_uri_host(claimed.value))
        if not is_permitted or any(_is_within(claimed, tree) for tree in excluded):
            value = claimed.value
            shown = value.rfc4514_string() if isinstance(value, x509.Name) else str(value)
            message = say("{name} is outside the Name Constraints of {issuer}")
            raise order.error(
                key, message.format(name=shown, issuer=ca.subject.rfc4514_string())
            )


def _claimed_names(
    order: OrderTable, name: x509.Name, name_key: str
) -> Iterator[tuple[str, x509.GeneralName]]:
    """Yield each name that is subject to Name Constraints, with its key in the order file."""
    if name:
        yield name_key, x509.DirectoryName(name)
    keys = {other: key for key, other in _ordered_names(order)}
    for other in _alternative_names(order, name):
        yield keys.get(other, name_key), other
    for domain in order.texts("permitted_dns", parse_domain):
        yield "permitted_dns", x509.DNSName(domain)
    if not order.flag("ca") and not order.texts("dns_names", parse_host):
        # Verifiers then treat a common name that looks like a host name as one.
        for item in name.get_attributes_for_oid(NameOID.COMMON_NAME):
            if "." in (host := str(item.value)) and is_dns_name(host):
                yield name_key, x509.DNSName(host)


def _is_within(name: x509.GeneralName, tree: x509.GeneralName) -> bool:
    if isinstance(name, x509.DirectoryName):
        own, base = (
            [{(item.oid, same_name(str(item.value))) for item in rdn} for rdn in n.value.rdns]
            for n in (name, tree)
        )
        return own[: len(base)] == base
    if isinstance(name, x509.IPAddress):
        return name.value in tree.value
    is_uri = isinstance(name, x509.UniformResourceIdentifier)
    value = (_uri_host(name.value) if is_uri else name.value).lower()
    suffix = tree.value.lower()
    if not suffix or suffix.startswith("."):
        return bool(value.endswith(suffix))
    separator = "." if isinstance(name, x509.DNSName) else "@"
    return bool(value == suffix or value.endswith(separator + suffix))


def _uri_host(uri: str) -> str:
    """Return the DNS name in a URI's authority, or "" if it has none."""
    match = re.match(r"[^:]+://(?:[^/?#]*@)?([^:/?#]*)", uri)
    return match[1] if match and is_dns_name(match[1]) else ""


# --- CRLs ---


def _crl(order: OrderTable, issuer: X509Certificate, now: datetime) -> bytes:
    if (usage := extension(issuer, x509.KeyUsage)) and not usage.crl_sign:
        raise order.error(
            "issuer", say("the certificate's Key Usage does not allow signing CRLs")
        )
    begin, end = order.validity(now)
    newest = order.file("record", lambda folder: scan(folder, issuer)[1])
    entries: list[x509.RevokedCertificate] = []
    number = 1
    if newest is not None:
        path, last = newest
        if order.flag("first"):
            message = say("the CA's record already contains a CRL, {file}; remove this field")
            raise order.error("first", message.format(file=path.name))
        if begin < last.last_update_utc:  # verifiers prefer the CRL with the later time
            message = say("the CRL would be older than {file}, which was issued at {time}")
            message = message.format(file=path.name, time=last.last_update_utc)
            if "not_before" in order:
                raise order.error("not_before", message)
            hint = say("Correct this computer's clock, or wait until that time.")
            raise OrderError("", about(say("This Update"), message), hint)
        entries = [*last, *order.file("record", lambda folder: lost_entries(folder, issuer))]
        number = crl_number(last) + 1
    elif not order.flag("first"):
        raise _missing_crl_error(order, issuer)
    listed = {entry.serial_number: entry for entry in entries}
    ordered = {e.serial_number: e for e in _revocations(order, issuer, min(begin, now), listed)}
    entries = [ordered.get(entry.serial_number, entry) for entry in entries]
    entries += (entry for serial, entry in ordered.items() if serial not in listed)
    record = order.file("record", Path)
    revoked = listed | ordered
    for skipped in skipped_crl_warnings(
        record, issuer, revoked, number - 1, with_superseded=False
    ):
        raise OrderError("record", say("A CRL in the CA's record cannot be used."), skipped)
    builder = x509.CertificateRevocationListBuilder(
        issuer.subject, revoked_certificates=entries
    )
    extensions = (authority_identifier(issuer), False), (x509.CRLNumber(number), False)
    builder = builder.last_update(begin).next_update(end)
    return issuer.with_stored_subject(_draft(order, builder, extensions, issuer.public_key()))


def _missing_crl_error(order: OrderTable, issuer: X509Certificate) -> OrderError:
    skipped = skipped_crl_warnings(order.file("record", Path), issuer, ())
    if warning := next(skipped, None):
        return OrderError("first", say("The CA's record contains no usable CRL."), warning)
    message = say(
        "the CA's record contains no CRL; add the newest CRL to the record's folder, or"
        " set first = true if this CA has never issued one"
    )
    return order.error("first", message)


def _revocations(
    order: OrderTable,
    issuer: X509Certificate,
    moment: datetime,
    listed: Mapping[int, x509.RevokedCertificate],
) -> Iterator[x509.RevokedCertificate]:
    """Yield the entries that an order asks for. ``listed`` has those of the newest CRL."""
    reasons: dict[int, str] = {}
    for table in order.tables("revoke"):
        table.allow_only(("certificate", "reason"))
        serial = table.file("certificate", lambda path: _revocable_serial(path, issuer))
        reason = table.text("reason", one_of(REASONS)) if "reason" in table else REASONS[0]
        before = revocation_reason(listed[serial]) if serial in listed else None
        if "reason" not in table and before in REASONS[1:]:
            message = say(
                "the certificate is already revoked with the reason {reason}; specify a reason"
                " to change it, or remove this entry"
            )
            raise table.error("reason", message.format(reason=before))
        if reasons.setdefault(serial, reason) != reason:
            message = say(
                "an earlier entry gives a different revocation reason for the same certificate"
            )
            raise table.error("reason", message)
    for serial, reason in reasons.items():
        yield _crl_entry(serial, reason, moment, listed.get(serial))


def _crl_entry(
    serial: int, reason: str, moment: datetime, earlier: x509.RevokedCertificate | None
) -> x509.RevokedCertificate:
    """Build a CRL entry. If it replaces an earlier one, only the reason changes."""
    extensions: list[x509.Extension[x509.ExtensionType]] = []
    if earlier is not None and (before := revocation_reason(earlier)) != "removeFromCRL":
        if before == reason:
            return earlier
        moment = earlier.revocation_date_utc
        outdated = x509.CRLReason.oid, _HOLD_INSTRUCTION
        extensions = [item for item in earlier.extensions if item.oid not in outdated]
    entry = x509.RevokedCertificateBuilder(abs(serial), extensions=extensions).revocation_date(
        moment
    )
    if reason != REASONS[0]:  # RFC 5280 5.3.1 omits "unspecified"
        entry = entry.add_extension(x509.CRLReason(x509.ReasonFlags(reason)), critical=False)
    return entry.build() if serial >= 0 else _with_serial(entry.build(), serial)


def _with_serial(entry: x509.RevokedCertificate, serial: int) -> x509.RevokedCertificate:
    """Give a CRL entry a negative serial number, which RFC 5280 4.1.2.2 says to tolerate.

    The library reads and copies such entries but does not build them, so this edits a
    temporary CRL.
    """
    moment = entry.revocation_date_utc
    builder = x509.CertificateRevocationListBuilder(x509.Name([]), moment, moment, [], [entry])
    crl = builder.sign(ed25519.Ed25519PrivateKey.generate(), None)
    version, algorithm, *fields, entries = children(crl.tbs_certlist_bytes)
    _positive, *rest = children(children(entries)[0])
    number = element(INTEGER, serial.to_bytes((~serial).bit_length() // 8 + 1, signed=True))
    entries = element(SEQUENCE, element(SEQUENCE, b"".join((number, *rest))))
    draft = element(SEQUENCE, b"".join((version, algorithm, *fields, entries)))
    edited = with_signature(DraftKind.CRL, draft, algorithm, crl.signature)
    return next(iter(cast("Crl", edited)))


def _revocable_serial(path: Path, issuer: X509Certificate) -> int:
    certificate = as_chain(read_objects(path))[0]
    if not is_from(certificate, issuer):
        raise ParseError(say("the certificate was not issued by this CA"))
    if certificate.signed_part == issuer.signed_part:
        raise ParseError(say("a root cannot revoke itself; remove it from the trust stores"))
    return certificate.serial_number
