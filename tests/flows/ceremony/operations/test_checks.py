# SPDX-License-Identifier: Apache-2.0
"""Tests for operation preconditions and required approvals."""

from contextlib import nullcontext
from dataclasses import replace

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.model import LoggedIn
from approver_gui.flows.ceremony.operations.admin import SetQuorum
from approver_gui.flows.ceremony.operations.checks import (
    approvals_needed,
    cautions,
    require_allowed,
)
from approver_gui.flows.ceremony.operations.kinds import (
    ChangeKeyAttribute,
    GenerateKeyOperation,
    NewKeyConfig,
    ShareKeyWith,
    SignPayload,
    UnshareKeyFrom,
)
from approver_gui.flows.cluster.cluster_state import ClusterState, roster_with_cluster
from approver_gui.hsm.types import Role, Service
from approver_gui.keys.algorithms import KeyKind
from approver_gui.keys.team.roster import Roster
from approver_gui.tokens.voters import Policy
from tests.flows.ceremony.cluster_states import (
    CRYPTO_USER,
    LOST_KEY,
    RELEASE_KEY,
    SIGN_OPERATION,
    a_cluster_state,
    a_password_change,
    a_user,
    a_user_creation,
    a_user_deletion,
    with_same_mfa_key,
)
from tests.flows.cluster_harness import a_key, a_roster, a_user_ref, ecdsa
from tests.keys.stand_ins import Clock

ADMIN, CUSTODIAN = a_user_ref("admin"), a_user_ref("user1")


@pytest.mark.parametrize(
    ("operation", "who", "how_many"),
    [
        (SIGN_OPERATION, CUSTODIAN, 2),
        (ShareKeyWith(RELEASE_KEY, "user4"), CUSTODIAN, 3),
        (UnshareKeyFrom(RELEASE_KEY, "user3"), CUSTODIAN, 3),
        (ChangeKeyAttribute(RELEASE_KEY, "label", "x"), CUSTODIAN, 3),
        (a_user_creation("user4"), ADMIN, 2),
        (a_user_deletion("user3", CRYPTO_USER), ADMIN, 2),
        (SetQuorum(Service.USER, 3), ADMIN, 3),
        (a_password_change("USER1"), CUSTODIAN, 0),  # own password
        (a_password_change("USER1"), ADMIN, 2),
        (a_password_change("user1", Role.ADMIN), CUSTODIAN, 2),  # same name, different role
    ],
)
def test_required_approvals_depend_on_key_and_service(operation, who, how_many):
    assert approvals_needed(operation, a_cluster_state(user=2, quorum=3), who) == how_many


def test_no_approvals_are_needed_for_a_quorum_of_one_and_an_unknown_quorum_is_refused():
    assert approvals_needed(a_user_creation("user4"), a_cluster_state(), ADMIN) == 0
    cluster_state = ClusterState(Clock()(), keys=())
    with pytest.raises(RefusedError, match="no quorum value for the quorum service"):
        approvals_needed(SetQuorum(Service.USER, 2), cluster_state, ADMIN)


TWO, THREE = a_cluster_state(2, user=2, quorum=2), a_cluster_state(3, user=2, quorum=2)
LOCKED = "lock out all admins"
REFUSED = [
    (SIGN_OPERATION, ADMIN, a_cluster_state(), "A different role is required"),
    *(
        (operation, CUSTODIAN, a_cluster_state(), "A different role is required")
        for operation in (
            a_user_deletion("user3", CRYPTO_USER),
            SetQuorum(Service.USER, 2),
            a_password_change("user2"),
        )
    ),
    *(
        (operation, CUSTODIAN, a_cluster_state(), "lost-key")
        for operation in (
            SignPayload(LOST_KEY, ecdsa()),
            ChangeKeyAttribute(LOST_KEY, "label", "x"),
            ShareKeyWith(LOST_KEY, "user2"),
            UnshareKeyFrom(LOST_KEY, "user2"),
        )
    ),
    (ShareKeyWith(RELEASE_KEY, "user9"), CUSTODIAN, a_cluster_state(), "User not found"),
    (ShareKeyWith(RELEASE_KEY, "admin1"), CUSTODIAN, a_cluster_state(), "User not found"),
    (a_user_deletion("user9", CRYPTO_USER), ADMIN, a_cluster_state(), "User not found"),
    (a_password_change("user9"), ADMIN, a_cluster_state(), "User not found"),
    (a_user_creation("user3"), ADMIN, a_cluster_state(), "already exists"),
    # operations that would cause a lockout
    (SetQuorum(Service.USER, 3), ADMIN, TWO, f"{LOCKED}.* 3 approvals would be required,"),
    (SetQuorum(Service.QUORUM, 3), ADMIN, TWO, f"{LOCKED}.* only 2 users could approve"),
    *(
        (
            SetQuorum(Service.QUORUM, 3),
            ADMIN,
            a_cluster_state(2, more=(a_user("x", **third),)),
            LOCKED,
        )
        for third in (
            {"role": "admin", "quorum": ()},
            {"role": "admin", "coverage": "inconsistent"},
            {"role": "crypto-user"},
        )
    ),
    (
        SetQuorum(Service.USER, 3),
        ADMIN,
        a_cluster_state(user=2, quorum=2),
        "user service would require 3",
    ),
    (
        SetQuorum(Service.QUORUM, 2),
        ADMIN,
        a_cluster_state(user=3, quorum=3),
        "quorum service would require only 2",
    ),
    (SetQuorum(Service.CLUSTER, 2), ADMIN, a_cluster_state(), "no service named cluster"),
    (a_user_deletion("admin1"), ADMIN, TWO, "only 1 user could approve"),
    (
        UnshareKeyFrom(RELEASE_KEY, "user3"),
        CUSTODIAN,
        a_cluster_state(),
        "block key use or management.* only 2 users could approve",
    ),
    # with one key for MFA and approvals, a password change can remove the registration
    (
        a_password_change("admin1", Role.ADMIN),
        ADMIN,
        with_same_mfa_key(TWO, "admin1"),
        "only 1 user could approve",
    ),
    (
        a_password_change("ADMIN1", Role.ADMIN),
        ADMIN,
        with_same_mfa_key(TWO, "admin1"),
        "only 1 user could approve",
    ),
]


