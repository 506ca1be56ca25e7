# SPDX-License-Identifier: Apache-2.0
"""The homes of the approver ann, a coordinator and her deputy from version 0.14.0.

ann saw ben's rejection of rejected.csv and the withdrawal of withdrawn.csv. The files that told
her are gone. The coordinator had first.csv signed, and the deputy stored its receipt.
"""

from datetime import UTC, datetime

import pytest

from tests.cli.codes import DONE, REFUSED
from tests.cli.console import Console
from tests.journeys.released_homes import ARCHIVE_0_3, extract_and_relocate

pytestmark = pytest.mark.linux_only("the coordinator runs only on Linux")

ARCHIVE = ARCHIVE_0_3.with_name("released-0.14.0.tar.xz")
PASSWORD = "correct-horse-1"


@pytest.fixture
def team(tmp_path):
    return extract_and_relocate("team", tmp_path / "team", ARCHIVE)


def run(home, *argv, typed=()):
    console = Console(home)
    console.clock.now = datetime(2027, 1, 11, 9, tzinfo=UTC)
    return console.run(*argv, typed=typed)


@pytest.mark.parametrize("name", ["ann", "desk", "deputy"])
def test_journal_verifies(team, name):
    assert run(team / name, "journal", "verify").code == DONE


@pytest.mark.parametrize(("name", "check_id"), [("rejected", "V6"), ("withdrawn", "V7")])
def test_approver_remembers_what_was_on_the_drive(team, name, check_id):
    (request,) = team.glob(f"{name}/*.request.json")
    checks = run(team / "ann", "inspect", request, "--json").json["checks"]
    assert [it["id"] for it in checks if it["verdict"] != "good"] == [check_id]


@pytest.mark.parametrize(
    ("name", "outcome"), [("desk", "done"), ("deputy", "done on another computer")]
)
def test_both_coordinators_list_the_signature(team, name, outcome):
    period = ("--from", "2027-01-01", "--to", "2027-01-31")
    rows = run(team / name, "report", *period, "--json").json["rows"]
    assert [it["outcome"] for it in rows if it["file"] == "first.csv"] == [outcome]


def test_deputy_refuses_the_file_without_its_receipt_in_the_folder(team):
    login = ("--connect", f"embedded:{team / 'c'}", "--as", "cus", "--role", "crypto-user")
    what = ("--key", "pay", "--sign", team / "shared/first.csv", "--out", team / "signature")
    places = ("--out-token", team / "token.json", "--watch", team / "shared", "--wait", 1)
    ended = run(team / "deputy", "execute", *login, *what, *places, typed=[PASSWORD])
    assert (ended.code, "on another computer" in ended.err) == (REFUSED, True), ended.err
