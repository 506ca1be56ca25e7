# SPDX-License-Identifier: Apache-2.0
"""Tests for writing journal entries: limits, look-up, secrets and crash safety."""

import errno
import os
import shutil
import subprocess
import sys
import threading
from datetime import timedelta, timezone
from itertools import count
from pathlib import Path

import pytest

from approver_gui.errors import (
    HsmOutcomeUnknownError,
    HsmRefusedError,
    JournalError,
    RefusedError,
)
from approver_gui.journal import (
    MAX_FACT_CHARACTERS,
    MAX_LINE_BYTES,
    Journal,
    Task,
    TaskOutcome,
    examine,
    log_task,
)
from approver_gui.journal.entry import line_of
from approver_gui.text import say
from tests.journal.builders import (
    DIGEST,
    NOW,
    ROOT,
    a_journal,
    a_long_journal,
    clock,
    event_names,
)
from tests.kill_points import killed_at_every_step
from tests.systems import has_mode


@pytest.fixture
def journal(tmp_path):
    """Return a journal whose file does not exist yet."""
    return Journal(tmp_path / "state" / "journal.jsonl", clock)


# --- Recording ---


def test_facts_round_trip_through_a_new_journal(journal):
    facts = {
        "text": 'a "quoted"\n\u202e line \x7f \\ \U0001f511 \ud800',
        "none": "",
        "many": ("x", "", "\u00e9"),
        "empty": (),
        "count": -(2**62),
        "yes": True,
    }
    entry = journal.record("file_opened", **facts)
    result = examine(journal.path)
    assert [stored.event for stored in result.entries] == ["journal_begun", "file_opened"]
    assert result.entries[1] == entry
    assert (entry.number, entry.at, dict(entry.facts)) == (2, NOW, facts)
    assert entry.previous == result.entries[0].seal
    assert (result.holds, result.last_seal, result.tears) == (True, entry.seal, ())


def test_journal_files_are_readable_only_by_owner(journal):
    journal.record("key_made")
    assert all(has_mode(path, 0o600) for path in journal.path.parent.iterdir())


def test_times_are_stored_in_utc_and_naive_times_rejected(tmp_path):
    east = timezone(timedelta(hours=5, minutes=30))
    entry = Journal(tmp_path / "j", lambda: NOW.astimezone(east)).record("key_made")
    assert entry.at.utcoffset() == timedelta(0)
    assert b'"at":"2026-03-14T12:00:00.000000Z"' in (tmp_path / "j").read_bytes()
    with pytest.raises(ValueError, match="2026"):
        Journal(tmp_path / "j", lambda: NOW.replace(tzinfo=None)).record("key_made")


def test_entry_is_synced_to_disk_before_record_returns(tmp_path, monkeypatch):
    journal, synced, real = a_journal(tmp_path), [], os.fsync

    def fsync(descriptor):
        real(descriptor)
        synced.append(os.fstat(descriptor).st_size)

    monkeypatch.setattr(os, "fsync", fsync)
    journal.record("key_made")
    assert synced == [journal.path.stat().st_size]


def test_empty_file_is_treated_as_new_journal(tmp_path):
    (tmp_path / "empty").touch()
    Journal(tmp_path / "empty", clock).record("key_made")
    assert event_names(tmp_path / "empty") == ["journal_begun", "key_made"]


# --- Allowed content ---


def test_invalid_event_or_fact_is_rejected_before_writing(journal):
    for event in ("journal_begun", "torn_line_found", "Key made", "a-b"):
        with pytest.raises(ValueError, match=event):
            journal.record(event)
    for name in (
        *("passphrase", "new_password", "secret", "signature", "signatures", "code"),
        *("recovery_code", "pin", "Name", "1st", "a-b", "x" * 65),
    ):
        with pytest.raises(ValueError, match=name):
            journal.record("key_made", **{name: "x"})
    with pytest.raises(ValueError, match=str(2**63)):
        journal.record("key_made", fact=2**63)
    for value in (b"x", bytearray(b"x"), 1.5, None, ["x"], (b"x",), (1,)):
        with pytest.raises(TypeError):
            journal.record("key_made", fact=value)
    assert not journal.path.exists()


def test_oversized_facts_are_truncated_to_fit_one_line(journal):
    entry = journal.record("token_refused", why="x" * 5000)
    assert entry.facts["why"] == "x" * MAX_FACT_CHARACTERS + "... (904 more characters)"
    journal.record("token_refused", **{f"fact{at}": "\U0001f4a3" * 5000 for at in range(20)})
    journal.record("token_refused", users=("\u202e" * 300,) * 1024, digest=DIGEST)
    assert max(map(len, journal.path.read_bytes().splitlines())) < MAX_LINE_BYTES
    assert examine(journal.path).holds
    assert journal.find(digest=DIGEST)


