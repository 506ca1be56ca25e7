# SPDX-License-Identifier: Apache-2.0
"""What is true of an operation now, and what the coordinator does next.

The status is computed from the present state, never from earlier messages. Each fact appears
once: in an approver's row if it concerns one person, otherwise as a problem.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import Enum, auto
from hashlib import sha256

from approver_gui.flows.ceremony.batch import BatchStatus, Execution
from approver_gui.flows.ceremony.model import (
    Ceremony,
    CoordinatorState,
    LoggedIn,
    OutcomeUnknown,
    SignatureUnverified,
    TokenUnusable,
)
from approver_gui.flows.ceremony.operations.artefacts import certificate_caution, chain_caution
from approver_gui.flows.ceremony.page.drive_copies import HandOverState
from approver_gui.flows.ceremony.page.execution_steps import is_vetoed, may_repeat, signable
from approver_gui.flows.ceremony.page.headlines import (
    headline,
    headline_of,
    progress,
    veto_message,
)
from approver_gui.flows.ceremony.page.reply_notes import (
    NoteCause,
    ReplyNote,
    about_file,
    carried_over,
    open_findings,
    open_notes,
    still_unread,
    token_signers,
)
from approver_gui.flows.ceremony.page.request_groups import RequestGroup, request_title
from approver_gui.flows.ceremony.page.state import CeremonyPageState
from approver_gui.flows.ceremony.page.unread_replies import UnreadEntries, pending_operations
from approver_gui.flows.ceremony.rejections.objections import (
    override_message,
    rejected_by,
    token_only_message,
)
from approver_gui.flows.ceremony.reviews.replies import ReplyState, ReviewerStatus
from approver_gui.flows.ceremony.sheets import excused_message
from approver_gui.flows.exchange.unread import unread_message
from approver_gui.flows.gate.objections import rejection_message
from approver_gui.hsm.answers import UserRef
from approver_gui.signing.checks import KEY_SERVICES, Verdict
from approver_gui.signing.messages import MAX_SHOWN_CHARACTERS
from approver_gui.text import Sentence, say, short_time, verbatim
from approver_gui.tokens.approval_count import ApprovalState, ApproverStatus, FileFinding
from approver_gui.tokens.rejection import RejectionFile
from approver_gui.tokens.voters import Approver


class NextAction(Enum):
    """The action that a page highlights."""

    NONE = auto()  # the cluster is busy, or the coordinator must decide without a suggestion
    SEND = auto()
    ADD_REPLIES = auto()
    REQUEST_TOKEN = auto()  # after a review
    EXECUTE = auto()
    LOG_IN = auto()
    NEW_TOKEN = auto()
    SAVE_RESULT = auto()
    SAVE_RECEIPT = auto()
    NEW_OPERATION = auto()
    CORRECT = auto()  # after a rejection
    WITHDRAW = auto()


@dataclass(frozen=True, slots=True)
class PersonStatus:
    """One approver's row."""

    name: Sentence
    mark: str = ""  # "stop", "doubt", "waiting", "clock" or "good"; "" if there is no status
    status: Sentence | None = None
    detail: Sentence | None = None
    check_id: str = ""


@dataclass(frozen=True, slots=True)
class OpenProblem:
    """A problem whose cause has not ended, and that is not in an approver's row."""

    verdict: Verdict | None  # None for a note
    message: Sentence
    check_id: str = ""
    may_be_rejection: bool = field(default=False, compare=False)


@dataclass(frozen=True, slots=True)
class PageStatus:
    """The present state of a request, ceremony, batch or transaction."""

    headline: Sentence
    next_action: NextAction
    detail: Sentence | None = None
    people: tuple[PersonStatus, ...] = ()
    problems: tuple[OpenProblem, ...] = ()  # most serious first
    is_sent: bool = True
    is_rejected: bool = False  # whether the headline reports a rejection
    can_correct: bool = False
    can_withdraw: bool = False


