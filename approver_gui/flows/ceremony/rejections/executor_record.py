# SPDX-License-Identifier: Apache-2.0
"""Keep this computer's rejections in step with an executor's record.

1. The executor decides which rejections apply, and the journal follows its answers.
2. Every rejection that applies here is sent once in each session, and not only the first time.
   A host that has been replaced therefore receives it again.
3. So is every rejection that this computer cannot verify, because the executor has its own
   roster.
"""

from collections.abc import Iterator

from approver_gui.errors import (
    ApproverError,
    HsmRefusedError,
    HsmSessionLostError,
    TokenFileError,
    UnexpectedAnswerError,
)
from approver_gui.flows.ceremony.record import RecordedRejection
from approver_gui.flows.ceremony.rejections.objections import is_in_roster
from approver_gui.flows.ceremony.rejections.store import RejectionStore, rejection_id
from approver_gui.flows.ceremony.rejections.unverified import (
    discard_unverified,
    stored_unverified,
)
from approver_gui.flows.cluster.cluster_identity import KnownCluster, cluster_of
from approver_gui.flows.cluster.cluster_state import SendRequest
from approver_gui.flows.receipts.receipt_file import RejectedFile
from approver_gui.hsm.executor_protocol import ON_THE_HOST
from approver_gui.hsm.requests import ListRejections, SendRejection
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.team.roster import Roster
from approver_gui.text import Sentence, say
from approver_gui.tokens.content import RejectionScope, rejection_scope
from approver_gui.tokens.operation_file import in_envelope
from approver_gui.tokens.policy import is_same_cluster
from approver_gui.tokens.rejection import RejectionFile, parse_rejection
from approver_gui.tokens.sheet import SheetCluster


def not_delivered(
    store: RejectionStore, rejection: RecordedRejection, why: Sentence
) -> Sentence:
    """Return the warning for a rejection that the executor does not have."""
    message = say(
        "The executor has not recorded {name}'s rejection of {file}, so it does not stop other"
        " coordinators. {why}"
    )
    rejected = store.rejected_file(rejection.rejected)
    file = rejection.rejected[:8]
    if rejected and rejected.statement.sheet.payload:
        file = rejected.statement.sheet.payload.name
    return message.format(name=rejection.username, file=file, why=why)


def undelivered(store: RejectionStore, cluster: KnownCluster | None) -> list[RecordedRejection]:
    """Return the rejections that a cluster's executor should have, but has not confirmed."""
    return [it for it, _ in _for_executor(store, cluster_of(cluster)) if not it.is_delivered]


def with_undelivered(
    error: ApproverError, store: RejectionStore, cluster: KnownCluster | None
) -> ApproverError:
    """Return the error that ended a session, with the rejections that it left undelivered."""
    detail = error.detail
    for rejection in undelivered(store, cluster):
        why = say("The reason for the rejection: {reason}")
        warning = not_delivered(
            store, rejection, why.format(reason=rejection.added.text("reason"))
        )
        detail = Sentence("{first} {second}").format(first=detail, second=warning)
    is_same = detail is error.detail
    return error if is_same else HsmSessionLostError(error.title, detail, error.hint)


def _for_executor(
    store: RejectionStore, cluster: SheetCluster
) -> Iterator[tuple[RecordedRejection, RejectedFile]]:
    """Yield the standing rejections of a cluster's signatures, with the rejected files."""
    for rejection in store.index.active_rejections:
        rejected = store.rejected_file(rejection.rejected)
        sheet = rejected.statement.sheet if rejected else None
        if rejected and sheet and sheet.payload and _is_on(cluster, sheet.cluster):
            yield rejection, rejected


def _is_on(cluster: SheetCluster, named: SheetCluster) -> bool:
    return cluster == named or is_same_cluster(cluster, named)


