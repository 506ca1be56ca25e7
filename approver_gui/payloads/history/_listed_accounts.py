# SPDX-License-Identifier: Apache-2.0
"""Finds the accounts that the approver's payee lists have closed or replaced."""

from collections.abc import Iterable

from approver_gui.payloads.history.comparing import salted_hash
from approver_gui.payloads.history.payee_names import PayeeIndex
from approver_gui.payloads.history.payment_runs import PaymentRun


class ListedAccounts:
    """The payee lists among some runs. They belong to one baseline, so they have one salt."""

    def __init__(self, runs: Iterable[tuple[bytes, PaymentRun]]) -> None:
        lists = [(salt, run) for salt, run in runs if run.is_payee_list]
        self._salt = lists[0][0] if lists else b""
        self._lists = sorted((run for _salt, run in lists), key=lambda it: it.rank or ())[::-1]
        self._has_last_days = any(run.last_days for run in self._lists)
        self._index: PayeeIndex | None = None

    def has_expired(self, account: str, day: int, paid_in: Iterable[PaymentRun]) -> bool:
        """Return whether a list closed an account before a day, and no approval overruled it.

        ``paid_in`` are the runs in which the payee had this account.
        """
        for listed in self._lists if self._has_last_days else ():
            digest = salted_hash(self._salt, account)
            if last_day := (listed.last_days or {}).get(digest):
                return last_day < day and not any(
                    (run.rank or ()) > (listed.rank or ()) and (run.day or 0) > last_day
                    for run in paid_in
                    if not run.is_learned
                )
            if digest in (listed.endings or ()):
                break
        return False

    def is_replaced(self, account: str) -> bool:
        """Return whether later lists took an account from every supplier who had it."""
        self._index = self._index or PayeeIndex(self._salt, enumerate(self._lists))
        digest = salted_hash(self._salt, account)
        owners = self._index.owners.get(digest, ())
        latest = {key: self._lists[self._index.runs[key][0]] for key in owners}
        is_kept = [
            digest in run.accounts[key]
            for key, run in latest.items()
            if key not in (run.holders or ())
        ]
        return bool(is_kept) and not any(is_kept)
