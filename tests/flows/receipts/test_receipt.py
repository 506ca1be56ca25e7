# SPDX-License-Identifier: Apache-2.0
"""Tests for checking receipts, using the published samples and the openssl recipe."""

import base64
import hashlib
import json
import re
import shutil
import subprocess
from contextlib import suppress
from dataclasses import replace

import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.asymmetric.padding import PKCS1v15
from cryptography.hazmat.primitives.hashes import SHA256, SHA512
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from approver_gui.errors import TokenFileError
from approver_gui.flows.ceremony.receipts import save_receipt_next_to
from approver_gui.flows.receipts.receipt import (
    check_receipt,
    hash_payload,
    key_fingerprint,
    read_signed_file,
)
from approver_gui.flows.receipts.receipt_file import ReceiptFile, dump, parse
from approver_gui.journal import Journal
from approver_gui.tokens import operation_file
from approver_gui.tokens.operation_file import new
from approver_gui.tokens.sheet import SheetPayload
from tests.builders import a_file, a_registration_token
from tests.flows.receipts.sample_receipt import (
    ROOT,
    SAMPLE_FOLDER,
    SAMPLE_PAYLOAD,
    SAMPLE_RECEIPT,
    SAMPLE_RECEIPT_FILE,
    SAMPLE_ROSTER,
    marks_by_check,
)
from tests.hsm.embedded.owned import a_key
from tests.keys.stand_ins import Clock


def judged(receipt: ReceiptFile, **given: object) -> dict[str, str]:
    payload = read_signed_file(SAMPLE_PAYLOAD, receipt)
    return marks_by_check(
        check_receipt(receipt, SAMPLE_ROSTER, **{"need": 2, "payload": payload, **given})
    )


def test_sample_receipt_passes_every_check():
    assert dump(SAMPLE_RECEIPT) == SAMPLE_RECEIPT_FILE
    assert judged(SAMPLE_RECEIPT) == dict.fromkeys(("Q1", "Q2", "Q3", "Q4"), "good")
    alone = marks_by_check(check_receipt(SAMPLE_RECEIPT, SAMPLE_ROSTER))
    assert alone == {"Q1": "doubt", "Q2": "good", "Q3": "note", "Q4": "good"}


def test_receipt_summary_starts_with_warning_if_approvals_are_too_few():
    payload = read_signed_file(SAMPLE_PAYLOAD, SAMPLE_RECEIPT)
    whole = str(check_receipt(SAMPLE_RECEIPT, SAMPLE_ROSTER, need=2, payload=payload).message())
    assert whole.startswith("user2, user3 approved the operation, and the")
    summary = str(check_receipt(SAMPLE_RECEIPT, SAMPLE_ROSTER, need=3).message())
    assert summary.startswith(
        "Do not rely on this receipt. According to your roster, only 2 approvals"
    )
    assert judged(SAMPLE_RECEIPT, need=3) == {
        "Q1": "doubt",
        "Q2": "stop",
        "Q3": "good",
        "Q4": "good",
    }
    one_key = replace(SAMPLE_ROSTER, members=SAMPLE_ROSTER.members[:1])
    checked = check_receipt(SAMPLE_RECEIPT, one_key, need=2)
    assert (checked.sheet_approvers, checked.is_approved) == (("user2",), False)


def test_edited_sheet_invalidates_approvals_and_signature():
    sheet = SAMPLE_RECEIPT.sheet.sheet
    assert sheet.payload
    payload = replace(sheet.payload, sha256=bytes(32))
    edited = new(replace(sheet, payload=payload)).signed(*SAMPLE_RECEIPT.sheet.signatures)
    results = judged(replace(SAMPLE_RECEIPT, sheet=edited))
    assert results == {"Q1": "doubt", "Q2": "good", "Q3": "stop", "Q4": "stop"}


def test_sheet_for_another_token_is_a_stop():
    other = new(replace(SAMPLE_RECEIPT.sheet.sheet, token=bytes(32)))
    assert judged(replace(SAMPLE_RECEIPT, sheet=other))["Q2"] == "stop"


