# SPDX-License-Identifier: Apache-2.0
"""A team with an executor restores an older backup, and follows the messages."""

import re
import shutil

import pytest

from tests.cli.codes import DONE, REFUSED
from tests.journeys.restored_executor import EXECUTOR_RULE, ExecutorSite
from tests.journeys.restored_site import NEW, OLD, TEAM, is_quiet

pytestmark = [pytest.mark.linux_only("coordinators need Linux"), pytest.mark.long]

LEAVING = f'{EXECUTOR_RULE}\nleaving = ["user4"]'


def test_messages_lead_to_a_working_executor_and_locked_approvers(tmp_path):
    site = ExecutorSite(tmp_path / "site")
    site.apply(*TEAM, "user4")
    site.back_up()  # The backup is older than the locks too.
    site.keys["user3"] = "fresh"
    site.apply(top='leaving = ["user4"]', lost="user3")
    site.install()
    policy = site.recorded().roster_file.load().policy
    site.restore(top=EXECUTOR_RULE)

    assert "it refuses to sign (E6)" in site.run("--wait", "0").err
    first = site.finish("--same-cluster", OLD)
    locks = re.search(r"executor update( --lock \w+)+", first.err)[0].split()
    assert locks[3::2] == list(TEAM)
    site.renew_policy()
    refused = site.on_host("executor", "update", "--roster", site.roster)
    assert refused.code == REFUSED
    assert " ".join(locks) in refused.out + refused.err
    refused = site.on_host(*locks, "--roster", site.roster)
    assert (refused.code, "that AWS lists with --hsms" in refused.err) == (REFUSED, True)
    assert site.on_host(*locks, "--roster", site.roster, "--hsms", 2).code == DONE

    site.follow("--register-again", "user3")
    site.write(top=LEAVING)
    assert (
        site.command(
            "hsm",
            "public-key",
            "--connect",
            site.via,
            "--as",
            "user1",
            "--key",
            "k",
            "--out",
            tmp_path / "k.pem",
        ).code
        == DONE
    )
    site.follow()

    site.voters = ["user2", "user3"]
    signed = site.sign("test")
    assert signed.code == DONE, signed.err
    assert is_quiet(site.finish())
    assert "user4" not in site.user_names()
    assert not site.accepts(site.executor.password(), user2="user2", user3="user3")
    assert not any(map(site.can_log_in, TEAM))
    assert site.executor.config().locked >= set(TEAM)
    assert site.recorded().roster_file.load().policy == policy


def test_executor_signs_only_once_the_policy_and_its_connection_have_the_new_id(tmp_path):
    site = ExecutorSite(tmp_path / "site")
    site.apply()
    site.install(f"{site.connect} cluster={OLD}")
    site.back_up()
    site.restore(top=EXECUTOR_RULE)
    site.finish("--same-cluster", OLD)
    site.renew_policy()

    updated = site.on_host("executor", "update", "--roster", site.roster)
    assert f"for the cluster ID {NEW}" in updated.out + updated.err
    assert "Replace that ID in executor.json" in updated.out + updated.err
    assert "E6" in site.sign("refused").err

    config = site.executor.path / "executor.json"
    config.write_text(config.read_text().replace(OLD, NEW))
    assert site.sign("accepted").code == DONE
    again = site.on_host("executor", "update", "--roster", site.roster)
    assert not re.search("executor.json|--lock", again.out + again.err)


def test_policy_from_a_computer_that_lacks_the_id_gets_no_warning_about_it(tmp_path):
    site = ExecutorSite(tmp_path / "site")
    site.apply()
    site.back_up()
    site.install(f"{site.connect} cluster={OLD}")
    locked = shutil.copy(site.state, tmp_path / "locked")
    shutil.copy(site.folder / "backup", site.state)  # so that the owner can log in once
    site.change_computer()
    shutil.copy(locked, site.state)
    site.cluster_id = ""
    path = site.registrations / "policy-new.json"
    rule = ("--count", "persons")
    site.command("roster", "policy", "change", "--out", path, "--as", "user1", *rule)
    site.answer()
    replies = path.parent.glob(f"{path.stem}.*.signed.json")
    assert site.command("roster", "policy", "adopt", *replies).code == DONE

    updated = site.on_host("executor", "update", "--roster", site.roster)

    assert updated.code == DONE
    assert "executor.json" not in updated.out + updated.err
