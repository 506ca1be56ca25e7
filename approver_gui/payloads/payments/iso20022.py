# SPDX-License-Identifier: Apache-2.0
"""Reads ISO 20022 payment orders: credit transfers (pain.001) and direct debits (pain.008).

Totals are computed from the payments and compared with those that the order states.

Source: ISO 20022, CustomerCreditTransferInitiation and CustomerDirectDebitInitiation. Italian
CBI orders have the same content in other outer elements.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from itertools import compress
from typing import NamedTuple

from approver_gui.payloads.payments import amounts
from approver_gui.payloads.payments.account_checks import (
    account_fault,
    failed_account,
    iban_element_fault,
)
from approver_gui.payloads.payments.bank_rules import check_elements
from approver_gui.payloads.payments.payment_checks import (
    UNREADABLE_AMOUNT,
    format_sums,
    summarise,
    sums_by_currency,
)
from approver_gui.payloads.preview import (
    ComparableFacts,
    Item,
    Payee,
    PayloadCheck,
    PayloadPreview,
    Payment,
    PreviewSection,
    Value,
    about_rows,
    check_results,
    compared,
    duplicate_fields_warning,
    filled,
    not_checked,
    shortened_value,
)
from approver_gui.payloads.tree import FieldRecord, complete, record_table
from approver_gui.text import Figures, Sentence, say

_ACCOUNT_IDS = ("IBAN", "Othr/Id", "BBAN", "UPIC", "PrtryAcct/Id")
_BANK_IDS = (
    *("BICFI", "BIC", "ClrSysMmbId/MmbId", "Nm"),
    # before the 2009 versions
    *("ClrSysMmbId/Id", "ClrSysMmbId/Prtry", "PrtryId/Id", "NmAndAdr/Nm", "CmbndId/BIC"),
    *(
        "CmbndId/ClrSysMmbId/Id",
        "CmbndId/ClrSysMmbId/Prtry",
        "CmbndId/PrtryId/Id",
        "CmbndId/Nm",
    ),
)


class _Scheme:
    """The element names and headings that differ between transfers and debits."""

    def __init__(self, *, is_debit: bool) -> None:
        self.is_debit = is_debit
        party, owner = ("Dbtr", "Cdtr") if is_debit else ("Cdtr", "Dbtr")
        self.transaction = "DrctDbtTxInf" if is_debit else "CdtTrfTxInf"
        self.amounts = ("InstdAmt",) if is_debit else ("Amt/InstdAmt", "Amt/EqvtAmt/Amt")
        self.name = f"{party}/Nm"
        self.alias = f"{party}Acct/Prxy/Id"
        self.accounts = tuple(f"{party}Acct/Id/{name}" for name in _ACCOUNT_IDS)
        self.banks = tuple(f"{party}Agt/FinInstnId/{name}" for name in _BANK_IDS)
        self.clearing = tuple(path for path in self.banks if "ClrSysMmbId" in path)
        self.ultimate = (f"Ultmt{party}/Nm", f"Ultmt{party}/Id/OrgId/Othr/Id")
        self.routing = (
            *(f"{party}Agt", f"{party}Acct/Prxy", f"Ultmt{party}/Nm", f"Ultmt{party}/Id"),
            *("IntrmyAgt", "ChqInstr/Dlvr", "InstrForCdtrAgt/Cd", "Amt/EqvtAmt/CcyOfTrf"),
        )
        self.owner = f"{owner}/Nm"
        self.own_accounts = tuple(f"{owner}Acct/Id/{name}" for name in _ACCOUNT_IDS)
        date = "ReqdColltnDt" if is_debit else "ReqdExctnDt"
        self.dates = (date, f"{date}/Dt", f"{date}/DtTm")
        decisive = (
            *(*self.amounts, self.name, self.alias, *self.accounts, *self.banks),
            *(self.ultimate[0], self.owner, *self.own_accounts, *self.dates),
            *("PmtMtd", "NbOfTxs", "CtrlSum", "GrpHdr/NbOfTxs", "GrpHdr/CtrlSum"),
        )
        self.single = {
            "/".join(steps[:length])
            for steps in (path.split("/") for path in decisive)
            for length in range(1, len(steps) + 1)
        }
        """The elements that determine a payment and may occur only once."""


_TRANSFER = _Scheme(is_debit=False)
_DEBIT = _Scheme(is_debit=True)
_SCHEMES = {
    "CstmrCdtTrfInitn": _TRANSFER,
    "pain.001.001.02": _TRANSFER,
    "CBIPaymentRequest": _TRANSFER,
    "CBICrossBorderPaymentRequestLogMsg": _TRANSFER,
    "CstmrDrctDbtInitn": _DEBIT,
    "pain.008.001.01": _DEBIT,
    "CBISDDReqLogMsg": _DEBIT,
}
_BLOCK = "PmtInf"
RECORD_NAMES = frozenset((*_SCHEMES, _BLOCK, _TRANSFER.transaction, _DEBIT.transaction))
"""The names of the XML elements that must be parsed into separate records."""

_CHARGES = {
    "DEBT": say("the payer"),
    "CRED": say("the payee"),
    "SHAR": say("shared by both parties"),
    "SLEV": say("as agreed between the banks"),
}
_METHODS = {"CHK": say("cheque"), "TRF": say("transfer"), "DD": say("direct debit")}
_BEARER = say("Charges paid by")
_IBAN = re.compile(r"[A-Z]{2}[0-9]{2}[A-Z0-9]{1,30}", re.ASCII)
_STEP = re.compile(r"(?:[^/]*:)?([^/\[]*)(?:\[[0-9]+\])?")
_AT_THE_TOP = re.compile(r"(?:[^/]*:)?Document/[^/\[]*")
_IN_AN_ENVELOPE = re.compile(rf"[^/]*/{_AT_THE_TOP.pattern}")
_CBI_AT_THE_TOP = re.compile(r"(?:[^/]*:)?CBI\w+")
_IN_A_CBI_BODY = re.compile(r"(?:[^/]*:)?CBIBdy\w+/CBIEnvel\w+(?:\[[0-9]+\])?/CBI\w+")
_CBI_BODY_FIELD = re.compile(
    r"[^/]*(?:/(?:PhyMsgInf\b.*|#comment|CBIEnvel[^/]*(?:@[^/]*|/#comment)))?"
)
_CBI_BODY_NAMESPACE = re.compile(r"urn:CBI:xsd:CBIBdy\w+(\.[0-9.]+)")
_ENVELOPE_FIELD = re.compile(r"[^/]*(?:/(?:[^/]*:)?(?:AppHdr\b.*|Document@[^/]*|#comment))?")
_Row = tuple[FieldRecord, tuple[Value, ...]]


@dataclass(frozen=True, slots=True)
class _Block:
    """A payment block: the payments that one account makes or collects on one day."""

    record: FieldRecord
    scheme: _Scheme
    payments: Sequence[Payment]


def content_namespace(name: str, namespace: str) -> str:
    """Return the namespace in which the children of a record's element are expected.

    This is the element's own, except that an order in a CBI body has a separate schema.
    """
    if name.startswith("CBI") and (body := _CBI_BODY_NAMESPACE.fullmatch(namespace)):
        return f"urn:CBI:xsd:{name}{body[1]}"
    return namespace


def read_order(
    root: FieldRecord, irregular: Iterable[tuple[FieldRecord, str]]
) -> PayloadPreview | None:
    """Preview the payment orders in an XML document, or return None if it has none.

    Args:
        root: The document, with a record for each element in ``RECORD_NAMES``.
        irregular: Elements that change the namespace or mix text with child elements.
    """
    orders = [record for record in root.children if _name(record) in _SCHEMES]
    blocks: list[_Block] = []
    rows: list[_Row] = []
    payments: list[Payment] = []
    totals: list[Sentence] = []
    for order in orders:
        scheme = _SCHEMES[_name(order)]
        first = len(payments)
        for record in _children(order, _BLOCK):
            start = len(payments)
            own_account = record.get(*scheme.own_accounts)
            due = record.get(*scheme.dates)
            is_cheque = record.get("PmtMtd") == "CHK"
            varying = ("PmtInfId", "NbOfTxs", "CtrlSum", *scheme.dates)
            steady = repr([it for it in record.fields.items() if it[0] not in varying])
            terms = _BlockTerms(own_account, due, steady)
            for transaction in _children(record, scheme.transaction):
                payment, cells = _read(transaction, scheme, len(payments) + 1, terms)
                if is_cheque:  # A cheque is not paid into the account named in the payment.
                    payment = replace(payment, routing=(*payment.routing, ("PmtMtd", "CHK")))
                payments.append(payment)
                rows.append((transaction, cells))
            blocks.append(_Block(record, scheme, payments[start:]))
            message = say("Payment block {number}: {what}").format(number=len(blocks))
            totals += (
                message.format(what=what)
                for what in _wrong_totals(record, "", payments[start:])
            )
        totals += _wrong_totals(order, "GrpHdr/", payments[first:])
    if not payments:
        return None
    is_debit = all(payment.is_debit for payment in payments)
    summary = summarise(payments)
    doubts = [*_ambiguities(orders, blocks, irregular)]
    if not _is_only_content(root, orders):
        doubts.append(
            say(
                "The payment order is embedded in another document. A bank may read the"
                " outer document instead."
            )
        )
    if uncounted := _count_transactions(root) - len(payments):
        message = say(
            "Payments that are in an unexpected part of the file and are not included in the"
            " totals: {count}."
        )
        doubts.append(message.format(count=uncounted))
        summary = say("a document in which some payments cannot be read")
    preview = PayloadPreview(
        say("direct debits (ISO 20022 pain.008)")
        if is_debit
        else say("payments (ISO 20022 pain.001)"),
        summary,
        (
            replace(_payments_table(rows, is_debit=is_debit), payments=tuple(payments)),
            _blocks_table(blocks, is_debit=is_debit),
            *map(_header, orders),
        ),
        comparable_facts=_traits(blocks, payments, is_debit=is_debit),
        doubts=tuple(doubts),
        checks=(
            *_check_totals(totals, payments, rows),
            *_check_accounts(blocks, rows),
            *_check_bank_rules(blocks, rows, payments),
        ),
        looks_like_payments=True,
        has_unread_payments=bool(uncounted),
    )
    return complete(preview, root)


def _name(record: FieldRecord) -> str:
    """Return the local name of a record's element."""
    step = _STEP.match(record.path.rpartition("/")[2])
    return step[1] if step else ""


