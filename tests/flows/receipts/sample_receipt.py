# SPDX-License-Identifier: Apache-2.0
"""The sample receipt in ``resources``, with its roster and payload."""

from pathlib import Path

from approver_gui.cli.coordinator.roster_command import read_roster
from approver_gui.flows.receipts.receipt import CheckedReceipt
from approver_gui.flows.receipts.receipt_file import parse

ROOT = Path(__file__).parents[3]
SAMPLE_FOLDER = ROOT / "resources" / "samples" / "operation"
SAMPLE_RECEIPT_FILE = (SAMPLE_FOLDER / "receipt.json").read_bytes()
SAMPLE_RECEIPT = parse(SAMPLE_RECEIPT_FILE)
SAMPLE_ROSTER = read_roster(SAMPLE_FOLDER / "roster.json")
SAMPLE_PAYLOAD = SAMPLE_FOLDER / "payment-0042.json"


def marks_by_check(judged: CheckedReceipt) -> dict[str, str]:
    return {finding.check_id: finding.mark for finding in judged.findings}
