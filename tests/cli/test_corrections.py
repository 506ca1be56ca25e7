# SPDX-License-Identifier: Apache-2.0
"""Tests for corrected payment files and renewed tokens on the command line."""

import re
from types import SimpleNamespace

import pytest

from approver_gui.flows.receipts.receipt_file import dump
from approver_gui.signing import parse
from approver_gui.text import utc
from approver_gui.tokens import operation_file
from tests.cli.codes import DONE, REFUSED
from tests.cli.console import AS_USER1, Console, piped
from tests.flows.approving.payment_attempts import (
    BOGUS,
    NEW_AMOUNT,
    SALARIES,
    changed,
    send_payments,
)
from tests.flows.approving.receipts import a_receipt
from tests.keys.stand_ins import PASSPHRASE
from tests.payloads.real_life import iban

MANY_CHANGES = (*changed(NEW_AMOUNT, "Birch", account=9944)[:-1], BOGUS)


@pytest.fixture
def send(keyed_console, tmp_path):
    (drive := tmp_path / "drive").mkdir()
    approver = SimpleNamespace(clock=keyed_console.clock, drive=drive)
    return lambda rows, **options: send_payments(approver, rows, **options)


def sign(console, path, *options):
    out = ("--out", path.with_name("reply.json"))
    return console.run("sign", path, *AS_USER1, *out, *options, typed=[PASSPHRASE]).code


def reject(console, path):
    options = (*AS_USER1[:4], "--reason", "Wrong row")
    assert console.run("reject", path, *options, typed=[PASSPHRASE]).code == DONE


def test_inspect_prints_one_line_for_each_difference(console, send):
    assert sign(console, send(SALARIES)) == DONE
    approved_at = utc(console.clock())
    text = console.run("inspect", send(MANY_CHANGES)).out
    section = re.search(r"(?s)THE FILE THAT THIS ONE RESEMBLES\n(.*?)\n\n", text)[1]
    assert [" ".join(line.split()) for line in section.splitlines()] == [
        f"Earlier file pay.csv, approved at {approved_at}, no receipt",
        f"Payment 2 Birch, {iban(9944)}, 3,560.00 EUR: Account changed, was \u20267102",
        f"Payment 6 Quill, {iban(9955)}, 4,800.00 EUR: Added payment",
        f"Payment 3 Cedar, {iban(7103)}, 3,790.00 EUR: Amount was 3,970.00 EUR",
        "- \u20267106: Removed, was 5,200.00 EUR",
        "Same payments 3",
    ]
    assert "PREVIOUS PAYLOAD" not in text


def test_json_describes_the_correction(console, send):
    first = send(SALARIES)
    assert console.run("inspect", first, "--json").json["correction"] is None
    reject(console, first)
    rejected_at = utc(console.clock())
    names = ("payment", "state", "old_amount", "old_account_ending")
    rows = (
        (2, "account_changed", None, "7102"),
        (6, "added", None, None),
        (3, "amount_changed", "3970.00", None),
        (None, "removed", "5200.00", "7106"),
    )
    assert console.run("inspect", send(MANY_CHANGES), "--json").json["correction"] == {
        "name": "pay.csv",
        "decision": "rejected",
        "decided_at": rejected_at,
        "receipt_at": None,
        "same": 3,
        "rows": [dict(zip(names, row, strict=True)) for row in rows],
    }


def test_late_receipt_is_in_the_json_and_leaves_a_reminder(console, send):
    first, second = send(SALARIES), send(NEW_AMOUNT)
    assert sign(console, first) == DONE
    assert sign(console, second, "--acknowledge", "Not paid") == DONE
    token = parse(first.with_name("reply.json").read_bytes())
    sheet = operation_file.parse_operation(first.with_name("reply.sheet.json").read_bytes())
    receipt = a_receipt(token, sheet, first.with_name("pay.csv").read_bytes())
    (path := first.with_name("pay.receipt.json")).write_bytes(dump(receipt))
    console.clock.move(seconds=30)
    checks = console.run("inspect", path, "--record", "--json").json["checks"]
    assert [it["id"] for it in checks if it["verdict"] != "good"] == ["J5"]

    correction = console.run("inspect", second, "--json").json["correction"]
    assert (correction["decision"], correction["receipt_at"]) == (
        "approved",
        utc(console.clock()),
    )
    reminders = console.run("journal", "pending", "--json").json["reminders"]
    assert [it["kind"] for it in reminders] == ["duplicate"]


@pytest.mark.parametrize("rows", [NEW_AMOUNT, SALARIES], ids=["correction", "renewed token"])
def test_sign_needs_an_acknowledgement_for_a_second_attempt(console, send, rows):
    assert sign(console, send(SALARIES)) == DONE
    path = send(rows)
    assert console.run("inspect", path, "--json").json["reviewed_at"] is None
    assert sign(console, path) == REFUSED
    assert sign(console, path, "--acknowledge", "Not paid") == DONE


def test_sign_names_both_answers_and_different_covers_every_matching_file(console, send):
    first, second, third = (
        [it._replace(amount=it.amount + rise) for it in SALARIES] for rise in (0, 7, 9)
    )
    assert sign(console, send(first), "--different") == DONE
    path = send(second)
    refused = console.run("sign", path, *AS_USER1, "--out", path.with_name("reply.json"))
    assert refused.code == REFUSED
    assert re.search("add --acknowledge.*add --different", " ".join(refused.err.split()))
    assert sign(console, path, "--different") == DONE
    assert sign(console, send(third), "--different") == DONE
    assert sign(console, send(third[::-1]), "--different") == REFUSED  # Each total is back.


def test_backup_restores_the_rows_of_a_rejected_file(console, send, tmp_path):
    reject(console, send(SALARIES))
    backup = console.run("backup", "create", "--out", tmp_path / "drive", "--json").json
    restored = Console(tmp_path / "restored")
    with piped(backup["recovery_code"]) as code:
        result = restored.run("backup", "restore", backup["file"], "--recovery-code-fd", code)
    assert result.code == DONE, result.err
    correction = restored.run("inspect", send(NEW_AMOUNT), "--json").json["correction"]
    assert (correction["decision"], correction["same"]) == ("rejected", 5)
