# SPDX-License-Identifier: Apache-2.0
"""Tests for parsing amounts in different notations and summing them exactly."""

from decimal import Decimal

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from approver_gui.payloads.payments import amounts
from approver_gui.payloads.payments.amounts import Number, Problem
from tests.cases import cases


@cases(
    ("cells", "expected"),
    {
        "German": (["1.204,50", "1.000"], "2,204.50"),
        "English": (["1,204.50", "1,000"], "2,204.50"),
        "Swiss": (["1'234.50", "1\u2019000", "Fr. 12.-"], "2,246.50"),
        "French": (["1 204,50", "1\u202f000,00 \u20ac", "\u22124,50"], "2,200.00"),
        "Indian": (["1,23,456.00"], "123,456.00"),
        "accounting": (["$1,000.00", "($200.00)", "-$5.00", "$-5.00", "10.00-"], "780.00"),
        "codes": (["EUR 1.50", "2.50EUR"], "4.00"),
        "three places": (["1.204", "0.125"], "1.329"),
        "ambiguous": (["1.204"], None),
        "mixed separators": (["1.204,50", "1,204.50"], None),
        "mixed currencies": (["$1.50", "\u20ac1.50"], None),
        "whole numbers": (["7", "12"], None),
        "empty cell": (["1.5", ""], None),
        "digits of another script": (["\u0661.5"], None),
        "exponent": (["1e999999"], None),
        "two numbers": (["12 50.00"], None),
        "multiplier": (["1.5k"], None),
        "two signs": (["--1.50"], None),
    },
)
def test_column_is_summed_only_if_notation_is_unambiguous(cells, expected):
    values = amounts.column(cells)
    assert (amounts.shown(amounts.total(values)) if values else None) == expected


def test_three_decimal_places_are_ambiguous_unless_the_currency_uses_three():
    cells = ["12.50", "900.000"]
    assert amounts.read_column(cells).problems == {1: Problem.AMBIGUOUS}
    assert amounts.read_column(cells, ["KWD", "KWD"]).values[1] == 900


@settings(max_examples=20)
@given(st.lists(st.integers(-(10**38), 10**38), max_size=20))
def test_total_is_never_rounded(cents):
    total = amounts.total(amounts.scaled(Decimal(value), 2) for value in cents)
    assert int(amounts.shown(total).replace(",", "").replace(".", "")) == sum(cents)


@pytest.mark.parametrize(
    ("value", "least_places", "expected"),
    [
        ("1234", 2, "1,234.00"),
        ("1234", 0, "1,234"),
        ("1E+3", 2, "1,000.00"),
        ("-.5", 2, "-0.50"),
        ("1234.5000", 2, "1,234.5000"),
        ("1E-9", 0, "0.000000001"),
    ],
)
def test_shown_amount_keeps_all_its_decimal_places(value, least_places, expected):
    assert amounts.shown(Decimal(value), least_places) == expected


def test_longest_amounts_are_added_and_scaled_exactly():
    longest = amounts.amount(f"{'1' * 40}.{'1' * 20}")
    assert amounts.total([longest, longest]) == Decimal(f"{'2' * 40}.{'2' * 20}")
    assert amounts.scaled(longest, 2) == Decimal(f"{'1' * 38}.{'1' * 22}")


@pytest.mark.parametrize("text", ["", ".", "1,50", "1e3", "1" * 41, "\u0661", "NaN"])
def test_text_that_is_not_an_xml_decimal_has_no_amount(text):
    assert amounts.amount(text) is None


def test_amount_is_shown_with_two_places_by_default():
    assert amounts.shown(Decimal(5)) == "5.00"


