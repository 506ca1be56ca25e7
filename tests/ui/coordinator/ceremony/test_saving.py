# SPDX-License-Identifier: Apache-2.0
"""Tests for the files that *Save* writes for a signature's recipients."""

import pytest
from PySide6.QtWidgets import QApplication

from approver_gui.flows.ceremony.batch import files_in
from approver_gui.ui.coordinator.ceremony.dialogs import SaveBatchDialog
from tests.flows.ceremony.recipients import openssl_succeeds, saved_command_succeeds
from tests.ui.coordinator.chosen_files import NEW, OLD, ChosenFileWindow
from tests.ui.findings import visible_text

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


def save(window, name):
    """Save the signature, and return the names of the new files."""
    before = set(window.work.iterdir())
    window.stage.choose(window.work / name)
    window.press(window.page.outcome.save)
    return {path.name for path in set(window.work.iterdir()) - before}


@pytest.mark.parametrize("ending", [".sig.der", ".verify.txt", ".receipt.json"])
def test_files_of_one_save_share_a_name_that_no_earlier_result_has(window, ending):
    window.sign(window.request())
    earlier = window.write(b"earlier", f"pay.csv{ending}")
    assert save(window, "pay.csv.sig.b64") == set()
    assert f"already contains {earlier.name}" in window.text
    assert window.page.unsaved() == 1
    endings = (".sig.b64", ".sig.der", ".receipt.json", ".verify.txt")
    expected = {"release-key.pub.pem", *(f"pay.csv-2{it}" for it in endings)}
    assert save(window, "pay.csv-2.sig.b64") == expected
    assert earlier.read_bytes() == b"earlier"
    assert saved_command_succeeds(window.work / "pay.csv-2.verify.txt")
    assert ("pay.csv.sig.der contains an earlier" in window.text) == (ending == ".sig.der")


def test_batch_is_not_saved_next_to_an_earlier_binary_signature(window):
    sign_batch(window)
    window.write(b"earlier", "rent.csv.sig.der")
    save_batch(window, window.page.batch_view.bar.save, window.work)
    assert "already contains rent.csv.sig.der" in visible_text(
        window.stage.dialog(SaveBatchDialog)
    )
    assert not list(window.work.glob("*.b64"))


def test_batch_that_was_saved_in_part_is_completed_in_the_same_folder(window):
    sign_batch(window)
    save_batch(window, window.page.batch_view.bar.save, window.work)
    complete = {path: path.read_bytes() for path in window.work.iterdir()}
    for path in (window.work / "pay.csv.receipt.json", *window.work.glob("rent.csv.*")):
        path.unlink()
    save_batch(window, window.page.batch_view.bar.save_again, window.work)
    assert {path: path.read_bytes() for path in window.work.iterdir()} == complete


def test_reminder_saves_the_same_files_as_the_page(recognising_ui):
    recognising_ui.open_window().log_in()
    window = ChosenFileWindow(recognising_ui)
    ceremony = window.request()
    window.sign(ceremony)
    window.stage.do(lambda flow: flow.forget(ceremony.id))
    window.page.ending.removed.emit()
    window.stage.settle()
    window.stage.choose(window.work / "pay.csv.sig.b64")
    window.press(window.stage.controller.unsaved.save)
    endings = ("", ".sig.b64", ".sig.der", ".receipt.json", ".verify.txt")
    expected = {"release-key.pub.pem", *(f"pay.csv{it}" for it in endings)}
    assert {path.name for path in window.work.iterdir()} == expected
    assert saved_command_succeeds(window.work / "pay.csv.verify.txt")


def test_reminder_points_out_an_earlier_signature_with_the_usual_name(recognising_ui):
    recognising_ui.open_window().log_in()
    window = ChosenFileWindow(recognising_ui)
    window.sign(ceremony := window.request())
    window.write(b"earlier", "pay.csv.sig.der")
    window.stage.do(lambda flow: flow.forget(ceremony.id))
    window.page.ending.removed.emit()
    window.stage.settle()
    window.stage.choose(window.work / "pay.csv-2.sig.b64")
    window.press(window.stage.controller.unsaved.save)
    shown = window.stage.window.statusBar().currentMessage()
    assert shown.startswith("pay.csv.sig.der contains an earlier signature")


def test_removing_the_last_operation_shows_the_form_for_a_new_one(window):
    window.sign(window.request())
    save(window, "pay.csv.sig.b64")
    window.press(window.page.outcome.away)
    assert window.stage.controller.operation.isVisible()
