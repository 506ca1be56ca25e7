# SPDX-License-Identifier: Apache-2.0
"""Finds details for which a bank may reject a payment. Each kind of fault is one note.

Sources: the ABA's Routing Number Policy, the Swiss Implementation Guidelines for the QR-bill,
and the EPC's guidance on addresses (EPC153-22).
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import lru_cache

from approver_gui.payloads.payments import amounts
from approver_gui.payloads.payments.account_checks import is_routing_number
from approver_gui.payloads.payments.headings import ColumnRole
from approver_gui.payloads.payments.payment_columns import Columns, Row, has_iban_form
from approver_gui.payloads.preview import (
    CheckOutcome,
    PayloadCheck,
    Payment,
    RowFinding,
    RowMark,
    Value,
    shortened_value,
)
from approver_gui.text import Sentence, say

type _Fault = tuple[int, Sentence]
"""The index of a row, and its fault."""

_ROUTING_DIGITS = 9
_SORT_CODE_DIGITS = 6
_MAY_BE_US_DOLLARS = ("", "$", "USD")
_PUNCTUATION = str.maketrans("", "", " -=\"'")
_ROUTING_HEADING = re.compile(r"routing|\baba\b")
_ABA_HEADING = re.compile(r"(?!.*(?:bic|swift|sort|bsb|blz|ifsc)).*\b(?:aba|fedwire)\b")
_NINE_DIGITS = re.compile("(?!00)[0-9]{9}")  # Most Canadian numbers start with two zeros.
_QR_IBAN = re.compile("(?:CH|LI)[0-9]{2}3[01][0-9]{3}[0-9A-Z]{12}")
_QR_REFERENCE = re.compile("[0-9]{27}")
_LONG_NUMBER = re.compile("[0-9]{20,}")
_QR_HEADING = re.compile(r"\b(?:qr|esr|ref)|referen")
_CARRIES = (0, 9, 4, 6, 8, 2, 7, 1, 3, 5)
_MEMBER_ID = re.compile("(.*/)ClrSysMmbId/(?:MmbId|Id)")
_ADDRESS_PART = re.compile("((?:Ultmt)?(?:Cdtr|Dbtr)/PstlAdr/).*")
_NO_TOWN = say(
    "An address lacks a separate town (TwnNm) or country (Ctry). SEPA and Swift payments need"
    " both from November 2026."
)


def _notes(
    faults: Iterable[_Fault], place: Callable[[int], Value], payments: Sequence[Payment]
) -> Iterator[PayloadCheck]:
    """Yield one note for each kind of fault. It marks the rows that are in ``payments``."""
    kinds: dict[str, dict[int, Sentence]] = {}
    for at, fault in faults:
        kinds.setdefault(fault.template, {}).setdefault(at, fault)
    label = say("Bank may reject")
    for rows in kinds.values():
        first = min(rows)
        where = place(first)
        if payments and (name := payments[first].payee.name):
            where = Sentence("{place} ({name})").format(place=where, name=name)
        message = say("A bank may reject {place}. {fault}")
        if len(rows) > 1:
            message = say("A bank may reject {place} and {count} more. {fault}")
            message = message.format(count=len(rows) - 1)
        message = message.format(place=where, fault=rows[first])
        if payments:
            marks = tuple([RowMark(payments[at].number, label, rows[at]) for at in rows])
            message = RowFinding(message.template, message.values, marks)
        yield PayloadCheck("bank rules", CheckOutcome.FAILED, message, is_note=True)


def _routing_faults(cells: Mapping[int, str], *, is_labelled_aba: bool) -> Iterator[_Fault]:
    """Check the routing numbers in one column or element, by row index.

    Other countries have "routing numbers" too. Without the label ABA, the numbers count as
    American only if most have that form, or are valid with their leading zeros.
    """
    numbers = {cell: cell.translate(_PUNCTUATION) for cell in {*cells.values()}}
    numbers = {cell: it for cell, it in numbers.items() if any(map(str.isdigit, it))}
    if not is_labelled_aba:
        numbers = {
            cell: it
            for cell, it in numbers.items()
            if it.isdigit() and len(it) != _SORT_CODE_DIGITS and not it.startswith("00")
        }
        whole = {it for it in numbers.values() if _NINE_DIGITS.fullmatch(it)}
        likely = sum(
            it in whole or is_routing_number(it.zfill(_ROUTING_DIGITS))
            for it in numbers.values()
        )
        if 2 * likely + bool(whole) <= len(numbers):
            return
    faults = {}
    for cell, number in numbers.items():
        if is_routing_number(number):
            continue
        if is_routing_number(number.zfill(_ROUTING_DIGITS)):
            message = say(
                "The US routing number {routing} is too short. A spreadsheet has probably"
                " dropped its leading zero."
            )
        elif len(number) == _ROUTING_DIGITS and number.isdigit():
            message = say("The US routing number {routing} has a wrong check digit.")
        else:
            message = say("The US routing number {routing} does not have nine digits.")
        faults[cell] = message.format(routing=shortened_value(cell))
    yield from ((at, faults[cell]) for at, cell in cells.items() if cell in faults)


def _may_be_american(payment: Payment) -> bool:
    return payment.currency in _MAY_BE_US_DOLLARS and not has_iban_form(payment.payee.account)


def _is_qr_reference(reference: str) -> bool:
    """Return whether a text has 27 digits, the last a recursive modulo 10 check digit."""
    if not _QR_REFERENCE.fullmatch(reference):
        return False
    carry = 0
    for digit in reference:
        carry = _CARRIES[(carry + int(digit)) % 10]
    return carry == 0


def _qr_fault(account: str, reference: str | None) -> Sentence | None:
    """Check a transfer's account and its QR reference, which is None if it has none."""
    if not _QR_IBAN.fullmatch(account):
        if reference is None:
            return None
        return say("A QR reference is given, but the account is not a QR-IBAN.")
    if not reference:
        return say("The account is a QR-IBAN, but no QR reference (QRR) is given.")
    if _is_qr_reference(reference):
        return None
    message = say("The QR reference {reference} has a wrong length or check digit.")
    return message.format(reference=shortened_value(reference))


