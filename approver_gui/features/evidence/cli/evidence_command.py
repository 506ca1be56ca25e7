# SPDX-License-Identifier: Apache-2.0
"""The ``report`` and ``logs`` commands, which read the journal and HSM audit logs."""

import json
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from pathlib import Path

from approver_gui.cli.command_line import CommandLine, names_folder
from approver_gui.cli.coordinator.execute_result import late_fields
from approver_gui.cli.exit_codes import ExitCode, error_fields, exit_code
from approver_gui.cli.rows import show_rows
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import FileAccessError, JournalError, UsageError
from approver_gui.features.evidence import audit_export, audit_log, hsm_log
from approver_gui.features.evidence import report as reports
from approver_gui.features.evidence.audit_pages import log_files
from approver_gui.features.evidence.history import (
    CeremonyIndex,
    EvidenceRow,
    JournalledCeremony,
    PastPolicyChange,
    broken_archives,
    entries_about,
    transaction_ceremonies,
)
from approver_gui.features.evidence.hsm_log import KIND_LABELS, Timeline, TimelineRow
from approver_gui.features.evidence.hsm_log_matching import MatchKind
from approver_gui.features.evidence.past_reports import report_of
from approver_gui.features.evidence.period import ExportPeriod
from approver_gui.features.evidence.rehearsals import Rehearsals, rehearsals_message
from approver_gui.features.evidence.rejections import (
    PastRejection,
    PastRequest,
    ceremony_rejections,
    unverified_at_execution,
)
from approver_gui.features.evidence.report_html import report_html
from approver_gui.filesystem import make_public_folder
from approver_gui.flows.ceremony.colleagues.places import read_receipts
from approver_gui.flows.ceremony.rejections.late_rejections import (
    close_late_rejections,
    late_in_record,
    late_rejections,
)
from approver_gui.flows.cluster.cluster_identity import KnownClusters
from approver_gui.flows.user_files import MARK, free_name, writing
from approver_gui.journal import (
    Journal,
    JournalEvent,
    JournalSummary,
    LogTail,
    summarise,
)
from approver_gui.keys.team.roster import Roster
from approver_gui.settings import AppFolders
from approver_gui.text import grouped_hex, safe_text, say, utc
from approver_gui.tokens.findings import VERDICT_NAMES

REPORT_FORMAT = "approver-gui/report/1"
LOGS_FORMAT = "approver-gui/logs/1"
_LISTED_CELLS = ("operation", "total", "requester", "approvers", "rejections", "reason")
_SHOWN = (MatchKind.ONLY_HERE, MatchKind.ONLY_THERE)


@dataclass(frozen=True, slots=True)
class _ReportOptions:
    ceremony: str | None
    since: date | None
    to: date | None
    out: Path | None
    verify: Path | None
    close_warning: str | None
    json: bool


@dataclass(frozen=True, slots=True)
class _LogsOptions:
    files: Sequence[Path]
    beside_journal: bool
    events: bool
    json: bool


def report(
    terminal: Terminal,
    command_line: CommandLine,
    places: AppFolders,
    clock: Callable[[], datetime],
    drives: audit_export.Drives,
) -> ExitCode:
    options = command_line.options(_ReportOptions)
    if options.ceremony is None or options.since or options.to or options.verify:
        return _period(terminal, options, places, clock, drives)
    read_receipts(places, clock, drives)  # Its warnings are about other operations.
    return _report_on(terminal, options.ceremony, options, places, clock)


