# SPDX-License-Identifier: Apache-2.0
"""Tests for the inbox's states, stored replies and receipts, without a window."""

import json
import shutil
from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.flows.approving.batch.batches import save_all
from approver_gui.flows.approving.code_exchange import answer_to, stored_answer
from approver_gui.flows.approving.inbox.chosen_files import with_batch_folders
from approver_gui.flows.approving.inbox.rows import close_row
from approver_gui.flows.approving.inbox.scan import InboxScanner
from approver_gui.flows.receipts.receipt_file import dump
from approver_gui.journal import JournalEvent
from approver_gui.tokens.operation_file import new
from approver_gui.tokens.sheet import SheetCluster
from tests.builders import a_file, a_login_token, a_registration_token
from tests.coins.wallet import bitcoin_payment
from tests.flows.approving.inbox_harness import (
    OPERATION_FOLDER,
    InboxHarness,
    open_transaction,
    sign_with_another_key,
)
from tests.flows.approving.operation import (
    DESPITE_FINDINGS,
    ECDSA_ARGUMENTS,
    MARCH,
    SALARIES,
    a_sheet,
    key_token,
    write_token,
)
from tests.flows.approving.receipts import SHEET_KEY, a_receipt
from tests.flows.approving.transactions import Transaction, problems
from tests.keys.stand_ins import secret


@pytest.fixture
def approver(tmp_path):
    return InboxHarness(tmp_path)


def registration(approver):
    (path := approver.operation / "registration-user1.json").write_bytes(
        a_file(a_registration_token())
    )
    return approver.flow.open(path)


# --- Stored replies ---


@pytest.mark.parametrize(
    ("opening", "deciding", "files", "state"),
    [
        (InboxHarness.open_request, InboxHarness.decide, 1, "CONFIRM"),
        (InboxHarness.open_token, InboxHarness.decide, 2, "RECEIPT"),
        (open_transaction, InboxHarness.decide, 4, "RECEIPT"),
        (registration, InboxHarness.decide, 2, "DONE"),
        (InboxHarness.open_request, InboxHarness.reject, 1, "DONE"),
        (open_transaction, InboxHarness.reject, 1, "DONE"),
    ],
)
def test_reply_is_stored_until_its_drive_returns_at_any_mount_point(
    approver, opening, deciding, files, state
):
    opened = opening(approver)
    drive, before = (
        approver.unplug(),
        set((approver.folder / "away" / OPERATION_FOLDER).iterdir()),
    )
    deciding(approver, opened)
    assert approver.notes() == [("REPLY", "UNSENT")]
    after = approver.notes(drive)
    assert [row[0] for row in after] == [state]
    assert len(set((drive / OPERATION_FOLDER).iterdir()) - before) == files
    assert approver.notes() == after
    approver.clock.move(days=60)
    approver.flow.sweep()
    assert approver.stored() == []


def test_stored_approval_of_a_transaction_gives_its_original_qr_code(approver):
    signed = approver.approve(open_transaction(approver), DESPITE_FINDINGS)
    replies = approver.flow.replies
    replies.note_shown(signed.opened.related.all_digests, approver.clock())
    (row,) = approver.inbox().rows
    files = replies.files(row.shown_reply)
    assert stored_answer(row.shown_reply, files, [signed.key_info]) == answer_to(signed)
    assert stored_answer(row.shown_reply, files, []) is None


@pytest.mark.parametrize(
    ("opening", "is_withdrawn"),
    [
        (InboxHarness.open_request, True),
        (InboxHarness.open_request, False),
        (InboxHarness.open_token, False),
    ],
)
def test_qr_code_is_not_offered_after_a_change_of_mind(approver, opening, is_withdrawn):
    opened = opening(approver)
    approver.decide(opened)
    approver.flow.replies.note_shown(opened.related.all_digests, approver.clock())
    (row,) = approver.inbox().rows
    assert row.shown_reply
    if is_withdrawn:
        approver.flow.withdraw(row.acceptance)
    else:
        approver.reject(approver.open_token(2))
    assert not any(it.shown_reply for it in approver.inbox().rows)
    assert approver.flow.replies.shown(approver.clock()) == []


def test_stored_reply_is_not_saved_on_another_drive_at_the_same_mount_point(approver):
    opened = approver.open_token()
    approver.unplug()
    approver.reject(opened)
    approver.operation.mkdir(parents=True)
    other = key_token(hsms=2)
    write_token(
        approver.operation, other, a_sheet(other, b"other"), b"other", "0123abcd-token-1"
    )
    assert ("REPLY", "UNSENT") in approver.notes(approver.drive)
    assert not list(approver.operation.glob("*rejected*"))


