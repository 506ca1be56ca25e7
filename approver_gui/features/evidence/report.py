# SPDX-License-Identifier: Apache-2.0
"""Reports on ceremonies and requests for later audits, as plain data.

A report includes the token's digest, even while the token is valid: approvers read it aloud
anyway, and the token cannot be derived from it. It never includes the approval data, the
approvals or the resulting signature, which may be valuable. It gives the signature's SHA-256
instead, so that a file can be compared. The HTML page is self-contained, escapes all text and
prints as displayed.
"""

import hashlib
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from itertools import chain

from approver_gui.errors import KeyStoreError
from approver_gui.features.evidence.history import (
    EXECUTED,
)
from approver_gui.features.evidence.rejections import (
    PastRejection,
    ceremony_rejections,
    unverified_at_execution,
)
from approver_gui.flows.ceremony.collecting import ID_DIGITS
from approver_gui.flows.ceremony.model import (
    Ceremony,
    Collecting,
    DirectOperation,
    Executed,
    OutcomeUnknown,
    ReadyToExecute,
    Receipt,
    SignatureUnverified,
    TokenUnusable,
    status_of,
)
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.record import CoordinatorRecord
from approver_gui.flows.ceremony.rejections.late_rejections import late_in_record, late_status
from approver_gui.flows.ceremony.rejections.objections import (
    objection_facts,
    override_message,
    token_only_message,
)
from approver_gui.flows.ceremony.sheets import question
from approver_gui.journal import Entry, Fact, JournalEvent
from approver_gui.keys.pem import public_der
from approver_gui.keys.team.roster import Roster
from approver_gui.payloads.history.comparing import fact_name
from approver_gui.signing.checks import Verdict, service_of, with_earliest_time
from approver_gui.text import (
    Sentence,
    first_words,
    grouped_hex,
    safe_text,
    say,
    utc,
)
from approver_gui.tokens.findings import VERDICT_LABELS
from approver_gui.tokens.statements import records

REHEARSAL = say("embedded cluster (for rehearsals, not an HSM)")

Value = Sentence | str | datetime | bytes
"""A cell value: a message, untrusted text, an aware time or a digest to read aloud."""


@dataclass(frozen=True, slots=True)
class ReportContext:
    """The information for a report that is not part of the ceremony itself."""

    cluster: str
    is_embedded: bool
    roster: Roster
    entries: Sequence[Entry]  # entries of other ceremonies are ignored
    last_seal: str  # the journal's last seal, in hex; empty if unknown
    made_at: datetime
    part_ids: Sequence[str] = ()  # the ceremonies of the same transaction, in order
    record: CoordinatorRecord | None = None  # the record of the ceremony's operation
    operation_id: str = ""  # if set, the title has it instead of the ceremony's or request's ID


@dataclass(frozen=True, slots=True)
class Section:
    """One section of a report: labelled values, a table or a note."""

    title: Sentence
    rows: tuple[tuple[Sentence, Value], ...] = ()
    columns: tuple[Sentence, ...] = ()  # table headings; each line has one cell per column
    lines: tuple[tuple[Value, ...], ...] = ()
    note: Sentence | None = None


@dataclass(frozen=True, slots=True)
class Report:
    """The report on one ceremony or request, for archiving."""

    title: Sentence
    what: Sentence
    verdict: Verdict  # GOOD if executed and verified; STOP if the result must not be relied on
    outcome: Sentence
    banner: Sentence | None  # notice that the ceremony was a rehearsal
    sections: tuple[Section, ...]
    approvers: tuple[str, ...] = ()  # the users whose approvals were counted

    @property
    def approved_by(self) -> Sentence | None:
        message = say("Approved by {names}.")
        if self.verdict is not Verdict.GOOD:  # They may not have reached the quorum.
            message = say("Approvals were received from {names}.")
        return message.format(names=self.approvers) if self.approvers else None


Rows = Iterable[tuple[Sentence, Value]]


# --- Sections shared by reports on this run and on earlier runs ---


def request_section(
    needed: int, rows: Iterable[tuple[Sentence, Value | None]], note: Sentence | None = None
) -> Section:
    """Return the section that describes the request, omitting unknown values."""
    count = say("{count} approvals").format(count=needed) if needed else say("none")
    known = [(label, value) for label, value in rows if value is not None]
    last = (say("Approvals needed"), count)
    return Section(say("Request"), (*known, last), note=note)


