# SPDX-License-Identifier: Apache-2.0
"""The rules by which irregular certificates, CSRs and CRLs are read, and written unchanged."""

import pytest
from cryptography import x509

from approver_gui.keys.certifying import find_extension
from approver_gui.keys.x509_files import Crl, Csr, X509Certificate
from approver_gui.parsing.der import children
from tests.features.setup.cluster.certificate_builders import (
    element,
    extension,
    is_ca,
    oid,
    pem,
)
from tests.keys.x509_builders import KINDS, common_name, sequence, signed_der, signer_of

LATIN_1_NAME = common_name(b"M\xfcller", 0x14)
each_kind = pytest.mark.parametrize("kind", KINDS)


def load(kind, **changes):
    """Load an object, and check that it verifies and is written as it was stored."""
    der = signed_der(kind, **changes)
    parsed = kind(der)
    assert parsed.is_signed_by(signer_of())
    assert parsed.signed_part == children(der)[0]
    assert [it.der for it in kind.in_pem(parsed.pem)] == [der]
    return parsed


def names_of(parsed):
    return [getattr(parsed, it) for it in ("issuer", "subject") if hasattr(parsed, it)]


@each_kind
@pytest.mark.parametrize(
    ("tag", "stored", "text"),
    [
        (0x12, b"12a", "12a"),
        (0x13, b"a_b@c*", "a_b@c*"),
        (0x14, b"M\xfcller", "M\xfcller"),
        (0x14, b"M\xc3\xbcller", "M\xfcller"),
        (0x16, b"M\xc3\xbcller", "M\xfcller"),
        (0x1A, b"M\xfcller", "M\xfcller"),
    ],
)
def test_name_is_read_if_its_string_type_forbids_a_character(kind, tag, stored, text):
    parsed = load(kind, subject=common_name(stored, tag))
    assert {name.public_bytes() for name in names_of(parsed)} == {common_name(text.encode())}


@each_kind
@pytest.mark.parametrize("tag", [0x0C, 0x12, 0x13, 0x14, 0x16, 0x1A])
def test_regular_name_keeps_its_string_type(kind, tag):
    name = common_name(b"1 2", tag)
    assert {it.public_bytes() for it in names_of(load(kind, subject=name))} == {name}


@each_kind
def test_irregular_name_in_an_extension_is_read(kind):
    names = extension("551d12", sequence(element(0xA4, LATIN_1_NAME)))
    (name,) = find_extension(load(kind, extensions=[names]), x509.IssuerAlternativeName)
    assert name.value.rfc4514_string() == "CN=M\xfcller"


@pytest.mark.parametrize(("stored", "number"), [(b"\0", 0), (b"\xfb", -5), (b"\0\xfb", 251)])
def test_serial_number_can_be_zero_or_negative(stored, number):
    assert load(X509Certificate, serial=stored).serial_number == number


@each_kind
@pytest.mark.parametrize("number", ["551d11", "551d12", "551d20"])
def test_empty_list_of_names_or_policies_is_ignored(kind, number):
    empty = extension(number, sequence())
    assert list(load(kind, extensions=[empty]).extensions) == []
    (other,) = load(kind, extensions=[empty, extension("2a03", b"\4\2id")]).extensions
    assert other.value.value == b"\4\2id"


def test_other_extensions_keep_their_value_and_critical_flag():
    unknown = extension("2a03", b"\xffnot DER", element(0x01, b"\xff"))
    parsed = load(X509Certificate, extensions=[extension("551d13", sequence()), unknown])
    constraints, other = parsed.extensions
    assert constraints.value == x509.BasicConstraints(ca=False, path_length=None)
    assert (other.critical, other.value.value) == (True, b"\xffnot DER")


@each_kind
def test_null_after_an_ecdsa_algorithm_is_read_and_still_signed(kind):
    plain = oid("2a8648ce3d040302")
    with_null = sequence(plain, b"\5\0")
    assert load(kind, algorithm=with_null).signature_hash_algorithm.name == "sha256"
    if kind is not Csr:  # A CSR's algorithm is not signed.
        mixed = kind(signed_der(kind, algorithm=sequence(plain), outer=with_null))
        assert not mixed.is_signed_by(signer_of())


@pytest.mark.parametrize("kind", [X509Certificate, Crl])
@pytest.mark.parametrize(
    ("serial", "number"), [(b"", None), (b"\x82\1\0", 0), (b"\x82\1\xfb", -5)]
)
def test_authority_key_identifier_can_repeat_an_irregular_issuer(kind, serial, number):
    value = sequence(element(0x80, b"id"), element(0xA1, element(0xA4, LATIN_1_NAME)), serial)
    parsed = load(kind, extensions=[extension("551d23", value)])
    assert find_extension(parsed, x509.AuthorityKeyIdentifier).key_identifier == b"id"
    assert parsed.issuer_serial == number


def test_damaged_or_repeated_extension_is_still_refused():
    with pytest.raises(ValueError, match="parsing"):
        list(load(X509Certificate, extensions=[extension("551d13", b"\x30\5")]).extensions)
    with pytest.raises(x509.DuplicateExtension):
        list(load(X509Certificate, extensions=[is_ca(True), is_ca(False)]).extensions)


def test_draft_gets_the_stored_encoding_of_the_subject():
    root = load(X509Certificate, subject=LATIN_1_NAME)
    draft = sequence(oid("2a03"), root.subject.public_bytes(), common_name())
    assert root.with_stored_subject(draft) == sequence(oid("2a03"), LATIN_1_NAME, common_name())


def test_objects_are_equal_only_if_their_stored_bytes_are():
    der = signed_der(X509Certificate, serial=b"\0")
    other = der.replace(b"\2\1\2\2\1\0", b"\2\1\2\2\1\1", 1)  # It has the same regular copy.
    assert len({X509Certificate(der), X509Certificate(der), X509Certificate(other)}) == 2


@pytest.mark.parametrize(
    ("kind", "label"),
    [
        (X509Certificate, "X509 CERTIFICATE"),
        (Csr, "NEW CERTIFICATE REQUEST"),
        (Crl, "X509 CRL"),
    ],
)
def test_pem_file_gives_only_the_blocks_of_the_requested_type(kind, label):
    der = signed_der(kind)
    other = b"M\xfcller\n" + pem(b"\5\0", "OTHER")
    assert kind.in_pem(other + pem(der, label) * 2) == [kind(der)] * 2
    with pytest.raises(ValueError, match="no PEM block"):
        kind.in_pem(other)


@each_kind
def test_other_kind_or_truncated_object_raises_value_error(kind):
    der = signed_der(kind)
    others = [signed_der(other) for other in KINDS if other is not kind]
    for untrusted in (*others, b"", der[:1], der[:-1], sequence(*[sequence()] * 3)):
        with pytest.raises(ValueError):  # noqa: PT011
            kind(untrusted)
