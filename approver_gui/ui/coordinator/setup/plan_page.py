# SPDX-License-Identifier: Apache-2.0
"""The Plan page, on which the whole set-up is decided before anything is created."""

import shlex
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal

from PySide6.QtCore import QLocale, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony.ceremony import LoggedIn
from approver_gui.flows.cluster_connection import TOOL, Connection
from approver_gui.flows.setup import plan_checks, plan_review
from approver_gui.flows.setup.cost import hsm_words, price_of
from approver_gui.flows.setup.facts import Facts
from approver_gui.flows.setup.flow import CaInfo, authority_manager
from approver_gui.flows.setup.plan import SetupPlan
from approver_gui.flows.setup.plan_checks import PlanCheck, check_inputs
from approver_gui.flows.setup.plan_draft import PLAN_FILE, PlanDraft, Where, draft_of, new_draft
from approver_gui.flows.setup.plan_review import CostEstimate, NeedKind, PlanRemark, Topic
from approver_gui.flows.setup.plan_writer import open_plan, save_plan
from approver_gui.signing.checks import Verdict
from approver_gui.ui.blocks import GAP, SIDE_SHARE, SIDE_WIDTH, Rule, Surface
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.coordinator.setup.authority_dialogs import AuthoritiesDialog
from approver_gui.ui.coordinator.setup.dialogs import PriceDialog
from approver_gui.ui.coordinator.setup.plan_form import PlanForm
from approver_gui.ui.dialogs import TaskDialog, ask_file, ask_new_file
from approver_gui.ui.layouts import (
    FlowLayout,
    clear,
    hbox,
    marked,
    reading_order,
    set_tab_order,
    vbox,
    widget_of,
)
from approver_gui.ui.page_stack import ScrollArea, scaled
from approver_gui.ui.panels import EdgeFrame, MessageBar
from approver_gui.ui.theme import colours, language_of, tr, translate
from approver_gui.ui.widgets import Heading, Icon, Label, button, set_property
from approver_gui.ui.window import Page
from approver_gui.ui.worker import Worker, ignore

Row = tuple[str, str, str]
"""An entry of the side card: its icon's name, its title and its text."""
_NARROW_SIDE, _ROOMY, _WIDEST = 288, 1100, 1280
"""The side card's width on a page narrower than _ROOMY, and the content's maximum width."""
_NEED_ICONS = {NeedKind.PEOPLE: "people", NeedKind.DRIVE: "usb", NeedKind.FILE: "file"}


class RemarkList(QWidget):
    """A titled list of remarks that is hidden while it is empty."""

    def __init__(self, title: str) -> None:
        super().__init__()
        self.rows: tuple[Row, ...] = ()
        self._list = vbox()
        vbox(self, Label(title, role="strong", wrap=True), self._list)

    def show_rows(self, rows: Sequence[Row]) -> None:
        self.setHidden(not rows)
        if tuple(rows) == self.rows:
            return
        self.rows = tuple(rows)
        clear(self._list)
        kinds = {"stop": tr("Problem"), "doubt": tr("Warning")}
        for mark, title, text in rows:
            label = Label(title, role="strong" if text else "", wrap=True, focus=True)
            label.setAccessibleDescription(". ".join(filter(None, (kinds.get(mark), text))))
            details = (Label(text, role="small", wrap=True),) if text else ()
            content = vbox(None, label, *details, spacing=0)
            self._list.addWidget(widget_of(marked(Icon(mark, size=18), content)))


