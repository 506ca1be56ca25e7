# SPDX-License-Identifier: Apache-2.0
"""The list of who approved what, and the report on one operation."""

import re
from collections.abc import Callable, Iterable, Sequence
from datetime import UTC, date
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QHideEvent, QShortcut, QShowEvent
from PySide6.QtWidgets import QButtonGroup, QHeaderView, QLineEdit, QWidget

from approver_gui.features.evidence.history import (
    MAX_SETTLING_REASON_CHARACTERS,
    PastOperation,
    PastPolicyChange,
    open_questions,
    settle,
)
from approver_gui.features.evidence.period import ExportPeriod
from approver_gui.features.evidence.report import Report
from approver_gui.features.evidence.ui.report_view import ReportView
from approver_gui.flows.ceremony.operations.signatures import StoredSignature
from approver_gui.flows.ceremony.receipts import ENDING
from approver_gui.flows.user_files import write_and_record
from approver_gui.journal import JournalEvent
from approver_gui.text import Figures, Sentence
from approver_gui.ui.controls.blocks import MoreMenu, icon_button
from approver_gui.ui.controls.dialogs import (
    TaskDialog,
    ask_new_file,
)
from approver_gui.ui.controls.fields import FilterField
from approver_gui.ui.controls.layouts import hbox, vbox, widget_of
from approver_gui.ui.controls.page_stack import PageStack, scaled
from approver_gui.ui.controls.panels import MessageBar, MessagePanel, empty_panel
from approver_gui.ui.controls.tables import (
    APART,
    ICON_PX,
    Column,
    Table,
    TableToolBar,
    verdict_column,
)
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import Label, RadioButton, button
from approver_gui.ui.controls.worker import Worker
from approver_gui.ui.coordinator.context import CoordinatorContext

# --- Recording an unknown outcome ---

DONE = 1
NOT_DONE = 2


class RecordOutcomeDialog(TaskDialog):
    """A dialog for recording the actual outcome of an operation, with the reason.

    It lists the checks to perform first.
    """

    def __init__(self, what: str, checks: Sequence[Sentence], parent: QWidget | None) -> None:
        super().__init__(tr("What was the outcome?"), tr("Record outcome"), parent)
        self.note(what)
        text = tr(
            "First check the following, in order. Recording the outcome does not execute"
            " anything."
        )
        self.note(text)
        for number, check in enumerate(checks, 1):
            self.note(f"{number}.  {translate(check)}")
        self._answers = QButtonGroup(self)
        for button_id, text in (
            (DONE, tr("It was executed")),
            (NOT_DONE, tr("It was not executed")),
        ):
            answer = RadioButton(text)
            self._answers.addButton(answer, button_id)
            self.put_above(answer)
        self._answers.idToggled.connect(lambda _id, _on: self.refresh())
        self.reason = QLineEdit(maxLength=MAX_SETTLING_REASON_CHARACTERS)
        self.unsaved_fields = (self.reason,)
        self.field(tr("What you checked and what you found"), self.reason)

    def is_complete(self) -> bool:
        return self._answers.checkedId() > 0 and bool(self.reason.text().strip())

    def entered_values(self) -> tuple[int, str]:
        return self._answers.checkedId(), self.reason.text()


# --- The list of operations ---

_LINES = 2  # of text in a row
_WHAT, _AMOUNT, _REJECTED_BY = 2, 3, 5
_ID, _REASON = 7, 6  # The report also has these, so they are hidden if space is short.
_DAY_DIGITS = 21
_AMOUNT_HEADING = re.compile(r"(?i)^(\S+) (amount|betrag)$")  # It repeats the column's title.


class DayField(FilterField):
    """One end of a range of UTC dates. It is ignored unless it contains a whole date."""

    def __init__(self, placeholder: str, name: str, changed: Callable[[], None]) -> None:
        super().__init__(placeholder, changed, name)
        self.setToolTip(tr("A date in the form 2026-03-31"))
        self.setFixedWidth(_DAY_DIGITS * self.fontMetrics().horizontalAdvance("0"))

    @property
    def day(self) -> date | None:
        try:
            return date.fromisoformat(self.text().strip())
        except ValueError:
            return None

    @property
    def is_invalid(self) -> bool:
        return bool(self.text().strip()) and self.day is None


