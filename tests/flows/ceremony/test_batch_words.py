# SPDX-License-Identifier: Apache-2.0
"""Both roles get the same comparison words for a batch, unless a file was changed."""

import shutil

import pytest

from approver_gui.flows.approving.batch.batch_checks import plan_batch
from approver_gui.flows.approving.batch.batch_review import BatchReview, opening_batch
from approver_gui.flows.ceremony.batch import Batch, BatchFile, request_next_token
from approver_gui.flows.ceremony.operation_folders import send_tokens
from approver_gui.flows.ceremony.page.corrections import withdraw
from approver_gui.flows.ceremony.reviews.requests import ReviewRequests
from approver_gui.flows.ceremony.reviews.store import RequestStore
from approver_gui.flows.ceremony.sheets import token_words
from approver_gui.flows.ceremony.withdrawal_notices import save_notices
from approver_gui.flows.exchange.withdrawals import dump_notice
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.flows.gate.objections import UNANSWERED
from tests.flows.ceremony.batch_harness import BatchHarness, write_batch_files
from tests.flows.ceremony.replies import token_rejection
from tests.flows.cluster_harness import ecdsa
from tests.flows.harness import USER1, ApproverHarness

FILES = 5


class Handover(BatchHarness):
    """A coordinator who sends the tokens of a batch to an approver's drive."""

    def __init__(self, folder, *, is_reviewed) -> None:
        (folder / "desk").mkdir()
        super().__init__(folder / "desk")
        self.approver = ApproverHarness(folder)
        desk = self.coordinator
        self.reviews = ReviewRequests(
            RequestStore(folder / "requests"), desk.journal, desk.clock
        )
        names = [f"{number}.txt" for number in range(FILES)]
        operations = [desk.a_signing(ecdsa(name.encode(), name)) for name in names]
        paths = [write_batch_files(self.files, name) / name for name in names]
        self.batch = Batch("files", tuple(map(BatchFile, paths, operations, strict=True)))
        if is_reviewed:
            requests = self.reviews.create(self.flow, operations)
            self.batch = self.reviews.batch(requests, self.flow.session.state)
        self.send()
        assert len(self.summary.live) == FILES, self.statuses()

    def send(self) -> None:
        while self.batch.next is not None:
            self.coordinator.pass_time(1)
            step = request_next_token(self.flow, self.batch)
            assert step.halt is None
            self._take(step)
        journal, drive = self.coordinator.journal, self.approver.drive
        if self.summary.live:
            self.tokens = send_tokens(
                self.summary.ceremonies, drive, journal, with_payloads=True
            )
        save_notices(journal, [drive], self.coordinator.clock())

    def end(self, ceremony, how: str) -> None:
        """End one token, as the window does."""
        if how != "cancel":
            self.flow.add(ceremony.id, [token_rejection(ceremony.token, "user3")])
        if how.startswith("vetoed"):
            self.flow.cancel_blocked(UNANSWERED, ReplyCollector())
        if how == "cancel":
            self.flow.forget(ceremony.id)
        elif how != "vetoed":
            is_corrected = how.endswith("corrected")
            withdraw(self.flow, self.reviews, ceremony.operation_id, is_corrected=is_corrected)
        self.send()

    def renew(self, seconds: int) -> None:
        self.coordinator.pass_time(seconds)
        self.flow.tick()
        statuses = enumerate(self.summary.file_statuses)
        self.batch = self.batch.again(
            [at for at, it in statuses if it.execution and not it.live]
        )
        self.send()

    def coordinators_words(self) -> set[bytes]:
        return {file.digest for file in token_words(self.summary.ceremonies)}

    def approvers_words(self) -> set[bytes]:
        """Open the batch through a live token, and check that ``sign`` has the same words."""
        self.approver.clock.move(
            seconds=(self.coordinator.clock() - self.approver.clock()).seconds
        )
        token, flow = self.tokens[0], self.approver.flow
        *_steps, opened = opening_batch(flow, token.path, token.digest.hex())
        words = opened.words if isinstance(opened, BatchReview) else ()
        digests = {file.digest for file in words} or {opened.comparison_digest}
        paths = sorted(token.path.parent.glob("*-token-*[0-9].json"))
        assert plan_batch(flow, paths, USER1).digests == digests
        return digests


@pytest.mark.long
@pytest.mark.parametrize("is_reviewed", [False, True])
@pytest.mark.parametrize("_round", range(4))
def test_words_agree_after_any_corrections_withdrawals_and_renewals(
    tmp_path, dice, is_reviewed, _round
):
    handover = Handover(tmp_path, is_reviewed=is_reviewed)
    endings = (
        "cancel",
        "corrected",
        "withdrawn",
        "vetoed",
        "vetoed and corrected",
        "vetoed and withdrawn",
    )
    story = []
    while len(story) < 5 and len(live := handover.summary.live) > 1:
        if dice.random() < 0.3:
            story.append(dice.choice([30, 700]))
            handover.renew(story[-1])
        else:
            story.append(dice.choice(endings))
            handover.end(dice.choice(live), story[-1])
        assert handover.approvers_words() == handover.coordinators_words(), story


@pytest.mark.parametrize("change", ["added", "swapped", "hidden", "forged notice"])
def test_words_differ_if_a_file_is_changed_on_the_drive(tmp_path, change):
    handover = Handover(tmp_path, is_reviewed=False)
    last = handover.tokens[-1]
    if change in ("added", "swapped"):
        desk = handover.coordinator
        other = desk.request(
            desk.a_signing(ecdsa(b"forged", "4.txt" * (change == "swapped") or "5.txt"))
        )
        (tmp_path / "other").mkdir()
        (sent,) = send_tokens([other], tmp_path / "other", desk.journal, with_payloads=True)
        shutil.copytree(sent.path.parent, last.path.parent, dirs_exist_ok=True)
    if change in ("swapped", "hidden"):
        last.path.unlink()
    if change == "forged notice":
        notice = dump_notice("0123abcd", [last.digest.hex()])
        last.path.with_name("0123abcd.withdrawn.txt").write_bytes(notice)
    assert handover.approvers_words() != handover.coordinators_words()


def test_withdrawn_request_does_not_stop_the_renewal_of_the_other_files(tmp_path):
    handover = Handover(tmp_path, is_reviewed=True)
    handover.end(handover.summary.live[0], "withdrawn")
    handover.renew(700)
    assert len(handover.summary.live) == FILES - 1
    assert str(handover.batch.items[0].error.detail) == "The request was withdrawn."
