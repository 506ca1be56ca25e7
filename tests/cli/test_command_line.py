# SPDX-License-Identifier: Apache-2.0
"""Tests that the command line accepts exactly the documented arguments."""

import json
import re
import shlex
from argparse import ArgumentParser, _HelpAction, _SubParsersAction
from pathlib import Path

import pytest

from approver_gui import __version__
from approver_gui.cli.command_line import (
    COMMANDS,
    LONGEST_WAIT_S,
    WindowOptions,
    add_options,
    command_parser,
    parse_arguments,
    span,
    window_parser,
)
from approver_gui.cli.command_table import DEFAULT_AMOUNTS, FAULTS
from approver_gui.cluster.port import MODES
from approver_gui.hsm.embedded import ownership
from approver_gui.hsm.embedded.state import FaultKind
from approver_gui.hsm.types import Hash, Mechanism, Role, Service
from approver_gui.keys.sealed import AUTHORITY
from approver_gui.text import utc
from tests.builders import DATA

EVERY_COMMAND = [command.name for command in COMMANDS]
SIGN = "sign t.json --key k --as u --role admin --out o.json"
EXECUTE = (
    "execute --connect local: --as user1 --role crypto-user --out-token t --watch d --share u"
)
MAKE, SETUP = "cluster authority make ours", "cluster setup --plan p.toml"
NEW, FAULT, CHECK = "cluster new --state c", "cluster fault --state c", "hsm check"
NO_NUMBERS = ("", "-1", "x", "1.5", "\u0663", "9" * 30)


def parsed(line):
    return parse_arguments(shlex.split(line))


@pytest.fixture
def refused(capsys):
    """Return a function that expects parsing to exit and returns its output."""

    def refusing(*argv, code=2):
        with pytest.raises(SystemExit) as ended:
            parse_arguments(argv)
        assert ended.value.code == code
        captured = capsys.readouterr()
        return captured.err or captured.out

    return refusing


@pytest.mark.parametrize(
    ("line", "command"),
    [
        *(("", None), ("./inspect", None), ("a.json inspect", None), ("-- inspect", None)),
        *(("--home inspect", None), ("--home d a.json", None), ("inspect a.json", "inspect")),
        *(("--home d inspect a.json", "inspect"), ("--home=d inspect inspect", "inspect")),
        *(("keys list", "keys"), ("journal verify", "journal")),
        ("--connect inspect --coordinator", None),
    ],
)
def test_first_positional_argument_selects_command(line, command):
    assert (parsed(line).top_level or None) == command


@pytest.mark.parametrize(
    ("line", "taken"),
    [
        ("a.json b.json", {"files": [Path("a.json"), Path("b.json")], "coordinator": False}),
        ("--coordinator --connect 'embedded:a b'", {"connect": "embedded:a b"}),
        ("--half right", {"half": "right", "home": None}),
        ("--home d keys list", {"home": Path("d")}),
        (SIGN, {"key": "k", "username": "u", "acknowledge": "", "passphrase_fd": None}),
        (f"{SIGN} --acknowledge x --passphrase-fd 3", {"acknowledge": "x", "passphrase_fd": 3}),
        (EXECUTE, {"hash": None, "mechanism": None, "form": None, "wait": None}),
        (f"{EXECUTE} --password-fd 3", {"password_fd": 3, "roster": None, "reason": ""}),
        ("report abc", {"ceremony": "abc"}),
        ("logs a b --beside-journal", {"files": [Path("a"), Path("b")], "events": False}),
        (
            "cluster sign-csr c.csr --authority ours",
            {"file": Path("c.csr"), "authority": "ours", "out": None, "years": None},
        ),
        (MAKE, {"command": "cluster authority make", "bits": 3072, "years": 10, "country": ""}),
        (SETUP, {"plan": Path("p.toml"), "dry_run": False, "secrets_fd": None, "wait": None}),
        (f"{SETUP} --wait={LONGEST_WAIT_S}", {"wait": LONGEST_WAIT_S}),
        (NEW, {"state": Path("c"), "hsms": 2}),
        (f"{NEW} --hsms={ownership.MOST_HSMS}", {"hsms": ownership.MOST_HSMS}),
        (
            f"{FAULT} slow --amount 2.5 --command 'crypto sign'",
            {"name": "slow", "amount": 2.5, "words": "crypto sign", "clear": False},
        ),
        (
            f"{CHECK} --prefix \"ssh -p 22 'a host'\" --cluster-id cluster-1",
            {"prefix": ("ssh", "-p", "22", "a host"), "cluster_id": "cluster-1"},
        ),
        ("roster policy change --person a --person b", {"person": ["a", "b"], "need": None}),
        ("code read a.png --out d", {"pictures": [Path("a.png")], "token": None}),
        ("keys use-card", {"name": None, "module": "", "slot": None}),
    ],
)
def test_options_are_parsed_with_their_defaults(line, taken):
    values = parsed(line)._values
    assert {name: values[name] for name in taken} == taken


