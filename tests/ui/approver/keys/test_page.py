# SPDX-License-Identifier: Apache-2.0
"""Tests for the Keys page, its dialogs, and keys on smart cards."""

import shutil
from dataclasses import replace
from pathlib import Path
from threading import Event

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLineEdit, QMessageBox, QProgressBar, QPushButton

from approver_gui.errors import ApproverError
from approver_gui.flows.approving.own_keys.key_management import GivenKey, KeyBackupFile
from approver_gui.keys.cards.inserted import Card, CardKey
from approver_gui.keys.cards.smart_cards import SmartCardKeys
from approver_gui.keys.pem import parse_public_pem
from approver_gui.keys.store import Protection
from approver_gui.text import say, to_pgp_words
from approver_gui.tokens.codec import parse
from approver_gui.ui.approver.keys.dialogs import (
    BackupDialog,
    CardDialog,
    DeleteDialog,
    ImportKeyDialog,
    NewKeyDialog,
    NewKeyStepsDialog,
    RestoreDialog,
)
from approver_gui.ui.approver.keys.page import KeysPage
from approver_gui.ui.controls.blocks import Disclosure
from approver_gui.ui.controls.dialogs import SecretField, TaskDialog
from approver_gui.ui.controls.panels import MessageBar, Panel
from approver_gui.ui.controls.passwords.passphrase_dialog import PassphraseDialog
from approver_gui.ui.controls.passwords.password_fields import (
    NewPassphraseField,
    ProtectionChoice,
)
from approver_gui.ui.coordinator.fields import NewHsmPasswordField
from tests.flows.harness import pem_of
from tests.keys.stand_ins import OTHER_PASSPHRASE, PASSPHRASE, another_key, openssl, secret
from tests.ui.base_driver import type_twice
from tests.ui.findings import visible_text
from tests.ui.late_results import close_early
from tests.ui.stage import Stage, key_dialogs

pytestmark = pytest.mark.long

# --- New passphrase field ---


@pytest.fixture
def twice(show) -> NewPassphraseField:
    return show(NewPassphraseField(lambda: None))


def test_passphrase_strength_updates_while_typing(twice):
    bar = twice.findChildren(QProgressBar)[0]
    assert (bar.value(), "Use five unrelated words" in visible_text(twice)) == (0, True)
    for typed, message in (
        ("1234567", "Weak. "),
        ("password1", "Attackers try common words"),
        ("lamp orbit", "The passphrase is weak"),
    ):
        type_twice(twice, typed)
        assert visible_text(twice).startswith("Weak. ")
        assert message in visible_text(twice)
        assert not twice.is_complete()
    weak = bar.value()
    type_twice(twice, "lamp orbit cactus vowel prism 7")
    assert bar.value() > weak
    assert visible_text(twice).startswith("Strong. ")
    assert bar.accessibleDescription() == visible_text(twice).splitlines()[0]


@pytest.mark.parametrize("kind", [NewPassphraseField, NewHsmPasswordField])
def test_new_secret_with_an_invisible_character_is_refused(show, kind):
    field = show(kind(lambda: None))
    for character in "\r\n\t\x7f\x85\u2028\u200b\ufeff":
        type_twice(field, f"walnut{character} ferry eleven")
        assert "control characters" in field.missing_input()
        assert "line break" in visible_text(field)
    type_twice(field, "walnut f\xe4hre\u200celeven")
    assert not field.missing_input()


def test_passphrases_must_match_and_fields_are_cleared_after_use(twice):
    twice.first.setText(PASSPHRASE)
    twice.again.setText("lamp")  # matches so far
    assert ("differ" in visible_text(twice), twice.is_complete()) == (False, False)
    twice.again.setText("lamb")
    assert "The passphrases do not match." in visible_text(twice)
    twice.again.setText(PASSPHRASE)
    assert twice.is_complete()
    assert twice.take().reveal() == PASSPHRASE.encode()
    assert twice.first.text() == twice.again.text() == ""


# --- Individual dialogs ---