def _report_on(
    terminal: Terminal,
    wanted: str,
    options: _ReportOptions,
    places: AppFolders,
    clock: Callable[[], datetime],
) -> ExitCode:
    """Print or save the report on one row of the evidence.

    The report is based only on the journal, so it may not include everything that happened.
    """
    journal = Journal(places.journal_file, clock, all_archives=True)
    index = CeremonyIndex()
    tail = LogTail(journal.path, index.take, index.forget)
    deque(tail.steps(), maxlen=0)
    try:
        row = _find(wanted, index, clock())
    except UsageError:
        _require_no_executor_entries(wanted, journal)
        raise
    ceremony = row.subject
    record = row.record
    if options.close_warning is not None:
        _close_warnings(journal, row.operation_id, options.close_warning)
    summary = summarise(journal.path)
    broken = broken_archives(journal.path, row)
    is_ceremony = isinstance(ceremony, JournalledCeremony)
    entries = entries_about(journal, ceremony.id) if is_ceremony else (row.first,)
    context = reports.ReportContext(
        cluster="",
        is_embedded=Rehearsals(journal, KnownClusters(places.clusters_file)).includes(
            row.first
        ),
        roster=Roster(),
        entries=entries,
        last_seal=summary.last_seal or "",
        made_at=clock(),
        part_ids=transaction_ceremonies(journal, entries),
        record=record,
    )
    ceremony_report = report_of(ceremony, context)
    out = options.out
    if out and names_folder(out):
        with writing(out):
            make_public_folder(out)
        out = free_name(out, f"report-{ceremony.id}", ".html")
    if out:
        hsm_log.save_report(report_html(ceremony_report).encode(), out, ceremony.id, journal)
    if options.json:
        if isinstance(ceremony, PastRequest):
            fields = _request_fields(ceremony, ceremony_report)
        elif isinstance(ceremony, PastPolicyChange):
            fields = _policy_fields(ceremony, ceremony_report)
        else:
            rejections = ceremony_rejections(record, ceremony.id)
            fields = _report_fields(ceremony, ceremony_report, rejections)
        late = late_in_record(record, ceremony.id, entries)
        fields["late_rejections"] = [late_fields(rejection) for rejection in late]
        fields["unverified_rejections"] = [*map(str, unverified_at_execution(entries))]
        fields["rehearsal"] = context.is_embedded
        holds = summary.holds and not broken
        terminal.show_json({"format": REPORT_FORMAT, "holds": holds, **fields})
    elif out:
        terminal.show(f"Saved the report to {safe_text(str(out))}.")
    else:
        _show_report(terminal, ceremony_report)
    for archive in broken:
        name = safe_text(archive.name)
        terminal.remark(f"approver-gui: the archived journal {name} failed verification.")
    code = _journal_exit_code(terminal, summary)
    return ExitCode.FILE if broken else code


def _close_warnings(journal: Journal, op_id: str, reason: str) -> None:
    late = [it for it in late_rejections(journal) if it.operation_id == op_id and not it.closed]
    if not late:
        raise UsageError(
            say("There is no warning to close"),
            say("This operation has no open warning about a late rejection."),
            say("Run the command without --close-warning to see its report."),
        )
    close_late_rejections(journal, late, reason)


def _require_no_executor_entries(wanted: str, journal: Journal) -> None:
    """Raise UsageError if ``wanted`` identifies a token that an executor requested."""
    for entry in journal.find(JournalEvent.TOKEN_ASKED):
        if wanted and entry.text("coordinator") and entry.seal.startswith(wanted.lower()):
            raise UsageError(
                say("Cannot create a report from an executor's journal"),
                say("This computer only ran the executor for the coordinator {name}.").format(
                    name=entry.text("coordinator")
                ),
                say(
                    "Create the report on the coordinator's computer. To list the executor's"
                    " entries, run 'journal show --filter {id}'."
                ).format(id=wanted),
            )


def _find(wanted: str, index: CeremonyIndex, now: datetime) -> EvidenceRow:
    """Return the ceremony whose ID starts with ``wanted`` or, if none does, another row.

    If none matches, ``wanted`` may be an operation's ID, which selects its last ceremony.
    """
    start = wanted.lower().removeprefix(MARK)  # as copied from index.csv
    rows = index.rows(now) if start else []
    ceremonies = [row for row in rows if isinstance(row.subject, JournalledCeremony)]
    matches = (
        [row for row in ceremonies if row.subject.id.startswith(start)]
        or [row for row in rows if _full_id(row).startswith(start)]
        or [row for row in ceremonies if row.operation_id == start][-1:]
    )
    if len(matches) == 1:
        return matches[0]
    known = ", ".join(ceremony.id for ceremony in index.ceremonies[-5:]) or say("none")
    raise UsageError(
        say("Ceremony not found"),
        say(
            "{count} ceremony IDs in the journal start with {wanted}. The most recent IDs are:"
            " {known}."
        ).format(count=len(matches), wanted=wanted or say("nothing"), known=known),
        say(
            "Enter the ID of a ceremony or of a rejected or withdrawn request, or its first"
            " characters, as listed by 'journal show'."
        ),
    )


