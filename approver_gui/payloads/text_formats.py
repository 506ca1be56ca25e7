# SPDX-License-Identifier: Apache-2.0
"""Tables, JSON and XML: read as text that others wrote, and shown line by line.

A last line with totals is no line like the others: what it announces is compared with what the
lines come to. Where a column holds accounts, the table pays somebody: names and accounts come
first then, whatever their places in the file. What is signed of a JSON Web Token is two parts
in base64, which nobody can read as they are (RFC 7515, section 5.1; RFC 7519, section 4.1).
"""

import csv
import io
import json
import re
from binascii import a2b_base64
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import islice

from approver_gui.payloads import amounts
from approver_gui.payloads.picture import (
    MAX_LINES,
    ComparableFacts,
    Item,
    Payee,
    PayloadPreview,
    PreviewSection,
    Value,
    compared,
    cut,
    fields_twice,
    moment,
)
from approver_gui.text import Sentence, say

_SEPARATORS = (";", ",", "\t", "|")
_MOST_COLUMNS, _MOST_TRIED = 50, 1000
_TOTAL = re.compile(
    r"(?:grand |sub|end|gesamt|control |kontroll)?(?:total|sum|summe|betrag|gesamt|insgesamt)"
    r"(?:[ -](?:sum|summe|amount|betrag|lines|net|gross|netto|brutto|eur|usd|chf|gbp))?"
    r"(?: ?[:(].*)?",
    re.IGNORECASE,
)
"""How a last line with totals begins, in English and German."""
_CURRENCY = re.compile(r"\s*(?:[A-Z]{3}|[$\u00a3\u20ac])\s*", re.ASCII)
_NUMBER = re.compile(r"[+-]?[0-9][0-9.,' \u00a0]*")
_IBAN = re.compile(r"[A-Z]{2}[0-9]{2}[A-Z0-9]{11,30}", re.ASCII)
_ACCOUNTS = re.compile(r"iban|account.?(?:no|num)|konto.?(?:nr|num)", re.IGNORECASE)
_ROUTES = re.compile(r"\bbic\b|swift|routing|sort.?code|bank.?code|blz|bankleit", re.IGNORECASE)
_PAYERS = re.compile(
    r"payer|debtor|debit|from|own|sender|auftrag|zahler|absender|eigen|belast|von\b",
    re.IGNORECASE,
)
_NAMES = re.compile(
    r"name|payee|beneficiary|recipient|creditor|supplier|employee|company|holder"
    r"|empf\u00e4nger|beg\u00fcnstigt|inhaber|kreditor|lieferant|mitarbeiter|firma",
    re.IGNORECASE,
)
_NOT_NAMES = re.compile(rf"bank|institut|user|file|datei|{_PAYERS.pattern}", re.IGNORECASE)
Row = Sequence[str]


class RecordTable:
    """Lines below a heading, and the totals that a last line announces."""

    def __init__(self, heading: Row, rows: Sequence[Row], totals: Row = ()) -> None:
        self.heading, self.rows, self.totals = heading, rows, totals
        # The columns with names of payees, then the one with accounts; none where it has none.
        self.deciding: Sequence[int] = ()
        accounts = []
        for at, name in enumerate(heading):
            cells = [_plain(row[at]) for row in rows[:_MOST_TRIED]]
            known = sum(bool(_IBAN.fullmatch(cell)) for cell in cells)
            is_told = _ACCOUNTS.search(name) and any(cells)
            if not _PAYERS.search(name) and (is_told or 2 * known > len(cells)):
                accounts.append((len(set(cells)), -at))  # the payer's is the same in all lines
        if accounts:
            account = -max(accounts)[1]
            others = [at for at in range(len(heading)) if at != account]
            told = [at for at in others if _NAMES.search(heading[at])]
            names = [at for at in told if not _NOT_NAMES.search(heading[at])]
            self.deciding = [*(names or others[:1]), account]

    def column(self, at: int) -> Row:
        return [row[at] for row in self.rows]

    def payees(self) -> tuple[Payee, ...]:
        """Return whom the lines pay, each once; nobody where no column has accounts."""
        if not self.deciding:
            return ()
        *names, account = self.deciding
        banks = [at for at, name in enumerate(self.heading) if _ROUTES.search(name)]
        found: dict[Payee, None] = {}
        for row in self.rows:
            number = _plain(row[account])
            route = "" if _IBAN.fullmatch(number) else " ".join(row[at] for at in banks).strip()
            found[Payee(" ".join(row[at] for at in names).strip(), number, route)] = None
        return tuple(found)

    def section(self, title: Sentence) -> PreviewSection:
        """Return the table as it is shown: payees and their accounts first."""
        others = (at for at in range(len(self.heading)) if at not in self.deciding)
        order = (*self.deciding, *others)
        rows = [*self.rows[:MAX_LINES], *([self.totals] if self.totals else [])]
        return PreviewSection(
            title,
            columns=tuple(cut(self.heading[at]) for at in order),
            lines=tuple(tuple(cut(row[at]) for at in order) for row in rows),
            left_out=max(0, len(self.rows) - MAX_LINES),
            whole_columns=len(self.deciding),
        )


