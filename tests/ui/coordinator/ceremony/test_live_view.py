# SPDX-License-Identifier: Apache-2.0
"""Tests for the rows that show each approver's status by icon, text and colour."""

import re
from collections import Counter
from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.flows.ceremony.model import Ceremony, TokenUnusable, VoidReason
from approver_gui.flows.ceremony.page.event_log import CeremonyEventLog
from approver_gui.flows.ceremony.page.state import CeremonyPageState
from approver_gui.flows.ceremony.page.status import (
    NextAction,
    OpenProblem,
    PageFacts,
    PageStatus,
    page_status,
)
from approver_gui.journal import JournalEvent
from approver_gui.signing.checks import Verdict
from approver_gui.text import say
from approver_gui.tokens.approval_count import Approver, Policy, count
from approver_gui.ui.controls.blocks import Disclosure
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.page_stack import ScrollArea
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.tables import FindingsTable
from approver_gui.ui.coordinator.ceremony.outcome_view import OutcomeView
from approver_gui.ui.coordinator.ceremony.widgets import (
    MAX_SEATS,
    ApproverCards,
    ProblemPanels,
    approver_lines,
)
from tests.ui.findings import HOSTILE_NAME, MARKUP, SHOWN_NAME, visible_text

LOG = CeremonyEventLog()


@pytest.fixture
def ceremony(coordinator_ui) -> Ceremony:
    """Provide a live ceremony requested by ``user1``."""
    coordinator_ui.log_in()
    return coordinator_ui.request()


@pytest.fixture
def approver_statuses(coordinator_ui) -> ApproverCards:
    return coordinator_ui.show(ApproverCards())


@pytest.fixture
def lines_of(coordinator_ui):
    """Provide a function that describes the approvers of a token that has been sent."""

    def describe(ceremony: Ceremony, log: CeremonyEventLog, reviewed=None):
        session = replace(coordinator_ui.state, ceremonies=(ceremony,))
        now = ceremony.requested_at
        state = CeremonyPageState().after(session, now).with_event_log(ceremony.id, log)
        facts = PageFacts(session, now, copied={ceremony.id}, reviewed=reviewed)
        return approver_lines(page_status(state, facts).people)

    return describe


def counted(ceremony: Ceremony, *voters: Approver, policy: Policy | None = None) -> Ceremony:
    policy = policy or ceremony.tally.policy
    tally = count(ceremony.token, (), voters, policy, lambda *_any: None)
    return ceremony.with_tally(tally, ())


def keyless(name: str) -> Approver:
    return Approver(name, role="crypto-user", has_key=True)


def test_approvers_are_shown_as_waiting_until_ceremony_ends(
    approver_statuses, lines_of, ceremony
):
    approver_statuses.show_lines(lines_of(ceremony, LOG))
    names = [card.name.accessibleName() for card in approver_statuses.cards]
    assert names == ["user1 (you)", "user2", "user3"]
    assert "No reply" in visible_text(approver_statuses.cards[0])
    assert approver_statuses.cards[1].status.mark == "waiting"
    assert approver_statuses.cards[1].accessibleName() == "user2: No reply"
    dead = replace(ceremony, stage=TokenUnusable(VoidReason.EXPIRED, say("Over.")))
    approver_statuses.show_lines(lines_of(dead, LOG))
    assert approver_statuses.cards == []


def test_approval_card_shows_time_and_whether_sheet_was_signed(
    approver_statuses, lines_of, coordinator_ui, ceremony
):
    coordinator_ui.journal.record(JournalEvent.FILES_ADDED, sheet_signers=("user2",))
    ceremony = coordinator_ui.add_approvals(ceremony, "user2", "user3")
    sheet = replace(ceremony.tally.sheet, names=frozenset({"user3"}))
    ceremony = replace(ceremony, tally=replace(ceremony.tally, sheet=sheet))
    at = ceremony.requested_at + timedelta(seconds=149)
    approver_statuses.show_lines(
        lines_of(ceremony, CeremonyEventLog(approved_at={"user2": at}))
    )
    _asker, second, third = approver_statuses.cards
    assert "Approved 12:02:29" in visible_text(second)
    assert "Signed only the token" in visible_text(second)
    assert third.accessibleName() == "user3: Approved"
    assert [card.status.mark for card in approver_statuses.cards] == [
        "waiting",
        "doubt",
        "good",
    ]


def test_approver_card_shows_why_an_approval_was_refused(
    approver_statuses, lines_of, coordinator_ui, ceremony
):
    wrong = coordinator_ui.signed_by(ceremony, "user2").replace(b'"user2"', b'"user3"')
    coordinator_ui.do(lambda flow: flow.add(ceremony.id, [("a.json", wrong)]))
    approver_statuses.show_lines(lines_of(coordinator_ui.state.ceremonies[-1], LOG))
    third = approver_statuses.cards[2]
    assert "Not accepted" in visible_text(third)
    assert "This signature is listed under user3" in visible_text(third)
    assert "Ask user2 to sign again under their own name" in visible_text(third)


