# SPDX-License-Identifier: Apache-2.0
"""Tests for withdrawal notices and other approvers' rejections in an approver's folder."""

import shutil
import time
from concurrent.futures import ThreadPoolExecutor
from contextvars import copy_context
from dataclasses import replace

import pytest

from approver_gui.errors import RefusedError, TokenFileError
from approver_gui.flows.approving.batch.batch_checks import plan_batch
from approver_gui.flows.approving.files.folder_claims import scan_again
from approver_gui.flows.approving.inbox.request_list import list_chosen
from approver_gui.flows.approving.inbox.rows import most_urgent
from approver_gui.flows.approving.record import records_of
from approver_gui.flows.approving.replies import signed_rejection
from approver_gui.flows.exchange.withdrawals import dump_notice
from approver_gui.flows.folder_timeout import time_limit
from approver_gui.tokens.codec import dump
from tests.builders import an_approval
from tests.flows.approving.inbox_harness import InboxHarness, open_transaction
from tests.flows.approving.operation import DESPITE_FINDINGS, a_sheet, key_token, write_token
from tests.flows.approving.receipts import SHEET_KEY
from tests.flows.approving.reviews import flagged_checks, marks_of
from tests.flows.harness import USER1
from tests.keys.stand_ins import another_key

WITHDRAWN = ("DONE", "CANCELLED")


@pytest.fixture
def approver(tmp_path):
    return InboxHarness(tmp_path)


def withdraw(*files):
    digests = [opened.related.all_digests[-1] for opened in files]
    path = files[0].path.with_name("0123abcd.withdrawn.txt")
    path.write_bytes(dump_notice("0123abcd", digests))
    return path


def reject_as_ben(approver, opened, name="0123abcd.ben.rejected.json"):
    data = signed_rejection(another_key(), opened.token, "ben", "Fraud", approver.clock())
    opened.path.with_name(name).write_bytes(data)


def open_new_token(approver, number):
    approver.clock.move(seconds=5)
    token = key_token(issued_at=approver.clock())
    name = f"0123abcd-token-{number}"
    sheet = a_sheet(token, key=SHEET_KEY)
    return approver.flow.open(write_token(approver.operation, token, sheet, name=name))


def approve_as(username, opened):
    token = replace(opened.token, approvals=(an_approval(username),))
    path = opened.path.with_name(f"{opened.path.stem}.{username}.signed.json")
    path.write_bytes(dump(token))
    return path


def open_again(approver, opened):
    return approver.flow.open(opened.path)


# --- Withdrawals ---


@pytest.mark.parametrize(
    "open_file", [InboxHarness.open_request, InboxHarness.open_token, open_transaction]
)
def test_withdrawn_file_is_moved_down_and_needs_a_reason(approver, open_file):
    withdraw(first := open_file(approver))
    assert approver.notes(approver.drive) == [WITHDRAWN]
    assert approver.inbox(approver.drive).problems == ()
    opened = open_again(approver, first)
    assert flagged_checks(opened) - flagged_checks(first) == {"V7"}
    assert opened.related.strays == ()
    with pytest.raises(RefusedError):
        approver.approve(opened)
    approver.approve(opened, DESPITE_FINDINGS)


@pytest.mark.parametrize(
    ("name", "encoding"),
    [("0123abcd.withdrawn (1).txt", "utf-8-sig"), ("0123ABCD.WITHDRAWN.TXT", "utf-16")],
)
def test_notice_applies_after_it_was_saved_again(approver, name, encoding):
    path = withdraw(opened := approver.open_request())
    text = path.read_text().replace("\n", "\r\n")
    path.unlink()
    path.with_name(name).write_bytes(text.encode(encoding))
    assert flagged_checks(open_again(approver, opened)) == {"V7"}


@pytest.mark.parametrize("content", [b"", b"\xff\x00\xfe", b"withdrawn: 0123abcd\n"])
def test_damaged_notice_withdraws_nothing(approver, content):
    withdraw(opened := approver.open_request()).write_bytes(content)
    assert flagged_checks(open_again(approver, opened)) == set()
    assert approver.notes(approver.drive) == [("REVIEW", "OPEN")]


def test_notice_does_not_apply_to_a_renewed_token(approver):
    withdraw(approver.open_token())
    assert flagged_checks(open_new_token(approver, 2)) == set()
    assert approver.notes(approver.drive) == [("REVIEW", "NEW")]


def test_accepted_request_is_moved_down_only_if_the_notice_names_it(approver):
    approver.decide(request := approver.open_request())
    withdraw(token := approver.open_token())
    assert approver.notes(approver.drive) == [("CONFIRM", "NO_TOKEN")]
    withdraw(request, token)
    assert approver.notes(approver.drive) == [WITHDRAWN]
    assert len(approver.flow.awaiting_token()) == 1


def test_opening_a_notice_says_what_it_is(approver):
    with pytest.raises(TokenFileError, match="withdrawal notice"):
        approver.flow.open(withdraw(approver.open_request()))


def test_notice_closes_no_approval(approver):
    approver.decide(opened := approver.open_token())
    withdraw(opened)
    assert approver.notes(approver.drive) == [("RECEIPT", "NO_RECEIPT")]
    assert len(records_of(approver.journal).pending()) == 1


