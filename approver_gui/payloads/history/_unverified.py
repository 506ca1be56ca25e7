# SPDX-License-Identifier: Apache-2.0
"""The sums that a profile's limit and cap apply to."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from decimal import Decimal

from approver_gui.payloads.history.payment_runs import PayeePayments, PaymentRun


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
