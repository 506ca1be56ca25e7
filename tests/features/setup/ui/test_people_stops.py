# SPDX-License-Identifier: Apache-2.0
"""Tests for the stops for errors, passwords, visits, approvals and quorum values."""

from dataclasses import replace

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QDialog, QFileDialog, QMenu, QPushButton

from approver_gui.errors import HsmOutcomeUnknownError
from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.ui.people_stops import KeyView, RaiseQuorumView
from approver_gui.flows.approving.code_exchange import last_answer
from approver_gui.hsm.requests import CreateUser, RegisterQuorumKey
from approver_gui.hsm.types import Role
from approver_gui.text import first_words, say
from approver_gui.tokens.codec import parse
from approver_gui.ui.controls.dialogs import SecretField
from approver_gui.ui.controls.qr_codes import CodePanel
from approver_gui.ui.coordinator.ceremony.dialogs import ConfirmExecutionDialog
from approver_gui.ui.coordinator.ceremony.stages.drive_watch import DriveWatch
from tests.features.setup.change_harness import enable_mfa
from tests.features.setup.harness import CLUSTER_CONFIG, USERS
from tests.features.setup.ui.stage import SetupStage
from tests.flows.ceremony.replies import REJECTION_REASON, token_rejection
from tests.flows.cluster_harness import fail_after, password_of
from tests.hsm.approvers import approved, key_of
from tests.journeys.coordinator.reply_files import write_qr_images, write_replies
from tests.ui.accessibility_checks import screen_reader_faults
from tests.ui.findings import visible_text
from tests.ui.layout_checks import layout_problems

pytestmark = pytest.mark.long


@pytest.fixture
def visiting(stage: SetupStage) -> SetupStage:
    """Provide a set-up that has the admin's password and waits for user2."""
    stage.harness.placed()
    stage.resume()
    stage.enter_password()
    return stage


@pytest.fixture
def approving(stage: SetupStage) -> SetupStage:
    """Provide a set-up that waits for approvals of the test signature."""
    stage.harness.with_key()
    stage.resume()
    stage.enter_password()
    return stage


def button_of(stage: SetupStage, label: str) -> QPushButton:
    buttons = stage.page.progress.findChildren(QPushButton)
    (button,) = (item for item in buttons if item.text() == label and item.isVisible())
    return button


def choose_from_menu(stage: SetupStage, label: str, entry: str) -> None:
    (button := button_of(stage, label)).click()
    menu = button.findChild(QMenu) or stage.page.progress.more.menu
    next(action for action in menu.actions() if action.text().startswith(entry)).trigger()
    menu.close()
    stage.settle()


def test_setup_runs_from_activation_to_finish_by_keyboard(stage):
    stage.harness.placed()
    stage.resume()
    window, problems = stage.page.window(), []

    def press_enter(text: str = "") -> None:
        problems.extend(
            (*layout_problems(type(stage.stop).__name__, window), *screen_reader_faults(window))
        )
        QTest.keyClicks(window.focusWidget(), text)
        QTest.keyClick(window.focusWidget(), Qt.Key.Key_Return)
        stage.settle()

    for name in ("admin", "user2", "user3", "user1"):
        assert stage.stop.user.username == name
        press_enter(f"word of {name}")
        press_enter(f"word of {name}")
        if name != "admin":
            stage.write_reply()
            stage.poll()
            press_enter()
    press_enter()
    stage.approve("user2", "user3")
    assert stage.view.heading.text() == "Set-up is complete"
    press_enter()
    assert stage.context.connection == stage.harness.target.connection
    assert problems == []


