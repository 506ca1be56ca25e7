# SPDX-License-Identifier: Apache-2.0
"""Test harness with a roster file, its journal and files to import."""

from dataclasses import replace

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.cluster.roster_file import RosterFile
from approver_gui.flows.gate.objections import decide
from approver_gui.flows.people.policy import PolicyEditor, WantedPolicy
from approver_gui.flows.people.roster import RosterChanges, shown
from approver_gui.keys.team.roster import Roster, RosterUser, dump
from approver_gui.keys.team.signers import signature_of
from approver_gui.tokens.voters import Policy
from tests.flows.cluster_harness import CoordinatorHarness, a_roster
from tests.flows.harness import FailingJournal
from tests.hsm.approvers import key_of
from tests.keys.stand_ins import Clock
from tests.tokens.policies import PAYMENTS

USER3_ID = "crypto-user/user3"


class CoordinatorEnv:
    def __init__(self, folder, clock=None, journal=None) -> None:
        self.folder, self.clock = folder, clock or Clock()
        self.journal = journal or FailingJournal(folder / "journal.jsonl", self.clock)
        self.path = folder / "data" / "roster.json"
        self.roster_store = self.another_roster_file()

    def another_roster_file(self) -> RosterFile:
        return RosterFile(self.path, self.journal, key_owners=lambda: ["user1"])

    def keep(self, roster: Roster) -> None:
        self.roster_store.load()
        self.roster_store.save(roster, [member.user_id for member in roster.members])

    def write_file(self, content: Roster | bytes, name: str = "other.json"):
        path = self.folder / name
        path.write_bytes(dump(content) if isinstance(content, Roster) else content)
        return path


def texts_of(error) -> tuple[str, str, str]:
    return str(error.title), str(error.detail), str(error.hint)


def refusal(function, *arguments) -> tuple[str, str, str]:
    """Return the title, detail and hint of the RefusedError that a call must raise."""
    with pytest.raises(RefusedError) as caught:
        function(*arguments)
    return texts_of(caught.value)


class PolicyEnv(CoordinatorEnv):
    def __init__(self, folder, cluster=PAYMENTS) -> None:
        folder.mkdir(exist_ok=True)
        super().__init__(folder)
        self.roster_store.cluster = cluster
        self.changing = PolicyEditor(self.roster_store, self.journal, self.clock)
        self.keep(a_roster())

    def change(self, policy: Policy, *names: str, **more) -> Roster:
        token = self.changing.draft(WantedPolicy(policy, "user1", **more))
        signed = token.signed(*(signature_of(key_of(name), token) for name in names))
        return self.changing.put_into_force(signed, decide((), "", None))

    def without(self, *names: str) -> Roster:
        roster = self.roster_store.load()
        left = tuple(member for member in roster.members if member.username not in names)
        return replace(roster, members=left)


class RosterEnv(CoordinatorEnv):
    def __init__(self, folder) -> None:
        self.desk = CoordinatorHarness(folder)
        super().__init__(folder, self.desk.clock, self.desk.journal)
        self.desk.roster_store = self.roster_store
        self.flow = self.desk.flow = self.desk.new_flow()
        self.people = RosterChanges(self.roster_store)

    def pem_of(self, name: str):
        return self.write_file(key_of(name).public.pem(), f"{name}.pem")

    def member(self, user_id: str) -> RosterUser:
        roster = shown(self.flow.session.state, self.roster_store.load())
        return next(member for member in roster.members if member.user_id == user_id)
