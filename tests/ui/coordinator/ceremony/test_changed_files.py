# SPDX-License-Identifier: Apache-2.0
"""Tests for the coordinator's window when a chosen file changes."""

import os

import pytest
from PySide6.QtWidgets import QApplication

from approver_gui.flows.ceremony.model import Executed
from approver_gui.flows.ceremony.operations.payload import MAX_CONTENT_BYTES, PayloadSource
from approver_gui.flows.ceremony.operations.signatures import OutputForm
from approver_gui.hsm.requests import ListUsers
from approver_gui.hsm.types import Hash
from approver_gui.ui.controls.worker import ignore
from tests.coins.wallet import ETHER, ethereum_payment
from tests.flows.ceremony.recipients import openssl_succeeds
from tests.flows.ceremony.replies import REJECTION_REASON, token_rejection
from tests.flows.cluster_harness import public_key_of
from tests.ui.coordinator.chosen_files import NEW, OLD, ChosenFileWindow
from tests.ui.coordinator.transaction_window import TransactionWindow
from tests.ui.findings import column, visible_text

pytestmark = pytest.mark.long

CHANGED = "pay.csv has changed since you chose it."
REPLACED = "This operation was not signed, and cannot be repeated because pay.csv was sent"


@pytest.fixture
def window(logged_in_ui):
    return ChosenFileWindow(logged_in_ui)


def token_files(folder):
    return {path.name for path in folder.glob("*-token-*")}


def save_for_recipients(window):
    """Save the recipients' files, and return the page's text, its command and the folder."""
    (folder := window.stage.folder / "out").mkdir()
    window.stage.choose(folder / "pay.csv.sig.b64")
    window.press(window.page.outcome.save)
    window.press(window.page.outcome.verification.copy)
    return window.text, QApplication.clipboard().text(), folder


# --- The form ---


@pytest.mark.parametrize("button", ["ask", "review"])
def test_double_click_sends_nothing_if_the_file_has_changed(window, button):
    control = getattr(window.form, button)
    window.choose()
    window.write(NEW)
    control.click()
    control.click()
    window.settle()
    control.click()  # The new content has only just appeared.
    window.settle()
    assert f"{CHANGED} Nothing was sent." in window.text
    assert window.form.approver_preview.preview.attached_sheet.preview.raw == NEW
    assert not window.page.page_state.rows()
    window.press(control)
    assert len(window.page.page_state.rows()) == 1
    assert window.form.notice.isHidden()


def test_second_change_in_a_row_advises_a_copy_until_another_file_is_chosen(window):
    window.choose()
    for data in (NEW, NEW + NEW):
        assert "Make a copy" not in window.text
        window.write(data)
        window.press(window.form.ask)
    assert "another program may be writing the file. Make a copy" in window.text
    window.choose(window.write(NEW, "copy.csv"))
    assert "has changed" not in window.text
    assert window.form.ask.isEnabled()


def test_batch_previews_the_changed_file_and_keeps_a_missing_one(window):
    rent = window.write(b"rent", "rent.csv")
    window.choose(rent, window.pay)
    rent.unlink()
    window.write(NEW)
    window.press(window.form.review)
    assert CHANGED in window.text
    assert window.form.approver_preview.file.currentText() == "pay.csv"
    assert [it.operation.payload.content for it in window.form.sign.batch_files()] == [
        b"rent",
        NEW,
    ]


def test_form_refuses_two_different_files_with_one_name(window):
    window.choose(window.pay, window.stage.write_file(NEW, "PAY.csv"))
    assert f"{window.pay} and {window.stage.drive / 'PAY.csv'}. Rename" in window.text
    assert not window.form.ask.isEnabled()
    assert not window.form.review.isEnabled()


def test_order_is_prepared_again_only_if_it_or_its_public_key_has_changed(window):
    cluster = window.stage.harness.cluster.state
    window.write(public_key_of(cluster, "seal-key"), "root.pub")
    text = b'kind = "root"\npublic_key = "root.pub"\nsubject = "CN=Exmaple"\ndays = 7300\n'
    window.stage.choose(window.write(text, "root.toml"))
    window.press(window.form.sign.from_order)
    window.choose_key("release-key")
    window.write(public_key_of(cluster, "release-key"), "root.pub")
    window.press(window.form.review)
    assert "root.pub has changed" in window.text
    window.stage.pass_time(5)
    first = window.send()
    window.cancel()
    window.write(text.replace(b"Exmaple", b"Example"), "root.toml")
    window.press(window.page.outcome.again)
    assert "root.toml has changed" in window.text
    second = window.send()
    assert b"Example" in second.operation.payload.given_bytes
    assert (second.operation.key, second.operation.output) == (
        first.operation.key,
        OutputForm.PEM,
    )


