# SPDX-License-Identifier: Apache-2.0
"""Builds transactions in the form in which Safe's transaction service exports them."""

import json

from tests.coins.reviews import read
from tests.coins.wallet import SAFE, safe_transaction


def a_pending_export(chain=1, **changes):
    """Return a transaction as the service lists it, with the hash of its typed data."""
    typed_data = safe_transaction(chain=chain, **changes)
    (digest,) = read(typed_data, f"eip155:{chain}").digests
    fields = json.loads(typed_data)["message"] | {
        "safe": SAFE,
        "safeTxHash": f"0x{digest.hex()}",
    }
    fields["data"] = None if fields["data"] == "0x" else fields["data"]
    return fields | {"isExecuted": False, "origin": "{}", "confirmations": []}


def export_file(document):
    return json.dumps(document, indent=2).encode()
