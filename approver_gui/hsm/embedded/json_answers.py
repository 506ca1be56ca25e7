# SPDX-License-Identifier: Apache-2.0
"""Formats responses and token files as the JSON that CloudHSM CLI writes.

Source: AWS CloudHSM User Guide, CloudHSM CLI command reference.
"""

import base64
import hashlib
import json
from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict
from typing import Any

from approver_gui.hsm import answers, requests
from approver_gui.hsm.embedded.access import reference
from approver_gui.hsm.embedded.state import StoredToken
from approver_gui.hsm.types import Service

_TOKEN_SIGN = {"strategy": "token-sign", "status": "enabled"}


def success(data: object) -> str:
    """Return the complete response to a successful command, as multi-line ASCII JSON."""
    return json.dumps({"error_code": 0, "data": data}, indent=2)


def failure(sentence: str) -> str:
    return json.dumps({"error_code": 1, "data": sentence}, indent=2)


def data_of(request: requests.AnyRequest, answer: object, *, is_verbose: bool = True) -> object:
    """Return the ``data`` field of a response.

    Do not use this for tokens or challenges, which are written to files.
    """
    match answer:
        case answers.UserRef():
            return _fields(answer)
        case answers.KeyPair():
            return {"public_key": _key(answer.public), "private_key": _key(answer.private)}
        case answers.KeyPage():
            return _page(answer, _key if is_verbose else _short_key)
        case answers.Signature():
            return {
                "key-reference": answer.key_reference,
                "signature": _base64(answer.signature),
            }
        case str() if type(request) not in _DATA:
            return {"message": answer}
        case _:
            return _DATA[type(request)](answer)


def path_data(path: str) -> object:
    return {"path": path}


def _fields(answer: answers.UserRef | answers.HsmInfo) -> object:
    return {name.replace("_", "-"): value for name, value in asdict(answer).items()}


def _user(user: answers.User) -> object:
    locked = {True: "true", False: "false", None: "inconsistent"}
    mfa = {True: [_TOKEN_SIGN], False: [], None: "inconsistent"}
    return {
        "username": user.username,
        "role": user.role,
        "locked": locked[user.is_locked],
        "mfa": mfa[user.has_mfa],
        "quorum": [{**_TOKEN_SIGN, "strategy": strategy} for strategy in user.quorum],
        "cluster-coverage": user.coverage,
    }


def _trust_anchor(anchor: answers.TrustAnchor) -> object:
    return {
        "certificate-reference": anchor.reference,
        "certificate": anchor.certificate,
        "cluster-coverage": anchor.coverage,
    }


def _token(token: answers.LiveToken) -> object:
    is_for_key = token.key_reference is not None
    fields = {
        "username": token.username,
        "service": token.service,
        "key-reference": token.key_reference,
        "minimum-token-count": token.count if is_for_key else None,
        "approvals-required": token.approvals_required,
        "number-of-approvals": token.approvals,
        "token-timeout-seconds": token.seconds_left,
        "cluster-coverage": None if is_for_key else token.coverage,
    }
    return {name: value for name, value in fields.items() if value is not None}


def _key(key: answers.Key) -> object:
    return {
        "key-reference": key.reference,
        "key-info": {
            "key-owners": _holders(key.owners, key.coverage),
            "shared-users": _holders(key.shared_with, key.coverage),
            "key-quorum-values": {
                "manage-key-quorum-value": key.manage_quorum,
                "use-key-quorum-value": key.use_quorum,
            },
            "cluster-coverage": key.coverage,
        },
        "attributes": {
            "key-type": key.key_type,
            "label": key.label,
            "class": key.key_class,
            **{name: json.loads(value) for name, value in key.attributes},
        },
    }


def _holders(names: Sequence[str], coverage: str) -> list[object]:
    return [{"username": name, "key-coverage": coverage} for name in names]


def _short_key(key: answers.Key) -> object:
    return {"key-reference": key.reference, "attributes": {"label": key.label}}


def _page(answer: answers.KeyPage, show: Callable[[answers.Key], object]) -> object:
    page = {
        "matched_keys": [show(key) for key in answer.keys],
        "total_key_count": answer.total,
        "returned_key_count": len(answer.keys),
    }
    return page if answer.next_token is None else {**page, "next_token": answer.next_token}


_DATA: Mapping[type[requests.AnyRequest], Callable[[Any], object]] = {
    requests.LogOut: lambda _answer: "Logout successful",
    requests.Activate: lambda _answer: "Cluster activation successful",
    requests.DescribeHsms: lambda answer: {"hsms": [_fields(hsm) for hsm in answer]},
    requests.ListTrustAnchors: lambda answer: {"trust_anchors": [*map(_trust_anchor, answer)]},
    requests.RegisterTrustAnchor: lambda answer: {"trust_anchor": _trust_anchor(answer)},
    requests.GetMtlsEnforcement: lambda answer: {"mtls-enforcement-level": answer},
    requests.ListUsers: lambda answer: {"users": [_user(user) for user in answer]},
    requests.ListTokens: lambda answer: {"tokens": [_token(token) for token in answer]},
    requests.DeleteTokens: lambda _answer: "Deletion of quorum token(s) successful",
    requests.ListQuorumValues: dict,
    requests.SetQuorumValue: lambda _answer: "Set Quorum Value successful",
    requests.ListTimeouts: lambda timeouts: {
        "generated": timeouts.generated_s,
        "approved": timeouts.approved_s,
    },
    requests.ExportPublicKey: lambda _answer: {"message": "Successfully generated key file"},
}
"""The ``data`` formatters for the remaining responses, by request type."""


# --- Token files ---

ENTRY_BYTES = 245
"""The maximum bytes hashed per registration entry; not a multiple of the record size."""
# Only the first name is published. The other two follow the same pattern, so that no code comes
# to rely on their plain service names.
_MESSAGES = {
    Service.USER: "user-management",
    Service.QUORUM: "quorum-management",
    Service.CLUSTER: "cluster-management",
}


def token_file(token: StoredToken) -> bytes:
    """Return the content of the unsigned file for a token."""
    if token.service is Service.REGISTRATION:
        unsigned = {"username": token.username, "role": token.role, "signature": ""}
        tokens = [_entry(data) for data in entries(token.approval_data)]
        return _json({"version": "2.0", "tokens": tokens, "signatures": [unsigned]})
    key = {"key_reference": reference(token.key_handle)} if token.key_handle else {}
    return _json(
        {
            "version": "2.0",
            "service": _MESSAGES.get(token.service, token.service.value),
            **key,
            "approval_data": _base64(token.approval_data),
            "token": _base64(token.digest),
            "signatures": [],
        }
    )


def entries(approval_data: bytes) -> tuple[bytes, ...]:
    """Split a registration's approval data into entries that are hashed separately."""
    starts = range(0, len(approval_data), ENTRY_BYTES)
    return tuple(approval_data[at : at + ENTRY_BYTES] for at in starts)


def _entry(data: bytes) -> dict[str, str]:
    digest = hashlib.sha256(data).digest()
    return {"approval_data": _base64(data), "unsigned": _base64(digest), "signed": ""}


def _base64(data: bytes) -> str:
    return base64.b64encode(data).decode("ascii")


def _json(content: object) -> bytes:
    return (json.dumps(content, indent=2) + "\n").encode("ascii")
