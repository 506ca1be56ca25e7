# SPDX-License-Identifier: Apache-2.0
"""The note that names the keys against which the deletion of a user was checked."""

from approver_gui.flows.ceremony.operations import DeleteUserOperation, join_names
from approver_gui.flows.cluster.known_keys import KnownKeys
from approver_gui.hsm.types import Role
from approver_gui.text import Sentence, say


def listed_keys_note(operation: object, known: KnownKeys) -> Sentence | None:
    """Return the note for the deletion of a crypto user.

    Returns None for other operations, and unless every known owner's keys were listed.
    """
    if not isinstance(operation, DeleteUserOperation) or operation.role is not Role.CRYPTO_USER:
        return None
    owners = {owner for key in known.keys for owner in key.owners}
    dates = {listing.username: listing.at for listing in known.listings}
    if not owners or not owners <= dates.keys():
        return None
    message = say(
        "Checked against the keys of {owners}, as listed on {date}: {keys}. Keys of other"
        " owners and later changes on other computers were not checked, and could lose their"
        " quorum. To check them all, have {user} log in first."
    )
    return message.put(
        user=operation.username.lower(),
        owners=join_names(sorted(owners)),
        date=f"{min(dates[owner] for owner in owners):%Y-%m-%d}",
        keys=join_names(sorted(key.name for key in known.keys)),
    )
