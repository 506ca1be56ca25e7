# SPDX-License-Identifier: Apache-2.0
"""Tests for USB drive access on the live system.

Before writing to a drive, Approver GUI must ask the init process to make it writable.
"""

import os
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import nullcontext
from pathlib import Path

import pytest
from live.first_process import Questions
from live.sticks import StickError

from approver_gui.errors import FileAccessError
from approver_gui.flows.user_files import eject_drive, write_file

PATIENCE_MS = 30_000


class FakeDrives:
    """Fakes the root-only drive operations by changing a folder's mode."""

    def __init__(self) -> None:
        self.error = ""
        self.released: list[Path] = []

    def scan(self) -> None:
        pass

    def open_for_writing(self, folder: Path) -> None:
        if self.error:
            raise StickError(self.error)
        folder.chmod(0o700)

    def release(self, path: Path) -> None:
        if self.error:
            raise StickError(self.error)
        self.released.append(path)


@pytest.fixture
def sticks() -> FakeDrives:
    return FakeDrives()


@pytest.fixture
def first_process(
    sticks: FakeDrives, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[None]:
    """Answer one request, as the init process does."""
    questions = Questions(sticks, tmp_path / "run", os.getuid())
    monkeypatch.setenv("APPROVER_LIVE", str(tmp_path / "run"))
    with ThreadPoolExecutor(1) as pool:
        answered = pool.submit(questions.answer_next, PATIENCE_MS)
        yield
        answered.result()


@pytest.fixture
def locked(tmp_path: Path) -> Path:
    folder = tmp_path / "stick"
    folder.mkdir(mode=0o500)
    return folder


@pytest.mark.skipif(os.geteuid() == 0, reason="root may write everywhere")
@pytest.mark.parametrize("fault", ["", "locked"])
def test_read_only_folder_is_made_writable_or_error_is_explained(
    first_process, sticks, locked, fault
):
    sticks.error = fault
    expectation = (
        pytest.raises(FileAccessError, match="write-protected") if fault else nullcontext()
    )
    with expectation:
        write_file(locked / "a.json", b"{}")
    assert (locked / "a.json").exists() is not bool(fault)


@pytest.mark.skipif(os.geteuid() == 0, reason="root may write everywhere")
def test_folder_outside_any_drive_is_not_reported_as_removed(first_process, sticks, locked):
    sticks.error = "absent"
    with pytest.raises(FileAccessError, match="is not on a USB drive"):
        write_file(locked / "a.json", b"{}")


def test_writing_to_a_writable_folder_does_not_contact_the_init_process(monkeypatch, tmp_path):
    monkeypatch.setenv("APPROVER_LIVE", str(tmp_path / "nobody"))
    write_file(tmp_path / "a.json", b"{}")
    assert (tmp_path / "a.json").exists()


def test_eject_drive_releases_the_usb_drive(first_process, sticks, tmp_path):
    eject_drive(tmp_path)
    assert sticks.released == [tmp_path]


def test_init_process_answers_a_program_until_it_exits(sticks, tmp_path, monkeypatch):
    questions = Questions(sticks, tmp_path / "run", os.getuid())
    monkeypatch.setenv("APPROVER_LIVE", str(tmp_path / "run"))
    script = (
        "import pathlib, sys; from approver_gui.flows.user_files import eject_drive;"
        "eject_drive(pathlib.Path(sys.argv[1]))"
    )
    root = Path(__file__).parents[2]
    with subprocess.Popen([sys.executable, "-c", script, tmp_path], cwd=root) as program:
        questions.answer_until_exit(program, tmp_path)
    assert program.returncode == 0
    assert sticks.released == [tmp_path]


@pytest.mark.parametrize(
    ("fault", "message"),
    [
        ("home", "Your keys are on this USB drive"),
        ("busy", "The USB drive is still in use"),
        ("absent", "The USB drive was removed"),
    ],
)
def test_failure_to_release_usb_drive_is_explained(
    first_process, sticks, fault, message, tmp_path
):
    sticks.error = fault
    with pytest.raises(FileAccessError, match=message):
        eject_drive(tmp_path)
