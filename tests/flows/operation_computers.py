# SPDX-License-Identifier: Apache-2.0
"""The approvers' and the coordinator's computers, each running one or two real instances."""

import shutil
from dataclasses import dataclass, replace
from functools import cache
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory, mkdtemp

from approver_gui.flows.approving.code_exchange import content_of, keep_received, pack_files
from approver_gui.flows.approving.flow import ApproverFlow
from approver_gui.flows.approving.inbox.receipt_matching import match_receipt, record_match
from approver_gui.flows.approving.states import TokenSigned
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.reply_delivery import Delivery, ReturnedFile, add_returned
from approver_gui.flows.ceremony.reviews.requests import RequestStore, ReviewRequests
from approver_gui.flows.ceremony.session import CeremonySession
from approver_gui.flows.exchange.watched_folder import FileKinds, WatchedFolder
from approver_gui.hsm.types import Role
from approver_gui.journal import Journal
from approver_gui.keys.store import KeyStore, Protection, UnlockedKey, no_keyring
from approver_gui.settings import AppFolders
from tests.flows.cluster_harness import CoordinatorHarness, password_of
from tests.flows.harness import pem_of
from tests.hsm.approvers import key_of
from tests.keys.stand_ins import FAST_ARGON2, Clock, secret

Files = dict[str, bytes]


def write_files(files: Files, folder: Path) -> None:
    for name, data in files.items():
        (folder / name).write_bytes(data)


@cache
def key_file(name: str) -> Files:
    with TemporaryDirectory() as folder:
        store = KeyStore(Path(folder), no_keyring, Clock(), FAST_ARGON2)
        store.import_pem(name, pem_of(key_of(name)), None, secret(), Protection.PASSPHRASE_ONLY)
        return {path.name: path.read_bytes() for path in Path(folder).glob("*.key.json")}


class PreloadedKeyStore(KeyStore):
    """A key store that skips decrypting and validating a key, which would dominate a run."""

    def unlock(self, name, passphrase):
        return UnlockedKey(self.key_info(name), key_of(name))


@dataclass(frozen=True)
class ApproverInstance:
    flow: ApproverFlow
    journal: Journal


class ApproverComputer:
    def __init__(self, name: str, folder: Path, clock: Clock) -> None:
        self.name, self.home, self._drives = name, folder / name, folder / f"{name}-drives"
        self._places, self._clock = AppFolders.under(self.home), clock
        self._drives.mkdir()
        self._places.keys_folder.mkdir(0o700, parents=True)
        write_files(key_file(name), self._places.keys_folder)
        self._store = PreloadedKeyStore(
            self._places.keys_folder, no_keyring, clock, FAST_ARGON2
        )
        self.restart()

    def restart(self) -> None:
        self.instances: list[ApproverInstance] = []
        self.start_instance()

    def start_instance(self) -> None:
        journal = Journal(self._places.journal_file, self._clock)
        flow = ApproverFlow(
            self._store, journal, self._clock, received=self._places.received_folder
        )
        flow.sweep()
        flow.unlock(self.name, secret())
        self.instances.append(ApproverInstance(flow, journal))

    def from_drive(self, files: Files) -> Path:
        """Write files to an empty drive, and return the path of the first."""
        folder = Path(mkdtemp(dir=self._drives))
        write_files(files, folder)
        return folder / next(iter(files))

    def from_qr_code(self, files: Files) -> Path:
        content = content_of(pack_files(files))
        return keep_received(content, self._places.received_folder, self._clock())[0]

    def save(self, flow: ApproverFlow, signed: TokenSigned) -> Files:
        folder = Path(mkdtemp(dir=self._drives))
        flow.save(signed, flow.propose_path(signed.opened, self.name, folder))
        return {path.name: path.read_bytes() for path in folder.iterdir()}

    def open_receipt(self, instance: ApproverInstance, data: bytes):
        path = self.from_drive({"done.receipt.json": data})
        match = match_receipt(path, instance.journal, self._store.key_infos())
        return record_match(match, instance.journal, self._places.received_folder)

    def delete_copies(self, data: bytes) -> Files:
        """Delete the stored copies of a payload, and return them by path."""
        copies = {str(path): path.read_bytes() for path in copies_of(data, self.home)}
        for path in copies:
            Path(path).unlink()
        return copies


def copies_of(data: bytes, folder: Path) -> list[Path]:
    return [path for path in folder.rglob("*") if path.is_file() and data in path.read_bytes()]


@dataclass(frozen=True)
class CoordinatorInstance:
    flow: CoordinatorFlow
    reviews: ReviewRequests
    watched: WatchedFolder


class CoordinatorComputer(CoordinatorHarness):
    """A coordinator whose instances share a home folder and watch the same inbox."""

    def __init__(self, folder: Path, *, rejection_blocks: bool) -> None:
        self.home, self.inbox = folder / "coordinator", folder / "inbox"
        self.home.mkdir()
        self.inbox.mkdir()
        self._numbers = count()
        super().__init__(self.home)
        roster = self.roster_store.roster
        policy = replace(roster.policy, rejection_blocks=rejection_blocks)
        self.roster_store.roster = replace(roster, policy=policy)
        self.instances: list[CoordinatorInstance] = []
        self.start_instance()

    def restart(self) -> None:
        for instance in self.instances:
            instance.flow.session.close()
        self.instances = []
        shutil.rmtree(self.inbox)  # so that only the coordinator's own records remain
        self.inbox.mkdir()
        self.start_instance()

    def start_instance(self) -> None:
        journal = Journal(self.journal.path, self.clock)
        self.flow = CoordinatorFlow(
            CeremonySession(self._connect, journal, self.clock, self.roster_store)
        )
        reviews = ReviewRequests(RequestStore(self.home / "open-requests"), journal, self.clock)
        reviews.start_up()
        self.flow.session.open_session()
        self.flow.session.log_in("user1", Role.CRYPTO_USER, password_of("user1"))
        watched = WatchedFolder(self.inbox, FileKinds.TOKENS)
        self.instances.append(CoordinatorInstance(self.flow, reviews, watched))

    def drop(self, files: Files) -> list[str]:
        """Put files in the inbox under unused names, and return those."""
        named = {f"{next(self._numbers)}-{name}": data for name, data in files.items()}
        write_files(named, self.inbox)
        return list(named)

    def poll(self, instance: CoordinatorInstance) -> Delivery:
        """Scan the inbox once, and add the files that the scan reports."""
        files = [ReturnedFile(*file) for file in instance.watched.scan()]
        return add_returned(instance.flow, files, instance.reviews)

    def read_inbox(self, instance: CoordinatorInstance) -> list[str]:
        """Read the whole inbox, and return the names of the files with notices."""
        notices = self.poll(instance).notices
        while instance.watched.watch.unread:
            notices += self.poll(instance).notices
        return [notice.file.name for notice in notices]
