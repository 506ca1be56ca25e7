# SPDX-License-Identifier: Apache-2.0
"""Tests that the approval question is derived only from the signed data.

The unverified metadata in the file must not affect it.
"""

from dataclasses import replace

import pytest

from approver_gui.tokens.statements import meaning, records
from tests.builders import (
    ISSUED_AT,
    KEY_HANDLE,
    UNKNOWN_CODE,
    a_login_token,
    a_record,
    a_registration_token,
    a_service_token,
    an_entry,
    approval_data,
)


def of_code_7(handle):
    return a_service_token(data=a_record(service_code=7, key_handle=handle))


def disguised(*contents, **changes):
    """Return a registration whose entries contain the given bytes."""
    entries = (replace(an_entry(data), **changes) for data in contents)
    return replace(a_registration_token(), entries=tuple(entries))


USE = approval_data(service_code=5, key_handle=KEY_HANDLE, requester="user1")
DISGUISE = (
    "looks like a registration, but signing it approves this request. This token does not say"
    " what will be signed. With enough approvals, user1 may sign anything with this key, once."
)


@pytest.mark.parametrize(
    ("token", "question", "warning", "requester"),
    [
        (
            a_service_token(service="key-usage", requester="user1"),
            "Allow one use of private key 0x220d?",
            "user1 may sign anything with this key, once",
            "user1",
        ),
        (a_service_token(), "one change to the HSM users?", "change any user, once", "admin"),
        (of_code_7(0), "Allow one operation with service code 7?", "undocumented", "admin"),
        (of_code_7(KEY_HANDLE), "service code 7 on key 0x220d?", "undocumented", "admin"),
        (a_service_token(data=b"new"), "Approve a request that cannot be decoded?", "", None),
        (a_service_token(digest=bytes(32)), "Sign data that cannot be shown?", "", None),
        (a_service_token(data=b"?", digest=bytes(32)), "that cannot be shown?", "", None),
        (a_registration_token(entries=2), "Register your key for quorum approvals?", "", None),
        (a_login_token(), "Let someone log in as you?", "This token cannot be decoded.", None),
        (disguised(USE), "Allow one use of private key 0x220d?", DISGUISE, "user1"),
        (disguised(b"?", USE, b"?"), "Allow one use of private key 0x220d?", DISGUISE, "user1"),
        (disguised(b"?", a_record(), USE), "2 requests disguised as a registration?", "", None),
        (
            a_registration_token(service_code=UNKNOWN_CODE, requester="user2"),
            "Register your key, or approve something else?",
            "service code 7",
            "user2",
        ),
        *(
            (disguised(data, digest=bytes(32)), "Sign data that cannot be shown?", "", None)
            for data in (b"?", USE, a_record(service_code=UNKNOWN_CODE))
        ),
    ],
)
def test_each_kind_of_token_has_its_own_approval_question_and_warning(
    token, question, warning, requester
):
    result = meaning(token)
    assert str(result.question).endswith(question)
    assert warning in str(result.warning)
    assert (result.requester, result.issued_at) == (requester, ISSUED_AT if requester else None)


def test_editing_unverified_metadata_does_not_change_the_approval_question():
    token = a_service_token(service="key-usage")
    edited = replace(token, service="user", key_reference="0x9")
    assert meaning(edited) == meaning(token)


def test_hsm_records_are_decoded_from_every_entry_of_a_token():
    first, second = a_record(), a_record(requester="user1")
    decoded = records(disguised(first, b"unreadable", second))
    assert [record.requester for record in decoded] == ["admin", "user1"]
    assert len(records(a_service_token(hsms=3))) == 3
    assert records(a_login_token()) == ()
