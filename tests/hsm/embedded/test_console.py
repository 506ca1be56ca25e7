# SPDX-License-Identifier: Apache-2.0
"""Tests for the embedded console: input, prompts, responses, files and faults."""

import json
import tempfile
from contextlib import contextmanager

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from approver_gui.hsm.embedded.console import (
    CONFIRM_PASSWORD,
    MAX_LINE_BYTES,
    PASSWORD,
    PUBLIC_KEY_FILE,
    SIGNED_FILE,
    Console,
    LineTerminal,
)
from approver_gui.hsm.embedded.json_answers import failure, success
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.text import safe_text
from tests.hsm.approvers import public_pem, signed
from tests.hsm.embedded.in_file import opened_old_file
from tests.hsm.embedded.person import (
    ACTIVATE,
    ENVIRON,
    LOGIN,
    SECRET,
    ConsoleHarness,
    Person,
    generate,
)

CREATE = "user create --username user1 --role crypto-user"
WHO = {"username": "admin", "role": "admin"}
NEW = [(PASSWORD, True), (CONFIRM_PASSWORD, True)]


@pytest.fixture
def env(tmp_path):
    harness = ConsoleHarness(tmp_path / "cluster")
    yield harness
    harness.cluster.close()


# --- Lines and responses ---


def test_response_is_multiline_json_and_help_is_plain_text(env):
    person = env.converse("quorum token-sign list-quorum-values")
    assert person.shown == (
        '{\n  "error_code": 0,\n  "data": {\n    "user": 1,\n    "quorum": 1\n  }\n}\n'
    )
    person = env.converse("help", "help user")
    assert "Rehearsal commands (not available on a real HSM):\n  fault KIND" in person.shown
    assert "error_code" not in person.shown


@pytest.mark.parametrize("option", ["--help", "-h"])
def test_help_option_without_a_command_lists_all_commands(env, option):
    assert env.converse(option).shown == env.converse("help").shown


@pytest.mark.parametrize("group", ["quorum", "quorum token-sign", "crypto sign", "key"])
def test_help_option_after_a_group_lists_only_its_commands(env, group):
    listed = env.converse("help").shown.splitlines()
    commands = [line for line in listed if line.startswith(f"  {group} ")]
    shown = env.converse(f"{group} --help").shown
    assert shown.splitlines() == [f"Usage: {group} <COMMAND>", "", "Commands:", *commands]


@pytest.mark.parametrize(
    "rest",
    ["--help", "-h", "--data-path x --help", "-h --data-path x", "--approval -h", "--new -h"],
)
def test_help_option_after_a_command_shows_only_its_usage(env, rest):
    assert env.converse(f"crypto sign rsa-pkcs {rest}").shown == (
        "Usage: crypto sign rsa-pkcs --key-filter FILTER... [--data BASE64] [--data-path FILE]"
        " --hash-function HASH [--data-type TYPE] [--approval FILE]\n"
    )


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("quit", "Usage: quit\n"),
        ("exit", "Usage: exit\n"),
        ("help", "Usage: help [COMMAND]\n"),
        ("cluster activate", "Usage: cluster activate [--password PASSWORD]\n"),
        (f"{LOGIN[0]} --password '{SECRET}'", "\nUsage: login mfa-token-sign --username"),
        ("fault hang", "WORDS]\nThis rehearsal command is not available on a real HSM.\n"),
    ],
)
def test_help_option_executes_nothing_and_session_continues(env, line, expected):
    person = env.converse(f"{line} --help", "user list")
    usage, _, response = person.shown.partition("{")
    assert expected in usage
    assert "unactivated-admin" in response
    assert person.questions == []
    assert SECRET not in person.shown


@pytest.mark.parametrize("words", ["quo", "quorum frobnicate", "users list"])
def test_help_option_after_an_unknown_command_gets_an_error(env, words):
    person = env.converse(f"{words} --help", "user list")
    assert person.codes == [1, 0]
    assert f"unrecognized command '{words}'" in person.data[0]


