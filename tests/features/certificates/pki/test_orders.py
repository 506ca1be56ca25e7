# SPDX-License-Identifier: Apache-2.0
"""Tests for preparing drafts from orders."""

import base64
import shutil
import subprocess
import tomllib
from datetime import UTC, date, datetime, timedelta, timezone

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding
from cryptography.x509.name import _ASN1Type
from cryptography.x509.oid import NameOID

from approver_gui.errors import FileAccessError
from approver_gui.features.certificates.pki.order_file import OrderError
from approver_gui.features.certificates.pki.orders import prepare
from approver_gui.keys.certifying import certificate_builder
from approver_gui.parsing.toml import toml_lines
from approver_gui.pki.drafts import DraftKind, children, extension, spki_of
from tests.features.setup.cluster.certificate_builders import is_ca
from tests.keys.x509_builders import SCHEMES, pss, signer_of
from tests.pki.authority import CRL, KEY_TYPES, LEAF, NOW, ROOT, SoftwareCa, csr, private_key

SUB_CA = LEAF | {"ca": True}


@pytest.fixture
def ca(tmp_path):
    return SoftwareCa(tmp_path / "ca")


def refusal(ca, values):
    with pytest.raises(OrderError) as caught:
        ca.draft(values)
    assert str(caught.value.detail).startswith(f"{caught.value.key}: ")
    return str(caught.value.detail)


@pytest.mark.parametrize("order", [LEAF, CRL | {"first": True}])
def test_issuer_whose_key_is_restricted_to_pss_is_refused(ca, order):
    spki = SCHEMES["pss"].spki(key_algorithm=pss())
    root = signer_of(SCHEMES["pss"], spki=spki, extensions=[is_ca(True)])
    (ca.folder / "root.pem").write_bytes(root.pem)
    assert "issuer: the CA's key is restricted to RSA-PSS" in refusal(ca, order)


@pytest.mark.parametrize("key_type", KEY_TYPES)
def test_every_kind_of_order_works_with_every_key_type(tmp_path, key_type):
    ca = SoftwareCa(tmp_path, key_type)
    ca.save("leaf.csr", csr(key_type=key_type))
    ca.root.verify_directly_issued_by(ca.root)
    ca.issue("leaf.pem", LEAF).verify_directly_issued_by(ca.root)
    assert ca.issue("1.crl", CRL | {"first": True}).is_signature_valid(ca.key.public_key())
    draft = ca.draft(ROOT | {"kind": "request", "days": None, "ca": True})
    assert (draft.kind, draft.spki) == (DraftKind.CSR, spki_of(ca.key.public_key()))
    assert ca.root.not_valid_before_utc == NOW


@pytest.mark.skipif(not shutil.which("openssl"), reason="needs OpenSSL")
@pytest.mark.parametrize("key_type", ["rsa", "p384", "ed25519"])
def test_openssl_accepts_certificate_until_it_is_revoked(tmp_path, key_type):
    ca = SoftwareCa(tmp_path, key_type, permitted_dns=["example.com"])
    ca.issue("leaf.pem", LEAF | {"dns_names": ["*.example.com"], "purposes": ["server_auth"]})
    ca.issue("1.crl", CRL | {"first": True})
    ca.issue("2.crl", CRL | {"revoke": [{"certificate": "leaf.pem"}]})

    def verify(crl):
        line = f"openssl verify -x509_strict -crl_check_all -attime {NOW.timestamp() + 9:.0f}"
        words = [*line.split(), "-CAfile", "root.pem", "-CRLfile", crl, "leaf.pem"]
        return subprocess.run(words, cwd=tmp_path, capture_output=True, text=True, check=False)

    assert verify("1.crl").returncode == 0
    assert "certificate revoked" in verify("2.crl").stderr


