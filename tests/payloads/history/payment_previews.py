# SPDX-License-Identifier: Apache-2.0
"""Builds the previews of salary files that a key's history compares."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

from approver_gui.payloads.preview import ComparableFacts, Payee, PayloadPreview, Payment
from approver_gui.text import say

FIRST_DAY = date(2026, 3, 1)
ANNA = Payee("Anna Gruber", "AT611904300234573201")


def a_salary(amount="2000", payee=ANNA, **changes):
    return replace(Payment(1, payee, Decimal(amount), "EUR", "Salary", "DE001"), **changes)


def preview_of(comparable_facts):
    return PayloadPreview(say("text"), None, (), comparable_facts=comparable_facts)


def payment_preview(*payments, kind="pain.001"):
    numbered = tuple(replace(payment, number=n) for n, payment in enumerate(payments, 1))
    payees = tuple(dict.fromkeys(payment.payee for payment in payments))
    return preview_of(ComparableFacts(kind, payees=payees, payments=numbered))
