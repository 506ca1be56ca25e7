# SPDX-License-Identifier: Apache-2.0
"""Tests for the overview of the commands in ``--help``."""

import re
from pathlib import Path

import pytest

from approver_gui.cli.command_line import COMMANDS, parse_arguments

README = Path(__file__).resolve().parents[2] / "README.md"
TOP_LEVEL = sorted(command.name for command in COMMANDS if " " not in command.name)


@pytest.fixture
def help_text(capsys, monkeypatch):
    def run(argv=("--help",), *, columns=80, is_windows=False):
        monkeypatch.setenv("COLUMNS", str(columns))
        with pytest.raises(SystemExit, match=r"^0$"):
            parse_arguments(argv, is_windows=is_windows)
        return capsys.readouterr().out

    return run


def listed_commands(text):
    return re.findall(r"(?m)^  ([a-z]+)  ", text)


def readme_example():
    block = re.search(r"(?m)^    approver-gui keys import(.+\n){3}", README.read_text("utf-8"))
    return [line.strip() for line in block[0].splitlines()]


@pytest.mark.parametrize("argv", [["--help"], ["--home", "d", "-h"], ["--help", "sign"]])
def test_help_lists_each_command_once_with_the_main_job_first(help_text, argv):
    names = listed_commands(help_text(argv).partition("\noptions:")[0])
    assert names[:5] == ["keys", "inspect", "sign", "merge", "execute"]
    assert sorted(names) == TOP_LEVEL


@pytest.mark.parametrize("columns", [40, 60, 80, 120])
def test_help_fits_the_terminal_and_has_the_example_of_the_readme(help_text, columns):
    _usage, _, text = help_text(columns=columns).partition("\n\n")
    assert max(map(len, text.splitlines())) < columns
    joined = re.sub(r"\\\n +", "", text)
    assert re.findall(r"(?m)^  (approver-gui .+)", joined) == readme_example()


def test_help_on_windows_describes_only_the_commands_that_run_there(help_text):
    text = help_text(is_windows=True)
    assert {*listed_commands(text)} == {
        *("keys", "inspect", "sign", "merge", "reject", "tally", "profile", "code"),
        *("journal", "backup", "receipt", "report", "address"),
    }
    assert "only on Linux:\n  --coordinator, --connect, execute," in text
    assert re.findall(r"(?m)^  (approver-gui .+)", text) == readme_example()
