# SPDX-License-Identifier: Apache-2.0
"""The Set-up tab, which shows either the Plan page or the Progress page."""

from collections.abc import Callable, Iterator
from functools import cached_property

from PySide6.QtCore import QRect, Qt, Signal
from PySide6.QtGui import QShowEvent

from approver_gui.errors import ApproverError
from approver_gui.features.setup.plan import SetupPlan
from approver_gui.features.setup.planning.draft import new_draft
from approver_gui.features.setup.planning.state import PlanState
from approver_gui.features.setup.planning.store import PlanStore, RecoveredSetup, recover_setup
from approver_gui.features.setup.running.stops import FinishedStop
from approver_gui.features.setup.ui.id_question import NewIdDialog
from approver_gui.features.setup.ui.plan_form import PlanForm
from approver_gui.features.setup.ui.plan_page import PlanPage
from approver_gui.features.setup.ui.progress_page import ProgressPage
from approver_gui.features.setup.ui.stop_view import SetupController
from approver_gui.flows.ceremony.model import SignedOut
from approver_gui.flows.cluster.cluster_connection import Connection
from approver_gui.flows.cluster.setup_dependencies import SetupDependencies
from approver_gui.ui.controls.layouts import vbox, widget_of
from approver_gui.ui.controls.page_stack import PageStack
from approver_gui.ui.controls.panels import MessageBar, MessagePanel, empty_panel
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.widgets import CENTRE, Label
from approver_gui.ui.coordinator.cluster.connect_page import ROLES
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.shell.window import Page


