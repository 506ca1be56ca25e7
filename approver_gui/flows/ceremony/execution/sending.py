# SPDX-License-Identifier: Apache-2.0
"""Send an operation to the cluster once, and record its outcome.

The operation is marked "outcome unknown" before it is sent, and is never sent again
automatically. There are three outcomes:

1. The cluster executed it. A signature is stored first, so that no later error can lose it.
2. The cluster refused it or never received it. The mark is removed, and the coordinator can try
   again if the token is still valid.
3. The response was lost or not understood. The mark stays.
"""

from dataclasses import replace

from approver_gui.errors import (
    ApproverError,
    FileAccessError,
    HsmOutcomeUnknownError,
    HsmRefusedError,
    HsmSessionLostError,
    HsmUnreachableError,
    RefusedError,
    UnexpectedAnswerError,
)
from approver_gui.flows.ceremony.collecting import (
    is_dead,
    refused_error,
)
from approver_gui.flows.ceremony.execution.outcomes import (
    in_doubt,
    outcome,
    outcome_facts,
    sent_change,
    signature_to_keep,
    unknown,
    with_lost_key,
)
from approver_gui.flows.ceremony.execution.via_executor import (
    ENDS_TOKEN,
    request_for,
    token_end,
)
from approver_gui.flows.ceremony.model import (
    Ceremony,
    CoordinatorState,
    DirectOperation,
    Executed,
    LoggedIn,
    OutcomeUnknown,
    SignatureUnverified,
    VoidReason,
)
from approver_gui.flows.ceremony.operations.kinds import (
    Operation,
    SignPayload,
    UnshareKeyFrom,
    role_of,
    wipe,
)
from approver_gui.flows.ceremony.operations.signatures import not_stored_error
from approver_gui.flows.ceremony.receipts import receipt_of
from approver_gui.flows.ceremony.session import ENDED, CeremonySession, voided
from approver_gui.flows.ceremony.transactions import (
    padded_signature,
)
from approver_gui.flows.cluster.cluster_state import (
    ClusterState,
    roster_with_cluster,
)
from approver_gui.flows.cluster.missed_hsms import SentUserChange
from approver_gui.flows.receipts.receipt_file import dump as dump_receipt
from approver_gui.hsm.answers import INCONSISTENT, KeyPair, Signature
from approver_gui.hsm.executor_protocol import UnrecordedSignature
from approver_gui.hsm.refusals import Refusal
from approver_gui.hsm.requests import ListUsers
from approver_gui.journal import JournalEvent, error_facts
from approver_gui.signing.token_file import ServiceToken
from approver_gui.text import Sentence, joined, say
from approver_gui.tokens.codec import parse

type _Execution = Ceremony | DirectOperation
type _Outcome = Executed | SignatureUnverified
# AWS does not publish the message for an approval from a deleted user.
_APPROVAL_REFUSALS = (
    *(Refusal.QUORUM_NEEDED, Refusal.QUORUM_FAILED, Refusal.TOO_FEW),
    *(Refusal.TOKEN_USED_OR_FOREIGN, Refusal.NO_USER, Refusal.UNKNOWN),
    "E5",  # An executor refuses before the cluster can.
)


