# SPDX-License-Identifier: Apache-2.0
"""Reads the columns of a payee list that mark an account as expired or blocked."""

import re
from collections.abc import Iterable, Sequence
from datetime import date

from approver_gui.payloads.payments.dates import column_readings

# Any other word, as in "Contract valid until", means that a column is not about payments.
_SUBJECT = re.compile(
    r"\b(?:bank|account|iban|details?|vendor|supplier|payee|employee|payments?|posting|central"
    r"|is|for|date|flag|indicator|bankverb(?:indung)?|kennz(?:eichen)?|zentrale|datum|nr|no)\b"
    r"|\b(?:(?:bank)?konto|kreditor(?:en)?|lieferant(?:en)?|zahl(?:ungs)?|buchungs)|[0-9]+"
)
_BLOCKED = (
    "block(?:ed)?|locked|inactive|disabled|archived|deleted|closed|expired|suspended"
    "|(?:on )?hold|(?:marked )?deletion|gesperrt|sperre|inaktiv|deaktiviert|archiviert"
    "|geloe?scht|abgelaufen|geschlossen|erloschen|ungue?ltig|loe?schvormerkung"
)
_ACTIVE = "active|enabled|valid|aktiv|gue?ltig"
_KINDS = re.compile(
    "(?P<until>(?:valid(?:ity)?|effective|active) ?(?:to|until|till|thru|through|end)|end"
    "|expir(?:y|es|ation)(?: on)?|gue?ltig ?bis|gue?ltigkeitsende|ablauf(?:datum)?|kobis)"
    f"|(?P<blocked_until>(?:{_BLOCKED}) (?:until|bis))"
    f"|(?P<blocked>{_BLOCKED}|sperr|sperz|loevm)|(?P<active>{_ACTIVE})|(?P<status>status)"
)
_NO = re.compile(r"no?|nein|f|false|falsch|0|(?:not|nicht) .*")
_UNSET = re.compile(r"[\W_]*|_x0020_|none|keine?|n/a|null|fre[ei]\b.*|unblocked|ok")
_DAY_FIRST = re.compile("([0-9]{1,2})([0-9]{2})((?:19|20)[0-9]{2}|9999)")  # as DATEV writes it
_EARLIEST = date(1971, 1, 1)  # Databases use earlier dates for "no date".
BLOCKED = date.min
"""The last valid day of a blocked account."""


def validity_kind(heading: str) -> str | None:
    """Return the group of ``_KINDS`` for a heading's words, or None for any other column."""
    rest = " ".join(_SUBJECT.sub(" ", heading).split())
    match = _KINDS.fullmatch("blocked" if heading == "zahls" else rest)
    return match.lastgroup if match else None


def _dates(cells: Iterable[str]) -> dict[str, date]:
    """Return the latest date that each cell can mean."""
    texts = {
        cell: ".".join(parts.groups()) if (parts := _DAY_FIRST.fullmatch(cell)) else cell
        for cell in cells
    }
    readings = column_readings(texts.values())
    return {
        cell: max(reading[text] for reading in readings)
        for cell, text in texts.items()
        if text in readings[0]
    }


def _number(heading: str) -> int:
    return int(digits[0]) if (digits := re.search("[0-9]{1,2}", heading)) else 0


class Validity:
    """The last valid day of the accounts in a list. "Blocked 2" applies only to "IBAN 2".

    Attributes:
        unreadable: The cells in which a date was expected but not recognised.
    """

    def __init__(
        self, titles: Sequence[str], rows: Sequence[Sequence[str]], today: date
    ) -> None:
        self._titles = titles
        self._columns: list[tuple[int, int, dict[str, date]]] = []
        self.unreadable: list[str] = []
        kinds = {at: kind for at, title in enumerate(titles) if (kind := validity_kind(title))}
        is_datev = any("adressattyp" in title for title in titles)
        for index, kind in kinds.items():
            cells = dict.fromkeys(row[index] for row in rows)
            if kind.endswith("until"):
                dates = _dates(cells)
                self.unreadable += [
                    it for it in cells if it not in dates and re.search("[1-8]", it)
                ]
                days = {cell: day for cell, day in dates.items() if day >= _EARLIEST}
                if kind == "blocked_until":
                    days = {cell: BLOCKED for cell, day in days.items() if day >= today}
            else:
                days = {it: BLOCKED for it in cells if _is_blocked(kind, it, is_datev=is_datev)}
            has_second = f"{titles[index]} 2" in titles
            self._columns.append((index, _number(titles[index]) or int(has_second), days))

    def last_day(self, row: Sequence[str], account_column: int) -> date:
        """Return ``BLOCKED``, an expiry date, or ``date.max`` if the account has neither."""
        own = (0, _number(self._titles[account_column]) or 1) if self._columns else ()
        days = (it.get(row[index]) for index, number, it in self._columns if number in own)
        return min(filter(None, days), default=date.max)


def _is_blocked(kind: str, cell: str, *, is_datev: bool) -> bool:
    text = cell.casefold().replace("\u00f6", "o").replace("\u00fc", "u")
    if kind == "blocked":  # Any code counts, such as SAP's "A" or Business Central's "Payment".
        return not (_NO.fullmatch(text) or _UNSET.fullmatch(text) or re.match(_ACTIVE, text))
    if re.match(rf"(?:{_BLOCKED}|(?:not|nicht) (?:{_ACTIVE}))\b", text):
        return True
    return bool(_NO.fullmatch(text)) if kind == "active" else is_datev and text == "0"
