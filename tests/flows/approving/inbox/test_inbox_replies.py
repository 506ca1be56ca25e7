# SPDX-License-Identifier: Apache-2.0
"""Tests for storing and delivering replies, and for the entries that close an inbox row."""

from dataclasses import replace
from hashlib import sha256
from pathlib import Path

import pytest

from approver_gui.errors import FileAccessError, JournalError
from approver_gui.flows.approving.inbox.rows import (
    InboxNote,
    InboxRow,
    InboxState,
    check_receipt,
    close_row,
    close_without_receipt,
)
from approver_gui.flows.approving.inbox.scan import ReceiptOnDrive
from approver_gui.flows.approving.record import InboxReminder, awaits_receipt, records_of
from approver_gui.flows.approving.replies import (
    ReplyStore,
    SignedRejection,
    save_rejection,
    signed_rejection,
)
from approver_gui.flows.receipts.receipt_file import dump
from approver_gui.journal import JournalEvent
from approver_gui.signing.checks import Verdict
from approver_gui.tokens import rejection, request_file
from approver_gui.tokens.operation_file import new
from tests.builders import NOW, a_file, a_login_token
from tests.flows.approving.operation import PAYLOAD, a_sheet, key_token
from tests.flows.approving.receipts import SHEET_KEY, a_receipt
from tests.flows.harness import FailingJournal
from tests.keys.stand_ins import Clock, a_key
from tests.systems import has_mode

TOKEN, OTHER = key_token(), key_token(hsms=2)
DIGEST, SECOND, THIRD = TOKEN.digest.hex(), "b2" * 32, "b3" * 32
FILES = {"a.signed.json": b"token", "a.sheet.json": b"sheet"}


@pytest.fixture
def journal(tmp_path):
    return FailingJournal(tmp_path / "journal.jsonl", Clock())


@pytest.fixture
def store(tmp_path, journal):
    return ReplyStore(journal, tmp_path / "received")


def lay(folder, token=TOKEN):
    folder.mkdir(parents=True)
    (path := folder / "token.json").write_bytes(a_file(token))
    return path


def sign(journal, digest=DIGEST, **facts):
    facts = {"digests": (digest,), "sheet": "5e", "has_reply": True, **facts}
    return journal.record(JournalEvent.TOKEN_SIGNED, **facts)


def keep(journal, origin=Path("token.json"), digest=DIGEST, out=None):
    decision = sign(journal, digest)
    assert ReplyStore(journal).keep(decision, (origin, digest), FILES.items(), out) is None
    return decision


def stored(journal):
    return {path.stem for path in journal.path.with_name("replies").iterdir()}


def recorded(journal, event):
    return [dict(entry.facts) for entry in journal.find(event)]


# --- Rejections ---


def test_rejection_names_the_digest_of_the_token_or_request():
    request = request_file.new(a_sheet(TOKEN))
    for token, data in ((TOKEN, TOKEN.approval_data), (request, request.body)):
        file = rejection.parse_rejection(signed_rejection(a_key(), token, "ann", "Fraud", NOW))
        assert file.rejection == rejection.Rejection(sha256(data).digest(), "ann", "Fraud", NOW)
        assert a_key().public.verify_sheet(file.encoding, file.signature)


def test_rejection_is_not_signed_without_a_key_or_valid_name_or_for_a_login():
    assert signed_rejection(None, TOKEN, "ann", "Fraud", NOW) is None
    assert signed_rejection(a_key(), TOKEN, "a n", "Fraud", NOW) is None
    assert signed_rejection(a_key(), a_login_token(), "ann", "Fraud", NOW) is None


def test_rejection_is_returned_with_the_error_if_it_cannot_be_saved(tmp_path):
    path = tmp_path / "rejected.json"
    assert save_rejection(b"first", path) == SignedRejection(b"first", path, None, None)
    failed = save_rejection(b"second", path)
    assert (failed.data, failed.path, type(failed.error)) == (b"second", path, FileAccessError)
    assert (failed.problem, path.read_bytes()) == (None, b"first")


