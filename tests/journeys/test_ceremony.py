# SPDX-License-Identifier: Apache-2.0
"""Tests for the approver's workflow from key generation to signing.

They include failures to save the signed file.
"""

from collections.abc import Callable
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel, QMessageBox

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.states import (
    NoToken,
    PendingSignature,
    TokenSaved,
    TokenSigned,
)
from approver_gui.keys.store import Protection
from approver_gui.signing.approval import Decision
from approver_gui.signing.messages import Secret
from approver_gui.tokens.codec import parse
from approver_gui.ui.approver.keys.dialogs import NewKeyDialog, NewKeyStepsDialog
from tests.builders import NOW, a_registration_token, a_service_token, an_approval
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.base_driver import type_twice
from tests.ui.findings import visible_text
from tests.ui.stage import Stage


def _make_key(bare: Stage) -> None:
    asked = bare.dialog(NewKeyDialog)
    bare.settle()
    asked.name.setText("officer1")
    type_twice(asked.passphrase)
    bare.click(asked.primary)
    steps_dialog = bare.dialog(NewKeyStepsDialog)
    assert "Write down its fingerprint" in visible_text(steps_dialog)
    steps_dialog.cancel.click()


def test_new_approver_generates_key_and_signs_first_token(keyless_stage):
    path = keyless_stage.write_file(a_service_token(service="key-usage", requester="user9"))
    keyless_stage.open_window()
    assert keyless_stage.window.key.accessibleName() == "No key yet"
    keyless_stage.page.blank.make_key.click()
    _make_key(keyless_stage)
    (key_info,) = keyless_stage.store.key_infos()
    assert key_info.protection is Protection.KEYRING

    keyless_stage.select_page(0)
    assert "Your keys: officer1" in visible_text(keyless_stage.page.blank)
    keyless_stage.window.open_files([path])
    keyless_stage.settle()
    review = keyless_stage.page.review
    assert review.headline.text() == "Allow one use of private key 0x220d?"
    assert "user9" in visible_text(review.decoded)
    assert review.card.checks.text() == "Checks passed: 8"
    assert keyless_stage.page._clock.isActive()
    before = path.read_bytes()
    keyless_stage.signs_as = "officer1"
    saved, done = keyless_stage.approve(), keyless_stage.page.done
    assert saved.path == keyless_stage.drive / "request.officer1.signed.json"
    done.details.set_open(True)
    for shown in (
        "Signed. Send this file to user9",
        f"{saved.path}",
        saved.file_digest.hex()[:4],
    ):
        assert shown in visible_text(done)
    assert (path.read_bytes(), done.countdown.isVisible()) == (before, True)
    remembered = keyless_stage.saved_settings().user_of(key_info.fingerprint.hex())
    assert (remembered.username, remembered.role) == ("officer1", "crypto-user")
    assert keyless_stage.window.focusWidget() is done.headline
    assert done.next.text() == "Done"
    done.next.click()
    assert isinstance(keyless_stage.page.state, NoToken)
    assert keyless_stage.window.focusWidget() is keyless_stage.page.blank.choose

    signed = parse(saved.path.read_bytes())
    (approval,) = signed.approvals
    assert (approval.username, approval.role) == ("officer1", "crypto-user")
    assert key_info.public.verify(signed.digest, approval.signature)

    assert keyless_stage.window.key.accessibleName() == "Key officer1: locked"
    keyless_stage.select_page(2)
    assert "Journal verified: 7 entries." in visible_text(keyless_stage.controller.journal)
    assert PASSPHRASE.encode() not in keyless_stage.places.journal_file.read_bytes()


def test_registration_shows_the_path_of_the_public_key_file_saved_next_to_the_token(approver):
    approver.open(a_registration_token(entries=3))
    saved = approver.approve()
    assert saved.public_key_path == approver.drive / "request.user1.public.pem"
    approver.page.done.details.set_open(True)
    assert str(saved.public_key_path) in visible_text(approver.page.done)


# --- Key locking between tokens ---


def _keep_unlocked(approver: Stage) -> None:
    requester = f"user{len(approver.event_names())}"  # make each token different
    approver.open(a_service_token(requester=requester), f"{requester}.json")
    approver.approve(keep=True)
    assert approver.window.key.accessibleName() == "Key user1: unlocked"


def test_key_locks_after_two_idle_minutes(approver):
    _keep_unlocked(approver)
    for _ in range(3):
        approver.tick(seconds=100)
        QTest.keyClick(approver.window, Qt.Key.Key_Shift)
    approver.tick(seconds=119)
    assert approver.context.unlocked
    approver.tick(seconds=1)
    assert approver.context.unlocked is None
    assert approver.context.approving.unlocked is None
    assert approver.window.key.accessibleName() == "Key user1: locked"
    approver.tick(minutes=5)  # the idle timer has stopped


def test_input_after_sleep_locks_the_key(approver):
    _keep_unlocked(approver)
    approver.clock.move(hours=14)
    QTest.keyClick(approver.window, Qt.Key.Key_Shift)
    approver.settle()
    assert approver.context.approving.unlocked is None


def test_sleep_while_unlocking_counts_as_idle_time(approver):
    approver.context.approving.unlock("user1", Secret(PASSPHRASE))
    approver.clock.move(hours=14)
    approver.context.refresh_lock()
    approver.tick(seconds=1)
    assert approver.context.approving.unlocked is None


