# SPDX-License-Identifier: Apache-2.0
"""Tests the complete rows of the inbox, given journal entries and listed files as values.

Times are in minutes from now. An entry's number follows from its time.
"""

import re
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path

import pytest

from approver_gui.flows.approving.inbox.request_list import ListedRequest
from approver_gui.flows.approving.inbox.rows import (
    Inbox,
    InboxNote,
    InboxRow,
    InboxState,
    build_inbox,
    id_for,
)
from approver_gui.flows.approving.inbox.scan import InboxFiles, ReceiptOnDrive
from approver_gui.flows.approving.record import AcceptedRequest, InboxReminder, OperationRecords
from approver_gui.journal import Entry, JournalEvent
from approver_gui.signing.checks import Verdict
from approver_gui.text import say, utc
from approver_gui.tokens.content import RejectionScope
from approver_gui.ui.approver.inbox.rows import note_of
from tests.builders import NOW

CONTENT, OTHER, R1, R2 = (pair * 32 for pair in ("c0", "c1", "a1", "a2"))
T1, T2, T3, T4 = (f"b{number}" * 32 for number in (1, 2, 3, 4))
ID, ID2 = R1[:8], R2[:8]
DRIVE = Path("drive")
FOLDER, FOLDER2 = DRIVE / f"key-usage-pay-{ID}", DRIVE / f"key-usage-pay-{ID2}"
LABELS = {
    "content": CONTENT,
    "operation_id": ID,
    "payload_name": "old.csv",
    "requester": "dave",
}
BARE = dict.fromkeys(LABELS)
NEVER = datetime.max.replace(tzinfo=UTC)
GOOD, DOUBT, STOP = Verdict.GOOD, Verdict.DOUBT, Verdict.STOP


def at(minute):
    return None if minute is None else NOW + timedelta(minutes=minute)


def entry(event, minute, digest=T1, **facts):
    """Return a journal entry. A fact that is None is omitted."""
    facts = {"digests": (digest,), **LABELS, **facts}
    given = {name: value for name, value in facts.items() if value is not None}
    return Entry(1000 + minute, at(minute), event, given, "", "")


def accepted(minute, digest=R1, until=500, **facts):
    facts = {"review_request": digest, "open_until": utc(at(until)), **facts}
    return entry(JournalEvent.REQUEST_ACCEPTED, minute, digest, **facts)


signed = partial(entry, JournalEvent.TOKEN_SIGNED, sheet="5e", service="key-usage")
rejected = partial(entry, JournalEvent.TOKEN_REJECTED)
withdrawn = partial(entry, JournalEvent.ACCEPTANCE_WITHDRAWN, digest=R1)
matched = partial(entry, JournalEvent.RECEIPT_MATCHED)
noted = partial(entry, JournalEvent.RECEIPT_NOTED)
mismatched = partial(entry, JournalEvent.RECEIPT_MISMATCHED, sha256="5f")
closed = partial(entry, JournalEvent.APPROVAL_CLOSED, **BARE)
dismissed = partial(entry, JournalEvent.REMINDER_CLOSED, reminder="mismatch")


def token(digest=T1, until=5, folder=FOLDER, **changes):
    name = f"file-{digest[:2]}"
    path = folder / f"{name}.json"
    file = ListedRequest(path, name, expires=at(until), digest=digest, content=CONTENT)
    return replace(file, sender="carol", **changes)


def request(digest=R1, until=500, created_at=-60, **changes):
    return token(digest, until, is_request=True, made_at=at(created_at), **changes)


def receipt(digest=T1, name="receipt.json", folder=FOLDER, content=CONTENT, **changes):
    return ReceiptOnDrive(folder / name, digest, (), scope=RejectionScope(content), **changes)


def inbox(*items, queued=(), problems=(), verdicts=None, replies=None):
    entries, files, receipts = (
        tuple(item for item in items if isinstance(item, kind))
        for kind in (Entry, ListedRequest, ReceiptOnDrive)
    )
    records = OperationRecords()
    for item in entries:
        records.add(item)
    listed = InboxFiles(files, receipts, problems)
    return build_inbox(
        listed, queued, records, NOW, verdicts=verdicts or {}, replies=replies or {}
    )


def row(state, note, minute=None, file=None, **fields):
    """Return an operation's first row, with the labels of its file or else of the journal."""
    name, sender = (file.name, "carol") if file else ("old.csv", "dave")
    first = InboxRow((CONTENT, ID), ID, name, sender, InboxState[state], InboxNote[note])
    empty = dict.fromkeys(("receipt", "deadline", "acceptance", "reminder"))
    empty |= {"pending": (), "causes": (), "reply": "", "drive": "", "total": ""}
    return replace(first, at=at(minute), file=file, **{**empty, **fields})


