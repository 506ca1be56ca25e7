# SPDX-License-Identifier: Apache-2.0
"""The People page: the approvers, their keys and last tests, and the policy."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from typing import TypeVar

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QWidget

from approver_gui.flows.ceremony.ceremony import LoggedIn, SignedOut
from approver_gui.flows.ceremony.coordinator import CoordinateFlow
from approver_gui.flows.files import read_file
from approver_gui.flows.people.policy import PolicyApprovals, PolicyChanging, policy_request
from approver_gui.flows.people.roster import (
    RosterChanges,
    RosterReview,
    loss_consequences,
    shown,
    user_status,
    warnings,
)
from approver_gui.flows.setup.registration import RegisteredKey
from approver_gui.hsm.types import Role
from approver_gui.keys.roster import Roster, RosterUser, present_terms
from approver_gui.text import Sentence, first_words, local_time
from approver_gui.tokens.operation_file import MAX_FILE_BYTES
from approver_gui.tokens.voters import Policy
from approver_gui.ui.controls.blocks import Disclosure
from approver_gui.ui.controls.dialogs import TaskDialog, ask_file, ask_files, ask_new_file
from approver_gui.ui.controls.layouts import FlowLayout, TurningSplitter, hbox, vbox, widget_of
from approver_gui.ui.controls.page_stack import ScrollArea
from approver_gui.ui.controls.panels import MessageBar, MessagePanel, Panel, empty_panel
from approver_gui.ui.controls.tables import Column, Table, TableToolBar, verdict_column
from approver_gui.ui.controls.theme import mark_name, tr, translate
from approver_gui.ui.controls.widgets import (
    DigestLabel,
    Icon,
    Label,
    button,
    set_accessible,
    set_property,
)
from approver_gui.ui.controls.worker import Worker
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.coordinator.people_dialogs import (
    PersonDialog,
    PolicyApprovalsDialog,
    PolicyDialog,
    RegisterDialog,
    RemoveKeyDialog,
    RemovePersonDialog,
    ReviewDialog,
    policy_words,
)
from approver_gui.ui.shell.window import Page

# --- Approval policy ---


class PolicyPanel(Panel):
    """A panel that shows the policy requirements beyond the cluster's quorum."""

    def __init__(self, page: "PeoplePage") -> None:
        super().__init__("read")
        self._page, self._context = page, page.context
        keeper, journal = self._context.keeper, self._context.journal
        self._changing = PolicyChanging(keeper, journal, self._context.clock)
        self._files: list[tuple[str, bytes]] = []
        self._words = Label(wrap=True)
        self.add = button(tr("Add approvals..."), self.add_approvals)
        self.change = button(tr("Change policy..."), self.change_policy)
        title = Label(tr("Approval policy (in addition to the quorum)"), role="strong")
        column = vbox(None, title, self._words, spacing=4)
        margin = (14, 10, 14, 10)
        self.setLayout(hbox(column, self.add, self.change, spacing=12, margin=margin, grows=0))

    def show_roster(self, roster: Roster) -> None:
        terms, text = present_terms(roster), policy_words(roster.policy)
        if roster.steps and not terms.is_free:
            template = tr("Policy number {number}. {count} people must approve any change.")
            more = template.format(number=roster.policy_number, count=terms.to_change)
            text = f"{text} {more}"
        self._words.show_text(text)
        self.add.setVisible(self._needs_approvals())
        self.setAccessibleName(text)

    def _needs_approvals(self) -> bool:
        has_cluster = self._context.keeper.cluster is not None
        return has_cluster and not present_terms(self._page.roster).is_free

    def change_policy(self) -> None:
        """Open the dialog for editing the policy or proposing a change for approval."""
        kept, state = self._page.roster, self._context.state
        to_change = present_terms(kept).to_change if self._needs_approvals() else 0
        who = state.who.username if isinstance(state, LoggedIn) else ""
        dialog = PolicyDialog(kept.policy, kept, self, to_change=to_change, requester=who)
        dialog.open_for(partial(self._take, dialog))

    def _take(self, dialog: PolicyDialog, policy: Policy) -> None:
        kept = self._page.roster
        gets_number = not kept.steps and policy == kept.policy
        if self._needs_approvals() and not gets_number:
            self._ask(dialog, policy)
        else:
            self._page.carry_out(dialog, partial(self._page.people.set_policy, policy))

    def _ask(self, dialog: PolicyDialog, policy: Policy) -> None:
        name = f"rules-{self._page.roster.policy_number + 1}.unsigned.json"
        path = ask_new_file(dialog, tr("Save the file for the approvers"), name)
        if path is None:
            dialog.go_on()
            return
        proposal = policy_request(policy, self._context.state, dialog.reason.text())
        proposal = replace(proposal, requester=dialog.asked_by.text())

        def write() -> None:
            self._changing.hand_out(self._changing.draft(proposal), path)

        def written(_none: None) -> None:
            dialog.succeed()
            template = tr("Send {path} to the approvers, then add their signed files here")
            self._page.said.emit(template.format(path=path))

        self._context.worker.run(write, written, dialog.fail)

    def add_approvals(self) -> None:
        self._files.clear()
        self._collect()

    def _collect(self, dialog: PolicyApprovalsDialog | None = None) -> None:
        paths = ask_files(self, tr("Open signed files for a policy change"))
        if not paths:
            return

        def read() -> PolicyApprovals:
            new = [(path.name, read_file(path, MAX_FILE_BYTES)) for path in paths]
            approvals = self._changing.collect([*self._files, *new])
            self._files += new
            return approvals

        show = dialog.show_collected if dialog else self._open
        failed = dialog.fail if dialog else self._page.trouble.show_trouble
        self._context.worker.run(read, show, failed)

    def _open(self, approvals: PolicyApprovals) -> None:
        dialog = PolicyApprovalsDialog(approvals, self)
        dialog.more.clicked.connect(lambda: self._collect(dialog))
        dialog.open_for(lambda _none: self._put_into_force(dialog))

    def _put_into_force(self, dialog: PolicyApprovalsDialog) -> None:
        step = partial(self._page.people.put_into_force, self._changing, dialog.collected.token)
        self._page.carry_out(dialog, step)


