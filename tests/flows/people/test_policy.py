# SPDX-License-Identifier: Apache-2.0
"""Tests that policy changes need approvals and cannot be rolled back."""

from dataclasses import replace

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.cluster.roster_file import PolicyMemory
from approver_gui.flows.gate.objections import decide
from approver_gui.flows.people.policy import WantedPolicy, policy_warnings
from approver_gui.keys.team.policy import MOST_STEPS
from approver_gui.keys.team.roster import RosterError, dump, parse
from approver_gui.keys.team.signers import signature_of
from approver_gui.tokens.policy import change_of, new
from approver_gui.tokens.policy import dump as dump_change
from approver_gui.tokens.voters import Policy
from tests.flows.cluster_harness import a_roster
from tests.flows.people.harness import PolicyEnv
from tests.flows.people.rosters import OTHER_CLUSTER, SHEET_POLICY, STRICTER_POLICY
from tests.hsm.approvers import key_of
from tests.tokens.policies import PAYMENTS


@pytest.fixture
def coordinator(tmp_path):
    return PolicyEnv(tmp_path)


def test_policy_change_needs_as_many_approvals_as_the_policy_or_cluster_requires(coordinator):
    coordinator.change(SHEET_POLICY, cluster_needs=3)
    token = coordinator.changing.draft(WantedPolicy(Policy(excludes_requester=True), "user1"))
    assert change_of(token).after.to_change == 3  # carried over if the cluster is not queried
    with pytest.raises(RefusedError, match="2 of the 3 required approvals for this change"):
        coordinator.change(STRICTER_POLICY, "user1", "user2")
    coordinator.change(STRICTER_POLICY, "user1", "user2", "user3")
    # the cluster's quorum value is unknown here
    coordinator.change(SHEET_POLICY, "user1", "user2", "user3")
    assert change_of(coordinator.roster_store.load().steps[-1].token).after.to_change == 2


def test_policy_change_for_older_policy_or_other_cluster_is_refused(coordinator):
    coordinator.change(SHEET_POLICY)
    loose = coordinator.changing.draft(WantedPolicy(Policy(), "user1"))
    coordinator.changing.hand_out(loose, path := coordinator.folder / "change.json")
    assert path.read_bytes() == dump_change(loose)
    assert coordinator.journal.find("rules_change_asked")[0].facts["needed"] == 2
    other = new(replace(change_of(loose), cluster=OTHER_CLUSTER))
    loose, other = (
        token.signed(*(signature_of(key_of(name), token) for name in ("user2", "user3")))
        for token in (loose, other)
    )
    with pytest.raises(
        RefusedError, match=r"policy of Test, but this cluster is Payments\. \(P6\)"
    ):
        coordinator.changing.put_into_force(other, decide((), "", None))
    coordinator.changing.put_into_force(loose, decide((), "", None))
    coordinator.change(SHEET_POLICY)
    with pytest.raises(
        RefusedError, match=r"number 2, but the current policy is number 3\. \(P6\)"
    ):
        coordinator.changing.put_into_force(loose, decide((), "", None))
    assert coordinator.roster_store.load().policy == SHEET_POLICY


def test_policy_stays_valid_after_its_approvers_leave_roster(coordinator, tmp_path):
    coordinator.change(SHEET_POLICY)
    coordinator.change(STRICTER_POLICY, "user2", "user3")
    coordinator.keep(coordinator.without("user2", "user3"))
    other = PolicyEnv(tmp_path / "elsewhere")
    other.path.write_bytes(dump(coordinator.roster_store.load()))
    assert other.roster_store.load().policy == STRICTER_POLICY


def test_unchanged_legacy_policy_gets_a_version_number_without_approvals(coordinator):
    coordinator.path.write_bytes(dump(replace(a_roster(), policy=STRICTER_POLICY)))
    (warning,) = policy_warnings(coordinator.roster_store.load(), has_cluster=True)
    assert "can weaken this policy without approvals" in str(warning)
    with pytest.raises(RefusedError, match="0 of the 3 required approvals for this change"):
        coordinator.change(Policy())
    coordinator.change(STRICTER_POLICY)
    assert coordinator.roster_store.load().policy_number == 1
    with pytest.raises(RefusedError, match="of the 3 required approvals"):
        coordinator.change(Policy())


def test_policy_change_is_refused_if_no_cluster_is_known(tmp_path):
    coordinator = PolicyEnv(tmp_path, cluster=None)
    with pytest.raises(RefusedError, match="No cluster is known yet"):
        coordinator.change(SHEET_POLICY)


@pytest.mark.long
def test_policy_history_is_capped_and_tampering_is_detected(coordinator):
    for number in range(MOST_STEPS + 1):
        policy = replace(SHEET_POLICY, excludes_requester=bool(number % 2))
        coordinator.change(policy, "user2", "user3")
    roster = coordinator.roster_store.load()
    assert (len(roster.steps), roster.policy_number) == (MOST_STEPS, MOST_STEPS + 1)
    assert parse(dump(roster)) == roster
    for steps in ((*roster.steps[:3], roster.steps[-1]), roster.steps[:-1]):
        with pytest.raises(RosterError, match="P10"):
            parse(dump(replace(roster, steps=steps)))
    with pytest.raises(RosterError, match="differs from the one that was approved"):
        parse(dump(replace(roster, policy=Policy())))  # simulates a manual edit


