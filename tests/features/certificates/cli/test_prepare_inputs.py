# SPDX-License-Identifier: Apache-2.0
"""Tests for orders and CSRs as users of OpenSSL and Windows write them."""

import base64
import tomllib
from ipaddress import ip_address

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding

from approver_gui.errors import RefusedError
from approver_gui.features.certificates import root_ca
from approver_gui.features.certificates.pki.ca_folder import read_csr
from approver_gui.features.certificates.pki.order_file import OrderError, read_order
from approver_gui.parsing.der import SEQUENCE, element
from approver_gui.pki.drafts import check_draft, extension
from approver_gui.signing.checks import Verdict
from tests.keys.stand_ins import a_key
from tests.pki.authority import LEAF, NOW, ROOT, SoftwareCa, csr
from tests.pki.foreign_drafts import certificate_of

REQUEST = ROOT | {"kind": "request", "days": None}
SERVER = LEAF | {"purposes": ["server_auth"]}
LDAP = "ldap:///CN=Elm%20CA(1),CN=CDP,DC=elm,DC=example?certificateRevocationList?base"
HTTP = "http://pki.elm.example/root.crl"


@pytest.fixture
def ca(tmp_path, console):
    console.clock = lambda: NOW
    return SoftwareCa(tmp_path / "ca")


def refusal(ca, values):
    with pytest.raises(OrderError) as caught:
        ca.draft(values)
    return str(caught.value.detail)


@pytest.mark.parametrize("order", [ROOT, REQUEST])
def test_certificate_as_the_public_key_gets_the_command_that_extracts_the_key(
    ca, tmp_path, order
):
    certificate = tmp_path / "key.crt"
    certificate.write_bytes(certificate_of(a_key().public.pem()))
    with pytest.raises(OrderError, match="openssl x509 -in FILE -pubkey"):
        ca.draft(order | {"public_key": str(certificate)})


def encoded(ca, values):
    return [item.value for item in ca.draft(values).parsed.subject]


@pytest.mark.parametrize("order", [ROOT, REQUEST, LEAF])
@pytest.mark.parametrize(
    ("subject", "expected"),
    [
        ("C=FR,O=Elm,CN=One", ["FR", "Elm", "One"]),
        ("C = FR, O = Elm, CN = One", ["FR", "Elm", "One"]),
        ("/C=FR/O=Elm, Inc./CN=A\\/B+/", ["FR", "Elm, Inc.", "A/B+"]),
        ('C = FR, O = "Elm, Inc.", CN = One', ["FR", "Elm, Inc.", "One"]),
        ('O = "#1, OU=A+B", CN = "\\"One\\"; <2>"', ["#1, OU=A+B", '"One"; <2>']),
        ("O=Elm/CN=One", ["Elm", "One"]),
        ("O=Elm,OU=PKI", ["Elm", "PKI"]),
        ("/CN=One", ["One"]),
        ("C=FR,serialNumber=7", ["FR", "7"]),
        ("C=FR, CN=One/emailAddress=a@elm.example", ["FR", "One", "a@elm.example"]),
        ("DC=com,DC=elm,CN=One", ["com", "elm", "One"]),
        ("DC=com,DC=elm", ["com", "elm"]),
    ],
)
def test_openssl_subject_is_refused_with_a_line_that_works(ca, order, subject, expected):
    values = order | {"subject": subject}
    line = refusal(ca, values).partition("; write ")[2].removesuffix(".")
    assert encoded(ca, order | tomllib.loads(line)) == expected
    assert encoded(ca, values | {"subject_order": "openssl"}) == expected


def test_refusal_says_if_its_line_differs_from_what_openssl_would_encode(ca):
    values = ROOT | {"subject": "/CN=One/O=Elm/C=FR"}
    problem, _separator, line = refusal(ca, values).partition(", write subject")
    assert problem.endswith("OpenSSL would encode it backwards; for the usual order")
    assert encoded(ca, ROOT | tomllib.loads(f"subject{line[:-1]}")) == ["FR", "Elm", "One"]
    assert encoded(ca, values | {"subject_order": "openssl"}) == ["One", "Elm", "FR"]