@pytest.fixture
def dialogs(stage, show):
    stage.context.look_for_keys()
    stage.settle()
    created = {name: make(None) for name, make in key_dialogs(stage).items()}
    stage.settle()
    return {name: show(dialog) for name, dialog in created.items()}


def test_key_dialogs_explain_why_the_primary_button_is_disabled(dialogs):
    for kind, dialog in dialogs.items():
        assert not dialog.primary.isEnabled()
        lines = [line for line in dialog.findChildren(QLineEdit) if line.isVisible()]
        first = min(lines, key=lambda line: line.mapTo(dialog, QPoint()).y())
        assert dialog.focusWidget() is first
        assert isinstance(first, SecretField) == (kind != "delete")
    for kind, typed, message in (
        ("new", "", "Still missing"),
        ("import", "USER1", "already exists"),
        ("restore", ".x", "must not start with a dot"),
        ("delete", "user", "The name you typed is not user1."),
    ):
        dialog = dialogs[kind]
        (dialog.typed if kind == "delete" else dialog.name).setText(typed)
        assert message in dialog.primary.toolTip()
    dialog = dialogs["passphrase"]
    type_twice(dialog.passphrase)
    assert not dialog.primary.isEnabled()
    dialog.old.setText("before")
    assert dialog.primary.isEnabled()
    assert "Existing backups still use the old passphrase." in visible_text(dialog)


def test_key_name_is_validated_while_typing(dialogs):
    dialog = dialogs["new"]
    type_twice(dialog.passphrase)
    for typed, message in (
        ("  ", "For example, your HSM user name"),
        ("user 2", "letters A to Z"),
        ("USER1", "'USER1' already exists"),
        ("user2", "For example"),
    ):
        dialog.name.setText(typed)
        assert message in visible_text(dialog)
        assert message in dialog.name.accessibleDescription()
        assert dialog.primary.isEnabled() == (typed == "user2")


def test_user_must_choose_passphrase_only_protection_if_the_keyring_fails(stage, show):
    stage.keyring.is_broken = True
    looked = Event()
    stage.context.worker.run(lambda: looked.wait(60), lambda _in_time: None, pytest.fail)
    dialog = show(NewKeyDialog(stage.context, lambda _key_info: None, None))
    assert "Looking for this desktop's keyring" in visible_text(dialog)
    assert dialog.focusWidget() is dialog.passphrase.first
    type_twice(dialog.passphrase)
    dialog.name.setText("second")
    assert not dialog.primary.isEnabled()
    looked.set()  # held until now, or a busy computer could finish before the dialog opens
    stage.settle()
    assert "It is. Mend it." in visible_text(dialog)
    assert dialog.focusWidget() is dialog.passphrase.first
    chosen = []
    for _ in range(2):
        dialog.alone.click()
        chosen.append((dialog.primary.isEnabled(), dialog.alone.protection))
    assert chosen == [(True, Protection.PASSPHRASE_ONLY), (False, Protection.KEYRING)]
    assert "This is weaker" in ProtectionChoice().toolTip()
    stage.keyring.is_broken = False
    stage.click(dialog.seal.protection.again)
    assert dialog.primary.isEnabled()
    assert "this desktop's keyring" in visible_text(dialog)


def test_escape_asks_before_discarding_typed_input(stage):
    dialog = NewKeyDialog(stage.context, lambda _key_info: None, None)
    dialog.show()
    stage.settle()
    QTest.keyClicks(dialog.name, "mine")
    asked = stage.answer(QMessageBox.StandardButton.Cancel)
    QTest.keyClick(dialog, Qt.Key.Key_Escape)
    assert (len(asked), dialog.isVisible(), dialog.name.text()) == (1, True, "mine")
    dialog.cancel.click()  # the Cancel button needs no confirmation
    assert len(asked) == 1
    assert stage.dialogs(NewKeyDialog) == []


