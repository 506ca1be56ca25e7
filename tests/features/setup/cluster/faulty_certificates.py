# SPDX-License-Identifier: Apache-2.0
"""Certificate sets with one fault each, and the expected findings."""

from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

from approver_gui.features.setup.cluster.certificates import ClusterCertificates
from approver_gui.signing.checks import Verdict
from tests.features.setup.cluster.certificate_builders import (
    AWS_NAME,
    der,
    hsm_name,
    key,
    name,
    pem,
)

EARLY, LATE = datetime(2025, 1, 1, tzinfo=UTC), datetime(2027, 1, 1, tzinfo=UTC)


def known(common_name):
    root = name({"CN": common_name})
    return {"subject": root, "issuer": root}, {"issuer": root}


def faulty_cases() -> dict[str, tuple[str, str, dict[str, dict[str, Any]], Verdict]]:
    """Return a table of test cases, one for each certificate fault.

    Each row contains the IDs of the checks that fail, part of the first failure's message, the
    changes that introduce the fault into a good certificate set, and the expected verdict.
    """
    aws, below_aws = known("AWS  CloudHSM Root g1")
    maker, below_maker = known("localca.liquidsecurity.cavium.com")
    elsewhere, other_hsm = hsm_name(serial="5.3G9999"), hsm_name(serial="X-1", partition=1)
    other, weak = {"key": key("stranger")}, {"key": key("weak", 1024)}
    forged, below_weak = {"signer": key("stranger")}, {"signer": weak["key"]}
    theirs = "manufacturer_hardware"
    impostor = {"aws_root": aws, "aws_hardware": below_aws}
    other_impostor = {"manufacturer_root": maker, theirs: below_maker}
    one_key = {"manufacturer_root": {"key": key("aws"), "signer": key("aws")}}
    one_key[theirs] = {"signer": key("aws")}
    weak_hardware = {"aws_hardware": weak, theirs: weak, "hsm": below_weak}
    straight = {"hsm": {"issuer": AWS_NAME, "signer": key("aws")}}
    rows: dict[str, tuple[Any, ...]] = {
        "forged HSM": ("C7", "HSM's certificate: its signature is forged", {"hsm": forged}),
        "forged AWS hardware": ("C7", "AWS's hardware cert", {"aws_hardware": forged}),
        "forged hardware": ("C7", "The manufacturer's hardware cert", {theirs: forged}),
        "forged root": ("C7", "its self-signature", {"aws_root": forged}),
        "impostor of AWS": ("C5", "AWS's root certificate is forged or has been", impostor),
        "impostor of the maker": (
            "C5",
            "manufacturer's root certificate is forged or has been",
            other_impostor,
        ),
        "other hardware key": ("C12 C7", "different hardware keys", {theirs: other}),
        "other hardware": (
            "C12 C6 C13",
            "different hard",
            {"aws_hardware": {"subject": elsewhere}},
        ),
        "other issuer": ("C6", "was issued by", {"hsm": {"issuer": elsewhere}}),
        "unknown issuer": ("C6", "AWS's hardware c", {"aws_hardware": {"issuer": elsewhere}}),
        "other partition": ("C13", "partition", {"csr": {"subject": hsm_name(partition=2)}}),
        "request of another HSM": ("C13", "a different HSM", {"csr": {"subject": other_hsm}}),
        "HSM of other hardware": ("C13", "a different HSM", {"hsm": {"subject": other_hsm}}),
        "edited request": ("C14", "CSR was modified", {"csr": forged}),
        "request with another key": ("C15", "a different key", {"csr": other}),
        "HSM straight from the root": ("C2", "issued directly by a root", straight),
        "HSM with the hardware's key": (
            "C2",
            "same key as a hardware",
            {"hsm": {"key": key("hardware")}},
        ),
        "roots of one key": ("C3", "not independent proofs", one_key),
        "RSA-1024 HSM": ("C10", "weak or unknown key: RSA-1024", {"hsm": weak, "csr": weak}),
        "RSA-1024 hardware": ("C10", "hardware certificate has a weak", weak_hardware),
        "SHA-1": ("C11", "algorithm: SHA-1", {"hsm": {"digest": "SHA-1"}}),
        "MD5": ("C11", "algorithm: MD5", {theirs: {"digest": "MD5"}}),
        "SHA-1 in the request": ("C11", "CSR is signed", {"csr": {"digest": "SHA-1"}}),
        "future root": (
            "C9",
            "AWS's root certificate is not valid until",
            {"aws_root": {"begins": LATE}},
        ),
    }
    doubts: dict[str, tuple[Any, ...]] = {
        "unreadable name": (
            "C13",
            "recognisable HSM name",
            {"csr": {"subject": name({"CN": "cluster"})}},
        ),
        "expired root": (
            "C8",
            "root certificate expired on 2025",
            {"manufacturer_root": {"ends": EARLY}},
        ),
        "expired HSM": ("C8", "HSM's certificate expired", {"hsm": {"ends": EARLY}}),
    }
    stops = {fault: (*row, Verdict.STOP) for fault, row in rows.items()}
    return stops | {fault: (*row, Verdict.DOUBT) for fault, row in doubts.items()}


