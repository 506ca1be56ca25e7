# SPDX-License-Identifier: Apache-2.0
"""The form that starts a change of people and shows what it would cost."""

from collections.abc import Sequence
from enum import Enum
from functools import partial
from itertools import batched
from typing import assert_never

from PySide6.QtWidgets import QCheckBox, QLineEdit, QWidget

from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.people.change import LostKey, Newcomer, PeopleChange
from approver_gui.features.setup.people.steps import Preview, preview
from approver_gui.features.setup.running.stops import PartState
from approver_gui.features.setup.ui.people_stops import role_name
from approver_gui.flows.cluster.cluster_state import ClusterState
from approver_gui.flows.cluster.coordinators import COORDINATORS, is_coordinator
from approver_gui.flows.cluster.known_keys import KeyRecord
from approver_gui.flows.people.leftover_accounts import NO_FINDINGS, RestoreFindings
from approver_gui.flows.people.overview import PeopleOverview
from approver_gui.flows.people.roster import MAX_PERSON_CHARACTERS
from approver_gui.flows.people.roster_check import check_roster, names_of
from approver_gui.hsm.types import Role
from approver_gui.keys.team.roster import RosterUser, present_terms
from approver_gui.text import Sentence
from approver_gui.ui.controls.blocks import Disclosure
from approver_gui.ui.controls.dialogs import TaskDialog, if_open
from approver_gui.ui.controls.fields import CheckList, ComboBox
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import Label
from approver_gui.ui.controls.worker import Worker
from approver_gui.ui.coordinator.fields import MOST_LINES, first_lines

_STEPS_PER_LINE = 10  # A label shortens a very long line.


class PeopleAction(Enum):
    """The changes of people that the Team tab offers."""

    ADD = "add"
    REMOVE = "remove"
    REPLACE = "replace"
    LOST_KEY = "lost key"
    REGISTER_AGAIN = "register again"  # the roster's key, after a restore


def _wording(kind: PeopleAction) -> tuple[str, str]:
    """Return the form's title, and who will be needed."""
    match kind:
        case PeopleAction.ADD | PeopleAction.REPLACE:
            title = tr("Add a person") if kind is PeopleAction.ADD else tr("Replace {user}")
            return title, tr(
                "You will need an admin, each key's owner, enough approvers, and the newcomer"
                " with an approval key on their own computer. Each token lasts only ten"
                " minutes."
            )
        case PeopleAction.REMOVE:
            return tr("Remove {user}"), tr(
                "You will need an admin, each key's owner and enough approvers. Each token"
                " lasts only ten minutes."
            )
        case PeopleAction.LOST_KEY:
            return tr("Register a new key for {user}"), tr(
                "{user} generates a new approval key on their own computer, and logs in here to"
                " register it. Unused approvals made with the old key become invalid."
            )
        case PeopleAction.REGISTER_AGAIN:
            return tr("Register {user} again"), tr(
                "{user} logs in here, and signs the registration with their present approval"
                " key. The roster and the policy do not change."
            )
        case _:
            assert_never(kind)


def _by_name(keys: Sequence[KeyRecord]) -> dict[str, KeyRecord]:
    """Return the keys by their labels, with their references if the labels are ambiguous."""
    by_label = {key.label: key for key in keys if key.label}
    if len(by_label) == len(keys):
        return by_label
    return {f"{key.label} ({key.reference})": key for key in keys}


