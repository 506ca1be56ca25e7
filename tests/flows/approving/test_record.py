# SPDX-License-Identifier: Apache-2.0
"""Tests that decisions, receipts and history belong to an operation, not to one token."""

import shutil
from concurrent.futures import ThreadPoolExecutor
from threading import Barrier

import pytest

from approver_gui.errors import JournalError, RefusedError
from approver_gui.flows.approving.flow import PendingSignature, TokenSigned
from approver_gui.flows.approving.record import records_of
from approver_gui.flows.receipts.receipt import key_fingerprint
from approver_gui.journal import Act
from approver_gui.signing.checks import Verdict
from approver_gui.tokens.operation_file import new
from approver_gui.tokens.sheet import SheetKey
from tests.flows.approving.operation import PAYLOAD
from tests.flows.approving.receipts import HSM_PEM, a_receipt
from tests.flows.approving.test_earlier_payloads import (
    DATA,
    SWAPPED,
    history_file,
    released_salaries,
    salary_file,
)
from tests.flows.approving.test_receipt_matching import receive
from tests.flows.approving.test_reviews import (
    HONEST,
    WRONG_TOTAL,
    accept,
    marks,
    open_token,
    reject,
    send_request,
    warnings,
)
from tests.flows.harness import ACKNOWLEDGED, USER1
from tests.keys.stand_ins import secret
from tests.payloads.real_life import SUPPLIERS, payments

KEY = SheetKey("0x220d", "release", key_fingerprint(HSM_PEM))
INVOICE = payments(SUPPLIERS[:1])
"""A file with one of the payments in ``HONEST``."""
ZED = ("Zed", "GB33BUKB20201555555555", "9.00", "EUR")


def open_request(approver, data=HONEST, **changes):
    approver.clock.move(seconds=1)
    return approver.restart().open(send_request(approver, data, **changes))


def approve_token(approver, data=HONEST, **changes):
    """Approve a new token that arrives with its payload, despite any warnings."""
    path = open_token(approver, data, **changes).path
    path.with_name("payments.xml").write_bytes(data)
    return approver.approve(approver.flow.open(path), ACKNOWLEDGED)


def receive_from_others(approver, data=HONEST):
    """Record the receipt for a token that this approver did not approve."""
    opened = open_token(approver, data, key=KEY)
    return receive(approver, a_receipt(opened.token, new(opened.enclosed.file.sheet), data))


def history_warnings(approver, data=INVOICE, **changes):
    findings = open_request(approver, data, **changes).findings
    return " ".join(str(f.words) for f in findings if (f.check_id, f.mark) == ("S10", "doubt"))


def withdraw(approver):
    (review,) = approver.flow.awaiting_token()
    approver.flow.withdraw(review)
    return review


# --- A second signature ---


@pytest.mark.parametrize("has_receipt", [False, True])
def test_earlier_approval_or_receipt_warns_on_the_request_and_again_on_its_token(
    approver, has_receipt
):
    signed = approve_token(approver, key=KEY)
    if has_receipt:
        assert receive(approver, a_receipt(signed.token, signed.sheet, HONEST)).is_match
    expected = {"V5" if has_receipt else "V3"}
    approver.clock.move(days=40)
    request = open_request(approver, key=KEY)
    assert warnings(request) == expected
    approver.approve(request, ACKNOWLEDGED)
    token = open_token(approver, key=KEY)
    assert warnings(token) == expected
    with pytest.raises(RefusedError):
        approver.approve(token)


def test_receipt_for_a_token_that_others_approved_ends_the_wait_and_warns_of_a_repeat(approver):
    accept(approver, key=KEY)
    assert receive_from_others(approver).recorded_at
    assert (approver.acts()[-1], approver.flow.awaiting_token()) == (Act.RECEIPT_NOTED, ())
    assert warnings(open_request(approver, key=KEY)) == {"V5"}
    approver.clock.move(days=40)
    assert "with this reference is already in your history" in history_warnings(
        approver, key=KEY
    )


# --- The verdict at signing ---


