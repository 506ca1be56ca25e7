# SPDX-License-Identifier: Apache-2.0
"""Tests for the coordinator's records, built directly from journal entries."""

from pathlib import Path

import pytest

from approver_gui.flows.ceremony.record import CoordinatorIndex
from approver_gui.journal import JournalEvent
from tests.flows.entry_feeder import EntryFeeder

REQUEST, FOLDER = "a" * 64, Path("key-usage-pay-aaaaaaaa")


@pytest.fixture
def feeder():
    return EntryFeeder(CoordinatorIndex())


def issue(feeder, digit, content="content", **facts):
    """Record a ceremony whose token digest repeats one digit, and return its ID."""
    ceremony = feeder.add(JournalEvent.OPERATION_FIXED, **facts).seal[:12]
    feeder.add(JournalEvent.TOKEN_ISSUED, ceremony=ceremony, token=digit * 64, content=content)
    return ceremony


def labels(feeder):
    return [(it.operation_id, it.number) for it in feeder.summary.record("content").tokens]


def test_replies_and_withdrawal_are_filed_under_their_own_request(feeder):
    created = feeder.add(
        JournalEvent.REVIEW_REQUESTED, review_request=REQUEST, content="content"
    )
    feeder.add(JournalEvent.REVIEW_REQUESTED, review_request="b", content="content")
    for names in (("a",), ("b",), ("a", "c")):
        facts = {"accepted_by": names, "rejections": (f"{names[-1]}: no",)}
        feeder.add(JournalEvent.REVIEW_REPLY_ADDED, review_request=REQUEST, **facts)
    withdrawn = feeder.add(JournalEvent.REVIEW_WITHDRAWN, review_request="b")
    feeder.add(JournalEvent.REVIEW_WITHDRAWN, review_request="unknown")
    (record,) = feeder.summary.records
    assert [
        (it.digest, it.accepted_by, it.rejections, it.withdrawn) for it in record.requests
    ] == [(REQUEST, ("a", "c"), ("c: no",), None), ("b", (), (), withdrawn)]
    assert (record.key, record.requests[0].created) == ("content", created)
    assert (feeder.summary.record_of("b"), feeder.summary.record_of("c").key) == (record, "")


def test_entries_without_content_are_grouped_by_request_or_ceremony(feeder):
    feeder.add(JournalEvent.REVIEW_REQUESTED, review_request=REQUEST)
    issue(feeder, "1", "", review_request=REQUEST)
    ceremony = issue(feeder, "2", "")
    assert [record.key for record in feeder.summary.records] == [REQUEST, ceremony]
    assert feeder.summary.record_of("2" * 64).key == ceremony


def test_tokens_of_a_request_are_numbered_and_parts_share_a_number(feeder):
    for part in (1, 2, 1, 2):
        ceremony = issue(feeder, str(part), review_request=REQUEST, part=part)
        feeder.add(JournalEvent.EXECUTION_DONE, ceremony=ceremony)
    assert labels(feeder) == [("aaaaaaaa", number) for number in (1, 1, 2, 2)]


@pytest.mark.parametrize(
    ("event", "label"),
    [
        (JournalEvent.FILES_ADDED, ("11111111", 2)),
        (JournalEvent.EXECUTION_BEGUN, ("11111111", 2)),
        (JournalEvent.TOKEN_VOID, ("11111111", 2)),
        (JournalEvent.EXECUTION_DONE, ("22222222", 1)),
        (JournalEvent.EXECUTION_UNKNOWN, ("22222222", 1)),
        (JournalEvent.EXECUTION_UNPROVEN, ("22222222", 1)),
    ],
)
def test_content_without_a_request_gets_a_new_id_if_it_may_have_been_executed(
    feeder, event, label
):
    feeder.add(event, ceremony=issue(feeder, "1"))
    second = issue(feeder, "2")
    assert labels(feeder) == [("11111111", 1), label]
    assert feeder.summary.operation_id_of(second) == label[0]
    tokens = feeder.summary.record("content").tokens
    assert [it.is_executed for it in tokens] == [event == JournalEvent.EXECUTION_DONE, False]


