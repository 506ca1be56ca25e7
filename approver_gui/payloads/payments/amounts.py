# SPDX-License-Identifier: Apache-2.0
"""Parses formatted amounts and adds them exactly.

Ambiguous amounts are never guessed. Plain ``Decimal`` would accept ``1e999999`` and digits of
other scripts, and would round a sum.
"""

import re
from collections.abc import Iterable, Sequence
from decimal import Decimal, localcontext
from enum import Enum, auto
from typing import NamedTuple

from approver_gui.text import Figures

_EXACTLY = 120  # decimal precision: twice as many digits as an amount can have
_LONGEST_CELL = 100
_PLAIN = re.compile(r"[+-]?(?:[0-9]{1,40}(?:\.[0-9]{0,20})?|\.[0-9]{1,20})", re.ASCII)
_SCIENTIFIC = re.compile(r"-?[0-9]{1,30}(?:\.[0-9]{1,30})?(?:[eE][+-]?0?[0-2]?[0-9])?")
_COMMON = re.compile(r"-?[0-9]{1,40}([.,])[0-9]{2}")
_WITH_POINT = re.compile(
    r"(?:[0-9]{1,40}|(?=\.)"
    r"|[1-9][0-9]{0,2}([,' ])[0-9]{3}(?:\1[0-9]{3}){0,11}"
    r"|[1-9][0-9]?(?:,[0-9]{2}){1,8},[0-9]{3})"  # Indian digit grouping (lakh and crore)
    r"(?:\.[0-9]{1,20})?"
)
_AFFIXES = re.compile(r"([^0-9]*?)([.,]?[0-9](?:[0-9.,' ]*[0-9])?)([.,]--?)?([^0-9]*)")
_SIGNS = ("", "+", "-", "()")
_COMMA_AS_POINT = str.maketrans(",.", ".,")
_NO_GROUPS = str.maketrans("", "", ",' ")
_NO_SIGNS = str.maketrans("", "", "+-() ")
_TYPOGRAPHY = str.maketrans("\u00a0\u202f\u2009\u2019\u02bc\u2212\u2013\u2014", "   ''---")

_CODES = frozenset(
    re.findall(
        r"\w+",
        "AED AFN ALL AMD ANG AOA ARS AUD AWG AZN BAM BBD BDT BGN BHD BIF BMD BND BOB BRL BSD"
        " BTN BWP BYN BZD CAD CDF CHF CLP CNH CNY COP CRC CUP CVE CZK DJF DKK DOP DZD EGP ERN"
        " ETB EUR FJD FKP GBP GEL GHS GIP GMD GNF GTQ GYD HKD HNL HRK HTG HUF IDR ILS INR IQD"
        " IRR ISK JMD JOD JPY KES KGS KHR KMF KPW KRW KWD KYD KZT LAK LBP LKR LRD LSL LYD MAD"
        " MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MYR MZN NAD NGN NIO NOK NPR NZD OMR PAB"
        " PEN PGK PHP PKR PLN PYG QAR RON RSD RUB RWF SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD"
        " SSP STN SYP SZL THB TJS TMT TND TOP TRY TTD TWD TZS UAH UGX USD UYU UZS VES VND VUV"
        " WST XAF XCD XCG XOF XPF YER ZAR ZMW ZWG BTC ETH USDC USDT",
    )
)
"""The ISO 4217 currency codes, and a few unofficial codes that are in common use."""
_ALSO_WORDS = frozenset(("ALL", "BOB", "CUP", "GEL", "MAD", "PEN", "PHP", "TOP", "TRY"))
_SYMBOLS = dict(
    re.findall(
        r"(\S+)=(\S+)",
        "\u20ac=EUR EURO=EUR EUROS=EUR \u00a3=GBP FR.=CHF SFR.=CHF SFR=CHF KR=kr KR.=kr $=$"
        " US$=USD C$=CAD CA$=CAD A$=AUD AU$=AUD NZ$=NZD HK$=HKD S$=SGD R$=BRL MX$=MXN"
        " \u00a5=\u00a5 \uffe5=\u00a5 Z\u0141=PLN K\u010c=CZK FT=HUF LEI=RON \u20b9=INR"
        " \u20bd=RUB \u20ba=TRY \u20a9=KRW \u20aa=ILS \u20b4=UAH \u20a6=NGN \u0e3f=THB"
        " \u20b1=PHP \u20ab=VND",
    )
)
"""The currency for each upper-case symbol or abbreviation."""
_SHARED_SYMBOLS = {
    "$": re.compile("..D|MXN|ARS|CLP|COP|BRL|UYU|USD[CT]"),
    "kr": re.compile("SEK|NOK|DKK|ISK"),
    "\u00a5": re.compile("JPY|CN[YH]"),
}
"""Symbols that several currencies use, and the codes of those currencies."""
_NO_MINOR_UNIT = re.compile("BIF|CLP|DJF|GNF|ISK|JPY|KMF|KRW|PYG|RWF|UGX|VND|VUV|X[AOP]F")
_THREE_PLACES = re.compile("BHD|IQD|JOD|KWD|LYD|OMR|TND")
_GROUP_DIGITS = 3


