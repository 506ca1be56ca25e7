# SPDX-License-Identifier: Apache-2.0
"""Tests that the readers of binary formats show every field and match OpenSSL."""

import base64
import random
import re
import shutil
import struct
import subprocess
from datetime import timedelta
from hashlib import sha256
from ipaddress import ip_address, ip_network

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding

from approver_gui.parsing.der import element, whole_elements
from approver_gui.payloads.certificates.x509 import MAX_BLOCKS
from approver_gui.payloads.preview import CheckOutcome, Coverage
from approver_gui.payloads.readers import build_preview
from approver_gui.text import full_text
from tests.hsm.embedded.owned import a_key
from tests.payloads import real_life
from tests.payloads.real_life import START

OID = x509.ObjectIdentifier
NAME = x509.Name.from_rfc4514_string("CN=Gateway 7,OU=Sales\\, North,O=Example,C=DE")
URL = x509.UniformResourceIdentifier("http://ca.example/1")
NAMES = [
    x509.DNSName("pay.example"),
    x509.RFC822Name("ops@pay.example"),
    x509.IPAddress(ip_address("192.0.2.7")),
    x509.DirectoryName(NAME),
    x509.RegisteredID(OID("1.2.3.4")),
    x509.OtherName(OID("1.3.6.1.4.1.311.20.2.3"), element(0x0C, "ren\u00e9e@corp".encode())),
    URL,
]
NOTICE = x509.UserNotice(None, "Test use only")
REASONS = frozenset({x509.ReasonFlags.key_compromise})
EXTENSIONS = [
    x509.BasicConstraints(ca=True, path_length=1),
    x509.SubjectAlternativeName(NAMES),
    real_life.key_usage("key_cert_sign", "crl_sign"),
    x509.ExtendedKeyUsage([OID("1.3.6.1.5.5.7.3.1"), OID("1.2.3.5")]),
    x509.SubjectKeyIdentifier(b"\1" * 20),
    x509.AuthorityKeyIdentifier(b"\2" * 20, [x509.DNSName("root.example")], 4711),
    x509.CRLDistributionPoints([x509.DistributionPoint([URL], None, REASONS, [URL])]),
    x509.AuthorityInformationAccess([x509.AccessDescription(OID("1.3.6.1.5.5.7.48.1"), URL)]),
    x509.CertificatePolicies([x509.PolicyInformation(OID("1.2.3.6"), ["http://cps", NOTICE])]),
    x509.NameConstraints([x509.IPAddress(ip_network("192.0.2.0/24"))], [NAMES[0]]),
    x509.PolicyConstraints(1, 2),
    x509.MSCertificateTemplate(OID("1.2.3.7"), 100, 4),
    x509.OCSPNoCheck(),
    x509.UnrecognizedExtension(OID("1.2.3.8"), b"not DER"),
]
RSA_SHA256, RSA_SHA1 = (bytes.fromhex(f"2a864886f70d0101{last}") for last in ("0b", "05"))


def signed(builder, extensions=EXTENSIONS):
    for position, extension in enumerate(extensions):
        builder = builder.add_extension(extension, critical=position == 0)
    return builder.sign(a_key("owner"), SHA256()).public_bytes(Encoding.DER)


def certificate(key=None):
    key = key or a_key("owner").public_key()
    return signed(
        x509.CertificateBuilder(NAME, NAME, key, 0xABCDEF, START, START + timedelta(9))
    )


def request():
    builder = x509.CertificateSigningRequestBuilder(NAME)
    return signed(builder.add_attribute(x509.oid.AttributeOID.CHALLENGE_PASSWORD, b"sesame"))


def crl(count=2):
    entries = [
        x509.RevokedCertificateBuilder(2**120 + number, START)
        .add_extension(x509.CRLReason(x509.ReasonFlags.superseded), critical=False)
        .add_extension(x509.CertificateIssuer([x509.DNSName("other.example")]), critical=True)
        .build()
        for number in range(count)
    ]
    builder = x509.CertificateRevocationListBuilder(
        NAME, START, START + timedelta(7), [], entries
    )
    scope = x509.IssuingDistributionPoint([URL], None, True, False, REASONS, True, False)
    return signed(builder, [scope, x509.CRLNumber(5)])


def signed_part(der):
    return next(whole_elements(next(whole_elements(der))[1]))[2]


def pem(der, label="CERTIFICATE", headers=""):
    body = base64.encodebytes(der).decode()
    return f"-----BEGIN {label}-----\n{headers}{body}-----END {label}-----\n".encode()


def shown(payload):
    """Return all the text in a payload's sections."""
    cells = []
    for part in build_preview(payload).parts:
        cells += [part.title, part.text, *part.rows, *part.lines, *part.other_fields]
    return "\n".join(map(full_text, cells))


def warnings(payload):
    return " ".join(map(str, build_preview(payload).doubts))


def assert_all_noticed(original, mutants):
    before = build_preview(original)
    assert (before.is_understood, before.doubts) == (True, ())
    for mutant in mutants:
        after = build_preview(mutant)
        is_reported = after.doubts or set(after.unchecked) - set(before.unchecked)
        assert mutant == original or is_reported or after.parts != before.parts, mutant.hex()


