# SPDX-License-Identifier: Apache-2.0
"""The error that is raised if a transaction's digests cannot be computed."""

from approver_gui.errors import RefusedError
from approver_gui.signing.checks import Finding, stop
from approver_gui.text import Sentence, say

_EXPORT_AGAIN = say("Correct the transaction in the wallet, and export it again unsigned.")


class TransactionError(RefusedError):
    """A transaction cannot be signed. Approvers see ``finding`` as a stop."""

    def __init__(self, finding: Finding, hint: Sentence = _EXPORT_AGAIN) -> None:
        detail = Sentence("{problem} ({check})")
        super().__init__(
            say("Cannot sign this transaction"),
            detail.format(problem=finding.words, check=finding.check_id),
            hint,
        )
        self.finding = finding


def malformed(message: Sentence, **values: object) -> TransactionError:
    """Return the error for a file that breaks the rules of its format or exceeds a limit."""
    return TransactionError(stop("X2", message, **values))