class ExecutorRejections:
    """The exchange of rejections in one session with an executor."""

    def __init__(self, ask: SendRequest, journal: Journal) -> None:
        self._ask = ask
        self._journal = journal
        self._store = RejectionStore(journal)
        self._sent: set[tuple[str, RejectionScope]] = set()  # IDs and scopes
        self._offered: set[RejectionFile] = set()  # the unverified ones that were sent
        self._refused: dict[str, Sentence] = {}  # warnings by rejection ID
        self._seen: dict[str, RejectionScope] = {}  # the scopes of those that apply, by ID

    @property
    def warnings(self) -> tuple[Sentence, ...]:
        """A warning for each rejection that applies here, but that the executor refused."""
        return tuple(warning for it, warning in self._refused.items() if it in self._seen)

    def send(self, cluster: SheetCluster, roster: Roster, *, retry: bool = False) -> None:
        """Send the rejections that are new in this session. ``retry`` adds the refused ones."""
        self._store.add_missing_scopes()
        self._offer_unverified(cluster, retry=retry)
        scopes = self._scopes()
        if scopes == self._seen and not (retry and self.warnings):
            return
        for rejection, rejected in _for_executor(self._store, cluster):
            scope = scopes.get(rejection.id) or rejection_scope(rejected.statement.sheet)
            if (rejection.id, scope) in self._sent:
                continue
            statement = in_envelope(rejected.statement.body, ())
            try:
                applies = self._ask(
                    SendRejection(self._store.file(rejection).data, statement, scope.to_text())
                )
            except HsmRefusedError as error:
                users = [user for user in roster.members if user.key]
                has_left = users and not is_in_roster(self._store.file(rejection), users)
                if error.code == "E1" and has_left:
                    self._mark(rejection, applies=False)  # Its user has left both rosters.
                else:
                    warning = not_delivered(self._store, rejection, error.detail)
                    self._refused[rejection.id] = warning
                continue
            self._sent.add((rejection.id, scope))
            self._refused.pop(rejection.id, None)
            self._mark(rejection, applies=applies)
        self._seen = {it: scope for it, scope in self._scopes().items() if it in scopes}

    def _offer_unverified(self, cluster: SheetCluster, *, retry: bool) -> None:
        """Send the unverified rejections, and record those that the executor verifies."""
        for file, rejected in stored_unverified(self._store):
            sheet = rejected.statement.sheet
            is_due = retry or file not in self._offered
            if not (is_due and sheet.payload and _is_on(cluster, sheet.cluster)):
                continue
            self._offered.add(file)
            scope = self._store.index.scope_of(rejection_scope(sheet))
            statement = in_envelope(rejected.statement.body, ())
            try:
                self._ask(SendRejection(file.data, statement, scope.to_text()))
            except HsmRefusedError:
                continue  # The final check reports it.
            # The executor's copy names the signer.
            copies = (it for it in self._listed(scope) if it.signature == file.signature)
            self._store.add(next(copies, file), rejected)
            discard_unverified(self._store, file)

    def _listed(self, scope: RejectionScope) -> list[RejectionFile]:
        try:
            return [*map(parse_rejection, self._ask(ListRejections(scope.to_text())))]
        except TokenFileError as error:
            raise UnexpectedAnswerError(error.title, error.detail, ON_THE_HOST) from error

    def _scopes(self) -> dict[str, RejectionScope]:
        index = self._store.index
        return {
            rejection.id: index.scope_of(RejectionScope(rejection.added.text("content")))
            for rejection in index.active_rejections
        }

    def fetch(self, scope: RejectionScope) -> None:
        """Record which rejections apply to an operation according to the executor."""
        scope = self._store.index.scope_of(scope)
        active = set()
        for file in self._listed(scope):
            active.add(rejection_id(file))
            if not self._store.index.has_rejection(scope, rejection_id(file)):
                self._store.record(file, scope)
        for rejection in self._store.index.record_for(scope).rejections:
            is_known = rejection.is_delivered and rejection.id not in self._refused
            if rejection.id in active or is_known:
                self._mark(rejection, applies=rejection.id in active)

    def _mark(self, rejection: RecordedRejection, *, applies: bool) -> None:
        if not rejection.is_delivered or rejection.applies != applies:
            facts = {"rejection": rejection.id, "username": rejection.username}
            self._journal.record(JournalEvent.REJECTION_SYNCED, stands=applies, **facts)