def further(first):
    """Return a row with the key that it has if it is not the first of its operation."""
    digest = first.file.digest if first.file else ""
    return replace(first, key=(*first.key, first.note.name, digest))


def notes(*items, **options):
    return [it.note.name for it in inbox(*items, **options).rows]


def groups(*items, **options):
    """Return the ID that is shown for each request and token, by the start of its digest."""
    return {digest[:2]: it for digest, it in inbox(*items, **options).ids.items()}


# --- States from the journal ---


@pytest.mark.parametrize(
    ("entries", "text"),
    [
        (
            [signed(-30), rejected(-20)],
            "you approved it, then rejected it at .*; ask .* executed",
        ),
        (
            [signed(-30, sheet=None), rejected(-20)],
            "you approved it, then rejected it at [^;]*",
        ),
        ([rejected(-20)], "you rejected it at .*"),
        ([rejected(-30), signed(-20, T2)], "you approved it at .* for the receipt"),
    ],
)
def test_row_names_an_approval_and_its_later_rejection(entries, text):
    (result,) = inbox(*entries).rows
    assert re.fullmatch(text, note_of(result, NOW).replace(" \u00b7", ";"))


THREE = signed(-30, T1), signed(-29, T2), signed(-28, T3)
PARTS = signed(-30, T1, signing_digests=("d1",)), signed(-29, T2, signing_digests=("d2",))
ALL_MATCHED = matched(-9, T1), matched(-8, T2), matched(-7, T3)
WAITING = row("CONFIRM", "NO_TOKEN", -50, acceptance=AcceptedRequest.of(accepted(-50)))


@pytest.mark.parametrize(
    ("entries", "note", "minute"),
    [
        ([accepted(-50, until=0)], "EXPIRED", 0),
        ([accepted(-50, until=-3)], "EXPIRED", -3),
        ([accepted(-50), withdrawn(-40)], "WITHDRAWN", -40),
        ([accepted(-50), rejected(-40)], "REJECTED", -40),
        ([accepted(-50), noted(-40)], "OTHERS", -40),
        ([accepted(-50, until=-3), signed(-40), closed(-30)], "CLOSED", -30),
        ([signed(-40, review_request=R1), matched(-30), accepted(-20)], "ACCEPTED", -20),
        ([signed(-40, sheet=None, service="policy")], "SIGNED", -40),
        ([signed(-40, sheet=None)], "SIGNED", -40),
        ([*THREE, *ALL_MATCHED], "MATCHED", -28),
        ([*THREE[:2], matched(-9, T2), closed(-5)], "MATCHED", -29),
        ([*PARTS, matched(-9, T2), closed(-5)], "CLOSED", -5),
        ([signed(-30), rejected(-20, T2), closed(-5)], "REJECTED", -20),
        ([matched(-20)], "MATCHED", -20),
        ([signed(-40), matched(-30), noted(-20, T2)], "OTHERS", -20),
        ([signed(-40), closed(-30), noted(-20)], "DISMISSED", -20),
        ([mismatched(-20), dismissed(-10)], "DISMISSED", -20),
    ],
)
def test_finished_operation_is_described_by_its_last_event(entries, note, minute):
    result = inbox(*entries)
    assert result.rows == (row("DONE", note, minute),)
    assert (result.rows[0].needs_approver, result.valid_until) == (False, NEVER)


@pytest.mark.parametrize(
    ("items", "note", "minute", "pending"),
    [
        ([accepted(-50), signed(-30)], "NO_RECEIPT", -30, (T1,)),
        ([signed(-40), signed(-30), rejected(-20, T2)], "NO_RECEIPT", -30, (T1,)),
        (THREE, "NO_RECEIPT", -28, (T1, T2, T3)),
        ([*THREE[:2], signed(-28, T3, sheet=None)], "NO_RECEIPT", -28, (T1, T2)),
        ([signed(-30, sheet=None), noted(-9)], "UNPROVEN", -30, (T1,)),
        ([*THREE, matched(-9, T2)], "SOME_RECEIPTS", -28, (T1, T3)),
        ([noted(-40, T2), signed(-30)], "SOME_RECEIPTS", -30, (T1,)),
        ([*PARTS, matched(-9, T2)], "SOME_RECEIPTS", -29, (T1,)),
        ([*THREE, noted(-9, T1), matched(-8, T3)], "UNPROVEN", -28, (T1, T2)),
        (
            [signed(-30, issued_at=utc(at(-31))), noted(-9, T2, issued_at=utc(at(-50)))],
            "SOME_RECEIPTS",
            -30,
            (T1,),
        ),
        ([*THREE, noted(-9, T2)], "UNPROVEN", -28, (T1, T2, T3)),
    ],
)
def test_approval_waits_for_its_receipt(items, note, minute, pending):
    (result,) = inbox(*items).rows
    assert result == row("RECEIPT", note, minute, pending=pending)
    assert result.needs_approver is False