def test_second_file_in_a_batch_is_refused_if_it_repeats_a_payment_of_the_first(approver):
    items = [
        PendingSignature(open_request(approver, data), ACKNOWLEDGED)
        for data in (HONEST, INVOICE)
    ]
    first, second = approver.flow.approve_all(items, secret(), keep_unlocked=False)
    assert (type(first), type(second)) == (TokenSigned, RefusedError)
    assert "with this reference is already in your history" in str(second)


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
    assert approver.acts().count(Act.TOKEN_SIGNED) == 1


def test_edit_of_the_same_size_right_after_an_approval_prevents_the_next_signature(approver):
    first, second = open_token(approver, b"A\n"), open_token(approver, b"B\n")
    approver.approve(first, ACKNOWLEDGED)
    with approver.journal.path.open("r+b") as file:
        file.seek(file.read().index(b"user9"))
        file.write(b"user8")
    with pytest.raises(JournalError):
        approver.approve(second, ACKNOWLEDGED)
    assert approver.journal.path.read_bytes().count(Act.TOKEN_SIGNED.encode()) == 1


# --- History ---


@pytest.mark.parametrize(
    "change", [{"requester": "user8"}, {"key": SheetKey("0x220d", "other name")}]
)
def test_same_payload_in_another_operation_is_compared_with_the_accepted_one(approver, change):
    accept(approver)
    assert not history_warnings(approver, HONEST)
    assert "with this reference is already in your history" in history_warnings(
        approver, HONEST, **change
    )


def test_first_payment_file_is_not_warned_of_its_payees_because_of_a_later_file(approver):
    accept(approver)
    accept(approver, payments([(*ZED, "")]), ACKNOWLEDGED)
    assert open_token(approver).is_confirmation


def test_first_payment_file_is_warned_of_a_conflict_with_a_later_file(approver):
    accept(approver, salary_file(count=20))
    accept(approver, salary_file(SWAPPED, count=20), ACKNOWLEDGED)
    assert warnings(open_token(approver, salary_file(count=20))) == {"S10"}


def test_account_that_was_replaced_is_not_trusted_under_another_name(approver):
    for account in (ZED[1], "LT601010012345678901"):
        approve_token(approver, payments([("Zed", account, "9.00", "EUR", "")]))
    assert "account of another payee" in history_warnings(
        approver, payments([("Mule", *ZED[1:], "")])
    )


@pytest.mark.parametrize("ending", ["rejection", "withdrawal", "expiry"])
def test_operation_that_was_only_accepted_leaves_no_history_or_payload(approver, ending):
    path = accept(approver).opened.path
    assert history_warnings(approver)
    if ending == "rejection":
        reject(approver, path)
    elif ending == "withdrawal":
        withdraw(approver)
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
    approve_token(approver, key=KEY)
    data = payments([(*ZED, "Invoice 4711")])
    signed = approve_token(approver, data, key=KEY)
    if has_receipt:
        receive(approver, a_receipt(signed.token, signed.sheet, data))
    reject(approver, open_token(approver, data, key=KEY).path)
    found = history_warnings(approver, payments([(*ZED, "Invoice 4711 reminder")]), key=KEY)
    assert "with this reference is already in your history" in found
    assert ("new payee" in found) is not has_receipt


# --- Accepted warnings ---


@pytest.mark.parametrize("is_reviewed", [False, True])
def test_accepted_warning_stays_accepted_if_its_message_changes(approver, is_reviewed):
    approve_token(approver, payments([(*ZED, "")]))
    large = payments([(*ZED[:2], "90000.00", "EUR", "")])
    before = history_warnings(approver, large)
    if is_reviewed:
        accept(approver, large, ACKNOWLEDGED)
    else:
        approve_token(approver, large)
    approve_token(approver, payments([(*ZED[:2], "12.00", "EUR", "")]))
    path = open_token(approver, large).path
    path.with_name("payments.xml").write_bytes(large)
    opened = approver.flow.open(path)
    (note,) = (str(f.words) for f in opened.findings if str(f.words).startswith("Accepted "))
    assert ("amount is 9.00" in before, "amount is 12.00" in note) == (True, True)
    assert warnings(opened) == (set() if is_reviewed else {"V3"})


