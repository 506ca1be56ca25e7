# SPDX-License-Identifier: Apache-2.0
"""Tests for splitting a baseline file into runs by its dates."""

import random
from dataclasses import replace
from datetime import date, timedelta
from itertools import groupby

import pytest

from tests.builders import NOW
from tests.flows.approving.baselines import (
    load_baseline,
    open_csv,
    payee_list_csv,
    read_baseline,
)
from tests.flows.approving.operation import Request
from tests.flows.approving.profile_steps import PROFILE_KEY, approve_request
from tests.payloads.payments.accounts import numbered_iban

pytestmark = pytest.mark.long

TODAY = NOW.date()
MONTHS = [date(TODAY.year - 1, month, 1) for month in range(1, 13)]
YEAR = [(day, "Acme", 1, 4200 + 37 * day.month, "") for day in MONTHS]


def table(rows, form="%Y-%m-%d"):
    lines = (
        f"{day.strftime(form) if day else ''};{name};{numbered_iban(account)};"
        f"{amount}.00;{text}\n"
        for day, name, account, amount, text in rows
    )
    return "Execution date;Name;IBAN;Amount;Reference\n" + "".join(lines)


def warnings(approver, *payments):
    """Review payments, each with its number of days from today."""
    text = table((TODAY + timedelta(days), *rest) for days, *rest in payments)
    return " ".join(map(str, open_csv(approver, text).attached_sheet.compared.doubts))


@pytest.mark.parametrize("form", ["%Y-%m-%d", "%d/%m/%Y", "%m/%d/%Y", "%d.%m.%Y 08:%m"])
def test_year_in_one_file_does_not_hide_a_high_amount(approver, form):
    assert "12 runs" in str(load_baseline(approver, table(YEAR[::-1], form)).file.summary)
    assert warnings(approver, (1, "Acme", 1, 4300, "")) == ""
    assert "The usual amount is 4," in warnings(approver, (1, "Acme", 1, 84000, ""))
    assert load_baseline(approver, table(YEAR[::-1], form)).is_loaded


def test_shuffled_daily_statement_gives_the_same_findings_as_its_months(approver):
    rows = [
        (day + timedelta(n), f"Payee{chr(97 + n) * 4}", n + 1, 1000 + n, f"contract 77{n}01")
        for day in MONTHS
        for n in range(26)
    ]
    rows.append((MONTHS[2], "Payeebbbb", 99, 1001, ""))
    honest = [(1, *row[1:]) for row in rows[:26]]
    forged = [(1, "Payeeaaaa", 1, 2000, ""), (1, "Payeebbbb", 99, 1001, ""), *honest[2:]]
    for _month, month in groupby(sorted(rows), lambda row: row[0].month):
        load_baseline(approver, table(month))
    expected = warnings(approver, *forged)
    assert "Payeeaaaa" in expected
    assert "Payeebbbb" in expected
    approver.flow.profiles.clear(PROFILE_KEY)
    random.Random(1).shuffle(rows)
    load_baseline(approver, table(rows))
    assert warnings(approver, *forged) == expected
    assert warnings(approver, *honest) == ""


def test_overlapping_statements_count_each_run_and_reference_once(approver):
    rows = [(*row[:3], 1000, f"K77{row[0].month:02}41") for row in YEAR]
    load_baseline(approver, table(rows[-2:]))
    load_baseline(approver, table(rows[-2:][::-1]))
    assert warnings(approver, (1, "Acme", 1, 2000, "")) == ""  # Two totals are not steady.
    assert "already in your history" in warnings(approver, (1, *rows[-1][1:]))


def test_latest_account_counts_if_files_interleave(approver):
    load_baseline(approver, table([YEAR[0], (MONTHS[11], "Acme", 2, 4400, "")]))
    load_baseline(approver, table(YEAR[4:6]))
    assert warnings(approver, (1, "Acme", 2, 4400, "")) == ""
    assert "has changed" in warnings(approver, (1, "Acme", 1, 4400, ""))


def test_payee_list_overrules_only_the_runs_before_it(approver):
    load_baseline(approver, payee_list_csv(Acme=7, Bolt=8))
    load_baseline(approver, table([YEAR[0], (TODAY + timedelta(1), "Bolt", 2, 90, "")]))
    assert "has changed" in warnings(approver, (40, "Acme", 1, 4400, ""))
    assert warnings(approver, (40, "Bolt", 2, 90, "")) == ""


def test_two_accounts_that_are_paid_in_one_month_are_both_known(approver):
    load_baseline(
        approver,
        table([*YEAR, *((day.replace(day=20), "Acme", 2, 4000, "") for day in MONTHS)]),
    )
    assert warnings(approver, (1, "Acme", 1, 4400, "")) == ""


def test_file_with_several_dates_is_compared_with_as_many_runs(approver):
    weeks = (0, 7, 14)
    load_baseline(
        approver,
        table((day + timedelta(n), "Acme", 1, 1000, "") for day in MONTHS for n in weeks),
    )
    assert warnings(approver, *((n, "Acme", 1, 1000, "") for n in weeks)) == ""
    assert "usual total is 2," in warnings(
        approver, *((n, "Acme", 1, 1500, "") for n in (1, 2))
    )


def test_approved_file_with_several_dates_is_one_run(approver):
    rows = [(TODAY + timedelta(n), "Acme", 1, 1000, "") for n in (1, 8)]
    approve_request(approver, Request(table(rows).encode(), "first.csv"))
    compared = open_csv(
        approver, table([(TODAY + timedelta(40), *rows[0][1:])])
    ).attached_sheet.compared
    assert compared.last_amounts[1].before == 2000


def test_statement_that_was_stored_as_one_run_is_split_if_it_is_loaded_again(approver):
    (file,) = read_baseline(approver, table(YEAR))
    comparable_facts = file.preview.comparable_facts
    undated = replace(
        comparable_facts,
        payments=tuple(replace(it, due="") for it in comparable_facts.payments),
    )
    old = replace(file, preview=replace(file.preview, comparable_facts=undated))
    approver.flow.profiles.learn(PROFILE_KEY, [old], NOW)
    assert warnings(approver, (1, "Acme", 1, 84000, "")) == ""
    assert not load_baseline(approver, table(YEAR)).is_loaded
    assert "usual amount" in warnings(approver, (1, "Acme", 1, 84000, ""))


@pytest.mark.parametrize("heading", ["Booking date", "Buchungstag", "Date"])
def test_booking_dates_are_used_or_reported(approver, heading):
    def statement(*days):
        rows = "".join(f"{day};Acme;{numbered_iban(1)};-4200.00\n" for day in days)
        return load_baseline(approver, f"{heading};Name;IBAN;Amount\n{rows}").file

    assert "3 runs" in str(statement("Pending", "2025-02-03", "2025-01-03").summary)
    assert "45691 cannot be read" in " ".join(map(str, statement("45691", "45660").notes))
