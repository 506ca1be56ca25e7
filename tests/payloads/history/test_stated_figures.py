# SPDX-License-Identifier: Apache-2.0
"""Tests for comparing the figures in the requester's reason with the file."""

from decimal import Decimal

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from approver_gui.payloads.history.stated_figures import contradictions
from approver_gui.payloads.preview import Payee, Payment

PAYMENTS = [
    Payment(number, Payee(f"Firm {number}", f"DE{number}"), Decimal(amount), "EUR")
    for number, amount in enumerate(("12000.00", "5900.00", "941.50"), 1)
]


def warns(reason):
    return any(is_warning for _message, is_warning in contradictions(reason, PAYMENTS))


@pytest.mark.parametrize(
    "reason",
    [
        *(
            "Suppliers, 1,204.50 EUR",
            "EUR 120",
            "\u20ac1.884,15",
            "about 2k EUR",
            "total 1,884.15",
        ),
        *("Total: 941.50 EUR", "18,841.50 USD", "10,000 EUR", "March salaries 9 000 EUR"),
        *("2 payments", "One payment to Acme", "Suppliers: 12 transfers", "Pay 2 invoices"),
        *("3 payments, 500.00 EUR in all", "Invoice 4711, 120.00 EUR", "2 Zahlungen"),
    ],
)
def test_amount_or_count_in_the_reason_causes_a_warning_if_the_payload_differs(reason):
    assert warns(reason)


@pytest.mark.parametrize(
    "reason",
    [
        *("18,841.50 EUR", "EUR 18.841,50", "18'841.50 \u20ac", "18 841,50 Euro", "18842 EUR"),
        *("19,000 EUR", "18.8k EUR", "about 20,000 EUR", "20k EUR", "0.02 million EUR"),
        *("March 2026 payments", "2026 salaries", "Week 12 payments", "Q1 payments"),
        *("Invoice 4711 EUR account", "Salaries EUR 2026", "due 25.12.2026 EUR", "Run 7 of 12"),
        *("Invoice 2026-118", "3 payments", "2 transfers and 1 payment", "Pay 7 invoices"),
        *("including a bonus of 500 EUR", "up to 50,000 EUR", "Rise of 200 EUR each"),
        *("12,000 EUR and 6,841.50 EUR", "Firm 2 now gets 5,900 EUR", "approx. 21,000 USD"),
        *("18,841.50 EUR (last month 17,000 EUR)", "Invoice 4711 EUR 18,841.50", "total 3"),
        *("Salaries 12/2026 18,841.50 EUR", "Batch 7 18841.50 EUR", "Run 12 EUR payments"),
    ],
)
def test_number_in_the_reason_causes_no_warning_if_it_matches_or_is_unrelated(reason):
    assert not warns(reason)


@pytest.mark.long
@settings(max_examples=200)
@given(st.lists(st.sampled_from([*"0019.,' -$k", "EUR", " total ", " payments", "000"])))
def test_figure_check_never_fails_on_arbitrary_reason(parts):
    warns("".join(parts))
