# SPDX-License-Identifier: Apache-2.0
"""An initialised executor on an in-memory cluster, and a coordinator that writes its messages.

``OWNER`` owns the key ``LABEL``, which needs two approvals and is shared with ``APPROVERS``.
The HSM users ``carol`` and ``carol2`` belong to one person, who is also the coordinator.
"""

import threading
from collections.abc import Callable, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path
from queue import SimpleQueue
from typing import Any

from approver_gui.features.executor.archiving import archive_journal
from approver_gui.features.executor.folder import PASSWORD, ExecutorConfig, ExecutorFolder
from approver_gui.features.executor.serving import ServingDependencies, serve
from approver_gui.flows.ceremony import sheets
from approver_gui.flows.ceremony.operations import kinds
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.operations.payload import Payload, of_data
from approver_gui.flows.cluster.cluster_state import KeyName
from approver_gui.flows.cluster.roster_file import RosterFile
from approver_gui.flows.gate.objections import decide
from approver_gui.flows.people.policy import PolicyEditor, WantedPolicy
from approver_gui.hsm import executor_protocol as protocol
from approver_gui.hsm import requests
from approver_gui.hsm.answers import Signature, UserRef
from approver_gui.hsm.embedded.state import ClusterData
from approver_gui.hsm.executor_protocol import ExecutorFailure, ExecutorRequest, FailureKind
from approver_gui.hsm.port import HsmSession
from approver_gui.hsm.types import ClusterMode, Hash, Mechanism, Service
from approver_gui.journal import Entry, Journal, JournalEvent
from approver_gui.keys.algorithms import KeyKind
from approver_gui.keys.simulated_keys import ClusterKeys
from approver_gui.keys.team.roster import Roster, RosterUser, dump
from approver_gui.keys.team.signers import signature_of, signature_over
from approver_gui.settings import AppFolders
from approver_gui.signing.token_file import ServiceToken
from approver_gui.tokens import codec, operation_file, rejection
from approver_gui.tokens.sheet import SheetCluster, SheetFile
from approver_gui.tokens.voters import Policy
from tests.flows.cluster_harness import FaultyHsm, public_key_of
from tests.flows.harness import FailingJournal, Journalled
from tests.hsm.approvers import approved, approved_sheet, key_of
from tests.hsm.embedded.memory import SERIALS, START, MemoryCluster
from tests.hsm.harness import activated, as_user, password, with_approvers
from tests.keys.stand_ins import FAST_ARGON2, Clock

OWNER, APPROVERS = "owner", ("user1", "user2", "user3", "carol", "carol2")
USERS, QUORUM = (OWNER, *APPROVERS), APPROVERS[:2]
LABEL, CLUSTER = "release-key", SheetCluster("Production", "cluster-abc234", SERIALS)
DOCUMENT = b'{"pay": 42}\n'
PAYLOAD = of_data("payment.json", DOCUMENT, Mechanism.ECDSA, Hash.SHA256)
OTHER_PAYLOAD = of_data("payment.json", b'{"pay": 99}\n', Mechanism.ECDSA, Hash.SHA256)
MEMBERS = tuple(
    RosterUser(name, "crypto-user", f"Person {name.replace('carol2', 'carol')}")
    for name in USERS
)
_PATIENCE_S = 60
SHARING_FIELDS = {
    "operation": "share-key",
    "arguments": (("username", "outsider"),),
    "payload": None,
}


def _generate(cluster: MemoryCluster, label: str, kind: KeyKind, quorum: int = 2) -> None:
    config = kinds.NewKeyConfig(OWNER, label, kind, APPROVERS, quorum, quorum)
    with closing(as_user(cluster, OWNER)) as hsm:
        hsm.ask(kinds.request(config))


@cache
def _initial_state() -> ClusterData:
    cluster = MemoryCluster(ClusterKeys(FAST_ARGON2))
    activated(cluster)
    with_approvers(cluster, *USERS, "outsider")
    values = {**cluster.state.quorum_values, Service.USER: 2, Service.CLUSTER: 1}
    cluster.state = replace(cluster.state, quorum_values=values, mode=ClusterMode.NON_FIPS)
    _generate(cluster, LABEL, KeyKind.P256)
    return cluster.state


@dataclass(frozen=True)
class Proposal:
    """A token with its unsigned sheet and payload."""

    token: bytes
    sheet: SheetFile
    payload: bytes | None

    def approved(self, *names: str, **fields: Any) -> ExecutorRequest:
        """Return the ``sign`` request with approvals of both the token and the sheet."""
        names = names or QUORUM
        files = approved(self.token, *names), approved_sheet(self.sheet, *names)
        return replace(ExecutorRequest("sign", None, *files, self.payload), **fields)

    def with_sheet(self, **fields: Any) -> Proposal:
        return replace(self, sheet=operation_file.new(replace(self.sheet.sheet, **fields)))

    def rejection(self, name: str, signer: str = "") -> bytes:
        body = rejection.body_of(
            rejection.Rejection(self.sheet.sheet.token, name, "wrong account", START)
        )
        signature = signature_over(key_of(signer or name), rejection.signed_bytes(body))
        return rejection.dump(body, signature)


