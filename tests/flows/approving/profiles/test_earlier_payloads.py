# SPDX-License-Identifier: Apache-2.0
"""Tests for comparing a payload with the history of approved payloads."""

import json
from datetime import timedelta

import pytest

from approver_gui.flows.approving.history_types import Comparison
from approver_gui.flows.approving.own_keys.key_management import KeyManager
from approver_gui.tokens.sheet import SheetCluster, SheetKey
from tests.cases import cases
from tests.flows.approving.history import (
    DATA_FOLDER,
    SWAPPED_ACCOUNT,
    history_file,
    install_old_history,
    released_salaries,
    salary_file,
)
from tests.flows.approving.operation import Request, open_next, write_payload
from tests.flows.harness import ACKNOWLEDGED, ApproverHarness
from tests.payloads.real_life import SUPPLIERS, a_policy, due_on, iban, payments, to_be_signed
from tests.systems import has_mode

pytestmark = pytest.mark.long

RELEASED = DATA_FOLDER / "released-payloads.json"


def approve(approver: ApproverHarness, name: str, payload: bytes, **changes: object) -> None:
    """Approve a payload despite any warnings, then advance the clock by a second."""
    approver.approve(open_next(approver, Request(payload, name, sheet=changes)), ACKNOWLEDGED)
    approver.clock.move(seconds=1)


def invoiced(rows, month: str) -> bytes:
    """Return a run that is due in a month of 2026, and has no invoice numbers."""
    return due_on(payments([(*row[:4], "") for row in rows]), f"2026-{month}-16")


def compared(approver: ApproverHarness, payload: bytes, **changes: object) -> Comparison:
    return open_next(approver, Request(payload, sheet=changes)).attached_sheet.compared


def test_payload_is_compared_with_last_approved_one_of_same_kind(approver):
    approve(approver, "policy.json", a_policy())
    assert compared(approver, payments(SUPPLIERS)).last is None
    approve(approver, "january.xml", invoiced(SUPPLIERS[:1], "01"))
    approve(approver, "february.xml", invoiced(SUPPLIERS[:2], "02"))
    comparison = compared(approver, invoiced(SUPPLIERS, "03"))
    assert (comparison.last.name, comparison.last.at) == (
        "february.xml",
        approver.clock.now - SECOND,
    )
    changes = [str(change.what) for change in comparison.found]
    assert changes == ["Payments", "Sum: EUR", "account of Kade & Zoon B.V."]
    assert compared(approver, a_policy()).last is None  # its own entry is left out
    same = compared(approver, a_policy(), requester_role="admin")
    assert (same.last.name, same.found) == ("policy.json", ())


def test_rejected_or_only_opened_payload_is_not_added_to_history(approver):
    opened = approver.flow.open(write_payload(approver.drive / "a", "policy.json", a_policy()))
    approver.flow.record_rejection(opened, "Not agreed")
    assert compared(approver, a_policy()).last is None


SECOND = timedelta(seconds=1)
KEY_FINGERPRINT = bytes(range(32))
KEY = SheetKey("0x220d", "release-key", KEY_FINGERPRINT)


@cases(
    ("changes", "expected"),
    {
        "renamed": (
            {"key": SheetKey("0x220d", "another name", KEY_FINGERPRINT)},
            [("another name", "release-key")],
        ),
        "moved": ({"key": KEY, "cluster": SheetCluster("New", "cluster-new")}, []),
        "no fingerprint": ({"cluster": SheetCluster("Test", "cluster-x")}, []),
        "another cluster's key": (
            {
                "cluster": SheetCluster("Test", "cluster-x"),
                "key": SheetKey("0x220d", "", bytes(32)),
            },
            None,
        ),
        "another key": ({"key": SheetKey("0x220e", "release-key")}, None),
    },
)
def test_history_identifies_key_by_fingerprint_or_cluster_and_reference(
    approver, changes, expected
):
    approve(approver, "policy.json", a_policy(), key=KEY)
    comparison = compared(approver, a_policy(), **changes)
    assert (comparison.last is None) is (expected is None)
    assert [(change.now, change.before) for change in comparison.found] == (expected or [])


def test_history_file_is_private_and_contains_no_payload_values(approver):
    approve(approver, "payment.xml", payments(SUPPLIERS))
    approve(approver, "policy.json", a_policy(password="correct horse battery"))
    path = history_file(approver)
    text = path.read_text()
    assert json.loads(text.splitlines()[0])["format"] == "approver-gui/history/1"
    assert not (approver.folder / "payloads").exists()
    for secret_text in (
        "Nordwind",
        "DE0212030",
        "Invoice",
        "correct horse",
        "anna",
        "Own firm",
    ):
        assert secret_text not in text
    assert has_mode(path, 0o600)
    assert has_mode(path.parent, 0o700)


