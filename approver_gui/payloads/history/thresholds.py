# SPDX-License-Identifier: Apache-2.0
"""The thresholds of the payment rules, and the sums and currencies that they apply to."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from decimal import Decimal

from approver_gui.payloads.history.payment_runs import PayeePayments, PaymentRun

KIND_RATIO = 4
TOTALS_COMPARED = 12
STEADY_BAND = Decimal("0.02")
STEADY_PAYEES = 5
STEADY_TOTALS = 3
STEADY_FACTOR = Decimal("1.3")
STEADY_INCREASE = 500
RUN_FACTOR = 2
VARIABLE_FACTOR = 5
VARIABLE_INCREASE = 1000
MISSED_RUNS = 13
CAP_DAYS = 30

# The order of magnitude of each currency, so that a fixed threshold has a similar value. These
# are not exchange rates. A currency that is not listed counts like the euro.
_CODES_BY_EXPONENT = {
    -5: "BTC XBT",
    -3: "ETH",
    1: "AED BOB BRL BWP CNH CNY CZK DKK GHS GTQ HKD HNL ILS MAD MDL MOP MXN MYR NAD NOK PEN PLN"
    " QAR RON SAR SEK TJS TTD ZAR ZMW",
    2: "AFN ALL BDT DOP DZD EGP ETB INR ISK JMD JPY KES KGS MKD MUR MZN NIO NPR PHP RSD RUB THB"
    " TRY TWD UAH UYU XPF",
    3: "AMD AOA ARS CDF CLP CRC HUF IQD KRW KZT LKR MMK MWK NGN PKR RWF TZS XAF XOF",
    4: "COP GNF IDR KHR LAK MGA MNT PYG UGX UZS VND",
    5: "IRR LBP",
}
_SCALES = {
    code: Decimal(10) ** exponent
    for exponent, codes in _CODES_BY_EXPONENT.items()
    for code in codes.split()
} | dict.fromkeys(("BHD", "KWD", "OMR"), Decimal("0.3"))


def currency_scale(code: str) -> Decimal:
    """Return the units of a currency that are worth very roughly one euro."""
    return _SCALES.get(code, Decimal(1))


def shared_sums(
    payees: Iterable[PayeePayments], limit: Decimal
) -> dict[str, dict[str, Decimal]]:
    """Find the names that share an account, and whose totals together exceed the limit.

    Returns the account's sum in each currency, by the identity of each name.
    """
    names = defaultdict[str, list[PayeePayments]](list)
    for paid in payees:
        for account in paid.accounts:
            names[account].append(paid)
    shared: dict[str, dict[str, Decimal]] = {}
    for group in (it for it in names.values() if len(it) > 1):
        sums = defaultdict[str, Decimal](Decimal)
        for series, total in (item for paid in group for item in paid.totals.items()):
            sums[series[2:]] += total
        if sum(sums.values()) > limit:
            shared.update((paid.identity, sums) for paid in group)
    return shared


def unverified_money(
    runs: Sequence[tuple[int, PaymentRun]], after_day: int, verified: set[str]
) -> Decimal:
    """Return the sum paid after a day to the payees who are still not verified.

    Each run is given with the index of its history, because their hashes differ. For the same
    reason, a payee whom another history verifies is left out only if they are in ``verified``.
    """
    total = Decimal()
    for source, run in runs:
        keys = run.unverified - verified if (run.day or 0) > after_day else frozenset()
        for other in (it for at, it in runs if at == source) if keys else ():
            keys -= (other.accounts.keys() & keys) - other.unverified
        total += sum(Decimal(it.get(key, 0)) for it in run.totals.values() for key in keys)
    return total
