# SPDX-License-Identifier: Apache-2.0
"""The history of operations started by this and earlier runs of the program.

1. All details of this run's operations are available. For earlier runs, only the journal is
   available. Operations of earlier runs cannot be resumed, because sessions end with the
   program.

2. An execution with no result in the journal has an unknown outcome and is never treated as
   failed. The program may have been killed after the cluster executed it but before the result
   was recorded. The same applies to a ceremony with no recorded end: it may still be running,
   or the journal may be a restored copy. Only until its token expires is it listed as waiting.

3. A ceremony of this run that is missing from the state was closed, or its token was refused.
   One that is in the journal but not yet in the state is still starting and is not listed.
   The set-up and other windows write to the same journal; their ceremonies appear once they
   have ended.

4. A request is listed only if it was rejected or withdrawn. Any other request is still open,
   has expired, or is represented by its ceremony. A change of policy is listed once adopted.

5. :class:`CeremonyIndex` decides the rows of the Evidence list, of ``report`` and of an export.
   A row belongs to the period of its ``decided_at``.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import Enum
from pathlib import Path
from typing import assert_never

from approver_gui.errors import RefusedError
from approver_gui.features.evidence.rehearsals import Rehearsals
from approver_gui.features.evidence.rejections import (
    PastRejection,
    PastRequest,
    ceremony_rejections,
    past_requests,
)
from approver_gui.flows.ceremony.collecting import ID_DIGITS
from approver_gui.flows.ceremony.model import (
    DONE,
    UNKNOWN,
    UNPROVEN,
    VOID,
    Ceremony,
    CoordinatorState,
    DirectOperation,
    OutcomeUnknown,
    VoidReason,
    status_of,
)
from approver_gui.flows.ceremony.operations.kinds import checks_of
from approver_gui.flows.ceremony.record import CoordinatorIndex, CoordinatorRecord
from approver_gui.flows.ceremony.rejections.late_rejections import (
    LATE_STATUS,
    ExecutionEntries,
    late_in_record,
    late_status,
)
from approver_gui.flows.cluster.cluster_selection import CLUSTER
from approver_gui.flows.exchange.operation_names import operation_id
from approver_gui.journal import Entry, Journal, JournalEvent, archives_of, summarise
from approver_gui.parsing.text import moment
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say, utc
from approver_gui.tokens.operation_kinds import (
    WITH_PAYLOAD,
)

# --- Earlier runs, as recorded in the journal ---


class JournalledOutcome(Enum):
    """The status of an earlier ceremony, according to the journal."""

    FIXED = "fixed, no token asked for"
    ASKED = "token asked for, nothing executed"
    NO_TOKEN = "the cluster gave no token"  # noqa: S105  words, no secret
    ISSUED = "token issued, never executed"
    VOID = "token void, never executed"
    DRILLED = "drill ended, nothing executed"
    UNKNOWN = "execution begun, outcome unknown"
    NOT_DONE = "the cluster refused, nothing done"
    UNPROVEN = "signature did not verify"
    DONE = "done"
    ELSEWHERE = "done on another computer"
    REPLACED_POLICY = "done on another computer, under a replaced policy"
    FOUND_DONE = "outcome unknown, found done by a person"
    FOUND_UNDONE = "outcome unknown, found not done by a person"


EXECUTED_OUTCOMES = (
    JournalledOutcome.DONE,
    JournalledOutcome.FOUND_DONE,
    JournalledOutcome.ELSEWHERE,
    JournalledOutcome.REPLACED_POLICY,
)


@dataclass(frozen=True, slots=True)
class JournalledCeremony:
    """The journal's record of one ceremony."""

    id: str
    known: JournalledOutcome
    kind: str  # the operation's kind, as defined in ``ceremony.operations``
    operation: str  # the recorded English description of the operation; untrusted text
    requester: str
    needed: int  # the cluster's quorum value; 0 if no token was needed
    fixed_at: datetime
    last_at: datetime
    approvers: tuple[str, ...] = ()  # users whose verified approvals were in the latest count
    token: str = ""  # token digest in hex; empty if no token was issued
    why: str = ""  # the most recently recorded reason; untrusted text
    result: str = ""  # the recorded result; untrusted text
    absent: tuple[str, ...] = ()  # eligible approvers who did not prove their key in a drill
    reason: str = ""  # the requester's reason; untrusted text
    question: str = ""  # the question put to approvers; untrusted text, empty if none was asked
    rejections: tuple[str, ...] = ()  # "user: reason", as of the latest count; untrusted text
    _missed_hsm: str = ""  # the warning about a missed HSM, until it ends
    attempted_at: datetime | None = field(default=None, compare=False)  # the last execution
    deadline: str = field(default="", compare=False)  # of its token; empty after a restore
    is_waiting: bool = field(default=False, compare=False)  # see :meth:`as_of`

    def as_of(self, now: datetime) -> JournalledCeremony:
        """Return the ceremony as waiting, if its token is unused and has not expired."""
        is_unused = self.known is JournalledOutcome.ISSUED and self.last_at <= now
        with suppress(ValueError, OverflowError):
            if is_unused and now < moment(self.deadline):
                return replace(self, is_waiting=True)
        return self

    @property
    def decided_at(self) -> datetime:
        """The time that decides its period: that of the last execution, or else the start."""
        return self.attempted_at or self.fixed_at

    @property
    def is_open(self) -> bool:
        """Whether the outcome still has to be investigated."""
        return self.known in (JournalledOutcome.UNKNOWN, JournalledOutcome.UNPROVEN)

    @property
    def is_under_replaced_policy(self) -> bool:
        return self.known is JournalledOutcome.REPLACED_POLICY

    @property
    def is_unfinished(self) -> bool:
        """Whether an execution may have followed the last recorded step."""
        if self.is_waiting:
            return False
        is_refused = self.known is JournalledOutcome.NOT_DONE  # Its token can be used again.
        return self.known in _UNFINISHED and (bool(self.token) or not is_refused)

    @property
    def exported_outcome(self) -> str:
        """The outcome for JSON output and ``index.csv``."""
        if self.is_waiting:
            return "token issued, not executed yet"
        return _UNFINISHED[self.known] if self.is_unfinished else self.known.value

    @property
    def verdict(self) -> Verdict:
        """The verdict for the ceremony's recorded outcome.

        It is the verdict that ``ceremony.model.status_of`` gave when the ceremony ran.
        """
        if self.is_open:
            return Verdict.STOP
        is_done = self.known in EXECUTED_OUTCOMES and not self.is_under_replaced_policy
        is_good = is_done or (self.known is JournalledOutcome.DRILLED and not self.absent)
        return Verdict.GOOD if is_good and not self._missed_hsm else Verdict.DOUBT

    @property
    def short(self) -> Sentence:
        if self.is_waiting:
            return say("not executed yet")
        if self.is_unfinished:
            return UNKNOWN
        known = _VOID.get(self.why) if self.known is JournalledOutcome.VOID else None
        return known or _SHORT.get(self.known, say("void"))

    @property
    def checks(self) -> tuple[Sentence, ...]:
        """The steps for investigating an unknown outcome, in order. Empty if it is known."""
        return checks_of(self.kind) if self.is_open or self.is_unfinished else ()

    def message(self) -> Sentence:
        if self.is_waiting:
            return say(
                "A token was issued, and no execution is recorded yet. It expires at {time}, or"
                " when its session ends."
            ).format(time=moment(self.deadline))
        why = self.why or say("no reason was recorded")
        result = self._missed_hsm or self.result.removeprefix(f"Completed: {self.operation} ")
        if self.known is JournalledOutcome.DONE and self.kind in WITH_PAYLOAD and result:
            return Sentence("{result}").format(result=result)  # It says what was signed.
        message = _MESSAGES[self.known].format(why=why, result=result)
        if self._missed_hsm and self.known is not JournalledOutcome.DONE:
            message = Sentence("{first} {second}").format(
                first=message, second=self._missed_hsm
            )
        unfinished = say(
            "{step} The journal records no end, so the outcome is unknown. The ceremony was"
            " interrupted, is still running, or continued after this journal was backed up."
        )
        return unfinished.format(step=message) if self.is_unfinished else message


