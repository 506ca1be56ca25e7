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
from approver_gui.flows.cluster.roster_file import (
    PolicyMemory,
    RosterFile,
    policy_facts,
    read_roster,
)
from approver_gui.flows.people.policy import policy_warnings
from approver_gui.journal import JournalEvent
from approver_gui.keys.team.policy import MOST_STEPS
from approver_gui.keys.team.roster import Roster, RosterError, dump, present_terms
from tests.flows.cluster_harness import a_roster
from tests.flows.people.harness import PolicyEnv
from tests.flows.people.rosters import (
    EMPTY_POLICY,
    SHEET_POLICY,
    STRICTER_POLICY,
    with_last_steps,
    with_policy_step,
)
from tests.tokens.policies import PAYMENTS, terms

THREE = ("user1", "user2", "user3")
TOO_FEW = ("user1", "user2", "stranger")  # the policy in effect needs three of its own people


def in_effect(folder, kind) -> PolicyEnv:
    env = PolicyEnv(folder)
    if kind == "unnumbered":
        env.path.write_bytes(dump(replace(a_roster(), policy=STRICTER_POLICY)))
        return env
    roster = env.change(STRICTER_POLICY)
    if kind != "recorded":
        env.journal.set_aside()
    if kind == "recorded by 0.3.0":
        env.journal.record(JournalEvent.RULES_SEEN, **policy_facts(roster.steps[-1]))
    return env


def imported(env, roster) -> Roster:
    review = env.roster_store.review(path := env.write_file(roster))
    return env.roster_store.take(review, review.to_be_named, path)


def named_in_command(env, roster) -> Roster:
    return read_roster(env.write_file(roster), PolicyMemory(env.journal), PAYMENTS)


def edited_in_place(env, roster) -> Roster:
    env.path.write_bytes(dump(roster))
    return env.roster_store.load()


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
    roster = env.roster_store.stored()
    before, signers = {
        "no rules": (EMPTY_POLICY, ()),
        "lower quorum": (replace(present_terms(roster), to_change=2), THREE[:2]),
        "other keys": (terms(STRICTER_POLICY, 3, *TOO_FEW), TOO_FEW),
    }[claim]
    with pytest.raises(RefusedError, match=r"P8|P11"):
        way(
            env, with_last_steps(with_policy_step(roster, before, terms(SHEET_POLICY), signers))
        )


@pytest.mark.long
@given(st.sampled_from(CASES), st.data())
def test_nobody_with_too_few_keys_gets_a_weaker_policy_accepted(case, data):
    kind, way = case
    with TemporaryDirectory() as folder:
        env = in_effect(Path(folder), kind)
        roster = env.roster_store.stored()
        real = present_terms(roster)
        own = [
            terms(rules, count, *TOO_FEW)
            for rules in (STRICTER_POLICY, SHEET_POLICY)
            for count in (1, 3)
        ]
        weaker = st.sampled_from([EMPTY_POLICY, replace(real, to_change=2), *own])
        for _attempt in range(2):  # a first file must not prepare the way for a second
            for _change in range(data.draw(st.integers(1, 2))):
                before = data.draw(st.just(present_terms(roster)) | weaker)
                fields = data.draw(st.sampled_from([{}, {}, {"number": 1}, {"number": 9}]))
                roster = with_policy_step(roster, before, data.draw(weaker), TOO_FEW, **fields)
            for count in range(len(roster.steps), 0, -1):
                with suppress(RefusedError, RosterError):
                    accepted = present_terms(way(env, with_last_steps(roster, count)))
                    assert (accepted.policy, accepted.to_change) == (STRICTER_POLICY, 3)
                    assert {*accepted.people} <= {*real.people}


@pytest.mark.long
@pytest.mark.parametrize(("kind", "way"), CASES)
def test_skipped_changes_by_people_who_came_and_went_are_accepted(tmp_path, kind, way):
    env, successors = in_effect(tmp_path, kind), ("stranger", "new")
    roster = env.roster_store.stored()
    if kind == "unnumbered":
        roster = with_policy_step(roster, EMPTY_POLICY, present_terms(roster))
    roster = with_policy_step(
        roster, present_terms(roster), terms(SHEET_POLICY, 2, *successors), THREE
    )
    roster = with_policy_step(roster, present_terms(roster), terms(SHEET_POLICY), successors)
    assert way(env, roster) == roster


@pytest.mark.long
@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize("kind", ["recorded", "recorded by 0.3.0"])
def test_full_history_that_starts_after_the_known_policy_is_accepted(tmp_path, kind, way):
    env = in_effect(tmp_path, kind)
    roster = env.roster_store.stored() if way is imported else env.roster_store.load()
    for _ in range(MOST_STEPS):
        roster = with_policy_step(roster, present_terms(roster), terms(SHEET_POLICY), THREE)
    accepted = way(env, with_last_steps(roster, MOST_STEPS))
    assert accepted.policy == SHEET_POLICY
    assert not any("P12" in str(text) for text in policy_warnings(accepted, has_cluster=True))


def test_policy_seen_under_a_new_hsm_does_not_replace_the_one_in_effect(tmp_path):
    env = in_effect(tmp_path, "recorded")
    env.roster_store.cluster = replace(PAYMENTS, hsms=(*PAYMENTS.hsms, "new"))
    alias = replace(PAYMENTS, name="Other", ident="", hsms=("new",))
    forged = with_policy_step(
        a_roster(), EMPTY_POLICY, terms(SHEET_POLICY), number=9, cluster=alias
    )
    read_roster(env.write_file(forged), PolicyMemory(env.journal))
    assert env.roster_store.load().policy == STRICTER_POLICY
    with pytest.raises(RefusedError, match="P8"):
        edited_in_place(env, forged)


def test_only_roster_of_a_journal_cannot_escape_by_naming_another_cluster(tmp_path):
    env = in_effect(tmp_path, "recorded")
    env.roster_store = RosterFile(env.path, env.journal, is_only=True)
    assert env.roster_store.load().policy == STRICTER_POLICY
    other = replace(PAYMENTS, ident="other", hsms=())
    with pytest.raises(RefusedError, match="P9"):
        edited_in_place(
            env, with_policy_step(a_roster(), EMPTY_POLICY, terms(SHEET_POLICY), cluster=other)
        )


def test_forged_policy_that_an_earlier_version_accepted_is_reported(tmp_path):
    env = in_effect(tmp_path, "recorded by 0.3.0")
    forged = with_last_steps(
        with_policy_step(env.roster_store.stored(), EMPTY_POLICY, terms(SHEET_POLICY))
    )
    env.journal.record(JournalEvent.RULES_SEEN, **policy_facts(forged.steps[-1]))
    warning = next(policy_warnings(edited_in_place(env, forged), has_cluster=True))
    assert str(warning).startswith("The policy history starts at number 2")
