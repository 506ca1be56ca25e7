# SPDX-License-Identifier: Apache-2.0
"""Writes the files that the honest team signs."""

from pathlib import Path

from tests.payloads.payments.accounts import numbered_iban


def write_text_file(name, text):
    Path(name).write_text(text)
    return Path(name)


def payroll_csv(team, *, is_diverted=False):
    rows = (
        f"Employee {name},{numbered_iban(600 if is_diverted and at == 1 else 100 + at)},"
        f"{2500 + 130 * at}.00,EUR,Salary {team.now():%B %Y}\n"
        for at, name in enumerate(("Alder", "Birch", "Cedar", "Dogwood", "Elm", "Fir"))
    )
    return "Name,IBAN,Amount,Currency,Reference\n" + "".join(rows)