def test_history_of_every_version_outlasts_the_key(approver):
    older = install_old_history(approver, RELEASED.read_bytes())
    approve(approver, "new.txt", b"Some text")
    path = history_file(approver)
    KeyManager(approver.store, approver.journal).delete("user1", "user1")
    assert (path.exists(), older.exists()) == (True, True)


@pytest.mark.parametrize(
    "content",
    [
        *(b"", b"{}", b"[]", b"\xff"),
        b'{"format": "approver-gui/payloads/2", "payloads": []}',
        b'{"format": "approver-gui/payloads/1", "payloads": [{"items": 7}]}',
        b'{"format": "approver-gui/payloads/1", "payloads": {"a": 1}}',
    ],
)
def test_damaged_history_of_an_older_version_is_reported_until_it_is_deleted(approver, content):
    path = install_old_history(approver, content)
    assert "cannot be read" in str(compared(approver, a_policy()).notes[0])
    assert "cannot be read" in str(compared(approver, payments(SUPPLIERS)).doubts[0])
    approve(approver, "policy.json", a_policy())
    assert path.read_bytes() == content
    path.unlink()
    comparison = compared(approver, a_policy(version="15"))
    assert (comparison.last.name, comparison.is_damaged) == ("policy.json", False)


def test_malformed_payee_hashes_in_history_do_not_block_comparison(approver):
    (path,) = (DATA_FOLDER / "released-approver-0.2.0/payloads").iterdir()
    stored = json.loads(path.read_text())
    for payload in stored["payloads"]:
        payload["payees"] = {"": "", "a": "b", "c": "d" * 17}
    install_old_history(approver, json.dumps(stored).encode())
    assert compared(approver, salary_file(count=12)).last.name == "salaries.xml"


def test_unwritable_history_folder_does_not_prevent_signing(approver):
    (approver.folder / "history").write_bytes(b"a file in its place")
    opened = open_next(approver, Request(a_policy()))
    assert "is not writable" in str(opened.attached_sheet.compared.notes[0])
    assert "could not be added to the history" in str(approver.approve(opened).history_error)
    assert approver.event_names()[-1] == "token_signed"


def test_different_payload_is_not_reported_as_repeated_request(approver):
    approve(approver, "policy.json", a_policy())
    for number, version in enumerate(("14", "15")):
        payload = a_policy(version=version)
        path = write_payload(approver.drive / version, "policy.json", payload, hsms=9 - number)
        check_ids = {finding.check_id for finding in approver.flow.open(path).findings}
        assert check_ids & {"T13", "V3"} == ({"V3"} if payload == a_policy() else set())


def a_month_later(payload: bytes) -> bytes:
    """Move a payment file's execution date, so that its payments are not repeated early."""
    return payload.replace(b"2026-03-16", b"2026-04-16")


def test_changed_account_among_60_payees_is_detected_after_unrelated_payments(approver):
    approve(approver, "salaries-1.xml", salary_file())
    for number in range(4):
        suppliers = [
            (f"Supplier {number}", iban(number, 30020900), "1.00", "EUR", ""),
            *SUPPLIERS,
        ]
        approve(approver, f"suppliers-{number}.xml", payments(suppliers))
    comparison = compared(approver, a_month_later(salary_file(SWAPPED_ACCOUNT)))
    assert [str(warning) for warning in comparison.doubts] == [
        "The account of Person 17 has changed since the last file in your history. New account:"
        f" {SWAPPED_ACCOUNT[1]}. Old account: \u20260017. Verify the change with the payee,"
        " using contact details that you already have. Do not rely on the coordinator."
    ]
    marked = [(str(change.what), str(change.now)) for change in comparison.found]
    assert marked == [("account of Person 17", SWAPPED_ACCOUNT[1])]
    assert comparison.last.name == "salaries-1.xml"
    assert comparison.notes == ()


def test_many_new_payees_are_one_warning(approver):
    approve(approver, "suppliers.xml", payments(SUPPLIERS))
    (warning,) = map(str, compared(approver, salary_file()).doubts)
    assert warning.startswith(f"60 new payees for this key: Person 1 ({iban(1)})")
    assert warning.endswith(", and 55 more.")


def test_new_payee_is_reported_except_in_first_payment_file(approver):
    approve(approver, "web.tbs", to_be_signed())
    first = compared(approver, payments(SUPPLIERS[:1]))
    assert first.doubts == ()
    approve(approver, "suppliers.xml", payments(SUPPLIERS))
    zed = ("Zed", "GB33BUKB20201555555555", "9.00", "EUR", "")
    for every in ([zed], [*((*supplier[:4], "") for supplier in SUPPLIERS), zed]):
        comparison = compared(approver, a_month_later(payments(every)))
        assert [str(warning) for warning in comparison.doubts] == [
            "Zed is a new payee for this key. Account: GB33BUKB20201555555555."
        ]
        assert comparison.notes == ()


