# SPDX-License-Identifier: Apache-2.0
"""Tests for passing arguments to pytest and for fuzzing with new seeds."""

import sys
from pathlib import Path

import pytest
from tooling import checks

FOUND = """
def test_thrown(dice):
    assert dice.random() < 0
"""


def test_user_arguments_come_last_and_override_defaults():
    argv = checks.pytest("/v/python", ["-n", "0", "-k", "a b"])

    assert argv[:3] == ["/v/python", "-m", "pytest"]
    assert argv.index("-n") < argv.index("0")
    assert argv[-2:] == ["-k", "a b"]


@pytest.mark.parametrize(
    ("arguments", "order"),
    [
        ([], "0"),
        (["-k", "seal"], "0"),
        (["--hypothesis-seed=7", "tests"], "7"),
        (["--hypothesis-seed", "4294967297"], "1"),
    ],
)
def test_python_hash_seed_is_derived_from_the_hypothesis_seed(arguments, order):
    assert checks.order_of_sets(arguments) == {"PYTHONHASHSEED": order}


def test_long_run_adds_the_long_tests_and_the_type_check_for_windows():
    assert checks.selection([]) == []
    assert "--long" in checks.selection(["--long"])
    assert checks.selection(["-x"]) == ["--long", "-x"]
    assert ["win32" in options for options in checks.type_checks([])] == [False]
    assert ["win32" in options for options in checks.type_checks(["--long"])] == [False, True]


@pytest.mark.linux_only("only Linux has /dev/shm")
def test_files_in_memory_are_removed_afterwards(tmp_path):
    with checks.files_in_memory(tmp_path, needed=1) as (argument,):
        folder = Path(argument.removeprefix("--basetemp="))
        assert folder.is_relative_to(tmp_path)
        folder.mkdir()
    assert not [*tmp_path.iterdir()]


@pytest.mark.linux_only("only Linux has /dev/shm")
@pytest.mark.parametrize(("name", "needed"), [("missing", 1), (".", 2**80)])
def test_missing_or_small_memory_is_not_used(tmp_path, name, needed):
    with checks.files_in_memory(tmp_path / name, needed) as arguments:
        assert arguments == []


def run_alone(folder, source):
    """Write a test file outside the checkout and return pytest arguments to run it.

    The arguments make pytest use a single process.
    """
    (folder / "test_alone.py").write_text(source)
    return ["-n", "0", "-p", "tests.randomness", f"--rootdir={folder}", str(folder)]


@pytest.mark.long
def test_fuzz_stops_at_first_failure_and_prints_rerun_command(tmp_path, capfd):
    assert checks.fuzz(sys.executable, ["--minutes", "5", *run_alone(tmp_path, FOUND)]) == 1

    output = capfd.readouterr()
    (seed,) = (line.split()[-1] for line in output.err.splitlines() if "round 1" in line)
    again = f"python3 packaging/dev.py test --hypothesis-seed={seed} test_alone.py::test_thrown"
    assert again in output.out.splitlines()


@pytest.mark.long
def test_fuzz_without_failure_stops_at_time_limit(tmp_path, capfd):
    harmless = FOUND.replace("<", ">=")

    assert (
        checks.fuzz(sys.executable, ["--minutes", "0.02", *run_alone(tmp_path, harmless)]) == 0
    )
    assert "dev.py: nothing found in" in capfd.readouterr().err
