# SPDX-License-Identifier: Apache-2.0
"""Tests for matching the HSM audit log against the journal."""

import hashlib
import io
import random
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime, timedelta

import pytest

from approver_gui.errors import FileAccessError, HsmRefusedError
from approver_gui.features.evidence.audit_log import (
    SIGNATURES_ARE_NOT_LOGGED,
    AuditEvent,
    read_events,
)
from approver_gui.features.evidence.hsm_log import (
    KIND_LABELS,
    EventTexts,
    ReadingProgress,
    Timeline,
    TimelineRow,
    compare_embedded_log,
    compare_log_files,
    match_log_with_journal,
    save_report,
)
from approver_gui.features.evidence.hsm_log_matching import (
    FAMILIES,
    MAX_EVENTS,
    MAX_RAW_CHARACTERS,
    SECOND_US,
    EventColumns,
    EventTopic,
    MatchKind,
    estimate,
    moment,
    pairs,
    traces,
)
from approver_gui.flows.ceremony.operations.admin import (
    ChangePasswordOperation,
    CreateUserOperation,
    SetQuorum,
)
from approver_gui.flows.ceremony.operations.kinds import ChangeKeyAttribute, UnshareKeyFrom
from approver_gui.hsm.embedded import audit
from approver_gui.hsm.embedded.audit import LogEvent
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.state import Fault, FaultKind, Session
from approver_gui.hsm.refusals import refusal
from approver_gui.hsm.requests import Activate
from approver_gui.hsm.requests import CreateUser as CreateUserRequest
from approver_gui.hsm.types import Role, Service
from approver_gui.journal import Journal, examine
from approver_gui.journal.entry import NO_SEAL, Entry, Fact, with_hash
from approver_gui.keys.simulated_keys import ClusterKeys
from approver_gui.signing.key_file import Secret
from tests.cases import cases
from tests.features.setup.tool_harness import KEY_CONFIG, FoundingHarness, login, role_of
from tests.flows.ceremony.cluster_states import an_unchecked_deletion
from tests.flows.ceremony.executing import execute_ceremony
from tests.flows.cluster_harness import (
    CoordinatorHarness,
    fail_after,
    fail_before,
    password_of,
    unknown_outcome,
)
from tests.hsm.embedded.owned import owned_cluster
from tests.hsm.log_text import a_page, an_event
from tests.keys.stand_ins import FAST_ARGON2, Clock

START = Clock().now


def at(seconds: float) -> datetime:
    return START + timedelta(seconds=seconds)


TimedAction = tuple[float, str, dict[str, Fact]]
TimedEvent = tuple[float, LogEvent]
"""An event with its offset in seconds. A bare number means a login by user1."""


def about(opcode: str, username: str = "user1", response: str = audit.SUCCESS) -> LogEvent:
    return LogEvent(opcode, 0x2FF, response, username, audit.CRYPTO_USER)


LOGIN = about("CN_LOGIN")
WHO: dict[str, Fact] = {"username": "user1", "role": "crypto-user"}


def journal(*actions: float | TimedAction) -> list[Entry]:
    entries: list[Entry] = []
    timed = (item if isinstance(item, tuple) else (item, "logged_in", WHO) for item in actions)
    for number, (seconds, action, facts) in enumerate(((-1, "journal_begun", {}), *timed), 1):
        previous = entries[-1].seal if entries else NO_SEAL
        entries.append(with_hash(number, at(seconds), action, facts, previous))
    return entries


def log_text(*events: float | TimedEvent) -> str:
    timed = (item if isinstance(item, tuple) else (item, LOGIN) for item in events)
    return "".join(
        audit.as_text(
            audit.LogLine(1, sequence, audit.microseconds(at(seconds)), 0x100, event)
            for sequence, (seconds, event) in enumerate(timed)
        )
    )


def read_log(text: str, stream: str = "hsm-a") -> list[AuditEvent]:
    return list(read_events(io.BytesIO(text.encode()), stream))


def log(*events: float | TimedEvent, stream: str = "hsm-a") -> list[AuditEvent]:
    return read_log(log_text(*events), stream)


def match_logs(events: Sequence[AuditEvent], entries: Sequence[Entry]) -> Timeline:
    line = match_log_with_journal(events, entries)
    assert line is not None
    return line


