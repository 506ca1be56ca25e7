# SPDX-License-Identifier: Apache-2.0
"""Tests that a watched folder reports each file once, when it is fully written.

The folder may be on a removable drive.
"""

import errno
import os
from collections.abc import Callable
from contextlib import contextmanager
from types import SimpleNamespace

import pytest

from approver_gui.flows.exchange.watched_folder import (
    MAX_FILES_PER_SCAN,
    MAX_REMEMBERED,
    PATIENCE_SCANS,
    FolderContent,
    FolderState,
    WatchedFolder,
    scan_folder,
)
from approver_gui.signing.token_file import MAX_FILE_BYTES
from tests.builders import a_file, a_service_token, an_approval

SIGNED = a_file(a_service_token(approvals=[an_approval()]))
ORIGINAL = a_file()
NAME = "user1.signed.json"


class Stick:
    def __init__(self, folder) -> None:
        self.folder = folder / "stick"
        self.folder.mkdir()
        self.watch = FolderContent(self.folder)

    def put(self, name: str = NAME, data: bytes = SIGNED):
        path = self.folder / name
        path.write_bytes(data)
        return path

    def scan(self) -> list[tuple[str, bytes]]:
        self.watch, fresh, is_there = scan_folder(self.watch)
        assert self.watch.folder_is_there == is_there
        assert all(path.parent == self.folder for path, _ in fresh)
        return [(path.name, data) for path, data in fresh]

    def scans(self, times: int) -> list[tuple[str, bytes]]:
        return [file for _ in range(times) for file in self.scan()]


@pytest.fixture
def stick(tmp_path):
    return Stick(tmp_path)


def test_file_is_reported_when_it_stops_changing_and_is_left_untouched(stick):
    path = stick.put()
    os.utime(path, ns=(10**18, 10**18))
    before = path.stat()
    assert stick.scan() == []
    assert stick.scan() == [(NAME, SIGNED)]
    assert stick.scans(5) == []
    after = path.stat()
    assert (after.st_mtime_ns, after.st_ctime_ns) == (before.st_mtime_ns, before.st_ctime_ns)
    assert list(stick.folder.iterdir()) == [path]


def test_partly_written_file_is_reported_only_when_complete(stick):
    path = stick.put(data=b"")
    for end in range(0, len(SIGNED), 300):
        path.write_bytes(SIGNED[:end])
        assert stick.scan() == []
    assert stick.scans(PATIENCE_SCANS) == []  # the writer pauses
    path.write_bytes(SIGNED)
    assert stick.scan() == []
    assert stick.scan() == [(NAME, SIGNED)]


@pytest.mark.parametrize(
    "data", [SIGNED[:100], b"", b"[" * 100_000, b"\xff\xfe", bytes(9)], ids=range(5)
)
def test_file_that_stays_invalid_is_eventually_reported_once(stick, data):
    stick.put("broken.json", data)
    assert stick.scans(1 + PATIENCE_SCANS) == []
    assert stick.scan() == [("broken.json", data)]
    assert stick.scans(9) == []


def test_file_is_reported_again_only_if_name_or_content_differs(stick):
    path = stick.put()
    stick.put("copy.json")
    assert [name for name, _ in stick.scans(2)] == ["copy.json", NAME]
    os.utime(path, ns=(1, 1))
    assert stick.scans(3) == []
    path.unlink()
    assert stick.scan() == []
    stick.put()
    assert stick.scans(3) == []
    stick.put(data=ORIGINAL)
    assert stick.scans(2) == [(NAME, ORIGINAL)]


def test_files_written_by_the_application_itself_are_not_reported(stick, tmp_path):
    path = stick.put("token.json", ORIGINAL)
    assert stick.watch.with_own(tmp_path / NAME, SIGNED) is stick.watch
    stick.watch = stick.watch.with_own(path, ORIGINAL)
    assert stick.scans(4) == []
    stick.put("user2.signed.json", ORIGINAL)
    assert stick.scans(9) == [("user2.signed.json", ORIGINAL)]


