# SPDX-License-Identifier: Apache-2.0
"""The rows of an export: the columns of index.csv, the check of a receipt, and README.txt."""

from collections.abc import Iterator
from functools import reduce
from hashlib import sha256
from textwrap import fill

from approver_gui.errors import ApproverError
from approver_gui.flows.evidence.period import ExportPeriod, PeriodRow
from approver_gui.flows.evidence.report import Translate
from approver_gui.flows.receipts import receipt_file
from approver_gui.flows.receipts.receipt import check_receipt
from approver_gui.journal import MAX_LINE_BYTES, Act
from approver_gui.keys import roster as rosters
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, safe_text, say

COLUMNS = (
    *("time", "id", "cluster", "key", "file", "sha256", "total", "requester", "approvers"),
    *("rejections", "outcome", "receipt", "roster", "report"),
)
_JOINED = Sentence("{first} {second}")
NO_ROSTER = say(
    "The roster that was in effect at the execution is no longer stored, and the receipt does"
    " not verify with the current one."
)


def plain(untrusted: str) -> str:
    return safe_text(untrusted, MAX_LINE_BYTES)


def needed_approvals(row: PeriodRow, roster: rosters.Roster | None) -> int:
    return max(row.entries[0].amount("needed"), (roster and roster.policy.needed) or 0)


def check_row(
    row: PeriodRow, receipt_data: bytes, roster_data: bytes
) -> tuple[Verdict, Sentence]:
    """Verify a row's receipt with the journal's quorum. Too few approvals are a stop."""
    try:
        receipt, roster = receipt_file.parse(receipt_data), rosters.parse(roster_data)
    except ApproverError as error:
        return Verdict.STOP, error.detail
    if not isinstance(roster, rosters.Roster):
        return Verdict.STOP, NO_ROSTER
    issued = {
        "token": receipt.token.digest.hex(),
        "sheet": sha256(receipt.sheet.body).hexdigest(),
    }
    if not any(
        all(entry.text(name) in ("", digest) for name, digest in issued.items())
        for entry in row.entries
        if entry.act == Act.TOKEN_ISSUED
    ):
        return Verdict.STOP, say("The receipt belongs to another ceremony.")
    checked = check_receipt(receipt, roster, need=needed_approvals(row, roster) or None)
    problems = [it.words for it in checked.findings if it.verdict is not Verdict.GOOD]
    words = reduce(lambda a, b: _JOINED.put(first=a, second=b), problems or [checked.words()])
    return checked.verdict if checked.is_approved else Verdict.STOP, words


def instructions(period: ExportPeriod, notes: list[Sentence], translate: Translate) -> str:
    """Return the text of the README. :func:`verify_export` reads the dates from its title."""
    title = say("Approver GUI: operations started from {first} to {last} (UTC)")
    paragraphs = (
        title.put(first=str(period.first), last=str(period.last)),
        say(
            "index.csv has one row for each ceremony and each rejected or withdrawn request,"
            " and names its report, receipt and roster. Each signature of a transaction has"
            " its own row, which repeats the total. The journals are complete, so they also"
            " cover other periods."
        ),
        say("1. Install Approver GUI, and run this command in this folder:"),
        "approver-gui report --verify .",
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
            "A receipt proves who approved an operation, and that the key signed the approved"
            " file. Times, totals and operations without a receipt rest on the journal."
            " Nothing here proves that the key signed nothing else: CloudHSM does not log"
            " signatures."
        ),
        say("Missing or damaged at the time of the export:") if notes else "",
        *notes,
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
    key, roster = receipt_file.parse(receipt_data).sheet.sheet.key, rosters.parse(roster_data)
    if key and key.fingerprint:
        yield f"Key {key.label} ({key.reference})", key.fingerprint.hex()
    yield "Roster", sha256(roster_data).hexdigest()
    for member in roster.members if isinstance(roster, rosters.Roster) else ():
        if member.key:
            yield f"Approver {member.ident}", member.key.fingerprint().hex()
