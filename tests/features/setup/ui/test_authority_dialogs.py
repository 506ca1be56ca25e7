# SPDX-License-Identifier: Apache-2.0
"""Tests for the Issuing CAs dialog.

The root CA and the subordinate CA are on separate computers.
"""

import pytest
from PySide6.QtWidgets import QPushButton

from approver_gui.features.setup.ui.authority_dialogs import (
    ImportCaCertificateDialog,
    ImportDialog,
    MakeDialog,
    RestoreAuthorityDialog,
    SignCaRequestDialog,
)
from approver_gui.ui.controls.dialogs import if_open
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.passwords.passphrase_dialog import PassphraseDialog
from approver_gui.ui.controls.passwords.recovery_code import RecoveryCodeDialog
from tests.features.setup.cluster.authority_harness import a_request
from tests.features.setup.harness import authority_pair
from tests.features.setup.ui.scenes import every_ca_dialog, with_three_cas
from tests.features.setup.ui.stage import SetupStage
from tests.features.setup.ui.two_machines import (
    ask,
    certify,
    complete,
    fill_in,
    make_root,
    opened,
)
from tests.keys.stand_ins import PASSPHRASE, secret
from tests.ui.accessibility_checks import screen_reader_faults
from tests.ui.base_driver import type_twice
from tests.ui.findings import visible_text
from tests.ui.late_results import close_early
from tests.ui.mistyping import holding, type_everywhere

pytestmark = pytest.mark.long


@pytest.fixture
def offline(qtbot, tmp_path):
    """Provide the computer with the root CA, and its CA dialog."""
    (tmp_path / "offline").mkdir()
    root_stage = SetupStage(qtbot, tmp_path / "offline", hsms=None)
    listed = opened(root_stage)
    make_root(root_stage, listed)
    yield root_stage, listed
    listed.close()
    root_stage.close()


@pytest.fixture
def below(stage):
    """Provide the CA dialog on the other computer."""
    listed = opened(stage)
    yield listed
    if_open(listed, listed.close)()


def test_ca_that_lost_its_accents_opens_and_gets_a_new_passphrase(stage, below):
    accented = PASSPHRASE.replace("a", "\xe1")
    make_root(stage, below)
    stage.choose(stage.drive / "first.json")
    below.back_up.click()
    backup = stage.dialog(RecoveryCodeDialog)
    backup.passphrase.setText(accented)
    stage.confirm(backup)
    assert backup.code.text()
    backup.leave()
    stage.settle()
    below.close()
    below.parent().findChild(MessagePanel, "lost_accents").findChild(QPushButton).click()
    change = stage.dialog(PassphraseDialog)
    listed = change.parent()
    change.old.setText(accented)
    type_twice(change.passphrase, accented)
    stage.confirm(change)
    assert "Passphrase of key root changed" in visible_text(listed.status_panel)
    assert listed.manager.begin_backup("root", secret(accented), stage.drive / "second.json")
    listed.close()


def test_subordinate_ca_is_certified_by_offline_root(offline, stage, below):
    elsewhere, root = offline
    key, request = ask(stage, below), stage.drive / "issuing.csr"
    assert below.request.isVisible()
    assert not below.certify.isVisible()
    stage.choose(stage.drive / "again.csr")
    below.request.click()
    stage.settle()
    assert (stage.drive / "again.csr").read_bytes() == request.read_bytes()

    certify(elsewhere, root, request, "aardvark " * 12)
    dialog = elsewhere.dialog(SignCaRequestDialog)
    assert "first difference is at word 1" in visible_text(
        dialog.message_bar
    )  # a wrong key fingerprint
    dialog.key.setText(key)
    for typed in ("another one", PASSPHRASE):
        assert not dialog.primary.isEnabled()  # the passphrase must be retyped
        assert not (stage.drive / "issuing.crt").exists()
        dialog.passphrase.setText(typed)
        elsewhere.choose(stage.drive / "issuing.crt")
        elsewhere.confirm(dialog)
    complete(stage, below)

    assert "issuing can now sign cluster certificates" in visible_text(below.status_panel)
    (line,) = below.list.model.rows
    assert line.ca_info.above[0].subject == "CN=Example root CA"
    assert below.export.isVisible()
    assert not below.certify.isVisible()  # its path length is 0

    root.choose("root")
    saved = elsewhere.drive / "root.crt"
    for is_there in (False, True):  # nothing is overwritten
        elsewhere.choose(saved)
        root.export.click()
        elsewhere.settle()
        assert b"BEGIN CERTIFICATE" in saved.read_bytes()
        assert root.message_bar.isVisible() is is_there


