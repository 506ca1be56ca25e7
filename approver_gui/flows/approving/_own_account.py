# SPDX-License-Identifier: Apache-2.0
"""Which key a registration should use, whose account it is for, and which key it replaces."""

import re
from collections.abc import Collection, Sequence

from approver_gui.errors import JournalError
from approver_gui.flows.approving.record import records_of
from approver_gui.journal import Act, Entry, Journal
from approver_gui.keys._loose_files import name_in
from approver_gui.keys.store import KeyInfo
from approver_gui.settings import LastUser, Settings
from approver_gui.signing.token_file import RegistrationToken
from approver_gui.text import Sentence, say, short_time
from approver_gui.tokens.codec import Token

_SIGNING_ACTS = (Act.TOKEN_SIGNED, Act.REQUEST_ACCEPTED)


def _signatures(token: Token, journal: Journal) -> Sequence[Entry]:
    if not isinstance(token, RegistrationToken):
        return ()
    try:
        return journal.find(*_SIGNING_ACTS)
    except JournalError:  # signing reports it
        return ()


def past_users(token: Token, journal: Journal) -> frozenset[LastUser]:
    """Return the users as whom each key has approved, if the token is a registration."""
    return frozenset(
        LastUser(entry.text("fingerprint"), entry.text("username"), entry.text("role"))
        for entry in _signatures(token, journal)
        if entry.text("kind") != "registration"
    )


def used_keys(token: Token, journal: Journal, settings: Settings) -> tuple[str, ...]:
    """Return the hex fingerprints of the keys that have signed, the latest first.

    The journal is read only if the token is a registration.
    """
    used = [entry.text("fingerprint") for entry in reversed(_signatures(token, journal))]
    used += (user.fingerprint for user in settings.remembered)
    return tuple(dict.fromkeys(used))


def past_decisions(journal: Journal, key_infos: Sequence[KeyInfo]) -> Sequence[Entry]:
    """Return the entries that :func:`replaced_key_note` needs, oldest first.

    They come from the records that the checks have already read, because searching a long
    journal would pause the window. The result is empty unless there are several keys.
    """
    try:
        return records_of(journal).history() if len(key_infos) > 1 else ()
    except JournalError:  # signing reports it
        return ()


def replaced_key_note(
    user: LastUser, key_infos: Sequence[KeyInfo], decisions: Sequence[Entry]
) -> Sentence | None:
    """Return a note if another key was registered for a user since this key last signed.

    A registration names no cluster and may never have been used, so only the approver knows
    whether it replaced the key.
    """
    names = {key_info.fingerprint.hex(): key_info.name for key_info in key_infos}
    for entry in reversed(decisions):
        is_registration = entry.facts.get("kind") == "registration"
        if not is_registration and user.cluster and entry.facts.get("cluster") != user.cluster:
            continue
        is_this_key = entry.facts.get("fingerprint") == user.fingerprint
        if not (is_registration or is_this_key):  # This skips most of a long journal.
            continue
        if entry.act not in _SIGNING_ACTS or entry.text("role") != user.role:
            continue
        if is_this_key:
            return None
        fingerprint = entry.text("fingerprint")
        if fingerprint in names and entry.text("username").lower() == user.username.lower():
            return say(
                "On {day}, you signed a registration of the key {new} for {user}. If it"
                " replaced the key {old} on this cluster, choose {new}."
            ).put(
                day=short_time(entry.at).partition(" ")[0],
                new=names[fingerprint],
                old=names[user.fingerprint],
                user=user.username,
            )
    return None


def key_to_register(
    user: str, key_infos: Sequence[KeyInfo], used: Sequence[str], current: str
) -> str:
    """Return the name of the key to preselect for a user's registration.

    Unused keys come first, and among them one that is named after the user. If all are used,
    ``current`` is preferred, and then the latest, whose registration may have expired.
    """

    def suitability(key_info: KeyInfo) -> tuple[int, ...]:
        fingerprint = key_info.fingerprint.hex()
        is_current = key_info.name == current
        if fingerprint in used:
            return False, is_current, -used.index(fingerprint)
        return True, account_warning(user, key_info, ()) is None, is_current

    return max(key_infos, key=suitability).name


def reuse_note(
    key_info: KeyInfo, key_infos: Sequence[KeyInfo], used: Collection[str]
) -> Sentence | None:
    """Return a note if a used key is about to be registered although another is unused."""
    unused = [it.name for it in key_infos if it.fingerprint.hex() not in used]
    if not unused or key_info.name in unused:
        return None
    return say(
        "The key {key} has been used before. Not yet used on this computer: {unused}."
    ).put(key=key_info.name, unused=", ".join(unused))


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


def new_user_note(
    username: str, role: str, key_info: KeyInfo, settings: Settings
) -> Sentence | None:
    """Return a note if a registration gives a key an unfamiliar or different user.

    A registration names no cluster, so the key keeps the users that it has on known clusters.
    """
    scope = (key_info.fingerprint.hex(), role)
    others = [
        it
        for it in settings.remembered
        if (it.fingerprint, it.role) == scope and it.username.lower() != username.lower()
    ]
    if not (username and (others or account_warning(username, key_info, settings.remembered))):
        return None
    if clusters := ", ".join(it.cluster for it in others if it.cluster):
        message = say("From now on, this key signs as {user}, except on {clusters}.")
        return message.put(user=username, clusters=clusters)
    return say("From now on, this key signs as {user}.").put(user=username)
