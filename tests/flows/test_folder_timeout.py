# SPDX-License-Identifier: Apache-2.0
"""The time limit for folders that do not respond."""

import errno
import io
import os
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from threading import Event

import pytest

from approver_gui.errors import FileAccessError
from approver_gui.flows.exchange.places import (
    destination_facts,
    destination_id,
    mark_destination,
)
from approver_gui.flows.folder_timeout import SilentFolderError, in_folder, time_limit, watching
from approver_gui.flows.user_files import read_file, write_file


def test_error_of_job_is_raised_in_caller(tmp_path):
    with pytest.raises(FileNotFoundError):
        in_folder(tmp_path, (tmp_path / "missing").read_bytes)


def test_silent_folder_blocks_one_daemon_thread_and_recovers(tmp_path, silence):
    (share := tmp_path / "share").mkdir()
    silence(share)
    for folder in (share, share, share / "inner"):
        with pytest.raises(SilentFolderError) as raised:
            in_folder(folder, partial(os.listdir, folder), 0.3)
        assert raised.value.folder == share
    assert [thread.daemon for thread in silence.blocked] == [True]
    assert in_folder(tmp_path, partial(os.listdir, tmp_path)) == ["share"]
    silence.end()
    assert in_folder(share, partial(os.listdir, share)) == []


@pytest.mark.long
def test_file_is_saved_after_a_watcher_gave_up(tmp_path, request):
    request.addfinalizer((responds := Event()).set)
    with watching(), pytest.raises(SilentFolderError):
        in_folder(tmp_path, responds.wait)
    with ThreadPoolExecutor() as worker:
        worker.submit(write_file, tmp_path / "token.json", b"{}").result()
    assert (tmp_path / "token.json").read_bytes() == b"{}"


@pytest.mark.parametrize("read", [destination_id, destination_facts])
def test_silent_drive_is_not_taken_for_one_without_an_id(tmp_path, silence, read):
    silence(folder := tmp_path / "key-usage-pay-0123abcd")
    with ThreadPoolExecutor() as worker, pytest.raises(SilentFolderError):
        worker.submit(time_limit(0.2)(read), folder).result()


def test_failing_drive_is_not_recorded_without_its_id(tmp_path, monkeypatch):
    (folder := tmp_path / "key-usage-pay-0123abcd").mkdir()
    assert destination_facts(folder) == {}
    mark_destination(folder)

    def fail(*_arguments):
        raise OSError(errno.EIO, "failed")

    with monkeypatch.context() as patch:
        patch.setattr(os, "open", fail)
        with pytest.raises(FileAccessError):
            destination_facts(folder)


def test_large_file_is_read_in_pieces_that_show_progress(tmp_path, monkeypatch):
    (path := tmp_path / "payload").write_bytes(data := bytes(range(251)) * 4000)
    sizes = []

    class RecordingFile(io.FileIO):
        def read(self, size):
            sizes.append(size)
            return super().read(size)

    monkeypatch.setattr(os, "fdopen", RecordingFile)
    assert read_file(path, len(data)) == data
    assert max(sizes) <= 64 * 1024


@pytest.mark.long
def test_job_that_makes_progress_may_exceed_timeout(tmp_path):
    slow_read = partial(Event().wait, 0.02)
    assert len(in_folder(tmp_path, lambda: [slow_read() for _ in range(50)], 0.5)) == 50


def test_blocked_file_in_home_leaves_its_folders_available(tmp_path, silence, monkeypatch):
    for name in ("HOME", "USERPROFILE"):
        monkeypatch.setenv(name, str(tmp_path))
    silence(link := tmp_path / "token.json")
    with pytest.raises(SilentFolderError):
        in_folder(tmp_path, link.read_bytes, 0.3)
    in_folder(tmp_path / "records", (tmp_path / "records").mkdir)