def rows(line: Timeline) -> list[TimelineRow]:
    return [line.row(number) for number in range(len(line))]


def shown(line: Timeline) -> list[tuple[str, str, str]]:
    """Return the kind, opcode and action of each row in the timeline.

    Rows for actions that the HSM is not required to log are omitted.
    """
    return [
        (row.kind.name, row.opcode, row.entry.event if row.entry else "")
        for row in rows(line)
        if row.kind is not MatchKind.NOT_LOGGED
    ]


def test_matching_journal_entry_and_log_event_share_one_row():
    line = match_logs(log(0.5, (90, about("CN_LOGOUT"))), journal(1))
    assert shown(line) == [IN_BOTH, ("ONLY_THERE", "CN_LOGOUT", "")]
    row = line.row(1)
    assert (row.stream, row.hsm_at, row.is_ambiguous) == ("hsm-a", at(0.5), False)
    assert "User Name : user1" in row.raw
    kinds = (MatchKind.MATCHED, MatchKind.ONLY_THERE, MatchKind.NOT_LOGGED)
    assert line.counts == dict.fromkeys(kinds, 1)


FAILED = about("CN_LOGIN", response=audit.WRONG_PASSWORD)
REFUSED = (0, "login_refused", WHO)
IN_BOTH = ("MATCHED", "CN_LOGIN", "logged_in")
ONLY_THERE, ONLY_HERE = ("ONLY_THERE", "CN_LOGIN", ""), ("ONLY_HERE", "", "logged_in")


@cases(
    ("events", "event_names", "expected"),
    {
        "the log lacks one, and ends before another": (
            log(0, 90),
            journal(0, 45, 90, 5000),
            [IN_BOTH, ONLY_HERE, IN_BOTH, ("NOT_COVERED", "", "logged_in")],
        ),
        "before the journal began": (
            log((-900, about("CN_DELETE_USER")), 0),
            journal(0),
            [("NOT_COVERED", "CN_DELETE_USER", ""), IN_BOTH],
        ),
        "another user, and a failure": (
            log((0, about("CN_LOGIN", "user2")), (1, FAILED)),
            journal(0.5),
            [ONLY_THERE, ONLY_HERE, ONLY_THERE],
        ),
        "refused": (
            log((0, FAILED)),
            journal(REFUSED),
            [("MATCHED", "CN_LOGIN", "login_refused")],
        ),
        "refused, without a name": (
            log((0, FAILED), (900, FAILED)),
            journal((0, "login_refused", {"role": "crypto-user"})),
            [("MATCHED", "CN_LOGIN", "login_refused"), ONLY_THERE],
        ),
        "not refused": (log(0), journal(REFUSED), [ONLY_THERE]),
        "no log": ([], journal(0), [("NOT_COVERED", "", "logged_in")]),
        "no journal": (log(0), [], [("NOT_COVERED", "CN_LOGIN", "")]),
        "nothing": ([], [], []),
    },
)
def test_row_kind_shows_whether_an_action_is_in_the_journal_the_log_or_both(
    events, event_names, expected
):
    assert shown(match_logs(events, event_names)) == expected


def test_clock_offset_is_detected_and_rows_use_journal_time():
    times = (0, 70, 95, 400)
    for apart, expected in ((3600, "3600.0 s ahead of"), (-30, "30.0 s behind")):
        line = match_logs(log(*(seconds + apart for seconds in times)), journal(*times))
        assert [kind for kind, _, _ in shown(line)] == ["MATCHED"] * 4
        assert [row.at for row in rows(line)][1:] == [at(seconds) for seconds in times]
        assert rows(line)[1].hsm_at == at(apart)
        (offset,) = line.offsets
        assert (offset.offset, offset.agreeing) == (timedelta(seconds=apart), 4)
        assert str(offset.message()) == (
            f"Log hsm-a: its clock is {expected} the journal's, based on 4 of 4 actions."
        )
    line = match_logs(log((0, about("CN_INIT_DONE")), stream=""), journal(0))
    assert "(unnamed): its clock could not be compared with the journal's" in str(
        line.notes()[1]
    )


