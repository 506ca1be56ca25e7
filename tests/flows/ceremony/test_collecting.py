# SPDX-License-Identifier: Apache-2.0
"""Tests for verifying an issued token and for determining its lifetime."""

from datetime import timedelta

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.collecting import deadline_of, is_dead, require_token_asked_for
from approver_gui.flows.ceremony.model import DeadlineSource
from approver_gui.flows.ceremony.operations.admin import DeleteUserOperation
from approver_gui.flows.ceremony.operations.kinds import KeyName, Operation, SignPayload
from approver_gui.hsm.answers import LiveToken
from approver_gui.hsm.refusals import refusal
from approver_gui.hsm.requests import ListTokens
from approver_gui.hsm.types import Role
from tests.builders import (
    KEY_REFERENCE,
    NOW,
    a_file,
    a_file_of,
    a_login_token,
    a_record,
    a_registration_token,
    a_service_token,
    fields_of,
)
from tests.flows.cluster_harness import a_user_ref, ecdsa

SIGN = SignPayload(KeyName(KEY_REFERENCE), ecdsa())
DELETE = DeleteUserOperation("user3", Role.CRYPTO_USER)
USER1, ADMIN = a_user_ref("user1"), a_user_ref("admin")


def usage(**changed):
    return a_service_token(**{"service": "key-usage", "requester": "user1", **changed})


def test_token_matching_the_request_is_accepted():
    unreadable = a_service_token(data=b"another layout")
    for operation, who, token in (
        (SIGN, USER1, usage()),
        (DELETE, ADMIN, a_service_token()),
        (DELETE, ADMIN, unreadable),
    ):
        assert require_token_asked_for(operation, who, a_file(token), NOW) == token


def without_key(token):
    return {name: value for name, value in fields_of(token).items() if name != "key_reference"}


def of_another_key():
    data = a_record(service_code=5, key_handle=9, requester="user1")
    return usage(key_reference="0x9", data=data)


OTHERS: dict[str, tuple[Operation, bytes, str]] = {
    "no token": (SIGN, b"{}", "version"),
    "a registration": (SIGN, a_file(a_registration_token()), "not for the requested service"),
    "a login": (DELETE, a_file(a_login_token()), "not for the requested service"),
    "another service": (SIGN, a_file(a_service_token()), "not for the requested service"),
    "another key": (SIGN, a_file(of_another_key()), "a different key"),
    "another claimed key": (SIGN, a_file(usage(key_reference="0x9")), "contradicts itself"),
    "a key's of users": (
        DELETE,
        a_file(usage(requester="admin")),
        "not for the requested service",
    ),
    "no key": (SIGN, a_file_of(without_key(usage())), "a different key"),
    "an odd key": (SIGN, a_file(usage(key_reference="all")), "contradicts itself"),
    "an odd key that is not compared": (
        SIGN,
        a_file(usage(key_reference="all", data=b"another layout")),
        "a different key",
    ),
    "another digest": (SIGN, a_file(usage(digest=bytes(32))), "altered"),
    "somebody else's": (SIGN, a_file(usage(requester="user2")), "a different requester"),
    "another claim": (
        DELETE,
        a_file_of({**without_key(usage(requester="admin")), "service": "user"}),
        "contradicts itself",
    ),
}


@pytest.mark.parametrize("name", OTHERS)
def test_token_not_matching_the_request_is_refused(name):
    operation, file, expected = OTHERS[name]
    who = USER1 if operation is SIGN else ADMIN
    with pytest.raises(RefusedError, match=expected) as caught:
        require_token_asked_for(operation, who, file, NOW)
    assert "an unexpected token" in str(caught.value.title)


class Lists:
    """A fake cluster that lists the given tokens, or refuses if they are None."""

    def __init__(self, tokens=None) -> None:
        self.tokens = tokens

    def ask(self, request):
        assert isinstance(request, ListTokens)  # only commands that cloudhsm-cli supports
        if self.tokens is None:
            raise refusal("Not supported")
        return self.tokens


def live(seconds, username="user1", service="key-usage"):
    return LiveToken(username, service, 2, 0, seconds, "full")


def of_key(count=1, key=KEY_REFERENCE):
    """Return a user's key tokens as current cloudhsm-cli versions list them."""
    return LiveToken("user1", "key-usage", None, None, None, "unknown", key, count)


LIST, ASSUMED = DeadlineSource.TOKEN_LIST, DeadlineSource.ASSUMED


@pytest.mark.parametrize(
    ("lists", "seconds", "source"),
    [
        (Lists((live(500),)), 500, LIST),
        (Lists((live(10), live(590), live(599, "user2"))), 590, LIST),
        (Lists((live(590, "USER1"), live(599, service="user"))), 590, LIST),
        (Lists((live(None),)), 600, ASSUMED),
        (Lists((of_key(),)), 600, ASSUMED),
        (Lists(()), 600, ASSUMED),
        (Lists(), 600, ASSUMED),
        (Lists((live(10**15),)), 86400, LIST),
        (Lists((live(-5),)), 0, LIST),
    ],
)
def test_deadline_comes_from_the_token_list_or_else_a_default(lists, seconds, source):
    result = deadline_of(lists.ask, SIGN.service, USER1, NOW)
    assert (result.at - NOW, result.source) == (timedelta(seconds=seconds), source)


@pytest.mark.parametrize(
    ("tokens", "alive", "expected"),
    [
        ((), 1, True),
        ((live(9),), 1, False),
        ((live(9),), 2, True),
        ((of_key(),), 1, False),
        ((of_key(),), 2, True),
        ((of_key(2),), 2, False),
        ((of_key(), of_key(key="0x9")), 2, False),
        ((of_key(2),), 3, True),
        ((of_key(0),), 1, False),
        ((live(9, "user2"), live(9, service="user")), 1, True),
        (None, 1, True),
    ],
)
def test_token_counts_as_void_if_the_cluster_no_longer_lists_it(tokens, alive, expected):
    assert is_dead(Lists(tokens).ask, SIGN, USER1, alive) is expected
