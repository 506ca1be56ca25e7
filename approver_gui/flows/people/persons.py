# SPDX-License-Identifier: Apache-2.0
"""Persons' names that are in the roster, but that the approval policy does not record."""

from collections.abc import Iterator

from approver_gui.errors import RefusedError
from approver_gui.keys.team.roster import Roster, RosterUser, present_terms
from approver_gui.text import Sentence, say


def awaits_approval(roster: Roster, user: RosterUser) -> bool:
    """Return whether a user's name in the roster takes effect only with a policy change."""
    return user.key is not None and user.person != roster.approved_person(user)


def person_label(roster: Roster, user: RosterUser) -> Sentence | str:
    """Return a user's person, followed by any name that awaits approval."""
    if not awaits_approval(roster, user):
        return user.person
    return say("{person} (awaiting approval: {new})").format(
        person=roster.approved_person(user) or say("no one"), new=user.person or say("no one")
    )


def person_changes(roster: Roster) -> Iterator[Sentence]:
    """Yield a message with the names that the next policy change would record, if any.

    A key that the policy does not list has its own warning, unless it has a required name.
    """
    terms = present_terms(roster)
    listed = {person.fingerprint for person in terms.people}
    names = tuple(
        Sentence("{user}: {person}").format(
            user=user.username, person=person_label(roster, user)
        )
        for user in roster.members
        if user.key and awaits_approval(roster, user)
        if user.key.fingerprint() in listed or user.person in terms.policy.required_persons
    )
    if names:
        yield say("The next policy change includes new names. {names}.").format(names=names)


def person_warnings(roster: Roster) -> Iterator[Sentence]:
    """Yield a warning if the roster's names differ from those in the approval policy."""
    message = say(
        "{changes} The new names apply once they are approved. Choose Change policy... or run"
        " roster policy change."
    )
    return (message.format(changes=changes) for changes in person_changes(roster))


def require_assignable(roster: Roster, user: RosterUser, person: str) -> None:
    """Raise RefusedError if a name would move a required approver without any approval.

    That is possible only under an earlier version's policy, which records no persons.
    """
    required = roster.policy.required_persons
    is_met = required <= {member.person for member in roster.members if member.key}
    if not roster.steps and is_met and required & {user.person, person}:
        raise RefusedError(
            say("Cannot change a required approver's name"),
            say("The approval policy does not record its approvers' keys yet."),
            say(
                "Choose Change policy... and save the policy unchanged. Then assign the person"
                " again."
            ),
        )