def test_restore_and_import_dialogs_suggest_a_name_and_require_only_relevant_input(
    dialogs, stage, show
):
    dialog = dialogs["restore"]
    assert dialog.name.text() == "user2"
    dialog.passphrase.setText(PASSPHRASE)
    assert not dialog.primary.isEnabled()
    dialog.code.setText("AAAAA")
    assert dialog.primary.isEnabled()
    key_info = stage.store.key_info("user1")
    backup = KeyBackupFile(
        stage.drive / "b.json", key_info.name, key_info.fingerprint, key_info.made_at
    )
    second = show(RestoreDialog(stage.context, backup, lambda _key_info: None, None))
    assert "You already have this key as user1." in visible_text(second)
    assert second.name.text() == "user1-2"
    given = GivenKey(stage.drive / "my key (old).pem", is_encrypted=False)
    dialog = show(ImportKeyDialog(stage.context, given, lambda _key_info: None, None))
    stage.settle()
    assert (dialog.old.isVisible(), dialog.name.text()) == (False, "my_key_old")
    type_twice(dialog.passphrase)
    assert dialog.primary.isEnabled()


def test_backup_is_discarded_unless_recovery_code_is_confirmed(stage):
    path, key_info = stage.drive / "backup.json", stage.store.key_info("user1")
    dialog = BackupDialog(stage.context, key_info, path, None, pytest.fail)
    dialog.show()
    dialog.passphrase.setText(PASSPHRASE)
    stage.click(dialog.primary)
    assert path.exists()
    code = dialog.code.text().replace("\n", "")
    QTest.keyClick(dialog, Qt.Key.Key_Escape)
    dialog.close()
    assert dialog.isVisible()
    assert dialog.focusWidget() is dialog.written
    for typed in (code[:5], code[:-1], "", code[-5:]):
        dialog.written.setText(typed)
        assert not dialog.primary.isEnabled()
    assert "Group 1 differs" in visible_text(dialog)
    stage.click(dialog.cancel)
    assert (stage.dialogs(BackupDialog), path.exists()) == ([], False)
    assert stage.event_names() == ["backup_begun", "backup_failed"]


def test_backup_cannot_be_confirmed_after_discarding_it_failed(stage):
    path, key_info = stage.drive / "backup.json", stage.store.key_info("user1")
    dialog = BackupDialog(stage.context, key_info, path, None, pytest.fail)
    dialog.show()
    dialog.passphrase.setText(PASSPHRASE)
    stage.click(dialog.primary)
    path.unlink()
    path.mkdir()  # a folder cannot be removed with unlink()
    dialog.written.setText(dialog.code.text())
    stage.click(dialog.cancel)
    assert (dialog.message_bar.isVisible(), dialog.primary.isEnabled()) == (True, False)
    stage.click(dialog.cancel)
    assert stage.dialogs(BackupDialog) == []


# --- Adding a smart card key and approving with it ---


CREATED: set[str] = set()
"""Serial numbers of the cards on which a key was generated."""


class Link:
    """A fake smart card client with two cards that share a label."""

    def cards(self):
        key = CardKey("0a", "approver", another_key().public)
        tries = say("Only a few PIN attempts remain.")
        card = Card("/x.so", "", "my card", "model", "maker", (), tries)
        keys_by_serial = ((serial, (key,) * (serial in CREATED)) for serial in ("007", "008"))
        return tuple(replace(card, serial=serial, keys=keys) for serial, keys in keys_by_serial)

    def make(self, serial, _key_id, _label, _pin, **_which) -> None:
        CREATED.add(serial)

    def unlock(self, _serial, _key_id, _pin, **_which) -> bool:
        return False

    def sign(self, info) -> bytes:
        return another_key().sign(info[-32:])

    def close(self) -> None: ...


@pytest.fixture
def insert(keyless_stage):
    def inserted(link=lambda _module: Link()) -> CardDialog:
        CREATED.clear()
        keyless_stage.store.on_cards = SmartCardKeys(keyless_stage.places.keys_folder, link)
        keyless_stage.open_window()
        keyless_stage.controller.at_keys().card.click()
        return keyless_stage.dialog(CardDialog)

    return inserted


