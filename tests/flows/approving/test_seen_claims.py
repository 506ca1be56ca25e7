# SPDX-License-Identifier: Apache-2.0
"""A colleague's rejection and a withdrawal are remembered after their drive has left."""

import shutil
from dataclasses import replace

import pytest

from approver_gui.flows.approving.checks.correction_checks import double_payment_warning
from approver_gui.flows.approving.replies import signed_rejection
from approver_gui.flows.approving.seen_claims import MAX_A_DAY, MAX_FOR_FILE, NOT_RECORDED
from approver_gui.flows.exchange.withdrawals import dump_notice
from approver_gui.journal import JournalEvent
from approver_gui.signing.checks import Verdict
from approver_gui.signing.messages import RefusedError, utc
from approver_gui.tokens.codec import dump
from tests.builders import an_approval
from tests.flows.approving.inbox_harness import InboxHarness
from tests.flows.approving.operation import DESPITE_FINDINGS
from tests.flows.approving.payment_attempts import NEW_AMOUNT, SALARIES, invoices, send_payments
from tests.flows.approving.reviews import marks_of
from tests.keys.stand_ins import another_key


@pytest.fixture
def ben(tmp_path):
    return InboxHarness(tmp_path)


def send(ben, content=SALARIES, name="pay", **changes):
    return ben.flow.open(send_payments(ben, content, name, **changes))


def reject_as_ann(ben, opened, reason="Fraud"):
    data = signed_rejection(another_key(), opened.token, "ann", reason, ben.clock())
    opened.path.with_name(f"{reason}.ann.rejected.json").write_bytes(data)


def remarks(ben, *places):
    return [it.reason for row in ben.inbox(*places).rows for it in row.rejections]


def clear_drive(ben):
    """Let the inbox see the drive, and then empty it."""
    ben.inbox(ben.drive)
    shutil.rmtree(ben.drive)
    ben.drive.mkdir()


def recorded(ben, event=JournalEvent.REJECTION_SEEN):
    return len(ben.journal.find(event))


def test_row_of_an_accepted_file_shows_a_later_rejection_also_without_the_drive(ben):
    ben.decide(request := send(ben, is_request=True))
    reject_as_ann(ben, request)
    assert remarks(ben, ben.drive) == remarks(ben, ben.drive) == ["Fraud"]
    ben.unplug()
    assert (remarks(ben), recorded(ben)) == (["Fraud"], 1)


def test_correction_names_the_reason_and_still_asks_about_paying_twice(ben):
    ben.decide(request := send(ben, is_request=True))
    reject_as_ann(ben, request)
    clear_drive(ben)
    correction = send(ben, NEW_AMOUNT)
    notes = [str(it.words) for it in correction.findings if it.mark == "note"]
    assert "Unverified: a file says that ann rejected the earlier pay.csv: Fraud" in notes
    assert double_payment_warning(correction.findings)


@pytest.mark.parametrize("changes", [{}, {"name": "renamed"}, {"requester": "deputy"}])
def test_rejected_file_is_flagged_when_it_returns(ben, changes):
    reject_as_ann(ben, send(ben, is_request=True))
    clear_drive(ben)
    returned = send(ben, **changes)
    assert returned.has_warning("V6")
    assert "Fraud" in remarks(ben, ben.drive)
    with pytest.raises(RefusedError):
        ben.approve(returned)


def test_rejection_of_another_file_is_quiet(ben):
    reject_as_ann(ben, send(ben, invoices(1000)))
    clear_drive(ben)
    assert (send(ben, invoices(3000)).verdict, remarks(ben, ben.drive)) == (Verdict.GOOD, [])


def test_later_approval_by_its_author_turns_a_rejection_into_a_note(ben):
    reject_as_ann(ben, send(ben, b"Release 1"))
    clear_drive(ben)
    renewed = send(ben, b"Release 1")
    approved = replace(renewed.token, approvals=(an_approval("ann"),))
    renewed.path.with_name("pay.ann.signed.json").write_bytes(dump(approved))
    assert marks_of(ben.flow.open(renewed.path), "V6") == ["note"]
    assert remarks(ben, ben.drive) == []


def test_forged_rejection_needs_one_reason_once(ben):
    reject_as_ann(ben, request := send(ben, is_request=True))
    ben.approve(ben.flow.open(request.path), DESPITE_FINDINGS)
    clear_drive(ben)
    assert (send(ben).verdict, remarks(ben, ben.drive)) == (Verdict.GOOD, [])
    assert recorded(ben, JournalEvent.TOKEN_REJECTED) == 0


def test_withdrawal_outlasts_its_drive_and_spares_a_new_request(ben):
    ben.decide(request := send(ben, is_request=True))
    notice = dump_notice("0123abcd", request.related.all_digests)
    request.path.with_name("0123abcd.withdrawn.txt").write_bytes(notice)
    clear_drive(ben)
    assert ben.notes() == [("DONE", "CANCELLED")]
    assert not send(ben, is_request=True).has_warning("V7")
    assert recorded(ben, JournalEvent.WITHDRAWAL_SEEN) == 1


def test_five_rejections_of_a_file_are_recorded_and_all_on_the_drive_are_shown(ben):
    request = send(ben, is_request=True)
    reasons = [f"Reason {number}" for number in range(MAX_FOR_FILE + 2)]
    for reason in reasons:
        ben.clock.move(seconds=1)
        reject_as_ann(ben, request, reason)
    assert remarks(ben, ben.drive) == reasons
    assert (ben.inbox(ben.drive).problems, recorded(ben)) == ((NOT_RECORDED,), MAX_FOR_FILE)
    in_other_folder = send(ben).findings
    assert sum(it.check_id == "V6" and it.mark == "doubt" for it in in_other_folder) == 7
    assert [it.words for it in in_other_folder].count(NOT_RECORDED) == 1
    assert [it.text("reason") for it in ben.journal.find("rejection_seen")] == reasons[:5]


def test_daily_limit_hides_no_rejection_and_ends_with_the_day(ben):
    flood = {"username": "x", "reason": "y", "rejected_at": utc(ben.clock())}
    ben.journal.record_all(
        [
            (JournalEvent.REJECTION_SEEN, flood | {"token": f"{n:064x}"})
            for n in range(MAX_A_DAY)
        ]
    )
    reject_as_ann(ben, send(ben, is_request=True))
    assert (remarks(ben, ben.drive), recorded(ben)) == (["Fraud"], MAX_A_DAY)
    ben.clock.move(days=1)
    assert (ben.inbox(ben.drive).problems, recorded(ben)) == ((), MAX_A_DAY + 1)
