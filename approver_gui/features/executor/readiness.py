# SPDX-License-Identifier: Apache-2.0
"""The readiness check (E2) that ``executor init``, ``update`` and ``serve`` share.

1. A coordinator is a person or user in the roster, or is declared not to be an approver.
2. The approval count must be complete if every eligible user approves.
3. Only a login can change a user's key or enable MFA, so such a user is no longer locked. The
   cluster lists whether a key is registered, but not which. A replaced key is therefore
   noticed only when a roster with that key is pinned.

The check runs for every token, and sends no request to the cluster.
"""

import os
import re
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace

from approver_gui.errors import ApproverError, RefusedError
from approver_gui.features.executor.folder import (
    ExecutorConfig,
    ExecutorFolder,
    ExecutorRefusalError,
)
from approver_gui.filesystem import lock_folder
from approver_gui.flows.cluster.cluster_state import (
    ClusterState,
    KeyName,
    key_quorum,
    registered_users,
    team_of,
    users_with_key,
)
from approver_gui.hsm.answers import Key
from approver_gui.hsm.types import KeyClass, Role, Service
from approver_gui.journal import Fact, JournalEvent
from approver_gui.keys.team.quorum import Team, barred_users, quorum_of
from approver_gui.keys.team.roster import Roster
from approver_gui.text import Sentence, joined, say
from approver_gui.tokens.voters import same_person_name

_USAGE = Service.KEY_USAGE


def start_session(
    folder: ExecutorFolder, coordinator: str, warn: Callable[[ApproverError], None]
) -> dict[str, Fact]:
    """Report a coordinator who matches nobody, and return the facts for the journal."""
    with suppress(ApproverError):  # A request for a token reports an unusable roster.
        config = folder.config()
        roster = folder.roster_file.stored()
        if (
            config
            and roster.members
            and (why := coordinator_fault(coordinator, config, roster))
        ):
            hint = say("Tell the administrator of the executor's host.")
            warn(RefusedError(say("The coordinator is not in the roster"), why, hint))
            return {"warning": str(why)}
    return {}


def require_ready(
    folder: ExecutorFolder, coordinator: str, pinned: Roster, state: ClusterState, key: Key
) -> None:
    """Refuse a key that can be used without the executor, or that nobody could approve."""
    config = folder.config() or ExecutorConfig("", "")
    if names := no_longer_locked(config, pinned, state):
        _unlock(folder, config, names)
    if affected := names & users_with_key(key):
        raise ExecutorRefusalError("E2", lock_lost(affected))
    fault = key_fault(key, config.locked)
    if pinned.policy.excludes_requester and not _is_exempt(folder, config, coordinator):
        fault = fault or coordinator_fault(coordinator, config, pinned)
    if fault:
        raise ExecutorRefusalError("E2", fault)


def _is_exempt(folder: ExecutorFolder, config: ExecutorConfig, coordinator: str) -> bool:
    """Return whether a coordinator may continue with a name that matches nobody.

    Version 0.3.0 recorded no coordinators, and gave no warning when it opened their sessions.
    A local session runs under the executor's own account, so it has no person's name.
    """
    if coordinator in config.coordinators:
        return False
    if coordinator == "local" or not config.coordinators:
        return True
    sessions = folder.journal.find(JournalEvent.SESSION_OPENED, coordinator=coordinator)
    return bool(sessions) and "warning" not in sessions[0].facts


def require_quorum_possible(
    folder: ExecutorFolder, coordinator: str, pinned: Roster, state: ClusterState, key: Key
) -> None:
    """Refuse a token for which the approvals of all eligible users would not be enough."""
    config = folder.config() or ExecutorConfig("", "")
    excluded = excluded_users(coordinator, config, pinned)
    if fault := quorum_fault(
        key, team_of(pinned, state), config.username, coordinator, excluded
    ):
        raise ExecutorRefusalError("E2", fault)


# --- Coordinators ---


def users_of(coordinator: str, config: ExecutorConfig, roster: Roster) -> frozenset[str]:
    """Return the names of all users of the person whom a coordinator's name denotes.

    It is a user name or a person's name, with underscores for spaces. Failing that, it may be
    one word of a person's name, unless the coordinator is declared not to be an approver.
    """
    persons = {(user.username, user.person) for user in roster.members}
    persons |= {(it.name, same_person_name(it) or "") for it in roster.voters(_USAGE, None)}
    named = {(name, _words(person)) for name, person in persons}
    wanted = _words(coordinator)
    found = {
        (n, words) for n, words in named if n == coordinator or (words and words == wanted)
    }
    if not found and coordinator not in config.non_approvers:
        found = {(name, words) for name, words in named if coordinator in words}
    same = {words for _, words in found if words}
    names = {name for name, words in named if (name, words) in found or words in same}
    keys = {user.key for user in roster.members if user.key and user.username in names}
    return frozenset(names | {user.username for user in roster.members if user.key in keys})


