# SPDX-License-Identifier: Apache-2.0
"""Tests that key operations are journalled before and after, without secrets."""

import hashlib
from base64 import b64encode
from dataclasses import replace

import pytest

from approver_gui.errors import (
    ApproverError,
    FileAccessError,
    JournalError,
    KeyStoreError,
    RefusedError,
)
from approver_gui.flows.approving.own_keys.custody import proposed_name, require_new_name
from approver_gui.flows.approving.own_keys.key_management import (
    MAX_KEY_FILE_BYTES,
    KeyManager,
)
from approver_gui.journal import JournalEvent
from approver_gui.keys import records_cipher
from approver_gui.keys.cards.smart_cards import SmartCardKey
from approver_gui.keys.store import KeyInfo, KeyList, Protection, UnusableKeyFile
from approver_gui.text import say
from tests.builders import NOW
from tests.flows.harness import ApproverHarness, pem_of
from tests.keys.conftest import refused
from tests.keys.stand_ins import (
    DIGEST,
    OTHER_PASSPHRASE,
    PASSPHRASE,
    a_key,
    another_key,
    secret,
)
from tests.systems import has_mode

KEYRING, PASSPHRASE_ONLY = Protection.KEYRING, Protection.PASSPHRASE_ONLY
OTHER = secret(OTHER_PASSPHRASE)


@pytest.fixture
def key_manager(approver):
    return KeyManager(approver.store, approver.journal)


@pytest.fixture
def pem(approver):
    path = approver.drive / "key.pem"
    path.write_bytes(pem_of(another_key()))
    return path


def facts_of(key_info: KeyInfo) -> dict[str, str]:
    return {
        "key": key_info.name,
        "fingerprint": key_info.fingerprint.hex(),
        "protection": key_info.protection.value,
    }


def written(approver: ApproverHarness) -> list[tuple[str, dict[str, object]]]:
    return [(entry.event, dict(entry.facts)) for entry in approver.entries()[1:]]


def test_key_operations_are_journalled_without_secrets(approver, key_manager, pem):
    public, backup = approver.drive / "user1.pem", approver.drive / "user1.json"
    created = key_manager.create("user2", OTHER, PASSPHRASE_ONLY)
    imported = key_manager.import_key("user3", pem, None, OTHER, KEYRING)
    assert (created.protection, imported.protection) == (PASSPHRASE_ONLY, KEYRING)
    assert imported.public == another_key().public
    assert pem.read_bytes() == pem_of(another_key())
    key_info = key_manager.export_public("user1", public)
    assert public.read_bytes() == key_info.public.pem() == a_key().public.pem()
    code = key_manager.back_up("user1", secret(), backup)
    assert has_mode(backup, 0o600)
    key_manager.change_passphrase("user1", secret(), OTHER)
    approver.store.unlock("user1", OTHER)
    assert key_manager.delete("user1", "user1") is None
    restored = key_manager.restore(backup, secret(), code, None, PASSPHRASE_ONLY)
    assert (restored.name, restored.protection) == ("user1", PASSPHRASE_ONLY)
    assert approver.store.unlock("user1", secret()).sign(DIGEST)
    assert [info.name for info in key_manager.inventory().key_infos] == [
        "user1",
        "user2",
        "user3",
    ]
    assert len(approver.keyring.secrets) == 1  # only user3's secret remains
    code_id = records_cipher.code_id(records_cipher.key_of(code))
    key, digest = {"key": "user1"}, {"sha256": hashlib.sha256(backup.read_bytes()).hexdigest()}
    assert written(approver) == [
        ("key_creation_begun", {"key": "user2"}),
        ("key_created", facts_of(created)),
        ("key_import_begun", {"key": "user3"}),
        ("key_imported", facts_of(imported)),
        ("public_key_export_begun", key),
        ("public_key_exported", {**key, "file": str(public)}),
        ("backup_begun", key),
        ("key_backed_up", {**key, "file": str(backup), **digest}),
        ("passphrase_change_begun", key),
        ("passphrase_changed", key),
        ("key_deletion_begun", key),
        ("key_deleted", facts_of(key_info)),
        ("key_restore_begun", {"key": backup.name}),
        ("key_restored", facts_of(restored) | digest | {"backup_fingerprint": code_id}),
    ]
    raw, recovery_code = approver.journal.path.read_bytes(), code.reveal()
    fragments = (recovery_code[at : at + 11] for at in (0, 12, 24))
    given = (
        PASSPHRASE.encode(),
        OTHER_PASSPHRASE.encode(),
        recovery_code,
        recovery_code.replace(b"-", b""),
    )
    for stored in (*given, *fragments, *approver.keyring.secrets.values(), a_key().der()):
        for form in (stored, b64encode(stored), stored.hex().encode()):
            assert form not in raw