@dataclass(frozen=True, slots=True)
class PageFacts:
    """The facts about the selection that the page's state does not contain."""

    session: CoordinatorState
    now: datetime
    hand_over: HandOverState = field(default_factory=HandOverState)
    copied: Collection[str] = ()  # IDs of the ceremonies and request groups
    notes: Sequence[ReplyNote] = ()
    requests: RequestGroup | None = None  # if they are selected
    reviewed: Collection[str] | None = None  # who accepted; None if there was no review
    is_request_open: bool = False
    open_requests: RequestGroup | None = None  # those of the selected tokens, once these ended
    unread: UnreadEntries = field(default_factory=dict, kw_only=True)


_MAX_FINDINGS_PER_CHECK = 100
_TEXT = Sentence("{text}")
_MARKS = ("stop", "doubt", "waiting", "clock", "good", "")  # most important first
_NOT_COPIED = say(
    "It has not been copied to a drive or folder yet. Approvals needed: {needed}."
)


def _whole(reason: str) -> Sentence | str:
    """Return a user's reason as a value that a message does not shorten."""
    return verbatim(reason) if len(reason) > MAX_SHOWN_CHARACTERS else reason


def _whole_rejection(file: RejectionFile) -> Sentence:
    return rejection_message(file).format(reason=_whole(file.rejection.reason))


def page_status(state: CeremonyPageState, facts: PageFacts) -> PageStatus:
    """Return the status of the selected request, ceremony, batch or transaction."""
    is_acting = state.chosen in {state.acting, *state.stepping}
    if facts.requests:
        status = _request_status(facts.requests, facts)
    elif state.batch:
        batch = state.batch_statuses[state.chosen]
        status = _batch_status(batch, state, facts, is_acting=is_acting)
    elif state.ceremony and state.ceremony.is_live:
        status = _live_status([state.ceremony], state, facts)
    elif execution := state.execution:
        can_repeat = may_repeat(execution)
        if isinstance(execution, Ceremony) and execution.review:
            can_repeat = facts.is_request_open and isinstance(execution.stage, TokenUnusable)
        status = _ended_status(
            headline(execution), [execution], state, facts, can_repeat=can_repeat
        )
    else:
        return PageStatus(Sentence(""), NextAction.NEW_OPERATION)
    status = _with_later_rejections(status, facts, _ceremonies(state.shown))
    status = _with_cancelled_tokens(status, facts, _ceremonies(state.shown))
    if facts.open_requests:
        status = _with_later_reviews(status, facts.open_requests, state, facts)
    group = facts.requests or facts.open_requests
    if group and group.repeat_warnings:
        status = _with_repeat_warnings(status, group)
    if facts.unread:
        status = _with_unread(status, state, facts)
    status = _with_certificate_caution(status, state, facts)
    is_rejected = any(problem.check_id == "M28" for problem in status.problems)
    if is_rejected and status.next_action is NextAction.NEW_TOKEN:
        status = replace(status, next_action=NextAction.NONE)
    order = (Verdict.STOP, Verdict.DOUBT, None)
    problems = sorted(dict.fromkeys(status.problems), key=lambda it: order.index(it.verdict))
    return replace(
        status,
        next_action=NextAction.NONE if is_acting else status.next_action,
        problems=tuple(problems),
    )


def _with_certificate_caution(
    status: PageStatus, state: CeremonyPageState, facts: PageFacts
) -> PageStatus:
    """Add the caution about a certificate, which can expire during a review."""
    caution = None
    if facts.requests:
        stored = facts.requests.requests[0]
        caution = chain_caution(stored.output, stored.certificate, facts.now)
    elif shown := state.shown:
        caution = certificate_caution(shown[0].operation, facts.now)
    if caution is None:
        return status
    return replace(status, problems=(*status.problems, OpenProblem(Verdict.DOUBT, caution)))


def _with_unread(status: PageStatus, state: CeremonyPageState, facts: PageFacts) -> PageStatus:
    """Add one note on the selection's unread images and subfolders."""
    ids = pending_operations(state, filter(None, [facts.requests]), only_shown=True)
    entries = {entry for op_id in ids for entry in facts.unread.get(op_id, ())}
    if not entries:
        return status
    note = OpenProblem(None, unread_message(entries), may_be_rejection=True)
    return replace(status, problems=(*status.problems, note))


