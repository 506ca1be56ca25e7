# SPDX-License-Identifier: Apache-2.0
"""Tests for the complete contents of ``SetupRunner``'s stops, and for its refusals."""

from contextlib import closing
from datetime import timedelta

import pytest

from approver_gui.errors import ApproverError, HsmRefusedError, NewPasswordError
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.running.state import ADMIN, RunOptions
from approver_gui.features.setup.running.stops import PasswordStop, PasswordUse, VisitStop
from approver_gui.features.setup.steps import SetupStep, rehearse
from approver_gui.flows.ceremony.operations.kinds import key_cautions
from approver_gui.signing.messages import Secret
from approver_gui.tokens.codec import digests, parse
from tests.features.setup.runs import NOT_NOW, USER1, USER2, USER3, Run, password_of, refusing
from tests.hsm.approvers import approved, key_of, public_pem, signed

pytestmark = pytest.mark.linux_only("coordinators need Linux")
NO_APPROVALS = (NOT_NOW, "No approvals are being collected.", "Start it again.")


@pytest.fixture
def run(tmp_path):
    run = Run(tmp_path)
    yield run
    run.runner.close()


@pytest.mark.long
def test_new_password_is_checked_by_logging_in_if_the_cluster_was_activated_meanwhile(run):
    run.until(PasswordStop, is_new=True)
    with closing(run.new_runner()) as other:
        other.flow.activate(password_of("admin"))
    with pytest.raises(HsmRefusedError):
        run.runner.give_password(password_of("someone else"))
    assert run.runner.progress.passwords_held == ()


@pytest.mark.long
def test_existing_password_never_activates_a_cluster_that_was_restored_meanwhile(run):
    run.until(PasswordStop, is_new=True)
    unactivated = run.site.state.read_bytes()
    run.until(VisitStop)
    run.restart()
    run.until(PasswordStop, is_new=False)
    run.site.state.write_bytes(unactivated)
    with pytest.raises(HsmRefusedError):
        run.runner.give_password(password_of("admin"))
    assert not run.runner.flow.read_facts().is_activated


@pytest.mark.long
def test_visit_and_registration_state_their_position_and_explain_each_refusal(run):
    runner = run.runner
    assert run.until(VisitStop).stop == VisitStop(
        USER2, 1, 3, True, True, True, 2, (USER3, USER1)
    )
    assert (runner.offer(()), runner.findings_for_script(())) == (False, (False, ()))
    with refusing(*NO_APPROVALS):
        runner.token_parcel()
    with pytest.raises(NewPasswordError, match="Password for user2: "):
        runner.begin_visit(Secret("short"))

    runner.choose_person(USER3)
    stop = run.until(stops.RegistrationStop).stop
    assert stop == stops.RegistrationStop(USER3, 1, 3, stop.token, others=(USER2, USER1))
    with refusing(*NO_APPROVALS):
        runner.token_parcel()
    with refusing(
        NOT_NOW,
        "The signed file and the public key are missing.",
        "Have the token signed, and provide both files.",
    ):
        runner.register_key()
    reply, key = run.backups / "signed.json", run.backups / "key.pem"
    reply.write_bytes(signed(stop.token.saved.path.read_bytes(), "user3"))
    key.write_bytes(public_pem("user2"))
    runner.add_files([reply])
    with pytest.raises(ApproverError, match=r"(?i)signature"):
        runner.add_files([reply, key])
    assert runner.findings_for_script(()) == (False, ())
    assert runner.findings_for_script((("own.pem", public_pem("user3")),)) == (True, ())
    assert runner.poll().stop.key_fingerprint == key_of("user3").public.fingerprint()

    run.skipped = timedelta(minutes=11)
    with refusing(
        NOT_NOW,
        "Its session has ended, so its token is no longer valid.",
        "Start the registration again, and have the new token signed.",
    ):
        runner.register_key()
    run.skipped = timedelta()
    assert runner.forget_secrets().passwords_held == ()
    runner.replace_token()
    assert runner.run().stop == VisitStop(USER3, 1, 3, False, True, True, 2, (USER2, USER1))
    run.answer(runner.run().stop)
    runner.run()
    runner.use_folder(run.backups)
    assert runner.run().stop.token.saved.path.parent == run.backups
    runner.use_folder(run.drive)
    assert run.until(PasswordStop).stop == PasswordStop(ADMIN, PasswordUse.USERS)
    assert run.until(VisitStop).stop == VisitStop(USER2, 2, 3, True, True, True, 2, (USER1,))

    stop = run.until(stops.RegistrationStop).stop
    reply = signed(stop.token.saved.path.read_bytes(), "user3")
    assert runner.offer((("signed.json", reply), ("key.pem", public_pem("user3"))))
    assert "user3" in str(runner.poll().stop.warning)
    runner.replace_token()
    stop = runner.run().stop
    run.sign(stop, "user2")
    assert (stop.user, runner.poll().stop.warning) == (USER2, None)
    runner.abort()
    with pytest.raises(ApproverError):
        runner.register_key()
    assert USER2 in runner.refresh().facts.unregistered()