class CostCard(Surface):
    """The estimated monthly cost."""

    def __init__(self, *more: QWidget) -> None:
        super().__init__("tint")
        self._amount, self._unit = Label(role="headline", focus=True), Label(role="muted")
        self._basis = Label(role="small", wrap=True)
        caption = FlowLayout(Label(tr("Estimated cost"), role="small"), *more, apart=len(more))
        amount = FlowLayout(self._amount, self._unit)
        vbox(self, caption, amount, self._basis, spacing=0, margin=(12, 8, 12, 10))

    def show_estimate(self, estimate: CostEstimate, language: str) -> None:
        price, locale = estimate.price, QLocale(language_of(language))
        if locale.language() is not QLocale.Language.German:
            locale = QLocale("en")
        amount = f"{price.currency} {locale.toString(int(estimate.per_month))}"
        hourly = price.per_hsm_hour + Decimal("0.00")  # at least two decimal places
        basis = tr("{hsms} at {currency} {price} per hour each").format(
            hsms=translate(hsm_words(estimate.hsms)),
            currency=price.currency,
            price=f"{hourly:f}".replace(".", locale.decimalPoint()),
        )
        if not estimate.is_real:
            basis = tr("A real cluster would cost {amount} per month.").format(amount=amount)
        self._amount.show_text(amount if estimate.is_real else tr("Free"))
        self._unit.show_text(tr("per month") if estimate.is_real else "")
        self._basis.show_text(basis)
        self._amount.setAccessibleDescription(f"{self._unit.text()} {basis}".strip())
        self.setToolTip(translate(price.words()))


class StartDialog(TaskDialog):
    """A dialog that confirms a plan's cost, its warnings and the commands that it runs."""

    has_badge = False  # the window's session may belong to another cluster

    def __init__(
        self, draft: PlanDraft, cost: CostEstimate, warnings: Sequence[Row], page: "PlanPage"
    ) -> None:
        texts = tr("Start the set-up?"), tr("Start")
        if page.running:
            texts = tr("Change the plan?"), tr("Apply changes")
        super().__init__(*texts, page, role="doubt" if warnings else "primary")
        card, remarks = CostCard(), RemarkList(tr("Warnings"))
        if cost.is_real:
            self.note(tr("AWS charges for each HSM by the hour until you delete it."))
        if cost.is_real and (draft.tool != TOOL or draft.host.prefix):
            commands = ", ".join(filter(None, (draft.tool, shlex.join(draft.host.prefix))))
            self.note(tr("The plan runs these commands: {commands}").format(commands=commands))
        self.put_above(card, remarks)
        card.show_estimate(cost, page.context.settings.language)
        remarks.show_rows(warnings)
        self.cancel.setFocus()


