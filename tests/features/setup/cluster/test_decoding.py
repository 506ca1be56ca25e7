# SPDX-License-Identifier: Apache-2.0
"""Algorithm identifiers are parsed strictly: unexpected parameters are rejected.

A CSR's signature does not cover its algorithm identifier, so a change there would otherwise go
unnoticed.
"""

import json
import shutil
from dataclasses import replace
from functools import partial

import pytest
from cryptography import x509
from cryptography.x509.oid import NameOID

from approver_gui.cluster import der as strict
from approver_gui.cluster import reading
from approver_gui.cluster.reading import read_certificate, read_request
from approver_gui.cluster.x509 import SignatureAlgorithm, name_text
from approver_gui.errors import CertificateError
from approver_gui.features.setup.cluster.certificates import describe, fingerprint
from approver_gui.features.setup.cluster.chains import check_certificates
from approver_gui.features.setup.cluster.issuing import inspect_csr
from approver_gui.keys.certifying import rejection_reason
from approver_gui.signing.checks import Verdict, worst_verdict
from tests.cases import cases
from tests.features.setup.cluster.authority_harness import a_certificate, a_request
from tests.features.setup.cluster.certificate_builders import (
    DIGESTS,
    EC_KEY,
    NOW,
    NULL,
    PSS,
    Disguise,
    csr,
    der,
    element,
    hsm_certificates,
    hsm_name,
    integer,
    is_ca,
    key,
    key_usage,
    named,
    oid,
    pem,
    pss,
    rsa_info,
    trust_in,
)
from tests.keys import conftest
from tests.keys.stand_ins import secret

refused = partial(conftest.refused, error=CertificateError)
SHA256_RSA, SHA256_ECDSA = "2a864886f70d01010b", "2a8648ce3d040302"
SHA256 = DIGESTS["SHA-256"][3]
SIGNATURE_BYTES = 4 + 1 + 256
"""The size of the BIT STRING that contains an RSA-2048 signature."""


def with_algorithm(algorithm):
    own = {"subject": hsm_name(partition=1), "key": key("partition")}
    return csr(**own, algorithm=algorithm)


def test_any_bit_flip_in_csr_algorithm_identifier_is_detected():
    whole = der(hsm_certificates().csr)
    end = len(whole) - SIGNATURE_BYTES
    start = end - len(named(SHA256_RSA, NULL))
    taken = []
    for at in range(start, end):
        for value in (whole[at] ^ 1 << bit for bit in range(8)):
            changed = whole[:at] + bytes([value]) + whole[at + 1 :]
            try:
                findings = inspect_csr(pem(changed, "CERTIFICATE REQUEST")).findings
            except CertificateError:
                continue
            if worst_verdict(findings) is not Verdict.STOP:
                taken.append((at, value))

    assert taken == []


IMPOSSIBLE = {
    "octets": named(SHA256_RSA, element(0x04)),
    "a full NULL": named(SHA256_RSA, element(0x05, b"\0")),
    "two NULLs": named(SHA256_RSA, NULL, NULL),
    "a name": named(SHA256_RSA, oid(SHA256)),
    "ECDSA with NULL": named(SHA256_ECDSA, NULL),
    "ECDSA and curve": named(SHA256_ECDSA, oid("2a8648ce3d030107")),
    "a set": element(0x31, oid(SHA256_RSA), NULL),
    "nothing": element(0x30),
    "PSS without": named(PSS),
    "PSS with NULL": named(PSS, NULL),
    "PSS and more": named(PSS, element(0x30), NULL),
    "trailer": pss(element(0xA3, integer(2))),
    "a fifth": pss(element(0xA4, integer(1))),
    "endless salt": pss(salt=2**40),
    "negative salt": named(PSS, element(0x30, element(0xA2, element(0x02, b"\xff")))),
    "hash": named(PSS, element(0x30, element(0xA0, named(SHA256, element(0x04))))),
    "mask": named(PSS, element(0x30, element(0xA1, named(SHA256, named(SHA256))))),
}


@pytest.mark.long
@cases("algorithm", IMPOSSIBLE)
def test_invalid_algorithm_parameters_are_rejected(algorithm):
    for text in (with_algorithm(algorithm), hsm_certificates(hsm={"algorithm": algorithm}).hsm):
        refused("damaged or not in DER", partial(reading.read, text, "x"))