@pytest.mark.parametrize(
    ("deciding", "files"), [(InboxHarness.reject, 1), (InboxHarness.decide, 0)]
)
def test_only_a_stored_rejection_is_saved_after_its_token_was_replaced(
    approver, deciding, files
):
    opened = approver.open_token()
    shutil.rmtree(approver.operation)
    deciding(approver, opened)
    approver.operation.mkdir()
    approver.open_token(2)
    approver.inbox(approver.drive)
    assert len(list(approver.operation.glob("*.user1.*"))) == files


@pytest.mark.parametrize("end", ["rejection", "expiry", "discarding"])
def test_stored_approval_is_never_saved_after_it_has_ended(approver, end):
    opened = approver.open_token()
    drive = approver.unplug()
    approver.decide(opened)
    if end == "rejection":
        approver.flow.record_rejection(opened, "I changed my mind")
    elif end == "expiry":
        approver.clock.move(minutes=10)
        approver.flow.sweep()
    else:
        close_row(approver.inbox().rows[0], approver.journal)
    assert approver.stored() == []
    assert ("REPLY", "UNSENT") not in approver.notes(drive)
    assert not list(drive.glob("*/*signed*"))


def test_reply_for_another_folder_is_not_saved_next_to_its_token(approver):
    out = approver.folder / "missing" / "signed.json"
    approver.flow.approve(
        approver.open_token(), DESPITE_FINDINGS, secret(), keep_unlocked=False, out=out
    )
    assert approver.notes(approver.drive) == [("REPLY", "UNSENT")]


def test_reply_to_a_scanned_request_is_due_until_its_qr_code_is_shown(approver):
    (scan := approver.received / "2026-03-14T120000Z").mkdir(parents=True)
    opened = approver.open_request(scan)
    assert approver.reject(opened).error is None
    assert approver.notes() == [("REPLY", "UNSENT")]
    approver.flow.replies.note_shown(opened.related.all_digests, approver.clock())
    assert approver.notes() == [("DONE", "REJECTED")]


def test_signed_login_is_neither_stored_nor_listed(approver):
    approver.sign(a_login_token(), DESPITE_FINDINGS)
    assert (approver.notes(), approver.stored()) == ([], [])


def test_unsigned_rejection_is_a_reminder_until_a_signed_one_follows(approver):
    opened = approver.open_request()
    approver.flow.record_rejection(opened, "The account is forged")
    assert approver.notes() == approver.notes(approver.drive) == [("TELL", "UNTOLD")]
    approver.reject(opened)
    assert approver.notes() == [("DONE", "REJECTED")]


def test_token_of_a_rejected_request_is_listed_with_that_rejection(approver):
    approver.reject(approver.open_request())
    approver.open_token()
    assert ("REVIEW", "REJECTED") in approver.notes(approver.drive)


def test_every_failure_after_signing_is_reported(approver):
    for name in ("replies", "reviewed", "history"):
        approver.journal.path.with_name(name).write_text("not a folder")
    message = str(approver.approve(approver.open_request(), DESPITE_FINDINGS).history_error)
    for part in ("copy of your reply", "added to the history", "payload could not be kept"):
        assert part in message


def test_every_file_that_cannot_be_saved_is_reported(approver):
    signed = [
        approver.approve(approver.open_token(number), DESPITE_FINDINGS) for number in (1, 2)
    ]
    approver.unplug()
    detail = str(save_all(approver.flow, signed)[1].detail)
    assert ("token-1" in detail, "token-2" in detail) == (True, True)


# --- Receipts ---


def test_receipt_for_a_token_that_only_others_approved_is_recorded_once(approver):
    approver.decide(approver.open_request())
    approver.receipt(approver.open_token())
    for places in ([approver.drive], [approver.drive], []):
        assert approver.notes(*places) == [("DONE", "OTHERS")]
    assert approver.event_names().count("receipt_noted") == 1
    assert problems(approver.open_token(2))["V5"] == "doubt"


def test_false_receipt_is_a_stop_until_closed_and_questions_the_next_token(approver):
    approver.decide(approver.open_request())
    approver.receipt(opened := approver.open_token(), b"900000")
    assert ("REVIEW", "MISMATCH") in approver.notes(approver.drive)
    assert problems(approver.open_token(2))["V5"] == "doubt"
    close_row(approver.inbox().rows[0], approver.journal)
    assert ("REVIEW", "MISMATCH") not in approver.notes(approver.drive)
    approver.receipt(opened, b"800000")
    assert ("REVIEW", "MISMATCH") in approver.notes(approver.drive)


