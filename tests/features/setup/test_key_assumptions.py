# SPDX-License-Identifier: Apache-2.0
"""Tests for the set-up's key on clusters that behave unlike the default simulator."""

from dataclasses import replace

import pytest

from approver_gui.errors import RefusedError
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.steps import SetupStep, StepStatus, view
from approver_gui.flows.approving.profiles.setup_test_file import is_setup_test
from approver_gui.flows.ceremony.operations.kinds import KeyKind
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.requests import GenerateKeyPair
from approver_gui.signing.checks import Verdict
from approver_gui.tokens.operation_file import parse_operation
from approver_gui.tokens.sheet import PayloadFacts, check_operation
from tests.features.setup.harness import SetupHarness, login
from tests.features.setup.runs import Run
from tests.flows.cluster_harness import a_key, alter_response


@pytest.fixture
def env(tmp_path):
    env = SetupHarness(tmp_path)
    yield env
    env.close()


def wallet_run(tmp_path, fault: FaultKind) -> Run:
    run = Run(tmp_path)
    key = replace(run.plan.cluster_config.key, kind=KeyKind.K256, destroyable=False)
    run.restart(cluster_config=replace(run.plan.cluster_config, key=key))
    with Cluster.open(run.site.state) as cluster:
        cluster.set_fault(Fault(fault))
    return run


@pytest.mark.long
def test_setup_fails_if_the_cluster_refuses_secp256k1_digests(tmp_path):
    run = wallet_run(tmp_path, FaultKind.NO_SECP256K1_DIGEST)
    run.until(stops.ApprovalsStop)
    files = [path.read_bytes() for path in run.drive.iterdir()]
    (sheet,) = (parse_operation(p.read_bytes()).sheet for p in run.drive.glob("*.sheet.json"))
    assert sheet.argument("sent_as") == "data sent as digest"
    assert any(map(is_setup_test, files))
    assert {f.verdict for f in check_operation(sheet, PayloadFacts.SAME)} == {Verdict.GOOD}
    progress = run.until(stops.FailureStop)
    error = progress.stop.error
    assert (progress.stop.step, progress.facts.rehearsed) == (SetupStep.REHEARSE, None)
    assert "do not fund it" in f"{error.detail} {error.hint}"
    assert "hash" not in f"{error.detail} {error.hint}"


@pytest.mark.long
def test_report_states_only_the_attribute_if_the_cluster_ignores_destroyable(tmp_path):
    run = wallet_run(tmp_path, FaultKind.DESTROYABLE_IGNORED)
    progress = run.until(stops.FinishedStop)
    assert progress.facts.rehearsed
    sections = run.runner.flow.report().sections
    rows = {str(name): str(value) for section in sections for name, value in section.rows}
    assert (rows["Destroyable"], "Can be deleted" in rows) == ("no", False)
    assert "unconfirmed" in str(view(progress.facts, SetupStep.KEY).undo)


@pytest.mark.long
def test_generated_key_with_another_label_stops_the_setup_also_after_a_restart(env):
    env.registered()
    env.faults[GenerateKeyPair] = alter_response(
        lambda pair: replace(pair, private=replace(pair.private, label="'other'"))
    )
    with pytest.raises(RefusedError, match="label 'other' instead of release-key"):
        env.refreshed_flow().make_key(login("user1"))
    assert view(env.flow().read_facts(), SetupStep.KEY).status is StepStatus.STOPPED


@pytest.mark.long
def test_key_that_was_extractable_keeps_a_warning(env):
    attributes = (("never-extractable", "false"),)
    key = a_key(reference=env.with_key().key.reference, attributes=attributes)
    for is_extractable, message in (
        (True, "extractable to false"),
        (False, "extractable earlier"),
    ):
        env.refreshed_flow().take_keys("user1", [replace(key, is_extractable=is_extractable)])
        facts = env.flow().read_facts()
        hsm2m = replace(facts.cluster_state, quorum_values=(("cluster", 1),))
        assert message in str(view(replace(facts, cluster_state=hsm2m), SetupStep.KEY).warning)