@pytest.mark.parametrize(
    ("items", "note", "minute", "pending"),
    [
        ([*THREE, matched(-9, T3)], "MATCHED", -28, (T1, T2)),
        ([signed(-30), noted(-9, T2)], "OTHERS", -9, (T1,)),
        (
            [*PARTS, noted(-9, T3, signing_digests=("d1",)), matched(-8, T2)],
            "MATCHED",
            -29,
            (T1,),
        ),
    ],
)
def test_receipt_of_a_later_token_ends_the_wait(items, note, minute, pending):
    assert inbox(*items).rows == (row("DONE", note, minute, pending=pending),)


def test_acceptance_waits_for_its_token_until_the_request_expires():
    assert inbox(accepted(-50)) == Inbox((WAITING,), (), (), {R1: ID}, at(500), (), ())
    assert WAITING.needs_approver is True


def test_latest_of_several_acceptances_is_shown():
    earlier = accepted(-70, content=OTHER), accepted(-60, content=OTHER)
    assert inbox(*earlier, accepted(-55), accepted(-50)).rows == (
        replace(WAITING, key=(OTHER, ID)),
    )


def test_every_state_and_note_can_be_displayed():
    values = {"when": "today", "drive": "BLUE", "count": 2}
    assert all(str(item.value.format(**values)) for item in (*InboxState, *InboxNote))


def test_finished_operation_stays_finished_when_its_content_is_accepted_again():
    first = accepted(-50), signed(-40), matched(-30)
    assert notes(*first, accepted(-20, R2, operation_id=ID2)) == ["NO_TOKEN", "MATCHED"]


def test_empty_inbox_is_the_default():
    assert inbox() == Inbox()
    assert Inbox().valid_until == NEVER


# --- Tokens that have expired by this computer's clock ---

DAY = 24 * 60


@pytest.mark.parametrize(
    ("untils", "newest"),
    [([-60], T1), ([-49], T1), ([-2 * DAY], T1), ([-9, 0, -20], T2)],
    ids=["before-the-acceptance", "after-it", "days-ago", "several"],
)
def test_acceptance_offers_its_newest_token_although_it_has_expired(untils, newest):
    tokens = [token(*pair) for pair in zip((T1, T2, T3), untils, strict=False)]
    file = token(newest, max(untils))
    assert inbox(accepted(-50), request(), *tokens).rows == (
        row("CONFIRM", "TOKEN_EXPIRED", max(untils), file, acceptance=WAITING.acceptance),
    )


@pytest.mark.parametrize(("created_at", "note"), [(-71, "NO_TOKEN"), (-70, "TOKEN_EXPIRED")])
def test_acceptance_ignores_a_token_from_before_its_request(created_at, note):
    review = accepted(-50, requested_at=utc(at(-70)))
    assert notes(review, token(until=-60, made_at=at(created_at))) == [note]


def test_expired_token_does_not_hide_a_valid_one():
    (result,) = inbox(accepted(-50), token(T1, -9), token(T2, 5)).rows
    assert (result.note, result.file.digest) == (InboxNote.ACCEPTED, T2)


def test_reissued_token_is_offered_after_an_approval_although_it_has_expired():
    earlier = accepted(-50), signed(-40, issued_at=utc(at(-60)))
    offer, approval = inbox(*earlier, token(T1, -50), token(T2, -10)).rows
    assert (offer.state, offer.file.digest) == (InboxState.CONFIRM, T2)
    assert (offer.needs_approver, approval.note) == (False, InboxNote.NO_RECEIPT)


@pytest.mark.parametrize(
    "event",
    [
        signed(-5),
        signed(-5, T2, issued_at=utc(at(-19))),
        rejected(-5, R1),
        withdrawn(-5),
        matched(-5, T2),
    ],
)
def test_expired_token_is_not_offered_if_it_was_used_or_superseded(event):
    assert notes(event, token(until=-10)) == notes(event)


@pytest.mark.parametrize(
    ("events", "is_offered"),
    [
        ([signed(-30, T2)], True),
        ([accepted(-50, until=-40)], True),
        ([rejected(-40, T3), signed(-30, T2)], True),
        ([signed(-40, T2), rejected(-30, T3)], False),
        ([accepted(-50), withdrawn(-30)], False),
        ([signed(-40, T2), matched(-30, T2)], False),
    ],
)
def test_expired_token_is_offered_if_the_last_event_is_an_acceptance_or_an_approval(
    events, is_offered
):
    assert ("TOKEN_EXPIRED" in notes(*events, token(until=-10))) is is_offered


