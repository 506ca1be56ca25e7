# SPDX-License-Identifier: Apache-2.0
"""Writing the export of a period for an auditor, and verifying it on another computer.

Files are found by their place in the home. The paths in journal entries are never used, because
the home may have been restored elsewhere.
"""

import csv
import json
import platform
import re
import shutil
import tempfile
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import UTC, date, datetime
from functools import reduce
from hashlib import sha256
from io import StringIO
from pathlib import Path
from textwrap import fill
from typing import Any

from approver_gui import __version__
from approver_gui.errors import ApproverError, FileAccessError, RefusedError, UsageError
from approver_gui.features.evidence.coverage import ExportCoverage
from approver_gui.features.evidence.history import (
    JournalledCeremony,
    PastPolicyChange,
    transaction_ceremonies,
)
from approver_gui.features.evidence.past_reports import report_of
from approver_gui.features.evidence.period import ExportPeriod, PeriodJournals, PeriodRow
from approver_gui.features.evidence.rehearsals import Rehearsals, rehearsals_message
from approver_gui.features.evidence.rejections import PastRequest, unverified_at_execution
from approver_gui.features.evidence.report import ReportContext, Section, Translate
from approver_gui.features.evidence.report_html import report_html
from approver_gui.filesystem import (
    TEMPORARY_PREFIX,
    TEMPORARY_SUFFIX,
    make_public_folder,
    sync_folder,
)
from approver_gui.flows.ceremony.colleagues.places import read_receipts
from approver_gui.flows.ceremony.operations.signatures import SignatureStore
from approver_gui.flows.ceremony.past_rosters import (
    RosterHistory,
    evidence_journal,
    journal_files,
)
from approver_gui.flows.ceremony.receipts import ENDING
from approver_gui.flows.ceremony.rejections.late_rejections import late_in_record, late_status
from approver_gui.flows.ceremony.rejections.objections import override_message
from approver_gui.flows.ceremony.rejections.store import RejectionStore
from approver_gui.flows.cluster.cluster_identity import KnownClusters
from approver_gui.flows.receipts import receipt_file
from approver_gui.flows.receipts.receipt import as_executed, check_receipt
from approver_gui.flows.user_files import (
    MARK,
    escape_cell,
    escape_formulas,
    file_sha256,
    is_regular_file,
    read_file,
    require_free,
    spreadsheet,
    write_file,
    writing,
)
from approver_gui.journal import MAX_LINE_BYTES, JournalEvent, copy
from approver_gui.keys.team import roster as rosters
from approver_gui.settings import AppFolders
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, safe_text, say

type Drives = Callable[[], Sequence[Path]]

_INDEX = "index.csv"
_SUMS = "SHA256SUMS"
_README = "README.txt"
_JOURNAL = "journal.jsonl"
_COVERAGE = "coverage.json"
_MAX_LIST_BYTES = 256 * 1024 * 1024
_LATE = Sentence("{status}. {words} ({advice})")
_ABOUT = Sentence("{name}: {note}")
_NO_RECEIPT = say("No receipt is stored, so only the journal shows who approved.")
_DIFFERS = say("index.csv and the journal do not agree.")
_ACROSS_JOURNALS = {"rejections", "operation_id"}
"""The columns that versions up to 0.12.0 filled from only one of several journals."""
_WAS_SPLIT = say(
    "An earlier version read each journal separately, so its row has other rejections or"
    " another operation ID. Rejections in all journals: {rejections}"
)
_DIGEST_ONLY = say(
    "Whether the approved digest of each transaction belongs to its unsigned file, which is not"
    " in the export. Check this with 'receipt verify --payload'."
)


# --- Writing an export ---


@dataclass(frozen=True, slots=True)
class ExportResult:
    """The result of writing an export."""

    operations: int
    holds: bool  # whether the period's journals are intact
    notes: tuple[Sentence, ...]  # everything that is missing or damaged
    coverage: ExportCoverage = field(default_factory=ExportCoverage)
    # the names of the rows from embedded clusters, by ID
    rehearsals: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class PeriodList:
    """The rows that a period's ``index.csv`` would have, without the names of its files."""

    rows: tuple[dict[str, str], ...]
    holds: bool
    notes: tuple[Sentence, ...]
    rehearsals: Mapping[str, str]


