# SPDX-License-Identifier: Apache-2.0
"""Every front end gives the same answer to "May this go ahead?".

A row is a situation in real files, and has one remedy. A column is a front end's public entry.
A cell does not apply if the row has a ``Need`` that the column lacks, whose value says why.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace
from enum import Enum, auto
from itertools import count

import pytest

from approver_gui.flows.folder_timeout import time_limit
from approver_gui.flows.gate.objections import Kind
from approver_gui.journal import JournalEvent
from tests.cli.codes import CLUSTER, DONE, REFUSED
from tests.flows.approving.payment_attempts import NEW_AMOUNT, SALARIES, as_csv, invoices
from tests.flows.ceremony.replies import REJECTION_REASON
from tests.journeys.parity import commands, windows
from tests.journeys.parity.exchange import Exchange
from tests.journeys.parity.terms import REASON, Need, Outcome, Situation, Subject
from tests.pki.foreign_drafts import crl_draft

pytestmark = [pytest.mark.linux_only("coordinators need Linux"), pytest.mark.long]


class Expected(Enum):
    """A row's remedy. It is not taken from the gate, so that a change there fails a test."""

    NOTHING = auto()  # It goes ahead without a warning.
    SHOW = auto()
    REASON = auto()
    WAIT = auto()


# --- The rows ---


@dataclass(frozen=True)
class Row:
    """A situation that raises an objection of ``kind``, or its honest twin, which must not."""

    name: str
    kind: Kind
    expected: Expected
    situation: Situation
    needs: tuple[Need, ...] = ()
    says: str = ""  # part of the message, instead of the kind's
    recorded_in: JournalEvent | None = None  # the event with the reason, if not the column's


NAMED = (
    Kind.NEWER_POLICY,
    Kind.REJECTION,
    Kind.UNVERIFIED_REJECTION,
    Kind.POSSIBLE_REJECTION,
    Kind.SILENT_FOLDER,
)
OLD_NAME = "last-year.user1.rejected.json"
MESSAGES = {
    Kind.EXECUTOR_REJECTION: REJECTION_REASON,
    Kind.UNREAD_FILE: "not been read",
    Kind.REJECTION: REJECTION_REASON,
    Kind.POSSIBLE_REJECTION: "may be a rejection",
    Kind.SILENT_FOLDER: "is not responding and was not read",
    Kind.UNVERIFIED_REJECTION: "stranger cannot be verified",
    Kind.MISSING_SHEET: "not the sheet",
    Kind.UNCHECKED_KEYS: "has not seen the keys",
    Kind.OWNER_COUNTS: "owns",
    Kind.UNREVIEWED_STOP: "allowance is unlimited",
    Kind.NEWER_POLICY: "has approval policy number 2",
    Kind.SIGNED_FILE: "is identical to the earlier file",
    Kind.SIGNED_PAYMENTS: "repeats payments",
    Kind.SIGNED_CRL: "but the earlier CRL",
    Kind.UNRELATED_FILE: "may be a rejection",
    Kind.UNRELATED_SILENT_FOLDER: "is not responding and was not read",
    Kind.ABSENT_DRIVE: "(?<!whose drive )is not connected",
    Kind.APPROVED_STOP: "has a stop",
}


def after(*steps: Callable[[Exchange], object], **fields) -> Situation:
    return Situation(steps, **fields)


def reject(it: Exchange) -> None:
    it.save_rejection(it.token.parent)


def remove_rejection(it: Exchange) -> None:
    it.rejection_path.unlink()


def damage_rejection(it: Exchange) -> None:
    it.save_half(it.rejection_path, it.rejection())


def save_image(it: Exchange) -> None:
    it.rejection_path.with_suffix(".png").write_bytes(b"a blurred photo")


def reject_as_stranger(it: Exchange) -> None:
    it.rejection_path.write_bytes(it.rejection(by_stranger=True))


def reject_twice(it: Exchange) -> None:
    reject(it)
    it.token.with_name("answer.json").write_bytes(it.rejection(by_stranger=True))


def reject_other_token(it: Exchange) -> None:
    (it.drive / OLD_NAME).write_bytes(it.rejection(of_other_token=True))


def reject_other_token_as_stranger(it: Exchange) -> None:
    (it.drive / OLD_NAME).write_bytes(it.rejection(of_other_token=True, by_stranger=True))


def damage_other_rejection(it: Exchange) -> None:
    it.save_half(it.drive / OLD_NAME, it.rejection(of_other_token=True))