@pytest.mark.parametrize("until", [0, 1 - DAY])
def test_token_without_a_review_is_offered_for_a_day_but_does_not_need_the_approver(until):
    result = inbox(token(until=until))
    assert result.rows == (row("REVIEW", "TOKEN_EXPIRED", until, token(until=until)),)
    assert (result.rows[0].needs_approver, result.valid_until) == (False, at(until + DAY))


def test_expired_token_is_listed_after_open_rows_and_before_earlier_approvals():
    bare = token(T2, -10, DRIVE, content=""), token(T3, 5, DRIVE, content="")
    assert notes(signed(-1), *bare) == ["NEW", "TOKEN_EXPIRED", "NO_RECEIPT"]


# --- Requests and tokens ---


@pytest.mark.parametrize(
    ("file", "expected"),
    [
        (request(), partial(row, "REVIEW", "OPEN", 500)),
        (request(until=0), partial(row, "DONE", "EXPIRED", 0)),
        (token(), partial(row, "REVIEW", "NEW", deadline=at(5))),
        (token(until=None), partial(row, "REVIEW", "NEW")),
        (token(until=-DAY), partial(row, "DONE", "EXPIRED", -DAY)),
        (token(is_registration=True), partial(row, "REVIEW", "REGISTRATION", deadline=at(5))),
    ],
)
def test_file_without_a_decision_has_one_row(file, expected):
    assert inbox(queued=[file]).rows == (expected(file=file),)


def test_operation_with_only_expired_files_shows_the_latest():
    files = request(until=-30 - DAY), token(T1, -20 - DAY), token(T2, -10 - DAY)
    assert inbox(*files).rows == (row("DONE", "EXPIRED", -10 - DAY, files[2]),)


def test_token_for_an_accepted_request_takes_the_place_of_the_acceptance():
    file = token()
    expected = row("CONFIRM", "ACCEPTED", -50, file, deadline=at(5))
    assert inbox(accepted(-50), request(), token()).rows == (expected,)


def test_token_in_another_state_leaves_the_row_of_the_acceptance():
    assert notes(accepted(-50), token(content=OTHER, other_digests=(R1,))) == [
        "NEW",
        "NO_TOKEN",
    ]


def test_renewed_token_takes_the_row_of_the_approval_unless_it_has_a_receipt():
    assert notes(accepted(-50), signed(-40), token(T2)) == ["RENEWED"]
    assert notes(signed(-40), closed(-30), token(T2)) == ["RENEWED"]
    assert notes(signed(-40), matched(-30), token(T2)) == ["NEW", "MATCHED"]


def test_new_token_shows_the_latest_rejection_unless_an_approval_followed():
    file, history = token(T4), (rejected(-50), signed(-40, T2), rejected(-30, T3))
    assert inbox(*history, file).rows[0] == further(
        row("REVIEW", "REJECTED", -30, file, deadline=at(5))
    )
    assert notes(*history, signed(-20, T3), file)[0] == "RENEWED"
    assert notes(signed(-40, T2), rejected(-30), file)[0] == "REJECTED"


@pytest.mark.parametrize("event", [signed, rejected, matched, noted])
def test_token_with_a_decision_or_receipt_is_not_offered(event):
    assert inbox(event(-9), token()).rows[0].file == token()
    assert notes(event(-9), token()) == notes(event(-9))


@pytest.mark.parametrize(
    ("folder", "untils", "offered"),
    [
        (FOLDER, (3, 5, 4), [T2]),
        (FOLDER, (5, 5, 4), [T1, T2]),
        (DRIVE, (3, 5, 4), [T1, T3, T2]),
    ],
)
def test_reissued_token_replaces_earlier_ones_only_in_an_operation_folder(
    folder, untils, offered
):
    files = [token(*pair, folder) for pair in zip((T1, T2, T3), untils, strict=True)]
    rows = inbox(request(folder=folder), *files).rows
    assert [(it.file.digest, it.name) for it in rows] == [
        (digest, f"file-{digest[:2]}") for digest in offered
    ]
    assert [it.file.digest for it in rows if it.key == (CONTENT, ID)] == [T2]


def test_token_is_not_offered_after_its_replacement_was_signed():
    assert notes(signed(-1, T2), token(T1, 3), token(T2, 5)) == ["NO_RECEIPT"]


