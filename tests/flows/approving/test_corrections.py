# SPDX-License-Identifier: Apache-2.0
"""Tests for the review of a payment file that corrects an earlier one."""

import re
import shutil
from functools import partial

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.checks.correction_checks import SIGNED, finding_about
from approver_gui.flows.approving.inbox.reader import InboxReader
from approver_gui.flows.approving.inbox.rows import InboxNote, close_row
from approver_gui.flows.approving.record import InboxReminder, records_of
from approver_gui.journal import JournalEvent
from approver_gui.payloads.payment_rows import RowChanges, RowState
from approver_gui.signing.checks import Verdict
from approver_gui.text import utc
from approver_gui.tokens.content import content_digest
from tests.flows.approving.baselines import load_baseline
from tests.flows.approving.inbox_harness import refresh
from tests.flows.approving.payment_attempts import (
    BOGUS,
    NAMES,
    NEW_ACCOUNT,
    NEW_AMOUNT,
    OTHER_KEY,
    SALARIES,
    PaymentApprover,
    Row,
    as_csv,
    as_pain,
    changed,
    changes_of,
    invoices,
    message_of,
    warnings_of,
)
from tests.flows.harness import ACKNOWLEDGED
from tests.payloads.real_life import OWN_IBAN, iban, order, payer

AMOUNT = "Cedar: Amount was 3,970.00 EUR"
ACCOUNT = "Cedar: Account changed, was \u20267103"
OLDER_SALARIES = tuple(row._replace(amount=row.amount - 25) for row in SALARIES)
STRANGERS = tuple(
    Row(name, 8001 + at, 900 + at)
    for at, name in enumerate(("Gorse", "Hazel", "Ivy", "Juniper", "Larch", "Maple", "Oak"))
)


@pytest.fixture
def approver(tmp_path):
    return PaymentApprover(tmp_path)


# --- Situations. Each returns the file under review, and may assert more about it. ---

SITUATIONS = []


def situation(changes, warnings):
    """Register a situation with the expected results of ``changes_of`` and ``warnings_of``."""

    def register(function):
        SITUATIONS.append(
            pytest.param(function, changes, sorted(warnings), id=function.__name__)
        )
        return function

    return register


@situation([AMOUNT], ["question"])
def amount_changes_after_an_approval(approver):
    approver.approve_file(SALARIES)
    opened = approver.review(NEW_AMOUNT[::-1], "export-2", due_in=1)
    text = message_of(opened, "S10")
    assert "no receipt. Changed or added: Cedar. New execution date: 2026-03-15." in text
    assert "24,870.00 EUR can go out twice: Cedar, Fir, Elm, and 3 more." in text
    return opened


@situation([ACCOUNT], ["question", "Account changed: Cedar!"])
def account_changes_after_an_approval_and_a_rejection(approver):
    approver.reject(approver.approve_file(SALARIES).opened)
    opened = approver.review(NEW_ACCOUNT)
    assert 'then rejected ("Wrong row"), no receipt' in message_of(opened, "S10")
    assert not opened.attached_sheet.correction.compared.is_trusted
    return opened


@situation([AMOUNT, "7106: Removed, was 5,200.00 EUR"], [])
def amount_changes_after_a_rejection(approver):
    approver.reject(approver.review(SALARIES))
    opened = approver.review(NEW_AMOUNT[:-1])
    assert re.search(r'rejected at .*"Wrong row".*Others may have', message_of(opened, "S10"))
    return opened


@situation([AMOUNT], ["question"])
def amount_changes_after_an_acceptance(approver):
    approver.accept_file(SALARIES)
    opened = approver.review(NEW_AMOUNT, "pay-2", is_request=True)
    assert re.search("accepted at .*Others may have", message_of(opened, "S10"))
    assert opened.attached_sheet.correction.compared.is_trusted
    return opened


@situation(["Birch: Account changed, was \u20267102", AMOUNT], ["Account changed: Birch!"])
def another_account_changes_after_a_rejection(approver):
    approver.reject(approver.review(SALARIES))
    return approver.review(changed(NEW_AMOUNT, "Birch", account=9944))