def test_each_hsm_has_its_own_clock_offset_and_rows():
    events = [*log(0, 70, 95), *log(8, 78, 103, stream="hsm-b")]
    line = match_logs(events, journal(0, 70, 95))
    assert [clock.offset.total_seconds() for clock in line.offsets] == [0, 8]
    matched = [row for row in rows(line) if row.kind is MatchKind.MATCHED]
    assert [(row.stream, row.entry and row.entry.number) for row in matched] == [
        (stream, number) for number in (2, 3, 4) for stream in ("hsm-a", "hsm-b")
    ]


def test_similar_actions_close_in_time_are_marked_ambiguous():
    line = match_logs(log(0, 2, 60), journal(1, 60))
    assert [(row.kind.name, row.is_ambiguous) for row in rows(line)][1:] == [
        ("MATCHED", True),
        ("ONLY_THERE", False),
        ("MATCHED", False),
    ]
    assert line.ambiguous == 1
    assert any("1 match is ambiguous" in str(note) for note in line.notes())


def test_event_without_username_is_matched_as_ambiguous():
    nobody = replace(LOGIN, username=None)
    (first, row) = rows(match_logs(log((0, nobody)), journal(0)))
    assert first.kind is MatchKind.NOT_LOGGED
    assert (row.kind, row.is_ambiguous) == (MatchKind.MATCHED, True)


def test_event_without_time_keeps_its_position_and_is_not_matched():
    events = log(0, 5, (90, about("CN_LOGOUT")))
    events[1] = replace(events[1], at=None)
    line = match_logs(events, journal(0, 90))
    log_rows = [(row.opcode, row.kind.name, row.at) for row in rows(line) if row.opcode]
    assert log_rows[1] == ("CN_LOGIN", "ONLY_THERE", None)
    assert line.without_time == 1
    assert any("1 event has no readable time" in str(note) for note in line.notes())


def test_maximum_timestamp_does_not_overflow():
    last = datetime.max.replace(tzinfo=START.tzinfo)
    events = [replace(log(0)[0], at=last)]
    assert rows(match_logs(events, journal(0)))[-1].hsm_at == last
    assert moment(2**62) is None


def test_timeline_reports_log_gaps_and_limitations():
    first, _, _, last = log(0, 1, 2, 3)
    line = match_logs([first, last], journal(0))
    assert [finding.finding_id for finding in line.summary.findings] == ["A2"]
    assert line.summary.streams[0].events == 2
    for timeline in (match_logs([], []), line):
        assert timeline.notes()[0] == SIGNATURES_ARE_NOT_LOGGED
        assert any("in the journal by up to 5.0 s" in str(note) for note in timeline.notes())
    assert set(KIND_LABELS) == set(MatchKind)


def test_filter_requires_every_word_in_either_the_log_event_or_the_journal_entry():
    changed = (61, "roster_changed", {"users": ("Ann", "Bea"), "file": "R"})
    line = match_logs(log(0, (60, about("CN_CREATE_USER", "user9"))), journal(0, changed))

    def search(text: str, *kinds: MatchKind) -> list[str]:
        picked = [line.row(number) for number in line.filter(text, kinds)]
        return [row.opcode or (row.entry.event if row.entry else "") for row in picked]

    assert len(search("")) == len(line) == 4
    assert search("cn_login") == ["CN_LOGIN"]
    assert search("LOGGED_IN user1") == ["CN_LOGIN"]  # one word in the journal, one in the log
    assert search("bea ann") == ["roster_changed"]
    assert search("user9 ann") == []
    assert search("2026-03-14T12:01:00Z") == ["CN_CREATE_USER"]
    assert search("hsm-a") == ["CN_LOGIN", "CN_CREATE_USER"]
    assert search("", MatchKind.ONLY_THERE) == ["CN_CREATE_USER"]
    kinds = (MatchKind.MATCHED, MatchKind.NOT_LOGGED)
    assert search("r", *kinds)[1:] == ["CN_LOGIN", "roster_changed"]
    assert search("x" * 9999) == []


def test_long_event_is_truncated_and_too_many_events_are_refused():
    (event,) = log(0)
    line = match_logs([replace(event, raw=("x" * 4096,) * 64)], ())
    assert line.row(0).raw == "x" * MAX_RAW_CHARACTERS + "..."
    with pytest.raises(FileAccessError, match="Export a shorter period"):
        EventColumns(raw=[""] * MAX_EVENTS).take(event)


