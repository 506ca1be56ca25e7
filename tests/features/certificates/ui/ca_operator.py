# SPDX-License-Identifier: Apache-2.0
"""Test driver for the Certificates page."""

import subprocess

from approver_gui.features.certificates.ui.certificate_dialogs import OrderDialog
from approver_gui.features.certificates.ui.certificates_page import CertificatesPage
from approver_gui.flows.ceremony.operations.signatures import OutputForm
from approver_gui.ui.coordinator.controller import CERTIFICATES
from tests.journeys.review_drivers import ApproverDriver, CoordinatorDriver, DriveTransfer
from tests.ui.findings import visible_text


class CaOperator(CoordinatorDriver):
    """A coordinator who uses the Certificates page, with two approvers."""

    people: list[ApproverDriver]

    def certificates(self) -> CertificatesPage:
        self.stage.select_page(CERTIFICATES)
        self.settle()
        return self.stage.controller.features.certificates

    def submit(self, dialog: OrderDialog) -> None:
        self.press(dialog.primary)
        assert not self.stage.dialogs(OrderDialog), visible_text(dialog)
        form = self.stage.controller.operation
        assert form.approver_preview.isVisible(), visible_text(form)
        assert form.sign.output.form() is OutputForm.PEM
        self.press(form.review)
        assert self.page.request_view.isVisible(), visible_text(form)

    def approve_and_execute(self) -> None:
        self.stage.controller.show_ceremonies()
        drive, words = DriveTransfer(), self.view.phrase.words
        for person in self.people:
            drive.send(self, person)
            person.accept(words)
            drive.reply(person, self)
        self.press(self.view.main_button)
        words = self.view.phrase.words
        for person in self.people:
            drive.send(self, person)
            person.confirm(words)
            drive.reply(person, self)
        self.press(self.view.main_button)
        assert "Saved as " in self.page.outcome.notice.message_label.text()
        assert not self.page.unsaved()

    def openssl(self, arguments: str) -> str:
        command = ["openssl", *arguments.split()]
        done = subprocess.run(
            command, cwd=self.stage.folder, capture_output=True, text=True, check=False
        )
        return done.stdout + done.stderr


def choose_key(dialog: OrderDialog, label: str) -> None:
    names = [dialog.key.itemText(at) for at in range(dialog.key.count())]
    dialog.key.setCurrentIndex(next(at for at, name in enumerate(names) if label in name))
