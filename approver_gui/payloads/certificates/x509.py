# SPDX-License-Identifier: Apache-2.0
"""Previews certificates, CSRs and CRLs in DER or PEM, with or without their signatures.

Signatures, validity periods and chains are not verified: a certificate in a preview may be
forged or expired.

Sources: RFC 5280, RFC 2986 and RFC 7468.
"""

import hashlib
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from approver_gui.parsing.der import BIT_STRING, SEQUENCE
from approver_gui.parsing.text import ParseError, base64_bytes, decode_text
from approver_gui.payloads.certificates import x509_extensions, x509_schema
from approver_gui.payloads.certificates.asn1 import (
    Asn1Member,
    DerNode,
    DerReader,
    bytes_text,
    claim_time,
    key_of,
    trailing_bytes,
)
from approver_gui.payloads.certificates.x509_extensions import (
    X509Extension,
    read_extensions,
    values_of,
)
from approver_gui.payloads.certificates.x509_schema import distinguished_name, name_attributes
from approver_gui.payloads.certificates.x509_strength import (
    CertifiedKey,
    check_strength,
    read_key,
)
from approver_gui.payloads.preview import (
    MOST_NAMED,
    CertificateFacts,
    ComparableFacts,
    CrlFacts,
    DraftFacts,
    Field,
    Item,
    PayloadPreview,
    PreviewSection,
    RevokedEntry,
    UnreadablePayloadError,
    Value,
    comparable_name,
    compared,
    not_checked,
    shortened_value,
)
from approver_gui.payloads.tree import complete, record_table
from approver_gui.text import Sentence, grouped, say

MAX_BLOCKS = 2_000
_FORMAT = "X.509"
_DAMAGED = say("its DER structure is damaged or incomplete")
_TIME = say("{time}")
_USUAL_EXPONENT = 65537
_SECONDS_PER_DAY = 86400
_MAX_NUMBER_BYTES = 64  # RFC 5280 allows a CRL number 20 bytes
_Row = tuple[Value, Value]


@dataclass(frozen=True, slots=True)
class _X509Type:
    """A certificate, CSR or CRL."""

    tags: re.Pattern[str]  # the first tags inside its signed part, in hex
    schema: Asn1Member
    pem_label: re.Pattern[str]
    signed: tuple[str, Sentence]  # the kind as the history stores it, and its display name
    unsigned: tuple[str, Sentence]


_CERTIFICATE = _X509Type(
    re.compile("(?:a0 )?02 30 30 30 30 30 "),
    x509_schema.TBS_CERTIFICATE,
    re.compile("(?:TRUSTED |X\\.?509 )?CERTIFICATE"),
    ("certificate", say("Certificate")),
    ("tbs", say("certificate to be issued")),
)
_REQUEST = _X509Type(
    re.compile("02 30 30 (?:a0 |$)"),
    x509_schema.REQUEST_INFO,
    re.compile("(?:NEW )?CERTIFICATE REQUEST"),
    ("csr", say("certificate request")),
    ("csr", say("CSR to be signed")),
)
_CRL = _X509Type(
    re.compile("(?:02 )?30 30 1[78] "),
    x509_schema.TBS_CERT_LIST,
    re.compile("(?:X509 )?CRL"),
    ("crl", say("certificate revocation list (CRL)")),
    ("crl", say("certificate revocation list (CRL)")),
)
_TYPES = (_CERTIFICATE, _REQUEST, _CRL)
_LENGTH = b"(?:[\0-\x80]|\x81.|\x82..|\x83...|\x84....)"
_START = re.compile(b"0%b(?:0%b)?[\xa0\x02\x30]" % (_LENGTH, _LENGTH), re.DOTALL)
_NAME_ATTRIBUTE = re.compile(b"1%b0%b\x06\x03U\x04" % (_LENGTH, _LENGTH), re.DOTALL)
"""With ``_START``, a pattern that recognises X.509 data that cannot be parsed."""


