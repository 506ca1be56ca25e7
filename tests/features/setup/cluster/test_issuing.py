# SPDX-License-Identifier: Apache-2.0
"""Tests for checking the signed cluster certificate and its issuing chain.

A cluster can be initialised only once. A certificate that its clients later reject under RFC
5280 would lock the owner out permanently, so it must be stopped first. The coordinator, the
embedded cluster and OpenSSL must agree.
"""

import json
import shutil
import subprocess
from itertools import cycle

import pytest
from cryptography import x509

from approver_gui.cluster.reading import clean, clean_chain, is_same_chain, with_chain
from approver_gui.errors import CertificateError
from approver_gui.features.setup.cluster.chains import check_signed_certificate
from approver_gui.features.setup.cluster.issuing import MOST_CHAIN_BYTES, MOST_CHARACTERS
from approver_gui.keys.certifying import is_same_certificate, rejection_reason
from approver_gui.signing.checks import Verdict
from tests.cases import cases
from tests.features.setup.cluster.certificate_builders import (
    DAY,
    LIMITED,
    NOW,
    TRUE,
    X400,
    a_request,
    certificate,
    certificates,
    element,
    extension,
    hsm_certificates,
    hsm_name,
    is_ca,
    issuer_key_id,
    key,
    key_id,
    key_usage,
    name,
    of_length,
    openssl_accepts,
    pem,
    rewritten,
    signed_by,
)


def not_good(csr, issued, anchor):
    """Return the warnings and stops for a signed certificate, by check ID."""
    findings = check_signed_certificate(csr, issued, anchor, NOW)
    return {
        finding.check_id: finding for finding in findings if finding.verdict is not Verdict.GOOD
    }


# --- a root that signs the CSR directly ---

OWNER, OTHER = name({"O": "An owner"}, {"CN": "Issuing CA"}), key("stranger")
USUAL = (is_ca(True), key_usage(0x04))


def issuing(*extensions, **changes):
    usual = {"subject": OWNER, "issuer": OWNER, "key": key("owner"), "signer": key("owner")}
    return pem(certificate(**{**usual, "extensions": extensions or USUAL, **changes}))


def signed(*extensions, **changes):
    own = {"subject": hsm_name(partition=1), "key": key("partition")}
    usual = {**own, "issuer": OWNER, "signer": key("owner"), "extensions": extensions}
    return pem(certificate(**{**usual, **changes}))


TWIN = rewritten(key("partition"), exponent=3)
FITTING = {
    "none": (signed(), issuing(), "", ""),
    "no CA below": (signed(is_ca(False)), issuing(), "", ""),
    "key": (signed(key=OTHER), issuing(), "C21", "contains a different key"),
    "key in disguise": (signed(key=TWIN), issuing(), "C21", "contains a different key"),
    "name": (signed(subject=hsm_name(partition=2)), issuing(), "C22", "different subject"),
    "issuer": (signed(issuer=hsm_name()), issuing(), "C23", "issuer does not match"),
    "signer": (signed(signer=OTHER), issuing(), "C23", "not signed with the key"),
    "CA's key": (signed(), issuing(key=OTHER, signer=OTHER), "C23", "not signed with the key"),
    "begin": (
        signed(begins=NOW + DAY),
        issuing(),
        "C24",
        "signed certificate is not valid until",
    ),
    "end": (signed(ends=NOW - DAY), issuing(), "C24", "signed certificate expired"),
    "end soon": (signed(ends=NOW + 300 * DAY), issuing(), "C24", "expires soon"),
    "an old CA": (signed(), issuing(extensions=(), version=1), "C25", "not marked as a CA"),
    "a CA below": (
        signed(*USUAL),
        issuing(),
        "C25",
        "allow the cluster's key to issue certificates",
    ),
    "no root": (signed(), issuing(issuer=hsm_name()), "C25", "not self-signed"),
    "cross-signed": (
        signed(),
        issuing(issuer=hsm_name(), signer=OTHER),
        "C25",
        "not self-signed",
    ),
    "weak hash": (signed(digest="SHA-1"), issuing(), "C27", "SHA-1"),
    "length": (
        signed() + b"\n" * MOST_CHARACTERS,
        issuing(),
        "C28",
        "a cluster accepts at most 5000",
    ),
}
WARNINGS = {"different subject", "expires soon", "not marked as a CA"}