def test_rows_show_who_reviewed_the_request(approver_statuses, lines_of, ceremony):
    approver_statuses.show_lines(lines_of(ceremony, LOG, {"user2": ceremony.requested_at}))
    assert "Reviewed, not confirmed" in visible_text(approver_statuses.cards[1])
    assert "No reply" in visible_text(approver_statuses.cards[2])


def test_card_explains_why_user_cannot_approve(approver_statuses, lines_of, ceremony):
    policy = Policy(needed=2, excludes_requester=True)
    voters = (keyless("aaa"), *ceremony.tally.voters)
    approver_statuses.show_lines(lines_of(counted(ceremony, *voters, policy=policy), LOG))
    assert "The policy does not allow the requester to approve" in visible_text(
        approver_statuses.cards[0]
    )
    assert approver_statuses.cards[-1].name.accessibleName() == "aaa"
    assert "Public key unknown" in visible_text(approver_statuses.cards[-1])


def test_approver_cards_escape_names_and_are_limited_in_number(
    approver_statuses, lines_of, ceremony
):
    for name, shown in ((HOSTILE_NAME, SHOWN_NAME), (MARKUP, MARKUP)):
        approver_statuses.show_lines(lines_of(counted(ceremony, keyless(name)), LOG))
        assert approver_statuses.cards[0].name.accessibleName() == shown
    crowd = [keyless(f"user{n}") for n in range(MAX_SEATS + 6)]
    approver_statuses.show_lines(lines_of(counted(ceremony, *crowd), LOG))
    assert len(approver_statuses.cards) == MAX_SEATS
    assert "and 6 more" in visible_text(approver_statuses)
    approver_statuses.show_lines(lines_of(ceremony, LOG))
    assert len(approver_statuses.cards) == len(ceremony.approver_statuses)
    assert "more" not in visible_text(approver_statuses)


def test_reasons_why_users_cannot_approve_are_omitted_once_approvals_suffice(
    lines_of, coordinator_ui, ceremony
):
    ceremony = coordinator_ui.add_approvals(ceremony, "user2", "user3")
    policy = Policy(needed=2, excludes_requester=True)
    voters = (keyless("aaa"), *ceremony.tally.voters)
    tally = count(ceremony.token, ceremony.files, voters, policy, lambda *_any: None)
    lines = lines_of(ceremony.with_tally(tally, ceremony.files), LOG)
    assert [line.detail for line in lines if line.status == "Cannot approve"] == ["", ""]


@pytest.fixture
def panels(show):
    panels = ProblemPanels()
    show(ScrollArea(vbox(None, panels)))
    return panels


def numbered_problems(count, check_id="M8", **fields):
    message = say("Problem {check} {number}")
    return [
        OpenProblem(
            Verdict.DOUBT, message.format(check=check_id, number=at), check_id, **fields
        )
        for at in range(count)
    ]


def test_thousands_of_problems_get_few_panels_and_the_others_are_table_rows(panels):
    panels.show_problems(
        [
            *numbered_problems(2000),
            *numbered_problems(2000, "M29", may_be_rejection=True),
            *numbered_problems(12, "M28"),
            OpenProblem(None, say("A note")),
        ]
    )
    shown = re.findall(r"Problem (M\d+)", visible_text(panels))
    assert Counter(shown) == {"M8": 3, "M29": 10, "M28": 12}
    assert len(panels.findChildren(MessagePanel)) == len(shown)
    assert panels.findChild(Disclosure).link.text() == "and 3988 more"
    model = panels.findChild(FindingsTable).rows
    assert model.texts([model.rows[0], model.rows[-1]]) == [
        ("Warning", "M8", "Problem M8 3"),
        ("Note", "", "A note"),
    ]


def test_unfolded_problems_stay_open_until_all_have_a_panel(panels):
    folded = panels.findChild(Disclosure)
    panels.show_problems(numbered_problems(5))
    assert not folded.content.isVisible()
    folded.link.click()
    panels.show_problems(numbered_problems(4))
    assert folded.content.isVisible()
    panels.show_problems(numbered_problems(3))
    assert not folded.isVisible()


def test_tab_reaches_the_panels_then_the_folded_problems_then_the_footer(show):
    view = show(OutcomeView())
    view.show_status(PageStatus(say("Signed"), NextAction.NONE, problems=numbered_problems(4)))
    tab_stops = [view.headline]
    while tab_stops[-1] is not view.more:
        tab_stops.append(tab_stops[-1].nextInFocusChain())
    link = view.problems.findChild(Disclosure).link
    assert link in tab_stops
    last_panel = view.problems.findChildren(MessagePanel)[-1]
    assert any(last_panel.isAncestorOf(stop) for stop in tab_stops[: tab_stops.index(link)])