def without_sheet_notes(status: PageStatus) -> PageStatus:
    """Remove the notes, but no warning, about approvals that have no signed sheet."""
    people = (
        replace(it, detail=None, check_id="")
        if (it.check_id, it.mark) == ("M24", "good")
        else it
        for it in status.people
    )
    problems = (it for it in status.problems if it.check_id != "M24" or it.verdict)
    return replace(status, people=tuple(people), problems=tuple(problems))


def _notes_on(
    ceremonies: Sequence[Ceremony], state: CeremonyPageState, facts: PageFacts
) -> list[ReplyNote]:
    shown = {ceremony.id for ceremony in ceremonies}
    listed = _ceremonies(state.all_executions)
    replaced = [it for it in listed if it.id not in shown and state.current_id(it.id) in shown]
    ids = {ceremony.operation_id for ceremony in (*ceremonies, *replaced)}
    live = [ceremony for ceremony in ceremonies if ceremony.is_live]
    tokens = [it for it in listed if it.operation_id in ids]
    notes = [note for note in facts.notes if note.operation_id in ids]
    unread: list[ReplyNote] = []
    for at, token in enumerate(replaced, 1):
        unread += still_unread(token, [*replaced[at:], *ceremonies], notes)
    earlier = [token for token in tokens if token.id not in shown]
    return open_notes(
        carried_over([*notes, *unread], earlier),
        live,
        (file for it in tokens for file in it.verified_rejections),
        is_complete=all(ceremony.tally.is_complete for ceremony in live),
    )


def _findings_of(ceremony: Ceremony, facts: PageFacts) -> list[FileFinding]:
    notes = (note for note in facts.notes if note.operation_id == ceremony.operation_id)
    return open_findings(ceremony, notes)


def _ceremonies(executions: Iterable[Execution]) -> list[Ceremony]:
    return [execution for execution in executions if isinstance(execution, Ceremony)]


def _finding_problems(findings: Sequence[FileFinding]) -> Iterator[OpenProblem]:
    """Yield each check's first findings, and count its others. The activity log lists all."""
    totals = Counter(finding.check_id for finding in findings)
    seen: Counter[str] = Counter()
    for finding in findings:
        seen[finding.check_id] += 1
        if seen[finding.check_id] <= _MAX_FINDINGS_PER_CHECK:
            yield _problem(finding)
        elif seen[finding.check_id] == _MAX_FINDINGS_PER_CHECK + 1:
            count = totals[finding.check_id] - _MAX_FINDINGS_PER_CHECK
            message = say("More findings like these: {count}.").format(count=count)
            yield replace(_problem(finding), message=message)


def _problem(cause: FileFinding | ReplyNote) -> OpenProblem:
    if isinstance(cause, FileFinding):
        sentence = about_file(cause.file, cause.words)
        is_rejection = cause.check_id == "M29"
        return OpenProblem(
            cause.verdict, sentence, cause.check_id, may_be_rejection=is_rejection
        )
    if cause.cause is NoteCause.EARLIER_TOKEN:
        message = say("{name} signed an earlier token. Ask them to sign the new one.")
        return OpenProblem(cause.verdict, message.format(name=cause.signer), "M12")
    causes = (NoteCause.UNREAD, NoteCause.UNVERIFIED_REJECTION, NoteCause.EARLIER_REJECTION)
    return OpenProblem(cause.verdict, cause.message, may_be_rejection=cause.cause in causes)


# --- Live tokens ---


def _is_sent(ceremony: Ceremony, facts: PageFacts) -> bool:
    """Return whether a token was copied or answered. A QR code may not have been scanned."""
    digest = sha256(ceremony.token.approval_data).digest()
    return (
        ceremony.id in facts.copied
        or bool(token_signers(ceremony) or ceremony.tally.sheet.names)
        or any(file.rejection.token == digest for file in ceremony.verified_rejections)
    )