def after_salaries(rows) -> Situation:
    return Situation(files=lambda _key: (as_csv(SALARIES, ""), as_csv(rows, "")))


def after_second_crl(number: int) -> Situation:
    return Situation(
        files=lambda key: (crl_draft(key, 1, number=2), crl_draft(key, 2, number=number))
    )


PLACES = {  # of a rejection
    "next to the token": (after(reject), ()),
    "at the top of the drive": (after(lambda it: it.save_rejection(it.drive)), ()),
    "in a subfolder": (after(lambda it: it.save_rejection(it.token.parent / "replies")), ()),
    "saved again under another name": (after(Exchange.save_rejection_again), ()),
    "next to mailed approvals": (
        after(lambda it: it.save_rejection(it.mail), by_mail=True),
        (Need.MAIL,),
    ),
    "on the drive while approvals are mailed": (after(reject, by_mail=True), (Need.MAIL,)),
    "on another drive": (
        after(lambda it: it.save_rejection(it.connect_other_drive())),
        (Need.DRIVES,),
    ),
    "read and then removed": (after(reject, remove_rejection), (Need.MEMORY,)),
}


def rejection_rows(place: str, situation: Situation, needs: tuple[Need, ...]) -> list[Row]:
    name = f"rejection {place}"
    return [
        Row(name, Kind.REJECTION, Expected.REASON, situation, (*needs, Need.NO_EXECUTOR)),
        Row(
            f"{name}, with an executor",
            Kind.EXECUTOR_REJECTION,
            Expected.WAIT,
            replace(situation, subject=Subject.WITH_EXECUTOR),
            (*needs, Need.EXECUTOR),
        ),
    ]


def twin(name: str, kind: Kind, situation: Situation, *needs: Need) -> Row:
    return Row(name, kind, Expected.NOTHING, situation, needs)


