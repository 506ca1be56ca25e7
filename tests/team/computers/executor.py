# SPDX-License-Identifier: Apache-2.0
"""The executor's host, the connections to it, and the computer that writes policies."""

import json
import os
from collections.abc import Callable, Iterable, Sequence
from contextlib import closing, suppress
from dataclasses import replace
from itertools import count
from pathlib import Path
from threading import Thread

from approver_gui import dependencies
from approver_gui.cli.exit_codes import ExitCode
from approver_gui.errors import ApproverError, HsmRefusedError
from approver_gui.features.executor.cli import executor_command
from approver_gui.features.executor.folder import ExecutorFolder
from approver_gui.features.executor.serving import ServingDependencies, serve
from approver_gui.flows.cluster.roster_file import RosterFile
from approver_gui.flows.gate.objections import decide
from approver_gui.flows.people.policy import PolicyEditor, WantedPolicy
from approver_gui.hsm import requests
from approver_gui.hsm.executor_session import ExecutorSession
from approver_gui.hsm.types import Hash, KeyFilter, Mechanism, Role, Service
from approver_gui.journal import Journal
from approver_gui.keys.team import roster as roster_file
from approver_gui.keys.team.policy import PolicyStep
from approver_gui.keys.team.signers import signature_of
from approver_gui.signing.messages import Secret
from approver_gui.tokens import policy as policy_file
from approver_gui.tokens.content import rejection_scope
from approver_gui.tokens.operation_file import parse_operation
from approver_gui.tokens.request_file import is_request, parse_request
from approver_gui.tokens.voters import Policy
from tests.cli.console import piped
from tests.hsm.approvers import approved, key_of
from tests.hsm.harness import register
from tests.keys.stand_ins import PASSPHRASE
from tests.team.computers.backups import Verdicts
from tests.team.computers.coordinator import TeamCluster, payee_list
from tests.team.computers.front_ends import PATIENCE_S, Home, RunningCommand
from tests.team.executor_ledger import HOST, Forgery, Rules
from tests.team.ledger import APPROVERS, OWNER, REQUESTERS
from tests.team.places import read_facts, token_digest

_ADMINS = ("admin", "officer")
_RELAY = 'cat "$1" & exec cat > "$0"'


class ExecutorConnection(ExecutorSession):
    """The real client. Its process only relays lines to ``serve``, which runs on a thread."""

    def __init__(self, pipes: Path, run: Callable[..., None], on_open: Callable[[], None]):
        self._fifos, self._on_open = (pipes / "in", pipes / "out"), on_open
        super().__init__(("sh", "-c", _RELAY, *map(str, self._fifos)))
        self._thread = Thread(target=self._serve, args=(run,), daemon=True)
        self.tokens: set[str] = set()
        pipes.mkdir()
        for fifo in self._fifos:
            os.mkfifo(fifo)

    @property
    def is_open(self) -> bool:
        return self._thread.is_alive()

    def _serve(self, run: Callable[..., None]) -> None:
        with self._fifos[0].open("rb") as lines, self._fifos[1].open("wb") as out:
            run(lines.readline, lambda line: (out.write(line), out.flush()))

    def ask(self, request):
        if self._thread.ident is None:
            self._thread.start()
            self._on_open()
        answer = super().ask(request)
        if isinstance(request, requests.GenerateToken):
            self.tokens.add(token_digest(answer))
        return answer

    def close(self) -> None:
        super().close()
        if self.is_open:
            self._thread.join(PATIENCE_S)