# --- Storing ---


def test_reply_is_stored_privately_under_the_seal_of_its_decision(tmp_path, journal, store):
    decision = keep(journal)
    path = tmp_path / "replies" / f"{decision.seal}.json"
    assert (store.files(decision), has_mode(path, 0o600)) == (FILES, True)
    assert b'"approver-gui/reply/1"' in path.read_bytes()


def test_stored_reply_is_never_replaced(tmp_path, journal, store):
    decision = keep(journal)
    message = store.keep(decision, (tmp_path, DIGEST), [("other.json", b"other")])
    assert dict(message.values) == {"path": str(tmp_path / "replies"), "reason": "File exists"}
    assert store.files(decision) == FILES


def test_stored_name_cannot_leave_the_folder(tmp_path, journal, store):
    store.keep(decision := sign(journal), (tmp_path, DIGEST), [("../up.json", b"up")])
    assert store.files(decision) == {"up.json": b"up"}


@pytest.mark.parametrize("content", [None, b"{", b'{"format": "approver-gui/reply/2"}'])
def test_missing_or_damaged_reply_is_reported_and_stays_due(tmp_path, journal, store, content):
    decision = keep(journal, lay(tmp_path / "drive"))
    (path := tmp_path / "replies" / f"{decision.seal}.json").unlink()
    if content:
        path.write_bytes(content)
    with pytest.raises(FileAccessError) as raised:
        store.files(decision)
    assert str(raised.value.title) == "Your reply is no longer stored"
    assert raised.value.detail.values == (("path", str(path)),)
    assert str(raised.value.hint) == "Open the request or token, and sign again."
    assert (store.deliver(decision), store.due(NOW)) == (None, [decision])


def test_only_unsent_replies_are_due(journal, store):
    first, second = sign(journal), sign(journal, digests=(SECOND, THIRD))
    journal.record(JournalEvent.TOKEN_REJECTED, digests=("b4" * 32,), has_reply=False)
    assert store.due(NOW) == [first, second]
    assert (store.due(NOW, [THIRD]), store.due(NOW, [])) == ([second], [])


def test_reply_that_was_shown_is_recorded_once_and_kept(journal, store):
    keep(journal)
    other = keep(journal, digest=SECOND)
    for _time in range(2):
        store.note_shown([DIGEST], NOW)
    assert recorded(journal, JournalEvent.REPLY_SHOWN) == [{"digests": (DIGEST,)}]
    assert store.due(NOW) == [other]
    assert [entry.texts("digests") for entry in store.shown(NOW)] == [(DIGEST,)]


def test_sweep_keeps_replies_if_the_journal_cannot_be_read(journal, store):
    decision = keep(journal)
    journal.path.unlink()
    journal.path.mkdir()
    store.sweep(NOW)
    assert stored(journal) == {decision.seal}


# --- Saving ---


def test_saving_skips_identical_files_and_numbers_different_ones(tmp_path, journal, store):
    (folder := tmp_path / "drive").mkdir()
    before = {"a.signed.json": b"token", "a.sheet.json": b"other", "a-2.sheet.json": b"sheets"}
    for name, data in before.items():
        (folder / name).write_bytes(data)
    path = store.save(keep(journal), folder)
    assert path == folder / "a-3.sheet.json"
    after = {it.name: it.read_bytes() for it in folder.iterdir()}
    assert after == {**before, path.name: b"sheet"}
    assert recorded(journal, JournalEvent.SIGNED_FILE_SAVED) == [
        {"file": str(path), "digests": (DIGEST,), "sha256": sha256(b"sheet").hexdigest()}
    ]
    assert store.due(NOW) == store.shown(NOW) == []


def test_reply_that_is_saved_with_the_scans_stays_due(tmp_path, journal, store):
    decision = keep(journal)
    store.note_saved(tmp_path / "received" / "scan" / "a.json", [DIGEST], b"")
    assert recorded(journal, JournalEvent.SIGNED_FILE_SAVED)[0]["is_local"] is True
    assert (store.due(NOW), stored(journal)) == ([decision], {decision.seal})


