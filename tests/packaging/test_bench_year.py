# SPDX-License-Identifier: Apache-2.0
"""Tests for the simulated year of payments and for the way that its results are counted."""

from collections import Counter
from dataclasses import replace

import pytest
from bench.company import FraudKind, RunKind, simulate_year
from bench.year import FraudResult, HonestResult, ReportedWarning, review_year


@pytest.fixture(scope="module")
def year():
    return simulate_year(1)


def test_year_depends_only_on_the_seed(year):
    assert simulate_year(1) == year
    assert simulate_year(2).runs != year.runs


def test_year_has_every_kind_of_run_and_fraud(year):
    kinds = Counter(run.kind for run in year.runs)

    assert kinds == {RunKind.PAYROLL: 12, RunKind.EXPENSES: 12, RunKind.SUPPLIERS: 52}
    assert {fraud.kind for fraud in year.frauds} == set(FraudKind)
    assert year.baseline[-1].day < year.runs[0].day


def test_fraud_differs_from_its_honest_run_only_in_the_numbered_row(year):
    for fraud in year.frauds:
        altered = [
            at for at, row in enumerate(fraud.run.rows, 1) if row not in fraud.honest.rows
        ]
        is_repeat = fraud.kind is FraudKind.PAYROLL_REPEATED

        assert altered == ([] if is_repeat else [fraud.number])
        assert (fraud.day - fraud.honest.day).days == is_repeat


def test_fraud_is_not_flagged_by_a_warning_about_another_row(year):
    fraud = year.frauds[0]

    assert FraudResult(fraud, [ReportedWarning("", [fraud.number])]).is_flagged
    assert not FraudResult(fraud, [ReportedWarning("", [fraud.number + 1])]).is_flagged


def test_row_with_two_warnings_is_verified_once(year):
    warnings = [ReportedWarning("", [1, 2]), ReportedWarning("", [2])]

    assert HonestResult(year.runs[0], warnings, has_change=False).rows_to_verify == 2


def test_commands_flag_a_doubled_salary_but_not_the_honest_payroll(year, tmp_path):
    payroll = year.baseline[[run.kind for run in year.baseline].index(RunKind.PAYROLL)]
    rows = tuple(row._replace(reference="Salary") for row in payroll.rows)
    honest = replace(payroll, day=year.runs[0].day, rows=rows)
    doubled = (rows[0]._replace(cents=rows[0].cents * 2), *rows[1:])
    fraud = replace(year.frauds[0], honest=honest, run=replace(honest, rows=doubled), number=1)
    short = replace(year, baseline=(payroll,), payee_list=tuple(sorted(payroll.payees)))

    planted, approved = review_year(
        tmp_path, replace(short, runs=(honest,), frauds=(fraud,)), has_profile=True
    )

    assert planted.is_flagged
    assert (approved.warnings, approved.has_change) == ([], False)
