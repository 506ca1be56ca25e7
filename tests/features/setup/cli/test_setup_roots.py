# SPDX-License-Identifier: Apache-2.0
"""Tests for the root certificates in ``cluster setup``, after AWS's root has expired."""

import pytest

from tests.cli.setup_site import Site
from tests.features.setup.cluster.certificate_builders import (
    DAY,
    hsm_certificates,
    trust_in,
    write_certificates,
)
from tests.features.setup.cluster.published_certificates import (
    AFTER_ROOT_EXPIRY,
    HSM2M_ROOT_NAME,
    with_fake_aws_root,
)

pytestmark = pytest.mark.long

CLUSTER_ID = "cluster-abcdefghijk"


@pytest.mark.parametrize(
    ("certificates", "expected"),
    [
        (hsm_certificates, "initialize-cluster"),
        (
            lambda: hsm_certificates(aws_root={"ends": AFTER_ROOT_EXPIRY - 5 * DAY}),
            "expired on 2027-04-26",
        ),
        (with_fake_aws_root, "is forged or has been replaced"),
    ],
)
def test_setup_asks_for_the_hsm2m_root_and_judges_the_aws_root(
    tmp_path, certificates, expected
):
    site, files = Site(tmp_path), certificates()
    site.clock = lambda: AFTER_ROOT_EXPIRY
    folder = write_certificates(tmp_path / "papers", files, CLUSTER_ID)
    (folder / "liquid_security_certificate.crt").unlink()
    roots = "".join(
        f'[[roots]]\nroot = "{root.value}"\nfingerprint = "{digest.hex()}"\n'
        for root, digest in trust_in(files).own.items()
    )
    site.write_plan(more=roots, has_roots=False)
    site.edit_plan(
        (
            'plane = "embedded"\n',
            f'plane = "by-hand"\nid = "{CLUSTER_ID}"\npapers = "papers"\n',
        ),
        ("embedded:bare.cluster", "local:tool=/nowhere/cloudhsm-cli"),
    )
    ended = site.run()
    assert f"Missing: {HSM2M_ROOT_NAME}." in " ".join((ended.out + ended.err).split())

    (folder / HSM2M_ROOT_NAME).write_bytes(files.manufacturer_root)
    ended = site.run()
    assert expected in " ".join((ended.out + ended.err).split())