def test_withdrawn_request_can_still_be_rejected(approver):
    withdraw(opened := approver.open_request())
    assert approver.reject(open_again(approver, opened)).path.exists()
    assert approver.notes(approver.drive) == [("DONE", "REJECTED")]


def test_inbox_offers_the_copy_that_has_the_notice(approver, tmp_path):
    opened = approver.open_request()
    shutil.copytree(approver.drive, tmp_path / "share")
    withdraw(opened)
    (row,) = approver.inbox(tmp_path / "share", approver.drive).rows
    assert (row.note.name, row.file.path) == ("CANCELLED", opened.path)


def test_opening_a_folder_skips_a_withdrawn_token_and_offers_its_request(approver):
    request = approver.open_request()
    withdraw(approver.open_token())
    rows = list_chosen([approver.operation], approver.journal)
    assert most_urgent(rows, approver.journal, approver.clock()).path == request.path


# --- Other approvers' rejections ---


def test_acknowledged_rejection_is_a_note_until_its_author_rejects_again(approver):
    reject_as_ben(approver, request := approver.open_request())
    request = open_again(approver, request)
    assert marks_of(request, "V6") == ["doubt"]
    approver.decide(request)
    token = open_new_token(approver, 1)
    assert (marks_of(token, "V6"), token.is_confirmation) == (["note"], True)
    reject_as_ben(approver, token, "0123abcd-token-1.ben.rejected.json")
    token = open_again(approver, token)
    assert (marks_of(token, "V6"), token.is_confirmation) == (["doubt"], False)


@pytest.mark.parametrize(("username", "mark"), [("Ben", "note"), ("cy", "doubt")])
def test_rejection_is_a_note_after_its_author_approves_a_later_token(approver, username, mark):
    reject_as_ben(approver, approver.open_token())
    approve_as(username, second := open_new_token(approver, 2))
    assert marks_of(open_again(approver, second), "V6") == [mark]


@pytest.mark.parametrize("is_request_rejected", [False, True])
def test_approval_before_a_rejection_does_not_answer_it(approver, is_request_rejected):
    request = approver.open_request()
    approve_as("ben", token := open_new_token(approver, 1))
    approver.clock.move(seconds=int(is_request_rejected))
    reject_as_ben(approver, request if is_request_rejected else token)
    assert marks_of(open_again(approver, token), "V6") == ["doubt"]


def test_answered_rejection_stays_a_note_after_the_approval_is_deleted(approver):
    reject_as_ben(approver, approver.open_token())
    approval = approve_as("ben", second := open_new_token(approver, 2))
    approver.approve(open_again(approver, second))
    approval.unlink()
    assert marks_of(open_new_token(approver, 3), "V6") == ["note"]


# --- Looking again ---

ARRIVALS = {
    "withdrew": lambda _approver, opened: withdraw(opened),
    "ben rejected": reject_as_ben,
    "Fraud": lambda approver, opened: reject_as_ben(approver, opened, "reply.json"),
}


@pytest.mark.parametrize("text", ARRIVALS)
@pytest.mark.parametrize("is_confirmation", [False, True])
def test_claim_that_arrives_during_a_review_prevents_signing(approver, text, is_confirmation):
    if is_confirmation:
        approver.decide(approver.open_request())
    ARRIVALS[text](approver, opened := approver.open_token())
    with pytest.raises(RefusedError) as refusal:
        approver.approve(opened, DESPITE_FINDINGS)
    assert text in str(refusal.value.detail)
    assert "token_signed" not in approver.event_names()
    approver.approve(approver.flow.refresh(opened), DESPITE_FINDINGS)


@pytest.mark.parametrize("text", ARRIVALS)
def test_batch_leaves_out_a_file_with_a_claim_even_if_it_was_signed_before(approver, text):
    approver.decide(opened := approver.open_request())
    ARRIVALS[text](approver, opened)
    plan = plan_batch(approver.flow, [opened.path], USER1)
    assert (plan.ready, plan.signed_before) == ([], [])
    assert text in str(plan.left_out[0].problems[0].words)


def test_removing_the_drive_ends_no_warning_and_does_not_prevent_signing(approver):
    withdraw(opened := approver.open_token())
    reject_as_ben(approver, opened)
    opened = approver.flow.refresh(opened)
    approver.unplug()
    assert flagged_checks(approver.approve(opened, DESPITE_FINDINGS).opened) == {"V6", "V7"}


def test_silent_drive_does_not_prevent_the_check_before_signing(approver, silence):
    opened = approver.open_token()
    silence(approver.drive)
    with time_limit(0.2), ThreadPoolExecutor(1) as worker:
        checking = worker.submit(copy_context().run, approver.flow.require, opened, USER1)
    assert flagged_checks(checking.result()) == set()
    assert silence.blocked


def test_recent_listing_of_a_changed_folder_hides_no_claim_about_another_file(approver):
    open_new_token(approver, 1)
    second = open_new_token(approver, 2)
    first = approver.flow.open(second.path.with_name("0123abcd-token-1.token.json"))
    withdraw(second)
    recent = {}

    assert not scan_again(first.related, recent).is_withdrawn
    assert scan_again(second.related, recent).is_withdrawn


def test_folder_is_listed_again_unless_its_listing_is_recent(approver):
    related = (opened := open_new_token(approver, 1)).related
    withdraw(opened)
    recent = {opened.path.parent: (time.monotonic() - 1, related.folder_stamp)}

    assert scan_again(related, recent).is_withdrawn
