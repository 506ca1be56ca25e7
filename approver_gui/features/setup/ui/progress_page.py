# SPDX-License-Identifier: Apache-2.0
"""The Progress page: the stages of a set-up, its current stop, and the side card."""

from typing import Any

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtGui import QHideEvent, QResizeEvent
from PySide6.QtWidgets import QDialog, QLineEdit, QPushButton, QWidget

from approver_gui.features.setup.cluster_actions import TearDownPlan
from approver_gui.features.setup.plan import SetupPlan
from approver_gui.features.setup.running.stops import (
    FailureStop,
    FinishedStop,
    Milestone,
    MilestoneProgress,
    PartState,
    Progress,
    Stage,
)
from approver_gui.features.setup.ui.cluster_stops import CLUSTER_VIEWS
from approver_gui.features.setup.ui.dialogs import TearDownDialog
from approver_gui.features.setup.ui.id_question import IdQuestionPanel, NewIdDialog
from approver_gui.features.setup.ui.people_stops import PEOPLE_VIEWS, KeyDoubtList
from approver_gui.features.setup.ui.side_card import MARKS, SideCard
from approver_gui.features.setup.ui.stop_view import SetupController, StopView, StopViews
from approver_gui.features.setup.ui.token_stops import TOKEN_VIEWS
from approver_gui.ui.controls.blocks import (
    GAP,
    SIDE_WIDTH,
    MoreMenu,
    StatusLine,
    Surface,
    show_button_icon,
)
from approver_gui.ui.controls.dialogs import SecretField
from approver_gui.ui.controls.layouts import (
    FlowLayout,
    clear,
    direction,
    hbox,
    marked,
    reading_order,
    set_tab_order,
    vbox,
    widget_of,
)
from approver_gui.ui.controls.page_stack import ScrollArea, scaled
from approver_gui.ui.controls.panels import MessageBar
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import (
    Heading,
    Icon,
    Label,
    OneLineLabel,
    button,
    set_property,
)
from approver_gui.ui.coordinator.ceremony.texts import time_of_day
from approver_gui.ui.coordinator.ceremony.widgets import Footer, StepBar, side_margin
from approver_gui.ui.coordinator.context import alert_user

BESIDE_PX, LOW_PX, TALL_PX, CARD_PX = 760, 580, 800, 560
"""The width for two cards side by side, the heights at which the layout changes, and the
preferred height of the cards in a tall window."""


class PausedView(StopView[None]):
    """The state without a stop: paused, not queried yet, or after the cluster's deletion."""

    needs_person = False

    def __init__(self, controller: SetupController, stop: None) -> None:
        super().__init__(controller, stop, "")

    def show_stop(self, stop: None) -> None:
        title = tr("Working...")
        about = ""
        if self.controller.deleted_id:
            title = tr("The embedded cluster was deleted")
            about = tr(
                "Its file and its keys are gone. Your approval keys, CAs and journal are kept."
                " To set up another cluster, choose New plan."
            )
        elif not self.controller.is_working:
            title = self._title()
            about = tr(
                "Nothing changes until you continue. No password is in memory, and any open"
                " token will be replaced."
            )
        self.heading.show_text(title)
        self.about.show_or_hide(about)

    def _title(self) -> str:
        return tr("The set-up is paused")

    def note(self) -> str:
        return "" if self.controller.deleted_id else super().note()

    def button_text(self) -> str:
        return "" if self.controller.deleted_id else tr("Continue the set-up")

    def run_action(self) -> None:
        if not self.controller.deleted_id:
            self.controller.resume()


