# SPDX-License-Identifier: Apache-2.0
"""The side card of the Progress page, and the dialogs that its links open."""

from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from approver_gui.features.evidence.report import Report
from approver_gui.features.evidence.ui.report_view import ReportBrowser
from approver_gui.features.setup import cost
from approver_gui.features.setup.planning.store import PlanStore
from approver_gui.features.setup.running.stops import PartState, Progress, Stage
from approver_gui.features.setup.steps import StepStatus, StepView
from approver_gui.features.setup.ui.dialogs import PriceDialog
from approver_gui.features.setup.ui.people_stops import joined, names_of, role_name
from approver_gui.features.setup.ui.stop_view import SetupController
from approver_gui.text import local_time
from approver_gui.ui.controls.blocks import (
    CaptionedValue,
    Rule,
    StatusLine,
    Surface,
    icon_button,
)
from approver_gui.ui.controls.dialogs import PlainDialog, ask_new_file, if_open
from approver_gui.ui.controls.layouts import FlowLayout, hbox, vbox
from approver_gui.ui.controls.page_stack import ScrollArea
from approver_gui.ui.controls.panels import MessageBar, MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import Label, button, plain_tip, with_accessible_name
from approver_gui.ui.controls.worker import Timer
from approver_gui.ui.coordinator.ceremony.widgets import ApproverCards, ApproverLine
from approver_gui.ui.coordinator.fields import CommandLines

if TYPE_CHECKING:
    from datetime import datetime

COST_MS = 60_000
MARKS = {
    PartState.DONE: "good",
    PartState.SKIPPED: "doubt",
    PartState.CURRENT: "clock",
    PartState.LATER: "waiting",
}


class CostSummary(QWidget):
    """The cost of a real cluster so far. It is hidden for an embedded cluster."""

    reminded = Signal(str)  # the reminder text, or "" if no reminder is due

    def __init__(self, controller: SetupController) -> None:
        super().__init__()
        self._controller = controller
        context = controller.context
        self._seen_at: datetime | None = None
        self.amount = Label(role="headline")
        self.message_label = Label(role="small", wrap=True, focus=True)
        self.price = button(
            tr("Price..."), lambda: PriceDialog(context, self).open(), role="link"
        )
        caption = Label(tr("Cost so far (estimate)"), role="small", wrap=True)
        top = hbox(caption, self.price, grows=0)
        vbox(self, vbox(None, top, self.amount, self.message_label, spacing=0), Rule())
        self.hide()
        Timer(self, COST_MS, self.read).start()
        context.settings_changed.connect(self.read)

    def read(self) -> None:
        progress = self._controller.progress
        plan = self._controller.plan
        if not (plan and progress and progress.facts.cluster_id) or plan.target.is_rehearsal:
            self.hide()
            self.reminded.emit("")
            return
        facts = progress.facts
        context = self._controller.context
        price = cost.price_of(context.settings)
        now = context.clock()

        def count() -> cost.CostMeter:
            entries = context.journal.find(cluster=facts.cluster_id)
            return cost.read_meter(facts.cluster_id, facts.described, entries, price, now)

        context.worker.run(
            count,
            self._show,
            lambda error: self.message_label.show_or_hide(translate(error.title)),
        )

    def _show(self, meter: cost.CostMeter) -> None:
        self.amount.show_or_hide(
            f"{meter.price.currency} {meter.cost}" if meter.is_known else ""
        )
        text = translate(meter.message())
        if meter.is_known and meter.is_complete and meter.since:
            hsms = translate(cost.hsm_count_text(meter.running))
            since = local_time(meter.since)
            text = tr("{hsms} since {time}").format(hsms=hsms, time=since)
        self.message_label.show_text(text)
        self.setToolTip(plain_tip(f"{translate(meter.message())} {translate(meter.basis())}"))
        self.show()
        due = cost.reminder(
            meter, self._controller.context.settings.cost_reminder_h, self._seen_at
        )
        self.reminded.emit(
            translate(cost.reminder_message(meter)) if due and due.is_due else ""
        )

    def seen(self) -> None:
        """Dismiss the cost reminder until the configured interval has passed again."""
        self._seen_at = self._controller.context.clock()
        self.reminded.emit("")