def test_visit_explains_password_and_requires_valid_repetition(visiting):
    progress, (first, again) = visiting.page.progress, visiting.view.password.fields
    assert "Anyone who knows 2 crypto users' passwords has a quorum." in visible_text(
        visiting.view
    )
    for typed, repeated, hint in (
        ("a:b c d e f", "a:b c d e f", "colon"),
        ("word of user2", "word", "again"),
        ("word of user2", "wort", "do not match"),
    ):
        first.setText(typed)
        again.setText(repeated)
        visiting.view.submit()
        assert hint in progress.note.text()
        assert not progress.primary.isEnabled()
    visiting.type_password()
    assert progress.note.text() == "The token will be saved to stick."
    progress.primary.click()
    assert (first.text(), again.text()) == ("", "")
    visiting.settle()
    assert visiting.harness.asked_for(CreateUser) == 1


def test_wrong_password_is_reported_and_field_keeps_focus(stage):
    stage.harness.with_users()
    stage.resume()
    stage.type_password("not the password")
    stage.press()
    stage.poll()
    field = stage.page.window().focusWidget()
    assert stage.page.progress.message_bar.isVisible()
    assert (type(field), field.text()) == (SecretField, "")
    stage.enter_password()
    assert not stage.page.progress.message_bar.isVisible()


def test_token_goes_to_plan_folder_without_drive(visiting):
    visiting.drives = ()
    visiting.poll()
    visiting.enter_password()
    assert visiting.stop.token.saved.path.parent == visiting.folder / "exchange"


def test_silent_drive_is_named_until_it_responds(visiting, silence):
    visiting.enter_password()
    silence(visiting.drive)
    visiting.poll()
    assert "is not responding" in visible_text(visiting.view.problem)
    silence.end()
    visiting.poll()
    assert visiting.stop.token.problem is None


def test_one_of_several_drives_must_be_chosen(visiting):
    (other := visiting.folder / "other").mkdir()
    visiting.drives += (other,)
    visiting.type_password()
    visiting.poll()
    visiting.bot.waitUntil(lambda: not visiting.page.progress.primary.isEnabled())
    choose_from_menu(visiting, "Choose a drive or folder...", "other")
    visiting.press()
    assert visiting.stop.token.saved.path.parent == other
    destinations = visiting.view.card.box.watch
    assert destinations.currentText() == "other"
    QTest.keyClick(destinations, Qt.Key.Key_Up)
    visiting.settle()
    assert visiting.stop.token.saved.path.parent == visiting.drive
    assert visiting.context.settings.hand_over_folder == str(visiting.drive)
    watch = visiting.page.window().findChild(DriveWatch)  # It scans on its own timer.
    visiting.bot.waitUntil(lambda: watch.destination == visiting.drive)


def test_key_is_registered_only_after_its_words_are_shown(visiting):
    visiting.enter_password()
    assert " ".join(visiting.view.phrase.words) == first_words(visiting.stop.token.digest)
    assert not visiting.page.progress.primary.isVisible()
    signed, _key = visiting.write_reply(folder=visiting.folder)
    (wrong := visiting.folder / "wrong.pem").write_bytes(key_of("user3").public.pem())
    visiting.view.card.box.dropped.emit([signed, wrong])
    visiting.settle()
    assert "does not match the key" in visible_text(visiting.page.progress.message_bar)
    assert not visiting.page.progress.primary.isVisible()
    visiting.write_reply()
    visiting.poll()
    assert visiting.stop.key_fingerprint == key_of("user2").public.fingerprint()
    assert " ".join(visiting.view.phrase.words) == first_words(visiting.stop.key_fingerprint)
    assert visiting.stop.key_fingerprint.hex(" ", 2) in visible_text(visiting.view)
    assert "openssl pkey" in visible_text(visiting.view)
    assert not visiting.page.progress.message_bar.isVisible()
    assert visiting.harness.asked_for(RegisterQuorumKey) == 0
    visiting.press("Register key")
    assert visiting.page.progress.side.heading.text() == "1 of 3 keys registered"


def test_another_persons_key_can_only_be_refused(visiting):
    visiting.visit()
    visiting.enter_password()
    visiting.write_reply(signer="user2")
    visiting.poll()
    assert "belongs to crypto-user/user2" in visible_text(visiting.view)
    visiting.press("Request a new token")
    assert visiting.stop.key_fingerprint is None
    assert visiting.harness.asked_for(RegisterQuorumKey) == 1


