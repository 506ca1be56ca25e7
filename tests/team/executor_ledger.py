# SPDX-License-Identifier: Apache-2.0
"""The oracle's facts about an executor: the policies, and the rejections that it was told.

Like ``ledger``, it learns only from the test's own actions and reads none of the host's files.
"""

from collections.abc import Callable, Collection
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

from tests.team.ledger import OWNER, REQUESTERS, Handout, Ledger, Reply

HOST = "host"  # the executor's computer


@dataclass(frozen=True)
class Rules:
    """An approval policy. Every approver is a person with the name of their user."""

    needed: int = 2
    excludes_requester: bool = False
    required: tuple[str, ...] = ()

    def are_met(self, signers: Collection[str], coordinator: str) -> bool:
        excluded = {OWNER, REQUESTERS[coordinator]} if self.excludes_requester else set()
        counted = set(signers) - excluded
        return len(counted) >= self.needed and counted.issuperset(self.required)


class Forgery(Enum):
    TOO_FEW_KEYS = "one signature too few"
    NO_RULES_BEFORE = "the claim that there were no rules"
    ONE_KEY_BEFORE = "the claim that one key could change the rules"


@dataclass(frozen=True)
class Edition:
    """A roster file with a properly approved policy."""

    number: int
    rules: Rules
    path: Path

    def __repr__(self) -> str:
        return f"policy {self.number} ({self.rules})"


class ExecutorLedger:
    def __init__(self, ledger: Ledger, first: Edition) -> None:
        self._ledger, self.editions, self.pinned = ledger, [first], first
        self.held = dict.fromkeys(REQUESTERS, first)  # by each coordinator
        self.delivered: set[Reply] = set()
        self.ended: set[Reply] = set()  # delivered, and then its user's approval was sent
        self.signatures: list[Handout] = []  # that the executor's journal has
        self._forgotten: set[Reply] = set()  # delivered after the backup that it restored

    def note_connected(self, coordinator: str) -> None:
        """Note that a coordinator can now deliver each rejection that has reached them."""
        replies = self._ledger.replies
        self.delivered.update(r for r in replies if r.rejection and coordinator in r.reached)
        self.delivered -= self._forgotten

    def decisions_of(self, name: str) -> frozenset[object]:
        if name == HOST:
            return frozenset((self.pinned, *self.signatures, *self.delivered))
        return frozenset([self.held[name]] if name in self.held else [])

    def remember(self, name: str) -> Callable[[], None]:
        """Return a function that makes a computer forget all that it learns from now on."""
        pinned, held, signatures = self.pinned, {**self.held}, [*self.signatures]
        delivered, ended = {*self.delivered}, {*self.ended}

        def rewind() -> None:
            if name in held:
                self.held[name] = held[name]
            elif name == HOST:
                self._forgotten |= self.delivered - delivered
                self.pinned, self.signatures = pinned, [*signatures]
                self.delivered, self.ended = {*delivered}, {*ended}

        return rewind

    def consents(self, token: Handout) -> list[Reply]:
        return [r for r in self._ledger.replies if r.handout is token and not r.rejection]

    def _lateness(self, consent: Reply, rejection: Reply) -> tuple[bool, bool]:
        """Return whether an approval was given later, and whether its token is later."""
        token, rejected = consent.handout, rejection.handout
        if consent.approver != rejection.approver or token is rejected or not token.is_token:
            return False, False
        replies, handouts = self._ledger.replies, self._ledger.handouts
        return (
            replies.index(consent) > replies.index(rejection),
            handouts.index(token) > handouts.index(rejected),
        )

    def active_rejections(self, payload: str) -> list[Reply]:
        """Return the delivered rejections whose user has approved no later token."""
        replies = self._ledger.replies
        consents = [r for r in replies if r.handout.payload == payload and not r.rejection]
        return [
            rejection
            for rejection in self._ledger.rejections_of(payload)
            if rejection in self.delivered
            if not any(any(self._lateness(consent, rejection)) for consent in consents)
        ]

    def ended_by(self, token: Handout, signers: Collection[str]) -> set[Reply]:
        """Return the delivered rejections that end when these approvals of a token are sent."""
        return {
            rejection
            for rejection in self._ledger.rejections_of(token.payload)
            if rejection in self.delivered and rejection.approver in signers
            if any(all(self._lateness(it, rejection)) for it in self.consents(token))
        }

    def must_sign(self, token: Handout) -> bool:
        """Return whether nothing may prevent a signature once all approvals have arrived."""
        coordinator, signers = token.job.coordinator, {r.approver for r in self.consents(token)}
        policies = self.pinned, self.held[coordinator]
        rejections = {r for r in self._ledger.rejections_of(token.payload) if r.is_signed}
        return all(it.rules.are_met(signers, coordinator) for it in policies) and (
            rejections <= self.ended | self.ended_by(token, signers)
        )
