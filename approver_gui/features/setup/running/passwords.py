# SPDX-License-Identifier: Apache-2.0
"""The passwords and the CA passphrase that a running set-up keeps in memory.

After the set-up, the users are advised to change the passwords that they entered here.
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta

from approver_gui.errors import ApproverError, HsmRefusedError, WrongPassphraseError
from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.plan import SetupPlan
from approver_gui.features.setup.steps import listed
from approver_gui.flows.ceremony.model import wrong_state_error
from approver_gui.flows.cluster.cluster_connection import is_wrong_password
from approver_gui.flows.cluster.cluster_state import FIRST_ADMIN
from approver_gui.hsm.types import Role
from approver_gui.journal import Entry, JournalEvent, Task, TaskOutcome, task_of
from approver_gui.keys.lost_accents import TypedSecret, add_accents_hint
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, say

IDLE_LIMIT = timedelta(minutes=15)
type Holder = UserConfig | None
"""The user whose password is meant, or None for the issuing CA's passphrase."""
ISSUING_CA: Holder = None


class SecretHolder:
    """Copies of secrets, kept until they are forgotten.

    Only :meth:`note_input` may be called from another thread.
    """

    def __init__(self, clock: Callable[[], datetime]) -> None:
        self._clock = clock
        self._secrets: dict[Holder, Secret] = {}
        self._last_input = clock()

    def __contains__(self, holder: Holder) -> bool:
        return holder in self._secrets

    @property
    def usernames(self) -> tuple[str, ...]:
        return tuple(holder.username for holder in self._secrets if holder)

    @property
    def is_idle(self) -> bool:
        """Whether there has been no input for ``IDLE_LIMIT``."""
        return self._clock() - self._last_input >= IDLE_LIMIT

    def note_input(self) -> None:
        self._last_input = self._clock()

    @contextmanager
    def trying(self, holder: Holder, secret: Secret | None) -> Iterator[None]:
        """Keep a copy of a new secret, but forget it again if the block raises an error.

        Does nothing if ``secret`` is None.
        """
        if secret is None:
            yield
            return
        self.forget(holder)
        self._secrets[holder] = _copy(secret)
        try:
            yield
        except BaseException:
            self.forget(holder)
            raise

    @contextmanager
    def borrowed(self, holder: Holder) -> Iterator[Secret]:
        """Yield a copy of a secret and wipe the copy afterwards.

        The secret is forgotten if the block reports that it is wrong. Raises RefusedError if
        the secret is not in memory.
        """
        if holder not in self._secrets:
            raise wrong_state_error(
                say("The password or passphrase is no longer in memory."),
                say("Enter it again."),
            )
        copy = _copy(self._secrets[holder])
        try:
            yield copy
        except (WrongPassphraseError, HsmRefusedError) as error:
            if is_wrong_secret(error):
                self.forget(holder)
                if isinstance(error, HsmRefusedError):
                    add_accents_hint(error, copy)
            raise
        finally:
            copy.wipe()

    def forget(self, holder: Holder) -> None:
        if (secret := self._secrets.pop(holder, None)) is not None:
            secret.wipe()

    def keep_only(self, holders: Collection[Holder] = ()) -> bool:
        """Wipe the secrets of all other holders, and return whether there were any."""
        unneeded = [holder for holder in self._secrets if holder not in holders]
        for holder in unneeded:
            self.forget(holder)
        return bool(unneeded)


def is_wrong_secret(error: ApproverError) -> bool:
    """Return whether an error means that a password or passphrase was wrong."""
    return isinstance(error, WrongPassphraseError) or is_wrong_password(error)


def _copy(secret: Secret) -> Secret:
    if isinstance(secret, TypedSecret):
        return secret.copy()
    return Secret(secret.reveal(), had_mark=secret.with_mark() is not None)


def password_advice(plan: SetupPlan, entries: Iterable[Entry]) -> Sentence | None:
    """Return the advice if a quorum has entered its passwords here, otherwise None."""
    config = plan.cluster_config
    entered = _entered_passwords(entries)
    admins = [user for user in config.admins if user.user_id in entered]
    approvers = [
        user
        for user in config.crypto_users
        if user in config.to_register and user.user_id in entered
    ]
    if plan.has_executor:  # It replaces their passwords.
        approvers = []
    has_key_quorum = config.key is not None and 0 < config.key.use <= len(approvers)
    has_admin_quorum = 0 < (config.admin_quorum or 0) <= len(admins)
    if not (has_key_quorum or has_admin_quorum):
        return None
    message = say(
        "The HSM passwords of {users} were entered on this computer, and together they are a"
        " quorum. Have each person change theirs on another computer. No quorum may use the"
        " same computer."
    )
    if plan.target.is_rehearsal:
        message = say(
            "On a real cluster, {users} would now each change their HSM password on another"
            " computer, and no quorum would use the same computer."
        )
    return message.format(
        users=listed(dict.fromkeys(it.username for it in (*admins, *approvers)))
    )


def _entered_passwords(entries: Iterable[Entry]) -> set[str]:
    """Return the users, as ``role/username``, who entered a password in the latest set-up.

    A set-up ends with its key, so a later step starts another one.
    """
    users: set[str] = set()
    has_ended = False
    for entry in entries:
        user = f"{entry.text('role')}/{entry.text('username').lower()}"
        match task_of(entry.event) or entry.event:
            case Task.ACTIVATION, TaskOutcome.BEGUN:
                users.add(UserConfig(FIRST_ADMIN, Role.ADMIN).user_id)
            case Task.USER_CREATION | Task.REGISTRATION | Task.KEY_MAKING, TaskOutcome.BEGUN:
                if has_ended:
                    users.clear()
                has_ended = False
                users.add(user)
            case Task.KEY_MAKING, TaskOutcome.DONE:
                has_ended = True
            case JournalEvent.LOGGED_IN if not has_ended:
                users.add(user)
            case _:
                pass
    return users
