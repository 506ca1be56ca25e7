# SPDX-License-Identifier: Apache-2.0
"""The one message about a session that ended unexpectedly."""

from collections.abc import Collection

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony.model import (
    CoordinatorState,
    OutcomeUnknown,
    TokenUnusable,
    VoidReason,
)
from approver_gui.hsm.refusals import NEW_SESSION, SESSION_OVER
from approver_gui.text import Sentence, say


def describe_lost_session(
    error: ApproverError, state: CoordinatorState, ended_before: Collection[str]
) -> tuple[Sentence, list[Sentence]]:
    """Return a title and its details. The operations in ``ended_before`` were not affected."""
    stages = [it.stage for it in state.ceremonies if it.id not in ended_before]
    stages += [run.stage for run in state.runs if run.id not in ended_before]
    title = error.title
    details = [error.detail]
    if any(isinstance(it, OutcomeUnknown) and it.why == error.detail for it in stages):
        title = SESSION_OVER  # The operation's page has the cause and what to check.
        details = [say("Check the outcome of the last operation before you repeat it.")]
    elif error.hint != NEW_SESSION:
        details.append(error.hint)
    reasons = [stage.reason for stage in stages if isinstance(stage, TokenUnusable)]
    if lost := reasons.count(VoidReason.SESSION_LOST):
        message = say(
            "Tokens that are no longer valid: {count}. All their approvals must be"
            " collected again."
        )
        details.append(message.format(count=lost))
    return title, details
