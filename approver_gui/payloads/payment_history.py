# SPDX-License-Identifier: Apache-2.0
"""Compares payments with those approved earlier for the same key, in any file format.

Names, accounts, routing fields and references are stored only as salted hashes. Amounts are
stored under the hash of the payee's account.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from functools import cache, lru_cache
from itertools import islice
from typing import Annotated, NamedTuple

from approver_gui.incoming.records import Omitted
from approver_gui.payloads.comparing import (
    EarlierPayees,
    PayeeState,
    StringMap,
    payee_warnings,
    salted_hash,
)
from approver_gui.payloads.payments import format_sums
from approver_gui.payloads.preview import (
    ComparableFacts,
    Field,
    Payee,
    Payment,
    about_rows,
    cut,
)
from approver_gui.payloads.references import ReferenceKind, identifiers
from approver_gui.text import Sentence, same_name, say

MAX_PAYEES, MAX_REFERENCES = 50_000, 100_000
"""The maximum numbers of payees and references stored for one key.

The least recently paid are dropped first.
"""
AMOUNTS_KEPT = 6
"""The number of totals stored for each account and currency."""
HIGH_FACTOR, HIGH_INCREASE, ALWAYS_HIGH_FACTOR = 3, 1000, 10
"""The thresholds for an unusually high total.

A total is unusual if it is at least three times the highest earlier total and at least 1,000
higher, or if it is at least ten times that total.
"""
TRANSFER, DEBIT = "T", "D"
_MONTHLY_DAYS = 25
# After this many look-alike checks, further payees are simply reported as new.
_MOST_LOOKS = 500
_RECURS = "*"
_SYMBOLS = {"\u20ac": "EUR", "\u00a3": "GBP", "$": "$", "US$": "USD"}
_PUNCTUATION = re.compile(r"[\W_]+")
_CODE = re.compile("[A-Z]{3}")
_BIC = re.compile("[A-Z]{6}[A-Z0-9]{2}(?:[A-Z0-9]{3})?")
_BANK_FIELD = re.compile(r"^(?:cdtr|dbtr)agt|bic|swift|bank|blz|sort|routing|aba|clearing")
_THIRD_PARTY = re.compile("intrmy|interm|corresp|ultmt|ultimate|zwischen")
_BANK_CODE, _BANK_DETAIL, _OTHER_ROUTING = "b", "d", "o"
_STORED_ACCOUNT = re.compile(r"[^|]*\|[0-9]\|[^|]*\|(?:[TD]:[A-Z$]*:[0-9]+(?:\.[0-9]+)? )*")
_STORED_REFERENCE = re.compile(r"\*|[0-9]{1,7} \S+")


@dataclass(frozen=True, slots=True)
class PaymentHistory:
    """The payments approved for one key. Each mapping lists its oldest entry first."""

    # for each payee name: the accounts in the last file that paid this payee, separated by
    # spaces
    names: StringMap = field(default_factory=dict)
    accounts: StringMap = field(default_factory=dict)  # see ``_Account``
    # for each account and reference identifier: the day and the amount, or "*" if the reference
    # is known to recur
    references: StringMap = field(default_factory=dict)
    own_accounts: frozenset[str] = frozenset()
    directions: frozenset[str] = frozenset()
    # The kinds of payment file that an older version approved without recording the payees.
    unrecorded: frozenset[str] = frozenset()
    # whether some payees are recorded only with the stored payloads
    has_older_payees: bool = False
    is_truncated: bool = False
    # for each unlabelled reference, its account; needed only to combine histories
    unlabelled: Annotated[StringMap | None, Omitted(None)] = None

    def is_valid(self) -> bool:
        """Return whether the records that were loaded from a file can be parsed."""
        return all(map(_STORED_ACCOUNT.fullmatch, self.accounts.values())) and all(
            map(_STORED_REFERENCE.fullmatch, self.references.values())
        )


class _Account(NamedTuple):
    """A payee's account. It is stored as one string, because there can be very many."""

    kind: str = ""  # the kind of the last file that paid this account
    # the number of distinct unlabelled references for this account, up to 9
    references: str = "0"
    # routing fields, separated by spaces; each is a type letter followed by the value's hash
    routing: str = ""
    totals: str = ""  # such as "T:EUR:2000.00 ", oldest first


