# SPDX-License-Identifier: Apache-2.0
"""Measures ``inspect`` and the approver's window with a pain.001 file of 10,000 payments.

``payments`` opens a pain.001 file of 10,000 payments, without history and after ``profile
learn`` has read the previous month's file for the same 10,000 payees.
"""

import os
import resource
import shutil
import subprocess
import sys
from datetime import UTC, date, datetime, timedelta
from pathlib import Path

from bench.figures import child, say
from bench.payment_files import KEY, TransferRow, as_pain_001, iban, write_request

ROOT = Path(__file__).resolve().parents[2]
PAYMENTS = 10_000
INSPECT_RUNS = 7
WINDOW_RUNS = 3
_STEPS = ("opening", "scrolling", "raw content")
_PARSE_ONLY = "import sys, xml.etree.ElementTree as tree; tree.parse(sys.argv[1])"


def measure_payments(folder: Path) -> None:
    """Print the cost of ``inspect`` and the window's stalls, without and with a baseline."""
    now = datetime.now(UTC).replace(microsecond=0)
    baseline = folder / "baseline.xml"
    learned = folder / "learned"
    baseline.write_bytes(payment_order(now.date() - timedelta(days=31)))
    program = ["-m", "approver_gui", "--home"]
    cpu_seconds(
        [*program, str(learned), "profile", "learn", KEY, "--yes", str(baseline)], folder
    )
    token = write_request(folder / "request", "payments.xml", payment_order(now.date()), now)
    commands = (
        [*program, str(folder / "home"), "inspect", str(token)],
        [*program, str(learned), "inspect", str(token)],
        ["-c", _PARSE_ONLY, str(token.with_name("payments.xml"))],
    )
    runs = [[cpu_seconds(it, folder) for it in commands] for _ in range(INSPECT_RUNS)]
    inspect_s, compared_s, parse_s = map(min, zip(*runs, strict=True))
    say("inspect of 10,000 payments / ElementTree", f"{inspect_s / parse_s:.1f}", "<= 7")
    say("  inspect, CPU time", f"{inspect_s * 1000:.0f} ms")
    what = "  with a baseline of 10,000 payees / without history"
    say(what, f"{compared_s / inspect_s:.2f}", "<= 2")
    windows = [child("payments", folder / f"window{run}")[1] for run in range(WINDOW_RUNS)]
    for step, stalls_ms in zip(_STEPS, zip(*windows, strict=True), strict=True):
        what = f"longest stall with 10,000 payments: {step}"
        say(what, f"{min(stalls_ms):.0f} ms", "<= 100 ms")
    homes = [shutil.copytree(learned, folder / f"learned{run}") for run in range(WINDOW_RUNS)]
    stall_ms = min(max(child("payments", home)[1]) for home in homes)
    say("  any step, with a baseline of 10,000 payees", f"{stall_ms:.0f} ms", "<= 100 ms")


def measure_first_files(folder: Path, bare_token: Path) -> None:
    """Print the stall at the first payment file, and the cost of inspecting a bare token."""
    now = datetime.now(UTC).replace(microsecond=0)
    write_request(folder / "request", "payments.xml", payment_order(now.date(), 100), now)
    (folder / "bare").mkdir()
    token = shutil.copyfile(bare_token, folder / "bare" / "token.json")
    windows = [child("first-files", folder / f"window{run}")[1] for run in range(WINDOW_RUNS)]
    (stall_ms,) = min(windows)
    say("longest stall at the first payment file", f"{stall_ms:.0f} ms", "<= 100 ms")
    commands = (
        ["-m", "approver_gui", "--home", str(folder / "home"), "inspect", str(token)],
        ["-c", "import approver_gui.signing.__main__"],
    )
    runs = [[cpu_seconds(it, folder) for it in commands] for _ in range(INSPECT_RUNS)]
    inspect_s, import_s = map(min, zip(*runs, strict=True))
    say("inspect of a bare token / import of signing", f"{inspect_s / import_s:.1f}", "<= 2.2")


def cpu_seconds(arguments: list[str], folder: Path) -> float:
    """Run Python in a child process and return its CPU time in seconds.

    Bytecode is cached, as it is for an installed program.
    """
    environment = {**os.environ, "PYTHONPYCACHEPREFIX": str(folder / "compiled")}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    command = [sys.executable, *arguments]
    subprocess.run(command, cwd=ROOT, env=environment, stdout=subprocess.DEVNULL, check=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def payment_order(due: date, count: int = PAYMENTS) -> bytes:
    """Return a file that pays the same payees on any date, for that month's invoices."""
    rows = [
        TransferRow(
            f"B\u00e4ckerei {number}",
            iban(number),
            (100 + number % 900) * 100 + due.month,
            f"Invoice {due:%Y%m}-{number}",
        )
        for number in range(1, count + 1)
    ]
    return as_pain_001(rows, due, f"BENCH-{due:%Y%m}")
