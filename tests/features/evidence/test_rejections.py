# SPDX-License-Identifier: Apache-2.0
"""Tests for rejections, and for rejected and withdrawn requests, in the history and reports."""

import pytest

from approver_gui.features.evidence.history import History
from approver_gui.features.evidence.past_reports import report_of
from approver_gui.features.evidence.report import ReportContext
from approver_gui.features.evidence.report_html import report_html
from approver_gui.flows.ceremony.record import index_of
from approver_gui.flows.ceremony.rejections.late_rejections import (
    close_late_rejections,
    late_rejections,
)
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.team.roster import Roster
from approver_gui.keys.team.signers import signature_of
from approver_gui.signing.checks import Verdict
from approver_gui.tokens import operation_file
from tests.flows.ceremony.replies import acceptance_of, rejection_of
from tests.flows.ceremony.review_harness import (
    ReviewHarness,
    execute_directly,
    rejected_request,
)
from tests.hsm.approvers import key_of


@pytest.fixture(params=["this run", "an earlier run"])
def evidence(request, coordinator):
    """Return a function that maps each listed ID to its status, report verdict and HTML."""

    def read():
        journal, history = coordinator.journal, History()
        entries, index = journal.find(), index_of(journal)
        for entry in entries:
            history.memory.take(entry)
        flow = coordinator.flow if request.param == "this run" else coordinator.new_flow()
        rows = {}
        for past in history.past_operations(flow.session.state):
            context = ReportContext(
                "", False, Roster(), entries, "", past.at, record=index.record_of(past.id)
            )
            report = report_of(past.execution, context)
            assert past.verdict in (report.verdict, None)
            rows[past.id] = str(past.status), report.verdict, report_html(report)
        return rows

    return read


@pytest.fixture
def coordinator(tmp_path):
    coordinator = ReviewHarness(tmp_path)
    coordinator.log_in()
    return coordinator


def test_only_rejected_and_withdrawn_requests_are_listed(coordinator, evidence):
    accepted, withdrawn = coordinator.create(), coordinator.create()
    coordinator.add_replies(accepted, acceptance_of(accepted.request, "user2"))
    rejected, both = rejected_request(coordinator), rejected_request(coordinator, "user2")
    coordinator.reviews.withdraw([withdrawn, both])
    rows = evidence()
    assert {name: row[0] for name, row in rows.items()} == {
        withdrawn.id: "withdrawn",
        rejected.id: "rejected",
        both.id: "rejected and withdrawn",
    }
    for text in ("user3: wrong account", "Month end", "still applies", "has no token"):
        assert text in rows[rejected.id][2]


def test_overridden_rejection_is_a_warning_only_for_that_execution(coordinator, evidence):
    stored = rejected_request(coordinator)
    first, second = (
        execute_directly(coordinator, "Checked <by> phone"),
        execute_directly(coordinator),
    )
    rows = evidence()
    assert rows[first][:2] == ("done despite a rejection", Verdict.DOUBT)
    assert rows[second][:2] == ("done", Verdict.GOOD)
    for text in (f"request {stored.id}", "Checked &lt;by&gt; phone"):
        assert text in rows[first][2]
    for name in (stored.id, first, second):
        assert f"overridden with a reason in ceremony {first}" in rows[name][2]
    assert f"was executed in ceremony {first}" in rows[stored.id][2]


@pytest.mark.parametrize("evidence", ["an earlier run"], indirect=True)
def test_rejection_still_applies_after_an_earlier_version_executed_without_a_reason(
    coordinator, evidence
):
    rejected_request(coordinator)
    ceremony_id = execute_directly(coordinator, "Checked")
    entries = coordinator.journal.find()
    coordinator.journal = Journal(coordinator.folder / "earlier.jsonl", coordinator.clock)
    for entry in entries[1:]:  # The new journal writes its own first entry.
        facts = {name: fact for name, fact in entry.facts.items() if "overrid" not in name}
        coordinator.journal.record(entry.event, **facts)
    status, _verdict, html = evidence()[ceremony_id]
    assert (status, "still applies" in html) == ("done despite a rejection", True)


def test_rejection_is_not_a_warning_if_the_same_user_approved_later(coordinator, evidence):
    rejected_request(coordinator, "user2")
    ceremony = coordinator.request()
    sheet = ceremony.sheet.signed(signature_of(key_of("user2"), ceremony.sheet))
    coordinator.flow.add(ceremony.id, [("sheet.json", operation_file.dump(sheet))])
    coordinator.execute(coordinator.approve(ceremony, "user1", "user2"))
    status, verdict, html = evidence()[ceremony.id]
    assert (status, verdict, "user2 later approved" in html) == ("done", Verdict.GOOD, True)


def test_rejection_of_a_repeat_does_not_change_the_earlier_report(coordinator, evidence):
    ceremony_id = execute_directly(coordinator)
    rejected_request(coordinator)
    status, verdict, html = evidence()[ceremony_id]
    assert (status, verdict, "Rejected by" in html) == ("done", Verdict.GOOD, False)


def test_rejection_of_a_request_is_reported_after_the_execution(coordinator, evidence):
    stored = coordinator.create()
    ceremony = coordinator.approve(coordinator.issue(stored), "user1", "user2")
    coordinator.execute(ceremony)
    coordinator.add_replies(stored, rejection_of(stored.request, "user3"))
    assert evidence()[ceremony.id][:2] == ("executed, then rejected", Verdict.DOUBT)
    assert "Do not use the result" in evidence()[ceremony.id][2]
    close_late_rejections(coordinator.journal, late_rejections(coordinator.journal), "Recalled")
    status, _verdict, html = evidence()[ceremony.id]
    assert (status, "with this reason: Recalled" in html) == ("executed, then rejected", True)


def test_rejected_request_from_version_0_2_is_listed(coordinator, evidence):
    digest = "ab" * 32
    coordinator.journal.record(
        JournalEvent.REVIEW_REQUESTED, review_request=digest, words="Sign a.txt"
    )
    coordinator.journal.record(
        JournalEvent.REVIEW_REPLY_ADDED, review_request=digest, rejections=("user3: forged",)
    )
    status, _verdict, html = evidence()[digest[:12]]
    assert (status, "user3: forged" in html) == ("rejected", True)


def test_late_rejection_that_cannot_be_verified_is_in_the_list_and_report(
    coordinator, evidence
):
    stored = coordinator.create()
    ceremony = coordinator.approve(coordinator.issue(stored), "user1", "user2")
    coordinator.execute(ceremony)
    coordinator.add_replies(stored, rejection_of(stored.request, "user3", "stranger"))
    status, verdict, html = evidence()[ceremony.id]
    assert ("cannot be verified" in status, verdict.value) == (True, "doubt")
    assert "cannot be verified: wrong account" in html
