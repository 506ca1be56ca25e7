# SPDX-License-Identifier: Apache-2.0
"""Measures the approver's inbox with a drive of 1,000 operations."""

from datetime import UTC, datetime, timedelta
from pathlib import Path

from bench.figures import child, say
from tooling.sample_operation import add_token, supplier_payment, write_operation

DRIVE, OPERATIONS, RUNS = "APPROVALS", 1_000, 3
STEPS = ("listing", "polling", "a new operation", "showing more rows")
_DRIVES = {"three a day": timedelta(hours=8), "all still open": timedelta(minutes=5)}
"""The time between two operations on each measured drive."""


def measure_inbox(home: Path) -> None:
    """Print the window's stalls for a drive that is used for a year, and for the worst case."""
    now = datetime.now(UTC).replace(microsecond=0)
    for name, interval in _DRIVES.items():
        drive = home / name / DRIVE
        for number in reversed(range(OPERATIONS)):
            write_payment(drive, number, now - number * interval)
        runs = [child("inbox", drive.with_name(f"approver{run}"))[1] for run in range(RUNS)]
        listed_ms, *stalls_ms = map(min, zip(*runs, strict=True))
        what = f"longest stall with {OPERATIONS:,} operations, {name}"
        say(what, f"{max(stalls_ms):.0f} ms", "<= 100 ms")
        for step, stall_ms in zip(STEPS, stalls_ms, strict=True):
            say(f"  {step}", f"{stall_ms:.0f} ms")
        say("  time until every operation is listed", f"{listed_ms:.0f} ms")


def write_payment(drive: Path, number: int, made_at: datetime) -> Path:
    """Write a payment's folder with its request, payload, token and sheet, and return it."""
    request = write_operation(drive, f"payment-{number}.csv", supplier_payment(number), made_at)
    return add_token(request, made_at).parent
