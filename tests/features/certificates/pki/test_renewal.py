# SPDX-License-Identifier: Apache-2.0
"""Tests for renewing a root that another program created."""

from datetime import timedelta

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.x509.name import _ASN1Type

from approver_gui.features.certificates.pki.order_file import OrderError
from approver_gui.features.certificates.pki.order_warnings import order_warnings
from approver_gui.keys.certifying import key_usage
from tests.pki.authority import LEAF, NOW, ROOT, SoftwareCa

IDENTIFIER = bytes.fromhex("4102030405060708")  # RFC 5280 4.2.1.2, method 2
RENEWAL = {"kind": "root", "renews": "record/old.crt", "days": 3650}


@pytest.fixture
def ca(tmp_path):
    ca = SoftwareCa(tmp_path / "ca")
    (ca.folder / "root.pem").unlink()
    (ca.folder / "record").mkdir()
    return ca


def foreign(ca, file, issuer, subject, *extensions):
    builder = x509.CertificateBuilder(
        issuer, subject, ca.key.public_key(), 77, NOW, NOW + timedelta(99)
    )
    for value in extensions:
        builder = builder.add_extension(value, critical=False)
    return ca.save(f"record/{file}", builder.sign(ca.key, SHA256()))


def old_root(ca, string_type="UTF8String", identifier=IDENTIFIER, path_length=None):
    parts = ((x509.NameOID.ORGANIZATION_NAME, "Example"), (x509.NameOID.COMMON_NAME, "Root"))
    name = x509.Name(x509.NameAttribute(*part, _ASN1Type[string_type]) for part in parts)
    own = [x509.SubjectKeyIdentifier(identifier)] if identifier else []
    return foreign(ca, "old.crt", name, name, x509.BasicConstraints(True, path_length), *own)


def warnings(ca, order):
    return " ".join(map(str, order_warnings(order, ca.folder, ca.draft(order).data)))


@pytest.mark.parametrize(
    ("string_type", "encoded"),
    [
        ("PrintableString", b"\x13\x04Root"),
        ("T61String", b"\x14\x04Root"),
        ("BMPString", b"\x1e\x08" + "Root".encode("utf-16-be")),
        ("UniversalString", b"\x1c\x10" + "Root".encode("utf-32-be")),
    ],
    ids=range(4),
)
@pytest.mark.parametrize("order", [RENEWAL, ROOT | RENEWAL], ids=["alone", "with key and name"])
def test_renewed_root_keeps_the_identifier_and_the_encoded_name(
    ca, order, string_type, encoded
):
    old_root(ca, string_type)
    draft = ca.draft(order).data
    assert (draft.count(encoded), draft.count(IDENTIFIER)) == (2, 2)
    assert warnings(ca, order) == ""


def test_renewal_is_refused_for_another_key_or_name_or_an_issued_certificate(ca):
    old_root(ca)
    other = SoftwareCa(ca.folder.parent / "other")
    other.issue("sub.pem", LEAF | {"ca": True})
    for key, value in (
        ("public_key", "../other/key.pem"),
        ("subject", "CN=Root 2,O=Example"),
        ("renews", "../other/sub.pem"),
    ):
        with pytest.raises(OrderError) as refusal:
            ca.draft(RENEWAL | {key: value})
        assert refusal.value.key == key


@pytest.mark.parametrize("old", [{}, {"string_type": "PrintableString", "identifier": None}])
def test_order_that_does_not_name_a_different_old_root_gets_a_warning(ca, old):
    old_root(ca, **old)
    assert warnings(ca, ROOT).startswith("old.crt is a root for the same key")


def test_first_root_gets_no_warning_unless_its_order_looks_like_a_renewal(ca):
    ca.save("record/other.pem", SoftwareCa(ca.folder.parent / "other").root)
    (ca.folder / "damaged.pem").write_text("damaged")
    assert warnings(ca, ROOT) == ""
    stated = ROOT | {"subject_order": "rfc4514"}
    assert warnings(ca, stated).startswith("If this renews a root")
    ca.save("root.pem", ca.root)  # has the same identifier and name
    assert warnings(ca, ROOT) == warnings(ca, stated) == ""


def test_renewal_warns_of_a_lost_limit_and_of_references_to_the_old_serial_number(ca):
    name = old_root(ca, path_length=1).subject
    assert warnings(ca, RENEWAL) == "The renewed root differs from old.crt in: path_length."
    assert warnings(ca, RENEWAL | {"path_length": 1}) == ""
    authority = x509.AuthorityKeyIdentifier(IDENTIFIER, [x509.DirectoryName(name)], 77)
    foreign(ca, "leaf.pem", name, x509.Name.from_rfc4514_string("CN=Leaf"), authority)
    assert "with the renewed root: leaf.pem." in warnings(ca, RENEWAL | {"path_length": 1})


def test_renewal_warns_of_lost_restrictions_that_an_order_cannot_repeat(ca):
    name = old_root(ca).subject
    purposes = x509.ExtendedKeyUsage([x509.ExtendedKeyUsageOID.SERVER_AUTH])
    limits = purposes, x509.PolicyConstraints(0, None), x509.InhibitAnyPolicy(0)
    foreign(ca, "old.crt", name, name, x509.BasicConstraints(True, None), *limits)
    lost = "in: Extended Key Usage, Policy Constraints, Inhibit anyPolicy."
    assert warnings(ca, RENEWAL).endswith(lost)


@pytest.mark.parametrize(
    "extra", [(), ("digital_signature",), ("key_agreement", "encipher_only")]
)
def test_renewal_warns_of_dropped_key_usages(ca, extra):
    name, usage = old_root(ca).subject, key_usage("key_cert_sign", *extra)
    foreign(ca, "old.crt", name, name, x509.BasicConstraints(True, None), usage)
    expected = f"The renewed root lacks these key usages of old.crt: {', '.join(extra)}"
    assert warnings(ca, RENEWAL).partition(". ")[0] == (expected if extra else "")