def test_indexed_event_search_agrees_with_plain_substring_search():
    generator = random.Random(20)
    events, texts = [], EventTexts()
    for number in range(100):
        opcode = generator.choice(("CN_LOGIN", "CN_LOGOUT", "CN_GET_TOKEN"))
        raw = f"Time: 10:{number}\nSequence No : {number:#x}\nOpcode : {opcode}\n"
        raw = generator.choice(
            (f"{raw}User Name : User{generator.randrange(12)}", "one line, about user1")
        )
        events.append((raw, generator.choice(("", "hsm-a", "hsm-b\nSTRASSE"))))
        texts.add(*events[-1])
    whole = [f"{raw}\n{more}".casefold() for raw, more in events]
    parts = ("user1", "user", "cn_log", "token", "0x1", "hsm-b", "strasse", "10:3", "nobody")
    for _ in range(60):
        words = generator.sample(parts, generator.randint(1, 3))
        wanted = [all(word in text for word in words) for text in whole]
        assert [bool(has) for has in texts.having(words)] == wanted


class Archive:
    def __init__(self, folder) -> None:
        self.folder = folder
        self.clock = Clock()
        self.journal = Journal(folder / "journal.jsonl", self.clock)
        self.journal.record("session_asked")
        self.progress: list[ReadingProgress] = []

    def write(self, text: str, name: str):
        path = self.folder / name
        path.write_text(text)
        return path

    def open(self, *logs, is_cancelled=lambda: False):
        return compare_log_files(logs, self.journal.path, self.progress.append, is_cancelled)


@pytest.fixture
def archive(tmp_path):
    return Archive(tmp_path)


def test_several_logs_merge_into_one_timeline_with_their_names(archive):
    first = archive.write("".join(an_event(n) for n in range(3)), "hsm-1.log")
    two = archive.write(a_page([an_event(n) for n in range(2)]), "hsm-2.json")
    result = archive.open(first, two)
    assert [clock.stream for clock in result.timeline.offsets] == ["hsm-1.log", "hsm-2.json"]
    assert len(result.timeline) == 5 + 2  # two journal entries
    assert result.journal.holds


def test_progress_covers_all_files_and_reading_can_be_cancelled(archive):
    logs = [archive.write("".join(map(an_event, range(1100))), f"{at}.log") for at in (1, 2)]
    archive.open(*logs)
    total = sum(path.stat().st_size for path in logs)
    assert {reading.total for reading in archive.progress} == {total}
    done = [reading.done for reading in archive.progress]
    assert done == sorted(done)
    assert archive.progress[-1] == ReadingProgress(total, total, 2200)
    archive.progress.clear()
    assert archive.open(*logs, is_cancelled=lambda: len(archive.progress) > 2) is None
    assert archive.progress[-1].events < 2200


def test_invalid_or_missing_log_file_is_refused(archive):
    with pytest.raises(FileAccessError, match="not an HSM audit log"):
        archive.open(archive.write("nothing\n", "a.log"))
    with pytest.raises(FileAccessError, match="Cannot read"):
        archive.open(archive.folder / "missing.log")


def test_timeline_reads_its_entries_from_the_journal_file_on_demand(archive):
    log = archive.write(an_event(), "hsm-1.log")
    line = archive.open(log).timeline
    (number,) = line.filter("session_asked")
    assert line.row(number).entry == examine(archive.journal.path).entries[1]
    assert line.filter("zebra") == []
    path = archive.journal.path
    path.write_bytes(path.read_bytes().replace(b"session_asked", b"session_other"))
    assert not archive.open(log).journal.holds
    path.unlink()
    assert line.row(number).entry is None


def test_embedded_cluster_log_is_read_from_its_file(archive):
    path = archive.folder / "cluster"
    owned_cluster(path, clock=archive.clock)
    with Cluster.open(path, clock=archive.clock, safe=ClusterKeys(FAST_ARGON2)) as cluster:
        cluster.ask(Session("one"), Activate(Secret("word of admin")))
    result = compare_embedded_log(
        path, archive.journal.path, archive.progress.append, lambda: False
    )
    assert result is not None
    assert [it.stream for it in result.timeline.offsets] == ["EMBEDDED-0001", "EMBEDDED-0002"]
    assert result.timeline.counts[MatchKind.STARTUP] == 6
    assert result.timeline.counts[MatchKind.ONLY_THERE] == 2
    assert archive.progress[-1].total == 0
    assert archive.progress[-1].events == len(result.timeline) - 2


