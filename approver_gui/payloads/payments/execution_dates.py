# SPDX-License-Identifier: Apache-2.0
"""Finds the execution dates of a payment file that have passed."""

from collections.abc import Sequence
from datetime import date

from approver_gui.payloads.payments.dates import column_readings
from approver_gui.payloads.preview import MOST_NAMED, Payment, Value
from approver_gui.text import Sentence, say

_AS_SOON_AS_POSSIBLE = date(1999, 1, 1)
"""The date that German banks' SEPA orders state if they have no execution date."""


def past_dates_note(payments: Sequence[Payment], today: date) -> Sentence | None:
    """Return a note that names the execution dates before ``today``, or None if there are none.

    A date such as 03/04/2027 counts only if it has passed in each possible reading.
    """
    dues = [payment.due for payment in payments if not payment.is_due_guessed]
    readings = column_readings(dues)
    latest = {due: max(reading[due] for reading in readings) for due in readings[0]}
    past = {due: day for due, day in latest.items() if today > day != _AS_SOON_AS_POSSIBLE}
    if not past:
        return None
    dates: tuple[Value, ...] = tuple(sorted(past, key=past.__getitem__)[:MOST_NAMED])
    if hidden := len(past) - len(dates):
        dates = (*dates, say("and {count} more").format(count=hidden))
    message = say(
        "The execution date has passed, by this computer's clock: {dates}. Payments affected:"
        " {count} of {total}. The bank may reject them or execute them on another day."
    )
    return message.format(
        dates=dates, count=sum(due in past for due in dues), total=len(payments)
    )
