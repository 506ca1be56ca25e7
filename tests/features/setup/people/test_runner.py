# SPDX-License-Identifier: Apache-2.0
"""Adding, removing and replacing people, with a new runner at every stop where that works."""

from dataclasses import replace
from datetime import timedelta
from types import SimpleNamespace

import pytest

from approver_gui.errors import RefusedError
from approver_gui.features.setup.people.change import (
    ChangeRecord,
    LostKey,
    Newcomer,
    PeopleChange,
    pending_change,
)
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.running.stops import ChangeStep, PartState
from approver_gui.flows.people.policy import policy_warnings
from approver_gui.journal import JournalEvent
from approver_gui.keys.team.roster import present_terms
from approver_gui.settings import AppFolders
from approver_gui.tokens.codec import parse
from approver_gui.tokens.voters import Policy
from tests.features.setup.change_harness import (
    USER3_LEAVES,
    ChangeHarness,
    preview_change,
    replacing_user3,
    user_config,
)
from tests.features.setup.runs import NOT_NOW, refusing
from tests.flows.ceremony.replies import token_rejection
from tests.hsm.approvers import key_of

pytestmark = pytest.mark.linux_only("coordinators need Linux")


@pytest.mark.long
def test_a_replacement_needs_three_passwords_and_leaves_the_set_up_finished(tmp_path):
    team = ChangeHarness(tmp_path)
    team.set_policy(Policy(required_persons=frozenset({"User3"}), one_vote_a_person=True))
    team.finish(replacing_user3(team))
    assert (team.roster.policy_number, team.roster.policy.required_persons) == (2, set())
    asked = [it.user.username for it in team.seen if hasattr(it, "user")]
    assert asked == ["user1", "admin", "user4", "user4"]  # the last one is the registration
    assert team.shares("user1") == {"release-key": {"user2", "user4"}}
    assert team.users() == {"admin", "user1", "user2", "user4"}
    assert {it.username for it in team.roster.members} == {"user1", "user2", "user4"}
    assert team.runner.progress.passwords_held == ()
    assert pending_change(team.flow.services.journal) is None
    assert isinstance(team.setup.new_runner().run().stop, stops.FinishedStop)


@pytest.mark.long
def test_a_replacement_under_all_rules_repeats_nothing_after_being_killed(tmp_path):
    team = ChangeHarness(tmp_path, ("admin", "admin2"))
    second = team.second_key()
    team.set_policy(Policy(required_persons=frozenset({"User3"}), one_vote_a_person=True))
    before = team.setup.changes()["execution_begun"]
    progress = team.finish(replacing_user3(team, second, admin="admin2"), restarts=True)
    kinds = [stop.kind.value for stop in team.seen if isinstance(stop, stops.ApprovalsStop)]
    # user3 is required but cannot approve an admin operation, so that rule is ended first
    assert " ".join(kinds) == "policy create share share policy unshare unshare delete"
    assert team.setup.changes()["execution_begun"] - before == 6
    assert {row.state for row in progress.changes} == {PartState.DONE}
    assert team.shares("user4") == {
        "release-key": {"user2", "user4"},
        "second": {"user1", "user4"},
    }
    review = next(stop for stop in team.seen if isinstance(stop, stops.ReviewStop))
    assert "no longer requires an approval from User3" in str(review.warnings[-1])
    terms = present_terms(team.roster)
    assert (team.roster.policy_number, terms.policy) == (3, Policy(one_vote_a_person=True))
    assert {it.username for it in terms.people} == team.users()


@pytest.mark.long
def test_the_first_admin_is_replaced_by_another_admin(tmp_path):
    team = ChangeHarness(tmp_path, ("admin", "admin2"))
    change = PeopleChange(
        (Newcomer(user_config("admin3"), person="Three"),), (user_config("admin"),)
    )
    assert "An admin who stays" in str(
        team.open(replace(change, admin="admin")).run().stop.error
    )
    team.finish(change, restarts=True)
    assert {name for name in team.users() if "admin" in name} == {"admin2", "admin3"}
    assert [it.person for it in team.roster.members if it.username == "admin3"] == ["Three"]
    assert isinstance(team.setup.new_runner().run().stop, stops.FinishedStop)


@pytest.mark.long
@pytest.mark.parametrize("names", [("user2", "user3"), ("user3", "admin2")])
def test_a_loss_in_a_later_step_stops_before_the_first_change(tmp_path, names):
    team = ChangeHarness(tmp_path, ("admin", "admin2"))
    before = team.setup.changes()
    team.open(PeopleChange(leaving=tuple(map(user_config, names))))
    stop = team.until(lambda stop: isinstance(stop, stops.FailureStop)).stop
    assert "The lockout would be permanent" in str(stop.error.detail)
    assert (team.setup.changes(), pending_change(team.flow.services.journal)) == (before, None)