def _collecting(live: Sequence[Ceremony], facts: PageFacts) -> PageStatus:
    """Return the headline and next action of the token that has the fewest approvals."""
    slowest = max(live, key=lambda ceremony: ceremony.tally.missing)
    whereabouts = None if facts.hand_over.needs_receipt else facts.hand_over.message
    if not any(_is_sent(ceremony, facts) for ceremony in live):
        title = say("Send the token to the approvers")
        detail = _NOT_COPIED.format(needed=slowest.tally.needed)
        if len(live) > 1:
            title = say("Send the tokens to the approvers")
            detail = say("They have not been copied to a drive or folder yet.")
        if facts.hand_over.is_due:
            detail = whereabouts or detail
        return PageStatus(title, NextAction.SEND, detail, is_sent=False)
    if slowest.tally.is_complete:
        is_rejected = any(ceremony.verified_rejections for ceremony in live)
        return PageStatus(
            progress(slowest), NextAction.NONE if is_rejected else NextAction.EXECUTE
        )
    return PageStatus(progress(slowest), NextAction.ADD_REPLIES, whereabouts)


def _live_status(
    parts: Sequence[Ceremony], state: CeremonyPageState, facts: PageFacts
) -> PageStatus:
    """Return the status of a ceremony, or of the ceremonies of one transaction."""
    status = _collecting([part for part in parts if part.is_live], facts)
    notes = _notes_on(parts, state, facts)
    approved_at = state.event_log(state.chosen).approved_at
    rows: dict[str, list[PersonStatus]] = {}
    problems: list[OpenProblem] = []
    for part in parts:
        findings = _findings_of(part, facts)
        barred = part.barred
        for approver_status in _seats(part):
            name = approver_status.voter.name
            row = _rejected(approver_status, part) or _approved(
                approver_status, part, approved_at.get(name)
            )
            if row is None:
                own = [it for it in findings if (it.username or "").lower() == name]
                if own:
                    worst = max(own, key=lambda finding: finding.verdict is Verdict.STOP)
                    findings = [it for it in findings if it.words != worst.words]
                    row = _refused(approver_status, part, worst)
            row = (
                row
                or _noted(approver_status, part, notes)
                or _waiting(
                    approver_status,
                    part,
                    facts,
                    is_sent=status.is_sent,
                    is_excluded=name in barred,
                )
            )
            rows.setdefault(name, []).append(row)
        problems += _finding_problems(findings)
    problems += (_problem(note) for note in notes if note.signer not in rows)
    people = [_whole_row(name, own, parts) for name, own in rows.items()]
    return replace(
        status, people=_rejections_first(people), problems=(*problems, *_veto(parts))
    )


def _veto(ceremonies: Iterable[Ceremony]) -> Iterator[OpenProblem]:
    if vetoed := [*filter(is_vetoed, ceremonies)]:
        has_token = all(ceremony.is_live for ceremony in vetoed)
        yield OpenProblem(None, veto_message(rejected_by(vetoed), has_token=has_token))


# --- The approvers of a token ---


def _rejections_first(people: Iterable[PersonStatus]) -> tuple[PersonStatus, ...]:
    """Sort the rows so that a rejection is visible without scrolling."""
    return tuple(sorted(people, key=lambda person: person.check_id != "M28"))


def _seats(ceremony: Ceremony) -> list[ApproverStatus]:
    """Return the approvers, and the other users who have rejected the operation."""
    approver_statuses = sorted(
        ceremony.approver_statuses,
        key=lambda approver_status: approver_status.voter.verify is None,
    )
    others = {file.rejection.username.lower() for file in ceremony.verified_rejections}
    others -= {approver_status.voter.name for approver_status in approver_statuses}
    return approver_statuses + [
        ApproverStatus(Approver(it), ApprovalState.WAITING) for it in sorted(others)
    ]


def _name(username: str, user: UserRef | None) -> Sentence:
    is_own = user and not user.is_executor and username.lower() == user.username.lower()
    return say("{user} (you)").format(user=username) if is_own else _TEXT.format(text=username)


def _rejected(approver_status: ApproverStatus, ceremony: Ceremony) -> PersonStatus | None:
    rejections = (file.rejection for file in ceremony.verified_rejections)
    reasons = [
        it.reason for it in rejections if it.username.lower() == approver_status.voter.name
    ]
    if not reasons:
        return None
    is_counted = approver_status.state is ApprovalState.APPROVED
    status = say("Both approved and rejected") if is_counted else say("Rejected")
    detail = _TEXT.format(text=_whole("; ".join(dict.fromkeys(reasons))))
    return PersonStatus(
        _name(approver_status.voter.username, ceremony.requester), "stop", status, detail, "M28"
    )


