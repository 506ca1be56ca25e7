# SPDX-License-Identifier: Apache-2.0
"""Tests for importing files into ceremonies in chunks, and for the events logged."""

from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.errors import JournalError, RefusedError
from approver_gui.flows.ceremony.model import (
    Collecting,
    DirectOperation,
    Executed,
    ReadyToExecute,
    Receipt,
)
from approver_gui.flows.ceremony.page.event_log import (
    MAX_EVENTS,
    CeremonyEventLog,
    NewEvents,
    first_events,
    new_events,
)
from approver_gui.flows.ceremony.page.importing import FileToImport, import_files
from approver_gui.keys.team.roster import dump
from approver_gui.signing.checks import Verdict
from approver_gui.signing.token_file import MAX_FILE_BYTES
from approver_gui.text import say
from approver_gui.ui.coordinator.ceremony.adding_files import (
    FIRST_PORTION,
    FileImporter,
)
from tests.builders import NOW, a_file, a_registration_token
from tests.flows.cluster_harness import CoordinatorHarness, a_roster, a_user_ref
from tests.flows.people.rosters import EMPTY_POLICY, with_policy_step
from tests.hsm.approvers import approved
from tests.tokens.policies import terms


@pytest.fixture
def coordinator(tmp_path) -> CoordinatorHarness:
    """Provide a flow without a worker or window."""
    coordinator = CoordinatorHarness(tmp_path)
    coordinator.log_in()
    return coordinator


def told(log: NewEvents | CeremonyEventLog) -> list[str]:
    return [str(event.message) for event in log.entries]


def add(coordinator, ceremony_id, *files, is_found=False):
    """Add files as a single chunk."""
    items = [FileToImport(ceremony_id, file, is_found=is_found) for file in files]
    return import_files(
        coordinator.flow, items, NOW, None, replies=[], updates=[], folder_contents=[]
    )


def test_readable_files_are_added_and_unreadable_ones_reported(coordinator, tmp_path):
    ceremony = coordinator.request()
    path, large = tmp_path / "a.json", tmp_path / "large.json"
    path.write_bytes(approved(ceremony.original, "user2"))
    large.write_bytes(bytes(MAX_FILE_BYTES + 1))
    news, more = add(
        coordinator, ceremony.id, path, tmp_path / "gone.json", large, ("b.json", b"{}")
    )
    assert more == []
    first, second, *rest = told(news[ceremony.id])
    assert first.startswith("gone.json: ")
    assert "the limit for this kind of file" in second
    assert "a.json: The approval from user2" in "\n".join(rest)
    assert "b.json: This is not a token file." in "\n".join(rest)
    coordinator.flow.forget(ceremony.id)
    with pytest.raises(RefusedError):
        add(coordinator, ceremony.id, ("a.json", b"{}"))


def test_folders_are_scanned_one_level_deep(coordinator, tmp_path):
    ceremony, folder = coordinator.request(), tmp_path / "stick"
    (folder / "inner").mkdir(parents=True)
    for name in ("b.json", "a.json", ".hidden", "inner/c.json"):
        (folder / name).write_bytes(b"{}")
    (folder / "film.mkv").write_bytes(bytes(MAX_FILE_BYTES + 1))
    news, more = add(coordinator, ceremony.id, folder)
    assert news == {}
    assert [(item.file.name, item.is_found) for item in more] == [
        ("a.json", True),
        ("b.json", True),
    ]


def test_file_is_added_to_its_own_ceremony_or_else_to_the_current_one(
    coordinator,
):
    first, second = coordinator.request(), coordinator.request()
    files = [
        ("cut off", approved(first.original, "user2")[:-40]),
        ("of first", approved(first.original, "user2")),
        ("of second", approved(second.original, "user3")),
        ("of nobody", a_file(a_registration_token())),
        ("no token", b"{}"),
    ]
    news, _ = add(coordinator, second.id, *files)
    names = {
        ceremony_id: {message.partition(":")[0] for message in told(events)}
        for ceremony_id, events in news.items()
    }
    here = {"of second", "cut off", "of nobody", "no token"}
    assert names == {first.id: {"of first"}, second.id: here}


def test_watched_files_are_checked_only_if_they_relate_to_an_active_token(coordinator):
    first, second, old = coordinator.request(), coordinator.request(), coordinator.request()
    coordinator.flow.forget(old.id)
    files = [
        ("of first", approved(first.original, "user2")),
        ("of old.json", approved(old.original, "user3")),
        ("settings.json", b"{}"),
        ("cut off.json", first.original[:100]),
    ]
    news, _ = add(coordinator, second.id, *files, is_found=True)
    assert [message.partition(":")[0] for message in told(news[first.id])] == ["of first"]
    assert news[second.id].strangers == ("of old.json", "settings.json")
    (cut_off,) = told(news[second.id])
    assert cut_off.startswith("cut off.json: This is not a token file.")
    assert coordinator.state.ceremony(second.id).tally.verdict is Verdict.DOUBT


def test_roster_with_a_policy_change_is_a_warning_only_if_added_by_hand(coordinator):
    ceremony = coordinator.request()
    file = ("roster.json", dump(with_policy_step(a_roster(), EMPTY_POLICY, terms())))
    news, _ = add(coordinator, ceremony.id, file, is_found=True)
    assert (told(news[ceremony.id]), news[ceremony.id].strangers) == ([], ("roster.json",))
    assert not coordinator.state.ceremony(ceremony.id).tally.findings
    news, _ = add(coordinator, ceremony.id, file)
    assert "roster.json: This is not a token file." in told(news[ceremony.id])[0]