# --- User details ---

FINGERPRINT_WORDS = 32


class PersonPanel(ScrollArea):
    """A panel with one user's details and the actions available for that user.

    It scrolls if the window is not tall enough.
    """

    def __init__(self, *, can_register: bool) -> None:
        holder = QWidget()
        super().__init__(holder)
        self.member: RosterUser | None = None
        self._can_register = can_register
        self._mark, self._name = Icon("waiting"), Label(role="question")
        self._role, self._person = Label(role="muted", wrap=True), Label(wrap=True)
        self._proof = Label(role="muted", wrap=True)
        self._caption = Label(tr("Fingerprint words"), role="small", wrap=True)
        self._words = Label(role="strong", wrap=True)
        self._digest = DigestLabel(words=FINGERPRINT_WORDS)
        self.in_full = Disclosure(tr("Full fingerprint"), self._digest)
        self._advice = Label(role="small", wrap=True)
        self.add, self.person = button(""), button(tr("Assign person..."))
        self.register = button(tr("Register a key..."))
        self.retire = button(tr("Remove person..."))
        self.remove = button(tr("Remove key..."), role="stop")
        self.acts = (self.add, self.person, self.register, self.retire, self.remove)
        self.panel = Panel("read")
        title = hbox(self._mark, self._name, self._role, grows=2)
        facts = (self._person, self._proof, self._caption, self._words, self.in_full)
        vbox(self.panel, title, *facts, self._advice, FlowLayout(*self.acts), margin=16)
        vbox(holder, self.panel, None)

    def show_member(self, member: RosterUser | None, *, uses_executor: bool = False) -> None:
        self.member = member
        for control in (self.register, self.retire):
            control.setEnabled(not uses_executor)
        self.panel.setVisible(member is not None)
        if member is None:
            return
        verdict, status = user_status(member)
        self._mark.draw(mark_name(verdict))
        self._name.show_text(member.username)
        role = member.role or tr("unknown role")
        self._role.show_text(f"{role} \u00b7 {translate(status)}")
        self._person.show_text(member.person or tr("No person is recorded for this user."))
        proof = tr("This key has not been tested yet. Run a drill.")
        if member.proven_at:
            when = local_time(member.proven_at)
            proof = tr("This key was last used successfully on {when}.").format(when=when)
        self._proof.show_text(proof)
        for part in (self._caption, self._proof, self._words, self.in_full, self.remove):
            part.setVisible(member.key is not None)
        knows_role = member.role in (Role.ADMIN, Role.CRYPTO_USER)
        can_register = self._can_register and knows_role
        self.register.setVisible(can_register)
        again, first = tr("Register a new key..."), tr("Register a key...")
        self.register.setText(again if member.is_registered else first)
        self.add.setText(tr("Change key...") if member.key else tr("Add public key..."))
        is_next = can_register and not (member.key or member.is_registered or uses_executor)
        set_property(self.register, "role", "primary" if is_next else "")
        set_property(self.add, "role", "" if member.key or is_next else "primary")
        advice = _key_advice(member) if can_register else ""
        if uses_executor:
            advice = tr("The executor does not register keys or delete users.")
        self._advice.tell(advice)
        spoken = ""
        if member.key:
            self._digest.show_digest(member.key.fingerprint())
            spoken = first_words(member.key.fingerprint())
            self._words.show_text(spoken)
        description = (
            f"{self._role.text()}. {self._person.text()} {self._proof.text()} {spoken}"
        )
        set_accessible(self.panel, member.ident, description.strip())
        for control in self.acts:
            control.setAccessibleName(f"{control.text()} {member.username}")


