# SPDX-License-Identifier: Apache-2.0
"""Tests for receipts that contain rejections of a request or of an earlier token."""

import json
from dataclasses import replace

import pytest

from approver_gui.errors import TokenFileError
from approver_gui.flows.approving.code_exchange import pack_files
from approver_gui.flows.receipts.receipt import check_receipt
from approver_gui.flows.receipts.receipt_file import (
    MAX_FILE_BYTES,
    RejectedFile,
    dump,
    parse,
    with_rejections,
)
from approver_gui.signing.checks import Verdict
from approver_gui.verify import verify_receipt
from tests.flows.receipts.receipt_builders import (
    a_receipt,
    a_rejected_request,
    a_rejection,
    an_earlier_token,
    receipt_roster,
)


def warnings(receipt, **rules):
    checked = check_receipt(parse(dump(receipt)), receipt_roster(**rules))
    assert checked.verdict is Verdict.DOUBT
    texts = [str(item.words) for item in checked.findings if item.verdict is Verdict.DOUBT]
    return checked.rejections, " ".join(texts)


@pytest.mark.parametrize(
    ("build", "text"), [(a_rejected_request, "a request"), (an_earlier_token, "another token")]
)
def test_rejection_of_the_same_content_is_linked_and_is_a_warning(build, text):
    file = build()
    receipt = with_rejections(a_receipt(), [a_rejection(file.digest)], [file], "By phone")
    assert parse(dump(receipt)) == receipt
    assert warnings(receipt) == (
        (("user1", "Wrong account"),),
        f"user1 rejected {text} for this operation, and it was executed anyway. Reason:"
        " Wrong account",
    )
    assert not verify_receipt(dump(receipt), receipt_roster())


@pytest.mark.parametrize("build", [a_rejected_request, an_earlier_token])
def test_rejection_is_reported_but_not_linked_if_its_file_or_signature_is_wrong(build):
    file, other = build(), build(b"pay 99")
    for signed, files, text in (
        (a_rejection(other.digest), [other], "describes a different operation"),
        (a_rejection(file.digest), [], "cannot be linked"),
        (a_rejection(file.digest, signer="stranger"), [file], "cannot be verified"),
    ):
        linked, message = warnings(with_rejections(a_receipt(), [signed], files))
        assert (linked, text in message) == ((), True)


def test_rejection_is_not_linked_if_the_sheet_is_for_another_token():
    file = replace(an_earlier_token(), token=an_earlier_token(minutes=40).token)
    linked, message = warnings(with_rejections(a_receipt(), [a_rejection(file.digest)], [file]))
    assert (linked, "cannot be linked" in message) == ((), True)


def test_rejected_file_without_its_rejection_is_a_warning():
    receipt = replace(a_receipt(), rejected_files=(a_rejected_request(),))
    assert "but no rejection" in warnings(receipt)[1]


@pytest.mark.parametrize("reason", ["", "By phone"])
def test_missing_override_reason_is_reported_under_every_policy(reason):
    receipt = a_receipt()
    receipt = with_rejections(receipt, [a_rejection(receipt.token.digest)], (), reason)
    assert ("contains no reason" in warnings(receipt)[1]) is not bool(reason)


def test_receipt_has_only_the_fields_of_version_0_2_unless_another_file_was_rejected():
    receipt = a_receipt()
    files = [RejectedFile(receipt.sheet, receipt.token), a_rejected_request()]
    assert dump(with_rejections(receipt, [], files)) == dump(receipt)
    rejected = with_rejections(receipt, [a_rejection(receipt.token.digest)], files)
    assert json.loads(dump(rejected)).keys() - json.loads(dump(receipt)).keys() == {
        "rejections"
    }


def test_rejected_token_is_stored_once_and_without_approvals():
    file = an_earlier_token()
    rejections = [a_rejection(file.digest, user) for user in ("user1", "user4")]
    (stored,) = parse(dump(with_rejections(a_receipt(), rejections, [file]))).rejected_files
    assert (stored.token.approvals, stored.statement.signatures) == ((), ())


@pytest.mark.long
def test_receipt_with_twenty_rejected_tokens_fits_in_qr_codes():
    files = [an_earlier_token(minutes=minutes) for minutes in range(1, 21)]
    receipt = with_rejections(a_receipt(), [a_rejection(file.digest) for file in files], files)
    assert len(receipt.rejected_files) == 20
    assert pack_files({"pay.receipt.json": dump(receipt)})


@pytest.mark.long
def test_rejections_beyond_the_size_limit_are_counted_and_each_user_is_kept():
    file = a_rejected_request()
    flood = [a_rejection(file.digest, reason=str(n), padding=45_000) for n in range(70)]
    receipt = with_rejections(a_receipt(), [*flood, a_rejection(file.digest, "user4")], [file])
    assert len(dump(receipt)) <= MAX_FILE_BYTES
    assert 0 < receipt.omitted_rejections == 71 - len(receipt.rejections)
    linked, message = warnings(receipt)
    assert ("user4", "Wrong account") in linked
    assert f"did not fit in the receipt: {receipt.omitted_rejections}." in message


@pytest.mark.parametrize(
    "value", [None, 7, "no", {}, [7], [{}], [{"statement": 7}], [{"statement": {}, "token": 7}]]
)
def test_malformed_rejected_files_raise_token_file_error(value):
    content = {**json.loads(dump(a_receipt())), "rejected_files": value}
    with pytest.raises(TokenFileError):
        parse(json.dumps(content).encode())