def _plain(account: str) -> str:
    return "".join(account.split()).upper()


def table(text: str) -> PayloadPreview | None:
    """Return a table as a picture, None where the lines have no equal number of columns."""
    lines = text.strip("\r\n").splitlines()
    if len(lines) < 2:  # noqa: PLR2004  a heading and one line
        return None
    for separator in _SEPARATORS:
        if separator not in lines[0]:
            continue
        try:
            rows = list(csv.reader(io.StringIO(text), delimiter=separator, strict=True))
        except csv.Error:
            continue
        rows = [row for row in rows if row]
        width = len(rows[0]) if rows else 0
        rows, totals = _without_totals(rows, width)
        if 1 < width <= _MOST_COLUMNS and all(len(row) == width for row in rows):
            return _picture(RecordTable(rows[0], rows[1:], totals))
    return None


def _without_totals(rows: list[list[str]], width: int) -> tuple[list[list[str]], Row]:
    """Return the lines, and apart from them the last one where it has totals."""
    last = rows[-1] if len(rows) > 2 else []  # noqa: PLR2004  a heading and one line
    first = next((cell for cell in last if cell.strip()), "")
    others = [cell for cell in last if cell.strip() and cell is not first]
    numbers = (_NUMBER.fullmatch(_CURRENCY.sub("", cell)) for cell in others)
    if len(last) > width or not _TOTAL.fullmatch(first.strip()) or not all(numbers):
        return rows, ()
    return rows[:-1], last + [""] * (width - len(last))


def _picture(found: RecordTable) -> PayloadPreview:
    sums, payees = tuple(_sums(found)), found.payees()
    is_one = len(found.rows) == 1
    words = say("one line") if is_one else say("{count} lines")
    parts: tuple[PreviewSection, ...] = (found.section(say("Table")),)
    if sums:
        words = say("one line, {sums}") if is_one else say("{count} lines, {sums}")
        shown = PreviewSection(say("Sums, computed here"), sums)
        parts = (*parts, shown) if payees else (shown, *parts)
    told = ", ".join(f"{name} {total}" for name, total in sums)
    return PayloadPreview(
        say("table (CSV)"),
        words.put(count=len(found.rows), sums=told),
        parts,
        traits=_traits(found, sums, payees),
        doubts=tuple(_differences(found)),
    )


def _sums(found: RecordTable) -> Iterator[tuple[str, str]]:
    for at, name in enumerate(found.heading):
        numbers = amounts.column(found.column(at))
        if numbers and found.rows:
            yield cut(name), amounts.shown(amounts.total(numbers))


def _differences(found: RecordTable) -> Iterator[Sentence]:
    """Yield where a total that the last line announces is not what its column comes to."""
    for at, cell in enumerate(found.totals):
        numbers = amounts.column([*found.column(at), _CURRENCY.sub("", cell)])
        if not numbers:
            continue
        *values, told = numbers
        if told not in (amounts.total(values), Decimal(len(values))):
            words = say("The table says that {column} comes to {told}; it comes to {sum}.")
            total = amounts.shown(amounts.total(values))
            yield words.put(column=cut(found.heading[at]), told=cell.strip(), sum=total)


def _traits(
    found: RecordTable, sums: Sequence[tuple[str, str]], payees: tuple[Payee, ...]
) -> ComparableFacts:
    rows = found.rows
    facts = [("lines", str(len(rows))), ("columns", ", ".join(map(cut, found.heading)))]
    facts += [(f"sum:{name}", total) for name, total in sums]
    firsts = {row[0] for row in rows}
    is_named = len(firsts) == len(rows)  # then the first column tells the lines apart
    place = say("line {number}: {name}") if is_named else say("line {number}")
    parts = ((row[0], row[1:]) if is_named else ("", row) for row in rows)
    items = (
        Item(name, "; ".join(cells), place.put(number=at, name=name))
        for at, (name, cells) in enumerate(parts, 2)
    )
    return ComparableFacts("csv", tuple(facts), compared(items), payees=payees)


# --- JSON and XML as rows of path and value, in the order in which they stand ---

MAX_DEPTH = 64
MAX_ELEMENTS = 1_000_000
_MOST_TABLES, _DEEPEST_TABLE = 5000, 3
_NUMBER_IN_LIST = re.compile(r"\[[0-9]+\]")


class _TooMuchError(ValueError):
    """It is deeper or larger than anybody could judge, or uses entities."""