@dataclass(frozen=True, slots=True)
class PastPolicyChange:
    """A change of the approval policy that this computer adopted. Its texts are untrusted."""

    entry: Entry

    @property
    def id(self) -> str:
        return self.entry.seal[:ID_DIGITS]

    @property
    def operation(self) -> str:
        """The recorded English question that the approvers answered."""
        return self.entry.text("operation")

    @property
    def decided_at(self) -> datetime:
        return self.entry.at

    @property
    def state(self) -> str:
        """The value for JSON output and ``index.csv``."""
        return "policy changed"

    @property
    def approvers(self) -> tuple[str, ...]:
        return self.entry.texts("approvers")

    @property
    def rejections(self) -> tuple[str, ...]:
        """The rejections that were overridden, as "user: reason"."""
        return self.entry.texts("rejections")

    @property
    def verdict(self) -> Verdict:
        is_overridden = self.rejections or self.entry.text("override_reason")
        return Verdict.DOUBT if is_overridden else Verdict.GOOD

    @property
    def short(self) -> Sentence:
        status = say("policy changed")
        if self.rejections:
            return say("{status} despite a rejection").format(status=status)
        return status


Subject = JournalledCeremony | PastRequest | PastPolicyChange
"""What a row of the evidence is about."""


@dataclass(frozen=True, slots=True)
class EvidenceRow:
    """One row of the Evidence list, of ``report --from`` and of ``index.csv``."""

    subject: Subject
    first: Entry  # It started the ceremony, created the request or changed the policy.
    record: CoordinatorRecord

    @property
    def operation_id(self) -> str:
        """The ID that the windows show, or "" if no approvals were requested."""
        if isinstance(self.subject, PastRequest):
            return operation_id(self.subject.request.digest)
        if token := self.record.token(self.subject.id):
            return token.operation_id
        if self.first.event == JournalEvent.RECEIPT_STORED:
            return self.first.text("operation_id")
        digest = self.subject.token if isinstance(self.subject, JournalledCeremony) else ""
        return operation_id(self.first.text("review_request") or digest)

    def cells(self) -> dict[str, str]:
        """Return the cells of ``index.csv`` that the journal determines. Untrusted text."""
        return _index_cells(self.subject, self.first, self.record)