def list_period(
    places: AppFolders,
    period: ExportPeriod,
    clock: Callable[[], datetime],
    drives: Drives = tuple,
) -> PeriodList:
    """List a period's operations without exporting them. Raises as :func:`export_period`."""
    _require_journal(places)
    notes = read_receipts(places, clock, drives, period.includes)
    journals = PeriodJournals(places.journal_file, period, clock())
    clusters = KnownClusters(places.clusters_file)
    rehearsals = _rehearsal_ids(journals, places.journal_file, clusters)
    rows = []
    for row in journals.rows:
        cells = row.cells() | operation_cells(row) | _rehearsal_cell(row, rehearsals)
        if isinstance(row.subject, PastRequest):
            _complete_request(row.subject, cells, places)
        _mark_late_rejections(row, cells)
        rows.append(cells)
        notes += (_ABOUT.format(name=row.name, note=it) for it in _replaced_policy(row))
    _coverage, warnings = journals.coverage(platform.node(), clock())
    return PeriodList(
        tuple(rows), not journals.damage, (*journals.damage, *warnings, *notes), rehearsals
    )


def _require_journal(places: AppFolders) -> None:
    if not journal_files(places.journal_file):
        raise RefusedError(
            say("There is nothing to export"),
            say("This computer has no journal."),
            say("Export on the coordinator's computer, or restore its records first."),
        )


def _complete_request(
    past: PastRequest, cells: dict[str, str], places: AppFolders
) -> list[Sentence]:
    """Add the cells that only the stored request has, and return what is unknown."""
    store = RejectionStore(evidence_journal(places.journal_file))
    stored = store.rejected_file(past.request.digest)
    created = past.request.created
    notes = []
    if stored is None:
        notes.append(say("The request is no longer stored, so its file is unknown."))
    else:
        sheet = stored.statement.sheet
        if sheet.key:
            cells["key"] = sheet.key.reference
        if sheet.payload:
            cells |= {"file": sheet.payload.name, "sha256": sheet.payload.sha256.hex()}
    has_total = created.text("purpose") in ("payments", "transactions")
    if has_total and "payload_facts" not in created.facts:
        notes.append(
            say("An earlier version created this request and did not record its total.")
        )
    return notes


def export_period(
    places: AppFolders,
    period: ExportPeriod,
    out: Path,
    clock: Callable[[], datetime],
    translate: Translate = str,
    *,
    language: str = "en",
    drives: Drives = tuple,
) -> ExportResult:
    """Write a period's evidence to a new folder, completely or not at all.

    A damaged journal is exported too. Raises RefusedError if there is no journal or ``out`` is
    inside the home, and FileAccessError or JournalError if a file cannot be used.
    """
    _require_journal(places)
    own = (places.config, places.data, places.state)
    if any(out.resolve().is_relative_to(folder.resolve()) for folder in own):
        raise RefusedError(
            say("Cannot save in this folder"),
            say("{path} is inside a folder of Approver GUI.").format(path=str(out)),
            say("Choose another name, folder or drive. Nothing was changed."),
        )
    omitted = read_receipts(places, clock, drives, period.includes)
    with writing(out):
        make_public_folder(out.parent)
        require_free(out)
        draft = Path(tempfile.mkdtemp(TEMPORARY_SUFFIX, TEMPORARY_PREFIX, out.parent))
        try:
            result = _ExportWriter(places, draft, clock, translate, language).write(
                period, omitted
            )
            require_free(out)
            draft.rename(out)
        finally:
            shutil.rmtree(draft, ignore_errors=True)
        sync_folder(out.parent)
    return result


