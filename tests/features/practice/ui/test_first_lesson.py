# SPDX-License-Identifier: Apache-2.0
"""Tests of the first lesson's detours, and of its variant without a coordinator."""

from datetime import UTC, datetime, timedelta

import pytest
from PySide6.QtCore import QRect
from PySide6.QtWidgets import QApplication, QPushButton

from approver_gui.airgap import Airgap
from approver_gui.features.practice.session import PracticeStage
from approver_gui.features.practice.ui.app import PracticeWindows
from approver_gui.features.practice.ui.lesson import LessonAction
from approver_gui.settings import Settings
from approver_gui.signing.approval import Decision
from approver_gui.signing.checks import TOKEN_LIFE, Verdict
from approver_gui.ui.controls.blocks import ComparisonPhrase
from tests.features.practice.ui.learner import (
    APPROVE,
    CHEAT,
    FINISH,
    SIGN,
    WITHOUT_CLUSTER,
    Learner,
)

pytestmark = pytest.mark.long
needs_coordinator = pytest.mark.linux_only("the coordinator requires Linux")
both_variants = pytest.mark.parametrize(
    "is_alone", [True, pytest.param(False, marks=needs_coordinator)], ids=["alone", "both"]
)


class ShiftedClock:
    shift = timedelta()

    def __call__(self) -> datetime:
        return datetime.now(UTC) + self.shift


@pytest.fixture
def is_alone() -> bool:
    return False


@pytest.fixture
def learner(qtbot, tmp_path, is_alone):
    practice = PracticeWindows(
        tmp_path,
        Settings(),
        ShiftedClock(),
        lambda: Airgap(()),
        is_alone=is_alone,
        screen_area=QRect(0, 0, 1920, 900),
        has_first_lesson=True,
    )
    try:
        qtbot.waitUntil(lambda: practice.first_lesson is not None, timeout=60_000)
        learner = Learner(qtbot, practice.first_lesson)
        learner.expect(APPROVE[0])
        yield learner
    finally:
        practice.close()


def concerns(learner: Learner) -> list[str]:
    return [it.check_id for it in learner.page.state.findings if it.verdict is not Verdict.GOOD]


def complete(learner: Learner, is_alone: bool) -> None:
    learner.follow(*(WITHOUT_CLUSTER if is_alone else (*SIGN, *CHEAT, "Show the audit log")))
    learner.expect(FINISH)


def wait_for_sample(learner: Learner, index: int) -> None:
    guide = learner.guide.guide
    first_steps = LessonAction.WORDS_MATCH, LessonAction.COPY
    learner.wait(lambda: guide.progress.index == index and guide.step.action in first_steps)


@pytest.mark.parametrize("is_alone", [True])
def test_lesson_without_a_coordinator_ends_with_two_verified_signatures(learner, is_alone):
    assert learner.page.state.attached_sheet is None
    complete(learner, is_alone)
    learner.wait(learner.window.controller.combine.save.isEnabled)
    assert "Matches alex.pem" in learner.text()
    assert "Matches robin.pem" in learner.text()
    learner.follow(FINISH)
    assert "leaves out the HSM's signature" in learner.text()
    learner.click(learner.window.cancel)


@needs_coordinator
def test_both_roles_see_the_same_value_without_a_click(learner):
    start = learner.page.review.card.words.token_start.text()
    learner.follow(*SIGN[:3])
    for label in SIGN[3:]:
        learner.expect(label)
        learner.wait(lambda: learner.visible(ComparisonPhrase))
        (phrase,) = learner.visible(ComparisonPhrase)
        assert phrase.token_start.isVisible()
        assert phrase.token_start.text() == start
        assert "only the token" not in learner.text()
        learner.follow(label)
    learner.expect(CHEAT[0])
    assert "only the token" not in learner.text()
    learner.click(learner.guide.banners[learner.window].skip)
    wait_for_sample(learner, 0)
    assert not phrase.prefers_token_start