@pytest.mark.parametrize(("operation", "who", "cluster_state", "message"), REFUSED)
def test_operation_that_is_impossible_or_would_cause_a_lockout_is_refused(
    operation, who, cluster_state, message
):
    with pytest.raises(RefusedError, match=f"(?s){message}"):
        require_allowed(operation, LoggedIn(who, cluster_state, Roster()))


FREE = a_key(use_quorum=0, manage_quorum=0)


@pytest.mark.parametrize(
    ("operation", "who", "cluster_state"),
    [
        (a_password_change("USER1"), CUSTODIAN, TWO),
        (a_user_creation("user4"), ADMIN, TWO),
        (
            a_user_creation("x"),
            ADMIN,
            a_cluster_state(more=(a_user("x", coverage="inconsistent"),)),
        ),  # repaired
        (SetQuorum(Service.QUORUM, 2), ADMIN, TWO),
        (SetQuorum(Service.QUORUM, 3), ADMIN, THREE),
        (a_user_deletion("admin1"), ADMIN, THREE),
        (a_user_deletion("admin0"), ADMIN, a_cluster_state(2)),
        (
            a_user_deletion("idle"),
            ADMIN,
            replace(TWO, users=(*TWO.users, a_user("idle", "admin", quorum=()))),
        ),
        (UnshareKeyFrom(RELEASE_KEY, "user3"), CUSTODIAN, a_cluster_state(keys=(a_key(),))),
        (UnshareKeyFrom(RELEASE_KEY, "user3"), CUSTODIAN, a_cluster_state(keys=(FREE,))),
        (a_password_change("admin1", Role.ADMIN), ADMIN, with_same_mfa_key(THREE, "admin1")),
        (
            a_password_change("admin1", Role.ADMIN),
            ADMIN,
            TWO,
        ),  # the registration is not affected
        (
            a_password_change("admin1", Role.ADMIN),
            ADMIN,
            with_same_mfa_key(a_cluster_state(2), "admin1"),
        ),
    ],
)
def test_harmless_operation_is_allowed(operation, who, cluster_state):
    require_allowed(operation, LoggedIn(who, cluster_state, Roster()))


@pytest.mark.parametrize(
    ("operation", "cluster_state", "expected"),
    [
        (
            SetQuorum(Service.QUORUM, 2),
            THREE,
            "3 can approve, and 2 approvals are required. Having fewer than 4 approvers"
            " is risky",
        ),
        (a_user_deletion("admin1"), THREE, "2 can approve, and 2 approvals are required"),
        (
            UnshareKeyFrom(RELEASE_KEY, "user3"),
            a_cluster_state(),
            "3 approvals would be required, but only 2 users could approve",
        ),
        (
            a_user_deletion("user3", CRYPTO_USER),
            a_cluster_state(keys=()),
            "has not seen the keys",
        ),
        (SetQuorum(Service.QUORUM, 4), a_cluster_state(6, user=2, quorum=2), ""),
        (a_user_deletion("admin1"), a_cluster_state(6, user=2, quorum=2), ""),
        (a_user_deletion("admin1"), a_cluster_state(1), ""),
        (SIGN_OPERATION, THREE, ""),
        (UnshareKeyFrom(RELEASE_KEY, "user3"), a_cluster_state(keys=(FREE,)), ""),
        (a_password_change("user2"), a_cluster_state(keys=(a_key(),)), ""),
    ],
)
def test_caution_is_given_only_with_fewer_than_two_spare_approvers(
    operation, cluster_state, expected
):
    messages = [str(caution) for caution in cautions(operation, cluster_state)]
    assert len(messages) == bool(expected)
    assert expected in "".join(messages)