class SetupPage(Page):
    """The tab for setting up a cluster. Each of its pages is created on first use."""

    reminded = Signal(str)  # the cost reminder text, or "" if no reminder is due
    finished = Signal(object)  # the user wants to use the cluster at this connection

    def __init__(self, context: CoordinatorContext) -> None:
        super().__init__()
        self._context = context
        self.controller = SetupController(context)
        self._is_loaded = self._prefers_connected = False
        self._last = self.controller.progress
        self.status = Label(
            tr("Looking for an unfinished set-up..."), role="muted", wrap=True, align=CENTRE
        )
        self.stack = PageStack(self.status)
        self.message_bar = MessageBar()
        self.notice = MessagePanel("doubt")
        self._above = widget_of(
            vbox(None, self.message_bar, self.notice, margin=(24, 16, 24, 0))
        )
        self._content = widget_of(vbox(None, self._above, self.stack, spacing=0, grows=1))
        text = tr(
            "The executor only signs. To set up or change a cluster, choose Disconnect in the"
            " Session menu."
        )
        panel = empty_panel(tr("Set-up is not available through an executor"), text)
        self.executor_note = widget_of(vbox(None, panel, margin=24))
        layout = vbox(self, self._content, spacing=0, grows=0)
        layout.addWidget(self.executor_note, 1, Qt.AlignmentFlag.AlignTop)
        self._above.hide()
        self.executor_note.hide()
        context.state_changed.connect(self._on_session)
        self.controller.changed.connect(self._refresh_session)
        self.controller.id_changed.connect(lambda _former_id, _plan: self._show_progress())
        self.controller.finish_asked.connect(
            lambda: self.finished.emit(self.controller.runner.plan.target.connection)
        )

    @cached_property
    def _plan_form(self) -> PlanForm:
        return PlanForm(PlanState(new_draft(self._context.places, self._context.clock())))

    @cached_property
    def _plan_page(self) -> PlanPage:
        """The Plan page, built but not yet added to the stack."""
        page = PlanPage(self._context, self._plan_form)
        page.started.connect(lambda plan: self._open(plan, run=True))
        page.left.connect(self._show_progress)
        self.controller.authorities_changed.connect(page.read_authorities)
        page.status_changed.connect(self.status_changed)
        return page

    @cached_property
    def plan(self) -> PlanPage:
        self.stack.addWidget(self._plan_page)
        return self._plan_page

    def build_plan(self) -> Iterator[object]:
        """Build, style and lay out the Plan page in separate steps, because each is slow."""
        yield self._plan_form
        yield self._plan_page
        yield self.plan
        self._lay_out_plan()
        yield None

    def _lay_out_plan(self) -> None:
        """Do the layout of the hidden Plan page, which Qt otherwise does when it is shown."""
        if self.plan.isHidden():
            self.plan.resize((self.parentWidget() or self).size())
            self.plan.grab(QRect(0, 0, 1, 1))

    @cached_property
    def progress(self) -> ProgressPage:
        page = ProgressPage(self.controller)
        page.plan_asked.connect(lambda: self._show_plan(self.controller.plan))
        page.new_plan_asked.connect(lambda: self._show_plan(None))
        page.side.cost.reminded.connect(self.reminded)
        self.stack.addWidget(page)
        return page

    def prefer_connected_cluster(self) -> None:
        """Offer a plan for the connected cluster the next time that the tab is shown."""
        self._prefers_connected = True

    def ask_for_id(self, plan: SetupPlan) -> None:
        NewIdDialog(self.controller, plan, self).open()

    def finish(self) -> None:
        """Cancel any open token and wipe the secrets, because the window is closing."""
        self.controller.close()

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._enter(is_restored=event.spontaneous())

    def _on_session(self) -> None:
        if self.isVisible() and self._is_unavailable() != self._content.isHidden():
            self._enter(is_restored=False)

    def _is_unavailable(self) -> bool:
        """Return whether an executor is in use. A set-up that is already running continues."""
        return self._context.uses_executor and not self.controller.is_running

    def _enter(self, *, is_restored: bool) -> None:
        dependencies = self._context.setup_dependencies
        controller = self.controller
        is_unavailable = self._is_unavailable()
        self._content.setVisible(not is_unavailable)
        self.executor_note.setVisible(is_unavailable)
        if is_unavailable:
            return
        if dependencies is None:
            self.status.show_text(tr("This window cannot set up a cluster."))
        elif not self._is_loaded:
            self._is_loaded = True
            self._load(dependencies)
        elif not (is_restored or self._offer_connected()):
            if not (controller.is_running or controller.is_working):
                controller.refresh()  # another tab may have changed the cluster
            elif self.stack.currentWidget() is self.progress:
                self.progress.start()

    def _load(self, dependencies: SetupDependencies) -> None:
        """Reopen the stored plan, or a set-up that an earlier version started."""
        target = self._context.settings.setup_target

        def load() -> SetupPlan | RecoveredSetup | None:
            return PlanStore(dependencies.places).load() or recover_setup(target, dependencies)

        def loaded(stored: SetupPlan | RecoveredSetup | None) -> None:
            if plan := stored.plan if isinstance(stored, RecoveredSetup) else stored:
                self._open(plan, run=False)
            self._prefers_connected |= stored is None
            if not self._offer_connected() and plan is None:
                self._show_plan(None)
                if isinstance(stored, RecoveredSetup):
                    self.plan.show_draft(stored.draft)

        def failed(error: ApproverError) -> None:
            self._show_plan(None)
            self._above.show()
            self.message_bar.show_error(error, tr("Earlier set-up"))

        self._context.worker.run(load, loaded, failed)

    def _offer_connected(self) -> bool:
        """Start a plan for the connected cluster if that was requested; return whether it was.

        An unfinished set-up takes precedence, unless the connected cluster has no users yet.
        """
        is_wanted, self._prefers_connected = self._prefers_connected, False
        state = self._context.state
        connection = self._context.connection
        plan = self.controller.plan
        if not is_wanted or isinstance(state, SignedOut) or connection is None:
            return False
        if plan and (plan.target.connection == connection or self.controller.is_running):
            return False
        has_users = any(user.role in ROLES for user in state.cluster_state.users)
        if plan and has_users and not isinstance(self.controller.stop, FinishedStop):
            return False
        self._show_plan(None, connection)
        return True

    def _open(self, plan: SetupPlan, *, run: bool) -> None:
        self._show_progress()
        self.controller.open(plan, run=run)

    def _show_progress(self) -> None:
        self._above.hide()
        self.message_bar.show_error(None)
        self.stack.setCurrentWidget(self.progress)
        self.progress.start()

    def _show_plan(self, plan: SetupPlan | None, connection: Connection | None = None) -> None:
        """Fill in the Plan page and then show it, because a visible page is slower to fill."""
        facts = self._last.facts if self._last else None
        current = self.controller.plan
        is_charged = bool(
            current
            and not current.target.is_rehearsal
            and facts
            and facts.described
            and facts.described.hsms
        )
        text = tr(
            "A new plan does not delete {cluster}. Its HSMs are charged until you delete it."
        )
        self.notice.show_or_hide(
            text.format(cluster=facts.cluster_id) if facts and is_charged and not plan else ""
        )
        self._above.setVisible(not self.notice.isHidden())
        self.plan.show_plan(plan, facts if plan else None, can_leave=current is not None)
        if connection:
            self.plan.use_connection(connection)
        if self.stack.currentWidget() is self.status:
            self._while_loading(self._lay_out_plan, self._reveal_plan)
        else:
            self._reveal_plan()

    def _while_loading(self, *steps: Callable[[], None]) -> None:
        """Run steps with pending events handled in between, until the tab shows a page."""

        def run_first() -> None:
            if self.stack.currentWidget() is self.status:
                steps[0]()
                self._while_loading(*steps[1:])

        if steps:
            self._context.worker.defer(run_first)

    def _reveal_plan(self) -> None:
        self.stack.setCurrentWidget(self.plan)
        if self.isVisible():
            self.plan.start()

    def _refresh_session(self) -> None:
        """Update the other tabs if the set-up has changed the cluster that they show."""
        progress = self.controller.progress
        plan = self.controller.plan
        context = self._context
        before, self._last = self._last, progress
        if not (before and progress and plan) or isinstance(context.state, SignedOut):
            return
        is_changed = progress.facts.noted.last_change > before.facts.noted.last_change
        if is_changed and plan.target.connection == context.connection:
            context.do(lambda flow: flow.session.read_cluster_state())