def _words(name: str) -> tuple[str, ...]:
    return tuple(re.findall(r"[^\W_]+", name.casefold()))


def excluded_users(
    coordinator: str, config: ExecutorConfig | None, pinned: Roster
) -> frozenset[str]:
    """Return the users who cannot approve this coordinator's requests."""
    users = users_of(coordinator, config, pinned) if config else ()
    return barred_users(pinned.policy, users, ())


def coordinator_fault(name: str, config: ExecutorConfig, roster: Roster) -> Sentence | None:
    """Return a message if a name matches nobody and is not declared, or None."""
    if name in config.non_approvers or users_of(name, config, roster):
        return None
    message = say(
        "The coordinator {name} is neither a person nor a user in the roster, so a policy"
        " cannot exclude their own approval. Use their name from the roster, or declare on the"
        " executor's host that they do not approve: --not-an-approver {name}"
    )
    return message.format(name=name)


# --- Keys ---


def key_fault(key: Key, locked: frozenset[str]) -> Sentence | None:
    """Return why a key could be used without the executor (E2), or None."""
    name = KeyName(key.reference, key.label).display_name()
    if key.inconsistent_fields:
        return say("The HSMs report different attributes for {key}.").format(key=name)
    if key.key_class != KeyClass.PRIVATE or key.use_quorum <= 1:
        return say("No approvals are needed to use {key}.").format(key=name)
    if key.is_extractable is not False:
        return say("The cluster may allow {key} to be exported.").format(key=name)
    if unlocked := tuple(sorted(users_with_key(key) - locked)):
        why = say("These users of {key} are not locked, so they can request tokens: {names}.")
        return why.format(key=name, names=unlocked)
    return None


def quorum_fault(
    key: Key,
    team: Team,
    owner: str,
    coordinator: str = "",
    excluded: frozenset[str] = frozenset(),
) -> Sentence | None:
    """Return why the approvals of all eligible users would not be enough, or None.

    ``excluded`` are the coordinator's users.
    """
    subject = key_quorum(key, key.use_quorum)
    quorum = quorum_of(subject, replace(team, needs_keys=True), {owner, *excluded})
    if quorum.is_met:
        return None
    name = KeyName(key.reference, key.label).display_name()
    why = say(
        "The roster cannot reach the quorum of {key}. Approvals required: {needed}."
        " Approvers in the roster who would count: {able}."
    ).format(key=name, needed=quorum.needed, able=quorum.votes)
    if quorum.unmet:
        why = say("The policy requires an approval from {names}, who cannot approve {key}.")
        why = why.format(names=quorum.unmet, key=name)
    if any(user.name in excluded for user in quorum.excluded):
        cause = say("The policy does not allow the coordinator {name} to approve.")
        why = joined(why, cause.format(name=coordinator))
    return why


# --- Locked users ---


def fingerprints(roster: Roster) -> dict[str, str]:
    """Return the fingerprint of each crypto user's key, by user name."""
    users = (user for user in roster.signers(_USAGE) if user.role != Role.ADMIN)
    return {user.username: user.key.fingerprint().hex() for user in users if user.key}


def no_longer_locked(
    config: ExecutorConfig, roster: Roster, state: ClusterState
) -> frozenset[str]:
    """Return the locked users whose key or MFA has changed since they were locked."""
    known = config.fingerprints or {}
    registered = registered_users(state.users)
    names = {name for name, key in fingerprints(roster).items() if known.get(name, key) != key}
    for user in state.users:
        name = user.username.lower()
        is_registered = user.username.lower() in registered
        has_changed = (config.registered or {}).get(name, is_registered) != is_registered
        if (
            user.role == Role.CRYPTO_USER
            and user.is_consistent
            and (has_changed or user.has_mfa)
        ):
            names.add(name)
    return config.locked & names


def lock_lost(names: frozenset[str]) -> Sentence:
    message = say(
        "The key or MFA of {users} has changed, which needs a login, so they no longer count as"
        " locked. Lock them again on the executor's host with executor update --lock."
    )
    return message.format(users=tuple(sorted(names)))


def _unlock(folder: ExecutorFolder, config: ExecutorConfig, names: frozenset[str]) -> None:
    """Store that users are not locked, because the cluster may not show the change for long."""
    with suppress(BlockingIOError):  # A running update makes the same check.
        descriptor = lock_folder(folder.path.resolve())
        try:
            if folder.config() == config:
                folder.save_config(replace(config, locked=config.locked - names))
        finally:
            os.close(descriptor)
