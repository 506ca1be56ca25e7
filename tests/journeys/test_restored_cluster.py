# SPDX-License-Identifier: Apache-2.0
"""A team restores its cluster from an older backup, and follows the messages in a terminal."""

import re
import shutil
from contextlib import closing
from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.errors import RefusedError
from approver_gui.features.setup.flow import open_setup
from approver_gui.features.setup.planning.writer import open_plan
from approver_gui.flows.ceremony.operations.admin import DeleteUserOperation
from approver_gui.flows.ceremony.operations.consequences import with_override
from approver_gui.flows.ceremony.reviews.requests import ReviewRequests
from approver_gui.flows.ceremony.reviews.store import RequestStore
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.hsm.types import Role
from approver_gui.journal import JournalEvent
from approver_gui.signing.messages import Secret
from tests.cli.codes import DONE, REFUSED, TOO_FEW
from tests.cli.setup_site import PASSWORD, now
from tests.hsm.embedded.owned import owned_cluster
from tests.journeys.restored_site import (
    NEW,
    OLD,
    TEAM,
    RestoredSite,
    is_quiet,
    stored_site,
    warnings,
)

pytestmark = [pytest.mark.linux_only("coordinators need Linux"), pytest.mark.long]

SAME = ("--same-cluster", OLD)
LEAVING = 'leaving = ["user4"]'


@pytest.fixture
def site(tmp_path) -> RestoredSite:
    return RestoredSite(tmp_path / "site")


def output_of(ended) -> str:
    return ended.out + ended.err


def logins(site) -> list[str]:
    return [
        entry.text("username")
        for entry in site.recorded().journal.find(JournalEvent.LOGIN_TRIED)
    ]


# --- What a restore brings back ---


def test_messages_lead_to_a_cluster_without_the_leaver_and_the_old_key(tmp_path):
    site = stored_site(tmp_path, RestoredSite.change_team)
    roster = site.recorded().roster_file.load()
    site.restore()
    assert site.accepts(user4="user4", user3="user3")

    first = site.finish(*SAME)
    assert first.out.endswith("The backup may lack later changes. Follow the warnings above.\n")
    assert "the passwords and quorum values of its backup" in first.err
    assert "Not checked since the restore: k." in first.out
    assert re.search("user4 was deleted.* under leaving", first.out)
    option = re.search(r"--register-again \w+", first.err)[0].split()
    for wrong_key in ("user3", "stranger"):
        site.keys["user3"] = wrong_key
        assert "signed with another key" in site.run(*option).err
    site.keys["user3"] = "fresh"
    assert "Not checked" not in output_of(site.finish())
    site.apply(top=LEAVING)

    assert is_quiet(site.finish())
    assert site.accepts(user2="user2", user3="fresh")
    assert not site.accepts(user2="user2", user3="user3")
    assert not site.accepts(user2="user2", user4="user4")
    assert site.recorded().roster_file.load().steps == roster.steps


def test_confirming_the_key_and_keeping_the_user_end_the_warnings(tmp_path):
    site = stored_site(tmp_path, RestoredSite.change_team)
    site.restore()
    assert site.log_in("--new-hsms").code == DONE  # The HSMs are confirmed before the ID.
    first = site.finish(*SAME)
    assert "Not checked" not in first.out
    assert "user4 was deleted" in first.out
    assert "key of user3 was replaced on" in first.err

    site.write(*TEAM, "user4", top='staying = ["user4"]')
    assert is_quiet(site.finish("--confirm-key", "user3"))
    assert is_quiet(site.apply(*TEAM, "user4"))


def test_second_restore_raises_the_answered_warnings_again(tmp_path):
    site = stored_site(tmp_path, RestoredSite.change_team)
    site.restore(top=LEAVING)
    site.finish(*SAME, "--confirm-key", "user3")
    site.restore()
    site.replace_hsms("RCN5519D-")
    site.cluster_id = "cluster-w3nd6hrc5yp"
    site.write()
    ended = site.finish("--same-cluster", NEW)
    assert "user4 was deleted" in ended.out
    assert "--register-again user3" in ended.err


def test_team_that_changed_nothing_needs_one_login(tmp_path):
    site = stored_site(tmp_path, RestoredSite.apply)
    site.back_up()
    before = logins(site)
    site.restore()
    assert not is_quiet(site.finish(*SAME))
    assert site.log_in().code == DONE
    assert is_quiet(site.finish())
    assert logins(site) == [*before, "user1"]


