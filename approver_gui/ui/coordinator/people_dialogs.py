# SPDX-License-Identifier: Apache-2.0
"""Dialogs about people: name, register, remove, review a roster, change the approval rules."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from typing import TypeVar

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox, QLineEdit, QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony.operations import LEAST_M, MOST_M
from approver_gui.flows.people.policy import PolicyApprovals
from approver_gui.flows.people.roster import MAX_PERSON_CHARACTERS, RosterReview
from approver_gui.flows.setup.login import Login
from approver_gui.flows.setup.registration import (
    RegisteredKey,
    Registration,
    VerifiedReply,
    sort_out,
)
from approver_gui.flows.setup.tool import ToolSetup
from approver_gui.hsm.types import Role
from approver_gui.keys.roster import Roster, RosterUser
from approver_gui.signing.rsa_key import PublicKey
from approver_gui.text import Sentence, safe_text
from approver_gui.tokens.policy import change_of, change_statements, loosened, question, rules
from approver_gui.tokens.sheet import MAX_REASON_CHARACTERS
from approver_gui.tokens.voters import Policy
from approver_gui.ui.approver.review import TokenFactsPanel, facts_of
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.coordinator.operation_page import no_reason
from approver_gui.ui.coordinator.setup.fields import ChecksTable
from approver_gui.ui.coordinator.setup.quorum_steps import PendingRegistration
from approver_gui.ui.dialogs import SecretField, TaskDialog
from approver_gui.ui.fields import ComboBox
from approver_gui.ui.layouts import hbox, vbox
from approver_gui.ui.panels import MessagePanel, Panel
from approver_gui.ui.theme import tr, translate
from approver_gui.ui.widgets import (
    DigestLabel,
    Label,
    button,
    button_words,
    with_accessible_name,
)
from approver_gui.ui.worker import Failed, ignore

T = TypeVar("T")


class PersonDialog(TaskDialog):
    """Asks who a user is."""

    def __init__(self, member: RosterUser, parent: QWidget | None) -> None:
        question = tr("Who is {user}?").format(user=member.username)
        super().__init__(question, tr("Note the person"), parent)
        words = tr(
            "The cluster knows user names only. With persons the policy can count one vote a"
            " person, or keep the requester from approving."
        )
        self.note(words)
        self.typed = QLineEdit(member.person, maxLength=MAX_PERSON_CHARACTERS)
        self.field(tr("Name of the person"), self.typed)
        self._before = member.person

    def lacks(self) -> str:
        is_same = self.typed.text().strip() == self._before  # no name at all is one, too
        return tr("Type another name than the one that is noted.") if is_same else ""

    def wish(self) -> str:
        return self.typed.text()


class RemoveKeyDialog(TaskDialog):
    """Takes a user's key out of the roster, after the user name was typed."""

    def __init__(self, member: RosterUser, parent: QWidget | None) -> None:
        question = tr("Remove the key of {user}?").format(user=member.username)
        super().__init__(question, tr("Remove the key"), parent, role="stop")
        self._name = member.username
        words = tr(
            "Approvals of this user are not counted here any more. The cluster keeps its own"
            " registration: remove that there, if it shall go, too."
        )
        self.note(words)
        self.typed = self.field(tr("Type the user name"), QLineEdit())

    def lacks(self) -> str:
        words = tr("Type the user name: {user}").format(user=self._name)
        return "" if self.typed.text() == self._name else words


# --- Registering a key ---