class CeremonyIndex:
    """An index of the evidence, built from journal entries one at a time."""

    def __init__(self) -> None:
        self.forget()

    def forget(self) -> None:
        self._found: dict[str, JournalledCeremony] = {}
        self._first_entries: dict[str, Entry] = {}
        self._policy_changes: list[PastPolicyChange] = []
        self.ended: set[str] = set()  # the ceremonies whose last step is recorded
        self.executions = ExecutionEntries()
        self.records = CoordinatorIndex()

    def __len__(self) -> int:
        return len(self._found)

    def take(self, entry: Entry) -> None:
        if "archived_entry" in entry.facts:  # An executor copied it from its archive.
            return
        if entry.event in self.records.EVENTS:
            self.records.add(entry)
        if entry.event == JournalEvent.RULES_CHANGED:
            self._policy_changes.append(PastPolicyChange(entry))
        if entry.event == JournalEvent.RECORDS_RESTORED:  # They may have continued elsewhere.
            self._found = {name: replace(it, deadline="") for name, it in self._found.items()}
        is_receipt = entry.event == JournalEvent.RECEIPT_STORED
        if is_receipt:  # Its row has the time of the token.
            entry = replace(entry, at=moment(entry.text("issued_at")))
        if ceremony_id := started_ceremony(entry):
            self._first_entries[ceremony_id] = entry
            self._found[ceremony_id] = JournalledCeremony(
                id=ceremony_id,
                known=JournalledOutcome.FIXED,
                kind=entry.text("operation"),
                operation=entry.text("words"),
                requester=entry.text("requester"),
                needed=entry.amount("needed"),
                fixed_at=entry.at,
                last_at=entry.at,
                reason=entry.text("reason"),
            )
            if not is_receipt:
                return
        named = entry.text("ceremony")
        self.executions.add(entry)
        if entry.event in _ENDINGS:
            self.ended.add(named)
        if named in self._found and entry.event != JournalEvent.LATE_REJECTION_CLOSED:
            self._found[named] = _after(self._found[named], entry)

    @property
    def ceremonies(self) -> tuple[JournalledCeremony, ...]:
        return tuple(self._found.values())

    def rows(self, now: datetime | None = None) -> list[EvidenceRow]:
        """Return the requests, ceremonies and policy changes, in the order of their start.

        Without ``now`` no ceremony is waiting, because an export must verify at any time.
        """
        rows = [
            EvidenceRow(past, past.request.created, past.record)
            for past in past_requests(self.records.records)
        ]
        rows += (
            EvidenceRow(
                ceremony.as_of(now) if now else ceremony,
                self._first_entries[name],
                self.records.record_of(name),
            )
            for name, ceremony in self._found.items()
        )
        rows += (
            EvidenceRow(it, it.entry, CoordinatorRecord("")) for it in self._policy_changes
        )
        return sorted(rows, key=lambda row: (row.first.at, row.first.position))


