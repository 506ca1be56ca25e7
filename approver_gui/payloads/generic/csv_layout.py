# SPDX-License-Identifier: Apache-2.0
"""Finds a table in a text: its separator, its heading row and the lines above it.

Prose, logs and source code contain commas too. A text with irregular lines therefore only
counts as a table if it is nearly regular, or has the headings or accounts of a payment list.
"""

import csv
import io
import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from approver_gui.payloads.payments import amounts, headings
from approver_gui.payloads.payments.dates import DATE
from approver_gui.payloads.payments.headings import AmountRank, ColumnRole
from approver_gui.payloads.payments.payment_columns import Row, is_iban
from approver_gui.payloads.preview import UnreadablePayloadError
from approver_gui.text import Sentence, grouped, say

MAX_COLUMNS = 1000
MAX_CELLS = 2_000_000
_SEPARATORS = ";\t|,"
_DECLARATION = re.compile(r'"?sep=([^\r\n])"?[;,\t]*[\r\n]', re.IGNORECASE)
_MARKUP = re.compile(r'\s*(?:<[?!\w]|[\[\s]*\{\s*"|#!)')
_DIGIT = re.compile(r"[0-9]")
_YEAR = re.compile(r"(?:19|20)[0-9]{2}")
_SAMPLE_CHARACTERS = 256 * 1024
_SAMPLE_LINES = 120
_LONGEST_HEADING_WORDS = 8
_FEWEST_COLUMNS = 2
_NEARLY_REGULAR = 0.6
_FEWEST_REGULAR = 3
_PAYMENT_HEADINGS = 3
"""The score of a heading row that names both an account and an amount."""


class Line(NamedTuple):
    """One CSV record. It spans several lines if a quoted cell contains a line break."""

    number: int  # from 1, counting empty lines, as a spreadsheet does
    cells: list[str]
    values: list[str]  # the cells without surrounding spaces or empty cells at the end
    text: str

    @property
    def filled(self) -> int:
        return len(self.values) - self.values.count("")


@dataclass(frozen=True, slots=True)
class CsvLayout:
    """A text split into a table and the lines above it. Empty rows are left out."""

    separator: str
    above: Sequence[Line]
    heading: Line | None
    body: Sequence[Line]
    width: int
    ambiguities: Sequence[Sentence]


class _Candidate(NamedTuple):
    evidence: int  # a score for how clearly the lines form a payment list
    regularity: float
    separator: str
    start: int
    has_heading: bool


def find_layout(text: str) -> CsvLayout | None:
    """Return the layout of a table, or None if the text is not one.

    Raises:
        UnreadablePayloadError: The table exceeds a limit.
    """
    if _MARKUP.match(text[:1024]):
        return None
    sample = text[:_SAMPLE_CHARACTERS]
    declaration = _DECLARATION.match(sample)
    declared = declaration[1] if declaration and declaration[1] != '"' else ""
    separators = [s for s in dict.fromkeys(declared + _SEPARATORS) if s in sample]
    candidates = [c for s in separators if (c := _try(sample, s, bool(declaration), declared))]
    if not candidates:
        return None
    best = max(candidates, key=lambda c: (c.evidence, c.separator == declared, c.regularity))
    try:
        if text.count(best.separator) > MAX_CELLS or _line_count(text) > MAX_CELLS:
            raise _too_large()
        lines = _read(text, best.separator)
    except csv.Error:
        reason = say("a cell has more than {limit} characters")
        raise UnreadablePayloadError(
            "CSV", reason.format(limit=csv.field_size_limit())
        ) from None
    above = lines[: best.start]
    table = lines[best.start :]
    ambiguities = _stray_quotes(table, best.separator)
    if not best.evidence and (ambiguities or "-----BEGIN " in text):
        return None
    rivals = [c.separator for c in candidates if c.evidence >= _PAYMENT_HEADINGS] + [declared]
    if rival := next((s for s in rivals if s and s != best.separator), ""):
        message = say("The columns could be separated by {first} or by {second}.")
        ambiguities.append(message.format(first=_name(best.separator), second=_name(rival)))
    heading, body = (table[0], table[1:]) if best.has_heading else (None, table)
    width = len(heading.cells) if heading else _most_common([len(x.cells) for x in body])
    width = min(width, max(len(line.values) for line in table))
    if width > MAX_COLUMNS or width * len(body) > MAX_CELLS:
        raise _too_large()
    return CsvLayout(best.separator, above, heading, body, width, ambiguities)


def _line_count(text: str) -> int:
    return max(text.count("\n"), text.count("\r"))


def _too_large() -> UnreadablePayloadError:
    reason = say("it has more than {columns} columns or {cells} cells")
    return UnreadablePayloadError(
        "CSV", reason.format(columns=MAX_COLUMNS, cells=grouped(MAX_CELLS))
    )


def _name(separator: str) -> Sentence | str:
    return say("tabs") if separator == "\t" else f'"{separator}"'


def _read(text: str, separator: str, limit: int = 0) -> list[Line]:
    """Return the records that are not empty. Raises csv.Error if a cell is too long."""
    physical = io.StringIO(text, newline="").readlines()
    reader = csv.reader(physical, delimiter=separator)
    lines: list[Line] = []
    start = 0
    for number, cells in enumerate(reader, 1):
        values = [cell.strip() for cell in cells]
        while values and not values[-1]:
            values.pop()
        if values:
            source = "".join(physical[start : reader.line_num]).rstrip("\r\n")
            lines.append(Line(number, cells, values, source))
            if len(lines) == limit:
                break
        start = reader.line_num
    return lines