def test_help_option_is_a_plain_value_after_an_equals_sign(env):
    person = env.converse("login --username admin --role=-h")
    assert "invalid value '-h' for '--role'" in person.data[0]


def test_success_is_printable_ascii_and_failure_has_error_code():
    printed = success({"name": "M\u00fcller\x1b[2J\x7f"})
    assert printed.isascii()
    assert printed.replace("\n", "").isprintable()
    assert json.loads(failure("Quorum Failed")) == {"error_code": 1, "data": "Quorum Failed"}


def test_passwords_are_prompted_for_and_never_shown(env):
    person = env.converse(
        *("cluster activate", SECRET, "another"),
        *ACTIVATE,
        *(LOGIN[0], "wrong"),
        *LOGIN,
        "logout",
        f"{LOGIN[0]} --password '{SECRET}'",
    )
    assert person.questions == [*NEW, *NEW, *[(PASSWORD, True)] * 2]
    assert person.data == [
        "the two passwords are not the same",
        "Cluster activation successful",
        "Login failed: unknown user or incorrect password",
        WHO,
        "Logout successful",
        WHO,
    ]
    assert SECRET not in person.shown


@pytest.mark.parametrize(
    ("line", "why"),
    [
        ("users", "unrecognized command 'users'"),
        ("user list '", "a quotation is left open"),
        (b"user \xff", "the line is not UTF-8 text"),
        ("x" * (MAX_LINE_BYTES + 1), "the line is longer than 65536 bytes"),
        ("fault", "a fault kind is required: slow, hang"),
        ("fault fire", "'fire' is not a fault kind; choose from: slow"),
        ("fault slow much", "'much' is not a number from 0"),
        ("fault slow -1", "'-1' is not a number from 0"),
        ("fault slow nan", "'nan' is not a number"),
        ("fault clock-skew 1e99", "'1e99' is not a number from -"),
    ],
)
def test_invalid_line_gets_error_and_session_continues(env, line, why):
    person = env.converse(line, "user list")
    assert person.codes == [1, 0]
    assert why in person.data[0]


def test_arbitrary_bytes_get_exactly_one_response(env):
    @given(st.binary(max_size=80).filter(bytes.strip))
    @settings(max_examples=20)
    def is_answered(line):
        assert env.converse(line).codes == [1]

    is_answered()


def test_session_ends_on_end_of_input_quit_or_exit(env):
    for lines in (
        *([], ["", "   "], LOGIN[:1], ["cluster activate", SECRET]),
        *(["quit", "user list"], ["exit", "user list"], ["  quit  ", "user list"]),
    ):
        assert env.converse(*lines).shown == ""


def test_ending_a_session_deletes_its_tokens_but_keeps_the_clock_skew_fault(env, tmp_path):
    token = generate(tmp_path / "token.json")
    assert env.logged_in(token, "fault clock-skew -30").codes[2:] == [0, 0]
    assert env.cluster.status().tokens == ()
    assert env.cluster.status().faults == (Fault(FaultKind.CLOCK_SKEW, -30.0),)


# --- Files ---


def test_token_is_written_to_given_path_and_overwrites_file(env, tmp_path):
    path = tmp_path / "a token's.json"
    path.write_text("old")
    person = env.logged_in(f'quorum token-sign generate --service user --token "{path}"')
    assert person.data[-1] == {"path": str(path)}
    assert json.loads(path.read_bytes())["service"] == "user-management"
    assert path.stat().st_mode & 0o777 == 0o644


def test_file_errors_are_reported_before_token_or_password_prompt(env, tmp_path):
    (tmp_path / "folder").mkdir()
    (tmp_path / "link").symlink_to(tmp_path / "elsewhere")
    folder, link, missing = (tmp_path / name for name in ("folder", "link", "missing/token"))
    person = env.logged_in(
        *(generate(folder), generate(link), "quorum token-sign list", generate(missing)),
        *(generate("x" * 300), f"{CREATE} --approval /missing"),
    )
    assert person.data[2:] == [
        *(f"cannot write {path}: it is there and no regular file" for path in (folder, link)),
        {"tokens": []},
        f"cannot write {missing}: No such file or directory",
        f"cannot write {safe_text('x' * 300)}: File name too long",
        "cannot read /missing: No such file or directory",
    ]
    assert len(person.questions) == 3  # only for the activation and the login
    assert not (tmp_path / "elsewhere").exists()


