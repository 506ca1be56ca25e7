# SPDX-License-Identifier: Apache-2.0
"""Login credentials, sessions that last for one action, and journalled tasks."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass

from approver_gui.errors import ApproverError, HsmRefusedError, RefusedError
from approver_gui.flows.ceremony.operations.admin import require_password
from approver_gui.flows.ceremony.operations.base import require_name
from approver_gui.flows.cluster.cluster_connection import is_mfa_wanted
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.flows.cluster.login_attempts import last_attempt_warning
from approver_gui.hsm.port import HsmSession
from approver_gui.hsm.requests import DescribeHsms, LogIn, LogOut
from approver_gui.hsm.types import Role
from approver_gui.journal import (
    Fact,
    Journal,
    JournalEvent,
    Task,
    TaskOutcome,
    error_facts,
    log_task,
    task_event,
)
from approver_gui.keys.passphrase import USER_NAME, refuse_secret_in
from approver_gui.signing.messages import Secret
from approver_gui.text import say


@dataclass(frozen=True, slots=True)
class Login:
    """The credentials for logging in to a cluster.

    A copy of the password is sent, so the original remains usable.
    """

    username: str
    role: Role
    password: Secret


class SessionFactory:
    """A factory that opens HSM sessions, one at a time.

    Only :meth:`abort` may be called from another thread. If ``recognition`` is given, a session
    is refused unless it reaches the previously recognised cluster. Logins are recorded in the
    journal, as they are in the HSM's audit log.
    """

    def __init__(
        self,
        connect: Callable[[], HsmSession],
        recognition: ClusterRecognition | None = None,
        journal: Journal | None = None,
    ) -> None:
        self._connect = connect
        self._recognition = recognition
        self._journal = journal
        self._hsm: HsmSession | None = None

    @contextmanager
    def opened(self, *, is_first: bool = False) -> Iterator[HsmSession]:
        """Yield a session and close it afterwards.

        If ``is_first`` is true, the cluster's identity is not checked.
        """
        hsm = self._hsm = self._connect()
        try:
            if not is_first:
                self._require_same(hsm)
            yield hsm
        finally:
            self._hsm = None
            hsm.close()

    @contextmanager
    def logged_in(self, login: Login) -> Iterator[HsmSession]:
        _require_valid_login(login)
        with self.opened() as hsm:
            with last_attempt_warning(self._journal, login.username, login.role):
                log_in(hsm, login, self._journal)
            yield hsm
            log_out(hsm, login.username, self._journal)

    def begin(self, login: Login) -> HsmSession:
        _require_valid_login(login)
        hsm = self._hsm = self._connect()
        try:
            self._require_same(hsm)
            with last_attempt_warning(self._journal, login.username, login.role):
                log_in(hsm, login, self._journal)
        except BaseException:
            hsm.close()
            raise
        finally:
            self._hsm = None
        return hsm

    def _require_same(self, hsm: HsmSession) -> None:
        if self._recognition is not None:
            with suppress(HsmRefusedError):  # a refusal is no evidence of a different cluster
                self._recognition.require_same(hsm.ask(DescribeHsms()))

    def abort(self) -> None:
        """Abort the open session from any thread. The action using it raises an error."""
        if hsm := self._hsm:
            hsm.abort()


@contextmanager
def password_only() -> Iterator[None]:
    """Replace the advice to log in with MFA, for a login that cannot use it."""
    try:
        yield
    except HsmRefusedError as error:
        if is_mfa_wanted(error):
            error.hint = say(
                "This step cannot log in with MFA. Remove the user's MFA in the coordinator's"
                " window, then repeat the step. The user may have to register their key again."
            )
        raise


def log_in(hsm: HsmSession, login: Login, journal: Journal | None = None) -> None:
    _require_valid_login(login)
    note = journal.record if journal else _discard
    user_facts = _named(login)
    note(JournalEvent.LOGIN_TRIED, **user_facts)
    try:
        with password_only():
            hsm.ask(LogIn(login.username, login.role, Secret(login.password.reveal())))
    except HsmRefusedError as error:
        note(JournalEvent.LOGIN_REFUSED, **user_facts, **error_facts(error))
        raise
    note(JournalEvent.LOGGED_IN, **user_facts)


def log_out(hsm: HsmSession, username: str = "", journal: Journal | None = None) -> None:
    """Log out, ignoring errors because the session is closed immediately afterwards."""
    with suppress(ApproverError):
        hsm.ask(LogOut())
        if journal:
            journal.record(JournalEvent.LOGGED_OUT, username=username.lower())


def _named(login: Login) -> dict[str, Fact]:
    """Return the journal facts for a login, omitting a name that contains the password."""
    try:
        refuse_secret_in(login.password, (USER_NAME, login.username))
    except RefusedError:
        return {"role": login.role.value}
    return {"username": login.username.lower(), "role": login.role.value}


def _discard(_event: JournalEvent, **_facts: Fact) -> None:
    """Discard a journal entry. Used when there is no journal."""


@contextmanager
def journalled(journal: Journal, task: Task, **facts: Fact) -> Iterator[dict[str, Fact]]:
    """Record a task in the journal before and after it runs.

    Yields a dictionary to which the caller adds facts about the result.
    """
    result: dict[str, Fact] = {}
    with log_task(journal.record, task, **facts):
        yield result
    journal.record(task_event(task, TaskOutcome.DONE), **(facts | result))


def _require_valid_login(login: Login) -> None:
    require_name(login.username)
    require_password(login.password)