@pytest.mark.long
@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({"kind": None}, "kind: it is missing"),
        ({"kind": "cert"}, "kind: cert is not one of these: root, request"),
        (
            {"dns_name": ["a.example"]},
            "dns_name: this field is not recognised; did you mean dns_names?",
        ),
        ({"zzz": 1}, "zzz: this field is not recognised; the allowed fields are kind, issuer"),
        ({"days": "90"}, "days: it must be a whole number"),
        ({"days": True}, "days: it must be a whole number"),
        ({"days": 0}, "days: it must be a whole number from 1"),
        ({"days": None}, "days: specify either"),
        ({"not_after": date(2031, 1, 1)}, "days: specify either"),
        ({"days": None, "not_after": date(2029, 1, 1)}, "not_after: the validity would end"),
        ({"not_before": "soon"}, "not_before: it must be a date"),
        ({"not_before": date(1900, 1, 1)}, "not_before: it must be a date"),
        ({"not_before": date(9999, 12, 31)}, "days: the validity would end after"),
        ({"days": 3651}, "days: the certificate would outlive its issuer"),
        ({"ca": "yes"}, "ca: it must be true or false"),
        ({"path_length": 0}, "path_length: this field requires ca = true"),
        ({"ca": True, "path_length": -1}, "path_length: it must be"),
        ({"ca": True, "permitted_dns": []}, "permitted_dns: it is empty"),
        ({"ca": True, "permitted_dns": ["*.example.com"]}, "permitted_dns: *.example.com is"),
        ({"subject": "Example"}, "subject: it must be a name"),
        ({"subject": ""}, "subject: it is empty"),
        ({"subject": "CN=a,C=Germany"}, "subject: it must be a name"),
        ({"subject": "CN=a,C=de"}, 'subject: the subject cannot have "de" as its C'),
        ({"subject": "O=" + "x" * 65}, "subject: O in the subject is longer"),
        ({"subject": "CN=a\u202eb"}, "subject: the subject cannot have"),
        (
            {"subject": "CN=ROOT,O=Example"},
            "subject: the subject is the same as the issuer's name",
        ),
        ({"dns_names": "a.example"}, "dns_names: it must be a list"),
        *(
            ({"dns_names": [name]}, f"dns_names: {name} is not a DNS name")
            for name in ("a b", "a..b", "-a.b", "10.0.0.1", "a.*.b", "a.b.", "http://a.b")
        ),
        *(
            ({"crl_url": url}, f"crl_url: {url} is not a URL")
            for url in ("a.b/c.crl", "http://", "http://a.b/c d", "http://u@a.b/", "file:///c")
        ),
        ({"key_usage": []}, "key_usage: it is empty"),
        ({"key_usage": ["sign"]}, "key_usage: sign is not one of"),
        ({"key_usage": ["key_encipherment"]}, "key_usage: a key of this type cannot"),
        ({"key_usage": ["key_cert_sign"]}, "key_usage: this field must contain key_cert_sign"),
        ({"key_usage": ["encipher_only"]}, "key_usage: encipher_only and"),
        ({"purposes": ["web"]}, "purposes: web is not one of"),
        ({"policies": ["1.2."]}, "policies: 1.2. is not an OID"),
        ({"hash": "sha1"}, "hash: sha1 is not one of"),
        ({"issuer": "leaf.csr"}, "issuer: leaf.csr: the file does not contain a certificate"),
        ({"for": "key.pem"}, "for: key.pem: the file must contain either"),
        ({"for": "order.toml"}, "for: order.toml: the file is neither PEM nor DER"),
        ({"for": "a\0"}, "for: it contains a line break"),
    ],
)
def test_error_for_an_invalid_order_names_the_invalid_field(ca, change, expected):
    assert refusal(ca, LEAF | change).startswith(expected)


def test_error_for_a_missing_file_names_the_order_field_that_refers_to_it(ca):
    with pytest.raises(FileAccessError, match=r"for: .*missing\.csr"):
        ca.draft(LEAF | {"for": "missing.csr"})


def test_toml_syntax_error_names_the_field_and_line(ca):
    (order := ca.folder / "order.toml").write_text('kind = "root"\ndays = ten\n')
    with pytest.raises(OrderError, match="days: invalid TOML, line 2"):
        prepare(order, NOW)


def test_csr_with_bad_signature_is_refused(ca):
    der = csr().public_bytes(Encoding.DER)
    (ca.folder / "leaf.csr").write_bytes(der.replace(b"Leaf", b"Loaf"))
    assert "for: leaf.csr: the CSR's signature does not verify" in refusal(ca, LEAF)


@pytest.mark.parametrize("string_type", ["PrintableString", "T61String", "BMPString"])
def test_draft_copies_the_csr_subject_byte_for_byte_and_ignores_csr_extensions(ca, string_type):
    name = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "Leaf", _ASN1Type[string_type])])
    wanted = [
        x509.BasicConstraints(True, None),
        x509.SubjectAlternativeName([x509.DNSName("a")]),
    ]
    request = ca.save("leaf.csr", csr(name, extensions=wanted))
    draft = ca.draft(LEAF)
    assert children(draft.data)[5] == children(request.tbs_certrequest_bytes)[1]
    assert not extension(draft.parsed, x509.BasicConstraints).ca
    assert extension(draft.parsed, x509.SubjectAlternativeName) is None