def _approved(
    approver_status: ApproverStatus, ceremony: Ceremony, at: datetime | None
) -> PersonStatus | None:
    if approver_status.state is not ApprovalState.APPROVED:
        return None
    name = _name(approver_status.voter.username, ceremony.requester)
    status = say("Approved")
    if at:
        status = say("Approved {time}").format(time=short_time(at)[11:19])
    if approver_status.voter.username in ceremony.unexcused:
        detail = say("Signed only the token. Ask {name} for the signed sheet.")
        return PersonStatus(
            name, "doubt", status, detail.format(name=approver_status.voter.username), "M24"
        )
    if approver_status.voter.username in ceremony.token_only:
        return PersonStatus(name, "good", status, say("Signed only the token"), "M24")
    return PersonStatus(name, "good", status)


def _refused(
    approver_status: ApproverStatus, ceremony: Ceremony, finding: FileFinding
) -> PersonStatus:
    status = say("Signed only the token") if finding.check_id == "M24" else say("Not accepted")
    return PersonStatus(
        _name(approver_status.voter.username, ceremony.requester),
        "stop",
        status,
        finding.words,
        finding.check_id,
    )


def _noted(
    approver_status: ApproverStatus, ceremony: Ceremony, notes: Sequence[ReplyNote]
) -> PersonStatus | None:
    own = [note for note in notes if note.signer == approver_status.voter.name]
    if not own:
        return None
    name = _name(approver_status.voter.username, ceremony.requester)
    if mistake := next((it for it in own if it.cause is not NoteCause.EARLIER_TOKEN), None):
        return PersonStatus(name, "stop", say("Not accepted"), mistake.message)
    status = say("Signed an earlier token")
    if any(note.token_number == ceremony.token_number - 1 for note in own):
        status = say("Signed the previous token")
    if ceremony.tally.is_complete:
        return PersonStatus(name, "waiting", status)
    return PersonStatus(name, "doubt", status, own[-1].message)


def _waiting(
    approver_status: ApproverStatus,
    ceremony: Ceremony,
    facts: PageFacts,
    *,
    is_sent: bool,
    is_excluded: bool,
) -> PersonStatus:
    name = _name(approver_status.voter.username, ceremony.requester)
    if ceremony.tally.is_complete and (is_excluded or approver_status.voter.verify is None):
        return PersonStatus(name, "waiting", say("Cannot approve"))
    if is_excluded:
        detail = say("The policy does not allow the requester to approve")
        return PersonStatus(name, "waiting", say("Cannot approve"), detail)
    if approver_status.voter.verify is None:
        detail = say("Public key unknown, so an approval cannot be verified")
        return PersonStatus(name, "waiting", say("Cannot approve"), detail)
    if facts.reviewed and approver_status.voter.name in facts.reviewed:
        status = say("Reviewed, not confirmed") if is_sent else say("Reviewed")
        return PersonStatus(name, "clock", status)
    return PersonStatus(name, "waiting", say("No reply")) if is_sent else PersonStatus(name)


def _whole_row(
    name: str, rows: Sequence[PersonStatus], parts: Sequence[Ceremony]
) -> PersonStatus:
    """Return a user's row for all tokens. An approval is complete only if it covers each."""
    row = min(rows, key=lambda it: (it.check_id != "M28", _MARKS.index(it.mark)))
    done = sum(vote.voter.name == name for part in parts for vote in part.tally.votes)
    if row.mark == "stop" or done in (0, len(parts)):
        return row
    detail = say("Approved {done} of {count} signatures. Add the other signed files.")
    return PersonStatus(
        row.name, "doubt", say("Incomplete"), detail.format(done=done, count=len(parts))
    )


# --- Operations that have ended ---


