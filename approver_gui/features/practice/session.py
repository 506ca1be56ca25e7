# SPDX-License-Identifier: Apache-2.0
"""A practice session for an approver. It needs none of the coordinator's modules.

The session creates keys, requests and tokens in its own folder. It follows the user's decisions
by reading the practice journal, and it never signs for the user.
"""

import base64
import hashlib
import json
import secrets
import struct
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from enum import Enum, auto
from pathlib import Path

from approver_gui.features.practice.drive import PracticeDrive
from approver_gui.features.practice.samples import (
    MONTH,
    PracticeSample,
    SampleFile,
    available_samples,
)
from approver_gui.flows.approving.files.folder_search import find_related_files
from approver_gui.flows.approving.flow import ApproverFlow
from approver_gui.flows.approving.profiles.earlier_payloads import EarlierPayloads
from approver_gui.flows.exchange.nearby_files import sheet_path_for
from approver_gui.flows.exchange.operation_names import (
    folder_name,
    labelled_id,
    operation_id,
    request_name,
    token_name,
)
from approver_gui.flows.user_files import read_file, write_file
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.store import KeyStore, Protection, no_keyring
from approver_gui.settings import LONGEST_IDLE_LOCK_S, AppFolders, Settings
from approver_gui.signing.checks import SERVICE_CODES, TOKEN_LIFE
from approver_gui.signing.key_file import Argon2Parameters
from approver_gui.signing.messages import Secret
from approver_gui.signing.token_file import MAX_FILE_BYTES
from approver_gui.text import SHOWN_WORDS, Sentence, say, to_pgp_words
from approver_gui.tokens import operation_file, request_file
from approver_gui.tokens.codec import Token, digests, parse
from approver_gui.tokens.content import content_facts
from approver_gui.tokens.operation_kinds import (
    SIGN_TRANSACTION,
)
from approver_gui.tokens.sheet import (
    AS_DATA,
    OperationRequest,
    SheetCluster,
    SheetKey,
    SheetPayload,
)
from approver_gui.tokens.voters import CRYPTO_USER

REQUESTER = "casey"
USER = "alex"
COLLEAGUE = "robin"
CLUSTER_NAME = "Practice"
KEY_LABEL = "practice-key"
WALLET_LABEL = "practice-wallet"
REVIEW_PERIOD = timedelta(days=2)
COST = Argon2Parameters(memory_kib=1024, iterations=1, lanes=1)
"""A low cost is enough, because the passphrases are random and the keys protect nothing."""
_SERVICE = "key-usage"
_KEY_HANDLE = 0x220D
_WALLET_HANDLE = 0x2211
_WALLET_KEY = bytes.fromhex(  # the SubjectPublicKeyInfo of the base point of secp256k1
    "3056301006072a8648ce3d020106052b8104000a03420004"
    "79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798"
    "483ada7726a3c4655da4fbfc0e1108a8fd17b448a68554199c47d08ffb10d4b8"
)
_DECISIONS = (
    JournalEvent.REQUEST_ACCEPTED,
    JournalEvent.TOKEN_SIGNED,
    JournalEvent.TOKEN_REJECTED,
)
_RECORD = struct.Struct(">HHIQ16s32sQQ")


class PracticeStage(Enum):
    """The step that the current sample has reached."""

    REVIEW = auto()
    ACCEPTED = auto()
    CONFIRM = auto()
    APPROVED = auto()  # the operation can be executed
    FINISHED = auto()
    REJECTED = auto()
    # The stages of a sample that the user carries on the practice drive:
    COPY = auto()
    CARRY_REQUEST = auto()
    CARRY_REPLY = auto()


@dataclass(frozen=True, slots=True)
class PracticeProgress:
    """The state of the current sample."""

    index: int
    stage: PracticeStage
    delivered: tuple[Path, ...] = ()  # new files for the approver's window
    words: tuple[str, ...] = ()  # the coordinator's words for the current request or token
    path: Path | None = None  # the current request or token, if the approver can reach it
    attempt: int = 0  # increases whenever a sample is offered


