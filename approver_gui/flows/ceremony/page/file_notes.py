# SPDX-License-Identifier: Apache-2.0
"""What an operation's page and the form say about a chosen file that has changed."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from enum import Enum, auto
from itertools import product
from typing import assert_never

from approver_gui.errors import JournalError
from approver_gui.flows.ceremony.batch import Execution
from approver_gui.flows.ceremony.model import Ceremony, Executed, TokenUnusable
from approver_gui.flows.ceremony.operations.changed_files import (
    FileOrigin,
    Origins,
    ReplacedFileError,
    about_files,
    changed_files,
    changed_message,
    origins_of,
    signed_message,
)
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.page.corrections import RejectedOperation
from approver_gui.flows.ceremony.page.reply_notes import about_file
from approver_gui.flows.ceremony.page.sent_files import SentFiles
from approver_gui.flows.ceremony.page.state import CeremonyPageState
from approver_gui.flows.ceremony.page.status import (
    NextAction,
    OpenProblem,
    PageFacts,
    PageStatus,
)
from approver_gui.flows.ceremony.record import index_of
from approver_gui.flows.ceremony.transactions import transaction_of
from approver_gui.journal import Journal
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, joined, say, verbatim

_NOT_BINDING = say("The rejection does not bind the new content.")

# --- The form ---


@dataclass(frozen=True, slots=True)
class FileCorrection:
    """The settings for a file that replaces a rejected one, or one that has changed."""

    operation: SignPayload
    reason: str
    changed: Origins
    rejections: tuple[Sentence, ...] = ()  # of the earlier content
    withdraws: str = ""  # the ID of the rejected operation, which ends when this one is sent
    other_names: frozenset[str] = frozenset()  # of the other files in its batch

    def refusal(self, chosen: Iterable[SignPayload]) -> Sentence | None:
        """Explain why these files cannot replace the rejected one, or return None."""
        names = (operation.payload.name for operation in chosen)
        if other := next((name for name in names if name in self.other_names), None):
            message = say(
                "{other} is another file of the batch, and could be signed twice. Choose only"
                " the correction of {name}."
            )
            return message.format(other=other, name=self.operation.payload.name)
        return None

    def has_same_data(self, present: SignPayload | None) -> bool:
        """Return whether the operation in the form would sign the earlier content."""
        earlier = _signed_data(self.operation)
        return present is not None and not earlier.isdisjoint(_signed_data(present))

    def rejection_message(self, present: SignPayload | None) -> Sentence | None:
        """Describe the rejections, and whether they bind the operation in the form, if any."""
        if not self.rejections:
            return None
        if present is None:
            return joined(*self.rejections)
        effect = _NOT_BINDING
        if self.has_same_data(present):
            effect = say(
                "The rejection still applies, because the key would sign the same data."
            )
        return joined(*self.rejections, effect)


def find_correction(
    operation: SignPayload, reason: str, ceremony_id: str, journal: Journal
) -> FileCorrection | None:
    """Compare an operation's files. Returns None if it can be repeated as it is."""
    changed = changed_files(origins_of(operation))
    if not changed:
        return None
    rejections: list[Sentence] = []
    with suppress(JournalError):  # The next request reports it.
        for rejection in index_of(journal).record_of(ceremony_id).active_rejections():
            rejections.append(_earlier_rejection(rejection.username, rejection.reason))
    return FileCorrection(operation, reason, changed, tuple(dict.fromkeys(rejections)))


def correction_of(rejected: RejectedOperation, template: SignPayload) -> FileCorrection:
    rejections = (file.rejection for file in rejected.rejections)
    messages = dict.fromkeys(_earlier_rejection(it.username, it.reason) for it in rejections)
    return FileCorrection(
        template,
        rejected.reason,
        changed=(),
        rejections=tuple(messages),
        withdraws=rejected.operation_id,
        other_names=rejected.batch_names - {template.payload.name},
    )


def _signed_data(operation: SignPayload) -> set[tuple[int | None, bytes]]:
    transaction = transaction_of(operation)
    digests = transaction.review.digests if transaction else [operation.payload.sha256]
    return {(operation.key.number, digest) for digest in digests}


def _earlier_rejection(username: str, reason: str) -> Sentence:
    message = say('{name} rejected the earlier content: "{reason}".')
    return message.format(name=username, reason=verbatim(reason))


# --- An operation's page ---


class _Effect(Enum):
    """The state of an operation in which a change of its file needs a warning."""

    APPROVED_AND_SIGNED = auto()
    SIGNED = auto()  # without approvals
    LIVE = auto()  # without a review
    REVIEWED_AND_LIVE = auto()
    REVIEWED_AND_UNUSED = auto()
    SKIPPED = auto()  # in a batch
    SKIPPED_WITHOUT_TOKEN = auto()  # Its row cannot be opened.


def watched_files(state: CeremonyPageState, sent: SentFiles) -> Mapping[FileOrigin, Enum]:
    """Return the selection's files whose change would be reported, each with its state."""
    return dict(_effects(state, sent))


def _effects(state: CeremonyPageState, sent: SentFiles) -> Iterator[tuple[FileOrigin, _Effect]]:
    batch = state.batch
    for execution in batch.among(state.all_executions).values() if batch else state.shown:
        effect = _effect_on(execution)
        if effect is _Effect.LIVE and not _is_correctable(execution, state, sent):
            continue
        if effect:
            yield from ((origin, effect) for origin in sent.origins(execution))
    if batch and state.has_files:
        status = state.batch_statuses[batch.id]
        for file in (status.file_statuses[at] for at in status.undone):
            if file.item.error:
                effect = _Effect.SKIPPED if file.execution else _Effect.SKIPPED_WITHOUT_TOKEN
                yield from ((origin, effect) for origin in origins_of(file.item.operation))


