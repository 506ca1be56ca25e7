# SPDX-License-Identifier: Apache-2.0
"""The practice banner, the start-up progress window and the guide that drives them."""

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QDialog, QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.practice.session import PracticeProgress, PracticeSession, PracticeStage
from approver_gui.text import Sentence
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.approver.window import ApproverController
from approver_gui.ui.layouts import hbox, vbox
from approver_gui.ui.panels import Panel, show_bug, show_error
from approver_gui.ui.theme import apply_style_sheet, tr, translate
from approver_gui.ui.widgets import Label, button, progress_bar
from approver_gui.ui.window import BaseWindow
from approver_gui.ui.worker import BackgroundSearch, Timer, Worker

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
        self.setMinimumWidth(480)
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


class PracticeBanner(Panel):
    """A banner that marks a window as practice and shows the next step."""

    def __init__(self, window: BaseWindow) -> None:
        super().__init__("tint", tr("Practice"))
        self.title, self.text = Label(tr("Practice"), role="accent"), Label(wrap=True)
        self.step, self.skip = button(""), button(tr("Skip"), role="link")
        parts = (self.title, self.text, self.skip, self.step)
        self.setLayout(hbox(*parts, spacing=12, margin=(12, 4, 8, 4), grows=1))
        window.above.insertLayout(0, vbox(None, self, margin=(24, 6, 24, 0)))
        window.setWindowTitle(tr("Practice: {title}").format(title=window.windowTitle()))


class PracticeGuide(QObject):
    """A practice guide for only the approver's role, which uses sample requests."""

    def __init__(
        self, session: PracticeSession, approver: BaseWindow, context: ApproverContext
    ) -> None:
        super().__init__(approver)
        self.session, self.approver, self._context = session, approver, context
        self.progress = PracticeProgress(0, PracticeStage.REVIEW)
        self.banners: list[PracticeBanner] = []
        self._worker = Worker(self)
        self._worker.crashed.connect(context.worker.crashed)
        self._pending = 0
        self._is_acting = False
        self._timer = Timer(self, POLL_MS, self._poll)
        self._add_banner(approver)
        context.lock_changed.connect(self._unlock)

    def start(self) -> None:
        self._unlock()
        self._act(partial(self.session.offer, 0))
        self._timer.start()

    def stop(self) -> None:
        self._timer.stop()

    def _add_banner(self, window: BaseWindow) -> None:
        banner = PracticeBanner(window)
        banner.step.clicked.connect(self._on_step)
        banner.skip.clicked.connect(self._next_sample)
        self.banners.append(banner)

    def _unlock(self) -> None:
        """Unlock the practice key whenever it is locked. The user has no passphrase for it."""
        context, user = self._context, self.session.user
        if context.unlocked is None:
            context.worker.run(
                lambda: context.approving.unlock(user.name, user.passphrase()),
                lambda _key_info: context.look_at_lock(),
                context.trouble.emit,
            )

    # --- Steps ---

    def _submit(
        self,
        job: Callable[[], PracticeProgress],
        done: Callable[[PracticeProgress], None],
        failed: Callable[[ApproverError], None],
    ) -> None:
        self._worker.run(job, done, failed)

    def _poll(self) -> None:
        if not self._pending:
            self._run(None)

    def _act(self, action: Callable[[], object]) -> None:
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
            finish()
            self._show_progress(before)

        def failed(error: ApproverError) -> None:
            self._timer.stop()  # until the next step, so that the error is shown only once
            finish()
            self._context.trouble.emit(error)

        self._pending += 1
        self._submit(job, done, failed)

    def _show_progress(self, before: PracticeProgress) -> None:
        controller = self.approver.controller
        if before.index != self.progress.index and isinstance(controller, ApproverController):
            controller.approve.clear_queue()  # it may hold a skipped sample
        if self.progress.delivered:
            self.approver.open_files(self.progress.delivered)
            bring_forward(self.approver)

    def _next_sample(self) -> None:
        self._act(partial(self.session.offer, self.progress.index + 1))

    def _on_step(self) -> None:
        if action := self._instruction()[2]:
            action()

    # --- Rendering ---

    @property
    def _has_next(self) -> bool:
        return self.progress.index + 1 < len(self.session.samples)

    def _instruction(self) -> tuple[str, str, Callable[[], object] | None]:
        """Return the banner's text, and the label and action of its button."""
        stage, sample = self.progress.stage, self.session.samples[self.progress.index]
        if stage is PracticeStage.REVIEW:
            text = tr(
                "Nothing here is real. In the approver's window, accept or reject the request."
            )
            return text, "", None
        if stage is PracticeStage.CONFIRM:
            return tr("The token has arrived. Confirm it in the approver's window."), "", None
        if stage is PracticeStage.ACCEPTED and not sample.is_tampered:
            text = tr("You accepted the request. Next, the coordinator requests the token.")
            return text, tr("Get the token"), partial(self._act, self.session.issue_token)
        result = tr("You approved it.")
        if stage is PracticeStage.REJECTED:
            result = tr("You caught it.") if sample.is_tampered else tr("You rejected it.")
        elif sample.is_tampered:
            result = tr("You accepted a request that had been tampered with.")
        text = f"{result} {translate(sample.lesson)}"
        if self._has_next:
            return text, tr("Next sample"), self._next_sample
        return text, tr("End practice"), self.approver.close

    def _render(self) -> None:
        text, label, action = self._instruction()
        title = tr("Practice {number} of {count}").format(
            number=self.progress.index + 1, count=len(self.session.samples)
        )
        for banner in self.banners:
            banner.title.show_text(title)
            banner.text.show_text(text)
            banner.step.setText(label)
            banner.step.setVisible(action is not None)
            banner.skip.setVisible(self._has_next and action != self._next_sample)
            for control in (banner.step, banner.skip):
                control.setEnabled(not self._is_acting)


def bring_forward(window: QWidget) -> None:
    window.raise_()
    window.activateWindow()