class _ExportWriter:
    def __init__(
        self,
        places: AppFolders,
        folder: Path,
        clock: Callable[[], datetime],
        translate: Translate,
        language: str,
    ) -> None:
        self._places = places
        self._folder = folder
        self._clock = clock
        self._translate = translate
        self._language = language
        self._rosters = RosterHistory(places)
        self._sums: dict[str, str] = {}
        self._rehearsals: set[str] = set()
        self._token_only: list[str] = []  # the rows' names

    def write(self, period: ExportPeriod, omitted: Iterable[Sentence]) -> ExportResult:
        now = self._clock().astimezone(UTC).replace(microsecond=0)  # before the journals' copy
        for name in ("receipts", "reports", "rosters"):
            make_public_folder(self._folder / name)
        for path in journal_files(self._places.journal_file):
            copy(path, self._folder / path.name)
            self._sums[path.name] = file_sha256(self._folder / path.name)
        journals = PeriodJournals(self._folder / _JOURNAL, period)
        coverage, warnings = journals.coverage(platform.node(), now)
        clusters = KnownClusters(self._places.clusters_file)
        rehearsals = _rehearsal_ids(journals, self._folder / _JOURNAL, clusters)
        self._rehearsals = set(rehearsals)
        notes = [*journals.damage, *warnings, *omitted]
        lines = []
        if not journals.rows:
            notes.append(say("The journal has no operations in this period."))
        for row in journals.rows:
            cells = row.cells() | _rehearsal_cell(row, rehearsals)
            if isinstance(row.subject, PastRequest):
                own_notes = _complete_request(row.subject, cells, self._places)
            else:
                own_notes = [*_unknown_outcome(row), *_replaced_policy(row)]
                own_notes += self._add_receipt(row, cells)
            self._add_report(row, cells, journals, own_notes)
            own_notes += _mark_late_rejections(row, cells)
            notes += (_ABOUT.format(name=row.name, note=note) for note in own_notes)
            lines.append(index_line(row, cells))
        self._put(_INDEX, spreadsheet(COLUMNS, lines, escape=str))
        self._put(_COVERAGE, f"{json.dumps(coverage.fields(), indent=2)}\n".encode())
        readme = instructions(
            period, coverage, notes, self._translate, rehearsals, token_only=self._token_only
        )
        self._put(_README, readme.encode())
        sums = (f"{digest}  {name}\n" for name, digest in sorted(self._sums.items()))
        self._put(_SUMS, "".join(sums).encode())
        return ExportResult(len(lines), not journals.damage, tuple(notes), coverage, rehearsals)

    def _put(self, name: str, data: bytes) -> str:
        if name not in self._sums:
            write_file(self._folder / name, data)
            self._sums[name] = sha256(data).hexdigest()
        return name

    def _add_receipt(self, row: PeriodRow, cells: dict[str, str]) -> Iterator[Sentence]:
        """Add a ceremony's receipt and roster, and yield why they may not verify."""
        receipt = SignatureStore(self._places.signatures_folder).receipt(row.subject.id)
        if receipt is None:
            yield from [_NO_RECEIPT] if row.needs_receipt else []
            return
        cells["receipt"] = self._put(f"receipts/{row.subject.id}{ENDING}", receipt)
        parsed = None
        with suppress(ApproverError):  # ``check_row`` reports it.
            parsed = receipt_file.parse(receipt)
        past = self._rosters.of_ceremony(row.subject.id, parsed)
        current = b""
        if past:
            with suppress(FileAccessError):
                current = read_file(past.current_file, rosters.MAX_FILE_BYTES)
        if past and current:  # It has the history of the policy.
            self._put(f"rosters/{past.current_file.name}", current)
        roster = past.data if past and past.roster else current
        verdict, message, is_token_only = check_row(row, receipt, roster)
        if not (past and past.roster):
            if not past or verdict is Verdict.STOP:
                yield NO_ROSTER
                return
            yield past.message()
        elif not past.is_recorded:
            yield past.message()
        cells["needed"] = str(needed_approvals(row, past.roster) or "")
        cells["roster"] = self._put(f"rosters/{sha256(roster).hexdigest()}.json", roster)
        if is_token_only:
            self._token_only.append(row.name)
        elif verdict is Verdict.STOP:
            yield message

    def _add_report(
        self,
        row: PeriodRow,
        cells: dict[str, str],
        journals: PeriodJournals,
        notes: list[Sentence],
    ) -> None:
        journal = evidence_journal(self._folder / _JOURNAL)
        context = ReportContext(
            cluster="",
            is_embedded=row.subject.id in self._rehearsals,
            roster=rosters.Roster(),
            entries=row.entries,
            last_seal=journals.last_seals[row.journal_file],
            made_at=self._clock(),
            part_ids=transaction_ceremonies(journal, row.entries),
            record=row.record,
            operation_id=row.operation_id,
        )
        files: tuple[tuple[Sentence, Sentence | str], ...] = (
            (say("Journal"), row.journal_file.name),
            (say("Receipt"), cells.get("receipt", "")),
            (say("Roster"), cells.get("roster", "")),
            (say("Required approvals (--need)"), cells.get("needed", "")),
            *((say("Warning"), note) for note in (*journals.damage, *notes)),
        )
        report = report_of(row.subject, context)
        section = Section(say("Files in this export"), tuple(it for it in files if it[1]))
        report = replace(report, sections=(section, *report.sections))
        html = report_html(report, self._translate, self._language)
        cells["report"] = self._put(f"reports/{row.subject.id}.html", html.encode())


