# SPDX-License-Identifier: Apache-2.0
"""Who must log in for a change of people, what a leaver keeps, and what arrives meanwhile."""

from contextlib import closing, suppress
from dataclasses import replace
from datetime import timedelta
from hashlib import sha256

import pytest

from approver_gui.errors import HsmRefusedError, TokenFileError
from approver_gui.features.setup.people.change import PeopleChange
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.running.state import RunOptions
from approver_gui.features.setup.running.stops import ChangeStep, PartState
from approver_gui.features.setup.steps import SetupStep
from approver_gui.journal import JournalEvent
from approver_gui.keys.team.roster import dump, present_terms
from approver_gui.signing.messages import Secret
from approver_gui.tokens.voters import Policy
from tests.features.setup.change_harness import (
    USER3_LEAVES,
    ChangeHarness,
    enable_mfa,
    is_stop_of_kind,
    lost_key_of,
    preview_change,
    replacing_user3,
    user_config,
)
from tests.features.setup.runs import password_of, refusing
from tests.hsm.approvers import key_of, signed

pytestmark = pytest.mark.linux_only("coordinators need Linux")


class MfaTeam(ChangeHarness):
    """A team whose people also sign login challenges."""

    def approve(self, stop, *people):
        if stop.kind:
            super().approve(stop, *people)
        else:
            reply = signed(stop.token.saved.path.read_bytes(), people[0].username)
            (self.drive / f"{stop.token.digest.hex()[:8]}.json").write_bytes(reply)
            self.runner.poll()


@pytest.mark.long
def test_replacement_finishes_if_admin_and_owner_use_mfa(tmp_path):
    team = MfaTeam(tmp_path)
    for name in ("admin", "user1"):
        enable_mfa(team.session(name), name)
    assert (
        sum(
            "uses MFA" in str(it) for it in preview_change(team, replacing_user3(team)).warnings
        )
        == 2
    )
    team.finish(replacing_user3(team))
    assert team.users() == {"admin", "user1", "user2", "user4"}
    assert team.shares("user4") == {"release-key": {"user2", "user4"}}


@pytest.mark.long
def test_challenge_is_announced_expires_and_is_sent_once_if_another_key_signed_it(tmp_path):
    team = MfaTeam(tmp_path)
    enable_mfa(team.session("user1"), "user1")
    runner, announced = team.open(USER3_LEAVES), []
    runner.state.options = RunOptions(announce=announced.append)
    stop = team.until(lambda stop: isinstance(stop, stops.ApprovalsStop)).stop
    assert replace(stop, operation=None) == stops.ApprovalsStop(
        SetupStep.USERS, (user_config("user1"),), (), stops.SimpleTally(1, 1), stop.token
    )
    message = "user1, sign the login challenge with your MFA key"
    assert [*map(str, announced), str(stop.operation)] == [message, message]
    with pytest.raises(TokenFileError, match="not signed"):
        runner.add_files([stop.token.saved.path])
    earlier = tmp_path / "earlier.json"
    earlier.write_bytes(signed(stop.token.saved.path.read_bytes(), "user1"))
    team.setup.skipped = timedelta(minutes=11)
    assert runner.poll().stop.token.is_expired
    assert not stop.token.saved.path.exists()
    team.setup.skipped = timedelta()
    runner.replace_token()
    stop = team.until(lambda stop: isinstance(stop, stops.ApprovalsStop)).stop
    with pytest.raises(TokenFileError, match="not for this login"):
        runner.add_files([earlier])
    team.approve(stop, user_config("user2"))
    assert isinstance(team.runner.poll().stop, stops.FailureStop)
    assert team.setup.site.event_names().count("login_refused") == 1


@pytest.mark.long
def test_preview_stops_for_locked_owner_and_for_registration_with_mfa(tmp_path):
    team = ChangeHarness(tmp_path)
    enable_mfa(team.session("user2"), "user2")
    assert "user2 uses MFA" in str(
        preview_change(team, PeopleChange(lost=lost_key_of("user2"))).stops[0]
    )
    with closing(team.flow.commands.ceremonies().session) as session:
        session.open_session()
        for _ in range(6):
            with suppress(HsmRefusedError):
                session.log_in("user1", user_config("user1").role, Secret("not-the-password"))
    assert "user1 must log in, but" in str(team.open(USER3_LEAVES).run().stop.error.detail)