def test_password_change_caution_counts_remaining_approvers():
    cluster_state = with_same_mfa_key(a_cluster_state(4, user=2, quorum=2), "admin1")
    text = " ".join(map(str, cautions(a_password_change("admin1", Role.ADMIN), cluster_state)))
    assert "can remove the quorum registration" in text
    assert "3 can approve, and 2 approvals are required." in text
    cluster_state = with_same_mfa_key(a_cluster_state(keys=(a_key(),)), "user2")
    text = str(cautions(a_password_change("user2"), cluster_state)[1])
    assert "Key release-key: 2 can approve, and 2 approvals are required." in text


@pytest.mark.parametrize(
    "operation",
    [
        SIGN_OPERATION,
        ShareKeyWith(RELEASE_KEY, "user4"),
        ChangeKeyAttribute(RELEASE_KEY, "label", "new"),
    ],
)
def test_extractable_quorum_key_gets_caution_with_advice(operation):
    for key, expects_caution in (
        (a_key(is_extractable=True), True),
        (a_key(is_extractable=False), False),
        (a_key(is_extractable=None), False),
        (replace(FREE, is_extractable=True), False),
    ):
        text = " ".join(map(str, cautions(operation, a_cluster_state(keys=(key,)))))
        assert ("exported from the HSMs" in text) is expects_caution
        assert ("Generate a new key" in text) is expects_caution


def roster_for(cluster_state: ClusterState):
    return roster_with_cluster(a_roster(), cluster_state)


SEPARATED = Policy(excludes_requester=True)


@pytest.mark.parametrize(
    ("policy", "shared", "values", "message"),
    [
        (Policy(), "user2", (2, 2), ""),
        (SEPARATED, "user2", (2, 2), "2 approvals are required and 1 can approve"),
        (SEPARATED, "user2 user3", (2, 2), ""),
        (SEPARATED, "user2 user4", (2, 2), ""),  # who can still register
        (SEPARATED, "user2 user3", (3, 2), "3 approvals are required and 2 can approve"),
        (SEPARATED, "", (0, 0), ""),
        (Policy(needed=3), "user2", (2, 2), "3 approvals are required and 2 can approve"),
        (Policy(required_persons=frozenset({"Person user3"})), "user2", (2, 2), "Person user3"),
    ],
)
def test_new_key_is_refused_if_its_users_could_never_meet_the_policy(
    policy, shared, values, message
):
    config = NewKeyConfig("user1", "new", KeyKind.RSA_2048, tuple(shared.split()), *values)
    cluster_state = a_cluster_state(0, more=(a_user("user4", quorum=()),))
    state = LoggedIn(a_user_ref("user1"), cluster_state, replace(a_roster(), policy=policy))
    with pytest.raises(RefusedError, match=message) if message else nullcontext():
        require_allowed(GenerateKeyOperation(config), state)


RENAME = ChangeKeyAttribute(RELEASE_KEY, "label", "x")
SHARE = ShareKeyWith(RELEASE_KEY, "user4")


@pytest.mark.parametrize(
    ("operation", "name", "key", "expected"),
    [
        (RENAME, "user2", {}, "Have user1 log in"),
        (SHARE, "user2", {}, "Have user1 log in"),
        (UnshareKeyFrom(RELEASE_KEY, "user3"), "user2", {}, "Have user1 log in"),
        (RENAME, "user1", {"owners": ("User1",)}, ""),
        (RENAME, "user2", {"owners": ()}, ""),
        (RENAME, "user2", {"inconsistent_fields": ("key-owners",)}, ""),
        (SIGN_OPERATION, "user2", {}, ""),
        (SIGN_OPERATION, "user1", {"attributes": (("sign", "false"),)}, "sign=false"),
        (SIGN_OPERATION, "user1", {"attributes": (("sign", '"inconsistent"'),)}, ""),
        (RENAME, "user1", {"attributes": (("sign", "false"),)}, ""),
        (RENAME, "user1", {"attributes": (("modifiable", "false"),)}, "modifiable=false"),
        (SHARE, "user1", {"attributes": (("modifiable", "false"),)}, ""),
    ],
)
def test_warning_if_the_key_list_rules_the_operation_out(operation, name, key, expected):
    state = a_cluster_state(keys=(a_key(**key),), more=(a_user("user4"),))
    require_allowed(operation, LoggedIn(a_user_ref(name), state, Roster()))
    text = " ".join(map(str, cautions(operation, state, who=a_user_ref(name))))
    assert expected in text
    assert ("expect the cluster to refuse" in text) == bool(expected)
