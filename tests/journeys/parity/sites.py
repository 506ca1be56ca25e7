# SPDX-License-Identifier: Apache-2.0
"""The clusters and homes from which the parity table's front ends start."""

import io
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from dataclasses import replace
from os import mkfifo
from pathlib import Path
from threading import Thread

from approver_gui.app import main
from approver_gui.cli.exit_codes import fail
from approver_gui.cli.signals import SignalHandler
from approver_gui.cli.terminal import Terminal
from approver_gui.dependencies import Dependencies
from approver_gui.errors import ApproverError
from approver_gui.features.executor.serving import ServingDependencies, serve
from approver_gui.features.setup.cli import setup_command
from approver_gui.flows.ceremony.sheets import attached_files
from approver_gui.flows.cluster.setup_dependencies import SetupDependencies
from approver_gui.hsm.executor_session import ExecutorSession
from approver_gui.keys.algorithms import KeyKind
from approver_gui.keys.store import KeyStore
from approver_gui.keys.team.roster import dump
from tests.cli.codes import DONE
from tests.cli.console import CommandResult, fail_on_prompt, piped, run_directly
from tests.coins import wallet
from tests.features.executor.served import ServedExecutor
from tests.features.setup.harness import CLUSTER_CONFIG, USERS, SetupHarness, cached_step, login
from tests.flows.cluster_harness import CoordinatorHarness, FaultyHsm, a_roster
from tests.journeys.parity.exchange import Exchange
from tests.journeys.parity.terms import Subject
from tests.keys.stand_ins import FAST_ARGON2, Clock, raise_no_keyring

CONFIG = replace(CLUSTER_CONFIG, key=replace(CLUSTER_CONFIG.key, kind=KeyKind.P256))
NEW_KEY = "new key of user2"
_PLAN = """\
version = 1
rehearse = {rehearse}
[cluster]
plane = "embedded"
connect = "embedded:the.cluster"
[authority]
name = "ours"
common_name = "Our authority"
[registrations]
folder = "stick"
[key]
owner = "user1"
label = "release-key"
kind = "ec-secp256r1"
share_with = ["user2", "user3"]
manage = 2
use = 2
[quorum]
declined = "three people, who are all here"
[[users]]
name = "user1"
role = "crypto-user"
[[users]]
name = "user3"
role = "crypto-user"
[[users]]
name = "user2"
role = "crypto-user"
"""


def run_program(home: Path, *argv: object, drives: Callable = tuple) -> CommandResult:
    """Run a command that needs no cluster."""
    out, err = io.StringIO(), io.StringIO()
    terminal = Terminal(out, err, fail_on_prompt, fail_on_prompt)
    dependencies = Dependencies(
        terminal, {}, Clock(), raise_no_keyring, FAST_ARGON2, Clock()(), drives=drives
    )
    code = main(["--home", str(home), *map(str, argv)], dependencies)
    return CommandResult(code, out.getvalue(), err.getvalue())


def run_command(run: Callable, context: object, *argv: object, password="") -> CommandResult:
    """Run a command on a test's cluster, and report its error as ``main`` does."""

    def command(terminal, arguments):
        try:
            return run(terminal, arguments, context)
        except ApproverError as error:
            return fail(terminal, error, None)

    return run_directly(command, *argv, typed=lambda _prompt: password)


def ethereum_transaction(subject: Subject) -> bytes:
    """Return a payment, or an unlimited allowance if the subject has a stop."""
    if not subject.has_stop:
        return wallet.ethereum_payment()
    allowance = wallet.call_data("095ea7b3", wallet.PAYEE, 2**256 - 1)
    return wallet.ethereum_payment(wallet.USDC, 0, allowance)


def save_first_policy(home: Path, subject: Subject) -> None:
    excludes = subject is Subject.OWNERS_POLICY
    rule = ("--requester", "excluded") if excludes else ("--count", "persons")
    ended = run_program(home, "roster", "policy", "change", *rule)
    assert ended.code == DONE, ended.err


