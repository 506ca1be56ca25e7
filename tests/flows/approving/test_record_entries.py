# SPDX-License-Identifier: Apache-2.0
"""Tests for the approver's records, built directly from journal entries."""

from dataclasses import astuple, replace
from datetime import timedelta

import pytest

from approver_gui.flows.approving.record import (
    AcceptedRequest,
    OpenedTokens,
    OperationRecords,
    field_digests,
)
from approver_gui.journal import JournalEvent
from approver_gui.text import utc
from approver_gui.tokens.request_file import LONGEST_REVIEW
from tests.builders import NOW
from tests.flows.approving.operation import a_sheet, key_token
from tests.flows.entry_feeder import EntryFeeder

SHEET, UNTIL, SECOND = a_sheet(key_token()), NOW + timedelta(hours=1), timedelta(seconds=1)


@pytest.fixture
def feeder():
    return EntryFeeder(OperationRecords())


def accept(feeder, **facts):
    facts = {
        "content": "c",
        "key": "k",
        "review_request": "q",
        "open_until": utc(UNTIL),
        **facts,
    }
    return AcceptedRequest.of(feeder.add(JournalEvent.REQUEST_ACCEPTED, **facts))


def sign(feeder, digest="t", **facts):
    return feeder.add(
        JournalEvent.TOKEN_SIGNED, digests=(digest,), **{"content": "c", "key": "k", **facts}
    )


def test_acceptance_has_the_facts_of_its_entry(feeder):
    facts = {"username": "u", "role": "r", "operation": "o", "payload_name": "p", "note": "n"}
    review = accept(feeder, **facts)
    assert astuple(review)[:-2] == (NOW + SECOND, UNTIL, "q", "k", *facts.values())
    assert (review.accepted_at, review.is_approval) == (review.at, False)
    assert (review.content, accept(feeder).note) == ("c", "")


def test_acceptance_is_limited_to_the_longest_review_and_needs_a_readable_expiry(feeder):
    long, damaged = (accept(feeder, open_until=it) for it in ("2099-01-01T00:00:00Z", "x"))
    assert (long.until, damaged.until) == (long.at + LONGEST_REVIEW, damaged.at)


def test_differing_fields_include_the_cluster_only_if_all_hsms_were_replaced(feeder):
    digests = field_digests(SHEET)
    for hsms, differing in (((), (4,)), ((*SHEET.cluster.hsms, "x"), (4,)), (("x",), (0, 4))):
        review = accept(feeder, compared_digests=digests, hsms=hsms)
        assert review.differing_fields(replace(SHEET, requester="other")) == differing


def test_acceptance_has_the_payload_of_a_sheet_only_if_the_digests_are_equal(feeder):
    review = accept(feeder, payload_digest=SHEET.payload.sha256.hex())
    sheets = SHEET, replace(SHEET, payload=None), a_sheet(key_token(), b"other")
    assert [review.has_payload_of(sheet) for sheet in sheets] == [True, False, False]


def test_latest_acceptance_waits_for_a_token_until_it_expires(feeder):
    records, first, second = feeder.summary, accept(feeder), accept(feeder)
    assert records.awaiting_token(UNTIL - SECOND) == (second,)
    assert (records.awaiting_token(UNTIL), records.of("c").needs_payload(UNTIL)) == ((), False)
    assert records.acceptances() == records.acceptances(first.at) == [first, second]
    assert (records.acceptances(second.at), records.of("x").content) == ([second], "x")


def test_only_later_approvals_or_those_of_the_request_with_the_same_key_count(feeder):
    sign(feeder)
    linked = sign(feeder, review_request="q")
    review = accept(feeder)
    sign(feeder, key="other")
    later, record = sign(feeder), feeder.summary.of("c")
    assert record.approvals_for(review) == (linked, later)
    assert (record.awaiting_token(NOW), record.needs_payload(NOW)) == (None, True)


def test_receipt_ends_an_acceptance_unless_it_or_its_approval_is_earlier(feeder):
    sign(feeder, "old")
    feeder.add(JournalEvent.RECEIPT_NOTED, content="c", digests=("older",))
    review = accept(feeder)
    feeder.add(JournalEvent.RECEIPT_MATCHED, content="c", digests=("old",))
    assert feeder.summary.awaiting_token(NOW) == (review,)
    feeder.add(JournalEvent.RECEIPT_NOTED, content="c", digests=("new",))
    record = feeder.summary.of("c")
    assert (record.awaiting_token(NOW), record.needs_payload(NOW)) == (None, True)
    feeder.add(JournalEvent.RECEIPT_MATCHED, content="c", digests=("new",))
    assert not feeder.summary.of("c").needs_payload(NOW)


