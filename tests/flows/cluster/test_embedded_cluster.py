# SPDX-License-Identifier: Apache-2.0
"""Tests that the embedded control plane behaves like the AWS one."""

import pytest

from approver_gui.cluster.port import (
    BEFORE,
    AwsClusterState,
    CertificateRole,
    NewCluster,
    RootOwner,
)
from approver_gui.cluster.port import ControlPlaneRefusal as No
from approver_gui.errors import HsmRefusedError, HsmUnreachableError
from approver_gui.features.setup.cluster.certificates import TrustedRoots, fingerprint
from approver_gui.features.setup.cluster.chains import (
    check_certificates,
    check_signed_certificate,
)
from approver_gui.flows.cluster.embedded_cluster import ID_OF_BEFORE, ZONE, EmbeddedPlane
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.rules import new_cluster
from approver_gui.hsm.embedded.state import Session
from approver_gui.hsm.embedded.store import create
from approver_gui.hsm.requests import Activate
from approver_gui.keys.simulated_keys import ClusterKeys
from approver_gui.signing.checks import Verdict
from approver_gui.signing.key_file import Secret
from tests.features.setup.cluster.described import certificates_of
from tests.hsm.embedded.owned import fast_certificates, issuer, signed
from tests.keys.stand_ins import FAST_ARGON2, Clock

NEW_CLUSTER = NewCluster("hsm2m.medium", ("subnet-1",))


@pytest.fixture
def path(tmp_path):
    return tmp_path / "a.cluster"


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def plane(path, clock):
    return EmbeddedPlane(path, clock, fast_certificates)


@pytest.fixture
def cluster_id(plane):
    cluster = plane.create(NEW_CLUSTER)
    plane.create_hsm(cluster.cluster_id, cluster.zones[0])
    return cluster.cluster_id


def no(action, *args) -> str:
    """Return the error code with which the action is refused."""
    with pytest.raises(HsmRefusedError) as refused:
        action(*args)
    return refused.value.code


def test_new_cluster_has_no_hsm_and_no_csr(plane, clock):
    assert plane.clusters() == ()

    cluster = plane.create(NEW_CLUSTER)

    assert cluster.state == AwsClusterState.UNINITIALIZED
    assert not cluster.is_initialised
    assert (cluster.hsms, cluster.certificates) == ((), {})
    assert (cluster.created_at, cluster.zones) == (clock.now, (ZONE,))
    assert plane.clusters() == (cluster,)
    assert plane.describe(cluster.cluster_id) == cluster


def test_first_hsm_provides_certificates_that_verify(plane, cluster_id, clock):
    description = plane.describe(cluster_id)
    roots = plane.roots(cluster_id)
    certificates = certificates_of(
        description.certificates, roots[RootOwner.AWS], roots[RootOwner.MANUFACTURER]
    )
    trust = TrustedRoots({root: fingerprint(pem) for root, pem in roots.items()})

    assert description.state == AwsClusterState.UNINITIALIZED
    assert tuple(description.certificates) == BEFORE
    letters = cluster_id.removeprefix("cluster-embedded-").upper()
    (hsm,) = description.hsms
    assert (hsm.hsm_id, hsm.state) == (f"EMBEDDED-{letters}-0001", "ACTIVE")
    assert {
        finding.verdict for finding in check_certificates(certificates, trust, clock.now)
    } == {Verdict.GOOD}


