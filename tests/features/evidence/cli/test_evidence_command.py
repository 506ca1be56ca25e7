# SPDX-License-Identifier: Apache-2.0
"""Tests for the journal, report, logs and receipt commands."""

import io
import json
from datetime import UTC, datetime, timedelta

import pytest

from approver_gui.journal import Journal
from approver_gui.tokens.codec import digests
from tests.builders import a_file, a_login_token
from tests.cli.codes import DONE, FILE, REFUSED, USAGE
from tests.cli.console import everything_below, piped
from tests.flows.ceremony.replies import rejection_of
from tests.flows.ceremony.review_harness import ReviewHarness
from tests.flows.receipts.sample_receipt import SAMPLE_FOLDER, SAMPLE_PAYLOAD
from tests.hsm.log_text import a_page, an_event


@pytest.fixture
def journal(keyed_console):
    return keyed_console.places.journal_file


def numbers(console, *more):
    output = console.run("journal", "show", "--json", *more).json
    return [entry["number"] for entry in output["entries"]]


@pytest.mark.linux_only("no file on Windows can have such a name")
def test_journal_show_lists_oldest_first_and_escapes_control_characters(
    keyed_console, tmp_path
):
    (tmp_path / "login.json").write_bytes(a_file(a_login_token()))
    signing = ("sign", tmp_path / "login.json", "--key", "mine", "--as", "user1")
    keyed_console.run(*signing, "--role", "admin", "--out", tmp_path / "out.json")
    keyed_console.run("keys", "export-public", "mine", "--out", tmp_path / "a\x1b[2J\u202e.pem")
    before = everything_below(keyed_console.home)
    shown = keyed_console.run("journal", "show")
    assert shown.code == DONE
    assert shown.out.startswith("1  2026-03-14T12:00:00Z  journal_begun\n")
    assert "  key             mine\n" in shown.out
    first, second = (digest.hex() for digest in digests(a_login_token()))
    assert f"  digests         {first}\n                  {second}\n" in shown.out
    assert ("\\u{1b}" in shown.out, "\x1b" in shown.out) == (True, False)
    assert keyed_console.run("journal", "verify").code == DONE
    assert everything_below(keyed_console.home) == before


def test_journal_show_json_contains_all_facts_and_seals(keyed_console):
    shown = keyed_console.run("journal", "show", "--json")
    output = shown.json
    assert (output["format"], output["holds"]) == ("approver-gui/journal/1", True)
    assert [entry["number"] for entry in output["entries"]] == [1, 2, 3]
    assert output["entries"][-1]["facts"]["key"] == "mine"
    assert output["entries"][-1]["seal"] == output["last_seal"]
    assert output["entries"][1]["previous"] == output["entries"][0]["seal"]
    none = keyed_console.run("journal", "show", "--json", "--filter", "zebra")
    for result in (shown, none):  # same formatting as all other JSON output
        assert result.out == f"{json.dumps(result.json, indent=2)}\n"


def test_journal_show_json_omits_entries_added_during_output(keyed_console):
    class Meanwhile(io.StringIO):
        def write(self, text: str) -> int:
            if not self.tell():
                keyed_console.run(
                    "keys", "export-public", "mine", "--out", keyed_console.home / "mine.pem"
                )
            return super().write(text)

    output = keyed_console.run("journal", "show", "--json", out=Meanwhile()).json
    assert [entry["number"] for entry in output["entries"]] == [1, 2, 3]
    assert numbers(keyed_console) == [1, 2, 3, 4, 5]


