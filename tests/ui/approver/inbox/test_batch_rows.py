# SPDX-License-Identifier: Apache-2.0
"""The inbox is the only queue, in which a batch is one row."""

import pytest

from approver_gui.flows.approving.replies import signed_rejection
from approver_gui.tokens.request_file import parse_request
from tests.flows.approving.payment_attempts import NEW_AMOUNT, SALARIES, as_csv
from tests.keys.stand_ins import another_key
from tests.ui.approver.requests import (
    first_inbox_row,
    inbox_states,
    open_each_file,
    poll,
    send_request,
    send_token,
    sign_batch,
)
from tests.ui.findings import visible_text


@pytest.fixture
def batch(approver):
    """An approver whose drive has a batch of three requests."""
    approver.context.drives = lambda: (approver.drive,)
    for name in "abc":
        send_request(approver, name)
    poll(approver)
    return approver


@pytest.mark.long
def test_batch_is_one_row_and_its_result_is_one_decision(batch):
    row = first_inbox_row(batch)
    assert (inbox_states(batch), row.name.text()) == (
        ["To review"],
        "3 files: a.txt, b.txt, c.txt",
    )
    batch.click(row.open)
    open_each_file(batch)
    sign_batch(batch)
    done = batch.page.done
    assert "3 files: a.txt, b.txt, c.txt" in visible_text(done)
    assert (done.next_reply.isVisible(), done.words.isVisible()) == (False, False)
    batch.click(done.next)
    poll(batch)
    batch.click(first_inbox_row(batch).open)  # Nothing waits, so it shows the files.
    assert len(inbox_states(batch)) == 3


def test_rejected_file_of_a_batch_has_its_own_row_with_the_reason(batch):
    request = parse_request((batch.drive / "b.request.json").read_bytes())
    data = signed_rejection(another_key(), request, "ann", "Wrong account", batch.clock())
    (batch.drive / "b.ann.rejected.json").write_bytes(data)
    poll(batch)
    batch.bot.waitUntil(lambda: len(inbox_states(batch)) == 2)
    assert "ann rejected this (unverified): Wrong account" in visible_text(batch.page.blank)


@pytest.mark.long
def test_clashing_files_name_each_other_in_the_batch_and_on_their_pages(approver):
    paths = [
        send_request(approver, name, as_csv(rows, ""))
        for name, rows in (("old", SALARIES), ("new", NEW_AMOUNT))
    ]
    approver.open_files(*paths)
    assert [(it.name, it.clash) for it in approver.page.batch.entries] == [
        ("new.txt", "old.txt"),
        ("old.txt", "new.txt"),
    ]
    assert approver.page.batch.ready == ()
    approver.click(approver.page.batch_steps.view.open)
    assert "as old.txt, or shares a payment" in visible_text(approver.page.review.clash)


@pytest.mark.long
def test_window_asks_for_attention_once_for_each_token_also_after_a_reply(batch):
    alerts = []
    batch.page.token_arrived.connect(lambda: alerts.append(True))
    batch.open_files(batch.drive / "a.request.json")
    batch.approve()
    send_token(batch, "a")
    for _scan in range(2):
        poll(batch)
    assert (batch.page.done.isVisible(), alerts) == (True, [True])
