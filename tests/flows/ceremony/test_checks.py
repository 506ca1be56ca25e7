# SPDX-License-Identifier: Apache-2.0
"""Tests for operation preconditions, required approvals and quorum health."""

from dataclasses import replace

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.checks import (
    approver_count,
    cautions,
    drills,
    health,
    needed,
    overview,
    require_allowed,
)
from approver_gui.flows.ceremony.operations import (
    ChangeKeyAttribute,
    ChangePasswordOperation,
    CreateUserOperation,
    DeleteUserOperation,
    KeyName,
    SetQuorum,
    ShareKeyWith,
    SignPayload,
    UnshareKeyFrom,
)
from approver_gui.flows.cluster.cluster_state import ClusterState, Drill, roster_with_cluster
from approver_gui.hsm.answers import User
from approver_gui.hsm.types import Role, Service
from approver_gui.signing.checks import Verdict
from tests.flows.cluster_harness import a_key, a_roster, a_user_ref, ecdsa, password_of
from tests.keys.stand_ins import Clock

KEY, OTHER = KeyName("0x220d", "release-key"), KeyName("0x9", "lost-key")
SIGN = SignPayload(KEY, ecdsa())
ADMIN, CUSTODIAN = a_user_ref("admin"), a_user_ref("user1")
CRYPTO_USER = Role.CRYPTO_USER


def a_user(name: str, role: str = "crypto-user", **changed) -> User:
    fields = {"is_locked": False, "has_mfa": False, "quorum": ("token-sign",)}
    return User(name, role, **{**fields, "coverage": "full", **changed})


def a_cluster_state(
    admins: int = 5, *, user: int = 1, quorum: int = 1, keys=None, more=()
) -> ClusterState:
    names = [a_user(f"admin{at}", "admin") for at in range(admins)]
    return ClusterState(
        Clock()(),
        users=(*names, *(a_user(f"user{at}") for at in (1, 2, 3)), *more),
        quorum_values=(("user", user), ("quorum", quorum)),
        keys=(a_key(manage_quorum=3),) if keys is None else keys,
    )


def with_one_key(cluster_state: ClusterState, username: str) -> ClusterState:
    """Return a copy of the state in which a user's quorum key is also their MFA key."""
    users = (
        replace(u, has_mfa=True) if u.username == username else u for u in cluster_state.users
    )
    return replace(cluster_state, users=tuple(users))


def delete(name: str, role: Role = Role.ADMIN) -> DeleteUserOperation:
    return DeleteUserOperation(name, role)


def new_password(name: str, role: Role = CRYPTO_USER) -> ChangePasswordOperation:
    return ChangePasswordOperation(name, role, password_of("new"))


def create(name: str) -> CreateUserOperation:
    return CreateUserOperation(name, CRYPTO_USER, password_of(name))


@pytest.mark.parametrize(
    ("operation", "who", "how_many"),
    [
        (SIGN, CUSTODIAN, 2),
        (ShareKeyWith(KEY, "user4"), CUSTODIAN, 3),
        (UnshareKeyFrom(KEY, "user3"), CUSTODIAN, 3),
        (ChangeKeyAttribute(KEY, "label", "x"), CUSTODIAN, 3),
        (create("user4"), ADMIN, 2),
        (delete("user3", CRYPTO_USER), ADMIN, 2),
        (SetQuorum(Service.USER, 3), ADMIN, 3),
        (new_password("USER1"), CUSTODIAN, 0),  # own password
        (new_password("USER1"), ADMIN, 2),
        (new_password("user1", Role.ADMIN), CUSTODIAN, 2),  # same name, different role
    ],
)
def test_required_approvals_depend_on_key_and_service(operation, who, how_many):
    assert needed(operation, a_cluster_state(user=2, quorum=3), who) == how_many