def test_latest_roster_can_be_imported_after_rollback_to_old_copy(coordinator):
    old = dump(coordinator.roster_store.load())
    coordinator.change(SHEET_POLICY)
    latest = coordinator.write_file(coordinator.roster_store.load())
    coordinator.path.write_bytes(old)
    with pytest.raises(RefusedError, match="P7"):
        coordinator.roster_store.load()
    with pytest.raises(RefusedError, match="P7"):  # saving with an outdated policy is refused
        coordinator.roster_store.save(
            a_roster().proved(["crypto-user/user1"], coordinator.clock())
        )
    noted = coordinator.journal.path.read_bytes()
    coordinator.journal.set_aside()
    with pytest.raises(RefusedError, match="P7"):
        coordinator.roster_store.load()
    coordinator.journal.path.unlink()  # resets the policy history
    assert coordinator.roster_store.load() == a_roster()
    coordinator.journal.path.write_bytes(noted)
    review = coordinator.roster_store.review(latest)
    coordinator.roster_store.take(review, review.to_be_named, latest)
    assert coordinator.roster_store.load().policy == SHEET_POLICY


def test_review_refuses_a_roster_that_is_outdated_diverged_or_for_another_cluster(
    coordinator, tmp_path
):
    old = coordinator.write_file(coordinator.roster_store.load())
    coordinator.change(SHEET_POLICY)
    with pytest.raises(RefusedError, match="P7"):
        coordinator.roster_store.review(old)
    with pytest.raises(RefusedError, match="policy of Payments, but this cluster is Test"):
        PolicyEnv(tmp_path / "there", OTHER_CLUSTER).roster_store.review(coordinator.path)
    other = PolicyEnv(tmp_path / "second")
    other.path.write_bytes(dump(replace(a_roster(), policy=SHEET_POLICY)))
    (change,) = other.roster_store.review(coordinator.path).items
    assert str(change.message) == "The approval policy is unchanged, but its number is now 1."
    other.path.write_bytes(old.read_bytes())
    other.clock.move(seconds=5)
    other.change(STRICTER_POLICY)
    with pytest.raises(RefusedError, match="P8"):
        other.roster_store.review(coordinator.path)
    other.journal.path.unlink()  # the roster still contains its own policy
    with pytest.raises(RefusedError, match="has forked"):
        other.roster_store.review(coordinator.path)


def test_last_policy_of_cluster_is_found_by_its_hsms(coordinator):
    coordinator.change(SHEET_POLICY)
    coordinator.change(STRICTER_POLICY, "user1", "user2")
    memory = PolicyMemory(coordinator.journal)
    assert memory.last(replace(PAYMENTS, ident="elsewhere")).number == 2
    assert memory.last(replace(PAYMENTS, ident="another", hsms=())) is None


def test_policy_warnings_report_new_and_missing_approvers(coordinator):
    coordinator.keep(coordinator.without("admin", "officer1", "officer2"))
    coordinator.change(SHEET_POLICY)
    assert list(policy_warnings(coordinator.roster_store.load(), has_cluster=True)) == []
    coordinator.keep(
        coordinator.without("user3").with_key("crypto-user/user2", key_of("new").public)
    )
    warnings = [
        str(warning)
        for warning in policy_warnings(coordinator.roster_store.load(), has_cluster=True)
    ]
    assert warnings[0].startswith(
        "The approval policy can no longer be changed: it needs 2 approvals"
    )
    assert warnings[-1].startswith("user2 cannot approve a policy change yet.")


def test_required_person_cannot_be_impersonated_by_renaming_another_user(
    coordinator,
):
    coordinator.change(Policy(required_persons=frozenset({"Person user3"})))
    roster, key = coordinator.roster_store.load(), key_of("user2").public
    coordinator.keep(roster.with_key("crypto-user/user2", key, "Person user3"))
    voters = coordinator.roster_store.load().voters("key-usage", None)
    assert [voter.person for voter in voters if voter.username == "user2"] == ["Person user2"]
    coordinator.keep(
        coordinator.roster_store.load().with_key("crypto-user/user3", key_of("new").public)
    )
    warning = str(next(policy_warnings(coordinator.roster_store.load(), has_cluster=True)))
    assert warning.startswith("Person user3 must approve any policy change")


def test_reset_starts_the_policy_history_again_and_records_why(coordinator, tmp_path):
    coordinator.change(STRICTER_POLICY)
    earlier = coordinator.write_file(
        coordinator.change(SHEET_POLICY, "user1", "user2", "user3")
    )
    other, roster_file = PolicyEnv(tmp_path / "other"), coordinator.roster_store
    fresh = other.change(SHEET_POLICY)
    with pytest.raises(RefusedError, match="P9"):
        PolicyEnv(tmp_path / "there", OTHER_CLUSTER).roster_store.review(
            other.path, resets_policy=True
        )
    roster_file.reset_policy(
        roster_file.review(other.path, resets_policy=True), (), other.path, "Lost"
    )
    assert roster_file.load() == fresh
    assert [entry.text("reason") for entry in coordinator.journal.find("policy_reset")] == [
        "Lost"
    ]
    with pytest.raises(RefusedError, match="P8"):
        roster_file.review(earlier)