@both_variants
def test_lesson_continues_after_going_back_and_after_a_rejection(learner, is_alone):
    learner.page.show_list()
    learner.follow("Open the token")
    learner.click(learner.page.review.reject)
    learner.wait(QApplication.activeModalWidget)
    learner.qtbot.keyClicks(learner.window.reason, "Not what I expected")
    learner.click(learner.window.primary)
    learner.expect("Get a new token")
    assert "You rejected the token" in learner.text()
    learner.follow("Get a new token")
    complete(learner, is_alone)


@both_variants
def test_lesson_offers_a_new_token_after_expiry_at_any_step(learner, is_alone):
    clock, steps = learner.guide.lesson.session.clock, WITHOUT_CLUSTER if is_alone else SIGN
    for taken in (0, *range(len(APPROVE), len(steps))):
        learner.follow(*steps[:taken])
        learner.expect(steps[taken])
        clock.shift = TOKEN_LIFE
        learner.expect("Get a new token")
        assert "has expired" in learner.text()
        clock.shift = timedelta()  # The cluster's process uses the real time.
        learner.click(*learner.main_buttons())
    complete(learner, is_alone)


@needs_coordinator
def test_lesson_offers_a_new_token_if_the_approval_does_not_count(learner):
    user, opened = learner.guide.lesson.session.user, learner.page.state
    decision = Decision(user.name, "stranger", "crypto-user", "")
    signed = user.flow.approve(opened, decision, user.passphrase(), keep_unlocked=False)
    user.flow.save(signed, user.flow.propose_path(opened, user.name))
    learner.page.show_list()
    learner.follow("Take it to the coordinator")
    learner.expect("Get a new token")
    assert "did not count" in learner.text()


@both_variants
def test_skip_starts_the_first_sample_with_all_windows_and_their_main_buttons(learner):
    learner.click(learner.guide.banners[learner.window].skip)
    wait_for_sample(learner, 0)
    assert concerns(learner) == []
    for window, banner in learner.guide.banners.items():
        assert window.isVisible()
        assert banner.isHidden()
        assert "demoted" not in {it.property("role") for it in window.findChildren(QPushButton)}


@both_variants
def test_chosen_sample_can_be_completed_after_the_lesson(learner, is_alone):
    guide, page, certificate = learner.guide.guide, learner.page, 4
    complete(learner, is_alone)
    learner.follow(FINISH)
    assert len(learner.window.samples) == len(guide.session.samples)
    learner.click(learner.window.samples[certificate])
    wait_for_sample(learner, certificate)
    assert concerns(learner) == []
    learner.click(page.review.approve)
    learner.wait(QApplication.activeModalWidget)
    learner.click(QApplication.activeModalWidget().primary)
    learner.wait(lambda: guide.progress.stage is PracticeStage.ACCEPTED)
    learner.click(page.done.next)
    learner.click(page.confirmation.approve)
    if not is_alone:
        learner.wait(lambda: guide.progress.stage is PracticeStage.APPROVED)
        assert guide.session.ceremony.tally.policy.requires_sheet
        learner.click(guide.banners[1].step)
    learner.wait(lambda: guide.progress.stage is PracticeStage.FINISHED)


@both_variants
def test_lesson_causes_no_warnings_in_the_samples(learner, is_alone):
    guide, verdicts = learner.guide.guide, []
    complete(learner, is_alone)
    skip = learner.guide.banners[learner.window].skip
    for index, sample in enumerate(guide.session.samples):
        learner.click(guide.banners[0].skip if index else skip)
        wait_for_sample(learner, index)
        if not sample.is_carried:
            verdicts.append(learner.page.state.verdict)
    assert verdicts[:4] == [Verdict.GOOD, Verdict.DOUBT, Verdict.GOOD, Verdict.GOOD]
    assert set(concerns(learner)) <= {"X13"}  # the transaction's new payee
