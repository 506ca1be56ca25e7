# SPDX-License-Identifier: Apache-2.0
"""Tests for operation sheets and reformatted files in ``inspect`` and ``sign``."""

import json

import pytest

from approver_gui.cli.coordinator.roster_command import read_roster
from approver_gui.features.setup.plan import parse_plan
from approver_gui.text import utc
from approver_gui.tokens.codec import dump
from approver_gui.tokens.operation_file import parse_operation
from approver_gui.tokens.policy import parse as parse_change
from tests.cli.codes import DONE, FILE, REFUSED
from tests.cli.console import ROOT, SAMPLE
from tests.flows.approving.operation import SALARIES, write_payload
from tests.keys.stand_ins import PASSPHRASE
from tests.tokens.policies import a_policy_token

WHO = ("--key", "mine", "--as", "user1", "--role", "crypto-user")
CASES = ROOT / "tests/data/cases"
WRAPPED = CASES / "wrapped-signature"


def test_inspect_shows_operation_and_payload_preview(console, token_with_sheet, tmp_path):
    shown = console.run("inspect", token_with_sheet).out
    assert "Sign salaries.csv, 2 lines, amount 1,204.50, with key 0x220d?" in shown
    assert "March salaries" in shown
    report = console.run("inspect", "--json", token_with_sheet.with_name(SALARIES)).json
    assert (report["file"], report["sheet"]["operation"]) == (str(token_with_sheet), "sign")
    assert report["sheet"]["payload"]["file"] == str(token_with_sheet.with_name(SALARIES))
    assert {check["id"] for check in report["checks"]} >= {"S1", "S2", "S3", "S4", "S5"}
    path = write_payload(tmp_path / "a", "b.csv", b"who,sum\nanna | 5.00,9.50\n")
    shown = console.run("inspect", path).out
    assert "WHAT WILL BE SIGNED - read from the payload" in shown
    assert "    anna \\u{7c} 5.00 | 9.50\n" in shown  # one cell cannot look like two


def test_no_history_row_mentions_a_new_key_until_content_is_approved(
    keyed_console, token_with_sheet, tmp_path
):
    new_key = "No history      no earlier content was found for this key, which may be new"
    notes = write_payload(tmp_path / "notes", "notes.txt", b"Release notes\n", hsms=2)
    assert new_key in keyed_console.run("inspect", notes).out
    signed = keyed_console.run(
        "sign", token_with_sheet, *WHO, "--out", tmp_path / "out.json", typed=(PASSPHRASE,)
    )
    assert new_key in signed.out
    assert "No history      no similar payload" in keyed_console.run("inspect", notes).out


def test_sign_signs_the_sheet_as_well_as_the_token(keyed_console, token_with_sheet, tmp_path):
    assert "No history" in keyed_console.run("inspect", token_with_sheet).out
    out = tmp_path / "out.json"
    ended = keyed_console.run("sign", token_with_sheet, *WHO, "--out", out, typed=(PASSPHRASE,))
    assert ended.code == DONE, ended.err
    assert "out.sheet.json" in ended.out
    assert len(parse_operation((tmp_path / "out.sheet.json").read_bytes()).signatures) == 1
    assert (
        "no other operation for this key" in keyed_console.run("inspect", token_with_sheet).out
    )
    data = token_with_sheet.with_name(SALARIES).read_bytes().replace(b"204.50", b"904.50")
    path = write_payload(tmp_path / "next", "april.csv", data)
    assert "1,204.50 -> 1,904.50" in keyed_console.run("inspect", path).out
    compared = keyed_console.run("inspect", "--json", path).json["sheet"]["compared"]
    assert compared["last"]["name"] == SALARIES
    change = {"what": "Sum: amount", "now": "1,904.50", "before": "1,204.50"}
    assert compared["changes"][0] == change


def test_tally_counts_sheet_approvals_even_if_the_token_folder_contains_the_wrong_sheet(
    keyed_console, token_with_sheet, tmp_path
):
    signed, public = tmp_path / "out.json", tmp_path / "user1.pem"
    keyed_console.run("sign", token_with_sheet, *WHO, "--out", signed, typed=(PASSPHRASE,))
    keyed_console.run("keys", "export-public", "mine", "--out", public)
    (roster := tmp_path / "roster.json").write_text('{"user1": "user1.pem"}')
    (foreign,) = write_payload(tmp_path / "next", "b.csv", b"a,b\n1,2\n").parent.glob(
        "*.sheet.json"
    )
    (adjacent,) = token_with_sheet.parent.glob("*.sheet.json")
    files = (signed, signed.with_name("out.sheet.json"), "--roster", roster, "--need", 1)
    for sheet in (adjacent, foreign):
        adjacent.write_bytes(sheet.read_bytes())
        report = keyed_console.run("tally", token_with_sheet, *files, "--json").json
        assert report["sheet_approvals"] == ["user1"]


def test_policy_change_is_inspected_and_signed_like_token(keyed_console, tmp_path):
    path, out = tmp_path / "rules.json", tmp_path / "o"
    path.write_bytes(dump(a_policy_token()))
    shown = keyed_console.run("inspect", path).out
    assert "LOOSEN the approval policy of Payments" in shown
    assert "Approvers for the next change" in shown
    report = keyed_console.run("inspect", path, "--json").json
    assert (report["kind"], report["policy"]["number"]) == ("policy", "4")
    sign = ("sign", path, *WHO, "--as", "user2", "--out", out)
    assert keyed_console.run(*sign).code == REFUSED
    ended = keyed_console.run(*sign, "--acknowledge", "asked by voice", typed=(PASSPHRASE,))
    assert ended.code == DONE, ended.err
    assert f"Reason          {report['policy']['reason']}" in ended.out
    assert len(parse_change(out.read_bytes()).signatures) == 1


def test_inspect_reads_utf16_token_and_rejects_public_key(console):
    saved = console.run("inspect", "--json", CASES / "token.utf16.json").json
    plain = console.run("inspect", "--json", SAMPLE).json
    assert (saved["digests"], saved["records"]) == (plain["digests"], plain["records"])
    ended = console.run("inspect", WRAPPED / "pub.pem")
    assert ended.code == FILE
    assert "This is a public key." in ended.err
    assert "Give it to the coordinator" in ended.err


@pytest.mark.parametrize("name", ["raw.json", "escaped.json"])
def test_line_wrapped_signature_counts_and_is_written_on_one_line(console, tmp_path, name):
    roster, out = WRAPPED / "roster.json", tmp_path / "merged.json"
    given = (WRAPPED / "token.json", WRAPPED / name, "--roster", roster, "--need", 1)
    assert console.run("tally", *given, "--json").json["approvals"] == ["admin2"]
    assert console.run("merge", *given, "--out", out).code == DONE
    (approval,) = json.loads(out.read_bytes())["signatures"]
    assert len(approval["signature"]) == 344
    assert not set(approval["signature"]) & set(" \r\n\\")


def test_plan_with_bom_and_roster_with_time_offsets_are_read(tmp_path):
    plan = parse_plan((CASES / "plan.bom.toml").read_bytes(), tmp_path / "plan.toml")
    assert plan.authority.organisation == "B\u00e4ckerei Gr\u00fcn & S\u00f6hne"
    roster = read_roster(CASES / "roster.time-with-offset.json")
    times = ["2026-12-17T20:38:47Z", "2026-12-17T20:38:48Z"]
    assert [utc(member.proven_at) for member in roster.members] == times