def test_ca_dialog_handles_an_empty_list_a_duplicate_name_and_a_wrong_file(stage, below):
    assert "There are no CAs yet" in visible_text(below)
    for button in (below.certify, below.export, below.complete, below.request):
        assert not button.isVisible()
    ask(stage, below)
    assert [row.name for row in below.list.model.rows] == ["issuing"]
    below.make.click()
    dialog = stage.dialog(MakeDialog)
    stage.settle()
    dialog.name.setText("issuing")
    assert dialog.name.missing_input()  # CA names must be unique
    dialog.name.clear()
    dialog.close()
    below.complete.click()
    dialog = stage.dialog(ImportCaCertificateDialog)
    dialog.certificate.take(stage.drive / "issuing.csr")
    stage.confirm(dialog)
    assert "contains a CSR" in visible_text(dialog.message_bar)
    dialog.close()


def test_ca_is_created_after_an_invalid_country_is_corrected(stage, below):
    below.make.click()
    dialog = stage.dialog(MakeDialog)
    stage.settle()
    fill_in(dialog, "issuer", "Example issuing authority")
    dialog.country.setText("d1")
    stage.confirm(dialog)
    assert "country" in visible_text(dialog.message_bar)
    dialog.country.setText("de")
    stage.confirm(dialog)
    assert below.chosen.ca_info.subject == "C=DE, CN=Example issuing authority"
    assert "Back it up" in visible_text(below.status_panel)


def open_import(stage, listed) -> ImportDialog:
    """Open the import dialog and choose a CA's key and certificate."""
    listed.bring.click()
    dialog = stage.dialog(ImportDialog)
    stage.settle()
    fields = {"ca.key": dialog.key, "ca.crt": dialog.certificate}
    for (name, field), data in zip(fields.items(), authority_pair(), strict=True):
        (stage.drive / name).write_bytes(data)
        field.take(stage.drive / name)
    return dialog


def test_ca_is_imported_from_a_key_file_without_a_passphrase(stage, below):
    dialog = open_import(stage, below)
    dialog.name.setText("ours")
    type_twice(dialog.passphrase)
    stage.confirm(dialog)
    assert backup_cells(below) == {"ours": "no backup"}


def test_ca_passphrase_is_never_stored(stage, below):
    def making() -> MakeDialog:
        below.make.click()
        return stage.dialog(MakeDialog)

    subject = ["Common Name (CN)", "Organisation (optional)"]
    assert type_everywhere(stage, making) == ["Local name", *subject]
    assert type_everywhere(stage, lambda: open_import(stage, below)) == ["Local name"]
    assert holding(stage.folder) == []
    assert below.manager.ca_infos() == ()


@pytest.fixture
def filled(stage):
    """Provide a CA dialog with a root, a subordinate and an uncertified CA."""
    listed = with_three_cas(stage)
    yield listed
    if_open(listed, listed.close)()


def show_recovery_code(stage, listed, name, path) -> RecoveryCodeDialog:
    listed.choose(name)
    stage.choose(path)
    listed.back_up.click()
    dialog = stage.dialog(RecoveryCodeDialog)
    dialog.passphrase.setText(PASSPHRASE)
    stage.confirm(dialog)
    return dialog


def open_backup(stage, listed, path) -> None:
    stage.choose(path)
    listed.restore.click()
    stage.settle()


def backup_cells(listed) -> dict[str, str]:
    model = listed.list.model
    return {row.name: model.index(at, 1).data() for at, row in enumerate(model.rows)}


def test_discarded_backup_leaves_no_file_and_does_not_count(stage, filled, tmp_path):
    (drive := tmp_path / "drive").mkdir()
    dialog = show_recovery_code(stage, filled, "root", drive / "root.json")
    assert len(list(drive.iterdir())) == 2
    dialog.written.setText("UUUUU")
    dialog.reject()
    assert (dialog.isVisible(), dialog.primary.isEnabled()) == (True, False)
    dialog.cancel.click()
    stage.settle()
    filled.refresh()
    stage.settle()
    assert list(drive.iterdir()) == []
    assert backup_cells(filled) == {"issuing": "no backup", "root": "no backup", "waiting": ""}
    filled.choose("waiting")
    assert not filled.back_up.isVisible()


