# SPDX-License-Identifier: Apache-2.0
"""Tests for rejections of a policy change, which follow the rule of ceremonies."""

from hashlib import sha256

import pytest

from approver_gui.journal import JournalEvent
from approver_gui.keys.team.signers import signature_over
from approver_gui.tokens import policy, rejection
from tests.cli.codes import DONE, REFUSED
from tests.cli.console import output_of, printed_despite
from tests.cli.roster_console import RosterConsole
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

    def last(self, event):
        return self.recognition.journal.find(event)[-1]


@pytest.fixture
def governed(console, tmp_path):
    """Return a coordinator whose policy is changed only with approvals."""
    coordinator = RejectedChange(console, tmp_path)
    assert coordinator.policy("change", "--need", "2").code == DONE
    return coordinator


@pytest.mark.parametrize("is_given", [True, False])
def test_rejected_change_is_adopted_only_with_a_recorded_reason(governed, is_given):
    path = governed.propose("first")
    reply = governed.rejected(path)
    ended = governed.adopt(path, *[reply] * is_given)
    assert (ended.code, governed.stored_roster.policy_number) == (REFUSED, 1)
    assert REASON in output_of(ended)
    reply.unlink()
    assert governed.adopt(path).code == REFUSED
    assert (unnamed := governed.adopt(path, *OVERRIDE)).code == REFUSED
    assert governed.adopt(path, *OVERRIDE, *printed_despite(unnamed)).code == DONE
    changed = governed.last(JournalEvent.RULES_CHANGED)
    assert changed.text("override_reason") == OVERRIDE[1]
    assert changed.texts("overridden") == (
        governed.last(JournalEvent.REJECTION_ADDED).text("rejection"),
    )


@pytest.mark.parametrize("typed_name", ["user1", "someone"])
def test_rejection_applies_to_later_proposals_until_its_signer_approves_one(
    governed, typed_name
):
    first = governed.propose("first")
    reply = governed.rejected(first, typed_name)
    assert governed.policy("adopt", reply).code == REFUSED
    reply.unlink()
    assert governed.adopt(first, people=("user1", "user2", "user3")).code == REFUSED
    second = governed.propose("second")
    assert governed.adopt(second).code == REFUSED
    assert governed.adopt(second, people=("user1", "user2")).code == DONE


@pytest.mark.parametrize("is_damaged", [True, False])
def test_rejection_that_cannot_be_checked_blocks_until_a_reason_is_given(governed, is_damaged):
    path = governed.propose("first")
    reply = governed.rejected(path, "user9", "user9")
    if is_damaged:
        reply.write_bytes(reply.read_bytes()[:40])
    assert governed.adopt(path).code == REFUSED
    if not is_damaged:
        reply.unlink()
        assert governed.adopt(path).code == REFUSED
    assert (unnamed := governed.adopt(path, *OVERRIDE)).code == REFUSED
    assert governed.adopt(path, *OVERRIDE, *printed_despite(unnamed)).code == DONE
    assert governed.last(JournalEvent.RULES_CHANGED).text("override_reason") == OVERRIDE[1]


def test_rejection_applies_after_a_person_is_renamed(governed):
    reply = governed.rejected(governed.propose("first"))
    governed.policy("adopt", reply)
    reply.unlink()
    governed.keep(
        governed.stored_roster.with_key("crypto-user/user1", key_of("user1").public, "Ann")
    )
    assert governed.adopt(governed.propose("second")).code == REFUSED


def test_rejection_does_not_end_with_approval_by_a_new_holder_of_the_user_name(governed):
    first = governed.propose("first")
    reply = governed.rejected(first)
    governed.policy("adopt", reply)
    reply.unlink()
    governed.keep(governed.stored_roster.with_key("crypto-user/user1", key_of("new").public))
    assert governed.adopt(governed.ask(name="renewal.json")).code == DONE
    governed.keep(governed.stored_roster.with_key("crypto-user/user1", key_of("user1").public))
    again = governed.propose(
        "again"
    )  # the rejected rules and keys, but "new" approves as user1
    governed.keep(governed.stored_roster.with_key("crypto-user/user1", key_of("new").public))
    files = governed.signed(again, "user1", "new"), governed.signed(again, "user2")
    ended = governed.policy("adopt", *files)
    assert (ended.code, REASON in output_of(ended)) == (REFUSED, True)


def test_rejection_does_not_apply_to_other_rules(governed):
    governed.policy("adopt", governed.rejected(governed.propose("first")))
    assert governed.adopt(governed.ask("--count", "persons")).code == DONE


def test_rejection_next_to_the_approvals_is_found(governed, tmp_path):
    path = governed.propose("first")
    (folder := tmp_path / "elsewhere" / "replies").mkdir(parents=True)
    replies = (
        *(governed.signed(path, name) for name in ("user2", "user3")),
        governed.rejected(path),
    )
    first, second, _rejection = (reply.rename(folder / reply.name) for reply in replies)

    ended = governed.policy("adopt", first, second)

    assert (ended.code, REASON in output_of(ended)) == (REFUSED, True)


def test_absent_folder_of_the_change_is_a_warning(governed, tmp_path):
    (drive := tmp_path / "drive").mkdir()
    path = governed.ask("--sheet", "required", name="drive/change.json")
    replies = [governed.signed(path, name) for name in ("user2", "user3")]
    replies = [reply.rename(tmp_path / reply.name) for reply in replies]
    drive.rename(tmp_path / "removed")

    ended = governed.policy("adopt", *replies)

    assert (ended.code, "is not connected" in output_of(ended)) == (DONE, True)


def test_late_rejection_says_that_the_change_is_in_effect(governed):
    path = governed.propose("first")
    assert governed.adopt(path).code == DONE

    output = output_of(governed.policy("adopt", governed.rejected(path)))

    assert ("already been adopted" in output, "unchanged" in output) == (True, False)