class HistoryView(QWidget):
    """A list of past operations, which gives way to the report on the one that is opened.

    The ``report`` callback builds the report in the worker thread. The actions that save or
    print the list and the selected operation are added to ``menu``.
    """

    status_changed = Signal(str)
    settled = Signal()  # the user has recorded a ceremony's outcome
    signature_asked = Signal(object)  # save this StoredSignature

    def __init__(
        self,
        worker: Worker,
        context: CoordinatorContext,
        report: Callable[[PastOperation], Report],
        menu: MoreMenu,
    ) -> None:
        super().__init__()
        self._worker = worker
        self._journal = context.journal
        self._report = report
        self._operations: Sequence[PastOperation] = ()
        self.questions: Sequence[PastOperation] = ()  # operations whose outcome is unknown
        self._chosen = self._wanted = self._offered = ""
        self._follows_newest = True  # False while the user may be reading a report
        self._show = button(tr("Show what to check"), self._show_open)
        self.settle = button(tr("Record outcome..."), self._on_settle)
        self._open = MessagePanel("stop", buttons=(self._show, self.settle))
        self.gap = MessagePanel("doubt")
        self.message_bar = MessageBar()
        self.table = _table()
        self.rows = self.table.rows
        self.table.on_row_changed(self._choose)
        self.open_report = button(tr("Open this operation"), self._open_report, role="primary")
        self.table.activated.connect(self.open_report.click)
        self.first_day = DayField(tr("From YYYY-MM-DD"), tr("First day"), self._list_operations)
        self.last_day = DayField(tr("To YYYY-MM-DD"), tr("Last day"), self._list_operations)
        self._date_hint = Label(role="doubt", wrap=True)
        self._date_hint.hide()
        rule = tr(
            "As in an export, these days are in UTC, and refer to when an operation was"
            " executed or rejected."
        )
        self._date_rule = Label(rule, role="muted", wrap=True)
        self._date_rule.hide()
        self._listed: Sequence[PastOperation] | None = None  # before the dates were applied
        self.bar = TableToolBar(self.table, "operations", self.first_day, self.last_day)
        self.bar.arranged.connect(self._select_chosen)
        self.bar.report_to(self.status_changed, self.message_bar)
        tools = hbox(self.bar, self.open_report, grows=0)
        hints = (self._date_hint, self._date_rule)
        self._list = widget_of(vbox(None, tools, *hints, self.table, spacing=8, grows=3))
        self._store = context.signature_store
        self._signature: StoredSignature | None = None  # of the selected ceremony
        self._receipt: bytes | None = None
        self.report = ReportView(worker, context, self.message_bar)
        self.report.status_changed.connect(self.status_changed)
        self.back = icon_button("back", tr("Back to operations"), self._show_list, role="link")
        self._opened = widget_of(vbox(None, hbox(self.back, None), self.report, grows=1))
        escape = QShortcut(Qt.Key.Key_Escape, self._opened, self._show_list)
        escape.setContext(Qt.ShortcutContext.WidgetWithChildrenShortcut)
        self._views = PageStack(self._list, self._opened)
        self._add_actions(menu)
        text = tr(
            "Every operation appears here with a report of who requested it, who approved or"
            " rejected it, and the outcome."
        )
        self._empty = empty_panel(tr("No operations yet"), text)
        self._below = vbox(None, None)
        parts = (self._open, self.gap, self.message_bar, self._views, self._empty, self._below)
        vbox(self, *parts, spacing=16, margin=(24, 12, 24, 12), grows=3)
        self._render()

    def _add_actions(self, menu: MoreMenu) -> None:
        self.save_list = menu.add_button(self.bar.export_button)
        self.save_list.setText(tr("Save list as CSV..."))
        menu.menu.addSeparator()
        self.save_pdf = menu.add(tr("Save report as PDF..."), lambda: self.report.save("pdf"))
        self.save_html = menu.add(
            tr("Save report as HTML..."), lambda: self.report.save("html")
        )
        self.print_report = menu.add(tr("Print report..."), self.report.print_report)
        self.save_signature = menu.add(
            tr("Save the signature..."), lambda: self.signature_asked.emit(self._signature)
        )
        self.save_receipt = menu.add(tr("Save receipt..."), self._on_save_receipt)

    def show_history(self, chapters: Sequence[PastOperation]) -> None:
        self.message_bar.add_error(None, cause="history")
        newest = self._operations[0].id if self._operations else ""
        if self._follows_newest and chapters and chapters[0].id != newest:
            self._wanted = chapters[0].id
        if self.isVisible():
            self._follows_newest = False
        self._operations, self.questions = chapters, open_questions(chapters)
        self._render()

    def choose(self, ceremony_id: str) -> None:
        """Open the report on a ceremony, clearing any filter that could hide it."""
        self._wanted = ceremony_id  # it may appear only after the journal is reloaded
        self._follows_newest = False
        for field in (self.bar.filter, self.first_day, self.last_day):
            field.clear()
        self._render()
        self._open_report()

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._render_actions()

    def hideEvent(self, event: QHideEvent) -> None:
        super().hideEvent(event)
        if not event.spontaneous():  # A minimised window keeps its open report.
            self._follows_newest = True
            self._views.setCurrentWidget(self._list)
            self._render_actions()

    def _open_report(self) -> None:
        self._views.setCurrentWidget(self._opened)
        self.report.paper.setFocus()

    def _show_list(self) -> None:
        self._views.setCurrentWidget(self._list)
        self.table.setFocus()

    def _show_open(self) -> None:
        self.choose(self.questions[0].id)

    def _on_settle(self) -> None:
        chosen = self._shown()
        if chosen is None or not chosen.checks:
            return
        dialog = RecordOutcomeDialog(translate(chosen.what), chosen.checks, self)

        def keep(result: tuple[int, str]) -> None:
            answer, reason = result
            note = partial(settle, self._journal, chosen.id, reason, was_done=answer == DONE)
            self._worker.run(note, dialog.succeed, dialog.fail)

        dialog.accepted.connect(self.settled)
        dialog.open_for(keep)

    def _choose(self) -> None:
        if current := self.table.current():
            self._chosen = current.id
            self._render_report()

    def _render(self) -> None:
        questions = self.questions
        text = tr("Operations with an unknown outcome: {count}. These include: {what}").format(
            count=len(questions),
            what="; ".join(translate(operation.what) for operation in questions[:3]),
        )
        self._open.show_or_hide(text if questions else "")
        self._views.setVisible(bool(self._operations))
        self._empty.setVisible(not self._operations)
        self._below.setStretch(0, 0 if self._operations else 1)
        if self._listed is self._operations:
            self._select_chosen()
        else:
            self._list_operations()

    def _list_operations(self) -> None:
        """Give the toolbar the operations that an export of these dates would have."""
        if self._listed is not self._operations:
            _fit_columns(self.table, self._operations)
        rows = self._listed = self._operations
        since = self.first_day.day
        until = self.last_day.day
        is_invalid = self.first_day.is_invalid or self.last_day.is_invalid
        hint = tr("Enter dates in the form 2026-03-31.") if is_invalid else ""
        if since and until and until < since:
            hint = tr("The last day is before the first.")
            rows = ()
        elif since or until:
            period = ExportPeriod(since or date.min, until or date.max)
            rows = [operation for operation in rows if period.includes(operation.decided_at)]
        self._date_hint.show_or_hide(hint)
        self._date_rule.setVisible(bool(since or until) and not hint)
        self.bar.show_rows(rows)

    def _select_chosen(self) -> None:
        if self._wanted and any(operation.id == self._wanted for operation in self.rows.rows):
            self._chosen, self._wanted = self._wanted, ""
        self._chosen = self.bar.reselect(lambda operation: operation.id, self._chosen)
        self.open_report.setEnabled(bool(self.rows.rows))
        self._render_report()

    def _shown(self) -> PastOperation | None:
        return next(
            (operation for operation in self._operations if operation.id == self._chosen), None
        )

    def _render_report(self) -> None:
        chosen = self._shown()
        self.settle.setEnabled(chosen is not None and bool(chosen.checks))
        if chosen is None or chosen.id != self._offered:
            self._offer("", None, None)
        if chosen:

            def build() -> tuple[Report, StoredSignature | None, bytes | None]:
                store = self._store
                signature = next(iter(store.stored(chosen.id)), None) if store else None
                receipt = store.receipt(chosen.id) if store else None
                return self._report(chosen), signature, receipt

            def on_built(built: tuple[Report, StoredSignature | None, bytes | None]) -> None:
                report, signature, receipt = built
                if chosen.id == self._chosen:
                    self._offer(chosen.id, signature, receipt)
                    kind = (
                        "policy"
                        if isinstance(chosen.execution, PastPolicyChange)
                        else "operation"
                    )
                    self.report.show_report(report, chosen.id, kind)

            self._worker.run(build, on_built, self.message_bar.add_error)

    def _offer(
        self, ceremony_id: str, signature: StoredSignature | None, receipt: bytes | None
    ) -> None:
        self._offered = ceremony_id
        self._signature = signature
        self._receipt = receipt
        self._render_actions()

    def _render_actions(self) -> None:
        """Offer only the files of the selected operation, and only while this view is shown."""
        is_shown = self.isVisible()
        self.save_list.setVisible(is_shown)
        for action in (self.save_pdf, self.save_html, self.print_report):
            action.setVisible(is_shown and bool(self._offered))
        self.save_signature.setVisible(is_shown and self._signature is not None)
        self.save_receipt.setVisible(is_shown and self._receipt is not None)

    def _on_save_receipt(self) -> None:
        ceremony_id = self._offered
        receipt = self._receipt
        if receipt and (
            path := ask_new_file(self, tr("Save receipt"), f"{ceremony_id}{ENDING}")
        ):
            event = JournalEvent.RECEIPT_SAVED
            message = tr("Saved to {path}").format(path=path)
            save = partial(
                write_and_record, path, receipt, self._journal, event, ceremony=ceremony_id
            )
            self.message_bar.show_error(None)
            self._worker.run(
                save,
                lambda _none: self.status_changed.emit(message),
                self.message_bar.show_error,
            )


