# SPDX-License-Identifier: Apache-2.0
"""Tests for registrations that a colleague has signed, and for the ways out."""

from functools import partial

import pytest

from approver_gui.cli.coordinator import execute_command
from approver_gui.errors import RefusedError
from approver_gui.features.setup.people.change import Newcomer, PeopleChange
from approver_gui.features.setup.running.stops import FinishedStop, RegistrationStop
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.flows.people.key_doubts import KeyDoubt
from approver_gui.tokens.voters import Policy
from tests.cli.codes import DONE, REFUSED, USAGE
from tests.cli.console import run_directly
from tests.cli.setup_site import USERS, InProcessSite
from tests.features.setup.change_harness import ChangeHarness, user_config
from tests.features.setup.runs import Run
from tests.hsm.approvers import approved, key_of, public_pem, signed

pytestmark = [pytest.mark.linux_only("coordinators need Linux"), pytest.mark.long]


@pytest.fixture
def run(tmp_path):
    run = Run(tmp_path)
    yield run
    run.runner.close()


def reply(folder, token, name):
    (folder / f"{name}.json").write_bytes(signed(token, name))
    (folder / f"{name}.pem").write_bytes(public_pem(name))


def with_own_key(roster):
    return {it.username for it in roster.members if it.key == key_of(it.username).public}


def test_second_key_that_arrives_just_before_the_confirmation_stops_it(run):
    stop = run.until(RegistrationStop).stop
    run.sign(stop, "user2")
    shown = run.runner.poll().stop
    reply(run.drive, stop.token.saved.path.read_bytes(), "user3")
    with pytest.raises(RefusedError, match="Different keys"):
        run.runner.register_key()
    assert run.runner.poll().stop.key_fingerprint == shown.key_fingerprint


def test_second_key_stops_a_registration_until_there_is_a_new_token(run):
    stop = run.until(RegistrationStop).stop
    run.sign(stop, "user3")
    reply(run.drive, stop.token.saved.path.read_bytes(), "user3")
    assert run.runner.poll().stop.warning is None
    run.sign(stop, "user2")
    with pytest.raises(RefusedError, match="Different keys"):
        run.runner.register_key()
    for path in run.drive.glob("user3*"):
        path.unlink()
    assert run.runner.poll().stop.has_conflict
    run.runner.replace_token()
    assert run.until(FinishedStop).stop.warnings == ()


@pytest.mark.parametrize("is_running", [True, False])
def test_late_second_key_warns_until_the_first_is_confirmed(run, is_running):
    token = run.until(RegistrationStop).stop.token.saved.path.read_bytes()
    run.until(RegistrationStop, user=user_config("user3"))
    reply(run.drive, token, "user1")
    if is_running:
        assert run.runner.poll().facts.key_doubts
    run.restart()
    progress = run.until(FinishedStop)
    assert "keys answered the registration of user2" in str(progress.stop.warnings[0])
    report = run.runner.flow.report()
    assert "extract" not in str(report.outcome)
    assert "keys answered the registration of user2" in str(report.outcome)
    run.runner.confirm_key(*progress.facts.key_doubts)
    reply(run.drive, token, "user1")
    run.restart()
    assert run.runner.run().stop.warnings == ()


def execute(run, label, *approvers):
    """Sign a file with ``execute`` and these users' approvals, and return standard error."""
    folder = run.site.folder / label
    folder.mkdir()
    payload = folder / "payload.txt"
    payload.write_text(label)
    token = folder / "token.json"

    def approve(_seconds):
        for name in approvers:
            if not (path := folder / f"{name}.json").exists():
                path.write_bytes(approved(token.read_bytes(), name))

    connection = run.plan.target.connection
    recognition = ClusterRecognition(run.site.places, run.clock)
    recognition.approach(connection)
    context = execute_command.ExecuteContext(
        partial(run.site.context().dependencies.open_hsm, connection),
        recognition.journal,
        run.clock,
        run.site.places.roster_file,
        approve,
        recognition=recognition,
    )
    ended = run_directly(
        partial(execute_command.run, context=context),
        *("execute", "--connect", "embedded:x", "--as", "user1", "--role", "crypto-user"),
        *("--sign", payload, "--key", "release-key", "--out", folder / "signature"),
        *("--mechanism", "ecdsa", "--out-token", token, "--watch", folder, "--wait", 60),
        typed=lambda _prompt: "password of user1",
    )
    assert ended.code == DONE, ended.err
    return ended.err