def _children(record: FieldRecord, name: str) -> list[FieldRecord]:
    return [
        child
        for child in record.children
        if child.path.partition("[")[0] == name and "/" not in child.path
    ]


def _count_transactions(record: FieldRecord) -> int:
    own = _TRANSFER.transaction in record.path or _DEBIT.transaction in record.path
    return own + sum(map(_count_transactions, record.children))


def _is_only_content(root: FieldRecord, orders: Sequence[FieldRecord]) -> bool:
    """Return whether one payment order is the document's only content.

    A Business Application Header is allowed in addition. A CBI body can have several orders.
    """
    if all(_IN_A_CBI_BODY.fullmatch(order.path) for order in orders):
        return all(map(_CBI_BODY_FIELD.fullmatch, root.fields))
    if len(orders) > 1:
        return False
    if _AT_THE_TOP.fullmatch(orders[0].path) or _CBI_AT_THE_TOP.fullmatch(orders[0].path):
        return True
    return (
        _IN_AN_ENVELOPE.fullmatch(orders[0].path) is not None
        and all(map(_ENVELOPE_FIELD.fullmatch, root.fields))
        and any("AppHdr" in path for path in root.fields)
    )


# --- Payments ---


@lru_cache(maxsize=64)
def _history_paths(scheme: _Scheme, paths: tuple[str, ...]) -> tuple[list[str], list[str]]:
    """Return a transaction's routing field paths and its payment reference paths."""
    remittance = [path for path in paths if path.startswith("RmtInf/")]
    return (
        [path for path in paths if path.startswith(scheme.routing)],
        [path for path in remittance if "Ustrd" in path or path.endswith(("/Ref", "/Nb"))],
    )