def test_journal_show_filters_by_text_and_period(keyed_console):
    keyed_console.clock.now = datetime(2026, 4, 1, tzinfo=UTC)
    keyed_console.run("keys", "export-public", "mine", "--out", keyed_console.home / "mine.pem")
    for options, expected in {
        "--filter KEY_CREATED": [3],
        "--filter 2026-03-14": [1, 2, 3],
        "--filter nothing": [],
        "--from 2026-03 --until 2026-03": [1, 2, 3],
        "--from 2026-04-01": [4, 5],
        "--until 2026-03-14T12:00:00Z": [1, 2, 3],
        "--from 2026-03-14T12:00:01Z --filter mine.pem": [5],
        "--until 2025": [],
    }.items():
        assert numbers(keyed_console, *options.split()) == expected, options
    assert numbers(keyed_console, "--filter", "key generated") == [3]
    assert (
        "No entries contain this text"
        in keyed_console.run("journal", "show", "--filter", "zebra").out
    )
    assert (
        "No entries in this period"
        in keyed_console.run("journal", "show", "--from", "2027").out
    )


def test_missing_journal_is_shown_as_empty_and_not_created(console):
    assert "No entries" in console.run("journal", "show").out
    assert console.run("journal", "verify").code == DONE
    assert not console.home.exists()
    console.places.journal_file.mkdir(parents=True)
    assert console.run("journal", "show").code == FILE


def test_journal_verify_passes_an_intact_journal_and_finds_the_entry_for_a_given_seal(
    keyed_console, journal
):
    with journal.open("ab") as file:
        file.write(b'{"act":"key_cre')  # a partial last line does not break the chain
    ended = keyed_console.run("journal", "verify")
    assert ended.code == DONE
    for text in ("Journal verified.", "Entries         3", "Partial lines   1", "in words"):
        assert text in ended.out
    assert keyed_console.run("journal", "show", "--json").json["last_seal"][:4] in ended.out
    text = ended.out.split("in words")[1].split()[:8]
    ended = keyed_console.run("journal", "verify", "--noted", " ".join(text))
    assert ended.code == DONE
    assert "belongs to entry 3, 2026-03-14T12:00:00Z" in ended.out
    ended = keyed_console.run("journal", "verify", "--noted", "ab" * 32)
    assert ended.code == FILE
    assert "no journal entry has the seal that you noted" in ended.err
    assert keyed_console.run("journal", "verify", "--noted", "zebra").code == REFUSED


def test_tampered_journal_fails_verification_but_is_still_exported(
    keyed_console, journal, tmp_path
):
    whole, broken = tmp_path / "whole.jsonl", tmp_path / "broken.jsonl"
    ended = keyed_console.run("journal", "export", "--out", whole)
    assert (ended.code, str(whole) in ended.out) == (DONE, True)
    assert whole.read_bytes() == journal.read_bytes()
    journal.write_bytes(journal.read_bytes().replace(b'"mine"', b'"mint"', 1))
    ended = keyed_console.run("journal", "verify")
    assert ended.code == FILE
    assert "failed verification" in ended.out
    assert "line 2" in ended.err
    shown = keyed_console.run("journal", "show", "--json")
    assert (shown.code, shown.json["holds"]) == (FILE, False)
    assert keyed_console.run("journal", "export", "--out", broken).code == FILE
    assert broken.read_bytes() == journal.read_bytes()
    for out in (whole, tmp_path / "nowhere/copy"):
        assert keyed_console.run("journal", "export", "--out", out).code == FILE
    assert whole.read_bytes() != journal.read_bytes()


def tamper(console):
    path = console.places.journal_file
    path.write_bytes(path.read_bytes().replace(b'"user1"', b'"user9"', 1))


@pytest.fixture
def coordinator(console):
    """Return a console whose journal contains two ceremonies.

    One was executed, and the outcome of the other is unknown.
    """
    journal = Journal(console.places.journal_file, console.clock)
    journal.record("logged_in", username="user1", role="crypto-user")
    console.ids = []
    who = {"requester": "user1", "requester_role": "crypto-user", "needed": 2}
    what = {"words": "Make one signature.", "operation": "sign", "sha256": "ab" * 32}
    for number in range(2):
        console.clock.move(minutes=1)
        name = f"payment-{number}.json"
        ceremony_id = journal.record("operation_fixed", **who, **what, file=name).seal[:12]
        console.ids.append(ceremony_id)
        journal.record("token_asked", ceremony=ceremony_id)
        token = {"token": f"{number}c" * 32, "deadline": "x", "deadline_source": "y"}
        journal.record("token_issued", ceremony=ceremony_id, **token)
        journal.record("execution_begun", ceremony=ceremony_id, approvers=("user2", "user3"))
    journal.record(
        "execution_done", ceremony=console.ids[0], result="It was signed.", verified=True
    )
    return console


