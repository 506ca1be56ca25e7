# SPDX-License-Identifier: Apache-2.0
"""Locking users with a random password, in steps that can be resumed after any interruption.

1. ``locking.json`` exists while a run is unfinished, and lists the users that remain.
2. A new password is added to ``password.pending`` before it is sent. The file is removed only
   after every HSM has the password and the owner's is stored.
3. A resumed run completes a partial change with another new password, because an HSM may refuse
   its current one. The file keeps the earlier passwords, one on each line.
4. The HSMs are counted before and after each change. AWS never synchronises users, and does not
   document that ``user list`` compares passwords (AWS CloudHSM User Guide, "Cluster
   synchronization").
"""

import secrets
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace

from approver_gui.errors import (
    ApproverError,
    FileAccessError,
    HsmOutcomeUnknownError,
    HsmRefusedError,
    RefusedError,
)
from approver_gui.features.executor.folder import PASSWORD, ExecutorConfig, ExecutorFolder
from approver_gui.features.setup.login import Login, journalled, log_in, log_out
from approver_gui.filesystem import sync_folder
from approver_gui.flows.cluster.cluster_state import registered_users
from approver_gui.flows.user_files import read_file, writing
from approver_gui.hsm import requests
from approver_gui.hsm.answers import User
from approver_gui.hsm.port import HsmSession
from approver_gui.hsm.refusals import NOBODY_KNOWS
from approver_gui.hsm.types import Role
from approver_gui.journal import Task
from approver_gui.parsing import records
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, say

FORMAT = "approver-gui/executor-locking/1"
PROGRESS = "locking.json"
PENDING = "password.pending"
_MAX_FILE_BYTES = 1024 * 1024
RESUME = say("Fix the problem, then run the same command again to continue.")
_KEY_REMOVED = say("A quorum key was removed")


@dataclass(frozen=True, slots=True)
class LockingProgress:
    """The state of an unfinished ``executor init`` or ``executor update --lock``."""

    is_init: bool = False
    requested: frozenset[str] = frozenset()  # the users named by --lock
    remaining: frozenset[str] = frozenset()
    registered: frozenset[str] = frozenset()  # the users who had a quorum key before locking
    changing: str = ""  # the user to whom the pending password belongs
    # False after the cluster has refused the pending passwords or the change
    may_have_changed: bool = False


def key_lost(usernames: Iterable[str]) -> Sentence:
    message = say(
        "The quorum key of {users} is no longer registered, so no further user is locked."
        " Register the key again. If the earlier password no longer works, have the admins"
        " reset it first."
    )
    return message.format(users=tuple(sorted(usernames)))


AFTER_KEY_LOSS = say(
    "If the password change removed the key, the executor cannot be used with this cluster."
    " Run the command again only if the key was removed in another way."
)


def missing_hsms(responding: int, expected: int) -> Sentence:
    message = say(
        "HSMs that respond: {responding}. Expected: {expected}. An unreachable HSM would keep"
        " the old passwords. Wait until all HSMs respond, or specify the number that AWS lists"
        " for the cluster with --hsms."
    )
    return message.format(responding=responding, expected=expected)