# --- Finding entries ---


def test_find_matches_entries_by_facts(journal):
    assert journal.find(digest=DIGEST) == ()
    first = journal.record("token_signed", digest=DIGEST, key="own", count=1)
    journal.record("token_signed", digest=DIGEST, key="other", count=True)
    journal.record("token_signed", digest="cd" * 32, key="own")
    third = journal.record("token_opened", digest=DIGEST, key="own", note='key":"other')
    several = journal.record("token_signed", digests=("a", "b", "c"))
    assert journal.find(digest=DIGEST, key="own") == (first, third)
    assert journal.find("token_signed", digest=DIGEST, key="own") == (first,)
    assert journal.find(count=1) == (first,)
    assert journal.find(key="OWN") == ()
    assert len(journal.find()) == 6
    assert journal.find(digests="b") == journal.find(digests=("c", "a")) == (several,)
    assert journal.find(digests="d") == journal.find(digests=("a", "d")) == ()
    journal.path.write_bytes(journal.path.read_bytes().replace(b'"count":1,', b'"count":2,'))
    assert journal.find(key="own", digest=DIGEST) == (third,)  # the first entry was modified


def test_find_works_on_large_journal(tmp_path):
    entries = a_long_journal(tmp_path / "j", lambda number: "x" * 10_000)
    journal = Journal(tmp_path / "j", clock)
    assert journal.find(name="x" * 10_000) == tuple(entries[1:])
    assert journal.find(n=107) == (entries[106],)


# --- Concurrent writers and external changes ---


def test_concurrent_processes_and_threads_keep_chain_intact(journal):
    script = (
        "import sys; from datetime import UTC, datetime; from pathlib import Path\n"
        "from approver_gui.journal import Journal\n"
        "journal = Journal(Path(sys.argv[1]), lambda: datetime.now(UTC))\n"
        "for number in range(30): journal.record('key_made', name=sys.argv[2], count=number)\n"
    )
    names = ("one", "two", "three", "four")
    children = [
        subprocess.Popen([sys.executable, "-c", script, str(journal.path), name], cwd=ROOT)
        for name in names[:2]
    ]

    def write(name: str) -> None:
        for number in range(30):
            journal.record("key_made", name=name, count=number)

    threads = [threading.Thread(target=write, args=(name,)) for name in names[2:]]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert [child.wait() for child in children] == [0, 0]
    result = examine(journal.path)
    assert (result.holds, len(result.entries)) == (True, 121)
    for name in names:
        counts = [e.facts["count"] for e in result.entries if e.facts.get("name") == name]
        assert counts == list(range(30))


def test_truncated_or_deleted_journal_is_detected_while_running(tmp_path):
    journal = a_journal(tmp_path)
    lines = journal.path.read_bytes().splitlines(keepends=True)
    for shorter in (b"".join(lines[:-1]), b""):
        journal.path.write_bytes(shorter)
        with pytest.raises(JournalError, match="shorter since it was last written"):
            journal.record("key_made")
    journal.path.unlink()
    with pytest.raises(JournalError, match="has disappeared"):
        journal.record("key_made")  # reported only once
    journal.record("key_made")
    assert event_names(journal.path) == ["journal_begun", "key_made"]


# --- Storage failures ---


@pytest.mark.parametrize(
    ("call", "number"), [("write", errno.ENOSPC), ("write", errno.EIO), ("fsync", errno.EIO)]
)
def test_write_failure_is_reported_and_loses_no_entries(tmp_path, monkeypatch, call, number):
    journal = a_journal(tmp_path)
    before, real, writes = examine(journal.path).entries, os.write, count()

    def fails(descriptor, *data):
        if not data or next(writes):
            raise OSError(number, os.strerror(number))
        return real(descriptor, data[0][:30])

    with monkeypatch.context() as patch:
        patch.setattr(os, call, fails)
        with pytest.raises(JournalError, match=f"cannot be written.*{os.strerror(number)}"):
            journal.record("key_made")
    entry = journal.record("key_made")
    result = examine(journal.path)
    assert result.holds
    assert (result.entries[:4], result.entries[-1]) == (before, entry)


@pytest.mark.linux_only("Windows pipes are not in the file system")
@pytest.mark.usefixtures("fifo_timeout")
def test_journal_path_that_is_not_regular_file_is_reported(tmp_path):
    (tmp_path / "folder").mkdir()
    os.mkfifo(tmp_path / "pipe")
    (tmp_path / "file").touch()
    for name in ("folder", "pipe", "file/journal"):
        journal = Journal(tmp_path / name, clock)
        with pytest.raises(JournalError, match="cannot be written"):
            journal.record("key_made")
        for read in (lambda journal=journal: examine(journal.path), journal.find):
            with pytest.raises(JournalError, match="cannot be read"):
                read()