def test_report_is_built_from_journal_as_text_and_json(coordinator):
    done, unknown = (
        coordinator.run("report", coordinator.ids[0]),
        coordinator.run("report", coordinator.ids[1][:8]),
    )
    assert (done.code, unknown.code) == (DONE, DONE)
    assert f"Report on ceremony {coordinator.ids[0]}" in done.out
    assert "good: It was signed." in done.out
    assert all(text in done.out for text in ("user2", "payment-0.json"))
    assert "the outcome is unknown" in unknown.out
    output = coordinator.run("report", coordinator.ids[1], "--json").json
    assert output["format"] == "approver-gui/report/1"
    assert (output["ceremony"], output["open"], output["holds"]) == (
        coordinator.ids[1],
        True,
        True,
    )
    assert output["approvers"] == ["user2", "user3"]
    assert output["digest"] == "1c" * 32
    assert output["checks"]


def test_report_accepts_the_operation_id_that_the_windows_show(coordinator):
    assert coordinator.run("report", "1c" * 4, "--json").json["ceremony"] == coordinator.ids[1]
    assert "Operation ID" not in coordinator.run("report", coordinator.ids[1]).out


def test_report_is_saved_as_new_html_file_and_journalled(coordinator, tmp_path):
    save = ("report", coordinator.ids[0], "--out", tmp_path / "report.html")
    assert coordinator.run(*save).code == DONE
    assert "<!DOCTYPE html>" in (tmp_path / "report.html").read_text()
    assert coordinator.event_names()[-1] == "report_saved"
    assert coordinator.run(*save).code == FILE


def test_report_is_saved_in_a_folder_whose_path_ends_with_a_slash(coordinator, tmp_path):
    folder = tmp_path / "reports"
    ended = coordinator.run("report", coordinator.ids[0], "--out", f"{folder}/")
    (path,) = folder.glob("*.html")
    assert (ended.code, path.name in ended.out) == (DONE, True)


def test_unknown_ceremony_is_usage_error_that_lists_recent_ceremonies(coordinator):
    for named in ("0" * 12, ""):
        ended = coordinator.run("report", named)
        assert (ended.code, coordinator.ids[1] in ended.err) == (USAGE, True)
    tamper(coordinator)
    ended = coordinator.run("report", coordinator.ids[0])
    assert (ended.code, "failed verification" in ended.err) == (FILE, True)


@pytest.fixture
def log(tmp_path):
    path = tmp_path / "hsm-1.log"
    path.write_text(an_event(0) + an_event(1) + an_event(4, opcode="CN_LOGOUT (0xe)"))
    return path


def test_logs_command_reports_missing_events(console, log):
    ended = console.run("logs", log)
    assert ended.code == DONE
    assert "CloudHSM does not log signing operations" in ended.out
    assert "3 events" in ended.out
    assert "A2  hsm-1.log:21: Missing events: 2 (sequence numbers 2 to 3)." in ended.out
    assert "CN_LOGOUT" not in ended.out
    output = console.run("logs", log, "--json").json
    assert (output["format"], output["signatures_are_logged"]) == ("approver-gui/logs/1", False)
    (stream,) = output["streams"]
    assert (stream["stream"], stream["events"]) == ("hsm-1.log", 3)
    assert [finding["id"] for finding in output["findings"]] == ["A2"]


def test_logs_command_lists_the_events_of_a_log_without_gaps(console, tmp_path):
    path = tmp_path / "pages.json"
    path.write_text(a_page([an_event(0), an_event(1)]))
    ended = console.run("logs", path, "--events")
    assert "There are no gaps" in ended.out
    assert ended.out.count("CN_LOGIN  user1  SUCCESS") == 2


