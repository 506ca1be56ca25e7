# SPDX-License-Identifier: Apache-2.0
"""The set-up steps that follow cluster initialisation.

They configure the host, activate the cluster, create the users, generate the key and run a
rehearsal.
"""

import getpass
from collections.abc import Callable
from dataclasses import replace
from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.flows.ceremony.operations import NewKeyConfig
from approver_gui.flows.cluster_connection import Embedded, Local, OverSsh
from approver_gui.flows.people.policy import has_rules
from approver_gui.flows.setup.config import (
    FIRST_ADMIN,
    ROLES_TABLE,
    ClusterConfig,
    RoleOfUser,
    UserConfig,
    suggestion,
)
from approver_gui.flows.setup.facts import Facts
from approver_gui.flows.setup.flow import HostPlan, SetupFlow
from approver_gui.flows.setup.login import Login
from approver_gui.flows.setup.steps import SetupStep, StepStatus, sheet_rule
from approver_gui.flows.setup.tool import security_group_note
from approver_gui.hsm.types import MAX_LABEL_CHARACTERS, Role
from approver_gui.keys.passphrase import LABEL as LABEL_FIELD
from approver_gui.keys.passphrase import refuse_secret_in
from approver_gui.signing.checks import Verdict
from approver_gui.text import safe_text
from approver_gui.tokens.voters import Policy
from approver_gui.ui.coordinator.cluster_page import TitledTable
from approver_gui.ui.coordinator.connect_page import ROLES
from approver_gui.ui.coordinator.fields import (
    CommandLines,
    Fields,
    LoginFields,
    NewHsmPasswordField,
)
from approver_gui.ui.coordinator.operation_forms import NewKeyForm
from approver_gui.ui.coordinator.setup.cluster_step import HsmDialog
from approver_gui.ui.coordinator.setup.step_panel import SetupController, SetupDialog, StepPanel
from approver_gui.ui.dialogs import SecretField
from approver_gui.ui.fields import CheckBox, ComboBox
from approver_gui.ui.layouts import FlowLayout, vbox
from approver_gui.ui.panels import MessagePanel
from approver_gui.ui.tables import Column
from approver_gui.ui.theme import mark, tr, translate
from approver_gui.ui.widgets import Label, button, button_words

LEAST_HSMS = 2
"""The minimum number of HSMs that a key must be on.

Source: AWS CloudHSM User Guide, "Key synchronization".
"""


class HostPanel(StepPanel):
    """The panel that previews and then runs the commands on the cloudhsm-cli host."""

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "cloudhsm-cli uses the issuing certificate to trust the cluster, and cannot"
            " connect without it."
        )
        super().__init__(SetupStep.HOST, acts, tr("Install customerCA.crt"), about)
        self.address = ComboBox()
        self.address.setEditable(True)
        if line := self.address.lineEdit():
            line.editingFinished.connect(self._plan)
        self.fields = Fields(self._plan)
        self.fields.add(tr("HSM address"), self.address)
        self.lines = CommandLines(tr("Commands to be run"))
        self.by_hand = CommandLines(tr("Manual commands"))
        self.advice = MessagePanel("doubt", tr("Recommendation"))
        self.network = MessagePanel("note", tr("Security group"))
        self.fill(self.network, self.fields, self.by_hand, self.lines, self.advice)
        self.add_look_again()
        self._planned: tuple[object, ...] = ()

    def draw(self, facts: Facts) -> None:
        hsms = facts.described.hsms if facts.described else ()
        known = [safe_text(hsm.address) for hsm in hsms if hsm.address]
        if known and known != [self.address.itemText(at) for at in range(self.address.count())]:
            self.address.clear()
            self.address.addItems(known)
        target = self.acts.target
        self.fields.setVisible(target is not None and not target.is_rehearsal)
        note = security_group_note(facts, is_rehearsal=bool(target and target.is_rehearsal))
        self.network.tell(translate(note))
        if facts.issuer and target:
            self._plan()
        else:
            self.lines.show_lines(())
            self.by_hand.show_lines(())

    def _typed(self) -> str:
        return self.address.currentText().strip() if self.fields.isVisibleTo(self) else ""

    def _plan(self) -> None:
        facts, flow, address = self.acts.facts, self.acts.flow, self._typed()
        wanted = (facts.cluster_id, facts.issuer, address)
        if flow and facts.issuer and wanted != self._planned:
            self._planned = wanted
            run = self.acts.context.worker.run
            run(lambda: flow.host_plan(address), self._show_plan, self.fail)

    def _show_plan(self, plan: HostPlan) -> None:
        pairs = [(f"# {translate(step.words)}", step.line) for step in plan.steps]
        self.lines.show_lines([line for pair in pairs for line in pair if line], self._where())
        caption = tr(
            "If this account lacks permission, run these commands in a terminal on this"
            " computer. sudo asks for your password there. Then click Refresh."
        )
        self.by_hand.show_lines(plan.by_hand, caption)
        self.advice.tell("\n".join(translate(finding.words) for finding in plan.advice))

    def _where(self) -> str:
        match self.acts.target and self.acts.target.connection:
            case OverSsh(prefix):
                template = tr("Commands that the button runs on {host}, as the SSH login user")
                return template.format(host=safe_text(prefix[-1]))
            case Local():
                template = tr("Commands that the button runs on this computer, as {user}")
                return template.format(user=safe_text(getpass.getuser()))
            case Embedded():
                return tr("What the button does in the embedded cluster's folder")
            case _:
                return tr("Commands to be run")

    def act_words(self) -> str:
        if self.acts.target and self.acts.target.is_rehearsal:
            return tr("Install customerCA.crt")
        return tr("Install customerCA.crt and configure cloudhsm-cli")

    def lacks(self) -> str:
        target = self.acts.target
        if self.acts.facts.issuer is None:
            return tr("The issuing certificate is missing. Import it first.")
        if target and not target.is_rehearsal and not self._typed():
            return tr("Enter the address of an HSM.")
        return ""

    def act(self) -> None:
        address = self._typed()
        self.run(lambda flow: flow.place_at_host(address))


