# SPDX-License-Identifier: Apache-2.0
"""Tests for the cells of index.csv, and for the policy that judges a row's receipt."""

import re
import shutil
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest

from approver_gui.features.evidence.audit_export import COLUMNS, differing_columns, index_line
from approver_gui.features.evidence.period import ExportPeriod, PeriodJournals
from approver_gui.flows.ceremony.operations.admin import DeleteUserOperation
from approver_gui.flows.ceremony.past_rosters import RosterHistory
from approver_gui.hsm.types import Role
from approver_gui.tokens.voters import Policy
from tests.cli.codes import DONE, FILE, REFUSED
from tests.cli.console import Console
from tests.features.evidence.exports import (
    YEAR_OPTIONS,
    StoringCoordinator,
    index_rows,
    operation_rows,
    update_checksums,
)
from tests.features.evidence.released_exports import REPLACED_KEY_ARCHIVE, extract_team_files
from tests.hsm.approvers import key_of

pytestmark = pytest.mark.long


@pytest.fixture
def coordinator(year_home, tmp_path) -> Console:
    """Return a copy of the home at another path."""
    return Console(Path(shutil.copytree(year_home[0], tmp_path / "restored")))


@pytest.fixture
def auditor(tmp_path) -> Console:
    return Console(tmp_path / "auditor")


@pytest.fixture
def home(tmp_path) -> StoringCoordinator:
    return StoringCoordinator(tmp_path / "home")


def test_rows_name_their_operation_and_have_the_id_of_the_windows(home, auditor, export_folder):
    ceremony = home.approve(home.request(home.payment(1)), "user1", "user2")
    home.execute(ceremony)
    home.clock.move(seconds=1)
    request = home.create(home.payment(2, "late.csv"))
    home.reviews.withdraw([request])
    home.flow.session.log_out()
    home.log_in("admin")
    home.clock.move(seconds=1)
    deletion = home.request(DeleteUserOperation("officer1", Role.ADMIN))
    Console(home.folder).run("report", *YEAR_OPTIONS, "--out", export_folder)
    rows = index_rows(export_folder)
    ids = [row["operation_id"].removeprefix("'") for row in rows]
    assert ids == [ceremony.operation_id, request.id[:8], deletion.operation_id]
    for row, op_id, message in zip(
        rows, ids, ("pay.csv", "late.csv", "delete the user officer1"), strict=True
    ):
        assert message in row["operation"]
        assert op_id in (export_folder / row["report"]).read_text("utf-8")
    assert Console(home.folder).run("report", f"'{ids[0]}").code == DONE
    assert auditor.run("report", "--verify", export_folder).code == DONE
    index = export_folder / "index.csv"
    index.write_bytes(index.read_bytes().replace(b"user officer1", b"user officer2"))
    update_checksums(export_folder)
    assert auditor.run("report", "--verify", export_folder).code == FILE


@pytest.mark.parametrize("value", ["12e45678", "00123456", "12dec123", "123456789012"])
def test_ids_stay_text_in_a_spreadsheet(coordinator, value):
    period = ExportPeriod(date(2026, 1, 1), date(2026, 12, 31))
    row = PeriodJournals(coordinator.places.journal_file, period).rows[1]  # the first payment
    tokens = tuple(replace(token, operation_id=value) for token in row.record.tokens)
    row = replace(row, record=replace(row.record, tokens=tokens))
    cells = {"id": value, "key": value, "total": "100.50"}
    line = dict(zip(COLUMNS, index_line(row, cells), strict=True))
    assert {line["id"], line["operation_id"], line["key"]} == {f"'{value}"}
    assert line["total"] == "100.50"
    assert not differing_columns(line, row, cells)


def test_every_file_has_a_portable_name(coordinator, export_folder):
    coordinator.run("report", *YEAR_OPTIONS, "--out", export_folder)
    names = [path.name for path in export_folder.rglob("*")]
    assert [name for name in names if not re.fullmatch(r"[\w.-]+\w", name, re.ASCII)] == []
    assert "approver-gui.exe' report --verify ." in (export_folder / "README.txt").read_text(
        "utf-8"
    )


def test_token_without_signed_sheets_is_judged_by_the_policy_of_its_time(
    home, auditor, export_folder
):
    home.execute(home.approve(home.request(home.payment(1)), "user1", "user2"))
    home.change_policy(Policy(needed=2, requires_sheet=True))
    Console(home.folder).run("report", *YEAR_OPTIONS, "--out", export_folder)
    ended = auditor.run("report", "--verify", export_folder, "--json")
    assert (ended.code, ended.json["problems"]) == (DONE, [])
    assert "user1, user2 approved the token" in " ".join(ended.json["warnings"])
    (export_folder / index_rows(export_folder)[0]["roster"]).write_bytes(
        home.roster_store.path.read_bytes()
    )
    update_checksums(export_folder)
    assert auditor.run("report", "--verify", export_folder).code == REFUSED


def test_receipt_that_0_4_0_executed_with_a_replaced_key_verifies(
    tmp_path, auditor, export_folder
):
    console = Console(extract_team_files(REPLACED_KEY_ARCHIVE, "home", tmp_path))
    console.run("report", *YEAR_OPTIONS, "--out", export_folder)
    ended = auditor.run("report", "--verify", export_folder, "--json")
    assert (ended.code, ended.json["receipts"]) == (DONE, 1)
    (stored,) = console.places.rosters_folder.glob("*.json")
    receipt = export_folder / operation_rows(export_folder)[0]["receipt"]
    assert console.run("receipt", "verify", receipt, "--roster", stored).code == DONE


def test_new_execution_is_judged_by_the_names_in_the_policy(home):
    home.change_policy(Policy(needed=2, required_persons=frozenset({"Person user3"})))
    ceremony_id = home.sign(1, "user1", "user3")
    roster = RosterHistory(home.places).of_ceremony(ceremony_id).roster
    roster = roster.with_key("crypto-user/user3", key_of("new").public)
    assert "Person user3" not in {voter.person for voter in roster.voters("key-usage", None)}