class _BlockTerms(NamedTuple):
    """What a payment block states for all of its payments."""

    own_account: str
    due: str
    fields: str


def _read(
    record: FieldRecord, scheme: _Scheme, number: int, terms: _BlockTerms
) -> tuple[Payment, tuple[Value, ...]]:
    """Return a transaction's payment, and its cells for ``_payments_table``."""
    fields = record.fields
    name = record.claim(scheme.name)
    account = record.claim(*scheme.accounts)
    alias = record.claim(scheme.alias)
    bank = "" if _IBAN.fullmatch(account) else record.claim(*scheme.banks)
    code = (bank and record.claim(*scheme.clearing)) or bank  # It is more exact than a BIC.
    account_cell: Value = account
    if bank:
        shown = bank if code == bank else f"{code} ({bank})"
        account_cell = say("{account} at {bank}").format(account=account, bank=shown)
    former = None if code == bank else f"{bank} {alias}".strip()
    if alias:
        template = say("{account} (alias {alias})") if account else say("alias {alias}")
        account_cell = template.format(account=account_cell, alias=alias)

    amount_path = scheme.amounts[0] if scheme.amounts[0] in fields else scheme.amounts[-1]
    text = record.claim(amount_path)
    currency = record.claim(f"{amount_path}@Ccy")
    amount = amounts.amount(text)
    if amount is not None and amount < 0:
        amount = None
    amount_cell: Value = (
        f"{text} {currency}".strip()
        if amount is None
        else Figures(f"{amounts.shown(amount)} {currency}".strip())
    )
    if paid_in := record.claim("Amt/EqvtAmt/CcyOfTrf"):
        template = say("{amount}, paid out in {currency}")
        amount_cell = template.format(amount=amount_cell, currency=paid_in)

    purpose = record.claim("RmtInf/Ustrd", "RmtInf/Strd/CdtrRefInf/Ref")
    routing_paths, reference_paths = _history_paths(scheme, tuple(fields))
    payment = Payment(
        number,
        Payee(name, account, f"{code} {alias}".strip(), former),
        amount,
        currency or "?",
        " ".join([fields[path] for path in reference_paths]),
        terms.own_account,
        tuple([(path, fields[path]) for path in routing_paths]),
        scheme.is_debit,
        terms.due,
        block_fields=terms.fields,
    )
    charges = record.claim("ChrgBr")
    return payment, (
        name,
        account_cell,
        record.claim(*scheme.ultimate),
        amount_cell,
        purpose,
        record.claim("InstrForCdtrAgt/InstrInf", "InstrForCdtrAgt/Cd"),
        _CHARGES.get(charges, charges),
    )


