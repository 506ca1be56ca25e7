# SPDX-License-Identifier: Apache-2.0
"""The Ceremony page's banner about copies that a withdrawal notice has not reached."""

from collections.abc import Callable, Iterable, Sequence
from pathlib import Path

from PySide6.QtWidgets import QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony.model import CoordinatorState, LoggedIn
from approver_gui.flows.ceremony.withdrawal_notices import (
    Withdrawal,
    save_notices,
    withdrawal_advice,
)
from approver_gui.flows.folder_timeout import watching
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.screen_reader import announce
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import button
from approver_gui.ui.controls.worker import Timer, Worker
from approver_gui.ui.coordinator.context import POLL_MS, CoordinatorContext

_IDLE_MS = 30_000  # A command may withdraw a request while the window is open.


class WithdrawalBanner(QWidget):
    """Saves the notices that are due, and watches for the drives that still need one.

    It shows advice only about the operations that were withdrawn in this window.
    """

    def __init__(
        self, context: CoordinatorContext, drives: Callable[[], Sequence[Path]]
    ) -> None:
        super().__init__()
        self._context = context
        self._drives = drives
        self._worker = Worker(self)  # A slow drive must not delay the session's steps.
        self._operation_ids = set[str]()  # those to give advice about
        self._cancelled = set[str]()  # ceremony IDs
        self.dismiss = button(tr("Dismiss"), self._dismiss)
        self.panel = MessagePanel("doubt", buttons=[self.dismiss])
        vbox(self, self.panel, margin=(24, 8, 24, 0))
        self.hide()
        self._polling = Timer(self, POLL_MS, self._poll)
        self._polling.start()
        context.state_changed.connect(self._on_session)

    def deliver(self, operation_ids: Iterable[str]) -> None:
        """Save the notices of operations that have just been withdrawn or cancelled."""
        self._operation_ids.update(operation_ids)
        self._save()

    def _on_session(self, state: CoordinatorState) -> None:
        cancelled = state.cancelled if isinstance(state, LoggedIn) else ()
        if new := [ceremony for ceremony in cancelled if ceremony.id not in self._cancelled]:
            self._cancelled.update(ceremony.id for ceremony in new)
            self.deliver(ceremony.operation_id for ceremony in new)

    def _poll(self) -> None:
        if not self._worker.is_busy:
            with watching():
                self._save()

    def _save(self) -> None:
        journal = self._context.journal
        now = self._context.clock()
        self._worker.run(
            lambda: save_notices(journal, self._drives(), now), self._take, self._fail
        )

    def _take(self, withdrawals: Sequence[Withdrawal]) -> None:
        is_waiting = any(withdrawal.unreached for withdrawal in withdrawals)
        self._polling.setInterval(POLL_MS if is_waiting else _IDLE_MS)
        own = [it for it in withdrawals if it.operation_id in self._operation_ids]
        self._show("\n".join(map(translate, withdrawal_advice(own))))

    def _fail(self, error: ApproverError) -> None:
        self._polling.setInterval(_IDLE_MS)
        if self._operation_ids:  # Otherwise, the next action reports the journal's error.
            self._show(f"{translate(error.title)}. {translate(error.detail)}")

    def _dismiss(self) -> None:
        self._operation_ids.clear()
        self._show("")

    def _show(self, message: str) -> None:
        is_new = bool(message) and self.isHidden()
        self.panel.show_or_hide(message)
        self.setVisible(bool(message))
        if is_new:
            announce(self, message)