class Number(str):
    """A number in a format such as JSON, in which a point is always the decimal separator."""

    __slots__ = ()


class WrittenAmount(NamedTuple):
    """The two possible values of a cell.

    One assumes that the decimal separator is a point, and the other that it is a comma.
    """

    with_point: Decimal | None
    with_comma: Decimal | None
    currency: str = ""


class Problem(Enum):
    """Why a cell in a column of amounts has no value."""

    NOT_A_NUMBER = auto()
    AMBIGUOUS = auto()
    OTHER_SEPARATOR = auto()
    SEPARATE_SCALE = auto()


class ColumnAmounts(NamedTuple):
    """The values and currencies of a column's cells, and any problems by cell index."""

    values: list[Decimal | None]
    currencies: list[str]
    problems: dict[int, Problem]


def amount(text: str) -> Decimal | None:
    """Parse an ``xs:decimal`` such as ``1234.50``, ``.50`` or ``+12.``.

    Returns None if the text has any other form.
    """
    return Decimal(text) if _PLAIN.fullmatch(text) else None


def total(amounts: Iterable[Decimal]) -> Decimal:
    """Return the exact sum of the amounts, without rounding."""
    with localcontext(prec=_EXACTLY):
        return sum(amounts, Decimal())


def shown(value: Decimal, least_places: int = 2) -> str:
    """Format an amount with thousands separators and all its decimal places."""
    whole, _, places = f"{value:,f}".partition(".")  # This ignores the context's precision.
    return Figures(f"{whole}.{places.ljust(least_places, '0')}".removesuffix("."))


def scaled(value: Decimal, places: int) -> Decimal:
    """Move an amount's decimal separator ``places`` digits left, without rounding."""
    with localcontext(prec=_EXACTLY):
        return value.scaleb(-places)


def currency_of(text: str) -> str:
    """Return the currency that a code or symbol stands for, or "" if it is neither."""
    upper = text.strip().upper()
    return upper if upper in _CODES else _SYMBOLS.get(upper, "")


def currency_in(label: str) -> str:
    """Return the currency that a label such as ``Amount (EUR)`` names, or ""."""
    spaced = re.sub(r"(?<=[a-z])(?=[A-Z])", " ", label[:_LONGEST_CELL])
    tokens = re.findall(r"[A-Z]{0,2}\$|[^\W\d_]{3,}|[^\w\s]", spaced)
    named = {currency_of(word) for word in tokens if word.upper() not in _ALSO_WORDS} - {""}
    return named.pop() if len(named) == 1 else ""


def common_currency(first: str, second: str) -> str | None:
    """Return the more specific of two currency names, such as ``USD`` rather than ``$``.

    Returns None if the names cannot mean the same currency.
    """
    if not first or not second or first == second:
        return first or second
    for symbol, code in ((first, second), (second, first)):
        if symbol in _SHARED_SYMBOLS and _SHARED_SYMBOLS[symbol].fullmatch(code):
            return code
    return None


def has_minor_unit(currency: str) -> bool:
    """Return whether ``minor_places`` is the limit for a currency, as it is for bank money."""
    is_known = currency in _CODES or currency in _SHARED_SYMBOLS
    return is_known and currency not in ("BTC", "ETH", "USDC", "USDT")


def minor_places(currency: str) -> int:
    """Return the number of decimal places of a currency's minor unit (ISO 4217)."""
    if _NO_MINOR_UNIT.fullmatch(currency):
        return 0
    return 3 if _THREE_PLACES.fullmatch(currency) else 2


def parse(cell: str) -> WrittenAmount | None:
    """Read an amount with optional grouping, sign and currency; return None for other text."""
    if isinstance(cell, Number):
        exact = Decimal(cell) if _SCIENTIFIC.fullmatch(cell) else None
        return None if exact is None else WrittenAmount(exact, exact)
    if common := _COMMON.fullmatch(cell):
        value = Decimal(cell.replace(",", "."))
        return WrittenAmount(value, None) if common[1] == "." else WrittenAmount(None, value)
    text = cell.strip()
    return _parse_formatted(text) if len(text) <= _LONGEST_CELL else None


