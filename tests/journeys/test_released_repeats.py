# SPDX-License-Identifier: Apache-2.0
"""Tests that the histories and backups of released versions still reveal repeated payments."""

from dataclasses import replace
from pathlib import Path

import pytest

from approver_gui.tokens import request_file
from tests.cli.codes import DONE
from tests.cli.console import Console
from tests.flows.approving.operation import a_sheet, key_token
from tests.journeys.released_homes import extract_folder

DATA = Path(__file__).parents[1] / "data"


def warnings_about_a_copy(home, original):
    """Inspect a request for a payment file that differs from ``original`` in its last byte."""
    request = min(original.parent.glob("*.request.json"), key=lambda it: len(it.name))
    sheet = request_file.parse_request(request.read_bytes()).sheet
    content = original.read_bytes() + b"\n"
    payload = replace(a_sheet(key_token(), content).payload, name=f"copy{original.suffix}")
    (folder := home.with_name("copy")).mkdir()
    (folder / payload.name).write_bytes(content)
    path = folder / "copy.request.json"
    path.write_bytes(request_file.dump(request_file.new(replace(sheet, payload=payload))))
    console = Console(home)
    console.clock.now = sheet.made_at.replace(hour=23)
    checks = console.run("inspect", path, "--json").json["checks"]
    return " ".join(it["words"] for it in checks if it["verdict"] != "good")


@pytest.mark.parametrize(
    ("version", "home", "name"),
    [
        ("0.3.0", "user2/home", "march.xml"),
        ("0.3.0", "user2/home", "april.xml"),
        ("0.4.0", "alex/home", "march.xml"),
        ("0.5.0", "homes/user2", "february.csv"),
    ],
)
def test_copy_of_an_approved_or_accepted_file_warns(tmp_path, version, home, name):
    team = extract_folder("team", tmp_path / "team", DATA / f"released-{version}.tar.xz")
    original = next(it for it in team.rglob(name) if any(it.parent.glob("*.request.json")))
    assert "can go out twice" in warnings_about_a_copy(team / home, original)


def test_copy_of_an_approved_file_warns_after_a_restore(tmp_path):
    team = extract_folder("team", tmp_path / "team", DATA / "released-0.5.0.tar.xz")
    (backup,) = team.glob("BACKUP/user2/*.backup")
    code = "9HW8G-QM7TK-XNMR4-HY7YG-MFXCQ-YT92D"
    assert Console(tmp_path / "new").run("backup", "restore", backup, typed=[code]).code == DONE
    original = team / "drive/operation-6/february.csv"
    assert "can go out twice" in warnings_about_a_copy(tmp_path / "new", original)
