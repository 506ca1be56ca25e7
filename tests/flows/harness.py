# SPDX-License-Identifier: Apache-2.0
"""Test harness for an approver: keys, journal, clock, USB drive and failing fakes."""

import base64
import textwrap
from functools import cache
from pathlib import Path

from approver_gui.errors import JournalError
from approver_gui.flows.approving.flow import ApproverFlow, TokenOpened
from approver_gui.flows.approving.states import TokenSigned
from approver_gui.journal import Entry, Journal, examine
from approver_gui.keys.store import KeyStore, Protection, UnlockedKey
from approver_gui.signing import rsa_key
from approver_gui.signing.approval import Decision
from approver_gui.signing.key_file import Secret
from approver_gui.text import say
from approver_gui.tokens.codec import Token
from tests.builders import a_file
from tests.keys.stand_ins import FAST_ARGON2, Clock, MemoryKeyring, a_key, another_key, secret

USER1 = Decision("user1", "user1", "crypto-user")
ACKNOWLEDGED = Decision("user1", "user1", "crypto-user", acknowledgement="I asked her")
OVERRULED = Decision("user1", "user1", "crypto-user", overrule="Agreed by telephone")

ASKED = {"service": "user", "requester": "admin", "issued_at": "2026-03-14T11:59:00Z"}
"""The journal facts recorded for a valid service token."""


def pem_of(key: rsa_key.PrivateKey) -> bytes:
    lines = textwrap.wrap(base64.b64encode(key.der()).decode("ascii"), 64)
    framed = ["-----BEGIN PRIVATE KEY-----", *lines, "-----END PRIVATE KEY-----", ""]
    return "\n".join(framed).encode("ascii")


class WatchedKey:
    def __init__(self, key: rsa_key.PrivateKey) -> None:
        self._key = key
        self.signed: list[bytes] = []

    def use(self, key: rsa_key.PrivateKey) -> None:
        self._key = key

    def sign(self, digest: bytes) -> bytes:
        self.signed.append(digest)
        return self._key.sign(digest)

    def sign_sheet(self, encoding: bytes) -> bytes:
        return self._key.sign_sheet(encoding)


class WatchedStore(KeyStore):
    """A key store that records unlocked keys and can return a wrong key on demand."""

    is_faulty = False

    def __init__(self, folder: Path, box: MemoryKeyring, clock: Clock) -> None:
        super().__init__(folder, lambda: box, clock, FAST_ARGON2)
        self.handed: list[UnlockedKey] = []
        self.keys: list[WatchedKey] = []

    def unlock(self, name: str, passphrase: Secret) -> UnlockedKey:
        key_info = super().unlock(name, passphrase).key_info
        key = WatchedKey(another_key() if self.is_faulty else a_key())
        self.keys.append(key)
        self.handed.append(UnlockedKey(key_info, key))
        return self.handed[-1]

    @property
    def signed(self) -> list[bytes]:
        return [digest for key in self.keys for digest in key.signed]


class FailingJournal(Journal):
    fails_at: tuple[str, ...] = ()

    def record_all(self, events, prepare=None) -> Entry:
        if any(name in self.fails_at for name, _facts in events):
            raise JournalError(say("The journal is full"), say("It is."), say("Stop."))
        return super().record_all(events, prepare)


KEYS = {"user1": a_key, "user2": another_key}


@cache
def _sealed(name: str) -> tuple[bytes, dict[str, bytes]]:
    """Return the encrypted file and keyring secrets for a key in ``KEYS``."""
    folder, keyring = Path.home() / "sealed once", MemoryKeyring()
    store = KeyStore(folder, lambda: keyring, Clock(), FAST_ARGON2)
    store.import_pem(name, pem_of(KEYS[name]()), None, secret(), Protection.KEYRING)
    return (folder / f"{name}.key.json").read_bytes(), keyring.secrets


def install_keys(folder: Path, keyring: MemoryKeyring, *names: str) -> None:
    """Install the named keys from ``KEYS`` in a key folder and keyring."""
    for name in names:
        data, secrets = _sealed(name)
        (folder / f"{name}.key.json").write_bytes(data)
        keyring.secrets.update(secrets)


class Journalled:
    """Mixin that reads a harness's journal after verifying its hash chain."""

    journal: Journal

    def entries(self) -> tuple[Entry, ...]:
        examination = examine(self.journal.path)
        assert examination.holds
        return examination.entries

    def event_names(self) -> list[str]:
        return [entry.event for entry in self.entries()][1:]


class ApproverHarness(Journalled):
    """An approver's computer with the key user1 and an empty USB drive."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.drive = folder / "stick"
        self.drive.mkdir()
        self.keys_folder = folder / "keys"
        self.keys_folder.mkdir(mode=0o700)
        self.clock, self.keyring = Clock(), MemoryKeyring()
        install_keys(self.keys_folder, self.keyring, "user1")
        self.store = WatchedStore(self.keys_folder, self.keyring, self.clock)
        self.journal = FailingJournal(folder / "journal.jsonl", self.clock)
        self.flow = ApproverFlow(self.store, self.journal, self.clock)

    def restart(self) -> ApproverFlow:
        store = WatchedStore(self.keys_folder, self.keyring, self.clock)
        return ApproverFlow(store, Journal(self.journal.path, self.clock), self.clock)

    def write_file(self, token: Token | None = None, name: str = "request.json") -> Path:
        path = self.drive / name
        path.write_bytes(a_file(token))
        return path

    def open(self, token: Token | None = None, name: str = "request.json") -> TokenOpened:
        return self.flow.open(self.write_file(token, name))

    def approve(self, opened: TokenOpened, decision: Decision = USER1) -> TokenSigned:
        return self.flow.approve(opened, decision, secret(), keep_unlocked=False)

    def sign(
        self, token: Token | None = None, decision: Decision = USER1, name: str = "request.json"
    ) -> TokenSigned:
        return self.approve(self.open(token, name), decision)

    def break_journal(self) -> None:
        with self.journal.path.open("ab") as file:
            file.write(b"somebody else's line\n")

    def on_stick(self) -> set[str]:
        return {path.name for path in self.drive.iterdir()}