def _full_id(row: EvidenceRow) -> str:
    subject = row.subject
    return subject.request.digest if isinstance(subject, PastRequest) else subject.id


def _report_fields(
    ceremony: JournalledCeremony,
    ceremony_report: reports.Report,
    rejections: Sequence[PastRejection],
) -> dict[str, object]:
    return {
        "ceremony": ceremony.id,
        "stands": ceremony.exported_outcome,
        "open": ceremony.is_open,
        "operation": ceremony.operation,
        "requester": ceremony.requester,
        "reason": ceremony.reason,
        "question": ceremony.question or None,
        "needed": ceremony.needed,
        "approvers": list(ceremony.approvers),
        "digest": ceremony.token or None,
        "begun_at": utc(ceremony.fixed_at),
        "last_at": utc(ceremony.last_at),
        "outcome": str(ceremony_report.outcome),
        "checks": [str(check) for check in ceremony.checks],
        "request": None,
        "rejections": _rejection_fields(rejections, ceremony.rejections),
    }


def _request_fields(past: PastRequest, request_report: reports.Report) -> dict[str, object]:
    request = past.request
    created = past.request.created
    last = request.withdrawn or (created, *request.replies)[-1]
    return {
        "ceremony": None,
        "stands": past.state,
        "open": False,
        "operation": past.operation,
        "requester": created.text("requester"),
        "reason": created.text("reason"),
        "question": None,
        "needed": created.amount("needed"),
        "approvers": [],
        "digest": request.digest,
        "begun_at": utc(created.at),
        "last_at": utc(last.at),
        "outcome": str(request_report.outcome),
        "checks": [],
        "request": past.id,
        "rejections": _rejection_fields(past.rejections, request.rejections),
    }


def _policy_fields(
    change: PastPolicyChange, change_report: reports.Report
) -> dict[str, object]:
    entry = change.entry
    return {
        "ceremony": None,
        "stands": change.state,
        "open": False,
        "operation": change.operation,
        "requester": entry.text("requester"),
        "reason": entry.text("reason"),
        "question": change.operation,
        "needed": None,
        "approvers": list(change.approvers),
        "digest": entry.text("rules_sha256"),
        "begun_at": utc(entry.at),
        "last_at": utc(entry.at),
        "outcome": str(change_report.outcome),
        "checks": [],
        "request": None,
        "rejections": _rejection_fields((), change.rejections),
    }


def _rejection_fields(
    recorded: Sequence[PastRejection], summaries: Sequence[str]
) -> list[dict[str, str | None]]:
    """Return the rejections for JSON. The state of one from version 0.2.0 is unknown."""
    known = {rejection.summary for rejection in recorded}
    rows: list[tuple[str, str | None]] = [
        (text, None) for text in summaries if text not in known
    ]
    rows += ((rejection.summary, rejection.state) for rejection in recorded)
    parts = ((text.partition(": "), state) for text, state in rows)
    return [
        {"username": name, "reason": reason, "state": state}
        for (name, _, reason), state in parts
    ]


def _show_report(terminal: Terminal, ceremony_report: reports.Report) -> None:
    verdict = VERDICT_NAMES[ceremony_report.verdict]
    terminal.show(str(ceremony_report.title))
    if ceremony_report.banner:
        terminal.show(str(ceremony_report.banner))
    terminal.show(str(ceremony_report.what))
    if ceremony_report.approved_by:
        terminal.show(str(ceremony_report.approved_by))
    terminal.show(f"{verdict}: {ceremony_report.outcome}")
    for section in ceremony_report.sections:
        terminal.show(f"\n{section.title}")
        show_rows(
            terminal, ((str(label), _format_value(value)) for label, value in section.rows)
        )
        for line in section.lines:
            show_rows(
                terminal, [(_format_value(line[0]), "\n".join(map(_format_value, line[1:])))]
            )
        if section.note:
            terminal.show(f"  {section.note}")


def _format_value(value: reports.Value) -> str:
    return grouped_hex(value) if isinstance(value, bytes) else reports.value_text(value)