def entries_about(journal: Journal, ceremony_id: str) -> tuple[Entry, ...]:
    """Return a ceremony's journal entries, oldest first. Raises JournalError."""
    fixed = journal.find_sealed(ceremony_id)  # the ceremony ID is a prefix of this entry's seal
    return (*([fixed] if fixed else []), *journal.find(ceremony=ceremony_id))


def broken_archives(current: Path, row: EvidenceRow) -> list[Path]:
    """Return the archives that fail verification, and may contain a row's entries."""
    archives = archives_of(current, all_archives=True)[: row.first.age]
    return [archive for archive in archives if not summarise(archive).holds]


def transaction_ceremonies(journal: Journal, entries: Sequence[Entry]) -> tuple[str, ...]:
    """Return the ceremony IDs of a transaction's signatures, in order.

    ``entries`` are those of one of the ceremonies. Other attempts to sign the same file are
    left out. The result is empty unless there are several signatures. Raises JournalError.
    """
    if not entries or entries[0].amount("parts") <= 1:
        return ()
    own = entries[0]
    shared = {name: own.text(name) for name in ("sha256", "key", "transaction_network")}
    attempt: list[str] = []
    for entry in journal.find(own.event, **shared):
        if entry.amount("part") != len(attempt) + 1:  # Each attempt starts with part 1.
            if started_ceremony(own) in attempt:
                break
            attempt = []
        if entry.amount("part") == len(attempt) + 1:
            attempt.append(started_ceremony(entry))
    return tuple(attempt) if started_ceremony(own) in attempt else ()


def started_ceremony(entry: Entry) -> str:
    """Return the ID of the ceremony whose row begins with an entry, or "" for any other."""
    if entry.event == JournalEvent.OPERATION_FIXED:
        return entry.seal[:ID_DIGITS]
    return entry.text("ceremony") if entry.event == JournalEvent.RECEIPT_STORED else ""


def _after(ceremony: JournalledCeremony, entry: Entry) -> JournalledCeremony:
    if entry.event == JournalEvent.HSM_MISSED:
        return replace(ceremony, _missed_hsm=entry.text("warning"))
    if entry.event == JournalEvent.MISSED_HSM_SETTLED:
        # Like the recorded results, this is in English.
        ended = f"The warning about a missed HSM has ended ({entry.text('outcome')})."
        return replace(ceremony, result=ended if ceremony.result else "", _missed_hsm="")
    is_attempt = entry.event == JournalEvent.EXECUTION_BEGUN
    is_count = is_attempt or entry.event in (
        JournalEvent.FILES_ADDED,
        JournalEvent.RECEIPT_STORED,
    )
    return replace(
        ceremony,
        known=_outcome_after(ceremony, entry),
        last_at=entry.at,
        attempted_at=entry.at if is_attempt else ceremony.attempted_at,
        approvers=entry.texts("approvers", ceremony.approvers),
        token=entry.text("token") or ceremony.token,
        deadline=entry.text("deadline") or ceremony.deadline,
        why=entry.text("why") or entry.text("reason") or ceremony.why,
        result=entry.text("result") or ceremony.result,
        absent=entry.texts("absent", ceremony.absent),
        question=entry.text("question") or ceremony.question,
        rejections=entry.texts("rejections") if is_count else ceremony.rejections,
    )


