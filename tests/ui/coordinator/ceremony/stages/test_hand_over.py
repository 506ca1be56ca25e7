# SPDX-License-Identifier: Apache-2.0
"""Tests for an operation's one folder and one ID in the coordinator's window."""

import shutil
import sys

import pytest

from approver_gui.flows.ceremony.operation_folders import is_available, waiting_receipts
from approver_gui.flows.ceremony.operations.signatures import SignatureStore
from approver_gui.flows.ceremony.record import index_of
from approver_gui.ui.coordinator.ceremony.stages.hand_over import ReceiptCodeDialog
from tests.ui.coordinator.ceremony.drives import approve_on_drive, file_names_in, scan_drives
from tests.ui.coordinator.ceremony.page_steps import show_request
from tests.ui.coordinator.ceremony.reply_files import acceptance_file, rejection_file
from tests.ui.coordinator.shown_pages import BatchPageDriver, CoordinatorEnv
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long


@pytest.fixture
def window(coordinator_ui) -> CoordinatorEnv:
    window = CoordinatorEnv(coordinator_ui)
    window.media = (coordinator_ui.drive,)
    return window


def copy_token(window):
    ceremony = window.begin()
    scan_drives(window)
    window.press(window.page.view.hand_out)
    (folder,) = window.stage.drive.glob(f"*-{ceremony.operation_id}")
    return ceremony, folder


def test_request_tokens_and_receipt_share_one_folder_and_id_across_a_restart(window):
    (stored,), stick = show_request(window), window.stage.drive
    op_id, view = stored.request.digest.hex()[:8], window.page.request_view
    scan_drives(window)
    assert (view.hand_out.text(), view.operation_id.text()) == ("Copy to stick", f"ID {op_id}")
    window.press(view.hand_out)
    folder = stick / f"key-usage-payment-0042-{op_id}"
    assert file_names_in(folder) == {"payment-0042.json", f"{op_id}.request.json"}
    assert "Take stick to the approvers" in visible_text(view)
    for place, user in ((folder, "user2"), (stick, "user3")):
        name, data = acceptance_file(stored, user)
        (place / name).write_bytes(data)

    stage, settings = window.stage, window.stage.context.settings
    assert "hand_over_folder" in stage.places.settings_file.read_text()
    stage.restart().context.settings = settings
    window = CoordinatorEnv(stage)
    page = window.page
    window.settle()
    scan_drives(window)
    assert page.watch.watch.folder == stick
    assert page.request_view.headline.text().startswith("2 ")
    window.press(page.request_view.main_button)
    scan_drives(window)
    window.stage.pass_time(660)
    page.tick()
    window.settle()
    window.press(page.outcome.again)
    scan_drives(window)
    tokens = {f"{op_id}-token-2{end}.json" for end in ("", ".sheet")}
    assert {path.name for path in folder.glob("*-token-*")} == tokens
    assert (folder / f"{op_id}-token-2.json").read_bytes() == page.page_state.ceremony.original
    approve_on_drive(window, folder, page.page_state.ceremony)
    assert not page.view.problems.isVisible()
    window.press(page.view.main_button)
    assert (folder / f"{op_id}.receipt.json").is_file()
    assert page.outcome.steps.marks[-1] == "good"
    assert page.outcome.operation_id.text() == f"ID {op_id}"
    window.press(page.outcome.save_here)
    assert page.unsaved() == 0
    assert len(list(folder.glob("*.receipt.json"))) == 1


def test_send_buttons_are_visible_without_scrolling_at_every_width(coordinator_ui):
    stage = coordinator_ui
    stage.open_window(size=(1280, 800))
    stage.connect()
    stage.log_in()
    page, signing = stage.controller.ceremony, stage.a_signing()

    def check(view) -> None:
        for width in (1280, 900, 640, 1280):
            stage.window.resize(width, 800)
            stage.settle()
            for control in (view.send_button, view.more.link):
                assert control.visibleRegion().boundingRect() == control.rect()

    stage.controller.show_ceremony(stage.request().id)
    check(page.view)
    create = stage.context.reviews.create
    stage.do(lambda flow: create(flow, [signing]), page.review.select_created)
    check(page.request_view)


