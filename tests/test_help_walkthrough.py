# SPDX-License-Identifier: Apache-2.0
"""Runs the commands of ``walkthrough.md`` as its reader does, in two real terminals."""

import json
import os
import re
import shlex
import shutil
import sys
from base64 import b64encode
from collections.abc import Iterator, Mapping
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

import pexpect
import pytest

from approver_gui.hsm.embedded.console import PROMPT

pytestmark = [
    pytest.mark.linux_only("the guide needs a Linux shell and the embedded cluster"),
    pytest.mark.skipif(
        not all(map(shutil.which, ("bash", "openssl", "script"))),
        reason="needs bash, openssl and script",
    ),
]

ROOT = Path(__file__).parents[1]
PASSWORD, PASSPHRASE = "tulip-4-anchor", "maple otter violin cloud brick"
_BLOCK = re.compile(r"^\*\*(Shell|Console|Konsole):\*\*((?:.*\n)+?)\n((?:    .+\n)+)", re.M)
_REFUSAL = re.compile(r"(?:refused with|abgewiesen mit)\s`([^`]+)`")
_SHELL_PROMPT = r"\[exit (\d+)\] "
_PROMPTS = (
    _SHELL_PROMPT,
    f"\n{re.escape(PROMPT)}",  # not the indented example that cluster initialise prints
    r"(?:Enter|Confirm) password:",
    r"[Pp]assphrase for key \w+(?:, again)?: ",
)


@dataclass(frozen=True)
class _Command:
    line: str
    is_for_console: bool
    refusal: str | None  # the message that the guide announces


def _page(name: str) -> str:
    return (ROOT / "resources" / "help" / name).read_text("utf-8")


def _commands(page: str) -> list[_Command]:
    """Return a page's commands, each for the terminal that the paragraph above it names."""
    return [
        _Command(line.strip(), terminal != "Shell", next(iter(_REFUSAL.findall(text)), None))
        for terminal, text, block in _BLOCK.findall(page)
        for line in block.splitlines()
    ]


COMMANDS = _commands(_page("walkthrough.md"))
START_CONSOLE = next(command for command in COMMANDS if command.is_for_console)


class _Terminal:
    """An interactive shell on a pseudo-terminal, whose prompt shows the last exit code."""

    def __init__(self, folder: Path, environ: Mapping[str, str]) -> None:
        self._shell = pexpect.spawn(
            "bash",
            ["--norc", "--noediting", "+o", "history", "-o", "pipefail"],
            cwd=folder,
            env={**environ, "PS1": "[exit $?] "},
            timeout=120,
            encoding="utf-8",
            use_poll=True,
        )
        self._shell.delaybeforesend = None
        self._shell.expect(_SHELL_PROMPT)

    def run(self, line: str) -> tuple[int | None, str]:
        """Enter a line and any secrets, and return the exit code and the output.

        The exit code is None if the console's prompt follows.
        """
        output = ""
        self._shell.sendline(line)
        self._shell.expect_exact(line)
        while True:
            prompt = self._shell.expect(list(_PROMPTS))
            output += self._shell.before
            if secret := (None, None, PASSWORD, PASSPHRASE)[prompt]:
                self._shell.sendline(secret)
            else:
                return int(self._shell.match[1]) if prompt == 0 else None, output.strip()

    def close(self) -> None:
        self._shell.close(force=True)


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    path = tmp_path / "an empty folder"
    path.mkdir()
    return path


@pytest.fixture
def program(tmp_path: Path) -> Path:
    """Return an ``approver-gui`` command that runs this checkout."""
    path = tmp_path / "bin" / "approver-gui"
    path.parent.mkdir()
    path.write_text(f'#!/bin/sh\nexec {shlex.quote(sys.executable)} -m approver_gui "$@"\n')
    path.chmod(0o700)
    return path


@pytest.fixture
def home(tmp_path: Path) -> Path:
    path = tmp_path / "home"
    path.mkdir()
    return path


@pytest.fixture
def environ(program: Path, home: Path) -> dict[str, str]:
    return {
        **{name: value for name, value in os.environ.items() if not name.startswith("XDG_")},
        "HOME": str(home),
        "PATH": f"{program.parent}{os.pathsep}{os.environ['PATH']}",
        "PROMPT_COMMAND": "",
        "PYTHONPATH": os.pathsep.join([str(ROOT), *filter(None, [os.getenv("PYTHONPATH")])]),
        "SHELL": "/bin/sh",
    }


@pytest.fixture
def shell(folder: Path, environ: dict[str, str]) -> Iterator[_Terminal]:
    with closing(_Terminal(folder, environ)) as terminal:
        yield terminal


@pytest.fixture
def console(folder: Path, environ: dict[str, str]) -> Iterator[_Terminal]:
    with closing(_Terminal(folder, environ)) as terminal:
        yield terminal


def test_every_command_is_assigned_to_a_terminal_and_is_the_same_in_german() -> None:
    for name in ("walkthrough.md", "walkthrough.de.md"):
        page = _page(name)
        assert _commands(page) == COMMANDS
        assert re.findall(r"^    (.+)", page, re.M) == [command.line for command in COMMANDS]


@pytest.mark.long
def test_commands_of_the_guide_end_with_a_verified_signature(
    shell: _Terminal, console: _Terminal, folder: Path, home: Path
) -> None:
    outputs = []
    refusals = []
    for command in COMMANDS:
        exit_code, output = (console if command.is_for_console else shell).run(command.line)
        outputs.append(output)
        if command is START_CONSOLE:
            assert exit_code is None, output
        elif exit_code is not None:
            assert (exit_code, command.refusal) == (0, None), (command.line, output)
        elif command.refusal:
            assert json.loads(output) == {"error_code": 1, "data": command.refusal}
            refusals.append(command.refusal)
        else:
            assert json.loads(output)["error_code"] == 0, (command.line, output)

    assert len(set(refusals)) == 2
    assert any("CN_GENERATE_KEY_PAIR" in output for output in outputs)
    assert list(home.iterdir()) == []
    files = b"".join(path.read_bytes() for path in folder.rglob("*") if path.is_file())
    for secret in (PASSWORD, PASSPHRASE):
        assert secret.encode() not in files
        assert secret not in "".join(outputs)
    assert outputs[-1] == "Verified OK"


def test_only_the_signature_is_saved_from_coloured_output_with_an_echoed_password(
    shell: _Terminal, program: Path, folder: Path
) -> None:
    signature = bytes(range(256))
    encoded = b64encode(signature).decode()
    output = f'{PASSWORD}\r\n  \x1b[34m"signature"\x1b[0m: "\x1b[32m{encoded}\x1b[0m"\r\n'
    program.write_text(f"#!/bin/sh\ntest -t 0 && test -t 1 && printf %s '{output}'\n")
    decode = next(command for command in COMMANDS if "> message.sig" in command.line)

    assert shell.run(START_CONSOLE.line)[0] == 0
    assert shell.run(decode.line)[0] == 0

    assert (folder / "signature.b64").read_bytes() == f"{encoded}\n".encode()
    assert (folder / "message.sig").read_bytes() == signature
