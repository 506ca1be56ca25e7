# SPDX-License-Identifier: Apache-2.0
"""ann decides on three tokens and combines them in one window. Her colleagues use OpenSSL."""

import shutil
from contextlib import closing

import pytest

from approver_gui.journal import JournalEvent
from tests.journeys.manual_team import ManualTeam
from tests.journeys.team_member import OPENSSL_VERIFIED, TeamMember
from tests.journeys.window_user import Effort
from tests.keys.stand_ins import PASSPHRASE

pytestmark = [
    pytest.mark.linux_only("the embedded console needs a terminal"),
    pytest.mark.skipif(not shutil.which("openssl"), reason="needs openssl"),
]


def add_replies(user, team, token, *names):
    user.click("Combine with other replies")
    signatures = [team.sign_with_openssl(name, token) for name in names]
    keys = [team.folder / f"{name}.pub" for name in names]
    user.click_and_choose("Add files", *signatures, *keys)
    user.read("^2 of 2 approvals$")


def save_and_execute(user, team, label="Save combined file"):
    before = set(team.folder.iterdir())
    user.click_and_accept(label)
    user.read("^--approval")
    (saved,) = set(team.folder.iterdir()) - before
    assert team.verify(team.execute(saved)) == OPENSSL_VERIFIED


def test_one_window_signs_and_merges_three_tokens_despite_a_rejection(qtbot, tmp_path):
    with (
        closing(ManualTeam(tmp_path, ("ann", "ben", "cat"))) as team,
        closing(TeamMember(qtbot, tmp_path / "ann", team, Effort())) as ann,
    ):
        user = ann.user
        token = team.request_token()
        ann.sign(token, 1)
        add_replies(user, team, token, "ben")
        save_and_execute(user, team)

        ann.stage.choose(team.request_token())
        user.choose_from_menu("Open token files")
        user.click("Reject")
        user.type("Reason", "Wrong release")
        user.type("Passphrase", PASSPHRASE)
        user.click("Reject")
        add_replies(user, team, token, "ben", "cat")
        user.read("^ann rejected the operation: Wrong release")
        user.click("Save combined file")
        user.type("Reason", "Settled by phone")
        save_and_execute(user, team, "Save anyway")

        ann.sign(team.request_token(), 3)
        add_replies(user, team, token, "ben")
        save_and_execute(user, team)

        ann.check_screen("third")
        (override,) = ann.stage.book.find(JournalEvent.REJECTION_OVERRIDDEN)
        assert override.text("override_reason") == "Settled by phone"
