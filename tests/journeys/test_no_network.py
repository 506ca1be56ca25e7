# SPDX-License-Identifier: Apache-2.0
"""No approver workflow opens an Internet socket, as observed with strace.

Two journeys are traced: one on the command line, with a process for each command, and one in
the real window, from generating a key to reading the journal.
"""

import json
import re
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import pytest

from tests.app_process import unlisted_modules
from tests.cli.console import ROOT, SAMPLE, bare_environment
from tests.keys.stand_ins import PASSPHRASE

OPENED = re.compile(rb"socket(?:pair)?\(([A-Z0-9_]+)")
LOCAL = {b"AF_UNIX", b"AF_LOCAL"}
_COMMAND = """
import json, sys
from approver_gui.app import main
code = main(sys.argv[2:])
with open(sys.argv[1], "a") as file:
    file.write(json.dumps(sorted(sys.modules)) + chr(10))
sys.exit(code)
"""
NETWORK = {
    *("PySide6.QtNetwork", "boto3", "pexpect", "requests", "urllib3", "sqlite3", "_sqlite3"),
    *("ssl", "_ssl", "http.client", "urllib.request", "smtplib", "ftplib"),
}
WINDOW = {"PySide6", "approver_gui.ui"}
TRANSACTIONS = {"Crypto", "approver_gui.coins"}


@dataclass(frozen=True, slots=True)
class Journey:
    """A sequence of Python processes that share one home folder."""

    name: str
    steps: tuple[tuple[str, ...], ...]  # arguments of each process; {home} is filled in
    unwanted: frozenset[str]  # modules that none of them may load
    # the script of each process; it appends its loaded modules to the file in argv[1]
    source: str = _COMMAND


_SIGN = (
    *("--key", "mine", "--as", "user1", "--role", "admin"),
    *("--out", "{home}/out.json", "--acknowledge", "a published sample"),
)
HEADLESS = Journey(
    "cli",
    (
        ("keys", "create", "mine", "--passphrase-only", "--passphrase-fd", "0"),
        ("inspect", str(SAMPLE)),
        ("sign", str(SAMPLE), *_SIGN, "--passphrase-fd", "0"),
        ("keys", "export-public", "mine", "--out", "{home}/mine.pem"),
        ("tally", str(SAMPLE), "{home}/out.json", "user1={home}/mine.pem", "--need", "1"),
        ("journal", "verify"),
    ),
    frozenset(NETWORK | WINDOW | TRANSACTIONS),
)
_IN_THE_WINDOW = """
import json, os, pathlib, shutil, sys
os.environ["QT_QPA_PLATFORM"] = "offscreen"
sys.path.insert(0, "packaging")
from datetime import UTC, datetime
from PySide6.QtWidgets import QApplication
from tooling.sample_approval import Rehearsal
app = QApplication(["approver-gui"])
home, sample = map(pathlib.Path, sys.argv[2:])
rehearsal = Rehearsal(app, home, lambda: datetime.now(UTC))
rehearsal.make_key()
saved = rehearsal.approve(pathlib.Path(shutil.copy(sample, home)))
rehearsal.review_evidence()
rehearsal.window.controller.at_combine()
rehearsal.window.close()
shutil.copy(saved.path, home / "out.json")
with open(sys.argv[1], "a") as file:
    file.write(json.dumps(sorted(sys.modules)) + chr(10))
"""
IN_THE_WINDOW = Journey(
    "window",
    (("{home}", str(SAMPLE)),),
    frozenset(NETWORK | TRANSACTIONS),
    source=_IN_THE_WINDOW,
)
JOURNEYS = (HEADLESS, IN_THE_WINDOW)


def traced(home: Path, trace: Path, *argv: str) -> subprocess.CompletedProcess[bytes]:
    """Run a Python process, logging its own and its children's network calls."""
    quick = ("-f", "--seccomp-bpf")  # other calls do not stop the process
    watching = ["strace", *quick, "-qq", "-e", "trace=%network", "-A", "-o", str(trace)]
    return subprocess.run(
        [*watching, sys.executable, *argv],
        input=f"{PASSPHRASE}\n".encode(),
        capture_output=True,
        check=False,
        cwd=ROOT,
        env=bare_environment(home),
    )


def families(trace: Path) -> set[bytes]:
    """Return the address families of opened sockets, except those denied (EACCES)."""
    lines = trace.read_bytes().splitlines()
    return {kind for line in lines if b" EACCES " not in line for kind in OPENED.findall(line)}


@pytest.fixture(scope="session")
def strace_works(tmp_path_factory):
    """Skip the test if processes cannot be traced."""
    if shutil.which("strace") is None:
        pytest.skip("needs the strace program")
    folder = tmp_path_factory.mktemp("strace")
    if traced(folder, folder / "trace", "-c", "pass").returncode:
        pytest.skip("this machine does not let a process trace another one")


@pytest.mark.usefixtures("strace_works")
def test_strace_detects_internet_socket(tmp_path):
    source = "import socket; socket.socket(socket.AF_INET6); socket.socket(socket.AF_INET)"

    traced(tmp_path, tmp_path / "trace", "-c", source)

    assert {b"AF_INET", b"AF_INET6"} <= families(tmp_path / "trace")


@pytest.mark.long
@pytest.mark.usefixtures("strace_works")
@pytest.mark.parametrize("journey", JOURNEYS, ids=lambda journey: journey.name)
def test_application_opens_no_internet_socket_and_imports_no_network_module(tmp_path, journey):
    trace, loaded = tmp_path / "trace", tmp_path / "loaded"
    trace.touch()
    home = tmp_path / "home"
    home.mkdir()

    for step in journey.steps:
        arguments = [argument.format(home=home) for argument in step]
        done = traced(home, trace, "-c", journey.source, str(loaded), *arguments)
        assert done.returncode == 0, done.stderr.decode()

    assert (home / "out.json").exists()
    assert families(trace) <= LOCAL
    modules = [set(json.loads(line)) for line in loaded.read_text().splitlines()]
    assert len(modules) == len(journey.steps)
    assert journey.unwanted & set.union(*modules) == set()
    driver = {
        "features",
        "features.rehearsal",
        "features.rehearsal.ui",
        "features.rehearsal.ui.window_driver",
    }  # operates the window for this test
    assert {*unlisted_modules(set.union(*modules))} <= driver
