# SPDX-License-Identifier: Apache-2.0
"""Helpers that create a root CA and an issuing CA on two computers via the UI."""

from approver_gui.features.setup.ui.authority_dialogs import (
    AuthoritiesDialog,
    ImportCaCertificateDialog,
    MakeDialog,
    RequestCertificateDialog,
    SignCaRequestDialog,
)
from approver_gui.ui.controls.theme import tr
from tests.features.setup.ui.stage import SetupStage
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.base_driver import actions_of, type_twice
from tests.ui.findings import visible_text


def opened(stage: SetupStage, size: tuple[int, int] = (1024, 700)) -> AuthoritiesDialog:
    """Open the Issuing CAs dialog from the menu."""
    controller = stage.open_window(size=size)
    (entry,) = (
        action
        for action in actions_of(controller.window)
        if action.text() == tr("&Issuing CAs...")
    )
    entry.trigger()
    (dialog,) = controller.window.findChildren(AuthoritiesDialog)
    stage.settle()
    return dialog


def fill_in(dialog, name: str, common_name: str) -> None:
    """Fill in the fields that every new CA needs."""
    dialog.alone.setChecked(True)
    type_twice(dialog.passphrase)
    dialog.name.setText(name)
    dialog.common_name.setText(common_name)


def make_root(stage: SetupStage, listed: AuthoritiesDialog) -> None:
    listed.make.click()
    dialog = stage.dialog(MakeDialog)
    stage.settle()
    fill_in(dialog, "root", "Example root CA")
    dialog.years.setValue(20)
    stage.confirm(dialog)


def ask(stage: SetupStage, listed: AuthoritiesDialog) -> str:
    """Create the subordinate CA, save its CSR, and return its comparison words."""
    listed.ask.click()
    dialog = stage.dialog(RequestCertificateDialog)
    stage.settle()
    fill_in(dialog, "issuing", "Example issuing CA")
    stage.choose(stage.drive / "issuing.csr")
    stage.confirm(dialog)
    listed.choose("issuing")
    return visible_text(listed.shown).partition("first words: ")[2]


def certify(stage: SetupStage, listed: AuthoritiesDialog, request, key: str) -> None:
    """Sign the CSR on the computer with the root CA."""
    listed.choose("root")
    listed.certify.click()
    dialog = stage.dialog(SignCaRequestDialog)
    dialog.passphrase.setText(PASSPHRASE)
    dialog.request.take(request)
    dialog.key.setText(key)
    stage.choose(request.with_suffix(".crt"))
    stage.confirm(dialog)


def complete(stage: SetupStage, listed: AuthoritiesDialog) -> None:
    """Import the signed certificate."""
    listed.choose("issuing")
    listed.complete.click()
    dialog = stage.dialog(ImportCaCertificateDialog)
    dialog.certificate.take(stage.drive / "issuing.crt")
    stage.confirm(dialog)