class OperationSender:
    """Sends an operation through a session, after ``CoordinatorFlow`` has checked it."""

    def __init__(self, session: CeremonySession) -> None:
        self._session = session

    def send_once(
        self, execution: _Execution, operation: Operation, approval: bytes | None
    ) -> CoordinatorState:
        """Send the operation to the cluster once and record the outcome."""
        change = self._user_change(operation, execution.id)
        self._session.missed_hsms.record_shortfall(
            change
        )  # first, in case the process is killed
        self._session.update_ceremony(replace(execution, stage=awaiting_response(operation)))
        try:
            answer = self._session.ask(request_for(execution, operation, approval))
        except (HsmOutcomeUnknownError, UnexpectedAnswerError) as error:
            self._record_unknown_outcome(execution, operation, error)
        except HsmRefusedError as error:
            self._roll_back(execution, error)
            if isinstance(execution, DirectOperation):
                raise
            is_used_up = self._is_used_up(execution, operation, error)
            deleted = self._deleted_approvers(operation, approval, error)
            if not is_used_up:
                _name_deleted(error, deleted)
                raise
            self._void_used_token(execution, error, deleted)
        except (HsmSessionLostError, HsmUnreachableError) as error:
            self._roll_back(execution, error)
            if isinstance(execution, Ceremony):
                self._session.record_void(execution, VoidReason.SESSION_LOST)
            raise
        except ValueError as error:
            refusal = _invalid_command_error(error)
            self._roll_back(execution, refusal)
            raise refusal from error
        else:
            stage = self._store_result(execution, operation, answer, change)
            self._check_effect(execution, operation, answer, change, stage)
        return self._session.state

    def _user_change(self, operation: Operation, ceremony_id: str) -> SentUserChange | None:
        """Describe a change of users, which must reach every HSM. Returns None for others."""
        change = sent_change(operation)
        if change is None:
            return None
        return replace(
            change,
            reached=len(self._session.responding),
            expected=self._session.hsm_watch.count
            or self._session.missed_hsms.expected(self._session.responding),
            ceremony=ceremony_id,
            responding=self._session.responding,
        )

    # --- The cluster executed the operation ---

    def _store_result(
        self,
        execution: _Execution,
        operation: Operation,
        answer: object,
        change: SentUserChange | None,
    ) -> _Outcome:
        """Verify the cluster's response, store any signature and receipt, and record it.

        Raises:
            FileAccessError: If a file could not be stored. The outcome is recorded first.
        """
        if isinstance(answer, Signature):
            answer = replace(answer, signature=padded_signature(operation, answer.signature))
        save_error = self._store_signature(execution, operation, answer)

        stage = self._verify_response(execution, operation, answer, change)
        finished = replace(execution, stage=stage)
        self._session.update_ceremony(finished)
        self._session.note_executed(operation, answer)

        if save_error is None:
            save_error = self._store_receipt(finished)
        wipe(operation)
        self._record_outcome(execution.id, stage, answer)
        if save_error is not None:
            raise save_error
        return stage

    def _verify_response(
        self,
        execution: _Execution,
        operation: Operation,
        answer: object,
        change: SentUserChange | None,
    ) -> _Outcome:
        """Return the outcome, which is in doubt if a change of users lacked an HSM."""
        if change and change.lacks_hsm:
            return in_doubt(change, self._session.clock())
        return outcome(operation, execution.public_pem, answer, self._session.clock())

    def _store_signature(
        self, execution: _Execution, operation: Operation, answer: object
    ) -> FileAccessError | None:
        """Store a signature as soon as it arrives. Return the error if that fails."""
        pem = execution.public_pem
        if (
            self._session.signature_store is None
            or pem is None
            or not isinstance(operation, SignPayload)
        ):
            return None
        signature = answer.signature if isinstance(answer, Signature) else b""
        cluster = str(execution.known_cluster.label()) if execution.known_cluster else ""
        stored = signature_to_keep(
            execution.id,
            cluster,
            operation,
            public_pem=pem,
            signature=signature,
            at=self._session.clock(),
        )
        try:
            self._session.signature_store.keep(stored)
        except FileAccessError as error:
            return not_stored_error(stored, error)
        return None

    def _store_receipt(self, finished: _Execution) -> FileAccessError | None:
        """Store the receipt that proves who approved. Return the error if that fails."""
        receipt = receipt_of(finished)
        if receipt and self._session.signature_store:
            try:
                self._session.signature_store.keep_receipt(finished.id, dump_receipt(receipt))
            except FileAccessError as error:
                return error
        return None

    def _record_outcome(self, ceremony_id: str, stage: _Outcome, answer: object) -> None:
        facts = outcome_facts(stage)
        if isinstance(answer, UnrecordedSignature):
            facts["warning"] = str(answer.warning)
            self._session.update_notices(answer.warning)
        event = (
            JournalEvent.EXECUTION_DONE
            if isinstance(stage, Executed)
            else JournalEvent.EXECUTION_UNPROVEN
        )
        self._session.journal.record(event, **self._session.id_facts(ceremony_id), **facts)

    def _check_effect(
        self,
        execution: _Execution,
        operation: Operation,
        answer: object,
        change: SentUserChange | None,
        stage: _Outcome,
    ) -> None:
        """Query the cluster again, to detect a lost approval key or an HSM that was missed."""
        before = (
            self._session.state.cluster_state
            if isinstance(self._session.state, LoggedIn)
            else None
        )
        after = self._refresh_after(operation, answer)
        stage = with_lost_key(stage, operation, before, after)
        self._session.update_ceremony(replace(execution, stage=stage))
        if change and not change.lacks_hsm:
            self._session.missed_hsms.record(change, after)

    def _refresh_after(self, operation: Operation, answer: object) -> ClusterState | None:
        """Refresh and return the cluster state that an operation changed, if possible."""
        state = self._session.state
        if isinstance(operation, SignPayload) or not isinstance(state, LoggedIn):
            return None
        if isinstance(answer, KeyPair):
            keys = (*state.cluster_state.keys, answer.public, answer.private)
            cluster_state = replace(state.cluster_state, keys=keys)
        else:
            try:
                cluster_state = self._session.query_for(state.cluster_state, operation)
            except ApproverError:
                return None
        roster = roster_with_cluster(state.roster, cluster_state)
        self._session.state = replace(
            self._session.require_login(), cluster_state=cluster_state, roster=roster
        )
        return cluster_state

    # --- The cluster refused the operation or did not respond ---

    def _record_unknown_outcome(
        self, execution: _Execution, operation: Operation, error: ApproverError
    ) -> None:
        self._session.update_ceremony(
            replace(execution, stage=unknown(operation, error.detail))
        )
        wipe(operation)
        if isinstance(operation, UnshareKeyFrom):  # Assume the worse outcome.
            self._session.note_executed(operation, None)
        facts = {**self._session.id_facts(execution.id), **error_facts(error)}
        self._session.journal.record(JournalEvent.EXECUTION_UNKNOWN, **facts)

    def _roll_back(self, execution: _Execution, error: ApproverError) -> None:
        """Restore the previous state after an attempt that executed nothing.

        If the session has ended, the ceremony's token is voided instead.
        """
        if isinstance(execution, Ceremony):
            execution = replace(execution, override_reason=None)
        if isinstance(execution, DirectOperation):
            runs = tuple(run for run in self._session.state.runs if run.id != execution.id)
            self._session.state = replace(self._session.state, runs=runs)
        elif isinstance(self._session.state, LoggedIn):
            self._session.update_ceremony(execution)
        else:
            reason = VoidReason.SESSION_LOST
            self._session.update_ceremony(voided(execution, reason, ENDED[reason]))
        facts = {**self._session.id_facts(execution.id), **error_facts(error)}
        self._session.journal.record(JournalEvent.EXECUTION_REFUSED, **facts)
        self._session.missed_hsms.withdraw(execution.id)

    def _void_used_token(
        self, ceremony: Ceremony, error: HsmRefusedError, deleted: Sentence | None
    ) -> None:
        reason, message = token_end(error)
        if deleted:
            message = joined(deleted, message)
        self._session.void(replace(ceremony, override_reason=None), reason, message)

    def _deleted_approvers(
        self, operation: Operation, approval: bytes | None, error: HsmRefusedError
    ) -> Sentence | None:
        """Name the approvers in a refused file whom the cluster no longer lists, if any."""
        token = parse(approval) if approval and error.code in _APPROVAL_REFUSALS else None
        if not isinstance(token, ServiceToken):
            return None
        try:  # ``ask`` would end the session on a failure, and so hide the refusal.
            users = self._session.ask_quietly(ListUsers())
        except ApproverError:
            return None
        roles = (role_of(operation.service), INCONSISTENT)
        listed = {user.username.lower() for user in users if user.role in roles}
        names = tuple(
            it.username for it in token.approvals if it.username.lower() not in listed
        )
        if not (names and listed):  # The list lacks even the requester.
            return None
        message = say("{count} approvers are no longer users on the cluster: {names}.")
        return message.format(count=len(names), names=names)

    def _is_used_up(
        self, ceremony: Ceremony, operation: Operation, error: HsmRefusedError
    ) -> bool:
        live_services = [
            live.operation.service for live in self._session.require_login().live()
        ]
        if error.code in ENDS_TOKEN:
            return True
        if error.code not in tuple(Refusal):
            return False
        # Any refusal by the cluster may use up the token, so its list of tokens decides.
        return is_dead(
            self._session.ask,
            operation,
            ceremony.requester,
            live_services.count(operation.service),
        )


def awaiting_response(operation: Operation) -> OutcomeUnknown:
    """Return the stage of an operation from the start of its execution until the response."""
    message = say("Execution has started, but the cluster has not responded yet.")
    return unknown(operation, message)


def _name_deleted(error: HsmRefusedError, deleted: Sentence | None) -> None:
    """Put the deleted approvers first in a refusal, and replace its advice."""
    if deleted:
        error.detail = joined(deleted, error.detail)
        error.hint = say(
            "Cancel this operation if it is still open. Then request a new token, and have the"
            " remaining approvers approve it."
        )


def _invalid_command_error(error: ValueError) -> RefusedError:
    return refused_error(
        say("The command cannot be passed to cloudhsm-cli: {problem}.").format(problem=error),
        say("Nothing was sent. Cancel this operation and choose different values."),
    )