@pytest.mark.parametrize("name", ["N\u043erdwind Papier GmbH", "Nordw1nd Papier GmbH"])
def test_look_alike_of_known_payee_is_reported(approver, name):
    approve(approver, "suppliers.xml", payments(SUPPLIERS))
    comparison = compared(
        approver, payments([(name, "GB33BUKB20201555555555", "9.00", "EUR", "")])
    )
    assert f"{name} resembles a payee that you approved before" in str(comparison.doubts[0])
    assert len(comparison.doubts) == 1


def test_certificate_name_resembling_earlier_one_is_a_warning(approver):
    approve(approver, "pay.tbs", to_be_signed("Web server 7", "pay.example.org"))
    approve(approver, "web.tbs", to_be_signed("Web server 8", "web.example.org", serial=8))
    comparison = compared(
        approver, to_be_signed("Web server 9", "pay.exarnple.org", "web.example.org", serial=9)
    )
    assert [str(warning) for warning in comparison.doubts] == [
        "pay.exarnple.org resembles a name that you approved before, but is not the same."
    ]


def test_account_is_compared_with_payees_most_recent_account(approver):
    firm = SUPPLIERS[0]
    moved = (firm[0], "NL91ABNA0417164300", *firm[2:])
    for number, payment in enumerate((firm, moved, SUPPLIERS[1])):
        approve(approver, f"{number}.xml", payments([payment]))
    assert compared(approver, payments([(*moved[:4], "")])).doubts == ()
    (doubt,) = compared(approver, payments([(*firm[:4], "")])).doubts
    assert "has changed since the last file in your history. New account" in str(doubt)


def test_single_payments_do_not_evict_salary_payees_from_history(approver):
    approve(approver, "salaries.xml", salary_file())
    for number in range(6):
        payment = (f"Supplier {number}", iban(number, 30020900), "1.00", "EUR", "")
        approve(approver, f"{number}.xml", payments([payment]))
    supplier = ("Supplier 0", iban(0, 30020900), "1.00", "EUR", "")
    comparison = compared(approver, due_on(salary_file(SWAPPED_ACCOUNT, new=[supplier])))
    assert len(comparison.doubts) == 1
    assert comparison.last.name == "salaries.xml"


def test_only_first_five_changed_accounts_are_listed(approver):
    approve(approver, "salaries.xml", salary_file())
    moved = [(f"Person {at}", iban(at, 70020270)) for at in range(1, 13)]
    doubts = compared(approver, salary_file(*moved)).doubts
    assert len(doubts) == 6
    assert str(doubts[-1]) == "More payees whose account has changed: 7."


def test_history_written_by_released_version_is_compared(approver):
    install_old_history(approver, RELEASED.read_bytes())
    comparison = compared(approver, released_salaries(SWAPPED_ACCOUNT, count=20))
    assert comparison.last.name == "salaries-march.xml"
    assert str(comparison.doubts[0]).startswith("8 new payees")
    comparison = compared(
        approver, released_salaries(("Person 7", "NL7"), ("Person 8", "NL8"), count=12)
    )
    assert [
        str(warning).partition(" has changed since")[0] for warning in comparison.doubts
    ] == [
        "The account of Person 7",
        "The account of Person 8",
    ]


def test_history_from_released_version_survives_new_approval(approver):
    install_old_history(approver, RELEASED.read_bytes())
    approve(approver, "salaries-april.xml", released_salaries(("Person 7", "NL7"), count=10))
    assert compared(approver, released_salaries(("Person 7", "NL7"), count=12)).doubts == ()
    (doubt,) = compared(approver, released_salaries(count=12)).doubts
    assert "The account of Person 7 has changed" in str(doubt)


def test_bulk_payment_is_compared_with_the_last_bulk_payment_not_a_later_single_one(approver):
    approve(approver, "salaries.xml", salary_file())
    approve(approver, "correction.xml", payments([(*SWAPPED_ACCOUNT, "9.00", "EUR", "")]))
    comparison = compared(approver, due_on(salary_file(count=59)))
    assert comparison.last.name == "salaries.xml"
    assert comparison.doubts == ()  # the account is the one in the last run of this kind
    (doubt,) = compared(approver, due_on(salary_file(("Person 17", "NL17"), count=59))).doubts
    assert "The account of Person 17 has changed" in str(doubt)
