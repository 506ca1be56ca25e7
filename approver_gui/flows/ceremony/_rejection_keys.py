# SPDX-License-Identifier: Apache-2.0
"""Match rejections with users by key, because a user name can pass to another person."""

from collections.abc import Collection, Iterable

from approver_gui.flows.ceremony.ceremony import Ceremony
from approver_gui.flows.ceremony.record import RecordedRejection
from approver_gui.flows.ceremony.rejection_store import RebuiltRejection, RejectionStore
from approver_gui.journal import Fact
from approver_gui.keys._rejection_signers import attributed
from approver_gui.keys.roster import Roster, RosterUser
from approver_gui.tokens.rejection import RejectionFile


def is_made_by(file: RejectionFile, users: Iterable[RosterUser]) -> bool:
    """Return whether one of the users has the key that signed a rejection.

    If the signed file is lost, only the user name can be compared.
    """
    if isinstance(file, RebuiltRejection):
        return any(user.username == file.rejection.username.lower() for user in users)
    return attributed(file, users) is not None


def is_in_roster(file: RejectionFile, users: Collection[RosterUser]) -> bool:
    """Return whether a rejection's key, or another key under its user name, is in a roster."""
    name = file.rejection.username.lower()
    return any(user.key and user.username == name for user in users) or (
        attributed(file, users) is not None
    )


def answered_facts(
    store: RejectionStore,
    rejections: Iterable[RecordedRejection],
    approvers: Collection[RosterUser],
) -> dict[str, Fact]:
    """Return the journal fact that lists the rejections whose keys have approved a token."""
    pending = {it.id: it for it in rejections if it.approved is None}
    answered = (name for name, it in pending.items() if is_made_by(store.file(it), approvers))
    return {"answered": tuple(answered)} if pending else {}


def ceremony_answers(
    store: RejectionStore, ceremony: Ceremony, roster: Roster
) -> dict[str, Fact]:
    """Return :func:`answered_facts` for the users who approved a ceremony's sheet."""
    tally = ceremony.tally
    names = {approval.username.lower() for approval in tally.approvals}
    names -= {*map(str.lower, ceremony.token_only)}
    names |= tally.sheet.names - tally.sheet.misled
    users = [it for it in roster.signers(ceremony.operation.service) if it.username in names]
    return answered_facts(store, store.index.record_of(ceremony.id).rejections, users)
