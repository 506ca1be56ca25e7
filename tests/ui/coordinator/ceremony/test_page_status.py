# SPDX-License-Identifier: Apache-2.0
"""Tests that a problem is stated once, and for exactly as long as its cause lasts."""

from hashlib import sha256

import pytest

from approver_gui.flows.approving.replies import signed_rejection
from approver_gui.flows.ceremony.operation_folders import send_tokens
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.page.status import NextAction
from approver_gui.signing.token_file import MAX_FILE_BYTES, Approval
from approver_gui.tokens.codec import dump
from approver_gui.ui.coordinator.ceremony.dialogs import ShowCodeDialog
from tests.builders import NOW
from tests.flows.ceremony.cluster_states import an_unchecked_deletion
from tests.flows.ceremony.replies import REJECTION_REASON, token_rejection
from tests.flows.cluster_harness import ecdsa
from tests.hsm.approvers import approved, approved_sheet, key_of
from tests.journeys.coordinator.driver import CeremonyDriver
from tests.ui.coordinator.ceremony.page_steps import (
    current_status,
    expire_token,
    page_problems,
    renew_token,
    show_request,
)
from tests.ui.coordinator.ceremony.reply_files import (
    acceptance_file,
    json_entry,
    token_signature,
)
from tests.ui.coordinator.shown_pages import BatchPageDriver, CoordinatorEnv
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long


@pytest.fixture
def collecting_ui(logged_in_ui):
    table = CeremonyDriver(logged_in_ui)
    table.ask_to_sign()
    return table


def row(window, name):
    (person,) = (it for it in current_status(window).people if str(it.name).startswith(name))
    return str(person.status)


def approval(ceremony, name):
    return (
        (f"{name}.signed.json", approved(ceremony.original, name)),
        (f"{name}.signed.sheet.json", approved_sheet(ceremony.sheet, name)),
    )


def approve(table):
    table.add(*approval(table.ceremony, "user2"), *approval(table.ceremony, "user3"))


def test_token_is_not_sent_by_showing_its_qr_code_but_by_a_reply(collecting_ui):
    collecting_ui.page.collecting.show_code()
    collecting_ui.stage.dialog(ShowCodeDialog).reject()
    assert current_status(collecting_ui).next_action is NextAction.SEND
    assert "not been copied" in visible_text(collecting_ui.page.view)
    assert "No reply" not in visible_text(collecting_ui.page.view)
    collecting_ui.add(*approval(collecting_ui.ceremony, "user2"))
    assert current_status(collecting_ui).next_action is NextAction.ADD_REPLIES
    renew_token(collecting_ui)
    assert current_status(collecting_ui).next_action is NextAction.SEND


def test_token_is_sent_if_the_journal_has_a_copy(collecting_ui):
    send_tokens(
        [collecting_ui.ceremony], collecting_ui.stage.drive, collecting_ui.stage.journal
    )
    collecting_ui.scan()
    assert collecting_ui.headline == "0 of 2 approvals"


@pytest.mark.parametrize("form", ["signature", "entry", "files"])
@pytest.mark.parametrize("way", ["added", "watched"])
def test_approval_of_the_previous_token_is_in_its_row_until_the_user_signs_again(
    collecting_ui, form, way
):
    signature = token_signature("user3", collecting_ui.ceremony)
    files = {
        "signature": [("late.bin", signature)],
        "entry": [("late.json", json_entry(signature, "user3"))],
        "files": approval(collecting_ui.ceremony, "user3"),
    }[form]
    folder = collecting_ui.hand_out().parent
    renew_token(collecting_ui)
    if way == "added":
        collecting_ui.add(*files)
    else:
        for name, data in files:
            (folder / name).write_bytes(data)
        collecting_ui.scan()
    assert visible_text(collecting_ui.page.view).count("Signed the previous token") == 1
    assert (row(collecting_ui, "user3"), page_problems(collecting_ui)) == (
        "Signed the previous token",
        [],
    )
    approve(collecting_ui)
    assert row(collecting_ui, "user3").startswith("Approved")
    assert page_problems(collecting_ui) == []
    assert current_status(collecting_ui).next_action is NextAction.EXECUTE


