# SPDX-License-Identifier: Apache-2.0
"""Tests for verifying an HSM's chains against roots trusted by fingerprint."""

import hashlib
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from approver_gui.cluster import der as strict
from approver_gui.cluster import reading
from approver_gui.cluster.port import RootOwner
from approver_gui.cluster.x509 import CertificateKey
from approver_gui.errors import CertificateError
from approver_gui.features.setup.cluster.certificates import (
    KNOWN_ROOTS,
    ClusterCertificates,
    TrustedRoots,
    fingerprint,
)
from approver_gui.features.setup.cluster.chains import check_certificates
from approver_gui.signing.checks import Verdict, worst_verdict
from tests.cases import cases
from tests.features.setup.cluster.certificate_builders import (
    AWS_NAME,
    EC_KEY,
    NOW,
    NULL,
    PSS,
    SHAPES,
    Disguise,
    der,
    element,
    hsm_certificates,
    hsm_name,
    integer,
    key,
    name,
    named,
    oid,
    pem,
    rewritten,
    rsa_info,
    trust_in,
)
from tests.features.setup.cluster.faulty_certificates import (
    failed_checks,
    faulty_cases,
    swapped,
)
from tests.features.setup.cluster.published_certificates import (
    real_certificates,
)


def judged(cluster_certificates, trust=None, now=NOW):
    """Return the findings. By default, both roots are trusted."""
    return check_certificates(
        cluster_certificates, trust_in(cluster_certificates) if trust is None else trust, now
    )


def stops(*arguments):
    findings = judged(*arguments)
    return {finding.check_id for finding in findings if finding.verdict is Verdict.STOP}


def messages_of(findings, check_id):
    return " ".join(str(finding.words) for finding in findings if finding.check_id == check_id)


# --- roots and missing certificates ---


def test_unknown_root_causes_a_stop_that_asks_for_an_independent_fingerprint_check():
    good = hsm_certificates()
    findings = check_certificates(
        good, TrustedRoots({RootOwner.AWS: fingerprint(good.aws_root)}), NOW
    )
    digits = fingerprint(good.manufacturer_root).hex()

    assert failed_checks(findings) == {"C4": Verdict.STOP}
    message = messages_of(findings, "C4")
    assert f"file'sSHA-256fingerprintis{digits}.Compareit" in message.replace(" ", "")
    assert "Do not get that fingerprint through the same channel as the file" in message


def test_trusted_fingerprint_applies_only_to_its_own_root():
    good = hsm_certificates()
    trust = trust_in(good)
    crossed = TrustedRoots(
        {RootOwner.AWS: trust.own[RootOwner.MANUFACTURER], RootOwner.MANUFACTURER: b""}
    )

    findings = check_certificates(good, crossed, NOW)
    assert [finding.check_id for finding in findings if finding.verdict is Verdict.STOP] == [
        "C4",
        "C4",
    ]


def test_empty_certificate_set_causes_one_stop_for_each_missing_file():
    findings = check_certificates(ClusterCertificates(), TrustedRoots(), NOW)

    assert {finding.check_id for finding in findings} == {"C1", "C2"}
    assert len([finding for finding in findings if finding.verdict is Verdict.STOP]) == 6


def test_missing_certificates_are_only_a_warning_once_the_cluster_is_initialised():
    good = hsm_certificates()
    later = replace(
        good, csr=None, manufacturer_hardware=None, manufacturer_root=None, cluster=good.hsm
    )
    findings = judged(later)

    assert failed_checks(findings) == {"C1": Verdict.DOUBT}
    assert "C16" in {finding.check_id for finding in findings}


def test_certificate_is_valid_until_its_last_second():
    ends = datetime(2026, 6, 1, tzinfo=UTC)
    expiring = hsm_certificates(hsm={"ends": ends, "begins": ends - timedelta(days=1)})

    assert failed_checks(judged(expiring, now=ends)) == {}
    later = judged(expiring, now=ends + timedelta(seconds=1))
    assert failed_checks(later) == {"C8": Verdict.DOUBT}
    earlier = judged(expiring, now=ends - timedelta(days=1, minutes=10))
    assert failed_checks(earlier) == {"C9": Verdict.STOP}


# --- certificate sets with one fault each ---


@pytest.mark.parametrize("shape", SHAPES, ids=["hsm1", "hsm2m"])
def test_unmodified_certificate_sets_pass_all_checks(shape):
    findings = judged(hsm_certificates(shape))

    assert failed_checks(findings) == {}
    assert {finding.check_id for finding in findings} == {
        f"C{at}" for at in range(1, 16) if at != 5
    }


