# SPDX-License-Identifier: Apache-2.0
"""Extracts the PSBT from a JSON response of Bitcoin Core.

``walletcreatefundedpsbt``, ``walletprocesspsbt`` and ``psbtbumpfee`` return an object with the
field ``psbt``. ``createpsbt`` and ``combinepsbt`` return a string. A JSON-RPC client receives
either one as the field ``result``.
"""

import json
from typing import NamedTuple

from approver_gui.coins.refusals import TransactionError, malformed
from approver_gui.parsing.json_text import strict_json
from approver_gui.parsing.text import ParseError
from approver_gui.signing.checks import stop
from approver_gui.text import say

_MAX_FIELDS = 32
_HINT = say(
    "Save the output of walletcreatefundedpsbt, or choose the network that the file is for."
)

RpcFields = tuple[tuple[str, object], ...]
"""The names and values of a response's fields other than the PSBT. They are not signed."""


class RpcResponse(NamedTuple):
    """The encoded PSBT of a response, and the response's other fields."""

    psbt: str
    other_fields: RpcFields


def parse_response(untrusted: bytes) -> RpcResponse:
    """Parse a response, with or without its JSON-RPC envelope. Raises TransactionError."""
    try:
        document = strict_json(untrusted, ("psbt", "result"), may_be_mail=False)
    except ParseError as error:
        message = say("The transaction cannot be read: {why}.")
        raise malformed(message, why=error.what) from error
    fields = dict(document) if isinstance(document, dict) else {}
    if (failure := fields.get("error")) is not None:
        cause = failure.get("message", failure) if isinstance(failure, dict) else failure
        message = say("The file contains an error instead of a PSBT: {error}")
        raise TransactionError(stop("X2", message, error=json.dumps(cause)[:200]), _HINT)
    result = fields.pop("result", {})
    inner = result if isinstance(result, dict) else {"psbt": result}
    pairs = (*inner.items(), *fields.items())
    match [value for name, value in pairs if name == "psbt"]:
        case [str(psbt)]:
            others = tuple(pair for pair in pairs if pair[0] != "psbt")
        case _:
            message = say('The file is JSON, but it does not have exactly one "psbt" string.')
            raise TransactionError(stop("X2", message), _HINT)
    if len(others) > _MAX_FIELDS:
        message = say("The JSON has more than {limit} fields in addition to the PSBT.")
        raise TransactionError(stop("X2", message, limit=_MAX_FIELDS), _HINT)
    return RpcResponse(psbt.encode(errors="replace").decode(), others)
