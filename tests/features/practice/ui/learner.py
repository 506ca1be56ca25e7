# SPDX-License-Identifier: Apache-2.0
"""A user who follows the first lesson by clicking the only main button."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QApplication, QLabel, QPushButton, QWidget

from approver_gui.features.practice.ui.first_lesson import FirstLessonGuide

APPROVE = ("Approve...", "Approve")
WITHOUT_CLUSTER = (*APPROVE, "Add robin's signature")
SIGN = (
    *APPROVE,
    "Take it to the coordinator",
    "Add robin's signature",
    "Sign with release-key",
)
CHEAT = ("Sign without a token", "Use the token again")
FINISH = "Finish the lesson"


class Learner:
    def __init__(self, qtbot, guide: FirstLessonGuide) -> None:
        self.qtbot, self.guide, self.clicks = qtbot, guide, 0
        self.page = guide.guide.approver.controller.approve

    def wait(self, condition) -> None:
        self.qtbot.waitUntil(lambda: bool(condition()), timeout=60_000)

    @property
    def window(self) -> QWidget:
        """The open dialog, or else the only visible window."""
        (window,) = (window for window in self.guide.banners if window.isVisible())
        return QApplication.activeModalWidget() or window

    def visible(self, kind) -> list:
        return [widget for widget in self.window.findChildren(kind) if widget.isVisible()]

    def text(self) -> str:
        return "\n".join(label.text() for label in self.visible(QLabel)).replace("\u200b", "")

    def main_buttons(self) -> list[QPushButton]:
        buttons = self.visible(QPushButton)
        return [it for it in buttons if it.isEnabled() and it.property("role") == "primary"]

    def expect(self, label: str) -> None:
        def is_only_main_button() -> None:
            assert [button.text() for button in self.main_buttons()] == [label], self.text()

        self.qtbot.waitUntil(is_only_main_button, timeout=60_000)

    def click(self, button: QPushButton) -> None:
        self.wait(lambda: button.isVisible() and button.isEnabled())
        self.qtbot.mouseClick(button, Qt.MouseButton.LeftButton)
        self.clicks += 1

    def follow(self, *labels: str) -> None:
        for label in labels:
            self.expect(label)
            self.click(*self.main_buttons())

    def advance(self) -> None:
        """Click the main button in any language, and wait for the next step or a dialog."""
        stage, was_in_dialog = self.guide.stage, bool(QApplication.activeModalWidget())
        self.wait(self.main_buttons)
        self.click(*self.main_buttons())
        self.wait(
            lambda: (
                self.guide.stage is not stage
                or (QApplication.activeModalWidget() and not was_in_dialog)
            )
        )