def check_decimals(payments: Sequence[Payment]) -> Iterator[PayloadCheck]:
    """Note the amounts that are not a whole number of their currency's minor unit."""
    currencies = filter(amounts.has_minor_unit, {payment.currency for payment in payments})
    units = {currency: 10 ** amounts.minor_places(currency) for currency in currencies}
    message = say("The amount {amount} has more decimal places than {currency} allows.")
    faults = (
        (at, message.format(amount=amounts.shown(it.amount, 0), currency=it.currency))
        for at, it in enumerate(payments)
        if it.amount and units.get(it.currency, 0) % it.amount.as_integer_ratio()[1]
    )
    place = say("payment {number}")
    return _notes(faults, lambda at: place.format(number=payments[at].number), payments)


def check_table(
    columns: Columns,
    rows: Sequence[Row],
    payments: Sequence[Payment],
    place: Callable[[int], Value],
) -> Iterator[PayloadCheck]:
    """Check a CSV or JSON list of payments or payees. Each row has an item in ``payments``."""
    faults: list[_Fault] = []
    references = []
    for index, heading in enumerate(columns.headings):
        is_bank = heading.role in (ColumnRole.BANK_CODE, ColumnRole.ROUTING)
        if is_bank and _ROUTING_HEADING.search(heading.words):
            is_aba = bool(_ABA_HEADING.match(heading.words))
            cells = {
                at: row[index]
                for at, row in enumerate(rows)
                if is_aba or _may_be_american(payments[at])
            }
            faults += _routing_faults(cells, is_labelled_aba=is_aba)
        elif heading.role is not ColumnRole.ACCOUNT and _QR_HEADING.search(heading.words):
            references.append(index)
    for index in columns.accounts[:1] if columns.amounts else ():
        if columns.headings[index].words.endswith("iban"):
            message = say("The IBAN column contains no account number: {text}.")
            faults += (
                (at, message.format(text=shortened_value(row[index])))
                for at, row in enumerate(rows)
                if row[index] and not re.search("[0-9@]", payments[at].payee.account)
            )
    if columns.amounts and not columns.is_debit and (references or columns.references):
        for at, payment in enumerate(payments):
            account = payment.payee.account
            if not account.startswith(("CH", "LI")):
                continue
            texts = [rows[at][index].translate(_PUNCTUATION) for index in references]
            reference = next(filter(_is_qr_reference, texts), None)
            if reference is None and _QR_IBAN.fullmatch(account):
                texts += (rows[at][i].translate(_PUNCTUATION) for i in columns.references)
                reference = next(iter(_LONG_NUMBER.findall(" ".join(texts))), None)
            if fault := _qr_fault(account, reference):
                faults.append((at, fault))
    return _notes(faults, place, payments if columns.amounts else ())


@lru_cache(maxsize=64)
def _checked_paths(paths: tuple[str, ...]) -> tuple[dict[str, str], set[str]]:
    """Return the bank that each clearing member ID belongs to, and the parties' addresses."""
    return (
        {it[0]: it[1] for it in map(_MEMBER_ID.fullmatch, paths) if it},
        {it[1] for it in map(_ADDRESS_PART.fullmatch, paths) if it},
    )


def check_elements(
    records: Sequence[tuple[Mapping[str, str], Payment]],
    place: Callable[[int], Value],
    *,
    are_blocks: bool = False,
) -> Iterator[PayloadCheck]:
    """Check the fields of ISO 20022 transactions, or of blocks with their first payments."""
    faults: list[_Fault] = []
    routing: dict[tuple[str, bool], dict[int, str]] = {}
    for at, (fields, payment) in enumerate(records):
        banks, addresses = _checked_paths(tuple(fields))
        for path, bank in banks.items():
            system = f"{bank}ClrSysMmbId/ClrSysId/"
            code = fields.get(f"{system}Cd") or fields.get(f"{system}Prtry")
            is_aba = code == "USABA" or fields[path].startswith("USABA")
            if is_aba or (not code and _may_be_american(payment)):
                routing.setdefault((path, is_aba), {})[at] = fields[path].removeprefix("USABA")
        account = payment.payee.account
        # Cheques and other countries' domestic systems still accept free lines.
        if (
            not all(fields.get(f"{it}TwnNm") and fields.get(f"{it}Ctry") for it in addresses)
            and (has_iban_form(account) or any("/BIC" in path for path, _ in payment.routing))
            and ("PmtMtd", "CHK") not in payment.routing
        ):
            faults.append((at, _NO_TOWN))
        if not (are_blocks or payment.is_debit):
            is_qr = fields.get("RmtInf/Strd/CdtrRefInf/Tp/CdOrPrtry/Prtry") == "QRR"
            reference = fields.get("RmtInf/Strd/CdtrRefInf/Ref", "") if is_qr else None
            if fault := _qr_fault(account, reference):
                faults.append((at, fault))
    for (_path, is_aba), cells in routing.items():
        faults += _routing_faults(cells, is_labelled_aba=is_aba)
    return _notes(faults, place, () if are_blocks else [payment for _, payment in records])
