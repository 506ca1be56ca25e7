# SPDX-License-Identifier: Apache-2.0
"""Tests for batch signing on the ceremony page.

They cover requesting tokens, stopping, cancelling, retrying and saving.
"""

import pytest
from PySide6.QtWidgets import QMessageBox

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.batch import Batch, BatchFile
from approver_gui.flows.ceremony.model import Collecting, Executed, TokenUnusable
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.operations.signatures import OutputForm
from approver_gui.hsm.requests import GenerateToken, Sign
from approver_gui.text import say
from approver_gui.ui.coordinator.ceremony.dialogs import (
    ConfirmExecutionDialog,
    HandOutDialog,
    SaveBatchDialog,
)
from tests.flows.cluster_harness import ecdsa
from tests.pki.foreign_drafts import certificate_of, crl_draft
from tests.ui.coordinator.shown_pages import BATCH_FILES, BatchPageDriver
from tests.ui.findings import column, visible_text

pytestmark = pytest.mark.long


@pytest.fixture
def batch_ui(coordinator_ui):
    return BatchPageDriver(coordinator_ui)


def test_batch_tracks_approvals_and_signs_each_file_once(batch_ui, coordinator_ui):
    first, second, third = batch_ui.begin_all()
    view, bar = batch_ui.view, batch_ui.bar
    assert view.isVisible()
    assert batch_ui.page.ceremony_list.list.count() == 1
    assert view.headline.text() == "Send the tokens to the approvers"
    assert view.clock.time_label.text() == "10:00"
    assert not bar.main_button.isEnabled()
    batch_ui.approve(first, third)
    assert batch_ui.statuses == [
        "enough approvals",
        "waiting for approvals",
        "enough approvals",
    ]
    assert view.rows.index(0, 1).data() == "2 of 2: user2, user3"
    assert view.headline.text() == "2 of 3 files have enough approvals"
    assert bar.main_button.text() == "Sign 2 files now"
    batch_ui.press(bar.main_button)
    assert view.headline.text() == "2 signed; 0 of the other 1 have enough approvals"
    batch_ui.approve(second)
    assert bar.main_button.text() == "Sign 1 file now"
    batch_ui.press(bar.main_button)
    assert view.headline.text() == "Signed: 3 of 3 files"
    assert all(
        ceremony.stage.name == "executed" for ceremony in coordinator_ui.state.ceremonies
    )
    assert coordinator_ui.harness.asked_for(Sign) == 3
    assert not bar.main_button.isVisible()
    wanted = []
    batch_ui.page.ending.like_asked.connect(wanted.append)
    bar.like.trigger()
    assert wanted == [first.operation]


def test_token_requests_can_be_stopped_and_resumed(batch_ui, coordinator_ui):
    bar, seen = batch_ui.bar, []

    def stop_at_once(_state):
        seen.append((batch_ui.view.headline.text(), bar.stop.isVisible()))
        bar.stop.click()

    coordinator_ui.context.state_changed.connect(stop_at_once)
    batch_ui.begin_all()
    assert seen == [("Requesting tokens: 0 of 3", True)]
    assert batch_ui.statuses == [
        "waiting for approvals",
        "not requested yet",
        "not requested yet",
    ]
    coordinator_ui.context.state_changed.disconnect(stop_at_once)
    assert bar.again.text() == "Continue with 2 other files"
    batch_ui.press(bar.again)
    assert batch_ui.statuses == ["waiting for approvals"] * 3
    assert coordinator_ui.harness.asked_for(GenerateToken) == 3


def test_lost_session_stops_token_requests_and_is_reported(batch_ui, coordinator_ui):
    coordinator_ui.lose_at(GenerateToken)
    batch_ui.begin_all()
    assert "The session has ended" in visible_text(batch_ui.page.message_bar)
    assert batch_ui.statuses == ["not requested yet"] * 3
    assert not batch_ui.bar.again.isVisible()  # hidden until the next login


