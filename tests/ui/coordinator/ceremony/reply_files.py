# SPDX-License-Identifier: Apache-2.0
"""Builds the files that approvers return to the coordinator's window."""

import json
from base64 import b64encode

from approver_gui.keys.team.signers import signature_over
from approver_gui.tokens import rejection, request_file
from approver_gui.tokens.operation_file import encoding
from tests.hsm.approvers import key_of


def json_entry(signature, name="user2", role="crypto-user"):
    fields = {"username": name, "role": role, "signature": b64encode(signature).decode()}
    return json.dumps(fields).encode() + b",\n"


def token_signature(name, ceremony):
    return key_of(name).sign(ceremony.token.digest)


def request_signature(stored, name):
    return signature_over(key_of(name), encoding(stored.request.body))


def acceptance_file(stored, name):
    """Return the name and content of a user's acceptance of a request."""
    signed = stored.request.signed(request_signature(stored, name))
    return f"{stored.id}.{name}.signed.request.json", request_file.dump(signed)


def rejection_file(stored, name, signer):
    """Return the name and content of a user's rejection of a request."""
    body = rejection.body_of(
        rejection.Rejection(stored.request.digest, name, "Wrong account", stored.sheet.made_at)
    )
    signed = signature_over(key_of(signer), rejection.signed_bytes(body))
    return f"{signer}.rejected.json", rejection.dump(body, signed)