@pytest.mark.parametrize("mechanism", ["rsa-pkcs", "ecdsa", "ed25519"])
def test_unsupported_mechanism_and_hash_combination_is_a_stop(mechanism):
    arguments = {
        **dict(SAMPLE_RECEIPT.sheet.sheet.arguments),
        "mechanism": mechanism,
        "hash": "shake256",
    }
    other = new(replace(SAMPLE_RECEIPT.sheet.sheet, arguments=tuple(arguments.items())))
    assert judged(replace(SAMPLE_RECEIPT, sheet=other))["Q4"] == "stop"


def test_receipt_is_saved_next_to_signature_under_unused_name_and_journalled(tmp_path):
    journal = Journal(tmp_path / "journal.jsonl", Clock())
    for name, data in (
        ("pay.json.receipt.json", b"{}"),
        ("pay.json-2.receipt.json", SAMPLE_RECEIPT_FILE),
    ):
        path = save_receipt_next_to(data, tmp_path / "pay.json.sig", journal, "ab12")
        assert (path, path.read_bytes()) == (tmp_path / name, data)
        (noted,) = journal.find("receipt_saved", file=str(path))
        assert noted.facts["ceremony"] == "ab12"


@pytest.mark.parametrize("field", ["signature", "public_pem", "digest"])
def test_corrupt_signature_public_key_or_digest_is_a_stop(field):
    assert judged(replace(SAMPLE_RECEIPT, **{field: b"\1" * 64}))["Q4"] == "stop"


@pytest.mark.parametrize(
    ("mechanism", "private", "how"),
    [
        ("rsa-pkcs", a_key("owner"), (PKCS1v15(), SHA512())),
        ("ed25519", Ed25519PrivateKey.from_private_bytes(bytes(32)), ()),
    ],
)
def test_rsa_pkcs_or_ed25519_signature_of_raw_data_verifies_only_with_the_payload(
    mechanism, private, how
):
    data, sheet = SAMPLE_PAYLOAD.read_bytes(), SAMPLE_RECEIPT.sheet.sheet
    pem, der = (
        private.public_key().public_bytes(form, PublicFormat.SubjectPublicKeyInfo)
        for form in (Encoding.PEM, Encoding.DER)
    )
    named = {"mechanism": mechanism, "hash": "sha512", "sent_as": "data", "salt_bytes": ""}
    key = replace(sheet.key, fingerprint=hashlib.sha256(der).digest())
    new_sheet = new(replace(sheet, arguments=tuple(named.items()), key=key))
    signed = private.sign(data, *how), pem, hashlib.sha512(data).digest()
    receipt = ReceiptFile(new_sheet, SAMPLE_RECEIPT.token, SAMPLE_RECEIPT.done_at, "", *signed)
    assert judged(receipt)["Q4"] == "good"
    assert judged(receipt, payload=None)["Q4"] == "doubt"


@pytest.mark.parametrize(
    ("algorithm", "without_payload"), [(SHA256(), "good"), (SHA512(), "doubt")]
)
def test_signature_of_data_over_the_size_limit_is_verified_by_its_digest(
    algorithm, without_payload
):
    data, private = b"x" * 70_000, a_key("owner")
    pem = private.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo)
    named = {
        "mechanism": "rsa-pkcs",
        "hash": algorithm.name,
        "sent_as": "data",
        "salt_bytes": "",
    }
    sheet = replace(
        SAMPLE_RECEIPT.sheet.sheet,
        arguments=tuple(named.items()),
        key=replace(SAMPLE_RECEIPT.sheet.sheet.key, fingerprint=key_fingerprint(pem)),
        payload=SheetPayload("notes.txt", len(data), hashlib.sha256(data).digest()),
    )

    def marks(signed):
        signature = private.sign(signed, PKCS1v15(), algorithm)
        result = signature, pem, hashlib.new(algorithm.name, signed).digest()
        receipt = ReceiptFile(
            new(sheet), SAMPLE_RECEIPT.token, SAMPLE_RECEIPT.done_at, "", *result
        )
        return [
            judged(receipt, payload=it)["Q4"] for it in (hash_payload([data], receipt), None)
        ]

    assert marks(data) == ["good", without_payload]
    for part in (b"", data[:65_536]):
        assert marks(part) == ["stop", "stop" if without_payload == "good" else "doubt"]


