# SPDX-License-Identifier: Apache-2.0
"""Reads NACHA (ACH) files as payments, and recomputes their control records.

Two kinds of entry are listed separately and are not payments. A *prenote* tests an account
without moving money, so it must not make that account known to the history. An *offset* books
the total of a balanced file to the originator's account, so it would double the total.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date
from decimal import Decimal

from approver_gui.payloads.payments import amounts
from approver_gui.payloads.payments import nacha_records as ach
from approver_gui.payloads.payments.account_checks import is_routing_number
from approver_gui.payloads.payments.nacha_records import AchBatch, AchEntry, AchFile
from approver_gui.payloads.payments.payment_checks import (
    format_sums,
    summarise,
    sums_by_currency,
)
from approver_gui.payloads.payments.payment_lists import distinct_payees
from approver_gui.payloads.preview import (
    CheckOutcome,
    ComparableFacts,
    Item,
    Payee,
    PayloadCheck,
    PayloadPreview,
    Payment,
    PreviewSection,
    UnreadablePayloadError,
    Value,
    about_rows,
    check_results,
    compared,
    not_checked,
    shortened_value,
)
from approver_gui.payloads.tree import FieldRecord, complete, record_table
from approver_gui.text import Sentence, same_name, say

_CURRENCY = "USD"
_RECORDS_PER_BLOCK = 10
_HASH_MODULUS = 10**10
_EXCLUDES_DEBITS = {"220": True, "225": False}
"""The service classes for only credits and only debits."""
_OFFSET = re.compile(r"\bOFF-?SET\b", re.IGNORECASE)
_NOT_ASCII = re.compile(r"[^\0-\x7f]")
_AT_BANK = say("{account} at {bank}")
_IN_BATCH = say("Batch {number}: {what}")
type _Payments = Mapping[AchEntry, Payment]


def read_nacha(text: str, preamble: str = "") -> PayloadPreview:
    """Preview a text that begins with a NACHA file header, and any lines that precede it.

    Raises:
        UnreadablePayloadError: A record is malformed, missing or out of order.
    """
    transmission = _check_preamble(preamble)
    file = ach.parse(text)
    offsets, own_accounts = _find_offsets(file)
    paid: dict[AchEntry, Payment] = {}
    prenotes = list[AchEntry]()
    unread = list[AchEntry]()
    for batch in file.batches:
        # Without an offset, the bank uses the account that belongs to the company's ID.
        company = f"Company ID {batch.header.get(ach.COMPANY_ID)}"
        due = _effective_date(batch)
        for entry in batch.entries:
            if not entry.is_readable:
                unread.append(entry)
            elif not (entry.is_live or entry.cents):
                prenotes.append(entry)
            elif entry not in offsets:
                own_account = own_accounts.get(entry, company)
                paid[entry] = _payment(len(paid) + 1, entry, batch, own_account, due)
    payments = tuple(paid.values())
    is_debit = bool(payments) and all(payment.is_debit for payment in payments)
    table = _entry_table(say("Direct debits") if is_debit else say("Payments"), [*paid])
    parts = (
        replace(table, payments=payments),
        _entry_table(say("Offset entries"), [*offsets]),
        _entry_table(say("Prenotes and zero-dollar entries"), prenotes),
        _batch_table(file.batches),
        _details(file),
    )
    preview = PayloadPreview(
        say("direct debits (NACHA)") if is_debit else say("payments (NACHA)"),
        say("a document in which some payments cannot be read")
        if unread
        else _summary(payments),
        tuple(part for part in parts if part.lines or part.rows),
        notes=tuple(_notes(file, payments, [*offsets], len(prenotes))),
        comparable_facts=_traits(file, payments),
        doubts=tuple(_ambiguities(file, paid, text)),
        checks=(
            *transmission,
            *_check_unread(file),
            *check_results(
                "totals",
                _wrong_controls(file),
                say("The totals, counts and entry hashes of all control records are correct."),
            ),
            *check_results(
                "routing numbers",
                _wrong_routing_numbers(file, paid),
                say("Every routing number has the correct check digit."),
            ),
        ),
        looks_like_payments=True,
        has_unread_payments=bool(unread),
    )
    root = FieldRecord("", [("Line 1", preamble)] if preamble else [])
    root.children += (file.header, file.control)
    for batch in file.batches:
        root.children += (batch.header, *(it.record for it in batch.entries), batch.control)
    return complete(preview, root)


# --- Payments ---


def _dollars(cents: int) -> Decimal:
    return amounts.scaled(Decimal(cents), 2)


def _money(cents: int) -> str:
    return format_sums({_CURRENCY: _dollars(cents)})


def _cents(entries: Sequence[AchEntry], *, is_debit: bool) -> int:
    return sum(entry.cents for entry in entries if entry.is_debit == is_debit)


def _effective_date(batch: AchBatch) -> str:
    """Return a batch's effective date in ISO 8601, or "" if it is not a date."""
    text = batch.header.get(ach.EFFECTIVE_DATE)
    with suppress(ValueError):
        return date.fromisoformat(f"20{text[:2]}-{text[2:4]}-{text[4:]}").isoformat()
    return ""


