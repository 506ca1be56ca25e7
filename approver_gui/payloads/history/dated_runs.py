# SPDX-License-Identifier: Apache-2.0
"""Splits a baseline file, such as a bank statement, into one run for each date.

No rule here looks beyond a calendar month, so a year gives the same runs as its months do.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from itertools import groupby

from approver_gui.payloads.history.payment_runs import PaymentRun
from approver_gui.payloads.payments.dates import column_readings
from approver_gui.payloads.preview import Payment


def split_by_date(payments: Sequence[Payment]) -> list[tuple[int | None, list[Payment]]]:
    """Return each date, as an ordinal number, with its payments, oldest first.

    The date is None if it is ambiguous or missing. A file with only one date is not split.
    """
    readings = column_readings(payment.due for payment in payments)
    dates = {due: tuple(it[due].toordinal() for it in readings) for due in readings[0]}
    distinct = set(dates.values())
    missing = distinct.pop() if len(distinct) == 1 else ()
    groups: dict[tuple[int, ...], list[Payment]] = {}
    for payment in payments:
        groups.setdefault(dates.get(payment.due, missing), []).append(payment)
    return [(it[0] if len(set(it)) == 1 else None, groups[it]) for it in sorted(groups)]


def not_after(day: int | None, seconds: float) -> float:
    """Return a Unix time, or the end of a day if that is earlier."""
    end = (day + 1 - date(1970, 1, 1).toordinal()) * 86400 - 1 if day else seconds
    return min(seconds, end)


def _month(run: PaymentRun) -> date | None:
    return date.fromordinal(run.day).replace(day=1) if run.day else None


def with_accounts_of_month(runs: Iterable[PaymentRun]) -> tuple[PaymentRun, ...]:
    """Add to each of a file's runs the accounts that its payees had earlier in that month.

    Otherwise a payee with two accounts that are paid on different days would lose one.
    """
    result = []
    for _first_day, month in groupby(runs, _month):
        accounts = dict[str, str]()
        endings = dict[str, str]()
        for run in month:
            endings.update(run.endings or {})
            for payee, own in run.accounts.items():
                both = f"{accounts.get(payee, '')} {own}".split()
                accounts[payee] = " ".join(dict.fromkeys(both))
            paid = {payee: accounts[payee] for payee in run.accounts}
            ends = {
                it: endings[it] for own in paid.values() for it in own.split() if it in endings
            }
            result.append(replace(run, accounts=paid, endings=ends))
    return tuple(result)


def without_repeats(runs: Iterable[PaymentRun]) -> tuple[PaymentRun, ...]:
    """Return a baseline's runs, keeping only the last copy if files overlap."""
    remaining = list[PaymentRun]()
    by_day = dict[int | None, list[PaymentRun]]()
    for run in reversed([*runs]):
        later = by_day.setdefault(run.day, [])
        is_repeat = run.day and any(
            run.totals == other.totals
            and all(
                {*own.split()} <= {*other.accounts.get(payee, "").split()}
                for payee, own in run.accounts.items()
            )
            for other in later
        )
        if not is_repeat:
            later.append(run)
            remaining.append(run)
    return tuple(remaining[::-1])


def count_dates(payments: Sequence[Payment]) -> int:
    """Return the number of runs into which a baseline would split these payments."""
    has_several = len(payments) > 1 and len({payment.due for payment in payments}) > 1
    return len(split_by_date(payments)) if has_several else 1


def comparable_totals(earlier: Iterable[tuple[PaymentRun, str]], dates: int) -> list[Decimal]:
    """Return a payee's earlier totals, for a file that pays the payee on several dates.

    A file under review is not split, so as many runs are added up as it has ``dates``. Only
    runs from one month of one baseline file are added up.
    """

    def origin(item: tuple[PaymentRun, str]) -> object:
        run = item[0]
        return (run.rank[1], _month(run)) if run.is_learned and run.rank else id(run)

    sums: list[Decimal] = []
    for _origin, group in groupby(earlier, origin):
        totals = [Decimal(total) for _run, total in group]
        starts = range(max(len(totals) - dates, 0) + 1)
        sums += (sum(totals[at : at + dates], Decimal()) for at in starts)
    return sums
