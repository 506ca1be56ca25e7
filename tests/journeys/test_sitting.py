# SPDX-License-Identifier: Apache-2.0
"""Several files opened together are reviewed and decided one by one."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton

from approver_gui.flows.approving.states import NoToken
from tests.builders import a_service_token
from tests.ui.base_driver import actions_of
from tests.ui.findings import visible_text
from tests.ui.stage import Stage

pytestmark = pytest.mark.long

NAMES = ("a.json", "b.json", "c.json")


@pytest.fixture
def queued(approver: Stage) -> Stage:
    """Open three token files together and return the approver's harness."""
    paths = [
        approver.write_file(a_service_token(requester=f"user{n}"), name)
        for n, name in enumerate(NAMES)
    ]
    approver.window.open_files(paths)
    approver.settle()
    approver.signs_as = "user1"
    return approver


def _current_file(approver: Stage) -> str:
    return approver.page.state.path.name


def test_opening_folder_lists_all_its_tokens(approver):
    (folder := approver.drive / "tokens").mkdir()
    for name in NAMES:
        approver.write_file(a_service_token(requester=name[0]), f"tokens/{name}")
    (action,) = (
        candidate for candidate in actions_of(approver.window) if "&folder" in candidate.text()
    )
    approver.choose(folder)
    action.trigger()
    approver.settle()
    assert approver.outcomes() == ["waiting"] * 3
    assert _current_file(approver) == "a.json"


def open_first_waiting(approver: Stage) -> None:
    approver.settle()
    approver.click(approver.page.blank.requests.rows[0].open)


def test_each_decision_leads_back_to_the_inbox_with_the_other_files(queued):
    assert _current_file(queued) == "a.json"
    queued.approve()
    queued.click(queued.page.done.next)
    open_first_waiting(queued)
    assert _current_file(queued) == "b.json"
    assert queued.context.unlocked is None  # each file needs the passphrase
    queued.reject()
    open_first_waiting(queued)
    assert _current_file(queued) == "c.json"
    queued.approve()
    queued.click(queued.page.done.next)
    assert isinstance(queued.page.state, NoToken)
    assert queued.outcomes() == ["approved", "approved", "untold"]


def test_no_action_or_button_approves_all_files(queued):
    actions = actions_of(queued.window)
    buttons = queued.window.findChildren(QAbstractButton)
    labels = [control.text().lower().replace("&", "") for control in (*actions, *buttons)]
    assert len(labels) > 30
    assert not any("all" in text.split() for text in labels)


def test_queued_file_can_be_opened_by_mouse_or_keyboard(queued):
    queued.click(queued.page.queue.back)
    QTest.mouseClick(queued.page.blank.requests.rows[2].open, Qt.MouseButton.LeftButton)
    queued.settle()
    assert _current_file(queued) == "c.json"
    queued.click(queued.page.queue.back)
    QTest.keyClick(queued.page.blank.requests.rows[1].open, Qt.Key.Key_Space)
    queued.settle()
    assert _current_file(queued) == "b.json"
    assert queued.window.focusWidget() is queued.page.review.headline


def test_unreadable_file_is_marked_and_does_not_delay_the_tokens(approver):
    approver.open_files(
        approver.write_file(b"{", "a.json"), approver.write_file(None, "b.json")
    )
    assert _current_file(approver) == "b.json"
    approver.click(approver.page.queue.back)
    approver.click(approver.page.blank.requests.rows[-1].open)
    assert "a.json: " in visible_text(approver.page.message_bar)
    row = approver.page.blank.requests.rows[-1]
    assert (row.state.text(), row.open.text()) == ("Unreadable", "Open")
    assert approver.outcomes() == ["unreadable", "waiting"]


def test_inbox_shows_file_names_as_escaped_plain_text(approver):
    hostile = approver.write_file(b"{", "a\u202e<img src=x>&amp;.json")
    approver.open_files(hostile)
    name = "a\\u{202e}<img src=x>&amp;.json"
    label = approver.page.blank.requests.rows[-1].name
    assert label.text().replace("\u200b", "") == name
    assert label.textFormat() is Qt.TextFormat.PlainText