def _subject(operation: PastOperation) -> str:
    reference = (
        f" ({operation.cells.get('key')})"  # It follows the label, and is in the report.
    )
    what = operation.cells.get("file") or translate(operation.what).replace(reference, "")
    return tr("Rehearsal: {what}").format(what=what) if operation.is_rehearsal else what


def _total(operation: PastOperation) -> str:
    total = _AMOUNT_HEADING.sub(r"\1", operation.cells.get("total", ""))
    return translate(Sentence("{total}").format(total=Figures(total)))


def _table() -> Table[PastOperation]:
    """Return the history table, with rows tall enough for multi-line descriptions."""
    columns: Sequence[Column[PastOperation]] = (
        verdict_column(
            tr("Status"),
            lambda operation: translate(operation.status),
            lambda operation: operation.verdict,
        ),
        Column(tr("Time"), lambda it: f"{it.decided_at.astimezone(UTC):%Y-%m-%d %H:%M:%S} UTC"),
        Column(tr("File or operation"), _subject),
        Column(tr("Amount"), _total),
        Column(tr("Approved by"), lambda operation: operation.cells.get("approvers", "")),
        Column(tr("Rejected by"), lambda operation: operation.rejected_by),
        Column(tr("Reason"), lambda operation: operation.cells.get("reason", "")),
        Column(tr("ID"), lambda operation: operation.operation_id or operation.id),
    )
    table = Table(columns, tr("Operations"))
    lines = table.verticalHeader()
    lines.setSectionResizeMode(QHeaderView.ResizeMode.Fixed)
    lines.setDefaultSectionSize(_LINES * table.fontMetrics().lineSpacing() + 8)
    table.horizontalHeader().setStretchLastSection(False)
    table.whole = (0, 1)  # the status and the time
    return table