class ActivatePanel(StepPanel):
    """The panel that activates the cluster with the first admin's password."""

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "The person who will be the first admin, {admin}, enters a password here. Write it"
            " down and keep it in a safe. It is sent to the cloudhsm-cli prompt and never"
            " appears on a command line."
        ).format(admin=FIRST_ADMIN)
        super().__init__(SetupStep.ACTIVATE, acts, tr("Activate the cluster"), about)
        self.password = NewHsmPasswordField(self.enable)
        self.password.again.returnPressed.connect(self._press)
        self.fields = Fields(self.enable)
        caption = tr("Password for {admin}").format(admin=FIRST_ADMIN)
        self.password.setAccessibleName(caption)
        self.fields.form.captioned(caption, self.password.first, self.password)
        self.fill(self.fields)
        self.first = self.password.first

    def draw(self, facts: Facts) -> None:
        self.fields.setVisible(not facts.is_activated)

    def act_words(self) -> str:
        return tr("Activate the cluster with this password")

    def lacks(self) -> str:
        return self.password.lacks()

    def act(self) -> None:
        secret = self.password.take()
        self.run(lambda flow: flow.activate(secret), secrets=(secret,))


class UsersPanel(StepPanel):
    """The panel that saves the list of planned users, then creates each user."""

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "Admins manage users, and crypto users manage keys. One user name cannot have both"
            " roles. Each person enters their own password."
        )
        ask = tr("Plan and create the users")
        super().__init__(SetupStep.USERS, acts, ask, about)
        self.users: tuple[UserConfig, ...] = ()
        self._drawn: ClusterConfig | None = None
        self.list = configured_users(
            tr("Users of this cluster"),
            tr("No users yet. Add the users that the cluster should have."),
            self._exists,
            tr("on the cluster"),
            tr("not created yet"),
        )
        self.name = QLineEdit(maxLength=31, placeholderText=tr("User name"))
        self.role = ComboBox(tr("Role of the new user"), [role.value for role in ROLES])
        self.name.setAccessibleName(tr("Name of the new user"))
        self.name.returnPressed.connect(self._on_add)
        self.name.textChanged.connect(lambda _text: self.enable())
        self.add_user = button(tr("Add to list"), self._on_add)
        self.remove = button(tr("Remove from list"), self._on_remove)
        self.list.view.on_row_changed(self.enable)
        self.admin = LoginFields(Role.ADMIN, tr("Admin who creates the users"), self.enable)
        line = FlowLayout(self.name, self.role, self.add_user, self.remove, apart=1)
        self.fill(self.list, line, self.admin, roles_table())
        self.first = self.name

    def draw(self, facts: Facts) -> None:
        if facts.wishes != self._drawn:
            self._drawn = facts.wishes
            self.users = (facts.wishes if facts.wishes.users else suggestion()).users
        existing = [admin.username for admin in facts.wishes.admins if facts.user(admin)]
        self.admin.user.offer_names(existing or [FIRST_ADMIN])
        self._show()
        self.first = self.admin.password if self._is_kept() else self.name

    def _show(self) -> None:
        self.list.show_rows(self.users)
        self.admin.setVisible(self._is_kept() and bool(self.acts.facts.lacking()))

    def _exists(self, user: UserConfig) -> bool:
        return self.acts.facts.user(user) is not None

    def _is_kept(self) -> bool:
        return self.users == self.acts.facts.wishes.users

    def _on_add(self) -> None:
        if name := self.name.text().strip().lower():
            self.name.clear()
            self._change((*self.users, UserConfig(name, ROLES[self.role.currentIndex()])))

    def _on_remove(self) -> None:
        gone = self.list.view.current()
        self._change(tuple(user for user in self.users if user is not gone))

    def _change(self, users: tuple[UserConfig, ...]) -> None:
        self.users = users
        self._show()
        self.enable()

    def enable(self) -> None:
        """Enable the controls that can currently be used.

        A user who already exists on the cluster cannot be removed from the list.
        """
        super().enable()
        chosen = self.list.view.current()
        self.add_user.setEnabled(bool(self.name.text().strip()))
        self.remove.setEnabled(chosen is not None and not self._exists(chosen))

    def is_open(self) -> bool:
        return super().is_open() or (self.acts.flow is not None and not self._is_kept())

    def act_words(self) -> str:
        if not self._is_kept():
            return tr("Save list")
        lacking = self.acts.facts.lacking()
        template = tr("Create {user}...")
        return button_words(template.format(user=lacking[0].username)) if lacking else ""

    def lacks(self) -> str:
        return self.admin.lacks() if self._is_kept() and self.acts.facts.lacking() else ""

    def act(self) -> None:
        if self._is_kept():
            user = self.acts.facts.lacking()[0]
            message = tr("{user} was created on the cluster").format(user=user.username)
            asked = NewUserDialog(self.acts, user, self.admin, self)
            asked.accepted.connect(partial(self.said.emit, message))
            asked.open()
        else:
            config = with_users(self.acts.facts.wishes, self.users)
            self.run(lambda flow: flow.save_wishes(config), lambda _facts: self.start())


