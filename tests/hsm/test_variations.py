# SPDX-License-Identifier: Apache-2.0
"""Tests that the flows handle variations in the cluster's responses.

These are inconsistent attributes, the curve name ``prime256v1``, and token records whose times
differ.
"""

from dataclasses import replace

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.operations.checks import approvals_needed
from approver_gui.flows.ceremony.operations.kinds import KeyName, ShareKeyWith
from approver_gui.flows.cluster.cluster_state import ClusterState
from approver_gui.hsm import answer_parser, requests
from approver_gui.hsm.answers import FULL, HOLDER_FIELDS, INCONSISTENT, QUORUM_FIELDS, UserRef
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.types import Curve, Service
from approver_gui.keys.algorithms import KeyKind, kind_of
from approver_gui.signing.checks import check_without_clock, read_records
from approver_gui.tokens.codec import parse
from tests.builders import NOW
from tests.hsm.embedded.stage import KEY, Stage, a_pair

ATTRIBUTES = ("label", "class", "key-type", "curve", "sign", "extractable", "destroyable")


def parse_key(key_info=(), attributes=()):
    fields = {
        "key-reference": "0x220d",
        "key-info": {"cluster-coverage": FULL, **dict(key_info)},
        "attributes": {"class": "private-key", **dict(attributes)},
    }
    return answer_parser.key_page({"matched_keys": [fields]}).keys[0]


@pytest.mark.parametrize("name", [*ATTRIBUTES, *HOLDER_FIELDS, *QUORUM_FIELDS])
def test_any_inconsistent_key_field_is_named_in_a_warning(name):
    field = {name: INCONSISTENT}
    if name in ATTRIBUTES:
        key = parse_key(attributes=field)
    else:
        key = parse_key(field if name in HOLDER_FIELDS else {"key-quorum-values": field})

    assert (key.inconsistent_fields, key.coverage) == ((name,), INCONSISTENT)
    assert (key.is_extractable, key.is_destroyable) == (None, None)
    (warning,) = ClusterState(NOW, keys=(key,)).differing()
    assert str(warning).endswith(f"Inconsistent attributes: {name}.")


def test_operation_is_refused_if_the_quorum_value_of_the_key_is_inconsistent():
    key = parse_key({"key-quorum-values": INCONSISTENT})
    operation = ShareKeyWith(KeyName(key.reference, key.label), "user2")

    with pytest.raises(RefusedError, match="The key is inconsistent"):
        approvals_needed(
            operation, ClusterState(NOW, keys=(key,)), UserRef("user1", "crypto-user")
        )


def test_embedded_cluster_lists_inconsistent_attributes():
    stage = Stage()
    owner = stage.user("user1")
    owner.ask(a_pair())
    stage.set_fault(Fault(FaultKind.INCONSISTENT_ATTRIBUTES))

    (key,) = owner.ask(requests.ListKeys(KEY)).keys
    user = owner.ask(requests.ListUsers())[0]

    assert set(key.inconsistent_fields) == {"extractable", "sign"}
    assert (user.has_mfa, user.inconsistent_fields) == (None, ("mfa",))
    assert not user.is_consistent


def test_prime256v1_curve_is_recognised_as_p256():
    stage = Stage()
    owner = stage.user("user1")
    owner.ask(replace(a_pair(), curve=Curve("prime256v1")))
    stage.set_fault(Fault(FaultKind.PRIME256V1))

    (key,) = owner.ask(requests.ListKeys(KEY)).keys

    assert ("curve", '"prime256v1"') in key.attributes
    assert kind_of(key.key_type, dict(key.attributes)) is KeyKind.P256


def test_embedded_cluster_can_issue_records_whose_times_differ_by_seconds():
    stage = Stage()
    stage.set_fault(Fault(FaultKind.RECORD_SKEW, 3))

    token = parse(stage.admin.ask(requests.GenerateToken(Service.QUORUM)))

    first, second = read_records(token.approval_data)
    assert first.issued_s - second.issued_s == 3
    assert {finding.mark for finding in check_without_clock(token)} == {"good"}
