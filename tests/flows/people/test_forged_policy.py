# SPDX-License-Identifier: Apache-2.0
"""Tests that a policy change is judged by the policy in effect, whatever its file claims."""

from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from hypothesis import given
from hypothesis import strategies as st

from approver_gui.errors import RefusedError
from approver_gui.flows.cluster.roster_keeper import (
    FileRosterKeeper,
    PolicyMemory,
    policy_facts,
    read_roster,
)
from approver_gui.flows.people.policy import policy_warnings
from approver_gui.journal import Act
from approver_gui.keys.operation_approvals import signature_of
from approver_gui.keys.policy import MOST_STEPS, PolicyStep
from approver_gui.keys.roster import Roster, RosterError, dump, present_terms
from approver_gui.tokens.policy import NO_POLICY, QuorumPolicy
from approver_gui.tokens.voters import Policy
from tests.flows.cluster_harness import a_roster
from tests.flows.people.test_policy import STRICT, STRICTER, PolicyEnv
from tests.hsm.approvers import key_of
from tests.tokens.policies import PAYMENTS, a_policy_token, terms

THREE = ("user1", "user2", "user3")
TOO_FEW = ("user1", "user2", "stranger")  # the policy in effect needs three of its own people
FREE = QuorumPolicy(Policy())


def extended(roster, before, after, signers=(), **fields) -> Roster:
    """Return the roster with one more change, which claims that ``before`` was in effect."""
    present = roster.steps[-1].digest if roster.steps else NO_POLICY
    fields = {"number": roster.policy_number + 1, "present": present, **fields}
    token = a_policy_token(before=before, after=after, **fields)
    keys = [key_of(name) for name in signers]
    signed = token.signed(*(signature_of(key, token) for key in keys))
    step = PolicyStep(signed, tuple(key.public for key in keys))
    return replace(roster, policy=after.policy, steps=(*roster.steps, step))


def cut(roster, count=1) -> Roster:
    return replace(roster, steps=roster.steps[-count:])


def in_effect(folder, kind) -> PolicyEnv:
    env = PolicyEnv(folder)
    if kind == "unnumbered":
        env.path.write_bytes(dump(replace(a_roster(), policy=STRICTER)))
        return env
    roster = env.change(STRICTER)
    if kind != "recorded":
        env.journal.set_aside()
    if kind == "recorded by 0.3.0":
        env.journal.record(Act.RULES_SEEN, **policy_facts(roster.steps[-1]))
    return env


def imported(env, roster) -> Roster:
    review = env.keeper.review(path := env.write_file(roster))
    return env.keeper.take(review, review.to_be_named, path)


def named_in_command(env, roster) -> Roster:
    return read_roster(env.write_file(roster), PolicyMemory(env.journal), PAYMENTS)


def edited_in_place(env, roster) -> Roster:
    env.path.write_bytes(dump(roster))
    return env.keeper.load()


WAYS = (imported, named_in_command, edited_in_place)
# Only the stored roster knows a policy that the journal does not record.
CASES = [
    *((kind, way) for kind in ("recorded", "recorded by 0.3.0") for way in WAYS),
    ("archived", imported),
    ("unnumbered", imported),
]


@pytest.mark.parametrize(("kind", "way"), CASES)
@pytest.mark.parametrize("claim", ["no rules", "lower quorum", "other keys"])
def test_change_that_misstates_the_policy_in_effect_is_refused(tmp_path, kind, way, claim):
    env = in_effect(tmp_path, kind)
    roster = env.keeper.stored()
    before, signers = {
        "no rules": (FREE, ()),
        "lower quorum": (replace(present_terms(roster), to_change=2), THREE[:2]),
        "other keys": (terms(STRICTER, 3, *TOO_FEW), TOO_FEW),
    }[claim]
    with pytest.raises(RefusedError, match=r"P8|P11"):
        way(env, cut(extended(roster, before, terms(STRICT), signers)))


