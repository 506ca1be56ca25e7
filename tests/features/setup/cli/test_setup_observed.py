# SPDX-License-Identifier: Apache-2.0
"""Tests that ``cluster setup`` uses the record of keys and reports only what it observed."""

import json
import shutil
from contextlib import closing
from datetime import timedelta

import pytest

from approver_gui.cli.exit_codes import ExitCode
from approver_gui.features.setup.login import Login
from approver_gui.features.setup.people.change import unfinished_change
from approver_gui.features.setup.planning.writer import open_plan
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.requests import DeleteKey
from approver_gui.hsm.types import KeyClass, KeyFilter, Role
from approver_gui.settings import AppFolders
from approver_gui.signing.messages import Secret
from tests.cli.plan_changes import (
    add_plan_line,
    add_plan_user,
    finished_site,
    recorded_changes,
)
from tests.cli.setup_site import PASSWORD, now, setup_flow_of
from tests.features.setup.change_harness import enable_mfa

pytestmark = pytest.mark.linux_only("coordinators need Linux")


def move_to_another_computer(site):
    """Switch to a computer that has only the roster and the approvers' keys."""
    roster, earlier = setup_flow_of(site).services.roster_file.load(), site.places
    site.places = AppFolders.under(site.folder / "second")
    shutil.copytree(earlier.keys_folder, site.places.keys_folder)
    setup_flow_of(site).services.roster_file.save(roster, [it.user_id for it in roster.members])


def list_keys_later(site):
    site.clock = lambda: now() + timedelta(seconds=5)
    setup_flow_of(site).commands.find_key(
        Login("user1", Role.CRYPTO_USER, Secret(PASSWORD)), "any"
    )


def key_step(ended):
    return next(it for it in json.loads(ended.out)["steps"] if it["step"] == "key")


@pytest.mark.long
def test_a_plan_adds_and_removes_people_on_computers_that_never_ran_the_setup(tmp_path):
    site = finished_site(tmp_path)
    add_plan_user(site)
    move_to_another_computer(site)
    assert "once the owner has listed the keys" in site.run("--dry-run").out
    add_plan_line(site, 'leaving = ["user3"]')
    ended = site.run("--json")
    assert ended.code == ExitCode.DONE, ended.err
    assert "shared with user2, user4." in key_step(ended)["proven"]
    assert setup_flow_of(site).facts.cluster_state.user("user3", "crypto-user") is None
    assert "Nothing to do" in site.run().out


@pytest.mark.long
def test_a_plan_adds_a_person_on_a_computer_that_never_ran_the_setup(tmp_path):
    site = finished_site(tmp_path)
    add_plan_user(site)
    move_to_another_computer(site)
    assert site.run().code == ExitCode.DONE
    rows = (row for section in setup_flow_of(site).report().sections for row in section.rows)
    assert "user2, user3, user4" in [value for _name, value in rows]


@pytest.mark.long
def test_a_new_label_adds_a_second_key_and_both_plans_stay_done(tmp_path):
    site = finished_site(tmp_path)
    first = site.plan.read_text()
    site.edit_plan(("release-key", "second-key"))
    assert site.run().code == ExitCode.DONE
    assert "Nothing to do" in site.run().out
    site.plan.write_text(first)
    assert "Nothing to do" in site.run("--dry-run").out
    known = setup_flow_of(site).services.recognition.known_keys.load()
    assert sorted(key.label for key in known.keys) == ["release-key", "second-key"]


@pytest.mark.long
def test_a_confirmed_host_step_is_open_again_if_a_listing_contradicts_it(tmp_path):
    site = finished_site(tmp_path)
    add_plan_user(site)
    add_plan_line(site, "executor = true")
    code = site.run().out.split("--host-done ")[1].split()[0]
    ended = site.run("--host-done", code, "--json")
    assert ended.code == ExitCode.DONE
    assert "has not seen the key release-key shared with user4" in key_step(ended)["warning"]
    assert "has not seen the key" in site.run().out
    where = site.places, now, open_plan(site.plan).target.connection
    assert unfinished_change(*where) is None
    list_keys_later(site)
    assert str(unfinished_change(*where).change.title()) == "Add user4"
    ended = site.run("--host-done", code)  # the earlier confirmation
    assert (ended.code, "--share user4" in ended.err) == (ExitCode.TOO_FEW, True)


@pytest.mark.long
def test_a_share_made_outside_the_plan_is_shown_and_does_not_stop_it(tmp_path):
    site = finished_site(tmp_path)
    text = site.plan.read_text()
    add_plan_user(site)
    assert site.run().code == ExitCode.DONE
    site.plan.write_text(text)
    ended = site.run("--json")
    assert ended.code == ExitCode.DONE
    assert "also shared with user4" in key_step(ended)["warning"]


@pytest.mark.long
def test_a_plan_warns_of_a_user_who_was_removed_in_the_window(tmp_path):
    site = finished_site(tmp_path)
    plan, text = open_plan(site.plan), site.plan.read_text()
    add_plan_line(site, 'leaving = ["user3"]')
    assert site.run().code == ExitCode.DONE
    site.plan.write_text(text)
    setup_flow_of(site).save_config(
        plan.cluster_config
    )  # the window leaves the saved choices unchanged
    assert (
        "WARNING: The plan does not create these removed users again: user3" in site.run().out
    )


