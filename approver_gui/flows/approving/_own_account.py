# SPDX-License-Identifier: Apache-2.0
"""Whether a registration is for the approver's own account, and whom the key then signs as."""

import re
from collections.abc import Collection

from approver_gui.errors import JournalError
from approver_gui.journal import Act, Journal
from approver_gui.keys._loose_files import name_in
from approver_gui.keys.store import KeyInfo
from approver_gui.settings import LastUser, Settings
from approver_gui.signing.token_file import RegistrationToken
from approver_gui.text import Sentence, say
from approver_gui.tokens.codec import Token


def past_users(token: Token, journal: Journal) -> frozenset[LastUser]:
    """Return the users as whom each key has approved, if the token is a registration."""
    if not isinstance(token, RegistrationToken):
        return frozenset()
    try:
        entries = journal.find(Act.TOKEN_SIGNED, Act.REQUEST_ACCEPTED)
    except JournalError:  # signing reports it
        return frozenset()
    return frozenset(
        LastUser(entry.text("fingerprint"), entry.text("username"), entry.text("role"))
        for entry in entries
        if entry.text("kind") != "registration"
    )


def account_warning(
    user: str, key_info: KeyInfo, past: Collection[LastUser]
) -> Sentence | None:
    """Return a warning if neither a key's name nor its past matches a registration's user."""
    words = set(re.split(r"\W", key_info.name.lower()))
    words.discard("admin")  # In ben-admin, it is the role.
    names = {name_in(key_info.name), *words}
    names.update(
        it.username.lower() for it in past if it.fingerprint == key_info.fingerprint.hex()
    )
    if not user or user.lower() in names:
        return None
    return say(
        "The file says that this registration is for {user}. Sign it with the key {key} only"
        " if {user} is your own account."
    ).put(user=user, key=key_info.name)


def user_after_registration(
    username: str, role: str, key_info: KeyInfo, settings: Settings
) -> tuple[str, Sentence | None]:
    """Return the user as whom a key signs after a registration, and any note about that.

    An unfamiliar user never displaces the one that the key already has in this role.
    """
    scope = (key_info.fingerprint.hex(), role)
    users = (it.username for it in settings.remembered if (it.fingerprint, it.role) == scope)
    before = next(users, "")
    is_unfamiliar = account_warning(username, key_info, settings.remembered) is not None
    if before and is_unfamiliar:
        return before, say("Other tokens are still signed as {user}.").put(user=before)
    if is_unfamiliar or (username and before.lower() not in ("", username.lower())):
        return username, say("From now on, this key signs as {user}.").put(user=username)
    return username, None
