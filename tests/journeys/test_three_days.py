# SPDX-License-Identifier: Apache-2.0
"""A 3-of-4 team signs a token on three days, in one folder and with the same file names.

Two of ann, ben and cat sign in their windows, dan signs with OpenSSL, and ann combines.
"""

import shutil
from contextlib import ExitStack, closing
from datetime import timedelta

import pytest

from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.state import Fault, FaultKind
from tests.journeys.manual_team import ManualTeam
from tests.journeys.team_member import (
    OPENSSL_VERIFIED,
    TeamMember,
)
from tests.journeys.window_user import Effort

pytestmark = [
    pytest.mark.linux_only("the embedded console needs a terminal"),
    pytest.mark.skipif(not shutil.which("openssl"), reason="needs openssl"),
    pytest.mark.long,
]


def set_clocks(team, members, days_passed):
    with closing(Cluster.open(team.cluster)) as cluster:
        cluster.set_fault(Fault(FaultKind.CLOCK_SKEW, days_passed.total_seconds()))
    for member in members:
        member.days_passed = days_passed


@pytest.mark.parametrize("restarts", [False, True], ids=["left open", "restarted"])
def test_third_day_is_as_easy_as_the_first(qtbot, tmp_path, restarts):
    effort = Effort()
    clicks = []
    with ExitStack() as stack:
        team = stack.enter_context(
            closing(ManualTeam(tmp_path, ("ann", "ben", "cat", "dan"), 3))
        )
        (team.folder / "ann.pub").unlink()
        ann, ben, cat = (
            stack.enter_context(closing(TeamMember(qtbot, tmp_path / name, team, effort)))
            for name in ("ann", "ben", "cat")
        )
        for day, colleague in enumerate((ben, cat, ben), 1):
            effort.clicks.clear()
            token = team.request_token()
            ann.sign(token, day)
            colleague.sign(token, day)
            team.sign_with_openssl("dan", token)
            assert team.verify(team.execute(ann.combine(day))) == OPENSSL_VERIFIED
            clicks.append(len(effort.clicks))
            if restarts:
                ann.restart()
                colleague.restart()
            set_clocks(team, (ann, ben, cat), timedelta(days=day))
    assert clicks[2] <= min(clicks[0], 13)
