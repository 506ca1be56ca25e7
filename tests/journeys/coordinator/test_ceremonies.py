# SPDX-License-Identifier: Apache-2.0
"""Tests for complete ceremonies in the coordinator's and approvers' windows.

They include failures and swapped files. ``tests/flows/ceremony/test_sheets.py`` tests sheets
without a window.
"""

import base64
import hashlib
import shutil
from dataclasses import replace
from pathlib import Path

import pytest

from approver_gui.features.evidence.ui.evidence_page import ReceiptDialog
from approver_gui.flows.ceremony.model import Collecting
from approver_gui.hsm.requests import Sign
from approver_gui.keys.signatures import verifies
from approver_gui.signing.token_file import Approval
from approver_gui.tokens.codec import dump as dump_token
from approver_gui.tokens.codec import parse as parse_token
from approver_gui.tokens.operation_file import dump, encoding, parse_operation
from approver_gui.ui.approver.review.dialogs import RejectDialog
from approver_gui.ui.coordinator.controller import EVIDENCE
from tests.builders import a_login_token
from tests.flows.cluster_harness import DOCUMENT, fail_after, unknown_outcome
from tests.hsm.approvers import approved_sheet
from tests.journeys.coordinator.driver import CeremonyDriver, approve
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.findings import visible_text
from tests.ui.stage import Stage


@pytest.fixture(autouse=True)
def _preloaded(ceremony_ui):
    """Hidden pages also follow the session, so these journeys have them all."""
    ceremony_ui.stage.preload()


# --- Successful ceremonies ---


@pytest.mark.long
def test_two_approvals_sign_file_and_produce_verifiable_receipt(ceremony_ui, open_approver):
    stage, view = ceremony_ui.stage, ceremony_ui.page.view
    ceremony = ceremony_ui.ask_to_sign()
    token = ceremony_ui.hand_out()
    assert token.read_bytes() == ceremony.original
    assert view.box.watch.currentText() == "stick"
    approve(open_approver("user2"), "user2", token)
    stage.pass_time(150)
    ceremony_ui.scan()
    assert ceremony_ui.headline == "1 of 2 approvals"
    assert "Approved 12:02:30" in ceremony_ui.approver_status("user2")
    assert not view.main_button.isEnabled()
    announcements: list[str] = []
    ceremony_ui.page.status_changed.connect(announcements.append)
    approve(open_approver("user3"), "user3", token)
    ceremony_ui.scan()
    assert announcements == []  # The status line does not repeat the page.
    assert any("user3 approved the whole" in line for line in ceremony_ui.happened)
    sheet = token.with_name(f"{token.stem}.user3.signed.sheet.json").read_bytes()
    assert len(parse_operation(sheet).signatures) == 2
    ceremony_ui.add(("a copy.json", sheet))
    assert ceremony_ui.happened[0].startswith(
        "a copy.json: This sheet's signatures have already been counted"
    )
    ceremony_ui.click_main_button()
    assert ceremony_ui.headline == "Signed and verified"
    ceremony_ui.page.outcome.open_details.trigger()
    assert "The public key verifies the signature." in visible_text(ceremony_ui.page.outcome)
    assert "Approved by user2, user3" in visible_text(ceremony_ui.page.outcome)
    assert_signed(ceremony_ui)
    saved = stage.folder / f"{NAME}.sig.b64"
    stage.choose(saved)
    ceremony_ui.page.outcome.save.trigger()
    ceremony_ui.settle()
    assert base64.b64decode(saved.read_bytes()) == ceremony_ui.ending.receipt.forms.raw
    events = stage.event_names()
    after = events[events.index("execution_done") + 1 :]
    assert after[:2] == ["receipt_saved", "signature_saved"]
    assert not stage.state.live()
    stage.select_page(EVIDENCE)
    stage.controller.features.evidence.check_receipt(stage.folder / f"{NAME}.receipt.json")
    stage.settle()
    dialog = stage.dialog(ReceiptDialog)
    assert visible_text(dialog).index("Verdict: ") < visible_text(dialog).index(
        "Did enough people approve"
    )
    assert "2 approved the whole operation (2 required): user2, user3." in visible_text(dialog)
    dialog.compare(stage.folder / NAME)
    stage.settle()
    assert "The file is the one that was approved" in visible_text(dialog)
    assert "The approved key signed the approved file." in visible_text(dialog)
    dialog.close()


