# SPDX-License-Identifier: Apache-2.0
"""Tests for backup copies, folder permissions, file locks and interrupted writes."""

import errno
import os
import stat
import sys
import threading
from datetime import UTC, datetime
from pathlib import Path

import pytest

from approver_gui.filesystem import (
    TEMPORARY_PREFIX,
    TEMPORARY_SUFFIX,
    allowing_pipes,
    locked,
    make_backup_copy,
    make_private_folder,
    make_public_folder,
    read_limited,
    write_atomically,
)
from tests.kill_points import killed_at_every_step
from tests.systems import has_mode

if sys.platform == "linux":
    import fcntl

MOMENT = datetime(2026, 3, 14, 12, 0, tzinfo=UTC)


def names_in(folder: Path) -> list[str]:
    return sorted(path.name for path in folder.iterdir())


def no_hard_link(*_arguments, **_named):
    raise OSError(errno.EPERM, "this medium has none")


@pytest.fixture
def strict_umask():
    """Set the same restrictive umask as the application."""
    before = os.umask(0o077)
    yield
    os.umask(before)


@pytest.mark.parametrize("links", [True, False])
def test_backup_copy_never_overwrites_earlier_copy(tmp_path, monkeypatch, links):
    if not links:
        monkeypatch.setattr(os, "link", no_hard_link)
    path = tmp_path / "journal.jsonl"
    for content in (b"1", b"2", b"3"):
        path.write_bytes(content)
        backup = make_backup_copy(path, "set-aside", MOMENT)
        assert backup.read_bytes() == content
        assert path.exists() == links
        path.unlink(missing_ok=True)
    assert names_in(tmp_path) == [
        "journal.set-aside-20260314T120000Z-2.jsonl",
        "journal.set-aside-20260314T120000Z-3.jsonl",
        "journal.set-aside-20260314T120000Z.jsonl",
    ]


@pytest.mark.linux_only("Windows uses ACLs instead of file modes")
@pytest.mark.usefixtures("strict_umask")
@pytest.mark.parametrize(
    ("make", "mode"), [(make_private_folder, 0o700), (make_public_folder, 0o755)]
)
def test_new_folder_and_its_new_parents_get_requested_mode(tmp_path, make, mode):
    tmp_path.chmod(0o711)
    for _ in range(2):
        make(tmp_path / "a" / "b" / "c")
    for folder in ("a", "a/b", "a/b/c"):
        assert stat.S_IMODE((tmp_path / folder).stat().st_mode) == mode
    assert stat.S_IMODE(tmp_path.stat().st_mode) == 0o711
    (tmp_path / "file").touch()
    for path in (tmp_path / "file", tmp_path / "file" / "b"):
        with pytest.raises(OSError, match="file"):
            make(path)


def test_file_lock_is_exclusive(tmp_path):
    lock = tmp_path / "lock"
    with locked(lock):
        with pytest.raises(TimeoutError) as caught, locked(lock, patience_s=0.0):
            pass
        assert caught.value.filename == str(lock)
    with pytest.raises(RuntimeError), locked(lock, patience_s=0.0):
        raise RuntimeError
    with locked(lock, patience_s=0.0):  # The lock is also released after an error.
        assert has_mode(lock, 0o600)


@pytest.mark.linux_only("patches fcntl.flock")
def test_waiting_thread_acquires_lock_after_release(tmp_path, monkeypatch):
    lock = tmp_path / "lock"
    order: list[str] = []
    refused = threading.Event()
    real = fcntl.flock

    def flock(descriptor, operation):
        try:
            real(descriptor, operation)
        except BlockingIOError:
            refused.set()
            raise

    def wait() -> None:
        with locked(lock):
            order.append("second")

    monkeypatch.setattr(fcntl, "flock", flock)
    with locked(lock):
        thread = threading.Thread(target=wait)
        thread.start()
        refused.wait()
        order.append("first")
    thread.join()
    assert order == ["first", "second"]


# --- Killed while writing ---

OLD, NEW = b"old" * 1000, b"new" * 5000


def write_new(folder, acknowledge):
    write_atomically(folder / "signed.json", NEW, replace=False)
    acknowledge("written")


def write_over(folder, acknowledge):
    write_atomically(folder / "signed.json", NEW, replace=True)
    acknowledge("written")


@pytest.mark.long
@pytest.mark.linux_only("needs fork")
@pytest.mark.parametrize("victim", [write_new, write_over])
def test_file_has_old_or_new_content_if_writer_is_killed_at_any_step(tmp_path, victim):
    path = tmp_path / "signed.json"

    def prepare():
        for left in tmp_path.iterdir():
            left.unlink()
        if victim is write_over:
            path.write_bytes(OLD)

    killed = 0
    for run in killed_at_every_step(victim, tmp_path, prepare):
        content = path.read_bytes() if path.exists() else None
        assert content in (NEW, OLD if victim is write_over else None), run
        assert content == NEW or not run.acknowledged
        for name in {path.name for path in tmp_path.iterdir()} - {"signed.json"}:
            assert name.startswith(TEMPORARY_PREFIX), run
            assert name.endswith(TEMPORARY_SUFFIX), run
        killed += run.killed
    assert killed >= 6


@pytest.mark.skipif(os.name != "posix", reason="needs named pipes")
@pytest.mark.usefixtures("fifo_timeout")
def test_idle_pipe_is_reported_and_still_read(tmp_path):
    pipe = tmp_path / "idle"
    os.mkfifo(pipe)
    with allowing_pipes([str(pipe)], lambda path: path.write_bytes(b"late"), idle_s=0):
        assert read_limited(pipe, 10) == b"late"