# --- Exports for an auditor ---


def _period(
    terminal: Terminal,
    options: _ReportOptions,
    places: AppFolders,
    clock: Callable[[], datetime],
    drives: audit_export.Drives,
) -> ExitCode:
    """Run ``report --from`` or ``report --verify``."""
    is_for_ceremony = options.ceremony is not None or options.close_warning is not None
    if options.verify and not (is_for_ceremony or options.since or options.to or options.out):
        return _verify_export(terminal, options.verify, as_json=options.json)
    if is_for_ceremony or options.verify or not (options.since and options.to):
        raise UsageError(
            say("Invalid command line"),
            say("Give either a ceremony's ID, or --from and --to, or --verify."),
            say("Run the command with --help to see its options."),
        )
    days = ExportPeriod(options.since, options.to)
    if options.out is None:
        listed = audit_export.list_period(places, days, clock, drives)
        return _show_period(terminal, days, listed, as_json=options.json)
    result = audit_export.export_period(places, days, options.out, clock, drives=drives)
    notes = [*map(str, result.notes)]
    folder = str(options.out)
    if options.json:
        fields = {"folder": folder, "operations": result.operations, "warnings": notes}
        fields["period"] = _period_fields(days)
        fields["coverage"] = result.coverage.fields()
        fields["rehearsals"] = list(result.rehearsals)
        terminal.show_json({"format": REPORT_FORMAT, "holds": result.holds, **fields})
    else:
        terminal.show(
            f"Saved the export to {safe_text(folder)}. Operations: {result.operations}"
        )
        terminal.show(f"Period: {_period_text(days)}")
        terminal.show(str(result.coverage.message()))
        if result.rehearsals:
            terminal.show(str(rehearsals_message(result.rehearsals)))
    for note in notes:
        terminal.remark(f"approver-gui: {note}")
    return ExitCode.DONE if result.holds else ExitCode.FILE


def _period_text(days: ExportPeriod) -> str:
    return f"{days.first} to {days.last} (UTC)"


def _period_fields(days: ExportPeriod) -> dict[str, str]:
    return {"from": str(days.first), "to": str(days.last), "time_zone": "UTC"}


def _show_period(
    terminal: Terminal, days: ExportPeriod, listed: audit_export.PeriodList, *, as_json: bool
) -> ExitCode:
    notes = [*map(str, listed.notes)]
    if as_json:
        fields = {"operations": len(listed.rows), "rows": list(listed.rows), "warnings": notes}
        fields["rehearsals"] = list(listed.rehearsals)
        fields["period"] = _period_fields(days)
        terminal.show_json({"format": REPORT_FORMAT, "holds": listed.holds, **fields})
    else:
        for cells in listed.rows:
            rehearsal = " (rehearsal)" if cells["id"] in listed.rehearsals else ""
            name = cells["operation_id"] or cells["id"]
            terminal.show(f"{cells['time']}  {name}  {safe_text(cells['outcome'])}{rehearsal}")
            rows = ((it.capitalize(), safe_text(cells[it])) for it in _LISTED_CELLS)
            show_rows(terminal, (row for row in rows if row[1]))
        terminal.show(f"Period: {_period_text(days)}")
        terminal.show(f"Operations: {len(listed.rows)}")
    for note in notes:
        terminal.remark(f"approver-gui: {note}")
    return ExitCode.DONE if listed.holds else ExitCode.FILE