@situation([AMOUNT], ["New payee: Quill"])
def bogus_payee_stays_after_a_rejection(approver):
    approver.complete(OLDER_SALARIES, then_days=31)
    approver.reject(approver.review((*SALARIES, BOGUS)))
    return approver.review((*NEW_AMOUNT, BOGUS))


@situation(["Elm: Details changed"], ["question"])
def card_number_in_a_reference_changes(approver):
    approver.approve_file(changed(SALARIES, "Elm", reference="Card account 4711002233"))
    return approver.review(changed(SALARIES, "Elm", reference="Card account 4711998877"))


@situation(["Elm: Added payment"], ["question", "Invoice approved before: Elm!"])
def invoice_of_last_month_is_added(approver):
    approver.complete(invoices(1000), then_days=31)
    approver.approve_file(invoices(2000))
    return approver.review((*invoices(2000), invoices(1000)[4]._replace(amount=90)))


@situation(None, [f"Approved again early: {name}!" for name in NAMES[:2]])
def approved_file_is_split(approver):
    approver.approve_file(SALARIES)
    return approver.review(SALARIES[:2])


@situation(
    None,
    [
        f"{label}: {NAMES[-1]}{mark}"
        for label, mark in (("Approved again early", "!"), ("Account not confirmed", ""))
    ],
)
def rest_of_a_split_first_run_has_no_new_payee(approver):
    approver.approve_file(SALARIES)
    approver.approve(approver.review(SALARIES[:-1]), ACKNOWLEDGED)
    return approver.review(SALARIES[-1:])


@situation(
    None,
    [
        *(f"Approved again early: {name}!" for name in NAMES),
        *(f"New payee: {row.payee}" for row in STRANGERS),
    ],
)
def approved_file_is_padded(approver):
    approver.approve_file(SALARIES)
    return approver.review(SALARIES + STRANGERS)


@situation([AMOUNT], ["question"])
def second_correction_follows_a_rejected_one(approver):
    approver.approve_file(SALARIES, "approved")
    approver.reject(approver.review(NEW_AMOUNT))
    opened = approver.review(changed(SALARIES, "Cedar", amount=3791))
    assert re.search(r"Resembles approved\..*If approved\.\w+ was", message_of(opened, "S10"))
    return opened


def correct_signed_file(approver, receipt):
    opened = approver.review(NEW_AMOUNT)
    message = finding_about(opened.findings, SIGNED).words
    assert f"A receipt that you recorded at {utc(receipt.recorded_at)}" in str(message)
    assert {mark.number for mark in message.marks} == {1, 2, 3, 4, 5, 6}
    return opened


@situation([AMOUNT], ["signed!"])
def receipt_follows_an_approval(approver):
    return correct_signed_file(approver, approver.record(approver.approve_file(SALARIES)))


@situation([AMOUNT], ["signed!"])
def receipt_precedes_a_rejection(approver):
    receipt = approver.record(signed := approver.approve_file(SALARIES))
    approver.reject(signed.opened)
    return correct_signed_file(approver, receipt)


@situation([AMOUNT], ["signed!"])
def receipt_follows_an_approval_and_a_rejection(approver):
    approver.reject((signed := approver.approve_file(SALARIES)).opened)
    return correct_signed_file(approver, approver.record(signed))


@situation([AMOUNT], ["signed!"])
def receipt_of_others_follows_a_rejection(approver):
    rejected = approver.reject(approver.review(SALARIES))
    return correct_signed_file(approver, approver.record(opened=rejected))


@situation([AMOUNT], ["signed!"])
def receipt_of_others_precedes_a_rejection(approver):
    receipt = approver.record(opened=(opened := approver.review(SALARIES)))
    approver.reject(opened)
    return correct_signed_file(approver, receipt)


@situation([AMOUNT], ["question"])
def first_of_two_accepted_versions_is_approved(approver):
    approver.accept_file(SALARIES)
    approver.accept_file(NEW_AMOUNT, "pay-2")
    approver.approve_file(SALARIES)
    opened = approver.review(NEW_AMOUNT, "pay-2")
    assert not opened.is_confirmation
    return opened


@situation(["Cedar: Amount was 3,790.00 EUR"], ["question"])
def second_of_two_accepted_versions_is_approved(approver):
    approver.accept_file(SALARIES)
    approver.accept_file(NEW_AMOUNT, "pay-2")
    approver.approve(approver.review(NEW_AMOUNT, "pay-2"))
    opened = approver.review(SALARIES)
    assert not opened.is_confirmation
    return opened