@pytest.mark.parametrize(
    ("cell", "with_point", "with_comma", "currency"),
    [
        ("12.50", "12.50", None, ""),
        ("-12,50", None, "-12.50", ""),
        (" 7 ", "7", "7", ""),
        ("1.204", "1.204", "1204", ""),
        ("1,204", "1204", "1.204", ""),
        ("0.204", "0.204", None, ""),
        ("1,204,000", "1204000", None, ""),
        ("1.204.000,5", None, "1204000.5", ""),
        ("12,34,567", "1234567", None, ""),
        *((f"1{gap}204", "1204", "1204", "") for gap in " '\u00a0\u202f\u2009\u2019\u02bc"),
        *((f"{minus}5", "-5", "-5", "") for minus in "-\u2212\u2013\u2014"),
        ("+5", "5", "5", ""),
        ("5-", "-5", "-5", ""),
        ("(5)", "-5", "-5", ""),
        ("12,-", None, "12.00", ""),
        ("12.--", "12.00", None, ""),
        (".5", "0.5", None, ""),
        (",5", None, "0.5", ""),
        ("$.50", "0.50", None, "$"),
        ("EUR .50", "0.50", None, "EUR"),
        ("Fr.50", "50", "50", "CHF"),
        ("- Fr.50", "-50", "-50", "CHF"),
        ("Fr. .50", "0.50", None, "CHF"),
        ("5 MXN", "5", "5", "MXN"),
        ("\u22125 MXN", "-5", "-5", "MXN"),
        ("$5 USD", "5", "5", "USD"),
        ("USD 5 $", "5", "5", "USD"),
        (f"5{'EUR':>99}", "5", "5", "EUR"),
        (Number("1.204"), "1.204", "1.204", ""),
        (Number("-25e-1"), "-2.5", "-2.5", ""),
    ],
    ids=ascii,
)
def test_cell_has_a_value_for_each_separator_that_fits(cell, with_point, with_comma, currency):
    written = amounts.parse(cell)
    assert [None if it is None else str(it) for it in written] == [
        with_point,
        with_comma,
        currency,
    ]


@pytest.mark.parametrize(
    "cell",
    [
        *("", "EUR", "5()", "()5", ")5(", "(5", "(-5)", "-5-", "1,2,3", "1,204'000"),
        *("EUR 5 USD", "$5 EUR", "5 apples", "EUR 5 net", f"5{'EUR':>100}", Number("1e30")),
    ],
)
def test_other_text_is_not_an_amount(cell):
    assert amounts.parse(cell) is None


@pytest.mark.parametrize(
    ("text", "currency"),
    [
        *((code, code) for code in ("AED", "BSD", "ERN", "IQD", "MAD", "PAB", "SRD", "VUV")),
        *((" eur ", "EUR"), ("usdt", "USDT"), ("\u20ac", "EUR"), ("Euro", "EUR"), ("$", "$")),
        *(("Mx$", "MXN"), ("Kr.", "kr"), ("z\u0142", "PLN"), ("\uffe5", "\u00a5")),
        *(("\u20b9", "INR"), ("\u0e3f", "THB"), ("\u20ab", "VND"), ("XYZ", ""), ("", "")),
    ],
    ids=ascii,
)
def test_code_or_symbol_names_its_currency(text, currency):
    assert amounts.currency_of(text) == currency


@pytest.mark.parametrize(
    ("label", "currency"),
    [
        *(("Amount (EUR)", "EUR"), ("amountUsd", "USD"), ("amount_chf", "CHF")),
        *(("Net US$", "USD"), ("Net \u00a3", "GBP"), ("EUR (\u20ac)", "EUR")),
        *(("EUR or USD", ""), ("Amount", ""), (f"{'EUR':>100}", "EUR"), (f"{'EUR':>101}", "")),
        *((f"{word} amount", "") for word in ("All", "Bob", "Cup", "Gel", "Mad")),
        *((f"{word} amount EUR", "EUR") for word in ("Pen", "PHP", "Top", "Try")),
    ],
    ids=ascii,
)
def test_label_has_a_currency_if_it_names_exactly_one(label, currency):
    assert amounts.currency_in(label) == currency


@pytest.mark.parametrize(
    ("first", "second", "common"),
    [
        *(("", "", ""), ("EUR", "", "EUR"), ("EUR", "EUR", "EUR"), ("EUR", "USD", None)),
        *(("$", code, code) for code in ("AUD", "MXN", "USDC")),
        *(("kr", code, code) for code in ("SEK", "ISK")),
        *(("\u00a5", code, code) for code in ("JPY", "CNY")),
        *(("$", "EUR", None), ("kr", "$", None)),
    ],
    ids=ascii,
)
def test_shared_symbol_yields_to_a_code_that_uses_it(first, second, common):
    assert amounts.common_currency(first, second) == common
    assert amounts.common_currency(second, first) == common