def _rehearsal_ids(
    journals: PeriodJournals, current: Path, clusters: KnownClusters | None
) -> dict[str, str]:
    """Name the rows that ran on an embedded cluster, by ID. Sheets are not consulted."""
    rehearsals = Rehearsals(evidence_journal(current), clusters)
    return {row.subject.id: row.name for row in journals.rows if rehearsals.includes(row.first)}


def _rehearsal_cell(row: PeriodRow, rehearsals: Mapping[str, str]) -> dict[str, str]:
    return {"rehearsal": "yes" if row.subject.id in rehearsals else ""}


def _mark_late_rejections(row: PeriodRow, cells: dict[str, str]) -> list[Sentence]:
    """Add the status of a row's late rejections to its cells, and return their warnings."""
    if late := late_in_record(row.record, row.subject.id, row.entries):
        status = f"({str(late_status(late)).lower()})"
        cells["rejections"] = f"{cells['rejections']} {status}".lstrip()
    return [
        _LATE.format(status=late_status([it]), words=it.message(), advice=it.advice())
        for it in late
    ]


def _unverified_warnings(row: PeriodRow) -> Iterator[Sentence]:
    """Yield the possible rejections that an execution passed, which index.csv omits."""
    attempts = [entry for entry in row.entries if entry.event == JournalEvent.EXECUTION_BEGUN]
    for note in unverified_at_execution(row.entries):
        why = override_message(attempts[-1].text("override_reason"))
        yield Sentence("{name}: {note} ({why})").format(name=row.name, note=note, why=why)


def _unknown_outcome(row: PeriodRow) -> list[Sentence]:
    """Return the description of a row's outcome if it is unknown, or an empty list."""
    subject = row.subject
    return (
        [subject.message()]
        if isinstance(subject, JournalledCeremony) and subject.checks
        else []
    )


def _replaced_policy(row: PeriodRow) -> list[Sentence]:
    if isinstance(row.subject, JournalledCeremony) and row.subject.is_under_replaced_policy:
        return [row.subject.message()]
    return []


# --- The rows of index.csv, and the check of each row's receipt ---

COLUMNS = (
    *("time", "id", "cluster", "key", "file", "sha256", "total", "requester", "approvers"),
    *("rejections", "outcome", "receipt", "roster", "report"),
    *("operation", "operation_id", "reason", "rehearsal"),
)
_VALUES = ("time", "total")  # A spreadsheet may calculate with these. All others are text.
_LATER_COLUMNS = ("operation", "operation_id")  # An export by version 0.4.0 lacks these.
_TOKEN_ONLY = say(
    "{names} approved the token. The policy did not require signed sheets, so the receipt"
    " does not prove that enough of them saw the whole operation."
)
_NEEDS_FILE = "Q4", Verdict.DOUBT
_JOINED = Sentence("{first} {second}")
NO_ROSTER = say(
    "The roster that was in effect at the execution is no longer stored, and the receipt does"
    " not verify with the current one."
)


def token_only_note(names: Sequence[str]) -> Sentence:
    return say(
        "In these operations, an approver signed only the token, as one who uses OpenSSL does:"
        " {ids}. The policy allowed that. Their receipts prove the approvals and the signature,"
        " but not that enough approvers saw the whole operation."
    ).format(ids=tuple(names))


