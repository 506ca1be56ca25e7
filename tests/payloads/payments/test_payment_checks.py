# SPDX-License-Identifier: Apache-2.0
"""Tests for the sums, summaries and checks that all payment formats share."""

from dataclasses import replace
from decimal import Decimal

import pytest

from approver_gui.payloads.payments import payment_checks
from approver_gui.payloads.preview import CheckOutcome, Payee, Payment
from approver_gui.text import Sentence
from tests.cases import cases

A, B = "DE02120300000000202051", "NL91ABNA0417164300"
MISTYPED = "DE03120300000000202051"
ANNA = Payment(1, Payee("Anna Berg", A), Decimal(1200), "EUR", "Invoice 7", due="2027-01-04")


def payments_of(*texts):
    """Return a payment for each text such as "5 EUR", "? EUR" or "5 EUR debit"."""
    return [
        Payment(
            1, ANNA.payee, None if it == "?" else Decimal(it), currency, is_debit=bool(rest)
        )
        for it, currency, *rest in (text.split(" ") for text in texts)
    ]


def test_add_up_skips_empty_cells_and_keeps_currencies_apart():
    values = [Decimal("0.1"), None, Decimal(5), Decimal("0.2"), None]
    sums = payment_checks.add_up(values, ["EUR", "EUR", "", "EUR", "CHF"])
    assert sums == {"EUR": Decimal("0.3"), "": 5}
    assert payment_checks.format_sums(sums) == "0.30 EUR + 5.00"


def test_add_up_refuses_a_value_without_a_currency_cell():
    with pytest.raises(ValueError, match="shorter"):
        payment_checks.add_up([Decimal(1), Decimal(2)], ["EUR"])


@cases(
    ("texts", "summary"),
    {
        "one": (["1200 EUR"], "one payment, 1,200.00 EUR"),
        "two": (["1 EUR", "2 EUR"], "2 payments, 3.00 EUR in total"),
        "currencies": (["1 EUR", "2 CHF", "4 EUR"], "3 payments, 5.00 EUR + 2.00 CHF in total"),
        "one debit": (["1 EUR debit"], "one direct debit, 1.00 EUR"),
        "debits": (["1 EUR debit", "2 EUR debit"], "2 direct debits, 3.00 EUR in total"),
        "both directions": (["1 EUR debit", "2 EUR"], "2 payments, 3.00 EUR in total"),
        "unknown": (["1 EUR", "? EUR"], "2 payments of unknown amounts"),
    },
)
def test_summary_gives_count_direction_and_totals(texts, summary):
    assert str(payment_checks.summarise(payments_of(*texts))) == summary


def test_summary_does_not_truncate_the_totals_of_many_currencies():
    totals = [f"1.00 C{number}" for number in range(30)]
    summary = payment_checks.summarise(payments_of(*totals))
    assert str(summary) == f"30 payments, {' + '.join(totals)} in total"


@cases(
    ("texts", "gross"),
    {
        "both signs": (["5 EUR", "-3 EUR", "2 CHF", "0 USD"], "5.00 EUR + 2.00 CHF"),
        "less than one": (["0.5 EUR", "-0.5 EUR"], "0.50 EUR"),
        "none negative": (["5 EUR", "0 EUR"], ""),
        "none positive": (["-5 EUR", "0 EUR"], ""),
        "one unknown": (["5 EUR", "-3 EUR", "? EUR"], ""),
        "no payments": ([], ""),
    },
)
def test_gross_sum_is_added_if_negative_amounts_reduce_the_total(texts, gross):
    summary = payment_checks.with_gross_sum(Sentence("Sum"), payments_of(*texts))
    assert str(summary) == (f"Sum ({gross} without the negative amounts)" if gross else "Sum")


@cases(
    ("first", "second", "name"),
    {
        "identical": ({}, {}, "Anna Berg"),
        "grouped account": ({}, {"payee": Payee("Anna Berg", f"de02 {A[4:]}")}, "Anna Berg"),
        "name in capitals": ({}, {"payee": Payee("ANNA BERG", A)}, "ANNA BERG"),
        "respaced reference": ({}, {"reference": " INVOICE  7"}, "Anna Berg"),
        "no name": ({"payee": Payee("", A)}, {"payee": Payee("", A)}, A),
    },
)
def test_duplicate_marks_both_payments(first, second, name):
    other = replace(ANNA, number=2, amount=Decimal(1))
    payments = [replace(ANNA, **first), other, replace(ANNA, number=3, **second)]
    (check,) = payment_checks.check_duplicates(payments)
    assert (check.name, check.outcome) == ("duplicates", CheckOutcome.FAILED)
    assert str(check.message) == f"Payments 1 and 3 are the same: 1,200.00 EUR to {name}."
    marks = [(mark.number, str(mark.label)) for mark in check.message.marks]
    assert marks == [(1, "Duplicate"), (3, "Duplicate")]