class PracticeApprover:
    """An approver with a temporary key, whose random passphrase exists only in memory."""

    def __init__(self, name: str, folder: Path, clock: Callable[[], datetime]) -> None:
        self.name = name
        self.places = AppFolders.under(folder / name)
        self.store = KeyStore(self.places.keys_folder, no_keyring, clock, COST)
        self.journal = Journal(self.places.journal_file, clock)
        self.flow = ApproverFlow(self.store, self.journal, clock)
        self._passphrase = secrets.token_urlsafe(24)
        self.key_info = self.store.create(name, self.passphrase(), Protection.PASSPHRASE_ONLY)

    def passphrase(self) -> Secret:
        return Secret(self._passphrase)


class PracticeSession:
    """A practice session without a cluster, which covers reviewing and confirming requests.

    Use it from only one thread at a time. ``translate`` renders a sample's reason in the
    user's language.
    """

    def __init__(
        self,
        folder: Path,
        clock: Callable[[], datetime],
        translate: Callable[[Sentence], str] = str,
        samples: Sequence[PracticeSample] = (),
    ) -> None:
        self.folder = folder
        self.clock = clock
        self.samples = samples or available_samples()
        self.exchange = folder / "exchange"
        self.drive = PracticeDrive(folder, translate(say("Practice drive")))
        self.index = 0
        self._attempt = self._last_entry = 0
        self._words: tuple[str, ...] = ()
        self._path: Path | None = None
        self._is_carrying = False
        self._translate = translate
        self._sheet: OperationRequest | None = None
        self._has_token = False
        self.colleagues: Sequence[PracticeApprover] = ()
        self._delivered: list[Path] = []
        self._own_digests: set[bytes] = set()

    def prepare(self) -> Iterator[Sentence]:
        """Create the keys and last month's sample approvals, yielding progress messages."""
        yield say("Creating practice keys...")
        self.user = PracticeApprover(USER, self.folder, self.clock)
        self.exchange.mkdir()
        self.drive.create()
        yield from self._prepare_coordinator()
        yield say("Preparing the sample operations...")
        self._record_history()

    def settings(self, display: Settings) -> Settings:
        """Return the approver's settings, with the user name filled in."""
        settings = display.changed(idle_lock_s=LONGEST_IDLE_LOCK_S)
        return settings.with_user(self.user.key_info.fingerprint.hex(), USER, CRYPTO_USER)

    def is_own(self, token: Token) -> bool:
        """Return whether this session sent the token or request. Any thread may call this."""
        return all(digest in self._own_digests for digest in digests(token))

    def allow(self, path: Path) -> None:
        """Allow the approver's window to open a token or request, and any copy of it."""
        self._own_digests.update(digests(parse(read_file(path, MAX_FILE_BYTES))))

    def _deliver(self, path: Path) -> None:
        self.allow(path)
        self._delivered.append(path)

    def _present(self, path: Path) -> None:
        """Deliver the current sample's request or token."""
        self._words = _comparison_words(path)
        self._path = path
        self._deliver(path)

    def _present_request(self, path: Path) -> None:
        """Deliver the current sample's request, unless it will be carried or replaced."""
        self._words = _comparison_words(path)
        self._request_path = path
        self.allow(path)
        if not (self.sample.is_carried or self.sample.substitute):
            self._path = path
            self._deliver(path)

    @property
    def sample(self) -> PracticeSample:
        return self.samples[self.index]

    def offer(self, index: int) -> None:
        """Start a sample. A sample that is offered again needs a new decision."""
        self._withdraw_acceptance()
        self.drive.carry_to_coordinator()
        decisions = self.user.journal.find(*_DECISIONS)
        self._last_entry = decisions[-1].position if decisions else 0
        sample = self.samples[index]
        today = self.clock().date()
        self.index = index
        self._has_token = False
        self._path = None
        self._attempt, self._is_carrying = self._attempt + 1, sample.is_carried
        self._sheet = sheet = self._send(sample.build(today), self._translate(sample.reason))
        if sample.substitute:
            file = sample.substitute(today)
            self._sheet = replace(sheet, payload=_payload_of(file))
            folder = self.folder_for(secrets.token_hex(16))
            self._path = _write_request(self._sheet, file, folder)
            self._deliver(self._path)

    def _withdraw_acceptance(self) -> None:
        """Withdraw the user's acceptance of a tampered sample, so that it can be repeated."""
        if self._sheet and self.sample.is_tampered:
            content = content_facts(self._sheet)["content"]
            for review in self.user.flow.awaiting_token():
                if review.content == content:
                    self.user.flow.withdraw(review)

    def copy_to_drive(self) -> None:
        """Write the current request to its operation's folder on the practice drive."""
        if self._sheet is None or self._sheet.payload is None:
            return
        request = self._request_path
        payload = self._sheet.payload.name
        name = folder_name(_SERVICE, Path(payload).stem, labelled_id(request))
        folder = self.drive.at_coordinator / name
        folder.mkdir(exist_ok=True)
        for path in (request.with_name(payload), request):
            write_file(folder / path.name, read_file(path, MAX_FILE_BYTES))

    def _request_on(self, drive: Path) -> Path | None:
        """Return the copy of the current request on the drive, or None if there is none."""
        return next(drive.glob(f"*/{self._request_path.name}"), None)

    def _carrying_stage(self, stage: PracticeStage) -> PracticeStage:
        """Return the step of the hand-over that is due, or ``stage`` if there is none."""
        if stage is PracticeStage.REVIEW:
            self._path = self._request_on(self.drive.at_approver)
            if self._path:
                return stage
            self.drive.carry_to_coordinator()
            is_copied = self._request_on(self.drive.at_coordinator)
            return PracticeStage.CARRY_REQUEST if is_copied else PracticeStage.COPY
        is_answered = stage in (PracticeStage.ACCEPTED, PracticeStage.REJECTED)
        if is_answered and self.drive.is_at_approver:
            return PracticeStage.CARRY_REPLY
        self._is_carrying = False
        return stage

    def issue_token(self) -> None:
        """Send a simulated token for the current sample. No cluster would accept it."""
        if self._sheet is None:
            return
        now = self.clock().replace(microsecond=0)
        handle = _WALLET_HANDLE if self._sheet.is_transaction else _KEY_HANDLE
        token_file = simulated_token(handle, now)
        (digest,) = digests(parse(token_file))
        sheet = replace(self._sheet, token=digest, made_at=now, valid_until=now + TOKEN_LIFE)
        path = self.folder_for(sheet.work) / token_name(labelled_id(self._request_path), 1)
        write_file(sheet_path_for(path), operation_file.dump(operation_file.new(sheet)))
        write_file(path, token_file)
        self._has_token = True
        self._present(path)

    def poll(self) -> PracticeProgress:
        """Return the current state, and the files that have been sent since the last call."""
        stage = self._stage()
        delivered = tuple(self._delivered)
        self._delivered.clear()
        if self._is_carrying:
            stage = self._carrying_stage(stage)
        return PracticeProgress(
            self.index, stage, delivered, self._words, self._path, self._attempt
        )

    def close(self) -> None:
        """End any processes that the session has started."""

    def _stage(self) -> PracticeStage:
        if self._sheet is None:
            return PracticeStage.REVIEW
        journal = self.user.journal
        entries = journal.find(*_DECISIONS, content=content_facts(self._sheet)["content"])
        decisions = [entry for entry in entries if entry.position > self._last_entry]
        if decisions and decisions[-1].event == JournalEvent.TOKEN_REJECTED:
            return PracticeStage.REJECTED
        saves = journal.find(JournalEvent.SIGNED_FILE_SAVED)
        saved = [
            entry.event for entry in decisions if saves and entry.position < saves[-1].position
        ]
        if JournalEvent.TOKEN_SIGNED in saved:
            return PracticeStage.FINISHED
        if self._has_token:
            return PracticeStage.CONFIRM
        return PracticeStage.ACCEPTED if saved else PracticeStage.REVIEW

    def _prepare_coordinator(self) -> Iterator[Sentence]:
        yield from ()

    def _draft(self, file: SampleFile, reason: str, at: datetime) -> OperationRequest:
        at = at.replace(microsecond=0)
        arguments = {"mechanism": "rsa-pkcs", "hash": "sha256", "sent_as": AS_DATA}
        sheet = OperationRequest(
            work=secrets.token_hex(16),
            cluster=SheetCluster(CLUSTER_NAME),
            service=_SERVICE,
            operation="sign",
            arguments=(*arguments.items(), ("salt_bytes", "")),
            key=SheetKey(f"{_KEY_HANDLE:#x}", KEY_LABEL),
            payload=_payload_of(file),
            token=b"",
            requester=REQUESTER,
            requester_role=CRYPTO_USER,
            reason=reason,
            needed=2,
            made_at=at,
            valid_until=at + REVIEW_PERIOD,
        )
        return _for_transaction(sheet, file) if file.network else sheet

    def _send(self, file: SampleFile, reason: str) -> OperationRequest:
        sheet = self._draft(file, reason, self.clock())
        self._present_request(_write_request(sheet, file, self.folder_for(sheet.work)))
        return sheet

    def folder_for(self, work: str) -> Path:
        folder = self.exchange / work[:8]
        folder.mkdir(exist_ok=True)
        return folder

    def _record_history(self) -> None:
        at = self.clock() - MONTH
        archive = self.folder / "archive"
        archive.mkdir()
        reader = ApproverFlow(
            self.user.store, Journal(archive / "journal", self.clock), self.clock
        )
        for sample in self.samples:
            if sample.previous:
                file = sample.previous(at.date())
                path = _write_request(self._draft(file, "", at), file, archive)
                attached = reader.open(path).attached_sheet
                # A colleague would not approve a first certificate after only payments.
                is_draft = attached and attached.preview and attached.preview.draft
                for approver in (self.user, *(self.colleagues if is_draft else ())):
                    history = EarlierPayloads.beside(approver.journal.path)
                    history.remember(attached, approver.key_info.fingerprint, at)


