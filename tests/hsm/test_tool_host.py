# SPDX-License-Identifier: Apache-2.0
"""Tests for the files exchanged with cloudhsm-cli, and for interruptible waits.

The files must be private and must be removed after use.
"""

import os
import select
import signal
import tempfile
import threading
import time
from pathlib import Path

import pytest

from approver_gui.hsm.commands import TransferFile
from approver_gui.hsm.ssh import SshToolHost
from approver_gui.hsm.tool_host import (
    InterruptibleWait,
    LocalToolHost,
    TemporaryFolder,
    WaitCancelledError,
    child_environment,
    remove_leftovers,
)
from approver_gui.hsm.types import MAX_FILE_BYTES
from tests.hsm.hostile import LONG_TIMEOUTS

ALL_BYTES = bytes(range(256)) * 3

# --- Transfer files ---


@pytest.fixture(params=["here", "over ssh"])
def host(request):
    if request.param == "here":
        host = LocalToolHost(("sudo", "-n"))
        assert host.reach(("tool", "interactive")) == ("sudo", "-n", "tool", "interactive")
    else:
        prefix = request.getfixturevalue("ssh_server").prefix()
        host = SshToolHost(prefix, InterruptibleWait(), LONG_TIMEOUTS.file_s)
        host.reach(("true",))
    yield host
    host.close()


def test_transfer_file_is_private_and_never_overwrites_an_existing_file(host):
    path = Path(host.place(TransferFile.PAYLOAD, ALL_BYTES))
    assert str(path) == host.path(TransferFile.PAYLOAD)
    assert path.read_bytes() == ALL_BYTES
    assert path.stat().st_mode & 0o777 == 0o600
    assert path.parent.stat().st_mode & 0o777 == 0o700
    taken = [TransferFile.PAYLOAD]
    if isinstance(host, LocalToolHost):  # a shell would write to a device
        Path(host.path(TransferFile.APPROVAL)).symlink_to("/dev/full")
        taken.append(TransferFile.APPROVAL)
    for slot in taken:
        with pytest.raises(OSError, match="exist"):
            host.place(slot, b"x")


@pytest.mark.usefixtures("fifo_timeout")
def test_fetch_accepts_only_regular_file_within_size_limit(host):
    for make in (
        lambda _path: None,
        Path.mkdir,
        os.mkfifo,
        lambda path: path.write_bytes(bytes(MAX_FILE_BYTES + 1)),
    ):
        make(path := Path(host.path(TransferFile.TOKEN)))
        with pytest.raises(OSError, match="token"):
            host.fetch(TransferFile.TOKEN)
        if path.is_dir():
            path.rmdir()
        host.clear()
    for data in (ALL_BYTES, bytes(MAX_FILE_BYTES)):
        Path(host.path(TransferFile.TOKEN)).write_bytes(data)
        assert host.fetch(TransferFile.TOKEN) == data


def test_transfer_files_get_new_names_after_clear_and_are_removed_on_close(host):
    old = Path(host.place(TransferFile.PAYLOAD, b"x"))
    host.clear()
    assert list(old.parent.iterdir()) == []
    assert host.path(TransferFile.PAYLOAD) != str(old)
    host.close()
    host.close()
    assert not old.parent.exists()
    with pytest.raises(OSError, match="not"):
        host.fetch(TransferFile.TOKEN)


def test_child_environment_is_minimal_and_omits_secrets(monkeypatch):
    monkeypatch.setenv("CLOUDHSM_PIN", "user1:password")
    monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", "secret")
    monkeypatch.setenv("SSH_AUTH_SOCK", "/run/agent")
    monkeypatch.delenv("TZ", raising=False)
    environment = child_environment()
    assert (environment["TERM"], environment["SSH_AUTH_SOCK"]) == ("dumb", "/run/agent")
    assert environment["PATH"] == os.environ["PATH"]
    assert not {"CLOUDHSM_PIN", "AWS_SECRET_ACCESS_KEY", "TZ"} & set(environment)


# --- Session folders ---


def test_temporary_folder_is_private_and_removable(own_temporary_folder):
    scratch = TemporaryFolder()
    assert scratch.path.parent == Path(tempfile.gettempdir()) == own_temporary_folder
    assert scratch.path.stat().st_mode & 0o777 == 0o700
    remove_leftovers(own_temporary_folder)
    assert scratch.path.exists()
    scratch.remove()
    scratch.remove()
    assert not scratch.path.exists()