def json_tree(text: str) -> PayloadPreview | None:
    """Return a JSON object or list as a picture, None where it is none."""
    if text.lstrip()[:1] not in ("{", "["):
        return None
    twice: list[str] = []

    def once(pairs: list[tuple[str, object]]) -> dict[str, object]:
        fields = dict(pairs)
        if len(fields) < len(pairs):
            counts = Counter(name for name, _ in pairs)
            twice.extend(name for name, count in counts.items() if count > 1)
        return fields

    try:
        value = json.loads(text, object_pairs_hook=once, parse_int=str, parse_float=str)
        rows = tuple(_json_rows(value, "", 0))
    except (ValueError, RecursionError):
        return None
    found = replace(_tree("JSON", say("JSON"), rows), doubts=fields_twice(twice))
    tables = islice(_tables(value, 0), _MOST_TABLES)
    paid = next((one for one in tables if one.deciding), None)
    if paid is None:
        return found
    parts = (paid.section(say("Payments")), *found.parts)
    return replace(found, parts=parts, traits=replace(found.traits, payees=paid.payees()))


def _tables(value: object, depth: int) -> Iterator[RecordTable]:
    """Yield each list of objects as a table of their fields; they may pay somebody."""
    inside = [*value.values()] if isinstance(value, dict) else value
    if not isinstance(inside, list) or depth > _DEEPEST_TABLE:
        return
    if isinstance(value, list) and value and all(isinstance(one, dict) for one in value):
        records = [dict(_json_rows(one, "", 0)) for one in value]
        heading = tuple(dict.fromkeys(name for one in records for name in one))
        if len(heading) <= _MOST_COLUMNS:
            yield RecordTable(heading, [[one.get(at, "") for at in heading] for one in records])
    for one in inside:
        if isinstance(one, dict | list):
            yield from _tables(one, depth + 1)


def _json_rows(value: object, path: str, depth: int) -> Iterator[tuple[str, str]]:
    if depth > MAX_DEPTH:
        raise _TooMuchError
    match value:
        case dict() if value:
            for name, inside in value.items():
                yield from _json_rows(inside, f"{path}.{name}" if path else name, depth + 1)
        case list() if value:
            for at, inside in enumerate(value, 1):
                yield from _json_rows(inside, f"{path}[{at}]", depth + 1)
        case str():
            yield path, value
        case _:
            yield path, json.dumps(value)


def _tree(name: str, kind: Sentence, rows: Sequence[tuple[str, str]]) -> PayloadPreview:
    """Return rows of path and value.

    Places in a list have one name when they are compared, so that one more moves none.
    """
    shown = tuple((cut(path), cut(value)) for path, value in rows[:MAX_LINES])
    content = PreviewSection(say("Content"), shown, left_out=max(0, len(rows) - MAX_LINES))
    is_one = len(rows) == 1
    words = say("{format} with one value") if is_one else say("{format} with {count} values")
    items = (Item(_NUMBER_IN_LIST.sub("[]", path), value, path) for path, value in rows)
    return PayloadPreview(
        kind,
        words.put(format=name, count=len(rows)),
        (content,),
        traits=ComparableFacts(name.lower(), items=compared(items), has_field_names=True),
    )


# --- Web tokens ---

_CLAIMS = {
    "iss": say("Issuer"),
    "sub": say("About"),
    "aud": say("For whom"),
    "exp": say("Can be used until"),
    "nbf": say("Can be used from"),
    "iat": say("Made at"),
}
_TIMES = ("exp", "nbf", "iat")
_SECONDS = re.compile(r"[0-9]{1,11}", re.ASCII)
_INPUT = re.compile(r"(eyJ[A-Za-z0-9_-]+)\.([A-Za-z0-9_-]+)", re.ASCII)


def web_token(text: str) -> PayloadPreview | None:
    """Return the header and the claims of a token; None for other texts."""
    found = _INPUT.fullmatch(text)
    if found is None:
        return None
    standard = (part.translate(str.maketrans("-_", "+/")) for part in found.groups())
    try:
        head, said = (
            json_tree(a2b_base64(part + "=" * (-len(part) % 4), strict_mode=True).decode())
            for part in standard
        )
    except ValueError:
        return None
    if head is None or said is None:
        return None
    *payments, claims = said.parts
    rows = tuple(_claim(str(name), str(text)) for name, text in claims.rows)
    return replace(
        said,
        kind=say("web token (JWT)"),
        summary=say("a web token: {what}").put(what=said.summary),
        parts=(
            *payments,
            PreviewSection(say("What it claims"), rows, left_out=claims.left_out),
            PreviewSection(say("How it is signed"), head.parts[-1].rows),
        ),
        doubts=(*said.doubts, *head.doubts),
        traits=replace(said.traits, kind="jwt"),
    )


def _claim(name: str, text: str) -> tuple[Value, Value]:
    """Return a claim with its name for people, and its time as one."""
    label = _CLAIMS.get(name, name)
    if name in _TIMES and _SECONDS.fullmatch(text):
        return label, moment(int(text))
    return label, text
