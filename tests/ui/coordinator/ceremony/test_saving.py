# SPDX-License-Identifier: Apache-2.0
"""Tests for the files that *Save* writes for a signature's recipients."""

import pytest
from PySide6.QtWidgets import QApplication

from approver_gui.flows.ceremony.batch import files_in
from approver_gui.ui.coordinator.ceremony.dialogs import SaveBatchDialog
from tests.flows.ceremony.recipients import openssl_succeeds, saved_command_succeeds
from tests.ui.coordinator.chosen_files import NEW, OLD, ChosenFileWindow

pytestmark = pytest.mark.long


@pytest.fixture
def window(logged_in_ui):
    return ChosenFileWindow(logged_in_ui)


def sign_batch(window):
    window.request(window.pay, window.write(b"rent", "rent.csv"))
    for ceremony in window.stage.state.ceremonies:
        window.add((f"{ceremony.id}.json", window.stage.signed_by(ceremony, "user2", "user3")))
    window.press(window.page.batch_view.bar.main_button)


def save_batch(window, control, folder):
    window.press(control)
    dialog = window.stage.dialog(SaveBatchDialog)
    dialog.add_folder(folder)
    window.press(dialog.primary)


def test_batch_is_saved_with_a_command_that_fails_if_any_file_changes(window):
    sign_batch(window)
    save_batch(window, window.page.batch_view.bar.save, window.work)
    endings = ("", ".sig.b64", ".sig.der", ".receipt.json")
    assert {path.name for path in window.work.iterdir()} == {
        *(name + ending for name in ("pay.csv", "rent.csv") for ending in endings),
        *("release-key.pub.pem", "signatures.verify.txt"),
    }
    assert "signatures.verify.txt" in window.text
    assert window.page.unsaved() == 0
    window.press(window.page.batch_view.verification.copy)
    assert openssl_succeeds(QApplication.clipboard().text(), window.work)
    assert saved_command_succeeds(window.work / "signatures.verify.txt")
    window.write(NEW)
    assert not saved_command_succeeds(window.work / "signatures.verify.txt")


def test_batch_is_saved_again_with_the_approved_copy_of_a_changed_file(window):
    sign_batch(window)
    save_batch(window, window.page.batch_view.bar.save, window.work)
    window.write(NEW)
    (folder := window.stage.folder / "out").mkdir()
    (folder / "rent.csv").write_bytes(b"rent")
    (folder / "pay-approved.csv").write_bytes(b"another file")
    save_batch(window, window.page.batch_view.bar.save_again, folder)
    assert (folder / "pay-approved.csv").read_bytes() == b"another file"
    assert (folder / "pay-approved-2.csv").read_bytes() == OLD
    assert "which was saved as pay-approved-2.csv" in window.text
    assert saved_command_succeeds(folder / "signatures.verify.txt")


def test_saved_files_are_not_offered_for_signing_with_their_folder(window):
    sign_batch(window)
    save_batch(window, window.page.batch_view.bar.save, window.work)
    window.write(b"a key to be signed", "vendor.pub.pem")
    window.write(b"instructions", "how-to.verify.txt")
    names = [path.name for path in files_in([window.work])]
    assert names == ["how-to.verify.txt", "pay.csv", "rent.csv", "vendor.pub.pem"]


def test_approved_copy_is_saved_if_the_folder_has_other_content_of_that_name(window):
    window.sign(window.request())
    (folder := window.stage.folder / "out").mkdir()
    (folder / "pay.csv").write_bytes(NEW)
    window.stage.choose(folder / "pay.csv.sig.b64")
    window.press(window.page.outcome.save)
    assert (folder / "pay-approved.csv").read_bytes() == OLD
    assert saved_command_succeeds(folder / "pay-approved.csv.verify.txt")


def test_file_is_saved_with_its_receipt_and_keeps_an_earlier_signature(window):
    window.sign(window.request())
    earlier = window.write(b"an earlier signature", "pay.csv.sig.der")
    window.stage.choose(window.work / "pay.csv.sig.b64")
    window.press(window.page.outcome.save)
    assert "-signature pay.csv-2.sig.der pay.csv" in window.text
    assert earlier.read_bytes() == b"an earlier signature"
    assert (window.work / "pay.csv.receipt.json").is_file()
    assert saved_command_succeeds(window.work / "pay.csv.verify.txt")
