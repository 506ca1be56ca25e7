# SPDX-License-Identifier: Apache-2.0
"""Tokens without a sheet, and the signatures that OpenSSL users return for them."""

import base64
import json

from tests.builders import NOW, a_service_token
from tests.hsm.approvers import key_of

BARE_TOKEN = a_service_token(service="key-usage", requester="cus")
NEXT_TOKEN = a_service_token(service="key-usage", requester="dan", issued_at=NOW)


def raw_signature(name):
    """Return a user's binary signature on ``BARE_TOKEN``."""
    return key_of(name).sign(BARE_TOKEN.digest)


def signature_entry(name, signer=None, role="crypto-user"):
    """Return a user's entry for the ``signatures`` list of ``BARE_TOKEN``."""
    text = base64.b64encode(raw_signature(signer or name)).decode()
    return json.dumps({"username": name, "role": role, "signature": text}).encode()
