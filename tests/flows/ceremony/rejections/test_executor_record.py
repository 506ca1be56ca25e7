# SPDX-License-Identifier: Apache-2.0
"""Tests for a coordinator's exchange of rejections with a scripted executor."""

from dataclasses import replace

import pytest

from approver_gui.errors import (
    HsmRefusedError,
    HsmSessionLostError,
    RefusedError,
    UnexpectedAnswerError,
)
from approver_gui.flows.ceremony.rejections.executor_record import (
    ExecutorRejections,
    not_delivered,
    undelivered,
    with_undelivered,
)
from approver_gui.flows.ceremony.rejections.store import RejectionStore, rejection_id
from approver_gui.flows.cluster.cluster_identity import ClusterPurpose, Colour, KnownCluster
from approver_gui.flows.receipts.receipt_file import RejectedFile
from approver_gui.hsm.requests import ListRejections, SendRejection
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.text import say
from approver_gui.tokens import request_file
from approver_gui.tokens.content import RejectionScope, rejection_scope
from approver_gui.tokens.operation_file import in_envelope
from approver_gui.tokens.sheet import SheetCluster
from tests.builders import NOW
from tests.flows.approving.operation import CREATE_USER, a_sheet, key_token
from tests.flows.receipts.receipt_builders import a_rejection, private_key_of
from tests.keys.stand_ins import Clock

SHEET = a_sheet(key_token())
CLUSTER, SCOPE = SHEET.cluster, rejection_scope(SHEET)
WIDER = replace(SCOPE, digests=SCOPE.digests | {"d0" * 32})
KNOWN = KnownCluster("a", "Renamed", Colour.RED, ClusterPurpose.TEST, NOW, CLUSTER.ident)
WARNING = (
    "The executor has not recorded {}'s rejection of {}, so it does not stop other"
    " coordinators. {}"
)


def refused(code="E1"):
    return HsmRefusedError(say("Refused"), say("Unknown key."), say("Ask."), code=code)


class Coordinator:
    """A journal and one session, in which the executor gives the answers that a test passes."""

    def __init__(self, folder):
        self.journal = Journal(folder / "journal.jsonl", Clock())
        self.store, self.answers, self.asked = RejectionStore(self.journal), [], []
        self.session = ExecutorRejections(self.ask, self.journal)

    def ask(self, request):
        self.asked.append(request)
        if isinstance(answer := self.answers.pop(0), Exception):
            raise answer
        return answer

    def add(self, user="user1", **changes):
        request = request_file.new(replace(SHEET, **changes))
        file = a_rejection(request.digest, user, signer=user.lower())
        self.store.add(file, RejectedFile(request))
        return file

    def send(self, *answers, cluster=CLUSTER, users=("user1",), **options):
        """Return the requests that were sent, which must use up ``answers``."""
        self.answers, self.asked = list(answers), []
        members = (RosterUser(name, key=private_key_of(name).public) for name in users)
        self.session.send(cluster, Roster((*members, RosterUser("user3"))), **options)
        assert self.answers == []
        return self.asked

    def fetch(self, *files):
        self.answers, self.asked = [tuple(file.data for file in files)], []
        self.session.fetch(SCOPE)

    def synced(self):
        entries = self.journal.find(JournalEvent.REJECTION_SYNCED)
        return [(entry.text("username"), entry.facts["stands"]) for entry in entries]

    def warnings(self):
        return list(map(str, self.session.warnings))

    def widen_scope(self):
        self.journal.record(
            JournalEvent.REVIEW_REQUESTED, content=SCOPE.content, **WIDER.facts()
        )


@pytest.fixture
def coordinator(tmp_path):
    return Coordinator(tmp_path)


@pytest.mark.parametrize("applies", [False, True])
def test_rejection_is_sent_once_and_the_answer_is_recorded(coordinator, applies):
    assert coordinator.send() == []
    file, statement = coordinator.add(), in_envelope(request_file.new(SHEET).body, ())
    assert coordinator.send(applies) == [SendRejection(file.data, statement, SCOPE.to_text())]
    assert coordinator.send() == coordinator.send(retry=True) == []
    (entry,) = coordinator.journal.find(JournalEvent.REJECTION_SYNCED)
    assert entry.facts == {
        "stands": applies,
        "rejection": rejection_id(file),
        "username": "user1",
    }


def test_only_new_rejections_and_wider_scopes_are_sent(coordinator):
    coordinator.add()
    coordinator.send(True)
    second = coordinator.add("user2")
    assert [request.rejection for request in coordinator.send(True)] == [second.data]
    coordinator.widen_scope()
    assert [request.scope for request in coordinator.send(True, True)] == [WIDER.to_text()] * 2
    assert coordinator.synced() == [("user1", True), ("user2", True)]


