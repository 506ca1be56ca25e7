# SPDX-License-Identifier: Apache-2.0
"""Finds every payment in a JSON document, and checks the totals that it states.

A payment is the innermost object that contains both an account and an amount, directly or in
nested objects. Payments at the same position in the document form a table, which is read like a
CSV table with the keys as headings. A payment inherits its currency, date and paying account
from the enclosing objects.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache

from approver_gui.payloads.generic.json_values import Container, Document, Leaf
from approver_gui.payloads.payments import amounts, headings
from approver_gui.payloads.payments.headings import AmountRank, ColumnHeading, ColumnRole
from approver_gui.payloads.payments.payment_checks import sums_by_currency
from approver_gui.payloads.payments.payment_columns import (
    IBAN_IN_TEXT,
    find_columns,
    has_iban_checksum,
    is_account_number,
    is_iban,
    plain_account,
)
from approver_gui.payloads.payments.payment_lists import (
    NO_AMOUNTS,
    Context,
    EntryTable,
    ListReading,
    TotalsCheck,
    currency_name,
)
from approver_gui.payloads.preview import (
    PayloadCheck,
    Payment,
    PreviewSection,
    UnreadablePayloadError,
    not_checked,
)
from approver_gui.payloads.tree import FieldRecord, record_table
from approver_gui.text import Sentence, say

MAX_LISTS = 1000
MAX_PAYMENT_KEYS = 100
INDEX = re.compile(r"\[[0-9]+\]")
_USUAL_COLUMNS = 12
_PAYMENT_LIST = re.compile(
    r"(?:payments|payouts|transfers|salaries|payroll|zahlungen|berweisungen|virements"
    r"|betalingen|pagos|bonifici)$",
    re.IGNORECASE,
)
_OWN_ACCOUNT = re.compile(
    r"(?:(?:header|meta|batch|company|firma|client|customer|initiator|bank|account|konto|iban"
    r"|kontonummer|number|no|id)(?: |$))+"
)
"""Matches keys that name a batch's paying account without a word such as "payer"."""
_COUNT = re.compile(
    r"(?:(?:header|summary|meta|grp hdr|totals?) )?(?:(?:payments?|transactions?|transfers?) )?"
    r"(?:count|anzahl|nb of txs|(?:number of|num) (?:payments|transactions|transfers))"
)
_ACCOUNT, _PAYER_ACCOUNT, _AMOUNT, _TOTAL, _NAME, _HAS_PAYMENTS, _HAS_LIST = (
    1 << bit for bit in range(7)
)
_OWN_FLAGS = _HAS_PAYMENTS - 1
_DECISIVE = (
    ColumnRole.ACCOUNT,
    ColumnRole.AMOUNT,
    ColumnRole.BANK_CODE,
    ColumnRole.CURRENCY,
    ColumnRole.NAME,
    ColumnRole.ROUTING,
    ColumnRole.SCALE,
)


@dataclass(slots=True)
class JsonPayments:
    """The payments of a document, their tables and the findings about them."""

    sections: list[PreviewSection] = field(default_factory=list)
    records: list[FieldRecord] = field(default_factory=list)
    listed: set[int] = field(default_factory=set)  # the indexes of the leaves in the tables
    payments: list[Payment] = field(default_factory=list)  # from the tables with amounts
    # entries from the tables without amounts
    accounts: list[Payment] = field(default_factory=list)
    ambiguities: list[Sentence] = field(default_factory=list)
    notes: list[Sentence] = field(default_factory=list)
    checks: list[PayloadCheck] = field(default_factory=list)
    is_payment_list: bool = False


def find_payments(document: Document) -> JsonPayments:
    """Extract and check the payments of a document.

    Raises:
        UnreadablePayloadError: There are too many different lists or keys.
    """
    return _Extractor(document).result


@lru_cache(maxsize=4096)
def _key_flags(key: str, parent_key: str) -> int:
    own = headings.classify(key)
    both = headings.classify(f"{parent_key}.{key}")
    is_generic = own.words in ("id", "number", "no", "identification") or own.currency
    heading = both if is_generic else own
    if heading.role is ColumnRole.ACCOUNT:
        return _PAYER_ACCOUNT if both.is_payer else _ACCOUNT
    if heading.rank > AmountRank.SECONDARY and both.rank is not AmountRank.SECONDARY:
        return _TOTAL if both.rank is AmountRank.TOTAL else _AMOUNT
    return (
        _NAME
        if own.role in (ColumnRole.NAME, ColumnRole.LAST_NAME) and not both.is_payer
        else 0
    )


