# SPDX-License-Identifier: Apache-2.0
"""Lists the differences between a payload and the facts stored of an earlier one.

Stored are the size, the digest, a few facts (sums, a certificate's names) and a salted 6-byte
check number for each field or line, which shows whether a value is the same but not the value.
Field names are stored in clear if they belong to the format; names of people never are.

The payees stored with each payload are all that older versions recorded. ``key_history``
decides which differences are warnings.
"""

import base64
import hashlib
from collections import Counter
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum
from functools import cache
from typing import Annotated

from approver_gui.incoming.records import Form, exactly
from approver_gui.payloads.picture import MOST_NAMED, ComparableFacts, Item, Payee, Value, cut
from approver_gui.text import Sentence, in_latin, look_of, same_name, say

SALT_BYTES = 16
MOST_FACTS, _MOST_NAME_CHARACTERS = 64, 200
_NUMBER_BYTES, NUMBER_LETTERS = 6, 8
_MOST_SAMPLED = 1000

FACTS: Mapping[str, Sentence] = {
    "payments": say("Payments"),
    "sum": say("Sum: {what}"),
    "who pays": say("Who pays"),
    "from account": say("From the account"),
    "paid on": say("To be paid on"),
    "subject": say("Subject"),
    "issuer": say("Issuer"),
    "days": say("In force for days"),
    "key": say("Public key"),
    "ca": say("Kind of holder"),
    "names": say("For the names"),
    "usage": say("The key may be used for"),
    "purposes": say("Purposes"),
    "extension": say("Extension {what}"),
    "lines": say("Lines"),
    "columns": say("Columns"),
    "name": say("Name"),
    "version": say("Version"),
    "machine": say("For machines"),
    "scripts": say("Scripts"),
    "default": say("Starts by default"),
    "content": say("Checksum of its content"),
    "zone": say("Zone"),
}
"""What a fact is called; after a colon its name tells of what."""
_NAMES = ("subject", "names", "name", "zone")
_PRIVATE_FACTS = ("who pays", "from account")
HASHED = "#"
"""Marks a fact that is stored as a check number, because it is a name or an account."""
_DATE = "paid on"
"""A fact that earlier versions kept; it is another one each time."""
_NOT_THERE, _OTHER, _WAS_THERE = say("not there"), say("something else"), say("was there")


def _read_string_map(untrusted: object) -> object:
    if not set(map(type, exactly(dict, untrusted).values())) <= {str}:
        raise ValueError("a value is not a string")
    return untrusted


StringMap = Annotated[Mapping[str, str], Form(_read_string_map, dict)]
"""A stored mapping that can be too large to be validated item by item."""


@dataclass(frozen=True, slots=True)
class StoredFacts:
    """What is remembered of a payload."""

    kind: str
    size: int
    sha256: bytes
    facts: Mapping[str, str]
    salt: bytes = field(repr=False)
    # check numbers of each name's values, joined; None where they were too many
    items: Mapping[str, str] | None = field(repr=False)
    # as ``payees.remembered`` returns them; None where nobody is paid
    payees: Mapping[str, str] | None = field(default=None, repr=False)


@dataclass(frozen=True, slots=True)
class PayloadDifference:
    """One thing that is different."""

    what: Value
    now: Value
    before: Value  # as far as it is known


def keep(traits: ComparableFacts, size: int, sha256: bytes, salt: bytes) -> StoredFacts:
    """Return what may be remembered of a payload, with a random salt of ``SALT_BYTES``."""
    items: dict[str, str] | None = None
    if traits.items is not None:
        items = {}
        for one in traits.items:
            name = _name(one, traits, salt)
            items[name] = items.get(name, "") + check_number(salt, one.value)
    facts = {name: _stored_fact(name, value, salt) for name, value in traits.facts[:MOST_FACTS]}
    return StoredFacts(traits.kind, size, sha256, facts, salt, items)


def _stored_fact(name: str, value: str, salt: bytes) -> str:
    return HASHED + check_number(salt, value) if name in _PRIVATE_FACTS else value


def _has_fact(before: StoredFacts, name: str, value: str | None) -> bool:
    """Return whether a fact is unchanged. Older versions stored every fact in clear."""
    stored = before.facts.get(name)
    return stored == value or stored == _stored_fact(name, value or "", before.salt)


