# SPDX-License-Identifier: Apache-2.0
"""The set-up steps that need signed tokens: key registration and quorum values."""

from dataclasses import replace
from functools import partial
from typing import TypeVar

from PySide6.QtWidgets import QButtonGroup, QLineEdit, QWidget

from approver_gui.flows.ceremony.operations import LEAST_M, MOST_M
from approver_gui.flows.setup.config import ClusterConfig, UserConfig
from approver_gui.flows.setup.facts import Facts
from approver_gui.flows.setup.login import Login
from approver_gui.flows.setup.registration import (
    Registration,
    UserQuorumChange,
    VerifiedReply,
    pick_registration_files,
)
from approver_gui.flows.setup.steps import SetupStep
from approver_gui.hsm.types import Role
from approver_gui.signing.approval import is_reason
from approver_gui.text import Sentence
from approver_gui.tokens.approval_count import ApprovalCount
from approver_gui.ui.coordinator.fields import Fields, LoginFields
from approver_gui.ui.coordinator.pending_tokens import (
    PendingRegistration,
    PendingToken,
)
from approver_gui.ui.coordinator.setup.step_panel import SetupController, StepPanel
from approver_gui.ui.coordinator.setup.user_steps import KeyForm, configured_users
from approver_gui.ui.dialogs import SecretField
from approver_gui.ui.fields import ComboBox, RadioButton
from approver_gui.ui.layouts import hbox, vbox
from approver_gui.ui.panels import MessagePanel
from approver_gui.ui.theme import tr, translate
from approver_gui.ui.widgets import (
    Label,
    button_words,
    with_accessible_name,
)

T = TypeVar("T")


# --- Register quorum keys ----------------------------------------------------------------


class RegisterPanel(StepPanel):
    """The panel that registers each user's quorum key in a separate session."""

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "Each approver generates a key on their own computer, signs a token from the"
            " cluster with it, and returns the signed file and the public key. The private key"
            " never leaves that computer."
        )
        super().__init__(SetupStep.REGISTER, acts, tr("Register the approvers' keys"), about)
        self.list = configured_users(
            tr("Users who need a registered key"),
            tr("None. You chose not to require approvals."),
            lambda user: not self._lacks(user),
            tr("registered"),
            tr("no key registered yet"),
        )
        self.list.view.on_row_changed(self._turn)
        self.key = KeyForm(acts, self.enable)
        self.who = Label(role="question", wrap=True)
        self.login = Fields(self.enable, self._press)
        self.password = self.login.add(tr("Password (typed by the user)"), SecretField())
        self.token = PendingRegistration(acts.context, self.work)
        self.token.changed.connect(self._on_files)
        self.token.checked.connect(self._show_key)
        self.token.failed.connect(self.fail)
        self.token.ended.connect(self.enable)
        self.came = MessagePanel("read", tr("Received key"))
        self.fill(self.list, self.key, self.who, self.login, self.token, self.came)
        cancel = partial(self.run, lambda flow: flow.cancel_registration())
        self.cancel = self.add_button(tr("Cancel this token"), cancel)
        self.first = self.password

    def draw(self, facts: Facts) -> None:
        wants_key = facts.wishes.key is None and not facts.wishes.to_register
        self.key.setVisible(wants_key)
        if wants_key:
            self.key.draw()
        self.list.setVisible(not wants_key)
        self.list.show_rows(facts.wishes.to_register)
        self.token.show_registration(self.acts.flow.registration if self.acts.flow else None)
        self._select()
        self._turn()

    def _select(self) -> None:
        """Select the user being registered, or else the next user without a key."""
        wanted, lacking = self.acts.facts.wishes.to_register, self.acts.facts.unregistered()
        if asked := self.token.asked:
            who = UserConfig(asked.username, asked.role)
            self.list.view.selectRow(wanted.index(who) if who in wanted else 0)
        elif lacking and self.list.view.current() not in lacking:
            self.list.view.selectRow(wanted.index(lacking[0]))

    def _turn(self) -> None:
        who, asked = self.list.view.current(), self.token.asked
        self.login.setVisible(who is not None and asked is None and self._lacks(who))
        self.who.setVisible(who is not None and (asked is not None or self._lacks(who)))
        if who:
            template = tr("{user} logs in to register their key")
            if asked:
                template = tr("{user} signs the token and returns two files")
            self.who.show_text(template.format(user=who.username))
        for part in (self.list, self.about):
            part.setVisible(asked is None and not self.key.isVisibleTo(self))
        if asked:
            self.missing.tell("")  # the footer now shows what is needed
        self.first = self.token.hand_out if asked else self.password
        self.cancel.setVisible(asked is not None)
        self.enable()

    def _lacks(self, who: UserConfig) -> bool:
        return who in self.acts.facts.unregistered()

    def _on_files(self) -> None:
        if not self.token.files:
            self.came.tell("")
        self.enable()

    def _show_key(self, reply: VerifiedReply, doubt: Sentence | None) -> None:
        """Show the comparison words of the received key.

        A warning is added if the key is already known to belong to someone.
        """
        template = tr(
            "The fingerprint starts with the words {words}. Compare them with {user}."
        )
        user = self.token.asked.username if self.token.asked else ""
        text = template.format(words=reply.words, user=user)
        if doubt:
            text = f"{translate(doubt)}\n{text}"
        self.came.tell(text, "doubt" if doubt else "read")
        self.enable()
        self.primary.setFocus()

    def act_words(self) -> str:
        if self.key.isVisibleTo(self):
            return tr("Save these choices")
        if asked := self.token.asked:
            return button_words(tr("Register key for {user}").format(user=asked.username))
        who = self.list.view.current()
        if who is None or not self._lacks(who):
            return ""
        return button_words(tr("Request token for {user}").format(user=who.username))

    def lacks(self) -> str:
        if self.key.isVisibleTo(self):
            return self.key.lacks()
        if self.token.asked:
            missing = tr("The signed file and the public key are missing.")
            return self.token.lacks() or ("" if self.token.is_verified else missing)
        return "" if self.password.text() else tr("Ask the user to enter their password.")

    def act(self) -> None:
        if self.key.isVisibleTo(self):
            config = self.key.wishes()
            self.run(lambda flow: flow.save_wishes(config), lambda _facts: self.start())
        elif asked := self.token.asked:
            self._finish(asked.username)
        elif who := self.list.view.current():
            self._ask(who)

    def _ask(self, who: UserConfig) -> None:
        login = Login(who.username, who.role, self.password.take())

        def asked(_registration: Registration) -> None:
            self.draw(self.acts.facts)
            self.start()

        self.run(
            lambda flow: flow.begin_registration(login),
            asked,
            lambda _error: self.password.setFocus(),
            secrets=(login.password,),
        )

    def _finish(self, username: str) -> None:
        files = tuple(self.token.files.items())

        def done(_facts: Facts) -> None:
            template = tr("The key for {user} is registered and appears in the user list")
            self.said.emit(template.format(user=username))
            self.start()

        self.run(lambda flow: flow.finish_registration(*pick_registration_files(files)), done)


