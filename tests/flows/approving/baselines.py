# SPDX-License-Identifier: Apache-2.0
"""Builds payee lists and payment files, and loads them as a key's baseline."""

from approver_gui.flows.approving.profiles.baseline_changes import compare_baseline
from approver_gui.flows.approving.profiles.editing import read_baseline_files
from tests.builders import NOW
from tests.flows.approving.operation import Request, open_next
from tests.flows.approving.profile_steps import PROFILE_KEY, urgent_texts
from tests.payloads.payments.accounts import numbered_iban

ACME_CHANGED = ["Account changed: Acme"]


def alerts(opened):
    """Return the urgent findings, except those about repeated payments."""
    return [it for it in urgent_texts(opened) if not it.startswith("Approved again")]


def payee_list_csv(**accounts):
    """Return a payee list. Each keyword is a payee, and its value numbers the account."""
    return "Name;IBAN\n" + "".join(
        f"{name};{numbered_iban(it)}\n" for name, it in accounts.items()
    )


def payments_csv(day=None, **accounts):
    """Return a file that pays 90.00 to each payee, given as for ``payee_list_csv``."""
    rows = (f"{name};{numbered_iban(it)};90.00;{day or ''}\n" for name, it in accounts.items())
    return "Name;IBAN;Amount;Execution date\n" + "".join(rows)


def read_baseline(approver, text, name="file.csv", columns=None):
    (path := approver.folder / name).write_bytes(text.encode())
    return read_baseline_files(
        [path], approver.flow.profiles.chooser(PROFILE_KEY, lambda _: columns or {})
    )


def load_baseline(approver, text, name="file.csv", columns=None):
    """Learn a file as a baseline, and return its comparison with the earlier ones."""
    files = read_baseline(approver, text, name, columns)
    (comparison,) = compare_baseline(approver.flow.profiles, PROFILE_KEY, files, NOW)
    approver.flow.profiles.learn(PROFILE_KEY, files, NOW)
    return comparison


def baseline_changes(comparison):
    return [(it.kind.name, str(it.subject), str(it.description)) for it in comparison.changes]


def open_csv(approver, text):
    return open_next(approver, Request(text.encode(), "pay.csv"))
