# SPDX-License-Identifier: Apache-2.0
"""The note that a new user, or a key's new user, cannot approve yet."""

from approver_gui.flows.ceremony.operations import CreateUserOperation, ShareKeyWith
from approver_gui.flows.cluster.cluster_state import ClusterState, largest_quorum
from approver_gui.hsm.types import Role
from approver_gui.text import Sentence, say


def registration_note(operation: object, cluster_state: ClusterState) -> Sentence | None:
    """Return a note if an operation creates, or shares a key with, an unregistered user.

    Returns None if the shared key needs no approvals.
    """
    match operation:
        case CreateUserOperation():
            user = cluster_state.user(operation.username, operation.role)
        case ShareKeyWith():
            user = cluster_state.user(operation.username, Role.CRYPTO_USER)
            key = cluster_state.key(operation.key)
            if user is None or key is None or not largest_quorum(key):
                return None
        case _:
            return None
    if user and user.quorum:
        return None
    message = say("{user} still has to register a key, and cannot approve until then.")
    return message.put(user=operation.username)