# --- Quorum values -----------------------------------------------------------------------

RAISE, DECLINE = range(2)
SHEET_CHECKS = ("M24", "M25")
"""The checks that reject an approval because its sheet is missing or different."""


class QuorumPanel(StepPanel):
    """The panel that saves the chosen admin quorum, then raises the quorum values.

    The quorum values are raised one at a time, and the last change needs approvals.
    """

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "M is the number of admins who must approve before a user is created, changed or"
            " deleted. If fewer than M admins can approve, user management is locked"
            " permanently. Have at least M + 2 admins. The quorum values are raised only after"
            " M admins have a registered key that is known to work."
        )
        ask = tr("Decide how many admins must approve")
        super().__init__(SetupStep.QUORUM, acts, ask, about)
        self._open: UserQuorumChange | None = None
        self._shown: ClusterConfig | None = None
        self.ways = QButtonGroup(self)
        values = [str(value) for value in range(LEAST_M, MOST_M + 1)]
        self.value = ComboBox(tr("How many admins must approve"), values)
        self.reason = with_accessible_name(
            QLineEdit(maxLength=500), tr("Reason for not requiring admin approvals")
        )
        self.reason.setPlaceholderText(tr("For example: one person manages the users"))
        self._choice = QWidget()
        self._lay_out_choice()
        self.advice = MessagePanel("doubt", tr("Recommendation"))
        self.admin = LoginFields(Role.ADMIN, tr("Admin"), self.enable, self._press)
        text = tr("Drop the admins' signed files here")
        self.token = PendingToken(acts.context, self.work, text)
        self.counted = Label(role="strong", wrap=True)
        self.fill(self._choice, self.advice, self.admin, self.counted, self.token)
        cancel = partial(self.run, lambda flow: flow.cancel_user_value())
        self.cancel = self.add_button(tr("Cancel this token"), cancel)
        self.value.currentIndexChanged.connect(lambda _at: self._changed())
        self.reason.textChanged.connect(lambda _text: self._changed())
        self.reason.returnPressed.connect(self._press)
        self.token.brought.connect(self._bring)
        self.token.failed.connect(self.fail)
        self.token.ended.connect(self.enable)

    def _lay_out_choice(self) -> None:
        raised = RadioButton(tr("Admin quorum (M):"))
        declined = RadioButton(tr("No approvals for user management, because:"))
        for at, radio in ((RAISE, raised), (DECLINE, declined)):
            self.ways.addButton(radio, at)
        reason = hbox(self.reason, margin=(24, 0, 0, 0))
        vbox(self._choice, hbox(raised, self.value, None), declined, reason, spacing=12)
        raised.setChecked(True)
        self.ways.idToggled.connect(lambda _id, _on: self._changed())
        self.first = raised

    def draw(self, facts: Facts) -> None:
        if facts.wishes != self._shown:
            self._shown = facts.wishes
            self._show_config(facts.wishes)
        opened = self._open = self.acts.flow.user_value if self.acts.flow else None
        self.token.show_token(opened)
        self.counted.setVisible(opened is not None)
        if opened:
            self._count(opened.tally)
        self.cancel.setVisible(opened is not None)
        able = [admin.username for admin in facts.wishes.admins if facts.user(admin)]
        self.admin.user.offer_names(able)
        self._changed()

    def _show_config(self, config: ClusterConfig) -> None:
        if config.admin_quorum:
            self.ways.button(RAISE).setChecked(True)
            self.value.setCurrentText(str(config.admin_quorum))
        elif config.declined:
            self.ways.button(DECLINE).setChecked(True)
            self.reason.setText(config.declined)

    def _changed(self) -> None:
        is_raise = self.ways.checkedId() == RAISE
        self.value.setEnabled(is_raise)
        self.reason.setEnabled(not is_raise)
        config = self._config()
        problems = config.problems()
        lines = [
            translate(message) for message in (*problems, *replace(config, key=None).advice())
        ]
        if problems:
            lines.append(
                tr('Add admins in the "Users and roles" step, or choose a smaller number.')
            )
        self.advice.tell(" ".join(lines) if is_raise else "")
        is_raisable = self._is_kept() and is_raise and self._open is None
        is_done = self.view is None or self.view.is_behind
        self.admin.setVisible(is_raisable and not is_done)
        self._choice.setVisible(self._open is None)
        self.enable()

    def _config(self) -> ClusterConfig:
        """Return a copy of the cluster configuration with this form's quorum decision."""
        before = self.acts.facts.wishes
        if self.ways.checkedId() == RAISE:
            return replace(before, admin_quorum=int(self.value.currentText()), declined="")
        return replace(before, admin_quorum=None, declined=self.reason.text().strip())

    def _is_kept(self) -> bool:
        config = self._config()
        is_decided = bool(config.admin_quorum or config.declined)
        return is_decided and config == self.acts.facts.wishes

    def _count(self, tally: ApprovalCount) -> None:
        template = tr("Approvals: {count} of {needed}")
        needed = self.acts.facts.wishes.admin_quorum or 0
        lines = [template.format(count=needed - tally.missing, needed=needed)]
        lines += [
            translate(finding.words)
            for finding in tally.findings
            if finding.check_id in SHEET_CHECKS
        ]
        self.counted.show_text("\n".join(lines))

    def is_open(self) -> bool:
        """Return whether this step still has work to do.

        It does if the quorum decision is unsaved or a quorum value has not been raised yet.
        """
        if self.acts.flow is None or not self.acts.facts.is_activated:
            return False
        return not self._is_kept() or super().is_open()

    def act_words(self) -> str:
        if self._open:
            return tr("Raise user service quorum")
        if not self._is_kept():
            return tr("Save decision")
        if self.acts.flow and self.acts.flow.needs_user_value:
            return tr("Request token for user service quorum")
        value = self.acts.facts.wishes.admin_quorum
        return tr("Raise quorum values to {value}...").format(value=value) if value else ""

    def lacks(self) -> str:
        if self._open:
            missing = tr("More approvals are needed.") if self._open.tally.missing else ""
            return self.token.lacks() or missing
        if not self._is_kept():
            if problems := self._config().problems():
                return translate(problems[0])
            if self.ways.checkedId() == DECLINE and not is_reason(self.reason.text()):
                return tr("Enter a reason. It appears in the journal and the report.")
            return ""
        return self.admin.lacks()

    def act(self) -> None:
        if self._open:
            self.run(lambda flow: flow.finish_user_value())
        elif not self._is_kept():
            config = self._config()
            self.run(lambda flow: flow.save_wishes(config))
        else:
            self._raise(self.admin.login())

    def _raise(self, login: Login) -> None:
        def begun(_change: UserQuorumChange) -> None:
            self.admin.password.clear()
            self.draw(self.acts.facts)

        secrets = (login.password,)
        if self.acts.flow and self.acts.flow.needs_user_value:
            self.run(lambda flow: flow.begin_user_value(login), begun, secrets=secrets)
        else:
            self.run(lambda flow: flow.set_quorum_values(login), secrets=secrets)

    def _bring(self, files: list[tuple[str, bytes]]) -> None:
        opened = self._open
        if opened is None:
            return

        def done(tally: ApprovalCount) -> None:
            self._count(tally)
            self.enable()

        self.token.drop.show_names([name for name, _data in files])
        self.run(lambda _flow: opened.add(files), done)
