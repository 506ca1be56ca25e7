# SPDX-License-Identifier: Apache-2.0
"""What loading some files would change for a key, for the approver to confirm."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from enum import Enum
from typing import NamedTuple

from approver_gui.flows.approving.history_types import ClusterKey
from approver_gui.flows.approving.profiles.editing import BaselineFile, KeyProfiles
from approver_gui.flows.approving.profiles.history_log import EntryHeading
from approver_gui.flows.approving.profiles.store import baseline_ranks
from approver_gui.payloads.history.accounts import Notations
from approver_gui.payloads.history.comparing import EarlierPayees, PayeeState, salted_hash
from approver_gui.payloads.history.payment_history import OlderPayments, active_runs
from approver_gui.payloads.history.payment_runs import PaymentRun, by_payee, payments_of
from approver_gui.payloads.preview import MOST_NAMED, Payee, Value
from approver_gui.text import Sentence, say

_Run = tuple[bytes, PaymentRun]  # with its salt
_NO_ACCOUNT = say("no active account")


class BaselineChangeKind(Enum):
    """The kinds of difference, the most important first. The values are their labels."""

    CHANGED = say("Account changed")
    OUTDATED = say("Not in the payee list")  # from a run that is older than the list
    SKIPPED = say("Skipped")
    NEW = say("New payee")
    ALIAS = say("Other name")


class BaselineChange(NamedTuple):
    """A payee and their accounts in a file, or a skipped row and the reason."""

    kind: BaselineChangeKind
    subject: Value
    detail: Value
    replaced: tuple[Value, ...] = ()  # the endings of the accounts that a list replaces

    @property
    def description(self) -> Value:
        message = say("{account} (replaces {earlier})")
        earlier = self.replaced
        return message.format(account=self.detail, earlier=earlier) if earlier else self.detail


@dataclass(frozen=True, slots=True)
class FileComparison:
    """One file, compared with the key's history and with the files before it."""

    file: BaselineFile
    changes: tuple[BaselineChange, ...] = ()
    warnings: tuple[Sentence, ...] = ()
    notes: tuple[Sentence, ...] = ()
    is_loaded: bool = False  # whether the baseline has it already
    is_rejected: bool = False


def compare_baseline(
    profiles: KeyProfiles, key: ClusterKey, files: Sequence[BaselineFile], now: datetime
) -> tuple[FileComparison, ...]:
    """Compare files with a key's history, without changing anything.

    Raises the errors of ``KeyProfiles.plan``, and JournalError.
    """
    plan = profiles.plan(key, [file for file in files if not file.problem], now)
    ranks = dict(zip(plan.headings, baseline_ranks(plan.headings.values()), strict=True))
    runs = [(it.salt, run) for it in plan.approved for run in it.payments.runs or ()]
    for entry in plan.unchanged.values():
        rank = ranks[entry.heading.content]
        runs += ((plan.salt, run) for run in entry.ranked(*rank).payments.runs or ())
    salted = [(history.salt, history.payments) for history in plan.approved]
    older = OlderPayments(salted, lambda: EarlierPayees(()))
    compared = []
    stored = {digest: entry.heading for digest, entry in plan.unchanged.items()}
    earlier = {heading.content: heading for heading in profiles.learned(key)}
    for file in files:
        changes = list[BaselineChange]()
        notes = [*file.notes]
        renewed = earlier.get(file.sha256) if file.sha256 in plan.renewed else None
        again = []
        if loaded := stored.get(file.sha256):
            message = say("You loaded this file on {date} as {file}. It is not loaded again.")
            notes.append(message.format(date=_day(loaded.at), file=loaded.name))
        elif not file.problem:
            if renewed:
                message = say(
                    "You loaded this file on {date} as {file}. Loading it again overrules more"
                    " recent accounts."
                )
                again.append(message.format(date=_day(renewed.at), file=renewed.name))
            elif file.sha256 in earlier:
                notes.append(say("You have loaded this file before. This reading replaces it."))
            run = replace(file.as_run(plan.salt), rank=ranks[file.sha256])
            changes += _payee_changes(file, (plan.salt, run), runs, older)
            runs.append((plan.salt, run))
        for row in file.reading.skipped if file.reading else ():
            subject = say("Row {number}: {text}").format(number=row.number, text=row.text)
            changes.append(BaselineChange(BaselineChangeKind.SKIPPED, subject, row.reason))
        groups = {
            kind: [it for it in changes if it.kind is kind] for kind in BaselineChangeKind
        }
        rejected_at = profiles.rejected_at(file)
        warnings = [
            *again,
            *_warnings(file, groups, rejected_at, [*stored.values()]),
            *file.warnings,
        ]
        if not (loaded or file.problem):
            message = say(
                "New payees: {new}. Changed accounts: {changed}. Skipped rows: {rows}."
            )
            changed, _outdated, _skipped, new, _aliases = map(len, groups.values())
            rows = len({row.number for row in file.reading.skipped}) if file.reading else 0
            notes.insert(0, message.format(new=new, changed=changed, rows=rows))
        ordered = tuple(change for group in groups.values() for change in group)
        compared.append(
            FileComparison(
                file,
                ordered,
                tuple(warnings),
                tuple(notes),
                bool(loaded or renewed),
                bool(rejected_at),
            )
        )
    return tuple(compared)


