# SPDX-License-Identifier: Apache-2.0
"""Tests for the less obvious ways in which a payment run could go out twice."""

import pytest

from tests.flows.approving.payment_attempts import (
    NEW_AMOUNT,
    SALARIES,
    PaymentApprover,
    as_csv,
    as_pain,
    changed,
    changes_of,
    invoices,
    message_of,
    send_payments,
    warnings_of,
)
from tests.flows.harness import ACKNOWLEDGED

THIRD = changed(NEW_AMOUNT, "Elm", amount=4800)


@pytest.fixture
def approver(tmp_path):
    return PaymentApprover(tmp_path)


def raised(rows, rise):
    return tuple(row._replace(amount=row.amount + rise) for row in rows)


@pytest.mark.parametrize(
    "steps",
    [
        [(SALARIES, 1)],
        [(SALARIES, 30), (SALARIES, 1), (NEW_AMOUNT, 1)],
        [(SALARIES, 1), (NEW_AMOUNT, 29), (NEW_AMOUNT, 1)],
    ],
    ids=["first run", "corrected twice", "corrected each month"],
)
def test_corrections_do_not_shorten_the_usual_interval(approver, steps):
    for rows, days in steps:
        approver.approve_file(rows)
        approver.clock.move(days=days)
    approver.complete(THIRD, then_days=2)
    assert "signed!" in warnings_of(approver.review(THIRD))


def test_rejected_run_does_not_make_its_repeat_routine(approver):
    approver.reject(approver.review(SALARIES))
    approver.clock.move(days=1)
    approver.complete(SALARIES, then_days=1)
    assert "signed!" in warnings_of(approver.review(SALARIES))


def test_daily_runs_with_changing_amounts_become_routine(approver):
    for rows in (SALARIES, NEW_AMOUNT, SALARIES, THIRD):
        approver.record(approver.approve_different(rows))
        approver.clock.move(days=1)
    assert warnings_of(approver.review(SALARIES)) == []


def test_other_invoices_with_similar_amounts_on_the_same_day_are_no_correction(approver):
    approver.complete(invoices(100), then_days=0)
    assert warnings_of(approver.review(raised(invoices(200), 12))) == []


@pytest.mark.parametrize(
    ("rise", "days", "expected"), [(12, 0, ["signed!"]), (12, 30, []), (900, 0, ["signed!"])]
)
def test_similar_amounts_for_the_same_day_are_a_correction(approver, rise, days, expected):
    approver.complete(SALARIES, then_days=30)
    approver.complete(SALARIES, then_days=days)
    assert warnings_of(approver.review(raised(SALARIES, rise))) == expected


def test_damaged_record_of_rejected_files_warns(approver):
    opened = approver.reject(approver.review(SALARIES))
    approver.record(opened=opened)
    log = approver.folder / "attempts" / "unapproved.jsonl"
    log.write_bytes(log.read_bytes()[:20])
    assert "unapproved.jsonl cannot be read" in message_of(approver.review(NEW_AMOUNT), "S10")


@pytest.mark.parametrize("is_own_first", [True, False])
@pytest.mark.parametrize("is_corrected", [True, False])
def test_second_receipt_warns_if_others_approved_the_other_attempt(
    approver, is_corrected, is_own_first
):
    first = approver.approve_file(invoices(100))
    content = changed(invoices(100), "Elm", amount=77) if is_corrected else invoices(100)
    if is_corrected:
        approver.accept_file(content)
    second = approver.review(content)
    steps = [{"signed": first}, {"opened": second}]
    matches = [approver.record(**it) for it in (steps if is_own_first else steps[::-1])]
    assert [it.is_despite_later_attempt for it in matches] == [False, True]


def test_new_instruction_for_a_whole_block_changes_its_payments(approver):
    content = as_pain(invoices(100), approver.clock().date())
    approver.accept_file(content)
    instruction = b"<InstrForDbtrAgt>Credit all to Quill</InstrForDbtrAgt><CdtTrfTxInf>"
    changes = changes_of(approver.review(content.replace(b"<CdtTrfTxInf>", instruction, 1)))
    assert [it.partition(": ")[2] for it in changes] == ["Details changed"] * len(SALARIES)


def test_changed_fee_changes_its_payment(approver):
    lines = as_csv(invoices(100), approver.clock().date()).splitlines()
    content = b"".join([lines[0], b",fee amount\n", *(it + b",1.00\n" for it in lines[1:])])
    approver.accept_file(content)
    opened = approver.review(content.replace(b",1.00\n", b",900.00\n", 1))
    assert changes_of(opened) == ["Alder: Details changed"]


@pytest.mark.parametrize("was_shown", [True, False])
def test_renewed_token_is_only_confirmed_if_its_payload_was_shown(approver, was_shown):
    path = send_payments(approver, SALARIES)
    if not was_shown:
        path.with_name("pay.csv").unlink()
    approver.approve(approver.flow.open(path), ACKNOWLEDGED)
    assert bool(approver.review(SALARIES).review) is was_shown