class ExecutorComputer:
    """The executor's host. ``on_connect`` receives the name of a coordinator who connects."""

    key = None
    users: Sequence[str] = APPROVERS  # whom ``init`` locks

    def __init__(
        self, home: Home, cluster: TeamCluster, on_connect: Callable[[str], None]
    ) -> None:
        self._cluster, self._on_connect = cluster, on_connect
        self.move_to(home)
        self._connections: list[ExecutorConnection] = []
        self.errors: list[Exception] = []  # that ended a session, or were only reported

    def move_to(self, home: Home) -> None:
        """Use a home, and let the coordinators' address of the host lead to it."""
        self.home, address = home, self._cluster.path.with_name(HOST)
        home.folder.parent.mkdir(exist_ok=True)
        address.unlink(missing_ok=True)
        address.symlink_to(home.folder)

    def _journal(self) -> Journal:
        return Journal(self.home.places.journal_file, self.home.clock)

    def _run(self, *argv: object) -> RunningCommand:
        context = executor_command.InstallationContext(
            self.home.places,
            self._journal(),
            self.home.clock,
            {},
            dependencies.connection,
            self._cluster.session,
        )
        passwords = (f'{name} = "{PASSPHRASE}"' for name in self.users if "init" in argv)
        with piped("[passwords]", *passwords) as descriptor:
            return RunningCommand(
                lambda terminal, parsed, _pause: executor_command.run(
                    terminal, parsed, context
                ),
                *("executor", *argv, "--secrets-fd", descriptor),
            )

    def install(self, roster: Path) -> None:
        self._require_two_admins()
        self._init(roster, *APPROVERS)

    def run_init(self, roster: Path, *confirmed: str) -> RunningCommand:
        connect = "--connect", f"embedded:{self._cluster.path}", "--as", OWNER
        confirm = (word for name in confirmed for word in ("--confirm", name))
        return self._run("init", *connect, "--roster", roster, *confirm)

    def _init(self, roster: Path, *confirmed: str) -> None:
        command = self.run_init(roster, *confirmed)
        assert command.code == ExitCode.DONE, command.output

    def install_again(self) -> None:
        """Have the admins reset the passwords, and run ``init`` with the restored roster."""
        password = Secret(PASSPHRASE)
        with closing(self._cluster.session()) as hsm:
            hsm.ask(requests.LogIn(_ADMINS[0], Role.ADMIN, password))
            for name in APPROVERS:
                token = hsm.ask(requests.GenerateToken(Service.USER))
                approval = approved(token, *_ADMINS, role="admin")
                hsm.ask(requests.ChangePassword(name, Role.CRYPTO_USER, password, approval))
        self._init(self.home.places.executor_folder / "roster.json")

    def unlocked_users(self) -> list[str]:
        """Return the users who can log in with the password that the admins gave them."""
        users = []
        for name in APPROVERS:
            with closing(self._cluster.session()) as hsm, suppress(HsmRefusedError):
                hsm.ask(requests.LogIn(name, Role.CRYPTO_USER, Secret(PASSPHRASE)))
                users.append(name)
        return users

    def _require_two_admins(self) -> None:
        password = Secret(PASSPHRASE)
        with closing(self._cluster.session()) as hsm:
            hsm.ask(requests.LogIn(_ADMINS[0], Role.ADMIN, password))
            hsm.ask(requests.CreateUser(_ADMINS[1], Role.ADMIN, password))
            for name in _ADMINS:
                hsm.ask(requests.LogOut())
                hsm.ask(requests.LogIn(name, Role.ADMIN, password))
                register(hsm, name)
            hsm.ask(requests.SetQuorumValue(Service.QUORUM, 2))
            token = hsm.ask(requests.GenerateToken(Service.QUORUM))
            approval = approved(token, *_ADMINS, role="admin")
            hsm.ask(requests.SetQuorumValue(Service.USER, 2, approval))

    def pin(self, roster: Path) -> tuple[bool, str]:
        """Run ``executor update``, and return whether it succeeded and its output."""
        command = self._run("update", "--roster", roster)
        return command.code == ExitCode.DONE, command.output

    def connect(self, coordinator: str, _connection: object = None) -> ExecutorConnection:
        return self._connect(coordinator, lambda: self._on_connect(coordinator))

    def _connect(self, coordinator: str, on_open: Callable[[], object]) -> ExecutorConnection:
        def run(read_line, send) -> None:
            folder = ExecutorFolder(self.home.places, self._journal())
            dependencies = ServingDependencies(
                self._cluster.session, self.home.clock, read_line, send, self.errors.append, {}
            )
            try:
                serve(folder, REQUESTERS[coordinator], dependencies)
            except Exception as error:  # noqa: BLE001  # reported by the test's thread
                self.errors.append(error)

        pipes = self.home.folder.with_suffix(f".pipes-{len(self._connections)}")
        connection = ExecutorConnection(pipes, run, on_open)
        self._connections.append(connection)
        return connection

    def refusal(self) -> str:
        """Return why the executor ends a new session, or "" if it does not."""
        with closing(self._connect("north", tuple)) as connection, suppress(ApproverError):
            connection.ask(requests.LogIn(OWNER, Role.CRYPTO_USER, Secret("")))
        return str(self.errors.pop().detail) if self.errors else ""

    def verdicts(self, sheets: Iterable[bytes]) -> Verdicts:
        """Return the pinned roster, the receipts, and the rejections of some operations."""
        files = (parse_request(it) if is_request(it) else parse_operation(it) for it in sheets)
        folder = ExecutorFolder(self.home.places, self._journal())
        verdicts: Verdicts = {"the roster": folder.roster_file.stored()}
        verdicts |= {it.name: it.read_bytes() for it in folder.path.glob("*.receipt.json")}
        with closing(self._connect("north", tuple)) as connection:
            for scope in {rejection_scope(file.sheet).to_text() for file in files}:
                for rejection in connection.ask(requests.ListRejections(scope)):
                    verdicts[f"the executor's {read_facts(rejection).reason}"] = rejection
        return verdicts

    def send_unchecked(self, digest: str, payload: str, files: Iterable[bytes]) -> str:
        """Send a token's signed files in its session, as a coordinator's own program could.

        Nothing is checked, and no rejection is sent. Returns the refusal, or "" if it signed.
        """
        (connection,) = (it for it in self._connections if digest in it.tokens)
        documents = [json.loads(data) for data in files]
        token, sheet = (
            _merged([it for it in documents if field in it])
            for field in ("approval_data", "payloadType")
        )
        evidence = requests.SignEvidence(sheet, payee_list(payload))
        unused = Mechanism.ECDSA, Hash.SHA256, KeyFilter("0x1"), b""
        try:
            connection.ask(requests.Sign(*unused, approval=token, evidence=evidence))
        except HsmRefusedError as error:
            return str(error.detail)
        return ""


