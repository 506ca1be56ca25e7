# SPDX-License-Identifier: Apache-2.0
"""Tests for the executor's record of rejections, without a session or a cluster."""

from dataclasses import replace

import pytest

from approver_gui.errors import JournalError
from approver_gui.features.executor.folder import ExecutorRefusalError
from approver_gui.features.executor.rejections import PinnedRejections, read_rejections
from approver_gui.flows.ceremony.rejections.store import RejectionStore, rejection_id
from approver_gui.flows.exchange.reply_checks import attributed_to_signer
from approver_gui.flows.receipts.receipt_file import RejectedFile
from approver_gui.hsm.executor_protocol import ExecutorRequest
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.tokens import operation_file, request_file
from approver_gui.tokens.content import RejectionScope, json_digest, rejection_scope
from tests.flows.approving.operation import CREATE_USER, a_sheet, key_token
from tests.flows.receipts.receipt_builders import a_rejection, private_key_of
from tests.keys.stand_ins import Clock

pytestmark = pytest.mark.linux_only("the executor requires Linux")

SHEET = a_sheet(key_token())
SCOPE, FURTHER = rejection_scope(SHEET), "d0" * 32
UNRELATED = replace(SCOPE, content="other", digests=frozenset({FURTHER}))


@pytest.fixture
def journal(tmp_path):
    return Journal(tmp_path / "journal.jsonl", Clock())


def pinned(journal, name="user1", signer="user1"):
    users = (
        RosterUser(name, "crypto-user", key=private_key_of(signer).public),
        RosterUser(name, "admin", key=private_key_of("user3").public),
        RosterUser("keyless", "crypto-user"),
    )
    return PinnedRejections(journal, Roster(users))


def delivery(*files, sheet=SHEET, scope=None):
    statement = operation_file.dump(operation_file.new(sheet))
    data = tuple(file.data for file in files)
    return ExecutorRequest("reject", sheet=statement, rejections=data, scope=scope)


def refusal(rejections, request):
    with pytest.raises(ExecutorRefusalError) as raised:
        rejections.receive(request)
    return raised.value.check_id, str(raised.value.why)


def claims(journal):
    return [
        set(entry.texts("scope")[2:]) for entry in journal.find(JournalEvent.REJECTION_ADDED)
    ]


def end(journal, file, content):
    """Record that a rejection was ended by an entry about another operation."""
    journal.record(JournalEvent.REJECTION_SYNCED, rejection=rejection_id(file), content=content)


def test_only_users_with_a_key_for_signing_can_reject(journal):
    rejections = pinned(journal)
    assert [user.user_id for user in rejections.users] == ["crypto-user/user1"]
    assert attributed_to_signer(a_rejection(SHEET.token), rejections.users)
    assert not attributed_to_signer(a_rejection(SHEET.token, signer="user3"), rejections.users)


def test_damaged_journal_is_refused(journal):
    pinned(journal).receive(delivery(a_rejection(SHEET.token)))
    journal.path.write_bytes(journal.path.read_bytes().replace(b"Wrong", b"Right"))
    with pytest.raises(JournalError):
        pinned(Journal(journal.path, Clock()))


def test_rejection_is_recorded_once_under_the_digest_of_its_claim(journal):
    rejections, file = pinned(journal), a_rejection(SHEET.token, "User1", signer="user1")
    assert [rejections.receive(delivery(file)) for _time in range(2)] == [True, True]
    (entry,) = journal.find(JournalEvent.REJECTION_ADDED)
    scope = ("0x220d", "", SHEET.payload.sha256.hex())
    assert (entry.text("content"), entry.texts("scope")) == (
        json_digest({"scope": scope}),
        scope,
    )
    assert (rejections.files(SCOPE), rejections.files(UNRELATED)) == ((file.data,), ())
    assert pinned(journal, "user2").files(SCOPE) == (file.data,)  # the key has a new user
    assert pinned(journal, "user2", "user2").files(SCOPE) == ()