@pytest.mark.parametrize(
    ("currency", "places"),
    [
        *(("EUR", 2), ("$", 2), ("BIF", 0), ("JPY", 0), ("XOF", 0), ("BHD", 3), ("TND", 3)),
        *((other, None) for other in ("BTC", "ETH", "USDC", "USDT", "", "XYZ")),
    ],
)
def test_only_bank_money_has_a_minor_unit(currency, places):
    assert amounts.has_minor_unit(currency) == (places is not None)
    assert places is None or amounts.minor_places(currency) == places


AMBIGUOUS, NOT_A_NUMBER = Problem.AMBIGUOUS, Problem.NOT_A_NUMBER
OTHER_SEPARATOR = Problem.OTHER_SEPARATOR


@cases(
    ("cells", "currency", "expected"),
    {
        "not numbers": (["", "1.50", "n/a"], "", [NOT_A_NUMBER, "1.50", NOT_A_NUMBER]),
        "most use a comma": (["1,50", "2.50", "3,50"], "", ["1.50", OTHER_SEPARATOR, "3.50"]),
        "tie": (["1,50", "2.50"], "", [OTHER_SEPARATOR, "2.50"]),
        "whole numbers": (["7", "0"], "", ["7", "0"]),
        "point shown": (["1,204", "2.50"], "", ["1204", "2.50"]),
        "comma shown": (["1.204", "2,50"], "", ["1204", "2.50"]),
        "nothing shown": (["1,204", "7", "1.204"], "", [AMBIGUOUS, "7", AMBIGUOUS]),
        "others have two places": (["1,204", "2,50"], "EUR", [AMBIGUOUS, "2.50"]),
        "others have three places": (["1,204", "0,125"], "", ["1.204", "0.125"]),
        "others have four places": (
            ["1.204", "2.5000", "3.100"],
            "",
            ["1.204", "2.5000", "3.100"],
        ),
        "euros with a point": (["1.204", "7"], "EUR", ["1204", "7"]),
        "euros with a comma": (["1,204"], "EUR", ["1204"]),
        "euros with both": (["1,204", "1.204"], "EUR", [AMBIGUOUS, AMBIGUOUS]),
        "currency in the cell": (["1.204 MXN"], "KWD", ["1204"]),
        "dinars with a point": (["1.204"], "KWD", ["1.204"]),
        "dinars with a comma": (["1,204"], "KWD", [AMBIGUOUS]),
        "dinars with comma shown": (["1,204", "2,50"], "KWD", ["1.204", "2.50"]),
        "bitcoin": (["1.204"], "BTC", [AMBIGUOUS]),
    },
)
def test_other_cells_or_the_currency_decide_the_separator(cells, currency, expected):
    column = amounts.read_column(cells, [currency] * len(cells) if currency else ())
    assert column.values == [Decimal(it) if isinstance(it, str) else None for it in expected]
    assert column.problems == {
        at: it for at, it in enumerate(expected) if isinstance(it, Problem)
    }


def test_column_reports_the_currency_of_each_cell():
    assert amounts.read_column(["$1", "2", "?"], ["EUR"] * 3).currencies == ["$", "", ""]


@pytest.mark.parametrize(
    ("cells", "index"),
    [
        (["n/a", "7", "1.250", "2.250"], 2),
        (["1,250"], 0),
        (["7", "n/a"], None),
        (["1.250", "2.50"], None),
        (["1.250", "2,50"], None),
    ],
)
def test_first_ambiguous_cell_is_found_unless_another_shows_the_separator(cells, index):
    assert amounts.first_ambiguous(cells) == index


@pytest.mark.parametrize(
    ("cell", "expected"),
    [("1.5", True), ("1,5", True), ("$15", True), ("15", False), ("a.b", False)],
)
def test_money_has_a_separator_or_a_currency(cell, expected):
    assert amounts.has_money_format(cell) is expected


def test_cells_without_a_currency_may_share_a_column_with_one_currency():
    assert amounts.column(["$1", "2"]) == (1, 2)
