# SPDX-License-Identifier: Apache-2.0
"""Verify the history of a roster's policy: each change and its approvals, in order.

Each policy has its own list of the people who may change it. The roster's list of users cannot
serve this purpose, because anyone with the roster file could add users to it.

A history can show only that it is consistent: its first change is verified against its own
``before``. ``flows.cluster.roster_file`` compares that with the policy in effect.
"""

import json
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from hashlib import sha256
from typing import Annotated

from approver_gui.errors import TokenFileError
from approver_gui.keys.public_key_field import PublicKeyText
from approver_gui.parsing.records import Form, MaxItems, Named, RecordError
from approver_gui.signing import rsa_key
from approver_gui.signing.token_file import MAX_USERS
from approver_gui.text import Sentence, say
from approver_gui.tokens.operation_file import encoding
from approver_gui.tokens.policy import (
    PolicyApprover,
    PolicyChange,
    QuorumPolicy,
    change_of,
    dump,
    is_same_cluster,
    parse,
)
from approver_gui.tokens.policy_token import PolicyToken
from approver_gui.tokens.sheet import SheetSignature
from approver_gui.tokens.voters import Policy

# --- Counting the approvals of one change ---


@dataclass(frozen=True, slots=True)
class PolicyVotes:
    """The result of counting the signatures on a policy change."""

    approvers: tuple[PolicyApprover, ...]
    # approvals that do not count, with reasons
    refused: tuple[tuple[PolicyApprover, Sentence], ...]
    strangers: int
    needed: int
    unmet: tuple[str, ...]  # required people and roles that have not approved

    @property
    def missing(self) -> int:
        """The minimum number of approvals still needed; 0 if the change can be adopted."""
        return max(self.needed - len(self.approvers), 1 if self.unmet else 0)


def signing_keys(
    encoded: bytes, signatures: Iterable[SheetSignature], keys: Collection[rsa_key.PublicKey]
) -> list[rsa_key.PublicKey | None]:
    """Return, for each signature, the key in ``keys`` that made it, or None if none did."""
    return [
        next((key for key in keys if key.verify_sheet(encoded, signature.signature)), None)
        for signature in signatures
    ]


def votes(
    token: PolicyToken, keys: Iterable[rsa_key.PublicKey], terms: QuorumPolicy | None = None
) -> PolicyVotes:
    """Count the approvals of a policy change; ``keys`` are the possible signing keys.

    ``terms`` is the policy in effect. Without it, the caller must check ``before``.
    """
    change = change_of(token)
    terms = terms or change.before
    change = replace(change, before=terms)
    named = {approver.fingerprint for approver in terms.people}
    trusted = dict.fromkeys(key for key in keys if key.fingerprint() in named)
    signers = signing_keys(encoding(token.body), token.signatures, trusted)
    approvers, refused = _classify_signers(
        change, {signer.fingerprint() for signer in signers if signer}
    )
    unmet: tuple[str, ...] = ()
    if not terms.is_free:
        persons = terms.policy.required_persons - {approver.person for approver in approvers}
        roles = terms.policy.required_roles - {approver.role for approver in approvers}
        unmet = (*sorted(persons), *sorted(roles))
    needed = 0 if terms.is_free else terms.to_change
    return PolicyVotes(tuple(approvers), tuple(refused), signers.count(None), needed, unmet)


def _classify_signers(
    change: PolicyChange, signers: set[bytes]
) -> tuple[list[PolicyApprover], list[tuple[PolicyApprover, Sentence]]]:
    approvers: list[PolicyApprover] = []
    refused: list[tuple[PolicyApprover, Sentence]] = []
    policy = change.before.policy
    requester_names = _requester_names(change)
    for holders in _holders(change, signers):
        first = holders[0]
        same = [
            approver
            for approver in approvers
            if approver.person and approver.person == first.person
        ]
        if policy.excludes_requester and requester_names & {*_names(holders)}:
            refused.append((first, _SELF.format(name=first.username)))
        elif policy.one_vote_a_person and same:
            message = _SAME_PERSON.format(name=first.username, other=same[0].username)
            refused.append((first, message))
        else:
            approvers.append(first)
            refused += [
                (holder, _SAME_KEY.format(name=holder.username, first=first.username))
                for holder in holders[1:]
            ]
    return approvers, refused