def _parse_formatted(text: str) -> WrittenAmount | None:
    match = _AFFIXES.fullmatch(text if text.isascii() else text.translate(_TYPOGRAPHY))
    if match is None:
        return None
    before, digits, dash, after = match.groups("")
    if digits[0] == "." and before[-1:].isalpha():  # as in "Fr.50"
        before, digits = f"{before}.", digits[1:]
    sign = "".join(character for character in before + after if character in "+-()")
    symbols = [symbol for side in (before, after) if (symbol := side.translate(_NO_SIGNS))]
    currencies = [currency_of(symbol) for symbol in symbols]
    currency = common_currency(*(*currencies, "", "")[:2])
    if sign not in _SIGNS or (sign == "()" and ("(" in after or ")" in before)):
        return None
    if currency is None or "" in currencies:
        return None
    digits += f"{dash[0]}00" if dash else ""  # as in "12,-"
    minus = "-" if sign in ("-", "()") else ""
    with_point, with_comma = (
        Decimal(minus + spelling.translate(_NO_GROUPS))
        if _WITH_POINT.fullmatch(spelling)
        else None
        for spelling in (digits, digits.translate(_COMMA_AS_POINT))
    )
    if with_point is None and with_comma is None:
        return None
    return WrittenAmount(with_point, with_comma, currency)


def read_column(cells: Sequence[str], currencies: Sequence[str] = ()) -> ColumnAmounts:
    """Read a column of amounts, using the decimal separator of its unambiguous cells.

    ``1.204`` is about one in some countries and over a thousand in others. Such a cell gets a
    value only if other cells show which separator the column uses, or else if its currency
    does. It has three decimal places only if other cells, or its currency, also have three.

    Args:
        cells: The cells. Empty ones are reported as not being numbers.
        currencies: The currency that another column or the heading gives each cell, if any.
    """
    parsed = [parse(cell) for cell in cells]
    points = [cell.with_point for cell in parsed if cell and cell.with_comma is None]
    commas = [cell.with_comma for cell in parsed if cell and cell.with_point is None]
    uses_point = len(points) >= len(commas)
    settled = points if uses_point else commas
    has_fine_amounts: bool | None = None
    separators = {mark for cell in (() if settled else cells) for mark in ".," if mark in cell}
    result = ColumnAmounts([], [cell.currency if cell else "" for cell in parsed], {})
    for index, cell in enumerate(parsed):
        value = cell and (cell.with_point if uses_point else cell.with_comma)
        other = cell and (cell.with_comma if uses_point else cell.with_point)
        if cell is None:
            result.problems[index] = Problem.NOT_A_NUMBER
        elif value is None:
            result.problems[index] = Problem.OTHER_SEPARATOR
        elif other is not None and other != value:
            if has_fine_amounts is None:
                has_fine_amounts = any(_places(known) >= _GROUP_DIGITS for known in settled)
            currency = cell.currency or (currencies[index] if currencies else "")
            may_be_fine = has_fine_amounts or minor_places(currency) == _GROUP_DIGITS
            if len(separators) == 1 and has_minor_unit(currency):
                if not may_be_fine:
                    value = other if _places(value) else value
                elif separators != {"."}:  # Dinars are written with commas in both senses.
                    result.problems[index], value = Problem.AMBIGUOUS, None
            elif not settled or (_places(value) and not may_be_fine):
                result.problems[index], value = Problem.AMBIGUOUS, None
        result.values.append(value)
    return result


def first_ambiguous(cells: Sequence[str]) -> int | None:
    """Return the index of a cell such as ``1.250`` if no other cell shows the separator."""
    first = None
    for index, cell in enumerate(map(parse, cells)):
        if cell and None in cell[:2]:
            return None
        if cell and first is None and cell.with_point != cell.with_comma:
            first = index
    return first


def _places(value: Decimal | None) -> int:
    return 0 if value is None else -int(value.as_tuple().exponent)


def has_money_format(cell: str) -> bool:
    """Return whether a cell is a number with a separator or a currency.

    This distinguishes amounts from numeric IDs.
    """
    written = parse(cell)
    return written is not None and bool(written.currency or "." in cell or "," in cell)


def column(cells: Sequence[str]) -> tuple[Decimal, ...] | None:
    """Return a column's amounts if its cells identify it as a column of money.

    No heading is needed. Returns None if a cell has no value, if all cells are whole numbers or
    if the currencies differ.
    """
    values, currencies, problems = read_column(cells)
    if problems or len({*currencies} - {""}) > 1 or not any(map(has_money_format, cells)):
        return None
    return tuple(value for value in values if value is not None)
