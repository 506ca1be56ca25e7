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


def _shown(approver: Stage) -> list[str]:
    queue = approver.page.queue.line
    return [queue.itemText(at) for at in range(queue.count())]


def _current_file(approver: Stage) -> str:
    return approver.page.state.path.name


def test_opening_folder_queues_all_its_tokens(approver):
    (folder := approver.drive / "tokens").mkdir()
    for name in NAMES:
        approver.write_file(a_service_token(requester=name[0]), f"tokens/{name}")
    (action,) = (
        candidate for candidate in actions_of(approver.window) if "&folder" in candidate.text()
    )
    approver.choose(folder)
    action.trigger()
    approver.settle()
    assert [item.path.name for item in approver.page.token_queue.items] == [*NAMES]
    assert _current_file(approver) == "a.json"


def test_next_queued_file_opens_after_each_decision(queued):
    assert _current_file(queued) == "a.json"
    opened = queued.page.state
    queued.page.queue.chosen.emit(0)
    queued.settle()
    assert queued.page.state is opened  # it is not opened again
    assert _shown(queued) == ["Allow one change to the HSM users: Needs your review"] * 3
    assert "To review: 3" in visible_text(queued.page.queue)
    queued.approve()
    assert "Review the next file (2 waiting)" in queued.page.done.next.text()
    queued.click(queued.page.done.next)
    assert _current_file(queued) == "b.json"
    assert queued.context.unlocked is None  # each file needs the passphrase
    queued.reject()
    assert _current_file(queued) == "c.json"
    queued.approve()
    assert queued.outcomes() == ["approved", "rejected", "approved"]
    assert queued.page.done.next.text() == "Done"
    queued.page.done.next.click()
    assert isinstance(queued.page.state, NoToken)
    assert queued.event_names().count("token_signed") == 2
    assert queued.event_names().count("token_rejected") == 1
    queued.open(name="next.json")  # starts a new queue
    assert [item.path.name for item in queued.page.token_queue.items] == ["next.json"]
    assert not queued.page.queue.line.isVisible()  # a single file needs no queue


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
    queued.page.queue.line.setFocus()
    QTest.keyClick(queued.page.queue.line, Qt.Key.Key_Up)
    queued.settle()
    assert _current_file(queued) == "b.json"
    assert queued.window.focusWidget() is queued.page.review.headline


def test_unreadable_file_is_marked_and_other_files_continue(approver):
    paths = [
        approver.write_file(b"{", "a.json"),
        approver.write_file(None, "b.json"),
        approver.write_file(a_service_token(requester="other"), "c.json"),
    ]
    approver.window.open_files(paths)
    approver.settle()
    assert isinstance(approver.page.state, NoToken)
    assert _shown(approver)[0] == "a.json: Unreadable"
    assert "a.json: " in visible_text(approver.page.message_bar)
    row = approver.page.blank.requests.rows[-1]
    assert (row.state.text(), row.open.text()) == ("Unreadable", "Open")
    approver.page.queue.chosen.emit(1)
    approver.settle()
    assert _current_file(approver) == "b.json"
    approver.signs_as = "user1"
    approver.approve()
    approver.click(approver.page.done.next)
    assert _current_file(approver) == "c.json"
    assert approver.outcomes() == ["unreadable", "approved", "waiting"]


def test_queue_shows_file_names_as_escaped_plain_text(approver):
    hostile = approver.write_file(b"{", "a\u202e<img src=x>&amp;.json")
    approver.open_files(hostile, approver.write_file(None, "b.json"))
    name = "a\\u{202e}<img src=x>&amp;.json"
    assert _shown(approver)[0] == f"{name}: Unreadable"
    label = approver.page.blank.requests.rows[-1].name
    assert label.text().replace("\u200b", "") == name
    assert label.textFormat() is Qt.TextFormat.PlainText