def test_ceremony_without_a_token_has_the_id_of_its_request(feeder):
    ceremony = feeder.add(JournalEvent.OPERATION_FIXED, review_request=REQUEST).seal[:12]
    feeder.add(JournalEvent.TOKEN_VOID, ceremony=ceremony)
    assert [feeder.summary.operation_id_of(it) for it in (ceremony, "x")] == ["aaaaaaaa", ""]


@pytest.mark.parametrize("is_request", [True, False])
def test_executed_token_is_undelivered_until_a_receipt_is_saved_in_its_folder(
    feeder, is_request
):
    index, ceremony = feeder.summary, issue(feeder, "1", review_request=REQUEST)
    feeder.add(JournalEvent.EXECUTION_DONE, ceremony=ceremony)
    feeder.add(JournalEvent.TOKEN_HANDED_OUT, ceremony=ceremony, file="loose/a.json")
    feeder.add(JournalEvent.TOKEN_HANDED_OUT, ceremony="unknown", file=str(FOLDER / "a.json"))
    assert (index.undelivered, index.folder_of("aaaaaaaa"), index.folder_of("")) == (
        (),
        None,
        None,
    )
    if is_request:
        feeder.add(
            JournalEvent.REVIEW_HANDED_OUT, review_request=REQUEST, file=str(FOLDER / "a.json")
        )
    else:
        feeder.add(
            JournalEvent.TOKEN_HANDED_OUT, ceremony=ceremony, file=str(FOLDER / "a.json")
        )
    assert index.folder_of("aaaaaaaa") == FOLDER
    for folder, left in ((Path("loose"), [ceremony]), (FOLDER, []), (FOLDER, [])):
        feeder.add(JournalEvent.RECEIPT_SAVED, ceremony=ceremony, file=str(folder / "a.json"))
        assert [token.ceremony for token in index.undelivered] == left


def reject(feeder, name="r1", **facts):
    facts = {"username": "Ann", "reason": "No", "content": "content", **facts}
    feeder.add(JournalEvent.REJECTION_ADDED, rejection=name, **facts)


def active_rejections(feeder, *ceremony):
    return [it.id for it in feeder.summary.record("content").active_rejections(*ceremony)]


def test_each_rejection_is_recorded_once_with_its_request_or_token(feeder):
    reject(feeder, token="t")
    reject(feeder, token="t")
    reject(feeder, "r2", token="t", review_request="q")
    assert [
        (it.id, it.username, it.reason, it.rejected)
        for it in feeder.summary.record("content").rejections
    ] == [("r1", "Ann", "No", "t"), ("r2", "Ann", "No", "q")]


def test_rejection_ends_only_if_its_user_approves_the_sheet_of_a_later_token(feeder):
    earlier = issue(feeder, "1")
    reject(feeder)
    later = issue(feeder, "2")
    feeder.add(JournalEvent.FILES_ADDED, ceremony=earlier, approvers=("ann",))
    feeder.add(JournalEvent.FILES_ADDED, ceremony=later, approvers=("bob",))
    feeder.add(
        JournalEvent.FILES_ADDED, ceremony=later, approvers=("ann",), token_only=("ANN",)
    )
    feeder.add(JournalEvent.EXECUTION_BEGUN, ceremony=later, approvers=("ann",))
    assert active_rejections(feeder) == ["r1"]
    first = feeder.add(JournalEvent.FILES_ADDED, ceremony=later, approvers=("ANN",))
    feeder.add(JournalEvent.FILES_ADDED, ceremony=later, approvers=("ANN",))
    assert active_rejections(feeder) == []
    assert feeder.summary.record("content").rejections[0].approved == first


def test_override_ends_a_rejection_only_for_tokens_issued_after_the_execution(feeder):
    first, second = issue(feeder, "1"), issue(feeder, "2")
    reject(feeder)
    reject(feeder, "r2")
    feeder.add(JournalEvent.EXECUTION_BEGUN, ceremony=first, overridden=("r1",))
    assert active_rejections(feeder) == ["r1", "r2"]
    feeder.add(JournalEvent.EXECUTION_DONE, ceremony=first)
    assert active_rejections(feeder) == active_rejections(feeder, issue(feeder, "3")) == ["r2"]
    assert active_rejections(feeder, second) == ["r1", "r2"]
