# SPDX-License-Identifier: Apache-2.0
"""An approver's records of payment attempts, and a coordinator's journal, from version 0.12.0.

January's run has a receipt. February's was accepted, corrected, and approved without a receipt.
The grants were rejected, but others approved them, and their receipt is recorded. The
coordinator has seen a damaged rejection on the drive ``blue``.
"""

from datetime import UTC, datetime
from pathlib import Path

import pytest

from approver_gui.flows.ceremony.rejections.possible import PossibleRejections, RejectionSubject
from approver_gui.flows.exchange.places import ReplyPlaces
from approver_gui.flows.exchange.rejection_reader import FolderReading
from approver_gui.journal import Journal, JournalEvent, examine
from approver_gui.tokens.content import RejectionScope
from tests.flows.approving.payment_attempts import (
    PaymentApprover,
    changed,
    changes_of,
    invoices,
    warnings_of,
)
from tests.journeys.released_homes import extract_folder
from tests.keys.stand_ins import Clock

ARCHIVE = Path(__file__).parents[1] / "data/released-0.12.0.tar.xz"


@pytest.fixture
def approver(tmp_path):
    approver = PaymentApprover(extract_folder("approver", tmp_path, ARCHIVE))
    approver.clock.now = datetime(2026, 4, 14, 9, tzinfo=UTC)
    return approver


def test_correction_is_compared_with_the_stored_rows(approver):
    opened = approver.review(changed(invoices(400), "Elm", reference="Invoice 9"))
    assert (changes_of(opened), warnings_of(opened)) == (["Elm: Details changed"], ["question"])


def test_rejected_file_that_was_signed_is_remembered(approver):
    grants = [
        row._replace(payee=f"{row.payee} Trust", account=row.account + 500)
        for row in invoices(700)
    ]
    assert "signed!" in warnings_of(approver.review(changed(grants, "Elm Trust", amount=77)))


@pytest.mark.linux_only("the coordinator runs only on Linux")
def test_possible_rejection_on_an_absent_drive_is_remembered(tmp_path):
    path = extract_folder("coordinator", tmp_path, ARCHIVE) / "journal.jsonl"
    assert examine(path).holds
    journal = Journal(path, Clock())
    (entry,) = journal.find(JournalEvent.REJECTION_UNREAD)
    scope = RejectionScope.from_facts(entry.text("content"), entry.texts("scope"))
    subject = RejectionSubject(scope, ())
    (found,) = PossibleRejections(journal).update(subject, FolderReading(), ReplyPlaces())
    assert (found.entry.path.name, found.absent_drive) == ("a.user3.rejected.json", "blue")