def certificate(untrusted: bytes) -> PayloadPreview | None:
    """Preview a file that contains only certificates, CSRs or CRLs; return None for others.

    Raises:
        UnreadablePayloadError: The file is damaged or exceeds a limit.
    """
    if untrusted[0] == SEQUENCE:
        return _read_der(DerReader(_FORMAT), untrusted)
    try:
        text = decode_text(untrusted)
    except ParseError:
        return None
    blocks = _pem_blocks(text)
    # Any other text is signed too, so the text reader must show it.
    remainder = len("".join(text.split())) - sum(block.visible_length for block in blocks)
    if not blocks or remainder or not all(block.is_plain for block in blocks):
        return None
    previews, errors = _read_blocks(blocks)
    if len(previews) < len(blocks):
        if errors and not previews:
            raise errors[0]
        return None
    if len(previews) == 1:
        return previews[0]
    template = say("{count} certificates, starting with {first}")
    certificates = tuple(
        facts for block in previews for facts in block.comparable_facts.certificates
    )
    return replace(
        previews[0],
        kind=say("certificates"),
        summary=template.format(count=len(previews), first=previews[0].summary),
        parts=tuple(part for block in previews for part in block.parts),
        notes=tuple(dict.fromkeys(note for block in previews for note in block.notes)),
        doubts=tuple(doubt for block in previews for doubt in block.doubts),
        checks=tuple(check for block in previews for check in block.checks),
        comparable_facts=replace(
            previews[0].comparable_facts,
            kind="certificates",
            certificates=certificates,
            crls=tuple(crl for block in previews for crl in block.comparable_facts.crls),
        ),
        draft=next((block.draft for block in previews if block.draft), None),
    )


def certificates_in(text: str) -> Sequence[PayloadPreview]:
    """Preview each certificate, CSR and CRL in a text.

    The first preview also reports any damaged blocks.

    Raises:
        UnreadablePayloadError: The text exceeds a limit, or all its X.509 blocks are damaged.
    """
    previews, errors = _read_blocks(_pem_blocks(text))
    if errors and not previews:
        raise errors[0]
    if errors:
        message = say("{count} of the PEM blocks could not be checked: {reason}.")
        skipped = not_checked(
            "format", message.format(count=len(errors), reason=errors[0].reason)
        )
        previews[0] = replace(previews[0], checks=(*previews[0].checks, *skipped))
    return previews


# --- PEM ---

_BOUNDARY = re.compile(r"-----(BEGIN|END) ([^\n-]{1,60})-----")
_ESCAPED_NEWLINE = re.compile(r"(?:\\{1,4}r)?\\{1,4}n")
_QUOTE_MARKS = " \t>\u00a0\ufeff"


@dataclass(frozen=True, slots=True)
class _Armour:
    """A PEM block. Unlike ``parsing.pem``, this keeps headers and tolerates damage."""

    label: str
    headers: tuple[Field, ...] = ()
    der: bytes = b""  # empty if the block is damaged
    visible_length: int = 0  # the number of characters that are not whitespace
    is_plain: bool = False  # whether the label, headers and DER are all that it contains


def _pem_blocks(text: str) -> list[_Armour]:
    blocks: list[_Armour] = []
    begin: re.Match[str] | None = None
    for boundary in _BOUNDARY.finditer(text):
        if begin and (boundary[1], boundary[2]) == ("END", begin[2]):
            blocks.append(_decode_block(text, begin, boundary))
        elif begin:
            blocks.append(_Armour(begin[2]))
        begin = boundary if boundary[1] == "BEGIN" else None
        if len(blocks) > MAX_BLOCKS:
            reason = say("it has more than {limit} PEM blocks").format(
                limit=grouped(MAX_BLOCKS)
            )
            raise UnreadablePayloadError(_FORMAT, reason)
    return [*blocks, _Armour(begin[2])] if begin else blocks


def _decode_block(text: str, begin: re.Match[str], end: re.Match[str]) -> _Armour:
    body = text[begin.end() : end.start()]
    unescaped = _ESCAPED_NEWLINE.sub("\n", body) if body.startswith("\\") else body
    lines = [line.strip(_QUOTE_MARKS) for line in unescaped.split("\n")]
    headers = tuple(("PEM header", line) for line in lines if ":" in line)
    try:
        der = base64_bytes("".join(line for line in lines if ":" not in line))
    except ValueError:
        der = b""
    visible_length = len("".join(text[begin.start() : end.end()].split()))
    is_plain = unescaped == body and body.isascii() and ">" not in body
    return _Armour(begin[2], headers, der, visible_length, is_plain)