@situation([AMOUNT], ["V2", "question"])
def token_has_another_file_than_the_waiting_request(approver):
    approver.accept_file(SALARIES)
    return approver.review(NEW_AMOUNT)


@situation(None, ["New payee: Quill"])
def dropped_payee_returns(approver):
    approver.approve_file((*SALARIES, BOGUS))
    approver.complete(SALARIES, then_days=28)
    assert warnings_of(approver.review(SALARIES)) == []
    return approver.review((*SALARIES, BOGUS))


@situation([], ["question"])
def run_is_sent_twice_a_month_after_a_correction(approver):
    approver.complete(OLDER_SALARIES, then_days=30)
    approver.approve_file(SALARIES)
    approver.clock.move(days=1)
    approver.complete(NEW_AMOUNT, then_days=29)
    approver.approve(approver.review(SALARIES, "first"))
    approver.clock.move(days=2)
    opened = approver.review(SALARIES)
    assert opened.attached_sheet.correction.compared.name.startswith("first.")
    return opened


def repeat_equal_runs(approver, days, acknowledged=1):
    for number in range(5):
        if number < acknowledged:
            approver.approve_different(SALARIES)
        else:
            approver.approve(opened := approver.review(SALARIES))
            assert changes_of(opened) is None
        approver.clock.move(days=days)
    return approver.review(SALARIES)


@situation(None, [])
def equal_monthly_runs(approver):
    return repeat_equal_runs(approver, 28)


@situation(None, [])
def equal_weekly_runs(approver):
    return repeat_equal_runs(approver, 7, acknowledged=2)


@situation(None, [])
def equal_daily_runs(approver):
    return repeat_equal_runs(approver, 1, acknowledged=3)


