# SPDX-License-Identifier: Apache-2.0
"""The users who list their keys before a change of people deletes a crypto user.

An admin cannot list keys, and another computer may have changed their shares. Each of these
logins can be skipped. The remembered listing then counts, unless it is from before a restore.
"""

from collections.abc import Collection, Iterable, Iterator

from approver_gui.flows.cluster._cluster_history import cluster_history
from approver_gui.flows.cluster.cluster_selection import ClusterJournal
from approver_gui.flows.cluster.cluster_state import ClusterState
from approver_gui.flows.cluster.known_keys import KnownKeys
from approver_gui.flows.setup.config import UserConfig
from approver_gui.flows.setup.people_change import Step
from approver_gui.flows.setup.stops import ChangeStep
from approver_gui.hsm.types import Role
from approver_gui.journal import Act

_MAX_FAILED_LOGINS = 2  # Five lock an account.


def possible_listers(
    steps: Iterable[Step], state: ClusterState, known: KnownKeys, listed: Collection[str]
) -> Iterator[UserConfig]:
    """Yield the owners who have not listed their keys yet, and then the leavers."""
    steps = [step for step in steps if step.user.role is Role.CRYPTO_USER]
    leavers = {it.user.username for it in steps if it.kind is ChangeStep.DELETE} - {*listed}
    owners = {owner for key in known.keys for owner in key.owners} - {*listed}
    reset = {it.user.username for it in steps if it.kind is ChangeStep.RESET}
    for name in (*sorted(owners), *sorted(leavers)) if owners and leavers else ():
        user = state.user(name, Role.CRYPTO_USER)
        if user and not user.is_locked and name not in reset:
            yield UserConfig(name, Role.CRYPTO_USER)


def risks_lockout(journal: ClusterJournal, user: UserConfig) -> bool:
    """Return whether a script has already tried a wrong password for this user too often."""
    acts = Act.LOGGED_IN, Act.LOGIN_REFUSED
    logins = cluster_history(journal, journal.cluster_id, *acts, username=user.username)
    latest = [entry.act for entry in logins[-_MAX_FAILED_LOGINS:]]
    return latest == [Act.LOGIN_REFUSED] * _MAX_FAILED_LOGINS
