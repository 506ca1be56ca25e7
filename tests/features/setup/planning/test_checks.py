# SPDX-License-Identifier: Apache-2.0
"""The read-only checks of a draft plan."""

from contextlib import closing
from dataclasses import replace

import pytest

from approver_gui.cluster.port import CertificateRole, RootOwner
from approver_gui.features.setup.cluster.certificates import fingerprint
from approver_gui.features.setup.plan import HostConfig, TrustedRootConfig
from approver_gui.features.setup.planning.checks import check_inputs, check_plan, list_clusters
from approver_gui.features.setup.planning.draft import ClusterLocation
from approver_gui.signing.checks import Verdict
from tests.features.setup.cluster.aws_stand_in import (
    CLUSTER,
    a_cluster,
    answer,
    denial,
    plane_at,
    stand_in,
)
from tests.features.setup.cluster.published_certificates import (
    AFTER_ROOT_EXPIRY,
    AWS_ROOT_FILE,
    with_fake_aws_root,
)
from tests.features.setup.harness import SetupHarness
from tests.features.setup.plans import a_draft, an_aws_draft, dependencies_of


@pytest.fixture
def harness(tmp_path):
    with closing(SetupHarness(tmp_path)) as opened:
        yield opened


@pytest.fixture
def aws():
    with stand_in() as server:
        server.will(answer({"Clusters": [a_cluster()]}))
        yield server
        assert set(server.actions) <= {"DescribeClusters"}


@pytest.fixture
def dependencies(harness, aws):
    return dependencies_of(harness, lambda _choice: plane_at(aws.url))


@pytest.fixture
def draft(harness, tmp_path):
    """Return a draft with both root files and a cloudhsm-cli that records being run."""
    tool = tmp_path / "cloudhsm/bin/cloudhsm-cli"
    tool.parent.mkdir(parents=True)
    (tmp_path / "cloudhsm/etc").mkdir()
    tool.write_text(f"#!/bin/sh\ntouch '{tmp_path}/ran'\n")
    tool.chmod(0o700)
    draft = an_aws_draft(tmp_path, tool=str(tool), host=HostConfig(prefix=(str(tool),)))
    for root, pem in harness.plane.roots(harness.cluster_id).items():
        (tmp_path / root.value).write_bytes(pem)
        draft = draft.with_root_file(root, tmp_path / root.value)
    return draft


def verdicts(draft, dependencies):
    return [check.verdict.value for check in check_plan(draft, dependencies)]


def test_checks_pass_without_changing_files_or_running_the_plans_commands(
    draft, dependencies, tmp_path
):
    before = sorted(tmp_path.rglob("*"))
    assert verdicts(draft, dependencies) == ["good"] * 4
    assert [cluster.cluster_id for cluster in list_clusters(draft, dependencies)] == [CLUSTER]
    assert sorted(tmp_path.rglob("*")) == before


def test_nothing_is_checked_for_a_rehearsal_or_without_a_region(
    draft, dependencies, aws, tmp_path
):
    assert check_plan(a_draft(tmp_path), dependencies) == ()
    assert check_plan(replace(draft, region=""), dependencies) == ()
    manual = replace(draft, where=ClusterLocation.WITHOUT_AWS, cluster_id=CLUSTER, roots=())
    assert (verdicts(manual, dependencies), aws.actions) == (["good"] * 3, [])
    assert (
        check_inputs(replace(draft, label="x")) == check_inputs(draft) != check_inputs(manual)
    )


@pytest.mark.parametrize(
    "reply",
    [
        denial("CloudHsmAccessDeniedException"),
        answer({"Clusters": []}),
        answer({"Clusters": [a_cluster(State="DELETED")]}),
    ],
)
def test_unusable_cluster_is_a_problem(draft, dependencies, aws, reply):
    aws.will(reply)
    assert (
        verdicts(
            replace(draft, where=ClusterLocation.EXISTING, cluster_id=CLUSTER), dependencies
        )[0]
        == "stop"
    )


def test_roots_are_not_needed_for_an_initialised_cluster(draft, dependencies, aws):
    aws.will(answer({"Clusters": [a_cluster(State="ACTIVE")]}))
    existing = replace(draft, where=ClusterLocation.EXISTING, cluster_id=CLUSTER, roots=())
    assert verdicts(existing, dependencies) == ["good", "good"]


def test_host_without_cloudhsm_cli_or_with_another_cluster_is_a_warning(
    draft, dependencies, tmp_path
):
    assert verdicts(replace(draft, tool=str(tmp_path / "missing")), dependencies)[1] == "doubt"
    (tmp_path / "cloudhsm/etc/customerCA.crt").write_text("another cluster's certificate")
    host = check_plan(draft, dependencies)[1]
    assert (host.verdict, "replaces it" in str(host.text)) == (Verdict.DOUBT, True)


def test_root_file_must_be_a_root_with_the_planned_fingerprint(
    draft, dependencies, harness, tmp_path
):
    def verdict(file, digest=None):
        roots = (TrustedRootConfig(RootOwner.AWS, file and tmp_path / file, digest),)
        return verdicts(replace(draft, roots=roots), dependencies)[2]

    certificates = harness.plane.describe(harness.cluster_id).certificates
    (tmp_path / "hsm").write_bytes(certificates[CertificateRole.HSM])
    (tmp_path / "text").write_text("not a certificate")
    digest = fingerprint((tmp_path / "aws").read_bytes())
    assert (verdict("aws", digest), verdict(None)) == ("good", "doubt")
    assert {verdict(file) for file in ("missing", "hsm", "text")} == {"stop"}
    assert verdict("manufacturer", digest) == "stop"


def test_expired_aws_root_is_a_warning_and_another_key_is_a_stop(draft, dependencies, tmp_path):
    (other := tmp_path / "other").write_bytes(with_fake_aws_root().aws_root)
    later = replace(dependencies, clock=lambda: AFTER_ROOT_EXPIRY)
    for file, expected in ((AWS_ROOT_FILE, "doubt"), (other, "stop")):
        roots = (TrustedRootConfig(RootOwner.AWS, file),)
        assert verdicts(replace(draft, roots=roots), later)[2] == expected
