# SPDX-License-Identifier: Apache-2.0
"""The control plane interface: cluster descriptions and available operations.

Source: AWS CloudHSM API Reference, "Cluster", "Hsm", "Certificates".
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import Enum, StrEnum
from typing import Protocol

from approver_gui.errors import HsmRefusedError
from approver_gui.text import Sentence, say

MODES: Mapping[str, tuple[str, ...]] = {
    "hsm2m.medium": ("FIPS", "NON_FIPS"),
    "hsm1.medium": ("FIPS",),
}
"""The modes of each HSM type. Source: AWS CloudHSM User Guide, "Cluster modes"."""
NO_LONGER_CREATED = ("hsm1.medium",)
"""HSM types that AWS no longer offers for new clusters. Existing ones still run."""


class CertificateRole(StrEnum):
    """The certificates of a cluster, with their names in the AWS API."""

    CSR = "ClusterCsr"
    HSM = "HsmCertificate"
    AWS_HARDWARE = "AwsHardwareCertificate"
    MANUFACTURER_HARDWARE = "ManufacturerHardwareCertificate"
    CLUSTER = "ClusterCertificate"


BEFORE = (
    CertificateRole.CSR,
    CertificateRole.HSM,
    CertificateRole.AWS_HARDWARE,
    CertificateRole.MANUFACTURER_HARDWARE,
)
"""The certificates that AWS provides before initialisation."""


class AwsClusterState(StrEnum):
    """The states of a cluster, as named in the AWS API."""

    CREATING = "CREATE_IN_PROGRESS"
    UNINITIALIZED = "UNINITIALIZED"
    INITIALIZING = "INITIALIZE_IN_PROGRESS"
    INITIALIZED = "INITIALIZED"
    ACTIVE = "ACTIVE"
    UPDATING = "UPDATE_IN_PROGRESS"
    MODIFYING = "MODIFY_IN_PROGRESS"
    PENDING_ROLLBACK = "PENDING_ROLLBACK"
    ROLLING_BACK = "ROLLBACK_IN_PROGRESS"
    DELETING = "DELETE_IN_PROGRESS"
    DELETED = "DELETED"
    DEGRADED = "DEGRADED"


class ControlPlaneRefusal(StrEnum):
    """The reason for a control plane refusal, used as ``HsmRefusedError.code``."""

    ACCESS_DENIED = "access-denied"
    WRONG_STATE = "wrong-state"
    NOT_FOUND = "no-cluster"
    THROTTLED = "throttled"
    LIMIT = "limit-reached"
    SERVICE = "service-error"


@dataclass(frozen=True, slots=True)
class HsmDescription:
    """One HSM, as the control plane lists it; zone and address may be empty."""

    hsm_id: str
    state: str
    zone: str = ""
    address: str = ""


@dataclass(frozen=True, slots=True)
class ClusterDescription:
    """A cluster, as the control plane describes it."""

    cluster_id: str  # such as cluster-abc234
    state: str  # an AwsClusterState, or a state that AWS added later
    state_message: str = ""
    hsm_type: str = ""
    created_at: datetime | None = None
    hsms: tuple[HsmDescription, ...] = ()
    certificates: Mapping[CertificateRole, bytes] = field(default_factory=dict)  # PEM
    zones: tuple[str, ...] = ()  # the zones in which it has subnets
    security_group: str = ""  # its ID, such as sg-0abc1234

    @property
    def remaining_hsms(self) -> tuple[HsmDescription, ...]:
        """The HSMs that are neither deleted nor being deleted."""
        return tuple(hsm for hsm in self.hsms if not hsm.state.startswith("DELETE"))

    @property
    def is_initialised(self) -> bool:
        """Whether the cluster's certificates or state show that it is initialised.

        This is the case if it has a certificate signed by its owner, or is INITIALIZED, ACTIVE
        or DEGRADED. The state UPDATE_IN_PROGRESS is not conclusive.
        """
        return CertificateRole.CLUSTER in self.certificates or self.state in (
            AwsClusterState.INITIALIZED,
            AwsClusterState.ACTIVE,
            AwsClusterState.DEGRADED,
        )


@dataclass(frozen=True, slots=True)
class NewCluster:
    """The settings for a new cluster: HSM type, mode, and one subnet per zone.

    See :data:`MODES` for the types and modes.
    """

    hsm_type: str
    subnets: tuple[str, ...]
    mode: str = "FIPS"

    def problem(self) -> Sentence | None:
        if self.hsm_type not in MODES:
            message = say("Unknown HSM type {kind}. The available types are {kinds}.")
            return message.format(kind=self.hsm_type, kinds=", ".join(MODES))
        if self.mode not in MODES[self.hsm_type]:
            message = say("{kind} does not support the mode {mode}. It supports {modes}.")
            modes = ", ".join(MODES[self.hsm_type])
            return message.format(kind=self.hsm_type, mode=self.mode, modes=modes)
        return None

    def problem_at_aws(self) -> Sentence | None:
        """Return why AWS would not create this cluster, or None if it would.

        An embedded cluster can still use HSM types that AWS no longer offers.
        """
        if self.hsm_type in NO_LONGER_CREATED:
            message = say(
                "AWS no longer creates clusters with the HSM type {kind}, although existing"
                " ones keep running. New clusters use {kinds}."
            )
            kinds = ", ".join(name for name in MODES if name not in NO_LONGER_CREATED)
            return message.format(kind=self.hsm_type, kinds=kinds)
        return self.problem()


class ControlPlane(Protocol):
    """The interface for querying and changing clusters. Not thread-safe.

    Every method raises ``HsmUnreachableError`` if the control plane cannot be reached and
    nothing was sent, and ``HsmRefusedError`` if it refuses. Methods that make changes raise
    ``HsmOutcomeUnknownError`` if no response was received. In that case, check the cluster's
    state before retrying.
    """

    def clusters(self) -> tuple[ClusterDescription, ...]:
        """Return every cluster that is not deleted."""

    def describe(self, cluster_id: str) -> ClusterDescription: ...

    def create(self, new_cluster: NewCluster) -> ClusterDescription:
        """Create a cluster without any HSMs."""

    def create_hsm(self, cluster_id: str, zone: str) -> HsmDescription:
        """Add an HSM to a cluster. AWS starts charging for it immediately."""

    def initialise(self, cluster_id: str, signed: bytes, anchor: bytes) -> None:
        """Initialise an UNINITIALIZED cluster permanently, using two PEM certificates."""

    def delete_hsm(self, cluster_id: str, hsm_id: str) -> None:
        """Delete an HSM. The last backup is kept."""

    def delete_cluster(self, cluster_id: str) -> None:
        """Delete a cluster that has no HSMs. Its backups are kept."""


class RootOwner(Enum):
    """The owner of a root certificate: AWS or the HSM manufacturer."""

    AWS = "aws"
    MANUFACTURER = "manufacturer"


def no_such_kind(why: Sentence) -> HsmRefusedError:
    return HsmRefusedError(
        say("Unsupported cluster type"),
        say("{why} Nothing was sent.").format(why=why),
        say("Choose a different HSM type or mode."),
        code=ControlPlaneRefusal.WRONG_STATE,
    )
