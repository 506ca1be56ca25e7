# SPDX-License-Identifier: Apache-2.0
"""Tests for ``inspect``, ``journal pending`` and ``code`` with a receipt."""

from dataclasses import replace

import pytest

from approver_gui.flows.receipts.receipt_file import dump
from approver_gui.tokens.codec import parse
from approver_gui.tokens.operation_file import parse_operation
from tests.cli.codes import DONE, FILE, REFUSED
from tests.cli.console import Console, everything_below
from tests.flows.approving.receipts import a_receipt, write_request
from tests.keys.stand_ins import PASSPHRASE

pytestmark = pytest.mark.long


@pytest.fixture
def receipt(keyed_console, tmp_path):
    token, out = write_request(tmp_path / "request"), tmp_path / "signed.json"
    who = ("--key", "mine", "--as", "user1", "--role", "crypto-user")
    assert keyed_console.run("sign", token, *who, "--out", out, typed=[PASSPHRASE]).code == DONE
    sheet = parse_operation((tmp_path / "signed.sheet.json").read_bytes())
    return a_receipt(parse(out.read_bytes()), sheet)


@pytest.fixture
def path(receipt, tmp_path):
    (path := tmp_path / "receipt.json").write_bytes(dump(receipt))
    return path


def test_inspect_records_a_receipt_only_if_the_record_option_is_given(keyed_console, path):
    before = everything_below(keyed_console.home)
    shown = keyed_console.run("inspect", path)
    assert shown.code == DONE
    assert shown.out.index("UNVERIFIED METADATA") < shown.out.index("Signed.")
    assert everything_below(keyed_console.home) == before
    assert "salaries.csv" in keyed_console.run("journal", "pending").out
    assert len(keyed_console.run("journal", "pending", "--json").json["pending"]) == 1
    answer = keyed_console.run("inspect", path, "--record", "--json").json
    assert (answer["kind"], answer["receipt"]["matches"]) == ("receipt", True)
    assert keyed_console.run("journal", "pending", "--json").json["pending"] == []


def test_journal_pending_omits_a_token_that_was_signed_without_a_sheet(keyed_console, tmp_path):
    token = write_request(tmp_path / "request")
    token.with_name("request.sheet.json").unlink()
    who = ("--key", "mine", "--as", "user1", "--role", "crypto-user")
    out = ("--out", tmp_path / "signed.json")
    assert keyed_console.run("sign", token, *who, *out, typed=[PASSPHRASE]).code == DONE
    assert keyed_console.run("journal", "pending", "--json").json["pending"] == []


def test_inspect_exits_with_code_3_if_the_receipt_is_for_another_payload(
    keyed_console, receipt, path
):
    forged = a_receipt(receipt.token, receipt.sheet, b"900000 EUR")
    path.write_bytes(dump(replace(forged, result="\x1b[2J")))
    shown = keyed_console.run("inspect", path)
    assert (shown.code, "\x1b" in shown.out) == (REFUSED, False)
    assert keyed_console.run("journal", "pending", "--json").json["reminders"] == []
    for _ in range(2):
        assert keyed_console.run("inspect", path, "--record").code == REFUSED
    (reminder,) = keyed_console.run("journal", "pending", "--json").json["reminders"]
    assert reminder["kind"] == "mismatch"


def test_record_option_refuses_a_token_or_a_damaged_file(path, token_file, tmp_path):
    other_console = Console(tmp_path / "stranger")
    assert other_console.run("inspect", path).code == DONE
    assert other_console.run("inspect", token_file, "--record").code == REFUSED
    path.write_bytes(path.read_bytes()[:-40])
    assert other_console.run("inspect", path, "--record", "--json").code == FILE
    assert not other_console.home.exists()


def test_receipt_round_trips_through_qr_codes(keyed_console, path, tmp_path):
    (out := tmp_path / "codes").mkdir()
    images = keyed_console.run("code", "show", path, "--out", out, "--json").json["files"]
    assert keyed_console.run("code", "read", *images, "--out", out).code == DONE
    assert (out / path.name).read_bytes() == path.read_bytes()