@pytest.mark.long
def test_departed_owners_key_is_an_open_step_until_it_is_replaced(tmp_path):
    team, change = ChangeHarness(tmp_path), PeopleChange(leaving=(user_config("user1"),))
    team.set_policy(Policy(one_vote_a_person=True))
    row = preview_change(team, change).rows[-1]
    assert (str(row.title), row.state) == (
        "Replace the approval key of user1",
        PartState.SKIPPED,
    )
    change = replace(change, lost=lost_key_of("user1"))
    runner = team.open(change)
    runner.state.options = RunOptions(is_scripted=True)
    stop = team.until(lambda stop: isinstance(stop, stops.VisitStop)).stop
    assert stop == stops.VisitStop(
        user_config("user1"), 1, 1, True, True, True, 0, is_password_reset=True
    )
    with refusing(
        "Cannot make this change",
        "The leaver knows this password of user1.",
        "Give the successor's new password for this user.",
    ):
        runner.begin_visit(password_of("user1"))
    for _ in range(2):
        runner.begin_visit(password_of("successor"))
    assert team.setup.site.event_names().count("login_refused") == 1
    runner.close()
    team.keys["user1"] = "user4"
    rows = team.finish(change, restarts=True).changes
    done = [row.kind for row in rows if row.state is PartState.DONE]
    assert done == [ChangeStep.RESET, ChangeStep.POLICY, ChangeStep.REGISTER]
    (owner,) = (it for it in team.roster.members if it.username == "user1")
    assert (owner.key, owner.person) == (key_of("user4").public, "")
    assert {it.username for it in present_terms(team.roster).people} == {"user2", "user3"}


@pytest.mark.long
@pytest.mark.parametrize("name", ["user1", "user2"])
def test_preview_warns_of_a_reset_only_for_the_executors_own_password(tmp_path, name):
    warnings = preview_change(
        ChangeHarness(tmp_path), PeopleChange(lost=lost_key_of(name), has_executor=True)
    ).warnings
    assert any("cannot sign until" in str(it) for it in warnings) == (name == "user1")


@pytest.mark.long
def test_leavers_ssh_key_is_a_step_on_the_executors_host(tmp_path):
    team, title = ChangeHarness(tmp_path), "Delete any SSH key of user3 on the executor's host"
    change = replace(USER3_LEAVES, has_executor=True)
    assert str(preview_change(team, change).rows[-1].title) == title
    team.drive = tmp_path / "new folder"
    runner = team.open(change)
    stop = team.until(lambda stop: isinstance(stop, stops.ManualStop)).stop
    digest = sha256(dump(team.roster)).hexdigest()[:8]
    file = team.drive / f"roster-{digest}.json"
    assert (stop.step, stop.is_advice, file.exists()) == (SetupStep.HOST, True, True)
    assert str(stop.message) == (
        f"Copy {file} to the executor's host and run these commands there. Give every"
        " coordinator the same roster."
    )
    assert (runner.host_code, runner.run().stop) == (f"executor-{digest}", stop)
    notes = team.flow.services.journal.find(JournalEvent.PEOPLE_CHANGE_NOTED)
    assert [len(entry.texts("listings")) for entry in notes] == [1]
    row = team.finish(change).changes[-1]
    assert str(team.seen[-1].instructions[-1].title) == title
    assert "cannot check" in str(row.note)


@pytest.mark.long
def test_policy_approvals_from_before_and_during_a_pause_count(tmp_path):
    team = ChangeHarness(tmp_path)
    team.set_policy(Policy(one_vote_a_person=True))
    team.open(USER3_LEAVES)
    first = team.until(is_stop_of_kind(ChangeStep.POLICY)).stop
    team.approve(first, user_config("user1"))
    team.runner.pause()
    team.approve(first, user_config("user2"))
    clock = team.setup.site.clock
    team.setup.site.clock = lambda: clock() + timedelta(minutes=1)
    team.open(USER3_LEAVES).run()
    team.runner.poll()
    assert team.roster.policy_number == 2
    team.runner.close()


@pytest.mark.long
def test_approval_counts_once_its_public_key_reaches_the_roster(tmp_path):
    team = ChangeHarness(tmp_path)
    roster_file, whole = team.flow.services.roster_file, team.roster
    team.open(USER3_LEAVES)
    members = tuple(it for it in whole.members if it.username != "user2")
    roster_file.save(replace(whole, members=members))
    stop = team.until(is_stop_of_kind(ChangeStep.UNSHARE)).stop
    team.approve(stop, user_config("user1"), user_config("user2"))
    assert team.runner.poll().stop.approved == ("user1",)
    roster_file.load()
    roster_file.save(whole, {"crypto-user/user2"})
    team.runner.poll()
    assert team.shares("user1") == {"release-key": {"user2"}}
    team.runner.close()