class ServedExecutor(Journalled):
    """The executor's folder and cluster. Its locked users keep their passwords."""

    def __init__(self, home: Path) -> None:
        self.cluster = MemoryCluster(ClusterKeys(FAST_ARGON2))
        self.cluster.state = _initial_state()
        self.places, self.clock = AppFolders.under(home), Clock()
        self.journal = FailingJournal(self.places.journal_file, self.clock)
        self.folder = ExecutorFolder(self.places, self.journal)
        self.folder.save_config(ExecutorConfig("local:", OWNER, frozenset(USERS)))
        self.folder.write(PASSWORD, password(OWNER).reveal())
        self.faults: dict[type, Callable[..., object]] = {}  # see FaultyHsm
        self.asked: list[requests.AnyRequest] = []
        self.connections: list[FaultyHsm] = []
        self.sessions: list[ServedSession] = []
        self.identity = CLUSTER  # in the policies that are pinned
        self.pin()

    def pin(self, members: Sequence[RosterUser] = MEMBERS, **rules: Any) -> None:
        """Pin policy number 1, before the first token. Members get their own key by default."""
        keyed = (
            replace(user, key=user.key or key_of(user.username).public) for user in members
        )
        self.write_roster(Roster(tuple(keyed)))
        self._policies().create_first(WantedPolicy(Policy(requires_sheet=True, **rules), OWNER))

    def change_policy(self, **rules: Any) -> None:
        policies = self._policies()
        token = policies.draft(WantedPolicy(Policy(requires_sheet=True, **rules), OWNER))
        signatures = tuple(signature_of(key_of(name), token) for name in APPROVERS)
        policies.put_into_force(replace(token, signatures=signatures), decide((), "", None))

    @property
    def roster(self) -> Roster:
        return self.folder.roster_file.stored()

    def write_roster(self, roster: Roster) -> None:
        self.folder.write("roster.json", dump(roster))

    def _policies(self) -> PolicyEditor:
        """Return the policy flow of another computer, which writes the pinned file."""
        path = self.folder.path.with_name("other.jsonl")
        path.unlink(missing_ok=True)
        journal = Journal(path, self.clock)
        roster_file = RosterFile(self.folder.roster_file.path, journal)
        roster_file.cluster = self.identity
        return PolicyEditor(roster_file, journal, self.clock)

    def generate(self, label: str, kind: KeyKind = KeyKind.P256, quorum: int = 2) -> None:
        _generate(self.cluster, label, kind, quorum)

    def key(self, label: str = LABEL, key_class: str = "private-key") -> KeyName:
        keys = self.cluster.state.keys.values()
        (key,) = (key for key in keys if (key.label, key.key_class) == (label, key_class))
        return KeyName(f"0x{key.handle:016x}", label)

    def public_pem(self, label: str = LABEL) -> bytes:
        return public_key_of(self.cluster.state, label)

    def change_key(self, **fields: Any) -> None:
        """Change the private key ``LABEL`` directly in the cluster's state."""
        state, handle = self.cluster.state, self.key().number
        keys = {**state.keys, handle: replace(state.keys[handle], **fields)}
        self.cluster.state = replace(state, keys=keys)

    def delete_user(self, name: str) -> None:
        accounts = dict(self.cluster.state.accounts)
        del accounts[f"crypto-user/{name}"]
        self.cluster.state = replace(self.cluster.state, accounts=accounts)

    def connect(self, coordinator: str = "carol", **dependencies: Any) -> ServedSession:
        """Start a session which, like a new process, shares only files with earlier ones."""

        def open_hsm(_connection: object) -> Any:
            self.connections.append(FaultyHsm(self.cluster.session(), self))
            return self.connections[-1]

        journal = FailingJournal(self.journal.path, self.clock)
        journal.fails_at = self.journal.fails_at
        folder = ExecutorFolder(self.places, journal)
        self.sessions.append(
            ServedSession(folder, open_hsm, self.clock, coordinator, **dependencies)
        )
        self.sessions[-1].host = self
        return self.sessions[-1]

    def sent(self, kind: type) -> list[Any]:
        """Return the requests of one type that reached the cluster."""
        return [request for request in self.asked if isinstance(request, kind)]

    def last(self, event: JournalEvent) -> Entry:
        return next(entry for entry in reversed(self.entries()) if entry.event == event)

    def receipts(self) -> list[Path]:
        return sorted(self.folder.path.glob("*.receipt.json"))

    def close(self) -> None:
        for session in self.sessions:
            session.close()