_ULTIMATE_COLUMN = 2
_AMOUNT_COLUMN = 3


def _payments_table(rows: Sequence[_Row], *, is_debit: bool) -> PreviewSection:
    headings = (
        say("From") if is_debit else say("To"),
        say("Account"),
        say("Ultimate debtor") if is_debit else say("Ultimate creditor"),
        say("Amount"),
        say("Remittance information"),
        say("Instructions for the bank"),
        _BEARER,
    )
    title = say("Direct debits") if is_debit else say("Payments")
    has_ultimate = any(cells[_ULTIMATE_COLUMN] for _record, cells in rows)
    return _table(title, headings, rows, (0, 1, _AMOUNT_COLUMN), 2 + has_ultimate)


def _blocks_table(blocks: Sequence[_Block], *, is_debit: bool) -> PreviewSection:
    def cells(block: _Block) -> tuple[Value, ...]:
        record = block.record
        scheme = block.scheme
        charges = record.claim("ChrgBr")
        method = record.claim("PmtMtd")
        return (
            record.claim(*scheme.own_accounts),
            record.claim(scheme.owner),
            record.claim(*scheme.dates),
            str(len(block.payments)),
            format_sums(sums_by_currency(block.payments)) or "-",
            _METHODS.get(method, method),
            _CHARGES.get(charges, charges),
        )

    owner = say("Creditor") if is_debit else say("Payer")
    headings = (
        say("Creditor's account") if is_debit else say("Payer's account"),
        *(owner, say("Execution date"), say("Payments"), say("Sum"), say("Method"), _BEARER),
    )
    return _table(
        owner, headings, [(block.record, cells(block)) for block in blocks], range(5), 2
    )


