# SPDX-License-Identifier: Apache-2.0
"""The Plan page, on which the whole set-up is decided before anything is created."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from decimal import Decimal
from functools import partial

from PySide6.QtCore import QLocale, Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QWidget

from approver_gui.features.setup.cost import hsm_count_text, price_of
from approver_gui.features.setup.facts import SetupFacts
from approver_gui.features.setup.flow import CaInfo, authority_manager
from approver_gui.features.setup.plan import SetupPlan
from approver_gui.features.setup.planning import review
from approver_gui.features.setup.planning.checks import PlanCheck, list_clusters
from approver_gui.features.setup.planning.draft import (
    PLAN_FILE,
    ClusterLocation,
    PlanDraft,
    draft_of,
    new_draft,
)
from approver_gui.features.setup.planning.review import Need, NeedKind
from approver_gui.features.setup.planning.state import PlanCheckResults, PlanState
from approver_gui.features.setup.planning.writer import open_plan, save_plan
from approver_gui.features.setup.ui.authority_dialogs import AuthoritiesDialog
from approver_gui.features.setup.ui.dialogs import PriceDialog
from approver_gui.features.setup.ui.plan_form import PlanForm
from approver_gui.flows.ceremony.model import LoggedIn
from approver_gui.flows.cluster.cluster_connection import Connection
from approver_gui.settings import Settings
from approver_gui.signing.checks import Verdict
from approver_gui.ui.controls.blocks import GAP, SIDE_SHARE, SIDE_WIDTH, Rule, Surface
from approver_gui.ui.controls.dialogs import TaskDialog, ask_file, ask_new_file
from approver_gui.ui.controls.layouts import (
    FlowLayout,
    clear,
    hbox,
    marked,
    reading_order,
    set_tab_order,
    vbox,
    widget_of,
)
from approver_gui.ui.controls.page_stack import ScrollArea, scaled
from approver_gui.ui.controls.panels import EdgeFrame, MessageBar
from approver_gui.ui.controls.theme import colours, language_of, tr, translate
from approver_gui.ui.controls.widgets import Heading, Icon, Label, button, set_property
from approver_gui.ui.controls.worker import ignore
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.shell.window import Page

_NARROW_SIDE, _ROOMY, _WIDEST = 288, 1100, 1280
"""The side card's width on a page narrower than _ROOMY, and the content's maximum width."""
_NEED_ICONS = {NeedKind.PEOPLE: "people", NeedKind.DRIVE: "usb", NeedKind.FILE: "file"}


class RemarkList(QWidget):
    """A titled list of findings or prerequisites that is hidden while it is empty."""

    def __init__(self, title: str) -> None:
        super().__init__()
        self.items: Sequence[PlanCheck | Need] = ()
        self._list = vbox()
        vbox(self, Label(title, role="strong", wrap=True), self._list)

    def show_items(self, items: Sequence[PlanCheck | Need]) -> None:
        self.setHidden(not items)
        if items == self.items:
            return
        self.items = items
        clear(self._list)
        for item in items:
            if isinstance(item, Need):
                icon = _NEED_ICONS[item.kind]
                labels = [Label(translate(item.text), wrap=True)]
            else:
                icon = item.verdict.value
                text = translate(item.text)
                title = Label(translate(item.title), role="strong", wrap=True)
                kind = {"stop": tr("Problem"), "doubt": tr("Warning")}.get(icon, tr("Checked"))
                title.setAccessibleDescription(f"{kind}. {text}")
                labels = [title, Label(text, role="small", wrap=True)]
            labels[0].setFocusPolicy(Qt.FocusPolicy.TabFocus)
            content = vbox(None, *labels, spacing=0)
            self._list.addWidget(widget_of(marked(Icon(icon, size=18), content)))


class CostCard(Surface):
    """The estimated monthly cost."""

    def __init__(self, *more: QWidget) -> None:
        super().__init__("tint")
        self._amount = Label(role="headline", focus=True)
        self._unit = Label(role="muted")
        self._basis = Label(role="small", wrap=True)
        caption = FlowLayout(Label(tr("Estimated cost"), role="small"), *more, apart=len(more))
        amount = FlowLayout(self._amount, self._unit)
        vbox(self, caption, amount, self._basis, spacing=0, margin=(12, 8, 12, 10))

    def show_estimate(self, draft: PlanDraft, settings: Settings) -> None:
        estimate = review.estimate(draft, price := price_of(settings))
        locale = QLocale("de" if language_of(settings.language) == "de" else "en")
        amount = f"{price.currency} {locale.toString(int(estimate.per_month))}"
        hourly = price.per_hsm_hour + Decimal("0.00")  # at least two decimal places
        basis = tr("{hsms} at {currency} {price} per hour each").format(
            hsms=translate(hsm_count_text(estimate.hsms)),
            currency=price.currency,
            price=f"{hourly:f}".replace(".", locale.decimalPoint()),
        )
        if not estimate.is_real:
            basis = tr("A real cluster would cost {amount} per month.").format(amount=amount)
        self._amount.show_text(amount if estimate.is_real else tr("Free"))
        self._unit.show_text(tr("per month") if estimate.is_real else "")
        self._basis.show_text(basis)
        self._amount.setAccessibleDescription(f"{self._unit.text()} {basis}".strip())
        self.setToolTip(translate(price.message()))


class StartDialog(TaskDialog):
    """A dialog that confirms a plan's cost, its warnings and the commands that it runs."""

    has_badge = False  # the window's session may belong to another cluster

    def __init__(self, state: PlanState, settings: Settings, parent: QWidget) -> None:
        texts = (tr("Start the set-up?"), tr("Start"))
        warnings = state.findings(Verdict.DOUBT)
        if state.running:
            texts = tr("Change the plan?"), tr("Apply changes")
        super().__init__(*texts, parent, role="doubt" if warnings else "primary")
        if not state.draft.is_rehearsal:
            self.note(tr("AWS charges for each HSM by the hour until you delete it."))
        if commands := state.custom_commands():
            self.note(tr("The plan runs these commands: {commands}").format(commands=commands))
        card = CostCard()
        remarks = RemarkList(tr("Warnings"))
        self.put_above(card, remarks)
        card.show_estimate(state.draft, settings)
        remarks.show_items(warnings)
        self.cancel.setFocus()


