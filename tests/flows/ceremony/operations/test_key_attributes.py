# SPDX-License-Identifier: Apache-2.0
"""Tests for making a key non-extractable, and for the label of a generated key."""

from dataclasses import replace

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.model import Executed
from approver_gui.flows.ceremony.operations.checks import cautions
from approver_gui.flows.ceremony.operations.kinds import (
    ChangeKeyAttribute,
    GenerateKeyOperation,
    KeyKind,
    NewKeyConfig,
    request,
)
from approver_gui.flows.cluster.known_keys import KnownKeys
from approver_gui.flows.people.overview import people_overview
from approver_gui.hsm.requests import GenerateKeyPair, GenerateToken
from approver_gui.hsm.types import Service
from approver_gui.tokens.statements import requester_statements
from tests.flows.cluster_harness import CoordinatorHarness, alter_response, logged_in

CONFIG = NewKeyConfig("user1", "old", KeyKind.P256, ("user2", "user3"))


def with_extractable_key(folder, *, is_hsm2m: bool) -> CoordinatorHarness:
    env = CoordinatorHarness(folder)
    values = {**env.cluster.state.quorum_values, Service.CLUSTER: 1}
    if not is_hsm2m:
        del values[Service.CLUSTER]
    env.cluster.state = replace(env.cluster.state, quorum_values=values)
    hsm = logged_in(env.cluster, "user1")
    hsm.ask(replace(request(CONFIG), is_extractable=True))
    hsm.close()
    env.log_in()
    return env


def warnings(env: CoordinatorHarness) -> tuple[str, str]:
    """Return the warning before a signature, and the one above the list of keys."""
    (caution,) = cautions(env.a_signing(label="old"), env.state.cluster_state)
    overview = people_overview(env.state, env.state.roster, KnownKeys())
    return str(caution), str(overview.problems[0])


def test_hsm2m_key_becomes_non_extractable_but_earlier_copies_are_still_mentioned(tmp_path):
    env = with_extractable_key(tmp_path, is_hsm2m=True)
    assert all("extractable to false" in warning for warning in warnings(env))
    operation = ChangeKeyAttribute(env.key("old"), "extractable", "false")
    assert "exported earlier" in str(*cautions(operation, env.state.cluster_state))
    ceremony = env.ready(operation)
    statements = {str(s.label): s.values for s in requester_statements(ceremony.sheet.sheet)}
    assert "exported earlier" in str(*statements["effect"])
    assert isinstance(env.execute(ceremony), Executed)
    assert all("extractable earlier" in warning for warning in warnings(env))
    assert not cautions(env.a_signing(), env.state.cluster_state)
    with pytest.raises(RefusedError, match="does not allow extractable to be set to true"):
        ChangeKeyAttribute(env.key("old"), "extractable", "true")


def test_hsm1_key_must_be_replaced_and_no_token_is_requested(tmp_path):
    env = with_extractable_key(tmp_path, is_hsm2m=False)
    assert all("cannot be changed" in warning for warning in warnings(env))
    with pytest.raises(RefusedError, match=r"hsm1\.medium"):
        env.request(ChangeKeyAttribute(env.key("old"), "extractable", "false"))
    assert not env.asked_for(GenerateToken)


def test_generated_key_with_another_label_is_reported(tmp_path):
    env = CoordinatorHarness(tmp_path)
    env.log_in()
    env.faults[GenerateKeyPair] = alter_response(
        lambda pair: replace(pair, public=replace(pair.public, label="'old'"))
    )
    stage = env.flow.run(GenerateKeyOperation(CONFIG)).runs[-1].stage
    assert "label 'old' instead of old" in str(stage.receipt.message)
