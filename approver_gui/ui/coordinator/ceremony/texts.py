# SPDX-License-Identifier: Apache-2.0
"""The text that the window shows for ceremonies and batches."""

from datetime import datetime, timedelta
from pathlib import Path

from approver_gui.flows.ceremony.batch import (
    Batch,
    BatchFile,
    BatchFileStatus,
    BatchStatus,
    Execution,
    sentence_of,
)
from approver_gui.flows.ceremony.model import (
    Ceremony,
    CoordinatorState,
    Deadline,
    DeadlineSource,
    Executed,
    LoggedIn,
    ReadyToExecute,
    status_of,
)
from approver_gui.flows.ceremony.operations.kinds import Operation, SignPayload
from approver_gui.flows.ceremony.operations.payload import PayloadSource
from approver_gui.flows.ceremony.page.execution_steps import is_vetoed
from approver_gui.flows.ceremony.page.headlines import (
    deciding_part,
    headline,
    headline_of,
    live_rejected_by,
)
from approver_gui.flows.ceremony.page.state import CeremonyPageState
from approver_gui.flows.ceremony.rejections.objections import rejected_by
from approver_gui.flows.ceremony.transactions import SignTransaction
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, grouped, grouped_hex, local_time, say, to_pgp_words
from approver_gui.ui.controls.blocks import format_countdown


def sentence_of_whole(execution: Execution) -> Sentence:
    """Describe an operation, or the whole transaction if it is a part of one."""
    if isinstance(operation := execution.operation, SignTransaction):
        return sentence_of([BatchFile(Path(), operation)])
    return operation.sentence()


def with_key_label(
    sentence: Sentence, operation: Operation, state: CoordinatorState | None
) -> Sentence:
    """Return a sentence about an operation without a key reference that is not needed."""
    if operation.key and isinstance(state, LoggedIn):
        return sentence.format(key=state.cluster_state.key_display_name(operation.key))
    return sentence


def facts(operation: Operation) -> tuple[Sentence, ...]:
    """Return the details shown below the headline: key, mechanism, size and digest.

    For an operation that signs no file, returns only its description.
    """
    if not isinstance(operation, SignPayload):
        return (operation.sentence(),)
    payload = operation.payload
    digest = payload.digest if payload.given is PayloadSource.DIGEST else payload.sha256
    groups = grouped_hex(digest[:4])
    comparison = " ".join(to_pgp_words(digest[:2]))
    begins = say("{groups} ... {words}").format(groups=groups, words=comparison)
    return (*signing_details(operation), _size(payload.given, payload.size), begins)


def signing_details(operation: SignPayload) -> tuple[Sentence, ...]:
    payload = operation.payload
    mechanism = say("{mechanism}, {hash}").format(
        mechanism=payload.mechanism.label, hash=payload.hash_function.label
    )
    return say("with {key}").format(key=operation.key.display_name()), mechanism


def _size(given: PayloadSource, size: int) -> Sentence:
    match given:
        case PayloadSource.DATA:
            return say("{size} bytes").format(size=grouped(size))
        case PayloadSource.DIGEST:
            return say("pre-computed hash")
        case PayloadSource.TOO_LARGE:
            return say("{size} bytes, sent as a digest").format(size=grouped(size))


def missing(ceremony: Ceremony) -> Sentence | None:
    """Return the text shown next to the execute button while approvals are missing.

    Returns None if no approvals are missing.
    """
    if is_vetoed(ceremony):
        return say("Approval needed from {names}").format(names=rejected_by([ceremony]))
    if ceremony.tally.is_complete:
        return None
    return say("{count} approvals missing").format(count=ceremony.tally.missing)


def time_of_day(moment: datetime) -> str:
    return time_and_zone(moment).split(" ")[0]


def time_and_zone(moment: datetime) -> str:
    return local_time(moment).partition(" ")[2]