def flip(data, position, dice):
    changed = data[position] ^ 1 << dice.randrange(8)
    return data[:position] + bytes([changed]) + data[position + 1 :]


def der_mutants(data, dice):
    """Yield variants of DER data in which one element at a time is altered.

    The element is removed, repeated, given another tag or given other content.
    """
    elements = list(whole_elements(data))
    for position, (tag, content, whole) in enumerate(elements):
        variants = [b"", whole * 2, whole + element(0x0C, b"extra"), element(tag ^ 1, content)]
        try:
            is_nested = (tag & 0x20 or tag == 4) and list(whole_elements(content))
            inner = list(der_mutants(content, dice)) if is_nested else []
        except ValueError:
            inner = []
        if content and not inner:
            inner = [flip(content, dice.randrange(len(content)), dice), b"\0" + content]
        variants += [element(tag, changed) for changed in inner]
        start = b"".join(other[2] for other in elements[:position])
        yield from (start + variant + data[len(start) + len(whole) :] for variant in variants)


DER = {
    "certificate": certificate(),
    "TBS certificate": real_life.to_be_signed(),
    "CSR": request(),
    "CRL": crl(),
    "TBS CRL": signed_part(crl()),
    "CMS": real_life.ATTRIBUTES,
}


@pytest.mark.long
@pytest.mark.parametrize("original", DER.values(), ids=DER)
def test_changing_any_der_element_changes_the_preview_or_is_reported(original):
    assert build_preview(original).coverage is Coverage.COMPLETE
    assert_all_noticed(original, der_mutants(original, random.Random(40)))


ZONE = (
    b"; keys\n$TTL 60\nexample.org. 3600 IN DNSKEY 257 3 13 (\n  AQIDBAUG ) ; KSK\n"
    b"  DNSKEY 256 3 13 BwgJCgsM\n"
)
RPM = real_life.rpm_header(
    scripts={1024: "reboot", 1020: "http://example"},
    lists={1030: [0o100755], 1049: ["bash", "glibc"], 9999: [1]},
    paygate="ab" * 32,
)
FIT = real_life.fit({"conf-1": ["kernel"]}, "conf-1", kernel=b"1", board=b"2")


@pytest.mark.long
@pytest.mark.parametrize(
    "original",
    [real_life.dnskeys(), RPM, real_life.firmware(), pem(DER["CSR"], "CERTIFICATE REQUEST")],
    ids=["DNSKEY", "RPM", "U-Boot", "PEM"],
)
def test_changing_any_byte_changes_the_preview_or_is_reported(original):
    dice = random.Random(40)
    positions = (at for at in range(min(len(original), 500)) if original[at] != ord("\n"))
    mutants = [flip(original, position, dice) for position in positions]
    assert_all_noticed(original, [*mutants, original + b"x", original[:-2]])


def test_changing_any_word_of_a_zone_file_changes_the_preview_or_is_reported():
    assert build_preview(ZONE).comparable_facts.kind == "dnskey"
    message = list(re.finditer(rb"[\w.]+", ZONE))
    mutants = (
        ZONE[: word.start()] + replacement + ZONE[word.end() :]
        for word in message
        for replacement in (b"", word[0][:-1] + b"9", word[0] + b" 7")
    )
    assert_all_noticed(ZONE, mutants)


@pytest.mark.long
def test_changing_any_fit_node_or_property_changes_the_preview_or_is_reported():
    dice = random.Random(40)
    is_shown = (at for at in range(len(FIT)) if FIT[at] or at < 40)  # Padding is not shown.
    assert_all_noticed(FIT, (flip(FIT, position, dice) for position in is_shown))


def test_added_rpm_tag_is_shown():
    for tag in random.Random(40).sample(range(1, 6000), 40):
        assert "marker" in shown(real_life.rpm_header(lists={tag: ["marker"]}))


def test_rpm_archive_is_checked_against_its_digest_but_not_shown_in_full():
    header = real_life.rpm_header(scripts={5092: sha256(b"archive").hexdigest()})
    start = b"\xed\xab\xee\xdb" + bytes(92) + b"\x8e\xad\xe8\x01" + bytes(12) + header
    preview = build_preview(start + b"archive")
    assert (build_preview(header).coverage, preview.coverage) == (
        Coverage.COMPLETE,
        Coverage.PARTIAL,
    )
    assert (preview.doubts, preview.unchecked) == ((), ())
    assert "does not match its content" in warnings(start + b"changed")


def test_fit_data_is_compared_with_its_hash():
    assert [check.name for check in build_preview(FIT).unchecked] == ["checksum"]
    # Rename the description, which is the part's name and a NUL, to be its data.
    image = real_life.fit(kernel=b"kernel\0").replace(
        b"description\0", b"data\0".ljust(12, b"\0")
    )
    assert (build_preview(image).doubts, build_preview(image).unchecked) == ((), ())
    size = struct.pack(">I", 7)
    changed = re.sub(b"(" + size + b"....)kernel", rb"\1kermit", image, flags=re.DOTALL)
    assert "kernel does not match its checksum" in warnings(changed)


