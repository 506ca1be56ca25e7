# SPDX-License-Identifier: Apache-2.0
"""Fake approvers whose keys are fast to create, and the files that they sign."""

import hashlib
from collections.abc import Sequence

from approver_gui.signing.token_file import Approval, ServiceToken
from approver_gui.text import say
from approver_gui.tokens.approval_count import ApprovalCount, FileFinding, SubmittedFile, count
from approver_gui.tokens.codec import Token
from approver_gui.tokens.voters import Approver, MistakeKind, Policy, SigningMistake
from tests.builders import a_record, a_service_token, an_approval

TWO = Policy(needed=2)
ORIGINAL = a_service_token(service="key-usage", requester="user1")
UNPUBLISHED = a_service_token(
    service="unpublished", data=a_record(service_code=99, requester="user1")
)
"""A token for an unknown service, which any role may approve."""


class Key:
    """A fake key that signs by hashing its name with the digest."""

    def __init__(self, name: str) -> None:
        self.name = name
        self.asked = 0  # The number of verify() calls.

    def sign(self, digest: bytes) -> bytes:
        return hashlib.sha256(self.name.encode() + digest).digest() * 8

    def verify(self, digest: bytes, signature: bytes) -> bool:
        self.asked += 1
        return signature == self.sign(digest)


def a_voter(username: str = "user1", key: Key | None = None, **known: object) -> Approver:
    """Return a crypto user whose key has the same name as the user."""
    facts = {"role": "crypto-user", "verify": (key or Key(username.lower())).verify, **known}
    return Approver(username, **facts)


VOTERS = tuple(a_voter(f"user{number}") for number in range(1, 5))


def signed(*usernames: str, token: ServiceToken = ORIGINAL, key: str = "") -> ServiceToken:
    """Return a copy of the token with an approval from each of the users.

    If ``key`` is given, every user signs with that key instead of their own.
    """
    approvals = [approval_of(name, token, key) for name in usernames]
    return a_copy(token, approvals)


def approval_of(username: str, token: ServiceToken = ORIGINAL, key: str = "") -> Approval:
    signature = Key(key or username.lower()).sign(token.digest)
    return an_approval(username, signature=signature)


def a_copy(token: ServiceToken, approvals: Sequence[Approval]) -> ServiceToken:
    for approval in approvals:
        token = token.with_approval(approval)
    return token


def no_idea(*_asked: object) -> None:
    """A ``diagnose`` function that never finds a mistake."""


def hashed_twice(*_asked: object) -> SigningMistake:
    """A ``diagnose`` function that always reports double hashing."""
    return SigningMistake(MistakeKind.HASHED_TWICE, say("It was hashed twice."))


def a_tally(
    *files: SubmittedFile | Token,
    original: ServiceToken = ORIGINAL,
    voters: Sequence[Approver] = VOTERS,
    policy: Policy = TWO,
    diagnose=no_idea,
) -> ApprovalCount:
    """Return the result of counting the approvals in the given files.

    Files that are given without a name are named 1.json, 2.json and so on.
    """
    named = [
        file if isinstance(file, tuple) else (f"{at}.json", file)
        for at, file in enumerate(files, 1)
    ]
    return count(original, named, voters, policy, diagnose)


def ids(tally: ApprovalCount) -> list[str]:
    return [finding.check_id for finding in tally.findings]


def the(tally: ApprovalCount, check_id: str) -> FileFinding:
    """Return the only finding with this check ID."""
    (match,) = (finding for finding in tally.findings if finding.check_id == check_id)
    return match
