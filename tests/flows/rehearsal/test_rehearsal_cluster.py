# SPDX-License-Identifier: Apache-2.0
"""Tests for preparing the rehearsal cluster and for the refusals it demonstrates."""

import pytest

from approver_gui.cluster.port import RootOwner
from approver_gui.errors import HsmRefusedError, RefusedError
from approver_gui.features.setup.cluster.certificates import ROOT_FILE_NAMES
from approver_gui.flows.rehearsal import rehearsal_cluster
from approver_gui.flows.rehearsal.rehearsal_cluster import RehearsalCluster, easy_secret
from approver_gui.hsm import requests
from approver_gui.hsm.refusals import Refusal
from approver_gui.hsm.types import KeyFilter, Role, Service
from approver_gui.keys.simulated_keys import ClusterKeys
from tests.flows.cluster_harness import password_of
from tests.flows.rehearsal.signers import registration_signer
from tests.hsm.approvers import approved, key_of
from tests.hsm.embedded.memory import MemoryCluster
from tests.keys.stand_ins import FAST_ARGON2

OWNER = rehearsal_cluster.USERS[0]
PAYLOAD = b"what is signed"


@pytest.fixture
def cluster():
    return MemoryCluster(ClusterKeys(FAST_ARGON2))


@pytest.fixture
def ready(cluster):
    """Return a cluster with users, registered keys and a key pair, and its private key."""
    rehearsal_cluster.activate(cluster.session, password_of("admin"))
    passwords = {name: password_of(name) for name in rehearsal_cluster.USERS}
    rehearsal_cluster.create_users(cluster.session, password_of("admin"), passwords)
    for name in rehearsal_cluster.USERS:
        rehearsal_cluster.register(
            cluster.session, name, password_of(name), registration_signer(name)
        )
    return cluster, rehearsal_cluster.make_key(cluster.session, password_of(OWNER)).private


def log_in(cluster: MemoryCluster, name: str = OWNER):
    hsm = cluster.session()
    hsm.ask(requests.LogIn(name, Role.CRYPTO_USER, password_of(name)))
    return hsm


def sign_alone(cluster: MemoryCluster, reference: str) -> str:
    return rehearsal_cluster.sign_without_approvals(
        cluster.session, password_of(OWNER), reference, PAYLOAD
    )


def test_three_registered_users_share_key_that_needs_two_approvals(ready):
    cluster, key = ready
    users = {user.username: user.quorum for user in cluster.session().ask(requests.ListUsers())}
    assert [name for name, quorum in users.items() if quorum] == list(rehearsal_cluster.USERS)
    assert (key.owners, key.shared_with) == ((OWNER,), rehearsal_cluster.USERS[1:])
    assert key.use_quorum == key.manage_quorum == rehearsal_cluster.NEEDED
    assert sign_alone(cluster, key.reference) == "Quorum Failed"
    free = log_in(cluster).ask(requests.GenerateKeyPair("free", "free", rsa_bits=2048)).private
    with pytest.raises(RefusedError, match="signed without approvals"):
        sign_alone(cluster, free.reference)
    with pytest.raises(HsmRefusedError) as refused:  # other refusals are not mistaken for it
        sign_alone(cluster, "0x9999")
    assert refused.value.code != Refusal.QUORUM_FAILED


@pytest.mark.long
def test_token_reuse_step_fails_unless_the_cluster_refuses_the_used_token(ready):
    cluster, key = ready
    hsm, where = log_in(cluster), KeyFilter(reference=key.reference)
    token = hsm.ask(requests.GenerateToken(Service.KEY_USAGE, where))
    merged = approved(token, *rehearsal_cluster.USERS[1:])
    with pytest.raises(RefusedError, match="A used token was accepted again"):
        rehearsal_cluster.second_use(hsm, key.reference, PAYLOAD, merged)
    refusal_text = rehearsal_cluster.second_use(hsm, key.reference, PAYLOAD, merged)
    assert refusal_text == "Invalid username-signature pair for quorum authorization"
    with pytest.raises(RefusedError, match="This is not a registration token"):
        rehearsal_cluster.signed_by(key_of(OWNER).sign, token)


def test_generated_rehearsal_secrets_are_unique_and_ascii():
    secrets = {easy_secret().reveal() for _ in range(50)}
    assert len(secrets) == 50
    assert all(len(text) == 19 and text.isascii() for text in secrets)


@pytest.mark.long
def test_verification_fails_with_root_of_another_cluster(tmp_path):
    ground = RehearsalCluster(tmp_path, cost=FAST_ARGON2)
    ground.read_certificates()
    other = tmp_path / "other"
    other.mkdir()
    root = ground.setup.folder / ROOT_FILE_NAMES[RootOwner.AWS]
    strange = RehearsalCluster(other, cost=FAST_ARGON2)
    strange.read_certificates()
    ground.setup.take_root(RootOwner.AWS, strange.setup.folder / root.name)
    with pytest.raises(RefusedError):
        ground.verify()