# --- Request new token ---


def test_new_token_opens_the_form_with_the_same_key_options_and_reason(window):
    window.choose(window.write(bytes(48)), key="seal-key")
    sign = window.form.sign
    sign.hash.choose(Hash.SHA384)
    sign.is_digest.setChecked(True)
    sign.output.choose(OutputForm.DER)
    window.form.panel.reason.setText("December")
    window.settle()
    first = window.send()
    window.add(token_rejection(first.token, "user2"))
    window.cancel()
    window.write(bytes(range(48)))
    window.press(window.page.outcome.again)
    assert CHANGED in window.text
    assert (
        f'user2 rejected the earlier content: "{REJECTION_REASON}". The rejection does not bind'
        in window.text
    )
    assert not window.form.ask.isEnabled()
    second = window.send()
    payload = second.operation.payload
    assert (payload.digest, payload.given) == (bytes(range(48)), PayloadSource.DIGEST)
    assert (second.operation.key, second.operation.output) == (
        first.operation.key,
        OutputForm.DER,
    )
    assert (second.sheet.sheet.reason, second.verified_rejections) == ("December", ())


@pytest.mark.parametrize("ending", ["cancelled", "expired", "session lost"])
def test_signature_after_a_new_token_verifies_against_the_corrected_file(window, ending):
    old = window.request()
    folder = window.copy(old)
    if ending == "cancelled":
        window.cancel()
    elif ending == "expired":
        window.expire()
    else:
        window.stage.lose_at(ListUsers)
        window.stage.do(lambda flow: flow.session.read_cluster_state(), ignore, ignore)
        window.stage.harness.faults.clear()
        window.stage.log_in()
        window.stage.controller.show_ceremony(old.id)
    window.write(NEW)
    window.press(window.page.outcome.again)
    new = window.send()
    window.copy(new)
    assert not token_files(folder)
    window.sign(new)
    text, command, out = save_for_recipients(window)
    (out / "pay.csv").write_bytes(NEW)
    assert openssl_succeeds(command, out)
    assert "has changed" not in text


def test_corrected_file_keeps_its_key_although_another_was_last_used_for_its_purpose(window):
    window.choose(key="free-key")
    window.press(window.form.ask)
    first = window.request(window.write(bytes(range(256))))
    window.cancel()
    window.write(NEW)
    window.press(window.page.outcome.again)
    assert window.form.sign.key.name() == first.operation.key


@pytest.mark.parametrize(
    ("data", "effect"),
    [
        (ethereum_payment(value=2 * ETHER, chain=56), "The rejection does not bind"),
        (ethereum_payment(chain=56) + b"\n", "The rejection still applies"),
    ],
    ids=["corrected", "saved again"],
)
def test_transaction_opens_the_form_and_says_whether_a_rejection_binds(window, data, effect):
    wallet = TransactionWindow(window.stage)
    wallet.form.network.select("eip155:56")
    window.stage.controller.new_operation()
    window.form.choose(wallet.form)
    wallet.form.take(window.write(ethereum_payment(chain=56)))
    window.settle()
    first = window.send()
    earlier = window.page.page_state.chosen
    window.add(token_rejection(first.token, "user2"))
    window.expire()
    window.write(data)
    window.press(wallet.outcome.again)
    assert CHANGED in window.text
    assert effect in window.text
    second = window.send()
    assert second.operation.payload.given_bytes == data
    assert bool(second.verified_rejections) is (effect == "The rejection still applies")
    if not second.verified_rejections:
        window.page.show_ceremony(earlier)
        assert REPLACED in window.text
        assert not wallet.outcome.again.isVisible()


def test_batch_skips_a_changed_file_and_points_to_its_row(window):
    window.request(window.pay, window.write(b"rent", "rent.csv"))
    batch_id, view = window.page.page_state.chosen, window.page.batch_view
    window.cancel()
    window.write(NEW)
    window.press(view.bar.again)
    assert [it.operation.payload.name for it in window.stage.state.live()] == ["rent.csv"]
    assert f"{CHANGED} Changed files are skipped. Open a file's row" in window.text
    view.table.activated.emit(view.rows.index(0, 0))
    window.press(window.page.outcome.again)
    assert window.send().operation.payload.content == NEW
    window.page.show_ceremony(batch_id)
    assert column(view.rows, 2)[0] == "sent again with different content"
    assert not view.bar.again.isVisible()


# --- The earlier operation ---


