# SPDX-License-Identifier: Apache-2.0
"""The practice banner, the start-up progress window and the guide that drives them."""

import shlex
import sys
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, cast

from PySide6.QtCore import QObject, Qt
from PySide6.QtWidgets import QDialog, QPushButton, QWidget

from approver_gui.errors import ApproverError
from approver_gui.features.practice.samples import SAMPLES, available_samples
from approver_gui.features.practice.session import (
    PracticeProgress,
    PracticeSession,
    PracticeStage,
)
from approver_gui.features.practice.ui.lesson import LessonAction, LessonStep, lesson_step
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.text import Sentence
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.controls.dialogs import TaskDialog
from approver_gui.ui.controls.layouts import FlowLayout, vbox
from approver_gui.ui.controls.page_stack import scaled
from approver_gui.ui.controls.panels import MessagePanel, Panel, show_bug, show_error
from approver_gui.ui.controls.screen_reader import announce
from approver_gui.ui.controls.theme import apply_style_sheet, tr, translate
from approver_gui.ui.controls.widgets import Label, button, progress_bar, set_property
from approver_gui.ui.controls.worker import BackgroundSearch, Timer, Worker
from approver_gui.ui.shell.window import BaseWindow

if TYPE_CHECKING:
    from approver_gui.features.practice.ui.screen import WindowArrangement
    from approver_gui.ui.approver.window import ApproverController

POLL_MS = 400


class PracticeSplash(QWidget):
    """A window that shows the progress of preparing a session, then calls ``ready``."""

    def __init__(self, session: PracticeSession, ready: Callable[[], None]) -> None:
        super().__init__()
        self.setObjectName("page")
        self.setWindowTitle(tr("Practice"))
        self.step, self.worker = Label(role="muted"), Worker(self)
        self.has_failed = False
        title = tr("Preparing practice")
        vbox(self, Label(title, role="headline"), self.step, progress_bar(title), margin=32)
        self.setMinimumWidth(scaled(480))
        apply_style_sheet(self)
        self.worker.crashed.connect(lambda bug: self._fail(show_bug(bug, self)))

        def finished() -> None:
            if not self.has_failed:
                ready()
                self.close()

        search = BackgroundSearch(session.prepare(), self._show_step, finished)
        self.worker.search(search, lambda error: self._fail(show_error(error, self)))

    def _show_step(self, steps: Sequence[Sentence]) -> None:
        self.step.show_text(translate(steps[-1]))

    def _fail(self, message: QDialog) -> None:
        self.has_failed = True
        message.finished.connect(self.close)


def omissions(session: PracticeSession) -> str:
    """Describe the parts of practice that cannot run on this computer."""
    notes = []
    if type(session) is PracticeSession:
        notes.append(
            tr(
                "The coordinator's window is not available on this computer, so practice"
                " simulates the coordinator and leaves out the HSM's signature and the receipt."
            )
        )
    if len(available_samples()) < len(SAMPLES):
        notes.append(tr("The transaction sample is left out, because it needs pycryptodome."))
    return " ".join(notes)


class PracticeBanner(Panel):
    """A banner that marks a window as practice and shows the next step."""

    def __init__(self, window: BaseWindow, *, marks_title: bool = True) -> None:
        super().__init__("tint", tr("Practice"))
        self.title = Label(tr("Practice"), role="accent")
        self.text = Label(wrap=True)
        self.message_label = Label(role="strong", wrap=True)
        self.note = Label(role="small", wrap=True)
        self.step = button("", role="primary")
        self.other = button("")
        self.skip = button(tr("Skip"), role="link")
        self.switch = button("", role="link")
        self.end = button(tr("End practice"), role="link")
        links = (self.switch, self.skip, self.end)
        answers = (self.other, self.step)
        controls = FlowLayout(self.title, *links, *answers, apart=len(answers))
        vbox(
            self,
            controls,
            self.text,
            self.message_label,
            self.note,
            spacing=2,
            margin=(12, 4, 8, 6),
        )
        for part in (self.message_label, self.note, self.other, self.switch):
            part.hide()
        window.above.insertLayout(0, vbox(None, self, margin=(24, 6, 24, 0)))
        if marks_title:
            window.setWindowTitle(tr("Practice: {title}").format(title=window.windowTitle()))

    def speak_step(self) -> None:
        """Announce the instruction if it has changed."""
        step = f"{self.title.text()}. {self.text.text()} {self.message_label.text()}".strip()
        if self.isVisible() and step != self.step.accessibleDescription():
            self.step.setAccessibleDescription(step)
            announce(self, step)


def _clone_command() -> str:
    """Return the command that starts this program in a clone, or "" if it is installed."""
    script = Path(__file__).parents[4] / "packaging/dev.py"
    if script.is_file() and not Path(sys.executable).with_name("approver-gui").exists():
        return shlex.join(["python3", str(script), "run"])
    return ""