def test_key_generated_on_selected_smart_card_can_approve(keyless_stage, insert):
    dialog = insert()
    dialog.scan_module("/x.so")
    keyless_stage.settle()
    assert "Only a few PIN attempts remain" in dialog.tries.text()
    assert "needs a spare approver" in visible_text(
        dialog
    )  # A second key would replace this one.
    names = [dialog.choice.itemText(at) for at in range(2)]
    assert names == [f"no RSA-2048 key yet \u00b7 my card 00{n}" for n in (7, 8)]
    dialog.choice.setCurrentIndex(1)
    assert "generate a key on this card first" in dialog.primary.toolTip()
    assert not dialog.make.isEnabled()  # disabled without a PIN and while generating
    dialog.pin.setText("123456")
    dialog.make.click()
    assert not dialog.make.isEnabled()
    keyless_stage.settle()
    assert (dialog.choice.currentIndex(), CREATED) == (1, {"008"})
    assert not dialog.make.isVisible()
    assert "Key name" in dialog.primary.toolTip()
    dialog.name.setText("mine")
    keyless_stage.click(dialog.primary)
    assert "is ready to use" in keyless_stage.controller.keys.message_bar.accessibleName()
    assert "needs a spare approver" in _cards(keyless_stage)[0].accessibleDescription()
    keyless_stage.open()
    keyless_stage.signs_with = "mine"
    token = parse(keyless_stage.approve(passphrase="123456").path.read_bytes())
    assert another_key().public.verify(token.digest, token.approvals[-1].signature)


def test_card_dialog_can_be_cancelled_during_slow_search(keyless_stage, insert):
    release, asked = Event(), []

    def slow(_module: str) -> Link:
        asked.append(release.wait(60))
        return Link()

    dialog = insert(slow)
    assert "Searching for smart cards" in dialog.choice.currentText()
    dialog.scan_module("/x.so")
    dialog.cancel.click()
    assert keyless_stage.dialogs(CardDialog) == []
    release.set()
    keyless_stage.settle()
    assert all(asked)


def test_card_dialog_shows_vendor_command_if_pin_cannot_generate_keys(keyless_stage, insert):
    dialog = insert()
    keyless_stage.settle()
    dialog._show_cards((replace(Link().cards()[0], maker="Yubico (www.yubico.com)"),))
    assert not dialog.make.isVisible()
    assert "ykman piv keys generate" in dialog.tool.text()


# --- Keys page ---


@pytest.fixture
def keys(approver: Stage) -> Stage:
    approver.select_page(1)
    return approver


def _page(approver: Stage) -> KeysPage:
    return approver.controller.keys


def _press(approver: Stage, label: str, *files: Path) -> None:
    """Click a button, and choose ``files`` if it opens a file dialog.

    The file dialog is cancelled if no files are given.
    """
    if label.endswith(("Import...", "backup...", "key...", "up...")) and label != "New key...":
        approver.choose(*files)
    buttons = _page(approver).findChildren(QPushButton)
    approver.click(next(b for b in buttons if b.text() == label and b.isVisible()))


def _cards(approver: Stage) -> list[Panel]:
    panels = _page(approver).findChildren(Panel)
    return [
        p for p in panels if p.isVisibleTo(_page(approver)) and p.property("panel") == "read"
    ]


def test_key_panel_shows_state_fingerprint_and_backup_status(keys):
    (key_info,) = keys.context.inventory.key_infos
    (panel,) = _cards(keys)
    words = to_pgp_words(key_info.fingerprint)
    for part in (
        *("user1", "locked", "Created 2026-03-14 12:00:00 UTC", "passphrase and keyring"),
        *(" ".join(words[:8]), "No backup recorded"),
    ):
        assert part in visible_text(panel)
    in_full = (key_info.fingerprint.hex()[:4], " ".join(words[24:]))
    assert not any(part in visible_text(panel) for part in in_full)
    panel.findChild(Disclosure).set_open(True)
    assert all(part in visible_text(panel) for part in in_full)
    assert panel.accessibleName() == "Key user1"
    assert "locked" in panel.accessibleDescription()
    _back_up(keys)
    keys.settle()
    assert "Backed up 2026-03-14 12:00:00 UTC" in visible_text(panel)
    assert "Backed up" in panel.accessibleDescription()