def restore_without_later_key(site):
    site.apply()
    site.back_up()
    site.apply(label="later")
    site.restore(label="later")
    # Listings are stored in whole seconds, and the next one must be later than the key.
    site.clock = lambda: now() + timedelta(seconds=1)


def test_missing_key_is_generated_only_under_a_new_label(site):
    restore_without_later_key(site)
    assert "Not checked since the restore: later." in site.finish(*SAME).out
    site.log_in()

    ended = site.run()
    assert ended.code == REFUSED
    assert "The restored cluster has no key later." in ended.out
    assert site.event_names().count("key_making_begun") == 2
    site.apply(label="replacement")
    assert site.event_names().count("key_making_begun") == 3


def test_key_is_unchecked_again_after_a_second_restore(site):
    restore_without_later_key(site)
    site.finish(*SAME)
    site.log_in()
    site.replace_hsms("RCN5519D-")
    site.cluster_id = "cluster-w3nd6hrc5yp"
    site.write(label="later")

    assert "Not checked since the restore: later." in site.finish("--same-cluster", NEW).out
    assert "restore: k, later." in site.execute("--delete-user", "user2").err


def test_key_is_unchecked_if_the_backup_lacks_its_owner(site):
    def write_plan():
        site.write(*TEAM, "user4", label="later", shared=["user2", "user3"])
        site.edit_plan(('owner = "user1"', 'owner = "user4"'))

    site.apply()
    site.log_in()
    site.back_up()
    write_plan()
    site.finish()
    site.restore()
    site.log_in("--new-hsms")
    write_plan()
    assert "Not checked since the restore: later." in site.finish(*SAME).out


def test_repeating_the_former_id_with_new_hsms_states_a_restore(tmp_path):
    site = stored_site(tmp_path, RestoredSite.change_team)
    site.cluster_id = NEW
    site.write()
    assert f"with --new-hsms and --same-cluster {OLD}" in site.finish(*SAME).out
    site.restore()

    ended = site.finish(*SAME, "--new-hsms")

    assert "no effect" not in ended.err
    assert "user4 was deleted" in ended.out
    assert "Not checked since the restore: k." in ended.out
    assert "--register-again user3" in ended.err
    site.finish(*SAME, "--confirm-key", "user3")
    assert "--register-again" not in site.finish(*SAME).err


@pytest.mark.parametrize("first", ["nothing", "login", "plan"])
def test_restore_is_stated_on_a_computer_that_never_knew_the_former_id(site, first):
    site.apply(*TEAM, "user4", shared=["user2", "user3"])
    site.back_up()
    site.change_computer()
    assert site.execute("--delete-user", "user4").code == DONE
    site.restore()
    if first == "login":
        assert site.log_in("--new-hsms").code == DONE
    elif first == "plan":
        site.finish("--new-hsms")

    ended = site.finish(*SAME, "--new-hsms")

    assert f"{OLD} now has the ID {NEW}" in ended.out
    assert "no effect" not in ended.err
    assert "user4 was deleted" in ended.out
    assert "now has the ID" not in site.finish(*SAME, "--new-hsms").out


@pytest.mark.parametrize("is_id_first", [False, True])
def test_deletion_from_before_the_computer_knew_the_id_is_checked(site, is_id_first):
    site.apply(*TEAM, "user4", shared=["user2", "user3"])
    site.back_up()
    site.change_computer()
    assert site.execute("--delete-user", "user4").code == DONE
    assert is_quiet(site.apply())  # The plan gives this computer the ID.
    if is_id_first:
        site.cluster_id = NEW
        site.write()
        assert "user4" not in output_of(site.finish(*SAME))
    site.restore()

    ended = site.finish(*SAME, *(["--new-hsms"] if is_id_first else []))

    assert "user4 was deleted" in ended.out
    site.apply(top=LEAVING)
    assert "user4" not in site.user_names()
    assert is_quiet(site.finish())


def test_old_listing_does_not_count_on_a_computer_that_never_knew_the_former_id(site):
    site.apply(*TEAM, "user4", shared=["user2", "user3"])
    site.back_up()
    site.change_computer()
    site.restore(*TEAM, "user4", shared=["user2", "user3"])
    site.run_as_admin(*SAME, "--new-hsms")
    refused = site.execute("--delete-user", "user4")
    assert (refused.code, "Not checked since the restore: k." in refused.err) == (REFUSED, True)


