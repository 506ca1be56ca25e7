# SPDX-License-Identifier: Apache-2.0
import threading
from datetime import timedelta
from functools import partial

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from approver_gui.errors import WrongPassphraseError
from approver_gui.keys.attempts import LONGEST_WAIT, PassphraseAttempts, wait_after
from tests.keys.conftest import refused
from tests.keys.stand_ins import full


@pytest.fixture
def attempts(tmp_path, clock):
    return load_attempts(tmp_path, clock)


def load_attempts(folder, clock):
    """Return the attempt counter as a restarted program would load it."""
    return PassphraseAttempts(folder / "user1.attempts.json", folder / ".lock", clock)


def fail(attempts, clock, times):
    for _ in range(times):
        clock.now += attempts.wait_left()
        attempts.begin("user1")
        attempts.failed()


def test_wait_doubles_after_three_failures_and_resets_on_success(attempts, clock, tmp_path):
    waits = [wait_after(failures).total_seconds() for failures in range(14)]
    assert waits == [0, 0, 0, 2, 4, 8, 16, 32, 64, 128, 256, 512, 900, 900]
    assert wait_after(10**9) == LONGEST_WAIT
    assert attempts.wait_left() == timedelta()
    attempts.require_no_wait("user1")
    fail(attempts, clock, 5)
    clock.move(seconds=8)
    attempts.begin("user1")
    attempts.succeeded()
    assert attempts.wait_left() == timedelta()
    assert not (tmp_path / "user1.attempts.json").exists()


def test_attempt_during_wait_is_refused_with_seconds_left_and_not_counted(attempts, clock):
    fail(attempts, clock, 4)
    clock.move(seconds=0.5)
    for action in (attempts.begin, attempts.require_no_wait) * 3:
        with pytest.raises(WrongPassphraseError, match="Wait another 4 seconds"):
            action("user1")
    assert attempts.wait_left() == timedelta(seconds=3.5)
    clock.move(seconds=3.5)
    attempts.begin("user1")


def test_failed_attempt_count_survives_a_restart(attempts, clock, tmp_path):
    for _ in range(3):
        attempts.begin("user1")  # the program is killed here
    attempts = load_attempts(tmp_path, clock)
    assert attempts.wait_left() == timedelta(seconds=2)
    clock.move(seconds=2)
    attempts.begin("user1")
    clock.move(seconds=3)
    assert attempts.failed() == attempts.wait_left() == timedelta(seconds=4)


@pytest.mark.parametrize("refused_by", ["begin", "require_no_wait"])
def test_wait_is_restarted_rather_than_extended_if_the_clock_is_set_back(
    attempts, clock, refused_by
):
    fail(attempts, clock, 6)
    clock.move(days=-400)
    assert attempts.wait_left() == timedelta(seconds=16)
    with pytest.raises(WrongPassphraseError, match="Wait another 16 seconds"):
        getattr(attempts, refused_by)("user1")
    clock.move(seconds=16)
    attempts.require_no_wait("user1")
    attempts.begin("user1")


def test_concurrent_attempts_are_serialised(tmp_path, clock):
    """Six simultaneous correct passphrases all succeed, even after two failures."""
    ended: list[str] = []

    def attempt() -> None:
        attempts = load_attempts(tmp_path, clock)
        attempts.require_no_wait("user1")
        with attempts.exclusive():
            attempts.begin("user1")
            ended.append("begun")
            gate.wait()
            attempts.succeeded()
            ended.append("done")

    gate = threading.Event()
    fail(load_attempts(tmp_path, clock), clock, 2)
    programs = [threading.Thread(target=attempt) for _ in range(6)]
    for program in programs:
        program.start()
    gate.set()
    for program in programs:
        program.join()

    assert ended == ["begun", "done"] * 6


def test_attempt_is_refused_while_another_program_holds_lock(tmp_path, clock):
    lock = tmp_path / ".lock"
    impatient = PassphraseAttempts(tmp_path / "user1.attempts.json", lock, clock, patience_s=0)
    with load_attempts(tmp_path, clock).exclusive():
        refused("Another program is checking", lambda: impatient.require_no_wait("user1"))
    impatient.require_no_wait("user1")


TEMPLATE = b'{"format":"approver-gui/attempts/1","failures":%s,"last_at":%s}'
DAMAGED = [
    *(b"", b"\xff", b"{}", b"[1]", b'{"format":"approver-gui/attempts/1"}'),
    TEMPLATE % (b"true", b'"2026-03-14T12:00:00+00:00"'),
    TEMPLATE % (b"0", b'"2026-03-14T12:00:00+00:00"'),
    TEMPLATE % (b"3", b'"2026-03-14T12:00:00"'),
    TEMPLATE % (b"3", b'"9999-12-31T23:59:59+00:00"'),
    TEMPLATE % (b"3", b"7"),
    *(b"[" * 4000, b" " * 5000),
]


@pytest.mark.parametrize("damage", DAMAGED)
def test_damaged_attempts_file_causes_short_wait(attempts, clock, tmp_path, damage):
    (tmp_path / "user1.attempts.json").write_bytes(damage)
    assert attempts.wait_left() == timedelta(seconds=8)
    with pytest.raises(WrongPassphraseError, match="8 seconds"):
        attempts.require_no_wait("user1")
    clock.move(seconds=8)
    attempts.begin("user1")
    assert attempts.failed() == timedelta(seconds=16)


@settings(suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(noise=st.binary(max_size=200))
def test_arbitrary_attempts_file_gives_bounded_wait(attempts, tmp_path, noise):
    (tmp_path / "user1.attempts.json").write_bytes(noise)
    assert timedelta() <= attempts.wait_left() <= LONGEST_WAIT


def test_unwritable_attempts_file_is_reported_before_attempt(attempts, tmp_path, monkeypatch):
    begin = partial(attempts.begin, "user1")
    with monkeypatch.context() as broken:
        broken.setattr("os.fsync", full)
        refused("No space left", begin, attempts.failed)
    (tmp_path / "user1.attempts.json").unlink(missing_ok=True)
    (tmp_path / "user1.attempts.json").mkdir()
    refused("Cannot record failed attempts", begin, attempts.wait_left, attempts.succeeded)