def _payee(entry: AchEntry) -> Payee:
    return Payee(entry.record.get(ach.NAME), entry.record.get(ach.ACCOUNT), entry.routing)


def _payment(
    number: int, entry: AchEntry, batch: AchBatch, own_account: str, due: str
) -> Payment:
    # The description comes last. Otherwise "BILL" would label a customer's ID as an invoice.
    texts = (
        entry.record.get(ach.IDENTIFICATION),
        *(addenda.get(ach.REMITTANCE) for addenda in entry.record.children),
        batch.header.get(ach.DESCRIPTION),
    )
    return Payment(
        number,
        _payee(entry),
        _dollars(entry.cents),
        _CURRENCY,
        " ".join(filter(None, texts)),
        own_account,
        is_debit=entry.is_debit,
        due=due,
    )


def _find_offsets(file: AchFile) -> tuple[dict[AchEntry, None], dict[AchEntry, str]]:
    """Return the offset entries, and the offset account of each payment that they balance.

    The format does not mark offsets. An entry counts as one only if it exactly balances the
    opposite entries of its batch, or of the rest of the file. It must also be labelled as an
    offset, or be the only one in its direction and have the originator's name or bank.
    """
    labelled = set[AchEntry]()
    named = set[AchEntry]()
    at_bank = set[AchEntry]()
    scopes = []
    for batch in file.batches:
        header = batch.header
        company = same_name(header.get(ach.COMPANY))
        bank = header.get(ach.ORIGINATING_BANK)
        scopes.append(
            [it for it in batch.entries if it.is_readable and it.is_live and it.cents]
        )
        for entry in scopes[-1]:
            name = entry.record.get(ach.NAME)
            label = f"{name} {entry.record.get(ach.IDENTIFICATION)}"
            if _OFFSET.search(f"{label} {header.get(ach.DESCRIPTION)}"):
                labelled.add(entry)
            elif same_name(name[:16]) == company:
                named.add(entry)
            elif entry.routing.startswith(bank):
                at_bank.add(entry)
    offsets = dict[AchEntry, None]()
    accounts = dict[AchEntry, str]()
    for scope in (*scopes, [entry for entries in scopes for entry in entries]):
        for is_debit in (True, False):  # If either could be the offset, the credit is paid.
            free = [entry for entry in scope if entry not in offsets and entry not in accounts]
            side = [entry for entry in free if entry.is_debit == is_debit]
            others = [it for it in free if it.is_debit != is_debit and it not in labelled]
            candidates = [entry for entry in side if entry in labelled]
            if len(side) == 1 and (side[0] in named or side[0] in at_bank):
                candidates = side
            if not (is_debit or named.isdisjoint(others)):
                continue  # A credit that the originator funds is a payment, whatever its label.
            # With several accounts, no single one could be compared with the history.
            booked = {_payee(entry).whole for entry in candidates}
            total = _cents(candidates, is_debit=is_debit)
            if len(booked) == 1 and total == _cents(others, is_debit=not is_debit):
                offsets |= dict.fromkeys(candidates)
                accounts |= dict.fromkeys(others, booked.pop())
    return offsets, accounts


def _summary(payments: Sequence[Payment]) -> Sentence:
    """Summarise credits and debits separately, because their sum would mean nothing."""
    transfers = [payment for payment in payments if not payment.is_debit]
    debits = [payment for payment in payments if payment.is_debit]
    if transfers and debits:
        template = say("{transfers}, and {debits}")
        return template.format(transfers=summarise(transfers), debits=summarise(debits))
    return summarise(payments) if payments else say("a bank file that moves no money")


def _traits(file: AchFile, payments: tuple[Payment, ...]) -> ComparableFacts:
    facts = [("payments", str(len(payments)))]
    if len({payment.is_debit for payment in payments}) == 1:
        facts.append((f"sum:{_CURRENCY}", amounts.shown(sums_by_currency(payments)[_CURRENCY])))
    owners = (batch.header.get(ach.COMPANY) for batch in file.batches)
    accounts = (payment.own_account for payment in payments)
    for name, values in (("who pays", owners), ("from account", accounts)):
        if text := ", ".join(filter(None, dict.fromkeys(values))):
            facts.append((name, shortened_value(text)))
    payees = distinct_payees(payments)
    place = say("account of {name}")
    items = (Item(it.name, it.whole, place.format(name=it.name or "-")) for it in payees)
    return ComparableFacts(
        "nacha", tuple(facts), compared(items), payees=payees, payments=payments
    )