@pytest.mark.long
@pytest.mark.parametrize("shape", SHAPES, ids=["hsm1", "hsm2m"])
@cases(("checks", "expected", "changes", "verdict"), faulty_cases())
def test_single_fault_fails_exactly_the_expected_checks(
    checks, expected, changes, verdict, shape
):
    findings = judged(hsm_certificates(shape, **changes))

    assert worst_verdict(findings) is verdict
    assert expected in messages_of(findings, checks.split()[0])
    assert {*failed_checks(findings)} == {*checks.split()}


SWAPPED = {
    f"{fault}, {shape.organisation}": row
    for shape in SHAPES
    for fault, row in swapped(hsm_certificates(shape)).items()
}


@pytest.mark.long
@cases(("spoiled", "check_id", "expected"), SWAPPED)
def test_misplaced_certificates_are_detected_and_named(spoiled, check_id, expected):
    findings = judged(spoiled)

    assert failed_checks(findings)[check_id] is Verdict.STOP
    assert expected in messages_of(findings, check_id)


# --- deceptive certificates ---


def printable(text):
    """Re-encode a name from UTF8String to PrintableString, making it a different name."""
    return text.replace(b"\x0c", b"\x13")


def with_outer(*algorithm):
    """Return a set whose HSM certificate has a different outer signature algorithm."""
    good = hsm_certificates()
    parts = strict.only(der(good.hsm), 0x30).inside()
    body, _algorithm, signature = parts.take(), parts.take(), parts.take()
    spoiled = element(0x30, body.whole, named(*algorithm), signature.whole)
    return replace(good, hsm=pem(spoiled))


def twin(**changes):
    """Return a set whose two roots have the same key in different encodings."""
    by_aws = {"signer": key("aws")}
    root = {"key": rewritten(key("aws"), **changes), **by_aws}
    return hsm_certificates(manufacturer_root=root, manufacturer_hardware=by_aws)


def deceiving() -> dict[str, tuple[Any, str]]:
    """Return deceptive certificate sets, each with the checks that must report a stop."""
    of_hardware = {"key": rewritten(key("hardware"), parameters=b"")}
    lower = name({"C": "US"}, {"O": "A cloud"}, {"CN": "root of a cloud"})
    issuer, subject = printable(AWS_NAME), printable(hsm_name())
    single_root = hsm_certificates(
        manufacturer_hardware={"issuer": AWS_NAME, "signer": key("aws")}
    )
    # the root signs an intermediate, which signs the attacker's hardware
    between = {"issuer": name({"CN": "Something between"}), "signer": key("between")}
    more = hsm_certificates(aws_hardware=between)
    own = {"subject": between["issuer"], "key": between["signer"]}
    middle = hsm_certificates(
        aws_root={**own, "issuer": AWS_NAME, "signer": key("aws")}
    ).aws_root
    # anyone who rents an HSM has a key that genuine hardware certifies
    own = {"subject": hsm_name(partition=2), "key": key("own")}
    by_hsm = {"issuer": hsm_name(partition=1), "signer": key("partition")}
    rented, hsm = hsm_certificates(hsm={**by_hsm, **own}, csr=own), hsm_certificates().hsm
    twice = replace(rented, aws_hardware=hsm, manufacturer_hardware=hsm)
    return {
        "one root for both chains": (
            replace(single_root, manufacturer_root=single_root.aws_root),
            "C3",
        ),
        "one key, without parameters": (twin(parameters=b""), "C3"),
        "one modulus, another exponent": (twin(exponent=3), "C3 C7"),
        "hardware's own key": (hsm_certificates(hsm=of_hardware, csr=of_hardware), "C2"),
        "issuer in another encoding": (hsm_certificates(aws_hardware={"issuer": issuer}), "C6"),
        "issuer in small letters": (hsm_certificates(aws_hardware={"issuer": lower}), "C6"),
        "hardware in another encoding": (
            hsm_certificates(aws_hardware={"subject": subject}),
            "C6 C12",
        ),
        "a certificate more": (more, "C6"),
        "more, for the hardware": (replace(more, aws_hardware=middle), "C6 C12"),
        "signed by a partition": (rented, "C6"),
        "a partition for the hardware": (twice, "C2 C3"),
        "algorithm without parameters": (with_outer("2a864886f70d01010b"), "C7"),
        "algorithm of another hash": (with_outer("2a864886f70d01010c", NULL), "C7"),
        "algorithm of another kind": (with_outer("2a8648ce3d040302"), "C7"),
        "algorithm PSS": (with_outer(PSS, element(0x30)), "C11"),
    }


@cases(("spoiled", "expected"), deceiving())
def test_deceptive_certificate_sets_get_a_stop_verdict(spoiled, expected):
    assert stops(spoiled) == {*expected.split()}


def test_root_trusted_for_the_aws_chain_is_not_trusted_for_the_manufacturer_chain():
    single_root, _expected = deceiving()["one root for both chains"]
    assert stops(
        single_root, TrustedRoots({RootOwner.AWS: fingerprint(single_root.aws_root)})
    ) == {
        "C3",
        "C4",
    }