def test_receipt_waits_for_the_drive_and_finds_it_under_another_mount_point(window):
    (ceremony, folder), stick, page = copy_token(window), window.stage.drive, window.page
    approve_on_drive(window, folder, ceremony)
    moved, window.media = stick.rename(stick.with_name("stick1")), ()
    scan_drives(window)
    window.press(page.view.main_button)
    window.press(page.outcome.receipt_code)  # The drive needs the receipt anyway.
    page.findChild(ReceiptCodeDialog).close()
    assert page.outcome.steps.marks[-1] == "clock"
    assert "Connect stick to save the receipt" in visible_text(page.outcome.whereabouts)
    assert page.outcome.save_receipt.text() == "Save receipt..."
    window.media = (moved,)
    scan_drives(window)
    assert f"{ceremony.operation_id}.receipt.json" in file_names_in(moved / folder.name)
    assert page.outcome.steps.marks[-1] == "good"
    assert window.stage.context.settings.hand_over_folder == str(moved)


@pytest.mark.parametrize("restarts", [True, False], ids=["restart", "removed from list"])
def test_receipt_of_an_unlisted_ceremony_is_saved_when_the_drive_returns(window, restarts):
    stage = window.stage
    store = stage.context.signature_store = SignatureStore(stage.places.signatures_folder)
    window.do(lambda flow: setattr(flow.session, "signature_store", store))
    ceremony, folder = copy_token(window)
    approve_on_drive(window, folder, ceremony)
    away, window.media = stage.drive.rename(stage.drive.with_name("away")), ()
    scan_drives(window)
    window.press(window.page.view.main_button)
    if restarts:
        settings = stage.context.settings
        stage.restart().context.settings, stage.context.signature_store = settings, store
        window = CoordinatorEnv(stage)
    else:
        window.do(lambda flow: flow.forget(ceremony.id))
    scan_drives(window)
    assert [*waiting_receipts(store, stage.context.journal)] == [ceremony.operation_id]
    away.rename(stage.drive)
    scan_drives(window)
    saved = folder / f"{ceremony.operation_id}.receipt.json"
    assert saved.read_bytes() == store.receipt(ceremony.id)
    assert not waiting_receipts(store, stage.context.journal)


def test_receipt_is_saved_to_another_drive_only_on_request(window):
    (ceremony, folder), page = copy_token(window), window.page
    approve_on_drive(window, folder, ceremony)
    shutil.rmtree(window.stage.drive)
    (other := window.stage.folder / "other").mkdir()
    window.media = (other,)
    scan_drives(window)
    window.press(page.view.main_button)
    assert (file_names_in(other), page.outcome.save_receipt.text()) == (
        set(),
        "Save receipt to other",
    )
    window.press(page.outcome.save_receipt)
    assert file_names_in(other / folder.name) == {f"{ceremony.operation_id}.receipt.json"}
    assert "Connect stick too" in visible_text(page.outcome.whereabouts)
    assert (page.outcome.steps.marks[-1], page.outcome.dismiss.text()) == (
        "clock",
        "Skip stick",
    )
    window.press(page.outcome.dismiss)
    assert page.outcome.steps.marks[-1] == "good"
    assert not page.outcome.dismiss.isVisible()
    assert not index_of(window.stage.context.journal).undelivered


def test_reissued_token_is_copied_when_the_drive_returns(window):
    (first, folder), stick, page = copy_token(window), window.stage.drive, window.page
    away = stick.rename(stick.with_name("away"))
    window.do(lambda flow: flow.forget(first.id))
    window.press(page.outcome.again)
    scan_drives(window)
    assert "Connect stick to copy the token" in visible_text(page.view)
    away.rename(stick)
    scan_drives(window)
    assert f"{first.operation_id}-token-2.json" in file_names_in(folder)
    assert "The token is saved" in visible_text(page.view)


def test_replies_are_collected_from_a_second_drive(window):
    ceremony, folder = copy_token(window)
    second = window.stage.folder / "second"
    shutil.copytree(folder, second / folder.name)
    window.media = (window.stage.drive, second)
    approve_on_drive(window, second / folder.name, ceremony)
    assert window.page.view.main_button.isEnabled()