def review_section(entries: Iterable[Entry]) -> tuple[Section, ...]:
    """Return the section on the review that preceded the token, if there was one."""
    fixed = first_entry(entries, JournalEvent.OPERATION_FIXED)
    if not fixed.text("review_request"):
        return ()
    rows: tuple[tuple[Sentence, Value], ...] = (
        (say("SHA-256 of the request"), digest_line(fixed.text("review_request"))),
        (say("Requested"), fixed.text("requested_at")),
        (say("Accepted by"), ", ".join(fixed.texts("accepted_by")) or say("no one")),
        *((say("Rejected by"), rejection) for rejection in fixed.texts("rejections")),
    )
    note = say(
        "These replies were verified before the token was issued. They are not approvals."
    )
    return (Section(say("Review before the token was issued"), rows, note=note),)


def other_signatures(ceremony_id: str, context: ReportContext) -> tuple[Section, ...]:
    """Return the section that lists a transaction's other ceremonies, if it needs any."""
    fixed = start_entry(entries_about(ceremony_id, context.entries))
    own = fixed.amount("part")
    parts = fixed.amount("parts")
    if parts <= 1:
        return ()
    ids = dict(enumerate(context.part_ids, 1))
    lines = tuple(
        (str(part), ids.get(part, NOT_NOTED)) for part in range(1, parts + 1) if part != own
    )
    note = say(
        "This report covers only signature {part} of {parts}. Each of the other signatures has"
        " its own ceremony and report."
    ).format(part=own, parts=parts)
    title = say("Other signatures")
    columns = (say("Signature"), say("Ceremony"))
    return (Section(title, columns=columns, lines=lines, note=note),)


def requester_row(user: str, role: Value) -> tuple[Sentence, Value]:
    return say("Requester"), say("{user} ({role})").format(user=user, role=role)


def to_be_signed(
    file: str,
    kind: Value | None,
    facts: Iterable[tuple[str, str]],
    sha256: Value,
    sent_as: Value,
    *,
    is_signed: bool,
) -> Iterator[tuple[Sentence, Value | None]]:
    yield say("Signed file") if is_signed else say("File to be signed"), file
    yield say("Content type"), kind
    yield from ((fact_name(name), value) for name, value in facts)
    yield say("SHA-256 of the file"), sha256
    yield say("Sent as"), sent_as


def until_row(time: Value, source: Value) -> tuple[Sentence, Value]:
    return say("Valid until"), say("{time} ({source})").format(time=time, source=source)


def approvals_section(
    columns: tuple[Sentence, ...], lines: Iterable[tuple[Value, ...]], note: Sentence
) -> Section:
    if rows := tuple(lines):
        return Section(say("Approvals"), columns=columns, lines=rows, note=note)
    return Section(say("Approvals"), note=say("No approval was counted."))


def first_counted(entries: Iterable[Entry]) -> Mapping[str, datetime]:
    """Return the time at which each approver's approval was first counted."""
    times: dict[str, datetime] = {}
    for entry in entries:
        for name in entry.texts("approvers"):
            times.setdefault(name.lower(), entry.at)
    return times


def result_section(rows: Rows = (), checks: Sequence[Sentence] = ()) -> Section:
    """Return the result section, with steps to follow if the outcome is unknown."""
    result_rows = tuple(rows)
    return Section(
        say("Result"),
        result_rows,
        columns=(say("Step"), say("What to check")) if checks else (),
        lines=tuple((str(at), check) for at, check in enumerate(checks, 1)),
        note=None if result_rows or checks else say("Nothing was executed."),
    )


def signature_rows(sha256: Value, verified: Sentence | None) -> Rows:
    yield say("Signature's SHA-256"), sha256
    yield say("Verified"), verified or say("NO: it does not verify with the public key")


def journal_rows(ceremony_id: str, last: Rows, context: ReportContext) -> Rows:
    if context.operation_id:
        yield say("Operation ID"), context.operation_id
    yield say("Ceremony"), ceremony_id
    yield from last
    yield from report_rows(context)


def report_rows(context: ReportContext) -> Rows:
    if any(entry.is_archived for entry in context.entries[:1]):
        yield say("Journal"), say("archived, so its hash chain may be broken")
    if context.last_seal:
        yield say("Seal of the journal's last entry"), digest_in(context.last_seal)
    yield say("Report created"), context.made_at