@pytest.mark.long
def test_an_owner_loses_other_keys_but_is_not_deleted(tmp_path):
    team = ChangeHarness(tmp_path)
    team.second_key()
    progress = team.finish(PeopleChange(leaving=(user_config("user2"),)))
    assert "user2 owns second and cannot be deleted" in str(progress.stop.warnings[0])
    assert progress.changes[-1].state is PartState.SKIPPED
    assert set(team.shares("user2")) == {"second"}
    (ended,) = team.flow.services.journal.find(JournalEvent.PEOPLE_CHANGE_ENDED)
    assert ended.text("outcome") == "incomplete"


@pytest.mark.long
@pytest.mark.parametrize("required", [(), ("User2",)])
def test_a_lost_key_is_replaced_and_the_policy_is_renewed_if_it_can_be(tmp_path, required):
    team = ChangeHarness(tmp_path)
    team.set_policy(Policy(one_vote_a_person=True, required_persons=frozenset(required)))
    old, new = (key_of(name).public.fingerprint() for name in ("user2", "user4"))
    team.open(PeopleChange(lost=(LostKey(user_config("user2"), old.hex()),)))
    stop = team.until(lambda stop: isinstance(stop, stops.RegistrationStop)).stop
    with refusing(
        NOT_NOW,
        "The token was signed with the key that is being replaced.",
        "Create a new key, request a new token, and sign it with that key.",
    ):
        team.answer(stop)
    team.runner.replace_token()
    team.keys["user2"] = "user4"
    stop = team.until(lambda stop: isinstance(stop, stops.FinishedStop), restarts=True).stop
    named = {it.fingerprint for it in present_terms(team.roster).people}
    assert (new in named, bool(stop.warnings)) == (not required, bool(required))


@pytest.mark.long
@pytest.mark.parametrize("kind", [ChangeStep.POLICY, ChangeStep.UNSHARE])
def test_a_rejection_holds_a_step_also_after_a_restart(tmp_path, kind):
    team = ChangeHarness(tmp_path)
    team.set_policy(Policy(rejection_blocks=True))
    change = PeopleChange(leaving=(user_config("user3"),))
    team.open(change)
    stop = team.until(lambda stop: getattr(stop, "kind", None) is kind).stop
    token = parse(stop.token.saved.path.read_bytes())
    if kind is ChangeStep.POLICY:
        token = SimpleNamespace(approval_data=token.body)
    team.runner.offer((token_rejection(token, "user3"),))
    team.runner.run()
    team.runner.close()
    team.open(change)
    stop = team.until(lambda stop: getattr(stop, "kind", None) is kind).stop
    team.approve(stop, user_config("user1"), user_config("user2"))
    stop = team.runner.run().stop
    if kind is ChangeStep.UNSHARE:
        assert stop.findings
        assert [file.rejection.username for file in stop.rejections] == ["user3"]
        team.runner.close()
        return
    assert (stop.needs_reason, "user3" in str(stop.warnings[0])) == (True, True)
    with refusing(
        NOT_NOW,
        "An approver rejected this operation",
        "Give a reason for overriding the rejection.",
    ):
        team.runner.confirm()
    with pytest.raises(RefusedError, match="Give a reason"):
        team.runner.confirm(" ")
    with pytest.raises(RefusedError, match="user3"):
        team.runner.findings_for_script(())
    assert team.roster.policy_number == 1
    team.runner.confirm("user3 has left")
    team.runner.run()
    assert team.roster.policy_number == 2
    team.runner.abandon()
    assert pending_change(team.flow.services.journal) is None


@pytest.mark.long
@pytest.mark.parametrize("is_lifted", [False, True])
def test_a_rejection_that_version_0_4_0_noted_applies_until_its_user_approves(
    tmp_path, is_lifted
):
    team = ChangeHarness(tmp_path)
    team.set_policy(Policy(rejection_blocks=True))
    change, journal = PeopleChange(leaving=(user_config("user3"),)), team.flow.services.journal
    record = ChangeRecord(journal, change)
    record.start(())
    message = "user3 rejected the operation: I stay"
    record.note(rejected_by="user3", words=message, change="Remove user3")
    team.open(change)
    stop = team.until(lambda stop: getattr(stop, "kind", None) is ChangeStep.POLICY).stop
    assert [file.rejection.reason for file in stop.rejections] == ["I stay"]
    team.approve(stop, user_config("user1"), user_config("user3" if is_lifted else "user2"))
    stop = team.runner.run().stop
    assert isinstance(stop, stops.ReviewStop) is not is_lifted
    assert team.roster.policy_number == 1 + is_lifted
    team.runner.close()


