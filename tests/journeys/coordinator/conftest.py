# SPDX-License-Identifier: Apache-2.0
"""Fixtures for coordinator journeys: real windows and an in-memory cluster."""

from dataclasses import replace

import pytest

from approver_gui.tokens.voters import Policy
from tests.flows.cluster_harness import a_roster
from tests.journeys.coordinator.driver import CeremonyDriver
from tests.ui.coordinator.conftest import coordinator_ui, logged_in_ui, opened  # noqa: F401


@pytest.fixture
def ceremony_ui(logged_in_ui) -> CeremonyDriver:  # noqa: F811
    """Return the coordinator's window with ``user1`` logged in."""
    return CeremonyDriver(logged_in_ui)


@pytest.fixture
def strict(ceremony_ui: CeremonyDriver) -> CeremonyDriver:
    """Return a coordinator whose roster requires sheets."""
    ceremony_ui.stage.roster_store.save(replace(a_roster(), policy=Policy(requires_sheet=True)))
    return ceremony_ui