@pytest.mark.parametrize("parameters", [NULL, b""], ids=["NULL", "none"])
def test_rsa_algorithm_parameters_may_be_null_or_absent(parameters):
    read = read_request(with_algorithm(named(SHA256_RSA, parameters)), "x")

    assert read.algorithm == SignatureAlgorithm("RSA", "SHA-256")
    assert read.key.verifies(read)


# --- keys ----------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "info",
    [
        rsa_info(key("own").public_key().public_numbers().n, 65537, element(0x04)),
        rsa_info(key("own").public_key().public_numbers().n, 65537, NULL + NULL),
        element(
            0x30,
            named(EC_KEY, oid("2a8648ce3d030107"), NULL),
            element(0x03, b"\0\x04", b"\1" * 64),
        ),
    ],
    ids=["octets", "two NULLs", "curve and NULL"],
)
def test_key_with_invalid_parameters_is_a_stop(info):
    own = {"key": Disguise(info, key("own"))}
    spoiled = hsm_certificates(hsm=own, csr=own)
    findings = check_certificates(spoiled, trust_in(spoiled), NOW)

    assert "C10" in {
        finding.check_id for finding in findings if finding.verdict is Verdict.STOP
    }
    assert worst_verdict(inspect_csr(spoiled.csr).findings) is Verdict.STOP


# --- RSA-PSS -------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("algorithm", "read"),
    [
        (pss(), SignatureAlgorithm("RSA-PSS", "SHA-256", salt=32)),
        (pss(digest="SHA-512", salt=20), SignatureAlgorithm("RSA-PSS", "SHA-512", salt=20)),
        (pss(mask="SHA-1"), SignatureAlgorithm("RSA-PSS", "SHA-256/SHA-1", salt=32)),
        (pss(element(0xA3, integer(1))), SignatureAlgorithm("RSA-PSS", "SHA-256", salt=32)),
        (named(PSS, element(0x30)), SignatureAlgorithm("RSA-PSS", "SHA-1", salt=20)),
    ],
    ids=["usual", "longest", "two hashes", "trailer told", "SHA-1 where nothing is told"],
)
def test_pss_parameters_determine_hash_and_salt(algorithm, read):
    assert read_request(with_algorithm(algorithm), "x").algorithm == read


@pytest.mark.skipif(not shutil.which("openssl"), reason="needs openssl")
def test_ca_with_pss_signed_certificate_can_sign_cluster_csr(present):
    options = ("-sigopt", "rsa_padding_mode:pss", "-sigopt", "rsa_pss_saltlen:32", "-sha384")
    anchor = a_certificate(3652, "/CN=PSS", *options)
    root = read_certificate(anchor, "x")

    present.imported(certificate=anchor)
    issued = present.authorities.sign_csr("theirs", secret(), a_request())

    assert root.algorithm == SignatureAlgorithm("RSA-PSS", "SHA-384", salt=32)
    assert not root.key.verifies(replace(root, algorithm=replace(root.algorithm, salt=31)))
    assert not root.key.verifies(replace(root, algorithm=SignatureAlgorithm("RSA", "SHA-384")))
    assert rejection_reason(a_request(), issued, anchor, present.clock.now) is None


# --- non-canonical encodings are rejected ---


def test_utf16_and_json_wrapped_pem_are_read_like_plain_pem():
    good = hsm_certificates().hsm
    for saved in (good.decode().encode("utf-16"), json.dumps([good.decode()]).encode()):
        assert fingerprint(saved) == fingerprint(good)
        assert reading.clean(saved, "x") == good


def parts_of(text):
    """Return a certificate's signed fields, its algorithm and its signature."""
    body, algorithm, signature = strict.only(der(text), 0x30).inside()
    return [part.whole for part in body.inside()], algorithm.whole, signature.whole


def rebuilt(**changes):
    """Return an HSM certificate with fields replaced by index, without re-signing."""
    parts, algorithm, signature = parts_of(hsm_certificates().hsm)
    for at, part in changes.items():
        parts[int(at[1:])] = part
    return pem(element(0x30, element(0x30, *parts), algorithm, signature))


