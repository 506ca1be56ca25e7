# SPDX-License-Identifier: Apache-2.0
"""How the doubt about a change that may have missed an HSM begins, lasts and ends."""

import errno
import json
import os
from contextlib import closing
from dataclasses import replace
from functools import partial

import pytest

from approver_gui.cli.coordinator.missed_hsms import record_gone
from approver_gui.errors import (
    HsmOutcomeUnknownError,
    HsmRefusedError,
    JournalError,
    RefusedError,
)
from approver_gui.features.evidence.history import CeremonyIndex
from approver_gui.features.setup.cluster.aws_answers import no_credentials
from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.flow import open_setup
from approver_gui.features.setup.login import Login
from approver_gui.features.setup.planning.writer import open_plan
from approver_gui.flows.ceremony.operations.admin import (
    ChangePasswordOperation,
    CreateUserOperation,
    DeleteUserOperation,
)
from approver_gui.flows.cluster.missed_hsms import SentUserChange, UserChangeKind
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.requests import ChangePassword, CreateUser, LogIn
from approver_gui.hsm.types import Role
from approver_gui.journal import JournalEvent
from approver_gui.signing.checks import Verdict
from approver_gui.signing.messages import Secret
from approver_gui.text import say
from approver_gui.ui.coordinator.cluster.cluster_details import HsmGoneDialog, MissedHsmsPanel
from tests.cli.console import run_directly
from tests.cli.plan_changes import finished_site, recorded_changes, site_with_lost_key
from tests.cli.setup_site import PASSWORD
from tests.features.setup.ui.people_stage import PeopleStage
from tests.flows.cluster_harness import fail_after
from tests.journeys.missing_hsms import (
    MISSED_HSM,
    disconnect_hsms,
    execute_as_admin,
    finished_at_aws,
)

pytestmark = [pytest.mark.linux_only("coordinators need Linux"), pytest.mark.long]


def hide_an_hsm(site):
    """Disconnect an HSM in such a way that the user list does not show it."""
    with Cluster.open(site.state) as cluster:
        cluster.set_fault(Fault(FaultKind.PARTIAL_PASSWORD_HIDDEN))
    disconnect_hsms(site.state, 1)


def doubts(ended):
    assert ended.code == 0, ended.err
    return [it for it in json.loads(ended.out).get("warnings", ()) if MISSED_HSM in it]


def flow_of(site):
    flow = open_setup(open_plan(site.plan).target, site.context().dependencies)
    flow.read_facts()
    return flow


def doubts_after(site, *operations):
    flow = flow_of(site).commands.ceremonies()
    with closing(flow.session):
        flow.session.open_session()
        flow.session.log_in("admin", Role.ADMIN, Secret(PASSWORD))
        for operation in operations:
            flow.run(operation)
        return len(flow.session.missed_hsms.warnings())


def password(name):
    return ChangePasswordOperation(name, Role.CRYPTO_USER, Secret("another password"))


def test_replaced_key_is_in_doubt_until_the_plan_repeats_it_on_all_hsms(tmp_path):
    site = site_with_lost_key(tmp_path)
    hide_an_hsm(site)
    for options in (), (), ("--dry-run",):
        (warning,) = doubts(site.run("--json", *options))
        assert "the old key could still approve" in warning
    assert warning in str(flow_of(site).report().outcome)
    count = len(recorded_changes(site))
    disconnect_hsms(site.state, 0)
    assert doubts(site.run("--json")) == []
    assert recorded_changes(site)[count:] == ["registration_begun"]
    assert MISSED_HSM not in str(flow_of(site).report().outcome)
    assert "Nothing to do" in site.run().out


def test_password_is_in_doubt_until_execute_repeats_it_on_all_hsms(tmp_path):
    run = finished_at_aws(tmp_path)
    change = partial(execute_as_admin, run, "--json", "--change-password")
    hide_an_hsm(run.site)
    (warning,) = doubts(change("user3"))
    assert "1 of 2" in warning
    assert doubts(change("user3")) == [warning]
    disconnect_hsms(run.site.state, 0)
    assert doubts(change("user2")) == [warning]
    assert doubts(change("user3")) == []


def test_only_the_user_list_of_all_hsms_confirms_a_deletion(tmp_path):
    site = finished_site(tmp_path)
    hide_an_hsm(site)
    assert (
        doubts_after(site, CreateUserOperation("temp", Role.CRYPTO_USER, Secret(PASSWORD))) == 1
    )
    assert doubts_after(site, DeleteUserOperation("temp", Role.CRYPTO_USER)) == 1
    assert doubts_after(site) == 1
    disconnect_hsms(site.state, 0)
    assert doubts_after(site) == 0
    disconnect_hsms(site.state, 1)
    assert doubts_after(site) == 0