def _milestone_row(row: MilestoneProgress, plan: SetupPlan) -> QWidget:
    is_real = not plan.target.is_rehearsal
    admin = plan.cluster_config.admins[0].username
    automatic = tr("Automatic")
    slow = tr("Automatic \u00b7 about 10 minutes") if is_real else automatic
    task, result, hint = {
        Milestone.CREATED: (
            tr("Create the cluster and its first HSM"),
            tr("Cluster and first HSM created"),
            slow,
        ),
        Milestone.VERIFIED: (tr("Verify the HSM"), tr("HSM certificates verified"), automatic),
        Milestone.SIGNED: (
            tr("Sign the CSR with the issuing CA"),
            tr("CSR signed by the issuing CA"),
            tr("Needs the CA's key"),
        ),
        Milestone.BACKED_UP: (
            tr("Back up the issuing CA"),
            tr("Issuing CA backed up"),
            tr("You write down a recovery code"),
        ),
        Milestone.INITIALISED: (
            tr("Initialise the cluster"),
            tr("Cluster initialised"),
            tr("You confirm \u00b7 cannot be undone") if is_real else automatic,
        ),
        Milestone.CONNECTED: (
            tr("Connect cloudhsm-cli"),
            tr("cloudhsm-cli connected"),
            tr("You confirm") if is_real else automatic,
        ),
        Milestone.ACTIVATED: (
            tr("Activate the cluster"),
            tr("Cluster activated"),
            tr("{user} chooses a password").format(user=admin),
        ),
        Milestone.HSMS_ADDED: (tr("Add the remaining HSMs"), tr("All HSMs are ready"), slow),
    }[row.milestone]
    is_done = row.state is PartState.DONE
    if is_done:
        hint = time_of_day(row.done_at).rpartition(":")[0] if row.done_at else ""
    elif row.state is PartState.SKIPPED:
        hint = tr("Skipped")
    status = StatusLine(MARKS[row.state], result if is_done else task, wrap=True)
    set_property(status.message_label, "role", "" if is_done else "muted")
    return widget_of(hbox(status, Label(hint, role="small"), grows=0, margin=(14, 0, 14, 0)))


def _summary(plan: SetupPlan) -> str:
    config = plan.cluster_config
    admins = len(config.admins)
    users = len(config.crypto_users)
    parts = (
        tr("Rehearsal") if plan.target.is_rehearsal else plan.target.region,
        tr("1 admin") if admins == 1 else tr("{count} admins").format(count=admins),
        tr("1 crypto user") if users == 1 else tr("{count} crypto users").format(count=users),
        config.key.label if config.key else "",
    )
    return " \u00b7 ".join(filter(None, parts))


def _remove(view: StopView[Any]) -> None:
    """Delete a view, but only after any dialog that it opened, whose code may be running."""
    dialogs = [dialog for dialog in view.findChildren(QDialog) if dialog.isVisible()]
    for widget in (view, *view.footer_buttons):
        widget.hide()
        if dialogs:
            dialogs[0].destroyed.connect(widget.deleteLater)
        else:
            widget.deleteLater()
    for dialog in reversed(dialogs):
        dialog.reject()


