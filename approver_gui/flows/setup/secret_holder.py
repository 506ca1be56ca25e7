# SPDX-License-Identifier: Apache-2.0
"""The passwords and the CA passphrase that a running set-up keeps in memory."""

from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta

from approver_gui.errors import HsmRefusedError, WrongPassphraseError
from approver_gui.flows.ceremony.session import wrong_state_error
from approver_gui.flows.setup.config import UserConfig
from approver_gui.hsm.refusals import Refusal
from approver_gui.keys._lost_accents import TypedSecret, add_accents_hint
from approver_gui.signing.messages import Secret
from approver_gui.text import say

IDLE_LIMIT = timedelta(minutes=15)
Holder = UserConfig | None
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


def is_wrong_secret(error: Exception) -> bool:
    """Return whether an error means that a password or passphrase was wrong."""
    if isinstance(error, HsmRefusedError):
        return error.code == Refusal.LOGIN_FAILED
    return isinstance(error, WrongPassphraseError)


def _copy(secret: Secret) -> Secret:
    if isinstance(secret, TypedSecret):
        return secret.copy()
    return Secret(secret.reveal(), had_mark=secret.with_mark() is not None)