@pytest.mark.long
def test_a_skipped_policy_renewal_is_never_reported_as_done(tmp_path):
    site = finished_site(tmp_path, more="[rules]\nrejection_blocks = true\n")
    members = {it.username: it for it in setup_flow_of(site).facts.roster.members}
    for name in "user2", "user3":
        site.give_keys(f"new-{name}")
        lost = members[name].key.fingerprint().hex()
        site.edit_plan((f'key = "{name}"\n', f'key = "new-{name}"\nlost_key = "{lost}"\n'))
    for _ in range(2):
        ended = site.run("--json")
        rows = {row["step"]: row["state"] for row in json.loads(ended.out)["people"]}
        assert (ended.code, rows["policy"]) == (ExitCode.REFUSED, "skipped")


@pytest.mark.long
def test_a_plan_reports_replaced_hsms_and_continues_once_they_are_confirmed(tmp_path):
    site = finished_site(tmp_path)
    with Cluster.open(site.state) as cluster:
        cluster.set_fault(Fault(FaultKind.HSM_REPLACED, 2))
    add_plan_user(site)
    before = recorded_changes(site)
    for options in (), ("--dry-run",), ("--json",):
        ended = site.run(*options)
        assert (ended.code, "--new-hsms" in ended.err) == (ExitCode.REFUSED, True)
    assert recorded_changes(site) == before
    ended = site.run("--new-hsms")
    assert (ended.code, "done   Share" in ended.out) == (ExitCode.DONE, True), ended.err


def session_of(site, name):
    flow = setup_flow_of(site).commands.ceremonies()
    flow.session.open_session()
    flow.session.log_in(name, Role.CRYPTO_USER, Secret(PASSWORD))
    return flow


@pytest.mark.long
def test_a_plan_does_not_recreate_a_user_who_was_removed_on_another_computer(tmp_path):
    site = finished_site(tmp_path)
    first, text = site.places, site.plan.read_text()
    move_to_another_computer(site)
    add_plan_line(site, 'leaving = ["user3"]')
    assert site.run().code == ExitCode.DONE
    site.places = first
    site.plan.write_text(text)
    assert "does not create these removed users again: user3" in site.run().out
    assert setup_flow_of(site).facts.cluster_state.user("user3", "crypto-user") is None


@pytest.mark.long
def test_a_plan_uses_the_stored_key_list_if_the_owner_uses_mfa(tmp_path):
    site = finished_site(tmp_path)
    move_to_another_computer(site)
    enable_mfa(session_of(site, "user1"), "user1")
    add_plan_line(site, 'leaving = ["user3"]')
    assert "sign the login challenge" in site.run("--wait", "0").err


@pytest.mark.long
def test_a_plan_warns_if_its_key_was_deleted(tmp_path):
    site = finished_site(tmp_path, key_lines="destroyable = true\n")
    with closing(session_of(site, "user1").session) as session:
        for key_class in KeyClass.PRIVATE, KeyClass.PUBLIC:
            session.ask(DeleteKey(KeyFilter(label="release-key", key_class=key_class)))
    list_keys_later(site)
    assert "is missing from the last key list" in site.run().out


@pytest.mark.long
def test_a_typed_password_is_never_taken_as_the_successors_name(tmp_path):
    site = finished_site(tmp_path)
    (owner,) = (it for it in setup_flow_of(site).facts.roster.members if it.username == "user1")
    site.edit_plan(('key = "user1"', f'lost_key = "{owner.key.fingerprint().hex()}"'))
    add_plan_line(site, 'leaving = ["user1"]')
    assert "Who takes over user1?" in site.run_bare(typed=lambda _prompt: PASSWORD).err
    assert PASSWORD not in site.places.journal_file.read_text()


@pytest.mark.long
def test_a_successor_cannot_keep_the_departed_owners_password(tmp_path):
    site = finished_site(tmp_path)
    (owner,) = (it for it in setup_flow_of(site).facts.roster.members if it.username == "user1")
    site.give_keys("successor")
    lost = owner.key.fingerprint().hex()
    site.edit_plan(('key = "user1"\n', f'key = "successor"\nlost_key = "{lost}"\n'))
    add_plan_line(site, 'leaving = ["user1"]')
    assert "must not already approve" in site.run("--dry-run").out
    site.edit_plan(("lost_key", 'successor = "User2"\nlost_key'))
    refused = site.run().err
    assert "The leaver knows this password" in refused
    assert "twice, as user2 and as user1" in refused
    ended = site.run("--json", user1="another password")
    done = [row for row in json.loads(ended.out)["people"] if row["state"] == "done"]
    assert len(done) == 2, ended.err
    assert "User2" in {it.person for it in setup_flow_of(site).facts.roster.members}
    assert "Until then" not in str(done)
    for run in ended, site.run(user1="another password"):
        assert (run.code, "can approve as" in run.out + run.err) == (ExitCode.DONE, False)