def entries_about(ceremony_id: str, entries: Iterable[Entry]) -> Sequence[Entry]:
    """Return the journal entries of a ceremony.

    The ceremony ID is a prefix of the seal of the ceremony's first entry.
    """
    return [
        entry
        for entry in entries
        if entry.facts.get("ceremony") == ceremony_id
        or (
            entry.event == JournalEvent.OPERATION_FIXED
            and entry.seal[:ID_DIGITS] == ceremony_id
        )
    ]


def first_entry(entries: Iterable[Entry], *events: str) -> Entry:
    """Return the first entry for one of some events, or an empty entry if there is none."""
    nothing = Entry(0, datetime.fromtimestamp(0, UTC), events[0], {}, "", "")
    return next((entry for entry in entries if entry.event in events), nothing)


def start_entry(entries: Iterable[Entry]) -> Entry:
    return first_entry(entries, JournalEvent.OPERATION_FIXED, JournalEvent.RECEIPT_STORED)


def digest_in(text: str) -> Value:
    """Convert a hex digest to bytes, or return the text unchanged if it is not hex."""
    try:
        return bytes.fromhex(text) or text
    except ValueError:
        return text


def digest_line(digest: Value) -> Value:
    """Format a digest as hex groups on one line, without comparison words."""
    value = digest_in(digest) if isinstance(digest, str) else digest
    return value_text(value) if isinstance(value, bytes) else value


_NOT_KNOWN = say("unknown")
NOT_NOTED = say("not recorded")


# --- Reports on this run ---


def report_of_ceremony(ceremony: Ceremony, context: ReportContext) -> Report:
    sections = _approvals(ceremony, context), *_refused(ceremony)
    report = _report(ceremony, context, ceremony.tally.needed, _token(ceremony), *sections)
    approvers = tuple(vote.voter.username for vote in ceremony.tally.votes)
    report = replace(report, approvers=approvers)
    is_overridden = ceremony.override_reason is not None
    facts = objection_facts(ceremony)
    recorded = recorded_rejections(ceremony.id, context)
    entries = entries_about(ceremony.id, context.entries)
    report = with_objections(report, facts, recorded, entries, is_overridden=is_overridden)
    return with_late(report, ceremony.id, context)


def with_late(report: Report, ceremony_id: str, context: ReportContext) -> Report:
    """Start a report's outcome with the rejections that arrived after the execution."""
    late = (
        late_in_record(context.record, ceremony_id, context.entries) if context.record else ()
    )
    if not late:
        return report
    message = Sentence("{status}. {outcome}").format(
        status=late_status(late), outcome=report.outcome
    )
    rows = [
        (
            (say("Rejected by"), f"{it.recorded.username}: {it.recorded.reason}")
            if it.is_verified
            else (VERDICT_LABELS[Verdict.DOUBT.value], it.message()),
            (say("Status"), it.advice()),
        )
        for it in late
    ]
    section = Section(late_status(late), tuple(row for pair in rows for row in pair))
    verdict = Verdict.STOP if report.verdict is Verdict.STOP else Verdict.DOUBT
    return replace(
        report, outcome=message, verdict=verdict, sections=(section, *report.sections)
    )


def recorded_rejections(ceremony_id: str, context: ReportContext) -> Sequence[PastRejection]:
    return ceremony_rejections(context.record, ceremony_id) if context.record else ()


def rejections_section(
    recorded: Sequence[PastRejection], summaries: Iterable[str], note: Sentence | None = None
) -> tuple[Section, ...]:
    """Return the section on rejections, if there are any.

    ``summaries`` have the form "user: reason". Version 0.2.0 recorded nothing else.
    """
    known = {rejection.summary for rejection in recorded}
    rows: list[tuple[Sentence, Value]] = [
        (say("Rejected by"), summary) for summary in summaries if summary not in known
    ]
    for rejection in recorded:
        received = say("{file}, received at {time}. {state}").format(
            file=rejection.file, time=rejection.recorded.added.at, state=rejection.message()
        )
        rows += ((say("Rejected by"), rejection.summary), (say("Rejection of"), received))
    return (Section(say("Rejections"), tuple(rows), note=note),) if rows else ()