def _read_blocks(
    blocks: Sequence[_Armour],
) -> tuple[list[PayloadPreview], list[UnreadablePayloadError]]:
    """Return the previews of the X.509 blocks and the errors for the damaged ones.

    Other blocks, such as keys, are in neither list.
    """
    reader = DerReader(_FORMAT)
    previews = []
    errors = []
    for block in blocks:
        try:
            preview = _read_der(reader, block.der, block, is_in_bundle=len(blocks) > 1)
        except UnreadablePayloadError as error:
            errors.append(error)
            continue
        if preview:
            previews.append(_with_owner_in_titles(preview) if len(blocks) > 1 else preview)
        elif any(known.pem_label.fullmatch(block.label) for known in _TYPES):
            reason = _DAMAGED if block.der else say("a PEM block is damaged or incomplete")
            errors.append(UnreadablePayloadError(_FORMAT, reason))
    return previews, errors


def _with_owner_in_titles(preview: PayloadPreview) -> PayloadPreview:
    title = say("{part} of {subject}").format(subject=preview.summary)
    parts = (replace(part, title=title.format(part=part.title)) for part in preview.parts)
    return replace(preview, parts=tuple(parts))


# --- DER ---


def _type_of(body: DerNode) -> _X509Type | None:
    tags = "".join(f"{child.tag:02x} " for child in body.children[:7])
    for known in _TYPES:
        if body.tag == SEQUENCE and known.tags.match(tags):
            # The tags of a CSR are common, so it must also contain a public key.
            key_tags = [child.tag for child in body.children[2].children]
            return (
                known if known is not _REQUEST or key_tags == [SEQUENCE, BIT_STRING] else None
            )
    return None


def _parse(reader: DerReader, data: bytes) -> tuple[DerNode, DerNode, _X509Type] | None:
    """Parse a certificate, CSR or CRL in DER.

    Returns the outermost element, the element that the signature covers, and the type of
    object. Returns None if the data is not X.509.
    """
    try:
        outer = reader.parse(data)
    except UnreadablePayloadError:
        if _START.match(data):
            raise
        return None
    except ValueError:
        outer = DerNode(0, b"", b"")
    for body in (outer, *outer.children[:1]) if outer.tag == SEQUENCE else ():
        if known := _type_of(body):
            return outer, body, known
    if _START.match(data) and _NAME_ATTRIBUTE.search(data, 0, 1024):
        raise UnreadablePayloadError(_FORMAT, _DAMAGED)
    return None


def _read_der(
    reader: DerReader, data: bytes, armour: _Armour | None = None, *, is_in_bundle: bool = False
) -> PayloadPreview | None:
    parsed = _parse(reader, data)
    if parsed is None:
        return None
    outer, body, known = parsed
    is_signed = body is not outer
    root = reader.build(outer, x509_schema.signed(known.schema) if is_signed else known.schema)
    algorithms = [*body.select("signature"), *outer.select("signatureAlgorithm")]
    if known is _CRL:
        preview = _read_crl(body, algorithms)
    else:
        preview = _read_certificate(body, algorithms, is_in_bundle=is_in_bundle)
    doubts = [*preview.doubts, *reader.doubts(tuple(_duplicate_extensions(body)))]
    if len({algorithm.encoded for algorithm in algorithms}) > 1:
        message = say(
            "The signature algorithm inside the signed part differs from the one stated"
            " outside it."
        )
        doubts.append(message)
    rest = data[len(outer.header) + len(outer.content) :]
    if armour:
        for name, value in (("PEM label", armour.label), *armour.headers):
            root.add(name, value)
        if armour.label == "TRUSTED CERTIFICATE" and _is_trust_settings(rest):
            root.add("OpenSSL trust settings", bytes_text(rest))
            rest = b""
        if any(other.pem_label.fullmatch(armour.label) for other in _TYPES if other != known):
            message = say("A PEM block is labelled {label} but contains something else.")
            doubts.append(message.format(label=armour.label))
    doubts += trailing_bytes(root, rest)
    stored_kind, kind = known.signed if is_signed else known.unsigned
    comparable_facts = replace(preview.comparable_facts, kind=stored_kind)
    draft = None if is_signed else preview.draft
    preview = replace(
        preview, kind=kind, comparable_facts=comparable_facts, doubts=tuple(doubts), draft=draft
    )
    return complete(preview, root)


def _is_trust_settings(data: bytes) -> bool:
    """Return whether the data could be trust settings from ``openssl x509 -trustout``."""
    try:
        node = DerReader(_FORMAT).parse(data)
    except ValueError:
        return False
    has_signature = any(child.tag == BIT_STRING for child in node.children)
    return node.tag == SEQUENCE and node.encoded == data and not has_signature


