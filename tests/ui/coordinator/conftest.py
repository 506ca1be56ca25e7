# SPDX-License-Identifier: Apache-2.0
"""Fixtures shared by the tests of the coordinator's window."""

from collections.abc import Iterator

import pytest

from tests.features.executor.conftest import make_executor  # noqa: F401
from tests.ui.coordinator.shown_pages import OperationPageDriver
from tests.ui.coordinator.stage import CoordinatorStage


@pytest.fixture
def coordinator_ui(qtbot, tmp_path) -> Iterator[CoordinatorStage]:
    """Provide a coordinator environment without a window, for testing single pages."""
    stage = CoordinatorStage(qtbot, tmp_path)
    yield stage
    stage.close()


@pytest.fixture
def operation_ui(coordinator_ui: CoordinatorStage) -> OperationPageDriver:
    """Provide the New operation page for ``user1``."""
    return OperationPageDriver(coordinator_ui)


@pytest.fixture
def opened(coordinator_ui: CoordinatorStage) -> CoordinatorStage:
    """Provide an open coordinator window without a session."""
    return coordinator_ui.open_window()


@pytest.fixture
def recognising_ui(qtbot, tmp_path) -> Iterator[CoordinatorStage]:
    """Provide a coordinator environment with cluster recognition enabled."""
    stage = CoordinatorStage(qtbot, tmp_path, knows_clusters=True)
    yield stage
    stage.close()


@pytest.fixture
def logged_in_ui(opened: CoordinatorStage) -> CoordinatorStage:
    """Provide an open coordinator window with ``user1`` logged in."""
    opened.log_in()
    return opened
