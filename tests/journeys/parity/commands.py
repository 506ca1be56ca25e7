# SPDX-License-Identifier: Apache-2.0
"""The parity table's commands. Each driver makes one attempt, with or without a reason."""

from collections.abc import Callable
from contextlib import closing
from functools import partial

from approver_gui.cli.coordinator import execute_command, request_command
from approver_gui.cli.coordinator.execute_session import ExecuteContext
from approver_gui.coins.secp256k1 import public_key_of
from approver_gui.flows.ceremony.reviews.requests import RequestStore
from approver_gui.flows.cluster.cluster_connection import Embedded
from approver_gui.flows.cluster.cluster_connection import parse as parse_connection
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.hsm.requests import DeleteUser, Sign
from approver_gui.keys.algorithms import KeyKind
from approver_gui.keys.team.roster import dump
from tests.cli.codes import DONE, REFUSED
from tests.cli.console import CommandResult, Console, output_of, printed_despite
from tests.cli.roster_console import RosterConsole
from tests.coins.wallet import bitcoin_payment
from tests.features.executor.served import OWNER, ServedExecutor
from tests.features.setup.harness import SetupHarness
from tests.flows import cluster_harness
from tests.flows.cluster_harness import ADMINS, DOCUMENT, CoordinatorHarness, a_roster
from tests.hsm.approvers import key_of, public_pem, signed
from tests.journeys.parity import sites
from tests.journeys.parity.exchange import Exchange
from tests.journeys.parity.terms import Outcome, Subject

_WAIT = "--wait", 12  # seconds on the test's clock; enough to give up on a damaged file


def _outcome(exchange: Exchange, ended: CommandResult, went_ahead: object) -> Outcome:
    return Outcome(
        bool(went_ahead), output_of(ended), exchange.entries(), ended.code, exchange.was_named
    )


def _answering(
    exchange: Exchange, reason: str, run: Callable[..., CommandResult]
) -> CommandResult:
    """Run a command with a reason, and again with the names that its refusal prints."""
    if not reason:
        return run()
    ended = run("--override-reason", reason)
    if not (names := printed_despite(ended)):
        return ended
    assert ended.code == REFUSED, output_of(ended)
    exchange.next_attempt()
    most = exchange.situation.most_names
    return run("--override-reason", reason, *names[: most and 2 * most])


def _pause(exchange: Exchange, pass_time: Callable[[float], None]) -> Callable[[float], None]:
    """Return the function that a waiting command calls between its looks."""
    script = exchange.play()

    def pause(seconds: float) -> None:
        pass_time(seconds)
        next(script, None)
        exchange.before_each_scan()

    return pause


# --- execute and request status ---


class _Coordinator:
    """A coordinator's terminal, with a cluster in memory that may be behind an executor."""

    def __init__(self, exchange: Exchange, executor: ServedExecutor | None = None) -> None:
        self.exchange, self._executor = exchange, executor
        self.harness = CoordinatorHarness(exchange.folder)
        self.payload = exchange.folder / "payment.txt"
        self.payload.write_bytes(DOCUMENT)
        self.roster = exchange.folder / "roster.json"
        self.roster.write_bytes(dump(executor.roster if executor else a_roster()))
        self.out = exchange.folder / "out"
        self.out.mkdir()
        self._host = executor or self.harness
        if files := exchange.situation.files:
            key = cluster_harness.public_key_of(self._host.cluster.state, "release-key")
            earlier, payload = files(key)
            self._sign_earlier(earlier)
            self.payload.write_bytes(payload)
        exchange.begin()

    def _sign_earlier(self, data: bytes) -> None:
        exchange = self.exchange
        self.exchange = exchange.earlier()
        self.payload.write_bytes(data)
        ended = self.execute("", *self.signing, "--out", self.exchange.folder / "signature")
        assert ended.code == DONE, ended.err
        self._host.asked.clear()
        self.exchange = exchange

    def signatures(self) -> int:
        """Return how many signatures the cluster was asked for."""
        return sum(isinstance(request, Sign) for request in self._host.asked)

    def run(self, command: Callable, *argv: object, who="user1") -> CommandResult:
        if not self._executor:
            return self._run(command, argv, who, self.harness._connect)
        with sites.executor_session(self._executor) as session:
            return self._run(command, argv, OWNER, lambda: session)

    def _run(
        self, command: Callable, argv: tuple, who: str, connect: Callable
    ) -> CommandResult:
        exchange, harness = self.exchange, self.harness
        recognition = ClusterRecognition(exchange.places, harness.clock)
        embedded = Embedded(self.payload.with_name("cluster.json"))
        recognition.approach(parse_connection("executor:host") if self._executor else embedded)
        context = ExecuteContext(
            connect,
            recognition.journal,
            harness.clock,
            exchange.places.roster_file,
            _pause(exchange, harness.pass_time),
            recognition=recognition,
            requests=RequestStore.of(exchange.places),
            is_executor=bool(self._executor),
            drives=exchange.drives,
        )
        role = "admin" if who in ADMINS else "crypto-user"
        login = "--connect", "embedded:x", "--as", who, "--role", role, "--roster", self.roster
        return sites.run_command(command, context, *argv, *login, password=f"word of {who}")

    def execute(self, reason: str, *operation: object, token="token.json", **more):
        exchange = self.exchange

        def run(*answer: str) -> CommandResult:
            watched = exchange.mail if exchange.situation.by_mail else exchange.drive
            name = f"next-{token}" if token and exchange.was_named else token
            folders = "--out-token", exchange.drive / name, "--watch", watched
            argv = "execute", *operation, *folders, *_WAIT, *answer
            return self.run(execute_command.run, *argv, **more)

        return _answering(exchange, reason, run)

    @property
    def signing(self) -> tuple[object, ...]:
        return "--sign", self.payload, "--key", "release-key"

    def request(self, operation: tuple[object, ...]) -> None:
        argv = "request", "create", *operation, "--out", self.exchange.drive
        ended = self.run(request_command.create, *argv)
        assert ended.code == DONE, ended.err


