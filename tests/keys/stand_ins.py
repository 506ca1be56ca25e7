# SPDX-License-Identifier: Apache-2.0
"""Test doubles for the key tests: keyrings, a clock and fast key derivation."""

import subprocess
from datetime import UTC, datetime, timedelta
from functools import cache
from pathlib import Path
from typing import NoReturn

from approver_gui.errors import KeyStoreError
from approver_gui.filesystem import read_limited, write_atomically
from approver_gui.keys.attempts import PassphraseAttempts
from approver_gui.keys.sealed import new_key_id
from approver_gui.keys.store import KeyFolder, KeyStore, SecretStore
from approver_gui.signing import key_file, rsa_key
from approver_gui.signing.key_file import Argon2Parameters, Secret
from approver_gui.text import say

FAST_ARGON2 = Argon2Parameters(memory_kib=8, iterations=1, lanes=1)
PASSPHRASE = "lamp orbit cactus"
OTHER_PASSPHRASE = "vowel prism harbour"
DIGEST = bytes(range(32))


class Clock:
    """A clock that advances only on request."""

    def __init__(self) -> None:
        self.now = datetime(2026, 3, 14, 12, 0, tzinfo=UTC)

    def __call__(self) -> datetime:
        return self.now

    def move(self, **step: float) -> None:
        self.now += timedelta(**step)


class MemoryKeyring:
    """An in-memory secret store that can be made to fail."""

    name = "a box in memory"

    def __init__(self) -> None:
        self.secrets: dict[str, bytes] = {}
        self.is_broken = False

    def get(self, account: str) -> bytes | None:
        self._work()
        return self.secrets.get(account)

    def put(self, account: str, secret: bytes) -> None:
        self._work()
        self.secrets[account] = secret

    def remove(self, account: str) -> None:
        self._work()
        self.secrets.pop(account, None)

    def _work(self) -> None:
        if self.is_broken:
            raise KeyStoreError(say("The box is broken"), say("It is."), say("Mend it."))


class FileBox:
    """A file-based secret store that survives a killed process."""

    name = "a box of files"

    def __init__(self, folder: Path) -> None:
        folder.mkdir(exist_ok=True)
        self._folder = folder

    def get(self, account: str) -> bytes | None:
        path = self._folder / account
        return read_limited(path, 100) if path.exists() else None

    def put(self, account: str, secret: bytes) -> None:
        write_atomically(self._folder / account, secret, replace=True)

    def remove(self, account: str) -> None:
        (self._folder / account).unlink(missing_ok=True)


def raise_no_keyring() -> SecretStore:
    """Raise the error for a computer without a keyring."""
    raise KeyStoreError(
        say("No usable keyring"), say("No keyring is running here."), say("Start one.")
    )


def full(*_arguments: object) -> NoReturn:
    """Raise the error of a system call on a full disk."""
    raise OSError(28, "No space left on device")


def a_store(
    folder: Path, keyring: SecretStore | None = None, clock: Clock | None = None
) -> KeyStore:
    """Return a key store with fast key derivation."""
    keyring_store = MemoryKeyring() if keyring is None else keyring
    return KeyStore(folder / "keys", lambda: keyring_store, clock or Clock(), FAST_ARGON2)


def wait_left(folder: Path, name: str, clock: Clock) -> timedelta:
    """Return the delay before the next attempt on a key of ``a_store(folder)``."""
    keys = KeyFolder(folder / "keys")
    return PassphraseAttempts(keys.attempts_path(name), keys.lock_path, clock).wait_left()


def secret(text: str | bytes = PASSPHRASE) -> Secret:
    return Secret(text)


@cache
def a_key() -> rsa_key.PrivateKey:
    """Return a cached key, shared by all tests that need any key."""
    return rsa_key.generate()


@cache
def another_key() -> rsa_key.PrivateKey:
    return rsa_key.generate()


def openssl(*arguments: str, data: bytes = b"") -> bytes:
    """Run openssl and return its output, with LF line endings in PEM on Windows too."""
    done = subprocess.run(["openssl", *arguments], input=data, capture_output=True, check=False)
    assert done.returncode == 0, done.stderr.decode()
    is_text = done.stdout.startswith(b"-----")
    return done.stdout.replace(b"\r\n", b"\n") if is_text else done.stdout


SECRET = bytes(range(256))[:32]


def check_box(keyring: SecretStore) -> None:
    """Assert that a secret store supports every operation that the key store uses."""
    assert keyring.name
    assert keyring.get("nobody") is None
    keyring.remove("nobody")
    for secret in (SECRET, SECRET[::-1]):
        keyring.put("one", secret)
        keyring.put("two", b"\0")
        assert (keyring.get("one"), keyring.get("two")) == (secret, b"\0")
    keyring.remove("one")
    assert (keyring.get("one"), keyring.get("two")) == (None, b"\0")
    keyring.remove("two")


def legacy_key_file(passphrase: str, guard: key_file.UnlockFactors, factor: bytes = b""):
    """Return user1's key file as earlier versions wrote it.

    The passphrase does not have to meet the current requirements.
    """
    header = key_file.KeyFileHeader("user1", Clock()(), a_key().public, guard, new_key_id())
    return key_file.encrypt_key(a_key(), header, secret(passphrase), factor, FAST_ARGON2)
