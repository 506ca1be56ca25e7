# SPDX-License-Identifier: Apache-2.0
"""Counts the warnings in a simulated honest year, and the planted frauds that are flagged.

The commands run in this process, through the program's entry point and with a simulated clock.

``bench year`` generates a year of payments for a fictitious company with 60 employees and 70
suppliers: monthly payroll and expenses as pain.001, and weekly supplier runs as CSV. It
includes joiners, leavers, rises, a 13th salary, new suppliers, credit notes, and changed names
and accounts.

The approver sets a limit of EUR 5,000 and a cap of EUR 15,000, learns three earlier months and
a payee list, and then inspects and signs every file. A warning is *needless* if no payee in the
file is new or changed. Frauds are altered copies of the honest files, which are inspected but
not approved. A fraud counts as flagged only if a warning points to the altered payment.
"""

import io
import json
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime, time
from itertools import count
from pathlib import Path
from typing import NamedTuple

from bench.company import (
    YEAR_START,
    FraudKind,
    PlantedFraud,
    SimulatedRun,
    SimulatedYear,
    simulate_year,
)
from bench.figures import say
from bench.payment_files import KEY, as_payee_list, write_request

from approver_gui.app import main
from approver_gui.cli.terminal import Terminal
from approver_gui.dependencies import Dependencies
from approver_gui.keys.store import no_keyring
from approver_gui.signing.key_file import Argon2Parameters

SEEDS = (1, 2, 3)
LIMIT = 5_000
CAP = 15_000
_FRAUD_GOALS = {FraudKind.SALARY_DOUBLED: ">= 75%", FraudKind.AMOUNT_TENFOLD: ">= 55%"}
_CHEAP_KEY = Argon2Parameters(memory_kib=8, iterations=1, lanes=1)
_PASSPHRASE = "bench: four unrelated words"  # noqa: S105  # protects a temporary key


class ReportedWarning(NamedTuple):
    """A warning or stop from ``inspect --json``, with the numbers of the flagged payments."""

    message: str
    payments: Sequence[int]
    is_about_repeat: bool = False  # the one question about a file that repeats an earlier one


@dataclass(frozen=True, slots=True)
class HonestResult:
    """The warnings for an honest file, and whether it had a new or changed payee."""

    run: SimulatedRun
    warnings: Sequence[ReportedWarning]
    has_change: bool

    @property
    def rows_to_verify(self) -> int:
        return len({number for warning in self.warnings for number in warning.payments})


@dataclass(frozen=True, slots=True)
class FraudResult:
    """The warnings for a fraudulent file."""

    fraud: PlantedFraud
    warnings: Sequence[ReportedWarning]

    @property
    def is_flagged(self) -> bool:
        """Whether a warning points to the fraud. A warning about another row does not count."""
        fraud = self.fraud
        if fraud.kind is FraudKind.ENCODED:  # the rows belong to a value, not to the file
            name = fraud.run.rows[fraud.number - 1].name
            return any(name in warning.message for warning in self.warnings)
        if fraud.kind is FraudKind.PAYROLL_REPEATED:
            return any(warning.is_about_repeat for warning in self.warnings)
        return any(fraud.number in warning.payments for warning in self.warnings)


def measure_year(folder: Path) -> None:
    """Print the results for each seed, and those for the first seed without a profile."""
    for seed in SEEDS:
        honest, frauds = _results(folder / str(seed), seed, has_profile=True)
        warned, needless, rows = _totals(honest)
        say(f"honest year {seed}: files that warn, of {len(honest)}", str(warned), "<= 27")
        say("  needlessly (no payee was new or changed)", str(needless), "<= 15")
        say("  rows to verify", str(rows), "<= 45")
        planted = Counter(result.fraud.kind for result in frauds)
        flagged = Counter(result.fraud.kind for result in frauds if result.is_flagged)
        for kind in FraudKind:
            figure = f"{flagged[kind]}/{planted[kind]}"
            say(f"  flagged: {kind.value}", figure, _FRAUD_GOALS.get(kind, "all"))
    honest, frauds = _results(folder / "plain", SEEDS[0], has_profile=False)
    caught = f"{sum(result.is_flagged for result in frauds)}/{len(frauds)}"
    what = f"year {SEEDS[0]} without a profile: warn, needless, rows, frauds"
    say(what, ", ".join([*map(str, _totals(honest)), caught]))


