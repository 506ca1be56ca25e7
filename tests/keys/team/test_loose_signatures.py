# SPDX-License-Identifier: Apache-2.0
"""Tests for reading signatures that are not inside a token file."""

import base64
import hashlib
import json
from dataclasses import replace

import pytest

from approver_gui.keys.pem import parse_public_pem
from approver_gui.keys.team.loose_signatures import (
    LooseSignature,
    approval_of,
    name_in,
    read_signatures,
    signer_of,
    wrong_size,
)
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.signing.token_file import MAX_TEXT_CHARACTERS
from tests.builders import (
    UNKNOWN_CODE,
    a_file,
    a_service_token,
    a_signature,
    an_approval,
    approval_data,
)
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


@pytest.mark.parametrize("start", ["MZ", "BZh9"])
def test_base64_signature_is_read_if_it_starts_like_another_file(start):
    text = start + TEXT[len(start) :]
    assert read_signatures(text.encode()) == (LooseSignature(base64.b64decode(text)),)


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


@pytest.mark.parametrize(("size", "count"), [(65_536, 1), (65_537, 0)])
def test_file_size_is_limited(size, count):
    assert len(read_signatures(ENTRY.encode().ljust(size))) == count


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({"role": "admin"}, (None, "admin")),
        ({"username": ""}, (None, None)),
        ({"username": "a" * MAX_TEXT_CHARACTERS}, ("a" * MAX_TEXT_CHARACTERS, None)),
        ({"username": "a" * (MAX_TEXT_CHARACTERS + 1)}, None),
        ({"username": "ann", "role": ["admin"]}, None),
        ({"username": "ann", "format": "other"}, None),
        ({"username": "ann", "signature": 7}, None),
        ({"key": "release"}, None),
    ],
)
def test_entry_needs_valid_names_and_no_foreign_format(fields, expected):
    signatures = read_signatures(json.dumps({"signature": TEXT, **fields}).encode())
    assert signatures == ((LooseSignature(SIGNATURE, *expected),) if expected else ())


@pytest.mark.parametrize("form", [bytes, base64.b64encode])
@pytest.mark.parametrize(
    ("size", "expected"), [(31, None), (32, 32), (1024, 1024), (1025, None)]
)
def test_wrong_size_is_the_size_of_short_binary_or_base64_data(form, size, expected):
    assert wrong_size(form(b"\x99" * size)) == expected


def test_wrong_size_is_none_for_text_and_known_files():
    files = TOKEN.digest.hex().encode() + b"\n", b"Not a signature. " * 4, a_key().public.spki
    assert [wrong_size(data) for data in files] == [None] * 3


def test_shared_key_belongs_to_a_user_of_the_cluster_key_or_else_to_the_likely_name():
    roster = Roster(tuple(RosterUser(name, key=a_key().public) for name in ("ann", "ben")))
    signature = a_key().sign(TOKEN.digest)
    shared = roster.with_shares([(TOKEN.key_reference, ["ben"], [])])
    assert signer_of(signature, TOKEN, roster).username == "ann"
    assert signer_of(signature, TOKEN, roster, "BEN").username == "ben"
    assert signer_of(signature, TOKEN, shared, "ann").username == "ben"


def test_approval_takes_its_role_from_the_entry_the_service_or_the_roster():
    roster = Roster((RosterUser("ann", "admin", key=a_key().public),))
    signature = a_key().sign(TOKEN.digest)
    own, foreign = LooseSignature(signature), LooseSignature(SIGNATURE)
    assert approval_of(own, TOKEN, roster).role == "crypto-user"
    assert approval_of(replace(own, role="other"), TOKEN, roster).role == "other"
    assert approval_of(foreign, TOKEN, roster) is None
    any_role = a_service_token(service="new", data=approval_data(service_code=UNKNOWN_CODE))
    assert (
        approval_of(LooseSignature(a_key().sign(any_role.digest)), any_role, roster).role
        == "admin"
    )
    assert approval_of(foreign, any_role, roster, "ben") == an_approval("ben", None, SIGNATURE)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
@pytest.mark.parametrize(
    "screen",
    [
        "{}[ann@desk ~]$ ",
        "{}ann@desk:~/keys$ \n",
        "{}bash-5.2# ",
        "{}%\nann@Mac keys % ",
        "{}%\n\u279c  keys git:(main) \u2717 ",
        "{}\u23ce\nann@desk ~> ",
        "{}\nann@PC MINGW64 ~\n$ ",
        "PS C:\\> type ann.sig\r\n{}\r\nPS C:\\> ",
        "$ base64 -w0 ann.sig\n{}$ ",
    ],
)
def test_signature_and_public_key_are_read_between_prompts(screen, encoding):
    for text in (TEXT, WRAPPED, ENTRY):
        (loose,) = read_signatures(screen.format(text).encode(encoding))
        assert loose.signature == SIGNATURE
    key = base64.b64encode(a_key().public.spki).decode()
    assert parse_public_pem(screen.format(key).encode(encoding)) == a_key().public


@pytest.mark.parametrize(
    "screen",
    ["{0}$ cat b\n{0}$ ", "$ {0}\n{0}", "{0}\nDo not use it.", "Old:\n{0}", "AAAA{0}$"],
)
def test_signature_with_text_other_than_prompt_is_not_read(screen):
    assert read_signatures(screen.format(TEXT).encode()) == ()