@pytest.mark.long
@cases(("issued", "anchor", "check_id", "expected"), FITTING)
def test_faulty_signed_certificate_fails_the_matching_check(issued, anchor, check_id, expected):
    findings = not_good(hsm_certificates().csr, issued, anchor)

    assert [*findings] == [check_id] * bool(check_id)
    for finding in findings.values():
        assert expected in str(finding.words)
        assert finding.verdict is (Verdict.DOUBT if expected in WARNINGS else Verdict.STOP)


def test_modified_csr_is_a_stop():
    (finding,) = not_good(
        hsm_certificates(csr={"signer": OTHER}).csr, signed(), issuing()
    ).values()
    assert (finding.check_id, finding.verdict) == ("C29", Verdict.STOP)


NON_CANONICAL_TRUE = element(0x01, b"\x01")  # other parsers treat any non-zero byte as true


@pytest.mark.parametrize(
    ("csr", "issued", "anchor", "why"),
    [
        (signed(), hsm_certificates().csr, issuing(), "ClusterCsr\\.csr.*not a CSR"),
        (
            hsm_certificates().csr,
            hsm_certificates().csr,
            issuing(),
            r"CustomerHsmCertificate\.crt.*a CSR, not",
        ),
        *(
            (
                hsm_certificates().csr,
                signed(odd_extension),
                issuing(),
                r"CustomerHsmCertificate\.crt.*damaged",
            )
            for odd_extension in (
                extension("551d13", element(0x30, NON_CANONICAL_TRUE)),
                extension("2a0304", b"", NON_CANONICAL_TRUE),
            )
        ),
        # version 1 and 2 certificates cannot have extensions, so they cannot claim to be a CA
        *(
            (hsm_certificates().csr, signed(), issuing(version=version), r"customerCA\.crt")
            for version in (1, 2)
        ),
    ],
)
def test_error_names_the_unreadable_input_file(csr, issued, anchor, why):
    with pytest.raises(CertificateError, match=why):
        check_signed_certificate(csr, issued, anchor, NOW)


# --- certificates that the cluster's clients would reject ---

UNKNOWN = extension("2a0304", element(0x05), TRUE)


def issuer_serial(number):
    names = element(0xA1, element(0xA4, OWNER))
    return extension("551d23", element(0x30, names, element(0x82, bytes([number]))))


ONE = issuer_key_id(b"one")
BY_CLIENTS = {
    "usual": (signed(), issuing(), ""),
    "only one below": (signed(), issuing(is_ca(True, path_length=0), USUAL[1]), ""),
    "other names": (signed(), issuing(*USUAL, X400), ""),
    "unknown and not critical": (signed(extension("2a0304", b"\5\0")), issuing(), ""),
    "issuer's key meant": (signed(ONE), issuing(*USUAL, key_id(b"one")), ""),
    "issuer's key not named": (signed(ONE), issuing(), ""),
    "issuer's serial number meant": (signed(issuer_serial(1)), issuing(), ""),
    "issuer renewed": (signed(ONE), issuing(*USUAL, key_id(b"two")), "C23"),
    "issuer of another serial number": (signed(issuer_serial(7)), issuing(), "C23"),
    "unknown and critical": (signed(UNKNOWN), issuing(), "C25"),
    "unknown and critical above": (signed(), issuing(*USUAL, UNKNOWN), "C25"),
    "limited to other names": (signed(), issuing(*USUAL, LIMITED), "C25"),
}


@pytest.mark.long
@cases(("issued", "anchor", "expected"), BY_CLIENTS)
def test_certificate_gets_a_stop_if_and_only_if_openssl_rejects_it(
    issued, anchor, expected, tmp_path
):
    assert "".join(not_good(hsm_certificates().csr, issued, anchor)) == expected
    assert openssl_accepts(tmp_path, issued, anchor) is (expected == "")


def test_embedded_cluster_gives_reason_for_rejecting_unusual_certificates():
    for issued, anchor in (
        *((signed(version=2), issuing()), (signed(), issuing(version=2))),
        *((signed(), issuing(*USUAL, X400)), (signed(), issuing(is_ca(True), is_ca(True)))),
        *((signed(digest="SHA-1"), issuing()), (signed(key=TWIN), issuing())),
    ):
        assert rejection_reason(hsm_certificates().csr, issued, anchor, NOW)
    assert rejection_reason(hsm_certificates().csr, signed(), issuing(), NOW) is None


# --- issuing chains ---


