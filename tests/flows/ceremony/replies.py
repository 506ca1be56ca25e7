# SPDX-License-Identifier: Apache-2.0
"""Builds the files that approvers return, and delivers them to a coordinator."""

import hashlib
from dataclasses import replace
from datetime import UTC, datetime, timedelta

from approver_gui.flows.ceremony.reply_delivery import ReturnedFile, add_returned
from approver_gui.keys.team.signers import signature_of, signature_over
from approver_gui.tokens import rejection, request_file
from tests.hsm.approvers import approved, approved_sheet, key_of

REJECTED_AT = datetime(2026, 3, 14, 12, tzinfo=UTC)
REJECTION_REASON = "Account number is wrong, do not sign"


def token_rejection(token, name="user1", signer=None):
    """Return the name and content of a user's signed rejection of a token."""
    digest = hashlib.sha256(token.approval_data).digest()
    body = rejection.body_of(rejection.Rejection(digest, name, REJECTION_REASON, REJECTED_AT))
    signature = signature_over(key_of(signer or name), rejection.signed_bytes(body))
    return f"{name}.rejected.json", rejection.dump(body, signature)


def acceptance_of(request, name):
    """Return the file with which a user accepts a request."""
    signed = replace(request, signatures=(signature_of(key_of(name), request),))
    return f"r.{name}.signed.request.json", request_file.dump(signed)


def rejection_of(request, name, signer=None, *, reason="wrong account", minutes=0):
    """Return the file with which a user rejects a request."""
    at = request.sheet.made_at + timedelta(minutes=minutes)
    entry = rejection.Rejection(request.digest, name, reason, at)
    body = rejection.body_of(entry)
    signature = signature_over(key_of(signer or name), rejection.signed_bytes(body))
    return f"r.{name}.rejected.json", rejection.dump(body, signature)


def deliver_replies(custodian, *files):
    returned = [ReturnedFile(*file) for file in files]
    return add_returned(custodian.flow, returned, custodian.reviews)


def approval_files(ceremony, name):
    """Return the names and contents of a user's signed token and sheet."""
    return (
        (f"{name}.signed.json", approved(ceremony.original, name)),
        (f"{name}.signed.sheet.json", approved_sheet(ceremony.sheet, name)),
    )


def current_ceremony(custodian, ceremony):
    return custodian.state.ceremony(ceremony.id)
