# SPDX-License-Identifier: Apache-2.0
"""Builds cluster states, and the operations that are checked against them."""

from dataclasses import replace

from approver_gui.flows.ceremony.operations.admin import (
    ChangePasswordOperation,
    CreateUserOperation,
    DeleteUserOperation,
)
from approver_gui.flows.ceremony.operations.kinds import KeyName, SignPayload
from approver_gui.flows.cluster.cluster_state import ClusterState
from approver_gui.hsm.answers import User
from approver_gui.hsm.types import Role
from tests.flows.cluster_harness import a_key, ecdsa, password_of
from tests.keys.stand_ins import Clock

RELEASE_KEY, LOST_KEY = KeyName("0x220d", "release-key"), KeyName("0x9", "lost-key")
SIGN_OPERATION = SignPayload(RELEASE_KEY, ecdsa())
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


def with_same_mfa_key(cluster_state: ClusterState, username: str) -> ClusterState:
    """Return a copy of the state in which a user's quorum key is also their MFA key."""
    users = (
        replace(u, has_mfa=True) if u.username == username else u for u in cluster_state.users
    )
    return replace(cluster_state, users=tuple(users))


def an_unchecked_deletion(name: str = "user3") -> DeleteUserOperation:
    """Return a crypto user's deletion, with the reason that it needs without a key listing."""
    return DeleteUserOperation(name, Role.CRYPTO_USER, override_reason="The owner agreed")


def a_user_deletion(name: str, role: Role = Role.ADMIN) -> DeleteUserOperation:
    return DeleteUserOperation(name, role)


def a_password_change(name: str, role: Role = CRYPTO_USER) -> ChangePasswordOperation:
    return ChangePasswordOperation(name, role, password_of("new"))


def a_user_creation(name: str) -> CreateUserOperation:
    return CreateUserOperation(name, CRYPTO_USER, password_of(name))
