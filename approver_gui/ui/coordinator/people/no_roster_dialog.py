# SPDX-License-Identifier: Apache-2.0
"""The choice that a coordinator must make if a cluster's roster is not on this computer."""

from collections.abc import Callable

from PySide6.QtWidgets import QWidget

from approver_gui.flows.ceremony.ceremony import CoordinateState, LoggedIn
from approver_gui.flows.people.roster import RosterReview
from approver_gui.ui.controls.dialogs import TaskDialog, ask_file, if_open
from approver_gui.ui.controls.layouts import FlowLayout
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.widgets import button
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.coordinator.people.people_page import PeoplePage


class NoRosterDialog(TaskDialog):
    """A dialog that stays open until there is a roster, it is waived, or the user logs out."""

    def __init__(
        self, context: CoordinatorContext, page: Callable[[], PeoplePage], parent: QWidget
    ) -> None:
        question = tr("This computer has no roster for this cluster")
        super().__init__(
            question, tr("Continue without policy and rejections"), parent, role="stop"
        )
        self._context = context
        self._page = page
        self.is_asking = needs_roster(context.state)
        self.note(
            tr(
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

    def act(self) -> None:
        self._context.do(lambda flow: flow.session.waive_roster(), failed=self.fail)

    def reject(self) -> None:
        """Close the dialog and log out. If that fails, the window asks again."""
        super().reject()
        if self.is_asking and not self.isVisible():
            self.is_asking = False
            self._context.do(lambda flow: flow.session.log_out())

    def _import(self) -> None:
        def show(review: RosterReview) -> None:
            self.trouble.show_trouble(None)
            self._page().show_review(review)

        if path := ask_file(self, tr("Roster to import")):
            review = self._page().people.review_file
            self._context.do(
                lambda flow: review(flow.session.state, path),
                if_open(self, show),
                if_open(self, self.fail),
            )

    def _on_state(self, state: CoordinateState) -> None:
        if self.is_asking and not needs_roster(state):
            self.is_asking = False
            self.succeed()


def needs_roster(state: CoordinateState) -> bool:
    return isinstance(state, LoggedIn) and state.needs_roster
