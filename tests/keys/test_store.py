# SPDX-License-Identifier: Apache-2.0
"""Tests that KeyStore reports failures and never loses a key.

The failures are folder errors, keyring errors and race conditions.
"""

import copy
import os
import pickle
import shutil
import traceback
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from approver_gui.errors import KeyStoreError, WrongPassphraseError
from approver_gui.keys.passphrase import MIN_CHARACTERS, SHORTEST_IN_USE
from approver_gui.keys.sealed import new_recovery_code, parse_code
from approver_gui.keys.store import KeyFolder, KeyList, KeyStore, Protection
from approver_gui.signing import key_file
from approver_gui.text import say
from tests.flows.harness import pem_of
from tests.keys.conftest import refused
from tests.keys.stand_ins import (
    DIGEST,
    FAST_ARGON2,
    OTHER_PASSPHRASE,
    PASSPHRASE,
    Clock,
    FileBox,
    MemoryKeyring,
    a_key,
    a_store,
    full,
    legacy_key_file,
    secret,
    wait_left,
)
from tests.kill_points import killed_at_every_step
from tests.systems import has_mode

KEYRING, PASSPHRASE_ONLY = Protection.KEYRING, Protection.PASSPHRASE_ONLY
BOTH = pytest.mark.parametrize("protection", [KEYRING, PASSPHRASE_ONLY])
OTHER = secret(OTHER_PASSPHRASE)


@pytest.fixture
def keyring():
    return MemoryKeyring()


@pytest.fixture
def store(tmp_path, keyring, clock):
    return a_store(tmp_path, keyring, clock)


@pytest.fixture
def folder(tmp_path, store):
    store.create("user1", secret(), KEYRING)
    return tmp_path / "keys"


@BOTH
@pytest.mark.usefixtures("genuine_keys")
def test_new_key_unlocks_and_signs(store, clock, tmp_path, protection):
    assert store.inventory().key_infos == ()
    assert not (tmp_path / "keys").exists()
    key_info = store.create("user1", secret(), protection)
    with store.unlock("user1", secret()) as key:
        signature = key.sign(DIGEST)
    assert key_info.public.verify(DIGEST, signature)
    assert key_info.fingerprint == key_info.public.fingerprint()
    assert (key_info.name, key_info.made_at, key_info.protection) == (
        "user1",
        clock.now,
        protection,
    )
    assert store.key_infos() == (key_info,)
    assert store.key_info("user1") == store.find_signer(DIGEST, signature) == key_info
    assert store.find_signer(bytes(32), signature) is None


def test_secrets_are_stored_only_in_private_key_files_and_the_keyring(store, keyring, folder):
    assert has_mode(folder, 0o700)
    assert has_mode(folder / "user1.key.json", 0o600)
    store.create("user2", secret(), KEYRING)
    store.create("user3", secret(), PASSPHRASE_ONLY)
    assert PASSPHRASE.encode() not in (folder / "user1.key.json").read_bytes()
    files = {"user1.key.json", "user2.key.json", "user3.key.json", ".lock"}
    assert {path.name for path in folder.iterdir()} == files
    assert [len(secret) for secret in set(keyring.secrets.values())] == [32, 32]


@pytest.mark.usefixtures("folder")
def test_key_stays_locked_if_keyring_secret_is_missing_or_wrong(
    store, keyring, tmp_path, clock
):
    (account,) = keyring.secrets
    removed_secret = keyring.secrets.pop(account)
    error = refused("a box in memory has no secret", lambda: store.unlock("user1", secret()))
    assert not isinstance(error, WrongPassphraseError)
    assert wait_left(tmp_path, "user1", clock) == timedelta()
    keyring.secrets[account] = bytes(32)
    with pytest.raises(WrongPassphraseError, match="cannot be distinguished"):
        store.unlock("user1", secret())
    keyring.secrets[account] = removed_secret
    store.unlock("user1", secret()).close()


