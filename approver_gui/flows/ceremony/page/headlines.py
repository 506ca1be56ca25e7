# SPDX-License-Identifier: Apache-2.0
"""The headlines of ceremonies, batches and transactions."""

from typing import assert_never

from approver_gui.flows.ceremony.batch import (
    BatchStatus,
    Execution,
)
from approver_gui.flows.ceremony.model import (
    Ceremony,
    Collecting,
    Executed,
    OutcomeUnknown,
    ReadyToExecute,
    SignatureUnverified,
    TokenUnusable,
    VoidReason,
)
from approver_gui.flows.ceremony.rejections.objections import rejected_by
from approver_gui.text import Sentence, say

HEADLINE_REASON_CHARACTERS = 80


def headline(execution: Execution) -> Sentence:
    """Return the headline of a ceremony, which gives the next step or the outcome."""
    operation = execution.operation
    if names := live_rejected_by(execution):
        reason = (
            execution.verified_rejections[0].rejection.reason
            if isinstance(execution, Ceremony)
            else ""
        )
        if len(reason) > HEADLINE_REASON_CHARACTERS:  # the page shows the full reason
            reason = f"{reason[:HEADLINE_REASON_CHARACTERS]}..."
        if "," in names:
            return say("Rejected by {names}").format(names=names)
        return say("Rejected by {name}: {reason}").format(name=names, reason=reason)
    match execution.stage:
        case Collecting():
            missing = execution.tally.missing if isinstance(execution, Ceremony) else 0
            message = say("{count} more approvals needed to {act}").format(count=missing)
        case ReadyToExecute():
            message = say("Enough approvals: ready to {act}")
        case Executed(receipt=receipt):
            done = say("Check the result: {act}") if receipt.has_warning else say("Done: {act}")
            message = say("Signed and verified") if receipt.forms else done
        case SignatureUnverified():
            message = say("The signature does not verify. Do not use it.")
        case OutcomeUnknown():
            message = say("Outcome unknown: {act}")
        case TokenUnusable(reason=VoidReason.SESSION_LOST | VoidReason.LOGGED_OUT):
            message = say("Nothing was executed.")  # The window reports the session's state.
        case TokenUnusable(reason=cause):
            message = say("{why}. Nothing was executed.").format(why=_WHY_VOID[cause])
        case _:
            assert_never(execution.stage)
    return message.format(act=operation.action(), name=operation.title())


def live_rejected_by(execution: Execution) -> str:
    return (
        rejected_by([execution])
        if isinstance(execution, Ceremony) and execution.is_live
        else ""
    )


def veto_message(names: str, *, has_token: bool) -> Sentence:
    """Explain how an operation can continue through an executor after a rejection."""
    message = say(
        "The executor allows no override. To continue, request a new token. It needs approval"
        " from {names}."
    )
    if has_token:
        message = say(
            "The executor allows no override. To continue, this token needs approval from"
            " {names}."
        )
    return message.format(names=names)


def progress(ceremony: Ceremony) -> Sentence:
    tally = ceremony.tally
    template = say("{counted} of {needed} approvals")
    return template.format(counted=len(tally.votes), needed=tally.needed)


_WHY_VOID = {
    VoidReason.EXPIRED: say("Token expired"),
    VoidReason.SESSION_LOST: say("The session was lost"),
    VoidReason.LOGGED_OUT: say("The session was ended"),
    VoidReason.DELETED: say("The token was deleted"),
    VoidReason.GIVEN_UP: say("Cancelled"),
    VoidReason.REFUSED: say("The cluster refused the token"),
    VoidReason.DRILLED: say("The drill has ended"),
    VoidReason.REJECTED: say("An approver rejected this operation"),
}


def deciding_part(status: BatchStatus) -> Execution | None:
    """Return the execution that determines the status shown for a whole transaction.

    While tokens are live, this is a rejected ceremony or else the one with the fewest
    approvals. Afterwards, it is the execution with the worst outcome. Returns None if there are
    no executions.
    """
    if status.live:
        return max(
            status.live,
            key=lambda c: (
                len(c.verified_rejections),
                not c.tally.is_complete,
                c.tally.missing,
            ),
        )
    order = (SignatureUnverified, OutcomeUnknown, TokenUnusable, Executed)
    executions = (entry.execution for entry in status.file_statuses if entry.execution)
    return min(
        executions, key=lambda execution: order.index(type(execution.stage)), default=None
    )


def _transaction_headline(status: BatchStatus, *, is_acting: bool) -> Sentence:
    part = deciding_part(status)
    count = len(status.file_statuses)
    asked = status.batch.next
    if is_acting and status.signed < count and (status.batch.at_once or asked is None):
        return say("Signing: {done} of {count}").format(done=status.signed, count=count)
    if is_acting and asked is not None:
        return say("Requesting tokens: {done} of {count}").format(done=asked, count=count)
    is_partial = not status.live and 0 < status.signed < count
    if part is None or (is_partial and isinstance(part.stage, Executed | TokenUnusable)):
        message = say("Not signed: {done} of {count} signatures were created")
        return message.format(done=status.signed, count=count)
    return headline(part)


def headline_of(found: BatchStatus, *, is_acting: bool) -> Sentence:
    if found.batch.transaction:
        return _transaction_headline(found, is_acting=is_acting)
    title = _files_headline(found, is_acting=is_acting)
    stages = (file.execution.stage for file in found.file_statuses if file.execution)
    if unknown := sum(isinstance(stage, OutcomeUnknown) for stage in stages):
        return say("{status}; outcome unknown: {unknown}").format(status=title, unknown=unknown)
    return title


def _files_headline(found: BatchStatus, *, is_acting: bool) -> Sentence:
    count = len(found.file_statuses)
    ready = len(found.ready)
    live = len(found.live)
    if is_acting and found.can_request:
        message = say("Requesting tokens: {done} of {count}")
        return message.format(done=found.batch.next, count=count)
    if names := rejected_by(found.live):
        rejected = sum(bool(ceremony.verified_rejections) for ceremony in found.live)
        message = say("Rejected by {names}: {rejected} of {count} files")
        return message.format(names=names, rejected=rejected, count=live)
    if found.is_blocked and live == 1:
        message = say("One file at a time: {signed} of {count} signed; {step}")
        step = (
            say("the next file is ready to sign")
            if ready
            else say("the next file needs approvals")
        )
        return message.format(signed=found.signed, count=count, step=step)
    if live and ready == live:
        return say("Enough approvals: ready to sign {count} files").format(count=ready)
    if live:
        message = say("{ready} of {count} files have enough approvals")
        message = message.format(ready=ready, count=live)
        rest = say("{signed} signed; {ready} of the other {count} have enough approvals")
        return (
            rest.format(signed=found.signed, ready=ready, count=live)
            if found.signed
            else message
        )
    return say("Signed: {signed} of {count} files").format(signed=found.signed, count=count)
