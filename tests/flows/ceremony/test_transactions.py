# SPDX-License-Identifier: Apache-2.0
"""Tests for the coordinator's flow with a transaction, whose tokens are one decision."""

from dataclasses import replace
from itertools import count

from tests.flows.cluster_harness import answering

zeroed = answering(lambda answer: replace(answer, signature=bytes(64)))


def on_signature(number, fault):
    """Return a fault that affects only one of the requests, counted from 1."""
    numbers = count(1)
    return lambda hsm, request: (
        fault(hsm, request) if next(numbers) == number else hsm.ask(request)
    )