Salted = tuple[bytes, PaymentHistory]


class LastAmount(NamedTuple):
    """An account's total in this file and in the last approved file that paid it.

    Both totals have the same currency and direction.
    """

    before: Decimal
    now: Decimal
    payments: int = 1  # the number of payments that add up to ``now``


LastAmounts = Mapping[int, LastAmount]
"""The comparable totals by payment number."""


@dataclass(frozen=True, slots=True)
class PaymentFindings:
    """The result of comparing a file's payments with the history."""

    warnings: tuple[Sentence, ...] = ()
    notes: tuple[Sentence, ...] = ()
    known: frozenset[tuple[str, str]] = frozenset()  # the names and accounts paid before
    last_amounts: LastAmounts | None = None  # None if no earlier payments are recorded


def payments_of(traits: ComparableFacts) -> Sequence[Payment]:
    """Return a payload's payments. Payees listed without amounts count as payments too."""
    return traits.payments or [
        Payment(number, payee, None) for number, payee in enumerate(traits.payees, 1)
    ]


# --- Normalising ---


def compact(text: str) -> str:
    """Return an account or a code in upper case, without spaces and punctuation."""
    return (text if text.isalnum() else _PUNCTUATION.sub("", text)).upper()


def _account_of(payee: Payee) -> str:
    if payee.route:
        return f"{compact(payee.account)} {compact(payee.route)}"
    return compact(payee.account) or f"none {same_name(payee.name)}"


@lru_cache(maxsize=256)
def currency_code(currency: str) -> str:
    """Return the ISO 4217 code, "$" for any dollar, or "" if the currency is not known."""
    return _SYMBOLS.get(currency) or (code if _CODE.fullmatch(code := currency.upper()) else "")


def may_be_same_currency(first: str, second: str) -> bool:
    """Return whether two results of ``currency_code`` can mean the same currency."""
    if first == second or not first or not second:
        return True
    return "$" in (first, second) and max(first, second).endswith(("D", "MXN"))


def _routing_tag(salt: bytes, routing_field: Field) -> str:
    path, value = routing_field[0].lower(), compact(routing_field[1])
    if _THIRD_PARTY.search(path) or not _BANK_FIELD.search(path):
        return _OTHER_ROUTING + salted_hash(salt, value)
    if _BIC.fullmatch(value) and ("bic" in path or "swift" in path):
        return _BANK_CODE + salted_hash(salt, value.ljust(11, "X"))
    return _BANK_DETAIL + salted_hash(salt, value)


def _by_account(payments: Iterable[Payment]) -> dict[str, list[Payment]]:
    groups: dict[str, list[Payment]] = {}
    for payment in payments:
        groups.setdefault(_account_of(payment.payee), []).append(payment)
    return groups


def _totals(payments: Iterable[Payment]) -> dict[tuple[str, str], Decimal]:
    """Return the total for each direction and currency. Amounts may be negative."""
    totals: dict[tuple[str, str], Decimal] = {}
    for payment in payments:
        if payment.amount:
            key = DEBIT if payment.is_debit else TRANSFER, currency_code(payment.currency)
            totals[key] = totals.get(key, 0) + abs(payment.amount)
    return totals


def _day(payment: Payment, approved_on: date) -> int:
    """Return a payment's execution date as an ordinal day number.

    The approval date is used if the file gives no execution date.
    """
    with suppress(ValueError):
        return date.fromisoformat(payment.due[:10]).toordinal()
    return approved_on.toordinal()


def _amount_text(payment: Payment) -> str:
    return f"{abs(payment.amount).normalize():f}" if payment.amount else "-"


# --- Recording ---