@pytest.mark.parametrize("changes", [{}, {"cluster": SheetCluster("Renamed")}])
def test_receipt_for_a_rejected_operation_is_a_warning_until_closed(approver, changes):
    approver.reject(approver.open_request())
    approver.receipt(approver.open_token(**changes))
    assert approver.notes(approver.drive)[0] == approver.notes()[0] == ("REVIEW", "OVERRIDDEN")
    close_row(approver.inbox().rows[0], approver.journal)
    assert {state for state, _note in approver.notes(approver.drive)} == {"DONE"}


@pytest.mark.parametrize("is_rejected_last", [False, True])
def test_last_decision_determines_whether_a_matching_receipt_is_a_warning(
    approver, is_rejected_last
):
    opened = approver.open_token()
    approver.reject(opened)
    ((saved,), _error) = approver.decide(approver.flow.refresh(opened))
    if is_rejected_last:
        approver.reject(opened)
    path = approver.operation / "0123abcd.receipt.json"
    path.write_bytes(dump(a_receipt(saved.signed.token, saved.signed.sheet)))
    expected = ("REVIEW", "OVERRIDDEN") if is_rejected_last else ("DONE", "MATCHED")
    assert (approver.notes(approver.drive), approver.event_names()[-1]) == (
        [expected],
        "receipt_matched",
    )


def test_receipt_from_before_a_request_does_not_end_its_acceptance(approver):
    approver.decide(approver.open_request())
    token = key_token()
    sheet = a_sheet(token, key=SHEET_KEY, made_at=approver.clock() - timedelta(days=30))
    (approver.drive / "old.receipt.json").write_bytes(dump(a_receipt(token, new(sheet))))
    assert approver.notes(approver.drive) == [("CONFIRM", "NO_TOKEN")]
    assert approver.event_names()[-1] == "receipt_noted"


def test_entry_restored_from_windows_is_listed_with_its_file_name_and_id(approver):
    file = "E:\\key-usage-pay-b055a37e\\token.json"
    approver.journal.record(
        JournalEvent.TOKEN_REJECTED, file=file, digests=("a" * 64,), service=""
    )
    (row,) = approver.inbox().rows
    assert (str(row.name), row.operation_id) == ("token.json", "b055a37e")


def test_entries_of_version_0_3_0_start_no_reminder(approver):
    record = approver.journal.record
    record(
        JournalEvent.TOKEN_REJECTED,
        file="/media/a.json",
        digests=("a" * 64,),
        service="key-usage",
    )
    for digest in ("b" * 64, "c" * 64):
        record(JournalEvent.TOKEN_SIGNED, digests=(digest,), service="key-usage", sheet="0")
    record(JournalEvent.RECEIPT_NOTED, digests=("b" * 64,))
    record(JournalEvent.RECEIPT_MISMATCHED, digests=("c" * 64,))
    record(JournalEvent.RECEIPT_MATCHED, digests=("c" * 64,))
    assert sorted(approver.notes()) == [
        ("DONE", "MATCHED"),
        ("DONE", "REJECTED"),
        ("RECEIPT", "UNPROVEN"),
    ]


def test_new_token_takes_the_row_of_the_approved_one_while_it_is_on_the_drive(approver):
    approver.decide(approver.open_token())
    approver.open_token(2)
    assert approver.notes(approver.drive) == [("CONFIRM", "RENEWED")]
    assert approver.notes() == [("RECEIPT", "NO_RECEIPT")]


# --- Earlier decisions and other approvers' rejections ---


@pytest.mark.parametrize(
    "changes",
    [
        {"cluster": SheetCluster("Renamed")},
        {"requester": "user8"},
        {"arguments": tuple({**dict(ECDSA_ARGUMENTS), "hash": "sha384"}.items())},
        {"key": replace(SHEET_KEY, fingerprint=bytes(32))},
    ],
)
def test_rejection_applies_to_every_token_for_the_same_payload(approver, changes):
    approver.reject(approver.open_request())
    assert problems(approver.open_token(**changes))["V4"] == "doubt"


@pytest.mark.parametrize(
    ("deciding", "check_id"), [(InboxHarness.reject, "V4"), (InboxHarness.decide, "V3")]
)
def test_decision_applies_to_a_transaction_that_was_saved_again(approver, deciding, check_id):
    deciding(approver, open_transaction(approver))
    again = Transaction(bitcoin_payment(inputs=2).hex().encode(), attempt=1)
    opened = approver.flow.open(again.write_request(approver.drive / "again"))
    assert problems(opened)[check_id] == "doubt"


