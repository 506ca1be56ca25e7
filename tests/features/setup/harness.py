# SPDX-License-Identifier: Apache-2.0
"""Set-up harness with an uninitialised embedded cluster and injectable faults.

The cluster is stored in a file. The CA key is generated once per test run. Passwords and keys
come from ``cluster_desk`` and ``approvers``.
"""

from collections.abc import Callable
from functools import cache, wraps
from pathlib import Path
from threading import RLock

from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from approver_gui.cluster.port import ClusterDescription, HsmDescription, NewCluster
from approver_gui.features.setup.action_base import SetupServices
from approver_gui.features.setup.cluster.authority import CaStore
from approver_gui.features.setup.cluster.certificates import ROOT_FILE_NAMES
from approver_gui.features.setup.config import ClusterConfig, UserConfig
from approver_gui.features.setup.facts import SetupFacts
from approver_gui.features.setup.flow import SetupFlow
from approver_gui.features.setup.host import host_of
from approver_gui.features.setup.hsm_commands import HsmCommands
from approver_gui.features.setup.login import Login
from approver_gui.features.setup.steps import SetupStep, StepStatus, view
from approver_gui.flows.ceremony.operations.kinds import KeyKind, NewKeyConfig
from approver_gui.flows.cluster.cluster_connection import Embedded, Local
from approver_gui.flows.cluster.cluster_selection import ClusterJournal
from approver_gui.flows.cluster.cluster_state import FIRST_ADMIN
from approver_gui.flows.cluster.embedded_cluster import EmbeddedPlane
from approver_gui.flows.cluster.roster_file import RosterFile
from approver_gui.flows.cluster.setup_target import ByHandChoice, EmbeddedChoice, SetupTarget
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.refusals import refusal
from approver_gui.hsm.requests import Request
from approver_gui.hsm.types import Role
from approver_gui.journal import Entry, Fact, examine
from approver_gui.keys.sealed import AUTHORITY
from approver_gui.keys.simulated_keys import ClusterKeys
from approver_gui.keys.store import KeyStore, Protection
from approver_gui.settings import AppFolders
from tests.flows.cluster_harness import FaultyHsm, InjectedFault, lost_session, password_of
from tests.hsm.approvers import approved, public_pem, signed
from tests.hsm.embedded import owned
from tests.hsm.embedded.in_file import FileHsm
from tests.hsm.embedded.owned import fast_certificates
from tests.keys.stand_ins import FAST_ARGON2, Clock, MemoryKeyring, secret

USERS = ("user1", "user2", "user3")
CLUSTER_CONFIG = ClusterConfig(
    users=tuple(UserConfig(name, Role.CRYPTO_USER) for name in USERS),
    declined="three people, who are all here",
    key=NewKeyConfig("user1", "release-key", KeyKind.RSA_2048, USERS[1:]),
)
REASON = "the roots are those of a rehearsal"


class Killed(BaseException):
    """Simulates the process being terminated by ``kill -9``."""


class ToolSession(FileHsm):
    """A cloudhsm-cli session that requires the issuing certificate to be installed.

    Another thread may abort it, but SQLite crashes if a connection is closed while in use.
    """

    _lock, _is_closed = RLock(), False

    def ask[A](self, request: Request[A]) -> A:
        with self._lock:
            if self._is_closed:
                raise lost_session()
            obstacle = self.cluster.obstacle()
            if obstacle is not None:
                raise refusal(obstacle)
            return super().ask(request)

    def close(self) -> None:
        with self._lock:
            if not self._is_closed:
                self._is_closed = True
                super().close()
                self.cluster.close()


class FaultyPlane(EmbeddedPlane):
    """An embedded control plane with injectable faults."""

    def __init__(self, state_file: Path, clock: Clock) -> None:
        super().__init__(state_file, clock, fast_certificates)
        self.asked: list[str] = []  # requested changes
        self.before: dict[str, BaseException] = {}  # raised before the change is made
        self.after: dict[str, BaseException] = {}  # raised after the change is made
        self.silent: Exception | None = None  # raised by every query
        self.overriding_description: ClusterDescription | None = (
            None  # overrides the result of every query
        )

    def clusters(self) -> tuple[ClusterDescription, ...]:
        if self.silent:
            raise self.silent
        return (
            (self.overriding_description,)
            if self.overriding_description
            else super().clusters()
        )

    def create(self, new_cluster: NewCluster) -> ClusterDescription:
        return self._change("create", lambda: super(FaultyPlane, self).create(new_cluster))

    def create_hsm(self, cluster_id: str, zone: str) -> HsmDescription:
        make = super().create_hsm
        return self._change("create_hsm", lambda: make(cluster_id, zone))

    def initialise(self, cluster_id: str, signed: bytes, anchor: bytes) -> None:
        make = super().initialise
        return self._change("initialise", lambda: make(cluster_id, signed, anchor))

    def _change[A](self, what: str, do: Callable[[], A]) -> A:
        self.asked.append(what)
        if what in self.before:
            raise self.before.pop(what)
        answer = do()
        if what in self.after:
            raise self.after.pop(what)
        return answer


