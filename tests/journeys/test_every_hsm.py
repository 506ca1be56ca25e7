# SPDX-License-Identifier: Apache-2.0
"""Changes of users while an HSM is being added or unreachable, in commands and the window."""

from contextlib import closing
from datetime import timedelta

import pytest

from approver_gui.errors import RefusedError
from approver_gui.features.setup.cluster.aws_answers import no_credentials
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.ui.people_form import PeopleAction
from approver_gui.flows.ceremony.operations.admin import DeleteUserOperation
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.types import Role
from approver_gui.journal import JournalEvent
from approver_gui.signing.messages import Secret
from tests.features.setup.cluster.conftest import isolate_aws_environment  # noqa: F401
from tests.features.setup.runs import CLUSTER, SUBNETS, Run
from tests.features.setup.ui.people_stage import PeopleStage
from tests.hsm.approvers import approved
from tests.journeys.missing_hsms import (
    ADMINS,
    MISSED_HSM,
    disconnect_hsms,
    execute_as_admin,
    finished_at_aws,
)
from tests.ui.findings import rows, visible_text

pytestmark = [pytest.mark.linux_only("coordinators need Linux"), pytest.mark.long]


def exists(file, name="user3"):
    with Cluster.open(file) as cluster:
        return any(it.username == name for it in cluster.status().accounts)


def delete(run, pause=None):
    return execute_as_admin(run, "--delete-user", "user3", pause=pause)


def test_execute_keeps_its_approvals_until_the_new_hsm_is_active(tmp_path):
    run = finished_at_aws(tmp_path, ADMINS)
    run.plane.is_joining = True
    with pytest.raises(RefusedError, match="would miss this change"):
        delete(run)
    run.plane.is_joining, joining = False, [False, True, True, True]

    def pause(seconds):
        assert exists(run.site.state)
        assert seconds >= 10 or joining[1:]  # By the last round, each one queries AWS.
        if not run.plane.is_joining:
            reply = approved((run.backups / "t.json").read_bytes(), *ADMINS, role="admin")
            (run.drive / "reply.json").write_bytes(reply)
        run.plane.is_joining = joining.pop()

    ended = delete(run, pause)
    assert "AWS is adding an HSM" in ended.err
    assert ("Completed" in ended.out, joining, exists(run.site.state)) == (True, [], False)


@pytest.mark.parametrize("has_credentials", [True, False])
def test_execute_reports_a_deletion_that_missed_an_hsm(tmp_path, has_credentials):
    def refuse(_choice):
        raise no_credentials("NoCredentialsError")

    run = finished_at_aws(tmp_path)
    if not has_credentials:
        run.site.aws = refuse
    disconnect_hsms(run.site.state, 1)
    ended = delete(run)
    assert (MISSED_HSM in ended.out, "Completed" in ended.out) == (True, False)
    assert ("Cannot check whether AWS" in ended.err) != has_credentials


def test_plan_waits_for_a_new_hsm_and_repeats_a_missed_deletion(tmp_path):
    run = finished_at_aws(tmp_path, ADMINS)
    site, seen, waits = run.site, set(), []
    site.edit_plan((SUBNETS, f'id = "{CLUSTER}"\n'), ("rehearse = true", 'leaving = ["user3"]'))
    site.edit_plan(('[[users]]\nname = "user3"\nrole = "crypto-user"\n', ""), (', "user3"', ""))

    def pause(_seconds):
        """Add an HSM while each token is approved, and lose one before the deletion."""
        waits.append(run.plane.is_joining)
        assert len(waits) < 60
        run.plane.is_joining &= waits[-4:] != [True] * 4
        for file in list(site.registrations.rglob("*.json")):
            if b"approval_data" in (token := file.read_bytes()) and token not in seen:
                is_admin = file.name.startswith("user-")
                names, role = (
                    (ADMINS, "admin") if is_admin else (("user1", "user2"), "crypto-user")
                )
                reply = file.with_name(f"reply{len(seen)}.json")
                reply.write_bytes(approved(token, *names, role=role))
                seen.update((token, reply.read_bytes()))
                run.plane.is_joining = True
                disconnect_hsms(site.state, missing if is_admin else 0)

    site.pauses, missing = pause, 1
    passwords = {name: f"password of {name}" for name in site.everybody}
    ended = site.run(**passwords)
    assert "Waiting: further HSM" in ended.err, ended.err
    assert MISSED_HSM in ended.err, ended.err
    disconnect_hsms(site.state, missing := 0)
    assert (site.run(**passwords).code, exists(site.state)) == (0, False)


