# SPDX-License-Identifier: Apache-2.0
"""A team corrects its cluster's ID or restores the cluster, and follows the first message."""

import re
import shutil
from dataclasses import replace

import pytest

from approver_gui.features.setup.planning.store import PlanStore
from approver_gui.features.setup.planning.writer import open_plan
from approver_gui.features.setup.running.stops import FinishedStop
from approver_gui.features.setup.ui.id_question import IdQuestionPanel
from approver_gui.flows.ceremony.model import SignedOut
from approver_gui.flows.cluster.cluster_identity import cluster_of
from approver_gui.flows.exchange.reply_checks import difference
from approver_gui.flows.people.key_doubts import open_doubts
from approver_gui.flows.people.leftover_accounts import recorded_accounts
from approver_gui.journal import JournalEvent
from approver_gui.tokens.content import rejection_scope
from tests.features.setup.ui.stage import SetupStage
from tests.flows.approving.operation import a_sheet, key_token
from tests.hsm.embedded.owned import owned_cluster
from tests.journeys.changing_site import LATER_ID, NEW_ID, OLD_ID, ChangingSite

pytestmark = pytest.mark.linux_only("coordinators need Linux")

both_causes = pytest.mark.parametrize("serials", ["AB", "CD"], ids=["corrected", "restored"])


@pytest.fixture(scope="module")
def finished(tmp_path_factory):
    """Provide the folder of a set-up that has finished with the old ID."""
    folder = tmp_path_factory.mktemp("finished")
    (folder / "papers").mkdir()
    owned_cluster(folder / "bare.cluster")
    site = ChangingSite(folder)
    site.pauses = site.register
    site.change(OLD_ID, "AB")
    ended = site.run()
    assert ended.code == 0, ended.out + ended.err
    return folder


@pytest.fixture
def site(finished, tmp_path):
    return ChangingSite(shutil.copytree(finished, tmp_path / "site"))


@pytest.fixture
def stage(qtbot, site):
    stage = SetupStage(qtbot, site.folder, hsms=None)
    assert stage.places == site.places
    stage.context.setup_dependencies = site.context().dependencies
    yield stage
    stage.close()


def ask_in_window(stage: SetupStage, site: ChangingSite, serials: str) -> IdQuestionPanel:
    site.change(NEW_ID, serials)
    PlanStore(site.places).save(open_plan(site.plan))
    stage.open_window()
    stage.press()
    return stage.page.findChild(IdQuestionPanel)


@pytest.mark.long
@both_causes
def test_command_finishes_with_the_policy_after_its_first_advice(site, serials):
    roster = site.recorded().roster_file.load()
    site.change(NEW_ID, serials)
    refused = site.run()
    assert refused.code != 0
    assert f"first configure the host for {NEW_ID}" in refused.err
    assert ("host still reaches an HSM" in refused.err) == (serials == "AB")
    assert refused.err.count("Open reviews must be requested again") == 2
    for options in re.search(r"--\S+ \S+", refused.err)[0].split(), []:
        ended = site.run(*options)
        assert ended.code == 0, ended.out + ended.err
        assert ("Nothing was changed" in ended.out) == (not options)
    recorded = site.recorded(NEW_ID)
    assert recorded.roster_file.load() == roster
    assert roster.policy.rejection_blocks
    (entry,) = recorded.journal.find(JournalEvent.CLUSTER_ID_CHANGED)
    assert (entry.text("old"), entry.text("new")) == (OLD_ID, NEW_ID)


@pytest.mark.long
@both_causes
def test_window_finishes_with_the_policy_if_it_is_the_same_cluster(stage, site, serials):
    roster = site.recorded().roster_file.load()
    panel = ask_in_window(stage, site, serials)
    assert stage.page.window().focusWidget() not in (panel.same, panel.separate)
    stage.click(panel.same)
    assert isinstance(stage.stop, FinishedStop)
    assert panel.isHidden()
    assert stage.facts.roster == site.recorded(NEW_ID).roster_file.load() == roster