def test_keys_page_reports_missing_and_damaged_keys(keyless_stage):
    keyless_stage.open_window()
    keyless_stage.select_page(1)
    assert "No key yet" in visible_text(_page(keyless_stage))
    damaged = keyless_stage.places.keys_folder / "old.key.json"
    damaged.write_bytes(b"{}")
    keyless_stage.context.look_for_keys()
    keyless_stage.settle()
    (bar,) = [b for b in _page(keyless_stage).findChildren(MessageBar) if b.isVisible()]
    assert "Cannot use a key file" in visible_text(bar)
    assert "old.key.json" in visible_text(bar)
    assert damaged.read_bytes() == b"{}"


def test_accessible_name_of_each_button_includes_the_key_name(keys):
    keys.store.create("weak", secret(), Protection.PASSPHRASE_ONLY)
    keys.context.look_for_keys()
    keys.settle()
    names = [b.accessibleName() for p in _cards(keys) for b in p.findChildren(QPushButton)]
    assert len(names) == len(set(names)) == 12
    assert "Delete... weak" in names
    weak = next(p for p in _cards(keys) if p.accessibleName() == "Key weak")
    assert "protected by passphrase only" in visible_text(weak)


def test_key_panel_shows_user_names_and_unlocked_state(keys):
    keys.open()
    keys.approve(keep=True)
    keys.select_page(1)
    assert "signs as user1, admin" in visible_text(_cards(keys)[0])
    assert "unlocked" in visible_text(_cards(keys)[0])
    keys.context.lock()
    keys.settle()
    assert "unlocked" not in visible_text(_cards(keys)[0])


# --- Generating, importing and exporting ---


def test_new_key_prompts_for_backup_then_public_key_export(keys):
    _press(keys, "New key...")
    asked = keys.dialog(NewKeyDialog)
    asked.name.setText("second")
    type_twice(asked.passphrase)
    keys.keyring.is_broken = True
    keys.click(asked.primary)
    assert asked.message_bar.isVisible()
    keys.keyring.is_broken = False
    keys.click(asked.primary)  # nothing has to be retyped
    steps, key_info = keys.dialog(NewKeyStepsDialog), keys.store.key_info("second")
    next(b for b in steps.findChildren(QPushButton) if b.text().startswith("Copy")).click()
    copied = QGuiApplication.clipboard().text()
    assert tuple(copied.split()) == to_pgp_words(key_info.fingerprint)[:8]
    assert copied in visible_text(steps)
    assert (steps.primary.text(), steps.cancel.text()) == ("Back up now...", "Later")
    # the first file dialog is cancelled
    for files in ((), (keys.drive / "second.key-backup.json",)):
        keys.choose(*files)
        keys.click(steps.primary)
    _finish_backup(keys)
    assert steps.primary.text() == "Export the public key..."
    target = keys.drive / "second.public.pem"
    keys.choose(target)
    keys.click(steps.primary)
    assert parse_public_pem(target.read_bytes()).fingerprint() == key_info.fingerprint
    assert str(target) in visible_text(_page(keys).message_bar)
    assert (steps.primary.text(), steps.cancel.isVisible()) == ("Done", False)
    steps.primary.click()
    assert [p.accessibleName() for p in _cards(keys)] == ["Key second", "Key user1"]