def test_unread_file_in_the_operation_folder_blocks_the_execution(window):
    ceremony, folder = copy_token(window)
    approve_on_drive(window, folder, ceremony)
    (folder / "user1.rejected.json").write_bytes(b'{"format": "approver-gui/rej')
    window.press(window.page.view.main_button)
    assert window.page.page_state.ceremony.is_live
    assert "user1.rejected.json" in visible_text(window.page.message_bar)


def test_rejection_in_the_operation_folder_is_shown(window):
    (stored,) = show_request(window)
    scan_drives(window)
    window.press(window.page.request_view.hand_out)
    name, data = rejection_file(stored, "user2", "user2")
    (next(window.stage.drive.iterdir()) / name).write_bytes(data)
    scan_drives(window)
    assert "Wrong account" in visible_text(window.page.request_view.approver_statuses)


def test_id_is_kept_for_a_reissued_token_but_not_for_a_second_execution(window):
    first = window.begin()
    window.do(lambda flow: flow.forget(first.id))
    second = window.ready()
    window.press(window.page.view.main_button)
    third = window.begin()
    assert first.operation_id == second.operation_id == first.token.digest.hex()[:8]
    assert third.operation_id == third.token.digest.hex()[:8] != first.operation_id
    assert [c.token_number for c in (first, second, third)] == [1, 2, 1]
    index = index_of(window.stage.restart().context.journal)
    assert index.operation_id_of(second.id) == first.operation_id


def test_different_file_with_the_same_name_is_not_overwritten(window):
    ceremony, folder = copy_token(window)
    (token := folder / f"{ceremony.operation_id}-token-1.json").write_bytes(b"other")
    window.press(window.page.view.hand_out)
    assert token.read_bytes() == b"other"
    assert ceremony.original in {path.read_bytes() for path in folder.iterdir()}


def test_link_named_like_the_operation_folder_is_not_followed(window):
    ceremony = window.begin()
    (outside := window.stage.folder / "outside").mkdir()
    (window.stage.drive / f"key-usage-payment-0042-{ceremony.operation_id}").symlink_to(outside)
    scan_drives(window)
    window.press(window.page.view.hand_out)
    assert file_names_in(outside) == set()
    assert "Cannot write the file" in visible_text(window.page.message_bar)


def test_choosing_an_operation_folder_remembers_its_drive(window):
    _ceremony, folder = copy_token(window)
    window.page.watch.choose(folder)
    assert window.stage.context.settings.hand_over_folder == str(window.stage.drive)


def test_no_drive_is_preselected_if_several_are_connected(window):
    window.media = (window.stage.drive, window.stage.folder)
    window.begin()
    scan_drives(window)
    assert window.page.view.hand_out.text() == "Copy to USB drive..."


def test_batch_has_one_folder_with_a_receipt_for_each_file(coordinator_ui):
    window = BatchPageDriver(coordinator_ui)
    window.media = (coordinator_ui.drive,)
    window.begin_all()
    scan_drives(window)
    window.press(window.view.hand_out)
    (folder,), live = coordinator_ui.drive.glob("key-usage-*"), coordinator_ui.state.live()
    assert folder.name == f"key-usage-3-files-a-{live[0].operation_id}"
    approve_on_drive(window, folder, *live)
    scan_drives(
        window
    )  # The payloads are named like JSON files, so the watcher waits for the rest.
    window.press(window.bar.main_button)
    scan_drives(window)
    receipts = {path.name for path in folder.glob("*.receipt.json")}
    assert receipts == {f"{ceremony.operation_id}.receipt.json" for ceremony in live}
    assert window.view.steps.marks[-1] == "good"


def test_empty_mount_point_is_not_available(tmp_path):
    (usb := tmp_path / "usb").mkdir()
    assert is_available(usb)
    assert not is_available(usb, [tmp_path])


def test_copying_is_the_main_button_without_the_qr_code_package(coordinator_ui, monkeypatch):
    monkeypatch.setitem(sys.modules, "zxingcpp", None)
    window = CoordinatorEnv(coordinator_ui)
    window.begin()
    assert window.page.view.send_button.property("role") == "primary"
