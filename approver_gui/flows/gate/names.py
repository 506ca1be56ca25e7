# SPDX-License-Identifier: Apache-2.0
"""The names with which a command passes a rejection, as in ``--despite user3-3f9a1c``.

A script can keep a reason for ever, but a name is of no use for another file. Coordinators and
approvers get the same name for a rejection.
"""

import re
from collections.abc import Iterable

from approver_gui.text import Sentence, verbatim
from approver_gui.tokens.content import content_digest, json_digest
from approver_gui.tokens.sheet import OperationRequest

_DIGITS = 6


def scope_digest(sheet: OperationRequest) -> str:
    """Return a hex digest that all requests and tokens for one key and payload share."""
    if sheet.key and sheet.payload:
        key = (sheet.key.fingerprint or b"").hex() or sheet.key.reference
        return json_digest((key, sheet.payload.sha256.hex()))
    return content_digest(sheet)


def rejection_name(source: str, digest: str) -> str:
    """Return the name for an approver or an unreadable file, and the digest of an operation."""
    return typable_name(f"{source}-{digest[:_DIGITS]}")


def typable_name(untrusted: str) -> str:
    """Return a name that can be pasted into a shell without quotes."""
    return re.sub(r"[^a-z0-9_./-]|^-", "_", untrusted.lower())


def despite_options(names: Iterable[str]) -> Sentence:
    return verbatim(" ".join(f"--despite {name}" for name in dict.fromkeys(names)))
