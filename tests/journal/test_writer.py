# SPDX-License-Identifier: Apache-2.0
"""Entries are recorded, bounded, found again, told apart from secrets, and survive a kill."""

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
from tests.journal.builders import DIGEST, NOW, ROOT, a_journal, a_long_journal, acts, clock
from tests.kill_nine import killed_at_every_step
from tests.systems import has_mode


@pytest.fixture
def journal(tmp_path):
    """Return a journal that is not there yet."""
    return Journal(tmp_path / "state" / "journal.jsonl", clock)


# --- recording ---


def test_a_journal_begins_with_its_beginning_and_reads_back_as_it_was_recorded(journal):
    facts = {
        "text": 'a "quoted"\n\u202e line \x7f \\ \U0001f511 \ud800',
        "none": "",
        "many": ("x", "", "\u00e9"),
        "empty": (),
        "count": -(2**62),
        "yes": True,
    }
    entry = journal.record("file_opened", **facts)
    found = examine(journal.path)
    assert [one.act for one in found.entries] == ["journal_begun", "file_opened"]
    assert found.entries[1] == entry
    assert (entry.number, entry.at, dict(entry.facts)) == (2, NOW, facts)
    assert entry.previous == found.entries[0].seal
    assert (found.holds, found.last_seal, found.tears) == (True, entry.seal, ())


def test_it_is_for_this_account_alone(journal):
    journal.record("key_made")
    assert all(has_mode(path, 0o600) for path in journal.path.parent.iterdir())


def test_times_are_written_in_utc_and_need_a_zone(tmp_path):
    east = timezone(timedelta(hours=5, minutes=30))
    entry = Journal(tmp_path / "j", lambda: NOW.astimezone(east)).record("key_made")
    assert entry.at.utcoffset() == timedelta(0)
    assert b'"at":"2026-03-14T12:00:00.000000Z"' in (tmp_path / "j").read_bytes()
    with pytest.raises(ValueError, match="2026"):
        Journal(tmp_path / "j", lambda: NOW.replace(tzinfo=None)).record("key_made")


def test_every_entry_is_on_the_medium_before_it_is_acknowledged(tmp_path, monkeypatch):
    journal, synced, real = a_journal(tmp_path), [], os.fsync

    def fsync(descriptor):
        real(descriptor)
        synced.append(os.fstat(descriptor).st_size)

    monkeypatch.setattr(os, "fsync", fsync)
    journal.record("key_made")
    assert synced == [journal.path.stat().st_size]


def test_an_empty_file_is_begun(tmp_path):
    (tmp_path / "empty").touch()
    Journal(tmp_path / "empty", clock).record("key_made")
    assert acts(tmp_path / "empty") == ["journal_begun", "key_made"]


# --- what may stand in it ---


def test_what_may_not_stand_in_it_is_refused_before_anything_is_written(journal):
    for act in ("journal_begun", "torn_line_found", "Key made", "a-b"):
        with pytest.raises(ValueError, match=act):
            journal.record(act)
    for name in (
        *("passphrase", "new_password", "secret", "signature", "signatures", "code"),
        *("recovery_code", "pin", "Name", "1st", "a-b", "x" * 65),
    ):
        with pytest.raises(ValueError, match=name):
            journal.record("key_made", **{name: "x"})
    with pytest.raises(ValueError, match=str(2**63)):
        journal.record("key_made", fact=2**63)
    for one in (b"x", bytearray(b"x"), 1.5, None, ["x"], (b"x",), (1,)):
        with pytest.raises(TypeError):
            journal.record("key_made", fact=one)
    assert not journal.path.exists()


def test_whatever_an_attacker_makes_us_note_is_cut_says_so_and_fits_a_line(journal):
    entry = journal.record("token_refused", why="x" * 5000)
    assert entry.facts["why"] == "x" * MAX_FACT_CHARACTERS + "... (904 more characters)"
    journal.record("token_refused", **{f"fact{at}": "\U0001f4a3" * 5000 for at in range(20)})
    journal.record("token_refused", users=("\u202e" * 300,) * 1024, digest=DIGEST)
    assert max(map(len, journal.path.read_bytes().splitlines())) < MAX_LINE_BYTES
    assert examine(journal.path).holds
    assert journal.find(digest=DIGEST)


# --- finding ---


def test_entries_are_found_by_their_facts(journal):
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
    assert journal.find(key="own", digest=DIGEST) == (third,)  # the first one was changed


def test_entries_are_found_however_long_the_journal_is(tmp_path):
    entries = a_long_journal(tmp_path / "j", lambda number: "x" * 10_000)
    journal = Journal(tmp_path / "j", clock)
    assert journal.find(name="x" * 10_000) == tuple(entries[1:])
    assert journal.find(n=107) == (entries[106],)


# --- several writers, and changes while the program runs ---


def test_processes_and_threads_take_turns(journal):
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
    found = examine(journal.path)
    assert (found.holds, len(found.entries)) == (True, 121)
    for name in names:
        counts = [e.facts["count"] for e in found.entries if e.facts.get("name") == name]
        assert counts == list(range(30))


