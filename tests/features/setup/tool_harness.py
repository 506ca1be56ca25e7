# SPDX-License-Identifier: Apache-2.0
"""Harness with an unactivated in-memory cluster, a roster file and a journal.

``admin``, ``officer1`` and ``officer2`` are admins, and ``user1`` to ``user3`` are crypto
users. Passwords and keys come from ``cluster_desk`` and ``approvers``.
"""

from collections.abc import Sequence
from copy import copy
from pathlib import Path

from approver_gui.features.setup.config_actions import Login
from approver_gui.features.setup.hsm_commands import HsmCommands
from approver_gui.flows.ceremony.operations.kinds import KeyKind, NewKeyConfig
from approver_gui.flows.cluster.cluster_selection import ClusterJournal
from approver_gui.flows.cluster.roster_file import RosterFile
from approver_gui.hsm.answers import User
from approver_gui.hsm.requests import ListQuorumValues, ListUsers
from approver_gui.hsm.types import Role
from approver_gui.keys.simulated_keys import ClusterKeys
from approver_gui.keys.team.roster import RosterUser
from tests.flows.cluster_harness import ADMINS, USERS, CoordinatorHarness, password_of
from tests.flows.harness import FailingJournal
from tests.hsm.approvers import public_pem, signed
from tests.hsm.embedded.memory import MemoryCluster
from tests.keys.stand_ins import FAST_ARGON2

EVERYBODY = (*ADMINS[1:], *USERS)
LOGIN_EVENTS = ("login_tried", "logged_in", "logged_out")
"""The journal events that surround every cloudhsm-cli operation."""
KEY_CONFIG = NewKeyConfig("user1", "release-key", KeyKind.P256, share_with=USERS[1:])
_SNAPSHOTS: dict[object, tuple[object, ...]] = {}


class FailingClusterJournal(FailingJournal, ClusterJournal):
    """A cluster journal that fails to record selected events."""


class FoundingHarness(CoordinatorHarness):
    def __init__(self, folder: Path) -> None:
        super().__init__(folder)
        self.cluster = MemoryCluster(ClusterKeys(FAST_ARGON2))
        self.journal = FailingClusterJournal(self.journal.path, self.clock)
        self.roster_store = RosterFile(folder / "roster.json", self.journal)
        self.founding = HsmCommands(self._connect, self.journal, self.clock, self.roster_store)

    # --- Set-up steps ---

    def populated(
        self, users: Sequence[str] = EVERYBODY, registered: Sequence[str] = ()
    ) -> FoundingHarness:
        """Create users and register keys. The result is cached for the test run."""
        cluster, cache_key = self.cluster, (tuple(users), tuple(registered))
        files = self.journal.path, self.roster_store.path
        if cache_key in _SNAPSHOTS:
            cluster.state, cluster.log, cluster._draws, texts = map(copy, _SNAPSHOTS[cache_key])
            for path, text in zip(files, texts, strict=True):
                if text:
                    path.write_bytes(text)
                    path.chmod(0o600)
            return self
        self.activated(*users).registered(*registered)
        texts = tuple(path.read_bytes() if path.exists() else b"" for path in files)
        _SNAPSHOTS[cache_key] = tuple(
            map(copy, (cluster.state, cluster.log, cluster._draws, texts))
        )
        return self

    def activated(self, *names: str) -> FoundingHarness:
        self.founding.activate(password_of("admin"))
        for name in names:
            self.founding.create_user(login("admin"), name, role_of(name), password_of(name))
        return self

    def registered(self, *names: str) -> FoundingHarness:
        for name in names:
            begun = self.founding.begin_registration(login(name))
            begun.finish(signed(begun.token_file, name), public_pem(name))
        return self

    # --- Inspection ---

    def users(self) -> dict[str, User]:
        return {user.username: user for user in self.cluster.session().ask(ListUsers())}

    def values(self) -> dict[str, int]:
        return dict(self.cluster.session().ask(ListQuorumValues()))

    def member(self, name: str) -> RosterUser | None:
        members = self.roster_store.load().members
        return next((member for member in members if member.username == name), None)

    def event_names(self) -> list[str]:
        """Return the journal's events, except the initial entry, logins and logouts."""
        return [event for event in super().event_names() if event not in LOGIN_EVENTS]

    def all_sessions_closed(self) -> bool:
        """Return whether every session has been closed."""
        return all(session.is_closed for session in self.sessions)


def role_of(name: str) -> Role:
    return Role.ADMIN if name in ADMINS else Role.CRYPTO_USER


def login(name: str) -> Login:
    return Login(name, role_of(name), password_of(name))