def test_delivered_rejection_is_sent_again_in_the_next_session(coordinator, tmp_path):
    coordinator.add()
    coordinator.send(True)
    Coordinator(tmp_path).send(False)
    assert coordinator.synced() == [("user1", True), ("user1", False)]


def test_only_stored_rejections_of_this_clusters_signatures_are_sent(coordinator):
    unknown = SheetCluster("Without an ID")
    coordinator.add(**CREATE_USER.sheet, payload=None)
    file = coordinator.add(cluster=unknown)
    coordinator.store.record(a_rejection(bytes(32)), SCOPE)
    assert coordinator.send() == []
    coordinator.add("user2")
    assert [it.rejection for it in coordinator.send(True, cluster=unknown)] == [file.data]


def test_refused_rejection_is_a_warning_and_is_sent_again_only_on_retry(coordinator):
    coordinator.add("User1")
    coordinator.add("user2")
    coordinator.send(refused(), True)
    assert coordinator.warnings() == [WARNING.format("User1", "salaries.csv", "Unknown key.")]
    assert coordinator.send() == []
    coordinator.send(True, retry=True)
    assert coordinator.warnings() == []
    assert coordinator.synced() == [("user2", True), ("User1", True)]


@pytest.mark.parametrize(
    ("code", "users", "has_ended"),
    [("E1", ["user1"], True), ("E6", ["user1"], False), ("E1", [], False)],
)
def test_refused_rejection_ends_only_if_its_user_has_left_both_rosters(
    coordinator, code, users, has_ended
):
    coordinator.add("user3")
    coordinator.send(refused(code), users=users)
    assert coordinator.synced() == [("user3", False)] * has_ended
    assert len(coordinator.warnings()) == 1 - has_ended


def test_warning_ends_with_its_rejection(coordinator):
    file = coordinator.add()
    coordinator.send(refused())
    coordinator.journal.record(JournalEvent.REJECTION_SYNCED, rejection=rejection_id(file))
    coordinator.send()
    assert coordinator.warnings() == []


def test_another_coordinators_rejection_is_recorded_once_and_ends_when_it_is_unlisted(
    coordinator,
):
    coordinator.widen_scope()
    file = a_rejection(bytes(32), "user2")
    for _time in range(2):
        coordinator.fetch(file)
    assert coordinator.asked == [ListRejections(WIDER.to_text())]
    (added,) = coordinator.journal.find(JournalEvent.REJECTION_ADDED)
    assert RejectionScope.from_facts(added.text("content"), added.texts("scope")) == WIDER
    for _time in range(2):
        coordinator.fetch()
    assert coordinator.synced() == [("user2", True), ("user2", False)]


def test_unlisted_rejection_stays_if_the_executor_has_refused_or_never_received_it(
    coordinator, tmp_path
):
    coordinator.add()
    coordinator.fetch()
    Coordinator(tmp_path).send(True)
    coordinator.send(refused())
    coordinator.fetch()
    assert coordinator.synced() == [("user1", True)]


def test_unreadable_listed_rejection_is_an_unexpected_answer(coordinator):
    with pytest.raises(UnexpectedAnswerError) as raised:
        coordinator.fetch(replace(a_rejection(bytes(32)), data=b"{}"))
    error, cause = raised.value, raised.value.__cause__
    assert (error.title, error.detail) == (cause.title, cause.detail)
    assert str(error.hint) == "Ask the executor's administrator to check its journal."


def test_error_that_ends_a_session_names_the_undelivered_rejections(coordinator):
    error, store = (
        RefusedError(say("Lost"), say("It ended."), say("Log in.")),
        coordinator.store,
    )
    coordinator.add()
    coordinator.send(True)
    assert with_undelivered(error, store, KNOWN) is error
    names = [coordinator.add(name).rejection.username for name in ("user2", "user3")]
    assert [it.username for it in undelivered(store, KNOWN)] == names
    assert with_undelivered(error, store, None) is error
    extended = with_undelivered(error, store, KNOWN)
    why = "The reason for the rejection: Wrong account"
    warnings = " ".join(WARNING.format(name, "salaries.csv", why) for name in names)
    assert type(extended) is HsmSessionLostError
    assert str(extended) == f"Lost: It ended. {warnings} Log in."


def test_warning_names_the_digest_if_the_rejected_file_is_not_stored(coordinator):
    coordinator.store.record(a_rejection(bytes(range(32))), SCOPE)
    (rejection,) = coordinator.store.index.active_rejections
    warning = not_delivered(coordinator.store, rejection, say("Why."))
    assert str(warning) == WARNING.format("user1", "00010203", "Why.")