def test_second_key_replaces_the_comparison_with_a_stop(visiting):
    visiting.enter_password()
    for signer in ("user3", "user2"):
        visiting.view.card.box.dropped.emit(visiting.write_reply(signer, visiting.folder))
        visiting.settle()
    assert "Different keys signed this registration" in visible_text(visiting.view)
    visiting.press("Request a new token")
    assert visiting.stop.warning is None
    assert visiting.harness.asked_for(RegisterQuorumKey) == 0


@pytest.mark.parametrize("answer", ["user2 has the same words", "Register user2 again"])
def test_either_answer_ends_the_doubt_about_a_key(visiting, answer):
    page = visiting.page.progress
    visiting.enter_password()
    visiting.write_reply(signer="user3")
    visiting.poll()
    visiting.press("Register key")
    visiting.enter_password()
    visiting.write_reply()
    visiting.poll()
    assert "able to approve as user2" in visible_text(page)
    visiting.click(next(it for it in page.findChildren(QPushButton) if it.text() == answer))
    if "again" in answer:
        visiting.visit()
    assert "able to approve as user2" not in visible_text(page)


def test_reply_is_found_if_drive_returns_under_another_mount_point(visiting):
    visiting.enter_password()
    visiting.write_reply()
    visiting.drives = (visiting.drive.rename(visiting.folder / "stick1"),)
    visiting.poll()
    visiting.poll()
    visiting.press("Register key")


def test_start_of_the_token_is_shown_for_approvers_without_a_sheet(approving):
    token = approving.stop.token
    assert len(token.start) == 24
    assert f'"{token.start}' in token.saved.path.read_text("utf-8")
    assert approving.view.phrase.other.isVisible()
    approving.view.phrase.other.click()
    assert token.start in "".join(visible_text(approving.view.phrase).split())


def test_approvals_of_expired_token_are_not_shown(approving):
    approving.approve("user2")
    assert "Approved" in visible_text(approving.view)
    approving.clock.move(minutes=11)
    approving.poll()
    assert "Approved" not in visible_text(approving.view)
    approving.press("Request a new token")
    assert approving.view.card.headline.text() == "0 of 2 approvals"


def test_rejection_is_shown_and_needs_a_reason_to_execute(approving):
    name, data = token_rejection(parse(approving.stop.token.saved.path.read_bytes()), "user1")
    (approving.drive / name).write_bytes(data)
    approving.approve("user2")
    approving.approve("user3")
    assert approving.view.card.headline.text() == "Rejected by user1"
    first = approving.view.card.approver_statuses.cards[0]
    assert first.accessibleName() == f"user1: Rejected. {REJECTION_REASON}"
    assert approving.view.button_text() == "Request a new token"
    approving.click(button_of(approving, "Execute anyway..."))
    dialog = approving.page.findChild(ConfirmExecutionDialog)
    assert not dialog.primary.isEnabled()
    dialog.reason.setText("Checked by telephone")
    approving.click(dialog.primary)
    assert isinstance(approving.stop, stops.FinishedStop)


def test_file_chooser_closes_when_reply_is_found(visiting):
    visiting.enter_password()
    visiting.write_reply()
    choosers = visiting.when_modal(QFileDialog, lambda _dialog: visiting.page.controller.poll())
    visiting.click(button_of(visiting, "Add replies..."))
    assert len(choosers) == 1
    visiting.press("Register key")


def test_expired_token_is_replaced(visiting):
    visiting.enter_password()
    words = visiting.view.phrase.words
    assert visiting.view.left.time_label.text() == "10:00"
    visiting.clock.move(minutes=11)
    visiting.poll()
    assert visiting.view.card.headline.text() == "The token has expired"
    assert not visiting.view.phrase.isVisible()
    visiting.press("Request a new token")
    assert visiting.view.left.time_label.text() == "10:00"
    assert visiting.view.phrase.words != words


