# SPDX-License-Identifier: Apache-2.0
"""Tests for a cluster whose HSMs are replaced, and for clusters that share a serial number."""

import json
from dataclasses import replace

import pytest

from approver_gui.errors import OtherClusterError, UnknownHsmsError
from approver_gui.flows.ceremony.model import Executed, SignedOut
from approver_gui.flows.ceremony.operations.admin import CreateUserOperation
from approver_gui.flows.cluster.cluster_connection import Local, OverSsh
from approver_gui.flows.people.policy import PolicyEditor, WantedPolicy
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.requests import DescribeHsms, ExportPublicKey
from approver_gui.hsm.types import Role
from approver_gui.journal import JournalEvent
from approver_gui.tokens.voters import Policy
from tests.flows.cluster.identity_harness import IdentityHarness
from tests.flows.cluster_harness import alter_response, password_of, public_key_of

pytestmark = pytest.mark.long

WAY, OTHER_WAY = Local(), OverSsh(("ssh", "staging"))


class Team(IdentityHarness):
    """A coordinator who has a policy and has used a key, on a cluster without an ID."""

    def __init__(self, folder) -> None:
        super().__init__(folder)
        self.record_id = self.reach("AB").known_cluster.id
        self.trust("user1", "user2", "user3")
        policies = PolicyEditor(
            self.recognition.roster_file, self.recognition.journal, self.clock
        )
        policies.create_first(WantedPolicy(Policy(rejection_blocks=True), "user1"))
        self.first_sheet = self.request().sheet.sheet

    def reach(self, serials: str, name="user1", way=WAY, *, are_new=False):
        """Restart, and log in. The cluster lists one HSM for each letter."""
        self.flow.session.close()
        self.flow = self.new_flow()
        self.recognition.approach(way)
        if are_new:
            self.recognition.expect_new_hsms()
        self.faults[DescribeHsms] = alter_response(
            lambda hsms: tuple(replace(hsms[0], serial_number=it) for it in serials)
        )
        return self.log_in(name)

    def become_twin(self) -> None:
        """Give the cluster another public key, but the same users, labels and references."""
        other = public_key_of(self.cluster.state, "free-key").replace(b"\n", b"\r\n")
        self.faults[ExportPublicKey] = alter_response(lambda _pem: other)

    def drop_user(self, name: str) -> None:
        accounts = dict(self.cluster.state.accounts)
        del accounts[f"crypto-user/{name}"]
        self.cluster.state = replace(self.cluster.state, accounts=accounts)

    def is_same(self, state) -> bool:
        return (state.known_cluster.id, state.roster.policy_number) == (self.record_id, 1)

    @property
    def stored_hsms(self):
        return [sorted(cluster.hsms) for cluster in self.recognition.known_clusters.all()]


@pytest.fixture
def team(tmp_path):
    return Team(tmp_path)


@pytest.mark.parametrize("name", ["user1", "admin"])
def test_routine_replacements_need_no_confirmation(team, name):
    for serials in ("AC", "C", "CD", "DE"):
        state = team.reach(serials, name)
        assert (team.is_same(state), len(state.notices)) == (True, name == "admin")
    assert team.stored_hsms == [["D", "E"]]
    assert team.reach("DE").notices == team.reach("DE", name).notices == ()
    assert team.recognition.journal.find(JournalEvent.HSMS_CHANGED)[0].texts("new") == (
        "A",
        "C",
    )


def test_remembered_key_outweighs_users_that_another_computer_changed(team):
    team.drop_user("user3")
    assert team.is_same(team.reach("AC"))


def test_user_that_was_created_here_is_remembered(team):
    team.reach("AB", "admin")
    team.flow.run(CreateUserOperation("user9", Role.CRYPTO_USER, password_of("user9")))
    assert team.is_same(team.reach("AC", "admin"))


def test_admin_is_stopped_on_a_cluster_that_shares_a_serial_number_but_not_the_users(team):
    team.drop_user("user3")
    with pytest.raises(OtherClusterError, match=r"unknown HSMs: X.*missing: user3; new: none"):
        team.reach("AX", "admin")
    assert isinstance(team.flow.session.state, SignedOut)
    assert team.stored_hsms == [["A", "B"]]


