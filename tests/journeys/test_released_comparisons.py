# SPDX-License-Identifier: Apache-2.0
"""A home with a rehearsal's CA, an open doubt and two comparisons, from version 0.8.0.

The new password of user3 reached one of two HSMs. The payload in ``drive/list`` has a line that
the author's list lacks. The one in ``drive/copy`` is absent. It matched a copy with a warning,
in a folder on the drive that the approver confirmed as the author's and then deleted.
"""

import json
from datetime import UTC, datetime
from pathlib import Path

import pytest

from approver_gui import settings
from approver_gui.features.setup.flow import authority_manager
from approver_gui.flows.merging.input_files import read_inputs, select_files
from approver_gui.journal import JournalEvent
from tests.cli.codes import DONE
from tests.cli.console import Console
from tests.cli.setup_site import InProcessSite
from tests.journeys.released_homes import extract_and_relocate
from tests.keys.stand_ins import PASSPHRASE

pytestmark = pytest.mark.linux_only("the coordinator runs only on Linux")

ARCHIVE = Path(__file__).parents[1] / "data/released-0.8.0.tar.xz"


@pytest.fixture
def team(tmp_path) -> Path:
    return extract_and_relocate("team", tmp_path / "team", ARCHIVE)


@pytest.fixture
def console(team) -> Console:
    console = Console(team / "home")
    console.clock.now = datetime(2027, 1, 1, 3, tzinfo=UTC)
    return console


def test_journal_loads_completely(console):
    assert console.run("journal", "verify").code == DONE
    entries = console.run("journal", "show", "--json").json["entries"]
    assert len(entries) == len(console.places.journal_file.read_bytes().splitlines())
    facts = {entry["act"]: entry["facts"].keys() for entry in entries}
    assert "known_hsms" in facts[JournalEvent.HSM_MISSED]
    assert "unlisted" in facts[JournalEvent.LIST_LINES_COMPARED]
    assert {"author_folder", "author_folder_state"} <= facts[JournalEvent.CHECKSUM_MATCHED]


def test_settings_keep_the_quorum_value_for_the_tokens_key(team, console):
    path = console.places.settings_file
    stored = json.loads(path.read_bytes())
    loaded = settings.load(path)
    assert (loaded.problem, loaded.settings.unknown) == (None, {})
    selection = select_files(read_inputs([team / "drive/list"]), console.clock())
    assert dict(loaded.settings.quorum_values) == {selection.quorum_scope: 3}
    settings.save(path, loaded.settings)
    assert stored.items() <= json.loads(path.read_bytes()).items()


@pytest.mark.parametrize(
    ("folder", "finding"),
    [("list", "the author's list lacks: extra.zip"), ("copy", "Your copy did not pass")],
)
def test_recorded_comparison_is_shown_when_the_key_signs(team, console, folder, finding):
    ended = console.run(
        *("sign", team / "drive" / folder / "request.token.json", "--key", "user1"),
        *("--as", "user1", "--role", "crypto-user", "--acknowledge", "asked the author"),
        *("--out", team / "signed.json"),
        typed=[PASSPHRASE],
    )
    assert ended.code == DONE, ended.err
    assert finding in " ".join(ended.out.split())


def test_finished_plan_still_reports_the_missed_hsm(team):
    ended = InProcessSite(team).run("--json")
    assert ended.code == DONE, ended.err
    assert "password of user3 may have missed an HSM" in str(ended.json["warnings"])


def test_ca_is_recognised_as_a_rehearsals(team):
    (warning,) = (
        authority_manager(InProcessSite(team).context().dependencies)
        .rehearsal_warnings()
        .values()
    )
    assert "The CA issuing was created for a rehearsal" in str(warning)
