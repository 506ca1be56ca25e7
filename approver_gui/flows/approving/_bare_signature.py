# SPDX-License-Identifier: Apache-2.0
"""An approval in the forms that a colleague needs who edits the token file by hand."""

import base64
import json

from approver_gui.flows.approving.flow import TokenSigned
from approver_gui.signing.token_file import ServiceToken


def own_signature(signed: TokenSigned) -> str:
    """Return the approver's signature on a service token in base64.

    Returns "" for other kinds of token, and for a transaction with several tokens. The
    signature is found by its key, because the file may have a false entry with the same name.
    """
    token = signed.token
    if not isinstance(token, ServiceToken) or signed.other_parts:
        return ""
    signatures = (approval.signature for approval in reversed(token.approvals))
    own = next(it for it in signatures if signed.card.public.verify(token.digest, it))
    return base64.b64encode(own).decode("ascii")


def signature_file(signed: TokenSigned) -> bytes:
    """Return :func:`own_signature` as a file with one line."""
    return f"{own_signature(signed)}\n".encode("ascii")


def json_entry(signed: TokenSigned) -> str:
    """Return the item for the token file's ``signatures`` list, or "" if there is none."""
    decision = signed.decision
    signature = own_signature(signed)
    entry = {"username": decision.username, "role": decision.role, "signature": signature}
    return json.dumps(entry, indent=2) if signature else ""
