# SPDX-License-Identifier: Apache-2.0
"""Tests of ``cluster setup`` with a finished plan whose people change."""

import json
from contextlib import closing

import pytest

from approver_gui.cli.exit_codes import ExitCode
from approver_gui.features.setup.flow import open_setup
from approver_gui.features.setup.planning.writer import open_plan, write_plan
from approver_gui.hsm.requests import FinishMfa, StartMfa
from approver_gui.hsm.types import Role
from approver_gui.journal import JournalEvent
from approver_gui.signing.messages import Secret
from approver_gui.signing.token_file import with_signatures
from approver_gui.tokens.codec import digests, dump, parse
from tests.cli.plan_changes import (
    add_plan_line,
    add_plan_user,
    finished_site,
    recorded_changes,
    site_with_lost_key,
)
from tests.cli.setup_site import PASSWORD, USERS
from tests.keys.stand_ins import PASSPHRASE

pytestmark = pytest.mark.linux_only("coordinators need Linux")


@pytest.mark.long
def test_a_plan_replaces_a_person_under_an_admin_quorum_and_a_policy(tmp_path):
    site = finished_site(tmp_path, ("admin", "admin2"), "[rules]\nrequires_sheet = true\n")
    add_plan_user(site)
    add_plan_line(site, 'leaving = ["user3"]\nacting_admin = "admin2"')
    plan = open_plan(site.plan)
    assert b'leaving = ["user3"]' in write_plan(plan, site.plan)
    before = site.event_names()
    assert "later  Delete the user user3" in site.run("--dry-run").out
    assert site.event_names() == before
    ended = site.run("--json")
    assert ended.code == ExitCode.DONE, ended.err
    steps = [row["step"] for row in json.loads(ended.out)["people"] if row["state"] == "done"]
    assert " ".join(steps) == "create register share policy unshare delete roster"
    assert "WARNING: Key release-key" not in ended.err  # The reserve is unchanged.
    assert "Checked against the keys of user1" in ended.err
    assert "WARNING: This computer has not seen" not in ended.err
    assert "Nothing to do" in site.run().out


@pytest.mark.long
def test_a_change_waits_for_a_signature_and_continues(tmp_path):
    site = finished_site(tmp_path)
    add_plan_user(site)
    site.edit_plan(('key = "user4"\n', ""))
    ended = site.run("--wait", "0")
    assert ended.code == ExitCode.TOO_FEW
    assert "Signed files from user4 are missing" in ended.out
    site.plan.write_text(site.plan.read_text() + 'key = "user4"\n')
    count = len(recorded_changes(site))
    assert site.run().code == ExitCode.DONE
    assert recorded_changes(site)[count:] == ["registration_begun", "execution_begun"]


@pytest.mark.long
def test_an_omitted_name_an_owner_and_a_mistyped_leaver_change_nothing(tmp_path):
    site = finished_site(tmp_path)
    text, before = site.plan.read_text(), recorded_changes(site)
    for edit, message in (
        (('["user2", "user3"]', '["user2"]'), "still shared with user3, whom the plan omits"),
        (("version = 1\n", 'version = 1\nleaving = ["user1"]\n'), "cannot be deleted"),
        (("version = 1\n", 'version = 1\nleaving = ["usr3"]\n'), "has no user usr3"),
    ):
        site.plan.write_text(text.replace(*edit))
        ended = site.run()
        assert (ended.code, message in ended.out + ended.err) == (ExitCode.REFUSED, True)
    assert recorded_changes(site) == before


@pytest.mark.long
def test_a_lost_key_is_named_by_its_words_and_replaced_once(tmp_path):
    site = site_with_lost_key(tmp_path)
    count, journal = len(recorded_changes(site)), site.places.journal_file.read_bytes()
    ended = site.run()
    assert ended.code == ExitCode.DONE, ended.err
    assert recorded_changes(site)[count:] == ["registration_begun", "rules_changed"]
    assert "Nothing to do" in site.run().out
    site.places.journal_file.write_bytes(journal)  # like a computer that has only the roster
    assert site.run().code == ExitCode.DONE
    assert len(recorded_changes(site)) == count


@pytest.mark.long
@pytest.mark.parametrize("is_removed", [True, False])
def test_a_lost_key_is_replaced_although_the_roster_was_edited_first(tmp_path, is_removed):
    site = site_with_lost_key(tmp_path)
    flow = open_setup(open_plan(site.plan).target, site.context().dependencies)
    key = None if is_removed else site.store(site.places.keys_folder).key_info("fresh").public
    user_id, count = "crypto-user/user2", len(recorded_changes(site))
    flow.read_facts()
    flow.services.roster_file.save(
        flow.services.roster_file.load().with_key(user_id, key), {user_id}
    )
    ended = site.run()
    assert ended.code == ExitCode.DONE, ended.err
    assert recorded_changes(site)[count:] == ["registration_begun", "rules_changed"]
    assert "Nothing to do" in site.run().out


