# SPDX-License-Identifier: Apache-2.0
"""The card and title that identify a payload in a dialog if its content cannot be shown."""

from approver_gui.flows.approving.checks.checksums import ChecksumOutcome
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.payloads.preview import Coverage
from approver_gui.text import say
from approver_gui.ui.controls.blocks import Surface
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.theme import tr, translate, window_text
from approver_gui.ui.controls.widgets import Label
from approver_gui.ui.payload.checksum_view import ChecksumSummary


def needs_checksum_card(opened: TokenOpened) -> bool:
    """Return whether the decision is about a payload that only its hash identifies."""
    if opened.attached_sheet is None or opened.checksum is None:
        return False
    if opened.attached_sheet.file.sheet.operation != "sign":
        return False
    if "payload" not in dict(opened.question.values):  # the sheet contradicts the token
        return False
    preview = opened.attached_sheet.preview
    return preview is None or preview.coverage is Coverage.NONE


def question_above_card(opened: TokenOpened) -> str:
    """Return the approval dialog's title, which leaves the file's name to the card."""
    attached = opened.attached_sheet
    if attached and (attached.seen.is_unverified or attached.file.sheet.signs_digest):
        question = say("Approve signing this digest with {key}?")
        if opened.is_request:
            question = say("Accept signing this digest with {key}?")
    else:
        question = say("Approve signing this file with {key}?")
        if opened.is_request:
            question = say("Accept signing this file with {key}?")
    return translate(question.format(key=dict(opened.window_question.values)["key"]))


class DecisionChecksumCard(Surface):
    """A payload's hash, the result of comparing it, and the name that the sender gave it.

    The result is omitted if it is ``unstated``.
    """

    def __init__(self, opened: TokenOpened, *, unstated: ChecksumOutcome) -> None:
        super().__init__()
        self._unstated = unstated
        self.summary = ChecksumSummary()
        payload = opened.attached_sheet.file.sheet.payload if opened.attached_sheet else None
        name = window_text(payload.name) if payload else ""
        claim = tr('The sender calls it "{name}".').format(name=name)
        vbox(self, self.summary, Label(claim, role="muted", wrap=True), spacing=4, margin=10)
        self.show_result(opened)

    def show_result(self, opened: TokenOpened) -> None:
        if state := opened.checksum:
            self.summary.show_state(state)
            self.summary.status.setVisible(state.outcome is not self._unstated)
