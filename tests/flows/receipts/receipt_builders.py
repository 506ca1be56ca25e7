# SPDX-License-Identifier: Apache-2.0
"""Builds receipts, their rosters and the rejections that they can contain."""

from dataclasses import replace
from datetime import timedelta
from functools import cache
from hashlib import sha256

from approver_gui.flows.receipts.receipt_file import ReceiptFile, RejectedFile
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.keys.team.signers import signature_of, signature_over
from approver_gui.signing.rsa_key import PrivateKey
from approver_gui.tokens import rejection, request_file
from approver_gui.tokens.operation_file import new
from approver_gui.tokens.sheet import SheetKey, SheetPayload
from approver_gui.tokens.voters import Policy
from tests.builders import KEY_REFERENCE, a_service_token, an_approval
from tests.flows.receipts.sample_receipt import SAMPLE_RECEIPT
from tests.hsm.embedded.owned import a_key

SIGNED_AT = SAMPLE_RECEIPT.done_at
PERSONS = {"user1": "Ann", "user2": "Bob", "user3": "Carol", "user4": "Bob"}
SIGNERS = ("user2", "user3")


@cache
def private_key_of(name):
    return PrivateKey(a_key(name))


def receipt_roster(**rules):
    """Return the roster that verifies these receipts, with additional policy rules."""
    users = (
        RosterUser(name, "crypto-user", who, private_key_of(name).public)
        for name, who in PERSONS.items()
    )
    return Roster(tuple(users), policy=Policy(**{"needed": 2, **rules}))


def a_signed_sheet(signers, **fields):
    sheet = new(replace(SAMPLE_RECEIPT.sheet.sheet, **fields))
    return sheet.signed(*(signature_of(private_key_of(name), sheet) for name in signers))


def a_receipt(
    payload=b"pay 10", *, on_sheet=SIGNERS, on_token=SIGNERS, hsm="hsm", at=SIGNED_AT, **fields
):
    token = a_service_token(service="key-usage", requester="user1", issued_at=at)
    approvals = (
        an_approval(name, signature=private_key_of(name).sign(token.digest))
        for name in on_token
    )
    digest, public = sha256(payload).digest(), private_key_of(hsm).public
    arguments = {**dict(SAMPLE_RECEIPT.sheet.sheet.arguments), "mechanism": "rsa-pkcs"}
    fields = {
        "arguments": tuple(arguments.items()),
        "key": SheetKey(hex(int(KEY_REFERENCE, 16)), "key", sha256(public.spki).digest()),
        "payload": SheetPayload("pay.txt", len(payload), digest),
        "token": token.digest,
        **fields,
    }
    sheet = a_signed_sheet(on_sheet, **fields)
    token = replace(token, approvals=tuple(approvals))
    signature = private_key_of(hsm).sign(digest)
    return ReceiptFile(
        sheet, token, SIGNED_AT, f"Done: {payload}", signature, public.pem(), digest
    )


def a_user_receipt():
    token = a_service_token(service="user", requester="user1", issued_at=SIGNED_AT)
    approvals = tuple(
        an_approval(name, "admin", private_key_of(name).sign(token.digest)) for name in SIGNERS
    )
    sheet = a_signed_sheet(
        SIGNERS,
        service="user",
        operation="delete-user",
        arguments=(("username", "user9"), ("role", "admin")),
        key=None,
        payload=None,
        token=token.digest,
    )
    return ReceiptFile(sheet, replace(token, approvals=approvals), SIGNED_AT, "Deleted")


def a_rejection(digest, user="user1", reason="Wrong account", *, signer=None, padding=0):
    body = (
        rejection.body_of(rejection.Rejection(digest, user, reason, SIGNED_AT)) + b" " * padding
    )
    signature = signature_over(private_key_of(signer or user), rejection.signed_bytes(body))
    return rejection.parse_rejection(rejection.dump(body, signature))


def an_earlier_token(payload=b"pay 10", minutes=20):
    earlier = a_receipt(payload, at=SIGNED_AT - timedelta(minutes=minutes))
    return RejectedFile(earlier.sheet, earlier.token)


def a_rejected_request(payload=b"pay 10"):
    return RejectedFile(request_file.new(a_receipt(payload).sheet.sheet))
