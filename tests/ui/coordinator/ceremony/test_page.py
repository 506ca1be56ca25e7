# SPDX-License-Identifier: Apache-2.0
"""Tests for the ceremony page: its display, the sources of files, and outcomes."""

import errno
from base64 import b64encode
from dataclasses import replace
from datetime import timedelta
from hashlib import sha256

import pytest
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QFileDialog, QMessageBox

from approver_gui.flows.ceremony.model import Deadline, DeadlineSource, VoidReason
from approver_gui.flows.ceremony.operations.admin import (
    CreateUserOperation,
)
from approver_gui.flows.user_files import unreadable
from approver_gui.hsm.answers import Signature
from approver_gui.hsm.requests import GenerateToken, Sign
from approver_gui.hsm.types import Role
from approver_gui.keys.team.roster import dump
from approver_gui.text import to_pgp_words
from approver_gui.ui.coordinator.ceremony.dialogs import (
    ContentDialog,
    HandOutDialog,
    ReadAloudDialog,
)
from approver_gui.ui.coordinator.ceremony.page import CeremonyPage
from approver_gui.ui.coordinator.ceremony.stages.hand_over import ReceiptCodeDialog
from tests.flows.ceremony.cluster_states import an_unchecked_deletion
from tests.flows.cluster_harness import (
    a_roster,
    alter_response,
    ecdsa,
    fail_before,
    hsm_refusal,
    password_of,
)
from tests.ui.base_driver import drop_on
from tests.ui.coordinator.shown_pages import CoordinatorEnv
from tests.ui.findings import HOSTILE_NAME, SHOWN_NAME, visible_text


@pytest.fixture
def at(coordinator_ui) -> CoordinatorEnv:
    return CoordinatorEnv(coordinator_ui)


@pytest.fixture
def signed(at) -> CoordinatorEnv:
    """Provide the page after a document has been signed."""
    at.ready()
    at.press(at.page.view.main_button)
    return at


def test_new_ceremony_page_shows_the_approvals_needed_and_the_time_left(at):
    view, outcome = at.page.view, at.page.outcome
    assert visible_text(at.page._views) == ""
    assert not at.page.ceremony_list.isVisible()
    for button in (view.main_button, outcome.again):
        button.clicked.emit()  # does nothing without a ceremony
    for action in (view.give_up, view.hand_out, view.read_aloud, outcome.save):
        action.trigger()
    at.page.take_files([("nothing", b"")])
    at.settle()
    assert at.stage.state.ceremonies == ()
    ceremony = at.begin()
    assert view.headline.text() == "Send the token to the approvers"
    assert view.headline.accessibleDescription().startswith("with key release-key (0x220e)")
    assert "Approvals needed: 2" in view.detail.text()
    assert view.clock.time_label.text() == "10:00"
    until = "Expires 12:10:00 UTC (assuming 10 minutes)"
    assert view.clock.time_label.accessibleName() == f"10:00 left, {until}"
    assert view.main_button.text() == "Sign with release-key"
    assert (
        view.main_button.accessibleName() == "Sign payment-0042.json with key release-key now"
    )
    assert not view.main_button.isEnabled()
    assert view.main_button.accessibleDescription() == "2 approvals missing"
    assert not view.bar.missing.isVisible()
    assert view.title.text() == "payment-0042.json"
    assert not view.steps.isVisible()
    assert view.phrase.words == to_pgp_words(sha256(ceremony.sheet.body).digest())[:8]
    assert view.phrase.other.isVisible()
    view.phrase.other.click()
    assert b64encode(ceremony.token.digest).decode()[:24] in "".join(
        visible_text(view.phrase).split()
    )
    assert f"ID in the journal: {ceremony.id}" not in visible_text(view)
    view.open_details.trigger()
    assert f"ID in the journal: {ceremony.id}" in visible_text(view)
    digest = ceremony.token.digest.hex()
    assert f"Token issued: {digest[:4]} {digest[4:8]} ..." == at.happened[0]
    at.page.show_ceremony("no such")
    assert at.page.page_state.chosen == ceremony.id
    assert not view.problems.isVisible()
    cluster_state = at.stage.state.cluster_state
    leaky = tuple(replace(key, is_extractable=True) for key in cluster_state.keys)
    at.stage.context._take(
        replace(at.stage.state, cluster_state=replace(cluster_state, keys=leaky))
    )
    assert "can be wrapped and exported from the HSMs" not in visible_text(view)