def test_logs_json_includes_events_even_if_another_file_fails(console, log, tmp_path):
    ended = console.run("logs", log, "--events", "--json")
    assert (ended.code, ended.json["streams"][0]["events"]) == (DONE, 3)
    assert [event["number"] for event in ended.json["events"]] == [0, 1, 4]
    (other := tmp_path / "no.log").write_text("nothing at all\n" * 100)
    for path in (other, tmp_path / "missing.log"):
        broken = console.run("logs", log, path, "--events", "--json")
        assert (broken.code, len(broken.json["events"])) == (FILE, 3)
        assert broken.json["error"]["title"]
        assert console.run("logs", path).code == FILE


@pytest.fixture
def logged(console, tmp_path):
    """Return an audit log with a journalled login and an unjournalled deletion."""
    journal = Journal(console.places.journal_file, console.clock)
    now, path = console.clock(), tmp_path / "beside.log"
    deletion = {"at": now + timedelta(minutes=1), "opcode": "CN_DELETE_USER (0xa1)"}
    path.write_text(an_event(0, at=now) + an_event(1, **deletion))
    for event in ("login_tried", "logged_in"):
        journal.record(event, username="user1", role="crypto-user")
    console.clock.move(minutes=2)
    journal.record("logout_asked", username="user1")
    return path


def test_logs_are_compared_with_journal(console, logged):
    ended = console.run("logs", logged, "--beside-journal")
    assert ended.code == DONE
    assert all(text in ended.out for text in ("in both", "CN_DELETE_USER"))
    assert "logged_in" not in ended.out  # matched events are not listed
    output = console.run("logs", logged, "--beside-journal", "--events", "--json").json
    assert output["counts"]["matched"] == 1
    matched = [row for row in output["rows"] if row["kind"] == "matched"]
    assert [(row["opcode"], row["act"]) for row in matched] == [("CN_LOGIN", "logged_in")]
    assert output["notes"]
    tamper(console)
    assert console.run("logs", logged, "--beside-journal").code == FILE


def test_logs_are_compared_with_an_archived_journal_too(console, logged):
    journal = Journal(console.places.journal_file, console.clock)
    journal.set_aside()
    journal.record("login_tried", username="user2", role="crypto-user")
    ended = console.run("logs", logged, "--beside-journal", "--events", "--json")
    matched = [row for row in ended.json["rows"] if row["kind"] == "matched"]
    assert (ended.code, [row["act"] for row in matched]) == (DONE, ["logged_in"])


def test_comparison_with_the_journal_names_the_logs_users(console, logged):
    creation = an_event(2, at=console.clock() - timedelta(seconds=30), opcode="CN_CREATE_USER")
    logged.write_text(f"{logged.read_text()}{creation}Target User Name : Ann\n")
    lines = console.run("logs", logged, "--beside-journal").out.splitlines()
    assert any(line.endswith("CN_DELETE_USER  user1") for line in lines)
    assert any(line.endswith("CN_CREATE_USER  Ann  by user1") for line in lines)
    rows = console.run("logs", logged, "--beside-journal", "--events", "--json").json["rows"]
    assert {row["opcode"]: (row["username"], row["by"]) for row in rows} == {
        "CN_LOGIN": ("user1", None),
        "CN_DELETE_USER": ("user1", None),
        "CN_CREATE_USER": ("Ann", "user1"),
        None: (None, None),
    }


RECEIPT, ROSTER = SAMPLE_FOLDER / "receipt.json", SAMPLE_FOLDER / "roster.json"


@pytest.fixture
def verify(console):
    return lambda file, *more: console.run("receipt", "verify", file, "--roster", ROSTER, *more)


