# SPDX-License-Identifier: Apache-2.0
"""Tests for parsing amounts in different notations and summing them exactly."""

from decimal import Decimal

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from approver_gui.payloads.payments import amounts
from approver_gui.payloads.payments.amounts import Problem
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


@settings(max_examples=20, derandomize=True)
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