@pytest.mark.usefixtures("folder")
def test_unlocked_key_cannot_be_copied_or_used_after_it_is_closed(store):
    key = store.unlock("user1", secret())
    assert repr(key) == "UnlockedKey(user1, open)"
    for action in (copy.copy, pickle.dumps):
        with pytest.raises(TypeError, match="cannot be copied"):
            action(key)
    with pytest.raises(ValueError, match="32 bytes"):
        key.sign(b"short")
    key.close()
    key.close()
    assert not key.is_open
    refused("Nothing was signed", lambda: key.sign(DIGEST))


@pytest.mark.usefixtures("folder")
def test_wrong_passphrase_error_states_how_long_to_wait(store, tmp_path, clock):
    for message in (
        "no waiting time yet",
        "no waiting time yet",
        "Wait 2 seconds",
        "passphrase was not tried",
    ):
        error = refused(
            message, lambda: store.unlock("user1", OTHER), error=WrongPassphraseError
        )
        assert OTHER_PASSPHRASE not in str(error)
    clock.move(seconds=2)
    store.unlock("user1", secret()).close()
    assert wait_left(tmp_path, "user1", clock) == timedelta()


def test_every_operation_with_passphrase_counts_failed_attempts(
    store, tmp_path, folder, keyring, clock
):
    for typed in (b"\xff\xfe", "x" * 5000):  # an impossible passphrase is not an attempt
        with pytest.raises(WrongPassphraseError, match="No attempt was made"):
            store.unlock("user1", secret(typed))
    assert not (folder / "user1.attempts.json").exists()
    actions = (
        lambda: store.unlock("user1", OTHER),
        lambda: store.change_passphrase("user1", OTHER, OTHER),
        lambda: store.backup("user1", OTHER),
    )
    for message in ("Wrong passphrase", "Too many"):
        refused(message, *actions, error=WrongPassphraseError)
        store = a_store(tmp_path, keyring, clock)  # simulates a restart
        assert wait_left(tmp_path, "user1", clock) == timedelta(seconds=2)


@BOTH
def test_only_new_passphrase_unlocks_after_change(store, keyring, protection, tmp_path):
    store.create("user1", secret(), protection)
    file = tmp_path / "keys" / "user1.key.json"
    before, key_info, older = set(keyring.secrets), store.key_info("user1"), file.read_bytes()
    assert store.change_passphrase("user1", secret(), OTHER) is None
    store.unlock("user1", OTHER).close()
    with pytest.raises(WrongPassphraseError):
        store.unlock("user1", secret())
    assert len(keyring.secrets) == len(before)
    assert not before & set(keyring.secrets)
    assert store.key_info("user1") == key_info
    if protection is KEYRING:
        file.write_bytes(older)
        refused("has no secret for it", lambda: store.unlock("user1", secret()))


def test_keyring_that_fails_to_delete_or_store_secret_is_reported(tmp_path):
    class UndeletableKeyring(MemoryKeyring):
        def remove(self, account):
            raise KeyStoreError(say("Not forgotten"), say("It clings."), say("Try again."))

    class DiscardingKeyring(MemoryKeyring):
        def put(self, account, secret):
            del account, secret

    store = a_store(tmp_path, UndeletableKeyring())
    store.create("user1", secret(), KEYRING)
    remark = str(store.change_passphrase("user1", secret(), OTHER))
    assert "can still be unlocked with the old passphrase" in remark
    assert remark.endswith(("the keyring. It clings.", "Credential Manager. It clings."))
    store.unlock("user1", OTHER).close()
    forgetful = a_store(tmp_path, DiscardingKeyring())
    refused("could not be read back", lambda: forgetful.create("user2", secret(), KEYRING))
    assert len(store.key_infos()) == 1


@pytest.mark.usefixtures("folder")
@pytest.mark.parametrize(
    ("typed", "message"),
    [
        ("password", "Attackers try common words"),
        *(
            (typed, "too short|not valid UTF-8")
            for typed in ("seven77", b"\xff" * 10, "x" * 1025)
        ),
    ],
)
def test_unusable_passphrase_is_rejected_for_create_import_and_change(store, typed, message):
    bad = secret(typed)
    refused(
        message,
        lambda: store.create("user2", bad, KEYRING),
        lambda: store.import_pem("user2", b"", None, bad, KEYRING),
        lambda: store.change_passphrase("user1", secret(), bad),
    )
    assert [key_info.name for key_info in store.key_infos()] == ["user1"]
    store.unlock("user1", secret()).close()


