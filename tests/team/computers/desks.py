# SPDX-License-Identifier: Apache-2.0
"""Two coordinators who share one folder. Each sends files with the window or with commands."""

import csv
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from io import StringIO
from itertools import count
from pathlib import Path

from PySide6.QtWidgets import QAbstractButton, QDialog, QLineEdit

from approver_gui import settings
from approver_gui.cli.coordinator import execute_command
from approver_gui.errors import TokenFileError
from approver_gui.flows.ceremony.operations.signatures import OutputForm
from approver_gui.hsm.types import Role
from approver_gui.keys.team.signers import signature_of
from approver_gui.signing.messages import Secret
from approver_gui.signing.token_file import ServiceToken
from approver_gui.tokens import codec
from approver_gui.tokens.operation_file import parse_operation
from tests.cli.console import CommandResult, printed_despite
from tests.hsm.approvers import approved, approved_sheet, key_of
from tests.journeys.window_user import Effort, WindowUser
from tests.keys.stand_ins import PASSPHRASE, Clock
from tests.team.computers.coordinator import (
    COIN_KEY,
    FILE_KEY,
    HOST,
    CoordinatorComputer,
    TeamCluster,
    installation,
)
from tests.team.computers.executor import ExecutorComputer
from tests.team.computers.front_ends import SCANS, Home
from tests.team.ledger import APPROVERS, REQUESTERS
from tests.ui.coordinator.stage import CoordinatorStage

OTHERS = "user3", "user4"
DIFFERENT = "--different"  # instead of a reason, for a command
_GO_AHEAD = "Request .*token|Sign|Execute"


@dataclass(frozen=True)
class Sent:
    """What happened to some files."""

    tokens: int
    signatures: int
    shown: str


class Office:
    """A cluster, a shared folder and two desks, each of which has used the keys before."""

    def __init__(self, qtbot, folder: Path) -> None:
        self.folder, self.clock, self.shared = folder, Clock(), folder / "shared"
        self.clock.move(hours=1)
        self.shared.mkdir()
        self.installed = installation(rejection_blocks=True)
        self.installed.copy_to(folder)
        self.signed: list[bytes] = []  # the approved tokens that the cluster has used
        self.cluster = TeamCluster(folder, self.clock, self.signed.append)
        self.host: ExecutorComputer | None = None
        self.north, self.south = self.desks = [Desk(qtbot, self, name) for name in REQUESTERS]
        self.without_sheet: set[str] = set()  # the approvers who use OpenSSL
        self._answered: set[bytes] = set()

    def new_tokens(self) -> list[Path]:
        """Return the tokens in the folder that were not returned before."""
        tokens = []
        for path in sorted(self.shared.rglob("*.json")):
            with suppress(TokenFileError):
                token = codec.parse(path.read_bytes())
                is_token = isinstance(token, ServiceToken) and not token.approvals
                if is_token and token.digest not in self._answered:
                    self._answered.add(token.digest)
                    tokens.append(path)
        return tokens

    def approve(self, tokens: Sequence[Path], names: Sequence[str]) -> None:
        for path in tokens if names else ():
            sheet = parse_operation(path.with_suffix(".sheet.json").read_bytes())
            signers = (name for name in names if name not in self.without_sheet)
            path.with_suffix(".signed.sheet.json").write_bytes(approved_sheet(sheet, *signers))
            path.with_suffix(".signed.json").write_bytes(approved(path.read_bytes(), *names))

    def use_executor(self) -> None:
        """Have both coordinators sign through one executor."""
        home = Home(self.folder / "computer-0" / HOST, self.clock, tuple)
        self.host = ExecutorComputer(home, self.cluster, lambda _name: None)
        self.north.change_policy("--sheet", "required")
        (roster,) = self.shared.glob("*.roster.json")
        self.south.computer.import_roster(roster)
        self.host.install(roster)
        for name, desk in zip(REQUESTERS, self.desks, strict=True):
            desk.computer.use_executor(partial(self.host.connect, name))

    def empty_folder(self, pattern: str = "*") -> None:
        for path in sorted(self.shared.rglob(pattern), reverse=True):
            path.rmdir() if path.is_dir() else path.unlink()

    def close(self) -> None:
        for desk in self.desks:
            desk.close_window()


class _Window(CoordinatorStage):
    """The whole coordinator's window, on a computer that exists already."""

    def __init__(self, bot, computer: CoordinatorComputer, shared: Path) -> None:
        self.bot, self.folder, self._computer = bot, computer.desk, computer
        self.places, self.clock = computer.places, computer.home.clock
        self._knows_clusters, self.sessions, self.held = True, [], set()
        self._start()
        self.context.drives = tuple
        self.context.change_settings(
            self.context.settings.changed(hand_over_folder=str(shared))
        )

    def _open_hsm(self, connection):
        self.sessions.append(self._computer.open_hsm(connection))
        return self.sessions[-1]


