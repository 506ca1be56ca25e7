# SPDX-License-Identifier: Apache-2.0
"""The embedded cluster's certificates resemble real ones but are marked as tests."""

from dataclasses import asdict
from datetime import UTC, datetime, timedelta

import pytest
from cryptography import x509

from approver_gui.cluster.port import RootOwner
from approver_gui.features.setup.cluster import certificates as cluster_certificates
from approver_gui.features.setup.cluster.chains import check_certificates
from approver_gui.keys import simulated_hardware
from approver_gui.keys.certifying import is_same_certificate
from approver_gui.keys.simulated_hardware import HsmCertificates
from approver_gui.signing.checks import Verdict
from tests.hsm.embedded.owned import fast_certificates, issuer
from tests.keys.stand_ins import openssl

NOW = datetime(2026, 3, 14, 12, 0, tzinfo=UTC)
SERIAL = "EMBEDDED-0001"


@pytest.fixture
def created():
    return fast_certificates(SERIAL, NOW)


def certificate(pem):
    return x509.load_pem_x509_certificate(pem)


def certificates(generated: HsmCertificates):
    return {name: certificate(pem) for name, pem in asdict(generated).items() if name != "csr"}


# --- Structure ---


def test_rehearsal_certificates_have_the_same_versions_and_extensions_as_real_ones(created):
    parsed = certificates(created)
    for cert in parsed.values():
        assert cert.not_valid_before_utc == NOW - timedelta(days=1)
        assert cert.not_valid_after_utc >= NOW + timedelta(days=3650)
    assert {
        name: (cert.version.name, bool(cert.extensions)) for name, cert in parsed.items()
    } == {
        "manufacturer_root": ("v1", False),
        "manufacturer_hardware": ("v1", False),
        "aws_root": ("v3", True),
        "aws_hardware": ("v3", True),
        "hsm": ("v3", False),
    }
    for name in ("manufacturer_hardware", "aws_hardware", "hsm"):
        assert [len(list(rdn)) for rdn in parsed[name].subject.rdns] == [5, 1]
    for name in ("aws_root", "aws_hardware"):
        limits, is_root = parsed[name].extensions, name == "aws_root"
        assert limits.get_extension_for_class(x509.BasicConstraints).value.ca is is_root
        assert limits.get_extension_for_class(x509.KeyUsage).value.key_cert_sign is is_root


def test_every_subject_is_marked_as_rehearsal_and_matches_no_real_root(created):
    for cert in certificates(created).values():
        name = cert.subject.rfc4514_string()
        assert "OU=a rehearsal\\, not an HSM" in name
        assert "rehearsal" in name.partition("CN=")[2].lower()
        assert not any(known.common_name in name for known in cluster_certificates.KNOWN_ROOTS)


def test_openssl_reads_every_certificate_and_none_includes_private_key(created):
    for name, pem in asdict(created).items():
        assert pem.count(b"-----BEGIN ") == 1
        what = ("req" if name == "csr" else "x509", "-noout", "-subject", "-nameopt", "RFC2253")
        assert b"OU=a rehearsal" in openssl(*what, data=pem)


def test_certificate_checks_warn_only_about_unconfirmed_roots(created):
    assert (
        f"CN=HSM:{SERIAL}:PARTN:1\\, for a rehearsal"
        in cluster_certificates.describe(created.csr).subject
    )
    assert not {*asdict(created).values()} & {
        *asdict(simulated_hardware.make(SERIAL, NOW)).values()
    }
    whole = cluster_certificates.ClusterCertificates(**asdict(created))
    roots = {
        RootOwner.AWS: created.aws_root,
        RootOwner.MANUFACTURER: created.manufacturer_root,
    }
    compared = {root: cluster_certificates.fingerprint(pem) for root, pem in roots.items()}
    for roots, warnings in ((compared, set()), ({}, {"C4"})):
        findings = check_certificates(whole, cluster_certificates.TrustedRoots(roots), NOW)
        assert {
            finding.check_id for finding in findings if finding.verdict is not Verdict.GOOD
        } == warnings


# --- Comparison ---


def test_certificate_comparison_ignores_only_line_endings(created):
    pem = issuer()
    assert is_same_certificate(pem.replace(b"\n", b"\r\n") + b"\n\n", pem)
    for other in (
        *(b"", b"garbage", pem * 2, pem + b" " * 16_384, b"words before\n" + pem),
        b"-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n",
    ):
        assert not is_same_certificate(other, pem)
        assert not is_same_certificate(other, other)
    assert not is_same_certificate(created.aws_root, pem)