_KNOWN_AFTER: Mapping[str, JournalledOutcome] = {
    JournalEvent.TOKEN_ASKED: JournalledOutcome.ASKED,
    JournalEvent.TOKEN_REFUSED: JournalledOutcome.NO_TOKEN,
    JournalEvent.TOKEN_ISSUED: JournalledOutcome.ISSUED,
    JournalEvent.EXECUTION_BEGUN: JournalledOutcome.UNKNOWN,
    JournalEvent.EXECUTION_UNKNOWN: JournalledOutcome.UNKNOWN,
    JournalEvent.EXECUTION_REFUSED: JournalledOutcome.NOT_DONE,
    JournalEvent.EXECUTION_UNPROVEN: JournalledOutcome.UNPROVEN,
    JournalEvent.EXECUTION_DONE: JournalledOutcome.DONE,
    JournalEvent.DRILL_ENDED: JournalledOutcome.DRILLED,
    JournalEvent.RECEIPT_STORED: JournalledOutcome.ELSEWHERE,
}
_UNFINISHED = {
    JournalledOutcome.FIXED: "recorded, outcome unknown",
    JournalledOutcome.ASKED: "token asked for, outcome unknown",
    JournalledOutcome.ISSUED: "token issued, outcome unknown",
    JournalledOutcome.NOT_DONE: "one attempt refused, outcome unknown",
}
_ENDINGS = (
    *(
        JournalEvent.EXECUTION_DONE,
        JournalEvent.EXECUTION_UNPROVEN,
        JournalEvent.EXECUTION_UNKNOWN,
    ),
    *(JournalEvent.TOKEN_VOID, JournalEvent.DRILL_ENDED, JournalEvent.CEREMONY_PUT_AWAY),
    JournalEvent.RECEIPT_STORED,
)
SETTLED = (JournalledOutcome.FOUND_DONE, JournalledOutcome.FOUND_UNDONE)
"""The outcomes that a user can record after investigating."""
_FINAL = (
    JournalledOutcome.UNKNOWN,
    JournalledOutcome.UNPROVEN,
    JournalledOutcome.DONE,
    JournalledOutcome.DRILLED,
    *SETTLED,
)


def _outcome_after(ceremony: JournalledCeremony, entry: Entry) -> JournalledOutcome:
    event = entry.event
    if event == JournalEvent.OUTCOME_SETTLED:
        return SETTLED[entry.facts.get("was_done") is not True]
    if event == JournalEvent.RECEIPT_STORED and entry.text("replaced_at"):
        return JournalledOutcome.REPLACED_POLICY
    if event == JournalEvent.TOKEN_VOID:
        return ceremony.known if ceremony.known in _FINAL else JournalledOutcome.VOID
    return _KNOWN_AFTER.get(event, ceremony.known)


_VOID = {reason.value: label for reason, label in VOID.items()}
_SHORT = {
    JournalledOutcome.NO_TOKEN: say("no token"),
    JournalledOutcome.DRILLED: VOID[VoidReason.DRILLED],
    JournalledOutcome.UNKNOWN: UNKNOWN,
    JournalledOutcome.NOT_DONE: VOID[VoidReason.REFUSED],
    JournalledOutcome.UNPROVEN: UNPROVEN,
    JournalledOutcome.DONE: DONE,
    JournalledOutcome.ELSEWHERE: say("executed on another computer"),
    JournalledOutcome.REPLACED_POLICY: say("signed under a replaced policy"),
    JournalledOutcome.FOUND_DONE: say("confirmed as executed"),
    JournalledOutcome.FOUND_UNDONE: say("confirmed as not executed"),
}


EXECUTED = say("The operation was executed. {result}")
_MESSAGES = {
    JournalledOutcome.FIXED: say("The operation was recorded."),
    JournalledOutcome.ASKED: say("A token was requested."),
    JournalledOutcome.NO_TOKEN: say(
        "No token was obtained from the cluster: {why} Nothing was executed."
    ),
    JournalledOutcome.ISSUED: say("A token was issued."),
    JournalledOutcome.VOID: say(
        "The token became invalid before it was used ({why}). Nothing was executed."
    ),
    JournalledOutcome.DRILLED: say("The drill ended and nothing was executed."),
    JournalledOutcome.UNKNOWN: say(
        "Execution started, but no result was recorded, so the outcome is unknown. The"
        " operation will not be retried."
    ),
    JournalledOutcome.NOT_DONE: say("The cluster refused to execute it: {why}"),
    JournalledOutcome.UNPROVEN: say(
        "The cluster returned a signature that does not verify: {why}"
    ),
    JournalledOutcome.DONE: EXECUTED,
    JournalledOutcome.ELSEWHERE: say(
        "Another computer executed the operation. This one has verified its receipt."
    ),
    JournalledOutcome.REPLACED_POLICY: say(
        "Another computer had this signed under a replaced policy. Its approvals are enough"
        " only for a roster that this computer had replaced before the token was issued."
    ),
    JournalledOutcome.FOUND_DONE: say(
        "The outcome was unknown until a user confirmed that the operation was executed: {why}"
    ),
    JournalledOutcome.FOUND_UNDONE: say(
        "The outcome was unknown until a user confirmed that the operation was not executed:"
        " {why}"
    ),
}