def _ended_status(
    title: Sentence,
    executions: Sequence[Execution],
    state: CeremonyPageState,
    facts: PageFacts,
    *,
    can_repeat: bool,
) -> PageStatus:
    if not isinstance(facts.session, LoggedIn):
        action = NextAction.LOG_IN
    elif any(state.is_unsaved(execution.id) for execution in executions):
        action = NextAction.SAVE_RESULT
    elif any(isinstance(it.stage, OutcomeUnknown | SignatureUnverified) for it in executions):
        action = NextAction.NONE
    elif facts.hand_over.needs_receipt and facts.hand_over.is_due:
        action = NextAction.SAVE_RECEIPT
    else:
        action = NextAction.NEW_TOKEN if can_repeat else NextAction.NEW_OPERATION
    ceremonies = _ceremonies(executions)
    findings = [finding for it in ceremonies for finding in _findings_of(it, facts)]
    problems = (
        *_objections(ceremonies),
        *_finding_problems(findings),
        *map(_problem, _notes_on(ceremonies, state, facts)),
    )
    return PageStatus(title, action, problems=problems)


def _with_later_rejections(
    status: PageStatus, facts: PageFacts, ceremonies: Sequence[Ceremony]
) -> PageStatus:
    """Add the rejections that were received after the tokens had ended unused."""
    requests = facts.open_requests.requests if facts.open_requests else ()
    files = [file for stored in requests for file in stored.rejections]
    unused = {it.operation_id for it in ceremonies if isinstance(it.stage, TokenUnusable)}
    for note in facts.notes:
        if note.verified_rejection and note.rejected_ids & unused:
            files.append(note.verified_rejection)
    known = {_whole_rejection(file) for it in ceremonies for file in it.verified_rejections}
    stated = map(_whole_rejection, files)
    later = [
        OpenProblem(Verdict.STOP, message, "M28") for message in stated if message not in known
    ]
    return replace(status, problems=(*later, *status.problems))


def _with_later_reviews(
    status: PageStatus, group: RequestGroup, state: CeremonyPageState, facts: PageFacts
) -> PageStatus:
    """Add the problems with a request's replies that arrived while it had no live token."""
    tokens = {it.id for it in _ceremonies(state.all_executions) if group.has(it)}
    notes = (it for it in _request_notes(group, facts) if tokens.isdisjoint(it.live_ids))
    return replace(status, problems=(*status.problems, *map(_problem, notes)))


def _with_cancelled_tokens(
    status: PageStatus, facts: PageFacts, ceremonies: Sequence[Ceremony]
) -> PageStatus:
    """Say that a cancelled token is still valid, and suggest no request that it may block."""
    if not isinstance(facts.session, LoggedIn) or any(it.is_live for it in ceremonies):
        return status
    valid = [it for it in facts.session.cancelled if facts.now < it.deadline.at]
    unused = {it.id: it for it in ceremonies if isinstance(it.stage, TokenUnusable)}
    services: set[str] = {it.operation.service for it in unused.values()}
    if status.next_action is NextAction.REQUEST_TOKEN and facts.requests:
        services.add(facts.requests.requests[0].sheet.service)
    if any(it.operation.service in services.difference(KEY_SERVICES) for it in valid):
        action = NextAction.NONE
        message = say(
            "A cancelled token stays valid until it expires or you log out, and the cluster"
            " refuses another one for the same service. To continue now, use Delete tokens..."
            " under Cluster details on the Team tab."
        )
    elif any(it.id in unused or (facts.requests and facts.requests.has(it)) for it in valid):
        # Some clusters also allow only one key token.
        action = NextAction.NEW_OPERATION if unused else status.next_action
        message = say(
            "A cancelled token stays valid on the cluster until it expires or you log out."
        )
    else:
        return status
    requesting = (NextAction.NEW_TOKEN, NextAction.REQUEST_TOKEN, NextAction.NEW_OPERATION)
    if status.next_action in requesting:
        status = replace(status, next_action=action, detail=None)
    return replace(status, problems=(*status.problems, OpenProblem(None, message)))


def _with_repeat_warnings(status: PageStatus, group: RequestGroup) -> PageStatus:
    """Warn that a request's content was executed separately, and suggest no further token."""
    warnings = (OpenProblem(Verdict.DOUBT, message) for message in group.repeat_warnings)
    if status.next_action in (NextAction.NEW_TOKEN, NextAction.REQUEST_TOKEN):
        status = replace(status, next_action=NextAction.NONE, detail=None)
    return replace(status, problems=(*warnings, *status.problems))


