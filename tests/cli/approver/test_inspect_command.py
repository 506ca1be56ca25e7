# SPDX-License-Identifier: Apache-2.0
"""Tests for ``inspect``: text and JSON output, without writing any file."""

import hashlib
import io
import json

import pytest

from approver_gui.cli.terminal import Terminal
from approver_gui.cli.token_output import show_token_start
from approver_gui.signing.token_file import MAX_HSMS
from approver_gui.text import to_pgp_words
from approver_gui.tokens.codec import digests, parse
from tests.builders import (
    DATA,
    a_file,
    a_file_of,
    a_login_token,
    a_record,
    a_registration_token,
    a_service_token,
    a_signature,
    an_approval,
    fields_of,
    sample,
)
from tests.cli.codes import DONE, FILE, REFUSED
from tests.cli.console import SAMPLE, everything_below

HOSTILE = "eve\x1b[2J\u202eplan\nT1  good"


@pytest.fixture
def inspect(console, tmp_path):
    """Return a function that runs ``inspect`` on a token or on raw file content."""

    def run(content, *more):
        path = tmp_path / "token.json"
        path.write_bytes(content if isinstance(content, bytes) else a_file(content))
        return console.run("inspect", path, *more)

    return run


def verdicts(report):
    return {check["id"]: check["verdict"] for check in report["checks"]}


def test_published_user_sample_is_fully_decoded(console):
    ended = console.run("inspect", "--json", SAMPLE)
    report = ended.json
    assert (ended.code, report["format"]) == (DONE, "approver-gui/inspect/1")
    assert (report["kind"], report["service"], report["key_reference"]) == (
        "service",
        "user",
        None,
    )
    record = {"service_code": 3, "key_handle": 0, "requester": "admin"}
    assert report["records"] == [{**record, "issued_at": "2023-02-11T02:01:02Z"}] * 3
    assert (len(report["digests"]), report["signatures"]) == (1, [])
    assert (verdicts(report)["T1"], verdicts(report)["T6"]) == ("good", "doubt")
    assert report["verdict"] == "doubt"


@pytest.mark.parametrize(
    ("name", "changes", "code", "expected"),
    [
        ("mfa-login", {}, DONE, {"kind": "login", "service": None, "verdict": "doubt"}),
        ("key-usage.synthetic", {}, DONE, {"key_reference": "0x000000000000220d"}),
        ("user-service.no-service", {}, DONE, {"service": "user"}),
        ("seed-key-usage.truncated", {}, REFUSED, {"T1": "stop"}),
        ("user-service.unsigned", {"service": "key-usage"}, REFUSED, {"T4": "stop"}),
        ("key-usage.synthetic", {"key_reference": "0x220e"}, REFUSED, {"T5": "stop"}),
    ],
)
def test_samples_have_expected_fields_and_exit_code(inspect, name, changes, code, expected):
    content = json.dumps({**json.loads(sample(f"{name}.json")), **changes}).encode()
    ended = inspect(content, "--json")
    fields = {**ended.json, **verdicts(ended.json)}
    assert ended.code == inspect(content).code == code
    assert {name: fields[name] for name in expected} == expected


@pytest.mark.parametrize(
    ("moment", "verdict"),
    [
        *(("2023-02-11T02:05:00", "good"), ("2023-02-11T03:05:00+01:00", "good")),
        *(("2023-02-11 02:05", "good"), ("2023-02-11", "doubt")),
    ],
)
def test_at_option_sets_the_time_used_to_check_token_age(console, moment, verdict):
    report = console.run("inspect", "--json", "--at", moment, SAMPLE).json
    assert (verdicts(report)["T6"], report["verdict"]) == (verdict, verdict)
    assert report["judged_at"] in ("2023-02-11T02:05:00Z", "2023-02-11T00:00:00Z")
    assert f"Verdict: {verdict}" in console.run("inspect", "--at", moment, SAMPLE).out


def test_registration_token_is_shown_with_all_its_digests_and_combined_comparison_words(
    inspect,
):
    token = a_registration_token(entries=3)
    report, shown = inspect(token, "--json").json, inspect(token).out.split()
    assert (report["kind"], report["service"]) == ("registration", "registration")
    assert (report["verdict"], report["records"]) == ("good", [])
    for digest in digests(token):
        assert digest.hex() in "".join(shown)
    words = to_pgp_words(hashlib.sha256(b"".join(digests(token))).digest())[:8]
    assert " ".join(("Comparison words:", *words)) in " ".join(shown)
    assert report["comparison_words"] == " ".join(words)


def test_missing_service_and_invalid_time_are_null_in_json(inspect):
    fields = fields_of(a_service_token(data=b"something new"))
    del fields["service"]
    assert inspect(a_file_of(fields), "--json").json["service"] is None
    assert "none" in inspect(a_file_of(fields)).out
    timeless = a_service_token(issued_at=2**63)
    assert inspect(timeless, "--json").json["records"][0]["issued_at"] is None
    assert "invalid time" in inspect(timeless).out


