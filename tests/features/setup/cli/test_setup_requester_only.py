# SPDX-License-Identifier: Apache-2.0
"""Tests for plans in which the key's owner only requests signatures."""

import pytest

from approver_gui.errors import RefusedError
from approver_gui.features.setup.plan import parse_plan
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.journal import examine
from approver_gui.tokens.voters import Policy
from tests.cli.codes import DONE
from tests.cli.setup_site import DECLINED, USERS, InProcessSite, now

RULES = "[rules]\nexcludes_requester = true\n"


@pytest.fixture
def site(tmp_path):
    return InProcessSite(tmp_path, admins=("admin", "officer"))


@pytest.mark.long
def test_plan_creates_the_rule_and_the_owner_does_not_approve_the_test_signature(site):
    site.give_keys(*USERS)
    site.write_plan(more=RULES)

    result = site.run()

    assert result.code == DONE, result.err
    recognition = ClusterRecognition(site.places, now)
    recognition.select()
    assert recognition.roster_file.load().policy == Policy(excludes_requester=True)
    entries = examine(site.places.journal_file).entries
    (execution,) = (entry for entry in entries if entry.event == "execution_begun")
    assert execution.texts("approvers") == ("user2", "user3")
    assert "Nothing to do" in site.run().out


@pytest.mark.parametrize(
    ("change", "reason"),
    [
        (("use = 2", "use = 3"), "too few crypto users"),
        (("manage = 2", "manage = 3"), "too few crypto users"),
        ((DECLINED, "admins = 2\n"), "too few admins"),
    ],
)
def test_plan_is_refused_if_a_quorum_needs_the_requester(site, change, reason):
    site.write_plan(more=RULES)
    site.edit_plan(change)
    with pytest.raises(RefusedError, match=rf"rules\.excludes_requester.*{reason}"):
        parse_plan(site.plan.read_bytes(), site.plan)
    site.edit_plan((RULES, ""))
    assert not parse_plan(site.plan.read_bytes(), site.plan).excludes_requester


@pytest.mark.parametrize(
    ("deputy", "refusal"),
    [("user2", "besides the coordinators"), ("user1", r"rules\.deputy.*share_with")],
)
def test_deputy_must_use_the_key_and_leave_enough_approvers(site, deputy, refusal):
    site.write_plan(more=f'{RULES}deputy = "{deputy}"\n')
    with pytest.raises(RefusedError, match=refusal):
        parse_plan(site.plan.read_bytes(), site.plan)
