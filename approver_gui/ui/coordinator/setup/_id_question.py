# SPDX-License-Identifier: Apache-2.0
"""The question whether a plan with a different cluster ID is for the same cluster."""

from approver_gui.flows.ceremony.ceremony import SignedOut
from approver_gui.flows.cluster._changed_id import IdQuestion
from approver_gui.ui.controls.blocks import Surface
from approver_gui.ui.controls.layouts import FlowLayout, vbox
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import Label, button
from approver_gui.ui.coordinator.setup.stop_view import SetupController


class IdQuestionPanel(Surface):
    """Both answers, without a default. It is not a stop, because the first steps can run."""

    def __init__(self, controller: SetupController) -> None:
        super().__init__()
        self._controller = controller
        self._message = MessagePanel("doubt")
        self._if_same = Label(wrap=True)
        self._if_separate = Label(wrap=True)
        self._session_note = Label(role="muted", wrap=True)
        self.same = button(tr("It is the same cluster"), self._confirm_same)
        self.separate = button(tr("It is a separate cluster"), self._confirm_separate)
        texts = (self._message, self._if_same, self._if_separate, self._session_note)
        vbox(self, *texts, FlowLayout(self.same, self.separate), margin=12, spacing=8)
        self.hide()
        controller.context.state_changed.connect(self.refresh)

    @property
    def _question(self) -> IdQuestion | None:
        progress = self._controller.progress
        return progress.facts.id_question if progress else None

    def refresh(self) -> None:
        question = self._question
        self.setVisible(question is not None)
        if question is None:
            return
        self.setEnabled(not self._controller.is_working)
        self._message.tell(translate(question.message))
        self._if_same.tell(translate(question.if_same) if question.can_be_same else "")
        self._if_separate.tell(translate(question.if_separate))
        note = tr("If it is the same cluster, this window's session and its open tokens end.")
        ends_session = question.can_be_same and self._has_session(question)
        self._session_note.tell(note if ends_session else "")
        self.same.setVisible(question.can_be_same)
        self.same.setAccessibleDescription(translate(question.if_same))
        self.separate.setAccessibleDescription(translate(question.if_separate))

    def _has_session(self, question: IdQuestion) -> bool:
        """Return whether the window has a session that would keep using the former ID."""
        state = self._controller.context.state
        cluster = None if isinstance(state, SignedOut) else state.face
        return cluster is not None and cluster.cluster_id == question.former_id

    def _confirm_same(self) -> None:
        if question := self._question:
            if self._has_session(question):
                self._controller.context.do(lambda flow: flow.close())
            former_id = question.former_id
            self._controller.answer(lambda runner: runner.confirm_same_cluster(former_id))

    def _confirm_separate(self) -> None:
        self._controller.answer(lambda runner: runner.confirm_separate_cluster())