@pytest.mark.parametrize(
    "subject",
    [
        "CN=One, OU=PKI, O=Elm, L=Lyon, C=FR",
        "CN=One,CN=Users,DC=elm,DC=com",
        "DC=elm,DC=com",
        "OU=PKI,O=Elm",
        "O=Elm+CN=One",
        "CN=TLS/SSL CA,O=Elm A/S",
        "emailAddress=a@elm.example,CN=One,C=FR",
        "CN=One,O=Elm,serialNumber=7",
        "CN=One,emailAddress=a@elm.example",
    ],
)
def test_rfc_4514_subject_is_accepted(ca, subject):
    values = ROOT | {"subject": subject}
    assert encoded(ca, values) == encoded(ca, values | {"subject_order": "rfc4514"})


def test_subject_order_renews_a_root_whose_name_is_encoded_backwards(ca):
    values = ROOT | {"subject": "C=FR,O=Elm,CN=One", "subject_order": "rfc4514"}
    assert encoded(ca, values) == ["One", "Elm", "FR"]
    assert "requires subject" in refusal(ca, LEAF | {"subject_order": "openssl"})


def test_root_form_refuses_a_whole_subject_in_one_field(ca):
    assert root_ca.subject_fault("C=FR, O=Elm, CN=One", "")
    assert root_ca.subject_fault("One", "", "/C=FR/O=Elm")
    assert root_ca.subject_fault("E=mc2", "fr", "Elm A/S") is None
    order = root_ca.root_order("One/O=Two", "Elm", "fr", 1)
    assert encoded(ca, ROOT | order.values) == ["FR", "Elm", "One/O=Two"]


def test_url_fields_accept_several_urls_and_ldap_without_a_host(ca):
    urls = {"crl_url": [LDAP, HTTP], "issuer_url": [HTTP, LDAP], "ocsp_url": HTTP}
    certificate = ca.draft(LEAF | urls).parsed
    (point,) = extension(certificate, x509.CRLDistributionPoints)
    assert [name.value for name in point.full_name] == [LDAP, HTTP]
    access = extension(certificate, x509.AuthorityInformationAccess)
    assert [item.access_location.value for item in access] == [HTTP, HTTP, LDAP]


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ([], "it is empty"),
        ("ldap:///", "is not a URL"),
        ("http:///root.crl", "is not a URL"),
        ([HTTP, "elm"], "elm is not a URL"),
        ("ldap:///CN=Elm CA", "%20"),
        (f"{HTTP},{HTTP}", "as a list"),
    ],
)
def test_invalid_url_is_refused(ca, value, expected):
    assert expected in refusal(ca, LEAF | {"crl_url": value})


def test_certificate_form_splits_urls_and_suggests_them_again(ca):
    folder = root_ca.read_folder(ca.folder, (), NOW)
    summary, profile = read_csr(ca.folder / "leaf.csr"), root_ca.CertificateProfile.ISSUING_CA
    order = root_ca.certificate_order(
        folder, summary, profile, days=9, names="", url=f" {LDAP}, {HTTP}"
    )
    assert order.values["crl_url"] == [LDAP, HTTP]
    (ca.folder / "orders").mkdir()
    ca.order(order.values).rename(ca.folder / "orders" / "1.toml")
    assert root_ca.read_folder(ca.folder, (), NOW).crl_url == f"{LDAP} {HTTP}"


