# SPDX-License-Identifier: Apache-2.0
"""Tests for the names that save dialogs propose, and for the readers of those names."""

import pytest
from PySide6.QtWidgets import QFileDialog

from approver_gui.cli.coordinator.operation_options import request_files
from approver_gui.features.setup.authority_management import backup_certificate_path
from approver_gui.flows.approving.replies import unused_reply_path
from approver_gui.flows.ceremony.reply_delivery import is_damaged_reply
from approver_gui.flows.ceremony.sheets import place_for
from approver_gui.flows.user_files import free_name
from approver_gui.keys.team.loose_signatures import name_in
from approver_gui.ui.controls.dialogs import ask_new_file


@pytest.fixture
def propose(monkeypatch, tmp_path):
    """Return a function that opens the dialog and accepts its proposal."""
    monkeypatch.setattr(QFileDialog, "getSaveFileName", lambda *args, **_: (args[2], ""))
    return lambda name, **options: ask_new_file(None, "", str(tmp_path / name), **options).name


@pytest.mark.parametrize(
    "second",
    [
        "token-2.ben.sig.b64",
        "app.1.0-2.ben.signed.json",
        "ab12-2.ben.signed.request.json",
        "token-2.ben.rejected.json",
        "ab12-2.receipt.json",
        "ben-2.key-backup.json",
        "www.example.com-2.pem",
        "root-2.crl",
        "audit-2",
    ],
)
def test_used_name_is_numbered_before_its_ending(propose, tmp_path, second):
    first = second.replace("-2", "")
    assert propose(first) == first
    (tmp_path / first).touch()
    assert propose(first) == second
    (tmp_path / second).mkdir()
    assert propose(first) == second.replace("-2", "-3")


@pytest.mark.parametrize("name", ["token.ben.sig.b64", "ben.public.pem", "t.ben.signed-2.json"])
def test_numbered_name_still_names_its_user(propose, tmp_path, name):
    (tmp_path / name).touch()
    assert propose(name) != name
    assert name_in(propose(name)) == "ben"


def test_name_is_numbered_if_only_its_companion_exists(propose, tmp_path):
    (tmp_path / "ca.ca-backup.json.crt").touch()
    name = propose("ca.ca-backup.json", companions=[backup_certificate_path])
    assert name == "ca-2.ca-backup.json"
    (tmp_path / "t.ben.public.pem").touch()
    assert unused_reply_path(tmp_path / "t.json", "ben", "signed").name == "t.ben.signed-2.json"


def test_names_do_not_run_out(tmp_path):
    for _day in range(101):
        free_name(tmp_path, "token", ".approved.json").touch(exist_ok=False)
    path, _exists = place_for(tmp_path, "token.approved.json", b"new", ".approved.json")
    assert path.name == "token-102.approved.json"


def test_numbered_replies_are_recognised(tmp_path):
    assert is_damaged_reply("t.ben.rejected-2.json", b"")
    (tmp_path / "t.ben.signed-2.request.json").touch()
    assert request_files(tmp_path) == ()