class RegisterDialog(TaskDialog):
    """First the user logs in, then two files come back, then the new key is compared."""

    registered = Signal(object)  # the cluster has the key; what was done

    def __init__(
        self,
        member: RosterUser,
        at_tool: ToolSetup,
        context: CoordinatorContext,
        parent: QWidget | None,
    ) -> None:
        question = tr("Register a key of {user}").format(user=member.username)
        super().__init__(question, tr("Ask for the token"), parent)
        self._member, self._at_tool, self._context = member, at_tool, context
        words = tr(
            "{user} makes a key on their own machine, logs in here, signs a token of the"
            " cluster with that key, and brings back the signed file and the public key."
        )
        self._explained = self.note(words.format(user=member.username))
        if member.key:
            words = tr(
                "The new key takes the place of the one that is registered: approvals that were"
                " given with the old one, and are still to be used, are void then."
            )
            self.note(words)
        self.password = self.field(tr("Password, typed by the user"), SecretField())
        self.token = PendingRegistration(context, self._run)
        self.token.changed.connect(self.refresh)
        self.token.checked.connect(self._on_reply)
        self.token.failed.connect(self.fail)
        self.keys: TrustedKeyPanel | None = None  # once a key came back
        self.doubt = MessagePanel("doubt")
        self.put_below(self.token, self.doubt)

    def is_complete(self) -> bool:
        asked, keys = self.token.asked, self.keys
        if asked is None:
            return bool(self.password.text())
        is_compared = keys is not None and keys.is_trusted()
        return not asked.is_over and self.token.is_verified and is_compared

    def lacks(self) -> str:
        if self.token.asked is None or self.token.asked.is_over:
            return ""
        if not self.token.is_verified:
            return tr("Bring back the signed file and the public key.")
        words = tr("Compare the words of the new key with {user}, then type their user name.")
        return words.format(user=self._member.username)

    def act(self) -> None:
        if self.token.asked is None:
            self._ask()
        else:
            self._finish(self.token.asked)

    def _run(self, job: Callable[[], T], done: Callable[[T], None], failed: Failed) -> None:
        def went_wrong(error: ApproverError) -> None:
            self.fail(error)
            failed(error)

        self._context.worker.run(job, done, went_wrong)

    def _ask(self) -> None:
        secret = self.password.take()
        login = Login(self._member.username, Role(self._member.role), secret)

        def failed(error: ApproverError) -> None:
            self.fail(error)
            self.password.setFocus()

        job = partial(self._at_tool.begin_registration, login)
        self._context.worker.run(job, self._on_asked, failed, (secret,))

    def _on_asked(self, asked: Registration) -> None:
        self.form.setRowVisible(self.password, False)
        self._explained.hide()
        self.token.show_registration(asked)
        self.primary.setText(tr("Register the key"))
        self.go_on()
        self.token.hand_out.setFocus()

    def _on_reply(self, reply: VerifiedReply, doubt: Sentence | None) -> None:
        self.trouble.show_trouble(None)
        self.doubt.tell(translate(doubt))
        if self.keys:  # what was typed was said of the key before
            self.keys.hide()
            self.keys.deleteLater()
        known = None if self._member.key == reply.key else self._member.key
        self.keys = TrustedKeyPanel(self._member.username, known, reply.key)
        self.keys.changed.connect(self.refresh)
        self.body.insertWidget(self.body.indexOf(self.doubt) + 1, self.keys)
        self.keys.show()
        self.keys.typed.setFocus()
        self.refresh()

    def _finish(self, asked: Registration) -> None:
        files = tuple(self.token.files.items())

        def done(registered: RegisteredKey) -> None:
            self.succeed()
            self.registered.emit(registered)

        self._run(lambda: asked.finish(*sort_out(files)), done, ignore)

    def done(self, result: int) -> None:
        """End the session of a token that nobody will use."""
        asked = self.token.asked
        self.token.show_registration(None)
        if asked is not None and not asked.is_over:
            failed = self._context.trouble.emit
            self._context.worker.run(asked.cancel, ignore, failed)
        super().done(result)


# --- A changed roster, looked at ---

MAX_SENTENCES = 200


