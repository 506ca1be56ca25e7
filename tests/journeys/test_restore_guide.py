# SPDX-License-Identifier: Apache-2.0
"""A coordinator follows "Restore a cluster from a backup" in the window."""

import re
import shutil

import pytest
from PySide6.QtWidgets import QApplication, QLineEdit, QPlainTextEdit, QPushButton

from approver_gui.errors import HsmUnreachableError
from approver_gui.features.setup.planning.store import PlanStore
from approver_gui.features.setup.planning.writer import open_plan
from approver_gui.flows.cluster.cluster_connection import to_text
from approver_gui.hsm.requests import DescribeHsms
from approver_gui.journal import JournalEvent
from approver_gui.settings import Settings, save
from approver_gui.text import say
from approver_gui.ui.coordinator.controller import SETUP
from approver_gui.ui.coordinator.controller import TEAM as TEAM_TAB
from approver_gui.ui.help.window import HelpWindow
from tests.cli.codes import DONE
from tests.flows.cluster_harness import fail_before
from tests.journeys.restored_executor import EXECUTOR_RULE
from tests.journeys.restored_site import NEW, OLD, TEAM, RestoredSite, stored_site
from tests.journeys.restored_window import (
    RestoreGuideUser,
    assert_only_present_team_signs,
)

pytestmark = [pytest.mark.linux_only("coordinators need Linux"), pytest.mark.long]

QUESTION = "Was the cluster restored from a backup, or were only its HSMs replaced"


@pytest.fixture
def open_window(qtbot):
    users = []

    def open_window(site) -> RestoreGuideUser:
        users.append(RestoreGuideUser(qtbot, site))
        return users[-1]

    yield open_window
    for user in users:
        user.stage.close()


def store_plan(site) -> None:
    """Leave the plan and the connection, as a set-up in the window does."""
    plan = open_plan(site.plan)
    PlanStore(site.places).save(plan)
    settings = Settings(appearance="light", language="en")
    save(site.places.settings_file, settings.with_connection(to_text(plan.target.connection)))


def changed_team(site):
    """Set up four people in the window, back up, remove user4 and replace user3's key."""
    site.apply(*TEAM, "user4")
    store_plan(site)
    site.back_up()
    site.keys["user3"] = "fresh"
    site.apply(top='leaving = ["user4"]', lost="user3")
    return site


@pytest.fixture
def site(tmp_path) -> RestoredSite:
    site = stored_site(tmp_path, changed_team)
    site.restore()
    return site


def stored_files(site) -> dict[str, bytes]:
    paths = (
        site.places.clusters_file,
        *PlanStore(site.places).current_file.parent.glob("*.toml"),
    )
    return {path.name: path.read_bytes() for path in paths}


@pytest.mark.parametrize("has_id", [False, True])
def test_guide_leads_to_a_cluster_without_the_leaver_and_the_stolen_key(
    open_window, tmp_path, has_id
):
    site = RestoredSite(tmp_path / "site")
    site.connect += f" cluster={OLD}" * has_id
    changed_team(site).restore()
    assert site.accepts(user3="user3", user4="user4")
    user = open_window(site)
    user.connect()
    user.read(QUESTION)
    assert "--" not in user.text
    user.click("It was restored from a backup")
    user.enter_id()
    user.click("It is the same cluster$")
    user.read("The backup may lack later changes")
    user.read("no key could be compared")

    user.connect()
    user.log_in()
    user.select_page(TEAM_TAB)
    user.carry_out("Register user3 again")
    user.select_user("user4")
    user.carry_out("Remove person")

    user.assert_no_warning()
    assert_only_present_team_signs(site)
    (cluster,) = site.recorded().known_clusters.all()
    assert cluster.cluster_id == NEW
    saved = user.stage.context.settings.connection
    assert saved == to_text(PlanStore(site.places).load().target.connection)
    assert (NEW in saved, OLD in saved) == (has_id, False)


def test_guide_adds_a_user_whom_the_backup_lacks(open_window, tmp_path):
    site = RestoredSite(tmp_path / "site")
    site.apply("user1", "user2")
    site.back_up()
    site.apply()
    store_plan(site)
    site.log_in()
    site.restore()
    user = open_window(site)
    stored = stored_files(site)
    user.change_id()
    user.read('older than the missing users.*answer "Only the HSMs were replaced"')
    user.click("Cancel")
    assert stored_files(site) == stored

    user.connect()
    user.click("Only the HSMs were replaced")
    user.log_in()
    user.change_id()
    user.connect()
    user.log_in()
    user.select_page(TEAM_TAB)
    user.read("The restored cluster lacks user3")
    user.click("Add person")
    user.type("Newcomer's HSM user name", "user3")
    user.click("Start")
    user.stage.finish_change()

    user.assert_no_warning()
    assert site.accepts(user1="user1", user3="user3")


def test_window_names_the_guide_and_the_locks_for_an_executor(open_window, site):
    site.cluster_id = OLD
    site.write(top=EXECUTOR_RULE)
    store_plan(site)
    user = open_window(site)
    user.change_id()
    user.read("follow 'Restore a cluster with an executor' instead")
    user.read("executor update --lock user1 --lock user2 --lock user3. Omit those")


# --- Wrong answers and other ways ---


def test_replaced_hsms_need_one_click_and_can_be_corrected_later(open_window, site):
    user = open_window(site)
    user.connect()
    user.click("Only the HSMs were replaced")
    user.log_in()
    user.select_page(TEAM_TAB)
    assert "restor" not in user.text

    user.change_id()

    user.select_page(TEAM_TAB)
    user.read("key of user3 was replaced")
    user.connect()
    user.select_page(TEAM_TAB)
    user.read("user4 was deleted")


