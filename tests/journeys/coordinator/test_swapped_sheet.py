# SPDX-License-Identifier: Apache-2.0
"""Tests that nothing is signed if a sheet is swapped in transit.

The cluster is set up through the coordinator's window.
"""

import hashlib
import shutil
from collections.abc import Iterator
from dataclasses import replace

import pytest

from approver_gui.errors import RefusedError
from approver_gui.features.setup.running.stops import FinishedStop
from approver_gui.flows.ceremony.sheets import attached_files, write_token_files
from approver_gui.tokens.operation_file import dump, new
from approver_gui.tokens.voters import Policy
from tests.features.setup.ui.stage import SetupStage
from tests.flows.ceremony.executing import execute_ceremony
from tests.flows.cluster_harness import password_of
from tests.journeys.coordinator.driver import approve

REVIEWED = b'{"pay": "120.00 EUR", "to": "Stationery Ltd"}\n'
REQUESTED = b'{"pay": "900000.00 EUR", "to": "Stationery Ltd"}\n'


@pytest.fixture
def coordinator(qtbot, tmp_path) -> Iterator[SetupStage]:
    """Return a coordinator whose cluster has registered users, but no key yet."""
    (folder := tmp_path / "coordinator").mkdir()
    coordinator = SetupStage(qtbot, folder)
    coordinator.harness.registered()
    yield coordinator
    coordinator.close()


def generate_key(coordinator: SetupStage, **rules: bool) -> None:
    coordinator.resume(rehearse=False, **rules)
    coordinator.enter_password()
    assert isinstance(coordinator.stop, FinishedStop)


@pytest.mark.long
@pytest.mark.parametrize(("sheets_return", "check_id"), [(True, "M25"), (False, "M24")])
def test_nothing_is_signed_if_sheet_is_swapped(
    coordinator, open_approver, sheets_return, check_id
):
    generate_key(coordinator, requires_sheet=True, rejection_blocks=True)
    controller, context = coordinator.page.window().controller, coordinator.context
    roster = coordinator.facts.roster
    assert (roster.policy, roster.policy_number) == (
        Policy(requires_sheet=True, rejection_blocks=True),
        1,
    )
    coordinator.press("Finish")
    login = controller.connecting.login
    login.user.setCurrentText("user1, crypto-user")
    login.password.setText(password_of("user1").reveal().decode())
    coordinator.click(controller.connecting.log_in)
    (payment := coordinator.folder / "payment.json").write_bytes(REQUESTED)
    controller.operation.sign.key.setCurrentIndex(0)
    controller.operation.sign.take(payment)
    coordinator.settle()
    coordinator.click(controller.operation.ask)
    (ceremony,) = context.state.ceremonies
    request = ceremony.sheet.sheet
    assert request.payload.sha256 == hashlib.sha256(REQUESTED).digest()
    files = attached_files(ceremony)
    token = write_token_files(
        ceremony.original, coordinator.drive, context.journal, ceremony.id, together=files
    ).path
    # The approvers use a copy, because the window would find the sheets in its own folder.
    token = shutil.copytree(token.parent, coordinator.folder / "mail") / token.name

    payload = replace(
        request.payload, sha256=hashlib.sha256(REVIEWED).digest(), size=len(REVIEWED)
    )
    token.with_suffix(".sheet.json").write_bytes(dump(new(replace(request, payload=payload))))
    token.with_name(payment.name).write_bytes(REVIEWED)
    returned = []
    for name in ("user2", "user3"):
        machine = open_approver(name)
        machine.clock.now = coordinator.clock()
        signed = approve(machine, name, token)
        returned += [signed, signed.with_suffix(".sheet.json")] if sheets_return else [signed]
    contents = [(path.name, path.read_bytes()) for path in returned]
    context.do(lambda flow: flow.add(ceremony.id, contents))
    coordinator.settle()

    tally = context.state.ceremony(ceremony.id).tally
    refused = {finding.username for finding in tally.findings if finding.check_id == check_id}
    assert (refused, tally.votes) == ({"user2", "user3"}, ())
    assert not controller.ceremony.view.main_button.isEnabled()
    errors: list[object] = []
    context.do(lambda flow: execute_ceremony(flow, ceremony.id), None, errors.append)
    coordinator.settle()
    assert isinstance(errors[0], RefusedError)
    assert not [event for event in coordinator.event_names() if event.startswith("execution")]


@pytest.mark.long
def test_setup_enables_rejection_blocks_without_requiring_sheets(coordinator):
    generate_key(coordinator, rejection_blocks=True)
    assert coordinator.facts.roster.policy == Policy(rejection_blocks=True)


@pytest.mark.long
def test_setup_creates_no_policy_if_the_plan_has_neither_rule(coordinator):
    generate_key(coordinator)
    roster = coordinator.facts.roster
    assert (roster.policy, roster.policy_number) == (Policy(), 0)
    assert "does not require signed sheets" in str(coordinator.page.controller.flow.report())