class ImportRecorder:
    """Wraps a file importer and records the signals that it emits."""

    def __init__(self, coordinator_ui) -> None:
        self.stage = coordinator_ui
        coordinator_ui.log_in()
        self.ceremony = coordinator_ui.request()
        self.adder = FileImporter(coordinator_ui.context, coordinator_ui.context)
        self.progress, self.errors, self.news = [], [], []
        self.adder.progressed.connect(self.progress.append)
        self.adder.failed.connect(self.errors.append)
        self.adder.imported.connect(lambda news: self.news.extend(news.values()))

    def add(self, count: int) -> None:
        self.adder.add(self.ceremony.id, [(f"{n:04}.json", b"{}") for n in range(count)])

    def settle(self) -> int:
        """Wait for the import to finish and return the ceremony's file count."""
        self.stage.bot.waitUntil(lambda: not self.adder.is_adding)
        self.stage.settle()
        return len(self.stage.state.ceremony(self.ceremony.id).files)


@pytest.fixture
def importer(coordinator_ui) -> ImportRecorder:
    return ImportRecorder(coordinator_ui)


def test_import_reports_progress_and_accepts_more_files_while_running(importer):
    importer.add(100)
    importer.adder.add(importer.ceremony.id, [("late.json", b"{}")])
    assert importer.settle() == 101
    done = [progress.done for progress in importer.progress if progress]
    assert done == [0, FIRST_PORTION, 3 * FIRST_PORTION]
    assert importer.progress[-1] is None
    assert len(importer.news) == 3


def test_added_files_are_kept_if_import_is_cancelled_or_fails(importer):
    importer.add(1000)
    importer.adder.cancel()
    assert importer.settle() == FIRST_PORTION
    assert importer.errors == []
    importer.stage.journal.fails_at = ("files_added",)
    importer.adder.add(importer.ceremony.id, [(f"more {n}", b"{}") for n in range(1000)])
    assert importer.settle() == FIRST_PORTION
    (error,) = importer.errors
    assert isinstance(error, JournalError)
    importer.stage.journal.fails_at = ()
    importer.adder.add(importer.ceremony.id, [("the last", b"{}")])
    assert importer.settle() == FIRST_PORTION + 1


def test_event_log_starts_with_the_token_request_or_the_direct_operation(coordinator):
    ceremony = coordinator.request()
    (first,) = first_events(ceremony).entries
    assert first.at == ceremony.requested_at
    assert str(first.message).startswith("Token issued: ")
    stage = Executed(Receipt(NOW, say("It was done.")))
    run = DirectOperation("an id", coordinator.a_signing(), a_user_ref(), NOW, stage)
    begun = "Started immediately: no approvals are needed."
    assert told(first_events(run)) == [begun, "It was done."]


def test_added_files_create_events_and_record_approval_times(coordinator):
    before = coordinator.request()
    after = coordinator.flow.add(before.id, [("a.json", approved(before.original, "user2"))])
    tally = after.ceremonies[-1].tally
    news = new_events(before.tally, tally, ["a.json"], NOW)
    (message,) = told(news)
    assert message.startswith("a.json: The approval from user2 ve")
    assert news.approved == ("user2",)
    event_log = first_events(before).plus(news)
    assert event_log.approved_at == {"user2": NOW}
    later = replace(news, at=NOW.replace(hour=23))
    assert event_log.plus(later).approved_at == {"user2": NOW}  # the first time is kept
    after = coordinator.approve(before, "user3")
    news = new_events(tally, after.tally, ["user3.signed.json"], NOW)
    assert told(news)[-1] == "Enough verified approvals have been received."


def test_event_log_stays_short_by_grouping_and_limiting_events():
    log = CeremonyEventLog().plus(NewEvents(NOW, (), strangers=("a", "b")))
    log = log.add(NOW, Verdict.GOOD, say("An approval."))
    log = log.plus(NewEvents(NOW, (), strangers=("c", "d")))
    assert told(log) == ["Not for this token: a, b, c and 1 more", "An approval."]
    assert log.of_stage(Collecting(), ReadyToExecute(), NOW) is log
    stage = Executed(Receipt(NOW, say("It was done.")))
    many = replace(log, entries=log.entries * MAX_EVENTS)
    after = many.of_stage(ReadyToExecute(), stage, NOW)
    assert len(after.entries) == MAX_EVENTS
    assert told(after)[-1] == "It was done."
    assert after.of_stage(stage, stage, NOW) is after


def test_approval_gets_the_time_of_its_arrival_and_not_the_time_of_the_token(coordinator):
    ceremony = coordinator.approve(coordinator.request(), "user2")
    arrival = ceremony.requested_at + timedelta(minutes=3)
    log = first_events(ceremony).with_votes(ceremony, arrival)
    assert log.approved_at == {"user2": arrival}
    assert log.with_votes(ceremony, arrival + timedelta(minutes=1)) is log


def test_recount_drops_approvals_that_no_longer_count(coordinator):
    ceremony = coordinator.approve(coordinator.request(), "user2")
    event_log = CeremonyEventLog(approved_at={"user2": NOW})
    assert event_log.of_recount(ceremony.tally, ceremony.tally, NOW) is event_log
    fewer = replace(ceremony.tally, voters=ceremony.tally.voters[:1], votes=())
    after = event_log.of_recount(ceremony.tally, fewer, NOW)
    assert after.approved_at == {}
    assert "counted again" in told(after)[-1]
