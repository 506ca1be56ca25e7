# SPDX-License-Identifier: Apache-2.0
"""The warning before a user's last login attempt.

The cluster does not report its count, and this computer does not see other computers' logins.
The warning therefore promises no remaining attempt, and prevents no login.
"""

from collections.abc import Iterator
from contextlib import contextmanager, suppress

from approver_gui.errors import HsmRefusedError, JournalError
from approver_gui.flows.cluster.history import cluster_history
from approver_gui.hsm.refusals import Refusal
from approver_gui.hsm.types import Role
from approver_gui.journal import Journal, JournalEvent
from approver_gui.text import say

_WARN_AFTER = 4  # Five lock an account.
_LOGINS = (JournalEvent.LOGGED_IN, JournalEvent.LOGIN_REFUSED)
_LAST_ATTEMPT = say(
    "At least four logins of {user} in a row have failed on this computer. Unless the password"
    " was reset since, the next attempt may be the last, so do not guess. Only an admin who can"
    " still log in can unlock an account."
)


@contextmanager
def last_attempt_warning(journal: Journal | None, username: str, role: Role) -> Iterator[None]:
    """Add a warning to a refused login, which the block must record, if a lock is near."""
    try:
        yield
    except HsmRefusedError as error:
        if journal and error.code in (Refusal.LOGIN_FAILED, Refusal.MFA_FAILED):
            with suppress(JournalError):
                error.is_near_lockout = _is_near_lockout(journal, username, role)
        if error.is_near_lockout:
            error.title = say("Another failed login may lock the account")
            error.hint = _LAST_ATTEMPT.format(user=username)
        raise


def _is_near_lockout(journal: Journal, username: str, role: Role) -> bool:
    entries = journal.find(*_LOGINS, role=role.value)
    logins = [it for it in entries if it.text("username").lower() == username.lower()]
    if logins and (cluster_id := logins[-1].text("cluster")):
        positions = {it.position for it in cluster_history(journal, cluster_id, *_LOGINS)}
        logins = [it for it in logins if it.position in positions or not it.text("cluster")]
    return [it.event for it in logins[-_WARN_AFTER:]] == [
        JournalEvent.LOGIN_REFUSED
    ] * _WARN_AFTER