def test_key_list_shows_details_only_with_verbose(env):
    person = env.logged_in(
        *(CREATE, SECRET, SECRET, "logout"),
        *("login --username user1 --role crypto-user", SECRET),
        "key generate-asymmetric-pair ec --curve secp256r1 --public-label p --private-label p"
        " --public-attributes verify=true --private-attributes sign=true",
        *("key list", "key list --verbose"),
    )
    short, long = person.data[-2:]
    assert [set(key) for key in short["matched_keys"]] == [{"key-reference", "attributes"}] * 2
    assert "key-info" in long["matched_keys"][0]


def test_mfa_is_registered_and_then_requested_at_login(env, tmp_path):
    challenge, key = tmp_path / "challenge.json", tmp_path / "key.pem"
    key.write_bytes(public_pem("admin"))

    def sign():
        challenge.write_bytes(signed(challenge.read_bytes(), "admin"))
        return ""

    change = f"user change-mfa token-sign --username admin --role admin --token {challenge}"
    person = env.logged_in(
        *(change, SECRET, SECRET, "/missing", str(key)),
        *(change, SECRET, SECRET, sign, str(key)),
        *("logout", f"{LOGIN[0]} mfa-token-sign --token {challenge}", SECRET, sign),
    )
    files = [(SIGNED_FILE, False), (PUBLIC_KEY_FILE, False)]
    assert person.questions[3:] == [*NEW, *files, *NEW, *files, (PASSWORD, True), files[0]]
    missing = "cannot read /missing: No such file or directory"
    assert person.data[2:] == [missing, WHO, "Logout successful", WHO]


# --- Single-command mode ---


def test_single_command_logs_in_and_out_and_can_prompt_for_password(env, tmp_path):
    assert env.run_once(["user", "list"], {}).codes == [0]
    env.converse(*ACTIVATE)
    person = env.run_once(["quorum", "token-sign", "list"], ENVIRON)
    env.run_once(generate(tmp_path / "t").replace("'", "").split(), ENVIRON)
    assert person.data == [{"tokens": []}]
    assert env.cluster.status().tokens == ()
    assert env.run_once(CREATE.split(), ENVIRON, SECRET, SECRET).codes == [0]
    assert env.run_once(CREATE.split(), ENVIRON).shown == ""


@pytest.mark.parametrize(
    ("words", "environ", "why"),
    [
        ("user list", {**ENVIRON, "CLOUDHSM_PIN": "admin:wrong"}, "Login failed"),
        (
            "user list",
            {**ENVIRON, "CLOUDHSM_PIN": "admin"},
            "CLOUDHSM_PIN must be name:password",
        ),
        (
            "user list",
            {**ENVIRON, "CLOUDHSM_ROLE": "boss"},
            "CLOUDHSM_PIN must be name:password",
        ),
        ("user list", {"CLOUDHSM_ROLE": "admin"}, "CLOUDHSM_PIN must be name:password"),
        (
            "user list",
            {"CLOUDHSM_PIN": f"admin:{SECRET}"},
            "CLOUDHSM_PIN must be name:password",
        ),
        ("key list", {}, "You must be logged in"),
        ("quit", {}, "there is no session to exit"),
        ("users", {}, "unrecognized command"),
    ],
)
def test_single_command_rejects_bad_credentials_or_command(env, words, environ, why):
    env.converse(*ACTIVATE)
    person = env.run_once(words.split(), environ)
    assert why in person.data[0]
    assert "wrong" not in person.shown