def _holders(change: PolicyChange, signers: set[bytes]) -> Iterator[list[PolicyApprover]]:
    """Yield, for each key that signed a change, the list of users who have that key.

    Approvers that the policy requires come first.
    """
    policy = change.before.policy

    def rank(user: PolicyApprover) -> tuple[bool, bool, str]:
        is_wanted = user.person in policy.required_persons
        return not is_wanted, user.role not in policy.required_roles, user.username

    ranked = sorted(change.before.people, key=rank)
    for fingerprint in dict.fromkeys(user.fingerprint for user in ranked):
        if fingerprint in signers:
            yield [user for user in ranked if user.fingerprint == fingerprint]


def _requester_names(change: PolicyChange) -> set[str]:
    """Return the HSM user name and the personal name of a change's requester."""
    users = [user for user in change.before.people if user.username == change.requester]
    return {f"/{change.requester}", *_names(users)}


def _names(users: Iterable[PolicyApprover]) -> Iterator[str]:
    for user in users:
        yield f"/{user.username}"
        if user.person:
            yield user.person


_SELF = say(
    "{name} requested this change, or is the same person as the requester, and cannot approve"
    " it."
)
_SAME_KEY = say("{name} has the same key as {first}, and each key counts only once.")
_SAME_PERSON = say("{name} is the same person as {other}, and each person counts only once.")


# --- Verifying the sequence of changes ---

MOST_STEPS = 16
"""The number of policy changes that a roster keeps.

A computer that has seen none of them needs an intermediate version of the roster.
"""


def _read_token(untrusted: object) -> PolicyToken:
    try:
        return parse(json.dumps(untrusted).encode())
    except TokenFileError as error:
        raise RecordError(error.detail) from error


@dataclass(frozen=True, slots=True)
class PolicyStep:
    """A policy change that was adopted."""

    token: Annotated[
        PolicyToken, Named("sheet"), Form(_read_token, lambda token: json.loads(dump(token)))
    ]
    keys: Annotated[tuple[PublicKeyText, ...], MaxItems(MAX_USERS)] = ()

    @property
    def change(self) -> PolicyChange:
        return change_of(self.token)

    @property
    def digest(self) -> bytes:
        """The SHA-256 of the change's statement, which the next change refers to."""
        return sha256(self.token.body).digest()

    @property
    def votes(self) -> PolicyVotes:
        return votes(self.token, self.keys)


@lru_cache(maxsize=64)
def fault_of(steps: Sequence[PolicyStep], policy: Policy) -> Sentence | None:
    """Check that a policy results from a sequence of approved changes.

    Returns a message that describes the first problem, or None if there is none.
    """
    for before, step in zip((None, *steps), steps, strict=False):
        if problem := _fault_of_step(before, step):
            return problem
    if steps and steps[-1].change.after.policy != policy:
        return say("the policy differs from the one that was approved")
    return None


def _fault_of_step(before: PolicyStep | None, step: PolicyStep) -> Sentence | None:
    change = step.change
    tally = step.votes
    if tally.missing:
        message = say("policy number {number} has {count} of the {needed} required approvals")
        if len(tally.approvers) >= tally.needed:
            message = say("policy number {number} lacks the approval of {names}")
        values = {"count": len(tally.approvers), "needed": tally.needed}
        return message.format(number=change.number, names=tally.unmet, **values)
    if before is None:
        return None
    previous = before.change
    follows = (
        change.number == previous.number + 1
        and change.present == before.digest
        and change.before == previous.after
        and is_same_cluster(change.cluster, previous.cluster)
    )
    message = say("policy number {number} is not the successor of the previous policy")
    return None if follows else message.format(number=change.number)
