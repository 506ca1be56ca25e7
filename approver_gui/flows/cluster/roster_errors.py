# SPDX-License-Identifier: Apache-2.0
"""The refusals of a roster for which the window offers a remedy."""

from approver_gui.errors import RefusedError


class MissingRosterError(RefusedError):
    """The roster file is missing, although the journal records a policy."""


class ForkedPolicyError(RefusedError):
    """Neither of two policies is derived from the other."""