# --- Sections ---


def _entry_table(title: Sentence, entries: Sequence[AchEntry]) -> PreviewSection:
    def cells(entry: AchEntry) -> tuple[Value, ...]:
        record = entry.record
        record.claim(ach.AMOUNT)
        return (
            record.claim(ach.NAME),
            _AT_BANK.format(account=record.claim(ach.ACCOUNT), bank=record.claim(ach.ROUTING)),
            _money(entry.cents),
            say("direct debit") if entry.is_debit else say("transfer"),
        )

    headings = (say("Name"), say("Account"), say("Amount"), say("Method"))
    return record_table(title, headings, ((it.record, cells(it)) for it in entries), 2)


def _batch_table(batches: Sequence[AchBatch]) -> PreviewSection:
    def row(batch: AchBatch) -> tuple[FieldRecord, tuple[Value, ...]]:
        header = batch.header
        record = FieldRecord()
        record.children += (header, batch.control)
        stated_date = header.claim(ach.EFFECTIVE_DATE)
        return record, (
            header.claim(ach.COMPANY),
            header.claim(ach.COMPANY_ID),
            header.claim(ach.ENTRY_CLASS),
            header.claim(ach.DESCRIPTION),
            _effective_date(batch) or stated_date,
            _money(_cents(batch.entries, is_debit=False)),
            _money(_cents(batch.entries, is_debit=True)),
        )

    headings = (
        *(say("Company"), say("Company ID"), say("Entry class"), say("Entry description")),
        *(say("Execution date"), say("Total credits"), say("Total debits")),
    )
    return record_table(say("Batches"), headings, map(row, batches), 2)


def _details(file: AchFile) -> PreviewSection:
    rows: tuple[tuple[Value, Value], ...] = (
        *file.header.take_unclaimed(),
        *file.control.take_unclaimed(),
        (say("Filler records"), str(file.filler_count)),
    )
    return PreviewSection(say("Order details"), rows)


def _notes(
    file: AchFile, payments: Sequence[Payment], offsets: Sequence[AchEntry], prenotes: int
) -> Iterator[Sentence]:
    debits = [payment.number for payment in payments if payment.is_debit]
    if 0 < len(debits) < len(payments):
        yield say("The file contains both transfers and direct debits.")
    booked: dict[tuple[str, bool], int] = {}
    for entry in offsets:
        key = (_payee(entry).whole, entry.is_debit)
        booked[key] = booked.get(key, 0) + entry.cents
    for (account, is_debit), cents in booked.items():
        message = say(
            "An offset entry pays {amount} into {account}. It is not included in the total."
            " Check that this account is yours."
        )
        if is_debit:
            message = say(
                "An offset entry takes {amount} from {account}. It is not included in the"
                " total. Check that this account is yours."
            )
        yield message.format(amount=_money(cents), account=account)
    if prenotes:
        yield say(
            "Prenotes and zero-dollar entries, which move no money and are not compared with"
            " your history: {count}."
        ).format(count=prenotes)
    if undated := [at for at, it in enumerate(file.batches, 1) if not _effective_date(it)]:
        message = say("The effective date is not valid, so the bank may pay immediately.")
        yield _IN_BATCH.format(
            number=shortened_value(", ".join(map(str, undated))), what=message
        )


# --- Checks ---


def _check_preamble(line: str) -> tuple[PayloadCheck, ...]:
    """Name a bank's transmission line. More than one line, or a record, is not accepted."""
    if not line:
        return ()
    if line[0].isdigit() or len(line.splitlines()) > 1:
        raise UnreadablePayloadError("NACHA", say("other lines precede the file header"))
    message = say(
        "The first line is not a NACHA record: {line}. Some banks require such a transmission"
        " line, and others reject it."
    ).format(line=line)
    return (PayloadCheck("bank rules", CheckOutcome.FAILED, message, is_note=True),)


def _check_unread(file: AchFile) -> Iterator[PayloadCheck]:
    message = say(
        "Some payments were not checked and are not included in the total: batch {number}"
        " ({kind}) has entries of a type that cannot be read. They amount to {amount}."
    )
    for number, batch in enumerate(file.batches, 1):
        if cents := [entry.cents for entry in batch.entries if not entry.is_readable]:
            kind = batch.header.get(ach.ENTRY_CLASS)
            finding = message.format(number=number, kind=kind, amount=_money(sum(cents)))
            yield from not_checked("payments", finding)


