# SPDX-License-Identifier: Apache-2.0
"""Tests for a new user who connects to a new cluster before setting it up."""

from datetime import UTC, datetime
from pathlib import Path

import pytest

from approver_gui.features.setup.planning.store import PlanStore
from approver_gui.flows.cluster.cluster_connection import Embedded
from approver_gui.flows.cluster.cluster_identity import KnownClusters
from approver_gui.keys.signatures import verifies
from tests.hsm.approvers import approved, approved_sheet
from tests.journeys.manual_team import start_cli
from tests.journeys.setup_driver import USERS, SetupJourney

PAYMENT = b'{"pay": "120.00 EUR", "to": "Stationery Ltd"}\n'


def connect_to_new_cluster(journey: SetupJourney, file: Path) -> None:
    journey.user.click("Embedded cluster")
    journey.user.click_and_choose(r"New\.\.\.", file)
    journey.user.click("Connect$")
    journey.user.click("Set up|Continue the set-up")


@pytest.mark.long
def test_setup_uses_the_connected_cluster_and_its_key_makes_a_valid_signature(qtbot, tmp_path):
    """The embedded cluster's CLI runs in a subprocess, which uses the system clock."""
    journey = SetupJourney(qtbot, tmp_path, clock=lambda: datetime.now(UTC))
    coordinator, user, file = journey.coordinator, journey.user, tmp_path / "new.cluster"
    coordinator.open_hsm = start_cli
    try:
        coordinator.open_window()
        user.click("Connect to a cluster")
        connect_to_new_cluster(journey, file)
        journey.plan()
        journey.start()
        journey.finish()

        assert journey.stored_plan().target.connection == Embedded(file)
        (cluster,) = KnownClusters(coordinator.places.clusters_file).all()
        assert cluster.cluster_id == journey.check_result().cluster_id
        user.select("User", "casey")
        user.type("Password", journey.password("casey"))
        user.click("Log in")
        (path := tmp_path / "payment.json").write_bytes(PAYMENT)
        controller = coordinator.window.controller
        controller.operation.sign.take(path)
        user.settle()
        controller.operation.sign.key.setCurrentIndex(0)  # It has another purpose.
        user.settle()
        controller.operation.ask.click()
        user.settle()
        (ceremony,) = coordinator.context.state.ceremonies
        files = [(f"{name}.json", approved(ceremony.original, name)) for name in USERS[1:]]
        files.append(("signed.sheet.json", approved_sheet(ceremony.sheet, *USERS[1:])))
        coordinator.context.do(lambda flow: flow.add(ceremony.id, files))
        user.settle()
        controller.ceremony.view.main_button.click()
        user.settle()

        (ceremony,) = coordinator.context.state.ceremonies
        payload = ceremony.operation.payload
        assert verifies(
            ceremony.public_pem,
            payload.mechanism.value,
            payload.hash_function.value,
            PAYMENT,
            ceremony.stage.receipt.forms.raw,
            is_digest=False,
            salt_bytes=None,
        )
    finally:
        journey.close()


@pytest.mark.long
def test_newly_connected_cluster_gets_its_own_plan_if_another_setup_is_paused(setup_journey):
    user, file = setup_journey.user, setup_journey.folder / "new.cluster"
    setup_journey.coordinator.open_hsm = start_cli
    setup_journey.open()
    setup_journey.plan()
    setup_journey.start()
    user.click("Pause")
    first = setup_journey.stored_plan().target

    user.choose_from_menu(r"Connect\.\.\.")
    connect_to_new_cluster(setup_journey, file)
    setup_journey.plan()
    setup_journey.start()

    assert setup_journey.stored_plan().target.connection == Embedded(file)
    assert PlanStore(setup_journey.coordinator.places).load_for(first).target == first