@pytest.mark.parametrize("route", ["ask", "review"])
def test_sending_other_content_removes_the_old_tokens_and_keeps_the_rejection(window, route):
    old = window.request()
    folder = window.copy(old)
    name, rejection = token_rejection(old.token, "user2")
    (folder / name).write_bytes(rejection)
    (folder / "user3.signed.json").write_bytes(window.stage.signed_by(old, "user3"))
    window.poll()
    window.cancel()
    window.write(NEW)
    window.choose()
    window.press(getattr(window.form, route))
    window.poll()
    sheet = f"{old.operation_id}-token-1.sheet.json"
    assert {path.name for path in folder.glob("*.json")} == {name, sheet}
    (folder / "late.signed.json").write_bytes(window.stage.signed_by(old, "user2"))
    window.poll()
    assert {path.name for path in folder.glob("*.json")} == {name, sheet}
    window.page.show_ceremony(old.id)
    assert REPLACED in window.text
    assert not window.page.outcome.again.isVisible()


def test_two_live_operations_from_one_path_keep_their_tokens_until_one_is_void(window):
    first = window.request()
    first_folder = window.copy(first)
    window.write(NEW)
    second_folder = window.copy(window.request())
    assert [len(token_files(it)) for it in (first_folder, second_folder)] == [2, 2]
    window.page.show_ceremony(first.id)
    assert "pay.csv has changed" not in window.text
    window.cancel()
    window.poll()
    assert [len(token_files(it)) for it in (first_folder, second_folder)] == [0, 2]


def test_open_request_and_its_void_token_are_not_replaced(window):
    window.review()
    window.press(window.page.request_view.main_button)
    (token,) = window.stage.state.live()
    window.poll()
    (folder,) = window.stage.drive.iterdir()
    window.cancel()
    files = {*folder.iterdir()}
    window.write(NEW)
    window.copy(window.request())
    assert {*folder.iterdir()} == files
    window.cancel()
    later_id = window.page.page_state.chosen
    window.page.show_ceremony(token.id)
    window.press(window.page.outcome.again)
    assert window.stage.state.live()[0].operation.payload.content == OLD
    window.page.show_ceremony(later_id)
    assert window.page.outcome.again.isVisible()


def test_rejection_in_the_old_folder_is_shown_with_the_new_token(window):
    old = window.request()
    folder = window.copy(old)
    window.cancel()
    window.press(window.page.outcome.away)
    window.write(NEW)
    new = window.request()
    window.copy(new)
    assert not token_files(folder)
    name, rejection = token_rejection(old.token, "user2")
    (folder / name).write_bytes(rejection)
    window.poll()
    assert visible_text(window.page.view).count(REJECTION_REASON) == 1
    assert "user2 rejected the earlier content" in window.text
    window.sign(new)
    assert isinstance(window.page.page_state.ceremony.stage, Executed)
    window.write(NEW + NEW)
    window.request()
    assert REJECTION_REASON not in window.text


# --- After a review, and after signing ---


def test_reviewed_content_is_kept_and_the_page_advises_withdrawing(window):
    window.review()
    window.write(NEW)
    window.press(window.page.request_view.main_button)
    assert f"{CHANGED} The token is for the reviewed content." in window.text
    assert window.stage.state.live()[0].operation.payload.content == OLD
    window.cancel()
    assert "To use the new content, withdraw the operation." in window.text
    assert window.page.outcome.withdraw.isVisible()


def test_recipients_get_the_approved_content_if_the_file_has_changed(window):
    ceremony = window.request()
    window.write(NEW)
    window.sign(ceremony)
    assert f"{CHANGED} The signature is for the approved content" in window.text
    text, command, folder = save_for_recipients(window)
    assert "Give recipients the signed content, which was saved as pay-approved.csv." in text
    assert command.endswith("-signature pay-approved.csv.sig.der pay-approved.csv")
    assert openssl_succeeds(command, folder)
    assert window.pay.read_bytes() == NEW


def test_warning_after_signing_lasts_as_long_as_the_change(window):
    window.sign(window.request())
    assert CHANGED not in window.text
    window.write(NEW + b"\n")
    window.stage.bot.waitUntil(lambda: CHANGED in window.text)
    window.write(OLD)
    window.stage.bot.waitUntil(lambda: CHANGED not in window.text)


def test_recipients_are_only_told_if_the_changed_file_was_too_large_to_keep(window):
    os.truncate(window.pay, MAX_CONTENT_BYTES + 1)
    window.choose(key="free-key")
    window.press(window.form.ask)
    window.write(NEW)
    text, command, folder = save_for_recipients(window)
    assert "No copy of a file over 16 MiB is kept" in text
    assert command.endswith(" pay.csv")
    assert not [*folder.glob("*-approved*")]
