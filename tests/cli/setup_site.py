# SPDX-License-Identifier: Apache-2.0
"""Harness for ``cluster setup`` with a new embedded cluster and a plan."""

from collections.abc import Callable, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from approver_gui.cli.command_line import CommandLine
from approver_gui.cli.exit_codes import ExitCode, exit_code
from approver_gui.cli.signals import SignalHandler
from approver_gui.cli.terminal import Terminal
from approver_gui.cluster.port import ControlPlane, RootOwner
from approver_gui.errors import ApproverError
from approver_gui.features.setup.cli import setup_command
from approver_gui.features.setup.cli.setup_command import SetupContext
from approver_gui.features.setup.cluster.certificates import ClusterCertificates, fingerprint
from approver_gui.features.setup.flow import open_setup
from approver_gui.features.setup.planning.writer import open_plan
from approver_gui.flows.cluster.cluster_connection import Connection, tool
from approver_gui.flows.cluster.embedded_cluster import EmbeddedPlane
from approver_gui.flows.cluster.setup_dependencies import SetupDependencies
from approver_gui.flows.cluster.setup_target import AwsChoice
from approver_gui.hsm.cloudhsm_cli import CloudhsmCli
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.port import HsmSession, Request
from approver_gui.journal import examine
from approver_gui.keys.sealed import AUTHORITY
from approver_gui.keys.simulated_keys import ClusterKeys
from approver_gui.keys.store import KeyStore, Protection
from approver_gui.settings import AppFolders
from approver_gui.signing.key_file import Secret
from tests.cli.console import CommandResult, fail_on_prompt, piped, run_directly
from tests.features.setup.cluster.described import certificates_of
from tests.features.setup.harness import ToolSession
from tests.flows.cluster_harness import FaultyHsm, InjectedFault
from tests.hsm.embedded.owned import fast_certificates
from tests.keys.stand_ins import FAST_ARGON2, PASSPHRASE, raise_no_keyring

PLAN = """\
version = 1
rehearse = true
[cluster]
plane = "embedded"
connect = "embedded:bare.cluster"
[authority]
name = "issuing"
common_name = "Rehearsal issuing CA"
[registrations]
folder = "registrations"
[key]
owner = "user1"
label = "release-key"
share_with = ["user2", "user3"]
manage = 2
use = 2
[quorum]
"""
USERS = ("user1", "user2", "user3")
DECLINED = 'declined = "one admin, in a rehearsal"\n'
PASSWORD = "word of everybody"
"""The password of all users. PASSPHRASE unlocks every key."""


def now() -> datetime:
    return datetime.now(UTC)  # real time, to match the cluster subprocess