def _shown_fact(before: StoredFacts, name: str) -> Value:
    stored = before.facts.get(name) or "-"
    return _OTHER if name in _PRIVATE_FACTS and stored.startswith(HASHED) else stored


def likeness(traits: ComparableFacts, before: StoredFacts) -> float:
    """Return which part two payloads have in common, from 0 to 1.

    Looked for are names of fields, lines or payees, and lines that have no name; where there
    are none, or too many, the facts.
    """
    if not traits.items or not before.items:
        same = sum(_has_fact(before, name, value) for name, value in traits.facts)
        return same / max(1, len(traits.facts))
    there: dict[str, int] = {
        name: len(numbers) // NUMBER_LETTERS for name, numbers in before.items.items() if name
    }
    there.update(Counter(check_numbers(before.items.get("", ""))))
    # A sample is enough to find the most similar payload.
    step = len(traits.items) // _MOST_SAMPLED + 1
    here = Counter(
        _name(item, traits, before.salt) or check_number(before.salt, item.value)
        for item in traits.items[::step]
    )
    shared = sum(min(count * step, there.get(name, 0) * step) for name, count in here.items())
    total = sum(there.values())
    return min(shared, total, len(traits.items)) / max(len(traits.items), total)


def differences(
    traits: ComparableFacts,
    size: int,
    sha256: bytes,
    before: StoredFacts,
    known: Container[tuple[str, str]] = (),
) -> tuple[PayloadDifference, ...]:
    """Return what differs from a payload of the same kind, the facts first.

    There is always something, but for the same file: at least its size and digest. Items whose
    name and value are ``known`` are no difference, wherever they were before.
    """
    if sha256 == before.sha256:
        return ()
    now = dict(traits.facts[:MOST_FACTS])
    found = [
        PayloadDifference(fact_name(name), now.get(name) or "-", _shown_fact(before, name))
        for name in dict.fromkeys((*now, *before.facts))
        if name != _DATE and not _has_fact(before, name, now.get(name))
    ]
    found += _of_items(traits, before, known)
    if len(found) <= (traits.items is None or before.items is None):
        count = say("{count} bytes")
        if size != before.size:
            sizes = count.put(count=size), count.put(count=before.size)
            found.append(PayloadDifference(say("Size"), *sizes))
        digests = sha256.hex()[:16], before.sha256.hex()[:16]
        found.append(PayloadDifference(say("SHA-256 begins with"), *digests))
    return tuple(found)


def names_in(facts: Mapping[str, str]) -> Sequence[str]:
    """Return the names that facts have of a certificate, package or zone."""
    return [name for fact in _NAMES for name in facts.get(fact, "").split(", ") if name]


def fact_name(name: str) -> Sentence:
    kind, _, what = name.partition(":")
    return FACTS.get(kind, say("{what}")).put(what=what or kind)