def record_payments(
    history: PaymentHistory,
    salt: bytes,
    traits: ComparableFacts,
    today: date,
    *,
    is_repeat: bool,
) -> PaymentHistory:
    """Return the history with an approved file's payments added.

    ``is_repeat`` is true if the same file was approved before.
    """
    payments = payments_of(traits)
    if not payments:
        return history
    accounts, references = dict(history.accounts), dict(history.references)
    paid: dict[str, dict[str, None]] = {}
    unlabelled: dict[str, str] = {}
    for account, group in _by_account(payments).items():
        key = salted_hash(salt, account)
        for payment in group:
            name = same_name(payment.payee.name) or account
            paid.setdefault(salted_hash(salt, name), {})[key] = None
        stored = accounts.pop(key, None)
        before = _Account(*stored.split("|")) if stored else _Account()
        if is_repeat and stored:
            accounts[key] = stored
            continue
        count = int(before.references)
        for kind, digest, payment in _references(salt, account, group):
            was_paid = references.pop(digest, None) is not None
            count += kind is ReferenceKind.UNLABELLED and not was_paid
            recurs = kind is ReferenceKind.UNLABELLED and digest in history.references
            if kind is ReferenceKind.UNLABELLED:
                unlabelled[digest] = key
            entry = f"{_day(payment, today)} {_amount_text(payment)}"
            references[digest] = _RECURS if recurs else entry
        tags = {_routing_tag(salt, item) for payment in group for item in payment.routing}
        routing, totals = (
            _with_routing(before.routing, tags),
            _with_totals(before.totals, group),
        )
        accounts[key] = f"{traits.kind}|{min(count, 9)}|{routing}|{totals}"
    names = {name: keys for name, keys in history.names.items() if name not in paid}
    names.update((name, " ".join(keys)) for name, keys in paid.items())
    is_truncated = len(names) > MAX_PAYEES or len(references) > MAX_REFERENCES
    names = _latest(names, MAX_PAYEES)
    in_use = {key for keys in names.values() for key in keys.split()}
    own_accounts = {compact(payment.own_account) for payment in payments} - {""}
    return replace(
        history,
        names=names,
        accounts={key: stored for key, stored in accounts.items() if key in in_use},
        references=_latest(references, MAX_REFERENCES),
        own_accounts=history.own_accounts | {salted_hash(salt, own) for own in own_accounts},
        directions=history.directions | _directions(payments),
        unrecorded=history.unrecorded - {traits.kind},
        is_truncated=history.is_truncated or is_truncated,
        unlabelled=unlabelled or None,
    )


def combine_payments(histories: Iterable[PaymentHistory]) -> PaymentHistory:
    """Combine histories that have the same salt, given oldest first."""
    names, accounts, references = dict[str, str](), dict[str, str](), dict[str, str]()
    own_accounts, directions, is_truncated = set[str](), set[str](), False
    for history in histories:
        unlabelled = history.unlabelled or {}
        recurring = [digest for digest in unlabelled if digest in references]
        repeats = Counter(unlabelled[digest] for digest in recurring)
        replaced = {
            key
            for name, _keys in history.names.items() - names.items()
            for key in names.get(name, "").split()
        }
        names.update(history.names)
        if replaced:  # An account that no payee uses any more is no longer trusted.
            for key in replaced.difference(" ".join(names.values()).split()):
                accounts.pop(key, None)
        references.update(history.references)
        references.update(dict.fromkeys(recurring, _RECURS))
        known = {
            key: _combine_accounts(accounts[key], history.accounts[key], repeats[key])
            for key in history.accounts.keys() & accounts.keys()
        }
        accounts.update(history.accounts)
        accounts.update(known)
        own_accounts |= history.own_accounts
        directions |= history.directions
        is_truncated |= history.is_truncated
    return PaymentHistory(
        names,
        accounts,
        references,
        frozenset(own_accounts),
        frozenset(directions),
        is_truncated=is_truncated,
    )


def _combine_accounts(earlier: str, later: str, repeated_references: int) -> str:
    old, new = _Account(*earlier.split("|")), _Account(*later.split("|"))
    count = min(max(int(old.references) + int(new.references) - repeated_references, 0), 9)
    routing = _with_routing(old.routing, set(new.routing.split()))
    return f"{new.kind}|{count}|{routing}|{_latest_totals((old.totals + new.totals).split())}"


