# SPDX-License-Identifier: Apache-2.0
"""Tests for the objections to payment files and CRLs that conflict with signed ones."""

from datetime import timedelta
from functools import partial

import pytest
from cryptography import x509

from approver_gui.errors import FileAccessError, HsmRefusedError
from approver_gui.features.evidence.history import settle
from approver_gui.flows.ceremony.model import Executed, ReadyToExecute
from approver_gui.flows.ceremony.reviews.requests import ReviewRequests
from approver_gui.flows.ceremony.reviews.store import RequestStore
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.flows.gate.objections import (
    UNANSWERED,
    Kind,
    Objection,
    ObjectionError,
    decide,
)
from approver_gui.hsm.requests import GenerateToken, Sign
from approver_gui.hsm.types import Hash
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.algorithms import KeyKind
from approver_gui.text import say
from tests.flows.approving.payment_attempts import (
    NEW_AMOUNT,
    SALARIES,
    Row,
    as_csv,
    as_pain,
    changed,
    invoices,
)
from tests.flows.cluster_harness import (
    CoordinatorHarness,
    ecdsa,
    fail_after,
    fail_before,
    hsm_refusal,
    public_key_of,
    unknown_outcome,
    zeroed_signature,
)
from tests.pki.foreign_drafts import END, START, STRANGER, name

NO_ANSWER = decide((), "", None)
REASON = decide((), "The bank refused it", None)
DIFFERENT = decide((), "", None, is_different=True)
BOTH = decide((), "A standing order", None, is_different=True)
TOP_UP = [Row("Alder", 7101, 5000, "Top-up")]


@pytest.fixture(params=[as_csv, as_pain])
def payments(request, custodian):
    """Return a function that writes rows as a file that is due today."""
    return lambda rows: request.param(rows, custodian.clock().date())


def signing(coordinator, data, label="release-key"):
    hash_function = Hash.SHA384 if label == "free-key" else Hash.SHA256
    return coordinator.a_signing(ecdsa(data, "file", hash_function), label)


def approved(coordinator, data, answer=NO_ANSWER):
    state = coordinator.flow.request(signing(coordinator, data), clearance=answer)
    return coordinator.approve(state.ceremonies[-1], "user1", "user2")


def sign(coordinator, data, answer=NO_ANSWER):
    ceremony = approved(coordinator, data, answer)
    coordinator.flow.execute(ceremony.id, answer, ReplyCollector())
    return ceremony


def refusal(coordinator, data, answer=NO_ANSWER):
    """Return the error for a file, which must get no token."""
    tokens = coordinator.asked_for(GenerateToken)
    with pytest.raises(ObjectionError) as raised:
        approved(coordinator, data, answer)
    assert coordinator.asked_for(GenerateToken) == tokens
    return raised.value


def last_start(coordinator):
    return coordinator.journal.find(JournalEvent.EXECUTION_BEGUN)[-1]


def pass_days(coordinator, days):
    coordinator.pass_time(timedelta(days).total_seconds())
    coordinator.flow = coordinator.new_flow()
    coordinator.log_in()


# --- Payment files ---


def test_same_file_needs_a_reason_and_different_payments_is_none(custodian, payments):
    data = payments(SALARIES)
    first = sign(custodian, data)
    for answer in (NO_ANSWER, DIFFERENT):
        error = refusal(custodian, data, answer)
        assert error.kind is Kind.SIGNED_FILE
        assert f"in operation {first.operation_id}." in str(error.detail)
        assert "--different" not in str(error.hint)
    assert isinstance(custodian.stage_of(sign(custodian, data, REASON)), Executed)
    entry = last_start(custodian)
    assert entry.text("override_reason") == "The bank refused it"
    assert entry.texts("repeats") == (first.id,)


