# SPDX-License-Identifier: Apache-2.0
"""Measures the review of a corrected pain.001 file of 10,000 payments.

The approver has approved the first file. Its correction is due a day later, and has one other
account. It is compared with the same file in a home without any history.
"""

import shutil
from datetime import UTC, datetime, timedelta
from pathlib import Path

from bench.figures import child, say
from bench.payment_files import iban, write_request
from bench.payments import INSPECT_RUNS, WINDOW_RUNS, cpu_seconds, payment_order

from approver_gui.flows.approving.flow import ApproverFlow
from approver_gui.journal import Journal
from approver_gui.keys.store import KeyStore, Protection, no_keyring
from approver_gui.settings import AppFolders
from approver_gui.signing.approval import Decision
from approver_gui.signing.messages import Secret

_PASSPHRASE = Secret("bench: four unrelated words")


def measure_correction(folder: Path) -> None:
    """Print the cost of ``inspect`` relative to a first file, and the longest stall."""
    now = datetime.now(UTC).replace(microsecond=0)
    first = payment_order(now.date())
    due = now.date() + timedelta(days=1)
    second = first.replace(iban(77).encode(), iban(20_077).encode())
    second = second.replace(f">{now.date()}<".encode(), f">{due}<".encode())
    home = folder / "approved"
    store = KeyStore(folder / "keys", no_keyring, lambda: now)
    store.create("bench", _PASSPHRASE, Protection.PASSPHRASE_ONLY)
    flow = ApproverFlow(
        store, Journal(AppFolders.under(home).journal_file, lambda: now), lambda: now
    )
    opened = flow.open(write_request(folder / "first", "payments.xml", first, now))
    decision = Decision("bench", "user2", "crypto-user", "Checked")
    flow.approve(opened, decision, _PASSPHRASE, keep_unlocked=False)
    token = write_request(folder / "request", "payments.xml", second, now)
    attached = flow.open(token).attached_sheet
    if attached is None or attached.correction is None:
        raise SystemExit("The second file is not recognised as a correction.")

    commands = [
        ["-m", "approver_gui", "--home", str(it), "inspect", str(token)]
        for it in (folder / "empty", home)
    ]
    runs = [[cpu_seconds(it, folder) for it in commands] for _ in range(INSPECT_RUNS)]
    first_s, correction_s = map(min, zip(*runs, strict=True))
    what = "inspect of a correction of 10,000 payments / a first file"
    say(what, f"{correction_s / first_s:.2f}", "<= 1.3")
    homes = [shutil.copytree(home, folder / f"window{run}") for run in range(WINDOW_RUNS)]
    stall_ms = min(max(child("payments", it)[1]) for it in homes)
    say("  longest stall in the window", f"{stall_ms:.0f} ms", "<= 100 ms")