def plain(untrusted: str) -> str:
    return safe_text(untrusted, MAX_LINE_BYTES)


def operation_cells(row: PeriodRow) -> dict[str, str]:
    label = row.subject.operation or row.entries[0].text("operation")
    return {"operation": label, "operation_id": row.operation_id}


def _escaped(column: str, untrusted: str) -> str:
    return (escape_formulas if column in _VALUES else escape_cell)(plain(untrusted))


def index_line(row: PeriodRow, cells: Mapping[str, str]) -> list[str]:
    """Return a row's line of index.csv, escaped for a spreadsheet."""
    cells = {**cells, **operation_cells(row)}
    return [_escaped(column, cells.get(column, "")) for column in COLUMNS]


def differing_columns(
    line: Mapping[str, str], row: PeriodRow, cells: Mapping[str, str]
) -> set[str]:
    """Return the columns in which a line of index.csv differs from the journal."""
    # Versions up to 0.11.4 exported no reason.
    cells = {name: cell for name, cell in cells.items() if name != "reason" or name in line}
    if not any(column in line for column in _LATER_COLUMNS):
        return {n for n, it in cells.items() if line.get(n) != escape_formulas(plain(it))}
    cells = {**cells, **operation_cells(row)}
    return {name for name, it in cells.items() if line.get(name) != _escaped(name, it)}


def needed_approvals(row: PeriodRow, roster: rosters.Roster | None) -> int:
    return max(row.entries[0].amount("needed"), (roster and roster.policy.needed) or 0)


def check_row(
    row: PeriodRow, receipt_data: bytes, roster_data: bytes
) -> tuple[Verdict, Sentence, bool]:
    """Verify a row's receipt with the quorum and the policy of its execution.

    The last value is whether it is valid only because the policy required no signed sheets.
    """
    try:
        receipt = receipt_file.parse(receipt_data)
        roster = rosters.parse(roster_data)
    except ApproverError as error:
        return Verdict.STOP, error.detail, False
    if not isinstance(roster, rosters.Roster):
        return Verdict.STOP, NO_ROSTER, False
    issued = {
        "token": receipt.token.digest.hex(),
        "sheet": sha256(receipt.sheet.body).hexdigest(),
    }
    if not any(
        all(entry.text(name) in ("", digest) for name, digest in issued.items())
        for entry in row.entries
        if entry.event in (JournalEvent.TOKEN_ISSUED, JournalEvent.RECEIPT_STORED)
    ):
        return Verdict.STOP, say("The receipt belongs to another ceremony."), False
    need = needed_approvals(row, roster) or None
    checked = check_receipt(receipt, as_executed(roster, row.entries), need=need)
    if receipt.sheet.sheet.is_transaction:
        # The key signed the digest in the approved sheet, or Q4 is a stop. Its only warning
        # asks for the file, which an export never has. ``verify_export`` states that limit.
        remaining = (it for it in checked.findings if (it.check_id, it.verdict) != _NEEDS_FILE)
        checked = replace(checked, findings=tuple(remaining))
    # Too few approvals of the token, or of a sheet that the policy required, are a stop.
    is_token_only = not checked.is_approved and checked.verdict is not Verdict.STOP
    token_only = _TOKEN_ONLY.format(names=", ".join(checked.token_approvers))
    problems = [
        token_only if is_token_only and it.check_id == "Q1" else it.words
        for it in checked.findings
        if it.verdict is not Verdict.GOOD
    ]
    message = reduce(
        lambda a, b: _JOINED.format(first=a, second=b), problems or [checked.message()]
    )
    return checked.verdict, message, is_token_only


def receipt_fingerprints(receipt_data: bytes, roster_data: bytes) -> Iterator[tuple[str, str]]:
    key = receipt_file.parse(receipt_data).sheet.sheet.key
    roster = rosters.parse(roster_data)
    if key and key.fingerprint:
        yield f"Key {key.label} ({key.reference})", key.fingerprint.hex()
    yield "Roster", sha256(roster_data).hexdigest()
    for member in roster.members if isinstance(roster, rosters.Roster) else ():
        if member.key:
            yield f"Approver {member.user_id}", member.key.fingerprint().hex()