def test_no_approvals_are_needed_for_a_quorum_of_one_and_an_unknown_quorum_is_refused():
    assert needed(create("user4"), a_cluster_state(), ADMIN) == 0
    cluster_state = ClusterState(Clock()(), keys=())
    with pytest.raises(RefusedError, match="no quorum value for the quorum service"):
        needed(SetQuorum(Service.USER, 2), cluster_state, ADMIN)


TWO, THREE = a_cluster_state(2, user=2, quorum=2), a_cluster_state(3, user=2, quorum=2)
LOCKED = "lock out all admins"
REFUSED = [
    (SIGN, ADMIN, a_cluster_state(), "A different role is required"),
    *(
        (operation, CUSTODIAN, a_cluster_state(), "A different role is required")
        for operation in (
            delete("user3", CRYPTO_USER),
            SetQuorum(Service.USER, 2),
            new_password("user2"),
        )
    ),
    *(
        (operation, CUSTODIAN, a_cluster_state(), "lost-key")
        for operation in (
            SignPayload(OTHER, ecdsa()),
            ChangeKeyAttribute(OTHER, "label", "x"),
            ShareKeyWith(OTHER, "user2"),
            UnshareKeyFrom(OTHER, "user2"),
        )
    ),
    (ShareKeyWith(KEY, "user9"), CUSTODIAN, a_cluster_state(), "User not found"),
    (ShareKeyWith(KEY, "admin1"), CUSTODIAN, a_cluster_state(), "User not found"),
    (delete("user9", CRYPTO_USER), ADMIN, a_cluster_state(), "User not found"),
    (new_password("user9"), ADMIN, a_cluster_state(), "User not found"),
    (create("user3"), ADMIN, a_cluster_state(), "already exists"),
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
    (delete("admin1"), ADMIN, TWO, "only 1 user could approve"),
    (
        UnshareKeyFrom(KEY, "user3"),
        CUSTODIAN,
        a_cluster_state(),
        "block key use or management.* only 2 users could approve",
    ),
    # with one key for MFA and approvals, a password change can remove the registration
    (
        new_password("admin1", Role.ADMIN),
        ADMIN,
        with_one_key(TWO, "admin1"),
        "only 1 user could approve",
    ),
    (
        new_password("ADMIN1", Role.ADMIN),
        ADMIN,
        with_one_key(TWO, "admin1"),
        "only 1 user could approve",
    ),
]


@pytest.mark.parametrize(("operation", "who", "cluster_state", "words"), REFUSED)
def test_operation_that_is_impossible_or_would_cause_a_lockout_is_refused(
    operation, who, cluster_state, words
):
    with pytest.raises(RefusedError, match=f"(?s){words}"):
        require_allowed(operation, cluster_state, who)


FREE = a_key(use_quorum=0, manage_quorum=0)


@pytest.mark.parametrize(
    ("operation", "who", "cluster_state"),
    [
        (new_password("USER1"), CUSTODIAN, TWO),
        (create("user4"), ADMIN, TWO),
        (
            create("x"),
            ADMIN,
            a_cluster_state(more=(a_user("x", coverage="inconsistent"),)),
        ),  # repaired
        (SetQuorum(Service.QUORUM, 2), ADMIN, TWO),
        (SetQuorum(Service.QUORUM, 3), ADMIN, THREE),
        (delete("admin1"), ADMIN, THREE),
        (delete("admin0"), ADMIN, a_cluster_state(2)),
        (
            delete("idle"),
            ADMIN,
            replace(TWO, users=(*TWO.users, a_user("idle", "admin", quorum=()))),
        ),
        (UnshareKeyFrom(KEY, "user3"), CUSTODIAN, a_cluster_state(keys=(a_key(),))),
        (UnshareKeyFrom(KEY, "user3"), CUSTODIAN, a_cluster_state(keys=(FREE,))),
        (new_password("admin1", Role.ADMIN), ADMIN, with_one_key(THREE, "admin1")),
        (new_password("admin1", Role.ADMIN), ADMIN, TWO),  # the registration is not affected
        (new_password("admin1", Role.ADMIN), ADMIN, with_one_key(a_cluster_state(2), "admin1")),
    ],
)
def test_harmless_operation_is_allowed(operation, who, cluster_state):
    require_allowed(operation, cluster_state, who)