@pytest.mark.parametrize("form", ["der", "pem", "base64", "utf-16"])
def test_cmc_request_is_refused_with_advice_to_ask_for_pkcs_10(ca, form):
    content = element(0xA0, element(0x04, csr().public_bytes(Encoding.DER)))
    inner = element(SEQUENCE, bytes.fromhex("06082b06010505070c02") + content)
    signed = element(SEQUENCE, bytes.fromhex("0201033100") + inner + b"\x31\0")
    der = element(SEQUENCE, bytes.fromhex("06092a864886f70d010702") + element(0xA0, signed))
    text, label = base64.encodebytes(der).decode(), "NEW CERTIFICATE REQUEST-----\n"
    pem = f"-----BEGIN {label}{text}-----END {label}"
    forms = {"der": der, "base64": text.encode(), "pem": pem.encode()}
    (ca.folder / "leaf.csr").write_bytes(forms.get(form, pem.encode("utf-16")))
    assert "CMC request; ask for a PKCS #10" in refusal(ca, LEAF)
    with pytest.raises(RefusedError, match="PKCS #10"):
        read_csr(ca.folder / "leaf.csr")


@pytest.mark.parametrize(
    "text",
    [
        "a." * 40 + "a = 1",
        '"a" . ' * 40 + "a = 1",
        "[" + "a." * 40 + "a]",
        "a = " + "[\n" * 40 + "]" * 40,
        "a = " + "{a = " * 40 + "1" + "}" * 40,
        'a = ["""a"""", {' + "a." * 40 + "a = 1}]",
    ],
)
def test_deeply_nested_order_is_refused(tmp_path, text):
    (tmp_path / "order.toml").write_text(text)
    with pytest.raises(OrderError, match="nested too deeply"):
        read_order(tmp_path / "order.toml")


def test_strings_comments_and_long_lists_do_not_count_as_nesting(tmp_path):
    marks = "[{." * 99
    (tmp_path / "order.toml").write_text(f"# {marks}\na = '{marks}'\nb = [{'{c = 1.5},' * 99}]")
    assert read_order(tmp_path / "order.toml")["a"] == marks


def prepare(console, ca, values):
    ended = console.run("prepare", ca.order(values), "--out", ca.folder / "draft.der")
    assert ended.code == 0
    (ca.folder / "draft.der").unlink()
    return ended.err


def test_prepare_lists_every_requested_name_that_the_order_leaves_out(console, ca):
    hosts = [f"h{number}.elm.example" for number in range(60)]
    upn = x509.ObjectIdentifier("1.3.6.1.4.1.311.20.2.3")
    names = [
        *map(x509.DNSName, ["WWW.elm.example", "a\x1b[2J", *hosts]),
        x509.IPAddress(ip_address("192.0.2.7")),
        x509.OtherName(upn, element(0x0C, b"me@elm.example")),
    ]
    ca.save("leaf.csr", csr(extensions=[x509.SubjectAlternativeName(names)]))
    shown = prepare(console, ca, SERVER | {"dns_names": ["www.elm.example"]})
    assert all(name in shown for name in (*hosts, "IP:192.0.2.7", "UPN:me@elm.example"))
    assert "WWW" not in shown
    assert "\x1b" not in shown


def test_prepare_is_silent_if_the_order_has_every_requested_name(console, ca):
    names = x509.SubjectAlternativeName([x509.DNSName("elm.example")])
    ca.save("leaf.csr", csr(extensions=[names]))
    assert not prepare(console, ca, SERVER | {"dns_names": ["elm.example"]})


def test_prepare_warns_if_the_requested_names_cannot_be_read(console, ca):
    damaged = x509.UnrecognizedExtension(x509.SubjectAlternativeName.oid, b"\x05\0")
    ca.save("leaf.csr", csr(extensions=[damaged]))
    assert "cannot be read" in prepare(console, ca, LEAF)


@pytest.mark.parametrize(
    ("change", "is_warned"),
    [
        ({}, True),
        ({"subject": "emailAddress=a@elm.example,CN=elm.example"}, True),
        ({"dns_names": ["elm.example"]}, False),
        ({"ca": True}, False),
        ({"purposes": ["client_auth"]}, False),
    ],
)
def test_server_certificate_without_a_dns_name_is_a_warning(console, ca, change, is_warned):
    assert ("no DNS name" in prepare(console, ca, SERVER | change)) == is_warned
    findings = check_draft(ca.draft(SERVER | change), ("ecdsa", "sha256"), None)
    assert any(finding.verdict is Verdict.DOUBT for finding in findings) == is_warned
