# SPDX-License-Identifier: Apache-2.0
"""A set-up ends with advice if a quorum's passwords were entered on its computer."""

import re
from contextlib import closing

import pytest

from approver_gui.features.setup.running import stops
from tests.features.setup.ui.scenes import every_setup
from tests.features.setup.ui.stage import SetupStage
from tests.journeys.restored_site import RestoredSite
from tests.ui.findings import visible_text

pytestmark = [pytest.mark.linux_only("coordinators need Linux"), pytest.mark.long]


def named(ended) -> list[list[str]]:
    """Return the users in each piece of advice."""
    found = re.findall("The HSM passwords of (.*) were entered", ended.out + ended.err)
    return [re.findall(r"(?:user|admin)\d*", names) for names in found]


def test_advice_is_given_once_by_the_run_that_finishes(tmp_path):
    site = RestoredSite(tmp_path / "site", admins=("admin", "admin2"))
    site.write()
    paused = site.run("--wait", "0")
    assert paused.code != 0
    assert not named(paused)
    assert named(site.finish()) == [["admin", "admin2", "user1", "user2", "user3"]]
    assert not named(site.finish())


def test_change_of_people_gets_no_advice_about_the_setup(tmp_path):
    site = RestoredSite(tmp_path / "site")
    site.apply()
    assert not named(site.apply("user1", "user2", "user3", "user4"))


def test_no_advice_is_given_if_the_passwords_are_no_quorum(tmp_path):
    site = RestoredSite(tmp_path / "site", rules="")
    site.write()
    site.edit_plan(("manage = 2, use = 2", "manage = 0, use = 0"))
    assert not named(site.finish())


def test_rehearsal_in_the_window_says_it_neutrally(qtbot, tmp_path):
    with closing(SetupStage(qtbot, tmp_path)) as stage:
        scenes = every_setup(stage, (1024, 600))
        window = next(it for name, it in scenes if name == "set-up: finished")
        assert isinstance(stage.stop, stops.FinishedStop)
        assert "On a real cluster, " in visible_text(window)
        assert "were entered on this computer" not in visible_text(window)
