# SPDX-License-Identifier: Apache-2.0
"""The dialog that requests the policy change which repairs a forked or outdated roster."""

from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.model import LoggedIn
from approver_gui.flows.cluster.roster_errors import ForkedPolicyError
from approver_gui.flows.gate.objections import decide
from approver_gui.flows.people.policy import PolicyEditor, WantedPolicy, renewed_policy
from approver_gui.flows.people.roster_check import OutdatedRosterError
from approver_gui.tokens.policy import change_of, question
from approver_gui.tokens.policy_token import PolicyToken
from approver_gui.ui.controls.dialogs import TaskDialog, ask_new_file, if_open
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.coordinator.context import CoordinatorContext

Draft = Callable[[PolicyEditor, str], PolicyToken]  # the second argument is the requester


class RosterRepairDialog(TaskDialog):
    """A dialog that explains a refusal and saves the change that resolves it for approval."""

    def __init__(
        self,
        context: CoordinatorContext,
        error: ApproverError,
        draft: Draft,
        show_status: Callable[[str], None],
        parent: QWidget,
    ) -> None:
        super().__init__(translate(error.title), tr("Save file for approvers..."), parent)
        self._context = context
        self._draft = draft
        self._show_status = show_status
        self._changing = PolicyEditor(context.roster_file, context.journal, context.clock)
        self.note(translate(error.detail))
        self.change = MessagePanel("doubt")
        self.put_above(self.change)
        username = context.state.user.username if isinstance(context.state, LoggedIn) else ""
        self.asked_by = self.field(
            tr("Your HSM user name"), QLineEdit(username, readOnly=bool(username))
        )
        context.do(
            lambda flow: self._drafted(flow, "anyone"),
            if_open(self, self._show),
            if_open(self, self.fail),
        )

    def _drafted(self, flow: CoordinatorFlow, requester: str) -> PolicyToken:
        self._changing.refresh_users(flow)
        return self._draft(self._changing, requester)

    def _show(self, token: PolicyToken) -> None:
        self.change.show_or_hide(translate(question(change_of(token))))

    def submit(self) -> None:
        path = ask_new_file(self, tr("Save the file for the approvers"), "rules.unsigned.json")
        if path is None:
            self.finish_step()
            return
        requester = self.asked_by.text()

        def write(flow: CoordinatorFlow) -> bool:
            token = self._drafted(flow, requester)
            if not change_of(token).before.is_free:
                self._changing.hand_out(token, path)
                return False
            # There are no rules, so no one need approve.
            self._changing.put_into_force(token, decide((), "", ()))
            if isinstance(flow.session.state, LoggedIn):
                flow.reload_roster()
            return True

        def written(is_adopted: bool) -> None:
            self.succeed()
            template = tr("Send {path} to the approvers, then add their signed files here")
            self._show_status(
                tr("The roster was changed") if is_adopted else template.format(path=path)
            )

        self._context.do(write, written, self.fail)


def offer_join(
    context: CoordinatorContext,
    error: ApproverError,
    path: Path,
    show_status: Callable[[str], None],
    parent: QWidget,
) -> bool:
    """Offer to join the policies if an import failed because of a fork. Return whether so."""
    if not isinstance(error, ForkedPolicyError):
        return False

    def draft(changing: PolicyEditor, requester: str) -> PolicyToken:
        return changing.draft_join(path, requester, "")

    dialog = RosterRepairDialog(context, error, draft, show_status, parent)
    dialog.note(
        tr(
            "To join them, have this change approved. It gives this computer the rules and"
            " people of the other roster. Then pin this roster on any executor, and import the"
            " roster with the higher policy number everywhere."
        )
    )
    dialog.note(
        tr("If the team has reset the policy, see Reset the policy in the help instead.")
    )
    dialog.open()
    return True


def offer_removal(
    context: CoordinatorContext,
    error: ApproverError,
    wanted: WantedPolicy,
    show_status: Callable[[str], None],
    parent: QWidget,
) -> bool:
    """Offer to omit deleted users if a request failed because of them. Return whether so."""
    if not isinstance(error, OutdatedRosterError):
        return False

    def draft(changing: PolicyEditor, requester: str) -> PolicyToken:
        roster = replace(context.roster_file.load(), policy=wanted.policy)
        policy = renewed_policy(roster, error.deleted)
        return changing.draft(
            replace(wanted, policy=policy, requester=requester), error.deleted
        )

    dialog = RosterRepairDialog(context, error, draft, show_status, parent)
    dialog.asked_by.setText(wanted.requester)
    dialog.open()
    return True
