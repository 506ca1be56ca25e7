# SPDX-License-Identifier: Apache-2.0
"""Tests for the root certificates on the Set-up tab, after AWS's root has expired."""

import pytest

from approver_gui.flows.cluster.cluster_connection import Local
from approver_gui.flows.cluster.setup_target import ByHandChoice, SetupTarget
from tests.features.setup.cluster.aws_stand_in import CLUSTER
from tests.features.setup.cluster.certificate_builders import (
    DAY,
    hsm_certificates,
    write_certificates,
)
from tests.features.setup.cluster.published_certificates import (
    AFTER_ROOT_EXPIRY,
    HSM2M_ROOT_NAME,
    with_fake_aws_root,
)
from tests.features.setup.ui.stage import SetupStage
from tests.features.setup.ui.stop_steps import trust_roots, type_and_enter
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long


def import_certificates(stage: SetupStage, files) -> None:
    stage.clock.now = AFTER_ROOT_EXPIRY
    tool = Local(str(stage.drive / "cloudhsm-cli"))
    stage.resume(target=SetupTarget(ByHandChoice(CLUSTER), tool), certificate_files=stage.drive)
    assert f"{HSM2M_ROOT_NAME}." in visible_text(stage.view)
    folder = write_certificates(stage.drive / "papers", files, CLUSTER)
    (folder / "liquid_security_certificate.crt").rename(folder / HSM2M_ROOT_NAME)
    stage.view.drop.dropped.emit(list(folder.iterdir()))
    stage.settle()


def test_expired_aws_root_is_a_warning_that_can_be_accepted(stage):
    import_certificates(stage, hsm_certificates(aws_root={"ends": AFTER_ROOT_EXPIRY - 5 * DAY}))
    trust_roots(stage)
    assert "AWS's root certificate expired on" in str(stage.stop.warnings[0].words)
    type_and_enter(stage, "AWS has not reissued its root")
    assert stage.facts.is_verified


def test_other_key_under_the_name_of_the_aws_root_is_a_stop(stage):
    import_certificates(stage, with_fake_aws_root())
    assert "is forged or has been replaced" in visible_text(stage.view)
    assert not stage.facts.is_verified
