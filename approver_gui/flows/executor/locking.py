# SPDX-License-Identifier: Apache-2.0
"""Locking users with a random password, in steps that can be resumed after any interruption.

1. ``locking.json`` exists while a run is unfinished, and lists the users that remain.
2. A new password is saved as ``password.pending`` before it is sent. The file is never
   replaced, and is removed only after every HSM has the password and the owner's is stored.
3. A resumed run sends the pending password again, which completes a partial change.
"""

import secrets
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace

from approver_gui.errors import (
    FileAccessError,
    HsmOutcomeUnknownError,
    HsmRefusedError,
    RefusedError,
)
from approver_gui.files import sync_folder
from approver_gui.flows.cluster_state import registered_users
from approver_gui.flows.executor.folder import PASSWORD, ExecutorConfig, ExecutorFolder
from approver_gui.flows.files import read_file, writing
from approver_gui.flows.setup.login import Login, journalled, log_in, log_out
from approver_gui.hsm import requests
from approver_gui.hsm.port import HsmSession
from approver_gui.hsm.refusals import NOBODY_KNOWS
from approver_gui.hsm.types import Role
from approver_gui.incoming import records
from approver_gui.journal import Task
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, say

FORMAT = "approver-gui/executor-locking/1"
PROGRESS, PENDING = "locking.json", "password.pending"
_MAX_FILE_BYTES = 1024 * 1024
RESUME = say("Fix the problem, then run the same command again to continue.")


@dataclass(frozen=True, slots=True)
class LockingProgress:
    """The state of an unfinished ``executor init`` or ``executor update --lock``."""

    is_init: bool = False
    requested: frozenset[str] = frozenset()  # the users named by --lock
    remaining: frozenset[str] = frozenset()
    registered: frozenset[str] = frozenset()  # the users who had a quorum key before locking
    changing: str = ""  # the user to whom the pending password belongs
    # False after the cluster has refused the pending password or the change
    may_have_changed: bool = False


def key_lost(usernames: Iterable[str]) -> Sentence:
    message = say(
        "The quorum key of {users} is no longer registered. A password change may have removed"
        " it, so no further user is locked. Have the admins reset the password, register the"
        " key again, and then run the same command with the new password."
    )
    return message.put(users=tuple(sorted(usernames)))


class UserLocker:
    """Changes passwords and records the progress. The caller must hold the folder's lock."""

    def __init__(self, folder: ExecutorFolder) -> None:
        self._folder, self._journal = folder, folder.journal
        self.progress = self._read_progress()

    def pending(self) -> Secret | None:
        return (
            self._folder.password(PENDING) if (self._folder.path / PENDING).exists() else None
        )

    def save(self, progress: LockingProgress) -> None:
        self._folder.write(PROGRESS, records.dump(progress, format=FORMAT))
        self.progress = progress

    def discard_pending(self) -> None:
        self._remove(PENDING)

    def finish(self) -> None:
        self._remove(PROGRESS)

    def lock(self, hsm: HsmSession, config: ExecutorConfig, login: Login) -> ExecutorConfig:
        """Lock one user, and return the configuration that lists the user as locked.

        Raises RefusedError if a quorum key is no longer registered afterwards, and
        HsmOutcomeUnknownError if the change did not reach every HSM.
        """
        name, password = login.username, self.pending()
        log_in(hsm, login, self._journal)
        self.save(replace(self.progress, changing=name, may_have_changed=True))
        if password is None:
            password = Secret(secrets.token_hex(16))  # 32 characters is the cluster's maximum
            self._folder.write(PENDING, password.reveal())
        with journalled(self._journal, Task.USER_LOCKING, username=name, role=login.role.value):
            try:
                hsm.ask(requests.ChangePassword(name, login.role, Secret(password.reveal())))
            except HsmRefusedError:
                self.save(replace(self.progress, may_have_changed=login.password == password))
                raise
        users = hsm.ask(requests.ListUsers())
        accounts = (user for user in users if user.username == name and user.role != Role.ADMIN)
        if not all(user.is_consistent for user in accounts):
            raise HsmOutcomeUnknownError(
                NOBODY_KNOWS,
                say("The new password of {user} did not reach every HSM.").put(user=name),
                say("Run the same command again when all HSMs are reachable."),
            )
        log_out(hsm, name, self._journal)
        if name == config.username:
            self._folder.write(PASSWORD, password.reveal())
        if name in self.progress.registered - registered_users(users):
            self.discard_pending()  # the user stays in ``remaining``, and is locked again later
            raise RefusedError(say("A quorum key was removed"), key_lost([name]), RESUME)
        config = replace(config, locked=config.locked | {name})
        self._folder.save_config(config)
        self.discard_pending()
        self.save(
            replace(self.progress, changing="", remaining=self.progress.remaining - {name})
        )
        return config

    def in_order(self, logins: Mapping[str, Secret], owner: str) -> list[Login]:
        """Return the remaining users' logins: an interrupted change first, then the owner.

        If locking removes quorum keys, that is then noticed with the password that is kept.
        """
        changing = self.progress.changing
        names = sorted(self.progress.remaining, key=lambda n: (n != changing, n != owner, n))
        return [Login(name, Role.CRYPTO_USER, logins[name]) for name in names]

    def _remove(self, name: str) -> None:
        with writing(self._folder.path / name):
            (self._folder.path / name).unlink(missing_ok=True)
            sync_folder(self._folder.path)

    def _read_progress(self) -> LockingProgress:
        path, progress = self._folder.path / PROGRESS, LockingProgress()
        hint = say("Restore the folder from a backup. Do not delete the password files.")
        if path.exists():
            try:
                data = read_file(path, _MAX_FILE_BYTES)
                progress = records.load(LockingProgress, data, format=FORMAT)
            except ValueError as error:
                detail = say("{path} is damaged.").put(path=str(path))
                raise FileAccessError(say("Cannot read the file"), detail, hint) from error
        config, has_pending = self._folder.config(), self.pending() is not None
        has_password = has_pending or (self._folder.path / PASSWORD).exists()
        if (has_pending and not progress.changing) or (has_password and config is None):
            detail = say("{path} contains a password, but does not record whose it is.")
            title = say("The executor's folder is incomplete")
            raise RefusedError(title, detail.put(path=str(self._folder.path)), hint)
        if has_pending or config is None:
            return progress
        done = {progress.changing} & config.locked  # interrupted before the last write
        return replace(progress, changing="", remaining=progress.remaining - done)
