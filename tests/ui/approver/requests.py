# SPDX-License-Identifier: Apache-2.0
"""Write requests and their tokens to an approver's USB drive, and decide on them."""

import hashlib
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

from approver_gui.flows.exchange.operation_names import folder_name, operation_id, request_name
from approver_gui.signing.token_file import ServiceToken
from approver_gui.tokens import request_file
from approver_gui.tokens.sheet import OperationRequest, SheetPayload
from approver_gui.ui.approver.review.dialogs import SignBatchDialog
from tests.builders import a_registration_token
from tests.flows.approving.operation import a_sheet, key_token, write_token
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.findings import visible_text
from tests.ui.stage import Stage


def _payload(name: str) -> bytes:
    return f"Release notes for {name}\n".encode()


def _sheet(
    stage: Stage, token: ServiceToken, name: str, life: timedelta, data: bytes = b""
) -> OperationRequest:
    data, now = data or _payload(name), stage.clock.now
    payload = SheetPayload(f"{name}.txt", len(data), hashlib.sha256(data).digest())
    return replace(a_sheet(token), payload=payload, made_at=now, valid_until=now + life)


def send_request(stage: Stage, name: str, data: bytes = b"") -> Path:
    """Write a request to sign ``NAME.txt``, together with that payload."""
    (stage.drive / f"{name}.txt").write_bytes(data or _payload(name))
    request = request_file.new(_sheet(stage, key_token(), name, timedelta(days=7), data))
    return stage.write_file(request_file.dump(request), f"{name}.request.json")


def send_token(stage: Stage, name: str, stem: str = "", folder: Path | None = None) -> Path:
    """Write a new token and sheet for the request with this name."""
    stage.clock.move(seconds=1)
    token = key_token(issued_at=stage.clock.now)
    sheet = _sheet(stage, token, name, timedelta(minutes=10))
    return write_token(folder or stage.drive, token, sheet, payload=None, name=stem or name)


def send_operation(stage: Stage, name: str) -> Path:
    """Write a request and its payload to their own folder, and return that folder."""
    request = send_request(stage, name)
    label = operation_id(request_file.parse_request(request.read_bytes()).digest)
    (folder := stage.drive / folder_name("key-usage", name, label)).mkdir()
    request.rename(folder / request_name(label))
    (stage.drive / f"{name}.txt").rename(folder / f"{name}.txt")
    return folder


def poll(stage: Stage) -> None:
    """Update the inbox now, as its timers would."""
    stage.settle()
    stage.page.finder.poll_drives()
    stage.settle()
    stage.page.finder.poll()
    stage.settle()


def open_each_file(stage: Stage) -> None:
    """Open the selected file of a batch and every further unseen one, then return."""
    page = stage.page
    stage.click(page.batch_steps.view.open)
    while page.review.isVisible():
        assert page.state in page.batch.ready, page.state.findings
        stage.click(page.review.approve)


def ask_to_sign_batch(stage: Stage, passphrase: str = PASSPHRASE) -> SignBatchDialog:
    stage.click(stage.page.batch_steps.view.approve)
    dialog = stage.dialog(SignBatchDialog)
    dialog.signer.username.setText(stage.signs_as or "user1")
    dialog.passphrase.setText(passphrase)
    return dialog


def sign_batch(stage: Stage) -> None:
    stage.click(ask_to_sign_batch(stage).primary)


def confirm(stage: Stage, passphrase: str = PASSPHRASE) -> None:
    stage.page.confirmation.passphrase.setText(passphrase)
    stage.click(stage.page.confirmation.approve)


def inbox_states(approver):
    """Read the drives again, and return the state shown in each inbox row."""
    poll(approver)
    return [row.state.text() for row in approver.page.blank.requests.rows]


def first_inbox_row(approver):
    return approver.page.blank.requests.rows[0]


def registration_dialog(approver, user):
    approver.open(a_registration_token(), f"registration-{user}-0123abcd.json")
    assert f"approvals as {user}?" in visible_text(approver.page.review)
    dialog = approver.ask_to_approve()
    dialog.passphrase.setText(PASSPHRASE)
    return dialog