@pytest.mark.skipif(shutil.which("openssl") is None, reason="needs openssl")
def test_imported_openssl_key_can_sign(keys):
    pem = keys.drive / "from openssl.pem"
    arguments = ("pkcs8", "-topk8", "-passout", "pass:pem pass")
    pem.write_bytes(openssl(*arguments, data=pem_of(another_key())))
    _press(keys, "Import...", pem)
    asked = keys.dialog(ImportKeyDialog)
    assert str(pem) in visible_text(asked)
    asked.name.setText("imported")
    asked.old.setText("another pass")
    type_twice(asked.passphrase)
    keys.click(asked.primary)
    assert asked.message_bar.isVisible()
    assert (asked.old.text(), asked.focusWidget()) == ("", asked.old)
    asked.old.setText("pem pass")  # the only field that has to be retyped
    keys.click(asked.primary)
    assert keys.dialogs(TaskDialog) == []
    assert f"Keep {pem} locked away" in visible_text(_page(keys).message_bar)
    keys.open()
    keys.signs_with, keys.signs_as = "imported", "officer1"
    saved = keys.approve()
    public = openssl("pkey", "-passin", "pass:pem pass", "-in", str(pem), "-pubout")
    assert saved.signed.key_info.public.pem() == public


def test_wrong_file_type_is_reported_before_dialog_opens(keys):
    for label, content, message in (
        ("Import...", b"-----BEGIN CERTIFICATE-----", "truncated"),
        ("Restore a backup...", b'{"format": "approver-gui/roster/1"}', "This is a roster"),
    ):
        _press(keys, label, keys.write_file(content, "other"))
        assert message in visible_text(_page(keys).message_bar)
        _press(keys, label)  # the file dialog is cancelled
        assert keys.dialogs(TaskDialog) == []


def test_public_key_export_never_overwrites_a_file(keys):
    target = keys.drive / "user1.public.pem"
    for is_written in (True, False):
        _press(keys, "Export public key...", target)
        message = visible_text(_page(keys).message_bar)
        assert ("Public key of user1 exported" in message) is is_written
    assert parse_public_pem(target.read_bytes())
    assert "public_key_exported" in keys.event_names()
    for label in ("Export public key...", "Back up..."):  # the file dialog is cancelled
        _press(keys, label)
        assert keys.dialogs(TaskDialog) == []


# --- Backing up, restoring, changing the passphrase and deleting ---


def _back_up(keys: Stage) -> tuple[Path, str]:
    target = keys.drive / "user1.key-backup.json"
    _press(keys, "Back up...", target)
    code = _finish_backup(keys)
    assert "Key user1 backed up" in visible_text(_page(keys).message_bar)
    return target, code


def _finish_backup(keys: Stage) -> str:
    asked = keys.dialog(BackupDialog)
    asked.passphrase.setText("wrong wrong wrong")
    keys.click(asked.primary)
    assert (asked.message_bar.isVisible(), asked.code.isVisible()) == (True, False)
    assert [*keys.drive.glob("*.key-backup.json")] == []
    asked.passphrase.setText(PASSPHRASE)
    keys.click(asked.primary)
    assert asked.focusWidget() is asked.code
    code = asked.code.text().replace("\n", "")
    asked.written.setText(f" {code.lower()} ")
    keys.click(asked.primary)
    assert keys.dialogs(BackupDialog) == []
    return code


def test_backup_shows_recovery_code_once_and_can_be_restored(keys):
    target, code = _back_up(keys)
    assert code.count("-") == 5
    assert code.encode() not in target.read_bytes() + keys.places.journal_file.read_bytes()
    before = keys.store.key_info("user1").fingerprint
    (keys.places.keys_folder / "user1.key.json").unlink()
    keys.keyring.secrets.clear()
    keys.context.look_for_keys()
    keys.settle()
    _press(keys, "Restore a backup...", target)
    asked = keys.dialog(RestoreDialog)
    asked.passphrase.setText(PASSPHRASE)
    asked.code.setText("AAAAA-BBBBB-CCCCC-DDDDD-EEEEE-FFFFF")
    keys.click(asked.primary)
    assert "mistyped" in visible_text(asked)
    assert (asked.code.text()[:5], asked.name.text()) == ("AAAAA", "user1")
    asked.code.setText(code.lower().replace("-", " "))
    keys.click(asked.primary)
    assert keys.store.key_info("user1").fingerprint == before
    assert "Key user1 restored from backup" in visible_text(_page(keys).message_bar)
    assert "Restored from its backup 2026-03-14" in visible_text(_cards(keys)[0])