def test_rejection_by_another_approver_is_shown_as_a_claim_even_after_its_token_is_removed(
    approver, tmp_path
):
    (tmp_path / "other").mkdir()
    other = InboxHarness(tmp_path / "other")
    first = approver.open_token()
    other.reject(other.flow.open(first.path), "Acme has another account")
    (theirs,) = approver.operation.glob("*.rejected.json")
    sign_with_another_key(theirs)
    approver.reject(first, "My own reason")
    first.path.unlink()
    first.attached_sheet.path.unlink()
    for opened in (approver.open_request(), approver.open_token(2)):
        (claim,) = (finding for finding in opened.findings if finding.check_id == "V6")
        assert (claim.mark, claim.is_featured) == ("doubt", True)
        assert str(claim.words).startswith("Unverified")
        assert "Acme has another account" in str(claim.words)
    token = key_token(hsms=3)
    unrelated = write_token(
        approver.operation, token, a_sheet(token, b"x"), b"x", "4567cdef-token-1"
    )
    assert approver.flow.open(unrelated).related.rejections == ()


def test_retry_of_a_transaction_raises_no_stop_after_its_void_files_are_removed(approver):
    approver.decide(open_transaction(approver))
    for path in approver.operation.glob("*.json"):
        path.unlink()
    paths = Transaction(bitcoin_payment(inputs=2), attempt=1).write(approver.operation)
    assert problems(approver.flow.open(paths[0])) == {"V3": "doubt"}


# --- Files and labels ---


def test_request_names_a_different_file_that_has_the_name_of_its_payload(approver):
    path = approver.open_request().path
    (approver.operation / SALARIES).rename(approver.operation / "salaries (conflict).csv")
    (approver.operation / SALARIES).write_bytes(b"name;amount\n")
    (note,) = (it for it in approver.flow.open(path).findings if it.check_id == "S14")
    assert (SALARIES in str(note.words), note.is_featured) == (True, True)


def test_payload_with_a_temporary_name_is_found(approver):
    opened = replace(MARCH, name="export.tmp").opened(approver)
    assert opened.attached_sheet.payload.name == "export.tmp"


def test_folder_extracted_into_itself_is_listed_and_receives_the_reply(approver):
    (inner := approver.operation / OPERATION_FOLDER).mkdir()
    approver.open_request(inner)
    (row,) = approver.inbox(approver.drive).rows
    ((saved,), _error) = approver.decide(approver.flow.open(row.file.path))
    assert saved.path.parent == inner
    assert inner in with_batch_folders([approver.drive])


def test_zipped_operation_is_named_until_it_is_extracted(approver):
    for name in (f"{OPERATION_FOLDER}.zip", "key-usage-rent-4567cdef (1).zip", "photos.zip"):
        (approver.drive / name).write_bytes(b"PK")
    (problem,) = approver.inbox(approver.drive).problems
    assert str(problem).startswith("key-usage-rent-4567cdef (1).zip is not listed")


def test_sheet_without_its_token_is_reported_unless_the_token_was_rejected(approver):
    opened = approver.open_token()
    approver.reject(opened)
    rejections = {it: it.read_bytes() for it in approver.operation.glob("*reject*")}
    for path in (opened.path, *rejections):
        path.unlink()
    (problem,) = approver.inbox(approver.drive).problems
    assert "its token is not in the same folder" in str(problem)
    for path, data in rejections.items():
        path.write_bytes(data)
    assert approver.inbox(approver.drive).problems == ()


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
@pytest.mark.parametrize(
    ("name", "text", "is_reported"),
    [
        ("manifest.json", '{"payee": "M\u00fcller"}', False),
        ("manifest.json", json.dumps(["x" * 100] * 20_000), False),
        ("manifest.json", '{"payee": "M', True),
        ("manifest.json", "", True),
        ("manifest.json", '{"version": "2.0", "approval_data": "?"}', True),
        ("0123abcd-token-1.json", '{"version": "2.0"}', True),
    ],
    ids=["intact", "large", "cut off", "empty", "renamed token", "token"],
)
def test_json_without_a_sheet_is_reported_unless_it_is_an_intact_other_file(
    approver, name, text, is_reported, encoding
):
    (approver.operation / name).write_text(text, encoding)
    scanner = InboxScanner()
    for _scan in range(9):  # An incomplete file is given time to arrive.
        list(scanner.scan([approver.drive], approver.received))
    assert [name in str(problem) for problem in scanner.files.problems] == [True] * is_reported


def test_registration_row_names_its_user(approver):
    registration(approver)
    (row,) = approver.inbox(approver.drive).rows
    assert "as user1" in str(row.name)


def test_row_has_the_total_of_a_reviewed_payment(approver):
    approver.decide(MARCH.opened(approver))
    assert [row.total for row in approver.inbox().rows] == ["1,204.50 EUR"]