def _table(
    title: Sentence,
    headings: Sequence[Value],
    rows: Sequence[_Row],
    required: Sequence[int],
    whole_columns: int,
) -> PreviewSection:
    """Build a table without the optional columns that are empty in every row."""
    columns = zip(*[cells for _record, cells in rows], strict=True)
    is_kept = [at in required or any(cells) for at, cells in enumerate(columns)]
    narrowed = ((record, tuple(compress(cells, is_kept))) for record, cells in rows)
    return record_table(title, [*compress(headings, is_kept)], narrowed, whole_columns)


def _header(order: FieldRecord) -> PreviewSection:
    rows = filled(
        (say("Order created"), order.claim("GrpHdr/CreDtTm")),
        (say("Initiating party"), order.claim("GrpHdr/InitgPty/Nm")),
        (say("Message ID"), order.claim("GrpHdr/MsgId")),
        (say("Stated number of payments"), order.claim("GrpHdr/NbOfTxs")),
        (say("Control sum"), order.claim("GrpHdr/CtrlSum")),
    )
    return PreviewSection(say("Order details"), rows)


# --- Checks ---


def _wrong_totals(
    record: FieldRecord, prefix: str, payments: Sequence[Payment]
) -> Iterator[Sentence]:
    """Yield a warning for each stated total that differs from the computed one."""
    count = record.fields.get(f"{prefix}NbOfTxs")
    total = record.fields.get(f"{prefix}CtrlSum")
    if count and amounts.amount(count) != len(payments):
        message = say("Payment count mismatch: the file states {told}, but contains {count}.")
        yield message.format(told=count, count=len(payments))
    if total and (sums := sums_by_currency(payments)):
        # ISO 20022 defines the control sum across all currencies.
        computed = amounts.total(sums.values())
        if amounts.amount(total) != computed:
            message = say(
                "Control sum mismatch: the file states {told}, but the payments total {sum}."
            )
            yield message.format(told=total, sum=amounts.shown(computed))


def _check_totals(
    failures: Sequence[Sentence], payments: Sequence[Payment], rows: Sequence[_Row]
) -> tuple[PayloadCheck, ...]:
    results = check_results(
        "totals", failures, say("Any totals stated in the file match the payments.")
    )
    unknown = next((payment for payment in payments if payment.amount is None), None)
    if unknown is None:
        return results
    message = say(
        "Totals were not checked: the amount of payment {number} is not a number or is"
        " negative ({text})."
    )
    text = rows[unknown.number - 1][1][_AMOUNT_COLUMN] or "-"
    numbers = (payment.number for payment in payments if payment.amount is None)
    message = message.format(number=unknown.number, text=text)
    skipped = not_checked(
        "totals", about_rows(message, UNREADABLE_AMOUNT, numbers, is_only=False)
    )
    return (*results, *skipped) if failures else skipped


