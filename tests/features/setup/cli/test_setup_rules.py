# SPDX-License-Identifier: Apache-2.0
"""Tests for plans that create an approval policy requiring signed sheets."""

import json

import pytest

from approver_gui.errors import RefusedError
from approver_gui.features.setup.plan import parse_plan
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.flows.gate.objections import decide
from approver_gui.flows.people.policy import PolicyEditor, WantedPolicy
from approver_gui.tokens.voters import Policy
from tests.cli.setup_site import DECLINED, USERS, InProcessSite, now

RULES = "[rules]\nrequires_sheet = true\n"


@pytest.fixture
def site(tmp_path) -> InProcessSite:
    site = InProcessSite(tmp_path, admins=("admin", "officer"))
    site.give_keys(*USERS)
    return site


@pytest.mark.long
def test_plan_creates_policy_once_and_later_ceremonies_include_sheets(site):
    site.write_plan(more=RULES)
    assert json.loads(site.run("--json").out)["requires_sheet"] is True
    assert "Nothing to do" in site.run().out
    site.give_keys("admin", "officer")
    site.write_plan(more=RULES)
    site.edit_plan((DECLINED, "admins = 2\n"))
    assert site.run().code == 0
    assert (
        site.event_names().count("rules_changed"),
        site.event_names().count("execution_done"),
    ) == (1, 2)


@pytest.mark.long
def test_plan_creates_no_policy_by_default_and_never_replaces_one(site):
    site.write_plan()
    assert json.loads(site.run("--json").out)["requires_sheet"] is False
    assert "rules_changed" not in site.event_names()
    recognition = ClusterRecognition(site.places, now)
    recognition.select()
    rules = PolicyEditor(recognition.roster_file, recognition.journal, now)
    rules.put_into_force(rules.draft(WantedPolicy(Policy(needed=2))), decide((), "", None))
    site.write_plan(more=RULES)
    result = site.run()
    assert result.code == 3
    assert "already has an approval policy" in result.err
    assert recognition.roster_file.load().policy == Policy(needed=2)


@pytest.mark.parametrize(
    ("old", "new"),
    [("sheet = true", 'sheet = "yes"'), ("sheet =", "sheets ="), ("= 2\n", "= 0\n")],
)
def test_plan_with_invalid_policy_is_refused(site, old, new):
    site.write_plan(more=RULES)
    site.edit_plan((old, new))
    with pytest.raises(RefusedError, match=r"rules\.requires_sheet"):
        parse_plan(site.plan.read_bytes(), site.plan)
