# SPDX-License-Identifier: Apache-2.0
"""Writing plan files, and the optional settings that version 0.2.0 does not know."""

import tomllib
from dataclasses import replace
from pathlib import Path

import pytest

from approver_gui.errors import RefusedError
from approver_gui.features.setup.plan import parse_plan
from approver_gui.features.setup.planning.draft import ClusterLocation, draft_of
from approver_gui.features.setup.planning.writer import (
    add_cluster_id,
    open_plan,
    save_plan,
    write_plan,
)
from tests.features.setup.plans import NOW, a_draft, an_aws_draft, random_plan

RELEASED_PLAN = Path(__file__).parents[3] / "data/released-home/plan.toml"


@pytest.mark.long
def test_written_plan_is_parsed_unchanged(tmp_path, dice):
    file = tmp_path / "plan.toml"
    for _ in range(300):
        plan = random_plan(dice, tmp_path)
        assert parse_plan(write_plan(plan, file), file) == plan


@pytest.mark.long
def test_opening_and_saving_a_plan_loses_no_setting(tmp_path, dice):
    blank = a_draft(tmp_path, users=0)
    for _ in range(300):
        plan = random_plan(dice, tmp_path)
        saved = draft_of(plan, blank).plan()
        if plan.target.is_rehearsal:  # its file is missing, so the plan must ask for HSMs
            plan = replace(plan, hsms=plan.hsms or 2)
        assert saved == plan


def test_plan_from_the_released_version_is_saved_without_new_settings(tmp_path):
    plan = draft_of(open_plan(RELEASED_PLAN), a_draft(tmp_path, users=0)).plan()
    before = tomllib.loads(RELEASED_PLAN.read_text())
    before["key"]["kind"] = "rsa-2048"
    for root in before["roots"]:
        root["fingerprint"] = root["fingerprint"].replace(":", "").lower()
    assert tomllib.loads(write_plan(plan, RELEASED_PLAN).decode()) == before


def test_number_of_hsms_is_written_if_the_plan_creates_the_cluster(tmp_path):
    assert an_aws_draft(tmp_path).plan().hsms == a_draft(tmp_path).plan().hsms == 2
    existing = an_aws_draft(
        tmp_path, where=ClusterLocation.EXISTING, cluster_id="cluster-abc234"
    )
    assert existing.plan().hsms is None


@pytest.mark.parametrize("name", ["line\nbreak", "not\udcffunicode"])
def test_path_that_a_plan_cannot_contain_is_refused_before_writing(tmp_path, name):
    plan = replace(a_draft(tmp_path).plan(), registrations=tmp_path / name)
    with pytest.raises(RefusedError):
        save_plan(plan, tmp_path / "plan.toml")
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize(
    ("old", "new", "setting"),
    [
        (b"hsms = 2", b"hsms = 0", "cluster.hsms"),
        (b"hsms = 2", b"hsms = 29", "cluster.hsms"),
        (b"hsms = 2", b'mode = "fips"', "cluster.mode"),
        (b'"subnet-2"', b'"subnet-1"', "cluster.subnets"),
        (b'"subnet-2"', b'"vpc-2"', "cluster.subnets"),
        (b'"subnet-1", "subnet-2"', b"", "cluster.subnets"),
        (b"subnets = ", b"# ", "cluster.id"),
        (b"[key]", b'[key]\npurpose = "any"', "key.purpose"),
    ],
)
def test_invalid_optional_setting_is_named(tmp_path, old, new, setting):
    file = tmp_path / "plan.toml"
    data = write_plan(an_aws_draft(tmp_path).plan(), file)
    with pytest.raises(RefusedError, match=setting):
        parse_plan(data.replace(old, new), file)


@pytest.mark.parametrize("header", [b"[cluster] # ours\r\n", b'["cluster"] # ours\n'])
def test_cluster_id_is_added_without_losing_comments(tmp_path, header):
    file, plan = tmp_path / "plan.toml", an_aws_draft(tmp_path).plan()
    file.write_bytes(write_plan(plan, file).replace(b"[cluster]\n", header))
    for _ in range(2):
        updated = add_cluster_id(file, "cluster-abc234", NOW)
        assert updated == open_plan(file) == plan.with_cluster("cluster-abc234")
    assert sum(header in path.read_bytes() for path in tmp_path.iterdir()) == 1
    with pytest.raises(RefusedError, match="cluster-abc234"):
        add_cluster_id(file, "cluster-other", NOW)


def test_number_with_thousands_of_digits_is_refused(tmp_path):
    with pytest.raises(RefusedError, match="a number in the file is too large"):
        parse_plan(b"version = " + b"9" * 5000, tmp_path / "plan.toml")