@pytest.mark.long
def test_files_are_routed_to_correct_one_of_two_ceremonies(ceremony_ui):
    stage, page = ceremony_ui.stage, ceremony_ui.page
    first = ceremony_ui.ask_to_sign()
    second = ceremony_ui.ask_to_sign("payment-0043.json", b"43")
    for ceremony in (first, second):
        stage.write_file(stage.signed_by(ceremony, "user2"), f"{ceremony.id}.json")
    ceremony_ui.add(*stage.drive.iterdir())
    ceremony_ui.add(("first.user3.json", stage.signed_by(first, "user3")))
    assert stage.state.ceremony(first.id).tally.is_complete
    assert len(stage.state.ceremony(second.id).tally.votes) == 1
    assert page.page_state.chosen == second.id  # the selection does not change
    assert not page.view.main_button.isEnabled()
    page.ceremony_list.list.itemClicked.emit(page.ceremony_list.list.item(1))
    ceremony_ui.click_main_button()
    assert ceremony_ui.headline == "Signed and verified"
    assert isinstance(stage.state.ceremony(second.id).stage, Collecting)
    (asked,) = (request for request in stage.harness.asked if isinstance(request, Sign))
    assert asked.payload == DOCUMENT
    shown = [
        page.ceremony_list.list.item(at).text() for at in range(page.ceremony_list.list.count())
    ]
    assert shown == [
        f"payment-0043.json\n1 of 2 approved, 10:00 left\n{second.operation_id}",
        f"payment-0042.json\ndone\n{first.operation_id}",
    ]
    page.outcome.new_button.click()
    assert ceremony_ui.operation_page.isVisible()


# --- Files that are not counted ---


def assert_not_executable(table: CeremonyDriver, *ids: str) -> None:
    assert table.ending.name == "collecting"
    assert set(ids) <= {finding.check_id for finding in table.ceremony.tally.findings}
    assert not table.page.view.main_button.isEnabled()
    # The flow refuses even if the button is wrongly enabled.
    table.page.view.main_button.clicked.emit()
    table.settle()
    assert table.stage.harness.asked_for(Sign) == 0


@pytest.mark.long
def test_signed_rejection_shows_reason_on_approver_card(ceremony_ui, open_approver):
    ceremony_ui.ask_to_sign()
    token = ceremony_ui.hand_out()
    user2 = open_approver("user2")
    user2.window.open_files([token])
    user2.settle()
    user2.page.review.reject.click()
    dialog = user2.dialog(RejectDialog)
    dialog.signer.username.setText("user2")
    dialog.passphrase.setText(PASSPHRASE)
    dialog.reason.setText("the amount is wrong")
    dialog.primary.click()
    user2.settle()
    assert "Return your signed reason" in visible_text(user2.page.message_bar)
    ceremony_ui.scan()
    assert {"Rejected", "the amount is wrong"} <= set(
        ceremony_ui.approver_status("user2").splitlines()
    )
    assert_not_executable(ceremony_ui)


# --- Failures outside the coordinator's control ---


@pytest.mark.long
def test_token_expiring_with_one_of_two_approvals_requires_new_approvals(ceremony_ui):
    stage, page = ceremony_ui.stage, ceremony_ui.page
    old = ceremony_ui.ask_to_sign()
    ceremony_ui.add(("user2.json", stage.signed_by(old, "user2")))
    stage.pass_time(600)
    page.tick()
    ceremony_ui.settle()
    assert ceremony_ui.headline == "Token expired. Nothing was executed."
    assert ceremony_ui.ending.name == "void"
    assert "All approvals must be given again" in visible_text(page.outcome)
    assert stage.harness.asked_for(Sign) == 0
    page.outcome.again.click()  # the same operation with a new token
    ceremony_ui.settle()
    assert ceremony_ui.ceremony.id != old.id
    assert ceremony_ui.ceremony.operation is old.operation
    ceremony_ui.add(("left from before.json", stage.signed_by(old, "user2", "user3")))
    assert "This file belongs to a different token" in ceremony_ui.happened[0]
    assert_not_executable(ceremony_ui)


@pytest.mark.long
def test_lost_response_shows_outcome_unknown_and_prevents_retry(ceremony_ui):
    stage, page = ceremony_ui.stage, ceremony_ui.page
    ceremony = ceremony_ui.ask_to_sign()
    ceremony_ui.add(("both.json", stage.signed_by(ceremony, "user2", "user3")))
    stage.harness.faults[Sign] = fail_after(unknown_outcome())
    ceremony_ui.click_main_button()
    assert ceremony_ui.headline == "Outcome unknown: sign payment-0042.json"
    shown = visible_text(page.outcome)
    assert "What to check, in this order" in shown
    assert "does not record signing operations" in shown
    assert "Do not request a new token for the same operation until you know" in shown
    for is_logged_in in (False, True):
        if is_logged_in:
            stage.harness.faults.clear()
            stage.log_in()
            stage.controller.show_ceremonies()
        assert ceremony_ui.ending.name == "unknown"
        assert not page.view.isVisible()  # no button can execute it again
        assert not page.outcome.again.isVisible()
        page.view.main_button.clicked.emit()
        page.outcome.again.clicked.emit()
        ceremony_ui.settle()
    assert stage.harness.asked_for(Sign) == 1
    assert len(stage.state.ceremonies) == 1