def test_each_claim_is_recorded_but_its_rejection_is_listed_once(journal):
    rejections, request = pinned(journal), request_file.new(SHEET)
    file, other = a_rejection(request.digest), a_rejection(request.digest, reason="Again")
    for item, scope in ((file, None), (file, UNRELATED.to_text()), (other, None)):
        sent = replace(delivery(item, scope=scope), sheet=request_file.dump(request))
        assert rejections.receive(sent) is True
    assert claims(journal) == [SCOPE.digests, SCOPE.digests | {FURTHER}, SCOPE.digests]
    assert rejections.files(SCOPE) == (file.data, other.data)
    assert rejections.files(UNRELATED) == (file.data,)


def test_later_claim_does_not_replace_the_stored_sheet_but_may_add_its_token(journal):
    rejections, file = pinned(journal), a_rejection(SHEET.token)
    honest = RejectedFile(operation_file.new(SHEET))
    false = RejectedFile(operation_file.new(a_sheet(key_token(), b"other")))
    complete = replace(honest, token=key_token())
    for rejected, digests, expected in (
        (honest, (), honest),
        (false, (), honest),
        (complete, [FURTHER], complete),
    ):
        assert rejections.add(file, rejected, digests) is True
        assert RejectionStore(journal).rejected_file(SHEET.token.hex()) == expected


@pytest.mark.parametrize(("approved", "applies"), [(SCOPE, False), (UNRELATED, True)])
def test_new_claim_is_ignored_if_its_user_has_since_approved_that_scope(
    journal, approved, applies
):
    rejections, file = pinned(journal), a_rejection(SHEET.token)
    rejections.receive(delivery(file))
    journal.record(JournalEvent.REVIEW_REQUESTED, content=approved.content, **approved.facts())
    end(journal, file, approved.content)
    wider = RejectionScope("", SCOPE.key, "", frozenset({"d1" * 32})).to_text()
    assert rejections.receive(delivery(file, scope=wider)) is applies
    assert len(claims(journal)) == 1 + applies


def test_recorded_rejection_is_still_answered_after_its_users_key_was_replaced(journal):
    file, other = a_rejection(SHEET.token), a_rejection(SHEET.token, reason="Again")
    for item in (file, other):
        pinned(journal).receive(delivery(item))
    rejections = pinned(journal, signer="user2")
    assert rejections.receive(delivery(file)) is True
    end(journal, file, "")
    assert rejections.receive(delivery(file)) is False


def test_invalid_delivery_is_refused_and_not_recorded(journal):
    rejections, file = pinned(journal), a_rejection(SHEET.token)
    no_signature = {**CREATE_USER.sheet, "key": SHEET.key}
    no_sheet = "E1", "There is no readable sheet."
    not_one = "E1", "The request must contain one rejection of a signature."
    for request, expected in (
        (replace(delivery(file), sheet=None), no_sheet),
        (replace(delivery(file), sheet=b"{}"), no_sheet),
        (replace(delivery(), rejections=None), not_one),
        (delivery(file, file), not_one),
        (delivery(file, sheet=replace(SHEET, key=None)), not_one),
        (delivery(file, sheet=replace(SHEET, **no_signature, payload=None)), not_one),
        (
            delivery(a_rejection(bytes(32))),
            ("E6", "The rejection is for another request or token."),
        ),
        (
            delivery(a_rejection(SHEET.token, signer="user2")),
            ("E1", "It does not verify with a key in the executor's roster."),
        ),
    ):
        assert refusal(rejections, request) == expected
    assert claims(journal) == []


def test_unreadable_rejection_is_refused_with_the_reason():
    with pytest.raises(ExecutorRefusalError) as raised:
        read_rejections(ExecutorRequest("reject", rejections=(b"{}",)))
    error = raised.value
    assert error.check_id == "E1"
    assert str(error.why) == f"A rejection cannot be read. {error.__cause__.detail}"