def test_payload_can_be_viewed_during_the_ceremony(at):
    at.begin()
    at.settle()
    at.press(at.page.view.view_content)
    (dialog,) = at.stage.dialogs(ContentDialog)
    assert "payment-0042.json" in visible_text(dialog)


def test_pasted_approval_is_counted_and_invalid_text_is_shown_in_the_problem_list(at):
    ceremony, view = at.begin(), at.page.view
    for text in (at.stage.signed_by(ceremony, "user2").decode(), "{damaged"):
        QGuiApplication.clipboard().setText(text)
        at.page.replies.paste()
        at.settle()
    assert view.headline.text() == "1 of 2 approvals"
    assert not view.event_table.isVisible()
    assert "Pasted text" in visible_text(view.problems)


def test_countdown_updates_and_names_source_of_deadline(at):
    ceremony, view = at.begin(), at.page.view
    for seconds, shown, is_late in ((539, "1:01", False), (2, "0:59", True)):
        at.stage.pass_time(seconds)
        at.page.tick()
        assert view.clock.time_label.text() == shown
        assert view.clock.left.is_urgent is is_late
    whose = ("reported by the cluster", "calculated by this computer", "assuming 10 minutes")
    for source, label in zip(DeadlineSource, whose, strict=True):
        changed = replace(ceremony, deadline=Deadline(ceremony.deadline.at, source))
        view.show_time(changed, ceremony.requested_at)
        assert view.clock.until.text() == f"Expires 12:10:00 UTC ({label})"
    longer = Deadline(ceremony.deadline.at + timedelta(hours=2), source)
    view.show_time(replace(ceremony, deadline=longer), ceremony.requested_at)
    assert view.clock.time_label.text() == "2:10:00"


@pytest.mark.long
def test_last_approval_is_shown_once_and_enables_signing(at):
    ceremony, view = at.begin(), at.page.view
    path = at.stage.write_file(at.stage.signed_by(ceremony, "user2"), "a.json")
    drop_on(at.page, path)
    at.settle()
    assert view.headline.text() == "1 of 2 approvals"
    assert at.status_messages == []
    at.stage.choose(at.stage.write_file(at.stage.signed_by(ceremony, "user3"), "b.json"))
    at.press(view.add_files)
    assert view.headline.text() == "2 of 2 approvals"
    assert at.status_messages == []  # The status line does not repeat the page.
    assert view.main_button.isEnabled()
    assert view.main_button.property("role") == "primary"
    assert (view.segments.done, view.segments.needed) == (2, 2)
    at.stage.choose()
    at.press(view.add_files)
    assert at.ending.name == "ready"


def test_event_log_explains_why_each_added_file_was_not_counted(at):
    ceremony = at.begin()
    files = [(f"{n}.json", at.stage.signed_by(ceremony, "user2")) for n in range(5)]
    for _ in range(2):
        at.add(*files)
    assert at.happened[0] == "5 files were already added; nothing changed."
    at.add(files[0])
    assert at.happened[0] == "0.json was already added; nothing changed."
    at.add(("copy.json", files[0][1]))
    assert "duplicate is harmless" in at.happened[0]
    at.add(("unsigned.json", ceremony.original))
    assert "Ask for the signed file" in at.happened[0]
    at.add((f"{HOSTILE_NAME}.json", b"{}"))
    assert SHOWN_NAME in at.happened[0]
    assert "\u202e" not in at.happened[0]
    refused = unreadable(path := at.stage.drive / "a.json", PermissionError(errno.EACCES, "No"))
    at.page.watch.unreadable.emit([(path.name, refused)])
    assert at.happened[0].startswith(f"a.json: {path} ")


def test_missing_required_person_is_reported(at):
    roster = a_roster()
    policy = replace(roster.policy, required_persons=frozenset({"Person user3"}))
    at.stage.places.roster_file.write_bytes(dump(replace(roster, policy=policy)))
    ceremony = at.begin()
    at.add(("a.json", at.stage.signed_by(ceremony, "user1", "user2")))
    assert "An approval from Person user3 is still missing." in visible_text(at.page.view)
    assert at.page.view.main_button.accessibleDescription() == "1 approval missing"
    assert not at.page.view.main_button.isEnabled()


def test_long_file_name_is_left_off_button_but_kept_in_accessible_name(at):
    signing, name = at.stage.a_signing(), f"{'very-' * 30}long.json"
    at.begin(replace(signing, payload=replace(signing.payload, name=name)))
    view = at.page.view
    assert view.main_button.text() == "Sign with release-key"
    assert view.main_button.sizeHint().width() <= at.page.width()
    assert name in view.main_button.accessibleName()
    at.stage.settle()
    assert view.headline.width() <= view.width()


