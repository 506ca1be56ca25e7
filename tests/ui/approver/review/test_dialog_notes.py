# SPDX-License-Identifier: Apache-2.0
"""Tests for the token's limit in the approval dialog, and for the notes about keys."""

import shutil
from dataclasses import replace

import pytest
from PySide6.QtWidgets import QCheckBox

from approver_gui.airgap import Airgap
from approver_gui.ui.backup.dialogs import RestoreRecordsDialog
from tests.builders import a_service_token, an_approval
from tests.cli.console import Console
from tests.flows.approving.operation import a_sheet, key_token, write_token
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.approver.requests import send_request
from tests.ui.backup.steps import with_backups
from tests.ui.findings import visible_text
from tests.ui.stage import key_dialogs, report_airgap

LIMIT = "allows one signature of any data with this key, so you are trusting user9"
CONNECTED = "This computer is on a network."


def says(dialog, text):
    is_shown = text in visible_text(dialog)
    assert (text in dialog.accessibleDescription()) == is_shown
    return is_shown


# --- The token's limit ---


@pytest.mark.long
def test_limit_is_stated_unless_the_signer_requested_the_token(approver):
    approver.open_files(write_token(approver.drive))
    dialog = approver.ask_to_approve()
    assert says(dialog, LIMIT)
    dialog.username.setText("USER9")
    assert not says(dialog, "any data")
    dialog.username.setText("user2")
    assert dialog.accessibleDescription().count(LIMIT) == visible_text(dialog).count(LIMIT) == 1


@pytest.mark.long
def test_limit_does_not_name_a_requester_whom_only_the_sheet_claims(approver):
    token = key_token(data=b"unknown layout")
    approver.open_files(write_token(approver.drive, token, a_sheet(token, requester="user1")))
    assert says(approver.ask_to_approve(), "you are trusting the requester")


@pytest.mark.long
@pytest.mark.parametrize("kind", ["request", "bare", "admin"])
def test_limit_is_not_stated_for_other_files(approver, kind):
    if kind == "request":
        approver.open_files(send_request(approver, "notes"))
    elif kind == "bare":
        approver.open(key_token())
    else:
        token = a_service_token()
        arguments = (("username", "user4"), ("role", "crypto-user"))
        fields = {"service": "user", "operation": "delete-user", "arguments": arguments}
        sheet = a_sheet(token, requester="admin", requester_role="admin", key=None, **fields)
        approver.open_files(write_token(approver.drive, token, replace(sheet, payload=None)))
        assert approver.page.state.attached_sheet
    assert not says(approver.ask_to_approve(), "any data")


# --- A key on a connected computer ---


@pytest.mark.long
@pytest.mark.parametrize("kind", ["new", "import", "restore"])
def test_key_dialog_mentions_the_network_only_while_it_is_connected(approver, kind):
    report_airgap(approver, Airgap(("wlan0",)))
    dialog = key_dialogs(approver)[kind](approver.window)
    dialog.open()
    assert says(dialog, CONNECTED)
    for interfaces, is_shown in (((), False), (("eth0",), True), (None, False)):
        report_airgap(approver, Airgap(interfaces))
        assert says(dialog, CONNECTED) == is_shown


@pytest.mark.long
def test_restore_of_records_mentions_the_network_only_with_a_key(stage, tmp_path):
    approver = with_backups(stage)
    report_airgap(approver, Airgap(("wlan0",)))
    backups = tmp_path / "backups"
    backups.mkdir()
    console = Console(tmp_path / "old-home")
    console.make_key()
    create = ("backup", "create", "--out", backups, "--with-key", "mine")
    assert console.run(*create, typed=[PASSPHRASE]).code == 0
    approver.context.restore_asked.emit(backups)
    approver.settle()
    dialog = approver.dialog(RestoreRecordsDialog)
    (box,) = (it for it in dialog.findChildren(QCheckBox) if "mine" in it.text())
    for has_key in (True, False):
        box.setChecked(has_key)
        assert says(dialog, CONNECTED) == has_key


# --- A key folder on a missing drive ---


def move_keys_away(places, drive):
    """Replace the key folder with a link to a drive, and return a function that connects it."""
    away = drive.with_name("away")
    away.mkdir()
    shutil.move(places.keys_folder, away / "keys")
    places.keys_folder.symlink_to(drive / "keys")
    return lambda: away.rename(drive)


@pytest.mark.long
@pytest.mark.linux_only("creating links needs a privilege on Windows")
def test_window_names_the_missing_key_folder_until_its_drive_is_connected(stage, tmp_path):
    connect = move_keys_away(stage.places, tmp_path / "usb")
    stage.open_window()
    missing = f"{tmp_path}/usb/keys, which is missing"
    assert missing in visible_text(stage.page)
    assert stage.window.key.accessibleName() == "Key folder missing"
    stage.select_page(1)
    assert missing in visible_text(stage.controller.keys)
    stage.open()
    assert missing in visible_text(stage.page)
    assert "not on this computer" not in visible_text(stage.page)

    connect()
    report_airgap(stage, stage.airgap)

    assert "missing" not in visible_text(stage.page)
    assert stage.approve().path.exists()


@pytest.mark.linux_only("creating links needs a privilege on Windows")
def test_only_commands_that_need_a_key_report_the_missing_folder(tmp_path):
    console = Console(tmp_path / "home")
    console.make_key()
    move_keys_away(console.places, tmp_path / "usb")
    path = write_token(tmp_path, key_token(approvals=[an_approval()]))
    signer = ("--key", "mine", "--as", "user1", "--out", tmp_path / "reply.json")
    for argv in (
        ("keys", "list"),
        ("keys", "export-public", "mine", "--out", tmp_path / "mine.pem"),
        ("keys", "create", "other", "--passphrase-only"),
        ("sign", path, *signer, "--role", "crypto-user"),
        ("reject", path, *signer, "--reason", "Not ordered"),
    ):
        ended = console.run(*argv, typed=[PASSPHRASE] * 2)
        assert "usb/keys, which is missing" in ended.err, argv
    assert console.run("inspect", path).code == 0
