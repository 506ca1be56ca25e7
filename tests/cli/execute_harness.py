# SPDX-License-Identifier: Apache-2.0
"""Test harnesses for ``execute``, with an in-memory cluster and scripted approvers."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import cache, partial
from pathlib import Path
from typing import Any

from approver_gui.cli.coordinator import execute_command
from approver_gui.cli.coordinator.execute_session import ExecuteContext
from approver_gui.flows.ceremony.operations.signatures import SignatureStore
from approver_gui.flows.exchange.nearby_files import SHEET_ENDING
from approver_gui.keys.team.roster import dump
from approver_gui.signing.token_file import ServiceToken
from approver_gui.tokens.codec import parse
from approver_gui.tokens.operation_file import parse_operation
from tests.cli.codes import DONE
from tests.cli.console import CommandResult, run_directly
from tests.features.setup.cluster.certificate_builders import Ca, certificates
from tests.flows.cluster_harness import (
    ADMINS,
    DOCUMENT,
    CoordinatorHarness,
    a_roster,
    public_key_of,
)
from tests.hsm.approvers import approved, approved_sheet

BATCH_FILES = ("a.json", "b.json", "c.json")
FIRST_CA, SECOND_CA, THIRD_CA = (
    Ca(name, "P-256") for name in ("First CA", "Second CA", "Third CA")
)
NEW_PASSWORD = "a new password"


class ExecuteHarness:
    """A terminal connected to an in-memory cluster, with scripted approvers."""

    def __init__(self, folder) -> None:
        self.desk = CoordinatorHarness(folder)
        self.folder = folder
        self.drive = folder / "stick"
        self.drive.mkdir()
        self.token, self.out = folder / "token.json", folder / "signature"
        (folder / "payment.json").write_bytes(DOCUMENT)
        self.roster = folder / "own roster.json"
        self.roster.write_bytes(dump(a_roster()))
        self.signature_store = SignatureStore(folder / "signatures")
        self.waits = 0
        self._script: Iterator[Callable[[], object]] = iter(())
        self.new_password = ""
        self.password = ""

    def run(self, *argv: object, who: str = "user1", meanwhile=()) -> CommandResult:
        """Run ``execute``; each time it waits, call the next action in ``meanwhile``."""
        role = "admin" if who in ADMINS else "crypto-user"
        base = ["execute", "--connect", "embedded:x", "--as", who, "--role", role]
        places = ["--out-token", self.token, "--watch", self.drive]
        self._script = iter(meanwhile)
        self.password = self.password or f"word of {who}"
        coordinator = ExecuteContext(
            connect=self.desk._connect,
            journal=self.desk.journal,
            clock=self.desk.clock,
            roster_file=self.roster,
            pause=self._pause,
            signature_store=self.signature_store,
        )
        run = partial(execute_command.run, context=coordinator)
        return run_directly(run, *base, *places, *argv, typed=self._answer)

    def sign(self, *argv: object, **more: Any) -> CommandResult:
        """Sign the document with the key that needs two approvals."""
        what = ["--sign", self.folder / "payment.json", "--key", "release-key"]
        return self.run(*what, "--out", self.out, *argv, **more)

    def add_approvals(self, *names: str) -> Callable[[], object]:
        """Return an action that saves these users' signed files to the USB drive."""

        def put() -> None:
            file = self.token.read_bytes()
            role = "admin" if names[0] in ADMINS else "crypto-user"
            for name in names:
                path = self.drive / f"{name}.signed.json"
                path.write_bytes(approved(file, name, role=role))

        return put

    def asked(self) -> ServiceToken:
        token = parse(self.token.read_bytes())
        assert isinstance(token, ServiceToken)
        return token

    def next_token(self) -> None:
        """Empty the USB drive and choose a new file name for the next token."""
        for path in self.drive.iterdir():
            path.unlink()
        self.token = self.token.with_name(f"next {self.token.name}")

    def public(self, label: str = "release-key") -> bytes:
        return public_key_of(self.desk.cluster.state, label)

    def _pause(self, seconds: float) -> None:
        self.waits += 1
        assert self.waits < 1000
        self.desk.pass_time(seconds)
        next(self._script, lambda: None)()

    def _answer(self, question: str) -> str:
        if question.startswith("New password for"):
            return self.new_password
        assert question.startswith("Password for")
        return self.new_password if "new user" in question else self.password


