# SPDX-License-Identifier: Apache-2.0
"""Tests for rejections of a policy change, which follow the rule of ceremonies."""

from hashlib import sha256

import pytest

from approver_gui.journal import Act
from approver_gui.keys.operation_approvals import signature_over
from approver_gui.tokens import policy, rejection
from tests.headless.codes import DONE, REFUSED
from tests.headless.console import output_of
from tests.headless.roster_console import RosterConsole
from tests.hsm.approvers import key_of

pytestmark = pytest.mark.long

REASON = "Keep my veto"
OVERRIDE = ("--override-reason", "Agreed by telephone")


class RejectedChange(RosterConsole):
    def propose(self, reason):
        """Propose the same change each time. The reason makes it a new proposal."""
        return self.ask("--sheet", "required", "--reason", reason, name=f"{reason}.json")

    def rejected(self, path, name="user1", signer="user1"):
        digest = sha256(policy.parse(path.read_bytes()).body).digest()
        now = self.console.clock().replace(microsecond=0)
        body = rejection.body_of(rejection.Rejection(digest, name, REASON, now))
        signature = signature_over(key_of(signer), rejection.signed_bytes(body))
        reply = path.with_suffix(".rejected.json")
        reply.write_bytes(rejection.dump(body, signature))
        return reply

    def adopt(self, path, *more, people=("user2", "user3")):
        return self.policy("adopt", *(self.signed(path, name) for name in people), *more)

    def last(self, act):
        return self.meeting.journal.find(act)[-1]


@pytest.fixture
def blocking(console, tmp_path):
    coordinator = RejectedChange(console, tmp_path)
    assert coordinator.policy("change", "--rejection", "blocks").code == DONE
    return coordinator


@pytest.mark.parametrize("is_given", [True, False])
def test_rejected_change_is_adopted_only_with_a_recorded_reason(blocking, is_given):
    path = blocking.propose("first")
    reply = blocking.rejected(path)
    ended = blocking.adopt(path, *[reply] * is_given)
    assert (ended.code, blocking.kept.policy_number) == (REFUSED, 1)
    assert REASON in output_of(ended)
    reply.unlink()
    assert blocking.adopt(path).code == REFUSED
    assert blocking.adopt(path, *OVERRIDE).code == DONE
    changed = blocking.last(Act.RULES_CHANGED)
    assert changed.text("override_reason") == OVERRIDE[1]
    assert changed.texts("overridden") == (
        blocking.last(Act.REJECTION_ADDED).text("rejection"),
    )


@pytest.mark.parametrize("typed_name", ["user1", "someone"])
def test_rejection_applies_to_later_proposals_until_its_signer_approves_one(
    blocking, typed_name
):
    first = blocking.propose("first")
    reply = blocking.rejected(first, typed_name)
    assert blocking.policy("adopt", reply).code == REFUSED
    reply.unlink()
    assert blocking.adopt(first, people=("user1", "user2", "user3")).code == REFUSED
    second = blocking.propose("second")
    assert blocking.adopt(second).code == REFUSED
    assert blocking.adopt(second, people=("user1", "user2")).code == DONE


@pytest.mark.parametrize("is_damaged", [True, False])
def test_rejection_that_cannot_be_checked_blocks_until_a_reason_is_given(blocking, is_damaged):
    path = blocking.propose("first")
    reply = blocking.rejected(path, "user9", "user9")
    if is_damaged:
        reply.write_bytes(reply.read_bytes()[:40])
    assert blocking.adopt(path).code == REFUSED
    if not is_damaged:
        reply.unlink()
        assert blocking.adopt(path).code == REFUSED
    assert blocking.adopt(path, *OVERRIDE).code == DONE
    assert blocking.last(Act.RULES_CHANGED).text("override_reason") == OVERRIDE[1]


def test_rejection_applies_after_a_person_is_renamed(blocking):
    reply = blocking.rejected(blocking.propose("first"))
    blocking.policy("adopt", reply)
    reply.unlink()
    blocking.keep(blocking.kept.with_key("crypto-user/user1", key_of("user1").public, "Ann"))
    assert blocking.adopt(blocking.propose("second")).code == REFUSED


def test_rejection_does_not_end_with_approval_by_a_new_holder_of_the_user_name(blocking):
    first = blocking.propose("first")
    reply = blocking.rejected(first)
    blocking.policy("adopt", reply)
    reply.unlink()
    blocking.keep(blocking.kept.with_key("crypto-user/user1", key_of("new").public))
    assert blocking.adopt(blocking.ask(name="renewal.json")).code == DONE
    blocking.keep(blocking.kept.with_key("crypto-user/user1", key_of("user1").public))
    again = blocking.propose(
        "again"
    )  # the rejected rules and keys, but "new" approves as user1
    blocking.keep(blocking.kept.with_key("crypto-user/user1", key_of("new").public))
    files = blocking.signed(again, "user1", "new"), blocking.signed(again, "user2")
    ended = blocking.policy("adopt", *files)
    assert (ended.code, REASON in output_of(ended)) == (REFUSED, True)


def test_rejection_does_not_apply_to_other_rules(blocking):
    blocking.policy("adopt", blocking.rejected(blocking.propose("first")))
    assert blocking.adopt(blocking.ask("--count", "persons")).code == DONE


def test_rejection_is_shown_and_recorded_if_the_policy_only_warns(console, tmp_path):
    coordinator = RejectedChange(console, tmp_path)
    coordinator.policy("change", "--count", "persons")
    path = coordinator.propose("first")
    coordinator.rejected(path)
    ended = coordinator.adopt(path)
    assert (ended.code, REASON in output_of(ended)) == (DONE, True)
    assert coordinator.last(Act.RULES_CHANGED).texts("rejections") == (f"user1: {REASON}",)


def test_rejection_next_to_the_approvals_is_found(blocking, tmp_path):
    path = blocking.propose("first")
    (folder := tmp_path / "elsewhere" / "replies").mkdir(parents=True)
    replies = (
        *(blocking.signed(path, name) for name in ("user2", "user3")),
        blocking.rejected(path),
    )
    first, second, _rejection = (reply.rename(folder / reply.name) for reply in replies)

    ended = blocking.policy("adopt", first, second)

    assert (ended.code, REASON in output_of(ended)) == (REFUSED, True)


def test_absent_folder_of_the_change_is_a_warning(blocking, tmp_path):
    (drive := tmp_path / "drive").mkdir()
    path = blocking.ask("--sheet", "required", name="drive/change.json")
    replies = [blocking.signed(path, name) for name in ("user2", "user3")]
    replies = [reply.rename(tmp_path / reply.name) for reply in replies]
    drive.rename(tmp_path / "removed")

    ended = blocking.policy("adopt", *replies)

    assert (ended.code, "is not connected" in output_of(ended)) == (DONE, True)


def test_late_rejection_says_that_the_change_is_in_effect(blocking):
    path = blocking.propose("first")
    assert blocking.adopt(path).code == DONE

    output = output_of(blocking.policy("adopt", blocking.rejected(path)))

    assert ("already been adopted" in output, "unchanged" in output) == (True, False)
