# SPDX-License-Identifier: Apache-2.0
"""An in-memory test cluster with a manual clock."""

import hashlib
from dataclasses import replace
from datetime import UTC, datetime, timedelta

from approver_gui.hsm.embedded.cluster import after_fault
from approver_gui.hsm.embedded.rules import end_session, execute, new_cluster
from approver_gui.hsm.embedded.state import Environment, RefusedAnswer, Session
from approver_gui.hsm.refusals import refusal
from approver_gui.hsm.requests import LogIn
from approver_gui.hsm.types import Role
from tests.hsm.harness import password

START = datetime(2026, 3, 14, 12, 0, tzinfo=UTC)
SERIALS = ("HSM-0001", "HSM-0002")


class EmbeddedHsm:
    """A session with an embedded cluster that keeps its state between commands."""

    def __init__(self, cluster) -> None:
        self.cluster = cluster
        self.session = Session()

    def log_in(self, name, role=Role.CRYPTO_USER):
        self.ask(LogIn(name, role, password(name)))
        return self

    def ask(self, request):
        answer = self.answer(request)
        if isinstance(answer, RefusedAnswer):
            raise refusal(answer.sentence)
        return answer

    def refusal(self, request) -> str:
        """Return the message with which a request is refused."""
        answer = self.answer(request)
        assert isinstance(answer, RefusedAnswer), answer
        return answer.sentence

    def abort(self) -> None:
        self.close()


class MemoryHsm(EmbeddedHsm):
    """A session with an in-memory cluster."""

    def answer(self, request):
        cluster = self.cluster
        outcome = execute(cluster.state, self.session, request, cluster.environment())
        cluster.state, self.session = outcome.state, outcome.session
        cluster.log += outcome.log
        return outcome.answer

    def close(self) -> None:
        self.cluster.state = end_session(self.cluster.state, self.session.id)
        self.session = Session()


class MemoryCluster:
    """A cluster with the given HSM serial numbers (two by default)."""

    def __init__(self, safe, serials=SERIALS) -> None:
        self.state = new_cluster(serials)
        self.log = []
        self._safe = safe
        self._now = START
        self._draws = 0
        self.client_certificate: bytes | None = None

    def session(self) -> MemoryHsm:
        return MemoryHsm(self)

    def pass_time(self, seconds: float) -> None:
        self._now += timedelta(seconds=seconds)

    def set_fault(self, fault) -> None:
        self.state = replace(after_fault(self.state, fault), faults=(*self.state.faults, fault))

    def clear_faults(self) -> None:
        self.state = replace(self.state, faults=())

    def environment(self) -> Environment:
        return Environment(
            self._now,
            self._random,
            self._safe,
            client_certificate=lambda: self.client_certificate,
        )

    def _random(self, count: int) -> bytes:
        self._draws += 1
        return hashlib.shake_256(b"%d" % self._draws).digest(count)