def _extension_lists(body: DerNode) -> list[DerNode]:
    """Return the lists of extensions that apply to the whole certificate, CSR or CRL."""
    attributes = body.select("attributes", "attribute")
    requests = (node for node in attributes if key_of(node) in x509_schema.EXTENSION_REQUESTS)
    return [
        *body.select("extensions", ""),
        *body.select("crlExtensions", ""),
        *(extensions for request in requests for extensions in request.select("", "")),
    ]


def _extensions_of(body: DerNode) -> list[X509Extension]:
    lists = _extension_lists(body)
    return read_extensions(node for parent in lists for node in parent.select("extension"))


def _duplicate_extensions(body: DerNode) -> Iterator[str]:
    entries = body.select("revokedCertificates", "entry", "crlEntryExtensions")
    for parent in (*_extension_lists(body), *entries):
        if len(parent.children) > 1:
            counts = Counter(map(key_of, parent.children))
            yield from (name for name, count in counts.items() if name and count > 1)
    # A CSR may repeat an extension in Microsoft's attribute, but not with another value.
    first: dict[str, bytes] = {}
    for extension in _extensions_of(body):
        if first.setdefault(extension.name, extension.octets) != extension.octets:
            yield extension.name


def _sections(
    rows: Sequence[_Row], extensions: Sequence[X509Extension]
) -> list[PreviewSection]:
    sections = [PreviewSection(say("Fields"), tuple(rows))]
    if extensions:
        extension_rows = tuple(x509_extensions.extension_rows(extensions))
        sections.append(PreviewSection(say("Extensions"), extension_rows))
    return sections


def _common_name(name: DerNode) -> str:
    """Return a name's common names, or the whole name if it has none."""
    values = (value for key, value in name_attributes(name) if key == "commonName")
    return ", ".join(values) or distinguished_name(name)


def _claim_name(name: DerNode) -> str:
    return name.claim() or distinguished_name(name) or "-"


def _claim_serial(nodes: Sequence[DerNode]) -> str:
    if not nodes:
        return "-"
    if not nodes[0].text.startswith("#"):
        nodes[0].claim()
    return f"{int.from_bytes(nodes[0].content, signed=True):x}"


def _claim_first_time(nodes: Sequence[DerNode]) -> datetime | None:
    return claim_time(nodes[0]) if nodes else None


def _time_cell(time: datetime | None) -> Value:
    return _TIME.format(time=time) if time else "-"


def _nul_in_names(
    names: Sequence[DerNode], extensions: Sequence[X509Extension]
) -> tuple[Sentence, ...]:
    lists = (*values_of(extensions, "subjectAltName"), *values_of(extensions, "issuerAltName"))
    general = x509_extensions.general_names(lists)
    directories = (
        inner for name in general if name.name == "directoryName" for inner in name.children
    )
    texts = [value for name in (*names, *directories) for _key, value in name_attributes(name)]
    texts += map(x509_extensions.name_value, general)
    message = say("The name {name} contains a NUL character. Some programs stop reading there.")
    return tuple(message.format(name=text) for text in texts if "\0" in text)


# --- Certificates and CSRs ---


