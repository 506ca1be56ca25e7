# SPDX-License-Identifier: Apache-2.0
"""Tests for details of both windows that have misled new users."""

import sys

import pytest
from PySide6.QtWidgets import QAbstractButton, QTableView

from approver_gui.tokens import policy
from approver_gui.tokens.operation_file import SheetSignature, encoding
from tests.flows.approving.inbox_harness import InboxHarness
from tests.flows.approving.payment_attempts import SALARIES, send_payments
from tests.hsm.approvers import key_of
from tests.journeys.window_user import Effort, WindowUser
from tests.tokens.policies import a_policy_token
from tests.ui.coordinator.conftest import coordinator_ui, logged_in_ui, opened  # noqa: F401
from tests.ui.findings import rows

pytestmark = [pytest.mark.long, pytest.mark.linux_only("coordinators need Linux")]


def user_of(driver):
    return WindowUser(driver, Effort(), by_keyboard=False)


@pytest.fixture
def coordinator(logged_in_ui):  # noqa: F811
    return user_of(logged_in_ui)


def test_csv_row_shows_its_amount_and_currency_only_once(approver):
    approver.open_files(send_payments(approver, SALARIES))
    table = user_of(approver).find(QTableView, "")
    row = " ".join(filter(None, rows(table.model())[0]))
    assert all(text in row for text in ("Alder", "2026-03-14"))
    assert row.replace(",", "").count("3150.00") == 1
    assert "currency" not in row


def test_policy_change_stays_to_review_because_other_signatures_cannot_be_verified(tmp_path):
    approver, token = InboxHarness(tmp_path), a_policy_token()
    (approver.operation / "policy.json").write_bytes(policy.dump(token))
    for name in ("user2", "user3"):
        signature = SheetSignature("", key_of(name).sign_sheet(encoding(token.body)))
        reply = approver.operation / f"policy.{name}.signed.json"
        reply.write_bytes(policy.dump(token.signed(signature)))
    assert [state for state, _note in approver.notes(approver.drive)] == ["REVIEW"]


@pytest.mark.parametrize("is_installed", [True, False])
def test_qr_buttons_are_offered_only_with_their_package(
    open_approver,
    coordinator_ui,  # noqa: F811
    monkeypatch,
    is_installed,
):
    if is_installed:
        pytest.importorskip("zxingcpp")
    else:
        monkeypatch.setitem(sys.modules, "zxingcpp", None)
    coordinator_ui.open_window().log_in()
    coordinator = user_of(coordinator_ui)
    coordinator.select("Key", "release-key")
    coordinator.click_and_choose("Choose files", coordinator_ui.write_file(b"1.0", "a.txt"))
    coordinator.click("Request token")
    for user in (user_of(open_approver("user2")), coordinator):
        user.find(QAbstractButton, "Open a file|Copy to USB drive")
        assert bool(user.controls(QAbstractButton, ".*QR code")) == is_installed


def test_reject_dialog_says_who_can_read_the_reason(approver):
    approver.open()
    user = user_of(approver)
    user.click("Reject")
    user.read("The coordinator and the other approvers can read your reason")
    user.click("Cancel")


def test_key_form_says_that_the_quorum_is_permanent(coordinator):
    coordinator.choose_from_menu("New operation")
    coordinator.select("Operation type", "Generate a key")
    coordinator.read("Both quorum values are permanent")


def test_people_tab_does_not_open_on_the_first_admin(coordinator):
    coordinator.choose_from_menu("Team")
    table = coordinator.find(QTableView, "Users")
    assert table.rows.rows[0].username == "admin"
    assert table.current().username != "admin"


def test_setup_asks_for_a_folder_at_once_if_no_drive_is_connected(setup_journey):
    journey, user = setup_journey, setup_journey.user
    journey.open()
    journey.plan()
    journey.start()
    for _title in journey.stops():
        if user.controls(QAbstractButton, "Choose a drive or folder"):
            break
    user.read(f"Take the drive {journey.tokens.name}")
    journey.coordinator.drives = []
    user.read("Connect a USB drive for the token")
    (folder := journey.folder / "exchange").mkdir()
    user.click_and_choose("Choose a drive or folder", folder)
    user.read("collect it from the folder .*exchange")