def test_list_of_folders_to_watch_is_updated_when_drives_change(at):
    at.begin()
    watch, note = at.page.view.box.watch, at.page.view.box.note

    def names() -> list[str]:
        return [watch.itemText(n) for n in range(watch.count())]

    assert names() == ["No folder", "Choose a folder..."]
    at.media = (at.stage.drive,)
    at.scan()
    watch.activated.emit(1)
    at.settle()
    at.media = ()
    at.scan()
    # still watched while it is unplugged
    assert names() == ["No folder", "stick", "Choose a folder..."]
    at.page.watch.watch = replace(at.page.watch.watch, is_crowded=True)
    at.page._render_watched()
    assert "so some are not read. Use a folder with fewer files." in note.text()
    watch.activated.emit(0)
    at.settle()
    assert at.page.watch.watch is None
    assert names() == ["No folder", "Choose a folder..."]
    assert not note.isVisible()
    for chosen in ((at.stage.drive,), ()):
        at.stage.choose(*chosen)
        watch.activated.emit(watch.count() - 1)
        at.settle()
        assert watch.currentText() == "stick"


def test_approval_in_watched_folder_is_counted_while_another_ceremony_is_shown(at):
    old = at.begin(replace(at.stage.a_signing(), payload=ecdsa(b"another file")))
    new = at.begin()
    at.do(lambda flow: flow.forget(old.id))
    at.page.show_ceremony(old.id)
    at.page.watch.choose(at.stage.drive)
    at.settle()
    assert at.page.watch._timer.isActive()
    at.stage.write_file(at.stage.signed_by(new, "user2"), "new.json")
    at.scan()
    at.scan()
    assert len(at.stage.state.ceremony(new.id).tally.votes) == 1
    assert at.page.page_state.chosen == old.id
    at.do(lambda flow: flow.forget(new.id))
    assert not at.page.watch._timer.isActive()  # no live token remains


def test_destination_folder_is_watched_after_the_token_is_sent(at):
    at.begin()
    at.page.view.read_aloud.trigger()
    at.stage.dialog(ReadAloudDialog).close()
    at.page.view.copy_options.trigger()
    dialog = at.stage.dialog(HandOutDialog)
    dialog.add_folder(at.stage.drive)
    at.press(dialog.primary)
    assert at.page.watch.watch.folder == at.stage.drive
    assert at.happened[0].endswith("checked by reading it back.")
    at.scan()
    at.scan()
    assert at.page.page_state.execution.files == ()
    at.stage.pass_time(601)
    at.page.tick()
    at.settle()
    assert not dialog.primary.isEnabled()
    dialog.close()


def test_cancelling_needs_confirmation_and_ended_ceremony_can_be_closed(at):
    at.begin()
    at.stage.answer(QMessageBox.StandardButton.Cancel)
    at.press(at.page.view.give_up)
    assert at.ending.name == "collecting"
    at.stage.answer(QMessageBox.StandardButton.Discard)
    at.press(at.page.view.give_up)
    assert at.ending.name == "void"
    assert at.ending.reason is VoidReason.GIVEN_UP
    assert at.page.outcome.headline.text() == "Cancelled. Nothing was executed."
    at.stage.harness.faults[GenerateToken] = fail_before(hsm_refusal())
    at.press(at.page.outcome.again)
    assert "The cluster refused the request" in visible_text(at.page.message_bar)
    at.page.show_ceremony(at.page.page_state.chosen)
    assert not at.page.message_bar.isVisible()
    at.press(at.page.outcome.away)
    assert at.stage.state.ceremonies == ()
    assert at.page.page_state.execution is None


def test_retry_is_not_offered_if_operation_password_was_wiped(coordinator_ui):
    coordinator_ui.harness.raise_m()
    coordinator_ui.log_in("admin")
    page = coordinator_ui.show(CeremonyPage(coordinator_ui.context, tuple))
    for operation, is_offered in (
        (an_unchecked_deletion(), True),
        (CreateUserOperation("user9", Role.CRYPTO_USER, password_of("user9")), False),
    ):
        coordinator_ui.context.do(lambda flow: flow.delete_tokens())
        ceremony = coordinator_ui.request(operation)
        coordinator_ui.do(lambda flow, ceremony_id=ceremony.id: flow.forget(ceremony_id))
        assert page.page_state.chosen == ceremony.id
        assert page.outcome.again.isVisible() is is_offered


