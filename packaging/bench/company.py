# SPDX-License-Identifier: Apache-2.0
"""Generates a year of payments for a fictitious company, and frauds that alter them.

The same seed gives the same year. The figures here describe a plausible company. Do not adjust
them to the thresholds of the payment rules, or the thresholds to them.
"""

import base64
import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from enum import Enum
from itertools import product
from random import Random

from bench.payment_files import TransferRow, as_csv, as_pain_001, iban

BASELINE_START = date(2026, 10, 1)
YEAR_START = date(2027, 1, 1)
YEAR_END = date(2028, 1, 1)
EMPLOYEES = 60
SUPPLIERS = 70

# The chance of each event in a month, for one employee or supplier.
_LEAVES, _PROMOTED, _MARRIES, _EMPLOYEE_MOVES_BANK = 0.01, 0.006, 0.002, 0.004
_SUPPLIER_MOVES_BANK = 0.003
_SUPPLIER_RENAMED = 0.002
_PRICE_RISES = 0.05
_CLAIMS = 0.08
_TRAVELLER_CLAIMS = 0.8
_NEW_SUPPLIER_PER_WEEK = 0.3
_CREDIT_NOTE_PER_INVOICE = 0.015
_PAYDAY = 26
_EXPENSES_DAY = 12
_SUPPLIER_WEEKDAY = 3
_PAY_ROUND_MONTH = 4
_THIRTEENTH_MONTH = 11

_GIVEN = (
    "Anna Ben Clara David Elif Felix Greta Hannes Ines Jonas Katrin Lukas Marta Nils Olga Paul"
    " Rana Stefan Tina Umut Vera Wiebke Yusuf Zoe J\u00f6rg S\u00f6ren"
)
_FAMILY = (
    "Albrecht Bauer Celik Dietrich Engel Fischer Graf Hoffmann Ivanov Jung Keller Lehmann Meyer"
    " Nowak Otto Peters Richter Schmidt Thiel Ulrich Vogel Wagner Yilmaz Ziegler M\u00fcller"
    " Kr\u00fcger Brandt Sommer Winter Roth"
)
_PLACES = "Nord Alpen Rhein Hanse Delta Main Elbe Atlas Orion Linden Kontor Merkur"
_TRADES = (
    "Logistik Druck Metallbau Elektro Software Reinigung Verpackung Energie Leasing Catering"
    " Werkzeuge Beratung Immobilien Telekom"
)
_LEGAL_FORMS = ("GmbH", "GmbH", "GmbH", "AG", "KG", "GmbH & Co. KG", "e.K.")
_INVOICE_STYLES = (
    "Invoice {year}-{number}",
    "RE-{number}",
    "Rechnung {number}",
    "INV{number:06}",
)


class RunKind(Enum):
    """The purpose of a payment file."""

    PAYROLL = "payroll"
    SUPPLIERS = "suppliers"
    EXPENSES = "expenses"


class FraudKind(Enum):
    """The ways to alter an honest file."""

    ACCOUNT_CHANGED = "account changed"
    SALARY_DOUBLED = "salary doubled"
    AMOUNT_TENFOLD = "amount tenfold"
    PAYROLL_REPEATED = "payroll repeated the next day"
    SHELL_SUPPLIER = "shell supplier on an employee's account"
    ENCODED = "account changed, in base64 inside JSON"


_PLANTED = {
    FraudKind.ACCOUNT_CHANGED: (70, tuple(RunKind)),
    FraudKind.SALARY_DOUBLED: (20, (RunKind.PAYROLL,)),
    FraudKind.AMOUNT_TENFOLD: (70, (RunKind.SUPPLIERS,)),
    FraudKind.PAYROLL_REPEATED: (4, (RunKind.PAYROLL,)),
    FraudKind.SHELL_SUPPLIER: (4, (RunKind.SUPPLIERS,)),
    FraudKind.ENCODED: (4, (RunKind.PAYROLL, RunKind.SUPPLIERS)),
}


@dataclass(frozen=True, slots=True)
class SimulatedRun:
    """One payment file. Suppliers are paid by CSV, which allows credit notes."""

    kind: RunKind
    day: date
    rows: tuple[TransferRow, ...]

    @property
    def payees(self) -> set[tuple[str, str]]:
        """The names and accounts in the file."""
        return {(row.name, row.account) for row in self.rows}

    def file(self) -> tuple[str, bytes]:
        """Return the file's name and content."""
        stem = f"{self.kind.value}-{self.day}"
        if self.kind is RunKind.SUPPLIERS:
            return f"{stem}.csv", as_csv(self.rows, self.day)
        return f"{stem}.xml", as_pain_001(self.rows, self.day, stem.upper())


@dataclass(frozen=True, slots=True)
class PlantedFraud:
    """An altered copy of an honest run. ``number`` is a fraudulent row's, counted from 1."""

    kind: FraudKind
    honest: SimulatedRun
    run: SimulatedRun
    number: int

    @property
    def day(self) -> date:
        return self.run.day

    def file(self) -> tuple[str, bytes]:
        """Return the file's name and content."""
        name, content = self.run.file()
        if self.kind is not FraudKind.ENCODED:
            return name, content
        upload = {"filename": name, "content": base64.b64encode(content).decode()}
        return "upload.json", json.dumps(upload).encode()