def test_plan_only_warns_if_a_third_hsm_may_have_been_deleted_on_purpose(tmp_path):
    run = Run(tmp_path)
    run.restart(hsms=3)
    run.until(stops.FinishedStop)
    site = run.site
    site.edit_plan(("rehearse = true", 'leaving = ["user3"]'), (', "user3"', ""))
    site.edit_plan(('[[users]]\nname = "user3"\nrole = "crypto-user"\n', ""))

    def pause(seconds):
        run.skipped += timedelta(seconds=30 * seconds)
        for file in list(site.registrations.rglob("*.json")):
            if file.stem != "reply" and b"approval_data" in (token := file.read_bytes()):
                file.with_stem("reply").write_bytes(approved(token, "user1", "user2"))

    site.pauses = pause
    passwords = {name: f"password of {name}" for name in ("admin", *site.everybody)}
    disconnect_hsms(site.state, 1)
    ended = site.run(**passwords)
    assert (ended.code, MISSED_HSM in ended.err) == (0, True), ended.out + ended.err
    disconnect_hsms(site.state, 0)  # It was only unreachable.
    ended = site.run(**passwords)
    assert (ended.code, exists(site.state)) == (0, False), ended.out + ended.err


def test_plan_names_the_command_that_repairs_a_partly_created_user(tmp_path):
    run = Run(tmp_path)
    stop = run.until(stops.VisitStop).stop
    disconnect_hsms(run.site.state, 1)
    run.answer(stop)
    run.runner.close()
    disconnect_hsms(run.site.state, 0)
    passwords = {name: f"password of {name}" for name in ("admin", *run.site.everybody)}
    ended = run.site.run("--wait", 0, **passwords)
    assert "execute --create-user" in ended.err
    assert execute_as_admin(run, "--create-user", stop.user.username).code == 0
    assert "inconsistent" not in run.site.run("--wait", 0, **passwords).out


def test_people_tab_waits_for_a_new_hsm(setup_journey, simulated_aws):
    setup_journey.open()
    setup_journey.plan_new_aws_cluster(simulated_aws)
    setup_journey.plan()
    setup_journey.start()
    setup_journey.finish()
    user, file = setup_journey.user, simulated_aws.state_file
    user.choose_from_menu("Team")
    page = setup_journey.coordinator.window.controller.team
    page.table.selectRow([row[1] for row in rows(page.rows)].index("robin"))
    simulated_aws.is_joining = True
    user.click("Replace person")
    user.type("Newcomer's HSM user name", "dana")
    user.click("Start")
    setup_journey.run_until("AWS is adding an HSM|Read the warnings")
    if "Read the warnings" in user.text:
        user.click("Continue anyway")
    user.read("AWS is adding an HSM")
    assert not exists(file, "dana")
    flow = setup_journey.coordinator.context.flow  # runs the window's single operations
    user.click("Pause")
    user.read("The change is paused")
    flow.session.log_in("admin", Role.ADMIN, Secret(setup_journey.password("admin")))
    with pytest.raises(RefusedError, match="would miss this change"):
        flow.run(DeleteUserOperation("robin", Role.CRYPTO_USER))
    user.click("Continue the change")
    user.read("AWS is adding an HSM")
    simulated_aws.is_joining = False
    user.wait(lambda: "AWS is adding" not in user.text, "the end of the wait")


@pytest.mark.parametrize("still_missing", [0, 1])
def test_people_tab_stops_at_a_missed_deletion(qtbot, tmp_path, still_missing):
    with closing(PeopleStage(qtbot, tmp_path)) as stage:
        stage.open_people()
        stage.confirm(stage.people_form(PeopleAction.REMOVE, "user3"))
        while not (
            isinstance(stage.stop, stops.PasswordStop) and stage.stop.user.username == "admin"
        ):
            stage.answer_stop()
        disconnect_hsms(file := tmp_path / "the.cluster", 1)
        stage.answer_stop()
        assert MISSED_HSM in visible_text(stage.page)
        disconnect_hsms(file, still_missing)
        stage.press()
        while not isinstance(stage.stop, stops.FinishedStop):
            stage.answer_stop()
        assert (MISSED_HSM in visible_text(stage.view)) == bool(still_missing)
        disconnect_hsms(file, 0)
        assert exists(file) == bool(still_missing)


def test_people_tab_only_warns_if_the_cluster_had_a_third_hsm(qtbot, tmp_path):
    with closing(PeopleStage(qtbot, tmp_path)) as stage:
        stage.open_people()
        stage.context.journal.record(JournalEvent.SESSION_OPENED, hsms=3)
        stage.confirm(stage.people_form(PeopleAction.REMOVE, "user3"))
        while not isinstance(stage.stop, stops.FinishedStop | stops.FailureStop):
            stage.answer_stop()
        assert isinstance(stage.stop, stops.FinishedStop)
        assert MISSED_HSM in visible_text(stage.view)