def _fit_columns(table: Table[PastOperation], operations: Sequence[PastOperation]) -> None:
    """Size the columns so that every status and name fits, and hide the empty ones."""
    advance = table.fontMetrics().horizontalAdvance
    digit = advance("0")

    def width(texts: Iterable[str]) -> int:
        """Return a width at which each text takes at most two lines."""
        widths = (
            min(advance(text), advance(text) // _LINES + max(map(advance, text.split())))
            for text in texts
            if text.strip()
        )
        return max((it + APART for it in widths), default=0)

    statuses = map(translate, {operation.status for operation in operations})
    widths = (
        width(statuses) + scaled(ICON_PX),
        14 * digit,
        44 * digit,
        18 * digit * any(operation.cells.get("total") for operation in operations),
        width({operation.cells.get("approvers", "") for operation in operations}),
        width({operation.rejected_by for operation in operations}),
        22 * digit * any(operation.cells.get("reason") for operation in operations),
        15 * digit,
    )
    table.spare = [column for column in (_ID, _REASON) if widths[column]]
    for column in (_AMOUNT, _REJECTED_BY, _REASON):
        table.setColumnHidden(column, not widths[column])
    header = table.horizontalHeader()
    table.need([max(it, header.sectionSizeHint(at)) for at, it in enumerate(widths)])
    header.setSectionResizeMode(_WHAT, QHeaderView.ResizeMode.Stretch)
