# SPDX-License-Identifier: Apache-2.0
"""The executor's checks E2 to E6, and the only code in it that signs.

1. The operation is built from the approved sheet and from a payload with the sheet's hash. The
   coordinator cannot name a key, a mechanism or a digest.
2. A payload is parsed only after the quorum and the payload's hash have been verified.
3. Only approvals that were counted here are sent to the cluster, which verifies them again with
   the registered keys. A pinned roster with false keys therefore cannot sign.
4. The journal is written before the cluster is asked for a token or a signature, and the space
   for the receipt is reserved. A signature that still cannot be recorded carries a warning.
"""

import hashlib
import re
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from functools import lru_cache

from approver_gui.errors import (
    ApproverError,
    HsmOutcomeUnknownError,
    HsmRefusedError,
    JournalError,
    RefusedError,
    TokenFileError,
    UnexpectedAnswerError,
)
from approver_gui.features.executor import readiness
from approver_gui.features.executor.folder import (
    ExecutorFolder,
    ExecutorRefusalError,
    require_admin_quorum,
)
from approver_gui.features.executor.rejections import PinnedRejections, read_rejections
from approver_gui.features.executor.reservation import reserved
from approver_gui.flows.ceremony import collecting, sheets
from approver_gui.flows.ceremony.execution.outcomes import outcome
from approver_gui.flows.ceremony.execution.via_executor import (
    can_omit_payload,
    is_other_name,
    other_name_message,
)
from approver_gui.flows.ceremony.model import Executed, VoidReason
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.operations.payload import (
    MAX_CONTENT_BYTES,
    FileSource,
    of_bytes,
    payload_of,
)
from approver_gui.flows.ceremony.receipts import ENDING
from approver_gui.flows.ceremony.record import ID_DIGITS
from approver_gui.flows.ceremony.rejections.objections import answered_facts
from approver_gui.flows.ceremony.rejections.store import RejectionStore
from approver_gui.flows.ceremony.transactions import (
    padded_signature,
    scope_of,
    transaction_operations,
)
from approver_gui.flows.cluster.cluster_connection import ViaExecutor
from approver_gui.flows.cluster.cluster_identity import identity_of, unique_serials
from approver_gui.flows.cluster.cluster_state import (
    ClusterState,
    KeyName,
    SendRequest,
    refresh_for_key,
    roster_with_cluster,
)
from approver_gui.flows.cluster.roster_file import PolicyMemory
from approver_gui.flows.exchange.reply_checks import count_sheets
from approver_gui.flows.receipts import receipt_file
from approver_gui.hsm.answers import Key, Signature
from approver_gui.hsm.executor_protocol import ExecutorRequest, UnrecordedSignature
from approver_gui.hsm.requests import GenerateToken
from approver_gui.hsm.types import Hash, Mechanism, Service
from approver_gui.journal import Entry, Fact, JournalEvent, error_facts
from approver_gui.keys.pem import public_der
from approver_gui.keys.team.roster import Roster
from approver_gui.keys.team.signers import attributed_to_signer
from approver_gui.signing.checks import Verdict
from approver_gui.signing.token_file import ServiceToken
from approver_gui.text import joined, say
from approver_gui.tokens import approval_count, codec
from approver_gui.tokens.cluster_ids import real_id
from approver_gui.tokens.operation_file import dump as dump_sheet
from approver_gui.tokens.operation_file import parse_operation
from approver_gui.tokens.sheet import (
    AS_DIGEST,
    OperationRequest,
    SheetCluster,
    SheetFile,
    SheetKey,
    impossible_signing,
)

_USAGE = Service.KEY_USAGE
_CLUSTER_ID = re.compile("cluster-[a-z0-9-]+")
_transaction_parts = lru_cache(maxsize=1)(transaction_operations)  # Each part repeats the file.


@dataclass(frozen=True, slots=True)
class IssuedToken:
    """A token that this session requested and has not used."""

    ceremony: str  # its ID in the journal
    token: ServiceToken
    key: KeyName
    public_pem: bytes


