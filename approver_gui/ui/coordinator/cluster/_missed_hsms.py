# SPDX-License-Identifier: Apache-2.0
"""The warning about changes of users that may have missed an HSM, and its dialog."""

from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.text import Sentence
from approver_gui.ui.controls.dialogs import TaskDialog
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import button
from approver_gui.ui.controls.worker import Worker
from approver_gui.ui.coordinator.context import CoordinatorContext


class HsmGoneDialog(TaskDialog):
    """A dialog that records why the missed HSMs no longer matter."""

    def __init__(self, context: CoordinatorContext, parent: QWidget) -> None:
        super().__init__(tr("Is the HSM gone?"), tr("Record as gone"), parent)
        self._context = context
        self.note(
            tr(
                "Continue only if AWS has deleted every HSM that did not respond. An HSM that"
                " returns, or a copy of it, still has the old users, passwords and approval"
                " keys."
            )
        )
        self.reason = self.field(tr("Reason"), QLineEdit())

    def lacks(self) -> str:
        if self.reason.text().strip():
            return ""
        return tr("State how you know that the HSM no longer exists.")

    def act(self) -> None:
        reason = self.reason.text()
        self._context.do(
            lambda flow: flow.session.missed_hsms.record_gone(reason), self.succeed, self.fail
        )


class MissedHsmsPanel(MessagePanel):
    """A panel that is visible while a change of the cluster's users is in doubt."""

    def __init__(self, context: CoordinatorContext, worker: Worker) -> None:
        gone = button(tr("The HSM is gone..."))
        super().__init__("doubt", acts=(gone,))
        self._context = context
        self._worker = worker
        self.gone = gone
        gone.clicked.connect(self._ask)

    def reload(self) -> None:
        missed = self._context.flow.session.missed_hsms
        self._worker.run(missed.warnings, self._show, self._context.trouble.emit)

    def _show(self, warnings: tuple[Sentence, ...]) -> None:
        self.tell("\n\n".join(map(translate, warnings)))

    def _ask(self) -> None:
        dialog = HsmGoneDialog(self._context, self.window())
        dialog.accepted.connect(self.reload)
        dialog.open()