def test_report_is_saved_as_new_file_and_journalled_with_digest(archive):
    target = archive.folder / "report.html"
    save_report(b"<html>", target, "ab12", archive.journal)
    assert target.read_bytes() == b"<html>"
    last = examine(archive.journal.path).entries[-1]
    digest = hashlib.sha256(b"<html>").hexdigest()
    assert last.event == "report_saved"
    assert last.facts == {"ceremony": "ab12", "file": str(target), "sha256": digest}
    with pytest.raises(FileAccessError, match="Cannot write"):
        save_report(b"other", target, "ab12", archive.journal)
    assert target.read_bytes() == b"<html>"


class LoggedCoordinator(CoordinatorHarness):
    """A coordinator harness with a readable audit log. Each action takes ten seconds."""

    def __init__(self, folder) -> None:
        super().__init__(folder)
        self.cluster.log.clear()
        self.times = [START][:0]

    def perform(self, action: Callable[[], object]) -> object:
        """Advance the clock, run an action and timestamp the log events that it causes."""
        self.pass_time(10)
        try:
            return action()
        finally:
            new = len(self.cluster.log) - len(self.times)
            self.times += [self.clock()] * new

    def timeline(self) -> Timeline:
        events = [
            ((moment - START).total_seconds(), event)
            for moment, event in zip(self.times, self.cluster.log, strict=True)
        ]
        return match_logs(log(*events), self.entries())


@pytest.fixture
def logged_coordinator(tmp_path):
    return LoggedCoordinator(tmp_path)


def test_audit_log_of_a_signing_shows_the_token_and_approvals_but_no_signature(
    logged_coordinator,
):
    logged_coordinator.perform(logged_coordinator.log_in)
    ceremony = logged_coordinator.perform(logged_coordinator.request)
    logged_coordinator.perform(lambda: logged_coordinator.approve(ceremony, "user2", "user3"))
    logged_coordinator.perform(lambda: execute_ceremony(logged_coordinator.flow, ceremony.id))
    logged_coordinator.perform(logged_coordinator.flow.session.log_out)
    assert shown(logged_coordinator.timeline()) == [
        ("MATCHED", "CN_LOGIN", "logged_in"),
        ("MATCHED", "CN_GET_TOKEN", "token_issued"),
        ("MATCHED", "CN_APPROVE_TOKEN", "execution_done"),
        ("MATCHED", "CN_APPROVE_TOKEN", "execution_done"),
        ("MATCHED", "CN_LOGOUT", "logged_out"),
    ]


def test_quorum_events_with_other_names_are_not_reported_as_discrepancies(logged_coordinator):
    harness = logged_coordinator
    harness.cluster.set_fault(Fault(FaultKind.OTHER_AUDIT_EVENTS))
    harness.perform(harness.log_in)
    ceremony = harness.perform(harness.ready)
    harness.perform(lambda: execute_ceremony(harness.flow, ceremony.id))
    harness.perform(harness.flow.session.log_out)
    timeline = harness.timeline()
    kinds = [kind for kind, _opcode, _event in shown(timeline)]
    assert kinds == ["MATCHED", *["NOT_MATCHED"] * 3, "MATCHED"]
    assert "not matched: 3" in " ".join(map(str, timeline.notes()))


@pytest.mark.parametrize(
    "opcodes",
    [("CN_DESTROY_OBJECT",), ("CN_UNKNOWN", "CN_UNKNOWN"), ("CN_GET_TOKEN", "CN_UNKNOWN")],
)
def test_token_request_does_not_account_for_other_events(opcodes):
    events = log(1, *((20, about(opcode)) for opcode in opcodes))
    timeline = match_logs(events, journal(1, (20, "token_issued", {})))
    assert timeline.counts[MatchKind.ONLY_THERE] == 1


