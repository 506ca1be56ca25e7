# SPDX-License-Identifier: Apache-2.0
"""Tests that decisions, receipts and history belong to an operation, not to one token."""

import shutil
from concurrent.futures import ThreadPoolExecutor
from threading import Barrier

import pytest

from approver_gui.errors import JournalError, RefusedError
from approver_gui.flows.approving.record import records_of
from approver_gui.flows.approving.states import PendingSignature, TokenSigned
from approver_gui.journal import JournalEvent
from approver_gui.signing.checks import Verdict
from approver_gui.tokens.operation_file import new
from approver_gui.tokens.sheet import SheetKey
from tests.flows.approving.history import (
    DATA_FOLDER,
    INVOICE,
    SWAPPED_ACCOUNT,
    approve_token,
    history_file,
    history_warnings,
    open_new_request,
    released_salaries,
    salary_file,
)
from tests.flows.approving.operation import PAYLOAD
from tests.flows.approving.receipts import SHEET_KEY, a_receipt, record_receipt
from tests.flows.approving.reviews import (
    VALID_PAYMENTS,
    WRONG_TOTAL,
    accept_request,
    flagged_checks,
    marks_of,
    open_token,
    reject_file,
    withdraw_review,
)
from tests.flows.harness import ACKNOWLEDGED, USER1
from tests.keys.stand_ins import secret
from tests.payloads.real_life import SUPPLIERS, due_on, payments

ZED = ("Zed", "GB33BUKB20201555555555", "9.00", "EUR")


def receive_from_others(approver, data=VALID_PAYMENTS):
    """Record the receipt for a token that this approver did not approve."""
    opened = open_token(approver, data, key=SHEET_KEY)
    return record_receipt(
        approver, a_receipt(opened.token, new(opened.attached_sheet.file.sheet), data)
    )


# --- A second signature ---


@pytest.mark.parametrize("has_receipt", [False, True])
def test_earlier_approval_or_receipt_warns_on_the_request_and_again_on_its_token(
    approver, has_receipt
):
    signed = approve_token(approver, key=SHEET_KEY)
    if has_receipt:
        assert record_receipt(
            approver, a_receipt(signed.token, signed.sheet, VALID_PAYMENTS)
        ).is_match
    expected = {"V5" if has_receipt else "V3"}
    approver.clock.move(days=40)
    request = open_new_request(approver, key=SHEET_KEY)
    assert flagged_checks(request) == expected
    approver.approve(request, ACKNOWLEDGED)
    token = open_token(approver, key=SHEET_KEY)
    assert flagged_checks(token) == expected
    with pytest.raises(RefusedError):
        approver.approve(token)


def test_receipt_for_a_token_that_others_approved_ends_the_wait_and_warns_of_a_repeat(approver):
    accept_request(approver, key=SHEET_KEY)
    assert receive_from_others(approver).recorded_at
    assert (approver.event_names()[-1], approver.flow.awaiting_token()) == (
        JournalEvent.RECEIPT_NOTED,
        (),
    )
    assert flagged_checks(open_new_request(approver, key=SHEET_KEY)) == {"V5"}
    approver.clock.move(days=40)
    assert "with this reference is already in your history" in history_warnings(
        approver, key=SHEET_KEY
    )


# --- The verdict at signing ---


def test_second_file_in_a_batch_is_refused_if_it_repeats_a_payment_of_the_first(approver):
    items = [
        PendingSignature(open_new_request(approver, data), ACKNOWLEDGED)
        for data in (VALID_PAYMENTS, INVOICE)
    ]
    first, second = approver.flow.approve_all(items, secret(), keep_unlocked=False)
    assert (type(first), type(second)) == (TokenSigned, RefusedError)
    assert "830.00 EUR, was already approved or paid for Nordwind" in str(second)


def test_only_one_of_two_instances_signs_if_both_approve_an_operation_at_once(approver):
    flows, start = (approver.restart(), approver.restart()), Barrier(2)
    paths = [open_token(approver).path for _flow in flows]

    def approve(flow, path):
        opened = flow.open(path)
        flow.unlock("user1", secret())
        start.wait(timeout=60)
        try:
            return flow.sign(opened, ACKNOWLEDGED)
        except RefusedError as error:
            return error

    with ThreadPoolExecutor(2) as pool:
        results = {type(result): result for result in pool.map(approve, flows, paths)}
    assert set(results) == {TokenSigned, RefusedError}
    assert "You already approved" in str(results[RefusedError])
    assert approver.event_names().count(JournalEvent.TOKEN_SIGNED) == 1