class PracticeEndDialog(TaskDialog):
    """The dialog that ends practice and suggests the next step for each role."""

    has_badge = False
    enter_submits = True

    def __init__(
        self, left_out: str, parent: QWidget | None, more: Sequence[QWidget] = ()
    ) -> None:
        super().__init__(tr("After practice: your next step"), tr("End practice"), parent)
        approver = tr(
            "Open Approver GUI outside practice, and choose 'Use a key I already have'. If you"
            " have none, choose 'Create a key' and register it with your coordinator."
        )
        coordinator = tr(
            "If your team has a cluster, keep using cloudhsm-cli and choose 'Combine"
            " signatures' in the approver's window. Or open the coordinator's window on Linux,"
            " and choose 'Connect to a cluster' or 'Set up a new cluster'. You can rehearse the"
            " set-up without an AWS account."
        )
        if command := _clone_command():
            approver += f"\n\n{command} --"  # Without an argument, it starts practice.
        coordinator += f"\n\n{command or 'approver-gui'} --coordinator"
        self.put_above(
            MessagePanel("next", tr("If you approve operations"), approver),
            MessagePanel("next", tr("If you coordinate"), coordinator),
            *more,
        )
        deleted = tr("The practice keys and files will be deleted.")
        self.note(f"{deleted} {left_out}".strip())
        self.cancel.setText(tr("Keep practising"))

    def submit(self) -> None:
        self.succeed()