class PlanPage(Page):
    """The page that edits a plan, shows its problems and starts it."""

    started = Signal(object)  # the confirmed SetupPlan
    left = Signal()  # the user returned to the running set-up without changing its plan

    def __init__(self, context: CoordinatorContext) -> None:
        super().__init__()
        self.context = context
        self._checker = Worker(self)  # AWS or a host can be slow, and must not delay other jobs
        self._checker.crashed.connect(context.worker.crashed)
        self.draft = new_draft(context.places, context.clock())
        self.running: PlanDraft | None = None  # the plan of the set-up in progress
        self._done: Facts | None = None
        self._remarks: dict[Verdict, tuple[PlanRemark, ...]] = {}
        self._checks: tuple[PlanCheck, ...] = ()
        self._checked: object = None  # the inputs that ``_checks`` are valid for
        self._pending: object = None  # the inputs of the latest unfinished checks
        self._wants_start = self._is_from_file = False
        self._listed: object = None  # the region and profile whose clusters are suggested
        self.form = PlanForm(self.draft)
        self.form.edited.connect(self._show)
        self.form.settled.connect(self._check)
        self.form.authorities_asked.connect(self._open_authorities)
        self._lay_out()
        context.settings_changed.connect(self._render)
        self.show_plan(None)

    def _lay_out(self) -> None:
        self.headline, self.error = Heading(), MessageBar()
        self.open_button = button(tr("Open plan..."), self._on_open)
        self.save_button = button(tr("Save plan..."), self._on_save)
        self._price = button(tr("Price..."), self._on_price, role="link")
        self.cost = CostCard(self._price)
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
        self._state = Label(role="strong", wrap=True), Label(role="small", wrap=True)
        self.back = button(tr("Back to progress"), self.left.emit)
        self.start_button = button("", self._on_start)
        footer = EdgeFrame("footer")
        state = vbox(None, *self._state, spacing=0)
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
        self, plan: SetupPlan | None, facts: Facts | None = None, *, can_leave: bool = False
    ) -> None:
        """Show the default plan, or the plan of a running set-up.

        Whatever ``facts`` shows to be done already cannot be changed.
        """
        blank = new_draft(self.context.places, self.context.clock(), self.draft.authorities)
        self.back.setVisible(can_leave)
        self.show_draft(blank)
        if plan is None:
            self._read_authorities()
            return

        def show(draft: PlanDraft) -> None:
            if self.running is first:  # otherwise another plan was shown in the meantime
                self.running = draft
                self._show(draft)

        self._done = facts
        self.running = first = draft_of(plan, blank)
        self._show(first)
        self._load(lambda: plan, show)  # the set-up may have created its CA by now

    def show_draft(self, draft: PlanDraft) -> None:
        """Show a draft that has not been started, such as one from an earlier version."""
        self.running = self._done = self._checked = self._pending = None
        self._is_from_file = False
        self.error.show_trouble(None)
        self._show(draft)

    def use_connection(self, connection: Connection) -> None:
        """Propose to set up the existing cluster that a connection leads to."""
        if self.running is None:
            self._show(self.draft.with_connection(connection))
            self._check()

    def _load(self, read: Callable[[], SetupPlan], show: Callable[[PlanDraft], None]) -> None:
        context, list_authorities = self.context, self._authority_lister()

        def job() -> PlanDraft:
            blank = new_draft(context.places, context.clock(), list_authorities())
            return draft_of(read(), blank)

        context.worker.run(job, show, self.error.fail)

    def _on_open(self) -> None:
        def show(draft: PlanDraft) -> None:
            self.show_draft(draft)
            self._is_from_file = True
            if draft.tool != TOOL or draft.host.prefix:  # show the programs that it would run
                self.form.host_settings.set_open(True)
            self._check()

        if path := ask_file(self, tr("Open a plan"), tr("Plans (*.toml);;All files (*)")):
            self._load(lambda: open_plan(path), show)

    def _on_save(self) -> None:
        if not self._commit_names():
            return
        if path := ask_new_file(self, tr("Save the plan"), PLAN_FILE):
            draft, message = self.draft, tr("The plan was saved to {path}").format(path=path)
            self.error.show_trouble(None)
            self.context.worker.run(
                lambda: save_plan(draft.plan(), path),
                lambda _none: self.said.emit(message),
                self.error.fail,
            )

    def _on_price(self) -> None:
        PriceDialog(self.context, self).open()

    # --- Issuing CAs ---

    def _authority_lister(self) -> Callable[[], Sequence[CaInfo]]:
        ports = self.context.office
        return lambda: authority_manager(ports).inventory().cards if ports else ()

    def _read_authorities(self, *, chooses_new: bool = False) -> None:
        def show(authorities: Sequence[CaInfo]) -> None:
            known = {ca_info.name for ca_info in self.draft.authorities}
            added = [ca_info.name for ca_info in authorities if ca_info.name not in known]
            draft = self.draft.with_authorities(authorities)
            is_open = Topic.AUTHORITY not in plan_review.locked_topics(self._done)
            if chooses_new and added and is_open:
                draft = draft.with_existing_authority(added[0])
            self._show(draft)

        self.context.worker.run(self._authority_lister(), show, self.error.show_trouble)

    def _open_authorities(self, imports: bool) -> None:
        def reload() -> None:
            self._read_authorities(chooses_new=imports)

        if ports := self.context.office:
            dialog = AuthoritiesDialog(self.context, ports, reload, self)
            dialog.open()
            if imports:
                dialog.bring.click()

    # --- Read-only checks ---

    def _on_check(self) -> None:
        self._checked = self._pending = self._listed = None
        self._is_from_file = False
        self._check()

    def _needs_inspection(self) -> bool:
        """Return whether the draft's cluster should be queried for its users and key.

        A plan file chooses which program runs as cloudhsm-cli, so opening one is not enough.
        """
        draft, file = self.draft, self.draft.embedded_file
        exists = file.is_file() if file else draft.where is Where.EXISTING
        return exists and self.running is None and not self._is_from_file

    def _inputs(self) -> object:
        inputs = check_inputs(self.draft)
        inspects = self._needs_inspection()
        return (
            (inputs, inspects) if inputs and (inspects or not self.draft.is_rehearsal) else None
        )

    def _check(self) -> None:
        """Start the checks, unless their inputs are incomplete or have not changed."""
        draft, ports, inputs = self.draft, self.context.office, self._inputs()
        if ports is None:
            return
        lists = draft.where is Where.EXISTING and not (draft.is_rehearsal or self.running)
        if lists and self._listed != (draft.region, draft.profile):
            self._listed = draft.region, draft.profile
            self._checker.run(
                lambda: [item.cluster_id for item in plan_checks.list_clusters(draft, ports)],
                lambda names: self.form.suggest(self.form.cluster_id, names),
                ignore,  # the check of AWS access reports the same error
            )
        if inputs in (None, self._checked, self._pending):
            return
        self._pending, inspects = inputs, self._needs_inspection()

        state = self.context.state
        is_connected = self.context.connection == draft.connection()
        keys = state.survey.keys if isinstance(state, LoggedIn) and is_connected else ()

        def job() -> tuple[PlanDraft | None, tuple[PlanCheck, ...]]:
            inspected = plan_checks.inspect_cluster(draft, ports, keys) if inspects else None
            return inspected, plan_checks.check_plan(inspected or draft, ports)

        def failed(error: ApproverError) -> None:
            self._take_checks(
                inputs, None, (PlanCheck(error.title, Verdict.STOP, error.detail),)
            )

        self._checker.run(job, lambda result: self._take_checks(inputs, *result), failed)
        self._render()

    def _take_checks(
        self, inputs: object, inspected: PlanDraft | None, checks: tuple[PlanCheck, ...]
    ) -> None:
        if inputs != self._pending:
            return
        draft, wants_start, self._pending = self.draft, self._wants_start, None
        if inputs == self._inputs():
            self._checked, self._checks = inputs, checks
            if inspected and inspected.facts:
                # Keep the people if the user has already entered some.
                attach = draft.with_facts if draft.crypto_users else draft.prefilled
                draft = attach(inspected.facts, inspected.keys)
        self._wants_start = False
        self._show(draft)
        if wants_start and self.isVisible() and self.start_button.isEnabled():
            self._on_start()

    # --- Starting ---

    def _commit_names(self) -> bool:
        """Add names that were typed without Enter. Returns False if one is invalid."""
        invalid = [chips for chips in self.form.chips.values() if not chips.commit()]
        for chips in invalid:
            chips.field.setFocus()
        return not invalid

    def _on_start(self) -> None:
        if not self._commit_names() or self._rows(Verdict.STOP):
            return
        self._is_from_file = False
        self._check()
        self._wants_start = self._inputs() not in (None, self._checked)
        if self._wants_start:
            return
        draft = self.draft
        dialog = StartDialog(draft, self._estimate(), self._rows(Verdict.DOUBT), self)
        dialog.accepted.connect(lambda: self.started.emit(draft.plan()))
        dialog.open_for(dialog.succeed)

    # --- Display ---

    def _show(self, draft: PlanDraft) -> None:
        if self._done and self._done.cluster_id:
            with suppress(ValueError):  # the connection is being edited
                draft = draft.with_facts(self._done)
        self._wants_start = self._wants_start and draft == self.draft
        self.draft = draft
        self._render()

    def _estimate(self) -> CostEstimate:
        return plan_review.estimate(self.draft, price_of(self.context.settings))

    def _rows(self, verdict: Verdict) -> list[Row]:
        """Return the remarks and current check results that have a verdict."""
        checks = self._checks if self._checked and self._checked == self._inputs() else ()
        items: list[PlanRemark | PlanCheck] = [*self._remarks.get(verdict, ())]
        items += (check for check in checks if check.verdict is verdict)
        return [(verdict.value, translate(item.title), translate(item.text)) for item in items]

    def _render(self) -> None:
        draft, running = self.draft, self.running
        self._remarks = {
            Verdict.DOUBT: plan_review.advice(draft),
            Verdict.STOP: plan_review.problems(draft),
        }
        problems, warnings = self._rows(Verdict.STOP), self._rows(Verdict.DOUBT)
        self.form.show_draft(draft, self._done)
        marks = {
            item.topic: key.value for key, items in self._remarks.items() for item in items
        }
        for topic, icon in self.form.marks.items():
            icon.draw(marks.get(topic, "good"))
        self.headline.show_text(tr("Set-up plan") if running else tr("Plan the set-up"))
        self.open_button.setHidden(running is not None)
        self.cost.show_estimate(self._estimate(), self.context.settings.language)
        self.remarks.show_rows([*problems, *warnings])
        self._rule.setHidden(not self.remarks.rows)
        needs = plan_review.needs(draft)
        self.needs.show_rows(
            [(_NEED_ICONS[need.kind], translate(need.text), "") for need in needs]
        )
        self.results.show_rows(self._rows(Verdict.GOOD))
        self._render_checks()
        self._render_footer(len(problems), len(warnings))

    def _render_checks(self) -> None:
        inputs = self._inputs()
        is_checked = inputs is not None and inputs == self._checked
        status = tr("AWS, host and root files not checked yet")
        if is_checked:
            status = tr("Checked without changing anything")
        elif inputs is not None and inputs == self._pending:
            status = tr("Checking...")
        self._check_status.show_text(status)
        self.check_button.setText(tr("Check again") if is_checked else tr("Check now"))
        self.check_button.setEnabled(inputs is not None)
        self._check_row.setHidden(self.draft.is_rehearsal and inputs is None)

    def _render_footer(self, problems: int, warnings: int) -> None:
        draft, running = self.draft, self.running
        title, text = tr("Nothing has been created yet."), tr("A rehearsal costs nothing.")
        if not draft.is_rehearsal:
            text = tr("Charges begin when the set-up creates the first HSM.")
        if draft.where in (Where.EXISTING, Where.WITHOUT_AWS) or draft.known:
            title, text = (
                tr("Nothing has been changed yet."),
                tr("Completed steps are skipped."),
            )
        label = {0: tr("Start..."), 1: tr("Start with 1 warning...")}.get(
            warnings, tr("Start with {count} warnings...").format(count=warnings)
        )
        if running:
            title, label = tr("The set-up has started."), tr("Apply changes...")
            text = tr("Settings for completed steps can no longer be changed.")
        if problems:
            text = tr("Correct the problems first.")
        if self.context.office is None:
            problems, text = 1, tr("This window cannot set up a cluster.")
        for state, words in zip(self._state, (title, text), strict=True):
            state.show_text(words)
        is_unchanged = running is not None and running == replace(
            draft, facts=None, inspected=None, authorities=running.authorities
        )
        self.start_button.setText(label if running or not problems else tr("Start..."))
        self.start_button.setEnabled(not (problems or is_unchanged))
        self.start_button.setAccessibleDescription(text)
        set_property(
            self.start_button, "role", "doubt" if warnings and not problems else "primary"
        )