def test_watching_resumes_after_drive_is_reinserted(stick, tmp_path):
    stick.put()
    stick.scans(2)
    stick.put("user2.signed.json")
    stick.scan()
    away = stick.folder.rename(tmp_path / "away")
    assert stick.scan() == []
    assert stick.watch.state is FolderState.GONE
    away.rename(stick.folder)
    assert stick.scan() == []  # the file must be stable again first
    assert stick.watch.folder_is_there
    assert stick.scan() == [("user2.signed.json", SIGNED)]


@pytest.mark.parametrize("folder", ["missing", "file", "no\0name", "f" * 300])
def test_missing_or_invalid_folder_is_reported_without_error(tmp_path, folder):
    (tmp_path / "file").write_bytes(b"")
    after = scan_folder(FolderContent(tmp_path / folder))
    assert (after.fresh, after.folder_is_there) == ((), False)


@pytest.mark.usefixtures("fifo_timeout")
def test_hidden_temporary_special_and_unrelated_files_are_ignored(stick, tmp_path):
    for name in (".a.json", ".approver-gui-12.part", "a.json.part", "a.TMP", "a.json~", "~$a"):
        stick.put(name)
    stick.put("holiday.jpg", b"\xff\xd8\xff" * 1000)
    stick.put("key.pem", b"-----BEGIN PUBLIC KEY-----\n")
    stick.put("large.json", b" " * (MAX_FILE_BYTES + 1))
    (outside := tmp_path / "outside.json").write_bytes(SIGNED)
    (stick.folder / "link.json").symlink_to(outside)
    (stick.folder / "loop.json").symlink_to(stick.folder / "loop.json")
    (stick.folder / "folder.json").mkdir()
    os.mkfifo(stick.folder / "pipe.json")
    assert stick.scans(2 + PATIENCE_SCANS) == []
    assert WatchedFolder(tmp_path / "stick").scan() == (
        ("key.pem", b"-----BEGIN PUBLIC KEY-----\n"),
    )
    stick.put("just.json", b" " * MAX_FILE_BYTES)
    stick.put("for the custodian", b"\xef\xbb\xbf \n" + SIGNED)  # recognised by its content
    names = [name for name, _ in stick.scans(2 + PATIENCE_SCANS)]
    assert names == ["for the custodian", "just.json"]


def between(monkeypatch, action: Callable[[], object]) -> None:
    """Run an action after the folder is listed and before a file is opened."""
    real = os.open

    def open_late(*arguments, **named):
        monkeypatch.setattr(os, "open", real)
        action()
        return real(*arguments, **named)

    monkeypatch.setattr(os, "open", open_late)


def test_file_changed_or_replaced_during_read_is_detected(stick, tmp_path, monkeypatch):
    path = stick.put()
    stick.scan()
    between(monkeypatch, lambda: path.write_bytes(SIGNED + b"\n"))
    assert stick.scans(2) == []  # it grew, so it must be stable again first
    assert stick.scan() == [(NAME, SIGNED + b"\n")]
    (outside := tmp_path / "outside.json").write_bytes(SIGNED)
    for replace in (path.unlink, lambda: path.unlink() or path.symlink_to(outside)):
        stick.put()
        stick.scan()
        between(monkeypatch, replace)
        assert stick.scans(3) == []


def test_entry_that_fails_stat_does_not_hide_other_files(stick, monkeypatch):
    stick.put()
    real = os.scandir

    def broken(**_named):
        raise OSError("the medium answers with errors")

    @contextmanager
    def entries(folder):
        with real(folder) as listing:
            no_status = SimpleNamespace(name="a.json", is_file=lambda **_: True, stat=broken)
            yield [no_status, SimpleNamespace(name="b.json", is_file=broken), *listing]

    monkeypatch.setattr(os, "scandir", entries)
    assert stick.scans(2) == [(NAME, SIGNED)]


def test_large_folder_is_read_in_batches_starting_with_the_newest_files(stick):
    names = [f"{number:03}.json" for number in range(MAX_FILES_PER_SCAN + 5)]
    for number, name in enumerate(names):
        os.utime(stick.put(name, b"{}"), ns=(number, number))
    stick.scan()
    assert [name for name, _ in stick.scan()] == names[5:]
    assert stick.watch.state is FolderState.BEHIND
    assert str(stick.watch.message()).endswith("5 files remain to be read")
    assert [name for name, _ in stick.scan()] == names[:5]
    assert stick.watch.state is FolderState.WATCHED
    assert stick.scan() == []