@pytest.mark.parametrize("action", ["approve", "batch", "reject"])
def test_idle_key_needs_its_passphrase_even_before_the_next_tick(approver, action):
    _keep_unlocked(approver)
    flow, opened = approver.context.approving, approver.open()
    decision = Decision("user1", "user1", "admin")

    def sign(secret):
        if action == "approve":
            flow.approve(opened, decision, secret, keep_unlocked=True)
        elif action == "reject":
            flow.record_rejection(
                opened,
                "Not ordered",
                "user1",
                username="user1",
                passphrase=secret,
                must_sign=True,
            )
        else:
            (result,) = flow.approve_all(
                [PendingSignature(opened, decision)], secret, keep_unlocked=True
            )
            if isinstance(result, RefusedError):
                raise result

    approver.clock.move(minutes=2)
    with pytest.raises(RefusedError, match="The key is locked"):
        sign(None)
    sign(Secret(PASSPHRASE))


def test_key_locks_on_request_and_when_window_closes(approver):
    for lock in (
        lambda: QTest.keyClick(
            approver.window, Qt.Key.Key_L, Qt.KeyboardModifier.ControlModifier
        ),
        approver.window.key.click,
        approver.controller.lock_action.trigger,
    ):
        _keep_unlocked(approver)
        approver.activate()
        lock()
        approver.settle()
        assert approver.context.unlocked is None
        assert not approver.controller.lock_action.isEnabled()
    _keep_unlocked(approver)
    approver.window.close()
    assert approver.context.approving.unlocked is None


def test_approve_dialog_asks_for_passphrase_if_key_locks_while_open(approver):
    _keep_unlocked(approver)
    approver.open(a_service_token(requester="user2", issued_at=NOW), name="next.json")
    asked = approver.ask_to_approve()
    assert not asked.passphrase.isEnabled()
    approver.tick(minutes=2)
    assert asked.passphrase.isEnabled()
    asked.passphrase.setText(PASSPHRASE)
    approver.click(asked.primary)
    assert isinstance(approver.page.state, TokenSaved)


# --- Hostile files ---


def test_untrusted_text_is_shown_without_markup_or_bidi_controls(approver):
    hostile = "<b>bold</b>\u202e<img src='x'>"
    token = a_service_token(
        service=hostile, approvals=[an_approval("u\u2066<i>s</i>")], requester=b"<u>adm</u>"
    )
    approver.open(token, name="a\u202e<b>gnp.json")
    asked = approver.ask_to_approve()
    for label in approver.window.findChildren(QLabel):
        assert label.textFormat() is Qt.TextFormat.PlainText
        assert "\u202e" not in label.text() + label.toolTip() + label.accessibleName()
        assert "<img" not in label.toolTip()
    asked.close()
    approver.approve(typed="It is a test")
    approver.select_page(2)
    approver.click(approver.controller.journal.all_entries)
    rows = approver.controller.journal.rows
    cells = [rows.index(at, 3).data() for at in range(rows.rowCount())]
    assert any("\\u{202e}<b>gnp.json" in cell for cell in cells)
    assert not any("\u202e" in cell for cell in cells)


def _signed_but_not_saved(approver: Stage) -> Path:
    """Approve with an output folder that does not exist, so that saving fails."""
    approver.open()
    asked = approver.ask_to_approve()
    asked.passphrase.setText(PASSPHRASE)
    target = approver.folder / "other stick" / "signed.json"
    asked.path.setText(str(target))
    approver.click(asked.primary)
    assert isinstance(approver.page.state, TokenSigned)
    return target


def test_signature_is_kept_after_failed_save_and_can_be_saved_again(approver):
    target = _signed_but_not_saved(approver)
    assert "Cannot write the file" in visible_text(approver.page.message_bar)
    assert approver.window.focusWidget() is approver.page.message_bar
    assert "Signed, but not saved yet" in visible_text(approver.page.done)
    assert approver.page.done.next.text() == "Save later"
    approver.choose()
    approver.click(approver.page.done.save)
    # cancelling the file dialog keeps the signature
    assert isinstance(approver.page.state, TokenSigned)
    target.parent.mkdir()
    approver.choose(target)
    approver.click(approver.page.done.save)
    assert isinstance(approver.page.state, TokenSaved)
    assert approver.page.state.path == target
    assert not approver.page.message_bar.isVisible()
    assert approver.outcomes() == ["approved"]


@pytest.mark.parametrize("is_closing", [True, False], ids=["closing", "opening another"])
def test_discarding_a_signature_that_is_not_stored_needs_confirmation(approver, is_closing):
    approver.places.journal_file.parent.mkdir(parents=True, exist_ok=True)
    approver.places.journal_file.with_name("replies").write_text("not a folder")
    _signed_but_not_saved(approver)

    def leave(answer: Callable[[QMessageBox], None]) -> None:
        approver.activate()
        approver.when_modal(QMessageBox, answer)
        if is_closing:
            QTest.keyClick(approver.window, Qt.Key.Key_Q, Qt.KeyboardModifier.ControlModifier)
        else:
            approver.open_files(approver.write_file(name="next.json"))

    def press_return(message_box: QMessageBox) -> None:
        expected = "The signed file has not been saved. Continue and discard the signature?"
        assert message_box.text() == expected
        QTest.keyClick(message_box, Qt.Key.Key_Return)

    leave(press_return)
    assert isinstance(approver.page.state, TokenSigned)
    assert approver.window.isVisible()
    leave(lambda message_box: message_box.button(QMessageBox.StandardButton.Discard).click())
    assert approver.window.isVisible() is not is_closing
    assert isinstance(approver.page.state, TokenSigned) is is_closing