def _of_items(
    traits: ComparableFacts, before: StoredFacts, known: Container[tuple[str, str]]
) -> Iterator[PayloadDifference]:
    """Yield the fields or lines that were not there, then how many are not there any more."""
    if before.items is None or traits.items is None:
        yield PayloadDifference(say("Lines or fields"), say("too many to be compared"), "-")
        return
    gone = {name: len(tags) // NUMBER_LETTERS for name, tags in before.items.items()}
    stored = before.items
    left = cache(lambda name: Counter(check_numbers(stored[name])))
    fresh: list[tuple[str, Item]] = []
    for item in traits.items:
        name, tag = _name(item, traits, before.salt), check_number(before.salt, item.value)
        if stored.get(name) == tag and gone[name]:
            gone[name] = 0
        elif gone.get(name) and left(name)[tag] > 0:
            left(name)[tag] -= 1
            gone[name] -= 1
        elif (item.name, item.value) not in known:
            fresh.append((name, item))
    for name, one in fresh:
        is_changed = bool(one.name) and gone.get(name, 0) > 0
        if is_changed:
            gone[name] -= 1
        yield PayloadDifference(
            one.place, cut(one.value) or "-", _OTHER if is_changed else _NOT_THERE
        )
    if traits.has_field_names:
        names = (name for name, count in gone.items() for _ in range(count))
        yield from (PayloadDifference(name, _NOT_THERE, _WAS_THERE) for name in names)
    elif count := sum(gone.values()):
        yield PayloadDifference(say("No longer there"), "-", str(count))


def _name(one: Item, traits: ComparableFacts, salt: bytes) -> str:
    if traits.has_field_names:
        return one.name[:_MOST_NAME_CHARACTERS]
    return check_number(salt, one.name) if one.name else ""


def check_number(salt: bytes, text: str) -> str:
    digest = hashlib.sha256(salt + text.encode("utf-8", "surrogatepass")).digest()
    return base64.urlsafe_b64encode(digest[:_NUMBER_BYTES]).decode("ascii")


def salted_hash(salt: bytes, text: str) -> str:
    """Return 6 bytes of a text's salted SHA-256, in hexadecimal."""
    digest = hashlib.sha256(salt + text.encode("utf-8", "surrogatepass"))
    return digest.hexdigest()[: 2 * _NUMBER_BYTES]


def check_numbers(text: str) -> Iterable[str]:
    return (text[at : at + NUMBER_LETTERS] for at in range(0, len(text), NUMBER_LETTERS))


# --- Who was paid before, and on which account ---

MOST_PAYEES = 15_000
"""Of more of them, those who were paid longest ago are forgotten."""
_NO_LOOK = "-" * NUMBER_LETTERS


class PayeeState(Enum):
    """How a payee stands to everybody who was paid before; what is said of one, and of more."""

    KNOWN = None
    OTHER_ACCOUNT = (
        say("{name} has another account than you approved before: {account}."),
        say("More payees with another account than you approved before: {count}."),
    )
    LOOKS_KNOWN = (
        say("{name} only looks like a payee you approved before. The account: {account}."),
        say("More payees that only look like ones you approved before: {count}."),
    )
    NEW = (
        say("{name} is a new payee for this key. The account: {account}."),
        say("More payees that are new for this key: {count}."),
    )


class EarlierPayees:
    """Everybody whom some payloads paid; check numbers with other salts are other ones."""

    def __init__(self, every: Iterable[StoredFacts]) -> None:
        self._salts: set[bytes] = set()
        self._accounts: dict[str, set[str]] = {}  # by name
        self._looks: set[str] = set()
        for one in every:
            self._salts.add(one.salt)
            for name, numbers in _payees_of(one).items():
                accounts = check_numbers(numbers[NUMBER_LETTERS:])
                self._accounts.setdefault(name, set()).update(accounts)
                self._looks.add(numbers[:NUMBER_LETTERS])
        self._numbers: set[str] = set().union(*self._accounts.values())

    @property
    def have_accounts(self) -> bool:
        """Whether anybody was paid; certificates and packages have names alone."""
        return bool(self._numbers)

    def state(self, payee: Payee) -> PayeeState:
        """Return a payee's state. A new name for a known account counts as known."""
        if state := self.state_by_name(payee):
            return state
        if self.has_account(payee):
            return PayeeState.KNOWN
        return PayeeState.LOOKS_KNOWN if self.looks_known(payee.name) else PayeeState.NEW

    def state_by_name(self, payee: Payee) -> PayeeState | None:
        """Return whether a known name has a known account, or None if the name is not known."""
        state = None
        for salt in self._salts if payee.name else ():
            for name in _names(payee.name, salt):
                if (accounts := self._accounts.get(name)) is None:
                    continue
                if _number(payee, salt) in accounts or accounts & _numbers(payee, salt):
                    return PayeeState.KNOWN
                if not accounts and not payee.account:
                    return PayeeState.KNOWN
                state = PayeeState.OTHER_ACCOUNT
        return state

    def has_account(self, payee: Payee) -> bool:
        """Return whether a payee's account was paid under any name."""
        return any(self._numbers & _numbers(payee, salt) for salt in self._salts)

    def looks_known(self, name: str) -> bool:
        """Return whether a name can be mistaken for a known one."""
        latin = in_latin(name)
        return bool(name) and any(
            _look(name, salt) in self._looks
            or (latin != name and check_number(salt, latin) in self._accounts)
            for salt in self._salts
        )


def has_accounts(kept: StoredFacts) -> bool:
    """Return whether a payload was stored with payees' accounts."""
    if kept.payees == {}:  # All of them were paid again later.
        return "subject" not in kept.facts
    return any(len(numbers) > NUMBER_LETTERS for numbers in _payees_of(kept).values())


def remembered(
    payees: Sequence[Payee], salt: bytes, before: Iterable[StoredFacts] = ()
) -> Mapping[str, str] | None:
    """Return what is kept of payees: by name, how it looks and the accounts approved last.

    Nothing is kept where they are too many. Of payloads ``before``, the oldest first, the
    payees are kept on where the salt is the same.
    """
    if not payees or len(payees) > MOST_PAYEES:
        return None
    every: dict[str, str] = {}
    for one in before:
        if one.salt == salt:
            every.update(_payees_of(one))
    now: dict[str, str] = {}
    for payee in payees:
        kept_as, as_written = _names(payee.name, salt)
        every.pop(as_written, None)
        every.pop(kept_as, None)
        now.setdefault(kept_as, _look(payee.name, salt))
        now[kept_as] += _number(payee, salt) if payee.account else ""
    latest = [*every.items(), *now.items()][-MOST_PAYEES:]
    return dict(latest)


def without(kept: StoredFacts, payees: Sequence[Payee]) -> StoredFacts:
    """Return what is kept without payees whose accounts were approved once more since."""
    known = _payees_of(kept)
    paid = {number for one in payees for number in _names(one.name, kept.salt)} if known else ()
    left = {name: numbers for name, numbers in known.items() if name not in paid}
    return replace(kept, payees=left) if len(left) < len(known) else kept


def named(traits: ComparableFacts) -> tuple[Payee, ...]:
    """Return whom a payload pays; where it pays nobody, the names that it is about."""
    return traits.payees or tuple(Payee(one, "") for one in names_in(dict(traits.facts)))


def judged(
    traits: ComparableFacts, earlier: EarlierPayees
) -> tuple[tuple[Sentence, ...], tuple[Sentence, ...]]:
    """Return the warnings and the notes about a payload's payees or names."""
    found: dict[PayeeState, list[Payee]] = {state: [] for state in PayeeState}
    payees = named(traits)
    if traits.payees and not earlier.have_accounts:
        return (), ()  # the very first payment with this key
    for one in payees:
        found[earlier.state(one)].append(one)
    if not traits.payees:
        words = say("{name} only looks like a name that you approved before.")
        alike = found[PayeeState.LOOKS_KNOWN]
        return tuple(words.put(name=cut(payee.name)) for payee in alike), ()
    return tuple(payee_warnings(found)), ()


def payee_warnings(payees: Mapping[PayeeState, Sequence[Payee]]) -> Iterator[Sentence]:
    """Yield the warnings about changed and new payees. Only the first few are named."""
    for state, group in payees.items():
        if state.value is None:
            continue
        values = [
            {"name": cut(payee.name) or "-", "account": cut(payee.whole) or "-"}
            for payee in group[:MOST_NAMED]
        ]
        rest = len(group) - len(values)
        if state is PayeeState.NEW and len(group) > 1:
            names = [say("{name} ({account})").put(**value) for value in values]
            names += [say("and {count} more").put(count=rest)] if rest else []
            words = say("{count} new payees for this key: {payees}.")
            yield words.put(count=len(group), payees=tuple(names))
            continue
        words, more = state.value
        yield from (words.put(**value) for value in values)
        if rest:
            yield more.put(count=rest)


def _payees_of(kept: StoredFacts) -> Mapping[str, str]:
    """Return names and accounts; payments that an earlier version kept have them as items."""
    if kept.payees is not None:
        return kept.payees
    if kept.kind == "pain.001" and kept.items:
        return {name: _NO_LOOK + accounts for name, accounts in kept.items.items()}
    return {_names(name, kept.salt)[0]: _look(name, kept.salt) for name in names_in(kept.facts)}


def _names(name: str, salt: bytes) -> tuple[str, str]:
    """Return the check number of a name, and the one that an earlier version would have."""
    return check_number(salt, same_name(name)), check_number(salt, name)


def _numbers(payee: Payee, salt: bytes) -> set[str]:
    """Return the check number of an account, and the one that an earlier version would have."""
    return {_number(payee, salt), check_number(salt, payee.account)} if payee.account else set()


def _number(payee: Payee, salt: bytes) -> str:
    account = "".join(payee.account.split()).upper()
    return check_number(salt, f"account {account} {payee.route}")


def _look(name: str, salt: bytes) -> str:
    return check_number(salt, f"look {look_of(name)}")