# --- README.txt ---


def instructions(
    period: ExportPeriod,
    coverage: ExportCoverage,
    notes: list[Sentence],
    translate: Translate,
    rehearsals: Mapping[str, str],
    *,
    token_only: Sequence[str] = (),
) -> str:
    """Return the text of the README. :func:`verify_export` reads the dates from its title."""
    title = say("Approver GUI: operations from {first} to {last} (UTC)")
    paragraphs = (
        title.format(first=str(period.first), last=str(period.last)),
        coverage.message(),
        rehearsals_message(rehearsals) if rehearsals else "",
        say("Missing or damaged at the time of the export:") if notes else "",
        *notes,
        say("What some verified receipts do not prove:") if token_only else "",
        token_only_note(token_only) if token_only else "",
        say(
            "A ceremony belongs to the period of its execution, or of its start if there is"
            " none. A request belongs to the period of its first rejection or its withdrawal."
            " The time in index.csv is always the start."
        ),
        say(
            "index.csv has one row for each ceremony, each rejected or withdrawn request and"
            " each change of policy, and names its report, receipt and roster. Each signature"
            " of a transaction has its own row, which repeats the total. The journals are"
            " complete, so they also cover other periods."
        ),
        say(
            "The column operation says what was requested, and outcome says whether it was"
            " executed. operation_id is the ID that the windows show; it is empty if no"
            " approvals were requested. An apostrophe before a value such as 12e45678 keeps"
            " it as text in a spreadsheet, and is not part of the value."
        ),
        say(
            "1. Install Approver GUI {version} or later on Linux or Windows, and run this"
            " command in this folder:"
        ).format(version=__version__),
        "approver-gui report --verify .",
        say("In PowerShell on Windows, start each command with the program's path:"),
        r"& 'C:\Program Files\Approver GUI\approver-gui.exe' report --verify .",
        say(
            "It works offline. It checks SHA256SUMS and the journals' hash chains, compares"
            " index.csv with the journals, and verifies each receipt with its roster. It exits"
            " with 0 if all checks pass."
        ),
        say(
            "2. Anyone can create a consistent folder, so compare the values that the command"
            " prints with independent sources: each signing key's fingerprint with the public"
            " key that its recipients use, and each approver's fingerprint with that person."
            " Have the last seal confirmed on the coordinator's computer with 'journal verify"
            " --noted SEAL'. Ask the approvers which policy applied; it is in the rosters. Only"
            " a seal that was noted earlier and stored elsewhere reveals a rewritten journal:"
            " search the journals for it."
        ),
        say(
            "3. The signed files are not included. To compare one, use the receipt and roster"
            " from its row, and the number of required approvals from its report:"
        ),
        "approver-gui receipt verify RECEIPT --roster ROSTER --need NUMBER --payload FILE",
        say(
            "Use it if a warning asks for the file. For a transaction, step 1 checks that the"
            " key signed the approved digest. Only this command checks that the digest belongs"
            " to the unsigned file."
        ),
        say(
            "A receipt proves who approved an operation, and that the key signed the approved"
            " file or, for a transaction, the approved digest. Times, totals and operations"
            " without a receipt rest on the journal. Nothing here proves that the key signed"
            " nothing else: CloudHSM does not log signatures."
        ),
    )
    texts = (
        f"    {text}"
        if isinstance(text, str)
        else fill(text.render(translate), 78, break_long_words=False, break_on_hyphens=False)
        for text in paragraphs
        if text
    )
    return "\n\n".join(texts) + "\n"


# --- Verifying an export ---


@dataclass(frozen=True, slots=True)
class VerifiedExport:
    """The result of verifying an export."""

    period: ExportPeriod
    operations: int
    receipts: int  # the number that verify
    damage: tuple[Sentence, ...]  # files that differ from their checksum or the journals
    unproven: tuple[Sentence, ...]  # executions without a valid receipt
    warnings: tuple[Sentence, ...]
    # the values to compare with independent sources, by label, in hex
    fingerprints: tuple[tuple[str, str], ...]
    coverage: ExportCoverage = field(default_factory=ExportCoverage)
    not_checked: tuple[Sentence, ...] = ()  # limits that honest exports have too
    rehearsals: Mapping[str, str] = field(
        default_factory=dict
    )  # the IDs of the rows from embedded clusters