def expiry_message(deadline: Deadline) -> Sentence:
    """Return a message with a token's expiry time and the source of that time."""
    messages = {
        DeadlineSource.TOKEN_LIST: say("Expires {time} (reported by the cluster)"),
        DeadlineSource.TIMEOUTS: say("Expires {time} (calculated by this computer)"),
        DeadlineSource.ASSUMED: say("Expires {time} (assuming 10 minutes)"),
    }
    return messages[deadline.source].format(time=time_and_zone(deadline.at))


def status_text(execution: Execution, now: datetime) -> Sentence:
    short = status_of(execution.stage).short
    if not isinstance(execution, Ceremony) or not execution.is_live:
        return short
    left = format_countdown(execution.left(now))
    if execution.verified_rejections:
        return say("rejected, {left} left").format(left=left)
    if isinstance(execution.stage, ReadyToExecute):
        return say("{ready}, {left} left").format(ready=short, left=left)
    template = say("{counted} of {needed} approved, {left} left")
    return template.format(
        counted=len(execution.tally.votes), needed=execution.tally.needed, left=left
    )


# --- Batches ---


def _transaction_row(status: BatchStatus, now: datetime) -> Sentence:
    part = deciding_part(status)
    is_partial = (
        part and isinstance(part.stage, Executed) and status.signed < len(status.file_statuses)
    )
    return say("not signed") if part is None or is_partial else status_text(part, now)


def name_of_batch(found: BatchStatus) -> Sentence:
    if found.batch.transaction:
        return found.batch.items[0].operation.title()
    return say("{count} files").format(count=len(found.file_statuses))


def batch_status_text(found: BatchStatus, now: datetime) -> Sentence:
    if found.batch.transaction:
        return _transaction_row(found, now)
    deadline = found.deadline
    if deadline is None:
        template = say("{signed} of {count} signed")
        return template.format(signed=found.signed, count=len(found.file_statuses))
    template = say("{ready} of {count} ready, {left} left")
    left = format_countdown(max(deadline.at - now, timedelta()))
    return template.format(ready=len(found.ready), count=len(found.live), left=left)


def verdict_of(found: BatchStatus) -> Verdict | None:
    """Return the overall verdict for a batch.

    While the batch has live tokens, the result is STOP if an approver has rejected one of them,
    and None otherwise.
    """
    if found.live:
        return Verdict.STOP if rejected_by(found.live) else None
    every = {entry.verdict for entry in found.file_statuses}
    if Verdict.STOP in every:
        return Verdict.STOP
    return Verdict.GOOD if every == {Verdict.GOOD} else Verdict.DOUBT


def approval_summary(place: BatchFileStatus) -> Sentence | None:
    """Return a file's approval count and approvers, or None if it has no token."""
    execution = place.execution
    if not isinstance(execution, Ceremony):
        return None
    counted = len(execution.tally.votes)
    needed = execution.tally.needed
    names = ", ".join(vote.voter.username for vote in execution.tally.votes)
    template = say("{counted} of {needed}: {names}") if names else say("{counted} of {needed}")
    return template.format(counted=counted, needed=needed, names=names)


def row_of(
    one: Execution | Batch, state: CeremonyPageState, now: datetime
) -> tuple[Sentence, Sentence, Verdict | None]:
    """Return the title, status text and verdict for a row of the side list."""
    if isinstance(one, Batch):
        status = state.batch_statuses[one.id]
        return name_of_batch(status), batch_status_text(status, now), verdict_of(status)
    verdict = Verdict.STOP if live_rejected_by(one) else status_of(one.stage).verdict
    return one.operation.title(), status_text(one, now), verdict


def headline_in_list(ceremony: Ceremony, state: CeremonyPageState) -> Sentence:
    """Return the headline for a ceremony, or for its batch if it has one."""
    batch = state.batch_of(ceremony.id)
    if batch is None:
        return headline(ceremony)
    return headline_of(state.batch_statuses[batch.id], is_acting=batch.id in state.stepping)
