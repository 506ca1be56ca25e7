# SPDX-License-Identifier: Apache-2.0
"""The name that decides whether two approvers are the same person."""

from approver_gui.tokens.voters import Approver


def same_person_name(voter: Approver) -> str | None:
    """Return an approver's person or, failing that, the name that awaits approval.

    Use it only for rules that exclude an approval. A name that awaits approval must never
    satisfy a requirement.
    """
    return voter.person or voter.unapproved_person
