# SPDX-License-Identifier: Apache-2.0
"""Builds Safe batches. A call is a tuple of the arguments of ``packed``."""

from tests.coins.wallet import USDC, call_data, safe_transaction

CALL_ONLY = "0x40A2aCCbd92BCA938b02010E17A5b8929b49130D"  # MultiSendCallOnly 1.3.0


def transfer(payee, units, token=USDC):
    return token, 0, call_data("a9059cbb", payee, units)


def packed(to, value, data, operation=0):
    head = bytes([operation]) + bytes.fromhex(to[2:]) + value.to_bytes(32)
    return head + len(data).to_bytes(32) + data


def multi_send(body):
    return call_data("8d80ff0a", 32, len(body)) + body + bytes(-len(body) % 32)


def batch(*calls, to=CALL_ONLY, value=0, operation=1, **changes):
    data = multi_send(b"".join(packed(*call) for call in calls))
    return safe_transaction(to, value, data, operation=operation, **changes)