def execute_token(exchange: Exchange, reason: str) -> Outcome:
    if exchange.situation.subject.is_deletion:
        return _execute_deletion(exchange, reason)
    coordinator = _Coordinator(exchange)
    out = coordinator.out / "signature"
    ended = coordinator.execute(reason, *coordinator.signing, "--out", out)
    assert coordinator.signatures() == out.exists()
    return _outcome(exchange, ended, out.exists())


def _execute_deletion(exchange: Exchange, reason: str) -> Outcome:
    coordinator = _Coordinator(exchange)
    coordinator.harness.raise_m()
    exchange.approvers, exchange.role = ADMINS[1:], "admin"
    if exchange.situation.subject is Subject.CHECKED_DELETION:
        free = "--sign", coordinator.payload, "--key", "free-key"
        listed = coordinator.execute("", *free, "--out", coordinator.out / "signature")
        assert listed.code == DONE, listed.err
    ended = coordinator.execute(reason, "--delete-user", "user3", who="admin")
    return _outcome(exchange, ended, coordinator.harness.asked_for(DeleteUser))


def execute_batch(exchange: Exchange, reason: str) -> Outcome:
    """Sign two files. The situation is about the second."""
    coordinator = _Coordinator(exchange)
    files = exchange.folder / "files"
    files.mkdir()
    (files / "a.txt").write_text("The first file")
    coordinator.payload.rename(files / "b.txt")
    operation = "--sign", files, "--key", "release-key", "--out", coordinator.out
    ended = coordinator.execute(reason, *operation, token="")
    assert coordinator.signatures() == len([*coordinator.out.glob("*.sig.b64")])
    return _outcome(exchange, ended, (coordinator.out / "b.txt.sig.b64").exists())


def execute_transaction(exchange: Exchange, reason: str) -> Outcome:
    """Sign a transaction, by default with two inputs. The situation is about the second."""
    coordinator = _Coordinator(exchange)
    operation, parts = _transaction(coordinator)
    out = coordinator.out / "signed"
    ended = coordinator.execute(reason, *operation, "--out", out)
    assert coordinator.signatures() == (parts if out.exists() else 0)
    return _outcome(exchange, ended, out.exists())


def _transaction(coordinator: _Coordinator) -> tuple[tuple[object, ...], int]:
    """Create a key and a transaction, and return its options and number of signatures."""
    subject, cluster = coordinator.exchange.situation.subject, coordinator.harness.cluster
    cluster_harness._make(cluster, "coin-key", KeyKind.K256, subject.quorum)
    if subject.is_transaction:
        network, parts, data = "eip155:1", 1, sites.ethereum_transaction(subject)
    else:
        point = public_key_of(cluster_harness.public_key_of(cluster.state, "coin-key"))
        network, parts, data = "bitcoin", 2, bitcoin_payment(point, 2)
    file = coordinator.exchange.folder / "transaction"
    file.write_bytes(data)
    return ("--sign-transaction", file, "--network", network, "--key", "coin-key"), parts


def execute_with_executor(exchange: Exchange, reason: str) -> Outcome:
    coordinator = _Coordinator(exchange, ServedExecutor(exchange.folder / "executor"))
    out = coordinator.out / "signature"
    ended = coordinator.execute(reason, *coordinator.signing, "--out", out)
    assert coordinator.signatures() == out.exists()
    return _outcome(exchange, ended, out.exists())