class ReviewDialog(TaskDialog):
    """Shows every difference; keeps nothing silently."""

    def __init__(self, review: RosterReview, parent: QWidget | None) -> None:
        proposed = review.proposed
        trusting = bool(proposed.to_be_named)
        question, act = tr("Change the roster?"), tr("Accept the changes")
        if review.source is not None:
            question = tr("Import roster {name}?").format(name=safe_text(review.source.name))
            act = tr("Import the roster")
        elif trusting:
            question, act = tr("Trust this key?"), tr("Trust the key")
        super().__init__(question, act, parent)
        if trusting:
            words = tr(
                "Anyone who gets a wrong key in here can approve in somebody else's name. Have"
                " the owner read the words aloud to you, from their own screen or note."
            )
            self.note(words)
        self.keys: dict[str, TrustedKeyPanel] = {}  # by ``role/username``
        for change in proposed.items:
            member = review.member(change.ident, new=True)
            if change.must_be_named and member and member.key:
                before = review.member(change.ident, new=False)
                known = before.key if before else None
                words = tr("The key of {user} changes") if known else tr("{user} gets a key")
                person = f" ({member.person})" if member.person else ""
                title = words.format(user=f"{change.ident}{person}")
                panel = TrustedKeyPanel(member.username, known, member.key, title)
                panel.setAccessibleName(translate(change.words))
                panel.changed.connect(self.refresh)
                self.keys[change.ident] = panel
                self.put_above(panel)
        if others := [one.words for one in proposed.items if not one.must_be_named]:
            self._list(others)

    def _list(self, sentences: Sequence[Sentence]) -> None:
        shown = "\n".join(f"\u2022 {translate(one)}" for one in sentences[:MAX_SENTENCES])
        if len(sentences) > MAX_SENTENCES:
            rest = tr("And {count} more.").format(count=len(sentences) - MAX_SENTENCES)
            shown = f"{shown}\n{rest}"
        title = tr("What changes, too") if self.keys else tr("What changes")
        heading, text = Label(title, role="strong"), Label(shown, wrap=True)
        self.put_above(vbox(None, heading, text, spacing=4))
        self.setAccessibleDescription(f"{self.accessibleDescription()} {shown}".strip())

    def lacks(self) -> str:
        left = ", ".join(ident for ident, one in self.keys.items() if not one.is_trusted())
        words = tr("Compare the words with {users}.").format(users=safe_text(left))
        return words if left else ""

    def wish(self) -> frozenset[str]:
        """Return ``role/username`` of each user whose key was compared."""
        return frozenset(self.keys)


class TrustedKeyPanel(Panel):
    """A key to be trusted beside the one before it, and whether its words were compared.

    That is ticked for the first key of a user in a roster; else the user's name is typed.
    """

    changed = Signal()

    def __init__(
        self, name: str, old: PublicKey | None, new: PublicKey, title: str = ""
    ) -> None:
        super().__init__("doubt" if old else "read", tr("New key"))
        self._name, self._is_typed = name, bool(old or not title)
        digests = hbox(spacing=24)
        for caption, key in ((tr("Current key"), old), (tr("New key"), new)):
            if key:
                digest = DigestLabel(focus=not title)
                digest.show_digest(key.fingerprint())
                digests.addLayout(vbox(None, Label(caption, role="muted"), digest, spacing=4))
        digests.addStretch(1)
        words = tr("I compared the words with {user}").format(user=name)
        self.ticked = QCheckBox(button_words(words))
        self.ticked.toggled.connect(lambda _on: self.changed.emit())
        words = safe_text(tr("Type {user} once the new words were compared").format(user=name))
        self.typed = with_accessible_name(QLineEdit(placeholderText=words), words)
        self.typed.textChanged.connect(lambda _text: self.changed.emit())
        above = [Label(title, role="strong", wrap=True)] if title else []
        vbox(self, *above, digests, self.typed if self._is_typed else self.ticked, margin=16)

    def is_trusted(self) -> bool:
        return self.typed.text() == self._name if self._is_typed else self.ticked.isChecked()


# --- The approval rules ---


