# SPDX-License-Identifier: Apache-2.0
"""The screen that shows a request under review, and the dialogs to send it and get a token."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from approver_gui.flows.ceremony.operation_folders import WrittenFiles
from approver_gui.flows.ceremony.page.status import NextAction
from approver_gui.flows.cluster.cluster_state import PASSWORD_REPLACES_KEY
from approver_gui.flows.exchange.hand_over import FileWords
from approver_gui.text import Sentence, local_time, say
from approver_gui.ui.controls.blocks import action_button
from approver_gui.ui.controls.dialogs import TaskDialog
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.layouts import FlowLayout, widget_of
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import Label, button
from approver_gui.ui.coordinator.ceremony.dialogs import CopyDialog
from approver_gui.ui.coordinator.ceremony.widgets import (
    CeremonyStep,
    CeremonyViewState,
    DropBox,
    Footer,
    LiveView,
)
from approver_gui.ui.coordinator.context import CoordinatorContext, FolderWatch
from approver_gui.ui.coordinator.fields import NewHsmPasswordField


@dataclass(frozen=True, slots=True)
class RequestViewState:
    """The data that a request's screen displays."""

    id: str
    title: str
    summary: str
    names: tuple[str, ...]  # of the files in a batch
    digest: bytes  # of the selected file's request
    words: Sequence[FileWords]
    rejections: tuple[str, ...]
    ready: int
    needed: int
    unmet: str  # the policy requirement that is not met yet, or ""
    until: datetime
    is_expired: bool
    signs: bool
    obstacle: str  # why no token can be requested now, or ""
    tokens: int = 1  # the number of tokens to request
    key: str = ""  # its label and reference


class RequestView(LiveView):
    """The screen of a request that is waiting for reviews. It has no countdown."""

    file_chosen = Signal(int)  # the index of a file in a batch

    def __init__(self) -> None:
        super().__init__(DropBox())
        self.clock.hide()
        self.read_aloud.setVisible(False)
        self.give_up.setText(tr("Withdraw operation..."))
        self.which = ComboBox(tr("File"))
        self.which.activated.connect(self.file_chosen)
        caption = Label(tr("Content of"), role="small")
        self._files = widget_of(FlowLayout(caption, self.which))
        self.missing = Label(role="muted")
        self.main_button = button(tr("Request token"))
        self._next_actions[self.main_button] = NextAction.REQUEST_TOKEN
        self.bar = Footer()
        controls = (
            self.clock,
            self.missing,
            self.more,
            action_button(self.new),
            self.main_button,
        )
        self.bar.lines.addLayout(FlowLayout(*controls, apart=4, spacing=12))
        self.lay_out((self._files,), self.bar)

    def show_request(
        self, request: RequestViewState, view_state: CeremonyViewState, at: int
    ) -> None:
        """Show a request. ``at`` is the index of the selected file in a batch."""
        is_batch = len(request.names) > 1
        is_enough = request.ready >= request.needed and not request.unmet
        self.show_title(request.title, request.summary, view_state.content)
        if is_batch:
            self.summary.show_text(request.summary)
        mark = "doubt" if request.is_expired else "clock"
        self.steps.show_step(
            CeremonyStep.REVIEW, is_reviewed=True, signs=request.signs, mark=mark
        )
        self.segments.show_count(request.ready, request.needed)
        self.which.offer([((index, name), name) for index, name in enumerate(request.names)])
        self.which.setCurrentIndex(at)
        self._files.setVisible(is_batch)
        self.phrase.show_files(request.words)
        self.facts.show_text(f"{request.key}\nSHA-256 {request.digest.hex(' ', 2)}".lstrip())
        self.show_around(view_state, lacks_replies=not (is_enough or request.is_expired))
        period = (
            tr("The review ended at {time}.")
            if request.is_expired
            else tr(
                "Open for review until {time}. Once you request the token, approvers have ten"
                " minutes to confirm."
            )
        )
        self.period.show_or_hide(period.format(time=local_time(request.until)))
        for action in self._send_actions:
            action.setEnabled(not (view_state.is_acting or request.is_expired))
        self.main_button.setText(
            tr("Request tokens") if request.tokens > 1 else tr("Request token")
        )
        self.main_button.setEnabled(not (view_state.is_acting or request.obstacle))
        note = tr("Waiting for a response...") if view_state.is_acting else request.obstacle
        self.missing.show_text(note)
        self.main_button.setAccessibleDescription(note)
        self.bar.waiting.setVisible(view_state.is_acting)


class RequestTokenDialog(TaskDialog):
    """A dialog that shows warnings and asks for a new password before a token is requested."""

    def __init__(
        self, request: RequestViewState, parent: QWidget, *, needs_password: bool
    ) -> None:
        super().__init__(tr("Request the token now?"), tr("Request token"), parent)
        self.password: NewHsmPasswordField | None = None
        for rejection in request.rejections:
            self.put_above(MessagePanel("stop", "", rejection))
        if request.ready < request.needed:
            text = tr(
                "Approvers who are ready: {ready} of {needed}. The others must review the whole"
                " operation before the token expires."
            )
            self.put_above(
                MessagePanel(
                    "doubt", "", text.format(ready=request.ready, needed=request.needed)
                )
            )
        elif request.unmet:
            self.put_above(MessagePanel("doubt", "", request.unmet))
        if needs_password:
            self.note(tr("No password is stored during a review. Enter the new password now."))
            self.note(translate(PASSWORD_REPLACES_KEY))
            self.password = NewHsmPasswordField(self.refresh)
            self.captioned(tr("New password"), self.password, self.password.first)

    def missing_input(self) -> str:
        return self.password.missing_input() if self.password else ""

    def submit(self) -> None:
        password = self.password.take() if self.password else None
        self.succeed()
        self.wanted.emit(password)


class CopyRequestDialog(CopyDialog):
    """A dialog that copies a request to a drive. ``write`` runs in the background."""

    copied = Signal(object, object)  # the written files, and a message about them

    def __init__(
        self,
        context: CoordinatorContext,
        watch: FolderWatch,
        write: Callable[[Path], WrittenFiles],
        parent: QWidget,
    ) -> None:
        super().__init__(tr("Send the operation to the approvers"), context, watch, parent)
        self._write = write
        self.put_below(self.result_panel)

    def submit(self) -> None:
        folder = self.folder() or Path()

        def done(files: WrittenFiles) -> None:
            message: Sentence = say(
                "The operation was saved in {folder} and checked by reading it back."
            )
            message = message.format(folder=str(files[0][0].parent))
            self.show_copied(message, files[0][0].parent)
            self.copied.emit(files, message)

        self._context.worker.run(lambda: self._write(folder), done, self.fail)