def test_doubtful_approver_is_named_before_approvals_are_requested(tmp_path):
    site = stored_site(tmp_path, RestoredSite.change_team)
    site.restore(top=LEAVING)
    remarks = site.finish(*SAME).err
    assert remarks.index("may have the former key of user3") < remarks.index("Waiting for")


def test_replacement_finishes_although_the_backup_lacks_the_newcomer(site):
    site.apply("user1", "user4", "user3", shared=["user4"])
    site.back_up()
    site.voters = ["user1", "user4"]
    plan = {"top": LEAVING, "shared": ["user2"]}
    site.apply(**plan)
    assert site.log_in().code == DONE
    roster = site.recorded().roster_file.load()
    site.restore(**plan)

    refused = site.run(*SAME)
    assert "older than the missing users" in refused.err
    assert "--key KEY --out FILE --new-hsms" in refused.err
    assert site.log_in("--new-hsms").code == DONE
    ended = site.finish(*SAME)

    assert "needs the approval of user4" in ended.err
    assert "user4" not in site.user_names()
    assert site.accepts(user1="user1", user2="user2")
    after = site.recorded().roster_file.load()
    assert {(it.user_id, it.key) for it in after.members} == {
        (it.user_id, it.key) for it in roster.members
    }
    assert after.steps == roster.steps
    assert is_quiet(site.finish())


def test_changed_connection_keeps_the_warnings_once_its_hsms_are_confirmed(tmp_path):
    site = stored_site(tmp_path, RestoredSite.change_team)
    assert site.log_in().code == DONE
    site.connect += f" cluster={NEW}"
    site.restore()
    ended = site.log_in("--new-hsms")
    assert f"{OLD} now has the ID {NEW}" in ended.err
    assert "--register-again user3" in site.finish().err


# --- What is not a restore ---


def test_corrected_id_and_later_new_hsms_leave_no_warning(tmp_path):
    site = stored_site(tmp_path, RestoredSite.change_team)
    site.cluster_id = NEW
    site.write()
    assert is_quiet(site.finish(*SAME))
    site.replace_hsms()
    assert len(warnings(site.finish("--new-hsms"))) == 1
    assert is_quiet(site.finish())


@pytest.mark.parametrize("is_restored", [False, True])
def test_option_left_in_a_script_does_not_turn_new_hsms_into_a_restore(tmp_path, is_restored):
    site = stored_site(tmp_path, RestoredSite.apply)
    site.back_up()
    site.cluster_id = NEW
    site.write()
    if is_restored:
        site.restore()
    site.finish(*SAME)
    site.replace_hsms("RCN5519D-")
    assert site.log_in("--new-hsms").code == DONE

    ended = site.finish(*SAME, *(["--new-hsms"] if is_restored else []))

    assert "--same-cluster has no effect" in ended.err
    assert "now has the ID" not in ended.out


def test_refused_cluster_is_not_recorded_as_a_restore(tmp_path):
    site = stored_site(tmp_path, RestoredSite.apply)
    site.cluster_id = NEW
    site.write()
    site.finish(*SAME)
    site.replace_hsms()
    site.finish("--new-hsms")
    owned_cluster(other := site.folder / "other.cluster")
    other.replace(site.state)
    site.replace_hsms("RCN5519D-")
    assert site.run(*SAME, "--new-hsms").code == REFUSED
    assert not site.recorded().journal.find("restore_confirmed")


def test_unchanged_policy_is_refused_on_a_computer_that_lacks_the_id(tmp_path):
    site = stored_site(tmp_path, RestoredSite.apply)
    site.change_computer()
    out = site.folder / "policy.json"
    ended = site.command("roster", "policy", "change", "--out", out, "--as", "user1")
    assert (ended.code, "policy is unchanged" in ended.err) == (REFUSED, True)


@pytest.mark.parametrize("options", [[], ["--dry-run"]])
def test_corrected_typo_is_reported_and_keeps_the_history(tmp_path, options):
    site = stored_site(tmp_path, RestoredSite.change_team)
    site.replace_hsms()
    site.finish("--new-hsms")
    site.cluster_id = OLD[:-1] + "x"
    site.write(top=LEAVING)  # It would be refused if user4 were unknown.
    assert f"{OLD} now has the ID {site.cluster_id}" in site.finish(*options).out
    again = site.finish()
    assert is_quiet(again)
    assert "now has the ID" not in again.out


