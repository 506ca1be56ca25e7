# SPDX-License-Identifier: Apache-2.0
"""The keys and users that are still in doubt after a restore.

``_key_doubts`` has the approval keys, because a cluster never shows which one is registered.
"""

from collections.abc import Collection
from contextlib import suppress
from dataclasses import dataclass, replace

from approver_gui.errors import ApproverError, RefusedError
from approver_gui.flows.ceremony._listed_keys import with_key_names
from approver_gui.flows.cluster._cluster_history import user_changes, user_in
from approver_gui.flows.cluster._restores import Restore, linked_history, linked_ids
from approver_gui.flows.cluster.cluster_selection import ClusterJournal
from approver_gui.flows.cluster.cluster_state import ClusterState
from approver_gui.flows.cluster.known_keys import KeyRecord, KnownKeys
from approver_gui.flows.cluster.roster_keeper import (
    FileRosterKeeper,
    earlier_rosters_folder,
    read_roster,
)
from approver_gui.flows.people._roster_check import names_of
from approver_gui.flows.setup._other_accounts import RETURNED, OtherAccount, accounts_in
from approver_gui.journal import Act
from approver_gui.keys.roster import Roster
from approver_gui.text import Sentence, say


@dataclass(frozen=True, slots=True)
class RestoreFindings:
    """The differences from the original cluster. Users are given as ``role/username``."""

    unchecked_keys: tuple[KeyRecord, ...] = ()  # not listed since the restore
    returned: tuple[OtherAccount, ...] = ()  # deleted by this computer, but back
    absent: frozenset[str] = frozenset()  # in the roster, but not in the backup
    missing_key: str = ""  # the label of the plan's key, if the backup lacks it

    def without_staying(self, staying: Collection[str]) -> "RestoreFindings":
        returned = (it for it in self.returned if not it.is_among(staying))
        return replace(self, returned=tuple(returned))

    @property
    def key_warnings(self) -> tuple[Sentence, ...]:
        message = say(
            "Not checked since the restore: {keys}. The backup may lack a key, or share it with"
            " other users. Have {owners} log in on this computer, in the window or with hsm"
            " public-key, or connect through the executor after it is updated."
        )
        return (with_key_names(message, self.unchecked_keys),) if self.unchecked_keys else ()

    @property
    def user_warnings(self) -> tuple[Sentence, ...]:
        warnings = [account.warning() for account in self.returned]
        if self.absent:
            message = say(
                "The restored cluster lacks {users}. Unless they have left, add them again with"
                " their present approval keys, by running the plan or on the People tab."
            )
            warnings.append(message.put(users=names_of(self.absent)))
        return tuple(warnings)


NO_FINDINGS = RestoreFindings()


def restore_findings(
    journal: ClusterJournal,
    restore: Restore | None,
    roster: Roster,
    state: ClusterState | None,
    known: KnownKeys,
) -> RestoreFindings:
    """Compare the cluster with the journal. Without a state, only the keys are reported."""
    if restore is None:
        return NO_FINDINGS
    unchecked = tuple(key for key in known.keys if key.is_unchecked)
    if not (state and state.users):
        return RestoreFindings(unchecked)
    existing = {f"{user.role}/{user.username.lower()}" for user in state.users}
    absent = {it.ident for it in roster.members if it.username in restore.missing_users}
    deleted = set[str]()
    entries = linked_history(journal, journal.cluster_id, Act.KEY_CHANGED, Act.PERSON_STAYS)
    for cluster_id in linked_ids(journal, journal.cluster_id):
        entries += user_changes(journal, cluster_id)
    for entry in sorted(entries, key=lambda it: it.number):
        user = user_in(entry)
        is_earlier = entry.number < restore.number
        if entry.act == Act.PERSON_STAYS:
            deleted -= {it.account for it in accounts_in(entry) if it.kind == RETURNED}
        elif entry.act == Act.KEY_CHANGED:
            # Another computer may have added the user again.
            if is_earlier and entry.text("new_fingerprint"):
                deleted.discard(user)
        elif is_earlier and entry.text("operation") == "delete-user":
            deleted.add(user)
        else:
            deleted.discard(user)
            if not is_earlier:
                absent.discard(user)
    returned = (OtherAccount(RETURNED, user, "", user) for user in sorted(deleted & existing))
    return RestoreFindings(unchecked, tuple(returned), frozenset(absent - existing))


def add_former_key(keeper: FileRosterKeeper, ident: str) -> None:
    """Put a deleted user back into the roster, with the key that they last had there.

    Raises RefusedError if this computer has no earlier roster with such a key.
    """
    folder = earlier_rosters_folder(keeper.path)
    cluster_id = keeper.cluster.known_as if keeper.cluster else ""
    saves = linked_history(keeper.journal, cluster_id, Act.ROSTER_CHANGED, Act.ROSTER_IMPORTED)
    for entry in reversed(saves):
        with suppress(ApproverError):  # An earlier roster may have the same key.
            members = read_roster(folder / f"{entry.text('old_sha256')}.json").members
            if former := next((it for it in members if it.ident == ident and it.key), None):
                break
    else:
        raise RefusedError(
            say("Cannot make this change"),
            say("This computer no longer has the approval key of {user}.").put(
                user=names_of([ident])
            ),
            say("Import a roster that has this key, or restore a newer backup of the cluster."),
        )
    roster = keeper.load()
    others = (member for member in roster.members if member.ident != ident)
    keeper.save(replace(roster, members=(*others, former)), {ident})