class ExecutorSigner:
    """The tokens of one session. Methods raise ExecutorRefusalError if a check fails."""

    def __init__(
        self,
        folder: ExecutorFolder,
        ask: SendRequest,
        state: ClusterState,
        clock: Callable[[], datetime],
        *,
        username: str,
        coordinator: str,
        warn: Callable[[ApproverError], None],
        cluster_id: str = "",
    ) -> None:
        self.state = state
        self._cluster_id = cluster_id
        self.subject: dict[str, Fact] = {}  # identifies the current request's token, if known
        self._folder = folder
        self._ask = ask
        self._clock = clock
        self._warn = warn
        self._username = username
        self._coordinator = coordinator
        self._issued: dict[bytes, IssuedToken] = {}  # by token digest

    def issue(self, name: KeyName) -> bytes:
        """Request a token for a key, and return the token file."""
        key = self._protected_key(name)
        # Approvals for the token would be wasted if one of these checks fails.
        checked = self._folder, self._coordinator, self._pinned_roster(), self.state, key
        readiness.require_ready(*checked)
        readiness.require_quorum_possible(*checked)
        name = KeyName(key.reference, key.label)
        public_pem = collecting.export_public_key(self._ask, name, self.state)
        ceremony = self.record(JournalEvent.TOKEN_ASKED, **name.facts()).seal[:ID_DIGITS]
        self.subject = {"ceremony": ceremony, **name.facts()}
        original = self._ask(GenerateToken(_USAGE, name.filter()))
        token = codec.parse(original)
        if not isinstance(token, ServiceToken):
            raise ExecutorRefusalError("E3", say("The token is not for the requested service."))
        self.record(JournalEvent.TOKEN_ISSUED, token=token.digest.hex())
        self._issued[token.digest] = IssuedToken(ceremony, token, name, public_pem)
        return original

    def sign(self, request: ExecutorRequest) -> Signature:
        """Run all checks on a ``sign`` request, and then sign once."""
        issued, signed_token = self._own_token(request.token)
        self.subject = {"ceremony": issued.ceremony, "token": issued.token.digest.hex()}
        self.subject |= issued.key.facts()
        key = self._protected_key(issued.key)
        roster = self._pinned_roster()
        rejections = PinnedRejections(self._folder.journal, roster)
        self._refuse_rejections(issued, request, rejections)
        readiness.require_ready(self._folder, self._coordinator, roster, self.state, key)
        file, tally = self._require_quorum(issued, signed_token, request.sheet, key, roster)
        self._require_matching_sheet(issued, file.sheet, key)
        self._require_matching_cluster(file.sheet.cluster, roster)
        operation = _approved_operation(issued, file, request.payload)
        approval = approval_count.merged(tally, at_most_needed=False)
        self._refuse_earlier_rejections(issued, file, approval, operation, rejections)
        name = f"{issued.token.digest.hex()[:16]}{ENDING}"
        size = 2 * (len(dump_sheet(file)) + len(codec.dump(approval)))
        with reserved(self._folder, name, size) as write_receipt:
            return self._sign_once(issued, file, approval, operation, write_receipt)

    def rejections(self) -> PinnedRejections:
        return PinnedRejections(self._folder.journal, self._pinned_roster())

    def cluster_name(self) -> str:
        """Return the cluster's name in the pinned roster, or "" if it has none."""
        with suppress(ApproverError):  # It is reported when a token is requested.
            return _pinned_cluster(self._folder.roster_file.load()).name
        return ""

    # --- Checks ---

    def _protected_key(self, name: KeyName) -> Key:
        """Return a key as the cluster lists it now, if the executor has access to it (E2)."""
        self.state = refresh_for_key(self.state, self._ask, name)
        require_admin_quorum(self.state)
        key = self.state.key(name)
        if key is None:
            why = say("The executor's user has no access to {key}.").format(
                key=name.display_name()
            )
            raise ExecutorRefusalError("E2", why)
        return key

    def _pinned_roster(self) -> Roster:
        """Load the pinned roster, unless it is missing or an older copy replaced it (E2)."""
        try:
            roster = self._folder.roster_file.load()
            if not roster.steps:  # Only a numbered policy names its cluster.
                cluster = SheetCluster("", hsms=tuple(unique_serials(self.state.hsms)))
                PolicyMemory(self._folder.journal).check(roster, cluster)
        except RefusedError as error:
            raise ExecutorRefusalError("E2", error.detail) from error
        if not roster.members:
            raise ExecutorRefusalError("E2", say("The executor's roster is missing."))
        return roster

    def _own_token(self, untrusted: bytes | None) -> tuple[IssuedToken, ServiceToken]:
        with suppress(TokenFileError):
            token = codec.parse(untrusted or b"")
            if isinstance(token, ServiceToken) and token.digest in self._issued:
                return self._issued[token.digest], token
        why = say("The token is used, or was not issued in this session.")
        raise ExecutorRefusalError("E3", why)

    def _refuse_rejections(
        self, issued: IssuedToken, request: ExecutorRequest, rejections: PinnedRejections
    ) -> None:
        """Record the request's verified rejections, and refuse unless all have ended (E4)."""
        verified = (
            attributed_to_signer(file, rejections.users) for file in read_rejections(request)
        )
        files = [*filter(None, verified)]
        misfiled = []
        if files:
            with suppress(TokenFileError):  # Without a sheet, the operation is unknown.
                sheet = parse_operation(request.sheet or b"")
                if sheet.sheet.token == issued.token.digest:
                    rejected = receipt_file.RejectedFile(sheet, issued.token)
                    misfiled = [it for it in files if rejections.is_misfiled(it, rejected)]
                    files = [it for it in files if it not in misfiled]
                    files = [file for file in files if rejections.add(file, rejected)]
        if files:
            raise self._rejected(issued, [file.rejection.username for file in files])
        if misfiled:
            why = say("The rejection is for another request or token.")
            raise ExecutorRefusalError("E6", why)

    def _require_quorum(
        self,
        issued: IssuedToken,
        signed_token: ServiceToken,
        untrusted: bytes | None,
        key: Key,
        pinned: Roster,
    ) -> tuple[SheetFile, approval_count.ApprovalCount]:
        """Return the sheet and the count, if enough approvals cover it and the token (E5)."""
        try:
            file = parse_operation(untrusted or b"")
        except TokenFileError as error:
            raise ExecutorRefusalError("E5", say("There is no readable sheet.")) from error
        roster = roster_with_cluster(pinned, self.state)
        policy = collecting.effective_policy(
            max(key.use_quorum, file.sheet.needed), replace(roster.policy, requires_sheet=True)
        )
        excluded = readiness.excluded_users(self._coordinator, self._folder.config(), pinned)
        voters = [v for v in roster.voters(_USAGE, key.reference) if v.name not in excluded]
        file, sheet_count = count_sheets(file, [("sheet", file)], roster.signers(_USAGE))
        files = [("token", signed_token)]
        tally = approval_count.count(
            issued.token, files, voters, policy, roster.diagnose, sheet=sheet_count
        )
        if tally.is_complete:
            return file, tally
        why = say(
            "Approvals that cover both the token and the sheet: {counted}. Needed: {needed}."
        )
        why = why.format(counted=len(tally.votes), needed=tally.needed)
        cause = next((f.words for f in tally.findings if f.verdict is not Verdict.GOOD), None)
        if any(entry.username.lower() in excluded for entry in signed_token.approvals):
            cause = say("The policy does not allow the coordinator {name} to approve.")
            cause = cause.format(name=self._coordinator)
        raise ExecutorRefusalError("E5", joined(why, cause))

    def _require_matching_sheet(
        self, issued: IssuedToken, sheet: OperationRequest, key: Key
    ) -> None:
        """Refuse a sheet for another token or key (E6)."""
        fingerprint = hashlib.sha256(public_der(issued.public_pem)).digest()
        if sheet.token != issued.token.digest or sheet.requester.lower() != self._username:
            raise ExecutorRefusalError("E6", say("The sheet is for another token."))
        if sheet.key != SheetKey(issued.key.short, key.label, fingerprint):
            raise ExecutorRefusalError("E6", say("The sheet names another key."))

    def _require_matching_cluster(self, named: SheetCluster, roster: Roster) -> None:
        """Refuse a sheet with another cluster's HSMs, ID or name, if they are known (E6)."""
        own = identity_of(ViaExecutor(), self.state.hsms)
        pinned = _pinned_cluster(roster)
        known = {real_id(it) for it in (own.cluster_id, self._cluster_id or pinned.ident)}
        has_other_id = any(known) and real_id(named.ident) not in {"", *known}
        if has_other_id or ((own.hsms or named.hsms) and own.hsms.isdisjoint(named.hsms)):
            raise ExecutorRefusalError("E6", say("The sheet names another cluster."))
        # An unnamed cluster goes by its ID or an HSM, but the sheet can make those up too.
        hsms = tuple({*own.hsms, *pinned.hsms})
        cluster_id = named.ident if _CLUSTER_ID.fullmatch(named.ident) else ""
        if is_other_name(SheetCluster(named.name, cluster_id, hsms), pinned.name):
            raise ExecutorRefusalError("E6", other_name_message(named, pinned.name))

    def _refuse_earlier_rejections(
        self,
        issued: IssuedToken,
        file: SheetFile,
        approval: ServiceToken,
        operation: SignPayload,
        rejections: PinnedRejections,
    ) -> None:
        """Record the approvals, and refuse if a rejection still applies after them (E4)."""
        scope = scope_of(operation, _without_local_names(file).sheet)
        _, signed = count_sheets(file, [("sheet", file)], rejections.users)
        store = RejectionStore(self._folder.journal)
        signers = [user for user in rejections.users if user.username in signed.names]
        self.record(
            JournalEvent.FILES_ADDED,
            content=scope.content,
            approvers=tuple(entry.username for entry in approval.approvals),
            sheet_signers=tuple(sorted(signed.names)),
            **answered_facts(store, store.index.record_for(scope).rejections, signers),
            **store.index.new_scope_facts(scope),
        )
        if names := [entry.username for entry in rejections.active_rejections(scope)]:
            raise self._rejected(issued, names)

    def _rejected(self, issued: IssuedToken, names: Sequence[str]) -> ExecutorRefusalError:
        """Discard a rejected token, and return the error to raise."""
        del self._issued[issued.token.digest]
        self.record(JournalEvent.TOKEN_VOID, reason=VoidReason.REJECTED.value)
        why = say("The operation was rejected by {names}.")
        return ExecutorRefusalError("E4", why.format(names=tuple(dict.fromkeys(names))))

    # --- Signing ---

    def _sign_once(
        self,
        issued: IssuedToken,
        file: SheetFile,
        approval: ServiceToken,
        operation: SignPayload,
        write_receipt: Callable[[bytes], None],
    ) -> Signature:
        digest = issued.token.digest
        payload = operation.payload
        facts: dict[str, Fact] = {"file": payload.name, "sha256": payload.sha256.hex()}
        approvers = tuple(entry.username for entry in approval.approvals)
        self.record(JournalEvent.EXECUTION_BEGUN, approvers=approvers, **facts)
        del self._issued[digest]
        try:
            answer = self._ask(operation.request(codec.dump(approval)))
        except HsmRefusedError:
            self._issued[digest] = issued  # Nothing was signed.
            raise
        except (HsmOutcomeUnknownError, UnexpectedAnswerError) as error:
            with suppress(JournalError):  # It would be reported as "nothing was signed".
                self.record(JournalEvent.EXECUTION_UNKNOWN, **facts, **error_facts(error))
            raise
        if not isinstance(answer, Signature):
            raise TypeError("a sign request returns a signature")
        # The signature exists now, so it is returned even if it cannot be recorded.
        signature = padded_signature(operation, answer.signature)
        now = self._clock().replace(microsecond=0)
        stage = outcome(operation, issued.public_pem, replace(answer, signature=signature), now)
        result = str(stage.receipt.message if isinstance(stage, Executed) else stage.message)
        proof = (signature, issued.public_pem, payload.digest)
        errors: list[ApproverError] = []
        try:
            stored_receipt = receipt_file.ReceiptFile(file, approval, now, result, *proof)
            write_receipt(receipt_file.dump(stored_receipt))
            facts["receipt"] = f"{digest.hex()[:16]}{ENDING}"
        except ApproverError as error:
            errors.append(error)
        try:
            event = (
                JournalEvent.EXECUTION_DONE
                if isinstance(stage, Executed)
                else JournalEvent.EXECUTION_UNPROVEN
            )
            self.record(event, made_sha256=hashlib.sha256(signature).hexdigest(), **facts)
        except JournalError as error:
            errors.append(error)
        for failure in errors:
            self._warn(failure)
        if not errors:
            return answer
        warning = say(
            "The executor signed with token {token}, but could not record the signature"
            " completely. {why} Tell the executor's administrator."
        ).format(token=digest.hex()[:16], why=errors[0].detail)
        return UnrecordedSignature(answer.key_reference, answer.signature, warning)

    def record(self, event: JournalEvent, **facts: Fact) -> Entry:
        """Add a journal entry about the current request."""
        facts |= self.subject
        return self._folder.journal.record(event, coordinator=self._coordinator, **facts)