def test_time_span_covers_the_whole_given_year_month_day_or_second():
    for text, begin, end in (
        ("2026", "2026-01-01T00:00:00Z", "2027-01-01T00:00:00Z"),
        ("2024-02", "2024-02-01T00:00:00Z", "2024-03-01T00:00:00Z"),
        ("2026-12", "2026-12-01T00:00:00Z", "2027-01-01T00:00:00Z"),
        ("2026-02-28", "2026-02-28T00:00:00Z", "2026-03-01T00:00:00Z"),
        ("2026-03-14T12:00+01:00", "2026-03-14T11:00:00Z", "2026-03-14T11:00:01Z"),
    ):
        assert tuple(map(utc, span(text))) == (begin, end)


@pytest.mark.parametrize(
    ("line", "message"),
    [
        *((line, "") for line in ("sign", "inspect", "inspect a b", "keys", "keys burn")),
        *(
            (line, "")
            for line in ("journal", "journal set-aside", "--nonsense", "inspect a --n")
        ),
        *((f"{SIGN} {option}", "") for option in ("--passphrase x", "--passphrase-f 3")),
        *(
            (SIGN.replace(option, "--reason"), option)
            for option in ("--key", "--as", "--role", "--out")
        ),
        ("--hom d inspect a.json", ""),
        ("--coordinator a.json", "cannot open token files"),
        ("--connect local:", "requires --coordinator"),
        ("--coordinator --connect", "expected one argument"),
        (EXECUTE.replace("--share u", ""), "required"),
        (f"{EXECUTE} --unshare user2", "not allowed with"),
        (f"{EXECUTE} --password secret", "--password-fd"),
        ("cluster sign-csr c.csr", "--authority"),
        (f"{MAKE} --bits 1024", "--bits"),
        ("cluster setup", "--plan"),
        (f"{SETUP} --dry", "unrecognized"),
        (f"{SETUP} more.toml", "too many arguments"),
        *((f"cluster {command}", "--state") for command in ("new", "status", "console", "log")),
        *((f"{FAULT} {args}", "") for args in ("", "burn", "slow --clear")),
        (f"{CHECK} --tool t --state c", "not allowed with"),
    ],
)
def test_invalid_command_line_is_usage_error(line, message, refused):
    assert message in refused(*line.split())


@pytest.mark.parametrize(
    ("line", "option"),
    [
        ("keys create k --pw SECRET", "--pw"),
        ("keys create k --secret=SECRET", "--secret"),
        ("keys create k -p SECRET", "-p"),
        ("keys create k -pSECRET", "-p"),
        ("keys --pw SECRET create k", "--pw"),
        ("--pw SECRET keys list", "--pw"),
        ("--secret=SECRET", "--secret"),
        ("keys create k --reason SECRET", "--reason"),  # another command's option
        ("inspect -json t.json", "-json"),
        ("roster policy change --rejection blocks", "--rejection"),
    ],
)
def test_unknown_option_is_named_without_its_value(line, option, refused):
    message = refused(*line.split())
    assert message.endswith(f"unrecognized arguments: {option}\n")
    assert "SECRET" not in message


@pytest.mark.parametrize(
    ("line", "problem"),
    [
        ("keys create k SECRET", "too many arguments (1 more than expected)"),
        ("keys create k -- --SECRET SECRET", "too many arguments"),
        ("keys --token SECRET list", "invalid choice (choose from"),
        ("keys SECRET'(x)", "invalid choice (choose from"),
        (f"{SIGN} --role SECRET", "--role: invalid choice (choose from"),
        ("keys list --json=SECRET", "--json: ignored explicit argument"),
        ("--as=SECRET", "unrecognized arguments: --as"),
    ],
)
def test_stray_word_is_not_repeated(line, problem, refused):
    message = refused(*line.split())
    assert problem in message
    assert "SECRET" not in message


