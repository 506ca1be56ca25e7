# SPDX-License-Identifier: Apache-2.0
"""Tests for the question whether a payment file replaces another, and its two answers."""

from datetime import UTC, datetime, timedelta

import pytest

from approver_gui.flows.approving.batch.batch_checks import plan_batch
from approver_gui.flows.approving.batch.batch_review import BatchReview
from approver_gui.signing.checks import Verdict
from tests.flows.approving.baselines import load_baseline
from tests.flows.approving.payment_attempts import (
    NAMES,
    SALARIES,
    PaymentApprover,
    Row,
    as_csv,
    as_pain,
    changed,
    changes_of,
    invoices,
    message_of,
    send_payments,
    warnings_of,
)
from tests.flows.approving.reviews import withdraw_review
from tests.flows.harness import ACKNOWLEDGED, USER1

QUESTION = ["question"]


@pytest.fixture(params=[as_csv, as_pain])
def approver(tmp_path, request):
    return PaymentApprover(tmp_path, request.param)


def staff(reference="Salary March", percent=100):
    return tuple(
        row._replace(amount=row.amount * percent // 100, reference=reference)
        for row in SALARIES
    )


def waiting(approver):
    return sorted(it.payload_name.partition(".")[0] for it in approver.flow.awaiting_token())


# --- When the question is asked ---


@pytest.mark.parametrize("count", [1, 2, 6])
@pytest.mark.parametrize("is_request", [False, True], ids=["approved", "accepted"])
def test_question_is_asked_if_every_amount_changes(approver, is_request, count):
    approver.approve_file(staff()[:count], is_request=is_request)
    assert warnings_of(approver.review(staff(percent=80)[:count], "pay-2")) == QUESTION


@pytest.mark.parametrize(
    ("field", "value"), [("reference", "Wages for April"), ("payee", "Rowan")]
)
def test_question_is_asked_if_only_the_reference_or_name_changes(approver, field, value):
    approver.approve_file(staff()[:1])
    opened = approver.review([staff()[0]._replace(**{field: value})])
    assert warnings_of(opened) == QUESTION
    assert changes_of(opened)[0].endswith(": Details changed")


def test_question_is_asked_if_only_the_account_changes(approver):
    approver.approve_file(staff()[:1])
    opened = approver.review([staff()[0]._replace(account=9944)])
    assert warnings_of(opened) == ["Account changed: Alder!", *QUESTION]


@pytest.mark.parametrize(
    "reference", ["Salary March corrected", "CORRECTED: salary - M\u00e1rch"]
)
def test_question_is_asked_if_a_word_is_added_and_the_amounts_change(approver, reference):
    approver.approve_file(staff())
    assert warnings_of(approver.review(staff(reference, 80))) == QUESTION


def test_question_is_asked_eight_days_after_a_file_with_an_ambiguous_date(approver):
    approver.clock.now = datetime(2027, 2, 1, 9, tzinfo=UTC)
    due = "11/02/2027" if approver.file_format is as_csv else "2027-02-11"
    approver.approve_file(approver.file_format(staff(), due))
    approver.clock.move(days=8)
    correction = approver.file_format(changed(staff(), "Elm", amount=4700), due)
    assert warnings_of(approver.review(correction)) == QUESTION


def test_correction_of_a_file_that_was_only_rejected_gets_a_note(approver):
    approver.reject(approver.review(staff()))
    opened = approver.review(staff(percent=80))
    assert warnings_of(opened) == []
    assert "Others may have approved that file." in message_of(opened, "S10")


def test_question_is_asked_about_a_third_copy_after_a_replacement(approver):
    for _ in range(2):
        approver.approve_file(staff())
        approver.clock.move(days=1)
    opened = approver.review(staff())
    assert warnings_of(opened) == QUESTION
    assert "You approved or accepted 2 earlier versions" in message_of(opened, "S10")


@pytest.mark.parametrize(("percent", "expected"), [(50, []), (85, []), (95, QUESTION)])
def test_extra_pay_is_asked_about_only_within_ten_percent(approver, percent, expected):
    approver.approve_file(staff())
    assert warnings_of(approver.review(staff("Holiday pay", percent))) == expected


def test_much_smaller_expenses_without_references_raise_nothing(approver):
    approver.approve_file(staff(""))
    assert warnings_of(approver.review(staff("", 5))) == []


def test_second_invoice_of_the_same_amount_is_marked_and_both_stand(approver):
    approver.accept_file([Row("Alder", 7101, 500, "Invoice 4711")], "first")
    approver.clock.move(days=2)
    second = approver.accept_file([Row("Alder", 7101, 500, "Invoice 4790")], "second")
    assert warnings_of(second.opened) == ["Approved again early: Alder!"]
    assert waiting(approver) == ["first", "second"]


def live_through(approver, files):
    """Approve each file, which is followed by a pause in days, and list those that warn."""
    warned = []
    for number, (rows, days) in enumerate(files, 1):
        opened = approver.review(rows)
        warned += [number] if warnings_of(opened) else []
        approver.approve(approver.as_different(opened), ACKNOWLEDGED)
        approver.clock.move(days=days)
    return warned


TOP_UP = [Row("Alder", 7101, 5000, "Top-up")]
ROUTINES = {
    "daily top-up": [(TOP_UP, 1)] * 7,
    "two runs a day": [(staff("Payout", 60 + 40 * (at % 2) + at), at % 2) for at in range(9)],
}


@pytest.mark.long
@pytest.mark.parametrize("routine", ROUTINES)
def test_frequent_routine_settles_but_hides_no_copy_on_the_same_day(approver, routine):
    *files, (last, _days) = ROUTINES[routine]
    assert live_through(approver, [*files, (last, 0)]) in ([2, 3], [2, 3, 4])
    assert warnings_of(approver.review(last[::-1], requester="user8")) == QUESTION


@pytest.mark.parametrize(
    "reference", ["Loan 20417", "Membership fee", "Instalment {number} of 6", ""]
)
def test_monthly_instalments_raise_nothing(approver, reference):
    files = [([Row("Alder", 7101, 300, reference.format(number=at))], 30) for at in range(1, 5)]
    assert live_through(approver, files) == []


@pytest.mark.parametrize("booking_days", [0, 2])
def test_statement_of_approved_runs_does_not_shorten_the_interval(approver, booking_days):
    statements = []
    for pause in (30, 30, 2):
        statements.append(as_csv(staff(), approver.clock().date() + timedelta(booking_days)))
        approver.approve_file(staff())
        approver.clock.move(days=pause)
    for number, statement in enumerate(statements):
        load_baseline(approver, statement.decode(), f"statement-{number}.csv")
    assert warnings_of(approver.review(staff(percent=97))) == QUESTION
    assert "question" in warnings_of(approver.review(staff(), due_in=6))


# --- The answers ---


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        (staff(), changed(staff(percent=80), "Elm", amount=4790), "Approved again early"),
        (
            changed(staff(), "Elm", reference="Invoice 4711"),
            changed(staff(percent=80), "Elm", reference="Invoice 4711"),
            "Invoice approved before",
        ),
    ],
    ids=["amount", "invoice"],
)
def test_repeated_row_is_marked_after_different_payments(approver, first, second, expected):
    approver.approve_file(first)
    opened = approver.review(second)
    assert warnings_of(opened) == QUESTION
    assert warnings_of(approver.as_different(opened)) == [f"{expected}: Elm!"]


