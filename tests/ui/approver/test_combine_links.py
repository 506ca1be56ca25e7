# SPDX-License-Identifier: Apache-2.0
"""Tests for the links between the review and Combine signatures, and for rejections there."""

from datetime import timedelta
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication, QFileDialog, QPushButton

from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.journal import JournalEvent
from approver_gui.tokens import operation_file
from approver_gui.ui.approver.combine_page import SaveRejectedDialog
from tests.builders import NOW, a_file, a_login_token, a_service_token, an_approval
from tests.flows.approving.operation import a_sheet
from tests.flows.receipts.receipt_builders import a_rejection
from tests.journeys.window_user import plain
from tests.keys.stand_ins import PASSPHRASE
from tests.tokens.bare_tokens import BARE_TOKEN, NEXT_TOKEN, raw_signature
from tests.ui.approver.combine_driver import CombineDriver

SHEET = operation_file.dump(operation_file.new(a_sheet(BARE_TOKEN)))


@pytest.fixture
def custodian(approver):
    return CombineDriver(approver)


def review(stage):
    stage.controller.at_tokens()
    stage.open(BARE_TOKEN, "token.json")


def reject_with_signature(stage):
    dialog = stage.ask_to_reject()
    dialog.reason.setText("Nobody told me")
    dialog.passphrase.setText(PASSPHRASE)
    stage.click(dialog.primary)


def links_after_rejection(stage):
    buttons = stage.page.message_bar.findChildren(QPushButton)
    return [it for it in buttons if it.isVisible() and "Combine" in it.text()]


def save_with_reason(custodian):
    stage = custodian.stage
    stage.click(custodian.page.save)
    dialog = stage.dialog(SaveRejectedDialog)
    dialog.reason.setText("Settled by phone")
    stage.choose(custodian.out)
    stage.click(dialog.primary)
    (entry,) = stage.book.find(JournalEvent.REJECTION_OVERRIDDEN)
    assert entry.text("override_reason") == "Settled by phone"
    assert custodian.out.exists()
    return entry.texts("rejections")


@pytest.mark.long
def test_link_on_signed_page_adds_token_and_reply_and_sets_the_folder(custodian, tmp_path):
    stage = custodian.stage
    elsewhere = (stage.drive / "ann.pub").rename(tmp_path / "ann.pub")
    custodian.add("token.json")
    stage.open_files(elsewhere)
    review(stage)
    saved = stage.approve()

    stage.click(stage.page.done.combine)

    assert custodian.page.isVisible()
    assert custodian.status(saved.path.name) == ("user1", "Matches user1 (this computer)")
    assert not custodian.page.review.isVisible()
    folders = []

    def cancel(dialog):
        folders.append(Path(dialog.directory().path()))
        dialog.reject()

    stage.when_modal(QFileDialog, cancel)
    stage.click(custodian.page.add)
    assert folders == [stage.drive]


@pytest.mark.long
def test_signing_does_not_fill_combine(custodian):
    review(custodian.stage)
    custodian.stage.approve()

    assert not custodian.stage.controller.at_combine().rows


@pytest.mark.long
def test_signed_page_reports_expiry_and_keeps_the_file(approver):
    review(approver)
    approver.approve()
    view = approver.page.done
    assert "Send this file" in plain(view.headline.text())

    approver.tick(minutes=10)

    assert plain(view.headline.text()) == "Signed, but the token has expired"
    assert view.save_copy.isVisible()
    assert not view.combine.isVisible()
    approver.tick(minutes=-10)
    assert "Send this file" in plain(view.headline.text())
    assert view.combine.isVisible()


@pytest.mark.long
@pytest.mark.parametrize("case", ["expired", "sheet"])
def test_neither_page_has_a_link_unless_the_token_is_valid_and_plain(custodian, case):
    stage = custodian.stage
    if case == "sheet":
        stage.write_file(SHEET, "token.sheet.json")
    else:
        stage.tick(minutes=10)
    custodian.add("token.json")
    assert not custodian.page.review.isVisible()

    review(stage)
    stage.reject()

    assert not links_after_rejection(stage)


