# SPDX-License-Identifier: Apache-2.0
"""Fixtures for coordinator journeys: real windows and an in-memory cluster."""

from collections.abc import Callable, Iterator
from dataclasses import replace

import pytest

from approver_gui.keys.store import Protection
from approver_gui.tokens.voters import Policy
from tests.flows.cluster_harness import a_roster
from tests.flows.harness import pem_of
from tests.hsm.approvers import key_of
from tests.journeys.coordinator.driver import CeremonyDriver
from tests.keys.stand_ins import Clock, secret
from tests.ui.coordinator.conftest import coordinator_ui, logged_in_ui, opened
from tests.ui.stage import Stage

__all__ = ["coordinator_ui", "logged_in_ui", "opened"]

Approvers = Callable[..., Stage]


@pytest.fixture
def ceremony_ui(logged_in_ui) -> CeremonyDriver:
    """Return the coordinator's window with ``user1`` logged in."""
    return CeremonyDriver(logged_in_ui)


@pytest.fixture
def strict(ceremony_ui: CeremonyDriver) -> CeremonyDriver:
    """Return a coordinator whose roster requires sheets."""
    ceremony_ui.stage.keeper.save(replace(a_roster(), policy=Policy(requires_sheet=True)))
    return ceremony_ui


@pytest.fixture
def open_approver(qtbot, tmp_path) -> Iterator[Approvers]:
    """Yield a factory for approver windows, each with its own home and key."""
    stages: list[Stage] = []

    def called_in(name: str, clock: Clock | None = None) -> Stage:
        folder = tmp_path / f"machine of {name}"
        folder.mkdir()
        stage = Stage(qtbot, folder, clock=clock)
        stage.store.import_pem(name, pem_of(key_of(name)), None, secret(), Protection.KEYRING)
        stages.append(stage.open_window())
        return stage

    yield called_in
    for stage in stages:
        stage.close()