def test_weak_passphrase_is_refused_for_a_new_key_but_opens_an_existing_one(store):
    weak, code = secret("lamp orbit"), new_recovery_code()
    store.create("user1", secret(), KEYRING)
    store.create("user2", secret(), PASSPHRASE_ONLY)
    refused(
        "is weak",
        lambda: store.create("user3", weak, KEYRING),
        lambda: store.create("user3", weak, PASSPHRASE_ONLY),
        lambda: store.change_passphrase("user1", secret(), weak),
        lambda: store.change_passphrase("user2", secret(), weak),
    )
    old = legacy_key_file("password", key_file.UnlockFactors.RECOVERY_CODE, parse_code(code))
    store.restore(key_file.dump(old), secret("password"), code, "user3", KEYRING)
    store.unlock("user3", secret("password")).close()


# --- Text that may be a passphrase ---


@BOTH
def test_is_passphrase_does_not_count_as_a_failed_unlock_attempt(
    store, tmp_path, clock, keyring, protection
):
    store.create("user1", secret(), protection)
    assert store.is_passphrase("user1", PASSPHRASE)
    keyring.is_broken = True
    assert store.is_passphrase("user1", PASSPHRASE) is (protection is PASSPHRASE_ONLY)
    keyring.is_broken = False
    for text in ("I did not expect this", "short", "", "x" * 5000, "\ud800" * 9):
        assert not store.is_passphrase("user1", text)
    assert not store.is_passphrase("user2", PASSPHRASE)
    assert wait_left(tmp_path, "user1", clock) == timedelta()


def test_is_passphrase_recognises_short_passphrase_of_old_key(store, tmp_path):
    old = "kx7#vq2m"
    assert len(old) == SHORTEST_IN_USE <= MIN_CHARACTERS
    KeyFolder(tmp_path / "keys").add(
        legacy_key_file(old, key_file.UnlockFactors.PASSPHRASE_ONLY)
    )
    assert store.is_passphrase("user1", old)


def test_is_passphrase_is_rate_limited(store, clock, folder):
    for _ in range(3):
        assert not store.is_passphrase("user1", OTHER_PASSPHRASE)
    assert not store.is_passphrase("user1", PASSPHRASE)  # not tried during the wait
    clock.move(seconds=2)
    assert store.is_passphrase("user1", PASSPHRASE)
    assert not store.is_passphrase("user1", OTHER_PASSPHRASE)
    store.unlock("user1", secret()).close()
    assert not (folder / "user1.texts.json").exists()


# --- Backups ---


@pytest.mark.usefixtures("folder")
def test_restore_needs_both_passphrase_and_recovery_code(store, keyring, clock, tmp_path):
    first, second = store.backup("user1", secret()), store.backup("user1", secret())
    clock.move(days=9)
    elsewhere = a_store(tmp_path / "elsewhere", MemoryKeyring(), clock)
    restored = elsewhere.restore(first.data, secret(), first.code, None, PASSPHRASE_ONLY)
    assert restored == replace(store.key_info("user1"), protection=PASSPHRASE_ONLY)
    elsewhere.unlock("user1", secret()).close()
    typed = first.code.reveal().decode()
    mistyped = secret(("2" if typed[0] != "2" else "3") + typed[1:])
    for passphrase, code, message in (
        (OTHER, first.code, "Wrong passphrase"),
        (secret(), second.code, "code belongs to another backup"),
        (secret(), mistyped, "mistyped"),
    ):
        with pytest.raises(WrongPassphraseError, match=message):
            store.restore(first.data, passphrase, code, "copy", KEYRING)
    assert len(store.key_infos()) == 1
    store.restore(first.data, secret(), first.code, "copy", KEYRING)
    assert len(set(keyring.secrets.values())) == 2  # each key has its own secret
    store.delete("user1")
    store.unlock("copy", secret()).close()


