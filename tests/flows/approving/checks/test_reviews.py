# SPDX-License-Identifier: Apache-2.0
"""Tests for reviewing a request and recognising its token by content."""

import hashlib
from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.errors import RefusedError, TokenFileError
from approver_gui.flows.approving.batch.batch_review import BatchReview
from approver_gui.flows.approving.checks.preconditions import UnseenConsent
from approver_gui.flows.approving.code_exchange import answer_to, content_of
from approver_gui.flows.approving.states import PendingSignature, TokenSigned
from approver_gui.journal import JournalEvent
from approver_gui.keys.store import Protection
from approver_gui.signing.checks import Verdict
from approver_gui.tokens import operation_file, request_file
from approver_gui.tokens.codec import parse
from approver_gui.tokens.rejection import parse_rejection
from approver_gui.tokens.sheet import SheetCluster, SheetKey, SheetPayload
from tests.flows.approving.operation import (
    CREATE_USER,
    ECDSA_ARGUMENTS,
    a_sheet,
    key_token,
    write_token,
)
from tests.flows.approving.reviews import (
    PAYMENTS_NAME,
    VALID_PAYMENTS,
    WRONG_TOTAL,
    accept_request,
    flagged_checks,
    marks_of,
    new_drive_folder,
    open_token,
    reject_file,
    send_request,
)
from tests.flows.harness import ACKNOWLEDGED, OVERRULED, USER1, pem_of
from tests.keys.stand_ins import PASSPHRASE, a_key, another_key, secret
from tests.payloads.real_life import SUPPLIERS, payments

# --- Requests and replies ---


def test_opening_either_the_request_or_its_payload_loads_both(approver):
    path = send_request(approver)
    for chosen in (path, path.with_name(PAYMENTS_NAME)):
        opened = approver.flow.open(chosen)
        assert (opened.path, opened.is_request, opened.verdict) == (path, True, Verdict.GOOD)
        assert opened.attached_sheet.preview.raw == VALID_PAYMENTS


def test_reply_is_the_signed_request_and_contains_no_token_signature(approver):
    signed = accept_request(approver, note="Checked with accounting")
    path = approver.flow.propose_path(signed.opened, "user1")
    saved = approver.flow.save(signed, path)
    reply = parse(path.read_bytes())
    (signature,) = reply.signatures
    assert (path.name, saved.sheet_path) == ("payments.user1.signed.request.json", None)
    assert reply.body == signed.opened.token.body
    assert a_key().public.verify_sheet(operation_file.encoding(reply.body), signature.signature)
    assert approver.store.signed == []
    assert JournalEvent.TOKEN_SIGNED not in approver.event_names()
    answer = content_of(answer_to(signed)).answer
    assert reply.digest.startswith(answer.token)
    assert answer.signatures == (signature.signature,)


def test_request_and_sheet_cannot_be_read_as_each_other():
    sheet = a_sheet(key_token())
    with pytest.raises(TokenFileError, match="only version 1 of the operation format"):
        operation_file.parse_operation(request_file.dump(request_file.new(sheet)))
    with pytest.raises(TokenFileError, match="only version 1 of the request format"):
        request_file.parse_request(operation_file.dump(operation_file.new(sheet)))


def test_request_file_that_names_a_token_as_its_subject_is_refused():
    body = operation_file.new(a_sheet(key_token())).body.replace(b":operation:1", b":request:1")
    with pytest.raises(TokenFileError, match="no subject other than its payload"):
        parse(operation_file.in_envelope(body, ()))


@pytest.mark.parametrize("mentioned", ["request", "policy"])
def test_reason_that_names_another_format_does_not_change_the_file_type(approver, mentioned):
    opened = open_token(approver, reason=f"urn:approver-gui:{mentioned}:1")
    assert approver.flow.open(opened.attached_sheet.path).token == opened.token


@pytest.mark.parametrize(
    ("life", "wait", "mark"),
    [
        (timedelta(days=14), timedelta(days=13), "good"),
        (timedelta(days=14, seconds=1), timedelta(), "stop"),
        (timedelta(days=1), timedelta(days=1), "stop"),
        (timedelta(days=1), timedelta(days=-2), "stop"),
    ],
)
def test_review_period_is_checked(approver, life, wait, mark):
    path = send_request(approver, life=life)
    approver.clock.now += wait
    assert marks_of(approver.flow.open(path), "V1") == [mark]


def test_note_that_contains_the_passphrase_is_refused(approver):
    with pytest.raises(RefusedError):
        accept_request(approver, note=PASSPHRASE)
    assert JournalEvent.REQUEST_ACCEPTED not in approver.event_names()


# --- Confirmation ---