def _effect_on(execution: Execution) -> _Effect | None:
    if not isinstance(execution, Ceremony):
        return _Effect.SIGNED if isinstance(execution.stage, Executed) else None
    if isinstance(execution.stage, Executed):
        return _Effect.APPROVED_AND_SIGNED
    if execution.review and execution.is_live:
        return _Effect.REVIEWED_AND_LIVE
    if execution.review and isinstance(execution.stage, TokenUnusable):
        return _Effect.REVIEWED_AND_UNUSED
    return _Effect.LIVE if execution.is_live else None


def _is_correctable(execution: Execution, state: CeremonyPageState, sent: SentFiles) -> bool:
    """Return whether a live token is for a single file whose path was not sent again.

    Cancelling a batch would end the tokens of its other files too.
    """
    batch = state.batch or state.batch_of(execution.id)
    is_single = batch is None or batch.transaction is not None
    return is_single and not sent.is_sent_again(execution)


def _warning(effect: _Effect, changed: Sequence[FileOrigin]) -> Sentence:
    match effect:
        case _Effect.APPROVED_AND_SIGNED | _Effect.SIGNED:
            return signed_message(changed, had_approvals=effect is _Effect.APPROVED_AND_SIGNED)
        case _Effect.LIVE:
            advice = say(
                "The token is for the earlier content. To use the new content, cancel the"
                " operation and request a new token."
            )
        case _Effect.REVIEWED_AND_LIVE:
            advice = say(
                "The token is for the reviewed content. To use the new content, cancel the"
                " operation and then withdraw it."
            )
        case _Effect.REVIEWED_AND_UNUSED:
            advice = say(
                "A new token is for the reviewed content. To use the new content, withdraw the"
                " operation."
            )
        case _Effect.SKIPPED:
            advice = say("Changed files are skipped. Open a file's row to use its new content.")
        case _Effect.SKIPPED_WITHOUT_TOKEN:
            advice = say(
                "Changed files are skipped, and their rows are marked. Start a new operation"
                " to use the new content."
            )
        case _:
            assert_never(effect)
    return joined(changed_message(changed), advice)


def with_file_notes(
    status: PageStatus,
    state: CeremonyPageState,
    facts: PageFacts,
    sent: SentFiles,
    changed: Collection[FileOrigin],
) -> PageStatus:
    """Add the notes on the selection's changed files, and on the operations it replaces."""
    by_effect: dict[_Effect, list[FileOrigin]] = {}
    for origin, effect in _effects(state, sent) if changed else ():
        if origin in changed:
            by_effect.setdefault(effect, []).append(origin)
    if not facts.is_request_open:
        by_effect.pop(_Effect.REVIEWED_AND_UNUSED, None)
    notes = [OpenProblem(Verdict.DOUBT, _warning(*pair)) for pair in by_effect.items()]
    if replaced := _replaced_origins(state, sent):
        message = say(
            "This operation was not signed, and cannot be repeated because {files} was sent"
            " again with different content. If you still need the earlier content, choose its"
            " copy in this operation's folder on the drive, or create the file again."
        )
        notes.append(OpenProblem(None, about_files(message, replaced[:1])))
        if status.next_action is NextAction.NEW_TOKEN:
            status = replace(status, next_action=NextAction.NEW_OPERATION)
    status = _with_earlier_rejections(status, state, facts, sent)
    stops = [problem for problem in status.problems if problem.verdict is Verdict.STOP]
    others = [problem for problem in status.problems if problem.verdict is not Verdict.STOP]
    return replace(status, problems=(*stops, *notes, *others))


def _replaced_origins(state: CeremonyPageState, sent: SentFiles) -> Origins:
    """Return the origins of the selected ceremony or transaction if it has been replaced."""
    if state.ceremony and sent.is_replaced(state.ceremony):
        return sent.origins(state.ceremony)
    if state.batch and state.batch.transaction:
        first = state.batch.items[0]
        if isinstance(first.error, ReplacedFileError):
            return origins_of(first.operation)
    return ()


def _with_earlier_rejections(
    status: PageStatus, state: CeremonyPageState, facts: PageFacts, sent: SentFiles
) -> PageStatus:
    """Show the rejections of replaced operations that arrived while the selection was open."""
    ids = {it.operation_id for it in state.shown if isinstance(it, Ceremony)}
    if facts.requests:
        ids.update(stored.operation_id for stored in facts.requests.requests)
    tokens = {
        it.id
        for it in state.all_executions
        if isinstance(it, Ceremony) and it.operation_id in ids
    }
    replaced = [it for it in sent.replaced() if it.later_ids & ids]
    problems = status.problems
    for note, earlier in product(facts.notes, replaced):
        was_open = note.operation_id in ids or not tokens.isdisjoint(note.live_ids)
        is_binding = not ids.isdisjoint(note.rejected_ids)  # The page shows these already.
        is_relevant = was_open and not is_binding and earlier.operation_id in note.rejected_ids
        if note.verified_rejection and is_relevant:
            rejection = note.verified_rejection.rejection
            message = joined(
                _earlier_rejection(rejection.username, rejection.reason), _NOT_BINDING
            )
            message = about_file(earlier.name, message)
            others = (it for it in problems if it.message not in (note.message, message))
            problems = (OpenProblem(Verdict.DOUBT, message, may_be_rejection=True), *others)
    return replace(status, problems=problems)