def test_approvals_are_listed_with_claimed_roles(inspect):
    approvals = [an_approval("user1"), an_approval("user2", role=None)]
    assert inspect(a_service_token(approvals=approvals), "--json").json["signatures"] == [
        {"username": "user1", "role": "crypto-user"},
        {"username": "user2", "role": None},
    ]
    many = [an_approval(f"user{number}") for number in range(40)]
    assert "and 10 more" in inspect(a_service_token(approvals=many)).out


def test_own_signature_is_identified_and_others_are_reported_as_unverified(
    keyed_console, inspect, token_file
):
    signed = token_file.with_name("signed.json")
    who = ("--key", "mine", "--as", "user1", "--role", "crypto-user")
    keyed_console.run("sign", token_file, *who, "--out", signed, typed=["lamp orbit cactus"])
    messages = {
        f["id"]: f["words"]
        for f in keyed_console.run("inspect", "--json", signed).json["checks"]
    }
    assert "your own key mine" in messages["T11"]
    login = a_login_token(signatures=[a_signature(), a_signature("b")])
    assert inspect(login).out.count("not verified here") == 2


def test_every_requester_is_listed_if_the_records_of_a_token_disagree(inspect):
    names = [f"user{number}" for number in range(MAX_HSMS)]
    result = inspect(a_service_token(data=b"".join(a_record(requester=name) for name in names)))
    listed = "\n".join(f"{name:>{18 + len(name)}}" for name in names[1:])
    assert result.code == REFUSED
    assert f"  Requester       user0\n{listed}\n" in result.out
    assert "more" not in result.out


@pytest.mark.parametrize("content", [b"", b"{}", b"\xff\xfe", b"[1]", sample(SAMPLE.name)[:-9]])
def test_invalid_token_file_exits_with_file_error(inspect, tmp_path, content):
    ended, plain = inspect(content, "--json"), inspect(content)
    assert (ended.code, ended.json["format"]) == (FILE, "approver-gui/inspect/1")
    assert ended.json["file"] == str(tmp_path / "token.json")
    assert ended.json["error"]["title"] in ended.err
    assert (plain.code, plain.out, plain.err) == (FILE, "", ended.err)


def test_inspect_writes_nothing_even_if_keys_folder_is_broken(console):
    missing = console.run("inspect", console.home / "nothing.json")
    assert (missing.code, "nothing.json" in missing.err) == (FILE, True)
    assert not console.home.exists()
    console.places.data.mkdir(parents=True)
    console.places.keys_folder.write_text("not a folder")
    before = everything_below(console.home)
    assert console.run("inspect", DATA / "mfa-login.json").code == DONE
    assert everything_below(console.home) == before


def test_start_of_a_bare_token_is_shown_on_a_terminal():
    class Screen(io.StringIO):
        def isatty(self):
            return True

    screen, token = Screen(), parse((DATA / "user-service.unsigned.json").read_bytes())
    show_token_start(Terminal(screen, io.StringIO(), input, input), token, None)
    assert 'compare the start of "token" instead:\n  0l2LZkmA' in screen.getvalue()


def test_output_separates_signed_decoded_and_unverified_data(console):
    output = console.run("inspect", SAMPLE).out
    headings = ("SIGNED DATA - your signature", "DECODED FROM", "UNVERIFIED METADATA", "CHECKS")
    signed, read, claimed, checks = map(output.index, headings)
    assert output.startswith("Allow one change to the HSM users?\n")
    assert output.index("Comparison words: standard filament") < signed
    assert "compare the start" not in output  # Scripts get the released output.
    assert signed < output.index("d25d 8b66 4980 1d9c") < read
    assert read < output.index("admin", read) < output.index("2023-02-11T02:01:02Z") < claimed
    assert claimed < output.index("Approvals       none") < checks
    assert "  T1  good   The digest" in output
    assert output.endswith("Verdict: doubt\n")
    for path in sorted(DATA.glob("*.json")):
        if not path.name.startswith("released-"):
            assert max(map(len, console.run("inspect", path).out.splitlines())) <= 80


def test_control_characters_in_token_are_escaped(inspect):
    approval = an_approval(HOSTILE, HOSTILE)
    token = a_service_token(service=HOSTILE, key_reference=HOSTILE, approvals=[approval])
    ended = inspect(token)
    assert ended.code == REFUSED
    assert not {"\x1b", "\u202e"} & {*ended.out}
    assert sum(line.startswith("  T1 ") for line in ended.out.splitlines()) == 1
    assert inspect(token, "--json").json["service"] == HOSTILE