class ServedSession:
    """``serve`` on a thread, and the coordinator's end of its input and output."""

    host: ServedExecutor  # needed only by ``propose`` and ``refusal``

    def __init__(
        self,
        folder: ExecutorFolder,
        open_hsm: Callable[..., HsmSession],
        clock: Callable[[], Any],
        coordinator: str = "carol",
        environ: Mapping[str, str] | None = None,
        *,
        asks_features: bool = True,
        **dependencies: Any,
    ) -> None:
        self.journal: Any = folder.journal
        self._owes_features = asks_features
        self.warnings: list[Exception] = []
        self.error: Exception | None = None  # raised by ``serve``
        self._input, self._output = SimpleQueue[bytes](), SimpleQueue[bytes]()
        self.read_limits: set[int] = set()
        streams = (self._read_line, self._output.put)
        given = ServingDependencies(
            open_hsm, clock, *streams, self.warnings.append, environ or {}, **dependencies
        )

        def run() -> None:
            try:
                serve(folder, coordinator, given)
            except Exception as error:  # noqa: BLE001 - the test thread reports it
                self.error = error
            finally:
                self._output.put(b"")

        self._thread = threading.Thread(target=run, daemon=True)
        self._thread.start()
        self.greeting = self._receive(None)

    def send(self, ask: str, line: bytes) -> Any:
        """Send a line. The features are requested first if the executor would insist."""
        if self._owes_features and ask in ("timeouts", "token", "sign"):
            self.ask("features")
        self._owes_features &= ask != "features"
        self._input.put(line)
        return self._receive(ask)

    def ask(self, request: ExecutorRequest | str, key: KeyName | None = None) -> Any:
        """Return the answer to a request, or its ExecutorFailure."""
        if isinstance(request, str):
            request = ExecutorRequest(request, key and key.reference)
        return self.send(request.ask, protocol.encode(request))

    def propose(self, payload: Payload | SignPayload = PAYLOAD, label: str = LABEL) -> Proposal:
        """Request a token and write its sheet, as an honest coordinator does."""
        pem = self.host.public_pem(label)
        if isinstance(payload, Payload):
            payload = SignPayload(self.host.key(label), payload.bound_to(pem))
        return self.propose_operation(payload, pem, CLUSTER, START)

    def propose_operation(
        self, operation: SignPayload, public_pem: bytes, cluster: SheetCluster, at: Any
    ) -> Proposal:
        file = self.ask("token", operation.key)
        assert isinstance(file, bytes), file
        token = codec.parse(file)
        assert isinstance(token, ServiceToken)
        who, purpose = UserRef(OWNER, "crypto-user"), sheets.SheetPurpose("Release 1.4", 2)
        draft = sheets.draft_sheet(
            operation,
            known_cluster=None,
            who=who,
            purpose=purpose,
            public_pem=public_pem,
            at=at,
        )
        sheet = sheets.complete_sheet(replace(draft, cluster=cluster), "1" * 32, token, at)
        return Proposal(file, sheet, operation.payload.given_bytes)

    def sign(self, request: ExecutorRequest) -> bytes:
        answer = self.ask(request)
        assert isinstance(answer, Signature), answer
        return answer.signature

    def refusal(
        self, check: str, request: ExecutorRequest | str, key: KeyName | None = None
    ) -> str:
        """Assert that a check refuses a request and is recorded. Returns the reason."""
        changes = (requests.Sign, requests.GenerateToken)
        before = [len(self.host.sent(kind)) for kind in changes]
        failure = self.ask(request, key)
        assert isinstance(failure, ExecutorFailure), failure
        assert (failure.kind, failure.code) == (FailureKind.REFUSED, check), failure.text
        assert [len(self.host.sent(kind)) for kind in changes] == before
        entry = self.host.entries()[-1]
        assert (entry.event, entry.text("check")) == (JournalEvent.EXECUTION_REFUSED, check)
        assert f"{failure.text} ({check})" in entry.text("why")
        return failure.text

    def close(self) -> None:
        self._input.put(b"")
        self._thread.join(_PATIENCE_S)
        assert not self._thread.is_alive()

    def has_ended(self) -> bool:
        """Wait until ``serve`` ends by itself. Returns False if it sends another line."""
        return self._output.get(timeout=_PATIENCE_S) == b""

    def _read_line(self, max_bytes: int) -> bytes:
        self.read_limits.add(max_bytes)
        return self._input.get()[:max_bytes]

    def _receive(self, ask: str | None) -> Any:
        line = self._output.get(timeout=_PATIENCE_S)
        if not line:
            raise AssertionError("the session ended without a response") from self.error
        self.last_line = line
        return protocol.read_response(ask, line)


def damage_and_archive(host, damaged=JournalEvent.SESSION_OPENED):
    """Alter the entries of one event, and archive the journal."""
    host.close()
    path, start = host.journal.path, b'{"act":"%b","at":"' % damaged.encode()
    if path.exists():
        path.write_bytes(path.read_bytes().replace(start + b"2", start + b"3"))
    folder = ExecutorFolder(host.places, Journal(path, host.clock))
    return archive_journal(folder, "Disk fault", host.clock)


def deliver_rejections(session, *names):
    """Deliver rejections of a new token without approvals, and return its proposal."""
    proposal = session.propose()
    files = {"token": proposal.token, "sheet": approved_sheet(proposal.sheet)}
    rejections = tuple(map(proposal.rejection, names))
    session.refusal("E4", proposal.approved(rejections=rejections, **files))
    return proposal