def test_key_file_and_backup_are_not_interchangeable(store, folder):
    backup, file = store.backup("user1", secret()), folder / "user1.key.json"
    for data, name, message in (
        (file.read_bytes(), "copy", "a key file, not a backup"),
        (backup.data.replace(b'"user1"', b'"../u1"'), None, "'name'"),
    ):
        with pytest.raises(KeyStoreError, match=message):
            store.restore(data, secret(), backup.code, name, KEYRING)
    file.write_bytes(backup.data)
    assert "The file is a backup" in str(store.inventory().unusable_files[0].reason)
    refused("The file is a backup", lambda: store.unlock("user1", secret()))


def test_delete_removes_the_key_file_the_keyring_secret_and_the_attempt_count(
    store, keyring, folder
):
    with pytest.raises(WrongPassphraseError):
        store.unlock("user1", OTHER)
    assert store.delete("user1") is None
    assert (store.key_infos(), keyring.secrets) == ((), {})
    assert {path.name for path in folder.iterdir()} == {".lock", ".turn.lock"}
    refused("There is no key named 'user1'", lambda: store.delete("user1"))


# --- Refusals ---


@pytest.mark.usefixtures("folder")
def test_existing_key_is_never_overwritten(store):
    backup = store.backup("user1", secret())
    for name in ("user1", "USER1", "User1"):
        refused(
            "The name is already in use",
            lambda name=name: store.create(name, secret(), KEYRING),
            lambda name=name: store.import_pem(name, b"", None, secret(), KEYRING),
            lambda name=name: store.restore(backup.data, secret(), backup.code, name, KEYRING),
        )


@pytest.mark.parametrize("name", ["", ".x", "a/b", "../x", "a\0"])
def test_invalid_key_name_is_rejected_by_every_operation(store, name):
    refused(
        "1 to 64 characters",
        lambda: store.create(name, secret(), KEYRING),
        lambda: store.unlock(name, secret()),
        lambda: store.key_info(name),
        lambda: store.delete(name),
        lambda: store.change_passphrase(name, secret(), OTHER),
    )


def test_key_names_with_dots_do_not_collide(store, tmp_path):
    for name in ("a", "a.key", "a.attempts", "a.key.json"):
        store.create(name, secret(), KEYRING)
        with pytest.raises(WrongPassphraseError):
            store.unlock(name, OTHER)
    assert [key_info.name for key_info in store.key_infos()] == [
        "a",
        "a.attempts",
        "a.key",
        "a.key.json",
    ]
    assert len(list((tmp_path / "keys").glob("*.json"))) == 8


# --- Unusual folders ---


@pytest.mark.linux_only("Windows pipes are not in the file system")
@pytest.mark.usefixtures("fifo_timeout")
def test_inventory_reports_invalid_key_files_and_leaves_them(store, folder):
    whole = (folder / "user1.key.json").read_bytes()
    for name, data in {
        "torn": whole[:300],
        "renamed": whole,
        "empty": b"",
        "large": b"x" * 70_000,
        "._user1": b"\0\5\x16\7",  # macOS metadata, which is ignored
    }.items():
        (folder / f"{name}.key.json").write_bytes(data)
    (folder / "folder.key.json").mkdir()
    (folder / "dead.key.json").symlink_to("nowhere")
    os.mkfifo(folder / "pipe.key.json")
    (folder / "notes.txt").write_bytes(b"not a key file")
    before = sorted(path.name for path in folder.iterdir())
    inventory = store.inventory()
    assert [key_info.name for key_info in inventory.key_infos] == ["user1"]
    assert {
        problem.file_name.split(".")[0]: str(problem.reason)
        for problem in inventory.unusable_files
    } == {
        "dead": "The file is a broken link.",
        "empty": "The file does not contain the JSON of an encrypted key.",
        "folder": "The file cannot be read: Is a directory.",
        "large": "The file cannot be read: File too large.",
        "pipe": "The file cannot be read: Invalid argument.",
        "renamed": "The file was renamed; it contains the key 'user1'."
        f" Rename it to {folder / 'user1.key.json'}, unless that file exists.",
        "torn": "The file does not contain the JSON of an encrypted key.",
    }
    assert sorted(path.name for path in folder.iterdir()) == before
    for name in ("torn", "renamed", "folder", "pipe", "large"):
        refused(
            "",
            lambda name=name: store.unlock(name, secret()),
            lambda name=name: store.delete(name),
        )
        refused("already in use", lambda name=name: store.create(name, secret(), KEYRING))