@pytest.mark.parametrize(
    ("events", "is_offered"),
    [
        ([signed(-60)], False),
        ([signed(-61)], True),
        ([signed(-70), signed(-50, T2)], False),
        ([rejected(-50, issued_at=utc(at(-60)))], False),
        ([noted(-50, issued_at=utc(at(-61)))], True),
        ([rejected(-50, issued_at="9999-12-31T23:59:59-23:00")], True),
        ([rejected(-50, issued_at="0001-01-01T00:00:00+23:00")], True),
        ([rejected(-50, rejected_at="then")], False),
        ([rejected(-50, R2, rejected_at="then", review_request=R2)], True),
        ([rejected(-50, R2)], True),
    ],
)
def test_request_is_offered_unless_a_later_token_has_answered_it(events, is_offered):
    assert ("OPEN" in notes(*events, request(created_at=-60))) is is_offered


def test_opened_file_that_is_neither_a_token_nor_a_request_is_listed_until_it_is_read():
    new = ListedRequest(Path("WAITING"), "name of a new file")
    bad = ListedRequest(Path("UNREADABLE"), "name of a bad file", is_unreadable=True)
    rows = inbox(queued=[new, bad]).rows
    assert [(it.at, it.total) for it in rows] == [(None, "")] * 2
    assert rows == tuple(
        InboxRow((str(file.path),), "", file.name, "", InboxState.REVIEW, note, file=file)
        for file, note in ((bad, InboxNote.UNREADABLE), (new, InboxNote.NEW))
    )


def test_copy_with_its_sheet_and_all_of_its_transaction_is_listed():
    best = token(other_digests=(T2, T3))
    copies = token(content="", other_digests=(T2, T3, T4)), token(), token(T2), best
    assert [it.file for it in inbox(*copies).rows] == [best]
    assert groups(*copies) == {"b1": ID, "b2": ID, "b3": ID}


# --- Reminders and replies ---


def test_reminders_replace_the_state_and_the_most_serious_has_the_operations_key():
    unsent, untold = signed(-3, T3, has_reply=True), rejected(-2, T4, has_reply=False)
    stops = mismatched(-20), mismatched(-19, T2), mismatched(-18, T3)
    result = inbox(signed(-40), signed(-30, T4), *stops, unsent)
    assert result.rows == (
        row(
            "REVIEW",
            "MISMATCH",
            -18,
            reminder=InboxReminder.MISMATCH,
            causes=stops,
            pending=(T1, T3),
        ),
        further(row("REPLY", "UNSENT", -3, reminder=InboxReminder.UNSENT, causes=(unsent,))),
    )
    assert inbox(untold).rows == (
        row("TELL", "UNTOLD", -2, reminder=InboxReminder.UNSIGNED, causes=(untold,)),
    )


@pytest.mark.parametrize(
    ("decision", "until"),
    [(signed(-3, has_reply=True), 7), (accepted(-30, until=40, has_reply=True), 40)],
)
def test_unsent_reply_is_listed_with_its_files_until_it_expires(decision, until):
    file = token(decision.texts("digests")[0], None)
    result = inbox(decision, file)
    assert (result.unsent, result.valid_until) == (((decision, (file,)),), at(until))


def test_inbox_is_valid_until_the_next_file_expires():
    assert inbox(token(T1, 0), token(T2, 7), queued=[token(T3, 4)]).valid_until == at(4)


@pytest.mark.parametrize(
    ("items", "reply", "deadline"),
    [
        ([request(), token(T2, -9), token(), signed(-1)], T1, 5),
        ([token(), accepted(-50), noted(-9, T2), rejected(-1)], T1, 5),
        ([token(until=None), signed(-1)], T1, None),
        ([request(), accepted(-1)], R1, None),
        ([request(), accepted(-9), withdrawn(-1)], "", None),
        ([token(), signed(-9), matched(-1)], "", None),
        ([token(until=0), signed(-1)], "", None),
        ([token(until=-15), signed(-9)], T1, None),  # The clock may be fast.
        ([token(until=-15), signed(-10)], "", None),
        ([token(T3), signed(-1, T3)], "", None),
        ([signed(-1)], "", None),
    ],
)
def test_drive_is_named_while_the_coordinator_needs_its_reply(items, reply, deadline):
    (plain,), drives = inbox(*items).rows, {T1: "BLUE", R1: "RED", T2: "GREEN"}
    (named,) = inbox(*items, replies=drives).rows
    assert named == replace(
        plain, reply=reply, drive=drives.get(reply, ""), deadline=at(deadline)
    )
    assert named.needs_approver is bool(reply)


# --- Receipts ---

FIRST, SECOND, THIRD = (receipt(it, f"{name}.json") for it, name in ((T1, 1), (T2, 2), (T3, 3)))


def test_token_is_not_offered_while_its_receipt_is_being_checked():
    result = inbox(token(), FIRST)
    assert result.rows == (row("RECEIPT", "CHECKING", file=token()),)
    assert result.unchecked == (FIRST,)
    assert notes(token(), FIRST, verdicts={FIRST: GOOD}) == ["NEW"]
    assert notes(accepted(-50), token(), FIRST) == ["NO_TOKEN"]


