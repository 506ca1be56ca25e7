# SPDX-License-Identifier: Apache-2.0
"""Fixtures for journeys, including those of the window tests.

The set-up needs Linux and the AWS libraries, so its fixtures import their drivers late.
"""

import pytest

from tests.ui.conftest import (  # noqa: F401
    _apply_theme,
    _delete_leftover_widgets,
    approver,
    german,
    keyless_stage,
    open_approver,
    stage,
)


@pytest.fixture
def setup_journey(qtbot, tmp_path):
    """Provide the people and windows that set up a cluster."""
    from tests.journeys.setup_driver import SetupJourney

    journey = SetupJourney(qtbot, tmp_path)
    yield journey
    journey.close()


@pytest.fixture
def simulated_aws(setup_journey, isolate_aws_environment):
    """Provide a mocked AWS API. The test's module must import ``isolate_aws_environment``."""
    from tests.features.setup.cluster.aws_stand_in import stand_in
    from tests.journeys.simulated_aws import SimulatedAws

    (folder := setup_journey.folder / "aws").mkdir()
    with stand_in() as server:
        yield SimulatedAws(server, folder, setup_journey.clock)
