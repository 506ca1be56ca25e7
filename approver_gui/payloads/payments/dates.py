# SPDX-License-Identifier: Apache-2.0
"""Parses the dates in payment files. The order of day and month is never guessed."""

import re
from collections.abc import Iterable
from contextlib import suppress
from datetime import date
from functools import lru_cache

from approver_gui.text import Sentence, say

_MONTH_NAMES = (
    *("j[a\u00e4]n(?:uary?|ner)?", "feb(?:ruary?)?", "mar(?:ch)?|m(?:\u00e4|ae)rz?|mrz"),
    *("apr(?:il)?", "ma[iy]", "jun[ei]?", "jul[iy]?", "aug(?:ust)?", "sep(?:tember|t)?"),
    *("o[ck]t(?:ober)?", "nov(?:ember)?", "de[cz](?:ember)?"),
)
_MONTHS = "|".join(_MONTH_NAMES)
_MONTH = re.compile("|".join(f"({name})" for name in _MONTH_NAMES), re.IGNORECASE)
_DAY = "[0-9]{1,2}(?:st|nd|rd|th)?"
_YEAR = "[0-9]{2}(?:[0-9]{2})?"
_GAP = "[-/., ]{0,2}"
DATE = re.compile(
    r"(?:(?:mo|tu|di|we|mi|th|do|fr|sa|su|so)[a-z]{0,8}[., ]{1,3})?"  # a weekday
    r"(?P<day>[0-9]{4}[-/.][0-9]{1,2}[-/.][0-9]{1,2}"
    rf"|[0-9]{{1,2}}(?:/|\. ?)[0-9]{{1,2}}(?:/|\. ?){_YEAR}"
    r"|[0-9]{1,2}-[0-9]{1,2}-[0-9]{4}"
    r"|(?:19|20)[0-9]{2}(?:0[1-9]|1[0-2])[0-3][0-9]"
    rf"|{_DAY}{_GAP}(?:{_MONTHS}){_GAP}{_YEAR}|(?:{_MONTHS}){_GAP}{_DAY}[-/, ]{{1,2}}{_YEAR})"
    r"(?:(?:,? {1,2}|T)[0-9][0-9:.+Z-]{3,30}(?: ?[a-z0-9:+-]{1,6}){0,2}"
    r"|Z|[+-][0-9]{2}:[0-9]{2})?",
    re.IGNORECASE,
)
"""A date with an optional time. It does not match ``20-10-25``, which may be a sort code."""
_DASHED = re.compile(r"(?P<day>[0-9]{1,2}-[0-9]{1,2}-[0-9]{2})(?: .*)?")
_PART = re.compile(r"[0-9]+")
_CENTURY = 2000


@lru_cache(maxsize=4096)
def _readings(text: str) -> dict[str, date]:
    """Return the dates that a text can mean, by the order of its parts, such as ``dmy``.

    The order is "" if the text's form allows only one.
    """
    text = " ".join(text.split()).strip("=\"'")
    if not (match := DATE.fullmatch(text) or _DASHED.fullmatch(text)):
        return {}
    parts, orders = _PART.findall(day := match["day"]), ["dmy"]
    if month := _MONTH.search(day):
        parts.insert(1, str(month.lastindex))
    elif day.isdigit():
        parts = [day[:4], day[4:6], day[6:]]
        orders = ["ymd"]
    elif day[:4].isdigit():
        orders = ["ymd"]
    elif "." not in day:  # Dates with points start with the day.
        orders += ["mdy", "ymd"] if match.re is _DASHED else ["mdy"]
    readings = {}
    for order in orders:
        year, number, of_month = (parts[order.index(letter)] for letter in "ymd")
        with suppress(ValueError):
            value = date(int(year) + _CENTURY * (not year[2:]), int(number), int(of_month))
            readings[order if orders[1:] else ""] = value
    return readings


def column_readings(cells: Iterable[str]) -> list[dict[str, date]]:
    """Return each possible reading of a column, as the date of every cell that has one.

    There are several if the cells do not show whether the day or the month comes first, or if
    they contradict each other. The list is never empty.
    """
    dated = {cell: readings for cell in dict.fromkeys(cells) if (readings := _readings(cell))}
    orders = [{*readings} for readings in dated.values() if "" not in readings] or [{""}]
    columns = [
        {
            cell: readings.get(order) or min(readings.values())
            for cell, readings in dated.items()
        }
        for order in sorted(set.intersection(*orders) or set.union(*orders))
    ]
    return [column for at, column in enumerate(columns) if column not in columns[:at]]


def certain_dates(cells: Iterable[str]) -> dict[str, date]:
    """Return the date of each cell that is the same in every reading of the column."""
    first, *others = column_readings(cells)
    return {cell: day for cell, day in first.items() if all(it[cell] == day for it in others)}


def unclear_dates_note(cells: Iterable[str]) -> Sentence | None:
    """Return a note about a column's first ambiguous or invalid date, or None."""
    cells = dict.fromkeys(cells)
    certain = certain_dates(cells)
    for cell in cells:
        if cell not in certain and _readings(cell):
            return say(
                "The date {text} can be read in two ways, so it is not used to order payment"
                " runs. Export dates as YYYY-MM-DD."
            ).format(text=cell)
        if cell not in certain and "".join(_PART.findall(cell))[3:].strip("0"):
            return say(
                "The date {text} cannot be read, so it is not used to order payment runs."
                " Export dates as YYYY-MM-DD."
            ).format(text=cell)
    return None