@pytest.mark.linux_only("Windows reports a path below a file as missing")
def test_unusable_key_folder_is_reported(store, tmp_path):
    (tmp_path / "keys").write_bytes(b"a file where the folder goes")
    refused(
        "Cannot use the key folder",
        store.key_infos,
        a_store(tmp_path / ("x" * 300)).key_infos,  # the name is too long for the file system
        lambda: store.create("user1", secret(), KEYRING),
        lambda: store.unlock("user1", secret()),
    )


@pytest.mark.parametrize("failing", ["os.fsync", "os.write", "os.link"])
def test_failed_key_write_leaves_no_file_or_secret(store, keyring, monkeypatch, failing):
    with monkeypatch.context() as broken:
        broken.setattr(failing, full)
        refused("No space left", lambda: store.create("user1", secret(), KEYRING))
    assert (store.key_infos(), keyring.secrets) == ((), {})
    assert store.create("user1", secret(), KEYRING) in store.key_infos()


def test_failed_passphrase_change_keeps_old_passphrase(store, folder, monkeypatch):
    with monkeypatch.context() as broken:
        for name in ("os.replace", "os.rename"):
            broken.setattr(name, full)
        refused("No space left", lambda: store.change_passphrase("user1", secret(), OTHER))
    store.unlock("user1", secret()).close()
    assert len(list(folder.glob("*.key.json"))) == 1


# --- Broken keyrings and concurrent changes ---


def test_keyring_failure_does_not_count_as_a_failed_unlock_attempt(tmp_path):
    keyring, opened = MemoryKeyring(), []

    def open_keyring():
        opened.append(keyring)
        return keyring

    store = KeyStore(tmp_path / "keys", open_keyring, Clock(), FAST_ARGON2)
    store.create("user1", secret(), KEYRING)
    open_key = store.unlock("user1", secret())
    keyring.is_broken = True
    error = refused(
        "box is broken",
        *[lambda: store.unlock("user1", secret())] * 4,
        lambda: store.create("user2", secret(), KEYRING),
    )
    assert "explicitly" in str(error.hint)
    open_key.sign(DIGEST)
    keyring.is_broken = False
    for _ in range(2):
        store.unlock("user1", secret()).close()
    assert len(opened) == 6  # once initially, and again after each failure
    keyring.is_broken = True
    assert "secret was not removed" in str(store.delete("user1"))
    assert store.key_infos() == ()


class RacingKeyring(MemoryKeyring):
    """A keyring that simulates a concurrent change by another window.

    It calls ``meanwhile`` once, while a secret is being read or stored.
    """

    def __init__(self, keyring, meanwhile):
        super().__init__()
        self.secrets, self._meanwhile = keyring.secrets, [meanwhile]

    def get(self, account):
        value = super().get(account)
        self._let_others()
        return value

    def put(self, account, secret):
        self._let_others()
        super().put(account, secret)

    def _let_others(self):
        if self._meanwhile:
            self._meanwhile.pop()()


def test_concurrent_change_by_another_window_is_not_overwritten(tmp_path, keyring):
    other = a_store(tmp_path, keyring)

    def racing_with(meanwhile) -> KeyStore:
        return a_store(tmp_path, RacingKeyring(keyring, meanwhile))

    store = racing_with(lambda: other.create("user1", secret(), KEYRING))
    refused("already in use", lambda: store.create("user1", secret(), KEYRING))
    other.unlock("user1", secret()).close()
    store = racing_with(lambda: other.change_passphrase("user1", secret(), OTHER))
    third = secret("walnut harbour violin")
    refused(
        "The key file has changed", lambda: store.change_passphrase("user1", secret(), third)
    )
    other.unlock("user1", OTHER).close()
    assert len(keyring.secrets) == len(list((tmp_path / "keys").glob("*.key.json"))) == 1
    store = racing_with(lambda: other.delete("user1"))
    refused("There is no key named", lambda: store.change_passphrase("user1", OTHER, secret()))
    assert not list((tmp_path / "keys").glob("*.key.json"))