@pytest.mark.parametrize(
    "names",
    [
        ({"CN": "aws cloudhsm root g1"},),
        ({"CN": "AWS\u200b CloudHSM\u00ad Root G1"},),
        ({"CN": "AWS CloudHSM Root \uff271."},),
        ({"CN": "AWS\u3000CloudHSM-Root-G1\u202e"},),
        ({"CN": "A\u0300WS CloudHSM Root G1"},),
        ({"CN": "AWS CloudHSM Root G1"}, {"CN": "Harmless"}),
        ({"CN": "Harmless"}, {"OU": "AWS CloudHSM Root G1"}),
        ({"CN": "localca.liquidsecurity.cavium.com."},),
    ],
)
def test_root_with_look_alike_name_is_detected_as_impostor(names):
    root = name(*names)
    spoiled = hsm_certificates(
        aws_root={"subject": root, "issuer": root}, aws_hardware={"issuer": root}
    )

    assert stops(spoiled) == {"C5"}
    assert stops(spoiled, TrustedRoots()) == {"C4", "C5"}


def test_forged_cluster_certificate_does_not_make_required_certificates_optional():
    # anyone can create this certificate: it only contains a public key
    owner = name({"CN": "Nobody"})
    claimed = hsm_certificates(hsm={"issuer": owner, "signer": key("own")}).hsm
    good = replace(hsm_certificates(), cluster=claimed)
    less = replace(good, csr=None, manufacturer_hardware=None, manufacturer_root=None)

    assert worst_verdict(judged(less)) is Verdict.DOUBT
    assert stops(replace(less, cluster=None)) == {"C1"}
    for missing in ("hsm", "aws_hardware", "aws_root"):
        assert "C1" in stops(replace(less, **{missing: None}))
    assert stops(replace(good, hsm=hsm_certificates(hsm={"signer": key("own")}).hsm)) == {"C7"}


# --- keys --------------------------------------------------------------------------------


SHA256_INFO = bytes.fromhex("3031300d060960864801650304020105000420")


@pytest.mark.parametrize("exponent", [1, 2, 4])
def test_rsa_key_with_trivial_exponent_is_rejected(exponent):
    modulus = key("hardware").public_key().public_numbers().n
    plain = CertificateKey(rsa_info(modulus, exponent))

    assert (plain.is_strong, plain.rsa_bits) == (False, None)
    read = reading.read_certificate(hsm_certificates().hsm, "x")
    block = SHA256_INFO + hashlib.sha256(read.body).digest()
    padded = b"\0\1" + b"\xff" * (256 - 3 - len(block)) + b"\0" + block
    assert not plain.verifies(replace(read, signature=padded))


def test_rsa_key_over_16384_bits_is_rejected():
    assert CertificateKey(rsa_info((1 << 16_383) + 1, 65537)).is_strong
    assert not CertificateKey(rsa_info((1 << 16_384) + 1, 65537)).is_strong


@pytest.mark.parametrize(
    "kind",
    [
        named(EC_KEY, oid("2b8104000a")),
        named(EC_KEY, oid("2b81040021")),
        named(EC_KEY, element(0x30, integer(1))),
        named(PSS, element(0x30)),
        named("2b6570"),
    ],
    ids=["secp256k1", "secp224r1", "own curve", "PSS", "Ed25519"],
)
def test_key_of_an_unsupported_type_counts_as_weak_and_verifies_no_signature(kind):
    odd = CertificateKey(element(0x30, kind, element(0x03, b"\0\x04", b"\1" * 64)))

    assert not odd.is_strong
    assert not odd.verifies(reading.read_certificate(hsm_certificates().hsm, "x"))
    spoiled = hsm_certificates(hsm={"key": Disguise(odd.spki, key("partition"))})
    assert {"C10", "C15"} <= stops(spoiled)


# --- dates -------------------------------------------------------------------------------


def test_validity_that_ends_before_it_starts_is_a_stop():
    past = NOW - timedelta(days=100)
    spoiled = hsm_certificates(hsm={"begins": past, "ends": past - timedelta(seconds=1)})
    findings = judged(spoiled)

    assert stops(spoiled) == {"C9"}
    assert "was never valid" in " ".join(str(finding.words) for finding in findings)
    instant = hsm_certificates(hsm={"begins": past, "ends": past})
    assert worst_verdict(judged(instant)) is Verdict.DOUBT