def test_rejection_ends_the_acceptance_of_warnings(approver):
    path = accept(approver, WRONG_TOTAL, ACKNOWLEDGED).opened.path
    reject(approver, path)
    assert warnings(approver.flow.open(path)) == {"S9", "T15"}


@pytest.mark.parametrize("lost", ["payload", "history"])
def test_check_that_ran_at_the_review_but_cannot_run_now_is_a_warning(approver, lost):
    approve_token(approver, payments([(*SUPPLIERS[0][:4], "")]))
    accept(approver, INVOICE)
    assert open_token(approver, INVOICE).is_confirmation
    if lost == "payload":
        shutil.rmtree(approver.folder / "reviewed")
    else:
        history_file(approver).unlink()
    assert warnings(open_token(approver, INVOICE)) == {"S13" if lost == "payload" else "S10"}


# --- Withdrawing and replacing ---


def test_withdrawal_is_recorded_once_and_the_request_can_be_accepted_again(approver):
    path = accept(approver).opened.path
    approver.restart().withdraw(withdraw(approver))
    assert approver.acts().count(Act.ACCEPTANCE_WITHDRAWN) == 1
    approver.approve(approver.flow.open(path))
    assert open_token(approver).is_confirmation


def test_token_that_is_being_confirmed_is_refused_after_a_withdrawal(approver):
    accept(approver)
    opened = open_token(approver)
    withdraw(approver)
    with pytest.raises(RefusedError, match="full review"):
        approver.approve(opened, ACKNOWLEDGED)


@pytest.mark.parametrize("replaces", [False, True])
def test_corrected_request_replaces_the_waiting_one_only_if_asked(approver, replaces):
    accept(approver)
    corrected = open_request(approver, INVOICE)
    assert len(corrected.replaceable) == 1
    approver.approve(corrected.replacing(replaces=replaces), ACKNOWLEDGED)
    assert len(approver.flow.awaiting_token()) == (1 if replaces else 2)
    assert (open_token(approver).review is None) is replaces
    assert open_token(approver, INVOICE).is_confirmation


def test_correction_is_not_compared_with_the_request_that_it_replaces(approver):
    accept(approver, INVOICE)
    corrected = open_request(approver, INVOICE + b"\n")
    assert corrected.verdict is Verdict.DOUBT
    assert approver.flow.refresh(corrected.replacing()).verdict is Verdict.GOOD


def test_request_for_another_key_or_after_an_approval_replaces_nothing(approver):
    accept(approver)
    assert not open_request(approver, INVOICE, key=SheetKey("0x220e")).replaceable
    approver.approve(open_token(approver))
    assert not open_request(approver, INVOICE).replaceable


# --- Data stored by version 0.2.0 ---


@pytest.fixture
def upgraded(approver):
    """Return an approver with two approvals, one receipt and an acceptance from 0.2.0."""
    shutil.copytree(DATA / "released-approver-0.2.0", approver.folder, dirs_exist_ok=True)
    approver.clock.move(days=1)
    return approver


def test_acceptance_by_0_2_0_is_confirmed_with_its_payload_and_accepted_warnings(upgraded):
    opened = open_token(upgraded, WRONG_TOTAL, key=KEY)
    assert (opened.is_confirmation, opened.review.note) == (True, "Total confirmed")
    assert opened.enclosed.picture.raw == WRONG_TOTAL
    upgraded.approve(opened, USER1)
    assert upgraded.flow.awaiting_token() == ()


def test_receipt_and_approval_recorded_by_0_2_0_warn_of_a_repeat(upgraded):
    assert marks(open_request(upgraded, PAYLOAD, key=KEY), "V5") == ["doubt"]
    opened = open_request(upgraded, released_salaries(count=12), key=KEY)
    assert warnings(opened) == {"V3", "S9"}  # S9 reports the made-up IBANs
    (pending,) = records_of(upgraded.journal).pending()
    assert "salaries.xml" in pending.operation


def test_history_stored_by_0_2_0_is_compared(upgraded):
    changed = released_salaries(("Person 7", "NL7"), count=12)
    assert "account of Person 7 has changed" in history_warnings(upgraded, changed, key=KEY)
