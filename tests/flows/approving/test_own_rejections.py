# SPDX-License-Identifier: Apache-2.0
"""Tests for an approver whose journal lacks their earlier rejections."""

import shutil

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.flow import ApproverFlow
from approver_gui.flows.approving.own_keys.key_management import KeyManager
from approver_gui.journal import JournalEvent
from approver_gui.tokens import rejection
from tests.cli.console import PASSPHRASE, Console
from tests.coins.wallet import bitcoin_payment
from tests.flows.approving.inbox_harness import (
    InboxHarness,
    open_transaction,
    sign_with_another_key,
)
from tests.flows.approving.operation import DESPITE_FINDINGS, a_sheet, key_token, write_token
from tests.flows.approving.receipts import SHEET_KEY
from tests.flows.approving.transactions import Transaction, problems
from tests.flows.harness import FailingJournal


@pytest.fixture
def approver(tmp_path):
    return InboxHarness(tmp_path)


def lose_records(approver):
    """Continue with the same key and drive, but without any records."""
    approver.clock.move(seconds=5)
    (home := approver.folder / "new").mkdir()
    approver.journal = FailingJournal(home / "journal.jsonl", approver.clock)
    approver.flow = ApproverFlow(approver.store, approver.journal, approver.clock)


def in_new_folder(root, **changes):
    (folder := root / "key-usage-salaries-4567cdef").mkdir()
    token = key_token(hsms=2)
    return write_token(
        folder, token, a_sheet(token, key=SHEET_KEY, **changes), name="4567cdef-token-1"
    )


def messages_of(opened, check_id):
    return [(it.mark, str(it.words)) for it in opened.findings if it.check_id == check_id]


@pytest.mark.parametrize(
    "kind", [InboxHarness.open_request, InboxHarness.open_token, open_transaction]
)
def test_own_rejection_gives_the_same_warning_as_the_lost_journal_and_is_recorded_once(
    approver, kind
):
    opened = kind(approver)
    saved = approver.reject(opened).path
    saved.rename(saved.with_name("answer.json"))
    expected = approver.flow.open(opened.path).findings
    lose_records(approver)
    for _time in range(2):
        assert approver.flow.open(opened.path).findings == expected
    assert approver.event_names().count("rejection_recognised") == 1
    saved.with_name("answer.json").unlink()
    assert problems(approver.flow.open(opened.path))["T15"] == "doubt"


@pytest.mark.parametrize("kind", [InboxHarness.open_request, InboxHarness.open_token])
def test_own_rejection_applies_to_the_same_payload_in_another_folder(approver, kind):
    approver.reject(kind(approver))
    lose_records(approver)
    opened = approver.flow.open(in_new_folder(approver.drive, requester_role="admin"))
    ((mark, message),) = messages_of(opened, "V4")
    assert (mark, message.endswith("The account is forged")) == ("doubt", True)


def test_own_rejection_of_a_removed_token_applies_to_its_successor(approver):
    approver.reject(first := approver.open_token())
    first.path.unlink()
    first.attached_sheet.path.unlink()
    lose_records(approver)
    assert problems(approver.open_token(2)) == {"V4": "doubt"}


def test_own_rejection_applies_to_a_transaction_that_was_saved_again(approver):
    approver.reject(open_transaction(approver))
    lose_records(approver)
    again = Transaction(bitcoin_payment(inputs=2).hex().encode(), attempt=1)
    path = again.write_request(approver.drive / "key-usage-again-4567cdef")
    assert problems(approver.flow.open(path))["V4"] == "doubt"


@pytest.mark.parametrize(
    "kind", [InboxHarness.open_request, InboxHarness.open_token, open_transaction]
)
def test_inbox_lists_an_own_rejection_as_done_and_remembers_it(approver, kind):
    approver.reject(kind(approver))
    lose_records(approver)
    assert approver.notes(approver.drive) == approver.notes() == [("DONE", "REJECTED")]


def test_scope_is_added_when_the_sheet_arrives_after_the_rejection(approver):
    approver.reject(first := approver.open_token())
    sheet = first.attached_sheet.path.read_bytes()
    first.attached_sheet.path.unlink()
    lose_records(approver)
    for _time in range(2):
        approver.inbox(approver.drive)
    first.attached_sheet.path.write_bytes(sheet)
    approver.inbox(approver.drive)
    assert approver.event_names().count("rejection_recognised") == 2
    shutil.rmtree(approver.operation)
    assert problems(approver.flow.open(in_new_folder(approver.drive))) == {"V4": "doubt"}


