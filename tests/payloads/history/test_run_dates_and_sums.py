# SPDX-License-Identifier: Apache-2.0
"""Tests for dated runs, the sums of unverified payees, and the scale of currencies."""

from datetime import date
from decimal import Decimal

import pytest

from approver_gui.payloads.history import dated_runs as dated
from approver_gui.payloads.history.payment_runs import PaymentRun, by_payee
from approver_gui.payloads.history.thresholds import (
    currency_scale,
    shared_sums,
    unverified_money,
)
from approver_gui.payloads.preview import Payee
from tests.payloads.history.payment_cases import pay

MAY = date(2026, 5, 1).toordinal()


def run(day, accounts, totals=None, *, is_learned=True, **fields):
    return PaymentRun(day, is_learned, accounts, {}, {"T:EUR": totals or {}}, **fields)


@pytest.mark.parametrize(
    ("scale", "codes"),
    [
        *(("0.00001", "BTC XBT"), ("0.001", "ETH"), ("0.3", "BHD KWD OMR"), ("1", "EUR USD")),
        *(("10", "AED PLN QAR ZMW"), ("100", "AFN THB TRY XPF"), ("1000", "AMD XOF")),
        *(("10000", "COP VND"), ("100000", "IRR LBP")),
    ],
)
def test_currency_has_its_order_of_magnitude(scale, codes):
    assert {*map(currency_scale, codes.split())} == {Decimal(scale)}


@pytest.mark.parametrize(
    ("dues", "groups"),
    [
        (["2026-05-01"], [(MAY, [0])]),
        (["2026-05-01", ""], [(MAY, [0, 1])]),
        (["", ""], [(None, [0, 1])]),
        (["2026-05-02", "2026-05-01"], [(MAY, [1]), (MAY + 1, [0])]),
        (["2026-05-02", "", "2026-05-01"], [(None, [1]), (MAY, [2]), (MAY + 1, [0])]),
        (["04/05/2026", "05/05/2026"], [(None, [0]), (MAY + 4, [1])]),
    ],
)
def test_payments_are_split_by_their_dates(dues, groups):
    payments = [pay(index, due=due) for index, due in enumerate(dues)]
    split = dated.split_by_date(payments)
    assert [(day, [it.amount for it in own]) for day, own in split] == groups
    assert dated.count_dates(payments) == len(groups)


def test_time_is_limited_to_the_last_second_of_a_day():
    day = date(1970, 1, 2).toordinal()
    cases = ((day, 172_798), (day, 172_800), (None, 172_800))
    assert [dated.not_after(*case) for case in cases] == [172_798, 172_799, 172_800]


def test_accounts_accumulate_only_within_a_month():
    runs = dated.with_accounts_of_month(
        [
            run(None, {"p": "z"}),
            run(MAY, {"p": "a", "q": "c"}, endings={"a": "1", "c": "3"}),
            run(MAY + 30, {"p": "b a d"}, endings={"b": "2"}),
            run(MAY + 31, {"p": "b"}),
        ]
    )
    assert [(it.accounts, it.endings) for it in runs] == [
        ({"p": "z"}, {}),
        ({"p": "a", "q": "c"}, {"a": "1", "c": "3"}),
        ({"p": "a b d"}, {"a": "1", "b": "2"}),
        ({"p": "b"}, {}),
    ]


@pytest.mark.parametrize(
    ("first", "second", "is_repeat"),
    [
        (run(MAY, {"p": "a"}), run(MAY, {"p": "a"}), True),
        (run(MAY, {"p": "a"}), run(MAY, {"p": "b a"}), True),
        (run(MAY, {"p": "a b"}), run(MAY, {"p": "a"}), False),
        (run(MAY, {"p": "a"}), run(MAY, {"q": "a"}), False),
        (run(MAY, {"p": "a"}), run(MAY, {"p": "a"}, {"p": "1"}), False),
        (run(MAY, {"p": "a"}), run(MAY + 1, {"p": "a"}), False),
        (run(None, {"p": "a"}), run(None, {"p": "a"}), False),
    ],
)
def test_run_is_a_repeat_only_with_the_same_day_totals_and_accounts(first, second, is_repeat):
    assert dated.without_repeats([first, second]) == (first, second)[is_repeat:]


@pytest.mark.parametrize(("dates", "sums"), [(1, [1, 2, 4]), (2, [3, 6]), (3, [7]), (4, [7])])
def test_totals_are_added_only_within_one_month_of_one_baseline_file(dates, sums):
    runs = [run(MAY + day, {}, rank=(day, 1)) for day in (0, 1, 30, 31)]
    runs += [run(MAY + 32, {}, rank=(31, 2)), run(MAY + 33, {}), run(MAY + 34, {})]
    runs += [run(MAY + day, {}, is_learned=False, rank=(40, 3)) for day in (35, 36)]
    earlier = [(it, str(2**index)) for index, it in enumerate(runs)]
    assert dated.comparable_totals(earlier, dates) == [*sums, 8, 16, 32, 64, 128, 256]


@pytest.mark.parametrize(("limit", "names"), [(6, ["acme", "bolt"]), (7, [])])
def test_names_that_share_an_account_are_added_up(limit, names):
    acme, bolt, cole = Payee("Acme", "11"), Payee("Bolt", "11"), Payee("Cole", "22")
    payees = by_payee([pay(1, acme), pay(2, bolt), pay(4, bolt, "USD"), pay(99, cole)])
    assert shared_sums(payees, Decimal(limit)) == {name: {"EUR": 3, "USD": 4} for name in names}


@pytest.mark.parametrize(
    ("day", "after_day", "verified", "other", "total"),
    [
        (MAY, MAY - 1, "", (0, run(MAY, {"r": "a"})), 3),
        (MAY, MAY, "", (0, run(MAY, {"r": "a"})), 0),
        (None, 0, "", (0, run(MAY, {"r": "a"})), 0),
        (MAY, 0, "p", (0, run(MAY, {"r": "a"})), 2),
        (MAY, 0, "", (0, run(MAY, {"q": "a"})), 1),
        (MAY, 0, "", (1, run(MAY, {"q": "a"})), 3),
        (MAY, 0, "", (0, run(MAY, {"q": "a"}, {"q": "8"}, unverified=frozenset("q"))), 11),
    ],
)
def test_only_recent_money_to_unverified_payees_counts(day, after_day, verified, other, total):
    totals = {"p": "1", "q": "2", "r": "4"}
    first = run(day, dict.fromkeys("pqrs", "a"), totals, unverified=frozenset("pqs"))
    assert unverified_money([(0, first), other], after_day, {*verified}) == total
