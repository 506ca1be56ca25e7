# SPDX-License-Identifier: Apache-2.0
"""Tests for the normal forms of names, accounts and currencies, and for stored runs."""

from dataclasses import astuple, replace
from datetime import date
from decimal import Decimal

import pytest

from approver_gui.payloads.history import payment_runs
from approver_gui.payloads.history.payment_runs import PaymentRun, RunDetails, name_words
from approver_gui.payloads.preview import ComparableFacts, Payee, Payment
from tests.payloads.history.payment_cases import ACME, BOLT, DAY, SALT, hashed, pay

RUN = PaymentRun(DAY, False, {"p": "a", "q": "b"}, {"p": "w", "q": "x"}, {"T:EUR": {"p": "5"}})


def test_payees_without_amounts_count_as_payments():
    listed = ComparableFacts("csv", payees=(ACME, BOLT))
    assert payment_runs.payments_of(listed) == [Payment(1, ACME, None), Payment(2, BOLT, None)]
    assert payment_runs.payments_of(replace(listed, payments=(pay(),))) == (pay(),)


@pytest.mark.parametrize(
    ("payee", "account"),
    [
        (Payee("Acme", "at01"), "AT01"),
        (Payee("Acme", "at 01-2_3.4"), "AT01234"),
        (Payee("Acme", "12 34", "20-00-0a"), "1234 20000A"),
        (Payee("Acme  TOOLS", " - "), "none acme tools"),
    ],
)
def test_account_ignores_case_and_punctuation(payee, account):
    assert payment_runs.account_of(payee) == account


@pytest.mark.parametrize(
    ("currency", "code"),
    [
        ("\u20ac", "EUR"),
        ("\u00a3", "GBP"),
        ("$", "$"),
        ("US$", "USD"),
        ("chf", "CHF"),
        ("Euro", ""),
        ("kr", ""),
        ("", ""),
    ],
)
def test_series_has_the_direction_and_the_currency_code(currency, code):
    assert payment_runs.series_of(pay(currency=currency)) == f"T:{code}"
    assert payment_runs.series_of(pay(currency=currency, is_debit=True)) == f"D:{code}"


@pytest.mark.parametrize(
    ("first", "second", "may_be_same"),
    [
        ("T:EUR", "T:EUR", True),
        ("T:EUR", "T:", True),
        ("T:$", "T:CAD", True),
        ("T:$", "T:MXN", True),
        ("T:$", "T:EUR", False),
        ("T:USD", "T:CAD", False),
        ("T:SEK", "T:NOK", False),
        ("T:EUR", "D:EUR", False),
    ],
)
def test_series_match_if_the_currency_is_unstated_or_any_dollar(first, second, may_be_same):
    assert payment_runs.may_be_same_series(first, second) is may_be_same
    assert payment_runs.may_be_same_series(second, first) is may_be_same


def test_legal_forms_and_conjunctions_are_not_words_of_a_name():
    german = "AG eG e.K. e.V. GbR GmbH KG KGaA mbH OHG SE UG und"
    english = "and Co. Company Corp. Corporation Inc. Limited LLC LLP Ltd plc Pty"
    other = "AB AS B.V. N.V. Oy S.A. S.A.R.L. SAS S.L. S.p.A. S.r.l."
    assert name_words(f"Acme {german} {english} {other}") == {"acme"}


@pytest.mark.parametrize(
    ("name", "words"),
    [
        ("GRUBER-Roth, Anna", "anna gruber roth"),
        ("Company Ltd.", "company ltd"),
        ("Baer Goetz Mueller", "bar gotz muller"),
        ("B\u00e4r G\u00f6tz M\u00fcller", "bar gotz muller"),
        ("\u00c6r\u00f8 C\u0153ur \u0141ata \u0110uro", "aro cour lata duro"),
        ("", ""),
    ],
)
def test_name_words_ignore_case_punctuation_and_accents(name, words):
    assert name_words(name) == set(words.split())


def test_cut_forms_have_the_widths_of_nacha_bacs_swift_and_sepa():
    widths = [15, 16, 18, 22, 35, 70]
    assert payment_runs.cut_forms("X" * 71) == ["x" * width for width in widths]
    assert payment_runs.cut_forms("X" * 16) == ["x" * 15]


@pytest.mark.parametrize(
    ("dates", "days"),
    [
        ([""], []),
        (["2026-03-09", "", "2026-03-02"], [date(2026, 3, 2)]),
        (["03/04/2026"], [date(2026, 3, 4), date(2026, 4, 3)]),
    ],
)
def test_due_day_is_the_earliest_date_unless_it_is_ambiguous(dates, days):
    payments, ordinals = [pay(due=due) for due in dates], [day.toordinal() for day in days]
    assert payment_runs.possible_days(payments) == set(ordinals)
    assert payment_runs.due_day(payments) == (ordinals[0] if len(days) == 1 else None)