@pytest.mark.parametrize(
    ("event", "name", "acceptances"),
    [
        (JournalEvent.TOKEN_REJECTED, "rejections", 0),
        (JournalEvent.ACCEPTANCE_WITHDRAWN, "withdrawals", 0),
        (JournalEvent.RECEIPT_MATCHED, "receipts", 1),
    ],
)
def test_rejection_withdrawal_and_receipt_end_an_operation(feeder, event, name, acceptances):
    accept(feeder)
    entries = tuple(feeder.add(event, content="c") for _ in range(2))
    record, time = feeder.summary.of("c"), entries[-1].at
    assert (getattr(record, name), len(feeder.summary.acceptances())) == (entries, acceptances)
    assert [record.has_ended_since(it) for it in (time, time + SECOND)] == [True, False]


def test_entries_are_found_by_token_payload_result_and_scope(feeder):
    records = feeder.summary
    first = sign(feeder, hsm_key=("0x1", "0x2"), payload_digest="p", username="ann")
    second, third = sign(feeder, "u", hsm_key="0x1"), sign(feeder, "v", service="user")
    receipt = feeder.add(JournalEvent.RECEIPT_MATCHED, digests=("t", "x"), result_id="r")
    assert records.approvals() == (first, second, third)
    assert records.about_token("t", JournalEvent.RECEIPT_MATCHED) == [receipt]
    assert (records.with_result("r"), records.with_result("")) == ([receipt], ())
    assert records.about_payload("p", JournalEvent.TOKEN_SIGNED) == [first]
    assert (
        records.about_payload("p", JournalEvent.TOKEN_REJECTED)
        == records.with_payload("x")
        == []
    )
    assert [record.receipts for record in records.with_payload("p")] == [(receipt,)]
    assert [
        list(records.latest_approvals("0x1", has_payload=it)) for it in (None, True, False)
    ] == [[second, first], [first], [second]]
    assert list(records.latest_approvals("user")) == [third]
    assert [records.has_approved_as(name) for name in ("ann", "bob")] == [True, False]
    assert records.has_approved_as("Ann")


def test_uses_list_the_latest_occurrence_of_each_description(feeder):
    facts = {"cluster": "id", "cluster_name": "n", "key_label": "l", "key_fingerprint": "f"}
    facts |= {"hsms": ("h",), "payload_kind": "", "requester": "r", "transaction_network": ""}
    times = [sign(feeder, hsm_key="0x1", **it).at for it in (facts, {}, {"sheet": "s"}, facts)]
    assert [astuple(use) for use in feeder.summary.uses("0x1")] == [
        (times[1], "", (None, None), "", (), False, "", False),
        (times[2], "?", (None, None), "", (), False, "", False),
        (times[3], "id", ("n", "l"), "f", ("h",), True, "r", True),
    ]
    assert feeder.summary.uses("0x2") == ()


def test_service_approval_is_pending_until_it_is_matched_or_closed(feeder):
    first = sign(feeder, "a", sheet="s", operation="Pay", requester=("x", "y"))
    for digest in "abcd":
        sign(feeder, digest, service="user")
    sign(feeder, "policy", service="policy")
    sign(feeder, "login")
    endings = (
        JournalEvent.RECEIPT_NOTED,
        JournalEvent.RECEIPT_MATCHED,
        JournalEvent.APPROVAL_CLOSED,
    )
    for digest, event in zip("bcd", endings, strict=True):
        feeder.add(event, digests=(digest,))
    assert [astuple(item) for item in feeder.summary.pending()] == [
        (1, first.at, "a", "x, y", "Pay", False, ""),
        (3, NOW + 3 * SECOND, "b", "", None, False, ""),
    ]


def test_opened_tokens_keep_the_first_time_of_each_service_token():
    feeder = EntryFeeder(OpenedTokens())
    for kind, digest in (("service", "a"), ("service", "a"), ("policy", "b")):
        feeder.add(JournalEvent.TOKEN_OPENED, kind=kind, digests=(digest,))
    assert feeder.summary.times == {"a": NOW + SECOND}
