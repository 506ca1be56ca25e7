# SPDX-License-Identifier: Apache-2.0
"""Tests for finding root certificates and recognising them by their keys."""

from dataclasses import replace

import pytest

from approver_gui.cluster.port import RootOwner
from approver_gui.features.setup.cluster.certificates import (
    KNOWN_ROOTS,
    TrustedRoots,
    describe,
    read_folder,
)
from approver_gui.features.setup.cluster.chains import check_certificates
from approver_gui.signing.checks import Verdict
from tests.features.setup.cluster.certificate_builders import (
    DAY,
    hsm_certificates,
    key,
    trust_in,
    write_certificates,
)
from tests.features.setup.cluster.faulty_certificates import failed_checks
from tests.features.setup.cluster.published_certificates import (
    AFTER_ROOT_EXPIRY,
    AWS_ROOT_FILE,
    HSM2M_ROOT_NAME,
    real_certificates,
    with_fake_aws_root,
)


def test_pinned_keys_are_those_of_the_real_certificates():
    aws, cavium, reissued = KNOWN_ROOTS
    for pin, pem in (
        (aws, AWS_ROOT_FILE.read_bytes()),
        (cavium, real_certificates().manufacturer_root),
    ):
        info = describe(pem)
        assert (pin.sha256, pin.key_sha256) == (info.fingerprint, info.key_fingerprint)
    assert reissued.key_sha256 == cavium.key_sha256


@pytest.mark.parametrize(
    ("subject", "signer", "stops"),
    [
        ("aws", "aws", ()),
        ("aws", "stranger", ("C5", "C7")),
        ("stranger", "stranger", ("C5", "C7")),
    ],
)
def test_reissued_root_needs_the_pinned_key_and_a_valid_self_signature(subject, signer, stops):
    expired = with_fake_aws_root(ends=AFTER_ROOT_EXPIRY - DAY)
    info = describe(expired.aws_root)
    pin = replace(KNOWN_ROOTS[0], sha256=info.fingerprint, key_sha256=info.key_fingerprint)
    trust = TrustedRoots(trust_in(expired.with_root(RootOwner.AWS, None)).own, (pin,))
    reissued = with_fake_aws_root(key=key(subject), signer=key(signer))

    assert failed_checks(check_certificates(expired, trust, AFTER_ROOT_EXPIRY)) == {
        "C8": Verdict.DOUBT
    }
    findings = check_certificates(reissued, trust, AFTER_ROOT_EXPIRY)
    assert failed_checks(findings) == dict.fromkeys(stops, Verdict.STOP)


@pytest.mark.parametrize("has_hsm1_root", [False, True])
def test_hsm2m_root_is_found_among_other_roots(tmp_path, has_hsm1_root):
    other = real_certificates().manufacturer_root if has_hsm1_root else None
    write_certificates(tmp_path, hsm_certificates().with_root(RootOwner.MANUFACTURER, other))
    (tmp_path / HSM2M_ROOT_NAME).write_bytes(hsm_certificates().manufacturer_root)
    (tmp_path / HSM2M_ROOT_NAME.replace("rsa", "ecc")).write_bytes(hsm_certificates().aws_root)
    assert read_folder(tmp_path).manufacturer_root == hsm_certificates().manufacturer_root


@pytest.mark.parametrize("cluster", [real_certificates, hsm_certificates])
def test_hsm2m_root_does_not_displace_the_clusters_own_root(tmp_path, cluster):
    (write_certificates(tmp_path, cluster()) / HSM2M_ROOT_NAME).write_bytes(
        hsm_certificates().aws_root
    )
    assert read_folder(tmp_path).manufacturer_root == cluster().manufacturer_root
