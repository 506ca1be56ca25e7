# SPDX-License-Identifier: Apache-2.0
"""Tests for decisions that were interrupted just after their journal entry."""

import shutil
from pathlib import Path

import pytest

from approver_gui.errors import FileAccessError, RefusedError
from approver_gui.flows.approving.batch.batch_checks import plan_batch
from approver_gui.flows.approving.flow import ApproverFlow
from approver_gui.flows.approving.inbox.reader import InboxReader
from approver_gui.flows.approving.profiles.earlier_payloads import EarlierPayloads
from approver_gui.flows.approving.unfinished_decisions import dump_unfinished, parse_unfinished
from approver_gui.journal import Journal
from approver_gui.payloads.preview import MAX_DRAWN_BYTES
from tests.flows.approving.inbox_harness import InboxHarness, open_transaction, refresh
from tests.flows.approving.payment_attempts import (
    NEW_AMOUNT,
    SALARIES,
    PaymentApprover,
    changes_of,
    invoices,
    send_payments,
    warnings_of,
)
from tests.flows.harness import ACKNOWLEDGED, USER1
from tests.keys.stand_ins import secret


class InterruptedJournal(Journal):
    """A journal whose user presses Ctrl+C as soon as a decision with a reply is recorded."""

    def record_all(self, events, prepare=None):
        entry = super().record_all(events, prepare)
        if entry.facts.get("has_reply"):
            raise KeyboardInterrupt
        return entry


@pytest.fixture
def approver(tmp_path):
    return PaymentApprover(tmp_path)


def interrupted_flow(approver):
    journal = InterruptedJournal(approver.journal.path, approver.clock)
    return ApproverFlow(approver.store, journal, approver.clock)


def interrupt(approver, opened):
    """Approve in another process, which is interrupted. Returns the journal's entry."""
    with pytest.raises(KeyboardInterrupt):
        interrupted_flow(approver).approve(opened, ACKNOWLEDGED, secret(), keep_unlocked=False)
    return approver.entries()[-1]


def is_in_history(approver, opened):
    history = EarlierPayloads.beside(approver.journal.path)
    return bool(history.approved_histories(opened.cluster_key, approver.clock()))


def payload_copies(approver):
    return list(approver.folder.glob("replies/*.unfinished"))


def return_from_inbox(approver, _entry):
    keys, received = approver.store.key_infos, approver.folder / "received"
    reader = InboxReader(
        approver.journal, approver.clock, keys, received, approver.flow.replies
    )
    refresh(reader, [approver.drive])
    assert any(approver.drive.rglob("*.signed.*"))


def return_in_another_folder(approver, entry):
    shutil.rmtree(approver.drive)
    assert approver.flow.replies.save(entry, approver.folder).exists()


def return_as_qr_code(approver, entry):
    shutil.rmtree(approver.drive)
    assert approver.flow.replies.files(entry)


@pytest.mark.parametrize("is_request", [False, True])
@pytest.mark.parametrize(
    "give", [return_from_inbox, return_in_another_folder, return_as_qr_code]
)
def test_returning_a_stored_reply_adds_its_file_to_the_history(approver, give, is_request):
    opened = approver.review(SALARIES, is_request=is_request)
    entry = interrupt(approver, opened)
    assert not is_in_history(approver, opened)

    give(approver, entry)

    assert is_in_history(approver, opened)
    assert len(list(approver.folder.glob("reviewed/*"))) == is_request
    assert payload_copies(approver) == []


def test_next_file_is_compared_with_an_interrupted_approval(approver):
    interrupt(approver, approver.review(SALARIES))
    assert warnings_of(approver.review(NEW_AMOUNT)) == ["question"]


def test_file_that_was_already_open_is_compared_before_it_is_signed(approver):
    first, second = approver.review(SALARIES), approver.review(NEW_AMOUNT)
    assert warnings_of(second) == []
    interrupt(approver, first)
    with pytest.raises(RefusedError):
        approver.approve(second, USER1)
    assert approver.event_names().count("token_signed") == 1


def test_interrupted_acceptance_withdraws_the_request_that_it_replaces(approver):
    approver.accept_file(SALARIES)
    opened = approver.review(invoices(8), is_request=True)
    entry = interrupt(approver, approver.flow.refresh(opened.replacing()))
    assert "acceptance_withdrawn" not in approver.event_names()

    return_as_qr_code(approver, entry)

    assert [review.entry for review in approver.flow.awaiting_token()] == [entry]


def test_interrupted_rejection_is_kept_for_its_correction(approver):
    opened = approver.review(SALARIES)
    with pytest.raises(KeyboardInterrupt):
        interrupted_flow(approver).record_rejection(
            opened, "Wrong row", "user1", username="user1", passphrase=secret()
        )
    assert changes_of(approver.review(NEW_AMOUNT)) == ["Cedar: Amount was 3,970.00 EUR"]