@cases(
    ("first", "second"),
    {
        "name": ({}, {"payee": Payee("Bela", A)}),
        "account": ({}, {"payee": Payee("Anna Berg", B)}),
        "bank": ({}, {"payee": Payee("Anna Berg", A, "20-10-25")}),
        "amount": ({}, {"amount": Decimal(1201)}),
        "currency": ({}, {"currency": "CHF"}),
        "direction": ({}, {"is_debit": True}),
        "date": ({}, {"due": "2027-02-04"}),
        "reference": ({}, {"reference": "Invoice 8"}),
        "both zero": ({"amount": Decimal(0)}, {"amount": Decimal(0)}),
        "both unknown": ({"amount": None}, {"amount": None}),
    },
)
def test_payments_are_not_duplicates_if_they_differ_or_pay_nothing(first, second):
    payments = [replace(ANNA, **first), replace(ANNA, number=2, **second)]
    (check,) = payment_checks.check_duplicates(payments)
    assert (check.name, check.outcome) == ("duplicates", CheckOutcome.PASSED)
    assert str(check.message) == "No payment appears twice."


@cases(
    ("text", "expected"),
    {
        "plain": (f"Pay to {A}.", True),
        "grouped": ("NL91 ABNA 0417 1643 00", True),
        "grouped before a currency": ("BE68 5390 0754 7034 EUR", True),
        "plain before a currency": ("BE68539007547034 EUR", True),
        "wrong check digits": (MISTYPED, False),
        "no account": ("Pay 12.50", False),
        "last account tried": (f"{MISTYPED};" * 999 + A, True),
        "after too many others": (f"{MISTYPED};" * 1000 + A, False),
    },
)
def test_account_numbers_are_ibans_with_correct_check_digits(text, expected):
    assert payment_checks.has_account_numbers(text) is expected


def lines(template):
    return "\n".join(template.format(account) for account in (A, B))


NACHA_ENTRY = f"622021000021{'12345678':17}0000012000{'ANNA':55}"


@cases(
    "text",
    {
        "ISO 20022 transfer": "<CdtTrfTxInf>",
        "ISO 20022 debit": "<a:DrctDbtTxInf>",
        "MT103": ":20:1\n:32A:270104EUR1200,00",
        "NACHA": f"header\r\n{NACHA_ENTRY}\r\n",
        "JSON": f'{{"Amount": 5, "to": "{A}"',
        "XML": f"<Payments><To>{A}</To>",
        "XML with declaration": f'<?xml version="1.0"?><Payouts>{A}',
        "XML root at the limit": " " * 4094 + f"<Payments>{A}",
        "amount after": lines("Anna {} ; 12.50"),
        "amount before": lines("12.50 to {}"),
        "amount at the start": lines("5 {}"),
        "amount at the end": lines("{};5"),
        "amount after a comma": lines("{},5,"),
        "commas": lines("Anna,{},12.50,rent"),
        "amount far before": lines("5" + " " * 199 + "{}"),
        "amount far after": lines("{}" + " " * 199 + "5"),
    },
)
def test_unrecognised_payment_file_resembles_payments(text):
    assert payment_checks.resembles_payments(text)


@cases(
    "text",
    {
        "JSON without an account": '{"amount": 5',
        "invoice": f"Please pay 12.50 to {A}.",
        "same account twice": f"12.50 to {A}\n13.50 to {A}",
        "accounts only": lines("Anna;{};rent"),
        "numbers in other lines": lines("1\n2\nAnna {}\n3\n4"),
        "dates and references": lines("{};2027-01-04;R7"),
        "wrong check digits": f"5;{A}\n6;{MISTYPED}",
        "other XML": "\n <Letter>\n" + lines("{};5") + "\n<Payments>",
        "XML root too late": " " * 4095 + f"<Payments>{A}",
        "amount too far before": lines("5" + " " * 200 + "{}"),
        "amount too far after": lines("{}" + " " * 200 + "5"),
    },
)
def test_text_that_only_mentions_accounts_does_not_resemble_payments(text):
    assert not payment_checks.resembles_payments(text)