def with_objections(
    report: Report,
    facts: Mapping[str, Fact],
    recorded: Sequence[PastRejection],
    entries: Iterable[Entry],
    *,
    is_overridden: bool,
) -> Report:
    """Add the rejections and token-only approvals to the start of a report."""
    rejections = facts.get("rejections")
    token_only = facts.get("token_only")
    summaries = rejections if isinstance(rejections, tuple) else ()
    reason = override_message(str(facts.get("override_reason", "")))
    note = reason if is_overridden and summaries else None
    sections = [*rejections_section(recorded, summaries, note)]
    unverified = unverified_at_execution(entries)
    if unverified or (is_overridden and facts.get("override_reason") and not summaries):
        rows = tuple((VERDICT_LABELS[Verdict.DOUBT.value], it) for it in (*unverified, reason))
        title = say("Rejections that could not be verified") if unverified else say("Warnings")
        sections.append(Section(title, rows))
    is_rejected = summaries or any(rejection.applies for rejection in recorded)
    if is_rejected or unverified:
        outcome = say("An approver may have rejected this operation. {outcome}")
        if is_rejected:
            outcome = say("An approver rejected this operation. {outcome}")
        verdict = Verdict.DOUBT if report.verdict is Verdict.GOOD else report.verdict
        report = replace(
            report, verdict=verdict, outcome=outcome.format(outcome=report.outcome)
        )
    if token_only and isinstance(token_only, tuple):
        warning = (VERDICT_LABELS[Verdict.DOUBT.value], token_only_message(token_only))
        sections.append(Section(say("Approvals without a signed sheet"), (warning,)))
    return replace(report, sections=(*sections, *report.sections))


def report_of_direct_operation(run: DirectOperation, context: ReportContext) -> Report:
    return _report(run, context, 0)


def _report(
    execution: Ceremony | DirectOperation,
    context: ReportContext,
    needed: int,
    *sections: Section,
) -> Report:
    status = status_of(execution.stage)
    verdict = status.verdict
    outcome = status.message
    if response := dict(outcome.values).get("said"):  # The report already names the operation.
        outcome = EXECUTED.format(result=say("Cluster response: {said}.").format(said=response))
    if verdict is None:  # a later reader cannot see how the ceremony ended
        message = say("{words} This is not the final report.")
        verdict = Verdict.DOUBT
        outcome = message.format(words=outcome)
    title = say("Report on ceremony {id}")
    if context.operation_id:
        title = say("Report on operation {id}")
    return Report(
        title=title.format(id=context.operation_id or execution.id),
        what=execution.operation.sentence(),
        verdict=verdict,
        outcome=outcome,
        banner=REHEARSAL if context.is_embedded else None,
        sections=(
            _asked(execution, context, needed),
            *other_signatures(execution.id, context),
            *review_section(entries_about(execution.id, context.entries)),
            *sections,
            _result(execution),
            _journal(execution.id, context),
        ),
    )


def _asked(
    execution: Ceremony | DirectOperation, context: ReportContext, needed: int
) -> Section:
    operation = execution.operation
    requester = execution.requester
    rows: list[tuple[Sentence, Value | None]] = [
        (
            say("Cluster"),
            execution.known_cluster.label() if execution.known_cluster else context.cluster,
        ),
        requester_row(requester.username, requester.role),
    ]
    if isinstance(execution, Ceremony):
        sheet = execution.sheet.sheet
        rows.append((say("Reason"), sheet.reason or say("none given")))
        rows.append((say("Question put to approvers"), question(operation, sheet)))
    if operation.key:
        rows.append((say("Key"), operation.key.display_name()))
    if isinstance(operation, SignPayload):
        payload = operation.payload
        preview = operation.payload.preview()
        kind, facts = (preview.kind, preview.comparable_facts.facts) if preview else (None, ())
        known = payload.name, kind, facts, payload.sha256, payload.description()
        rows.extend(to_be_signed(*known, is_signed=isinstance(execution.stage, Executed)))
    return request_section(needed, rows)


def _token(ceremony: Ceremony) -> Section:
    token = ceremony.token
    deadline = ceremony.deadline
    times = {record.issued_at for record in with_earliest_time(records(token))} - {None}
    issued = (times.pop() if len(times) == 1 else None) or say("could not be decoded")
    rows: tuple[tuple[Sentence, Value], ...] = (
        (say("Service"), service_of(token) or _NOT_KNOWN),
        (say("Digest"), token.digest),
        (say("Requested"), ceremony.requested_at),
        (say("Issued (cluster time)"), issued),
        until_row(deadline.at, deadline.source.label()),
    )
    note = say(
        "The digest is included only for comparison. The token cannot be rebuilt from this"
        " report, which contains neither the token's approval data nor the approvers'"
        " signatures."
    )
    return Section(say("Token"), rows, note=note)