def test_key_is_not_deleted_unless_its_name_is_typed(approver, key_manager):
    for typed in ("", "User1", "user1 ", "yes"):
        with pytest.raises(RefusedError, match="is not user1"):
            key_manager.delete("user1", typed)
    approver.store.unlock("user1", secret())
    assert written(approver) == []


FAILING = {
    "key_creation": lambda key_manager, _drive: key_manager.create("user1", secret(), KEYRING),
    "key_import": lambda key_manager, drive: key_manager.import_key(
        "user1", drive / "key.pem", None, OTHER, KEYRING
    ),
    "passphrase_change": lambda key_manager, _drive: key_manager.change_passphrase(
        "user1", OTHER, secret()
    ),
    "public_key_export": lambda key_manager, drive: key_manager.export_public(
        "user1", drive / "no" / "key"
    ),
    "backup": lambda key_manager, drive: key_manager.back_up(
        "user1", secret(), drive / "no" / "backup"
    ),
    "key_restore": lambda key_manager, drive: key_manager.restore(
        drive / "key.pem", OTHER, OTHER, "user1", KEYRING
    ),
}


@pytest.mark.parametrize("event", FAILING)
@pytest.mark.usefixtures("pem")
def test_failed_key_operation_is_journalled_and_raised(approver, key_manager, event):
    with pytest.raises(ApproverError) as caught:
        FAILING[event](key_manager, approver.drive)
    assert written(approver) == [
        (f"{event}_begun", {"key": "user1"}),
        (f"{event}_failed", {"key": "user1", "why": str(caught.value.title)}),
    ]
    approver.clock.move(minutes=1)
    approver.store.unlock("user1", secret())


def test_oversized_key_file_is_refused(approver, key_manager):
    large = approver.drive / "large"
    large.write_bytes(bytes(MAX_KEY_FILE_BYTES + 1))
    refused(
        "than 65536 bytes",
        lambda: key_manager.import_key("user2", large, None, OTHER, KEYRING),
        lambda: key_manager.restore(large, secret(), secret(), None, KEYRING),
        error=FileAccessError,
    )


def test_key_operations_change_nothing_if_journal_is_broken(approver, key_manager, pem):
    path = approver.drive / "user1.backup.json"
    code = key_manager.back_up("user1", secret(), path)
    files = {p: p.read_bytes() for p in approver.keys_folder.iterdir()}
    approver.break_journal()
    refused(
        "journal",
        lambda: key_manager.create("user2", OTHER, KEYRING),
        lambda: key_manager.import_key("user2", pem, None, OTHER, KEYRING),
        lambda: key_manager.change_passphrase("user1", secret(), OTHER),
        lambda: key_manager.export_public("user1", approver.drive / "user1.pem"),
        lambda: key_manager.back_up("user1", secret(), approver.drive / "second.json"),
        lambda: key_manager.restore(path, secret(), code, "user2", KEYRING),
        lambda: key_manager.delete("user1", "user1"),
        error=JournalError,
    )
    assert {p: p.read_bytes() for p in approver.keys_folder.iterdir()} == files
    assert approver.on_stick() == {"key.pem", path.name}


def test_backup_is_removed_if_completion_cannot_be_journalled(approver, key_manager):
    approver.journal.fails_at = ("key_backed_up",)
    with pytest.raises(JournalError):
        key_manager.back_up("user1", secret(), approver.drive / "backup.json")
    assert approver.event_names() == ["backup_begun"]
    assert approver.on_stick() == set()