def test_key_file_that_another_process_creates_at_the_last_moment_is_not_overwritten(
    store, tmp_path, monkeypatch
):
    real = os.link

    def taken(source, target, **named):
        Path(target).write_bytes(b"somebody else's")
        return real(source, target, **named)

    monkeypatch.setattr("os.link", taken)
    refused("already in use", lambda: store.create("user1", secret(), KEYRING))
    assert (tmp_path / "keys" / "user1.key.json").read_bytes() == b"somebody else's"


def test_inventory_ignores_file_deleted_while_reading(store, folder, monkeypatch):
    real = os.open

    def gone(path, *rest):
        if Path(path).name == "user1.key.json":
            Path(path).unlink(missing_ok=True)
        return real(path, *rest)

    (folder / "user1.key.json").touch()
    monkeypatch.setattr("os.open", gone)
    assert store.inventory() == KeyList((), ())


@pytest.mark.usefixtures("folder")
def test_errors_never_contain_passphrase(store):
    typed = key_file.Secret("a passphrase nobody should see")
    for action in (
        lambda: store.unlock("user1", typed),
        lambda: store.change_passphrase("user1", typed, typed),
        lambda: store.create("user1", typed, KEYRING),
        lambda: store.restore(b"{}", typed, typed, None, KEYRING),
        lambda: store.import_pem("user2", b"noise", typed, typed, KEYRING),
    ):
        error: BaseException | None = refused("", action)
        shown = "".join(traceback.format_exception(error))
        while error is not None:
            shown += f"{error.args!r}{vars(error)!r}"
            error = error.__cause__ or error.__context__
        assert "nobody should see" not in shown


# --- Killed at any step ---


def store_in(folder) -> KeyStore:
    return KeyStore(folder / "keys", lambda: FileBox(folder / "box"), Clock(), FAST_ARGON2)


def import_another(folder, _acknowledge):
    file = (folder / "key.pem").read_bytes()
    store_in(folder).import_pem("user2", file, None, secret(), KEYRING)


def change_passphrase(folder, _acknowledge):
    store_in(folder).change_passphrase("user1", secret(), OTHER)


def unlock(folder, _acknowledge):
    store_in(folder).unlock("user1", secret())


def delete(folder, _acknowledge):
    store_in(folder).delete("user1")


@pytest.mark.long
@pytest.mark.linux_only("what is killed is forked")
@pytest.mark.parametrize("victim", [import_another, change_passphrase, unlock, delete])
def test_kill_at_any_step_leaves_every_remaining_key_usable(tmp_path, victim):
    template, place = tmp_path / "template", tmp_path / "place"
    template.mkdir()
    (template / "key.pem").write_bytes(pem_of(a_key()))
    store_in(template).import_pem("user1", pem_of(a_key()), None, secret(), KEYRING)

    def prepare() -> None:
        shutil.rmtree(place, ignore_errors=True)
        shutil.copytree(template, place)

    def opens(name: str, passphrase: key_file.Secret) -> bool:
        with suppress(WrongPassphraseError), store.unlock(name, passphrase) as key:
            return key.public.verify(DIGEST, key.sign(DIGEST))
        return False

    for run in killed_at_every_step(victim, place, prepare):
        (place / "keys" / "user1.attempts.json").unlink(missing_ok=True)  # skip the wait
        store = store_in(place)
        inventory = store.inventory()
        names = [key_info.name for key_info in inventory.key_infos]
        assert inventory.unusable_files == (), run
        assert "user1" in names or victim is delete, run
        assert all(opens(name, secret()) or opens(name, OTHER) for name in names), run
