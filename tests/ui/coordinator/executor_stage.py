# SPDX-License-Identifier: Apache-2.0
"""Test driver for the coordinator's window with a real executor in a subprocess."""

from pathlib import Path
from typing import NoReturn

from pytestqt.qtbot import QtBot

from approver_gui import dependencies
from approver_gui.flows.ceremony.model import LoggedIn
from approver_gui.flows.cluster.cluster_connection import Connection, parse
from approver_gui.flows.cluster.setup_dependencies import SetupDependencies
from approver_gui.hsm.port import HsmSession
from approver_gui.keys.sealed import AUTHORITY
from approver_gui.keys.store import KeyStore, no_keyring
from approver_gui.keys.team.roster import Roster, RosterUser
from tests.features.executor.harness import USERS, ExecutorHost, now
from tests.hsm.approvers import key_of
from tests.keys.stand_ins import FAST_ARGON2
from tests.ui.coordinator.stage import CoordinatorStage


class ExecutorStage(CoordinatorStage):
    """A coordinator whose own roster has the approvers' keys, but no policy."""

    def __init__(self, bot: QtBot, folder: Path, host: ExecutorHost) -> None:
        super().__init__(bot, folder, with_roster=False, knows_clusters=True)
        self.host, self.clock.now = host, now()

    def _open_hsm(self, connection: Connection) -> HsmSession:
        self.connections.append(connection)
        self.sessions.append(dependencies.open_hsm(connection))
        return self.sessions[-1]

    def setup_dependencies(self) -> SetupDependencies:
        def store(folder: Path) -> KeyStore:
            return KeyStore(folder, no_keyring, now, FAST_ARGON2, AUTHORITY)

        def aws(_choice: object) -> NoReturn:
            raise AssertionError("the cluster is embedded")

        return SetupDependencies(
            places=self.places, clock=now, open_hsm=self._open_hsm, store=store, aws=aws
        )

    def log_in(self, name: str = "") -> LoggedIn:
        """Connect as ``--connect`` does, unless a session is open, and save the roster."""
        if not isinstance(self.context.state, LoggedIn):
            self.controller.connecting.connect_to(parse(self.host.via))
            self.settle()
        members = tuple(RosterUser(u, "crypto-user", u, key_of(u).public) for u in USERS)
        self.context.roster_file.load()
        self.context.roster_file.save(Roster(members), {member.user_id for member in members})
        self.do(lambda flow: flow.reload_roster())
        return self.state

    def executor_facts(self, event: str, name: str) -> list[str]:
        """Return one fact of each entry for an event in the executor's journal."""
        return [entry.text(name) for entry in self.host.journal.find(event)]