@pytest.mark.long
def test_another_computer_needs_the_roster_and_the_owners_login(tmp_path):
    team = ChangeHarness(tmp_path)
    team.flow.services.roster_file.export(tmp_path / "roster.json")
    team.setup.site.places = AppFolders.under(tmp_path / "other")
    change = replacing_user3(team, owners=("user1",))
    team.open(change)
    stop = team.until(lambda stop: isinstance(stop, stops.FailureStop)).stop
    assert "Import the roster" in str(stop.error.detail)
    roster_file = team.runner.flow.services.roster_file
    changes = roster_file.review(tmp_path / "roster.json")
    roster_file.take(changes, changes.to_be_named, tmp_path / "roster.json")
    team.finish(change)
    assert team.shares("user1") == {"release-key": {"user2", "user4"}}
    assert "setup_begun" not in team.setup.site.event_names()


@pytest.mark.long
def test_with_an_executor_the_keys_are_changed_by_commands_on_its_host(tmp_path):
    team = ChangeHarness(tmp_path)
    team.finish(replacing_user3(team, has_executor=True), restarts=True)
    first, last = (stop for stop in team.seen if isinstance(stop, stops.ManualStop))
    update, share, unshare = (item.lines[-1].split() for item in first.instructions)
    assert update[5:7] == ["--lock", "user4"]
    assert (share[8:10], unshare[8:10]) == (["--share", "user4"], ["--unshare", "user3"])
    pinned = last.instructions[0].lines[0].split()[4]
    assert "user3" in (team.drive / update[4]).read_text()
    assert "user3" not in (team.drive / pinned).read_text()
    assert {it.user.username for it in team.seen if hasattr(it, "use")} == {"admin"}
    assert "user3" not in team.users()


@pytest.mark.long
def test_a_later_listing_without_the_hosts_result_refuses_the_confirmation(tmp_path):
    team = ChangeHarness(tmp_path)
    team.open(replacing_user3(team, has_executor=True))
    team.until(lambda stop: isinstance(stop, stops.ManualStop))

    def list_later(*names):
        def edit(known):
            (key,) = known.keys
            at = key.listed_at + timedelta(minutes=1)
            key = replace(key, shared_with=frozenset(names), listed_at=at)
            return replace(known, keys=(key,))

        team.flow.services.recognition.known_keys.update(edit)

    list_later("user2", "user3", "user4")
    with refusing(
        NOT_NOW,
        "The cluster does not show the result of this step: Stop sharing release-key with"
        " user3.",
        "Run its command on the executor's host, then list the keys on this computer again.",
    ):
        team.runner.acknowledge_advice()
    list_later("user2", "user4")
    team.until(lambda stop: isinstance(stop, stops.FinishedStop))


@pytest.mark.long
def test_an_owner_who_left_stays_out_of_later_policies(tmp_path):
    team = ChangeHarness(tmp_path)
    team.set_policy(Policy(one_vote_a_person=True))
    team.finish(PeopleChange(leaving=(user_config("user1"),)))
    team.finish(PeopleChange((Newcomer(user_config("user4")),)))
    people = {it.username for it in present_terms(team.roster).people}
    assert people == {"user2", "user3", "user4"}
    (warning,) = map(str, policy_warnings(team.roster, has_cluster=True))
    assert warning.startswith("user1 left the approval policy")


@pytest.mark.long
def test_a_warning_that_only_lost_the_date_of_its_listing_is_not_confirmed_again(tmp_path):
    team = ChangeHarness(tmp_path)
    shown = preview_change(team, USER3_LEAVES).warnings
    assert any("based on the key listing" in str(warning) for warning in shown)
    team.open(USER3_LEAVES, shown)
    team.until(lambda stop: isinstance(stop, stops.ApprovalsStop))
    assert not any(isinstance(stop, stops.ReviewStop) for stop in team.seen)
    team.runner.close()


@pytest.mark.long
def test_a_change_warns_about_the_reserve_only_if_it_falls(tmp_path):
    team = ChangeHarness(tmp_path)
    assert preview_change(team, replacing_user3(team)).warnings == ()
    warnings = preview_change(team, USER3_LEAVES).warnings
    assert any("Key release-key: 2 can approve" in str(it) for it in warnings)
