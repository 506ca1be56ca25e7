# SPDX-License-Identifier: Apache-2.0
"""A coordinator who signs through an executor with the commands."""

import io
from contextlib import closing
from pathlib import Path

from approver_gui.app import main
from approver_gui.cli.terminal import Terminal
from approver_gui.dependencies import Dependencies
from approver_gui.journal import JournalEvent
from approver_gui.keys.algorithms import KeyKind
from approver_gui.keys.team.signers import signature_over
from approver_gui.tokens import rejection
from approver_gui.tokens.operation_file import parse_operation
from tests.cli.codes import DONE
from tests.cli.console import CommandResult, fail_on_prompt, last_given
from tests.features.executor.harness import LABEL, OWNER, ExecutorHost, now
from tests.hsm.approvers import approved, approved_sheet, key_of
from tests.keys.stand_ins import FAST_ARGON2, raise_no_keyring

PAYMENT = b'{"pay": "10.00", "to": "supplier"}'


class WatchedStream(io.StringIO):
    """An error stream that runs an action when a command starts to wait for approvals."""

    def __init__(self, action, when_blocked=lambda: None) -> None:
        super().__init__()
        self._action, self._when_blocked = action, when_blocked

    def write(self, text):
        if text.startswith("Waiting for") and "approvals" in text:
            self._action()
        if text.startswith("Not executing yet"):
            self._when_blocked()
        return super().write(text)


class ExecutorClient:
    """A coordinator's computer, which knows no password. Any prompt fails the command."""

    def __init__(self, host: ExecutorHost, name="coordinator", connect="") -> None:
        self.executor_host, self.folder, self.connect = (
            host,
            host.base / name,
            connect or host.via,
        )
        self.folder.mkdir()
        self.payload = self.folder / "payment.json"
        self.payload.write_bytes(PAYMENT)
        self._runs = 0

    def run(self, *argv, meanwhile=lambda: None, when_blocked=lambda: None) -> CommandResult:
        out, err = io.StringIO(), WatchedStream(meanwhile, when_blocked)
        dependencies = Dependencies(
            Terminal(out, err, fail_on_prompt, fail_on_prompt),
            {},
            now,
            raise_no_keyring,
            FAST_ARGON2,
        )
        code = main(last_given(["--home", self.folder / "home", *argv]), dependencies)
        return CommandResult(code, out.getvalue(), err.getvalue())

    @property
    def login(self):
        return "--connect", self.connect, "--as", OWNER

    def execute(
        self, *argv, by=("user1", "user2"), rejected_by=(), is_batch=False
    ) -> CommandResult:
        """Run ``execute`` in a new folder, and answer all its tokens."""
        self._runs += 1
        self.drive, results = (self.folder / f"{n}{self._runs}" for n in ("drive", "results"))
        self.drive.mkdir()
        results.mkdir()
        self.out = results if is_batch else results / "signed"
        tokens = self.drive if is_batch else self.drive / "token.json"
        files = ("--out-token", tokens, "--watch", self.drive, "--out", self.out)
        return self.run(
            *("execute", *self.login, *argv, *files, "--roster", self.executor_host.roster),
            *("--wait", 60),
            meanwhile=lambda: self.answer(by, rejected_by),
        )

    def sign(self, *argv, **more) -> CommandResult:
        return self.execute("--sign", self.payload, "--key", LABEL, *argv, **more)

    def public_key(self) -> Path:
        path = self.folder / "key.pem"
        ended = self.run("hsm", "public-key", *self.login, "--key", LABEL, "--out", path)
        assert ended.code == DONE, ended.err
        return path

    def answer(self, approvers, rejecters) -> None:
        for number, path in enumerate(sorted(self.drive.rglob("*.sheet.json"))):
            sheet = parse_operation(path.read_bytes())
            token = path.with_name(path.name.replace(".sheet.json", ".json")).read_bytes()
            for name in rejecters:
                body = rejection.body_of(
                    rejection.Rejection(sheet.sheet.token, name, "Why?", sheet.sheet.made_at)
                )
                signature = signature_over(key_of(name), rejection.signed_bytes(body))
                rejected = self.drive / f"{number}.{name}.rejected.json"
                rejected.write_bytes(rejection.dump(body, signature))
            if approvers:
                stem = f"{self.drive}/{number}.signed"
                Path(f"{stem}.json").write_bytes(approved(token, *approvers))
                Path(f"{stem}.sheet.json").write_bytes(approved_sheet(sheet, *approvers))


def initialised_host(folder, kind=KeyKind.P256):
    host = ExecutorHost(folder, kind)
    assert host.init().code == DONE
    return closing(host)


def execution_count(host):
    return len(host.journal.find(JournalEvent.EXECUTION_DONE))


def refused_checks(host):
    """Return the ID of the check behind each refusal in the executor's journal."""
    return [entry.text("check") for entry in host.journal.find(JournalEvent.EXECUTION_REFUSED)]