def _computed_controls(entries: Sequence[AchEntry]) -> dict[str, int]:
    return {
        ach.CREDITS: _cents(entries, is_debit=False),
        ach.DEBITS: _cents(entries, is_debit=True),
        ach.ENTRY_COUNT: sum(1 + len(entry.record.children) for entry in entries),
        ach.ENTRY_HASH: sum(int(entry.routing[:-1]) for entry in entries) % _HASH_MODULUS,
    }


def _differences(control: FieldRecord, computed: Mapping[str, int]) -> Iterator[Sentence]:
    message = say("{field} is stated as {stated}, but the computed value is {computed}.")
    for name, value in computed.items():
        if (stated := int(control.get(name))) != value:
            show = _money if name in (ach.CREDITS, ach.DEBITS) else str
            yield message.format(field=name, stated=show(stated), computed=show(value))


def _wrong_controls(file: AchFile) -> Iterator[Sentence]:
    """Yield a warning for each value of a control record that contradicts the file."""
    computed = _computed_controls([entry for it in file.batches for entry in it.entries])
    computed[ach.BATCH_COUNT] = len(file.batches)
    # Some programs add a whole block of filler, and only some of those count it.
    counts = (file.record_count, file.record_count + file.filler_count)
    blocks = [-(-count // _RECORDS_PER_BLOCK) for count in counts]
    if int(file.control.get(ach.BLOCK_COUNT)) not in blocks:
        computed[ach.BLOCK_COUNT] = blocks[0]
    for what in _differences(file.control, computed):
        yield say("File control record: {what}").format(what=what)
    message = say("{field} is {first} in the header, but {second} in the control record.")
    for number, batch in enumerate(file.batches, 1):
        findings = [*_differences(batch.control, _computed_controls(batch.entries))]
        for name in (ach.SERVICE_CLASS, ach.COMPANY_ID, ach.ORIGINATING_BANK, ach.BATCH_NUMBER):
            first = batch.header.get(name)
            second = batch.control.get(name)
            if first != second:
                findings.append(message.format(field=name, first=first, second=second or "-"))
        yield from (_IN_BATCH.format(number=number, what=what) for what in findings)


def _about(message: Sentence, label: Sentence, entry: AchEntry, paid: _Payments) -> Sentence:
    """Name an entry in a message, and mark its row if it is a payment."""
    name = entry.record.get(ach.NAME, ach.ACCOUNT) or entry.record.path
    return about_rows(
        message.format(name=name), label, [paid[entry].number] if entry in paid else []
    )


def _wrong_routing_numbers(file: AchFile, paid: _Payments) -> Iterator[Sentence]:
    message = say("The routing number {routing} of {name} has a wrong check digit.")
    for entry in (entry for batch in file.batches for entry in batch.entries):
        if not is_routing_number(entry.routing):
            finding = message.format(routing=entry.routing)
            yield _about(finding, say("Invalid routing number"), entry, paid)


def _ambiguities(file: AchFile, paid: _Payments, text: str) -> Iterator[Sentence]:
    """Yield a warning for everything that a bank could refuse or read differently."""
    if foreign := _NOT_ASCII.search(text):
        yield say(
            "The file contains {character}, but NACHA allows only ASCII. A bank may read the"
            " following fields at other positions."
        ).format(character=foreign[0])
    for batch in file.batches:
        excludes_debits = _EXCLUDES_DEBITS.get(batch.header.get(ach.SERVICE_CLASS))
        for entry in batch.entries:
            if entry.is_readable:
                for message in _contradictions(entry, excludes_debits=excludes_debits):
                    yield _about(message, say("Invalid entry"), entry, paid)


def _contradictions(entry: AchEntry, *, excludes_debits: bool | None) -> Iterator[Sentence]:
    record = entry.record
    count = len(entry.record.children)
    if not record.get(ach.ACCOUNT):
        yield say("The entry for {name} has no account number.")
    if entry.cents and not entry.is_live:
        yield say(
            "The entry for {name} is a prenote or a zero-dollar entry, but has an amount. It is"
            " counted as a payment."
        )
    if entry.is_debit == excludes_debits:
        yield say(
            "The entry for {name} moves money in a direction that its batch's service class"
            " does not allow."
        )
    is_miscounted = record.fields.get(ach.ADDENDA_COUNT, f"{count:04}") != f"{count:04}"
    if is_miscounted or (record.get(ach.HAS_ADDENDA) == "1") != bool(count):
        yield say("The entry for {name} does not have the addenda records that it states.")
    if any(not addenda.get("Addenda Type Code") for addenda in record.children):
        yield say("The entry for {name} has an addenda record of an unexpected type.")