class PolicyDialog(TaskDialog):
    """Asks for more than the cluster does; it can never ask for less.

    So many people as ``to_change`` says must approve a change; then the same rules can be saved
    again, too.
    """

    def __init__(
        self,
        policy: Policy,
        roster: Roster,
        parent: QWidget | None,
        *,
        to_change: int = 0,
        requester: str = "",
    ) -> None:
        act = tr("Write the file for the approvers...") if to_change else tr("Save rules")
        super().__init__(tr("What is needed in addition to the cluster's M?"), act, parent)
        self._before, self._needs_approvals = policy, to_change > 0
        words = tr(
            "This program counts approvals by these rules before it lets anything be executed."
            " The cluster itself does not know them."
        )
        self.note(words)
        if to_change:
            words = tr(
                "{count} people must approve a change. You get a file for them; the rules in"
                " force stay until enough have signed it."
            )
            self.note(words.format(count=to_change))
        self._add_rules(policy)
        required = policy.required_persons
        persons = sorted({one.person for one in roster.members if one.person} | required)
        if persons:
            self.form.addRow(Label(tr("Among them must be"), role="strong"))
        self.persons = {
            one: self.check_box(button_words(one), on=one in required) for one in persons
        }
        self.asked_by = QLineEdit(requester, readOnly=bool(requester))
        self.reason = QLineEdit(maxLength=MAX_REASON_CHARACTERS)
        if to_change:
            self.field(tr("Your HSM user name"), self.asked_by)
            self.field(tr("Why the rules shall change"), self.reason, optional=True)

    def _add_rules(self, policy: Policy) -> None:
        self.needed = self.field(tr("Approvals, at least"), ComboBox())
        self.needed.addItem(tr("as many as the cluster says"), None)
        for count in sorted({*range(LEAST_M, MOST_M + 1), policy.needed or LEAST_M}):
            self.needed.addItem(str(count), count)
        self.needed.setCurrentIndex(max(0, self.needed.findData(policy.needed)))
        self.needed.currentIndexChanged.connect(lambda _at: self.refresh())
        self.requester = self.check_box(
            tr("Whoever asks for a token does not approve it"), on=policy.excludes_requester
        )
        self.votes = self.check_box(
            tr("A person with several users counts once"), on=policy.one_vote_a_person
        )
        self.sheet = self.check_box(
            tr("Who approves a token approves the operation's sheet, too"),
            on=policy.requires_sheet,
        )
        words = tr(
            "Approvals made with openssl or another tool cover the token only. With this rule"
            " they do not count."
        )
        self.sheet.setToolTip(words)

    def wish(self) -> Policy:
        checked = (person for person, box in self.persons.items() if box.isChecked())
        return replace(
            self._before,
            needed=self.needed.currentData(),
            required_persons=frozenset(checked),
            excludes_requester=self.requester.isChecked(),
            one_vote_a_person=self.votes.isChecked(),
            requires_sheet=self.sheet.isChecked(),
        )

    def lacks(self) -> str:
        if told := no_reason(self.reason.text()):
            return told
        if self._needs_approvals:
            return "" if self.asked_by.text().strip() else tr("Type your HSM user name.")
        return "" if self.wish() != self._before else tr("Change a rule: these are in force.")


def policy_words(policy: Policy) -> str:
    said = " ".join(translate(one) for one in rules(policy))
    return said or tr("No additional rules: only what the cluster asks for.")


# --- Somebody leaves ---


class RemovePersonDialog(TaskDialog):
    """Says what the cluster loses, the worst first, and leads on to deleting the user."""

    def __init__(
        self,
        member: RosterUser,
        losses: Sequence[Sentence],
        *,
        is_admin: bool,
        parent: QWidget | None,
    ) -> None:
        question = tr("Does {user} leave?").format(user=member.username)
        super().__init__(question, tr("Go on to delete the user..."), parent)
        self._is_admin = is_admin
        words = tr(
            "First have somebody else register a key and get the shares, so that enough can"
            " approve. Then delete the user: their approvals count no more."
        )
        self.note(words)
        lost = "\n".join(map(translate, losses))
        self.losses = MessagePanel("doubt", tr("What would be lost"), lost)
        self.put_above(self.losses)

    def lacks(self) -> str:
        return "" if self._is_admin else tr("Log in as an admin to delete a user.")

    def act(self) -> None:
        self.succeed()
        super().act()


# --- Approvals of a change of the rules ---


class PolicyApprovalsDialog(TaskDialog):
    """Shows a change and who approved it; more files can be added while it is open."""

    def __init__(self, collected: PolicyApprovals, parent: QWidget | None) -> None:
        change = change_of(collected.token)
        role = "doubt" if loosened(change) else "primary"
        super().__init__(translate(question(change)), tr("Put into force"), parent, role=role)
        self.standing = Label(role="strong", wrap=True)
        self.checks = ChecksTable()
        self.more = button(tr("Add signed files..."))
        said = TokenFactsPanel("read", tr("The change"))
        said.show_facts(tr("as the approvers signed it"), facts_of(change_statements(change)))
        self.put_above(self.standing, self.checks, hbox(self.more, None), said)
        self.show_collected(collected)

    def show_collected(self, collected: PolicyApprovals) -> None:
        self.collected = collected
        votes = collected.votes
        words = tr("{count} of {needed} approvals count.")
        told = words.format(count=len(votes.approvers), needed=votes.needed)
        if votes.unmet:
            words = tr("An approval is missing of each: {people}.")
            told = f"{told} {words.format(people=', '.join(votes.unmet))}"
        self.standing.show_text(told)
        self.checks.show_findings(collected.findings)
        self.refresh()

    def lacks(self) -> str:
        words = tr("Add the signed files of those who are missing: {count} more approvals.")
        missing = self.collected.votes.missing
        return words.format(count=missing) if missing else ""
