# SPDX-License-Identifier: Apache-2.0
"""Tests that background messages and the result of an action share a message bar."""

from PySide6.QtWidgets import QPushButton

from approver_gui.signing.messages import ApproverError, say
from approver_gui.ui.controls.panels import MessageBar
from tests.ui.findings import visible_text


def an_error(title: str) -> ApproverError:
    return ApproverError(say(title), say("Detail."), say("Hint."))


def buttons(bar: MessageBar) -> list[QPushButton]:
    return [button for button in bar.findChildren(QPushButton) if button.isVisibleTo(bar)]


def test_background_success_keeps_an_error_and_its_offer(qtbot):
    qtbot.addWidget(bar := MessageBar())
    bar.show_error(an_error("Not signed"))
    bar.offer("Try again", lambda: None)
    bar.add_done("Saved")
    assert (bar.accessibleName(), bar.property("panel")) == ("Not signed", "stop")
    assert "Saved" in visible_text(bar)
    qtbot.waitUntil(
        lambda: [button.text() for button in buttons(bar)] == ["Try again", "Dismiss"]
    )


def test_background_error_stays_until_it_is_dismissed_or_its_cause_is_gone(qtbot):
    qtbot.addWidget(bar := MessageBar())
    for _poll in range(3):
        bar.add_error(an_error("Cannot read"), "drive")
        bar.add_error(an_error("Cannot copy"))
    bar.show_done("Saved")
    bar.show_error(None)
    assert [visible_text(bar).count(text) for text in ("read", "copy", "Saved")] == [1, 1, 0]
    bar.add_error(None, "drive")
    assert bar.accessibleName() == "Cannot copy"
    (dismiss,) = buttons(bar)
    dismiss.click()
    assert bar.isHidden()