def test_subject_is_parsed_despite_spaces_and_its_email_becomes_an_alternative_name(ca):
    parsed = ca.draft(LEAF | {"subject": r"emailAddress=a@b.example, CN = A\, B, C=DE"}).parsed
    assert [item.value for item in parsed.subject] == ["DE", "A, B", "a@b.example"]
    assert list(extension(parsed, x509.SubjectAlternativeName)) == [
        x509.RFC822Name("a@b.example")
    ]


def test_empty_subject_requires_a_critical_subject_alternative_name_with_dns_names(ca):
    ca.save("leaf.csr", csr(""))
    assert refusal(ca, LEAF).startswith("subject: this field is required")
    extensions = ca.draft(LEAF | {"dns_names": ["a.example"]}).parsed.extensions
    assert extensions.get_extension_for_class(x509.SubjectAlternativeName).critical


def test_cross_certificate_keeps_subject_and_key_identifier(ca):
    key, name = private_key("p256", "other"), x509.Name.from_rfc4514_string("CN=Other")
    own = x509.SubjectKeyIdentifier(b"own")
    builder = certificate_builder(name, name, key.public_key(), (NOW, NOW), identifier=own)
    ca.save("other.pem", builder.sign(key, SHA256()))
    order = SUB_CA | {"for": "other.pem"}
    cross = ca.draft(order).parsed
    assert (cross.subject, extension(cross, x509.SubjectKeyIdentifier)) == (name, own)
    assert "subject cannot be changed" in refusal(ca, order | {"subject": "CN=New"})


def test_path_length_and_name_constraints_apply_however_the_issuer_chain_is_sorted(tmp_path):
    ca = SoftwareCa(tmp_path, path_length=1, permitted_dns=["example.com"])
    assert refusal(ca, SUB_CA).startswith("path_length: the issuer's path length requires")
    sub = ca.issue("sub.pem", SUB_CA | {"path_length": 0})
    order = LEAF | {"issuer": "chain.pem", "subject": "CN=Server"}
    for chain in ((sub, ca.root), (ca.root, sub)):
        (tmp_path / "chain.pem").write_bytes(
            b"".join(c.public_bytes(Encoding.PEM) for c in chain)
        )
        assert ca.draft(order | {"dns_names": ["A.Example.com"]}).parsed.issuer == sub.subject
        assert refusal(ca, order | {"ca": True}).startswith("ca: the issuer's path length")
        outside = "badexample.com is outside the Name Constraints of CN=Root"
        assert f"dns_names: {outside}" in refusal(ca, order | {"dns_names": ["badexample.com"]})
        assert f"subject: {outside}" in refusal(ca, order | {"subject": "CN=badexample.com"})


def test_issuer_must_be_an_unexpired_ca_that_may_sign_the_draft(ca):
    ca.issue("leaf.pem", LEAF)
    assert "not a CA certificate" in refusal(ca, LEAF | {"issuer": "leaf.pem"})
    ca.issue("sub.pem", SUB_CA | {"key_usage": ["key_cert_sign"]})
    assert "does not allow signing CRLs" in refusal(ca, CRL | {"issuer": "sub.pem"})
    ca.now += timedelta(days=4000)
    assert refusal(ca, LEAF).startswith("issuer: the certificate expired")


@pytest.mark.parametrize(
    "save",
    [
        lambda text: text.encode("utf-8-sig"),
        lambda text: text.replace("\n", "\r\n").encode("utf-16"),
        lambda text: f"# Sent by email\n\n{text}\n# Regards\n".encode(),
    ],
)
def test_order_and_pem_files_are_read_with_a_bom_in_utf16_or_with_surrounding_text(ca, save):
    order = ca.order(LEAF)
    for path in ca.folder.iterdir():
        path.write_bytes(save(path.read_text("utf-8")))
    assert b"Leaf" in prepare(order, NOW)
    assert ca.draft(ROOT).is_root


@pytest.mark.parametrize("encode", [bytes, base64.encodebytes])
def test_files_are_read_as_der_or_bare_base64(ca, encode):
    (ca.folder / "root.pem").write_bytes(encode(ca.root.public_bytes(Encoding.DER)))
    (ca.folder / "leaf.csr").write_bytes(encode(csr().public_bytes(Encoding.DER)))
    (ca.folder / "key.pem").write_bytes(encode(spki_of(ca.key.public_key())))
    assert ca.draft(LEAF).parsed.issuer == ca.draft(ROOT).parsed.subject


