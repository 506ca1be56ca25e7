# SPDX-License-Identifier: Apache-2.0
"""Test harness for a coordinator who sends operations for review first."""

from dataclasses import replace

from approver_gui.flows.approving.flow import ApproverFlow
from approver_gui.flows.ceremony import sheets
from approver_gui.flows.ceremony.model import Executed
from approver_gui.flows.ceremony.operations.admin import RegisterAnchorOperation
from approver_gui.flows.ceremony.operations.trust_anchors import parse_anchor
from approver_gui.flows.ceremony.reviews.requests import (
    RequestState,
    RequestStore,
    ReviewRequests,
    needs_password,
    review_status,
)
from approver_gui.hsm.types import Service
from approver_gui.journal import Journal
from approver_gui.keys.store import KeyStore, Protection
from approver_gui.signing.approval import Decision
from approver_gui.signing.checks import Verdict
from approver_gui.signing.messages import Secret
from tests.features.setup.cluster.certificate_builders import Ca, certificates
from tests.flows.ceremony.executing import execute_ceremony
from tests.flows.ceremony.replies import rejection_of
from tests.flows.cluster_harness import ADMINS, USERS, CoordinatorHarness
from tests.flows.harness import pem_of
from tests.hsm.approvers import approved, key_of
from tests.keys.stand_ins import FAST_ARGON2, MemoryKeyring, secret

ANCHOR_CA = Ca("First CA", "P-256")
EARLY_PASSWORD, NEW_PASSWORD = "typed too early", "typed just in time"


class ReviewHarness(CoordinatorHarness):
    """A coordinator with a request store, on a cluster that always needs two approvals."""

    def __init__(self, folder) -> None:
        super().__init__(folder)
        self.folder = folder
        values = dict.fromkeys((Service.USER, Service.QUORUM, Service.CLUSTER), 2)
        self.cluster.state = replace(self.cluster.state, quorum_values=values)
        self.store = RequestStore(folder / "open-requests")
        self.reviews = ReviewRequests(self.store, self.journal, self.clock)

    def new_folder(self, name):
        (self.folder / name).mkdir()
        return self.folder / name

    def create(self, operation=None):
        return self.reviews.create(self.flow, [operation or self.a_signing()], "Month end")[0]

    def issue(self, stored, password=None):
        return self.reviews.issue(self.flow, stored, password).ceremonies[-1]

    def add_replies(self, stored, *files):
        return self.reviews.add_replies([stored], files, self.roster_store.roster)

    def status(self, stored):
        return review_status(self.store.find(stored.request), self.roster_store.roster)

    def approver(self, name):
        folder, box = self.new_folder(name), MemoryKeyring()
        store = KeyStore(folder / "keys", lambda: box, self.clock, FAST_ARGON2)
        store.import_pem(name, pem_of(key_of(name)), None, secret(), Protection.KEYRING)
        return ApproverFlow(store, Journal(folder / "journal.jsonl", self.clock), self.clock)

    def review_and_execute(self, operation):
        """Run every step, with a day and a new session between the review and the token."""
        who, stored = self.state.user, self.create(operation)
        (path,) = self.reviews.write([stored], self.new_folder("requests"))
        names = ADMINS[1:] if operation.key is None else USERS[:2]
        approvers = {name: self.approver(name) for name in names}

        def sign(name, opened, acknowledgement=""):
            flow = approvers[name]
            decision = Decision(name, name, str(who.role), acknowledgement=acknowledgement)
            signed = flow.approve(opened, decision, secret(), keep_unlocked=False)
            saved = flow.save(signed, flow.propose_path(opened, name))
            return [(p.name, p.read_bytes()) for p in (saved.path, saved.sheet_path) if p]

        for name, flow in approvers.items():
            self.add_replies(stored, *sign(name, flow.open(path), "I read the warnings"))
        assert self.status(stored).is_ready
        self.flow.session.close()
        self.pass_time(24 * 60 * 60)
        self.flow = self.new_flow()
        self.log_in(who.username)
        ceremony = self.issue(stored, Secret(NEW_PASSWORD) if needs_password(stored) else None)
        token = sheets.write_token_files(
            ceremony.original,
            self.new_folder("token"),
            self.journal,
            ceremony.id,
            together=sheets.attached_files(ceremony, with_payload=False),
        )
        for name, flow in approvers.items():
            opened = flow.open(token.path)
            warnings = [f.check_id for f in opened.findings if f.verdict is not Verdict.GOOD]
            assert opened.review.request == stored.request.digest.hex()
            assert opened.is_confirmation, warnings
            self.flow.add(ceremony.id, sign(name, opened))
        stage = self.execute(ceremony)
        assert isinstance(stage, Executed), stage
        assert self.store.find(stored.request).state is RequestState.EXECUTED
        assert not self.store.payload_path(stored).exists()
        return stored

    def register_anchor(self):
        operation = RegisterAnchorOperation(
            parse_anchor(certificates([ANCHOR_CA])[0], "ca.pem")
        )
        ceremony = self.request(operation)
        self.flow.add(ceremony.id, [("a", approved(ceremony.original, *ADMINS, role="admin"))])
        self.execute(ceremony)


def rejected_request(coordinator, name="user3"):
    """Create a request, and add a user's rejection of it."""
    stored = coordinator.create()
    coordinator.add_replies(stored, rejection_of(stored.request, name))
    return stored


def execute_directly(coordinator, reason=""):
    """Execute the operation with a direct token, and return the ceremony ID."""
    ceremony = coordinator.approve(coordinator.request(), "user1", "user2")
    execute_ceremony(coordinator.flow, ceremony.id, reason)
    return ceremony.id