def test_backup_is_marked_as_outdated_after_a_change_of_passphrase(stage, filled):
    filled.manager.back_up("root", secret(), stage.drive / "root.json")
    filled.change_passphrase("root")
    change = stage.dialog(PassphraseDialog)
    change.old.setText(PASSPHRASE)
    type_twice(change.passphrase, "four other unrelated words")
    stage.confirm(change)
    assert backup_cells(filled)["root"].endswith("before a change of passphrase")


def test_subordinate_ca_signs_on_another_computer_after_restoring(stage, filled, offline):
    path, (elsewhere, listed) = stage.drive / "issuing.ca-backup.json", offline
    dialog = show_recovery_code(stage, filled, "issuing", path)
    code = dialog.code.text().replace("\n", "")
    dialog.written.setText(code)
    stage.confirm(dialog)
    assert "issuing.ca-backup.json.crt" in visible_text(filled.status_panel)
    assert [row.name for row in filled.list.model.rows if row.backup] == ["issuing"]

    open_backup(elsewhere, listed, stage.drive / "issuing.ca-backup.json.crt")
    assert "This is not a backup" in visible_text(listed.message_bar)
    open_backup(elsewhere, listed, path)
    restore = elsewhere.dialog(RestoreAuthorityDialog)
    restore.protection.alone.setChecked(True)
    for passphrase, typed, suspect in (
        (PASSPHRASE, code[1:], restore.secrets.code),
        ("another one", code, restore.secrets.passphrase),
    ):
        restore.secrets.passphrase.setText(passphrase)
        restore.secrets.code.setText(typed)
        elsewhere.confirm(restore)
        assert restore.focusWidget() is suspect
    restore.secrets.passphrase.setText(PASSPHRASE)
    elsewhere.confirm(restore)

    assert listed.chosen.ca_info.certificate == filled.chosen.ca_info.certificate
    assert listed.chosen.ca_info.above[0].subject == "CN=Root"
    assert backup_cells(listed)["issuing"].startswith("restored")
    assert b"BEGIN CERTIFICATE" in listed.manager.sign_csr("issuing", secret(), a_request())


def test_restore_dialog_reports_a_known_ca_and_a_missing_certificate(stage, filled):
    path = stage.drive / "root.json"
    filled.manager.back_up("root", secret(), path)
    (stage.drive / "root.json.crt").unlink()
    open_backup(stage, filled, path)
    dialog = stage.dialog(RestoreAuthorityDialog)
    assert "already listed as root" in visible_text(dialog)
    assert dialog.missing_input() == "Choose a file: Certificate."
    dialog.close()


def test_ca_with_a_damaged_certificate_is_reported(stage, filled):
    (stage.context.setup_dependencies.places.authorities_folder / "root.crt").write_text(
        "damaged"
    )
    filled.refresh()
    stage.settle()
    assert "Cannot use root.crt" in visible_text(filled.unusable)


def test_ca_dialogs_are_usable_with_a_screen_reader(stage, filled):
    scenes = every_ca_dialog(stage, filled)
    assert [
        f"{name}: {problem}"
        for name, window in scenes
        for problem in screen_reader_faults(window)
    ] == []


def test_ca_list_reports_a_failed_write_if_closed_early(stage, below):
    make_root(stage, below)
    (path := stage.drive / "root.crt").write_text("kept")
    stage.choose(path)
    below.export.click()
    (title,) = close_early(stage, below)
    assert title == "Cannot write the file"


def test_backup_dialog_cannot_be_closed_early_by_discarding_twice(stage, below):
    make_root(stage, below)
    stage.choose(stage.drive / "first.json")
    below.back_up.click()
    backup = stage.dialog(RecoveryCodeDialog)
    backup.passphrase.setText(PASSPHRASE)
    stage.confirm(backup)
    backup.cancel.click()
    assert not backup.cancel.isEnabled()
    stage.settle()
    assert not stage.dialogs(RecoveryCodeDialog)