def _verify_export(terminal: Terminal, folder: Path, *, as_json: bool) -> ExitCode:
    result = audit_export.verify_export(folder)
    problems = [*map(str, (*result.damage, *result.unproven))]
    warnings = [*map(str, result.warnings)]
    coverage = result.coverage
    not_checked = [*map(str, result.not_checked)]
    if as_json:
        terminal.show_json(
            {
                "format": REPORT_FORMAT,
                "holds": not result.damage,
                "folder": str(folder),
                "operations": result.operations,
                "receipts": result.receipts,
                "rehearsals": list(result.rehearsals),
                "problems": problems,
                "warnings": warnings,
                "not_checked": not_checked,
                "coverage": coverage.fields(),
                "fingerprints": [{"name": n, "sha256": it} for n, it in result.fingerprints],
            }
        )
    else:
        covers = "does not" if coverage.exported_at else "may not"  # 0.4.0 recorded no time.
        terminal.show(
            "The export failed verification."
            if result.damage
            else "The export is intact, but some executions are not proven."
            if problems
            else f"The export is intact, but it {covers} cover the whole period."
            if coverage.gaps
            else "The export is intact, but has warnings."
            if warnings
            else "Export verified for one computer."
        )
        rows = [
            ("Period", _period_text(result.period)),
            ("Coverage", str(coverage.message())),
            ("Operations", str(result.operations)),
            ("Valid receipts", str(result.receipts)),
            *(("Problem", problem) for problem in problems),
            *(("Warning", warning) for warning in warnings),
            *(("Not checked", limit) for limit in not_checked),
        ]
        if result.rehearsals:
            rows.append(("Rehearsals", str(rehearsals_message(result.rehearsals))))
        show_rows(terminal, rows)
        terminal.show("\nCompare these values with independent sources:")
        for name, digest in result.fingerprints:
            terminal.show(f"  {safe_text(name)}\n    {grouped_hex(bytes.fromhex(digest), 64)}")
    if result.damage:
        return ExitCode.FILE
    return ExitCode.REFUSED if problems else ExitCode.DONE


# --- The logs command ---


def logs(terminal: Terminal, command_line: CommandLine, journal_file: Path) -> ExitCode:
    """Read HSM audit logs and optionally compare them with the journal.

    The journal file does not have to exist.
    """
    options = command_line.options(_LogsOptions)
    if options.beside_journal:
        return _compare_with_journal(terminal, options, journal_file)
    if options.json and options.events:
        return _stream(terminal, options.files)
    watch = audit_log.LogWatch()
    for event in _events(options.files, watch):
        if options.events:
            terminal.show(_event_line(event))
    summary = watch.summary()
    if options.json:
        terminal.show_json({"format": LOGS_FORMAT, **_log_fields(summary)})
    else:
        _show_log(terminal, summary)
    return ExitCode.DONE


def _events(files: Sequence[Path], watch: audit_log.LogWatch) -> Iterator[audit_log.AuditEvent]:
    for path, stream in log_files(files):
        for event in audit_log.read_log(path, stream, None, watch.passed_over, watch.cuts):
            watch.check(event)
            yield event


def _stream(terminal: Terminal, files: Sequence[Path]) -> ExitCode:
    """Stream all events as one JSON object, because they may not fit in memory."""
    watch = audit_log.LogWatch()
    error: FileAccessError | JournalError | None = None
    before = ""
    terminal.show(f'{{\n  "format": {json.dumps(LOGS_FORMAT)},\n  "events": [')
    try:
        for event in _events(files, watch):
            terminal.show(f"{before}    {json.dumps(_event_fields(event))}")
            before = ","
    except (FileAccessError, JournalError) as failure:
        error = failure
    rest = _log_fields(watch.summary())
    if error:
        rest |= {"error": error_fields(error), "exit_code": int(exit_code(error))}
        terminal.explain(error)
    terminal.show("  ],")
    terminal.show(json.dumps(rest, indent=2).removeprefix("{\n"))
    return exit_code(error) if error else ExitCode.DONE


def _event_fields(event: audit_log.AuditEvent) -> dict[str, object]:
    return {
        "at": utc(event.at) if event.at else None,
        "stream": event.stream,
        "number": event.sequence,
        "opcode": event.opcode,
        "username": event.username,
        "by": event.by,
        "response": event.response,
    }


def _compare_with_journal(
    terminal: Terminal, options: _LogsOptions, journal_file: Path
) -> ExitCode:
    comparison = hsm_log.compare_log_files(
        options.files, journal_file, lambda _: None, lambda: False
    )
    if comparison is None:
        raise AssertionError("the comparison cannot be cancelled")
    timeline = comparison.timeline
    if options.json:
        fields = {
            "counts": {kind.value: timeline.counts.get(kind, 0) for kind in MatchKind},
            "notes": [str(note) for note in timeline.notes()],
            "rows": [_row_fields(timeline.row(at)) for at in _wanted(timeline, options)],
        }
        terminal.show_json({"format": LOGS_FORMAT, **_log_fields(timeline.summary), **fields})
    else:
        _show_log(terminal, timeline.summary)
        terminal.show()
        show_rows(
            terminal,
            (
                (str(timeline.counts.get(kind, 0)), str(KIND_LABELS[kind]))
                for kind in MatchKind
                if kind is not MatchKind.NOT_MATCHED or timeline.counts.get(kind)
            ),
        )
        for note in timeline.notes()[1:]:  # the first note was already printed above
            terminal.show(str(note))
        if unexplained := timeline.unexplained():
            terminal.show(str(unexplained))
        for at in _wanted(timeline, options):
            terminal.show(_row_line(timeline.row(at)))
    return _journal_exit_code(terminal, comparison.journal)