def test_by_payee_adds_up_payments_and_credit_notes_separately():
    payments = [
        pay(100),
        pay("0.5", Payee("Tools, Acme", "at 01")),
        pay(-30),
        pay(-4, Payee(ACME.name, "AT02")),
        pay(7, currency="USD"),
        pay(0, currency="CHF"),
        pay(None, Payee("", "x 9")),
    ]
    acme, nameless = payment_runs.by_payee(payments)
    assert (acme.identity, acme.words) == ("acme tools", {"acme", "tools"})
    assert acme.payments == payments[:6]
    assert acme.accounts == {"AT01": [*payments[:3], *payments[4:6]], "AT02": [payments[3]]}
    assert (acme.totals, acme.credits) == ({"T:EUR": 100.5, "T:USD": 7}, {"T:EUR": 34})
    assert (nameless.identity, nameless.totals, nameless.credits) == ("\0X9", {}, {})


def test_run_stores_hashes_totals_and_at_most_half_of_each_account():
    payments = [
        pay("1E+3", Payee("Northern Timber A", "de 1234 567890")),
        pay("2.50", Payee("Northern Timber A", "12345", "99"), "USD"),
        pay(7, Payee("Northern Timber B", "1"), reference="L\u00f6hne, M\u00c4RZ"),
    ]
    details = RunDetails(DAY, True, frozenset(["b northern timber"]), Decimal("1E+1"))
    first, second = hashed("a northern timber"), hashed("b northern timber")
    forms = {"DE1234567890": "DE1234567890", "99/12345": "12345 99", "1": "1"}
    assert PaymentRun.of(payments, SALT, details) == PaymentRun(
        DAY,
        True,
        {first: f"{hashed('DE1234567890')} {hashed('12345 99')}", second: hashed("1")},
        {
            key: " ".join(sorted(map(hashed, ["northern", "timber", letter])))
            for key, letter in [(first, "a"), (second, "b")]
        },
        {"T:EUR": {first: "1000", second: "7"}, "T:USD": {first: "2.50"}},
        frozenset([second]),
        "10",
        # The cuts at 15 and 16 characters differ only in a space.
        {hashed("northern timber"): f"{first} {first} {second} {second}"},
        {hashed("DE1234567890"): "7890", hashed("12345 99"): "45", hashed("1"): ""},
        forms={"number": {hashed(form): hashed(text) for form, text in forms.items()}},
        references={first: "", second: hashed("lohne marz")},
    )


def test_run_is_undated_approved_and_verified_by_default():
    run = PaymentRun.of([], SALT, RunDetails())
    assert astuple(run)[:10] == (None, False, {}, {}, {}, frozenset(), "0", {}, {}, None)
    assert astuple(RUN)[5:10] == (frozenset(), "0", None, None, None)
    assert (run.forms, RUN.forms) == ({}, None)


def test_repr_of_a_run_has_no_payees_or_amounts():
    private = {"private": "private"}
    run = PaymentRun(DAY, False, private, private, private, cut_names=private, endings=private)
    assert "private" not in repr(run)


def test_rank_is_not_part_of_a_runs_value():
    assert replace(RUN, rank=(1.0,)) == RUN


def test_only_a_learned_run_without_amounts_is_a_payee_list():
    assert replace(RUN, is_learned=True, totals={}).is_payee_list
    assert not replace(RUN, is_learned=True).is_payee_list
    assert not replace(RUN, totals={}).is_payee_list


@pytest.mark.parametrize(
    ("series", "totals"),
    [("T:EUR", {"p": "2"}), ("T:USD", {"p": "1"}), ("D:", {"p": "3"}), ("D:EUR", {})],
)
def test_totals_in_prefers_the_exact_series(series, totals):
    run = replace(RUN, totals={"T:": {"p": "1"}, "T:EUR": {"p": "2"}, "D:USD": {"p": "3"}})
    assert run.totals_in(series) == totals


@pytest.mark.parametrize(
    ("changes", "is_valid"),
    [
        ({"day": None}, True),
        ({"day": 0}, False),
        ({"day": 1}, True),
        ({"day": 3_652_059}, True),  # 9999-12-31
        ({"day": 3_652_060}, False),
        ({"words": {"p": "w"}}, False),
        ({"totals": {}}, True),
        ({"totals": {"D:$": {"p": "0.01", "q": "10"}, "T:": {}}}, True),
        ({"totals": {"X:EUR": {"p": "5"}}}, False),
        ({"totals": {"T:EUR": {"unknown": "5"}}}, False),
        *(({"totals": {"T:EUR": {"p": it}}}, False) for it in ("0.0", "-5", "5 5", "NaN", "")),
        ({"first_total": "2.5"}, True),
        ({"first_total": "-1"}, False),
    ],
)
def test_run_is_valid_only_with_a_real_day_known_payees_and_positive_totals(changes, is_valid):
    assert replace(RUN, **changes).is_valid() is is_valid
