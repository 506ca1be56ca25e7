# SPDX-License-Identifier: Apache-2.0
"""Tests that a signed rejection stops the set-up's tokens like any other."""

from dataclasses import replace

import pytest

from approver_gui.errors import RefusedError
from approver_gui.features.setup.running.stops import ApprovalsStop, FinishedStop
from approver_gui.features.setup.steps import SetupStep
from approver_gui.flows.gate.names import rejection_name, scope_digest
from approver_gui.flows.gate.objections import Kind, decide
from approver_gui.tokens.codec import parse
from approver_gui.tokens.operation_file import parse_operation
from tests.features.setup.runs import Run
from tests.flows.ceremony.executing import messages
from tests.flows.ceremony.replies import REJECTION_REASON, token_rejection
from tests.hsm.approvers import approved_sheet

pytestmark = [pytest.mark.linux_only("coordinators need Linux"), pytest.mark.long]


@pytest.fixture
def run(tmp_path):
    run = Run(tmp_path)
    yield run
    run.runner.close()


def reject(run, stop, name, size=None):
    file_name, data = token_rejection(parse(stop.token.saved.path.read_bytes()), name)
    (run.drive / file_name).write_bytes(data[:size])
    return run.drive / file_name


def names_of(stop):
    return [user.username for user in stop.approvers]


def test_rejected_test_signature_waits_until_it_is_executed_with_a_reason(run):
    stop = run.until(ApprovalsStop, step=SetupStep.REHEARSE).stop
    *others, objector = names_of(stop)
    reject(run, stop, objector)
    shown = run.runner.poll().stop
    assert [file.rejection.username for file in shown.rejections] == [objector]
    run.sign(stop, *others[:2])
    findings = run.runner.poll().stop.findings
    run.runner.execute_anyway(decide((), "It covers only what was shown", ()))
    assert run.runner.run().stop.findings
    assert "execution_begun" not in run.site.event_names()
    run.runner.execute_anyway(decide(findings.objections, "Checked", findings.objections))
    assert isinstance(run.runner.run().stop, FinishedStop)


def test_rejection_ends_when_its_user_approves_a_new_token(run):
    first = run.until(ApprovalsStop, step=SetupStep.REHEARSE).stop
    other, *_rest, objector = names_of(first)
    run.runner.add_files([reject(run, first, objector)])
    run.runner.replace_token()
    second = run.until(ApprovalsStop).stop
    assert second.rejections
    sheet = parse_operation(second.token.saved.beside[0][1])
    (run.drive / "signed.sheet.json").write_bytes(approved_sheet(sheet, objector))
    run.sign(second, other, objector)
    assert isinstance(run.runner.poll().stop, FinishedStop)


def test_rejection_stops_the_admin_quorum_change(tmp_path):
    run = Run(tmp_path, ("admin2", "admin3"))
    stop = run.until(ApprovalsStop, step=SetupStep.QUORUM).stop
    *others, objector = names_of(stop)
    reject(run, stop, objector)
    run.sign(stop, *others[:2])
    assert run.runner.poll().stop.findings
    assert "execution_begun" not in run.site.event_names()
    run.runner.close()


def test_incomplete_rejection_keeps_the_token_waiting_until_it_is_removed(run):
    stop = run.until(ApprovalsStop, step=SetupStep.REHEARSE).stop
    path = reject(run, stop, names_of(stop)[-1], size=200)
    run.sign(stop, *names_of(stop)[:2])
    (message,) = messages(run.runner.poll().stop.findings, Kind.UNRELATED_FILE)
    assert str(path) in message
    path.unlink()
    assert isinstance(run.runner.poll().stop, FinishedStop)


@pytest.mark.parametrize(
    ("blocks", "reason", "is_named", "runs"),
    [
        (True, "", True, False),
        (True, "Checked", False, False),
        (True, "Checked", True, True),
        (False, "", False, False),
    ],
)
def test_script_reports_a_rejection_and_stops_as_execute_does(
    run, blocks, reason, is_named, runs
):
    run.restart(rejection_blocks=blocks)
    stop = run.until(ApprovalsStop, step=SetupStep.REHEARSE).stop
    sheet = run.runner._open_ceremony().ceremony.sheet.sheet
    despite = [rejection_name(names_of(stop)[-1 if is_named else 0], scope_digest(sheet))]
    run.runner.state.options = replace(
        run.runner.state.options, is_scripted=True, override_reason=reason, despite=despite
    )
    reject(run, stop, names_of(stop)[-1])
    run.sign(stop, *names_of(stop)[:2])
    files = tuple((path.name, path.read_bytes()) for path in run.drive.iterdir())
    if runs:
        can_run, (message,) = run.runner.findings_for_script(files)
        assert (can_run, REJECTION_REASON in str(message), run.runner.advance()) == (
            True,
            True,
            None,
        )
    else:
        with pytest.raises(RefusedError, match=REJECTION_REASON):
            run.runner.findings_for_script(files)
    assert ("execution_done" in run.site.event_names()) is runs