@pytest.mark.parametrize(
    ("origin", "token", "out", "expected"),
    [
        ("first", TOKEN, None, "first"),
        ("first", TOKEN, "first", "first"),
        ("first", TOKEN, "elsewhere", "second"),
        ("first", OTHER, None, "second"),
        ("received/scan", TOKEN, None, "second"),
    ],
)
def test_reply_is_delivered_to_the_first_suitable_folder_that_has_its_token(
    tmp_path, journal, store, origin, token, out, expected
):
    decision = keep(journal, lay(tmp_path / origin, token), out=out and tmp_path / out / "a")
    listed = [(tmp_path / "removed.json", DIGEST), (lay(tmp_path / "second"), DIGEST)]
    assert store.deliver(decision, listed) == tmp_path / expected / "a.sheet.json"
    assert {it.name for it in (tmp_path / expected).iterdir()} == {*FILES, "token.json"}


# --- Closing rows and checking receipts ---


def test_closing_a_row_ends_its_reminder_and_the_wait_for_its_receipts(journal):
    causes = keep(journal), keep(journal, digest=SECOND)
    other = keep(journal, digest=THIRD)
    row = InboxRow((), "", "", "", InboxState.REPLY, InboxNote.UNSENT)
    close_row(row, journal)
    assert journal.find(JournalEvent.REMINDER_CLOSED, JournalEvent.APPROVAL_CLOSED) == ()
    row = replace(row, reminder=InboxReminder.UNSENT, causes=causes, pending=(SECOND,))
    close_row(row, journal)
    assert recorded(journal, JournalEvent.REMINDER_CLOSED) == [
        {"digests": (DIGEST, SECOND), "reminder": "unsent"}
    ]
    assert recorded(journal, JournalEvent.APPROVAL_CLOSED) == [
        {"digests": (SECOND,), "operation": ""}
    ]
    assert stored(journal) == {other.seal}


def test_closing_a_row_deletes_its_only_reply(journal):
    row = InboxRow((), "", "", "", InboxState.REPLY, InboxNote.UNSENT)
    close_row(replace(row, reminder=InboxReminder.UNSENT, causes=(keep(journal),)), journal)
    assert stored(journal) == set()


def test_approvals_are_closed_once_under_the_name_of_the_latest(journal):
    digests = DIGEST, SECOND, THIRD
    for digest, operation in zip(digests, "abc", strict=True):
        sign(journal, digest, operation=operation)
    for _time in range(2):
        close_without_receipt([*digests, "unknown"], journal)
    assert recorded(journal, JournalEvent.APPROVAL_CLOSED) == [
        {"digests": digests, "operation": "c"}
    ]


def test_closed_token_waits_for_its_receipt_after_it_is_signed_again(journal):
    for _time in range(2):
        sign(journal, content="rent")
        records = records_of(journal)
        assert [it.digest for it in records.pending()] == [DIGEST]
        assert awaits_receipt(records, records.of("rent"), NOW)
        assert not records.is_closed("rent")

        close_without_receipt([DIGEST], journal)
        records = records_of(journal)
        assert records.pending() == ()
        assert not awaits_receipt(records, records.of("rent"), NOW)
        assert records.is_closed("rent")


def test_only_a_stop_is_returned_if_the_result_of_a_receipt_cannot_be_recorded(
    tmp_path, journal
):
    def check(payload):
        receipt = a_receipt(TOKEN, new(a_sheet(TOKEN, key=SHEET_KEY)), payload)
        (path := tmp_path / "receipt.json").write_bytes(dump(receipt))
        return check_receipt(ReceiptOnDrive(path, DIGEST, ()), journal, [], tmp_path / "scans")

    journal.record(JournalEvent.TOKEN_REJECTED, digests=(DIGEST,))
    journal.fails_at = JournalEvent.RECEIPT_MISMATCHED, JournalEvent.RECEIPT_NOTED
    assert check(b"900000") is Verdict.STOP
    with pytest.raises(JournalError):
        check(PAYLOAD)