def test_reply_is_not_returned_until_the_history_can_be_written(approver):
    opened = approver.review(SALARIES)
    (obstacle := approver.folder / "history").write_text("")
    assert approver.approve(opened, ACKNOWLEDGED).history_error
    entry = approver.entries()[-1]
    with pytest.raises(FileAccessError, match="could not be added to the history"):
        approver.flow.replies.files(entry)

    obstacle.unlink()
    return_as_qr_code(approver, entry)
    assert is_in_history(approver, opened)


def test_reply_is_not_returned_if_the_copy_of_its_files_is_damaged(approver):
    entry = interrupt(approver, approver.review(SALARIES))
    payload_copies(approver)[0].write_bytes(b"")
    with pytest.raises(FileAccessError, match="is damaged"):
        approver.flow.replies.files(entry)


def test_damaged_copy_does_not_withhold_a_rejection(approver):
    opened = approver.review(SALARIES)
    with pytest.raises(KeyboardInterrupt):
        interrupted_flow(approver).record_rejection(
            opened, "Wrong row", "user1", username="user1", passphrase=secret()
        )
    payload_copies(approver)[0].write_bytes(b"")
    return_as_qr_code(approver, approver.entries()[-1])
    assert payload_copies(approver) == []


@pytest.mark.parametrize("spoil", [Path.unlink, lambda path: path.write_bytes(b"")])
def test_batch_completes_a_decision_without_a_usable_copy(approver, spoil):
    """Version 0.12.0 stored no copy, and a power failure can damage one."""
    opened = approver.review(SALARIES)
    interrupt(approver, opened)
    spoil(payload_copies(approver)[0])

    ((again, entry),) = plan_batch(approver.flow, [opened.path], ACKNOWLEDGED).signed_before

    assert approver.flow.finish(again, entry, approver.folder).exists()
    assert is_in_history(approver, opened)


def test_interrupted_approval_reaches_the_history_after_its_token_has_expired(approver):
    interrupt(approver, approver.review(SALARIES))
    approver.clock.move(days=1)
    approver.flow.replies.sweep(approver.clock())
    assert warnings_of(approver.review(NEW_AMOUNT)) == ["question"]
    assert payload_copies(approver) == []


def test_interrupted_acceptance_stays_out_of_the_history_once_it_is_withdrawn(approver):
    opened = approver.review(SALARIES, is_request=True)
    interrupt(approver, opened)
    approver.flow.withdraw(*approver.flow.awaiting_token())
    assert not is_in_history(approver, opened)
    assert payload_copies(approver) == []


def test_late_steps_withdraw_no_acceptance_that_the_approver_was_not_asked_about(approver):
    (obstacle := approver.folder / "history").write_text("")
    approver.accept_file(SALARIES, "first")
    approver.accept_file(NEW_AMOUNT, "second")
    obstacle.unlink()

    approver.flow.sweep()

    assert payload_copies(approver) == []
    assert len(approver.flow.awaiting_token()) == 2


def test_failed_steps_are_retried_at_a_sweep_and_not_for_every_file(approver):
    (obstacle := approver.folder / "history").write_text("")
    opened = approver.approve_file(SALARIES).opened
    obstacle.unlink()
    approver.review(invoices(8))
    assert not is_in_history(approver, opened)
    approver.flow.sweep()
    assert is_in_history(approver, opened)


def test_copy_of_the_payload_ends_with_the_steps_or_with_the_token(approver):
    approver.approve_file(SALARIES)
    approver.reject(approver.review(invoices(8)))
    assert payload_copies(approver) == []

    interrupt(approver, approver.review(NEW_AMOUNT))
    payload_copies(approver)[0].write_bytes(b"{")
    approver.flow.sweep()
    assert len(payload_copies(approver)) == 1
    approver.clock.move(days=1)
    approver.flow.sweep()
    assert payload_copies(approver) == []


@pytest.mark.parametrize("kind", ["large", "absent", "transaction"])
def test_stored_files_give_the_same_preview(approver, tmp_path_factory, kind):
    if kind == "transaction":
        opened = open_transaction(InboxHarness(tmp_path_factory.mktemp("approver")))
    elif kind == "large":
        opened = approver.review(bytes(MAX_DRAWN_BYTES + 1))
    else:
        path = send_payments(approver, SALARIES)
        path.with_name("pay.csv").unlink()
        opened = approver.flow.open(path)
    attached = opened.attached_sheet

    stored = parse_unfinished(opened.path, dump_unfinished(opened.token, attached))

    read = stored.attached_sheet
    assert (stored.token, read.file, read.seen) == (opened.token, attached.file, attached.seen)
    assert read.preview == attached.preview