class PracticeGuide(QObject):
    """A practice guide for only the approver's role, which uses sample requests."""

    def __init__(
        self, session: PracticeSession, approver: BaseWindow, context: ApproverContext
    ) -> None:
        super().__init__(approver)
        self.session = session
        self.approver = approver
        self._context = context
        self._approving = cast("ApproverController", approver.controller)
        self.progress = PracticeProgress(0, PracticeStage.REVIEW)
        self.banners: list[PracticeBanner] = []
        self.arrangement: WindowArrangement | None = None
        self._worker = context.separate_worker(self)
        self._pending = 0
        self._is_acting = False
        self._answer: LessonAction | None = None  # about the words of the current request
        self._main_buttons: Sequence[QPushButton] = ()
        self._left_out = omissions(session)
        self._timer = Timer(self, POLL_MS, self._poll)
        self._add_banner(approver)
        self._approving.approve.blank.practice.hide()
        context.lock_changed.connect(self._unlock)
        self._approving.approve.state_changed.connect(self._render)

    def take_over_main_buttons(self) -> None:
        """Make the main button of the approver's result views continue the lesson."""
        page = self._approving.approve
        self._main_buttons = page.done.next, page.receipt.next
        for main in self._main_buttons:
            main.clicked.disconnect()
            main.clicked.connect(self._on_main_button)

    def stand_by(self) -> None:
        """Leave the windows to the first lesson until :meth:`start` is called."""
        for banner in self.banners:
            banner.hide()
        self._unlock()

    def start(self, sample_index: int = 0) -> None:
        for banner in self.banners:
            banner.show()
        self.progress = PracticeProgress(sample_index, PracticeStage.REVIEW)
        self._unlock()
        self._action(partial(self.session.offer, sample_index))
        self._timer.start()

    def stop(self) -> None:
        self._timer.stop()

    def _add_banner(self, window: BaseWindow) -> None:
        banner = PracticeBanner(window)
        banner.step.clicked.connect(lambda: self._perform(self.step.action))
        banner.other.clicked.connect(lambda: self._perform(self.step.other))
        banner.skip.clicked.connect(lambda: self._perform(LessonAction.NEXT))
        banner.end.clicked.connect(lambda: self.ask_to_end(window))
        self.banners.append(banner)

    def _unlock(self) -> None:
        """Unlock the practice key whenever it is locked. The user has no passphrase for it."""
        context = self._context
        user = self.session.user
        if context.unlocked is None:
            context.worker.run(
                lambda: context.approving.unlock(user.name, user.passphrase()),
                lambda _key_info: context.refresh_lock(),
                context.error_occurred.emit,
            )

    # --- Steps ---

    def submit[T](
        self,
        job: Callable[[], T],
        done: Callable[[T], None],
        failed: Callable[[ApproverError], None],
    ) -> None:
        """Run a job in the session's thread."""
        self._worker.run(job, done, failed)

    def _poll(self) -> None:
        if not self._pending:
            self._run(None)

    def _action(self, action: Callable[[], object]) -> None:
        self._is_acting = True
        self._timer.start()
        self._render()
        self._run(action)

    def _run(self, action: Callable[[], object] | None) -> None:
        def job() -> PracticeProgress:
            if action:
                action()
            return self.session.poll()

        def finish() -> None:
            self._pending -= 1
            self._is_acting &= action is None
            self._render()

        def done(progress: PracticeProgress) -> None:
            before, self.progress = self.progress, progress
            self._show_progress(before)
            finish()

        def failed(error: ApproverError) -> None:
            self._timer.stop()  # until the next step, so that the error is shown only once
            finish()
            self._context.error_occurred.emit(error)

        self._pending += 1
        self.submit(job, done, failed)

    def _show_progress(self, before: PracticeProgress) -> None:
        progress = self.progress
        if before.attempt != progress.attempt:
            self._answer = None
            self._approving.approve.clear_queue()  # it may contain a skipped sample
        if progress.delivered:
            self.approver.open_files(progress.delivered)
            self.bring_to_front(self.approver)
        elif (before.stage, progress.stage) == (
            PracticeStage.CARRY_REQUEST,
            PracticeStage.REVIEW,
        ):
            self._approving.at_tokens().show_list()
            self.bring_to_front(self.approver)
        elif before.stage is PracticeStage.CARRY_REPLY is not progress.stage:
            self._approving.approve.clear_queue()  # its files were on the drive

    def bring_to_front(self, window: QWidget) -> None:
        if self.arrangement:
            self.arrangement.bring_to_front(window)
            self._render()

    def ask_to_end(self, window: QWidget) -> None:
        """Suggest the next steps, and close the practice windows if the user agrees."""
        dialog = PracticeEndDialog(self._left_out, window)
        dialog.accepted.connect(window.close, Qt.ConnectionType.QueuedConnection)
        dialog.open()

    def _on_main_button(self) -> None:
        if not self._is_acting:
            self._perform(self.step.action)

    def _perform(self, action: LessonAction | None) -> None:
        session = self.session
        progress = self.progress
        page = self._approving.approve
        jobs: dict[LessonAction | None, Callable[[], object]] = {
            LessonAction.COPY: session.copy_to_drive,
            LessonAction.CARRY_REQUEST: session.drive.carry_to_approver,
            LessonAction.CARRY_REPLY: session.drive.carry_to_coordinator,
            LessonAction.GET_TOKEN: session.issue_token,
            LessonAction.RETRY: partial(session.offer, progress.index),
            LessonAction.NEXT: partial(session.offer, progress.index + 1),
        }
        if action in jobs:
            self._action(jobs[action])
        elif action in (LessonAction.WORDS_MATCH, LessonAction.WORDS_DIFFER):
            self._answer = action
            self.bring_to_front(self.approver)
            self._render()
        elif action is LessonAction.END:
            shown = next(banner for banner in self.banners if banner.isVisible())
            self.ask_to_end(shown.window())
        else:
            self.bring_to_front(self.approver)
            self._approving.at_tokens()
            if action is LessonAction.OPEN and progress.path:
                page.open_files([progress.path])
            elif action is LessonAction.REJECT:
                page.decisions.ask_to_reject(page.state)

    # --- Rendering ---

    @property
    def _has_next(self) -> bool:
        return self.progress.index + 1 < len(self.session.samples)

    @property
    def step(self) -> LessonStep:
        """The step that the banners show."""
        progress = self.progress
        state = self._approving.approve.state
        return lesson_step(
            self.session.samples[progress.index],
            progress.stage,
            is_open=isinstance(state, TokenOpened) and state.path == progress.path,
            answer=self._answer,
            has_next=self._has_next,
        )

    def _render(self) -> None:
        step = self.step
        progress = self.progress
        title = tr("Practice {number} of {count}").format(
            number=progress.index + 1, count=len(self.session.samples)
        )
        is_first = progress.attempt <= 1 and progress.stage is PracticeStage.REVIEW
        if is_first:
            title = tr("{title}: nothing here is real").format(title=title)
        message = ""
        if step.shows_words and not any(other.isVisible() for other in self.banners[1:]):
            message = tr("The coordinator reads out: {words}")
            message = message.format(words=" \u00b7 ".join(progress.words))
        for banner in self.banners:
            is_approver = banner.window() is self.approver
            banner.set_kind(step.kind)
            banner.title.show_text(title)
            set_property(banner.title, "role", "accent" if step.kind == "tint" else step.kind)
            banner.text.show_text(step.text)
            banner.message_label.show_or_hide(message if is_approver else "")
            banner.note.show_or_hide(
                self._left_out if is_first and self._answer is None else ""
            )
            banner.speak_step()
            banner.step.setText(step.action.label())
            # The approver decides with the buttons of the page.
            is_on_page = is_approver and self._approving.approve.isVisible()
            banner.step.setVisible(not (is_on_page and step.action is LessonAction.DECIDE))
            # Neither answer about the words is recommended.
            set_property(banner.step, "role", "" if step.other else "primary")
            banner.other.setText(step.other.label() if step.other else "")
            banner.other.setVisible(step.other is not None)
            banner.skip.setVisible(self._has_next and step.action is not LessonAction.NEXT)
            banner.end.setVisible(step.action is not LessonAction.END)
            banner.switch.setVisible(bool(self.arrangement and self.arrangement.takes_turns))
            for control in (banner.step, banner.other, banner.skip):
                control.setEnabled(not self._is_acting)
        for main in self._main_buttons:
            main.setText(step.action.label())
