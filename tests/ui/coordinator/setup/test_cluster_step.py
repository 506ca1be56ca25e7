# SPDX-License-Identifier: Apache-2.0
"""Tests for the cluster step of the set-up.

They include the dialogs that change AWS resources, and the cost meter.
"""

from dataclasses import replace

import pytest

from approver_gui.cluster.port import NewCluster
from approver_gui.errors import HsmUnreachableError
from approver_gui.flows.cluster_connection import OverSsh
from approver_gui.flows.setup.steps import SetupStep
from approver_gui.flows.setup.target import AwsChoice, ByHandChoice
from approver_gui.text import say
from approver_gui.ui.coordinator.setup.cluster_step import (
    AWS,
    BY_HAND,
    OVER_SSH,
    ClusterDialog,
    HsmDialog,
)
from approver_gui.ui.coordinator.setup.dialogs import TearDownDialog
from tests.flows.setup.memory_plane import MemoryPlane
from tests.ui.coordinator.setup.stage import SetupStage
from tests.ui.findings import told


@pytest.fixture
def panel(page):
    return page.panels[SetupStep.CLUSTER]


def ask_aws(stage, panel, region="eu-central-1"):
    panel.target.ways.button(AWS).setChecked(True)
    panel.target.region.setText(region)
    panel.primary.click()
    stage.settle()
    stage.settle()


def test_new_embedded_cluster_is_created_with_one_hsm(qtbot, tmp_path):
    stage = SetupStage(qtbot, tmp_path, hsms=None)
    panel = stage.show().first
    assert not panel.primary.isEnabled()
    assert "create a new one" in panel.wanting.text()
    stage.choose(stage.backstage.state_file)
    panel.target.new.click()
    assert panel.primary.text() == "Create embedded cluster"
    stage.press(SetupStep.CLUSTER)
    assert len(stage.facts.described.hsms) == 1
    assert stage.page.shown is SetupStep.PAPERS
    stage.close()


def test_missing_cluster_file_is_created_only_after_confirmation(stage, panel):
    stage.backstage.state_file.unlink()
    stage.choose_cluster()
    assert not stage.backstage.state_file.exists()
    assert panel.primary.text() == "Create embedded cluster"
    stage.press(SetupStep.CLUSTER)
    assert stage.backstage.state_file.exists()


def test_choosing_another_cluster_can_be_cancelled(begun):
    begun.page.show_step(SetupStep.CLUSTER)
    panel = begun.panel(SetupStep.CLUSTER)
    assert not panel.target.isVisible()
    assert not panel.cancel.isVisible()
    panel.another.click()
    assert panel.target.isVisible()
    assert panel.primary.text() == "Set up this cluster"
    ask_aws(begun, panel, region="")  # incomplete input
    panel.cancel.click()
    assert not panel.target.isVisible()
    assert panel.another.isVisible()
    panel.another.click()
    assert panel.target.target() == begun.backstage.target


def test_manual_commands_are_shown_without_boto3(stage, page, panel):
    stage.plane = HsmUnreachableError(
        say("The extra is missing"), say("There is no boto3."), say("Install aws.")
    )
    ask_aws(stage, panel)
    assert "There is no boto3." in told(panel)
    assert panel.lines.lines[0].startswith("aws cloudhsmv2 describe-clusters")
    assert "--region eu-central-1" in panel.lines.lines[0]
    assert panel.target.region.text() == "eu-central-1"
    panel.lines.copy.click()
    panel.carry.click()
    assert panel.target.ways.checkedId() == BY_HAND