@pytest.mark.long
def test_window_ends_its_session_with_the_former_id(stage, site):
    panel = ask_in_window(stage, site, "AB")
    stage.context.connection = stage.page.controller.plan.target.connection
    stage.harness.connect = lambda: site.context().dependencies.open_hsm(
        stage.context.connection
    )
    stage.context.do(lambda flow: flow.session.open_session())
    stage.settle()
    assert stage.context.state.known_cluster.cluster_id == OLD_ID
    stage.click(panel.same)
    assert isinstance(stage.context.state, SignedOut)
    assert isinstance(stage.stop, FinishedStop)


@pytest.mark.long
def test_window_accepts_a_separate_cluster_only_once_the_host_reaches_it(stage, site):
    panel = ask_in_window(stage, site, "AB")
    stage.click(panel.separate)
    assert stage.page.progress.message_bar.isVisible()
    assert site.recorded().known_cluster.cluster_id == OLD_ID
    site.change(NEW_ID, "CD")
    stage.click(panel.separate)
    assert panel.isHidden()
    assert not site.recorded(NEW_ID).roster_file.load().steps
    assert "recorded as a separate cluster" in site.run("--same-cluster", OLD_ID).err


def test_option_left_in_a_script_accepts_no_later_id(site):
    site.change(NEW_ID, "AB")
    assert [site.run("--same-cluster", OLD_ID).code for _ in range(2)] == [0, 0]
    site.change(LATER_ID, "AB")
    assert f"has the ID {OLD_ID} now" in site.run("--same-cluster", OLD_ID).err
    assert site.recorded().known_cluster.cluster_id == NEW_ID


def test_option_says_why_it_does_not_apply(site):
    known = site.recorded().known_clusters.update(
        OLD_ID, lambda it: replace(it, users=it.users | {"zoe"})
    )
    site.change(NEW_ID, "CD")
    for options, reason in (
        (["--dry-run"], "no effect with --dry-run"),
        (["--other-cluster"], "contradict"),
        ([], "missing: zoe"),
    ):
        assert reason in site.run("--same-cluster", OLD_ID, *options).err
    assert site.recorded().known_cluster == known


def test_reviews_and_rejections_without_a_payload_end_as_announced(site):
    before = replace(a_sheet(key_token()), cluster=cluster_of(site.recorded().known_cluster))
    site.change(NEW_ID, "AB")
    assert "without a payload no longer apply" in site.run("--dry-run").err
    site.run("--same-cluster", OLD_ID)
    after = replace(before, cluster=cluster_of(site.recorded().known_cluster))
    assert str(difference(after, before)) == "Cluster"
    assert rejection_scope(before).overlaps(rejection_scope(after))
    earlier, later = (rejection_scope(replace(it, payload=None)) for it in (before, after))
    assert not earlier.overlaps(later)


@pytest.mark.long
def test_key_doubts_and_leavers_accounts_outlast_two_changes(site):
    recorded = site.recorded()
    journal = recorded.journal
    roster = recorded.roster_file.load()
    user = roster.members[-1]
    key = user.key.fingerprint().hex()
    journal.record(JournalEvent.REGISTRATION_DOUBTED, user=user.user_id, fingerprint=key)
    journal.record(
        JournalEvent.PEOPLE_CHANGE_STARTED, accounts=(f"left admin/zoe {key} {user.user_id}",)
    )
    journal.record(JournalEvent.PEOPLE_CHANGE_ENDED, outcome="finished")
    for former_id, new_id in (OLD_ID, NEW_ID), (NEW_ID, LATER_ID):
        site.change(new_id, "CD")
        assert "Two different keys" in site.run("--same-cluster", former_id).err
    journal.record(
        JournalEvent.REGISTRATION_CONFIRMED, user=user.user_id
    )  # on the original cluster

    recorded = site.recorded()
    assert recorded.known_cluster.journal_ids == {OLD_ID, NEW_ID, LATER_ID}
    assert open_doubts(journal, LATER_ID, roster)
    assert [it.user for it in recorded_accounts(recorded.journal, roster)] == ["admin/zoe"]
    site.run("--confirm-key", user.username)
    assert not open_doubts(journal, LATER_ID, roster)