class UserLocker:
    """Changes passwords and records the progress. The caller must hold the folder's lock."""

    def __init__(self, folder: ExecutorFolder) -> None:
        self._folder = folder
        self._journal = folder.journal
        self.progress = self._read_progress()

    def pending(self) -> Secret | None:
        return next(iter(self._saved()), None)

    def candidates(self) -> list[Secret]:
        """Return the pending password, and the saved one that it was meant to replace."""
        return self._saved()[:2]

    def save(self, progress: LockingProgress) -> None:
        self._folder.write(PROGRESS, records.dump(progress, format=FORMAT))
        self.progress = progress

    def discard_pending(self) -> None:
        self._remove(PENDING)

    def finish(self) -> None:
        self._remove(PROGRESS)

    def lock(self, hsm: HsmSession, config: ExecutorConfig, login: Login) -> ExecutorConfig:
        """Lock one user, and return the configuration that lists the user as locked.

        Raises RefusedError if an HSM is missing beforehand or a quorum key is no longer
        registered afterwards, and HsmOutcomeUnknownError if the change may have missed an HSM.
        """
        name = login.username
        saved = self._saved()
        log_in(hsm, login, self._journal)
        serials = _serials(hsm)
        if len(serials) < (config.hsms or 0):
            why = missing_hsms(len(serials), config.hsms or 0)
            raise RefusedError(say("An HSM does not respond"), why, RESUME)
        self.save(replace(self.progress, changing=name, may_have_changed=True))
        password = Secret(secrets.token_hex(16))  # 32 characters is the cluster's maximum
        passwords = (password, *sorted(saved, key=lambda earlier: earlier != login.password))
        self._folder.write(PENDING, b"\n".join(secret.reveal() for secret in passwords))
        users = self._change(hsm, login, password, serials, Task.USER_LOCKING)
        if name in self.progress.registered - registered_users(users):
            raise self._undo(hsm, login, password, serials)  # The user stays in ``remaining``.
        if name == config.username:
            self._folder.write(PASSWORD, password.reveal())
        config = replace(config, locked=config.locked | {name})
        self._folder.save_config(config)
        self.discard_pending()
        self.save(
            replace(self.progress, changing="", remaining=self.progress.remaining - {name})
        )
        return config

    def in_order(self, logins: Mapping[str, Secret], owner: str) -> list[Login]:
        """Return the remaining users' logins: an interrupted change first, then the approvers.

        If locking removes quorum keys, that is then noticed before any user is locked. The
        owner is the first approver.
        """
        changing = self.progress.changing
        registered = self.progress.registered
        names = sorted(
            self.progress.remaining,
            key=lambda n: (n != changing, n not in registered, n != owner, n),
        )
        return [Login(name, Role.CRYPTO_USER, logins[name]) for name in names]

    def _change(
        self, hsm: HsmSession, login: Login, password: Secret, serials: list[str], task: Task
    ) -> tuple[User, ...]:
        """Set the logged-in user's password on all these HSMs, log out and return the users."""
        name = login.username
        with journalled(self._journal, task, username=name, role=login.role.value):
            try:
                hsm.ask(requests.ChangePassword(name, login.role, Secret(password.reveal())))
            except HsmRefusedError:
                is_saved = login.password in self._saved()
                self.save(replace(self.progress, may_have_changed=is_saved))
                raise
        users = hsm.ask(requests.ListUsers())
        accounts = (user for user in users if user.username == name and user.role != Role.ADMIN)
        if _serials(hsm) != serials or not all(user.is_consistent for user in accounts):
            raise HsmOutcomeUnknownError(
                NOBODY_KNOWS,
                say("The new password of {user} may not have reached every HSM.").format(
                    user=name
                ),
                say("Run the same command again when all HSMs are reachable."),
            )
        log_out(hsm, name, self._journal)
        return users

    def _undo(
        self, hsm: HsmSession, earlier: Login, password: Secret, serials: list[str]
    ) -> RefusedError:
        """Restore a password whose change removed a quorum key, and return the error to raise.

        If that fails, or the earlier password is a random one, the pending ones are kept.
        """
        name = earlier.username
        login = replace(earlier, password=password)
        if earlier.password not in self._saved():
            with suppress(ApproverError):  # The journal records it.
                log_in(hsm, login, self._journal)
                self._change(hsm, login, earlier.password, serials, Task.PASSWORD_RESTORING)
                self.discard_pending()
                why = say(
                    "This cluster removes a user's quorum key when the password changes, so the"
                    " executor cannot lock approvers. {user} has the earlier password again."
                )
                hint = say("Have {user} register the key again. Do not repeat this command.")
                return RefusedError(_KEY_REMOVED, why.format(user=name), hint.format(user=name))
        return RefusedError(_KEY_REMOVED, key_lost([name]), AFTER_KEY_LOSS)

    def _saved(self) -> list[Secret]:
        """Return the passwords in ``password.pending``, the latest first."""
        if not (self._folder.path / PENDING).exists():
            return []
        return [Secret(line) for line in self._folder.password(PENDING).reveal().splitlines()]

    def _remove(self, name: str) -> None:
        with writing(self._folder.path / name):
            (self._folder.path / name).unlink(missing_ok=True)
            sync_folder(self._folder.path)

    def _read_progress(self) -> LockingProgress:
        path = self._folder.path / PROGRESS
        progress = LockingProgress()
        hint = say("Restore the folder from a backup. Do not delete the password files.")
        if path.exists():
            try:
                data = read_file(path, _MAX_FILE_BYTES)
                progress = records.load(LockingProgress, data, format=FORMAT)
            except ValueError as error:
                detail = say("{path} is damaged.").format(path=str(path))
                raise FileAccessError(say("Cannot read the file"), detail, hint) from error
        config = self._folder.config()
        has_pending = self.pending() is not None
        has_password = has_pending or (self._folder.path / PASSWORD).exists()
        if (has_pending and not progress.changing) or (has_password and config is None):
            detail = say("{path} contains a password, but does not record whose it is.")
            title = say("The executor's folder is incomplete")
            raise RefusedError(title, detail.format(path=str(self._folder.path)), hint)
        if has_pending or config is None:
            return progress
        done = {progress.changing} & config.locked  # interrupted before the last write
        return replace(progress, changing="", remaining=progress.remaining - done)


def _serials(hsm: HsmSession) -> list[str]:
    """Return a serial number for each HSM that responds. Two HSMs may have the same one."""
    return sorted(info.serial_number for info in hsm.ask(requests.DescribeHsms()))
