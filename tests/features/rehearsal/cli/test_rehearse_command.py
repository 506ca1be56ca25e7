# SPDX-License-Identifier: Apache-2.0
"""Tests for the output, files and exit code of ``rehearse``, with fake steps."""

import shutil
from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest

from approver_gui.errors import UsageError
from approver_gui.features.rehearsal.cli import rehearse_command
from approver_gui.flows.rehearsal.rehearsal_cluster import RehearsalStep
from tests.cli.codes import BUG, DONE
from tests.cli.console import CommandResult, run_directly

STEP = RehearsalStep(1, "make a cluster", "as it should be", holds=True)


class FakeRehearsal:
    """A fake rehearsal that reports predefined steps and records its folders."""

    def __init__(self, *steps: RehearsalStep, bug: Exception | None = None) -> None:
        self._steps, self._bug = steps, bug
        self.work, self.out = Path(), Path()

    def __call__(self, work, out, report):
        self.work, self.out = work, out
        (work / "cluster").touch()
        for step in self._steps:
            report(step)
        if self._bug:
            raise self._bug
        return self._steps


def run(rehearsal: FakeRehearsal, *argv: object) -> CommandResult:
    return run_directly(partial(rehearse_command.run, perform=rehearsal), "rehearse", *argv)


def test_rehearse_shows_every_step_and_removes_work_folder():
    rehearsal = FakeRehearsal(STEP, replace(STEP, number=2))
    ended = run(rehearsal)
    assert ended.code == DONE
    for text in ("a rehearsal, not an HSM", "1  passed make a cluster", "All 2 steps passed."):
        assert text in ended.out
    assert (rehearsal.work.exists(), rehearsal.out) == (False, None)


def test_rehearse_names_the_step_that_failed():
    ended = run(FakeRehearsal(STEP, RehearsalStep(2, "sign alone", "it signed", holds=False)))
    assert (ended.code, "2  FAILED sign alone" in ended.out) == (BUG, True)
    assert "failed at step 2, sign alone: it signed" in ended.err
    assert "passed." not in ended.out
    rehearsal = FakeRehearsal(bug=ZeroDivisionError())
    with pytest.raises(ZeroDivisionError):
        run(rehearsal)
    assert not rehearsal.work.exists()


def test_keep_and_out_options_preserve_files_in_dedicated_folders(tmp_path):
    rehearsal = FakeRehearsal(STEP)
    ended = run(rehearsal, "--keep")
    assert rehearsal.work.stat().st_mode & 0o777 == 0o700
    assert str(rehearsal.work) in ended.out
    assert (rehearsal.work / "cluster").exists()
    shutil.rmtree(rehearsal.work)
    (tmp_path / "there").mkdir()
    for out in (tmp_path / "new", tmp_path / "there"):
        assert str(out) in run(rehearsal, "--out", out).out
        assert (rehearsal.out, out.is_dir()) == (out, True)
    untouched = FakeRehearsal()
    with pytest.raises(UsageError):
        run(untouched, "--out", tmp_path)
    assert untouched.work == Path()