def _key_advice(member: RosterUser) -> str:
    """Explain the difference between changing a key in the roster and on the cluster."""
    if member.key:
        return tr(
            "Changing the key affects only the roster on this computer. Registering a key also"
            " stores it on the cluster, and the user must log in here."
        )
    if member.is_registered:
        return tr(
            "This user already has a key on the cluster. Add its public key to the roster, so"
            " that approvals can be verified here. Register a new key only to replace it."
        )
    return tr(
        "Register a key to store it on the cluster and in the roster. The user must log in"
        " here. Add a public key only if it is registered on the cluster in another way."
    )


# --- Page ---

T = TypeVar("T")

WIDTHS, HEIGHTS, BOTH_PX = (520, 400), (200, 280), 660
"""The sizes of the user table and the details panel, in pixels.

BOTH_PX is the minimum width at which they fit side by side.
"""
SPARE = (4, 3, 2)
"""The columns that the details panel repeats: last test, person and role."""
MAX_WARNINGS = 4


class PinnedRosterNote(Label):
    """The note that an executor has its own roster. While it is visible, F1 explains it."""


class PeoplePage(Page):
    """The page with the user table and the selected user's details.

    Every action opens a dialog.
    """

    deletion_asked = Signal(object)  # the user to delete

    def __init__(self, context: CoordinatorContext) -> None:
        super().__init__()
        self.context = context
        self.people = RosterChanges(context.keeper)
        self.roster = Roster()
        self._kept: Roster | None = None
        self._chosen = ""
        self.load = button(tr("Import roster..."), self.import_roster)
        self.export = button(tr("Export roster..."), self.export_roster)
        title = Label(tr("Who can approve"), role="headline")
        self.trouble, self.warnings = MessageBar(), MessagePanel("doubt")
        self.table = Table(_columns(), tr("Users"), one_line=True)
        self.table.spare = SPARE
        self.rows = self.table.rows
        self.table.on_row_changed(self._choose)
        self._checker = Worker(self)  # checking a large roster would block the window
        self.bar = TableToolBar(self.table, "people")
        self.bar.arranged.connect(self._select_chosen)
        list_panel = widget_of(vbox(None, self.bar, self.table, spacing=4, grows=1))
        self.panel = PersonPanel(can_register=context.meeting is not None)
        actions = (self.add_key, self.name_person, self.register, self.retire, self.remove_key)
        for pressed, action in zip(self.panel.acts, actions, strict=True):
            pressed.clicked.connect(partial(self._do_with_chosen, action))
        self._both = TurningSplitter(
            list_panel, self.panel, widths=WIDTHS, heights=HEIGHTS, wide=BOTH_PX, grows=0
        )
        text = tr(
            "Log in to the cluster to list its users, then add the public key that each of"
            " them registered. You can also import a previously exported roster."
        )
        self._empty = empty_panel(tr("No users yet"), text)
        self.policy_panel = PolicyPanel(self)
        self.bar.report_to(self.said, self.trouble)
        above = FlowLayout(title, self.load, self.export, apart=2)
        text = tr(
            "Changes here affect only this computer. The executor counts approvals with its own"
            " pinned roster, which is changed on its host with approver-gui executor update."
        )
        self.executor_note = PinnedRosterNote(text, role="muted", wrap=True)
        top = vbox(None, above, self.executor_note, spacing=4)
        layout = vbox(self, top, self.trouble, self.warnings, spacing=16, margin=24)
        layout.addWidget(self._both, 1)
        layout.addWidget(self._empty, 1, Qt.AlignmentFlag.AlignTop)
        layout.addWidget(self.policy_panel)
        self.executor_note.setVisible(context.uses_executor)
        context.state_changed.connect(self._take)
        self._render()

    # --- Actions ---

    def read(self) -> None:
        self._do(lambda _flow: self.people.load(), self._keep)

    def import_roster(self) -> None:
        """Ask for a roster file and review it before it replaces the current roster."""
        if path := ask_file(self, tr("Roster to import")):
            self._do(lambda flow: self.people.review_file(flow.state, path), self._review)

    def export_roster(self) -> None:
        if path := ask_new_file(self, tr("Export roster"), "roster.json"):
            message = tr("Roster saved to {path}").format(path=path)
            self.trouble.show_trouble(None)
            self._do(
                lambda _flow: self.people.export(path), lambda _none: self.said.emit(message)
            )

    def _do_with_chosen(self, action: Callable[[RosterUser], None], *_clicked: object) -> None:
        if self.panel.member:
            action(self.panel.member)

    def add_key(self, member: RosterUser) -> None:
        title = tr("Open the public key of {user} (PEM)").format(user=member.username)
        if path := ask_file(self, title):
            self._do(lambda _flow: self.people.review_key(member, path), self._review)

    def name_person(self, member: RosterUser) -> None:
        self._ask(PersonDialog(member, self), partial(self.people.name_person, member))

    def register(self, member: RosterUser) -> None:
        at_tool = self.context.at_tool()
        if at_tool is None:
            self.said.emit(tr("Connect to the cluster first"))
            return
        dialog = RegisterDialog(member, at_tool, self.context, self)

        def done(registered: RegisteredKey) -> None:
            self.said.emit(translate(registered.words))
            self._do(lambda flow: flow.survey(), lambda _state: self.read())

        dialog.registered.connect(done)
        dialog.open()

    def retire(self, member: RosterUser) -> None:
        """Show the effects of removing a user, then offer to delete the user."""
        state = self.context.state
        cluster_state = None if isinstance(state, SignedOut) else state.survey
        dialog = RemovePersonDialog(
            member,
            loss_consequences(member, cluster_state) if cluster_state else (),
            is_admin=isinstance(state, LoggedIn) and state.who.role == Role.ADMIN,
            parent=self,
        )
        dialog.open_for(lambda _none: self.deletion_asked.emit(member))

    def remove_key(self, member: RosterUser) -> None:
        remove = self.people.remove_key
        self._ask(RemoveKeyDialog(member, self), lambda _none, flow: remove(member, flow))

    def _review(self, review: RosterReview) -> None:
        self.trouble.show_trouble(None)
        if review.proposed.items:
            self._ask(ReviewDialog(review, self), partial(self.people.accept, review))
        else:
            self.said.emit(tr("The file contains no changes to the roster"))

    def _ask(self, dialog: TaskDialog, step: Callable[[T, CoordinateFlow], Roster]) -> None:
        dialog.open_for(lambda value: self.carry_out(dialog, partial(step, value)))

    def carry_out(self, dialog: TaskDialog, step: Callable[[CoordinateFlow], Roster]) -> None:
        def done(roster: Roster) -> None:
            dialog.succeed()
            self._keep(roster)
            self.said.emit(tr("The roster was changed"))

        self.context.do(step, done, dialog.fail)

    def _do(self, step: Callable[[CoordinateFlow], T], done: Callable[[T], None]) -> None:
        self.context.do(step, done, self.trouble.show_trouble)

    # --- Roster state ---

    def _keep(self, roster: Roster) -> None:
        self.trouble.show_trouble(None)
        self._kept = roster
        self._take()

    def _take(self) -> None:
        """Update the page if the roster has changed.

        The roster is taken from the cluster state or from the roster file.
        """
        if self._kept is not None:
            roster = shown(self.context.state, self._kept)
            if roster is not self.roster:
                self.roster = roster
                self._render()
        self._render_panel()

    def showEvent(self, event: QShowEvent) -> None:
        """Reload the roster when the page is shown, in case another program changed it."""
        super().showEvent(event)
        self.read()

    # --- Rendering ---

    def _render(self) -> None:
        members = self.roster.members
        check = partial(warnings, self.context.state, self.roster)
        self._checker.run(check, self._show_warnings, self.trouble.show_trouble)
        self.policy_panel.show_roster(self.roster)
        self._both.setVisible(bool(members))
        self._empty.setVisible(not members)
        self.export.setEnabled(self._kept is not None)
        self.bar.show_rows(members)
        self.table.fit_to(members)

    def _show_warnings(self, warnings: Sequence[Sentence]) -> None:
        lines = [translate(warning) for warning in warnings[:MAX_WARNINGS]]
        if len(warnings) > MAX_WARNINGS:
            lines.append(tr("And {count} more.").format(count=len(warnings) - MAX_WARNINGS))
        self.warnings.tell("\n".join(lines))

    def _select_chosen(self) -> None:
        self._chosen = self.bar.reselect(lambda member: member.ident, self._chosen)
        self._render_panel()

    def _choose(self) -> None:
        if current := self.table.current():
            self._chosen = current.ident
            self._render_panel()

    def _render_panel(self) -> None:
        selected = next(
            (member for member in self.roster.members if member.ident == self._chosen), None
        )
        uses_executor = self.context.uses_executor
        self.executor_note.setVisible(uses_executor)
        self.panel.show_member(selected, uses_executor=uses_executor)


def _columns() -> tuple[Column[RosterUser], ...]:
    return (
        verdict_column(
            tr("Status"),
            lambda member: translate(user_status(member)[1]),
            lambda member: user_status(member)[0],
        ),
        Column(tr("User"), lambda member: member.username),
        Column(tr("Role"), lambda member: member.role or tr("unknown")),
        Column(tr("Person"), lambda member: member.person or tr("not assigned")),
        Column(tr("Key last tested"), proved),
    )


def proved(member: RosterUser) -> str:
    if member.key is None:
        return ""
    return local_time(member.proven_at)[:10] if member.proven_at else tr("never")