def _wanted(timeline: Timeline, options: _LogsOptions) -> Sequence[int]:
    return timeline.filter("", () if options.events else _SHOWN)


def _show_log(terminal: Terminal, summary: audit_log.LogSummary) -> None:
    terminal.show(str(audit_log.SIGNATURES_ARE_NOT_LOGGED))
    for stream in summary.streams:
        times = [utc(event.at) if event.at else "?" for event in (stream.first, stream.last)]
        text = f"{stream.events} events, {times[0]} to {times[1]}"
        show_rows(terminal, [(safe_text(stream.stream) or "-", text)])
    for finding in summary.findings:
        place = f"{safe_text(finding.stream)}:{finding.line}: " if finding.stream else ""
        terminal.show(f"  {finding.finding_id}  {place}{finding.message}")
    if summary.more_findings:
        terminal.show(f"  and {summary.more_findings} more findings")
    for name, count in summary.passed_over:
        text = f"{count} entries skipped because they are not HSM events"
        if count == 1:
            text = "1 entry skipped because it is not an HSM event"
        show_rows(terminal, [(safe_text(name) or "-", text)])
    if not summary.findings:
        terminal.show("There are no gaps in the event sequence numbers.")


def _log_fields(summary: audit_log.LogSummary) -> dict[str, object]:
    return {
        "signatures_are_logged": False,
        "streams": [
            {
                "stream": stream.stream,
                "events": stream.events,
                "first": utc(stream.first.at) if stream.first.at else None,
                "last": utc(stream.last.at) if stream.last.at else None,
            }
            for stream in summary.streams
        ],
        "findings": [
            {
                "id": finding.finding_id,
                "stream": finding.stream,
                "line": finding.line,
                "words": str(finding.message),
            }
            for finding in summary.findings
        ],
        "more_findings": summary.more_findings,
        "passed_over": dict(summary.passed_over),
    }


def _event_line(event: audit_log.AuditEvent) -> str:
    at = utc(event.at) if event.at else "?"
    number = "?" if event.sequence is None else str(event.sequence)
    by = f"by {event.by}" if event.by else ""
    parts = (at, event.stream, number, event.opcode or "?", event.username, by, event.response)
    return "  ".join(safe_text(word) for word in parts if word)


def _row_line(row: TimelineRow) -> str:
    parts = [utc(row.at) if row.at else "?", str(KIND_LABELS[row.kind])]
    if row.entry:
        parts.append(f"journal {row.entry.number} {row.entry.event}")
    if row.opcode:
        parts.append(f"log {row.stream} {row.opcode}")
    if row.username:
        parts.append(row.username)
    if row.by:
        parts.append(f"by {row.by}")
    return "  ".join(map(safe_text, parts))


def _row_fields(row: TimelineRow) -> dict[str, object]:
    return {
        "kind": row.kind.value,
        "at": utc(row.at) if row.at else None,
        "ambiguous": row.is_ambiguous,
        "stream": row.stream or None,
        "opcode": row.opcode or None,
        "journal_number": row.entry.number if row.entry else None,
        "act": row.entry.event if row.entry else None,
        "username": row.username or None,
        "by": row.by or None,
    }


def _journal_exit_code(terminal: Terminal, summary: JournalSummary) -> ExitCode:
    """Return the exit code that reflects whether the journal passed verification.

    Prints a warning if it did not.
    """
    if summary.holds:
        return ExitCode.DONE
    terminal.remark("approver-gui: the journal failed verification; see 'journal verify'.")
    return ExitCode.FILE
