# SPDX-License-Identifier: Apache-2.0
"""Tests for deriving, finding and closing rejections that arrive after an execution."""

from dataclasses import replace
from datetime import timedelta
from types import SimpleNamespace

import pytest

from approver_gui.errors import FileAccessError, RefusedError
from approver_gui.flows.ceremony.rejections.late_rejections import (
    RECENT_PERIOD,
    RecentFolders,
    close_late_rejections,
    late_rejections,
    late_status,
    late_verdict,
)
from approver_gui.flows.ceremony.rejections.objections import (
    answered_facts,
    ceremony_answers,
    is_in_roster,
    is_made_by,
)
from approver_gui.flows.ceremony.rejections.unverified import (
    check_again,
    stored_unverified,
    unverified_id,
    unverified_in,
)
from approver_gui.hsm.requests import Sign
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.keys.team.signers import (
    as_typed,
    attributed_to_signer,
    unverified_cause,
    unverified_message,
)
from approver_gui.signing.checks import Verdict
from approver_gui.signing.token_file import Approval
from approver_gui.text import say, utc
from approver_gui.tokens.approval_count import SheetCount
from approver_gui.tokens.content import RejectionScope, rejection_scope
from approver_gui.tokens.rejection import parse_rejection
from tests.flows.ceremony.executing import execute_ceremony
from tests.flows.ceremony.replies import rejection_of
from tests.flows.ceremony.review_harness import (
    ReviewHarness,
    execute_directly,
    rejected_request,
)
from tests.flows.cluster_harness import a_roster, fail_after, unknown_outcome
from tests.flows.refusals import refusal_texts
from tests.hsm.approvers import approved_sheet, key_of


@pytest.fixture
def coordinator(tmp_path):
    coordinator = ReviewHarness(tmp_path)
    coordinator.log_in()
    return coordinator


@pytest.fixture
def executed(coordinator):
    """A stored request whose operation has been executed."""
    stored = coordinator.create()
    coordinator.execute(coordinator.approve(coordinator.issue(stored), "user1", "user2"))
    return stored


def states(coordinator):
    """Return each late rejection's user and closing reason, also as read after a restart."""
    late = late_rejections(coordinator.journal)
    assert late == late_rejections(Journal(coordinator.journal.path, coordinator.clock))
    return [(it.recorded.username, it.closed and it.closed.text("reason")) for it in late]


def test_closing_needs_a_reason_and_does_not_cover_a_further_rejection(coordinator, executed):
    journal = coordinator.journal
    assert states(coordinator) == []
    coordinator.add_replies(executed, rejection_of(executed.request, "user3"))
    shown = late_rejections(journal)
    with pytest.raises(RefusedError, match="A reason is required"):
        close_late_rejections(journal, shown, " \n")
    assert states(coordinator) == [("user3", None)]
    coordinator.add_replies(executed, rejection_of(executed.request, "user2"))
    close_late_rejections(journal, shown, " Payment  recalled ")
    assert states(coordinator) == [("user3", "Payment recalled"), ("user2", None)]


def test_overridden_rejection_is_not_late(coordinator):
    rejected_request(coordinator)
    execute_directly(coordinator, "Agreed by phone")
    assert states(coordinator) == []


def test_rejection_of_a_later_request_is_not_late(coordinator, executed):
    coordinator.clock.move(seconds=1)
    rejected_request(coordinator)
    assert states(coordinator) == []


def test_rejection_stays_late_if_only_a_repetition_overrides_it(coordinator, executed):
    coordinator.add_replies(executed, rejection_of(executed.request, "user3"))
    execute_directly(coordinator, "Agreed by phone")
    assert states(coordinator) == [("user3", None)]


def test_warning_stays_open_if_the_approver_approves_a_later_token(coordinator, executed):
    coordinator.add_replies(executed, rejection_of(executed.request, "user3"))
    later = coordinator.request()
    coordinator.approve(later, "user3")
    coordinator.flow.add(later.id, [("sheet.json", approved_sheet(later.sheet, "user3"))])
    assert coordinator.reviews.rejections.active_rejections(executed.sheet) == ()
    assert states(coordinator) == [("user3", None)]


def log_in_again(coordinator, name="user1"):
    coordinator.flow.session.close()
    coordinator.flow = coordinator.new_flow()
    coordinator.log_in(name)