class PlanPage(Page):
    """The page that edits a plan, shows its problems and starts it."""

    started = Signal(object)  # the confirmed SetupPlan
    left = Signal()  # the user returned to the running set-up without changing its plan

    def __init__(self, context: CoordinatorContext, form: PlanForm | None = None) -> None:
        super().__init__()
        self._context = context
        # AWS or a host can be slow, and must not delay other jobs
        self._checker = context.separate_worker(self)
        self.state = PlanState(new_draft(context.places, context.clock()))
        self._to_start: PlanDraft | None = None  # Start was clicked, and waits for the checks
        self._listed: object = None  # the region and profile whose clusters are suggested
        self.form = form or PlanForm(self.state)
        self.form.edited.connect(lambda draft: self._render(self.state.with_draft(draft)))
        self.form.settled.connect(lambda: self._check(self.state))
        self.form.authorities_asked.connect(self._open_authorities)
        self._lay_out()
        context.settings_changed.connect(lambda: self._render(self.state))
        self.show_plan(None)

    @property
    def draft(self) -> PlanDraft:
        return self.state.draft

    def _lay_out(self) -> None:
        self.headline, self.error = Heading(), MessageBar()
        self.open_button = button(tr("Open plan..."), self._on_open)
        self.save_button = button(tr("Save plan..."), self._on_save)
        self.cost = CostCard(button(tr("Price..."), self._on_price, role="link"))
        self.remarks = RemarkList(tr("Before you start"))
        self.needs, self.results = RemarkList(tr("You will need")), RemarkList(tr("Checked"))
        self._rule = Rule()
        parts = (self.cost, self.remarks, self._rule, self.needs, self.results, None)
        self._summary = vbox(None, *parts, spacing=10)
        self._check_status = Label(role="small", wrap=True)
        self.check_button = button(tr("Check now"), self._on_check, role="link")
        line = hbox(self._check_status, self.check_button, grows=0)
        self._check_row = widget_of(vbox(None, Rule(), line, spacing=6))
        self._side = Surface()
        vbox(self._side, ScrollArea(self._summary), self._check_row, margin=12, grows=0)
        self._status = Label(role="strong", wrap=True), Label(role="small", wrap=True)
        self.back = button(tr("Back to progress"), self.left.emit)
        self.start_button = button("", self._on_start)
        footer = EdgeFrame("footer")
        state = vbox(None, *self._status, spacing=0)
        buttons = (self.back, self.start_button)
        note = Icon("note", lambda: colours().muted, 18)
        self._footer = hbox(note, state, *buttons, spacing=10, grows=1)
        footer.setLayout(self._footer)
        title = hbox(self.headline, self.open_button, self.save_button, grows=0)
        columns = hbox(ScrollArea(self.form), self._side, spacing=GAP, grows=0)
        self._body = vbox(None, title, self.error, columns, spacing=12, grows=2)
        vbox(self, self._body, footer, spacing=0, grows=0)

    def resizeEvent(self, event: QResizeEvent) -> None:
        side = SIDE_WIDTH if self.width() >= scaled(_ROOMY) else _NARROW_SIDE
        self._side.setFixedWidth(min(scaled(side), round(self.width() * SIDE_SHARE)))
        margin = max(24, (self.width() - scaled(_WIDEST)) // 2)
        self._body.setContentsMargins(margin, 14, margin, 14)
        self._footer.setContentsMargins(margin, 8, margin, 8)
        super().resizeEvent(event)

    def focusNextPrevChild(self, next: bool) -> bool:  # noqa: A002 - Qt's name
        """Update the Tab order first, because chips and remarks are created during editing."""
        first = (self.headline, self.open_button, self.save_button, self.error)
        inner = (*reading_order(self.form.column), *reading_order(self._summary))
        set_tab_order((*first, *inner, self.check_button, self.back, self.start_button))
        return super().focusNextPrevChild(next)

    # --- Choosing what to edit ---

    def start(self) -> None:
        self.headline.begin()

    def show_plan(
        self,
        plan: SetupPlan | None,
        facts: SetupFacts | None = None,
        *,
        can_leave: bool = False,
    ) -> None:
        """Show the default plan, or the plan of a running set-up.

        Whatever ``facts`` shows to be done already cannot be changed.
        """
        blank = new_draft(self._context.places, self._context.clock(), self.draft.authorities)
        self.back.setVisible(can_leave)
        self.show_draft(blank)
        if plan is None:
            self.read_authorities()
            return

        first = draft_of(plan, blank)

        def show(draft: PlanDraft) -> None:
            if self.state.running is first:  # otherwise another plan was shown in the meantime
                self._render(PlanState(draft, draft, facts).with_draft(draft))

        self._render(PlanState(first, first, facts).with_draft(first))
        self._load(lambda: plan, show)  # the set-up may have created its CA by now

    def show_draft(self, draft: PlanDraft) -> None:
        """Show a draft that has not been started, such as one from an earlier version."""
        self.error.show_error(None)
        self._render(PlanState(draft))

    def use_connection(self, connection: Connection) -> None:
        """Propose to set up the existing cluster that a connection leads to."""
        self._check(PlanState(self.draft.with_connection(connection)))

    def _load(self, read: Callable[[], SetupPlan], show: Callable[[PlanDraft], None]) -> None:
        context = self._context
        list_authorities = self._authority_lister()

        def job() -> PlanDraft:
            blank = new_draft(context.places, context.clock(), list_authorities())
            return draft_of(read(), blank)

        context.worker.run(job, show, self.error.fail)

    def _on_open(self) -> None:
        def show(draft: PlanDraft) -> None:
            self.error.show_error(None)
            self._check(PlanState(draft, is_from_file=True))
            if self.state.custom_commands():
                self.form.host_settings.set_open(True)

        if path := ask_file(self, tr("Open a plan"), tr("Plans (*.toml);;All files (*)")):
            self._load(lambda: open_plan(path), show)

    def _on_save(self) -> None:
        if not self._commit_names():
            return
        if path := ask_new_file(self, tr("Save the plan"), PLAN_FILE):
            draft = self.draft
            message = tr("Saved to {path}").format(path=path)
            self.error.show_error(None)
            self._context.worker.run(
                lambda: save_plan(draft.plan(), path),
                lambda _none: self.status_changed.emit(message),
                self.error.fail,
            )

    def _on_price(self) -> None:
        PriceDialog(self._context, self).open()

    # --- Issuing CAs ---

    def _authority_lister(self) -> Callable[[], Sequence[CaInfo]]:
        dependencies = self._context.setup_dependencies
        return lambda: (
            authority_manager(dependencies).inventory().ca_infos if dependencies else ()
        )

    def read_authorities(self, *, chooses_new: bool = False) -> None:
        def show(authorities: Sequence[CaInfo]) -> None:
            self._render(self.state.with_authorities(authorities, chooses_new=chooses_new))

        self._context.worker.run(self._authority_lister(), show, self.error.add_error)

    def _open_authorities(self, imports: bool) -> None:
        if dependencies := self._context.setup_dependencies:
            reload = partial(self.read_authorities, chooses_new=imports)
            dialog = AuthoritiesDialog(self._context, dependencies, reload, self)
            dialog.open()
            if imports:
                dialog.bring.click()

    # --- Read-only checks ---

    def _on_check(self) -> None:
        self._listed = None
        self._check(replace(self.state, outcome=None, is_from_file=False))

    def _check(self, state: PlanState) -> None:
        """Show a state, and start its checks unless they are current or already running."""
        draft = state.draft
        dependencies = self._context.setup_dependencies
        session = self._context.state
        lists = draft.where is ClusterLocation.EXISTING and not (
            draft.is_rehearsal or state.running
        )
        if dependencies and lists and self._listed != (draft.region, draft.profile):
            self._listed = draft.region, draft.profile
            self._checker.run(
                lambda: [cluster.cluster_id for cluster in list_clusters(draft, dependencies)],
                self.form.cluster_id.suggest,
                ignore,  # the check of AWS access reports the same error
            )
        if dependencies and state.needs_checks and state.inputs != state.pending:
            is_connected = self._context.connection == draft.connection()
            keys = (
                session.cluster_state.keys
                if isinstance(session, LoggedIn) and is_connected
                else ()
            )
            self._render(state := replace(state, pending=state.inputs))
            self._checker.run(  # only now, because a running job slows down rendering
                partial(state.run_checks, dependencies, keys), self._take, self.error.fail
            )
        elif state is not self.state:
            self._render(state)

    def _take(self, outcome: PlanCheckResults) -> None:
        resumes = self._to_start is self.draft and outcome.inputs == self.state.inputs
        self._render(self.state.with_outcome(outcome))
        if resumes and self.isVisible():
            self._on_start()

    # --- Starting ---

    def _commit_names(self) -> bool:
        """Add names that were typed without Enter. Returns False if one is invalid."""
        invalid = [chips for chips in self.form.chips.values() if not chips.commit()]
        for chips in invalid:
            chips.field.setFocus()
        return not invalid

    def _on_start(self) -> None:
        self._to_start = None
        if not (self._commit_names() and self.state.can_start):
            return
        self._check(replace(self.state, is_from_file=False))
        if self.state.needs_checks:
            self._to_start = self.draft
            return
        dialog = StartDialog(self.state, self._context.settings, self)
        draft = self.draft
        dialog.accepted.connect(lambda: self.started.emit(draft.plan()))
        dialog.open_for(dialog.succeed)

    def _render(self, state: PlanState) -> None:
        self.state, is_running = state, state.running is not None
        self.form.show_state(state)
        self.headline.show_text(tr("Set-up plan") if is_running else tr("Plan the set-up"))
        self.open_button.setHidden(is_running)
        self.cost.show_estimate(state.draft, self._context.settings)
        self.remarks.show_items(state.findings(Verdict.STOP, Verdict.DOUBT))
        self._rule.setHidden(not self.remarks.items)
        self.needs.show_items(review.needs(state.draft))
        self.results.show_items(state.findings(Verdict.GOOD))
        self._check_status.show_text(translate(state.check_status()))
        self.check_button.setText(tr("Check again") if state.is_checked else tr("Check now"))
        self.check_button.setEnabled(state.inputs is not None)
        self._check_row.setHidden(state.draft.is_rehearsal and state.inputs is None)
        for label, text in zip(self._status, state.status(), strict=True):
            label.show_text(translate(text))
        warns = state.can_start and state.findings(Verdict.DOUBT)
        set_property(self.start_button, "role", "doubt" if warns else "primary")
        self.start_button.setText(translate(state.start_label()))
        self.start_button.setEnabled(state.can_start)
        self.start_button.setAccessibleDescription(self._status[1].text())
