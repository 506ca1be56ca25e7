# SPDX-License-Identifier: Apache-2.0
"""The question at a login to a cluster whose roster is not on this computer."""

from collections.abc import Callable

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.model import CoordinatorState, LoggedIn
from approver_gui.flows.ceremony.session import may_be_first_use
from approver_gui.flows.people.roster import RosterReview
from approver_gui.ui.controls.dialogs import TaskDialog, ask_file, if_open
from approver_gui.ui.controls.layouts import FlowLayout
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.widgets import button
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.coordinator.people.team_page import TeamPage


class NoRosterDialog(TaskDialog):
    """A dialog that stays open until there is a roster, it is waived, or the user logs out.

    With ``add_keys``, a team that has never had a roster can create one.
    """

    def __init__(
        self,
        context: CoordinatorContext,
        page: Callable[[], TeamPage],
        parent: QWidget,
        add_keys: Callable[[], None] | None = None,
    ) -> None:
        question = tr("This computer has no roster for this cluster")
        super().__init__(
            question, tr("Continue without policy and rejections"), parent, role="stop"
        )
        self._context = context
        self._page = page
        self.is_asking = needs_roster(context.state)
        self.first_use = button(tr("First use: add public keys..."), add_keys)
        if add_keys:
            self.note(tr("Is this your team's first use of Approver GUI with this cluster?"))
            self.put_above(FlowLayout(self.first_use))
        self.note(
            tr(
                "If your team has used it before, the approvers' keys, the approval policy and"
                " earlier rejections are missing here. An operation that was rejected could be"
                " executed."
            )
            if add_keys
            else tr(
                "The cluster has registered approvers, but their keys, the approval policy and"
                " earlier rejections are not on this computer. An operation that was rejected"
                " could be executed."
            )
        )
        self.restore = button(tr("Restore..."), lambda: context.restore_asked.emit(None))
        self.load = button(tr("Import roster..."), self._import)
        self.put_above(FlowLayout(self.restore, self.load))
        if not context.has_backups:
            self.restore.hide()
        self.note(
            tr(
                "A backup of the records restores all three. A roster has the keys and the"
                " policy, but no rejections. Continue without them only if both are lost."
                " The journal records that, and you are not asked again for this cluster."
            )
        )
        self.cancel.setText(tr("Log out"))
        context.state_changed.connect(self._on_state)

    def submit(self) -> None:
        self._context.do(lambda flow: flow.session.waive_roster(), failed=self.fail)

    def reject(self) -> None:
        """Close the dialog and log out. If that fails, the window asks again."""
        super().reject()
        if self.is_asking and not self.isVisible():
            self.is_asking = False
            self._context.do(lambda flow: flow.session.log_out())

    def _import(self) -> None:
        def show(review: RosterReview) -> None:
            self.message_bar.show_error(None)
            self._page().show_review(review)

        if path := ask_file(self, tr("Roster to import")):
            review = self._page().people.review_file
            self._context.do(
                lambda flow: review(flow.session.state, path),
                if_open(self, show),
                if_open(self, self.fail),
            )

    def _on_state(self, state: CoordinatorState) -> None:
        if self.is_asking and not needs_roster(state):
            self.is_asking = False
            self.succeed()


class FirstLogin(QObject):
    """Asks until there is a roster, it is waived, or the user logs out."""

    def __init__(
        self,
        context: CoordinatorContext,
        page: Callable[[], TeamPage],
        add_keys: Callable[[], None],
        window: QWidget,
    ) -> None:
        super().__init__(window)
        self._context = context
        self._page = page
        self._add_keys = add_keys
        self._window = window
        self._is_asking = False

    def ask(self) -> None:
        def is_open_question(flow: CoordinatorFlow) -> bool:
            state = flow.session.state
            return isinstance(state, LoggedIn) and may_be_first_use(flow.session.journal, state)

        def failed(error: ApproverError) -> None:
            self._context.error_occurred.emit(error)
            self._open(False)

        restoring = self._window.findChildren(NoRosterDialog)
        if not (self._is_asking or any(dialog.is_asking for dialog in restoring)):
            self._is_asking = True
            self._context.do(is_open_question, self._open, failed)

    def _open(self, is_open_question: bool) -> None:
        self._is_asking = False
        if needs_roster(self._context.state) and self._window.isVisible():
            add_keys = self._add_keys if is_open_question else None
            NoRosterDialog(self._context, self._page, self._window, add_keys).open()


def needs_roster(state: CoordinatorState) -> bool:
    return isinstance(state, LoggedIn) and state.needs_roster