def test_edit_of_the_same_size_right_after_an_approval_prevents_the_next_signature(approver):
    first, second = open_token(approver, b"A\n"), open_token(approver, b"B\n")
    approver.approve(first, ACKNOWLEDGED)
    with approver.journal.path.open("r+b") as file:
        file.seek(file.read().index(b"user9"))
        file.write(b"user8")
    with pytest.raises(JournalError):
        approver.approve(second, ACKNOWLEDGED)
    assert approver.journal.path.read_bytes().count(JournalEvent.TOKEN_SIGNED.encode()) == 1


# --- History ---


@pytest.mark.parametrize(
    "change", [{"requester": "user8"}, {"key": SheetKey("0x220d", "other name")}]
)
def test_same_payload_in_another_operation_is_compared_with_the_accepted_one(approver, change):
    accept_request(approver)
    assert open_new_request(approver).attached_sheet.correction is None
    opened = open_new_request(approver, **change)
    assert opened.attached_sheet.correction.rows.same == len(SUPPLIERS)
    assert opened.replaced == approver.flow.awaiting_token()


def test_first_payment_file_is_not_warned_of_its_payees_because_of_a_later_file(approver):
    accept_request(approver)
    accept_request(approver, payments([(*ZED, "")]), ACKNOWLEDGED)
    assert open_token(approver).is_confirmation


def test_first_payment_file_is_warned_of_a_conflict_with_a_later_file(approver):
    accept_request(approver, salary_file(count=20))
    accept_request(approver, due_on(salary_file(SWAPPED_ACCOUNT, count=20)), ACKNOWLEDGED)
    assert flagged_checks(open_token(approver, salary_file(count=20))) == {"S10"}


def test_account_that_was_replaced_is_not_trusted_under_another_name(approver):
    for account, amount in ((ZED[1], "900.00"), ("LT601010012345678901", "8.00")):
        approve_token(approver, payments([("Zed", account, amount, "EUR", "")]))
    assert "account of another payee" in history_warnings(
        approver, payments([("Mule", *ZED[1:], "")])
    )


@pytest.mark.parametrize("ending", ["rejection", "withdrawal", "expiry"])
def test_operation_that_was_only_accepted_leaves_no_history_or_payload(approver, ending):
    path = accept_request(approver).opened.path
    assert history_warnings(approver)
    if ending == "rejection":
        reject_file(approver, path)
    elif ending == "withdrawal":
        withdraw_review(approver)
    else:
        approver.clock.move(days=7)
    assert not history_warnings(approver)
    assert list((approver.folder / "reviewed").iterdir()) == []
    assert approver.flow.awaiting_token() == ()
    assert open_token(approver).review is None


@pytest.mark.parametrize("has_receipt", [False, True])
def test_rejection_after_an_approval_keeps_references_but_trusts_payees_only_with_a_receipt(
    approver, has_receipt
):
    approve_token(approver, key=SHEET_KEY)
    data = payments([(*ZED, "Invoice 4711")])
    signed = approve_token(approver, data, key=SHEET_KEY)
    if has_receipt:
        record_receipt(approver, a_receipt(signed.token, signed.sheet, data))
    reject_file(approver, open_token(approver, data, key=SHEET_KEY).path)
    approver.clock.move(days=31)  # The next file is no longer a correction.
    found = history_warnings(
        approver, payments([(*ZED, "Invoice 4711 reminder")]), key=SHEET_KEY
    )
    assert "with this reference is already in your history" in found
    assert ("no file that still counts as approved" in found) is not has_receipt


# --- Accepted warnings ---


@pytest.mark.parametrize("is_reviewed", [False, True])
def test_accepted_warning_stays_accepted_if_its_message_changes(approver, is_reviewed):
    approve_token(approver, payments([(*ZED, "")]))
    large = payments([(*ZED[:2], "90000.00", "EUR", "")])
    before = history_warnings(approver, large)
    if is_reviewed:
        accept_request(approver, large, ACKNOWLEDGED)
    else:
        approve_token(approver, large)
    approve_token(approver, payments([(*ZED[:2], "12.00", "EUR", "")]))
    path = open_token(approver, large).path
    path.with_name("payments.xml").write_bytes(large)
    opened = approver.flow.open(path)
    (note,) = (str(f.words) for f in opened.findings if str(f.words).startswith("Accepted "))
    assert ("amount is 9.00" in before, "amount is 12.00" in note) == (True, True)
    assert flagged_checks(opened) == (set() if is_reviewed else {"V3"})