def _objections(ceremonies: Sequence[Ceremony]) -> Iterator[OpenProblem]:
    for ceremony in ceremonies:
        for file in ceremony.verified_rejections:
            yield OpenProblem(Verdict.STOP, _whole_rejection(file), "M28")
        if ceremony.override_reason is not None:
            reason = override_message(ceremony.override_reason)
            if ceremony.unexcused and not ceremony.verified_rejections:
                yield OpenProblem(Verdict.DOUBT, reason, "M24")
            else:
                yield OpenProblem(Verdict.STOP, reason, "M28")
    used = [it for it in ceremonies if not isinstance(it.stage, TokenUnusable)]
    if names := sorted({name for ceremony in used for name in ceremony.unexcused}):
        yield OpenProblem(Verdict.DOUBT, token_only_message(names), "M24")
    if names := sorted({name for ceremony in used for name in ceremony.excused}):
        message = say("Signed only the token: {names}").format(names=", ".join(names))
        yield OpenProblem(None, message, "M24")


# --- Batches and transactions ---


def _batch_status(
    batch: BatchStatus, state: CeremonyPageState, facts: PageFacts, *, is_acting: bool
) -> PageStatus:
    title = headline_of(batch, is_acting=is_acting)
    executions = [file.execution for file in batch.file_statuses if file.execution]
    ceremonies = _ceremonies(executions)
    if not batch.live:
        is_open = batch.batch.items[0].review is None or facts.is_request_open
        status = _ended_status(
            title, executions, state, facts, can_repeat=is_open and bool(batch.undone)
        )
    elif batch.batch.transaction:
        status = _live_status(ceremonies, state, facts)
    else:
        status = _live_files_status(title, batch, facts)
    if state.has_files:
        notes = map(_problem, _notes_on(ceremonies, state, facts))
        problems = (*_file_problems(batch, facts), *notes, *_veto(ceremonies))
        status = replace(status, problems=problems)
    return replace(status, headline=title, detail=None) if is_acting else status


def _live_files_status(title: Sentence, batch: BatchStatus, facts: PageFacts) -> PageStatus:
    status = _collecting(batch.live, facts)
    is_rejected = bool(rejected_by(batch.live))
    if status.is_sent or is_rejected or batch.is_blocked or batch.signed:
        status = replace(status, headline=title)
    if signable(batch) and not is_rejected:
        return replace(status, next_action=NextAction.EXECUTE)
    if unsent := sum(not _is_sent(ceremony, facts) for ceremony in batch.live):
        if status.headline == title:
            detail = say("Tokens not copied to a drive or folder yet: {count}")
            status = replace(status, detail=detail.format(count=unsent))
        return replace(status, next_action=NextAction.SEND)
    return status


def _file_problems(batch: BatchStatus, facts: PageFacts) -> Iterator[OpenProblem]:
    """Yield each rejection in a batch once, and the problems that no file's row states."""
    rejected: dict[Sentence, list[str]] = {}
    findings: list[FileFinding] = []
    for file in batch.file_statuses:
        if not isinstance(ceremony := file.execution, Ceremony):
            continue
        in_row = (file.message, dict(file.message.values).get("why"))
        for sentence in dict.fromkeys(map(_whole_rejection, ceremony.verified_rejections)):
            rejected.setdefault(sentence, []).append(file.item.operation.payload.name)
        findings += (it for it in _findings_of(ceremony, facts) if it.words not in in_row)
    for sentence, files in rejected.items():
        count = say("{count} files").format(count=len(files))
        subject = count if len(files) == len(batch.file_statuses) > 1 else ", ".join(files)
        message = say("{file}: {words}").format(file=subject, words=sentence)
        yield OpenProblem(Verdict.STOP, message, "M28")
    yield from _finding_problems(findings)
    if names := sorted({name for ceremony in batch.live for name in ceremony.excused}):
        yield OpenProblem(None, excused_message(names), "M24")


# --- Requests ---