def test_previous_token_is_not_attributed_by_a_claimed_name(collecting_ui):
    forged = json_entry(token_signature("stranger", collecting_ui.ceremony), "user3")
    renew_token(collecting_ui)
    collecting_ui.add(("user3.json", forged))
    assert row(collecting_ui, "user3") == "Not accepted"


def test_mistakes_end_when_their_signers_approve(collecting_ui):
    ceremony = collecting_ui.ceremony
    collecting_ui.add(
        ("whole.bin", key_of("user2").sign(sha256(ceremony.original).digest())),
        ("twice.bin", key_of("user3").sign(sha256(ceremony.token.digest).digest())),
        ("user3.sig", token_signature("user3", ceremony)[:200]),
    )
    collecting_ui.add(("token.json", ceremony.original))
    assert (row(collecting_ui, "user2"), row(collecting_ui, "user3")) == (
        "Not accepted",
        "Not accepted",
    )
    assert len(page_problems(collecting_ui)) == 2
    approve(collecting_ui)
    assert page_problems(collecting_ui) == []


def test_unreadable_rejection_outlasts_a_new_token_and_approvals_until_it_is_read(
    collecting_ui,
):
    name, data = token_rejection(collecting_ui.ceremony.token)
    collecting_ui.add((name, data[:50]))
    renew_token(collecting_ui)
    approve(collecting_ui)
    (problem,) = page_problems(collecting_ui)
    assert "It may be a rejection" in problem
    collecting_ui.add((name, data))
    assert (row(collecting_ui, "user1"), page_problems(collecting_ui)) == ("Rejected", [])
    assert current_status(collecting_ui).people[0].check_id == "M28"
    assert visible_text(collecting_ui.page.view).count(REJECTION_REASON) == 1
    assert current_status(collecting_ui).next_action is NextAction.CORRECT


def test_unreadable_text_outlasts_other_pasted_text_and_the_execution(collecting_ui):
    collecting_ui.add(("Pasted text", b"{"))
    collecting_ui.add(
        ("Pasted text", approved(collecting_ui.ceremony.original, "user2", "user3"))
    )
    collecting_ui.click_main_button()
    assert collecting_ui.headline == "Signed and verified"
    assert page_problems(collecting_ui)[0].startswith("Pasted text")


def test_unverified_rejection_outlasts_approvals_and_a_new_token(collecting_ui):
    collecting_ui.add(token_rejection(collecting_ui.ceremony.token, signer="stranger"))
    approve(collecting_ui)
    (problem,) = page_problems(collecting_ui)
    assert "cannot be verified" in problem
    assert current_status(collecting_ui).problems[0].may_be_rejection
    renew_token(collecting_ui)
    assert page_problems(collecting_ui) == [problem]
    assert current_status(collecting_ui).problems[0].may_be_rejection


def test_batch_names_a_late_signer_until_they_sign_again(coordinator_ui):
    batch = BatchPageDriver(coordinator_ui)
    late = [("late.bin", token_signature("user3", ceremony)) for ceremony in batch.begin_all()]
    assert current_status(batch).next_action is NextAction.SEND
    expire_token(batch)
    batch.page.execution.batches.retry()
    batch.settle()
    batch.add(*late)
    assert page_problems(batch) == [
        "user3 signed an earlier token. Ask them to sign the new one."
    ]
    batch.approve(*batch.page.page_state.live)
    assert (page_problems(batch), current_status(batch).next_action) == ([], NextAction.EXECUTE)


def test_request_keeps_a_damaged_reply_until_that_file_is_read(coordinator_ui):
    window = CoordinatorEnv(coordinator_ui)
    (stored,) = show_request(window)
    assert current_status(window).next_action is NextAction.SEND
    name, data = acceptance_file(stored, "user3")
    window.add((name, data[:50]), acceptance_file(stored, "user2"))
    assert (len(page_problems(window)), current_status(window).next_action) == (
        1,
        NextAction.ADD_REPLIES,
    )
    window.add((name, data))
    assert (page_problems(window), current_status(window).next_action) == (
        [],
        NextAction.REQUEST_TOKEN,
    )