def test_buttons_are_disabled_while_waiting_for_cluster(at):
    at.ready()
    at.stage.hold(Sign)
    view = at.page.view
    view.main_button.click()
    at.stage.bot.waitUntil(at.stage.reached.is_set, timeout=60_000)
    assert not any(
        button.isEnabled() for button in (view.main_button, view.give_up, view.hand_out)
    )
    assert view.bar.missing.text() == "Waiting for a response..."
    assert view.bar.waiting.isVisible()
    view.main_button.clicked.emit()  # a second click, from any source
    assert at.stage.reached.wait(60)
    at.stage.context.flow.session.abort()
    at.settle()
    assert at.stage.harness.asked_for(Sign) == 0
    assert at.ending.name == "void"
    assert at.page.message_bar.isVisible()


def test_signature_is_shown_in_each_format_and_can_be_saved(signed):
    outcome, forms = signed.page.outcome, signed.ending.receipt.forms
    assert "Signed and verified" in signed.status_messages
    for at, shown in enumerate((forms.base64, forms.der.hex(), forms.raw.hex())):
        outcome.form.actions()[at].trigger()
        assert "".join(outcome.signature.toPlainText().split()) == shown
    outcome.copy.trigger()
    taken = signed.stage.write_file(b"older", "taken.sig")

    def insist(dialog: QFileDialog) -> None:
        dialog.selectFile(str(taken))
        dialog.done(QFileDialog.DialogCode.Accepted)

    signed.stage.choose()
    signed.press(outcome.save)
    signed.stage.when_modal(QFileDialog, insist)
    signed.press(outcome.save)
    assert "Cannot write the file" in visible_text(signed.page.message_bar)
    assert taken.read_bytes() == b"older"
    path = signed.stage.drive / "a.sig"
    signed.stage.choose(path)
    signed.press(outcome.save)
    assert path.read_bytes() == forms.raw
    assert "Saved as a.sig" in visible_text(outcome.notice)
    assert outcome.notice.toolTip() == str(path)
    assert "read back and compared" in signed.happened[0]
    asked: list[str] = []
    signed.page.ending.report_asked.connect(asked.append)
    outcome.report.trigger()
    assert asked == [signed.page.page_state.execution.id]


def test_unverified_signature_is_not_reported_as_success(at):
    at.ready()
    at.stage.harness.faults[Sign] = alter_response(
        lambda response: Signature(response.key_reference, bytes(len(response.signature)))
    )
    at.press(at.page.view.main_button)
    assert at.ending.name == "unproven"
    outcome = at.page.outcome
    assert outcome.headline.text() == "The signature does not verify. Do not use it."
    assert not outcome.result_row.isVisible()
    assert not outcome.again.isVisible()
    assert outcome.new_button.property("role") == ""


def test_operation_that_needs_no_approvals_is_shown_without_a_ceremony(at):
    signing, outcome = at.stage.a_signing("free-key"), at.page.outcome
    at.do(lambda flow: flow.run(signing))
    assert outcome.headline.text() == "Signed and verified"
    outcome.details.set_open(True)
    assert "ID in the journal: " in visible_text(outcome)
    assert not outcome.away.isVisible()
    outcome.again.clicked.emit()
    at.settle()
    assert at.stage.state.ceremonies == ()
    assert at.ending.name == "executed"


@pytest.mark.long
def test_files_are_not_added_and_an_error_is_shown_if_the_journal_cannot_be_written(at):
    ceremony = at.begin()
    at.stage.journal.fails_at = ("files_added", "token_void")
    at.add(("a.json", at.stage.signed_by(ceremony, "user2")))
    assert at.page.message_bar.isVisible()
    assert at.page.page_state.execution.files == ()
    at.stage.pass_time(601)
    at.page.tick()
    at.settle()
    assert at.page.message_bar.isVisible()
    assert at.ending.name == "void"
    at.stage.journal.fails_at = ()


def test_save_error_goes_when_the_signature_is_saved(signed, tmp_path):
    (tmp_path / "used").touch()
    for name in ("used", "unused"):
        signed.stage.choose(tmp_path / name)
        signed.press(signed.page.outcome.save)
        assert signed.page.message_bar.isVisible() is (name == "used")


def test_showing_the_receipt_as_qr_codes_completes_the_last_step(signed):
    outcome = signed.page.outcome
    assert outcome.steps.marks[-1] == "clock"
    signed.press(outcome.receipt_code)
    dialog = signed.page.findChild(ReceiptCodeDialog)
    assert dialog.code.view.codes
    dialog.close()
    assert outcome.steps.marks[-1] == "good"
    assert "shown as a QR code" in visible_text(outcome.whereabouts)
    assert outcome.save_receipt.isVisible()
