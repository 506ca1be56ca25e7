# SPDX-License-Identifier: Apache-2.0
"""Tests for the sampling, test selection and results of ``dev.py mutate``."""

import importlib
import json
import os
import re
import signal
import subprocess
import sys
from pathlib import Path

import pytest
from tooling.mutant_source import draw
from tooling.mutation_run import BaselineRun, Mutant, MutantResult, nearest_tests, run_forked

# The test process may have threads, but the children only exit or wait.
pytestmark = pytest.mark.filterwarnings("ignore:.*multi-threaded.*:DeprecationWarning")
ROOT = Path(__file__).parents[2]


def test_sample_depends_only_on_the_seed_and_has_no_duplicates():
    sample = draw(range(1000), 7, 200)
    assert sample == draw(range(1000), 7, 200) == sorted(set(sample))
    assert len(sample) == 200
    assert sample != draw(range(1000), 8, 200)


def test_sample_larger_than_the_population_contains_every_mutant():
    assert draw("abc", 1, 200) == ["a", "b", "c"]


def test_every_file_on_a_tokens_way_is_a_target():
    guide = (ROOT / "approver_gui/README.md").read_text(encoding="utf-8")
    section = guide.split("## One token's way")[1].split("\n## ")[0]
    files = {f"approver_gui/{name}" for name in re.findall(r"`(\S+\.py)`", section)}
    assert files
    assert files <= nearest_tests(ROOT).keys()


def test_every_target_and_its_tests_exist():
    nearest = nearest_tests(ROOT)
    assert (
        "tests/flows/receipts/test_receipt.py"
        in nearest["approver_gui/flows/receipts/receipt.py"]
    )
    for source, files in nearest.items():
        assert any(b"\ndef test_" in (ROOT / file).read_bytes() for file in files), source


def test_target_that_was_moved_is_an_error(tmp_path):
    with pytest.raises(FileNotFoundError):
        nearest_tests(tmp_path)


def test_change_has_the_first_changed_line_and_a_diff():
    assert Mutant("f", 1, "a\nx\nc\n").change("a\nb\nc\n") == (2, ["-b", "+x"])


@pytest.mark.parametrize(
    ("line", "tests"),
    [(1, ["a::fast", "a::slow"]), (2, ["a::slow"]), (3, ["a::fast", "a::slow"])],
    ids=["runs during the import", "reached by one test", "never reached"],
)
def test_mutant_runs_the_nearest_tests_that_reach_it_fastest_first(line, tests):
    lines = {"1": ["", "a::slow"], "2": ["a::slow", "b::far"]}
    baseline = BaselineRun({"a::slow": 2, "a::fast": 1, "b::far": 0}, {"f": lines})
    assert baseline.tests_for("f", [line], ["a"]) == tests


@pytest.mark.long
@pytest.mark.parametrize(
    ("action", "timeout_s", "result"),
    [
        (lambda: pytest.ExitCode.OK, 600, MutantResult.SURVIVED),
        (lambda: pytest.ExitCode.TESTS_FAILED, 600, MutantResult.CAUGHT),
        (lambda: pytest.ExitCode.NO_TESTS_COLLECTED, 600, MutantResult.CRASHED),
        (lambda: os.kill(os.getpid(), signal.SIGKILL), 600, MutantResult.CRASHED),
        (lambda: 1 / 0, 600, MutantResult.CRASHED),
        (signal.pause, 0, MutantResult.TIMED_OUT),
    ],
)
def test_only_a_failed_test_counts_as_caught(tmp_path, action, timeout_s, result):
    assert run_forked(action, tmp_path, timeout_s) is result


def test_child_imports_the_mutated_copy_instead_of_the_checkout(tmp_path):
    (tmp_path / "approver_gui").mkdir()
    (tmp_path / "approver_gui/__init__.py").touch()
    (tmp_path / "approver_gui/system.py").write_text("EXIT_CODE = 1\n")

    def action():
        return importlib.import_module("approver_gui.system").EXIT_CODE

    assert run_forked(action, tmp_path, 600) is MutantResult.CAUGHT


@pytest.mark.long
def test_baseline_records_every_test_that_reaches_a_line(tmp_path):
    (tmp_path / "source.py").write_text("def one():\n    return 1\n")
    tests = "".join(f"def test_{name}():\n    assert source.one()\n" for name in "ab")
    (tmp_path / "test_source.py").write_text(f"import source\n{tests}")
    script = (
        "from tooling.mutation_run import _record_baseline\n"
        "raise SystemExit(_record_baseline(['source.py'], ['test_source.py']))"
    )
    variables = {"PYTHONPATH": str(ROOT / "packaging"), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}

    command = [sys.executable, "-c", script]
    subprocess.run(command, cwd=tmp_path, env=os.environ | variables, check=True)

    _seconds, lines = json.loads((tmp_path / "baseline.json").read_text())
    assert set(lines["source.py"]["2"]) == {"test_source.py::test_a", "test_source.py::test_b"}