@pytest.mark.parametrize("end", ["expiry", "deletion", "logout"])
def test_cancelled_token_blocks_a_new_one_while_it_is_valid(coordinator_ui, end):
    window = CoordinatorEnv(coordinator_ui)
    window.do(lambda flow: flow.session.log_out())
    window.stage.harness.raise_m()
    window.stage.log_in("admin")
    ceremony = window.begin(an_unchecked_deletion())
    window.do(lambda flow: flow.forget(ceremony.id))
    assert "stays valid" in visible_text(window.page.outcome.problems)
    assert current_status(window).next_action is NextAction.NONE
    if end == "expiry":
        expire_token(window)
    elif end == "deletion":
        window.do(lambda flow: flow.delete_tokens())
    else:
        window.do(lambda flow: flow.session.log_out())
        window.stage.log_in("admin")
    assert not window.page.outcome.problems.isVisible()
    assert current_status(window).next_action is NextAction.NEW_TOKEN


def test_batch_shows_a_reason_once_and_its_cancelled_tokens(coordinator_ui):
    batch = BatchPageDriver(coordinator_ui)
    ceremonies = batch.begin_all()
    batch.add(*(token_rejection(ceremony.token) for ceremony in ceremonies[:2]))
    assert visible_text(batch.view.problems).count(REJECTION_REASON) == 1
    assert batch.view.table.model().index(0, 2).data() == "Rejected by user1"
    batch.do(lambda flow: [flow.forget(ceremony.id) for ceremony in ceremonies])
    assert visible_text(batch.view.problems).count(REJECTION_REASON) == 1
    assert visible_text(batch.view.problems).count("stays valid") == 1


def test_batch_shows_the_whole_of_a_long_reason(coordinator_ui):
    batch = BatchPageDriver(coordinator_ui)
    token = batch.begin_all()[0].token
    reason = "The {hash} differs. " * 48 + "Call me."
    data = signed_rejection(key_of("user1"), token, "user1", reason, NOW)
    batch.add(("user1.rejected.json", data))
    assert visible_text(batch.view.problems).count(reason) == 1


def test_review_takes_replies_after_its_token_expires(coordinator_ui):
    window = CoordinatorEnv(coordinator_ui)
    (stored,) = show_request(window)
    window.add(acceptance_file(stored, "user1"), acceptance_file(stored, "user2"))
    window.press(window.page.request_view.main_button)
    expire_token(window)
    window.add(("user3.json", acceptance_file(stored, "stranger")[1]))
    assert "cannot be verified" in visible_text(window.page.outcome.problems)
    window.add(acceptance_file(stored, "user3"))
    window.press(window.page.outcome.view_review)
    assert window.page.request_view.isVisible()
    assert (row(window, "user3"), page_problems(window)) == ("Ready", [])


def test_late_approval_of_a_reviewed_token_is_not_called_damaged(coordinator_ui):
    window = CoordinatorEnv(coordinator_ui)
    (stored,) = show_request(window)
    window.add(acceptance_file(stored, "user1"), acceptance_file(stored, "user2"))
    window.press(window.page.request_view.main_button)
    expire_token(window)
    window.add(*approval(window.page.page_state.execution, "user2"))
    assert (
        window.status_messages[-1]
        == "user2.signed.sheet.json: Ask user2 to sign the new token."
    )
    assert page_problems(window) == []


def test_review_says_that_its_cancelled_token_stays_valid(coordinator_ui):
    window = CoordinatorEnv(coordinator_ui)
    (stored,) = show_request(window)
    window.add(acceptance_file(stored, "user1"), acceptance_file(stored, "user2"))
    window.press(window.page.request_view.main_button)
    window.do(lambda flow: flow.forget(flow.session.require_login().live()[0].id))
    window.press(window.page.outcome.view_review)
    assert "stays valid" in visible_text(window.page.request_view.problems)
    expire_token(window)
    assert "stays valid" not in visible_text(window.page.request_view.problems)