def _day(moment: datetime) -> str:
    return moment.astimezone().date().isoformat()


def _warnings(
    file: BaselineFile,
    groups: dict[BaselineChangeKind, list[BaselineChange]],
    rejected_at: datetime | None,
    stored: Sequence[EntryHeading],
) -> Iterator[Sentence]:
    if rejected_at:
        message = say("You rejected this file on {date}. Its accounts would count as known.")
        yield message.format(date=_day(rejected_at))
    if names := [it.subject for it in groups[BaselineChangeKind.CHANGED] if it.replaced]:
        more = [say("and {count} more").format(count=len(names) - MOST_NAMED)]
        named = (*names[:MOST_NAMED], *more * (len(names) > MOST_NAMED))
        yield say("This list replaces the accounts of: {names}.").format(names=named)
    if groups[BaselineChangeKind.OUTDATED]:
        yield say("Accounts that differ from your more recent payee list are not trusted.")
    layout, _, _columns = (file.columns_id or "").partition(" ")
    for other in stored if layout else ():
        if (other.columns or "").startswith(layout) and other.columns != file.columns_id:
            message = say("{file} was loaded with other columns. Load it again too.")
            yield message.format(file=other.name)


def _first_change(
    accounts: Iterable[Payee], older: OlderPayments, *, is_alias: bool
) -> BaselineChangeKind | None:
    """Return the change for a name that no run has, or None if version 0.2.0 recorded it."""
    states = {older.state(it) for it in accounts} if older.exists else {None}
    if states == {None}:
        return BaselineChangeKind.ALIAS if is_alias else BaselineChangeKind.NEW
    return None if states == {PayeeState.KNOWN} else BaselineChangeKind.CHANGED


def _payee_changes(
    file: BaselineFile, added: _Run, earlier: Sequence[_Run], older: OlderPayments
) -> Iterator[BaselineChange]:
    listed = file.payee_list
    payments = listed.payments if listed else payments_of(file.preview.comparable_facts)
    payees = by_payee(payments)
    forms = [(salt, run.forms) for salt, run in earlier]
    notations = Notations((payment.payee for payment in payments), forms)
    earlier = [(salt, run.in_notations(salt, notations)) for salt, run in earlier]
    aliases, holders = (listed.aliases, listed.holders) if listed else ((), ())
    keys = {
        salt: {salted_hash(salt, paid.identity): at for at, paid in enumerate(payees)}
        for salt in {salt for salt, _run in earlier}
    }
    known: dict[int, dict[int, str]] = defaultdict(dict)  # each payee's key in each run
    for index, (salt, run) in enumerate(earlier):
        for key in filter(keys[salt].__contains__, run.accounts):
            known[keys[salt][key]][index] = key
    is_list = added[1].is_payee_list
    for at, paid in enumerate(payees):
        written = {it: group[0].payee for it, group in paid.accounts.items()}
        name = paid.payments[0].payee.name or "-"
        shown: Value = ", ".join([it.whole for it in written.values()]) or _NO_ACCOUNT
        if at not in known or name in holders:
            is_alias = all(it.payee.name in aliases for it in paid.payments)
            kind = _first_change(written.values(), older, is_alias=is_alias)
            # A payee without a valid account is already reported as skipped.
            if kind and not (listed and shown is _NO_ACCOUNT):
                yield BaselineChange(kind, name, shown)
            continue
        runs = {index: earlier[index][1] for index in known[at]}
        unknown = {*written}
        replaced = dict[Value, None]()
        for index in active_runs(runs):
            salt, run = earlier[index]
            own = {salted_hash(salt, account): account for account in written}
            for account in run.accounts[known[at][index]].split():
                if account in own:
                    unknown.discard(own[account])
                elif is_list:
                    ending = (run.endings or {}).get(account, "")
                    replaced[f"\u2026{ending}" if ending else say("an earlier account")] = None
        if unknown or replaced:
            is_active = len(earlier) in active_runs({**runs, len(earlier): added[1]})
            kind = BaselineChangeKind.CHANGED if is_active else BaselineChangeKind.OUTDATED
            if not is_list:
                shown = ", ".join([written[it].whole for it in written if it in unknown])
            yield BaselineChange(kind, name, shown, tuple(replaced) if is_active else ())