class Site:
    """A test environment for ``cluster setup``, with its plan and files."""

    def __init__(
        self, folder: Path, admins: Sequence[str] = (), quorum: str = DECLINED
    ) -> None:
        self.folder, self.quorum = folder, quorum
        self.everybody = dict.fromkeys(admins, "admin")
        self.everybody |= dict.fromkeys(USERS, "crypto-user")
        self.places = AppFolders.under(folder / "home")
        self.state = folder / "bare.cluster"
        self.plan = folder / "setup.toml"
        self.registrations = folder / "registrations"
        self.signers: set[str] = set()
        self.pauses: Callable[[float], None] = _unexpected_pause  # called on every wait
        self.clock: Callable[[], datetime] = now
        self.aws: Callable[[AwsChoice], ControlPlane] = _no_aws
        self.keys: dict[str, str] = {}  # key names that differ from user names
        self.plane: Any = None
        self.stops = SignalHandler()
        self.faults: dict[type, InjectedFault] = {}
        self.asked: list[Request[object]] = []
        if not self.state.exists():
            Cluster.create(self.state, foundry=fast_certificates)

    def give_keys(self, *names: str) -> None:
        """Generate local keys for the users, so that they sign automatically."""
        store = self.store(self.places.keys_folder)
        for name in names:
            store.create(name, Secret(PASSPHRASE), Protection.PASSPHRASE_ONLY)
        self.signers |= set(names)

    def write_plan(self, *, without: str = "", more: str = "", has_roots: bool = True) -> None:
        text = PLAN + self.quorum
        for root in RootOwner if has_roots else ():
            certificates = self.certificates()
            text += f'[[roots]]\nroot = "{root.value}"\n'
            text += f'fingerprint = "{fingerprint(certificates.root(root) or b"").hex()}"\n'
        for name, role in self.everybody.items():
            text += f'[[users]]\nname = "{name}"\nrole = "{role}"\n'
            if name in self.signers:
                text += f'key = "{self.keys.get(name, name)}"\n'
        self.plan.write_text((text + more).replace(without, ""))

    def certificates(self) -> ClusterCertificates:
        plane = EmbeddedPlane(self.state, now)
        (described,) = plane.clusters()
        return certificates_of(
            described.certificates, *plane.roots(described.cluster_id).values()
        )

    def edit_plan(self, *changes: tuple[str, str]) -> None:
        """Apply each (old, new) replacement to the plan."""
        text = self.plan.read_text()
        for old, new in changes:
            assert old in text
            text = text.replace(old, new)
        self.plan.write_text(text)

    def ownership(self) -> Any:
        with Cluster.open(self.state) as cluster:
            return cluster.read_ownership()

    def run(self, *more: object, **passwords: str) -> CommandResult:
        """Run the command, passing all secrets through a file descriptor.

        Keyword arguments override the passwords of individual users.
        """
        everybody = {**dict.fromkeys(("admin", *self.everybody), PASSWORD), **passwords}
        lines = "".join(f'{name} = "{word}"\n' for name, word in everybody.items())
        keys = "".join(f'{name} = "{PASSPHRASE}"\n' for name in {"issuing", *self.signers})
        with piped(f"[passwords]\n{lines}[passphrases]\n{keys}") as descriptor:
            return self.run_bare("--secrets-fd", descriptor, *more)

    def run_bare(
        self, *more: object, typed: Callable[[str], str] = fail_on_prompt
    ) -> CommandResult:
        def run(terminal: Terminal, arguments: CommandLine) -> ExitCode:
            try:
                return setup_command.run(terminal, arguments, self.context())
            except ApproverError as error:
                terminal.explain(error)
                return exit_code(error)

        return run_directly(run, "cluster", "setup", "--plan", self.plan, *more, typed=typed)

    def context(self) -> SetupContext:
        dependencies = SetupDependencies(
            places=self.places,
            clock=self.clock,
            open_hsm=self._open,
            store=lambda folder: KeyStore(
                folder, raise_no_keyring, self.clock, FAST_ARGON2, AUTHORITY
            ),
            aws=self.aws,
        )
        return SetupContext(
            dependencies, self.store(self.places.keys_folder), self.pauses, self.stops
        )

    def _open(self, way: Connection) -> HsmSession:
        return CloudhsmCli(tool(way))

    def store(self, folder: Path) -> KeyStore:
        return KeyStore(folder, raise_no_keyring, self.clock, FAST_ARGON2)

    def event_names(self) -> list[str]:
        return [entry.event for entry in examine(self.places.journal_file).entries]


class InProcessSite(Site):
    """A faster ``Site`` that runs the cluster in this process, without the driver."""

    def _open(self, way: Connection) -> HsmSession:
        del way
        return FaultyHsm(
            ToolSession(Cluster.open(self.state, safe=ClusterKeys(FAST_ARGON2))), self
        )


def _unexpected_pause(_seconds: float) -> None:
    raise AssertionError("nobody comes")


def _no_aws(_choice: AwsChoice) -> ControlPlane:
    raise AssertionError("nobody asked for AWS")


def setup_flow_of(site):
    flow = open_setup(open_plan(site.plan).target, site.context().dependencies)
    flow.read_facts()
    return flow