def written() -> dict[str, bytes]:
    whole: bytes = der(hsm_certificates().hsm)
    content = whole[4:]
    parts, algorithm, signature = parts_of(hsm_certificates().hsm)
    body = element(0x30, *parts)
    not_der = {
        "no length given": b"\x30\x80" + content + b"\0\0",
        "longer length": b"\x30\x83\0" + len(content).to_bytes(2, "big") + content,
        "length of five bytes": b"\x30\x85\0\0\0" + len(content).to_bytes(2, "big") + content,
        "length beyond the end": b"\x30\x84\xff\xff\xff\xff" + content,
        "reserved length": b"\x30\xff" + content,
        "tag of two bytes": b"\x3f\x30" + whole[1:],
        "primitive sequence": b"\x10" + whole[1:],
        "bytes behind": whole + b"\0\0",
        "bytes inside behind": element(0x30, body, algorithm, signature, NULL),
        "bytes in the signed part": element(
            0x30, element(0x30, *parts, NULL), algorithm, signature
        ),
        "signature in pieces": element(
            0x30, body, algorithm, element(0x23, element(0x03, b"\0" + b"\1" * 256))
        ),
        "idle bits": element(0x30, body, algorithm, element(0x03, b"\1" + b"\2" * 256)),
        "no signature": element(0x30, body, algorithm),
        "signed part alone": body,
    }
    return {
        **{fault: pem(data) for fault, data in not_der.items()},
        "idle byte": rebuilt(_1=element(0x02, b"\0\1")),
        "idle sign": rebuilt(_1=element(0x02, b"\xff\xff")),
        "empty number": rebuilt(_1=element(0x02)),
        "version 4": rebuilt(_0=element(0xA0, integer(3))),
        "version 256": rebuilt(_0=element(0xA0, integer(255))),
        "two versions": rebuilt(_0=element(0xA0, integer(2), integer(2))),
        "one time": rebuilt(_4=element(0x30, element(0x17, b"240101000000Z"))),
        "empty RDN": rebuilt(_5=element(0x30, element(0x31))),
        "no name": rebuilt(_5=element(0x31)),
        "limits twice": hsm_certificates(hsm={"extensions": (is_ca(False),) * 2}).hsm,
        "usage twice": hsm_certificates(hsm={"extensions": (key_usage(4), key_usage(0))}).hsm,
        "version 1 with more": hsm_certificates(
            hsm={"version": 1, "extensions": (is_ca(True),)}
        ).hsm,
    }


@cases("text", written())
def test_malformed_or_non_der_certificate_is_rejected(text):
    refused("damaged or not in DER", lambda: reading.read(text, "x"))


def test_zero_and_negative_serial_numbers_are_accepted():
    parts, _algorithm, _signature = parts_of(hsm_certificates().hsm)
    assert parts[1] == integer(1)
    assert describe(rebuilt(_1=element(0x02, b"\x80"))).serial == -128
    assert describe(rebuilt(_1=element(0x02, b"\0"))).serial == 0


# --- formatting names: a value must not look like several attributes ---


O, CN = NameOID.ORGANIZATION_NAME, NameOID.COMMON_NAME  # noqa: E741


def line(*rdns):
    x509_name = x509.Name(
        [
            x509.RelativeDistinguishedName(
                [x509.NameAttribute(*attribute) for attribute in rdn]
            )
            for rdn in rdns
        ]
    )
    return name_text(x509_name.public_bytes())


def test_name_value_is_escaped_so_it_cannot_look_like_two_attributes():
    single, two = line([(CN, "a, O=b")]), line([(CN, "a")], [(O, "b")])
    assert (single, two) == ("CN=a\\, O=b", "CN=a, O=b")
    assert line([(CN, "a+O=b")]) == "CN=a\\+O=b"


@pytest.mark.parametrize(
    "value", ['"quoted"', "<a>;b", "back\\slash", "#0c0161", " led", "trailing ", " ", "a=b"]
)
def test_name_values_are_escaped_like_cryptography_library(value):
    name = x509.Name([x509.NameAttribute(CN, value)])
    assert name_text(name.public_bytes()) == name.rfc4514_string()
