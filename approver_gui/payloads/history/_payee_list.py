# SPDX-License-Identifier: Apache-2.0
"""Reads every name of the payees in a list, and sets aside expired and blocked accounts.

An *alias* is a further name of a payee. It is learned like a payee with the same accounts.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from datetime import date

from approver_gui.payloads.history._accounts import national_forms
from approver_gui.payloads.history.comparing import salted_hash
from approver_gui.payloads.history.payment_runs import (
    PaymentRun,
    RunDetails,
    account_of,
    name_words,
)
from approver_gui.payloads.payments import headings
from approver_gui.payloads.payments._bank_columns import account_number
from approver_gui.payloads.payments._validity import BLOCKED, Validity
from approver_gui.payloads.payments.payment_columns import Columns, Row
from approver_gui.payloads.payments.payment_lists import EntryTable
from approver_gui.payloads.preview import Payee, Payment
from approver_gui.text import Sentence, say

_HOLDER = re.compile(
    r".*(?:holder|kontoinhaber|titulaire|titular|intestatario|rekeninghouder)(?: name)?"
    r"|(?:bank )?account name|name on (?:bank )?account|koinh|inhaber"
    r"|(?:alternat\w+|abw\w*) (?:payee|zahlungsempfae?nger)"
)
_ALIAS = re.compile(
    r"(?:(?:vendor|supplier|payee|beneficiary) )?"
    r"(?:legal(?: entity)?|registered|trad(?:e|ing)|business|display|company|alternat\w+|other)"
    r" name|(?:vendor|supplier|payee|beneficiary|company)(?: name)?|name|alias|dba(?: name)?"
    r"|(?:trading|doing business) as|(?:print|name) on che(?:ck|que)s?(?: as| name)?"
    r"|firma|(?:firmen|handels|lieferanten|kreditoren)name|firmierung|lieferant|kreditor"
    r"|(?:zahlungs)?empfae?nger"
)
_PLACEHOLDER = re.compile(r"[\W\d_]*|\S*[0-9]{3}\S*|n/?a|none|null|same|keine?", re.IGNORECASE)


@dataclass(slots=True)
class PayeeList:
    """The content of a payee list."""

    name_columns: list[tuple[int, ...]]  # the main one first
    payees: dict[Payee, None] = field(default_factory=dict)  # main names and valid accounts
    # Every name with each valid account, or with an empty account if it has none.
    entries: dict[Payee, None] = field(default_factory=dict)
    aliases: set[str] = field(default_factory=set)
    holders: set[str] = field(default_factory=set)  # the aliases that are only account holders
    last_days: dict[str, date] = field(default_factory=dict)  # by account
    # The BICs next to a national bank code, by account.
    bics: dict[str, tuple[tuple[str, str], ...]] = field(default_factory=dict)
    closed: list[Payee] = field(default_factory=list)
    skipped: list[tuple[int, Sentence]] = field(default_factory=list)  # by row index
    notes: list[Sentence] = field(default_factory=list)

    @property
    def payments(self) -> list[Payment]:
        return [
            Payment(number, it, None, routing=self.bics.get(it.whole, ()))
            for number, it in enumerate(self.entries, 1)
        ]

    def as_run(self, salt: bytes) -> PaymentRun:
        holders = (" ".join(sorted(name_words(name))) for name in self.holders)
        last_days = {
            salted_hash(salt, account): day.toordinal()
            for account, day in self.last_days.items()
            if day.year < date.max.year
        }
        # A closed account must also be recognised in another notation.
        every = (*self.entries, *self.closed) if self.closed else ()
        forms = national_forms({salted_hash(salt, account_of(it)): it for it in every}, salt)
        run = PaymentRun.of(self.payments, salt, RunDetails(is_learned=True))
        return replace(
            run,
            forms=forms or run.forms,
            holders=frozenset(salted_hash(salt, it) for it in holders) or None,
            last_days=last_days or None,
        )


class _Names:
    """The columns with a payee's names. A contact person or the own company is not one."""

    def __init__(self, table: EntryTable) -> None:
        self._columns = columns = table.columns
        titles = [re.sub(r" ?[0-9]+$", "", it.words) for it in columns.headings]
        first_name = min((at for name in columns.names for at in name), default=None)
        self._holders = [(at,) for at, it in enumerate(titles) if _HOLDER.fullmatch(it)]

        def is_own(at: int) -> bool:
            if headings.CONTACT.search(titles[at]):  # Xero calls every supplier a contact.
                return at == first_name and titles[at] == "contact name"
            cells = [row[at] for row in table.rows if row[at]]
            is_shared = 2 * len({*cells}) <= len(cells) and len(columns.names) > 1
            is_company = titles[at] in ("company", "company name", "firma", "legal entity name")
            return (at,) not in self._holders and not (is_company and is_shared)

        self.own = [name for name in columns.names if is_own(name[-1])]
        self._aliases: list[tuple[int, ...]] = []
        for at, title in enumerate(titles):
            if re.fullmatch("name ?[2-4]", columns.headings[at].words):
                # This continues the name in the previous column.
                self.own = [name for name in self.own if name != (at,)]
                self._aliases += [(at - 1, at)] * (titles[at - 1] == "name")
            elif (_ALIAS.fullmatch(title) or title == "contact name") and is_own(at):
                is_surname = any(at in name for name in columns.names if name[1:])
                self._aliases += [(at,)] * (not is_surname)

    def of(self, row: Row) -> tuple[list[str], list[str]]:
        """Return a row's own names, the main one first, and its other account holders."""

        def texts(names: Iterable[tuple[int, ...]]) -> list[str]:
            joined = (" ".join([row[at] for at in name]).strip() for name in names)
            return [it for it in joined if not _PLACEHOLDER.fullmatch(it[:100])]

        own = texts(self.own)[:1] + texts(self._aliases)
        holders = texts(self._holders)
        return own or holders[:1] or [self._columns.name_in(row)], holders

    def held_by(self, holder: str, row: Row) -> Row:
        """Return a row with only a holder's accounts. "Holder 2" has only "IBAN 2"."""
        titles = self._columns.headings
        accounts = self._columns.accounts
        own = [titles[at] for (at,) in self._holders if row[at].strip() == holder]
        numbers = {account_number(it) for it in own}
        if len(self._holders) == 1 and numbers == {""}:
            return row
        others = [at for at in accounts if account_number(titles[at]) not in numbers]
        return ["" if at in others else cell for at, cell in enumerate(row)]


