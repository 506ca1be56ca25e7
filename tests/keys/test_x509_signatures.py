# SPDX-License-Identifier: Apache-2.0
"""A changed byte, a wrong issuer or a mismatched algorithm never verifies."""

from itertools import count

import pytest

from approver_gui.features.certificates.pki.orders import read_holder
from approver_gui.keys.certifying import is_issued_by, was_issued_by
from approver_gui.keys.x509_files import NOT_UNDERSTOOD, Crl, Csr, X509Certificate
from approver_gui.parsing.der import children, header_size
from approver_gui.parsing.text import ParseError
from approver_gui.pki.record import is_from
from tests.features.setup.cluster.certificate_builders import NULL, element, extension, oid
from tests.keys.x509_builders import (
    KINDS,
    PSS,
    SCHEMES,
    common_name,
    pss,
    sequence,
    signed_der,
    signer_of,
)

ONE_OF_EACH = ("rsa-sha256", "pss", "ecdsa-sha256", "dsa-sha256", "ed25519", "ml-dsa-44")
WEAK = ("rsa-md5", "rsa-sha1", "pss-defaults", "ecdsa-sha1", "dsa-sha1")
LATIN_1_NAME = common_name(b"M\xfcller", 0x14)
AUTHORITY_KEY = sequence(
    element(0x80, b"id"), element(0xA1, element(0xA4, LATIN_1_NAME)), element(0x82, b"\0")
)
IRREGULAR = {
    "subject": LATIN_1_NAME,
    "serial": b"\xfb",
    "extensions": [extension("551d12", sequence()), extension("551d23", AUTHORITY_KEY)],
}
"""One of each part that the regular copy drops or rewrites."""
each_kind = pytest.mark.parametrize("kind", KINDS)


def verifies(kind, der, signer):
    try:
        parsed = kind(der)
    except (ValueError, *NOT_UNDERSTOOD):
        return False
    return parsed.is_signed_by(signer)


@each_kind
@pytest.mark.parametrize("name", SCHEMES)
def test_signature_verifies_only_with_the_key_that_created_it(kind, name):
    scheme = SCHEMES[name]
    signed = kind(signed_der(kind, scheme))
    assert signed.is_signed_by(signer_of(scheme))
    for other in {it.key_type: it for it in SCHEMES.values()}.values():
        assert not signed.is_signed_by(signer_of(spki=other.spki("another CA")))


@pytest.mark.long
@each_kind
@pytest.mark.parametrize("name", SCHEMES)
def test_signature_verifies_only_under_its_true_algorithm(kind, name):
    scheme = SCHEMES[name]
    signer = signer_of(scheme)
    accepted = [
        stated
        for stated, other in SCHEMES.items()
        if verifies(kind, signed_der(kind, scheme, algorithm=other.algorithm), signer)
    ]
    assert accepted == [name]


@pytest.mark.parametrize("kind", [X509Certificate, Crl])
@pytest.mark.parametrize("name", ["rsa-sha256", "rsa-sha1"])
def test_inner_and_outer_algorithm_must_be_identical(kind, name):
    scheme = SCHEMES[name]
    without_null = sequence(children(scheme.algorithm)[0])
    signer = signer_of(scheme)
    assert verifies(kind, signed_der(kind, scheme, algorithm=without_null), signer)
    for other in (without_null, SCHEMES["rsa-sha384"].algorithm):
        inner_differs = signed_der(kind, scheme, algorithm=other, outer=scheme.algorithm)
        assert not verifies(kind, inner_differs, signer)
        assert not verifies(kind, signed_der(kind, scheme, outer=other), signer)


@pytest.mark.long
@each_kind
@pytest.mark.parametrize("name", ONE_OF_EACH)
def test_changed_byte_never_verifies(kind, name):
    scheme = SCHEMES[name]
    der = signed_der(kind, scheme, spki=SCHEMES["ed25519"].spki(), **IRREGULAR)
    signer = signer_of(scheme)
    assert verifies(kind, der, signer)
    signature = children(der)[2]
    value_at = len(der) - len(signature) + header_size(signature) + 1
    for at in (*range(value_at + 8), len(der) - 1):
        for mask in (0x01, 0x02, 0x18, 0x80):  # 0x18 turns a T61String into a UTF8String.
            changed = bytearray(der)
            changed[at] ^= mask
            assert not verifies(kind, bytes(changed), signer), (at, mask)


@each_kind
@pytest.mark.parametrize("name", ONE_OF_EACH)
def test_signature_with_unused_bits_does_not_verify(kind, name):
    scheme = SCHEMES[name]
    ders = (signed_der(kind, scheme, subject=common_name(b"%d" % n)) for n in count())
    der = next(it for it in ders if it[-1] % 2 == 0)  # DER requires that unused bits are zero.
    body, algorithm, signature = children(der)
    padded = element(0x03, b"\1" + signature[header_size(signature) + 1 :])
    assert verifies(kind, der, signer_of(scheme))
    assert not verifies(kind, sequence(body, algorithm, padded), signer_of(scheme))