# --- The combined history list ---

PastExecution = Ceremony | DirectOperation | Subject
_ENDED_HERE = (JournalledOutcome.NO_TOKEN, JournalledOutcome.NOT_DONE)


@dataclass(frozen=True, slots=True)
class PastOperation:
    """A ceremony, a rejected or withdrawn request, or a policy change in the history list."""

    id: str
    at: datetime  # start time
    what: Sentence | str  # description; untrusted if it comes from an earlier run
    verdict: Verdict | None  # None while the ceremony is active
    status: Sentence
    execution: PastExecution
    operation_id: str = ""  # the ID that both windows show; "" if no approvals were requested
    # its row of ``index.csv``; empty until its first journal entry has been read
    cells: Mapping[str, str] = field(default_factory=dict, repr=False)
    decided_at: datetime = field(kw_only=True)  # the time that decides its period
    is_rehearsal: bool = field(default=False, kw_only=True)
    rejected_by: str = field(default="", kw_only=True)  # user names; untrusted text

    @property
    def is_open(self) -> bool:
        """Whether the outcome still has to be investigated."""
        return self.verdict is Verdict.STOP

    @property
    def checks(self) -> tuple[Sentence, ...]:
        """The steps for investigating an unknown outcome. Empty if the outcome is known."""
        if isinstance(self.execution, JournalledCeremony):
            return (
                ()
                if self.execution.known is JournalledOutcome.UNPROVEN
                else self.execution.checks
            )
        if isinstance(self.execution, PastRequest | PastPolicyChange):
            return ()
        stage = self.execution.stage
        return stage.checks if isinstance(stage, OutcomeUnknown) else ()


class History:
    """The list of past operations, kept up to date as the journal grows."""

    def __init__(self) -> None:
        self.memory = CeremonyIndex()
        self._before: frozenset[str] | None = None

    def past_operations(
        self,
        state: CoordinatorState,
        rehearsals: Rehearsals | None = None,
        now: datetime | None = None,
    ) -> tuple[PastOperation, ...]:
        """Return all past operations, newest first. Raises JournalError.

        Ceremonies that are in the journal at the first call are attributed to earlier runs of
        the program.
        """
        rows = self.memory.rows(now)
        if self._before is None:
            self._before = frozenset(row.subject.id for row in rows)
        executions: tuple[Ceremony | DirectOperation, ...] = (*state.ceremonies, *state.runs)
        unlisted = {execution.id: execution for execution in executions}
        operations = []
        for row in rows:
            execution = unlisted.pop(row.subject.id, None)
            if execution or row.subject.id in self._before or self._is_over(row.subject):
                is_rehearsal = rehearsals is not None and rehearsals.includes(row.first)
                operations.append(replace(_listed(row, execution), is_rehearsal=is_rehearsal))
        operations += map(_of_this_run, unlisted.values())  # Their entries are not read yet.
        entries = self.memory.executions.entries
        operations = [
            _with_rejection(it, self.memory.records, entries.get(it.id, ()))
            for it in operations
        ]
        return tuple(sorted(operations, key=lambda operation: operation.at)[::-1])

    def _is_over(self, subject: Subject) -> bool:
        if not isinstance(subject, JournalledCeremony):
            return True
        return subject.id in self.memory.ended or subject.known in _ENDED_HERE


def _listed(row: EvidenceRow, execution: Ceremony | DirectOperation | None) -> PastOperation:
    """Return a row for the list. ``execution`` is its ceremony, if this run started it."""
    subject = row.subject
    operation = PastOperation(
        subject.id,
        row.first.at,
        subject.operation,
        Verdict.DOUBT if isinstance(subject, PastRequest) else subject.verdict,
        subject.short,
        subject,
        decided_at=subject.decided_at,
    )
    if execution and isinstance(subject, JournalledCeremony) and subject.known in SETTLED:
        operation = replace(operation, what=execution.operation.sentence())
    elif execution:
        operation = replace(_of_this_run(execution), decided_at=subject.decided_at)
    names = dict.fromkeys(it.partition(": ")[0] for it in _rejections(subject, row.record))
    return replace(
        operation,
        operation_id=row.operation_id,
        cells=row.cells(),
        rejected_by="; ".join(names),
    )


