# SPDX-License-Identifier: Apache-2.0
"""Tests for the coordinator's warning about a rejection that arrives after the execution."""

import pytest

from approver_gui.errors import RefusedError
from approver_gui.keys.team.signers import signature_over
from approver_gui.text import say
from approver_gui.tokens import rejection
from approver_gui.ui.controls.worker import Timer
from approver_gui.ui.coordinator.ceremony.late_banner import CloseWarningDialog
from tests.hsm.approvers import key_of
from tests.ui.coordinator.ceremony.drives import TwoDrives, approve_on_drive, scan_drives
from tests.ui.coordinator.ceremony.reply_files import rejection_file
from tests.ui.coordinator.shown_pages import BatchPageDriver, CoordinatorEnv
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long

WARNING = "which has been executed: Wrong account"


@pytest.fixture
def drives(coordinator_ui):
    """An executed operation whose receipt has reached both drives."""
    drives = TwoDrives(coordinator_ui)
    drives.ceremony = drives.request_token()
    approve_on_drive(drives.window, drives.folder, drives.ceremony)
    drives.window.press(drives.window.page.view.main_button)
    drives.connect("a")
    return drives


def reject(drives) -> None:
    name, data = rejection_file(drives.stored, "user1", "user1")
    (drives.folder / name).write_bytes(data)
    scan_drives(drives.window)


def test_rejection_is_noticed_while_another_operation_is_selected(drives):
    page = drives.window.page
    other = drives.window.begin()
    reject(drives)
    assert (page.page_state.chosen, WARNING in visible_text(page.late)) == (other.id, True)
    assert "Executed, then rejected" in page.ceremony_list.list.item(1).text()


@pytest.mark.parametrize("is_old", [False, True])
def test_only_the_slow_timer_reads_an_old_folder(drives, is_old):
    window, old = drives.window, drives.mount / "key-usage-old-0123abcd"
    old.mkdir()
    scan_drives(window)
    name, data = rejection_file(drives.stored, "user1", "user1")
    ((old if is_old else drives.folder) / name).write_bytes(data)
    timers = filter(Timer.isActive, window.page.late.findChildren(Timer))
    fast, slow = sorted(timers, key=Timer.interval)
    for timer, is_shown in ((fast, not is_old), (slow, True)):
        timer.timeout.emit()
        window.settle()
        assert (WARNING in visible_text(window.page.late)) is is_shown
    assert slow.interval() < 60_000


def test_warning_stays_on_the_page_after_selecting_another_operation(drives):
    page = drives.window.page
    reject(drives)
    drives.window.begin()
    page.show_ceremony(drives.ceremony.id)
    assert page.outcome.headline.text() == "Executed, then rejected"
    assert WARNING in visible_text(page.late)
    assert WARNING not in visible_text(page.outcome)


def test_warning_survives_a_restart_until_it_is_closed_with_a_reason(drives):
    reject(drives)
    window = CoordinatorEnv(drives.window.stage.restart())
    window.scan()
    assert WARNING in visible_text(window.page.late)
    window.page.late.close_warning.click()
    (dialog,) = window.stage.dialogs(CloseWarningDialog)
    assert not dialog.primary.isEnabled()
    dialog.reason.setText("Payment recalled")
    window.press(dialog.primary)
    window.scan()
    assert window.page.late.isHidden()
    assert "late_rejection_closed" in window.stage.event_names()


def test_background_error_does_not_replace_the_error_of_an_action(drives):
    model, page = drives.window.page._model, drives.window.page
    model.fail(RefusedError(say("First"), say("Details"), say("Hint")))
    model.noticed.emit(RefusedError(say("Second"), say("A"), say("B")))
    reject(drives)
    assert (
        "First" in visible_text(page.message_bar),
        "Second" in visible_text(page.message_bar),
    ) == (
        True,
        True,
    )


def test_batch_marks_only_the_rejected_file(coordinator_ui):
    window = BatchPageDriver(coordinator_ui)
    window.media = (coordinator_ui.drive,)
    window.begin_all()
    scan_drives(window)
    window.press(window.view.hand_out)
    (folder,), live = coordinator_ui.drive.glob("key-usage-*"), coordinator_ui.state.live()
    approve_on_drive(window, folder, *live)
    scan_drives(window)
    window.press(window.bar.main_button)
    facts = rejection.Rejection(
        live[1].token.digest, "user1", "Wrong account", live[1].sheet.sheet.made_at
    )
    body = rejection.body_of(facts)
    signature = signature_over(key_of("user1"), rejection.signed_bytes(body))
    (folder / "user1.rejected.json").write_bytes(rejection.dump(body, signature))
    scan_drives(window)
    rows = window.view.rows
    statuses = [rows.index(at, 2).data() for at in range(3)]
    assert [status == "Executed, then rejected" for status in statuses] == [False, True, False]
    assert window.view.headline.text().startswith("Executed, then rejected")
    assert window.bar.missing.text() == "Includes a rejected file"