def test_token_is_confirmed_a_day_after_its_review_without_payload_or_acknowledgement(approver):
    accept_request(approver, WRONG_TOTAL, ACKNOWLEDGED, note="Total confirmed")
    reviewed_at = approver.clock()
    assert [review.payload_name for review in approver.flow.awaiting_token()] == [PAYMENTS_NAME]
    approver.clock.move(days=1)

    opened = open_token(approver, WRONG_TOTAL)

    assert opened.is_confirmation
    assert (opened.review.at, opened.review.note) == (reviewed_at, "Total confirmed")
    assert opened.attached_sheet.preview.raw == WRONG_TOTAL
    assert any("Accepted in your review" in str(f.words) for f in opened.findings)
    assert approver.approve(opened).sheet.signatures
    assert approver.flow.awaiting_token() == ()


def test_operation_without_a_payload_is_confirmed(approver):
    fields = {**CREATE_USER.sheet, "payload": None}
    accept_request(approver, **fields)
    assert open_token(approver, **fields).is_confirmation
    other = {**fields, "arguments": (("username", "user7"), ("role", "admin"))}
    assert marks_of(open_token(approver, **other), "V2") == ["doubt"]


CHANGES = {
    "Cluster": [
        {"cluster": SheetCluster("Payments", "cluster-other", ("3.0A0101",))},
        {"cluster": SheetCluster("Test", "cluster-abc234", ("3.0A0101",))},
        {"cluster": SheetCluster("Payments", "cluster-abc234", ("3.0A0999",))},
    ],
    "Key": [
        {"key": SheetKey("0x220e", "release-key")},
        {"key": SheetKey("0x220d", "other-key")},
        {"key": SheetKey("0x220d", "release-key", bytes(32))},
    ],
    "Operation": [{"service": "key-management"}],
    "Arguments": [
        {"arguments": (ECDSA_ARGUMENTS[0], ("hash", "sha384"), *ECDSA_ARGUMENTS[2:])}
    ],
    "Requester": [{"requester": "user8"}, {"requester_role": "admin"}],
    "Payload": [{"payload": SheetPayload(PAYMENTS_NAME, len(VALID_PAYMENTS), bytes(32))}],
}


@pytest.mark.parametrize(
    ("field", "change"), [(field, change) for field in CHANGES for change in CHANGES[field]]
)
def test_token_that_differs_from_its_review_needs_a_full_review_that_shows_the_change(
    approver, field, change
):
    accept_request(approver)
    opened = open_token(approver, **change)
    first = opened.findings[0]
    assert (opened.review, opened.is_confirmation) == (None, False)
    assert (first.check_id, first.mark) == ("V2", "doubt")
    assert f"{field}: " in str(first.words)
    with pytest.raises(RefusedError):
        approver.approve(opened)


def test_reviewed_token_needs_only_confirmation_despite_a_new_reason_and_an_added_hsm(approver):
    accept_request(approver)
    cluster = SheetCluster("Payments", "cluster-abc234", ("3.0A0101", "3.0A0102"))
    opened = open_token(approver, reason="Urgent", cluster=cluster)
    assert opened.is_confirmation
    assert marks_of(opened, "V2") == ["good", "note"]


def test_unrelated_token_for_the_same_key_is_not_compared_with_the_review(approver):
    accept_request(approver)
    opened = open_token(approver, payload=SheetPayload("other.xml", 9, bytes(32)))
    assert (opened.review, flagged_checks(opened)) == (
        None,
        {"S10", "X14"},
    )  # for the missing payload


def test_expired_review_is_not_used_and_its_payload_is_deleted(approver):
    accept_request(approver)
    stored = approver.folder / "reviewed"
    assert [path.read_bytes() for path in stored.iterdir()] == [VALID_PAYMENTS]
    approver.clock.move(days=7)
    opened = open_token(approver)
    assert (opened.review, marks_of(opened, "V2")) == (None, ["note"])
    assert list(stored.iterdir()) == []


def test_altered_copy_of_the_payload_is_not_shown(approver):
    accept_request(approver)
    (copy,) = (approver.folder / "reviewed").iterdir()
    copy.write_bytes(VALID_PAYMENTS.replace(b"1", b"2"))
    opened = open_token(approver)
    assert (opened.attached_sheet.preview, flagged_checks(opened)) == (None, {"S13"})
    assert not opened.is_confirmation


def test_failure_to_keep_the_payload_is_reported(approver):
    (approver.folder / "reviewed").write_bytes(b"")
    assert "could not be kept" in str(accept_request(approver).history_error)


def test_stop_that_was_overruled_in_the_review_needs_a_reason_again(approver):
    arguments = (*ECDSA_ARGUMENTS[:2], ("sent_as", "unknown"), ECDSA_ARGUMENTS[3])
    accept_request(approver, decision=OVERRULED, arguments=arguments)
    opened = open_token(approver, arguments=arguments)
    assert (opened.verdict, opened.is_confirmation) == (Verdict.STOP, False)


