# SPDX-License-Identifier: Apache-2.0
"""Benchmarks long journals: memory use, verification speed and the journal page.

``journal`` also times ``inspect`` of one payment from the start of its process to its exit,
without a journal and with that of five years (18,750 entries, each for an opened token), and
reports the best of five runs.
"""

import hashlib
import os
import re
import subprocess
import sys
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path

from bench.figures import best_times, child, say
from bench.payment_files import write_request
from tooling.sample_operation import supplier_payment

from approver_gui.journal import summarise
from approver_gui.settings import AppFolders

ENTRIES = 1_000_000
MANY = 100_000
FEW = 20_000
FIVE_YEARS, OPERATION_ENTRIES = 1_250, 15
"""The number of operations, at one for each working day, and the journal entries of each."""
ROOT = Path(__file__).resolve().parents[2]
MANUAL = ROOT / "resources/help/journal.md"
_BEGUN = datetime(2021, 1, 1, tzinfo=UTC)


def journals(home: Path) -> None:
    """Measure the memory use, verification speed and display of long journals.

    A long journal is compared with a short one, and Approver GUI's verification with the short
    Python script in the manual.
    """
    short = home / "short"
    usual = home / "usual"
    long = home / "long"
    for folder, entries in ((short, FEW), (usual, MANY), (long, ENTRIES)):
        write_journal(AppFolders.under(folder).journal_file, entries)
    (few_mib,), (many_mib,) = (
        child("verify", journal_home)[1] for journal_home in (short, long)
    )
    say("memory to verify 1,000,000 entries / 20,000", f"{many_mib / few_mib:.2f}")
    say("  1,000,000 entries", f"{many_mib:.0f} MiB", "<= 200 MiB")
    _speed(AppFolders.under(short).journal_file)
    _time_inspect(home)
    stall_ms, rows_ms, peak_mib = child("journal", usual)[1]
    label = "longest stall opening and filtering 100,000 journal entries"
    say(label, f"{stall_ms:.0f} ms", "<= 100 ms")
    say("  time until the latest entries are shown", f"{rows_ms:.0f} ms")
    say("  memory of the window", f"{peak_mib:.0f} MiB")


def _time_inspect(folder: Path) -> None:
    """Time ``inspect`` in a new process, with the journal of five years and without one."""
    write_journal(AppFolders.under(folder / "old").journal_file, FIVE_YEARS * OPERATION_ENTRIES)
    now = datetime.now(UTC).replace(microsecond=0)
    token = write_request(folder / "request", "payments.csv", supplier_payment(1), now)
    environment = {**os.environ, "PYTHONPYCACHEPREFIX": str(folder / "compiled")}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)

    def inspect(home: Path) -> None:
        program = [sys.executable, "-m", "approver_gui", "--home", str(home)]
        command = [*program, "inspect", str(token)]
        subprocess.run(
            command, cwd=ROOT, env=environment, stdout=subprocess.DEVNULL, check=True
        )

    homes = {name: partial(inspect, folder / name) for name in ("old", "new")}
    old_s, new_s = best_times(homes, 1, 5)
    say("inspect of one payment with a five-year journal", f"{old_s * 1000:.0f} ms")
    say("  without a journal", f"{new_s * 1000:.0f} ms")


def _speed(journal: Path) -> None:
    """Compare journal verification with the speed of the script in the manual.

    That script stores no entries and reports less detail.
    """
    match = re.search(
        r"^    import hashlib(?:.|\n    |\n\n    )*", MANUAL.read_text("utf-8"), re.M
    )
    if match is None:
        sys.exit("Cannot find the journal verification script in the manual")
    lines = re.sub("^    ", "", match[0], flags=re.M)

    def by_manual() -> None:
        command = [sys.executable, "-I", "-c", lines, str(journal)]
        subprocess.run(command, stdout=subprocess.DEVNULL, check=True)

    ours, manual = best_times({"ours": lambda: summarise(journal), "manual": by_manual}, 1, 4)
    say("entries verified/s / the manual's Python script", f"{manual / ours:.2f}")
    say("  Approver GUI", f"{FEW / ours:.0f} /s")


def write_journal(path: Path, entries: int) -> None:
    """Write a valid journal with the given number of approval entries.

    The lines are formatted directly, so that this takes only a few seconds.
    """
    path.parent.mkdir(parents=True)
    seal = "00" * 32
    with path.open("wb") as file:
        for number in range(1, entries + 1):
            at = f"{_BEGUN + timedelta(minutes=number):%Y-%m-%dT%H:%M:%S}.000000Z"
            digest = hashlib.sha256(seal.encode()).hexdigest()
            facts = (
                f'"digests":["{digest}"],"file":"/media/stick/payment-{number}.json",'
                f'"hsm_key":"0x{number % 9000:x}","issued_at":"{at[:19]}Z","kind":"service",'
                f'"requester":"user{number % 50}","service":"key-usage","verdict":"good"'
            )
            event = "token_opened" if number > 1 else "journal_begun"
            body = (
                f'{{"act":"{event}","at":"{at}","facts":{{{facts}}},"number":{number},'
                f'"previous":"{seal}"'
            )
            seal = hashlib.sha256(bytes.fromhex(seal) + f"{body}}}".encode()).hexdigest()
            file.write(f'{body},"seal":"{seal}"}}\n'.encode())