@pytest.mark.parametrize(
    ("events", "message"),
    [
        ("", None),
        ("key_created token_signed", None),
        ("key_created token_signed key_backed_up key_backed_up", "Backed up {}"),
        (
            "key_created key_backed_up passphrase_changed",
            "Backed up 2026-03-14T12:02:00Z, with an earlier passphrase",
        ),
        ("key_backed_up passphrase_changed key_backed_up", "Backed up {}"),
        *((f"key_backed_up key_{event}", None) for event in ("created", "imported", "deleted")),
        (
            "key_backed_up passphrase_changed key_deleted key_restored",
            "Restored from its backup {}",
        ),
    ],
)
def test_last_backup_of_key_is_read_from_journal(approver, events, message):
    for event in events.split():
        approver.clock.move(minutes=1)
        approver.journal.record(event, key="mine")
    latest = f"2026-03-14T12:{len(events.split()):02}:00Z"
    last_backups = KeyManager(approver.store, approver.journal).last_backups()
    backups = {name: str(last.message) for name, last in last_backups.items()}
    assert backups == ({"mine": message.format(latest)} if message else {})


PUBLIC = a_key().public
INVENTORY = KeyList(
    (KeyInfo("user1", PUBLIC.fingerprint(), PUBLIC, NOW, Protection.KEYRING),),
    (UnusableKeyFile("Damaged.key.json", say("It is damaged.")),),
)


@pytest.mark.parametrize("name", ["user1", "USER1", "damaged", "", "a b", ".a", "x" * 65])
def test_taken_or_invalid_key_name_is_refused(name):
    with pytest.raises(KeyStoreError):
        require_new_name(name, INVENTORY)


def test_windows_device_name_is_refused_as_key_name():
    with pytest.raises(KeyStoreError, match="reserves the name PRN"):
        require_new_name("PRN", INVENTORY, is_windows=True)
    require_new_name("PRN", INVENTORY, is_windows=False)


@pytest.mark.parametrize(
    ("like", "name"),
    [
        ("my key (old)", "my_key_old"),
        ("User1", "User1-2"),
        ("damaged", "damaged-2"),
        ("\u00fc", "key"),
        ("..a", "a"),
        ("x" * 99, "x" * 60),
    ],
)
def test_proposed_key_name_is_valid_and_unused(like, name):
    assert proposed_name(like, INVENTORY) == name
    require_new_name(name, INVENTORY)


CARD_KEY = SmartCardKey("card", NOW, "/module.so", "7", "a card", "0a", PUBLIC)


def test_damaged_card_file_is_listed_and_its_name_is_taken(approver, key_manager):
    key_manager.use_card(CARD_KEY)
    path = approver.keys_folder / "card.card.json"
    path.write_text("{")
    path.with_name("._card.card.json").write_text("created by macOS")
    assert [file.file_name for file in key_manager.inventory().unusable_files] == [path.name]
    for name in ("card", "USER1"):
        with pytest.raises(KeyStoreError, match="already in use"):
            key_manager.use_card(replace(CARD_KEY, name=name))


def test_card_key_is_deleted_from_renamed_file_and_errors_are_reported(approver, key_manager):
    key_manager.use_card(CARD_KEY)
    path = approver.keys_folder / "card.card.json"
    path.rename(path.with_name("copy.card.json"))
    (lock := path.with_name(".lock")).unlink()
    lock.mkdir()
    with pytest.raises(KeyStoreError, match="Cannot use the key folder"):
        key_manager.delete("card", "card")
    lock.rmdir()
    key_manager.delete("card", "card")
    assert approver.store.on_cards.all() == ()


def test_card_key_is_not_added_if_journal_cannot_be_written(approver, key_manager):
    approver.journal.fails_at = (JournalEvent.CARD_TAKEN,)
    with pytest.raises(JournalError):
        key_manager.use_card(CARD_KEY)
    assert approver.store.on_cards.all() == ()


def test_name_in_wrong_case_is_not_reported_as_damaged_key(key_manager):
    with pytest.raises(KeyStoreError, match="no key named 'USER1'"):
        key_manager.delete("USER1", "USER1")