def test_approval_shows_that_its_own_receipt_is_being_checked():
    expected = row("RECEIPT", "CHECKING", -30, pending=(T1,), receipt=THIRD.path)
    assert inbox(signed(-30), FIRST, SECOND, THIRD).rows == (expected,)
    assert notes(signed(-30), FIRST, SECOND, verdicts={FIRST: GOOD}) == ["NO_RECEIPT"]


def test_recorded_receipts_are_checked_last():
    items = *THREE, matched(-9, T1), FIRST, SECOND, THIRD
    assert inbox(*items, verdicts={SECOND: GOOD}).unchecked == (THIRD, FIRST)


@pytest.mark.parametrize(("verdict", "note"), [(STOP, "MISMATCH"), (None, "UNCHECKED")])
def test_receipt_whose_result_is_not_in_the_journal_adds_a_row(verdict, note):
    assert inbox(rejected(-30), FIRST, verdicts={FIRST: verdict}).rows == (
        further(row("REVIEW", note, receipt=FIRST.path)),
        row("DONE", "REJECTED", -30, receipt=FIRST.path),
    )


def test_each_reminder_opens_the_receipt_that_caused_it():
    false = receipt(T1, "false.json")
    entries = signed(-30), mismatched(-20), noted(-10, sha256="5f")
    verdicts = {THIRD: GOOD, FIRST: DOUBT, false: STOP}
    rows = inbox(*entries, THIRD, FIRST, false, verdicts=verdicts).rows
    assert [(it.note.name, it.receipt, it.pending) for it in rows] == [
        ("MISMATCH", false.path, (T1,)),
        ("UNPROVEN", FIRST.path, (T1,)),
    ]


def test_receipt_of_other_peoples_operation_is_no_problem():
    earlier, unknown = say("Earlier"), receipt(T2, content=OTHER)
    result = inbox(token(), unknown, problems=(earlier,))
    assert (result.problems, result.unchecked) == ((earlier,), ())


@pytest.mark.parametrize(
    ("known", "scope", "op_id"),
    [
        (token(T1, content=""), RejectionScope(OTHER), ID),
        (token(T2), RejectionScope(CONTENT), ID),
        (rejected(-9, T2, payload_digest="d0"), RejectionScope(OTHER, digests={"d0"}), ID2),
    ],
)
def test_receipt_is_listed_if_its_token_content_or_payload_is_known(known, scope, op_id):
    file = replace(receipt(folder=FOLDER2), scope=scope)
    result = inbox(known, file)
    assert (result.problems, result.unchecked, result.ids[T1]) == ((), (file,), op_id)


@pytest.mark.parametrize(("payload_name", "name"), [("pay.csv", "pay.csv"), ("", "3.json")])
def test_operation_that_has_only_receipts_is_named_after_the_last(payload_name, name):
    scope = RejectionScope(CONTENT, digests={"d0"})
    files = FIRST, SECOND, replace(THIRD, payload_name=payload_name)
    other = rejected(-9, T4, content=OTHER, payload_digest="d0")
    result = inbox(other, *(replace(file, scope=scope) for file in files))
    assert result.rows[0] == row("RECEIPT", "CHECKING", name=name, sender="")


def test_only_6000_events_are_listed_and_older_ones_if_they_still_matter():
    def old(event, number, **facts):
        digest = f"{number:02}" * 32
        return event(number - 99, digest, content=digest, operation_id=digest[:8], **facts)

    older = [old(signed, 1), old(mismatched, 2), old(accepted, 3), old(rejected, 4)]
    older += old(matched, 5), old(signed, 6), old(signed, 7), old(signed, 8)
    filler = [
        Entry(2000 + n, NOW, JournalEvent.APPROVAL_CLOSED, {}, "", "") for n in range(5_999)
    ]
    receipts = [receipt(pair * 32, folder=DRIVE, content=OTHER) for pair in ("05", "06")]
    result = inbox(*older, *filler, *receipts, queued=[token("04" * 32, folder=DRIVE)])
    assert [(it.operation_id[:2], it.note.name) for it in result.rows] == [
        ("02", "MISMATCH"),
        ("03", "NO_TOKEN"),
        ("08", "NO_RECEIPT"),
        ("06", "CHECKING"),
        ("04", "REJECTED"),
    ]
    assert [(it.name, it.at) for it in result.rows[:1]] == [("old.csv", at(-97))]
    assert list(map(str, result.problems)) == [
        "Older approvals without a receipt are listed only on the Journal tab: 3"
    ]