class HeldSecrets(QWidget):
    """The secrets that the runner has in memory, and a link that wipes them."""

    def __init__(self, controller: SetupController) -> None:
        super().__init__()
        self.message_label = Label(role="small", wrap=True)
        forget = partial(controller.call, lambda runner: runner.forget_secrets())
        self.forget = button(tr("Clear from memory"), forget, role="link")
        vbox(self, self.message_label, hbox(self.forget, None), spacing=0)

    def show_progress(self, progress: Progress | None) -> None:
        held = [
            tr("the password of {user}").format(user=name)
            for name in (progress.passwords_held if progress else ())
        ]
        held += [tr("the CA's passphrase")] * bool(progress and progress.is_passphrase_held)
        text = tr("In memory until its last use, or 15 minutes without input: {secrets}.")
        self.message_label.show_or_hide(text.format(secrets=joined(held)) if held else "")
        self.forget.setVisible(bool(held))


class SideCard(Surface):
    """The cost, the people, the secrets in memory, and links to the evidence."""

    def __init__(self, controller: SetupController) -> None:
        super().__init__()
        self._controller = controller
        self._progress: Progress | None = None
        self.cost = CostSummary(controller)
        self.heading = Label(role="strong", wrap=True)
        self.people = ApproverCards(has_rules=False)
        captions = (
            tr("To activate the cluster"),
            tr("Once the HSMs are ready"),
            tr("For the test signature"),
        )
        self._needed = [CaptionedValue(caption) for caption in captions]
        self._held = HeldSecrets(controller)
        self.secrets, self.forget = self._held.message_label, self._held.forget
        self.steps = icon_button(
            "more", tr("All 13 steps and their evidence"), self._show_steps, role="link"
        )
        self.command = icon_button(
            "more", tr("Continue on the command line"), self._show_command, role="link"
        )
        links = (hbox(link, None) for link in (self.steps, self.command))
        bottom = vbox(None, self._held, *links, spacing=0)
        parts = (self.cost, self.heading, *self._needed, self.people, None, Rule(), bottom)
        vbox(self, *parts, margin=(16, 14, 16, 10))
        controller.report_asked.connect(lambda: SetupReportDialog(controller, self).open())

    def show_progress(self, progress: Progress | None) -> None:
        before, self._progress = self._progress, progress
        if (before and before.facts) is not (progress and progress.facts):
            self.cost.read()
        self.steps.setEnabled(progress is not None)
        self.command.setVisible(progress is None or progress.stage is not None)
        people = progress.people if progress else ()
        is_early = progress is None or progress.stage is Stage.CLUSTER
        needed = self._who_is_needed(progress) if progress and is_early else ("", "", "")
        for row, text in zip(self._needed, needed, strict=True):
            row.value.show_text(text)
            row.setVisible(bool(text))
        keys = [person.state is PartState.DONE for person in people if person.registers]
        heading = tr("{done} of {all} keys registered") if keys else tr("People")
        heading = (
            tr("Who is needed next")
            if is_early
            else heading.format(done=sum(keys), all=len(keys))
        )
        self.heading.show_or_hide(heading if progress else "")
        lines = []
        for person in () if is_early else people:
            done = tr("Registered") if person.registers else tr("Created")
            status = {PartState.DONE: done, PartState.CURRENT: tr("Now")}.get(
                person.state, tr("Waiting")
            )
            role = tr("Key owner") if person.is_owner else role_name(person.user.role)
            lines.append(ApproverLine(person.user.username, MARKS[person.state], status, role))
        self.people.show_lines(lines)
        for card in self.people.cards:  # align the status icons
            widest = max(other.status.sizeHint().width() for other in self.people.cards)
            card.status.setMinimumWidth(widest)
        self._held.show_progress(progress)

    def _who_is_needed(self, progress: Progress) -> tuple[str, str, str]:
        plan = self._controller.runner.plan
        config = plan.cluster_config
        waiting = [
            person.user for person in progress.people if person.state is not PartState.DONE
        ]
        visits = tr("{names}, one at a time") if len(waiting) > 1 else "{names}"
        names = plan.planned_approvers.names if plan.planned_approvers else ()
        users = (user for user in config.to_register if user in config.crypto_users)
        approvers = [user for user in users if user.username in names]
        test = ""
        if config.key and approvers and Stage.TEST_SIGNATURE in progress.stages:
            test = tr("Any {count} of {names}").format(
                count=config.key.use, names=names_of(approvers)
            )
        admin = "" if progress.facts.is_activated else config.admins[0].username
        return admin, visits.format(names=names_of(waiting)), test

    def _show_steps(self) -> None:
        StepsDialog(self._controller, self).open()

    def _show_command(self) -> None:
        self._controller.pause()
        dialog = PlainDialog(tr("Continue on the command line"), self, 640, 320)
        text = tr(
            "The plan is saved and the set-up is paused. This command continues at the same"
            " step. You can return to this window when it has ended."
        )
        lines = CommandLines(tr("Run this command in a terminal"))
        close = button(tr("Close"), dialog.accept)
        vbox(
            dialog,
            Label(text, wrap=True),
            ScrollArea(vbox(None, lines, None)),
            hbox(None, close),
            grows=1,
            margin=20,
            spacing=12,
        )
        lines.show_lines([PlanStore(self._controller.context.places).command()])
        dialog.open()