@pytest.mark.parametrize(
    ("first", "second"),
    [(SALARIES, NEW_AMOUNT), (invoices(1000), changed(invoices(1000), "Elm", account=9944))],
)
def test_correction_needs_a_reason_or_different_payments(custodian, payments, first, second):
    sign(custodian, payments(first))
    pass_days(custodian, 1)
    error = refusal(custodian, payments(second))
    assert (error.kind, "--different" in str(error.hint)) == (Kind.SIGNED_PAYMENTS, True)
    sign(custodian, payments(second), DIFFERENT)
    facts = last_start(custodian).facts
    assert (facts["different_payments"], "override_reason" in facts) == (True, False)


def test_different_payments_does_not_pass_a_second_export_of_a_file(custodian, payments):
    sign(custodian, payments(SALARIES))
    error = refusal(custodian, payments(SALARIES[::-1]), DIFFERENT)
    assert "has the same payments and date" in str(error.detail)
    extra_pay = [row._replace(reference="Holiday pay") for row in SALARIES]
    sign(custodian, payments(extra_pay), DIFFERENT)
    assert custodian.asked_for(Sign) == 2


@pytest.mark.parametrize("kind", [it for it in Kind if it is not Kind.SIGNED_PAYMENTS])
def test_different_payments_changes_no_other_decision(kind):
    def is_passed(clearance):
        objection = Objection(kind, say("Why"))
        try:
            return bool(clearance.renew([objection]))
        except ObjectionError:
            return False

    assert is_passed(DIFFERENT) == is_passed(NO_ANSWER)


def test_answer_in_a_window_covers_only_the_files_that_it_showed(custodian, payments):
    sign(custodian, payments(SALARIES))
    shown = refusal(custodian, payments(NEW_AMOUNT)).objections
    answer = decide(shown, "", shown, is_different=True)
    waiting = approved(custodian, payments(NEW_AMOUNT), answer)
    sign(custodian, payments(changed(SALARIES, "Elm", amount=4700)), DIFFERENT)
    with pytest.raises(ObjectionError):
        custodian.flow.execute(waiting.id, answer, ReplyCollector())


def test_file_that_is_signed_while_a_token_waits_stops_its_execution(custodian, payments):
    waiting = approved(custodian, payments(NEW_AMOUNT))
    flow, custodian.flow = custodian.flow, custodian.new_flow()
    custodian.log_in()
    sign(custodian, payments(SALARIES))
    custodian.flow = flow
    with pytest.raises(ObjectionError, match="repeats payments"):
        custodian.execute(waiting)
    assert custodian.asked_for(Sign) == 1
    assert isinstance(custodian.stage_of(waiting), ReadyToExecute)


def test_file_that_is_signed_after_the_final_check_stops_the_execution(custodian, payments):
    waiting = approved(custodian, payments(NEW_AMOUNT))
    sign(custodian, payments(SALARIES))
    recording = custodian.flow.signed_files.recording
    with (
        pytest.raises(ObjectionError),
        recording(waiting.id, waiting.operation, waiting.public_pem, NO_ANSWER),
    ):
        pass


def test_key_without_approvals_refuses_a_repeat(custodian, payments):
    operation = signing(custodian, payments(SALARIES), "free-key")
    custodian.flow.run(operation)
    with pytest.raises(ObjectionError):
        custodian.flow.run(operation)
    assert custodian.asked_for(Sign) == 1
    custodian.flow.run(operation, clearance=REASON)
    assert last_start(custodian).text("override_reason") == "The bank refused it"


def test_honest_routine_needs_no_answer(custodian, payments):
    custodian.flow.forget(approved(custodian, payments(SALARIES)).id)  # It is renewed below.
    for _month in range(2):
        sign(custodian, payments(SALARIES))
        for _ in range(2):
            sign(custodian, b"Release 1.0\n")
        pass_days(custodian, 28)
    sign(custodian, payments(invoices(1000)))
    instalment = invoices(1000)[0]._replace(amount=12)
    sign(custodian, payments([instalment, *invoices(3000)[1:]]))
    assert custodian.asked_for(Sign) == 8


