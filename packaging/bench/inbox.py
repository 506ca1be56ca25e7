# SPDX-License-Identifier: Apache-2.0
"""Measures the approver's inbox with many operations, and its effect on opening a token.

``inbox`` connects a drive with 1,000 operation folders, each with a request, a payload, a token
and a sheet. It then waits while the drive is polled, adds an operation, and shows more rows. On
one drive the operations span a year; on the other, all requests are still open.

``token`` starts the approver's window with a payment's token, as a double click does, and
measures from the process's start until the review is painted. The inbox's folder is alternately
empty and filled with 300 other operations. Each of the seven runs has a new home, without a key
or journal.
"""

from datetime import UTC, datetime, timedelta
from pathlib import Path

from bench.figures import child, say
from tooling.sample_operation import add_token, supplier_payment, write_operation

from approver_gui.settings import AppFolders, Settings, save

DRIVE = "APPROVALS"
OPERATIONS = 1_000
RUNS = 3
STEPS = ("listing", "polling", "a new operation", "showing more rows")
_TOKEN_OPERATIONS = 300
_TOKEN_RUNS = 7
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


def measure_token(home: Path) -> None:
    """Time a token from the process's start until it is shown, with and without an inbox."""
    now = datetime.now(UTC).replace(microsecond=0)
    write_payment(home / "opened", _TOKEN_OPERATIONS, now)
    empty = home / "empty"
    empty.mkdir()
    full = home / "full"
    for number in range(_TOKEN_OPERATIONS):
        write_payment(full, number, now - number * _DRIVES["three a day"])
    runs = [(_time_token(empty, run), _time_token(full, run)) for run in range(_TOKEN_RUNS)]
    empty_s, full_s = map(min, zip(*runs, strict=True))
    say("time from the start until a token is shown", f"{empty_s * 1000:.0f} ms")
    say(f"  with {_TOKEN_OPERATIONS} operations in the inbox", f"{full_s * 1000:.0f} ms")
    say("  relative to an empty inbox", f"{full_s / empty_s:.2f}", "<= 1.3")


def _time_token(inbox_folder: Path, run: int) -> float:
    home = inbox_folder.with_name(f"{inbox_folder.name}-approver{run}")
    save(AppFolders.under(home).settings_file, Settings(inbox_folder=str(inbox_folder)))
    return child("token", home)[0]


def write_payment(drive: Path, number: int, made_at: datetime) -> Path:
    """Write a payment's folder with its request, payload, token and sheet, and return it."""
    request = write_operation(drive, f"payment-{number}.csv", supplier_payment(number), made_at)
    return add_token(request, made_at).parent