def test_mistyped_command_is_reported_before_an_unknown_option(refused):
    message = refused("sing", "t.json", "--kye", "k")
    assert ("sign" in message, "--kye" in message) == (True, False)


@pytest.mark.parametrize("line", [f"{EXECUTE} --out -", f"{SIGN} --signature-out -"])
def test_dash_is_refused_as_a_file_name(line, refused):
    assert "- does not mean standard input or output" in refused(*line.split())


@pytest.mark.parametrize("line", ["--no-such-option", "inspect --json", "keys create"])
def test_usage_error_has_no_colour_codes(line, refused, monkeypatch):
    monkeypatch.setenv("FORCE_COLOR", "1")
    monkeypatch.setenv("TERM", "xterm")
    assert "\x1b" not in refused(*line.split())


@pytest.mark.parametrize(
    ("line", "option", "values", "message"),
    [
        (EXECUTE, "--wait", (*NO_NUMBERS, "86401"), str(LONGEST_WAIT_S)),
        (EXECUTE, "--password-fd", NO_NUMBERS, "0 or 3"),
        (MAKE, "--years", (*NO_NUMBERS, "0", "51"), "from 1 to 50"),
        (NEW, "--hsms", (*NO_NUMBERS, "0", "29", "1" * 5000), "from 1 to 28"),
        ("cluster log --state c", "--stream", (*NO_NUMBERS, "0"), "from 1"),
        (f"{FAULT} slow", "--amount", ("much", "nan", "inf", "1e7"), "seconds or HSMs"),
        ("tally o s --roster r", "--need", (*NO_NUMBERS, "0", "1025"), "--need"),
        ("roster policy change", "--need", ("1", "two"), "--need"),
        (CHECK, "--prefix", ("", "  ", "ssh 'host", "ssh \0"), "--prefix"),
        (
            CHECK,
            "--cluster-id",
            ("", "-x", "a b", "a\n", "x" * 65, "\u00e9"),
            "expected a cluster ID",
        ),
        (
            "inspect a.json",
            "--at",
            ("yesterday", "", "2026-13-01", "9999-12-31T23:59:59-23:00", "1700000000"),
            "ISO 8601",
        ),
        ("journal show", "--from", ("", "March", "2026-02-30", "26-03", "9999-12"), "--from"),
    ],
)
def test_invalid_option_value_is_usage_error(line, option, values, message, refused):
    for value in values:
        assert message in refused(*line.split(), f"{option}={value}"), value


def test_add_options_rejects_misspelt_type():
    with pytest.raises(ValueError, match="Unknown type 'itn'"):
        add_options(ArgumentParser(), "--slot N:itn  slot number")


def test_add_options_rejects_unknown_syntax():
    with pytest.raises(ValueError, match="--out!!"):
        add_options(ArgumentParser(), "--out!! FILE  a new file")


def table_of(parser, name=""):
    """Return each command's options and choices. Required options end in ``!``."""
    table = {name: {}}
    for action in parser._actions:
        if isinstance(action, _SubParsersAction):
            for word, below in action.choices.items():
                table |= table_of(below, f"{name} {word}".strip())
        elif not isinstance(action, _HelpAction):
            must = "!" if action.required and action.option_strings else ""
            for form in action.option_strings or [action.dest]:
                table[name][form + must] = [str(choice) for choice in action.choices or ()]
    return table


def test_options_of_released_version_are_still_accepted():
    released = json.loads((DATA / "released-commands.json").read_bytes())
    today = table_of(command_parser())
    today[""] |= table_of(window_parser())[""]
    assert released.keys() <= today.keys()
    for command, taken_before in released.items():
        now = today[command]
        before = {option.rstrip("!") for option in taken_before}
        assert before <= {option.rstrip("!") for option in now}, command
        assert {option for option in now if option.endswith("!")} <= taken_before.keys(), (
            command
        )
        for name, choices in taken_before.items():
            taken = now.get(name, now.get(name.rstrip("!")))
            assert not taken or set(choices) <= set(taken), (command, name)
            assert choices or not taken, (command, name)


@pytest.mark.linux_only("it loads the coordinator's side")
def test_option_choices_match_program_constants():
    # The table repeats some values so that it does not have to import cluster code.
    table = table_of(command_parser())
    execute, new = table["execute"], table["cluster new"]
    assert set(execute["--role"]) == set(Role)
    assert set(execute["--mechanism"]) == set(Mechanism)
    assert set(execute["--hash"]) == set(Hash)
    assert set(execute["--set-quorum"]) < set(Service)
    assert sorted(new["--type"]) == sorted(MODES)
    assert set(new["--mode"]) == {mode for modes in MODES.values() for mode in modes}
    assert table["cluster authority make"]["--bits"] == [str(size) for size in AUTHORITY.sizes]
    assert list(FAULTS) == [kind.value for kind in FaultKind]