def status_label(status: StepStatus) -> str:
    labels = (tr("done"), tr("done earlier"), tr("next"), tr("later"), tr("stopped"))
    return dict(zip(StepStatus, labels, strict=True))[status]


def mark_of(step: StepView) -> str:
    """Return the name of a step's icon, which is a warning if a finished step has one."""
    marks = dict(zip(StepStatus, ("good", "doubt", "clock", "waiting", "stop"), strict=True))
    return "doubt" if step.warning and step.is_finished else marks[step.status]


class StepsDialog(PlainDialog):
    """A dialog that lists every step with its status and evidence."""

    def __init__(self, controller: SetupController, parent: QWidget) -> None:
        super().__init__(tr("All 13 steps and their evidence"), parent, 760, 600)
        rows = vbox(margin=(0, 0, 12, 0), spacing=4)
        for number, step in enumerate(
            controller.progress.steps if controller.progress else (), 1
        ):
            title = Label(f"{number}. {translate(step.title)}", role="strong", wrap=True)
            evidence = Label(wrap=True, focus=True)
            evidence.show_text(
                " ".join(translate(text) for text in (step.proven, step.missing) if text)
            )
            rows.addLayout(
                hbox(title, StatusLine(mark_of(step), status_label(step.status)), grows=0)
            )
            warning = MessagePanel("doubt", message=translate(step.warning))
            undo = Label(translate(step.undo), role="small", wrap=True)
            rows.addLayout(
                vbox(None, evidence, warning, undo, Rule(), spacing=6, margin=(0, 0, 0, 6))
            )
        self.report = button(
            tr("Set-up report..."), lambda: SetupReportDialog(controller, self).open()
        )
        buttons = FlowLayout(self.report, button(tr("Close"), self.accept), apart=1)
        vbox(self, ScrollArea(rows), buttons, margin=20, spacing=12, grows=0)


class SetupReportDialog(PlainDialog):
    """A dialog that shows and saves the set-up report."""

    def __init__(self, controller: SetupController, parent: QWidget) -> None:
        super().__init__(tr("Set-up report"), parent, 860, 640)
        self._context = controller.context
        self._flow = controller.flow
        self._name = f"setup-{controller.facts.cluster_id}.html"
        self.browser = with_accessible_name(ReportBrowser(), tr("Set-up report"))
        self.message = MessageBar()
        self.save = button(tr("Save report as HTML..."), self._save, role="primary")
        self.save.setEnabled(False)
        buttons = FlowLayout(button(tr("Close"), self.accept), self.save, apart=2)
        vbox(self, self.browser, self.message, buttons, margin=20, spacing=12, grows=0)
        self._context.worker.run(
            self._flow.report, if_open(self, self._show), if_open(self, self.message.fail)
        )

    def _show(self, report: Report) -> None:
        self.browser.show_report(report, self._context.settings.language)
        self.save.setEnabled(True)

    def _save(self) -> None:
        if path := ask_new_file(self, tr("Save report"), self._name):
            text = tr("Saved to {path}").format(path=path)
            job = partial(self._flow.save_report, path, self.browser.source_html)
            self._context.worker.run(
                job,
                if_open(self, lambda _none: self.message.show_done(text)),
                if_open(self, self.message.fail, self._report_in_window),
            )