ROWS = (
    *(row for place, entry in PLACES.items() for row in rejection_rows(place, *entry)),
    twin(
        "rejection of another token",
        Kind.REJECTION,
        after(reject_other_token),
        Need.NO_EXECUTOR,
    ),
    twin(
        "rejection of another token, with an executor",
        Kind.EXECUTOR_REJECTION,
        after(reject_other_token, subject=Subject.WITH_EXECUTOR),
        Need.EXECUTOR,
    ),
    Row(
        "growing file",
        Kind.UNREAD_FILE,
        Expected.WAIT,
        after(Exchange.copy_slowly),
        (Need.WATCHING,),
    ),
    Row(
        "damaged rejection, with an executor",
        Kind.UNREAD_FILE,
        Expected.WAIT,
        after(damage_rejection, subject=Subject.WITH_EXECUTOR),
        (Need.EXECUTOR,),
        says="may be a rejection",
    ),
    twin(
        "file that is complete in time",
        Kind.UNREAD_FILE,
        after(Exchange.copy_slowly, Exchange.finish_copy),
        Need.WATCHING,
    ),
    Row(
        "damaged rejection",
        Kind.POSSIBLE_REJECTION,
        Expected.REASON,
        after(damage_rejection),
        (Need.NO_EXECUTOR,),
    ),
    Row(
        "image of a rejection",
        Kind.POSSIBLE_REJECTION,
        Expected.REASON,
        after(save_image),
        (Need.NO_EXECUTOR, Need.MEMORY),
    ),
    Row(
        "image that may be last week's",
        Kind.UNRELATED_FILE,
        Expected.SHOW,
        after(save_image),
        (Need.NO_JOURNAL,),
    ),
    Row(
        "closed subfolder that is named after the token",
        Kind.POSSIBLE_REJECTION,
        Expected.REASON,
        after(Exchange.close_own_folder),
        (Need.MEMORY, Need.NO_EXECUTOR),
        says="may contain a rejection",
    ),
    *(
        Row(
            f"colleague's new closed subfolder{suffix}",
            Kind.UNRELATED_FILE,
            Expected.SHOW,
            after(lambda it: it.close_folder(it.drive / "private"), subject=subject),
            (Need.WATCHING, need),
            says="may contain a rejection",
        )
        for suffix, subject, need in (
            ("", Subject.USUAL, Need.NO_EXECUTOR),
            (", with an executor", Subject.WITH_EXECUTOR, Need.EXECUTOR),
        )
    ),
    twin(
        "damaged file that is removed",
        Kind.POSSIBLE_REJECTION,
        after(damage_rejection, remove_rejection),
    ),
    twin(
        "old closed subfolder",
        Kind.POSSIBLE_REJECTION,
        Situation(before=lambda it: it.close_folder(it.drive / "private")),
    ),
    Row(
        "silent drive with the token",
        Kind.SILENT_FOLDER,
        Expected.REASON,
        after(lambda it: it.silence(it.drive), by_mail=True),
        (Need.MAIL, Need.MEMORY),
    ),
    twin(
        "drive that responds again",
        Kind.SILENT_FOLDER,
        after(lambda it: it.silence(it.drive), lambda it: it.silence.end(), by_mail=True),
        Need.MAIL,
        Need.MEMORY,
    ),
    Row(
        "rejection by a stranger",
        Kind.UNVERIFIED_REJECTION,
        Expected.REASON,
        after(reject_as_stranger),
    ),
    twin(
        "stranger's rejection of another token",
        Kind.UNVERIFIED_REJECTION,
        after(reject_other_token_as_stranger),
    ),
    Row(
        "missing usual sheets",
        Kind.MISSING_SHEET,
        Expected.REASON,
        Situation(before=Exchange.record_earlier_sheets, has_sheets=False),
        (Need.OPTIONAL_SHEETS,),
    ),
    twin(
        "approvers who never sign sheets",
        Kind.MISSING_SHEET,
        Situation(has_sheets=False),
        Need.OPTIONAL_SHEETS,
    ),
    twin(
        "OpenSSL users and an old damaged sheet",
        Kind.MISSING_SHEET,
        after(Exchange.save_damaged_sheet, has_sheets=False),
        Need.OPTIONAL_SHEETS,
    ),
    twin(
        "OpenSSL users without the earlier journal",
        Kind.MISSING_SHEET,
        Situation(before=Exchange.record_earlier_use, has_sheets=False),
        Need.OPTIONAL_SHEETS,
    ),
    twin(
        "spare approval without its usual sheet",
        Kind.MISSING_SHEET,
        Situation(
            before=Exchange.record_earlier_sheets, has_third_signer=True, is_sheet_lost=True
        ),
        Need.OPTIONAL_SHEETS,
    ),
    Row(
        "deletion with unknown keys",
        Kind.UNCHECKED_KEYS,
        Expected.REASON,
        Situation(subject=Subject.DELETION),
        (Need.DELETION,),
    ),
    twin(
        "deletion with listed keys",
        Kind.UNCHECKED_KEYS,
        Situation(subject=Subject.CHECKED_DELETION),
        Need.DELETION,
    ),
    Row(
        "policy that an owner may have signed",
        Kind.OWNER_COUNTS,
        Expected.REASON,
        Situation(subject=Subject.OWNERS_POLICY),
        (Need.POLICY,),
    ),
    twin(
        "policy that one more person has signed",
        Kind.OWNER_COUNTS,
        Situation(subject=Subject.OWNERS_POLICY, has_third_signer=True),
        Need.POLICY,
        Need.THIRD_SIGNER,
    ),
    # ``test_two_coordinators`` has this objection before a token.
    Row(
        "newer policy on the drive",
        Kind.NEWER_POLICY,
        Expected.REASON,
        after(lambda it: it.save_next_roster(is_approved=True)),
        (Need.POLICY, Need.THIRD_SIGNER),
    ),
    twin(
        "roster that nobody has approved",
        Kind.NEWER_POLICY,
        after(lambda it: it.save_next_roster(is_approved=False)),
        Need.POLICY,
        Need.THIRD_SIGNER,
    ),
    Row(
        "stop without approvals",
        Kind.UNREVIEWED_STOP,
        Expected.REASON,
        Situation(subject=Subject.FREE_TRANSACTION_WITH_STOP),
        (Need.TRANSACTION, Need.NO_APPROVALS),
        recorded_in=JournalEvent.OPERATION_FIXED,
    ),
    twin(
        "payment without approvals",
        Kind.UNREVIEWED_STOP,
        Situation(subject=Subject.FREE_TRANSACTION),
        Need.TRANSACTION,
        Need.NO_APPROVALS,
    ),
    Row(
        "approved stop",
        Kind.APPROVED_STOP,
        Expected.SHOW,
        Situation(subject=Subject.TRANSACTION_WITH_STOP),
        (Need.TRANSACTION,),
    ),
    twin(
        "approved payment",
        Kind.APPROVED_STOP,
        Situation(subject=Subject.TRANSACTION),
        Need.TRANSACTION,
    ),
    Row(
        "damaged file of another token",
        Kind.UNRELATED_FILE,
        Expected.SHOW,
        after(damage_other_rejection),
    ),
    twin(
        "unrelated document",
        Kind.UNRELATED_FILE,
        after(lambda it: (it.drive / "minutes.txt").write_text("Rejected: none")),
    ),
    Row(
        "silent other drive",
        Kind.UNRELATED_SILENT_FOLDER,
        Expected.SHOW,
        after(lambda it: it.silence(it.connect_other_drive())),
        (Need.DRIVES,),
    ),
    twin(
        "empty other drive",
        Kind.UNRELATED_SILENT_FOLDER,
        after(Exchange.connect_other_drive),
        Need.DRIVES,
    ),
    Row(
        "absent drive",
        Kind.ABSENT_DRIVE,
        Expected.SHOW,
        after(Exchange.remove_drive, by_mail=True),
        (Need.MAIL, Need.MEMORY),
    ),
    twin(
        "connected drive while approvals are mailed",
        Kind.ABSENT_DRIVE,
        Situation(by_mail=True),
        Need.MAIL,
    ),
    Row(
        "signed file", Kind.SIGNED_FILE, Expected.REASON, after_salaries(SALARIES), (Need.FILE,)
    ),
    twin(
        "signed file without payments",
        Kind.SIGNED_FILE,
        Situation(files=lambda _key: (b"Release 1.4", b"Release 1.4")),
        Need.FILE,
    ),
    Row(
        "corrected payments",
        Kind.SIGNED_PAYMENTS,
        Expected.REASON,
        after_salaries(NEW_AMOUNT),
        (Need.FILE,),
    ),
    twin("other payments", Kind.SIGNED_PAYMENTS, after_salaries(invoices(1000)), Need.FILE),
    Row(
        "CRL with a used number",
        Kind.SIGNED_CRL,
        Expected.REASON,
        after_second_crl(2),
        (Need.FILE,),
    ),
    twin("CRL with the next number", Kind.SIGNED_CRL, after_second_crl(3), Need.FILE),
    # Two objections, of which the reason alone answers only one.
    Row(
        "corrected payments that are then rejected",
        Kind.REJECTION,
        Expected.REASON,
        replace(after_salaries(NEW_AMOUNT), steps=(reject,)),
        (Need.FILE, Need.NO_EXECUTOR),
        says="repeats payments",
    ),
    Row(
        "missing usual sheets and a damaged rejection",
        Kind.POSSIBLE_REJECTION,
        Expected.REASON,
        after(damage_rejection, before=Exchange.record_earlier_sheets, has_sheets=False),
        (Need.OPTIONAL_SHEETS, Need.NO_EXECUTOR),
        says="(?s)(?=.*not the sheet)(?=.*may be a rejection)",
    ),
    Row(
        "two rejections of which one is named",
        Kind.REJECTION,
        Expected.WAIT,
        after(reject_twice, most_names=1),
        (Need.NAMES, Need.NO_EXECUTOR),
    ),
)