def read_payee_list(
    table: EntryTable,
    accounts_in: Callable[[Row, Columns], Iterator[tuple[str, str]]],
    today: date,
    *,
    has_aliases: bool,
) -> PayeeList:
    """Read a list. ``accounts_in`` yields the accounts of a row with their bank codes."""
    columns = table.columns
    names = _Names(table)
    listed = PayeeList((has_aliases and names.own) or columns.names)
    validity = Validity([it.words for it in columns.headings], table.rows, today)
    main = set[str]()
    own_names = set[str]()
    closed = list[str]()
    for at, row in enumerate(table.rows):
        own, holders = names.of(row) if has_aliases else ([columns.name_in(row)], [])
        days = {index: validity.last_day(row, index) for index in columns.accounts}
        accounts = dict.fromkeys(accounts_in(row, columns), BLOCKED)
        for day in sorted({*days.values()}):
            cells = ["" if days.get(index, day) < day else it for index, it in enumerate(row)]
            accounts.update((it, day) for it in accounts_in(cells, columns) if it in accounts)
        held = {it: {*accounts_in(names.held_by(it, row), columns)} for it in holders}
        for account, day in accounts.items():
            key = account_of(payee := Payee(own[0], *account))
            listed.last_days[key] = max(day, listed.last_days.get(key, day))
            if day >= today:
                listed.payees[payee] = None
                if payee.route:
                    listed.bics[payee.whole] = (*columns.bic_fields(row).values(),)
                every = (*own, *(it for it in holders if account in held[it]))
                listed.entries.update((Payee(it, *account), None) for it in every)
                continue
            closed += filter(None, own)
            listed.closed.append(payee)
            reason = say("the account {account} expired on {date}")
            if day == BLOCKED:
                reason = say("the account {account} is blocked or inactive")
            listed.skipped.append((at, reason.put(account=payee.whole, date=day.isoformat())))
        main.add(own[0])
        own_names.update(own)
        listed.aliases.update(own, holders)
    valid = {name_words(it.name) for it in listed.entries}
    own_words = {*map(name_words, own_names)}
    listed.entries.update((Payee(it, ""), None) for it in closed if name_words(it) not in valid)
    listed.holders = {it for it in listed.aliases if name_words(it) not in own_words}
    listed.aliases -= main
    if listed.skipped:
        message = say("Expired or blocked accounts, which are not trusted: {count}.")
        listed.notes.append(message.put(count=len(listed.skipped)))
    for cell in validity.unreadable[:1]:
        message = say("The date {text} cannot be read, so its account counts as active.")
        listed.notes.append(message.put(text=cell))
    return listed