def test_execute_warns_once_about_a_counted_key_until_it_is_confirmed(run):
    token = run.until(RegistrationStop).stop.token.saved.path.read_bytes()
    run.until(RegistrationStop, user=user_config("user3"))
    reply(run.drive, token, "user1")
    doubts = run.until(FinishedStop).facts.key_doubts
    warning = "able to approve as user2"
    assert execute(run, "counted", "user2", "user3").count(warning) == 1
    assert warning not in execute(run, "others", "user1", "user3")
    run.runner.confirm_key(*doubts)
    assert warning not in execute(run, "confirmed", "user2", "user3")


def test_registering_again_leaves_everyone_with_their_own_key(run):
    run.sign(run.until(RegistrationStop).stop, "user3")
    run.runner.poll()
    run.runner.register_key()
    run.sign(run.until(RegistrationStop).stop, "user3")
    progress = run.runner.poll()
    assert "user3 and user2 both compare" in str(progress.stop.warning)
    assert "new key" not in str(progress.stop.warning)
    run.runner.register_again(*progress.facts.key_doubts)
    run.restart()
    run.sign(run.until(RegistrationStop, user=user_config("user2")).stop, "user3")
    assert "not theirs" in str(run.runner.poll().stop.warning)
    run.runner.replace_token()
    progress = run.until(FinishedStop)
    assert progress.stop.warnings == ()
    assert with_own_key(progress.facts.roster) == set(USERS)
    assert "user2" in str(progress.facts.rehearsed.approvers)


def test_newcomer_registers_again_but_a_key_in_the_policy_needs_its_own_change(tmp_path):
    team = ChangeHarness(tmp_path)
    team.set_policy(Policy(rejection_blocks=True))
    with pytest.raises(RefusedError, match="Cannot register again"):
        team.setup.runner.register_again(
            KeyDoubt("crypto-user/user2", key_of("user2").public.fingerprint())
        )
    joining = tuple(Newcomer(user_config(name), (team.key,)) for name in ("user4", "user5"))
    runner = team.open(PeopleChange(joining))
    team.keys["user4"] = "user5"
    with pytest.raises(RefusedError, match="used before"):
        team.until(lambda stop: isinstance(stop, FinishedStop))
    team.keys.clear()
    runner.register_again(*runner.facts.key_doubts)
    assert not team.until(lambda stop: isinstance(stop, FinishedStop)).facts.key_doubts
    assert with_own_key(team.roster) == {*USERS, "user4", "user5"}


def test_command_stops_for_two_keys_and_lets_a_user_register_again(tmp_path):
    site = InProcessSite(tmp_path)
    site.write_plan(without="rehearse = true\n")
    signers = {"user1": ["user1", "user2"]}

    def sign_tokens(_seconds):
        for token in site.registrations.glob("registration-*.json"):
            owner = token.name.split("-")[1]
            for name in signers.get(owner, [owner]):
                reply(site.registrations, token.read_bytes(), name)
            token.unlink()

    site.pauses = sign_tokens
    ended = site.run()
    assert ended.code == REFUSED
    assert "Different keys signed" in ended.err
    signers["user1"] = ["user2"]
    ended = site.run()
    assert ended.code == REFUSED
    assert "--register-again user1" in ended.err
    assert f"Fingerprint: {key_of('user2').public.fingerprint().hex()}" in ended.err
    assert "openssl pkey" in ended.err
    assert site.run("--confirm-key", "user3").code == USAGE
    assert "able to approve as" in site.run("--wait", 0).err
    assert "able to approve as" not in site.run("--confirm-key", "user1", "--wait", 0).err
    assert site.run().code == REFUSED
    signers.clear()
    ended = site.run("--register-again", "user1")
    assert ended.code == DONE, ended.err
    assert "able to approve as" not in ended.out + ended.err