def _of_this_run(execution: Ceremony | DirectOperation) -> PastOperation:
    status = status_of(execution.stage)
    return PastOperation(
        execution.id,
        execution.requested_at,
        execution.operation.sentence(),
        status.verdict,
        status.short,
        execution,
        decided_at=execution.requested_at,
    )


def _with_rejection(
    operation: PastOperation, index: CoordinatorIndex, entries: Sequence[Entry]
) -> PastOperation:
    """Add to a ceremony's status that a rejection applies to it, if one does."""
    ceremony = operation.execution
    if isinstance(ceremony, PastRequest | PastPolicyChange):
        return operation
    record = index.record_of(operation.id)
    if late := late_in_record(record, operation.id, entries):
        rejected_status = say("executed, then rejected")
        status = late_status(late)
        if status is not LATE_STATUS:
            rejected_status = Sentence("{outcome} ({status})").format(
                outcome=operation.status, status=status
            )
        verdict = Verdict.STOP if operation.verdict is Verdict.STOP else Verdict.DOUBT
        return replace(operation, verdict=verdict, status=rejected_status)
    recorded = ceremony_rejections(record, operation.id)
    if not (
        any(rejection.applies for rejection in recorded)
        or (isinstance(ceremony, Ceremony) and ceremony.verified_rejections)
        or (isinstance(ceremony, JournalledCeremony) and ceremony.rejections)
    ):
        return operation
    if operation.verdict is Verdict.GOOD:
        status = say("{status} despite a rejection").format(status=operation.status)
        return replace(operation, verdict=Verdict.DOUBT, status=status)
    return replace(operation, status=say("{status}, rejected").format(status=operation.status))


def open_questions(chapters: Collection[PastOperation]) -> tuple[PastOperation, ...]:
    return tuple(operation for operation in chapters if operation.is_open)


MAX_SETTLING_REASON_CHARACTERS = 500


def settle(journal: Journal, ceremony: str, reason: str, *, was_done: bool) -> Entry:
    """Record a ceremony's outcome as determined by the user.

    Raises RefusedError if the reason is empty, or JournalError.
    """
    text = " ".join(reason.split())[:MAX_SETTLING_REASON_CHARACTERS]
    if not text:
        raise RefusedError(
            say("A reason is required"),
            say("The journal must show how the outcome was determined."),
            say("Describe what you checked and what you found."),
        )
    return journal.record(
        JournalEvent.OUTCOME_SETTLED, ceremony=ceremony, was_done=was_done, reason=text
    )


def _rejections(subject: Subject, record: CoordinatorRecord) -> Collection[str]:
    """Return a row's verified rejections, as "user: reason"."""
    recorded: Sequence[PastRejection] = ()
    match subject:
        case PastRequest():
            recorded = subject.rejections
            summaries = subject.request.rejections
        case PastPolicyChange():
            summaries = subject.rejections
        case JournalledCeremony():
            recorded = ceremony_rejections(record, subject.id)
            summaries = subject.rejections
        case _:
            assert_never(subject)
    return dict.fromkeys((*summaries, *(it.summary for it in recorded)))


def _index_cells(subject: Subject, first: Entry, record: CoordinatorRecord) -> dict[str, str]:
    outcome = (
        subject.exported_outcome if isinstance(subject, JournalledCeremony) else subject.state
    )
    approvers = "" if isinstance(subject, PastRequest) else "; ".join(subject.approvers)
    cells = {name: first.text(name) for name in (CLUSTER, "key", "file", "sha256")}
    return cells | {
        "time": utc(first.at),
        "id": subject.id,
        "total": "; ".join(_totals(first)),
        "requester": first.text("requester"),
        "approvers": approvers,
        "rejections": "; ".join(_rejections(subject, record)),
        "outcome": outcome,
        "reason": first.text("reason"),
    }


def _totals(entry: Entry) -> Iterator[str]:
    for fact in entry.texts("payload_facts"):
        if fact.startswith("sum:"):
            unit, _, amount = fact.removeprefix("sum:").rpartition("=")
            # In a CSV file, ``unit`` is a column's heading, and the amount may name a currency.
            is_complete = unit == "-" or any(map(str.isalpha, amount))
            yield amount if is_complete else f"{amount} {unit}"
