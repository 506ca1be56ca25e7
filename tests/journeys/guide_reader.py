# SPDX-License-Identifier: Apache-2.0
"""Runs the commands in the guide to the root CA, as its reader would."""

import io
import re
import shlex
import subprocess
import textwrap
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from string import Template

from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from approver_gui.app import main
from approver_gui.cli.terminal import Terminal
from approver_gui.dependencies import Dependencies
from approver_gui.flows.ceremony.operations import kinds
from approver_gui.keys.algorithms import KeyKind
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.keys.team.roster import dump as dump_roster
from tests.cli.codes import DONE
from tests.cli.console import ROOT, CommandResult, Console
from tests.hsm.approvers import key_of
from tests.hsm.embedded.in_file import FileCluster
from tests.hsm.harness import activated, password, with_approvers
from tests.keys.stand_ins import FAST_ARGON2, PASSPHRASE, raise_no_keyring

GUIDE, GERMAN_GUIDE = (
    (ROOT / "resources/help" / name).read_text("utf-8")
    for name in ("root-ca.md", "root-ca.de.md")
)
REQUESTER, APPROVERS = "alice", ("bob", "carol")
_BLOCK = r"(?:^    .*\n)+"
now = partial(datetime.now, UTC)  # OpenSSL and the embedded cluster use the real time
_PARTS = re.split(r"^## (.+)\n", GUIDE, flags=re.M)


def guide_steps(section: str) -> Iterator[tuple[str, str]]:
    """Yield a section's orders as (file name, text) and its commands as ("", command)."""
    for name, block in re.findall(rf"(?:`(\S+\.toml)`:\n\n)?({_BLOCK})", section, re.M):
        text = textwrap.dedent(block)
        if name:
            yield name, text
        else:
            yield from (("", line) for line in text.replace("\\\n", "").splitlines())


SECTIONS = {
    title: commands
    for title, text in zip(_PARTS[1::2], _PARTS[2::2], strict=True)
    if (commands := list(guide_steps(text)))
}


class WatchedRemarks(io.StringIO):
    """A standard error stream that calls a function when ``execute`` starts waiting."""

    def __init__(self, on_waiting: Callable[[], None]) -> None:
        super().__init__()
        self._on_waiting = on_waiting

    def write(self, text: str) -> int:
        if text.startswith("Waiting for 2 approvals"):
            self._on_waiting()
        return super().write(text)


class GuideReader:
    """A coordinator who types the guide's commands in the current folder."""

    def __init__(self, folder: Path, **key_kinds: KeyKind) -> None:
        self.home, self.state = folder / "coordinator", folder / "embedded.cluster"
        self.variables: dict[str, str] = {}
        self.approved: dict[str, bytes] = {}  # the payloads that the approvers received
        self.output = ""  # of the last command
        cluster = FileCluster(self.state)
        activated(cluster)
        with_approvers(cluster, REQUESTER, *APPROVERS)
        owner = cluster.session().log_in(REQUESTER)
        for name, kind in key_kinds.items():
            config = kinds.NewKeyConfig(REQUESTER, f"{name}-key", kind, APPROVERS)
            owner.ask(kinds.request(config))
        owner.close()
        cluster.close()
        names = (REQUESTER, *APPROVERS)
        roster = Roster(tuple(RosterUser(n, "crypto-user", n, key_of(n).public) for n in names))
        for path in (Path("roster.json"), Console(self.home).places.roster_file):
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(dump_roster(roster))
        self.approvers = {name: approver_console(folder, name) for name in APPROVERS}

    def follow(self, *titles: str) -> None:
        for title in titles:
            for name, text in SECTIONS[title]:
                if name:
                    Path(name).write_text(text, "utf-8")
                else:
                    self.type(text)

    def type(self, line: str) -> None:
        """Run one line as a shell would, and require it to succeed."""
        program, *words = shlex.split(Template(line).substitute(self.variables))
        name, is_assignment, value = program.partition("=")
        if is_assignment:
            self.variables[name] = value.replace(
                "local:", shlex.quote(f"embedded:{self.state}")
            )
        elif program == "approver-gui":
            words = [str(*Path().glob(word)) if "*" in word else word for word in words]
            ended = self.run(*words)
            assert ended.code == DONE, (line, ended.out, ended.err)
            self.output = ended.out
            if words[:2] == ["request", "create"]:
                self._review(Path(option_value(words, "--out")), option_value(words, "--sign"))
        else:
            done = subprocess.run(
                [program, *words], capture_output=True, text=True, check=False
            )
            assert done.returncode == 0, (line, done.stderr)
            self.output = done.stdout

    def run(self, *words: str) -> CommandResult:
        def answer(_prompt: str) -> str:
            return password(REQUESTER).reveal().decode()

        out = io.StringIO()
        err = WatchedRemarks(lambda: self._sign(Path(option_value(words, "--out-token"))))
        dependencies = Dependencies(
            Terminal(out, err, answer, answer), {}, now, raise_no_keyring, FAST_ARGON2
        )
        code = main(["--home", str(self.home), *words], dependencies)
        return CommandResult(code, out.getvalue(), err.getvalue())

    def _review(self, folder: Path, payload: str) -> None:
        (request,) = folder.glob("*.request.json")
        self.approved[payload] = (folder / payload).read_bytes()
        self._sign(request)

    def _sign(self, file: Path) -> None:
        """Have each approver sign a request or token without acknowledging any warning."""
        for name, console in self.approvers.items():
            ended = console.run(
                *("sign", file, "--key", name, "--as", name, "--role", "crypto-user"),
                *("--out", Path("replies", f"{name}.signed.{file.name}")),
                typed=[PASSPHRASE],
            )
            assert ended.code == DONE, (file, ended.out, ended.err)


def option_value(words, name: str) -> str:
    return words[words.index(name) + 1]


def approver_console(folder: Path, name: str) -> Console:
    console, file = Console(folder / name), folder / f"{name}.key"
    console.clock = now
    key = key_of(name)._handle
    file.write_bytes(key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()))
    ended = console.run("keys", "import", name, file, typed=[PASSPHRASE] * 2)
    assert ended.code == DONE, ended.err
    return console