HOLIDAY_PAY = staff("Holiday pay", 97)


def accept_salaries_and_holiday_pay(approver):
    approver.accept_file(staff(), "salaries")
    approver.approve_different(HOLIDAY_PAY, "holiday", is_request=True)


def test_different_payments_withdraw_nothing_and_hold_in_both_directions(approver):
    accept_salaries_and_holiday_pay(approver)
    assert waiting(approver) == ["holiday", "salaries"]
    tokens = approver.review(staff(), "salaries"), approver.review(HOLIDAY_PAY, "holiday")
    assert BatchReview.of(tokens).ready == tokens
    approvals = [approver.approve(opened) for opened in tokens]
    assert [approver.record(it).verdict for it in approvals] == [Verdict.GOOD] * 2


def test_answer_ends_when_its_acceptance_is_withdrawn(approver):
    approver.approve_file(staff())
    approver.approve_different(HOLIDAY_PAY, "holiday", is_request=True)
    withdraw_review(approver)
    assert warnings_of(approver.review(HOLIDAY_PAY, "holiday")) == QUESTION


@pytest.mark.parametrize(
    ("rows", "other_rows", "other"),
    [(staff(), HOLIDAY_PAY, "holiday"), (HOLIDAY_PAY, staff(), "salaries")],
    ids=["the older file", "the newer file"],
)
def test_correction_replaces_only_the_closest_of_two_separate_files(
    approver, rows, other_rows, other
):
    accept_salaries_and_holiday_pay(approver)
    correction = changed(rows, "Elm", amount=4700)
    opened = approver.accept_file(correction, "new").opened
    assert warnings_of(opened) == QUESTION
    assert f"It also resembles {other}." in message_of(opened, "S10")
    assert waiting(approver) == sorted([other, "new"])
    tokens = approver.review(other_rows, other), approver.review(correction, "new")
    assert [warnings_of(it) for it in tokens] == [[], []]


