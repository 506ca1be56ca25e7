# SPDX-License-Identifier: Apache-2.0
"""The guide for the first lesson with both roles, which adds the coordinator's steps."""

from functools import partial

from approver_gui.features.practice.cluster_lesson import LESSON_FILE, ClusterLesson
from approver_gui.features.practice.first_lesson import FirstLessonStage
from approver_gui.features.practice.session import COLLEAGUE
from approver_gui.features.practice.ui.coordinator import ClusterPracticeGuide
from approver_gui.features.practice.ui.first_lesson import FirstLessonGuide, FirstLessonStep
from approver_gui.ui.controls.blocks import PAGE_MARGIN, ComparisonPhrase
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.widgets import Heading, Label
from approver_gui.ui.coordinator.controller import CEREMONY, EVIDENCE
from approver_gui.ui.shell.window import Page

_LOG_TAB = 2
_APPROVAL_EVENT = "CN_APPROVE_TOKEN"


class _AttemptsPage(Page):
    """The cluster's responses to the three attempts to sign the lesson's file."""

    def __init__(self) -> None:
        super().__init__()
        headline = Heading(tr("Attempts to sign {file}").format(file=LESSON_FILE.name))
        note = tr(
            "Practice skips Approver GUI's own checks here and asks the cluster directly."
        )
        verified = tr("The public key verifies the signature.")
        signed = MessagePanel("good", tr("With two approvals: signed"), verified)
        self._refusals = (
            MessagePanel("stop", tr("Without a token: refused")),
            MessagePanel("stop", tr("With the same token again: refused")),
        )
        parts = (headline, Label(note, role="muted", wrap=True), signed, *self._refusals)
        vbox(self, *parts, None, spacing=12, margin=PAGE_MARGIN)

    def show_refusals(self, sentences: tuple[str, ...]) -> None:
        for panel, sentence in zip(self._refusals, sentences, strict=False):
            panel.show_or_hide(
                tr('The cluster reported: "{sentence}"').format(sentence=sentence)
            )


class ClusterLessonGuide(FirstLessonGuide):
    """The first lesson on the embedded cluster. It ends with the audit log."""

    lesson: ClusterLesson
    guide: ClusterPracticeGuide

    def __init__(self, guide: ClusterPracticeGuide) -> None:
        super().__init__(ClusterLesson(guide.session), guide)
        self._chapters[1:] = (
            tr("Now you are the coordinator"),
            tr("Try to cheat"),
            tr("The audit log"),
        )
        self._hand_in_label = tr("Take it to the coordinator")
        self._sign = guide.controller.ceremony.view.main_button
        self._page_buttons.append(self._sign)
        self._attempts = _AttemptsPage()
        guide.coordinator.place.addWidget(self._attempts)
        self._add_banner(guide.coordinator)
        self._show_plain_token(is_plain=True)

    def _show_plain_token(self, *, is_plain: bool) -> None:
        """Show the coordinator the value that the approver saw, and no notes about sheets."""
        self.guide.controller.context.is_first_lesson = is_plain
        for phrase in self.guide.controller.ceremony.view.findChildren(ComparisonPhrase):
            phrase.prefers_token_start = is_plain

    def _leave(self, sample_index: int) -> None:
        self._show_plain_token(is_plain=False)
        super()._leave(sample_index)

    def _step(self) -> FirstLessonStep:
        lesson = self.lesson
        match self.stage:
            case FirstLessonStage.ONE_APPROVAL:
                text = tr(
                    'The start of "token" is the one that you saw. One approval is not enough;'
                    " {name} has sent another."
                )
                text = text.format(name=COLLEAGUE)
                label = tr("Add {name}'s signature").format(name=COLLEAGUE)
                chapter = 2
                job = lesson.add_colleague
            case FirstLessonStage.QUORUM:
                text = tr("Both approvals count. Have the HSM sign.")
                label = tr("Show the approvals")
                return FirstLessonStep(2, text, label, self._show_stage, self._sign)
            case FirstLessonStage.SIGNED:
                text = tr("The HSM has signed. Could you have done it without approvals?")
                chapter = 2
                label = tr("Sign without a token")
                job = lesson.sign_without_token
            case FirstLessonStage.REFUSED_WITHOUT_TOKEN:
                text = tr("The cluster enforces the quorum. Does the token work twice?")
                chapter = 3
                label = tr("Use the token again")
                job = lesson.reuse_token
            case FirstLessonStage.REFUSED_USED_TOKEN:
                text = tr("A token works only once. Every signature needs new approvals.")
                chapter = 3
                label = tr("Show the audit log")
                job = lesson.continue_to_log
            case FirstLessonStage.AUDIT_LOG:
                text = tr(
                    "The filter shows the approvals that the HSMs logged. An HSM never logs the"
                    " signature itself."
                )
                return FirstLessonStep(4, text, tr("Finish the lesson"), self._finish)
            case _:
                return super()._step()
        return FirstLessonStep(chapter, text, label, partial(self._run, job))

    def _show_stage(self) -> None:
        controller = self.guide.controller
        match self.stage:
            case (
                FirstLessonStage.ONE_APPROVAL
                | FirstLessonStage.QUORUM
                | FirstLessonStage.SIGNED
            ):
                controller.show_ceremony(self.lesson.ceremony_id)
            case FirstLessonStage.REFUSED_WITHOUT_TOKEN | FirstLessonStage.REFUSED_USED_TOKEN:
                self._attempts.show_refusals(self.lesson.refusals)
                controller.place.setCurrentWidget(self._attempts)
                controller.select_page(CEREMONY)
            case FirstLessonStage.AUDIT_LOG:
                controller.place.setCurrentWidget(controller.ceremony)
                controller.select_page(EVIDENCE)
                self.guide.features.evidence.select_page(_LOG_TAB)
                self.guide.features.evidence.log.filter.setText(_APPROVAL_EVENT)
                self.guide.features.evidence.log.read_embedded()
            case _:
                super()._show_stage()
                return
        self.guide.bring_to_front(self.guide.coordinator)
        if self.stage is FirstLessonStage.QUORUM:  # The banner's button had the focus.
            controller.ceremony.view.headline.begin()
