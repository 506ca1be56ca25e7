# SPDX-License-Identifier: Apache-2.0
"""Tests that random test data is deterministic and reproducible from a seed."""

import importlib.util
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

ROOT = Path(__file__).parents[1]
LUCKY = """
from hypothesis import given, strategies as st

@given(st.integers(0, 2**64))
def test_drawn(number):
    print("drawn", number)
    assert number % 16

def test_thrown(dice):
    print("thrown", dice.random())
    assert False

def test_certain():
    pass
"""


def drawn():
    examples = []

    @given(st.text(), st.integers())
    def record(text, number):
        examples.append((text, number))

    record()
    return examples


def test_hypothesis_examples_do_not_depend_on_loaded_modules(tmp_path):
    before = drawn()
    path = tmp_path / "more.py"
    path.write_text(
        "".join(f"N{number} = {number}, '{number}'\n" for number in range(1000, 1400))
    )
    spec = importlib.util.spec_from_file_location("more", path)
    sys.modules["more"] = importlib.util.module_from_spec(spec)
    try:
        assert drawn() == before
    finally:
        del sys.modules["more"]
    assert len(before) == settings.default.max_examples


def run(folder, *options):
    """Run the tests in ``LUCKY``. Return the lines they print and the full output."""
    (folder / "test_lucky.py").write_text(LUCKY)
    plugins = ("-p", "_hypothesis_pytestplugin", "-p", "tests.randomness")
    done = subprocess.run(
        [
            sys.executable,
            "-m",
            "pytest",
            *plugins,
            f"--rootdir={folder}",
            str(folder),
            *options,
        ],
        cwd=ROOT,
        env=os.environ | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"},
        capture_output=True,
        text=True,
        check=False,
    )
    return re.findall(r"^(?:drawn|thrown) .*", done.stdout, re.MULTILINE), done.stdout


@pytest.mark.long
def test_random_data_is_fixed_unless_a_seed_is_given(tmp_path):
    usual, output = run(tmp_path)
    assert len(usual) > 2
    assert run(tmp_path)[0] == usual
    assert "the same again" not in output
    seeded, output = run(tmp_path, "--hypothesis-seed=7")
    assert seeded[:-1] != usual[:-1]
    assert seeded[-1] != usual[-1]
    (again,) = re.findall(r"^python3 packaging/dev.py test (.*::test_drawn)$", output, re.M)
    assert again == "--hypothesis-seed=7 test_lucky.py::test_drawn"
    assert run(tmp_path, "--hypothesis-seed=7", "-k", "drawn")[0] == seeded[:-1]


@pytest.mark.long
def test_tests_not_started_before_deadline_are_skipped(tmp_path):
    output = run(tmp_path, "--until=1")[1]
    assert re.search(r"= 3 skipped in ", output)