def test_a_journal_cut_or_removed_while_the_program_runs_is_noticed(tmp_path):
    journal = a_journal(tmp_path)
    lines = journal.path.read_bytes().splitlines(keepends=True)
    for shorter in (b"".join(lines[:-1]), b""):
        journal.path.write_bytes(shorter)
        with pytest.raises(JournalError, match="shorter than a moment ago"):
            journal.record("key_made")
    journal.path.unlink()
    with pytest.raises(JournalError, match="is gone"):
        journal.record("key_made")  # told once
    journal.record("key_made")
    assert acts(journal.path) == ["journal_begun", "key_made"]


# --- when the medium fails ---


@pytest.mark.parametrize(
    ("call", "number"), [("write", errno.ENOSPC), ("write", errno.EIO), ("fsync", errno.EIO)]
)
def test_a_failing_medium_is_told_and_loses_nothing(tmp_path, monkeypatch, call, number):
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
    found = examine(journal.path)
    assert found.holds
    assert (found.entries[:4], found.entries[-1]) == (before, entry)


@pytest.mark.linux_only("Windows' pipes lie in no folder")
def test_what_is_no_file_is_told(tmp_path):
    (tmp_path / "folder").mkdir()
    os.mkfifo(tmp_path / "pipe")
    (tmp_path / "file").touch()
    for name in ("folder", "pipe", "file/journal"):
        journal = Journal(tmp_path / name, clock)
        with pytest.raises(JournalError, match="cannot be written"):
            journal.record("key_made")
        for look in (lambda journal=journal: examine(journal.path), journal.find):
            with pytest.raises(JournalError, match="cannot be read"):
                look()


@pytest.mark.linux_only("the lock is Linux' own")
def test_a_journal_that_another_program_holds_is_told(tmp_path, monkeypatch):
    def flock(_descriptor, _operation):
        raise TimeoutError(errno.ETIMEDOUT, os.strerror(errno.ETIMEDOUT))

    monkeypatch.setattr("fcntl.flock", flock)
    with pytest.raises(JournalError, match="The journal is in use"):
        a_journal(tmp_path)


# --- a task is written down before it is done ---

WORDS = (say("No"), say("It was not to be."), say("Ask again."))
WHY = {"why": "No: It was not to be."}


@pytest.mark.parametrize(
    ("error", "no", "ends"),
    [
        (None, TaskOutcome.REFUSED, []),  # what was done is left to the caller
        (KeyError("a bug"), TaskOutcome.REFUSED, []),
        (HsmOutcomeUnknownError(*WORDS), TaskOutcome.REFUSED, [("hsm_creation_unknown", WHY)]),
        (
            HsmRefusedError(*WORDS, code="code", sentence="said"),
            TaskOutcome.REFUSED,
            [("hsm_creation_refused", {**WHY, "refusal": "code", "sentence": "said"})],
        ),
        (RefusedError(*WORDS), TaskOutcome.FAILED, [("hsm_creation_failed", {"why": "No"})]),
    ],
)
def test_a_task_is_written_down_before_it_is_done_and_its_error_goes_on(error, no, ends):
    lines, caught = [], None
    try:
        with log_task(
            lambda *act, **facts: lines.append((*act, facts)), Task.HSM_CREATION, no, a=1
        ):
            assert lines == [("hsm_creation_begun", {"a": 1})]
            if error:
                raise error
    except (KeyError, HsmOutcomeUnknownError, HsmRefusedError, RefusedError) as one:
        caught = one
    assert caught is error
    assert lines[1:] == [(act, {"a": 1, **facts}) for act, facts in ends]


# --- killed ---


def write_entries(folder: Path, acknowledge) -> None:
    journal = Journal(folder / "journal.jsonl", clock)
    for number in range(3):
        acknowledge(journal.record("key_made", name=f"key {number}").number)


def set_aside_and_go_on(folder: Path, acknowledge) -> None:
    journal = Journal(folder / "journal.jsonl", clock)
    acknowledge(journal.set_aside().name)
    acknowledge(journal.record("key_made").number)


@pytest.mark.parametrize("tail", [None, b"", b'{"act":"key\n{"act'])
@pytest.mark.linux_only("what is killed is forked")
def test_killed_at_any_step_a_journal_loses_nothing(tmp_path, tail):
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
        found = examine(path)
        assert found.holds, run
        assert {*map(int, run.acknowledged)} <= {one.number for one in found.entries}, run
        entry = Journal(path, clock).record("key_made")
        after = examine(path)
        assert after.holds, run
        assert all(tear.healed for tear in after.tears), run
        assert after.entries[: len(found.entries)] == found.entries, run
        assert after.entries[-1] == entry, run
        assert tail is None or b"".join(map(line_of, after.entries[:4])) == begun, run
        killed += run.killed
    assert killed >= 9


@pytest.mark.linux_only("what is killed is forked")
def test_killed_while_setting_aside_the_broken_journal_is_kept(tmp_path):
    broken = b"broken\n"

    def prepare() -> None:
        for left in tmp_path.iterdir():
            left.unlink()
        (tmp_path / "journal.jsonl").write_bytes(broken)

    for run in killed_at_every_step(set_aside_and_go_on, tmp_path, prepare):
        contents = {path.name: path.read_bytes() for path in tmp_path.glob("journal*.jsonl")}
        assert broken in contents.values(), run
        current = contents.pop("journal.jsonl")
        if current != broken:
            begun = examine(tmp_path / "journal.jsonl").entries[0]
            assert contents[str(begun.facts["continues"])] == broken, run
        assert current != broken or not run.acknowledged, run