@pytest.mark.parametrize(
    ("tag", "text", "expected"),
    [
        (0x17, "491231235959Z", datetime(2049, 12, 31, 23, 59, 59, tzinfo=UTC)),
        (0x17, "500101000000Z", datetime(1950, 1, 1, tzinfo=UTC)),
        (0x18, "20500101000000Z", datetime(2050, 1, 1, tzinfo=UTC)),
        (0x18, "99991231235959Z", datetime(9999, 12, 31, 23, 59, 59, tzinfo=UTC)),
        (0x17, "240230000000Z", None),
        (0x17, "240101240000Z", None),
        (0x17, "240101000060Z", None),
        (0x17, "2401010000Z", None),
        (0x17, "240101000000+0100", None),
        (0x17, "24010100000 Z", None),
        (0x17, "+40101000000Z", None),
        (0x18, "20240101000000", None),
        (0x18, "20240101000000.5Z", None),
        (0x18, "00000101000000Z", None),
        (0x16, "240101000000Z", None),
    ],
)
def test_times_are_parsed_only_in_strict_der_format(tag, text, expected):
    encoded = strict.only(element(tag, text.encode()), tag)
    if expected is None:
        with pytest.raises(ValueError, match=r".+"):
            strict.moment(encoded)
    else:
        assert strict.moment(encoded) == expected


# --- hostile files ---


def nested(depth):
    inside = b""
    for _ in range(depth):
        inside = element(0x30, inside)
    return inside


def hostile() -> dict[str, bytes]:
    good: Any = hsm_certificates()
    attributes = [element(0x31, named("550403", element(0x0C, b"a")))] * 3_500
    many: Any = hsm_certificates(hsm={"subject": element(0x30, *attributes)})
    long: Any = hsm_certificates(hsm={"subject": name({"CN": "x" * 45_000})})
    serial: Any = hsm_certificates(hsm={"serial": 2**300_000})
    big = Disguise(rsa_info((1 << 16_383) + 1, (1 << 64) - 1), key("partition"))
    beyond = Disguise(rsa_info((1 << 300_000) + 1, 65537), key("partition"))
    return {
        "five megabytes": good.hsm + b"\n" * 5_000_000,
        "many blocks": good.hsm * 40,
        "many beginnings": b"-----BEGIN X-----\n" * 3_600,
        "one long line": b"-----BEGIN CERTIFICATE-----\n" + b"A" * 65_000,
        "many short lines": b"-----BEGIN CERTIFICATE-----\n" + b"A\n" * 32_000,
        "dashes": b"-" * 65_000,
        "nested": pem(nested(12_000)),
        "many elements": pem(element(0x30, NULL * 24_000)),
        "many attributes": many.hsm,
        "long name": long.hsm,
        "huge serial number": serial.hsm,
        "RSA-16384": hsm_certificates(hsm={"key": big}).hsm or b"",
        "RSA-300000": hsm_certificates(hsm={"key": beyond}).hsm or b"",
    }


@pytest.mark.long
@cases("untrusted", hostile())
def test_hostile_files_produce_short_messages(untrusted):
    spoiled = replace(hsm_certificates(), hsm=untrusted)
    try:
        messages = [
            finding.words
            for finding in check_certificates(spoiled, trust_in(hsm_certificates()), NOW)
        ]
    except CertificateError as error:
        messages = [error.detail]

    assert messages
    assert max(len(str(message)) for message in messages) < 1_000


# --- genuine hsm1 hardware verifies, although openssl rejects its certificates ---


BEFORE, AFTER = datetime(2025, 11, 16, tzinfo=UTC), datetime(2026, 1, 1, tzinfo=UTC)


def trust():
    return TrustedRoots({RootOwner.AWS: fingerprint(real_certificates().aws_root)})


def test_real_hsm1_chain_verifies_with_warning_for_expired_root():
    findings = check_certificates(real_certificates(), trust(), AFTER)

    # the real CSR key is unavailable because it never leaves the HSM
    assert failed_checks(findings) == {"C8": Verdict.DOUBT, "C15": Verdict.STOP}
    (expired,) = (str(finding.words) for finding in findings if finding.check_id == "C8")
    assert expired == "The manufacturer's root certificate expired on 2025-11-16T13:55:25Z."
    proven = [
        str(finding.words) for finding in findings if finding.check_id in {"C4", "C6", "C7"}
    ]
    assert sum("manufacturer" in message for message in proven) == 3
    assert sum("AWS's" in message for message in proven) == 3


def test_real_chain_causes_an_unknown_root_stop_only_if_its_root_is_not_built_in():
    assert fingerprint(real_certificates().manufacturer_root) == KNOWN_ROOTS[1].sha256
    assert failed_checks(check_certificates(real_certificates(), trust(), BEFORE)) == {
        "C15": Verdict.STOP
    }
    findings = check_certificates(real_certificates(), TrustedRoots(), BEFORE)
    assert failed_checks(findings) == {"C4": Verdict.STOP, "C15": Verdict.STOP}
