# SPDX-License-Identifier: Apache-2.0
"""Tests for previewing an operation and sending it for review."""

import hashlib

import pytest

from approver_gui.flows.ceremony.operations.payload import MAX_CONTENT_BYTES
from approver_gui.payloads.preview import Coverage
from tests.ui.coordinator.shown_pages import OperationPageDriver
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long

AMBIGUOUS = b'{"pay": 1, "pay": 1000000}'


def test_preview_shows_payload_warnings_before_sending(operation_ui):
    preview = operation_ui.page.approver_preview
    assert not preview.isVisible()
    operation_ui.open_files(AMBIGUOUS, "pay.json")
    assert "pay.json" in preview.headline.kicker.text()
    assert preview.status.message_label.text() == "Warnings: 1"
    operation_ui.open_files(b'{"pay": 1}', "pay.json")
    assert not preview.status.isVisible()
    operation_ui.open_files(b"name,iban,amount\nAlba,DE89370400440532013000,19.00\n", "pay.csv")
    assert preview.status.message_label.text().startswith("Not yet compared with earlier"), (
        visible_text(preview)
    )


def test_preview_says_what_approvers_need_for_a_large_file(operation_ui):
    preview = operation_ui.page.approver_preview
    operation_ui.open_files(bytes(MAX_CONTENT_BYTES + 1), "disk.img")
    assert "not sent with a token: disk.img. Approvers need the author's" in visible_text(
        preview
    )
    assert visible_text(operation_ui.page).count("16 MiB") == 1
    assert preview.checksum.isVisible()
    assert "missing" not in visible_text(preview)
    operation_ui.open_files(b"{}", "small.json")
    assert "not sent" not in visible_text(preview)


def test_binary_file_is_shown_as_its_checksum_until_more_is_requested(operation_ui):
    page = operation_ui.page
    preview = page.approver_preview
    data = bytes(range(256))
    operation_ui.open_files(data, "firmware.bin")
    assert "".join(preview.checksum.digest.text().split()) == hashlib.sha256(data).hexdigest()
    folded = (page.panel, page.panel.period, preview.content)
    assert not any(part.isVisible() for part in folded)
    preview.full.click()
    page.sign.options.link.click()
    assert all(part.isVisible() for part in folded)
    assert not preview.checksum.isVisible()


def test_checksum_does_not_hide_a_warning(operation_ui):
    operation_ui.open_files(bytes(range(256)), "payments.xml")
    assert operation_ui.page.approver_preview.checksum.isVisible()
    assert "its content is of a different type" in visible_text(operation_ui.page)


def test_review_is_the_main_button_whatever_the_keys_last_operation_was(coordinator_ui):
    def main_buttons(key_index: int) -> list[str]:
        coordinator_ui.controller.new_operation()
        page = coordinator_ui.controller.operation
        page.sign.key.setCurrentIndex(key_index)
        page.sign.take(coordinator_ui.write_file(b"{}", "a.json"))
        coordinator_ui.settle()
        return [it.text() for it in (page.ask, page.review) if it.property("role") == "primary"]

    coordinator_ui.log_in()
    operation = coordinator_ui.a_signing()
    reviews = coordinator_ui.context.reviews
    coordinator_ui.do(lambda flow: reviews.create(flow, [operation]))
    coordinator_ui.do(lambda flow: flow.session.close())
    coordinator_ui.open_window().log_in()
    assert main_buttons(0) == ["Send for review"]
    coordinator_ui.press(coordinator_ui.controller.operation.ask)
    assert main_buttons(0) == ["Send for review"]


def test_review_is_the_main_button_for_an_admin_operation(coordinator_ui):
    coordinator_ui.harness.raise_m()
    page = OperationPageDriver(coordinator_ui, "admin").page
    page.create_user.username.setText("carol")
    assert "carol still has to register a key" in visible_text(page)
    assert page.review.property("role") == "primary"


def test_preview_shows_a_digest_in_hex_even_if_it_is_valid_text(operation_ui):
    preview = operation_ui.page.approver_preview
    operation_ui.page.sign.is_digest.setChecked(True)
    operation_ui.open_files(b"abcd" * 7 + b"\x01\x02\x03\x04", "digest.bin")
    assert "6162 6364" in visible_text(preview)
    assert preview.preview.attached_sheet.preview.coverage is Coverage.NONE


def test_batch_preview_marks_files_with_warnings(operation_ui, coordinator_ui):
    page, preview = operation_ui.page, operation_ui.page.approver_preview
    files = [
        coordinator_ui.write_file(b"{}", "a.json"),
        coordinator_ui.write_file(AMBIGUOUS, "b.json"),
    ]
    page.sign.key.setCurrentIndex(0)
    page.sign.take_all(files)
    coordinator_ui.settle()
    assert [preview.file.itemIcon(index).isNull() for index in (0, 1)] == [True, False]
    assert not preview.preview.warnings
    assert page.missing.text() == "Read the warnings first."
    preview.file.setCurrentIndex(1)
    coordinator_ui.settle()
    assert "b.json" in preview.headline.kicker.text()
    assert preview.preview.warnings


def test_new_user_password_is_needed_to_request_a_token_but_not_to_request_a_review(
    coordinator_ui,
):
    coordinator_ui.harness.raise_m()
    page = OperationPageDriver(coordinator_ui, "admin").page
    page.choose(page.create_user)
    page.create_user.username.setText("carol")
    coordinator_ui.settle()
    assert "carol" in page.approver_preview.headline.headline.text()
    assert (page.review.isEnabled(), page.ask.isEnabled()) == (True, False)
    page.create_user.username.setText("carol_tulips123")
    for field in (page.create_user.typed.first, page.create_user.typed.again):
        field.setText("tulips123")
    assert not page.review.isEnabled()  # the request would reveal the password


def test_review_button_is_hidden_if_the_operation_needs_no_approvals(operation_ui):
    page = operation_ui.page
    page.choose(page.new_key)
    page.new_key.label.setText("another-key")
    assert not page.review.isVisible()
    assert not page.approver_preview.isVisible()
    assert page.ask.property("role") == "primary"


def test_request_is_stored_without_a_token_and_shown_after_the_next_login(logged_in_ui):
    controller = logged_in_ui.controller
    page = controller.operation
    page.sign.key.setCurrentIndex(0)
    page.sign.take(logged_in_ui.write_file(b'{"pay": 42}', "pay.json"))
    logged_in_ui.settle()
    page.panel.reason.setText("March salaries")
    page.panel.period.setCurrentText("14 days")
    logged_in_ui.press(page.review)
    (stored,) = logged_in_ui.context.reviews.open_requests(None).requests
    assert stored.sheet.reason == "March salaries"
    assert (stored.sheet.valid_until - stored.sheet.made_at).days == 14
    assert not logged_in_ui.state.ceremonies
    assert controller.ceremony.request_view.isVisible()
    logged_in_ui.do(lambda flow: flow.session.close())
    logged_in_ui.log_in()
    assert controller.ceremony.request_view.isVisible()
    controller.new_operation()
    logged_in_ui.settle()
    assert page.back.isVisible()


def test_new_window_shows_stored_requests_after_login(coordinator_ui):
    coordinator_ui.log_in()
    operation, reviews = coordinator_ui.a_signing(), coordinator_ui.context.reviews
    coordinator_ui.do(lambda flow: reviews.create(flow, [operation]))
    coordinator_ui.do(lambda flow: flow.session.close())
    coordinator_ui.open_window().log_in()
    assert coordinator_ui.controller.ceremony.request_view.isVisible()
