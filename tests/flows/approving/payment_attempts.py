# SPDX-License-Identifier: Apache-2.0
"""Sends an approver versions of a payment file, and describes their reviews as plain values."""

from dataclasses import replace
from datetime import timedelta
from hashlib import sha256
from typing import NamedTuple

from approver_gui.flows.approving.checks.correction_checks import (
    QUESTION,
    SIGNED,
    double_payment_warning,
)
from approver_gui.payloads.preview import RowFinding, urgent_headlines
from approver_gui.signing.checks import TOKEN_LIFE, Verdict
from approver_gui.tokens import request_file
from approver_gui.tokens.sheet import SheetKey, SheetPayload
from tests.builders import approval_data
from tests.flows.approving.operation import key_token, write_token
from tests.flows.approving.receipts import SHEET_KEY, a_receipt, record_receipt
from tests.flows.approving.reviews import sheet_for
from tests.flows.harness import ACKNOWLEDGED, ApproverHarness
from tests.keys.stand_ins import secret
from tests.payloads.real_life import iban, order, payer, payment


class Row(NamedTuple):
    payee: str
    account: int  # the last digits of its IBAN
    amount: int
    reference: str = ""


NAMES = ("Alder", "Birch", "Cedar", "Dogwood", "Elm", "Fir")
SALARIES = tuple(Row(name, 7101 + at, 3150 + 410 * at) for at, name in enumerate(NAMES))
OTHER_KEY = SheetKey("0x7777", "other")
BOGUS = Row("Quill", 9955, 4800)


def invoices(first):
    """Return a run whose invoice numbers and amounts depend on ``first``."""
    return tuple(
        row._replace(amount=row.amount + first // 100, reference=f"Invoice {first + 17 * at}")
        for at, row in enumerate(SALARIES)
    )


def changed(rows, payee, **fields):
    return tuple(row._replace(**fields) if row.payee == payee else row for row in rows)


NEW_AMOUNT = changed(SALARIES, "Cedar", amount=3790)
NEW_ACCOUNT = changed(SALARIES, "Cedar", account=9944)


def as_csv(rows, due):
    lines = (
        f"{row.payee},{iban(row.account)},{row.amount}.00,EUR,{row.reference},{due}\n"
        for row in rows
    )
    return f"payee,iban,amount,currency,reference,execution date\n{''.join(lines)}".encode()


def as_pain(rows, due):
    transfers = (
        payment(
            row.payee,
            f"<IBAN>{iban(row.account)}</IBAN>",
            f'<InstdAmt Ccy="EUR">{row.amount}.00</InstdAmt>',
            f"<RmtInf><Ustrd>{row.reference}</Ustrd></RmtInf>" if row.reference else "",
        )
        for row in rows
    )
    return order(payer(day=f"<Dt>{due}</Dt>") + "".join(transfers))


def new_operation_folder(approver):
    """Create a folder that the inbox lists, with a new ID in its name."""
    number = len(list(approver.drive.iterdir()))
    (folder := approver.drive / f"key-usage-pay-{number:08x}").mkdir()
    return folder


def send_payments(approver, content, name="pay", *, due_in=0, is_request=False, **changes):
    """Write a token or request for rows or bytes to a new folder, and return its path.

    ``approver`` has a clock and a drive. Rows are written in its ``file_format``, or as CSV.
    """
    approver.clock.move(seconds=1)
    now = approver.clock()
    if not isinstance(content, bytes):
        file_format = getattr(approver, "file_format", as_csv)
        content = file_format(content, now.date() + timedelta(due_in))
    name += ".xml" if content.startswith(b"<") else ".csv"
    payload = SheetPayload(name, len(content), sha256(content).digest())
    changes = {"key": SHEET_KEY, "payload": payload, **changes}
    handle, requester = int(changes["key"].reference, 16), changes.get("requester", "user9")
    records = approval_data(
        service_code=5, key_handle=handle, requester=requester, issued_at=now
    )
    token = key_token(key_reference=f"{handle:#018x}", data=records)
    life = timedelta(days=7) if is_request else TOKEN_LIFE
    sheet = sheet_for(approver, token, content, life, changes)
    folder = new_operation_folder(approver)
    if not is_request:
        return write_token(folder, token, sheet, content)
    (folder / name).write_bytes(content)
    (path := folder / "pay.request.json").write_bytes(
        request_file.dump(request_file.new(sheet))
    )
    return path


class PaymentApprover(ApproverHarness):
    """An approver who receives payment files. The options are those of ``send_payments``."""

    def __init__(self, folder, file_format=as_csv):
        super().__init__(folder)
        self.file_format = file_format

    def review(self, content, name="pay", **options):
        return self.flow.open(send_payments(self, content, name, **options))

    def approve_file(self, content, name="pay", **options):
        """Approve a new token despite any warnings, and return the result."""
        return self.approve(self.review(content, name, **options), ACKNOWLEDGED)

    def accept_file(self, content, name="pay", **options):
        return self.approve_file(content, name, is_request=True, **options)

    def as_different(self, opened):
        """Answer "different payments" to each question, and return the file's new review."""
        while double_payment_warning(opened.findings):
            opened = self.flow.refresh(opened.as_different())
        return opened

    def approve_different(self, content, name="pay", **options):
        """Approve a file as different payments despite any warnings, and return the result."""
        opened = self.as_different(self.review(content, name, **options))
        return self.approve(opened, ACKNOWLEDGED)

    def reject(self, opened):
        signer = {"username": "user1", "passphrase": secret()}
        self.flow.record_rejection(opened, "Wrong row", "user1", **signer)
        return opened

    def record(self, signed=None, *, opened=None):
        """Record the receipt for an own approval, or for a token that only others approved."""
        opened = opened or signed.opened
        parts = (
            (signed.token, signed.sheet)
            if signed
            else (opened.token, opened.attached_sheet.file)
        )
        path = opened.path.with_name(parts[1].sheet.payload.name)
        receipt = replace(a_receipt(*parts, path.read_bytes()), done_at=self.clock())
        return record_receipt(self, receipt, path)

    def complete(self, content, name="pay", *, then_days=0):
        """Approve a file, record its receipt, and let some days pass."""
        assert self.record(self.approve_file(content, name)).is_match
        self.clock.move(days=then_days)


def changes_of(opened):
    """Return a correction's changed rows in order, or None if the file corrects nothing."""
    if (correction := opened.attached_sheet.correction) is None:
        return None
    return [
        f"{change.payment.payee.name if change.payment else change.old_ending}: {change.label}"
        for change in correction.rows.changed
    ]


def warnings_of(opened):
    """Return the sorted warnings: a row's as its label and payee, others by subject or ID.

    An urgent one ends with an exclamation mark.
    """
    payments = opened.attached_sheet.preview.comparable_facts.payments
    return sorted(
        text
        for finding in opened.findings
        if finding.verdict is not Verdict.GOOD
        for text in _describe(finding, finding.words, payments)
    )


def _describe(finding, message, payments):
    if members := getattr(message, "members", ()):
        return [text for it in members for text in _describe(finding, it, payments)]
    urgency = "!" if urgent_headlines(message) else ""
    if finding.subject.startswith((QUESTION, SIGNED)):
        return [finding.subject.split()[1] + urgency]
    if isinstance(message, RowFinding):
        return [
            f"{mark.label}: {payments[mark.number - 1].payee.name}{urgency}"
            for mark in message.marks
        ]
    return [finding.check_id + urgency]


def message_of(opened, check_id):
    """Return the messages of one check as one text."""
    return " ".join(str(it.words) for it in opened.findings if it.check_id == check_id)