# --- Grouping and labels ---

UNLABELLED = partial(signed, operation_id=None)


@pytest.mark.parametrize(
    ("items", "ids"),
    [
        ([token(folder=DRIVE)], {"b1": T1[:8]}),
        ([request(folder=DRIVE)], {"a1": ID}),
        ([token(folder=DRIVE), request(folder=DRIVE)], {"a1": ID, "b1": ID}),
        ([request(folder=DRIVE), request(R2, folder=DRIVE)], {"a1": ID, "a2": ID2}),
        ([token(T1, 5, DRIVE), token(T2, 3, DRIVE)], {"b1": T2[:8], "b2": T2[:8]}),
        ([token(), token(T2, folder=FOLDER2)], {"b1": ID, "b2": ID2}),
        (
            [token(T1, 5, DRIVE, content=""), token(T2, 5, DRIVE, content="")],
            {"b1": T1[:8], "b2": T2[:8]},
        ),
        ([signed(-9), token(folder=FOLDER2)], {"b1": ID2}),
        ([signed(-9), token(folder=DRIVE)], {"b1": ID}),
        ([signed(-9), signed(-8, T2, operation_id=ID2)], {"b1": ID, "b2": ID}),
        ([signed(-9), matched(-9), signed(-8, T2, operation_id=ID2)], {"b1": ID, "b2": ID2}),
        ([signed(-9), noted(-8, T2, operation_id=ID2)], {"b1": ID, "b2": ID}),
        (
            [signed(-10), matched(-9), signed(-8, T2, operation_id=ID2), noted(-7, T3)],
            {"b1": ID, "b2": ID2, "b3": ID},
        ),
        ([request(), replace(token(), path=None)], {"a1": ID, "b1": ID}),
        ([signed(-9), UNLABELLED(-8, T2)], {"b1": ID, "b2": ID}),
        ([accepted(-9), signed(-8, operation_id=ID2)], {"a1": ID, "b1": ID}),
        (
            [rejected(-10), accepted(-9), signed(-8, T2, operation_id=ID2)],
            {"a1": ID, "b1": ID, "b2": ID},
        ),
        (
            [accepted(-9), signed(-8, operation_id=ID2), signed(-7, T2, operation_id=ID2)],
            {"a1": ID, "b1": ID, "b2": ID},
        ),
        ([accepted(-9), accepted(-8, R2, operation_id=None)], {"a1": ID, "a2": ID2}),
        ([accepted(-9), request(R2, folder=FOLDER2)], {"a1": ID, "a2": ID2}),
        (
            [accepted(-9), rejected(-8, T2, content=OTHER), token(folder=FOLDER2)],
            {"a1": ID2, "b1": ID2, "b2": ID},
        ),
        (
            [accepted(-9), request(R2, folder=FOLDER2), token(folder=DRIVE)],
            {"a1": ID, "a2": ID2, "b1": ID},
        ),
        ([UNLABELLED(-9, review_request=R2)], {"b1": ID2}),
        ([UNLABELLED(-9, file=f"/media/{ID2}-token-1.json")], {"b1": ID2}),
        ([UNLABELLED(-9), request(folder=DRIVE)], {"a1": T1[:8], "b1": T1[:8]}),
        ([UNLABELLED(-70), request(folder=DRIVE)], {"a1": ID, "b1": T1[:8]}),
        ([UNLABELLED(-9), request(created_at=None)], {"a1": ID, "b1": T1[:8]}),
        ([signed(-9), request(R2, folder=FOLDER2)], {"a2": ID2, "b1": ID}),
        ([UNLABELLED(-9), token(T2, made_at=at(-60))], {"b1": ID, "b2": ID}),
        (
            [
                UNLABELLED(-10),
                rejected(-9, operation_id=None),
                signed(-8, T2),
                signed(-7, T3, operation_id=T1[:8]),
            ],
            {"b1": T1[:8], "b2": ID, "b3": T1[:8]},
        ),
        ([request(), token(T1, 3), token(T2, 5, DRIVE)], {"a1": ID, "b1": ID, "b2": ID}),
        ([signed(-9, digests=(T1, T2)), token(T2, 5, FOLDER2)], {"b1": ID2, "b2": ID2}),
    ],
)
def test_events_and_files_are_grouped_by_digest_content_and_id(items, ids):
    assert groups(*items) == ids


def test_row_has_the_id_of_its_latest_file_and_the_key_of_its_first_event():
    events = signed(-9, digests=(T1, T2, T3))
    (result,) = inbox(events, token(T1, 3), token(T2, 4), token(T3, 5, FOLDER2)).rows
    assert (result.key, result.operation_id) == ((CONTENT, ID), ID2)
    (result,) = inbox(token(folder=DRIVE, content="", other_digests=(T2,))).rows
    assert (result.key, result.operation_id) == ((T1, T1[:8]), T1[:8])