def test_batch_page_logs_unrelated_files_without_changing_any_tally(batch_ui, coordinator_ui):
    ceremonies = batch_ui.begin_all()
    batch_ui.add(("cut.json", b"{"), ("holiday.jpg", b"\xff\xd8"))
    messages = column(batch_ui.view.event_table.rows, 3)
    assert messages[0] == "Not for this token: holiday.jpg"
    assert messages[1].startswith("cut.json: ")
    assert [ceremony.tally for ceremony in coordinator_ui.state.ceremonies] == [
        ceremony.tally for ceremony in ceremonies
    ]
    batch_ui.view.table.activated.emit(batch_ui.view.rows.index(1, 0))
    assert batch_ui.page.page_state.execution is ceremonies[1]
    listed = batch_ui.page.ceremony_list.list
    assert listed.isVisible()
    assert (
        listed.item(0).text()
        == f"3 files\n0 of 3 ready, 10:00 left\n{batch_ui.page.page_state.live[0].operation_id}"
    )
    listed.itemClicked.emit(listed.item(0))
    assert batch_ui.view.isVisible()


def test_retry_requests_tokens_only_for_expired_files(batch_ui, coordinator_ui):
    batch_ui.approve(batch_ui.begin_all()[0])
    batch_ui.press(batch_ui.bar.main_button)
    coordinator_ui.pass_time(601)
    batch_ui.page.tick()
    batch_ui.settle()
    assert batch_ui.statuses == ["signed", "expired", "expired"]
    batch_ui.press(batch_ui.bar.again)
    assert batch_ui.statuses == ["signed", "waiting for approvals", "waiting for approvals"]
    stages = [type(ceremony.stage) for ceremony in coordinator_ui.state.ceremonies]
    assert stages == [Executed, TokenUnusable, TokenUnusable, Collecting, Collecting]
    coordinator_ui.answer(QMessageBox.StandardButton.Discard)
    batch_ui.press(batch_ui.view.give_up)
    coordinator_ui.answer(QMessageBox.StandardButton.Discard)  # one signature is not saved
    batch_ui.press(batch_ui.bar.away)
    assert not coordinator_ui.state.ceremonies  # the expired ones are removed too


def test_cancelling_batch_ends_all_ceremonies_after_confirmation(batch_ui, coordinator_ui):
    batch_ui.begin_all()
    coordinator_ui.answer(QMessageBox.StandardButton.Cancel)
    batch_ui.press(batch_ui.view.give_up)
    assert len(coordinator_ui.state.live()) == 3
    coordinator_ui.answer(QMessageBox.StandardButton.Discard)
    batch_ui.press(batch_ui.view.give_up)
    assert batch_ui.statuses == ["cancelled"] * 3
    batch_ui.press(batch_ui.bar.away)
    assert not coordinator_ui.state.ceremonies
    assert not batch_ui.page.page_state.batches


def test_signatures_can_be_saved_together_or_individually(batch_ui, coordinator_ui):
    batch_ui.approve(*batch_ui.begin_all())
    batch_ui.press(batch_ui.bar.main_button)
    assert batch_ui.page.unsaved() == 3
    batch_ui.page.show_ceremony(coordinator_ui.state.ceremonies[0].id)
    coordinator_ui.choose(coordinator_ui.folder / "alone.sig")
    batch_ui.press(batch_ui.page.outcome.save)
    batch_ui.page.show_ceremony(batch_ui.page.page_state.batches[0].id)
    assert batch_ui.statuses == ["signed, saved as alone.sig", "signed", "signed"]
    assert batch_ui.bar.save.text() == "Save 2 signatures..."
    batch_ui.bar.save.click()
    dialog = coordinator_ui.dialog(SaveBatchDialog)
    dialog.output.setCurrentIndex(2)
    batch_ui.press(dialog.primary)
    names = sorted(path.name for path in coordinator_ui.drive.glob("*.sig"))
    assert names == ["b.json.sig", "c.json.sig"]
    assert batch_ui.page.unsaved() == 0


