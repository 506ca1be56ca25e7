# SPDX-License-Identifier: Apache-2.0
"""The control plane of an embedded cluster, which imitates AWS on a local file.

1. A file contains exactly one cluster. Its only zone is named ``embedded``.
2. The cluster is described as AWS would describe it: with the CSR before initialisation, and
   with the owner's certificate afterwards. Operations that take minutes at AWS complete
   immediately.
3. This control plane also provides the two root certificates, which AWS and the manufacturer
   publish for a real cluster.

Source: AWS CloudHSM API Reference, "Cluster", "Certificates".
"""

import os
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path

from approver_gui.cluster.port import (
    AwsClusterState,
    CertificateRole,
    ClusterDescription,
    ControlPlaneRefusal,
    HsmDescription,
    NewCluster,
    RootOwner,
    no_such_kind,
)
from approver_gui.errors import (
    FileAccessError,
    HsmRefusedError,
    HsmUnreachableError,
    RefusedError,
)
from approver_gui.hsm.embedded.cluster import Cluster, Status
from approver_gui.hsm.embedded.ownership import Foundry
from approver_gui.hsm.embedded.state import Ownership, SimulatedHsm
from approver_gui.hsm.types import ClusterMode, HsmType
from approver_gui.keys import simulated_hardware
from approver_gui.text import say

HSM_TYPE = "embedded"
ZONE = "embedded"
ID_OF_BEFORE = "cluster-embedded"
"""The cluster ID used for files that were created before clusters had IDs."""
_ACTIVE = "ACTIVE"


class EmbeddedPlane:
    """A ``port.ControlPlane`` for the cluster in one file, which may not exist yet."""

    def __init__(
        self,
        state_file: Path,
        clock: Callable[[], datetime],
        foundry: Foundry = simulated_hardware.make,
    ) -> None:
        self._file = state_file
        self._clock = clock
        self._foundry = foundry

    def clusters(self) -> tuple[ClusterDescription, ...]:
        if not os.path.lexists(self._file):
            return ()
        with self._opened() as cluster:
            return (_described(cluster.status(), cluster.read_ownership()),)

    def describe(self, cluster_id: str) -> ClusterDescription:
        with self._named(cluster_id) as cluster:
            return _described(cluster.status(), cluster.read_ownership())

    def roots(self, cluster_id: str) -> Mapping[RootOwner, bytes]:
        with self._named(cluster_id) as cluster:
            ownership = cluster.read_ownership()
        if ownership is None:
            return {}
        return {
            RootOwner.AWS: ownership.aws_root,
            RootOwner.MANUFACTURER: ownership.manufacturer_root,
        }

    def create(self, new_cluster: NewCluster) -> ClusterDescription:
        """Create the cluster without any HSMs. Subnets are ignored."""
        kind = HsmType.HSM1
        mode = ClusterMode.FIPS
        if new_cluster.hsm_type != HSM_TYPE:
            if problem := new_cluster.problem():
                raise no_such_kind(problem)
            kind = HsmType(new_cluster.hsm_type)
            mode = ClusterMode(new_cluster.mode)
        if os.path.lexists(self._file):
            message = say(
                "{path} already exists, and a file can contain only one cluster. Nothing was"
                " changed."
            )
            raise HsmRefusedError(
                say("The file already exists"),
                message.format(path=str(self._file)),
                say("Continue with the cluster in that file, or choose another file name."),
                code=ControlPlaneRefusal.LIMIT,
            )
        with _translate_errors():
            Cluster.create(
                self._file,
                hsms=0,
                hsm_type=kind,
                mode=mode,
                clock=self._clock,
                foundry=self._foundry,
            )
        return self.clusters()[0]

    def create_hsm(self, cluster_id: str, zone: str) -> HsmDescription:
        """Add an HSM, free of charge. Any zone is accepted."""
        with self._named(cluster_id) as cluster:
            return _hsm(cluster.create_hsm())

    def initialise(self, cluster_id: str, signed: bytes, anchor: bytes) -> None:
        with self._named(cluster_id) as cluster:
            cluster.initialise(signed, anchor)

    def delete_hsm(self, cluster_id: str, hsm_id: str) -> None:
        """Delete an HSM. The last HSM's contents are kept for the next one created."""
        with self._named(cluster_id) as cluster:
            cluster.delete_hsm(hsm_id)

    def delete_cluster(self, cluster_id: str) -> None:
        """Delete the file of a cluster that has no HSMs. No backup is kept."""
        with self._named(cluster_id) as cluster:
            cluster.delete()

    @contextmanager
    def _named(self, cluster_id: str) -> Iterator[Cluster]:
        if not os.path.lexists(self._file):
            raise self._not_found(cluster_id)
        with self._opened() as cluster:
            if cluster_id != (cluster.status().cluster_id or ID_OF_BEFORE):
                raise self._not_found(cluster_id)
            yield cluster

    @contextmanager
    def _opened(self) -> Iterator[Cluster]:
        with _translate_errors(), Cluster.open(self._file, clock=self._clock) as cluster:
            yield cluster

    def _not_found(self, cluster_id: str) -> HsmRefusedError:
        message = say("{path} does not contain the cluster {cluster}.")
        return HsmRefusedError(
            say("Embedded cluster not found"),
            message.format(path=str(self._file), cluster=cluster_id),
            say("Check the file name and the cluster ID."),
            code=ControlPlaneRefusal.NOT_FOUND,
        )


@contextmanager
def _translate_errors() -> Iterator[None]:
    try:
        yield
    except RefusedError as refusal:
        raise HsmRefusedError(
            refusal.title,
            refusal.detail,
            refusal.hint,
            code=ControlPlaneRefusal.WRONG_STATE,
            sentence=str(refusal.detail),
        ) from refusal
    except FileAccessError as error:  # nothing was changed
        raise HsmUnreachableError(error.title, error.detail, error.hint) from error


def _described(status: Status, ownership: Ownership | None) -> ClusterDescription:
    return ClusterDescription(
        cluster_id=status.cluster_id or ID_OF_BEFORE,
        state=_state(status),
        hsm_type=HSM_TYPE,
        created_at=status.created_at,
        hsms=tuple(map(_hsm, status.units)),
        certificates=_certificates(status, ownership),
        zones=(ZONE,),
    )


def _state(status: Status) -> AwsClusterState:
    if not status.is_initialised:
        return AwsClusterState.UNINITIALIZED
    return AwsClusterState.ACTIVE if status.is_activated else AwsClusterState.INITIALIZED


def _hsm(unit: SimulatedHsm) -> HsmDescription:
    return HsmDescription(unit.serial, _ACTIVE, ZONE)


def _certificates(
    status: Status, ownership: Ownership | None
) -> Mapping[CertificateRole, bytes]:
    """Return the certificates that AWS would list for the cluster.

    There are none until the first HSM exists, because it generates the CSR.
    """
    if ownership is None:
        return {}
    both = {
        CertificateRole.HSM: ownership.hsm,
        CertificateRole.AWS_HARDWARE: ownership.aws_hardware,
    }
    if ownership.signed is not None:
        return {**both, CertificateRole.CLUSTER: ownership.signed}
    if not status.units:
        return {}
    manufacturer = {CertificateRole.MANUFACTURER_HARDWARE: ownership.manufacturer_hardware}
    return {CertificateRole.CSR: ownership.csr, **both, **manufacturer}
