# SPDX-License-Identifier: Apache-2.0
"""A set-up that continues while another one is open, or after MFA was enabled."""

from contextlib import closing
from datetime import timedelta

import pytest

from approver_gui.errors import HsmRefusedError
from approver_gui.features.setup.running import stops
from approver_gui.hsm.types import Role
from tests.features.setup.change_harness import enable_mfa
from tests.features.setup.runs import Run, password_of

pytestmark = [pytest.mark.linux_only("coordinators need Linux"), pytest.mark.long]
PASSWORDS = {name: f"password of {name}" for name in ("admin", "user1", "user2", "user3")}


@pytest.fixture
def run(tmp_path):
    run = Run(tmp_path)
    run.drive = run.plan.registrations
    run.runner.use_folder(run.drive)
    with closing(run.runner):
        yield run


def test_second_runner_and_command_keep_the_open_token_its_payload_and_its_approval(run):
    stop = run.until(stops.ApprovalsStop).stop
    run.sign(stop, "user2")
    files = set(run.drive.iterdir())
    run.runner = run.new_runner()
    run.until(stops.ApprovalsStop)
    run.runner.close()
    assert set(run.drive.iterdir()) == files

    def pause(seconds):
        run.skipped += timedelta(seconds=seconds)

    run.site.pauses = pause
    assert "Removed;" in run.site.run("--wait", 1, **PASSWORDS).err
    assert set(run.drive.iterdir()) == files


def test_runner_and_command_advise_removing_mfa(run):
    run.until(stops.ApprovalsStop)
    flow = run.runner.flow.commands.ceremonies()
    flow.session.open_session()
    flow.session.log_in("user1", Role.CRYPTO_USER, password_of("user1"))
    enable_mfa(flow, "user1")
    run.runner.replace_token()
    assert "Remove the user's MFA" in str(run.runner.run().stop.error.hint)
    run.runner.close()
    with pytest.raises(HsmRefusedError) as caught:
        run.until(stops.ApprovalsStop)
    assert "Remove the user's MFA" in str(caught.value.hint)
    assert "Remove the user's MFA" in run.site.run(**PASSWORDS).err