def test_saved_crls_that_share_a_number_are_reported(batch_ui, coordinator_ui):
    key, public = coordinator_ui.a_signing().key, []
    coordinator_ui.do(lambda flow: public.append(flow.export_public_key(key)))
    items = []
    for entries, name in enumerate(("a.der", "b.der")):
        draft, root = crl_draft(public[0], entries, number=4), certificate_of(public[0])
        operation = SignPayload(key, ecdsa(draft, name), OutputForm.PEM, certificate=root)
        items.append(BatchFile(coordinator_ui.write_file(draft, name), operation))
    batch_ui.page.execution.batches.add(Batch("", tuple(items)))
    batch_ui.settle()
    batch_ui.approve(*coordinator_ui.state.ceremonies)
    batch_ui.press(batch_ui.bar.main_button)
    assert "b.der has CRL number 4" in " ".join(batch_ui.statuses)
    batch_ui.press(batch_ui.bar.main_button)
    dialog = coordinator_ui.dialog(ConfirmExecutionDialog)
    dialog.reason.setText("A test")
    batch_ui.press(dialog.primary)
    batch_ui.bar.save.click()
    batch_ui.press(coordinator_ui.dialog(SaveBatchDialog).primary)
    assert batch_ui.page.unsaved() == 0
    problem = "a.crl and b.crl are different CRLs with the same number, 4."
    assert problem in visible_text(batch_ui.page.message_bar)


def test_batch_signed_without_approvals_has_no_close_button(batch_ui, coordinator_ui):
    """A single operation that needs no approvals has no Close button either."""
    batch_ui.begin_all("free-key")
    assert len(coordinator_ui.state.runs) == 3
    assert batch_ui.bar.like.isVisible()
    assert not batch_ui.bar.away.isVisible()


def test_expired_batch_tokens_cannot_be_sent_to_approvers(batch_ui, coordinator_ui):
    batch_ui.begin_all()
    batch_ui.view.copy_options.trigger()
    dialog = coordinator_ui.dialog(HandOutDialog)
    dialog.add_folder(coordinator_ui.drive)
    coordinator_ui.pass_time(601)
    batch_ui.page.tick()
    batch_ui.settle()
    assert not dialog.primary.isEnabled()
    assert "The token is no longer valid" in visible_text(dialog)
    dialog.close()


def test_batch_continues_one_file_at_a_time_if_second_token_is_refused(
    batch_ui, coordinator_ui
):
    coordinator_ui.harness.allow_one_key_token()
    batch_ui.begin_all()
    assert batch_ui.statuses[1] == "not requested yet: the cluster allows one token at a time"
    for signed in range(len(BATCH_FILES)):
        assert batch_ui.view.headline.text().startswith(f"One file at a time: {signed} of 3")
        assert not batch_ui.bar.again.isVisible()
        batch_ui.approve(*coordinator_ui.state.live())
        batch_ui.press(batch_ui.bar.main_button)
    assert batch_ui.view.headline.text() == "Signed: 3 of 3 files"
    assert coordinator_ui.harness.asked_for(GenerateToken) == len(BATCH_FILES) + 1
    assert coordinator_ui.harness.asked_for(Sign) == len(BATCH_FILES)


def test_error_that_ends_a_batch_does_not_replace_another(coordinator_ui):
    driver = BatchPageDriver(coordinator_ui)
    driver.begin_all()
    page, rest = driver.page, (say("The drive is full."), say("Try again."))
    page._model.fail(RefusedError(say("Signature not saved"), *rest))

    page.execution.batches._end(
        page.page_state.chosen, RefusedError(say("Batch halted"), *rest)
    )

    assert "Signature not saved" in visible_text(page.message_bar)
    assert "Batch halted" in visible_text(page.message_bar)
