# SPDX-License-Identifier: Apache-2.0
"""Tests that ``receipt verify`` exits with 0 only if the receipt is conclusive."""

from dataclasses import replace
from hashlib import sha384

import pytest
from cryptography.hazmat.primitives.asymmetric.padding import PKCS1v15
from cryptography.hazmat.primitives.hashes import SHA384

from approver_gui import verify
from approver_gui.flows.receipts.receipt_file import dump, with_rejections
from approver_gui.keys.team import roster as rosters
from tests.cli.codes import DONE, REFUSED
from tests.flows.receipts.receipt_builders import a_receipt, a_rejection, receipt_roster
from tests.hsm.embedded.owned import a_key

PAYLOAD = b"pay 10"


@pytest.fixture
def check(console, tmp_path):
    def check(receipt, *options):
        path = tmp_path / "receipt.json"
        path.write_bytes(dump(receipt))
        roster = tmp_path / "roster.json"
        roster.write_bytes(rosters.dump(receipt_roster()))
        return console.run("receipt", "verify", path, "--roster", roster, "--json", *options)

    return check


def sha384_receipt(signed):
    """Return a receipt in which PAYLOAD was approved, and the key signed ``signed``."""
    arguments = {**dict(a_receipt().sheet.sheet.arguments), "hash": "sha384"}
    receipt = a_receipt(PAYLOAD, arguments=tuple(arguments.items()))
    signature = a_key("hsm").sign(signed, PKCS1v15(), SHA384())
    return replace(receipt, signature=signature, digest=sha384(signed).digest())


@pytest.mark.parametrize(("signed", "code"), [(PAYLOAD, DONE), (b"pay 99", REFUSED)])
def test_receipt_that_needs_the_file_is_refused_without_it(check, tmp_path, signed, code):
    receipt = sha384_receipt(signed)
    payload = tmp_path / "pay.txt"
    payload.write_bytes(PAYLOAD)

    result = check(receipt)

    assert (result.code, result.json["verdict"]) == (REFUSED, "doubt")
    assert "provide that file" in result.json["summary"]
    assert not verify.verify_receipt(dump(receipt), receipt_roster())
    assert check(receipt, "--payload", payload).code == code


def test_sha256_receipt_needs_no_file(check):
    assert check(a_receipt()).code == DONE


@pytest.mark.parametrize(("reason", "code"), [("", REFUSED), (" ", REFUSED), ("Agreed", DONE)])
def test_rejection_in_a_receipt_needs_a_reason(check, reason, code):
    receipt = a_receipt()
    result = check(with_rejections(receipt, [a_rejection(receipt.token.digest)], (), reason))
    assert (result.code, result.json["verdict"]) == (code, "doubt")
