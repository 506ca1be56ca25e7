# SPDX-License-Identifier: Apache-2.0
"""The content digest, which identifies an operation across its requests and tokens.

It covers the cluster, key, operation, arguments, requester and payload. The reason, the times,
the file name and the number of approvals needed are not part of it. Journals store the digest,
so the way it is computed must never change.
"""

import hashlib
import json

from approver_gui.tokens.sheet import OperationRequest


def content_fields(sheet: OperationRequest) -> tuple[tuple[str, ...], ...]:
    """Return the values of the six fields that make up an operation's content."""
    key, payload = sheet.key, sheet.payload
    return (
        (sheet.cluster.name, sheet.cluster.ident),
        (key.reference, key.label, (key.fingerprint or b"").hex()) if key else (),
        (sheet.operation, sheet.service),
        tuple(f"{name}={value}" for name, value in sheet.shared_arguments),
        (sheet.requester, sheet.requester_role),
        (payload.sha256.hex(), str(payload.size)) if payload else (),
    )


def json_digest(value: object) -> str:
    """Return the SHA-256 of a value's JSON form, in hex."""
    return hashlib.sha256(json.dumps(value).encode()).hexdigest()


def content_digest(sheet: OperationRequest) -> str:
    """Return the content digest in hex. All parts of a transaction have the same one."""
    return json_digest(content_fields(sheet))


def content_facts(sheet: OperationRequest) -> dict[str, str]:
    """Return the journal facts that link an entry to its operation and payload."""
    facts = {"content": content_digest(sheet)}
    if sheet.payload:
        facts["payload_digest"] = sheet.payload.sha256.hex()
    return facts