def save_token_to_merge(exchange: Exchange) -> Path:
    """Save another computer's token and sheet on the drive. Returns the roster's path."""
    coordinator = CoordinatorHarness(exchange.folder)
    coordinator.log_in()
    ceremony = coordinator.request()
    (exchange.drive / "token.json").write_bytes(ceremony.original)
    (exchange.drive / "token.sheet.json").write_bytes(attached_files(ceremony).sheet)
    roster = exchange.folder / "roster.json"
    roster.write_bytes(dump(a_roster()))
    return roster


# --- The set-up ---


def run_setup(
    harness: SetupHarness,
    *options: object,
    rehearse: bool = False,
    lost_key: str = "",
    drives: Callable = tuple,
    pause: Callable[[float], None] = fail_on_prompt,
) -> CommandResult:
    """Run ``cluster setup``. ``lost_key`` is the fingerprint of user2's key."""
    plan = harness.folder / "setup.toml"
    more = f'lost_key = "{lost_key}"\n' if lost_key else ""
    plan.write_text(_PLAN.format(rehearse=str(rehearse).lower()) + more)
    dependencies = SetupDependencies(
        places=harness.places,
        clock=harness.clock,
        open_hsm=lambda _connection: harness.connect(),
        store=lambda _folder: harness._store(),
        aws=fail_on_prompt,
        drives=drives,
    )
    keys = KeyStore(harness.places.keys_folder, raise_no_keyring, harness.clock, FAST_ARGON2)
    context = setup_command.SetupContext(dependencies, keys, pause, SignalHandler())
    passwords = (f'{name} = "word of {name}"' for name in ("admin", *USERS))
    with piped("[passwords]", *passwords) as descriptor:
        argv = "cluster", "setup", "--plan", plan, "--secrets-fd", descriptor, *options
        return run_command(setup_command.run, context, *argv)


@cached_step
def set_up_to_the_key(harness: SetupHarness):
    """Leave only the test signature to do."""
    harness.registered(CONFIG)
    return harness.refreshed_flow().make_key(login("user1"))


@cached_step
def set_up_with_policy(harness: SetupHarness, subject: Subject):
    set_up_to_the_key(harness)
    ended = run_setup(harness)
    assert ended.code == DONE, ended.out + ended.err
    save_first_policy(harness.folder / "home", subject)
    return harness.flow().read_facts()


def prepare_lost_key(harness: SetupHarness, exchange: Exchange) -> None:
    """Finish a set-up with a policy. Only the others can approve user2's new key."""
    is_owners = exchange.situation.subject is Subject.OWNERS_POLICY
    set_up_with_policy(harness, Subject.OWNERS_POLICY if is_owners else Subject.USUAL)
    exchange.approvers = "user1", "user3"
    exchange.objector, exchange.objectors_key = "user2", NEW_KEY


# --- The executor ---


@contextmanager
def executor_session(executor: ServedExecutor) -> Iterator[ExecutorSession]:
    """Yield a coordinator's session with ``serve``, which runs on a thread.

    ``cat`` takes the place of OpenSSH.
    """
    requests, answers = (executor.folder.path / name for name in ("requests", "answers"))
    for path in (requests, answers):
        path.unlink(missing_ok=True)
        mkfifo(path)

    def run() -> None:
        with requests.open("rb") as source, answers.open("wb", buffering=0) as target:
            dependencies = ServingDependencies(
                lambda _connection: FaultyHsm(executor.cluster.session(), executor),
                executor.clock,
                source.readline,
                target.write,
                print,
                {},
            )
            serve(executor.folder, "carol", dependencies)

    thread = Thread(target=run, daemon=True)
    thread.start()
    relay = "sh", "-c", 'cat "$1" & exec cat 3>&1 >"$2"', "sh", str(answers), str(requests)
    with closing(ExecutorSession(relay)) as session:
        yield session
    thread.join(60)
    assert not thread.is_alive()