def test_passphrase_can_be_changed(keys):
    _press(keys, "Change passphrase...")
    asked = keys.dialog(PassphraseDialog)
    asked.old.setText(PASSPHRASE)
    type_twice(asked.passphrase, OTHER_PASSPHRASE)
    keys.click(asked.primary)
    assert "Passphrase of key user1 changed" in visible_text(_page(keys).message_bar)
    keys.store.unlock("user1", secret(OTHER_PASSPHRASE)).close()


def test_deleting_key_requires_typing_its_name(keys):
    keys.keyring.is_broken = True
    _press(keys, "Delete...")
    asked = keys.dialog(DeleteDialog)
    asked.typed.setText("USER1")
    assert not asked.primary.isEnabled()
    asked.typed.setText("user1")
    keys.click(asked.primary)
    assert keys.store.key_infos() == ()
    assert "No key yet" in visible_text(_page(keys))
    assert keys.window.key.accessibleName() == "No key yet"
    message = visible_text(_page(keys).message_bar)
    assert "Key user1 deleted" in message
    assert "secret was not removed" in message  # the secret that remains in the keyring
    assert _page(keys).message_bar.property("panel") == "doubt"
    keys.select_page(0)
    keys.select_page(1)
    assert not _page(keys).message_bar.isVisible()


def test_deleting_an_unlocked_key_locks_it(keys):
    keys.context.approving.unlock("user1", secret())
    keys.context.refresh_lock()
    keys.settle()
    _press(keys, "Delete...")
    asked = keys.dialog(DeleteDialog)
    asked.typed.setText("user1")
    keys.click(asked.primary)
    assert keys.context.approving.unlocked is keys.context.unlocked is None


def test_delete_dialog_says_that_a_key_remains_on_its_smart_card(keys, show):
    key_info = replace(keys.store.key_info("user1"), protection=Protection.CARD)
    text = visible_text(show(DeleteDialog(keys.context, key_info, lambda _remark: None, None)))
    assert "remains on its smart card" in text
    assert "cannot be undone" not in text


def _first_steps(keys: Stage) -> NewKeyStepsDialog:
    _press(keys, "New key...")
    dialog = keys.dialog(NewKeyDialog)
    dialog.name.setText("second")
    type_twice(dialog.passphrase)
    keys.click(dialog.primary)
    return keys.dialog(NewKeyStepsDialog)


def test_first_steps_open_no_backup_dialog_if_closed_early(keys):
    steps = _first_steps(keys)
    keys.choose(keys.drive / "second.key-backup.json")
    steps.primary.click()
    assert close_early(keys, steps) == []
    assert not keys.dialogs(BackupDialog)


@pytest.mark.parametrize("exists", [False, True])
def test_first_steps_report_the_export_if_closed_early(keys, exists):
    steps = _first_steps(keys)
    keys.choose(keys.drive / "second.key-backup.json")
    keys.click(steps.primary)
    _finish_backup(keys)
    path = keys.drive / "second.public.pem"
    if exists:
        path.write_text("kept")
    keys.choose(path)
    steps.primary.click()
    assert close_early(keys, steps) == ["Cannot write the file"] * exists
    assert (str(path) in visible_text(_page(keys).message_bar)) is not exists


def test_card_dialog_reports_a_failed_generation_if_closed_early(keyless_stage, insert):
    class FullCard(Link):
        def make(self, *_arguments, **_which) -> None:
            raise ApproverError(say("Card full"), say("Detail"), say("Hint"))

    dialog = insert(lambda _module: FullCard())
    dialog.scan_module("/x.so")
    keyless_stage.settle()
    dialog.pin.setText("123456")
    dialog.make.click()
    assert close_early(keyless_stage, dialog) == ["Card full"]
