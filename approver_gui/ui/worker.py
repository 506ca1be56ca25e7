# SPDX-License-Identifier: Apache-2.0
"""The only place that starts threads, and timers for what is done from time to time.

A worker runs its jobs one after the other on one background thread; answers come back on the
thread of the window, through one queued signal. A job never asks the user anything.
"""

import sys
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from typing import Generic, TypeVar
from weakref import WeakSet

from PySide6.QtCore import QObject, QRunnable, Qt, QThreadPool, QTimer, Signal, Slot

from approver_gui.errors import ApproverError
from approver_gui.signing.messages import Secret

N = TypeVar("N")
T = TypeVar("T")
Failed = Callable[[ApproverError], None]

SWITCH_S = 0.0001
"""How long a busy job may keep the interpreter from the window, which asks for it again for
every cell that it paints; with Python's own 5 ms a time it would stand still."""
NEWS_S, PAUSE_S = 0.1, 0.03
"""How often a search tells what it found."""
_WORKERS: "WeakSet[Worker]" = WeakSet()


def ignore(_answer: object) -> None:
    """Do nothing with how a job ended."""


class BackgroundSearch(Generic[N]):
    """A long job that tells on its way what it found; it rests while it may not go on."""

    def __init__(
        self,
        steps: Iterator[N],
        found: Callable[[Sequence[N]], None],
        done: Callable[[], None] = lambda: None,
        may_go_on: Callable[[], bool] = lambda: True,
    ) -> None:
        self.steps, self.found, self.done = steps, found, done
        self.may_go_on = may_go_on
        self.is_stopped = False

    def stop(self) -> None:
        """End it here: nothing more is called."""
        self.is_stopped = True


def workers_of(*tops: QObject) -> "list[Worker]":
    return [worker for worker in tuple(_WORKERS) if any(_is_below(worker, top) for top in tops)]


def _is_below(part: QObject | None, top: QObject) -> bool:
    with suppress(RuntimeError):  # Qt deleted the worker
        while part is not None:
            if part is top:
                return True
            part = part.parent()
    return False


class Worker(QObject):
    """One background thread for jobs in order."""

    crashed = Signal(object)  # a bug that a job raised
    busy_changed = Signal(bool)
    _answer = Signal(object)

    def __init__(self, parent: QObject | None = None, threads: int = 1) -> None:
        super().__init__(parent)
        _WORKERS.add(self)
        sys.setswitchinterval(SWITCH_S)
        self._pool = QThreadPool(self)
        self._pool.setMaxThreadCount(threads)
        self._pool.setExpiryTimeout(-1)
        self._waiting = 0
        self._open = True
        self._answer.connect(self._take, Qt.ConnectionType.QueuedConnection)

    @property
    def is_busy(self) -> bool:
        return self._waiting > 0

    def run(
        self,
        job: Callable[[], T],
        done: Callable[[T], None],
        failed: Failed,
        secrets: Sequence[Secret] = (),
    ) -> None:
        """Queue a job; exactly one of ``done`` and ``failed`` is called with its outcome.

        The secrets are wiped when the job is over, however it ends.
        """
        if not self._open:
            return
        self._waiting += 1
        if self._waiting == 1:
            self.busy_changed.emit(True)

        def work() -> None:
            try:
                value = _wiping(job, secrets)
            except ApproverError as error:
                self._send(failed, error, is_last=True)
            except Exception as bug:  # noqa: BLE001 - carries a bug home to the crash dialog
                self._send(self.crashed.emit, bug, is_last=True)
            else:
                self._send(done, value, is_last=True)

        self._pool.start(_Job(work))

    def search(self, search: BackgroundSearch[N], failed: Failed) -> None:

        def tell(news: Sequence[N]) -> None:
            if news and not search.is_stopped:
                search.found(news)

        def job() -> list[N]:
            news: list[N] = []
            then = time.monotonic() + NEWS_S / 10  # the first news come soon
            for one in search.steps:
                while not (search.may_go_on() or search.is_stopped) and self._open:
                    time.sleep(PAUSE_S)
                if search.is_stopped or not self._open:
                    break
                news.append(one)
                if time.monotonic() > then:
                    self._send(tell, news)
                    time.sleep(PAUSE_S)  # the window paints with the interpreter to itself
                    news, then = [], time.monotonic() + NEWS_S
            return news

        def done(news: Sequence[N]) -> None:
            tell(news)
            if not search.is_stopped:
                search.done()

        self.run(job, done, failed)

    def finish(self) -> None:
        """Let every job come to its end, but for searches; answers are no longer delivered."""
        self._open = False
        self._pool.waitForDone()

    @Slot(object)
    def _take(self, answer: Callable[[], None]) -> None:
        answer()

    def _send(self, act: Callable[[T], None], value: T, *, is_last: bool = False) -> None:

        def deliver() -> None:
            if is_last:
                self._waiting -= 1
                if not self._waiting:
                    self.busy_changed.emit(False)
            if self._open:
                act(value)

        with suppress(RuntimeError):  # the window was deleted meanwhile, and this with it
            self._answer.emit(deliver)


def _wiping(job: Callable[[], T], secrets: Sequence[Secret]) -> T:
    try:
        return job()
    finally:
        for secret in secrets:
            secret.wipe()


class Timer(QTimer):
    """Does something every so many milliseconds while it is on, or only ``once``."""

    def __init__(
        self, parent: QObject, interval_ms: int, act: Callable[[], None], *, once: bool = False
    ) -> None:
        super().__init__(parent, interval=interval_ms, singleShot=once)
        self.timeout.connect(act)

    def turn(self, *, on: bool) -> None:
        """Start or stop; what runs already goes on undisturbed."""
        if not on:
            self.stop()
        elif not self.isActive():
            self.start()


class _Job(QRunnable):
    def __init__(self, work: Callable[[], None]) -> None:
        super().__init__()
        self.run = work  # type: ignore[method-assign]
