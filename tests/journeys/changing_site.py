# SPDX-License-Identifier: Apache-2.0
"""Test harness for a set-up whose cluster gets another ID or other HSMs."""

from dataclasses import replace

from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.hsm.requests import DescribeHsms
from tests.cli.setup_site import InProcessSite, now
from tests.flows.cluster_harness import alter_response
from tests.hsm.approvers import public_pem, signed

OLD_ID, NEW_ID, LATER_ID = "cluster-k4xq7mzt2ab", "cluster-fj2v5sgl7eu", "cluster-w3nd6hrc5yp"
PLAN = """\
version = 1
rehearse = false
users = [{name = "user1", role = "crypto-user"}, {name = "user2", role = "crypto-user"}]
authority = {name = "issuing", common_name = "Example issuing CA"}
host = {skip = true}
registrations = {folder = "registrations"}
quorum = {declined = "The cluster has only one admin"}
key = {owner = "user1", label = "k", share_with = ["user2"], manage = 2, use = 2}
rules = {requires_sheet = true, rejection_blocks = true}
[cluster]
plane = "by-hand"
papers = "papers"
connect = "local: tool=/bin/true"
"""


class ChangingSite(InProcessSite):
    """A cluster whose ID in the plan and whose serial numbers can be changed."""

    def change(self, cluster_id: str, serials: str) -> None:
        self.plan.write_text(f'{PLAN}id = "{cluster_id}"\n')
        self.replace_hsms(serials)

    def replace_hsms(self, serials: str) -> None:
        self.faults[DescribeHsms] = alter_response(
            lambda hsms: tuple(replace(hsms[0], serial_number=it) for it in serials)
        )

    def register(self, _seconds: float) -> None:
        for path in self.registrations.glob("registration-*.json"):
            name = path.name.split("-")[1]
            path.with_name(f"{name}.json").write_bytes(signed(path.read_bytes(), name))
            path.with_name(f"{name}.pem").write_bytes(public_pem(name))

    def recorded(self, name: str = "") -> ClusterRecognition:
        recognition = ClusterRecognition(self.places, now)
        recognition.select(name)
        return recognition
