# SPDX-License-Identifier: Apache-2.0
"""Tests for matching two payment files, apart from any approver's records."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from approver_gui.payloads.history.repeated_runs import RepeatFinder
from approver_gui.payloads.preview import Payee, Payment

TODAY = date(2026, 6, 30)


def finder(numbers, reference="Wages", amount=100):
    payments = [
        Payment(it, Payee(f"P{it}", f"A{it}"), Decimal(amount), "EUR", reference)
        for it in numbers
    ]
    return RepeatFinder(payments, (), TODAY)


@pytest.mark.parametrize(
    ("later", "shared"),
    [((1, 2), {1, 2}), ((1,), set()), ((1, 2, 8, 9), {1, 2}), ((1, 2, 7, 8, 9), set())],
)
def test_files_match_if_half_of_the_payees_of_each_repeat(later, shared):
    assert finder(later).shared_payments(finder((1, 2, 3, 4)).own_history) == shared


@pytest.mark.parametrize(("amount", "shared"), [(60, {1}), (5, set())])
def test_run_without_stored_references_matches_by_a_similar_total(amount, shared):
    salt, history = finder([1]).own_history
    runs = (replace(history.runs[0], references=None),)
    earlier = salt, replace(history, runs=runs)
    assert finder([1], "Bonus", amount).shared_payments(earlier) == shared


def test_files_overlap_exactly_if_the_rule_finds_a_repeat(dice):
    references = ("", "Wages", "Loan 20417", "Invoice 4711", "Invoice 4712", "Inv 4711 new")

    def random_finder():
        payee = Payee(dice.choice(("Alder", "Birch")), dice.choice("12"))
        amount = Decimal(dice.choice((5, 95, 100)))
        payment = Payment(1, payee, amount, "EUR", dice.choice(references))
        return RepeatFinder([payment], (), TODAY)

    for _ in range(500):
        first, second = random_finder(), random_finder()
        history = second.own_history
        later = RepeatFinder(first.payees[0].payments, [history], TODAY)
        is_repeat = later.shared_payments(history) or later.early_totals(later.payees[0])
        assert first.overlaps(second) == bool(is_repeat)


def test_every_payment_is_shared_if_the_earlier_file_was_too_long_to_store():
    salt, history = finder(range(7, 11)).own_history
    earlier = salt, replace(history, is_truncated=True)
    assert finder(range(1, 11), amount=90).shared_payments(earlier) == set(range(1, 11))
    assert not finder([1, 10]).shared_payments(earlier)