def test_new_file_is_read_before_backlog_regardless_of_its_date(stick):
    for number in range(2 * MAX_FILES_PER_SCAN):
        stick.put(f"{number:03}.json", b"{}")
    stick.scan()
    os.utime(stick.put(), ns=(1, 1))  # an old timestamp, preserved from another computer
    stick.scan()
    assert stick.scan()[-1] == (NAME, SIGNED)


def test_folder_with_too_many_entries_is_read_only_up_to_the_limit(stick):
    for number in range(3):
        stick.put(f"{number}.txt", b"")
    assert scan_folder(stick.watch, 3).watch.state is FolderState.WATCHED
    crowded = scan_folder(stick.watch, 2).watch
    assert crowded.state is FolderState.CROWDED
    assert len(crowded.seen) == 2


def test_list_of_reported_files_is_bounded(stick):
    reported = tuple((f"{number}.json", bytes(32)) for number in range(MAX_REMEMBERED))
    stick.watch = FolderContent(stick.folder, told=reported)
    stick.put()
    stick.scans(2)
    assert len(stick.watch.told) == MAX_REMEMBERED
    assert stick.watch.told[0][0] == "1.json"


def refusing(monkeypatch, number: int, function: str = "open") -> None:
    """Make an ``os`` function fail with the given error number."""

    def refuse(path, *_arguments, **_named):
        raise OSError(number, os.strerror(number), str(path))

    monkeypatch.setattr(os, function, refuse)


@pytest.mark.parametrize("number", [errno.EACCES, errno.EIO], ids=["forbidden", "broken"])
def test_unreadable_file_is_reported_once_and_retried(stick, monkeypatch, number):
    stick.put()
    with monkeypatch.context() as patched:
        refusing(patched, number)
        assert stick.scans(1 + PATIENCE_SCANS) == []
        assert stick.watch.errors == ()
        assert stick.scan() == []
        ((name, error),) = stick.watch.errors
        assert name == NAME
        assert str(stick.folder / name) in str(error)
        assert stick.scan() == []
        assert stick.watch.errors == ()
        assert stick.watch.state is FolderState.WATCHED
    assert stick.scan() == [(NAME, SIGNED)]


def test_forbidden_folder_is_not_reported_as_missing(stick, monkeypatch):
    stick.put()
    with monkeypatch.context() as patched:
        refusing(patched, errno.EACCES, "scandir")
        assert stick.scan() == []
        assert stick.watch.state is FolderState.FORBIDDEN
        assert "does not have permission" in str(stick.watch.message())
    assert stick.scans(2) == [(NAME, SIGNED)]


def test_reply_file_is_returned_immediately_and_again_when_changed(tmp_path):
    folder = WatchedFolder(tmp_path / "later")
    assert folder.scan() == ()
    (tmp_path / "later").mkdir()
    path = tmp_path / "later" / "half.json"
    for data in (b'{"half"', b'{"half": 2}'):
        path.write_bytes(data)
        assert folder.scan() == (("half.json", data),)
        assert folder.scan() == ()
    path.with_name("notes.txt").write_bytes(b"words")
    path.with_name("bare.sig").write_bytes(bytes(256))
    path.with_name("my key").write_bytes(b"-----BEGIN PUBLIC KEY-----")
    assert [name for name, _ in folder.scan()] == ["bare.sig", "my key"]


@pytest.mark.parametrize(
    ("data", "is_partial"),
    [
        (SIGNED, False),
        (an_approval().signature, False),
        (SIGNED[:50], True),
        (b"", True),
        (bytes(256), True),
    ],
    ids=["token", "signature", "truncated", "empty", "preallocated"],
)
def test_file_that_awaits_its_turn_is_partial_only_if_it_is_incomplete(stick, data, is_partial):
    for number in range(MAX_FILES_PER_SCAN + 1):
        stick.put(f"user{number}.signed.json", data)
    watched = WatchedFolder(stick.folder)
    watched.scan()
    assert watched.has_partial_file() == is_partial