def test_acceptance_ends_only_the_warning_about_its_senders_acceptance(coordinator_ui):
    window = CoordinatorEnv(coordinator_ui)
    (stored,) = show_request(window)
    wrong = ("a.user3.signed.request.json", acceptance_file(stored, "stranger")[1])
    window.add(wrong, ("b.user3.signed.request.json", b"{"), acceptance_file(stored, "user2"))
    assert len(page_problems(window)) == 2
    window.add(acceptance_file(stored, "user3"))
    (problem,) = current_status(window).problems
    assert problem.may_be_rejection


@pytest.mark.parametrize("is_own_copy", [False, True])
def test_unsigned_reply_stays_while_approvals_are_missing(collecting_ui, is_own_copy):
    collecting_ui.add(
        collecting_ui.hand_out().parent
        if is_own_copy
        else ("a.json", collecting_ui.ceremony.original)
    )
    collecting_ui.add(*approval(collecting_ui.ceremony, "user2"))
    assert len(page_problems(collecting_ui)) == (0 if is_own_copy else 1)
    collecting_ui.add(*approval(collecting_ui.ceremony, "user3"))
    assert page_problems(collecting_ui) == []


def test_sent_files_are_not_unsigned_replies_if_selected_in_their_folder(collecting_ui):
    sent = collecting_ui.hand_out().parent.glob("*-token-1*.json")
    collecting_ui.add(*sent, *approval(collecting_ui.ceremony, "user2"))
    assert page_problems(collecting_ui) == []


def test_unsigned_reply_with_a_numbered_name_in_a_folder_stays(collecting_ui):
    folder = collecting_ui.hand_out().parent
    (folder / "token.user3.signed-2.json").write_bytes(collecting_ui.ceremony.original)
    collecting_ui.add(folder)
    collecting_ui.add(*approval(collecting_ui.ceremony, "user2"))
    (problem,) = page_problems(collecting_ui)
    assert "signed-2" in problem


@pytest.mark.parametrize("size", [10, MAX_FILE_BYTES + 1])
def test_payload_is_recognised_by_its_content_and_is_not_a_problem(coordinator_ui, size):
    window = CoordinatorEnv(coordinator_ui)
    window.begin(SignPayload(window.stage.a_signing().key, ecdsa(bytes(size), "app.bin")))
    window.add(window.stage.write_file(bytes(size), "copy.bin"))
    assert page_problems(window) == []
    assert window.happened[0] == "copy.bin is the file to be signed, not a reply."
    window.add(window.stage.write_file(b"{" * size, "app.bin"))
    assert len(page_problems(window)) == 1


def test_missing_file_outlasts_a_new_token_as_a_possible_rejection(collecting_ui):
    collecting_ui.add(collecting_ui.stage.drive / "missing.json")
    renew_token(collecting_ui)
    (problem,) = current_status(collecting_ui).problems
    assert str(problem.message).startswith("missing.json")
    assert problem.may_be_rejection


@pytest.mark.parametrize(
    ("count", "summary"), [(100, []), (102, ["More findings like these: 2."])]
)
def test_only_the_first_hundred_findings_of_a_check_are_problems(collecting_ui, count, summary):
    token = collecting_ui.ceremony.token
    stranger = Approval("guest", "crypto-user", bytes(256))
    signed = dump(token.with_approval(stranger))
    collecting_ui.add(
        *((f"{at:03}.json", signed) for at in range(count)), ("z.json", dump(token))
    )
    listed = page_problems(collecting_ui)
    assert [text[:8] for text in listed[:100]] == [f"{at:03}.json" for at in range(100)]
    assert listed[100:-1] == summary
    assert listed[-1].startswith("z.json: This file is not signed")
    log = collecting_ui.page.page_state.event_log(collecting_ui.ceremony.id)
    assert sum(event.check_id == "M8" for event in log.entries) == count