def _read_certificate(
    body: DerNode, algorithms: Sequence[DerNode], *, is_in_bundle: bool
) -> PayloadPreview:
    (subject,), issuers = body.select("subject"), body.select("issuer")
    (key_info,) = body.select("subjectPublicKeyInfo")
    key = read_key(key_info)
    extensions = _extensions_of(body)
    rows: list[_Row] = [(say("Subject"), _claim_name(subject))]
    facts = [("subject", shortened_value(distinguished_name(subject, is_dotted=True)))]
    days = start = end = None
    issuer_name = serial = ""
    for issuer in issuers:
        start = _claim_first_time(body.select("validity", "notBefore"))
        end = _claim_first_time(body.select("validity", "notAfter"))
        until = _time_cell(end)
        serial = _claim_serial(body.select("serialNumber"))
        issuer_name = comparable_name(distinguished_name(issuer, is_dotted=True))
        facts.append(("issuer", shortened_value(distinguished_name(issuer, is_dotted=True))))
        if start and end:
            days = round((end - start).total_seconds() / _SECONDS_PER_DAY)
            until = say("{time}, after {count} days").format(time=end, count=days)
            facts.append(("days", str(days)))
        rows += [
            (say("Issuer"), _claim_name(issuer)),
            (say("Not Before"), _time_cell(start)),
            (say("Not After"), until),
            (say("Serial number"), serial),
        ]
    rows += _key_rows(key_info, key)
    facts.append(("key", f"{key.kind} {key.identifier.hex()[:16]}"))
    facts += x509_extensions.extension_facts(extensions)

    granted = _certificate_facts(subject, extensions, days)
    granted = replace(
        granted,
        name=shortened_value(_common_name(subject) or next(iter(granted.names), "")),
        key_sha256=hashlib.sha256(key_info.encoded).hexdigest(),
        sha256=hashlib.sha256(body.encoded).hexdigest(),
        issuer=issuer_name,
        serial=serial,
    )
    owner: Value = granted.name or say("no one")
    is_self_issued = any(issuer.content == subject.content for issuer in issuers)
    is_root = is_in_bundle and is_self_issued and len(algorithms) > 1
    usages = values_of(extensions, "extKeyUsage")
    purposes = tuple(name for value in usages for name in x509_extensions.purposes(value))
    ca_note = say(
        "Anyone who has this CA's private key can issue certificates in the issuer's name."
    )
    return PayloadPreview(
        say("Certificate"),
        _summary(owner, granted, is_request=not issuers),
        tuple(_sections(rows, extensions)),
        notes=(ca_note,) if granted.is_ca else (),
        comparable_facts=ComparableFacts("certificate", tuple(facts), certificates=(granted,)),
        doubts=_nul_in_names([subject, *issuers], extensions),
        checks=check_strength(owner, key, algorithms, is_root=is_root),
        draft=DraftFacts(owner, start, end, purposes),
    )


def _key_rows(key_info: DerNode, key: CertifiedKey) -> Iterator[_Row]:
    yield say("Public key"), key.kind
    if key.exponent not in (None, _USUAL_EXPONENT):
        yield say("Public exponent"), f"{key.exponent:#x}"
    digest = hashlib.sha256(key_info.encoded).digest()
    yield say("SHA-256 of the public key"), digest.hex(" ", -2)
    yield say("Key identifier"), key.identifier.hex(" ", -2)
    # If the key type is known, the digest is shown instead of the key's bits.
    if key.is_strong is not None:
        for bits in key_info.select("subjectPublicKey"):
            bits.claim()


def _certificate_facts(
    subject: DerNode, extensions: Sequence[X509Extension], days: int | None
) -> CertificateFacts:
    """Return the rights that the extensions grant, in their broadest interpretation."""
    constraints = values_of(extensions, "basicConstraints")
    granting = [value for value in constraints if x509_extensions.is_true(value.select("cA"))]
    lengths = [x509_extensions.path_length(value) for value in granting]
    names = x509_extensions.general_names(values_of(extensions, "subjectAltName"))
    usages = (
        *map(x509_extensions.key_usages, values_of(extensions, "keyUsage")),
        *map(x509_extensions.purposes, values_of(extensions, "extKeyUsage")),
    )
    return CertificateFacts(
        distinguished_name(subject, is_dotted=True),
        is_ca=bool(granting),
        names=tuple(map(x509_extensions.name_value, names)),
        usages=tuple(usage for group in usages for usage in group),
        path_length=None if None in lengths else max((n or 0 for n in lengths), default=None),
        days=days,
        permitted=_subtrees(extensions, "permittedSubtrees"),
        excluded=_subtrees(extensions, "excludedSubtrees"),
    )


def _subtrees(extensions: Sequence[X509Extension], field: str) -> tuple[tuple[str, str], ...]:
    return tuple(
        (name.name or "", x509_extensions.name_value(name))
        for constraints in values_of(extensions, "nameConstraints")
        for name in x509_extensions.general_names(constraints.select(field, "subtree"))
    )


def _summary(owner: Value, granted: CertificateFacts, *, is_request: bool) -> Sentence:
    summary = {
        (False, False): say("a certificate for {subject}"),
        (False, True): say("a CA certificate for {subject}"),
        (True, False): say("a certificate request for {subject}"),
        (True, True): say("a CA certificate request for {subject}"),
    }[is_request, granted.is_ca].format(subject=owner)
    names = ", ".join(granted.names)
    if names and names != owner:
        return say("{words} ({names})").format(words=summary, names=names)
    return summary