def _merged(documents: Sequence[dict]) -> bytes:
    signatures = {json.dumps(it): it for file in documents for it in file["signatures"]}
    return json.dumps({**documents[0], "signatures": list(signatures.values())}).encode()


class PolicyAuthor:
    """A computer with the latest roster. Its methods return a new roster file."""

    def __init__(self, home: Home, first: RosterFile) -> None:
        self._folder, self._numbers = home.folder, count(1)
        self._folder.mkdir()
        journal = Journal(self._folder / "journal.jsonl", home.clock)
        self._roster_file = RosterFile(
            self._folder / "roster.json", journal, key_owners=lambda: [OWNER]
        )
        self._policies = PolicyEditor(self._roster_file, journal, home.clock)
        roster = first.stored()
        members = tuple(replace(user, person=user.username) for user in roster.members)
        self._roster_file.path.write_bytes(roster_file.dump(replace(roster, members=members)))
        self._roster_file.cluster = first.cluster

    def _write(self, roster: roster_file.Roster) -> Path:
        path = self._folder / f"roster-{next(self._numbers)}.json"
        path.write_bytes(roster_file.dump(roster))
        return path

    def export(self) -> Path:
        return self._write(self._roster_file.load())

    def _draft(self, rules: Rules):
        policy = replace(
            self._roster_file.load().policy,
            requires_sheet=True,
            needed=rules.needed,
            excludes_requester=rules.excludes_requester,
            required_persons=frozenset(rules.required),
        )
        return self._policies.draft(WantedPolicy(policy, OWNER))

    def change(self, rules: Rules, signers: Sequence[str]) -> Path:
        return self._write(
            self._policies.put_into_force(
                _signed(self._draft(rules), signers), decide((), "", None)
            )
        )

    def forge(self, rules: Rules, forgery: Forgery, signers: Sequence[str], *, is_alone: bool):
        """Edit the roster. If ``is_alone``, the earlier changes are removed from it."""
        roster, change = self._roster_file.load(), policy_file.change_of(self._draft(rules))
        before = {
            Forgery.TOO_FEW_KEYS: change.before,
            Forgery.NO_RULES_BEFORE: policy_file.QuorumPolicy(Policy()),
            Forgery.ONE_KEY_BEFORE: replace(
                change.before, policy=Policy(requires_sheet=True), to_change=1
            ),
        }[forgery]
        token = _signed(policy_file.new(replace(change, before=before)), signers)
        step = PolicyStep(token, tuple(key_of(name).public for name in signers))
        steps = (step,) if is_alone else (*roster.steps, step)
        return self._write(replace(roster, policy=change.after.policy, steps=steps))


def _signed(token, signers: Sequence[str]):
    return token.signed(*(signature_of(key_of(name), token) for name in signers))
