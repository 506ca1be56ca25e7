# SPDX-License-Identifier: Apache-2.0
"""Tests for the embedded cluster's entry point, in process and on a terminal."""

import json
import os
import sys
from pathlib import Path

import pexpect
import pytest

from approver_gui.hsm.embedded import WHAT_IT_IS
from approver_gui.hsm.embedded import error_messages as messages
from approver_gui.hsm.embedded.__main__ import DONE, INTERRUPTED, NOT_DONE, UNUSABLE, main
from approver_gui.hsm.embedded.console import PASSWORD, PROMPT
from tests.hsm.embedded.owned import owned_cluster
from tests.hsm.embedded.person import ACTIVATE, ENVIRON, LOGIN, SECRET

ROOT = Path(__file__).parents[3]


@pytest.fixture
def state(tmp_path):
    return tmp_path / "a cluster"


@pytest.fixture
def owned(state):
    """Return the file of an initialised cluster."""
    owned_cluster(state)
    return state


@pytest.fixture
def run(state, tmp_path):
    """Yield a function that runs ``main`` and returns its exit code and output."""
    umask = os.umask(0o022)

    def once(*argv, typed=(), environ=None, state=state):
        script, output = tmp_path / "typed", tmp_path / "written"
        script.write_text("".join(f"{line}\n" for line in typed))
        with script.open("rb") as given, output.open("wb") as stdout:
            ends = {"read_from": given.fileno(), "write_to": stdout.fileno()}
            code = main(["--state", str(state), *argv], environ or {}, **ends)
        return code, output.read_text()

    yield once
    os.umask(umask)


def test_first_session_creates_uninitialised_cluster_that_only_answers_help(run, state):
    typed = ["user list", "cluster activate", "help login"]
    code, shown = run("interactive", typed=typed)
    assert code == DONE
    assert shown.startswith(
        f"{WHAT_IT_IS}\nIts file is '{state}', newly created and not yet initialised."
    )
    assert state.stat().st_mode & 0o777 == 0o600
    assert shown.count(messages.NOT_INITIALISED) == 2
    assert "login --username NAME --role ROLE" in shown
    assert "password:" not in shown
    code, shown = run("user", "list", environ=ENVIRON)
    assert (code, json.loads(shown)["data"]) == (NOT_DONE, messages.NOT_INITIALISED)


def test_newest_option_imitates_latest_cloudhsm_cli(run, owned):
    typed = ["quorum token-sign list-timeouts", "frobnicate", "quorum token-sign frobnicate"]
    newest = run("--newest", "interactive", typed=typed)[1]
    assert newest.count("error: unrecognized") == 3
    assert "error_code" not in newest
    assert "list-timeouts'\n\nUsage: <COMMAND>\n" in newest
    assert '"generated": 600' in run("interactive", typed=typed)[1]


def test_single_command_returns_json_and_exit_code(run, owned, tmp_path, capsys):
    run("interactive", typed=ACTIVATE)
    code, shown = run("interactive", typed=LOGIN)
    assert code == DONE
    assert "restored from its last use" in shown
    assert '"username": "admin"' in shown
    code, shown = run("quorum", "token-sign", "list", environ=ENVIRON)
    assert (code, json.loads(shown)) == (DONE, {"error_code": 0, "data": {"tokens": []}})
    code, shown = run("key", "list")  # without a login
    assert (code, json.loads(shown)["error_code"]) == (NOT_DONE, 1)
    assert capsys.readouterr().err == f"{WHAT_IT_IS}\n" * 2
    run("audit-log", "--path", str(tmp_path / "log"))
    assert (tmp_path / "log").stat().st_mode & 0o777 == 0o600


@pytest.mark.usefixtures("owned")
def test_single_command_with_help_option_prints_usage_without_logging_in(run):
    environ = {**ENVIRON, "CLOUDHSM_PIN": "admin:wrong"}
    assert run("user", "list", "--help", environ=environ) == (DONE, "Usage: user list\n")


def test_invalid_cluster_file_is_reported_and_left_unchanged(run, state, tmp_path, capsys):
    (tmp_path / "folder").mkdir()
    (tmp_path / "text").write_text("something else")
    for path, argv, why in (
        (state, ["user", "list"], "does not exist"),
        (tmp_path / "text", ["interactive"], "Invalid embedded cluster file"),
        (tmp_path / "folder", ["interactive"], str(tmp_path / "folder")),
        (tmp_path / "missing/cluster", ["interactive"], str(tmp_path / "missing/cluster")),
    ):
        assert run(*argv, state=path) == (UNUSABLE, "")
        stderr = capsys.readouterr().err
        assert stderr.startswith(f"{WHAT_IT_IS}\n")
        assert why in stderr
    assert not state.exists()
    assert (tmp_path / "text").read_text() == "something else"


@pytest.mark.usefixtures("run")  # restores the umask
def test_broken_pipe_is_reported(state, capsys):
    ours, theirs = os.pipe()
    os.close(ours)
    code = main(["--state", str(state), "interactive"], {}, write_to=theirs)
    os.close(theirs)
    assert code == UNUSABLE
    assert "Broken pipe." in capsys.readouterr().err


@pytest.mark.parametrize("option", [["--cluster-id", "cluster-1"], ["--cluster-id=cluster-1"]])
def test_console_accepts_a_cluster_id_at_its_start(run, option):
    code, shown = run("interactive", *option, typed=["help login"])
    assert code == DONE
    assert "--username" in shown


@pytest.mark.parametrize(
    ("words", "code"), [([], 2), (["interactive", "now"], 2), (["--help"], 0)]
)
def test_invalid_arguments_and_help_print_usage(run, words, code, capsys):
    with pytest.raises(SystemExit) as ended:
        run(*words)
    assert ended.value.code == code
    assert "--state FILE interactive | COMMAND" in "".join(capsys.readouterr())


# --- As a child process ---


@pytest.fixture
def child(owned):
    argv = ["-m", "approver_gui.hsm.embedded", "--state", str(owned), "interactive"]
    environ = {"PATH": "/usr/bin:/bin", "TERM": "xterm"}
    how = {"cwd": ROOT, "env": environ, "timeout": 120, "encoding": "utf-8"}
    spawned = pexpect.spawn(sys.executable, argv, use_poll=True, **how)
    spawned.delaybeforesend = None
    spawned.expect_exact(PROMPT)
    yield spawned
    spawned.close(force=True)


def end_of(child):
    child.expect_exact(pexpect.EOF)
    child.close()
    return child.exitstatus


@pytest.mark.long
def test_password_is_not_echoed_and_ctrl_c_interrupts_prompt(child):
    child.sendline(ACTIVATE[0])
    for answer in ACTIVATE[1:]:
        child.expect_exact("password:")
        assert not child.getecho()
        child.sendline(answer)
    child.expect_exact(PROMPT)
    assert child.getecho()
    assert SECRET not in child.before
    assert "Cluster activation successful" in child.before
    child.send(f"{LOGIN[0]}\n{SECRET}\nlogout\n{LOGIN[0]}\n")  # typed ahead
    child.expect_exact("Logout successful")
    child.expect_exact(PASSWORD)
    child.sendintr()
    assert end_of(child) == INTERRUPTED


@pytest.mark.long
def test_dropped_session_exits_without_response(child):
    child.sendline("fault drop-before")
    child.expect_exact(PROMPT)
    child.sendline("user list")
    assert end_of(child) == 1
    assert child.before.replace("\r", "") == "user list\n"
