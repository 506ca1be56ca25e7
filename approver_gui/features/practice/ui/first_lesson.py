# SPDX-License-Identifier: Apache-2.0
"""The guide for the first lesson, which runs before the samples in one window at a time."""

from collections.abc import Callable, Collection
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, cast

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtWidgets import QApplication, QPushButton, QWidget

from approver_gui.errors import ApproverError
from approver_gui.features.practice.first_lesson import FirstLesson, FirstLessonStage
from approver_gui.features.practice.session import COLLEAGUE, REQUESTER, PracticeSession
from approver_gui.features.practice.ui.guide import (
    POLL_MS,
    PracticeBanner,
    PracticeEndDialog,
    PracticeGuide,
    omissions,
)
from approver_gui.ui.controls.layouts import hbox, vbox
from approver_gui.ui.controls.panels import Panel, show_error
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import Label, button, set_property
from approver_gui.ui.controls.worker import Timer
from approver_gui.ui.shell.window import BaseWindow

if TYPE_CHECKING:
    from approver_gui.ui.approver.window import ApproverController


@dataclass(frozen=True, slots=True)
class FirstLessonStep:
    """The content of the banner, and the action of its button."""

    chapter: int  # counted from 1
    text: str
    label: str
    action: Callable[[], object]
    page_button: QPushButton | None = None  # replaces the banner's button while it is visible


class LessonEndDialog(PracticeEndDialog):
    """The dialog after the first lesson, which also offers the samples."""

    sample_chosen = Signal(int)

    def __init__(self, session: PracticeSession, parent: QWidget) -> None:
        title = tr("Optional: review the file too")
        panel = Panel("read", title)
        super().__init__(omissions(session), parent, [panel])
        self.samples = [
            button(translate(sample.reason), partial(self._choose, index), role="link")
            for index, sample in enumerate(session.samples)
        ]
        text = tr(
            "A token never names the file. These samples add a review of it, and two of them"
            " have been tampered with."
        )
        links = (hbox(link, None) for link in self.samples)
        labels = Label(title, role="strong", wrap=True), Label(text, wrap=True)
        vbox(panel, *labels, *links, spacing=2, margin=12)

    def _choose(self, index: int) -> None:
        self.reject()
        self.sample_chosen.emit(index)


class _Demotion(QObject):
    """Shows the pages' main buttons as ordinary ones, so that only the next step stands out."""

    def apply(self, window: BaseWindow, exempt: Collection[QPushButton]) -> None:
        for control in window.pages.findChildren(QPushButton):
            if control.window() is window and control not in exempt:
                control.installEventFilter(self)  # A page sets the role whenever it renders.
                _replace_role(control, "primary", "demoted")

    def undo(self, window: BaseWindow) -> None:
        for control in window.pages.findChildren(QPushButton):
            control.removeEventFilter(self)
            _replace_role(control, "demoted", "primary")

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.DynamicPropertyChange and isinstance(watched, QWidget):
            _replace_role(watched, "primary", "demoted")
        return False


def _replace_role(control: QWidget, old: str, new: str) -> None:
    if control.property("role") == old:
        set_property(control, "role", new)
        for icon in control.findChildren(QWidget):  # Its colour depends on the role.
            QApplication.sendEvent(icon, QEvent(QEvent.Type.StyleChange))


