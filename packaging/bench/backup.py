# SPDX-License-Identifier: Apache-2.0
"""Benchmarks the backup of five years of records, and of ten times as many."""

import base64
import random
from pathlib import Path

from bench.figures import child, say
from bench.journal import FIVE_YEARS, OPERATION_ENTRIES, write_journal

from approver_gui.keys.sealed import new_recovery_code
from approver_gui.settings import AppFolders

_FILE_BYTES = 1_900  # With its five files, an operation takes 20 kB.
_FILES = (
    *(f"state/operations/{{}}.{kind}.json" for kind in ("request", "token", "sheet")),
    *(f"data/signatures/{kind}/{{}}.json" for kind in ("saved", "receipts")),
)


def measure_backup(home: Path) -> None:
    for operations in (FIVE_YEARS, 10 * FIVE_YEARS):
        folder = home / str(operations)
        _write_home(folder / "home", operations)
        (folder / "code").write_bytes(new_recovery_code().reveal())
        for action in ("backup", "restore"):
            seconds, peak_mib = child(action, folder)[1]
            say(f"{action} of {operations:,} operations", f"{seconds:.1f} s")
            say("  memory", f"{peak_mib:.0f} MiB")
        say("  file", f"{min(folder.glob('*.backup')).stat().st_size / 2**20:.0f} MiB")
        (stall_ms,) = child("automatic", folder)[1]
        say("  longest stall during an automatic backup", f"{stall_ms:.0f} ms", "<= 100 ms")


def _write_home(home: Path, operations: int) -> None:
    dice = random.Random(operations)  # noqa: S311  # It only fills files.
    write_journal(AppFolders.under(home).journal_file, operations * OPERATION_ENTRIES)
    for pattern in _FILES:
        (home / pattern).parent.mkdir(parents=True, exist_ok=True)
        for _ in range(operations):
            content = base64.b64encode(dice.randbytes(_FILE_BYTES))
            (home / pattern.format(dice.randbytes(32).hex())).write_bytes(content)
