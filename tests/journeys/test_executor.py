# SPDX-License-Identifier: Apache-2.0
"""Journeys through a real executor, in the coordinator's and the approvers' windows."""

from collections.abc import Iterator

import pytest
from PySide6.QtWidgets import QLabel

from approver_gui.features.certificates.ui.certificate_dialogs import (
    CreateRootDialog,
    PublishCrlDialog,
)
from approver_gui.features.evidence.report import REHEARSAL
from approver_gui.flows.receipts import receipt_file
from approver_gui.journal import JournalEvent
from approver_gui.ui.approver.review.dialogs import RejectDialog
from tests.features.certificates.ui.ca_operator import CaOperator, choose_key
from tests.features.executor.conftest import executor, make_executor  # noqa: F401
from tests.features.executor.harness import LABEL
from tests.hsm.approvers import approved_sheet, key_of
from tests.journeys.review_drivers import ApproverDriver, DriveTransfer
from tests.journeys.window_user import Effort, WindowUser
from tests.payloads.real_life import SUPPLIERS, payments
from tests.ui.base_driver import drop_on
from tests.ui.coordinator.executor_stage import ExecutorStage
from tests.ui.findings import visible_text

DRIVE = DriveTransfer()


class FormStage(ExecutorStage):
    """A coordinator who connects by filling in the form."""

    def log_in(self, name: str = ""):
        user = WindowUser(self, effort := Effort(), by_keyboard=False)
        user.click("Connect to a cluster")
        user.click("More options")
        user.click("Executor.*experimental")
        user.type("Executor's destination", f"home={self.host.home}")
        user.read("gives no isolation")
        user.click("Connect$")
        user.click("Continue without policy")
        user.read("New operation")
        assert not effort.passwords
        return super().log_in()


@pytest.fixture
def coordinator(qtbot, tmp_path, executor, open_approver) -> Iterator[CaOperator]:  # noqa: F811
    stage = FormStage(qtbot, tmp_path, executor)
    coordinator = CaOperator(stage)
    coordinator.people = [
        ApproverDriver(n, open_approver(n, stage.clock)) for n in ("user1", "user2")
    ]
    yield coordinator
    stage.close()


def review(coordinator: CaOperator) -> None:
    coordinator.send_for_review(suppliers=payments(SUPPLIERS))
    words = coordinator.view.phrase.words
    for person in coordinator.people:
        DRIVE.send(coordinator, person)
        person.accept(words)
        DRIVE.reply(person, coordinator)
    coordinator.press(coordinator.view.main_button)


@pytest.mark.long
def test_file_is_signed_from_the_connection_form_to_the_receipt(coordinator, executor):  # noqa: F811
    stage = coordinator.stage
    assert stage.window.who.accessibleName() == "owner \u00b7 executor, no isolation"
    assert "rehearsal" in stage.window.cluster.accessibleName()
    assert stage.context.settings.connection == executor.via
    assert LABEL in [key.label for key in stage.context.recognition.known_keys.load().keys]
    review(coordinator)
    words = coordinator.view.phrase.words
    for person in coordinator.people:
        DRIVE.send(coordinator, person)
        person.confirm(words)
        DRIVE.reply(person, coordinator)
    coordinator.press(coordinator.view.main_button)
    outcome = coordinator.page.outcome
    assert outcome.headline.text() == "Signed and verified"

    stage.choose(saved := stage.folder / "suppliers.receipt.json")
    coordinator.press(outcome.receipt)
    (stored,) = executor.folder.path.glob("*.receipt.json")
    ours, theirs = (receipt_file.parse(path.read_bytes()) for path in (saved, stored))
    assert ours.signature == theirs.signature

    coordinator.press(outcome.report)
    report = stage.controller.features.evidence.done.report.paper.toPlainText()
    assert str(REHEARSAL) in report


@pytest.mark.long
def test_executor_accepts_bare_signatures_once_their_sheet_is_signed(coordinator):
    review(coordinator)
    (ceremony,) = coordinator.stage.state.live()
    names = [person.name for person in coordinator.people]
    coordinator.page.take_files([(n, key_of(n).sign(ceremony.token.digest)) for n in names])
    coordinator.settle()
    assert "signed sheet is missing" in visible_text(coordinator.view)
    coordinator.page.take_files([("a.sheet.json", approved_sheet(ceremony.sheet, *names))])
    coordinator.settle()
    coordinator.press(coordinator.view.main_button)
    assert coordinator.page.outcome.headline.text() == "Signed and verified"


@pytest.mark.long
def test_rejection_is_recorded_by_the_executor_and_ends_the_token(coordinator):
    review(coordinator)
    first = coordinator.people[0]
    DRIVE.send(coordinator, first)
    first.press(first.page.confirmation.reject)
    dialog = first.stage.dialog(RejectDialog)
    dialog.reason.setText("The supplier has changed its account")
    first.sign_in(dialog)
    assert drop_on(coordinator.page, first.stage.drive)
    coordinator.settle()
    outcome = coordinator.page.outcome
    assert (
        outcome.headline.text() == "An approver rejected this operation. Nothing was executed."
    )
    assert "user1 rejected this operation: The supplier has changed" in visible_text(outcome)
    assert "ask the person who rejected the operation to approve it" in visible_text(outcome)
    shown = [label.text() for label in outcome.findChildren(QLabel) if label.isVisible()]
    assert sum("user1" in text for text in shown) == 1
    assert coordinator.stage.executor_facts(JournalEvent.TOKEN_VOID, "reason") == ["rejected"]

    coordinator.press(outcome.again)
    assert "this token needs approval from user1" in visible_text(coordinator.view)
    assert not coordinator.view.main_button.isEnabled()


@pytest.mark.long
def test_root_certificate_and_crl_are_signed(coordinator):
    stage, page = coordinator.stage, coordinator.certificates()
    (folder := stage.folder / "ca").mkdir()
    stage.choose(folder)
    coordinator.press(page.choose)
    coordinator.press(page.create_root)
    dialog = stage.dialog(CreateRootDialog)
    choose_key(dialog, LABEL)
    dialog.common_name.setText("Example Root")
    coordinator.submit(dialog)
    coordinator.approve_and_execute()
    coordinator.press(coordinator.certificates().publish)
    coordinator.submit(stage.dialog(PublishCrlDialog))
    coordinator.approve_and_execute()
    assert "CRL 1 is current" in visible_text(coordinator.certificates().crl)
    assert len(stage.executor_facts(JournalEvent.EXECUTION_DONE, "receipt")) == 2
