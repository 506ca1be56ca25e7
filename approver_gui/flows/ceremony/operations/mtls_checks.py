# SPDX-License-Identifier: Apache-2.0
"""Check changes to mutual TLS (mTLS) before anyone is asked to approve them.

Source: AWS CloudHSM User Guide, the "cluster mtls" commands.
"""

from collections.abc import Iterator
from typing import assert_never

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.operations.admin import (
    DeregisterAnchorOperation,
    MtlsOperation,
    RegisterAnchorOperation,
    SetEnforcementOperation,
)
from approver_gui.flows.ceremony.operations.trust_anchors import (
    RegisteredAnchor,
    describe_anchor,
)
from approver_gui.flows.cluster.cluster_state import ClusterState
from approver_gui.hsm.answers import INCONSISTENT, TrustAnchor, UserRef
from approver_gui.hsm.types import DEFAULT_ADMIN, MAX_TRUST_ANCHORS, MtlsLevel
from approver_gui.text import Sentence, say


def require_mtls_allowed(
    operation: MtlsOperation, cluster_state: ClusterState, user: UserRef
) -> None:
    """Raise RefusedError if a change would be refused or would lock out all clients."""
    anchors = _anchors(cluster_state)
    match operation:
        case RegisterAnchorOperation():
            _require_free_slot(operation, anchors)
        case DeregisterAnchorOperation():
            if find_anchor(cluster_state, operation.anchor.number) != operation.anchor:
                raise _no_such_anchor(operation.anchor.number)
            if len(anchors) == 1 and cluster_state.mtls_level != MtlsLevel.NONE:
                raise RefusedError(
                    say("This would lock out all users"),
                    say("This is the only trust anchor, and mTLS enforcement is not off."),
                    say("Register another trust anchor or set the enforcement to none first."),
                )
        case SetEnforcementOperation():
            _require_enforceable(operation, anchors, user)
        case _:
            assert_never(operation)


def mtls_cautions(operation: MtlsOperation, cluster_state: ClusterState) -> Iterator[Sentence]:
    match operation:
        case RegisterAnchorOperation():
            ends = min(certificate.ends for certificate in operation.chain.certificates)
            if ends < cluster_state.taken_at:
                yield say("A certificate in this chain expired at {time}.").format(time=ends)
        case DeregisterAnchorOperation():
            yield say("Clients that use a certificate from this CA are disconnected.")
            if cluster_state.mtls_level != MtlsLevel.NONE:
                yield say(
                    "While mTLS is enforced, only clients with a certificate from the other"
                    " trust anchor will be able to connect. Test such a client first, or you"
                    " may be locked out permanently."
                )
        case SetEnforcementOperation(level=MtlsLevel.CLUSTER):
            yield say(
                "Clients without a certificate from a trust anchor are disconnected and locked"
                " out."
            )
            yield say("The cluster refuses this unless your own connection already uses mTLS.")
        case _:
            yield say("Clients can connect without a certificate.")


def find_anchor(cluster_state: ClusterState, number: int) -> RegisteredAnchor:
    """Return the trust anchor with the given reference, or raise RefusedError."""
    for anchor in map(describe_anchor, _anchors(cluster_state)):
        if anchor.number == number:
            return anchor
    raise _no_such_anchor(number)


def _anchors(cluster_state: ClusterState) -> tuple[TrustAnchor, ...]:
    if cluster_state.trust_anchors is None:
        raise RefusedError(
            say("Cannot manage mTLS on this cluster"),
            say("The cluster did not list its trust anchors for this user."),
            say("Log in to an hsm2m.medium cluster as an admin, with a current cloudhsm-cli."),
        )
    return cluster_state.trust_anchors


def _no_such_anchor(number: int) -> RefusedError:
    message = say("Trust anchor {reference} does not exist or has been replaced.")
    return RefusedError(
        say("Cannot find this trust anchor"),
        message.format(reference=f"0x{number:02x}"),
        say("Run cluster mtls list-trust-anchors to see the references."),
    )


def _require_free_slot(
    operation: RegisterAnchorOperation, anchors: tuple[TrustAnchor, ...]
) -> None:
    for anchor in anchors:
        if describe_anchor(anchor).sha256 == operation.chain.sha256:
            if anchor.coverage == INCONSISTENT:
                return  # registering it again copies it to the HSMs that lack it
            message = say("This certificate is already registered as trust anchor {reference}.")
            raise RefusedError(
                say("The trust anchor is already registered"),
                message.format(reference=anchor.reference),
                say("Choose another certificate."),
            )
    if len(anchors) >= MAX_TRUST_ANCHORS:
        raise RefusedError(
            say("Cannot register another trust anchor"),
            say("The cluster already has two trust anchors, which is the limit."),
            say("Deregister a trust anchor first."),
        )


def _require_enforceable(
    operation: SetEnforcementOperation, anchors: tuple[TrustAnchor, ...], user: UserRef
) -> None:
    title = say("Cannot set the mTLS enforcement level")
    if user.username.lower() != DEFAULT_ADMIN:
        raise RefusedError(
            title,
            say("Only the user named admin can set the mTLS enforcement level."),
            say("Log in as the user admin."),
        )
    if operation.level is MtlsLevel.CLUSTER and not anchors:
        raise RefusedError(
            title,
            say("The cluster has no trust anchor."),
            say(
                "Register a trust anchor, then reconnect with a client certificate that it"
                " issued."
            ),
        )