OPERATIONS: dict[str, Callable[[LoggedCoordinator], object]] = {
    "CN_CREATE_USER": lambda _: CreateUserOperation(
        "user9", Role.CRYPTO_USER, password_of("user9")
    ),
    "CN_CREATE_CO": lambda _: CreateUserOperation(
        "officer9", Role.ADMIN, password_of("officer9")
    ),
    "CN_DELETE_USER": lambda _: an_unchecked_deletion(),
    "CN_CHANGE_PSWD": lambda _: ChangePasswordOperation(
        "user2", Role.CRYPTO_USER, password_of("new")
    ),
    "CN_SET_M_VALUE": lambda _: SetQuorum(Service.QUORUM, 2),
    "CN_SHARE_OBJECT": lambda harness: UnshareKeyFrom(harness.key("free-key"), "user3"),
    "CN_MODIFY_OBJECT": lambda harness: ChangeKeyAttribute(
        harness.key("free-key"), "label", "x"
    ),
}


@pytest.mark.parametrize("opcode", OPERATIONS)
def test_operation_is_matched_in_audit_log(logged_coordinator, opcode):
    is_of_key = opcode in ("CN_SHARE_OBJECT", "CN_MODIFY_OBJECT")
    logged_coordinator.perform(
        lambda: logged_coordinator.log_in("user1" if is_of_key else "admin")
    )
    logged_coordinator.perform(
        lambda: logged_coordinator.flow.run(OPERATIONS[opcode](logged_coordinator))
    )
    assert shown(logged_coordinator.timeline())[1:] == [("MATCHED", opcode, "execution_done")]


def test_token_deletion_is_matched_in_audit_log(logged_coordinator):
    logged_coordinator.perform(lambda: logged_coordinator.log_in("admin"))
    logged_coordinator.perform(logged_coordinator.flow.delete_tokens)
    assert shown(logged_coordinator.timeline())[-1] == (
        "MATCHED",
        "CN_DELETE_TOKEN",
        "tokens_deleted",
    )


@pytest.mark.parametrize(
    ("fault", "row"),
    [
        (fail_after(unknown_outcome()), ("MATCHED", "CN_CREATE_USER", "execution_unknown")),
        (fail_before(unknown_outcome()), ("ONLY_HERE", "", "execution_unknown")),
        (fail_before(refusal("some sentence of the cluster")), None),  # need not be logged
    ],
)
def test_unsuccessful_execution_is_looked_up_in_audit_log(logged_coordinator, fault, row):
    logged_coordinator.perform(lambda: logged_coordinator.log_in("admin"))
    logged_coordinator.faults[CreateUserRequest] = fault
    operation = CreateUserOperation("user9", Role.CRYPTO_USER, password_of("user9"))
    with suppress(HsmRefusedError):
        logged_coordinator.perform(lambda: logged_coordinator.flow.run(operation))
    if row:  # the session ended
        logged_coordinator.perform(lambda: logged_coordinator.log_in("admin"))
    login = ("MATCHED", "CN_LOGIN", "logged_in")
    other_rows = [
        item
        for item in shown(logged_coordinator.timeline())
        if item != login and "LOGOUT" not in item[1]
    ]
    assert other_rows == ([row] if row else [])


def test_execution_with_an_unknown_outcome_matches_a_failure_event_in_the_audit_log():
    entries = journal(*_create("execution_unknown"))
    failed = about("CN_CREATE_USER", "user9", "RET_USER_EXISTS")
    assert shown(match_logs(log((3, failed)), entries)) == [
        ("MATCHED", "CN_CREATE_USER", "execution_unknown")
    ]


def test_user_creation_missing_from_log_is_flagged_despite_logged_approvals():
    entries = journal(*_create("execution_done"))
    approvals = [(3.0, about("CN_APPROVE_TOKEN", name)) for name in ("officer1", "officer2")]
    assert shown(match_logs(log(*approvals), entries)) == [
        ("MATCHED", "CN_APPROVE_TOKEN", "execution_done"),
        ("MATCHED", "CN_APPROVE_TOKEN", "execution_done"),
        ("ONLY_HERE", "", "execution_done"),
    ]


def _create(end: str) -> list[tuple[float, str, dict[str, Fact]]]:
    facts: dict[str, Fact] = {"operation": "create-user", "username": "user9"}
    fixed = (0.0, "operation_fixed", facts)
    ceremony_id = journal(fixed)[1].seal[:12]
    approvers = ("officer1", "officer2")
    begun: dict[str, Fact] = {"ceremony": ceremony_id, "approvers": approvers}
    return [fixed, (2.0, "execution_begun", begun), (4.0, end, {"ceremony": ceremony_id})]


