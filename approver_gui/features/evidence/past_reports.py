# SPDX-License-Identifier: Apache-2.0
"""Reports on earlier runs, requests and policy changes, and the choice of a report.

They are based only on the journal, and nothing is verified again. A separate section lists what
the journal cannot show.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress

from approver_gui.features.evidence.history import (
    EXECUTED_OUTCOMES,
    JournalledCeremony,
    JournalledOutcome,
    PastExecution,
    PastPolicyChange,
)
from approver_gui.features.evidence.rejections import (
    PastRequest,
)
from approver_gui.features.evidence.report import (
    NOT_NOTED,
    REHEARSAL,
    Report,
    ReportContext,
    Rows,
    Section,
    Value,
    approvals_section,
    digest_in,
    digest_line,
    entries_about,
    first_counted,
    first_entry,
    journal_rows,
    other_signatures,
    recorded_rejections,
    rejections_section,
    report_of_ceremony,
    report_of_direct_operation,
    report_rows,
    request_section,
    requester_row,
    result_section,
    review_section,
    signature_rows,
    start_entry,
    to_be_signed,
    until_row,
    with_late,
    with_objections,
)
from approver_gui.flows.ceremony.model import (
    Ceremony,
    DeadlineSource,
    DirectOperation,
)
from approver_gui.flows.cluster.cluster_selection import CLUSTER
from approver_gui.journal import Entry, JournalEvent
from approver_gui.signing.checks import Verdict
from approver_gui.text import (
    Sentence,
    say,
)
from approver_gui.tokens.operation_kinds import SIGN_TRANSACTION, WITH_PAYLOAD


def report_of(execution: PastExecution, context: ReportContext) -> Report:
    match execution:
        case Ceremony():
            return report_of_ceremony(execution, context)
        case DirectOperation():
            return report_of_direct_operation(execution, context)
        case JournalledCeremony():
            return report_of_journalled_ceremony(execution, context)
        case PastRequest():
            return report_of_request(execution, context)
        case PastPolicyChange():
            return report_of_policy_change(execution, context)


_TRIES: Mapping[str, Sentence] = {
    JournalEvent.RECEIPT_STORED: say("Receipt from another computer verified"),
    JournalEvent.EXECUTION_BEGUN: say("Execution started"),
    JournalEvent.EXECUTION_DONE: say("Recorded as executed"),
    JournalEvent.EXECUTION_UNPROVEN: say("Recorded as not verified"),
    JournalEvent.EXECUTION_UNKNOWN: say("Recorded as outcome unknown"),
    JournalEvent.EXECUTION_REFUSED: say("Recorded as refused"),
}


def report_of_journalled_ceremony(
    ceremony: JournalledCeremony, context: ReportContext
) -> Report:
    """Return the report on a ceremony that is known only from the journal.

    The context's cluster and roster are not used, because they may have changed since the
    ceremony.
    """
    entries = entries_about(ceremony.id, context.entries)
    of_token = tuple(_journalled_token(ceremony, entries))
    of_files = tuple(_journalled_files(entries))
    note = say(
        "The token becomes invalid when the session that requested it ends, if not before."
    )
    token = Section(say("Token"), of_token, note=note)
    columns = (say("Added"), say("File"), say("SHA-256 or finding"))
    files = Section(say("Submitted files"), columns=columns, lines=of_files)
    sections = (
        _journalled_asked(ceremony, start_entry(entries)),
        *other_signatures(ceremony.id, context),
        *review_section(entries),
        *((token,) if of_token else ()),
        *((files,) if of_files else ()),
        *(
            (_journalled_approvals(ceremony, entries),)
            if ceremony.needed or ceremony.approvers
            else ()
        ),
        *(
            ()
            if ceremony.is_waiting
            else (result_section(_journalled_result(entries), ceremony.checks),)
        ),
        Section(
            say("What the journal cannot show"),
            columns=(say("Not known"),),
            lines=tuple((message,) for message in _unknowable(ceremony, entries, context)),
        ),
        _whole_journal(ceremony, entries, context),
    )
    title = say("Report on ceremony {id}, based only on the journal")
    if context.operation_id:
        title = say("Report on operation {id}, based only on the journal")
    report = Report(
        title=title.format(id=context.operation_id or ceremony.id),
        what=say("{what}").format(what=ceremony.operation),
        verdict=ceremony.verdict,
        outcome=ceremony.message(),
        banner=REHEARSAL if context.is_embedded else None,
        sections=sections,
        approvers=ceremony.approvers,
    )
    executions = JournalEvent.EXECUTION_BEGUN, JournalEvent.RECEIPT_STORED
    counts = [it for it in entries if it.event in (JournalEvent.FILES_ADDED, *executions)]
    is_overridden = bool(counts) and counts[-1].event in executions
    facts = counts[-1].facts if counts else {}
    recorded = recorded_rejections(ceremony.id, context)
    report = with_objections(report, facts, recorded, entries, is_overridden=is_overridden)
    return with_late(report, ceremony.id, context)


def _journalled_asked(ceremony: JournalledCeremony, fixed: Entry) -> Section:
    key = say("key {label} ({key})").format(
        label=fixed.text("key_label"), key=fixed.text("key")
    )
    rows: list[tuple[Sentence, Value | None]] = [
        (say("Cluster"), fixed.text(CLUSTER) or NOT_NOTED),
        requester_row(ceremony.requester, fixed.text("requester_role") or NOT_NOTED),
        (say("Recorded"), ceremony.fixed_at),
        (say("Reason"), ceremony.reason or None),
        (say("Question put to approvers"), ceremony.question or None),
        (say("Key"), key if fixed.text("key") else None),
    ]
    if file := fixed.text("file"):
        facts = (fact.partition("=")[::2] for fact in fixed.texts("payload_facts"))
        known = file, fixed.text("payload_kind") or None, facts, digest_in(fixed.text("sha256"))
        sent_as = ", ".join(fixed.text(name) for name in ("mechanism", "hash", "sent_as"))
        is_signed = ceremony.known in EXECUTED_OUTCOMES
        rows.extend(to_be_signed(*known, sent_as, is_signed=is_signed))
    if network := fixed.text("transaction_network"):
        position = {"part": fixed.amount("part"), "parts": fixed.amount("parts")}
        rows.append((say("Network"), network))
        rows.append((say("Signature"), say("{part} of {parts}").format(**position)))
    note = say("The following is based only on the journal. Nothing was verified again for it.")
    return request_section(ceremony.needed, rows, note)


def _journalled_token(ceremony: JournalledCeremony, entries: Sequence[Entry]) -> Rows:
    for entry in entries:
        if entry.event == JournalEvent.TOKEN_ASKED:
            yield say("Requested"), entry.at
    if ceremony.token:
        yield say("Digest"), digest_in(ceremony.token)
    if (issued := first_entry(entries, JournalEvent.TOKEN_ISSUED)).facts:
        source: Value = issued.text("deadline_source") or NOT_NOTED
        with suppress(ValueError):  # an unknown value is shown as recorded
            source = DeadlineSource(source).label()
        yield until_row(issued.text("deadline") or NOT_NOTED, source)


def _journalled_files(entries: Iterable[Entry]) -> Iterator[tuple[Value, ...]]:
    for entry in entries:
        if entry.event != JournalEvent.FILES_ADDED:
            continue
        names = entry.texts("files")
        digests = entry.texts("sha256")
        for name, digest in zip(names, digests, strict=False):
            yield entry.at, name, digest_line(digest)
        for finding in entry.texts("findings"):
            if finding.split()[1:2] != [Verdict.GOOD.value]:
                yield entry.at, say("Finding"), finding


def _journalled_approvals(ceremony: JournalledCeremony, entries: Iterable[Entry]) -> Section:
    added = first_counted(entries)
    lines = ((name, added.get(name.lower(), NOT_NOTED)) for name in ceremony.approvers)
    note = say(
        "Each approval was verified when it was counted, with the key that was in the roster"
        " at that time. The approvals were not verified again for this report."
    )
    return approvals_section((say("User"), say("Added")), lines, note)


def _journalled_result(entries: Sequence[Entry]) -> Rows:
    """Yield the rows for each execution attempt. A refused attempt can be repeated."""
    tries = [entry for entry in entries if entry.event in _TRIES]
    for entry in tries:
        yield _TRIES[entry.event], entry.at
        if approvers := entry.texts("approvers"):
            yield say("Approvals sent"), ", ".join(approvers)
        if sent := entry.text("approval_sha256"):
            yield say("SHA-256 of that file"), digest_line(sent)
        if why := entry.text("why"):
            yield say("Recorded reason"), why
        if digest := entry.text("made_sha256"):
            is_good = (
                entry.event == JournalEvent.EXECUTION_DONE
                and entry.facts.get("verified") is True
            )
            message = say(
                "yes, at the time of signing, with the previously exported public key"
            )
            yield from signature_rows(digest_in(digest), message if is_good else None)
    if tries and tries[-1].event == JournalEvent.EXECUTION_BEGUN:
        yield say("End of execution"), say("not recorded: Approver GUI exited first")
    for entry in entries:
        if entry.event == JournalEvent.SIGNATURE_SAVED:
            yield say("Signature saved as"), entry.text("file")


def _unknowable(
    ceremony: JournalledCeremony, entries: Sequence[Entry], context: ReportContext
) -> Iterator[Sentence]:
    known = ceremony.known
    if known is JournalledOutcome.ASKED:
        yield say(
            "Whether a token was issued. If so, it became invalid when its session ended."
        )
    is_unknown = known is JournalledOutcome.UNKNOWN or ceremony.is_unfinished
    if is_unknown:
        yield say(
            "Whether the operation was executed. This can be determined only on the cluster,"
            " if at all."
        )
    if known is JournalledOutcome.UNPROVEN:
        yield say("What the cluster signed, and with which key.")
    is_signed = known is JournalledOutcome.DONE and ceremony.kind in WITH_PAYLOAD
    saving = {JournalEvent.SIGNATURE_SAVED}
    if ceremony.kind == SIGN_TRANSACTION:  # The signed file is recorded only for the last part.
        saving.add(JournalEvent.RECEIPT_SAVED)
    if is_signed and not any(entry.event in saving for entry in entries):
        yield say(
            "Where the signature is. It was created, but the journal contains only its SHA-256"
            " and no record that it was saved. It may be lost."
        )
    if ceremony.approvers:
        yield say("Which people and keys the approvers' user names belonged to.")
    if is_unknown or ceremony.is_waiting:
        yield say(
            "Whether another Approver GUI window, which shares this journal, is still running"
            " the ceremony."
        )
    if not (context.is_embedded or start_entry(entries).text(CLUSTER)):
        yield say("Which cluster was used, and whether it was a real cluster or a rehearsal.")
    yield say("That this computer's clock was correct.")


def _whole_journal(
    ceremony: JournalledCeremony, entries: Sequence[Entry], context: ReportContext
) -> Section:
    last = (
        (say("Seal of this cluster's last entry"), digest_line(entry.seal))
        for entry in entries[-1:]
    )
    return Section(
        say("The journal"),
        tuple(journal_rows(ceremony.id, last, context)),
        columns=(say("Entry"), say("Time"), say("Action")),
        lines=tuple((str(entry.number), entry.at, entry.event) for entry in entries),
        note=say(
            "These are all the entries for this ceremony. Compare the seals with those"
            " recorded elsewhere: the hash chain proves order and integrity, but not"
            " authorship. CloudHSM does not log signing operations, so a missing audit log"
            " entry proves nothing."
        ),
    )


def report_of_request(past: PastRequest, context: ReportContext) -> Report:
    """Return the report on a request for review, which is based only on the journal."""
    request = past.request
    created = past.request.created
    rows: tuple[tuple[Sentence, Value | None], ...] = (
        (say("Cluster"), created.text(CLUSTER) or NOT_NOTED),
        (say("Requester"), created.text("requester")),
        (say("Reason"), created.text("reason") or say("none given")),
        (say("SHA-256 of the request"), digest_in(request.digest)),
        (say("Requested"), created.at),
        (say("Valid until"), created.text("open_until") or None),
        (say("Accepted by"), ", ".join(request.accepted_by) or say("no one")),
        (say("Withdrawn"), request.withdrawn.at if request.withdrawn else None),
    )
    tokens = tuple(
        (token.ceremony, token.issued.at, token.ended.event if token.ended else NOT_NOTED)
        for token in past.record.tokens
    )
    columns = (say("Ceremony"), say("Token issued"), say("Last action"))
    ceremonies = Section(say("Ceremonies for this operation"), columns=columns, lines=tokens)
    rejections = past.rejections
    entries = (
        created,
        *request.replies,
        *(rejection.recorded.added for rejection in rejections),
        *((request.withdrawn,) if request.withdrawn else ()),
    )
    journal = Section(
        say("The journal"),
        tuple(report_rows(context)),
        columns=(say("Entry"), say("Time"), say("Action")),
        lines=tuple(
            (str(entry.number), entry.at, entry.event)
            for entry in sorted(entries, key=lambda entry: entry.position)
        ),
        note=say(
            "This report is based only on the journal. Each reply was verified when it was"
            " received. Accepting a request is not an approval."
        ),
    )
    title = say("Report on request {id}")
    if context.operation_id:
        title = say("Report on operation {id}")
    return Report(
        title=title.format(id=context.operation_id or past.id),
        what=say("{what}").format(what=past.operation),
        verdict=Verdict.DOUBT,
        outcome=past.message(),
        banner=REHEARSAL if context.is_embedded else None,
        sections=(
            *rejections_section(rejections, request.rejections),
            request_section(created.amount("needed"), rows),
            *((ceremonies,) if tokens else ()),
            journal,
        ),
    )


def report_of_policy_change(change: PastPolicyChange, context: ReportContext) -> Report:
    entry = change.entry
    rows: list[tuple[Sentence, Value]] = [
        (say("Cluster"), entry.text(CLUSTER) or NOT_NOTED),
        (say("Policy number"), str(entry.amount("rules_number"))),
        (say("Requester"), entry.text("requester") or NOT_NOTED),
        (say("Reason"), entry.text("reason") or say("none given")),
        (say("SHA-256 of the change"), digest_in(entry.text("rules_sha256"))),
        (say("Adopted"), entry.at),
    ]
    if reason := entry.text("override_reason"):
        rows.append((say("Reason for adopting it despite an objection"), reason))
    journal = Section(
        say("The journal"),
        ((say("Seal of that entry"), digest_line(entry.seal)), *report_rows(context)),
        columns=(say("Entry"), say("Time"), say("Action")),
        lines=((str(entry.number), entry.at, entry.event),),
        note=say(
            "This report is based only on the journal. The approvals were verified when the"
            " change was adopted, and are stored in the roster."
        ),
    )
    outcome = say("The approval policy was changed.")
    if not change.approvers:
        outcome = say("The approval policy was changed. No approvals were needed.")
    return Report(
        title=say("Report on policy change {id}").format(id=change.id),
        what=say("{what}").format(what=change.operation),
        verdict=change.verdict,
        outcome=outcome,
        banner=REHEARSAL if context.is_embedded else None,
        sections=(
            *rejections_section((), change.rejections),
            Section(say("Request"), tuple(rows)),
            journal,
        ),
        approvers=change.approvers,
    )
