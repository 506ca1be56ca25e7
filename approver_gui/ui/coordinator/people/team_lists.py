# SPDX-License-Identifier: Apache-2.0
"""The Team tab's lists of people and of keys."""

from collections.abc import Callable, Sequence

from approver_gui.flows.cluster.cluster_state import DISAGREED, agreement, registration
from approver_gui.flows.people.overview import PeopleOverview, QuorumStatus
from approver_gui.flows.people.persons import person_label
from approver_gui.hsm.answers import (
    INCONSISTENT,
    OWNERS,
    QUORUM_FIELDS,
    SHARED_USERS,
    Key,
    User,
)
from approver_gui.hsm.types import KeyClass
from approver_gui.keys.team.roster import RosterUser
from approver_gui.text import local_time
from approver_gui.ui.controls.tables import Column, Table, verdict_column
from approver_gui.ui.controls.theme import tr, translate, window_text
from approver_gui.ui.controls.widgets import MAX_LABEL_CHARACTERS
from approver_gui.ui.coordinator.ceremony.forms.operation_forms import is_secp256k1

_KEY_ROWS = 5
_MOST_SUBJECTS = 3


class TeamList[R](Table[R]):
    """A table that omits empty columns.

    The ``details`` columns are hidden too, but are searched and exported. The ``spare``
    columns are hidden if space is short, in that order.
    """

    def __init__(
        self,
        name: str,
        columns: Sequence[Column[R]],
        details: Sequence[Column[R]],
        *,
        spare: Sequence[int],
        most: int = 0,
    ) -> None:
        super().__init__((*columns, *details), name, one_line=True, most=most)
        self._details = details
        self._main = columns
        self._spare = spare

    def _widths_for(self, rows: Sequence[R]) -> list[int]:
        shown = [at for at, column in enumerate(self._main) if any(map(column.text, rows))]
        self.spare = [at for at in self._spare if at in shown]
        for at in range(self.rows.columnCount()):
            self.setColumnHidden(at, at not in shown)
        return [
            width if at in shown else 0 for at, width in enumerate(super()._widths_for(rows))
        ]

    def details_of(self, row: R) -> str:
        """Return one line for each of a row's details that is known."""
        cells = (
            (it.title, window_text(it.text(row), MAX_LABEL_CHARACTERS)) for it in self._details
        )
        return "\n".join(f"{title}: {text}" for title, text in cells if text)


def _yes_or_no(value: bool | None) -> str:
    if value is None:
        return translate(DISAGREED)
    return tr("yes") if value else tr("no")


# --- People ---


def people_list(overview: Callable[[], PeopleOverview]) -> TeamList[RosterUser]:
    def subjects(member: RosterUser) -> str:
        names = overview().approvable.get(member.user_id, ())
        if len(names) > _MOST_SUBJECTS:
            return tr("Keys: {count}").format(count=len(names))
        return translate(overview().subjects(member))

    def reported(title: str, cell: Callable[[User], str]) -> Column[RosterUser]:
        return Column(title, lambda it: cell(user) if (user := overview().account(it)) else "")

    columns: Sequence[Column[RosterUser]] = (
        verdict_column(
            tr("Status"),
            lambda member: translate(overview().status(member)[1]),
            lambda member: overview().status(member)[0],
        ),
        Column(tr("User"), lambda member: member.username),
        Column(tr("Role"), lambda member: member.role),
        Column(tr("Person"), lambda it: translate(person_label(overview().roster, it))),
        Column(tr("Approves"), subjects),
    )
    details = (
        Column(tr("Key registered or tested here"), _last_tested),
        reported(tr("Approval key"), lambda user: translate(registration(user))),
        reported(tr("MFA"), lambda user: _yes_or_no(user.has_mfa)),
        reported(tr("Locked"), lambda user: _yes_or_no(user.is_locked)),
        reported(tr("Replication"), lambda user: translate(agreement(user.coverage))),
    )
    return TeamList(tr("Users"), columns, details, spare=(2, 3, 4))


def _last_tested(member: RosterUser) -> str:
    if member.key is None:
        return ""
    return local_time(member.proven_at) if member.proven_at else tr("never")


# --- Keys ---


def key_list() -> TeamList[QuorumStatus]:
    columns: Sequence[Column[QuorumStatus]] = (
        verdict_column(
            tr("Spare approvers"), lambda row: translate(row.spare), lambda row: row.verdict
        ),
        Column(tr("Key or operation"), lambda row: translate(row.subject)),
        Column(tr("Quorum"), lambda row: translate(row.approvals)),
        Column(
            tr("As of"), lambda row: local_time(row.listed_at)[:10] if row.listed_at else ""
        ),
        Column(tr("Approvers"), _approvers),
    )
    details: Sequence[Column[QuorumStatus]] = (
        Column(tr("Key reference"), lambda row: row.reference),
        Column(tr("Kind"), _kind),
        Column(tr("Public key"), lambda row: row.public_half.label if row.public_half else ""),
        _reported(tr("Quorum values"), _quorum_values, *QUORUM_FIELDS),
        _reported(tr("Owner"), lambda key: ", ".join(key.owners), OWNERS),
        _reported(tr("Shared with"), lambda key: ", ".join(key.shared_with), SHARED_USERS),
        _reported(tr("Non-extractable"), _non_extractable_text, "extractable"),
        _reported(tr("Destroyable"), _destroyable),
        _reported(tr("Replication"), lambda key: translate(agreement(key.coverage))),
    )
    return TeamList(tr("Keys"), columns, details, spare=(4,), most=_KEY_ROWS)


def _reported(title: str, cell: Callable[[Key], str], *names: str) -> Column[QuorumStatus]:
    """Return a column for the session's keys, which says so if the named fields differ."""

    def text(row: QuorumStatus) -> str:
        if row.key is None:
            return ""
        return (
            translate(DISAGREED) if any(map(row.key.is_inconsistent, names)) else cell(row.key)
        )

    return Column(title, text)


def _approvers(row: QuorumStatus) -> str:
    """Return the approvers' names. Admins without a quorum act alone, and approve nothing."""
    return ", ".join(row.quorum.names) if row.quorum and row.quorum.needed > 1 else ""


def _kind(row: QuorumStatus) -> str:
    if row.key is None:
        return ""
    key_type = "ec-secp256k1" if is_secp256k1(row.key) else row.key.key_type
    return " ".join((key_type, tr("key pair") if row.public_half else row.key.key_class))


def _quorum_values(key: Key) -> str:
    template = tr("{use} to use, {manage} to manage")
    return template.format(use=key.use_quorum, manage=key.manage_quorum)


def _non_extractable_text(key: Key) -> str:
    if key.key_class == KeyClass.PUBLIC:
        return ""
    if key.is_extractable is None:
        return tr("not reported")
    if key.is_extractable:
        return tr("no")
    if key.is_never_extractable is None:
        return tr("now; history not reported")
    return tr("yes") if key.is_never_extractable else tr("now, but not always")


def _destroyable(key: Key) -> str:
    if key.is_destroyable is not None:
        return _yes_or_no(key.is_destroyable)
    if INCONSISTENT in dict(key.attributes).get("destroyable", ""):
        return translate(DISAGREED)
    return tr("not reported")