def test_aws_clusters_are_listed_and_new_one_can_be_configured(stage, page, panel):
    stage.plane = MemoryPlane()
    listed = stage.plane.clusters()
    ask_aws(stage, panel)
    panel.make.click()
    dialog = stage.dialog(ClusterDialog)
    assert not dialog.primary.isEnabled()
    dialog.subnets.setText("subnet-1, subnet-2")
    dialog.mode.setCurrentText("NON_FIPS")
    assert dialog.wish() == NewCluster("hsm2m.medium", ("subnet-1", "subnet-2"), "NON_FIPS")
    assert "AWS no longer creates clusters of type hsm1.medium" in told(dialog)
    dialog.close()
    assert [panel.which.itemText(at) for at in range(panel.which.count())] == [
        f"{cluster.cluster_id} ({cluster.state})" for cluster in listed
    ]
    letters = panel.which.fontMetrics().horizontalAdvance(panel.which.currentText())
    assert panel.which.width() > letters  # a clipped ID could be mistaken for another
    panel.primary.click()
    stage.settle()
    assert page.acts.target.plane == AwsChoice("eu-central-1", listed[0].cluster_id)


def test_form_validates_the_ssh_destination_and_region_for_manual_setup(page, panel):
    form = panel.target
    form.ways.button(BY_HAND).setChecked(True)
    assert form.target() is None
    form.cluster.setText("cluster-abc234")
    form.far_tool.place.setCurrentIndex(OVER_SSH)
    assert form.target() is None
    form.far_tool.destination.setText("-v custodian@bastion")
    assert form.target() is None
    assert "single ssh destination" in form.lacks()
    form.far_tool.destination.setText("custodian@bastion")
    target = form.target()
    assert target.plane == ByHandChoice("cluster-abc234")
    assert isinstance(target.connection, OverSsh)
    form.far_region.setText("nowhere")
    assert form.target() is None
    form.far_region.setText("eu-central-1")
    target = form.target()
    assert target.region == "eu-central-1"
    form.show_target(target)
    assert form.target() == target


def test_empty_cluster_offers_to_add_hsm_and_warns_about_cost(begun):
    bare = replace(begun.facts.described, hsms=(), certificates={})
    begun.page.show_step(SetupStep.CLUSTER)
    begun.look_at(replace(begun.facts, described=bare))
    assert begun.panel(SetupStep.CLUSTER).primary.text() == "Add an HSM"
    dialog = HsmDialog(begun.page.acts, "a", begun.page, is_real=True)
    dialog.open()
    assert "charged" in told(dialog)
    dialog.close()


# --- Cost meter, price, reminder and cluster deletion ---


def test_embedded_cluster_is_free_and_causes_no_reminder(begun):
    assert begun.page.cost.isVisible()
    assert "is embedded and costs nothing" in begun.page.cost.words.text()
    assert begun.page.cost.meter.running == 2
    reminded: list[str] = []
    begun.page.reminded.connect(reminded.append)
    begun.clock.move(hours=20)
    begun.page.cost.read()
    begun.settle()
    assert set(reminded) == {""}


def test_cost_reminder_is_shown_on_all_pages_until_dismissed(stage):
    controller = stage.open_window()
    controller.setup.reminded.emit("An HSM is running and being charged.")
    assert "An HSM is running and being charged." in told(controller.reminder)
    assert controller.reminder.isVisible()
    controller.turn_to(0)
    controller.reminder.go.click()
    assert controller.setup.isVisible()
    controller.reminder.dismiss.click()
    assert not controller.reminder.isVisible()


def test_deleting_cluster_requires_typing_its_id(begun):
    begun.page.cost.tear_down.click()
    begun.settle()
    dialog = begun.dialog(TearDownDialog)
    shown = told(dialog)
    assert "What will happen" in shown
    assert "What will remain" in shown
    assert "This cannot be undone." in shown
    dialog.typed.setText("another")
    assert not dialog.primary.isEnabled()
    dialog.typed.setText(begun.backstage.cluster_id)
    begun.confirm(dialog)
    assert not begun.backstage.state_file.exists()
    assert begun.page.steps.rows.rows[0].step is SetupStep.CLUSTER
    assert begun.acts()[-1] == "cluster_deleted"


def test_unreadable_cluster_cannot_be_deleted(begun):
    begun.backstage.state_file.unlink()
    begun.page.cost.tear_down.click()
    begun.settle()
    assert begun.page.trouble.isVisible()
    assert begun.dialogs(TearDownDialog) == []