def _approvals(ceremony: Ceremony, context: ReportContext) -> Section:
    keys = {(member.username, member.role): member.key for member in context.roster.members}
    added = first_counted(entries_about(ceremony.id, context.entries))
    lines: list[tuple[Value, ...]] = []
    for voter in (vote.voter for vote in ceremony.tally.votes):
        key = keys.get((voter.name, voter.role or ""))
        begins = first_words(key.fingerprint()) if key else _NOT_KNOWN
        voter_cells = voter.username, voter.role or _NOT_KNOWN, voter.person or _NOT_KNOWN
        lines.append((*voter_cells, begins, added.get(voter.name, NOT_NOTED)))
    columns = (say("User"), say("Role"), say("Person"), say("Comparison words"), say("Added"))
    verified = say(
        "Each approval was verified on this computer with the user's key from the roster."
    )
    names = ", ".join(sorted(ceremony.tally.sheet.names)) or say("no one")
    note = say("{note} The whole operation, not just the token, was approved by: {names}.")
    note = note.format(note=verified, names=names)
    return approvals_section(columns, lines, note)


def _refused(ceremony: Ceremony) -> Iterator[Section]:
    original = say("the original")
    whole = say("the whole file")
    lines: tuple[tuple[Value, ...], ...] = tuple(
        (finding.file or original, finding.username or whole, finding.check_id, finding.words)
        for finding in ceremony.tally.findings
        if finding.verdict is not Verdict.GOOD
    )
    if lines:
        columns = (say("File"), say("Claimed user"), say("Finding"), say("Finding"))
        yield Section(
            say("Warnings and items that were not counted"), columns=columns, lines=lines
        )


def _result(execution: Ceremony | DirectOperation) -> Section:
    match execution.stage:
        case Executed(receipt):
            return result_section(_executed(receipt, execution.public_pem))
        case SignatureUnverified(signature=signature):
            rows = signature_rows(hashlib.sha256(signature).digest(), None)
            return result_section(chain(rows, _public_key(execution.public_pem)))
        case OutcomeUnknown(checks=checks):
            return result_section(checks=checks)
        case Collecting() | ReadyToExecute() | TokenUnusable():
            return result_section()


def _executed(receipt: Receipt, public_pem: bytes | None) -> Rows:
    yield say("Executed"), receipt.at
    if receipt.forms is None:
        return
    raw = receipt.forms.raw
    der = receipt.forms.der
    wanted = receipt.wanted
    message = say("yes, on this computer, with the previously exported public key")
    yield from signature_rows(hashlib.sha256(raw).digest(), message)
    yield from _public_key(public_pem)
    if der != raw:
        yield say("SHA-256 of the DER signature"), digest_line(hashlib.sha256(der).digest())
    form = say("{form}, {size} bytes").format(form=receipt.output.value, size=len(wanted))
    yield say("Output format"), form
    yield say("SHA-256 of that file"), digest_line(hashlib.sha256(wanted).digest())


def _public_key(pem: bytes | None) -> Rows:
    if pem is None:
        return
    try:
        data = public_der(pem)
    except KeyStoreError:
        data = pem
    yield say("Public key's SHA-256"), digest_line(hashlib.sha256(data).digest())


def _journal(ceremony_id: str, context: ReportContext) -> Section:
    last: Rows = ()
    if entries := entries_about(ceremony_id, context.entries):
        number = str(entries[-1].number)
        seal = digest_line(entries[-1].seal)
        last = (say("Last entry of the ceremony"), number), (say("Seal of that entry"), seal)
    note = say(
        "The journal records every step of this ceremony. To check that the journal is"
        " intact, compare its seals with the ones in this report. CloudHSM does not log"
        " signing operations, so a missing audit log entry proves nothing."
    )
    return Section(
        say("The journal"), tuple(journal_rows(ceremony_id, last, context)), note=note
    )


# --- HTML output ---

type Translate = Callable[[str], str]


def value_text(value: Value, translate: Translate = str) -> str:
    """Return a value as safe single-line text. A digest is shown only in hex."""
    match value:
        case Sentence():
            return value.render(translate)
        case datetime():
            return utc(value)
        case bytes():
            return grouped_hex(value, 2 * len(value))
        case str():
            return safe_text(value)