@pytest.mark.parametrize(
    ("operation", "cluster_state", "expected"),
    [
        (
            SetQuorum(Service.QUORUM, 2),
            THREE,
            "3 can approve, and 2 approvals are required. Having fewer than 4 approvers"
            " is risky",
        ),
        (delete("admin1"), THREE, "2 can approve, and 2 approvals are required"),
        (
            UnshareKeyFrom(KEY, "user3"),
            a_cluster_state(),
            "3 approvals would be required, but only 2 users could approve",
        ),
        (delete("user3", CRYPTO_USER), a_cluster_state(keys=()), "has not seen the keys"),
        (SetQuorum(Service.QUORUM, 4), a_cluster_state(6, user=2, quorum=2), ""),
        (delete("admin1"), a_cluster_state(6, user=2, quorum=2), ""),
        (delete("admin1"), a_cluster_state(1), ""),
        (SIGN, THREE, ""),
        (UnshareKeyFrom(KEY, "user3"), a_cluster_state(keys=(FREE,)), ""),
        (new_password("user2"), a_cluster_state(keys=(a_key(),)), ""),
    ],
)
def test_caution_is_given_only_with_fewer_than_two_spare_approvers(
    operation, cluster_state, expected
):
    messages = [str(caution) for caution in cautions(operation, cluster_state)]
    assert len(messages) == bool(expected)
    assert expected in "".join(messages)


def test_password_change_caution_counts_remaining_approvers():
    cluster_state = with_one_key(a_cluster_state(4, user=2, quorum=2), "admin1")
    text = " ".join(map(str, cautions(new_password("admin1", Role.ADMIN), cluster_state)))
    assert "can remove the quorum registration" in text
    assert "3 can approve, and 2 approvals are required." in text
    cluster_state = with_one_key(a_cluster_state(keys=(a_key(),)), "user2")
    text = str(cautions(new_password("user2"), cluster_state)[1])
    assert "Key release-key: 2 can approve, and 2 approvals are required." in text