@situation(None, [])
def expenses_follow_the_salaries(approver):
    approver.approve_file(SALARIES)
    return approver.review([row._replace(amount=row.amount // 20) for row in SALARIES])


@situation(None, ["V3"])
def token_is_renewed_after_accepted_warnings(approver):
    approver.complete(OLDER_SALARIES, then_days=31)
    first = approver.approve_file((*NEW_ACCOUNT, BOGUS)).opened
    assert warnings_of(first) == ["Account changed: Cedar!", "New payee: Quill"]
    approver.clock.move(minutes=11)
    opened = approver.review((*NEW_ACCOUNT, BOGUS))
    assert opened.is_confirmation
    assert message_of(opened, "S10").count("Accepted in your review") == 2
    return opened


def review_in_full(approver, rows, **changes):
    opened = approver.review(rows, **changes)
    assert not opened.follows_request
    return opened


@situation([ACCOUNT], ["question", "Account changed: Cedar!"])
def renewed_token_has_another_file(approver):
    approver.approve_file(SALARIES)
    return review_in_full(approver, NEW_ACCOUNT)


@situation(None, [])
def renewed_token_has_another_key(approver):
    approver.approve_file(SALARIES)
    return review_in_full(approver, SALARIES, key=OTHER_KEY)


@situation([], ["question"])
def renewed_token_has_another_requester(approver):
    approver.approve_file(SALARIES)
    opened = review_in_full(approver, SALARIES, requester="user8")
    assert "user8 is a new requester" in message_of(opened, "S10")
    return opened


@situation(None, ["V3", "V4", "New payee: Quill"])
def token_is_renewed_after_a_rejection(approver):
    approver.complete(OLDER_SALARIES, then_days=31)
    approver.reject(approver.approve_file((*SALARIES, BOGUS)).opened)
    return review_in_full(approver, (*SALARIES, BOGUS))


@situation(None, ["V5"])
def token_is_renewed_after_a_receipt(approver):
    approver.complete(SALARIES)
    return review_in_full(approver, SALARIES)


@pytest.mark.parametrize("file_format", [as_csv, as_pain])
@pytest.mark.parametrize(("arrange", "changes", "warnings"), SITUATIONS)
def test_second_attempt_shows_its_changes_and_needs_a_reason_only_for_a_warning(
    tmp_path, file_format, arrange, changes, warnings
):
    approver = PaymentApprover(tmp_path, file_format)
    opened = arrange(approver)
    assert (changes_of(opened), warnings_of(opened)) == (changes, warnings)
    assert "paid" not in message_of(opened, "S10").replace("approved or paid", "")
    if warnings:
        with pytest.raises(RefusedError):
            approver.approve(opened)
        approver.approve(opened, ACKNOWLEDGED)
    else:
        approver.approve(opened)


@pytest.mark.parametrize(("days", "is_correction"), [(29, True), (31, False)])
def test_file_corrects_another_only_within_30_days(approver, days, is_correction):
    approver.approve_file(invoices(1000))
    approver.clock.move(days=days)
    repeats = [f"Invoice approved before: {name}!" for name in NAMES]
    expected = ["question"] if is_correction else repeats
    assert warnings_of(approver.review(invoices(1000))) == expected


@pytest.mark.parametrize(("minutes", "is_valid"), [(9, True), (10, False)])
def test_question_says_if_the_earlier_token_is_still_valid(approver, minutes, is_valid):
    approver.approve_file(SALARIES)
    approver.clock.move(minutes=minutes)
    text = message_of(approver.review(NEW_AMOUNT), "S10")
    assert ("The earlier token is valid until" in text) is is_valid


def test_accepting_a_correction_withdraws_the_earlier_acceptance(approver):
    first = approver.accept_file(SALARIES).opened
    approver.accept_file(NEW_AMOUNT, "pay-2")
    assert [it.payload_name for it in approver.flow.awaiting_token()] == ["pay-2.csv"]
    accepted = [it for it in approver.entries() if it.event == JournalEvent.REQUEST_ACCEPTED]
    corrected = content_digest(first.attached_sheet.file.sheet)
    assert [it.texts("corrects") for it in accepted] == [(), (corrected,)]


# --- The same payment ---

CSV_FIELDS = {
    "no": "1",
    "payee": "Cedar",
    "iban": iban(7103),
    "bic": "INGDDEFFXXX",
    "amount": "3970.00",
    "currency": "EUR",
    "reference": "Salary",
    "debtor iban": OWN_IBAN,
    "address": "1 Mill Lane",
    "wallet": "blue",
    "execution date": "2026-03-16",
}
PAIN_TRANSFER = (
    "<CdtTrfTxInf><PmtId><EndToEndId>E1</EndToEndId></PmtId>"
    '<Amt><InstdAmt Ccy="EUR">3970.00</InstdAmt></Amt>'
    "<IntrmyAgt1><FinInstnId><BICFI>DEUTDEFFXXX</BICFI></FinInstnId></IntrmyAgt1>"
    "<CdtrAgt><FinInstnId><BICFI>INGDDEFFXXX</BICFI></FinInstnId></CdtrAgt>"
    "<Cdtr><Nm>Cedar</Nm><PstlAdr><AdrLine>1 Mill Lane</AdrLine></PstlAdr></Cdtr>"
    f"<CdtrAcct><Id><IBAN>{iban(7103)}</IBAN></Id></CdtrAcct>"
    "<UltmtCdtr><Nm>Rowan</Nm></UltmtCdtr><RmtInf><Ustrd>Salary</Ustrd></RmtInf></CdtTrfTxInf>"
)


def detailed_file(kind, old="", new="", *, is_reversed=False):
    """Return two payments with many fields. ``old`` is replaced in the one to Cedar."""
    is_csv = kind == "csv"
    cedar = ",".join(CSV_FIELDS.values()) + "\n"
    if not is_csv:
        cedar = f"<PmtInf>{payer()}{PAIN_TRANSFER}</PmtInf>"
    alder = cedar.replace("Cedar", "Alder").replace(iban(7103), iban(7101))
    alder = alder.replace(">E1<", ">E2<").replace("1,Alder", "2,Alder")
    assert old in cedar
    rows = "".join([cedar.replace(old, new), alder][:: -1 if is_reversed else 1])
    if is_csv:
        return f"{','.join(CSV_FIELDS)}\n{rows}".encode()
    return order().replace(b"</GrpHdr>", f"</GrpHdr>{rows}".encode())


SHARED_DETAILS = {
    "BIC": ("INGDDEFFXXX", "COBADEFFXXX"),
    "reference": ("Salary", "Card 4711998877"),
    "paying account": (OWN_IBAN, iban(5)),
    "currency": ("EUR", "CHF"),
    "own date": ("2026-03-16", "2026-05-16"),
    "postal address": ("1 Mill Lane", "9 Dock Road"),
}
DETAILS = {
    **{(kind, name): it for kind in ("csv", "pain") for name, it in SHARED_DETAILS.items()},
    ("csv", "unknown column"): ("blue", "green"),
    ("csv", "emptied column"): ("blue", ""),
    ("csv", "unknown column repeats another field"): ("blue", "Salary"),
    ("pain", "intermediary"): ("DEUTDEFFXXX", "COBADEFFXXX"),
    ("pain", "ultimate creditor"): ("Rowan", "Quill"),
}


@pytest.mark.parametrize(("kind", "detail"), DETAILS)
def test_payment_is_not_the_same_after_a_change_that_can_redirect_it(approver, kind, detail):
    approver.approve_file(detailed_file(kind))
    rows = approver.review(
        detailed_file(kind, *DETAILS[kind, detail])
    ).attached_sheet.correction.rows
    (change,) = rows.changed
    assert (change.payment.payee.name, rows.same) == ("Cedar", 1)
    assert change.state in (RowState.DETAILS, RowState.ACCOUNT)


@pytest.mark.parametrize(
    ("kind", "old", "new"),
    [
        *((kind, "", "") for kind in ("csv", "pain")),
        ("csv", "1,Cedar", "7,Cedar"),
        ("pain", ">E1<", ">E7<"),
    ],
)
def test_payment_is_the_same_after_a_new_order_or_export_id(approver, kind, old, new):
    approver.approve_file(detailed_file(kind))
    opened = approver.review(detailed_file(kind, old, new, is_reversed=True))
    assert opened.attached_sheet.correction.rows == RowChanges((), 2)
    assert warnings_of(opened) == ["question"]


@pytest.mark.parametrize("kind", ["csv", "pain"])
def test_payments_are_the_same_if_the_whole_file_gets_a_new_date(approver, kind):
    approver.approve_file(detailed_file(kind))
    opened = approver.review(detailed_file(kind).replace(b"2026-03-16", b"2026-03-17"))
    assert opened.attached_sheet.correction.rows == RowChanges((), 2)


def test_second_copy_of_a_payment_is_added_instead_of_the_same(approver):
    approver.approve_file(SALARIES)
    assert changes_of(approver.review((*SALARIES, SALARIES[2]))) == ["Cedar: Added payment"]


def test_no_payment_is_the_same_if_an_earlier_release_stored_no_rows(approver):
    approver.approve_file(SALARIES)
    shutil.rmtree(approver.folder / "attempts")
    approver.flow = approver.restart()
    opened = approver.review(changed(NEW_AMOUNT, "Birch", account=9944)[:-1])
    assert opened.attached_sheet.correction.rows.same == 0
    assert changes_of(opened) == [
        "Birch: Account changed, was \u20267102",
        AMOUNT,
        "7106: Removed, was 5,200.00 EUR",
    ]
    assert warnings_of(opened) == ["Account changed: Birch!", "question"]
    text = message_of(approver.review(changed(SALARIES, "Elm", reference="Card 4711")), "S10")
    assert "The payees' totals and accounts are the same." in text
    assert "amounts are the same" not in text


# --- Trust in earlier files ---


def test_rejected_file_counts_for_repeats_only_after_a_receipt(approver):
    approver.complete(invoices(1000), then_days=31)
    rejected = approver.reject(approver.review((*invoices(2000), BOGUS)))
    part = (invoices(2000)[0], BOGUS._replace(amount=70))
    assert warnings_of(approver.review(part)) == ["New payee: Quill"]
    approver.record(opened=rejected)
    approver.clock.move(days=60)
    approver.flow.sweep()
    expected = ["Invoice approved before: Alder!", "New payee: Quill"]
    assert warnings_of(approver.review(part)) == expected


@pytest.mark.parametrize("rows", [SALARIES, invoices(2000)], ids=["amounts", "invoices"])
def test_file_that_was_approved_and_rejected_reveals_repeats_but_vouches_for_nobody(
    approver, rows
):
    approver.complete(OLDER_SALARIES, then_days=31)
    approver.reject(approver.approve_file((*rows, BOGUS)).opened)
    warnings = warnings_of(approver.review((rows[0], BOGUS._replace(amount=70))))
    assert "Approved again early: Alder!" in warnings
    assert ("Invoice approved before: Alder!" in warnings) is bool(rows[0].reference)
    assert [it for it in warnings if "Quill" in it] == ["New payee: Quill"]


@pytest.mark.parametrize("is_list_later", [False, True])
def test_corrected_file_vouches_for_an_account_unless_a_later_payee_list_replaces_it(
    approver, is_list_later
):
    payee_list = "".join(f"{row.payee};{iban(row.account)}\n" for row in SALARIES)
    steps = (
        partial(load_baseline, approver, f"Name;IBAN\n{payee_list}"),
        partial(approver.approve_file, NEW_ACCOUNT),
    )
    for step in steps[:: -1 if is_list_later else 1]:
        step()
        approver.clock.move(minutes=1)
    opened = approver.review(changed(NEW_ACCOUNT, "Elm", amount=4700))
    assert warnings_of(opened) == ["Account changed: Cedar!"] * is_list_later + ["question"]


# --- The answer to the question ---


@pytest.mark.parametrize("event", [None, "approval", "receipt"])
def test_answer_carries_from_a_request_to_its_token_until_the_earlier_file_is_used(
    approver, event
):
    first = approver.approve_file(SALARIES)
    assert warnings_of(approver.accept_file(NEW_AMOUNT).opened) == ["question"]
    if event == "approval":
        approver.approve_file(SALARIES)
    elif event == "receipt":
        approver.record(first)
    opened = approver.review(NEW_AMOUNT)
    expected = {None: [], "approval": ["question"], "receipt": ["signed!"]}
    assert warnings_of(opened) == expected[event]
    assert opened.is_confirmation is (event is None)


def test_answer_does_not_carry_to_another_correction(approver):
    approver.approve_file(SALARIES)
    approver.accept_file(NEW_AMOUNT)
    opened = approver.review(changed(SALARIES, "Cedar", amount=3791), "pay-3")
    assert warnings_of(opened) == ["question"]


# --- Late receipts ---

SECOND_ATTEMPTS = pytest.mark.parametrize(
    "rows", [NEW_AMOUNT, SALARIES], ids=["correction", "renewed token"]
)


def receipt_reminders(approver):
    reminders = records_of(approver.journal).reminders(approver.clock())
    return [kind for kind, _entry in reminders if kind is not InboxReminder.UNSENT]


@SECOND_ATTEMPTS
@pytest.mark.parametrize("file_format", [as_csv, as_pain])
def test_late_receipt_warns_and_leaves_a_reminder_until_closed(tmp_path, file_format, rows):
    approver = PaymentApprover(tmp_path, file_format)
    first = approver.approve_file(SALARIES)
    approver.approve_file(rows)
    match = approver.record(first)
    assert [it.check_id for it in match.findings if it.verdict is not Verdict.GOOD] == ["J5"]
    later = "another one" if rows is SALARIES else "its correction pay."
    assert f"but you approved {later}" in message_of(match, "J5")
    approver.clock.move(days=40)
    assert receipt_reminders(approver) == [InboxReminder.DUPLICATE]

    reader = InboxReader(
        approver.journal,
        approver.clock,
        approver.store.key_infos,
        approver.drive,
        approver.flow.replies,
    )
    (row,) = (it for it in refresh(reader, ()).rows if it.note is InboxNote.DUPLICATE)
    assert row.needs_approver
    close_row(row, approver.journal)
    approver.record(first)
    assert receipt_reminders(approver) == []


@SECOND_ATTEMPTS
def test_receipt_for_the_second_attempt_raises_no_alarm(approver, rows):
    approver.approve_file(SALARIES)
    assert approver.record(approver.approve_file(rows)).verdict is Verdict.GOOD
    assert receipt_reminders(approver) == []


@SECOND_ATTEMPTS
def test_receipt_that_was_recorded_before_the_second_attempt_is_not_late(approver, rows):
    approver.record(first := approver.approve_file(SALARIES))
    approver.approve_file(rows)
    assert message_of(approver.record(first), "J5") == ""
    assert receipt_reminders(approver) == []
