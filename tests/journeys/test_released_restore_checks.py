# SPDX-License-Identifier: Apache-2.0
"""A home that has answered some of a restore's warnings, from version 0.10.0.

The backup lacks user5, and predates the deletion of user4 and the replacement of user3's key.
Since the restore, user4 has been kept, user6 has been deleted with a reason, and all HSMs have
been replaced. user3 has yet to register again, and no user has listed the key k.
"""

import shutil
from pathlib import Path

import pytest

from approver_gui.features.setup.people.change import pending_change
from approver_gui.journal import JournalEvent
from tests.cli.codes import DONE
from tests.cli.console import Console
from tests.journeys.released_homes import ORIGINAL_FOLDER, extract_folder
from tests.journeys.restored_site import NEW, OLD, TEAM, RestoredSite, is_quiet

pytestmark = pytest.mark.linux_only("the coordinator runs only on Linux")

ARCHIVE = Path(__file__).parents[1] / "data/released-0.10.0.tar.xz"


@pytest.fixture
def site(tmp_path) -> RestoredSite:
    site = RestoredSite(tmp_path / "team")
    released = extract_folder("team", tmp_path / "released", ARCHIVE)
    clusters = released / "home/data/clusters.json"
    clusters.write_text(clusters.read_text().replace(ORIGINAL_FOLDER, str(tmp_path)))
    shutil.copytree(released, site.folder, dirs_exist_ok=True)
    site.registrations.mkdir()
    site.replace_hsms("RCN5519D-")
    site.cluster_id = NEW
    site.write(*TEAM, "user4", shared=["user2", "user3"])
    return site


def test_journal_loads_completely(site):
    console = Console(site.folder / "home")
    assert console.run("journal", "verify").code == DONE
    entries = console.run("journal", "show", "--json").json["entries"]
    assert len(entries) == len(site.places.journal_file.read_bytes().splitlines())
    facts = {entry["act"]: entry["facts"] for entry in entries}
    assert facts[JournalEvent.RESTORE_CONFIRMED]["old"] == OLD
    assert facts[JournalEvent.EXECUTION_BEGUN]["unchecked_reason"] == "The key was stolen"
    assert facts[JournalEvent.TOKEN_SIGNED]["connected_interfaces"] == "eth0"


def test_known_keys_keep_their_marks(site):
    known = site.recorded().known_keys.load()
    assert [(key.name, key.is_unchecked) for key in known.keys] == [("k", True)]
    assert {listing.has_former_hsms for listing in known.listings} == {True}


@pytest.mark.long
def test_open_warnings_stay_and_answered_ones_do_not_return(site):
    ended = site.run_as_admin("--dry-run")
    assert "key of user3 was replaced" in ended.err
    assert "user4 was deleted" not in ended.out + ended.err
    assert "Not checked since the restore: k." in site.execute("--delete-user", "user3").err


@pytest.mark.long
def test_paused_change_still_expects_the_present_key(site):
    (lost,) = pending_change(site.recorded().journal).lost
    assert (lost.user.username, lost.is_restored) == ("user3", True)
    site.keys["user3"] = "stranger"
    ended = site.run()
    assert "signed with another key" in ended.err
    assert not is_quiet(ended)