def test_other_key_or_cluster_with_the_same_reference_is_not_compared(tmp_path):
    references = set()
    for coordinator in (CoordinatorHarness(tmp_path), CoordinatorHarness(tmp_path)):
        coordinator.make_key("new-key", KeyKind.P256)
        coordinator.log_in()
        operation = signing(coordinator, as_csv(SALARIES, "2027-01-04"), "new-key")
        references.add(operation.key.reference)
        assert isinstance(coordinator.execute(coordinator.ready(operation)), Executed)
    assert len(references) == 1


@pytest.mark.parametrize(("is_identical", "answer"), [(False, DIFFERENT), (True, BOTH)])
def test_daily_routine_settles_but_hides_no_copy(custodian, is_identical, answer):
    def top_up():
        return as_csv(TOP_UP, "" if is_identical else custodian.clock().date())

    for day in range(6):
        pass_days(custodian, 1)
        sign(custodian, top_up(), answer if day in (1, 2) else NO_ANSWER)
    assert refusal(custodian, top_up()).kind is Kind.SIGNED_FILE


def test_replacements_never_become_routine(custodian, payments):
    for _ in range(5):
        sign(custodian, payments(TOP_UP), REASON)
        pass_days(custodian, 1)
    assert refusal(custodian, payments(TOP_UP)).kind is Kind.SIGNED_PAYMENTS


def test_file_without_invoice_numbers_is_compared_for_thirty_days(custodian):
    data = as_csv(SALARIES, custodian.clock().date() + timedelta(days=29))
    sign(custodian, data)
    pass_days(custodian, 29)
    assert refusal(custodian, data).kind is Kind.SIGNED_FILE
    pass_days(custodian, 2)
    assert isinstance(approved(custodian, data).stage, ReadyToExecute)


def test_signed_invoice_is_asked_about_at_any_time_and_instalments_only_once(
    custodian, payments
):
    sign(custodian, payments(invoices(1000)))
    pass_days(custodian, 400)
    again = payments([invoices(1000)[0], *invoices(3000)[1:]])
    assert refusal(custodian, again).kind is Kind.SIGNED_PAYMENTS
    sign(custodian, again, DIFFERENT)
    pass_days(custodian, 30)
    sign(custodian, payments([invoices(1000)[0], *invoices(5000)[1:]]))
    assert custodian.asked_for(Sign) == 3


def test_invoice_of_a_corrected_file_is_still_asked_about(custodian, payments):
    sign(custodian, payments(invoices(1000)))
    sign(custodian, payments(changed(invoices(1000), "Elm", account=9944)), REASON)
    pass_days(custodian, 60)
    again = payments([invoices(1000)[0], *invoices(3000)[1:]])
    assert refusal(custodian, again).kind is Kind.SIGNED_PAYMENTS


def test_bare_number_is_an_invoice_unless_it_is_the_payees_only_one(custodian, payments):
    def bare(first):
        return [row._replace(reference=row.reference.split()[1]) for row in invoices(first)]

    for first in (1000, 1000, 3000):  # The second file may be a standing order.
        sign(custodian, payments(bare(first)))
        pass_days(custodian, 31)
    again = payments([bare(3000)[0], *bare(5000)[1:]])
    assert refusal(custodian, again).kind is Kind.SIGNED_PAYMENTS


@pytest.mark.parametrize(("rows", "is_asked"), [(SALARIES, True), (NEW_AMOUNT, False)])
def test_first_run_is_asked_about_a_week_later_if_only_its_date_differs(
    custodian, payments, rows, is_asked
):
    sign(custodian, payments(SALARIES))
    pass_days(custodian, 7)
    objections = custodian.flow.signed_files.objections(
        signing(custodian, payments(rows)),
        public_key_of(custodian.cluster.state, "release-key"),
    )
    assert bool(objections) is is_asked