def test_hsm_gone_ends_the_doubt_and_lowers_the_expected_count(tmp_path):
    site = finished_site(tmp_path)
    hide_an_hsm(site)
    assert doubts_after(site, password("user3")) == 1
    command = partial(record_gone, places=site.places, clock=site.clock)
    gone = partial(run_directly, command, "hsm", "gone", "--reason")
    with pytest.raises(RefusedError):
        gone(" ")
    assert "user3" in gone("deleted at AWS").out
    assert doubts_after(site, password("user2")) == 0
    assert "Nothing was recorded" in gone("again").out


def test_team_tab_shows_the_doubt_until_the_hsm_is_recorded_as_gone(qtbot, tmp_path):
    with closing(PeopleStage(qtbot, tmp_path)) as stage:
        window = stage.open_people().window()
        change = SentUserChange(UserChangeKind.NEW_KEY, "user3", "crypto-user", 2, 3)
        stage.context.flow.session.missed_hsms.record_shortfall(change)
        window.controller.team.refresh.click()
        panel = window.findChild(MissedHsmsPanel)
        qtbot.waitUntil(panel.isVisible)
        assert MISSED_HSM in panel.message_label.text()
        panel.gone.click()
        dialog = window.findChild(HsmGoneDialog)
        assert dialog.missing_input()
        qtbot.keyClicks(dialog.reason, "deleted at AWS")
        dialog.primary.click()
        qtbot.waitUntil(panel.isHidden)
        (entry,) = stage.context.journal.find(JournalEvent.HSM_GONE)
        assert entry.text("reason") == "deleted at AWS"


def last_operation(site):
    index = CeremonyIndex()
    for entry in flow_of(site).entries():
        index.take(entry)
    return index.ceremonies[-1]


@pytest.mark.parametrize("is_unknown", [False, True])
def test_past_operation_shows_the_doubt_until_it_ends(tmp_path, is_unknown):
    site = finished_site(tmp_path)
    hide_an_hsm(site)
    if is_unknown:
        lost = HsmOutcomeUnknownError(say("Lost"), say("No response."), say("Check."))
        site.faults[ChangePassword] = fail_after(lost)
    assert doubts_after(site, password("user3")) == 1
    assert str(last_operation(site).message()).count("change the password again") == 1
    flow_of(site).missed_hsms.record_gone("deleted at AWS")
    operation = last_operation(site)
    assert "change the password again" not in str(operation.message())
    assert operation.verdict is (Verdict.STOP if is_unknown else Verdict.GOOD)


def test_doubt_survives_a_kill_before_the_result_is_recorded(tmp_path):
    site = finished_site(tmp_path)
    hide_an_hsm(site)
    doubts_after(site, password("user3"))
    journal = site.places.journal_file
    journal.write_bytes(journal.read_bytes().rpartition(b'{"act":"execution_done"')[0])
    assert doubts_after(site) == 1


def test_doubt_about_a_replaced_key_survives_a_kill_of_the_plan(tmp_path):
    site = site_with_lost_key(tmp_path)
    hide_an_hsm(site)
    site.run()
    journal = site.places.journal_file
    before, event, rest = journal.read_bytes().rpartition(b'{"act":"registration_done"')
    journal.write_bytes(before + event + rest.splitlines(keepends=True)[0])
    (warning,) = flow_of(site).missed_hsms.warnings()
    assert "the old key could still approve" in str(warning)


def create_in_setup(site, admin_password=PASSWORD):
    admin = Login("admin", Role.ADMIN, Secret(admin_password))
    flow_of(site).create_user(admin, UserConfig("Temp", Role.CRYPTO_USER), Secret(PASSWORD))


def test_setup_records_the_doubt_before_it_creates_a_user(tmp_path):
    site = finished_site(tmp_path)
    hide_an_hsm(site)
    create_in_setup(site)
    assert len(flow_of(site).missed_hsms.warnings()) == 1
    journal = site.places.journal_file
    journal.write_bytes(journal.read_bytes().rpartition(b'{"act":"user_creation_done"')[0])
    (warning,) = flow_of(site).missed_hsms.warnings()
    assert "The creation of temp" in str(warning)


def test_unsent_change_in_the_setup_neither_adds_nor_ends_a_doubt(tmp_path):
    site = finished_site(tmp_path)
    hide_an_hsm(site)
    with pytest.raises(HsmRefusedError):
        create_in_setup(site, "a wrong password")
    assert flow_of(site).missed_hsms.warnings() == ()
    create_in_setup(site)
    create_in_setup(site)  # sends nothing, because the user exists
    assert len(flow_of(site).missed_hsms.warnings()) == 1


def test_setup_keeps_the_doubt_if_it_is_interrupted_after_sending(tmp_path):
    site = finished_site(tmp_path)
    hide_an_hsm(site)
    site.faults[CreateUser] = fail_after(KeyboardInterrupt())
    with pytest.raises(KeyboardInterrupt):
        create_in_setup(site)
    assert len(flow_of(site).missed_hsms.warnings()) == 1