def _flags(leaf: Leaf, parent: Container) -> int:
    key = leaf.key or ""
    flags = _key_flags(key[-100:], (parent.key or "")[-100:])
    if leaf.text[2:4].isdigit() and is_iban(leaf.text, is_account=True):
        if flags & (_ACCOUNT | _PAYER_ACCOUNT) or has_iban_checksum(leaf.text):
            outer = parent.parent.key if parent.parent and parent.key else ""
            is_payer = headings.classify(f"{outer or ''}.{parent.key or ''}.{key}").is_payer
            return _PAYER_ACCOUNT if is_payer else _ACCOUNT
    elif leaf.key is None and amounts.parse(leaf.text):
        return _AMOUNT
    return flags


def _relative(path: str, container: Container) -> str:
    return path[len(container.path) :].removeprefix(".")


def _value(leaf: Leaf) -> str:
    """Return a leaf as a table cell. Null and empty containers are missing values."""
    if isinstance(leaf.text, amounts.Number):
        return leaf.text
    return leaf.text.strip() if leaf.is_string or leaf.text in ("true", "false") else ""


def _is_element(container: Container) -> bool:
    return container.parent is not None and container.parent.is_array


def _is_in_payment_list(container: Container) -> bool:
    parent = container.parent
    return bool(parent and parent.is_array and _PAYMENT_LIST.search((parent.key or "")[-20:]))


