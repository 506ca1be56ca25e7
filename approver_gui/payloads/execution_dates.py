# SPDX-License-Identifier: Apache-2.0
"""Finds the execution dates of a payment file that have passed."""

import re
from collections.abc import Sequence
from contextlib import suppress
from datetime import date

from approver_gui.payloads.preview import MOST_NAMED, Payment, Value
from approver_gui.text import Sentence, say

_AS_SOON_AS_POSSIBLE = date(1999, 1, 1)
"""The date that German banks' SEPA orders state if they have no execution date."""
_YEAR_FIRST = re.compile(r"([0-9]{4})([-/.])([0-9]{1,2})\2([0-9]{1,2})(?![0-9])")
_COMPACT = re.compile(r"([0-9]{4})()([0-9]{2})([0-9]{2})(?![0-9])")
_YEAR_LAST = re.compile(r"([0-9]{1,2})([-/.])([0-9]{1,2})\2([0-9]{4}|[0-9]{2})(?![0-9])")
_CENTURY = 2000


def _latest_reading(text: str) -> date | None:
    """Return the latest date that a text can mean, or None if it is not a date."""
    readings = []
    if match := _YEAR_FIRST.match(text) or _COMPACT.match(text):
        readings.append((int(match[1]), int(match[3]), int(match[4])))
    elif match := _YEAR_LAST.match(text):
        first, second, last = int(match[1]), int(match[3]), int(match[4])
        is_short = len(match[4]) < len(str(_CENTURY))
        year = _CENTURY + last if is_short else last
        readings.append((year, second, first))
        if match[2] != ".":  # Dates with points start with the day.
            readings.append((year, first, second))
            if is_short and match[2] == "-":
                readings.append((_CENTURY + first, second, last))
    days = []
    for reading in readings:
        with suppress(ValueError):
            days.append(date(*reading))
    return max(days, default=None)


def past_dates_note(payments: Sequence[Payment], today: date) -> Sentence | None:
    """Return a note that names the execution dates before ``today``, or None if there are none.

    A date such as 03/04/2027 counts only if it has passed in each possible reading.
    """
    dues = [payment.due for payment in payments if not payment.is_due_guessed]
    past = {
        due: day
        for due in dict.fromkeys(dues)
        if (day := _latest_reading(due)) and day < today and day != _AS_SOON_AS_POSSIBLE
    }
    if not past:
        return None
    dates: tuple[Value, ...] = tuple(sorted(past, key=past.__getitem__)[:MOST_NAMED])
    if hidden := len(past) - len(dates):
        dates = (*dates, say("and {count} more").put(count=hidden))
    message = say(
        "The execution date has passed, by this computer's clock: {dates}. Payments affected:"
        " {count} of {total}. The bank may reject them or execute them on another day."
    )
    return message.put(dates=dates, count=sum(due in past for due in dues), total=len(payments))
