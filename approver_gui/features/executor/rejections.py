# SPDX-License-Identifier: Apache-2.0
"""The executor's record of rejections, which applies to every coordinator.

A rejection's signature covers only the digest of a request or token. The scope that arrives
with it is therefore a claim, and each claim is recorded separately. A dishonest coordinator
cannot widen the scope of an honest one's claim, and then end it with another operation.
"""

from collections.abc import Iterable
from dataclasses import replace

from approver_gui.errors import TokenFileError
from approver_gui.features.executor.folder import ExecutorRefusalError
from approver_gui.flows.ceremony.record import RecordedRejection
from approver_gui.flows.ceremony.rejections.objections import is_in_roster
from approver_gui.flows.ceremony.rejections.store import RejectionStore, rejection_id
from approver_gui.flows.receipts.receipt_file import RejectedFile
from approver_gui.hsm.executor_protocol import ExecutorRequest
from approver_gui.hsm.types import Service
from approver_gui.journal import Journal
from approver_gui.keys.team.roster import Roster
from approver_gui.keys.team.signers import attributed_to_signer
from approver_gui.text import say
from approver_gui.tokens.content import RejectionScope, json_digest, rejection_scope
from approver_gui.tokens.documents import parse_statement
from approver_gui.tokens.rejection import RejectionFile, parse_rejection


class PinnedRejections:
    """The rejections in the executor's journal, judged by its pinned roster."""

    def __init__(self, journal: Journal, pinned: Roster) -> None:
        journal.require_intact()  # The record would omit a damaged entry.
        self._store = RejectionStore(journal)
        self._store.add_missing_scopes()
        # These users can both reject an operation and end their rejection.
        self.users = tuple(user for user in pinned.signers(Service.KEY_USAGE) if user.key)

    def is_misfiled(self, file: RejectionFile, rejected: RejectedFile) -> bool:
        """Return whether a rejection's request or token is known to be for other content."""
        index = self._store.index
        digest = file.rejection.token.hex()
        scope = index.scope_of(_claimed_scope(rejected, ()))
        # The sheet that a quorum approved is proof. An earlier claim only outweighs a sheet
        # that does not even name the rejected token.
        known = index.scope_of(RejectionScope(index.record_of(digest).key))
        first = (
            None
            if file.rejection.token == rejected.digest
            else self._store.rejected_file(digest)
        )
        if first and not known.digests:
            known = index.scope_of(_claimed_scope(first, ()))
        is_recorded = index.has_rejection(scope, rejection_id(file))
        return bool(known.digests) and not (known.overlaps(scope) or is_recorded)

    def active_rejections(self, scope: RejectionScope) -> list[RecordedRejection]:
        """Return the rejections that apply in a scope.

        A rejection ends when its key approves a later token. It does not apply while neither
        its key nor its user is in the pinned roster.
        """
        active = {it.id: it for it in self._store.index.record_for(scope).active_rejections()}
        return [it for it in active.values() if is_in_roster(self._store.file(it), self.users)]

    def files(self, scope: RejectionScope) -> tuple[bytes, ...]:
        """Answer a ``rejections`` request."""
        return tuple(self._store.file(it).data for it in self.active_rejections(scope))

    def receive(self, request: ExecutorRequest) -> bool:
        """Answer a ``reject`` request: record the rejection, and return whether it applies."""
        files = read_rejections(request)
        statement = request.sheet or b""
        try:
            rejected = RejectedFile(parse_statement(statement))
        except TokenFileError as error:
            raise ExecutorRefusalError("E1", say("There is no readable sheet.")) from error
        sheet = rejected.statement.sheet
        if len(files) != 1 or sheet.key is None or sheet.payload is None:
            why = say("The request must contain one rejection of a signature.")
            raise ExecutorRefusalError("E1", why)
        if files[0].rejection.token != rejected.digest or self.is_misfiled(files[0], rejected):
            why = say("The rejection is for another request or token.")
            raise ExecutorRefusalError("E6", why)
        digests = RejectionScope.from_text(request.scope or "").digests
        scope = _claimed_scope(rejected, digests)
        if verified := attributed_to_signer(files[0], self.users):
            return self.add(verified, rejected, digests)
        # A recorded rejection no longer verifies once its user's key has been replaced.
        if self._store.index.has_rejection(scope, rejection_id(files[0])):
            return self._applies(files[0], scope)
        why = say("It does not verify with a key in the executor's roster.")
        raise ExecutorRefusalError("E1", why)

    def add(
        self, file: RejectionFile, rejected: RejectedFile, digests: Iterable[str] = ()
    ) -> bool:
        """Record a verified rejection, unless it is known. Return whether it applies."""
        scope = _claimed_scope(rejected, digests)
        index = self._store.index
        known = [it for it in index.record_for(scope).rejections if it.id == rejection_id(file)]
        approved = (RejectionScope(it.approved.text("content")) for it in known if it.approved)
        has_ended = any(index.scope_of(other).overlaps(scope) for other in approved)
        if not has_ended and all(it.added.text("content") != scope.content for it in known):
            first = self._store.rejected_file(rejected.digest.hex())
            is_other = first and first.statement.body != rejected.statement.body
            # An archive recovers rejections from these files, so no later claim replaces one.
            self._store.record(file, scope, first if is_other else rejected)
        return self._applies(file, scope)

    def _applies(self, file: RejectionFile, scope: RejectionScope) -> bool:
        return any(known.id == rejection_id(file) for known in self.active_rejections(scope))


def read_rejections(request: ExecutorRequest) -> list[RejectionFile]:
    try:
        return [parse_rejection(untrusted) for untrusted in request.rejections or ()]
    except TokenFileError as error:
        why = say("A rejection cannot be read. {why}").format(why=error.detail)
        raise ExecutorRefusalError("E1", why) from error


def _claimed_scope(rejected: RejectedFile, digests: Iterable[str]) -> RejectionScope:
    scope = rejection_scope(rejected.statement.sheet)
    scope = replace(scope, digests=scope.digests.union(digests))
    return replace(scope, content=json_digest(scope.facts()))