# --- The key list for a removal ---


def test_dry_run_that_corrects_a_typo_does_not_deny_the_change(tmp_path):
    site = stored_site(tmp_path, RestoredSite.apply)
    assert "Nothing was changed" in site.finish("--dry-run").out
    site.cluster_id = OLD[:-1] + "x"
    site.write()
    ended = site.finish("--dry-run")
    assert site.recorded().known_cluster.cluster_id == site.cluster_id
    assert "Nothing else was changed" in ended.out
    assert "Nothing was changed" not in ended.out


def with_idle_user(site) -> None:
    site.apply("user1", "user2", "user4", shared=["user2"])
    site.write("user1", "user2", top=LEAVING)


@pytest.mark.parametrize(
    ("lister", "cause"), [("user1", "lockout would be permanent"), ("user4", "entry for user1")]
)
def test_removal_stops_after_another_computer_changed_the_shares(tmp_path, lister, cause):
    site = stored_site(tmp_path, with_idle_user)
    record = site.recorded().known_keys.path
    remembered = record.read_bytes()
    site.apply("user1", "user2", "user4")
    owner = ("--as", "user1", "--role", "crypto-user")
    assert site.execute("--unshare", "user2", "--key", "k", *owner).code == DONE
    record.write_bytes(remembered)  # This computer has not seen these two changes.
    site.write("user1", "user2", top=LEAVING)

    ended = site.run_as_admin(**{lister: PASSWORD})

    assert cause in ended.err
    assert site.accepts(user1="user1", user4="user4")


def test_ordinary_removal_needs_one_listing(tmp_path):
    site = stored_site(tmp_path, with_idle_user)
    before = len(logins(site))
    site.finish()
    assert [name for name in logins(site)[before:] if name != "admin"] == ["user1"]


@pytest.mark.parametrize("passwords", [{}, {"user1": "outdated password"}])
def test_script_without_the_owners_password_relies_on_the_remembered_listing(
    tmp_path, passwords
):
    site = stored_site(tmp_path, with_idle_user)
    ended = site.run_as_admin(**passwords)
    assert ended.code == DONE
    assert "Checked against the keys of user1" in ended.out
    assert ("were not listed" in ended.err) == bool(passwords)


def test_enter_skips_the_listing_at_a_prompt(tmp_path):
    site = stored_site(tmp_path, with_idle_user)
    prompts = []

    def typed(prompt):
        prompts.append(prompt.split()[-1])
        return PASSWORD if "admin" in prompt else ""

    assert site.run_bare(typed=typed).code == DONE
    assert prompts == ["user1:", "user4:", "admin:"]


def test_wrong_passwords_at_the_optional_prompt_neither_lock_nor_skip(tmp_path):
    site = stored_site(tmp_path, with_idle_user)
    before = len(logins(site))

    def as_admin(prompt):
        return PASSWORD if "admin" in prompt else "the admin's password"

    for _run in range(3):
        ended = site.run_bare(typed=as_admin)
        assert ended.code != DONE
    assert re.search("(?s)only Enter works.*was not tried.*hsm public-key", ended.err)
    assert logins(site)[before:] == ["user1"] * 2
    assert "user4" in site.user_names()

    shutil.copytree(site.folder, saved := site.folder.with_name("saved"))
    assert site.run_bare(typed=lambda prompt: PASSWORD * ("admin" in prompt)).code == DONE

    shutil.rmtree(site.folder)
    saved.rename(site.folder)
    assert site.log_in().code == DONE
    assert site.run_bare(typed=lambda _prompt: PASSWORD).code == DONE


def test_repeated_runs_with_a_wrong_password_do_not_lock_the_owner(tmp_path):
    site = RestoredSite(tmp_path / "site", admins=("admin", "admin2"))
    with_idle_user(site)
    before = len(logins(site))
    site.pauses = lambda _seconds: None
    for _run in range(3):
        assert site.run_as_admin("--wait", "0", user1="outdated password").code == TOO_FEW
    assert logins(site)[before:].count("user1") == 2