class FirstLessonGuide(QObject):
    """The first lesson in only the approver's window. It ends in Combine signatures.

    It borrows the windows and the worker of ``guide``, which starts after ``finished``.
    """

    finished = Signal(int)  # the index of the sample that the user has chosen

    def __init__(self, lesson: FirstLesson, guide: PracticeGuide) -> None:
        super().__init__(guide)
        self.lesson = lesson
        self.guide = guide
        self.stage = FirstLessonStage.NO_TOKEN
        self.banners: dict[BaseWindow, PracticeBanner] = {}
        self._approving = cast("ApproverController", guide.approver.controller)
        self._page = page = self._approving.approve
        self._page_buttons = [page.review.approve, page.done.next]
        self._chapters = [tr("You are an approver"), tr("Combine signatures")]
        self._hand_in_label = tr("Add {name}'s signature").format(name=COLLEAGUE)
        self._demotion, self._timer = _Demotion(self), Timer(self, POLL_MS, self._poll)
        self._pending = 0
        self._is_acting = False
        self._is_stopped = False
        self._add_banner(guide.approver)

    def start(self) -> None:
        self.guide.stand_by()
        self._page.done.next.clicked.disconnect()
        self._page.done.next.clicked.connect(self._take_step)
        self._page.state_changed.connect(self._poll)
        self._run(self.lesson.issue_token)

    def stop(self) -> None:
        self._is_stopped = True
        self._timer.stop()

    def _add_banner(self, window: BaseWindow) -> None:
        banner = self.banners[window] = PracticeBanner(window, marks_title=False)
        banner.step.clicked.connect(self._take_step)
        banner.skip.setText(tr("Skip to the samples"))
        banner.skip.clicked.connect(lambda: self._leave(0))
        banner.end.clicked.connect(lambda: self.guide.ask_to_end(window))

    @property
    def _window(self) -> BaseWindow:
        return next((it for it in self.banners if it.isVisible()), self.guide.approver)

    # --- Steps ---

    def _step(self) -> FirstLessonStep:
        match self.stage:
            case FirstLessonStage.APPROVE:
                text = tr(
                    "{name} needs two approvals to use a key in a simulated HSM. Read the"
                    " token, then approve it."
                ).format(name=REQUESTER)
                approve = self._page.review.approve
                return FirstLessonStep(1, text, tr("Open the token"), self._show_stage, approve)
            case FirstLessonStage.APPROVED:
                text = tr("You signed the token's digest. That signature is your approval.")
                hand_in = partial(self._run, self.lesson.hand_in)
                label = self._hand_in_label
                return FirstLessonStep(1, text, label, hand_in, self._page.done.next)
            case FirstLessonStage.COMBINED:
                text = tr(
                    "This page verifies both signatures and merges them into one file. In real"
                    " use, you save it, and {name} passes it to cloudhsm-cli."
                ).format(name=REQUESTER)
                return FirstLessonStep(2, text, tr("Finish the lesson"), self._finish)
            case FirstLessonStage.REJECTED:
                text = tr("You rejected the token. To continue, approve a new one.")
            case FirstLessonStage.VOID:
                text = tr("The token has expired or was cancelled. Tokens last ten minutes.")
            case FirstLessonStage.NOT_COUNTED:
                text = tr("Your approval did not count. Keep the suggested user name and role.")
            case _:
                text = tr("The lesson starts with a token.")
        issue = partial(self._run, self.lesson.issue_token)
        return FirstLessonStep(1, text, tr("Get a new token"), issue)

    def _take_step(self) -> None:
        self._step().action()

    def _show_stage(self) -> None:
        """Open the page that belongs to the current stage."""
        if self.stage is FirstLessonStage.APPROVED:
            return
        self._approving.at_tokens().clear_queue()
        self.guide.bring_to_front(self.guide.approver)
        if self.stage is FirstLessonStage.APPROVE:
            self._page.open_files([self.lesson.token_path])
        elif self.stage is FirstLessonStage.COMBINED:
            self._approving.at_combine().add_files(self.lesson.files_to_combine)

    def _poll(self) -> None:
        self._render()
        if self._timer.isActive() and not self._pending:
            self._run(None)

    def _run(self, action: Callable[[], object] | None) -> None:
        """Run an action, if any, in the session's thread, then show the resulting stage."""

        def job() -> FirstLessonStage:
            if action:
                action()
            return self.lesson.stage()

        def done(stage: FirstLessonStage) -> None:
            self._pending -= 1
            self._is_acting &= action is None
            # The windows cannot take turns under a dialog, so a later poll shows the stage.
            must_wait = self._is_stopped or QApplication.activeModalWidget()
            if is_new := stage is not self.stage and not must_wait:
                self.stage = stage
                self._show_stage()
            self._render()
            if is_new and self._step().page_button is None:
                self.banners[self._window].step.setFocus()

        def failed(error: ApproverError) -> None:
            self._timer.stop()  # until the next step, so that the error is shown only once
            done(self.stage)
            self._report(error)

        self._pending += 1
        if action:
            self._is_acting = True
            self._timer.start()
            self._render()
        self.guide.submit(job, done, failed)

    def _report(self, error: ApproverError) -> None:
        show_error(error, self._window)

    def _finish(self) -> None:
        dialog = LessonEndDialog(self.lesson.session, self._window)
        dialog.accepted.connect(self._window.close, Qt.ConnectionType.QueuedConnection)
        dialog.sample_chosen.connect(self._leave)
        dialog.open()

    def _leave(self, sample_index: int) -> None:
        self.stop()
        for window, banner in self.banners.items():
            banner.hide()
            self._demotion.undo(window)
        self._page.done.next.setEnabled(True)
        self._approving.at_tokens().clear_queue()
        self.guide.bring_to_front(self.guide.approver)
        self.guide.submit(self.lesson.close, lambda _none: None, self._report)
        self.finished.emit(sample_index)

    # --- Rendering ---

    def _render(self) -> None:
        if self._is_stopped:
            return
        step = self._step()
        title = tr("Practice, step {number} of {count}: {title}").format(
            number=step.chapter,
            count=len(self._chapters),
            title=self._chapters[step.chapter - 1],
        )
        for window, banner in self.banners.items():
            banner.title.show_text(title)
            banner.text.show_text(step.text)
            banner.speak_step()
            banner.step.setText(step.label)
            is_on_page = step.page_button and any(it.isVisible() for it in self._page_buttons)
            banner.step.setVisible(not is_on_page)
            banner.step.setEnabled(not self._is_acting)
            self._demotion.apply(window, self._page_buttons)
        hand_in = self._page.done.next
        hand_in.setText(self._hand_in_label)
        hand_in.setEnabled(step.page_button is hand_in and not self._is_acting)
