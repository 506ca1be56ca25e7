# SPDX-License-Identifier: Apache-2.0
"""Tests for ``cluster setup`` on a connection that reached a test cluster before."""

from dataclasses import replace

import pytest

from approver_gui.features.setup.cluster.aws_answers import no_cluster, no_credentials
from approver_gui.flows.cluster.cluster_identity import KnownClusters
from approver_gui.flows.cluster.embedded_cluster import EmbeddedPlane
from approver_gui.hsm.requests import CreateUser, DescribeHsms
from tests.cli.setup_site import InProcessSite, now
from tests.flows.cluster_harness import alter_response
from tests.hsm.embedded.owned import owned_cluster

pytestmark = pytest.mark.linux_only("coordinators need Linux")

TEST = "cluster-testtest234"
LIVE = "cluster-livelive234"
MISTYPED = "cluster-testtset234"
PLAN = """\
version = 1
users = [{{name = "user1", role = "crypto-user"}}, {{name = "{user}", role = "crypto-user"}}]
authority = {{certificate = "{id}.customerCA.crt", signed = "signed.crt"}}
host = {{skip = true}}
quorum = {{declined = "The cluster has only one admin"}}
key = {{owner = "user1", label = "k", share_with = ["{user}"], manage = 2, use = 2}}
[cluster]
plane = "aws"
region = "eu-central-1"
id = "{id}"
connect = "local: tool=/bin/true"
"""


class TwoClusters(InProcessSite):
    """A host that reaches either cluster. It is also their control plane."""

    def __init__(self, folder, first_id: str = TEST) -> None:
        super().__init__(folder)
        owned_cluster(folder / TEST)
        owned_cluster(folder / LIVE)
        self.aws = lambda _choice: self
        self.book = KnownClusters(self.places.clusters_file)
        self.reach(TEST, "AB")
        self.plan.write_text(PLAN.format(id=first_id, user="user2"))
        ended = self.run("--wait", 0)
        assert self.changes, ended.out + ended.err
        self.plan.write_text(PLAN.format(id=LIVE, user="user3"))
        self.asked.clear()

    def describe(self, cluster_id):
        if cluster_id not in (TEST, LIVE):
            raise no_cluster(cluster_id)
        (described,) = EmbeddedPlane(self.folder / cluster_id, now).clusters()
        return replace(described, cluster_id=cluster_id, state="ACTIVE")

    def reach(self, cluster_id: str, serials: str) -> None:
        self.state = self.folder / cluster_id
        self.faults[DescribeHsms] = alter_response(
            lambda hsms: tuple(replace(hsms[0], serial_number=it) for it in serials)
        )

    @property
    def changes(self) -> list[object]:
        return [it for it in self.asked if isinstance(it, CreateUser)]


@pytest.mark.long
@pytest.mark.parametrize(
    ("earlier_id", "serials"), [(TEST, "CD"), ("", "CD"), (TEST, "AC"), (TEST, "A")]
)
def test_set_up_continues_once_the_other_cluster_is_confirmed(tmp_path, earlier_id, serials):
    site = TwoClusters(tmp_path)
    earlier = site.book.update(TEST, lambda it: replace(it, cluster_id=earlier_id))
    site.reach(LIVE, serials)
    ended = site.run("--other-cluster", "--dry-run")
    assert "was expected" in ended.out + ended.err
    ended = site.run("--wait", 0)
    assert "--other-cluster" in ended.out + ended.err
    assert site.book.all() == (earlier,)
    assert not site.changes

    for options in ["--other-cluster"], ["--other-cluster"], []:
        ended = site.run("--wait", 0, *options)
        assert "Signed files from user1" in ended.out + ended.err
    live, test = site.book.all()
    assert live.cluster_id == LIVE
    assert test == replace(earlier, connections=())


@pytest.mark.long
@pytest.mark.parametrize("serials", ["AB", "AC"])
def test_set_up_changes_nothing_while_the_host_reaches_the_test_cluster(tmp_path, serials):
    site = TwoClusters(tmp_path)
    site.reach(TEST, serials)
    known = site.book.all()
    for options in [], ["--other-cluster"], ["--new-hsms"]:
        ended = site.run("--wait", 0, *options)
        assert "configure-cli -a" in ended.out + ended.err
    assert not site.changes
    assert site.book.all() == known


