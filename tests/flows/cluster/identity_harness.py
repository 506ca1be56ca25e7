# SPDX-License-Identifier: Apache-2.0
"""Test harness for a coordinator whose connection reaches different clusters."""

from dataclasses import replace

from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.session import CeremonySession
from approver_gui.flows.cluster.cluster_connection import Local
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.hsm.requests import DescribeHsms
from approver_gui.settings import AppFolders
from tests.flows.cluster_harness import CoordinatorHarness, a_roster, alter_response


def as_cluster(letter: str):
    return alter_response(
        lambda hsms: tuple(
            replace(hsm_info, serial_number=f"3.0{letter}{at}")
            for at, hsm_info in enumerate(hsms)
        )
    )


class IdentityHarness(CoordinatorHarness):
    """A coordinator harness with several clusters.

    All of them use the same user names, key labels and key handles.
    """

    def __init__(self, folder) -> None:
        self.places = AppFolders.under(folder / "home")
        super().__init__(folder)

    def new_flow(self) -> CoordinatorFlow:
        self.recognition = ClusterRecognition(self.places, self.clock)
        return CoordinatorFlow(
            CeremonySession(
                self._connect,
                self.recognition.journal,
                self.clock,
                self.recognition.roster_file,
                self.recognition,
            )
        )

    def go_to(self, way: Local, letter: str):
        self.flow.session.close()
        self.recognition.approach(way)
        self.faults[DescribeHsms] = as_cluster(letter)
        return self.log_in()

    def trust(self, *names: str) -> None:
        roster = self.recognition.roster_file.load()
        known = {
            member.user_id: member for member in a_roster().members if member.username in names
        }
        members = {member.user_id: member for member in roster.members} | known
        self.recognition.roster_file.save(
            replace(roster, members=tuple(members.values())), known
        )
