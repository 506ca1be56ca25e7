# SPDX-License-Identifier: Apache-2.0
"""An executor's host with a file-backed embedded cluster.

The cluster has two admins and a ``user`` quorum value of 2. ``OWNER`` owns the key ``LABEL``,
which needs two approvals and is shared with ``APPROVERS``. All of them have registered their
key from ``tests.hsm.approvers`` and use the password from ``tests.hsm.harness``.
"""

import base64
from collections.abc import Callable, Mapping, Sequence
from contextlib import closing, contextmanager
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from approver_gui import dependencies
from approver_gui.cli.exit_codes import fail
from approver_gui.errors import ApproverError, HsmRefusedError
from approver_gui.features.executor.cli import executor_command
from approver_gui.features.executor.folder import ExecutorFolder
from approver_gui.flows.ceremony.operations import kinds
from approver_gui.flows.cluster.roster_file import RosterFile
from approver_gui.flows.people.policy import PolicyEditor, WantedPolicy
from approver_gui.hsm import requests
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.types import Role, Service
from approver_gui.journal import Journal
from approver_gui.keys.algorithms import KeyKind
from approver_gui.keys.simulated_keys import ClusterKeys
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.settings import AppFolders
from approver_gui.signing.messages import Secret
from approver_gui.tokens.sheet import SheetCluster
from approver_gui.tokens.voters import Policy
from tests.cli.console import CommandResult, fail_on_prompt, piped, run_directly
from tests.flows.cluster_harness import FaultyHsm
from tests.hsm.approvers import approved, key_of
from tests.hsm.embedded.in_file import FileHsm
from tests.hsm.embedded.owned import owned_cluster
from tests.hsm.harness import (
    activated,
    as_admin,
    as_user,
    password,
    register,
    with_approvers,
    with_user,
)
from tests.keys.stand_ins import FAST_ARGON2

ADMINS = ("admin", "officer")
OWNER, APPROVERS = "owner", ("user1", "user2", "user3")
USERS = (OWNER, *APPROVERS)
LABEL, COORDINATOR, CLUSTER_NAME = "release-key", "carol", "Production"
SHEETS = Policy(requires_sheet=True)
SSH_KEY = (
    "ssh-ed25519 " + base64.b64encode(b"\0\0\0\x0bssh-ed25519\0\0\0 " + bytes(32)).decode()
)


def now() -> datetime:
    return datetime.now(UTC)


def secrets_of(*names: str, **others: str) -> str:
    """Return TOML with the original passwords of ``names``, and the passwords in ``others``."""
    given = {name: password(name).reveal().decode() for name in names} | others
    return "[passwords]\n" + "".join(f'{name} = "{text}"\n' for name, text in given.items())