class _Extractor:
    def __init__(self, document: Document) -> None:
        self.result = JsonPayments()
        self._leaves = document.leaves
        self._taken = bytearray(len(self._leaves))
        self._entries: dict[Container, list[int]] = {}
        self._unchecked: list[PayloadCheck] = []
        self._payments_in: dict[Container, list[Payment]] = {}
        self._find_entries(document.containers)
        if not self._entries:
            return
        self._surroundings = self._find_surroundings()
        self._contexts: dict[Container | None, Context] = {None: Context()}
        for entries in self._lists():
            self._read_list(entries)
        if self.result.payments:
            self._check_other_accounts()
            self._check_totals()
        elif self.result.accounts:
            self.result.notes.append(NO_AMOUNTS)

    # --- Identifying payment objects ---

    def _find_entries(self, containers: Sequence[Container]) -> None:
        flags: dict[Container, int] = dict.fromkeys(containers, 0)
        for leaf in self._leaves:
            if leaf.parent:
                flags[leaf.parent] |= _flags(leaf, leaf.parent)
        incomplete: list[Container] = []
        for container in containers:
            own = flags[container]
            parent = container.parent
            if self._is_payment(container, own, flags[parent] if parent else 0):
                self._take(container)
                own = _HAS_PAYMENTS | (_HAS_LIST if _is_in_payment_list(container) else 0)
            elif own & _HAS_PAYMENTS:
                own &= _HAS_PAYMENTS | (_HAS_LIST if container.is_array else 0)
            elif _is_element(container) and own & ~_NAME and not container.is_array:
                incomplete.append(container)
            if parent:
                is_list = container.is_array and container.size > 1
                is_sibling = parent.is_array and parent.size > 1
                flags[parent] |= own & ~_OWN_FLAGS if is_list or is_sibling else own
        for container in reversed(incomplete):
            if not self._taken[container.start]:
                parent = container.parent
                has_siblings = parent is not None and flags[parent] & _HAS_PAYMENTS
                if has_siblings or flags[container] & (_ACCOUNT | _NAME):
                    self._take(container)

    @staticmethod
    def _is_payment(container: Container, flags: int, parent_flags: int) -> bool:
        # An object that contains payments is usually a batch, with the paying account and a
        # total.
        if flags & _HAS_PAYMENTS:
            return bool(flags & _ACCOUNT and flags & _AMOUNT and not flags & _HAS_LIST)
        if not flags & (_AMOUNT | _TOTAL):
            return False
        if _is_element(container):
            return bool(flags & (_ACCOUNT | _PAYER_ACCOUNT)) or _is_in_payment_list(container)
        # In {"name": ..., "transfer": {"iban": ..., "amount": ...}}, the outer object is the
        # payment, because it has the name.
        parent = container.parent
        is_part = parent and _is_element(parent) and parent_flags & _OWN_FLAGS == _NAME
        return bool(flags & _ACCOUNT and (flags & _NAME or not is_part))

    def _take(self, container: Container) -> None:
        indexes = [at for at in range(container.start, container.end) if not self._taken[at]]
        self._taken[container.start : container.end] = b"\1" * (container.end - container.start)
        if indexes:
            self._entries[container] = indexes

    def _lists(self) -> Iterator[list[Container]]:
        lists: dict[tuple[str, bool], list[Container]] = {}
        for entry in sorted(self._entries, key=lambda container: container.start):
            position = INDEX.sub("[]", entry.parent.path) if entry.parent else "."
            lists.setdefault((position, entry.is_array), []).append(entry)
        if len(lists) > MAX_LISTS:
            reason = say("it has more than {limit} different lists of payments")
            raise UnreadablePayloadError("JSON", reason.format(limit=MAX_LISTS))
        return iter(lists.values())

    # --- Values inherited from enclosing objects ---

    def _find_surroundings(self) -> dict[Container, list[tuple[int, ColumnHeading]]]:
        """Group the values that are not part of a payment by their enclosing container.

        Each value is assigned to the innermost object or array around it that contains
        payments.
        """
        surroundings: dict[Container, list[tuple[int, ColumnHeading]]] = {}
        for entry in self._entries:
            parent = entry.parent
            while parent and parent not in surroundings:
                surroundings[parent], parent = [], parent.parent
        for at, leaf in enumerate(self._leaves):
            if not self._taken[at]:
                parent = leaf.parent
                while parent and parent not in surroundings:
                    parent = parent.parent
                if parent:
                    path = INDEX.sub("", _relative(leaf.path, parent)[-200:])
                    surroundings[parent].append((at, headings.classify(path)))
        return surroundings

    def _context(self, container: Container | None) -> Context:
        if container and container not in self._contexts:
            values: dict[ColumnRole, set[str]] = {}
            for at, heading in self._surroundings[container]:
                leaf = self._leaves[at]
                role = ColumnRole.ACCOUNT if is_iban(leaf.text) else heading.role
                is_own = heading.is_payer or _OWN_ACCOUNT.fullmatch(heading.words)
                if role is ColumnRole.ACCOUNT and not (is_own and is_account_number(leaf.text)):
                    continue
                if _value(leaf):
                    values.setdefault(role, set()).add(_value(leaf))
            accounts = values.get(ColumnRole.ACCOUNT, set())
            values[ColumnRole.ACCOUNT] = {
                it for it in accounts if is_iban(it, is_account=True)
            } or accounts
            only = {role: min(texts) for role, texts in values.items() if len(texts) == 1}
            outer = self._context(container.parent)
            self._contexts[container] = Context(
                currency_name(only.get(ColumnRole.CURRENCY, "")) or outer.currency,
                only.get(ColumnRole.ACCOUNT, outer.own_account),
                only.get(ColumnRole.DUE, outer.due),
            )
        return self._contexts[container]

    # --- Tables ---

    def _column_paths(self, rows: Sequence[dict[str, Leaf]]) -> list[str]:
        """Return the paths of the fields to show as table columns.

        These are all fields that affect a payment, and any other fields that occur frequently.
        """
        counts = Counter(path for row in rows for path in row)
        repeated = {path.partition("[2]")[0] for path in counts if "[2]" in path} - {""}
        paths = [p for p in counts if "[" not in p or p.partition("[")[0] not in repeated]
        with_ibans = {
            path
            for row in rows
            for path, leaf in row.items()
            if leaf.text[2:4].isdigit() and leaf.text[:2].isalpha() and is_iban(leaf.text)
        }
        chosen = {
            path
            for path in paths
            if path in with_ibans or headings.classify(path).role in _DECISIVE
        }
        if len(chosen) > MAX_PAYMENT_KEYS:
            reason = say("its payments have more than {limit} different keys")
            raise UnreadablePayloadError("JSON", reason.format(limit=MAX_PAYMENT_KEYS))
        others = sorted((p for p in paths if p not in chosen), key=lambda p: -counts[p])
        known = [
            p
            for p in others
            if headings.classify(p).role not in (ColumnRole.UNKNOWN, ColumnRole.OTHER)
        ]
        chosen.update(known[:_USUAL_COLUMNS], others[: max(0, _USUAL_COLUMNS - len(chosen))])
        return [path for path in paths if path in chosen]

    def _read_list(self, entries: Sequence[Container]) -> None:
        result = self.result
        leaves = self._leaves
        fields = [
            {_relative(leaves[at].path, entry): leaves[at] for at in self._entries[entry]}
            for entry in entries
        ]
        paths = self._column_paths(fields)
        rows = [[_value(row[path]) if path in row else "" for path in paths] for row in fields]
        columns = find_columns([""] * len(paths) if entries[0].is_array else paths, rows)
        is_named_list = _is_in_payment_list(entries[0]) and columns.amounts and columns.names
        if not (columns.accounts or columns.is_payment_list or is_named_list):
            return
        contexts = [self._context(entry.parent) for entry in entries]
        table = EntryTable(
            paths, columns, rows, lambda at: entries[at].path or "JSON", contexts
        )
        reading = ListReading(table, len(result.payments) + 1)
        result.checks += reading.invalid_accounts
        shown = {*paths}
        extras = [
            [(p, leaf.text) for p, leaf in row.items() if p not in shown] for row in fields
        ]
        payments = reading.distinguished([[text for _path, text in row] for row in extras])
        if columns.amounts:
            result.payments += payments
            result.is_payment_list |= columns.is_payment_list
            result.ambiguities += reading.ambiguities
            result.notes += reading.notes
            self._unchecked += reading.unchecked
            for entry, payment in zip(entries, payments, strict=True):
                parent = entry.parent
                while parent:
                    self._payments_in.setdefault(parent, []).append(payment)
                    parent = parent.parent
        else:
            result.accounts += payments
            result.notes += reading.ambiguities[:1]
            message = say("Totals were not checked: no amount was recognised in {place}.")
            self._unchecked += not_checked("totals", message.format(place=table.place(0)))
        for entry, row in zip(entries, extras, strict=True):
            result.listed.update(self._entries[entry])
            for path, text in row:
                if has_iban_checksum(text):
                    self._report_account(f"{entry.path}.{path}".removeprefix("."))
        order = (*columns.leading, *(i for i in range(len(paths)) if i not in columns.leading))
        section = self._section(
            entries, fields, [paths[i] for i in order], len(columns.leading)
        )
        listed = tuple(reading.payments) if columns.amounts else ()
        result.sections.append(replace(section, payments=listed))

    def _section(
        self,
        entries: Sequence[Container],
        fields: Sequence[dict[str, Leaf]],
        paths: Sequence[str],
        whole_columns: int,
    ) -> PreviewSection:
        rows = []
        for entry, row in zip(entries, fields, strict=True):
            record = FieldRecord(entry.path)
            record.fields.update({path: leaf.shown for path, leaf in row.items()})
            record.claim_exactly(paths)
            self.result.records.append(record)
            cells = [record.fields.get(path, "") for path in paths]
            rows.append((record, (*cells, entry.path)))
        return record_table(say("Payments"), (*paths, say("Position")), rows, whole_columns)

    # --- Checks ---

    def _report_account(self, path: str) -> None:
        message = say(
            "The account in {place} was not checked, because it does not belong to a"
            " recognised payment."
        )
        self._unchecked += not_checked("payees", message.format(place=path))

    def _check_other_accounts(self) -> None:
        """Report IBANs that belong neither to a payment nor to the payer."""
        payments = (*self.result.payments, *self.result.accounts)
        known = {text for p in payments for text in (p.own_account, p.payee.account)}
        for at, leaf in enumerate(self._leaves):
            if at in self.result.listed:
                continue
            for match in IBAN_IN_TEXT.finditer(f"{leaf.path[-200:]}\n{leaf.text}"):
                is_new = plain_account(match[0]) not in known and has_iban_checksum(match[0])
                heading = headings.classify(leaf.path)
                is_own = heading.is_payer or (payments[0].is_debit and heading.is_payee)
                if is_new and not is_own:
                    self._report_account(leaf.path)
                    return

    def _check_totals(self) -> None:
        check = TotalsCheck()
        for container, values in self._surroundings.items():
            payments = self._payments_in.get(container, [])
            sums = sums_by_currency(payments) if values else {}
            currencies = {
                self._leaves[at].parent: currency_name(self._leaves[at].text)
                for at, heading in values
                if heading.role is ColumnRole.CURRENCY
            }
            for at, heading in values if payments else ():
                leaf = self._leaves[at]
                if _COUNT.fullmatch(heading.words) and leaf.text.isdecimal():
                    check.compare_count(str(leaf.text), [len(payments)])
                elif sums and _is_stated_total(leaf, heading, container, len(payments)):
                    currency = heading.currency or currencies.get(leaf.parent, "")
                    label = container.path or say("the payments")
                    is_minor = heading.is_minor_unit
                    check.compare(label, leaf.text, [sums], currency, is_minor_unit=is_minor)
        self.result.notes += dict.fromkeys(check.notes)
        self.result.checks += check.results(self._unchecked)


def _is_stated_total(
    leaf: Leaf, heading: ColumnHeading, container: Container, count: int
) -> bool:
    if heading.rank < AmountRank.TOTAL or not re.search("[0-9]", leaf.text):
        return False
    if leaf.text == str(count):  # "total" can also be the number of entries
        return False
    tokens = [word for word in heading.words.split() if not amounts.currency_of(word)]
    rest = re.sub(
        r"\b(?:header|summary|meta|grp|hdr|batch|control|ctrl|grand|payments?|value|amount|amt"
        r"|totals?|sum|cents|minor|units|in|(?:gesamt|kontroll)?(?:summe|betrag)|gesamt)\b",
        "",
        " ".join(tokens),
    )
    return not rest.strip() and heading.words != "value" and not container.is_array