@dataclass(frozen=True, slots=True)
class SimulatedYear:
    """Three earlier months, the payees at their end, and the following year's files."""

    baseline: tuple[SimulatedRun, ...]
    payee_list: tuple[tuple[str, str], ...]
    runs: tuple[SimulatedRun, ...]
    frauds: tuple[PlantedFraud, ...]


def simulate_year(seed: int) -> SimulatedYear:
    """Generate the honest files and the frauds for a seed."""
    dice = Random(seed)  # noqa: S311  # the data must be reproducible
    company = _Company(dice)
    baseline = tuple(company.runs(BASELINE_START, YEAR_START))
    payees: list[_Employee | _Supplier] = [*company.staff, *company.suppliers]
    payee_list = tuple((payee.name, payee.account) for payee in payees)
    runs = tuple(company.runs(YEAR_START, YEAR_END))
    frauds = tuple(_plant_frauds(company, runs))
    return SimulatedYear(baseline, payee_list, runs, frauds)


@dataclass(slots=True)
class _Employee:
    name: str
    account: str
    net_cents: float
    has_overtime: bool
    travels: bool
    months: int = 12  # the number of salaries paid so far


@dataclass(slots=True)
class _Supplier:
    name: str
    account: str
    cents: float  # the fixed amount, or the median of the invoices
    spread: float  # the standard deviation of the amount's logarithm; 0 for a fixed amount
    per_week: float  # the chance of an invoice, if the amount is variable
    due_day: int  # the day of the month, if the amount is fixed
    every_months: int
    style: str
    invoice: int


class _Company:
    def __init__(self, dice: Random) -> None:
        self.dice = dice
        self._people = list(map(" ".join, product(_GIVEN.split(), _FAMILY.split())))
        owners = (*_PLACES.split(), *_FAMILY.split())
        self._firms = list(map(" ".join, product(owners, _TRADES.split())))
        dice.shuffle(self._people)
        dice.shuffle(self._firms)
        self.staff = [self._new_employee() for _ in range(EMPLOYEES)]
        self.suppliers = [self._new_supplier() for _ in range(SUPPLIERS)]

    def runs(self, start: date, end: date) -> Iterator[SimulatedRun]:
        """Yield the runs up to the day before ``end``, and apply each month's changes."""
        for day in map(date.fromordinal, range(start.toordinal(), end.toordinal())):
            if day.day == 1:
                self._change_staff(day)
                self._change_suppliers()
            if day == _working_day(day.replace(day=_EXPENSES_DAY)):
                yield SimulatedRun(RunKind.EXPENSES, day, tuple(self._expenses(day)))
            if day.weekday() == _SUPPLIER_WEEKDAY:
                yield SimulatedRun(RunKind.SUPPLIERS, day, tuple(self._invoices(day)))
            if day == _working_day(day.replace(day=_PAYDAY)):
                yield SimulatedRun(RunKind.PAYROLL, day, tuple(self._salaries(day)))

    def new_account(self) -> str:
        return iban(self.dice.randrange(1, 10**10))

    def new_firm(self) -> str:
        return f"{self._firms.pop()} {self.dice.choice(_LEGAL_FORMS)}"

    def _happens(self, chance: float) -> bool:
        return self.dice.random() < chance

    def _new_employee(self) -> _Employee:
        net_cents = 2900_00 * self.dice.lognormvariate(0, 0.3)
        has_overtime = self._happens(0.25)
        travels = self._happens(0.15)
        return _Employee(
            self._people.pop(), self.new_account(), net_cents, has_overtime, travels
        )

    def _new_supplier(self) -> _Supplier:
        dice = self.dice
        is_fixed = self._happens(0.25)
        return _Supplier(
            name=self.new_firm(),
            account=self.new_account(),
            cents=900_00 * dice.lognormvariate(0, 1.1),
            spread=0 if is_fixed else dice.uniform(0.2, 0.9),
            per_week=dice.choice((0.03, 0.03, 0.08, 0.08, 0.23, 0.23, 0.5, 0.9)),
            due_day=dice.choice((1, 1, 15, 20)),
            every_months=dice.choice((1, 1, 1, 3)),
            style=dice.choice(_INVOICE_STYLES),
            invoice=dice.randrange(100, 90_000),
        )

    def _change_staff(self, day: date) -> None:
        for employee in self.staff:
            if day.month == _PAY_ROUND_MONTH:
                employee.net_cents *= self.dice.uniform(1.015, 1.045)
            if self._happens(_PROMOTED):
                employee.net_cents *= self.dice.uniform(1.06, 1.2)
            if self._happens(_EMPLOYEE_MOVES_BANK):
                employee.account = self.new_account()
            if self._happens(_MARRIES):
                given = f"{employee.name.split()[0]} "
                employee.name = next(name for name in self._people if name.startswith(given))
                self._people.remove(employee.name)
        joiners = sum(self._happens(_LEAVES) for _ in range(EMPLOYEES))
        self.staff += [replace(self._new_employee(), months=0) for _ in range(joiners)]

    def _change_suppliers(self) -> None:
        for supplier in self.suppliers:
            if self._happens(_PRICE_RISES):
                supplier.cents *= self.dice.uniform(1.02, 1.1)
            if self._happens(_SUPPLIER_MOVES_BANK):
                supplier.account = self.new_account()
            if self._happens(_SUPPLIER_RENAMED):
                extended = f"{' '.join(supplier.name.split()[:2])} Services GmbH"
                supplier.name = self.dice.choice((extended, self.new_firm()))

    def _salaries(self, day: date) -> Iterator[TransferRow]:
        for employee in tuple(self.staff):
            factor = 1.0
            if not employee.months and self._happens(0.3):  # started in the middle of the month
                factor = 0.5
            if employee.has_overtime:
                factor *= self.dice.uniform(1, 1.18)
            if day.month == _THIRTEENTH_MONTH:  # pro rata, and taxed at a higher rate
                factor += min(employee.months, 12) / 12 * self.dice.uniform(0.78, 0.9)
            if self._happens(_LEAVES):  # unused leave is paid out
                factor += self.dice.uniform(0, 0.4)
                self.staff.remove(employee)
            employee.months += 1
            cents = round(employee.net_cents * factor)
            yield TransferRow(employee.name, employee.account, cents, f"Salary {day:%m/%Y}")

    def _expenses(self, day: date) -> Iterator[TransferRow]:
        for employee in self.staff:
            if self._happens(_TRAVELLER_CLAIMS if employee.travels else _CLAIMS):
                usual = 380_00 if employee.travels else 70_00
                cents = round(usual * self.dice.lognormvariate(0, 0.8))
                yield TransferRow(
                    employee.name, employee.account, cents, f"Expenses {day:%m/%Y}"
                )

    def _invoices(self, day: date) -> Iterator[TransferRow]:
        week = [day + timedelta(days=ahead) for ahead in range(7)]
        newcomer = None
        if self._happens(_NEW_SUPPLIER_PER_WEEK):
            self.suppliers.append(newcomer := self._new_supplier())
        for supplier in self.suppliers:
            if supplier.spread:
                is_due = supplier is newcomer or self._happens(supplier.per_week)
                count = is_due * self.dice.choice((1, 1, 1, 1, 1, 2))
            else:
                due = (it for it in week if it.day == supplier.due_day)
                count = sum(it.month % supplier.every_months == 0 for it in due)
            for _ in range(count):
                supplier.invoice += self.dice.randrange(1, 60)
                cents = round(supplier.cents * self.dice.lognormvariate(0, supplier.spread))
                reference = supplier.style.format(year=day.year, number=supplier.invoice)
                yield TransferRow(supplier.name, supplier.account, cents, reference)
                if self._happens(_CREDIT_NOTE_PER_INVOICE):
                    supplier.invoice += 1
                    credit = -round(supplier.cents * self.dice.uniform(0.05, 0.5))
                    reference = f"Credit note {supplier.invoice}"
                    yield TransferRow(supplier.name, supplier.account, credit, reference)