class CrashingJournal(ClusterJournal):
    """A journal that simulates a crash before recording certain events."""

    dies_at: tuple[str, ...] = ()

    def record(self, event: str, **facts: Fact) -> Entry:
        if event in self.dies_at:
            raise Killed(event)
        return super().record(event, **facts)


@cache
def authority_pair() -> tuple[bytes, bytes]:
    key = owned.a_key("owner").private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    return key, owned.issuer("Our authority")


_SNAPSHOTS: dict[object, tuple[object, ...]] = {}


def cached_step(step):
    """Decorate a set-up step so that its result is cached.

    Later harnesses restore a snapshot of the result instead of running the step again.
    """

    @wraps(step)
    def run_cached(approver: SetupHarness, *wanted: object) -> SetupFacts:
        has_error = (
            approver.faults or approver.dies_at or approver.plane.before or approver.plane.after
        )
        if approver.places.journal_file.exists() or has_error:
            return step(approver, *wanted)
        cache_key = (step.__name__, approver.hsms, *wanted)
        if cache_key in _SNAPSHOTS:
            files, approver.clock.now, secrets, asked, changes = _SNAPSHOTS[cache_key]
            for name, (mode, data) in files.items():
                path = approver.folder / name
                path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
                path.write_bytes(data)
                path.chmod(mode)
            approver.keyring.secrets |= secrets
            approver.asked += asked
            approver.plane.asked += changes
            return approver.flow().read_facts()
        facts = step(approver, *wanted)
        files = {
            path.relative_to(approver.folder): (path.stat().st_mode & 0o777, path.read_bytes())
            for path in approver.folder.rglob("*")
            if path.is_file()
        }
        left = (
            dict(approver.keyring.secrets),
            tuple(approver.asked),
            tuple(approver.plane.asked),
        )
        _SNAPSHOTS[cache_key] = (files, approver.clock.now, *left)
        return facts

    return run_cached


