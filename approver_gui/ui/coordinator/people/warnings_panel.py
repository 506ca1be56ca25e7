# SPDX-License-Identifier: Apache-2.0
"""The Team page's warnings, with the answers that end them."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox, QWidget

from approver_gui.flows.ceremony.model import CoordinatorState, SignedOut
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.flows.cluster.known_keys import KnownKeys
from approver_gui.flows.cluster.restores import latest_restore
from approver_gui.flows.people.key_doubts import KeyDoubt, confirm_key, open_doubts
from approver_gui.flows.people.leftover_accounts import (
    NO_FINDINGS,
    OtherAccount,
    RestoreFindings,
    open_accounts,
    record_staying,
    recorded_accounts,
    restore_findings,
)
from approver_gui.flows.people.overview import PeopleOverview, people_overview
from approver_gui.flows.people.policy import open_change_request
from approver_gui.journal import Entry
from approver_gui.keys.team.roster import Roster
from approver_gui.ui.controls.dialogs import TaskDialog
from approver_gui.ui.controls.layouts import FlowLayout, vbox
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.widgets import button, safe_button_text
from approver_gui.ui.coordinator.context import CoordinatorContext


@dataclass(frozen=True, slots=True)
class PeopleReport:
    """The overview with all warnings, and the subjects of those that can be answered."""

    overview: PeopleOverview
    accounts: tuple[OtherAccount, ...] = ()  # those whose person may be staying
    doubts: tuple[KeyDoubt, ...] = ()
    after_restore: RestoreFindings = NO_FINDINGS
    sent_change: Entry | None = None  # the request of a policy change that awaits approval


def people_report(
    recognition: ClusterRecognition | None,
    state: CoordinatorState,
    roster: Roster,
    now: datetime,
) -> PeopleReport:
    """Combine the session's state with the roster and the journal. This can be slow."""
    if recognition is None:
        return PeopleReport(people_overview(state, roster, KnownKeys()))
    journal = recognition.journal
    known = recognition.known_keys.load()
    cluster_state = None if isinstance(state, SignedOut) else state.cluster_state
    restore = latest_restore(journal, journal.cluster_id)
    found = restore_findings(journal, restore, roster, cluster_state, known)
    returned = frozenset(it.account for it in found.returned)
    overview = people_overview(state, roster, known, returned=returned)
    accounts = open_accounts(recorded_accounts(journal, roster), overview.roster, cluster_state)
    doubts = open_doubts(journal, journal.cluster_id, roster)
    warnings = (
        *(it.message for it in doubts),
        *found.user_warnings,
        *found.key_warnings,
        *(it.warning() for it in accounts),
        *overview.warnings,
    )
    staying = tuple(it for it in (*found.returned, *accounts) if it.can_stay)
    sent = open_change_request(journal, journal.cluster_id, roster, now)
    return PeopleReport(replace(overview, warnings=warnings), staying, doubts, found, sent)


class _StayingDialog(TaskDialog):
    """A dialog that records who keeps an account although a removal concerned them."""

    def __init__(self, accounts: Sequence[OtherAccount], parent: QWidget) -> None:
        super().__init__(tr("Who stays in the team?"), tr("Record that they stay"), parent)
        text = tr(
            "Select an account if its person stays in the team, and can continue to use it. The"
            " journal records this, and the warning ends on this computer."
        )
        self.note(text)
        self._accounts = accounts
        self._boxes: dict[str, QCheckBox] = {}
        for account in dict.fromkeys(it.account for it in accounts):
            self._boxes[account] = self.check_box(
                safe_button_text(account.lstrip("/")), on=False
            )

    def entered_values(self) -> list[OtherAccount]:
        return [it for it in self._accounts if self._boxes[it.account].isChecked()]

    def missing_input(self) -> str:
        return "" if self.entered_values() else tr("Select an account.")


class WarningAnswers(QWidget):
    """The buttons that answer the warnings. Key doubts are answered one at a time."""

    answered = Signal()  # the answer is in the journal
    failed = Signal(object)  # the error
    registration_asked = Signal(str)  # the user, as ``role/username``

    def __init__(self, context: CoordinatorContext) -> None:
        super().__init__()
        self._context = context
        self._report = PeopleReport(PeopleOverview())
        self.register = button("", self._register_again)
        self.confirm = button("", self._confirm_key)
        self.stays = button(tr("Person stays..."), self._ask_who_stays)
        vbox(self, FlowLayout(self.register, self.confirm, self.stays))

    def show_report(self, report: PeopleReport) -> None:
        self._report = report
        doubt = next(iter(report.doubts), None)
        self.setVisible(bool(doubt or report.accounts))
        self.stays.setVisible(bool(report.accounts))
        self.confirm.setVisible(doubt is not None)
        self.register.setVisible(bool(doubt and doubt.replaced_at))
        if doubt:
            confirm, register = doubt_answers(doubt)
            self.confirm.setText(confirm)
            self.register.setText(f"{register}...")

    def _register_again(self) -> None:
        self.registration_asked.emit(self._report.doubts[0].user)

    def _confirm_key(self) -> None:
        if recognition := self._context.recognition:
            job = partial(confirm_key, recognition.journal, self._report.doubts[0])
            self._context.worker.run(job, lambda _none: self.answered.emit(), self.failed.emit)

    def _ask_who_stays(self) -> None:
        recognition = self._context.recognition
        if recognition is None:
            return
        dialog = _StayingDialog(self._report.accounts, self)

        def record(accounts: Sequence[OtherAccount]) -> None:
            job = partial(record_staying, recognition.journal, accounts)
            self._context.worker.run(job, recorded, dialog.fail)

        def recorded(_none: None) -> None:
            dialog.succeed()
            self.answered.emit()

        dialog.open_for(record)


def doubt_answers(doubt: KeyDoubt) -> tuple[str, str]:
    """Return the labels of the buttons that confirm a key and that register its user again."""
    name = safe_button_text(doubt.username)
    confirm = tr("{user} has the same words")
    if doubt.replaced_at:
        confirm = tr("The cluster has the present key of {user}")
    return confirm.format(user=name), tr("Register {user} again").format(user=name)