@pytest.mark.long
def test_new_connection_to_the_test_cluster_changes_nothing(tmp_path):
    site = TwoClusters(tmp_path)
    known = site.book.update(TEST, lambda it: replace(it, connections=()))
    ended = site.run("--wait", 0)
    assert not site.changes
    assert site.book.all() == (known,)
    assert "configure-cli -a" in ended.out
    assert "security group" not in ended.err

    site.reach(LIVE, "AC")
    site.run("--wait", 0)
    assert site.changes


def test_needless_option_is_explained_for_a_cluster_first_identified_without_its_id(tmp_path):
    site = TwoClusters(tmp_path)
    site.book.update(TEST, lambda it: replace(it, cluster_id=""))
    site.plan.write_text(PLAN.format(id=TEST, user="user2"))
    assert "omit --other-cluster" in site.run("--wait", 0, "--other-cluster").out
    assert "Signed files from user1" in site.run("--wait", 0).out


@pytest.mark.long
@pytest.mark.parametrize("serials", ["AB", "AC"], ids=["corrected ID", "restored"])
def test_refusal_names_the_way_out_if_the_host_is_right(tmp_path, serials):
    site = TwoClusters(tmp_path)
    site.reach(TEST, serials)
    assert f"cluster={LIVE}" in site.run("--wait", 0).out
    site.plan.write_text(
        site.plan.read_text().replace("/bin/true", f"/bin/true cluster={LIVE}")
    )
    assert "Signed files from user1" in site.run("--wait", 0).out


@pytest.mark.long
@pytest.mark.parametrize(
    ("first_id", "is_new_connection"),
    [(MISTYPED, False), (MISTYPED, True), (TEST[:-1], False)],
)
def test_set_up_continues_after_a_typo_in_the_id_is_corrected(
    tmp_path, first_id, is_new_connection
):
    site = TwoClusters(tmp_path, first_id)
    (known,) = site.book.all()
    if is_new_connection:
        site.book.update(known.id, lambda it: replace(it, connections=()))
    site.plan.write_text(PLAN.format(id=TEST, user="user2"))
    assert "Signed files from user1" in site.run("--wait", 0).out
    assert [(it.id, it.cluster_id) for it in site.book.all()] == [(known.id, TEST)]


@pytest.mark.long
@pytest.mark.parametrize(
    ("first_id", "next_id", "plane", "serials"),
    [
        pytest.param(MISTYPED, LIVE, "aws", "AB", id="another cluster's plan"),
        pytest.param(MISTYPED, TEST, "aws", "CD", id="other HSMs"),
        pytest.param(TEST, MISTYPED, "aws", "AB", id="new typo"),
        pytest.param("cluster-2", "cluster-3", "by-hand", "AB", id="invented IDs"),
    ],
)
def test_changed_id_that_is_no_correction_changes_nothing(
    tmp_path, first_id, next_id, plane, serials
):
    site = TwoClusters(tmp_path, first_id)
    known = site.book.all()
    site.reach(TEST, serials)
    plan = PLAN.format(id=next_id, user="user3")
    if plane == "by-hand":
        plan = plan.replace('"aws"', '"by-hand"\npapers = "papers"')
    site.plan.write_text(plan)
    site.run("--wait", 0)
    assert "other_cluster_answered" in site.event_names()
    assert not site.changes
    assert site.book.all() == known


@pytest.mark.long
def test_similar_id_is_no_correction_if_the_user_means_another_cluster(tmp_path):
    site = TwoClusters(tmp_path, MISTYPED)
    known = site.book.all()
    site.plan.write_text(PLAN.format(id=TEST, user="user3"))
    site.run("--wait", 0, "--other-cluster")
    assert not site.changes
    assert site.book.all() == known


@pytest.mark.long
def test_typo_in_the_id_can_be_corrected_without_aws_credentials(tmp_path):
    def describe(_cluster_id):
        raise no_credentials("NoCredentialsError")

    site = TwoClusters(tmp_path, MISTYPED)
    site.describe = describe
    site.plan.write_text(PLAN.format(id=TEST, user="user2"))
    assert "Signed files from user1" in site.run("--wait", 0).out
