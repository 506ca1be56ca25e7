# SPDX-License-Identifier: Apache-2.0
"""A home that has signed a token and confirmed a restored cluster's ID, from version 0.9.0.

The backup predates the removal of user4 and the replacement of user3's approval key. The HSMs
A and B became C and D. No user has logged in since.
"""

from pathlib import Path

import pytest

from approver_gui.features.setup.flow import open_setup
from approver_gui.features.setup.login import Login
from approver_gui.features.setup.planning.writer import open_plan
from approver_gui.hsm.types import Role
from approver_gui.journal import JournalEvent
from approver_gui.signing.messages import Secret
from approver_gui.ui.journal.texts import entry_text, facts_text
from tests.cli.codes import DONE
from tests.cli.console import Console
from tests.cli.setup_site import PASSWORD
from tests.journeys.changing_site import NEW_ID, OLD_ID, ChangingSite
from tests.journeys.released_homes import extract_and_relocate

pytestmark = pytest.mark.linux_only("the coordinator runs only on Linux")

ARCHIVE = Path(__file__).parents[1] / "data/released-0.9.0.tar.xz"


@pytest.fixture
def site(tmp_path) -> ChangingSite:
    site = ChangingSite(extract_and_relocate("team", tmp_path / "team", ARCHIVE))
    site.replace_hsms("CD")
    return site


def test_journal_loads_completely(site):
    console = Console(site.folder / "home")
    assert console.run("journal", "verify").code == DONE
    entries = console.run("journal", "show", "--json").json["entries"]
    assert len(entries) == len(site.places.journal_file.read_bytes().splitlines())
    facts = {entry["act"]: entry["facts"] for entry in entries}
    assert facts[JournalEvent.CLUSTER_ID_CHANGED] == {
        "cluster": NEW_ID,
        "old": OLD_ID,
        "new": NEW_ID,
    }
    assert facts[JournalEvent.TOKEN_SIGNED]["network"] == "impossible, proven"


def test_cluster_keeps_both_ids_and_its_roster(site):
    assert site.run().code == DONE
    recorded = site.recorded(NEW_ID)
    assert recorded.known_cluster.journal_ids == {OLD_ID, NEW_ID}
    members = recorded.roster_file.load().members
    assert {it.username for it in members if it.key} == {"user1", "user2", "user3"}


def test_old_entry_explains_that_the_network_block_covers_only_the_process(site):
    (entry,) = site.recorded().journal.find(JournalEvent.TOKEN_SIGNED)
    printed = Console(site.folder / "home").run("journal", "show").out
    for text in (printed, entry_text(entry), facts_text(entry.facts)):
        assert "impossible, proven (for this process only, not for the computer)" in text


def test_restore_is_derived_from_the_journal(site):
    ended = site.run()
    assert "user4 was deleted" in ended.out
    assert "Not checked since the restore: k." in ended.out
    assert "--register-again user3" in ended.err
    assert site.recorded(NEW_ID).known_keys.load().listings == ()

    flow = open_setup(open_plan(site.plan).target, site.context().dependencies)
    flow.commands.find_key(Login("user1", Role.CRYPTO_USER, Secret(PASSWORD)), "k")
    assert "Not checked" not in site.run().out
