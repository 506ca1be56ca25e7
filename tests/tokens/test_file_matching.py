# SPDX-License-Identifier: Apache-2.0
"""Tests for matching files found in a folder to the open tokens."""

from dataclasses import replace

import pytest

from approver_gui.tokens.file_matching import (
    is_token_like,
    matching_token,
    unrelated_files_message,
)
from tests.builders import (
    a_file,
    a_file_of,
    a_login_token,
    a_registration_token,
    a_service_token,
    an_approval,
    an_entry,
    approval_data,
    fields_of,
)

OURS = a_service_token(requester="admin2")
OTHER = a_service_token(requester="user9", service="key-usage")
THIRD = a_service_token(requester="user7")
SIGNED = a_file(replace(OURS, approvals=(an_approval(),)))


LETTER = b"From: a@example.org\nTo: b@example.org\nSubject: Lunch\n\n"


def test_signed_file_is_matched_to_its_token():
    assert matching_token([OTHER, OURS], "whatever", SIGNED) is OURS
    assert matching_token([OTHER, OURS], "whatever.eml", LETTER + SIGNED) is OURS
    assert matching_token([OTHER], "whatever", SIGNED) is None


def test_altered_or_damaged_file_is_still_matched_to_a_token():
    altered = (
        a_file(replace(OURS, digest=THIRD.digest)),
        a_file(replace(OURS, approval_data=THIRD.approval_data)),
    )
    for data in altered:
        assert matching_token([OTHER, OURS], "a.json", data) is OURS
    broken = a_file_of({**fields_of(OURS), "token": "no base64!"})
    for data in (broken, b"", SIGNED[:200], b"[" * 100_000):
        assert matching_token([OURS, OTHER], "user1.signed.json", data) is OURS
        assert matching_token([], "user1.signed.json", data) is None


def test_approval_disguised_as_registration_is_not_ignored():
    hidden = an_entry(approval_data(hsms=1, service_code=5, key_handle=7))
    dressed = replace(a_registration_token(), entries=(hidden,))
    assert matching_token([OURS, OTHER], "a.json", a_file(dressed)) is OURS


@pytest.mark.parametrize(
    ("name", "data"),
    [
        ("old.signed.json", a_file(THIRD)),
        ("registration.json", a_file(a_registration_token())),
        ("login.json", a_file(a_login_token())),
        ("package.json", b'{"name": "else", "version": "1.0"}'),
        ("list.json", b"[1, 2]"),
        ("lunch.eml", LETTER + b"At noon?"),
        ("lunch.eml", LETTER + b"{noon}?"),
        ("holiday.jpg", b"\xff\xd8\xff"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_unrelated_file_is_not_matched_to_any_token(name, data):
    assert matching_token([OURS, OTHER], name, data) is None


def test_token_file_is_recognised_by_extension_or_first_bytes():
    assert is_token_like("A.JSON", b"")
    assert is_token_like("for the custodian", b"\xef\xbb\xbf \n{")
    assert not is_token_like("key.pem", b"-----BEGIN")
    assert str(unrelated_files_message(["a", "b", "c"])) == "Not for this token: a, b, c"
    assert (
        str(unrelated_files_message(list("abcde"))) == "Not for this token: a, b, c and 2 more"
    )


def test_damaged_token_with_any_name_is_token_like():
    for damage in (b"", bytes(100), b"\xe4\x01"):
        assert is_token_like("reply", b'{"version": "2.0", ' + damage)