def request_status(exchange: Exchange, reason: str) -> Outcome:
    subject = exchange.situation.subject
    has_executor = subject is Subject.WITH_EXECUTOR
    executor = ServedExecutor(exchange.folder / "executor") if has_executor else None
    coordinator = _Coordinator(exchange, executor)
    coordinator.request(
        _transaction(coordinator)[0] if subject.is_transaction else coordinator.signing
    )
    request, watched = exchange.token, exchange.drive
    if exchange.situation.by_mail:
        request, watched = exchange.copy_token(), exchange.mail
    argv = "request", "status", request, "--watch", watched, "--roster", coordinator.roster

    def status(terminal, command_line, clock):
        recognition = ClusterRecognition(exchange.places, clock)
        given = terminal, command_line, RequestStore.of(exchange.places), recognition, clock
        return request_command.status(*given, drives=exchange.drives)

    run = partial(sites.run_command, status, coordinator.harness.clock, *argv)
    for _scan in exchange.play():
        run()
    ended = _answering(exchange, reason, partial(run, "--json"))
    assert [row["ready"] for row in ended.json["requests"]] == [ended.json["ready"]]
    return _outcome(exchange, ended, ended.json["ready"])


# --- The set-up and the policy ---


def _run_setup(harness: SetupHarness, exchange: Exchange, reason: str, **more) -> CommandResult:
    def run(*answer: str) -> CommandResult:
        pause = _pause(exchange, lambda s: harness.clock.move(seconds=s))
        options = more | {"pause": partial(more["pause"], pause) if "pause" in more else pause}
        return sites.run_setup(harness, *_WAIT, *answer, drives=exchange.drives, **options)

    return _answering(exchange, reason, run)


def cluster_setup(exchange: Exchange, reason: str) -> Outcome:
    """Finish a set-up with its test signature."""
    with closing(SetupHarness(exchange.folder)) as harness:
        sites.set_up_to_the_key(harness)
        exchange.begin()
        ended = _run_setup(harness, exchange, reason, rehearse=True)
    return _outcome(exchange, ended, harness.asked_for(Sign))


def policy_in_cluster_setup(exchange: Exchange, reason: str) -> Outcome:
    """Replace a lost key. The change of people ends with a policy change."""
    with closing(SetupHarness(exchange.folder)) as harness:
        sites.prepare_lost_key(harness, exchange)
        exchange.begin()

        def pause(wait_for_approvals: Callable[[float], None], seconds: float) -> None:
            if any(exchange.drive.glob("policy-*")):
                wait_for_approvals(seconds)
                return
            token = min(exchange.drive.glob("registration-*.json"))
            (exchange.drive / "new.json").write_bytes(signed(token.read_bytes(), sites.NEW_KEY))
            (exchange.drive / "new.pem").write_bytes(public_pem(sites.NEW_KEY))

        lost_key = key_of("user2").public.fingerprint().hex()
        ended = _run_setup(harness, exchange, reason, lost_key=lost_key, pause=pause)
    return _outcome(exchange, ended, exchange.has_second_policy())


def policy_adopt(exchange: Exchange, reason: str) -> Outcome:
    home = exchange.folder / "home"
    RosterConsole(Console(home), exchange.folder)
    sites.save_first_policy(home, exchange.situation.subject)
    exchange.begin()
    run = partial(sites.run_program, home, "roster", "policy", drives=exchange.drives)
    change = exchange.drive / "change.json"
    asked = run("change", "--sheet", "required", "--as", "admin", "--out", change)
    assert asked.code == DONE, asked.err
    copy = exchange.copy_token()
    for _scan in exchange.play():
        run("adopt", copy)
    ended = _answering(exchange, reason, partial(run, "adopt", *exchange.approvals))
    return _outcome(exchange, ended, exchange.has_second_policy())


# --- merge and tally ---


def _count(exchange: Exchange, reason: str, command: str, *options: object) -> CommandResult:
    exchange.begin()
    roster = sites.save_token_to_merge(exchange)
    run = partial(sites.run_program, exchange.folder / "home", drives=exchange.drives)
    for _scan in exchange.play():
        pass
    files = exchange.token, *exchange.approvals
    argv = command, *files, "--roster", roster, "--need", 2, *options
    return _answering(exchange, reason, partial(run, *argv))


def merge(exchange: Exchange, reason: str) -> Outcome:
    out = exchange.folder / "merged.json"
    ended = _count(exchange, reason, "merge", "--out", out)
    return _outcome(exchange, ended, out.exists())


def tally(exchange: Exchange, _reason: str) -> Outcome:
    ended = _count(exchange, "", "tally", "--json")
    return _outcome(exchange, ended, not ended.json["blocked_by_policy"])
