# SPDX-License-Identifier: Apache-2.0
"""The warning before a user's last login attempt, in the set-up and in other commands."""

import pytest

from tests.cli.codes import DONE
from tests.cli.console import piped
from tests.journeys.restored_site import TEAM, RestoredSite

pytestmark = pytest.mark.linux_only("the coordinator runs only on Linux")

WARNING = "the next attempt may be the last"
WRONG = "an-outdated-password"


@pytest.mark.long
def test_fourth_refusal_warns_and_ends_the_prompts_but_prevents_no_login(tmp_path):
    site = RestoredSite(tmp_path)
    site.apply()
    site.write(*TEAM, "user4", shared=TEAM[1:])
    prompts = []

    def answer(prompt):
        prompts.append(prompt)
        return WRONG

    with piped(WRONG) as descriptor:
        first = site.execute("--delete-user", "user3", "--password-fd", descriptor)
    assert WARNING not in first.err + site.run_as_admin(admin=WRONG, user4=WRONG).err
    assert WARNING in site.run_bare(typed=answer).err
    assert sum("admin" in prompt for prompt in prompts) == 2
    assert site.run().code == DONE
    with piped(WRONG) as descriptor:
        later = site.execute("--delete-user", "user3", "--password-fd", descriptor)
    assert (later.code, WARNING in later.err) == (first.code, False)
