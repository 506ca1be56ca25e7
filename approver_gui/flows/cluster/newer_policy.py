# SPDX-License-Identifier: Apache-2.0
"""The objection to working under a policy that another coordinator may have replaced.

Such a roster is never imported automatically, because anyone can assemble it from a change that
was approved and then rejected.
"""

from collections.abc import Iterable, Iterator
from functools import lru_cache
from pathlib import Path

from approver_gui.flows.cluster.roster_file import require_lawful
from approver_gui.flows.exchange.rejection_reader import ROSTER_ENDING, ListedFile
from approver_gui.flows.gate.names import rejection_name
from approver_gui.flows.gate.objections import Kind, Objection
from approver_gui.flows.user_files import read_file
from approver_gui.keys.team.roster import MAX_FILE_BYTES, Roster, parse, present_terms
from approver_gui.signing.messages import ApproverError, RefusedError
from approver_gui.text import Sentence, joined, say
from approver_gui.tokens.policy import differences


def newer_policies(files: Iterable[ListedFile], own: Roster) -> Iterator[Objection]:
    """Yield an objection for each roster with an approved policy that follows our own."""
    for file in files:
        other = _read(file) if file.path.name.lower().endswith(ROSTER_ENDING) else None
        if other and other.policy_number > own.policy_number:
            try:
                require_lawful(own, other)
            except RefusedError:
                continue
            digest = other.steps[-1].digest.hex()
            yield Objection(
                Kind.NEWER_POLICY,
                _message(file.path, own, other),
                id=digest,
                name=rejection_name(f"policy-{other.policy_number}", digest),
            )


def _message(path: Path, own: Roster, other: Roster) -> Sentence:
    numbers = say(
        "{path} has approval policy number {number}, but this computer uses number {known}."
    ).format(path=str(path), number=other.policy_number, known=own.policy_number)
    changes = differences(present_terms(own), present_terms(other))
    if looser := tuple(it.message for it in changes if it.is_looser):
        return joined(numbers, say("It loosens the policy: {what}.").format(what=looser))
    return joined(numbers, say("It loosens nothing."))


@lru_cache(maxsize=64)
def _read(file: ListedFile) -> Roster | None:
    try:
        roster = parse(read_file(file.path, MAX_FILE_BYTES))
    except ApproverError:
        return None
    return roster if isinstance(roster, Roster) else None