def test_legacy_password_with_a_colon_is_accepted_in_the_cloudhsm_pin_variable(tmp_path):
    environ = {**ENVIRON, "CLOUDHSM_PIN": "admin:a:b"}
    with opened_old_file(tmp_path) as cluster:
        assert Console(cluster, Person(())).run_once(["key", "list"], environ)
        truncated = {**environ, "CLOUDHSM_PIN": "admin:a"}
        assert not Console(cluster, Person(())).run_once(["key", "list"], truncated)


# --- Rehearsal commands: faults and the audit log ---


def test_slow_fault_delays_only_next_matching_command(env):
    person = env.converse("fault slow 2.5", "user list", "user list")
    assert (person.data[0], person.codes) == ("The fault slow is planned", [0, 0, 0])
    env.converse('fault slow --command "user list"', "cluster hsm-info", "user list extra")
    assert env.pauses == [2.5]
    env.converse("user list")
    assert env.pauses == [2.5, 5.0]


def test_hang_fault_blocks_until_terminal_closes(env):
    person = env.converse("fault hang", "user list", "user list")
    assert (person.has_hung, len(person.answers)) == (True, 1)


@pytest.mark.parametrize(
    ("fault", "role"), [("before", "unactivated-admin"), ("after", "admin")]
)
def test_drop_fault_ends_session_before_or_after_command(env, fault, role):
    line = f'fault drop-{fault} --command "cluster activate"'
    assert len(env.converse(line, *ACTIVATE, dies=True).answers) == 1
    assert role in {user["role"] for user in env.converse("user list").data[0]["users"]}


def test_audit_log_is_exported_as_text_and_events(env, tmp_path):
    text, events = tmp_path / "log.txt", tmp_path / "log.json"
    person = env.converse(
        *ACTIVATE,
        f"audit-log --path {text}",
        f"audit-log --path {events} --serial EMBEDDED-0002 --format get-log-events",
        f"audit-log --path {text} --serial 7",
    )
    assert person.data[1] == {"path": str(text), "serial-number": "EMBEDDED-0001"}
    assert "Opcode : CN_CHANGE_PSWD (0x9)" in text.read_text()
    assert "Opcode : CN_CHANGE_PSWD" in json.loads(events.read_text())["events"][-1]["message"]
    assert "there is no HSM '7'; choose from: EMBEDDED-0001, EMBEDDED-0002" in person.data[-1]


def test_audit_log_is_refused_if_cluster_has_no_hsms(env, tmp_path):
    for unit in env.cluster.status().units:
        env.cluster.delete_hsm(unit.serial)
    person = env.converse(f"audit-log --path {tmp_path / 'log.txt'}")
    assert person.data == ["No HSM of the cluster can be reached"]


# --- Piped input (test_main.py covers real terminals) ---


@contextmanager
def piped(typed):
    """Yield a terminal that reads ``typed``, and a function returning its output."""
    with tempfile.TemporaryFile() as given, tempfile.TemporaryFile() as output:
        given.write(typed)
        given.seek(0)
        yield (
            LineTerminal(given.fileno(), output.fileno()),
            lambda: output.seek(0) or output.read(),
        )


def test_piped_input_is_read_line_by_line_until_end():
    with piped(b"first\nsecond\r\n\nsecret\nlast") as (terminal, written):
        lines = [terminal.ask("? ") for _ in range(3)]
        lines.append(terminal.ask(PASSWORD, is_hidden=True))
        lines += [terminal.ask("") for _ in range(2)]
        terminal.show("\udcff\u00fc")
        assert lines == [b"first", b"second", b"", b"secret", b"last", None]
        assert written() == "? ? ? Enter password:\n\\udcff\u00fc".encode()


def test_oversized_line_is_truncated_but_remains_longer_than_the_limit():
    with piped(b"x" * (5 * MAX_LINE_BYTES) + b"\nnext\n") as (terminal, _written):
        assert MAX_LINE_BYTES < len(terminal.ask("")) <= 3 * MAX_LINE_BYTES
        assert terminal.ask("") == b"next"


def test_wait_for_end_discards_all_input():
    with piped(b"one\ntwo\n" * 50_000) as (terminal, _written):
        terminal.wait_for_end()
        assert terminal.ask("") is None