def _pinned_cluster(roster: Roster) -> SheetCluster:
    """Return the cluster that a roster's policy names. Only a numbered policy names one."""
    cluster = roster.steps[-1].change.cluster if roster.steps else SheetCluster("")
    is_named = is_other_name(cluster, "?")  # and not just called by its ID or an HSM
    return cluster if is_named else replace(cluster, name="")


def _without_local_names(file: SheetFile) -> SheetFile:
    """Return a sheet whose content digest is the same for every coordinator.

    Each coordinator has their own name and ID for the cluster, and a key can be renamed.
    """
    key = file.sheet.key and replace(file.sheet.key, label="")
    sheet = replace(file.sheet, cluster=SheetCluster(""), key=key)
    return replace(file, sheet=replace(sheet, requester="", requester_role=""))


def _approved_operation(
    issued: IssuedToken, file: SheetFile, untrusted: bytes | None
) -> SignPayload:
    """Build the operation from an approved sheet and its payload, and from nothing else."""
    sheet = file.sheet
    approved = sheet.payload
    if approved is None:
        raise ExecutorRefusalError("E6", say("The sheet does not describe a signature."))
    if problem := impossible_signing(sheet):
        raise ExecutorRefusalError("E6", problem)
    source = FileSource(approved.name, approved.size, approved.sha256)
    if untrusted is not None:
        source = of_bytes(approved.name, untrusted)
    elif approved.size <= MAX_CONTENT_BYTES or not can_omit_payload(sheet.arguments):
        raise ExecutorRefusalError("E6", say("The payload is missing."))
    if source.sha256 != approved.sha256:
        raise ExecutorRefusalError("E6", say("The payload is not the approved one."))
    try:
        operation = _operation(issued, sheet, source)
        sheets.require_as_approved(operation, file)
    except (ApproverError, ValueError, IndexError) as error:
        why = say("The operation in the sheet is not possible with this payload and key.")
        if isinstance(error, ApproverError):
            why = joined(why, error.detail)
        raise ExecutorRefusalError("E6", why) from error
    return operation


def _operation(issued: IssuedToken, sheet: OperationRequest, source: FileSource) -> SignPayload:
    key = issued.key
    pem = issued.public_pem
    if sheet.is_transaction:
        return _transaction_parts(key, source, sheet.argument("network"), pem)[sheet.part - 1]
    salt = sheet.argument("salt_bytes")
    payload = payload_of(
        source,
        Mechanism(sheet.argument("mechanism")),
        Hash(sheet.argument("hash")),
        salt_bytes=int(salt) if salt else None,
        is_digest=sheet.argument("sent_as") == AS_DIGEST,
    )
    return SignPayload(key, payload.bound_to(pem))