def test_rejection_ends_the_acceptance_of_warnings(approver):
    path = accept_request(approver, WRONG_TOTAL, ACKNOWLEDGED).opened.path
    reject_file(approver, path)
    assert flagged_checks(approver.flow.open(path)) == {"S9", "T15"}


@pytest.mark.parametrize("lost", ["payload", "history"])
def test_check_that_ran_at_the_review_but_cannot_run_now_is_a_warning(approver, lost):
    approve_token(approver, payments([(*SUPPLIERS[0][:2], "800.00", "EUR", "")]))
    accept_request(approver, INVOICE)
    assert open_token(approver, INVOICE).is_confirmation
    if lost == "payload":
        shutil.rmtree(approver.folder / "reviewed")
    else:
        history_file(approver).unlink()
    assert flagged_checks(open_token(approver, INVOICE)) == {
        "S13" if lost == "payload" else "S10"
    }


# --- Withdrawing and replacing ---


def test_withdrawal_is_recorded_once_and_the_request_can_be_accepted_again(approver):
    path = accept_request(approver).opened.path
    approver.restart().withdraw(withdraw_review(approver))
    assert approver.event_names().count(JournalEvent.ACCEPTANCE_WITHDRAWN) == 1
    approver.approve(approver.flow.open(path))
    assert open_token(approver).is_confirmation


def test_token_that_is_being_confirmed_is_refused_after_a_withdrawal(approver):
    accept_request(approver)
    opened = open_token(approver)
    withdraw_review(approver)
    with pytest.raises(RefusedError, match="full review"):
        approver.approve(opened, ACKNOWLEDGED)


@pytest.mark.parametrize("replaces", [False, True])
def test_corrected_request_replaces_the_waiting_one_only_if_asked(approver, replaces):
    accept_request(approver)
    corrected = open_new_request(approver, INVOICE)
    assert len(corrected.replaceable) == 1
    approver.approve(corrected.replacing(replaces=replaces), ACKNOWLEDGED)
    assert len(approver.flow.awaiting_token()) == (1 if replaces else 2)
    assert (open_token(approver).review is None) is replaces
    assert open_token(approver, INVOICE).is_confirmation


def test_file_that_is_no_correction_is_not_compared_with_the_request_that_it_replaces(approver):
    accept_request(approver)
    shortened = open_new_request(approver, INVOICE)
    assert (shortened.attached_sheet.correction, shortened.verdict) == (None, Verdict.DOUBT)
    assert approver.flow.refresh(shortened.replacing()).verdict is Verdict.GOOD


def test_request_for_another_key_or_after_an_approval_replaces_nothing(approver):
    accept_request(approver)
    assert not open_new_request(approver, INVOICE, key=SheetKey("0x220e")).replaceable
    approver.approve(open_token(approver))
    assert not open_new_request(approver, INVOICE).replaceable


# --- Data stored by version 0.2.0 ---


@pytest.fixture
def upgraded(approver):
    """Return an approver with two approvals, one receipt and an acceptance from 0.2.0."""
    shutil.copytree(
        DATA_FOLDER / "released-approver-0.2.0", approver.folder, dirs_exist_ok=True
    )
    approver.clock.move(days=1)
    return approver


def test_acceptance_by_0_2_0_is_confirmed_with_its_payload_and_accepted_warnings(upgraded):
    opened = open_token(upgraded, WRONG_TOTAL, key=SHEET_KEY)
    assert (opened.is_confirmation, opened.review.note) == (True, "Total confirmed")
    assert opened.attached_sheet.preview.raw == WRONG_TOTAL
    upgraded.approve(opened, USER1)
    assert upgraded.flow.awaiting_token() == ()


def test_receipt_and_approval_recorded_by_0_2_0_warn_of_a_repeat(upgraded):
    assert marks_of(open_new_request(upgraded, PAYLOAD, key=SHEET_KEY), "V5") == ["doubt"]
    opened = open_new_request(upgraded, released_salaries(count=12), key=SHEET_KEY)
    assert flagged_checks(opened) == {"V3", "S9"}  # S9 reports the made-up IBANs
    (pending,) = records_of(upgraded.journal).pending()
    assert "salaries.xml" in pending.operation


def test_history_stored_by_0_2_0_is_compared(upgraded):
    changed = released_salaries(("Person 7", "NL7"), count=12)
    assert "account of Person 7 has changed" in history_warnings(
        upgraded, changed, key=SHEET_KEY
    )