def _with_routing(stored: str, tags: set[str]) -> str:
    """Return the routing fields, in which new ones replace stored ones of the same type."""
    types = {tag[0] for tag in tags}
    return " ".join(sorted({*tags, *(tag for tag in stored.split() if tag[0] not in types)}))


def _latest(entries: dict[str, str], count: int) -> dict[str, str]:
    return dict(islice(entries.items(), max(0, len(entries) - count), None))


def _directions(payments: Iterable[Payment]) -> set[str]:
    return {DEBIT if payment.is_debit else TRANSFER for payment in payments}


def _with_totals(stored: str, payments: Sequence[Payment]) -> str:
    latest = (
        f"{direction}:{code}:{total:f}"
        for (direction, code), total in _totals(payments).items()
    )
    return _latest_totals((*stored.split(), *latest))


def _latest_totals(entries: Iterable[str]) -> str:
    series: dict[str, list[str]] = {}
    for entry in entries:
        series.setdefault(entry.rpartition(":")[0], []).append(entry)
    return "".join(f"{entry} " for kept in series.values() for entry in kept[-AMOUNTS_KEPT:])


def _references(
    salt: bytes, account: str, payments: Sequence[Payment]
) -> Iterator[tuple[ReferenceKind, str, Payment]]:
    for payment in payments:
        for kind, identifier in identifiers(payment.reference):
            yield kind, salted_hash(salt, _reference_key(account, payment, identifier)), payment


def _reference_key(account: str, payment: Payment, identifier: str) -> str:
    return f"{account}\0{DEBIT if payment.is_debit else TRANSFER}{identifier}"


# --- Comparing ---


def compare_payments(
    traits: ComparableFacts,
    histories: Sequence[Salted],
    older_payees: Callable[[], EarlierPayees],
    today: date,
    *,
    is_repeat: bool,
    is_first: bool = False,
) -> PaymentFindings:
    """Compare a file's payments with the history.

    A key's first payments cause no warning.

    Args:
        traits: The facts of the file.
        histories: The key's histories with their salts, the most recent first.
        older_payees: A slow function that returns the payees stored with the payloads.
        today: The date to assume for payments that have none.
        is_repeat: Whether the history includes this very file.
        is_first: Whether the history has only later files. Only conflicts are then reported.
    """
    payments = payments_of(traits)
    if not payments:
        return PaymentFindings()
    comparison = _PaymentComparison(traits.kind, histories, older_payees, today)
    if comparison.directions:
        comparison.run(payments, is_repeat=is_repeat, is_first=is_first)
    elif any(history.unrecorded for _salt, history in histories):
        comparison.notes.append(_NOT_RECORDED)
    is_truncated = any(history.is_truncated for _salt, history in histories)
    if is_truncated or len(traits.payees) > MAX_PAYEES:
        message = say(
            "For each key, the history keeps only the last {payments} payments, and {payees}"
            " payees from one file. Older ones are not compared."
        )
        comparison.notes.append(message.put(payments=MAX_REFERENCES, payees=MAX_PAYEES))
    return PaymentFindings(
        tuple(comparison.warnings),
        tuple(comparison.notes),
        frozenset(comparison.known),
        comparison.last_amounts if comparison.directions else None,
    )


_NOT_RECORDED = say(
    "Payees were not compared: an older version did not record them for files like this one."
)