def test_rejection_of_another_requesters_request_for_the_payload_is_late(coordinator):
    first = coordinator.create()
    log_in_again(coordinator, "user2")
    execute_directly(coordinator, "")
    coordinator.add_replies(first, rejection_of(first.request, "user3"))
    assert states(coordinator) == [("user3", None)]


@pytest.mark.parametrize(
    ("was_done", "statuses"),
    [
        (None, ["Possibly executed, then rejected"]),
        (True, ["Executed, then rejected"]),
        (False, []),
    ],
)
def test_rejection_after_an_unknown_outcome_is_late(coordinator, tmp_path, was_done, statuses):
    stored, journal = coordinator.create(), coordinator.journal
    ceremony = coordinator.approve(coordinator.issue(stored), "user1", "user2")
    coordinator.faults[Sign] = fail_after(unknown_outcome())
    coordinator.execute(ceremony)
    if was_done is not None:
        journal.record(
            JournalEvent.OUTCOME_SETTLED, ceremony=ceremony.id, was_done=was_done, reason="x"
        )
    (tmp_path / "a.rejected.json").write_bytes(rejection_of(stored.request, "user3")[1])
    folders = RecentFolders(journal)
    folders.scan([tmp_path], [], coordinator.clock())
    folders.record(a_roster)
    assert [str(late_status([it])) for it in late_rejections(journal)] == statuses


@pytest.mark.parametrize("typed", ["user3", "carol"])
def test_overridden_unverified_rejection_does_not_return_with_a_newer_roster(
    coordinator, typed
):
    members = tuple(user for user in a_roster().members if user.username != "user3")
    coordinator.roster_store.roster = replace(a_roster(), members=members)
    log_in_again(coordinator)
    stored, store = coordinator.create(), coordinator.reviews.rejections
    coordinator.add_replies(stored, rejection_of(stored.request, typed, "user3"))
    ceremony = coordinator.approve(coordinator.issue(stored), "user1", "user2")
    execute_ceremony(coordinator.flow, ceremony.id, "I asked")
    check_again(store, a_roster())
    assert len(coordinator.journal.find(JournalEvent.REJECTION_ADDED)) == 1
    assert (states(coordinator), store.active_rejections(stored.sheet)) == ([], ())


def test_two_honest_operations_raise_no_alarm(coordinator, executed, tmp_path):
    execute_directly(coordinator, "")
    folders = RecentFolders(coordinator.journal)
    assert [folders.scan([tmp_path], [], coordinator.clock()) for _ in range(2)] == [False] * 2
    assert (states(coordinator), folders.errors()) == ([], {})


@pytest.fixture
def drive(tmp_path, executed):
    (drive := tmp_path / "drive").mkdir()
    (drive / "renamed.json").write_bytes(rejection_of(executed.request, "user3")[1])
    return drive


def test_unverified_rejection_is_late_and_checked_again_without_its_file(coordinator, drive):
    journal, now = coordinator.journal, coordinator.clock()
    folders = RecentFolders(journal)
    assert folders.scan([drive], [], now)
    for _ in range(2):
        folders.record(Roster)
    assert len(journal.find(JournalEvent.REJECTION_UNVERIFIED)) == 1
    assert [it.is_verified for it in late_rejections(journal)] == [False]
    (drive / "renamed.json").unlink()
    folders = RecentFolders(journal)
    assert folders.scan([], [], now)
    folders.record(a_roster)
    assert [it.is_verified for it in late_rejections(journal)] == [True]
    assert not folders.scan([drive], [], now)


def test_closed_unverified_rejection_stays_closed_when_it_is_verified(coordinator, drive):
    journal, folders = coordinator.journal, RecentFolders(coordinator.journal)
    folders.scan([drive], [], coordinator.clock())
    folders.record(Roster)
    close_late_rejections(journal, late_rejections(journal), "Recalled")
    assert not folders.scan([drive], [], coordinator.clock())
    check_again(coordinator.reviews.rejections, a_roster())
    assert states(coordinator) == [("user3", "Recalled")]


def test_rejection_in_a_subfolder_is_found(coordinator, drive):
    (drive / "replies").mkdir()
    (drive / "renamed.json").rename(drive / "replies" / "user3.rejected.json")
    assert RecentFolders(coordinator.journal).scan([drive], [], coordinator.clock())