def _request_status(group: RequestGroup, facts: PageFacts) -> PageStatus:
    replies: dict[str, list[ReviewerStatus]] = {}
    for review in group.statuses:
        for reply in review.reviewers:
            replies.setdefault(reply.voter.name, []).append(reply)
    is_sent = group.id in facts.copied or any(
        stored.request.signatures
        or any(file.rejection.token == stored.request.digest for file in stored.rejections)
        for stored in group.requests
    )
    title = say("{ready} of {needed} ready").format(ready=group.ready, needed=group.needed)
    is_rejected = any(stored.rejections for stored in group.requests)
    action = NextAction.NONE
    detail = None
    if facts.now >= group.until:
        detail = say("The review period has ended. Withdraw the operation and send it again.")
    elif not is_sent:
        title = say("Send the operation to the approvers")
        action = NextAction.SEND
        detail = _NOT_COPIED.format(needed=group.needed)
    elif not group.is_reviewed:
        action = NextAction.ADD_REPLIES
        detail = facts.hand_over.message
    elif not is_rejected and group.obstacle(facts.session, facts.now) is None:
        action = NextAction.REQUEST_TOKEN
        detail = say("Request the token when the approvers are available to confirm.")
    user = facts.session.user if isinstance(facts.session, LoggedIn) else None
    people = (_reviewer(rows, group, user, is_sent=is_sent) for rows in replies.values())
    problems = tuple(_request_problems(group, facts))
    return PageStatus(title, action, detail, _rejections_first(people), problems, is_sent)


def _request_notes(group: RequestGroup, facts: PageFacts) -> list[ReplyNote]:
    ids = {stored.operation_id for stored in group.requests}
    rejections = [file for stored in group.requests for file in stored.rejections]
    has_enough = group.ready >= group.needed
    notes = (
        it for it in facts.notes if it.operation_id in ids and ids.isdisjoint(it.rejected_ids)
    )
    return open_notes(notes, (), rejections, is_in_review=True, is_complete=has_enough)


def _request_problems(group: RequestGroup, facts: PageFacts) -> Iterator[OpenProblem]:
    rejections = [file for stored in group.requests for file in stored.rejections]
    yield from map(_problem, _request_notes(group, facts))
    if notice := group.lost_token_notice(facts.now):
        yield OpenProblem(Verdict.DOUBT, notice)
    unmet = sorted({name for review in group.statuses for name in review.unmet})
    if unmet and group.ready >= group.needed:
        message = say("The policy requires approval from {names}.")
        yield OpenProblem(Verdict.DOUBT, message.format(names=", ".join(unmet)))
    if rejections and isinstance(facts.session, LoggedIn) and facts.session.user.is_executor:
        names = sorted({file.rejection.username.lower() for file in rejections})
        yield OpenProblem(None, veto_message(", ".join(names), has_token=False))


def _reviewer(
    replies: Sequence[ReviewerStatus],
    group: RequestGroup,
    user: UserRef | None,
    *,
    is_sent: bool,
) -> PersonStatus:
    voter = replies[0].voter
    name = _name(voter.username, user)
    if reasons := tuple(_reasons(voter.name, group)):
        return PersonStatus(name, "stop", say("Rejected"), _TEXT.format(text=reasons), "M28")
    if reply := next((it for it in replies if it.state is ReplyState.NOT_COUNTED), None):
        return PersonStatus(name, "doubt", say("Does not count"), _TEXT.format(text=reply.why))
    accepted = sum(it.state is ReplyState.ACCEPTED for it in replies)
    if accepted == len(group.requests):
        return PersonStatus(name, "good", say("Ready"))
    if accepted:
        detail = say("Reviewed {done} of {count} files").format(
            done=accepted, count=len(group.requests)
        )
        return PersonStatus(name, "clock", say("Waiting"), detail)
    if voter.username in group.non_reviewers:
        return PersonStatus(name, "waiting", say("Signs only the token"))
    return PersonStatus(name, "waiting", say("No reply")) if is_sent else PersonStatus(name)


def _reasons(name: str, group: RequestGroup) -> Iterator[Sentence]:
    """Yield each of a user's reasons for rejecting, with the files if there are several."""
    titles: dict[str, list[Sentence]] = {}
    for stored in group.requests:
        for file in stored.rejections:
            if file.rejection.username.lower() == name:
                titles.setdefault(file.rejection.reason, []).append(request_title(stored))
    for reason, files in titles.items():
        if len(group.requests) > 1:
            yield say("{file}: {words}").format(file=tuple(files), words=_whole(reason))
        else:
            yield _TEXT.format(text=_whole(reason))
