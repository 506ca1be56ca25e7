# SPDX-License-Identifier: Apache-2.0
"""The steps of the practice lesson: what the banner says and offers at each stage."""

from dataclasses import dataclass, replace
from enum import Enum, auto

from approver_gui.features.practice.samples import PracticeSample
from approver_gui.features.practice.session import PracticeStage
from approver_gui.ui.controls.theme import tr, translate


class LessonAction(Enum):
    """An action that a button in the banner starts."""

    COPY = auto()
    CARRY_REQUEST = auto()
    CARRY_REPLY = auto()
    OPEN = auto()
    WORDS_MATCH = auto()
    WORDS_DIFFER = auto()
    DECIDE = auto()
    REJECT = auto()
    GET_TOKEN = auto()
    EXECUTE = auto()
    RETRY = auto()
    NEXT = auto()
    END = auto()

    def label(self) -> str:
        return {
            LessonAction.COPY: tr("Copy to the practice drive"),
            LessonAction.CARRY_REQUEST: tr("Carry the drive to the approver"),
            LessonAction.CARRY_REPLY: tr("Carry the drive back"),
            LessonAction.OPEN: tr("Open the operation"),
            LessonAction.WORDS_MATCH: tr("The words match"),
            LessonAction.WORDS_DIFFER: tr("The words differ"),
            LessonAction.DECIDE: tr("Go to the approver"),
            LessonAction.REJECT: tr("Reject..."),
            LessonAction.GET_TOKEN: tr("Get the token"),
            LessonAction.EXECUTE: tr("Sign with the HSM"),
            LessonAction.RETRY: tr("Try again"),
            LessonAction.NEXT: tr("Next sample"),
            LessonAction.END: tr("End practice"),
        }[self]


@dataclass(frozen=True, slots=True)
class LessonStep:
    """The content of the banner."""

    text: str
    action: LessonAction
    other: LessonAction | None = None
    kind: str = "tint"  # the banner's style: tint, good, doubt or stop
    shows_words: bool = False  # the user needs the coordinator's words


def lesson_step(
    sample: PracticeSample,
    stage: PracticeStage,
    *,
    is_open: bool,
    answer: LessonAction | None,
    has_next: bool,
) -> LessonStep:
    """Return the step for a stage.

    ``is_open`` is whether the approver's window shows the current request or token. ``answer``
    is the user's latest answer about the request's words, or None before the first.
    """
    onward = LessonAction.NEXT if has_next else LessonAction.END
    is_signed = stage in (
        PracticeStage.ACCEPTED,
        PracticeStage.APPROVED,
        PracticeStage.FINISHED,
    )
    if sample.is_tampered and is_signed:
        parts = (
            tr("That was a mistake: you accepted an operation that had been tampered with."),
            translate(sample.consequence) if sample.consequence else "",
            translate(sample.lesson),
        )
        return LessonStep(" ".join(filter(None, parts)), LessonAction.RETRY, kind="stop")
    if stage in (PracticeStage.REJECTED, PracticeStage.FINISHED):
        result = tr("You approved it.")
        kind = "good"
        if sample.is_tampered:
            result = tr("You caught it.")
        elif stage is PracticeStage.REJECTED:
            result = tr("You rejected it.")
            kind = "tint"
        return LessonStep(f"{result} {translate(sample.lesson)}", onward, kind=kind)
    if stage in (PracticeStage.REVIEW, PracticeStage.CONFIRM) and not is_open:
        return LessonStep(_arrival(sample, stage), LessonAction.OPEN)
    if stage is PracticeStage.REVIEW:
        return _review_step(sample, answer)
    step = _plain_step(stage)
    if stage is PracticeStage.ACCEPTED and answer is None:
        text = tr(
            "You accepted the operation without answering whether the words match. Always"
            " compare them first. Next, the coordinator requests the token."
        )
        return replace(step, text=text, kind="doubt")
    return step


def _arrival(sample: PracticeSample, stage: PracticeStage) -> str:
    if sample.is_carried and stage is PracticeStage.REVIEW:
        return tr(
            "The approver's window has read the drive and lists the operation. You never need"
            " to choose a file."
        )
    return tr("An operation is waiting in the approver's window.")


def _review_step(sample: PracticeSample, answer: LessonAction | None) -> LessonStep:
    match = LessonAction.WORDS_MATCH
    differ = LessonAction.WORDS_DIFFER
    if answer is None:
        text = tr(
            "Compare the approver's eight words with the coordinator's, one by one. In real"
            " use, you do this by phone."
        )
        return LessonStep(text, match, differ, shows_words=True)
    if sample.substitute and answer is match:
        text = tr(
            "Look again: the words differ, so this is not the coordinator's operation. Reject"
            " it and call the coordinator."
        )
        return LessonStep(text, LessonAction.REJECT, kind="stop", shows_words=True)
    if sample.substitute:
        text = tr(
            "Correct: the words differ, so this is not the coordinator's operation. Reject it"
            " and call the coordinator."
        )
        return LessonStep(text, LessonAction.REJECT, kind="good", shows_words=True)
    if answer is differ:
        text = tr("Look again: all eight words are the same, in the same order.")
        return LessonStep(text, match, kind="doubt", shows_words=True)
    text = tr(
        "Correct: you both have the same operation. That does not make its content right, so"
        " read it, then accept or reject it."
    )
    return LessonStep(text, LessonAction.DECIDE)


def _plain_step(stage: PracticeStage) -> LessonStep:
    text, action = {
        PracticeStage.COPY: (
            tr(
                "Real approvers are offline, so this time you carry the files. First, the"
                " coordinator copies the operation to a drive."
            ),
            LessonAction.COPY,
        ),
        PracticeStage.CARRY_REQUEST: (
            tr(
                "The operation is on the practice drive, in its own folder. Take the drive to"
                " the approver's computer."
            ),
            LessonAction.CARRY_REQUEST,
        ),
        PracticeStage.CARRY_REPLY: (
            tr(
                "Your reply is saved on the practice drive, in the operation's folder. The"
                " coordinator does not have it until you return the drive."
            ),
            LessonAction.CARRY_REPLY,
        ),
        PracticeStage.ACCEPTED: (
            tr(
                "The coordinator has your acceptance and now requests the token. Practice"
                " delivers it for you."
            ),
            LessonAction.GET_TOKEN,
        ),
        PracticeStage.CONFIRM: (
            tr("The token has arrived, with its own words. Compare them too, then approve it."),
            LessonAction.DECIDE,
        ),
        PracticeStage.APPROVED: (
            tr("Your approval completed the quorum. Next, the coordinator has the HSM sign."),
            LessonAction.EXECUTE,
        ),
    }[stage]
    return LessonStep(text, action, shows_words=stage is PracticeStage.CONFIRM)