def test_damaged_rejection_is_reported_from_its_second_scan_until_removed(coordinator, drive):
    (path := drive / "user3.rejected.json").write_bytes(b"{")
    folders, reported = RecentFolders(coordinator.journal), []
    for step in range(3):
        if step == 2:
            path.unlink()
        folders.scan([drive], [], coordinator.clock())
        reported.append([*folders.errors()])
    assert reported == [[], [str(path)], []]


@pytest.mark.parametrize(("hours", "is_read"), [(0, True), (1, False)])
def test_folders_are_read_only_for_recent_executions(coordinator, drive, hours, is_read):
    folders = RecentFolders(coordinator.journal)
    now = coordinator.clock() + RECENT_PERIOD + timedelta(hours=hours)
    assert folders.scan([drive], [], now) is is_read


def test_late_rejection_names_its_user_operation_and_reasons(coordinator, executed):
    journal = coordinator.journal
    coordinator.add_replies(executed, rejection_of(executed.request, "user3"))
    (late,) = late_rejections(journal)
    op_id, unsure = late.operation_id, replace(late, is_executed=False)
    assert op_id == coordinator.reviews.rejections.index.operation_id_of(late.ceremony)
    assert [str(it) for it in (late.message(), unsure.message(), late.advice())] == [
        f"user3 rejected operation {op_id}, which has been executed: wrong account",
        f"user3 rejected operation {op_id}, which may have been executed: wrong account",
        "Do not use the result until you have talked to this approver.",
    ]
    assert str(late_status([unsure, late])) == "Executed, then rejected"
    assert refusal_texts(close_late_rejections, journal, [late], "") == (
        "A reason is required",
        "The journal must show how the rejection was resolved.",
        "Describe what you agreed with the approver.",
    )
    for _ in range(2):
        close_late_rejections(journal, late_rejections(journal), "r" * 499 + "st")
    (entry,), (closed,) = (
        journal.find(JournalEvent.LATE_REJECTION_CLOSED),
        late_rejections(journal),
    )
    assert dict(entry.facts) == {
        "ceremony": late.ceremony,
        "operation_id": op_id,
        "rejection": late.recorded.id,
        "username": "user3",
        "reason": "r" * 499 + "s",
    }
    advice = f"The warning was closed at {utc(entry.at)} with this reason: rrr"
    assert str(closed.advice()).startswith(advice)
    assert (late_verdict([closed]), late_verdict([closed, late])) == (
        Verdict.DOUBT,
        Verdict.STOP,
    )


@pytest.mark.parametrize("error", [RefusedError, FileAccessError])
def test_rejection_is_unverified_if_the_roster_cannot_be_loaded(coordinator, drive, error):
    def load_roster():
        raise error(say("Cannot read the roster"), say("It is damaged."), say("Restore it."))

    folders = RecentFolders(coordinator.journal)
    assert (folders.damaged, folders.errors()) == ([], {})
    assert folders.scan([], [], coordinator.clock()) is False
    assert folders.scan([drive], [], coordinator.clock())
    (drive / "renamed.json").unlink()
    assert folders.scan([drive], [], coordinator.clock())
    folders.record(load_roster)
    (late,) = late_rejections(coordinator.journal)
    assert (str(late_status([late])), str(late.message())) == (
        "Late rejection that cannot be verified",
        f"A rejection in the name of user3 arrived too late for operation {late.operation_id},"
        " and cannot be verified: wrong account",
    )


def test_rejection_of_a_request_after_the_execution_is_not_looked_at(
    coordinator, executed, tmp_path
):
    coordinator.clock.move(seconds=1)
    later = coordinator.create()
    (tmp_path / "a.rejected.json").write_bytes(rejection_of(later.request, "user3")[1])
    assert not RecentFolders(coordinator.journal).scan([tmp_path], [], coordinator.clock())


