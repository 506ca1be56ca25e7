# SPDX-License-Identifier: Apache-2.0
"""Tests for the folder in which recent payment files are kept for their corrections."""

import json
import re

import pytest

from tests.flows.approving.payment_attempts import (
    NEW_AMOUNT,
    SALARIES,
    PaymentApprover,
    changes_of,
    invoices,
    warnings_of,
)
from tests.payloads.real_life import iban
from tests.systems import has_mode


@pytest.fixture
def approver(tmp_path):
    return PaymentApprover(tmp_path)


def stored(approver, pattern="*"):
    return sorted((approver.folder / "attempts").glob(pattern))


def test_attempts_are_private_and_contain_no_name_account_or_reference(approver):
    approver.approve_file(SALARIES)
    approver.reject(approver.review(rows := invoices(1000)))
    assert sorted(path.suffix for path in stored(approver)) == [".json", ".json", ".jsonl"]
    assert has_mode(approver.folder / "attempts", 0o700)
    for path in stored(approver):
        assert has_mode(path, 0o600)
        text = path.read_text().lower()
        assert rows[0].reference[:7].lower() not in text
        for row in rows:
            assert row.payee.lower() not in re.findall("[a-z]+", text)
            assert iban(row.account)[-10:] not in text


def test_each_file_of_rows_has_its_own_salt(approver):
    approver.approve_file(SALARIES)
    approver.approve_file(NEW_AMOUNT)
    first, second = (json.loads(path.read_text()) for path in stored(approver, "*.json"))
    assert first["format"] == second["format"] == "approver-gui/rows/1"
    assert len(first["rows"]) == 6
    assert set(first["rows"]).isdisjoint(second["rows"])


def test_attempts_are_deleted_after_30_days(approver):
    approver.approve_file(SALARIES)
    approver.reject(approver.review(invoices(1000), "rejected"))
    for days, is_kept in ((29, True), (2, False)):
        approver.clock.move(days=days)
        approver.restart().sweep()
        assert len(stored(approver, "*.json")) == 2 * is_kept
        logs = b"".join(path.read_bytes() for path in stored(approver, "*.jsonl"))
        assert (b"rejected.csv" in logs) is is_kept


DAMAGES = {
    "empty": lambda _data: b"",
    "cut off": lambda data: data[: len(data) // 2],
    "binary": lambda _data: b"\xff\x00" * 40,
    "another format": lambda data: data.replace(b"rows/1", b"rows/9"),
    "short row": lambda data: json.dumps({**json.loads(data), "rows": ["a"]}).encode(),
    "invalid amount": lambda data: data.replace(b" 3970 ", b" 39x0 "),
}


@pytest.mark.parametrize("damage", DAMAGES)
def test_damaged_rows_count_as_not_stored(approver, damage):
    approver.approve_file(SALARIES)
    (path,) = stored(approver)
    path.write_bytes(DAMAGES[damage](path.read_bytes()))
    opened = approver.review(NEW_AMOUNT)
    assert changes_of(opened) == ["Cedar: Amount was 3,970.00 EUR"]
    assert (opened.attached_sheet.correction.rows.same, warnings_of(opened)) == (
        0,
        ["question"],
    )


@pytest.mark.parametrize("damage", ["empty", "cut off", "binary"])
def test_damaged_log_loses_only_the_earlier_rejected_files(approver, damage):
    approver.reject(approver.review(SALARIES))
    (path,) = stored(approver, "*.jsonl")
    path.write_bytes(DAMAGES[damage](path.read_bytes()))
    approver.flow = approver.restart()
    opened = approver.review(NEW_AMOUNT)
    assert (changes_of(opened), warnings_of(opened)) == (None, ["S10"])
    approver.reject(opened)
    approver.flow = approver.restart()
    assert changes_of(approver.review(SALARIES)) == ["Cedar: Amount was 3,790.00 EUR"]


def test_decisions_succeed_if_the_folder_cannot_be_created(approver):
    (approver.folder / "attempts").touch()
    assert approver.approve_file(SALARIES).history_error is None
    approver.reject(approver.review(invoices(1000)))
    opened = approver.review(NEW_AMOUNT)
    assert (opened.attached_sheet.correction.rows.same, warnings_of(opened)) == (
        0,
        ["question"],
    )
