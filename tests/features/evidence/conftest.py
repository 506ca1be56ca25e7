# SPDX-License-Identifier: Apache-2.0
"""Fixtures shared by the tests of the audit export."""

from dataclasses import replace
from pathlib import Path

import pytest

from approver_gui.tokens.voters import Policy
from tests.features.evidence.exports import StoringCoordinator
from tests.flows.ceremony.replies import rejection_of


@pytest.fixture(scope="module")
def year_home(tmp_path_factory):
    """Return a home in which user3 left and the policy became stricter, and its ceremonies."""
    home = StoringCoordinator(tmp_path_factory.mktemp("year") / "home")
    home.change_policy(Policy(needed=2))
    ids = [home.sign(100, "user1", "user3")]
    home.clock.move(seconds=1)
    rejected = home.create(home.payment(9000, "a;=1+1.csv"))
    home.reviews.add_replies(
        [rejected], [rejection_of(rejected.request, "user2")], home.roster_store.load()
    )
    ids += [rejected.id, home.sign(200, "user2", "user3", meanwhile=home.journal.set_aside)]
    home.reviews.withdraw([rejected])
    home.change_policy(Policy(needed=2, requires_sheet=True), "user1", "user2")
    roster = home.roster_store.load()
    home.roster_store.save(
        replace(roster, members=tuple(it for it in roster.members if it.username != "user3"))
    )
    home.flow.reload_roster()
    ids.append(home.sign(300, "user1", "user2"))
    home.flow.session.close()
    return home.folder, ids


@pytest.fixture
def export_folder(tmp_path) -> Path:
    return tmp_path / "export"
