# SPDX-License-Identifier: Apache-2.0
"""An executor for a rehearsal's cluster, and the requests that it must refuse.

It is reached through a local pipe, so it provides no isolation.
"""

from collections.abc import Callable
from contextlib import closing
from dataclasses import replace
from datetime import datetime
from pathlib import Path

from approver_gui.errors import HsmRefusedError, RefusedError
from approver_gui.features.executor.folder import ExecutorConfig, ExecutorFolder
from approver_gui.features.executor.installation import Installation, InstallationRequest
from approver_gui.flows.ceremony.execution.via_executor import request_for
from approver_gui.flows.ceremony.model import Ceremony
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.cluster.cluster_connection import Connection, ViaExecutor, to_text
from approver_gui.flows.rehearsal.rehearsal_cluster import USERS, RehearsalCluster
from approver_gui.hsm import requests
from approver_gui.hsm.port import HsmSession
from approver_gui.hsm.refusals import Refusal
from approver_gui.hsm.types import Role
from approver_gui.journal import Journal, JournalEvent
from approver_gui.settings import AppFolders
from approver_gui.signing.messages import Secret
from approver_gui.text import say
from approver_gui.tokens.approval_count import merged
from approver_gui.tokens.codec import dump


class RehearsalExecutor:
    """An executor in the folder ``home``, for a cluster with a key and an admin quorum."""

    def __init__(
        self,
        cluster: RehearsalCluster,
        home: Path,
        open_hsm: Callable[[Connection], HsmSession],
        clock: Callable[[], datetime],
    ) -> None:
        self._cluster = cluster
        self._open_hsm = open_hsm
        self._clock = clock
        self._roster = home.with_name(f"{home.name}.roster.json")
        places = AppFolders.under(home)
        self._journal = Journal(places.journal_file, clock)
        self.folder = ExecutorFolder(places, self._journal)
        self.connection = ViaExecutor(home=home)

    def install(self) -> list[str]:
        """Run ``executor init`` with the set-up's roster, and return the locked users.

        The approvers' keys need no comparison, because the rehearsal generated them.
        """
        cluster = self._cluster
        locked = list[str]()
        roster_file = cluster.setup.services.roster_file
        roster_file.export(self._roster)
        config = ExecutorConfig(to_text(cluster.connection), USERS[0], frozenset())

        def passwords(username: str) -> list[Secret]:
            return [cluster.passwords[username]]

        with Installation(self.folder) as installation:
            with closing(cluster.connect()) as hsm:
                request = InstallationRequest(config, is_init=True, roster=self._roster)
                installation.check_cluster(request, hsm, passwords, self._clock())
                installation.check_passwords(passwords)
            for failure in installation.failures:
                raise RefusedError(say("The verification failed"), failure, _DO_NOT_USE)
            confirmed = {user.user_id for user in roster_file.load().members}
            installation.apply(confirmed, cluster.connect, locked.append)
        return locked

    def open(self, connection: Connection) -> HsmSession:
        """Create the coordinator's session, which the refused requests also use."""
        self._session = self._open_hsm(connection)
        return self._session

    def old_login(self, username: str) -> str:
        """Try a user's password from before locking, and return the cluster's refusal."""
        login = requests.LogIn(username, Role.CRYPTO_USER, self._cluster.passwords[username])
        with closing(self._cluster.connect()) as hsm:
            return _refusal(hsm, login, Refusal.LOGIN_FAILED).sentence

    def swap_payload(self, ceremony: Ceremony, payload: bytes) -> str:
        """Send another payload with a ceremony's approvals, and return the refusal (E6)."""
        return self._refused_signing(ceremony, "E6", payload)

    def second_use(self, ceremony: Ceremony) -> str:
        """Send a used token again, and return the refusal (E3)."""
        return self._refused_signing(ceremony, "E3")

    def recorded(self) -> tuple[int, tuple[str, ...]]:
        """Return the number of signatures and the refusals' check IDs in the journal."""
        self._journal.require_intact()
        entries = self._journal.find(
            JournalEvent.EXECUTION_DONE, JournalEvent.EXECUTION_REFUSED
        )
        checks = tuple(str(entry.facts["check"]) for entry in entries if "check" in entry.facts)
        return sum(entry.event == JournalEvent.EXECUTION_DONE for entry in entries), checks

    def _refused_signing(
        self, ceremony: Ceremony, check_id: str, payload: bytes | None = None
    ) -> str:
        """Send ``sign`` as a dishonest client would, without the coordinator's own checks."""
        operation = ceremony.operation
        approval = dump(merged(ceremony.tally, at_most_needed=True))
        if not isinstance(operation, SignPayload):
            raise TypeError(operation)
        request = request_for(ceremony, operation, approval)
        if payload and isinstance(request, requests.Sign) and request.evidence:
            request = replace(request, evidence=replace(request.evidence, payload=payload))
        return _refusal(self._session, request, check_id).sentence


_DO_NOT_USE = say("Do not use this executor.")


def _refusal(hsm: HsmSession, request: requests.AnyRequest, code: str) -> HsmRefusedError:
    """Send a request and return its refusal. Raises if the outcome is anything else."""
    try:
        hsm.ask(request)
    except HsmRefusedError as error:
        if error.code == code:
            return error
        raise
    raise RefusedError(
        say("The verification failed"),
        say("A request that must be refused ({code}) was accepted.").format(code=code),
        _DO_NOT_USE,
    )