def _origin(stated: dict[str, Any]) -> tuple[str, datetime]:
    """Return an export's computer and time. The rest of its coverage is computed again."""
    exported_at = datetime.fromisoformat(stated["exported_at"]).astimezone(UTC)
    return str(stated["computer"] or ""), exported_at


def _without_messages(fields: dict[str, Any]) -> dict[str, Any]:
    """Return coverage fields without the messages, which a later version may reword."""
    return {name: value for name, value in fields.items() if name != "words"}


def _check_files(
    folder: Path, listed: dict[str, str]
) -> tuple[dict[str, Path], list[Sentence], list[Sentence]]:
    """Return an export's files by name, and notes on the changed ones and the unlisted ones."""
    files = {path.relative_to(folder).as_posix(): path for path in folder.rglob("*")}
    files = {
        name: path for name, path in files.items() if is_regular_file(path) and name != _SUMS
    }
    changed = say("This file is missing or does not match SHA256SUMS.")
    damage = [
        _ABOUT.format(name=name, note=changed)
        for name, digest in {_JOURNAL: "", **listed}.items()
        if name not in files or file_sha256(files[name]) != digest
    ]
    extra = say("This file is not part of the export.")
    warnings = [_ABOUT.format(name=name, note=extra) for name in sorted(files.keys() - listed)]
    return files, damage, warnings


def _read_text(path: Path) -> str:
    return read_file(path, _MAX_LIST_BYTES).decode("utf-8-sig", "replace")


def _stated_period(folder: Path) -> ExportPeriod:
    """Return the period that an export's README names."""
    dates = re.findall(r"\d{4}-\d\d-\d\d", _read_text(folder / _README))
    first, last = map(date.fromisoformat, dates[:2])
    return ExportPeriod(first, last)


@dataclass(frozen=True, slots=True)
class _StatedExport:
    """What an export says about itself."""

    period: ExportPeriod
    index: list[dict[str, str]]
    coverage: dict[str, Any]
    origin: tuple[str, datetime | None]  # the computer and the time
    is_old: bool  # version 0.4.0
    has_policy_changes: bool  # False up to version 0.12.0


def _read_export(folder: Path, *, has_coverage: bool) -> _StatedExport:
    try:
        period = _stated_period(folder)
        reader = csv.DictReader(StringIO(_read_text(folder / _INDEX), newline=""), restval="")
        index = [*reader]
        columns = reader.fieldnames or ()
        is_old = not has_coverage and "operation_id" not in columns
        coverage = (
            {}
            if is_old
            else json.loads(_read_text(folder / _COVERAGE), object_hook=_without_messages)
        )
        origin = ("", None) if is_old else _origin(coverage)
    except (
        ValueError,
        LookupError,
        TypeError,
        OverflowError,
        RecursionError,
        UsageError,
        csv.Error,
    ) as error:
        raise FileAccessError(
            say("Cannot read the export"),
            say("README.txt, index.csv or coverage.json is damaged."),
            say("Ask for a new copy of the export."),
        ) from error
    return _StatedExport(period, index, coverage, origin, is_old, "rehearsal" in columns)


def _compare_line(
    line: Mapping[str, str], row: PeriodRow, cells: Mapping[str, str], *, was_split: bool
) -> tuple[list[Sentence], list[Sentence]]:
    """Return the damage and the warnings that a line of index.csv shows.

    ``was_split`` means that an earlier version read each of the export's journals separately.
    """
    differing = differing_columns(line, row, cells)
    if not differing:
        return [], []
    if was_split and differing <= _ACROSS_JOURNALS:
        note = _WAS_SPLIT.format(rejections=cells["rejections"] or say("none"))
        return [], [_ABOUT.format(name=row.name, note=note)]
    return [_ABOUT.format(name=row.name, note=_DIFFERS)], []


