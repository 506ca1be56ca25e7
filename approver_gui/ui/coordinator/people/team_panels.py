# SPDX-License-Identifier: Apache-2.0
"""The panels that describe the selected person or key on the Team tab."""

from PySide6.QtWidgets import QWidget

from approver_gui.flows.cluster.cluster_state import KeyName, number_of
from approver_gui.flows.people.overview import PeopleOverview, QuorumStatus
from approver_gui.flows.people.persons import person_label
from approver_gui.flows.user_files import portable_file_name, write_file
from approver_gui.hsm.types import KeyClass, Role
from approver_gui.keys.team.roster import RosterUser
from approver_gui.text import first_words
from approver_gui.ui.controls.blocks import Disclosure, MoreMenu, Rule
from approver_gui.ui.controls.dialogs import (
    ask_new_file,
)
from approver_gui.ui.controls.layouts import FlowLayout, hbox, vbox
from approver_gui.ui.controls.page_stack import ScrollArea
from approver_gui.ui.controls.panels import MessageBar, Panel
from approver_gui.ui.controls.theme import mark_name, tr, translate
from approver_gui.ui.controls.widgets import (
    DigestLabel,
    Icon,
    Label,
    button,
    set_accessible,
    set_property,
)
from approver_gui.ui.coordinator.ceremony.forms.operation_forms import is_secp256k1
from approver_gui.ui.coordinator.context import CoordinatorContext

FINGERPRINT_WORDS = 32


class PersonPanel(ScrollArea):
    """A panel with one user's details and the actions available for that user.

    It scrolls if the window is not tall enough.
    """

    def __init__(self, *, can_change: bool) -> None:
        holder = QWidget()
        super().__init__(holder)
        self.member: RosterUser | None = None
        self._can_change = can_change
        self._mark = Icon("waiting")
        self._name = Label(role="question")
        self._role = Label(role="muted", wrap=True)
        self._person = Label(wrap=True)
        self._approves = Label(wrap=True)
        self._facts = Label(wrap=True)
        self._caption = Label(tr("Fingerprint words"), role="small", wrap=True)
        self._words = Label(role="strong", wrap=True)
        self._digest = DigestLabel(words=FINGERPRINT_WORDS)
        self.details = Disclosure(tr("Details"), vbox(None, self._facts, self._digest))
        self._advice = Label(role="small", wrap=True)
        self.add = button("")
        self.person = button(tr("Assign person..."))
        self.register = button("")
        self.replace = button(tr("Replace person..."))
        self.retire = button(tr("Remove person..."))
        self.remove = button(tr("Remove key..."), role="stop")
        changes = (self.replace, self.retire, self.register)
        self.buttons = (*changes, self.add, self.person, self.remove)
        self.panel = Panel("read")
        title = hbox(self._mark, self._name, self._role, grows=2)
        self.more = MoreMenu()
        self._adding = self.more.add_button(self.add)
        self.more.add_button(self.person)
        self._removing = self.more.add_button(self.remove)
        buttons = FlowLayout(*self.buttons, self.more)
        top = (title, self._person, self._approves, buttons, Rule())
        key = (self._caption, self._words, self._advice, self.details)
        vbox(self.panel, *top, *key, margin=16)
        vbox(holder, self.panel, None)

    def show_member(
        self, member: RosterUser | None, overview: PeopleOverview, details: str
    ) -> None:
        self.member = member
        self.panel.setVisible(member is not None)
        if member is None:
            return
        verdict, status = overview.status(member)
        self._mark.draw(mark_name(verdict))
        self._name.show_text(member.username)
        role = member.role or tr("unknown role")
        self._role.show_text(f"{role} \u00b7 {translate(status)}")
        self._person.show_or_hide(translate(person_label(overview.roster, member)))
        self._approves.show_or_hide(translate(overview.explanation(member)))
        self._facts.show_or_hide(details)
        self.details.setVisible(bool(details))
        for part in (self._caption, self._words, self._digest):
            part.setVisible(member.key is not None)
        self._show_actions(member, is_back=member.user_id in overview.returned)
        spoken = ""
        if member.key:
            self._digest.show_digest(member.key.fingerprint())
            spoken = first_words(member.key.fingerprint())
            self._words.show_text(spoken)
        labels = (self._role, self._person, self._approves)
        description = " ".join([*(label.text() for label in labels), spoken])
        set_accessible(self.panel, member.user_id, description.strip())

    def _show_actions(self, member: RosterUser, *, is_back: bool) -> None:
        """Offer the user's actions. ``is_back`` means that a restore undid the deletion."""
        can_change = self._can_change and member.role in (Role.ADMIN, Role.CRYPTO_USER)
        for control in (self.replace, self.retire, self.register):
            control.setVisible(can_change)
        again = tr("Replace lost key...")
        first = tr("Register a key...")
        self.register.setText(again if member.can_sign else first)
        change = tr("Change key in the roster only...")
        self.add.setText(change if member.key else tr("Add public key..."))
        needs_key = not (member.key or is_back)
        must_register = needs_key and can_change and not member.is_registered
        must_add = needs_key and not must_register
        set_property(self.retire, "role", "primary" if is_back else "")
        set_property(self.register, "role", "primary" if must_register else "")
        set_property(self.add, "role", "primary" if must_add else "")
        self.add.setVisible(must_add)
        self._adding.setText(self.add.text())
        self._adding.setVisible(not must_add)
        self._removing.setVisible(member.key is not None)
        self._advice.show_or_hide(_key_advice(member) if can_change and needs_key else "")
        for control in (*self.buttons, self.more.link):
            control.setAccessibleName(f"{control.text()} {member.username}")


