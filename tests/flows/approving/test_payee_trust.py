# SPDX-License-Identifier: Apache-2.0
"""Tests that profiles, closed approvals and deleted keys do not hide a payment's warnings."""

import pytest

from approver_gui.flows.approving.own_keys.key_management import KeyManager
from tests.flows.approving.history import history_file
from tests.flows.approving.payment_attempts import (
    BOGUS,
    NEW_ACCOUNT,
    OTHER_KEY,
    SALARIES,
    PaymentApprover,
    changed,
    warnings_of,
)
from tests.flows.approving.receipts import close_pending
from tests.flows.harness import install_keys

RISKY = (*NEW_ACCOUNT, BOGUS)
RISKS = ["Account changed: Cedar!", "New payee: Quill"]


@pytest.fixture
def approver(tmp_path):
    return PaymentApprover(tmp_path)


@pytest.mark.parametrize("has_profile", [False, True])
@pytest.mark.parametrize(
    ("rows", "days", "warning"),
    [
        (SALARIES[:1], 1, "Approved again early: Alder!"),
        (
            (*SALARIES[1:], SALARIES[0]._replace(payee="Quill")),
            31,
            "Account of another payee: Quill!",
        ),
        (changed(SALARIES, "Alder", amount=7000), 31, "Unusually high: Alder"),
    ],
)
def test_warning_does_not_depend_on_a_profile(approver, has_profile, rows, days, warning):
    approver.flow.creates_profiles = has_profile
    approver.complete(SALARIES, then_days=days)
    opened = approver.review(rows)
    assert (opened.profile is not None, warnings_of(opened)) == (has_profile, [warning])


def approve_and_close(approver, rows, **changes):
    approver.approve_file(rows, **changes)
    close_pending(approver)
    approver.clock.move(days=31)


def test_file_that_was_closed_without_a_receipt_vouches_for_no_account(approver):
    approver.complete(SALARIES, then_days=31)
    approve_and_close(approver, RISKY)
    assert warnings_of(approver.review(RISKY)) == RISKS
    assert warnings_of(approver.review(SALARIES)) == []


def test_closed_file_vouches_for_its_accounts_if_only_another_key_has_a_receipt(approver):
    approver.complete(SALARIES)
    for rows in (SALARIES, RISKY):
        approve_and_close(approver, rows, key=OTHER_KEY)
    assert warnings_of(approver.review(RISKY, key=OTHER_KEY)) == []


def test_two_closed_files_vouch_for_an_account(approver):
    approver.complete(SALARIES, then_days=31)
    for _ in range(2):
        approve_and_close(approver, RISKY)
    assert warnings_of(approver.review(RISKY)) == []


def test_closing_and_a_later_receipt_apply_from_the_journal_without_changing_the_history(
    approver,
):
    approver.complete(SALARIES, then_days=31)
    signed = approver.approve_file(RISKY)
    approver.clock.move(days=31)
    opened = approver.review(RISKY)
    history = history_file(approver).read_bytes()
    assert warnings_of(opened) == []
    close_pending(approver)
    assert warnings_of(approver.flow.refresh(opened)) == RISKS
    approver.record(signed)
    assert warnings_of(approver.flow.refresh(opened)) == []
    assert history_file(approver).read_bytes() == history


def test_changed_account_is_reported_after_the_approval_key_was_replaced(approver):
    approver.complete(SALARIES, then_days=31)
    install_keys(approver.keys_folder, approver.keyring, "user2")
    KeyManager(approver.store, approver.journal).delete("user1", "user1")
    approver.flow = approver.restart()
    assert warnings_of(approver.review(RISKY)) == RISKS