def test_generic_x509_fields_are_shown_as_text_instead_of_python_repr():
    text = shown(DER["CSR"])
    for value in ("sesame", "Test use only", "root.example", "4711", "UPN:ren\u00e9e@corp"):
        assert value in text
    preview = build_preview(DER["CSR"])
    facts = " ".join(value for _name, value in preview.comparable_facts.facts)
    assert not re.search(r"\bb'|<[A-Z]\w+\(", f"{text} {preview.summary} {facts}")
    assert "Comment: hello" in shown(pem(DER["certificate"], headers="Comment: hello\n\n"))


KEY_USAGE, CONSTRAINTS = b"\x06\x03U\x1d\x0f", b"\x06\x03U\x1d\x13"
AMBIGUOUS = {
    "extra bytes": DER["CRL"] + b"\0",
    "Duplicate fields": DER["certificate"].replace(KEY_USAGE, CONSTRAINTS),
    "NUL character": DER["certificate"].replace(b"Gateway 7", b"Gateway\x007"),
    "differs from the one stated outside": DER["certificate"].replace(
        RSA_SHA256, RSA_SHA256[:-1] + b"\x0c", 1
    ),
    "weak hash": DER["certificate"].replace(RSA_SHA256, RSA_SHA1),
    "is weak": certificate(ec.derive_private_key(7, ec.SECP192R1()).public_key()),
    "is malformed": DER["certificate"].replace(
        b"\x30\x06\x01\x01\xff", b"\x30\x06\x01\x01\x01"
    ),
    "is labelled": pem(DER["certificate"], "CERTIFICATE REQUEST"),
}


@pytest.mark.parametrize(("message", "payload"), AMBIGUOUS.items(), ids=AMBIGUOUS)
def test_ambiguous_or_weak_x509_data_is_shown_with_a_warning(message, payload):
    assert message in warnings(payload)
    assert "CN=Gateway" in shown(payload)


def test_duplicate_cms_digest_attribute_gives_a_warning_and_shows_both_values():
    attributes = next(whole_elements(real_life.ATTRIBUTES))[1]
    digest = [whole for _tag, _content, whole in whole_elements(attributes)][2]
    payload = element(0x31, attributes + digest[:-4] + b"\xca\xfe\xf0\x0d")
    assert "messageDigest" in warnings(payload)
    assert "cafe f00d" in shown(payload)


def test_preview_of_a_pem_bundle_has_facts_for_every_certificate():
    preview = build_preview(real_life.a_request() * 24 + pem(DER["certificate"]))
    assert [facts.is_ca for facts in preview.comparable_facts.certificates] == [False] * 24 + [
        True
    ]
    assert (preview.coverage, preview.doubts) == (Coverage.COMPLETE, ())


UNREADABLE = {
    "truncated": DER["certificate"][:-9],
    "truncated in PEM": pem(DER["certificate"][:-9]),
    "one damaged block": pem(DER["certificate"]) + pem(b"damaged"),
    "no END line": pem(DER["certificate"]) + pem(DER["certificate"])[:-30],
    "too many blocks": pem(b"x") * (MAX_BLOCKS + 1),
}


@pytest.mark.parametrize("payload", UNREADABLE.values(), ids=UNREADABLE)
def test_unreadable_x509_is_reported_as_not_checked(payload):
    outcomes = {(check.name, check.outcome) for check in build_preview(payload).checks}
    assert ("format", CheckOutcome.NOT_CHECKED) in outcomes


def openssl(command, der):
    if not shutil.which("openssl"):
        pytest.skip("OpenSSL is not installed")
    arguments = ["openssl", command, "-inform", "DER", "-noout", "-text", "-nameopt", "RFC2253"]
    return subprocess.run(arguments, input=der, capture_output=True, check=True).stdout.decode()


@pytest.mark.parametrize(("command", "name"), [("x509", "certificate"), ("req", "CSR")])
def test_certificate_facts_agree_with_openssl(command, name):
    text = openssl(command, DER[name])
    (facts,) = build_preview(DER[name]).comparable_facts.certificates
    assert facts.subject == re.search(r"Subject: (.*)", text)[1].strip()
    assert (facts.is_ca, facts.path_length) == ("CA:TRUE, pathlen:1" in text, 1)
    names = re.search(r"Subject Alternative Name: *\s+(.*)", text)[1]
    expected = re.findall(r"(?:DNS|email|IP Address|Registered ID|URI):([^,\s]+)", names)
    assert [*facts.names[:3], facts.names[4], facts.names[6]] == expected
    for serial in re.findall(r"Serial Number: \d+ \(0x(\w+)\)", text):
        assert f"Serial number, {serial}" in shown(DER[name])


@pytest.mark.long
def test_large_crl_agrees_with_openssl():
    payload = crl(4000)
    assert len(payload) > 256 * 1024
    serials = re.findall(r"Serial Number: (\w+)", openssl("crl", payload))
    table = build_preview(payload).parts[0]
    assert [int(line[0], 16) for line in table.lines] == [int(text, 16) for text in serials]
    assert all("other.example" in full_text(fields) for fields in table.other_fields)