@pytest.mark.parametrize(
    ("folder", "review", "op_id"),
    [(FOLDER2, accepted(-9), ID2), (DRIVE, accepted(-9), ID), (DRIVE, None, T1[:8])],
)
def test_id_is_from_the_path_or_else_the_review_or_else_the_digest(folder, review, op_id):
    assert id_for(folder / "token.json", T1, review and AcceptedRequest.of(review)) == op_id


@pytest.mark.parametrize(
    ("facts", "name"),
    [
        ({"payload_name": "CRL 3.der", "operation": "Sign?"}, "CRL 3 (unverified)"),
        ({"operation": "Delete user7?", "file": "/a/b.json"}, "Delete user7"),
        ({"file": "/a/b.json", "username": "ann"}, "Allow one change to the HSM users?"),
        ({"service": "quorum"}, "Allow one change to a quorum value?"),
        ({"service": "key-usage", "hsm_key": "0x6"}, "Allow one use of private key 0x6?"),
        ({"service": "code 7"}, "Allow one operation with service code 7?"),
        (
            {"service": "code 6", "hsm_key": "0x6"},
            "Allow one operation with service code 6 on key 0x6?",
        ),
        ({"hsm_key": ("0x6", "0x7")}, "Approve a request that contradicts itself?"),
        ({"kind": "registration", "service": None}, "Register your key for quorum approvals?"),
        ({"kind": "service", "service": None}, "Token"),
        (
            {"kind": "registration", "username": "ann", "service": None},
            "Register your key for quorum approvals as ann?",
        ),
        ({"service": "policy", "operation": "Change?"}, "approval policy change"),
    ],
)
def test_operation_without_a_file_is_named_from_the_journal(facts, name):
    (result,) = inbox(rejected(-9, **{**BARE, "service": "user", **facts}), FIRST).rows
    assert (str(result.name), result.sender) == (name, "")


def test_labels_are_from_the_latest_decision_rather_than_a_receipt():
    first = signed(-30, payload_name="first.csv", payment_total="5.00 EUR")
    second = signed(-20, T2, requester=("ann", "bob"))
    (result,) = inbox(first, second, noted(-9, T3, payload_name="false.csv")).rows
    assert (result.name, result.sender, result.total) == ("old.csv", "ann, bob", "5.00 EUR")


@pytest.mark.parametrize(
    ("content", "operation", "labels"),
    [
        (CONTENT, "Sign?", ("file-b1", "carol")),
        ("", None, ("file-b1", "carol")),
        ("", "Sign?", ("old.csv", "dave")),
    ],
)
def test_token_whose_sheet_is_missing_is_labelled_from_the_journal(content, operation, labels):
    (result,) = inbox(signed(-9, operation=operation), token(content=content)).rows
    assert (result.name, result.sender) == labels


@pytest.mark.parametrize("fact", ["service", "content", "kind"])
def test_decision_about_an_operation_is_listed_without_its_file(fact):
    assert notes(rejected(-9, **{**BARE, fact: "user"})) == ["REJECTED"]


def test_signed_login_is_listed_only_with_its_file():
    login = entry(JournalEvent.TOKEN_SIGNED, -9, **BARE)
    assert (notes(login), notes(login, token(content=""))) == ([], ["SIGNED"])


def test_rows_are_sorted_by_urgency_and_then_by_age():
    def operation(name, *builders):
        digest = f"{name:02}" * 32
        folder = DRIVE / f"user-{99 - name}-{digest[:8]}"
        for build, *arguments in builders:
            if build in (token, request):
                yield build(digest, *arguments, folder=folder, content=digest)
            else:
                yield build(*arguments, digest, content=digest, operation_id=digest[:8])

    expected = {
        30: [(token, 2)],
        32: [(token, 4)],
        31: [(token, 4)],  # Equal times are sorted by path.
        29: [(token, 1), (signed, -1)],  # The reply is on a drive.
        28: [(mismatched, -80)],
        27: [(request, 100)],
        26: [(request, 200)],
        25: [(accepted, -2)],
        24: [(accepted, -3)],
        23: [(request, 300), (rejected, -4)],  # The reply is on a drive.
        22: [(signed, -70)],
        21: [(signed, -71)],
        20: [(rejected, -5)],
        19: [(rejected, -6)],
    }
    items = [it for name in sorted(expected) for it in operation(name, *expected[name])]
    rows = inbox(*items, replies={"29" * 32: "BLUE", "23" * 32: "BLUE"}).rows
    assert [int(it.operation_id[:2]) for it in rows] == list(expected)
