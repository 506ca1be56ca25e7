# SPDX-License-Identifier: Apache-2.0
"""Tests for Subject Alternative Names in orders, CSRs and typed lists."""

from datetime import timedelta
from ipaddress import ip_address, ip_network

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding

from approver_gui.features.certificates.pki.alternative_names import (
    requested_names,
    valid_names,
)
from approver_gui.features.certificates.pki.order_file import OrderError
from approver_gui.features.certificates.pki.order_warnings import csr_warnings
from approver_gui.pki.drafts import extension
from tests.pki.authority import LEAF, NOW, SoftwareCa

URI = x509.UniformResourceIdentifier


def builder(subject, issuer, key, serial):
    end = NOW + timedelta(days=3000)
    return x509.CertificateBuilder(issuer, subject, key.public_key(), serial, NOW, end)


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("A.example,b.example , 192.0.2.1", "DNS:a.example DNS:b.example IP:192.0.2.1"),
        ("DNS: a.example, IP Address:2001:DB8:0::1", "DNS:a.example IP:2001:db8::1"),
        ("::1\r\nme@a.example\n\nurn:a:b", "IP:::1 email:me@a.example URI:urn:a:b"),
        ("https://a.example/x,y, b.example", "URI:https://a.example/x,y DNS:b.example"),
        ("uri:urn:a,dns:b.example", "URI:urn:a DNS:b.example"),
        ("192.0.2.256 a.example:443 fe80::1%eth0 @a.example https:// DNS:", ""),
    ],
)
def test_typed_names_are_recognised(text, names):
    assert list(valid_names(text)) == names.split()


def test_requested_name_cannot_turn_into_other_names():
    key = ec.generate_private_key(ec.SECP256R1())
    unusable = [
        x509.DNSName("a.example\nbank.example"),
        x509.DNSName("a.example,bank.example"),
        URI("https://a.example/,DNS:bank.example"),
    ]
    names = x509.SubjectAlternativeName([x509.DNSName("OK.example"), *unusable])
    request = x509.CertificateSigningRequestBuilder(x509.Name([]))
    csr = request.add_extension(names, critical=True).sign(key, SHA256())
    assert requested_names(csr) == ("DNS:ok.example",)
    (warning,) = csr_warnings(csr.public_bytes(Encoding.PEM), "DNS:ok.example")
    assert str(warning).count("bank.example") == len(unusable)


def test_order_puts_each_type_of_name_in_the_certificate(tmp_path):
    names = {
        "ip_addresses": ["192.0.2.1"],
        "email_addresses": ["a@b.example"],
        "uris": ["urn:a"],
    }
    certificate = SoftwareCa(tmp_path).issue("leaf.pem", LEAF | {"dns_names": None} | names)
    assert list(extension(certificate, x509.SubjectAlternativeName)) == [
        x509.IPAddress(ip_address("192.0.2.1")),
        x509.RFC822Name("a@b.example"),
        URI("urn:a"),
    ]


@pytest.mark.parametrize(
    ("key", "inside", "outside"),
    [
        ("ip_addresses", "192.0.2.9", ["192.0.3.9", "2001:db8::1"]),
        ("email_addresses", "me@a.example", ["me@b.example"]),
        ("uris", "https://me@x.a.example:8/p", ["https://b.example/x.a.example", "urn:a"]),
    ],
)
def test_name_constraints_apply_to_each_type_of_name(tmp_path, key, inside, outside):
    ca = SoftwareCa(tmp_path)
    trees = [
        x509.IPAddress(ip_network("192.0.2.0/24")),
        x509.RFC822Name("a.example"),
        URI(".a.example"),
    ]
    root = builder(ca.root.subject, ca.root.subject, ca.key, 1)
    for value in (x509.BasicConstraints(True, None), x509.NameConstraints(trees, None)):
        root = root.add_extension(value, critical=True)
    (tmp_path / "root.pem").write_bytes(root.sign(ca.key, SHA256()).public_bytes(Encoding.PEM))
    assert ca.draft(LEAF | {key: [inside]})
    for name in outside:
        with pytest.raises(OrderError) as caught:
            ca.draft(LEAF | {key: [name]})
        assert caught.value.key == key
        assert "outside the Name Constraints" in str(caught.value.detail)