NAME = "payment-0042.json"


def opened(approver: Stage, file: Path) -> dict[str, str]:
    """Open a token in an approver's window; return the sheet checks' verdicts."""
    approver.window.open_files([file])
    approver.settle()
    findings = approver.page.state.findings
    return {
        finding.check_id: finding.mark for finding in findings if finding.check_id[0] == "S"
    }


def assert_signed(table: CeremonyDriver) -> None:
    """Assert that the document was signed, with exactly one Sign request."""
    stage = table.ending
    assert stage.name == "executed"
    arguments = ("ecdsa", "sha256", DOCUMENT, stage.receipt.forms.raw)
    assert verifies(table.ceremony.public_pem, *arguments, is_digest=False, salt_bytes=None)
    (asked,) = (request for request in table.stage.harness.asked if isinstance(request, Sign))
    assert asked.payload == DOCUMENT


@pytest.mark.long
def test_next_approver_gets_a_stop_verdict_if_the_payload_is_swapped_on_the_drive(
    strict, open_approver
):
    strict.ask_to_sign()
    token = strict.hand_out()
    user2, user3 = open_approver("user2"), open_approver("user3")
    assert set(opened(user2, token).values()) == {"good"}
    assert user2.page.review.headline.accessibleName().startswith(f"Sign {NAME}, ")
    (token.parent / NAME).write_bytes(DOCUMENT.replace(b"42", b"99"))
    user2.signs_as = "user2"
    user2.approve()  # approves the displayed payload, not the file now on the drive
    assert opened(user3, token)["S3"] == "stop"
    assert "It was modified or replaced" in user3.page.review.warning.title
    strict.scan()
    assert not strict.page.view.main_button.isEnabled()
    approve(user3, "user3", token)  # overriding the stop approves the sheet's payload
    strict.scan()
    strict.click_main_button()
    assert_signed(strict)


@pytest.mark.long
def test_missing_signed_sheet_is_requested_by_file_name(strict, open_approver):
    strict.ask_to_sign()
    token = strict.hand_out()
    # The approvers use a copy, because the window would find the sheets in its own folder.
    token = shutil.copytree(token.parent, strict.stage.folder / "mail") / token.name
    signed = [approve(open_approver(name), name, token) for name in ("user2", "user3")]
    strict.add(*signed)
    assert_not_executable(strict, "M24")
    assert "a file ending in .signed.sheet.json" in strict.approver_status("user2")
    assert "but their signed sheet is missing" in strict.happened[0]
    assert not any("and counts" in line for line in strict.happened)
    strict.add(*(path.with_suffix(".sheet.json") for path in signed))
    strict.click_main_button()
    assert_signed(strict)


def sign_login(approver: Stage, digest: bytes) -> bytes:
    """Sign a login token whose challenge is the digest; return the signature."""
    login = a_login_token(entries=1)
    approver.open(replace(login, entries=(replace(login.entries[0], digest=digest),)), "a.json")
    signed = parse_token(approver.approve("I am logging in myself").path.read_bytes())
    return signed.entries[0].signature


@pytest.mark.long
def test_login_signature_over_a_sheet_or_token_digest_does_not_count_as_an_approval(
    strict, open_approver
):
    ceremony = strict.ask_to_sign()
    user2, own = open_approver("user2"), ceremony.sheet
    token = parse_token(ceremony.original)
    of_token = Approval("user2", "crypto-user", sign_login(user2, token.digest))
    strict.add(("token.json", dump_token(replace(token, approvals=(of_token,)))))
    strict.add(("both.json", strict.stage.signed_by(ceremony, "user2", "user3")))
    of_sheet = sign_login(user2, hashlib.sha256(encoding(own.body)).digest())
    (real,) = parse_operation(approved_sheet(own, "user2")).signatures
    strict.add(("sheet.json", dump(own.signed(replace(real, signature=of_sheet)))))
    assert_not_executable(strict, "M24", "M26")


@pytest.mark.parametrize("is_remembered", [True, False])
def test_direct_token_is_copied_only_to_the_remembered_folder(ceremony_ui, is_remembered):
    drive = ceremony_ui.stage.drive
    ceremony_ui.page.watch.choose(drive if is_remembered else None)
    ceremony_ui.ask_to_sign()
    ceremony_ui.settle()
    assert len([*drive.glob("*/*-token-1.json")]) == is_remembered