@pytest.mark.long
def test_script_creates_all_users_first_and_confirms_the_key_and_its_test_signature(run):
    runner, config = run.runner, run.plan.cluster_config.key
    run.until(PasswordStop)
    with pytest.raises(NewPasswordError, match="Password for admin: "):
        runner.give_password(Secret("short"))
    run.until(VisitStop)
    runner.state.options = RunOptions(is_scripted=True, creates_users_first=True)
    visits = []
    while not isinstance(stop := runner.run().stop, stops.KeyStop):
        if isinstance(stop, VisitStop):
            visits.append((stop.user, stop.is_new, stop.needs_password, stop.registers))
        run.answer(stop)
    users = (USER1, USER2, USER3)
    assert visits == [
        *((user, True, True, False) for user in users),
        *((user, False, False, True) for user in users),
    ]
    assert stop == stops.KeyStop(config, 3, key_cautions(config, runner.facts.team))
    assert len(list(run.drive.glob("user?-*.json"))) == 3  # a script deletes no signed files
    assert runner.forget_secrets().stop == PasswordStop(USER1, PasswordUse.KEY)
    run.until(stops.KeyStop)
    runner.generate_key()
    assert runner.forget_secrets().stop == PasswordStop(USER1, PasswordUse.TEST_SIGNATURE)

    stop = run.until(stops.ApprovalsStop).stop
    assert stop == stops.ApprovalsStop(SetupStep.REHEARSE, users, (), stop.tally, stop.token)
    token, file = stop.token.saved.path.read_bytes(), run.backups / "signed.json"
    with refusing(
        NOT_NOW,
        "These files do not approve the open token.",
        "Choose the files that were saved after signing this token.",
    ):
        runner.add_files([stop.token.saved.path])
    file.write_bytes(approved(token, "user2"))
    runner.add_files([file])
    assert runner.poll().stop.approved == ("user2",)
    assert runner.findings_for_script(()) == (False, ())
    assert runner.findings_for_script((("b.json", approved(token, "user3")),)) == (True, ())
    progress = runner.run()
    assert isinstance(progress.stop, stops.FinishedStop)
    assert progress.facts.rehearsed.approvers == ("user2", "user3")
    operation_id = digests(parse(token))[0].hex()[:8]
    assert f"operation {operation_id} signed" in str(rehearse(progress.facts).proven)
    assert [bool(str(note)) for note in progress.notes] == [True]
    assert runner.pause().stop == runner.refresh().stop == progress.stop


@pytest.mark.long
def test_admin_quorum_stops_name_the_value_the_admins_and_the_use_of_the_password(tmp_path):
    run = Run(tmp_path, ("admin", "sam"))
    with closing(run.runner) as runner:
        admins = run.plan.cluster_config.admins
        others = (admins[1], USER2, USER3, USER1)
        assert run.until(VisitStop).stop == VisitStop(
            ADMIN, 1, 5, False, False, True, 2, others
        )
        run.answer(run.until(stops.RegistrationStop, user=USER1).stop)
        runner.state.options = RunOptions(is_scripted=True)
        assert runner.forget_secrets().stop == PasswordStop(ADMIN, PasswordUse.QUORUM)
        stop = run.until(stops.RaiseQuorumStop).stop
        assert (stop.value, stop.admins, bool(stop.cautions)) == (2, admins, True)
        stop = run.until(stops.ApprovalsStop).stop
        assert (stop.step, stop.approvers, stop.approved) == (SetupStep.QUORUM, admins, ())
        run.skipped = timedelta(minutes=11)
        assert runner.poll().stop.token.is_expired
        assert runner.findings_for_script(()) == (False, ())
        with refusing(*NO_APPROVALS):
            runner.token_parcel()
