# SPDX-License-Identifier: Apache-2.0
"""Tests for reading signatures that are not inside a token file."""

import base64
import hashlib
import json

import pytest

from approver_gui.keys._loose_files import (
    LooseSignature,
    approval_of,
    name_in,
    read_signatures,
    signer_of,
)
from approver_gui.keys.roster import Roster, RosterUser
from tests.builders import a_file, a_service_token, a_signature
from tests.keys.stand_ins import a_key, another_key

SIGNATURE = a_signature()
TEXT = base64.b64encode(SIGNATURE).decode()
WRAPPED = base64.encodebytes(SIGNATURE).decode()
ENTRY = json.dumps({"username": "ann", "role": "admin", "signature": TEXT}, indent=2)
TOKEN = a_service_token(service="key-usage")


@pytest.mark.parametrize(
    "data",
    [
        SIGNATURE,
        TEXT.encode(),
        f"{TEXT}\r\n".encode("utf-16"),
        WRAPPED.encode("utf-8-sig"),
        f'"{TEXT}",'.encode(),
        f"-----BEGIN CERTIFICATE-----\r\n{WRAPPED}-----END CERTIFICATE-----\r\n".encode(),
        f'"signature": "{TEXT}"'.encode(),
    ],
    ids=["binary", "base64", "PowerShell", "wrapped", "quoted", "certutil", "field"],
)
def test_bare_signature_is_read_however_it_was_saved(data):
    assert read_signatures(data) == (LooseSignature(SIGNATURE),)


@pytest.mark.parametrize("start", [b"MZ", b"\xff\xfe", b"{", b"\x1f\x8b"])
def test_binary_signature_is_read_if_it_starts_like_another_file(start):
    signature = start + SIGNATURE[len(start) :]
    assert read_signatures(signature) == (LooseSignature(signature),)


@pytest.mark.parametrize(
    ("text", "count"),
    [
        (ENTRY, 1),
        (f"{ENTRY},\n", 1),
        (ENTRY.strip("{}"), 1),
        (ENTRY.replace("\n}", ",\n}"), 1),
        (ENTRY.replace("{", '{"note": "mine",'), 1),
        (ENTRY.replace(TEXT, WRAPPED), 1),
        ("\n".join(f"> {line}" for line in ENTRY.splitlines()), 1),
        (f"{ENTRY},\n{ENTRY}", 2),
        (f"[{ENTRY}, {ENTRY}]", 2),
        (f'"signatures": [{ENTRY}]', 1),
    ],
    ids=[
        "entry",
        "comma",
        "no braces",
        "inner comma",
        "other field",
        "wrapped",
        "reply",
        "two",
        "list",
        "field",
    ],
)
def test_entries_are_read_however_they_were_copied(text, count):
    assert (
        read_signatures(text.encode()) == (LooseSignature(SIGNATURE, "ann", "admin"),) * count
    )


@pytest.mark.parametrize(
    "data",
    [
        b"",
        b"a" * 256,
        ("a" * 127).encode("utf-16"),
        SIGNATURE[:-1],
        TEXT[:-4].encode(),
        base64.b64encode(TOKEN.digest),
        a_file(TOKEN),
        a_key().public.pem(),
        ENTRY.replace('"ann"', "7").encode(),
        b"[" * 50_000,
        b"[]",
    ],
    ids=range(11),
)
def test_other_content_is_not_a_signature(data):
    assert read_signatures(data) == ()


@pytest.mark.parametrize(
    ("file", "name"),
    [
        ("keys/Ann.pub", "ann"),
        ("ann.sig.b64", "ann"),
        ("token.ann.sig", "ann"),
        ("ann_public_key.pem", "ann"),
        ("ann (1).pub", "ann"),
        ("key_admin.pub", "key_admin"),
        ("request.ann.sig.b64", "ann"),
        ("ann.sha256", "ann"),
        ("ann.smith.pub", ""),
        ("id_rsa.pub", ""),
        ("private.pem", ""),
        ("ann_lee.pub", "ann_lee"),
        ("signature.bin", ""),
        ("ann-lee.pub", ""),
    ],
)
def test_name_in_ignores_usual_endings(file, name):
    assert name_in(file) == name


def test_signer_of_identifies_signature_over_wrong_data():
    roster = Roster(
        (RosterUser("ann", key=a_key().public), RosterUser("ben", key=another_key().public))
    )
    hashed_twice = a_key().sign(hashlib.sha256(TOKEN.digest).digest())

    assert signer_of(hashed_twice, TOKEN, roster, "ben").username == "ann"
    assert signer_of(SIGNATURE, TOKEN, roster, "ben") is None


def test_bare_signature_of_shared_key_belongs_to_user_who_can_approve():
    users = (("a_admin", "admin"), ("b_user", "crypto-user"), ("c_user", "crypto-user"))
    roster = Roster(tuple(RosterUser(name, role, key=a_key().public) for name, role in users))
    loose = LooseSignature(a_key().sign(TOKEN.digest))

    assert approval_of(loose, TOKEN, roster, "a_admin").username == "b_user"
    assert approval_of(loose, TOKEN, roster, "c_user").username == "c_user"
