# SPDX-License-Identifier: Apache-2.0
"""Selects a payload's main list, and describes each of its rows for the review."""

from collections.abc import Iterable, Iterator, Sequence
from decimal import Decimal
from itertools import zip_longest

from approver_gui.payloads.display import grouped_account, grouped_address
from approver_gui.payloads.formats import format_of
from approver_gui.payloads.history.payment_history import LastAmount, LastAmounts
from approver_gui.payloads.history.payment_runs import account_of, by_payee
from approver_gui.payloads.payments import amounts
from approver_gui.payloads.preview import (
    MOST_NAMED,
    Payee,
    PayloadPreview,
    Payment,
    PreviewSection,
    RowFinding,
    RowMark,
    Value,
)
from approver_gui.text import Figures, Sentence, say

_SHORT_LIST = 10
"""A table with up to this many rows is shown together with the other sections."""
_ID_FIELDS = ("PmtId/EndToEndId", "PmtId/InstrId", "PmtId/TxId", "PmtId/UETR")
"""The ISO 20022 fields that only identify a payment, and cannot redirect it."""
RowMarks = dict[int, list[RowMark]]
"""The marks of each payment, by payment number."""


class MainList:
    """The rows of a payload's main table. Several lists of payments are joined into one.

    Attributes:
        sections: The sections that contain the rows. Empty if the payload is not a list.
        other_sections: The sections that this list does not show completely.
        payments: The payment in each row. Empty if the rows are not payments.
        currency: The currency of all payments, or None if there are several.
        comes_first: False if the payload has something more important, such as scripts.
        is_transaction: Whether the payees are addresses, which have no names.
        removed: The number of rows at the end that are from an earlier file, not this one.
    """

    def __init__(self, preview: PayloadPreview) -> None:
        self.sections = [section for section in preview.parts if section.payments]
        self.payments: list[Payment] = []
        self._places: list[tuple[PreviewSection, int]] = []
        for section in self.sections:
            for line, payment in enumerate(section.payments):
                if payment:
                    self.payments.append(payment)
                    self._places.append((section, line))
        currencies = {payment.currency for payment in self.payments}
        self.currency = currencies.pop() if len(currencies) == 1 else None
        self._has_transfers = not all(payment.is_debit for payment in self.payments)
        self.comes_first = True
        self.removed = 0
        self.is_transaction = preview.transaction is not None
        if not self.sections and not self.is_transaction:
            self._choose_table(preview)
        self.other_sections = [
            section
            for section in preview.parts
            if not any(section is own for own in self.sections)
            or not all(section.payments)  # such as a row with a stated total
            or section.rows
            or section.text
            or section.left_out
        ]
        if preview.transaction and not self.payments:
            # The review already shows the key facts, so the fields of a call come before them.
            summary, last = preview.transaction.key_facts, preview.parts[-1]
            self.other_sections.sort(key=lambda item: item.rows == summary or item is last)

    def _choose_table(self, preview: PayloadPreview) -> None:
        longest = max(preview.parts, key=lambda section: len(section.lines), default=None)
        shortest = 0 if format_of(preview).is_list else _SHORT_LIST
        if longest is None or len(longest.lines) <= shortest or not longest.columns:
            return
        self.sections = [longest]
        self._places = [(longest, line) for line in range(len(longest.lines))]
        self.comes_first = longest is preview.parts[0] or not shortest

    def add_removed(self, accounts: Sequence[str]) -> range:
        """Add rows for an earlier file's payments, and return their negative numbers."""
        numbers = range(-1, -1 - len(accounts), -1)
        lines = tuple((account,) for account in accounts)
        section = PreviewSection(say("Removed"), columns=(say("Account"),), lines=lines)
        for line, (number, account) in enumerate(zip(numbers, accounts, strict=True)):
            self.payments.append(Payment(number, Payee("", account), None))
            self._places.append((section, line))
        self.removed += len(accounts)
        return numbers

    def is_removed(self, row: int) -> bool:
        return row >= len(self) - self.removed

    def __len__(self) -> int:
        return len(self._places)

    def cells(self, row: int) -> Sequence[Value]:
        section, line = self._places[row]
        return section.lines[line]

    def fields(self, row: int) -> list[tuple[Value, Value]]:
        """Return every field of a row as the file states it, with its heading or path."""
        section, line = self._places[row]
        fields = [*zip_longest(section.columns, section.lines[line], fillvalue="")]
        return [*fields, *(section.other_fields[line] if section.other_fields else ())]

    def payee(self, row: int) -> Value:
        """Return a payment's payee, with the ultimate creditor or debtor if there is one."""
        payment = self.payments[row]
        if self.is_removed(row):
            return say("(removed)")
        for path, name in payment.routing:
            if path in ("UltmtCdtr/Nm", "UltmtDbtr/Nm"):
                return say("{name}, for {ultimate}").format(
                    name=payment.payee.name, ultimate=name
                )
        if payment.is_debit and self._has_transfers:
            return say("{name} (direct debit)").format(name=payment.payee.name)
        return payment.payee.name

    def account(self, row: int) -> str:
        payee = self.payments[row].payee
        if self.is_transaction:
            return grouped_address(payee.account)
        if self.is_removed(row):
            return payee.account
        return f"{grouped_account(payee.account)} {payee.route}".strip()

    def amount(self, row: int, value: Decimal | None) -> Value:
        """Format an amount in a row's currency, which is omitted if all rows share it."""
        if value is None:
            return "" if self.is_removed(row) else "?"
        currency = self.payments[row].currency if self.currency is None else ""
        return Figures(f"{amounts.shown(value)} {currency}".strip())

    def further_fields(self, row: int) -> Iterator[tuple[Value, Value]]:
        """Yield a payment's fields that no other column of the table shows, except its IDs."""
        section, _line = self._places[row]
        payment = self.payments[row]
        payee = payment.payee
        shown = ("", payee.name, payee.account, payment.reference, payment.currency)
        for heading, value in self.fields(row):
            # The author of a CSV file can give any heading to any column.
            is_id = heading in _ID_FIELDS and heading not in section.columns
            if not (is_id or value in shown or _is_amount(value, payment.amount)):
                yield heading, value