def with_users(wishes: ClusterConfig, users: tuple[UserConfig, ...]) -> ClusterConfig:
    """Return the configuration with its users replaced.

    If the planned key is not possible with these users, it is removed and must be defined
    again.
    """
    names = {user.username for user in users if user.role is Role.CRYPTO_USER}
    key = wishes.key or suggestion().key
    if key is None or key.owner not in names:
        return replace(wishes, users=users, key=None)
    shared = tuple(username for username in key.share_with if username in names)
    changed = replace(wishes, users=users, key=replace(key, share_with=shared))
    return replace(changed, key=None) if changed.problems() else changed


class NewUserDialog(SetupDialog):
    """A dialog in which a new user enters their password.

    ``admin`` contains the login fields of the admin who creates the user.
    """

    def __init__(
        self, acts: SetupController, wished: UserConfig, admin: LoginFields, parent: QWidget
    ) -> None:
        name = wished.username
        label = button_words(tr("Create {user}").format(user=name))
        super().__init__(acts, tr("Create {user}?").format(user=name), label, parent)
        self._user, self._admin = wished, admin
        text = tr(
            "Ask {user} to enter their password here twice. No one else needs to know it."
            " Their role is {role}."
        )
        self.note(text.format(user=name, role=wished.role.value))
        self.password = NewHsmPasswordField(self.refresh)
        caption = tr("Password for {user}").format(user=name)
        self.captioned(caption, self.password, self.password.first)
        self.unsaved_fields = (self.password.first,)

    def lacks(self) -> str:
        return self.password.lacks()

    def act(self) -> None:
        admin, user, password = self._admin.login(), self._user, self.password.secret()
        secrets = admin.password, password
        self.do(lambda flow: flow.create_user(admin, user, password), *secrets)