@pytest.mark.long
@given(st.sampled_from(CASES), st.data())
def test_nobody_with_too_few_keys_gets_a_weaker_policy_accepted(case, data):
    kind, way = case
    with TemporaryDirectory() as folder:
        env = in_effect(Path(folder), kind)
        roster = env.keeper.stored()
        real = present_terms(roster)
        own = [
            terms(rules, count, *TOO_FEW) for rules in (STRICTER, STRICT) for count in (1, 3)
        ]
        weaker = st.sampled_from([FREE, replace(real, to_change=2), *own])
        for _attempt in range(2):  # a first file must not prepare the way for a second
            for _change in range(data.draw(st.integers(1, 2))):
                before = data.draw(st.just(present_terms(roster)) | weaker)
                fields = data.draw(st.sampled_from([{}, {}, {"number": 1}, {"number": 9}]))
                roster = extended(roster, before, data.draw(weaker), TOO_FEW, **fields)
            for count in range(len(roster.steps), 0, -1):
                with suppress(RefusedError, RosterError):
                    accepted = present_terms(way(env, cut(roster, count)))
                    assert (accepted.policy, accepted.to_change) == (STRICTER, 3)
                    assert {*accepted.people} <= {*real.people}


@pytest.mark.long
@pytest.mark.parametrize(("kind", "way"), CASES)
def test_skipped_changes_by_people_who_came_and_went_are_accepted(tmp_path, kind, way):
    env, successors = in_effect(tmp_path, kind), ("stranger", "new")
    roster = env.keeper.stored()
    if kind == "unnumbered":
        roster = extended(roster, FREE, present_terms(roster))
    roster = extended(roster, present_terms(roster), terms(STRICT, 2, *successors), THREE)
    roster = extended(roster, present_terms(roster), terms(STRICT), successors)
    assert way(env, roster) == roster


@pytest.mark.long
@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize("kind", ["recorded", "recorded by 0.3.0"])
def test_full_history_that_starts_after_the_known_policy_is_accepted(tmp_path, kind, way):
    env = in_effect(tmp_path, kind)
    roster = env.keeper.stored() if way is imported else env.keeper.load()
    for _ in range(MOST_STEPS):
        roster = extended(roster, present_terms(roster), terms(STRICT), THREE)
    accepted = way(env, cut(roster, MOST_STEPS))
    assert accepted.policy == STRICT
    assert not any("P12" in str(text) for text in policy_warnings(accepted, has_cluster=True))


def test_policy_seen_under_a_new_hsm_does_not_replace_the_one_in_effect(tmp_path):
    env = in_effect(tmp_path, "recorded")
    env.keeper.cluster = replace(PAYMENTS, hsms=(*PAYMENTS.hsms, "new"))
    alias = replace(PAYMENTS, name="Other", ident="", hsms=("new",))
    forged = extended(a_roster(), FREE, terms(STRICT), number=9, cluster=alias)
    read_roster(env.write_file(forged), PolicyMemory(env.journal))
    assert env.keeper.load().policy == STRICTER
    with pytest.raises(RefusedError, match="P8"):
        edited_in_place(env, forged)


def test_only_roster_of_a_journal_cannot_escape_by_naming_another_cluster(tmp_path):
    env = in_effect(tmp_path, "recorded")
    env.keeper = FileRosterKeeper(env.path, env.journal, is_only=True)
    assert env.keeper.load().policy == STRICTER
    other = replace(PAYMENTS, ident="other", hsms=())
    with pytest.raises(RefusedError, match="P9"):
        edited_in_place(env, extended(a_roster(), FREE, terms(STRICT), cluster=other))


def test_forged_policy_that_an_earlier_version_accepted_is_reported(tmp_path):
    env = in_effect(tmp_path, "recorded by 0.3.0")
    forged = cut(extended(env.keeper.stored(), FREE, terms(STRICT)))
    env.journal.record(Act.RULES_SEEN, **policy_facts(forged.steps[-1]))
    warning = next(policy_warnings(edited_in_place(env, forged), has_cluster=True))
    assert str(warning).startswith("The policy history starts at number 2")
