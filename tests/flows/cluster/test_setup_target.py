# SPDX-License-Identifier: Apache-2.0
"""Tests for formatting, parsing and validating set-up targets."""

from pathlib import Path

import pytest

from approver_gui.flows.cluster.cluster_connection import Embedded, Local, OverSsh
from approver_gui.flows.cluster.setup_target import (
    AwsChoice,
    ByHandChoice,
    EmbeddedChoice,
    SetupTarget,
    aws,
    choice_by_hand,
    parse,
    target_text,
)

REHEARSAL = SetupTarget(EmbeddedChoice(), Embedded(Path("/home/a b/the.cluster")))
AWS = SetupTarget(AwsChoice("eu-central-1", "cluster-abc234"), Local())


@pytest.mark.parametrize(
    "target",
    [
        REHEARSAL,
        AWS,
        SetupTarget(AwsChoice("us-gov-west-1"), Local()),
        SetupTarget(AwsChoice("eu-central-1", "cluster-abc234", "ops@work"), Local()),
        SetupTarget(ByHandChoice("cluster-abc234"), OverSsh(("ssh", "-p", "22", "bastion"))),
        SetupTarget(ByHandChoice("cluster-abc234", "eu-central-1"), Local()),
    ],
)
def test_target_round_trips_through_its_text_form(target: SetupTarget):
    assert parse(target_text(target)) == target


@pytest.mark.parametrize(
    "text",
    [
        "",
        "embedded",
        "embedded\nlocal:",
        "aws:eu-central-1\nembedded:/a",
        "aws:nowhere\nlocal:",
        "aws:eu-central-1/abc\nlocal:",
        "aws:eu-central-1 profile=a b\nlocal:",
        "aws:eu-central-1 'profile=$(id)'\nlocal:",
        "aws:eu-central-1 region=b\nlocal:",
        "aws:'eu-central-1\nlocal:",
        "hand:\nlocal:",
        "hand:../../etc\nlocal:",
        "hand:/cluster-abc234\nlocal:",
        "hand:nowhere/cluster-abc234\nlocal:",
        "something\nlocal:",
    ],
)
def test_invalid_target_text_is_refused(text: str):
    with pytest.raises(ValueError, match=r"\w"):
        parse(text)


def test_embedded_control_plane_and_connection_must_be_used_together():
    for other in ((EmbeddedChoice(), Local()), (ByHandChoice("a"), REHEARSAL.connection)):
        with pytest.raises(ValueError, match="must be used together"):
            SetupTarget(*other)


def test_with_cluster_sets_valid_cluster_id():
    new = SetupTarget(aws("eu-central-1", "", "ops"), Local())
    assert new.with_cluster("cluster-new1").plane == aws("eu-central-1", "cluster-new1", "ops")
    assert REHEARSAL.with_cluster("whatever") == REHEARSAL
    with pytest.raises(ValueError, match="not a cluster ID"):
        new.with_cluster("../escape")


def test_target_description_names_cluster_and_region():
    assert str(REHEARSAL.label()) == "embedded cluster (for rehearsals, not an HSM)"
    assert str(AWS.label()) == "cluster-abc234 in eu-central-1"
    assert "not yet chosen" in str(SetupTarget(aws("eu-central-1"), Local()).label())
    manual = SetupTarget(choice_by_hand(" cluster-abc "), Local())
    assert str(manual.label()) == "cluster-abc, files transferred manually"
    with_region = SetupTarget(choice_by_hand("cluster-abc", " eu-central-1 "), Local())
    assert str(with_region.label()) == "cluster-abc in eu-central-1, files transferred manually"


def test_target_exposes_region_cluster_id_and_rehearsal_flag():
    named = (REHEARSAL, AWS, SetupTarget(choice_by_hand("cluster-abc", "us-east-1"), Local()))
    assert [target.region for target in named] == ["", "eu-central-1", "us-east-1"]
    manual = named[-1]
    assert manual.cluster_id == "cluster-abc"
    assert REHEARSAL.is_rehearsal
    assert not manual.is_rehearsal