def _check_bank_rules(
    blocks: Sequence[_Block], rows: Sequence[_Row], payments: Sequence[Payment]
) -> Iterator[PayloadCheck]:
    def place(at: int) -> Sentence:
        is_debit = payments[at].is_debit
        template = say("direct debit {number}") if is_debit else say("payment {number}")
        return template.format(number=at + 1)

    numbers = [number for number, block in enumerate(blocks, 1) if block.payments]
    yield from check_elements(
        [(block.record.fields, block.payments[0]) for block in blocks if block.payments],
        lambda at: say("payment block {number}").format(number=numbers[at]),
        are_blocks=True,
    )
    yield from check_elements([(rows[it.number - 1][0].fields, it) for it in payments], place)


def _account_fault(record: FieldRecord, paths: Sequence[str]) -> Sentence | None:
    if paths[0] in record.fields:
        return iban_element_fault(record.get(*paths))
    return account_fault(record.get(*paths), is_labelled_iban=False)


def _check_accounts(blocks: Sequence[_Block], rows: Sequence[_Row]) -> Iterator[PayloadCheck]:
    """Yield a failed check for each account that cannot be correct."""
    for number, block in enumerate(blocks, 1):
        record = block.record
        scheme = block.scheme
        if fault := _account_fault(record, scheme.own_accounts):
            place = say("payment block {number}").format(number=number)
            yield failed_account(fault, place, record.get(scheme.owner), ())
        template = say("direct debit {number}") if scheme.is_debit else say("payment {number}")
        for payment in block.payments:
            if fault := _account_fault(rows[payment.number - 1][0], scheme.accounts):
                place = template.format(number=payment.number)
                yield failed_account(fault, place, payment.payee.name, [payment.number])


@lru_cache(maxsize=64)
def _conflicting_choices(scheme: _Scheme, paths: tuple[str, ...]) -> list[str]:
    """Return the paths that occur together although the format allows only one of them."""
    choices = (scheme.accounts, scheme.amounts, scheme.own_accounts)
    present = ([path for path in choice if path in paths] for choice in choices)
    return [path for group in present if len(group) > 1 for path in group]


def _ambiguities(
    orders: Sequence[FieldRecord],
    blocks: Sequence[_Block],
    irregular: Iterable[tuple[FieldRecord, str]],
) -> Iterator[Sentence]:
    """Yield a warning for everything that two programs could read differently."""
    schemes = {order: _SCHEMES[_name(order)] for order in orders}
    for block in blocks:
        schemes |= dict.fromkeys((block.record, *block.record.children), block.scheme)
    twice: list[str] = []
    for record, scheme in schemes.items():
        if record.repeated:
            twice += (path for path in record.repeated if path in scheme.single)
        twice += _conflicting_choices(scheme, tuple(record.fields))
    yield from duplicate_fields_warning(twice)
    message = say(
        "{field} is in a different namespace or contains stray text, so a bank may ignore it."
    )
    for record, path in irregular:
        if record in schemes and "SplmtryData" not in path:
            yield message.format(field=path or record.path)
    if len({block.scheme for block in blocks}) > 1:
        yield say("The file contains both transfers and direct debits.")


def _traits(
    blocks: Sequence[_Block], payments: Sequence[Payment], *, is_debit: bool
) -> ComparableFacts:
    facts = [("payments", str(len(payments)))]
    sums = sums_by_currency(payments)
    facts += [(f"sum:{currency}", amounts.shown(sums[currency])) for currency in sums]
    owners = (block.record.get(block.scheme.owner) for block in blocks)
    accounts = (block.record.get(*block.scheme.own_accounts) for block in blocks)
    for name, values in (("who pays", owners), ("from account", accounts)):
        if text := ", ".join(filter(None, dict.fromkeys(values))):
            facts.append((name, shortened_value(text)))
    payees = tuple(dict.fromkeys(payment.payee for payment in payments))
    place = say("account of {name}")
    items = (
        Item(payee.name, payee.whole, place.format(name=payee.name or "-")) for payee in payees
    )
    return ComparableFacts(
        "pain.008" if is_debit else "pain.001",
        tuple(facts),
        compared(items),
        payees=payees,
        payments=tuple(payments),
    )