def _is_amount(value: Value, amount: Decimal | None) -> bool:
    if isinstance(value, Figures):
        return True
    written = amounts.parse(value) if isinstance(value, str) and amount is not None else None
    return written is not None and amount in (written.with_point, written.with_comma)


def marks_by_payment(findings: Iterable[Sentence]) -> RowMarks:
    """Return the row marks of these findings, grouped by payment number."""
    marks: RowMarks = {}
    for finding in {id(finding): finding for finding in findings}.values():
        for mark in finding.marks if isinstance(finding, RowFinding) else ():
            own = marks.setdefault(mark.number, [])
            # A payment that is repeated thousands of times has one mark for each repetition.
            if len(own) < MOST_NAMED or all(other.label != mark.label for other in own):
                own.append(mark)
    return marks


def urgency_ranks(marks: RowMarks) -> dict[int, int]:
    """Rank the payments that have an urgent mark, in the order in which the labels appear."""
    labels: dict[str, int] = {}
    return {
        number: min(labels.setdefault(label, len(labels)) for label in urgent)
        for number, own in marks.items()
        if (urgent := [mark.label.template for mark in own if mark.is_urgent])
    }


def tick_groups(payments: Iterable[Payment], marks: RowMarks) -> list[list[Payment]]:
    """Group the marked payments by payee and account. One tick accepts a group.

    Each group starts with its most urgent payment, or else its most marked and largest one.
    """
    ranks = urgency_ranks(marks)

    def order(payment: Payment) -> tuple[bool, int, int, Decimal]:
        number = payment.number
        amount = payment.amount or Decimal()
        return number not in ranks, ranks.get(number, 0), -len(marks[number]), -amount

    # Payments without a name, such as those of a transaction, are accepted one by one.
    by_account: dict[str | int, list[Payment]] = {}
    for payment in (it for it in payments if it.number in marks):
        key = account_of(payment.payee) if payment.payee.name else payment.number
        by_account.setdefault(key, []).append(payment)
    groups = []
    for rows in by_account.values():  # Comparing names is slow, and seldom needed.
        is_single = len(rows) == 1
        groups += (
            [rows] if is_single else [sorted(it.payments, key=order) for it in by_payee(rows)]
        )
    return groups


def is_accepted_by_rows(finding: Sentence, numbers: set[int]) -> bool:
    """Return whether a finding is only about payments whose numbers are in ``numbers``."""
    return (
        isinstance(finding, RowFinding)
        and finding.is_only_about_rows
        and bool(finding.marks)
        and all(mark.number in numbers for mark in finding.marks)
    )


def largest_changes_first(payments: Sequence[Payment], last_amounts: LastAmounts) -> list[int]:
    """Return the indexes of the payments, by how much they differ from the usual total.

    A payment to a payee who has no usual total differs by its whole amount.
    """

    def difference(row: int) -> float:
        last = last_amounts.get(payments[row].number)
        if last is None:
            return abs(float(payments[row].amount or 0))
        return abs(float(last.now) - float(last.before if last.usual is None else last.usual))

    return sorted(range(len(payments)), key=difference, reverse=True)


def describe_change(last: LastAmount | None) -> Sentence:
    """Describe how an account's total differs from the last approved one."""
    if last is None:
        return say("Not compared")
    difference = amounts.total((last.now, last.before.copy_negate()))
    if not difference:
        return say("Same amount") if last.payments == 1 else say("Same total")
    sign = "+" if difference > 0 else "\u2212"
    text = Figures(sign + amounts.shown(difference.copy_abs()))
    template = Sentence("{amount}") if last.payments == 1 else say("{amount} in total")
    return template.format(amount=text)