@pytest.mark.parametrize(
    "end",
    [
        date(2031, 1, 1),
        "2031-01-01",
        datetime.fromisoformat("2031-01-01T00:00:00.5"),
        datetime(2031, 1, 1, 2, tzinfo=timezone(timedelta(hours=2))),
    ],
)
def test_dates_without_offset_are_utc(ca, end):
    parsed = ca.draft(LEAF | {"days": None, "not_after": end}).parsed
    assert parsed.not_valid_after_utc == datetime(2031, 1, 1, tzinfo=UTC)


def test_hash_algorithm_depends_on_the_key_type_unless_the_order_specifies_one(tmp_path):
    ca = SoftwareCa(tmp_path / "ec", "p384")
    assert ca.draft(LEAF).algorithm == ("ecdsa", "sha384")
    assert ca.draft(LEAF | {"hash": "sha512"}).algorithm == ("ecdsa", "sha512")
    edwards = SoftwareCa(tmp_path / "ed", "ed25519")
    assert refusal(edwards, LEAF | {"hash": "sha256"}).startswith("hash: ")


def test_toml_lines_round_trips():
    values = {"a": 'C:\\x "\u00e4\U0001f600"\n\x7f', "b": [{"c": True}], "d": NOW, "e": 3}
    assert tomllib.loads(toml_lines(values)) == values


# --- CRLs ---


def test_order_field_named_first_is_required_for_the_first_crl_and_refused_later(ca):
    assert refusal(ca, CRL).startswith("first: the CA's record contains no CRL")
    first = ca.issue("1.crl", CRL | {"first": True})
    assert extension(first, x509.CRLNumber).crl_number == 1
    assert "already contains a CRL, 1.crl" in refusal(ca, CRL | {"first": True})
    assert "older than 1.crl" in refusal(ca, CRL | {"not_before": date(2029, 12, 31)})


def test_new_crl_keeps_the_entries_of_the_previous_crl_unchanged(ca):
    old, _new = ca.issue("old.pem", LEAF), ca.issue("new.pem", LEAF)
    entry = x509.RevokedCertificateBuilder(old.serial_number, NOW - timedelta(days=9))
    for value in (
        x509.CRLReason(x509.ReasonFlags.superseded),
        x509.InvalidityDate(NOW - timedelta(days=20)),
        x509.UnrecognizedExtension(x509.ObjectIdentifier("1.2.3.4"), b"\5\0"),
    ):
        entry = entry.add_extension(value, critical=False)
    last = ca.foreign_crl("7.crl", [entry.build()])
    revoke = [
        {"certificate": f"{n}.pem", "reason": "superseded"} for n in ("old", "new", "new")
    ]
    draft = ca.draft(CRL | {"revoke": revoke})
    stored, _added = children(children(draft.data)[5])
    assert [stored] == children(children(last.tbs_certlist_bytes)[5])
    assert extension(draft.parsed, x509.CRLNumber).crl_number == 8


@pytest.mark.parametrize(
    ("revoke", "expected"),
    [
        (["leaf.pem"], "revoke: it must be a list such as"),
        ([{"certificate": "../other/root.pem"}], "was not issued by this CA"),
        ([{"certificate": "root.pem"}], "a root cannot revoke itself"),
        ([{"certificate": "leaf.pem", "reason": "certificateHold"}], "revoke[1].reason: "),
        ([{"certificate": "leaf.pem", "reasons": "x"}], "did you mean reason?"),
        (
            [{"certificate": "leaf.pem"}, {"certificate": "leaf.pem", "reason": "superseded"}],
            "revoke[2].reason: an earlier entry",
        ),
    ],
)
def test_bad_revocation_is_refused(ca, revoke, expected):
    ca.issue("leaf.pem", LEAF)
    SoftwareCa(ca.folder.parent / "other")
    assert expected in refusal(ca, CRL | {"first": True, "revoke": revoke})


def test_crl_too_large_for_ed25519_is_refused(tmp_path):
    ca = SoftwareCa(tmp_path, "ed25519")
    serials = range(2**150, 2**150 + 500)
    ca.foreign_crl("7.crl", (x509.RevokedCertificateBuilder(n, NOW).build() for n in serials))
    assert "an Ed25519 key signs at most 16,000" in refusal(ca, CRL)