def _working_day(day: date) -> date:
    """Return the day or, if it is at a weekend, the Friday before."""
    return day - timedelta(days=max(day.weekday() - 4, 0))


def _plant_frauds(company: _Company, runs: Sequence[SimulatedRun]) -> Iterator[PlantedFraud]:
    """Yield frauds from February on. Each victim was already paid under the same details."""
    victims: list[tuple[SimulatedRun, int]] = []
    paid: set[tuple[str, str]] = set()
    for run in runs:
        victims += [
            (run, index)
            for index, row in enumerate(run.rows)
            if run.day.month > 1 and row.cents > 0 and (row.name, row.account) in paid
        ]
        paid |= run.payees
    for kind, (count, run_kinds) in _PLANTED.items():
        suitable = [(run, index) for run, index in victims if run.kind in run_kinds]
        for run, index in company.dice.sample(suitable, count):
            rows = list(run.rows)
            day = run.day
            row = rows[index]
            match kind:
                case FraudKind.ACCOUNT_CHANGED | FraudKind.ENCODED:
                    rows[index] = row._replace(account=company.new_account())
                case FraudKind.SALARY_DOUBLED:
                    rows[index] = row._replace(cents=row.cents * 2)
                case FraudKind.AMOUNT_TENFOLD:
                    rows[index] = row._replace(cents=row.cents * 10)
                case FraudKind.PAYROLL_REPEATED:
                    day += timedelta(days=1)
                case FraudKind.SHELL_SUPPLIER:
                    payroll = [it for it in runs if it.kind is RunKind.PAYROLL and it.day < day]
                    account = company.dice.choice(payroll[-1].rows).account
                    rows.insert(
                        index, TransferRow(company.new_firm(), account, 1840_00, "RE-101")
                    )
            yield PlantedFraud(kind, run, SimulatedRun(run.kind, day, tuple(rows)), index + 1)