@pytest.mark.long
def test_with_an_executor_the_command_waits_until_the_hosts_commands_are_confirmed(tmp_path):
    site = finished_site(tmp_path)
    add_plan_user(site)
    add_plan_line(site, 'executor = true\nleaving = ["user3"]')
    ended = site.run()
    assert ended.code == ExitCode.TOO_FEW
    assert 0 < ended.err.index("--lock user4") < ended.err.index("--share user4")
    first, before = ended.out.split("--host-done ")[1].split()[0], recorded_changes(site)
    for options in (), ("--host-done", "host"):
        ended = site.run(*options)
        assert (ended.code, "--lock user4" in ended.err) == (ExitCode.TOO_FEW, True)
    assert recorded_changes(site) == before
    for _ in range(2):  # the first code does not confirm the later command
        ended = site.run("--host-done", first)
        assert (ended.code, "--lock" in ended.err) == (ExitCode.TOO_FEW, False)
        assert "done   Delete the user user3" in ended.out
    last = ended.out.split("--host-done ")[1].split()[0]
    assert site.run("--host-done", last).code == ExitCode.DONE


@pytest.mark.long
@pytest.mark.parametrize("newcomer", ["user4", "user3"])
def test_a_newcomer_cannot_register_the_leavers_key(tmp_path, newcomer):
    site = finished_site(tmp_path)
    original = site.plan.read_text()
    add_plan_line(site, 'leaving = ["user3"]')
    if newcomer == "user3":
        assert site.run().code == ExitCode.DONE
        site.plan.write_text(original)
    else:
        add_plan_user(site)
        site.edit_plan(('key = "user4"', 'key = "user3"'))
    ended = site.run()
    assert ended.code == ExitCode.REFUSED
    assert f"The key for {newcomer} belongs to crypto-user/user3" in ended.err


@pytest.mark.long
def test_a_plan_names_mfa_first_and_finishes_with_the_signed_challenge(tmp_path):
    site = finished_site(tmp_path, more="[rules]\nrequires_sheet = true\n")
    plan = open_plan(site.plan)
    session = open_setup(plan.target, site.context().dependencies).commands.ceremonies().session
    session.open_session()
    session.log_in("admin", Role.ADMIN, Secret(PASSWORD))
    site.give_keys("admin")
    store = site.store(site.places.keys_folder)
    with closing(session), closing(store.unlock("admin", Secret(PASSPHRASE))) as key:
        token = parse(session.ask(StartMfa("admin", Role.ADMIN)).file)
        reply = dump(with_signatures(token, [key.sign(digest) for digest in digests(token)]))
        session.ask(FinishMfa(reply, store.key_info("admin").public.pem()))
    table = '[[users]]\nname = "admin"\nrole = "admin"\nkey = "admin"\n'
    site.plan.write_text(site.plan.read_text() + table)
    site.edit_plan(('["user2", "user3"]', '["user2"]'))
    add_plan_line(site, 'leaving = ["user3"]')
    assert "WARNING: admin uses MFA" in site.run("--dry-run").out
    ended = site.run()
    assert "done   Delete the user user3" in ended.out, ended.err


@pytest.mark.long
def test_a_policy_change_without_approvals_is_kept_for_the_next_run(tmp_path):
    site = finished_site(tmp_path, more="[rules]\nrequires_sheet = true\n")
    site.edit_plan(*((f'key = "{name}"\n', "") for name in USERS[1:]))
    site.edit_plan(('["user2", "user3"]', '["user2"]'))
    add_plan_line(site, 'leaving = ["user3"]')
    stored = []
    for _ in range(2):
        ended = site.run("--wait", "0")
        assert ended.code == ExitCode.TOO_FEW, ended.err
        stored += (line for line in ended.err.splitlines() if line.startswith("Kept"))
    assert stored == [stored[0]] * 2


@pytest.mark.long
def test_a_plan_records_who_stays_but_a_dry_run_does_not(tmp_path):
    site = finished_site(tmp_path)
    flow = open_setup(open_plan(site.plan).target, site.context().dependencies)
    member = next(it for it in flow.read_facts().roster.members if it.username == "user3")
    account = f"left admin/admin2 {member.key.fingerprint().hex()} {member.user_id}"
    flow.services.journal.record(JournalEvent.PEOPLE_CHANGE_STARTED, accounts=(account,))
    flow.services.journal.record(JournalEvent.PEOPLE_CHANGE_ENDED, outcome="finished")
    assert 'staying = ["user3"]' in site.run().err
    add_plan_line(site, 'staying = ["User3"]')
    assert "admin2" not in site.run("--dry-run").err
    assert not flow.services.journal.find(JournalEvent.PERSON_STAYS)
    assert "admin2" not in site.run().err
    assert flow.services.journal.find(JournalEvent.PERSON_STAYS)