def test_acknowledgement_does_not_cover_a_warning_that_appears_during_confirmation(approver):
    accept_request(approver)
    opened = open_token(approver)
    approver.clock.move(minutes=11)
    with pytest.raises(RefusedError, match="full review"):
        approver.approve(opened, ACKNOWLEDGED)


def test_acknowledgement_in_the_window_does_not_cover_a_later_warning(approver):
    path = send_request(approver, WRONG_TOTAL)
    opened = approver.flow.open(path)
    reject_file(approver, path)
    with pytest.raises(RefusedError, match="new warning"):
        approver.flow.require(opened, ACKNOWLEDGED, UnseenConsent.WITHHELD)


def test_token_needs_a_full_review_if_its_payments_were_approved_since_the_review(approver):
    accept_request(approver)
    other = payments(SUPPLIERS[:1])
    token = key_token(hsms=2)
    direct = write_token(new_drive_folder(approver), token, a_sheet(token, other), other)
    approver.approve(approver.flow.open(direct), ACKNOWLEDGED)
    opened = open_token(approver)
    assert opened.review
    assert (opened.is_confirmation, flagged_checks(opened)) == (False, {"S10"})


def test_review_does_not_count_for_another_key(approver):
    approver.store.import_pem(
        "user2", pem_of(another_key()), None, secret(), Protection.KEYRING
    )
    accept_request(approver, WRONG_TOTAL, ACKNOWLEDGED)
    opened = open_token(approver, WRONG_TOTAL)
    with pytest.raises(RefusedError, match="full review"):
        approver.approve(opened, replace(USER1, key_name="user2"))


def test_second_token_for_a_review_needs_acknowledgement_but_is_not_a_duplicate_payment(
    approver,
):
    accept_request(approver)
    approver.approve(open_token(approver))
    approver.clock.move(minutes=20)

    opened = open_token(approver)

    assert (opened.is_confirmation, flagged_checks(opened)) == (True, {"V3"})
    assert marks_of(opened, "S10") == marks_of(opened, "S8") == []
    with pytest.raises(RefusedError):
        approver.approve(opened)
    assert approver.approve(opened, ACKNOWLEDGED).sheet.signatures


def test_token_for_an_executed_request_needs_full_review(approver):
    accept_request(approver)
    first = open_token(approver)
    approver.approve(first)
    approver.journal.record(JournalEvent.RECEIPT_MATCHED, digests=(first.token.digest.hex(),))
    opened = open_token(approver)
    assert not opened.is_confirmation
    assert marks_of(opened, "V5") == ["doubt"]


# --- Rejections ---


def test_rejected_payload_is_a_warning_for_any_later_token(approver):
    opened, file = reject_file(approver, send_request(approver))
    assert parse_rejection(file.read_bytes()).rejection.token == opened.token.digest
    later = open_token(approver, requester="user8", reason="Something else")
    assert marks_of(later, "V4") == ["doubt"]
    assert "Wrong account" in str(later.findings[0].words)


def test_latest_decision_on_a_request_applies(approver):
    path = accept_request(approver).opened.path
    reject_file(approver, path)
    assert approver.flow.awaiting_token() == ()
    assert not open_token(approver).is_confirmation
    approver.approve(approver.flow.open(path), ACKNOWLEDGED)
    assert open_token(approver).is_confirmation


# --- Batches ---


def test_several_requests_are_accepted_with_one_passphrase_and_a_refused_one_is_skipped(
    approver,
):
    paths = [send_request(approver, data) for data in (VALID_PAYMENTS, WRONG_TOTAL, b"notes\n")]
    items = [PendingSignature(approver.flow.open(path), USER1) for path in paths]
    results = list(approver.flow.approve_all(items, secret(), keep_unlocked=False))
    assert [type(result) for result in results] == [TokenSigned, RefusedError, TokenSigned]
    assert (len(approver.store.handed), approver.flow.unlocked) == (1, None)


def test_token_that_repeats_a_payment_is_not_confirmed_with_the_batch(approver):
    files = payments(SUPPLIERS[:1]), payments(SUPPLIERS[1:2]), VALID_PAYMENTS
    for data in files:
        accept_request(approver, data, ACKNOWLEDGED)
    tokens = [open_token(approver, data) for data in files]
    # The last file was accepted despite the repetition; the others were reviewed before it.
    assert [flagged_checks(opened) for opened in tokens] == [{"S10"}, {"S10"}, set()]
    assert BatchReview.of(tokens).ready == ()  # It clashes with both.
    assert BatchReview.of(tokens[2:]).ready == (tokens[2],)


def test_comparison_digest_is_the_hash_of_the_request_the_sheet_or_a_sheetless_token(approver):
    request = accept_request(approver).opened
    token, bare = open_token(approver), approver.open()
    covered = request.token.body, token.attached_sheet.file.body, bare.token.approval_data
    for opened, data in zip((request, token, bare), covered, strict=True):
        assert opened.comparison_digest == hashlib.sha256(data).digest()