def test_refusal_and_every_command_with_new_hsms_mention_a_restore(tmp_path):
    site = stored_site(tmp_path, RestoredSite.apply)
    site.replace_hsms()
    advice = "After a restore from a backup"
    refused = site.log_in()
    assert (refused.code, refused.err.count(advice)) == (REFUSED, 1)
    accepted = site.log_in("--new-hsms")
    assert (accepted.code, accepted.err.count(advice)) == (DONE, 1)
    assert advice not in output_of(site.log_in())

    site.replace_hsms("RCN9000D-")
    payload = site.folder / "payload.txt"
    payload.write_text("release")
    sign = ("--sign", payload, "--key", "k", "--out", site.folder / "signature", "--new-hsms")
    signed = site.execute(*sign, "--role", "crypto-user", connect=site.connect)
    assert (signed.code, signed.err.count(advice)) == (DONE, 1)


def test_removal_warns_if_all_hsms_are_new_since_the_listing(tmp_path):
    site = stored_site(tmp_path, with_idle_user)
    site.replace_hsms()
    ended = site.run_as_admin("--new-hsms")
    assert ended.code == DONE
    assert "All HSMs are new since the keys of user1" in ended.err


@pytest.mark.parametrize("way", ["plan", "execute"])
def test_deletion_after_a_restore_needs_a_listing_or_a_reason(tmp_path, way):
    site = stored_site(tmp_path, RestoredSite.change_team)
    site.restore()
    site.finish(*SAME)
    site.write(top=LEAVING)

    def delete(*options):
        if way == "plan":
            return site.run_as_admin(*options)
        return site.execute("--delete-user", "user4", *options)

    refused = delete()
    assert refused.code == REFUSED
    assert re.search("(?s)have user1 or user4 log in.*--override-reason", refused.err)
    assert "user4" in site.user_names()

    assert delete("--override-reason", "The key was stolen").code == DONE
    assert "user4" not in site.user_names()
    facts = site.recorded().journal.find(JournalEvent.EXECUTION_BEGUN)[-1].facts
    assert (facts["unchecked_reason"], *facts["unchecked_keys"]) == ("The key was stolen", "k")


def test_listing_is_judged_by_its_date_if_version_0_9_0_accepted_the_hsms(tmp_path):
    site = stored_site(tmp_path, RestoredSite.change_team)
    site.restore()
    recorded = ClusterRecognition(site.places, lambda: now() + timedelta(seconds=2))
    cluster = recorded.select(OLD)
    hsms = tuple(serial.replace("RCN2342B", "RCN7781C") for serial in sorted(cluster.hsms))
    recorded.journal.record(JournalEvent.HSMS_CHANGED, old=tuple(cluster.hsms), new=hsms)
    recorded.known_clusters.update(cluster.id, lambda it: replace(it, hsms=frozenset(hsms)))

    assert "Not checked since the restore: k." in site.finish(*SAME).out


def test_reason_does_not_override_a_known_loss(site):
    site.apply("user1", "user4")
    site.back_up()
    site.restore("user1", "user4")
    site.finish(*SAME)
    ended = site.execute("--delete-user", "user4", "--override-reason", "At once")
    assert "would block key use" in ended.err
    assert "user4" in site.user_names()


def test_lost_record_of_the_keys_does_not_make_them_checked(tmp_path):
    site = stored_site(tmp_path, RestoredSite.change_team)
    site.restore()
    site.finish(*SAME)
    site.recorded().known_keys.path.unlink()
    assert "Not checked since the restore" in site.execute("--delete-user", "user4").err


def test_reviewed_deletion_keeps_the_reason_that_was_given_with_its_request(tmp_path):
    site = RestoredSite(tmp_path / "site", admins=("admin", "admin2"))
    with_idle_user(site)
    site.back_up()
    site.restore("user1", "user2")
    site.finish(*SAME)
    flow = open_setup(
        open_plan(site.plan).target, site.context().dependencies
    ).commands.ceremonies()
    reviews = ReviewRequests(RequestStore(tmp_path / "requests"), flow.session.journal, now)
    deletion = DeleteUserOperation("user4", Role.CRYPTO_USER)
    with closing(flow.session):
        flow.session.open_session()
        flow.session.log_in("admin", Role.ADMIN, Secret(PASSWORD))
        (plain,) = reviews.create(flow, [deletion], "Leaves")
        with pytest.raises(RefusedError, match="Cannot check this change"):
            reviews.issue(flow, plain)
        (urgent,) = reviews.create(flow, [with_override(deletion, "Stolen")], "At once")
        assert reviews.issue(flow, urgent).ceremonies[-1].operation.override_reason == "Stolen"