@pytest.mark.parametrize(("serials", "are_new"), [("AX", False), ("XY", True)])
def test_twin_with_another_public_key_is_refused(team, serials, are_new):
    team.become_twin()
    with pytest.raises(OtherClusterError, match="another public key for 0x"):
        team.reach(serials, are_new=are_new)
    assert team.stored_hsms == [["A", "B"]]


@pytest.mark.parametrize("is_admin_first", [False, True])
def test_twin_that_a_key_has_revealed_is_refused_for_an_admin_too(team, is_admin_first):
    team.become_twin()
    if is_admin_first:
        assert "no key could be compared" in str(team.reach("AX", "admin").notices[0])
    with pytest.raises(OtherClusterError, match="another public key for"):
        team.reach("AX")
    with pytest.raises(OtherClusterError, match="had another public key earlier"):
        team.reach("AX", "admin", are_new=True)
    assert team.is_same(team.reach("AB", "admin"))


def test_admin_can_confirm_a_new_hsm_after_another_computer_changed_the_users(team):
    team.drop_user("user3")
    with pytest.raises(UnknownHsmsError):
        team.reach("AC", "admin")
    with pytest.raises(UnknownHsmsError, match="missing: user3"):
        team.reach("XY", "admin", are_new=True)
    assert team.is_same(team.reach("AC", "admin", are_new=True))


def test_twin_on_another_connection_gets_its_own_record_and_both_stay_usable(team):
    team.become_twin()
    twin = team.reach("AX", way=OTHER_WAY)
    assert (twin.known_cluster.id != team.record_id, twin.roster.policy_number) == (True, 0)
    assert team.reach("AX", "admin", OTHER_WAY).known_cluster.id == twin.known_cluster.id
    assert team.is_same(team.reach("AB", "admin"))
    with pytest.raises(OtherClusterError):
        team.reach("AX", "admin")


def test_new_hsms_are_accepted_only_on_request_and_keep_the_policy(team):
    with pytest.raises(UnknownHsmsError) as caught:
        team.reach("XY")
    assert "--new-hsms" in str(caught.value.hint)
    state = team.reach("XY", are_new=True)
    assert (team.is_same(state), state.notices) == (True, ())
    assert team.is_same(team.reach("XY"))
    assert isinstance(team.execute(team.ready()), Executed)


def test_admin_is_told_that_only_the_users_were_compared(team):
    (notice,) = team.reach("XY", "admin", are_new=True).notices
    assert "no key could be compared" in str(notice)


def test_sheets_keep_a_link_to_the_first_and_the_previous_hsms(team):
    generations = ["CD", "EF", "GH", "IJ", "KL", "MN"]
    for serials in generations:
        team.reach(serials, are_new=True)
    cluster = team.request().sheet.sheet.cluster
    assert "".join(cluster.hsms) == "ABCDIJKLMN"
    assert cluster.ident == team.first_sheet.cluster.ident


def test_keys_are_followed_to_their_new_references(team):
    team.cluster.set_fault(Fault(FaultKind.REFERENCES_CHANGE))
    (key,) = team.reach("XY", are_new=True).known_cluster.keys
    assert key.reference == team.key("release-key").short != team.first_sheet.key.reference


def test_cluster_that_was_accepted_as_another_keeps_its_policy_if_it_has_the_keys(team):
    team.recognition.mean_other(WAY)
    state = team.reach("XY")
    assert (team.is_same(state), team.stored_hsms) == (True, [["X", "Y"]])
    assert "policy still apply" in str(state.notices[0])


def test_copy_on_another_connection_is_a_cluster_of_its_own_until_the_user_says_so(team):
    state = team.reach("XY", way=OTHER_WAY)
    assert (team.is_same(state), "--new-hsms" in str(state.notices[0])) == (False, True)
    team.request()
    assert team.is_same(team.reach("XY", way=OTHER_WAY, are_new=True))
    assert team.stored_hsms == [["X", "Y"]]


def test_record_of_an_earlier_version_is_compared_with_its_roster(team):
    team.flow.session.close()
    path = team.places.clusters_file
    stored = json.loads(path.read_text())
    del stored["clusters"][0]["users"]
    path.write_text(json.dumps(stored))
    before = team.cluster.state
    team.drop_user("user3")
    with pytest.raises(OtherClusterError, match="missing: user3"):
        team.reach("AC", "admin")
    team.cluster.state = before
    assert team.is_same(team.reach("AC", "admin"))