def review_year(
    folder: Path, year: SimulatedYear, *, has_profile: bool
) -> Iterator[HonestResult | FraudResult]:
    """Review a year's files in order, in a new home folder.

    Raises:
        RuntimeError: A command failed.
    """
    approver = _SimulatedApprover(folder)
    known = set[tuple[str, str]]()
    if has_profile:
        approver.load_baseline(year)
        known.update(year.payee_list, *(run.payees for run in year.baseline))
    # The sort is stable, so a fraud is inspected before that day's honest file is approved.
    files: list[PlantedFraud | SimulatedRun] = [*year.frauds, *year.runs]
    for item in sorted(files, key=lambda item: item.day):
        token = approver.receive(item.day, *item.file())
        warnings = approver.inspect(token)
        if isinstance(item, PlantedFraud):
            yield FraudResult(item, warnings)
        else:
            approver.sign(token, has_warnings=bool(warnings))
            yield HonestResult(item, warnings, has_change=not item.payees <= known)
            known |= item.payees


def _results(
    folder: Path, seed: int, *, has_profile: bool
) -> tuple[list[HonestResult], list[FraudResult]]:
    results = list(review_year(folder, simulate_year(seed), has_profile=has_profile))
    honest = [result for result in results if isinstance(result, HonestResult)]
    return honest, [result for result in results if isinstance(result, FraudResult)]


def _totals(results: Sequence[HonestResult]) -> tuple[int, int, int]:
    """Count the files that warn, those that warn needlessly, and the rows to verify."""
    warned = [result for result in results if result.warnings]
    needless = sum(not result.has_change for result in warned)
    return len(warned), needless, sum(result.rows_to_verify for result in warned)


class _SimulatedApprover:
    """Runs the commands of an approver who has a new key."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._numbers = count()
        self._now = datetime.combine(YEAR_START, time(8), UTC)
        self._run("keys", "create", "bench", "--passphrase-only")

    def load_baseline(self, year: SimulatedYear) -> None:
        files = [run.file() for run in year.baseline]
        files.append(("payees.csv", as_payee_list(year.payee_list)))
        for name, content in files:
            (self._folder / name).write_bytes(content)
        limits = ("--limit", LIMIT, "--cap", CAP, "--currency", "EUR")
        self._run("profile", "set", KEY, "--purpose", "payments", *limits)
        self._run("profile", "learn", KEY, "--yes", *(self._folder / name for name, _ in files))

    def receive(self, day: date, name: str, payload: bytes) -> Path:
        """Advance the clock to a day, write a request and return its token's path."""
        self._now = datetime.combine(day, time(9), UTC)
        folder = self._folder / "requests" / str(next(self._numbers))
        return write_request(folder, name, payload, self._now)

    def inspect(self, token: Path) -> list[ReportedWarning]:
        result = json.loads(self._run("inspect", "--json", token))
        return [
            ReportedWarning(
                check["words"],
                check.get("payments", ()),
                bool(result["correction"]) and not check.get("payments"),
            )
            for check in result["checks"]
            if check["verdict"] in {"doubt", "stop"}
        ]

    def sign(self, token: Path, *, has_warnings: bool) -> None:
        signer = ("--key", "bench", "--as", "user2", "--role", "crypto-user")
        accept = ("--acknowledge", "Verified with the payees") if has_warnings else ()
        self._run("sign", token, *signer, *accept, "--out", token.with_name("signed.json"))

    def _run(self, *arguments: object) -> str:
        out = io.StringIO()
        err = io.StringIO()
        terminal = Terminal(out, err, lambda _question: "", lambda _question: _PASSPHRASE)
        dependencies = Dependencies(
            terminal, {}, lambda: self._now, no_keyring, _CHEAP_KEY, self._now
        )
        argv = ["--home", str(self._folder / "home"), *map(str, arguments)]
        if code := main(argv, dependencies):
            output = out.getvalue() + err.getvalue()
            raise RuntimeError(f"{' '.join(argv)} exited with {code}:\n{output}")
        return out.getvalue()
