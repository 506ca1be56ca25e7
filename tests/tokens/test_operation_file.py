# SPDX-License-Identifier: Apache-2.0
"""Tests for operation sheets: strict parsing and interoperable signatures."""

import base64
import json
import shutil
import subprocess
from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from approver_gui.errors import TokenFileError
from approver_gui.keys.team.roster import RosterUser
from approver_gui.keys.team.signers import signature_of, votes
from approver_gui.tokens import sheet
from approver_gui.tokens.operation_file import dump, encoding, is_sheet, new, parse_operation
from tests.flows.approving.operation import a_sheet, key_token
from tests.keys.stand_ins import a_key, another_key, openssl

SHEET = a_sheet(key_token(), key=sheet.SheetKey("0x220d", "release-key", bytes(32)))
USER = replace(
    SHEET,
    service="user",
    operation="create-user",
    arguments=(("username", "user9"), ("role", "crypto-user")),
    key=None,
    payload=None,
)
FILE = new(SHEET)


@pytest.mark.parametrize("sheet", [SHEET, USER])
def test_signed_sheet_round_trips_with_unchanged_body(sheet):
    file = new(sheet)
    assert file.sheet == sheet
    signed = file.signed(signature_of(a_key(), file))
    again = parse_operation(dump(signed))
    assert again == signed
    assert again.body == file.body
    assert is_sheet(dump(signed))


def test_signed_encoding_matches_dsse_test_vector():
    # Source: secure-systems-lab/dsse, protocol.md, the test vector.
    assert encoding(b"hello world") == (
        b"DSSEv1 28 application/vnd.in-toto+json 11 hello world"
    )


def test_sheet_approvals_are_counted_once_per_key():
    first, second = a_key(), another_key()
    file = FILE.signed(signature_of(first, FILE))
    same = replace(signature_of(first, FILE), hint="another name")
    forged = replace(same, signature=bytes(256))
    keys = (first.public, first.public, second.public, None)
    people = [RosterUser(f"user{at}", "crypto-user", key=key) for at, key in enumerate(keys, 1)]
    result = votes(file.signed(same, forged), people)
    assert [user.username for user in result.approvers] == ["user1"]
    assert result.strangers == 1
    both = votes(file.signed(signature_of(second, FILE)), people)
    assert [user.username for user in both.approvers] == ["user1", "user3"]


def test_token_and_sheet_signatures_are_not_interchangeable():
    key = a_key()
    digest = FILE.sheet.token
    assert not key.public.verify_sheet(encoding(FILE.body), key.sign(digest))
    assert not key.public.verify(digest, signature_of(key, FILE).signature)


def test_dsse_envelope_from_another_tool_is_read(dice):
    # DSSE allows a missing keyid, and unknown fields are ignored.
    signature = sheet.SheetSignature("", dice.randbytes(256))
    envelope = json.loads(dump(FILE.signed(signature)))
    envelope |= {"transparency": {"index": 7, "at": 1.5}}
    (signed,) = envelope["signatures"]
    signed |= {"cert": None, "extension": {"kind": "x", "ext": {}}}
    signed.pop("keyid", None)
    assert parse_operation(json.dumps(envelope).encode()) == FILE.signed(signature)


@pytest.mark.parametrize("line_end", ["\n", "\\n", "\r\n"])
def test_line_wrapped_base64_signature_is_read(dice, line_end):
    signature = sheet.SheetSignature("", dice.randbytes(256))
    whole = dump(FILE.signed(signature)).decode()
    encoded = base64.b64encode(signature.signature).decode()
    wrapped = (
        line_end.join(encoded[at : at + 64] for at in range(0, len(encoded), 64)) + line_end
    )
    assert parse_operation(whole.replace(encoded, wrapped).encode()).signatures == (signature,)


@pytest.mark.parametrize(
    ("place", "value"),
    [
        ("payloadType", "application/json"),
        ("signatures", {}),
        ("payload._type", "https://in-toto.io/Statement/v0.1"),
        ("payload.predicateType", "urn:approver-gui:operation:2"),
        ("payload.predicate.reason", None),
        ("payload.predicate.Reason", "twice, in other letters"),
        ("payload.predicate.needed", 2),
        ("payload.predicate.needed", "02"),
        ("payload.predicate.operation", "delete-everything"),
        ("payload.predicate.arguments.extra", "x"),
        ("payload.predicate.payload.size", "-1"),
        ("payload.predicate.key.reference", "0x0220d"),
        ("payload.predicate.made_at", "2026-03-01T15:02:00+01:00"),
        ("payload.predicate.requester.username", "user 1"),
        ("payload.predicate.payload", {}),
        ("payload.subject.0.name", "Payload"),
        ("payload.subject.0.digest.sha256", "AB" * 32),
        ("payload.subject.0.digest.sha512", "ab" * 64),
        ("payload.subject", []),
    ],
)
def test_sheet_with_invalid_field_is_rejected(place, value):
    whole = at = {**json.loads(dump(FILE)), "payload": json.loads(FILE.body)}
    *parents, last = place.split(".")
    for name in parents:
        at = at[int(name)] if isinstance(at, list) else at[name]
    at[last] = value
    if value is None:
        del at[last]
    whole["payload"] = base64.b64encode(json.dumps(whole["payload"]).encode()).decode()
    with pytest.raises(TokenFileError, match="Invalid operation sheet"):
        parse_operation(json.dumps(whole).encode())


def test_sheet_with_duplicate_field_is_rejected():
    body = FILE.body.replace(b'"reason"', b'"reason": "harmless", "reason"', 1)
    envelope = {**json.loads(dump(FILE)), "payload": base64.b64encode(body).decode()}
    with pytest.raises(TokenFileError, match="twice"):
        parse_operation(json.dumps(envelope).encode())


def test_url_safe_base64_payload_is_accepted():
    envelope = json.loads(dump(FILE))
    envelope["payload"] = base64.urlsafe_b64encode(FILE.body).decode()
    assert parse_operation(json.dumps(envelope).encode()) == FILE


@given(st.data())
def test_mutated_sheet_file_parses_or_raises_token_file_error(data):
    original = dump(FILE)
    at = data.draw(st.integers(0, len(original) - 1))
    cut = data.draw(st.integers(0, 3))
    inserted = data.draw(st.binary(max_size=4))
    changed = original[:at] + inserted + original[at + cut :]
    try:
        parsed = parse_operation(changed)
    except TokenFileError:
        return
    assert isinstance(parsed.sheet, sheet.OperationRequest)


@pytest.mark.skipif(not shutil.which("openssl"), reason="needs openssl")
def test_openssl_verifies_sheet_signature_with_only_the_public_key(tmp_path):
    signature, pem = tmp_path / "sig", tmp_path / "key.pem"
    signature.write_bytes(signature_of(a_key(), FILE).signature)
    pem.write_bytes(a_key().public.pem())
    line = ("dgst", "-sha512", "-verify", str(pem), "-signature", str(signature))
    assert openssl(*line, data=encoding(FILE.body)) == b"Verified OK\n"


@pytest.mark.skipif(not shutil.which("ssh-keygen"), reason="needs ssh-keygen")
def test_signature_key_id_matches_ssh_keygen_fingerprint():
    output = a_key().public.pem()
    for options in (("-i", "-m", "PKCS8"), ("-l",)):
        line = ["ssh-keygen", *options, "-f", "/dev/stdin"]
        output = subprocess.run(line, input=output, capture_output=True, check=True).stdout
    assert signature_of(a_key(), FILE).hint in output.decode()