class SetupHarness:
    """A set-up environment. Each call to ``flow`` simulates a restart."""

    def __init__(self, folder: Path, *, hsms: int | None = 2) -> None:
        self.folder, self.hsms = folder, hsms
        self.places = AppFolders.under(folder / "home")
        self.state_file = folder / "the.cluster"
        self.clock, self.keyring = Clock(), MemoryKeyring()
        self.faults: dict[type, InjectedFault] = {}  # faults to inject, by request type
        self.asked: list[Request[object]] = []  # every request sent to cloudhsm-cli
        self.dies_at: tuple[str, ...] = ()  # crash before recording these events
        self._opened_clusters: list[Cluster] = []
        if hsms is not None:
            Cluster.create(self.state_file, hsms, clock=self.clock, foundry=fast_certificates)
        self.plane = FaultyPlane(self.state_file, self.clock)
        self.target = SetupTarget(EmbeddedChoice(), Embedded(self.state_file))

    @property
    def cluster_id(self) -> str:
        return next(iter(EmbeddedPlane(self.state_file, self.clock).clusters())).cluster_id

    def flow(self) -> SetupFlow:
        """Return a new set-up flow, as after a restart."""
        return SetupFlow(self.target, self.services())

    def by_hand(self) -> SetupFlow:
        """Return a set-up flow for the same cluster without a control plane."""
        return self.by_hand_of(self.cluster_id)

    def by_hand_of(self, cluster_id: str) -> SetupFlow:
        """Return a manual set-up flow for the given cluster ID."""
        target = SetupTarget(ByHandChoice(cluster_id), Local())
        return SetupFlow(target, self.services(has_plane=False))

    def services(self, *, has_plane: bool = True) -> SetupServices:
        journal = CrashingJournal(self.places.journal_file, self.clock)
        journal.dies_at = self.dies_at
        roster_file = RosterFile(self.places.roster_file, journal)
        return SetupServices(
            folders=self.places.clusters_folder,
            plane=self.plane if has_plane else None,
            authorities=CaStore(self.places.authorities_folder, self._store(), self.clock),
            founding=HsmCommands(self.connect, journal, self.clock, roster_file),
            host=lambda: host_of(Embedded(self.state_file)),
            journal=journal,
            roster_file=roster_file,
            clock=self.clock,
        )

    def _store(self) -> KeyStore:
        folder = self.places.authorities_folder
        return KeyStore(folder, lambda: self.keyring, self.clock, FAST_ARGON2, AUTHORITY)

    def connect(self) -> FaultyHsm:
        cluster = Cluster.open(self.state_file, clock=self.clock, safe=ClusterKeys(FAST_ARGON2))
        self._opened_clusters.append(cluster)
        return FaultyHsm(ToolSession(cluster), self)

    def close(self) -> None:
        """Close the cluster file of every session that a test left open."""
        while self._opened_clusters:
            self._opened_clusters.pop().close()

    # --- Set-up steps, each of which runs the steps before it ---

    @cached_step
    def taken(self) -> SetupFacts:
        """Fetch and verify the certificates, confirm the roots and accept the warnings."""
        self.flow().fetch_certificates()
        self.confirm_roots()
        return self.refreshed_flow().accept_doubts(REASON)

    def confirm_roots(self) -> None:
        for root, name in ROOT_FILE_NAMES.items():
            flow = self.refreshed_flow()
            certificate = next(
                file for file in flow.facts.certificate_files if file.file == name
            )
            flow.confirm_root(root, certificate.fingerprint.hex(":"))

    def with_authority(self, flow: SetupFlow | None = None) -> SetupFacts:
        """Import the CA and select it as the issuer."""
        flow, (key, certificate) = flow or self.refreshed_flow(), authority_pair()
        flow.services.authorities.import_pair(
            "ours", key, None, certificate, passphrase=secret(), protection=Protection.KEYRING
        )
        return flow.choose_authority("ours")

    @cached_step
    def chosen(self) -> SetupFacts:
        self.taken()
        return self.with_authority()

    @cached_step
    def signed(self) -> SetupFacts:
        self.chosen()
        return self.refreshed_flow().sign_csr(secret())

    @cached_step
    def initialised(self) -> SetupFacts:
        self.signed()
        return self.refreshed_flow().initialise(self.cluster_id)

    @cached_step
    def placed(self) -> SetupFacts:
        self.initialised()
        return self.refreshed_flow().place_at_host()

    @cached_step
    def with_users(self, config: ClusterConfig = CLUSTER_CONFIG) -> SetupFacts:
        self.placed()
        self.refreshed_flow().save_config(config)
        facts = self.refreshed_flow().activate(password_of("admin"))
        for user in facts.lacking():
            facts = self.refreshed_flow().create_user(
                login("admin"), user, password_of(user.username)
            )
        return facts

    def register(self, name: str) -> SetupFacts:
        flow = self.refreshed_flow()
        begun = flow.begin_registration(login(name))
        return flow.finish_registration(signed(begun.token_file, name), public_pem(name))

    @cached_step
    def registered(
        self, config: ClusterConfig = CLUSTER_CONFIG, names: tuple[str, ...] = USERS
    ) -> SetupFacts:
        self.with_users(config)
        for name in names:
            self.register(name)
        return self.flow().read_facts()

    @cached_step
    def with_key(self) -> SetupFacts:
        self.registered()
        return self.refreshed_flow().make_key(login("user1"))

    def rehearse(self) -> SetupFacts:
        """Sign the rehearsal file in an ordinary ceremony."""
        begun = self.refreshed_flow().begin_first_signature(login("user1"), KeyKind.RSA_2048)
        begun.take([("signed", approved(begun.ceremony.original, "user1", "user2"))])
        begun.finish()
        return self.flow().read_facts()

    def refreshed_flow(self) -> SetupFlow:
        flow = self.flow()
        flow.read_facts()
        return flow

    # --- Inspection ---

    def event_names(self) -> list[str]:
        """Verify the journal and return its events, except the initial entry."""
        return [entry.event for entry in self.entries()][1:]

    def entries(self) -> tuple[Entry, ...]:
        examination = examine(self.places.journal_file)
        assert examination.holds
        return examination.entries

    def asked_for(self, kind: type) -> int:
        return sum(isinstance(request, kind) for request in self.asked)


def login(name: str) -> Login:
    role = Role.CRYPTO_USER if name.startswith("user") else Role.ADMIN
    return Login(name, role, password_of(name))


def step_status(approver: SetupHarness, step: SetupStep) -> StepStatus:
    """Return the status of a step after a restart."""
    return view(approver.flow().read_facts(), step).status


def suggestion() -> ClusterConfig:
    """Return a suggested configuration in which two of four users must approve.

    It has no admin quorum.
    """
    names = ("user1", "user2", "user3", "user4")
    users = tuple(UserConfig(name, Role.CRYPTO_USER) for name in names)
    key = NewKeyConfig("user1", "release-key", share_with=names[1:], destroyable=False)
    return ClusterConfig((UserConfig(FIRST_ADMIN, Role.ADMIN), *users), key=key)