class Desk:
    """One coordinator. The window opens when it is first used."""

    def __init__(self, qtbot, office: Office, name: str) -> None:
        self._bot, self._office, self._numbers = qtbot, office, count(1)
        self.home = Home(office.folder / name, office.clock, tuple)
        self.computer = CoordinatorComputer(self.home, office.cluster, office.installed)
        self._window: _Window | None = None
        chosen = settings.Settings().changed(hand_over_folder=str(office.shared))
        settings.save(self.home.places.settings_file, chosen)
        assert self.computer.run_public_key().code == 0

    @property
    def window(self) -> _Window:
        if self._window is None:
            computer = self.computer
            self._window = _Window(self._bot, computer, self._office.shared)
            self._window.open_window(computer.connection)
            login = computer.user, Role.CRYPTO_USER, Secret(PASSPHRASE)
            self._window.do(lambda flow: flow.session.log_in(*login))
        return self._window

    @property
    def user(self) -> WindowUser:
        return WindowUser(self.window, Effort(), by_keyboard=False)

    def close_window(self) -> None:
        if window := self._window:
            self._window = None
            window.do(lambda flow: flow.session.close())
            window.close()

    def send(
        self,
        files: Mapping[str, bytes],
        *,
        in_window: bool,
        reason: str = "",
        approvers: Sequence[str] = OTHERS,
    ) -> Sent:
        """Have files signed. Without enough ``approvers``, the tokens stay in the folder."""
        self._office.clock.move(seconds=5)
        folder = self.computer.desk / f"files-{next(self._numbers)}"
        folder.mkdir()
        for name, data in files.items():
            (folder / name).write_bytes(data)
        before = len(self._office.signed)
        send = self._send_in_window if in_window else self._send_by_command
        tokens, shown = send(sorted(folder.iterdir()), reason, approvers)
        return Sent(tokens, len(self._office.signed) - before, " ".join(shown.split()))

    def _send_by_command(self, paths, reason, approvers) -> tuple[int, str]:
        self.close_window()
        office, first = self._office, paths[0]
        out, token = first.parent.with_suffix(".out"), office.shared
        what = "--key", FILE_KEY, "--sign", first.parent if len(paths) > 1 else first
        if first.suffix == ".psbt":
            what = "--key", COIN_KEY, "--sign-transaction", first, "--network", "bitcoin"
        elif len(paths) > 1:
            out.mkdir()
        argv = "execute", *what, "--out", out, "--out-token", token, "--watch", token
        run = partial(self.computer.in_session, execute_command.run, *argv)
        answer = ("--override-reason", reason) if reason else ()
        answer = (reason,) if reason == DIFFERENT else answer
        command = run(*answer)
        if reason and (names := printed_despite(command.output)):
            command = run(*answer, *names)
        tokens = office.new_tokens()
        office.approve(tokens, approvers)
        command.poll()
        command.interrupt()
        return len(tokens), command.output

    def _send_in_window(self, paths, reason, approvers) -> tuple[int, str]:
        window, user = self.window, self.user
        window.controller.new_operation()
        page = window.controller.operation
        page.choose(page.transaction if paths[0].suffix == ".psbt" else page.sign)
        page.take_files(paths)
        window.settle()
        if paths[0].suffix == ".psbt":
            page.transaction.network.list.choose("bitcoin")
            user.select("Key", COIN_KEY)
        else:
            user.select("Key", FILE_KEY)
        if paths[0].suffix == ".der":
            page.sign.output.choose(OutputForm.BASE64)  # A CRL would need the CA's certificate.
        user.settle()
        assert page.ask.isEnabled(), user.text
        window.press(page.ask)
        shown = self._answer(reason)
        if not window.state.live():
            return 0, shown
        if user.controls(QAbstractButton, "Copy to"):
            user.click("Copy to")
        tokens = self._office.new_tokens()
        self._office.approve(tokens, approvers)
        self.poll()
        shown += user.text
        if user.controls(QAbstractButton, "Sign"):
            user.click("Sign")
            shown += self._answer("")  # The dialog offers the first answer again.
            self.poll()
        if window.state.live():
            self.close_window()
        return len(tokens), shown

    def _answer(self, reason: str) -> str:
        """Return the text of the open dialog, and confirm it if that is possible."""
        user = self.user
        user.settle()
        if not isinstance(user.front, QDialog):
            return ""
        shown = user.text
        if reason and user.controls(QLineEdit, "Reason for"):
            user.type("Reason for", reason)
        if user.controls(QAbstractButton, _GO_AHEAD):
            user.click(_GO_AHEAD)
        else:
            user.front.reject()
            user.settle()
        return shown

    def change_policy(self, *options: object, reason: str = "") -> CommandResult:
        """Propose a change in the folder, have it approved, and try to adopt it."""
        self.close_window()
        self._office.clock.move(seconds=5)
        path = self._office.shared / f"{self.computer.user}-change-{next(self._numbers)}.json"
        asked = self.home.run(
            "roster", "policy", "change", *options, "--as", self.computer.user, "--out", path
        )
        assert asked.code == 0, asked.err
        return self.adopt(path, reason)

    def adopt(self, path: Path, reason: str = "") -> CommandResult:
        self.close_window()
        run = partial(self.home.run, "roster", "policy")
        token = codec.parse(path.read_bytes())
        signed = token.signed(*(signature_of(key_of(name), token) for name in APPROVERS))
        (path := path.with_suffix(".signed.json")).write_bytes(codec.dump(signed))
        ended = run("adopt", path)
        if reason:
            return run("adopt", path, "--override-reason", reason, *printed_despite(ended))
        return ended

    def poll(self) -> None:
        """Let the window's timers fire until it has read the folder."""
        for _scan in range(SCANS + 1):
            self.user.rescan()

    def report(self, *options: object):
        """Run ``report`` for the whole time of the test."""
        days = "--from", Clock().now.date(), "--to", self._office.clock().date()
        return self.home.run("report", *days, *options)

    def export(self) -> tuple[list[dict[str, str]], str]:
        """Return the signatures in an export that verifies, and its README."""
        out = self.computer.desk / f"export-{next(self._numbers)}"
        assert self.report("--out", out).code == 0
        verified = self.home.run("report", "--verify", out)
        assert verified.code == 0, verified.out + verified.err
        rows = csv.DictReader(StringIO((out / "index.csv").read_text("utf-8-sig")))
        signed = [row for row in rows if row["outcome"].startswith("done")]
        return signed, " ".join((out / "README.txt").read_text().split())
