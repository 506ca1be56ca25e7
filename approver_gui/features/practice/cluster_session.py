# SPDX-License-Identifier: Apache-2.0
"""A practice session with both roles, on a temporary embedded cluster."""

import secrets
from collections.abc import Iterator
from contextlib import closing, suppress
from dataclasses import replace
from datetime import datetime
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, cast

from approver_gui.errors import RefusedError
from approver_gui.features.practice.samples import SampleFile
from approver_gui.features.practice.session import (
    COLLEAGUE,
    COST,
    REQUESTER,
    REVIEW_PERIOD,
    USER,
    WALLET_LABEL,
    PracticeApprover,
    PracticeSession,
    PracticeStage,
)
from approver_gui.features.setup.login import Login
from approver_gui.flows.ceremony import receipts, sheets
from approver_gui.flows.ceremony.batch import Batch, request_next_token
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.model import (
    Ceremony,
    Executed,
    LoggedIn,
    ReadyToExecute,
    SignedOut,
)
from approver_gui.flows.ceremony.operation_folders import send_requests
from approver_gui.flows.ceremony.operations.kinds import NewKeyConfig, SignPayload
from approver_gui.flows.ceremony.operations.payload import of_bytes, of_data
from approver_gui.flows.ceremony.reviews.requests import (
    RequestStore,
    ReviewRequests,
    StoredRequest,
)
from approver_gui.flows.ceremony.transactions import transaction_operations
from approver_gui.flows.cluster.cluster_connection import Connection, Embedded
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.flows.cluster.cluster_state import KeyName
from approver_gui.flows.exchange.operation_names import receipt_name, token_name
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.flows.gate.objections import decide
from approver_gui.flows.people.policy import has_rules
from approver_gui.flows.rehearsal.rehearsal_cluster import (
    FILE,
    NEEDED,
    RehearsalCluster,
    signed_by,
)
from approver_gui.flows.user_files import read_file
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.state import RefusedAnswer, Session
from approver_gui.hsm.port import HsmSession, Request
from approver_gui.hsm.refusals import refusal
from approver_gui.hsm.types import KeyClass, Role
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.algorithms import Hash, KeyKind, Mechanism
from approver_gui.keys.simulated_keys import ClusterKeys
from approver_gui.settings import AppFolders
from approver_gui.signing.approval import Decision
from approver_gui.signing.checks import Verdict
from approver_gui.signing.messages import Secret
from approver_gui.signing.token_file import RegistrationToken
from approver_gui.text import Sentence, say
from approver_gui.tokens.codec import Token, digests
from approver_gui.tokens.policy import change_of, is_same_cluster
from approver_gui.tokens.policy_token import PolicyToken
from approver_gui.tokens.sheet import OperationRequest
from approver_gui.tokens.voters import CRYPTO_USER

if TYPE_CHECKING:
    from approver_gui.hsm.requests import AnyRequest

_MAX_REPLY_BYTES = 1024 * 1024
_NEW_ADDRESS = "X13", Verdict.DOUBT


class _InProcessSession:
    """A session that calls the embedded cluster directly. Use it from only one thread."""

    def __init__(self, state_file: Path) -> None:
        self._cluster = Cluster.open(state_file, safe=ClusterKeys(COST))
        self._session = Session()
        self._is_open = True

    def ask[A](self, request: Request[A]) -> A:
        self._session, answer = self._cluster.ask(self._session, cast("AnyRequest", request))
        if isinstance(answer, RefusedAnswer):
            raise refusal(answer.sentence)
        return cast("A", answer)

    def close(self) -> None:
        if self._is_open:
            self._is_open = False
            self._cluster.end(self._session)
            self._cluster.close()

    abort = close