def _for_transaction(sheet: OperationRequest, file: SampleFile) -> OperationRequest:
    from approver_gui.coins.transactions import read_transaction

    point = b"\x02" + _WALLET_KEY[-64:-32]  # compressed; y is even
    (digest,) = read_transaction(file.data, point, file.network).digests
    arguments = {"network": file.network, "public_key": point.hex(), "part": "1", "parts": "1"}
    return replace(
        sheet,
        operation=SIGN_TRANSACTION,
        arguments=(*arguments.items(), ("digest", digest.hex())),
        key=SheetKey(
            f"{_WALLET_HANDLE:#x}", WALLET_LABEL, hashlib.sha256(_WALLET_KEY).digest()
        ),
    )


def _payload_of(file: SampleFile) -> SheetPayload:
    return SheetPayload(file.name, len(file.data), hashlib.sha256(file.data).digest())


def _write_request(sheet: OperationRequest, file: SampleFile, folder: Path) -> Path:
    request = request_file.new(sheet)
    path = folder / request_name(operation_id(request.digest))
    write_file(folder / file.name, file.data)
    write_file(path, request_file.dump(request))
    return path


def _comparison_words(path: Path) -> tuple[str, ...]:
    search = find_related_files(path)
    try:
        while True:
            next(search)
    except StopIteration as end:
        return to_pgp_words(end.value.comparison_digest)[:SHOWN_WORDS]


def simulated_token(handle: int, issued_at: datetime) -> bytes:
    """Return a token file for one use of a key. No cluster would accept it."""
    code = next(code for code, name in SERVICE_CODES.items() if name == _SERVICE)
    nonce = secrets.token_bytes(16)
    issued_s = int(issued_at.timestamp())
    approval_data = _RECORD.pack(1, code, 1, handle, nonce, REQUESTER.encode(), issued_s, 0)
    digest = hashlib.sha256(approval_data).digest()
    token = {
        "version": "2.0",
        "service": _SERVICE,
        "key_reference": f"{handle:#018x}",
        "approval_data": base64.b64encode(approval_data).decode(),
        "token": base64.b64encode(digest).decode(),
        "signatures": [],
    }
    return json.dumps(token, indent=2).encode()