@pytest.mark.parametrize(
    "operation", [SIGN, ShareKeyWith(KEY, "user4"), ChangeKeyAttribute(KEY, "label", "new")]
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


@pytest.mark.parametrize(
    ("how_many", "verdict", "words"),
    [
        (2, Verdict.DOUBT, "Losing two more approvers would lock you out permanently"),
        (3, Verdict.DOUBT, "Losing one more approver would lock you out permanently"),
        (
            4,
            Verdict.STOP,
            "Key use or management is blocked: 4 approvals are required, but only 3 users"
            " can approve.",
        ),
    ],
)
def test_quorum_health_reports_lockout_risk_of_key(how_many, verdict, words):
    cluster_state = a_cluster_state(
        0, keys=(a_key(use_quorum=how_many, manage_quorum=how_many),)
    )
    (item,) = health(cluster_state, roster_for(cluster_state))
    assert item.verdict is verdict
    assert words in str(item.forecast.words)
    assert "release-key (0x220d)" in str(item.about)
    assert "register a key" in str(item.advice)


def test_quorum_is_healthy_with_two_spare_approvers():
    key = a_key(shared_with=("user2", "user3", "user4"))
    cluster_state = a_cluster_state(0, keys=(key,), more=(a_user("user4"),))
    (item,) = health(cluster_state, roster_for(cluster_state))
    assert (item.verdict, item.advice) == (Verdict.GOOD, None)
    assert "Losing 3 more approvers would" in str(item.forecast.words)
    idle = replace(cluster_state, users=(*cluster_state.users[:3], a_user("user4", quorum=())))
    assert health(idle, roster_for(idle))[0].forecast.able == 3  # user4 has no registered key


def test_health_list_groups_admin_services_by_quorum_value_and_puts_the_worst_first():
    values = (("user", 2), ("quorum", 2), ("cluster", 3))
    cluster_state = replace(a_cluster_state(5, keys=(a_key(),)), quorum_values=values)
    about = [str(item.about) for item in health(cluster_state, roster_for(cluster_state))]
    assert about == [
        "Use of key release-key (0x220d)",
        "Admins: cluster",
        "Admins: user, quorum",
    ]


def test_health_list_omits_keys_that_are_public_invalid_or_need_no_quorum():
    odd = a_key(reference="none", use_quorum=2)
    quorum_of_one = a_key(use_quorum=1, manage_quorum=1)
    cluster_state = a_cluster_state(0, keys=(a_key(key_class="public-key"), odd, quorum_of_one))
    assert health(cluster_state, roster_for(cluster_state)) == ()


def test_drills_are_offered_only_if_someone_can_approve():
    cluster_state = a_cluster_state(2, keys=(a_key(), a_key(label="free-key", use_quorum=0)))
    roster = roster_for(cluster_state)
    assert approver_count(cluster_state.keys[0], roster) == 3
    assert approver_count(FREE, roster) is None
    (drill,) = drills(cluster_state, roster, CUSTODIAN)
    assert drill.key.label == "release-key"
    assert drills(cluster_state, roster, ADMIN) == (Drill(),)
    nobody = replace(cluster_state, users=())
    assert [drills(nobody, roster_for(nobody), who) for who in (CUSTODIAN, ADMIN)] == [(), ()]


def test_overview_lists_quorum_keys_first_and_marks_those_at_risk(custodian):
    state = custodian.state
    seen = overview(state.survey, state.roster, state.who)
    assert [key.label for key in seen.keys[:2]] == ["release-key", "seal-key"]
    marked = {key.label for key in seen.keys if key.reference in seen.verdicts}
    assert marked == {"release-key", "seal-key"}
    assert set(seen.verdicts.values()) == {Verdict.DOUBT}
    assert [seen.able[key.reference] for key in seen.keys[:3]] == [3, 3, None]
    assert len(seen.drills) == 2
    assert "app_user" not in {user.username for user in seen.users}
    seen = overview(state.survey, None, None)  # before login
    assert seen.users
    assert (seen.health, seen.drills, dict(seen.able)) == ((), (), {})


RENAME = ChangeKeyAttribute(KEY, "label", "x")
SHARE = ShareKeyWith(KEY, "user4")


@pytest.mark.parametrize(
    ("operation", "name", "key", "expected"),
    [
        (RENAME, "user2", {}, "Have user1 log in"),
        (SHARE, "user2", {}, "Have user1 log in"),
        (UnshareKeyFrom(KEY, "user3"), "user2", {}, "Have user1 log in"),
        (RENAME, "user1", {"owners": ("User1",)}, ""),
        (RENAME, "user2", {"owners": ()}, ""),
        (RENAME, "user2", {"inconsistent_fields": ("key-owners",)}, ""),
        (SIGN, "user2", {}, ""),
        (SIGN, "user1", {"attributes": (("sign", "false"),)}, "sign=false"),
        (SIGN, "user1", {"attributes": (("sign", '"inconsistent"'),)}, ""),
        (RENAME, "user1", {"attributes": (("sign", "false"),)}, ""),
        (RENAME, "user1", {"attributes": (("modifiable", "false"),)}, "modifiable=false"),
        (SHARE, "user1", {"attributes": (("modifiable", "false"),)}, ""),
    ],
)
def test_warning_if_the_key_list_rules_the_operation_out(operation, name, key, expected):
    state = a_cluster_state(keys=(a_key(**key),), more=(a_user("user4"),))
    require_allowed(operation, state, a_user_ref(name))
    text = " ".join(map(str, cautions(operation, state, who=a_user_ref(name))))
    assert expected in text
    assert ("expect the cluster to refuse" in text) == bool(expected)