class CreateKeyPanel(StepPanel):
    """The panel that saves the key settings, then generates or finds the key.

    The key's owner logs in to do this.
    """

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "The owner generates the key and shares it with the other users in one step. The"
            " quorum values for using and managing the key are set at that time and can never"
            " be changed."
        )
        super().__init__(SetupStep.KEY, acts, tr("Generate key"), about)
        self.key, self.password = KeyForm(acts, self.enable), SecretField(tr("Password"))
        self.key.fields.field(tr("Owner's password"), self.password)
        self.password.returnPressed.connect(self._press)
        self.key.owner.currentIndexChanged.connect(lambda _at: self.password.clear())
        self.hsms = MessagePanel("doubt", tr("A second HSM is required"))
        self.sheets = CheckBox(tr("Require signed sheets for the new key (recommended)"))
        self.rules = Label(role="muted", wrap=True)
        self.rejections = CheckBox(
            tr("Block execution after a rejection unless a reason is given (recommended)")
        )
        self._is_first_key: bool | None = None
        self.fill(self.hsms, self.key, self.rejections, self.sheets, self.rules)
        self.key.fields.changed.connect(self._show_rules)
        self.look_for = self.add_button(tr("Find existing key"), self._on_find)
        self.first = self.key.label

    def draw(self, facts: Facts) -> None:
        self.key.draw()
        text = tr(
            "A key must be on two HSMs before it can be used, so that it survives the loss of"
            " one. Add a second HSM first."
        )
        self.hsms.tell(text if self._needs_hsm() else "")
        for part in (self.key, self.look_for):
            part.setVisible(self._wants_key())
        if facts.needs_new_key and facts.key and self.key.label.text() == facts.key.label:
            self.key.label.setText(f"{facts.key.label}-2"[:MAX_LABEL_CHARACTERS])
        if self._is_first_key != (facts.key is None):
            # A cluster that already has a key keeps its behaviour unless the user opts in.
            self._is_first_key = facts.key is None
            for rule in (self.sheets, self.rejections):
                rule.setChecked(self._is_first_key)
        self._show_rules()

    def _show_rules(self) -> None:
        facts = self.acts.facts
        applies = self._wants_key() and not self.key.lacks() and bool(self.key.key().use)
        for rule in (self.sheets, self.rejections):
            rule.setVisible(applies and not has_rules(facts.roster))
        text = tr(
            "A token does not show what will be signed, but its sheet does. With this"
            " policy, an approval counts only if the sheet is also signed, so approvals made"
            " with openssl, for example, do not count. Changing the policy later needs"
            " approvals."
        )
        if has_rules(facts.roster):
            text = translate(sheet_rule(facts))
        self.rules.tell(text if applies else "")

    def _wants_key(self) -> bool:
        facts, view = self.acts.facts, self.view
        is_other = view is not None and view.standing is StepStatus.STOPPED
        return facts.key is None or facts.needs_new_key or is_other

    def is_open(self) -> bool:
        has_key = self.acts.facts.key is not None
        return super().is_open() or (has_key and self._wants_key())

    def _needs_hsm(self) -> bool:
        facts, known = self.acts.facts, self.acts.facts.described
        return facts.key is None and known is not None and len(known.hsms) < LEAST_HSMS

    def act_words(self) -> str:
        if self._needs_hsm():
            return tr("Add a second HSM...")
        label = self.key.label.text().strip()
        return button_words(tr("Generate key {label}").format(label=label)) if label else ""

    def lacks(self) -> str:
        if self._needs_hsm():
            return ""
        typed = "" if self.password.text() else tr("Ask the owner to enter their password.")
        return self.key.lacks() or typed

    def act(self) -> None:
        if self._needs_hsm():
            self._add_hsm()
        else:
            policy = Policy(
                requires_sheet=self.sheets.isChecked(),
                rejection_blocks=self.rejections.isChecked(),
            )
            sets_rules = self.sheets.isVisibleTo(self) and policy != Policy()

            def make_key(flow: SetupFlow, owner: Login) -> Facts:
                # first, so that an interruption cannot leave a key without the policy
                if sets_rules:
                    flow.create_policy(policy)
                return flow.make_key(owner)

            self._save_and_run(make_key)

    def _on_find(self) -> None:
        if self.lacks():
            self.wanting.tell(self.lacks())
        else:
            self._save_and_run(lambda flow, login: flow.find_key(login))

    def _save_and_run(self, action: Callable[[SetupFlow, Login], Facts]) -> None:
        """Save the key settings, then generate or find the key as its owner."""
        config, secret = self.key.wishes(), self.password.secret()
        login = Login(self.key.key().owner, Role.CRYPTO_USER, secret)

        def step(flow: SetupFlow) -> Facts:
            refuse_secret_in(secret, (LABEL_FIELD, config.key.label if config.key else ""))
            flow.save_wishes(config)
            return action(flow, login)

        self.run(step, lambda _facts: self.password.clear(), secrets=(secret,))

    def _add_hsm(self) -> None:
        known, target = self.acts.facts.described, self.acts.target
        zones = known.zones if known else ()
        taken = {hsm.zone for hsm in known.hsms} if known else set()
        zone = next(
            (candidate for candidate in zones if candidate not in taken),
            zones[0] if zones else "",
        )
        is_real = target is not None and not target.is_rehearsal
        HsmDialog(self.acts, zone, self, is_real=is_real).open()