def test_new_session_removes_folder_of_killed_session(own_temporary_folder):
    left = own_temporary_folder / "approver-gui-tool-abcd1234"
    left.mkdir(mode=0o700)
    TemporaryFolder().remove()
    assert not left.exists()


def test_remove_leftovers_keeps_unrelated_files(tmp_path):
    for name in ("approver-gui-tool-abcd123", "approver-gui-bench-abcd1234", "tool-abcd1234"):
        (tmp_path / name).mkdir(mode=0o700)
    (tmp_path / "approver-gui-tool-abcd1234").write_text("a file")
    (tmp_path / "approver-gui-tool-abcd1235").mkdir()
    (tmp_path / "approver-gui-tool-abcd1235").chmod(0o755)  # regardless of the umask
    (tmp_path / "elsewhere").mkdir(mode=0o700)
    (tmp_path / "approver-gui-tool-abcd1236").symlink_to(tmp_path / "elsewhere")
    old = tmp_path / "approver-gui-ab_d1234"
    old.mkdir(mode=0o700)
    if os.geteuid() == 0:  # only root can create a folder for another user
        (tmp_path / "approver-gui-tool-abcd1237").mkdir(mode=0o700)
        os.chown(tmp_path / "approver-gui-tool-abcd1237", 12345, 12345)
    before = sorted(tmp_path.iterdir())
    remove_leftovers(tmp_path)
    remove_leftovers(tmp_path / "missing")
    assert sorted(tmp_path.iterdir()) == before
    # folders of older versions are removed after a day
    os.utime(old, (time.time() - 25 * 60 * 60,) * 2)
    remove_leftovers(tmp_path)
    assert set(before) - set(tmp_path.iterdir()) == {old}


def test_concurrent_sessions_do_not_remove_each_others_folders(own_temporary_folder):
    folders: list[TemporaryFolder] = []

    def begin() -> None:
        folders.extend(TemporaryFolder() for _ in range(10))

    threads = [threading.Thread(target=begin) for _ in range(4)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert [folder.path.is_dir() for folder in folders] == [True] * 40
    for folder in folders:
        folder.remove()


# --- Waiting ---

SOON_S, LATE_S = 0.01, 30.0


@pytest.fixture
def pipe():
    ends = os.pipe()
    yield ends
    for end in ends:
        os.close(end)


def in_s(seconds):
    return time.monotonic() + seconds


def test_wait_ends_when_descriptor_is_ready_or_on_timeout(pipe):
    wake = InterruptibleWait()
    assert not wake.wait(pipe[0], in_s(SOON_S))
    assert wake.wait(pipe[1], in_s(LATE_S), select.POLLOUT)
    os.write(pipe[1], b"x")
    assert wake.wait(pipe[0], in_s(LATE_S))
    assert not wake.is_called
    wake.close()


def test_long_wait_reports_progress_periodically(pipe):
    signs = []

    def sign(seconds):
        signs.append(seconds)
        if len(signs) == 2:
            os.write(pipe[1], b"x")

    wake = InterruptibleWait(sign, SOON_S)
    wake.start_watch()
    assert wake.wait(pipe[0], in_s(LATE_S))
    first, second = signs
    assert SOON_S <= first < second
    wake.close()


@pytest.mark.parametrize("way", ["a thread", "a handler in the thread that waits", "before"])
def test_wake_up_call_interrupts_the_current_wait_and_all_later_ones(pipe, way):
    wake = InterruptibleWait()
    before = signal.signal(signal.SIGUSR1, lambda *_: wake.call())
    caller = threading.Thread(target=wake.call)
    if way.startswith("a handler"):
        caller = threading.Thread(target=os.kill, args=(os.getpid(), signal.SIGUSR1))
    if way == "before":
        wake.call()
    caller.start()
    try:
        for end, events in ((pipe[0], select.POLLIN), (pipe[1], select.POLLOUT)):
            with pytest.raises(WaitCancelledError):
                wake.wait(end, in_s(LATE_S), events)
            assert wake.is_called
    finally:
        caller.join()
        signal.signal(signal.SIGUSR1, before)
        wake.close()


def test_close_releases_descriptors_and_rejects_later_waits(pipe):
    def descriptors():
        return sorted(path.name for path in Path("/proc/self/fd").iterdir())

    before = descriptors()
    wake = InterruptibleWait()
    wake.wait(pipe[0], in_s(0))
    wake.close()
    wake.close()
    wake.call()
    assert descriptors() == before
    with pytest.raises(WaitCancelledError):
        wake.wait(pipe[0], in_s(0))
