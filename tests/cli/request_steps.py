# SPDX-License-Identifier: Apache-2.0
"""Runs the ``request`` commands, and writes the approvers' replies."""

from functools import partial
from pathlib import Path

from cryptography.hazmat.primitives import serialization

from approver_gui.cli.coordinator import request_command
from approver_gui.cli.coordinator.execute_session import ExecuteContext
from approver_gui.flows.ceremony.reviews.requests import RequestStore
from approver_gui.flows.cluster.cluster_connection import Embedded
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.flows.gate.names import rejection_name, scope_digest
from approver_gui.tokens.request_file import parse_request
from tests.cli.codes import DONE
from tests.cli.console import PASSPHRASE, Console, run_directly
from tests.cli.execute_harness import ExecuteHarness
from tests.flows.ceremony.replies import acceptance_of
from tests.flows.cluster_harness import ADMINS
from tests.hsm.approvers import key_of


def create_request(terminal: ExecuteHarness, *options: object, who: str = "user1") -> Path:
    """Run ``request create``, and return the path of the request."""
    cluster, role = terminal.desk, "admin" if who in ADMINS else "crypto-user"
    context = ExecuteContext(cluster._connect, cluster.journal, cluster.clock, terminal.roster)
    ended = run_directly(
        partial(request_command.create, context=context),
        *("request", "create", "--connect", "embedded:x", "--as", who, "--role", role),
        *(*options, "--out", terminal.drive, "--json"),
        typed=lambda _prompt: f"word of {who}",
    )
    return Path(ended.json["requests"][0]["file"])


def request_signature(terminal: ExecuteHarness) -> Path:
    return create_request(
        terminal, "--sign", terminal.folder / "payment.json", "--key", "release-key"
    )


def save_replies(path: Path, *names: str, make=acceptance_of) -> list[Path]:
    request = parse_request(path.read_bytes())
    files = dict(make(request, name) for name in names)
    for name, data in files.items():
        (path.parent / name).write_bytes(data)
    return [path.parent / name for name in files]


def despite(path: Path, name: str) -> tuple[str, str]:
    """Return the option that passes a user's rejection of a request."""
    return "--despite", rejection_name(
        name, scope_digest(parse_request(path.read_bytes()).sheet)
    )


def approver_console(terminal: ExecuteHarness, name: str) -> Console:
    console, path = Console(terminal.folder / name), terminal.folder / f"{name}.pem"
    console.clock = terminal.desk.clock
    key = serialization.load_der_private_key(key_of(name).der(), None)
    form = serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8
    path.write_bytes(key.private_bytes(*form, serialization.NoEncryption()))
    ended = console.run(
        "keys", "import", "mine", path, "--passphrase-only", typed=[PASSPHRASE] * 2
    )
    assert ended.code == DONE, ended.err
    return console


def run_in_session(terminal, coordinator, run, command, *options):
    """Run a command on the in-memory cluster, with the coordinator's home folder."""
    cluster = terminal.desk
    recognition = ClusterRecognition(coordinator.places, cluster.clock)
    recognition.approach(Embedded(terminal.folder / "cluster.json"))
    context = ExecuteContext(
        cluster._connect,
        recognition.journal,
        cluster.clock,
        terminal.roster,
        terminal._pause,
        recognition=recognition,
        requests=RequestStore.of(coordinator.places),
    )
    login = ("--connect", "embedded:x", "--as", "user1", "--role", "crypto-user")
    argv = (*command, *login, *options, "--roster", terminal.roster, "--json")
    return run_directly(
        lambda *given: run(*given, context), *argv, typed=lambda _: "word of user1"
    )