def swapped(good: ClusterCertificates) -> dict[str, tuple[ClusterCertificates, str, str]]:
    """Return sets with misplaced certificates, with the expected check and message."""
    aws, maker = good.aws_hardware, good.manufacturer_hardware
    changes: dict[str, tuple[dict[str, bytes | None], str, str]] = {
        "AWS's hardware twice": (
            {"manufacturer_hardware": aws},
            "C3",
            "not independent proofs",
        ),
        "hardware certificates exchanged": (
            {"manufacturer_hardware": aws, "aws_hardware": maker},
            "C2",
            "hardware certificate: the file contains the other hardware certificate",
        ),
        "roots exchanged": (
            {"aws_root": good.manufacturer_root, "manufacturer_root": good.aws_root},
            "C2",
            "hardware certificate: the file contains the other hardware certificate",
        ),
        "one root twice": (
            {"manufacturer_root": good.aws_root},
            "C3",
            "Both root certificates have the same",
        ),
        "one chain twice": (
            {"manufacturer_root": good.aws_root, "manufacturer_hardware": aws},
            "C3",
            "The two hardware certificates are identical",
        ),
        "HSM in the hardware's place": (
            {"aws_hardware": good.hsm},
            "C2",
            "an HSM's certificate",
        ),
        "hardware in the HSM's place": ({"hsm": aws}, "C2", "contains a hardware certificate"),
        "root in the HSM's place": ({"hsm": good.aws_root}, "C2", "the file contains a root"),
        "root in the hardware's place": (
            {"aws_hardware": good.aws_root},
            "C2",
            "contains a root",
        ),
        "hardware in the root's place": ({"aws_root": aws}, "C2", "not a root certificate"),
        "request in the HSM's place": ({"hsm": good.csr}, "C2", "contains a CSR"),
        "certificate in the request's place": ({"csr": good.hsm}, "C2", "certificate, not"),
        "no request": ({"csr": None}, "C1", "CSR is missing"),
        "no HSM": ({"hsm": None}, "C1", "HSM's certificate is missing"),
        "no root": ({"aws_root": None}, "C1", "AWS's root certificate is missing"),
        "no hardware": ({"manufacturer_hardware": None}, "C1", "certificate is missing"),
        "another's certificate afterwards": (
            {"cluster": good.aws_root},
            "C16",
            "a different key",
        ),
    }
    return {
        fault: (replace(good, **change), *rest) for fault, (change, *rest) in changes.items()
    }


# --- unreadable files ---


BEGIN, END = b"-----BEGIN CERTIFICATE-----", b"-----END CERTIFICATE-----"


def spoil(good: ClusterCertificates) -> dict[str, tuple[bytes, str]]:
    """Return invalid contents for the HSM certificate file, with the expected message."""
    hsm, root = good.hsm or b"", good.aws_root or b""
    trusted = hsm.replace(b"CERTIFICATE", b"TRUSTED CERTIFICATE")
    return {
        "truncated": (hsm[: len(hsm) // 2], "truncated"),
        "one dash less": (hsm.replace(BEGIN, BEGIN[1:]), "incomplete"),
        "a second beginning": (BEGIN + b"\n" + hsm, "incomplete"),
        "truncated inside": (pem(der(hsm)[:-20]), "damaged or not in DER"),
        "something behind": (pem(der(hsm) + b"\0"), "damaged or not in DER"),
        "header inside": (hsm.replace(BEGIN, BEGIN + b"\nProc-Type: 4,ENCRYPTED\n"), "base64"),
        "zero byte": (hsm.replace(b"\n", b"\n\0", 2), "base64"),
        "padding in the middle": (hsm.replace(b"\nM", b"\n====M", 1), "base64"),
        "letters of addresses": (BEGIN + b"\nMII_-A==\n" + END, "base64"),
        "two certificates": (hsm + b"# other\n" + root, "2 PEM blocks"),
        "two without a line end": (hsm.rstrip() + root, "2 PEM blocks"),
        "private key": (hsm + pem(b"key", "PRIVATE KEY"), "contains a private key"),
        "private key alone": (pem(b"key", "RSA PRIVATE KEY"), "contains a private key"),
        "five megabytes": (hsm + b"\n" * 5_000_000, "larger than 65536 bytes"),
        "DER": (der(hsm), "binary (DER)"),
        "empty": (b"\n", "empty"),
        "nothing inside": (BEGIN + b"\n" + END, "empty"),
        "public key": (pem(b"key", "PUBLIC KEY"), "of type 'PUBLIC KEY'"),
        "trusted certificate": (trusted, "of type 'TRUSTED CERTIFICATE'"),
        "a page": (b"<html>", "a saved web page"),
    }


def failed_checks(findings):
    return {
        finding.check_id: finding.verdict
        for finding in findings
        if finding.verdict is not Verdict.GOOD
    }