class RunnerPage(QWidget):
    """The base class of a page that shows a runner's current stop inline.

    Subclasses create ``side`` and ``link``, and then call ``_lay_out``.
    """

    side: QWidget  # the card next to the stop
    link: QPushButton  # the button next to the title

    def __init__(self, controller: SetupController, views: StopViews) -> None:
        super().__init__()
        self._controller = controller
        self._views = views
        self._error = controller.error
        self.view: StopView[Any] = views[type(None)](controller, None)
        self.title = Heading()
        self.summary = Label(role="muted", wrap=True)
        self.message_bar = MessageBar()
        self.notes = Label(role="small", wrap=True)
        self.pause = button(tr("Pause"), controller.pause)
        self.note = OneLineLabel()
        self.more = MoreMenu()
        self.primary = button("", lambda: self.view.submit(), role="primary")  # noqa: PLW0108
        controller.changed.connect(self._render)
        controller.drives.looked.connect(self._render_view)
        controller.idle.connect(self._forget)
        controller.poll_ended.connect(
            lambda error: self.message_bar.add_error(error, cause="poll")
        )

    def _lay_out(self, stages: QWidget | None, *buttons: QPushButton) -> None:
        self._frame, self._main = Surface(""), Surface()
        self._mark, self._needs_you = (
            Icon("clock", size=18),
            Label(tr("Needs you"), role="accent"),
        )
        self._slot = vbox(None, self.view, self.message_bar, spacing=10, grows=0)
        self._frame.setLayout(marked(self._mark, self._slot))
        self._needs_you.setParent(self._frame)
        self._before, self._after = vbox(), vbox()
        self.notes.setContentsMargins(8, 0, 8, 0)
        self._key_doubts = KeyDoubtList(self._controller)
        parts = (self._before, self._frame, self._after, None, self.notes)
        self._list = vbox(self._main, *parts, margin=12)
        self._cards = hbox(self._main, self.side, spacing=GAP, grows=0)
        self._both = widget_of(self._cards)
        top = hbox(vbox(None, self.title, self.summary, spacing=0), self.link, grows=0)
        self._inside = vbox(
            None, top, *([stages] if stages else []), self._key_doubts, self._both, None
        )
        self._area, self._footer = ScrollArea(self._inside), Footer()
        controls = (self.pause, *buttons, self.note, self.more, self.primary)
        self._buttons = FlowLayout(*controls, apart=3, spacing=10)
        self._footer.lines.addLayout(self._buttons)
        vbox(self, self._area, self._footer, spacing=0, grows=0)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        side = side_margin(self.width())
        gap = 8 if self.height() < scaled(LOW_PX) else GAP
        is_beside = self.width() >= scaled(BESIDE_PX)
        is_tall = self.height() > scaled(TALL_PX)
        self._inside.setContentsMargins(side, 3 * GAP if is_tall else gap, side, gap)
        self._inside.setSpacing(gap * 3 // 4 + 2)
        self._inside.setStretchFactor(self._both, int(not is_tall))
        self._inside.setStretch(self._inside.count() - 1, int(is_tall))
        self._both.setMinimumHeight(scaled(CARD_PX) if is_tall else 0)
        for layout in (self._before, self._after, self._list):
            layout.setSpacing(gap - 2)
        self._cards.setDirection(direction(beside=is_beside))
        self.side.setMinimumWidth(scaled(SIDE_WIDTH) if is_beside else 0)
        self.side.setMaximumWidth(scaled(SIDE_WIDTH) if is_beside else self.maximumWidth())

    def hideEvent(self, event: QHideEvent) -> None:
        super().hideEvent(event)
        self._forget()

    def _forget(self) -> None:
        self.view.forget()

    def start(self) -> None:
        """Move the focus to the stop's first field, or to its title if it has none."""
        if self.isVisible():
            first = self.view.first
            if first is not None and first.isVisible() and first.isEnabled():
                first.setFocus()
            else:
                self.view.heading.begin()
            QTimer.singleShot(0, self, self._reveal)

    def _reveal(self) -> None:
        self._area.verticalScrollBar().setValue(0)
        main = self.message_bar if self._error else self._frame
        for widget in (main, self.focusWidget() or self._frame):
            self._area.ensureWidgetVisible(widget, 0, GAP)

    def _render(self) -> None:
        controller = self._controller
        progress = controller.progress
        is_working = controller.is_working
        is_new = not self.view.accepts(controller.stop)
        if is_new:
            self._replace_view()
        self.pause.setVisible(controller.is_running or is_working)
        self._render_progress(progress)
        self._key_doubts.refresh()
        self._render_view()
        self.notes.show_or_hide(" ".join(map(translate, progress.notes)) if progress else "")
        self._footer.waiting.setVisible(is_working)
        for control in (*self.view.footer_buttons, self.more):
            control.setEnabled(not is_working)
        set_tab_order((*reading_order(self._inside), *reading_order(self._buttons)))
        self._render_focus(is_new=is_new)

    def _render_progress(self, progress: Progress | None) -> None:
        """Set the title, the side card and the subclass's own buttons."""
        raise NotImplementedError

    def _render_focus(self, *, is_new: bool) -> None:
        """Disable the view during a job, and give it the focus or show the error afterwards."""
        error = self._controller.error
        is_idle = not self._controller.is_working
        was_idle = self.view.isEnabled()
        if was_idle and not is_idle and self.isAncestorOf(self.window().focusWidget() or self):
            self.title.begin()  # otherwise Qt would move the focus to a button
        self.view.setEnabled(is_idle)
        if is_idle and (is_new or not was_idle):
            self.start()
        if error is not self._error:
            self._error = error
            self.message_bar.show_error(error)
            if error and isinstance(self.view.first, QLineEdit):
                alert_user(self, self.message_bar.accessibleName())
                if isinstance(self.view.first, SecretField):
                    self.view.first.focus_for_retry()
            elif error:
                self.message_bar.setFocus()

    def _replace_view(self) -> None:
        old = self.view
        stop = self._controller.stop
        old.forget()
        self.view = self._views[type(stop)](self._controller, stop)
        self._slot.replaceWidget(old, self.view)
        self.view.title_line.addWidget(self._needs_you, 0, Qt.AlignmentFlag.AlignTop)
        self.view.show()
        _remove(old)
        for control in self.view.footer_buttons:
            self._buttons.insert(self._buttons.indexOf(self.note), control, is_apart=False)
            control.show()
        self.more.menu.clear()
        self.more.add_group(*self.view.more_actions)
        self.view.button_asked.connect(self.primary.setFocus)
        self.view.changed.connect(self._render_footer)
        for field in self.view.findChildren(QLineEdit):
            field.textEdited.connect(lambda _text: self._controller.note_input())
        if self.view.needs_person:
            alert_user(self, self.view.heading.accessibleName())

    def _frame_stop(self, *, has_rows: bool) -> None:
        """Highlight the stop if it is shown between rows of other steps."""
        set_property(self._frame, "panel", "tint" if has_rows else "")
        self._frame.setContentsMargins(*((13, 10, 13, 12) if has_rows else (8, 4, 8, 4)))
        set_property(self.view.heading, "role", "question" if has_rows else "finding")
        self._mark.setVisible(has_rows)
        self._needs_you.setVisible(has_rows and self.view.needs_person)
        self._list.setStretch(1, int(not has_rows))
        self._list.setStretch(3, int(has_rows))

    def _render_view(self) -> None:
        if self.view.accepts(self._controller.stop):
            self.view.stop = self._controller.stop
            self.view.show_stop(self.view.stop)
            self._render_footer()

    def _render_footer(self) -> None:
        view = self.view
        is_working = self._controller.is_working
        label = view.button_text()
        lacking = view.missing_input()
        self.primary.setText(label)
        self.primary.setVisible(bool(label))
        self.primary.setEnabled(not (lacking or is_working))
        self.primary.setAccessibleDescription(lacking)
        set_property(self.primary, "role", view.button_role)
        show_button_icon(self.primary, view.button_icon if self.primary.isEnabled() else "")
        self.note.show_or_hide(tr("Working...") if is_working else lacking or view.note())


class ProgressPage(RunnerPage):
    """The page that runs a plan."""

    plan_asked = Signal()
    new_plan_asked = Signal()
    side: SideCard

    def __init__(self, controller: SetupController) -> None:
        views = {type(None): PausedView, **PEOPLE_VIEWS, **TOKEN_VIEWS, **CLUSTER_VIEWS}
        super().__init__(controller, views)
        self._rows: tuple[MilestoneProgress, ...] = ()
        self._is_named = False  # whether the current milestone has a row above the view
        self.view_plan = self.link = button(tr("View plan"), self.plan_asked.emit)
        self.stages = StepBar(len(Stage))
        self.side = SideCard(controller)
        self.delete = button(tr("Delete cluster..."), self._ask_to_delete)
        self.new_plan = button(tr("New plan"), self.new_plan_asked.emit)
        self.change_id = button(tr("Change cluster ID..."), self._ask_for_id)
        self._lay_out(self.stages, self.delete, self.change_id, self.new_plan)
        self._id_question = IdQuestionPanel(controller)
        self._inside.insertWidget(self._inside.indexOf(self._key_doubts), self._id_question)

    def start(self) -> None:
        """Move the focus to the stop, or to the title while the cluster's ID is in question."""
        if self._id_question.isVisible() and self._controller.error is None:
            self.title.begin()
            self._area.verticalScrollBar().setValue(0)
        else:
            super().start()

    def _ask_for_id(self) -> None:
        if plan := self._controller.plan:
            NewIdDialog(self._controller, plan, self).open()

    def _ask_to_delete(self) -> None:
        controller = self._controller
        flow = controller.flow

        def ask(plan: TearDownPlan) -> None:
            dialog = TearDownDialog(controller.context.worker, flow, plan, self)
            dialog.finished.connect(lambda result: closed(plan, result))
            dialog.open()

        def closed(plan: TearDownPlan, result: int) -> None:
            if result == QDialog.DialogCode.Accepted and flow.target.is_rehearsal:
                controller.leave_deleted(plan.cluster_id)
            controller.refresh()

        controller.pause()  # otherwise the set-up would replace the deleted HSMs
        controller.work(flow.tear_down_plan, ask)

    def _render_progress(self, progress: Progress | None) -> None:
        controller = self._controller
        plan = self._controller.plan
        if plan is None:
            return
        cluster = (progress.facts.cluster_id if progress else "") or plan.target.cluster_id
        title = tr("Setting up {cluster}") if cluster else tr("Setting up a new cluster")
        is_finished = isinstance(controller.stop, FinishedStop)
        title = cluster if is_finished and cluster else title.format(cluster=cluster)
        self.title.show_text(controller.deleted_id or title)
        for widget in (self.stages, self.side):
            widget.setVisible(not controller.deleted_id)
        self.summary.show_text(_summary(plan))
        self._render_stages(None if controller.deleted_id else progress, plan)
        self.side.show_progress(progress)
        self._id_question.refresh()
        is_stopped = not controller.is_running or isinstance(controller.stop, FailureStop)
        can_delete = progress is not None and progress.facts.described is not None
        self.delete.setVisible(can_delete and (is_stopped or bool(self._rows)))
        self.new_plan.setVisible(self.pause.isHidden())
        self.change_id.setVisible(is_stopped and bool(plan.target.cluster_id))
        for control in (self.delete, self.change_id, self.view_plan):
            control.setEnabled(not controller.is_working)

    def _render_stages(self, progress: Progress | None, plan: SetupPlan) -> None:
        names = (tr("Cluster"), tr("People"), tr("Key"), tr("Test signature"))
        stages = progress.stages if progress else dict.fromkeys(Stage, PartState.LATER)
        stage = (progress.stage or Stage.TEST_SIGNATURE) if progress else Stage.CLUSTER
        marks = [MARKS[stages[item]] if item in stages else "next" for item in Stage]
        self.stages.show_steps(names, marks, list(Stage).index(stage))
        rows = progress.milestones if progress and stage is Stage.CLUSTER else ()
        is_named = progress is None or isinstance(progress.stop, FailureStop | None)
        if (rows, is_named) != (self._rows, self._is_named):
            self._rows, self._is_named, layout = rows, is_named, self._before
            clear(self._before)
            clear(self._after)
            for row in rows:
                if is_named or row.state is not PartState.CURRENT:
                    layout.addWidget(_milestone_row(row, plan))
                if row.state is PartState.CURRENT:
                    layout = self._after
        self._frame_stop(has_rows=bool(rows))
