# SPDX-License-Identifier: Apache-2.0
"""A mocked AWS API and cloudhsm-cli host, both backed by one embedded cluster.

Source: AWS CloudHSM API Reference, "CreateCluster", "CreateHsm", "DescribeClusters",
"InitializeCluster".
"""

from collections.abc import Callable
from datetime import datetime
from http.server import BaseHTTPRequestHandler
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives.hashes import SHA256

from approver_gui.cluster.port import ClusterDescription, HsmDescription, NewCluster, RootOwner
from approver_gui.features.setup.cluster.certificates import ROOT_FILE_NAMES
from approver_gui.flows.cluster.embedded_cluster import EmbeddedPlane
from tests.features.setup.cluster.aws_stand_in import CHANGES, CLUSTER, REGION, StandIn, answer
from tests.hsm.embedded.owned import fast_certificates

SUBNETS = {f"{REGION}a": "subnet-0123456789abcdef0", f"{REGION}b": "subnet-0123456789abcdef1"}


class SimulatedAws:
    """An AWS account with at most one cluster.

    A new HSM is reported as being created until ``finish_work`` is called.
    """

    def __init__(self, server: StandIn, folder: Path, clock: Callable[[], datetime]) -> None:
        self.server, self.state_file = server, folder / "aws.cluster"
        self.tool = folder / "cloudhsm/bin/cloudhsm-cli"
        self._folder = folder
        self._plane = EmbeddedPlane(self.state_file, clock, fast_certificates)
        self._roots = fast_certificates(
            "any", clock()
        )  # its keys are the same for every cluster
        self._zones: dict[str, str] = {}  # by HSM ID
        self._active: set[str] = set()
        self.is_joining = False  # whether an HSM that cloudhsm-cli cannot see is being added
        self._install_tool()
        server.will(self._reply)

    @property
    def changes(self) -> list[str]:
        """The names of the received requests that change something."""
        return [action for action in self.server.actions if action in CHANGES]

    @property
    def zones(self) -> list[str]:
        return sorted(self._zones.values())

    def finish_work(self) -> None:
        self._active = set(self._zones)

    def root_file(self, root: RootOwner) -> Path:
        """Write a root certificate to a file, as if it had been downloaded."""
        pem = self._roots.aws_root if root is RootOwner.AWS else self._roots.manufacturer_root
        (path := self._folder / ROOT_FILE_NAMES[root]).write_bytes(pem)
        return path

    def fingerprint(self, root: RootOwner) -> str:
        """Return a root's fingerprint, as its owner publishes it."""
        certificate = x509.load_pem_x509_certificate(self.root_file(root).read_bytes())
        return certificate.fingerprint(SHA256()).hex(":")

    def _install_tool(self) -> None:
        """Create the folders of AWS's package. Only --hsm-ca-cert selects a certificate."""
        self.tool.parent.mkdir(parents=True)
        (self.tool.parents[1] / "etc").mkdir()
        configure = (
            'while [ $# -gt 0 ]; do [ "$1" != --hsm-ca-cert ] ||'
            f' cp "$2" "{self.state_file}.customerCA.crt"; shift; done'
        )
        for path, command in (
            (self.tool, ":"),
            (self.tool.with_name("configure-cli"), configure),
        ):
            path.write_text(f"#!/bin/sh\n{command}\n")
            path.chmod(0o755)

    def _reply(self, handler: BaseHTTPRequestHandler) -> None:
        request, plane = self.server.sent[-1], self._plane
        body: dict[str, object] = {}
        cluster_id = next((cluster.cluster_id for cluster in plane.clusters()), "")
        match request.action:
            case "DescribeClusters":
                body = {"Clusters": [self._cluster(cluster) for cluster in plane.clusters()]}
            case "CreateCluster":
                config = NewCluster(request.asked["HsmType"], (), request.asked["Mode"])
                body = {"Cluster": self._cluster(plane.create(config))}
            case "CreateHsm":
                hsm = plane.create_hsm(cluster_id, zone := request.asked["AvailabilityZone"])
                self._zones[hsm.hsm_id] = zone
                body = {"Hsm": {"HsmId": hsm.hsm_id, "State": "CREATE_IN_PROGRESS"}}
            case "InitializeCluster":
                signed, anchor = request.asked["SignedCert"], request.asked["TrustAnchor"]
                plane.initialise(cluster_id, signed.encode(), anchor.encode())
                body = {"State": "INITIALIZE_IN_PROGRESS"}
        answer(body)(handler)

    def _cluster(self, cluster: ClusterDescription) -> dict[str, object]:
        certificates = cluster.certificates if self._active else {}  # an HSM creates the CSR
        joining = [{"HsmId": "hsm-joining", "State": "CREATE_IN_PROGRESS"}] * self.is_joining
        return {
            "ClusterId": CLUSTER,
            "State": cluster.state,
            "HsmType": "hsm2m.medium",
            "CreateTimestamp": cluster.created_at.timestamp(),
            "SubnetMapping": SUBNETS,
            "Hsms": [self._hsm(hsm, number) for number, hsm in enumerate(cluster.hsms, 1)]
            + joining,
            "Certificates": {role: pem.decode() for role, pem in certificates.items()},
        }

    def _hsm(self, hsm: HsmDescription, number: int) -> dict[str, object]:
        return {
            "HsmId": hsm.hsm_id,
            "State": "ACTIVE" if hsm.hsm_id in self._active else "CREATE_IN_PROGRESS",
            "AvailabilityZone": self._zones[hsm.hsm_id],
            "EniIp": f"192.0.2.{number}",
        }
