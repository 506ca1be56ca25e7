# SPDX-License-Identifier: Apache-2.0
"""Fills an approver's payload history, and reads its files and warnings."""

from collections.abc import Sequence
from pathlib import Path

from tests.flows.approving.reviews import VALID_PAYMENTS, open_token, send_request
from tests.flows.harness import ACKNOWLEDGED, ApproverHarness
from tests.keys.stand_ins import a_key
from tests.payloads.real_life import SUPPLIERS, Payment, iban, payments

DATA_FOLDER = Path(__file__).parents[2] / "data"
SWAPPED_ACCOUNT = ("Person 17", "LT601010012345678901")
INVOICE = payments(SUPPLIERS[:1])
"""A file with one of the payments in ``VALID_PAYMENTS``."""


def history_file(approver: ApproverHarness) -> Path:
    (path,) = (approver.folder / "history").glob("*.jsonl")
    return path


def install_old_history(approver: ApproverHarness, content: bytes) -> Path:
    """Install a history file in the format of versions up to 0.2.0."""
    path = approver.folder / "payloads" / f"{a_key().public.fingerprint().hex()}.json"
    path.parent.mkdir(mode=0o700)
    path.write_bytes(content)
    return path


def salary_file(
    *changes: tuple[str, str], count: int = 60, new: Sequence[Payment] = ()
) -> bytes:
    """Return a salary payment file for ``count`` people, with some accounts changed."""
    accounts = {f"Person {at}": iban(at) for at in range(1, count + 1)} | dict(changes)
    every = [(name, account, "2000.00", "EUR", "Salary") for name, account in accounts.items()]
    return payments([*every, *new])


def released_salaries(*changes: tuple[str, str], count: int) -> bytes:
    """Return a salary file with the made-up accounts that the released histories contain."""
    accounts = ((f"Person {at}", f"DE{at:020}") for at in range(1, count + 1))
    return salary_file(*accounts, *changes, count=count)


def open_new_request(approver, data=VALID_PAYMENTS, **changes):
    """Restart the approver a second later, and open a new request."""
    approver.clock.move(seconds=1)
    return approver.restart().open(send_request(approver, data, **changes))


def approve_token(approver, data=VALID_PAYMENTS, **changes):
    """Approve a new token that arrives with its payload, despite any warnings."""
    path = open_token(approver, data, **changes).path
    path.with_name("payments.xml").write_bytes(data)
    return approver.approve(approver.flow.open(path), ACKNOWLEDGED)


def history_warnings(approver, data=INVOICE, **changes):
    """Open a new request, and return the warnings of check S10 as one text."""
    findings = open_new_request(approver, data, **changes).findings
    return " ".join(str(f.words) for f in findings if (f.check_id, f.mark) == ("S10", "doubt"))
