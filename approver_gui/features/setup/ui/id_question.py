# SPDX-License-Identifier: Apache-2.0
"""Changing a plan's cluster ID, and the question whether it is the same cluster."""

from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.features.setup.plan import SetupPlan
from approver_gui.features.setup.planning.cluster_id import PlanIdChange
from approver_gui.features.setup.ui.stop_view import SetupController
from approver_gui.flows.ceremony.model import SignedOut
from approver_gui.flows.cluster.changed_id import IdQuestion
from approver_gui.flows.cluster.setup_target import cluster_id_of
from approver_gui.ui.controls.blocks import Surface
from approver_gui.ui.controls.dialogs import TaskDialog, if_open
from approver_gui.ui.controls.layouts import FlowLayout, vbox
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import Label, button
from approver_gui.ui.coordinator.context import CoordinatorContext


def _has_session(context: CoordinatorContext, former_id: str) -> bool:
    """Return whether the window has a session that would keep using the former ID."""
    cluster = None if isinstance(context.state, SignedOut) else context.state.known_cluster
    return cluster is not None and cluster.cluster_id == former_id


def _session_note(context: CoordinatorContext, question: IdQuestion) -> str:
    if question.can_be_same and _has_session(context, question.former_id):
        return tr("If it is the same cluster, this window's session and its open tokens end.")
    return ""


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
        self._message.show_or_hide(translate(question.message))
        self._if_same.show_or_hide(translate(question.if_same) if question.can_be_same else "")
        self._if_separate.show_or_hide(translate(question.if_separate))
        self._session_note.show_or_hide(_session_note(self._controller.context, question))
        self.same.setVisible(question.can_be_same)
        self.same.setAccessibleDescription(translate(question.if_same))
        self.separate.setAccessibleDescription(translate(question.if_separate))

    def _confirm_same(self) -> None:
        if question := self._question:
            if _has_session(self._controller.context, question.former_id):
                self._controller.context.do(lambda flow: flow.session.close())
            former_id = question.former_id
            self._controller.answer(lambda runner: runner.confirm_same_cluster(former_id))

    def _confirm_separate(self) -> None:
        self._controller.answer(lambda runner: runner.confirm_separate_cluster())


class NewIdDialog(TaskDialog):
    """The dialog that asks for a cluster's new ID, and then whether it is the same cluster."""

    has_badge = False
    enter_submits = True

    def __init__(self, controller: SetupController, plan: SetupPlan, parent: QWidget) -> None:
        super().__init__(tr("What is the cluster's ID now?"), tr("Continue"), parent)
        self._controller = controller
        self._context = controller.context
        self._plan = plan
        text = tr(
            "AWS gives a restored cluster a new ID. Enter it only if that cluster replaces"
            " this one. Connect to a trial restore as a separate cluster instead."
        )
        self.note(text)
        self.new_id = self.field(tr("New cluster ID"), QLineEdit())

    def missing_input(self) -> str:
        try:
            cluster_id_of(self.new_id.text())
        except ValueError:
            return tr("Copy the ID from the CloudHSM console, such as cluster-abc234.")
        return ""

    def submit(self) -> None:
        new_id = cluster_id_of(self.new_id.text())
        dependencies = self._context.setup_dependencies
        if dependencies is None:
            raise AssertionError("the window offers no set-up without its ports")

        def check() -> tuple[PlanIdChange, IdQuestion | None]:
            change = PlanIdChange(self._plan, new_id, dependencies)
            return change, change.question()

        self._context.worker.run(check, if_open(self, lambda it: self._ask(*it)), self.fail)

    def _ask(self, change: PlanIdChange, question: IdQuestion | None) -> None:
        if question is None:
            _confirm(self._controller, change, self)
            return
        controller = self._controller
        dialog = SameClusterDialog(self._context, question, self.parentWidget())
        self.succeed()
        dialog.open_for(lambda _values: _confirm(controller, change, dialog))


class SameClusterDialog(TaskDialog):
    """The dialog that asks :class:`IdQuestionPanel`'s question before the plan is changed."""

    has_badge = False

    def __init__(
        self, context: CoordinatorContext, question: IdQuestion, parent: QWidget | None
    ) -> None:
        super().__init__(tr("Is it the same cluster?"), tr("It is the same cluster"), parent)
        self.note(translate(question.message))
        self.note(translate(question.if_same))
        if note := _session_note(context, question):
            self.note(note)


def _confirm(controller: SetupController, change: PlanIdChange, dialog: TaskDialog) -> None:
    context = controller.context

    def confirmed(_result: None) -> None:
        dialog.succeed()
        if _has_session(context, change.former_id):
            context.do(lambda flow: flow.session.close())
        controller.open(change.runner.plan, run=False, runner=change.runner)
        controller.id_changed.emit(change.former_id, change.runner.plan)

    context.worker.run(change.confirm, confirmed, dialog.fail)