@each_kind
def test_other_encoding_of_the_unsigned_parts_does_not_verify(kind):
    def padded(der):
        content = der[header_size(der) :]
        return der[:1] + b"\x83" + len(content).to_bytes(3) + content

    der = signed_der(kind)
    body, algorithm, signature = children(der)
    for changed in (
        der + NULL,
        padded(der),
        sequence(padded(body), algorithm, signature),
        sequence(body, padded(algorithm), signature),
        sequence(body, algorithm, padded(signature)),
        sequence(body, algorithm, signature, NULL),
        sequence(body, algorithm, element(0x03, signature[2:] + b"\0")),
    ):
        assert not verifies(kind, changed, signer_of())


@each_kind
def test_signature_on_the_regular_copy_does_not_cover_an_irregular_file(kind):
    regular = signed_der(kind, subject=common_name("M\xfcller".encode()))
    irregular = signed_der(kind, subject=LATIN_1_NAME)
    for first, second in ((regular, irregular), (irregular, regular)):
        assert not verifies(
            kind, sequence(children(first)[0], *children(second)[1:]), signer_of()
        )


@each_kind
@pytest.mark.parametrize("name", ["ed25519", "ed448", "ml-dsa-44"])
def test_algorithm_without_parameters_does_not_verify_with_one(kind, name):
    scheme = SCHEMES[name]
    algorithm = sequence(*children(scheme.algorithm), NULL)
    assert not verifies(kind, signed_der(kind, scheme, algorithm=algorithm), signer_of(scheme))


@each_kind
def test_pss_needs_parameters_the_standard_trailer_and_mgf1(kind):
    scheme = SCHEMES["pss"]
    other_mask = pss().replace(oid("2a864886f70d010108"), oid("2a864886f70d010109"))
    for algorithm in (sequence(oid(PSS)), pss(trailer=2), other_mask):
        der = signed_der(kind, scheme, algorithm=algorithm)
        assert not verifies(kind, der, signer_of(scheme))


@each_kind
@pytest.mark.parametrize(
    ("limits", "expected"),
    [
        (sequence(oid(PSS)), ["pss", "pss-defaults", "pss-hash", "pss-mask", "pss-salt"]),
        (sequence(oid(PSS), sequence()), ["pss-defaults"]),
        (pss(), ["pss", "pss-salt"]),
        (pss(null=b""), ["pss", "pss-salt"]),
        (pss(salt=33), ["pss-salt"]),
    ],
    ids=["no limits", "defaults", "SHA-256", "without NULL", "longer salt"],
)
def test_pss_key_verifies_only_within_its_limits(kind, limits, expected):
    signer = signer_of(spki=SCHEMES["pss"].spki(key_algorithm=limits))
    accepted = [
        name for name, it in SCHEMES.items() if verifies(kind, signed_der(kind, it), signer)
    ]
    assert accepted == expected


def test_key_that_cannot_sign_verifies_nothing():
    x25519 = sequence(oid("2b656e"))
    scheme = SCHEMES["ed25519"]
    signer = signer_of(spki=scheme.spki(key_algorithm=x25519))
    for algorithm in (x25519, scheme.algorithm):
        assert not verifies(Crl, signed_der(Crl, scheme, algorithm=algorithm), signer)


@pytest.mark.parametrize("kind", [X509Certificate, Crl])
def test_record_compares_the_issuers_name_as_text(kind):
    assert is_from(kind(signed_der(kind, issuer=common_name(tag=0x13))), signer_of())
    assert not is_from(kind(signed_der(kind, issuer=common_name(b"CB"))), signer_of())


@pytest.mark.parametrize("issuer", [common_name(b"CB"), common_name(tag=0x13)])
def test_cluster_compares_the_issuers_name_as_bytes(issuer):
    ca = signer_of()
    assert is_issued_by(signer_of(serial=b"\2").pem, ca.pem)
    assert not is_issued_by(signer_of(issuer=issuer).pem, ca.pem)


@pytest.mark.parametrize("name", WEAK)
def test_weak_hash_is_accepted_in_a_record_but_not_by_a_cluster(name):
    root = signer_of(SCHEMES[name])
    assert is_from(root, root)
    with pytest.raises(ValueError, match="cannot be checked"):
        was_issued_by(root, root)


@pytest.mark.parametrize(
    ("name", "stated"),
    [("rsa-md5", "rsa-md5"), ("ecdsa-sha1", "ecdsa-sha1"), ("rsa-sha256", "dsa-sha256")],
)
def test_order_refuses_a_csr_with_a_weak_or_mismatched_algorithm(tmp_path, name, stated):
    path = tmp_path / "leaf.csr"
    path.write_bytes(signed_der(Csr, SCHEMES[name], algorithm=SCHEMES[stated].algorithm))
    with pytest.raises(ParseError, match="signature does not verify"):
        read_holder(path)