def test_different_payments_lead_to_the_question_about_the_next_file(approver):
    accept_salaries_and_holiday_pay(approver)
    opened = approver.review(changed(HOLIDAY_PAY, "Elm", amount=4700), "new", is_request=True)
    assert "If holiday." in message_of(opened, "S10")
    opened = approver.flow.refresh(opened.as_different())
    assert "If salaries." in message_of(opened, "S10")
    approver.approve(opened, ACKNOWLEDGED)
    assert waiting(approver) == ["holiday", "new"]


@pytest.mark.parametrize(
    ("extra_pay", "rows"),
    [
        (staff("Bonus", 50), staff("Bonus", 97)),
        (staff("Bonus", 50), (*staff(), *staff("Bonus", 50))),
        (HOLIDAY_PAY, (*staff(), *HOLIDAY_PAY)),
    ],
    ids=["never called different", "merged", "merged after the answer"],
)
def test_question_about_the_closest_file_hides_no_other_one(approver, extra_pay, rows):
    approver.complete(staff(), "salaries")
    approver.approve_different(extra_pay, "extra", is_request=True)
    opened = approver.accept_file(rows, "new").opened
    assert warnings_of(opened) == ["S10", *QUESTION]
    assert "also repeats payments in salaries." in message_of(opened, "S10")
    assert warnings_of(approver.review(rows, "new")) == []


def test_merged_file_replaces_both_of_its_halves(approver):
    approver.accept_file(staff()[:3], "first")
    approver.accept_file(staff()[3:], "second")
    opened = approver.accept_file(staff(percent=95), "whole").opened
    assert "You approved or accepted 2 earlier versions" in message_of(opened, "S10")
    assert waiting(approver) == ["whole"]


# --- The changed rows ---


def test_corrected_account_is_called_known_only_if_the_history_has_it(approver):
    approver.complete(staff("Salary February"), then_days=28)
    approver.reject(approver.review(changed(staff(), "Elm", account=9944)))
    assert changes_of(approver.review(staff())) == ["Elm: Known account again, was \u20269944"]
    other = approver.review(changed(staff(), "Elm", account=9955))
    assert changes_of(other) == ["Elm: Account changed, was \u20269944"]


@pytest.mark.parametrize(
    ("cells", "expected"),
    [
        ("13.03.2026,19.5", []),
        ("2026-03-12,19.50", NAMES),
        ("2026-03-13,1.95", NAMES),
    ],
)
def test_respelt_date_or_decimal_is_no_change(tmp_path, cells, expected):
    approver = PaymentApprover(tmp_path)
    headings, *lines = as_csv(invoices(100), "2026-03-16").decode().splitlines()

    def with_columns(names, values):
        return "\n".join([f"{headings},{names}", *(f"{it},{values}" for it in lines)]).encode()

    approver.approve_file(with_columns("invoice date,vat", "2026-03-13,19.50"))
    opened = approver.review(with_columns("Invoice Date,VAT", cells))
    assert changes_of(opened) == [f"{name}: Details changed" for name in expected]


# --- Batches ---


@pytest.mark.parametrize(
    ("first", "second", "due_in", "ready"),
    [
        (staff(), staff(percent=80), 0, 0),
        (staff(), staff("Salary March corrected", 80), 1, 0),
        (invoices(100), (invoices(100)[0]._replace(amount=9), *invoices(9000)[1:]), 0, 0),
        (staff(), staff("Bonus")[:1], 0, 0),
        ((*staff(), *TOP_UP), TOP_UP, 0, 0),
        (staff(), staff(), 7, 1),
        (staff(), staff("Holiday pay", 50), 0, 2),
        (invoices(100), invoices(9000), 0, 2),
        (staff("Rent"), staff("Rent"), 30, 2),
    ],
    ids=[
        *("amounts", "added word", "invoice", "total", "one of a payee's rows", "date"),
        *("extra pay", "invoices", "next month"),
    ],
)
def test_batch_compares_its_files_by_the_same_rule(approver, first, second, due_in, ready):
    paths = send_payments(approver, first), send_payments(approver, second, due_in=due_in)
    assert len(plan_batch(approver.flow, paths, USER1).ready) == ready


def test_batch_signs_two_weeks_of_a_known_weekly_routine(approver):
    assert live_through(approver, [(staff("Wages"), 7)] * 3) == [2]  # It is asked once.
    paths = [send_payments(approver, staff("Wages"), due_in=days) for days in (0, 7)]
    assert len(plan_batch(approver.flow, paths, USER1).ready) == 2


def test_batch_leaves_out_the_original_of_a_flagged_correction(approver):
    approver.complete(staff("Salary February"), then_days=28)
    files = staff(), changed(staff(), "Elm", account=9944), staff("Bonus", 50)
    paths = [send_payments(approver, rows) for rows in files]
    assert [it.path for it in plan_batch(approver.flow, paths, USER1).ready] == paths[2:]