def test_initialise_rejects_wrong_certificate_and_publishes_correct_one(
    plane, cluster_id, path, clock
):
    csr = plane.describe(cluster_id).certificates[CertificateRole.CSR]
    with pytest.raises(HsmRefusedError) as refused:
        plane.initialise(cluster_id, signed(csr, carries="stranger"), issuer())
    assert refused.value.code == No.WRONG_STATE
    assert "does not contain the public key" in refused.value.sentence
    assert not plane.describe(cluster_id).is_initialised

    plane.initialise(cluster_id, signed(csr), issuer())

    description = plane.describe(cluster_id)
    assert description.state == AwsClusterState.INITIALIZED
    assert description.is_initialised
    both = {CertificateRole.HSM, CertificateRole.AWS_HARDWARE}
    assert set(description.certificates) == both | {CertificateRole.CLUSTER}
    assert no(plane.initialise, cluster_id, signed(csr), issuer()) == No.WRONG_STATE
    judged = check_signed_certificate(
        csr, description.certificates[CertificateRole.CLUSTER], issuer(), clock.now
    )
    assert {finding.verdict for finding in judged} == {Verdict.GOOD}
    with Cluster.open(path, safe=ClusterKeys(FAST_ARGON2)) as cluster:
        cluster.ask(Session(), Activate(Secret("a password 1")))

    assert plane.describe(cluster_id).state == AwsClusterState.ACTIVE


def test_legacy_cluster_file_is_treated_as_initialised_without_certificates(path, plane):
    create(path, new_cluster(["EMBEDDED-0001"]))

    (description,) = plane.clusters()

    assert (description.cluster_id, description.state) == (
        ID_OF_BEFORE,
        AwsClusterState.INITIALIZED,
    )
    assert (description.certificates, description.created_at) == ({}, None)
    assert plane.roots(ID_OF_BEFORE) == {}
    assert plane.describe(ID_OF_BEFORE) == description


def test_second_cluster_in_same_file_is_refused(plane, cluster_id, path):
    before = path.read_bytes()

    assert no(plane.create, NEW_CLUSTER) == No.LIMIT
    assert path.read_bytes() == before
    assert [cluster.cluster_id for cluster in plane.clusters()] == [cluster_id]


@pytest.mark.parametrize("is_there", [True, False])
def test_unknown_cluster_id_is_not_found(plane, cluster_id, path, clock, is_there):
    if not is_there:
        plane = EmbeddedPlane(path.with_name("none"), clock, fast_certificates)
        assert no(plane.describe, cluster_id) == No.NOT_FOUND
    else:
        cluster_id = "cluster-embedded-otherone"
    for action, args in (
        (plane.describe, ()),
        (plane.roots, ()),
        (plane.create_hsm, (ZONE,)),
        (plane.initialise, (b"", b"")),
        (plane.delete_hsm, ("EMBEDDED-0001",)),
        (plane.delete_cluster, ()),
    ):
        assert no(action, cluster_id, *args) == No.NOT_FOUND


def test_hsms_can_be_added_and_must_be_deleted_before_cluster(plane, cluster_id, path):
    (first,) = (hsm.hsm_id for hsm in plane.describe(cluster_id).hsms)
    second = plane.create_hsm(cluster_id, ZONE).hsm_id
    assert second == first.replace("0001", "0002")
    plane.delete_hsm(cluster_id, first)
    assert [hsm.hsm_id for hsm in plane.describe(cluster_id).hsms] == [second]
    assert no(plane.delete_hsm, cluster_id, first) == No.WRONG_STATE
    assert no(plane.delete_cluster, cluster_id) == No.WRONG_STATE

    plane.delete_hsm(cluster_id, second)
    plane.delete_cluster(cluster_id)

    assert plane.clusters() == ()
    assert not path.exists()
    assert plane.create(NEW_CLUSTER).cluster_id != cluster_id


def test_invalid_file_or_missing_folder_makes_control_plane_unreachable(plane, path, clock):
    path.write_bytes(b"something else")

    for action in (plane.clusters, lambda: plane.describe("cluster-embedded-abcdefgh")):
        with pytest.raises(HsmUnreachableError):
            action()
    assert path.read_bytes() == b"something else"
    plane = EmbeddedPlane(path.parent / "missing" / "a.cluster", clock, fast_certificates)
    with pytest.raises(HsmUnreachableError, match="Cannot create the file"):
        plane.create(NEW_CLUSTER)
