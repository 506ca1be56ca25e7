# SPDX-License-Identifier: Apache-2.0
"""Tests for a new user's first steps in the coordinator's window.

The steps are New, Connect, Set up and the first ceremony.
"""

from collections.abc import Iterator

import pytest

from approver_gui.flows.cluster_identity import KnownClusters
from approver_gui.flows.setup.steps import SetupStep
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.keys.signatures import verifies
from approver_gui.ui.coordinator.controller import CEREMONY, SETUP, CoordinatorController
from tests.journeys.test_setup import sign_for_the_first_time
from tests.ui.coordinator.setup.stage import SetupStage


@pytest.fixture
def coordinator(qtbot, tmp_path) -> Iterator[SetupStage]:
    coordinator = SetupStage(qtbot, tmp_path, hsms=None, real_driver=True)
    yield coordinator
    coordinator.close()


def connect_to_new_cluster(coordinator: SetupStage, controller: CoordinatorController) -> None:
    coordinator.choose(coordinator.backstage.state_file)
    coordinator.click(controller.welcome.connect_button)
    coordinator.click(controller.connecting.way.new)
    coordinator.click(controller.connecting.connect_button)


def test_setup_reaches_a_valid_first_signature_if_the_user_connects_to_the_cluster_first(
    coordinator,
):
    controller = coordinator.open_window(tab=CEREMONY)
    connect_to_new_cluster(coordinator, controller)
    coordinator.click(controller.connecting.set_up)
    assert coordinator.page.shown is SetupStep.PAPERS  # The file is not requested again.
    while coordinator.page.shown is not SetupStep.REHEARSE:
        step = coordinator.page.shown
        coordinator.do(step)
        assert coordinator.page.shown is not step

    sign_for_the_first_time(coordinator, controller)

    (cluster,) = KnownClusters(coordinator.places.clusters_file).faces()
    (ceremony,) = coordinator.context.state.ceremonies
    assert cluster.cluster_id == ceremony.face.cluster_id == coordinator.backstage.cluster_id
    payload = ceremony.operation.payload
    (entry,) = coordinator.context.journal.find("rehearsal_written")
    assert verifies(
        ceremony.public_pem,
        payload.mechanism.value,
        payload.hash_function.value,
        (coordinator.page.acts.flow.folder / entry.text("file")).read_bytes(),
        ceremony.stage.receipt.forms.raw,
        is_digest=False,
        salt_bytes=None,
    )


def test_setup_tab_uses_the_newly_connected_cluster_until_the_user_chooses_another(coordinator):
    other = coordinator.folder / "other.cluster"
    Cluster.create(other)
    controller = coordinator.open_window()

    def choose_other() -> None:
        coordinator.page.show_step(SetupStep.CLUSTER)
        coordinator.click(coordinator.page.first.another)
        coordinator.page.first.target.state_file.setText(str(other))
        coordinator.press(SetupStep.CLUSTER)

    def file_after_switching_tabs():
        controller.turn_to(CEREMONY)
        controller.turn_to(SETUP)
        coordinator.settle()
        return coordinator.page.acts.target.connection.state_file

    choose_other()
    controller.turn_to(CEREMONY)
    connect_to_new_cluster(coordinator, controller)
    assert file_after_switching_tabs() == coordinator.backstage.state_file
    choose_other()
    assert file_after_switching_tabs() == other
    controller.turn_to(CEREMONY)
    coordinator.click(controller.connecting.set_up)
    assert (
        coordinator.page.acts.target.connection.state_file == coordinator.backstage.state_file
    )
