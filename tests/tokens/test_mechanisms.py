# SPDX-License-Identifier: Apache-2.0
"""Tests for check S5: a sheet that the cluster cannot execute is a stop."""

from contextlib import suppress
from itertools import product

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.operations.payload import of_data
from approver_gui.tokens.mechanisms import Hash, Mechanism
from approver_gui.tokens.operation_kinds import (
    KINDS,
)
from approver_gui.tokens.sheet import PayloadFacts, check_operation, check_sheet
from tests.flows.approving.operation import a_sheet, key_token


def marks(values, size):
    """Return the marks of check S5 for a request and for a token with these arguments."""
    token = key_token()
    arguments = tuple(zip(KINDS["sign"].arguments, values, strict=True))
    sheet = a_sheet(token, bytes(size), arguments=arguments)
    findings = (
        *check_operation(sheet, PayloadFacts.HASHED),
        *check_sheet(sheet, token, sheet.made_at, PayloadFacts.SAME),
    )
    return [finding.mark for finding in findings if finding.check_id == "S5"]


@pytest.mark.parametrize(
    ("values", "size"),
    [
        (("ed25519", "sha512", "data", ""), 16_001),
        (("ed25519", "sha512", "data sent as digest", ""), 16_001),
        (("ed25519", "sha512", "digest", ""), 64),
        (("ed25519", "sha256", "data", ""), 10),
        (("ml-dsa", "sha256", "data", ""), 10),
        (("ecdsa", "shake256", "data", ""), 10),
        (("ecdsa", "sha1", "data", ""), 10),
        (("ECDSA", "sha256", "data", ""), 10),
        (("", "", "data", ""), 10),
        (("ecdsa", "sha256", "raw", ""), 10),
        (("ecdsa", "sha384", "digest", ""), 32),
        (("ecdsa", "sha256", "data", "32"), 10),
        (("rsa-pkcs-pss", "sha256", "data", "-1"), 10),
        (("rsa-pkcs-pss", "sha256", "data", "479"), 10),
        (("rsa-pkcs-pss", "sha256", "data", "\u0663"), 10),
    ],
)
def test_sheet_is_a_stop_if_the_cluster_cannot_execute_it(values, size):
    assert marks(values, size) == ["stop", "stop"]


@pytest.mark.parametrize("mechanism", [it for it in Mechanism if it is not Mechanism.ED25519])
def test_large_data_is_not_a_stop_if_its_digest_can_be_signed_instead(mechanism):
    values = (mechanism.value, mechanism.hashes[0].value, "data", "")
    assert marks(values, mechanism.most_bytes + 1) == ["good", "good"]


@pytest.mark.parametrize("mechanism", Mechanism)
def test_no_payload_that_the_coordinator_accepts_is_a_stop(mechanism):
    sizes, accepted = (1, 32, 48, 64, 16_000, 16_001, 65_536, 65_537), 0
    for hash_function, size, salt, is_digest in product(
        Hash, sizes, (None, 0, 446), (False, True)
    ):
        with suppress(RefusedError):
            options = {"salt_bytes": salt, "is_digest": is_digest}
            payload = of_data("file", bytes(size), mechanism, hash_function, **options)
            values = [value for _name, value in payload.arguments()]
            assert marks(values, payload.size) == ["doubt" if is_digest else "good"] * 2
            accepted += 1
    assert accepted