def test_deletion_event_matches_entry_for_the_deleted_user():
    entries: list[tuple[float, str, dict[str, Fact]]] = []
    for seconds, username in ((0.0, "head"), (2.0, "lena")):
        facts: dict[str, Fact] = {"operation": "delete-user", "username": username}
        entries.append((seconds, "operation_fixed", facts))
        ceremony_id = journal(*entries)[-1].seal[:12]
        entries.append((seconds + 1, "execution_done", {"ceremony": ceremony_id}))
    deletion = log_text((1.5, about("CN_DELETE_USER", "head")))
    acted = f"{deletion.rstrip()}\nTarget User Name : lena\n"
    for text, number in ((deletion, 3), (acted, 5)):
        line = match_logs(read_log(text), journal(*entries))
        (matched,) = (row for row in rows(line) if row.kind is MatchKind.MATCHED)
        assert matched.entry is not None
        assert (matched.entry.number, matched.is_ambiguous) == (number, False)


def test_malformed_journal_facts_are_tolerated():
    odd: list[tuple[float, str, dict[str, Fact]]] = [
        (0, "operation_fixed", {"operation": "share-key", "key": "no number"}),
        (1, "logged_in", {"username": 7}),
        (2, "execution_begun", {"ceremony": "x", "approvers": "user1"}),
        (3, "execution_done", {"ceremony": "x"}),
        (4, "token_issued", {}),
        (5, "session_lost", {}),
    ]
    entries = journal(*odd)
    ceremony_id = entries[1].seal[:12]
    entries = journal(*odd, (6, "execution_done", {"ceremony": ceremony_id}))
    summaries = {(trace.family, trace.username, trace.key_handle) for trace in traces(entries)}
    assert summaries == {
        (EventTopic.LOGIN, "", 0),
        (EventTopic.TOKEN, "", 0),
        (EventTopic.SESSION_END, "", 0),
        (EventTopic.KEY_SHARED, "", 0),
    }
    assert EventTopic.OTHER not in FAMILIES.values()


class LoggedSetup(FoundingHarness):
    def __init__(self, folder) -> None:
        super().__init__(folder)
        self.events = []

    def perform(self, action: Callable[[], object]) -> list[tuple[str, str, str]]:
        """Advance the clock, run an action and return its new timeline rows."""
        self.pass_time(60)
        action()
        new = self.cluster.log[len(self.events) :]
        self.events += [((self.clock() - START).total_seconds(), event) for event in new]
        all_rows = shown(match_logs(log(*self.events), examine(self.journal.path).entries))
        return all_rows[-len(new) :] if new else []


@pytest.fixture
def setup_harness(tmp_path):
    harness = LoggedSetup(tmp_path)
    harness.cluster.log.clear()  # the HSMs' start-up events
    return harness


def login_around(*inside: tuple[str, str]) -> list[tuple[str, str, str]]:
    """Return the expected rows for a set-up session, between login and logout."""
    steps = (("CN_LOGIN", "logged_in"), *inside, ("CN_LOGOUT", "logged_out"))
    return [("MATCHED", opcode, action) for opcode, action in steps]


def test_setup_steps_are_matched_in_audit_log(setup_harness):
    founding, admin = setup_harness.founding, login("admin")
    activated = setup_harness.perform(lambda: founding.activate(password_of("admin")))
    assert activated == [("MATCHED", "CN_CHANGE_PSWD", "activation_done")]

    def create(name):
        return lambda: founding.create_user(admin, name, role_of(name), password_of(name))

    created = ("CN_CREATE_USER", "user_creation_done")
    assert setup_harness.perform(create("user1")) == login_around(created)
    assert setup_harness.perform(create("user2")) == login_around(created)
    registered = setup_harness.perform(lambda: setup_harness.registered("user1"))
    assert registered == login_around(("CN_GET_TOKEN", "registration_asked"))
    config = replace(KEY_CONFIG, share_with=("user2",))
    generated = setup_harness.perform(lambda: founding.make_key(login("user1"), config))
    assert generated == login_around(("CN_GENERATE_KEY_PAIR", "key_making_done"))
    assert setup_harness.perform(lambda: founding.find_key(login("user1"), "release-key")) == (
        login_around()
    )