def alter_reason(path):
    file = rejection.parse_rejection(path.read_bytes())
    body = rejection.body_of(file.rejection).replace(b"forged", b"faulty")
    (signature,) = rejection.operation_file.read_envelope(file.data).signatures
    path.write_bytes(rejection.dump(body, signature))


@pytest.mark.parametrize("forge", [sign_with_another_key, alter_reason])
def test_rejection_in_the_approvers_name_without_their_signature_stays_a_claim(approver, forge):
    forge(approver.reject(first := approver.open_token()).path)
    lose_records(approver)
    assert approver.notes(approver.drive) == [("REVIEW", "NEW")]
    opened = approver.flow.open(first.path)
    assert (problems(opened), len(messages_of(opened, "V6"))) == ({"V6": "doubt"}, 1)
    assert "rejection_recognised" not in approver.event_names()


def test_later_acceptance_settles_a_recognised_rejection(approver):
    approver.reject(approver.open_request())
    lose_records(approver)
    approver.decide(approver.open_request())
    approver.inbox(approver.drive)
    opened = approver.open_token()
    assert opened.is_confirmation
    assert [mark for mark, _message in messages_of(opened, "V4")] == ["note"]


def test_recognised_rejection_ends_an_acceptance_in_an_older_backup(approver):
    approver.decide(request := approver.open_request())
    backup = approver.journal.path.read_bytes()
    approver.clock.move(seconds=5)
    approver.reject(request)
    lose_records(approver)
    approver.journal.path.write_bytes(backup)
    opened = approver.open_token()
    assert (opened.review, problems(opened)) == (None, {"V4": "doubt"})


def test_token_is_not_signed_if_its_rejection_could_not_be_recorded_when_it_was_opened(
    approver,
):
    approver.reject(first := approver.open_token())
    lose_records(approver)
    approver.journal.fails_at = ("rejection_recognised",)
    opened = approver.flow.open(first.path)
    assert opened.journal_error
    approver.journal.fails_at = ()
    with pytest.raises(RefusedError, match="new warning"):
        approver.approve(opened, DESPITE_FINDINGS)


def test_inspect_recognises_a_rejection_without_writing_and_sign_refuses(tmp_path):
    (keyed := Console(tmp_path / "home")).make_key()
    (folder := tmp_path / "key-usage-salaries-0123abcd").mkdir()
    who = ("--key", "mine", "--as", "user1")
    keyed.run("reject", write_token(folder), *who, "--reason", "Fraud", typed=[PASSPHRASE])
    shutil.rmtree(keyed.places.state)
    path = in_new_folder(tmp_path)
    assert "You rejected this payload" in keyed.run("inspect", path).out
    assert not keyed.places.state.exists()
    refused = keyed.run(
        "sign",
        path,
        *who,
        "--role",
        "crypto-user",
        "--out",
        tmp_path / "out.json",
        typed=[PASSPHRASE],
    )
    assert refused.code == 3
    assert "Fraud" in refused.out


@pytest.mark.parametrize(
    ("events", "is_missing"),
    [
        ((), False),
        ((JournalEvent.KEY_CREATED,), False),
        ((JournalEvent.KEY_RESTORED,), True),
        ((JournalEvent.KEY_RESTORED, JournalEvent.KEY_RESTORED), True),
        ((JournalEvent.KEY_CREATED, JournalEvent.KEY_RESTORED), False),
        ((JournalEvent.RECORDS_RESTORED, JournalEvent.KEY_RESTORED), False),
        ((JournalEvent.KEY_RESTORED, JournalEvent.RECORDS_RESTORED), False),
    ],
)
@pytest.mark.parametrize("archives", [False, True])
def test_missing_records_are_reported_only_if_the_key_was_restored_without_them(
    approver, events, is_missing, archives
):
    for event in events:
        approver.journal.record(event, fingerprint="ab" * 32)
        if archives:
            approver.journal.set_aside()
    assert bool(KeyManager(approver.store, approver.journal).missing_records()) is is_missing
    assert [mark for mark, _message in messages_of(approver.open_request(), "V4")] == [
        "note"
    ] * is_missing
    approver.clock.move(days=30)
    assert messages_of(approver.open_request(), "V4") == []
