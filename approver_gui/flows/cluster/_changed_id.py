# SPDX-License-Identifier: Apache-2.0
"""A plan whose cluster ID differs from the one recorded for its connection.

A corrected ID, a restored cluster and a host that still reaches the test cluster look alike,
so only the user can say whether it is the same cluster.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from approver_gui.errors import RefusedError
from approver_gui.flows.cluster.cluster_identity import ClusterIdentity, KnownCluster
from approver_gui.text import Sentence, say

CANNOT_CHANGE_ID = say("Cannot change the cluster's ID")
CHECK_HOST = say(
    "Check the cluster ID in the plan, and run configure-cli -a on the host with the address of"
    " one of that cluster's HSMs."
)
# Approvers sign the cluster's ID as part of these operations.
NOT_CARRIED_OVER = say(
    "Open reviews must be requested again, and rejections of operations without a payload no"
    " longer apply."
)


@dataclass(frozen=True, slots=True)
class IdQuestion:
    """The question whether the plan's cluster is the one that was recorded with another ID."""

    former_id: str
    planned_id: str
    has_known_hsm: bool  # whether the host reaches an HSM of the recorded cluster
    can_be_same: bool  # False if the plan's ID is another cluster's, or unknown to AWS

    @property
    def message(self) -> Sentence:
        message = say(
            "The plan is for {cluster}, but this computer has recorded {former} for the cluster"
            " on this connection."
        ).put(cluster=self.planned_id, former=self.former_id)
        if self.has_known_hsm:
            template = say("{message} The host still reaches an HSM that was recorded for it.")
            return template.put(message=message)
        return message

    @property
    def if_same(self) -> Sentence:
        return say(
            "It is the same cluster if you corrected its ID, or restored it from a backup to"
            " replace {former}. It keeps its roster and policy, and the plan is applied to the"
            " cluster that the host reaches now. After a restore, first configure the host for"
            " {cluster}. {limits}"
        ).put(former=self.former_id, cluster=self.planned_id, limits=NOT_CARRIED_OVER)

    @property
    def if_separate(self) -> Sentence:
        return say(
            "It is a separate cluster if, for example, {former} is your test cluster. It does"
            " not get that roster and policy, and the host must first be configured for"
            " {cluster}."
        ).put(former=self.former_id, cluster=self.planned_id)


def id_question(
    known: Sequence[KnownCluster], address: str, identity: ClusterIdentity, *, exists: bool
) -> IdQuestion | None:
    """Return the question about a refused identity, or None if its ID is not the cause.

    ``exists`` is False if AWS does not know the ID.
    """
    planned_id = identity.cluster_id
    former = next(iter(_recorded(known, address, identity)), None)
    if former is None or former.cluster_id in ("", planned_id):
        return None
    return IdQuestion(
        former.cluster_id,
        planned_id,
        has_known_hsm=bool(former.hsms & identity.hsms),
        can_be_same=exists and all(it.cluster_id != planned_id for it in known),
    )


def _recorded(
    known: Sequence[KnownCluster], address: str, identity: ClusterIdentity
) -> list[KnownCluster]:
    """Return the clusters that have one of these HSMs, or else the connection's last one."""
    sharing = [it for it in known if it.hsms & identity.hsms]
    sharing.sort(key=lambda it: address not in it.ways)
    expected = [it for it in known if address in it.ways]
    return [it for it in sharing if it.cluster_id != identity.cluster_id] or expected


def former_cluster(known: Sequence[KnownCluster], former_id: str, new_id: str) -> KnownCluster:
    """Return the cluster that has ``former_id``. Raises RefusedError if ``new_id`` is taken.

    An ID that was already replaced is refused too, so that an answer cannot be used twice.
    """
    clusters = {it.cluster_id: it for it in known if it.cluster_id}
    if new_id in clusters and former_id in clusters[new_id].idents:
        detail = say("The cluster already has the ID {cluster}.")
    elif former_id not in clusters:
        detail = say("No cluster on this computer has the ID {former} now.")
    elif new_id in clusters:
        detail = say("{cluster} is already recorded as a separate cluster.")
    else:
        return clusters[former_id]
    raise id_refusal(detail.put(cluster=new_id, former=former_id))


def require_reached(
    known: Sequence[KnownCluster], address: str, identity: ClusterIdentity, former: KnownCluster
) -> None:
    """Raise RefusedError if the connection or its HSMs belong to a third cluster."""
    recorded = _recorded(known, address, identity)
    if recorded and former != recorded[0]:
        detail = say("The connection belongs to {name}.")
        raise id_refusal(detail.put(name=recorded[0].words()))


def id_refusal(detail: Sentence) -> RefusedError:
    return RefusedError(CANNOT_CHANGE_ID, detail, CHECK_HOST)
