# SPDX-License-Identifier: Apache-2.0
"""Passwords never appear in process lists, transcripts, files or tracebacks."""

import os
import subprocess
import threading
import traceback
from contextlib import closing, contextmanager, suppress
from functools import partial
from pathlib import Path

import pytest

from approver_gui.errors import ApproverError, HsmRefusedError
from approver_gui.hsm import requests as r
from approver_gui.hsm.transcript import Transcript
from approver_gui.hsm.types import Curve, Role, Service
from approver_gui.signing.key_file import Secret
from tests.hsm.embedded_child import ChildCluster
from tests.hsm.harness import an_ecdsa
from tests.hsm.ssh_server import why_no_ssh

OWN = os.getpid()  # a parallel test process may be leaking its own passwords on purpose
ADMIN = f"violet anchor {OWN} lantern"
OLD, NEW = f"copper saddle {OWN} meadow", f"walnut ferry {OWN} compass"
WRONG = f"marble kettle {OWN} window"
PASSWORDS = (ADMIN, OLD, NEW, WRONG)
ALICE = ("user1", Role.CRYPTO_USER)


STEPS = (
    r.Activate(Secret(ADMIN)),
    r.LogIn("admin", Role.ADMIN, Secret(ADMIN)),
    r.CreateUser(*ALICE, Secret(OLD)),
    r.ChangePassword(*ALICE, Secret(NEW)),
    r.LogOut(),
    r.LogIn(*ALICE, Secret(WRONG)),
    r.LogIn(*ALICE, Secret(NEW)),
    r.GenerateKeyPair("release_pub", "release", curve=Curve.P256),
    an_ecdsa("release"),
    r.GenerateToken(Service.REGISTRATION),
    r.ListUsers(),
)
"""A complete session: activation, users, a key, a signature and an error."""


@pytest.mark.long
def test_password_never_appears_in_processes_transcripts_or_files(request, tmp_path):
    prefix = () if why_no_ssh() else request.getfixturevalue("terminal_server").prefix()
    state, transcript = tmp_path / "state", Transcript()
    state.mkdir()
    cluster = ChildCluster(state / "cluster.db", prefix)
    hsm = cluster.session(transcript)
    with scanning() as scan_now:
        for action in (*(partial(hsm.ask, step) for step in STEPS), hsm.close):
            with suppress(ApproverError):
                action()
            scan_now()
            assert passwords_in(transcript.text().encode()) == []
            files = [path for path in state.rglob("*") if path.is_file()]
            assert files
            assert [path for path in files if passwords_in(path.read_bytes())] == []
    cluster.close()
    assert "error_code" in transcript.text()
    assert "crypto sign ecdsa" in transcript.text()


def test_process_scan_detects_leaked_password():
    argv = ("sh", "-c", "echo ready; read x", OLD)
    pipe = subprocess.PIPE
    for given, more in ((argv, {}), (argv[:-1], {"PIN": f"user1:{OLD}"})):
        environ = {**os.environ, **more}
        with subprocess.Popen(given, env=environ, stdin=pipe, stdout=pipe) as child:
            assert child.stdout.readline() == b"ready\n"
            with pytest.raises(AssertionError, match=r"cmdline|environ"):
                scan()


@pytest.mark.parametrize("more", ["\n", "x" * 1000], ids=["two lines", "too long"])
def test_traceback_omits_password_that_is_rejected_as_invalid(start_stub, more):
    tool = start_stub()
    with pytest.raises(ValueError, match="the password") as caught:
        tool.hsm.ask(r.LogIn(*ALICE, Secret(OLD + more)))
    assert_no_password(caught.value)


@pytest.mark.parametrize("look", ["plain", "echo-secrets-colour", "echo-secrets-redraw"])
@pytest.mark.parametrize("fault", ["die-at-password", "no-answer", "same-question", "refuses"])
def test_traceback_of_failed_login_omits_password(start_stub, fault, look):
    tool = start_stub(fault=fault, at="login", look=look)
    with pytest.raises(ApproverError) as caught:
        tool.hsm.ask(r.LogIn(*ALICE, Secret(OLD)))
    assert_no_password(caught.value)
    for word in ("copper", "saddle", "meadow"):
        assert word not in tool.transcript.text()


def assert_no_password(error):
    """Assert that no application frame, local or chained error contains a password."""
    frames = []
    while error:
        trace = traceback.TracebackException.from_exception(error, capture_locals=True)
        frames += [frame for frame in trace.stack if "/tests/" not in frame.filename]
        assert passwords_in(f"{error} {error!r}".encode()) == []
        error = error.__cause__ or error.__context__
    assert len(frames) > 2
    for frame in frames:
        assert passwords_in(repr(frame.locals).encode()) == [], frame.name


def passwords_in(data):
    squeezed = b"".join(data.split())
    return [word for word in PASSWORDS if "".join(word.split()).encode() in squeezed]


def scan():
    for process in Path("/proc").glob("[0-9]*"):
        for name in ("cmdline", "environ"):
            with suppress(OSError):  # the process has exited or belongs to another user
                if process.stat().st_uid == os.geteuid():
                    leaked = passwords_in((process / name).read_bytes().replace(b"\0", b" "))
                    assert leaked == [], f"{process / name}"


@contextmanager
def scanning():
    """Scan continuously in a thread, and yield a function that scans on demand."""
    over = threading.Event()
    errors = []

    def scan_until_stopped():
        try:
            while not over.is_set():
                scan()
        except AssertionError as error:
            errors.append(error)

    thread = threading.Thread(target=scan_until_stopped)
    thread.start()
    try:
        yield scan
    finally:
        over.set()
        thread.join()
    assert errors == []


@pytest.mark.long
@pytest.mark.parametrize("kind", [r.LogIn, r.LogInWithMfa])
def test_unlisted_name_is_masked_unless_its_login_succeeds(tmp_path, kind):
    transcript = Transcript()
    cluster = ChildCluster(tmp_path / "cluster.db", ())
    with closing(cluster), closing(cluster.session(transcript)) as hsm:
        hsm.ask(r.Activate(Secret(ADMIN)))
        with pytest.raises(HsmRefusedError):
            hsm.ask(kind("annOsprey7", Role.ADMIN, Secret(WRONG), is_listed=False))
        hsm.ask(r.LogIn("admin", Role.ADMIN, Secret(ADMIN), is_listed=False))
        before_closing = transcript.text()
    for text in (before_closing, transcript.text()):
        assert "osprey" not in text.lower()
        assert "--username <hidden>" in text
        assert "--username admin" in text


def test_unlisted_name_is_left_out_of_the_error_of_a_lost_session(start_stub):
    tool = start_stub(fault="cut-in-a-row", at="login")
    with pytest.raises(ApproverError) as caught:
        tool.hsm.ask(r.LogIn("annOsprey7", Role.ADMIN, Secret(WRONG), is_listed=False))
    assert "--username <hidden>" in str(caught.value.detail)
    assert "osprey" not in f"{caught.value.detail} {tool.transcript.text()}".lower()