# --- CRLs ---


def _read_crl(body: DerNode, algorithms: Sequence[DerNode]) -> PayloadPreview:
    (issuer,), extensions = body.select("issuer"), _extensions_of(body)
    rows: list[_Row] = [(say("Issuer"), _claim_name(issuer))]
    for name, label in (("thisUpdate", say("This Update")), ("nextUpdate", say("Next Update"))):
        rows += [(label, _time_cell(claim_time(node))) for node in body.select(name)]
    entries = body.select("revokedCertificates", "entry")
    revoked = tuple(map(_read_entry, entries))
    lines = [(serial, _time_cell(at), reason) for serial, at, reason in revoked]
    crl = _crl_facts(issuer, extensions, revoked)
    table = record_table(
        say("Revoked"),
        (say("Serial number"), say("Revoked at"), say("Reason")),
        zip((entry.record for entry in entries), lines, strict=True),
        whole_columns=1,
    )
    place = say("revoked certificate")
    owner = _common_name(issuer)
    facts = [
        ("issuer", shortened_value(distinguished_name(issuer, is_dotted=True))),
        ("lines", str(len(lines))),
    ]
    start = _claim_first_time(body.select("thisUpdate"))
    end = _claim_first_time(body.select("nextUpdate"))
    if start and end:
        facts.append(("days", str(round((end - start).total_seconds() / _SECONDS_PER_DAY))))
    checks = check_strength(owner, None, algorithms, is_root=False)
    summary = say("{count} certificates revoked by {issuer}")
    if len(lines) == 1:
        summary = say("1 certificate revoked by {issuer}")
    return PayloadPreview(
        say("certificate revocation list (CRL)"),
        summary.format(count=len(lines), issuer=owner),
        (*([table] if lines else []), *_sections(rows, extensions)),
        notes=tuple(_scope_notes(extensions, lines)),
        comparable_facts=ComparableFacts(
            "crl",
            tuple(facts),
            compared(Item("", line[0], place) for line in lines),
            crls=(crl,),
        ),
        doubts=_nul_in_names([issuer], extensions),
        checks=checks,
        draft=DraftFacts(shortened_value(owner), start, end, crl=crl),
    )


def _crl_facts(
    issuer: DerNode, extensions: Sequence[X509Extension], entries: tuple[RevokedEntry, ...]
) -> CrlFacts:
    scope = [it.octets.hex() for it in extensions if it.name == "issuingDistributionPoint"]
    scope += ["delta" for it in extensions if it.name == "deltaCRLIndicator"]
    encoded = (value.content for value in values_of(extensions, "cRLNumber"))
    numbers = (int.from_bytes(n, signed=True) for n in encoded if len(n) <= _MAX_NUMBER_BYTES)
    return CrlFacts(
        comparable_name(distinguished_name(issuer, is_dotted=True)),
        next(numbers, None),
        frozenset(serial for serial, _time, reason in entries if "removeFromCRL" not in reason),
        entries,
        " ".join(scope),
        shortened_value(_common_name(issuer)),
    )


def _read_entry(entry: DerNode) -> RevokedEntry:
    extensions = read_extensions(entry.select("crlEntryExtensions", "extension"))
    codes = [value.claim() for value in values_of(extensions, "reasonCode")]
    return RevokedEntry(
        _claim_serial(entry.select("userCertificate")),
        _claim_first_time(entry.select("revocationDate")),
        ", ".join(x509_extensions.REASONS.get(code, code) for code in codes) or "-",
    )


def _scope_notes(
    extensions: Sequence[X509Extension], lines: Sequence[tuple[str, Value, str]]
) -> Iterator[Sentence]:
    """Yield notes if a CRL may omit revoked certificates or reinstates some."""
    names = {extension.name for extension in extensions}
    if "deltaCRLIndicator" in names:
        yield say("This is a delta CRL. It lists only the changes since an earlier CRL.")
    if "issuingDistributionPoint" in names:
        yield say("This CRL may cover only some certificates. See Issuing Distribution Point.")
    restored = [serial for serial, _time, reason in lines if "removeFromCRL" in reason]
    if restored:
        shown: list[Value] = [*restored[:MOST_NAMED]]
        if hidden := len(restored) - len(shown):
            shown.append(say("and {count} more").format(count=hidden))
        yield say("Certificates that are no longer revoked: {numbers}.").format(
            numbers=tuple(shown)
        )