class KeyForm(QWidget):
    """A form for the planned key, with recommendations below its fields."""

    def __init__(self, acts: SetupController, changed: Callable[[], None]) -> None:
        super().__init__()
        self._acts, self._changed = acts, changed
        self._shown: ClusterConfig | None = None
        self.fields = NewKeyForm(has_owner=True)
        self.label, self.owner = self.fields.label, self.fields.owner
        self.use, self.manage = self.fields.use, self.fields.manage
        self.fields.changed.connect(self._on_changed)
        self.advice = MessagePanel("doubt", tr("Recommendation"))
        vbox(self, self.fields, self.advice, spacing=12)

    def draw(self) -> None:
        facts = self._acts.facts
        names = [user.username for user in facts.wishes.crypto_users]
        self.fields.offer(facts.survey, names, names)
        key_config = facts.wishes.key or suggestion().key
        if facts.wishes != self._shown and key_config:
            self._shown = facts.wishes
            self.fields.fill(key_config)
            self._on_changed()

    def key(self) -> NewKeyConfig:
        return self.fields.config()

    def wishes(self) -> ClusterConfig:
        """Return the saved cluster configuration with the key from this form."""
        return replace(self._acts.facts.wishes, key=self.key())

    def lacks(self) -> str:
        """Return why the key settings are invalid, or "" if they are valid."""
        if not self.owner.count():
            return tr("There is no crypto user who can own the key.")
        problems = self.wishes().problems()
        return translate(problems[0]) if problems else ""

    def _on_changed(self) -> None:
        text = ""
        if not self.lacks():
            advice = replace(self.wishes(), admin_quorum=None).advice()
            text = " ".join(translate(message) for message in advice)
        self.advice.tell(text)
        self._changed()


class RehearsePanel(StepPanel):
    """The panel that opens the Ceremony tab with the first signature filled in."""

    ceremony_asked = Signal(object, object)

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "The key's owner requests a token, the others approve it, and a harmless text is"
            " signed. This confirms that the keys are available and working before you need"
            " them."
        )
        super().__init__(SetupStep.REHEARSE, acts, tr("Create a first test signature"), about)
        self.how = Label(wrap=True)
        self.fill(self.how)
        self.add_look_again()

    def draw(self, facts: Facts) -> None:
        template = tr(
            "The Ceremony tab opens with the file and key filled in. Log in there as {owner}."
            " The set-up continues automatically after the file is signed."
        )
        self.how.tell(template.format(owner=facts.key.owner) if facts.key else "")

    def act_words(self) -> str:
        key = self.acts.facts.key
        template = tr("Go to the ceremony for {label}")
        return button_words(template.format(label=key.label)) if key else ""

    def act(self) -> None:
        key = self.acts.facts.key
        go = self.ceremony_asked.emit
        self.run(lambda flow: flow.rehearsal_file(), lambda path: go(path, key))


def configured_users(
    caption: str, nothing: str, is_good: Callable[[UserConfig], bool], good: str, other: str
) -> TitledTable[UserConfig]:
    """Return a table of the planned users.

    The Status column shows the text in ``good`` if ``is_good(user)`` is true, and the text in
    ``other`` if it is false.
    """
    columns: tuple[Column[UserConfig], ...] = (
        Column(tr("User"), lambda user: user.username),
        Column(tr("Role"), lambda user: user.role.value),
        Column(
            tr("Status"),
            lambda user: good if is_good(user) else other,
            icon=lambda user: mark(Verdict.GOOD if is_good(user) else None),
        ),
    )
    return TitledTable(caption, columns, nothing)


def roles_table() -> TitledTable[RoleOfUser]:
    def may(allowed: bool) -> str:
        return tr("yes") if allowed else tr("no")

    listing = TitledTable[RoleOfUser](
        tr("Permissions by role"),
        (
            Column(tr("Function"), lambda row: translate(row.name)),
            Column(tr("Admin"), lambda row: may(row.admin)),
            Column(tr("Crypto user"), lambda row: may(row.crypto_user)),
            Column(tr("Appliance user"), lambda row: may(row.appliance_user)),
            Column(tr("Not logged in"), lambda row: may(row.anybody)),
        ),
        "",
    )
    listing.show_rows(ROLES_TABLE)
    return listing