# --- The columns ---


@dataclass(frozen=True)
class Column:
    """A front end. A command's driver makes one attempt, and a window's yields a function."""

    name: str
    driver: Callable
    has: set[Need]
    event: JournalEvent | None  # It records the reason. None if the front end changes nothing.
    is_window: bool = False
    sample: tuple[str, ...] = ()  # If given, only the rows with these names run.

    def applies_to(self, row: Row) -> bool:
        has = self.has if self.is_window else self.has | {Need.NAMES}
        return has >= {*row.needs} and row.name in (self.sample or (row.name,))


MERGING = {Need.MAIL, Need.NO_EXECUTOR}
COORDINATING = MERGING | {Need.DRIVES, Need.MEMORY}
EXECUTING = COORDINATING | {Need.WATCHING, Need.OPTIONAL_SHEETS, Need.NO_APPROVALS}
ADOPTING = COORDINATING | {Need.POLICY, Need.THIRD_SIGNER}
CHANGING_PEOPLE = COORDINATING | {Need.POLICY, Need.WATCHING}
BEGUN, CHANGED = JournalEvent.EXECUTION_BEGUN, JournalEvent.RULES_CHANGED
OVERRIDDEN = JournalEvent.REJECTION_OVERRIDDEN

COLUMNS = (
    Column(
        "window",
        windows.ceremony,
        EXECUTING | {Need.FILE, Need.EXECUTOR, Need.TRANSACTION, Need.DELETION},
        BEGUN,
        is_window=True,
    ),
    Column(
        "execute token", commands.execute_token, EXECUTING | {Need.FILE, Need.DELETION}, BEGUN
    ),
    Column("execute batch", commands.execute_batch, EXECUTING | {Need.FILE}, BEGUN),
    Column(
        "execute transaction",
        commands.execute_transaction,
        EXECUTING | {Need.TRANSACTION},
        BEGUN,
    ),
    Column(
        "executor",
        commands.execute_with_executor,
        {Need.FILE, Need.EXECUTOR, Need.MAIL, Need.DRIVES, Need.MEMORY, Need.WATCHING},
        BEGUN,
    ),
    Column("set-up page", windows.setup_page, EXECUTING, BEGUN, is_window=True),
    Column("cluster setup", commands.cluster_setup, EXECUTING - {Need.MAIL}, BEGUN),
    Column("policy adopt", commands.policy_adopt, ADOPTING, CHANGED),
    Column("policy on Team page", windows.people_page, ADOPTING, CHANGED, is_window=True),
    Column(
        "policy in change of people",
        windows.change_of_people,
        CHANGING_PEOPLE,
        CHANGED,
        is_window=True,
        # It is slow, and shares its runner with the next column, which has no sample.
        sample=(
            "rejection next to mailed approvals",
            "rejection of another token",
            "growing file",
            "damaged file of another token",
        ),
    ),
    Column(
        "policy in cluster setup",
        commands.policy_in_cluster_setup,
        CHANGING_PEOPLE - {Need.MAIL},
        CHANGED,
    ),
    Column("merge", commands.merge, MERGING | {Need.NO_JOURNAL}, OVERRIDDEN),
    Column("tally", commands.tally, MERGING | {Need.NO_JOURNAL}, None),
    Column("Combine", windows.combine, MERGING | {Need.NO_JOURNAL}, OVERRIDDEN, is_window=True),
    Column(
        "request status",
        commands.request_status,
        COORDINATING | {Need.FILE, Need.EXECUTOR, Need.TRANSACTION},
        None,
    ),
)