def test_setup_keeps_the_doubt_if_the_outcome_cannot_be_journalled(tmp_path, monkeypatch):
    site = finished_site(tmp_path)
    hide_an_hsm(site)
    write = os.write

    def fail_for_outcome(descriptor, data):
        if b'"act":"user_creation_done"' in bytes(data):
            raise OSError(errno.ENOSPC, "No space left on device")
        return write(descriptor, data)

    monkeypatch.setattr(os, "write", fail_for_outcome)
    with pytest.raises(JournalError):
        create_in_setup(site)
    assert len(flow_of(site).missed_hsms.warnings()) == 1


def test_setup_withdraws_the_doubt_if_it_is_interrupted_before_sending(tmp_path):
    site = finished_site(tmp_path)
    hide_an_hsm(site)
    flow = flow_of(site)
    site.faults[LogIn] = fail_after(KeyboardInterrupt())
    with pytest.raises(KeyboardInterrupt):
        create_in_setup(site)
    assert b'"act":"hsm_missed"' in site.places.journal_file.read_bytes()
    assert flow.missed_hsms.warnings() == ()


def test_refused_change_leaves_no_doubt(tmp_path):
    site = finished_site(tmp_path)
    doubts_after(site, password("user3"))
    hide_an_hsm(site)
    with Cluster.open(site.state) as cluster:
        cluster.set_fault(Fault(FaultKind.SAME_PASSWORD_REFUSED))
    with pytest.raises(HsmRefusedError):
        doubts_after(site, password("user3"))
    assert doubts_after(site) == 0
    assert MISSED_HSM not in str(last_operation(site).message())


def add_an_hsm(site):
    """Add an HSM, while the disconnected one stays disconnected."""
    with Cluster.open(site.state) as cluster:
        cluster.create_hsm()
        with cluster._transaction() as turn:  # The fault applies to the last HSM.
            first, missing, new = turn.state.units
            turn.state = replace(turn.state, units=(first, new, missing))


@pytest.mark.parametrize("has_credentials", [True, False])
def test_added_hsm_does_not_confirm_a_missed_deletion(tmp_path, has_credentials):
    def refuse(_choice):
        raise no_credentials("NoCredentialsError")

    run = finished_at_aws(tmp_path)
    if not has_credentials:
        run.site.aws = refuse
    disconnect_hsms(run.site.state, 1)
    first = execute_as_admin(run, "--delete-user", "user3")
    assert first.err.count("hsm gone") == 1
    assert "hsm gone" not in first.out
    add_an_hsm(run.site)
    run.plane.zones.append("zone-a")
    assert "user3" in doubts(execute_as_admin(run, "--json", "--change-password", "user2"))[0]
    disconnect_hsms(run.site.state, 0)
    execute_as_admin(run, "--delete-user", "user3")
    assert doubts(execute_as_admin(run, "--json", "--change-password", "user2")) == []


def test_repeating_a_change_on_an_added_hsm_keeps_the_doubt(tmp_path):
    site = finished_site(tmp_path)
    hide_an_hsm(site)
    flow = flow_of(site).commands.ceremonies()
    with closing(flow.session):
        flow.session.open_session()
        flow.session.log_in("admin", Role.ADMIN, Secret(PASSWORD))
        flow.run(password("user3"))
        add_an_hsm(site)
        for _ in range(2):
            flow.run(password("user3"))
            assert "2 of 3" in str(*flow.session.missed_hsms.warnings())
    disconnect_hsms(site.state, 0)
    assert doubts_after(site, password("user3")) == 0


def test_plan_repeats_a_doubtful_key_after_the_missed_hsm_is_replaced(tmp_path):
    site = site_with_lost_key(tmp_path)
    missed = flow_of(site).facts.cluster_state.hsms[-1]
    hide_an_hsm(site)
    assert doubts(site.run("--json"))
    disconnect_hsms(site.state, 0)
    with Cluster.open(site.state) as cluster:
        cluster.create_hsm()
        cluster.delete_hsm(missed.serial_number)
    count = len(recorded_changes(site))
    for _ in range(2):
        assert site.run().code == 0
        assert recorded_changes(site)[count:] == ["registration_begun"]


def test_aws_is_queried_only_for_a_doubt_that_the_user_list_could_end(tmp_path):
    flow = flow_of(finished_site(tmp_path))
    counts = [2, 3]

    def confirm():
        flow.missed_hsms.confirm_at_aws(
            flow.read_facts().cluster_state, lambda _cluster: counts.pop()
        )
        return len(flow.missed_hsms.warnings())

    assert (confirm(), counts) == (0, [2, 3])
    change = SentUserChange(UserChangeKind.DELETION, "temp", "crypto-user", 1, 2)
    flow.missed_hsms.record_shortfall(change)
    assert [confirm(), confirm(), confirm()] == [1, 0, 0]


def test_replacement_of_a_gone_hsm_is_still_expected(tmp_path):
    site = finished_site(tmp_path)
    hide_an_hsm(site)
    doubts_after(site, password("user3"))
    disconnect_hsms(site.state, 0)
    doubts_after(site)
    flow_of(site).missed_hsms.record_gone("replaced by AWS")
    disconnect_hsms(site.state, 1)
    assert doubts_after(site, password("user2")) == 1