@pytest.mark.linux_only("the lock is Linux' own")
def test_journal_locked_by_another_program_is_reported(tmp_path, monkeypatch):
    def flock(_descriptor, _operation):
        raise TimeoutError(errno.ETIMEDOUT, os.strerror(errno.ETIMEDOUT))

    monkeypatch.setattr("fcntl.flock", flock)
    with pytest.raises(JournalError, match="The journal is in use"):
        a_journal(tmp_path)


# --- Tasks are logged before they run ---

MESSAGES = (say("No"), say("It was not to be."), say("Ask again."))
WHY = {"why": "No: It was not to be."}


@pytest.mark.parametrize(
    ("error", "no", "ends"),
    [
        (None, TaskOutcome.REFUSED, []),  # the caller logs success
        (KeyError("a bug"), TaskOutcome.REFUSED, []),
        (
            HsmOutcomeUnknownError(*MESSAGES),
            TaskOutcome.REFUSED,
            [("hsm_creation_unknown", WHY)],
        ),
        (
            HsmRefusedError(*MESSAGES, code="code", sentence="said"),
            TaskOutcome.REFUSED,
            [("hsm_creation_refused", {**WHY, "refusal": "code", "sentence": "said"})],
        ),
        (RefusedError(*MESSAGES), TaskOutcome.FAILED, [("hsm_creation_failed", {"why": "No"})]),
    ],
)
def test_log_task_records_start_and_failure_and_reraises(error, no, ends):
    lines, caught = [], None
    try:
        with log_task(
            lambda *event, **facts: lines.append((*event, facts)), Task.HSM_CREATION, no, a=1
        ):
            assert lines == [("hsm_creation_begun", {"a": 1})]
            if error:
                raise error
    except (KeyError, HsmOutcomeUnknownError, HsmRefusedError, RefusedError) as raised:
        caught = raised
    assert caught is error
    assert lines[1:] == [(event, {"a": 1, **facts}) for event, facts in ends]


# --- Killed processes ---


def write_entries(folder: Path, acknowledge) -> None:
    journal = Journal(folder / "journal.jsonl", clock)
    for number in range(3):
        acknowledge(journal.record("key_made", name=f"key {number}").number)


def set_aside_and_record(folder: Path, acknowledge) -> None:
    journal = Journal(folder / "journal.jsonl", clock)
    acknowledge(journal.set_aside().name)
    acknowledge(journal.record("key_made").number)


@pytest.mark.long
@pytest.mark.parametrize("tail", [None, b"", b'{"act":"key\n{"act'])
@pytest.mark.linux_only("what is killed is forked")
def test_kill_at_any_step_loses_no_acknowledged_entry(tmp_path, tail):
    folder = tmp_path / "journal"
    path = folder / "journal.jsonl"
    begun = a_journal(tmp_path).path.read_bytes()

    def prepare() -> None:
        shutil.rmtree(folder, ignore_errors=True)
        if tail is not None:
            folder.mkdir()
            path.write_bytes(begun + tail)

    killed = 0
    for run in killed_at_every_step(write_entries, folder, prepare):
        result = examine(path)
        assert result.holds, run
        assert {*map(int, run.acknowledged)} <= {stored.number for stored in result.entries}, (
            run
        )
        entry = Journal(path, clock).record("key_made")
        after = examine(path)
        assert after.holds, run
        assert all(tear.healed for tear in after.tears), run
        assert after.entries[: len(result.entries)] == result.entries, run
        assert after.entries[-1] == entry, run
        assert tail is None or b"".join(map(line_of, after.entries[:4])) == begun, run
        killed += run.killed
    assert killed >= 9


@pytest.mark.long
@pytest.mark.linux_only("what is killed is forked")
def test_broken_journal_is_kept_if_the_process_is_killed_while_archiving_it(tmp_path):
    broken = b"broken\n"

    def prepare() -> None:
        for left in tmp_path.iterdir():
            left.unlink()
        (tmp_path / "journal.jsonl").write_bytes(broken)

    for run in killed_at_every_step(set_aside_and_record, tmp_path, prepare):
        contents = {path.name: path.read_bytes() for path in tmp_path.glob("journal*.jsonl")}
        assert broken in contents.values(), run
        current = contents.pop("journal.jsonl")
        if current != broken:
            begun = examine(tmp_path / "journal.jsonl").entries[0]
            assert contents[str(begun.facts["continues"])] == broken, run
        assert current != broken or not run.acknowledged, run
