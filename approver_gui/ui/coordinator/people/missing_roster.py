# SPDX-License-Identifier: Apache-2.0
"""The questions at a login to a cluster whose roster is not on this computer."""

from collections.abc import Callable

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.model import CoordinatorState, LoggedIn
from approver_gui.flows.ceremony.session import may_be_first_use, record_answer
from approver_gui.flows.people.roster import RosterReview
from approver_gui.ui.controls.dialogs import TaskDialog, ask_file, if_open
from approver_gui.ui.controls.layouts import FlowLayout, vbox
from approver_gui.ui.controls.page_stack import scaled
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.widgets import Label, RadioButton, button
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.coordinator.people.team_page import TeamPage

INDENT = 26  # the width of a radio button's indicator, in pixels


class FirstLoginDialog(TaskDialog):
    """A dialog that asks whether the team has had a roster. No answer is preselected."""

    def __init__(self, parent: QWidget) -> None:
        question = tr("Has your team used Approver GUI with this cluster before?")
        super().__init__(question, tr("Continue"), parent)
        self.no = self._answer(
            tr("No, this is the first time"), tr("Next, add the approvers' public keys.")
        )
        self.yes = self._answer(
            tr("Yes, on this or another computer"),
            tr(
                "Next, restore the records, so that your approval policy and earlier rejections"
                " still apply."
            ),
        )
        self.cancel.setText(tr("Log out"))

    def _answer(self, text: str, next_step: str) -> RadioButton:
        answer = RadioButton(text)
        answer.setAccessibleDescription(next_step)
        answer.toggled.connect(lambda _on: self.refresh())
        remark = Label(next_step, role="muted", wrap=True)
        remark.setContentsMargins(scaled(INDENT), 0, 0, 0)
        self.put_above(vbox(None, answer, remark, spacing=2))
        return answer

    def missing_input(self) -> str:
        return "" if self.no.isChecked() or self.yes.isChecked() else tr("Choose an answer.")

    def entered_values(self) -> bool:
        return self.yes.isChecked()


class NoRosterDialog(TaskDialog):
    """A dialog that stays open until there is a roster, it is waived, or the user logs out."""

    def __init__(
        self, context: CoordinatorContext, page: Callable[[], TeamPage], parent: QWidget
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
        is_needed = needs_roster(self._context.state) and self._window.isVisible()
        self._is_asking = is_needed and is_open_question
        if self._is_asking:
            dialog = FirstLoginDialog(self._window)
            dialog.rejected.connect(self._log_out)
            dialog.open_for(lambda used_before: self._answer(dialog, used_before=used_before))
        elif is_needed:
            NoRosterDialog(self._context, self._page, self._window).open()

    def _log_out(self) -> None:
        """Log out, unless the session has ended. If that fails, the window asks again."""
        self._is_asking = False
        self._context.do(
            lambda flow: isinstance(flow.session.state, LoggedIn) and flow.session.log_out()
        )

    def _answer(self, dialog: FirstLoginDialog, *, used_before: bool) -> None:
        def record(flow: CoordinatorFlow) -> None:
            flow.session.set_state(
                record_answer(
                    flow.session.journal, flow.session.require_login(), used_before=used_before
                )
            )

        def done(_none: None) -> None:
            dialog.succeed()
            self._open(False)
            if not used_before:
                self._add_keys()

        self._context.do(record, done, dialog.fail)


def needs_roster(state: CoordinatorState) -> bool:
    return isinstance(state, LoggedIn) and state.needs_roster
