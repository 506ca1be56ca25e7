# SPDX-License-Identifier: Apache-2.0
"""Tests that a worker runs jobs in order and delivers every result.

The jobs run outside the UI thread.
"""

import threading
from collections.abc import Iterator

import pytest
import shiboken6
from PySide6.QtCore import QObject

from approver_gui.errors import RefusedError
from approver_gui.signing.messages import Secret
from approver_gui.text import say
from approver_gui.ui.controls.worker import (
    BackgroundSearch,
    Preloader,
    Worker,
    ignore,
    pending_jobs,
)


@pytest.fixture
def worker(qapp) -> Iterator[Worker]:
    worker = Worker()
    yield worker
    worker.finish()


def test_jobs_run_in_order_on_one_thread_and_report_on_main_thread(worker, qtbot):
    started: list[int] = []
    answers: list[int] = []
    threads: set[int] = set()

    def answer(number: int) -> None:
        assert threading.current_thread() is threading.main_thread()
        answers.append(number)

    for number in range(50):

        def job(n: int = number) -> int:
            threads.add(threading.get_ident())
            started.append(n)
            return n

        worker.run(job, answer, pytest.fail)
        if number == 25:  # the thread is kept while idle
            qtbot.waitUntil(lambda: not worker.is_busy)
    qtbot.waitUntil(lambda: not worker.is_busy)
    assert started == answers == list(range(50))
    assert len(threads - {threading.get_ident()}) == len(threads) == 1


@pytest.mark.parametrize("holder", range(3), ids=["job", "done", "failed"])
def test_callables_are_released_in_the_main_thread_after_delivery(worker, qtbot, holder):
    events, may_end = [], threading.Event()

    class Watched:
        def __del__(self):
            events.append(threading.current_thread())

    calls = [may_end.wait, lambda _result: events.append("delivered"), pytest.fail]
    calls[holder] = lambda *result, call=calls[holder], _held=Watched(): call(*result)  # noqa: B008
    worker.run(*calls)
    calls.clear()
    may_end.set()
    qtbot.waitUntil(lambda: len(events) == 2)
    assert events == ["delivered", threading.main_thread()]


@pytest.mark.parametrize("error", [None, RefusedError(say("No"), say("So."), say("Go."))])
def test_secrets_are_wiped_after_job_succeeds_or_fails(worker, qtbot, error):
    secrets = Secret("word"), Secret("another")
    seen: list[bytes] = []

    def job() -> None:
        seen.extend(secret.reveal() for secret in secrets)
        if error:
            raise error

    worker.run(job, lambda _none: None, lambda _error: None, secrets)
    qtbot.waitUntil(lambda: not worker.is_busy)
    assert seen == [b"word", b"another"]
    assert [secret.reveal().strip(b"\0") for secret in secrets] == [b"", b""]


def test_worker_reports_errors_and_crashes_separately_and_keeps_running(worker, qtbot):
    refusal = RefusedError(say("No"), say("It is so."), say("Leave it."))
    outcomes: dict[str, object] = {}
    worker.crashed.connect(lambda bug: outcomes.update(crashed=bug))

    def fail() -> None:
        raise refusal

    worker.run(fail, pytest.fail, lambda error: outcomes.update(failed=error))
    worker.run(lambda: 1 // 0, pytest.fail, pytest.fail)
    worker.run(lambda: 7, lambda seven: outcomes.update(done=seven), pytest.fail)
    qtbot.waitUntil(lambda: not worker.is_busy)
    assert isinstance(outcomes.pop("crashed"), ZeroDivisionError)
    assert outcomes == {"failed": refusal, "done": 7}


def test_busy_changed_is_emitted_at_start_and_end(worker, qtbot):
    changes: list[bool] = []
    worker.busy_changed.connect(changes.append)
    gate = threading.Event()
    worker.run(gate.wait, lambda _value: None, pytest.fail)
    worker.run(lambda: None, lambda _value: None, pytest.fail)
    assert worker.is_busy
    assert changes == [True]
    gate.set()
    qtbot.waitUntil(lambda: not worker.is_busy)
    assert changes == [True, False]


def test_finish_waits_for_all_jobs_and_discards_results(worker, qtbot):
    done: list[str] = []
    gate = threading.Event()

    def first() -> None:
        gate.wait()
        done.append("first")

    worker.run(first, pytest.fail, pytest.fail)
    worker.run(lambda: done.append("second"), pytest.fail, pytest.fail)
    gate.set()
    worker.finish()
    assert done == ["first", "second"]
    qtbot.waitUntil(lambda: not worker.is_busy)
    worker.run(lambda: pytest.fail("it ran"), pytest.fail, pytest.fail)
    assert not worker.is_busy


def test_paused_background_search_does_not_block_worker_shutdown(worker, qtbot):
    may_continue = threading.Event()
    results: list[int] = []
    asked = threading.Event()

    def is_allowed() -> bool:
        asked.set()
        return may_continue.is_set()

    search = BackgroundSearch(iter(range(3)), results.extend, may_continue=is_allowed)
    worker.search(search, pytest.fail)
    qtbot.waitUntil(asked.is_set)
    assert worker.is_busy
    assert results == []
    may_continue.set()
    qtbot.waitUntil(lambda: not worker.is_busy)
    assert results == [0, 1, 2]
    may_continue.clear()
    asked.clear()
    worker.search(
        BackgroundSearch(iter([9]), results.extend, may_continue=is_allowed), pytest.fail
    )
    qtbot.waitUntil(asked.is_set)
    worker.finish()
    assert results == [0, 1, 2]


@pytest.mark.parametrize("has_bug", [False, True])
def test_preloader_loads_in_the_background_then_runs_steps_on_main_thread_if_allowed(
    qtbot, has_bug
):
    events: list[tuple[str, bool]] = []
    permissions = iter((False, True, False, True, True))

    def note(event: str) -> None:
        events.append((event, threading.current_thread() is threading.main_thread()))

    def load() -> None:
        note("load")
        if has_bug:
            raise ImportError

    parent = QObject()
    preloader = Preloader(parent, load, map(note, ("one", "two")), lambda: next(permissions))
    qtbot.waitUntil(lambda: preloader.is_finished)
    assert events == [("load", False), ("one", True), ("two", True)]
    assert not list(permissions)


def test_deleted_worker_is_not_busy_with_a_job_that_it_cannot_deliver(qtbot):
    worker = Worker()
    worker.run(lambda: None, ignore, ignore)
    (ticket,) = worker.tickets
    worker.finish()
    assert worker.is_busy

    shiboken6.delete(worker)

    assert not worker.is_busy
    assert ticket not in pending_jobs()