def test_reset_of_the_policy_keeps_the_signed_files_but_not_a_refused_one(custodian, payments):
    signed, refused = payments(SALARIES), as_csv(TOP_UP * 2, "")
    sign(custodian, signed)
    custodian.journal.record(
        JournalEvent.EXECUTION_REFUSED, ceremony=sign(custodian, refused).id
    )
    path = custodian.journal.path
    path.rename(path.with_name(f"{path.stem}.set-aside-20270131T140500Z.jsonl"))
    custodian.clock.move(hours=1)
    custodian.journal = Journal(path, custodian.clock)
    custodian.flow = custodian.new_flow()
    custodian.log_in()
    assert refusal(custodian, signed).kind is Kind.SIGNED_FILE
    assert isinstance(approved(custodian, refused).stage, ReadyToExecute)


def test_request_keeps_its_answer_only_for_the_files_that_it_named(
    custodian, payments, tmp_path
):
    store = RequestStore(tmp_path / "requests")
    reviews = ReviewRequests(store, custodian.journal, custodian.clock)
    sign(custodian, payments(SALARIES))
    operation = signing(custodian, payments(NEW_AMOUNT))
    create = partial(reviews.create, custodian.flow, [operation])
    with pytest.raises(ObjectionError) as raised:
        create(clearance=UNANSWERED)
    shown = raised.value.objections
    (stored,) = create(clearance=decide(shown, "The bank refused it", shown))
    with pytest.raises(ObjectionError):  # A command needs its own options.
        reviews.issue(custodian.flow, stored, clearance=NO_ANSWER)
    ceremony = reviews.issue(custodian.flow, stored).ceremonies[-1]
    assert ceremony.clearance.reason == "The bank refused it"
    custodian.flow.forget(ceremony.id)
    sign(custodian, payments(NEW_AMOUNT[::-1]), REASON)
    with pytest.raises(ObjectionError):
        reviews.issue(custodian.flow, stored)


def test_file_with_an_outdated_date_counts_as_due_when_it_is_signed(custodian):
    due = custodian.clock().date() - timedelta(60)
    sign(custodian, as_csv(TOP_UP, ""))
    sign(custodian, as_csv(SALARIES, due))
    pass_days(custodian, 1)
    assert refusal(custodian, as_csv(SALARIES, due)).kind is Kind.SIGNED_FILE
    assert refusal(custodian, as_csv(NEW_AMOUNT, due)).kind is Kind.SIGNED_PAYMENTS
    pass_days(custodian, 27)
    assert isinstance(approved(custodian, as_csv(SALARIES, due)).stage, ReadyToExecute)


def test_file_with_negative_amounts_is_not_signed_twice_on_one_day(custodian):
    data = as_csv([row._replace(amount=-row.amount) for row in SALARIES], "")
    sign(custodian, data)
    assert refusal(custodian, data).kind is Kind.SIGNED_FILE


# --- Failures ---

SALARY_FILE = as_csv(SALARIES, "")


def test_execution_that_the_cluster_refused_raises_nothing(custodian):
    custodian.faults[Sign] = fail_before(hsm_refusal())
    with pytest.raises(HsmRefusedError):
        sign(custodian, SALARY_FILE)
    custodian.faults.clear()
    assert isinstance(custodian.stage_of(sign(custodian, SALARY_FILE)), Executed)


@pytest.mark.parametrize("fault", [fail_after(unknown_outcome()), zeroed_signature])
def test_execution_without_a_result_counts_until_it_is_settled(custodian, fault):
    custodian.faults[Sign] = fault
    ceremony = sign(custodian, SALARY_FILE)
    custodian.faults.clear()
    pass_days(custodian, 0)
    assert "This key may have signed" in str(refusal(custodian, SALARY_FILE).detail)
    settle(custodian.journal, ceremony.id, "It is in the transcript", was_done=True)
    assert "This key signed" in str(refusal(custodian, SALARY_FILE).detail)
    settle(custodian.journal, ceremony.id, "That was another file", was_done=False)
    assert isinstance(approved(custodian, SALARY_FILE).stage, ReadyToExecute)


