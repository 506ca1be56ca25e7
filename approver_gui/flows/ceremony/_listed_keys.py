# SPDX-License-Identifier: Apache-2.0
"""The key listings against which the deletion of a crypto user is checked.

A listing from before a restore never counts, because the backup may share the keys differently.
"""

from collections.abc import Iterable
from dataclasses import replace
from typing import TypeVar

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.operations import DeleteUserOperation, join_names
from approver_gui.flows.cluster.known_keys import KeyRecord, KnownKeys
from approver_gui.hsm.types import Role
from approver_gui.journal import Fact
from approver_gui.text import Sentence, say

T = TypeVar("T")


def with_key_names(message: Sentence, keys: Iterable[KeyRecord]) -> Sentence:
    """Fill in a message's ``keys`` and ``owners``."""
    keys = tuple(keys)
    return message.put(
        keys=join_names(sorted(key.name for key in keys)),
        owners=join_names(sorted({owner for key in keys for owner in key.owners})),
    )


def _deleted_user(operation: object) -> str:
    if isinstance(operation, DeleteUserOperation) and operation.role is Role.CRYPTO_USER:
        return operation.username.lower()
    return ""


def unchecked_keys(operation: object, known: KnownKeys) -> tuple[KeyRecord, ...]:
    """Return the keys whose quorum a deletion may cost, because of a restore."""
    user = _deleted_user(operation)
    if not user or any(listing.username == user for listing in known.listings):
        return ()
    return tuple(key for key in known.keys if key.is_unchecked)


def restore_warning(operation: object, known: KnownKeys) -> Sentence | None:
    """Return the warning about a deletion that needs a new listing or a reason."""
    keys = unchecked_keys(operation, known)
    message = say(
        "Not checked since the restore: {keys}. Deleting {user} could leave a key without its"
        " quorum, permanently. To list the keys, have {owners} or {user} log in on this"
        " computer, or connect through the executor after it is updated."
    )
    return with_key_names(message, keys).put(user=_deleted_user(operation)) if keys else None


def new_hsms_warning(operation: object, known: KnownKeys) -> Sentence | None:
    """Return the warning if a deletion is checked against a listing from replaced HSMs."""
    user = _deleted_user(operation)
    former = {it.username: it.has_former_hsms for it in known.listings}
    owners = {owner for key in known.keys for owner in key.owners}
    names = sorted(name for name in (*owners, user) if former.get(name))
    is_current = former.get(user) is False or (owners and not any(map(former.get, owners)))
    if not (user and names) or is_current:
        return None
    message = say(
        "All HSMs are new since the keys of {users} were listed. If the cluster was restored"
        " from a backup, deleting {user} could leave a key without its quorum. To check, have"
        " {users} log in on this computer first."
    )
    return message.put(users=join_names(names), user=user)


def require_listed_keys(operation: object, known: KnownKeys) -> dict[str, Fact]:
    """Refuse a deletion that cannot be checked, or return its override as journal facts."""
    warning = restore_warning(operation, known)
    if warning is None:
        return {}
    if not override_facts(operation):
        hint = say(
            "Log in with hsm public-key or in the window, then try again. If the user must be"
            " deleted at once, add --override-reason TEXT, or give a reason in the window."
        )
        raise RefusedError(say("Cannot check this deletion"), warning, hint)
    names = tuple(key.name for key in unchecked_keys(operation, known))
    return {"unchecked_keys": names, **override_facts(operation)}


def override_facts(operation: object) -> dict[str, Fact]:
    reason = operation.override_reason if isinstance(operation, DeleteUserOperation) else ""
    return {"unchecked_reason": reason} if reason else {}


def with_override(operation: T, reason: str) -> T:
    """Give a deletion the reason for running it unchecked. Other operations are unchanged."""
    if isinstance(operation, DeleteUserOperation) and reason.strip():
        return replace(operation, override_reason=reason.strip())
    return operation


def listed_keys_note(operation: object, known: KnownKeys) -> Sentence | None:
    """Return the note for the deletion of a crypto user.

    Returns None for other operations, and unless every known owner's keys were listed.
    """
    user = _deleted_user(operation)
    owners = {owner for key in known.keys for owner in key.owners}
    dates = {listing.username: listing.at for listing in known.listings}
    if not (user and owners) or not owners <= dates.keys():
        return None
    message = say(
        "Checked against the keys of {owners}, as listed on {date}: {keys}. Keys of other"
        " owners and later changes on other computers were not checked, and could lose their"
        " quorum. To check them all, have {user} log in first."
    )
    return with_key_names(message, known.keys).put(
        user=user,
        date=f"{min(dates[owner] for owner in owners):%Y-%m-%d}",
    )
