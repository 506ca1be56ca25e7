# SPDX-License-Identifier: Apache-2.0
"""Writes signing operations without a cluster, for the benchmarks and the screenshots."""

import hashlib
from dataclasses import replace
from datetime import datetime, timedelta
from pathlib import Path

from tooling.sample_transaction import write_token

from approver_gui.flows.exchange.operation_names import (
    folder_name,
    operation_id,
    request_name,
    token_name,
)
from approver_gui.tokens import operation_file, request_file
from approver_gui.tokens.sheet import OperationRequest, SheetCluster, SheetKey, SheetPayload

_REVIEW_PERIOD = timedelta(days=7)
_TOKEN_LIFE = timedelta(minutes=10)


def supplier_payment(number: int) -> bytes:
    """Return a CSV file with one payment, which is different for each number."""
    row = f"Example GmbH;DE02120300000000202051;{1000 + number % 100}.00;Invoice {number}"
    return f"name;iban;amount;reference\n{row}\n".encode()


def signing_sheet(
    name: str, payload: bytes, made_at: datetime, requester: str = "user1"
) -> OperationRequest:
    """Return the sheet for signing a payload with the key 0x1. Its ``token`` is empty."""
    arguments = {"mechanism": "rsa-pkcs", "hash": "sha256", "sent_as": "data", "salt_bytes": ""}
    digest = hashlib.sha256(payload).digest()
    return OperationRequest(
        work=digest[:16].hex(),
        cluster=SheetCluster("Sample"),
        service="key-usage",
        operation="sign",
        arguments=tuple(arguments.items()),
        key=SheetKey("0x1", "payments"),
        payload=SheetPayload(name, len(payload), digest),
        token=b"",
        requester=requester,
        requester_role="crypto-user",
        reason="Sample operation",
        needed=2,
        made_at=made_at,
        valid_until=made_at + _TOKEN_LIFE,
    )


def write_operation(
    drive: Path, name: str, payload: bytes, made_at: datetime, requester: str = "user1"
) -> Path:
    """Write an operation's folder with its payload and request; return the request's path."""
    sheet = signing_sheet(name, payload, made_at, requester)
    request = request_file.new(replace(sheet, valid_until=made_at + _REVIEW_PERIOD))
    op_id = operation_id(request.digest)
    folder = drive / folder_name(sheet.service, Path(name).stem, op_id)
    folder.mkdir(parents=True)
    (folder / name).write_bytes(payload)
    path = folder / request_name(op_id)
    path.write_bytes(request_file.dump(request))
    return path


def add_token(request_path: Path, made_at: datetime) -> Path:
    """Write a token and its sheet into a request's folder, and return the token's path."""
    request = request_file.parse_request(request_path.read_bytes())
    path = request_path.with_name(token_name(operation_id(request.digest), 1))
    digest = write_token(path, request.digest[:16], made_at, request.sheet.requester)
    sheet = replace(
        request.sheet, token=digest, made_at=made_at, valid_until=made_at + _TOKEN_LIFE
    )
    path.with_suffix(".sheet.json").write_bytes(operation_file.dump(operation_file.new(sheet)))
    return path