@pytest.mark.linux_only("the simulated console needs termios")
def test_default_fault_amounts_match_the_console():
    from approver_gui.hsm.embedded import console

    amounts = {kind.value: amount for kind, amount in console._AMOUNTS.items()}
    assert amounts == DEFAULT_AMOUNTS


def test_help_lists_every_command_and_exit_code(refused):
    for argv in (["--help"], ["--home", "d", "-h"]):
        output = refused(*argv, code=0)
        assert all(
            f"\n  {command.name} " in output for command in COMMANDS if " " not in command.name
        )
        assert all(f"\n  {code}  " in output for code in (*range(6), 7, 8))
        assert all(
            text in output for text in ("--coordinator [--connect WAY]", "embedded:FILE")
        )


@pytest.mark.parametrize("name", EVERY_COMMAND)
def test_command_help_describes_every_option_within_80_columns(name, refused, monkeypatch):
    monkeypatch.setenv("COLUMNS", "80")
    output = refused(*name.split(), "--help", code=0)
    assert output.startswith(f"usage: approver-gui {name}")
    options = re.findall(r"^  (?:-h, )?(--[a-z-]+)(.*(?:\n {20,}.*)?)", output, re.MULTILINE)
    assert options
    assert [name for name, description in options if not description.strip()] == []
    assert [line for line in output.splitlines() if len(line) > 80 and "{" not in line] == []
    assert output.isascii()
    below = [
        command.rpartition(" ")[2]
        for command in EVERY_COMMAND
        if command.rpartition(" ")[0] == name
    ]
    assert [subcommand for subcommand in below if f"\n    {subcommand}" not in output] == []
    assert "passphrase-fd N" not in output or "without echo" in output


def test_version_is_one_line(refused):
    assert refused("--version", code=0) == f"approver-gui {__version__}\n"


@pytest.mark.parametrize(
    ("command", "attribute"),
    [
        ("", "files"),
        ("code read --out d", "pictures"),
        ("code show", "files"),
        ("logs", "files"),
        ("merge --roster r --out o original", "signed"),
        ("tally --roster r original", "signed"),
    ],
)
def test_wildcards_are_expanded_in_file_lists(tmp_path, command, attribute):
    (folder := tmp_path / "scans [1]").mkdir()
    for name in ("b.png", "a.png", "._a.png", "c.txt"):
        (folder / name).touch()
    patterns = [str(folder / pattern) for pattern in ("*.png", "?.txt", "*.jpg")]
    paths = parse_arguments([*command.split(), *patterns])._values[attribute]
    assert paths == [folder / name for name in ("a.png", "b.png", "c.txt", "*.jpg")]


@pytest.mark.linux_only("Windows does not allow * in file names")
def test_existing_file_name_is_not_expanded(tmp_path):
    for name in ("*.json", "other.json"):
        (tmp_path / name).touch()
    options = parse_arguments([str(tmp_path / "*.json")]).options(WindowOptions)
    assert options.files == [tmp_path / "*.json"]


@pytest.mark.parametrize(
    ("line", "suggestion"),
    [
        ("inspct token.json", "inspect"),
        ("Inspect token.json", "inspect"),
        ("--home inspect sgin token.json --key mine", "sign"),
        ("--portable=drive jounral show", "journal"),
        ("key list", "keys"),
        ("keys lsit", "keys list"),
        ("--home folder cluster authority mkae", "cluster authority make"),
        ("setup", "cluster setup"),
        ("help", "--help"),
        ("practise", "--practice"),
    ],
)
def test_mistyped_command_exits_with_a_suggestion(
    refused, line, suggestion, tmp_path, monkeypatch
):
    monkeypatch.chdir(tmp_path)
    assert f"Did you mean 'approver-gui {suggestion}'?" in refused(*line.split())


@pytest.mark.parametrize("line", ["inspct", "sign.json", "./sgin", "-- sgin", "salaries"])
def test_file_name_is_not_treated_as_a_mistyped_command(line, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "inspct").touch()
    arguments = parsed(line)
    assert (arguments.command, len(arguments.options(WindowOptions).files)) == ("", 1)
