# SPDX-License-Identifier: Apache-2.0
"""The rows of an export: the columns of index.csv, the check of a receipt, and README.txt."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import reduce
from hashlib import sha256
from textwrap import fill

from approver_gui import __version__
from approver_gui.errors import ApproverError
from approver_gui.flows.evidence._coverage import ExportCoverage
from approver_gui.flows.evidence.period import ExportPeriod, PeriodRow
from approver_gui.flows.evidence.rehearsals import rehearsals_words
from approver_gui.flows.evidence.report import Translate
from approver_gui.flows.files import escape_cell, escape_formulas
from approver_gui.flows.receipts import receipt_file
from approver_gui.flows.receipts._earlier_rules import as_executed
from approver_gui.flows.receipts.receipt import check_receipt
from approver_gui.journal import MAX_LINE_BYTES, Act
from approver_gui.keys import roster as rosters
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, safe_text, say

COLUMNS = (
    *("time", "id", "cluster", "key", "file", "sha256", "total", "requester", "approvers"),
    *("rejections", "outcome", "receipt", "roster", "report"),
    *("operation", "operation_id", "reason"),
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


def plain(untrusted: str) -> str:
    return safe_text(untrusted, MAX_LINE_BYTES)


def operation_cells(row: PeriodRow) -> dict[str, str]:
    words = row.subject.operation or row.entries[0].text("operation")
    return {"operation": words, "operation_id": row.operation_id}


def _escaped(column: str, untrusted: str) -> str:
    return (escape_formulas if column in _VALUES else escape_cell)(plain(untrusted))


def index_line(row: PeriodRow, cells: Mapping[str, str]) -> list[str]:
    """Return a row's line of index.csv, escaped for a spreadsheet."""
    cells = {**cells, **operation_cells(row)}
    return [_escaped(column, cells.get(column, "")) for column in COLUMNS]


def line_agrees(line: Mapping[str, str], row: PeriodRow, cells: Mapping[str, str]) -> bool:
    """Return whether a line of index.csv has the cells that the journal determines."""
    # Versions up to 0.11.4 exported no reason.
    cells = {name: cell for name, cell in cells.items() if name != "reason" or name in line}
    if not any(column in line for column in _LATER_COLUMNS):
        return all(line.get(name) == escape_formulas(plain(it)) for name, it in cells.items())
    cells = {**cells, **operation_cells(row)}
    return all(line.get(name) == _escaped(name, it) for name, it in cells.items())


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
        if entry.act == Act.TOKEN_ISSUED
    ):
        return Verdict.STOP, say("The receipt belongs to another ceremony."), False
    need = needed_approvals(row, roster) or None
    checked = check_receipt(receipt, as_executed(roster, row.entries), need=need)
    if receipt.sheet.sheet.is_transaction:
        # The key signed the digest in the approved sheet, or Q4 is a stop. Its only warning
        # asks for the file, which an export never has. ``verify_export`` states that limit.
        kept = (it for it in checked.findings if (it.check_id, it.verdict) != _NEEDS_FILE)
        checked = replace(checked, findings=tuple(kept))
    # Too few approvals of the token, or of a sheet that the policy required, are a stop.
    is_token_only = not checked.is_approved and checked.verdict is not Verdict.STOP
    token_only = _TOKEN_ONLY.put(names=", ".join(checked.token_approvers))
    problems = [
        token_only if is_token_only and it.check_id == "Q1" else it.words
        for it in checked.findings
        if it.verdict is not Verdict.GOOD
    ]
    words = reduce(lambda a, b: _JOINED.put(first=a, second=b), problems or [checked.words()])
    return checked.verdict, words, is_token_only


def instructions(
    period: ExportPeriod,
    coverage: ExportCoverage,
    notes: list[Sentence],
    translate: Translate,
    rehearsals: Mapping[str, str],
) -> str:
    """Return the text of the README. :func:`verify_export` reads the dates from its title."""
    title = say("Approver GUI: operations from {first} to {last} (UTC)")
    paragraphs = (
        title.put(first=str(period.first), last=str(period.last)),
        coverage.words(),
        rehearsals_words(rehearsals) if rehearsals else "",
        say("Missing or damaged at the time of the export:") if notes else "",
        *notes,
        say(
            "A ceremony belongs to the period of its execution, or of its start if there is"
            " none. A request belongs to the period of its first rejection or its withdrawal."
            " The time in index.csv is always the start."
        ),
        say(
            "index.csv has one row for each ceremony and each rejected or withdrawn request,"
            " and names its report, receipt and roster. Each signature of a transaction has"
            " its own row, which repeats the total. The journals are complete, so they also"
            " cover other periods."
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
        ).put(version=__version__),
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


def receipt_fingerprints(receipt_data: bytes, roster_data: bytes) -> Iterator[tuple[str, str]]:
    key = receipt_file.parse(receipt_data).sheet.sheet.key
    roster = rosters.parse(roster_data)
    if key and key.fingerprint:
        yield f"Key {key.label} ({key.reference})", key.fingerprint.hex()
    yield "Roster", sha256(roster_data).hexdigest()
    for member in roster.members if isinstance(roster, rosters.Roster) else ():
        if member.key:
            yield f"Approver {member.ident}", member.key.fingerprint().hex()
