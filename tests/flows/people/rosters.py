# SPDX-License-Identifier: Apache-2.0
"""Sample approval policies, and changes to a roster's persons and history."""

from dataclasses import replace

from approver_gui.keys.team.policy import PolicyStep
from approver_gui.keys.team.roster import Roster
from approver_gui.keys.team.signers import signature_of
from approver_gui.tokens.policy import NO_POLICY, QuorumPolicy
from approver_gui.tokens.voters import Policy
from tests.hsm.approvers import key_of
from tests.tokens.policies import PAYMENTS, a_policy_token

EMPTY_POLICY = QuorumPolicy(Policy())
REQUIRES_BOB, ONE_VOTE_EACH = (
    Policy(2, required_persons=frozenset({"Bob"})),
    Policy(2, one_vote_a_person=True),
)
SHEET_POLICY, STRICTER_POLICY = (
    Policy(requires_sheet=True),
    Policy(needed=3, requires_sheet=True),
)
OTHER_CLUSTER = replace(PAYMENTS, name="Test", ident="cluster-b", hsms=("3.0B1",))


def with_policy_step(roster, before, after, signers=(), **fields) -> Roster:
    """Return the roster with one more change, which claims that ``before`` was in effect."""
    present = roster.steps[-1].digest if roster.steps else NO_POLICY
    fields = {"number": roster.policy_number + 1, "present": present, **fields}
    token = a_policy_token(before=before, after=after, **fields)
    keys = [key_of(name) for name in signers]
    signed = token.signed(*(signature_of(key, token) for key in keys))
    step = PolicyStep(signed, tuple(key.public for key in keys))
    return replace(roster, policy=after.policy, steps=(*roster.steps, step))


def with_last_steps(roster, count=1) -> Roster:
    """Return the roster with only its last ``count`` policy changes."""
    return replace(roster, steps=roster.steps[-count:])


def with_persons(roster, **persons):
    """Return the roster with a person's name for each given user."""
    members = (replace(it, person=persons.get(it.username, "")) for it in roster.members)
    return replace(roster, members=tuple(members))