class PeopleChangeDialog(TaskDialog):
    """A dialog that passes a change, and the warnings that it showed, to its caller.

    ``member`` is the user who leaves, lost their key or is offered as the newcomer.
    """

    def __init__(
        self,
        kind: PeopleAction,
        member: RosterUser | None,
        overview: PeopleOverview,
        cluster_state: ClusterState,
        *,
        worker: Worker,
        parent: QWidget | None,
        after_restore: RestoreFindings = NO_FINDINGS,
    ) -> None:
        name = member.username if member else ""
        title, about = (text.format(user=name) for text in _wording(kind))
        super().__init__(title, tr("Start"), parent)
        self._kind = kind
        self._member = member
        self._overview = overview
        self._cluster_state = cluster_state
        self._after_restore = after_restore
        self._worker = worker
        self._is_checking = False
        self._previewed: tuple[PeopleChange, Preview] | None = None
        self._keys = _by_name(overview.known_keys.keys)
        self.note(about)
        self.name = QLineEdit()
        self.person = QLineEdit(maxLength=MAX_PERSON_CHARACTERS)
        self.role = ComboBox()
        self.keys = CheckList(tr("Keys to share"))
        self._no_keys = MessagePanel("doubt")
        if self._has_newcomer:
            self._add_newcomer_fields()
        self.successor = QLineEdit(maxLength=MAX_PERSON_CHARACTERS)
        if self._is_taken_over:
            self.field(tr("Successor's name"), self.successor, optional=True)
        self.executor = QCheckBox(tr("An executor has the key owner's password"))
        self.executor.toggled.connect(lambda _on: self.refresh())
        self.executor.setToolTip(tr("The steps then include the commands for its host."))
        self._deleted = () if kind is PeopleAction.REGISTER_AGAIN else self._deleted_users()
        text = tr("Also remove {users}, whom the cluster no longer has")
        names = translate(names_of(user.user_id for user in self._deleted))
        self.removes_deleted = self.check_box(text.format(users=names), on=False)
        self.form.setRowVisible(self.removes_deleted, bool(self._deleted))
        self.stops = MessagePanel("stop", tr("What would be lost"))
        self.warnings = MessagePanel("doubt")
        self.steps = Label(role="small", wrap=True)
        self._options = Disclosure(tr("More options"), self.executor)
        self.put_below(self.stops, self.warnings, self.steps, self._options)

    @property
    def _has_newcomer(self) -> bool:
        return self._kind in (PeopleAction.ADD, PeopleAction.REPLACE)

    @property
    def _is_taken_over(self) -> bool:
        """Whether the leaver owns a key, so that the account cannot be deleted."""
        owners = {f"crypto-user/{name}" for key in self._keys.values() for name in key.owners}
        is_leaving = self._kind in (PeopleAction.REMOVE, PeopleAction.REPLACE)
        return is_leaving and self._member is not None and self._member.user_id in owners

    @property
    def _lacks_name(self) -> bool:
        return self._has_newcomer and not self.name.text().strip()

    def _deleted_users(self) -> tuple[UserConfig, ...]:
        """Return the other users that the policy names, but the cluster no longer has."""
        terms = present_terms(self._overview.roster)
        deleted = check_roster(self._overview.roster, self._cluster_state.users).deleted
        deleted -= self._after_restore.absent
        if self._member and self._kind in (PeopleAction.REMOVE, PeopleAction.REPLACE):
            deleted -= {self._member.user_id}
        return tuple(
            UserConfig(it.username, Role(it.role))
            for it in terms.people
            if not terms.is_free
            and f"{it.role}/{it.username}" in deleted
            and it.role in (Role.ADMIN, Role.CRYPTO_USER)
        )

    def _add_newcomer_fields(self) -> None:
        member = self._member
        self.role.offer([(role, role_name(role)) for role in (Role.CRYPTO_USER, Role.ADMIN)])
        if member:
            self.role.choose(Role(member.role))
        if member and self._kind is PeopleAction.ADD:
            self.name.setText(member.username)
            self.person.setText(member.person)
        leaver = member.username if member and self._kind is PeopleAction.REPLACE else ""
        own = [name for name, key in self._keys.items() if leaver in key.users]
        self.keys.offer(list(self._keys), own if leaver else self._keys)
        self.field(tr("Newcomer's HSM user name"), self.name)
        if (
            leaver
            and member
            and is_coordinator(self._overview.roster, member)
            and not self._is_taken_over
        ):
            self.person.setText(COORDINATORS)
            self.note(tr("The newcomer becomes the deputy."))
        else:
            self.field(tr("Person's name (optional)"), self.person, optional=True)
        self.field(tr("Role"), self.role)
        self.field(tr("Keys to share"), self.keys)
        text = tr(
            "This computer has not seen any keys, so none would be shared. To choose keys,"
            " cancel and log in as their owner first."
        )
        self.put_below(self._no_keys)
        self._no_keys.show_or_hide(text)
        self.role.currentIndexChanged.connect(lambda _at: self.refresh())
        self.keys.changed.connect(self.refresh)

    def _change(self) -> PeopleChange:
        member = self._member
        kind = self._kind
        users = (UserConfig(member.username, Role(member.role)),) if member else ()
        joining: tuple[Newcomer, ...] = ()
        if self._has_newcomer:
            user = UserConfig(self.name.text().strip(), Role(str(self.role.current_value())))
            ticked = self.keys.ticked() if user.role is Role.CRYPTO_USER else ()
            keys = tuple(self._keys[name].reference for name in ticked)
            joining = (Newcomer(user, keys, self.person.text().strip()),)
        if member and kind is PeopleAction.REGISTER_AGAIN:
            again = (LostKey.restored(member.user_id),)
            return PeopleChange(lost=again, has_executor=self.executor.isChecked())
        old_key = member.key.fingerprint().hex() if member and member.key else ""
        leaving = users if kind in (PeopleAction.REMOVE, PeopleAction.REPLACE) else ()
        needs_new_key = kind is PeopleAction.LOST_KEY or self._is_taken_over
        successor = self.successor.text().strip()
        return PeopleChange(
            joining,
            leaving=(*leaving, *(self._deleted if self.removes_deleted.isChecked() else ())),
            lost=tuple(LostKey(user, old_key, successor) for user in users if needs_new_key),
            has_executor=self.executor.isChecked(),
        )

    def _preview(self) -> Preview | None:
        """Return the preview of the entered change, or None if it is not ready."""
        is_current = self._previewed and self._previewed[0].facts() == self._change().facts()
        return self._previewed[1] if self._previewed and is_current else None

    def refresh(self) -> None:
        if self.executor.isChecked():
            self._options.set_open(True)
        if self._has_newcomer:
            is_shared = self.role.current_value() is Role.CRYPTO_USER
            self.form.setRowVisible(self.keys, is_shared and bool(self._keys))
            self._no_keys.setVisible(is_shared and not self._keys)
        if not (self._lacks_name or self._is_checking or self._preview()):
            self._is_checking = True
            change = self._change()
            overview = self._overview
            job = partial(
                preview,
                change,
                self._cluster_state,
                overview.known_keys,
                overview.roster,
                after_restore=self._after_restore,
            )
            show = partial(self._show_preview, change)
            self._worker.run(job, if_open(self, show), if_open(self, self.fail))
        super().refresh()

    def _show_preview(self, change: PeopleChange, result: Preview) -> None:
        self._previewed = (change, result)
        self._is_checking = False
        self.stops.show_or_hide(first_lines(result.stops))
        self.warnings.show_or_hide(first_lines(result.warnings))
        rows = (row for row in result.rows if row.state is not PartState.SKIPPED)
        titles = (translate(row.title) for row in rows)
        steps = ",\n".join(map(", ".join, batched(titles, _STEPS_PER_LINE, strict=False)))
        has_steps = steps and not result.stops
        notes = (row.note for row in result.rows if row.note not in result.warnings)
        lines = tr("Steps: {steps}").format(steps=steps), *map(translate, filter(None, notes))
        self.steps.show_or_hide("\n".join(dict.fromkeys(lines)) if has_steps else "")
        self.primary.setText(tr("Start anyway") if result.warnings else tr("Start"))
        self.refresh()

    def missing_input(self) -> str:
        if self._lacks_name:
            return tr("Enter the newcomer's HSM user name.")
        if self._deleted and not self.removes_deleted.isChecked():
            return tr("Import a newer roster first, or also remove the deleted users.")
        if (result := self._preview()) is None:
            return tr("Checking the change...")
        return tr("This change cannot be started.") if result.stops else ""

    def entered_values(self) -> tuple[PeopleChange, tuple[Sentence, ...]]:
        result = self._preview()
        return self._change(), result.warnings[:MOST_LINES] if result else ()