CELLS = [(row, column) for row in ROWS for column in COLUMNS if column.applies_to(row)]


# --- The tests ---


def test_every_kind_has_a_row_and_an_honest_twin():
    rows = [row for row, _column in CELLS]
    assert {*rows} == {*ROWS}
    assert {name for column in COLUMNS for name in column.sample} <= {row.name for row in rows}
    assert {row.kind for row in rows if row.expected is not Expected.NOTHING} == {*Kind}
    assert {row.kind for row in rows if row.expected is Expected.NOTHING} == {*Kind}


@pytest.fixture
def new_exchange(tmp_path, silence, close_folder):
    numbers = count(1)
    with time_limit(1.0):
        yield lambda it: Exchange(tmp_path / str(next(numbers)), it, silence, close_folder)


@pytest.mark.parametrize(
    ("row", "column"), CELLS, ids=[f"{column.name}: {row.name}" for row, column in CELLS]
)
def test_front_end_applies_the_rows_remedy(qtbot, new_exchange, row, column):
    if column.is_window:
        with column.driver(qtbot, new_exchange(row.situation)) as attempt:
            check(row, column, outcome := attempt(""), "")
            if not outcome.went_ahead:  # Otherwise, no field has asked for a reason.
                check(row, column, attempt(REASON), REASON)
    else:
        for reason in ("",) if column.name == "tally" else ("", REASON):
            check(row, column, column.driver(new_exchange(row.situation), reason), reason)


def check(row: Row, column: Column, outcome: Outcome, reason: str) -> None:
    is_overridden = row.expected is Expected.REASON and bool(reason)
    goes_ahead = is_overridden or row.expected in (Expected.NOTHING, Expected.SHOW)
    context = f"With the reason {reason!r}: {outcome.shown}"
    assert outcome.went_ahead == goes_ahead, context
    if not column.is_window:
        is_vetoed = row.kind is Kind.EXECUTOR_REJECTION and column.event
        refused = CLUSTER if is_vetoed else REFUSED
        assert outcome.was_named == (
            row.kind in NAMED and bool(reason) and row.expected is not Expected.NOTHING
        ), context
        assert outcome.code == (DONE if goes_ahead else refused), context

    if row.expected is Expected.NOTHING:
        assert [text for text in MESSAGES.values() if re.search(text, outcome.shown)] == [], (
            context
        )
    else:
        assert re.search(row.says or MESSAGES[row.kind], outcome.shown), context

    events = {entry.event for entry in outcome.entries if REASON in entry.facts.values()}
    if is_overridden and column.event:
        assert (row.recorded_in or column.event) in events
    else:
        assert events == set()
