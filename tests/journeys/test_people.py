# SPDX-License-Identifier: Apache-2.0
"""A team of three replaces one person in the real windows, then signs with the newcomer.

Clicks and passwords are counted on the coordinator's computer; see ``window_user``.
"""

from contextlib import closing

import pytest

from approver_gui.flows.ceremony.model import Executed
from approver_gui.hsm.embedded.cluster import Cluster
from tests.journeys.people_driver import CHANGE_COMPLETE, PeopleJourney
from tests.journeys.setup_driver import SetupJourney
from tests.ui.findings import rows


@pytest.fixture
def team(qtbot, tmp_path):
    with closing(PeopleJourney(qtbot, tmp_path)) as journey:
        journey.set_up()
        yield journey


@pytest.mark.long
def test_team_replaces_a_person_and_signs_with_the_newcomer(team):
    team.start_replacement()
    team.run_until(CHANGE_COMPLETE)
    team.user.click("Finish$")
    replacement = team.own.counts
    statuses = {row[1]: row[0] for row in rows(team.page.rows)}
    team.sign()

    assert "robin" not in statuses
    assert statuses["dana"] == "can approve"
    (ceremony,) = team.coordinator.context.state.ceremonies
    assert isinstance(ceremony.stage, Executed)
    assert {vote.voter.username for vote in ceremony.tally.votes} == {"alex", "dana"}
    assert (replacement, team.own.counts) == ((10, 4), (19, 5)), team.own
    team.check_export()


@pytest.mark.long
def test_paused_replacement_continues_after_a_restart(team):
    team.start_replacement()
    team.run_until("1 of 2 approvals")
    team.user.click("Pause")
    team.user.read("The change is paused")
    before = team.events()

    team.coordinator.kill(team.tokens)
    team.clock.move(seconds=30)
    team.coordinator.open_window()
    team.user.read("Unfinished change: Replace robin with dana")
    team.user.click("Show people")
    team.user.read("Unfinished change: Replace robin with dana")
    assert team.user.text.count("Unfinished change") == 1
    team.user.read("Policy number 1")
    assert {"robin", "dana"} <= {row[1] for row in rows(team.page.rows)}
    team.user.click("Continue the change")
    team.run_until("7 days")
    team.run_until(CHANGE_COMPLETE)
    team.user.click("Finish$")

    assert "registration_done" not in team.events() - before
    assert "Unfinished change" not in team.user.text
    team.user.read("Policy number 2")
    statuses = {row[1]: row[0] for row in rows(team.page.rows)}
    assert (statuses["dana"], "robin" in statuses) == ("key in roster", False)
    with Cluster.open(team.stored_plan().target.connection.state_file) as cluster:
        status = cluster.status()
    (key,) = (key for key in status.keys if key.key_class == "private-key")
    assert sorted(key.shared_with) == ["alex", "dana"]
    assert "robin" not in {account.username for account in status.accounts}


class DamagedSignatureJourney(SetupJourney):
    """A set-up in which a truncated signature is returned before each approval."""

    warnings = 0

    def _approve(self, name: str) -> tuple[str, ...]:
        if "of 2 approvals" in self.user.text:
            (damaged := self.tokens / "signature.bin").write_bytes(b"\xff" * 200)
            self.user.read("signature.bin: This file looks like a damaged signature")
            self.warnings += 1
            damaged.unlink()
        return super()._approve(name)


@pytest.mark.long
def test_setup_warns_about_a_damaged_signature_in_its_folder(qtbot, tmp_path):
    with closing(DamagedSignatureJourney(qtbot, tmp_path)) as journey:
        journey.open()
        journey.plan()
        journey.start()
        journey.finish()
        assert journey.warnings