def both_approve(terminal: ExecuteHarness) -> Callable[[], object]:
    """Return a scripted step in which user2 and user3 return their approvals."""
    return terminal.add_approvals("user2", "user3")


class BatchTerminal(ExecuteHarness):
    """A terminal with a folder of files to sign and folders for the output."""

    def __init__(self, folder) -> None:
        super().__init__(folder)
        self.files = folder / "files"
        self.token, self.out = folder / "tokens", folder / "signatures of files"
        for path in (self.files, self.token, self.out):
            path.mkdir()
        for name in BATCH_FILES:
            (self.files / name).write_bytes(name.encode())

    def sign_all(self, *argv, key="release-key", **more):
        return self.run("--sign", self.files, "--key", key, "--out", self.out, *argv, **more)

    def approve(self, *letters):
        """Return an action in which two users approve the tokens of the given files.

        Each signed file is saved next to its token.
        """

        def put():
            for letter in letters:
                (sheet,) = self.token.glob(f"*/?-{letter}-*.sheet.json")
                token = sheet.with_name(sheet.name.replace(".sheet", ""))
                signed = approved(token.read_bytes(), "user2", "user3")
                token.with_suffix(".signed.json").write_bytes(signed)

        return put

    def saved(self):
        return sorted(path.name for path in self.out.glob("*.sig.b64"))


@cache  # ECDSA signatures differ each time
def root_pem(ca: Ca) -> bytes:
    return certificates([ca])[0]


class AdminTerminal(ExecuteHarness):
    """A terminal connected to an hsm2m.medium cluster that needs two admin approvals."""

    def __init__(self, folder: Path) -> None:
        super().__init__(folder)
        self.cluster, self.new_password = self.desk.cluster, NEW_PASSWORD
        self.set_quorum_values(user=2, quorum=2, cluster=2)

    def set_quorum_values(self, **values: int) -> None:
        self.cluster.state = replace(self.cluster.state, quorum_values=values)

    def execute(self, *options: object, who: str = "admin"):
        """Execute an approved operation, and return the sheet that the approvers received."""
        self.next_token()
        ended = self.run(*options, who=who, meanwhile=[self.add_approvals(*ADMINS)])
        assert ended.code == DONE, ended.out + ended.err
        assert "Receipt: " in ended.err
        sheet = self.token.with_name(self.token.stem + SHEET_ENDING)
        return parse_operation(sheet.read_bytes()).sheet

    def anchor_file(self, content: bytes) -> Path:
        path = self.folder / "ca.pem"
        path.write_bytes(content)
        return path

    def register(self, ca: Ca):
        path = self.anchor_file(root_pem(ca))
        return self.execute("--register-trust-anchor", path)

    def give_mfa(self, account: str) -> None:
        """Register the user's quorum key for MFA as well."""
        accounts = dict(self.cluster.state.accounts)
        accounts[account] = replace(accounts[account], mfa_key=accounts[account].quorum_key)
        self.cluster.state = replace(self.cluster.state, accounts=accounts)


def write_input(terminal, name, data):
    (terminal.folder / name).write_bytes(data)
    return terminal.folder / name


def sign_with_approvals(
    terminal, name, data, *options, key="release-key", warning="", code=DONE
):
    """Sign data with approvals of the token and the sheet, and return the output file."""

    def approve():
        sheet = terminal.token.with_suffix(".sheet.json").read_bytes()
        signed = approved_sheet(parse_operation(sheet), "user2", "user3")
        (terminal.drive / "signed.sheet.json").write_bytes(signed)
        both_approve(terminal)()

    terminal.next_token()
    source, out = write_input(terminal, f"{name}.der", data), terminal.folder / name
    ended = terminal.run(
        "--sign", source, "--key", key, "--out", out, *options, meanwhile=[approve]
    )
    assert ended.code == code, ended.err
    assert warning in ended.err if warning else "same number" not in ended.err
    return out


def receipt_path(out):
    return out.with_name(f"{out.name}.receipt.json")
