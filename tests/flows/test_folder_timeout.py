# SPDX-License-Identifier: Apache-2.0
"""The time limit for folders that do not respond."""

import os
from functools import partial
from threading import Event

import pytest

from approver_gui.flows.folder_timeout import SilentFolderError, in_folder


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