class ExecutorHost:
    """A cluster, a roster file and the home folder of an executor that is not initialised.

    :meth:`run` reaches the cluster in this process. Subprocesses can use ``connect``.
    """

    def __init__(
        self, folder: Path, kind: KeyKind = KeyKind.P256, policy: Policy = SHEETS
    ) -> None:
        folder.mkdir(parents=True, exist_ok=True)
        self.base, self.home, self.state_file = folder, folder / "host", folder / "test.cluster"
        self.connect = f"embedded:{self.state_file}"  # the direct connection
        self.via = f"executor:home={self.home}"  # the coordinator's connection
        self.places = AppFolders.under(self.home)
        self.journal = Journal(self.places.journal_file, now)
        self.folder = ExecutorFolder(self.places, self.journal)
        self.faults: dict[type, Callable[..., object]] = {}  # see FaultyHsm
        self.asked: list[requests.AnyRequest] = []
        hsm_type, mode = min(kind.places)
        owned_cluster(self.state_file, hsm_type=hsm_type, mode=mode, letters="executor")
        self.cluster = Cluster.open(self.state_file, safe=ClusterKeys(FAST_ARGON2))
        self._create_users()
        self.reference = self.make_key(LABEL, kind)  # of the private key
        status = self.cluster.status()
        serials = tuple(unit.serial for unit in status.units)
        self.identity = SheetCluster(CLUSTER_NAME, status.cluster_id, serials)
        self.roster = self.write_roster("roster.json", policy=policy)
        self.ssh_key = folder / "carol.pub"
        self.ssh_key.write_text(f"{SSH_KEY} carol@desk\n")

    def session(self) -> FileHsm:
        return FileHsm(self.cluster)

    def make_key(
        self,
        label: str,
        kind: KeyKind = KeyKind.P256,
        users: Sequence[str] = USERS,
        quorum: int = 2,
    ) -> str:
        """Generate a key that the first user owns, before locking. Returns its reference."""
        config = kinds.NewKeyConfig(users[0], label, kind, tuple(users[1:]), quorum, quorum)
        with closing(as_user(self, users[0])) as hsm:
            return str(hsm.ask(kinds.request(config)).private.reference)

    def write_roster(
        self,
        name: str,
        users: Sequence[str] = USERS,
        policy: Policy = SHEETS,
        cluster: SheetCluster | None = None,
    ) -> Path:
        """Write a roster with a numbered policy, as a coordinator's computer would."""
        journal = Journal(self.base / f"{name}.journal", now)
        roster_file = RosterFile(self.base / name, journal)
        roster_file.cluster = cluster or self.identity
        members = tuple(
            RosterUser(user, "crypto-user", f"Person {user}", key_of(user).public)
            for user in users
        )
        roster_file.save(Roster(members), {member.user_id for member in members})
        PolicyEditor(roster_file, journal, now).create_first(WantedPolicy(policy, OWNER))
        return roster_file.path

    def init_arguments(self, roster: Path | None = None) -> list[object]:
        confirm = [word for user in USERS for word in ("--confirm", user)]
        return [
            *("init", "--connect", self.connect, "--as", OWNER),
            *("--roster", roster or self.roster, *confirm),
            *("--not-an-approver", COORDINATOR),
            *("--coordinator", COORDINATOR, "--ssh-key", self.ssh_key),
        ]

    def init(self, *argv: object, secrets: str | None = None) -> CommandResult:
        """Run ``executor init``. Later options replace the usual ones."""
        return self.run(*self.init_arguments(), *argv, secrets=secrets or secrets_of(*USERS))

    def run(
        self,
        *argv: object,
        secrets: str | None = None,
        typed: Callable[[str], str] = fail_on_prompt,
        environ: Mapping[str, str] | None = None,
    ) -> CommandResult:
        """Run ``executor init`` or ``executor update``."""
        context = executor_command.InstallationContext(
            self.places,
            Journal(self.places.journal_file, now),
            now,
            environ or {},
            dependencies.connection,
            lambda _connection: FaultyHsm(self.session(), self),
        )

        def command(terminal, arguments):
            try:
                return executor_command.run(terminal, arguments, context)
            except ApproverError as error:
                return fail(terminal, error, None)

        run = partial(run_directly, command, "executor", *argv, typed=typed)
        if secrets is None:
            return run()
        with piped(secrets) as descriptor:
            return run("--secrets-fd", descriptor)

    def can_log_in(self, name: str, secret: Secret | None = None) -> bool:
        """Return whether a password works. The default is the user's original one."""
        with closing(self.session()) as hsm:
            try:
                hsm.ask(requests.LogIn(name, Role.CRYPTO_USER, secret or password(name)))
            except HsmRefusedError:
                return False
        return True

    @contextmanager
    def admins(self, service: Service = Service.USER):
        """Yield an admin's session and a token that both admins have approved."""
        with closing(as_admin(self)) as hsm:
            yield hsm, approved(hsm.ask(requests.GenerateToken(service)), *ADMINS, role="admin")

    def reset_password(self, name: str) -> None:
        """Have the admins restore a user's original password."""
        with self.admins() as (hsm, approval):
            hsm.ask(requests.ChangePassword(name, Role.CRYPTO_USER, password(name), approval))

    def add_user(self, name: str) -> None:
        """Have the admins create a crypto user, who then registers a key."""
        with self.admins() as (hsm, approval):
            hsm.ask(requests.CreateUser(name, Role.CRYPTO_USER, password(name), approval))
        with closing(as_user(self, name)) as hsm:
            register(hsm, name)

    def close(self) -> None:
        self.cluster.close()

    def _create_users(self) -> None:
        activated(self)
        with_approvers(self, *USERS)
        with_user(self, ADMINS[1], Role.ADMIN)
        for name in ADMINS:
            with closing(as_admin(self, name)) as hsm:
                register(hsm, name)
        with closing(as_admin(self)) as hsm:
            hsm.ask(requests.SetQuorumValue(Service.QUORUM, 2))
        with self.admins(Service.QUORUM) as (hsm, approval):
            hsm.ask(requests.SetQuorumValue(Service.USER, 2, approval))