def _most_common(widths: Sequence[int]) -> int:
    counts = Counter(width for width in widths if width > 1)
    return max(counts, key=lambda width: (counts[width], width), default=0)


def _try(
    sample: str, separator: str, has_declaration: bool, declared: str
) -> _Candidate | None:
    """Try to read the start of a text as a table with the given separator.

    Returns None if the result is not a table.
    """
    try:
        lines = _read(sample, separator, _SAMPLE_LINES)
    except csv.Error:
        return None
    if len(sample) == _SAMPLE_CHARACTERS and 1 < len(lines) < _SAMPLE_LINES:
        lines.pop()  # The last line of the sample may be truncated.
    skipped = int(has_declaration)
    lines = lines[skipped:]
    width = _most_common([len(line.cells) for line in lines])
    if not width or max(len(line.values) for line in lines) < _FEWEST_COLUMNS:
        return None
    regular = [line for line in lines if len(line.cells) == width]
    regularity = len(regular) / len(lines)
    scores = [heading_score(line.values) for line in lines[:-1]]
    payments = [at for at, line in enumerate(lines) if is_payment(line.values)]
    score = max(scores, default=0)
    if score and (
        score == _PAYMENT_HEADINGS or not payments or scores.index(score) < payments[0]
    ):
        start = scores.index(score)
        if any(x.filled > 1 and _DIGIT.search(x.text) for x in lines[start + 1 :]):
            evidence = max(score, _PAYMENT_HEADINGS * bool(payments))
            return _Candidate(evidence, regularity, separator, skipped + start, True)
    is_regular = regularity == 1 and len(lines) > 1
    is_nearly_regular = (
        regularity >= _NEARLY_REGULAR
        and min(len(regular), width) >= _FEWEST_REGULAR
        and sum(any(map(amounts.parse, line.values)) for line in regular) >= len(regular) - 1
    )
    is_payment_list = 2 * len(payments) >= len(regular) and len(payments) * 8 >= len(lines)
    if not (is_regular or is_nearly_regular or is_payment_list or separator == declared):
        return None
    start = _first_row(lines, payments)
    has_heading = not any(map(_is_value, lines[start].values)) and start + 1 < len(lines)
    evidence = _PAYMENT_HEADINGS * is_payment_list
    return _Candidate(evidence, regularity, separator, skipped + start, has_heading)


def _first_row(lines: Sequence[Line], payments: Sequence[int]) -> int:
    """Return the index of the first row of a table without recognised headings.

    Title lines above the table are skipped because they have fewer cells.
    """
    usual = _most_common([len(line.values) for line in lines])
    full = (at for at, x in enumerate(lines) if x.filled > 1 and len(x.values) >= usual)
    start = next(full, 0)
    if not payments:
        return 0 if lines[0].filled > 1 and len(lines[0].cells) >= usual else start
    start = payments[0]
    # Earlier rows belong to the table if they are as wide, even if a cell in them is damaged.
    while start and lines[start - 1].filled >= min(usual, lines[start].filled):
        start -= 1
        if not any(map(_is_value, lines[start].values)):
            break
    return start


def _is_value(cell: str) -> bool:
    """Return whether a cell is an account, a number or a date, and so not a heading."""
    if _YEAR.fullmatch(cell):
        return False
    return bool(amounts.parse(cell) or DATE.fullmatch(cell) or is_iban(cell))


def is_payment(values: Row) -> bool:
    """Return whether a row has an IBAN and a number."""
    return any(map(is_iban, values)) and any(map(amounts.parse, values))


def heading_score(values: Row) -> int:
    """Return a score from 0 to 3 for how much a row resembles a table's headings.

    An account heading adds 2 points and an amount heading adds 1.
    """
    cells = [cell for cell in values[: MAX_COLUMNS + 1] if cell]
    if len(cells) < _FEWEST_COLUMNS or any(map(_is_value, cells)):
        return 0
    meanings = [headings.classify(cell) for cell in cells]
    known = [
        meaning
        for meaning in meanings
        if meaning.role is not ColumnRole.UNKNOWN
        and meaning.words.count(" ") < _LONGEST_HEADING_WORDS
    ]
    has_account = any(meaning.role is ColumnRole.ACCOUNT for meaning in known)
    has_amount = any(meaning.rank > AmountRank.SECONDARY for meaning in known)
    is_terse = all(len(meaning.words.split()) <= _FEWEST_REGULAR for meaning in meanings)
    has_name = any(meaning.role is ColumnRole.NAME for meaning in known)
    is_list = has_account and (has_amount or (has_name and len(cells) > _FEWEST_REGULAR))
    if not is_list and not (is_terse and len(known) > 1):
        return 0
    return 2 * has_account + has_amount


def _stray_quotes(lines: Sequence[Line], separator: str) -> list[Sentence]:
    """Return a finding for the first row whose quotation marks are ambiguous.

    Different programs could split such a row differently.
    """
    for line in lines:
        if '"' not in line.text:
            continue
        try:
            next(csv.reader([line.text], delimiter=separator, strict=True))
            is_stray = line.text.count('"') % 2 == 1
        except csv.Error:
            is_stray = True
        # A quoted cell that contains whole rows hides them from the sum.
        hidden = (text for cell in line.cells if "\n" in cell for text in cell.split("\n"))
        if is_stray or any(is_payment(text.split(separator)) for text in hidden):
            message = say(
                "Row {number} has a stray quotation mark. Other programs may read different"
                " rows or columns."
            )
            return [message.format(number=line.number)]
    return []
