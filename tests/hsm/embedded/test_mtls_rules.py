# SPDX-License-Identifier: Apache-2.0
"""Tests for the embedded cluster's mTLS commands, in memory and through its console."""

from contextlib import closing
from dataclasses import replace

import pytest

from approver_gui.errors import HsmUnreachableError
from approver_gui.hsm import requests as r
from approver_gui.hsm.embedded import error_messages as messages
from approver_gui.hsm.embedded.mtls_rules import DISCONNECTED
from approver_gui.hsm.embedded.store import Store
from approver_gui.hsm.types import MAX_TRUST_ANCHOR_BYTES, MtlsLevel, Service
from tests.features.setup.cluster.certificate_builders import Ca, certificates, signed_by
from tests.hsm.embedded.stage import Stage
from tests.hsm.embedded_child import ChildCluster
from tests.hsm.harness import activated, as_admin

CAS = [Ca(name, "P-256") for name in ("First CA", "Second CA", "Third CA")]
FIRST, SECOND, THIRD = (r.RegisterTrustAnchor(certificates([ca])[0]) for ca in CAS)
ENFORCE = r.SetMtlsEnforcement(MtlsLevel.CLUSTER)


def as_hsm2m(state):
    return replace(state, quorum_values={**state.quorum_values, "cluster": 1})


@pytest.fixture
def cluster() -> Stage:
    cluster = Stage()
    cluster.state = as_hsm2m(cluster.state)
    return cluster


def test_hsm1_has_no_mtls():
    assert Stage().admin.refusal(FIRST) == messages.NO_MTLS


def test_trust_anchors_are_limited_in_number_and_size(cluster):
    admin = cluster.admin
    too_long = FIRST.certificate.ljust(MAX_TRUST_ANCHOR_BYTES + 1)
    assert admin.refusal(r.RegisterTrustAnchor(too_long)) == messages.ANCHOR_TOO_LONG
    assert admin.refusal(r.RegisterTrustAnchor(b"text")) == messages.BAD_ANCHOR
    assert cluster.user("user1").refusal(FIRST) == messages.WRONG_ROLE
    assert admin.ask(r.RegisterTrustAnchor(too_long[:-1])).reference == "0x01"
    assert admin.ask(SECOND).reference == "0x02"
    assert admin.refusal(FIRST) == messages.ANCHOR_EXISTS
    assert admin.refusal(THIRD) == messages.NO_ROOM_FOR_ANCHORS
    admin.ask(r.DeregisterTrustAnchor(1))
    assert admin.refusal(r.DeregisterTrustAnchor(1)) == messages.NO_ANCHOR
    assert admin.ask(THIRD).reference == "0x01"


def test_every_mtls_change_needs_approvals_for_the_cluster_service(cluster):
    cluster.client_certificate = signed_by(CAS[0])
    cluster.admin.ask(r.SetQuorumValue(Service.CLUSTER, 2))
    for request in (FIRST, ENFORCE, r.DeregisterTrustAnchor(1)):
        assert cluster.admin.refusal(request) == messages.APPROVAL_NEEDED
        cluster.admin.ask(replace(request, approval=cluster.both(Service.CLUSTER)))
    assert cluster.admin.refusal(r.ListUsers()) == DISCONNECTED


def test_enforcing_mtls_needs_the_default_admin_and_a_trusted_client_certificate(cluster):
    cluster.admin.ask(FIRST)
    cluster.client_certificate = signed_by(CAS[1])
    assert cluster.admin.refusal(ENFORCE) == messages.NOT_MTLS
    cluster.client_certificate = signed_by(CAS[0])
    assert cluster.user("officer1").refusal(ENFORCE) == messages.NOT_DEFAULT_ADMIN


def test_registering_again_repairs_an_inconsistent_anchor(cluster):
    cluster.lose_hsm()
    assert cluster.admin.ask(FIRST).coverage == "inconsistent"
    cluster.clear_faults()
    assert cluster.admin.ask(FIRST).coverage == "full"


@pytest.mark.long
def test_console_rejects_clients_without_a_certificate_once_mtls_is_enforced(tmp_path):
    path, client = tmp_path / "cluster.db", tmp_path / "cluster.db.client.crt"
    with closing(ChildCluster(path)) as cluster:
        activated(cluster)
        with closing(Store(path)) as store, store.turn() as transaction:
            transaction.state = as_hsm2m(transaction.state)
        admin = as_admin(cluster)
        anchor = admin.ask(FIRST)
        admin.ask(SECOND)
        admin.ask(r.DeregisterTrustAnchor(2))
        client.write_bytes(signed_by(CAS[0]))
        admin.ask(ENFORCE)
        session = cluster.session()
        assert session.ask(r.ListTrustAnchors()) == (anchor,)
        assert session.ask(r.GetMtlsEnforcement()) == "cluster"
        client.unlink()
        with pytest.raises(HsmUnreachableError, match=DISCONNECTED):
            session.ask(r.ListUsers())
