# SPDX-License-Identifier: Apache-2.0
"""Measures the approver's inbox with a drive of 1,000 operations."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

from bench.approvals import payment_sheet
from bench.figures import child, say
from tooling.sample_transaction import write_token

from approver_gui.flows.operation_names import (
    folder_name,
    operation_id,
    request_name,
    token_name,
)
from approver_gui.tokens import operation_file, request_file

DRIVE, OPERATIONS, RUNS = "APPROVALS", 1_000, 3
STEPS = ("listing", "polling", "a new operation", "showing more rows")
_REVIEW_PERIOD = timedelta(days=7)
_DRIVES = {"three a day": timedelta(hours=8), "all still open": timedelta(minutes=5)}
"""The time between two operations on each measured drive."""


def measure_inbox(home: Path) -> None:
    """Print the window's stalls for a drive that is used for a year, and for the worst case."""
    now = datetime.now(UTC).replace(microsecond=0)
    for name, interval in _DRIVES.items():
        drive = home / name / DRIVE
        for number in reversed(range(OPERATIONS)):
            write_operation(drive, number, now - number * interval)
        runs = [child("inbox", drive.with_name(f"approver{run}"))[1] for run in range(RUNS)]
        listed_ms, *stalls_ms = map(min, zip(*runs, strict=True))
        what = f"longest stall with {OPERATIONS:,} operations, {name}"
        say(what, f"{max(stalls_ms):.0f} ms", "<= 100 ms")
        for step, stall_ms in zip(STEPS, stalls_ms, strict=True):
            say(f"  {step}", f"{stall_ms:.0f} ms")
        say("  time until every operation is listed", f"{listed_ms:.0f} ms")


def write_operation(drive: Path, number: int, made_at: datetime) -> Path:
    """Write a payment's folder with its request, payload, token and sheet, and return it."""
    sheet, payload = payment_sheet(number, made_at, f"payments-{number}.csv")
    request = request_file.new(replace(sheet, valid_until=made_at + _REVIEW_PERIOD))
    op_id = operation_id(request.digest)
    folder = drive / folder_name(sheet.service, f"payments-{number}", op_id)
    folder.mkdir(parents=True)
    (folder / f"payments-{number}.csv").write_bytes(payload)
    (folder / request_name(op_id)).write_bytes(request_file.dump(request))
    token = folder / token_name(op_id, 1)
    digest = write_token(token, number.to_bytes(16, "big"), made_at)
    signed = operation_file.new(replace(sheet, token=digest))
    token.with_suffix(".sheet.json").write_bytes(operation_file.dump(signed))
    return folder