def spoiled(at=0, **changes):
    """Return a chain in which one certificate is faulty."""
    cas = list(of_length(3))
    cas[at] = cas[at].but(**changes)
    return b"".join(certificates(cas))


def reordered(*places):
    chain = certificates(of_length(3))
    return b"".join(chain[place] for place in places)


def two_roots():
    issuing, root = certificates(of_length(2))
    (other,) = certificates([of_length(1)[0].but(name="Other root")])
    return issuing + other + root


ONE_FAULT = {
    "the root first": (reordered(2, 1, 0), "C30", "in the wrong order"),
    "two exchanged above": (reordered(0, 2, 1), "C30", "current positions: 1, 3, 2"),
    "one between is missing": (reordered(0, 2), "C30", "between them is missing"),
    "the root is missing": (reordered(0, 1), "C30", "has no root"),
    "all above is missing": (reordered(0), "C25", "up to the root is missing"),
    "two roots": (two_roots(), "C30", "is self-issued like a root"),
    "too long": (b"".join(certificates(of_length(5))), "C30", "too long: it has 5"),
    "too large": (
        reordered(0, 1, 2).ljust(MOST_CHAIN_BYTES + 1, b"\n"),
        "C28",
        "a cluster accepts at most 16384",
    ),
    "the issuing one is no CA": (spoiled(is_ca=False), "C25", "marked as not being a CA"),
    "one above is no CA": (spoiled(1, is_ca=False), "C25", "Certificate 2 of the chain"),
    "the root may not sign": (spoiled(2, may_sign=False), "C25", "Certificate 3"),
    "no basic constraints": (spoiled(1, is_ca=None), "C25", "no Basic Constraints"),
    "the root's path length": (spoiled(2, path_length=1), "C32", "allows 1 subordinate CA "),
    "a path length between": (spoiled(1, path_length=0), "C32", "allows 0 subordinate CAs"),
    "one above has expired": (spoiled(1, ends=NOW - DAY), "C24", "expired on"),
    "the issuing one has expired": (spoiled(ends=NOW - DAY), "C24", "expired on"),
    "the root has not begun": (spoiled(2, begins=NOW + DAY), "C24", "is not valid until"),
    "a forged link": (spoiled(signer="Stranger"), "C31", "was not signed with the key"),
    "another issuer's key meant": (spoiled(above_id=b"x" * 20), "C31", "issuer key or serial"),
    "a forged root": (spoiled(2, signer="Stranger"), "C25", "self-signature is forged"),
    "a weak hash above": (spoiled(1, digest="SHA-1"), "C27", "SHA-1"),
    "a weak hash of the root": (spoiled(2, digest="SHA-1"), "C27", "SHA-1"),
    "a weak key above": (spoiled(1, kind=1024), "C26", "RSA-1024"),
    "a size that is not taken": (spoiled(kind=2560), "C26", "do not accept: RSA-2560"),
    "a curve that is not taken": (spoiled(1, kind="K-256"), "C26", "weak or unknown key"),
}


@pytest.mark.long
@pytest.mark.parametrize("fault", ONE_FAULT)
def test_chain_with_one_fault_causes_exactly_one_stop(fault):
    anchor, check_id, expected = ONE_FAULT[fault]
    issuing = of_length({"too long": 5, "two roots": 2}.get(fault, 3))[0]
    signed = signed_by(issuing.but(kind=2560 if "size" in fault else 2048))

    findings = check_signed_certificate(a_request(), signed, anchor, NOW)

    ((stopped, message),) = [
        (finding.check_id, str(finding.words))
        for finding in findings
        if finding.verdict is Verdict.STOP
    ]
    assert stopped == check_id
    assert expected in message
    assert rejection_reason(a_request(), signed, anchor, NOW)  # a cluster rejects it too


def test_chain_size_between_the_two_documented_aws_limits_is_a_warning():
    cas = of_length(4, kind=3072)
    anchor = b"".join(certificates(cas))
    assert MOST_CHARACTERS < len(anchor) < MOST_CHAIN_BYTES

    (finding,) = not_good(a_request(), signed_by(cas[0]), anchor).values()

    assert (finding.check_id, finding.verdict) == ("C28", Verdict.DOUBT)
    assert "allows 16384, but the API Reference allows only 5000" in str(finding.words)
    assert rejection_reason(a_request(), signed_by(cas[0]), anchor, NOW) is None


