# SPDX-License-Identifier: Apache-2.0
"""The check that the roster is current, which runs before every change of people or policy.

``RosterFile.load`` compares the roster with the journal (P7, P8), so the roster must come
from there. This module compares it with the cluster's users (P13).
"""

from collections.abc import Collection, Iterable
from dataclasses import dataclass

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.operations.base import join_names
from approver_gui.flows.cluster.cluster_state import REGISTERED
from approver_gui.hsm.answers import User
from approver_gui.hsm.types import Role
from approver_gui.keys.team.roster import Roster, people_of, present_terms
from approver_gui.text import Sentence, say


class OutdatedRosterError(RefusedError):
    """The policy names users that the cluster no longer has."""

    deleted: frozenset[str] = frozenset()  # as ``role/username``


@dataclass(frozen=True, slots=True)
class RosterCheck:
    """The result of comparing the roster with the cluster's users."""

    stops: tuple[Sentence, ...] = ()
    warnings: tuple[Sentence, ...] = ()
    # The users, as ``role/username``, that have a key here but are not on the cluster.
    deleted: frozenset[str] = frozenset()

    def require(self) -> None:
        """Raise OutdatedRosterError if there is a stop."""
        if self.stops:
            error = OutdatedRosterError(
                say("The roster is outdated"),
                self.stops[0],
                say(
                    "To remove a user from the policy, use leaving in a"
                    " plan, or roster policy change --without USER. The window offers it too."
                ),
            )
            error.deleted = self.deleted
            raise error


def check_roster(
    roster: Roster,
    users: Iterable[User | str],
    leaving: Collection[str] = (),
    registering: Collection[str] = (),
) -> RosterCheck:
    """Compare the roster with the cluster's users, or with their names. No users means unknown.

    ``leaving`` and ``registering`` are the users, as ``role/username``, whom the change itself
    removes or gives a key.
    """
    listed = [User(it, "", None, None, (), "") if isinstance(it, str) else it for it in users]
    if not listed:
        return RosterCheck()
    # A user with any other role, or none, is compared only by name.
    roles = (Role.ADMIN.value, Role.CRYPTO_USER.value)
    existing = {f"/{it.username}" for it in listed} | {
        f"{role}/{it.username}"
        for it in listed
        for role in roles
        if it.role == role or it.role not in roles
    }
    terms = present_terms(roster)
    keyed = {f"{it.role}/{it.username}" for it in people_of(roster)}
    named = {f"{it.role}/{it.username}" for it in terms.people if not terms.is_free}
    deleted = (keyed | named) - existing
    blocking = (deleted & keyed & named) - {*leaving}
    registered = {
        f"{it.role}/{it.username}"
        for it in listed
        if keyed and it.role in roles and REGISTERED in it.quorum
        if f"/{it.username}" not in keyed
    }
    warnings = (
        *_about(_STILL_NAMED, (deleted & named) - blocking),
        *_about(_STILL_KEYED, deleted - named - {*leaving}),
        *_about(_UNKNOWN, registered - keyed - {*leaving, *registering}),
    )
    return RosterCheck(_about(_OUTDATED, blocking), warnings, frozenset(deleted))


def names_of(user_ids: Iterable[str]) -> Sentence | str:
    return join_names(sorted(user_id.partition("/")[2] for user_id in user_ids))


def _about(message: Sentence, user_ids: Collection[str]) -> tuple[Sentence, ...]:
    return (message.format(users=names_of(user_ids)),) if user_ids else ()


_OUTDATED = say(
    "The approval policy names {users}, whom the cluster no longer has (P13). If another"
    " coordinator changed the policy, import their roster. Otherwise, remove {users} as part of"
    " this change."
)
_STILL_NAMED = say(
    "The cluster no longer has {users}, but the policy on this computer does. If another"
    " coordinator has already changed the policy, import their roster instead of continuing."
)
_STILL_KEYED = say(
    "The roster has a key for {users}, whom the cluster no longer has. If another coordinator"
    " has a newer roster, import it first."
)
_UNKNOWN = say(
    "The cluster has a registered key for {users} that is not in the roster. If another"
    " coordinator has a newer roster, import it first."
)