def test_setup_quorum_change_is_matched_in_audit_log(setup_harness):
    setup_harness.perform(
        lambda: setup_harness.activated("officer1").registered("admin", "officer1")
    )
    new_rows = setup_harness.perform(
        lambda: setup_harness.founding.set_quorum_values(login("admin"), 2)
    )
    assert new_rows == login_around(("CN_SET_M_VALUE", "quorum_setting_done"))


def test_hsm_startup_events_are_flagged_unless_they_are_at_the_start_of_the_log():
    early = match_logs(log((0, about("CN_INIT_TOKEN")), 1), journal(1))
    assert early.counts[MatchKind.STARTUP] == 1
    assert early.unexplained() is None
    many = range(0, 200, 10)
    late = match_logs(log(*many, (300, about("CN_INIT_TOKEN"))), journal(*many))
    assert "only in the HSM's audit log: 1." in str(late.unexplained())


S = SECOND_US
TOLERANCE = 5 * S


def spans(*seconds: float):
    return [(int(at * S), int(at * S), place) for place, at in enumerate(seconds)]


def moments(*seconds: float):
    return [(int(at * S), place) for place, at in enumerate(seconds)]


EVEN = [at * 60 for at in range(30)]
ACTION_TIMES = (0, 61, 95, 300, 1000)


@cases(
    ("actions", "logged", "seconds", "agreeing", "compared"),
    {
        "ahead": (ACTION_TIMES, [at + 3600 for at in ACTION_TIMES], 3600, 5, 5),
        "one disagrees": ((0, 100, 200, 300), (30, 130, 230, 9000), 30, 3, 4),
        "even: the smallest offset": (EVEN, EVEN, 0, 30, 30),
        "one act alone": ((100,), (500,), 0, 1, 1),
        "nothing": ((), (1, 2), 0, 0, 0),
        "more than a day apart": ((0, 9), (200_000, 200_009), 0, 0, 0),
    },
)
def test_estimated_clock_offset_is_the_one_that_fits_the_most_actions(
    actions, logged, seconds, agreeing, compared
):
    result = estimate({"a": spans(*actions)}, {"a": moments(*logged)}, TOLERANCE)
    assert (result.us, result.agreeing, result.compared) == (seconds * S, agreeing, compared)
    assert result.is_known == (agreeing > 1)


def test_slow_clock_is_detected_among_many_unrelated_events():
    others = [at * 61.7 for at in range(200)]
    logged = sorted([*(at - 90.5 for at in ACTION_TIMES), *others])
    result = estimate({"a": spans(*ACTION_TIMES)}, {"a": moments(*logged), "b": []}, TOLERANCE)
    assert abs(result.us + 90.5 * S) <= TOLERANCE
    assert result.agreeing == 5


LONG = [(0, 60 * S, 0)]


@cases(
    ("actions", "logged", "offset", "expected"),
    {
        "close": (spans(0, 100), (1, 104), 0, [(0, 0, False), (1, 1, False)]),
        "not close": (spans(0, 100), (6, 94), 0, []),
        "offset": (spans(0), (3600,), 3600, [(0, 0, False)]),
        "at any moment of a long command": (LONG, (40,), 0, [(0, 0, False)]),
        "after it": (LONG, (66,), 0, []),
        "two acts, one event": (spans(0, 2), (1,), 0, [(0, 0, True)]),
        "one act, two events": (spans(1), (0, 2), 0, [(0, 0, True)]),
        "in order": (spans(0, 2), (1, 3), 0, [(0, 0, True), (1, 1, True)]),
        "what ends first is served first": (
            [(0, 100 * S, 0), (10 * S, 10 * S, 1)],
            (11, 90),
            0,
            [(1, 0, True), (0, 1, True)],
        ),
    },
)
def test_actions_and_events_are_paired_within_tolerance(actions, logged, offset, expected):
    paired = pairs(actions, moments(*logged), offset * S, TOLERANCE)
    assert [(pair.span, pair.moment, pair.is_ambiguous) for pair in paired] == expected