KINDS = (
    {"kind": 2048},
    {"kind": 3072, "digest": "SHA-384"},
    {"kind": 4096, "digest": "SHA-512"},
    {"digest": "SHA-224"},
    {"digest": "PSS SHA-256"},
    {"kind": 3072, "digest": "PSS SHA-384"},
    {"kind": "P-256"},
    {"kind": "P-384", "digest": "SHA-384"},
    {"kind": "P-521", "digest": "SHA-512"},
    {"kind": "P-256", "digest": "SHA-224"},
)


@pytest.mark.long
@pytest.mark.parametrize(("kind", "count"), [*zip(KINDS, cycle((3, 1, 2, 4)), strict=False)])
def test_valid_chain_is_accepted_by_checks_embedded_cluster_and_openssl(kind, count, tmp_path):
    cas = of_length(count, **kind)
    *between, root = certificates(cas)
    signed, anchor = signed_by(cas[0]), b"".join((*between, root))

    verdicts = {
        finding.check_id: finding.verdict
        for finding in check_signed_certificate(a_request(), signed, anchor, NOW)
    }
    assert Verdict.STOP not in verdicts.values()
    assert verdicts["C23"] is Verdict.GOOD
    assert rejection_reason(a_request(), signed, anchor, NOW) is None
    assert openssl_accepts(tmp_path, signed, root, *between, options="-x509_strict")


@pytest.mark.long
def test_root_with_pss_only_key_is_accepted(tmp_path):
    if shutil.which("openssl") is None:
        pytest.skip("no openssl here")
    (tmp_path / "csr").write_bytes(a_request())
    for line in (
        "genpkey -algorithm RSA-PSS -pkeyopt rsa_keygen_bits:3072 -out key",
        "req -new -x509 -days 3652 -key key -subj /CN=Pss -out ca",
        "x509 -req -days 3652 -in csr -CA ca -CAkey key -set_serial 5 -out hsm",
    ):
        command = ["openssl", *line.split()]
        subprocess.run(command, cwd=tmp_path, capture_output=True, check=True)
    signed, anchor = (tmp_path / "hsm").read_bytes(), (tmp_path / "ca").read_bytes()
    now = max(NOW, x509.load_pem_x509_certificate(anchor).not_valid_before_utc + DAY)

    findings = check_signed_certificate(a_request(), signed, anchor, now)

    assert [str(finding.words) for finding in findings if finding.verdict is Verdict.STOP] == []
    assert rejection_reason(a_request(), signed, anchor, now) is None


# --- real-world file layouts ---


def test_chain_is_reordered_and_deduplicated_if_its_order_is_unambiguous():
    issuing, policy, root = certificates(of_length(3))
    signed, whole = signed_by(of_length(3)[0]), issuing + policy + root

    assert clean_chain(root + issuing + policy, "a.pem") == whole
    assert clean_chain(signed + whole, "fullchain.pem", signed) == whole
    assert clean_chain(whole + root, "a.pem") == whole
    assert clean_chain(b"subject=CN=Issuing\r\n" + whole.replace(b"\n", b"\r\n"), "a") == whole
    assert clean_chain(root, "root.crt", signed) == root
    # left for the checks to report
    assert clean_chain(root + issuing, "a.pem") == root + issuing
    # a chain may be split across two files
    assert with_chain(issuing, "a.crt", root + policy, "b.crt") == whole
    assert with_chain(issuing + policy, "a.crt", root, "b.crt") == whole
    assert with_chain(whole, "a.crt", policy + root, "b.crt") == whole


def test_chains_are_equal_only_if_all_certificates_match():
    issuing, policy, root = certificates(of_length(3))
    whole = issuing + policy + root

    for same in (is_same_chain, is_same_certificate):
        assert same(whole, whole.replace(b"\n", b"\r\n"))
        assert not same(whole, issuing + policy)
        assert not same(whole, issuing)


def test_aws_private_ca_response_yields_certificate_and_chain():
    cas = of_length(3)
    pems = [block.decode().strip() for block in (signed_by(cas[0]), *certificates(cas))]
    answer = {"Certificate": pems[0], "CertificateChain": "\n".join(pems[1:])}

    assert clean(json.dumps(answer).encode(), "answer.json") == signed_by(cas[0])
    assert clean_chain(json.dumps(answer).encode(), "a.json") == b"".join(certificates(cas))
    secret = "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----"
    export = json.dumps({**answer, "PrivateKey": secret}).encode()
    for read in (clean, clean_chain):
        with pytest.raises(CertificateError, match="contains a private key"):
            read(export, "export.json")
