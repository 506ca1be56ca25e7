# SPDX-License-Identifier: Apache-2.0
"""Tests for comparing chosen files with the copies that were read from them."""

import hashlib
import os
from pathlib import Path

import pytest

from approver_gui.flows.ceremony.operations.changed_files import (
    FileOrigin,
    FileStamp,
    changed_files,
    changed_message,
    namesake_message,
    read_chosen,
)
from approver_gui.flows.ceremony.operations.payload import MAX_CONTENT_BYTES
from approver_gui.flows.folder_timeout import ask_quickly, silent_folder_of, time_limit

pytestmark = pytest.mark.linux_only("coordinators need Linux")


@pytest.fixture
def path(tmp_path):
    (tmp_path / "work").mkdir()
    path = tmp_path / "work" / "pay.csv"
    path.write_bytes(b"9100")
    return path


def stamp_of(path):
    return FileStamp.of(path.stat())


def bytes_read():
    return int(Path("/proc/self/io").read_text().split()[1])


def test_change_is_found_despite_the_same_size_and_date(path):
    origins = read_chosen(path).origins
    before = path.stat()
    path.write_bytes(b"1900")
    os.utime(path, ns=(before.st_atime_ns, before.st_mtime_ns))
    assert changed_files(origins) == origins
    assert str(changed_message(origins)) == "pay.csv has changed since you chose it."
    path.write_bytes(b"9100")
    assert changed_files(origins) == ()


@pytest.mark.parametrize("replace_with", [lambda _path: None, Path.mkdir, os.mkfifo])
@pytest.mark.usefixtures("fifo_timeout")
def test_path_without_a_regular_file_counts_as_unchanged(path, replace_with):
    origins = read_chosen(path).origins
    path.unlink()
    replace_with(path)
    assert changed_files(origins) == ()


def test_stamp_is_trusted_for_a_small_file_only_when_polling(path):
    origin = FileOrigin(path, 4, hashlib.sha256(b"1900").digest(), stamp_of(path))
    assert not origin.has_changed(is_polling=True)
    assert origin.has_changed()
    assert origin.has_changed(is_polling=True)


def test_large_file_is_hashed_once_for_each_stamp(path):
    os.truncate(path, MAX_CONTENT_BYTES + 1)
    (origin,) = read_chosen(path).origins

    def compare():
        before = bytes_read()
        return origin.has_changed(), bytes_read() - before > MAX_CONTENT_BYTES

    assert compare() == (False, False)
    os.utime(path, (1, 1))
    assert [compare(), compare()] == [(False, True), (False, False)]
    with path.open("r+b") as file:
        file.write(b"1900")
    assert [compare(), compare()] == [(True, True), (True, False)]
    os.truncate(path, MAX_CONTENT_BYTES + 2)
    assert compare() == (True, False)


def test_silent_file_blocks_neither_its_folder_nor_other_comparisons(path, silence):
    other = path.with_name("rent.csv")
    other.write_bytes(b"1")
    origins = (*read_chosen(path).origins, *read_chosen(other).origins)
    for file in (path, other):
        file.write_bytes(b"new")
    silence(path)
    with time_limit(0.3):
        assert changed_files(origins) == origins[1:]
        assert silent_folder_of(path) is None
        assert ask_quickly(path.parent, other.exists, default=False)


def test_batch_waits_once_for_a_silent_drive(path, silence):
    origins = [read_chosen(path).origins[0] for _ in range(3)]
    path.write_bytes(b"new")
    silence(path.parent)
    with time_limit(0.3):
        assert changed_files(origins) == ()
        assert silent_folder_of(path) is None
    assert len(silence.blocked) == 1


@pytest.mark.parametrize(
    ("names", "content", "is_refused"),
    [
        (("pay.csv", "PAY.csv"), b"2", True),
        (("\u00e9.csv", "e\u0301.csv"), b"2", True),
        (("pay.csv", "pay.csv"), b"1", False),
        (("pay.csv", "rent.csv"), b"2", False),
    ],
)
def test_namesakes_need_one_name_and_different_content(tmp_path, names, content, is_refused):
    sources = []
    for folder, name, data in zip(("north", "south"), names, (b"1", content), strict=True):
        (tmp_path / folder).mkdir()
        (tmp_path / folder / name).write_bytes(data)
        sources.append(read_chosen(tmp_path / folder / name))
    folders = f"{sources[0].path} and {sources[1].path}"
    assert (folders in str(namesake_message(sources))) is is_refused