class _PaymentComparison:
    """Collects the findings for one file."""

    def __init__(
        self,
        kind: str,
        histories: Sequence[Salted],
        older_payees: Callable[[], EarlierPayees],
        today: date,
    ) -> None:
        self._kind, self._histories = kind, histories
        self._older_payees, self._today = older_payees, today
        self._has_older = any(history.has_older_payees for _salt, history in histories)
        self._is_unrecorded = any(kind in history.unrecorded for _salt, history in histories)
        self._looks_left = _MOST_LOOKS
        self._routing_tag = cache(_routing_tag)
        self.directions = {
            direction for _salt, history in histories for direction in history.directions
        }
        self.warnings: list[Sentence] = []
        self.notes: list[Sentence] = []
        self.known: set[tuple[str, str]] = set()
        self.last_amounts: dict[int, LastAmount] = {}

    def run(self, payments: Sequence[Payment], *, is_repeat: bool, is_first: bool) -> None:
        if not is_first:
            self._check_direction(payments)
            self._check_own_accounts(payments)
        states: dict[PayeeState, list[Payee]] = {state: [] for state in PayeeState}
        numbers: dict[Payee, list[int]] = {}
        without_amounts = 0
        for account, group in _by_account(payments).items():
            if len(group) == 1 and self._is_routine(account, group[0]):
                self.known.add((group[0].payee.name, group[0].payee.whole))
                continue
            keys = [salted_hash(salt, account) for salt, _history in self._histories]
            by_name = {payment.payee.name: payment.payee for payment in group}
            for payment in group:
                numbers.setdefault(by_name[payment.payee.name], []).append(payment.number)
            payees, is_known = [*by_name.values()], False
            for payee, state in zip(payees, self._states(payees, keys, numbers), strict=True):
                states[state].append(payee)
                if state is PayeeState.KNOWN:
                    is_known = True
                    self.known.add((payee.name, payee.whole))
            stored = [
                (salt, _Account(*history.accounts[key].split("|")))
                for key, (salt, history) in zip(keys, self._histories, strict=True)
                if key in history.accounts
            ]
            totals = "".join(known.totals for _salt, known in reversed(stored))
            before = (stored[0][1] if stored else _Account())._replace(totals=totals)
            if stored and not is_first:
                self._check_routing(group, before, stored[0][0])
                self._find_last_amounts(group, before)
                without_amounts += not self._check_amounts(group, before)
            without_amounts += is_known and not stored
            if not is_repeat:
                self._check_references(account, group, before)
        if is_first:
            states[PayeeState.NEW] = []
        if self._is_unrecorded and states[PayeeState.NEW]:
            states[PayeeState.NEW] = []
            self.notes.append(_NOT_RECORDED)
        self.warnings[:0] = payee_warnings(states, numbers)
        if without_amounts:
            message = say(
                "Known payees whose amounts were not compared, because the history has no"
                " earlier amounts for them: {count}."
            )
            self.notes.append(message.put(count=without_amounts))

    def _is_routine(self, account: str, payment: Payment) -> bool:
        """Return whether a payment is routine, so that the full checks can be skipped.

        The payment must be the file's only one to this account. True means that the checks
        would certainly report nothing; the last amount is then recorded. This speeds up
        large files, in which almost every payment is routine.
        """
        salt, history = self._histories[0]
        key = history.names.get(salted_hash(salt, same_name(payment.payee.name)))
        if key != salted_hash(salt, account) or not payment.amount:
            return False
        _kind, _count, routing, totals = history.accounts.get(key, "|||").split("|")
        series, _colon, last = totals[totals.rfind(" ", 0, -1) + 1 :].rpartition(":")
        direction = DEBIT if payment.is_debit else TRANSFER
        if series != f"{direction}:{currency_code(payment.currency)}":
            return False
        if _is_unusual(abs(payment.amount), Decimal(last)):
            return False
        for routing_field in payment.routing:
            if self._routing_tag(salt, routing_field) not in routing:
                return False
        for _certainty, identifier in identifiers(payment.reference):
            text = _reference_key(account, payment, identifier)
            for salt, history in self._histories:
                if salted_hash(salt, text) in history.references:
                    return False
        if payment.amount > 0:
            self.last_amounts[payment.number] = LastAmount(Decimal(last), payment.amount)
        return True

    def _find_last_amounts(self, payments: Sequence[Payment], before: _Account) -> None:
        """Record an account's previously approved total together with its total in this file.

        Nothing is recorded unless all its amounts in this file are known and positive.
        """
        if not all(payment.amount and payment.amount > 0 for payment in payments):
            return
        last = dict(entry.rsplit(":", 1) for entry in before.totals.split())
        for (direction, code), total in _totals(payments).items():
            if stored := last.get(f"{direction}:{code}"):
                numbers = _numbers_in(payments, direction, code)
                amount = LastAmount(Decimal(stored), total, len(numbers))
                self.last_amounts.update(dict.fromkeys(numbers, amount))

    def _check_direction(self, payments: Sequence[Payment]) -> None:
        for direction in _directions(payments) - self.directions:
            message = say(
                "The file contains transfers, but until now this key has signed only direct"
                " debits."
            )
            if direction == DEBIT:
                message = say(
                    "The file contains direct debits, but until now this key has signed only"
                    " transfers."
                )
            (self.notes if self._is_unrecorded else self.warnings).append(message)

    def _check_own_accounts(self, payments: Sequence[Payment]) -> None:
        is_recorded = any(history.own_accounts for _salt, history in self._histories)
        for account, is_debit in {p.own_account: p.is_debit for p in payments}.items():
            if not account or any(
                salted_hash(salt, compact(account)) in history.own_accounts
                for salt, history in self._histories
            ):
                continue
            if not is_recorded or self._is_unrecorded:
                message = say(
                    "Your account {account} was not compared, because the history contains no"
                    " earlier account."
                )
                self.notes.append(message.put(account=cut(account)))
                continue
            message = say("The money is paid from {account}, which is new for this key.")
            if is_debit:
                message = say(
                    "The money is collected into {account}, which is new for this key."
                )
            self.warnings.append(message.put(account=cut(account)))

    def _states(
        self,
        payees: Sequence[Payee],
        keys: Sequence[str],
        numbers: Mapping[Payee, Sequence[int]],
    ) -> list[PayeeState]:
        """Compare the payees that share one account in the file with the history.

        Returns one ``PayeeState`` for each payee.
        """
        by_name = [self._state_by_name(payee, keys) for payee in payees]
        # A new name for a known account is a renamed payee, unless the old name is paid too.
        is_shared = PayeeState.KNOWN in by_name
        return [
            state or self._state_by_account(payee, keys, numbers[payee], is_shared=is_shared)
            for payee, state in zip(payees, by_name, strict=True)
        ]

    def _state_by_name(self, payee: Payee, keys: Sequence[str]) -> PayeeState | None:
        name = same_name(payee.name)
        for key, (salt, history) in zip(keys, self._histories, strict=True):
            if accounts := history.names.get(salted_hash(salt, name)):
                return PayeeState.KNOWN if key in accounts else PayeeState.OTHER_ACCOUNT
        return self._older_payees().state_by_name(payee) if self._has_older else None

    def _state_by_account(
        self, payee: Payee, keys: Sequence[str], numbers: Sequence[int], *, is_shared: bool
    ) -> PayeeState:
        is_known = any(
            key in history.accounts
            for key, (_salt, history) in zip(keys, self._histories, strict=True)
        ) or (self._has_older and self._older_payees().has_account(payee))
        if is_known and not payee.name:
            return PayeeState.KNOWN
        if is_known and not is_shared:
            message = say("{name} is a new name for an account that you approved before.")
            message = message.put(name=cut(payee.name))
            self.notes.append(about_rows(message, say("New name"), numbers))
            return PayeeState.KNOWN
        self._looks_left -= 1
        if self._looks_left >= 0 and self._older_payees().looks_known(payee.name):
            return PayeeState.KNOWN if is_known else PayeeState.LOOKS_KNOWN
        return PayeeState.NEW

    def _check_routing(
        self, payments: Sequence[Payment], before: _Account, salt: bytes
    ) -> None:
        fields = [item for payment in payments for item in payment.routing if item[1]]
        if not fields:
            return
        earlier = before.routing.split()
        tags = {_routing_tag(salt, item): item for item in fields}
        for tag, (path, value) in tags.items():
            if tag in earlier:
                continue
            same_type = [other for other in earlier if other[0] == tag[0]]
            # File formats differ in how much detail they give about the payee's bank.
            is_detail = (
                before.kind != self._kind
                and tag[0] != _OTHER_ROUTING
                and (not same_type or (tag[0] == _BANK_DETAIL and tags.keys() & same_type))
            )
            message = say(
                "The payment to {name} has a new bank or routing field: {field} {value}."
            )
            message = message.put(name=_name(payments[0]), field=cut(path), value=cut(value))
            if is_detail:
                numbers = (p.number for p in payments if (path, value) in p.routing)
                self.notes.append(about_rows(message, say("New bank detail"), numbers))
                continue
            # One warning covers every payment to this account that has an unknown field.
            new = {item for item in fields if self._routing_tag(salt, item) not in earlier}
            numbers = (p.number for p in payments if not new.isdisjoint(p.routing))
            message = say(
                "{finding} Verify it with the payee, using contact details that you already"
                " have. Do not rely on the coordinator."
            ).put(finding=message)
            self.warnings.append(about_rows(message, say("Bank or routing changed"), numbers))
            return

    def _check_amounts(self, payments: Sequence[Payment], before: _Account) -> bool:
        """Compare the totals of an account's payments with those approved earlier.

        Returns False if the comparison is impossible because the account has totals now but had
        none before.
        """
        totals = _totals(payments)
        if not before.totals:
            return not totals
        earlier = [entry.split(":") for entry in before.totals.split()]
        for (direction, code), total in totals.items():
            amounts = [
                Decimal(amount)
                for stored_direction, other, amount in earlier
                if stored_direction == direction and may_be_same_currency(code, other)
            ]
            highest = max(amounts, default=Decimal())
            if amounts and not _is_unusual(total, highest):
                continue
            label = say("Unusually high")
            if amounts and len(payments) > 1:
                message = say(
                    "The {count} payments to {name} add up to {amount}. The highest recent"
                    " total was {before}."
                )
            elif amounts:
                message = say(
                    "The amount for {name} is {amount}. The highest recent amount was {before}."
                )
            elif any(
                stored_direction == direction for stored_direction, _code, _amount in earlier
            ):
                label = say("Currency changed")
                message = say(
                    "The amount for {name} is in a different currency from earlier payments:"
                    " {amount}."
                )
            elif direction in self.directions:
                label = say("Direction reversed")
                message = say(
                    "The direction of payment for {name} is the reverse of earlier payments:"
                    " {amount}."
                )
            else:
                continue  # already reported for the whole file
            message = message.put(
                name=_name(payments[0]),
                count=len(payments),
                amount=format_sums({code: total}),
                before=format_sums({code: highest}),
            )
            numbers = _numbers_in(payments, direction, code)
            self.warnings.append(about_rows(message, label, numbers))
        return True

    def _check_references(
        self, account: str, payments: Sequence[Payment], before: _Account
    ) -> None:
        repeated: dict[int, tuple[Payment, bool]] = {}
        for salt, history in self._histories:
            if not history.references:
                continue
            for kind, digest, payment in _references(salt, account, payments):
                stored = history.references.get(digest, _RECURS)
                if stored == _RECURS:
                    continue
                day, amount = stored.split()
                is_monthly = (
                    kind is ReferenceKind.UNLABELLED
                    and int(before.references) <= 1
                    and _day(payment, self._today) - int(day) >= _MONTHLY_DAYS
                )
                is_same = amount == _amount_text(payment) and not is_monthly
                if is_same or kind is ReferenceKind.INVOICE:
                    repeated[payment.number] = payment, True
                else:
                    repeated.setdefault(payment.number, (payment, False))
        for payment, is_warning in repeated.values():
            message = say("You approved a payment to {name} with this reference before: {text}")
            message = message.put(name=_name(payment), text=cut(payment.reference))
            message = about_rows(message, say("Reference paid before"), [payment.number])
            (self.warnings if is_warning else self.notes).append(message)


def _numbers_in(payments: Iterable[Payment], direction: str, code: str) -> list[int]:
    """Return the numbers of the payments that have this direction and currency."""
    return [
        payment.number
        for payment in payments
        if payment.is_debit == (direction == DEBIT) and currency_code(payment.currency) == code
    ]


def _is_unusual(total: Decimal, highest: Decimal) -> bool:
    if total < HIGH_FACTOR * highest:
        return False
    return total - highest >= HIGH_INCREASE or total >= ALWAYS_HIGH_FACTOR * highest


def _name(payment: Payment) -> str:
    return cut(payment.payee.name or payment.payee.whole) or "-"
