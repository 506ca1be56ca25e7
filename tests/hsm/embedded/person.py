# SPDX-License-Identifier: Apache-2.0
"""A scripted user of the embedded console, running in the test process."""

import json
from pathlib import Path

import pytest

from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.console import PROMPT, Console
from approver_gui.keys.simulated_keys import ClusterKeys
from tests.hsm.embedded.owned import owned_cluster
from tests.keys.stand_ins import FAST_ARGON2

SECRET = "correct horse 4"
ACTIVATE = ["cluster activate", SECRET, SECRET]
LOGIN = ["login --username admin --role admin", SECRET]
ENVIRON = {"CLOUDHSM_ROLE": "admin", "CLOUDHSM_PIN": f"admin:{SECRET}"}


class DiedError(Exception):
    """Simulates the sudden end of the process."""


def _drop():
    raise DiedError


class Person:
    """A fake terminal that types scripted lines and records all output."""

    def __init__(self, lines) -> None:
        self._lines = iter(lines)
        self.questions = []
        self.shown = ""
        self.has_hung = False

    def show(self, text) -> None:
        self.shown += text

    def ask(self, question, *, is_hidden=False):
        if question != PROMPT:
            self.questions.append((question, is_hidden))
        line = next(self._lines, None)
        if callable(line):
            line = line()
        return line.encode() if isinstance(line, str) else line

    def wait_for_end(self) -> None:
        self.has_hung = True

    @property
    def answers(self):
        """The JSON responses, in order."""
        answers, rest, decoder = [], self.shown.lstrip(), json.JSONDecoder()
        while rest:
            answer, end = decoder.raw_decode(rest)
            answers.append(answer)
            rest = rest[end:].lstrip()
        return answers

    @property
    def data(self):
        return [answer["data"] for answer in self.answers]

    @property
    def codes(self):
        return [answer["error_code"] for answer in self.answers]


class ConsoleHarness:
    """A cluster whose console runs one scripted session at a time."""

    def __init__(self, path: Path) -> None:
        owned_cluster(path)
        self.cluster = Cluster.open(path, safe=ClusterKeys(FAST_ARGON2))
        self.pauses = []

    def converse(self, *lines, dies=False) -> Person:
        """Type these lines into the console and return the terminal."""
        person = Person(lines)
        console = Console(self.cluster, person, pause=self.pauses.append, drop=_drop)
        if dies:
            with pytest.raises(DiedError):
                console.converse()
        else:
            console.converse()
        return person

    def logged_in(self, *lines) -> Person:
        """Like :meth:`converse`, but first activate the cluster and log in as admin."""
        person = self.converse(*ACTIVATE, *LOGIN, *lines)
        assert person.codes[:2] == [0, 0]
        return person

    def run_once(self, words, environ, *lines) -> Person:
        """Run a single command and return the terminal."""
        person = Person(lines)
        done = Console(self.cluster, person).run_once(words, environ)
        assert person.codes == [0 if done else 1] if person.shown else not done
        return person


def generate(path: object) -> str:
    return f"quorum token-sign generate --service user --token '{path}'"