@pytest.mark.long
def test_review_link_opens_the_review_and_signs_nothing(custodian):
    stage = custodian.stage
    custodian.add("token.json", "ann.sig")

    stage.click(custodian.page.review)

    assert stage.page.review.approve.isVisible()
    assert stage.page.state.token == BARE_TOKEN
    assert JournalEvent.TOKEN_SIGNED not in stage.event_names()


@pytest.mark.long
def test_review_link_refuses_a_file_that_was_replaced(custodian):
    stage = custodian.stage
    custodian.add("token.json")
    stage.write_file(NEXT_TOKEN, "token.json")

    stage.click(custodian.page.review)

    assert not isinstance(stage.page.state, TokenOpened)
    assert str(stage.page.error.title) == "The file has been replaced"


@pytest.mark.long
def test_pasted_token_is_saved_for_the_review(custodian):
    stage = custodian.stage
    QApplication.clipboard().setText(a_file(NEXT_TOKEN).decode())
    custodian.page.paste()
    stage.settle()

    stage.choose(stage.drive / "pasted.json")
    stage.click(custodian.page.review)

    assert stage.page.state.path == stage.drive / "pasted.json"
    assert stage.page.state.token == NEXT_TOKEN


@pytest.mark.long
@pytest.mark.parametrize("is_signed", [False, True])
def test_own_rejection_is_shown_once_and_needs_a_reason(custodian, is_signed):
    stage = custodian.stage
    review(stage)
    if is_signed:
        reject_with_signature(stage)
    else:
        stage.reject()

    stage.click(*links_after_rejection(stage))
    custodian.add("ann.sig", "ben.sig")

    start = (
        "user1 rejected the operation"
        if is_signed
        else "This token was rejected on this computer"
    )
    assert custodian.note == f"{start}: Nobody told me"
    if is_signed:
        stage.click(custodian.row("rejected.json").remove)
    assert save_with_reason(custodian) == (f"{start}: Nobody told me",)


@pytest.mark.long
def test_own_rejection_appears_on_return_and_ends_with_a_later_approval(custodian):
    stage = custodian.stage
    custodian.add("token.json", "ann.sig", "ben.sig")
    review(stage)
    stage.reject()
    stage.controller.at_combine()
    stage.settle()
    assert "Nobody told me" in custodian.note

    review(stage)
    stage.approve("Explained by phone")
    stage.controller.at_combine()
    stage.settle()

    assert "Nobody told me" not in custodian.note
    assert len(custodian.save()) == 2


@pytest.mark.long
def test_rejection_by_another_process_stops_the_save(custodian):
    stage = custodian.stage
    custodian.add("token.json", "ann.sig", "ben.sig")
    stage.book.record(
        JournalEvent.TOKEN_REJECTED, digests=(BARE_TOKEN.digest.hex(),), reason="Wrong key"
    )

    stage.choose(custodian.out)
    stage.click(custodian.page.save)

    assert not custodian.out.exists()
    assert "Wrong key" in custodian.note
    assert len(save_with_reason(custodian)) == 1


@pytest.mark.long
def test_rejection_without_a_roster_keeps_count_and_countdown(keyless_stage):
    custodian = CombineDriver(keyless_stage.open_window())
    keyless_stage.write_file(a_rejection(BARE_TOKEN.digest).data, "no.json")

    custodian.add("token.json", "ann.sig", "ben.sig", "ann.pub", "ben.pub", "no.json")

    assert custodian.page.counted.text() == "2 of 2 approvals"
    assert custodian.page.countdown.isVisible()
    assert "roster" not in custodian.note
    assert "Wrong account" in save_with_reason(custodian)[0]
    keyless_stage.write_file(SHEET, "token.sheet.json")
    custodian.add("token.json")
    assert "Add your team's roster" in custodian.note