def verify_export(folder: Path) -> VerifiedExport:
    """Verify an export using only its own files. Raises FileAccessError or JournalError."""
    listed = {line[66:]: line[:64] for line in _read_text(folder / _SUMS).splitlines()}
    stated = _read_export(folder, has_coverage=_COVERAGE in listed)
    is_old = stated.is_old
    files, damage, warnings = _check_files(folder, listed)
    journals = PeriodJournals(folder / _JOURNAL, stated.period, _by_start=is_old)
    coverage, gaps = journals.coverage(*stated.origin)
    damage += journals.damage
    computed = json.loads(json.dumps(coverage.fields()), object_hook=_without_messages)
    if not (is_old or damage) and stated.coverage != computed:
        damage.append(say("coverage.json and the journal do not agree."))
    lines = {line.get("id", "").removeprefix(MARK): line for line in stated.index}
    unproven: list[Sentence] = []
    valid: list[bool] = []  # for each valid receipt, whether it is for a transaction
    fingerprints = {(f"Last seal of {p.name}", s): None for p, s in journals.last_seals.items()}
    rehearsals = _rehearsal_ids(journals, folder / _JOURNAL, None)
    rows, not_checked = _exported_rows(journals.rows, stated)
    was_split = len(journals.last_seals) > 1 and not stated.has_policy_changes
    for row in rows:
        line, cells = lines.get(row.subject.id, {}), row.cells()
        if "rehearsal" in line and row.subject.id in rehearsals:  # The export may know of more.
            cells |= _rehearsal_cell(row, rehearsals)
        if isinstance(row.subject, PastRequest):  # These are from the request's file.
            del cells["key"], cells["file"], cells["sha256"]
        elif isinstance(row.subject, JournalledCeremony):
            if is_old:
                cells["outcome"] = row.subject.known.value
            for late in _mark_late_rejections(row, dict(cells) if is_old else cells):
                warnings.append(_ABOUT.format(name=row.name, note=late))
            warnings += _unverified_warnings(row)
            warnings += (_ABOUT.format(name=row.name, note=it) for it in _replaced_policy(row))
            notes = (_ABOUT.format(name=row.name, note=it) for it in _unknown_outcome(row))
            (unproven if row.subject.is_open and not is_old else warnings).extend(notes)
        differences, remarks = _compare_line(line, row, cells, was_split=was_split)
        damage += differences
        warnings += remarks
        receipt, roster = (files.get(line.get(name, "")) for name in ("receipt", "roster"))
        verdict = Verdict.STOP
        message = NO_ROSTER if receipt else _NO_RECEIPT
        if receipt and roster:
            data = [read_file(path, _MAX_LIST_BYTES) for path in (receipt, roster)]
            verdict, message, _ = check_row(row, *data)
            if verdict is not Verdict.STOP:
                valid.append(receipt_file.parse(data[0]).sheet.sheet.is_transaction)
                fingerprints |= dict.fromkeys(receipt_fingerprints(*data))
        if verdict is not Verdict.GOOD and (receipt or row.needs_receipt):
            note = _ABOUT.format(name=row.name, note=message)
            (unproven if verdict is Verdict.STOP else warnings).append(note)
    if len(stated.index) > len(rows):
        damage.append(_DIFFERS)
    findings = tuple(damage), tuple(unproven), (*gaps, *warnings), tuple(sorted(fingerprints))
    return VerifiedExport(
        stated.period,
        len(stated.index),
        len(valid),
        *findings,
        coverage,
        (*not_checked, _DIGEST_ONLY) if any(valid) else tuple(not_checked),
        {row.subject.id: row.name for row in rows if row.subject.id in rehearsals},
    )


def _exported_rows(
    rows: list[PeriodRow], stated: _StatedExport
) -> tuple[list[PeriodRow], list[Sentence]]:
    """Return the rows that an export must have, and a note if its version omitted some."""
    if stated.has_policy_changes:
        return rows, []
    others = [row for row in rows if not isinstance(row.subject, PastPolicyChange)]
    message = say(
        "An earlier version created this export, so index.csv omits the changes of policy."
        " Number in this period: {count}."
    )
    omitted = len(rows) - len(others)
    return others, [message.format(count=omitted)] if omitted else []