def test_receipt_verify_passes_sample_receipt(verify):
    ended = verify(RECEIPT, "--payload", SAMPLE_PAYLOAD, "--need", "2")
    assert ended.code == DONE
    assert ended.out.startswith("Verdict: good\nuser2, user3 approved the operation, and")
    assert "March salaries" in ended.out
    output = verify(RECEIPT, "--json").json
    assert output["format"] == "approver-gui/receipt-verify/1"
    assert output["approvers"] == output["token_approvers"] == ["user2", "user3"]
    assert [check["id"] for check in output["checks"]] == ["Q1", "Q2", "Q3", "Q4"]
    assert output["checks"][2]["question"] == "Is the file the one that was approved?"
    assert (output["verdict"], "--need" in output["summary"]) == ("doubt", True)
    assert verify(RECEIPT).code == REFUSED


def test_receipt_verify_strict_exits_with_3_only_on_a_warning(verify):
    assert verify(RECEIPT, "--strict", "--need", "2").code == DONE  # Q3 is only a note
    ended = verify(RECEIPT, "--strict", "--json")
    assert (ended.code, ended.json["verdict"]) == (REFUSED, "doubt")


def test_receipt_verify_shows_unsigned_fields_as_unverified_metadata(verify, tmp_path):
    changed = tmp_path / "changed.json"
    claims = {"result": "All is\x1b well", "override_reason": "Agreed by phone"}
    changed.write_text(json.dumps({**json.loads(RECEIPT.read_text()), **claims}))
    proven, claimed = verify(changed, "--need", "2").out.split("UNVERIFIED METADATA")
    for text in ("All is", "Agreed by phone", "Executed at"):
        assert text in claimed
        assert text not in proven
    assert "\x1b" not in claimed
    assert verify(changed, "--json").json["claims"] == ["done_at", "result", "override_reason"]


def test_receipt_verify_refuses_a_receipt_whose_key_differs_from_the_hsm_key_option(verify):
    fingerprint = verify(RECEIPT, "--json").json["key_fingerprint"]
    pinned = verify(RECEIPT, "--need", "2", "--hsm-key", fingerprint.upper())
    assert pinned.out.startswith("Verdict: good")
    assert f"Key fingerprint {fingerprint[:4]} {fingerprint[4:8]}" in pinned.out
    for wrong in ("0" * 64, fingerprint[:8], ""):
        assert verify(RECEIPT, "--hsm-key", wrong).code == REFUSED


@pytest.mark.parametrize(
    ("file", "more", "code"),
    [
        (RECEIPT, ("--need", "3"), REFUSED),
        (RECEIPT, ("--payload", ROSTER), REFUSED),
        (RECEIPT, ("--payload", "missing"), FILE),
        (SAMPLE_FOLDER / "token.json", (), FILE),
    ],
)
def test_receipt_verify_failures_have_exit_codes(verify, file, more, code):
    ended = verify(file, *more, "--json")
    assert ended.code == code
    assert ("error" in ended.json) is (code == FILE)


def test_report_describes_a_rejected_and_withdrawn_request(console, tmp_path):
    coordinator = ReviewHarness(tmp_path)
    coordinator.log_in()
    stored = coordinator.create()
    coordinator.add_replies(stored, rejection_of(stored.request, "user3"))
    coordinator.reviews.withdraw([stored])
    console.places.journal_file.parent.mkdir(parents=True, exist_ok=True)
    console.places.journal_file.write_bytes(coordinator.journal.path.read_bytes())
    shown = console.run("report", stored.id[:6])
    assert (shown.code, "user3: wrong account" in shown.out) == (DONE, True)
    output = console.run("report", stored.id, "--json").json
    assert (output["ceremony"], output["request"]) == (None, stored.id)
    assert output["stands"] == "request rejected and withdrawn"
    assert output["rejections"] == [
        {"username": "user3", "reason": "wrong account", "state": "standing"}
    ]


@pytest.mark.linux_only("needs /dev/fd")
def test_logs_reads_a_pipe(console):
    with piped(an_event(opcode="CN_LOGIN (0xd)")) as log:
        ended = console.run("logs", f"/dev/fd/{log}", "--events")
    assert (ended.code, "CN_LOGIN" in ended.out) == (DONE, True)
