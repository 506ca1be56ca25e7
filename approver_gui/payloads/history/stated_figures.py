# SPDX-License-Identifier: Apache-2.0
"""Compares the amounts and counts in a requester's reason with the payments in the file.

A number only counts as an amount next to a currency or after a word such as "total", and as a
count before a word such as "payments". Dates and invoice numbers are therefore ignored, and so
are figures that describe only a part ("including 500 EUR") or a limit ("up to 500 EUR").
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal

from approver_gui.payloads.history.payment_runs import currency_code, may_be_same_currency
from approver_gui.payloads.payments.payment_checks import format_sums, sums_by_currency
from approver_gui.payloads.preview import Payment
from approver_gui.text import Sentence, say

_CURRENCY = (
    r"(?:(?<![a-z])(?:euros?|eur|usd|gbp|chf|pln|sek|nok|dkk|czk|huf|jpy|cny|cad|aud|nzd|inr"
    r"|sgd|hkd|zar|brl|mxn|dollars?|francs?|franken)(?![a-z])|[$\u20ac\u00a3])"
)
_CURRENCY_WORDS = {"euro": "EUR", "doll": "$", "fran": "CHF"}
_AMOUNT = re.compile(
    rf"(?:(?P<before>{_CURRENCY}) ?)?(?<![0-9.,/#'-])(?:(?<![a-z])|(?<=eur|usd|gbp|chf))"
    r"(?P<number>(?:[0-9]{1,3}(?:[.,'\u2019 ][0-9]{3}){1,5}|[0-9]{1,15})(?:[.,][0-9]{1,2})?)"
    r"(?![0-9]|[.,/:-][0-9]| ?%)(?:[.,]-)?"
    r"(?: ?(?P<scale>k|tsd|thousand|tausend|m|mio|mn|million(?:en|s)?)\b\.?)?"
    rf"(?: ?(?P<after>{_CURRENCY})(?! ?[0-9]))?"
)
_TOTAL = re.compile(r"\b(?:total(?:ling)?|sum|summe|gesamt\w*|insgesamt)(?: of| von)?[ :=]*$")
_QUALIFIER_BEFORE = re.compile(
    r"\b(?:incl|including|inkl|excl|excluding|plus|minus|less|with|without|mit|ohne|davon|zzgl"
    r"|of which|each|je|per|at|up to|under|below|over|above|than|max|maximum|least|limit|budget"
    r"|bis|unter|\u00fcber|raise|rise|increase|erh\u00f6hung|bonus|fee|discount|rabatt|skonto|vat"
    r"|mwst|by|um|was|last|previous|instead|statt|vormonat|part of|out of|remaining|rate)\b"
    r"[^0-9,;]{0,20}$"
)
_QUALIFIER_AFTER = re.compile(
    r" ?(?:/|(?:each|per|pro|je|more|less|mehr|weniger|bonus|raise|rise|fee|limit|budget|vat"
    r"|net|netto|gross|brutto|discount|contract|loan|last|were|are|was|have|changed|raised|removed"
    r"|added|corrected|new|neu|of|von|abroad)\b)"
)
_SERIAL_LABEL = re.compile(
    r"\b(?:invoice|rechnung|order|auftrag|run|lauf|batch|week|kw|no|nr|ticket|account|konto)\W*$"
)
_APPROXIMATE = re.compile(r"(?:\b(?:about|around|approx\w*|roughly|ca|circa|etwa|rund)|~)\W*$")
_NUMBER_WORDS = {
    word: number
    for numerals in (
        "one two three four five six seven eight nine ten",
        "eine zwei drei vier f\u00fcnf sechs sieben acht neun zehn",
    )
    for number, word in enumerate(numerals.split(), 1)
}
_COUNT = re.compile(
    r"(?:^|[,;:(] |\(| - |\b(?:pay|for|of|all|the|only|just|and|und|f\u00fcr|nur|an|to) )"
    rf"(?P<figure>(?P<number>[0-9]{{1,3}}(?:[.,'][0-9]{{3}})|[1-9][0-9]{{0,5}}"
    rf"|{'|'.join(_NUMBER_WORDS)}) (?:(?:supplier|salary|sepa) )?"
    r"(?:(?P<exact>payments?|transfers?|(?:direct )?debits?|zahlung(?:en)?"
    r"|\u00fcberweisung(?:en)?|lastschrift(?:en)?)"
    r"|salaries|invoices?|payees?|suppliers?|employees?|recipients?|geh\u00e4lter"
    r"|rechnung(?:en)?|lieferanten|mitarbeiter|empf\u00e4nger))\b"
)
_YEARS = range(1990, 2101)
_ROUNDING = Decimal("0.05")
_APPROXIMATION = Decimal("0.15")
_THOUSANDS_DIGITS = 3


@dataclass(frozen=True, slots=True)
class _StatedAmount:
    text: str
    value: Decimal
    tolerance: Decimal
    currency: str
    is_total: bool

    def matches(self, amount: Decimal, currency: str) -> bool:
        is_near = abs(abs(amount) - self.value) <= self.tolerance
        return is_near and may_be_same_currency(self.currency, currency_code(currency))


def contradictions(reason: str, payments: Sequence[Payment]) -> Iterator[tuple[Sentence, bool]]:
    """Yield findings about figures in a requester's reason that contradict the file.

    The figures are compared with the file's payments. Each finding is a pair of a message and a
    flag: True for a warning, False for a note.
    """
    if not payments:
        return
    text = " ".join(reason.lower().split())
    stated = list(_amounts(text))
    findings = [*_check_amounts(stated, payments), *_check_counts(text, payments)]
    # The reason for a file with transfers and direct debits may describe only the transfers.
    transfers = [payment for payment in payments if not payment.is_debit]
    if findings and 0 < len(transfers) < len(payments):
        findings = findings if any(contradictions(reason, transfers)) else []
    yield from findings


def _is_qualified(text: str, start: int, end: int) -> bool:
    before = text[max(0, start - 40) : start]
    if _TOTAL.search(before):
        return False
    return bool(_QUALIFIER_BEFORE.search(before) or _QUALIFIER_AFTER.match(text, end))


def _amounts(text: str) -> Iterator[_StatedAmount]:
    for match in _AMOUNT.finditer(text):
        before = text[max(0, match.start() - 40) : match.start()]
        number = match["number"]
        currency = match["before"] or match["after"] or ""
        is_total = _TOTAL.search(before) is not None
        is_plain = number.isdigit() and not match["scale"]
        if not currency and (not is_total or is_plain):
            continue
        if is_plain and not match["before"] and _SERIAL_LABEL.search(before):
            continue  # The number is a serial number, as in "Batch 12 EUR payments".
        is_year = is_plain and int(number) in _YEARS and currency.isalpha()
        if (is_year and not is_total) or _is_qualified(text, *match.span()):
            # The number is a year, as in "Salaries 2026 EUR", or is only a part or a limit.
            continue
        *groups, last = re.split(r"\D", number)
        if groups and len(last) < _THOUSANDS_DIGITS:
            value = Decimal(f"{''.join(groups)}.{last}")
            step = Decimal(10) ** -len(last)
        elif len(groups) == 1 and match["scale"]:  # a decimal fraction, as in "1.250 million"
            value = Decimal(f"{groups[0]}.{last}")
            step = Decimal("0.001")
        else:
            digits = "".join((*groups, last))
            value = Decimal(digits)
            step = Decimal(10) ** (len(digits) - len(digits.rstrip("0")))
        if scale := match["scale"]:
            factor = 1_000_000 if scale.startswith("m") else 1000
            value = value * factor
            step = step * factor
        # A round figure may be rounded to its last digit, but "1,000" never stands for 1,900.
        tolerance = min(step, max(value * _ROUNDING, min(step / 2, value * _APPROXIMATION)))
        if _APPROXIMATE.search(before):
            tolerance = value * _APPROXIMATION
        code = _CURRENCY_WORDS.get(currency[:4]) or currency_code(currency)
        shown = match[0].upper() if len(currency) == len("EUR") else match[0]
        yield _StatedAmount(shown, value, tolerance, code, is_total)


def _check_amounts(
    stated: Sequence[_StatedAmount], payments: Sequence[Payment]
) -> Iterator[tuple[Sentence, bool]]:
    if not stated or not (sums := sums_by_currency(payments)):
        return
    totals = [amount for amount in stated if amount.is_total] or stated
    combined = _StatedAmount(
        "",
        sum((amount.value for amount in totals), Decimal()),
        sum((amount.tolerance for amount in totals), Decimal()),
        totals[0].currency,
        is_total=True,
    )
    wrong = [
        amount
        for amount in totals
        if not any(amount.matches(total, currency) for currency, total in sums.items())
    ]
    if any(combined.matches(total, currency) for currency, total in sums.items()):
        return
    # If one figure is the total, other figures in the same currency are details.
    confirmed = {amount.currency for amount in totals if amount not in wrong}
    message = say("The stated reason mentions {stated}, but the payments add up to {total}.")
    for amount in [amount for amount in wrong if amount.currency not in confirmed][:1]:
        is_detail = not amount.is_total and any(
            amount.matches(payment.amount or Decimal(), payment.currency)
            for payment in payments
        )
        codes = [currency_code(currency) for currency in sums]
        is_comparable = any(may_be_same_currency(amount.currency, code) for code in codes)
        is_converted = (len(sums) > 1 and amount.is_total) or not (
            is_comparable or amount.value in sums.values()
        )
        finding = message.format(stated=amount.text, total=format_sums(sums))
        yield finding, not (is_detail or is_converted)


def _check_counts(text: str, payments: Sequence[Payment]) -> Iterator[tuple[Sentence, bool]]:
    stated = [
        (_NUMBER_WORDS.get(match["number"]) or int(re.sub(r"\D", "", match["number"])), match)
        for match in _COUNT.finditer(text)
        if not _is_qualified(text, *match.span("figure"))
    ]
    stated = [(count, match) for count, match in stated if count not in _YEARS]
    if not stated:
        return
    counts = [count for count, _match in stated]
    payees = len({payment.payee for payment in payments})
    if {*counts, sum(counts)} & {len(payments), payees}:
        return
    # One payment can settle several invoices, and one payee can receive several payments.
    is_exact = all(match["exact"] for _count, match in stated)
    message = say("The stated reason mentions {stated}, but the number of payments is {count}.")
    if is_exact or sum(counts) < payees:
        yield message.format(stated=stated[0][1]["figure"], count=len(payments)), True
