# SPDX-License-Identifier: Apache-2.0
"""Tests that a command gets the properties in its row of the command table."""

import io

import pytest

from approver_gui.app import main
from approver_gui.cli.command_line import COMMANDS, CommandRow
from approver_gui.cli.command_table import GROUP_TITLES
from approver_gui.cli.terminal import Terminal
from approver_gui.dependencies import Dependencies
from approver_gui.settings import AppFolders
from tests.cli.console import fail_on_prompt
from tests.keys.stand_ins import Clock, raise_no_keyring

TOP_LEVEL = [row for row in COMMANDS if " " not in row.name]
WITHOUT_NETWORK = (
    "inspect t.json",
    "sign t.json --key k --as u --role admin --out o.json",
    "reject t.json --key k --as u --reason unexpected",
    "keys list",
    "backup verify b",
    "journal verify",
    "profile list",
    "merge t.json s.json --need 1 --out o.json",
    "tally t.json s.json --need 1",
    "address k.pem --network bitcoin",
    "code show t.json",
)


def test_only_the_commands_of_coordinators_and_auditors_keep_the_network():
    assert {row.name for row in COMMANDS if row.keeps_network} == {
        *("request", "execute", "prepare", "finish", "issued", "receipt", "report", "logs"),
        *("roster", "hsm", "executor", "cluster", "rehearse"),
    }
    others = [row.name for row in TOP_LEVEL if not row.keeps_network]
    assert others == [line.split()[0] for line in WITHOUT_NETWORK]


def test_new_command_has_no_network_unless_its_row_says_so():
    assert not CommandRow("new", "do something", "", "review", 6).keeps_network


@pytest.mark.parametrize(
    ("line", "count"), [*((line, 1) for line in WITHOUT_NETWORK), ("logs a.log", 0)]
)
def test_network_is_blocked_before_a_command_runs(tmp_path, monkeypatch, line, count):
    monkeypatch.chdir(tmp_path)
    marker = AppFolders.under(tmp_path / "home").restore_marker
    marker.parent.mkdir(parents=True)
    marker.touch()  # An unfinished restore is the first thing that stops a command.
    output, blocks = io.StringIO(), []
    dependencies = Dependencies(
        Terminal(output, output, fail_on_prompt, fail_on_prompt),
        {},
        Clock(),
        raise_no_keyring,
        give_up_network=lambda: blocks.append(output.getvalue()) or True,
    )
    main(["--home", "home", *line.split()], dependencies)
    assert blocks == [""] * count
    assert "usage:" not in output.getvalue()


def test_each_top_level_command_has_its_own_place_in_a_group():
    assert [row for row in COMMANDS if row.group] == TOP_LEVEL
    assert {row.group for row in TOP_LEVEL} == {*GROUP_TITLES}
    assert len({(row.group, row.place) for row in TOP_LEVEL}) == len(TOP_LEVEL)