class ClusterPracticeSession(PracticeSession):
    """Practice of the whole cycle, from the request to the receipt.

    After :meth:`prepare`, pass the coordinator's flow to :meth:`attach`, and call the other
    methods only from that flow's thread. Two of three approvals are needed. One colleague
    accepts each request and confirms each token,
    so the user's approval completes the quorum.
    """

    request: StoredRequest | None = None
    """The coordinator's record of the current sample."""
    batch: Batch | None = None
    """The latest transaction for which :meth:`issue_token` has requested a token."""

    @property
    def connection(self) -> Embedded:
        return Embedded(self.folder / FILE)

    @property
    def coordinator_places(self) -> AppFolders:
        return AppFolders.under(self.folder / "coordinator")

    def open_hsm(self, connection: Connection) -> HsmSession:
        """Create a session with the practice cluster. Raises RefusedError for any other."""
        if connection != self.connection:
            raise RefusedError(
                say("Practice mode uses only its own cluster"),
                say("A practice window cannot connect to any other cluster."),
                say("Open the coordinator's window outside practice mode."),
            )
        return self._cluster.connect()

    def attach(self, flow: CoordinatorFlow) -> None:
        self.flow = flow

    def is_own(self, token: Token) -> bool:
        """Also accept the registrations and policy changes of the coordinator's window."""
        if isinstance(token, RegistrationToken):
            journal = Journal(self._journal.path, self.clock)  # for the calling thread
            return bool(
                journal.find(JournalEvent.REGISTRATION_ASKED, token=digests(token)[0].hex())
            )
        if isinstance(token, PolicyToken) and self._sheet:
            return is_same_cluster(change_of(token).cluster, self._sheet.cluster)
        return super().is_own(token)

    def close(self) -> None:
        if "_cluster" in vars(self):
            self._cluster.close()

    # --- Preparation ---

    def _prepare_coordinator(self) -> Iterator[Sentence]:
        self.colleagues = [
            PracticeApprover(name, self.folder, self.clock) for name in (COLLEAGUE, REQUESTER)
        ]
        self._sent: dict[str, Path] = {}  # exchange folders by request or ceremony ID
        self._seen: set[Path] = set()
        self._receipts: set[str] = set()
        yield say("Initialising the embedded cluster...")
        self._cluster = cluster = RehearsalCluster(
            self.folder,
            self.folder / "coordinator",
            users=(REQUESTER, USER, COLLEAGUE),
            cost=COST,
            clock=self.clock,
            # The set-up opens many sessions, and a process for each would take too long.
            setup_session=lambda: _InProcessSession(self.connection.state_file),
        )
        self._password = cluster.passwords[REQUESTER].reveal().decode()
        cluster.own()
        yield say("Creating the users...")
        cluster.activate()
        cluster.create_users()
        for approver in (self.user, *self.colleagues):
            yield say("Registering the key of {user}...").format(user=approver.name)
            self._register(approver)
        yield say("Generating the HSM key...")
        wallet = NewKeyConfig(REQUESTER, WALLET_LABEL, KeyKind.K256, (USER, COLLEAGUE))
        owner = Login(REQUESTER, Role.CRYPTO_USER, cluster.passwords[REQUESTER])
        cluster.setup.make_key(owner)
        cluster.setup.commands.make_key(owner, wallet)

    def _register(self, approver: PracticeApprover) -> None:
        with closing(approver.store.unlock(approver.name, approver.passphrase())) as key:
            pem = key.public.pem()
            self._cluster.register(approver.name, lambda file: (pem, signed_by(key.sign, file)))

    def _record_history(self) -> None:
        """Do nothing, because :meth:`offer` records the sample history later.

        The history names the cluster's key, which is known only after a login.
        """

    def logged_in(self) -> LoggedIn:
        """Return the coordinator's state, logging in first if necessary."""
        flow = self.flow
        if isinstance(flow.session.state, LoggedIn):
            return flow.session.state
        if isinstance(flow.session.state, SignedOut):
            flow.session.open_session()
        return flow.session.log_in(REQUESTER, Role.CRYPTO_USER, Secret(self._password))

    def operation_for(self, file: SampleFile) -> SignPayload:
        key = next(
            KeyName(key.reference, key.label)
            for key in self.logged_in().cluster_state.keys
            if key.key_class == KeyClass.PRIVATE
            and (key.label == WALLET_LABEL) == bool(file.network)
        )
        if file.network:
            source = of_bytes(file.name, file.data)
            pem = self.flow.export_public_key(key)
            return transaction_operations(key, source, file.network, pem)[0]
        return SignPayload(key, of_data(file.name, file.data, Mechanism.RSA_PKCS, Hash.SHA256))

    def _draft(self, file: SampleFile, reason: str, at: datetime) -> OperationRequest:
        state = self.logged_in()
        operation, public_pem = self.flow.bind_to_key(self.operation_for(file), state)
        purpose = sheets.SheetPurpose(reason, NEEDED)
        draft = sheets.draft_sheet(
            operation,
            known_cluster=state.known_cluster,
            who=state.user,
            purpose=purpose,
            public_pem=public_pem,
            at=at,
        )
        until = draft.made_at + REVIEW_PERIOD
        return replace(draft, work=secrets.token_hex(16), token=b"", valid_until=until)

    # --- The cycle ---

    def offer(self, index: int) -> None:
        if self._sheet is None:
            # Until now there was no policy, so that the first lesson's bare approvals count.
            if not has_rules(self.logged_in().roster):  # The user may have created one.
                self._cluster.setup.require_sheets()
                self.flow.reload_roster()
            super()._record_history()
        if (ceremony := self.ceremony) and ceremony.is_live:
            self.flow.forget(ceremony.id)
        if self.request:
            with suppress(RefusedError):  # The user has already had it signed.
                self._reviews.withdraw([self.request])
        super().offer(index)

    def _send(self, file: SampleFile, reason: str) -> OperationRequest:
        operation = self.operation_for(file)
        (self.request,) = self._reviews.create(self.flow, [operation], reason, REVIEW_PERIOD)
        self._present_request(self._send_request(self.request))
        return self.request.sheet

    def copy_to_drive(self) -> None:
        if self.request:
            send_requests(
                self._reviews, [self.request], self.drive.at_coordinator, self._journal
            )

    def issue_token(self) -> None:
        if self.request is None:
            return
        self._exchange_files()
        if not self.request.sheet.is_transaction:
            self._reviews.issue(self.flow, self.request)
            return
        batch = self._reviews.batch([self.request], self.logged_in())
        step = request_next_token(self.flow, batch)
        if step.halt:
            raise step.halt
        self.batch = batch.after(step)

    def execute(self) -> None:
        if ceremony := self.ceremony:
            self.flow.execute(ceremony.id, decide((), "", None), ReplyCollector())

    @property
    def ceremony(self) -> Ceremony | None:
        """The latest ceremony for the current sample, or None if it has no token yet."""
        payload = self._sheet and self._sheet.payload
        matches = (
            ceremony
            for ceremony in reversed(self.flow.session.state.ceremonies)
            if ceremony.sheet.sheet.payload == payload
        )
        return next(matches, None)

    def _stage(self) -> PracticeStage:
        self._exchange_files()
        ceremony = self.ceremony
        if ceremony and isinstance(ceremony.stage, Executed):
            return PracticeStage.FINISHED
        if ceremony and isinstance(ceremony.stage, ReadyToExecute):
            return PracticeStage.APPROVED
        stage = super()._stage()
        if stage is PracticeStage.REJECTED:
            return stage
        if ceremony and ceremony.is_live:
            return PracticeStage.CONFIRM
        # After a token has expired, the accepted request needs a new one.
        return stage if stage is PracticeStage.REVIEW else PracticeStage.ACCEPTED

    def _exchange_files(self) -> None:
        """Deliver new requests, tokens and receipts, and collect the replies.

        This includes operations that the user has prepared in the coordinator's window.
        """
        state = self.logged_in()
        for stored in self._reviews.open_requests(state.known_cluster).requests:
            if stored.id not in self._sent:
                self._deliver(self._send_request(stored))
            carried = self.drive.at_coordinator.glob(f"*-{stored.operation_id}")
            if replies := self.replies_in(self._sent[stored.id], *carried):
                (updated,) = self._reviews.add_replies([stored], replies, state.roster).requests
                if self.request and self.request.id == updated.id:
                    self.request = updated
        for ceremony in state.ceremonies:
            if ceremony.is_live:
                if ceremony.id not in self._sent:
                    self._send_token(ceremony)
                if replies := self.replies_in(self._sent[ceremony.id]):
                    self.flow.add(ceremony.id, replies)
            elif ceremony.id not in self._receipts and receipts.receipt_of(ceremony):
                self._receipts.add(ceremony.id)
                path = self.folder_for(ceremony.id) / receipt_name(ceremony.operation_id)
                receipts.save(ceremony, path, self._journal)
                self._delivered.append(path)

    @cached_property
    def _journal(self) -> Journal:
        return self.recognition.journal

    @cached_property
    def recognition(self) -> ClusterRecognition:
        """The coordinator's records of the practice cluster."""
        return ClusterRecognition(self.coordinator_places, self.clock)

    @cached_property
    def _reviews(self) -> ReviewRequests:
        return ReviewRequests(
            RequestStore.of(self.coordinator_places), self._journal, self.clock
        )

    def _send_request(self, stored: StoredRequest) -> Path:
        """Write a request, have a colleague answer it, and return its path."""
        folder = self._sent[stored.id] = self.folder_for(stored.sheet.work)
        (path,) = self._reviews.write([stored], folder, by_id=True)
        self._reply(self.colleagues[0], path)
        return path

    def _send_token(self, ceremony: Ceremony) -> None:
        folder = self._sent[ceremony.id] = self.folder_for(ceremony.id)
        name = token_name(ceremony.operation_id, ceremony.token_number)
        attached = sheets.attached_files(ceremony)
        token = sheets.write_token_files(
            ceremony.original,
            folder,
            self._journal,
            ceremony.id,
            together=attached,
            proposed=name,
        )
        self._reply(self.colleagues[0], token.path)
        is_current = (current := self.ceremony) and current.id == ceremony.id
        (self._present if is_current else self._deliver)(token.path)

    def _reply(self, colleague: PracticeApprover, path: Path) -> None:
        """Sign a file as a simulated colleague, unless a check finds a problem.

        The only finding that the colleague tolerates is the warning about a new payee address.
        """
        flow = colleague.flow
        opened = flow.open(path)
        concerns = {(f.check_id, f.verdict) for f in opened.findings}
        if all(v is Verdict.GOOD or (check, v) == _NEW_ADDRESS for check, v in concerns):
            reason = "" if opened.verdict is Verdict.GOOD else "Confirmed the address by phone"
            decision = Decision(colleague.name, colleague.name, CRYPTO_USER, reason)
            signed = flow.approve(opened, decision, colleague.passphrase(), keep_unlocked=False)
            flow.save(signed, flow.propose_path(opened, colleague.name))

    def replies_in(self, *folders: Path) -> list[tuple[str, bytes]]:
        """Return the name and content of each reply that no earlier call has returned."""
        paths = sorted(
            path
            for folder in folders
            for pattern in ("*.signed*.json", "*.rejected*.json")
            for path in folder.glob(pattern)
            if path not in self._seen and not path.name.startswith(".")
        )
        self._seen.update(paths)
        return [(path.name, read_file(path, _MAX_REPLY_BYTES)) for path in paths]
