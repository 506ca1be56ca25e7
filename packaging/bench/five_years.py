# SPDX-License-Identifier: Apache-2.0
"""Measures ``sign`` in a new process, with five years of history and with none.

``history`` approves 260 weekly runs of 400 payments to 900 fictitious suppliers. A third of
each run goes to the same suppliers, and four suppliers are replaced each week. It then signs
the next run with the command. The key is cheap to unlock, so that the comparison leaves out the
key derivation.
"""

import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor
from datetime import UTC, datetime, timedelta
from itertools import count
from pathlib import Path
from random import Random

from bench.figures import say
from bench.payment_files import TransferRow, as_csv, iban, write_request

from approver_gui.flows.approving.flow import ApproverFlow
from approver_gui.journal import Journal
from approver_gui.keys.store import KeyStore, Protection, no_keyring
from approver_gui.settings import AppFolders
from approver_gui.signing.approval import Decision
from approver_gui.signing.key_file import Argon2Parameters
from approver_gui.signing.messages import Secret

WEEKS = 260
PAYMENTS = 400
SUPPLIERS = 900
NEW_SUPPLIERS = 4  # each week
RUNS = 5
_ROOT = Path(__file__).resolve().parents[2]
_CHEAP_KEY = Argon2Parameters(memory_kib=8, iterations=1, lanes=1)
_WORDS = "bench: four unrelated words"
_DECISION = Decision("bench", "user2", "crypto-user", acknowledgement="bench")


def measure_five_years(folder: Path, weeks: int = WEEKS) -> None:
    """Print the CPU time and memory of ``sign`` with a long history, and without one."""
    # A command's peak memory includes its parent's, so each step gets a new process.
    with ProcessPoolExecutor(1, max_tasks_per_child=1) as pool:
        pool.submit(_write_home, folder / "first", 0).result()
        rows = pool.submit(_write_home, folder / "late", weeks).result()
        homes = (folder / "first", folder / "late")
        runs = [
            [pool.submit(_sign, home, rows).result() for home in homes] for _ in range(RUNS)
        ]
    (first_s, _), (late_s, late_mib) = map(min, zip(*runs, strict=True))
    what = f"sign after {weeks} weekly runs of {PAYMENTS} payments / first"
    say(what, f"{late_s / first_s:.2f}", "<= 2.5")
    say("  first, CPU time", f"{first_s * 1000:.0f} ms")
    say("  memory with the history", f"{late_mib:.0f} MiB")


def _weekly_runs() -> Iterator[list[TransferRow]]:
    dice = Random(1)  # noqa: S311  # the data must be reproducible
    invoices = count(100_000)

    def word() -> str:
        syllables = (dice.choice("bdfghklmnprstvwz") + dice.choice("aeiou") for _ in range(4))
        return "".join(syllables).title()

    def supplier() -> tuple[str, str, float]:
        account = iban(dice.randrange(1, 10**10))
        return f"{word()} {word()} GmbH", account, dice.lognormvariate(11.3, 1) + 500

    suppliers = [supplier() for _ in range(SUPPLIERS)]
    regular = PAYMENTS // 3
    while True:
        for _ in range(NEW_SUPPLIERS):
            suppliers[dice.randrange(SUPPLIERS)] = supplier()
        paid = suppliers[:regular] + dice.sample(suppliers[regular:], PAYMENTS - regular)
        yield [
            TransferRow(name, account, int(cents * dice.uniform(0.6, 1.5)), f"Invoice {number}")
            for (name, account, cents), number in zip(paid, invoices, strict=False)
        ]


def _write_home(home: Path, weeks: int) -> list[TransferRow]:
    """Create a key, approve a run in each of the past weeks, and return the next run."""
    now = datetime.now(UTC).replace(microsecond=0) - timedelta(weeks=weeks)
    places = AppFolders.under(home)
    store = KeyStore(places.keys_folder, no_keyring, lambda: now, _CHEAP_KEY)
    store.create("bench", Secret(_WORDS), Protection.PASSPHRASE_ONLY)
    flow = ApproverFlow(store, Journal(places.journal_file, lambda: now), lambda: now)
    flow.unlock("bench", Secret(_WORDS))
    runs = _weekly_runs()
    for _ in range(weeks):
        token = _write_run(home.with_name("drive"), next(runs), now)
        flow.save(flow.sign(flow.open(token), _DECISION), token.with_name("signed.json"))
        now += timedelta(weeks=1)
    Journal(places.journal_file, lambda: now).require_intact()  # as each start does
    return next(runs)


def _write_run(drive: Path, rows: list[TransferRow], now: datetime) -> Path:
    shutil.rmtree(drive, ignore_errors=True)
    return write_request(drive, f"run-{now.date()}.csv", as_csv(rows, now.date()), now)


def _sign(template: Path, rows: list[TransferRow]) -> tuple[float, float]:
    """Sign a run in a copy of a home. Returns the CPU seconds and the peak memory in MiB."""
    home = template.with_name("home")
    shutil.rmtree(home, ignore_errors=True)
    shutil.copytree(template, home)
    token = _write_run(home.with_name("drive"), rows, datetime.now(UTC).replace(microsecond=0))
    command = [sys.executable, "-m", "approver_gui", "--home", str(home), "sign", str(token)]
    command += ["--key", "bench", "--as", "user2", "--role", "crypto-user"]
    command += ["--acknowledge", "bench", "--out", str(token.parent), "--passphrase-fd", "0"]
    environment = {**os.environ, "PYTHONPYCACHEPREFIX": str(home.with_name("compiled"))}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)  # An installed program has bytecode.
    (passphrase := home.with_name("passphrase")).write_text(_WORDS)
    with passphrase.open() as typed:
        child = subprocess.Popen(
            command, stdin=typed, stdout=subprocess.DEVNULL, cwd=_ROOT, env=environment
        )
    _pid, status, usage = os.wait4(child.pid, 0)
    child.returncode = os.waitstatus_to_exitcode(status)
    if child.returncode:
        raise subprocess.CalledProcessError(child.returncode, command)
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024