def _key_advice(member: RosterUser) -> str:
    """Explain the difference between adding a key to the roster and registering one."""
    if member.is_registered:
        return tr(
            "This user already has a key on the cluster. Add its public key to the roster, so"
            " that approvals can be verified here. Register a new key only to replace it."
        )
    return tr(
        "Register a key to store it on the cluster and in the roster. The user must log in"
        " here. Add a public key only if it is registered on the cluster in another way."
    )


class KeyPanel(ScrollArea):
    """A panel with the reserve, actions and details of a key or of the admin operations."""

    def __init__(self, context: CoordinatorContext, errors: MessageBar) -> None:
        holder = QWidget()
        super().__init__(holder)
        self._context = context
        self._errors = errors
        self._key: KeyName | None = None
        self._mark = Icon("waiting")
        self._name = Label(role="question", wrap=True)
        self._reserve = Label(wrap=True)
        self._facts = Label(wrap=True)
        self.details = Disclosure(tr("Details"), self._facts)
        self.save_key = button(tr("Save public key..."), self._save_public_key)
        self.addresses = button(tr("Show addresses..."), self._show_addresses)
        self.panel = Panel("read")
        title = hbox(self._mark, self._name, grows=1)
        buttons = FlowLayout(self.save_key, self.addresses)
        vbox(self.panel, title, self._reserve, buttons, self.details, margin=16)
        vbox(holder, self.panel, None)

    def show_status(self, status: QuorumStatus, details: str) -> None:
        self._mark.draw(mark_name(status.verdict))
        self._name.show_text(translate(status.subject))
        lines = [" ".join(map(translate, status.explanation()))]
        if status.quorum and status.quorum.needed > 1 and status.quorum.names:
            lines.append(tr("Approvers: {names}").format(names=", ".join(status.quorum.names)))
        if status.listed_at:
            lines.append(
                tr("For the details and the public key, log in as a user of this key.")
            )
        self._reserve.show_or_hide("\n\n".join(filter(None, lines)))
        self._facts.show_text(details)
        self.details.setVisible(bool(details))
        key = status.key if status.key and number_of(status.key) is not None else None
        self._key = KeyName(key.reference, key.label) if key else None
        self.save_key.setVisible(
            bool(key and key.key_class in (KeyClass.PUBLIC, KeyClass.PRIVATE))
        )
        self.addresses.setVisible(bool(key and is_secp256k1(key)))
        set_accessible(self.panel, translate(status.subject), self._reserve.text())

    def _save_public_key(self) -> None:
        """Save the public key, or the private key's public half, as PEM."""
        if (name := self._key) is None:
            return
        proposed = portable_file_name(f"{name.label or name.short}.pub.pem")
        if path := ask_new_file(self, tr("Save public key"), proposed):
            message = tr("Saved to {path}").format(path=path)
            self._errors.show_error(None)
            self._context.do(
                lambda flow: write_file(path, flow.export_public_key(name)),
                lambda _none: self._context.status_changed.emit(message),
                self._errors.fail,
            )

    def _show_addresses(self) -> None:
        from approver_gui.ui.coordinator.cluster.address_dialog import show_addresses

        if self._key:
            self._errors.show_error(None)
            show_addresses(self._context, self._key, self, self._errors.fail)
