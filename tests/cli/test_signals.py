# SPDX-License-Identifier: Apache-2.0
"""Tests for the exit code and clean-up when a signal stops a cluster command."""

import os
import signal
import sys
import threading
from contextlib import contextmanager
from pathlib import Path

import pytest

from approver_gui.cli.exit_codes import ExitCode
from approver_gui.cli.signals import SignalHandler, StoppedError
from approver_gui.errors import HsmSessionLostError
from approver_gui.hsm.cloudhsm_cli import CloudhsmCli
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.requests import Activate, ListUsers
from approver_gui.hsm.tool_host import ToolCommandLine
from tests.cli.codes import CLUSTER, DONE, UNKNOWN
from tests.cli.console import ROOT, start
from tests.fifos import read_fifo
from tests.hsm.embedded.in_file import FileCluster
from tests.hsm.harness import password

pytestmark = pytest.mark.linux_only("it sends signals that Windows does not have")

TOOL = """#!/bin/sh
cd '{root}'
PYTHONPATH='{root}' exec '{python}' -m tests.hsm.console_variants plain \\
    --bell '{bell}' --state '{state}' "$@"
"""


class ExecuteRunner:
    """Runs ``execute`` in a subprocess with a cloudhsm-cli that hangs on a command."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.state = folder, folder / "a.cluster"
        self.bell, self.temporary = folder / "bell", folder / "temporary"
        cluster = FileCluster(self.state)
        cluster.session().ask(Activate(password("admin")))
        cluster.close()
        os.mkfifo(self.bell)
        (folder / "stick").mkdir()
        self.temporary.mkdir()
        tool = folder / "tool"
        values = {"root": ROOT, "python": sys.executable, "bell": self.bell}
        tool.write_text(TOOL.format(**values, state=self.state))
        tool.chmod(0o700)

    @contextmanager
    def hanging(self, at):
        """Start ``execute`` and yield its process once cloudhsm-cli hangs."""
        with Cluster.open(self.state) as cluster:
            cluster.set_fault(Fault(FaultKind.HANG, 0.0, at))
        with start(
            *("--home", self.folder / "home", "execute", "--connect"),
            *(f"local:tool={self.folder / 'tool'}", "--as", "admin", "--role", "admin"),
            *("--password-fd", 0, "--new-password-fd", 0, "--create-user", "user1"),
            *("--out-token", self.folder / "token", "--watch", self.folder / "stick"),
            home=self.folder,
            environ={"TMPDIR": str(self.temporary)},
            text=True,
        ) as process:
            word = password("admin").reveal().decode()
            process.stdin.write(f"{word}\n{word}\n")
            process.stdin.flush()
            try:
                read_fifo(self.bell)
                yield process
            finally:
                process.kill()  # After a failure, it may still be waiting for cloudhsm-cli.


@pytest.mark.long
def test_signal_after_a_change_was_sent_is_reported_as_an_unknown_outcome(tmp_path):
    runner = ExecuteRunner(tmp_path)
    with runner.hanging("user create") as process:
        assert list(runner.temporary.iterdir())
        process.terminate()
        process.terminate()
        out, err = process.communicate()
    assert process.returncode == UNKNOWN, err
    assert "The outcome is unknown" in out
    assert "user create --username user1" in out
    assert list(runner.temporary.iterdir()) == []
    journal = (tmp_path / "home/state/journal.jsonl").read_text()
    assert "execution_unknown" in journal
    assert "session_lost" in journal
    (transcript,) = (tmp_path / "home/state/transcripts").iterdir()
    assert str(transcript) in err
    assert "> user create --username user1" in transcript.read_text()
    assert password("admin").reveal().decode() not in transcript.read_text()
    assert transcript.stat().st_mode & 0o077 == 0


@pytest.mark.long
@pytest.mark.parametrize(
    ("number", "code", "at"),
    [
        (signal.SIGHUP, ExitCode.HUNG_UP, "cluster hsm-info"),
        (signal.SIGINT, ExitCode.INTERRUPTED, "quorum token-sign list"),
    ],
)
def test_signal_before_any_change_exits_with_signal_code(tmp_path, number, code, at):
    runner = ExecuteRunner(tmp_path)
    with runner.hanging(at) as process:
        process.send_signal(number)
        _out, err = process.communicate()
    assert process.returncode == code, err
    assert f'"{at}" was sent, but no response was received' in err
    assert not (tmp_path / "home/state/transcripts").exists()
    assert list(runner.temporary.iterdir()) == []


@pytest.mark.long
def test_terminated_rehearsal_removes_temporary_folder(tmp_path):
    (temporary := tmp_path / "temporary").mkdir()
    environ = {"TMPDIR": str(temporary), "QT_QPA_PLATFORM": "offscreen"}
    with start("rehearse", home=tmp_path, environ=environ, text=True) as process:
        while "passed" not in process.stdout.readline():
            pass
        assert list(temporary.iterdir())
        process.terminate()
        process.communicate()

    assert process.returncode == ExitCode.TERMINATED
    assert list(temporary.iterdir()) == []


def send_sigterm() -> None:
    os.kill(os.getpid(), signal.SIGTERM)


def test_signal_interrupts_pause():
    stops = SignalHandler()
    killer = threading.Thread(target=send_sigterm)

    def wait() -> None:
        killer.start()
        stops.pause(3000)

    with stops.installed():
        with pytest.raises(StoppedError):
            wait()
        killer.join()
    assert stops.code(ExitCode.INTERRUPTED) == ExitCode.TERMINATED
    assert stops.message().startswith("Stopped by SIGTERM.")


def test_signal_is_deferred_until_critical_section_ends():
    stops, done = SignalHandler(), []
    with stops.installed():
        with stops.uninterrupted():
            send_sigterm()
            done.append("saved")
        with pytest.raises(StoppedError):
            stops.raise_if_stopped()
    assert done == ["saved"]
    assert stops.code(DONE) == DONE
    assert stops.code(UNKNOWN) == UNKNOWN
    assert stops.code(CLUSTER) == ExitCode.TERMINATED


def test_signal_calls_each_abort_callback_once():
    stops, aborted = SignalHandler(), []
    with stops.installed(), stops.uninterrupted(lambda: aborted.append("outer")):
        with stops.uninterrupted(lambda: aborted.append("inner")):
            send_sigterm()
        send_sigterm()
    assert aborted == ["inner", "outer"]


def test_no_request_is_sent_after_signal(tmp_path):
    stops, called = SignalHandler(), tmp_path / "called"
    with stops.installed(), stops.uninterrupted():
        send_sigterm()
    with pytest.raises(HsmSessionLostError, match="aborted"):
        stops.guard(CloudhsmCli(ToolCommandLine(("touch", str(called))))).ask(ListUsers())
    assert not called.exists()


def test_signal_handlers_are_restored_and_ignored_signals_stay_ignored():
    before = signal.signal(signal.SIGHUP, signal.SIG_IGN)
    try:
        with SignalHandler().installed():
            assert signal.getsignal(signal.SIGHUP) is signal.SIG_IGN
            os.kill(os.getpid(), signal.SIGHUP)
            assert signal.getsignal(signal.SIGTERM) is not signal.SIG_DFL
    finally:
        signal.signal(signal.SIGHUP, before)
    assert signal.getsignal(signal.SIGTERM) is signal.SIG_DFL


def test_no_signal_handler_is_installed_outside_main_thread():
    stops = SignalHandler()
    heard: list[bool] = []

    def elsewhere() -> None:
        with stops.installed():
            heard.append(signal.getsignal(signal.SIGTERM) is not signal.SIG_DFL)

    thread = threading.Thread(target=elsewhere)
    thread.start()
    thread.join()
    assert heard == [False]
    assert stops.code(CLUSTER) == CLUSTER