@pytest.mark.long
@pytest.mark.parametrize(
    ("contents", "is_reviewed"),
    [
        pytest.param([NEXT_TOKEN], True, id="new token"),
        pytest.param([NEXT_TOKEN.with_approval(an_approval())], True, id="signed in turn"),
        pytest.param([a_login_token()], True, id="login"),
        pytest.param(
            [NEXT_TOKEN, NEXT_TOKEN.with_approval(an_approval())], False, id="token and reply"
        ),
        pytest.param([BARE_TOKEN.with_approval(an_approval())], False, id="late reply"),
        pytest.param([raw_signature("cat")], False, id="late signature"),
        pytest.param([a_rejection(BARE_TOKEN.digest).data], False, id="late rejection"),
    ],
)
def test_only_new_tokens_open_in_the_review_after_saving(custodian, contents, is_reviewed):
    stage = custodian.stage
    custodian.add("token.json", "ann.sig", "ben.sig")
    custodian.save()

    stage.open_files(
        *(stage.write_file(it, f"new{number}.json") for number, it in enumerate(contents))
    )

    assert isinstance(stage.page.state, TokenOpened) == is_reviewed
    assert custodian.page.isVisible() != is_reviewed


@pytest.mark.long
def test_new_token_joins_unsaved_work(custodian):
    custodian.add("token.json", "ann.sig")

    custodian.stage.open_files(custodian.stage.write_file(NEXT_TOKEN, "next.json"))

    assert custodian.row("next.json").isVisible()


@pytest.mark.long
def test_new_token_stays_in_combine_without_a_key(keyless_stage):
    custodian = CombineDriver(keyless_stage.open_window())
    custodian.add("token.json", "ann.sig", "ben.sig")
    custodian.save()

    keyless_stage.open_files(keyless_stage.write_file(NEXT_TOKEN, "next.json"))

    assert custodian.row("next.json").isVisible()
    assert not custodian.page.review.isVisible()


def decide_and_combine(custodian, token, name, *, approves=True):
    stage = custodian.stage
    stage.controller.at_tokens()
    stage.open(token, name)
    if approves:
        stage.approve("Checked by phone")
        stage.click(stage.page.done.combine)
    else:
        reject_with_signature(stage)
        stage.click(*links_after_rejection(stage))
    return custodian.page._state


@pytest.mark.long
@pytest.mark.parametrize("approves", [True, False])
def test_link_shows_the_decided_token_although_a_newer_one_is_listed(custodian, approves):
    custodian.stage.write_file(NEXT_TOKEN, "next.json")
    custodian.add("next.json")

    state = decide_and_combine(custodian, BARE_TOKEN, "token.json", approves=approves)

    assert state.selection.original.token == BARE_TOKEN
    assert [file.token for file in state.selection.set_aside] == [NEXT_TOKEN]


@pytest.mark.long
def test_link_does_not_complete_the_next_token_with_a_spare_signature(custodian):
    decide_and_combine(custodian, BARE_TOKEN, "token.json")
    custodian.add("ann.sig", "ben.sig")
    custodian.save()

    state = decide_and_combine(custodian, NEXT_TOKEN, "next.json")

    assert state.selection.original.token == NEXT_TOKEN
    assert not custodian.page.save.isEnabled()
    assert len(state.files) == 6
    assert "ben.sig" in plain(custodian.page.set_aside.message_label.text())


@pytest.mark.long
def test_link_keeps_an_early_signature_if_the_listed_token_expired_long_ago(custodian):
    old = a_service_token(service="key-usage", issued_at=NOW - timedelta(hours=1))
    custodian.stage.write_file(old, "old.json")
    custodian.add("old.json", "ben.sig")

    decide_and_combine(custodian, BARE_TOKEN, "token.json")

    assert ("ben", raw_signature("ben")) in custodian.save()