@pytest.mark.parametrize("piece_bytes", [1000, 1 << 20])
@pytest.mark.parametrize(
    ("size", "signed_bytes", "mark"),
    [
        (16_000, 16_000, "good"),
        (16_000, 0, "stop"),
        (16_001, 0, "stop"),
        (28_000, 16_000, "stop"),
        (28_000, 28_000, "stop"),
    ],
)
def test_ed25519_signature_is_good_only_for_a_whole_file_that_the_cluster_can_sign(
    size, signed_bytes, mark, piece_bytes
):
    data, private = b"x" * size, Ed25519PrivateKey.from_private_bytes(bytes(32))
    pem = private.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo)
    named = {"mechanism": "ed25519", "hash": "sha512", "sent_as": "data", "salt_bytes": ""}
    sheet = replace(
        SAMPLE_RECEIPT.sheet.sheet,
        arguments=tuple(named.items()),
        key=replace(SAMPLE_RECEIPT.sheet.sheet.key, fingerprint=key_fingerprint(pem)),
        payload=SheetPayload("notes.txt", size, hashlib.sha256(data).digest()),
    )
    signed = private.sign(data[:signed_bytes]), pem, hashlib.sha512(data).digest()
    receipt = ReceiptFile(new(sheet), SAMPLE_RECEIPT.token, SAMPLE_RECEIPT.done_at, "", *signed)
    seen = hash_payload(
        [data[at : at + piece_bytes] for at in range(0, size, piece_bytes)], receipt
    )
    assert seen.data == (data if size <= 16_000 else None)
    assert judged(receipt, payload=seen)["Q4"] == mark
    # A sheet that understates the size must not make the signature pass either.
    small = new(replace(sheet, payload=replace(sheet.payload, size=10)))
    understated = judged(replace(receipt, sheet=small), payload=seen)
    assert (understated["Q3"], understated["Q4"] == "good") == ("stop", mark == "good")


@pytest.mark.long
@pytest.mark.parametrize("name", json.loads(SAMPLE_RECEIPT_FILE))
@pytest.mark.parametrize("value", [None, 7, "\ud800", "no", [], {}])
def test_any_malformed_field_raises_only_token_file_error(name, value):
    changed = json.dumps({**json.loads(SAMPLE_RECEIPT_FILE), name: value}).encode()
    with suppress(TokenFileError):
        check_receipt(parse(changed), SAMPLE_ROSTER)


@pytest.mark.parametrize(
    "data", [b"", b"[]", b"{", SAMPLE_RECEIPT_FILE[:-9], b'{"format": 1, "format": 1}']
)
def test_non_receipt_data_raises_token_file_error(data):
    with pytest.raises(TokenFileError):
        parse(data)


def test_receipt_with_registration_token_gives_one_clear_error():
    other = base64.b64encode(a_file(a_registration_token())).decode()
    with pytest.raises(TokenFileError) as refused:
        parse(json.dumps({**json.loads(SAMPLE_RECEIPT_FILE), "token": other}).encode())
    assert str(refused.value.detail) == (
        "The file cannot be read as a receipt: its token is not an approval token."
    )


@pytest.mark.long
@pytest.mark.skipif(not shutil.which("jq"), reason="jq is not installed")
def test_shell_recipe_in_both_guides_lists_the_keys_that_signed(tmp_path):
    pages = [ROOT / "resources/help" / name for name in ("sheets.md", "sheets.de.md")]
    recipes = [re.findall(r"```sh\n(.*?)```", page.read_text("utf-8"), re.S) for page in pages]
    assert recipes[0] == recipes[1]
    (recipe,) = recipes[0]
    sheet = json.loads(SAMPLE_RECEIPT_FILE)["sheet"]
    sheet["signatures"] = sheet["signatures"][:1]
    (tmp_path / "sheet.json").write_text(json.dumps(sheet))
    for pem in SAMPLE_FOLDER.glob("*.pem"):
        shutil.copy(pem, tmp_path)
    run = subprocess.run(
        ["/bin/sh", "-c", recipe], cwd=tmp_path, capture_output=True, text=True, check=False
    )
    assert run.stdout == "user2.pem approved\n"
    assert (tmp_path / "body").read_bytes() == base64.b64decode(sheet["payload"])
    assert (tmp_path / "pae").read_bytes() == operation_file.encoding(SAMPLE_RECEIPT.sheet.body)