def test_unverified_rejection_is_stored_and_journalled_until_it_is_verified(coordinator):
    stored, store = coordinator.create(), coordinator.reviews.rejections
    file = parse_rejection(rejection_of(stored.request, "user3")[1])
    scope = rejection_scope(stored.sheet)
    store.add_returned(file, Roster())
    (entry,) = coordinator.journal.find(JournalEvent.REJECTION_UNVERIFIED)
    assert dict(entry.facts) == {
        "content": scope.content,
        "rejection": unverified_id(file),
        "username": "user3",
        "reason": "wrong account",
        "review_request": stored.request.digest.hex(),
        **scope.facts(),
    }
    (store.folder / "0.unverified.json").mkdir()
    (store.folder / "00.unverified.json").write_bytes(b"{")
    assert [it for it, _rejected in stored_unverified(store)] == [file]
    assert [*unverified_in(store, [scope])] == [file]
    assert not [*unverified_in(store, [RejectionScope("0" * 64)])]
    check_again(store, a_roster())
    assert not [*stored_unverified(store)]


def test_at_most_200_unverified_rejections_are_stored(coordinator):
    ceremony, store = (
        coordinator.issue(stored := coordinator.create()),
        coordinator.reviews.rejections,
    )
    for number in range(199):
        (store.folder / f"{number}.unverified.json").touch()
    token = SimpleNamespace(sheet=stored.sheet, digest=ceremony.token.digest)
    for name in ("user2", "user3"):
        store.add_returned(parse_rejection(rejection_of(token, name)[1]), Roster())
    (entry,) = coordinator.journal.find(JournalEvent.REJECTION_UNVERIFIED)
    assert (entry.text("username"), entry.text("token")) == ("user2", token.digest.hex())


def test_rejection_belongs_to_its_key_and_to_its_name_only_if_the_file_is_lost(coordinator):
    stored, store = coordinator.create(), coordinator.reviews.rejections
    file = parse_rejection(rejection_of(stored.request, "Carol", "user3")[1])
    signer, keyless = RosterUser("user3", key=key_of("user3").public), RosterUser("carol")
    namesake, other = (RosterUser(it, key=key_of("user2").public) for it in ("carol", "user2"))
    renamed = attributed_to_signer(file, [keyless, signer, replace(signer, username="user4")])
    assert (renamed.rejection.username, as_typed(renamed)) == ("user3", file)
    assert attributed_to_signer(renamed, [signer, replace(signer, username="carol")]) == file
    users = signer, namesake, keyless, other
    assert [is_made_by(file, [user]) for user in users] == [True, False, False, False]
    assert [is_in_roster(file, [user]) for user in users] == [True, True, False, False]
    assert [
        str(unverified_message(renamed, unverified_cause([it]))) for it in (other, keyless)
    ] == [
        f"A rejection in the name of Carol cannot be verified. {cause} Its reason: wrong"
        " account"
        for cause in (
            "Its signature matches no approver's key in the roster, which may be out of date.",
            "This computer has no roster with the approvers' keys.",
        )
    ]
    store.add_returned(file, a_roster())
    (recorded,) = store.record_for(stored.sheet).rejections
    answered = {"answered": (recorded.id,)}
    assert answered_facts(store, [recorded], [signer]) == answered
    assert answered_facts(store, [recorded], [RosterUser("user3")]) == {"answered": ()}
    assert answered_facts(store, [replace(recorded, approved=recorded.added)], [signer]) == {}
    (store.folder / f"{recorded.id}.rejected.json").unlink()
    assert answered_facts(store, [recorded], [RosterUser("user3")]) == answered
    assert answered_facts(store, [recorded], [other]) == {"answered": ()}


@pytest.mark.parametrize(
    ("name", "signs_token", "signs_sheet", "is_answered"),
    [
        ("user3", True, True, True),
        ("user3", False, True, True),
        ("user3", True, False, False),
        ("user2", True, True, False),
    ],
)
def test_rejection_is_answered_only_by_its_signers_sheet(
    coordinator, name, signs_token, signs_sheet, is_answered
):
    rejected_request(coordinator)
    store, ceremony = coordinator.reviews.rejections, coordinator.request()
    (recorded,) = store.index.record_of(ceremony.id).rejections
    signed = Approval(name.upper(), "crypto-user", key_of(name).sign(ceremony.token.digest))
    if signs_token:
        ceremony = ceremony.with_files([("token.json", ceremony.token.with_approval(signed))])
    sheet_count = SheetCount(frozenset([name] if signs_sheet else []))
    ceremony = replace(ceremony, tally=replace(ceremony.tally, sheet=sheet_count))
    answered = (recorded.id,) if is_answered else ()
    assert ceremony_answers(store, ceremony, a_roster()) == {"answered": answered}
