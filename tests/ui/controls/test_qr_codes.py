# SPDX-License-Identifier: Apache-2.0
"""Tests for showing and reading QR codes.

They are shown singly or as a series, and read from the clipboard or a scanner.
"""

from random import Random

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QMessageBox

from approver_gui.flows.approving.code_exchange import answer_to
from approver_gui.qr import parcel
from approver_gui.qr.series import split
from approver_gui.ui.controls.qr_codes import (
    CameraView,
    CodePanel,
    ReadCodeDialog,
    WholeScreen,
    as_png,
)
from tests.builders import a_service_token, an_approval
from tests.keys.stand_ins import a_key
from tests.qr.photographs import read_picture
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long

FILES = {"token.json": Random(5).randbytes(300)}
CONTENT = parcel.pack(FILES)


@pytest.fixture
def panel(qtbot) -> CodePanel:
    panel = CodePanel("token")
    qtbot.addWidget(panel)
    panel.resize(500, 600)
    panel.show_content(CONTENT)
    panel.show()
    return panel


@pytest.fixture
def dialog(qtbot):
    given = []

    def take(dialog: ReadCodeDialog, content) -> None:
        given.append(content.files)
        dialog.succeed()

    dialog = ReadCodeDialog("Read a code", take, None)
    dialog.show()
    qtbot.waitUntil(lambda: not dialog.worker.is_busy)
    return dialog, given


def test_enlarging_a_qr_code_splits_it_into_a_series(panel, qtbot):
    panel.resize(900, 1000)
    assert "Many cameras cannot read a QR code this small" not in visible_text(panel)
    panel.resize(300, 420)
    assert "Many cameras cannot read a QR code this small" in visible_text(panel)
    assert "This is a single QR code" in visible_text(panel)
    panel.larger.click()
    count = len(panel.view.codes)
    assert count > 1
    assert f"Cycling through {count} QR codes" in visible_text(panel)
    with qtbot.waitSignal(panel.view.turned):
        pass
    second = panel._tiles.itemAt(1).widget()
    second.click()
    assert panel.view.at == 1
    assert second.property("role") == "current"
    assert not panel.view._turns.isActive()
    decoded = read_picture(as_png(panel.view.picture()))
    assert sorted(decoded) == sorted(split(CONTENT, 10).texts)


def test_scan_dialog_suggests_alternatives_without_camera_support(show):
    dialog = show(ReadCodeDialog("Read a code", pytest.fail, None, with_camera=False))
    assert "Cameras are supported only on Linux." in visible_text(dialog)


def test_full_screen_qr_code_closes_on_key_press(panel, qtbot):
    whole = WholeScreen(panel.view.codes)
    whole.resize(600, 600)
    whole.show()
    assert read_picture(as_png(whole.grab().toImage())) == split(CONTENT).texts
    with qtbot.waitSignal(whole.destroyed):
        QTest.keyClick(whole, Qt.Key.Key_Space)


def test_qr_image_can_be_pasted(panel, dialog, qtbot):
    asked, given = dialog
    QGuiApplication.clipboard().clear()
    asked.paste.click()
    assert "The clipboard does not contain an image." in visible_text(asked)
    panel.copy.click()
    with qtbot.waitSignal(asked.finished):
        QTest.keyClick(asked, Qt.Key.Key_V, Qt.KeyboardModifier.ControlModifier)
    assert given == [FILES]


def test_handheld_scanner_input_is_read_and_triggers_no_button(dialog, qtbot):
    asked, given = dialog
    asked.cancel.setFocus()
    first, *others = split(CONTENT, 10).texts
    QTest.keyClicks(asked.cancel, first)
    QTest.keyClick(asked.cancel, Qt.Key.Key_Return)
    assert asked.isVisible()
    assert f"Scanned 1 of {1 + len(others)} QR codes. Still missing: 2" in visible_text(asked)
    with qtbot.waitSignal(asked.finished):
        for text in others:
            QTest.keyClicks(asked, text)
            QTest.keyClick(asked, Qt.Key.Key_Return)
    assert given == [FILES]


@pytest.mark.parametrize("focus", ["cancel", "cameras", None])
@pytest.mark.parametrize(
    "suffix", [(), (Qt.Key.Key_Tab,), (Qt.Key.Key_Tab, Qt.Key.Key_Return)], ids=len
)
def test_scanner_input_is_read_even_with_a_prefix_or_without_a_final_enter(
    dialog, qtbot, focus, suffix
):
    reader, received = dialog
    widget = getattr(reader, focus) if focus else reader
    with qtbot.waitSignal(reader.accepted):
        for text in split(CONTENT, 10).texts:
            QTest.keyClicks(widget, f"]Q1{text}")
            for key in suffix:
                QTest.keyClick(widget, key)
    assert received == [FILES]


def test_scanner_may_pause_in_the_middle_of_a_code(dialog, qtbot):
    reader, received = dialog
    (text,) = split(CONTENT).texts
    with qtbot.waitSignal(reader._scanner_pause.timeout):
        QTest.keyClicks(reader, text[:100])
    with qtbot.waitSignal(reader.accepted):
        QTest.keyClicks(reader, text[100:])
    assert received == [FILES]


def test_approval_qr_code_contains_only_own_signature_even_if_others_signed_later(approver):
    token = a_service_token()
    ours = an_approval("user1", "admin", a_key().sign(token.digest))
    approver.open(token.with_approval(ours).with_approval(an_approval("user2")))
    approver.signs_as, approver.signs_in_role = "user1", "admin"
    answer = parcel.unpack_answer(answer_to(approver.approve("I signed it before").signed))
    assert (answer.username, answer.signatures) == ("user1", (ours.signature,))


def test_qr_image_is_not_saved_in_a_silent_folder(panel, stage, silence):
    stage.choose(stage.drive / "token.png")
    silence(stage.drive)
    panel.save.click()
    assert stage.dialog(QMessageBox).text() == "A folder is not responding"


def test_qr_image_is_saved_without_overwriting(panel, stage):
    target = stage.drive / "token.png"
    stage.choose(target)
    panel.save.click()
    assert read_picture(target.read_bytes()) == split(CONTENT).texts
    assert "Saved to" in visible_text(panel)
    stage.choose(target)
    panel.save.click()
    assert stage.dialog(QMessageBox).text() == "Cannot write the file"


def test_camera_preview_is_centred_and_not_mirrored(show):
    view = show(CameraView())
    view.resize(600, 200)
    view.show_seen((2).to_bytes(2) + bytes([255, 255, 128, 128]) * 2)
    image = view.grab().toImage()
    middle = image.height() // 2
    greys = [image.pixelColor(x, middle).red() for x in (10, 250, 350, 590)]
    assert greys == [0, 255, 128, 0]
