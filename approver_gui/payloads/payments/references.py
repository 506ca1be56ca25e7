# SPDX-License-Identifier: Apache-2.0
"""Finds the payment references that identify a single debt, to detect duplicates.

"Invoice 4711" is paid once, while "Rent" and "Customer 4711" are expected to recur. A bare
"4711" can be either. The keywords are English, German and a few common ones from neighbouring
languages.
"""

import re
from enum import Enum, auto
from functools import lru_cache

from approver_gui.text import same_name

_MOST_CHARACTERS = 2000
_LABEL = r"(?:[ .:#-]{0,3}(?:number|nummer|num|no|nr|id|ref)\b)?[ .:#-]{0,3}"
_NUMBER = r"[a-z]{0,6}[-/]?[0-9][a-z0-9]{0,30}(?:[-/.][a-z0-9]{1,30}){0,6}"
_INVOICE = re.compile(
    r"\b(?:invoices?|inv|rechnung(?:en|s)?(?:nr|nummer)?|rechn|re|rg|r[eg]?nr|factures?"
    r"|fattura|fa[ck]tura|factuur|bill|beleg(?:nr)?)(?![a-z])"
    rf"{_LABEL}({_NUMBER}(?:(?:, ?| ?[+&] ?| and | und ){_NUMBER}){{0,50}})"
)
_RECURRING = re.compile(
    r"\b(?:customer|cust|client|kunde|kd|contract|vertrag|polic[ey]|versicherung|member|mitglied"
    r"|mandat|account|acct|konto|employee|staff|personnel|personal|pers|emp\b|tax|steuer|vat"
    r"|loan|darlehen|kredit|leas[ei]|subscription|abo|meter|z\u00e4hler|tenant|mieter|flat|unit"
    r"|apartment|wohnung|standing order|dauerauftrag|agreement|aktenzeichen|kassenzeichen)"
    rf"[a-z]{{0,14}}{_LABEL}{_NUMBER}(?: [0-9]{{2,6}}\b(?![-/.])){{0,6}}"
)
_REGULAR = re.compile(
    r"salar|wage|payroll|gehalt|lohn|\brent|miete|pension|premium|beitrag|membership|monthly"
    r"|weekly|monatlich|abschlag|allowance|subscription|insurance"
)
_INSTALMENT = re.compile(r"instal|\bpart|\brate\b|teilzahlung|anzahlung|deposit|\brest|balance")
_DATE = re.compile(
    r"\b(?:[0-9]{1,2}[./][0-9]{1,2}[./](?:20)?[0-9]{2}|20[0-9]{2}-[01][0-9]-[0-3][0-9])\b"
)
_PERIOD = re.compile(
    r"\b(?:jan|feb|m[a\u00e4]r|apr|ma[iy]|ju[nl]|aug|sep|o[ck]t|nov|de[cz])[a-z]{0,6}"
    r"[ ./-]{0,2}20[0-9]{2}\b|\b[01]?[0-9][./-]20[0-9]{2}\b|\b20[0-9]{2}[./-][0-9]{2,8}\b"
)
_DIGIT = re.compile("[0-9]")
_DIGITS = re.compile("[0-9]{3}")
_GROUP = re.compile("[0-9]+")
_LONGEST_SUFFIX = 2
_YEAR = re.compile(r"\b20[0-9]{2}\b")
_LISTED_NUMBER = re.compile(_NUMBER)
_ZEROS = str.maketrans("123456789", "0" * 9)
_PUNCTUATION = re.compile(r"[\W_]+")
_PREFIX = re.compile(r"^(?:inv|re|rg)(?=[0-9])")


class ReferenceKind(Enum):
    """The degree of certainty that a payment reference identifies a single debt."""

    INVOICE = auto()  # labelled as an invoice number
    DATED = auto()  # names a month of a year, or a serial number within a year
    UNLABELLED = auto()  # an unlabelled number, which may be an invoice number or may recur


@lru_cache(maxsize=1024)
def identifiers(reference: str) -> tuple[tuple[ReferenceKind, str], ...]:
    """Return the normalised identifiers in a payment reference.

    The result is empty for a reference that is expected to recur, such as "Rent".
    """
    if not _DIGIT.search(reference):
        return ()
    text = same_name(reference[:_MOST_CHARACTERS])
    invoices, is_instalment, is_regular = _layout(text.translate(_ZEROS))
    if invoices and is_instalment:
        return ((ReferenceKind.UNLABELLED, _plain(text)),)
    if invoices:
        return tuple([(ReferenceKind.INVOICE, _plain(text[span])) for span in invoices])
    rest = _DATE.sub(" ", _RECURRING.sub(" ", text))
    if _PERIOD.search(rest):
        return ((ReferenceKind.DATED, _plain(text)),)
    if not is_regular and _DIGITS.search(_YEAR.sub("", rest)):
        return ((ReferenceKind.UNLABELLED, _plain(text)),)
    return ()


@lru_cache(maxsize=1024)
def invoice_digits(reference: str) -> tuple[tuple[str, bool], ...]:
    """Return the digits of a reference's invoice numbers, without leading zeros.

    Each has a flag that is true if the digits are complete. A number with a short numeric
    suffix, such as 4711-2, is returned both with and without it.
    """
    text = same_name(reference[:_MOST_CHARACTERS])
    invoices, is_instalment, _is_regular = _layout(text.translate(_ZEROS))
    numbers = []
    for span in () if is_instalment else invoices:
        *start, last = groups = _GROUP.findall(text[span])
        numbers.append(("".join(group.lstrip("0") for group in groups), True))
        if (
            start
            and len(last) <= _LONGEST_SUFFIX < len(start[-1])
            and not _YEAR.match(start[-1])
        ):
            numbers.append(("".join(group.lstrip("0") for group in start), False))
    return tuple(numbers)


def _plain(text: str) -> str:
    if text.isdigit():
        return text
    text = _PUNCTUATION.sub("", text)
    return text if text[:1].isdigit() else _PREFIX.sub("", text)


@lru_cache(maxsize=1024)
def _layout(pattern: str) -> tuple[tuple[slice, ...], bool, bool]:
    """Locate the invoice numbers in a reference whose digits were replaced with zeros.

    The references in a large file share a few patterns, which makes the cache effective.

    Returns:
        The positions of the numbers, whether the reference mentions an instalment, and whether
        it mentions a regular payment.
    """
    spans = []
    for listed in _INVOICE.finditer(pattern):
        numbers = list(_LISTED_NUMBER.finditer(pattern, *listed.span(1)))
        # After a comma there may be a date or an amount instead of another invoice.
        spans += [
            slice(*number.span())
            for number in numbers
            if number is numbers[0]
            or ("000" in number[0] and numbers[0][0].endswith(number[0]))
        ]
    return tuple(spans), bool(_INSTALMENT.search(pattern)), bool(_REGULAR.search(pattern))