def test_refused_or_cancelled_id_changes_nothing(open_window, site):
    user = open_window(site)
    stored = stored_files(site)
    user.select_page(SETUP)
    user.click("Continue the set-up")
    user.read("change the cluster ID under View > Set-up")
    user.click("Change cluster ID")
    user.type("New cluster ID", "production")
    assert not user.controls(QPushButton, "Continue$")
    user.enter_id(OLD)
    user.read("already has the ID")
    user.enter_id(NEW)
    user.click("Cancel")
    assert stored_files(site) == stored
    assert not user.stage.context.journal.find(JournalEvent.CLUSTER_ID_CHANGED)


def test_typo_is_corrected_and_the_warnings_stay(open_window, site):
    user = open_window(site)
    user.change_id(NEW[:-1] + "x")
    user.change_id(NEW)
    user.read("user4 was deleted")
    assert [it.cluster_id for it in site.recorded().known_clusters.all()] == [NEW]


def test_drill_has_a_way_back_to_the_original(open_window, tmp_path):
    site = stored_site(tmp_path, changed_team)
    original = shutil.copy(site.state, tmp_path / "original")
    site.restore()
    user = open_window(site)
    user.change_id()
    shutil.copy(original, site.state)
    site.replace_hsms("RCN2342B-")

    user.change_id(OLD)
    user.connect()
    user.log_in()
    user.select_page(TEAM_TAB)
    user.click("The cluster has the present key of user3")

    user.assert_no_warning()
    assert PlanStore(site.places).load().target.cluster_id == OLD


def test_plan_follows_an_id_that_a_command_has_confirmed(open_window, site):
    site.finish("--same-cluster", OLD)
    user = open_window(site)
    user.select_page(SETUP)
    user.click("Change cluster ID")
    user.enter_id()
    user.read("user4 was deleted")
    assert len(site.recorded().journal.find(JournalEvent.CLUSTER_ID_CHANGED)) == 1


def test_id_that_was_confirmed_too_early_leads_to_the_command(open_window, tmp_path):
    site = stored_site(tmp_path, changed_team)
    user = open_window(site)
    user.change_id()
    site.restore()
    user.connect()
    user.click("It was restored from a backup")
    user.enter_id()
    user.read("configure the host and run")
    boxes = user.front.findChildren(QPlainTextEdit)  # only for a long path
    text = " ".join((user.text, *(box.toPlainText() for box in boxes)))
    command = re.search(r"setup --plan \S+ (--new-hsms --same-cluster \S+)", text)
    options = command[1].split()
    assert "user4 was deleted" in site.finish(*options).out


@pytest.mark.parametrize("is_trial", [False, True])
def test_cluster_that_was_recorded_as_separate_can_be_joined(open_window, tmp_path, is_trial):
    site = stored_site(tmp_path, changed_team)
    site.log_in()
    site.restore()
    user = open_window(site)
    if is_trial:
        user.type("Cluster ID", NEW)
        site.connect += f" cluster={NEW}"
    user.connect()
    if not is_trial:
        user.click("Connect to this cluster anyway")
    user.select_page(SETUP)
    user.click("Change cluster ID")
    user.enter_id()
    if not is_trial:
        user.click("It is the same cluster$")
    user.read("hsm public-key with --new-hsms")
    user.click("Cancel")

    assert site.log_in("--new-hsms").code == DONE
    user.click("Change cluster ID")
    user.enter_id()
    if not is_trial:
        user.click("It is the same cluster$")
    user.read("user4 was deleted")


def test_open_change_of_people_continues_with_the_new_id(open_window, tmp_path):
    site = RestoredSite(tmp_path / "site")
    site.connect += f" cluster={OLD}"
    site.apply(*TEAM, "user4")
    store_plan(site)
    site.back_up()
    user = open_window(site)
    user.connect()
    user.select_page(TEAM_TAB)
    user.select_user("user4")
    user.click("Remove person")
    user.click("Start")
    user.stage.answer_stop()
    site.restore()

    user.change_id()
    user.select_page(TEAM_TAB)
    user.click("Continue")
    user.stage.finish_change()

    assert "user4" not in site.user_names()
    assert [it.cluster_id for it in site.recorded().known_clusters.all()] == [NEW]


def test_typo_in_a_plan_that_never_ran_is_corrected_without_a_question(open_window, tmp_path):
    site = RestoredSite(tmp_path / "site")
    site.write()
    store_plan(site)
    unreachable = HsmUnreachableError(say("No connection"), say("Timeout."), say("Try again."))
    site.faults[DescribeHsms] = fail_before(unreachable)
    user = open_window(site)
    user.select_page(SETUP)
    user.click("Change cluster ID")
    user.enter_id()
    assert PlanStore(site.places).load().target.cluster_id == NEW
    assert not user.stage.context.journal.find(JournalEvent.CLUSTER_ID_CHANGED)


def test_restore_without_a_plan_is_not_recorded_and_opens_the_guide(open_window, site):
    PlanStore(site.places).clear()
    user = open_window(site)
    user.connect()
    stored = stored_files(site)
    user.find(QPushButton, "It was restored from a backup").click()
    user.stage.settle()
    assert "can approve again" in user.stage.text
    (guide,) = (
        it
        for it in QApplication.topLevelWidgets()
        if isinstance(it, HelpWindow) and it.isVisible()
    )
    assert guide.section.title == "Restore a cluster from a backup"
    guide.close()
    assert stored_files(site) == stored


def test_form_says_that_an_unknown_id_is_a_separate_cluster(open_window, site):
    user = open_window(site)
    for cluster_id, is_noted in ((NEW, True), (OLD, False), ("", False)):
        user.find(QLineEdit, "Cluster ID").setText(cluster_id)
        assert ("counts as a separate cluster" in user.text) == is_noted
