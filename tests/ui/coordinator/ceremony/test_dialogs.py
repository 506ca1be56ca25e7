# SPDX-License-Identifier: Apache-2.0
"""Tests for the dialogs that send a token and show its digest for reading aloud."""

from dataclasses import replace
from pathlib import Path

import pytest

from approver_gui.flows.ceremony.operations.admin import DeleteUserOperation
from approver_gui.hsm.types import Hash, Mechanism, Role
from approver_gui.text import grouped_hex, to_pgp_words
from approver_gui.tokens.codec import comparison_digest
from approver_gui.tokens.operation_file import dump
from approver_gui.ui.controls.widgets import Label
from approver_gui.ui.coordinator.ceremony.dialogs import (
    SCALE,
    HandOutDialog,
    ReadAloudDialog,
)
from approver_gui.ui.coordinator.context import FolderWatch
from tests.flows.ceremony.digests import of_digest
from tests.flows.cluster_harness import DOCUMENT
from tests.ui.findings import visible_text


class SendDialogDriver:
    """Test driver for the Send to approvers dialog.

    It provides fake USB drives and records the dialog's results.
    """

    def __init__(self, coordinator_ui) -> None:
        self.stage = coordinator_ui
        self.media: tuple[Path, ...] = ()
        self.handed: list[tuple] = []
        coordinator_ui.log_in()
        self.ceremony = coordinator_ui.request()
        self.watch = FolderWatch(
            coordinator_ui.context.worker, lambda: self.media, coordinator_ui.context
        )

    def open(self) -> HandOutDialog:
        def note(*handed):
            self.handed.append(handed)

        dialog = HandOutDialog(
            self.stage.context, lambda: [self.ceremony], self.watch, note, None
        )
        dialog.open()
        return dialog

    def copy(self, dialog, folder: Path) -> set[bytes]:
        """Copy the token to a folder and return the contents of the folder's files."""
        dialog.add_folder(folder)
        dialog.primary.click()
        self.stage.settle()
        return {path.read_bytes() for path in folder.glob("key-usage-*/[!.]*")}

    def see(self, *media: Path) -> None:
        self.media = media
        self.watch.scan()
        self.stage.settle()

    @property
    def everything(self) -> set[bytes]:
        return {self.ceremony.original, dump(self.ceremony.sheet), DOCUMENT}


@pytest.fixture
def send_ui(coordinator_ui):
    driver = SendDialogDriver(coordinator_ui)
    yield driver
    for dialog in coordinator_ui.dialogs(HandOutDialog):
        dialog.close()


def test_token_is_copied_unchanged_to_several_drives_and_read_back(send_ui, coordinator_ui):
    send_ui.see(coordinator_ui.drive)
    dialog = send_ui.open()
    assert dialog.primary.text() == "Copy to stick"
    assert send_ui.copy(dialog, coordinator_ui.folder / "gone") == set()
    assert "Cannot write the file" in visible_text(dialog.message_bar)
    assert send_ui.copy(dialog, coordinator_ui.drive) == send_ui.everything
    assert "checked by reading it back" in visible_text(dialog.result_panel)
    compared = comparison_digest(send_ui.ceremony.token, send_ui.ceremony.sheet)
    assert dialog.digest.words == to_pgp_words(compared)[:8]
    assert dialog.cancel.text() == "Close"
    assert "token_handed_out" in coordinator_ui.event_names()
    send_ui.copy(dialog, coordinator_ui.drive)
    assert len(list(coordinator_ui.drive.glob("*/[!.]*"))) == 3
    assert "An identical token file already exists" in visible_text(dialog.result_panel)
    (other := coordinator_ui.folder / "other").mkdir()
    dialog.payload.setChecked(False)  # the payload can be omitted
    assert send_ui.copy(dialog, other) == send_ui.everything - {DOCUMENT}
    digests = [copy.digest for (copy,), _message in send_ui.handed]
    assert digests == [send_ui.ceremony.token.digest] * 3


def test_drive_list_updates_while_dialog_is_open(send_ui, coordinator_ui):
    dialog = send_ui.open()
    assert not dialog.primary.isEnabled()
    assert dialog.primary.text() == "Copy"
    send_ui.see(coordinator_ui.drive)
    assert dialog.folder() == coordinator_ui.drive
    send_ui.see(coordinator_ui.folder / "other", coordinator_ui.drive)
    assert dialog.folder() == coordinator_ui.drive  # the selection is kept
    send_ui.see()
    assert dialog.folder() is None
    assert not dialog.primary.isEnabled()
    for chosen in ((coordinator_ui.drive,), ()):
        coordinator_ui.choose(*chosen)
        dialog.choose.click()
        assert dialog.folder() == coordinator_ui.drive


def test_send_dialog_is_disabled_when_its_token_is_no_longer_valid(send_ui, coordinator_ui):
    send_ui.watch.choose(coordinator_ui.drive)
    coordinator_ui.settle()
    dialog = send_ui.open()
    assert dialog.folder() == coordinator_ui.drive
    dialog.end("another one")
    assert dialog.primary.isEnabled()
    dialog.end(send_ui.ceremony.id)
    assert not dialog.primary.isEnabled()
    assert "The token is no longer valid" in visible_text(dialog)


def test_read_aloud_dialog_shows_comparison_words_first_in_large_type(coordinator_ui):
    coordinator_ui.log_in()
    ceremony = coordinator_ui.request()
    aloud = coordinator_ui.show(ReadAloudDialog(ceremony, None))
    payload = ceremony.operation.payload
    compared = comparison_digest(ceremony.token, ceremony.sheet)
    assert aloud.accessibleDescription() == " ".join(to_pgp_words(compared)[:8])
    aloud.in_full.setChecked(True)
    for at, digest in enumerate((compared, ceremony.token.digest, payload.sha256)):
        aloud.which.setCurrentIndex(at)
        coordinator_ui.settle()
        assert aloud.hex.text() == grouped_hex(digest)
        lines = visible_text(aloud).split("\n")
        assert [line for line in lines if line.isalpha()] == list(to_pgp_words(digest))
        assert aloud.accessibleDescription() == " ".join(to_pgp_words(digest))
    assert aloud.which.currentText() == "SHA-256 of payment-0042.json"
    assert "once with key release-key" in visible_text(aloud)
    least = SCALE * aloud.font().pointSizeF() - 0.1
    labels = (label for label in aloud.findChildren(Label) if label.isVisible())
    assert sum(label.font().pointSizeF() >= least for label in labels) == 33  # digits, 32 words


def test_read_aloud_dialog_offers_the_payload_digest_only_if_there_is_a_payload(coordinator_ui):
    coordinator_ui.log_in()
    digest = bytes(range(32))
    payload = of_digest("digest.bin", digest, Mechanism.ECDSA, Hash.SHA256)
    ceremony = coordinator_ui.request(replace(coordinator_ui.a_signing(), payload=payload))
    dialog = coordinator_ui.show(ReadAloudDialog(ceremony, None))
    dialog.which.setCurrentIndex(2)
    assert dialog.hex.text() == grouped_hex(digest)
    alone = ReadAloudDialog(
        replace(ceremony, operation=DeleteUserOperation("user4", Role.CRYPTO_USER)), None
    )
    alone.show()
    assert (dialog.which.count(), alone.which.count()) == (3, 2)
    alone.finish.click()
    assert not alone.isVisible()