def test_choosing_another_person_discards_typed_password(visiting):
    visiting.type_password()
    choose_from_menu(visiting, "Choose another person...", "user3")
    assert visiting.view.heading.text() == "user3, choose your password"
    assert not any(field.text() for field in visiting.page.findChildren(SecretField))


def test_unknown_outcome_stops_and_change_is_not_repeated(visiting):
    error = HsmOutcomeUnknownError(say("No response"), say("It timed out."), say("Check it."))
    visiting.harness.faults[RegisterQuorumKey] = fail_after(error)
    visiting.visit()
    visiting.poll()
    assert visible_text(visiting.page.progress).count("It timed out.") == 1
    visiting.press("Check the cluster and continue")
    assert visiting.stop.user.username == "user3"
    assert visiting.harness.asked_for(RegisterQuorumKey) == 1


def test_admin_quorum_is_raised_once_enough_admins_approve(stage):
    admins = tuple(UserConfig(name, Role.ADMIN) for name in ("admin", "officer1"))
    config = replace(
        CLUSTER_CONFIG, users=(*admins, *CLUSTER_CONFIG.users), admin_quorum=2, declined=""
    )
    stage.harness.registered(config, ("admin", "officer1", *USERS))
    stage.resume(config)
    stage.enter_password()
    stage.approve("admin", role="admin")
    assert stage.view.card.headline.text() == "1 of 2 approvals"
    assert dict(stage.facts.cluster_state.quorum_values)["user"] == 1
    stage.approve("officer1", role="admin")
    assert dict(stage.facts.cluster_state.quorum_values)["user"] == 2


def test_token_and_approval_are_exchanged_as_qr_codes(approving, tmp_path):
    choose_from_menu(approving, "More", "Show QR code...")
    shown = approving.dialog(QDialog)
    assert shown.findChild(CodePanel).view.codes
    shown.reject()
    token = parse(approved(approving.stop.token.saved.path.read_bytes(), "user2"))
    images = write_qr_images(tmp_path / "reply", last_answer(token, None))
    approving.view.card.box.dropped.emit(images)
    approving.bot.waitUntil(lambda: approving.stop.approved == ("user2",))


def test_enter_does_not_confirm_permanent_values(approving):
    controller = approving.page.controller
    views = (
        KeyView(controller, stops.KeyStop(CLUSTER_CONFIG.key, 3, ())),
        RaiseQuorumView(controller, stops.RaiseQuorumStop(2, CLUSTER_CONFIG.admins, ())),
    )
    assert "2 of 3" in visible_text(views[0])
    for view in views:
        view.setParent(approving.page)
        view.show()
        view.heading.setFocus()
        QTest.keyClick(view.heading, Qt.Key.Key_Return)
        assert not controller.is_working


def test_second_window_keeps_the_open_token_and_its_approval(approving, qtbot):
    approving.approve("user2")
    files = set(approving.drive.rglob("*"))
    second = SetupStage(qtbot, approving.folder)
    second.clock.now = approving.clock.now
    second.resume()
    second.enter_password()
    during = set(approving.drive.rglob("*"))
    second.close()
    assert files < during
    assert files <= set(approving.drive.rglob("*"))


def test_user_with_mfa_is_advised_to_remove_it(stage):
    stage.harness.with_key()
    flow = stage.harness.flow().commands.ceremonies()
    flow.session.open_session()
    flow.session.log_in("user1", Role.CRYPTO_USER, password_of("user1"))
    enable_mfa(flow, "user1")
    stage.resume()
    stage.enter_password()
    assert "Remove the user's MFA" in visible_text(stage.page)


@pytest.mark.long
@pytest.mark.parametrize("order", [1, -1])
def test_image_and_file_that_are_added_together_are_both_read(approving, tmp_path, order):
    token = parse(approving.stop.token.saved.path.read_bytes())
    first, second = write_replies(tmp_path / "replies", token, order)
    approving.view.card.box.dropped.emit([first, *write_qr_images(second)])
    approving.bot.waitUntil(lambda: "Wrong account" in visible_text(approving.page))
    assert "user2" in approving.stop.approved