def test_file_that_cannot_be_recorded_is_not_signed(custodian, tmp_path):
    ceremony = approved(custodian, SALARY_FILE)
    (tmp_path / "signed").write_text("not a folder")
    with pytest.raises(FileAccessError):
        custodian.execute(ceremony)
    assert custodian.asked_for(Sign) == 0


@pytest.mark.parametrize(("old", "new"), [(b"history/1", b"?"), (b'{"history"', b'{"?"')])
def test_damaged_record_is_reported_and_its_intact_entries_count(custodian, tmp_path, old, new):
    sign(custodian, as_csv(TOP_UP, ""))
    sign(custodian, SALARY_FILE)
    (path,) = (tmp_path / "signed").glob("*.jsonl")
    path.write_bytes(path.read_bytes().replace(old, new, 1))
    pass_days(custodian, 0)
    refusal(custodian, SALARY_FILE)
    assert sum("is damaged" in str(notice) for notice in custodian.state.notices) == 1
    sign(custodian, as_csv(invoices(1000), ""))
    pass_days(custodian, 0)
    refusal(custodian, SALARY_FILE)
    assert custodian.state.notices == ()


def test_record_has_no_names_or_accounts(custodian, tmp_path, payments):
    sign(custodian, payments(invoices(1000)))
    (path,) = (tmp_path / "signed").glob("*.jsonl")
    assert not any(
        text in path.read_text().lower() for text in ("alder", "invoice 1", "00007101")
    )


# --- CRLs ---

DELTA = x509.DeltaCRLIndicator(1)
SCOPE = x509.IssuingDistributionPoint(None, None, True, False, None, False, False)


def crl(number, *extensions, issuer="Root", revoked=1):
    entry = x509.RevokedCertificateBuilder(revoked, START).build()
    builder = x509.CertificateRevocationListBuilder(name(issuer), START, END, [], [entry])
    for extension in (*extensions, *([] if number is None else [x509.CRLNumber(number)])):
        builder = builder.add_extension(extension, critical=extension in extensions)
    return builder.sign(STRANGER, None).tbs_certlist_bytes


@pytest.mark.parametrize("number", [5, 4, 0])
def test_crl_without_a_higher_number_needs_a_reason(custodian, number):
    sign(custodian, crl(3))
    highest = sign(custodian, crl(5))
    pass_days(custodian, 400)
    error = refusal(custodian, crl(number, revoked=2), DIFFERENT)
    assert error.kind is Kind.SIGNED_CRL
    assert f"has CRL number {number}, but the earlier CRL file has 5" in str(error.detail)
    assert highest.operation_id in str(error.detail)
    sign(custodian, crl(number, revoked=2), REASON)
    assert last_start(custodian).texts("repeats") == (highest.id,)


@pytest.mark.parametrize(
    ("first", "second"),
    [
        (crl(5), crl(6)),
        (crl(5), crl(5)),
        (crl(5), crl(1, issuer="Other")),
        *((crl(5), crl(5, extension)) for extension in (DELTA, SCOPE)),
        *((crl(9, extension), crl(5)) for extension in (DELTA, SCOPE)),
        (crl(5), crl(None)),
        (crl(None), crl(None, revoked=2)),
    ],
    ids=[
        *("higher", "same draft", "other issuer", "delta", "scoped"),
        *("after delta", "after scoped", "unnumbered", "both unnumbered"),
    ],
)
def test_other_crls_raise_nothing(custodian, first, second):
    sign(custodian, first)
    assert isinstance(custodian.stage_of(sign(custodian, second)), Executed)


def test_draft_of_a_superseded_crl_needs_a_reason(custodian):
    for number in (5, 6):
        sign(custodian, crl(number))
    assert refusal(custodian, crl(5)).kind is Kind.SIGNED_CRL
